//! Tests of folders in the window: their list, inviting and joining through one, and their part in
//! a removal.

use std::{
    fs,
    path::{Path, PathBuf},
    sync::Arc,
};

use egui::{Key, Modifiers};
use egui_kittest::{Harness, kittest::Queryable as _};
use muster_base::time::Timestamp;
use muster_core::{
    navigation::screen::Screen,
    setup::add_folder::{AddFolder, FolderSetup},
    text::i18n::{LanguageSetting, Locale},
    use_case::UseCase as _,
};
use muster_sync::{
    format::{address::NetworkMode, ticket::Ticket},
    node::{
        command::{CommandError, FolderSummary},
        state::{FolderStatus, NodeState, SyncState},
    },
    transport::folder::{FileFlaw, FolderKind, FolderProblem, SkippedFile},
};
use muster_window::{
    app::App,
    bridge::requests::{ExchangeFolders, Run},
    files,
    task::window_advice,
};

use super::{
    SMALL_SIZES, assert_fits,
    fake_node::{self, FakeNode, NO_REQUESTS, NOW},
    go_to, happens,
    invite::{copy_text, enter_people, enter_person},
    journeys::{create_workspace, is_saved, open_offline, open_review},
    open_on, open_sized, open_workspace_on, press, press_anywhere, press_key, reply, shows,
    shows_text,
    test_review::PEOPLE,
    type_into, wait_for, wait_until,
};

/// Path of the shared folder of the fake node.
const SHARED: &str = "/home/mara/OneDrive/Security review";

/// Returns a shared folder that works.
pub(super) fn shared_folder() -> FolderStatus {
    FolderStatus {
        path: SHARED.into(),
        kind: FolderKind::Shared,
        problem: None,
        notice: None,
        is_current: true,
        awaits_colleagues: false,
        checked: Some(Timestamp(NOW.0 - 60_000)),
        written: Some(Timestamp(NOW.0 - 3_600_000)),
        skipped: Vec::new(),
        devices: vec![fake_node::device_id(1, 1)],
    }
}

/// Returns a workspace of three whose network is off. `change` adapts its sync state.
fn team(change: impl FnOnce(&mut SyncState)) -> NodeState {
    let workspace = fake_node::workspace(1, "Northwind", &PEOPLE[..3]);
    let mut node_state = fake_node::node_state(vec![(workspace, NetworkMode::Off)]);
    change(&mut Arc::make_mut(node_state.workspaces.values_mut().next().unwrap()).sync);
    node_state
}

/// Presses the button `name`, and enters `path` in the dialog that it opens.
fn choose_folder(window: &mut Harness<'_, App>, name: &str, path: &Path) {
    choose_path(window, name, "Folder path", path);
}

/// Like [`choose_folder`], for a dialog whose field is `label`.
pub(super) fn choose_path(window: &mut Harness<'_, App>, name: &str, label: &str, path: &Path) {
    files::ask_in_window(&window.ctx);
    window.get_by_label(name).click_accesskit();
    wait_for(window, label);
    window.get_by_label(label).focus();
    window.run();
    window.key_press_modifiers(Modifiers::COMMAND, Key::A);
    window.event(egui::Event::Text(path.display().to_string()));
    window.run();
    window.key_press(Key::Enter);
    window.run_steps(2);
}

fn wait_for_text(window: &mut Harness<'_, App>, text: &str) {
    let is_shown = happens(window, |it| shows_text(it, text));
    assert!(is_shown, "{text} is never shown: {:?}", window.state().state().toasts);
}

/// Returns the invitation to Ben as it is copied.
fn copy_invitation(window: &mut Harness<'_, App>) -> String {
    wait_for(window, "Copy: Ben");
    copy_text(window, "Ben")
}

/// Opens the window on a new device, pastes `invitation` and enters `name`.
fn open_invitation(data_dir: &Path, home: &Path, invitation: &str) -> Harness<'static, App> {
    let mut window = open_offline(data_dir);
    window.state_mut().state_mut().location.cloud_search.home = Some(home.to_owned());
    press(&mut window, "I was invited");
    window.event(egui::Event::Paste(invitation.to_owned()));
    wait_for_text(&mut window, "Muster uses the shared folder “Security review”");
    window
}

