//! Tests of the rows on Collect: members with their devices and roles, join requests and
//! invitations.

use std::sync::Arc;

use egui_kittest::{
    Harness,
    kittest::{NodeT as _, Queryable as _},
};
use muster_base::ids::{DeviceId, EnvelopeId, InviteId, MemberId};
use muster_core::navigation::screen::Screen;
use muster_model::{
    control::{
        Invite, JoinRequest,
        fold::{DeviceMark, MarkReason},
        op::{AuthoredOperation, DeviceCard, Role, Secrecy},
    },
    snapshot::Workspace,
};
use muster_sync::{
    format::{
        address::{DeviceAddress, NetworkMode},
        ticket,
    },
    node::{
        command::SyncSummary,
        state::{NodeState, SyncState},
    },
    transport::{engine::wire::DisconnectReason, net::Transport},
};
use muster_window::{app::App, bridge::requests::SyncBeforeRemoval};

use super::{
    SMALL_SIZES, assert_fits, choose_for,
    fake_node::{self, FakeNode, NO_REQUESTS, NOW, set_own_role},
    go_to,
    guests::with_guest,
    open_on, open_sized, open_workspace_on, press, press_anywhere, press_key, reply, shows,
    shows_text, tab_to,
    test_review::{JONAS, LI_NA, MARA, PEOPLE, person},
};

pub(super) fn workspace() -> Workspace {
    fake_node::workspace(1, "Northwind Hospitals", &PEOPLE)
}

/// Returns a node state with `workspace`, whose sync status `change` has altered.
pub(super) fn node_state(
    workspace: Workspace,
    mode: NetworkMode,
    change: impl Fn(&mut SyncState),
) -> NodeState {
    let mut node_state = fake_node::node_state(vec![(workspace, mode)]);
    for synced_workspace in node_state.workspaces.values_mut() {
        change(&mut Arc::make_mut(synced_workspace).sync);
    }
    node_state
}

fn open_page(node_state: NodeState) -> (Harness<'static, App>, FakeNode) {
    open_on(Screen::Collect, node_state)
}

fn open_unfolded(node_state: NodeState) -> Harness<'static, App> {
    let (mut window, _) = open_page(node_state);
    for name in PEOPLE {
        press_anywhere(&mut window, &format!("Show more about {name}"));
    }
    window
}

/// Returns the reason why the control called `name` is disabled.
fn why_disabled(window: &Harness<'_, App>, name: &str) -> String {
    let control = window.get_by_label(name);
    assert!(control.accesskit_node().is_disabled(), "{name}");
    control.accesskit_node().description().unwrap()
}

/// Returns a workspace that Tom's phone asks to join with `role`.
pub(super) fn with_join_request(role: Role) -> (Workspace, DeviceId) {
    let mut workspace = workspace();
    let device = add_join_request(&mut workspace, role);
    (workspace, device)
}

/// Adds an invitation with `role` for Tom, and the request of his phone to join.
pub(super) fn add_join_request(workspace: &mut Workspace, role: Role) -> DeviceId {
    let id = InviteId::from_bytes([8; 32]);
    let device = DeviceId::from_bytes([90; 32]);
    let invite = Invite {
        role,
        expires: NOW.plus_millis(86_400_000),
        name: "Tom Brandt".to_owned(),
        ..super::invite::invite(workspace, id)
    };
    let card = DeviceCard {
        device,
        recipient: String::new(),
        endpoint: [90; 32],
        name: "Phone".to_owned(),
        recorder: None,
    };
    let name = "Tom Brandt".to_owned();
    let request = JoinRequest {
        invite: id,
        card,
        name,
        proof: Vec::new(),
        at: NOW,
        reason: muster_model::control::WaitReason::HigherRole,
    };
    workspace.invites.insert(id, invite);
    workspace.requests.insert(device, request);
    device
}

