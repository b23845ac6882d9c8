//! Tests of the window without a display. They find widgets by their accessible names, as a screen
//! reader does.
//!
//! In the tests, `window` is an `egui_kittest` harness: `window.state()` is the [`App`], and
//! `window.state().state()` its `WindowState`. Most tests run over a [`FakeNode`] and check the
//! requests that it received.

// Clippy allows `unwrap` in helper functions only in a module for tests.
#![cfg(test)]

mod amendments;
mod answer;
mod assign;
mod attached_files;
mod bundles;
mod closing;
mod collect;
mod collect_rows;
mod conflicts;
mod corrections;
mod delivery;
mod desktop;
mod devices;
mod discuss;
mod discuss_grid;
mod exchange;
mod fake_node;
mod finding;
mod folders;
mod frameworks;
mod gallery;
mod guests;
mod home;
mod interrupted;
mod interview;
mod invite;
mod join;
mod join_file;
mod journeys;
mod keyboard;
mod languages;
mod mapping;
mod member_changes;
mod network;
mod new_review;
mod pictures;
mod plan;
mod result_questions;
mod result_share;
mod results;
mod review_cycle;
mod rights;
mod safety;
mod secrecy;
mod settings;
mod shared_texts;
mod shell;
mod sign_off;
mod silence;
mod slow_display;
mod sorting;
mod targets;
mod test_review;
mod two_devices;
mod typed_answers;
mod typing;
mod unread_reviews;
#[path = "../journeys/main.rs"]
mod user_journeys;
mod versions;
mod waits;
mod welcome;
mod workspace_switch;

use std::path::Path;

use egui::Vec2;
use egui_kittest::{Harness, kittest::Queryable as _};
use muster_core::{
    navigation::screen::Screen,
    text::advice::Advice,
    use_case::{CaseContext, CaseError, EditCase, Outcome, Preview},
};
use muster_model::{
    content::edit::Edit, control::op::Secrecy, intent::Changeset, snapshot::Workspace,
};
use muster_sync::node::{self, state::NodeState};
use muster_window::{
    app::App,
    bridge::Request,
    command::{Effect, WindowCommand},
};
use muster_window_tests::{
    DEFAULT_SIZE, POLL_INTERVAL, SMALL_SIZES, assert_fits, draw_app, drop_file, go_to, happens,
    node_options, open_with_bridge, open_with_bridge_sized, open_with_node, press, press_anywhere,
    press_key, press_shortcut, shows, shows_text, tab_to, type_into, wait_for, wait_until,
};

use fake_node::FakeNode;
use muster_base::ids::{AssessmentId, EnvelopeId};

/// Opens the window over a fake node with `node_state`.
fn open(node_state: NodeState) -> (Harness<'static, App>, FakeNode) {
    open_sized(node_state, DEFAULT_SIZE)
}

fn open_sized(node_state: NodeState, size: Vec2) -> (Harness<'static, App>, FakeNode) {
    let fake_node = FakeNode::new(node_state);
    let window = open_with_bridge_sized(Box::new(fake_node.clone()), size);
    (window, fake_node)
}

/// Opens the window over a real node in `data_dir`, in a new workspace of Mara's.
fn open_new_workspace(data_dir: &Path) -> Harness<'static, App> {
    let options = node_options(data_dir);
    two_devices::block_on(async {
        let node = node::start_node(options.clone()).await.unwrap();
        let [name, me, device] = ["Northwind", "Mara", "Laptop"].map(str::to_owned);
        node.create_workspace(name, me, device).await.unwrap();
        node.stop().await;
    });
    open_with_node(options)
}

/// Opens workspace number `number` of the fake node.
fn open_workspace(window: &mut Harness<'_, App>, number: u8) {
    window.state_mut().state_mut().open(fake_node::workspace_id(number));
    window.run();
}

/// Opens the dialog that removes the workspace shown from this device.
fn begin_removing(window: &mut Harness<'_, App>) {
    press(window, "Organisation menu");
    window.query_all_by_label("Remove from this device").next_back().unwrap().click_accesskit();
    window.run();
}

