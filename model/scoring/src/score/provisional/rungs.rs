//! Rungs that a ladder may reach once the missing answers are given.
//!
//! The `evaluate_…` methods mirror those in `ladder/conditions.rs`, which describe each kind of
//! condition. Instead of whether it holds now, they tell whether it may hold and whether it may
//! fail. The best rung assumes that every condition holds that may hold; the worst rung assumes
//! that every condition fails that may fail.
//!
//! An *item* (`QuestionItem`) is a question with the combined value of its answers. It *awaits a
//! dependency* if an unanswered question decides whether it is asked at all. A question *drops out*
//! if it turns out not to apply and is therefore not counted.

use std::collections::BTreeMap;

use muster_base::exact::Exact;

use super::{RangeContext, ValueRange, ValueRanges};
use crate::{
    framework::{
        Condition, ConditionLimit, EachCondition, EachLadderCondition, EmptyConditionResult,
        EvidenceCondition, InputFilter, Ladder, LadderCondition, LadderMode, LadderNaPolicy,
        MeasureCondition, Permission, Scale, UnmetLimit, flat::FlatFramework,
    },
    score::{
        evaluation::EvaluationContext,
        ladder::{matching_dates, may_be_unmet, may_get_evidence},
        respondents::{QuestionItem, QuestionState},
    },
};

/// Possible results of a condition once the missing answers are given. If it may neither hold nor
/// fail, it stays undetermined.
#[derive(Debug, Clone, Copy)]
struct PossibleResult {
    may_hold: bool,
    may_fail: bool,
    /// Whether it will turn out to have no applicable inputs.
    nothing_applies: Likelihood,
}

/// Whether something will be the case once the missing answers are given. The variants are ordered,
/// so the minimum of several tells whether all of them will be the case.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Likelihood {
    Never,
    Maybe,
    Surely,
}

impl PossibleResult {
    /// Holds whatever is answered.
    const HOLDS: Self =
        Self { may_hold: true, may_fail: false, nothing_applies: Likelihood::Never };
    /// Stays undetermined whatever is answered.
    const UNDETERMINED: Self =
        Self { may_hold: false, may_fail: false, nothing_applies: Likelihood::Never };
    /// May hold or fail.
    const EITHER: Self =
        Self { may_hold: true, may_fail: true, nothing_applies: Likelihood::Never };

    /// Adds the case that there are no applicable inputs, in which the result is `empty`.
    fn or_without_inputs(self, nothing_applies: Likelihood, empty: Self) -> Self {
        let may_be_empty = nothing_applies > Likelihood::Never;
        Self {
            may_hold: self.may_hold || (may_be_empty && empty.may_hold),
            may_fail: self.may_fail || (may_be_empty && empty.may_fail),
            nothing_applies,
        }
    }
}

/// Worst and best rung that a ladder may reach. `None` means that not even the lowest rung is
/// reached.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct RungRange {
    pub(super) worst: Option<usize>,
    pub(super) best: Option<usize>,
    /// Whether it will turn out that no condition of the ladder has an applicable input.
    nothing_applies: Likelihood,
}

impl RungRange {
    /// Returns whether a rung stays undetermined whatever is answered.
    ///
    /// Such a rung can't fail, which raises `worst`, and it can't hold, which lowers `best`. So the
    /// two ends cross.
    pub(super) fn is_undecidable(&self) -> bool {
        self.worst > self.best
    }
}

/// Possible rungs by ladder, then by node.
pub(super) type RungRanges = Vec<BTreeMap<usize, RungRange>>;

impl RangeContext<'_> {
    /// Recomputes the possible rungs of every ladder at the nodes of `path`, which lists lower
    /// nodes first.
    pub(super) fn update_rungs(
        self,
        path: &[usize],
        value_ranges: &ValueRanges,
        rung_ranges: &mut RungRanges,
    ) {
        let flat = &self.context.scheme.flat;
        for (index, ladder) in flat.pack.ladders.iter().enumerate() {
            for node_index in path.iter().copied().filter(|it| flat.is_at(&ladder.at, *it)) {
                let finder = RungRangeFinder {
                    range_context: self,
                    value_ranges,
                    ladder,
                    node_index,
                    rung_ranges,
                };
                let results: Vec<PossibleResult> =
                    ladder.rungs.iter().map(|it| finder.all_conditions(&it.require)).collect();
                let with_conditions =
                    ladder.rungs.iter().zip(&results).filter(|(rung, _)| !rung.require.is_empty());
                let nothing_applies = with_conditions
                    .map(|(_, result)| result.nothing_applies)
                    .min()
                    .unwrap_or(Likelihood::Never);
                let rungs = RungRange { nothing_applies, ..possible_rungs(ladder.mode, &results) };
                if let Some(by_node) = rung_ranges.get_mut(index) {
                    by_node.insert(node_index, rungs);
                }
            }
        }
    }
}

