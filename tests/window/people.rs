//! Tests of the page Devices and exchange: members, their devices and roles, join requests, invitations, recovery codes, and
//! the network with its sync status.

use std::sync::Arc;

use egui_kittest::{
    Harness,
    kittest::{NodeT as _, Queryable as _},
};
use muster_model::{
    control::{
        fold::{DeviceMark, MarkReason},
        op::{AuthoredOperation, DeviceCard, Role},
    },
    ids::{DeviceId, EnvelopeId, InviteId, MemberId},
    workspace::{Invite, JoinRequest, Workspace},
};
use muster_sync::{
    identity::RecoverySecret,
    node::{
        command::{DeviceAddress, NetworkMode, NewRecoveryCode, SyncSummary},
        exchanges::{ExchangeOutcome, ExchangeRecord, Transport},
        state::{NodeState, SyncState},
    },
    ticket,
    wire::DisconnectReason,
};
use muster_view::text::screen::Screen;
use muster_window::{
    app::App,
    bridge::requests::{ReplaceRecoveryCode, SyncBeforeRemoval},
};

use super::{
    SMALL_SIZES, assert_fits,
    fake_node::{self, FakeNode, NO_REQUESTS, NOW, set_own_role},
    go_to, open, open_sized, open_workspace_on, press, press_anywhere, press_key, reply, shows,
    shows_text,
    test_review::{JONAS, LI_NA, MARA, PEOPLE, person},
    type_into,
};

fn workspace() -> Workspace {
    fake_node::workspace(1, "Northwind Hospitals", &PEOPLE)
}

/// Returns a node state with `workspace`, whose sync status `change` has altered.
fn node_state(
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
    let (mut window, fake_node) = open(node_state);
    open_workspace_on(&mut window, Screen::People);
    (window, fake_node)
}

/// Returns a workspace that Tom's phone asks to join with `role`.
fn with_join_request(role: Role) -> (Workspace, DeviceId) {
    let mut workspace = workspace();
    let (id, device) = (InviteId::from_bytes([8; 32]), DeviceId::from_bytes([90; 32]));
    let invite = Invite {
        id,
        role,
        member: None,
        dimensions: Vec::new(),
        uses_left: 1,
        expires: NOW.plus_millis(86_400_000),
        auto_admit: false,
        revoked: false,
        joined: Vec::new(),
        exceeded: false,
        note: String::new(),
        by: workspace.me.unwrap(),
    };
    let card = DeviceCard {
        device,
        recipient: String::new(),
        endpoint: [90; 32],
        name: "Phone".to_owned(),
        recorder: None,
    };
    let name = "Tom Brandt".to_owned();
    let request = JoinRequest { invite: id, card, name, proof: Vec::new(), at: NOW };
    workspace.invites.insert(id, invite);
    workspace.requests.insert(device, request);
    (workspace, device)
}

