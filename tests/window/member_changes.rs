//! Changes of members, roles and devices that are made in the window of one device and checked on
//! another.

use muster_base::ids::MemberId;
use muster_core::navigation::screen::Screen;
use muster_model::control::op::Role;
use muster_scoring::answer::AnswerValue;
use muster_sync::node::command::BundleImportMode;
use tokio::join;

use super::{
    choose_for, go_to, press, press_anywhere, shows, shows_text,
    two_devices::{
        JoiningPerson, LAPTOP, PAD, TwoDevices, answer_offline, block_on, create_and_join,
        member_named, question, start_online, synced_workspace,
    },
    wait_until,
};

#[test]
fn answers_of_a_removed_member_count_only_if_given_before_the_removal() {
    let devices = TwoDevices::of_two_members();
    answer_offline(&devices, PAD, "level2");
    devices.sync();
    let mut window = devices.open_window();
    go_to(&mut window, Screen::Collect);
    press(&mut window, "Show more about Jonas");
    choose_for(&mut window, "Jonas", "Remove");
    assert!(shows(&window, "Remove Jonas?") && shows_text(&window, "Keep their answers"));
    wait_until(&mut window, |it| !shows(it, "Syncing with the other devices first"));
    press(&mut window, "Remove Jonas");
    wait_until(&mut window, |it| shows(it, "Answers kept"));
    drop(window);
    // Jonas's device, `PAD`, doesn't know of the removal yet.
    answer_offline(&devices, PAD, "level4");
    let [mara, _] = devices.sync();
    assert!(member_named(&mara, "Jonas").removed.is_some());
    let lane = &mara.reviews.values().next().unwrap().lanes[&member_named(&mara, "Jonas").id];
    let answer = lane.answers[&question()].now.answer.as_ref().map(|it| it.value.clone());
    assert_eq!(answer, Some(AnswerValue::Option("level2".parse().unwrap())));
    let window = devices.open_window();
    assert!(shows(&window, "Jonas (removed)"), "they are marked on Overview");
}

#[test]
fn after_joining_both_devices_know_that_they_have_everything() {
    let folder = tempfile::tempdir().unwrap();
    block_on(async {
        let (laptop, pad, workspace) =
            create_and_join(folder.path(), JoiningPerson::NewRespondent).await;
        for node in [&laptop, &pad] {
            let mut node_state = node.watch_state();
            let all_peers_have_everything = async {
                loop {
                    let current = node_state.borrow_and_update().clone();
                    let sync = &current.workspaces[&workspace].sync;
                    if !sync.peers.is_empty() && sync.peers.values().all(|it| it.has_everything) {
                        return;
                    }
                    node_state.changed().await.unwrap();
                }
            };
            // Much shorter than the interval at which devices compare their envelopes anyway.
            let soon = std::time::Duration::from_secs(15);
            assert!(
                tokio::time::timeout(soon, all_peers_have_everything).await.is_ok(),
                "the status is never complete"
            );
        }
        join!(laptop.stop(), pad.stop());
    });
}

#[test]
fn a_role_changed_in_the_window_arrives_on_the_other_device_and_can_be_undone() {
    let devices = TwoDevices::of_two_members();
    let mut window = devices.open_window();
    go_to(&mut window, Screen::Collect);
    press(&mut window, "Show more about Jonas");
    choose_for(&mut window, "Jonas", "Change role");
    press_anywhere(&mut window, "Facilitator: ");
    press(&mut window, "Assign this role");
    wait_until(&mut window, |it| shows_text(it, "Facilitator · "));
    drop(window);
    let [_, jonas] = devices.sync();
    assert_eq!(jonas.my_role(), Some(Role::Facilitator));
    let mut window = devices.open_window();
    go_to(&mut window, Screen::Collect);
    press(&mut window, "Show more about Jonas");
    choose_for(&mut window, "Jonas", "Change role");
    press(&mut window, "Make owner…");
    assert!(shows_text(&window, "An owner can remove any member, including you."));
    press(&mut window, "Make owner");
    wait_until(&mut window, |it| shows_text(it, "Owner · "));
    window.key_press_modifiers(egui::Modifiers::COMMAND, egui::Key::Z);
    wait_until(&mut window, |it| shows_text(it, "Facilitator · "));
    drop(window);
    let [mara, jonas] = devices.sync();
    assert_eq!(jonas.my_role(), Some(Role::Facilitator));
    assert_eq!(member_named(&mara, "Jonas").role, Role::Facilitator);
}

#[test]
fn a_conflict_between_own_devices_is_resolved_for_both() {
    let devices = TwoDevices::of_one_member();
    answer_offline(&devices, LAPTOP, "level2");
    answer_offline(&devices, PAD, "level4");
    let [mara, _] = devices.sync();
    assert_eq!(mara.conflicts().len(), 1);
    let mut window = devices.open_window();
    crate::open_conflicts(&mut window);
    press_anywhere(&mut window, ": Level 2");
    wait_until(&mut window, |it| !shows_text(it, "Keep this"));
    assert!(shows_text(&window, "Not kept: Level 4"));
    drop(window);
    for workspace in devices.sync() {
        assert_eq!(workspace.conflicts(), []);
        let me: MemberId = workspace.me.unwrap();
        let lane = &workspace.reviews.values().next().unwrap().lanes[&me];
        let answer = lane.answers[&question()].now.answer.as_ref().map(|it| it.value.clone());
        assert_eq!(answer, Some(AnswerValue::Option("level2".parse().unwrap())));
    }
}

#[test]
fn unsynced_answers_of_a_revoked_device_are_named_and_can_be_given_again() {
    let devices = TwoDevices::of_one_member();
    answer_offline(&devices, PAD, "level2");
    devices.sync();
    // Only the pad has this answer when it is revoked.
    answer_offline(&devices, PAD, "level4");
    let mut window = devices.open_window();
    go_to(&mut window, Screen::Collect);
    press(&mut window, "Show more about Mara");
    press_anywhere(&mut window, "Remove Pad of Mara");
    wait_until(&mut window, |it| !shows(it, "Syncing with the other devices first"));
    press(&mut window, "Remove now");
    wait_until(&mut window, |it| !shows(it, "Remove Pad of Mara"));
    drop(window);
    // Its envelopes arrive later in a bundle.
    block_on(async {
        let pad = start_online(&devices.data_dir(PAD)).await;
        let workspace = devices.workspace;
        let bytes =
            pad.export_bundle(workspace, None, None).await.unwrap().content.to_bytes().unwrap();
        pad.stop().await;
        let laptop = start_online(&devices.data_dir(LAPTOP)).await;
        let mode = BundleImportMode::Apply;
        laptop.import_bundle(bytes, None, mode).await.unwrap();
        let snapshot = synced_workspace(&laptop);
        assert_eq!(snapshot.expired.len(), 1, "{:?}", snapshot.warnings);
        assert!(snapshot.expired[0].questions.contains(&question()));
        laptop.stop().await;
    });
    let mut window = devices.open_window();
    go_to(&mut window, Screen::Collect);
    assert!(shows(&window, "1 change of yours in “2026 H2” no longer counts"));
    press_anywhere(&mut window, "Answer again: ");
    let state = window.state().state();
    assert_eq!((state.screen, state.question.clone()), (Screen::Answer, Some(question())));
}
