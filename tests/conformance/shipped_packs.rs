//! Checks shipped frameworks against the test vectors of public calculators that have the same
//! questions.
//!
//! The other modules build frameworks of their own from the test vectors. Here, the same cases are
//! answered in the files of `assets/frameworks`.

use muster_scoring::framework::{Framework, shipped_framework};
use serde_json::{Value, json};

use crate::{
    test_review::{TestReview, check_measure, check_text, parse_number, reached_rung},
    vectors::read_vectors,
};

/// A function that checks a framework with one case of a file. Its arguments are the framework, the
/// file and the case. It returns `None` if the case doesn't apply.
type CheckCase = fn(&Framework, &Value, &Value) -> Option<Result<(), String>>;

#[test]
fn c2m2_gives_the_published_levels() {
    check_pack("c2m2-2", "c2m2", check_c2m2, &["na-excluded"]);
}

#[test]
fn cmmc_level_2_gives_the_published_points_and_status() {
    check_pack("cmmc-2-l2", "sprs", check_cmmc, &["evidence-ineligible"]);
}

#[test]
fn samm_gives_the_published_scores() {
    check_pack("owasp-samm-2", "samm_2", check_samm, &[]);
}

/// Plays the list `cases` of a file in a shipped framework. Exactly the cases named in
/// `inapplicable` may be skipped.
fn check_pack(pack: &str, vectors: &str, check_case: CheckCase, inapplicable: &[&str]) {
    let framework = shipped_framework(pack).unwrap();
    let file = read_vectors(vectors);
    for case in file["cases"].as_array().unwrap() {
        let id = case["id"].as_str().unwrap();
        let expected = if inapplicable.contains(&id) { None } else { Some(Ok(())) };
        assert_eq!(check_case(&framework, &file, case), expected, "{id}");
    }
}

/// Checks C2M2, without cases that use “not applicable”: the model doesn't have it.
fn check_c2m2(framework: &Framework, _: &Value, case: &Value) -> Option<Result<(), String>> {
    let input = &case["input"];
    if input.get("not_applicable").is_some() {
        return None;
    }
    let mut review = TestReview::new(framework.clone());
    for node in framework.questions() {
        let response = input["responses"].get(node.id.as_str());
        review.answer(node.id.as_str(), response.unwrap_or(&input["default"]));
    }
    let outcome = review.outcome();
    let mut domains = case["expected"]["mil"].as_object()?.iter();
    Some(domains.try_for_each(|(domain, level)| {
        check_text(domain, reached_rung(&outcome, "mil", domain), &json!(format!("MIL{level}")))
    }))
}

/// Checks the points and status of CMMC level 2. The case with evidence doesn't apply, because the
/// framework leaves evidence to the assessor.
fn check_cmmc(framework: &Framework, _: &Value, case: &Value) -> Option<Result<(), String>> {
    let input = &case["input"];
    let expected = &case["expected"];
    let mut review = TestReview::new(framework.clone());
    for node in framework.questions() {
        let value = input["answers"].get(node.id.as_str()).unwrap_or(&input["default"]);
        // Only an answer with evidence has several fields.
        if value.is_object() {
            return None;
        }
        let option = value.as_str().map(|it| match it {
            "not_met" => "not-met",
            "partial" => "partly",
            other => other,
        });
        review.answer(node.id.as_str(), &json!(option));
    }
    let outcome = review.outcome();
    // Two sources disagree about a review without answers. In this framework, it has the lowest
    // score.
    let score = case.get("score_if_blanks_cost_points").unwrap_or(&expected["score"]);
    if let Err(difference) = check_measure(&outcome, "sprs", "", score) {
        return Some(Err(difference));
    }
    let Some(status) = expected.get("eligibility").and_then(Value::as_str) else {
        return Some(Ok(()));
    };
    let status = match status {
        "final" => "Final",
        "conditional" => "Conditional",
        _ => "Not met",
    };
    Some(check_text("status", reached_rung(&outcome, "status", ""), &json!(status)))
}

/// Checks SAMM. An unanswered question counts as zero, as in the official spreadsheet.
fn check_samm(framework: &Framework, file: &Value, case: &Value) -> Option<Result<(), String>> {
    let mut review = TestReview::new(framework.clone());
    let ids = file["question_order"].as_array()?;
    for (id, answer) in ids.iter().zip(case["input"]["answers"].as_array()?) {
        let node = framework.node(&id.as_str()?.parse().unwrap())?;
        if answer.is_number() {
            let value = parse_number(answer);
            let scale = framework.scale_of(node)?;
            let option = scale.options.iter().find(|it| it.value.as_ref() == Some(&value))?;
            review.answer(node.id.as_str(), &json!(option.id.as_str()));
        }
    }
    let outcome = review.outcome();
    // `expected_toolbox` is the result of SAMM's official spreadsheet, the “toolbox”, where it
    // differs from `expected`.
    let expected = case.get("expected_toolbox").unwrap_or(&case["expected"]);
    // Measure, node and expected score.
    let mut scores: Vec<(&str, &str, &Value)> = vec![("overall", "", &expected["overall"])];
    let functions = ["G", "D", "I", "V", "O"].into_iter().zip(expected["functions"].as_array()?);
    scores.extend(functions.map(|(function, expected)| ("function", function, expected)));
    // Six questions belong to a practice. Their ids begin with its id, like `G-SM-A-1`.
    let practices = ids.chunks(6).zip(expected["practices"].as_array()?);
    scores.extend(practices.filter_map(|(ids, expected)| {
        Some(("practice", ids.first()?.as_str()?.get(..4)?, expected))
    }));
    let mut scores = scores.into_iter();
    Some(
        scores.try_for_each(|(measure, node, expected)| {
            check_measure(&outcome, measure, node, expected)
        }),
    )
}
