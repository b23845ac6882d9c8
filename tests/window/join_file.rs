//! Tests of opening a request file.

use std::fs;

use muster_base::ids::{DeviceId, WorkspaceId};
use muster_core::{navigation::screen::Screen, use_case::node_calls::AnswerRequestFile};
use muster_model::control::op::Role;
use muster_sync::{
    format::{address::NetworkMode, ticket},
    node::{
        command::{CommandError, JoinFile},
        state::NodeState,
    },
};
use muster_window::{bridge::requests::Run, task::window_advice};

use super::{
    drop_file, fake_node,
    folders::choose_path,
    go_to,
    journeys::{create_workspace, open_offline, open_review},
    open, press, reply, shows, wait_for,
};

/// Device that asks to join.
const JOINING_DEVICE: DeviceId = DeviceId::from_bytes([90; 32]);

/// Returns the node's reply about Tom's request. `bytes` are the file to send, if there is one.
fn join_file(workspace: WorkspaceId, bytes: Option<Vec<u8>>) -> JoinFile {
    let name = "Tom Brandt".to_owned();
    JoinFile {
        workspace,
        device: JOINING_DEVICE,
        name,
        bundle: bytes.map(Into::into),
        has_reply: false,
    }
}

#[test]
fn a_dropped_request_is_accepted_by_the_user_and_works_only_once() {
    let (workspace, _) = super::collect_rows::with_join_request(Role::Facilitator);
    let id = workspace.id;
    let (mut window, fake_node) = open(fake_node::node_state(vec![(workspace, NetworkMode::Off)]));
    window.state_mut().state_mut().open(id);
    go_to(&mut window, Screen::Home);
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("tom.request");
    fs::write(&path, b"sealed").unwrap();
    drop_file(&mut window, &path);
    wait_for(&mut window, "Preparing the file");
    reply::<Run<AnswerRequestFile>>(&mut window, &fake_node, Ok(join_file(id, None)));
    assert!(shows(&window, "Asks to join as a facilitator."));
    assert!(shows(&window, &ticket::verification_words(id, &JOINING_DEVICE)));
    press(&mut window, "Accept");
    let requested = fake_node.requested();
    assert!(requested[0].ends_with("decision: AsTicketAllows }"), "{requested:?}");
    assert!(requested[1].ends_with("decision: Admit }"), "{requested:?}");
    reply::<Run<AnswerRequestFile>>(
        &mut window,
        &fake_node,
        Ok(join_file(id, Some(vec![0; 3000]))),
    );
    assert!(shows(&window, "Tom Brandt has joined"));
    assert!(shows(&window, "Save file"));

    press(&mut window, "Close");
    drop_file(&mut window, &path);
    wait_for(&mut window, "Preparing the file");
    let used = CommandError::Request("it was already used".to_owned());
    reply::<Run<AnswerRequestFile>>(&mut window, &fake_node, Err(window_advice(&used)));
    assert!(shows(&window, "The request to join was not accepted: it was already used"));
}

#[test]
fn the_buttons_that_choose_a_file_also_open_requests_and_bundles() {
    let folder = tempfile::tempdir().unwrap();
    let [request, bundle] = ["tom.muster-request", "Changes.muster-bundle"].map(|name| {
        fs::write(folder.path().join(name), b"sealed").unwrap();
        folder.path().join(name)
    });
    let mut window = open_offline(&folder.path().join("mara"));
    create_workspace(&mut window, "Northwind");
    open_review(&mut window, &["Mara"]);
    go_to(&mut window, Screen::Collect);
    press(&mut window, "More");
    choose_path(&mut window, "Add replies…", "File path", &request);
    wait_for(&mut window, "Join by file");

    let (mut window, _node) = open(NodeState::default());
    go_to(&mut window, Screen::Join);
    choose_path(&mut window, "Open a file", "File path", &bundle);
    wait_for(&mut window, "This file can't be used");
}
