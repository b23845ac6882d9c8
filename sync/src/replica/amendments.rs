//! Amendments of a review: accepting a late submission, and excluding the answers of a removed member.

use muster_model::{
    control::{fold::RejectReason, op::ControlOp},
    edit::GuestEdit,
    ids::{MemberId, ReviewId},
    refusal::Refusal,
    time::Timestamp,
};

use super::{
    Replica,
    write::{WriteResult, refuse_edit},
};

impl Replica {
    /// Accepts the late submission of `member`. A guest can't submit, so their late answers are submitted first.
    pub(super) fn accept_late(
        &mut self,
        review: ReviewId,
        member: MemberId,
        now: Timestamp,
    ) -> WriteResult {
        let snapshot = self.snapshot();
        let shown = snapshot.reviews.get(&review).ok_or(Refusal::NoReview)?;
        let is_guest =
            snapshot.members.get(&member).is_some_and(|it| it.guest && it.removed.is_none());
        let mut ids = Vec::new();
        if is_guest && shown.lanes.get(&member).is_some_and(|it| !it.late.is_empty()) {
            ids = self.edit_guest(GuestEdit::Submit { guest: member, review }, now)?;
        }
        ids.push(self.write_op(ControlOp::AcceptLate { review, member }, now)?);
        Ok(ids)
    }

    /// Removes `member` unless they are removed already, and excludes their answers wherever that is still possible.
    pub(super) fn remove_with_answers(&mut self, member: MemberId, now: Timestamp) -> WriteResult {
        let snapshot = self.snapshot();
        let reviews = snapshot.reviews_to_exclude_from(member);
        if reviews.is_empty() {
            return refuse_edit(Refusal::NothingToExclude);
        }
        if snapshot.me == Some(member) {
            return refuse_edit(RejectReason::StillMember);
        }
        let mut ids = Vec::new();
        if snapshot.members.get(&member).is_some_and(|it| it.removed.is_none()) {
            ids = self.remove_member(member, now)?;
        }
        for review in reviews {
            ids.push(self.write_op(ControlOp::ExcludeAnswers { review: review.id, member }, now)?);
        }
        Ok(ids)
    }
}
