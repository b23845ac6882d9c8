//! Checks the points of NIST SP 800-171 assessments in the Supplier Performance Risk System (SPRS),
//! and the CMMC status.
//!
//! An assessment begins with 110 points. Each unmet requirement costs 1, 3 or 5; if all are unmet,
//! -203 are left. The status is “final” if all requirements are met. It is “conditional” if at
//! least 88 points are left and the unmet requirements may be postponed in a plan of action. A test
//! case names the answers that differ from a default:
//! `{"default": "met", "answers": {"3.1.1": "not_met"}}`.

use muster_base::{exact::Exact, time::Date};
use muster_scoring::framework::Framework;
use serde_json::{Value, json};

use crate::{
    test_review::{
        TestReview, build_framework, check_close, check_count, check_measure, check_text,
        count_questions, group, measure_value, parse_number, question, reached_rung, tolerance,
    },
    vectors::{Tally, read_vectors},
};

#[test]
fn points_and_status_are_those_of_public_calculators() {
    let file = &read_vectors("sprs");
    let mut tally = Tally::new(file);
    tally.run_cases("cases", |case| check_assessment(file, case));
    tally.run_cases("objective_cases", check_objectives);
    tally.run_cases("percent_compliant_cases", |case| check_percentage(case, "met"));
    tally.run_cases("half_credit_percent_cases", |case| check_percentage(case, "credit"));
    tally.run_cases("date_cases", |case| {
        let opened: Date = case["input"]["opened"].as_str().unwrap().parse().unwrap();
        let due =
            Date::of_days(opened.days_since_epoch() + case["input"]["days"].as_i64().unwrap());
        check_text("due", Some(&due.to_string()), &case["expected"])
    });
    tally.finish();
}

/// Checks the points, the status and the numbers of requirements by answer.
fn check_assessment(file: &Value, case: &Value) -> Result<(), String> {
    let input = &case["input"];
    let expected = &case["expected"];
    let ids = file["points"].as_object().unwrap().keys();
    let lacks_evidence =
        |id: &&String| input["answers"][id.as_str()]["evidence_ok"] == json!(false);
    let needs_evidence = ids.clone().find(lacks_evidence);
    let mut review = TestReview::new(sprs_framework(file, needs_evidence.map(String::as_str)));
    // The sources disagree about an assessment without answers. For one of them, missing answers
    // cost nothing, as if they were “not applicable”; for the other, they cost all points.
    let other_score = case.get("score_if_blanks_cost_points");
    if let Some(score) = other_score {
        check_measure(&review.outcome(), "score", "", score)?;
    }
    let not_applicable = json!("not_applicable");
    let default = if other_score.is_some() { &not_applicable } else { &input["default"] };
    for id in ids {
        let answer = input["answers"].get(id.as_str()).unwrap_or(default);
        // An answer with evidence is an object.
        review.answer(id, answer.get("status").unwrap_or(answer));
    }
    let outcome = review.outcome();
    check_measure(&outcome, "score", "", &expected["score"])?;
    if let Some(status) = expected.get("eligibility") {
        check_text("status", reached_rung(&outcome, "status", ""), status)?;
    }
    let counts = count_questions(&outcome);
    for (key, count) in
        [("implemented", counts.met), ("not_met", counts.unmet), ("unassessed", counts.unanswered)]
    {
        if let Some(expected) = expected.get(key) {
            check_count(key, count, expected)?;
        }
    }
    Ok(())
}

/// Returns the scale of all requirements. A partly met one counts as unmet, and earns half of its
/// credit.
fn status_scale() -> Value {
    json!({"options": [
        {"id": "not_met", "met": false, "credit": "0"},
        {"id": "partial", "met": false, "credit": "0.5"},
        {"id": "met", "met": true, "credit": "1"},
    ]})
}

