//! Tests of inviting people and devices: the terms of an invitation, its text, and its row on
//! Collect.

use std::sync::Arc;

use egui_kittest::{
    Harness,
    kittest::{NodeT as _, Queryable as _},
};
use muster_base::ids::InviteId;
use muster_core::{navigation::screen::Screen, people::tickets::MakeTickets};
use muster_model::{
    control::{
        Invite, ReviewState,
        op::{Role, Secrecy},
    },
    snapshot::Workspace,
};
use muster_sync::{
    format::{
        address::{DeviceAddress, NetworkMode},
        ticket::{Ticket, TicketHeading},
    },
    node::{
        command::CommandError,
        state::{Handouts, NodeState},
    },
};
use muster_window::{app::App, bridge::requests::Run, task::window_advice};

use super::{
    SMALL_SIZES, assert_fits,
    fake_node::{self, FakeNode, NOW, set_own_role},
    open_on, open_sized, open_workspace_on, press, press_anywhere, press_key, reply, shows,
    shows_text, tab_to,
    test_review::TestReview,
    type_into,
};

/// Returns a node state with the network on and an address for this device.
fn online(workspace: Workspace) -> NodeState {
    let mut node_state = fake_node::node_state(vec![(workspace, NetworkMode::Lan)]);
    for synced_workspace in node_state.workspaces.values_mut() {
        let sockets = vec!["192.168.1.20:7300".parse().unwrap()];
        let address = DeviceAddress { endpoint: [1; 32], sockets, relay: None };
        Arc::make_mut(synced_workspace).sync.address = Some(address);
    }
    node_state
}

fn open_collect(node_state: NodeState) -> (Harness<'static, App>, FakeNode) {
    open_on(Screen::Collect, node_state)
}

fn without_invitations(mut node_state: NodeState) -> NodeState {
    for synced in node_state.workspaces.values_mut() {
        let mut before = synced.workspace.as_ref().clone();
        before.invites.clear();
        Arc::make_mut(synced).workspace =
            online(before).workspaces[&synced.workspace.id].workspace.clone();
    }
    node_state
}

fn ticket() -> Ticket {
    let sockets = vec!["192.168.1.20:7300".parse().unwrap()];
    let hosts = vec![DeviceAddress { endpoint: [1; 32], sockets, relay: None }];
    let heading = TicketHeading {
        workspace: "Northwind Hospitals".to_owned(),
        inviter: "Mara Okafor".to_owned(),
        invitee: "Tom".to_owned(),
        ..TicketHeading::default()
    };
    Ticket { hosts, heading, ..Ticket::new(fake_node::workspace_id(1), [2; 16]) }
}

/// Returns an unused invitation by the user for a respondent, Tom.
pub(super) fn invite(workspace: &Workspace, id: InviteId) -> Invite {
    Invite {
        id,
        role: Role::Respondent,
        member: None,
        dimensions: Vec::new(),
        expires: NOW.plus_millis(7 * 86_400_000),
        revoked: false,
        joined: Vec::new(),
        exceeded: false,
        name: "Tom".to_owned(),
        by: workspace.me.unwrap(),
        made_on: workspace.device,
    }
}

const OTHER: &str = "Choose Other for the rest";
const LIST: &str = "Paste names and addresses";

/// Returns a workspace with a blind review.
fn workspace() -> Workspace {
    let node_state = TestReview::begin(Secrecy::Blind, ReviewState::Open).node_state();
    node_state.workspaces.values().next().unwrap().workspace.as_ref().clone()
}

/// Returns that workspace with the invitation of [`ticket`], after `change`.
fn with_invitation(change: impl FnOnce(&mut Invite)) -> Workspace {
    let mut workspace = workspace();
    let id = ticket().invite_id();
    let mut invitation =
        Invite { dimensions: vec!["staffing".parse().unwrap()], ..invite(&workspace, id) };
    change(&mut invitation);
    workspace.invites.insert(id, invitation);
    workspace
}

/// Opens the dialog that adds people, and enters `list`.
pub(super) fn enter_people(window: &mut Harness<'_, App>, list: &str) {
    press(window, "Add people");
    type_into(window, LIST, list);
}

/// Opens the dialog that adds people, and enters one person who works in IT.
pub(super) fn enter_person(window: &mut Harness<'_, App>, name: &str, rest: &str) {
    enter_people(window, &format!("{name}{rest}"));
    press_anywhere(window, &format!("IT: {name}"));
}

