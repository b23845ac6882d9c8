//! Tests of disagreements between respondents and between groups.
//!
//! In the scripts, which [`inputs`] explains, `a1: 3 dk` means that the first person answers the
//! question `a1` with level 3, and the second with “don't know”.

use std::fmt::Write as _;

use expect_test::{Expect, expect};
use muster_base::{
    exact::Exact,
    ids::{MemberId, Name},
};
use muster_scoring::{
    advice::disagreement::*,
    answer::{Answer, AnswerValue},
    framework::Framework,
    score::{ScoringInputs, score_review},
};
use proptest::prelude::*;

const PACK: &str = r#"
muster_pack: 1
id: two
version: "1"
title: {en: Two}
languages: [en]
scales:
  s:
    options:
      - {id: "1", value: "1"}
      - {id: "2", value: "2"}
      - {id: "3", value: "3"}
      - {id: "4", value: "4"}
      - {id: "5", value: "5"}
measures:
  - {id: part, at: dimension, of: items, op: mean, blank: skip, na: exclude}
  - {id: whole, at: root, of: part, op: mean, blank: skip, na: exclude}
ladders:
  - {id: step, at: dimension, mode: cumulative, rungs: [{id: low, name: {en: Low}}, {id: up, name: {en: Up}, require: [{measure: part, min: 3}]}]}
  - {id: tier, at: root, mode: cumulative, rungs: [{id: low, name: {en: Low}}, {id: up, name: {en: Up}, require: [{measure: whole, min: 3}]}]}
nodes:
  - {id: a, kind: dimension, text: {en: A}, children: [{id: a1, assessable: true, scale: s, text: {en: a1}}, {id: a2, assessable: true, scale: s, text: {en: a2}}]}
  - {id: b, kind: dimension, text: {en: B}, children: [{id: b1, assessable: true, scale: s, text: {en: b1}}, {id: b2, assessable: true, scale: s, text: {en: b2}}]}
"#;

fn framework() -> Framework {
    Framework::parse(PACK.as_bytes(), "a.yaml").unwrap()
}

fn name(text: &str) -> Name {
    text.parse().unwrap()
}

/// Returns the answers of a script. Each line has a question and one answer for each respondent:
/// `a1: 3 4 dk na -` means options `3` and `4`, “don't know”, “not applicable” and no answer.
fn inputs(script: &str) -> ScoringInputs {
    let mut inputs = ScoringInputs::new("2026-11-21".parse().unwrap());
    for line in script.lines().map(str::trim).filter(|it| !it.is_empty()) {
        let (question, answers) = line.split_once(": ").unwrap();
        for (person, answer) in answers.split_whitespace().enumerate() {
            let value = match answer {
                "-" => continue,
                "dk" => AnswerValue::DontKnow,
                "na" => AnswerValue::NotApplicable { reason: "so".to_owned() },
                option => AnswerValue::Option(name(option)),
            };
            let member = MemberId::from_bytes([u8::try_from(person).unwrap(); 16]);
            inputs.answers_mut(name(question)).insert(member, Answer::new(value).into());
        }
    }
    inputs
}

/// Asserts the disagreements of a script.
fn check_disagreements(script: &str, expected: &Expect) {
    let mut out = String::new();
    for disagreement in find_disagreements(&framework(), &inputs(script)) {
        let figure = |it: &Option<Exact>| it.as_ref().map_or("-".to_owned(), ToString::to_string);
        let range = disagreement
            .range
            .as_ref()
            .map_or("-".to_owned(), |(low, high)| format!("{low}..{high}"));
        let splits = if disagreement.splits_tier { " splits" } else { "" };
        writeln!(
            out,
            "{}/{}: n={} median={} range={range} iqr={} unsure={}{splits}",
            disagreement.dimension,
            disagreement.question,
            disagreement.n,
            figure(&disagreement.median),
            figure(&disagreement.iqr),
            disagreement.unsure
        )
        .unwrap();
    }
    expected.assert_eq(&out);
}

#[test]
fn questions_that_decide_the_tier_come_first() {
    check_disagreements(
        "
        a1: 1 5
        a2: 1 1
        b1: 5 4
        b2: 2 2
        ",
        &expect![[r"
            a/a1: n=2 median=3 range=1..5 iqr=4 unsure=0 splits
            b/b1: n=2 median=4.5 range=4..5 iqr=1 unsure=0
            a/a2: n=2 median=1 range=1..1 iqr=0 unsure=0
            b/b2: n=2 median=2 range=2..2 iqr=0 unsure=0
        "]],
    );
}

#[test]
fn not_applicable_and_dont_know_are_counted_separately() {
    let found = find_disagreements(&framework(), &inputs("a1: 3 dk na na\na2: dk na"));
    let counts: Vec<_> = found.iter().map(|it| (it.n, it.unsure, it.not_applicable)).collect();
    assert_eq!(counts, [(1, 1, 2), (0, 0, 0)]);
}

#[test]
fn one_answer_has_no_range() {
    check_disagreements(
        "a1: 3\na2: dk na\nb1: 3 dk",
        &expect![[r"
        b/b1: n=1 median=3 range=- iqr=- unsure=1
        a/a1: n=1 median=3 range=- iqr=- unsure=0
        a/a2: n=0 median=- range=- iqr=- unsure=0
    "]],
    );
}

#[test]
fn quartiles_are_the_medians_of_the_halves() {
    check_disagreements(
        "
        a1: 1 2 3 4 5
        a2: 1 2 3 4
        b1: 1 5
        b2: 1 1 1 1 1 1 5
        ",
        &expect![[r"
            b/b2: n=7 median=1 range=1..5 iqr=0 unsure=0 splits
            b/b1: n=2 median=3 range=1..5 iqr=4 unsure=0
            a/a1: n=5 median=3 range=1..5 iqr=3 unsure=0
            a/a2: n=4 median=2.5 range=1..4 iqr=2 unsure=0
        "]],
    );
}

#[test]
fn without_answers_there_are_no_disagreements() {
    check_disagreements("", &expect![[r""]]);
}

proptest! {
    #[test]
    fn a_tier_is_split_if_the_lowest_and_highest_answer_lead_to_different_ones(
        answers in prop::collection::vec(prop::collection::vec(prop::option::of(1_u8..6), 3), 4),
    ) {
        let mut script = String::new();
        for (question, answers) in ["a1", "a2", "b1", "b2"].iter().zip(&answers) {
            let answers: Vec<String> = answers.iter().map(|it| it.map_or("-".to_owned(), |it| it.to_string())).collect();
            writeln!(script, "{question}: {}", answers.join(" ")).unwrap();
        }
        let framework = framework();
        let inputs = inputs(&script);
        let found = find_disagreements(&framework, &inputs);
        for it in &found {
            let Some((low, high)) = &it.range else { continue };
            let tiers = |value: &Exact| {
                let mut alone = inputs.clone();
                alone.agreed.insert(it.question.clone(), AnswerValue::Option(name(&value.to_string())));
                score_review(&framework, &alone).tier
            };
            prop_assert_eq!(it.splits_tier, tiers(low) != tiers(high), "{}", script);
        }
        let splits: Vec<bool> = found.iter().map(|it| it.splits_tier).collect();
        prop_assert!(splits.is_sorted_by(|a, b| a >= b));
    }
}
