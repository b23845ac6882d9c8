//! Tests of the switches for sync: confirmations before traffic leaves the local network.

use std::sync::Arc;

use egui::accesskit::Role;
use egui_kittest::{
    Harness,
    kittest::{By, NodeT as _, Queryable as _},
};
use muster_model::control::{ReviewState, op};
use muster_sync::{
    format::{
        address::NetworkMode,
        direct_sync::{Consent, DirectSync, RelayMove},
        relay::Relay,
    },
    node::state::{NodeEvent, NodeState, SyncSwitches},
    transport::net::{RelayProblem, RelayStatus},
};
use muster_window::app::App;

use super::{
    collect_rows::{node_state, with_role},
    fake_node, open, open_workspace, press, press_anywhere, press_key, press_shortcut, shows,
    shows_text, type_into,
};

const DIRECT: &str = "Directly, wherever they are";
const FOLDER: &str = "Also through a shared folder";

/// Opens Sync and backup for a member with `role`.
fn open_switches(
    role: op::Role,
    switches: SyncSwitches,
) -> (Harness<'static, App>, fake_node::FakeNode) {
    let state =
        node_state(with_role(role), NetworkMode::Lan, move |it| it.switches = switches.clone());
    let (mut window, fake_node) = open(state);
    open_workspace(&mut window, 1);
    super::open_sync_dialog(&mut window);
    (window, fake_node)
}

fn both_on() -> SyncSwitches {
    SyncSwitches {
        direct: Some(DirectSync::PublicRelays),
        folder: Some("Security review".to_owned()),
        ..SyncSwitches::default()
    }
}

#[test]
fn choosing_an_own_relay_asks_for_its_address_and_token() {
    let (mut window, fake_node) = open_switches(op::Role::Owner, SyncSwitches::default());
    press_anywhere(&mut window, DIRECT);
    press_anywhere(&mut window, "Own relay: ");
    assert!(window.get_by_label("Use for everyone").accesskit_node().is_disabled());

    let address = "Relay address";
    window.get_by_role_and_label(Role::TextInput, address).focus();
    window.run();
    window.get_by_role_and_label(Role::TextInput, address).type_text("http://relay.example.org");
    window.run();
    let token = || By::new().label("Token").predicate(|it| it.role() == Role::PasswordInput);
    window.get(token()).focus();
    window.run();
    window.get(token()).type_text("open-sesame");
    window.run();
    assert!(shows(&window, "The token can be read in transit"));
    press(&mut window, "Use for everyone");
    let requested = fake_node.requested();
    assert_eq!(requested.len(), 1);
    assert!(
        requested[0].starts_with("SetDirectSync") && requested[0].contains("relay.example.org"),
        "{requested:?}"
    );
    assert!(!requested[0].contains("sesame"), "a token is never printed");
}

#[test]
fn public_relays_are_turned_on_after_an_explanation() {
    let (mut window, fake_node) = open_switches(op::Role::Owner, SyncSwitches::default());
    press_anywhere(&mut window, DIRECT);
    assert!(shows_text(&window, "They see addresses, never the content"));
    press_key(&mut window, egui::Key::Enter);
    assert!(fake_node.requested().is_empty(), "Enter decides nothing");
    press(&mut window, "Use for everyone");
    assert!(fake_node.requested()[0].ends_with("direct: PublicRelays }"));
}

#[test]
fn only_an_owner_turns_a_switch_off() {
    for (switch, request) in [(DIRECT, "direct: Off"), (FOLDER, "TurnFolderOff")] {
        let (window, _) = open_switches(op::Role::Facilitator, both_on());
        assert!(window.get_by_label(switch).accesskit_node().is_disabled());
        let (mut window, fake_node) = open_switches(op::Role::Owner, both_on());
        press_anywhere(&mut window, switch);
        assert!(fake_node.requested().is_empty());
        press(&mut window, "Turn off");
        assert!(fake_node.requested()[0].contains(request));
    }
}

#[test]
fn a_member_is_asked_for_the_folder_and_the_relay_until_they_answer() {
    let (mut window, fake_node) = open_switches(op::Role::Respondent, both_on());
    assert!(shows_text(&window, "Your team syncs through the shared folder “Security review”"));
    press_key(&mut window, egui::Key::Escape);
    press(&mut window, "Don't use it here");
    assert!(fake_node.requested()[0].starts_with("DeclineTeamFolder"));

    let mut switches = SyncSwitches { is_folder_declined: true, ..both_on() };
    let (mut window, fake_node) = open_switches(op::Role::Respondent, switches.clone());
    press_key(&mut window, egui::Key::Escape);
    press(&mut window, "Allow on this computer");
    assert!(fake_node.requested()[0].ends_with("operator: Public, consent: Given }"));

    switches.relay_consent = Some(Consent::Declined);
    let (window, _) = open_switches(op::Role::Respondent, switches);
    assert!(!shows_text(&window, "Your team") && shows(&window, "Allow on this computer"));
}

