//! Third stage of scoring: ladders. A ladder is a list of named rungs, such as tiers, with
//! conditions for each rung.
//!
//! A rung holds, fails, or is *undetermined* because an answer or value is missing. The mode of the
//! ladder says which rung is reached:
//! - `Cumulative`: the last rung before the first one that doesn't hold.
//! - `Highest`: the highest rung that holds, even if lower ones fail.
//!
//! An *item* (`QuestionItem`) is a question with the combined value of its answers. A *node index*
//! is the position of a node in the `FlatFramework`; its last index, the root, stands for the whole
//! framework.

mod conditions;

use std::collections::BTreeMap;

use muster_base::{exact::Exact, time::Date};

use self::conditions::{ConditionEvaluator, EvaluatedRung};
use super::{
    RungOutcome, ScoringInputs, Tier, explanation::Clause, measure::MeasureValues,
    measure_inputs::ScoringScheme, respondents::QuestionItem,
};
use crate::{
    answer::{Answer, AnswerValue},
    framework::{
        Ladder, LadderMode, Node, Rung, Scale, UnmetException, UnmetLimit, flat::FlatFramework,
    },
};

/// Result of a ladder at a node.
#[derive(Debug, Clone)]
pub(crate) struct LadderEvaluation {
    /// Position of the rung reached; `None` if the result is undetermined or below the lowest rung.
    pub(crate) reached: Option<usize>,
    /// Reason why it can't be determined which rung is reached.
    pub(crate) undetermined: Option<Clause>,
    pub(crate) rungs: Vec<RungOutcome>,
    /// Position of the rung that blocks progress: the undetermined one, or else the one above
    /// `reached`. It is `None` at the top of the ladder.
    pub(crate) stopped_by: Option<usize>,
    /// Whether the ladder has conditions, but none of them has an applicable input. That happens,
    /// for example, if all questions of a dimension are “not applicable”.
    pub(crate) nothing_applies: bool,
    /// Whether any rung that fails now may still hold when the missing answers are given.
    pub(crate) may_still_hold: bool,
}

/// Maximum number of listed reasons why a rung is undetermined.
const MAX_REASONS: usize = 6;

/// Evaluated ladders: by ladder, then by node.
pub(crate) type LadderEvaluations = Vec<BTreeMap<usize, LadderEvaluation>>;

/// Days of dated evidence, by node. Only nodes that ask for evidence are included.
pub(crate) type EvidenceDates = BTreeMap<usize, Vec<Date>>;

/// Collects the days of evidence for all nodes.
pub(crate) fn evidence_dates(flat: &FlatFramework<'_>, inputs: &ScoringInputs) -> EvidenceDates {
    let mut evidence_dates = EvidenceDates::new();
    for node_index in 0..flat.nodes.len() {
        collect_node_dates(flat, inputs, node_index, &mut evidence_dates);
    }
    evidence_dates
}

/// Updates the days of evidence for one node. An answer that is marked as tested but has no
/// evidence adds no day.
pub(crate) fn collect_node_dates(
    flat: &FlatFramework<'_>,
    inputs: &ScoringInputs,
    node_index: usize,
    evidence_dates: &mut EvidenceDates,
) {
    evidence_dates.remove(&node_index);
    let Some(node) = flat.node(node_index).filter(|it| it.is_question()) else { return };
    let Some(evidence_rule) = &node.evidence else { return };
    let answers = inputs.answers_to(&node.id).into_iter().flat_map(BTreeMap::values);
    let recorded = answers.map(|answer| match &answer.value {
        AnswerValue::Option(_) | AnswerValue::Text(_) | AnswerValue::Number(_) => {
            answer.record_days(&evidence_rule.kind)
        }
        AnswerValue::DontKnow | AnswerValue::NotApplicable { .. } => Vec::new(),
    });
    let mut days: Vec<Date> = recorded.flatten().collect();
    // A passed check is evidence.
    if let Some(check) = inputs.checks.get(&node.id)
        && let Some(scale) = flat.scale_at(node_index).map(|it| it.scale)
        && scale.levels().skip(scale.sufficient_position()).any(|it| it.id == check.level)
    {
        days.push(check.date);
    }
    days.sort_unstable();
    // The same day in the answers of two respondents counts once.
    days.dedup();
    if !days.is_empty() {
        evidence_dates.insert(node_index, days);
    }
}

/// Data that ladders are evaluated from.
#[derive(Debug, Clone, Copy)]
pub(crate) struct LadderContext<'a> {
    pub(crate) scheme: &'a ScoringScheme<'a>,
    pub(crate) items: &'a [QuestionItem],
    pub(crate) measure_values: &'a MeasureValues,
    pub(crate) inputs: &'a ScoringInputs,
    pub(crate) evidence_dates: &'a EvidenceDates,
}

