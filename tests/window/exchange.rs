//! Tests of the dialog Sync and backup: the status, the network and the recovery code.

use egui_kittest::{
    Harness,
    kittest::{NodeT as _, Queryable as _},
};
use muster_core::{navigation::screen::Screen, use_case::node_calls::ReplaceRecoveryCode};
use muster_model::control::op::Role;
use muster_sync::{
    format::{
        address::{DeviceAddress, NetworkMode},
        keys::identity::RecoverySecret,
    },
    node::{command::NewRecoveryCode, state::NodeState},
};
use muster_window::{app::App, bridge::requests::Run};

use super::{
    collect_rows::{node_state, with_role, workspace},
    fake_node::{self, FakeNode, NO_REQUESTS},
    open_on, press, press_anywhere, press_key, reply, shows, shows_text, type_into,
};

fn open_dialog(node_state: NodeState) -> (Harness<'static, App>, FakeNode) {
    let (mut window, fake_node) = open_on(Screen::Collect, node_state);
    super::open_sync_details(&mut window);
    (window, fake_node)
}

#[test]
fn the_status_line_shows_a_failure_before_unsent_changes_and_the_dialog_has_both() {
    let (window, _) = open_dialog(node_state(workspace(), NetworkMode::Lan, |sync| {
        sync.network_problem = Some("the port is taken".to_owned());
    }));
    assert!(shows(&window, "Status: Network problem"));
    assert!(shows(&window, "Network problem") && shows_text(&window, "2 changes"));
}

#[test]
fn an_invalid_address_can_not_be_dialled() {
    let (mut window, fake_node) = open_dialog(node_state(workspace(), NetworkMode::Lan, |_| {}));
    type_into(&mut window, "Address of another device", "tom's laptop");
    assert!(shows_text(&window, "An address looks like"));
    assert!(window.get_by_label("Connect").accesskit_node().is_disabled());
    window.get_by_label("Connect").click_accesskit();
    window.run();
    assert_eq!(fake_node.requested(), NO_REQUESTS);
}

#[test]
fn a_valid_address_is_dialled() {
    let (mut window, fake_node) = open_dialog(node_state(workspace(), NetworkMode::Lan, |_| {}));
    let sockets = vec!["192.168.1.30:7300".parse().unwrap()];
    let address = DeviceAddress { endpoint: [7; 32], sockets, relay: None };
    type_into(&mut window, "Address of another device", &address.to_string());
    window.get_by_label("Connect").click_accesskit();
    window.run();
    let requested = fake_node.requested();
    assert!(
        requested[0].starts_with("Dial") && requested[0].contains("192.168.1.30:7300"),
        "{requested:?}"
    );
}

#[test]
fn this_devices_address_is_copied() {
    let sockets = vec!["192.168.1.20:7300".parse().unwrap()];
    let address = DeviceAddress { endpoint: [1; 32], sockets, relay: None };
    let at = address.clone();
    let node_state =
        node_state(workspace(), NetworkMode::Lan, move |sync| sync.address = Some(at.clone()));
    let (mut window, _) = open_dialog(node_state);
    assert!(shows(&window, &address.to_string()));
    window.get_by_label("Copy address").click_accesskit();
    window.run();
    assert!(shows(&window, "Address copied"));
}

#[test]
fn a_network_problem_is_shown() {
    let node_state = node_state(workspace(), NetworkMode::Lan, |sync| {
        sync.network_problem = Some("the port is taken".to_owned());
    });
    let (window, _) = open_dialog(node_state);
    assert!(shows(&window, "The port is taken"));
}

#[test]
fn a_valid_recovery_code_makes_the_user_an_owner() {
    let (mut window, fake_node) =
        open_dialog(node_state(with_role(Role::Respondent), NetworkMode::Lan, |_| {}));
    press(&mut window, "Use the recovery code");
    assert!(window.get_by_label("Use the code").accesskit_node().is_disabled());
    type_into(&mut window, "Recovery code", "not the code");
    assert!(window.get_by_label("Use the code").accesskit_node().is_disabled());
    press(&mut window, "Cancel");
    super::open_sync_dialog(&mut window);
    let code = RecoverySecret::from_bytes([7; 16]).to_text();
    press(&mut window, "Use the recovery code");
    type_into(&mut window, "Recovery code", &code);
    press(&mut window, "Use the code");
    assert!(fake_node.requested()[0].starts_with("Restore"), "{:?}", fake_node.requested());
    let (window, _) = open_dialog(node_state(workspace(), NetworkMode::Lan, |_| {}));
    assert!(!shows(&window, "Use the recovery code"), "an owner needs none");
}

#[test]
fn an_owner_can_replace_the_recovery_code() {
    let (mut window, fake_node) = open_dialog(node_state(workspace(), NetworkMode::Lan, |_| {}));
    press_anywhere(&mut window, "Replace");
    press(&mut window, "Create a new code");
    assert!(
        fake_node.requested()[0].starts_with("ReplaceRecoveryCode"),
        "{:?}",
        fake_node.requested()
    );
    let workspace = fake_node::workspace_id(1);
    let text = "amber-falcon-seven".to_owned();
    let created = Ok(NewRecoveryCode { workspace, text });
    reply::<Run<ReplaceRecoveryCode>>(&mut window, &fake_node, created);
    assert!(shows(&window, "amber-falcon-seven"));
    for key in [egui::Key::Escape, egui::Key::Enter, egui::Key::Enter] {
        press_key(&mut window, key);
        assert!(shows(&window, "I have written it down"), "{key:?}");
    }
    assert!(["Print", "Copy", "Save as file"].iter().all(|it| shows(&window, it)));
    press(&mut window, "I have written it down");
    assert!(!shows(&window, "amber-falcon-seven"));
}