#[test]
fn a_removed_device_shows_a_notice_on_every_page() {
    let node_state = node_state(workspace(), NetworkMode::Lan, |sync| {
        sync.peers.values_mut().next().unwrap().last_disconnect = Some(DisconnectReason::Removed);
    });
    let (mut window, _) = open_page(node_state);
    let notice = "reports that this device was removed from the organisation. What you write here no longer reaches others";
    for screen in [Screen::Answer, Screen::Collect] {
        go_to(&mut window, screen);
        assert!(shows_text(&window, notice), "{screen:?}");
    }
}

#[test]
fn each_member_is_listed_with_the_sync_status_of_their_devices() {
    // Jonas is online, Li Na was seen an hour ago, and Priya was never connected.
    let node_state = node_state(workspace(), NetworkMode::Lan, |sync| {
        for peer in sync.peers.values_mut().filter(|it| it.online) {
            peer.transport = Some(Transport::SameNetwork);
        }
        for peer in sync.peers.values_mut().filter(|it| !it.online && it.last_seen.is_some()) {
            peer.lacks = 3;
        }
    });
    let window = open_unfolded(node_state);
    for seen in [
        "you",
        "Owner · here",
        "Respondent · online, same network",
        "Has everything",
        "Respondent · last seen 1 hour ago",
        "Missing 3 of your changes",
        "Respondent · never seen by this device",
        "Missing 2 of your changes",
    ] {
        assert!(shows(&window, seen), "{seen}");
    }
}

#[test]
fn connected_devices_with_unknown_progress_are_not_shown_as_up_to_date() {
    let node_state = node_state(workspace(), NetworkMode::Lan, |sync| {
        sync.only_here = 0;
        for peer in sync.peers.values_mut() {
            peer.online = true;
            peer.has_everything = false;
            peer.lacks = 0;
        }
    });
    let window = open_unfolded(node_state);
    assert!(!shows(&window, "Has everything"));
    assert_eq!(window.query_all_by_label("Sync status unknown").count(), 3);
}

#[test]
fn a_join_request_shows_its_verification_words_and_can_be_accepted_or_refused() {
    let (workspace, device) = with_join_request(Role::Facilitator);
    let words = ticket::verification_words(workspace.id, &device);
    let (mut window, fake_node) = open_page(node_state(workspace, NetworkMode::Lan, |_| {}));
    assert!(shows(&window, &words));
    assert!(shows(&window, "Asks to join as a facilitator."));
    press(&mut window, "Accept: Tom Brandt");
    press(&mut window, "Decline: Tom Brandt");
    let requested = fake_node.requested();
    assert!(requested[0].ends_with(&format!("Accept({device:?}) }}")), "{requested:?}");
    assert!(requested[1].ends_with(&format!("Refuse({device:?}) }}")), "{requested:?}");
}

#[test]
fn a_facilitator_can_not_admit_an_owner() {
    let (mut workspace, _) = with_join_request(Role::Owner);
    set_own_role(&mut workspace, Role::Facilitator);
    let (mut window, fake_node) = open_page(node_state(workspace, NetworkMode::Lan, |_| {}));
    assert!(shows(&window, "Only an owner can decide this"));
    assert!(window.get_by_label("Accept: Tom Brandt").accesskit_node().is_disabled());
    press(&mut window, "Accept: Tom Brandt");
    assert_eq!(fake_node.requested(), NO_REQUESTS);
}

#[test]
fn the_details_list_the_verification_words_of_every_device() {
    let workspace = workspace();
    let all: Vec<String> = workspace
        .members
        .values()
        .flat_map(|it| &it.devices)
        .map(|it| ticket::verification_words(workspace.id, &it.device))
        .collect();
    let node_state = node_state(workspace, NetworkMode::Off, |_| {});
    assert!(!shows_text(&open_page(node_state.clone()).0, &all[0]));
    let window = open_unfolded(node_state);
    for words in all {
        assert!(shows_text(&window, &words), "{words}");
    }
    assert_eq!(window.query_all_by_label_contains("Your issuer code is").count(), 1);
}

