//! Search for a small set of changed answers that reaches the next rung of the main ladder.
//!
//! Each possible change of one answer is a *candidate*. There are two searches for a set of them:
//! 1. [`smallest_set`] tries all sets by size, smallest first, up to a limit.
//! 2. If that finds nothing, [`removal`] starts from changing every answer, and removes changes that aren't needed.
//!
//! Both apply sets to one [`LiveScoring`], which recomputes only what changed. Finally, each change is lowered to the
//! lowest level that suffices. An *item* (`QuestionItem`) is a question with the combined value of its answers.

mod removal;
mod smallest_set;

use std::collections::BTreeMap;

use super::{AnswerChange, Lift, LiftStep, MAX_TRIES, NoLift, Tier, with_changes};
use crate::{
    framework::{Condition, ConditionLimit, Framework, Ladder, Node, Pack},
    ids::{NodeId, OptionId},
    scoring::{
        Exact, RungOutcome, ScoringInputs,
        explanation::{ClauseList, ConditionText},
        ladder,
        live::LiveScoring,
        measure_inputs::ScoringPlan,
        respondents::{self, QuestionItem, QuestionState},
        score_review,
    },
    time::Date,
};

/// Maximum number of failing conditions that are reported if there is no lift.
const MAX_FAILING: usize = 6;

/// State of the search.
pub(super) struct LiftSearch<'a> {
    framework: &'a Framework,
    inputs: &'a ScoringInputs,
    live: LiveScoring<'a>,
    /// The main ladder.
    ladder: &'a Ladder,
    /// Position of the main ladder in the framework.
    ladder_position: usize,
    /// Position of the rung to reach.
    goal: usize,
    candidates: Vec<CandidateChange>,
    /// Candidates that are currently applied to `live`.
    applied: BTreeMap<QuestionPosition, CandidateId>,
    /// State of each question without changes.
    original_states: BTreeMap<QuestionPosition, QuestionSnapshot>,
}

/// Position of a question among the scored questions, and of its item in the evaluation.
type QuestionPosition = usize;

/// Position of a node in the flat framework.
type NodeIndex = usize;

/// Position in [`LiftSearch::candidates`].
type CandidateId = usize;

/// A set of candidates.
type CandidateSet = Vec<CandidateId>;

/// State of a question, as far as the result depends on it.
#[derive(Clone)]
struct QuestionSnapshot {
    item: QuestionItem,
    /// Days of its dated evidence; `None` if it has none.
    days: Option<Vec<Date>>,
}

/// A possible change of one answer, with the resulting state of the question.
#[derive(Clone)]
struct CandidateChange {
    question: QuestionPosition,
    node_index: NodeIndex,
    new_state: QuestionSnapshot,
    change: AnswerChange,
}

impl<'a> LiftSearch<'a> {
    pub(super) fn new(framework: &'a Framework, inputs: &'a ScoringInputs) -> Result<Self, NoLift> {
        let scoring_plan = ScoringPlan::new(framework.pack(), &inputs.baselines);
        let live = LiveScoring::new(scoring_plan, inputs);
        let (ladder_position, ladder) =
            live.scoring_plan.flat.main_ladder().ok_or(NoLift::NoLadder)?;
        let root = live.scoring_plan.flat.root();
        let ladder_evaluation =
            live.evaluation.ladder_at(ladder_position, root).ok_or(NoLift::NoLadder)?;
        let goal = ladder_evaluation.stopped_by.ok_or(NoLift::AtTop)?;
        let mut search = Self {
            framework,
            inputs,
            live,
            ladder,
            ladder_position,
            goal,
            candidates: Vec::new(),
            applied: BTreeMap::new(),
            original_states: BTreeMap::new(),
        };
        search.collect_candidates();
        Ok(search)
    }

