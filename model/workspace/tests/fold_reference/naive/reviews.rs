//! Second implementation of the rules: assessments, reviews, submissions and endings.
//!
//! A `HeadSet` is a set of edits of a lane, as bits, so `|` unites two sets. An ending names the
//! edits that should count in each lane, but can't leave out submitted ones.
//!
//! The history is read repeatedly, and `self.assumed` holds what the previous reading found.
//! `index` is the operation being applied, and a rule returns `None` if it has no effect. A
//! `Device` also identifies the person whose first device it is.

use std::collections::{BTreeMap, BTreeSet};

use muster_model::control::op::{Role, Secrecy};

use super::{Author, Lane, ReferenceFold, Review};
use crate::history::{Device, HeadSet, HistoryEntry, OpIndex, Operation, revealed_key};

impl ReferenceFold<'_> {
    pub(super) fn apply_to_reviews(
        &mut self,
        index: OpIndex,
        author: Author,
        operation: Operation,
    ) -> Option<()> {
        let me = self.people[author.person].first_device;
        match operation {
            Operation::OpenReview(assessment, secrecy, people) => {
                author.require(Role::Facilitator)?;
                self.open_review(index, assessment, secrecy, people)
            }
            Operation::Assign { review, person, is_asked } => {
                author.require(Role::Facilitator)?;
                self.person_index(person)?;
                if is_asked && !self.may_be_asked(person) {
                    return None;
                }
                let may_change = self.may_change(review, index);
                let review = self.review_unless_removed(index, review).filter(|_| may_change)?;
                if is_asked {
                    review.assigned.insert(person)
                } else {
                    review.assigned.remove(&person)
                };
                Some(())
            }
            operation @ Operation::LaneKey { .. } => self.hand_out_key(index, me, operation),
            Operation::Submit { review, heads, .. } => self.submit(index, me, review, heads),
            Operation::Reveal(review, named) => {
                author.require(Role::Facilitator)?;
                self.reveal(index, review, named)
            }
            operation @ Operation::DeliverReply { .. } => {
                self.deliver_reply(index, author, operation)
            }
            operation @ Operation::Finish { .. } => self.finish(index, author, operation),
            Operation::CorrectReview(review) => self.correct(index, author, review),
            Operation::DiscardCorrection(review) => {
                author.require(Role::Facilitator)?;
                self.review_unless_removed(index, review)?.discards.push(index);
                Some(())
            }
            Operation::AskToSign(review, wanted, unwanted) => {
                author.require(Role::Facilitator)?;
                for person in &wanted {
                    let person = self.person_index(*person)?;
                    if self.people[person].removed.is_some() {
                        return None;
                    }
                }
                let review = self.review_unless_removed(index, review)?;
                review.asked_to_sign.retain(|it, _| !unwanted.contains(it));
                for person in wanted {
                    review.asked_to_sign.entry(person).or_insert(me);
                }
                Some(())
            }
            Operation::ExcludeAnswers(review, whose) => self.exclude(index, author, review, whose),
            Operation::Sign(review, finish) => self.sign(index, author, review, finish),
            _ => None,
        }
    }

    fn open_review(
        &mut self,
        index: OpIndex,
        assessment: OpIndex,
        secrecy: Secrecy,
        people: Vec<Device>,
    ) -> Option<()> {
        if !self.assessments.contains(&assessment) {
            return None;
        }
        let review = Review {
            secrecy,
            endings: Vec::new(),
            finishes: Vec::new(),
            corrections: Vec::new(),
            discards: Vec::new(),
            assigned: people.into_iter().filter(|it| self.may_be_asked(*it)).collect(),
            assigned_before_removal: BTreeSet::new(),
            lanes: BTreeMap::new(),
            asked_to_sign: BTreeMap::new(),
            excluded: BTreeSet::new(),
            due: 0,
            removed_by: None,
        };
        self.reviews.insert(index, review);
        Some(())
    }

    /// Announces the key of a person's answers. Only the person may introduce a new key; others may
    /// pass on one that is known.
    fn hand_out_key(&mut self, index: OpIndex, me: Device, operation: Operation) -> Option<()> {
        let Operation::LaneKey { review, whose, key, openly } = operation else { return None };
        let may_introduce = whose == me && self.may_answer(whose) && self.may_change(review, index);
        let is_removed =
            self.person_index(whose).is_some_and(|it| self.people[it].removed.is_some());
        let review = self.reviews.get_mut(&review)?;
        let is_known = review.lanes.get(&whose).is_some_and(|it| it.keys.contains(&key));
        if !is_known && !may_introduce {
            return None;
        }
        if openly && review.secrecy != Secrecy::Open && review.is_open() {
            return None;
        }
        let lane = review.lanes.entry(whose).or_default();
        if openly {
            lane.published_keys.insert(key);
        }
        if !is_known {
            lane.keys.push(key);
            // The removal ended the member's assignment, because no lane key was known then. The
            // key shows that they had begun to answer, so the assignment is restored.
            if is_removed && review.assigned_before_removal.remove(&whose) {
                review.assigned.insert(whose);
            }
        }
        Some(())
    }

    fn submit(
        &mut self,
        index: OpIndex,
        me: Device,
        review: OpIndex,
        heads: HeadSet,
    ) -> Option<()> {
        if !self.may_answer(me) {
            return None;
        }
        let may_change = self.may_change(review, index);
        let review = self.review_unless_removed(index, review).filter(|_| may_change)?;
        let has_key = review.lanes.get(&me).is_some_and(|it| !it.keys.is_empty());
        if !review.assigned.contains(&me) && !has_key {
            return None;
        }
        let lane = review.lanes.entry(me).or_default();
        lane.submissions.push((index, heads));
        Some(())
    }

    /// Announces the key of a reply, and submits it unless the author knew the same or a later one.
    fn deliver_reply(
        &mut self,
        index: OpIndex,
        author: Author,
        operation: Operation,
    ) -> Option<()> {
        let Operation::DeliverReply { review, device, whose, heads, length, is_proven: true } =
            operation
        else {
            return None;
        };
        author.require(Role::Facilitator)?;
        if self.person_of(device)? != self.person_index(whose)?
            || self.former.get(&device).is_some_and(|it| self.knew(index, it.removed_by))
            || !self.may_answer(whose)
            || !self.may_change(review, index)
        {
            return None;
        }
        let entries = self.entries;
        let known = &self.causal_pasts[index];
        let lane = self.review_unless_removed(index, review)?.lanes.entry(whose).or_default();
        if !lane.keys.contains(&0) {
            lane.keys.push(0);
        }
        let covers = |it: &HistoryEntry| {
            submitter(it) == device
                && !matches!(it.operation, Operation::DeliverReply { length: other, .. } if other < length)
        };
        if !lane
            .submissions
            .iter()
            .any(|(submission, _)| known.contains(submission) && covers(&entries[*submission]))
        {
            lane.submissions.push((index, heads));
        }
        Some(())
    }

    /// Reveals a review. `named` are the edits that count of each person.
    fn reveal(
        &mut self,
        index: OpIndex,
        review: OpIndex,
        mut named: Vec<(Device, HeadSet)>,
    ) -> Option<()> {
        let lanes = &self.reviews.get(&review).filter(|_| self.may_change(review, index))?.lanes;
        named.retain(|(whose, _)| lanes.contains_key(whose) || self.may_answer(*whose));
        let lanes = &mut self.review_unless_removed(index, review)?.lanes;
        for (whose, heads) in &named {
            lanes.entry(*whose).or_default().published_keys.insert(revealed_key(*heads));
        }
        self.end_collecting(index, review, &named);
        Some(())
    }

    pub(super) fn knew_ending(&self, review: OpIndex, index: OpIndex) -> bool {
        self.reviews[&review].endings.iter().any(|it| self.knew(index, *it))
    }

    /// Adds to the edits that count: in the `named` lanes, and in all if the author knew no ending.
    pub(super) fn end_collecting(
        &mut self,
        index: OpIndex,
        review: OpIndex,
        named: &[(Device, HeadSet)],
    ) {
        let is_first = !self.knew_ending(review, index);
        let review = self.reviews.get_mut(&review).unwrap();
        for (whose, lane) in &mut review.lanes {
            let submitted =
                submitted_at(self.entries, self.causal_pasts, lane, &self.causal_pasts[index]);
            let named_heads =
                named.iter().find(|&&(person, _)| person == *whose).map(|&(_, heads)| heads);
            if (is_first || named_heads.is_some())
                && let Some(heads) = counted_edits(submitted, named_heads)
            {
                *lane.counted.get_or_insert(0) |= heads;
            }
        }
        review.endings.push(index);
    }

    /// Excludes the answers of a person whom the author knew to be removed.
    fn exclude(
        &mut self,
        index: OpIndex,
        author: Author,
        review: OpIndex,
        whose: Device,
    ) -> Option<()> {
        let person = &self.people[self.person_index(whose)?];
        author.require(if person.is_guest { Role::Facilitator } else { Role::Owner })?;
        let is_repeated = self
            .reviews
            .get(&review)?
            .excluded
            .iter()
            .any(|&(exclusion, person)| person == whose && self.knew(index, exclusion));
        if !self.knew(index, person.removed?.0) || !self.may_change(review, index) || is_repeated {
            return None;
        }
        self.review_unless_removed(index, review)?.excluded.insert((index, whose));
        Some(())
    }

    /// Gives a returning member the assignments and answers back that they had before their
    /// removal.
    pub(super) fn ask_again(&mut self, member: Device) {
        for review in self.reviews.values_mut().filter(|it| it.is_open()) {
            review.excluded.retain(|&(_, person)| person != member);
            if review.assigned_before_removal.remove(&member) {
                review.assigned.insert(member);
            }
        }
    }
}

