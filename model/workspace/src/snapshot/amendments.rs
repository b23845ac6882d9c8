//! Amendments: decisions that change whose answers count in a review. They are possible until the
//! review is finished, and every view of the result names them.

use muster_base::ids::MemberId;
use muster_scoring::answer::AnswerState;

use super::{LaneAccess, LaneView, Phase, Review, Workspace};
use crate::control::op::Role;

/// Next step towards counting a member's late answers, for this device's member.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum LateRemedy {
    /// The user submits their answers.
    Submit,
    /// The author of the answers has to submit them.
    AwaitSubmission,
    /// The user accepts them.
    Accept,
    /// A facilitator has to accept them.
    AwaitAcceptance,
}

impl Workspace {
    /// Returns the next step towards counting the late answers of `member`; `None` if there are
    /// none, or they can't count any more. Accepting a guest's answers also submits them.
    pub fn late_remedy(&self, review: &Review, member: MemberId) -> Option<LateRemedy> {
        let is_submitted = review.late_submissions.contains(&member);
        let is_present = self.members.get(&member).is_some_and(|it| it.removed.is_none());
        let has_late = review.lanes.get(&member).is_some_and(|it| {
            !it.late.is_empty() || it.drafts.is_some() && review.revealed.is_some()
        });
        if review.phase() == Phase::Finished || !(is_submitted || has_late && is_present) {
            return None;
        }
        Some(if is_submitted || self.is_guest(member) {
            let may_accept = self.my_role() >= Some(Role::Facilitator);
            if may_accept { LateRemedy::Accept } else { LateRemedy::AwaitAcceptance }
        } else if self.me == Some(member) {
            LateRemedy::Submit
        } else {
            LateRemedy::AwaitSubmission
        })
    }

    /// Returns the reviews from which a removal of `member` can take answers along, the earliest
    /// first.
    pub fn reviews_to_exclude_from(&self, member: MemberId) -> Vec<&Review> {
        let has_answers = |it: &LaneView| {
            let mut answers = it.answers.values().chain(it.counted.values());
            it.access == LaneAccess::Sealed || answers.any(AnswerState::is_given)
        };
        let open = self.reviews_in_order().filter(|it| it.phase() != Phase::Finished);
        open.filter(|it| it.lanes.get(&member).is_some_and(has_answers))
            .map(AsRef::as_ref)
            .collect()
    }
}
