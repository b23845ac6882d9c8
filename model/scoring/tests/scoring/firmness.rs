//! Property tests with random teams and the default framework: every statement on firmness is true
//! when the review is scored again, and advice skips no level.

use std::sync::Arc;

use muster_base::{
    exact::Exact,
    ids::{MemberId, NodeId},
};
use muster_scoring::{
    advice,
    answer::{Answer, AnswerValue},
    framework::{Framework, shipped_framework},
    score::{
        AnswerChange, Firmness, QuestionValue, ReviewOutcome, ScoringInputs, score_review, what_if,
    },
};
use proptest::{prelude::*, strategy::ValueTree as _, test_runner::TestRunner};

/// Number of scored questions of the default framework.
const QUESTIONS: usize = 46;

fn level(number: usize) -> AnswerValue {
    AnswerValue::Option(format!("level{number}").parse().unwrap())
}

/// Two to four people, each with a usual level and deviations from it, and some agreed answers.
/// Such teams are often near the limit between the two lower tiers.
fn team(framework: Arc<Framework>) -> impl Strategy<Value = ScoringInputs> {
    let answers = prop::collection::vec(prop::option::weighted(0.9, 0_usize..3), QUESTIONS);
    let people = prop::collection::vec((1_usize..3, answers), 2..5);
    let agreed = prop::collection::vec((0..QUESTIONS, 1_usize..6), 0..12);
    (people, agreed).prop_map(move |(people, agreed)| {
        let mut questions = framework.questions();
        questions.retain(|it| it.scale.is_some());
        let mut inputs = ScoringInputs::new("2026-11-21".parse().unwrap());
        for (person, (usual, answers)) in (1..).zip(people) {
            for (question, deviation) in questions.iter().zip(answers) {
                let answer = deviation.map(|it| {
                    (MemberId::from_bytes([person; 16]), Answer::new(level(usual + it)).into())
                });
                inputs.answers_mut(question.id.clone()).extend(answer);
            }
        }
        inputs
            .agreed
            .extend(agreed.into_iter().map(|(it, to)| (questions[it].id.clone(), level(to))));
        inputs
    })
}

fn teams(framework: &Arc<Framework>, count: usize) -> Vec<ScoringInputs> {
    let strategy = team(Arc::clone(framework));
    let mut runner = TestRunner::default();
    (0..count).map(|_| strategy.new_tree(&mut runner).unwrap().current()).collect()
}

fn value(outcome: &ReviewOutcome, question: &NodeId) -> Option<Exact> {
    let QuestionValue::Value { value, .. } = &outcome.questions[question].value else {
        return None;
    };
    value.clone()
}

#[test]
fn every_statement_on_firmness_is_true_when_the_review_is_scored_again() {
    let framework = shipped_framework("five-dimensions").unwrap();
    let mut seen = [0; 2];
    for inputs in teams(&framework, 200) {
        let outcome = score_review(&framework, &inputs);
        let firmness = Firmness::new(&framework, &inputs);
        if let Some(margin) = &firmness.margin {
            let lowered = what_if(&framework, &inputs, &margin.changes);
            assert_eq!(lowered.tier.as_ref(), Some(&margin.tier));
            assert!(
                margin.tier.rank < outcome.tier.as_ref().unwrap().rank && margin.changes.len() <= 3
            );
            for AnswerChange { question, .. } in &margin.changes {
                let drop =
                    &value(&outcome, question).unwrap() - &value(&lowered, question).unwrap();
                assert!(Exact::zero() < drop && drop <= Exact::one(), "{question} drops by {drop}");
            }
            seen[0] += 1;
        }
        let tier_without = |member: MemberId| {
            let mut others = inputs.clone();
            for answers in others.answers.values_mut().filter(|it| it.len() > 1) {
                Arc::make_mut(answers).remove(&member);
            }
            score_review(&framework, &others).tier
        };
        let mut tiers = (1..5).map(|it| tier_without(MemberId::from_bytes([it; 16])));
        if firmness.without_one_person.is_some() {
            assert!(tiers.any(|it| it == firmness.without_one_person));
            assert_ne!(outcome.tier, firmness.without_one_person);
            seen[1] += 1;
        } else {
            // An essential may be unrated, with or without that person.
            assert!(outcome.tier.is_none() || tiers.all(|it| it.is_none() || it == outcome.tier));
        }
    }
    assert!(seen.iter().all(|it| *it >= 3), "too few teams had each statement: {seen:?}");
}

#[test]
fn advice_skips_no_level_and_begins_with_low_essentials() {
    let framework = shipped_framework("five-dimensions").unwrap();
    for inputs in teams(&framework, 50) {
        let outcome = score_review(&framework, &inputs);
        let mut gaps = advice::rank_questions(&framework, &inputs, &outcome);
        gaps.retain(advice::QuestionStanding::has_next_step);
        let is_low_essential = |it: &advice::QuestionStanding<'_>| {
            it.question.essential && value(&outcome, &it.question.id).unwrap() < Exact::whole(3)
        };
        assert!(gaps.iter().map(|it| !is_low_essential(it)).is_sorted());
        for it in &gaps {
            let next = it.next_level().unwrap().value.as_ref().unwrap();
            let step = next - &value(&outcome, &it.question.id).unwrap();
            assert!(
                Exact::zero() < step && step <= Exact::one(),
                "{} climbs by {step}",
                it.question.id
            );
            assert!(it.question.recommendation.contains_key(&it.level().unwrap().id));
        }
    }
}