/// Returns the submitted edits of a lane, if only the operations in `seen` are known. Each
/// submission replaces those that its author had seen; one that keeps earlier submissions replaces
/// only those from the same device.
pub(super) fn submitted_at(
    entries: &[HistoryEntry],
    causal_pasts: &[BTreeSet<OpIndex>],
    lane: &Lane,
    seen: &BTreeSet<OpIndex>,
) -> Option<HeadSet> {
    let known: Vec<_> =
        lane.submissions.iter().filter(|(submission, _)| seen.contains(submission)).collect();
    let replaces = |later: OpIndex, earlier: OpIndex| {
        let keeps_earlier = match entries[later].operation {
            Operation::Submit { keeps_earlier, .. } => keeps_earlier,
            Operation::DeliverReply { device, whose, .. } => device != whose,
            _ => false,
        };
        let has_seen = later != earlier && causal_pasts[later].contains(&earlier);
        has_seen && (!keeps_earlier || submitter(&entries[later]) == submitter(&entries[earlier]))
    };
    let latest = known
        .iter()
        .filter(|&&&(submission, _)| !known.iter().any(|&&(later, _)| replaces(later, submission)));
    latest.map(|&&(_, heads)| heads).reduce(|all, heads| all | heads)
}

/// Returns the edits that count. They are those that an ending names, if these include all
/// submitted ones; else the submitted ones.
fn counted_edits(submitted: Option<HeadSet>, named: Option<HeadSet>) -> Option<HeadSet> {
    match (submitted, named) {
        (None, named) => named,
        (Some(submitted), Some(named)) if submitted & named == submitted => Some(named),
        (Some(submitted), _) => Some(submitted),
    }
}

/// Returns the device whose answers a submission or delivery has.
fn submitter(entry: &HistoryEntry) -> Device {
    if let Operation::DeliverReply { device, .. } = entry.operation { device } else { entry.by }
}
