//! Tests of the cautions before a review is finished. [`World::answers`] and [`Story`] explain the
//! scripts.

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
fn an_agreed_answer_settles_a_disagreement_whatever_late_answers_say() {
    let mut world = revealed_world();
    let review = review_id("r");
    assert_eq!(cautions(&world, "r"), [Caution::Disagreement(review, node("restore"), 0)]);
    agrees_on(&mut world, "r", "restore", "2");
    assert_eq!(cautions(&world, "r"), [], "single and untested answers are ordinary");
    world.answers("ben r restore=4");
    assert_eq!(cautions(&world, "r"), [], "the late answer doesn't count yet");
}

#[test]
fn every_new_answer_outdates_an_agreement_unless_it_is_a_first_one_that_confirms_it() {
    const ANSWERS: [&str; 4] = ["-", "1", "2", "3"];
    for (before, after) in ANSWERS.into_iter().flat_map(|one| ANSWERS.map(|two| (one, two))) {
        let mut world = World::from_story(&format!("{TEAM}\n jb ben keys q ben jb openly\n"));
        world.answers(&format!("ben q joiners=4 restore={before}"));
        agrees_on(&mut world, "q", "restore", "2");
        world.answers(&format!("ben q joiners=3 restore={after}"));
        let outdated = Caution::DecisionOutdated(review_id("q"), node("restore"));
        assert_eq!(
            cautions(&world, "q").contains(&outdated),
            before != after && (before, after) != ("-", "2"),
            "from {before} to {after}"
        );
    }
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