    /// Collects the possible changes. If better answers never lower the result, only the best option is a candidate.
    fn collect_candidates(&mut self) {
        let only_best = is_monotone(self.framework.pack());
        let mut candidates = Vec::new();
        for question in 0..self.live.evaluation.items.len() {
            let Some(item) = self.live.evaluation.items.get(question).cloned() else { continue };
            if matches!(item.state, QuestionState::NotApplicable(_)) && !item.awaits_dependency {
                continue;
            }
            let Some(node_index) = self.live.scoring_plan.flat.questions.get(question).copied()
            else {
                continue;
            };
            let days = self.live.evaluation.evidence_dates.get(&node_index).cloned();
            let original = QuestionSnapshot { item, days };
            let Some(scale) = self.live.scoring_plan.flat.scale_at(node_index) else { continue };
            let mut options: Vec<OptionId> = scale.scale.levels().map(|it| it.id.clone()).collect();
            if only_best {
                options = options.pop().into_iter().collect();
            }
            for option in options {
                let Some(id) = self.live.scoring_plan.flat.id(node_index) else { continue };
                let change = AnswerChange { question: id, to: option, proven: true };
                let candidate = self.new_candidate(question, node_index, change);
                candidates.extend(candidate.filter(|it| it.differs_from(&original)));
            }
            self.original_states.insert(question, original);
        }
        self.candidates = candidates;
    }

    fn new_candidate(
        &self,
        question: QuestionPosition,
        node_index: NodeIndex,
        change: AnswerChange,
    ) -> Option<CandidateChange> {
        let flat = &self.live.scoring_plan.flat;
        let id = change.question.clone();
        // Copies only the data of this question.
        let inputs = ScoringInputs {
            answers: copy_entry(&self.inputs.answers, &id),
            agreed: copy_entry(&self.inputs.agreed, &id),
            targets: copy_entry(&self.inputs.targets, &id),
            roles: self.inputs.roles.clone(),
            teams: self.inputs.teams.clone(),
            ..ScoringInputs::new(self.inputs.as_of)
        };
        let inputs = with_changes(self.framework, &inputs, std::slice::from_ref(&change));
        let item = respondents::question_item(flat, &inputs, question)?;
        let mut evidence_dates = ladder::EvidenceDates::new();
        ladder::collect_node_dates(flat, &inputs, node_index, &mut evidence_dates);
        let new_state = QuestionSnapshot { item, days: evidence_dates.remove(&node_index) };
        Some(CandidateChange { question, node_index, new_state, change })
    }

    /// Returns the maximum number of sets to try. If questions depend on each other, each try takes longer.
    fn max_tries(&self) -> usize {
        if self.live.scoring_plan.flat.has_dependents { MAX_TRIES / 8 } else { MAX_TRIES }
    }

    /// Returns whether the review reaches the goal with exactly the changes of `set`.
    fn reaches_goal(&mut self, set: &[CandidateId]) -> bool {
        // If one answer decides whether other questions are asked, its change affects more than one item. The review is
        // then scored from scratch.
        if self.live.scoring_plan.flat.has_dependents {
            let rungs = self.rungs_after(set);
            return ladder::reaches_rung(self.ladder.mode, &rungs, self.goal) == Ok(true);
        }
        self.apply_set(set);
        self.live.reaches_rung(self.inputs, self.ladder_position, self.goal)
    }

    /// Applies exactly the changes of `set`.
    fn apply_set(&mut self, set: &[CandidateId]) {
        let to_apply: BTreeMap<QuestionPosition, CandidateId> =
            set.iter().filter_map(|it| Some((self.candidates.get(*it)?.question, *it))).collect();
        let mut changed_nodes = Vec::new();
        let previous = std::mem::take(&mut self.applied);
        for (question, candidate) in &previous {
            if to_apply.get(question) != Some(candidate) {
                let original = self.original_states.get(question).cloned();
                self.replace_state(*question, original, &mut changed_nodes);
            }
        }
        for (question, candidate) in &to_apply {
            if previous.get(question) != Some(candidate) {
                let new_state = self.candidates.get(*candidate).map(|it| it.new_state.clone());
                self.replace_state(*question, new_state, &mut changed_nodes);
            }
        }
        self.applied = to_apply;
        self.live.update_ladder_inputs(self.inputs, &changed_nodes, self.ladder_position);
    }

