//! Checks the maturity indicator levels (MIL) of C2M2: each domain has a level from 0 to 3.
//!
//! Each practice belongs to a level from 1 to 3, and is not (`NI`), partially (`PI`), largely
//! (`LI`) or fully (`FI`) implemented. A domain reaches a level if all its practices up to this
//! level are at least largely implemented. A test case gives the answers that differ from a
//! default: `{"default": "FI", "responses": {"ASSET-1f": "NI"}}`.

use std::collections::BTreeMap;

use muster_scoring::framework::Framework;
use serde_json::{Value, json};

use crate::{
    test_review::{TestReview, build_framework, check_text, group, question, reached_rung},
    vectors::{Tally, read_vectors},
};

/// Practices by domain, each with its id and level.
type PracticesByDomain = BTreeMap<String, Vec<(String, u64)>>;

#[test]
fn domains_reach_the_published_levels() {
    let file = &read_vectors("c2m2");
    let mut tally = Tally::new(file);
    let domains = file["practices"].as_object().unwrap().iter();
    let domains: PracticesByDomain =
        domains.map(|(domain, practices)| (domain.clone(), read_practices(practices))).collect();
    let official = c2m2_framework(&domains, "deny");
    // C2M2 has no “not applicable”. The calculator has, and leaves such practices out.
    let with_not_applicable = c2m2_framework(&domains, "allow");
    tally.run_cases("cases", |case| {
        let not_applicable = case["input"]["not_applicable"].as_array();
        let framework = if not_applicable.is_some() { &with_not_applicable } else { &official };
        let mut review = TestReview::new(framework.clone());
        for (id, _) in domains.values().flatten() {
            let response = case["input"]["responses"].get(id);
            let is_not_applicable = not_applicable.is_some_and(|it| it.contains(&json!(id)));
            let value = if is_not_applicable {
                &json!("NA")
            } else {
                response.unwrap_or(&case["input"]["default"])
            };
            review.answer(id, value);
        }
        let outcome = review.outcome();
        for (domain, level) in case["expected"]["mil"].as_object().unwrap() {
            let level = json!(level.to_string());
            check_text(domain, reached_rung(&outcome, "mil", domain), &level)?;
        }
        Ok(())
    });
    // A model with a single domain of five practices.
    let small = BTreeMap::from([("small".to_owned(), read_practices(&file["small_practices"]))]);
    tally.run_cases("small_cases", |case| {
        let mut review = TestReview::new(c2m2_framework(&small, "deny"));
        for id in case["input"]["achieved"].as_array().unwrap() {
            review.answer(id.as_str().unwrap(), &json!("FI"));
        }
        let level = json!(case["expected"]["mil"].to_string());
        check_text("level", reached_rung(&review.outcome(), "mil", "small"), &level)
    });
    tally.finish();
}

fn read_practices(levels: &Value) -> Vec<(String, u64)> {
    let levels = levels.as_object().unwrap().iter();
    levels.map(|(id, mil)| (id.clone(), mil.as_u64().unwrap())).collect()
}

/// Builds a framework. `na` says whether “not applicable” is an answer: `allow` or `deny`.
fn c2m2_framework(domains: &PracticesByDomain, na: &str) -> Framework {
    let practice = |(id, mil): &(String, u64)| question(id, "response", json!({"level": mil}));
    let nodes: Vec<Value> = domains
        .iter()
        .map(|(domain, practices)| group(domain, "domain", practices.iter().map(practice)))
        .collect();
    // The share of practices of exactly this level that are implemented.
    let measure = |mil: u64| {
        json!({"id": format!("mil{mil}"), "at": "domain", "of": "items", "where": {"level": mil},
            "op": "share", "blank": "worst", "na": "exclude"})
    };
    let mil_rung = |mil: u64| {
        let require =
            if mil == 0 { json!([]) } else { json!([{"measure": format!("mil{mil}"), "min": 1}]) };
        json!({"id": mil.to_string(), "name": {"en": mil.to_string()}, "require": require})
    };
    let options: Vec<Value> = [("NI", false), ("PI", false), ("LI", true), ("FI", true)]
        .iter()
        .map(|(id, met)| json!({"id": id, "met": met}))
        .collect();
    build_framework(json!({
        "nodes": nodes,
        "scales": {"response": {"options": options, "na": na}},
        "measures": [measure(1), measure(2), measure(3)],
        "ladders": [{"id": "mil", "at": "domain", "mode": "cumulative", "empty": "pass",
            "rungs": [mil_rung(0), mil_rung(1), mil_rung(2), mil_rung(3)]}],
    }))
}
