//! Tests of the page Welcome: creating the first workspace, and the example.

use egui_kittest::{
    Harness,
    kittest::{NodeT as _, Queryable as _},
};
use muster_core::{navigation::screen::Screen, setup::restore::Restore};
use muster_demo::CreateExample;
use muster_sync::{
    format::{address::DeviceAddress, keys::identity::RecoverySecret},
    node::{command::CommandError, state::NodeState},
    replica::RestoreError,
};
use muster_window::{app::App, bridge::requests::Run, task::window_advice};

use super::{
    fake_node::{self, NO_REQUESTS},
    go_to, open, press, press_anywhere, press_key, reply, shows, shows_text, type_into,
    typing::field_value,
};

#[test]
fn a_newcomer_is_told_that_nothing_leaves_the_computer() {
    let (window, _) = open(NodeState::default());
    assert!(shows(&window, "Everything stays on this computer until you share it."));
    assert!(shows(&window, "I was invited"));
    assert!(shows(&window, "See an example"));
}

#[test]
fn a_second_workspace_gets_the_known_name_and_a_placeholder_of_its_own() {
    let first = fake_node::workspace(1, "My organisation", &["Mara"]);
    let mode = muster_sync::format::address::NetworkMode::Off;
    let (mut window, fake_node) = open(fake_node::node_state(vec![(first, mode)]));
    "Mara".clone_into(&mut window.state_mut().state_mut().settings.me);
    go_to(&mut window, Screen::Welcome);
    press_key(&mut window, egui::Key::Enter);
    let expected =
        r#"CreateWorkspace { name: "My organisation 2", me: "Mara", device: "This computer","#;
    let [request] = fake_node.requested().try_into().unwrap();
    assert!(request.starts_with(expected), "{request:.200}");
}

#[test]
fn a_pasted_invitation_opens_join() {
    let invitation = format!("Please answer.\n\nmuster3{}", "abcd".repeat(20));
    let (mut window, fake_node) = open(NodeState::default());
    window.event(egui::Event::Paste(invitation.clone()));
    window.run();
    assert_eq!(window.state().state().screen, Screen::Join);
    assert_eq!(field_value(&window, "Invitation"), invitation);
    assert_eq!(fake_node.requested(), NO_REQUESTS);
    press(&mut window, "Back");
    assert_eq!(window.state().state().screen, Screen::Welcome);
}

/// Fills in the open dialog with an address and a recovery code, and presses Restore. Returns the
/// code.
fn restore_from_colleague(window: &mut Harness<'_, App>) -> String {
    let endpoint = fake_node::identity().device_card("").endpoint;
    let address =
        DeviceAddress { endpoint, sockets: vec!["127.0.0.1:4000".parse().unwrap()], relay: None };
    type_into(window, "Or the address of a colleague's device", &address.to_string());
    assert!(window.get_by_label("Use the code").accesskit_node().is_disabled());
    let code = RecoverySecret::from_bytes([7; 16]).to_text();
    type_into(window, "Recovery code", &code);
    type_into(window, "Your own name", "Mara Okafor");
    window.get_by_label("Use the code").click();
    window.run_steps(2);
    code
}

#[test]
fn a_replaced_code_is_used_only_if_the_user_insists() {
    const TICK: &str = "I have no newer code; restore the earlier state";
    let (mut window, fake_node) = open(NodeState::default());
    press(&mut window, "Use the recovery code");
    assert!(!shows(&window, TICK));
    restore_from_colleague(&mut window);
    assert!(fake_node.requested()[0].contains("allows_old_code: false"));
    let error = window_advice(&CommandError::Restore(RestoreError::OldCode));
    reply::<Run<Restore>>(&mut window, &fake_node, Err(error));
    press(&mut window, TICK);
    window.get_by_label("Use the code").click();
    window.run_steps(2);
    assert!(fake_node.requested().pop().unwrap().contains("allows_old_code: true"));
}

