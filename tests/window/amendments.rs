//! Tests of accepting late answers, taking answers out, the question about the clock, and the names
//! of a closed review.

use std::{collections::BTreeMap, sync::Arc};

use egui::accesskit::Role;
use egui_kittest::{
    Harness,
    kittest::{NodeT as _, Queryable as _},
};
use muster_base::time::Timestamp;
use muster_core::navigation::screen::Screen;
use muster_model::control::{FixedNames, ReviewState, op::Secrecy};
use muster_window::app::App;

use super::{
    choose_for,
    fake_node::{FakeNode, NO_REQUESTS, NOW},
    press, press_anywhere, shows, shows_text,
    test_review::{JONAS, MARA, TestReview, level, node_id, person},
};

const QUESTION: &str = "leadership.ownership";

fn open_on(test_review: TestReview, screen: Screen) -> (Harness<'static, App>, FakeNode) {
    super::open_on(screen, test_review.node_state())
}

fn assert_requested(fake_node: &FakeNode, edit: &str) {
    let requested = fake_node.requested();
    assert!(requested.len() == 1 && requested[0].contains(edit), "{requested:?}");
}

#[test]
fn a_facilitator_accepts_a_late_submission_on_collect() {
    let mut test_review = TestReview::with_disagreements();
    test_review.review.late_submissions.insert(person(&test_review.workspace, JONAS));
    let (mut window, fake_node) = open_on(test_review, Screen::Collect);
    let badge = window.get_by_role_and_label(Role::Tab, "Collect").accesskit_node().description();
    assert_eq!(badge.as_deref(), Some("1 left"));
    press(&mut window, "Count them: Jonas Weber");
    assert_requested(&fake_node, "AcceptLate");
}

#[test]
fn late_answers_can_be_submitted() {
    let mut test_review =
        TestReview::begin(Secrecy::Blind, ReviewState::Revealed).answer(MARA, QUESTION, level(2));
    let mara = person(&test_review.workspace, MARA);
    test_review.review.lanes.get_mut(&mara).unwrap().late.insert(node_id(QUESTION));
    let (mut window, fake_node) = open_on(test_review, Screen::Answer);
    super::answer::end_answering(&mut window);
    assert_requested(&fake_node, "Submit(");
}

#[test]
fn a_member_can_be_removed_with_their_answers() {
    let (mut window, fake_node) = open_on(TestReview::with_disagreements(), Screen::Collect);
    choose_for(&mut window, "Jonas Weber", "Remove");
    press_anywhere(&mut window, "Exclude them: Jonas Weber’s answers will no longer count in");
    press(&mut window, "Remove Jonas Weber");
    assert_requested(&fake_node, "RemoveWithAnswers");
}

#[test]
fn closing_asks_about_a_clock_that_is_behind_the_records() {
    let mut test_review = TestReview::with_disagreements();
    test_review.review.revealed = Some(Timestamp(NOW.0 + 400 * 86_400_000));
    let (mut window, fake_node) = open_on(test_review, Screen::Result);
    press(&mut window, "Finish review");
    assert!(shows_text(&window, "This device’s clock says"));
    assert_eq!(fake_node.requested(), NO_REQUESTS);
    press(&mut window, "Sign and finish");
    assert_requested(&fake_node, "Finish");
}

#[test]
fn pages_of_a_closed_review_have_its_names_and_an_unfolded_row_has_the_current_one() {
    let mut test_review = TestReview::begin(Secrecy::Open, ReviewState::Closed);
    let fixed = "Jonas Earlier".to_owned();
    let people = BTreeMap::from([(person(&test_review.workspace, JONAS), fixed)]);
    test_review.review.fixed_names =
        Some(Arc::new(FixedNames { people, titles: Default::default() }));
    let (mut window, _) = open_on(test_review, Screen::Collect);
    assert!(shows_text(&window, "Jonas Earlier") && !shows_text(&window, "Jonas Weber"));
    press(&mut window, "Show more about Jonas Earlier");
    assert!(shows(&window, "Jonas Weber"));
}
