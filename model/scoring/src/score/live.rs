//! Intermediate values of a result that can be changed one question at a time, for trying out other
//! answers.
//!
//! A caller replaces the value of a question in `evaluation`, then has the nodes above it
//! recomputed. Trials and the analysis of disagreements work this way. Nodes are given by their
//! index in the `FlatFramework`.

use std::borrow::Cow;

use super::{
    ReviewOutcome, ScoringInputs,
    evaluation::{Evaluation, EvaluationContext, ReplacedValues},
    ladder,
    measure::MeasureRanges,
    measure_inputs::ScoringScheme,
    outcome_builder::OutcomeBuilder,
    provisional::{self, ProvisionalRange},
    respondents::{self, RespondentsByDimension},
};
use crate::framework::Framework;

/// Intermediate values of a result.
#[derive(Debug)]
pub(crate) struct LiveScoring<'a> {
    /// The framework with the resolved inputs of its measures.
    pub(crate) scheme: ScoringScheme<'a>,
    /// Lowest and highest value that any answers could give each measure.
    pub(crate) ranges: MeasureRanges,
    /// Values of questions, measures and ladders.
    pub(crate) evaluation: Evaluation,
    /// Respondents of each dimension. If `None`, they are determined again when the outcome is
    /// built.
    pub(crate) people: Option<RespondentsByDimension>,
}

impl<'a> LiveScoring<'a> {
    pub(crate) fn new(scheme: ScoringScheme<'a>, inputs: &ScoringInputs) -> Self {
        let ranges = provisional::full_ranges(&scheme);
        let (items, people) = respondents::question_items(&scheme.flat, inputs);
        let evidence_dates = ladder::evidence_dates(&scheme.flat, inputs);
        let context = EvaluationContext { scheme: &scheme, ranges: &ranges, inputs };
        let evaluation = Evaluation::new(context, items, evidence_dates);
        Self { scheme, ranges, evaluation, people: Some(people) }
    }

    /// Recomputes all values at and above `changed_nodes`, and returns the previous ones.
    pub(crate) fn update_nodes(
        &mut self,
        inputs: &ScoringInputs,
        changed_nodes: &[usize],
    ) -> ReplacedValues {
        let Self { scheme, ranges, evaluation, .. } = self;
        evaluation.update_nodes(
            EvaluationContext { scheme, ranges, inputs },
            &scheme.flat.with_ancestors(changed_nodes),
        )
    }

    /// Builds the outcome with all explanations.
    pub(crate) fn build_outcome(
        &self,
        framework: &Framework,
        inputs: &ScoringInputs,
    ) -> ReviewOutcome {
        let Self { scheme, ranges, evaluation, people } = self;
        let people = match people {
            Some(people) => Cow::Borrowed(people),
            None => Cow::Owned(respondents::question_items(&scheme.flat, inputs).1),
        };
        let context = EvaluationContext { scheme, ranges, inputs };
        let provisional = ProvisionalRange::new(context, evaluation);
        OutcomeBuilder { context, evaluation, people: &people, provisional: provisional.as_ref() }
            .build_outcome(framework, None)
    }

    /// Returns the rung that each of `ladders` reaches at each node from a question up to the root.
    /// `question` is a position in `flat.questions`.
    pub(crate) fn rungs_above(&self, question: usize, ladders: &[usize]) -> Vec<Option<usize>> {
        let start = self.scheme.flat.questions.get(question).copied();
        let path = self.scheme.flat.with_ancestors(start.as_slice());
        let reached_on = |ladder| {
            path.iter().filter_map(move |node_index| {
                Some(self.evaluation.ladder_at(ladder, *node_index)?.reached)
            })
        };
        ladders.iter().copied().flat_map(reached_on).collect()
    }
}
