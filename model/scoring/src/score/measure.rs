//! Second stage of scoring: measures. These are figures computed from the values of questions or
//! from other measures.
//!
//! An *item* (`QuestionItem`) is a question with the combined value of its answers. The *policies*
//! of a measure say how missing (`blank`) and “not applicable” (`na`) inputs count; see
//! `framework/rules/measures.rs`.
//!
//! A measure is computed at one node of the framework in four steps:
//! 1. Each input, a question or the value of a measure, becomes a number.
//! 2. The policies skip or replace inputs without a number, or leave the measure without a value.
//! 3. The operator, such as mean or sum, combines the numbers.
//! 4. The result is rescaled, capped and rounded.

use std::collections::BTreeMap;

use muster_base::exact::{Exact, median};

use super::{
    explanation::{Clause, MeasureRule},
    group_scores,
    measure_inputs::{InputOrigin, MeasureInput, ScoringScheme},
    respondents::{CombinedValue, QuestionItem, QuestionState},
};
use crate::framework::{
    BlankPolicy, CountCriterion, Measure, NaPolicy, Node, Operator, OptionField, Pack, RoundMode,
    RoundingRule, WeightSource,
};

/// Value of a measure at a node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum MeasureValue {
    Value(Exact),
    /// No applicable input.
    NotApplicable(Clause),
    /// An input is missing.
    Missing(Clause),
}

impl MeasureValue {
    pub(crate) fn value(&self) -> Option<&Exact> {
        if let Self::Value(value) = self { Some(value) } else { None }
    }
}

/// Values by measure, then by node.
pub(crate) type MeasureValues = Vec<BTreeMap<usize, MeasureValue>>;

/// Lowest and highest value that any answers could give, by measure and node.
pub(crate) type MeasureRanges = Vec<BTreeMap<usize, (Exact, Exact)>>;

/// A measure at a node, with its inputs.
#[derive(Debug)]
pub(crate) struct ComputedMeasure {
    pub(crate) measure_value: MeasureValue,
    pub(crate) used: Vec<(InputOrigin, Exact)>,
    pub(crate) excluded: Vec<(InputOrigin, Clause)>,
    pub(crate) missing: Vec<InputOrigin>,
}

/// Data that measures are computed from.
#[derive(Debug, Clone, Copy)]
pub(crate) struct MeasureContext<'a> {
    pub(crate) scheme: &'a ScoringScheme<'a>,
    pub(crate) items: &'a [QuestionItem],
    pub(crate) ranges: &'a MeasureRanges,
}

/// An input of a measure as a number.
struct InputNumber {
    origin: InputOrigin,
    weight: Exact,
    level: Option<u32>,
    value: InputValue,
}

enum InputValue {
    Number(Exact),
    NotApplicable(Clause),
    Blank,
}

/// Inputs of a measure, classified by its policies as used, excluded or missing.
struct ClassifiedInputs {
    /// The lists of inputs that explain the result. Its value is set after all inputs are
    /// classified.
    computed: ComputedMeasure,
    /// The numbers of `computed.used`, in the form that the operator needs.
    used: Vec<CountedNumber>,
    /// Whether an input has no number and may not be skipped, which leaves the measure without a
    /// value.
    is_blocked: bool,
    /// Names of inputs that don't apply and therefore leave the measure without a value.
    blocking_names: Vec<String>,
}

/// A number that the operator uses.
pub(crate) struct CountedNumber {
    pub(crate) number: Exact,
    pub(crate) weight: Exact,
    /// Maturity level to which the framework assigns the question, for `stack`. It isn't the level
    /// of the answer.
    pub(crate) level: Option<u32>,
}

impl<'a> MeasureContext<'a> {
    /// Computes one measure at one node.
    pub(crate) fn compute_measure(
        self,
        index: usize,
        node_index: usize,
        measure_values: &MeasureValues,
    ) -> ComputedMeasure {
        let Some(measure) = self.scheme.measure_at(index) else { return empty_measure() };
        if self.scheme.rates_groups() {
            let measure_value =
                group_scores::measure_value(self.scheme, self.ranges, index, node_index);
            return ComputedMeasure { measure_value, ..empty_measure() };
        }
        let inputs = self.scheme.inputs_of(index, node_index).iter();
        self.apply_policies(measure, inputs.map(|it| self.read_input(measure, it, measure_values)))
    }

