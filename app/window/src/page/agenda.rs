//! The size of the agenda of Discuss, which Collect and the sidebar show too.

use muster_core::discuss::discussion;
use muster_model::{
    control::ReviewState,
    snapshot::{Review, Workspace},
};

/// Returns the number of questions that the group still has to decide.
pub fn undecided_count(workspace: &Workspace, review: &Review) -> usize {
    if review.state == ReviewState::Closed || review.is_secret() {
        return 0;
    }
    discussion::agenda(workspace, review).iter().filter(|(_, state)| state.is_pending()).count()
}