/// Returns the title of a ladder as shown to users.
pub(crate) fn ladder_title(flat: &FlatFramework<'_>, ladder: &Ladder) -> String {
    let text = flat.pack.localized(&ladder.title);
    if text.is_empty() { ladder.id.to_string().replace('_', " ") } else { text.to_owned() }
}

/// Returns the name of a rung as shown to users.
pub(crate) fn rung_name(flat: &FlatFramework<'_>, rung: &Rung) -> String {
    let text = flat.pack.localized(&rung.name);
    if text.is_empty() { rung.id.to_string() } else { text.to_owned() }
}

/// Returns the rung at position `rank` of `ladder`.
pub(crate) fn tier_at(flat: &FlatFramework<'_>, ladder: &Ladder, rank: usize) -> Option<Tier> {
    let rung = ladder.rungs.get(rank)?;
    Some(Tier { id: rung.id.clone(), name: rung_name(flat, rung), rank })
}

impl<'a> LadderContext<'a> {
    /// Evaluates one ladder at one node. `ladder_evaluations` contains the ladders listed before
    /// it.
    pub(crate) fn evaluate_ladder(
        self,
        ladder: &'a Ladder,
        node_index: usize,
        ladder_evaluations: &LadderEvaluations,
    ) -> LadderEvaluation {
        let evaluator =
            ConditionEvaluator { context: self, ladder, node_index, ladder_evaluations };
        let evaluated: Vec<EvaluatedRung> =
            ladder.rungs.iter().map(|it| evaluator.evaluate_rung(it)).collect();
        // Nothing applies to the ladder if that is so for every rung with conditions. The lowest
        // rung usually has none.
        let mut with_conditions = evaluated.iter().filter_map(|it| it.nothing_applies).peekable();
        let nothing_applies = with_conditions.peek().is_some() && with_conditions.all(|it| it);
        let may_still_hold = evaluated.iter().any(|it| it.may_still_hold);
        let rungs: Vec<RungOutcome> = evaluated.into_iter().map(|it| it.outcome).collect();
        let holds: Vec<Option<bool>> = rungs.iter().map(|it| it.holds).collect();
        let (reached, undetermined_rank) = rung_reached(ladder.mode, &holds);
        let next = undetermined_rank.unwrap_or_else(|| reached.map_or(0, |it| it + 1));
        let mut ladder_evaluation = LadderEvaluation {
            reached: if undetermined_rank.is_some() { None } else { reached },
            undetermined: None,
            stopped_by: (next < rungs.len()).then_some(next),
            rungs,
            nothing_applies,
            may_still_hold,
        };
        let undetermined_rung = undetermined_rank.and_then(|it| ladder_evaluation.rungs.get(it));
        ladder_evaluation.undetermined =
            undetermined_rung.map(|it| ladder_evaluation.undetermined_reason(it));
        ladder_evaluation
    }
}

impl LadderEvaluation {
    /// Returns the reason why it can't be determined whether `rung` is reached.
    fn undetermined_reason(&self, rung: &RungOutcome) -> Clause {
        if self.nothing_applies {
            return Clause::NothingApplies;
        }
        let undetermined = rung.conditions.iter().filter(|it| it.holds.is_none());
        let reasons = undetermined.flat_map(|it| match it.detail.0.as_slice() {
            [] => vec![Clause::Condition(Box::new(it.text.clone()))],
            detail => detail.to_vec(),
        });
        let mut why: Vec<Clause> = Vec::new();
        for reason in reasons {
            if !why.contains(&reason) {
                why.push(reason);
            }
        }
        let more = why.len() > MAX_REASONS;
        why.truncate(MAX_REASONS);
        Clause::UndeterminedRung { rung: rung.name.clone(), why, more }
    }
}

/// Returns two positions: that of the rung reached, and that of the undetermined rung that prevents
/// a definite result. `holds` tells for each rung whether it holds, with `None` for undetermined.
fn rung_reached(mode: LadderMode, holds: &[Option<bool>]) -> (Option<usize>, Option<usize>) {
    match mode {
        LadderMode::Cumulative => {
            let first_not_met = holds.iter().position(|it| *it != Some(true));
            let undetermined = first_not_met.filter(|it| holds.get(*it) == Some(&None));
            let passed = first_not_met.unwrap_or(holds.len());
            (passed.checked_sub(1), undetermined)
        }
        LadderMode::Highest => {
            let highest = holds.iter().rposition(|it| *it != Some(false));
            let undetermined = highest.filter(|it| holds.get(*it) == Some(&None));
            (if undetermined.is_some() { None } else { highest }, undetermined)
        }
    }
}

