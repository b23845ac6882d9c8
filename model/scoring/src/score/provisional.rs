//! Provisional results: the range of every measure and ladder while answers are missing.
//!
//! **Invariant:** whatever the missing answers will be, the final value lies within its range. A
//! range may be wider than necessary, but never narrower.
//!
//! The range of a measure is computed in three steps:
//! 1. [`PossibleInput`]: the numbers that an input may have.
//! 2. [`ResolvedInput`]: the same after the measure's policies for missing and inapplicable inputs.
//! 3. [`ValueRange`]: the lowest and highest value that the operator makes of them.
//!
//! The *full range* of a measure, in contrast, ignores the answers so far. On a scale from 1 to 5,
//! the mean of two questions has the full range 1 to 5. Once one of them is answered with 3, its
//! provisional range is 2 to 4.
//!
//! An input *drops out* if it turns out not to count, for example because it doesn't apply. A
//! question *awaits a dependency* if an unanswered question decides whether it is asked at all.

mod range;
mod rungs;

use std::collections::BTreeMap;

use muster_base::exact::{Exact, median};

use super::{
    evaluation::{Evaluation, EvaluationContext},
    measure::{
        CountedNumber, MeasureRanges, answer_number, apply_operator, best_number,
        blank_replacement, cap_and_normalise, input_range, rescale_value, round_value,
        worst_number,
    },
    measure_inputs::{InputOrigin, MeasureInput, ScoringScheme},
    respondents::{CombinedValue, QuestionState},
};
use crate::framework::{BlankPolicy, Measure, NaPolicy, Operator, Permission};
pub(crate) use range::ProvisionalRange;

/// Possible values of a measure at a node.
#[derive(Debug, Clone)]
struct ValueRange {
    /// Lowest and highest value; `None` if it can't have a value.
    range: Option<(Exact, Exact)>,
    /// Whether it may turn out to have no applicable inputs.
    may_not_apply: bool,
    /// Whether it may have no value although all questions are answered.
    may_be_missing: bool,
}

/// Ranges by measure, then by node.
type ValueRanges = Vec<BTreeMap<usize, ValueRange>>;

/// Lowest and highest number of an input.
struct InputSpan {
    low: Exact,
    high: Exact,
    weight: Exact,
    /// Maturity level to which the framework assigns the question, for the operator `stack`.
    level: Option<u32>,
    /// Whether the input may turn out not to count.
    may_drop_out: bool,
}

/// Returns the lowest and highest value that each measure can ever have, whatever is answered.
pub(crate) fn full_ranges(scheme: &ScoringScheme<'_>) -> MeasureRanges {
    let mut ranges: MeasureRanges = Vec::new();
    let nodes_upwards = scheme.flat.nodes_upwards();
    for (index, inputs_by_node) in scheme.measure_inputs.iter().enumerate() {
        ranges.push(BTreeMap::new());
        let Some(measure) = scheme.measure_at(index) else { continue };
        for node_index in nodes_upwards.iter().copied().filter(|it| inputs_by_node.contains_key(it))
        {
            let spans = scheme.inputs_of(index, node_index).iter().filter_map(|it| {
                let (low, high) = input_range(scheme, &ranges, measure, it.origin, None)?;
                Some(input_span(scheme, it, low, high, InputPresence::Required))
            });
            let spans: Vec<InputSpan> = spans.collect();
            let value_range = range_of_spans(scheme, measure, &spans);
            if let (Some(range), Some(by_node)) = (value_range.range, ranges.get_mut(index)) {
                by_node.insert(node_index, range);
            }
        }
    }
    ranges
}

/// Whether an input is sure to count.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum InputPresence {
    /// It counts.
    Required,
    /// It may turn out not to count.
    Optional,
}

/// One end of a range.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum RangeEnd {
    Low,
    High,
}

impl RangeEnd {
    fn opposite(self) -> Self {
        match self {
            Self::Low => Self::High,
            Self::High => Self::Low,
        }
    }

    /// Returns this end of `span`.
    fn bound_of(self, span: &InputSpan) -> Exact {
        match self {
            Self::Low => span.low.clone(),
            Self::High => span.high.clone(),
        }
    }
}

fn input_span(
    scheme: &ScoringScheme<'_>,
    input: &MeasureInput,
    low: Exact,
    high: Exact,
    presence: InputPresence,
) -> InputSpan {
    let level = match input.origin {
        InputOrigin::Question(position) => {
            let node_index = scheme.flat.questions.get(position);
            node_index.and_then(|it| scheme.flat.node(*it)).and_then(|it| it.level)
        }
        InputOrigin::Measure(..) => None,
    };
    InputSpan {
        low,
        high,
        weight: input.weight.clone(),
        level,
        may_drop_out: presence == InputPresence::Optional,
    }
}