/// Opens the details of the member called `name`.
fn open_member(workspace: Workspace, name: &str) -> (Harness<'static, App>, FakeNode) {
    let (mut window, fake_node) = open_page(node_state(workspace, NetworkMode::Lan, |_| {}));
    press(&mut window, &format!("Show more about {name}"));
    (window, fake_node)
}

/// Returns a workspace in which the user has `role`.
pub(super) fn with_role(role: Role) -> Workspace {
    let mut workspace = workspace();
    set_own_role(&mut workspace, role);
    workspace
}

#[test]
fn removing_a_member_is_confirmed_after_its_consequences_are_shown() {
    let (mut window, fake_node) = open_member(workspace(), "Jonas Weber");
    choose_for(&mut window, "Jonas Weber", "Remove");
    press(&mut window, "Details");
    for seen in [
        "Remove Jonas Weber?",
        "Jonas Weber will be removed",
        "Jonas Weber keeps what is on their devices, which can’t be recalled. A new key protects future changes.",
        "Answers from Jonas Weber stay and count",
    ] {
        assert!(shows_text(&window, seen), "{seen}");
    }
    press(&mut window, "Cancel");
    assert_eq!(fake_node.requested(), NO_REQUESTS);
    choose_for(&mut window, "Jonas Weber", "Remove");
    press(&mut window, "Remove Jonas Weber");
    assert!(fake_node.requested()[0].contains("Remove("), "{:?}", fake_node.requested());
}

#[test]
fn a_removal_waits_for_an_exchange_and_warns_if_that_did_not_finish() {
    for is_finished in [true, false] {
        let (mut window, fake_node) = open_member(workspace(), "Jonas Weber");
        fake_node.state_mut().is_slow = true;
        choose_for(&mut window, "Jonas Weber", "Remove");
        assert!(window.get_by_label("Remove Jonas Weber").accesskit_node().is_disabled());
        let place = window.get_by_label("Remove Jonas Weber").rect();
        let reached = vec![fake_node::device_id(1, 1)];
        let summary = SyncSummary { reached, idle: is_finished, ..SyncSummary::default() };
        reply::<SyncBeforeRemoval>(&mut window, &fake_node, Ok(Some(summary)));
        assert_eq!(window.get_by_label("Remove Jonas Weber").rect(), place);
        assert_eq!(shows(&window, "Changes that aren't synced may not count"), !is_finished);
        press(&mut window, "Details");
        assert_eq!(shows_text(&window, "Unsynced changes by Jonas Weber"), !is_finished);
        press(&mut window, "Remove Jonas Weber");
        let requested = fake_node.requested();
        assert!(requested.len() == 2 && requested[1].contains("Remove("), "{requested:?}");
    }
}

#[test]
fn no_new_role_is_preselected() {
    let (mut window, fake_node) = open_member(workspace(), "Jonas Weber");
    choose_for(&mut window, "Jonas Weber", "Change role");
    assert!(window.get_by_label("Assign this role").accesskit_node().is_disabled());
    let current_role = window.get_by_label_contains("Respondent: ");
    assert!(current_role.accesskit_node().is_disabled(), "the current role can't be chosen");
    press_anywhere(&mut window, "Observer: ");
    press(&mut window, "Assign this role");
    let requested = fake_node.requested();
    assert!(requested[0].contains("SetRole") && requested[0].contains("Observer"), "{requested:?}");
}

#[test]
fn the_only_owner_can_neither_leave_nor_step_down() {
    let (mut window, _) = open_member(workspace(), "Mara Okafor");
    press(&mut window, "More for Mara Okafor");
    assert_eq!(
        why_disabled(&window, "Leave"),
        "No owner would be left, and only the recovery code would help: make another member an owner first"
    );
    press(&mut window, "Change role");
    for lower_role in ["Observer: ", "Respondent: ", "Facilitator: "] {
        let choice = window.get_by_label_contains(lower_role);
        assert!(choice.accesskit_node().is_disabled(), "{lower_role}");
    }
}

