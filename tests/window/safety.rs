//! Tests of the dialog with recovery code, backup folder and key, and of the findings in the status
//! line.

use std::{fs, path::Path, sync::Arc};

use egui_kittest::{
    Harness,
    kittest::{By, NodeT as _, Queryable as _},
};
use muster_base::ids::{EnvelopeId, MemberId};
use muster_core::{
    navigation::screen::Screen, setup::protect_key::ProtectKey,
    use_case::node_calls::EraseRecoveryCode,
};
use muster_model::{
    content::edit::Edit,
    control::{ReviewState, op::Secrecy},
};
use muster_sync::{
    format::{
        address::NetworkMode,
        bundle::Passphrase,
        keys::identity::{Identity, RecoverySecret},
    },
    node::state::{FolderStatus, NodeState, SafetyStep, SyncState, UnopenedWorkspace},
    replica::CodeAccess,
    store::KeyProtection,
    transport::folder::{FolderKind, FolderProblem, PendingErasure},
};
use muster_system::data_location::DataFolderKind;
use muster_window::{
    app::App,
    bridge::requests::{ReadKeptCode, Run},
    command::Effect,
    files,
};

use super::{
    SMALL_SIZES, assert_fits,
    fake_node::{self, NO_REQUESTS},
    go_to,
    journeys::{create_empty_workspace, open_offline, open_review},
    open, open_sized, press, press_anywhere, reply, shows, shows_text, type_into, wait_for,
    wait_until,
};

const TITLE: &str = "Set up a backup";
const STEP: &str = "Status: Set up a backup";

/// Returns Mara's workspace, in which she is alone with a review in `state`. `change` adjusts its
/// sync status.
fn lone_user(state: ReviewState, change: impl FnOnce(&mut SyncState)) -> NodeState {
    let mut workspace = fake_node::workspace(1, "Harbour", &["Mara"]);
    fake_node::open_review(&mut workspace, "2026 H2", Secrecy::Blind, state);
    let mut node_state = fake_node::node_state(vec![(workspace, NetworkMode::Off)]);
    let sync = &mut Arc::make_mut(node_state.workspaces.values_mut().next().unwrap()).sync;
    sync.safety.key = KeyProtection::Plain;
    change(sync);
    node_state
}

fn keep_code(sync: &mut SyncState) {
    sync.safety.keeps_recovery_code = true;
}

pub(super) fn shown_code(window: &Harness<'_, App>) -> Option<String> {
    let labels = window.query_all(By::new().predicate(|_| true));
    labels.filter_map(|it| it.accesskit_node().value()).find(|it| RecoverySecret::parse(it).is_ok())
}

fn is_disabled(window: &Harness<'_, App>, name: &str) -> bool {
    window.get_by_label(name).accesskit_node().is_disabled()
}

/// Creates a workspace over a real node, finishes its first review, and postpones the dialog.
/// Returns the code.
fn postpone_first_dialog(data_dir: &Path) -> String {
    let mut window = open_offline(data_dir);
    create_empty_workspace(&mut window, "Harbour");
    open_review(&mut window, &["Mara"]);
    assert!(!shows_text(&window, TITLE));
    let workspace = window.state().state().workspace(window.state().node_state()).unwrap();
    let review = workspace.current_review().unwrap().id;
    let close = super::Unchecked(Edit::CloseReview(review));
    window.state_mut().run_case(close);
    wait_for(&mut window, STEP);
    press(&mut window, STEP);
    wait_until(&mut window, |it| shown_code(it).is_some());
    let code = shown_code(&window).unwrap();
    press(&mut window, "Not now");
    code
}

