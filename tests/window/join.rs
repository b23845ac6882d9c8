//! Tests of the page Join, and of a device that waits for its admission.

use std::sync::Arc;

use egui_kittest::Harness;
use muster_base::ids::WorkspaceId;
use muster_core::{
    navigation::screen::Screen,
    people::{invitation, join::Join},
};
use muster_model::control::op::Role;
use muster_sync::{
    format::{
        address::{DeviceAddress, NetworkMode},
        ticket::{Ticket, TicketHeading},
    },
    node::state::{JoinStatus, NodeState, SyncState},
    transport::net::{RelayProblem, RelayStatus},
};
use muster_window::{app::App, bridge::requests::Run};

use super::{
    SMALL_SIZES, assert_fits,
    fake_node::{self, FakeNode, NO_REQUESTS},
    go_to, open, open_on, open_sized, press, press_key, reply, shows, shows_text, tab_to,
    test_review::PEOPLE,
    type_into, wait_for,
};

fn ticket(workspace: WorkspaceId) -> Ticket {
    let sockets = vec!["192.168.1.20:7300".parse().unwrap()];
    Ticket {
        hosts: vec![DeviceAddress { endpoint: [4; 32], sockets, relay: None }],
        heading: TicketHeading {
            workspace: "Northwind Hospitals".to_owned(),
            inviter: "Mara Okafor".to_owned(),
            invitee: "Tom".to_owned(),
            ..TicketHeading::default()
        },
        ..Ticket::new(workspace, [2; 16])
    }
}

/// Returns a workspace that isn't on this device. Its id begins with 4d4d4d4d.
fn other_workspace() -> WorkspaceId {
    WorkspaceId::from_bytes([0x4d; 32])
}

fn open_join_page(node_state: NodeState) -> (Harness<'static, App>, FakeNode) {
    let (mut window, fake_node) = open(node_state);
    go_to(&mut window, Screen::Join);
    (window, fake_node)
}

/// Pastes the letter with an invitation to `workspace`.
fn open_card(workspace: WorkspaceId) -> (Harness<'static, App>, FakeNode) {
    let (mut window, fake_node) = open_join_page(NodeState::default());
    window.event(egui::Event::Paste(invitation::letter(&ticket(workspace))));
    window.run();
    (window, fake_node)
}

/// Returns the state of a device that has opened an invitation without questions, after `change`.
fn joining(change: impl FnOnce(&mut SyncState, &mut JoinStatus)) -> NodeState {
    let mut workspace = fake_node::workspace(1, "Northwind Hospitals", &["Tom"]);
    workspace.is_provisional = true;
    fake_node::set_own_role(&mut workspace, Role::Respondent);
    let mut state = fake_node::node_state(vec![(workspace, NetworkMode::Public)]);
    let mut status = JoinStatus {
        other_format: None,
        inviter: "Mara Okafor".to_owned(),
        since: fake_node::NOW,
        words: None,
        is_listed: false,
        is_in_folder: false,
        keeper: None,
        has_files: false,
        refusal: None,
    };
    let sync = &mut Arc::make_mut(state.workspaces.values_mut().next().unwrap()).sync;
    change(sync, &mut status);
    sync.joining = Some(status);
    state
}

#[test]
fn a_ticket_that_is_opened_with_muster_leads_to_join() {
    let workspace = fake_node::workspace(1, "Northwind Hospitals", &PEOPLE);
    let (mut window, _) =
        open_on(Screen::Collect, fake_node::node_state(vec![(workspace, NetworkMode::Off)]));
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("ben.ticket");
    std::fs::write(&path, invitation::file_text(&ticket(other_workspace()))).unwrap();
    let (sender, files) = std::sync::mpsc::sync_channel(1);
    sender.send(path).unwrap();
    window.state_mut().open_files(files);
    wait_for(&mut window, "I am Tom");
    assert_eq!(window.state().state().screen, Screen::Join);
}

#[test]
fn one_card_leads_to_a_page_that_follows_the_request_until_the_admission() {
    let (mut window, fake_node) = open_card(fake_node::workspace_id(1));
    assert!(
        shows(&window, "Mara Okafor invites you")
            && shows(&window, "Security at Northwind Hospitals")
    );
    assert_eq!(fake_node.requested(), NO_REQUESTS, "nobody is contacted yet");
    press(&mut window, "I am Tom");
    fake_node.set_node_state(joining(|_, _| {}));
    reply::<Run<Join>>(&mut window, &fake_node, Ok(None));
    assert!(
        shows(&window, "Waiting for Mara Okafor to accept you") && shows(&window, "Save as a file")
    );
    assert!(!shows_text(&window, "these words"));

    let unreachable = RelayStatus::Failed(RelayProblem::Connection);
    for (state, sentence) in [
        (
            joining(|sync, _| sync.relay_status = unreachable),
            "The relay can't be reached, so try another network or send a file.",
        ),
        (
            joining(|sync, _| {
                sync.relay_status = RelayStatus::Failed(RelayProblem::Connection);
                sync.switches.folder = Some("Security".to_owned());
            }),
            "Locate your team's shared folder",
        ),
        (joining(|_, it| it.is_listed = true), "Your request has arrived."),
        (joining(|_, it| it.keeper = Some("Mara".to_owned())), "You can close Muster"),
        (
            joining(|_, it| {
                it.keeper = Some("Mara".to_owned());
                it.has_files = true;
            }),
            "Mara doesn't have your attachments yet",
        ),
        (joining(|_, it| it.words = Some("amber canal".to_owned())), "these words: amber canal"),
        (joining(|_, it| it.refusal = Some("it was used".to_owned())), "not accepted: it was used"),
        (fake_node::several_workspaces(), "You joined “Northwind Hospitals”"),
    ] {
        fake_node.set_node_state(state);
        window.run_steps(3);
        assert!(shows_text(&window, sentence), "{sentence}");
    }
}

