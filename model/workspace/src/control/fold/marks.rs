//! Marks on devices that their member didn't admit.
//!
//! A signature proves a device, not a person. An owner can admit a device for any member, which is
//! the way back after a lost laptop, and could keep that device. So such a device is *marked* until
//! an unmarked device of the same member approves it. A device that the recovery code admitted is
//! marked too.
//!
//! A mark takes no rights away. It is shown beside what the device wrote, and stays when the device
//! is revoked.

use muster_base::{
    ids::{DeviceId, MemberId},
    time::Timestamp,
};

use super::state::ControlState;
use crate::control::op::{DeviceCard, Role};

/// Mark on a device that no device of its member has admitted or approved.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DeviceMark {
    /// The member in whose name the device acts.
    pub member: MemberId,
    /// Name of the device at its admission.
    pub device_name: String,
    pub reason: MarkReason,
    /// Time of the admission, as claimed.
    pub at: Timestamp,
    /// Whether it is the first device of a former guest, or inherited the mark of that one. It
    /// changes no rights or keys.
    pub is_first: bool,
}

/// The way in which a device came in without its member's approval.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum MarkReason {
    /// This other member invited the device.
    AdmittedBy(MemberId),
    /// The device presented the recovery code, which was shown to this member.
    Restored(MemberId),
}

impl DeviceMark {
    /// Marks the device of `card`. Its name is reduced to one line.
    pub fn new(member: MemberId, card: &DeviceCard, reason: MarkReason, at: Timestamp) -> Self {
        let device_name = super::rules::single_line(&card.name);
        Self { member, device_name, reason, at, is_first: false }
    }

    /// Returns the other member who could be using the device. `None` if the member restored it
    /// with their own code.
    pub fn other_holder(&self) -> Option<MemberId> {
        let (MarkReason::AdmittedBy(holder) | MarkReason::Restored(holder)) = self.reason;
        Some(holder).filter(|it| *it != self.member)
    }
}

impl ControlState {
    /// Returns the mark for a further device of `member` that the device `inviter` invited; `None`
    /// if it needs none.
    ///
    /// The invitation decides and not the admission, because only the inviter knows who was given
    /// the ticket.
    pub(super) fn mark_for(
        &self,
        member: MemberId,
        card: &DeviceCard,
        inviter: DeviceId,
        at: Timestamp,
    ) -> Option<DeviceMark> {
        // A guest's answers name their recorder anyway.
        if card.recorder.is_some() && self.members.get(&member)?.guest {
            return None;
        }
        let mark = |reason| DeviceMark::new(member, card, reason, at);
        let inviting_member = self.user_of(&inviter)?;
        if inviting_member != member {
            let is_first = self
                .members
                .get(&member)
                .is_some_and(|it| it.guest && it.removed.is_none() && it.role <= Role::Respondent);
            return Some(DeviceMark { is_first, ..mark(MarkReason::AdmittedBy(inviting_member)) });
        }
        let inherited = self.marks.get(&inviter)?;
        Some(DeviceMark { is_first: inherited.is_first, ..mark(inherited.reason) })
    }

    /// Returns the member who holds the keys of a current or former `device`: for a stand-in
    /// device, its recorder.
    pub(super) fn user_of(&self, device: &DeviceId) -> Option<MemberId> {
        let former = || self.former.get(device).map(|it| &it.card);
        let card = self.device_card(device).or_else(former)?;
        self.member_id_of(&card.recorder.unwrap_or(card.device))
    }

    /// Returns whether `device` may approve the marked devices of `member`: it is their own, and
    /// has no mark.
    pub fn may_approve_for(&self, device: &DeviceId, member: MemberId) -> bool {
        self.member_id_of(device) == Some(member)
            && self.user_of(device) == Some(member)
            && !self.marks.contains_key(device)
    }
}
