//! Tests of every role on every page: forbidden actions are explained, allowed ones are offered.

use std::{collections::BTreeSet, sync::Arc};

use egui::Key;
use egui_kittest::{
    Harness,
    kittest::{AccessKitNode, By, NodeT as _, Queryable as _},
};
use muster_core::navigation::screen::Screen;
use muster_model::{
    control::{
        ReviewState,
        op::{Role, Secrecy},
    },
    snapshot::{Workspace, warning::DeviceExit},
};
use muster_sync::{format::address::NetworkMode, node::state::NodeState};
use muster_window::{app::App, files};

use super::{
    fake_node, open_on, shows, shows_text,
    test_review::{PEOPLE, TestReview},
};

/// Role of the user who looks at a workspace.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Viewer {
    Member(Role),
    Removed,
}

const VIEWERS: [Viewer; 5] = [
    Viewer::Member(Role::Owner),
    Viewer::Member(Role::Facilitator),
    Viewer::Member(Role::Respondent),
    Viewer::Member(Role::Observer),
    Viewer::Removed,
];

const REMOVED_DEVICE: &str = "You were removed from this organisation: existing data stays readable, but nothing can be added";

fn set_viewer(workspace: &mut Workspace, viewer: Viewer) {
    let me = workspace.me.unwrap();
    match viewer {
        Viewer::Member(role) => workspace.members.get_mut(&me).unwrap().role = role,
        Viewer::Removed => {
            workspace.me = None;
            workspace.device_exit = Some(DeviceExit::Removed(Some("Jonas Weber".to_owned())));
        }
    }
}

fn node_state(secrecy: Secrecy, state: ReviewState, viewer: Viewer) -> NodeState {
    let mut test_review = TestReview::begin(secrecy, state).answer_all(3).priya_disagrees(4);
    set_viewer(&mut test_review.workspace, viewer);
    test_review.node_state()
}

/// Returns a workspace without a review.
fn empty_workspace(viewer: Viewer) -> NodeState {
    let mut workspace = fake_node::workspace(1, "Northwind Hospitals", &PEOPLE);
    set_viewer(&mut workspace, viewer);
    fake_node::node_state(vec![(workspace, NetworkMode::Off)])
}

/// Returns the text with which `screen` tells `viewer` about missing rights; `None` if no rights
/// are missing.
fn explanation(screen: Screen, viewer: Viewer) -> Option<&'static str> {
    use Role::{Facilitator, Observer, Owner, Respondent};
    use Viewer::{Member, Removed};
    let text = match (screen, viewer) {
        (Screen::Collect, Member(Respondent | Observer)) => {
            "Only facilitators and owners can end collecting or finish a review."
        }
        (Screen::NewReview, Member(Respondent | Observer)) => {
            "Only facilitators and owners can start reviews"
        }
        (Screen::Answer, Member(Observer)) => "Observers can read results but can't answer",
        (Screen::Discuss, Member(Respondent | Observer)) => {
            "Only facilitators and owners can record agreed answers"
        }
        (Screen::Plan, Member(Respondent | Observer)) => {
            "Only facilitators edit the plan; you can tick your own actions, and comment on a date or cost"
        }
        (Screen::Collect, Removed) => "This device is no longer in the organisation",
        (Screen::NewReview | Screen::Answer | Screen::Discuss | Screen::Plan, Removed) => {
            REMOVED_DEVICE
        }
        (_, Removed) => {
            "This device is no longer in the organisation. Jonas Weber removed you from this organisation; existing data stays"
        }
        (_, Member(Owner | Facilitator | Respondent | Observer)) => return None,
    };
    Some(text)
}

#[test]
fn every_page_explains_to_every_role_which_actions_are_not_allowed() {
    for viewer in VIEWERS {
        let (mut window, _) =
            open_on(Screen::Collect, node_state(Secrecy::Open, ReviewState::Open, viewer));
        for screen in Screen::ALL.into_iter().filter(|it| it.needs_workspace()) {
            window.state_mut().state_mut().go(screen);
            window.run_steps(2);
            if let Some(text) = explanation(screen, viewer) {
                assert!(shows_text(&window, text), "{viewer:?} on {screen:?}: {text}");
            }
            let has_banner = shows_text(&window, "This device is no longer in the organisation");
            assert_eq!(has_banner, viewer == Viewer::Removed, "{viewer:?} on {screen:?}");
        }
    }
}

#[test]
fn every_page_can_be_opened_in_every_role() {
    for viewer in VIEWERS {
        let node_state = Arc::new(node_state(Secrecy::Open, ReviewState::Revealed, viewer));
        let (window, _) = open_on(Screen::Collect, NodeState::clone(&node_state));
        for screen in Screen::ALL.into_iter().filter(|it| *it != Screen::Conflicts) {
            let why_not = muster_window::command::WindowCommand::Go(screen)
                .why_not(window.state().state(), &node_state);
            assert_eq!(why_not, None, "{viewer:?} to {screen:?}");
        }
    }
}

