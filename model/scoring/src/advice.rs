//! Advice: for each answered question the step to its next level, the worst gap first.
//!
//! A question is *low* while it is below its *sufficient level*: the first one that meets the
//! requirement, or the middle one on a scale without such a level. Its *goal* is its target, or
//! else the sufficient level; an essential's goal is never below that. It *falls short* below its
//! goal, and is a *gap* if it is also low.
//!
//! **Invariant:** a step is one level. All lists of gaps have the order of [`HarmRank`], which
//! doesn't depend on what would change the score.

pub mod disagreement;
pub mod gaps;
pub mod steps;

use std::cmp::Reverse;

use muster_base::{
    exact::Exact,
    ids::{NodeId, OptionId},
};

use crate::{
    answer::judgement::Severity,
    framework::{Framework, Node, Priority, ScaleOption, presentation::Barrier},
    score::{AnswerChange, DimensionOutcome, QuestionValue, ReviewOutcome, ScoringInputs},
};

/// The one table of severity.
impl Priority {
    /// Returns the severity of a gap at the lowest level of its scale.
    pub fn severity_at_lowest_level(self) -> Severity {
        match self {
            Self::Essential => Severity::Critical,
            Self::Important => Severity::High,
            Self::Ordinary => Severity::Medium,
        }
    }

    /// Returns the severity of any other gap.
    pub fn severity_above_lowest_level(self) -> Severity {
        match self {
            Self::Essential => Severity::High,
            Self::Important => Severity::Medium,
            Self::Ordinary => Severity::Low,
        }
    }
}

/// Sort key of a rating, the one that can do most harm first.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub enum HarmRank {
    Gap {
        severity: Reverse<Severity>,
        place: usize,
    },
    /// It falls short only of a higher target.
    BelowTarget {
        place: usize,
    },
    /// It has reached its goal. `height` is that of its level, from 0 to 1.
    AtGoal {
        height: Option<Exact>,
        place: usize,
    },
}

/// An answered question with its place on its scale.
#[derive(Debug, Clone, PartialEq)]
pub struct QuestionStanding<'a> {
    pub question: &'a Node,
    /// The result of its dimension.
    pub dimension: &'a DimensionOutcome,
    pub priority: Priority,
    /// Its place among gaps of equal severity.
    place: usize,
    /// The levels of its scale, lowest first. The following fields are positions in this list.
    levels: Vec<&'a ScaleOption>,
    reached: usize,
    sufficient: usize,
    target: Option<usize>,
}

impl<'a> QuestionStanding<'a> {
    /// Returns the level reached; for a value between two levels, the lower one.
    pub fn level(&self) -> Option<&'a ScaleOption> {
        self.levels.get(self.reached).copied()
    }

    /// Returns the level above; `None` at the top.
    pub fn next_level(&self) -> Option<&'a ScaleOption> {
        self.levels.get(self.reached + 1).copied()
    }

    /// Returns the change to the level above; `None` at the top.
    pub fn next_step(&self) -> Option<AnswerChange> {
        let to = self.next_level()?.id.clone();
        Some(AnswerChange { question: self.question.id.clone(), to, proven: false })
    }

    /// Returns the position of the level reached, from 0, and the number of levels.
    pub fn position(&self) -> (usize, usize) {
        (self.reached, self.levels.len())
    }

    /// Returns the target that is set for the question.
    pub fn target(&self) -> Option<&'a ScaleOption> {
        self.levels.get(self.target?).copied()
    }

    /// Returns whether it is below the sufficient level.
    pub fn is_low(&self) -> bool {
        self.reached < self.sufficient
    }

    /// Returns whether it is an essential question that is low.
    pub fn is_urgent(&self) -> bool {
        self.question.essential && self.is_low()
    }

    /// Returns whether it is below its goal, or urgent.
    pub fn falls_short(&self) -> bool {
        self.is_urgent() || self.distance() > 0
    }

    /// Returns whether it falls short, and not only of a higher target.
    pub fn is_gap(&self) -> bool {
        self.is_low() && self.falls_short()
    }

    /// Returns the level that it has to reach so as not to fall short.
    pub fn goal(&self) -> Option<&'a ScaleOption> {
        let least = if self.question.essential { self.sufficient } else { 0 };
        self.levels.get(self.target.unwrap_or(self.sufficient).max(least)).copied()
    }

    /// Returns the position of `level` on the question's scale, from 0.
    pub fn position_of(&self, level: &OptionId) -> Option<usize> {
        self.levels.iter().position(|it| it.id == *level)
    }

    /// Returns whether one of the `chosen` levels is low, or two of them are two levels or more
    /// apart.
    pub fn is_contested_by<'b>(&self, chosen: impl Iterator<Item = &'b OptionId>) -> bool {
        let positions: Vec<usize> = chosen.filter_map(|it| self.position_of(it)).collect();
        let range = positions.iter().min().zip(positions.iter().max());
        range.is_some_and(|(low, high)| *low < self.sufficient || high - low >= 2)
    }

    /// Returns the number of levels up to its goal.
    pub fn distance(&self) -> usize {
        self.target.unwrap_or(self.sufficient).saturating_sub(self.reached)
    }

    /// Returns whether there is a step to advise. There is none at the target, or without a target
    /// once the requirement is met, unless the question is urgent.
    pub fn has_next_step(&self) -> bool {
        let is_met = self.level().is_some_and(|it| it.met == Some(true));
        let is_done = self.target.map_or(is_met, |it| self.reached >= it);
        self.next_level().is_some() && (!is_done || self.is_urgent())
    }

    /// Returns its severity; `None` unless it falls short.
    pub fn severity(&self) -> Option<Severity> {
        match self.rank() {
            HarmRank::Gap { severity: Reverse(severity), .. } => Some(severity),
            HarmRank::BelowTarget { .. } => Some(Severity::Low),
            HarmRank::AtGoal { .. } => None,
        }
    }

    pub fn rank(&self) -> HarmRank {
        let place = self.place;
        if self.is_gap() {
            let severity = if self.reached == 0 {
                self.priority.severity_at_lowest_level()
            } else {
                self.priority.severity_above_lowest_level()
            };
            HarmRank::Gap { severity: Reverse(severity), place }
        } else if self.falls_short() {
            HarmRank::BelowTarget { place }
        } else {
            HarmRank::AtGoal { height: self.height(), place }
        }
    }

    /// Returns the standing that it would have at `level`; `None` if its scale has no such level.
    pub fn at_level(&self, level: &OptionId) -> Option<Self> {
        Some(Self { reached: self.position_of(level)?, ..self.clone() })
    }

    /// Returns the rank that it would have at the level at `position`.
    fn rank_at(&self, position: usize) -> HarmRank {
        Self { reached: position, ..self.clone() }.rank()
    }

    /// Returns the height of the level reached, from 0 to 1.
    pub fn height(&self) -> Option<Exact> {
        Exact::count(self.reached).checked_div(&Exact::count(self.levels.len().saturating_sub(1)))
    }
}

