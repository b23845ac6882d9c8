//! Work that is concurrent with a revocation of its author, and an owner's decision on it.

use muster_base::ids::{DeviceId, EnvelopeId, MemberId};

use super::{OperationAuthor, PendingOperation, RejectReason};
use crate::control::op::{ControlOp, Role, WorkDecision};

impl PendingOperation<'_> {
    /// Accepts or declines late envelopes. If owners disagree, they count.
    pub(super) fn decide_work(
        &mut self,
        author: OperationAuthor,
        device: DeviceId,
        envelopes: &[EnvelopeId],
        decision: WorkDecision,
    ) -> Result<(), RejectReason> {
        author.require_owner()?;
        let decided = self.control.decided_work.entry(device).or_default();
        for envelope in envelopes {
            let known = decided.entry(*envelope).or_insert(decision);
            *known = decision.max(*known);
        }
        Ok(())
    }

    /// Returns whether this operation is work, and a revocation of its author is concurrent.
    pub(in crate::control::fold) fn is_late_work(&self) -> bool {
        let device = self.entry.author;
        let Some(member) = self.control.member_id_of(&device) else { return false };
        let mut revocations = self.context.revocations.iter();
        self.is_work()
            && revocations
                .any(|(id, it)| it.kind.applies_to(device, member) && self.is_concurrent_with(id))
    }

    /// Returns whether an owner may accept this operation: it runs a review, invites a respondent
    /// or adds a guest.
    pub(super) fn is_work(&self) -> bool {
        let op = &self.entry.body.op;
        let suits_guest = |role: Role, member: Option<MemberId>| {
            role == Role::Respondent
                && member.and_then(|it| self.control.members.get(&it)).is_none_or(|it| it.guest)
        };
        if let ControlOp::Invite { role, member, .. } = op {
            suits_guest(*role, *member)
        } else if let ControlOp::Admit { invite, card, .. } = op {
            card.recorder.is_some()
                && self.control.invites.get(invite).is_none_or(|it| suits_guest(it.role, it.member))
        } else if let ControlOp::LaneKey { member, .. } = op {
            self.control.member_id_of(&self.entry.author) == Some(*member)
        } else {
            op.worked_review().is_some()
                || matches!(op, ControlOp::CreateAssessment { .. } | ControlOp::OpenReview { .. })
        }
    }
}