#[test]
fn a_postponed_code_is_offered_again_and_erased_once_it_is_confirmed() {
    let home = tempfile::tempdir().unwrap();
    let data_dir = home.path().join("data");
    let cloud = home.path().join("OneDrive");
    fs::create_dir(&cloud).unwrap();
    let code = postpone_first_dialog(&data_dir);

    let mut window = open_offline(&data_dir);
    window.state_mut().state_mut().location.cloud_search.home = Some(home.path().to_owned());
    wait_for(&mut window, STEP);
    super::open_sync_dialog(&mut window);
    press(&mut window, "Show the code");
    wait_until(&mut window, |it| shown_code(it).is_some());
    assert_eq!(shown_code(&window), Some(code));
    assert!(is_disabled(&window, "Continue"), "the code is neither printed, saved nor copied");

    files::save_into(&window.ctx, &cloud);
    press_anywhere(&mut window, "Save as file");
    wait_until(&mut window, |it| shows_text(it, "The recovery code must not be kept in"));
    assert_eq!(fs::read_dir(&cloud).unwrap().count(), 0);

    press_anywhere(&mut window, "Copy");
    press_anywhere(&mut window, "Continue");
    wait_for(&mut window, "Start backup");
    assert!(!shows(&window, "Passphrase"));
    press_anywhere(&mut window, "Start backup");
    wait_until(&mut window, |it| !shows(it, TITLE));
    wait_for(&mut window, "Status: Backed up");
    assert!(!shows(&window, STEP) && shows(&window, "Printed, saved or copied"));
    assert_eq!(window.query_all_by_label("All good").count(), 2);
    let workspace = window.state().state().workspace.unwrap();
    assert!(!muster_sync::node::workspace_folder(&data_dir, workspace).join("recovery").exists());
    assert_eq!(fs::read_dir(&cloud).unwrap().count(), 1);
}

#[test]
fn a_first_review_has_one_next_step_and_no_warning_or_dialog() {
    let (mut window, _) = open(lone_user(ReviewState::Closed, keep_code));
    for screen in [Screen::Answer, Screen::Collect, Screen::Result] {
        go_to(&mut window, screen);
        assert!(!shows(&window, TITLE), "{screen:?}");
    }
    let lines = window.query_all_by_label_contains("Status: ");
    let lines: Vec<String> = lines.filter_map(|it| it.accesskit_node().label()).collect();
    assert_eq!(lines, ["Status: Saved here", STEP]);
}

fn show_code(window: &mut Harness<'_, App>, fake_node: &fake_node::FakeNode) {
    reply::<ReadKeptCode>(window, fake_node, Ok(Some(RecoverySecret::from_bytes([7; 16]))));
}

/// Returns Mara with a finished review, whose key is in the keychain and whose code isn't taken.
fn with_keychain() -> NodeState {
    lone_user(ReviewState::Closed, |sync| {
        keep_code(sync);
        sync.safety.key = KeyProtection::Keychain;
    })
}

#[test]
fn a_key_in_the_keychain_requires_the_code_and_the_backup_can_be_skipped() {
    for size in SMALL_SIZES {
        let (mut window, fake_node) = open_sized(with_keychain(), size);
        show_code(&mut window, &fake_node);
        assert_fits(&window);
        window.key_press(egui::Key::Escape);
        window.run();
        assert!(!shows(&window, "Not now") && is_disabled(&window, "Continue"));
        press_anywhere(&mut window, "Copy");
        press_anywhere(&mut window, "Continue");
        reply::<Run<EraseRecoveryCode>>(&mut window, &fake_node, Ok(()));
        assert!(shows(&window, "Choose a backup folder"));
        press(&mut window, "Not now");
        assert!(shown_code(&window).is_none() && !shows(&window, "Choose a backup folder"));
    }
}

#[test]
fn a_code_that_can_not_be_erased_locks_no_one_out() {
    let (mut window, fake_node) = open(with_keychain());
    show_code(&mut window, &fake_node);
    press_anywhere(&mut window, "Copy");
    press_anywhere(&mut window, "Continue");
    let failure = muster_core::text::advice::Advice::new("The disk is full", "");
    reply::<Run<EraseRecoveryCode>>(&mut window, &fake_node, Err(failure));
    assert!(shows(&window, "The disk is full"));
    press(&mut window, "Not now");
    assert!(shown_code(&window).is_none());
}

