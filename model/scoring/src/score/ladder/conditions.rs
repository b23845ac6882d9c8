//! Evaluation of a rung's conditions at a node, with the figures and reasons that explain the
//! result.
//!
//! The kinds of conditions are defined in `framework/rules/ladders.rs`. A *place* is a node at
//! which a measure or ladder is computed. An *item* (`QuestionItem`) is a question with the
//! combined value of its answers.
//!
//! While answers are missing, a condition has one of four results:
//! - It holds: `holds` is `Some(true)`.
//! - It is undetermined, for example because its measure has no value yet: `holds` is `None`.
//! - It fails for now, such as a mean that further answers may raise: `Some(false)` with
//!   `may_still_hold`.
//! - It fails for good: `Some(false)` without `may_still_hold`.

mod essentials;
mod questions;

use muster_base::{
    exact::Exact,
    ids::{LadderId, MeasureId, RungId},
};

use self::questions::UnfulfilledQuestions;
use super::{
    LadderContext, LadderEvaluation, LadderEvaluations, ladder_title, reaches_rung, rung_name,
};
use crate::{
    framework::{
        Condition, ConditionLimit, CountCriterion, EachCondition, EachLadderCondition,
        EmptyConditionResult, FactCondition, Ladder, LadderCondition, MeasureCondition, Operator,
        Rung, flat::FlatFramework,
    },
    score::{
        ConditionOutcome, RungOutcome,
        explanation::{Clause, ClauseList, ConditionText, FigureBound},
        measure::{MeasureValue, measure_title},
        measure_inputs::InputOrigin,
        respondents::{QuestionItem, QuestionState},
    },
};

/// Evaluates conditions of one ladder at one node.
pub(super) struct ConditionEvaluator<'a> {
    pub(super) context: LadderContext<'a>,
    pub(super) ladder: &'a Ladder,
    pub(super) node_index: usize,
    pub(super) ladder_evaluations: &'a LadderEvaluations,
}

/// Result of a condition.
struct EvaluatedCondition {
    text: ConditionText,
    /// Whether it holds; `None` if that can't be determined yet.
    holds: Option<bool>,
    value: Option<Exact>,
    limit: Option<Exact>,
    detail: Vec<Clause>,
    /// Whether it may still hold, although it fails now, when the missing answers are given.
    may_still_hold: bool,
    /// Whether it has no applicable inputs.
    nothing_applies: bool,
}

impl EvaluatedCondition {
    fn new(text: ConditionText, holds: Option<bool>) -> Self {
        let value = None;
        let limit = None;
        let detail = Vec::new();
        Self { text, holds, value, limit, detail, may_still_hold: false, nothing_applies: false }
    }

    /// Returns the result of a condition without applicable inputs.
    fn without_inputs(text: ConditionText, holds: Option<bool>) -> Self {
        Self { nothing_applies: true, ..Self::new(text, holds) }.with_detail(Clause::NothingApplies)
    }

    /// Returns the result of a condition that lacks a value.
    fn missing_value(text: ConditionText, missing: MissingValue) -> Self {
        Self { nothing_applies: missing.nothing_applies, ..Self::new(text, missing.holds) }
            .with_detail(missing.why)
    }

    fn with_figures(mut self, value: Option<Exact>, limit: Option<Exact>) -> Self {
        self.value = value;
        self.limit = limit;
        self
    }

    fn with_detail(mut self, detail: Clause) -> Self {
        self.detail.push(detail);
        self
    }

    fn with_details(mut self, details: Vec<Clause>) -> Self {
        self.detail = details;
        self
    }

    /// Returns whether it fails regardless of missing answers.
    fn fails_for_good(&self) -> bool {
        self.holds == Some(false) && !self.may_still_hold
    }

