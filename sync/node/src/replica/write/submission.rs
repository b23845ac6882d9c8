//! Submissions: operations by which a member hands in the answers of a lane. A device renews a
//! submission automatically if the answers change afterwards.
//!
//! **Invariant:** an answer that was submitted in time counts until its own member gives another
//! one to that question.
//!
//! The hard case: Ben submits on device *old*, loses it, and answers some questions again on device
//! *new*, which lacks the key of his earlier answers. The submission of *new* adds to the earlier
//! one instead of replacing it.

use std::collections::BTreeSet;

use muster_base::{
    ids::{DeviceId, EditId, EnvelopeId, MemberId, ReviewId, StreamId},
    time::Timestamp,
};
use muster_model::{
    control::{
        ReviewState,
        fold::{FoldedReview, LaneSubmission},
        op::{ControlOp as Op, Role},
    },
    rights::refusal::Refusal,
};

use super::{WriteResult, refuse_edit};
use crate::{format::index::DevicePrefix, replica::Replica};

/// The envelopes that make up a member's submission in one review.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct SubmittedEnvelopes {
    /// The submissions that count together; more than one if several devices of the member
    /// submitted.
    pub operations: Vec<EnvelopeId>,
    /// The operations, the answers that they pin, and all that precedes them in the logs of the
    /// member's devices.
    pub own: BTreeSet<EnvelopeId>,
    /// The devices that wrote `own`.
    pub authors: BTreeSet<DeviceId>,
    /// The control history that the operations follow. They take no effect on a device that lacks a
    /// part of it.
    pub history: BTreeSet<EnvelopeId>,
    /// Whether answers that another device of the member submitted are missing here, and so missing
    /// in `own`.
    pub has_gap: bool,
}

impl Replica {
    pub(in crate::replica) fn write_submission(
        &mut self,
        review: ReviewId,
        now: Timestamp,
    ) -> WriteResult {
        let me = self.me().ok_or(Refusal::NotAdmitted)?;
        if self.state.views.lane(review, me).is_none() {
            return refuse_edit(Refusal::NothingToSubmit);
        }
        self.write_one(self.submission(review, me), now)
    }

    /// Submits the lane of `me` again, if it was submitted before and the review is still open: the
    /// latest answers count, not those of the first submission.
    pub(super) fn renew_submission(
        &mut self,
        review: ReviewId,
        me: MemberId,
        now: Timestamp,
    ) -> WriteResult {
        if self.needs_renewal(review, me) {
            self.write_submission(review, now)
        } else {
            Ok(Vec::new())
        }
    }

    /// Returns whether a new answer of `me` is followed by a new submission.
    pub(super) fn needs_renewal(&self, review: ReviewId, me: MemberId) -> bool {
        let open = self.control().review(review).filter(|it| it.state == ReviewState::Open);
        open.and_then(|it| it.lanes.get(&me)).is_some_and(|it| it.last_submission().is_some())
    }

    /// Returns the submissions that this device has to renew automatically. One is due in an open
    /// review if two devices of `me` wrote concurrently, so that no submission covers all edits. It
    /// is also due if the one before a new admission is void.
    pub(in crate::replica) fn due_submissions(&self, me: MemberId) -> Vec<Op> {
        let control = self.control();
        if control.members.get(&me).is_none_or(|it| it.role < Role::Respondent) {
            return Vec::new();
        }
        let due = control.reviews.values().filter(|it| self.is_submission_due(it, me));
        due.map(|it| self.submission(it.id, me)).collect()
    }

    fn is_submission_due(&self, review: &FoldedReview, me: MemberId) -> bool {
        let Some(lane) = review.lanes.get(&me) else { return false };
        let is_open = review.state == ReviewState::Open && review.removed.is_none();
        if !is_open || !review.has_lane(me) {
            return false;
        }
        if lane.last_submission().is_none() {
            return self.state.views.has_submitted_before_admission(review.id, me);
        }
        // While submitted edits are missing here, they may well contain a head of an earlier
        // submission.
        let lacks_submitted = || self.keeps_earlier(review.id, me);
        let names = |all: &[LaneSubmission], head| all.iter().any(|it| it.heads.contains(&head));
        let is_submitted = |head: EditId| {
            names(lane.latest_submissions(), head)
                || names(&lane.submissions, head) && lacks_submitted()
        };
        // A submission can arrive before its edits. The heads here are then outdated, and not new.
        let is_incomplete = |it: &LaneSubmission| self.state.device_logs.has_gap(it.device);
        !lane.latest_submissions().iter().any(is_incomplete)
            && !self.state.views.lane_heads(review.id, me).into_iter().all(is_submitted)
    }

