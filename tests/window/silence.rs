//! Status from the age of receipts, and the notices of folders.

use std::sync::Arc;

use egui_kittest::Harness;
use muster_base::{
    ids::{EnvelopeId, InviteId},
    time::Timestamp,
};
use muster_core::{collect::delivery::describe_delivery, navigation::screen::Screen};
use muster_model::control::{
    Invite, ReviewState,
    op::{AuthoredOperation, Role, Secrecy},
};
use muster_sync::{
    node::state::{
        SyncState,
        delivery::{Delivery, DeliveryStage},
    },
    transport::folder::{FileFlaw, FolderKind, FolderNotice, SkippedFile, subfolder_name},
};
use muster_window::app::App;

use super::{
    fake_node::{self, FakeNode, NOW, set_own_role},
    folders::{choose_path, shared_folder},
    go_to, open_on, press_anywhere, shows, shows_text,
    test_review::{JONAS, MARA, TestReview, person},
    wait_until,
};

fn hours_ago(hours: u64) -> Timestamp {
    Timestamp(NOW.0 - hours * 3_600_000)
}

/// Returns a review of a long-standing team that was opened `hours` ago.
fn opened(hours: u64) -> TestReview {
    let mut test = TestReview::begin(Secrecy::Blind, ReviewState::Open);
    test.review.opened = hours_ago(hours);
    test.workspace.members.values_mut().for_each(|it| it.joined = hours_ago(9_000));
    test
}

/// Opens Collect with a shared folder. The others were heard of just now, unless `change` says
/// otherwise.
fn open_collect(
    test: TestReview,
    change: impl FnOnce(&mut SyncState),
) -> (Harness<'static, App>, FakeNode) {
    let mut node_state = test.node_state();
    let sync = &mut Arc::make_mut(node_state.workspaces.values_mut().next().unwrap()).sync;
    sync.folders = vec![shared_folder()];
    for peer in sync.peers.values_mut() {
        peer.online = false;
        peer.last_seen = Some(NOW);
    }
    change(sync);
    open_on(Screen::Collect, node_state)
}

#[test]
fn a_person_is_silent_three_days_after_both_the_question_and_their_last_receipt() {
    for asked in [71, 72, 900] {
        for heard in [Some(71), Some(72), None] {
            let (mut window, _) = open_collect(opened(asked), |sync| {
                sync.peers.get_mut(&fake_node::device_id(1, 1)).unwrap().last_seen =
                    heard.map(hours_ago);
            });
            let is_silent = asked != 71 && heard != Some(71);
            for text in ["No updates for ", "No updates from Jonas Weber since"] {
                assert_eq!(shows_text(&window, text), is_silent, "{text}: {asked} {heard:?}");
            }
            super::open_sync_dialog(&mut window);
            assert_eq!(shows_text(&window, "2 of 4 devices up to date"), !is_silent);
        }
    }
}

#[test]
fn answers_that_wait_in_the_folder_for_three_days_call_for_an_email() {
    for (hours, stage, is_overdue) in [
        (71, DeliveryStage::InFolder, false),
        (72, DeliveryStage::InFolder, true),
        (72, DeliveryStage::Delivered, false),
    ] {
        let mut test = opened(900);
        set_own_role(&mut test.workspace, Role::Respondent);
        let review = test.review.id;
        let [me, facilitator] = [MARA, JONAS].map(|it| person(&test.workspace, it));
        test.review.lanes.get_mut(&me).unwrap().submitted = Some((hours_ago(hours), Vec::new()));
        let (mut window, _) = open_collect(test, |sync| {
            sync.deliveries.insert(review, Delivery { facilitator, stage });
        });
        super::open_sync_details(&mut window);
        assert_eq!(shows(&window, "Saved here · answers not picked up"), is_overdue);
        super::press_key(&mut window, egui::Key::Escape);
        go_to(&mut window, Screen::Answer);
        for text in ["Jonas Weber hasn't picked up", "Email my answers to Jonas"] {
            assert_eq!(shows_text(&window, text), is_overdue, "{text}: {hours} {stage:?}");
        }
    }
}