#[test]
fn an_owner_is_warned_against_leaving_before_the_successor_has_the_handover() {
    for (online, lacks, is_warned) in [(false, 1, true), (true, 1, false), (false, 0, false)] {
        let mut workspace = workspace();
        let jonas = person(&workspace, JONAS);
        workspace.members.get_mut(&jonas).unwrap().role = Role::Owner;
        let (mut window, _) = open_page(node_state(workspace, NetworkMode::Lan, |sync| {
            let peer = sync.peers.values_mut().find(|it| it.member == jonas).unwrap();
            peer.online = online;
            peer.lacks = lacks;
        }));
        choose_for(&mut window, "Mara Okafor", "Leave");
        assert_eq!(shows_text(&window, "Jonas Weber may not have your latest changes"), is_warned);
        assert_eq!(shows(&window, "Leave and save a file…"), is_warned);
    }
}

#[test]
fn revoking_a_device_advises_a_sync_only_if_a_third_device_exists() {
    for (people, is_advised) in [(&PEOPLE[..2], false), (&PEOPLE[..], true)] {
        let workspace = fake_node::workspace(1, "Northwind Hospitals", people);
        let offline = |member: &muster_model::control::Member| {
            (member.devices[0].device, fake_node::offline_peer(member.id))
        };
        let others = || workspace.members.values().filter(|it| Some(it.id) != workspace.me);
        let set_peers = |sync: &mut SyncState| sync.peers = others().map(offline).collect();
        let (mut window, _) = open_page(node_state(workspace.clone(), NetworkMode::Off, set_peers));
        press_anywhere(&mut window, "Show more about Jonas Weber");
        press_anywhere(&mut window, "Remove Laptop of Jonas Weber");
        press(&mut window, "Details");
        assert!(shows_text(&window, "received from it still count"));
        assert_eq!(
            shows_text(&window, "No other device could be reached. Its unsynced changes"),
            is_advised
        );
    }
}

#[test]
fn members_who_are_not_owners_can_only_leave_and_revoke_their_own_devices() {
    for role in [Role::Facilitator, Role::Respondent, Role::Observer] {
        let mut workspace = with_role(role);
        let jonas = person(&workspace, JONAS);
        workspace.members.get_mut(&jonas).unwrap().role = Role::Owner;
        let (mut window, fake_node) = open_member(workspace, "Jonas Weber");
        press(&mut window, "More for Jonas Weber");
        for action in
            ["Remove", "Change role", "Invite a new computer", "Remove Laptop of Jonas Weber"]
        {
            assert_eq!(why_disabled(&window, action), "Only an owner can do this");
        }
        press_key(&mut window, egui::Key::Escape);
        press(&mut window, "Show more about Mara Okafor");
        choose_for(&mut window, "Mara Okafor", "Leave");
        press(&mut window, "Leave now");
        press_anywhere(&mut window, "Remove Laptop of Mara Okafor");
        assert!(shows(&window, "This is the device you are using"));
        press(&mut window, "Remove now");
        let requested = fake_node.requested();
        assert!(
            requested[0].contains("Remove(") && requested[1].contains("RevokeDevice("),
            "{requested:?}"
        );
    }
}

#[test]
fn a_member_without_devices_is_invited_back_with_the_same_identity() {
    let (mut window, fake_node) = open_member(workspace(), "Li Na");
    choose_for(&mut window, "Li Na", "Invite a new computer");
    assert!(shows_text(&window, "keeps their earlier answers"));
    press(&mut window, "Create the invitation");
    let requested = fake_node.requested();
    let li_na = Some(person(&workspace(), LI_NA));
    let is_hers = requested[0].contains(&format!("member: {li_na:?}"));
    assert!(requested[0].starts_with("MakeTicket") && is_hers, "{requested:?}");
    assert!(shows(&window, "Preparing the invitation"));
}

pub(super) fn removal_by(by: MemberId) -> AuthoredOperation {
    AuthoredOperation { op: EnvelopeId::from_bytes([9; 32]), at: NOW, by }
}

