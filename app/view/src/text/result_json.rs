//! Results as JSON, for the command line and the JSON report. Their explanations are sentences, always in English.

use muster_model::{
    compare::{Comparison, ConditionChange},
    gaps::{Gaps, NextRung},
    scoring::{
        ConditionOutcome, DimensionOutcome, LadderOutcome, MeasureOutcome, ProvisionalTiers,
        QuestionOutcome, ReviewOutcome, RungOutcome, explanation::Clause,
    },
};
use serde_json::{Value, json};

use super::{explain, i18n::in_english};

/// Returns a whole result, as `muster result --json` and the JSON report have it.
///
/// `tier` is a name, and null while `undetermined` gives a reason. `provisional` has the worst and the best possible
/// tier while answers are missing. `due_items` are tests and evidence that are overdue or undated.
pub fn outcome_json(it: &ReviewOutcome) -> Value {
    let dimensions = it.dimensions.iter().map(|dimension| dimension_json(dimension, it));
    let questions = it.questions.iter().map(|(id, it)| (id.as_str(), question_json(it)));
    json!({
        "tier": it.tier.as_ref().map(|it| &it.name),
        "tier_id": it.tier.as_ref().map(|it| &it.id),
        "undetermined": it.undetermined.as_ref().map(english_clause),
        "provisional": it.provisional.as_ref().map(provisional_json),
        "coverage": it.coverage,
        "dimensions": dimensions.collect::<Value>(),
        "measures": it.measures.iter().map(|it| measure_json(it)).collect::<Value>(),
        "explanation": {
            "ladders": it.ladders.iter().map(ladder_json).collect::<Value>(),
            "questions": questions.collect::<Value>(),
        },
        "due_items": it.due_items,
    })
}

/// Returns the result of a dimension. `worst` and `best` are the scores that its missing answers allow.
fn dimension_json(it: &DimensionOutcome, outcome: &ReviewOutcome) -> Value {
    let provisional = outcome.ladder_of(&it.id).and_then(|it| it.provisional.as_ref());
    json!({
        "id": it.id,
        "title": it.title,
        "tier": it.tier.as_ref().map(|it| &it.name),
        "tier_id": it.tier.as_ref().map(|it| &it.id),
        "score": it.score,
        "worst": it.worst,
        "best": it.best,
        "range": it.range,
        "people": it.people,
        "answered": it.answered,
        "applicable": it.applicable,
        "provisional": provisional.map(provisional_json),
    })
}

/// Returns the names of the worst and the best possible tier. Unless `exact`, the range may be wider than what is
/// possible.
fn provisional_json(it: &ProvisionalTiers) -> Value {
    let [worst, best] = [&it.worst, &it.best].map(|it| it.as_ref().map(|it| &it.name));
    json!({ "worst": worst, "best": best, "exact": it.exact })
}

/// Returns the English sentence of a clause.
fn english_clause(it: &Clause) -> String {
    in_english(|| explain::describe_clause(it))
}

fn measure_json(it: &MeasureOutcome) -> Value {
    let excluded = it.excluded.iter().map(|(name, why)| json!([name, english_clause(why)]));
    json!({
        "measure": it.measure,
        "node": it.node,
        "title": it.title,
        "value": it.value,
        "blocked": it.blocked.as_ref().map(english_clause),
        "rule": in_english(|| explain::describe_rule(&it.rule)),
        "used": it.used,
        "excluded": excluded.collect::<Value>(),
        "missing": it.missing,
    })
}

fn ladder_json(it: &LadderOutcome) -> Value {
    json!({
        "ladder": it.ladder,
        "node": it.node,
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

fn question_json(it: &QuestionOutcome) -> Value {
    json!({
        "value": it.value,
        "explanation": in_english(|| explain::describe_value_explanation(&it.how)),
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
        "next_rungs": it.next_rungs.iter().map(next_rung_json).collect::<Value>(),
        "needed_by_later_rungs": it.needed_by_later_rungs,
        "reached": it.reached,
    })
}

fn next_rung_json(it: &NextRung) -> Value {
    json!({
        "ladder": it.ladder,
        "title": it.title,
        "node": it.node,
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
