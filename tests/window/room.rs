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
use muster_guests::{
    intake::page_answers::PageAnswers,
    room::{DeliveryReceipt, intake::RoomIntake},
};
use muster_model::{
    answer::{Answer, AnswerRoute, Recording},
    control::op::Secrecy,
    ids::ReviewId,
    intent::{EditPlan, IntentContext},
    workspace::ReviewState,
};
use muster_sync::node::{
    command::{DeviceAddress, NetworkMode},
    state::NodeState,
};
use muster_view::text::{advice::Advice, screen::Screen};
use muster_window::{app::App, bridge::requests::ReadAnswerOpener};

use super::{
    fake_node::{self, FakeNode, NO_REQUESTS, NOW},
    guests::with_guest,
    open, open_workspace_on, press, shows,
    test_review::{JONAS, MARA, TestReview, level, person},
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
    let state = online(Secrecy::Blind);
    let (mut window, fake_node) = open_room_page(state);
    fake_node.state_mut().is_slow = true;
    press(&mut window, "Let phones in");
    window.run_steps(4);
    assert!(!shows(&window, "The node has stopped"));
    let refusal = Err(Advice::new("The node has stopped", ""));
    fake_node.reply::<ReadAnswerOpener>(refusal);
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

/// Returns the answers of a phone: a level for S1.
fn page_answers(review: ReviewId, name: &str, number: u32) -> PageAnswers {
    let answers = serde_json::json!({
        "format": "muster answers", "version": 1, "review": review, "guest": null, "name": name,
        "at": NOW, "answers": [["staffing.roles", level(number).value, ""]],
    });
    serde_json::from_str(&answers.to_string()).unwrap()
}

fn take_plans(intake: &mut RoomIntake, state: &NodeState) -> Vec<EditPlan> {
    let workspace = &state.workspaces[&fake_node::workspace_id(1)].workspace;
    intake.take_plans(&IntentContext { workspace, now: NOW, today: NOW.date() })
}

/// Hands in levels for S1 as Jonas Weber, one phone each. Level 5 is recorded for him by `route`, if there is one.
/// Returns the intake, and its edits as text.
fn hand_in(route: Option<AnswerRoute>, levels: &[u32]) -> (RoomIntake, String) {
    let mut test_review = with_guest(Secrecy::Open);
    if let Some(route) = route {
        let (by, date) = (person(&test_review.workspace, MARA), "2026-01-05".parse().unwrap());
        let recording = Some(Recording { route, by, date, sent: None });
        test_review = test_review.answer(JONAS, "staffing.roles", Answer { recording, ..level(5) });
    }
    let review = test_review.review.id;
    let mut intake = RoomIntake::new(review);
    for number in levels {
        intake.receive(page_answers(review, "Jonas Weber", *number), DeliveryReceipt::default());
    }
    let state = test_review.node_state();
    let edits = take_plans(&mut intake, &state);
    (intake, format!("{edits:?}"))
}

#[test]
fn answers_from_phones_have_their_own_route() {
    let (intake, edits) = hand_in(None, &[2]);
    assert!(edits.contains("level2") && edits.contains("route: Room"), "{edits}");
    assert_eq!(intake.differences, []);
}

#[test]
fn a_phone_replaces_an_answer_of_another_route_only_with_consent() {
    let (intake, edits) = hand_in(Some(AnswerRoute::Mail), &[1, 2]);
    assert!(!edits.contains("level"), "{edits}");
    let [difference] = intake.differences.as_slice() else { panic!("{intake:?}") };
    assert!(difference.lines[0].ends_with("level 5, Optimizing → level 2, Partial"), "{intake:?}");
    assert!(format!("{:?}", difference.replacement).contains("level2"), "{intake:?}");
    assert_eq!(hand_in(Some(AnswerRoute::Mail), &[5]).0.differences, []);
}

#[test]
fn an_answer_that_another_phone_replaces_is_listed() {
    for (route, levels) in [(Some(AnswerRoute::Room), &[2][..]), (None, &[5, 2])] {
        let (intake, edits) = hand_in(route, levels);
        assert!(edits.contains("level2"), "{edits}");
        let [difference] = intake.differences.as_slice() else { panic!("{intake:?}") };
        let headline = "A phone replaced 1 answer that Jonas Weber had given in the room";
        assert_eq!(difference.headline(), headline);
    }
}

#[test]
fn a_phone_does_not_bring_a_removed_guest_back() {
    let mut test_review = with_guest(Secrecy::Open);
    let (by, jonas) = (person(&test_review.workspace, MARA), person(&test_review.workspace, JONAS));
    let removal = muster_model::control::op::AuthoredOperation {
        op: muster_model::ids::EnvelopeId::from_bytes([1; 32]),
        by,
        at: NOW,
    };
    test_review.workspace.members.get_mut(&jonas).unwrap().removed = Some(removal);
    let mut intake = RoomIntake::new(test_review.review.id);
    intake
        .receive(page_answers(test_review.review.id, "jonas weber", 2), DeliveryReceipt::default());
    let state = test_review.node_state();
    let edits = take_plans(&mut intake, &state);
    assert_eq!((edits, intake.refused), (Vec::new(), 1));
}

#[test]
fn deliveries_that_can_not_be_recorded_are_counted_and_not_kept() {
    let test_review = with_guest(Secrecy::Open);
    let review = test_review.review.id;
    let state = test_review.node_state();
    let mut intake = RoomIntake::new(review);
    let mut deliver = |name: &str| {
        intake.receive(page_answers(review, name, 2), DeliveryReceipt::default());
        (take_plans(&mut intake, &state).len(), intake.refused)
    };
    assert_eq!(deliver(&"x".repeat(300)), (0, 1));
    assert_eq!(deliver(" "), (0, 2));
    // The edits are never applied, so these guests are never added.
    let edits: usize = (0..100).map(|it| deliver(&format!("Guest {it}")).0).sum();
    assert_eq!(edits, 100);
    assert_eq!(deliver("Lena Late"), (0, 87), "only 16 deliveries still wait");
}
