//! Tests of bundles: saving, importing and passphrases.

use std::{fs, path::PathBuf, thread};

use egui::accesskit::Role;
use egui_kittest::{
    Harness,
    kittest::{By, Queryable as _},
};
use muster_base::ids::WorkspaceId;
use muster_core::{navigation::screen::Screen, use_case::node_calls::ImportBundle};
use muster_model::snapshot::snapshot_diff::SnapshotDiff;
use muster_sync::{
    format::{
        address::NetworkMode,
        bundle::{self, BundleError, BundleLock, Passphrase},
    },
    node::{
        command::{CommandError, ExportedFile, ImportedBundle},
        state::NodeState,
    },
    replica::{BundleSender, BundleSummary},
};
use muster_window::{
    app::App,
    bridge::{
        Call,
        requests::{ExportBundle, Run},
    },
    command::Effect,
    task::window_advice,
};
use tempfile::TempDir;

use super::{
    DEFAULT_SIZE, POLL_INTERVAL, SMALL_SIZES, assert_fits, drop_file,
    fake_node::{self, FakeNode, NO_REQUESTS},
    go_to, open_new_workspace, open_sized, open_workspace_on, press, press_anywhere, reply, shows,
    shows_text,
    test_review::PEOPLE,
    wait_for,
};

fn node_state() -> NodeState {
    let workspace = fake_node::workspace(1, "Northwind Hospitals", &PEOPLE);
    fake_node::node_state(vec![(workspace, NetworkMode::Off)])
}

fn open_people_page_sized(size: egui::Vec2) -> (Harness<'static, App>, FakeNode) {
    let (mut window, fake_node) = open_sized(node_state(), size);
    open_workspace_on(&mut window, Screen::Collect);
    (window, fake_node)
}

fn open_people_page() -> (Harness<'static, App>, FakeNode) {
    open_people_page_sized(DEFAULT_SIZE)
}

const PASSPHRASE: &str = "amber canal dune fern";

/// Writes a bundle of `workspace` under a passphrase. The file is deleted with the folder.
fn write_bundle(workspace: WorkspaceId) -> (TempDir, PathBuf) {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("carried.bundle");
    let content =
        bundle::BundleContent { records: &[b"record".to_vec()], files: &[], receipt: None };
    let bytes = bundle::pack_bundle(
        workspace,
        fake_node::NOW,
        &BundleLock::Passphrase(&Passphrase::new(PASSPHRASE)),
        content,
        &[],
    );
    fs::write(&path, bytes.unwrap()).unwrap();
    (folder, path)
}

/// Returns the summary of a bundle with 40 envelopes, 21 of which are new.
fn summary() -> BundleSummary {
    let changes = SnapshotDiff {
        answers: 14,
        people: vec!["Tom Brandt".to_owned(), "Ana Ruiz".to_owned()],
        conflicts: 1,
        ..SnapshotDiff::default()
    };
    BundleSummary { envelopes: 40, new: 21, unread: 2, changes, ..BundleSummary::default() }
}

fn reply_with_summary(window: &mut Harness<'_, App>, fake_node: &FakeNode) {
    let workspace = fake_node::workspace_id(1);
    let reply_content = ImportedBundle { workspace, summary: summary() };
    reply::<Run<ImportBundle>>(window, fake_node, Ok(reply_content));
}

fn type_passphrase(window: &mut Harness<'_, App>, name: &str, text: &str) {
    let field = || By::new().label(name).predicate(|it| it.role() == Role::PasswordInput);
    window.get(field()).focus();
    window.run();
    window.get(field()).type_text(text);
    window.run();
}

#[test]
fn one_click_saves_everything_for_all_members() {
    let (mut window, fake_node) = open_people_page();
    super::open_sync_dialog(&mut window);
    press_anywhere(&mut window, "Save as a file");
    let folder = tempfile::tempdir().unwrap();
    muster_window::files::save_into(&window.ctx, folder.path());
    let requested = fake_node.requested();
    assert_eq!(requested.len(), 1);
    assert!(requested[0].starts_with("ExportBundle"), "{requested:?}");
    assert!(requested[0].ends_with("recipient: None, passphrase: None }"), "{requested:?}");
    assert!(shows(&window, "Preparing the file"));
    let reply_content =
        ExportedFile { content: vec![0; 3000].into(), envelopes: 12, ..ExportedFile::default() };
    reply::<ExportBundle>(&mut window, &fake_node, Ok(reply_content));
    super::wait_until(&mut window, |it| shows_text(it, "was saved"));
    assert_eq!(fs::read_dir(folder.path()).unwrap().count(), 1);
}

#[test]
fn attachments_that_a_file_has_no_room_for_are_counted() {
    let (mut window, fake_node) = open_people_page();
    super::open_sync_dialog(&mut window);
    press_anywhere(&mut window, "Save as a file");
    let folder = tempfile::tempdir().unwrap();
    muster_window::files::save_into(&window.ctx, folder.path());
    let packed = ExportedFile { files: 11, left_out: 2, ..ExportedFile::default() };
    reply::<ExportBundle>(&mut window, &fake_node, Ok(packed));
    super::wait_until(&mut window, |it| shows_text(it, "was saved without 2 attachments"));
    assert!(shows_text(&window, "keep your copy"));
}

