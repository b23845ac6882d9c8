//! A result that keeps its intermediate values. After a change of answers, only the values that
//! depend on them are recomputed.

use std::{collections::BTreeSet, sync::Arc};

use muster_base::ids::FrameworkHash;

use super::{
    ReviewOutcome, ScoringInputs,
    evaluation::{Evaluation, EvaluationContext},
    ladder,
    live::LiveScoring,
    measure::MeasureRanges,
    measure_inputs::{InputTable, ScoringScheme},
    outcome_builder::{OutcomeBuilder, PreviousOutcome},
    provisional::ProvisionalRange,
    respondents::{self, QuestionItem, RespondentsByDimension},
};
use crate::framework::Framework;

/// A result with its inputs and intermediate values. **Invariant:** it equals the result of
/// [`score_review`](super::score_review) for the same inputs.
#[derive(Debug)]
pub struct ScoredReview {
    framework: FrameworkHash,
    /// Answers, settings and other data of the review that the result depends on.
    inputs: Arc<ScoringInputs>,
    /// Questions and measures that each measure is computed from. They don't depend on answers.
    measure_inputs: InputTable,
    /// Lowest and highest possible value of each measure.
    ranges: MeasureRanges,
    /// Values of questions, measures and ladders.
    evaluation: Evaluation,
    /// Respondents of each dimension.
    people: RespondentsByDimension,
    /// Results that are possible while answers are missing.
    provisional: Option<ProvisionalRange>,
    outcome: Arc<ReviewOutcome>,
}

impl ScoredReview {
    /// Scores `inputs`. If they differ from the inputs of `previous_review` only in answers, only
    /// the values that depend on them are recomputed.
    pub fn update_or_score(
        framework: &Framework,
        inputs: &Arc<ScoringInputs>,
        previous_review: Option<Self>,
    ) -> Self {
        let previous_review = previous_review.filter(|it| it.framework == framework.hash());
        let updated = previous_review.and_then(|it| it.update(framework, inputs));
        updated.unwrap_or_else(|| Self::new(framework, inputs))
    }

    /// Returns the result.
    pub fn outcome(&self) -> &Arc<ReviewOutcome> {
        &self.outcome
    }

    fn new(framework: &Framework, inputs: &Arc<ScoringInputs>) -> Self {
        let scheme = ScoringScheme::new(framework.pack(), inputs);
        let LiveScoring { scheme, ranges, evaluation, people } = LiveScoring::new(scheme, inputs);
        let people = people.unwrap_or_default();
        let context = EvaluationContext { scheme: &scheme, ranges: &ranges, inputs };
        let provisional = ProvisionalRange::new(context, &evaluation);
        let builder = OutcomeBuilder {
            context,
            evaluation: &evaluation,
            people: &people,
            provisional: provisional.as_ref(),
        };
        let outcome = Arc::new(builder.build_outcome(framework, None));
        let framework = framework.hash();
        let inputs = Arc::clone(inputs);
        Self {
            framework,
            inputs,
            measure_inputs: scheme.measure_inputs,
            ranges,
            evaluation,
            people,
            provisional,
            outcome,
        }
    }

    /// Updates the result to `inputs`. Returns `None` if more changed than answers, or if any
    /// question of the framework depends on another one.
    fn update(self, framework: &Framework, inputs: &Arc<ScoringInputs>) -> Option<Self> {
        let changed_ids = inputs.questions_changed_since(&self.inputs)?;
        if changed_ids.is_empty() {
            return Some(self);
        }
        let Self {
            measure_inputs, ranges, mut evaluation, mut people, provisional, outcome, ..
        } = self;
        let scheme = ScoringScheme::with_inputs(framework.pack(), inputs, measure_inputs);
        let flat = &scheme.flat;
        if flat.has_dependents {
            return None;
        }
        let is_changed =
            |index: &usize| flat.node(*index).is_some_and(|it| changed_ids.contains(&it.id));
        let changed: Vec<usize> = (0..flat.root()).filter(is_changed).collect();
        let mut dimensions = BTreeSet::new();
        for index in &changed {
            ladder::collect_node_dates(flat, inputs, *index, &mut evaluation.evidence_dates);
            if let Ok(position) = flat.questions.binary_search(index) {
                let item = respondents::question_item(flat, inputs, position);
                drop(item.and_then(|it| evaluation.replace_item(position, it)));
                dimensions.extend(flat.flat_node(*index).map(|it| it.dimension));
            }
        }
        people.extend(
            dimensions.into_iter().map(|it| (it, respondents::respondents_in(flat, inputs, it))),
        );
        let path = flat.with_ancestors(&changed);
        let context = EvaluationContext { scheme: &scheme, ranges: &ranges, inputs };
        drop(evaluation.update_nodes(context, &path));
        let provisional = match provisional
            .filter(|_| evaluation.items.iter().any(QuestionItem::may_get_answer))
        {
            Some(provisional) => Some(provisional.update(context, &evaluation, &changed, &path)),
            None => ProvisionalRange::new(context, &evaluation),
        };
        let builder = OutcomeBuilder {
            context,
            evaluation: &evaluation,
            people: &people,
            provisional: provisional.as_ref(),
        };
        let previous = PreviousOutcome { outcome: &outcome, changed: &changed, path: &path };
        let outcome = Arc::new(builder.build_outcome(framework, Some(previous)));
        let framework = framework.hash();
        let inputs = Arc::clone(inputs);
        Some(Self {
            framework,
            inputs,
            measure_inputs: scheme.measure_inputs,
            ranges,
            evaluation,
            people,
            provisional,
            outcome,
        })
    }
}