/// Returns whether a ladder reaches at least the rung at position `needed`.
///
/// # Errors
///
/// Returns the undetermined rung on which the answer depends, if there is one.
pub(crate) fn reaches_rung(
    mode: LadderMode,
    rungs: &[RungOutcome],
    needed: usize,
) -> Result<bool, &RungOutcome> {
    let is_undetermined = |it: &&RungOutcome| it.holds.is_none();
    match mode {
        LadderMode::Cumulative => {
            let first_not_met = rungs.iter().take(needed + 1).find(|it| it.holds != Some(true));
            let is_reached = first_not_met.is_none() && needed < rungs.len();
            first_not_met.filter(is_undetermined).map_or(Ok(is_reached), Err)
        }
        LadderMode::Highest => {
            let sufficient = rungs.get(needed..).unwrap_or_default();
            let is_reached = sufficient.iter().any(|it| it.holds == Some(true));
            let undetermined = sufficient.iter().rfind(is_undetermined);
            undetermined.filter(|_| !is_reached).map_or(Ok(is_reached), Err)
        }
    }
}

/// Returns whether `limit` allows the question `node` to be unmet. `option` is the position of its
/// answer on `scale`, or `None` if it is unanswered.
///
/// A rung may tolerate minor shortfalls, as CMMC's status “conditional” does. It tolerates unmet
/// questions that are worth at most `points_max`, and the exceptions listed in `but`. It tolerates
/// none of the questions listed in `never`.
pub(crate) fn may_be_unmet(
    limit: &UnmetLimit,
    node: &Node,
    scale: Option<&Scale>,
    option: Option<usize>,
) -> bool {
    if limit.never.contains(&node.id) {
        return false;
    }
    let is_excused = |exception: &UnmetException| match exception {
        UnmetException::Always(id) => *id == node.id,
        UnmetException::From { node: id, at_least } => {
            let lowest =
                scale.and_then(|scale| scale.options.iter().position(|it| it.id == *at_least));
            *id == node.id && option.zip(lowest).is_some_and(|(option, lowest)| option >= lowest)
        }
    };
    let points = node.points.clone().unwrap_or_else(Exact::zero);
    points <= limit.points_max || limit.but.iter().any(is_excused)
}

/// Returns whether an unanswered question at or below `node_index` asks for evidence of `kind`.
pub(crate) fn may_get_evidence(
    flat: &FlatFramework<'_>,
    items: &[QuestionItem],
    inputs: &ScoringInputs,
    node_index: usize,
    kind: &str,
) -> bool {
    flat.nodes_at(node_index).any(|node_index| {
        let Some(node) = flat.node(node_index) else { return false };
        let asks_for_kind =
            node.is_question() && node.evidence.as_ref().is_some_and(|it| it.kind == kind);
        asks_for_kind
            && match flat.questions.binary_search(&node_index) {
                Ok(position) => items.get(position).is_some_and(QuestionItem::may_get_answer),
                // The question isn't scored, so it has no item.
                Err(_) => inputs.answers_to(&node.id).is_none_or(BTreeMap::is_empty),
            }
    })
}

/// Returns the answers to questions at or below `node_index` that ask for evidence of `kind`.
pub(crate) fn answers_needing_evidence<'a>(
    flat: &FlatFramework<'a>,
    inputs: &'a ScoringInputs,
    node_index: usize,
    kind: &str,
) -> Vec<(&'a Node, &'a Answer)> {
    let nodes = flat.nodes_at(node_index).filter_map(|node_index| flat.node(node_index));
    let asking = nodes.filter(|it| {
        it.is_question() && it.evidence.as_ref().is_some_and(|rule| rule.kind == kind)
    });
    let answers_to = |node: &'a Node| {
        let answers = inputs.answers_to(&node.id).into_iter().flat_map(BTreeMap::values);
        answers.map(move |it| (node, &**it))
    };
    asking.flat_map(answers_to).collect()
}

/// Returns the days of evidence of `kind` at or below `node_index`, with their nodes.
pub(crate) fn matching_dates<'r>(
    flat: &'r FlatFramework<'_>,
    evidence_dates: &'r EvidenceDates,
    node_index: usize,
    kind: &'r str,
) -> impl Iterator<Item = (usize, Date)> + 'r {
    let asks_for_kind = move |node: usize| {
        let evidence_rule = flat.node(node).and_then(|it| it.evidence.as_ref());
        evidence_rule.is_some_and(|it| it.kind == kind)
    };
    let dates = evidence_dates.range(flat.nodes_at(node_index));
    let matching = dates.filter(move |(node, _)| asks_for_kind(**node));
    matching.flat_map(|(node, days)| days.iter().map(|day| (*node, *day)))
}
