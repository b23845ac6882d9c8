//! Tests of the page Home: the workspaces on this device.

use egui_kittest::kittest::{NodeT as _, Queryable as _};
use muster_base::time::Timestamp;
use muster_core::{navigation::screen::Screen, use_case::node_calls::GoOnline};
use muster_demo::DemoWindow;
use muster_model::control::{
    ReviewState,
    op::{Role, Secrecy},
};
use muster_sync::{format::address::NetworkMode, node::state::NodeState};
use muster_window::bridge::requests::Run;

use super::{
    fake_node::{self, NO_REQUESTS},
    go_to, open, open_sized, press, press_key, shows,
    test_review::{MARA, TestReview, level},
};

#[test]
fn every_workspace_is_listed_with_its_state() {
    let (window, _) = open(fake_node::several_workspaces());
    for expected in [
        "Open Northwind Hospitals",
        "Open Harbour Logistics",
        "Not rated yet",
        "Next on ",
        "No review yet",
    ] {
        assert!(super::shows_text(&window, expected), "{expected}");
    }
}

#[test]
fn home_counts_late_actions_as_plan_does() {
    let (mut window, _) = open(super::plan::test_review().node_state());
    super::open_workspace_on(&mut window, Screen::Plan);
    assert!(super::shows_text(&window, "5 open · next review"));
    for page in ["Home", "Plan"] {
        let entry = window.get_by_role_and_label(egui::accesskit::Role::Tab, page);
        assert_eq!(entry.accesskit_node().description().as_deref(), Some("1 overdue"));
    }
    go_to(&mut window, Screen::Home);
    assert!(!shows(&window, "Organisations and sites"), "an only site needs no table");
}

#[test]
fn a_damaged_workspace_stays_listed_with_what_is_wrong() {
    let (window, _) = open(fake_node::several_workspaces());
    let message =
        "An organisation's data can't be opened: its database ends in the middle of a page";
    assert!(shows(&window, message));
}

#[test]
fn the_only_workspace_is_opened_once_its_log_is_read() {
    let reading = NodeState { loading_count: 1, ..NodeState::default() };
    let (mut window, fake_node) = open(reading);
    assert!(shows(&window, "Loading an organisation…"));
    assert_eq!(window.state().state().screen, Screen::Home, "Welcome is not shown while loading");
    let only = fake_node::workspace(1, "Northwind Hospitals", &["Mara Okafor"]);
    fake_node.set_node_state(fake_node::node_state(vec![(only, NetworkMode::Off)]));
    window.run();
    let state = window.state().state();
    assert_eq!(
        (state.screen, state.workspace),
        (Screen::NewReview, Some(fake_node::workspace_id(1)))
    );
}

#[test]
fn no_workspace_is_opened_automatically_while_another_is_loading() {
    let one = fake_node::workspace(1, "Northwind Hospitals", &["Mara Okafor"]);
    let (window, _) = open(NodeState {
        loading_count: 1,
        ..fake_node::node_state(vec![(one, NetworkMode::Off)])
    });
    let state = window.state().state();
    assert_eq!((state.screen, state.workspace), (Screen::Home, None));
    assert!(
        shows(&window, "Open Northwind Hospitals") && shows(&window, "Loading an organisation…")
    );
}

#[test]
fn a_damaged_sole_workspace_is_reported_after_loading() {
    let (mut window, fake_node) = open(NodeState { loading_count: 1, ..NodeState::default() });
    let unopened = fake_node::several_workspaces().unopened;
    fake_node.set_node_state(NodeState { unopened, ..NodeState::default() });
    window.run();
    assert!(shows(
        &window,
        "An organisation's data can't be opened: its database ends in the middle of a page"
    ));
}

#[test]
fn a_damaged_workspace_is_removed_after_a_question() {
    let mut node_state = fake_node::several_workspaces();
    let id = fake_node::workspace_id(9);
    node_state.unopened[0].path.set_file_name(id.to_string());
    let (mut window, fake_node) = open(node_state);
    press(&mut window, "Remove from this device");
    assert_eq!(fake_node.requested(), NO_REQUESTS);
    press(&mut window, "Remove");
    assert_eq!(fake_node.requested(), [format!("RemoveWorkspace {{ workspace: {id:?} }}")]);
}

#[test]
fn pressing_a_workspace_opens_its_overview() {
    let (mut window, _) = open(fake_node::several_workspaces());
    super::press_anywhere(&mut window, "Open Northwind Hospitals");
    let state = window.state().state();
    assert_eq!(state.workspace, Some(fake_node::workspace_id(1)));
    assert_eq!(state.screen, Screen::Collect);
}

#[test]
fn home_fits_a_narrow_window() {
    let (window, _) = open_sized(fake_node::several_workspaces(), egui::vec2(640.0, 480.0));
    super::assert_fits(&window);
    assert!(shows(&window, "Open Northwind Hospitals"));
}