/// Invites Tom, and lets the node reply with `ticket`.
fn invite_tom(node_state: NodeState, ticket: Ticket) -> (Harness<'static, App>, FakeNode) {
    let (mut window, fake_node) = open_collect(without_invitations(node_state.clone()));
    enter_person(&mut window, "Tom", " <tom@example.com>");
    press(&mut window, "Add 1 person");
    fake_node.set_node_state(node_state);
    let invitations = [(ticket.invite_id(), None)].into();
    let handouts = Handouts { invitations, ..Handouts::default() };
    fake_node.state_mut().sync_mut(fake_node::workspace_id(1)).handouts.add(handouts);
    reply::<Run<MakeTickets>>(&mut window, &fake_node, Ok(vec![ticket]));
    (window, fake_node)
}

/// Returns the text of the invitation to `name`, as it is copied.
pub(super) fn copy_text(window: &mut Harness<'_, App>, name: &str) -> String {
    copy_with(window, &format!("Copy: {name}"))
}

/// Presses `button`, and returns the text that it copies.
pub(super) fn copy_with(window: &mut Harness<'_, App>, button: &str) -> String {
    window.get_by_label(button).click_accesskit();
    for _ in 0..5 {
        window.step();
        if let Some(egui::OutputCommand::CopyText(text)) =
            window.output().platform_output.commands.first()
        {
            return text.clone();
        }
    }
    panic!("nothing was copied");
}

