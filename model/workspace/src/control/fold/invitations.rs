//! The end of invitations, the requests that need a decision, and the replies of invited people.

use muster_base::{
    ids::{DeviceId, EnvelopeId, InviteId, ReviewId},
    names::is_same_name,
    time::Timestamp,
};

use super::{
    RejectReason,
    state::{ControlState, FoldedReview, LaneSubmission},
};
use crate::control::{
    InvitationEnd, Invite, ReviewState, WaitReason,
    op::{ReplyClaim, Role},
};

/// Most devices that wait with one ticket. Its holder can send any number of requests.
const MAX_WAITING: usize = 100;
/// Days for which a lasting invitation admits unasked, counted from its making or from a later due
/// date.
const FRESH_DAYS: i64 = 60;

/// An invitation that was made with [`Invite::WHILE_COLLECTING`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct LastingInvite {
    pub(super) made: Timestamp,
    /// The reviews that were collecting answers, as far as its author knew.
    pub(super) reviews: Vec<ReviewId>,
}

impl FoldedReview {
    /// Returns the reveal and the removal, each with its time.
    pub(super) fn ends_of_collecting(&self) -> impl Iterator<Item = (EnvelopeId, Timestamp)> {
        self.reveal.iter().chain(&self.removed).map(|it| (it.op, it.at))
    }
}

impl LaneSubmission {
    /// Returns whether `claim` adds nothing: this is the same reply, a later one, or was made after
    /// the admission.
    pub(super) fn covers_reply(&self, device: DeviceId, claim: &ReplyClaim) -> bool {
        self.device == device && self.reply_length.is_none_or(|it| it >= claim.length)
    }
}

impl ControlState {
    /// Lets lasting invitations expire with the last of their reviews. This follows the reading, so
    /// that a reveal never voids a concurrent admission.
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

    /// Returns the reason why no device takes requests or replies with `invite` any more. The fold
    /// doesn't depend on it.
    ///
    /// The removal of the inviter's device ends nothing: the holder may have answers, and waits for
    /// a decision.
    pub fn invitation_end(&self, invite: InviteId, now: Timestamp) -> Option<InvitationEnd> {
        let invite = self.invites.get(&invite)?;
        let made = self.invited_by.get(&invite.id)?;
        // Whether `op` follows the invitation in the order of the fold. Timestamps are unverified.
        let is_later = |op: EnvelopeId| {
            self.log.iter().rev().take_while(|it| it.op != *made).any(|it| it.op == op)
        };
        // The holders are the member whom it names, and those who joined with it or with another
        // invitation of the same person.
        let devices = self.invitations_like(invite).flat_map(|it| &it.joined);
        let holders =
            devices.filter_map(|(device, _)| self.member_id_of(device)).chain(invite.member);
        let mut removals = holders.filter_map(|it| self.members.get(&it)?.removed.as_ref());
        if self.withdrawn_invites.contains(&invite.id) {
            return Some(InvitationEnd::Withdrawn);
        }
        // A removal before the invitation doesn't end it: the person was invited back.
        if removals.any(|it| is_later(it.op)) {
            return Some(InvitationEnd::HolderRemoved);
        }
        let is_over =
            |id: &ReviewId| self.review(*id).is_none_or(|it| it.state == ReviewState::Closed);
        // Expiry alone ends nothing. The holder may have answers, and waits for a decision as long
        // as a review could take them.
        let is_finished = match self.lasting_invites.get(&invite.id) {
            Some(lasting) if !lasting.reviews.is_empty() => lasting.reviews.iter().all(is_over),
            // It names no review, so it is for the first one to be finished after it.
            Some(_) | None => {
                invite.expires <= now
                    && self
                        .reviews
                        .values()
                        .filter_map(|it| it.finishes.first())
                        .any(|it| is_later(it.op))
            }
        };
        is_finished.then_some(InvitationEnd::ReviewFinished)
    }

    /// Notes why each request waits.
    pub(super) fn explain_requests(&mut self) {
        let mut requests = std::mem::take(&mut self.requests);
        for request in requests.values_mut() {
            if let Some(invite) = self.invites.get(&request.invite) {
                request.reason = self.wait_reason(invite, &request.name, request.at);
            }
        }
        self.requests = requests;
    }

    fn wait_reason(&self, invite: &Invite, name: &str, now: Timestamp) -> WaitReason {
        let mut members = self.members.values().filter(|it| it.removed.is_none());
        if invite.revoked {
            WaitReason::Withdrawn
        } else if self.invitations_like(invite).any(|it| !it.joined.is_empty()) {
            WaitReason::SecondUse
        } else if invite.member.is_some() {
            WaitReason::KnownPerson
        } else if !is_same_name(&invite.name, name) {
            WaitReason::OtherName
        } else if members.any(|it| is_same_name(&it.name, name)) {
            WaitReason::Namesake
        } else if invite.role > Role::Respondent {
            WaitReason::HigherRole
        } else if invite.expires <= now {
            WaitReason::Expired
        } else if self.is_stale(invite, now) {
            WaitReason::Stale
        } else {
            WaitReason::InviterAway
        }
    }