    fn into_outcome(self) -> ConditionOutcome {
        let margin =
            self.value.as_ref().zip(self.limit.as_ref()).map(|(value, limit)| value - limit);
        let detail = ClauseList(self.detail);
        ConditionOutcome {
            text: self.text,
            holds: self.holds,
            value: self.value,
            limit: self.limit,
            margin,
            detail,
        }
    }
}

/// Result of a rung.
pub(super) struct EvaluatedRung {
    pub(super) outcome: RungOutcome,
    /// Whether its conditions have no applicable inputs; `None` if it has no conditions.
    pub(super) nothing_applies: Option<bool>,
    /// Whether it may still hold, although it fails now, when the missing answers are given.
    pub(super) may_still_hold: bool,
}

/// Consequences of a missing value for a condition.
struct MissingValue {
    /// Whether the condition holds without the value; `None` if that can't be determined.
    holds: Option<bool>,
    why: Clause,
    /// Whether the value is missing because nothing applies.
    nothing_applies: bool,
}

impl<'a> ConditionEvaluator<'a> {
    fn flat(&self) -> &'a FlatFramework<'a> {
        &self.context.scheme.flat
    }

    pub(super) fn evaluate_rung(&self, rung: &Rung) -> EvaluatedRung {
        let conditions: Vec<EvaluatedCondition> =
            rung.require.iter().map(|it| self.evaluate_condition(it)).collect();
        let holds = all_hold(&conditions);
        let nothing_applies = conditions.iter().all(|it| it.nothing_applies);
        EvaluatedRung {
            nothing_applies: if conditions.is_empty() { None } else { Some(nothing_applies) },
            may_still_hold: holds == Some(false)
                && !conditions.iter().any(EvaluatedCondition::fails_for_good),
            outcome: RungOutcome {
                id: rung.id.clone(),
                name: rung_name(self.flat(), rung),
                holds,
                conditions: conditions.into_iter().map(EvaluatedCondition::into_outcome).collect(),
            },
        }
    }

    fn evaluate_condition(&self, condition: &Condition) -> EvaluatedCondition {
        let evaluated = match condition {
            Condition::Measure(it) => {
                self.evaluate_essentials(it).unwrap_or_else(|| self.evaluate_measure(it))
            }
            Condition::Each(it) => self.evaluate_each(it),
            Condition::AllMet(it) => self.evaluate_share(&it.filter, it.blank, &Exact::one()),
            Condition::ShareMet(it) => self.evaluate_share(&it.filter, it.blank, &it.min),
            Condition::UnmetLimit(it) => self.evaluate_unmet_limit(it),
            Condition::Evidence(it) => self.evaluate_evidence(it),
            Condition::Answered(it) => self.evaluate_answered(it),
            Condition::Facts(it) => self.evaluate_fact(it),
            Condition::Ladder(it) => self.evaluate_ladder(it),
            Condition::EachLadder(it) => self.evaluate_each_ladder(it),
            Condition::AnyOf(inner) => self.evaluate_any_of(inner),
        };
        let reads_questions = matches!(
            condition,
            Condition::AllMet(_)
                | Condition::ShareMet(_)
                | Condition::UnmetLimit(_)
                | Condition::Answered(_)
        );
        if reads_questions && self.context.scheme.rates_groups() {
            return EvaluatedCondition::new(evaluated.text, None);
        }
        evaluated
    }

