//! Tests of the team's status line, the list of devices, and presence on the pages.

use std::sync::Arc;

use egui_kittest::{
    Harness,
    kittest::{NodeT as _, Queryable as _},
};
use muster_base::{time::Timestamp, version::OtherFormat, work::measure};
use muster_core::navigation::screen::Screen;
use muster_model::control::{
    ReviewState,
    op::{Role, Secrecy},
};
use muster_sync::{
    format::address::{DeviceAddress, NetworkMode},
    node::state::{
        NodeState, PeerDevice, SyncState, SyncedWorkspace,
        delivery::{Delivery, DeliveryStage, WaitingWork},
    },
    transport::{
        engine::wire::DisconnectReason,
        net::{RelayStatus, Transport},
    },
};
use muster_window::app::App;

use super::{
    SMALL_SIZES, assert_fits,
    fake_node::{self, NOW, set_own_role},
    open, open_sized, open_workspace_on, press, shows, shows_text,
    test_review::{JONAS, MARA, TestReview, level, person},
};

fn peer(sync: &mut SyncState, position: usize) -> &mut PeerDevice {
    sync.peers.get_mut(&fake_node::device_id(1, position)).unwrap()
}

/// Returns `test` on a device that is online. Jonas has the same result; Li Na has all changes, but
/// another result.
fn online(test: TestReview, change: impl FnOnce(&mut SyncState)) -> NodeState {
    let review = test.review.id;
    let mut state = test.node_state();
    let SyncedWorkspace { workspace, sync } =
        Arc::make_mut(state.workspaces.values_mut().next().unwrap());
    sync.mode = NetworkMode::Public;
    sync.relay_status = RelayStatus::Connected;
    sync.address = Some(DeviceAddress { endpoint: [1; 32], sockets: Vec::new(), relay: None });
    peer(sync, 1).fingerprints.insert(review, workspace.reviews[&review].fingerprint.clone());
    peer(sync, 2).fingerprints.insert(review, "another".to_owned());
    peer(sync, 2).has_everything = true;
    change(sync);
    state
}

/// Returns a review in which Jonas is connected and has just answered.
pub(super) fn collecting(secrecy: Secrecy) -> NodeState {
    let mut test =
        TestReview::begin(secrecy, ReviewState::Open).answer(JONAS, "staffing.capacity", level(2));
    for lane in test.review.lanes.values_mut() {
        for answer in Arc::make_mut(&mut lane.answers).values_mut() {
            answer.now.at = NOW;
        }
    }
    online(test, |sync| {
        let jonas = peer(sync, 1);
        jonas.online = true;
        jonas.transport = Some(Transport::Relay);
    })
}

/// Returns a respondent who has sent their answers to Jonas.
pub(super) fn respondent(phase: ReviewState, stage: Option<DeliveryStage>) -> NodeState {
    let mut test = TestReview::begin(Secrecy::Open, phase).answer_all(3);
    set_own_role(&mut test.workspace, Role::Respondent);
    let [me, facilitator] = [MARA, JONAS].map(|it| person(&test.workspace, it));
    test.workspace.members.get_mut(&facilitator).unwrap().role = Role::Owner;
    test.review.lanes.get_mut(&me).unwrap().submitted = Some((NOW, Vec::new()));
    let delivery = stage.map(|stage| (test.review.id, Delivery { facilitator, stage }));
    online(test, |sync| sync.deliveries.extend(delivery))
}

fn open_on(screen: Screen, state: NodeState) -> Harness<'static, App> {
    super::open_on(screen, state).0
}

#[test]
fn only_equal_fingerprints_count_and_the_line_opens_the_devices() {
    for size in SMALL_SIZES {
        let (mut window, _) = open_sized(collecting(Secrecy::Open), size);
        open_workspace_on(&mut window, Screen::Collect);
        let only_line = window.get_by_label_contains("Status: ").accesskit_node().label();
        assert_eq!(only_line.as_deref(), Some("Status: Set up a backup"));
        press(&mut window, "Same result on 2 of 4 devices");
        assert!(shows(&window, "This computer") && shows(&window, "Through a relay"));
        assert_eq!(window.query_all_by_label("Not confirmed yet").count(), 2);
        assert_fits(&window);
        press(&mut window, "Sync and backup");
        assert!(shows(&window, "Also through a shared folder"));
    }
}