/// Creates Mara's workspace with a review and a shared folder below `home`. Returns her window,
/// which invites Ben.
fn begin_with_folder(home: &Path, role: &str) -> (Harness<'static, App>, PathBuf) {
    let shared = home.join("OneDrive - Northwind").join("Security review");
    fs::create_dir_all(&shared).unwrap();
    let mut window = open_offline(&home.join("mara"));
    create_workspace(&mut window, "Northwind");
    open_review(&mut window, &["Mara"]);
    go_to(&mut window, Screen::Collect);
    enter_person(&mut window, "Ben", "");
    press(&mut window, "Role");
    press(&mut window, role);
    choose_folder(&mut window, "Also through a shared folder", &shared);
    wait_for(&mut window, "Security review");
    press_anywhere(&mut window, "Add 1 person");
    wait_for(&mut window, "The invitation is ready");
    (window, shared)
}

#[test]
fn a_colleague_joins_and_answers_through_a_folder_while_only_one_window_is_open() {
    let home = tempfile::tempdir().unwrap();
    let mara = home.path().join("mara");
    let ben = home.path().join("ben");
    let home = home.path();
    let (mut window, _) = begin_with_folder(home, "Respondent");
    let invitation = copy_invitation(&mut window);
    assert!(invitation.contains("shared folder “Security review”"), "{invitation}");
    drop(window);

    let mut window = open_invitation(&ben, home, &invitation);

    press_anywhere(&mut window, "I am Ben");
    wait_for(&mut window, "All questions");
    drop(window);
    let mut window = open_offline(&ben);
    wait_for(&mut window, "All questions");
    drop(window);

    let mut window = open_offline(&mara);
    wait_for_text(&mut window, "Ben");
    drop(window);

    let mut window = open_offline(&ben);
    wait_for(&mut window, "All questions");
    press_key(&mut window, Key::Num3);
    wait_until(&mut window, is_saved);
    super::answer::end_answering(&mut window);
    wait_for_text(&mut window, "in the shared folder");
    drop(window);

    let mut window = open_offline(&mara);
    wait_until(&mut window, |window| {
        let workspace = window.state().state().workspace(window.state().node_state()).unwrap();
        let mut lanes = workspace.current_review().unwrap().lanes.values();
        lanes.any(|it| Some(it.member) != workspace.me && it.answers.len() == 1)
    });
}

#[test]
fn a_request_in_the_folder_waits_for_an_owner_after_a_wrong_folder_was_refused() {
    let home = tempfile::tempdir().unwrap();
    let elsewhere = tempfile::tempdir().unwrap();
    let (mut owner, shared) = begin_with_folder(home.path(), "Facilitator");
    let invitation = copy_invitation(&mut owner);
    press(&mut owner, "Done");

    let ben = home.path().join("ben");
    let mut window = open_invitation(&ben, elsewhere.path(), &invitation);
    press_anywhere(&mut window, "I am Ben");
    let choose = "Locate the folder";
    wait_for(&mut window, choose);
    choose_folder(&mut window, choose, elsewhere.path());
    let wrong =
        muster_sync::transport::folder::FolderError::NotThisWorkspace(elsewhere.path().to_owned());
    let refusal = window_advice(&CommandError::Folder(wrong)).headline;
    wait_for(&mut window, &refusal);
    choose_folder(&mut window, choose, &shared);
    wait_for_text(&mut window, "now syncs through");
    assert!(!shows(&window, &refusal) && !shows_text(&window, "may not have added"));
    let status = |it: &Harness<'_, App>| {
        it.state().node_state().workspaces.values().next()?.sync.joining.clone()
    };
    wait_until(&mut window, |window| status(window).is_some_and(|it| it.is_in_folder));
    let words = status(&window).unwrap().words.unwrap();
    drop(window);

    owner.key_press(Key::F5);
    wait_for(&mut owner, "Accept: Ben");
    assert!(shows(&owner, &words));
    press_anywhere(&mut owner, "Accept: Ben");
    wait_until(&mut owner, is_saved);
    drop(owner);
    let mut window = open_offline(&ben);
    wait_for_text(&mut window, "as facilitator");
}

