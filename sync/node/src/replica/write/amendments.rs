//! Amendments of a review: accepting a late submission, and excluding the answers of a removed
//! member. Also the correction that makes them possible again.

use muster_base::{
    ids::{EditId, MemberId, ReviewId},
    time::Timestamp,
};
use muster_model::{
    content::edit::{Edit, GuestEdit},
    control::{
        ReviewState,
        fold::RejectReason,
        op::{ControlOp, RevealedLane, Role},
    },
    rights::refusal::Refusal,
    snapshot::Workspace,
};

use super::{WriteResult, refuse_edit};
use crate::replica::{Replica, WriteError};

impl Replica {
    /// Begins the next version of `review`.
    pub(super) fn correct_review(
        &mut self,
        review: ReviewId,
        reason: String,
        now: Timestamp,
    ) -> WriteResult {
        // The findings of format 3 follow from the ratings, which the correction may change.
        self.store_findings(review, now)?;
        let ids = self.write_one(ControlOp::CorrectReview { review, reason }, now)?;
        self.store_previous_ratings(review, now)?;
        Ok(ids)
    }

    /// Gives up the correction of `review`, and takes back what the next review would get from it.
    pub(super) fn discard_correction(&mut self, review: ReviewId, now: Timestamp) -> WriteResult {
        let assessment = self.snapshot().reviews.get(&review).ok_or(Refusal::NoReview)?.assessment;
        let edits = self.state.views.entries_before_correction(review).unwrap_or_default();
        self.write_dossier_if_any(assessment, &edits, now)?;
        self.write_one(ControlOp::DiscardCorrection { review }, now)
    }

    /// Runs `write` in the lane of `guest`, or in the user's own. A facilitator's changes count at
    /// once, also after collecting has ended. The author of a batch counts them afterwards.
    pub(super) fn write_in_lane(
        &mut self,
        review: ReviewId,
        guest: Option<MemberId>,
        now: Timestamp,
        write: impl FnOnce(&mut Self) -> WriteResult,
    ) -> WriteResult {
        let mut ids = self.write_as(guest, now, write)?;
        if !self.state.views.is_in_batch() {
            ids.extend(self.count_late_changes(
                review,
                Vec::from_iter(guest.or(self.me())),
                now,
            )?);
        }
        Ok(ids)
    }

    /// Counts a facilitator's changes to the lanes of `members`, who are guests or the user, if
    /// collecting has ended.
    pub(super) fn count_late_changes(
        &mut self,
        review: ReviewId,
        mut members: Vec<MemberId>,
        now: Timestamp,
    ) -> WriteResult {
        // Ordinary answers don't wait for a snapshot.
        if self.my_role() < Some(Role::Facilitator)
            || self.control().review(review).is_none_or(|it| it.state != ReviewState::Revealed)
        {
            return Ok(Vec::new());
        }
        let snapshot = self.snapshot();
        let shown = snapshot.reviews.get(&review).ok_or(Refusal::NoReview)?;
        members.retain(|it| snapshot.late_remedy(shown, *it).is_some());
        if members.is_empty() {
            return Ok(Vec::new());
        }
        let mut ids = self.write_in_batch(&members, |replica, &member| {
            let own = replica.state.views.lane_heads(review, member);
            if replica.submitted_heads(review, member).is_none_or(|it| it == own) {
                return Ok(Vec::new());
            }
            let guest = (replica.me() != Some(member)).then_some(member);
            replica.write_as(guest, now, |it| it.write_submission(review, now))
        })?;
        let heads = self.state.views.heads_to_pin(review);
        ids.extend(self.write_in_batch(members, |replica, member| {
            let heads = heads.get(&member).cloned().unwrap_or_default();
            replica.count_heads(&snapshot, review, RevealedLane { member, key: None, heads }, now)
        })?);
        Ok(ids)
    }