#[test]
fn blind_collecting_counts_the_devices_that_have_all_known_changes() {
    for (has_more, line) in
        [(false, "3 of 4 devices up to date"), (true, "1 of 4 devices up to date")]
    {
        let test = TestReview::begin(Secrecy::Blind, ReviewState::Open);
        let state = online(test, |sync| peer(sync, 1).has_more = has_more);
        assert!(shows(&open_on(Screen::Collect, state), line), "{line}");
    }
}

#[test]
fn after_three_days_without_news_the_line_gives_the_day_of_the_last_contact() {
    for role in [Role::Owner, Role::Respondent] {
        for (lead_hours, colleague_hours) in [(71, 72), (72, 1), (72, 4_000)] {
            let mut test = TestReview::begin(Secrecy::Open, ReviewState::Closed);
            set_own_role(&mut test.workspace, role);
            let lead = person(&test.workspace, JONAS);
            test.workspace.members.get_mut(&lead).unwrap().role = Role::Owner;
            let state = online(test, |sync| {
                for peer in sync.peers.values_mut() {
                    let hours = if peer.member == lead { lead_hours } else { colleague_hours };
                    peer.online = false;
                    peer.last_seen = Some(Timestamp(NOW.0 - hours * 3_600_000));
                }
            });
            let window = open_on(Screen::Result, state);
            let has_news = lead_hours < 72 || role == Role::Owner && colleague_hours < 72;
            let case = format!("{role:?} {lead_hours} {colleague_hours}");
            assert_eq!(shows_text(&window, "Last synced "), !has_news, "{case}");
            assert_eq!(shows_text(&window, "of 4 devices"), has_news, "{case}");
        }
    }
}

#[test]
fn guests_and_removed_members_are_not_counted() {
    let mut test = TestReview::begin(Secrecy::Blind, ReviewState::Open);
    for member in test.workspace.members.values_mut() {
        let op = muster_base::ids::EnvelopeId::from_bytes([9; 32]);
        let removal = muster_model::control::op::AuthoredOperation { op, by: member.id, at: NOW };
        member.guest = member.seniority == 2;
        member.removed = (member.seniority == 3).then_some(removal);
    }
    assert!(shows(&open_on(Screen::Collect, online(test, |_| {})), "2 of 2 devices up to date"));
}

#[test]
fn collect_shows_who_is_online() {
    let window = open_on(Screen::Collect, collecting(Secrecy::Open));
    for (name, presence) in [("Jonas Weber", "online"), ("Li Na", "Not connected")] {
        let avatar = window.get_by_role_and_label(egui::Role::Image, name);
        assert_eq!(avatar.accesskit_node().description().as_deref(), Some(presence));
    }
    assert!(shows(&window, "Answering now · 1 of 18"));
}

#[test]
fn a_respondent_waits_for_the_facilitator_and_later_sees_the_result() {
    let page = |phase, stage| open_on(Screen::Answer, respondent(phase, stage));
    let waiting = page(ReviewState::Open, Some(DeliveryStage::Saved));
    let email = "Email my answers to Jonas Weber";
    assert!(shows(&waiting, "One more step, Mara Okafor") && shows(&waiting, email));
    let delivered = page(ReviewState::Open, Some(DeliveryStage::Delivered));
    assert!(shows(&delivered, "Jonas Weber has your answers") && !shows(&delivered, email));
    let ended = page(ReviewState::Revealed, None);
    assert!(
        shows_text(&ended, "Result so far: ") && shows(&ended, "Same result on 2 of 4 devices")
    );
}

