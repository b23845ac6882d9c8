//! Results as JSON, for the command line and the JSON report. Their explanations are sentences, always in English.

use std::collections::BTreeMap;

use muster_base::{
    exact::Exact,
    ids::{LadderId, MeasureId, NodeId, RungId},
};
use muster_model::series::compare::{ComparedNode, Comparison, ConditionChange, Movement};
use muster_scoring::{
    advice::gaps::{DimensionGap, Gaps, NextRung, QuestionGap},
    score::{
        ConditionOutcome, Coverage, DimensionOutcome, DueItem, LadderOutcome, MeasureOutcome,
        ProvisionalTiers, QuestionOutcome, QuestionValue, ReviewOutcome, RungOutcome, Tier,
        explanation::Clause,
    },
};
use serde::Serialize;

use crate::text::{explain, i18n::in_english};

/// A whole result.
#[derive(Debug, Serialize)]
pub struct OutcomeJson<'a> {
    /// Name of the tier, or null while `undetermined` gives a reason.
    tier: Option<&'a str>,
    tier_id: Option<&'a RungId>,
    undetermined: Option<String>,
    provisional: Option<TierRange<'a>>,
    coverage: Coverage,
    dimensions: Vec<DimensionJson<'a>>,
    measures: Vec<MeasureJson<'a>>,
    explanation: ExplanationJson<'a>,
    /// Tests and evidence that are overdue or undated.
    due_items: &'a [DueItem],
}

/// The way from the answers to the tiers.
#[derive(Debug, Serialize)]
struct ExplanationJson<'a> {
    ladders: Vec<LadderJson<'a>>,
    questions: BTreeMap<&'a str, QuestionJson<'a>>,
}

/// Returns a whole result, as `muster result --json` and the JSON report have it.
pub fn outcome_json(it: &ReviewOutcome) -> OutcomeJson<'_> {
    let dimensions = it.dimensions.iter().map(|dimension| dimension_json(dimension, it));
    let questions = it.questions.iter().map(|(id, it)| (id.as_str(), question_json(it)));
    OutcomeJson {
        tier: it.tier.as_ref().map(|it| it.name.as_str()),
        tier_id: it.tier.as_ref().map(|it| &it.id),
        undetermined: it.undetermined.as_ref().map(english_clause),
        provisional: it.provisional.as_ref().map(provisional_json),
        coverage: it.coverage,
        dimensions: dimensions.collect(),
        measures: it.measures.iter().map(|it| measure_json(it)).collect(),
        explanation: ExplanationJson {
            ladders: it.ladders.iter().map(ladder_json).collect(),
            questions: questions.collect(),
        },
        due_items: &it.due_items,
    }
}

/// The result of a dimension. `worst` and `best` are the scores that its missing answers allow.
#[derive(Debug, Serialize)]
struct DimensionJson<'a> {
    id: &'a NodeId,
    title: &'a str,
    tier: Option<&'a str>,
    tier_id: Option<&'a RungId>,
    score: Option<&'a Exact>,
    worst: Option<&'a Exact>,
    best: Option<&'a Exact>,
    /// Ends of the scale.
    range: Option<&'a (Exact, Exact)>,
    people: usize,
    answered: usize,
    applicable: usize,
    provisional: Option<TierRange<'a>>,
}

fn dimension_json<'a>(it: &'a DimensionOutcome, outcome: &'a ReviewOutcome) -> DimensionJson<'a> {
    let provisional = outcome.ladder_of(&it.id).and_then(|it| it.provisional.as_ref());
    DimensionJson {
        id: &it.id,
        title: &it.title,
        tier: it.tier.as_ref().map(|it| it.name.as_str()),
        tier_id: it.tier.as_ref().map(|it| &it.id),
        score: it.score.as_ref(),
        worst: it.worst.as_ref(),
        best: it.best.as_ref(),
        range: it.range.as_ref(),
        people: it.people,
        answered: it.answered,
        applicable: it.applicable,
        provisional: provisional.map(provisional_json),
    }
}

/// Names of the worst and the best possible tier while answers are missing.
#[derive(Debug, Serialize)]
struct TierRange<'a> {
    worst: Option<&'a str>,
    best: Option<&'a str>,
    /// False if the range may be wider than what is possible.
    exact: bool,
}

fn provisional_json(it: &ProvisionalTiers) -> TierRange<'_> {
    let [worst, best] = [&it.worst, &it.best].map(|it| it.as_ref().map(|it| it.name.as_str()));
    TierRange { worst, best, exact: it.exact }
}

/// Returns the English sentence of a clause.
fn english_clause(it: &Clause) -> String {
    in_english(|| explain::describe_clause(it))
}

/// A figure that is computed from answers.
#[derive(Debug, Serialize)]
struct MeasureJson<'a> {
    measure: &'a MeasureId,
    node: Option<&'a NodeId>,
    title: &'a str,
    value: Option<&'a Exact>,
    /// Reason why it has no value.
    blocked: Option<String>,
    rule: String,
    /// Inputs with their values.
    used: &'a [(String, Exact)],
    /// Inputs that don't count, with the reason.
    excluded: Vec<(&'a str, String)>,
    missing: &'a [String],
}

fn measure_json(it: &MeasureOutcome) -> MeasureJson<'_> {
    let excluded = it.excluded.iter().map(|(name, why)| (name.as_str(), english_clause(why)));
    MeasureJson {
        measure: &it.measure,
        node: it.node.as_ref(),
        title: &it.title,
        value: it.value.as_ref(),
        blocked: it.blocked.as_ref().map(english_clause),
        rule: in_english(|| explain::describe_rule(&it.rule)),
        used: &it.used,
        excluded: excluded.collect(),
        missing: &it.missing,
    }
}

