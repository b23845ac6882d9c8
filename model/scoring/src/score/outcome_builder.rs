//! Builds the result of a review from the evaluated questions, measures and ladders, with an
//! explanation of each figure.
//!
//! An *item* (`QuestionItem`) is a question with the combined value of its answers. A *node index*
//! is the position of a node in the `FlatFramework`; its last index, the root, stands for the whole
//! framework.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use muster_base::ids::{Name, NodeId};

use super::{
    Coverage, DimensionOutcome, LadderOutcome, MeasureOutcome, QuestionOutcome, ReviewOutcome,
    Tier, due_evidence,
    evaluation::{Evaluation, EvaluationContext},
    explanation::{Clause, MeasureRule, ValueSource},
    ladder,
    measure::{self, MeasureContext, MeasureValue},
    measure_inputs::{InputOrigin, ScoringScheme},
    provisional::ProvisionalRange,
    respondents::{self, QuestionItem, RespondentsByDimension},
};
use crate::framework::{Framework, Ladder, Measure};

/// Data from which a result is built.
#[derive(Debug, Clone, Copy)]
pub(crate) struct OutcomeBuilder<'a> {
    pub(crate) context: EvaluationContext<'a>,
    pub(crate) evaluation: &'a Evaluation,
    /// Respondents by dimension; sorted.
    pub(crate) people: &'a RespondentsByDimension,
    /// Range of possible values while answers are missing; `None` if no answer is missing.
    pub(crate) provisional: Option<&'a ProvisionalRange>,
}

/// The previous result, and the nodes whose values may have changed since. All other parts of it
/// are reused.
#[derive(Debug, Clone, Copy)]
pub(crate) struct PreviousOutcome<'a> {
    pub(crate) outcome: &'a ReviewOutcome,
    /// Node indexes of the questions whose answers changed.
    pub(crate) changed: &'a [usize],
    /// These questions and every node above them.
    pub(crate) path: &'a [usize],
}