    fn replace_state(
        &mut self,
        question: QuestionPosition,
        state: Option<QuestionSnapshot>,
        changed_nodes: &mut Vec<NodeIndex>,
    ) {
        let node_index = self.live.scoring_plan.flat.questions.get(question).copied();
        let (Some(node_index), Some(QuestionSnapshot { item, days })) = (node_index, state) else {
            return;
        };
        drop(self.live.evaluation.replace_item(question, item));
        match days {
            Some(days) => drop(self.live.evaluation.evidence_dates.insert(node_index, days)),
            None => drop(self.live.evaluation.evidence_dates.remove(&node_index)),
        }
        changed_nodes.push(node_index);
    }

    fn changed_inputs(&self, set: &[CandidateId]) -> ScoringInputs {
        let changes = set.iter().filter_map(|it| self.candidates.get(*it));
        let changes: Vec<AnswerChange> = changes.map(|it| it.change.clone()).collect();
        with_changes(self.framework, self.inputs, &changes)
    }

    /// Scores the review with the changes of `set`, and returns the rungs of the main ladder.
    fn rungs_after(&self, set: &[CandidateId]) -> Vec<RungOutcome> {
        let outcome = score_review(self.framework, &self.changed_inputs(set));
        let mut ladders = outcome.ladders.into_iter();
        let main = ladders.find(|it| it.ladder == self.ladder.id && it.node.is_none());
        main.map(|it| it.rungs).unwrap_or_default()
    }

    /// Returns the first conditions that fail with the changes of `set`.
    fn failing_conditions(&self, set: &[CandidateId]) -> ClauseList<ConditionText> {
        let rungs = self.rungs_after(set);
        let conditions = rungs.iter().take(self.goal + 1).flat_map(|it| &it.conditions);
        let failing = conditions.filter(|it| it.holds != Some(true)).map(|it| it.text.clone());
        ClauseList(failing.take(MAX_FAILING).collect())
    }

    /// Returns the option of a question without changes; the next lower one if its value lies between two.
    fn current_option(
        &self,
        question: QuestionPosition,
        node_index: NodeIndex,
    ) -> Option<&OptionId> {
        let QuestionState::Value(combined) = &self.original_states.get(&question)?.item.state
        else {
            return None;
        };
        let scale = self.live.scoring_plan.flat.scale_at(node_index)?.scale;
        Some(&scale.options.get(combined.option)?.id)
    }

    /// Lowers each change of `set` to the lowest level that still reaches the goal. Each level is first tried without
    /// assuming evidence and a test (see [`AnswerChange::proven`]), then with them.
    ///
    /// Levels below the current one come last: they are only for frameworks in which a better answer can harm.
    fn lower_changes(&mut self, mut set: CandidateSet) -> CandidateSet {
        for position in 0..set.len() {
            let Some(CandidateChange { question, node_index, change, .. }) =
                set.get(position).and_then(|it| self.candidates.get(*it)).cloned()
            else {
                continue;
            };
            let scale = self.live.scoring_plan.flat.scale_at(node_index);
            let mut options: Vec<OptionId> = scale
                .map(|it| it.scale.levels().map(|it| it.id.clone()).collect())
                .unwrap_or_default();
            let current = self.current_option(question, node_index);
            let start = options.iter().position(|it| Some(it) == current).unwrap_or(0);
            options.rotate_left(start);
            let lower_levels = options.into_iter().flat_map(|it| [(it.clone(), false), (it, true)]);
            for (to, proven) in lower_levels {
                let lower = AnswerChange { question: change.question.clone(), to, proven };
                let Some(candidate) = self.new_candidate(question, node_index, lower) else {
                    continue;
                };
                let mut trial = set.clone();
                if let Some(id) = trial.get_mut(position) {
                    *id = self.candidates.len();
                }
                self.candidates.push(candidate);
                if self.reaches_goal(&trial) {
                    set = trial;
                    break;
                }
            }
        }
        set
    }

