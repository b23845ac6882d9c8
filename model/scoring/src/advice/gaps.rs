//! Gaps: differences between targets and results, and the next rung of each ladder. The glossary in
//! `ARCHITECTURE.md` explains measures, ladders and rungs.
//!
//! A *target* is set for a node. It is an option for its questions to reach, or a rung of its ladder.
//!
//! If the next rung of a ladder requires specific questions, only these are listed as gaps, so that the list shows the
//! next step. For example, a domain at maturity level 1 lists its unmet questions of level 2. Those of level 3 are only
//! counted.

use std::collections::{BTreeMap, BTreeSet};

use muster_base::{
    exact::Exact,
    ids::{ActionId, LadderId, MeasureId, NodeId, OptionId, RungId},
};
use schemars::JsonSchema;
use serde::Serialize;

use crate::{
    advice,
    answer::setting::TargetLevel,
    framework::{
        Condition, ConditionLimit, Framework, Ladder, LadderMode, Node, Operator, ScaleOption,
        UnmetLimit, flat::FlatFramework,
    },
    score::{
        self, AnswerChange, ConditionOutcome, LadderOutcome, QuestionValue, ReviewOutcome,
        ScoringInputs, Tier, explanation::ConditionText, ladder, live::LiveScoring,
        measure_inputs::ScoringScheme, respondents::QuestionState,
    },
};

/// Targets and gaps of a review.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Gaps {
    /// Dimensions that have a target, or contain a question with one, the largest gap first.
    pub dimensions: Vec<DimensionGap>,
    /// Questions below their target. Answered ones come first, in the order of the [advice].
    pub questions: Vec<QuestionGap>,
    /// Next rung of each cumulative ladder.
    pub next_rungs: Vec<NextRung>,
    /// Number of questions below their target that aren't listed because the next rung doesn't need them; later ones may.
    pub needed_by_later_rungs: usize,
    /// Number of questions that reach their target.
    pub reached: usize,
}

/// A dimension and its target.
#[derive(Debug, Clone, PartialEq, Serialize, JsonSchema)]
pub struct DimensionGap {
    /// The dimension.
    pub id: NodeId,
    /// Its title.
    pub title: String,
    /// Its own target; `None` if only questions below have one.
    pub target_level: Option<TargetLevel>,
    /// Current figure.
    pub now: Option<Exact>,
    /// Figure that the dimension would have if all questions reached their targets. If the target is a rung, it is the
    /// lowest figure that the rung allows.
    pub target: Option<Exact>,
    /// Difference between target and current figure.
    pub gap: Option<Exact>,
    /// Current rung, if the target is a rung.
    pub rung: Option<Tier>,
    /// Target rung, if the target is one.
    pub target_rung: Option<Tier>,
    /// Number of rungs between current and target rung; 0 while the current one can't be determined.
    pub rungs: usize,
    /// Number of listed questions of the dimension that are below their target.
    pub questions_below_target: usize,
}

/// A question below its target.
#[derive(Debug, Clone, PartialEq, Serialize, JsonSchema)]
pub struct QuestionGap {
    /// The question.
    pub id: NodeId,
    /// The dimension it belongs to.
    pub dimension: NodeId,
    /// Current option; `None` if unanswered.
    pub now: Option<OptionId>,
    /// Target option.
    pub target: OptionId,
    /// Node that the target was set for: the question itself or one above it.
    pub from: NodeId,
    /// Number of levels between current and target option.
    pub steps: usize,
    /// Difference between the level numbers of target and current value, for scales with values.
    pub gap: Option<Exact>,
    /// Its first open action. [`find_gaps`] doesn't know the plan and leaves it `None`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub planned: Option<ActionId>,
}

/// The next rung of a ladder, and what is missing for it.
#[derive(Debug, Clone, PartialEq)]
pub struct NextRung {
    /// The ladder.
    pub ladder: LadderId,
    /// Its title.
    pub title: String,
    /// Node of the ladder; `None` for the whole framework.
    pub node: Option<NodeId>,
    /// The next rung.
    pub next: RungId,
    /// Its name.
    pub name: String,
    /// Meaning in one sentence; may be empty.
    pub meaning: String,
    /// Conditions that don't hold.
    pub conditions: Vec<ConditionOutcome>,
    /// Questions that these conditions require and that aren't met yet, in the order of the framework.
    pub questions: Vec<NodeId>,
}