/// Returns the worst and best rung from the possible results of all rungs.
fn possible_rungs(mode: LadderMode, results: &[PossibleResult]) -> RungRange {
    match mode {
        LadderMode::Cumulative => {
            let last_before_failure = |holds: fn(&PossibleResult) -> bool| {
                let first_failure = results.iter().position(|it| !holds(it));
                first_failure.unwrap_or(results.len()).checked_sub(1)
            };
            RungRange {
                worst: last_before_failure(|it| !it.may_fail),
                best: last_before_failure(|it| it.may_hold),
                nothing_applies: Likelihood::Never,
            }
        }
        LadderMode::Highest => RungRange {
            worst: results.iter().rposition(|it| !it.may_fail),
            best: results.iter().rposition(|it| it.may_hold),
            nothing_applies: Likelihood::Never,
        },
    }
}

/// Computes the possible results of conditions of one ladder at one node.
struct RungRangeFinder<'a> {
    range_context: RangeContext<'a>,
    value_ranges: &'a ValueRanges,
    ladder: &'a Ladder,
    node_index: usize,
    rung_ranges: &'a RungRanges,
}

impl RungRangeFinder<'_> {
    fn flat(&self) -> &FlatFramework<'_> {
        &self.range_context.context.scheme.flat
    }

    /// Returns the item of a question; `None` if it isn't scored.
    fn question_item(&self, node_index: usize) -> Option<&QuestionItem> {
        let position = self.flat().questions.binary_search(&node_index).ok()?;
        self.range_context.evaluation.items.get(position)
    }

    fn all_conditions(&self, conditions: &[Condition]) -> PossibleResult {
        let results: Vec<PossibleResult> =
            conditions.iter().map(|it| self.evaluate_condition(it)).collect();
        PossibleResult {
            may_hold: results.iter().all(|it| it.may_hold),
            may_fail: results.iter().any(|it| it.may_fail),
            nothing_applies: results
                .iter()
                .map(|it| it.nothing_applies)
                .min()
                .unwrap_or(Likelihood::Never),
        }
    }

    fn evaluate_condition(&self, condition: &Condition) -> PossibleResult {
        match condition {
            Condition::Measure(it) => self.evaluate_measure(it),
            Condition::Each(it) => self.evaluate_each(it),
            Condition::AllMet(it) => self.evaluate_share(&it.filter, &Exact::one()),
            Condition::ShareMet(it) => self.evaluate_share(&it.filter, &it.min),
            Condition::UnmetLimit(it) => self.evaluate_unmet_limit(it),
            Condition::Evidence(it) => self.evaluate_evidence(it),
            Condition::Answered(_) => self.evaluate_answered(),
            Condition::Facts(it) => {
                match self.range_context.context.inputs.facts.get(it.id.as_str()) {
                    Some(found) => PossibleResult {
                        may_hold: *found <= it.max,
                        may_fail: *found > it.max,
                        nothing_applies: Likelihood::Never,
                    },
                    None => PossibleResult::EITHER,
                }
            }
            Condition::Ladder(it) => self.evaluate_ladder(it),
            Condition::EachLadder(it) => self.evaluate_each_ladder(it),
            Condition::AnyOf(inner) => {
                let results: Vec<PossibleResult> =
                    inner.iter().map(|it| self.evaluate_condition(it)).collect();
                PossibleResult {
                    may_hold: results.iter().any(|it| it.may_hold),
                    may_fail: results.iter().all(|it| it.may_fail),
                    nothing_applies: results
                        .iter()
                        .map(|it| it.nothing_applies)
                        .min()
                        .unwrap_or(Likelihood::Never),
                }
            }
        }
    }

    fn evaluate_unmet_limit(&self, limit: &UnmetLimit) -> PossibleResult {
        let mut result = PossibleResult::HOLDS;
        for node_index in self.flat().questions_at(self.node_index) {
            let Some(node) = self.flat().node(*node_index) else { continue };
            let scale = self.flat().scale_at(*node_index).map(|it| it.scale);
            if may_be_unmet(limit, node, scale, None) {
                continue;
            }
            let is_excused = |option: usize| may_be_unmet(limit, node, scale, Some(option));
            let met = self.possible_met(*node_index);
            let may_be_excused = match self.chosen_option(*node_index) {
                Some(option) if is_excused(option) => continue,
                Some(_) => false,
                None => (0..scale.map_or(0, |it| it.options.len())).any(is_excused),
            };
            result.may_hold &= met.may_be_met || met.may_drop_out || may_be_excused;
            result.may_fail |= met.may_be_unmet;
        }
        result
    }

    /// Returns the option of an answered question.
    fn chosen_option(&self, node_index: usize) -> Option<usize> {
        match &self.question_item(node_index)?.state {
            QuestionState::Value(combined) => Some(combined.option),
            QuestionState::NotApplicable(_) | QuestionState::Blank => None,
        }
    }

    /// Returns the result of a condition without applicable inputs, as the ladder defines it.
    fn result_without_inputs(&self) -> PossibleResult {
        let may_hold = self.ladder.empty == Some(EmptyConditionResult::Pass);
        let may_fail = self.ladder.empty == Some(EmptyConditionResult::Fail);
        PossibleResult { may_hold, may_fail, nothing_applies: Likelihood::Surely }
    }

    /// Evaluates a condition on the share of answered questions. It holds once all answers are
    /// given, unless no question applies.
    fn evaluate_answered(&self) -> PossibleResult {
        let questions = self.flat().questions_at(self.node_index);
        let surely_applies = questions.iter().any(|node_index| {
            let scale = self.flat().scale_at(*node_index);
            self.question_item(*node_index).is_some_and(|item| match item.state {
                QuestionState::Value(_) => !item.awaits_dependency,
                QuestionState::NotApplicable(_) => false,
                QuestionState::Blank => {
                    !item.awaits_dependency
                        && scale.is_some_and(|it| it.scale.na == Permission::Deny)
                }
            })
        });
        PossibleResult {
            may_hold: true,
            may_fail: !surely_applies && self.result_without_inputs().may_fail,
            nothing_applies: if surely_applies { Likelihood::Never } else { Likelihood::Maybe },
        }
    }

    fn measure_range(&self, measure: &str, node_index: usize) -> Option<&ValueRange> {
        self.value_ranges
            .get(self.range_context.context.scheme.index_of(measure)?)?
            .get(&node_index)
    }

    fn evaluate_measure(&self, condition: &MeasureCondition) -> PossibleResult {
        let Some(value_range) = self.measure_range(condition.measure.as_str(), self.node_index)
        else {
            return self.result_without_inputs();
        };
        let without_value = |it: &ValueRange| {
            if it.may_not_apply {
                self.result_without_inputs()
            } else {
                PossibleResult::UNDETERMINED
            }
        };
        let Some((low, high)) = &value_range.range else { return without_value(value_range) };
        let mut result = PossibleResult::HOLDS;
        let mut may_not_apply = value_range.may_not_apply;
        for (limit, is_min) in [(&condition.min, true), (&condition.below, false)] {
            let Some(limit) = limit else { continue };
            let (lowest_limit, highest_limit) = match limit {
                ConditionLimit::Number(number) => (number.clone(), number.clone()),
                ConditionLimit::Measure { measure, times } => {
                    let other = self.measure_range(measure.as_str(), self.node_index);
                    let Some(range) = other.and_then(|it| it.range.as_ref()) else {
                        return other.map_or(PossibleResult::UNDETERMINED, without_value);
                    };
                    may_not_apply |= other.is_some_and(|it| it.may_not_apply);
                    // A negative factor swaps the two.
                    let first = &range.0 * times;
                    let second = &range.1 * times;
                    (first.clone().min(second.clone()), first.max(second))
                }
            };
            let may_reach = *high >= lowest_limit;
            let may_be_below = *low < highest_limit;
            result.may_hold &= if is_min { may_reach } else { may_be_below };
            result.may_fail |= if is_min { may_be_below } else { may_reach };
        }
        result.or_without_inputs(
            if may_not_apply { Likelihood::Maybe } else { Likelihood::Never },
            self.result_without_inputs(),
        )
    }

    fn evaluate_each(&self, condition: &EachCondition) -> PossibleResult {
        let scheme = self.range_context.context.scheme;
        let measure =
            scheme.index_of(condition.measure.as_str()).and_then(|it| scheme.measure_at(it));
        let places =
            measure.map_or_else(Vec::new, |it| scheme.flat.nearest_below(&it.at, self.node_index));
        let mut surely_below = 0;
        let mut maybe_below = 0;
        // “Empty” means that the measure applies at none of the nodes.
        let mut may_be_empty = true;
        let mut is_empty = true;
        for node_index in places {
            let Some(value_range) = self.measure_range(condition.measure.as_str(), node_index)
            else {
                continue;
            };
            let Some((low, high)) = &value_range.range else {
                if value_range.may_not_apply {
                    continue;
                }
                return PossibleResult::UNDETERMINED;
            };
            is_empty = false;
            may_be_empty &= value_range.may_not_apply;
            maybe_below += usize::from(*low < condition.min);
            surely_below += usize::from(*high < condition.min && !value_range.may_not_apply);
        }
        if is_empty {
            return self.result_without_inputs();
        }
        let except = usize::try_from(condition.except).unwrap_or(usize::MAX);
        let result = PossibleResult {
            may_hold: surely_below <= except,
            may_fail: maybe_below > except,
            nothing_applies: Likelihood::Never,
        };
        result.or_without_inputs(
            if may_be_empty { Likelihood::Maybe } else { Likelihood::Never },
            self.result_without_inputs(),
        )
    }

    fn evaluate_share(&self, filter: &InputFilter, min: &Exact) -> PossibleResult {
        let mut surely_met = 0;
        let mut surely_unmet = 0;
        // The result of an uncertain question depends on missing answers. Some of them may also
        // drop out.
        let mut uncertain = 0;
        let mut may_drop_out = 0;
        for node_index in self.flat().selected_questions(filter, self.node_index) {
            let met = self.possible_met(node_index);
            match (met.may_be_met, met.may_be_unmet) {
                (true, false) if !met.may_drop_out => surely_met += 1,
                (false, true) if !met.may_drop_out => surely_unmet += 1,
                (false, false) => {}
                (true, _) | (_, true) => {
                    uncertain += 1;
                    may_drop_out += usize::from(met.may_drop_out);
                }
            }
        }
        let total: usize = surely_met + surely_unmet + uncertain;
        let share = |met: usize, of: usize| Exact::count(met).checked_div(&Exact::count(of));
        // In the best case the uncertain questions are all met, or they drop out. In the worst case
        // none of them is met.
        let may_hold = share(surely_met + uncertain, total).is_some_and(|it| it >= *min)
            || (may_drop_out > 0
                && share(surely_met, surely_met + surely_unmet).is_some_and(|it| it >= *min));
        let may_fail = share(surely_met, total).is_some_and(|it| it < *min);
        let may_be_empty = surely_met + surely_unmet + (uncertain - may_drop_out) == 0;
        if total == 0 {
            return self.result_without_inputs();
        }
        let result = PossibleResult { may_hold, may_fail, nothing_applies: Likelihood::Never };
        result.or_without_inputs(
            if may_be_empty { Likelihood::Maybe } else { Likelihood::Never },
            self.result_without_inputs(),
        )
    }

    /// Returns whether a question may be met, unmet or not count.
    fn possible_met(&self, node_index: usize) -> PossibleMet {
        let Some(item) = self.question_item(node_index) else {
            return PossibleMet { may_be_met: false, may_be_unmet: false, may_drop_out: true };
        };
        let na_is_unmet = self.ladder.na == Some(LadderNaPolicy::Deny);
        let awaits_dependency = item.awaits_dependency;
        match &item.state {
            QuestionState::Value(combined) => {
                let met = combined.met == Some(true);
                PossibleMet {
                    may_be_met: met,
                    may_be_unmet: !met || (awaits_dependency && na_is_unmet),
                    may_drop_out: awaits_dependency && !na_is_unmet,
                }
            }
            QuestionState::NotApplicable(_) if !awaits_dependency => PossibleMet {
                may_be_met: false,
                may_be_unmet: na_is_unmet,
                may_drop_out: !na_is_unmet,
            },
            QuestionState::NotApplicable(_) | QuestionState::Blank => {
                let scale = self.flat().scale_at(node_index).map(|it| it.scale);
                let mut options = scale.into_iter().flat_map(Scale::levels);
                let can_be_met = options.any(|it| it.met == Some(true) || !it.met_if.is_empty());
                let may_be_na =
                    awaits_dependency || scale.is_some_and(|it| it.na == Permission::Allow);
                PossibleMet {
                    may_be_met: can_be_met,
                    may_be_unmet: true,
                    may_drop_out: may_be_na && !na_is_unmet,
                }
            }
        }
    }

    fn evaluate_evidence(&self, it: &EvidenceCondition) -> PossibleResult {
        let RangeContext { context: EvaluationContext { scheme, inputs, .. }, evaluation } =
            self.range_context;
        let flat = &scheme.flat;
        let recent = matching_dates(flat, &evaluation.evidence_dates, self.node_index, &it.kind)
            .filter(|(_, day)| {
                let age = inputs.age_of(*day);
                (0..=i64::from(it.max_age_days)).contains(&age)
            });
        let found = recent.count();
        let needed = usize::try_from(it.at_least).unwrap_or(usize::MAX);
        // One more answer may bring any number of dated pieces of evidence, so a single missing
        // answer can be enough.
        let may_get_more =
            may_get_evidence(flat, &evaluation.items, inputs, self.node_index, &it.kind);
        PossibleResult {
            may_hold: found >= needed || may_get_more,
            may_fail: found < needed,
            nothing_applies: Likelihood::Never,
        }
    }

    /// Returns the position of a ladder, the ladder itself, and the position of one of its rungs.
    fn find_rung(&self, ladder: &str, rung: &str) -> Option<(usize, &Ladder, usize)> {
        let mut ladders = self.flat().pack.ladders.iter().enumerate();
        let (index, other) = ladders.find(|(_, it)| it.id.as_str() == ladder)?;
        let needed = other.rungs.iter().position(|it| it.id.as_str() == rung)?;
        Some((index, other, needed))
    }

    fn evaluate_ladder(&self, condition: &LadderCondition) -> PossibleResult {
        let found = self.find_rung(condition.id.as_str(), condition.min.as_str());
        let Some((index, _, needed)) = found else { return PossibleResult::UNDETERMINED };
        let rungs = self.rung_ranges.get(index).and_then(|it| it.get(&self.node_index));
        let Some(rungs) = rungs else { return PossibleResult::UNDETERMINED };
        let may_hold = rungs.best >= Some(needed);
        let may_fail = rungs.worst < Some(needed);
        PossibleResult { may_hold, may_fail, nothing_applies: rungs.nothing_applies }
    }

    /// Evaluates the condition that another ladder reaches a rung at each node below. Nodes without
    /// applicable inputs are left out.
    fn evaluate_each_ladder(&self, condition: &EachLadderCondition) -> PossibleResult {
        let found = self.find_rung(condition.ladder.as_str(), condition.min.as_str());
        let Some((index, other, needed)) = found else { return PossibleResult::UNDETERMINED };
        let mut result = PossibleResult::HOLDS;
        let mut may_be_empty = true;
        let mut is_empty = true;
        for node_index in self.flat().nearest_below(&other.at, self.node_index) {
            let rungs = self.rung_ranges.get(index).and_then(|it| it.get(&node_index));
            let Some(rungs) = rungs else { return PossibleResult::UNDETERMINED };
            if rungs.nothing_applies == Likelihood::Surely {
                continue;
            }
            is_empty = false;
            may_be_empty &= rungs.nothing_applies == Likelihood::Maybe;
            result.may_hold &=
                rungs.best >= Some(needed) || rungs.nothing_applies == Likelihood::Maybe;
            result.may_fail |= rungs.worst < Some(needed);
        }
        if is_empty {
            return self.result_without_inputs();
        }
        result.or_without_inputs(
            if may_be_empty { Likelihood::Maybe } else { Likelihood::Never },
            self.result_without_inputs(),
        )
    }
}

/// Possible states of a question in a condition on met questions.
struct PossibleMet {
    may_be_met: bool,
    may_be_unmet: bool,
    /// Whether it may turn out not to count.
    may_drop_out: bool,
}