#[test]
fn a_removed_member_is_marked_and_can_be_invited_again() {
    let mut workspace = workspace();
    let mara = person(&workspace, MARA);
    let jonas = person(&workspace, JONAS);
    let member = workspace.members.get_mut(&jonas).unwrap();
    member.devices.clear();
    member.removed = Some(removal_by(mara));
    let (mut window, _) = open_page(node_state(workspace, NetworkMode::Lan, |_| {}));
    press(&mut window, "Removed or withdrawn (1)");
    press(&mut window, "Show more about Jonas Weber (removed)");
    assert!(shows(&window, "No longer a member"));
    let seen = "Respondent · removed by Mara Okafor on 21 November 2026";
    assert!(shows(&window, seen));
    choose_for(&mut window, "Jonas Weber (removed)", "Invite again");
    assert!(shows(&window, "Create the invitation"));
}

#[test]
fn an_invitation_by_a_removed_member_can_be_made_again() {
    let mut workspace = with_join_request(Role::Respondent).0;
    let mara = person(&workspace, MARA);
    let jonas = person(&workspace, JONAS);
    workspace.requests.clear();
    workspace.members.get_mut(&jonas).unwrap().removed = Some(removal_by(mara));
    for invite in workspace.invites.values_mut() {
        invite.by = jonas;
        invite.revoked = true;
    }
    let (mut window, fake_node) = open_page(node_state(workspace, NetworkMode::Lan, |_| {}));
    press(&mut window, "Removed or withdrawn (2)");
    assert!(shows(&window, "Jonas Weber (removed) created it and is no longer a member"));
    press_anywhere(&mut window, "Invite again: Tom Brandt");
    assert!(fake_node.requested()[0].contains("MakeTickets"), "{:?}", fake_node.requested());
}

#[test]
fn an_invitation_that_was_used_under_another_name_is_not_listed_as_withdrawn() {
    let (mut workspace, device) = with_join_request(Role::Respondent);
    workspace.requests.clear();
    for invite in workspace.invites.values_mut() {
        let op = EnvelopeId::from_bytes([9; 32]);
        invite.joined.push((device, AuthoredOperation { op, at: NOW, by: invite.by }));
        invite.revoked = true;
    }
    let (window, _) = open_page(node_state(workspace, NetworkMode::Lan, |_| {}));
    assert!(shows_text(&window, "Jonas Weber") && !shows_text(&window, "Removed or withdrawn"));
}

#[test]
fn a_device_that_another_member_admitted_for_the_user_is_offered_for_approval() {
    let mut workspace = workspace();
    let me = workspace.me.unwrap();
    let other = *workspace.members.keys().find(|it| **it != me).unwrap();
    let card = fake_node::identity().device_card("spare");
    workspace
        .marks
        .insert(card.device, DeviceMark::new(me, &card, MarkReason::AdmittedBy(other), NOW));
    let (mut window, fake_node) = open_page(node_state(workspace, NetworkMode::Lan, |_| {}));
    assert!(shows_text(&window, "added the device “spare”"));
    assert!(shows(&window, "Status: Check a new device"));
    press(&mut window, "Approve: spare");
    assert!(fake_node.requested()[0].contains("ApproveDevice"), "{:?}", fake_node.requested());
}

#[test]
fn a_members_new_computer_raises_the_question_whether_the_old_one_is_gone() {
    for (answer, asks_to_remove) in [("It's gone", true), ("Still in use", false)] {
        let mut workspace = workspace();
        let (mut window, fake_node) =
            open_page(node_state(workspace.clone(), NetworkMode::Lan, |_| {}));
        let me = workspace.me.unwrap();
        let other = workspace.members.values_mut().find(|it| it.id != me && !it.guest).unwrap();
        let old = other.devices[0].device;
        let card = fake_node::identity().device_card("new");
        let mark = DeviceMark::new(other.id, &card, MarkReason::AdmittedBy(me), NOW);
        workspace.marks.insert(card.device, mark);
        other.devices.push(card);
        workspace.news.unsent.insert(old, [].into());
        fake_node.set_node_state(node_state(workspace, NetworkMode::Lan, |_| {}));
        window.run();
        press(&mut window, answer);
        assert!(!shows_text(&window, "earlier computer"));
        assert_eq!(shows(&window, "Remove now"), asks_to_remove);
        assert_eq!(shows_text(&window, "has answers that weren't sent"), asks_to_remove);
    }
}

