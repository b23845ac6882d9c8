//! Operations of former members that others had received before they learned of the removal.
//!
//! A removal, a revoked device or a lower role is a *revocation*. It voids all operations of its target that its
//! author hadn't seen. That protects against operations that a former member writes afterwards and backdates. But the
//! author may simply not have synced, while others had worked with those operations for weeks. The rule:
//!
//! 1. Such an operation counts if an owner or a facilitator, or another device of the same member, had applied it before
//!    they learned of the revocation.
//! 2. Their device says so once, with a [`ControlOp::ConfirmLogs`] that follows from everything it had applied until
//!    then, and not from the revocation.
//! 3. The revocation is then read after that *confirmation*, as if its author had received the same operations.
//!
//! A former member can't backdate anything: the confirming device must have received the operation before the
//! revocation, and its own rights must not depend on this rule. Demoted members can't confirm their own operations.
//! A thief can still reach such a device until it learns of the revocation: what arrives by then counts, as it would if the
//! author of the revocation had received it.
//!
//! A confirmation never keeps a new recovery code, or an operation that takes rights from the author of the revocation.
//! So a thief who steals an owner's laptop and reaches a facilitator first can't shut out the owner who revokes it;
//! seniority decides between the two. Other removals are kept, so that no removed member comes back and receives keys.
//!
//! Reveals and closings follow the same rule. If a facilitator confirms submissions that the author of a reveal or
//! closing hadn't received, these submissions are in time. This no longer applies once another member has signed the
//! result without these submissions, or once the review was signed and closed without them.
//!
//! A reveal or closing is a receipt too: lane keys and submissions count if its author had seen them, but not the
//! revocation.

use std::collections::{BTreeMap, BTreeSet};

use super::{
    causal_index::CausalIndex,
    revocations::{Revocation, RevocationKind, Revocations},
    state::{ControlState, ReviewRecord, SignatureRecord},
};
use crate::{
    control::op::{AuthoredOperation, ControlEntry, ControlOp, LogCutoff, Role},
    ids::{EnvelopeId, MemberId, ReviewId},
};

/// A confirmation that took effect.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct LogConfirmation {
    pub(super) op: EnvelopeId,
    pub(super) by: MemberId,
    /// Role of the author at that point.
    pub(super) role: Role,
    pub(super) logs: Vec<LogCutoff>,
}

impl LogConfirmation {
    /// Returns whether it confirms operations that `revocation` would void.
    fn is_about(&self, control: &ControlState, revocation: &Revocation) -> bool {
        // Demoted members don't confirm their own operations.
        let is_own = matches!(revocation.kind, RevocationKind::Role(it, _) if it == self.by);
        let is_target = |log: &LogCutoff| {
            let owner = control.owner_of_device(&log.device);
            owner.is_some_and(|it| revocation.applies_to(log.device, it))
        };
        !is_own && self.logs.iter().any(is_target)
    }
}

/// Operations that prove what had arrived before a revocation was known.
#[derive(Debug, Default, PartialEq, Eq)]
pub(super) struct Receipts {
    /// Reveals and closings, which decide what counts in a review, in the order of their ids.
    counting_ops: Vec<(ReviewId, AuthoredOperation)>,
    /// Confirmations that are read before each revocation, reveal or closing.
    confirmations: BTreeMap<EnvelopeId, BTreeSet<EnvelopeId>>,
}

impl Receipts {
    /// Returns the receipts in a history that was read without them.
    pub(super) fn find(
        control: &ControlState,
        past: &CausalIndex,
        revocations: &Revocations,
    ) -> Self {
        let mut receipts = Self::default();
        for (id, revocation) in revocations.iter() {
            let about = control.confirmations.iter().filter(|it| it.is_about(control, revocation));
            receipts.add_confirmations(past, id, about.map(|it| it.op).collect());
        }
        for (review, ops) in &control.review_ops {
            let counting_ops = ops.reveals.iter().chain(&ops.closings);
            receipts.counting_ops.extend(counting_ops.map(|it| (*review, *it)));
        }
        receipts.counting_ops.sort_unstable_by_key(|(_, it)| it.op);
        for (id, counting_op) in receipts.counting_ops.clone() {
            let (Some(review), Some(ops)) = (control.reviews.get(&id), control.review_ops.get(&id))
            else {
                continue;
            };
            // Respondents may confirm their own logs only, and would be in time whenever they submit.
            let trusted = control.confirmations.iter().filter(|it| it.role >= Role::Facilitator);
            let missed = trusted.map(|it| it.op).filter(|it| {
                has_missed_submission(review, past, counting_op.op, *it)
                    && !is_signed_without(review, &ops.closings, past, &counting_op, *it)
            });
            receipts.add_confirmations(past, counting_op.op, missed.collect());
        }
        receipts
    }

