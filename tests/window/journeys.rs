//! Complete tasks in the window over a real node. The tests check the stored result.

use std::{path::Path, sync::Arc};

use egui_kittest::Harness;
use muster_base::ids::NodeId;
use muster_core::{
    navigation::screen::Screen, setup::create::CreateWorkspace,
    use_case::node_calls::EraseRecoveryCode,
};
use muster_model::{
    content::{agreement::Agreement, edit::Edit},
    control::{
        ReviewState,
        op::{Role, Secrecy},
    },
    snapshot::Workspace,
};
use muster_scoring::answer::{AnswerValue, judgement::Decision};
use muster_sync::node::{self, state::SafetyStep};
use muster_window::{
    app::App,
    bridge::{Call, requests::Run},
    command::Effect,
};
use muster_window_tests::{loopback_options, offline_options};

use super::{
    Unchecked, drop_file, go_to, open_with_node, press, press_anywhere, press_key, press_shortcut,
    shows_text,
    two_devices::{
        LAPTOP, PAD, TwoDevices, answer_offline, block_on, edit, member_named, question,
        start_online, sync, synced_workspace,
    },
    type_into, wait_for, wait_until,
};

/// Opens a window whose node is online, so that it can make tickets.
pub(super) fn open_online(data_dir: &Path) -> Harness<'static, App> {
    open_with_node(loopback_options(data_dir))
}

fn invite_tom(window: &mut Harness<'_, App>) {
    go_to(window, Screen::Collect);
    super::invite::enter_people(window, "Tom, Head of IT");
    press(window, "Add 1 person");
    wait_for(window, "Copy: Tom");
}

pub(super) fn open_offline(data_dir: &Path) -> Harness<'static, App> {
    open_with_node(offline_options(data_dir))
}

/// Returns the workspaces that a new start finds on the disk.
pub(super) fn stored_workspaces(data_dir: &Path) -> Vec<Workspace> {
    block_on(async {
        let node = node::start_node(offline_options(data_dir)).await.unwrap();
        let node_state = node.watch_state().borrow().clone();
        node.stop().await;
        node_state
            .workspaces
            .values()
            .map(|it| Workspace::clone(it.workspace.unredacted()))
            .collect()
    })
}

/// Creates and opens a workspace of Mara's that has no review.
pub(super) fn create_empty_workspace(window: &mut Harness<'_, App>, organisation: &str) {
    let [name, me, device] = [organisation, "Mara", "Laptop"].map(str::to_owned);
    let (call, _task) =
        Call::start(Run(Arc::new(CreateWorkspace { name, me, device, first_review: None })));
    window.state_mut().push_effect(Effect::Call(call));
    let created = |window: &Harness<'_, App>| {
        let mut all = window.state().node_state().workspaces.values();
        all.find(|it| it.workspace.name == organisation).map(|it| it.workspace.id)
    };
    wait_until(window, |it| created(it).is_some());
    let workspace = created(window).unwrap();
    window.state_mut().push_effect(Effect::Open(workspace));
    window.run();
}

/// Creates a workspace whose user has already confirmed the recovery code.
pub(super) fn create_workspace(window: &mut Harness<'_, App>, organisation: &str) {
    create_empty_workspace(window, organisation);
    let workspace = window.state().state().workspace.unwrap();
    let step = SafetyStep::Code;
    let (call, _task) = Call::start(Run(Arc::new(EraseRecoveryCode { workspace })));
    window.state_mut().push_effect(Effect::Call(call));
    wait_until(window, |it| {
        it.state().node_state().workspaces[&workspace].sync.safety.steps_taken.contains(&step)
    });
}

/// Opens a blind review in which each of `members` answers everything.
pub(super) fn open_review(window: &mut Harness<'_, App>, members: &[&str]) {
    go_to(window, Screen::NewReview);
    press(window, "Start review");
    wait_until(window, |it| it.state().state().screen != Screen::NewReview);
    let app = window.state();
    let workspace = app.state().workspace(app.node_state()).unwrap().clone();
    let review = workspace.current_review().unwrap();
    let dimensions = workspace.framework_of(review).unwrap().dimensions();
    for member in workspace.members.values().filter(|it| members.contains(&it.name.as_str())) {
        let add = dimensions.iter().map(|it| it.id.clone()).collect();
        let assign = Edit::Assign { review: review.id, member: member.id, add, remove: Vec::new() };
        window.state_mut().run_case(Unchecked(assign));
    }
    go_to(window, Screen::Collect);
    wait_until(window, is_saved);
    wait_until(window, |it| shows_text(it, "Answer: "));
}