#[test]
fn a_removed_device_shows_a_notice_on_every_page() {
    let node_state = node_state(workspace(), NetworkMode::Lan, |sync| {
        sync.peers.values_mut().next().unwrap().last_disconnect = Some(DisconnectReason::Removed);
    });
    let (mut window, _) = open_page(node_state);
    let notice = "reports that this device was removed from the organisation. What you write here no longer reaches others";
    for screen in [Screen::People, Screen::Answer, Screen::Collect] {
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
    let (window, _) = open_page(node_state);
    for seen in [
        "Mara Okafor (you)",
        "Owner · here",
        "Respondent · online, same network",
        "Has everything",
        "Respondent · last seen 1 hour ago",
        "Missing 3 of your changes",
        "Respondent · never seen by this device",
        "Missing 2 of your changes",
        "2 of your changes are only on this device. They are sent automatically once another device is online.",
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
    let (window, _) = open_page(node_state);
    assert!(!shows(&window, "Has everything"));
    assert_eq!(window.query_all_by_label("Sync status unknown").count(), 3);
}

#[test]
fn the_network_mode_is_changed_only_if_another_one_is_pressed() {
    let (mut window, fake_node) = open_page(node_state(workspace(), NetworkMode::Off, |_| {}));
    window.get_by_label_contains("This network: members' devices find").click_accesskit();
    window.run();
    let requested = fake_node.requested();
    assert_eq!(requested.len(), 1);
    assert!(
        requested[0].starts_with("SetMode") && requested[0].ends_with("mode: Lan }"),
        "{requested:?}"
    );
    window.get_by_label("Off: no network traffic; folders and files still work").click_accesskit();
    window.run();
    assert_eq!(fake_node.requested().len(), 1, "the current mode isn't requested");
}

#[test]
fn a_join_request_shows_its_verification_words_and_can_be_accepted_or_refused() {
    let (workspace, device) = with_join_request(Role::Respondent);
    let words = ticket::verification_words(workspace.id, &device);
    let (mut window, fake_node) = open_page(node_state(workspace, NetworkMode::Lan, |_| {}));
    assert!(shows(&window, &words));
    assert!(shows(&window, "as a respondent, invited by Mara Okafor"));
    press(&mut window, "Accept Tom Brandt");
    press(&mut window, "Refuse Tom Brandt");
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
    assert!(window.get_by_label("Accept Tom Brandt").accesskit_node().is_disabled());
    press(&mut window, "Accept Tom Brandt");
    assert_eq!(fake_node.requested(), NO_REQUESTS);
}

#[test]
fn an_invalid_address_can_not_be_dialled() {
    let (mut window, fake_node) = open_page(node_state(workspace(), NetworkMode::Lan, |_| {}));
    type_into(&mut window, "Address of another device", "tom's laptop");
    assert!(shows_text(&window, "An address looks like"));
    assert!(window.get_by_label("Connect").accesskit_node().is_disabled());
    press(&mut window, "Connect");
    assert_eq!(fake_node.requested(), NO_REQUESTS);
}

#[test]
fn a_valid_address_is_dialled() {
    let (mut window, fake_node) = open_page(node_state(workspace(), NetworkMode::Lan, |_| {}));
    let sockets = vec!["192.168.1.30:7300".parse().unwrap()];
    let address = DeviceAddress { endpoint: [7; 32], sockets, relay: None };
    type_into(&mut window, "Address of another device", &address.to_string());
    window.get_by_label("Connect").click_accesskit();
    window.run();
    let requested = fake_node.requested();
    assert!(
        requested[0].starts_with("Dial") && requested[0].contains("192.168.1.30:7300"),
        "{requested:?}"
    );
}

#[test]
fn this_devices_address_is_copied() {
    let sockets = vec!["192.168.1.20:7300".parse().unwrap()];
    let address = DeviceAddress { endpoint: [1; 32], sockets, relay: None };
    let at = address.clone();
    let node_state =
        node_state(workspace(), NetworkMode::Lan, move |sync| sync.address = Some(at.clone()));
    let (mut window, _) = open_page(node_state);
    assert!(shows(&window, &address.to_string()));
    window.get_by_label("Copy address").click_accesskit();
    window.run();
    assert!(shows(&window, "Address copied"));
}

#[test]
fn exchanges_are_listed_with_their_outcome_and_network_problems_are_shown() {
    let jonas = fake_node::device_id(1, JONAS);
    let exchange = |device, transport, received, outcome| ExchangeRecord {
        begun: NOW,
        ended: NOW,
        device,
        transport,
        sent: 1,
        received,
        outcome,
    };
    let node_state = node_state(workspace(), NetworkMode::Lan, |sync| {
        sync.network_problem = Some("the port is taken".to_owned());
        let mut exchanges = vec![
            exchange(Some(jonas), Transport::SameNetwork, 3, ExchangeOutcome::Equal),
            exchange(
                Some(jonas),
                Transport::Relay,
                0,
                ExchangeOutcome::RefusedByPeer(DisconnectReason::Full),
            ),
            exchange(None, Transport::Bundle, 9, ExchangeOutcome::Equal),
            exchange(
                Some(jonas),
                Transport::Direct,
                0,
                ExchangeOutcome::RefusedHere(DisconnectReason::Removed),
            ),
        ];
        let twenty_more = (40..60).map(|received| {
            exchange(Some(jonas), Transport::Direct, received, ExchangeOutcome::Incomplete)
        });
        exchanges.extend(twenty_more);
        sync.exchanges = Arc::new(exchanges);
    });
    let (mut window, _) = open_page(node_state);
    assert!(shows(&window, "The port is taken"));
    let complete =
        "Laptop of Jonas Weber, same network: 3 changes received, 1 sent · both are up to date";
    assert!(shows(&window, complete));
    assert!(shows(&window, "A bundle: 9 changes received, 1 sent"));
    let last = "Laptop of Jonas Weber, direct: 59 changes received, 1 sent · ended before the sync was complete";
    assert!(!shows(&window, last));
    press_anywhere(&mut window, "Show 16 more: Syncs in the last 30 days");
    assert!(shows(&window, last));
    let closed = "Laptop of Jonas Weber, direct: 0 changes received, 1 sent · this device closed the connection: the other \
                  device was removed from the organisation";
    assert!(shows(&window, closed));
}

#[test]
fn a_workspace_with_one_member_says_that_nobody_else_is_there() {
    let mut workspace = workspace();
    let me = workspace.me.unwrap();
    workspace.members.retain(|it, _| *it == me);
    let (window, _) = open_page(node_state(workspace, NetworkMode::Off, |_| {}));
    assert!(shows(&window, "There are no other devices yet."));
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
    let (mut window, _) = open_page(node_state(workspace, NetworkMode::Off, |_| {}));
    assert!(!shows(&window, &all[0]));
    press_key(&mut window, egui::Key::F4);
    for words in all {
        assert!(shows(&window, &words), "{words}");
    }
}

/// Opens the details of the member called `name`.
fn open_member(workspace: Workspace, name: &str) -> (Harness<'static, App>, FakeNode) {
    let (mut window, fake_node) = open_page(node_state(workspace, NetworkMode::Lan, |_| {}));
    press(&mut window, &format!("Show more about {name}"));
    (window, fake_node)
}

/// Returns a workspace in which the user has `role`.
fn with_role(role: Role) -> Workspace {
    let mut workspace = workspace();
    set_own_role(&mut workspace, role);
    workspace
}

#[test]
fn removing_a_member_is_confirmed_after_its_consequences_are_shown() {
    let (mut window, fake_node) = open_member(workspace(), "Jonas Weber");
    press_anywhere(&mut window, "Remove: Jonas Weber");
    for seen in [
        "Remove Jonas Weber?",
        "Jonas Weber keeps what is on their devices, which can’t be recalled. A new key protects future changes.",
        "Answers from Jonas Weber stay and count",
        "This can't be undone.",
    ] {
        assert!(shows(&window, seen), "{seen}");
    }
    press(&mut window, "Cancel");
    assert_eq!(fake_node.requested(), NO_REQUESTS);
    press_anywhere(&mut window, "Remove: Jonas Weber");
    press(&mut window, "Remove now");
    assert!(fake_node.requested()[0].contains("Remove("), "{:?}", fake_node.requested());
}

#[test]
fn a_removal_waits_for_an_exchange_and_warns_if_that_did_not_finish() {
    for is_finished in [true, false] {
        let (mut window, fake_node) = open_member(workspace(), "Jonas Weber");
        fake_node.state_mut().is_slow = true;
        press_anywhere(&mut window, "Remove: Jonas Weber");
        assert!(window.get_by_label("Remove now").accesskit_node().is_disabled());
        let reached = vec![fake_node::device_id(1, 1)];
        let summary = SyncSummary { reached, idle: is_finished, ..SyncSummary::default() };
        reply::<SyncBeforeRemoval>(&mut window, &fake_node, Ok(Some(summary)));
        assert_eq!(shows_text(&window, "What Jonas Weber wrote and neither"), !is_finished);
        press(&mut window, "Remove now");
        let requested = fake_node.requested();
        assert!(requested.len() == 2 && requested[1].contains("Remove("), "{requested:?}");
    }
}

#[test]
fn no_new_role_is_preselected() {
    let (mut window, fake_node) = open_member(workspace(), "Jonas Weber");
    press_anywhere(&mut window, "Change role: Jonas Weber");
    assert!(window.get_by_label("Assign this role").accesskit_node().is_disabled());
    press_anywhere(&mut window, "Owner: ");
    assert!(shows(&window, "An owner can remove any member, including you."));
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
    assert!(window.get_by_label("Leave: Mara Okafor").accesskit_node().is_disabled());
    assert!(shows(
        &window,
        "No owner would be left, and only the recovery code would help: make another member an owner first"
    ));
    press_anywhere(&mut window, "Change role: Mara Okafor");
    for lower_role in ["Observer: ", "Respondent: ", "Facilitator: "] {
        let choice = window.get_by_label_contains(lower_role);
        assert!(choice.accesskit_node().is_disabled(), "{lower_role}");
    }
}

#[test]
fn revoking_a_device_advises_a_sync_only_if_a_third_device_exists() {
    for (people, is_advised) in [(&PEOPLE[..2], false), (&PEOPLE[..], true)] {
        let workspace = fake_node::workspace(1, "Northwind Hospitals", people);
        let offline = |member: &muster_model::workspace::Member| {
            let peer = muster_sync::node::state::PeerDevice {
                has_current_key: true,
                member: member.id,
                online: false,
                last_seen: None,
                has_everything: false,
                lacks: 0,
                transport: None,
                last_disconnect: None,
            };
            (member.devices[0].device, peer)
        };
        let others = || workspace.members.values().filter(|it| Some(it.id) != workspace.me);
        let set_peers = |sync: &mut SyncState| sync.peers = others().map(offline).collect();
        let (mut window, _) = open_page(node_state(workspace.clone(), NetworkMode::Off, set_peers));
        press_anywhere(&mut window, "Show more about Jonas Weber");
        press_anywhere(&mut window, "Revoke Laptop of Jonas Weber");
        assert!(shows_text(&window, "already see here stays and counts"));
        assert_eq!(
            shows_text(&window, "No other device could be reached. What it wrote"),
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
        assert!(shows(&window, "Only an owner can do this"));
        for action in
            ["Remove: Jonas Weber", "Change role: Jonas Weber", "Invite again: Jonas Weber"]
        {
            assert!(window.get_by_label(action).accesskit_node().is_disabled(), "{action}");
        }
        press(&mut window, "Show more about Mara Okafor");
        press_anywhere(&mut window, "Leave: Mara Okafor");
        press(&mut window, "Leave now");
        press_anywhere(&mut window, "Revoke Laptop of Mara Okafor");
        assert!(shows(&window, "This is the device you are using"));
        press(&mut window, "Revoke now");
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
    press_anywhere(&mut window, "Invite again: Li Na");
    assert!(shows_text(&window, "returns with the same identity"));
    press(&mut window, "Create the invitation");
    let (requested, li_na) = (fake_node.requested(), Some(person(&workspace(), LI_NA)));
    let is_hers = requested[0].contains(&format!("member: {li_na:?}"));
    assert!(requested[0].starts_with("MakeTicket") && is_hers, "{requested:?}");
    assert!(shows(&window, "Preparing the invitation"));
}

fn removal_by(by: MemberId) -> AuthoredOperation {
    AuthoredOperation { op: EnvelopeId::from_bytes([9; 32]), at: NOW, by }
}

#[test]
fn a_removed_member_is_marked_and_can_be_invited_again() {
    let mut workspace = workspace();
    let (mara, jonas) = (person(&workspace, MARA), person(&workspace, JONAS));
    let member = workspace.members.get_mut(&jonas).unwrap();
    member.devices.clear();
    member.removed = Some(removal_by(mara));
    let (window, _) = open_member(workspace, "Jonas Weber (removed)");
    assert!(shows(&window, "No longer a member"));
    let seen = "Respondent · removed by Mara Okafor on 2026-11-21; their answers stay";
    assert!(shows(&window, seen));
    assert!(shows(&window, "Invite again: Jonas Weber (removed)"));
}

#[test]
fn an_invitation_by_a_removed_member_can_be_renewed() {
    let mut workspace = with_join_request(Role::Respondent).0;
    let (mara, jonas) = (person(&workspace, MARA), person(&workspace, JONAS));
    workspace.requests.clear();
    workspace.members.get_mut(&jonas).unwrap().removed = Some(removal_by(mara));
    for invite in workspace.invites.values_mut() {
        (invite.by, invite.revoked) = (jonas, true);
    }
    let (mut window, fake_node) = open_page(node_state(workspace, NetworkMode::Lan, |_| {}));
    assert!(shows(&window, "Jonas Weber (removed) created it and is no longer a member"));
    press_anywhere(&mut window, "Reactivate: ");
    assert!(shows_text(&window, "with 1 use left"));
    press(&mut window, "Reactivate now");
    assert!(fake_node.requested()[0].contains("RenewInvite("), "{:?}", fake_node.requested());
}

#[test]
fn a_valid_recovery_code_makes_the_user_an_owner() {
    let (mut window, fake_node) =
        open_page(node_state(with_role(Role::Respondent), NetworkMode::Lan, |_| {}));
    press(&mut window, "Use the recovery code");
    assert!(window.get_by_label("Become an owner").accesskit_node().is_disabled());
    type_into(&mut window, "Recovery code", "not the code");
    assert!(window.get_by_label("Become an owner").accesskit_node().is_disabled());
    press(&mut window, "Cancel");
    let code = RecoverySecret::from_bytes([7; 16]).to_text();
    press(&mut window, "Use the recovery code");
    type_into(&mut window, "Recovery code", &code);
    press(&mut window, "Become an owner");
    assert!(fake_node.requested()[0].starts_with("Recover"), "{:?}", fake_node.requested());
    let (window, _) = open_page(node_state(workspace(), NetworkMode::Lan, |_| {}));
    assert!(!shows(&window, "Use the recovery code"), "an owner needs none");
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
    assert!(shows_text(&window, "admitted the device “spare”"));
    press(&mut window, "Approve spare");
    assert!(fake_node.requested()[0].contains("ApproveDevice"), "{:?}", fake_node.requested());
}

#[test]
fn an_owner_can_replace_the_recovery_code() {
    let (mut window, fake_node) = open_page(node_state(workspace(), NetworkMode::Lan, |_| {}));
    press(&mut window, "New recovery code");
    press(&mut window, "Create a new code");
    assert!(
        fake_node.requested()[0].starts_with("ReplaceRecoveryCode"),
        "{:?}",
        fake_node.requested()
    );
    let (workspace, text) = (fake_node::workspace_id(1), "amber-falcon-seven".to_owned());
    let created = Ok(NewRecoveryCode { workspace, text });
    reply::<ReplaceRecoveryCode>(&mut window, &fake_node, created);
    assert!(shows(&window, "amber-falcon-seven"));
    for key in [egui::Key::Escape, egui::Key::Enter, egui::Key::Enter] {
        press_key(&mut window, key);
        assert!(shows(&window, "I have written it down"), "{key:?}");
    }
    assert!(["Print", "Copy", "Save as file"].iter().all(|it| shows(&window, it)));
    press(&mut window, "I have written it down");
    assert_eq!(window.state().state().screen, Screen::People);
}

#[test]
fn the_dialogs_about_people_fit_a_small_window() {
    for size in SMALL_SIZES {
        let (mut window, _) = open_sized(node_state(workspace(), NetworkMode::Lan, |_| {}), size);
        open_workspace_on(&mut window, Screen::People);
        press_anywhere(&mut window, "Show more about Jonas Weber");
        assert_fits(&window);
        for action in
            ["Change role: Jonas Weber", "Invite again: Jonas Weber", "Remove: Jonas Weber"]
        {
            press_anywhere(&mut window, action);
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
        open_workspace_on(&mut window, Screen::People);
        assert_fits(&window);
    }
}