    /// Applies the policies for missing and “not applicable” inputs, then the operator.
    fn apply_policies(
        self,
        measure: &Measure,
        numbers: impl ExactSizeIterator<Item = InputNumber>,
    ) -> ComputedMeasure {
        let total = numbers.len();
        let computed = empty_measure();
        let used = Vec::new();
        let blocking_names = Vec::new();
        let mut classified = ClassifiedInputs { computed, used, is_blocked: false, blocking_names };
        for number in numbers {
            self.classify_input(measure, number, &mut classified);
        }
        let ClassifiedInputs { mut computed, used, mut is_blocked, blocking_names } = classified;
        if let Some(BlankPolicy::SkipUpTo(max_share)) = &measure.blank {
            let applicable = Exact::count(total - computed.excluded.len());
            let share = Exact::count(computed.missing.len()).checked_div(&applicable);
            is_blocked |= share.is_some_and(|it| it > *max_share);
        }
        // `WorstOnceBegun` counts missing inputs as the worst answer, but only once at least one
        // input has an answer.
        let needs_first_answer = measure.blank == Some(BlankPolicy::WorstOnceBegun) && total > 0;
        let is_unanswered = (needs_first_answer && computed.missing.len() == total)
            || (!is_blocked && used.is_empty() && !computed.missing.is_empty());
        computed.measure_value = if !blocking_names.is_empty() {
            MeasureValue::Missing(Clause::NotApplicable(blocking_names))
        } else if is_unanswered {
            MeasureValue::Missing(Clause::NothingAnswered)
        } else if is_blocked {
            MeasureValue::Missing(missing_inputs(self.scheme, &computed.missing, total))
        } else if used.is_empty() && total > 0 {
            MeasureValue::NotApplicable(Clause::NothingApplies)
        } else {
            value_from_numbers(self.scheme, measure, &used, &computed.missing)
        };
        computed
    }

    /// Classifies an input by the measure's policies, and adds it to `classified`.
    fn classify_input(
        self,
        measure: &Measure,
        input: InputNumber,
        classified: &mut ClassifiedInputs,
    ) {
        let scheme = self.scheme;
        let origin = input.origin;
        let target = self.target_value(origin);
        let range = || {
            let target = target.and_then(|it| it.value.as_ref());
            input_range(scheme, self.ranges, measure, origin, target)
        };
        let number = match input.value {
            InputValue::Number(number) => Some(number),
            InputValue::NotApplicable(why) => match measure.na {
                Some(NaPolicy::AsMet) => best_number(measure, range()),
                Some(NaPolicy::Worst) => worst_number(measure, range()),
                Some(NaPolicy::AsTarget) => {
                    target.and_then(|it| answer_number(scheme, measure, origin, it, Some(it)))
                }
                Some(NaPolicy::Block) => {
                    return classified.blocking_names.push(input_name(scheme, origin));
                }
                Some(NaPolicy::Exclude) | None => {
                    return classified.computed.excluded.push((origin, why));
                }
            },
            InputValue::Blank => {
                classified.computed.missing.push(origin);
                match &measure.blank {
                    Some(BlankPolicy::Worst | BlankPolicy::WorstOnceBegun) => {
                        worst_number(measure, range())
                    }
                    Some(BlankPolicy::Value(value)) => {
                        blank_replacement(scheme, measure, origin, value)
                    }
                    Some(BlankPolicy::Skip | BlankPolicy::SkipUpTo(_)) => return,
                    Some(BlankPolicy::Block) | None => None,
                }
            }
        };
        match number {
            Some(number) => {
                classified.computed.used.push((origin, number.clone()));
                classified.used.push(CountedNumber {
                    number,
                    weight: input.weight,
                    level: input.level,
                });
            }
            None => classified.is_blocked = true,
        }
    }

    fn read_input(
        self,
        measure: &Measure,
        input: &MeasureInput,
        measure_values: &MeasureValues,
    ) -> InputNumber {
        let (value, level) = match input.origin {
            InputOrigin::Question(position) => {
                let value = match self.items.get(position).map(|it| &it.state) {
                    Some(QuestionState::Value(combined)) => {
                        let target = self.target_value(input.origin);
                        let number =
                            answer_number(self.scheme, measure, input.origin, combined, target);
                        number.map_or(InputValue::Blank, InputValue::Number)
                    }
                    Some(QuestionState::NotApplicable(why)) => {
                        InputValue::NotApplicable(Clause::Source(*why))
                    }
                    Some(QuestionState::Blank) | None => InputValue::Blank,
                };
                (value, question_node(self.scheme, position).and_then(|it| it.level))
            }
            InputOrigin::Measure(other, node_index) => {
                let value = match measure_values.get(other).and_then(|it| it.get(&node_index)) {
                    Some(MeasureValue::Value(value)) => {
                        let range = self.ranges.get(other).and_then(|it| it.get(&node_index));
                        cap_and_normalise(measure, value, range, None)
                            .map_or(InputValue::Blank, InputValue::Number)
                    }
                    Some(MeasureValue::NotApplicable(why)) => {
                        InputValue::NotApplicable(why.clone())
                    }
                    Some(MeasureValue::Missing(_)) | None => InputValue::Blank,
                };
                (value, None)
            }
        };
        InputNumber { origin: input.origin, weight: input.weight.clone(), level, value }
    }

