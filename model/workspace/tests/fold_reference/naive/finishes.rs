//! Second implementation of the rules: finishing, signing and correcting a review.
//!
//! With a `viewer`, only the operations count that the author of this operation knew.

use std::{cmp::Reverse, collections::BTreeSet};

use muster_model::control::op::Role;

use super::{Author, Finish, ReferenceFold, Review};
use crate::history::{Device, OpIndex, Operation};

impl ReferenceFold<'_> {
    fn sees(&self, viewer: Option<OpIndex>, index: OpIndex) -> bool {
        viewer.is_none_or(|it| self.knew(it, index))
    }

    /// Returns the finishes that no other one names, the one that is shown first.
    pub(crate) fn standing(&self, review: OpIndex, viewer: Option<OpIndex>) -> Vec<Finish> {
        let known =
            || self.reviews[&review].finishes.iter().filter(|it| self.sees(viewer, it.index));
        let mut standing: Vec<Finish> = known()
            .filter(|finish| !known().any(|it| it.replaces.contains(&finish.index)))
            .cloned()
            .collect();
        standing.sort_by_key(|finish| {
            let signers: BTreeSet<Device> = finish
                .signed
                .iter()
                .filter(|&&(signing, _)| self.sees(viewer, signing))
                .map(|&(_, signer)| signer)
                .collect();
            (Reverse(finish.version), Reverse(signers.len()), finish.author)
        });
        standing
    }

    /// Returns whether a finish stands, and no correction of one is under way.
    pub(crate) fn is_finished(&self, review: OpIndex, viewer: Option<OpIndex>) -> bool {
        let Some(folded) = self.reviews.get(&review) else { return false };
        let standing = self.standing(review, viewer);
        let is_under_way = |correction: &OpIndex| {
            let mut ends = folded.finishes.iter().map(|it| &it.index).chain(&folded.discards);
            self.sees(viewer, *correction)
                && standing.iter().any(|it| self.knew(*correction, it.index))
                && !ends.any(|it| self.sees(viewer, *it) && self.knew(*it, *correction))
        };
        !standing.is_empty() && !folded.corrections.iter().any(is_under_way)
    }

    /// Returns whether the operation comes in time to change the review.
    pub(super) fn may_change(&self, review: OpIndex, index: OpIndex) -> bool {
        !self.is_finished(review, Some(index))
    }

    /// Finishes a review. None in these histories has a date, so each needs a signature.
    pub(super) fn finish(
        &mut self,
        index: OpIndex,
        author: Author,
        operation: Operation,
    ) -> Option<()> {
        let Operation::Finish { review, mut listed, mut replaces, is_signed: true } = operation
        else {
            return None;
        };
        author.require(Role::Facilitator)?;
        let signed = vec![(index, self.signer(index)?)];
        let mut excluded = self.review_unless_removed(index, review)?.excluded.clone();
        excluded.retain(|(exclusion, person)| {
            self.knew(index, *exclusion) && !listed.contains_key(person)
        });
        listed.retain(|it, _| self.person_index(*it).is_some());
        replaces.retain(|it| self.knew(index, *it));
        let previous =
            self.standing(review, Some(index)).into_iter().find(|it| replaces.contains(&it.index));
        let version = previous.map_or(0, |it| it.version + 1);
        let named = if self.knew_ending(review, index) {
            Vec::new()
        } else {
            Vec::from_iter(listed.clone())
        };
        self.end_collecting(index, review, &named);
        let finish =
            Finish { index, author: author.person, listed, excluded, replaces, version, signed };
        let review = self.reviews.get_mut(&review)?;
        review.add_listed(&finish);
        review.finishes.push(finish);
        review.removed_by = None;
        Some(())
    }

    /// Signs a finish that the author had seen. Facilitators and owners may sign without being
    /// asked.
    pub(super) fn sign(
        &mut self,
        index: OpIndex,
        author: Author,
        review: OpIndex,
        finish: OpIndex,
    ) -> Option<()> {
        let me = self.signer(index).filter(|_| self.knew(index, finish))?;
        let review = self.review_unless_removed(index, review)?;
        if !review.asked_to_sign.contains_key(&me) {
            author.require(Role::Facilitator)?;
        }
        review.finishes.iter_mut().find(|it| it.index == finish)?.signed.push((index, me));
        review.removed_by = None;
        Some(())
    }

    /// Returns the person who wrote an operation, unless another one holds the keys of the device.
    pub(super) fn signer(&self, index: OpIndex) -> Option<Device> {
        let by = self.entries[index].by;
        let person = self.person_of(by).filter(|it| self.user_of(by) == Some(*it))?;
        Some(self.people[person].first_device)
    }

    pub(super) fn correct(
        &mut self,
        index: OpIndex,
        author: Author,
        review: OpIndex,
    ) -> Option<()> {
        author.require(Role::Facilitator)?;
        if self.may_change(review, index) {
            return None;
        }
        let is_finished = self.is_finished(review, None);
        let standing = self.standing(review, None);
        let review = self.review_unless_removed(index, review)?;
        if is_finished {
            review.count_only(&standing);
        }
        review.corrections.push(index);
        Some(())
    }

    /// If `index` is a finish that lost a person or a lane key, takes its list and the published
    /// keys from its own past.
    pub(super) fn keep_listed(&mut self, index: OpIndex) -> Option<()> {
        let entries = self.entries;
        let Operation::Finish { review, listed, .. } = &entries[index].operation else {
            return None;
        };
        let lost_key = self.log.iter().any(|(it, had_effect)| {
            let (Operation::LaneKey { review: of, .. }
            | Operation::DeliverReply { review: of, .. }) = entries[*it].operation
            else {
                return false;
            };
            !*had_effect && of == *review && self.knew(index, *it)
        });
        let folded = self.reviews.get_mut(review)?;
        let finish = folded.finishes.iter_mut().find(|it| it.index == index)?;
        if lost_key || finish.listed != *listed {
            let mut seen =
                super::settle_recoveries(entries, self.causal_pasts, &self.causal_pasts[index]);
            let seen = seen.reviews.remove(review)?;
            finish.listed.extend(&seen.finishes.iter().find(|it| it.index == index)?.listed);
            for (whose, lane) in
                seen.lanes.into_iter().filter(|(person, _)| listed.contains_key(person))
            {
                folded.lanes.entry(whose).or_default().published_keys.extend(lane.published_keys);
            }
            self.apply_finishes();
        }
        Some(())
    }

    /// Ends a reading: in a finished review, only the list of the finish that is shown counts.
    pub(super) fn apply_finishes(&mut self) {
        for review in self.reviews.keys().copied().collect::<Vec<_>>() {
            if self.is_finished(review, None) {
                let standing = self.standing(review, None);
                self.reviews.get_mut(&review).unwrap().count_only(&standing[..1]);
            }
        }
    }
}

impl Review {
    fn count_only(&mut self, finishes: &[Finish]) {
        self.lanes.values_mut().for_each(|it| it.counted = None);
        self.assigned.clear();
        self.excluded.clear();
        for finish in finishes {
            self.add_listed(finish);
        }
    }

    fn add_listed(&mut self, finish: &Finish) {
        for (whose, heads) in &finish.listed {
            *self.lanes.entry(*whose).or_default().counted.get_or_insert(0) |= heads;
            self.assigned.insert(*whose);
        }
        self.excluded.extend(&finish.excluded);
    }
}
