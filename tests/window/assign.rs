//! Tests of assigning dimensions to the people on Collect.

use egui_kittest::{
    Harness,
    kittest::{NodeT as _, Queryable as _},
};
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
    open, open_sized, open_workspace_on, press, press_anywhere, shows,
    test_review::{JONAS, MARA, TestReview, framework, person},
};

fn open_collect(node_state: NodeState) -> (Harness<'static, App>, FakeNode) {
    let (mut window, fake_node) = open(node_state);
    open_workspace_on(&mut window, Screen::Collect);
    (window, fake_node)
}

fn test_review() -> TestReview {
    TestReview::begin(Secrecy::Blind, ReviewState::Open)
}

fn dimension_title(index: usize) -> String {
    let framework = framework();
    framework.localized(&framework.dimensions()[index].text).to_owned()
}

#[test]
fn a_tick_assigns_one_dimension_to_one_person() {
    let test_review = test_review();
    let jonas = person(&test_review.workspace, JONAS);
    let (mut window, fake_node) = open_collect(test_review.node_state());
    let unassigned = framework()
        .dimensions()
        .iter()
        .position(|it| !["leadership", "staffing"].contains(&it.id.as_str()));
    let index = unassigned.unwrap();
    press(&mut window, &format!("People for {}", dimension_title(index)));
    press(&mut window, &format!("Jonas Weber: {}", dimension_title(index)));
    let requested = fake_node.requested();
    assert_eq!(requested.len(), 1);
    let id = framework().dimensions()[index].id.clone();
    let expected = format!("member: {jonas:?}, add: [{id:?}], remove: [] }} }}");
    assert!(requested[0].ends_with(&expected), "{requested:?} {expected}");
}

#[test]
fn an_assignment_shows_before_it_is_saved_and_can_be_undone() {
    let (mut window, fake_node) = open_collect(test_review().node_state());
    let index = framework().dimensions().iter().position(|it| it.id.as_str() == "leadership");
    let name = format!("Jonas Weber: {}", dimension_title(index.unwrap()));
    press(&mut window, "People for Leadership");
    let is_ticked = |window: &Harness<'_, App>| {
        window.get_by_label(&name).accesskit_node().toggled()
            == Some(egui::accesskit::Toggled::True)
    };
    assert!(is_ticked(&window));
    press(&mut window, &name);
    assert!(!is_ticked(&window));
    press(&mut window, &name);
    assert!(is_ticked(&window));
    let requested = fake_node.requested();
    assert!(requested[0].contains("add: [], remove: [Name(\"leadership\")]"), "{requested:?}");
    assert!(requested[1].contains("add: [Name(\"leadership\")], remove: []"), "{requested:?}");
}

#[test]
fn a_dimension_is_taken_away_with_its_single_questions() {
    let mut test_review = test_review();
    let jonas = person(&test_review.workspace, JONAS);
    test_review.review.assignments.insert(jonas, ["technology.backup".parse().unwrap()].into());
    let (mut window, fake_node) = open_collect(test_review.node_state());
    assert!(
        shows(&window, "Technology (1 question)") && shows(&window, "Technology · 9 unassigned")
    );
    press(&mut window, "People for Technology");
    press(&mut window, "Jonas Weber: Technology");
    assert!(fake_node.requested()[0].contains(r#"remove: [Name("technology.backup")]"#));
}

#[test]
fn dimensions_with_one_or_no_respondent_are_named() {
    let mut test_review = test_review();
    let mara = person(&test_review.workspace, MARA);
    test_review.review.assignments.retain(|member, _| *member == mara);
    let (window, _) = open_collect(test_review.node_state());
    assert!(shows(&window, "Processes · No one yet") && shows(&window, "Staffing · 1 person"));
}

#[test]
fn a_respondent_can_see_but_not_change_assignments() {
    let mut test_review = test_review();
    set_own_role(&mut test_review.workspace, Role::Respondent);
    let (window, _) = open_collect(test_review.node_state());
    assert!(shows(&window, "Leadership, Staffing") && !shows(&window, "People for Leadership"));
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
        press_anywhere(&mut window, "People for Leadership");
        assert_fits(&window);
    }
}