#[test]
fn the_dialogs_about_people_fit_a_small_window() {
    for size in SMALL_SIZES {
        let (mut window, _) = open_sized(node_state(workspace(), NetworkMode::Lan, |_| {}), size);
        open_workspace_on(&mut window, Screen::Collect);
        press_anywhere(&mut window, "Show more about Jonas Weber");
        assert_fits(&window);
        for action in ["Change role", "Invite a new computer", "Remove"] {
            choose_for(&mut window, "Jonas Weber", action);
            assert_fits(&window);
            let cancel = window.get_by_label("Cancel").rect();
            assert!(cancel.bottom() <= window.ctx.content_rect().height(), "{action}: {cancel:?}");
            press(&mut window, "Cancel");
        }
    }
}

#[test]
fn people_fit_a_small_window() {
    for size in SMALL_SIZES {
        let (workspace, _) = with_join_request(Role::Respondent);
        let sockets = vec!["192.168.1.20:7300".parse().unwrap()];
        let address = DeviceAddress { endpoint: [1; 32], sockets, relay: None };
        let node_state = node_state(workspace, NetworkMode::Lan, move |sync| {
            sync.address = Some(address.clone());
        });
        let (mut window, _) = open_sized(node_state, size);
        open_workspace_on(&mut window, Screen::Collect);
        assert_fits(&window);
        super::open_sync_details(&mut window);
        assert_fits(&window);
    }
}

#[test]
fn a_member_is_removed_by_keyboard() {
    let (mut window, fake_node) = open_page(node_state(workspace(), NetworkMode::Lan, |_| {}));
    for control in ["Show more about Li Na", "More for Li Na", "Remove", "Remove Li Na"] {
        tab_to(&mut window, control);
        press_key(&mut window, egui::Key::Enter);
    }
    assert!(fake_node.requested()[0].contains("Remove("), "{:?}", fake_node.requested());
}

#[test]
fn a_respondent_reaches_their_devices_from_the_questions() {
    let (mut window, _) =
        open_page(node_state(with_role(Role::Respondent), NetworkMode::Lan, |_| {}));
    go_to(&mut window, Screen::Answer);
    press(&mut window, "Organisation menu");
    press(&mut window, "People and devices");
    assert!(
        shows(&window, "Remove Laptop of Mara Okafor") && shows(&window, "Add my other device")
    );
}

#[test]
fn a_guest_with_a_valid_invitation_is_left_out_of_the_request_to_all() {
    for revoked in [false, true] {
        let mut test_review = with_guest(Secrecy::Open);
        let member = Some(person(&test_review.workspace, JONAS));
        let (id, invite) = with_join_request(Role::Respondent).0.invites.pop_first().unwrap();
        test_review.workspace.invites.insert(id, Invite { member, revoked, ..invite });
        let (mut window, _) = open_page(test_review.node_state());
        assert_eq!(shows(&window, "Interview: Jonas Weber"), revoked);
        if revoked {
            press(&mut window, "More for Jonas Weber");
            press(&mut window, "Email");
        }
        assert_eq!(shows_text(&window, "Invited · valid until"), !revoked);
        assert_eq!(shows(&window, "Ask 1 person"), revoked);
    }
}

#[test]
fn a_join_request_tells_the_first_device_of_a_guest_from_a_further_one() {
    for (is_guest, sentence) in
        [(true, "Asks to answer in Muster."), (false, "Asks to add a device.")]
    {
        let (mut workspace, _) = with_join_request(Role::Respondent);
        let jonas = person(&workspace, JONAS);
        workspace.members.get_mut(&jonas).unwrap().guest = is_guest;
        workspace.invites.values_mut().next().unwrap().member = Some(jonas);
        let (window, _) = open_page(node_state(workspace, NetworkMode::Lan, |_| {}));
        assert!(shows_text(&window, sentence));
    }
}