#[test]
fn answers_in_the_folder_may_be_late_while_the_user_is_not_admitted() {
    for is_provisional in [true, false] {
        let mut test = opened(1);
        test.workspace.is_provisional = is_provisional;
        let review = test.review.clone();
        let facilitator = person(&test.workspace, JONAS);
        let mut node_state = test.node_state();
        let synced = Arc::make_mut(node_state.workspaces.values_mut().next().unwrap());
        let delivery = Delivery { facilitator, stage: DeliveryStage::InFolder };
        synced.sync.deliveries.insert(review.id, delivery);
        let note =
            describe_delivery(synced, &review, muster_system::background::BackgroundState::On, NOW)
                .unwrap();
        assert_eq!(note.sentence.contains("If collecting has ended"), is_provisional);
    }
}

#[test]
fn collect_names_whose_files_can_not_be_read() {
    for (name, is_named) in [("/r-1.muster", true), ("", true), ("/menu.pdf", false)] {
        let path = subfolder_name(fake_node::device_id(1, 1)) + name;
        let file = SkippedFile { path, flaw: FileFlaw::Unreadable, since: NOW };
        let (window, _) = open_collect(opened(1), |sync| sync.folders[0].skipped.push(file));
        assert_eq!(shows_text(&window, "Files from Jonas Weber in"), is_named, "{name}");
    }
}

#[test]
fn the_status_counts_files_that_are_not_downloaded() {
    let path = subfolder_name(fake_node::device_id(1, 1)) + "/r-1.muster";
    let file = SkippedFile { path, flaw: FileFlaw::NotDownloaded, since: NOW };
    let (window, _) = open_collect(opened(1), |sync| sync.folders[0].skipped.push(file));
    assert!(shows_text(&window, "Status: 1 file in the folder isn't downloaded"));
}

#[test]
fn a_move_is_announced_above_the_page_and_followed_with_one_choice() {
    let notice = FolderNotice::Moved { by: fake_node::device_id(1, 1), to: "Cloud".to_owned() };
    let (mut window, fake_node) = open_collect(opened(1), |it| it.folders[0].notice = Some(notice));
    assert!(shows_text(&window, "Jonas Weber has moved from the shared folder"));
    let new = tempfile::tempdir().unwrap();
    choose_path(&mut window, "Choose the new folder", "Folder path", new.path());
    wait_until(&mut window, |it| shows_text(it, "Setting up the folder"));
    assert!(fake_node.requested()[0].contains("kind: Shared, replaces: Some("));
}

#[test]
fn an_emptied_backup_is_announced_and_can_be_kept() {
    let (mut window, fake_node) = open_collect(opened(1), |sync| {
        sync.folders[0].kind = FolderKind::Backup;
        sync.folders[0].notice = Some(FolderNotice::Emptied { found: NOW });
    });
    assert!(
        shows_text(&window, "were found deleted")
            && shows(&window, "Status: Backup had lost files")
    );
    super::open_sync_dialog(&mut window);
    press_anywhere(&mut window, "Change the backup");
    press_anywhere(&mut window, "Keep this folder");
    assert!(fake_node.requested()[0].contains("kind: Backup, replaces: None"));
}

/// Records that the device of Jonas was admitted `at` that time.
pub(super) fn admit_jonas(test: &mut TestReview, at: Timestamp) {
    let by = person(&test.workspace, MARA);
    let admission = AuthoredOperation { op: EnvelopeId::from_bytes([9; 32]), at, by };
    let invite = Invite {
        member: Some(person(&test.workspace, JONAS)),
        expires: at,
        joined: vec![(fake_node::device_id(1, 1), admission)],
        name: "Tom Brandt".to_owned(),
        by,
        ..super::invite::invite(&test.workspace, InviteId::from_bytes([7; 32]))
    };
    test.workspace.invites.insert(invite.id, invite);
}

#[test]
fn the_time_before_a_device_was_admitted_is_no_silence() {
    for (hours, is_silent) in [(71, false), (72, true)] {
        let mut test = opened(900);
        admit_jonas(&mut test, hours_ago(hours));
        let (window, _) = open_collect(test, |sync| {
            sync.peers.get_mut(&fake_node::device_id(1, 1)).unwrap().last_seen = None;
        });
        assert_eq!(shows_text(&window, "No updates from Jonas Weber"), is_silent);
    }
}
