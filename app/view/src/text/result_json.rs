//! Results as JSON, for the command line and the JSON report. Their explanations are sentences, always in English.

use std::{collections::BTreeMap, sync::Arc};

use muster_model::{
    compare::{Comparison, ConditionChange},
    gaps::{Gaps, NextRung},
    ids::NodeId,
    scoring::{
        ConditionOutcome, LadderOutcome, MeasureOutcome, QuestionOutcome, ReviewOutcome,
        RungOutcome, explanation::Clause,
    },
};
use serde_json::{Value, json};

use super::{explain, i18n::in_english};

/// Returns a whole result.
pub fn outcome_json(it: &ReviewOutcome) -> Value {
    json!({
        "framework": it.framework,
        "tier": it.tier,
        "undetermined": it.undetermined.as_ref().map(english_clause),
        "dimensions": it.dimensions,
        "measures": measures_json(&it.measures),
        "ladders": ladders_json(&it.ladders),
        "coverage": it.coverage,
        "provisional": it.provisional,
        "questions": questions_json(&it.questions),
        "stale": it.due_items,
    })
}

/// Returns the English sentence of a clause.
pub fn english_clause(it: &Clause) -> String {
    in_english(|| explain::describe_clause(it))
}

/// Returns measures with their rules and inputs.
pub fn measures_json(all: &[Arc<MeasureOutcome>]) -> Value {
    all.iter().map(|it| measure_json(it)).collect()
}

fn measure_json(it: &MeasureOutcome) -> Value {
    let excluded = it.excluded.iter().map(|(name, why)| json!([name, english_clause(why)]));
    json!({
        "measure": it.measure,
        "place": it.node,
        "title": it.title,
        "value": it.value,
        "blocked": it.blocked.as_ref().map(english_clause),
        "rule": in_english(|| explain::describe_rule(&it.rule)),
        "used": it.used,
        "excluded": excluded.collect::<Value>(),
        "missing": it.missing,
    })
}

/// Returns ladders with their rungs and conditions.
pub fn ladders_json(all: &[LadderOutcome]) -> Value {
    all.iter().map(ladder_json).collect()
}

fn ladder_json(it: &LadderOutcome) -> Value {
    json!({
        "ladder": it.ladder,
        "place": it.node,
        "title": it.title,
        "reached": it.reached,
        "undetermined": it.undetermined.as_ref().map(english_clause),
        "rungs": it.rungs.iter().map(rung_json).collect::<Value>(),
        "stopped_by": it.stopped_by,
        "provisional": it.provisional,
    })
}

fn rung_json(it: &RungOutcome) -> Value {
    let conditions: Value = it.conditions.iter().map(condition_json).collect();
    json!({ "id": it.id, "name": it.name, "holds": it.holds, "conditions": conditions })
}

fn condition_json(it: &ConditionOutcome) -> Value {
    json!({
        "text": in_english(|| explain::describe_condition(&it.text)),
        "holds": it.holds,
        "value": it.value,
        "limit": it.limit,
        "margin": it.margin,
        "detail": in_english(|| explain::condition_details(it)),
    })
}

/// Returns the combined values of questions by id, each with its source.
pub fn questions_json(all: &BTreeMap<NodeId, QuestionOutcome>) -> Value {
    all.iter().map(|(id, it)| (id.as_str(), question_json(it))).collect()
}

fn question_json(it: &QuestionOutcome) -> Value {
    json!({
        "value": it.value,
        "how": in_english(|| explain::describe_value_explanation(&it.how)),
        "n": it.n,
        "dont_know": it.dont_know,
        "not_applicable": it.not_applicable,
    })
}

/// Returns the gaps of a review.
pub fn gaps_json(it: &Gaps) -> Value {
    json!({
        "dimensions": it.dimensions,
        "questions": it.questions,
        "gates": it.next_rungs.iter().map(next_rung_json).collect::<Value>(),
        "later": it.needed_by_later_rungs,
        "reached": it.reached,
    })
}

fn next_rung_json(it: &NextRung) -> Value {
    json!({
        "ladder": it.ladder,
        "title": it.title,
        "place": it.node,
        "next": it.next,
        "name": it.name,
        "meaning": it.meaning,
        "conditions": it.conditions.iter().map(condition_json).collect::<Value>(),
        "questions": it.questions,
    })
}

/// Returns the differences between two results.
pub fn comparison_json(it: &Comparison) -> Value {
    json!({
        "tier": it.tier,
        "movement": it.movement,
        "flipped": it.flipped.iter().map(condition_change_json).collect::<Value>(),
        "dimensions": it.dimensions,
        "questions": it.questions,
    })
}

fn condition_change_json(it: &ConditionChange) -> Value {
    json!({
        "rung": it.rung,
        "name": it.name,
        "decided": it.decided,
        "before": it.before.as_ref().map(condition_json),
        "after": it.after.as_ref().map(condition_json),
    })
}
