//! Checks published NIST CSF assessments with a current and a target profile.
//!
//! Every item has a score from 0 to 10 and a target. The reports give a mean score and a rating for
//! each function of the CSF (such as GV, “Govern”), an overall rating that also depends on open
//! audit findings, and bands for the scores, such as “Minimally Acceptable”.

use std::collections::BTreeSet;

use muster_base::exact::Exact;
use muster_scoring::{framework::Framework, score::ReviewOutcome};
use serde_json::{Value, json};

use crate::{
    test_review::{
        TestReview, band_ladder, build_framework, check_close, check_count, check_measure,
        check_text, count_questions, group, measure_value, number_scale, parse_number, question,
        range_scale, reached_rung, tolerance,
    },
    vectors::{Tally, read_vectors},
};

/// An assessed item with its current and target score.
struct Item {
    /// For example `GV.OC-01 Ex1`.
    id: String,
    /// For example `GV`.
    function: String,
    score: Exact,
    target: Exact,
}

impl Item {
    fn new(id: &str, score: &Value, target: &Value) -> Self {
        Self {
            id: id.to_owned(),
            function: id.get(..2).unwrap().to_owned(),
            score: parse_number(score),
            target: parse_number(target),
        }
    }
}

#[test]
fn profiles_have_the_scores_and_ratings_of_the_published_reports() {
    let file = &read_vectors("csf_profile");
    let mut tally = Tally::new(file);
    tally.run_cases("audit_cases", check_audit_report);
    tally.run_cases("quarter_cases", check_quarter);
    tally.run_cases("band_cases", check_colour);
    tally.run_cases("snap_to_quarter_cases", check_snapped_score);
    tally.finish();
}

/// Checks the colour of a score, which depends on its share of the highest possible score.
fn check_colour(case: &Value) -> Result<(), String> {
    let score = &case["input"]["score"];
    let highest = &case["input"]["scale"];
    let colours = [("red", None), ("yellow", Some("0.5")), ("green", Some("0.8"))];
    let mut review = TestReview::new(build_framework(json!({
        "nodes": [question("q", "score", json!({"kind": "all"}))],
        "scales": {"score": range_scale([parse_number(score)], &json!([0, highest]))},
        "measures": [{"id": "share", "at": "root", "of": "items", "op": "mean", "normalise": true,
            "blank": "block", "na": "exclude"}],
        "ladders": [band_ladder("colour", "root", "share", &colours)],
    })));
    review.answer("q", score);
    check_text("colour", reached_rung(&review.outcome(), "colour", ""), &case["expected"])
}

/// Bands of the reports with their lower limits.
const BANDS: [(&str, Option<&str>); 6] = [
    ("Insecurity", None),
    ("Some Security", Some("2")),
    ("Minimally Acceptable", Some("5")),
    ("Optimized", Some("6")),
    ("Fully Optimized", Some("7")),
    ("Excessive", Some("8")),
];

/// Builds a framework with two questions for each item, one for its score and one for its target.
/// `digits` is the number of decimal places in the report.
fn profile_framework(items: &[Item], digits: u32) -> Framework {
    let questions = |it: &Item| {
        // The report calls all functions except “Govern” operations.
        let tags =
            if it.function == "GV" { json!(["score"]) } else { json!(["score", "operations"]) };
        let target = question(&format!("{} target", it.id), "target", json!({"tags": ["target"]}));
        [question(&it.id, "score", json!({"tags": tags})), target]
    };
    let functions: BTreeSet<&str> = items.iter().map(|it| it.function.as_str()).collect();
    let nodes: Vec<Value> = functions
        .iter()
        .map(|name| {
            let function_items = items.iter().filter(|it| it.function == *name);
            group(name, "function", function_items.flat_map(questions))
        })
        .collect();
    // The reports list an item as “below target” if its score is below this minimum.
    let minimum = Exact::whole(5);
    let scores: BTreeSet<&Exact> = items.iter().map(|it| &it.score).collect();
    let options: Vec<Value> = scores
        .iter()
        .map(|it| json!({"id": it.to_string(), "value": it.to_string(), "met": **it >= minimum}))
        .collect();
    build_framework(json!({
        "nodes": nodes,
        "scales": {"score": {"options": options}, "target": number_scale(items.iter().map(|it| it.target.clone()))},
        "measures": measures(digits),
        "ladders": ladders(),
    }))
}

