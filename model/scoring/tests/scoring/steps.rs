//! Tests of the steps to a higher rung.

use muster_base::{
    ids::{MemberId, NodeId},
    time::Date,
};
use muster_scoring::{
    advice::{rank_questions, steps::steps_to_rung},
    answer::{Answer, AnswerBasis, AnswerValue, evidence::Evidence, judgement::Severity},
    framework::{Framework, shipped_framework, shipped_frameworks},
    score::{AnswerChange, ReviewOutcome, ScoringInputs, score_review},
};
use proptest::prelude::*;

fn today() -> Date {
    Date::new(2026, 11, 1).unwrap()
}

fn answer(inputs: &mut ScoringInputs, person: u8, question: &NodeId, answer: Answer) {
    inputs.answers_mut(question.clone()).insert(MemberId::from_bytes([person; 16]), answer.into());
}

/// Returns `inputs` after both people have answered as `steps` ask.
fn take(framework: &Framework, inputs: &ScoringInputs, steps: &[AnswerChange]) -> ScoringInputs {
    let mut inputs = inputs.clone();
    for step in steps {
        let mut new = Answer::new(AnswerValue::Option(step.to.clone()));
        if step.proven {
            let rule = framework.node(&step.question).unwrap().evidence.as_ref();
            let kind = rule.map_or("", |it| it.kind.as_str());
            new.basis = AnswerBasis::Tested(today());
            new.evidence = vec![Evidence::of_text("Minutes", kind, Some(today()))];
            new.note = "We tried it.".to_owned();
        }
        answer(&mut inputs, 1, &step.question, new.clone());
        answer(&mut inputs, 2, &step.question, new);
    }
    inputs
}

fn rank_at(outcome: &ReviewOutcome, node: Option<&NodeId>) -> Option<usize> {
    let ladder = outcome.ladders.iter().find(|it| it.node.as_ref() == node)?;
    ladder.reached.as_ref().map(|it| it.rank)
}

/// Returns two people's answers around `typical`, a percentage of the scale. A few questions stay
/// unanswered.
fn generated_inputs(framework: &Framework, typical: usize, noise: &[usize]) -> ScoringInputs {
    let mut inputs = ScoringInputs::new(today());
    let mut noise = noise.iter().cycle();
    for question in framework.questions() {
        let Some(scale) = framework.scale_of(question) else { continue };
        let levels: Vec<_> = scale.levels().collect();
        for person in [1, 2] {
            let offset = *noise.next().unwrap();
            if offset < 4 {
                continue;
            }
            let position = (typical + offset).saturating_sub(25) * levels.len() / 100;
            let level = levels[position.min(levels.len() - 1)].id.clone();
            answer(&mut inputs, person, &question.id, Answer::new(AnswerValue::Option(level)));
        }
    }
    inputs
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(12))]

    #[test]
    fn the_steps_begin_with_the_worst_gaps_and_go_on_with_what_the_rung_needs(
        typical in 0..100_usize,
        noise in prop::collection::vec(0..50_usize, 97),
        left_out in any::<prop::sample::Index>(),
    ) {
        for framework in shipped_frameworks() {
            let inputs = generated_inputs(&framework, typical, &noise);
            let outcome = score_review(&framework, &inputs);
            for node in [None, Some(&framework.dimensions()[0].id)] {
                let Some(rank) = rank_at(&outcome, node) else { continue };
                let ladder = outcome.ladders.iter().find(|it| it.node.as_ref() == node).unwrap();
                if rank + 1 == ladder.rungs.len() {
                    continue;
                }
                let pack = &framework.pack().id;
                let ranked = rank_questions(&framework, &inputs, &outcome);
                let steps = steps_to_rung(&framework, &inputs, &ranked, &[node], rank + 1);
                let mut steps = steps.unwrap_or_else(|| panic!("{pack} has no steps"));
                let reached = |steps: &[AnswerChange]| {
                    rank_at(&score_review(&framework, &take(&framework, &inputs, steps)), node)
                };
                prop_assert!(reached(&steps) > Some(rank), "{pack}: {steps:?}");
                let urgent = ranked.iter().filter(|it| it.severity() >= Some(Severity::High));
                let urgent: Vec<_> = urgent.map(|it| &it.question.id).collect();
                let first: Vec<_> = steps.iter().take(urgent.len()).map(|it| &it.question).collect();
                prop_assert_eq!(&first, &urgent, "{}", pack);
                if steps.len() == urgent.len() {
                    continue;
                }
                let needed = steps.remove(urgent.len() + left_out.index(steps.len() - urgent.len()));
                prop_assert!(reached(&steps) <= Some(rank), "{pack} doesn't need {needed:?}");
            }
        }
    }
}

/// Returns the steps of the default framework to `rank`. `level_of` gets each question with its
/// position in its dimension.
fn default_steps(rank: usize, level_of: impl Fn(&str, usize) -> u8) -> Vec<AnswerChange> {
    let framework = shipped_framework("five-dimensions").unwrap();
    let mut inputs = ScoringInputs::new(today());
    for dimension in framework.dimensions() {
        for (nth, question) in dimension.children.iter().filter(|it| it.scale.is_some()).enumerate()
        {
            let level = format!("level{}", level_of(question.id.as_str(), nth)).parse().unwrap();
            answer(&mut inputs, 1, &question.id, Answer::new(AnswerValue::Option(level)));
        }
    }
    let outcome = score_review(&framework, &inputs);
    let ranked = rank_questions(&framework, &inputs, &outcome);
    steps_to_rung(&framework, &inputs, &ranked, &[None], rank).unwrap()
}

#[test]
fn a_high_gap_comes_first_although_its_dimension_may_lag() {
    let steps = default_steps(1, |id, nth| match id {
        "technology.network" => 1,
        "technology.backup" | "technology.updates" | "technology.sign-in" => 3,
        _ if id.starts_with("technology") || (id.starts_with("measurement") && nth < 4) => 2,
        _ => 3,
    });
    assert_eq!(steps[0].question.as_str(), "technology.network");
    assert!(steps.len() <= 3, "{steps:?}");
}

#[test]
fn at_the_highest_levels_only_proof_is_asked_for() {
    let [step] = default_steps(2, |_, _| 5).try_into().unwrap();
    assert_eq!(step.question.as_str(), "processes.exercises");
    assert_eq!(step.to.as_str(), "level5");
    assert!(step.proven);
}
