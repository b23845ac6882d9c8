//! Tests of interrupted work: others reveal or close the review meanwhile, an answer still lacks
//! its reason, a dialog is opened again, the order of questions changes while a group agrees.
//!
//! [`keys`] explains which letters are commands on the pages Answer and Agree.

use egui::{Key, Modifiers};
use egui_kittest::{
    Harness,
    kittest::{NodeT as _, Queryable as _},
};
use muster_core::navigation::screen::Screen;
use muster_model::control::{ReviewState, op::Secrecy};
use muster_window::app::App;

use super::{
    fake_node::NO_REQUESTS,
    open, press, shows,
    test_review::{JONAS, MARA, TestReview, level, node_id},
    typing::{
        blind_review, chord, field_value, keys, open_question, open_question_on, send_in_one_frame,
    },
};

const QUESTION: &str = "leadership.ownership";

fn escape() -> Vec<egui::Event> {
    chord(Modifiers::NONE, Key::Escape)
}

/// Returns whether [`QUESTION`], whose reference is L1, is listed with `mark`.
fn is_listed_as(window: &Harness<'_, App>, mark: &str) -> bool {
    window.query_all_by_label_contains(mark).any(|it| {
        let name = it.accesskit_node().label().unwrap_or_default();
        name.starts_with("L1 ") || name.starts_with("L1:")
    })
}

#[test]
fn a_comment_stays_in_its_field_when_others_reveal_or_close_the_review() {
    for state in [ReviewState::Revealed, ReviewState::Closed] {
        let (mut window, fake_node) = open_question(QUESTION);
        send_in_one_frame(&mut window, keys("3c"));
        send_in_one_frame(&mut window, keys("nobody"));
        let requested = fake_node.requested().len();
        let test_review = TestReview::begin(Secrecy::Blind, state).answer(MARA, QUESTION, level(3));
        fake_node.set_node_state(test_review.node_state());
        send_in_one_frame(&mut window, keys(" knows 2"));
        assert_eq!(field_value(&window, "Note"), "nobody knows 2", "{state:?}");
        assert_eq!(window.state().state().question, Some(node_id(QUESTION)), "no key is a command");
        if state == ReviewState::Closed {
            assert!(shows(&window, "The review is finished"));
            assert!(shows(&window, "Copy text"));
            assert_eq!(fake_node.requested().len(), requested, "{:#?}", fake_node.requested());
        }
    }
}

#[test]
fn not_applicable_without_a_reason_is_marked_as_unsaved_and_can_be_withdrawn() {
    let test_review = blind_review().answer(MARA, QUESTION, level(4));
    let (mut window, fake_node) = open(test_review.node_state());
    open_question_on(&mut window, Screen::Answer, Some(QUESTION));
    send_in_one_frame(&mut window, keys("n"));
    send_in_one_frame(&mut window, escape());
    send_in_one_frame(&mut window, keys("c"));
    send_in_one_frame(&mut window, [keys("no ships"), escape()].concat());
    assert_eq!(fake_node.requested(), NO_REQUESTS);
    let reason = "Why it does not apply (required)";
    let has_focus = |window: &Harness<'_, App>| {
        window.query_all_by_label(reason).any(|it| it.accesskit_node().is_focused())
    };
    assert!(has_focus(&window));
    press(&mut window, "All questions");
    assert!(is_listed_as(&window, "not saved yet"));
    super::answer::press_done(&mut window);
    assert!(shows(&window, "1 answer isn't saved yet"));
    press(&mut window, "Show what is missing");

    // This button withdraws “not applicable”. The first undo restores that choice; the second
    // removes it again.
    press(&mut window, "It applies after all");
    assert_eq!(field_value(&window, "Note"), "no ships");
    send_in_one_frame(&mut window, chord(Modifiers::CTRL | Modifiers::COMMAND, Key::Z));
    assert!(shows(&window, "It applies after all"), "Undo restores it");
    send_in_one_frame(&mut window, chord(Modifiers::CTRL | Modifiers::COMMAND, Key::Z));
    assert!(!shows(&window, "It applies after all"));
    assert_eq!(field_value(&window, "Note"), "no ships");
    let requested = fake_node.requested();
    assert!(
        requested.iter().all(|it| it.contains("level4") && it.contains("no ships")),
        "{requested:?}"
    );
}

#[test]
fn each_opening_of_a_dialog_gives_its_first_field_the_focus() {
    let test_review =
        TestReview::begin(Secrecy::Open, ReviewState::Revealed).answer_all(2).priya_disagrees(4);
    let (mut window, _) = open(test_review.node_state());
    open_question_on(&mut window, Screen::Plan, None);
    super::plan::open_details(&mut window, "Backup and restore");
    for _ in 0..3 {
        super::press_anywhere(&mut window, "Accept the risk");
        send_in_one_frame(&mut window, keys("test"));
        assert_eq!(field_value(&window, "Reason"), "test");
        press(&mut window, "Cancel");
    }
}

/// Returns a review with three disputed questions, whose answers are this many levels apart.
fn three_disagreements(ranges: [u32; 3]) -> TestReview {
    let questions = [QUESTION, "leadership.plan", "leadership.budget"];
    let mut test_review = TestReview::begin(Secrecy::Open, ReviewState::Revealed);
    for (question, range) in questions.into_iter().zip(ranges) {
        test_review =
            test_review.answer(MARA, question, level(1)).answer(JONAS, question, level(1 + range));
    }
    test_review.rate_the_rest()
}

#[test]
fn questions_keep_their_order_while_a_group_agrees_on_them() {
    let (mut window, fake_node) = open(three_disagreements([4, 3, 2]).node_state());
    // The question shown before has no disagreement.
    open_question_on(&mut window, Screen::Answer, Some("staffing.capacity"));
    open_question_on(&mut window, Screen::Collect, Some("staffing.capacity"));
    press(&mut window, "Discuss 3 questions");
    let question = |it: &Harness<'_, App>| it.state().state().question.clone();
    assert_eq!(question(&window), Some(node_id(QUESTION)));
    send_in_one_frame(&mut window, keys("4"));
    send_in_one_frame(&mut window, chord(Modifiers::CTRL | Modifiers::COMMAND, Key::Enter));
    assert_eq!(question(&window), Some(node_id("leadership.plan")));
    fake_node.set_node_state(three_disagreements([4, 2, 4]).agree(QUESTION, 4).node_state());
    window.run();
    send_in_one_frame(&mut window, chord(Modifiers::NONE, Key::ArrowDown));
    // By their new ranges, “budget” would come before “plan”.
    assert_eq!(question(&window), Some(node_id("leadership.budget")), "the order is unchanged");
}
