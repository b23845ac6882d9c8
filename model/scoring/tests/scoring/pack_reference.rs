//! Tests that the example in the reference for authors of packs is scored as described there.

use muster_base::ids::MemberId;
use muster_scoring::{
    advice::rank_questions,
    answer::{Answer, AnswerValue, judgement::Severity},
    framework::Framework,
    score::{ScoringInputs, score_review},
};

const REFERENCE: &str = include_str!("../../../../docs/frameworks.md");

#[test]
fn the_example_gives_the_described_tiers() {
    let example = REFERENCE.split("```").find_map(|it| it.strip_prefix("yaml")).unwrap();
    let framework = Framework::parse(example.as_bytes(), "workshop.yaml").unwrap();
    let tier = |options: &[&str]| {
        let mut inputs = ScoringInputs::new("2026-11-21".parse().unwrap());
        let person = MemberId::from_bytes([7; 16]);
        for (question, option) in framework.questions().into_iter().zip(options) {
            let answer = Answer::new(AnswerValue::Option(option.parse().unwrap()));
            inputs.answers_mut(question.id.clone()).insert(person, answer.into());
        }
        score_review(&framework, &inputs).tier.map(|it| it.name)
    };
    assert_eq!(tier(&["managed", "managed", "ad-hoc"]).as_deref(), Some("Basic"));
    assert_eq!(tier(&["managed", "managed", "defined"]).as_deref(), Some("Solid"));
    assert_eq!(tier(&["managed", "managed"]), None);
}

#[test]
fn a_value_with_several_forms_is_refused_with_these_forms() {
    let example = REFERENCE.split("```").find_map(|it| it.strip_prefix("yaml")).unwrap();
    for (right, wrong, expected) in [
        (r#"min: "2""#, r#"min: "2,5""#, "a limit is a number"),
        ("of: score", "of: {id: score}", "the inputs are"),
        (r#"{measure: overall, min: "2"}"#, "open: {points_max: 1, but: [{}]}", "an exception is"),
    ] {
        let pack = example.replace(right, wrong);
        let problems = Framework::parse(pack.as_bytes(), "workshop.yaml").unwrap_err();
        assert!(problems.iter().any(|it| it.what.starts_with(expected)), "{problems:?}");
    }
}

#[test]
fn the_priorities_of_the_example_give_the_described_severities() {
    let example = REFERENCE.split("```").find_map(|it| it.strip_prefix("yaml")).unwrap();
    let framework = Framework::parse(example.as_bytes(), "workshop.yaml").unwrap();
    let mut inputs = ScoringInputs::new("2026-11-21".parse().unwrap());
    for question in framework.questions().into_iter().filter(|it| it.scale.is_some()) {
        let answer = Answer::new(AnswerValue::Option("ad-hoc".parse().unwrap()));
        inputs
            .answers_mut(question.id.clone())
            .insert(MemberId::from_bytes([7; 16]), answer.into());
    }
    let outcome = score_review(&framework, &inputs);
    let ranked = rank_questions(&framework, &inputs, &outcome);
    let gaps: Vec<_> =
        ranked.iter().map(|it| (it.question.reference.as_str(), it.severity().unwrap())).collect();
    assert_eq!(
        gaps,
        [("D1", Severity::Critical), ("P2", Severity::High), ("P1", Severity::Medium)]
    );

    for wrong in ["premises", "worry", "P2"] {
        let pack = example.replace("[backups, visitors]", &format!("[backups, {wrong}]"));
        assert_eq!(Framework::parse(pack.as_bytes(), "workshop.yaml").unwrap_err().len(), 1);
    }
}
