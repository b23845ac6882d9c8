//! Comparison of two results: changed figures, and the conditions that changed the tier.
//!
//! The results may be from different versions of a framework. [`editions`] matches their questions.

use std::collections::BTreeMap;

use muster_base::{
    exact::Exact,
    ids::{NodeId, RungId},
};
use muster_scoring::{
    framework::Framework,
    score::{ConditionOutcome, LadderOutcome, QuestionValue, ReviewOutcome, Tier},
};
use serde::Serialize;

use crate::editions::{self, QuestionChange, QuestionMatch};

/// A result with its framework.
#[derive(Debug, Clone, Copy)]
pub struct ComparedResult<'a> {
    /// The framework.
    pub framework: &'a Framework,
    /// The result.
    pub outcome: &'a ReviewOutcome,
}

/// Differences between two results.
#[derive(Debug, Clone, PartialEq)]
pub struct Comparison {
    /// Tier before and after.
    pub tier: (Option<Tier>, Option<Tier>),
    /// Movement of the tier.
    pub movement: Movement,
    /// Conditions of the main ladder that hold before or after but not both. Those that changed the tier come first.
    pub flipped: Vec<ConditionChange>,
    /// Dimensions in the order of the later framework, removed ones last.
    pub dimensions: Vec<ComparedNode>,
    /// Questions in the order of the later framework, removed ones last. Questions that have a value in neither
    /// result are left out.
    pub questions: Vec<ComparedNode>,
}

impl Comparison {
    /// Counts the questions with this movement.
    pub fn count_questions(&self, movement: Movement) -> usize {
        self.questions.iter().filter(|it| it.movement == movement).count()
    }
}

/// Direction in which a figure moved.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Movement {
    /// It is better.
    Improved,
    /// It is worse.
    Regressed,
    /// It is the same.
    Unchanged,
    /// It has a value now and had none before.
    New,
    /// It had a value in the earlier result, and has none in the later one yet.
    NotReconfirmed,
    /// It had a value before and does not apply any more.
    NoLongerApplies,
    /// It had a value before and is no longer part of the framework.
    Removed,
}

/// A dimension or question with its figures before and after.
#[derive(Debug, Clone, PartialEq, Serialize)]
pub struct ComparedNode {
    /// Id in the later framework, or in the earlier one if the node was removed.
    pub id: NodeId,
    /// Id in the earlier framework, if it was different.
    pub was: Option<NodeId>,
    pub movement: Movement,
    /// The figure before.
    pub before: Option<Exact>,
    /// The figure after.
    pub after: Option<Exact>,
}

/// A condition whose result changed.
#[derive(Debug, Clone, PartialEq)]
pub struct ConditionChange {
    /// Rung that has the condition.
    pub rung: RungId,
    /// Name of the rung.
    pub name: String,
    /// Whether the rung was gained or lost between the two results, so that the condition helped to change the tier.
    pub decided: bool,
    /// The condition before, with its figures; `None` if the rung had no such condition.
    pub before: Option<ConditionOutcome>,
    /// The condition after.
    pub after: Option<ConditionOutcome>,
}

/// Compares two results.
pub fn compare_results(before: ComparedResult<'_>, after: ComparedResult<'_>) -> Comparison {
    let tier = (before.outcome.tier.clone(), after.outcome.tier.clone());
    let rank = |it: &Option<Tier>| it.as_ref().map(|it| Exact::count(it.rank));
    Comparison {
        movement: figure_movement(rank(&tier.0).as_ref(), rank(&tier.1).as_ref()),
        flipped: changed_conditions(before.outcome, after.outcome),
        dimensions: compare_dimensions(before.outcome, after.outcome),
        questions: compare_questions(before, after),
        tier,
    }
}

fn figure_movement(before: Option<&Exact>, after: Option<&Exact>) -> Movement {
    match (before, after) {
        (Some(before), Some(after)) if after > before => Movement::Improved,
        (Some(before), Some(after)) if after < before => Movement::Regressed,
        (Some(_), Some(_)) | (None, None) => Movement::Unchanged,
        (None, Some(_)) => Movement::New,
        (Some(_), None) => Movement::NotReconfirmed,
    }
}