#[test]
fn the_lead_reads_who_has_to_update_and_that_device_does_not_count() {
    for (format, notice, row) in [
        (OtherFormat::Older, "Jonas Weber may need to update Muster", "Older Muster"),
        (OtherFormat::Newer, "Update Muster to sync with Jonas Weber", "Newer Muster"),
    ] {
        let test = TestReview::begin(Secrecy::Open, ReviewState::Open);
        let state = online(test, |sync| peer(sync, 1).other_format = Some(format));
        let mut window = open_on(Screen::Collect, state);
        assert!(shows_text(&window, notice));
        press(&mut window, "Same result on 1 of 4 devices");
        assert!(shows(&window, row));
    }
}

#[test]
fn a_lead_with_an_older_muster_is_not_called_offline() {
    for stage in [DeliveryStage::Saved, DeliveryStage::InFolder] {
        let mut state = respondent(ReviewState::Open, Some(stage));
        let synced = Arc::make_mut(state.workspaces.values_mut().next().unwrap());
        for peer in synced.sync.peers.values_mut() {
            peer.other_format = Some(OtherFormat::Older);
            peer.last_disconnect = Some(DisconnectReason::Outdated);
        }
        let window = open_on(Screen::Answer, state);
        assert!(shows_text(&window, "Jonas Weber needs to update Muster"));
        assert!(!shows_text(&window, "offline") && !shows_text(&window, "You're done"));
    }
}

#[test]
fn half_a_laptop_screen_says_in_words_whether_the_devices_of_the_demo_agree() {
    let test = TestReview::begin(Secrecy::Open, ReviewState::Revealed).answer_all(3);
    let (mut window, _) = open_sized(online(test, |_| {}), egui::vec2(683.0, 688.0));
    window.state_mut().state_mut().demo = Some(muster_demo::DemoWindow::Colleague);
    open_workspace_on(&mut window, Screen::Result);
    assert!(shows(&window, "You are Mara Okafor. Same result on 2 of 4 devices."));
}

#[test]
fn the_demo_opens_offline_on_the_result() {
    let test = TestReview::begin(Secrecy::Open, ReviewState::Revealed).answer_all(3);
    let state = online(test, |sync| sync.mode = NetworkMode::Off);
    let workspace = *state.workspaces.keys().next().unwrap();
    let (mut window, _) = open_sized(state, egui::vec2(683.0, 688.0));
    window.state_mut().state_mut().demo = Some(muster_demo::DemoWindow::Colleague);
    window.state_mut().state_mut().open(workspace);
    window.run();
    assert_eq!(window.state().state().screen, Screen::Result);
    assert!(shows_text(&window, "is offline. Go online in both windows"));
}

#[test]
fn a_frame_without_a_new_snapshot_makes_no_agenda() {
    let test = TestReview::begin(Secrecy::Open, ReviewState::Revealed).answer_all(3);
    let ((mut window, _), first) = measure(|| open(online(test, |_| {})));
    assert!(first.agendas > 0, "the sidebar counts what is left to discuss");
    for screen in [
        Screen::Answer,
        Screen::Collect,
        Screen::Discuss,
        Screen::Result,
        Screen::Plan,
        Screen::Home,
    ] {
        open_workspace_on(&mut window, screen);
        let ((), later) = measure(|| window.step());
        assert_eq!(later.agendas, 0, "{screen:?}");
    }
}

#[test]
fn work_that_can_not_leave_is_named_above_every_page_with_an_email() {
    let mut state = respondent(ReviewState::Closed, None);
    let synced = Arc::make_mut(state.workspaces.values_mut().next().unwrap());
    let facilitator = person(&synced.workspace, JONAS);
    let delivery = Delivery { facilitator, stage: DeliveryStage::Saved };
    synced.sync.waiting_work = Some(WaitingWork { since: NOW, changes: 1, delivery });
    for screen in [Screen::Result, Screen::Plan] {
        let mut window = open_on(screen, state.clone());
        assert!(shows_text(&window, "haven't reached Jonas"));
        press(&mut window, "Email my changes");
        assert!(shows_text(&window, "attaches your changes") && shows_text(&window, "Jonas"));
    }
}