/// Opens the first workspace of the fake node on `screen`.
fn open_workspace_on(window: &mut Harness<'_, App>, screen: Screen) {
    window.state_mut().state_mut().open(fake_node::workspace_id(1));
    go_to(window, screen);
}

/// Opens the window over a fake node with `node_state`, and its first workspace on `screen`.
fn open_on(screen: Screen, node_state: NodeState) -> (Harness<'static, App>, FakeNode) {
    let (mut window, fake_node) = open(node_state);
    open_workspace_on(&mut window, screen);
    (window, fake_node)
}

/// Returns the use case that opens “2026 H2”, which isn't blind and has no assignments.
fn plain_review(assessment: AssessmentId) -> Unchecked {
    let title = "2026 H2".to_owned();
    Unchecked(Edit::OpenReview {
        assessment,
        title,
        secrecy: Secrecy::Open,
        due: None,
        assignments: Vec::new(),
    })
}

/// Opens Sync and backup above the page shown.
fn open_sync_dialog(window: &mut Harness<'_, App>) {
    window.state_mut().push_effect(Effect::Run(WindowCommand::SyncAndBackup));
    window.run_steps(2);
    window.run();
}

/// Opens Sync and backup, and unfolds its details.
fn open_sync_details(window: &mut Harness<'_, App>) {
    use egui_kittest::kittest::Queryable as _;
    open_sync_dialog(window);
    window.get_by_label("Details").click_accesskit();
    window.run();
}

/// Goes to Result, and opens the link or the entry of its menu that begins with `link`, unless it
/// is open.
fn show_detail(window: &mut Harness<'_, App>, link: &str) {
    use egui_kittest::kittest::{NodeT as _, Queryable as _};
    window.state_mut().state_mut().go(Screen::Result);
    wait_until(window, |it| shows_text(it, link) || shows(it, "More details…"));
    if !shows_text(window, link) {
        window.get_by_label("More details…").click_accesskit();
        wait_until(window, |it| shows_text(it, link));
    }
    let button = window.get_by_label_contains(link);
    if button.accesskit_node().data().is_expanded() != Some(true) {
        button.click_accesskit();
    }
    window.run_steps(4);
}

/// Goes to Result, and opens the formats and options of the dialog Share.
fn show_report_options(window: &mut Harness<'_, App>) {
    go_to(window, Screen::Result);
    for button in ["Share", "Report", "Options"] {
        wait_for(window, button);
        egui_kittest::kittest::Queryable::get_by_label(window, button).scroll_to_me();
        window.run();
        press(window, button);
    }
}

/// Chooses `command` in the menu of a person's row on Collect.
fn choose_for(window: &mut Harness<'_, App>, name: &str, command: &str) {
    use egui_kittest::kittest::Queryable as _;
    window.get_by_label(&format!("More for {name}")).scroll_to_me();
    window.run();
    press_anywhere(window, &format!("More for {name}"));
    window.get_by_label(command).click_accesskit();
    window.run();
}

/// Writes an edit without an intent, to set the scene of a test.
#[derive(Debug)]
struct Unchecked(Edit);

impl EditCase for Unchecked {
    type Facts = ();

    fn prepare(&self, _: CaseContext<'_>) -> Result<Preview, CaseError> {
        Ok(Changeset::unchecked(vec![self.0.clone()]).into())
    }

    fn conclude(&self, _: &Workspace, _: &[EnvelopeId]) -> Outcome<()> {
        Outcome::silent(())
    }
}

/// Answers a request of the window, and runs the window until it settles.
fn reply<R: Request>(
    window: &mut Harness<'_, App>,
    fake_node: &FakeNode,
    reply: Result<R::Reply, Advice>,
) {
    fake_node.reply::<R>(reply);
    // A real node wakes the window.
    window.ctx.request_repaint();
    window.run();
}

/// Presses “Conflicts” in the sidebar. The window may have opened on that page, because it has the
/// next step.
fn open_conflicts(window: &mut Harness<'_, App>) {
    window.get_by_role_and_label(egui::accesskit::Role::Tab, "Conflicts").click();
    window.run();
}
