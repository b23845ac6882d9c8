//! Rules for the recovery code, and for devices that their member didn't admit.

use muster_base::ids::{DeviceId, InviteId, MemberId};

use super::{OperationAuthor, PendingOperation, RejectReason, single_line};
use crate::control::{
    fold::{Claimant, DeviceMark, JoinClaim, MarkReason, RecoveryCode, SuspendedRecovery},
    op::{DeviceCard, Role},
};

impl PendingOperation<'_> {
    /// Replaces the recovery code. Of two concurrent replacements, the last in the order of the
    /// history takes effect.
    pub(super) fn replace_recovery(
        &mut self,
        author: OperationAuthor,
        card: &DeviceCard,
    ) -> Result<(), RejectReason> {
        author.require_owner()?;
        let other_holder =
            self.control.marks.get(&self.entry.author).and_then(DeviceMark::other_holder);
        let holder = other_holder.unwrap_or(author.member);
        let code = RecoveryCode { op: self.id, card: card.clone(), by: author.member, holder };
        self.control.recovery_codes.push(code);
        Ok(())
    }

    /// Admits a device that presents the recovery code, and makes its member an owner. A new device
    /// becomes one of `owner`, and is marked. Each device can do this only once. If `owner` is the
    /// id that the device would give a new member, it *takes over* as a new owner, who has the name
    /// on the card.
    ///
    /// The author needs no role, and needn't be a member. The valid code is the latest one that the
    /// author had seen. If it was replaced concurrently, the recovery has no effect (see
    /// `recoveries`).
    pub(super) fn apply_recovery(
        &mut self,
        card: &DeviceCard,
        owner: MemberId,
        proof: &[u8],
    ) -> Result<(), RejectReason> {
        self.check_follows_genesis()?;
        let mut codes = self.control.recovery_codes.iter().rev();
        let code =
            codes.find(|it| self.follows_from(self.id, it.op)).ok_or(RejectReason::NoProof)?;
        let reason = MarkReason::Restored(code.holder);
        // The claim is verified like that of a ticket, with the code's key in place of the
        // invitation's.
        let code = InviteId::from_bytes(*code.card.device.as_bytes());
        if self.control.former.contains_key(&card.device) {
            return Err(RejectReason::DeviceRevoked);
        }
        if self.control.admissions.get(&card.device).is_some_and(|it| it.recovery_op.is_some()) {
            return Err(RejectReason::AlreadyAdmitted);
        }
        self.check_claim(&JoinClaim {
            invite: &code,
            card,
            claimant: Claimant::Owner(owner),
            proof,
        })?;
        let known = self.control.devices.get(&card.device).copied();
        let takes_over = known.is_none() && owner == MemberId::of_first_device(card.device);
        if known.is_none() && !takes_over && !self.control.was_ever_owner(owner) {
            return Err(RejectReason::NoSuchMember);
        }
        let member = known.unwrap_or(owner);
        if self.context.suspended.contains(&self.id) {
            let card = DeviceCard { name: single_line(&card.name), ..card.clone() };
            self.control.suspended_recoveries.insert(self.id, SuspendedRecovery { card, member });
            return Err(RejectReason::CodeReplaced);
        }
        if takes_over {
            self.add_member(card, &card.name, Role::Owner)?;
        } else if known.is_none() {
            self.add_restored_device(card, member, reason);
        }
        if let Some(admission) = self.control.admissions.get_mut(&card.device) {
            admission.recovery_op = Some(self.id);
        }
        if !self.control.is_owner(member) {
            self.change_role(member, Role::Owner, Vec::new());
        }
        Ok(())
    }

    fn add_restored_device(&mut self, card: &DeviceCard, member: MemberId, reason: MarkReason) {
        if let Some(folded) = self.control.members.get_mut(&member) {
            folded.devices.push(card.clone());
            folded.removed = None;
        }
        self.admit_device(card, member);
        let mark = DeviceMark::new(member, card, reason, self.timestamp());
        self.control.marks.insert(card.device, mark);
        self.restore_assignments(member, self.open_reviews());
        self.control.requests.remove(&card.device);
    }

    /// Removes the mark of a current or former device.
    pub(super) fn approve_device(&mut self, device: DeviceId) -> Result<(), RejectReason> {
        let mark = self.control.marks.get(&device).ok_or(RejectReason::NotMarked)?;
        if !self.control.may_approve_for(&self.entry.author, mark.member) {
            return Err(RejectReason::NotApprover);
        }
        self.control.marks.remove(&device);
        Ok(())
    }
}
