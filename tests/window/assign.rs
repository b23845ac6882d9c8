//! Tests of assigning dimensions to the people on Collect.

use egui_kittest::Harness;
use muster_core::navigation::screen::Screen;
use muster_model::control::{
    ReviewState,
    op::{Role, Secrecy},
};
use muster_sync::node::state::NodeState;
use muster_window::app::App;

use super::{
    SMALL_SIZES, assert_fits,
    fake_node::{FakeNode, set_own_role},
    open_on, open_sized, open_workspace_on, press, press_anywhere, shows, shows_text,
    test_review::{JONAS, MARA, TestReview, framework, person},
};

fn open_collect(node_state: NodeState) -> (Harness<'static, App>, FakeNode) {
    open_on(Screen::Collect, node_state)
}

fn test_review() -> TestReview {
    TestReview::begin(Secrecy::Blind, ReviewState::Open)
}

#[test]
fn a_persons_questions_are_changed_in_their_row() {
    let test_review = test_review();
    let jonas = person(&test_review.workspace, JONAS);
    let (mut window, fake_node) = open_collect(test_review.node_state());
    press(&mut window, "Questions for Jonas Weber");
    press_anywhere(&mut window, "Only Technology");
    let expected = format!(r#"member: {jonas:?}, add: [Name("technology")]"#);
    let requested = fake_node.requested();
    assert!(requested[0].contains(&expected), "{requested:?}");
}

#[test]
fn questions_that_no_one_is_asked_are_named() {
    let mut test_review = test_review();
    let all = framework().dimensions().iter().map(|it| it.id.clone()).collect();
    let mara = person(&test_review.workspace, MARA);
    test_review.review.assignments = [(mara, all)].into();
    let (window, _) = open_collect(test_review.node_state());
    assert!(!shows_text(&window, "unassigned"));

    let mut test_review = self::test_review();
    let others = ["leadership", "staffing", "processes", "measurement", "technology.backup"];
    test_review.review.assignments = [(mara, others.map(|it| it.parse().unwrap()).into())].into();
    let (window, _) = open_collect(test_review.node_state());
    assert!(shows(&window, "9 questions in Technology are unassigned."));
}

#[test]
fn a_respondent_can_see_but_not_change_assignments() {
    let mut test_review = test_review();
    set_own_role(&mut test_review.workspace, Role::Respondent);
    let (window, _) = open_collect(test_review.node_state());
    assert!(shows(&window, "Leadership, Staffing") && !shows(&window, "Questions for Jonas Weber"));
}

#[test]
fn without_the_framework_the_page_explains_what_is_missing() {
    let mut test_review = test_review();
    test_review.workspace.frameworks.clear();
    let (window, _) = open_collect(test_review.node_state());
    assert!(shows(&window, "The questions haven't synced to this device yet."));
}

#[test]
fn assigning_fits_a_small_window() {
    for size in SMALL_SIZES {
        let (mut window, _) = open_sized(test_review().node_state(), size);
        open_workspace_on(&mut window, Screen::Collect);
        press_anywhere(&mut window, "Questions for Jonas Weber");
        assert_fits(&window);
    }
}