/// Data that ranges are computed from.
#[derive(Debug, Clone, Copy)]
struct RangeContext<'a> {
    context: EvaluationContext<'a>,
    evaluation: &'a Evaluation,
}

/// Possible values of an input, before the measure's policies.
#[derive(Default)]
struct PossibleInput {
    /// Lowest and highest number, if it can have one.
    range: Option<(Exact, Exact)>,
    /// Whether it may turn out not to apply.
    may_drop_out: bool,
    /// Whether it may have no value although all questions are answered.
    may_be_missing: bool,
}

/// Possible values of an input, after the measure's policies.
struct ResolvedInput {
    /// Numbers that it may have; `None` if it can't have one.
    span: Option<InputSpan>,
    /// Whether it may turn out not to count.
    may_drop_out: bool,
    /// Whether it may leave the measure without a value.
    may_be_missing: bool,
}

impl RangeContext<'_> {
    /// Recomputes the range of every measure at the nodes of `path`, which lists lower nodes first.
    fn update_ranges(self, path: &[usize], value_ranges: &mut ValueRanges) {
        let scheme = self.context.scheme;
        for (index, inputs_by_node) in scheme.measure_inputs.iter().enumerate() {
            let Some(measure) = scheme.measure_at(index) else { continue };
            for node_index in path.iter().filter(|it| inputs_by_node.contains_key(it)) {
                let value_range = self.provisional_range(
                    measure,
                    scheme.inputs_of(index, *node_index),
                    value_ranges,
                );
                if let Some(by_node) = value_ranges.get_mut(index) {
                    by_node.insert(*node_index, value_range);
                }
            }
        }
    }

    /// Returns the values that `measure` may still have, given the answers so far.
    fn provisional_range(
        self,
        measure: &Measure,
        inputs: &[MeasureInput],
        value_ranges: &ValueRanges,
    ) -> ValueRange {
        let mut spans = Vec::new();
        let mut has_no_value = false;
        let mut may_be_missing = false;
        for input in inputs {
            let resolved = self.resolve_input(measure, input, value_ranges);
            has_no_value |= resolved.span.is_none() && !resolved.may_drop_out;
            may_be_missing |= resolved.may_be_missing;
            spans.extend(resolved.span);
        }
        if has_no_value {
            ValueRange { range: None, may_not_apply: false, may_be_missing: true }
        } else {
            ValueRange { may_be_missing, ..range_of_spans(self.context.scheme, measure, &spans) }
        }
    }

    /// Returns the numbers that an input may have after the measure's policies. If it may turn out
    /// inapplicable or missing, the number that the policy then substitutes widens its span.
    fn resolve_input(
        self,
        measure: &Measure,
        input: &MeasureInput,
        value_ranges: &ValueRanges,
    ) -> ResolvedInput {
        let scheme = self.context.scheme;
        let target = match input.origin {
            InputOrigin::Question(position) => {
                self.evaluation.items.get(position).and_then(|it| it.target.as_ref())
            }
            InputOrigin::Measure(..) => None,
        };
        let target_value = target.and_then(|it| it.value.as_ref());
        let range = input_range(scheme, self.context.ranges, measure, input.origin, target_value);
        let possible = match input.origin {
            InputOrigin::Question(position) => {
                self.possible_question_input(measure, position, range.as_ref(), target)
            }
            InputOrigin::Measure(other, node_index) => {
                self.possible_measure_input(measure, other, node_index, value_ranges)
            }
        };
        let mut numbers: Vec<Exact> =
            possible.range.into_iter().flat_map(|(low, high)| [low, high]).collect();
        let mut may_drop_out = false;
        let mut may_be_missing = false;
        let mut add_number = |number: Option<Exact>| match number {
            Some(number) => numbers.push(number),
            None => may_be_missing = true,
        };
        if possible.may_drop_out {
            match measure.na {
                Some(NaPolicy::AsMet) => add_number(best_number(measure, range.clone())),
                Some(NaPolicy::Worst) => add_number(worst_number(measure, range.clone())),
                Some(NaPolicy::AsTarget) => {
                    let transform = |it| answer_number(scheme, measure, input.origin, it, Some(it));
                    add_number(target.and_then(transform));
                }
                Some(NaPolicy::Block) => add_number(None),
                Some(NaPolicy::Exclude) | None => may_drop_out = true,
            }
        }
        if possible.may_be_missing {
            match &measure.blank {
                Some(BlankPolicy::Worst) => add_number(worst_number(measure, range)),
                Some(BlankPolicy::WorstOnceBegun) => {
                    add_number(worst_number(measure, range));
                    may_be_missing = true;
                }
                Some(BlankPolicy::Value(value)) => {
                    add_number(blank_replacement(scheme, measure, input.origin, value));
                }
                Some(BlankPolicy::SkipUpTo(_)) => {
                    add_number(None);
                    may_drop_out = true;
                }
                Some(BlankPolicy::Skip) => may_drop_out = true,
                Some(BlankPolicy::Block) | None => add_number(None),
            }
        }
        let presence = if may_drop_out { InputPresence::Optional } else { InputPresence::Required };
        let range = numbers.iter().min().cloned().zip(numbers.iter().max().cloned());
        let span = range.map(|(low, high)| input_span(scheme, input, low, high, presence));
        ResolvedInput { span, may_drop_out, may_be_missing }
    }

    /// Returns the numbers that a question may have: that of its answer, or its whole `range` if it
    /// has none yet.
    fn possible_question_input(
        self,
        measure: &Measure,
        position: usize,
        range: Option<&(Exact, Exact)>,
        target: Option<&CombinedValue>,
    ) -> PossibleInput {
        let Some(item) = self.evaluation.items.get(position) else {
            return PossibleInput { may_be_missing: true, ..PossibleInput::default() };
        };
        let awaits_dependency = item.awaits_dependency;
        match &item.state {
            QuestionState::Value(combined) => {
                let origin = InputOrigin::Question(position);
                let number = answer_number(self.context.scheme, measure, origin, combined, target);
                let may_be_missing = number.is_none();
                PossibleInput {
                    range: number.map(|it| (it.clone(), it)),
                    may_drop_out: awaits_dependency,
                    may_be_missing,
                }
            }
            QuestionState::NotApplicable(_) if !awaits_dependency => {
                PossibleInput { may_drop_out: true, ..PossibleInput::default() }
            }
            QuestionState::NotApplicable(_) | QuestionState::Blank => {
                let scale = self.context.scheme.flat.questions.get(position);
                let scale = scale.and_then(|it| self.context.scheme.flat.scale_at(*it));
                let allows_na = scale.is_some_and(|it| it.scale.na == Permission::Allow);
                PossibleInput {
                    range: range.cloned(),
                    may_drop_out: awaits_dependency || allows_na,
                    may_be_missing: range.is_none(),
                }
            }
        }
    }

    fn possible_measure_input(
        self,
        measure: &Measure,
        other: usize,
        node_index: usize,
        value_ranges: &ValueRanges,
    ) -> PossibleInput {
        let Some(value_range) = value_ranges.get(other).and_then(|it| it.get(&node_index)) else {
            return PossibleInput { may_be_missing: true, ..PossibleInput::default() };
        };
        let full_range = self.context.ranges.get(other).and_then(|it| it.get(&node_index));
        let transform = |it: &Exact| cap_and_normalise(measure, it, full_range, None);
        let range = value_range.range.as_ref();
        let range = range.and_then(|(low, high)| transform(low).zip(transform(high)));
        let may_be_missing =
            value_range.may_be_missing || (range.is_none() && value_range.range.is_some());
        PossibleInput { range, may_drop_out: value_range.may_not_apply, may_be_missing }
    }
}