    /// Returns the envelopes that another device needs to count the submission of `member`; `None`
    /// if there is none.
    pub fn submitted_envelopes(
        &self,
        review: ReviewId,
        member: MemberId,
    ) -> Option<SubmittedEnvelopes> {
        let control = self.control();
        let logs = &self.state.device_logs;
        let latest = control.review(review)?.lanes.get(&member)?.latest_submissions();
        let operations: Vec<EnvelopeId> = latest.iter().map(|it| it.op).collect();
        if operations.is_empty() {
            return None;
        }
        let mut own = BTreeSet::new();
        let mut authors: BTreeSet<DeviceId> = latest.iter().map(|it| it.device).collect();
        for submission in latest {
            if let Some(length) = submission.reply_length {
                let log = self.state.index.ids_of(DevicePrefix::of_device(&submission.device));
                own.extend(log.take(usize::try_from(length).unwrap_or(usize::MAX)));
            } else {
                own.extend(self.log_until(submission.device, submission.op));
            }
        }
        // A submission also pins answers from the member's other devices, which needn't have
        // submitted anything.
        let devices = control.devices.keys().chain(control.former.keys());
        for device in devices.filter(|it| latest.iter().any(|by| by.device != **it)) {
            let last = logs.last_in_lane(StreamId::lane(review, member), *device);
            if let Some(last) = last.filter(|_| control.member_id_of(device) == Some(member)) {
                own.extend(self.log_until(*device, last));
                authors.insert(*device);
            }
        }
        let history = self.state.views.required_operations(&operations).collect();
        let has_gap = latest.iter().any(|it| logs.has_gap(it.device));
        Some(SubmittedEnvelopes { operations, own, authors, history, has_gap })
    }

    /// Returns the log of `device` up to and including `last`. Of a forked log it has both
    /// branches.
    fn log_until(&self, device: DeviceId, last: EnvelopeId) -> impl Iterator<Item = EnvelopeId> {
        let before = self.state.index.ids_of(DevicePrefix::of_device(&device));
        before.take_while(move |it| *it != last).chain([last])
    }

    /// Returns the operation that submits the current heads of `me`'s lane, as far as this device
    /// can read it.
    fn submission(&self, review: ReviewId, me: MemberId) -> Op {
        let heads = self.state.views.lane_heads(review, me);
        Op::Submit { review, heads, keeps_earlier: self.keeps_earlier(review, me) }
    }

    /// Returns whether the next submission must add to the earlier ones instead of replacing them,
    /// because this device can't read all that they cover.
    fn keeps_earlier(&self, review: ReviewId, me: MemberId) -> bool {
        !self.missing_submissions(review, me).is_empty()
    }

    /// Returns the heads that other devices of `me` submitted and that this device can't decrypt,
    /// or hasn't received yet.
    ///
    /// Those of a revoked device are left out once `me` has answered every question again, because
    /// they may never arrive.
    pub(super) fn missing_submissions(&self, review: ReviewId, me: MemberId) -> Vec<EditId> {
        let views = &self.state.views;
        let folded_lane = self.control().reviews.get(&review).and_then(|it| it.lanes.get(&me));
        let Some(folded_lane) = folded_lane else { return Vec::new() };
        let is_replaced = |it: &LaneSubmission| {
            self.control().former.contains_key(&it.device) && views.has_answered_all(review, me)
        };
        let needed = folded_lane.latest_submissions().iter().filter(|it| !is_replaced(it));
        let mut submitted: BTreeSet<EditId> = needed.flat_map(|it| it.heads.clone()).collect();
        let lane = views.lane(review, me);
        submitted.retain(|it| !lane.is_some_and(|lane| lane.0.has_edits(&[*it])));
        submitted.into_iter().collect()
    }

    /// Returns the reviews in which this device can't decrypt answers of its own member, because
    /// another of their devices wrote them.
    pub(in crate::replica) fn sealed_own_answers(&self) -> BTreeSet<ReviewId> {
        let (control, Some(me)) = (self.control(), self.me()) else { return BTreeSet::new() };
        let is_sealed = |review: &ReviewId| {
            control.lane_keys(*review, me).iter().any(|it| self.state.sealed.contains_key(it))
        };
        control.reviews.keys().copied().filter(is_sealed).collect()
    }
}