/// Returns whether all changes are saved.
pub(super) fn is_saved(window: &Harness<'_, App>) -> bool {
    window.state().state().saving == 0
}

#[test]
fn a_new_user_opens_a_review_answers_and_invites_a_respondent() {
    let folder = tempfile::tempdir().unwrap();
    let mut window = open_online(folder.path());
    create_workspace(&mut window, "Northwind");
    open_review(&mut window, &["Mara"]);
    press(&mut window, "Start answering");
    press_key(&mut window, egui::Key::Num3);
    wait_until(&mut window, |window| {
        let node_state = window.state().node_state();
        let workspace = &node_state.workspaces.values().next().unwrap().workspace;
        let lanes = &workspace.current_review().unwrap().lanes;
        lanes.values().any(|it| !it.answers.is_empty())
    });
    invite_tom(&mut window);
    drop(window);

    let [workspace] = stored_workspaces(folder.path()).try_into().unwrap();
    assert_eq!(workspace.name, "Northwind");
    let review = workspace.current_review().unwrap();
    assert!(review.title.ends_with(" H1") || review.title.ends_with(" H2"), "{}", review.title);
    assert_eq!(review.state, ReviewState::Open);
    assert_eq!(review.secrecy, Secrecy::Blind);
    let lane = &review.lanes[&workspace.me.unwrap()];
    assert_eq!(lane.answers.len(), 1, "the answer is on the disk");
    let invites: Vec<_> =
        workspace.invites.values().map(|it| (it.role, it.name.as_str())).collect();
    assert_eq!(invites, [(Role::Respondent, "Tom")]);
}

#[test]
fn ten_questions_are_answered_by_keyboard_and_submitted() {
    let devices = TwoDevices::of_two_members();
    let data_dir = devices.data_dir(PAD);
    let review = {
        let [workspace] = stored_workspaces(&data_dir).try_into().unwrap();
        *workspace.reviews.keys().next().unwrap()
    };
    block_on(async {
        let laptop = start_online(&devices.data_dir(LAPTOP)).await;
        let snapshot = synced_workspace(&laptop);
        let all: Vec<NodeId> = ["staffing", "leadership"].map(|it| it.parse().unwrap()).into();
        let member = member_named(&snapshot, "Jonas").id;
        edit(
            &laptop,
            devices.workspace,
            Edit::Assign { review, member, add: all, remove: Vec::new() },
        )
        .await;
        laptop.stop().await;
    });
    devices.sync();
    let mut window = open_offline(&data_dir);
    window.state_mut().state_mut().open(devices.workspace);
    window.run();
    for count in 0..10 {
        let key = if count % 2 == 0 { egui::Key::Num2 } else { egui::Key::Num3 };
        press_key(&mut window, key);
        press_key(&mut window, egui::Key::Enter);
    }
    wait_until(&mut window, is_saved);
    super::answer::end_answering(&mut window);
    wait_until(&mut window, is_saved);
    drop(window);

    let [workspace] = stored_workspaces(&data_dir).try_into().unwrap();
    let review = workspace.current_review().unwrap();
    let lane = &review.lanes[&workspace.me.unwrap()];
    assert!(lane.submitted.is_some());
    let values = lane.answers.values().filter_map(|it| it.now.answer.as_ref()).map(|it| &it.value);
    let levels = values.filter(|it| matches!(it, AnswerValue::Option(_))).count();
    // Some of the first ten questions may have no levels. There, the digit is typed as text.
    assert!(levels >= 8, "{levels} of ten digits were levels");
}

