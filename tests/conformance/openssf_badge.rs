//! Checks the percentages of the `OpenSSF` Best Practices Badge against published test cases.
//!
//! The framework has the ids and rules of the criteria of three levels, 0 to 2. A case lists the
//! criteria that are `met`, `met_with_link` and `unmet`; all others are unanswered. A criterion
//! isn't met if its answer lacks a required justification or link.

use std::collections::BTreeSet;

use muster_base::exact::Exact;
use muster_scoring::{answer::Answer, framework::Framework};
use serde_json::{Value, json};

use crate::{
    test_review::{
        TestReview, build_framework, check_measure, group, parse_answer, parse_number, question,
    },
    vectors::{Tally, read_vectors},
};

/// A criterion of one level. The same id can occur in several levels.
struct Criterion<'a> {
    level: &'a str,
    id: &'a str,
    /// Keys of its question: `scale`, and optionally `met_needs` and `na_needs`.
    rules: &'a Value,
}

#[test]
fn percentages_are_those_of_the_badge_application() {
    let file = &read_vectors("openssf_badge");
    let mut tally = Tally::new(file);
    let criteria = read_criteria(file);
    let framework = criteria_framework(&criteria);
    tally.run_cases("cases", |case| {
        let mut review = TestReview::new(framework.clone());
        for it in &criteria {
            let is_in = |list: &str| {
                case["input"][list].as_array().is_some_and(|ids| ids.contains(&json!(it.id)))
            };
            let answer = |option: &str| Answer::new(parse_answer(&json!(option)).unwrap());
            let answer = if is_in("met_with_link") {
                // The link is both the justification and the evidence.
                let link = "https://example.org/";
                Answer { note: link.to_owned(), evidence: vec![link.into()], ..answer("Met") }
            } else if is_in("met") {
                answer("Met")
            } else if is_in("unmet") {
                answer("Unmet")
            } else {
                continue;
            };
            review.insert_answer(&format!("{}/{}", it.level, it.id), 1, answer);
        }
        let outcome = review.outcome();
        let expected = &case["expected"];
        for level in ["0", "1", "2"] {
            check_measure(
                &outcome,
                "level-percentage",
                level,
                &expected[format!("level_{level}")],
            )?;
        }
        check_measure(&outcome, "tiered-percentage", "", &expected["tiered"])
    });
    tally.run_cases("tier_cases", check_tiered_percentage);
    tally.finish();
}

/// Reads the criteria, which the file groups by level and by their rules.
fn read_criteria(file: &Value) -> Vec<Criterion<'_>> {
    let mut criteria = Vec::new();
    for (level, groups) in file["criteria"].as_object().unwrap() {
        for group in groups.as_array().unwrap() {
            let ids = group["ids"].as_array().unwrap().iter().map(|it| it.as_str().unwrap());
            criteria.extend(ids.map(|id| Criterion { level, id, rules: &group["rules"] }));
        }
    }
    criteria
}

/// Builds a framework from the criteria, with the percentage of each level and the tiered
/// percentage, see [`check_tiered_percentage`].
fn criteria_framework(criteria: &[Criterion<'_>]) -> Framework {
    let node = |it: &Criterion<'_>| {
        let scale = it.rules["scale"].as_str().unwrap();
        let mut fields = it.rules.clone();
        fields["level"] = json!(it.level.parse::<u32>().unwrap());
        fields["tags"] = json!([scale]);
        question(&format!("{}/{}", it.level, it.id), scale, fields)
    };
    let levels: BTreeSet<&str> = criteria.iter().map(|it| it.level).collect();
    let nodes: Vec<Value> = levels
        .iter()
        .map(|level| {
            let level_criteria = criteria.iter().filter(|it| it.level == *level);
            group(level, "level", level_criteria.map(node))
        })
        .collect();
    // The scales differ only in what the answer “Unmet” counts for.
    let scale = |unmet_fields: Value| {
        let mut unmet = json!({"id": "Unmet"});
        unmet.as_object_mut().unwrap().extend(unmet_fields.as_object().unwrap().clone());
        json!({"options": [{"id": "?"}, unmet, {"id": "Met", "met": true}], "blank_option": "?"})
    };
    build_framework(json!({
        "nodes": nodes,
        "scales": {
            "must": scale(json!({"met": false})),
            "should": scale(json!({"met": false, "met_if": [{"tag": "should", "needs": "reason"}]})),
            "suggested": scale(json!({"met": true})),
        },
        "measures": [
            {"id": "level-percentage", "at": "level", "of": "items", "op": "share", "times": 100,
             "blank": "worst", "na": "as_met", "round": {"digits": 0, "mode": "half_up"}},
            {"id": "tiered-percentage", "at": "root", "of": "items", "op": "stack", "times": 100,
             "blank": "worst", "na": "as_met", "round": {"digits": 0, "mode": "half_up"}},
        ],
    }))
}

/// Checks the tiered percentage: the sum over all levels, in which a level only counts once those
/// below it are complete. For levels with 100, 100 and 4 percent, it is 204; for 31, 17 and 4
/// percent, it is 31.
fn check_tiered_percentage(case: &Value) -> Result<(), String> {
    let hundred = Exact::whole(100);
    let percentages: Vec<Exact> =
        case["input"].as_array().unwrap().iter().map(parse_number).collect();
    // One question for each level, answered with its percentage.
    let nodes = (0..percentages.len())
        .map(|level| question(&format!("q{level}"), "percentage", json!({"level": level})));
    let options: BTreeSet<&Exact> = percentages.iter().collect();
    let options: Vec<Value> = options
        .iter()
        .map(|it| json!({"id": it.to_string(), "credit": it.checked_div(&hundred).unwrap().to_string()}))
        .collect();
    let mut review = TestReview::new(build_framework(json!({
        "nodes": [group("all", "all", nodes)],
        "scales": {"percentage": {"options": options}},
        "measures": [{"id": "tiered-percentage", "at": "root", "of": "items", "op": "stack", "count": "credit",
            "times": 100, "blank": "worst", "na": "as_met"}],
    })));
    for (level, percentage) in percentages.iter().enumerate() {
        review.answer(&format!("q{level}"), &json!(percentage.to_string()));
    }
    check_measure(&review.outcome(), "tiered-percentage", "", &case["expected"])
}
