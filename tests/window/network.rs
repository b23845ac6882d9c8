//! Tests of the network switch: confirmations before traffic leaves the local network.

use std::sync::Arc;

use egui::accesskit::Role;
use egui_kittest::{
    Harness,
    kittest::{By, Queryable as _},
};
use muster_sync::node::command::Relay;
use muster_window::{app::App, state::Overlay};

use super::{fake_node, open, open_workspace, press, press_key, shows, shows_text};

#[test]
fn choosing_an_own_relay_asks_for_its_address_and_token() {
    let (mut window, fake_node) = open(fake_node::several_workspaces());
    open_workspace(&mut window, 2);
    press(&mut window, "Own relay");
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
    press(&mut window, "Own relay");
    let requested = fake_node.requested();
    assert!(requested.len() == 1 && requested[0].ends_with("mode: Relay }"), "{requested:?}");
}

#[test]
fn public_relays_are_confirmed_once_after_an_explanation() {
    let (mut window, fake_node) = open(fake_node::several_workspaces());
    let switch = |window: &mut Harness<'static, App>| {
        open_workspace(window, 2);
        press(window, "Public relays");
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
