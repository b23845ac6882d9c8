//! The range of possible results, kept up to date while answers are given.
//!
//! The bounds come from the parent module and from `rungs`, and may be wider than necessary. To
//! tell whether they are exact, the review is also scored twice with the missing answers filled in:
//! with the lowest and the highest options.
//!
//! An *item* (`QuestionItem`) is a question with the combined value of its answers. An item is
//! *blank* if no answer counts yet. It *awaits a dependency* if an unanswered question decides
//! whether it is asked at all. `may_get_answer` is true in both cases.

use std::collections::BTreeMap;

use muster_base::exact::Exact;

use super::{RangeContext, RangeEnd, ValueRanges, rungs::RungRanges};
use crate::{
    framework::{Scale, ScaleOption},
    score::{
        ProvisionalTiers,
        evaluation::{Evaluation, EvaluationContext},
        ladder,
        respondents::{CombinedValue, QuestionItem, QuestionState},
    },
};

/// Range of possible results while answers are missing.
#[derive(Debug)]
pub(crate) struct ProvisionalRange {
    value_ranges: ValueRanges,
    rung_ranges: RungRanges,
    /// Evaluation with the lowest option for each missing answer.
    with_lowest: Evaluation,
    /// Evaluation with the highest option for each missing answer.
    with_highest: Evaluation,
}

impl ProvisionalRange {
    /// Computes the range of results that are possible after `evaluation`; `None` if no answer is
    /// missing.
    pub(crate) fn new(context: EvaluationContext<'_>, evaluation: &Evaluation) -> Option<Self> {
        if context.scheme.rates_groups()
            || !evaluation.items.iter().any(QuestionItem::may_get_answer)
        {
            return None;
        }
        let flat = &context.scheme.flat;
        let empty_evaluation = || {
            Evaluation::without_values(
                context,
                evaluation.items.clone(),
                evaluation.evidence_dates.clone(),
            )
        };
        let empty_range = Self {
            value_ranges: vec![BTreeMap::new(); flat.pack.measures.len()],
            rung_ranges: vec![BTreeMap::new(); flat.pack.ladders.len()],
            with_lowest: empty_evaluation(),
            with_highest: empty_evaluation(),
        };
        let questions = flat.questions.iter().zip(&evaluation.items);
        let blank: Vec<usize> =
            questions.filter(|(_, item)| item.is_blank()).map(|(question, _)| *question).collect();
        Some(empty_range.update(context, evaluation, &blank, &flat.nodes_upwards()))
    }

    /// Updates the range after the answers to the questions `changed` have changed. `path` lists
    /// these and all nodes above them.
    pub(crate) fn update(
        mut self,
        context: EvaluationContext<'_>,
        evaluation: &Evaluation,
        changed: &[usize],
        path: &[usize],
    ) -> Self {
        let range_context = RangeContext { context, evaluation };
        range_context.update_ranges(path, &mut self.value_ranges);
        range_context.update_rungs(path, &self.value_ranges, &mut self.rung_ranges);
        for (end, filled) in
            [(RangeEnd::Low, &mut self.with_lowest), (RangeEnd::High, &mut self.with_highest)]
        {
            for node_index in changed {
                end.fill_question(context, evaluation, *node_index, filled);
            }
            drop(filled.update_nodes(context, path));
        }
        self
    }

    /// Returns the lowest and highest possible value of a measure at a node.
    pub(crate) fn measure_range(
        &self,
        measure: usize,
        node_index: usize,
    ) -> Option<&(Exact, Exact)> {
        self.value_ranges.get(measure)?.get(&node_index)?.range.as_ref()
    }

    /// Returns the worst and best possible rung of the ladder at position `index`, at a node.
    /// Returns `None` if no answer is missing there, or if no answers can decide the ladder.
    pub(crate) fn rung_range(
        &self,
        context: EvaluationContext<'_>,
        evaluation: &Evaluation,
        index: usize,
        node_index: usize,
    ) -> Option<ProvisionalTiers> {
        let flat = &context.scheme.flat;
        let items = evaluation.items.get(flat.question_range(node_index)).unwrap_or_default();
        let ladder = flat
            .pack
            .ladders
            .get(index)
            .filter(|_| items.iter().any(QuestionItem::may_get_answer))?;
        let rungs = self.rung_ranges.get(index)?.get(&node_index)?;
        if rungs.is_undecidable() {
            return None;
        }
        // The range is exact if the lowest and highest answers actually lead to its ends, and no
        // question awaits a dependency: the two filled evaluations don't account for answers that
        // change which questions are asked.
        let is_reached = |filled: &Evaluation, rank: Option<usize>| {
            let ladder_evaluation = filled.ladder_at(index, node_index);
            ladder_evaluation.is_some_and(|it| it.undetermined.is_none() && it.reached == rank)
        };
        let exact = items.iter().all(|it| !it.awaits_dependency)
            && is_reached(&self.with_lowest, rungs.worst)
            && is_reached(&self.with_highest, rungs.best);
        let tier = |rank: Option<usize>| ladder::tier_at(flat, ladder, rank?);
        Some(ProvisionalTiers { worst: tier(rungs.worst), best: tier(rungs.best), exact })
    }
}

impl RangeEnd {
    /// Copies the state of a question from `evaluation` to `filled`. An unanswered question gets
    /// the option at this end of its scale. At the high end it also gets evidence, dated on the day
    /// of the result.
    fn fill_question(
        self,
        context: EvaluationContext<'_>,
        evaluation: &Evaluation,
        node_index: usize,
        filled: &mut Evaluation,
    ) {
        let flat = &context.scheme.flat;
        let mut days = evaluation.evidence_dates.get(&node_index).cloned().unwrap_or_default();
        let position = flat.questions.binary_search(&node_index).ok();
        if let Some((position, item)) =
            position.and_then(|it| Some((it, evaluation.items.get(it)?)))
        {
            let mut item = item.clone();
            if item.is_blank() {
                let combined =
                    flat.scale_at(node_index).and_then(|it| self.extreme_option(it.scale));
                if let Some(combined) = combined {
                    // In the worst case, the proof that the question requires is missing.
                    let needs_proof =
                        flat.node(node_index).is_some_and(|it| it.met_needs.is_some());
                    let met = combined.met.map(|it| it && (self == Self::High || !needs_proof));
                    item.state = QuestionState::Value(CombinedValue { met, ..combined });
                }
                if self == Self::High {
                    days.push(context.inputs.as_of);
                }
            }
            drop(filled.replace_item(position, item));
        }
        if days.is_empty() {
            filled.evidence_dates.remove(&node_index);
        } else {
            filled.evidence_dates.insert(node_index, days);
        }
    }

    /// Returns the value of the lowest or highest option of `scale`.
    fn extreme_option(self, scale: &Scale) -> Option<CombinedValue> {
        let is_level = |it: &ScaleOption| scale.levels().any(|level| level.id == it.id);
        let mut levels = scale.options.iter().enumerate().filter(|(_, it)| is_level(it));
        let (option, choice) = match self {
            Self::Low => levels.next(),
            Self::High => levels.next_back(),
        }?;
        // If the option is only met with a proof, the best case assumes that the proof exists.
        let met = if choice.met_if.is_empty() { choice.met } else { Some(self == Self::High) };
        Some(CombinedValue {
            option,
            value: choice.value.clone(),
            met,
            credit: choice.credit.clone(),
        })
    }
}
