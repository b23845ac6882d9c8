//! Decides which of several concurrent closings of a review takes effect, and which operations still count.
//!
//! An operation counts in a closed review if the author of the closing, or the author of a reveal that counts, had seen
//! it. This is only known after the whole history was read once. If an operation turns out not to count, the history is
//! read again.
//!
//! Example: the facilitators Ana and Ben are offline, and each reveals and closes the review. Only one closing takes
//! effect, say Ana's. Answers that had reached Ben before his reveal count too, unless Ana's result is signed already:
//! a signed result must not change.
//!
//! In the code, `past.includes(a, b)` means that the author of operation `a` had seen `b`, or that both are the same.

use std::{
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet},
};

use super::{
    causal_index::CausalIndex,
    receipts::Receipts,
    rules::RejectReason,
    state::{ControlState, ReviewRecord},
};
use crate::{
    control::op::{AuthoredOperation, Role, Secrecy},
    ids::{EditId, EnvelopeId, MemberId, ReviewId},
    time::Timestamp,
};

/// The closing of a review, with everything that counts in it from then on.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ReviewClosing {
    /// The closing that takes effect; concurrent ones are rejected.
    pub op: EnvelopeId,
    /// Time, as claimed by the author.
    pub at: Timestamp,
    /// The member who closed the review.
    pub by: MemberId,
    /// Heads of the board. Later decisions don't count in the review.
    pub board: Vec<EditId>,
    /// Role of each member, as the author of the closing knew it.
    pub people: BTreeMap<MemberId, Role>,
}

/// Operations about one review, in the order of the history.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(super) struct ReviewOps {
    /// Operations that took effect and may change the result, such as assignments, submissions and reveals.
    pub(super) effective: Vec<EnvelopeId>,
    /// Candidates for the closing that takes effect: all whose authors had not seen the review closed.
    pub(super) closings: Vec<AuthoredOperation>,
    /// Reveals by facilitators and owners, including those that were rejected as a repetition.
    pub(super) reveals: Vec<AuthoredOperation>,
    /// Amendments by members with the right to them, including those that were rejected as a repetition.
    pub(super) amendments: Vec<EnvelopeId>,
    /// Corrections by facilitators and owners that this reading didn't apply.
    pub(super) corrections: Vec<EnvelopeId>,
    /// Operations that give up the corrections that they have seen.
    pub(super) discards: Vec<EnvelopeId>,
    /// Closings that have seen one of `corrections`.
    pub(super) later_closings: Vec<AuthoredOperation>,
}

/// The closing that takes effect in a review.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct EffectiveClosing {
    closing: EnvelopeId,
    /// Concurrent operations that count too, with their ancestors: reveals, and confirmations of earlier submissions.
    additional_ops: Vec<EnvelopeId>,
}

/// The effective closing of each review in which some operations are concurrent with a closing.
pub(super) type EffectiveClosings = BTreeMap<ReviewId, EffectiveClosing>;

impl EffectiveClosing {
    /// Returns whether the operation `id` counts in the review.
    pub(super) fn includes(&self, past: &CausalIndex, id: EnvelopeId) -> bool {
        let seen_by = |it: EnvelopeId| past.includes(it, id);
        seen_by(self.closing) || self.additional_ops.iter().copied().any(seen_by)
    }
}

/// A review with everything that decides which closing takes effect.
struct ClosedReview<'a> {
    record: &'a ReviewRecord,
    ops: &'a ReviewOps,
    past: &'a CausalIndex,
}