impl OutcomeBuilder<'_> {
    pub(crate) fn build_outcome(
        &self,
        framework: &Framework,
        previous: Option<PreviousOutcome<'_>>,
    ) -> ReviewOutcome {
        let EvaluationContext { scheme, inputs, .. } = self.context;
        let (tier, undetermined) = match self.main_tier() {
            Ok(tier) => (Some(tier), None),
            Err(why) => (None, Some(why)),
        };
        let main_ladder = scheme.flat.main_ladder();
        let provisional = main_ladder.zip(self.provisional).and_then(|((index, _), it)| {
            it.rung_range(self.context, self.evaluation, index, scheme.flat.root())
        });
        ReviewOutcome {
            framework: framework.hash(),
            tier,
            undetermined,
            dimensions: self.dimension_outcomes(),
            measures: self.measure_outcomes(previous),
            ladders: self.ladder_outcomes(),
            coverage: self.coverage(previous),
            provisional,
            questions: self.question_outcomes(previous),
            due_items: if scheme.rates_groups() {
                Vec::new()
            } else {
                due_evidence::due_items(&scheme.flat, inputs)
            },
            rated_groups: inputs.imported.groups.keys().cloned().collect(),
        }
    }

    /// Returns the tier of the review, or the reason why there is none.
    fn main_tier(&self) -> Result<Tier, Clause> {
        let EvaluationContext { scheme: ScoringScheme { flat, .. }, inputs, .. } = self.context;
        let is_unknown = |it: &&Name| !flat.pack.baselines.contains_key(*it);
        if let Some(baseline) = inputs.baselines.iter().find(is_unknown) {
            return Err(Clause::NoBaseline(baseline.clone()));
        }
        let (index, ladder) = flat.main_ladder().ok_or(Clause::NoTiers)?;
        let evaluation = self.evaluation.ladder_at(index, flat.root()).ok_or(Clause::NoTiers)?;
        let tier = evaluation.reached.and_then(|it| self.tier_at(ladder, it));
        tier.ok_or_else(|| evaluation.undetermined.clone().unwrap_or(Clause::BelowLowestRung))
    }

    fn tier_at(&self, ladder: &Ladder, rank: usize) -> Option<Tier> {
        ladder::tier_at(&self.context.scheme.flat, ladder, rank)
    }

    fn dimension_outcomes(&self) -> Vec<DimensionOutcome> {
        let flat = &self.context.scheme.flat;
        let dimensions = flat.children(flat.root()).into_iter();
        dimensions.filter_map(|it| self.dimension_outcome(it)).collect()
    }

    fn dimension_outcome(&self, node_index: usize) -> Option<DimensionOutcome> {
        let flat = &self.context.scheme.flat;
        let node = flat.node(node_index)?;
        let measure = self.context.scheme.main_measure(node_index);
        let mut ladders = flat.pack.ladders.iter().zip(&self.evaluation.ladder_evaluations);
        let tier = ladders
            .find_map(|(ladder, evaluations)| Some((ladder, evaluations.get(&node_index)?)))
            .and_then(|(ladder, evaluation)| self.tier_at(ladder, evaluation.reached?));
        let question_items =
            self.evaluation.items.get(flat.question_range(node_index)).unwrap_or_default();
        let is_complete = !question_items.iter().any(QuestionItem::may_get_answer);
        let provisional = if is_complete { None } else { self.provisional };
        // Scores that the missing answers can still lead to.
        let possible_range = provisional
            .zip(measure)
            .and_then(|(provisional, it)| provisional.measure_range(it, node_index))
            .cloned();
        let (worst, best) = possible_range.unzip();
        // Lowest and highest score that any answers could give, whatever is answered so far.
        let scale_bounds =
            measure.and_then(|it| self.context.ranges.get(it)?.get(&node_index).cloned());
        let title = flat.pack.localized(&node.text);
        Some(DimensionOutcome {
            id: node.id.clone(),
            title: if title.is_empty() { flat.node_title(node) } else { title.to_owned() },
            score: measure.and_then(|it| {
                self.evaluation.measure_values.get(it)?.get(&node_index)?.value().cloned()
            }),
            worst,
            best,
            range: scale_bounds,
            tier,
            answered: question_items.iter().filter(|it| it.applies() && !it.is_blank()).count(),
            applicable: question_items.iter().filter(|it| it.applies()).count(),
            people: self.people.get(&node_index).map_or(0, Vec::len),
        })
    }

    fn coverage(&self, previous: Option<PreviousOutcome<'_>>) -> Coverage {
        let EvaluationContext { scheme: ScoringScheme { flat, .. }, inputs, .. } = self.context;
        let assigned = |node_index: &&usize| {
            flat.node(**node_index).is_some_and(|it| inputs.assigned.contains(&it.id))
        };
        let applicable = || self.evaluation.items.iter().filter(|it| it.applies());
        Coverage {
            answered: applicable().filter(|it| !it.is_blank()).count(),
            applicable: applicable().count(),
            assigned: match previous {
                Some(previous) => previous.outcome.coverage.assigned,
                None => flat.questions.iter().filter(assigned).count(),
            },
            people: self.people.values().flatten().collect::<BTreeSet<_>>().len(),
        }
    }

    fn question_outcomes(
        &self,
        previous: Option<PreviousOutcome<'_>>,
    ) -> BTreeMap<NodeId, QuestionOutcome> {
        let Some(previous) = previous else {
            let all = 0..self.context.scheme.flat.nodes.len();
            return all.filter_map(|node_index| self.question_outcome(node_index)).collect();
        };
        let mut questions = previous.outcome.questions.clone();
        questions.extend(
            previous.changed.iter().filter_map(|node_index| self.question_outcome(*node_index)),
        );
        questions
    }

    /// Returns the id and value of the node at `node_index`, if it is a question.
    fn question_outcome(&self, node_index: usize) -> Option<(NodeId, QuestionOutcome)> {
        let EvaluationContext { scheme: ScoringScheme { flat, .. }, inputs, .. } = self.context;
        let node = flat.node(node_index).filter(|it| it.is_question())?;
        let outcome = match flat.questions.binary_search(&node_index) {
            Ok(position) => self.evaluation.items.get(position)?.outcome.clone(),
            Err(_) if inputs.left_out.contains(&node.id) => QuestionOutcome {
                how: ValueSource::LeftOut.into(),
                ..respondents::outside_baseline()
            },
            Err(_) if node.scale.is_none() => {
                respondents::open_question(inputs.answers_to(&node.id))
            }
            Err(_) => respondents::outside_baseline(),
        };
        Some((node.id.clone(), outcome))
    }

    /// Returns every measure at every node. Unchanged ones are taken from the previous result.
    fn measure_outcomes(&self, previous: Option<PreviousOutcome<'_>>) -> Vec<Arc<MeasureOutcome>> {
        let scheme = self.context.scheme;
        // Both results list the same measures in the same order.
        let mut previous_measures = previous.map(|it| it.outcome.measures.iter());
        let path: Option<BTreeSet<usize>> = previous.map(|it| it.path.iter().copied().collect());
        let is_unchanged =
            |node_index: usize| path.as_ref().is_some_and(|it| !it.contains(&node_index));
        let mut outcomes = Vec::new();
        for (index, (measure, values)) in
            scheme.flat.pack.measures.iter().zip(&self.evaluation.measure_values).enumerate()
        {
            for node_index in self.root_first(values.keys().copied()) {
                let previous_outcome = previous_measures.as_mut().and_then(Iterator::next);
                outcomes.push(match previous_outcome {
                    Some(it) if is_unchanged(node_index) => Arc::clone(it),
                    Some(_) | None => Arc::new(self.measure_outcome(index, measure, node_index)),
                });
            }
        }
        outcomes
    }

    fn measure_outcome(
        &self,
        index: usize,
        measure: &Measure,
        node_index: usize,
    ) -> MeasureOutcome {
        let EvaluationContext { scheme, ranges, .. } = self.context;
        let measure_context = MeasureContext { scheme, items: &self.evaluation.items, ranges };
        let computed =
            measure_context.compute_measure(index, node_index, &self.evaluation.measure_values);
        let name = |from: &InputOrigin| measure::input_name(scheme, *from);
        MeasureOutcome {
            measure: measure.id.clone(),
            node: scheme.flat.id(node_index),
            title: measure::measure_title(scheme.flat.pack, measure),
            value: computed.measure_value.value().cloned(),
            range: ranges.get(index).and_then(|it| it.get(&node_index)).cloned(),
            blocked: match &computed.measure_value {
                MeasureValue::Value(_) => None,
                MeasureValue::NotApplicable(why) | MeasureValue::Missing(why) => Some(why.clone()),
            },
            rule: MeasureRule {
                is_imported: scheme.rates_groups(),
                ..measure::measure_rule(measure, scheme.inputs_of(index, node_index))
            },
            used: computed.used.iter().map(|(from, it)| (name(from), it.clone())).collect(),
            excluded: computed
                .excluded
                .iter()
                .map(|(from, why)| (name(from), why.clone()))
                .collect(),
            missing: computed.missing.iter().map(name).collect(),
        }
    }

    /// Sorts node indexes: the root first, then nodes in the order of the framework.
    fn root_first(&self, nodes: impl Iterator<Item = usize>) -> Vec<usize> {
        let root = self.context.scheme.flat.root();
        let mut nodes: Vec<usize> = nodes.collect();
        nodes.sort_by_key(|it| (*it != root, *it));
        nodes
    }

    fn ladder_outcomes(&self) -> Vec<LadderOutcome> {
        let flat = &self.context.scheme.flat;
        let mut outcomes = Vec::new();
        for (index, (ladder, evaluations)) in
            flat.pack.ladders.iter().zip(&self.evaluation.ladder_evaluations).enumerate()
        {
            for node_index in self.root_first(evaluations.keys().copied()) {
                let Some(ladder_evaluation) = evaluations.get(&node_index) else { continue };
                let stopped_by = ladder_evaluation.stopped_by.and_then(|it| ladder.rungs.get(it));
                outcomes.push(LadderOutcome {
                    ladder: ladder.id.clone(),
                    node: flat.id(node_index),
                    title: ladder::ladder_title(flat, ladder),
                    reached: ladder_evaluation.reached.and_then(|it| self.tier_at(ladder, it)),
                    undetermined: ladder_evaluation.undetermined.clone(),
                    rungs: ladder_evaluation.rungs.clone(),
                    stopped_by: stopped_by.map(|it| it.id.clone()),
                    provisional: self.provisional.and_then(|it| {
                        it.rung_range(self.context, self.evaluation, index, node_index)
                    }),
                });
            }
        }
        outcomes
    }
}
