//! Receipts: operations that let others count although a revocation, reveal or closing hadn't seen them.
//!
//! A revocation voids all operations of its target that its author hadn't seen, because they could be backdated. Honest
//! *late work* looks the same, so it counts only when an owner accepts it with [`ControlOp::DecideWork`]. The revocation
//! is then read after the accepted operations. These never change rights or erase anything.
//!
//! Reveals and closings wait for *confirmations* ([`ControlOp::ConfirmLogs`]).
//! If Cleo confirms submissions that Ana hadn't received when she revealed
//! or closed the review, these submissions count as in time. There are two exceptions, which protect a signed result
//! that lacks these submissions: a member other than Ana signed it, or it was both signed and closed.
//!
//! Finally, a reveal or closing is itself a receipt: the lane keys and submissions of a removed member count if its
//! author had seen them, but not the revocation.
//!
//! In the code, `past.includes(a, b)` means that the author of operation `a` had seen `b`, or that both are the same.

use std::collections::{BTreeMap, BTreeSet};

use super::{
    causal_index::CausalIndex,
    revocations::Revocations,
    state::{ControlState, ReviewRecord, SignatureRecord},
};
use crate::{
    control::op::{AuthoredOperation, ControlEntry, ControlOp, ReplyClaim},
    ids::{EnvelopeId, ReviewId},
};

/// Operations that prove what had arrived before a revocation was known.
#[derive(Debug, Default, PartialEq, Eq)]
pub(super) struct Receipts {
    /// All reveals and closings with their reviews, in the order of their ids. In the code, one of them is called a
    /// *conclusion*.
    reveals_and_closings: Vec<(ReviewId, AuthoredOperation)>,
    /// For each revocation, reveal or closing: the confirmations that are read before it.
    confirmations: BTreeMap<EnvelopeId, BTreeSet<EnvelopeId>>,
    /// Accepted late operations. Each is also in `confirmations`, but vouches only for itself.
    accepted: BTreeSet<EnvelopeId>,
}

impl Receipts {
    /// Finds the receipts. `control` is the result of reading the history without any receipts.
    pub(super) fn find(
        control: &ControlState,
        past: &CausalIndex,
        revocations: &Revocations,
    ) -> Self {
        let mut receipts = Self::default();
        let read: BTreeSet<EnvelopeId> = control.log.iter().map(|it| it.op).collect();
        for (id, revocation) in revocations.iter() {
            let targets = control.decided_work.keys().filter(|device| {
                control
                    .member_id_of(device)
                    .is_some_and(|it| revocation.kind.applies_to(**device, it))
            });
            let accepted: BTreeSet<EnvelopeId> = targets
                .flat_map(|it| control.accepted_work(*it))
                .filter(|it| read.contains(it))
                .collect();
            receipts.accepted.extend(&accepted);
            receipts.add_confirmations(past, id, accepted);
        }
        for (review, ops) in &control.review_ops {
            let reveals_and_closings =
                ops.reveals.iter().chain(&ops.closings).chain(&ops.later_closings);
            receipts.reveals_and_closings.extend(reveals_and_closings.map(|it| (*review, *it)));
        }
        receipts.reveals_and_closings.sort_unstable_by_key(|(_, it)| it.op);
        for (id, conclusion) in receipts.reveals_and_closings.clone() {
            let (Some(review), Some(ops)) = (control.reviews.get(&id), control.review_ops.get(&id))
            else {
                continue;
            };
            let missed = control.confirmations.iter().copied().filter(|it| {
                has_missed_submission(review, past, conclusion.op, *it)
                    && !is_signed_without(review, &ops.closings, past, &conclusion, *it)
            });
            receipts.add_confirmations(past, conclusion.op, missed.collect());
        }
        receipts
    }

    /// Makes the operation `id` wait for `confirmations`.
    ///
    /// Two kinds are left out: confirmations that its author had seen, which precede it anyway, and those that can only
    /// be read after it, because both would wait for each other forever.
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

    pub(super) fn has_confirmations(&self) -> bool {
        !self.confirmations.is_empty()
    }

    /// Returns every operation that waits for confirmations, together with those confirmations.
    pub(super) fn confirmations(
        &self,
    ) -> impl Iterator<Item = (EnvelopeId, &BTreeSet<EnvelopeId>)> {
        self.confirmations.iter().map(|(id, it)| (*id, it))
    }

    /// Returns the confirmations that are read before the operation `id`.
    pub(super) fn confirmations_before(&self, id: EnvelopeId) -> impl Iterator<Item = EnvelopeId> {
        self.confirmations
            .get(&id)
            .into_iter()
            .flatten()
            .copied()
            .filter(|it| !self.accepted.contains(it))
    }

    /// Returns whether an owner accepted `op`, so that it is read before `revocation`.
    pub(super) fn is_accepted(&self, op: EnvelopeId, revocation: EnvelopeId) -> bool {
        self.accepted.contains(&op)
            && self.confirmations.get(&revocation).is_some_and(|it| it.contains(&op))
    }

    /// Returns whether `entry` counts although `revocation` removed its author.
    ///
    /// This applies only to lane keys and submissions that were written without knowing of the revocation. The author
    /// of a reveal or closing of their review must have seen `entry`, but not the revocation.
    pub(super) fn is_kept_by_reveal_or_closing(
        &self,
        past: &CausalIndex,
        entry: &ControlEntry,
        revocation: EnvelopeId,
    ) -> bool {
        let (ControlOp::LaneKey { review, .. }
        | ControlOp::Submit { review, .. }
        | ControlOp::DeliverReply { claim: ReplyClaim { review, .. }, .. }) = &entry.body.op
        else {
            return false;
        };
        let mut reveals_and_closings =
            self.reveals_and_closings.iter().filter(|(of, _)| of == review);
        !past.includes(entry.id, revocation)
            && reveals_and_closings
                .any(|(_, it)| past.includes(it.op, entry.id) && !past.includes(it.op, revocation))
    }
}

/// Returns whether the author of `confirmation` had seen a submission that the author of the reveal or closing `id`
/// hadn't.
fn has_missed_submission(
    review: &ReviewRecord,
    past: &CausalIndex,
    id: EnvelopeId,
    confirmation: EnvelopeId,
) -> bool {
    let mut submissions = review.lanes.values().flat_map(|it| &it.submissions);
    submissions.any(|it| past.includes(confirmation, it.op) && !past.includes(id, it.op))
}

/// Returns whether the result of `conclusion`, a reveal or closing, is final, so that `confirmation` must not add
/// submissions to it.
///
/// It is final if one of these happened without knowledge of the confirmation:
///
/// - A member other than the author of `conclusion` signed the result.
/// - Any member signed the review, and it was closed before or after that signature.
fn is_signed_without(
    review: &ReviewRecord,
    closings: &[AuthoredOperation],
    past: &CausalIndex,
    conclusion: &AuthoredOperation,
    confirmation: EnvelopeId,
) -> bool {
    let is_unaware = |it: EnvelopeId| !past.includes(it, confirmation);
    let has_closing = |signature: EnvelopeId| {
        closings.iter().map(|it| it.op).any(|closing| {
            past.includes(closing, conclusion.op)
                && is_unaware(closing)
                && (past.includes(closing, signature) || past.includes(signature, closing))
        })
    };
    let is_by_other =
        |it: &SignatureRecord| it.by != conclusion.by && past.includes(it.op, conclusion.op);
    let mut signed = review.signed.iter().filter(|it| is_unaware(it.op));
    signed.any(|it| is_by_other(it) || has_closing(it.op))
}
