//! The next rung of each ladder with the questions that it requires, and the result at the targets.
//! The glossary in `docs/architecture.md` explains measures, ladders and rungs.

use std::collections::BTreeSet;

use muster_base::{
    exact::Exact,
    ids::{LadderId, MeasureId, NodeId, OptionId, RungId},
};

use crate::{
    framework::{
        Condition, ConditionLimit, Framework, Ladder, LadderMode, Node, Operator, UnmetLimit,
        flat::FlatFramework,
    },
    score::{
        self, AnswerChange, LadderOutcome, QuestionValue, ReviewOutcome, ScoringInputs, ladder,
        live::LiveScoring, measure_inputs::ScoringScheme, respondents::QuestionState,
    },
};

/// The next rung of a ladder, and what is missing for it.
#[derive(Debug, Clone, PartialEq)]
pub struct NextRung {
    /// Node of the ladder; `None` for the whole framework.
    pub node: Option<NodeId>,
    /// Name of the rung.
    pub name: String,
    /// Questions that its conditions require and that aren't met yet, in the order of the
    /// framework.
    pub questions: Vec<NodeId>,
}

/// Returns the next rung of each cumulative ladder for the whole framework. If it has no ladder,
/// those of its nodes count.
///
/// `outcome` must be the result of `inputs`.
pub fn find_next_rungs(
    framework: &Framework,
    inputs: &ScoringInputs,
    outcome: &ReviewOutcome,
) -> Vec<NextRung> {
    let live = LiveScoring::new(ScoringScheme::new(framework.pack(), inputs), inputs);
    if live.scheme.rates_groups() {
        return Vec::new();
    }
    let finder = RungFinder { framework, live: &live };
    let has_main = outcome.ladders.iter().any(|it| it.node.is_none());
    let ladders = outcome.ladders.iter().filter(|it| it.node.is_none() || !has_main);
    ladders.filter_map(|it| finder.next_rung(it)).collect()
}

/// Returns the result that all questions would have at their targets. `outcome` must be the result
/// of `inputs`.
pub fn outcome_at_targets(
    framework: &Framework,
    inputs: &ScoringInputs,
    outcome: &ReviewOutcome,
) -> ReviewOutcome {
    let applies = |id: &NodeId| {
        let value = outcome.questions.get(id).map(|it| &it.value);
        !matches!(value, Some(QuestionValue::NotApplicable))
    };
    let targets = inputs.targets.iter().filter(|(it, _)| applies(it));
    let change = |(question, to): (&NodeId, &OptionId)| AnswerChange {
        question: question.clone(),
        to: to.clone(),
        proven: true,
    };
    let changes: Vec<AnswerChange> = targets.map(change).collect();
    let mut assumed = score::with_changes(framework, inputs, &changes);
    let exact = inputs.imported_targets.clone();
    assumed.imported.questions.extend(exact.questions.into_iter().filter(|(id, _)| applies(id)));
    if exact.groups.is_empty() {
        assumed.imported.groups.clear();
    } else {
        assumed.imported.groups.extend(exact.groups);
    }
    score::score_review(framework, &assumed)
}

/// Returns whether a question or an imported group at or below `node` has a target.
pub fn has_target(inputs: &ScoringInputs, node: &Node) -> bool {
    inputs.targets.contains_key(&node.id)
        || inputs.imported_targets.contains(&node.id)
        || node.children.iter().any(|it| has_target(inputs, it))
}

struct RungFinder<'a> {
    framework: &'a Framework,
    live: &'a LiveScoring<'a>,
}

