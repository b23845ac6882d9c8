//! Benchmarks of scoring: the default framework with 50 respondents, and a large framework with up
//! to 500.

#![expect(clippy::unwrap_used, reason = "a benchmark may panic")]

use std::{collections::BTreeMap, fmt::Write as _, sync::Arc};

use divan::{Bencher, black_box};
use muster_base::ids::{MemberId, NodeId};
use muster_scoring::{
    advice::disagreement,
    answer::{Answer, AnswerValue},
    framework::{Framework, shipped_framework},
    score::{ScoredReview, ScoringInputs, score_review},
};

fn main() {
    divan::main();
}

fn default_framework() -> Framework {
    let shipped = shipped_framework("five-dimensions").unwrap();
    Framework::parse(&shipped.canonical_bytes(), "").unwrap()
}

/// Builds a framework with 46 dimensions of 26 questions each.
fn large_framework() -> Framework {
    let mut pack = r#"
muster_pack: 1
id: large
version: "1"
title: {en: Large}
languages: [en]
scales: {s: {options: [{id: level1, value: 1}, {id: level2, value: 2}, {id: level3, value: 3}]}}
measures:
  - {id: part, at: dimension, of: items, op: mean, weight: item, blank: skip, na: exclude}
  - {id: whole, at: root, of: part, op: mean, blank: block, na: exclude}
ladders:
  - {id: tier, at: root, mode: cumulative, rungs: [{id: low, name: {en: Low}}, {id: high, name: {en: High}, require: [{measure: whole, min: 2}]}]}
nodes:
"#
    .to_owned();
    for d in 0..46 {
        writeln!(pack, "  - id: d{d}\n    kind: dimension\n    text: {{en: D}}\n    children:")
            .unwrap();
        for q in 0..26 {
            writeln!(pack, "      - {{id: d{d}q{q}, assessable: true, scale: s, text: {{en: Q}}}}")
                .unwrap();
        }
    }
    Framework::parse(pack.as_bytes(), "large.yaml").unwrap()
}

fn member(number: u16) -> MemberId {
    let mut bytes = [0; 16];
    bytes.iter_mut().zip(number.to_be_bytes()).for_each(|(to, from)| *to = from);
    MemberId::from_bytes(bytes)
}

/// Returns inputs in which each of `people` respondents has answered every question with a scale.
fn answers_of(framework: &Framework, people: u16) -> ScoringInputs {
    let mut answers = BTreeMap::new();
    let questions = framework.questions().into_iter().filter(|it| it.scale.is_some());
    for (index, question) in questions.enumerate() {
        let question_answers = (0..people).map(|person| {
            let level = 1 + (usize::from(person) + index) % 3;
            let value = AnswerValue::Option(format!("level{level}").parse().unwrap());
            (member(person), Answer::new(value).into())
        });
        answers.insert(question.id.clone(), Arc::new(question_answers.collect()));
    }
    ScoringInputs { answers, ..ScoringInputs::new("2026-11-21".parse().unwrap()) }
}

#[divan::bench]
fn parse_the_default_framework(bencher: Bencher<'_, '_>) {
    bencher.bench(|| black_box(default_framework()));
}

#[divan::bench]
fn score_fifty_people(bencher: Bencher<'_, '_>) {
    let framework = default_framework();
    let inputs = answers_of(&framework, 50);
    bencher.bench(|| black_box(score_review(&framework, &inputs)));
}

#[divan::bench]
fn find_disagreements_of_fifty_people(bencher: Bencher<'_, '_>) {
    let framework = default_framework();
    let inputs = answers_of(&framework, 50);
    bencher.bench(|| black_box(disagreement::find_disagreements(&framework, &inputs)));
}

/// Time budget, not checked automatically: 20 ms on one core.
#[divan::bench(sample_count = 20)]
fn score_1196_questions_with_500_people(bencher: Bencher<'_, '_>) {
    let framework = large_framework();
    let inputs = answers_of(&framework, 500);
    bencher.bench(|| black_box(score_review(&framework, &inputs)));
}

/// Reads the same answers without scoring them, for comparison.
#[divan::bench(sample_count = 20)]
fn read_the_answers_of_500_people(bencher: Bencher<'_, '_>) {
    let inputs = answers_of(&large_framework(), 500);
    let option_length = |it: &Answer| match &it.value {
        AnswerValue::Option(id) => id.as_str().len(),
        AnswerValue::NotApplicable { .. }
        | AnswerValue::DontKnow
        | AnswerValue::Text(_)
        | AnswerValue::Number(_) => 0,
    };
    bencher.bench(|| {
        let all = inputs.answers.values().flat_map(|answers| answers.values().map(|it| &**it));
        black_box(all.map(option_length).sum::<usize>())
    });
}

/// Time budget, not checked automatically: 50 µs.
#[divan::bench]
fn update_after_one_changed_answer_of_500_people(bencher: Bencher<'_, '_>) {
    let framework = large_framework();
    let mut inputs = answers_of(&framework, 500);
    let mut scored =
        Some(ScoredReview::update_or_score(&framework, &Arc::new(inputs.clone()), None));
    let question: NodeId = "d7q7".parse().unwrap();
    let person = member(7);
    let mut level = 0;
    bencher.bench_local(|| {
        level = level % 3 + 1;
        let value = AnswerValue::Option(format!("level{level}").parse().unwrap());
        inputs.answers_mut(question.clone()).insert(person, Answer::new(value).into());
        let updated =
            ScoredReview::update_or_score(&framework, &Arc::new(inputs.clone()), scored.take());
        let tier = updated.outcome().tier.clone();
        scored = Some(updated);
        black_box(tier)
    });
}

#[divan::bench(sample_count = 10)]
fn find_disagreements_in_a_large_framework(bencher: Bencher<'_, '_>) {
    let framework = large_framework();
    let inputs = answers_of(&framework, 250);
    bencher.bench(|| black_box(disagreement::find_disagreements(&framework, &inputs)));
}
