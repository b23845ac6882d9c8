//! Values of all questions, measures and ladders. After a change of answers, only the values that
//! depend on them are recomputed.
//!
//! An *item* (`QuestionItem`) is a question with the combined value of its answers. A *node index*
//! is the position of a node in the `FlatFramework`; its last index, the root, stands for the whole
//! framework.

use std::collections::BTreeMap;

use super::{
    ScoringInputs,
    ladder::{EvidenceDates, LadderContext, LadderEvaluation, LadderEvaluations},
    measure::{MeasureContext, MeasureRanges, MeasureValue, MeasureValues},
    measure_inputs::ScoringScheme,
    respondents::QuestionItem,
};

/// Inputs of an evaluation.
#[derive(Debug, Clone, Copy)]
pub(crate) struct EvaluationContext<'a> {
    pub(crate) scheme: &'a ScoringScheme<'a>,
    /// Lowest and highest value that any answers could give each measure.
    pub(crate) ranges: &'a MeasureRanges,
    pub(crate) inputs: &'a ScoringInputs,
}

/// Values of questions, and the measures and ladders computed from them.
#[derive(Debug, Clone)]
pub(crate) struct Evaluation {
    /// Combined answers to each question, in the order of the framework.
    pub(crate) items: Vec<QuestionItem>,
    pub(crate) evidence_dates: EvidenceDates,
    pub(crate) measure_values: MeasureValues,
    pub(crate) ladder_evaluations: LadderEvaluations,
}

/// Values that a change replaced, each as (position of the measure or ladder, node index, old
/// value).
///
/// [`Evaluation::restore`] puts them back after a trial change. For example, if Ana chose level 2
/// and Ben level 4, each level is tried in turn to see whether their disagreement matters for the
/// tier.
#[derive(Debug, Default)]
pub(crate) struct ReplacedValues {
    measure_values: Vec<(usize, usize, MeasureValue)>,
    ladder_evaluations: Vec<(usize, usize, LadderEvaluation)>,
}

impl Evaluation {
    /// Creates an evaluation of `items` without measures and ladders.
    pub(crate) fn without_values(
        context: EvaluationContext<'_>,
        items: Vec<QuestionItem>,
        evidence_dates: EvidenceDates,
    ) -> Self {
        let pack = context.scheme.flat.pack;
        let measure_values = vec![BTreeMap::new(); pack.measures.len()];
        Self {
            items,
            evidence_dates,
            measure_values,
            ladder_evaluations: vec![BTreeMap::new(); pack.ladders.len()],
        }
    }

    /// Computes all measures and ladders from `items`.
    pub(crate) fn new(
        context: EvaluationContext<'_>,
        items: Vec<QuestionItem>,
        evidence_dates: EvidenceDates,
    ) -> Self {
        let mut evaluation = Self::without_values(context, items, evidence_dates);
        drop(evaluation.update_nodes(context, &context.scheme.flat.nodes_upwards()));
        evaluation
    }

    /// Returns the evaluation of a ladder at a node.
    pub(crate) fn ladder_at(&self, ladder: usize, node_index: usize) -> Option<&LadderEvaluation> {
        self.ladder_evaluations.get(ladder)?.get(&node_index)
    }

    /// Replaces the item at the position `question` in `items`, and returns the previous one.
    /// Measures and ladders are not updated yet.
    pub(crate) fn replace_item(
        &mut self,
        question: usize,
        item: QuestionItem,
    ) -> Option<QuestionItem> {
        self.items.get_mut(question).map(|it| std::mem::replace(it, item))
    }

    /// Recomputes the measures and ladders at the nodes of `path`, which lists lower nodes first.
    /// Returns the previous values.
    ///
    /// One pass is enough: a measure or ladder only reads those listed before it, and its own
    /// values at lower nodes.
    pub(crate) fn update_nodes(
        &mut self,
        context: EvaluationContext<'_>,
        path: &[usize],
    ) -> ReplacedValues {
        let EvaluationContext { scheme, ranges, inputs } = context;
        let mut replaced = ReplacedValues::default();
        for (index, inputs_by_node) in scheme.measure_inputs.iter().enumerate() {
            for node_index in path.iter().filter(|it| inputs_by_node.contains_key(it)) {
                let measure_context = MeasureContext { scheme, items: &self.items, ranges };
                let measure_value = measure_context
                    .compute_measure(index, *node_index, &self.measure_values)
                    .measure_value;
                let previous = self
                    .measure_values
                    .get_mut(index)
                    .and_then(|it| it.insert(*node_index, measure_value));
                replaced.measure_values.extend(previous.map(|it| (index, *node_index, it)));
            }
        }
        for (index, ladder) in scheme.flat.pack.ladders.iter().enumerate() {
            for node_index in path.iter().filter(|it| scheme.flat.is_at(&ladder.at, **it)) {
                let Self { items, evidence_dates, measure_values, ladder_evaluations } = self;
                let ladder_context =
                    LadderContext { scheme, items, measure_values, inputs, evidence_dates };
                let ladder_evaluation =
                    ladder_context.evaluate_ladder(ladder, *node_index, ladder_evaluations);
                let previous = ladder_evaluations
                    .get_mut(index)
                    .and_then(|it| it.insert(*node_index, ladder_evaluation));
                replaced.ladder_evaluations.extend(previous.map(|it| (index, *node_index, it)));
            }
        }
        replaced
    }

    /// Undoes a trial change.
    pub(crate) fn restore(&mut self, replaced: ReplacedValues) {
        for (index, node_index, measure_value) in replaced.measure_values {
            if let Some(values) = self.measure_values.get_mut(index) {
                values.insert(node_index, measure_value);
            }
        }
        for (index, node_index, ladder_evaluation) in replaced.ladder_evaluations {
            if let Some(evaluations) = self.ladder_evaluations.get_mut(index) {
                evaluations.insert(node_index, ladder_evaluation);
            }
        }
    }
}
