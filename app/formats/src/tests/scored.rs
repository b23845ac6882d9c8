//! Tests that imported frameworks can be answered and scored.

use expect_test::{Expect, expect};
use muster_base::ids::MemberId;
use muster_scoring::{
    answer::{Answer, AnswerValue},
    framework::Framework,
    score::{ScoringInputs, score_review},
};

use super::import_text;
use crate::questions::ImportedFramework;

/// Answers every question, and returns the overall measure. `choose` returns the index of the
/// answer among this number of options.
fn overall_score(framework: &Framework, choose: impl Fn(usize) -> usize) -> String {
    let member = MemberId::from_bytes([1; 16]);
    let mut inputs = ScoringInputs::new("2026-11-21".parse().unwrap());
    for question in framework.questions() {
        let Some(scale) = framework.scale_of(question) else { continue };
        let option = scale.options[choose(scale.options.len())].id.clone();
        let mut answer = Answer::new(AnswerValue::Option(option));
        answer.evidence.push("https://example.org/proof".into());
        framework.check_answer(&question.id, &answer).unwrap();
        inputs.answers_mut(question.id.clone()).insert(member, answer.into());
    }
    let outcome = score_review(framework, &inputs);
    let overall = outcome.measures.iter().find(|it| it.node.is_none()).unwrap();
    let value = overall.value.as_ref().map_or("-".to_owned(), ToString::to_string);
    let tier = outcome.tier.map_or(String::new(), |it| format!(" ({})", it.name));
    format!("{} {value}{tier}", overall.measure)
}

/// Compares the scores if all answers are the lowest, the middle and the highest option.
fn check(found: &ImportedFramework, expect: &Expect) {
    let low = overall_score(&found.framework, |_| 0);
    let middle = overall_score(&found.framework, |it| it / 2);
    let high = overall_score(&found.framework, |it| it - 1);
    expect.assert_eq(&format!("{low}; {middle}; {high}"));
}

#[test]
fn the_score_of_a_list_is_the_share_of_met_questions() {
    let found = import_text("l.csv", "id,question\na,One?\nb,Two?\n").unwrap();
    check(&found, &expect!["overall 0; overall 50; overall 100"]);
}

#[test]
fn scores_of_a_library_are_means_and_points_are_sums() {
    let scored = "urn: u\nref_id: R\nobjects:\n  framework:\n    name: N\n    min_score: 1\n    max_score: 3\n    \
        requirement_nodes:\n    - {urn: a, assessable: true, name: A, weight: 3}\n    - {urn: b, assessable: true, name: B}\n";
    check(&import_text("r.yaml", scored).unwrap(), &expect!["overall 1; overall 2; overall 3"]);
    let question = |id: &str, points: &str| {
        format!(
            "        {id}: {{type: unique_choice, text: T, choices: [{{urn: '{id}:1', value: x, add_score: {points}}}, {{urn: '{id}:2', value: y}}]}}\n"
        )
    };
    let summed = format!(
        "urn: u\nref_id: R\nobjects:\n  framework:\n    name: N\n    requirement_nodes:\n    \
         - urn: a\n      assessable: true\n      name: A\n      questions:\n{}{}",
        question("q", "5"),
        question("r", "2")
    );
    check(&import_text("r.yaml", &summed).unwrap(), &expect!["overall 0; overall 7; overall 7"]);
}