fn compare_dimensions(before: &ReviewOutcome, after: &ReviewOutcome) -> Vec<ComparedNode> {
    let has_dimension =
        |outcome: &ReviewOutcome, id: &NodeId| outcome.dimensions.iter().any(|it| it.id == *id);
    let figure = |outcome: &ReviewOutcome, id: &NodeId| {
        outcome.dimensions.iter().find(|it| it.id == *id).and_then(|it| it.score.clone())
    };
    let removed = before.dimensions.iter().filter(|it| !has_dimension(after, &it.id));
    let compare = |id: &NodeId| {
        let (old, new) = (figure(before, id), figure(after, id));
        let movement = if has_dimension(after, id) {
            figure_movement(old.as_ref(), new.as_ref())
        } else {
            Movement::Removed
        };
        ComparedNode { id: id.clone(), was: None, movement, before: old, after: new }
    };
    after.dimensions.iter().chain(removed).map(|it| compare(&it.id)).collect()
}

/// Value of a question in a form that can be compared between two frameworks.
#[derive(Clone, PartialEq)]
enum ComparableValue {
    Value {
        /// Value, credit, and 1 or 0 for met or unmet, as far as the scale has them. The first one that both sides have
        /// is compared.
        criteria: Vec<Option<Exact>>,
        /// Value to show.
        figure: Option<Exact>,
    },
    NotApplicable,
    Missing,
}

impl ComparableValue {
    /// Returns the value of a question. If the scales may differ, it is converted to its relative height (see
    /// [`scale_height`]), so that 3 on a scale from 1 to 5 equals 2 on a scale from 1 to 3.
    fn new(result: ComparedResult<'_>, id: &NodeId, comparison: &ScaleComparison) -> Self {
        let Some(question) = result.outcome.questions.get(id) else { return Self::Missing };
        let QuestionValue::Value { value, met, credit } = &question.value else {
            return match question.value {
                QuestionValue::NotApplicable => Self::NotApplicable,
                QuestionValue::Blank | QuestionValue::Value { .. } => Self::Missing,
            };
        };
        let compared = match comparison {
            ScaleComparison::Absolute => value.clone(),
            ScaleComparison::Relative => {
                value.as_ref().and_then(|it| scale_height(result.framework, id, it))
            }
        };
        let met = met.map(|it| Exact::count(usize::from(it)));
        Self::Value { criteria: vec![compared, credit.clone(), met], figure: value.clone() }
    }

    fn figure(&self) -> Option<Exact> {
        match self {
            Self::Value { figure, .. } => figure.clone(),
            Self::NotApplicable | Self::Missing => None,
        }
    }
}

/// Way of comparing values of a question.
#[derive(PartialEq)]
enum ScaleComparison {
    /// By relative height, because the question changed and may have another scale.
    Relative,
    /// By value, because the scales are equal.
    Absolute,
}

/// Returns the relative height of a value on the scale of a question: 0 for the lowest value, 1 for the highest.
fn scale_height(framework: &Framework, id: &NodeId, value: &Exact) -> Option<Exact> {
    let scale = framework.scale_of(framework.node(id)?)?;
    let values = || scale.options.iter().filter_map(|it| it.value.as_ref());
    let (low, high) = match &scale.range {
        Some((low, high)) => (low, high),
        None => (values().min()?, values().max()?),
    };
    (value - low).checked_div(&(high - low))
}

fn compare_questions(before: ComparedResult<'_>, after: ComparedResult<'_>) -> Vec<ComparedNode> {
    if [before, after].iter().any(|it| !it.outcome.rated_groups.is_empty()) {
        return Vec::new();
    }
    let matches = editions::match_questions(before.framework, after.framework);
    let mut match_by_question: BTreeMap<&NodeId, &QuestionMatch> = BTreeMap::new();
    for it in &matches {
        match_by_question.extend(it.after.iter().map(|id| (id, it)));
    }
    let mut compared = Vec::new();
    for node in after.framework.questions() {
        let Some(question_match) = match_by_question.get(&node.id) else { continue };
        let was = question_match
            .before
            .iter()
            .find(|it| **it == node.id)
            .or(question_match.before.first());
        let is_same = question_match.change == QuestionChange::Same;
        let comparison =
            if is_same { ScaleComparison::Absolute } else { ScaleComparison::Relative };
        let later = ComparableValue::new(after, &node.id, &comparison);
        let earlier = was
            .map_or(ComparableValue::Missing, |it| ComparableValue::new(before, it, &comparison));
        let Some(movement) = answer_movement(&earlier, &later) else { continue };
        let was = was.filter(|it| **it != node.id).cloned();
        let (before, after) = (earlier.figure(), later.figure());
        compared.push(ComparedNode { id: node.id.clone(), was, movement, before, after });
    }
    for it in matches.iter().filter(|it| it.change == QuestionChange::Removed) {
        for id in &it.before {
            let earlier = ComparableValue::new(before, id, &ScaleComparison::Absolute);
            if let ComparableValue::Value { figure, .. } = earlier {
                compared.push(ComparedNode {
                    id: id.clone(),
                    was: None,
                    movement: Movement::Removed,
                    before: figure,
                    after: None,
                });
            }
        }
    }
    compared
}

