//! Roles, removals and revoked devices.
//!
//! A removal, a revoked device or a change of role is a *revocation*. It also voids concurrent
//! operations of its target, so it must be known before the history is read. The history is
//! therefore read repeatedly, and each reading applies the revocations found in the previous one
//! (see [`revocations`](crate::control::fold::revocations)).
//!
//! A reading that meets a valid revocation for the first time only records it for the next reading,
//! and rejects it as [`RejectReason::Circular`]. That reason remains in the final log only if the
//! readings never settle.

use muster_base::ids::{EnvelopeId, MemberId, ReviewId};

use super::{OperationAuthor, PendingOperation, RejectReason};
use crate::control::{
    Invite,
    fold::{
        revocations::{Revocation, RevocationKind},
        state::{DeviceAdmission, FormerDevice, RoleChange, RoleHistory},
    },
    op::{DeviceCard, LogCutoff, Role},
};

impl PendingOperation<'_> {
    /// Admits a device to a member, as the latest in the order of admission.
    pub(super) fn admit_device(&mut self, card: &DeviceCard, member: MemberId) {
        let order = self.control.admissions.len();
        let admission = DeviceAdmission { op: self.id, order, recovery_op: None };
        self.control.admissions.insert(card.device, admission);
        self.control.devices.insert(card.device, member);
        if let Some(role) = self.control.members.get(&member).map(|it| it.role) {
            let fresh = || RoleHistory { first: role, later: Vec::new() };
            self.control.role_histories.entry(member).or_insert_with(fresh);
        }
    }

    /// Changes a member's role. Of concurrent changes for the same member, the one by the most
    /// senior author takes effect.
    pub(super) fn set_role(
        &mut self,
        author: OperationAuthor,
        member: MemberId,
        role: Role,
        cutoffs: &[LogCutoff],
    ) -> Result<(), RejectReason> {
        let target = self.control.members.get(&member).ok_or(RejectReason::NoSuchMember)?;
        author.require_owner()?;
        if target.removed.is_some() {
            return Err(RejectReason::MemberRemoved);
        }
        let own_rank = self.author_rank().ok_or(RejectReason::NotMember)?;
        let overruled = self.context.revocations.iter().any(|(id, it)| {
            let is_same_member =
                matches!(it.kind, RevocationKind::Role(other, _) if other == member);
            is_same_member && self.is_concurrent_with(id) && (it.rank, id) < (own_rank, self.id)
        });
        if overruled {
            return Err(RejectReason::Overruled);
        }
        self.record_revocation(RevocationKind::Role(member, role))?;
        self.change_role(member, role, cutoffs.to_vec());
        Ok(())
    }

    pub(super) fn change_role(&mut self, member: MemberId, role: Role, cutoffs: Vec<LogCutoff>) {
        let at = self.timestamp();
        if let Some(target) = self.control.members.get_mut(&member) {
            if target.role >= Role::Facilitator && role < Role::Facilitator {
                target.demoted = Some(at);
            }
            target.role = role;
        }
        if let Some(role_history) = self.control.role_histories.get_mut(&member) {
            role_history.later.push(RoleChange { op: self.id, role, cutoffs });
        }
    }

    /// Removes a member. Owners may remove any member, others only themselves. The member stays if
    /// one of their devices does (see `is_removed_with`).
    pub(super) fn apply_removal(
        &mut self,
        author: OperationAuthor,
        member: MemberId,
        cutoffs: &[LogCutoff],
    ) -> Result<(), RejectReason> {
        let target = self.control.members.get(&member).ok_or(RejectReason::NoSuchMember)?;
        if author.role < Role::Owner && author.member != member {
            return Err(RejectReason::NotOwner);
        }
        if target.removed.is_some_and(|it| self.follows_from(self.id, it.op)) {
            return Err(RejectReason::AlreadyRemoved);
        }
        let devices: Vec<DeviceCard> = target.devices.clone();
        // A facilitator removes a guest by signing with the guest's keys. The facilitator is then
        // recorded as the author.
        let recorder = self.control.recorder_of(&self.entry.author);
        self.record_revocation(RevocationKind::Remove(member))?;
        for card in devices {
            if self.is_removed_with(card.device, self.id) {
                self.remove_device(&card, member, LogCutoff::heads_of(cutoffs, card.device));
            }
        }
        for cutoff in cutoffs {
            // If another operation had removed the device already, this cutoff applies in addition
            // to the earlier one.
            if let Some(former) = self.control.former.get_mut(&cutoff.device)
                && former.member == member
                && former.removal_op != self.id
            {
                former.cutoffs.push(cutoff.heads.clone());
            }
        }
        let removal = self.authored_by(recorder.unwrap_or(author.member));
        if let Some(target) = self.control.members.get_mut(&member)
            && target.devices.is_empty()
        {
            target.removed.get_or_insert(removal);
        }
        if self.control.is_removed(member) {
            self.revoke_invites(|it| it.member == Some(member));
        }
        self.clear_assignments(member);
        Ok(())
    }

    pub(super) fn apply_revocation(
        &mut self,
        author: OperationAuthor,
        cutoff: &LogCutoff,
    ) -> Result<(), RejectReason> {
        let member = self.control.member_id_of(&cutoff.device).ok_or(RejectReason::NoSuchDevice)?;
        if author.role < Role::Owner && author.member != member {
            return Err(RejectReason::NotOwner);
        }
        let former = self.control.former.get(&cutoff.device);
        if former.is_some_and(|it| self.follows_from(self.id, it.removal_op)) {
            return Err(RejectReason::AlreadyRevoked);
        }
        self.record_revocation(RevocationKind::Revoke(cutoff.device))?;
        if let Some(card) = self.control.device_card(&cutoff.device).cloned() {
            self.remove_device(&card, member, cutoff.heads.clone());
        } else if let Some(former) = self.control.former.get_mut(&cutoff.device) {
            former.cutoffs.push(cutoff.heads.clone());
        }
        Ok(())
    }

    /// Refuses an operation for `member` whose author didn't know of their removal.
    pub(super) fn check_knows_of_removal(&self, member: MemberId) -> Result<(), RejectReason> {
        let is_unaware = self.context.revocations.iter().any(|(id, it)| {
            matches!(it.kind, RevocationKind::Remove(other) if other == member)
                && self.is_concurrent_with(id)
        });
        if is_unaware { Err(RejectReason::MemberRemoved) } else { Ok(()) }
    }

    /// Records the revocation for the next reading of the history. Refuses it unless it is applied
    /// in this one already.
    fn record_revocation(&mut self, kind: RevocationKind) -> Result<(), RejectReason> {
        let rank = self.author_rank().ok_or(RejectReason::NotMember)?;
        self.effective_revocations.insert(self.id, Revocation { kind, rank });
        if self.context.revocations.is_applied(self.id) {
            let demoted = match kind {
                RevocationKind::Role(_, Role::Owner) => None,
                RevocationKind::Role(member, _) | RevocationKind::Remove(member) => Some(member),
                RevocationKind::Revoke(device) => self.control.member_id_of(&device),
            };
            if demoted
                .and_then(|it| self.control.role_histories.get(&it))
                .is_some_and(|it| self.seen_role(it) == Role::Owner)
            {
                self.control.ousters.insert(self.id, kind);
            }
            Ok(())
        } else {
            Err(RejectReason::Circular)
        }
    }

    /// Returns the last role in `history` that the author of this operation had seen.
    pub(super) fn seen_role(&self, history: &RoleHistory) -> Role {
        history
            .later
            .iter()
            .rfind(|it| self.follows_from(self.id, it.op))
            .map_or(history.first, |it| it.role)
    }

    /// Notes that the user of the signing device has chosen against `claims` (see `disputes`).
    pub(super) fn refuse_claims(&mut self, claims: &[EnvelopeId]) {
        self.control.refused_claims.extend(claims.iter().map(|it| (self.entry.author, *it)));
    }

    /// Removes a device, and revokes every invitation made on it.
    fn remove_device(&mut self, card: &DeviceCard, member: MemberId, heads: Vec<EnvelopeId>) {
        let device = card.device;
        self.control.devices.remove(&device);
        if let Some(member) = self.control.members.get_mut(&member) {
            member.devices.retain(|it| it.device != device);
        }
        let former =
            FormerDevice { member, card: card.clone(), cutoffs: vec![heads], removal_op: self.id };
        self.control.former.insert(device, former);
        self.revoke_invites(|it| it.made_on == device);
    }

    /// Revokes the invitations that `is_selected` selects, and drops the requests that may no
    /// longer wait.
    pub(super) fn revoke_invites(&mut self, is_selected: impl Fn(&Invite) -> bool) {
        let id = self.id;
        let past = self.context.past;
        for invite in self.control.invites.values_mut().filter(|it| is_selected(it)) {
            invite.revoked = true;
            self.control.revoked_by.entry(invite.id).or_insert(id);
            // A device joined with the invitation, and the author of this operation didn't know
            // that.
            invite.exceeded |= invite.joined.iter().any(|(_, it)| !past.includes(id, it.op));
        }
        let mut requests = std::mem::take(&mut self.control.requests);
        requests.retain(|_, request| {
            self.control
                .invites
                .get(&request.invite)
                .is_some_and(|it| self.control.takes_requests(it))
        });
        self.control.requests = requests;
    }

    /// Removes the assignments of a removed member in open reviews that they never began to answer.
    fn clear_assignments(&mut self, member: MemberId) {
        if !self.control.is_removed(member) {
            return;
        }
        for review in self.open_reviews() {
            let Ok(folded) = self.folded_review(review) else { continue };
            if !folded.lanes.contains_key(&member)
                && let Some(nodes) = folded.assignments.remove(&member)
            {
                folded.assigned_before_removal.insert(member, nodes);
            }
        }
    }

    /// Restores the assignments in `reviews` that `member` had before the removal, and their
    /// excluded answers.
    pub(super) fn restore_assignments(&mut self, member: MemberId, reviews: Vec<ReviewId>) {
        for review in reviews {
            self.end_exclusion(review, member);
            let Ok(folded) = self.folded_review(review) else { continue };
            if let Some(nodes) = folded.assigned_before_removal.remove(&member) {
                folded.assignments.entry(member).or_default().extend(nodes);
            }
        }
    }
}
