//! A stored result is shown as it was, whatever is calculated today. Other answers stand for other
//! rules.

use muster_base::ids::MemberId;
use muster_scoring::{
    answer::{Answer, AnswerValue},
    framework::{Framework, shipped_frameworks},
    score::{ReviewOutcome, ScoringInputs, StoredResult, score_review},
};
use proptest::{prelude::*, strategy::ValueTree as _, test_runner::TestRunner};

/// Returns the random answers of two people.
fn random_inputs(framework: &Framework, runner: &mut TestRunner) -> ScoringInputs {
    let mut below = |limit: usize| (0..limit).new_tree(runner).unwrap().current();
    let mut inputs = ScoringInputs::new("2026-11-21".parse().unwrap());
    let lowest = below(4);
    for question in framework.questions() {
        let Some(scale) = framework.scale_of(question) else { continue };
        for person in 0..2 {
            let option = &scale.options[(lowest + below(2)) % scale.options.len()];
            let value = match below(8) {
                0 => AnswerValue::DontKnow,
                1 => AnswerValue::NotApplicable { reason: "None here".to_owned() },
                _ => AnswerValue::Option(option.id.clone()),
            };
            inputs
                .answers_mut(question.id.clone())
                .insert(MemberId::from_bytes([person; 16]), Answer::new(value).into());
        }
    }
    inputs
}

fn show(framework: &Framework, stored: &StoredResult, mut inputs: ScoringInputs) -> ReviewOutcome {
    inputs.signed_ratings = stored.ratings_unlike(framework, &score_review(framework, &inputs));
    let mut shown = score_review(framework, &inputs);
    stored.apply_to(&mut shown);
    shown
}

#[test]
fn every_framework_shows_its_stored_figures() {
    let mut runner = TestRunner::default();
    for framework in shipped_frameworks() {
        for _ in 0..4 {
            let inputs = random_inputs(&framework, &mut runner);
            let signed = score_review(&framework, &inputs);
            let mut stored = StoredResult::new(&framework, &signed);
            stored.nodes =
                serde_json::from_str(&serde_json::to_string(&stored.nodes).unwrap()).unwrap();
            assert_eq!(show(&framework, &stored, inputs), signed);

            let other = random_inputs(&framework, &mut runner);
            let shown = show(&framework, &stored, other.clone());
            assert_eq!(StoredResult::new(&framework, &shown), stored);
            assert_eq!(shown.coverage, signed.coverage);

            // Scores and tiers stay even where their ratings no longer lead to them.
            stored.nodes.values_mut().for_each(|it| it.rating = None);
            let shown = show(&framework, &stored, other);
            assert_eq!(shown.tier, signed.tier);
            for (shown, signed) in shown.dimensions.iter().zip(&signed.dimensions) {
                assert_eq!((&shown.score, &shown.tier), (&signed.score, &signed.tier));
            }
        }
    }
}
