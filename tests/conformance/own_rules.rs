//! Checks the scoring of tiers, and the combination of several respondents' answers.
//!
//! [`tier_framework`] writes out a copy of the tier rules of Muster's default framework. The
//! shipped pack isn't loaded here; the tests of `muster-scoring` cover it.
//!
//! These rules are our own, so the expected results come from no other program: they were worked
//! out by hand. One shortened case of each list:
//!
//! ```text
//! tier_cases        {"input": {"answers": [1, 1, 1, 1, [2, 3]], "exercise_age_days": null},
//!                    "expected": {"dimensions": {"leadership": 1, …}, "overall": 1.3, "tier": "early"}}
//! respondent_cases  {"input": {"responses": [3, 5]},
//!                    "expected": {"mean": 4, "median": 4, "min": 3, "max": 5, "flag_spread": true, "how": "combined"}}
//! ```

use muster_base::{exact::Exact, time::Date};
use muster_scoring::{
    answer::{Answer, evidence::Evidence},
    framework::Framework,
    score::{QuestionValue, explanation::ValueNote},
};
use serde_json::{Value, json};

use crate::{
    test_review::{
        TestReview, build_framework, check_close, check_measure, check_text, group, number_scale,
        parse_answer, parse_number, question, reached_rung, tolerance,
    },
    vectors::{Tally, read_vectors},
};

const DIMENSIONS: [&str; 5] = ["leadership", "staffing", "processes", "technology", "measurement"];

#[test]
fn tiers_and_combined_answers_are_as_worked_out_by_hand() {
    let file = &read_vectors("own_rules");
    let mut tally = Tally::new(file);
    let framework = tier_framework(file);
    tally.run_cases("tier_cases", |case| check_tier(&framework, case));
    tally.run_cases("respondent_cases", check_respondents);
    tally.finish();
}

/// Returns the numbers in nested lists.
fn all_numbers(value: &Value) -> Vec<Exact> {
    match value {
        Value::Number(_) => vec![parse_number(value)],
        Value::Array(list) => list.iter().flat_map(all_numbers).collect(),
        Value::Null | Value::Bool(_) | Value::String(_) | Value::Object(_) => Vec::new(),
    }
}

/// Builds a framework with the tier rules, and with two questions in each dimension, such as
/// `staffing1` and `staffing2`. Its scale has all answers that occur in the file.
fn tier_framework(file: &Value) -> Framework {
    let cases = file["tier_cases"].as_array().unwrap();
    let values = cases.iter().flat_map(|it| all_numbers(&it["input"]["answers"]));
    let nodes: Vec<Value> = DIMENSIONS
        .iter()
        .map(|it| {
            let fields = json!({"evidence": {"kind": "exercise"}});
            let first = question(&format!("{it}1"), "level", fields);
            group(it, "dimension", [first, question(&format!("{it}2"), "level", json!({}))])
        })
        .collect();
    build_framework(json!({
        "nodes": nodes,
        "scales": {"level": number_scale(values)},
        "measures": [
            {"id": "score", "at": "dimension", "of": "items", "op": "mean", "blank": "skip", "na": "exclude"},
            {"id": "overall", "at": "root", "of": "score", "op": "mean", "blank": "block", "na": "block"},
        ],
        "ladders": [{"id": "tier", "at": "root", "mode": "cumulative", "empty": "fail", "rungs": [
            {"id": "early", "name": {"en": "early"}},
            {"id": "strategic", "name": {"en": "strategic"}, "require": [
                {"measure": "overall", "min": "2.6"},
                {"each": {"measure": "score", "min": "2.6", "except": 1}},
                {"each": {"measure": "score", "min": "1.6"}}]},
            {"id": "optimized", "name": {"en": "optimized"}, "require": [
                {"measure": "overall", "min": "4"},
                {"each": {"measure": "score", "min": "2.6"}},
                {"evidence": {"kind": "exercise", "max_age_days": 365}}]},
        ]}],
    }))
}

/// Checks the scores of the dimensions, the overall score and the tier.
fn check_tier(framework: &Framework, case: &Value) -> Result<(), String> {
    let mut review = TestReview::new(framework.clone());
    let age = case["input"]["exercise_age_days"].as_i64();
    let record = age.map(|it| {
        let day = Date::of_days(review.inputs.as_of.days_since_epoch() - it);
        Evidence::of_text("record", "exercise", Some(day))
    });
    for (dimension, value) in DIMENSIONS.iter().zip(case["input"]["answers"].as_array().unwrap()) {
        // A number answers only the first question of the dimension, a list answers several.
        let values = value.as_array().cloned().unwrap_or_else(|| vec![value.clone()]);
        for (number, value) in (1..).zip(&values) {
            let evidence = record.iter().cloned().collect();
            let answer = Answer { evidence, ..Answer::new(parse_answer(value).unwrap()) };
            review.insert_answer(&format!("{dimension}{number}"), 1, answer);
        }
    }
    let outcome = review.outcome();
    let expected = &case["expected"];
    for it in DIMENSIONS {
        check_measure(&outcome, "score", it, &expected["dimensions"][it])?;
    }
    check_measure(&outcome, "overall", "", &expected["overall"])?;
    check_text("tier", reached_rung(&outcome, "tier", ""), &expected["tier"])
}

/// Checks the combined value of several respondents for every method of combining, and whether
/// answers that lie far apart are reported.
fn check_respondents(case: &Value) -> Result<(), String> {
    let input = &case["input"];
    let expected = &case["expected"];
    for combine in ["mean", "median", "min", "max"] {
        let mut review = TestReview::new(build_framework(json!({
            "nodes": [question("q", "level", json!({"kind": "dimension"}))],
            "scales": {"level": number_scale((1..=5).map(Exact::whole))},
            "respondents": {"combine": combine, "na": "majority", "flag_spread": 2},
        })));
        for (person, response) in (1..).zip(input["responses"].as_array().unwrap()) {
            review.answer_as("q", person, response);
        }
        if let Some(response) = input.get("consensus") {
            review.inputs.agreed.insert("q".parse().unwrap(), parse_answer(response).unwrap());
        }
        let outcome = review.outcome();
        let question = &outcome.questions[&"q".parse().unwrap()];
        let how = match &question.value {
            QuestionValue::Value { value, .. } => {
                check_close(combine, value.as_ref(), &expected[combine], &tolerance())?;
                if question.how.is_agreed() { "consensus" } else { "combined" }
            }
            QuestionValue::NotApplicable => {
                check_text(combine, Some("NA"), &expected[combine])?;
                "na_majority"
            }
            QuestionValue::Blank => return Err("blank".to_owned()),
        };
        check_text("how", Some(how), &expected["how"])?;
        let is_flagged = question.how.notes.iter().any(|it| matches!(it, ValueNote::Spread(_)));
        if Some(is_flagged) != expected["flag_spread"].as_bool() {
            return Err(format!("flag: {:?}", question.how));
        }
    }
    Ok(())
}