#[test]
fn each_person_of_a_pasted_list_is_invited_for_their_share() {
    let (mut window, fake_node) = open_collect(online(workspace()));
    enter_people(&mut window, "Tom Brandt <tom@example.com>; ana.ruiz@example.com");
    assert!(shows(&window, "Tom Brandt and Ana Ruiz need an area"));
    assert!(!shows(&window, OTHER), "one click must not give a whole team three questions");
    press(&mut window, "IT: Tom Brandt");
    assert!(window.get_by_label("Add 2 people").accesskit_node().is_disabled());
    press(&mut window, OTHER);
    press(&mut window, "Add 2 people");
    let [request] = fake_node.requested().try_into().unwrap();
    let other = r#"[Name("leadership.speaking-up"), Name("staffing.awareness")]"#;
    assert!(request.contains("technology.network") && request.contains(other), "{request}");
    // The invitations are shared with all members, so they have no address.
    let terms = request.split("terms: ").skip(1).filter_map(|it| it.split("implied").next());
    assert!(request.contains(r#"name: "Ana Ruiz""#) && terms.clone().count() == 2, "{request}");
    assert!(terms.into_iter().all(|it| !it.contains('@')), "{request}");
}

#[test]
fn guests_and_invitees_of_one_list_are_added_in_one_transaction() {
    let (mut window, fake_node) = open_collect(online(workspace()));
    enter_people(&mut window, "Ida, Chief Financial Officer\nOmar, Head of IT\nSue, Head of HR");
    assert!(shows(&window, "Chief Financial Officer"));
    for (name, route) in [("Ida", "Email"), ("Sue", "Form")] {
        press(&mut window, &format!("How {name} answers"));
        window.get_by_role_and_label(egui::accesskit::Role::Button, route).click();
        window.run();
    }
    press(&mut window, "Add 3 people");
    let [request] = fake_node.requested().try_into().unwrap();
    for part in [
        r#"route: Mail, guests: [Contact { name: "Ida""#,
        r#"route: WebPage, guests: [Contact { name: "Sue""#,
        r#"name: "Omar""#,
    ] {
        assert!(request.starts_with("MakeTickets") && request.contains(part), "{request}");
    }
    assert!(!request.contains(r#"Add { name: "Omar""#), "{request}");
}

#[test]
fn another_area_replaces_an_invitation() {
    let (mut window, fake_node) = open_collect(online(with_invitation(|_| {})));
    press(&mut window, "Questions for Tom");
    press(&mut window, "IT");
    let [request] = fake_node.requested().try_into().unwrap();
    assert!(
        request.contains("RevokeInvite(") && request.contains("technology.network"),
        "{request}"
    );
}

#[test]
fn the_button_stays_in_place_while_a_person_is_typed() {
    let (mut window, _) = open_collect(online(workspace()));
    enter_people(&mut window, "T");
    let place = window.get_by_label("Add 1 person").rect();
    for text in ["om", ", CFO"] {
        type_into(&mut window, LIST, text);
        assert_eq!(window.get_by_label("Add 1 person").rect(), place);
    }
}

#[test]
fn guests_are_added_with_their_addresses_in_one_transaction() {
    let (mut window, fake_node) = open_collect(online(workspace()));
    enter_people(&mut window, "Ida <ida@example.com>; Omar");
    for control in ["Excel", "Management: Ida", "Security: Omar"] {
        press(&mut window, control);
    }
    press(&mut window, "Add 2 people");
    assert_eq!(fake_node.state().changesets.len(), 1);
    let [ida, omar, route, own] = fake_node.requested().try_into().unwrap();
    assert!(own.contains("technology.network"), "{own}");
    assert!(ida.contains("Ida") && omar.contains("Omar"), "{ida} {omar}");
    assert!(route.contains("route: Sheet") && route.contains("ida@example.com"), "{route}");
}

#[test]
fn an_invitation_says_who_invites_and_where_to_get_muster() {
    let (mut window, _) = invite_tom(online(with_invitation(|_| {})), ticket());
    let text = copy_text(&mut window, "Tom");
    let parts = [
        "Hello Tom,",
        "Mara Okafor invites you: Security at Northwind Hospitals.",
        "If you don't have it",
        &ticket().to_string(),
    ];
    assert!(parts.iter().all(|it| text.contains(it)), "{text}");
}

fn count_ticket_requests(fake_node: &FakeNode) -> usize {
    fake_node.requested().iter().filter(|it| it.starts_with("MakeTickets")).count()
}

#[test]
fn an_invitation_is_also_a_file_and_is_shown_again() {
    let (mut window, fake_node) = invite_tom(online(with_invitation(|_| {})), ticket());
    let folder = tempfile::tempdir().unwrap();
    muster_window::files::save_into(&window.ctx, folder.path());
    press(&mut window, "Save as file: Tom");
    super::wait_until(&mut window, |window| {
        window.state().state().toasts.all().any(|it| it.headline.contains("invitation-tom."))
    });
    press(&mut window, "Done");
    assert!(!shows(&window, LIST) && shows(&window, "Invited · valid until 28 November 2026"));
    press(&mut window, "Invite again: Tom");
    assert!(shows(&window, "Write email: Tom"));
    assert_eq!(count_ticket_requests(&fake_node), 1, "the ticket is the same");
}

#[test]
fn an_invitation_of_an_earlier_session_stays_valid_when_it_is_sent_again() {
    let (mut window, fake_node) = open_collect(online(with_invitation(|_| {})));
    press(&mut window, "Invite again: Tom");
    assert_eq!(fake_node.requested().len(), 1);
    reply::<Run<MakeTickets>>(
        &mut window,
        &fake_node,
        Ok(vec![Ticket { secret: [3; 16], ..ticket() }]),
    );
    assert!(!fake_node.requested()[0].contains("RevokeInvite("));
}

#[test]
fn an_invitation_that_names_an_earlier_way_is_repeated_when_it_is_sent_again() {
    let by_folder = Ticket { folder: Some("Security review".to_owned()), ..ticket() };
    for earlier in [by_folder, Ticket { hosts: Vec::new(), ..ticket() }] {
        let (mut window, fake_node) = invite_tom(online(with_invitation(|_| {})), earlier);
        press(&mut window, "Done");
        assert!(shows(&window, "Not asked yet"), "it was neither written, copied nor saved");
        press(&mut window, "Invite: Tom");
        reply::<Run<MakeTickets>>(
            &mut window,
            &fake_node,
            Ok(vec![Ticket { secret: [3; 16], ..ticket() }]),
        );
        assert_eq!(count_ticket_requests(&fake_node), 2);
    }
}

#[test]
fn an_invitation_without_an_address_says_that_it_works_by_email() {
    let (window, _) = invite_tom(online(workspace()), Ticket { hosts: Vec::new(), ..ticket() });
    assert!(shows_text(&window, "they reply by email"));
}

#[test]
fn a_ticket_of_another_workspace_is_not_shown_here() {
    let other = Ticket { workspace: fake_node::workspace_id(9), ..ticket() };
    assert!(!shows(&invite_tom(online(workspace()), other).0, "Copy: Tom"));
}

#[test]
fn a_withdrawn_ticket_is_not_handed_out_again() {
    let (window, _) = invite_tom(online(with_invitation(|it| it.revoked = true)), ticket());
    assert!(shows(&window, "withdrawn") && !shows(&window, "Copy: Tom"));
}

#[test]
fn a_respondent_can_only_add_an_own_device_and_is_told_that_it_acts_for_them() {
    let mut workspace = with_invitation(|it| it.member = Some(it.by));
    set_own_role(&mut workspace, Role::Respondent);
    let me = workspace.me;
    let (mut window, fake_node) = open_collect(online(workspace));
    assert!(!shows(&window, "Add people"));
    press(&mut window, "Show more about Mara Okafor");
    press(&mut window, "Add my other device");
    assert!(fake_node.requested()[0].contains(&format!("member: {me:?}")));
    let mut ticket = ticket();
    ticket.heading.is_known = true;
    reply::<Run<MakeTickets>>(&mut window, &fake_node, Ok(vec![ticket]));
    assert!(shows_text(&window, "can act as you"));
}

#[test]
fn a_refused_invitation_is_explained_and_the_list_is_kept() {
    let (mut window, fake_node) = open_collect(online(workspace()));
    enter_person(&mut window, "Tom", "");
    press(&mut window, "Add 1 person");
    let refused = CommandError::Refused("only facilitators invite".into());
    reply::<Run<MakeTickets>>(&mut window, &fake_node, Err(window_advice(&refused)));
    assert!(shows(&window, "Only facilitators invite"));
    press(&mut window, "Done");
    assert!(!window.get_by_label("Add 1 person").accesskit_node().is_disabled());
}

#[test]
fn an_invitation_is_revoked_in_its_row_or_among_the_devices_of_its_member() {
    let (mut window, fake_node) = open_collect(online(with_invitation(|_| {})));
    press(&mut window, "More for Tom");
    press(&mut window, "Withdraw the invitation");
    fake_node.set_node_state(online(with_invitation(|it| it.member = Some(it.by))));
    window.run_steps(3);
    press(&mut window, "Show more about Mara Okafor");
    assert!(shows(&window, "Invited, valid until 28 November 2026"));
    press_anywhere(&mut window, "Withdraw the invitation");
    let requested = fake_node.requested();
    let revoked = format!("RevokeInvite({:?})", ticket().invite_id());
    assert!(
        requested.len() == 2 && requested.iter().all(|it| it.contains(&revoked)),
        "{requested:?}"
    );
}

#[test]
fn an_invited_person_can_be_asked_by_mail_instead() {
    let (mut window, fake_node) = open_collect(online(with_invitation(|_| {})));
    press(&mut window, "More for Tom");
    press(&mut window, "Email");
    let requested = fake_node.requested();
    assert!(
        requested[0].contains(r#"Add { name: "Tom""#)
            && requested.last().unwrap().contains("RevokeInvite("),
        "{requested:?}"
    );
    assert_eq!(fake_node.state_mut().changesets.len(), 1, "both are one transaction");
}

#[test]
fn a_read_only_workspace_creates_no_invitations() {
    let mut node_state = online(workspace());
    for synced_workspace in node_state.workspaces.values_mut() {
        Arc::make_mut(synced_workspace).sync.read_only = Some("the disk is full".to_owned());
    }
    let (window, _) = open_collect(node_state);
    assert!(window.get_by_label("Add people").accesskit_node().is_disabled());
}

#[test]
fn an_invitation_is_made_by_keyboard_alone() {
    let (mut window, fake_node) = open_collect(online(workspace()));
    tab_to(&mut window, "Add people");
    press_key(&mut window, egui::Key::Space);
    window.event(egui::Event::Text("Tom".to_owned()));
    tab_to(&mut window, "IT: Tom");
    press_key(&mut window, egui::Key::Space);
    tab_to(&mut window, "Add 1 person");
    press_key(&mut window, egui::Key::Space);
    assert!(fake_node.requested()[0].contains(r#"name: "Tom""#));
}

#[test]
fn inviting_fits_a_small_window() {
    for size in SMALL_SIZES {
        let (mut window, fake_node) = open_sized(online(workspace()), size);
        open_workspace_on(&mut window, Screen::Collect);
        enter_person(&mut window, "Tom", "");
        assert_fits(&window);
        press(&mut window, "Add 1 person");
        fake_node.set_node_state(online(with_invitation(|_| {})));
        reply::<Run<MakeTickets>>(&mut window, &fake_node, Ok(vec![ticket()]));
        assert!(shows(&window, "Copy: Tom"));
        assert_fits(&window);
    }
}
