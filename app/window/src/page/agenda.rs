//! The size of the agenda of Discuss, which Collect and the sidebar show too.

use muster_core::discuss::discussion;
use muster_model::{control::ReviewState, snapshot::Review};

/// Returns the number of questions that the group still has to decide.
pub fn undecided_count(review: &Review) -> usize {
    if review.state == ReviewState::Closed || review.is_secret() {
        return 0;
    }
    discussion::agenda(review).iter().filter(|(_, state)| state.is_pending()).count()
}
