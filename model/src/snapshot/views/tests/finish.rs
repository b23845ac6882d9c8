//! Tests of the cautions before a review is finished. [`World::answers`] and [`Story`] explain the scripts.

use super::{sign_off::revealed_world, *};
use crate::{
    intent::{Caution, Intent as _, IntentContext},
    review::FinishReview,
};

fn cautions(world: &World, label: &str) -> Vec<Caution> {
    let workspace = &world.views("ana").snapshot(&has_every_key);
    let now = Timestamp(1_000_000);
    let finish = FinishReview { review: review_id(label), note: String::new() };
    finish
        .prepare(&IntentContext { workspace, now, today: now.date() })
        .unwrap()
        .cautions()
        .to_vec()
}

/// The group agrees on an answer to `question`, based on all answers given so far.
fn agrees_on(world: &mut World, label: &str, question: &str, option: &str) {
    let shown = world.views("ana").snapshot(&has_every_key);
    let agreement = Agreement {
        value: Some(AnswerValue::Option(node(option))),
        decision: Decision::Majority,
        reason: String::new(),
        dissent: Vec::new(),
        based_on: shown.reviews[&review_id(label)].current_answers(&node(question)),
    };
    let review = review_id(label);
    let question = node(question);
    world.write_in_dossier("fay", DossierEdit::Agree { review, question, agreed: Some(agreement) });
}

#[test]
fn an_agreed_answer_settles_a_disagreement_until_an_answer_changes() {
    let mut world = revealed_world();
    let review = review_id("r");
    assert_eq!(cautions(&world, "r"), [Caution::Disagreement(review, node("restore"), 0)]);
    agrees_on(&mut world, "r", "restore", "2");
    assert_eq!(cautions(&world, "r"), [], "single and untested answers are ordinary");
    world.answers("ben r restore=2");
    assert_eq!(cautions(&world, "r"), [Caution::DecisionOutdated(review, node("restore"))]);
    world.answers("ben r restore=3");
    assert_eq!(cautions(&world, "r"), [], "an answer that was changed back is the same");
}

#[test]
fn an_answer_changed_back_in_an_open_review_counts_as_unchanged() {
    let mut world = World::from_story(&format!("{TEAM}\n jb ben keys q ben jb openly\n"));
    world.answers("ben q restore=3");
    agrees_on(&mut world, "q", "restore", "2");
    let basis_changed = |world: &World| {
        cautions(world, "q").contains(&Caution::DecisionOutdated(review_id("q"), node("restore")))
    };
    assert!(!basis_changed(&world));
    assert!(basis_changed(world.answers("ben q restore=1")));
    assert!(!basis_changed(world.answers("ben q restore=3")), "3 again, as when the group agreed");
    assert!(basis_changed(world.answers("ben q restore=-")));
}
