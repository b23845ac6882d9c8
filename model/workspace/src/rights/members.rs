//! Rights over members, devices and invitations.
//!
//! They mirror the rules of the fold, so that a front end can explain a refusal before anything is
//! written.

use muster_base::ids::{DeviceId, InviteId, MemberId};

use super::{Permission, refusal::Refusal};
use crate::{
    control::{
        Member,
        fold::RejectReason,
        op::{DeviceCard, Role},
    },
    snapshot::{Workspace, warning::Warning},
};

/// Refuses `permission` for the user's role unless `is_allowed` holds.
fn allow_if(permission: Permission, is_allowed: impl FnOnce() -> bool) -> Result<(), Refusal> {
    if is_allowed() { Ok(()) } else { Err(Refusal::RoleTooLow(permission)) }
}

impl Workspace {
    /// Returns the member with this device, and the card of the device. Revoked devices aren't
    /// found.
    pub fn device_of_member(&self, device: DeviceId) -> Option<(&Member, &DeviceCard)> {
        self.members.values().find_map(|member| {
            let card = member.devices.iter().find(|it| it.device == device)?;
            Some((member, card))
        })
    }

    /// Returns whether this device holds changes that only the recovery code opens.
    pub fn needs_recovery_code(&self) -> bool {
        self.warnings.contains(&Warning::NeedsRecoveryCode)
    }

    /// Returns whether the user has to create a recovery code, because the maker of the last one is
    /// no longer an owner.
    pub fn lacks_recovery_code(&self) -> bool {
        self.warnings.contains(&Warning::NoRecoveryCode)
    }

    /// Returns whether the user is a member who can't replace the control key. After they revoke a
    /// device, it can read new changes until the revocation reaches a facilitator or owner.
    pub fn leaves_new_key_to_others(&self) -> bool {
        self.my_role().is_some_and(|it| it < Role::Facilitator)
    }

    /// Checks that the workspace may be deleted from this device. Unlike [`Self::may`], this needs
    /// no membership.
    ///
    /// # Errors
    ///
    /// Returns [`Refusal::LastOwner`] if other members would be left without an owner.
    pub fn may_delete_copy(&self) -> Result<(), Refusal> {
        let is_other = |it: &Member| Some(it.id) != self.me && it.removed.is_none() && !it.guest;
        if self.current_role() == Ok(Role::Owner) && self.members.values().any(is_other) {
            self.keep_owner_without(|_, card| card.device == self.device)?;
        }
        Ok(())
    }

    /// Looks up a member, who may have been removed.
    pub(crate) fn known_member(&self, id: MemberId) -> Result<&Member, Refusal> {
        self.members.get(&id).ok_or(RejectReason::NoSuchMember.into())
    }

    /// Looks up a member who wasn't removed.
    pub(crate) fn present_member(&self, id: MemberId) -> Result<&Member, Refusal> {
        let member = self.known_member(id)?;
        match member.removed {
            None => Ok(member),
            Some(_) => Err(Refusal::FormerMember { name: member.name.clone() }),
        }
    }

    /// Refuses a change after which no owner has a device: only the recovery code could make a new
    /// one. `loses_rights` selects the devices that the change affects.
    pub(crate) fn keep_owner_without(
        &self,
        loses_rights: impl Fn(&Member, &DeviceCard) -> bool,
    ) -> Result<(), Refusal> {
        let owners = self.members.values().filter(|it| it.role == Role::Owner);
        let mut devices = owners.flat_map(|it| it.devices.iter().map(move |card| (it, card)));
        let is_kept = devices.any(|(member, card)| !loses_rights(member, card));
        if is_kept { Ok(()) } else { Err(Refusal::LastOwner) }
    }

    /// Returns whether the user may create an invitation, and admit or refuse a device with it.
    /// `member` is set if it is for a further device of that member.
    fn decides_on(&self, member: Option<MemberId>, role: Role) -> bool {
        match member {
            Some(member) => self.me == Some(member) || self.manages(member),
            None if role <= Role::Respondent => self.my_role() >= Some(Role::Facilitator),
            None => self.my_role() == Some(Role::Owner),
        }
    }

    /// Returns whether the user is in charge of `member`: owners are of all members, facilitators
    /// of guests.
    fn manages(&self, member: MemberId) -> bool {
        let needed = if self.is_guest(member) { Role::Facilitator } else { Role::Owner };
        self.my_role() >= Some(needed)
    }

    pub(super) fn may_invite(&self, role: Role) -> Result<(), Refusal> {
        allow_if(Permission::Invite(role), || self.decides_on(None, role))
    }

    pub(super) fn may_invite_device(&self, member: MemberId) -> Result<(), Refusal> {
        let role = self.known_member(member)?.role;
        allow_if(Permission::InviteDevice(member), || self.decides_on(Some(member), role))
    }

    pub(super) fn may_revoke_invitation(&self, id: InviteId) -> Result<(), Refusal> {
        let invite = self.invites.get(&id).ok_or(RejectReason::NoSuchInvite)?;
        allow_if(Permission::RevokeInvitation(id), || {
            self.me == Some(invite.by) || self.decides_on(invite.member, invite.role)
        })
    }

    pub(super) fn may_decide_request(&self, device: DeviceId) -> Result<(), Refusal> {
        let request = self.requests.get(&device).ok_or(Refusal::NotWaiting)?;
        let invite = self.invites.get(&request.invite).ok_or(Refusal::InvitationNotHere)?;
        allow_if(Permission::DecideRequest(device), || self.decides_on(invite.member, invite.role))
    }

    pub(super) fn may_approve_device(&self, device: DeviceId) -> Result<(), Refusal> {
        if self.may_approve(&device) { Ok(()) } else { Err(RejectReason::NotApprover.into()) }
    }

    pub(super) fn may_revoke_device(&self, device: DeviceId) -> Result<(), Refusal> {
        let (member, _) = self.device_of_member(device).ok_or(RejectReason::NoSuchDevice)?;
        allow_if(Permission::RevokeDevice(device), || {
            self.me == Some(member.id) || self.my_role() == Some(Role::Owner)
        })?;
        self.keep_owner_without(|_, card| card.device == device)
    }

    pub(super) fn may_remove_member(&self, member: MemberId) -> Result<(), Refusal> {
        allow_if(Permission::RemoveMember(member), || {
            self.me == Some(member) || self.manages(member)
        })?;
        self.present_member(member)?;
        self.keep_owner_without(|it, _| it.id == member)
    }

    pub(super) fn may_exclude_answers(&self, member: MemberId) -> Result<(), Refusal> {
        allow_if(Permission::ExcludeAnswers(member), || self.manages(member))?;
        if self.me == Some(member) {
            return Err(RejectReason::StillMember.into());
        }
        if self.reviews_to_exclude_from(member).is_empty() {
            return Err(Refusal::NothingToExclude);
        }
        Ok(())
    }

    /// An owner needs the recovery code only to open changes that are sealed for it.
    pub(super) fn may_use_recovery_code(&self) -> Result<(), Refusal> {
        let is_needless = self.my_role() == Some(Role::Owner) && !self.needs_recovery_code();
        if is_needless { Err(Refusal::OwnerAlready) } else { Ok(()) }
    }
}
