//! Preconditions and effects of each operation.
//!
//! All devices apply the operations in the same order (see `order`). A rule may only use the state
//! that the operations before it produced, the ancestors of its own operation, and the findings of
//! earlier readings in `FoldContext`.
//!
//! An operation *follows from* another one if its author had seen that one. A revocation also voids
//! operations of its target that are concurrent with it (see `revocations`), unless an owner
//! accepts them (see `exemptions`).

mod corrections;
mod endings;
mod finishes;
mod fixed_names;
mod free_text;
mod joining;
mod late_work;
mod recovery;
mod reviews;
mod rights;

use std::collections::BTreeMap;

use muster_base::{
    ids::{DeviceId, EnvelopeId, MemberId},
    time::Timestamp,
};

use super::{
    FoldContext,
    revocations::{AuthorRank, Revocation, RevocationKind},
    state::ControlState,
};
use crate::control::op::{AuthoredOperation, ControlEntry, ControlOp, Role};

/// Reason why an operation has no effect. The sentences are the messages `explain-rejected-…` in
/// `assets/locales`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RejectReason {
    /// A second [`ControlOp::Genesis`].
    AlreadyFounded,
    /// The first operation names another device than the one that signed it.
    FoundedByOther,
    /// The operation isn't part of this workspace's history.
    OtherWorkspace,
    /// The signing device belongs to no member.
    NotMember,
    NotOwner,
    NotFacilitator,
    /// The author may not decide on this invitation.
    NotTheirInvite,
    NoSuchMember,
    InviteExists,
    NoSuchInvite,
    /// The invitation exists, but isn't an ancestor of the operation.
    InviteUnseen,
    InviteRevoked,
    AlreadyAdmitted,
    /// The joiner didn't prove possession of both the ticket and the device's key, under this name.
    NoProof,
    /// A guest's stand-in device is admitted by another device than the one that holds its keys.
    ForeignRecorder,
    /// The device was refused earlier, under the same invitation.
    Refused,
    /// Too many devices wait for a decision under this invitation.
    TooManyWaiting,
    /// The device has no pending join request.
    NotWaiting,
    NoSuchAssessment,
    NoSuchReview,
    /// The author knew that the review is finished.
    Closed,
    AlreadyRevealed,
    NotRevealed,
    /// The operation would make an observer answer.
    Observer,
    /// The lane's own member never announced this key.
    ForeignKey,
    /// A lane key is published in a blind review before the reveal.
    SealedReview,
    /// The author has no lane in the review.
    NoLane,
    /// Everything that the member submitted counts already.
    NothingLate,
    /// Answers can only be excluded after another member removed their author.
    StillMember,
    AlreadyExcluded,
    Unsigned,
    /// A guest's stand-in device does more than answer or leave.
    StandIn,
    /// A change would affect a signed result.
    AlreadySigned,
    /// The id that the operation would create is in use.
    DuplicateId,
    /// The author was removed, before the operation or concurrently.
    AuthorRemoved,
    /// The signing device was revoked, before the operation or concurrently.
    DeviceRevoked,
    /// The member whom the operation names had been removed.
    MemberRemoved,
    AlreadyRemoved,
    AlreadyRevoked,
    NoSuchDevice,
    /// A more senior member concurrently gave the same person another role.
    Overruled,
    /// The operation depends on a permission that it revokes.
    Circular,
    /// The author wasn't asked to sign.
    NotAsked,
    /// Only its own member can rename a device.
    NotTheirDevice,
    ReviewRemoved,
    /// The removal of a review hadn't seen one of its signatures.
    SignedOff,
    /// A correction or signature hadn't seen the review finished.
    NotClosed,
    /// Only its own member can approve a device, and only on a device without a mark.
    NotApprover,
    /// The device needs no approval.
    NotMarked,
    /// The recovery code had been replaced.
    CodeReplaced,
    /// This version can't decode the operation.
    Newer,
}

impl RejectReason {
    /// Returns whether the operation merely lost a race, for example because another member had
    /// already closed the review.
    ///
    /// The history shows such an operation as rejected, but users get no warning.
    pub(crate) fn is_harmless(self) -> bool {
        matches!(
            self,
            Self::InviteExists
                | Self::AlreadyAdmitted
                | Self::NotWaiting
                | Self::Refused
                | Self::Closed
                | Self::AlreadyRevealed
                | Self::NothingLate
                | Self::AlreadyExcluded
                | Self::AlreadyRemoved
                | Self::AlreadyRevoked
                | Self::ReviewRemoved
                | Self::SignedOff
                | Self::NotMarked
                | Self::CodeReplaced
        )
    }
}