/// A list of possible results, with the one that was reached.
#[derive(Debug, Serialize)]
struct LadderJson<'a> {
    ladder: &'a LadderId,
    node: Option<&'a NodeId>,
    title: &'a str,
    reached: Option<&'a Tier>,
    undetermined: Option<String>,
    rungs: Vec<RungJson<'a>>,
    stopped_by: Option<&'a RungId>,
    provisional: Option<&'a ProvisionalTiers>,
}

fn ladder_json(it: &LadderOutcome) -> LadderJson<'_> {
    LadderJson {
        ladder: &it.ladder,
        node: it.node.as_ref(),
        title: &it.title,
        reached: it.reached.as_ref(),
        undetermined: it.undetermined.as_ref().map(english_clause),
        rungs: it.rungs.iter().map(rung_json).collect(),
        stopped_by: it.stopped_by.as_ref(),
        provisional: it.provisional.as_ref(),
    }
}

/// A possible result with its conditions.
#[derive(Debug, Serialize)]
struct RungJson<'a> {
    id: &'a RungId,
    name: &'a str,
    /// Null if it can't be decided.
    holds: Option<bool>,
    conditions: Vec<ConditionJson<'a>>,
}

fn rung_json(it: &RungOutcome) -> RungJson<'_> {
    let conditions = it.conditions.iter().map(condition_json).collect();
    RungJson { id: &it.id, name: &it.name, holds: it.holds, conditions }
}

/// A condition of a rung.
#[derive(Debug, Serialize)]
struct ConditionJson<'a> {
    text: String,
    /// Null if it can't be decided.
    holds: Option<bool>,
    value: Option<&'a Exact>,
    limit: Option<&'a Exact>,
    margin: Option<&'a Exact>,
    detail: String,
}

fn condition_json(it: &ConditionOutcome) -> ConditionJson<'_> {
    ConditionJson {
        text: in_english(|| explain::describe_condition(&it.text)),
        holds: it.holds,
        value: it.value.as_ref(),
        limit: it.limit.as_ref(),
        margin: it.margin.as_ref(),
        detail: in_english(|| explain::condition_details(it)),
    }
}

/// The value that counts for a question, with the numbers of its answers.
#[derive(Debug, Serialize)]
struct QuestionJson<'a> {
    value: &'a QuestionValue,
    explanation: String,
    n: usize,
    dont_know: usize,
    not_applicable: usize,
}

fn question_json(it: &QuestionOutcome) -> QuestionJson<'_> {
    QuestionJson {
        value: &it.value,
        explanation: in_english(|| explain::describe_value_explanation(&it.how)),
        n: it.n,
        dont_know: it.dont_know,
        not_applicable: it.not_applicable,
    }
}

/// Results below their targets.
#[derive(Debug, Serialize)]
pub struct GapsJson<'a> {
    dimensions: &'a [DimensionGap],
    questions: &'a [QuestionGap],
    next_rungs: Vec<NextRungJson<'a>>,
    needed_by_later_rungs: usize,
    reached: usize,
}

/// Returns the gaps of a review.
pub fn gaps_json(it: &Gaps) -> GapsJson<'_> {
    GapsJson {
        dimensions: &it.dimensions,
        questions: &it.questions,
        next_rungs: it.next_rungs.iter().map(next_rung_json).collect(),
        needed_by_later_rungs: it.needed_by_later_rungs,
        reached: it.reached,
    }
}

/// The next rung of a ladder, with what it needs.
#[derive(Debug, Serialize)]
struct NextRungJson<'a> {
    ladder: &'a LadderId,
    title: &'a str,
    node: Option<&'a NodeId>,
    next: &'a RungId,
    name: &'a str,
    meaning: &'a str,
    conditions: Vec<ConditionJson<'a>>,
    questions: &'a [NodeId],
}

fn next_rung_json(it: &NextRung) -> NextRungJson<'_> {
    NextRungJson {
        ladder: &it.ladder,
        title: &it.title,
        node: it.node.as_ref(),
        next: &it.next,
        name: &it.name,
        meaning: &it.meaning,
        conditions: it.conditions.iter().map(condition_json).collect(),
        questions: &it.questions,
    }
}

/// The differences between two results.
#[derive(Debug, Serialize)]
pub struct ComparisonJson<'a> {
    /// Before and after.
    tier: &'a (Option<Tier>, Option<Tier>),
    movement: Movement,
    flipped: Vec<ConditionChangeJson<'a>>,
    dimensions: &'a [ComparedNode],
    questions: &'a [ComparedNode],
}

/// Returns the differences between two results.
pub fn comparison_json(it: &Comparison) -> ComparisonJson<'_> {
    ComparisonJson {
        tier: &it.tier,
        movement: it.movement,
        flipped: it.flipped.iter().map(condition_change_json).collect(),
        dimensions: &it.dimensions,
        questions: &it.questions,
    }
}

/// A condition whose outcome has changed.
#[derive(Debug, Serialize)]
struct ConditionChangeJson<'a> {
    rung: &'a RungId,
    name: &'a str,
    decided: bool,
    before: Option<ConditionJson<'a>>,
    after: Option<ConditionJson<'a>>,
}

fn condition_change_json(it: &ConditionChange) -> ConditionChangeJson<'_> {
    ConditionChangeJson {
        rung: &it.rung,
        name: &it.name,
        decided: it.decided,
        before: it.before.as_ref().map(condition_json),
        after: it.after.as_ref().map(condition_json),
    }
}
