//! Invitations that last while their reviews collect answers, and the replies of invited people.

use super::state::{ControlState, LaneSubmission, ReviewRecord};
use crate::{
    control::op::ReplyClaim,
    ids::{DeviceId, EnvelopeId, InviteId, MemberId, ReviewId},
    time::Timestamp,
    workspace::Invite,
};

/// An invitation that was made with [`Invite::WHILE_COLLECTING`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct LastingInvite {
    pub(super) made: Timestamp,
    /// The reviews that were collecting answers, as far as its author knew.
    pub(super) reviews: Vec<ReviewId>,
}

impl ReviewRecord {
    /// Returns the reveal, the closings and the removal, each with its time.
    pub(super) fn ends_of_collecting(&self) -> impl Iterator<Item = (EnvelopeId, Timestamp)> {
        let closings = self.all_closings().map(|it| (it.op, it.at));
        self.reveal.iter().chain(&self.removed).map(|it| (it.op, it.at)).chain(closings)
    }
}

impl LaneSubmission {
    /// Returns whether `claim` adds nothing: this is the same reply, a later one, or was made after the admission.
    pub(super) fn covers_reply(&self, claim: &ReplyClaim) -> bool {
        self.reply_length.is_none_or(|it| it >= claim.length)
    }
}

impl ControlState {
    /// Lets lasting invitations expire with the last of their reviews. This follows the reading, so that a reveal never
    /// voids a concurrent admission.
    pub(super) fn expire_lasting_invites(&mut self) {
        let end_of = |id: &ReviewId| {
            let ends = self.reviews.get(id)?.ends_of_collecting();
            Some(ends.map(|(_, at)| at).min().unwrap_or(Invite::WHILE_COLLECTING))
        };
        for (id, lasting) in &self.lasting_invites {
            if let Some(invite) = self.invites.get_mut(id) {
                invite.expires =
                    lasting.reviews.iter().filter_map(end_of).max().unwrap_or(lasting.made);
            }
        }
    }

    /// Returns whether a request may wait for a decision although `invite` is used up. The first to use a forwarded
    /// invitation needn't be the person for whom it was meant.
    pub fn allows_second_use(&self, invite: &Invite) -> bool {
        !invite.revoked && (invite.auto_admit || self.lasting_invites.contains_key(&invite.id))
    }

    /// Returns whether the reply of `device` is no longer needed: it was delivered or replaced, or can never count.
    pub fn is_reply_settled(&self, invite: InviteId, device: DeviceId, claim: &ReplyClaim) -> bool {
        let member = MemberId::of_first_device(device);
        let lane = self.reviews.get(&claim.review).and_then(|it| it.lanes.get(&member));
        lane.is_some_and(|lane| lane.submissions.iter().any(|it| it.covers_reply(claim)))
            || self.devices.get(&device).is_some_and(|it| *it != member)
            || self.former.contains_key(&device)
            || self.refused.contains(&(invite, device))
            || self.has_erased_notes(claim.review)
    }
}