/// One operation about to be judged. Rules that need many of its fields read them from `entry`.
pub(super) struct PendingOperation<'a> {
    pub(super) control: &'a mut ControlState,
    /// Revocations that took effect so far. This operation is added if it is one.
    pub(super) effective_revocations: &'a mut BTreeMap<EnvelopeId, Revocation>,
    pub(super) context: &'a FoldContext<'a>,
    pub(super) id: EnvelopeId,
    pub(super) entry: &'a ControlEntry,
}

/// Author of an operation, with the role at that point.
#[derive(Debug, Clone, Copy)]
struct OperationAuthor {
    member: MemberId,
    role: Role,
}

impl OperationAuthor {
    fn require_owner(self) -> Result<(), RejectReason> {
        if self.role >= Role::Owner { Ok(()) } else { Err(RejectReason::NotOwner) }
    }

    fn require_facilitator(self) -> Result<(), RejectReason> {
        if self.role >= Role::Facilitator { Ok(()) } else { Err(RejectReason::NotFacilitator) }
    }
}

impl PendingOperation<'_> {
    /// Lets the operation take effect, or says why it has none and changes nothing.
    pub(super) fn apply(&mut self) -> Result<(), RejectReason> {
        let author = self.author();
        let verdict = self.apply_as(author);
        if author.is_ok() {
            self.control.note_rights_change(self.entry, verdict);
        }
        verdict
    }

    fn apply_as(
        &mut self,
        author: Result<OperationAuthor, RejectReason>,
    ) -> Result<(), RejectReason> {
        match &self.entry.body.op {
            ControlOp::Genesis { .. } => self.apply_genesis(),
            ControlOp::Recover { card, owner, proof } => self.apply_recovery(card, *owner, proof),
            ControlOp::Invite { .. } => self.apply_invite(author?),
            ControlOp::RevokeInvite { invite } => self.revoke_invite(author?, *invite),
            ControlOp::Request { .. } => author.and_then(|_| self.apply_request()),
            ControlOp::Admit { .. } => self.apply_admission(author?),
            ControlOp::Refuse { device } => self.apply_refusal(author?, *device),
            ControlOp::CreateAssessment { framework, title, scope } => {
                self.create_assessment(author?, *framework, title, scope)
            }
            ControlOp::OpenReview { .. } => self.open_review(author?),
            ControlOp::Assign { .. } => self.apply_assignment(author?),
            ControlOp::LaneKey { .. } => self.apply_lane_key(author?),
            ControlOp::Submit { .. } => self.apply_submission(author?),
            ControlOp::DeliverReply { .. } => self.deliver_reply(author?),
            ControlOp::Reveal { review, lanes } => self.apply_reveal(author?, *review, lanes),
            ControlOp::ExcludeAnswers { review, member } => {
                self.exclude_answers(author?, *review, *member)
            }
            ControlOp::Finish { .. } => self.finish_review(author?),
            ControlOp::WithdrawFreeText { review, member, envelopes } => {
                self.withdraw_free_text(author, *review, *member, envelopes)
            }
            ControlOp::Erase { member } => self.erase_member(author?, *member),
            ControlOp::ChangeKey { key, .. } => {
                author.map(|_| self.control.control_keys.push(*key))
            }
            ControlOp::SetRole { member, role, cutoffs } => {
                self.set_role(author?, *member, *role, cutoffs)
            }
            ControlOp::Remove { member, cutoffs } => self.apply_removal(author?, *member, cutoffs),
            ControlOp::Revoke { cutoff } => self.apply_revocation(author?, cutoff),
            ControlOp::AskToSign { review, add, remove } => {
                self.apply_sign_requests(author?, *review, add, remove)
            }
            ControlOp::Sign { .. } => self.apply_signature(author?),
            ControlOp::EraseNotes { review, envelopes } => {
                self.erase_notes(author?, *review, envelopes)
            }
            ControlOp::Rename { of, to } => self.apply_rename(author?, *of, to),
            ControlOp::SetDue { review, due } => self.set_due(author?, *review, *due),
            ControlOp::CorrectReview { review, reason } => {
                self.correct_review(author?, *review, reason)
            }
            ControlOp::DiscardCorrection { review } => self.end_corrections(author?, *review),
            ControlOp::RemoveReview { review } => self.remove_review(author?, *review),
            ControlOp::RestoreReview { review } => self.restore_review(author?, *review),
            ControlOp::ReplaceRecovery { recovery } => self.replace_recovery(author?, recovery),
            ControlOp::ApproveDevice { device } => {
                author.and_then(|_| self.approve_device(*device))
            }
            ControlOp::DecideWork { device, envelopes, decision } => {
                self.decide_work(author?, *device, envelopes, *decision)
            }
            ControlOp::ChooseSide { against } => author.map(|_| self.refuse_claims(against)),
            ControlOp::SetSync(switch) => self.set_sync(author?, switch),
            ControlOp::Newer => author.and(Err(RejectReason::Newer)),
        }
    }

    /// Returns the author with the role that counts for this operation.
    ///
    /// Fails if the member or device was removed, before this operation or concurrently. After a
    /// concurrent change of role, the lower of both roles counts.
    fn author(&self) -> Result<OperationAuthor, RejectReason> {
        self.check_follows_genesis()?;
        let device = self.entry.author;
        let member = self.control.member_id_of(&device).ok_or(RejectReason::NotMember)?;
        let member = self.control.members.get(&member).ok_or(RejectReason::NotMember)?;
        let mut role = member.role;
        for (id, revocation) in self.context.revocations.iter() {
            // A revocation applies to every operation of its target that it hasn't seen, which
            // defeats backdating. The exceptions are accepted late work, the senior side of a
            // mutual revocation, and the admission of a later owner by a non-owner who revokes
            // their own rights. Equal seniority means the same member.
            if !revocation.kind.applies_to(device, member.id)
                || self.counts_as_before(id)
                || self.withstands_revocation(id, revocation)
                || member.role < Role::Owner
                    && revocation.rank.seniority == member.seniority
                    && self.precedes_new_owner(id)
            {
                continue;
            }
            // Lane keys and submissions survive a removal if an ending had already counted on them.
            let is_exempt =
                || self.context.exemptions.is_kept_by_ending(self.context.past, self.entry, id);
            match revocation.kind {
                // A role change that this operation has seen is part of `member.role` already.
                RevocationKind::Role(_, new_role) if !self.follows_from(self.id, id) => {
                    role = role.min(new_role);
                }
                RevocationKind::Remove(_) if self.is_removed_with(device, id) && !is_exempt() => {
                    return Err(RejectReason::AuthorRemoved);
                }
                RevocationKind::Revoke(_) if !is_exempt() => {
                    return Err(RejectReason::DeviceRevoked);
                }
                RevocationKind::Role(..)
                | RevocationKind::Remove(_)
                | RevocationKind::Revoke(_) => {}
            }
        }
        // The device is a guest's stand-in, whose keys another member holds.
        if self.control.user_of(&device) != Some(member.id) && !self.suits_stand_in(member.id) {
            return Err(RejectReason::StandIn);
        }
        Ok(OperationAuthor { member: member.id, role })
    }

    /// Returns whether a stand-in device of `guest` may write this operation. Another member holds
    /// its keys, so it only answers and leaves, whichever role the guest gets later.
    fn suits_stand_in(&self, guest: MemberId) -> bool {
        let op = &self.entry.body.op;
        if let ControlOp::Revoke { cutoff } = op {
            cutoff.device == self.entry.author
        } else if let ControlOp::Remove { member, .. } = op {
            let is_promoted = self.context.revocations.iter().any(|(id, it)| {
                let RevocationKind::Role(of, role) = it.kind else { return false };
                of == guest && role > Role::Respondent && !self.follows_from(id, self.id)
            });
            *member == guest && !is_promoted
        } else {
            matches!(op, ControlOp::LaneKey { .. } | ControlOp::Submit { .. })
        }
    }

    /// Refuses an operation that doesn't descend from the genesis operation, whose id is that of
    /// the workspace.
    fn check_follows_genesis(&self) -> Result<(), RejectReason> {
        let genesis = EnvelopeId::from_bytes(*self.context.workspace.as_bytes());
        if self.follows_from(self.id, genesis) { Ok(()) } else { Err(RejectReason::OtherWorkspace) }
    }

    /// Returns whether `later` is `earlier` or follows from it.
    fn follows_from(&self, later: EnvelopeId, earlier: EnvelopeId) -> bool {
        self.context.past.includes(later, earlier)
    }

    fn is_concurrent_with(&self, other: EnvelopeId) -> bool {
        !self.follows_from(self.id, other) && !self.follows_from(other, self.id)
    }

    /// Returns whether this operation counts as written before the revocation `id`: the revoking
    /// member had seen it, or an owner accepted it.
    fn counts_as_before(&self, id: EnvelopeId) -> bool {
        self.follows_from(id, self.id)
            || (self.context.exemptions.is_accepted(self.id, id) && self.is_work())
    }

    /// Returns whether this is an invitation or admission that a promotion to owner has seen, but
    /// not the revocation `id`. A facilitator could otherwise unmake an owner whom they once
    /// admitted, by backdating a revocation of their own rights.
    fn precedes_new_owner(&self, id: EnvelopeId) -> bool {
        matches!(self.entry.body.op, ControlOp::Invite { .. } | ControlOp::Admit { .. })
            && self.context.revocations.iter().any(|(promotion, it)| {
                matches!(it.kind, RevocationKind::Role(_, Role::Owner))
                    && self.follows_from(promotion, self.id)
                    && !self.follows_from(promotion, id)
            })
    }

    /// Returns whether this operation takes rights from the member with `rank`. Seniority is
    /// unique, so it identifies the member.
    fn takes_rights_from(&self, rank: AuthorRank) -> bool {
        let op = &self.entry.body.op;
        let target =
            if let ControlOp::SetRole { member, .. } | ControlOp::Remove { member, .. } = op {
                Some(*member)
            } else if let ControlOp::Revoke { cutoff } = op {
                self.control.member_id_of(&cutoff.device)
            } else {
                None
            };
        let target = target.and_then(|it| self.control.members.get(&it));
        self.takes_rights_away() && target.is_some_and(|it| it.seniority == rank.seniority)
    }

    /// Returns whether this operation removes a member or device, or lowers a role.
    fn takes_rights_away(&self) -> bool {
        if let ControlOp::SetRole { member, role, .. } = &self.entry.body.op {
            self.control.members.get(member).is_some_and(|it| *role < it.role)
        } else {
            matches!(self.entry.body.op, ControlOp::Remove { .. } | ControlOp::Revoke { .. })
        }
    }

    /// Returns whether this operation prevails over the revocation `id`. That is the case if this
    /// operation is a concurrent revocation of the author of `id`, and its own author is more
    /// senior.
    fn withstands_revocation(&self, id: EnvelopeId, revocation: &Revocation) -> bool {
        let is_mutual = if let ControlOp::Revoke { cutoff } = &self.entry.body.op {
            self.control
                .admissions
                .get(&cutoff.device)
                .is_some_and(|it| it.order == revocation.rank.device_order)
        } else {
            self.takes_rights_from(revocation.rank)
        };
        self.takes_rights_away()
            && is_mutual
            && self.is_concurrent_with(id)
            && self.author_rank().is_some_and(|own| (own, self.id) < (revocation.rank, id))
    }

    /// Returns the author's seniority for this operation, which decides between concurrent
    /// removals.
    fn author_rank(&self) -> Option<AuthorRank> {
        let admission = self.control.admissions.get(&self.entry.author)?;
        let seniority = self.control.seniority(&self.entry.author)?;
        let is_ordinary_admission = admission.recovery_op.is_none();
        Some(AuthorRank { is_ordinary_admission, seniority, device_order: admission.order })
    }

    /// Returns whether `removal`, which removes the member of `device`, also removes the device.
    ///
    /// The device stays in two cases: the member was invited back and the device admitted after the
    /// removal, or the device presented the recovery code and the author of the removal didn't know
    /// that.
    fn is_removed_with(&self, device: DeviceId, removal: EnvelopeId) -> bool {
        self.control.admissions.get(&device).is_none_or(|it| {
            let is_recovered = it.recovery_op.is_some_and(|op| !self.follows_from(removal, op));
            !is_recovered && !self.follows_from(it.op, removal)
        })
    }

    /// Returns the author, time and id of this operation, as the objects that it changes store
    /// them.
    fn authored_by(&self, by: MemberId) -> AuthoredOperation {
        AuthoredOperation { op: self.id, at: self.timestamp(), by }
    }

    fn timestamp(&self) -> Timestamp {
        self.entry.body.at
    }
}

/// Returns `text` as a name for one line: printable, not too long, and never empty.
pub(super) fn single_line(text: &str) -> String {
    let line = single_line_or_empty(text);
    if line.is_empty() { "(no name)".to_owned() } else { line }
}

/// Returns `text` as one line, without invisible characters and those that change the direction of
/// writing.
pub(super) fn single_line_or_empty(text: &str) -> String {
    let is_plain = |it: &char| {
        let is_invisible = matches!(it, '\u{200b}'..='\u{200f}' | '\u{2028}'..='\u{202e}' | '\u{2060}'..='\u{2069}' | '\u{feff}');
        !it.is_control() && !is_invisible
    };
    let line: String = text.chars().filter(is_plain).take(200).collect();
    line.trim().to_owned()
}