#[test]
fn the_first_invitation_asks_how_to_sync_and_suggests_the_public_relays() {
    for (clicks, direct) in [
        (&[][..], "PublicRelays }"),
        (&["Directly, wherever they are"], "Off }"),
        (&["Own relay or this network only", "This network: "], "LocalNetwork }"),
    ] {
        let (mut window, fake_node) = open_on(Screen::Collect, team(|it| it.peers.clear()));
        enter_people(&mut window, "Ben");
        assert_eq!(fake_node.requested(), NO_REQUESTS);
        for name in clicks.iter().chain(&["Add 1 person"]) {
            press_anywhere(&mut window, name);
        }
        let requested = fake_node.requested();
        assert!(requested.len() == 1 && requested[0].ends_with(direct), "{requested:?}");
    }
}

#[test]
fn sync_now_uses_the_folder_while_the_network_is_off() {
    let (mut window, fake_node) =
        open_on(Screen::Collect, team(|it| it.folders = vec![shared_folder()]));
    press_key(&mut window, Key::F5);
    let requested = fake_node.requested();
    assert!(requested.len() == 1 && requested[0].starts_with("ExchangeFolders"), "{requested:?}");
    assert!(shows(&window, "Status: Syncing with the folder"));
    reply::<ExchangeFolders>(&mut window, &fake_node, Ok(FolderSummary { received: 3, sent: 2 }));
    assert!(shows(&window, "Folder: 3 changes received, 2 sent"));
}

#[test]
fn the_status_line_speaks_of_the_network_only_if_the_folder_fails() {
    let behind = FolderStatus { is_current: false, ..shared_folder() };
    let missing = FolderStatus { problem: Some(FolderProblem::Missing), ..behind.clone() };
    for (folder, line) in [
        (shared_folder(), "Saved here · shared folder up to date"),
        (behind, "Saved here · goes to the shared folder within 5 minutes"),
        (missing, "Saved here · shared folder unavailable · 2 changes only here"),
    ] {
        let (mut window, _) = open_on(Screen::Collect, team(|it| it.folders = vec![folder]));
        super::open_sync_details(&mut window);
        assert!(shows_text(&window, line), "{line}");
    }
}

#[test]
fn a_missing_folder_is_announced_above_the_page_and_replaced_by_the_one_that_is_chosen() {
    let missing = FolderStatus { problem: Some(FolderProblem::Missing), ..shared_folder() };
    let (mut window, fake_node) = open_on(Screen::Collect, team(|it| it.folders = vec![missing]));
    let moved = tempfile::tempdir().unwrap();
    choose_folder(&mut window, "Choose the folder again", moved.path());
    wait_for_text(&mut window, "Setting up the folder");
    assert_eq!(fake_node.requested().len(), 1, "the old one stays until the new one works");
    reply::<Run<AddFolder>>(&mut window, &fake_node, Ok(FolderSetup::default()));
    let requested = fake_node.requested();
    assert!(requested[0].contains(&format!("path: {:?}, kind: Shared", moved.path())));
    assert!(requested[0].contains(&format!("replaces: Some({SHARED:?})")));
    assert!(shows_text(&window, "This organisation now syncs through"));
}

#[test]
fn a_replaced_folder_stays_until_the_new_one_works() {
    let [data, old, new] = [(); 3].map(|()| tempfile::tempdir().unwrap());
    super::two_devices::block_on(async {
        let node = super::two_devices::start_online(data.path()).await;
        let created = node.create_workspace("Northwind".into(), "Mara".into(), "Laptop".into());
        let workspace = created.await.unwrap().workspace;
        let kind = FolderKind::Shared;
        node.add_folder(workspace, old.path().to_owned(), kind).await.unwrap();
        for (path, used) in [
            (new.path().join("missing"), &old),
            (old.path().join("."), &old),
            (new.path().to_owned(), &new),
        ] {
            let case = AddFolder { workspace, path, kind, replaces: Some(old.path().to_owned()) };
            assert_eq!(case.run(&node).await.is_ok(), case.path.exists());
            let folders = node.watch_state().borrow().workspaces[&workspace].sync.folders.clone();
            assert!(folders.len() == 1 && folders[0].path == used.path(), "{folders:?}");
        }
        node.stop().await;
    });
}

