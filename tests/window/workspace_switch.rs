//! Tests of several workspaces in one window: nothing of one is shown or changed in another.

use std::sync::Arc;

use egui::{Key, Modifiers};
use egui_kittest::kittest::Queryable as _;
use muster_core::{navigation::screen::Screen, text::advice::Advice};
use muster_model::snapshot::{Workspace, visible::Visible};
use muster_scoring::framework::Framework;
use muster_sync::{
    format::address::NetworkMode,
    node::state::{NodeEvent, NodeState},
};
use muster_window::{bridge::requests::SyncUntilIdle, files};

use super::{
    fake_node::{locked_workspace, workspace_id},
    go_to, open, open_workspace, open_workspace_on, press, press_key, press_shortcut, reply, shows,
    shows_text,
    test_review::TestReview,
    typing::{blind_review, open_question_on, report_all_saved},
    wait_for,
};

/// Returns `test_review` in workspace 1, and a copy of it in workspace 2.
fn two_workspaces(test_review: TestReview) -> NodeState {
    let mut node_state = test_review.node_state();
    let mut copy = Arc::clone(&node_state.workspaces[&workspace_id(1)]);
    let workspace =
        Workspace { id: workspace_id(2), ..Workspace::clone(copy.workspace.unredacted()) };
    Arc::make_mut(&mut copy).workspace = Visible::for_user(Arc::new(workspace));
    node_state.workspaces.insert(workspace_id(2), copy);
    node_state
}

#[test]
fn undo_acts_only_on_the_workspace_shown() {
    let (mut window, fake_node) = open(two_workspaces(blind_review()));
    open_question_on(&mut window, Screen::Answer, Some("leadership.ownership"));
    press_key(&mut window, Key::Num3);
    report_all_saved(&fake_node);
    window.run();
    for (workspace, requests) in [(2, 1), (1, 2)] {
        open_workspace(&mut window, workspace);
        press_shortcut(&mut window, Modifiers::COMMAND, Key::Z);
        assert_eq!(fake_node.requested().len(), requests, "in workspace {workspace}");
    }
}

#[test]
fn a_saved_report_is_shown_only_in_its_workspace() {
    let folder = tempfile::tempdir().unwrap();
    let (mut window, _) = open(two_workspaces(TestReview::with_disagreements()));
    files::save_into(&window.ctx, folder.path());
    open_workspace_on(&mut window, Screen::Result);
    super::show_report_options(&mut window);
    press(&mut window, "Markdown");
    press(&mut window, "Save the report");
    wait_for(&mut window, "Show in folder");
    for (workspace, is_shown) in [(2, false), (1, true)] {
        open_workspace(&mut window, workspace);
        go_to(&mut window, Screen::Result);
        assert_eq!(shows(&window, "Show in folder"), is_shown, "in workspace {workspace}");
    }
}

#[test]
fn late_replies_and_messages_wait_for_their_workspace() {
    let mut node_state = two_workspaces(blind_review());
    for synced in node_state.workspaces.values_mut() {
        Arc::make_mut(synced).sync.mode = NetworkMode::Lan;
    }
    let (mut window, fake_node) = open(node_state);
    open_workspace(&mut window, 1);
    let workspace = workspace_id(1);
    press_key(&mut window, Key::F5);
    open_workspace(&mut window, 2);
    let sentence = "Harbour has a problem".to_owned();
    fake_node.state_mut().events.push(NodeEvent::Warning { workspace, sentence });
    reply::<SyncUntilIdle>(&mut window, &fake_node, Err(Advice::new("Harbour is away", "")));
    assert!(!shows_text(&window, "Harbour"));
    assert_eq!(window.state().state().toasts.all().count(), 0);
    open_workspace(&mut window, 1);
    assert_eq!(window.state().state().toasts.all().count(), 2);
    assert!(shows(&window, "Harbour is away"));
}

#[test]
fn the_window_starts_on_home_if_another_workspace_is_locked() {
    let mut node_state = blind_review().node_state();
    node_state.unopened.push(locked_workspace());
    let (window, _) = open(node_state);
    let state = window.state().state();
    assert_eq!((state.screen, state.workspace), (Screen::Home, None));
}

#[test]
fn a_confidential_framework_is_listed_only_in_its_workspace() {
    let mut owner = blind_review();
    let mut pack = owner.framework.pack().clone();
    pack.confidential = true;
    pack.title.insert("en".to_owned(), "Audit of the harbour".to_owned());
    let framework = Arc::new(Framework::from_pack(pack).unwrap());
    owner.workspace.frameworks.insert(framework.hash(), framework);
    let mut node_state = two_workspaces(blind_review());
    node_state.workspaces.extend(owner.node_state().workspaces);
    let (mut window, _) = open(node_state);
    for (workspace, is_listed) in [(1, true), (2, false)] {
        open_workspace(&mut window, workspace);
        go_to(&mut window, Screen::NewReview);
        for button in ["More", "Choose another framework"] {
            if let Some(button) = window.query_by_label(button) {
                button.click_accesskit();
                window.run();
            }
        }
        assert!(shows_text(&window, "Import a framework"));
        assert_eq!(shows_text(&window, "Audit of the harbour"), is_listed);
    }
}