    fn target_value(self, origin: InputOrigin) -> Option<&'a CombinedValue> {
        match origin {
            InputOrigin::Question(position) => self.items.get(position)?.target.as_ref(),
            InputOrigin::Measure(..) => None,
        }
    }
}

/// Returns a question by its position among all questions.
fn question_node<'a>(scheme: &ScoringScheme<'a>, position: usize) -> Option<&'a Node> {
    scheme.flat.node(*scheme.flat.questions.get(position)?)
}

/// Returns the number that a measure uses for an answer. With `cap: target`, it is at most the
/// value of `target`.
///
/// For `deduct`, it is the points that the answer loses. For operators that count, it is 1 for met
/// and 0 for unmet, or the credit. For the others, the measure's `field` chooses the number; the
/// default is the value of the option.
pub(crate) fn answer_number(
    scheme: &ScoringScheme<'_>,
    measure: &Measure,
    origin: InputOrigin,
    combined: &CombinedValue,
    target: Option<&CombinedValue>,
) -> Option<Exact> {
    let InputOrigin::Question(position) = origin else { return None };
    let node = question_node(scheme, position)?;
    let as_number = |met: bool| if met { Exact::one() } else { Exact::zero() };
    match measure.op {
        Operator::Deduct => {
            let scale = scheme.flat.scales.get(node.scale.as_ref()?.as_str())?.scale;
            let partial = measure.partial_option.as_ref();
            let is_partial =
                scale.options.get(combined.option).is_some_and(|it| Some(&it.id) == partial);
            let points = node.points.clone()?;
            if combined.met? {
                Some(Exact::zero())
            } else if is_partial {
                Some(node.points_partial.clone().unwrap_or(points))
            } else {
                Some(points)
            }
        }
        Operator::Share | Operator::Count | Operator::Stack => match measure.count {
            None | Some(CountCriterion::Met) => combined.met.map(as_number),
            Some(CountCriterion::Credit) => combined.credit.clone(),
        },
        Operator::Mean | Operator::Sum | Operator::Min | Operator::Max | Operator::Median => {
            match measure.field {
                Some(OptionField::Met) => combined.met.map(as_number),
                Some(OptionField::Credit) => combined.credit.clone(),
                Some(OptionField::Value) | None => {
                    if !measure.normalise && measure.cap.is_none() {
                        return combined.value.clone();
                    }
                    let scale = scheme.flat.scales.get(node.scale.as_ref()?.as_str())?;
                    let range = scale.low.clone().zip(scale.high.clone());
                    let target = target.and_then(|it| it.value.as_ref());
                    cap_and_normalise(measure, combined.value.as_ref()?, range.as_ref(), target)
                }
            }
        }
    }
}

/// Applies the measure's `cap` to a value, and maps it from `range` onto 0 to 1 if the measure has
/// `normalise`.
pub(crate) fn cap_and_normalise(
    measure: &Measure,
    value: &Exact,
    range: Option<&(Exact, Exact)>,
    target: Option<&Exact>,
) -> Option<Exact> {
    let cap = measure.cap.as_ref().and_then(|it| match it.as_str() {
        "target" => target.cloned(),
        number => number.parse::<Exact>().ok(),
    });
    let value = match cap {
        Some(cap) if cap < *value => cap,
        Some(_) | None => value.clone(),
    };
    if !measure.normalise {
        return Some(value);
    }
    let (low, high) = range?;
    (&value - low).checked_div(&(high - low))
}

