//! Tests of the advice in the shipped packs.

use std::collections::{BTreeMap, BTreeSet};

use muster_scoring::framework::{shipped::shipped_framework, shipped_frameworks};

/// Maximum length of an action's title, in characters. Advice is suggested as that title.
const MAX_TITLE: usize = 200;

/// Checks that each question has advice for exactly `options`, which are in alphabetical order.
/// Each piece must name evidence, fit a title and belong to one question only.
fn check_advice(pack: &str, options: [&str; 3]) {
    let framework = shipped_framework(pack).unwrap();
    let mut question_by_advice = BTreeMap::new();
    for question in framework.questions() {
        let id = &question.id;
        let advised: Vec<&str> = question.recommendation.keys().map(AsRef::as_ref).collect();
        assert_eq!(advised, options, "{id}");
        let pieces: BTreeSet<&str> =
            question.recommendation.values().map(|it| framework.localized(it)).collect();
        for advice in pieces {
            assert!(advice.to_lowercase().contains("evidence"), "{id} names no evidence");
            assert!(advice.chars().count() <= MAX_TITLE, "{id} is too long for a title");
            assert_eq!(question_by_advice.insert(advice, id), None, "{id} repeats advice");
        }
    }
}

#[test]
fn every_iso_control_has_its_own_advice() {
    check_advice("iso-27001-2022", ["not-implemented", "partly", "planned"]);
}

#[test]
fn every_c2m2_practice_has_its_own_advice() {
    check_advice("c2m2-2", ["LI", "NI", "PI"]);
}

/// A finding shows the advice for one level only.
#[test]
fn no_advice_refers_to_that_for_the_level_below() {
    for framework in shipped_frameworks() {
        for question in framework.questions() {
            for advice in question.recommendation.values() {
                let text = framework.localized(advice);
                let openings = ["Do the same", "Do this", "Extend this", "Repeat this"];
                assert!(!openings.iter().any(|it| text.starts_with(*it)), "{text}");
            }
        }
    }
}