/// Builds a framework with the points of the file. The requirement `needs_evidence` is only met
/// with evidence.
fn sprs_framework(file: &Value, needs_evidence: Option<&str>) -> Framework {
    let points = file["points"].as_object().unwrap();
    let partial_points = &file["partial_points"];
    let nodes: Vec<Value> = points
        .iter()
        .map(|(id, points)| {
            let mut fields = json!({"points": points});
            if let Some(partial) = partial_points.get(id) {
                fields["points_partial"] = partial.clone();
            }
            if needs_evidence == Some(id) {
                fields["met_needs"] = json!("evidence");
            }
            question(id, "status", fields)
        })
        .collect();
    // Requirements that must never be postponed in a plan of action (POA&M).
    let never = &file["poam_excluded"];
    // A plan of action may only contain requirements worth one point, and the requirement for
    // validated encryption if it is partly met.
    let crypto = "3.13.11";
    let partial_crypto = format!("-{}", parse_number(&partial_points[crypto]));
    build_framework(json!({
        "nodes": [group("all", "all", nodes)],
        "scales": {"status": status_scale()},
        "measures": [
            {"id": "score", "at": "root", "of": "items", "op": "deduct", "start": 110,
             "partial_option": "partial", "blank": "worst", "na": "as_met"},
            {"id": "crypto", "at": "root", "of": "items", "where": {"ids": [crypto]}, "op": "deduct",
             "start": 0, "partial_option": "partial", "blank": "worst", "na": "as_met"},
        ],
        "ladders": [{"id": "status", "at": "root", "mode": "cumulative", "empty": "fail", "na": "exclude",
            "rungs": [
                {"id": "none", "name": {"en": "not_eligible"}},
                {"id": "conditional", "name": {"en": "conditional"}, "require": [
                    {"measure": "score", "min": 88},
                    {"measure": "crypto", "min": partial_crypto},
                    {"open": {"points_max": 1, "but": [crypto], "never": never}}]},
                {"id": "final", "name": {"en": "final"}, "require": [{"all_met": {}}]},
            ]}],
    }))
}

/// Checks the points of a requirement with several objectives, which all have to be met.
///
/// Here, the objectives are answers of several respondents to one question. The lowest of them
/// counts.
fn check_objectives(case: &Value) -> Result<(), String> {
    let input = &case["input"];
    let mut review = TestReview::new(build_framework(json!({
        "nodes": [question("q", "status", json!({"kind": "all", "points": input["weight"]}))],
        "scales": {"status": status_scale()},
        "respondents": {"combine": "min"},
        "measures": [{"id": "score", "at": "root", "of": "items", "op": "deduct", "start": 110,
            "blank": "skip", "na": "as_met"}],
    })));
    for (objective, value) in (1..).zip(input["objectives"].as_array().unwrap()) {
        review.answer_as("q", objective, value);
    }
    let outcome = review.outcome();
    let score = measure_value(&outcome, "score", "");
    // Without objectives, there is no score here, while the source deducts nothing.
    let score = score.unwrap_or_else(|| Exact::whole(110));
    check_close("score", Some(&score), &case["expected"]["score"], &tolerance())
}

/// Checks a percentage. With `met` as `count`, it is the share of met requirements. With `credit`,
/// partly met ones count half.
fn check_percentage(case: &Value, count: &str) -> Result<(), String> {
    let results = case["input"].as_array().unwrap();
    let mut nodes: Vec<Value> =
        (0..results.len()).map(|it| question(&format!("q{it}"), "status", json!({}))).collect();
    if nodes.is_empty() {
        // A framework needs a question.
        nodes.push(question("unanswered", "status", json!({})));
    }
    let mut review = TestReview::new(build_framework(json!({
        "nodes": [group("all", "all", nodes)],
        "scales": {"status": status_scale()},
        "measures": [{"id": "percent", "at": "root", "of": "items", "op": "share", "count": count,
            "times": 100, "blank": "worst", "na": "exclude"}],
    })));
    for (index, value) in results.iter().enumerate() {
        review.answer(&format!("q{index}"), value);
    }
    check_measure(&review.outcome(), "percent", "", &case["expected"])
}
