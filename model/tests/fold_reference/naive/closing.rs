//! Second implementation of the rules: the closing that takes effect in a review, and the operations that it excludes.
//!
//! A [`Conclusion`] is a reveal or a closing.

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
    /// If the closing didn't know a reveal either, one such reveal counts: in a review with sealed answers the first one,
    /// in an open review the first one that more people signed than the closing. If the closing knew a reveal, others only
    /// count if the closing isn't signed, and if another closing knew them.
    fn concurrent_reveals_that_count(
        &self,
        review: &Review,
        closing: Conclusion,
        rank: ClosingRank,
    ) -> Vec<OpIndex> {
        let signed_before = review.signed.iter().filter(|it| self.knew(closing.index, it.0));
        let signer_count = rank.signer_count.max(signed_before.count());
        let reveals = self.reveals.iter().filter(|it| it.review == closing.review);
        let mut unaware = reveals.filter(|it| !self.knew(it.index, closing.index));
        if !rank.knows_reveal {
            let first = unaware.find(|it| {
                review.secrecy != Secrecy::Open || self.count_signers(review, **it) > signer_count
            });
            first.map(|it| it.index).into_iter().collect()
        } else if signer_count == 0 {
            let is_known_to_closing = |reveal: &Conclusion| {
                let mut closings = self.closings.iter().filter(|it| it.review == closing.review);
                closings.any(|it| self.knew(it.index, reveal.index))
            };
            unaware.filter(|it| is_known_to_closing(it)).map(|it| it.index).collect()
        } else {
            Vec::new()
        }
    }

    /// Asks a new member to answer in the open reviews.
    pub(super) fn ask_in_open_reviews(&mut self, index: OpIndex, device: Device) {
        for review_index in self.reviews.keys().copied().collect::<Vec<_>>() {
            if self.reviews[&review_index].is_open()
                && !self.is_concurrent_with_closing(review_index, index)
            {
                self.reviews.get_mut(&review_index).unwrap().asked.insert(device);
            }
        }
    }

    /// Asks a returning member to answer where they had been asked before.
    pub(super) fn ask_again(&mut self, index: OpIndex, first: Device) {
        for review_index in self.reviews.keys().copied().collect::<Vec<_>>() {
            let is_excluded = self.is_concurrent_with_closing(review_index, index);
            let review = self.reviews.get_mut(&review_index).unwrap();
            if review.is_open() && !is_excluded && review.asked_before_removal.remove(&first) {
                review.asked.insert(first);
            }
        }
    }

    /// Returns whether the operation is excluded from a closed review: it is an ancestor neither of the closing nor of
    /// an operation in `also_counting`.
    pub(super) fn is_concurrent_with_closing(&self, review: OpIndex, index: OpIndex) -> bool {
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
        !self.knows_closing(review, index) && !self.is_concurrent_with_closing(review, index)
    }
}