#[test]
fn revealed_answers_are_compared_and_agreed_on_with_dissent() {
    let devices = TwoDevices::of_two_members();
    answer_offline(&devices, LAPTOP, "level2");
    answer_offline(&devices, PAD, "level4");
    devices.sync();
    let data_dir = devices.data_dir(LAPTOP);
    let mut window = open_offline(&data_dir);
    window.state_mut().state_mut().open(devices.workspace);
    window.run();
    press(&mut window, "End collecting");
    press(&mut window, "End now");
    wait_until(&mut window, |it| it.state().state().screen == Screen::Discuss);
    go_to(&mut window, Screen::Collect);
    press(&mut window, "Discuss 46 questions");
    super::discuss::go_to_last(&mut window);
    // Level 2, against one of two people.
    window.key_press(egui::Key::Num2);
    window.run();
    press_anywhere(&mut window, "Jonas disagrees");
    type_into(&mut window, "In the words of Jonas", "The new rota works");
    type_into(&mut window, "Reason", "It has not been through a winter.");
    press_anywhere(&mut window, "Agree on level 2");
    wait_until(&mut window, |it| {
        let node_state = it.state().node_state();
        let workspace = &node_state.workspaces[&devices.workspace].workspace;
        !workspace.current_review().unwrap().dossier.agreed.is_empty()
    });
    go_to(&mut window, Screen::Collect);
    wait_for(&mut window, "Discuss 45 questions");
    drop(window);

    let [workspace] = stored_workspaces(&data_dir).try_into().unwrap();
    let review = workspace.current_review().unwrap();
    assert_eq!(review.state, ReviewState::Revealed);
    let (agreed, by, _) = &review.dossier.agreed[&question()][0];
    assert_eq!(agreed.value, Some(AnswerValue::Option("level2".parse().unwrap())));
    assert_eq!(agreed.decision, Decision::Facilitator);
    assert_eq!(agreed.reason, "It has not been through a winter.");
    let jonas = member_named(&workspace, "Jonas").id;
    assert_eq!(agreed.dissent, [(jonas, "The new rota works".to_owned())]);
    assert_eq!(*by, workspace.me);
}

/// Returns the devices of Mara and Jonas, who both may record agreed answers, in a revealed review.
fn two_facilitators() -> TwoDevices {
    let devices = TwoDevices::of_two_members();
    answer_offline(&devices, LAPTOP, "level2");
    answer_offline(&devices, PAD, "level4");
    devices.sync();
    block_on(async {
        let laptop = start_online(&devices.data_dir(LAPTOP)).await;
        let snapshot = synced_workspace(&laptop);
        let member = member_named(&snapshot, "Jonas").id;
        let role = Role::Facilitator;
        edit(&laptop, devices.workspace, Edit::SetRole { member, role }).await;
        edit(&laptop, devices.workspace, Edit::Reveal(*snapshot.reviews.keys().next().unwrap()))
            .await;
        laptop.stop().await;
    });
    devices.sync();
    devices
}

/// Records an agreed answer on `device`, without a network.
fn record_agreement_offline(devices: &TwoDevices, device: &str, level: &str, reason: &str) {
    block_on(async {
        let node = node::start_node(offline_options(&devices.data_dir(device))).await.unwrap();
        let review = *synced_workspace(&node).reviews.keys().next().unwrap();
        let agreement = Agreement {
            value: Some(AnswerValue::Option(level.parse().unwrap())),
            decision: Decision::Facilitator,
            reason: reason.to_owned(),
            dissent: Vec::new(),
            based_on: Vec::new(),
        };
        let agreed = vec![(question(), Some(agreement))];
        edit(&node, devices.workspace, Edit::Agree { review, agreed }).await;
        node.stop().await;
    });
}

#[test]
fn a_conflict_between_agreed_answers_is_resolved_in_the_window_for_both_devices() {
    let devices = two_facilitators();
    record_agreement_offline(&devices, LAPTOP, "level2", "as the plants see it");
    record_agreement_offline(&devices, PAD, "level4", "as the offices see it");
    let [mara, _] = devices.sync();
    assert_eq!(mara.conflicts().len(), 1);
    let mut window = open_offline(&devices.data_dir(LAPTOP));
    window.state_mut().state_mut().open(devices.workspace);
    window.run();
    crate::open_conflicts(&mut window);
    for reason in ["“as the plants see it”", "“as the offices see it”"] {
        assert!(shows_text(&window, reason), "{reason} is there to read");
    }
    press_anywhere(&mut window, ": Level 4");
    wait_until(&mut window, |it| !shows_text(it, "Keep this"));
    assert!(shows_text(&window, "Not kept: Level 2"));
    drop(window);
    for workspace in devices.sync() {
        assert_eq!(workspace.conflicts(), []);
        let review = workspace.reviews.values().next().unwrap();
        let [(agreed, _, _)] = review.dossier.agreed[&question()].as_slice() else {
            panic!("there is one agreed answer")
        };
        assert_eq!(agreed.value, Some(AnswerValue::Option("level4".parse().unwrap())));
        assert_eq!(agreed.reason, "as the offices see it");
    }
}

