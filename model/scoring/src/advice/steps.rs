//! Steps to a higher rung: better answers that together reach it.
//!
//! The search starts with every question at its highest level, and takes back all that the rung doesn't need. High levels
//! go first, so the steps that remain raise the weakest questions. It only asks whether the rung is reached, and so works
//! for any rules.
//!
//! **Invariant:** the steps were tried together, and reached the rung.

use std::{
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet},
};

use muster_base::{exact::Exact, ids::NodeId};

use super::rank_questions;
use crate::{
    framework::Framework,
    score::{
        AnswerChange, ReviewOutcome, ScoringInputs,
        trial::{Trial, TrialChanges, TrialQuestion},
    },
};

/// Maximum number of questions that are searched. The time grows with its square.
const MAX_QUESTIONS: usize = 500;

/// Returns changes of answers with which the first ladder at `node`, or at the root for `None`, reaches the rung at `rank`.
/// The most important change is first. `outcome` must be the result of `inputs`.
///
/// Returns `None` if no answers reach the rung, for example because it needs a fact, or if there are too many questions.
pub fn steps_to_rung(
    framework: &Framework,
    inputs: &ScoringInputs,
    outcome: &ReviewOutcome,
    node: Option<&NodeId>,
    rank: usize,
) -> Option<Vec<AnswerChange>> {
    let trial = Trial::at(framework, inputs, node)?;
    let mut questions = trial.questions();
    if questions.len() > MAX_QUESTIONS || !outcome.rated_groups.is_empty() {
        return None;
    }
    let ranked = rank_questions(framework, inputs, outcome);
    let importance: BTreeMap<&NodeId, usize> =
        ranked.iter().enumerate().map(|(nth, it)| (&it.question.id, nth)).collect();
    questions.sort_by_key(|it| importance.get(it.id).copied().unwrap_or(usize::MAX));

    let mut search = Search { trial, rank, questions: &questions, changes: TrialChanges::new() };
    let mut best = search.run(None)?;
    // If a dimension may lag behind, the result depends on which one does.
    if search.trial.has_exceptions(rank) {
        let changed = questions.iter().filter(|it| best.contains_key(&it.position));
        for dimension in changed.map(|it| it.dimension).collect::<BTreeSet<_>>() {
            let other = search.run(Some(dimension))?;
            if other.len() < best.len() {
                best = other;
            }
        }
    }
    Some(questions.iter().filter_map(|it| best.remove(&it.position)).collect())
}

/// A part of a change that the rung may not need.
#[derive(Clone, Copy)]
enum Reduction {
    /// The step up to the level at this position.
    Level(usize),
    /// The whole change.
    All,
    Proof,
}

struct Search<'a> {
    trial: Trial<'a>,
    rank: usize,
    /// The most important first.
    questions: &'a [TrialQuestion<'a>],
    /// Changes that reach the rung.
    changes: TrialChanges,
}

impl<'a> Search<'a> {
    /// Returns changes that reach the rung, with as few as possible in the `spared` dimension.
    fn run(&mut self, spared: Option<usize>) -> Option<TrialChanges> {
        let to_highest = |question: &TrialQuestion<'_>| {
            let change = question.change_to(question.levels.len().checked_sub(1)?)?;
            Some((question.position, AnswerChange { proven: true, ..change }))
        };
        if !self.adopt(self.questions.iter().filter_map(to_highest).collect()) {
            return None;
        }
        let least_important_first = self.questions.iter().rev();
        let unrated = least_important_first.clone().filter(|it| it.reached.is_none());
        self.reduce(&unrated.map(|it| (it, Reduction::All)).collect::<Vec<_>>());

        let mut levels = Vec::new();
        for question in least_important_first.clone() {
            let lowest = question.reached.unwrap_or(0);
            levels.extend((lowest..question.levels.len()).map(|level| (question, level)));
        }
        levels.sort_by_cached_key(|(question, level)| {
            let highest = Exact::count(question.levels.len().saturating_sub(1));
            let height = Exact::count(*level).checked_div(&highest);
            (Some(question.dimension) != spared, Reverse(height))
        });
        let mut reductions = Vec::new();
        for (question, level) in levels {
            // A question between two levels, or one that lacks only proof, is first tried as it is.
            if question.reached.is_none_or(|reached| level <= reached + 1) {
                reductions.push((question, Reduction::All));
            }
            reductions.push((question, Reduction::Level(level)));
        }
        self.reduce(&reductions);
        self.reduce(&least_important_first.map(|it| (it, Reduction::Proof)).collect::<Vec<_>>());
        Some(self.changes.clone())
    }

    /// Makes those of `reductions`, in their order, that keep the rung reached. Trying many at once saves most trials.
    fn reduce(&mut self, reductions: &[(&'a TrialQuestion<'a>, Reduction)]) {
        let mut reduced = self.changes.clone();
        for (question, reduction) in reductions {
            reduction.apply(question, &mut reduced);
        }
        if reduced == self.changes || self.adopt(reduced) || reductions.len() == 1 {
            return;
        }
        let (first, second) = reductions.split_at(reductions.len() / 2);
        self.reduce(first);
        self.reduce(second);
    }

    /// Keeps `changes` if they reach the rung, and returns whether they do.
    fn adopt(&mut self, changes: TrialChanges) -> bool {
        self.trial.apply(changes.clone());
        let is_reached = self.trial.tier().is_some_and(|it| it.rank >= self.rank);
        if is_reached {
            self.changes = changes;
        }
        is_reached
    }
}

impl Reduction {
    fn apply(self, question: &TrialQuestion<'_>, changes: &mut TrialChanges) {
        let Some(change) = changes.get_mut(&question.position) else { return };
        match self {
            Self::All => drop(changes.remove(&question.position)),
            Self::Proof => change.proven = false,
            Self::Level(level) => {
                let is_current = question.levels.get(level).is_some_and(|it| it.id == change.to);
                if is_current
                    && level > question.reached.unwrap_or(0)
                    && let Some(lower) = question.levels.get(level - 1)
                {
                    change.to = lower.id.clone();
                }
            }
        }
    }
}