#[test]
fn removing_a_workspace_first_shows_what_would_be_lost() {
    let (mut window, fake_node) = open(fake_node::several_workspaces());
    super::open_workspace(&mut window, 3);
    super::begin_removing(&mut window);
    assert!(super::shows_text(&window, "This is the only copy that is known to open."));
    press_key(&mut window, egui::Key::Tab);
    assert!(
        window.get_by_label("Cancel").accesskit_node().is_focused(),
        "the harmless button has the focus first"
    );
    press(&mut window, "Cancel");
    assert_eq!(fake_node.requested(), NO_REQUESTS);
    super::open_workspace(&mut window, 3);
    super::begin_removing(&mut window);
    press(&mut window, "Remove");
    let id = fake_node::workspace_id(3);
    assert_eq!(fake_node.requested(), [format!("RemoveWorkspace {{ workspace: {id:?} }}")]);
}

#[test]
fn the_only_owner_cannot_remove_a_workspace_that_others_are_in() {
    let (mut window, _) = open(fake_node::several_workspaces());
    super::open_workspace(&mut window, 2);
    super::begin_removing(&mut window);
    let reason = "No owner would be left, and only the recovery code would help: make another member an owner first";
    assert!(shows(&window, reason));
    assert!(window.get_by_label("Remove").accesskit_node().is_disabled());
}

#[test]
fn a_window_of_the_demo_goes_offline_and_back_to_this_computer_only() {
    for (mode, button, wanted) in [
        (NetworkMode::Loopback, "Go offline", NetworkMode::Off),
        (NetworkMode::Off, "Go online", NetworkMode::Loopback),
    ] {
        let (mut window, node) = open(fake_node::example_state(mode));
        assert!(!shows(&window, button));
        window.state_mut().state_mut().demo = Some(DemoWindow::Colleague);
        window.run();
        press(&mut window, button);
        assert_eq!(node.state_mut().take_call::<Run<GoOnline>>().unwrap().request.0.mode, wanted);
    }
}

#[test]
fn the_example_can_be_removed_without_a_loss() {
    let (mut window, _) = open(fake_node::example_state(NetworkMode::Off));
    super::begin_removing(&mut window);
    assert!(shows(&window, "This is the example. It contains none of your data."));
}

#[test]
fn a_respondent_is_told_of_an_overdue_review_instead_of_nothing_being_due() {
    for (held, is_overdue) in [(fake_node::NOW, false), (Timestamp(1_600_000_000_000), true)] {
        let mut workspace = fake_node::workspace(1, "Acme", &["Lena", "Tariq"]);
        fake_node::open_review(&mut workspace, "First", Secrecy::Open, ReviewState::Closed);
        fake_node::set_own_role(&mut workspace, Role::Respondent);
        for review in workspace.reviews.values_mut() {
            std::sync::Arc::make_mut(review).as_of = held.date();
        }
        let other = fake_node::workspace(2, "City Library", &["Lena"]);
        let (window, _) = open(fake_node::node_state(vec![
            (workspace, NetworkMode::Off),
            (other, NetworkMode::Off),
        ]));
        assert_eq!(super::shows_text(&window, "The next review of Acme is overdue"), is_overdue);
        assert!(!shows(&window, "Nothing is due for you."));
    }
}

#[test]
fn a_respondents_answers_are_due_until_they_are_sent_whatever_the_due_date() {
    let in_a_month = Timestamp(fake_node::NOW.0 + 30 * 24 * 3_600_000).date();
    for due in [None, Some(in_a_month)] {
        for is_sent in [false, true] {
            let mut test = TestReview::begin(Secrecy::Blind, ReviewState::Open);
            fake_node::set_own_role(&mut test.workspace, Role::Respondent);
            test.review.due = due;
            let lane = test.review.lanes.get_mut(&test.workspace.me.unwrap()).unwrap();
            lane.submitted = is_sent.then(|| (fake_node::NOW, Vec::new()));
            let (mut window, _) = open(test.node_state());
            go_to(&mut window, Screen::Home);
            assert!(is_sent || shows(&window, "You have questions to answer"));
            assert!(is_sent || !shows(&window, "Nothing is due for you."), "{due:?}");
            assert_eq!(super::shows_text(&window, "calendar"), due.is_some() && !is_sent);
        }
    }
}

#[test]
fn findings_are_counted_without_a_rating() {
    let review = TestReview::begin(Secrecy::Open, ReviewState::Revealed);
    let mut state = fake_node::several_workspaces();
    state
        .workspaces
        .extend(review.answer(MARA, "leadership.ownership", level(1)).node_state().workspaces);
    let (mut window, _) = open(state);
    go_to(&mut window, Screen::Home);
    assert!(shows(&window, "Not rated yet"));
    assert!(shows(&window, "1 open"));
}