    /// Lowers the changes of `set` as far as possible, and describes them.
    pub(super) fn build_lift(&mut self, set: &[CandidateId], tried_up_to: usize) -> Lift {
        // All sets of up to `tried_up_to` changes have failed, so a set with one more change is a smallest one.
        let is_smallest = set.len() <= tried_up_to + 1;
        let mut set = set.to_vec();
        set.sort_unstable();
        let set = self.lower_changes(set);
        // With one change lowered, another may no longer be needed.
        let set = self.remove_unneeded(set);
        let flat = &self.live.scoring_plan.flat;
        let steps = set.iter().filter_map(|it| self.candidates.get(*it)).map(|it| {
            let scale = flat.scale_at(it.node_index).map(|it| it.scale);
            let combined = match self.original_states.get(&it.question).map(|it| &it.item.state) {
                Some(QuestionState::Value(combined)) => Some(combined),
                Some(QuestionState::NotApplicable(_) | QuestionState::Blank) | None => None,
            };
            let from =
                combined.zip(scale).and_then(|(combined, it)| it.options.get(combined.option));
            let value = combined.and_then(|it| it.value.as_ref());
            let between = value.filter(|_| from.and_then(|it| it.value.as_ref()) != value);
            LiftStep {
                from: from.map(|it| it.id.clone()),
                between: between.cloned(),
                change: it.change.clone(),
            }
        });
        let steps = steps.collect();
        let rung = ladder::tier_at(flat, self.ladder, self.goal).unwrap_or_else(|| Tier {
            id: self.ladder.id.clone(),
            name: String::new(),
            rank: self.goal,
        });
        Lift { ladder: self.ladder.id.clone(), rung, steps, is_smallest, tried_up_to }
    }
}

impl CandidateChange {
    /// Returns whether the change has any effect. A question that awaits the answer to another may be excluded only for
    /// now, so every change of it is kept.
    fn differs_from(&self, original: &QuestionSnapshot) -> bool {
        let QuestionSnapshot { item, days } = &self.new_state;
        item.state != original.item.state
            || *days != original.days
            || original.item.awaits_dependency
    }
}

/// Returns a map with only the entry of `key`.
fn copy_entry<V: Clone>(map: &BTreeMap<NodeId, V>, key: &NodeId) -> BTreeMap<NodeId, V> {
    map.get(key).map(|it| (key.clone(), it.clone())).into_iter().collect()
}

/// Returns whether a better answer never leads to a lower rung.
///
/// That is not certain with an upper limit, a limit that is itself a measure, negative numbers, a scale whose higher
/// levels earn less, or questions that are only asked after certain answers.
fn is_monotone(pack: &Pack) -> bool {
    fn is_monotone_condition(condition: &Condition) -> bool {
        match condition {
            Condition::Measure(it) => {
                it.below.is_none() && !matches!(it.min, Some(ConditionLimit::Measure { .. }))
            }
            Condition::AnyOf(inner) => inner.iter().all(is_monotone_condition),
            Condition::Each(_)
            | Condition::AllMet(_)
            | Condition::ShareMet(_)
            | Condition::UnmetLimit(_)
            | Condition::Evidence(_)
            | Condition::Answered(_)
            | Condition::Facts(_)
            | Condition::Ladder(_)
            | Condition::EachLadder(_) => true,
        }
    }
    let conditions = pack
        .ladders
        .iter()
        .flat_map(|it| &it.rungs)
        .flat_map(|it| &it.require)
        .all(is_monotone_condition);
    let measures =
        pack.measures.iter().all(|it| !it.times.as_ref().is_some_and(Exact::is_negative));
    let scales = pack.scales.values().all(|scale| {
        let met = scale.levels().map(|it| it.met == Some(true) || !it.met_if.is_empty());
        let credit = scale.levels().map(|it| it.credit.as_ref());
        let mut values = scale.levels().filter_map(|it| it.value.as_ref());
        met.is_sorted() && credit.is_sorted() && !values.any(Exact::is_negative)
    });
    conditions && measures && scales && !has_dependents(&pack.nodes)
}

fn has_dependents(nodes: &[Node]) -> bool {
    nodes.iter().any(|it| it.depends_on.is_some() || has_dependents(&it.children))
}