impl ClosedReview<'_> {
    /// Returns how many members signed the review after they had seen the reveal or closing `op`. The author of `op`
    /// isn't counted.
    fn count_signers(&self, op: &AuthoredOperation) -> usize {
        let others = self.record.signed.iter().filter(|it| it.by != op.by);
        let others = others.filter(|it| self.past.includes(it.op, op.op)).map(|it| it.by);
        others.collect::<BTreeSet<MemberId>>().len()
    }

    /// Returns whether the author of `closing` had seen a reveal.
    fn knows_reveal(&self, closing: EnvelopeId) -> bool {
        self.ops.reveals.iter().any(|it| self.past.includes(closing, it.op))
    }

    /// Chooses the closing that takes effect. A signed result must stay when an owner who hadn't synced closes the
    /// review again, so the criteria are, in this order:
    ///
    /// 1. More members besides its author signed it.
    /// 2. Its author had seen a reveal.
    /// 3. Its author signed it.
    /// 4. A correction has seen it.
    /// 5. It has the earlier time. Authors can claim any time, so this isn't used if its author signed it.
    /// 6. It comes first in the order of the history, which prefers the more senior author.
    fn choose_closing(&self) -> Option<&AuthoredOperation> {
        let rank = |closing: &&AuthoredOperation| {
            let mut by_author = self.record.signed.iter().filter(|it| it.by == closing.by);
            let is_signed = by_author.any(|it| {
                self.past.includes(closing.op, it.op) || self.past.includes(it.op, closing.op)
            });
            let time = (!is_signed).then_some(Reverse(closing.at));
            let is_corrected =
                self.ops.corrections.iter().any(|it| self.past.includes(*it, closing.op));
            (
                self.count_signers(closing),
                self.knows_reveal(closing.op),
                is_signed,
                is_corrected,
                time,
            )
        };
        // On a tie `max_by_key` takes the last item, so `rev` makes it the first in the history.
        self.ops.closings.iter().rev().max_by_key(rank)
    }

    /// Returns the reveals that count in the review although their authors didn't know of `closing`.
    ///
    /// - The author of `closing` had seen no reveal: at most one reveal counts. In a blind review it is the
    ///   first one, so that the answers become readable. In a review without secrecy it is the first one whose result
    ///   has more signatures than the closing's.
    /// - The author had seen a reveal, and the result is unsigned: all reveals count that the author of any closing had
    ///   seen. So if another facilitator also revealed and closed the review, answers that were in time there count.
    /// - The author had seen a reveal, and the result is signed: no further reveal counts, because it could change the
    ///   result.
    fn additional_reveals(&self, closing: &AuthoredOperation) -> Vec<EnvelopeId> {
        // A result can be signed before or after its closing. The larger number of signatures is used.
        let signed_before =
            self.record.signed.iter().filter(|it| self.past.includes(closing.op, it.op));
        let signature_count = self.count_signers(closing).max(signed_before.count());
        // Reveals after the closing are left out: they only make the lanes readable.
        let mut candidates =
            self.ops.reveals.iter().filter(|it| !self.past.includes(it.op, closing.op));
        if !self.knows_reveal(closing.op) {
            let counts = |it: &&AuthoredOperation| {
                self.record.secrecy != Secrecy::Open || self.count_signers(it) > signature_count
            };
            candidates.find(counts).map(|it| it.op).into_iter().collect()
        } else if signature_count == 0 {
            let precedes_a_closing = |reveal: &EnvelopeId| {
                self.ops.closings.iter().any(|it| self.past.includes(it.op, *reveal))
            };
            candidates.map(|it| it.op).filter(precedes_a_closing).collect()
        } else {
            Vec::new()
        }
    }
}

/// Returns the closing that takes effect in the current revision of a review, if it has any.
pub(super) fn find_closing(
    record: &ReviewRecord,
    ops: &ReviewOps,
    past: &CausalIndex,
    receipts: &Receipts,
) -> Option<EffectiveClosing> {
    let review = ClosedReview { record, ops, past };
    let closing = review.choose_closing()?;
    let reveals = review.additional_reveals(closing);
    let counting_ops = reveals.iter().chain([&closing.op]);
    let confirmations = counting_ops.flat_map(|it| receipts.confirmations_before(*it));
    let additional_ops = confirmations.chain(reveals.iter().copied()).collect();
    Some(EffectiveClosing { closing: closing.op, additional_ops })
}

/// Returns the reviews that have to be read again, with the closing that takes effect in each.
pub(super) fn find_concurrent_closings(
    control: &ControlState,
    past: &CausalIndex,
    receipts: &Receipts,
) -> EffectiveClosings {
    let mut closings = EffectiveClosings::new();
    for (id, ops) in &control.review_ops {
        let Some(record) = control.reviews.get(id) else { continue };
        let Some(effective) = find_closing(record, ops, past, receipts) else { continue };
        // Reading again is only needed if the last reading applied another closing, or an operation that doesn't count.
        let was_other_applied = record.closing.as_ref().is_none_or(|it| it.op != effective.closing);
        if was_other_applied || ops.effective.iter().any(|it| !effective.includes(past, *it)) {
            closings.insert(*id, effective);
        }
    }
    closings
}

/// Amendments that came too late, each with the reason.
pub(super) type VoidAmendments = BTreeMap<EnvelopeId, RejectReason>;

/// Returns the amendments that would change a closed or signed result.
///
/// An amendment is void if the author of the closing hadn't seen it. It is also void if a signer hadn't seen it, unless
/// another member signed the amended result without knowing of that signature. In a closed review only the signatures
/// matter that the author of the closing had seen, so that a later one can't change the result.
pub(super) fn find_void_amendments(control: &ControlState, past: &CausalIndex) -> VoidAmendments {
    let mut void = VoidAmendments::new();
    for (id, ops) in &control.review_ops {
        let Some(record) = control.reviews.get(id) else { continue };
        let is_in_time =
            |op: &EnvelopeId| record.closing.as_ref().is_none_or(|it| past.includes(it.op, *op));
        for amendment in &ops.amendments {
            let signatures = record.signed.iter().map(|it| it.op).filter(is_in_time);
            let (aware, unaware): (Vec<EnvelopeId>, Vec<EnvelopeId>) =
                signatures.partition(|it| past.includes(*it, *amendment));
            let signs_amended =
                |it: &EnvelopeId| !unaware.iter().any(|other| past.includes(*it, *other));
            if !is_in_time(amendment) {
                void.insert(*amendment, RejectReason::Closed);
            } else if !unaware.is_empty() && !aware.iter().any(signs_amended) {
                void.insert(*amendment, RejectReason::AlreadySigned);
            }
        }
    }
    void
}
