//! Tests of what the X-ray finds in a review.
//!
//! In the scripts, which [`World::answers`] and [`Story`] explain, `ben r restore=3` means that Ben answers the question
//! `restore` of the review `r` with level 3.

use expect_test::{Expect, expect};

use super::{settings::target, sign_off::revealed_world, *};
use crate::{
    answer::AnswerBasis,
    ids::ActionId,
    plan::{ActionEntry, ActionState},
    time::Date,
    xray,
};

/// Describes the findings in the review called `label`.
fn findings_text(world: &World, label: &str) -> String {
    let shown = world.views("ana").snapshot(&has_every_key);
    let findings =
        xray::run_checks(&shown, &pack(), &shown.reviews[&review_id(label)], Timestamp(0).date());
    let mut out = String::new();
    for it in findings {
        let questions: Vec<&str> = it.questions.iter().map(NodeId::as_str).collect();
        let people: Vec<&str> =
            it.people.iter().map(|it| shown.members[it].name.as_str()).collect();
        let places = [questions, people].concat().join(" ");
        writeln!(out, "{:?}: {places}", it.check).unwrap();
    }
    out
}

#[expect(clippy::needless_pass_by_value, reason = "an expectation is written in the call")]
fn check(world: &World, label: &str, expected: Expect) {
    expected.assert_eq(&findings_text(world, label));
}

#[test]
fn unanswered_untested_and_single_respondent_questions_are_found() {
    check(
        &revealed_world(),
        "r",
        expect![[r"
        Unanswered: doors
        NotAgreed: restore
        NeverTested: joiners
        SingleRespondent: joiners
    "]],
    );
}

#[test]
fn before_the_reveal_no_finding_tells_what_people_answered() {
    let mut world = World::from_story(TEAM);
    world.answers("ben r restore=4 joiners=4").answers("cleo r restore=1");
    check(
        &world,
        "r",
        expect![[r"
        NotSubmitted: cleo ben
        Unassigned: doors joiners
    "]],
    );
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
    let (review, question) = (review_id(label), node(question));
    world.write_on_board("fay", BoardEdit::Agree { review, question, agreed: Some(agreement) });
}

#[test]
fn an_agreed_answer_settles_a_disagreement_until_an_answer_changes() {
    let mut world = revealed_world();
    agrees_on(&mut world, "r", "restore", "2");
    let settled = findings_text(&world, "r");
    assert!(!settled.contains("NotAgreed") && !settled.contains("AgreementOutdated"), "{settled}");
    world.answers("ben r restore=2");
    check(
        &world,
        "r",
        expect![[r"
        Unanswered: doors
        AgreementOutdated: restore
        NeverTested: joiners
        SingleRespondent: joiners
    "]],
    );
    world.answers("ben r restore=3");
    assert_eq!(findings_text(&world, "r"), settled, "an answer that was changed back is the same");
}

#[test]
fn an_answer_changed_back_in_an_open_review_counts_as_unchanged() {
    let mut world = World::from_story(&format!("{TEAM}\n jb ben keys q ben jb openly\n"));
    world.answers("ben q restore=3");
    agrees_on(&mut world, "q", "restore", "2");
    let basis_changed =
        |world: &World| findings_text(world, "q").contains("AgreementOutdated: restore");
    assert!(!basis_changed(&world));
    assert!(basis_changed(world.answers("ben q restore=1")));
    assert!(!basis_changed(world.answers("ben q restore=3")), "3 again, as when the group agreed");
    assert!(basis_changed(world.answers("ben q restore=-")));
}

#[test]
fn after_the_reveal_an_agreed_answer_or_a_planned_action_clears_every_finding() {
    let mut world = revealed_world();
    for (question, option) in [("restore", "2"), ("doors", "2"), ("joiners", "4")] {
        agrees_on(&mut world, "r", question, option);
    }
    assert_eq!(findings_text(&world, "r"), "NeverTested: joiners\n");
    let mut findings_after = |entry: ActionEntry| {
        let action = ActionId::from_bytes([1; 16]);
        world.write_on_board("fay", BoardEdit::Plan { action, entry });
        findings_text(&world, "r")
    };
    findings_after(ActionEntry::Title("Test it".to_owned()));
    assert_eq!(findings_after(ActionEntry::Node(Some(node("joiners")))), "");
    let dropped = ActionState::Dropped(Timestamp(0).date());
    assert_eq!(findings_after(ActionEntry::Status(dropped)), "NeverTested: joiners\n");
}

#[test]
fn different_answers_of_one_person_are_found() {
    let own = "
        bo ben invites own respondent for ben
        b2 ben admits ben2 own
    ";
    let mut world = World::from_story(&format!("{TEAM}{own}"));
    world.answers_concurrently("ben q restore=3", "ben2/ben q restore=2");
    assert!(
        findings_text(&world, "q").starts_with("Undecided: restore"),
        "{}",
        findings_text(&world, "q")
    );
}

#[test]
fn a_target_is_found_until_it_is_reached() {
    let mut world = World::from_story(TEAM);
    world.answers("ben q restore=2").sets("fay", Some("q"), target("restore", "3"));
    assert!(
        findings_text(&world, "q").contains("BelowTarget: restore"),
        "{}",
        findings_text(&world, "q")
    );
    world.sets("fay", Some("q"), target("restore", "2"));
    assert!(!findings_text(&world, "q").contains("BelowTarget"), "{}", findings_text(&world, "q"));
}

#[test]
fn a_tested_high_level_is_not_found() {
    let mut world = World::from_story(TEAM);
    world.answers("ben q restore=4");
    assert!(findings_text(&world, "q").contains("NeverTested: restore"));
    let tested = |day: &str| Answer {
        basis: AnswerBasis::Tested(day.parse::<Date>().unwrap()),
        ..answer("4").unwrap()
    };
    for (day, marked) in [("1970-01-01", false), ("2999-01-01", true)] {
        let mut world = World::from_story(TEAM);
        let (review, owner) = (review_id("q"), member("ben"));
        let said = [(node("restore"), Some(tested(day)))];
        let prepared = Lane(world.lane(review, owner)).prepare_edit(Timestamp(1000), &said);
        world.add_envelope(device("ben"), StreamId::lane(review, owner), &prepared.unwrap());
        assert_eq!(findings_text(&world, "q").contains("NeverTested"), marked, "{day}");
    }
}
