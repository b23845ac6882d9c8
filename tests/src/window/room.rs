//! Tests of the page Room, where phones answer during a meeting.

use std::{
    io::{Read as _, Write as _},
    net::TcpStream,
    sync::Arc,
};

use egui_kittest::{
    Harness,
    kittest::{NodeT as _, Queryable as _},
};
use muster::{
    text::{advice::Advice, screen::Screen},
    window::{app::App, state::requests::RequestPurpose},
};
use muster_model::{control::op::Secrecy, workspace::ReviewState};
use muster_sync::node::{
    command::{DeviceAddress, NetworkMode},
    state::NodeState,
};

use super::{
    fake_node::{self, FakeNode, NO_REQUESTS},
    open, open_workspace_on, press, shows,
    test_review::TestReview,
    wait_for,
};

/// Returns an open review with this secrecy, on a computer that is online.
fn online(secrecy: Secrecy) -> NodeState {
    let mut state = TestReview::begin(secrecy, ReviewState::Open).node_state();
    let synced_workspace = state.workspaces.get_mut(&fake_node::workspace_id(1)).unwrap();
    let sync = &mut Arc::make_mut(synced_workspace).sync;
    sync.mode = NetworkMode::Loopback;
    let sockets = vec![([127, 0, 0, 1], 7300).into()];
    sync.address = Some(DeviceAddress { endpoint: [0; 32], sockets, relay: None });
    state
}

fn open_room_page(state: NodeState) -> (Harness<'static, App>, FakeNode) {
    let (mut window, fake_node) = open(state);
    open_workspace_on(&mut window, Screen::Room);
    (window, fake_node)
}

#[test]
fn phones_get_the_questions_until_the_meeting_ends() {
    let (mut window, _) = open_room_page(online(Secrecy::Blind));
    press(&mut window, "Let phones in");
    wait_for(&mut window, "QR code of the page");
    assert!(shows(
        &window,
        "The network is set to “This machine”, so phones can’t reach this address."
    ));
    assert!(shows(&window, "0 people have submitted"));

    // A phone opens the page.
    let address = window.get_by_label_contains("http://127.0.0.1:").accesskit_node();
    let url = address.label().or_else(|| address.value()).unwrap();
    let (authority, path) = url.strip_prefix("http://").unwrap().split_once('/').unwrap();
    let mut phone = TcpStream::connect(authority).unwrap();
    write!(phone, "GET /{path} HTTP/1.1\r\nhost: {authority}\r\n\r\n").unwrap();
    let mut page = String::new();
    phone.read_to_string(&mut page).unwrap();
    assert!(page.starts_with("HTTP/1.1 200 OK") && page.contains("leadership.ownership"));

    press(&mut window, "End");
    assert!(!shows(&window, "QR code of the page"));
}

#[test]
fn starting_the_room_is_aborted_if_the_request_for_the_decryption_keys_fails() {
    let mut state = online(Secrecy::Blind);
    // Without an address the room never finishes starting, so the error below arrives while it still waits.
    let shown = state.workspaces.get_mut(&fake_node::workspace_id(1)).unwrap();
    Arc::make_mut(shown).sync.address = None;
    let (mut window, fake_node) = open_room_page(state);
    press(&mut window, "Let phones in");
    window.run_steps(4);
    assert!(!shows(&window, "The node has stopped"));
    let refusal = Err(Advice::new("The node has stopped", ""));
    fake_node.reply(RequestPurpose::AnswerOpener, refusal);
    window.run_steps(4);
    assert!(shows(&window, "Let phones in") && shows(&window, "The node has stopped"));
}

#[test]
fn a_strict_review_can_not_be_answered_by_phone() {
    let (mut window, fake_node) = open_room_page(online(Secrecy::Strict));
    press(&mut window, "Let phones in");
    assert_eq!(fake_node.requested(), NO_REQUESTS);
    assert!(!shows(&window, "QR code of the page"));
}