/// Returns the gaps between `targets`, given by node, and `outcome`, which must be the result of `inputs`.
pub fn find_gaps(
    framework: &Framework,
    inputs: &ScoringInputs,
    targets: &BTreeMap<NodeId, TargetLevel>,
    outcome: &ReviewOutcome,
) -> Gaps {
    let scheme = ScoringScheme::new(framework.pack(), inputs);
    let live = LiveScoring::new(scheme, inputs);
    let finder = GapFinder { framework, inputs, targets, outcome, live: &live };
    if live.scheme.rates_groups() {
        return Gaps { dimensions: finder.dimension_gaps(&[]), ..Gaps::default() };
    }
    let next_rungs = finder.next_rungs();
    let (mut questions, reached) = finder.question_gaps();
    let count_with_hidden = questions.len();
    questions.retain(|it| finder.is_listed(it, &next_rungs));
    let needed_by_later_rungs = count_with_hidden.saturating_sub(questions.len());
    let dimensions = finder.dimension_gaps(&questions);
    let ranked = advice::rank_questions(framework, inputs, outcome);
    let rank = |gap: &QuestionGap| ranked.iter().position(|it| it.question.id == gap.id);
    questions.sort_by_cached_key(|it| rank(it).unwrap_or(usize::MAX));
    Gaps { dimensions, questions, next_rungs, needed_by_later_rungs, reached }
}

/// Returns the result that all questions would have at their targets. `outcome` must be the result of `inputs`.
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
    assumed.imported.questions.extend(exact.questions.into_iter().filter(|it| applies(&it.0)));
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

struct GapFinder<'a> {
    framework: &'a Framework,
    /// Inputs of the result. Their `targets` hold the option that each question should reach.
    inputs: &'a ScoringInputs,
    /// Targets as set by users, also for groups.
    targets: &'a BTreeMap<NodeId, TargetLevel>,
    outcome: &'a ReviewOutcome,
    live: &'a LiveScoring<'a>,
}

