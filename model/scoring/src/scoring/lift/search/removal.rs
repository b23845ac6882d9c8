//! Search that starts from changing every answer, and removes changes that aren't needed. There may be a smaller set than
//! the one found.
//!
//! A *candidate* is a possible change of one answer, and the *goal* is the next rung of the main ladder. After
//! removing, the search tries to shrink the set further by exchanging some of its changes for fewer, more useful ones.

use std::collections::BTreeMap;

use super::{CandidateId, CandidateSet, LiftSearch, NoLift, NodeIndex, QuestionPosition};
use crate::scoring::{
    Exact, ladder,
    live::LiveScoring,
    respondents::{QuestionItem, QuestionState},
};

/// Number of candidates that are tried as replacements among the questions of one topic or dimension.
const CANDIDATES_PER_PARENT: usize = 4;

/// Usefulness of a change: first the increase of the first measure at the root, then that of the question's own value.
type ScoreGain = (Option<Exact>, Exact);

impl LiftSearch<'_> {
    /// Applies all changes, then removes those that aren't needed, the least useful first.
    ///
    /// # Errors
    ///
    /// Returns the conditions that fail even with all changes.
    pub(in crate::scoring::lift) fn find_by_removing(&mut self) -> Result<CandidateSet, NoLift> {
        let mut best_by_question: BTreeMap<QuestionPosition, CandidateId> = BTreeMap::new();
        for (id, it) in self.candidates.iter().enumerate() {
            // Options are listed from low to high, so the best one overwrites the others.
            best_by_question.insert(it.question, id);
        }
        let all: CandidateSet = best_by_question.into_values().collect();
        let mut set = all.clone();
        if !self.reaches_goal(&set) {
            let why = self.failing_conditions(&set);
            let rung = self.ladder.rungs.get(self.goal);
            let rung = rung
                .map_or_else(String::new, |it| ladder::rung_name(&self.live.scoring_plan.flat, it));
            return Err(NoLift::OutOfReach { rung, why });
        }
        let gains: BTreeMap<CandidateId, ScoreGain> =
            set.iter().map(|it| (*it, self.score_gain(*it))).collect();
        let by_gain = |one: &CandidateId, other: &CandidateId| {
            gains.get(one).cmp(&gains.get(other)).then(other.cmp(one))
        };
        // The least useful changes come first, so they are removed first.
        set.sort_by(by_gain);
        let mut set = self.remove_unneeded(set);
        // An exchange rarely succeeds, and then early, because the most promising ones come first.
        let mut tries = self.max_tries() / 4;
        loop {
            set.sort_by(by_gain);
            let mut replacements: CandidateSet =
                all.iter().copied().filter(|it| !set.contains(it)).collect();
            replacements.sort_by(|one, other| by_gain(other, one));
            let replacements = self.best_of_each_parent(&replacements);
            match self.replace_with_fewer(&set, &replacements, &mut tries) {
                Some(fewer) => set = self.remove_unneeded(fewer),
                None => return Ok(set),
            }
        }
    }

    /// Keeps the [`CANDIDATES_PER_PARENT`] most useful changes among the questions of each parent node. `sorted` lists
    /// the most useful ones first.
    fn best_of_each_parent(&self, sorted: &[CandidateId]) -> CandidateSet {
        let mut counts: BTreeMap<Option<NodeIndex>, usize> = BTreeMap::new();
        let is_among_best = |it: &CandidateId| {
            let node_index = self.candidates.get(*it).map(|it| it.node_index);
            let parent = node_index
                .and_then(|it| self.live.scoring_plan.flat.flat_node(it))
                .and_then(|it| it.parent);
            let count = counts.entry(parent).or_default();
            *count += 1;
            *count <= CANDIDATES_PER_PARENT
        };
        sorted.iter().copied().filter(is_among_best).collect()
    }

    /// Searches for a smaller set that reaches the goal too, by replacing two changes with one from `replacements`, or
    /// three with two. It gives up when the remaining `tries` are used up.
    fn replace_with_fewer(
        &mut self,
        set: &[CandidateId],
        replacements: &[CandidateId],
        tries: &mut usize,
    ) -> Option<CandidateSet> {
        for added in 1..=2 {
            for removed in subsets(set.len(), added + 1) {
                let kept = set.iter().enumerate().filter(|(index, _)| !removed.contains(index));
                let remaining: CandidateSet = kept.map(|(_, it)| *it).collect();
                for chosen in subsets(replacements.len(), added) {
                    *tries = tries.checked_sub(1)?;
                    let mut trial = remaining.clone();
                    trial.extend(chosen.iter().filter_map(|it| replacements.get(*it)));
                    if self.reaches_goal(&trial) {
                        return Some(trial);
                    }
                }
            }
        }
        None
    }

    /// Removes changes from `set` that aren't needed to reach the goal, in the order of `set`.
    pub(super) fn remove_unneeded(&mut self, mut set: CandidateSet) -> CandidateSet {
        loop {
            let previous_len = set.len();
            for it in set.clone() {
                let reduced: CandidateSet =
                    set.iter().copied().filter(|other| *other != it).collect();
                if self.reaches_goal(&reduced) {
                    set = reduced;
                }
            }
            if set.len() == previous_len {
                return set;
            }
        }
    }

    /// Returns how much a single change improves the result.
    fn score_gain(&mut self, candidate: CandidateId) -> ScoreGain {
        let root = self.live.scoring_plan.flat.root();
        let figure = |live: &LiveScoring<'_>| -> Option<Exact> {
            live.evaluation.measure_values.iter().find_map(|it| it.get(&root)?.value().cloned())
        };
        self.apply_set(&[]);
        let before = figure(&self.live);
        self.apply_set(&[candidate]);
        let after = figure(&self.live);
        let question_value = |item: &QuestionItem| match &item.state {
            QuestionState::Value(combined) => combined.value.clone(),
            QuestionState::NotApplicable(_) | QuestionState::Blank => None,
        };
        let found = self.candidates.get(candidate);
        let new =
            found.and_then(|it| question_value(&it.new_state.item)).unwrap_or_else(Exact::zero);
        let old =
            found.and_then(|it| question_value(&self.original_states.get(&it.question)?.item));
        let at_root = before.zip(after).map(|(before, after)| &after - &before);
        (at_root, &new - &old.unwrap_or_else(Exact::zero))
    }
}

/// Returns all subsets of `size` elements of the numbers below `count`, in ascending order.
fn subsets(count: usize, size: usize) -> impl Iterator<Item = Vec<usize>> {
    let mut next: Option<Vec<usize>> = (size <= count).then(|| (0..size).collect());
    std::iter::from_fn(move || {
        let current = next.take()?;
        // The last element that can be increased is increased, and the following ones continue from there.
        let increased = (0..size)
            .rev()
            .find(|position| current.get(*position).is_some_and(|it| it + size < count + position));
        next = increased.map(|position| {
            let start = current.get(position).map_or(0, |it| it + 1);
            let mut following: Vec<usize> = current.iter().take(position).copied().collect();
            following.extend(start..start + size - position);
            following
        });
        Some(current)
    })
}
