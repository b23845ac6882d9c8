//! Second implementation of the rules: the closing that takes effect in a review, and the operations that it excludes.
//!
//! Facilitators may close a review concurrently. One closing takes effect, and operations that its author hadn't seen
//! don't count, with the exceptions below. A [`Conclusion`] is a reveal or a closing.
//!
//! The history is read repeatedly. The closings are chosen from the result of one reading, and the last reading finds
//! them in `self.assumed`. `self.knew(a, b)` means that the author of `a` had seen `b`.

use std::{
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet},
};

use muster_model::control::op::Secrecy;

use super::{Conclusion, EffectiveClosing, Receipts, ReferenceFold, Review};
use crate::history::{Device, OpIndex};

/// Order of concurrent closings, by the first field that differs. The highest takes effect.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct ClosingRank {
    /// Number of people who signed it, without its author.
    signer_count: usize,
    /// Whether its author knew a reveal.
    knows_reveal: bool,
    is_signed_by_author: bool,
    /// Of closings that their author didn't sign, the earliest ranks highest.
    time_if_unsigned: Option<Reverse<u64>>,
}

impl ReferenceFold<'_> {
    /// Returns the closing that takes effect in each closed review.
    pub(super) fn find_effective_closings(
        &self,
        receipts: &Receipts,
    ) -> BTreeMap<OpIndex, EffectiveClosing> {
        let mut out = BTreeMap::new();
        for (review_index, review) in &self.reviews {
            let mut best: Option<(ClosingRank, Conclusion)> = None;
            for closing in self.closings.iter().filter(|it| it.review == *review_index) {
                let rank = self.closing_rank(review, *closing);
                if best.is_none_or(|(best_rank, _)| rank > best_rank) {
                    best = Some((rank, *closing));
                }
            }
            let Some((rank, closing)) = best else { continue };
            let mut also_counting = self.concurrent_reveals_that_count(review, closing, rank);
            let counting = also_counting.iter().copied().chain([closing.index]);
            let confirmations: Vec<OpIndex> =
                counting.flat_map(|it| receipts.confirmations_before(it)).collect();
            also_counting.extend(confirmations);
            out.insert(*review_index, EffectiveClosing { index: closing.index, also_counting });
        }
        out
    }

    fn closing_rank(&self, review: &Review, closing: Conclusion) -> ClosingRank {
        let mut reveals = self.reveals.iter().filter(|it| it.review == closing.review);
        let knows_reveal = reveals.any(|it| self.knew(closing.index, it.index));
        let is_signed_by_author = review.signed.iter().any(|(signature, signer)| {
            *signer == closing.by && !self.are_concurrent(*signature, closing.index)
        });
        let time = Reverse(self.entries[closing.index].at);
        ClosingRank {
            signer_count: self.count_signers(review, closing),
            knows_reveal,
            is_signed_by_author,
            time_if_unsigned: (!is_signed_by_author).then_some(time),
        }
    }

    /// Returns how many people signed the result of a reveal or closing, without its author.
    fn count_signers(&self, review: &Review, conclusion: Conclusion) -> usize {
        let others = review.signed.iter().filter(|(_, signer)| *signer != conclusion.by);
        let aware = others.filter(|(signature, _)| self.knew(*signature, conclusion.index));
        aware.map(|(_, signer)| *signer).collect::<BTreeSet<Device>>().len()
    }

    /// Returns the reveals that count although their authors didn't know the closing.
    ///
    /// - The author of the closing had seen no reveal: at most one counts. In a blind review it is the first
    ///   one, so that the answers become readable. In a review without secrecy it is the first one with more signatures
    ///   than the closing, so that the result with more signatures stays.
    /// - The author had seen a reveal, and the result is unsigned: all reveals count that the author of any closing had
    ///   seen. So if another facilitator also revealed and closed the review, answers that were in time there count.
    /// - The author had seen a reveal, and the result is signed: none counts, because a signed result must not change.
    fn concurrent_reveals_that_count(
        &self,
        review: &Review,
        closing: Conclusion,
        rank: ClosingRank,
    ) -> Vec<OpIndex> {
        // `rank.signer_count` only covers signatures made after the closing. Those made before it protect the result
        // too, so the larger number is used.
        let signed_before = review.signed.iter().filter(|it| self.knew(closing.index, it.0));
        let signature_count = rank.signer_count.max(signed_before.count());
        let reveals = self.reveals.iter().filter(|it| it.review == closing.review);
        let mut unaware = reveals.filter(|it| !self.knew(it.index, closing.index));
        if !rank.knows_reveal {
            let first = unaware.find(|it| {
                review.secrecy != Secrecy::Open
                    || self.count_signers(review, **it) > signature_count
            });
            first.map(|it| it.index).into_iter().collect()
        } else if signature_count == 0 {
            let is_known_to_closing = |reveal: &Conclusion| {
                let mut closings = self.closings.iter().filter(|it| it.review == closing.review);
                closings.any(|it| self.knew(it.index, reveal.index))
            };
            unaware.filter(|it| is_known_to_closing(it)).map(|it| it.index).collect()
        } else {
            Vec::new()
        }
    }

    /// Assigns a new member, identified by their first device, to the open reviews. `index` is the admitting operation.
    pub(super) fn ask_in_open_reviews(&mut self, index: OpIndex, member: Device) {
        for review_index in self.reviews.keys().copied().collect::<Vec<_>>() {
            if self.reviews[&review_index].is_open()
                && !self.is_excluded_by_closing(review_index, index)
            {
                self.reviews.get_mut(&review_index).unwrap().assigned.insert(member);
            }
        }
    }

    /// Gives a returning member the assignments back that they had before their removal.
    pub(super) fn ask_again(&mut self, index: OpIndex, member: Device) {
        for review_index in self.reviews.keys().copied().collect::<Vec<_>>() {
            let is_excluded = self.is_excluded_by_closing(review_index, index);
            let review = self.reviews.get_mut(&review_index).unwrap();
            if review.is_open() && !is_excluded && review.signed.is_empty() {
                review.excluded.remove(&member);
            }
            if review.is_open() && !is_excluded && review.assigned_before_removal.remove(&member) {
                review.assigned.insert(member);
            }
        }
    }

    /// Returns whether the operation is excluded from a closed review: it is an ancestor neither of the closing nor of
    /// an operation in `also_counting`.
    pub(super) fn is_excluded_by_closing(&self, review: OpIndex, index: OpIndex) -> bool {
        self.assumed.closings.get(&review).is_some_and(|closing| {
            !self.knew(closing.index, index)
                && !closing.also_counting.iter().any(|it| self.knew(*it, index))
        })
    }

    /// Returns whether the author of the operation had seen the review closed.
    pub(super) fn knows_closing(&self, review: OpIndex, index: OpIndex) -> bool {
        let closed = self.reviews.get(&review).and_then(|it| it.closed);
        closed.is_some_and(|it| self.knew(index, it))
    }

    /// Returns whether the operation comes in time to change the review.
    pub(super) fn may_change(&self, review: OpIndex, index: OpIndex) -> bool {
        !self.knows_closing(review, index) && !self.is_excluded_by_closing(review, index)
    }
}