impl<'a> RungFinder<'a> {
    fn flat(&self) -> &FlatFramework<'a> {
        &self.live.scheme.flat
    }

    fn next_rung(&self, outcome: &LadderOutcome) -> Option<NextRung> {
        let mut ladders = self.framework.pack().ladders.iter().enumerate();
        let (index, ladder) = ladders.find(|(_, it)| it.id == outcome.ladder)?;
        if ladder.mode != LadderMode::Cumulative {
            return None;
        }
        let stopped_by = outcome.stopped_by.as_ref()?;
        let next = ladder.rungs.iter().position(|it| it.id == *stopped_by)?;
        let rung_outcome = outcome.rungs.get(next)?;
        let node_index = outcome.node.as_ref().and_then(|it| self.flat().node_index(it));
        let node_index = node_index.unwrap_or_else(|| self.flat().root());
        let questions = self.questions_for_rung(index, next, node_index);
        Some(NextRung {
            node: outcome.node.clone(),
            name: rung_outcome.name.clone(),
            questions: questions.into_iter().filter_map(|it| self.flat().id(it)).collect(),
        })
    }

    /// Returns the unmet questions that a rung requires at `node_index`. `ladder` and `rung` are
    /// positions.
    fn questions_for_rung(&self, ladder: usize, rung: usize, node_index: usize) -> BTreeSet<usize> {
        let ladders = &self.framework.pack().ladders;
        let conditions = ladders.get(ladder).and_then(|it| it.rungs.get(rung));
        let conditions = conditions.map_or_default(|it| it.require.as_slice());
        let outcomes =
            self.live.evaluation.ladder_at(ladder, node_index).and_then(|it| it.rungs.get(rung));
        let outcomes = outcomes.map_or_default(|it| it.conditions.as_slice());
        let failing = conditions.iter().zip(outcomes).filter(|(_, it)| it.holds != Some(true));
        failing.flat_map(|(it, _)| self.questions_for_condition(it, ladder, node_index)).collect()
    }

    /// Returns the unmet questions that `condition` of the ladder at position `ladder_index`
    /// requires at `node_index`.
    fn questions_for_condition(
        &self,
        condition: &Condition,
        ladder_index: usize,
        node_index: usize,
    ) -> Vec<usize> {
        let flat = self.flat();
        let only_unmet = |mut questions: Vec<usize>| {
            questions.retain(|it| self.is_unmet(*it));
            questions
        };
        match condition {
            Condition::AllMet(it) => only_unmet(flat.selected_questions(&it.filter, node_index)),
            Condition::ShareMet(it) => only_unmet(flat.selected_questions(&it.filter, node_index)),
            Condition::UnmetLimit(it) => {
                let mut questions = only_unmet(flat.questions_at(node_index).to_vec());
                questions.retain(|node_index| !self.is_excused(it, *node_index));
                questions
            }
            Condition::Measure(it) => match &it.min {
                Some(ConditionLimit::Number(limit)) => {
                    self.questions_below_limit(&it.measure, limit, node_index)
                }
                Some(ConditionLimit::Measure { .. }) | None => Vec::new(),
            },
            Condition::Ladder(it) => {
                self.questions_up_to_rung(&it.id, &it.min, ladder_index, |_| vec![node_index])
            }
            Condition::EachLadder(it) => {
                self.questions_up_to_rung(&it.ladder, &it.min, ladder_index, |ladder| {
                    flat.nearest_below(&ladder.at, node_index)
                })
            }
            Condition::Each(_)
            | Condition::Evidence(_)
            | Condition::Answered(_)
            | Condition::Facts(_)
            | Condition::AnyOf(_) => Vec::new(),
        }
    }

    /// Returns the unmet questions that the ladder `id` requires for its rungs up to `min`, at the
    /// nodes that `nodes_of` returns.
    ///
    /// `ladder_index` is the position of the ladder that refers to `id`. It may only refer to
    /// ladders listed before it, which also ends the recursion.
    fn questions_up_to_rung(
        &self,
        id: &LadderId,
        min: &RungId,
        ladder_index: usize,
        nodes_of: impl Fn(&Ladder) -> Vec<usize>,
    ) -> Vec<usize> {
        let earlier = self.framework.pack().ladders.iter().take(ladder_index);
        let Some((index, ladder)) = earlier.enumerate().find(|(_, it)| it.id == *id) else {
            return Vec::new();
        };
        let end = ladder.rungs.iter().position(|it| it.id == *min).map_or(0, |it| it + 1);
        let questions_at = |node_index: usize| {
            (0..end).flat_map(move |rung| self.questions_for_rung(index, rung, node_index))
        };
        nodes_of(ladder).into_iter().flat_map(questions_at).collect()
    }

    /// Returns the questions that are unanswered or below `limit`, if the measure is the minimum of
    /// its questions. With other operators, such as a mean, no specific question is required.
    fn questions_below_limit(
        &self,
        measure: &MeasureId,
        limit: &Exact,
        node_index: usize,
    ) -> Vec<usize> {
        let pack = self.framework.pack();
        let Some(measure) = pack.measures.iter().find(|it| it.id == *measure) else {
            return Vec::new();
        };
        if measure.op != Operator::Min || !measure.of.is_items() {
            return Vec::new();
        }
        let flat = self.flat();
        let is_measured = |question: &usize| {
            measure.filter.as_ref().is_none_or(|it| flat.is_selected(it, *question))
        };
        let is_too_low = |question: &usize| match self.question_state(*question) {
            Some(QuestionState::Value(state)) => state.value.as_ref().is_some_and(|it| it < limit),
            Some(QuestionState::Blank) => true,
            Some(QuestionState::NotApplicable(_)) | None => false,
        };
        let questions = flat.questions_at(node_index).iter().copied();
        questions.filter(is_measured).filter(is_too_low).collect()
    }

    fn question_state(&self, node_index: usize) -> Option<&QuestionState> {
        let position = self.flat().questions.binary_search(&node_index).ok()?;
        self.live.evaluation.items.get(position).map(|it| &it.state)
    }

    /// Returns whether a question applies and isn't met.
    fn is_unmet(&self, node_index: usize) -> bool {
        match self.question_state(node_index) {
            Some(QuestionState::Value(it)) => it.met == Some(false),
            Some(QuestionState::Blank) => true,
            Some(QuestionState::NotApplicable(_)) | None => false,
        }
    }

    /// Returns whether `limit` allows a question to be unmet.
    fn is_excused(&self, limit: &UnmetLimit, node_index: usize) -> bool {
        let flat = self.flat();
        let option = match self.question_state(node_index) {
            Some(QuestionState::Value(it)) => Some(it.option),
            Some(QuestionState::Blank | QuestionState::NotApplicable(_)) | None => None,
        };
        let scale = flat.scale_at(node_index).map(|it| it.scale);
        flat.node(node_index).is_some_and(|it| ladder::may_be_unmet(limit, it, scale, option))
    }
}
