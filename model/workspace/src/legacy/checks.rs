//! The checks of formats 3 and 4, read as records.
//!
//! Those formats kept one check for each question and place. So each retests the one before it, and
//! a withdrawal ends all before it.
//!
//! **Invariant:** the check that counts is the one that those formats counted, because fingerprints
//! cover it.

use std::collections::{BTreeMap, BTreeSet};

use muster_base::ids::{CheckId, NodeId, ReviewId};
use muster_scoring::{
    answer::judgement::{CarriedContent, CarriedKey, Check, JudgementKey, JudgementValue},
    framework::Framework,
};

use crate::content::check::{CheckOutcome, CheckPlace, CheckRecord, CheckStage, derive_id};

/// The entries of those formats that tell of checks.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct LegacyChecks {
    /// The checks that were recorded concurrently in each place. An empty list is a withdrawal.
    pub(crate) places: BTreeMap<CheckPlace, BTreeMap<NodeId, Vec<Check>>>,
    /// The check that a retest in the same place has overwritten.
    pub(crate) replaced: BTreeMap<(CheckPlace, NodeId), Check>,
    /// Reviews into which format 3 copied all earlier checks that still counted.
    pub(crate) complete_copies: BTreeSet<ReviewId>,
}

impl LegacyChecks {
    pub(crate) fn add_setting(
        &mut self,
        review: ReviewId,
        key: JudgementKey,
        value: JudgementValue,
    ) {
        match (key, value) {
            (JudgementKey::Check(question), JudgementValue::Check(check)) => {
                self.add_check(CheckPlace::during(review), question, Some(check));
            }
            (JudgementKey::Check(question), _) => {
                self.add_check(CheckPlace::during(review), question, None);
            }
            (JudgementKey::Carried(CarriedKey::Check(question)), JudgementValue::Carried(copy)) => {
                if let CarriedContent::Check(check) = &copy.content {
                    let place = CheckPlace { review, stage: CheckStage::Before };
                    self.add_check(place, question, Some(check.clone()));
                }
            }
            (JudgementKey::Carried(CarriedKey::List), _) => {
                self.complete_copies.insert(review);
            }
            _ => {}
        }
    }

    pub(crate) fn add_check(&mut self, place: CheckPlace, question: NodeId, check: Option<Check>) {
        self.places.entry(place).or_default().entry(question).or_default().extend(check);
    }

    pub(crate) fn checks(&self) -> impl Iterator<Item = &Check> {
        self.places.values().flat_map(BTreeMap::values).flatten().chain(self.replaced.values())
    }

    /// Returns the records of the places that have a time.
    pub(crate) fn translate<T: Ord>(
        &self,
        framework: &Framework,
        time_of: impl Fn(CheckPlace) -> Option<T>,
    ) -> Vec<(CheckId, CheckRecord)> {
        let copies = self.complete_copies.iter();
        let copies: BTreeSet<_> =
            copies.map(|it| CheckPlace { review: *it, stage: CheckStage::Before }).collect();
        let mut places: Vec<_> = self.places.keys().chain(&copies).copied().collect();
        places.retain(|it| time_of(*it).is_some());
        places.sort_by_cached_key(|it| (time_of(*it), *it));
        places.dedup();

        let mut chains: BTreeMap<&NodeId, Chain> = BTreeMap::new();
        for place in places {
            if copies.contains(&place) {
                let stored = self.places.get(&place);
                let is_copied = |question| stored.is_some_and(|it| it.contains_key(question));
                for (_, chain) in chains.iter_mut().filter(|(it, _)| !is_copied(**it)) {
                    chain.end(place);
                }
            }
            for (question, rivals) in self.places.get(&place).into_iter().flatten() {
                let chain = chains.entry(question).or_default();
                let new =
                    |check: &Check| CheckRecord::new(question.clone(), check.clone(), place, 0);
                let mut rivals: Vec<_> = rivals.iter().map(new).collect();
                rivals.retain(|it| it.level_number(framework).is_some());
                if rivals.is_empty() {
                    chain.end(place);
                    continue;
                }
                if let Some(replaced) = self.replaced.get(&(place, question.clone())) {
                    chain.retest(vec![new(replaced)]);
                }
                chain.retest(rivals);
            }
        }
        chains.into_values().flat_map(|it| it.records).collect()
    }
}

/// The checks of one question so far.
#[derive(Default)]
struct Chain {
    records: BTreeMap<CheckId, CheckRecord>,
    standing: BTreeSet<CheckId>,
    position: usize,
}

impl Chain {
    /// Withdraws all checks so far.
    fn end(&mut self, place: CheckPlace) {
        for record in self.records.values_mut() {
            record.withdrawn.get_or_insert(place);
        }
        self.standing.clear();
    }

    /// Adds concurrent checks, which retest the standing ones.
    fn retest(&mut self, rivals: Vec<CheckRecord>) {
        let mut retested = std::mem::take(&mut self.standing);
        // Of equally low ones the first counted, and in a log the last one does.
        let rivals: Vec<_> = rivals.into_iter().rev().map(|it| (id_of(&it), it)).collect();
        self.standing.extend(rivals.iter().map(|(id, _)| *id));
        retested.retain(|it| !self.standing.contains(it));
        for (id, mut record) in rivals {
            self.position += 1;
            record.position = self.position;
            record.retests.clone_from(&retested);
            if let Some(original) = self.records.remove(&id) {
                // It is stored again, so it stands again.
                for other in self.records.values_mut() {
                    other.retests.remove(&id);
                }
                record.retests.extend(original.retests.difference(&self.standing));
                if record.place.stage == CheckStage::Before {
                    record.place = original.place;
                }
            }
            self.records.insert(id, record);
        }
    }
}

fn id_of(record: &CheckRecord) -> CheckId {
    derive_id("muster stored check v1", &(&record.question, CheckOutcome::from(&record.check)))
}