#[test]
fn a_bundle_carries_answers_from_one_window_to_the_other() {
    let devices = TwoDevices::of_two_members();
    answer_offline(&devices, PAD, "level4");
    let path = devices.folder.path().join("from-jonas.bundle");
    block_on(async {
        let node = node::start_node(offline_options(&devices.data_dir(PAD))).await.unwrap();
        let bytes = node
            .export_bundle(devices.workspace, None, None)
            .await
            .unwrap()
            .content
            .to_bytes()
            .unwrap();
        muster_window::files::write_file(&path, &bytes).unwrap();
        node.stop().await;
    });
    let data_dir = devices.data_dir(LAPTOP);
    let mut window = open_offline(&data_dir);
    window.state_mut().state_mut().open(devices.workspace);
    window.run();
    let answers_of_jonas = |workspace: &Workspace| {
        let lane = &workspace.current_review().unwrap().lanes[&member_named(workspace, "Jonas").id];
        lane.answers.len()
    };
    assert_eq!(answers_of_jonas(&shown_workspace(&window, &devices)), 0);
    drop_file(&mut window, &path);
    wait_for(&mut window, "The file was imported");
    drop(window);
    let [workspace] = stored_workspaces(&data_dir).try_into().unwrap();
    assert_eq!(answers_of_jonas(&workspace), 1);
}

fn shown_workspace(window: &Harness<'_, App>, devices: &TwoDevices) -> Workspace {
    Workspace::clone(
        window.state().node_state().workspaces[&devices.workspace].workspace.unredacted(),
    )
}

#[test]
fn changes_in_one_workspace_do_not_affect_another() {
    let folder = tempfile::tempdir().unwrap();
    let mut window = open_online(folder.path());
    create_workspace(&mut window, "Northwind");
    go_to(&mut window, Screen::Welcome);
    create_workspace(&mut window, "Harbour");
    let open_workspace = |window: &Harness<'_, App>| {
        let app = window.state();
        app.state().workspace(app.node_state()).map(|it| it.name.clone())
    };
    assert_eq!(
        open_workspace(&window).as_deref(),
        Some("Harbour"),
        "the form was cleared in between"
    );
    press_shortcut(&mut window, egui::Modifiers::ALT, egui::Key::Num9);
    press_anywhere(&mut window, "Open Northwind");
    assert_eq!(open_workspace(&window).as_deref(), Some("Northwind"));
    invite_tom(&mut window);
    drop(window);

    let mut invites: Vec<(String, usize)> = stored_workspaces(folder.path())
        .into_iter()
        .map(|it| (it.name, it.invites.len()))
        .collect();
    invites.sort();
    assert_eq!(invites, [("Harbour".to_owned(), 0), ("Northwind".to_owned(), 1)]);
}

#[test]
fn both_windows_show_the_same_fingerprint_after_the_reveal() {
    let devices = TwoDevices::of_two_members();
    answer_offline(&devices, LAPTOP, "level2");
    answer_offline(&devices, PAD, "level4");
    let codes = block_on(async {
        let laptop = start_online(&devices.data_dir(LAPTOP)).await;
        let pad = start_online(&devices.data_dir(PAD)).await;
        let review = *synced_workspace(&laptop).reviews.keys().next().unwrap();
        sync(&pad, &laptop, devices.workspace).await;
        edit(&laptop, devices.workspace, Edit::Reveal(review)).await;
        sync(&pad, &laptop, devices.workspace).await;
        let code = |it: &Workspace| it.current_review().unwrap().fingerprint.clone();
        let codes = [code(&synced_workspace(&laptop)), code(&synced_workspace(&pad))];
        laptop.stop().await;
        pad.stop().await;
        codes
    });
    assert_eq!(codes[0], codes[1]);
    for (device, code) in [LAPTOP, PAD].into_iter().zip(&codes) {
        let mut window = open_offline(&devices.data_dir(device));
        window.state_mut().state_mut().open(devices.workspace);
        go_to(&mut window, Screen::Result);
        super::show_detail(&mut window, "Signatures");
        assert!(shows_text(&window, code), "{device} shows {code}");
    }
}