    /// Returns whether `invite` lasts only because collecting was never ended. An old email must
    /// not let its reader in for good. The fold doesn't depend on this, so an admission by an
    /// earlier version still counts.
    fn is_stale(&self, invite: &Invite, now: Timestamp) -> bool {
        let Some(lasting) = self.lasting_invites.get(&invite.id) else { return false };
        let due_dates = lasting.reviews.iter().filter_map(|it| self.review(*it)?.due);
        let last_day = due_dates.fold(lasting.made.date(), Ord::max);
        now.date() > last_day.plus_days(FRESH_DAYS)
    }

    /// Returns `invite` and those that repeat it, in the order of the history.
    fn invitations_like(&self, invite: &Invite) -> impl Iterator<Item = &Invite> {
        let ids = self.invite_order.iter().filter(|it| !self.guest_invites.contains(it));
        ids.filter_map(|it| self.invites.get(it))
            .filter(|it| it.id == invite.id || it.repeats(invite))
    }

    /// Returns whether `device` admits the holder of `invite`, who gave `name`, without asking its
    /// user.
    ///
    /// That holds for one device at most, even if several have invited the person in turn.
    pub fn admits_unasked(
        &self,
        device: DeviceId,
        invite: InviteId,
        name: &str,
        now: Timestamp,
    ) -> bool {
        let is_made_here = |it: &Invite| it.made_on == device;
        let is_usable = |it: &&Invite| it.is_open() && now < it.expires;
        let Some(invite) = self.invites.get(&invite).filter(|it| is_made_here(it) && is_usable(it))
        else {
            return false;
        };
        // Another device of a known person gets all their rights. Only the inviter's own needs no
        // comparison of the verification words.
        if invite.member.is_some() {
            return !invite.needs_words();
        }
        // The inviter may have lost the role since. `InviterAway` is the reason that remains when
        // nothing else calls for a decision. Of several invitations of one person, the first usable
        // one decides which device admits.
        self.role_of(&device) >= Some(Role::Facilitator)
            && self.wait_reason(invite, name, now) == WaitReason::InviterAway
            && self.invitations_like(invite).find(is_usable).is_some_and(is_made_here)
    }

    /// Returns whether the holder of `invite` may wait for a decision. A revoked invitation may
    /// come from a stolen laptop, so it serves only a new person or a guest, who has no device of
    /// their own.
    pub(super) fn takes_requests(&self, invite: &Invite) -> bool {
        let is_guest =
            |id| self.members.get(&id).is_some_and(|it| it.guest && it.removed.is_none());
        !invite.revoked || invite.member.is_none_or(is_guest)
    }

    /// Returns whether a request of `device` with `invite` changes the list of those that wait. It
    /// replaces a request with an earlier invitation.
    ///
    /// # Errors
    ///
    /// The reason why it may not wait.
    pub fn is_new_request(&self, invite: InviteId, device: DeviceId) -> Result<bool, RejectReason> {
        let invitation = self.invites.get(&invite).ok_or(RejectReason::NoSuchInvite)?;
        let position = |id| self.invite_order.iter().position(|it| *it == id);
        if self.former.contains_key(&device) {
            Err(RejectReason::DeviceRevoked)
        } else if self.devices.contains_key(&device)
            || self.requests.get(&device).is_some_and(|it| position(it.invite) >= position(invite))
        {
            Ok(false)
        } else if !self.takes_requests(invitation) {
            Err(RejectReason::InviteRevoked)
        } else if self.refused.contains(&(invite, device)) {
            Err(RejectReason::Refused)
        } else if self.requests.values().filter(|it| it.invite == invite).count() >= MAX_WAITING {
            Err(RejectReason::TooManyWaiting)
        } else {
            Ok(true)
        }
    }

    /// Returns the devices that were refused, and have neither asked again nor been admitted.
    pub fn refused_devices(&self) -> impl Iterator<Item = DeviceId> {
        let devices = self.refused.iter().map(|(_, device)| *device);
        devices.filter(|it| self.member_id_of(it).is_none() && !self.requests.contains_key(it))
    }

    /// Returns whether the reply of `device` is no longer needed: it was delivered or replaced, or
    /// can never count.
    pub fn is_reply_settled(&self, invite: InviteId, device: DeviceId, claim: &ReplyClaim) -> bool {
        let lane = self.reviews.get(&claim.review).and_then(|it| it.lanes.get(&claim.member));
        let is_turned_down = match self.devices.get(&device) {
            Some(member) => *member != claim.member,
            None => self.former.contains_key(&device) || self.refused.contains(&(invite, device)),
        };
        is_turned_down
            || lane.is_some_and(|lane| {
                lane.submissions.iter().any(|it| it.covers_reply(device, claim))
            })
            || self.has_erased_notes(claim.review)
    }
}