#[test]
fn an_admission_is_announced_on_other_pages_too() {
    let (mut window, fake_node) = open(joining(|_, _| {}));
    go_to(&mut window, Screen::Home);
    assert!(!shows_text(&window, "You joined"));
    fake_node.set_node_state(fake_node::several_workspaces());
    window.run_steps(3);
    assert!(shows_text(&window, "You joined “Northwind Hospitals”"));
}

#[test]
fn another_name_than_the_invited_one_is_said_to_need_approval() {
    let (mut window, _) = open_card(other_workspace());
    let sentence = "The invitation is for Tom, so Mara Okafor has to accept you.";
    assert!(!shows(&window, sentence));
    press(&mut window, "Someone else");
    type_into(&mut window, "Your name", "Tomasina");
    assert!(shows(&window, sentence));
}

#[test]
fn an_invalid_ticket_is_explained_without_a_request_to_the_node() {
    let good = ticket(other_workspace()).to_string();
    let incomplete: String = good.chars().take(70).collect();
    let expired = Ticket { expires: Some(fake_node::NOW), ..ticket(other_workspace()) }.to_string();
    for (text, sentence) in [
        ("please let me in", "This is not an invitation; an invitation code begins with “muster”"),
        (
            "https://example.org/muster3abc",
            "This is a web address, not an invitation; an invitation code begins with “muster”",
        ),
        (incomplete.as_str(), "The invitation is incomplete or mistyped"),
        (expired.as_str(), "This invitation expired on 21 November 2026"),
    ] {
        let (mut window, fake_node) = open_join_page(NodeState::default());
        type_into(&mut window, "Invitation", text);
        assert!(shows(&window, sentence), "{sentence}");
        assert!(!shows(&window, "I am Tom"));
        assert_eq!(fake_node.requested(), NO_REQUESTS);
    }
}

#[test]
fn another_ticket_replaces_the_card_of_the_first() {
    let (mut window, _) = open_card(other_workspace());
    press(&mut window, "Use another invitation");
    type_into(&mut window, "Invitation", "x");
    assert!(!shows_text(&window, "Northwind Hospitals"));
    assert!(!shows(&window, "I am Tom"));
}

#[test]
fn a_member_with_a_ticket_for_their_own_workspace_can_open_it() {
    let (mut window, fake_node) = open_join_page(fake_node::several_workspaces());
    type_into(&mut window, "Invitation", &ticket(fake_node::workspace_id(1)).to_string());
    assert!(shows(&window, "You have already joined Northwind Hospitals on this device"));
    press(&mut window, "Open Northwind Hospitals");
    assert_eq!(window.state().state().workspace, Some(fake_node::workspace_id(1)));
    assert_eq!(fake_node.requested(), NO_REQUESTS);
}

#[test]
fn the_card_warns_of_another_organisation_with_the_same_name() {
    for (name, warns) in [("northwind  hospitals", true), ("Southwind Hospitals", false)] {
        let known = fake_node::workspace(1, name, &["Tom"]);
        let (mut window, _) =
            open_join_page(fake_node::node_state(vec![(known, NetworkMode::Off)]));
        type_into(&mut window, "Invitation", &ticket(other_workspace()).to_string());
        assert!(shows(&window, "I am Tom"));
        assert_eq!(shows_text(&window, "that you already have on this device"), warns, "{name}");
    }
}

#[test]
fn a_member_can_join_by_keyboard_alone() {
    let (mut window, fake_node) = open_card(other_workspace());

    tab_to(&mut window, "I am Tom");
    press_key(&mut window, egui::Key::Enter);
    assert!(fake_node.requested()[0].contains("name: Some(\"Tom\")"));
}

#[test]
fn joining_fits_a_small_window() {
    for size in SMALL_SIZES {
        let (mut window, _) = open_sized(NodeState::default(), size);
        go_to(&mut window, Screen::Join);
        assert_fits(&window);
        type_into(&mut window, "Invitation", &ticket(other_workspace()).to_string());
        assert_fits(&window);
    }
}