#[test]
fn the_backup_proposes_the_folder_of_another_organisation() {
    let mut node_state = with_keychain();
    let other = fake_node::workspace(2, "Dairy", &["Mara"]);
    for (id, mut synced) in fake_node::node_state(vec![(other, NetworkMode::Off)]).workspaces {
        let usual = FolderStatus {
            kind: FolderKind::Backup,
            path: "/media/clients".into(),
            ..super::folders::shared_folder()
        };
        Arc::make_mut(&mut synced).sync.folders.push(usual);
        node_state.workspaces.insert(id, synced);
    }
    let (mut window, fake_node) = open(node_state);
    window.state_mut().push_effect(Effect::Open(fake_node::workspace_id(1)));
    window.run();
    show_code(&mut window, &fake_node);
    press_anywhere(&mut window, "Copy");
    press_anywhere(&mut window, "Continue");
    reply::<Run<EraseRecoveryCode>>(&mut window, &fake_node, Ok(()));
    assert!(shows_text(&window, "/media/clients") && shows(&window, "Start backup"));
}

#[test]
fn removing_the_only_copy_that_opens_offers_the_code_first() {
    let (mut window, fake_node) = open(lone_user(ReviewState::Closed, |sync| {
        keep_code(sync);
        sync.folders.push(FolderStatus {
            kind: FolderKind::Backup,
            is_current: true,
            ..super::folders::shared_folder()
        });
    }));
    super::begin_removing(&mut window);
    assert!(shows_text(&window, "This is the only copy that is known to open"));
    assert!(shows_text(&window, "no backup would ever open again"));
    press(&mut window, "Show the code");
    show_code(&mut window, &fake_node);
    assert!(shown_code(&window).is_some());
}

#[test]
fn a_key_moves_into_the_keychain_at_once_unless_it_guards_work_and_the_only_code() {
    let moves = |kind, node_state| {
        let (mut window, fake_node) = open(node_state);
        window.state_mut().state_mut().location.kind = kind;
        window.run_steps(4);
        fake_node.requested().iter().filter(|it| it.contains("key: Keychain")).count()
    };
    let finished = |change: fn(&mut SyncState)| lone_user(ReviewState::Closed, change);
    assert_eq!(moves(DataFolderKind::UserDefault, lone_user(ReviewState::Open, keep_code)), 1);
    assert_eq!(moves(DataFolderKind::UserDefault, finished(|_| {})), 1);
    assert_eq!(moves(DataFolderKind::Named, finished(|_| {})), 0);
    assert_eq!(moves(DataFolderKind::UserDefault, finished(keep_code)), 0);
    let declined = finished(|it| it.safety.steps_taken.extend([SafetyStep::KeyProtection]));
    assert_eq!(moves(DataFolderKind::UserDefault, declined), 0);
}

#[test]
fn a_keychain_that_fails_is_asked_once_and_the_status_says_so() {
    let (mut window, fake_node) = open(lone_user(ReviewState::Closed, |_| {}));
    window.state_mut().state_mut().location.kind = DataFolderKind::UserDefault;
    window.run_steps(4);
    let failure = muster_core::text::advice::Advice::new("No keychain", "");
    reply::<Run<ProtectKey>>(&mut window, &fake_node, Err(failure));
    press(&mut window, "Status: Key not protected");
    press_anywhere(&mut window, "Set a passphrase");
    assert!(shows(&window, "New passphrase"));
    let requests = fake_node.requested();
    assert!(requests.iter().filter(|it| it.contains("key: Keychain")).count() <= 1);
}