#[test]
fn a_move_names_those_left_behind_and_only_an_owner_ends_it() {
    let open_as = |role| {
        let mut workspace = with_role(role);
        fake_node::open_review(&mut workspace, "2026 H2", op::Secrecy::Blind, ReviewState::Open);
        let state = node_state(workspace, NetworkMode::Public, |sync| {
            let old = Relay { url: "https://old.example.org".parse().unwrap(), token: None };
            sync.switches = SyncSwitches {
                direct: Some(DirectSync::PublicRelays),
                relay_consent: Some(Consent::Given),
                relay_move: Some(RelayMove {
                    new_token: None,
                    at: fake_node::NOW,
                    from: vec![DirectSync::OwnRelay(old)],
                    earlier_invites: [].into(),
                }),
                left_behind: sync
                    .peers
                    .iter()
                    .filter(|(_, it)| it.online)
                    .map(|(id, _)| *id)
                    .collect(),
                ..SyncSwitches::default()
            };
        });
        let (mut window, fake_node) = open(state);
        open_workspace(&mut window, 1);
        super::open_sync_dialog(&mut window);
        (window, fake_node)
    };
    let (window, _) = open_as(op::Role::Respondent);
    assert!(shows_text(&window, "The old relay stays in use until"));
    assert!(!shows_text(&window, "hasn't moved") && !shows(&window, "Turn off now"));

    let (mut window, _) = open_as(op::Role::Facilitator);
    assert!(
        shows_text(&window, "hasn't moved to the new relay") && !shows(&window, "Turn off now")
    );
    press_anywhere(&mut window, "Email the change");
    assert!(shows_text(&window, "The email carries the change"));

    let (mut window, fake_node) = open_as(op::Role::Owner);
    press_anywhere(&mut window, "Turn off now");
    assert!(shows_text(&window, "hasn't moved to the new relay"));
    assert!(fake_node.requested().is_empty());
    press(&mut window, "Turn off");
    assert!(fake_node.requested()[0].starts_with("EndRelayMove"));
}

#[test]
fn the_window_is_online_only_while_the_relay_is_connected() {
    let open_with = |status| {
        let mut node_state = fake_node::several_workspaces();
        let shown = node_state.workspaces.get_mut(&fake_node::workspace_id(2)).unwrap();
        let sync = &mut Arc::make_mut(shown).sync;
        sync.mode = NetworkMode::Public;
        sync.relay_status = status;
        let (mut window, _) = open(node_state);
        open_workspace(&mut window, 2);
        super::open_sync_details(&mut window);
        window
    };
    let online = "Online: the relay is connected";
    let window = open_with(RelayStatus::Connected);
    assert!(shows(&window, online) && !shows(&window, "Relay not connected"));
    let window = open_with(RelayStatus::Connecting);
    assert!(
        !shows(&window, online) && !shows(&window, "Relay not connected"),
        "connecting is ordinary"
    );
    let window = open_with(RelayStatus::Failed(RelayProblem::Certificate));
    assert!(!shows(&window, online) && shows(&window, "Relay not connected"));
    assert!(shows_text(&window, "This computer does not trust the relay's certificate"));
}

#[test]
fn a_proxy_can_be_set_before_there_is_a_workspace() {
    let (mut window, fake_node) = open(NodeState::default());
    press_shortcut(&mut window, egui::Modifiers::COMMAND, egui::Key::Comma);
    press_anywhere(&mut window, "Proxy");
    type_into(&mut window, "Proxy address", "ana:sesame@proxy.example.org:8080");
    press(&mut window, "Use this proxy");
    let expected = "SetProxy { proxy: Some(Proxy(http://proxy.example.org:8080)) }";
    assert_eq!(fake_node.requested(), [expected]);
}

#[test]
fn being_offline_raises_no_warning_but_a_faulty_relay_does() {
    let (mut window, fake_node) = open(fake_node::several_workspaces());
    let workspace = fake_node::workspace_id(1);
    for (problem, warnings) in [(RelayProblem::Name, 0), (RelayProblem::Certificate, 1)] {
        let status = RelayStatus::Failed(problem);
        fake_node.state_mut().events.push(NodeEvent::Relay { workspace, status });
        window.step();
        assert_eq!(window.state().state().toasts.all().count(), warnings);
    }
}