/// Returns every question that has a level in `outcome`, the result of `inputs`. The worst gap is
/// first.
pub fn rank_questions<'a>(
    framework: &'a Framework,
    inputs: &ScoringInputs,
    outcome: &'a ReviewOutcome,
) -> Vec<QuestionStanding<'a>> {
    let mut all = Vec::new();
    for (top, dimension) in framework.dimensions().iter().zip(&outcome.dimensions) {
        for question in top.subtree() {
            let target = inputs.targets.get(&question.id);
            let Some(mut entry) = standing(framework, outcome, question, dimension, target) else {
                continue;
            };
            // An imported score may meet its target between two levels.
            let [score, target] = [&inputs.imported, &inputs.imported_targets]
                .map(|it| it.questions.get(&question.id));
            if target.is_some() && score >= target {
                entry.target = entry.target.min(Some(entry.reached));
            }
            all.push(entry);
        }
    }
    all.sort_by_cached_key(QuestionStanding::rank);
    all
}

/// Returns those of `ranked` that aren't low and have reached their target: the highest first, and
/// among them the essential ones.
pub fn strengths<'a, 'b>(ranked: &'b [QuestionStanding<'a>]) -> Vec<&'b QuestionStanding<'a>> {
    let mut all: Vec<_> = ranked.iter().filter(|it| !it.is_low() && it.distance() == 0).collect();
    all.sort_by_cached_key(|it| Reverse((it.height(), it.question.essential)));
    all
}

/// Returns the standing of the question `id` among `ranked`.
pub fn find_standing<'a, 'b>(
    ranked: &'b [QuestionStanding<'a>],
    id: &NodeId,
) -> Option<&'b QuestionStanding<'a>> {
    ranked.iter().find(|it| it.question.id == *id)
}

fn standing<'a>(
    framework: &'a Framework,
    outcome: &ReviewOutcome,
    question: &'a Node,
    dimension: &'a DimensionOutcome,
    target: Option<&OptionId>,
) -> Option<QuestionStanding<'a>> {
    let scale = framework.scale_of(question)?;
    let option = scale.options.get(outcome.questions.get(&question.id)?.option?)?;
    let levels: Vec<&ScaleOption> = scale.levels().collect();
    let position = |id: &OptionId| levels.iter().position(|it| it.id == *id);

    Some(QuestionStanding {
        question,
        dimension,
        priority: framework.priority(question),
        place: framework.place_by_priority(&question.id),
        reached: position(&option.id)?,
        sufficient: scale.sufficient_position(),
        target: target.and_then(position),
        levels,
    })
}

impl Barrier {
    /// Returns whether it applies to `outcome`. It doesn't while none of its questions has a value.
    pub fn applies_to(&self, outcome: &ReviewOutcome) -> bool {
        let value = |id: &NodeId| match &outcome.questions.get(id)?.value {
            QuestionValue::Value { value, .. } => value.as_ref(),
            QuestionValue::NotApplicable | QuestionValue::Blank => None,
        };
        let values: Vec<&Exact> = self.questions.iter().filter_map(value).collect();
        let sum: Exact = values.iter().copied().sum();
        sum.checked_div(&Exact::count(values.len())).is_some_and(|it| it < self.below)
    }
}
