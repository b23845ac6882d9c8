//! Rules for founding a workspace, for invitations, joining and the way to sync.
//!
//! An invitation that is revoked or used up lets no new member in. But one device may revoke it or use it up while
//! another concurrently admits a person with it. Then it depends on the author of the admission:
//!
//! - If the author has the right to invite for that role, the admission counts. The author gains nothing by this,
//!   because they could as well have made a new invitation.
//! - Any other member may only admit with an `auto_admit` invitation. That admission counts only if no operation
//!   that is read before it has revoked or used up the invitation. Otherwise the control key has to be replaced.
//!
//! Likewise, only an author with the right to invite may admit with an invitation that has expired.

use super::{
    OperationAuthor, PendingOperation, RejectReason, RevocationKind, single_line,
    single_line_or_empty,
};
use crate::{
    control::{
        fold::{Claimant, FolderSwitch, JoinClaim, RecoveryCode, invitations::LastingInvite},
        op::{ControlOp, DeviceCard, Role, SyncSwitch},
    },
    ids::{DeviceId, EnvelopeId, InviteId, MemberId, NodeId},
    workspace::{Invite, JoinRequest, Member},
};

/// Maximum number of devices that wait with one ticket. The holder of a ticket can send any number of requests.
const MAX_WAITING: usize = 100;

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
        let ControlOp::Invite { invite, role, member, dimensions, uses, expires, auto_admit, note } =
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
        if *uses == 0 {
            return Err(RejectReason::NoUses);
        }
        let invited = Invite {
            id: *invite,
            role,
            member: *member,
            dimensions: dimensions.clone(),
            uses_left: *uses,
            expires: *expires,
            // Higher roles and further devices are never admitted automatically: an authorised member first compares
            // the verification words with the joining person.
            auto_admit: *auto_admit && member.is_none() && role <= Role::Respondent,
            revoked: false,
            joined: Vec::new(),
            exceeded: false,
            note: single_line_or_empty(note),
            by: author.member,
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
        self.control.invited_by.insert(*invite, (self.id, self.entry.author));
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
        Ok(())
    }

    pub(super) fn apply_request(&mut self) -> Result<(), RejectReason> {
        let ControlOp::Request { invite, card, name, proof } = &self.entry.body.op else {
            return Ok(());
        };
        let invitation = self.invite_for(*invite, card.device)?;
        match self.check_invite_usable(invitation) {
            Err(RejectReason::TicketUsed) if self.control.allows_second_use(invitation) => {}
            checked => checked?,
        }
        if self.control.refused.contains(&(*invite, card.device)) {
            return Err(RejectReason::Refused);
        }
        self.check_claim(&JoinClaim { invite, card, claimant: Claimant::Invited(name), proof })?;
        let request = JoinRequest {
            invite: *invite,
            card: card.clone(),
            name: single_line(name),
            proof: proof.clone(),
            at: self.timestamp(),
        };
        let waiting = self.control.requests.values().filter(|it| it.invite == *invite).count();
        let is_waiting = self.control.requests.contains_key(&card.device);
        if !is_waiting && waiting >= MAX_WAITING {
            return Err(RejectReason::TooManyWaiting);
        }
        // Several members may forward the same request. The first copy is kept.
        self.control.requests.entry(card.device).or_insert(request);
        Ok(())
    }

    pub(super) fn apply_admission(&mut self, author: OperationAuthor) -> Result<(), RejectReason> {
        let ControlOp::Admit { invite: id, card, name, proof } = &self.entry.body.op else {
            return Ok(());
        };
        let invite = self.invite_for(*id, card.device)?.clone();
        let right_to_decide = self.check_may_decide(author, invite.member, invite.role);
        let claim = JoinClaim { invite: id, card, claimant: Claimant::Invited(name), proof };
        if right_to_decide.is_err() {
            if let Err(reason) = self.check_invite_usable(&invite) {
                // The author has given the control key to the device.
                if self.check_claim(&claim).is_ok() {
                    self.control.device_removals.insert(self.id);
                    self.control.wrongly_admitted.insert(card.device);
                }
                return Err(reason);
            }
            if self.timestamp() >= invite.expires {
                return Err(RejectReason::TicketExpired);
            }
        }
        if !invite.auto_admit {
            right_to_decide?;
        }
        // A guest's stand-in device must be admitted by its `recorder`, the device that holds its keys.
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
            let (_, inviter) =
                *self.control.invited_by.get(id).ok_or(RejectReason::NoSuchInvite)?;
            self.add_further_device(card, member, inviter)?;
        } else {
            let member = self.add_member(card, name, invite.role)?;
            if invite.role >= Role::Respondent {
                self.assign_in_open_reviews(member, &invite.dimensions);
            }
        }
        self.use_invite(author, *id, card);
        Ok(())
    }

    /// Admits a device that asked to join as a new person, as a further device of `member`.
    pub(super) fn admit_as(
        &mut self,
        author: OperationAuthor,
        device: DeviceId,
        member: MemberId,
    ) -> Result<(), RejectReason> {
        author.require_owner()?;
        let request = self
            .control
            .requests
            .get(&device)
            .filter(|it| it.card.recorder.is_none())
            .cloned()
            .ok_or(RejectReason::NotWaiting)?;
        self.add_further_device(&request.card, member, self.entry.author)?;
        self.use_invite(author, request.invite, &request.card);
        Ok(())
    }

    /// Returns whether `member` concurrently became a facilitator or owner. A facilitator could otherwise gain that role,
    /// with a backdated device for a former guest.
    fn misses_promotion_of(&self, member: MemberId) -> bool {
        self.context.revocations.iter().any(|(id, it)| {
            let RevocationKind::Role(of, role) = it.kind else { return false };
            of == member && role > Role::Respondent && self.is_concurrent_with(id)
        })
    }

    fn use_invite(&mut self, author: OperationAuthor, id: InviteId, card: &DeviceCard) {
        let admission = self.authored_by(author.member);
        let is_lasting = self.control.lasting_invites.contains_key(&id);
        let was_decided = is_lasting && self.control.requests.contains_key(&card.device);
        if let Some(invite) = self.control.invites.get_mut(&id) {
            // The admission counts although the invitation was revoked or used up. Facilitators are warned.
            invite.exceeded |= invite.revoked || invite.uses_left == 0 && !was_decided;
            invite.joined.push((card.device, admission));
            invite.uses_left = invite.uses_left.saturating_sub(1);
            if invite.uses_left == 0 {
                self.control.requests.retain(|_, it| is_lasting || it.invite != id);
                // The invitation only served to add a guest.
                if card.recorder.is_some() {
                    self.control.guest_invites.insert(id);
                }
            }
        }
        self.control.requests.remove(&card.device);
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
        let record = self.control.members.get_mut(&member).ok_or(RejectReason::NoSuchMember)?;
        record.devices.push(card.clone());
        // A guest who gets a real device of their own is no longer a guest.
        record.guest &= card.recorder.is_some();
        // A new device brings a removed member back.
        record.removed = None;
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
            if let Ok(record) = self.review_record(review) {
                let nodes = record.assignments.entry(member).or_default();
                nodes.extend(dimensions.iter().cloned());
                self.record_result_change(review);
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
        let (made, _) = *self.control.invited_by.get(&id).ok_or(RejectReason::NoSuchInvite)?;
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

    /// Refuses an invitation that is revoked or used up.
    fn check_invite_usable(&self, invite: &Invite) -> Result<(), RejectReason> {
        if invite.revoked || self.is_inviter_removed(invite.id) {
            Err(RejectReason::InviteRevoked)
        } else if invite.uses_left == 0 {
            Err(RejectReason::TicketUsed)
        } else {
            Ok(())
        }
    }

    /// Checks that `author` may create an invitation, or admit or refuse a device with it. `member` is set if the
    /// invitation is for a further device of that member.
    ///
    /// - Owners may decide on all invitations.
    /// - Facilitators may decide on new respondents and observers, and on devices for guests with these roles.
    /// - All members may decide on their own further devices.
    fn check_may_decide(
        &self,
        author: OperationAuthor,
        member: Option<MemberId>,
        role: Role,
    ) -> Result<(), RejectReason> {
        let is_guest = |it: MemberId| self.control.members.get(&it).is_some_and(|it| it.guest);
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