/// Returns the lowest and highest number that an input could have.
pub(crate) fn input_range(
    scheme: &ScoringScheme<'_>,
    ranges: &MeasureRanges,
    measure: &Measure,
    origin: InputOrigin,
    target: Option<&Exact>,
) -> Option<(Exact, Exact)> {
    match origin {
        InputOrigin::Question(position) => {
            let node = question_node(scheme, position)?;
            if measure.op == Operator::Deduct {
                return Some((Exact::zero(), node.points.clone()?));
            }
            let counts_met =
                matches!(measure.op, Operator::Share | Operator::Count | Operator::Stack);
            if counts_met || !uses_values(measure) {
                return Some((Exact::zero(), Exact::one()));
            }
            let scale = scheme.flat.scales.get(node.scale.as_ref()?.as_str())?;
            let range = scale.low.clone().zip(scale.high.clone());
            let transform = |it: &Exact| cap_and_normalise(measure, it, range.as_ref(), target);
            Some((
                transform(scale.lowest_option_value.as_ref()?)?,
                transform(scale.highest_option_value.as_ref()?)?,
            ))
        }
        InputOrigin::Measure(other, node_index) => {
            let range = ranges.get(other)?.get(&node_index)?;
            let low = cap_and_normalise(measure, &range.0, Some(range), None)?;
            Some((low, cap_and_normalise(measure, &range.1, Some(range), None)?))
        }
    }
}

fn empty_measure() -> ComputedMeasure {
    let measure_value = MeasureValue::NotApplicable(Clause::NothingToCompute);
    ComputedMeasure { measure_value, used: Vec::new(), excluded: Vec::new(), missing: Vec::new() }
}

/// Returns the number of the worst answer: the highest deduction for `deduct`, otherwise the lowest
/// number.
pub(crate) fn worst_number(measure: &Measure, range: Option<(Exact, Exact)>) -> Option<Exact> {
    range.map(|(low, high)| if measure.op == Operator::Deduct { high } else { low })
}

/// Returns the number of the best answer.
pub(crate) fn best_number(measure: &Measure, range: Option<(Exact, Exact)>) -> Option<Exact> {
    range.map(|(low, high)| if measure.op == Operator::Deduct { low } else { high })
}

/// Returns the number that replaces a missing answer with the policy [`BlankPolicy::Value`].
pub(crate) fn blank_replacement(
    scheme: &ScoringScheme<'_>,
    measure: &Measure,
    origin: InputOrigin,
    value: &Exact,
) -> Option<Exact> {
    let InputOrigin::Question(position) = origin else { return Some(value.clone()) };
    let node = question_node(scheme, position)?;
    let scale = scheme.flat.scales.get(node.scale.as_ref()?.as_str())?;
    let range = scale.low.clone().zip(scale.high.clone());
    if uses_values(measure) {
        cap_and_normalise(measure, value, range.as_ref(), None)
    } else {
        Some(value.clone())
    }
}

/// Returns whether the measure uses the values of options, and not whether they are met or their
/// credit.
fn uses_values(measure: &Measure) -> bool {
    matches!(measure.field, Some(OptionField::Value) | None)
}

/// Explains that a measure has no value because of `missing` inputs. `total` is the number of all
/// its inputs.
fn missing_inputs(scheme: &ScoringScheme<'_>, missing: &[InputOrigin], total: usize) -> Clause {
    let n = missing.iter().filter(|it| matches!(it, InputOrigin::Question(_))).count();
    if n == missing.len() {
        return Clause::Unanswered { n, of: total };
    }
    let names = missing.iter().take(5).map(|it| input_name(scheme, *it)).collect();
    Clause::NoValueYet { names, more: missing.len() > 5 }
}

/// Returns the name of an input as shown to users.
pub(crate) fn input_name(scheme: &ScoringScheme<'_>, origin: InputOrigin) -> String {
    match origin {
        InputOrigin::Question(position) => scheme
            .flat
            .questions
            .get(position)
            .map_or_else(String::new, |node_index| scheme.flat.title_at(*node_index)),
        InputOrigin::Measure(index, node_index) if node_index == scheme.flat.root() => scheme
            .measure_at(index)
            .map_or_else(String::new, |it| measure_title(scheme.flat.pack, it)),
        InputOrigin::Measure(_, node_index) => scheme.flat.title_at(node_index),
    }
}

/// Returns the name of a measure as shown to users.
pub(crate) fn measure_title(pack: &Pack, measure: &Measure) -> String {
    let text = pack.localized(&measure.title);
    if text.is_empty() { measure.id.to_string().replace('_', " ") } else { text.to_owned() }
}

