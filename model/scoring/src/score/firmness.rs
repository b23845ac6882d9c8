//! Firmness: how far a tier deserves belief.
//!
//! **Invariant:** each statement comes with the inputs that show it, and is true if the review is
//! scored with them. A statement may be missing although it is true: the search for a narrow margin
//! doesn't try every set of answers.

use std::{cmp::Reverse, collections::BTreeMap};

use super::{
    AnswerChange, ScoringInputs, Tier, leave_one_out,
    trial::{Trial, TrialChanges, TrialQuestion},
};
use crate::framework::Framework;

/// Maximum number of answers in a narrow margin. In simulated organisations, this margin found four
/// of five wrong tiers.
const MAX_MARGIN: usize = 3;
/// Maximum number of dimensions, the weakest first, whose answers are combined in the search for a
/// margin.
const MAX_DIMENSIONS: usize = 10;

/// Reasons to doubt a result. The default has none.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Firmness {
    pub margin: Option<NarrowMargin>,

    /// The lowest other tier that leaving out one person leads to. Answers to questions that only
    /// they answered are kept.
    pub without_one_person: Option<Tier>,
}

/// A few answers that would give a lower tier if each were one level lower.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NarrowMargin {
    /// One to three changes.
    pub changes: Vec<AnswerChange>,
    /// The tier with these changes.
    pub tier: Tier,
}

impl Firmness {
    /// Examines the result of `inputs`. Without a tier in the headline, it finds nothing.
    pub fn new(framework: &Framework, inputs: &ScoringInputs) -> Self {
        let mut firmness = Self::default();
        let trial = framework.has_tier_headline().then(|| Trial::new(framework, inputs));
        let Some(mut trial) = trial.flatten() else { return firmness };
        let Some(tier) = trial.tier() else { return firmness };
        firmness.without_one_person = tier_without_one_person(framework, inputs, &tier);
        firmness.margin = narrow_margin(&mut trial, &tier);
        firmness
    }
}

fn tier_without_one_person(
    framework: &Framework,
    inputs: &ScoringInputs,
    tier: &Tier,
) -> Option<Tier> {
    let tiers = leave_one_out::tiers_without(framework, inputs).into_iter();
    tiers.filter(|it| it != tier).min_by_key(|it| it.rank)
}

/// Tries every single answer, then sets of two and three that take the most from the scores of the
/// weakest dimensions.
fn narrow_margin(trial: &mut Trial<'_>, tier: &Tier) -> Option<NarrowMargin> {
    if tier.rank == 0 {
        return None;
    }
    let questions = trial.questions();
    let mut by_dimension = BTreeMap::new();
    for question in &questions {
        by_dimension
            .entry(question.dimension)
            .or_insert((trial.score(Some(question.dimension)), vec![]));
    }
    for question in &questions {
        let Some(change) = one_level_lower(question) else { continue };
        let step = (question.position, change);
        if let Some(margin) = try_changes(trial, tier, [step.clone()].into()) {
            return Some(margin);
        }
        let scores = (trial.score(Some(question.dimension)), trial.score(None));
        if let Some((_, steps)) = by_dimension.get_mut(&question.dimension) {
            steps.push((scores, step));
        }
    }
    let mut dimensions: Vec<_> = by_dimension.into_values().collect();
    dimensions.sort_by(|(one, _), (other, _)| one.cmp(other));
    dimensions.truncate(MAX_DIMENSIONS);
    for (_, steps) in &mut dimensions {
        steps.sort_by_cached_key(|(rank, _)| Reverse(rank.clone()));
    }
    let mut sets = (2..=MAX_MARGIN).flat_map(|size| multisets(dimensions.len(), size));
    sets.find_map(|set| {
        // A dimension that is in the set twice gives its two heaviest steps, which are its last.
        let steps = set
            .chunk_by(|one, next| one == next)
            .filter_map(|it| Some(dimensions.get(*it.first()?)?.1.iter().rev().take(it.len())));
        try_changes(trial, tier, steps.flatten().map(|(_, step)| step.clone()).collect())
    })
}

/// Returns the change to the level below. A value between two levels goes to the lower one.
fn one_level_lower(question: &TrialQuestion<'_>) -> Option<AnswerChange> {
    question.change_to(question.reached?.checked_sub(usize::from(question.between.is_none()))?)
}

/// Returns `changes` as a margin if they lead to a tier below `tier`.
fn try_changes(trial: &mut Trial<'_>, tier: &Tier, changes: TrialChanges) -> Option<NarrowMargin> {
    let listed = changes.values().cloned().collect();
    trial.apply(changes);
    Some(NarrowMargin { changes: listed, tier: trial.tier().filter(|it| it.rank < tier.rank)? })
}

/// Returns every sorted list of `size` numbers below `count`. A number may be repeated.
fn multisets(count: usize, size: usize) -> Vec<Vec<usize>> {
    (0..size).fold(vec![Vec::new()], |shorter, _| {
        let extend = |set: &Vec<usize>| {
            let first = set.last().copied().unwrap_or(0);
            (first..count).map(|it| [set.as_slice(), &[it]].concat()).collect::<Vec<_>>()
        };
        shorter.iter().flat_map(extend).collect()
    })
}
