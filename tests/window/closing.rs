//! Tests of closing the window while it holds typed text.

use egui::{ViewportCommand, ViewportEvent, ViewportId};
use egui_kittest::Harness;
use muster_core::navigation::screen::Screen;
use muster_model::control::{ReviewState, op::Secrecy};
use muster_sync::node::state::NodeState;
use muster_window::app::{App, close_without_asking};

use super::{
    open, open_on, press, shows,
    test_review::TestReview,
    type_into,
    typing::{blind_review, field_value},
};

/// Requests to close the window, as the desktop does. Returns whether it closes.
pub(crate) fn closes(window: &mut Harness<'_, App>) -> bool {
    let viewport = window.input_mut().viewports.entry(ViewportId::ROOT).or_default();
    viewport.events.push(ViewportEvent::Close);
    window.step();
    let commands = &window.output().viewport_output[&ViewportId::ROOT].commands;
    let is_cancelled = commands.contains(&ViewportCommand::CancelClose);
    window.run_ok();
    !is_cancelled
}

#[test]
fn closing_the_window_asks_before_it_discards_the_text_of_a_dialog() {
    let (mut window, _) = open(blind_review().node_state());
    press(&mut window, "Change due date");
    assert!(closes(&mut window), "nothing is typed yet");
    type_into(&mut window, "Title", " draft");
    let typed = field_value(&window, "Title");
    assert!(!closes(&mut window));
    press(&mut window, "Keep editing");
    assert_eq!(field_value(&window, "Title"), typed);
    assert!(!closes(&mut window));
    press(&mut window, "Discard and quit");
    assert!(closes(&mut window));
}

#[test]
fn the_text_of_a_form_stops_the_user_from_closing_but_not_the_system() {
    let (mut window, _) = open(NodeState::default());
    press(&mut window, "I was invited");
    window.event(egui::Event::Text("Northwind".to_owned()));
    window.run();
    assert!(!closes(&mut window));
    assert!(shows(&window, "Discard and quit"));
    close_without_asking(&window.ctx);
    assert!(closes(&mut window));
}

#[test]
fn text_that_survives_a_restart_needs_no_question() {
    let test_review = TestReview::begin(Secrecy::Open, ReviewState::Revealed).answer_all(2);
    let (mut window, _) = open_on(Screen::Result, test_review.priya_disagrees(4).node_state());
    press(&mut window, "Write a summary");
    type_into(&mut window, "Summary", "Test the backups");
    assert!(closes(&mut window));
}

#[test]
fn a_name_typed_into_share_needs_no_question_once_it_is_saved() {
    let named = |name: &str| {
        let mut review = TestReview::begin(Secrecy::Open, ReviewState::Revealed).answer_all(3);
        name.clone_into(&mut review.workspace.name);
        review.node_state()
    };
    let (mut window, fake_node) = open_on(Screen::Result, named("My organisation"));
    super::show_report_options(&mut window);
    super::wait_for(&mut window, "Save the report");
    type_into(&mut window, "Organisation", "Northwind");
    assert!(!closes(&mut window));
    press(&mut window, "Keep editing");
    fake_node.set_node_state(named("Northwind"));
    window.run();
    assert!(closes(&mut window));
}

#[test]
fn text_in_an_open_cell_needs_a_question() {
    let (mut window, _) = open_on(Screen::Plan, super::plan::test_review().node_state());
    super::plan::edit_cell(&mut window, "Due: Name an owner", "soon", egui::Key::Enter);
    assert!(!closes(&mut window));
}
