//! Checks the band that a score falls into, such as “Basic” or “Advanced”, against published lower
//! limits: those of `NISify`, and of ENISA's maturity model for the Cyber Resilience Act.

use serde_json::{Value, json};

use crate::{
    test_review::{
        TestReview, band_ladder, build_framework, check_text, number_scale, parse_number, question,
        reached_rung,
    },
    vectors::{Tally, read_vectors},
};

/// Each case has a score as `input` and the name of its band as `expected`; the bands of `NISify`
/// are numbers.
#[test]
fn scores_fall_into_the_published_bands() {
    let file = &read_vectors("score_bands");
    let mut tally = Tally::new(file);
    let nisify_levels = [
        ("0", None),
        ("1", Some("0.5")),
        ("2", Some("1.5")),
        ("3", Some("2.5")),
        ("4", Some("3.5")),
    ];
    tally.run_cases("nisify_cases", |case| {
        check_band(&nisify_levels, &case["input"], &json!(case["expected"].to_string()))
    });
    let enisa_bands = [("Basic", None), ("Intermediate", Some("2.6")), ("Advanced", Some("4"))];
    tally.run_cases("enisa_cases", |case| {
        check_band(&enisa_bands, &case["input"], &case["expected"])
    });
    tally.finish();
}

/// Checks the band of a score. Each band has a name and a lower limit.
fn check_band(
    bands: &[(&str, Option<&str>)],
    score: &Value,
    expected: &Value,
) -> Result<(), String> {
    let mut review = TestReview::new(build_framework(json!({
        "nodes": [question("q", "score", json!({"kind": "dimension"}))],
        "scales": {"score": number_scale([parse_number(score)])},
        "measures": [{"id": "score", "at": "root", "of": "items", "op": "mean", "blank": "block", "na": "exclude"}],
        "ladders": [band_ladder("band", "root", "score", bands)],
    })));
    review.answer("q", score);
    check_text("band", reached_rung(&review.outcome(), "band", ""), expected)
}
