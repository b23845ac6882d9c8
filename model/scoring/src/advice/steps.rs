//! Steps to a higher rung: better answers that together reach it.
//!
//! The steps begin with one level for each critical or high gap, whether the rung needs it or not.
//! So they aren't the shortest way.
//!
//! The search for the others starts with every question at its highest level, and takes back all
//! that the rung doesn't need. The least urgent levels go first, so the steps that remain close the
//! worst gaps. It only asks whether the rung is reached, and so works for any rules.
//!
//! **Invariant:** the steps were tried together, and reached the rung.

use std::{cmp::Reverse, collections::BTreeMap};

use muster_base::ids::NodeId;

use super::{QuestionStanding, find_standing};
use crate::{
    answer::judgement::Severity,
    framework::Framework,
    score::{
        self, AnswerChange, ScoringInputs,
        trial::{Trial, TrialChanges, TrialQuestion},
    },
};

/// Maximum number of questions that are searched. The time grows with its square.
const MAX_QUESTIONS: usize = 500;

/// Returns changes of answers with which the first ladder at each of `places` reaches the rung at
/// `rank`.
///
/// A place is a node, or `None` for the whole framework. `ranked` are the rated questions of
/// `inputs`, and give the changes their order.
///
/// Returns `None` if no answers reach the rung, for example because it needs a fact, if there are
/// too many questions, or if groups are rated as a whole.
pub fn steps_to_rung(
    framework: &Framework,
    inputs: &ScoringInputs,
    ranked: &[QuestionStanding<'_>],
    places: &[Option<&NodeId>],
    rank: usize,
) -> Option<Vec<AnswerChange>> {
    let urgent = ranked.iter().filter(|it| it.severity() >= Some(Severity::High));
    let urgent: Vec<AnswerChange> = urgent.filter_map(QuestionStanding::next_step).collect();
    let improved = score::with_changes(framework, inputs, &urgent);
    let mut steps: BTreeMap<NodeId, AnswerChange> =
        urgent.into_iter().map(|it| (it.question.clone(), it)).collect();
    for place in places {
        let trial = Trial::at(framework, &improved, *place)?;
        let questions = trial.questions();
        if questions.len() > MAX_QUESTIONS || trial.rates_groups() {
            return None;
        }
        let search = Search { trial, rank, changes: TrialChanges::new() };
        let needed = search.run(&questions, ranked)?;
        steps.extend(needed.into_values().map(|it| (it.question.clone(), it)));
    }
    let mut ordered: Vec<AnswerChange> = steps.into_values().collect();
    ordered.sort_by_cached_key(|step| {
        let standing = find_standing(ranked, &step.question);
        let is_essential = framework.node(&step.question).is_some_and(|it| it.essential);
        let group = match standing {
            Some(it) if it.severity() >= Some(Severity::High) => 0,
            // An essential that no one knows about may be as bad.
            None if is_essential => 1,
            Some(_) => 2,
            None => 3,
        };
        (group, standing.map(QuestionStanding::rank), framework.place_by_priority(&step.question))
    });
    Some(ordered)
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
    /// Changes that reach the rung.
    changes: TrialChanges,
}

impl<'a> Search<'a> {
    /// Returns changes of `questions` that reach the rung, and that it needs.
    fn run(
        mut self,
        questions: &'a [TrialQuestion<'a>],
        ranked: &[QuestionStanding<'_>],
    ) -> Option<TrialChanges> {
        let to_highest = |question: &TrialQuestion<'_>| {
            let change = question.change_to(question.levels.len().checked_sub(1)?)?;
            Some((question.position, AnswerChange { proven: true, ..change }))
        };
        if !self.adopt(questions.iter().filter_map(to_highest).collect()) {
            return None;
        }
        let unrated = questions.iter().rev().filter(|it| it.reached.is_none());
        self.reduce(&unrated.map(|it| (it, Reduction::All)).collect::<Vec<_>>());

        let mut levels = Vec::new();
        for question in questions {
            let standing = find_standing(ranked, question.id);
            for level in question.reached.unwrap_or(0)..question.levels.len() {
                // A step is as urgent as the level that it leaves. An unrated question that the
                // rung needs goes last.
                let urgency = standing.map(|it| it.rank_at(level.saturating_sub(1)));
                levels.push((urgency, question, level));
            }
        }
        levels.sort_by_cached_key(|(urgency, _, level)| Reverse((urgency.clone(), *level)));
        let mut reductions = Vec::new();
        for (_, question, level) in levels {
            // A question between two levels, or one that lacks only proof, is first tried as it is.
            if question.reached.is_none_or(|reached| level <= reached + 1) {
                reductions.push((question, Reduction::All));
            }
            reductions.push((question, Reduction::Level(level)));
        }
        self.reduce(&reductions);
        self.reduce(&questions.iter().rev().map(|it| (it, Reduction::Proof)).collect::<Vec<_>>());
        Some(self.changes)
    }

    /// Makes those of `reductions`, in their order, that keep the rung reached. Trying many at once
    /// saves most trials.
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