/// Returns the measures: mean scores and targets, once exact and once rounded as in the report, and
/// the gap between them.
fn measures(digits: u32) -> Value {
    let mean = |id: &str, at: &str, tag: &str, round: Value| {
        let mut it = json!({"id": id, "at": at, "of": "items", "where": {"tag": tag}, "op": "mean",
            "blank": "skip", "na": "exclude"});
        if round.is_object() {
            it["round"] = round;
        }
        it
    };
    let round = json!({"digits": digits, "mode": "half_up"});
    let exact = Value::Null;
    json!([
            mean("score", "function", "score", exact.clone()),
            mean("rounded-score", "function", "score", round.clone()),
            mean("target", "function", "target", exact.clone()),
            mean("rounded-target", "function", "target", round.clone()),
            // A difference is the sum of the target and the negative score.
            {"id": "negative-score", "at": "function", "of": ["score"], "op": "sum", "times": -1, "blank": "block", "na": "exclude"},
            {"id": "gap", "at": "function", "of": ["target", "negative-score"], "op": "sum", "blank": "block", "na": "exclude", "round": round},
            mean("overall", "root", "score", exact),
            mean("rounded-overall", "root", "score", round.clone()),
            mean("rounded-overall-target", "root", "target", round.clone()),
            mean("rounded-operations", "root", "operations", round),
    ])
}

/// Returns the ladders: the ratings, which compare scores with targets, and the bands of the
/// scores.
fn ladders() -> Value {
    let rating = |rung: &str, share_of_target: &str| {
        json!({"id": rung, "name": {"en": rung},
            "require": [{"measure": "score", "min": {"measure": "target", "times": share_of_target}}]})
    };
    json!([
            {"id": "rating", "at": "function", "mode": "cumulative", "empty": "fail", "rungs": [
                {"id": "low", "name": {"en": "Unsatisfactory"}},
                rating("Needs Improvement", "0.7"), rating("Satisfactory", "1")]},
            {"id": "overall-rating", "at": "root", "mode": "cumulative", "empty": "fail", "rungs": [
                {"id": "low", "name": {"en": "Unsatisfactory"}},
                {"id": "middle", "name": {"en": "Needs Improvement"}, "require": [
                    {"each_ladder": {"ladder": "rating", "min": "Needs Improvement"}},
                    {"facts": {"id": "Critical", "max": 0}}]},
                {"id": "high", "name": {"en": "Satisfactory"}, "require": [
                    {"each_ladder": {"ladder": "rating", "min": "Satisfactory"}},
                    {"facts": {"id": "High", "max": 0}}]},
            ]},
            band_ladder("band", "function", "rounded-score", &BANDS),
            band_ladder("overall-band", "root", "rounded-overall", &BANDS),
            band_ladder("exact-overall-band", "root", "overall", &BANDS),
            band_ladder("operations-band", "root", "rounded-operations", &BANDS),
    ])
}

/// Scores a profile. `findings` are the numbers of open findings by severity.
fn score_profile(items: &[Item], digits: u32, findings: &Value) -> ReviewOutcome {
    let mut review = TestReview::new(profile_framework(items, digits));
    for it in items {
        review.answer(&it.id, &json!(it.score.to_string()));
        review.answer(&format!("{} target", it.id), &json!(it.target.to_string()));
    }
    for severity in ["Critical", "High", "Medium"] {
        let count = findings.get(severity).map_or_else(Exact::zero, parse_number);
        review.inputs.facts.insert(severity.to_owned(), count);
    }
    review.outcome()
}

/// Compares a measure with expected values by function.
fn check_functions(outcome: &ReviewOutcome, measure: &str, expected: &Value) -> Result<(), String> {
    for (function, expected) in expected.as_object().unwrap() {
        check_measure(outcome, measure, function, expected)?;
    }
    Ok(())
}

/// Compares the ratings of all functions and the overall rating.
fn check_ratings(outcome: &ReviewOutcome, expected: &Value) -> Result<(), String> {
    for (function, rating) in expected["ratings"].as_object().unwrap() {
        check_text(function, reached_rung(outcome, "rating", function), rating)?;
    }
    check_text("overall", reached_rung(outcome, "overall-rating", ""), &expected["overall_rating"])
}