    fn measure_value(&self, measure: &MeasureId, node_index: usize) -> Option<&'a MeasureValue> {
        let index = self.context.scheme.index_of(measure.as_str())?;
        self.context.measure_values.get(index)?.get(&node_index)
    }

    fn measure_title(&self, measure: &MeasureId) -> String {
        let found = self.context.scheme.index_of(measure.as_str());
        let found = found.and_then(|it| self.context.scheme.measure_at(it));
        found.map_or_else(|| measure.to_string(), |it| measure_title(self.flat().pack, it))
    }

    /// Returns whether a condition without applicable inputs holds. The ladder's setting `empty`
    /// decides; without it, such a condition is undetermined.
    fn result_without_inputs(&self) -> Option<bool> {
        self.ladder.empty.map(|it| it == EmptyConditionResult::Pass)
    }

    /// Returns the value of a measure at this node, or the consequences of its absence.
    fn value_or_missing(&self, measure: &MeasureId) -> Result<Exact, MissingValue> {
        let missing = |holds, why: &Clause, nothing_applies| {
            let why = Clause::AtPlace(self.measure_title(measure), Some(Box::new(why.clone())));
            Err(MissingValue { holds, why, nothing_applies })
        };
        match self.measure_value(measure, self.node_index) {
            Some(MeasureValue::Value(value)) => Ok(value.clone()),
            Some(MeasureValue::NotApplicable(why)) => {
                missing(self.result_without_inputs(), why, true)
            }
            Some(MeasureValue::Missing(why)) => missing(None, why, false),
            None => missing(None, &Clause::NoValueHere, false),
        }
    }

    fn resolve_limit(&self, limit: &ConditionLimit) -> Result<Exact, MissingValue> {
        match limit {
            ConditionLimit::Number(number) => Ok(number.clone()),
            ConditionLimit::Measure { measure, times } => {
                self.value_or_missing(measure).map(|it| &it * times)
            }
        }
    }

    /// Evaluates the condition that a measure at this node is at least `min` and less than `below`.
    /// Both are optional.
    fn evaluate_measure(&self, condition: &MeasureCondition) -> EvaluatedCondition {
        let bound = |limit: &ConditionLimit| match limit {
            ConditionLimit::Number(number) => FigureBound::Number(number.clone()),
            ConditionLimit::Measure { measure, times } => {
                FigureBound::Times(times.clone(), self.measure_title(measure))
            }
        };
        let [min, below] = [&condition.min, &condition.below].map(|it| it.as_ref().map(bound));
        let text =
            ConditionText::Figure { title: self.measure_title(&condition.measure), min, below };
        let value = match self.value_or_missing(&condition.measure) {
            Ok(value) => value,
            Err(missing) => return EvaluatedCondition::missing_value(text, missing),
        };
        let mut holds = true;
        let mut shown_limit = None;
        let mut missing_limit = None;
        for (limit, is_min) in [(&condition.min, true), (&condition.below, false)] {
            let Some(limit) = limit else { continue };
            match self.resolve_limit(limit) {
                Ok(limit) => {
                    let is_within = if is_min { value >= limit } else { value < limit };
                    // Only one limit is shown: the first one that is violated, or else the first
                    // one.
                    if shown_limit.is_none() || (holds && !is_within) {
                        shown_limit = Some(limit);
                    }
                    holds &= is_within;
                }
                Err(missing) => missing_limit = missing_limit.or(Some(missing)),
            }
        }
        // A limit without a value only matters if the other limit isn't violated.
        if let Some(missing) = missing_limit.filter(|_| holds) {
            return EvaluatedCondition::missing_value(text, missing);
        }
        let mut details = Vec::new();
        if !holds && condition.min.is_some() {
            details.extend(self.unfulfilled_questions(condition));
            details.extend(self.questions_below_minimum(condition).unwrap_or_default());
        }

        let may_still_hold = self.lacks_answers(self.node_index);
        let evaluated = EvaluatedCondition::new(text, Some(holds))
            .with_details(details)
            .with_figures(Some(value), shown_limit);
        EvaluatedCondition { may_still_hold, ..evaluated }
    }

    /// Returns whether answers at or below `node_index` are missing, so that a figure there may
    /// still change.
    fn lacks_answers(&self, node_index: usize) -> bool {
        let items =
            self.context.items.get(self.flat().question_range(node_index)).unwrap_or_default();
        items.iter().any(QuestionItem::may_get_answer)
    }

    /// Lists the unmet and unanswered questions, if the measure of the condition is a share or
    /// count of met questions.
    fn unfulfilled_questions(&self, it: &MeasureCondition) -> Vec<Clause> {
        let scheme = self.context.scheme;
        let Some(index) = scheme.index_of(it.measure.as_str()) else { return Vec::new() };
        let Some(measure) = scheme.measure_at(index) else { return Vec::new() };
        if !matches!(measure.op, Operator::Share | Operator::Count) {
            return Vec::new();
        }
        let mut unfulfilled = UnfulfilledQuestions::default();
        for input in scheme.inputs_of(index, self.node_index) {
            let InputOrigin::Question(position) = input.origin else { continue };
            let Some(node_index) = scheme.flat.questions.get(position) else { continue };
            match self.question_state(*node_index) {
                Some(QuestionState::Value(combined)) => {
                    let is_full = match measure.count {
                        None | Some(CountCriterion::Met) => combined.met == Some(true),
                        Some(CountCriterion::Credit) => combined.credit == Some(Exact::one()),
                    };
                    if !is_full {
                        unfulfilled.unmet.push(*node_index);
                    }
                }
                Some(QuestionState::NotApplicable(_)) => {}
                Some(QuestionState::Blank) | None => unfulfilled.blank.push(*node_index),
            }
        }
        unfulfilled.clauses(self.flat())
    }

    /// Evaluates the condition that a measure is at least `min` at each of its places below this
    /// node, with up to `except` exceptions. An example is “every dimension but one scores at least
    /// 2.6”.
    fn evaluate_each(&self, condition: &EachCondition) -> EvaluatedCondition {
        let title = self.measure_title(&condition.measure);
        let text = ConditionText::Everywhere {
            title,
            min: condition.min.clone(),
            except: condition.except,
        };
        let scheme = self.context.scheme;
        let measure = scheme.index_of(condition.measure.as_str());
        let computed_at = measure.and_then(|it| scheme.measure_at(it)).map(|it| &it.at);
        let nodes =
            computed_at.map_or_else(Vec::new, |it| self.flat().nearest_below(it, self.node_index));
        let mut values = Vec::new();
        let mut missing = Vec::new();
        for node_index in nodes {
            match self.measure_value(&condition.measure, node_index) {
                Some(MeasureValue::Value(value)) => values.push((value.clone(), node_index)),
                Some(MeasureValue::NotApplicable(_)) => {}
                Some(MeasureValue::Missing(why)) => {
                    missing.push(Clause::AtPlace(
                        self.flat().title_at(node_index),
                        Some(Box::new(why.clone())),
                    ));
                }
                None => missing.push(Clause::AtPlace(self.flat().title_at(node_index), None)),
            }
        }
        if values.is_empty() && missing.is_empty() {
            return EvaluatedCondition::without_inputs(text, self.result_without_inputs());
        }
        values.sort();
        let except = usize::try_from(condition.except).unwrap_or(usize::MAX);
        let failures = values.iter().filter(|(value, _)| *value < condition.min);
        let below_limit: Vec<(String, Option<Exact>)> = failures
            .clone()
            .map(|(value, node_index)| (self.flat().title_at(*node_index), Some(value.clone())))
            .collect();
        let fails = below_limit.len() > except;
        // Places without missing answers can't change any more.
        let final_failures = failures.filter(|(_, node_index)| !self.lacks_answers(*node_index));
        let may_still_hold = final_failures.count() <= except;
        if !missing.is_empty() && (!fails || may_still_hold) {
            return EvaluatedCondition::new(text, None).with_details(missing);
        }
        let details = clauses_below(below_limit, Some(&condition.min), missing.len());
        // The `except` lowest values are allowed to be below the limit, so the next one decides.
        let deciding_value = values.get(except).map(|(value, _)| value.clone());
        let evaluated = EvaluatedCondition::new(text, Some(!fails)).with_details(details);
        EvaluatedCondition {
            may_still_hold,
            ..evaluated.with_figures(deciding_value, Some(condition.min.clone()))
        }
    }

    /// Evaluates the condition that a fact, a number entered for the review such as open findings,
    /// is at most `max`.
    fn evaluate_fact(&self, it: &FactCondition) -> EvaluatedCondition {
        let name = it.id.as_str().replace(['-', '_'], " ");
        let text = ConditionText::Fact { name: name.clone(), max: it.max.clone() };
        let Some(found) = self.context.inputs.facts.get(it.id.as_str()) else {
            return EvaluatedCondition::new(text, None).with_detail(Clause::NotCounted(name));
        };
        EvaluatedCondition::new(text, Some(*found <= it.max))
            .with_figures(Some(found.clone()), Some(it.max.clone()))
    }

    fn ladder_evaluation(&self, ladder: usize, node_index: usize) -> Option<&'a LadderEvaluation> {
        self.ladder_evaluations.get(ladder)?.get(&node_index)
    }

    fn find_rung(&self, ladder: &LadderId, rung: &RungId) -> Option<RequiredRung<'a>> {
        let mut ladders = self.flat().pack.ladders.iter().enumerate();
        let (ladder_position, ladder) = ladders.find(|(_, it)| it.id == *ladder)?;
        let rank = ladder.rungs.iter().position(|it| it.id == *rung)?;
        let name = rung_name(self.flat(), ladder.rungs.get(rank)?);
        Some(RequiredRung { ladder, ladder_position, rank, name })
    }

    /// Evaluates the condition that another ladder reaches at least the rung `min` at this node.
    fn evaluate_ladder(&self, it: &LadderCondition) -> EvaluatedCondition {
        let Some(other) = self.find_rung(&it.id, &it.min) else {
            let ladder = it.id.to_string();
            let rung = it.min.to_string();
            return EvaluatedCondition::new(
                ConditionText::UnknownLadder { ladder, rung, everywhere: false },
                None,
            );
        };
        let title = ladder_title(self.flat(), other.ladder);
        let text = ConditionText::Rung { title, rung: other.name.clone() };
        let Some(ladder_evaluation) =
            self.ladder_evaluation(other.ladder_position, self.node_index)
        else {
            return EvaluatedCondition::new(text, None)
                .with_detail(Clause::NoRung(it.min.to_string()));
        };
        let evaluated = match other.is_reached(ladder_evaluation) {
            Ok(holds) => EvaluatedCondition::new(text, Some(holds)),
            Err(why) => EvaluatedCondition::new(text, None).with_detail(why),
        };
        EvaluatedCondition {
            nothing_applies: ladder_evaluation.nothing_applies,
            may_still_hold: ladder_evaluation.may_still_hold,
            ..evaluated
        }
    }

    /// Evaluates the condition that another ladder reaches at least the rung `min` at each of its
    /// places below this node. Places where nothing applies are left out.
    fn evaluate_each_ladder(&self, it: &EachLadderCondition) -> EvaluatedCondition {
        let Some(other) = self.find_rung(&it.ladder, &it.min) else {
            let ladder = it.ladder.to_string();
            let rung = it.min.to_string();
            return EvaluatedCondition::new(
                ConditionText::UnknownLadder { ladder, rung, everywhere: true },
                None,
            );
        };
        let title = ladder_title(self.flat(), other.ladder);
        let text = ConditionText::RungEverywhere { title, rung: other.name.clone() };
        let mut below_limit = Vec::new();
        let mut undetermined = Vec::new();
        let mut applicable = 0_usize;
        let mut may_still_hold = true;
        for node_index in self.flat().nearest_below(&other.ladder.at, self.node_index) {
            let name = || self.flat().title_at(node_index);
            let Some(ladder_evaluation) = self.ladder_evaluation(other.ladder_position, node_index)
            else {
                undetermined.push(Clause::AtPlace(name(), Some(Box::new(Clause::NoValue))));
                continue;
            };
            if ladder_evaluation.nothing_applies {
                continue;
            }
            applicable += 1;
            match other.is_reached(ladder_evaluation) {
                Ok(true) => {}
                Ok(false) => {
                    below_limit.push((name(), None));
                    may_still_hold &= ladder_evaluation.may_still_hold;
                }
                Err(why) => undetermined.push(Clause::AtPlace(name(), Some(Box::new(why)))),
            }
        }
        if applicable == 0 && undetermined.is_empty() {
            return EvaluatedCondition::without_inputs(text, self.result_without_inputs());
        }
        if may_still_hold && !undetermined.is_empty() {
            return EvaluatedCondition::new(text, None).with_details(undetermined);
        }
        let holds = Some(below_limit.is_empty());
        let evaluated = EvaluatedCondition::new(text, holds).with_details(clauses_below(
            below_limit,
            None,
            undetermined.len(),
        ));
        EvaluatedCondition { may_still_hold, ..evaluated }
    }

    fn evaluate_any_of(&self, inner: &[Condition]) -> EvaluatedCondition {
        let conditions: Vec<EvaluatedCondition> =
            inner.iter().map(|it| self.evaluate_condition(it)).collect();
        let text = ConditionText::AnyOf(conditions.iter().map(|it| it.text.clone()).collect());
        let holds = if conditions.iter().any(|it| it.holds == Some(true)) {
            Some(true)
        } else if conditions.iter().any(|it| it.holds.is_none()) {
            None
        } else {
            Some(false)
        };
        let may_still_hold = !conditions.iter().all(EvaluatedCondition::fails_for_good);
        let nothing_applies = conditions.iter().all(|it| it.nothing_applies);
        let details = conditions.iter().flat_map(|it| it.detail.iter().cloned()).collect();
        EvaluatedCondition {
            may_still_hold,
            nothing_applies,
            ..EvaluatedCondition::new(text, holds).with_details(details)
        }
    }
}