#[test]
fn a_portable_program_asks_for_a_passphrase_twice() {
    let (mut window, fake_node) = open(lone_user(ReviewState::Closed, |_| {}));
    window.state_mut().state_mut().location.kind = DataFolderKind::Portable;
    window.run();
    assert!(shows(&window, "Status: Key not protected"));
    super::open_sync_details(&mut window);
    press_anywhere(&mut window, "Protect this device");
    assert!(!shows(&window, "Choose a backup folder") && !shows(&window, "Keychain"));
    type_into(&mut window, "New passphrase", "four kettles on a hill");
    type_into(&mut window, "Repeat the passphrase", "four kettles");
    assert!(is_disabled(&window, "Done"));
    type_into(&mut window, "Repeat the passphrase", " on a hill");
    press(&mut window, "Done");
    let request = fake_node.requested().pop().unwrap();
    assert!(request.contains("key: Passphrase(") && !request.contains("kettles"), "{request}");
}

#[test]
fn the_status_line_says_backed_up_only_of_a_current_folder() {
    for (problem, is_current, label) in [
        (None, true, "Backed up"),
        (None, false, "Backup pending"),
        (Some(FolderProblem::Missing), false, "Backup folder missing"),
    ] {
        let (mut window, _) = open(lone_user(ReviewState::Open, |sync| {
            sync.safety.key = KeyProtection::Keychain;
            sync.folders.push(FolderStatus {
                path: "/media/stick".into(),
                kind: FolderKind::Backup,
                problem,
                notice: None,
                is_current,
                awaits_colleagues: false,
                checked: None,
                written: None,
                skipped: Vec::new(),
                devices: Vec::new(),
            });
        }));
        assert!(shows(&window, &format!("Status: {label}")), "{label}");
        press_anywhere(&mut window, "Status: ");
        window.state_mut().state_mut().location.cloud_service = Some("Dropbox");
        window.run();
        assert!(shows_text(&window, "Data folder in Dropbox"));
    }
}

#[test]
fn a_backup_in_the_home_folder_is_no_backup_unless_a_cloud_service_copies_it() {
    for (path, label) in [
        ("/home/mara/Documents", "Status: Backup on this computer"),
        ("/home/mara/OneDrive - Harbour/Backups", "Status: Backed up"),
        ("/media/stick", "Status: Backed up"),
    ] {
        let path = std::path::absolute(path).unwrap();
        let (mut window, _) = open(lone_user(ReviewState::Open, |sync| {
            sync.safety.key = KeyProtection::Keychain;
            sync.folders.push(FolderStatus {
                path,
                kind: FolderKind::Backup,
                is_current: true,
                devices: Vec::new(),
                ..super::folders::shared_folder()
            });
        }));
        let location = &mut window.state_mut().state_mut().location;
        location.kind = DataFolderKind::UserDefault;
        location.cloud_search.home = std::path::absolute("/home/mara").ok();
        window.run();
        assert!(shows(&window, label), "{label}");
    }
}

#[test]
fn a_shared_folder_counts_as_a_backup_if_it_is_current_and_the_user_has_the_code() {
    for (is_current, code_access, keeps_code, is_backed_up) in [
        (true, CodeAccess::Known, false, true),
        (false, CodeAccess::Known, false, false),
        (true, CodeAccess::NotEntered, false, false),
        (true, CodeAccess::Known, true, false),
    ] {
        let (mut window, _) = open(lone_user(ReviewState::Closed, |sync| {
            sync.safety.code_access = code_access;
            sync.safety.keeps_recovery_code = keeps_code;
            sync.folders.push(FolderStatus { is_current, ..super::folders::shared_folder() });
        }));
        assert_eq!(shows(&window, "Status: Backed up"), is_backed_up);
        super::open_sync_dialog(&mut window);
        assert!(!shows_text(&window, "None yet") && shows(&window, "Add another backup"));
    }
}

#[test]
fn a_locked_keychain_is_named_and_can_be_tried_again() {
    let unopened = UnopenedWorkspace {
        sentence: String::new(),
        needs_keychain: true,
        ..fake_node::locked_workspace()
    };
    let (mut window, fake_node) =
        open(NodeState { unopened: vec![unopened], ..NodeState::default() });
    assert!(shows_text(&window, "is in the keychain, which is locked"));
    assert!(!shows(&window, "Unlock"), "the user knows no passphrase");
    press(&mut window, "Try again");
    assert_eq!(fake_node.requested(), ["UnlockFromKeychain"]);
}