    /// Lets the operation `id` wait for `confirmations`, except for those that follow from it.
    fn add_confirmations(
        &mut self,
        past: &CausalIndex,
        id: EnvelopeId,
        mut confirmations: BTreeSet<EnvelopeId>,
    ) {
        if confirmations.is_empty() {
            return;
        }
        let later = self.operations_read_after(past, id);
        confirmations.retain(|confirmation| {
            !past.includes(id, *confirmation)
                && !later.iter().any(|it| past.includes(*confirmation, *it))
        });
        if !confirmations.is_empty() {
            self.confirmations.insert(id, confirmations);
        }
    }

    /// Returns `first` and the operations that can only be read after it, because of the confirmations found so far.
    fn operations_read_after(&self, past: &CausalIndex, first: EnvelopeId) -> BTreeSet<EnvelopeId> {
        let (mut later, mut to_visit) = (BTreeSet::from([first]), vec![first]);
        while let Some(earlier) = to_visit.pop() {
            for (other, confirmations) in &self.confirmations {
                if confirmations.iter().any(|it| past.includes(*it, earlier))
                    && later.insert(*other)
                {
                    to_visit.push(*other);
                }
            }
        }
        later
    }

    /// Returns whether any operation is confirmed.
    pub(super) fn has_confirmations(&self) -> bool {
        !self.confirmations.is_empty()
    }

    /// Returns every operation that waits for confirmations, with these.
    pub(super) fn confirmations(
        &self,
    ) -> impl Iterator<Item = (EnvelopeId, &BTreeSet<EnvelopeId>)> {
        self.confirmations.iter().map(|(id, it)| (*id, it))
    }

    /// Returns the confirmations that are read before the operation `id`.
    pub(super) fn confirmations_before(&self, id: EnvelopeId) -> impl Iterator<Item = EnvelopeId> {
        self.confirmations.get(&id).into_iter().flatten().copied()
    }

    /// Returns whether `entry` is about answers, and a reveal or closing of their review had seen it and not `revocation`.
    pub(super) fn cover_answers(
        &self,
        past: &CausalIndex,
        entry: &ControlEntry,
        revocation: EnvelopeId,
    ) -> bool {
        let (ControlOp::LaneKey { review, .. }
        | ControlOp::Submit { review, .. }
        | ControlOp::PublishKey { review, .. }) = &entry.body.op
        else {
            return false;
        };
        let mut counting_ops = self.counting_ops.iter().filter(|(of, _)| of == review);
        !past.includes(entry.id, revocation)
            && counting_ops
                .any(|(_, it)| past.includes(it.op, entry.id) && !past.includes(it.op, revocation))
    }
}

/// Returns whether `confirmation` had seen submissions that the reveal or closing `id` of `review` lacks.
fn has_missed_submission(
    review: &ReviewRecord,
    past: &CausalIndex,
    id: EnvelopeId,
    confirmation: EnvelopeId,
) -> bool {
    let mut submissions = review.lanes.values().flat_map(|it| &it.submissions);
    submissions.any(|it| past.includes(confirmation, it.op) && !past.includes(id, it.op))
}

/// Returns whether the result of a reveal or closing, `counting_op`, was signed by members who didn't know of `confirmation`:
/// by another member than its author, or by any member if the review was then closed.
fn is_signed_without(
    review: &ReviewRecord,
    closings: &[AuthoredOperation],
    past: &CausalIndex,
    counting_op: &AuthoredOperation,
    confirmation: EnvelopeId,
) -> bool {
    let is_unaware = |it: EnvelopeId| !past.includes(it, confirmation);
    let is_closed = |signature: EnvelopeId| {
        closings.iter().map(|it| it.op).any(|closing| {
            past.includes(closing, counting_op.op)
                && is_unaware(closing)
                && (past.includes(closing, signature) || past.includes(signature, closing))
        })
    };
    let is_by_other =
        |it: &SignatureRecord| it.by != counting_op.by && past.includes(it.op, counting_op.op);
    let mut signed = review.signed.iter().filter(|it| is_unaware(it.op));
    signed.any(|it| is_by_other(it) || is_closed(it.op))
}