    fn write_as(
        &mut self,
        guest: Option<MemberId>,
        now: Timestamp,
        write: impl FnOnce(&mut Self) -> WriteResult,
    ) -> WriteResult {
        match guest {
            Some(guest) => self.write_for_guest(guest, now, write),
            None => write(self),
        }
    }

    /// Counts the answers that this device submitted for guests while another facilitator ended the
    /// collection. Returns whether anything was written.
    pub(in crate::replica) fn count_missed_recordings(
        &mut self,
        now: Timestamp,
    ) -> Result<bool, WriteError> {
        if self.my_role() < Some(Role::Facilitator) {
            return Ok(false);
        }
        let mut missed = Vec::new();
        for review in self
            .control()
            .reviews
            .values()
            .filter(|it| it.finishes.is_empty() && it.removed.is_none())
        {
            let recorded = review.late_submissions().into_iter().filter(|member| {
                let mut latest =
                    review.lanes.get(member).into_iter().flat_map(|it| it.latest_submissions());
                latest.all(|it| self.state.stand_ins.contains_key(&it.device))
            });
            missed.extend(recorded.map(|it| (review.id, it)));
        }
        for (review, member) in &missed {
            self.in_transaction(|it| it.count_submission(*review, *member, now))?;
        }
        Ok(!missed.is_empty())
    }

    fn submitted_heads(&self, review: ReviewId, member: MemberId) -> Option<Vec<EditId>> {
        Some(self.control().review(review)?.lanes.get(&member)?.last_submission()?.1)
    }

    /// Lets the last submission of `member` count.
    pub(in crate::replica) fn count_submission(
        &mut self,
        review: ReviewId,
        member: MemberId,
        now: Timestamp,
    ) -> WriteResult {
        let heads = self.submitted_heads(review, member).ok_or(Refusal::LateNotSubmitted)?;
        let snapshot = self.snapshot();
        self.count_heads(&snapshot, review, RevealedLane { member, key: None, heads }, now)
    }

    /// Writes a further ending for `lane`. A member who joined after the first is assigned the
    /// questions of their invitation.
    fn count_heads(
        &mut self,
        snapshot: &Workspace,
        review: ReviewId,
        lane: RevealedLane,
        now: Timestamp,
    ) -> WriteResult {
        let member = lane.member;
        let add = snapshot
            .missed_assignment(snapshot.reviews.get(&review).ok_or(Refusal::NoReview)?, member);
        let mut ids = self.write_one(ControlOp::Reveal { review, lanes: vec![lane] }, now)?;
        if !add.is_empty() {
            ids.extend(
                self.write_edit(Edit::Assign { review, member, add, remove: Vec::new() }, now)?,
            );
        }
        Ok(ids)
    }

    /// Assigns all dimensions to a guest who is added for `review` after its reveal without any. An
    /// admission assigns them only in open reviews.
    pub(super) fn assign_late_guest(
        &mut self,
        review: ReviewId,
        member: MemberId,
        now: Timestamp,
    ) -> WriteResult {
        let folded = self.control().review(review).ok_or(Refusal::NoReview)?;
        let is_asked = folded.assignments.is_empty() || folded.assignments.contains_key(&member);
        if is_asked || !folded.is_pinned() {
            return Ok(Vec::new());
        }
        let add = self.framework_of(review)?.dimensions().iter().map(|it| it.id.clone()).collect();
        self.write_edit(Edit::Assign { review, member, add, remove: Vec::new() }, now)
    }

    /// Accepts the late submission of `member`. A guest can't submit, so their late answers are
    /// submitted first.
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
        if is_guest && shown.lanes.get(&member).is_some_and(|it| !it.late.is_empty()) {
            self.edit_guest(GuestEdit::Submit { guest: member, review }, now)
        } else if shown.late_submissions.contains(&member) {
            self.count_submission(review, member, now)
        } else {
            refuse_edit(RejectReason::NothingLate)
        }
    }

    /// Removes `member` unless they are removed already, and excludes their answers wherever that
    /// is still possible.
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