/// Checks the numbers and ratings of the audit report, with one decimal place.
fn check_audit_report(case: &Value) -> Result<(), String> {
    let input = &case["input"];
    let expected = &case["expected"];
    let scores = input["scores"].as_object().unwrap().iter();
    let items: Vec<Item> = scores.map(|(id, it)| Item::new(id, it, &input["target"])).collect();
    let outcome = score_profile(&items, 1, &input["open_findings"]);
    check_functions(&outcome, "rounded-score", &expected["functions"])?;
    check_functions(&outcome, "gap", &expected["gaps"])?;
    check_ratings(&outcome, expected)?;
    for (measure, key) in [
        ("rounded-overall", "overall"),
        ("rounded-overall-target", "overall_target"),
        ("rounded-operations", "operations"),
    ] {
        check_measure(&outcome, measure, "", &expected[key])?;
    }
    check_text("band", reached_rung(&outcome, "overall-band", ""), &expected["overall_band"])?;
    // The report rounds 4.95 to 5.0 before it names the band. The exact score is in the band below.
    let exact_band = reached_rung(&outcome, "exact-overall-band", "");
    check_text("exact band", exact_band, &json!("Some Security"))?;
    check_text("governance", reached_rung(&outcome, "band", "GV"), &expected["governance_band"])?;
    check_text(
        "operations",
        reached_rung(&outcome, "operations-band", ""),
        &expected["operations_band"],
    )?;
    let counts = count_questions(&outcome);
    check_count("meeting", counts.met, &expected["meeting_target"])?;
    check_count("below", counts.unmet, &expected["below_target"])?;
    check_count("total", counts.met + counts.unmet, &expected["total"])
}

/// Checks the numbers and ratings of a quarterly self-assessment, with two decimal places.
fn check_quarter(case: &Value) -> Result<(), String> {
    let input = &case["input"];
    let expected = &case["expected"];
    let pairs = input["scores_and_targets"].as_object().unwrap().iter();
    let items: Vec<Item> = pairs.map(|(id, pair)| Item::new(id, &pair[0], &pair[1])).collect();
    let outcome = score_profile(&items, 2, &input["open_findings"]);
    check_functions(&outcome, "rounded-score", &expected["functions"])?;
    check_functions(&outcome, "rounded-target", &expected["targets"])?;
    check_ratings(&outcome, expected)?;
    // The score as a percentage of the target.
    let percent = |score: &str, target: &str, node: &str| {
        let share = measure_value(&outcome, score, node)?
            .checked_div(&measure_value(&outcome, target, node)?)?;
        Some((&share * &Exact::whole(100)).rounded(0))
    };
    let of_rounded_means = case["percent_of_rounded_means"].as_array().unwrap();
    for (function, expected) in expected["percent"].as_object().unwrap() {
        // The report computed some percentages from means that it had already rounded.
        let computed = if of_rounded_means.contains(&json!(function)) {
            percent("rounded-score", "rounded-target", function)
        } else {
            percent("score", "target", function)
        };
        check_close(function, computed.as_ref(), expected, &tolerance())?;
    }
    check_measure(&outcome, "rounded-overall", "", &expected["overall"])?;
    let overall = percent("rounded-overall", "rounded-overall-target", "");
    check_close(
        "overall percentage",
        overall.as_ref(),
        &expected["overall_percent"],
        &tolerance(),
    )?;
    check_count("below", count_questions(&outcome).unmet, &expected["below_minimum"])
}

/// Checks a score that is limited to the range from 0 to the case's `scale`, and rounded to a
/// quarter: it is multiplied by 4, rounded to a whole number and divided by 4.
fn check_snapped_score(case: &Value) -> Result<(), String> {
    let score = parse_number(&case["input"]["score"]);
    let highest = parse_number(&case["input"]["scale"]);
    let mut review = TestReview::new(build_framework(json!({
        // The question `zero` makes sure that the maximum is never negative.
        "nodes": [question("score", "number", json!({"kind": "all"})), question("zero", "number", json!({"kind": "all"}))],
        "scales": {"number": number_scale([Exact::zero(), score.clone()])},
        "measures": [
            {"id": "limited", "at": "root", "of": "items", "op": "max", "cap": highest.to_string(), "blank": "block", "na": "exclude"},
            {"id": "quarters", "at": "root", "of": ["limited"], "op": "sum", "times": 4, "round": {"digits": 0, "mode": "half_up"},
             "blank": "block", "na": "exclude"},
            {"id": "snapped", "at": "root", "of": ["quarters"], "op": "sum", "times": "0.25", "blank": "block", "na": "exclude"},
        ],
    })));
    review.answer("score", &json!(score.to_string()));
    review.answer("zero", &json!("0"));
    check_measure(&review.outcome(), "snapped", "", &case["expected"])
}