/// Returns the movement of a question; `None` if it has a value in neither result.
fn answer_movement(earlier: &ComparableValue, later: &ComparableValue) -> Option<Movement> {
    match (earlier, later) {
        (
            ComparableValue::Value { criteria: before, .. },
            ComparableValue::Value { criteria: after, .. },
        ) => {
            let mut pairs = before.iter().zip(after);
            let both = pairs.find_map(|(before, after)| before.as_ref().zip(after.as_ref()));
            Some(both.map_or(Movement::Unchanged, |(before, after)| {
                figure_movement(Some(before), Some(after))
            }))
        }
        (
            ComparableValue::NotApplicable | ComparableValue::Missing,
            ComparableValue::Value { .. },
        )
        | (ComparableValue::Missing, ComparableValue::NotApplicable) => Some(Movement::New),
        (ComparableValue::Value { .. }, ComparableValue::NotApplicable) => {
            Some(Movement::NoLongerApplies)
        }
        (
            ComparableValue::Value { .. } | ComparableValue::NotApplicable,
            ComparableValue::Missing,
        ) => Some(Movement::NotReconfirmed),
        (ComparableValue::NotApplicable, ComparableValue::NotApplicable) => {
            Some(Movement::Unchanged)
        }
        (ComparableValue::Missing, ComparableValue::Missing) => None,
    }
}

/// Returns the main ladder: the first one at the root.
fn main_ladder(outcome: &ReviewOutcome) -> Option<&LadderOutcome> {
    outcome.ladders.iter().find(|it| it.node.is_none())
}

fn changed_conditions(before: &ReviewOutcome, after: &ReviewOutcome) -> Vec<ConditionChange> {
    let Some(ladder) = main_ladder(after) else { return Vec::new() };
    let earlier = main_ladder(before).filter(|it| it.ladder == ladder.ladder);
    // Number of rungs up to and including a tier; 0 without a tier.
    let rungs_reached = |tier: Option<&Tier>| {
        let found = tier.and_then(|tier| ladder.rungs.iter().position(|it| it.id == tier.id));
        found.map_or(0, |it| it + 1)
    };
    let ranks = [before, after].map(|it| rungs_reached(it.tier.as_ref()));
    // Positions of the rungs that were gained or lost.
    let crossed = ranks.into_iter().min().unwrap_or(0)..ranks.into_iter().max().unwrap_or(0);
    let mut changes = Vec::new();
    for (rank, rung) in ladder.rungs.iter().enumerate() {
        let old = earlier.and_then(|it| it.rungs.iter().find(|it| it.id == rung.id));
        let old = old.map_or(&[][..], |it| it.conditions.as_slice());
        let removed =
            old.iter().filter(|it| !rung.conditions.iter().any(|new| new.text == it.text));
        let pairs = rung
            .conditions
            .iter()
            .map(|new| (old.iter().find(|it| it.text == new.text), Some(new)));
        for (old, new) in pairs.chain(removed.map(|it| (Some(it), None))) {
            if old.map(|it| it.holds) != new.map(|it| it.holds) {
                changes.push(ConditionChange {
                    rung: rung.id.clone(),
                    name: rung.name.clone(),
                    decided: crossed.contains(&rank),
                    before: old.cloned(),
                    after: new.cloned(),
                });
            }
        }
    }
    changes.sort_by_key(|it| !it.decided);
    changes
}

#[cfg(test)]
mod tests;
