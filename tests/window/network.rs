//! Tests of the network switch: confirmations before traffic leaves the local network.

use std::sync::Arc;

use egui::accesskit::Role;
use egui_kittest::{
    Harness,
    kittest::{By, Queryable as _},
};
use muster_sync::node::{
    command::{NetworkMode, Relay, RelayProblem, RelayStatus},
    state::NodeState,
};
use muster_view::text::screen::Screen;
use muster_window::{app::App, state::Overlay};

use super::{
    fake_node, go_to, open, open_workspace, press, press_anywhere, press_key, press_shortcut,
    shows, shows_text, type_into,
};

/// Chooses a network mode on the page that the status leads to.
pub(super) fn choose_mode(window: &mut Harness<'_, App>, name: &str) {
    press_anywhere(window, "Status: ");
    press_anywhere(window, &format!("{name}: "));
}

#[test]
fn choosing_an_own_relay_asks_for_its_address_and_token() {
    let (mut window, fake_node) = open(fake_node::several_workspaces());
    open_workspace(&mut window, 2);
    choose_mode(&mut window, "Own relay");
    assert_eq!(window.state().state().overlay, Overlay::OwnRelay);
    assert!(fake_node.requested().is_empty(), "the mode stays until there is an address");
    assert!(shows(&window, "Use your own relay"));

    let address = "Address of the relay";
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
    press(&mut window, "Use this relay");
    let requested = fake_node.requested();
    assert_eq!(requested.len(), 1);
    assert!(
        requested[0].starts_with("SetRelay") && requested[0].contains("relay.example.org"),
        "{requested:?}"
    );
    assert!(!requested[0].contains("sesame"), "a token is never printed");
    assert_eq!(window.state().state().overlay, Overlay::None);
}

#[test]
fn a_saved_relay_is_used_without_a_dialog() {
    let mut node_state = fake_node::several_workspaces();
    let id = fake_node::workspace_id(2);
    if let Some(shown) = node_state.workspaces.get_mut(&id) {
        let url = "https://relay.example.org".parse().unwrap();
        Arc::make_mut(shown).sync.relay = Some(Relay { url, token: None });
    }
    let (mut window, fake_node) = open(node_state);
    window.state_mut().state_mut().open(id);
    window.run();
    choose_mode(&mut window, "Own relay");
    let requested = fake_node.requested();
    assert!(requested.len() == 1 && requested[0].ends_with("mode: Relay }"), "{requested:?}");
}

#[test]
fn public_relays_are_confirmed_once_after_an_explanation() {
    let (mut window, fake_node) = open(fake_node::several_workspaces());
    let switch = |window: &mut Harness<'static, App>| {
        open_workspace(window, 2);
        choose_mode(window, "Public relays");
    };
    switch(&mut window);
    assert!(shows(&window, "Use the public relays?"));
    assert!(shows_text(&window, "They can't read or alter anything"));
    press_key(&mut window, egui::Key::Enter);
    assert!(shows(&window, "Use the public relays?"), "Enter decides nothing");
    press(&mut window, "Cancel");
    assert!(fake_node.requested().is_empty());

    switch(&mut window);
    press(&mut window, "Use public relays");
    let is_public = |it: &String| it.ends_with("mode: Public }");
    assert!(fake_node.requested().iter().all(is_public) && fake_node.requested().len() == 1);
    assert!(window.state().state().settings.public_relays_known);

    switch(&mut window);
    assert_eq!(fake_node.requested().len(), 2, "the second time nothing is asked");
    assert_eq!(window.state().state().overlay, Overlay::None);
}

#[test]
fn the_window_is_online_only_while_the_relay_is_connected() {
    let open_with = |status| {
        let mut node_state = fake_node::several_workspaces();
        let shown = node_state.workspaces.get_mut(&fake_node::workspace_id(2)).unwrap();
        let sync = &mut Arc::make_mut(shown).sync;
        (sync.mode, sync.relay_status) = (NetworkMode::Public, status);
        let (mut window, _) = open(node_state);
        open_workspace(&mut window, 2);
        go_to(&mut window, Screen::Exchange);
        window
    };
    let online = "Online: the relay is connected";
    let window = open_with(RelayStatus::Connected);
    assert!(shows(&window, online) && !shows(&window, "Relay not connected"));
    let window = open_with(RelayStatus::Connecting);
    assert!(!shows(&window, online) && shows(&window, "Relay not connected"));
    let window = open_with(RelayStatus::Failed(RelayProblem::Certificate));
    assert!(!shows(&window, online) && shows(&window, "Relay not connected"));
    assert!(shows(&window, "This computer does not trust the relay's certificate"));
}

#[test]
fn a_proxy_can_be_set_before_there_is_a_workspace() {
    let (mut window, fake_node) = open(NodeState::default());
    press_shortcut(&mut window, egui::Modifiers::COMMAND, egui::Key::Comma);
    press_anywhere(&mut window, "Enter a proxy");
    type_into(&mut window, "Address of the proxy", "ana:sesame@proxy.example.org:8080");
    press(&mut window, "Use this proxy");
    let expected = "SetProxy { proxy: Some(Proxy(http://proxy.example.org:8080)) }";
    assert_eq!(fake_node.requested(), [expected]);
}