/// Computes the value of a measure from the numbers that count.
fn value_from_numbers(
    scheme: &ScoringScheme<'_>,
    measure: &Measure,
    used: &[CountedNumber],
    missing: &[InputOrigin],
) -> MeasureValue {
    let Some(number) = apply_operator(measure, used) else {
        return MeasureValue::NotApplicable(Clause::NothingToCompute);
    };
    let Some(number) = rescale_value(scheme, measure, number) else {
        return MeasureValue::Missing(Clause::NoRange);
    };
    let number = match &measure.incomplete_cap {
        Some(cap) if !missing.is_empty() && *cap < number => cap.clone(),
        Some(_) | None => number,
    };
    let number = round_value(measure, number);
    if number.is_manageable() {
        MeasureValue::Value(number)
    } else {
        MeasureValue::Missing(Clause::NumberTooLong)
    }
}

/// Applies only the operator, without scaling and rounding.
pub(crate) fn apply_operator(measure: &Measure, used: &[CountedNumber]) -> Option<Exact> {
    let numbers = || used.iter().map(|it| &it.number);
    match measure.op {
        Operator::Mean | Operator::Share => {
            let (sum, weights) = weighted_sum(used)?;
            sum.checked_div(&weights)
        }
        Operator::Sum | Operator::Count => weighted_sum(used).map(|(sum, _)| sum),
        Operator::Min => numbers().min().cloned(),
        Operator::Max => numbers().max().cloned(),
        Operator::Median => {
            let mut sorted: Vec<Exact> = numbers().cloned().collect();
            sorted.sort();
            median(&sorted)
        }
        Operator::Deduct => {
            let start = measure.start.clone().unwrap_or_else(Exact::zero);
            Some(&start - &numbers().sum::<Exact>())
        }
        Operator::Stack => (!used.is_empty()).then(|| stacked_levels(used)),
    }
}

/// Returns the weighted sum and the sum of weights; `None` if the sum gets too large.
fn weighted_sum(used: &[CountedNumber]) -> Option<(Exact, Exact)> {
    let mut sum = Exact::zero();
    let mut weights = Exact::zero();
    for it in used {
        sum = &sum + &(&it.number * &it.weight);
        weights = &weights + &it.weight;
        if !sum.is_manageable() {
            return None;
        }
    }
    Some((sum, weights))
}

/// Counts complete maturity levels from the lowest upwards, plus the completed share of the first
/// incomplete one. If the questions of three levels are met to 100 %, 40 % and 90 %, the result is
/// 1.4.
fn stacked_levels(used: &[CountedNumber]) -> Exact {
    // Weighted sum and sum of weights of each level.
    let mut levels: BTreeMap<Option<u32>, (Exact, Exact)> = BTreeMap::new();
    for it in used {
        let (sum, weights) =
            levels.entry(it.level).or_insert_with(|| (Exact::zero(), Exact::zero()));
        *sum = &*sum + &(&it.number * &it.weight);
        *weights = &*weights + &it.weight;
    }
    let mut total = Exact::zero();
    for (sum, weights) in levels.values() {
        let share = sum.checked_div(weights).unwrap_or_else(Exact::one);
        total = &total + &share;
        if share < Exact::one() {
            break;
        }
    }
    total
}

/// Maps a result back to the range of a scale and multiplies it, if the measure asks for it.
pub(crate) fn rescale_value(
    scheme: &ScoringScheme<'_>,
    measure: &Measure,
    number: Exact,
) -> Option<Exact> {
    let number = if measure.denormalise {
        let scale = scheme.flat.scales.get(measure.scale.as_ref()?.as_str())?;
        let low = scale.low.as_ref()?;
        let high = scale.high.as_ref()?;
        low + &(&number * &(high - low))
    } else {
        number
    };
    Some(measure.times.as_ref().map_or_else(|| number.clone(), |it| &number * it))
}

/// Rounds a result if the measure asks for it.
pub(crate) fn round_value(measure: &Measure, number: Exact) -> Exact {
    match &measure.round {
        Some(RoundingRule { digits, mode: RoundMode::HalfUp }) => number.rounded(*digits),
        Some(RoundingRule { digits, mode: RoundMode::Trunc }) => number.truncated(*digits),
        None => number,
    }
}

/// Returns the rule by which `measure` is computed from `inputs`.
pub(crate) fn measure_rule(measure: &Measure, inputs: &[MeasureInput]) -> MeasureRule {
    MeasureRule {
        op: measure.op,
        is_imported: false,
        is_weighted: !matches!(measure.weight, None | Some(WeightSource::None)),
        n: inputs.len(),
        of_questions: inputs.iter().all(|it| matches!(it.origin, InputOrigin::Question(_))),
        start: measure.start.clone().filter(|_| measure.op == Operator::Deduct),
        times: measure.times.clone(),
        blank: measure.blank.clone().unwrap_or(BlankPolicy::Block),
    }
}
