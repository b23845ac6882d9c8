//! Rules for founding a workspace, for invitations, joining and the way to sync.
//!
//! An admission counts if its author has the right to invite that person, even with an invitation
//! that is withdrawn, used or expired: they could as well have made a new one. Any member may pass
//! on a request.

use muster_base::ids::{DeviceId, EnvelopeId, InviteId, MemberId, NodeId};

use super::{
    OperationAuthor, PendingOperation, RejectReason, RevocationKind, single_line,
    single_line_or_empty,
};
use crate::control::{
    Invite, JoinRequest, Member, WaitReason,
    fold::{Claimant, FolderSwitch, JoinClaim, RecoveryCode, invitations::LastingInvite},
    op::{ControlOp, DeviceCard, Role, SyncSwitch},
};

impl PendingOperation<'_> {
    pub(super) fn apply_genesis(&mut self) -> Result<(), RejectReason> {
        let ControlOp::Genesis { workspace, member, card, recovery, .. } = &self.entry.body.op
        else {
            return Ok(());
        };
        // The id of a workspace is the id of its genesis operation.
        let is_workspace_id = EnvelopeId::from_bytes(*self.context.workspace.as_bytes()) == self.id;
        if !is_workspace_id || !self.entry.body.parents.is_empty() {
            return Err(RejectReason::AlreadyFounded);
        }
        if card.device != self.entry.author {
            return Err(RejectReason::FoundedByOther);
        }
        let founder = self.add_member(card, member, Role::Owner)?;
        self.control.name = single_line(workspace);
        self.control.recovery_codes.push(RecoveryCode {
            op: self.id,
            card: recovery.clone(),
            by: founder,
            holder: founder,
        });
        Ok(())
    }

    /// Adds the member whose first device is `card`.
    pub(super) fn add_member(
        &mut self,
        card: &DeviceCard,
        name: &str,
        role: Role,
    ) -> Result<MemberId, RejectReason> {
        let id = MemberId::of_first_device(card.device);
        if self.control.members.contains_key(&id) {
            return Err(RejectReason::DuplicateId);
        }
        let member = Member {
            id,
            name: single_line(name),
            role,
            devices: vec![card.clone()],
            guest: card.recorder.is_some(),
            joined: self.timestamp(),
            demoted: None,
            seniority: self.control.members.len(),
            removed: None,
            is_erased: false,
        };
        self.control.members.insert(id, member);
        self.admit_device(card, id);
        Ok(id)
    }

    pub(super) fn apply_invite(&mut self, author: OperationAuthor) -> Result<(), RejectReason> {
        let ControlOp::Invite { invite, role, member, dimensions, expires, name } =
            &self.entry.body.op
        else {
            return Ok(());
        };
        // A member who adds a device keeps their role.
        let role = match member {
            Some(member) => {
                self.check_knows_of_removal(*member)?;
                self.control.members.get(member).ok_or(RejectReason::NoSuchMember)?.role
            }
            None => *role,
        };
        self.check_may_decide(author, *member, role)?;
        if self.control.invites.contains_key(invite) {
            return Err(RejectReason::InviteExists);
        }
        let invited = Invite {
            id: *invite,
            role,
            member: *member,
            dimensions: dimensions.clone(),
            expires: *expires,
            revoked: false,
            joined: Vec::new(),
            exceeded: false,
            name: single_line_or_empty(name),
            by: author.member,
            made_on: self.entry.author,
        };
        if *expires == Invite::WHILE_COLLECTING {
            let collecting = self.control.reviews.values().filter(|review| {
                !review.ends_of_collecting().any(|(op, _)| self.follows_from(self.id, op))
            });
            let lasting = LastingInvite {
                made: self.timestamp(),
                reviews: collecting.map(|it| it.id).collect(),
            };
            self.control.lasting_invites.insert(*invite, lasting);
        }
        self.control.invites.insert(*invite, invited);
        self.control.invite_order.push(*invite);
        self.control.invited_by.insert(*invite, self.id);
        Ok(())
    }

    pub(super) fn revoke_invite(
        &mut self,
        author: OperationAuthor,
        invite: InviteId,
    ) -> Result<(), RejectReason> {
        let found = self.control.invites.get(&invite).ok_or(RejectReason::NoSuchInvite)?;
        if author.member != found.by {
            self.check_may_decide(author, found.member, found.role)?;
        }
        self.revoke_invites(|it| it.id == invite);
        self.control.withdrawn_invites.insert(invite);
        Ok(())
    }

    pub(super) fn apply_request(&mut self) -> Result<(), RejectReason> {
        let ControlOp::Request { invite, card, name, proof } = &self.entry.body.op else {
            return Ok(());
        };
        // Several members may pass on the same request, also while another one admits the device.
        if !self.control.is_new_request(*invite, card.device)? {
            return Ok(());
        }
        self.invite_for(*invite, card.device)?;
        self.check_claim(&JoinClaim { invite, card, claimant: Claimant::Invited(name), proof })?;
        let request = JoinRequest {
            invite: *invite,
            card: card.clone(),
            name: single_line(name),
            proof: proof.clone(),
            at: self.timestamp(),
            reason: WaitReason::InviterAway,
        };
        self.control.requests.insert(card.device, request);
        Ok(())
    }

    pub(super) fn apply_admission(&mut self, author: OperationAuthor) -> Result<(), RejectReason> {
        let ControlOp::Admit { invite: id, card, name, proof } = &self.entry.body.op else {
            return Ok(());
        };
        let invite = self.invite_for(*id, card.device)?.clone();
        self.check_may_decide(author, invite.member, invite.role)?;
        let claim = JoinClaim { invite: id, card, claimant: Claimant::Invited(name), proof };
        // A guest's stand-in device must be admitted by its `recorder`, the device that holds its
        // keys.
        if card.recorder.is_some_and(|it| it != self.entry.author) {
            return Err(RejectReason::ForeignRecorder);
        }
        self.check_claim(&claim)?;
        if let Some(member) = invite.member {
            if author.role < Role::Owner
                && author.member != member
                && self.misses_promotion_of(member)
            {
                return Err(RejectReason::NotTheirInvite);
            }
            self.add_further_device(card, member, invite.made_on)?;
        } else {
            let member = self.add_member(card, name, invite.role)?;
            if invite.role >= Role::Respondent {
                self.assign_in_open_reviews(member, &invite.dimensions);
            }
        }
        self.use_invite(author, *id, card);
        Ok(())
    }

    /// Returns whether `member` concurrently became a facilitator or owner. A facilitator could
    /// otherwise gain that role, with a backdated device for a former guest.
    fn misses_promotion_of(&self, member: MemberId) -> bool {
        self.context.revocations.iter().any(|(id, it)| {
            let RevocationKind::Role(of, role) = it.kind else { return false };
            of == member && role > Role::Respondent && self.is_concurrent_with(id)
        })
    }

    fn use_invite(&mut self, author: OperationAuthor, id: InviteId, card: &DeviceCard) {
        let admission = self.authored_by(author.member);
        let was_decided = self.control.requests.remove(&card.device).is_some();
        if let Some(invite) = self.control.invites.get_mut(&id) {
            // The admission counts although the invitation was revoked or used. Facilitators are
            // warned, unless one accepted a request knowing that.
            let mut earlier = invite
                .joined
                .iter()
                .map(|(_, admission)| &admission.op)
                .chain(self.control.revoked_by.get(&id));
            invite.exceeded |=
                earlier.any(|it| !was_decided || !self.context.past.includes(self.id, *it));
            invite.joined.push((card.device, admission));
        }
        // The invitation only served to add a guest.
        if card.recorder.is_some() {
            self.control.guest_invites.insert(id);
        }
    }

    /// Adds a further device to `member`, for which the device `inviter` vouches.
    fn add_further_device(
        &mut self,
        card: &DeviceCard,
        member: MemberId,
        inviter: DeviceId,
    ) -> Result<(), RejectReason> {
        self.check_knows_of_removal(member)?;
        let mark = self.control.mark_for(member, card, inviter, self.timestamp());
        let folded = self.control.members.get_mut(&member).ok_or(RejectReason::NoSuchMember)?;
        folded.devices.push(card.clone());
        // A guest who gets a real device of their own is no longer a guest. That voids concurrent
        // admissions by facilitators.
        if folded.guest && card.recorder.is_none() {
            folded.guest = false;
            self.control.rights_changes.insert(self.id, true);
        }
        // A new device brings a removed member back.
        folded.removed = None;
        self.admit_device(card, member);
        self.control.marks.extend(mark.map(|it| (card.device, it)));
        self.restore_assignments(member, self.open_reviews());
        Ok(())
    }

    pub(super) fn set_sync(
        &mut self,
        author: OperationAuthor,
        switch: &SyncSwitch,
    ) -> Result<(), RejectReason> {
        author.require_owner()?;
        match switch.clone() {
            SyncSwitch::Direct(route) => self.control.direct_route = Some(route),
            SyncSwitch::Folder(name) => {
                self.control.folder_switch = Some(FolderSwitch { op: self.id, name });
            }
        }
        Ok(())
    }

    fn assign_in_open_reviews(&mut self, member: MemberId, dimensions: &[NodeId]) {
        if dimensions.is_empty() {
            return;
        }
        for review in self.open_reviews() {
            if let Ok(folded) = self.folded_review(review) {
                let nodes = folded.assignments.entry(member).or_default();
                nodes.extend(dimensions.iter().cloned());
            }
        }
    }

    pub(super) fn apply_refusal(
        &mut self,
        author: OperationAuthor,
        device: DeviceId,
    ) -> Result<(), RejectReason> {
        let request = self.control.requests.get(&device).ok_or(RejectReason::NotWaiting)?;
        let id = request.invite;
        let invite = self.control.invites.get(&id).ok_or(RejectReason::NoSuchInvite)?;
        self.check_may_decide(author, invite.member, invite.role)?;
        self.control.requests.remove(&device);
        self.control.refused.insert((id, device));
        Ok(())
    }

    /// Returns the invitation `id`, if the author had seen it and `device` was never admitted.
    fn invite_for(&self, id: InviteId, device: DeviceId) -> Result<&Invite, RejectReason> {
        let invite = self.control.invites.get(&id).ok_or(RejectReason::NoSuchInvite)?;
        let made = *self.control.invited_by.get(&id).ok_or(RejectReason::NoSuchInvite)?;
        if !self.follows_from(self.id, made) {
            Err(RejectReason::InviteUnseen)
        } else if self.control.devices.contains_key(&device) {
            Err(RejectReason::AlreadyAdmitted)
        } else if self.control.former.contains_key(&device) {
            Err(RejectReason::DeviceRevoked)
        } else {
            Ok(invite)
        }
    }

    /// Refuses a device that doesn't prove `claim`.
    pub(super) fn check_claim(&self, claim: &JoinClaim<'_>) -> Result<(), RejectReason> {
        let is_proven = (self.context.verify_claim)(self.id, claim);
        if is_proven { Ok(()) } else { Err(RejectReason::NoProof) }
    }

    /// Checks that `author` may create an invitation, or admit or refuse a device with it. `member`
    /// is set if the invitation is for a further device of that member.
    ///
    /// - Owners may decide on all invitations.
    /// - Facilitators may decide on new respondents and observers, and on devices for guests with
    ///   these roles.
    /// - All members may decide on their own further devices.
    fn check_may_decide(
        &self,
        author: OperationAuthor,
        member: Option<MemberId>,
        role: Role,
    ) -> Result<(), RejectReason> {
        let is_guest =
            |member: MemberId| self.control.members.get(&member).is_some_and(|it| it.guest);
        let (is_allowed, refusal) = match (author.role, member) {
            (Role::Owner, _) => return Ok(()),
            (Role::Facilitator, Some(member)) if is_guest(member) => {
                (role <= Role::Respondent, RejectReason::NotTheirInvite)
            }
            (_, Some(member)) => (member == author.member, RejectReason::NotTheirInvite),
            (Role::Facilitator, None) => (role <= Role::Respondent, RejectReason::NotOwner),
            (Role::Respondent | Role::Observer, None) => (false, RejectReason::NotFacilitator),
        };
        if is_allowed { Ok(()) } else { Err(refusal) }
    }
}