fn open_folder_dialog(folder: FolderStatus) -> (Harness<'static, App>, FakeNode) {
    let (mut window, fake_node) = open_on(Screen::Collect, team(|it| it.folders = vec![folder]));
    super::open_sync_dialog(&mut window);
    press_anywhere(&mut window, "Change the shared folder");
    (window, fake_node)
}

#[test]
fn members_who_lack_the_shared_folder_can_be_told_how_to_add_it() {
    let (mut window, _) = open_folder_dialog(shared_folder());
    assert!(shows_text(&window, "Li Na may not have added it yet."));
    let message = super::invite::copy_with(&mut window, "Copy instructions for them");
    assert!(
        message.contains("“Northwind” through the shared folder “Security review”"),
        "{message}"
    );

    let devices = vec![fake_node::device_id(1, 1), fake_node::device_id(1, 2)];
    let folder = FolderStatus { devices, ..shared_folder() };
    let (window, _) = open_folder_dialog(folder);
    assert!(!shows_text(&window, "may not have added"));
}

#[test]
fn a_folder_lists_its_skipped_files_and_can_be_removed() {
    let path = "0123456789abcdef/r-1.muster".to_owned();
    let skipped = vec![SkippedFile { path: path.clone(), flaw: FileFlaw::Empty, since: NOW }];
    let folder = FolderStatus { skipped, ..shared_folder() };
    let (mut window, fake_node) = open_folder_dialog(folder);
    assert!(shows(&window, SHARED) && shows(&window, "1 file was skipped"));
    assert!(shows_text(&window, &path));
    press_anywhere(&mut window, "Stop using “Security review”");
    assert!(fake_node.requested()[0].starts_with("RemoveFolder"));
}

#[test]
fn a_removal_reminds_of_the_folder_and_the_status_names_who_lacks_the_new_key() {
    let (mut window, fake_node) =
        open_on(Screen::Collect, team(|it| it.folders = vec![shared_folder()]));
    super::open_sync_dialog(&mut window);
    assert!(!shows_text(&window, "new key"));
    press_key(&mut window, Key::Escape);
    super::choose_for(&mut window, "Li Na", "Remove");
    press(&mut window, "Remove Li Na");
    assert!(shows_text(&window, "withdraw access to the folder “Security review” from Li Na"));
    super::open_sync_dialog(&mut window);
    fake_node.set_node_state(team(|it| {
        it.folders = vec![shared_folder()];
        it.peers.get_mut(&fake_node::device_id(1, 1)).unwrap().has_current_key = false;
    }));
    window.step();
    window.run();
    assert!(
        shows_text(&window, "Laptop of Jonas Weber") && !shows_text(&window, "Laptop of Li Na")
    );
    assert!(shows_text(&window, "new key"));
}

/// Returns a ticket that names a folder and no device.
fn ticket() -> Ticket {
    Ticket {
        folder: Some("Security review".to_owned()),
        ..Ticket::new(fake_node::workspace_id(9), [2; 16])
    }
}

#[test]
fn folders_fit_a_small_window_in_german() {
    let missing = FolderStatus { problem: Some(FolderProblem::Missing), ..shared_folder() };
    let [_, size] = SMALL_SIZES;
    let (mut window, _) = open_sized(team(|it| it.folders = vec![missing]), size);
    window.state_mut().state_mut().settings.language = LanguageSetting::Chosen(Locale::German);
    open_workspace_on(&mut window, Screen::Collect);
    super::open_sync_dialog(&mut window);
    assert_fits(&window);
    press_key(&mut window, Key::Escape);
    for screen in [Screen::Collect, Screen::Join] {
        open_workspace_on(&mut window, screen);
        assert_fits(&window);
    }
    type_into(&mut window, "Einladung", &ticket().to_string());
    assert!(shows_text(&window, "Ordner „Security review“"));
    assert_fits(&window);
}