/// Returns the range of a measure from the spans of its inputs.
fn range_of_spans(
    scheme: &ScoringScheme<'_>,
    measure: &Measure,
    spans: &[InputSpan],
) -> ValueRange {
    let may_not_apply = spans.iter().all(|it| it.may_drop_out);
    let bound = |end: RangeEnd| -> Option<Exact> {
        // A negative factor swaps lowest and highest.
        let is_reversed = measure.times.as_ref().is_some_and(Exact::is_negative);
        let number =
            extreme_result(measure, spans, if is_reversed { end.opposite() } else { end })?;
        Some(round_value(measure, rescale_value(scheme, measure, number)?))
    };
    let range = bound(RangeEnd::Low)
        .zip(bound(RangeEnd::High))
        .filter(|(low, high)| low.is_manageable() && high.is_manageable());
    ValueRange { range, may_not_apply, may_be_missing: false }
}

/// Returns the lowest or highest result of the operator.
fn extreme_result(measure: &Measure, spans: &[InputSpan], end: RangeEnd) -> Option<Exact> {
    let is_low = end == RangeEnd::Low;
    let bound = |it: &InputSpan| end.bound_of(it);
    let used = |it: &InputSpan| CountedNumber {
        number: bound(it),
        weight: it.weight.clone(),
        level: it.level,
    };
    match measure.op {
        Operator::Mean | Operator::Share => extreme_average(spans, end, AverageKind::Mean),
        Operator::Median => extreme_average(spans, end, AverageKind::Median),
        Operator::Min | Operator::Max => {
            let required = || spans.iter().filter(|it| !it.may_drop_out);
            let is_min = measure.op == Operator::Min;
            let has_required = required().next().is_some();
            // More inputs can only lower a minimum. So the lowest minimum includes the optional
            // inputs, and the highest minimum leaves them out. If all inputs are optional, the
            // highest minimum is reached when only the highest input remains. For a maximum, it is
            // the other way round.
            let includes_optional = is_min == is_low;
            let takes_min = if includes_optional || has_required { is_min } else { !is_min };
            let candidates: Vec<Exact> = if includes_optional || !has_required {
                spans.iter().map(bound).collect()
            } else {
                required().map(bound).collect()
            };
            if takes_min { candidates.into_iter().min() } else { candidates.into_iter().max() }
        }
        Operator::Sum | Operator::Count => {
            // An optional input is included only if it moves the sum towards `end`.
            let counts = |it: &InputSpan| {
                let number = bound(it);
                !it.may_drop_out
                    || if is_low { number.is_negative() } else { !number.is_negative() }
            };
            let numbers: Vec<CountedNumber> =
                spans.iter().filter(|it| counts(it)).map(used).collect();
            apply_operator(measure, &numbers)
        }
        Operator::Deduct => {
            // The lowest result comes from the highest deductions.
            let deductions = spans.iter().filter(|it| is_low || !it.may_drop_out);
            let number = |it: &InputSpan| if is_low { it.high.clone() } else { it.low.clone() };
            let numbers: Vec<CountedNumber> = deductions
                .map(|it| CountedNumber {
                    number: number(it),
                    weight: it.weight.clone(),
                    level: it.level,
                })
                .collect();
            apply_operator(measure, &numbers)
        }
        Operator::Stack => {
            // An optional input counts as fully unmet or fully met. Without it, the result lies
            // between the two.
            let extreme = if is_low { Exact::zero() } else { Exact::one() };
            let number = |it: &InputSpan| if it.may_drop_out { extreme.clone() } else { bound(it) };
            let numbers: Vec<CountedNumber> =
                spans.iter().map(|it| CountedNumber { number: number(it), ..used(it) }).collect();
            apply_operator(measure, &numbers)
        }
    }
}