impl<'a> GapFinder<'a> {
    fn flat(&self) -> &FlatFramework<'a> {
        &self.live.scheme.flat
    }

    /// Returns all questions below their target, in the order of the framework, and the number of questions that reach
    /// it.
    fn question_gaps(&self) -> (Vec<QuestionGap>, usize) {
        let (mut gaps, mut reached) = (Vec::new(), 0_usize);
        for (node_index, item) in self.flat().questions.iter().zip(&self.live.evaluation.items) {
            let Some(node) = self.flat().node(*node_index) else { continue };
            let Some(target) = self.inputs.targets.get(&node.id) else { continue };
            let (value, is_blank) = match &item.state {
                QuestionState::Value(value) => (Some(value), false),
                QuestionState::Blank => (None, true),
                QuestionState::NotApplicable(_) => continue,
            };
            let Some(scale) = self.framework.scale_of(node) else { continue };
            let levels: Vec<&ScaleOption> = scale.levels().collect();
            let position = |id: &OptionId| levels.iter().position(|it| it.id == *id);
            let now = value.and_then(|it| scale.options.get(it.option)).map(|it| it.id.clone());
            let Some(target_position) = position(target) else { continue };
            let current_position = now.as_ref().and_then(position);
            let target_value = levels.get(target_position).and_then(|it| it.value.as_ref());
            let target_value =
                self.inputs.imported_targets.questions.get(&node.id).or(target_value);
            let number = |value| self.framework.as_level_number(&node.id, value);
            let gap = value.and_then(|it| it.value.as_ref()).zip(target_value);
            let gap = gap.map(|(value, target)| &number(target) - &number(value));
            let is_too_low = match &gap {
                Some(gap) => !gap.is_negative() && !gap.is_zero(),
                None => is_blank || current_position.is_none_or(|it| it < target_position),
            };
            if !is_too_low {
                reached = reached.saturating_add(1);
                continue;
            }
            let steps = target_position.saturating_sub(current_position.unwrap_or(0)).max(1);
            gaps.push(QuestionGap {
                id: node.id.clone(),
                dimension: self.dimension_of(*node_index),
                from: self.target_node(*node_index, target),
                now,
                target: target.clone(),
                steps,
                gap,
                planned: None,
            });
        }
        (gaps, reached)
    }

    fn dimension_of(&self, node_index: usize) -> NodeId {
        let dimension = self.flat().flat_node(node_index).map_or(node_index, |it| it.dimension);
        self.flat().id(dimension).unwrap_or_else(|| NodeId::nearest(""))
    }

    /// Returns the nearest node at or above `node_index` that has the target `target`.
    fn target_node(&self, node_index: usize, target: &OptionId) -> NodeId {
        let mut current = Some(node_index);
        while let Some(flat_node) = current.and_then(|it| self.flat().flat_node(it)) {
            if matches!(self.targets.get(&flat_node.node.id), Some(TargetLevel::Option(it)) if it == target)
            {
                return flat_node.node.id.clone();
            }
            current = flat_node.parent;
        }
        self.flat().id(node_index).unwrap_or_else(|| NodeId::nearest(""))
    }

    /// Returns the dimensions that have a target, or contain a question with one.
    fn dimension_gaps(&self, question_gaps: &[QuestionGap]) -> Vec<DimensionGap> {
        let outcome_at_targets = outcome_at_targets(self.framework, self.inputs, self.outcome);
        let mut gaps = Vec::new();
        for (node, current) in self.framework.dimensions().iter().zip(&self.outcome.dimensions) {
            let target_level = self.targets.get(&node.id).cloned();
            let has_targets_below =
                self.questions_below(node).iter().any(|it| self.inputs.targets.contains_key(it))
                    || (self.live.scheme.rates_groups() && has_target(self.inputs, node));
            if target_level.is_none() && !has_targets_below {
                continue;
            }
            let target = match &target_level {
                Some(TargetLevel::Rung(rung)) => self.min_figure_for(node, rung),
                Some(TargetLevel::Option(_)) | None => outcome_at_targets
                    .dimensions
                    .iter()
                    .find(|it| it.id == node.id)
                    .and_then(|it| it.score.clone()),
            };
            let gap = target.as_ref().zip(current.score.as_ref()).map(|(target, it)| target - it);
            let (rung, target_rung) = match &target_level {
                Some(TargetLevel::Rung(id)) => self.rungs_at(&node.id, id),
                Some(TargetLevel::Option(_)) | None => (None, None),
            };
            let target_rank = target_rung.as_ref().map_or(0, |it: &Tier| it.rank.saturating_add(1));
            let current_rank = rung.as_ref().map_or(0, |it: &Tier| it.rank.saturating_add(1));
            let ladder = self.outcome.ladder_of(&node.id);
            let is_known = ladder.is_none_or(|it| it.undetermined.is_none());
            gaps.push(DimensionGap {
                id: node.id.clone(),
                title: current.title.clone(),
                target_level,
                now: current.score.clone(),
                target,
                gap,
                rung,
                target_rung,
                rungs: if is_known { target_rank.saturating_sub(current_rank) } else { 0 },
                questions_below_target: question_gaps
                    .iter()
                    .filter(|it| it.dimension == node.id)
                    .count(),
            });
        }
        // The largest gap is first.
        gaps.sort_by(|one, other| (other.rungs, &other.gap).cmp(&(one.rungs, &one.gap)));
        gaps
    }

    /// Finds the ladder at `node` that has the rung `id`. Returns the rung reached on it, and the rung `id`.
    fn rungs_at(&self, node: &NodeId, id: &RungId) -> (Option<Tier>, Option<Tier>) {
        let ladders = self.outcome.ladders.iter().filter(|it| it.node.as_ref() == Some(node));
        for ladder in ladders {
            if let Some(rank) = ladder.rungs.iter().position(|it| it.id == *id) {
                let name = ladder.rungs.get(rank).map(|it| it.name.clone()).unwrap_or_default();
                return (ladder.reached.clone(), Some(Tier { id: id.clone(), name, rank }));
            }
        }
        (None, None)
    }

    /// Returns the lowest main figure of a dimension that is required for `rung`, if there is a limit for it. The main
    /// figure is the first measure that the framework computes for the dimension.
    fn min_figure_for(&self, node: &Node, rung: &RungId) -> Option<Exact> {
        let pack = self.framework.pack();
        let node_index = self.flat().node_index(&node.id)?;
        let main = pack.measures.iter().find(|it| self.flat().is_at(&it.at, node_index))?;
        let mut ladders = pack.ladders.iter().filter(|it| self.flat().is_at(&it.at, node_index));
        let (ladder, target_rank) =
            ladders.find_map(|it| Some((it, it.rungs.iter().position(|it| it.id == *rung)?)))?;
        let conditions =
            ladder.rungs.iter().take(target_rank.saturating_add(1)).flat_map(|it| &it.require);
        let limits = conditions.filter_map(|condition| {
            let Condition::Measure(it) = condition else { return None };
            let Some(ConditionLimit::Number(limit)) = &it.min else { return None };
            (it.measure == main.id).then(|| limit.clone())
        });
        limits.max()
    }

    fn questions_below(&self, node: &Node) -> Vec<NodeId> {
        let Some(node_index) = self.flat().node_index(&node.id) else { return Vec::new() };
        self.flat().questions_at(node_index).iter().filter_map(|it| self.flat().id(*it)).collect()
    }

    /// Returns the next rung of each ladder for the whole framework, and at each node whose target is a higher rung.
    /// If the whole framework has no ladder, nodes without a target rung are included too.
    fn next_rungs(&self) -> Vec<NextRung> {
        let has_main = self.outcome.ladders.iter().any(|it| it.node.is_none());
        let is_relevant = |it: &&LadderOutcome| match &it.node {
            None => true,
            Some(node) => match self.targets.get(node) {
                Some(TargetLevel::Rung(id)) => is_above_reached(it, id),
                Some(TargetLevel::Option(_)) | None => !has_main,
            },
        };
        self.outcome
            .ladders
            .iter()
            .filter(is_relevant)
            .filter_map(|it| self.next_rung(it))
            .collect()
    }

    fn next_rung(&self, outcome: &LadderOutcome) -> Option<NextRung> {
        let mut ladders = self.framework.pack().ladders.iter().enumerate();
        let (index, ladder) = ladders.find(|(_, it)| it.id == outcome.ladder)?;
        if ladder.mode != LadderMode::Cumulative {
            return None;
        }
        let stopped_by = outcome.stopped_by.as_ref()?;
        let next = ladder.rungs.iter().position(|it| it.id == *stopped_by)?;
        let (rung, rung_outcome) = (ladder.rungs.get(next)?, outcome.rungs.get(next)?);
        let node_index = outcome.node.as_ref().and_then(|it| self.flat().node_index(it));
        let node_index = node_index.unwrap_or_else(|| self.flat().root());
        let questions = self.questions_for_rung(index, next, node_index);
        let conditions =
            rung_outcome.conditions.iter().filter(|it| it.holds != Some(true)).cloned();
        Some(NextRung {
            ladder: ladder.id.clone(),
            title: outcome.title.clone(),
            node: outcome.node.clone(),
            next: rung.id.clone(),
            name: rung_outcome.name.clone(),
            meaning: self.framework.pack().localized(&rung.text).to_owned(),
            conditions: conditions.collect(),
            questions: questions.into_iter().filter_map(|it| self.flat().id(it)).collect(),
        })
    }

    /// Returns the unmet questions that a rung requires at `node_index`. `ladder` and `rung` are positions.
    fn questions_for_rung(&self, ladder: usize, rung: usize, node_index: usize) -> BTreeSet<usize> {
        let ladders = &self.framework.pack().ladders;
        let conditions = ladders.get(ladder).and_then(|it| it.rungs.get(rung));
        let conditions = conditions.map(|it| it.require.as_slice()).unwrap_or_default();
        let outcomes =
            self.live.evaluation.ladder_at(ladder, node_index).and_then(|it| it.rungs.get(rung));
        let outcomes = outcomes.map(|it| it.conditions.as_slice()).unwrap_or_default();
        let failing = conditions.iter().zip(outcomes).filter(|(_, it)| it.holds != Some(true));
        failing.flat_map(|(it, _)| self.questions_for_condition(it, ladder, node_index)).collect()
    }

    /// Returns the unmet questions that `condition` of the ladder at position `ladder_index` requires at `node_index`.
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

    /// Returns the unmet questions that the ladder `id` requires for its rungs up to `min`, at the nodes that
    /// `nodes_of` returns.
    ///
    /// `ladder_index` is the position of the ladder that refers to `id`. It may only refer to ladders listed before it,
    /// which also ends the recursion.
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

    /// Returns the questions that are unanswered or below `limit`, if the measure is the minimum of its questions. With
    /// other operators, such as a mean, no specific question is required.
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
            Some(QuestionState::Value(it)) => it.value.as_ref().is_some_and(|it| it < limit),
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

    /// Returns whether a gap is listed.
    ///
    /// It is listed if a next rung requires its question. Otherwise it is hidden if a next rung at a node above the
    /// question requires other questions, because those come first. Essentials come first without hiding any.
    fn is_listed(&self, gap: &QuestionGap, next_rungs: &[NextRung]) -> bool {
        if next_rungs.iter().any(|it| it.questions.contains(&gap.id)) {
            return true;
        }
        let Some(node_index) = self.flat().node_index(&gap.id) else { return true };
        let is_above =
            |it: &NextRung| match it.node.as_ref().and_then(|it| self.flat().node_index(it)) {
                Some(top) => self.flat().nodes_below(top).contains(&node_index),
                None => it.node.is_none(),
            };
        let hides_others = |rung: &NextRung| {
            !rung.questions.is_empty()
                && !rung.conditions.iter().any(|it| matches!(it.text, ConditionText::Essentials(_)))
        };
        !next_rungs.iter().any(|it| hides_others(it) && is_above(it))
    }
}

/// Returns whether `ladder` has the rung `id` and hasn't reached it.
fn is_above_reached(ladder: &LadderOutcome, id: &RungId) -> bool {
    let rank = ladder.rungs.iter().position(|it| it.id == *id);
    rank.is_some_and(|it| ladder.reached.as_ref().is_none_or(|reached| reached.rank < it))
}
