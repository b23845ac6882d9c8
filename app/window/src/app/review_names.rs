//! Gives the pages of a signed or closed review the names that members have in it. Keeps notes and
//! evidence off the full screen, which a whole meeting sees.

use std::sync::Arc;

use muster_base::ids::ReviewId;
use muster_core::navigation::screen::Screen;
use muster_model::snapshot::Workspace;
use muster_sync::node::state::NodeState;

use crate::state::WindowState;

/// Keeps the last result, so that the pages' caches stay valid between frames.
#[derive(Debug, Default)]
pub(super) struct ReviewNames {
    last: Option<RenamedState>,
}

/// A state of the node, and the same with the names of a review.
#[derive(Debug)]
struct RenamedState {
    review: ReviewId,
    is_projected: bool,
    original: Arc<NodeState>,
    renamed: Arc<NodeState>,
}

impl ReviewNames {
    /// Returns the state to draw. Pages about the workspace or the plan have current names.
    pub(super) fn apply(
        &mut self,
        original: &Arc<NodeState>,
        state: &WindowState,
    ) -> Arc<NodeState> {
        // Collect changes names, so it needs the current ones. It renames its rows itself.
        let shows_review =
            matches!(state.screen, Screen::Answer | Screen::Discuss | Screen::Result);
        let is_projected = state.is_full_screen();
        let review = state
            .review(original)
            .filter(|it| shows_review && (is_projected || it.fixed_names.is_some()));
        let (Some(review), Some(synced)) = (review, state.synced_workspace(original)) else {
            return Arc::clone(original);
        };
        self.last.take_if(|it| {
            it.review != review.id
                || it.is_projected != is_projected
                || !Arc::ptr_eq(&it.original, original)
        });
        let last = self.last.get_or_insert_with(|| {
            let mut shown = Arc::clone(synced).with_names_of(review);
            if is_projected {
                let workspace = Workspace::clone(&shown.workspace).without_free_text();
                Arc::make_mut(&mut shown).workspace = shown.workspace.reworded(workspace);
            }
            let mut renamed = NodeState::clone(original);
            renamed.workspaces.insert(synced.workspace.id, shown);
            RenamedState {
                review: review.id,
                is_projected,
                original: Arc::clone(original),
                renamed: Arc::new(renamed),
            }
        });
        Arc::clone(&last.renamed)
    }
}