#[test]
fn the_recovery_code_replaces_a_lost_keychain_or_passphrase_in_one_dialog() {
    for is_in_keychain in [true, false] {
        let data_dir = tempfile::tempdir().unwrap();
        let code = postpone_first_dialog(data_dir.path());
        let folder = fs::read_dir(data_dir.path().join("workspaces")).unwrap().next().unwrap();
        let key = folder.unwrap().path().join("key");
        let lost = Passphrase::new("four kettles on a hill");
        let identity = Identity::load(&key).unwrap();
        if is_in_keychain {
            identity.set_keychain_passphrase(&key, &lost).unwrap();
        } else {
            identity.set_passphrase(&key, Some(&lost)).unwrap();
        }

        let mut window = open_offline(data_dir.path());
        if !is_in_keychain {
            wait_for(&mut window, "Unlock");
            assert!(!shows(&window, "Use the recovery code"), "that asks for a backup");
            press(&mut window, "Unlock");
        }
        wait_for(&mut window, "Enter the recovery code");
        press(&mut window, "Enter the recovery code");
        type_into(&mut window, "Recovery code", &code);
        press(&mut window, "Use the code");
        wait_until(&mut window, |it| it.state().node_state().unopened.is_empty());
        let workspace = &window.state().node_state().workspaces.values().next().unwrap().workspace;
        assert_eq!(
            (workspace.own_member().unwrap().name.as_str(), workspace.reviews.len()),
            ("Mara", 1)
        );
        assert_eq!(workspace.own_member().unwrap().own_devices().count(), 1);
        if !is_in_keychain {
            wait_for(&mut window, "New passphrase");
        }
    }
}

#[test]
fn an_owner_is_offered_to_enter_a_code_that_was_made_elsewhere() {
    let (mut window, fake_node) = open(lone_user(ReviewState::Open, |sync| {
        sync.safety.code_access = CodeAccess::NotEntered;
        sync.folders
            .push(FolderStatus { kind: FolderKind::Backup, ..super::folders::shared_folder() });
    }));
    press(&mut window, "Status: Backup needs the recovery code");
    press_anywhere(&mut window, "Use the recovery code");
    type_into(&mut window, "Recovery code", &RecoverySecret::from_bytes([7; 16]).to_text());
    press(&mut window, "Use the code");
    assert!(fake_node.requested().pop().unwrap().starts_with("Restore"));
}

#[test]
fn a_backup_is_incomplete_while_the_code_cannot_open_a_review() {
    let mut node_state = lone_user(ReviewState::Open, |sync| {
        sync.safety.code_access = CodeAccess::Known;
        sync.folders.push(FolderStatus {
            kind: FolderKind::Backup,
            is_current: true,
            ..super::folders::shared_folder()
        });
    });
    let synced = Arc::make_mut(node_state.workspaces.values_mut().next().unwrap());
    synced.sync.safety.closed_to_code.extend(synced.workspace.reviews.keys());
    let (mut window, _fake_node) = open(node_state);
    super::open_sync_dialog(&mut window);
    assert!(shows_text(&window, "except for answers in “2026 H2”"));
}

#[test]
fn a_backup_asks_before_it_follows_an_erasure() {
    let (mut window, fake_node) = open(lone_user(ReviewState::Open, |sync| {
        sync.pending_erasures.push(PendingErasure {
            orders: vec![EnvelopeId::from_bytes([7; 32])],
            by: MemberId::from_bytes([7; 16]),
        });
    }));
    assert!(shows_text(&window, "your backup still has a copy"));
    press(&mut window, "Decide…");
    assert_eq!(fake_node.requested(), NO_REQUESTS);
    press(&mut window, "Erase from backup");
    assert!(fake_node.requested().join(" ").contains("ConfirmErasures"));
}