/// A rung of another ladder that a condition requires.
struct RequiredRung<'a> {
    ladder: &'a Ladder,
    /// Position of the ladder in the framework.
    ladder_position: usize,
    /// Position of the rung on the ladder.
    rank: usize,
    name: String,
}

impl RequiredRung<'_> {
    /// Returns whether the ladder reaches at least this rung, or why that can't be determined.
    fn is_reached(&self, ladder_evaluation: &LadderEvaluation) -> Result<bool, Clause> {
        reaches_rung(self.ladder.mode, &ladder_evaluation.rungs, self.rank)
            .map_err(|it| ladder_evaluation.undetermined_reason(it))
    }
}

/// Returns whether all conditions hold; `None` if one is undetermined and none fails for good.
///
/// So a condition that only fails for now doesn't fail a rung that is undetermined anyway.
/// Otherwise missing answers would look like a low tier. An unrated essential only matters if all
/// other conditions hold.
fn all_hold(conditions: &[EvaluatedCondition]) -> Option<bool> {
    let lacks_figure = |it: &EvaluatedCondition| {
        it.holds.is_none() && !matches!(it.text, ConditionText::Essentials(_))
    };
    let fails = conditions.iter().any(|it| it.holds == Some(false));
    if conditions.iter().any(EvaluatedCondition::fails_for_good)
        || (fails && !conditions.iter().any(lacks_figure))
    {
        Some(false)
    } else if conditions.iter().any(|it| it.holds.is_none()) {
        None
    } else {
        Some(true)
    }
}

/// Lists the nodes below a limit, and the number of nodes without a value.
fn clauses_below(
    places: Vec<(String, Option<Exact>)>,
    limit: Option<&Exact>,
    missing: usize,
) -> Vec<Clause> {
    if places.is_empty() {
        return Vec::new();
    }
    let without_value = (missing > 0).then_some(Clause::PlacesWithoutValue(missing));
    let limit = limit.cloned();
    std::iter::once(Clause::Below { places, limit }).chain(without_value).collect()
}
