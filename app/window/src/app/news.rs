//! Messages about changes by others, such as the reveal and the end of a review, and own changes
//! that came too late to count.

use muster_base::ids::WorkspaceId;
use muster_core::{collect::late, people::join::joined, text::news};
use muster_sync::node::state::NodeState;

/// Most sentences shown at once. The history has the other events.
const MAX_LISTED: usize = 3;

/// Returns sentences about the differences between two states of the node, at most [`MAX_LISTED`]
/// for each workspace.
///
/// They report the user's changes that turned out to be too late, new events caused by other
/// members, and results or admissions of members that changes by others have overturned.
pub(super) fn news_since(before: &NodeState, after: &NodeState) -> Vec<(WorkspaceId, String)> {
    let mut listed = Vec::new();
    for (id, new) in &after.workspaces {
        let Some(old) = before.workspaces.get(id) else { continue };
        if old.sync.joining.is_some() {
            if new.sync.joining.is_none() {
                listed.push((*id, joined(&new.workspace).headline));
            }
            continue;
        }
        let old = &old.workspace;
        let new = &new.workspace;
        let mut sentences = Vec::new();
        sentences.extend(late::describe_new_late(old, new));
        sentences.extend(news::describe_new_events(old, new));
        sentences.extend(news::describe_side_effects(old, new));
        let skipped = sentences.len().saturating_sub(MAX_LISTED);
        listed.extend(sentences.into_iter().skip(skipped).map(|it| (*id, it)));
    }
    listed
}