/// Adds the user's lost device.
fn with_earlier_device(
    mut workspace: muster_model::snapshot::Workspace,
) -> muster_model::snapshot::Workspace {
    let devices = &mut workspace.members.get_mut(&workspace.me.unwrap()).unwrap().devices;
    let mut lost = devices[0].clone();
    lost.device = muster_base::ids::DeviceId::from_bytes([99; 32]);
    devices.push(lost);
    workspace
}

#[test]
fn a_workspace_is_restored_from_a_colleague_and_an_error_keeps_the_input() {
    let (mut window, fake_node) = open(NodeState::default());
    press(&mut window, "Use the recovery code");
    let field = window.get_by_role_and_label(egui::accesskit::Role::TextInput, "Recovery code");
    assert!(field.accesskit_node().is_focused());
    let code = restore_from_colleague(&mut window);
    assert!(fake_node.requested()[0].starts_with("Restore"), "{:?}", fake_node.requested());

    let error = window_advice(&CommandError::Restore(RestoreError::Unreachable));
    reply::<Run<Restore>>(&mut window, &fake_node, Err(error));
    assert!(shows(&window, "The device at this address doesn’t answer"));
    assert_eq!(field_value(&window, "Recovery code"), code);

    window.get_by_label("Use the code").click();
    window.run_steps(2);
    let restored =
        with_earlier_device(fake_node::workspace(2, "Harbour Logistics", &["Mara Okafor", "Ben"]));
    let workspace = restored.id;
    let mode = muster_sync::format::address::NetworkMode::Off;
    fake_node.set_node_state(fake_node::node_state(vec![(restored, mode)]));
    reply::<Run<Restore>>(&mut window, &fake_node, Ok(workspace));
    assert_eq!(window.state().state().workspace, Some(workspace));
    assert!(shows(&window, "“Harbour Logistics” is restored. You are Mara Okafor, an owner"));
    for text in ["It holds ", "The same recovery code keeps working", "sync with your colleagues"] {
        assert!(shows_text(&window, text), "{text}");
    }
}

#[test]
fn a_lone_user_restores_from_home_and_is_not_sent_to_colleagues() {
    let (mut window, fake_node) = open(fake_node::several_workspaces());
    press_anywhere(&mut window, "Use the recovery code");
    assert!(shows(&window, "Choose a file") && shows(&window, "Choose a backup or shared folder"));
    restore_from_colleague(&mut window);
    let restored = with_earlier_device(fake_node::workspace(9, "Harbour", &["Mara Okafor"]));
    let workspace = restored.id;
    let mode = muster_sync::format::address::NetworkMode::Off;
    fake_node.set_node_state(fake_node::node_state(vec![(restored, mode)]));
    reply::<Run<Restore>>(&mut window, &fake_node, Ok(workspace));
    assert!(shows_text(&window, "It holds 1 person, 0 reviews, 0 answers and 0 attached files"));
    assert!(shows_text(&window, "is lost, remove it") && !shows_text(&window, "colleagues"));
    assert!(shows_text(&window, "in your row under"));
}

#[test]
fn the_example_is_created_and_opened() {
    let (mut window, fake_node) = open(NodeState::default());
    press(&mut window, "See an example");
    assert_eq!(fake_node.requested().len(), 1);
    let example = fake_node.state_mut().take_call::<Run<CreateExample>>().unwrap();
    example.request.0.steps.report("Mara Okonjo meets Priya Nair".to_owned());
    window.run();
    assert!(shows(&window, "Mara Okonjo meets Priya Nair"));
    let node_state = fake_node::several_workspaces();
    fake_node.set_node_state(node_state);
    let workspace = fake_node::workspace_id(2);
    example.responder.respond(Ok(workspace));
    window.run_steps(2);
    assert_eq!(window.state().state().workspace, Some(workspace));
}

#[test]
fn an_existing_example_is_opened() {
    let mode = muster_sync::format::address::NetworkMode::Off;
    let (mut window, fake_node) = open(fake_node::example_state(mode));
    go_to(&mut window, Screen::Welcome);
    press(&mut window, "See an example");
    assert_eq!(fake_node.requested(), NO_REQUESTS);
    assert_eq!(window.state().state().workspace, Some(fake_node::workspace_id(1)));
}
