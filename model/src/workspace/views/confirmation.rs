//! Finds the logs that this device has to confirm after it received a reveal or closing.
//!
//! Example: this device belongs to a facilitator and has Ben's submission. Then Ana's reveal arrives, which hadn't seen
//! it. This device confirms that it had the submission before it knew of the reveal, and so it counts.
//! `control/fold/receipts.rs` explains the rule.
//!
//! The caller takes a [`ReceivedHistory`] before it applies new operations, and passes it to
//! [`WorkspaceViews::devices_to_confirm`] afterwards.

use std::collections::BTreeSet;

use super::WorkspaceViews;
use crate::{
    control::{
        fold::{ControlState, LaneSubmission},
        op::Role,
    },
    ids::{DeviceId, EnvelopeId, MemberId, ReviewId},
    workspace::ReviewAlarm,
};

/// The control history as this device had received it at one moment, before newer envelopes
/// were applied.
#[derive(Debug, Default)]
pub struct ReceivedHistory {
    /// Heads of the control history at that moment. They become the parents of the confirmation.
    pub parents: Vec<EnvelopeId>,
    /// Submissions that counted, or would have counted with the next reveal or closing.
    submissions: Vec<ReceivedSubmission>,
}

#[derive(Debug)]
struct ReceivedSubmission {
    review: ReviewId,
    member: MemberId,
    submission: LaneSubmission,
}

impl ReceivedSubmission {
    /// Returns whether the submission doesn't count in `control`, the new state, because the author of the reveal or
    /// closing hadn't seen it.
    fn is_missed(&self, control: &ControlState) -> bool {
        let Some(review) = control.review(self.review).filter(|it| it.is_pinned()) else {
            return false;
        };
        let Some(lane) = review.lanes.get(&self.member) else { return true };
        // If the submission took effect and the lane has no `Concurrent` alarm, the reveal missed nothing. The heads
        // can then only be unpinned because a later submission replaced this one.
        let is_replaced = lane.alarm != Some(ReviewAlarm::Concurrent)
            && lane.submissions.iter().any(|it| it.op == self.submission.op);
        !is_replaced && !lane.counts(&self.submission.heads)
    }
}

impl WorkspaceViews {
    /// Captures what this device has received so far.
    pub fn received_history(&self) -> ReceivedHistory {
        let control = self.control();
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
        ReceivedHistory { parents: control.next_parents(), submissions }
    }

    /// Returns the devices whose submissions were in `received`, and were missed by a reveal or closing that came since.
    pub fn devices_to_confirm(&self, received: &ReceivedHistory) -> BTreeSet<DeviceId> {
        let control = self.control();
        let is_facilitator = control.role_of(&self.device) >= Some(Role::Facilitator);
        let missed =
            received.submissions.iter().filter(|it| is_facilitator && it.is_missed(control));
        missed.map(|it| it.submission.device).collect()
    }
}