#[test]
fn a_wrong_passphrase_can_be_corrected() {
    let (mut window, fake_node) = open_people_page();
    go_to(&mut window, Screen::Home);
    let (_folder, path) = write_bundle(fake_node::workspace_id(1));
    drop_file(&mut window, &path);
    wait_for(&mut window, "This file is protected by a passphrase");
    // The last word is missing.
    type_passphrase(&mut window, "Passphrase", "amber canal dune");
    press(&mut window, "Import");
    let wrong = Err(window_advice(&CommandError::Bundle(BundleError::WrongPassphrase)));
    reply::<Run<ImportBundle>>(&mut window, &fake_node, wrong);
    assert!(shows(&window, "The passphrase does not open the file"));
    type_passphrase(&mut window, "Passphrase", " fern");
    press(&mut window, "Import");
    assert_eq!(fake_node.requested().len(), 2);
    reply_with_summary(&mut window, &fake_node);
    assert!(shows(&window, "+14 answers, 2 people, 1 conflict"));

    assert!(fake_node.requested()[1].ends_with("passphrase: Some(Passphrase(…)), mode: Apply }"));
}

#[test]
fn a_cancelled_import_says_how_to_get_the_rest() {
    let (mut window, fake_node) = open_people_page();
    let (_folder, path) = write_bundle(fake_node::workspace_id(1));
    drop_file(&mut window, &path);
    wait_for(&mut window, "This file is protected by a passphrase");
    type_passphrase(&mut window, "Passphrase", PASSPHRASE);
    press(&mut window, "Import");
    press(&mut window, "Cancel");
    let failure = Err(window_advice(&CommandError::Bundle(BundleError::Damaged)));
    reply::<Run<ImportBundle>>(&mut window, &fake_node, failure);
    assert!(shows(&window, "Open the file again to import the rest."));
    assert!(!shows_text(&window, "damaged") && !shows(&window, "Passphrase"));
}

#[test]
fn a_file_that_left_changes_out_offers_one_that_requests_them() {
    let (mut window, fake_node) = open_people_page();
    let workspace = fake_node::workspace_id(1);
    let (_folder, path) = write_bundle(workspace);
    drop_file(&mut window, &path);
    wait_for(&mut window, "This file is protected by a passphrase");
    type_passphrase(&mut window, "Passphrase", PASSPHRASE);
    press(&mut window, "Import");
    let state = node_state();
    let mut members = state.workspaces[&workspace].workspace.members.values();
    let member = members.find(|it| it.name == "Jonas Weber").unwrap().id;
    let summary =
        BundleSummary { sender: Some(BundleSender { member, has_more: true }), ..summary() };
    reply::<Run<ImportBundle>>(&mut window, &fake_node, Ok(ImportedBundle { workspace, summary }));
    assert!(shows_text(&window, "This device is missing changes that Jonas Weber has"));
    press(&mut window, "Save file for Jonas Weber");
    let requested = fake_node.requested();
    assert!(requested[1].contains(&format!("recipient: Some({member:?})")), "{requested:?}");
}

#[test]
fn other_files_and_bundles_of_unknown_workspaces_are_refused_without_a_request() {
    let (mut window, fake_node) = open_people_page();
    let (_folder, path) = write_bundle(fake_node::workspace_id(9));
    drop_file(&mut window, &path);
    wait_for(&mut window, "This organisation isn't on this computer yet");
    assert!(shows_text(&window, "On a new computer, reply to the email"));
    press(&mut window, "Close");
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("holiday.bundle");
    fs::write(&path, b"not ours").unwrap();
    drop_file(&mut window, &path);
    wait_for(&mut window, "This file can't be used");
    assert!(shows_text(&window, "not a Muster sync file"));
    assert_eq!(fake_node.requested(), NO_REQUESTS);
}

#[test]
fn with_a_real_node_a_bundle_of_this_device_has_nothing_new() {
    let folder = tempfile::tempdir().unwrap();
    let mut window = open_new_workspace(&folder.path().join("data"));
    go_to(&mut window, Screen::Collect);
    let workspace = window.state().state().workspace.unwrap();
    let (call, mut task) =
        Call::start(ExportBundle { workspace, recipient: None, passphrase: None });
    window.state_mut().push_effect(Effect::Call(call));
    while task.poll().is_running() {
        window.run_steps(1);
        thread::park_timeout(POLL_INTERVAL);
    }
    let ExportedFile { content, envelopes, .. } = task.take_value().unwrap();
    let bytes = content.to_bytes().unwrap();
    assert!(envelopes > 0);
    let path = folder.path().join("own.bundle");
    muster_window::files::write_file(&path, &bytes).unwrap();
    drop_file(&mut window, &path);
    wait_for(&mut window, "This file has nothing new");
}

#[test]
fn the_dialogs_fit_a_small_window() {
    for size in SMALL_SIZES {
        let (mut window, _) = open_people_page_sized(size);
        assert_fits(&window);
        let (_folder, path) = write_bundle(fake_node::workspace_id(1));
        drop_file(&mut window, &path);
        wait_for(&mut window, "This file is protected by a passphrase");
        assert_fits(&window);
    }
}