#[derive(Clone, Copy)]
enum AverageKind {
    Mean,
    Median,
}

/// Averages the required numbers, and adds optional ones as long as they move the average towards
/// `end`.
fn extreme_average(spans: &[InputSpan], end: RangeEnd, average: AverageKind) -> Option<Exact> {
    let is_low = end == RangeEnd::Low;
    let mut included = IncludedNumbers::default();
    let mut optional: Vec<(Exact, &Exact)> = Vec::new();
    for it in spans {
        if it.may_drop_out {
            optional.push((end.bound_of(it), &it.weight));
        } else {
            included.add_number(end.bound_of(it), &it.weight);
        }
    }
    optional.sort();
    if !is_low {
        optional.reverse();
    }
    let mut extreme = included.average(average);
    for (number, weight) in optional {
        let improves = match &extreme {
            None => true,
            Some(extreme) => {
                if is_low {
                    number < *extreme
                } else {
                    number > *extreme
                }
            }
        };
        if !improves {
            break;
        }
        included.add_number(number, weight);
        extreme = included.average(average).or(extreme);
    }
    extreme
}

/// Numbers of an average.
#[derive(Default)]
struct IncludedNumbers {
    numbers: Vec<Exact>,
    /// Weighted sum, and sum of the weights.
    sum: Option<(Exact, Exact)>,
}

impl IncludedNumbers {
    fn add_number(&mut self, number: Exact, weight: &Exact) {
        let (sum, weights) = self.sum.take().unwrap_or_else(|| (Exact::zero(), Exact::zero()));
        self.sum = Some((&sum + &(&number * weight), &weights + weight));
        let position = self.numbers.partition_point(|it| *it < number);
        self.numbers.insert(position, number);
    }

    fn average(&self, average: AverageKind) -> Option<Exact> {
        match average {
            AverageKind::Mean => {
                self.sum.as_ref().and_then(|(sum, weights)| sum.checked_div(weights))
            }
            AverageKind::Median => median(&self.numbers),
        }
    }
}
