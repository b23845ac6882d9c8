//! Confirmation of operations and logs that had arrived here before a revocation, reveal or closing was known. The file
//! `control/fold/receipts.rs` explains the rule.

use std::collections::{BTreeMap, BTreeSet};

use super::WorkspaceViews;
use crate::{
    control::{
        fold::{ControlState, LaneSubmission},
        op::{LogCutoff, Role},
    },
    ids::{DeviceId, EnvelopeId, MemberId, ReviewId},
    workspace::ReviewAlarm,
};

/// The control history and the members' logs as this device had received them at one moment, before newer envelopes
/// were applied.
#[derive(Debug, Default)]
pub struct ReceivedHistory {
    /// Parents of an operation that follows from all that was here at that moment, and from nothing later.
    pub parents: Vec<EnvelopeId>,
    /// Ends of each log, with the roles under which they were written.
    logs: BTreeMap<DeviceId, Vec<(EnvelopeId, Role)>>,
    /// Submissions that counted, or would have counted with the next reveal or closing.
    submissions: Vec<ReceivedSubmission>,
}

/// A submission that had arrived.
#[derive(Debug)]
struct ReceivedSubmission {
    review: ReviewId,
    member: MemberId,
    submission: LaneSubmission,
}

impl ReceivedSubmission {
    /// Returns whether it was in time and doesn't count, because the author of the reveal or closing hadn't seen it.
    fn is_missed(&self, control: &ControlState) -> bool {
        let Some(review) = control.review(self.review).filter(|it| it.is_pinned()) else {
            return false;
        };
        let Some(lane) = review.lanes.get(&self.member) else { return true };
        // The history has it, and reports no concurrent submission: a later one took its place.
        let is_replaced = lane.alarm != Some(ReviewAlarm::Concurrent)
            && lane.submissions.iter().any(|it| it.op == self.submission.op);
        !is_replaced && !lane.counts(&self.submission.heads)
    }
}

impl WorkspaceViews {
    /// Returns the current state of the history and of the members' logs, which end at `ends`.
    pub fn received_history(
        &mut self,
        ends: impl Fn(DeviceId) -> Vec<EnvelopeId>,
    ) -> ReceivedHistory {
        self.process_pending();
        let control = self.control();
        let with_roles = |device: DeviceId| {
            let ends = ends(device).into_iter();
            let ends =
                ends.filter_map(|it| Some((it, self.documents.authority.role_at(device, it)?)));
            (device, ends.collect())
        };
        let logs = control.device_cards().map(|(_, card)| with_roles(card.device)).collect();
        let mut submissions = Vec::new();
        for review in control.reviews.values() {
            for (member, lane) in &review.lanes {
                let latest = lane.latest_submissions().iter();
                let counted = latest.filter(|it| !review.is_pinned() || lane.counts(&it.heads));
                submissions.extend(counted.map(|it| ReceivedSubmission {
                    review: review.id,
                    member: *member,
                    submission: it.clone(),
                }));
            }
        }
        ReceivedHistory { parents: control.next_parents(), logs, submissions }
    }

    /// Returns the logs that this device has to confirm.
    ///
    /// `received` is the state before the latest operations arrived. A log needs a confirmation if one of them is a
    /// removal, demotion, reveal or closing whose author had seen less of that log than this device.
    pub fn logs_to_confirm(&mut self, received: &ReceivedHistory) -> Vec<LogCutoff> {
        self.process_pending();
        let control = self.control();
        let Some(me) = control.member_of(&self.device) else { return Vec::new() };
        let is_facilitator = me.role >= Role::Facilitator;
        let missed =
            received.submissions.iter().filter(|it| is_facilitator && it.is_missed(control));
        let missed: BTreeSet<DeviceId> = missed.map(|it| it.submission.device).collect();
        let mut logs = Vec::new();
        for (device, ends) in &received.logs {
            let Some(owner) = control.owner_of_device(device) else { continue };
            // Demoted members don't confirm what they did themselves.
            let is_own = me.id == owner;
            let may_confirm = if control.former.contains_key(device) {
                is_own || is_facilitator
            } else {
                !is_own && is_facilitator
            };
            let is_voided = |(end, role): &(EnvelopeId, Role)| {
                self.documents.authority.is_cut_off(*device, *end)
                    || self.documents.authority.role_at(*device, *end) < Some(*role)
            };
            if missed.contains(device) || (may_confirm && ends.iter().any(is_voided)) {
                let heads = ends.iter().map(|(end, _)| *end).collect();
                logs.push(LogCutoff { device: *device, heads });
            }
        }
        logs
    }
}