#[test]
fn without_a_review_members_can_open_one_or_see_who_can() {
    for viewer in VIEWERS {
        let (mut window, _) = open_on(Screen::Collect, empty_workspace(viewer));
        for screen in [Screen::Answer, Screen::Discuss, Screen::Result] {
            window.state_mut().state_mut().go(screen);
            window.run_steps(2);
            let can_open = matches!(viewer, Viewer::Member(Role::Owner | Role::Facilitator));
            assert_eq!(shows(&window, "Start a new review"), can_open, "{viewer:?} on {screen:?}");
            let is_informed = shows_text(&window, "A facilitator or an owner can start one.");
            assert_eq!(
                is_informed,
                matches!(viewer, Viewer::Member(Role::Respondent | Role::Observer))
            );
        }
    }
}

#[test]
fn a_respondent_can_neither_reveal_nor_close_a_review() {
    let viewer = Viewer::Member(Role::Respondent);
    let (window, _) =
        open_on(Screen::Collect, node_state(Secrecy::Blind, ReviewState::Open, viewer));
    assert!(!shows(&window, "End collecting"));
    assert!(shows(&window, "Only facilitators and owners can end collecting or finish a review."));
    let (window, _) =
        open_on(Screen::Collect, node_state(Secrecy::Blind, ReviewState::Closed, viewer));
    assert!(
        !shows(&window, "Only facilitators and owners can end collecting or finish a review."),
        "nothing is left to do"
    );
}

#[test]
fn a_disabled_button_gives_its_reason_to_screen_readers() {
    let viewer = Viewer::Member(Role::Observer);
    let (mut window, _) =
        open_on(Screen::Answer, node_state(Secrecy::Open, ReviewState::Open, viewer));
    super::press(&mut window, "Read the questions");
    let button = window.get_by_label("Don't know");
    let node = button.accesskit_node();
    assert!(node.is_disabled());
    assert_eq!(node.description().as_deref(), Some("Observers can read results but can't answer"));
}

fn can_be_pressed(it: &AccessKitNode<'_>) -> bool {
    use egui::accesskit::Role::{Button, CheckBox, RadioButton};
    matches!(it.role(), Button | CheckBox | RadioButton) && !it.is_disabled()
}

/// Returns the names of all enabled buttons. Rows of questions contain a question mark and are left
/// out, because they only lead to the question.
fn enabled_buttons(window: &Harness<'_, App>) -> BTreeSet<String> {
    let buttons = window.query_all(By::new().predicate(can_be_pressed));
    let names = buttons.filter_map(|it| it.accesskit_node().label());
    names.filter(|it| !it.contains('?')).collect()
}

/// Presses every button on `screen` except `common_buttons`, and every button that then appears.
fn press_all_buttons(
    window: &mut Harness<'_, App>,
    screen: Screen,
    common_buttons: &BTreeSet<String>,
) {
    let open_page = |window: &mut Harness<'_, App>| {
        window.state_mut().state_mut().open(fake_node::workspace_id(1));
        window.state_mut().state_mut().go(screen);
        window.run_steps(2);
    };
    let press = |window: &mut Harness<'_, App>, name: &str| {
        let named = By::new().label(name).predicate(can_be_pressed);
        if let Some(it) = window.query_all(named).next() {
            it.click_accesskit();
        }
        window.run_steps(2);
    };
    open_page(window);
    let names = enabled_buttons(window);
    for name in names.difference(common_buttons) {
        open_page(window);
        press(window, name);
        for more in enabled_buttons(window).difference(&names) {
            press(window, more);
        }
        // Closes a dialog, and one that asks whether to discard what was typed.
        for _ in 0..2 {
            window.key_press(Key::Escape);
            window.run_steps(1);
        }
    }
}

#[test]
fn no_enabled_button_sends_an_edit_that_a_revealed_or_closed_review_would_refuse() {
    for (role, state, refused) in [
        (Role::Respondent, ReviewState::Revealed, &["edit: Submit("][..]),
        (Role::Owner, ReviewState::Revealed, &["edit: Reveal("]),
        (
            Role::Owner,
            ReviewState::Closed,
            &[
                "edit: Answer {",
                "edit: Agree {",
                "edit: Assign {",
                "edit: Finish {",
                "edit: Reveal(",
                "edit: SetDue {",
                "edit: Submit(",
                "Baselines(",
            ],
        ),
    ] {
        let (mut window, fake_node) =
            open_on(Screen::Settings, node_state(Secrecy::Open, state, Viewer::Member(role)));
        files::ask_in_window(&window.ctx);
        // Collected on Settings: these include the buttons of the sidebar and the status line,
        // which every page has.
        let common_buttons = enabled_buttons(&window);
        for screen in
            [Screen::Collect, Screen::Answer, Screen::Discuss, Screen::Result, Screen::Plan]
        {
            press_all_buttons(&mut window, screen, &common_buttons);
        }
        let requested = fake_node.requested();
        assert!(!requested.is_empty(), "a review that is {state:?} allows some changes");
        let is_refused = |it: &&String| refused.iter().any(|edit| it.contains(edit));
        let wrong: Vec<&String> = requested.iter().filter(is_refused).collect();
        assert!(wrong.is_empty(), "{state:?}: {wrong:#?}");
    }
}
