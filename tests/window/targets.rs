//! Tests of the targets on Plan: targets, gaps, baselines and facts.

use std::sync::Arc;

use egui_kittest::{
    Harness,
    kittest::{NodeT as _, Queryable as _},
};
use muster_core::navigation::screen::Screen;
use muster_model::{
    content::edit::Edit,
    control::{
        ReviewState,
        op::{Role, Secrecy},
    },
    snapshot::Review,
};
use muster_scoring::{
    answer::setting::{ReviewSettings, TargetLevel},
    framework::{Framework, shipped_framework},
};
use muster_sync::node::state::NodeState;
use muster_window::{
    app::App,
    command::{Effect, WindowCommand},
};

use super::{
    DEFAULT_SIZE, SMALL_SIZES, Unchecked, assert_fits,
    fake_node::{FakeNode, NO_REQUESTS, set_own_role},
    go_to, happens, open_new_workspace, open_sized, open_workspace_on, press, press_anywhere,
    shows, shows_text,
    test_review::{JONAS, TestReview, framework, node_id},
    type_into, wait_until,
};

fn review_without_targets() -> TestReview {
    TestReview::begin(Secrecy::Open, ReviewState::Revealed).answer_all(2)
}

/// Returns a review of the default framework that has a target, so that Plan offers them.
pub(super) fn test_review() -> TestReview {
    review_without_targets().target("measurement", 3, &[])
}

fn open_page_sized(node_state: NodeState, size: egui::Vec2) -> (Harness<'static, App>, FakeNode) {
    let (mut window, fake_node) = open_sized(node_state, size);
    open_workspace_on(&mut window, Screen::Plan);
    open_detail(&mut window, "Targets");
    (window, fake_node)
}

fn open_page(node_state: NodeState) -> (Harness<'static, App>, FakeNode) {
    open_page_sized(node_state, DEFAULT_SIZE)
}

/// Opens the part of Plan called `name` from the menu.
pub(super) fn open_detail(window: &mut Harness<'_, App>, name: &str) {
    if shows(window, "Back to the plan") {
        press(window, "Back to the plan");
    }
    press(window, "More");
    press(window, name);
}

/// Opens the drop-down list called `list` and chooses `level`.
fn choose_level(window: &mut Harness<'_, App>, list: &str, level: &str) {
    window.get_by_label(list).click_accesskit();
    window.run();
    // Without the mouse, because the level may be scrolled out of sight.
    window.get_by_label(level).click_accesskit();
    window.run();
}

#[test]
fn the_default_framework_offers_no_targets() {
    let (mut window, _) = open_sized(review_without_targets().node_state(), DEFAULT_SIZE);
    open_workspace_on(&mut window, Screen::Plan);
    press(&mut window, "More");
    assert!(shows(&window, "Import actions…") && !shows(&window, "Targets"));
}

#[test]
fn a_target_is_set_for_a_whole_dimension() {
    let (mut window, fake_node) = open_page(test_review().node_state());
    choose_level(&mut window, "Target of Leadership", "4 Managed");
    let requested = fake_node.requested();
    assert_eq!(requested.len(), 1, "{requested:?}");
    let expected = "settings: [Target { node: Name(\"leadership\"), target_level: Some(Option(Name(\"level4\"))) }]";
    assert!(requested[0].contains(expected), "{requested:?}");
}

#[test]
fn a_question_can_have_another_target_than_its_dimension() {
    let (mut window, fake_node) =
        open_page(test_review().target("leadership", 4, &[]).node_state());
    press_anywhere(&mut window, "Target per question: Leadership");
    let name = format!("Target of {}", first_question());
    window.get_by_label(&name).click_accesskit();
    window.run();
    press(&mut window, "5 Optimizing");
    assert!(
        fake_node.requested()[0].contains("Name(\"leadership.ownership\")"),
        "{:?}",
        fake_node.requested()
    );
}

fn first_question() -> String {
    let framework = framework();
    let node = framework.node(&node_id("leadership.ownership")).unwrap();
    muster_core::text::labels::question_subject(&framework, node)
}

#[test]
fn the_chart_shows_score_and_target() {
    let (window, _) = open_page(test_review().target("leadership", 4, &[]).node_state());
    assert!(shows_text(&window, "Leadership: 2.0, target 4.0"));
}

#[test]
fn concurrently_set_targets_get_the_card_of_a_conflict() {
    let (mut window, _) =
        open_page(test_review().target("staffing", 4, &[(JONAS, 3)]).node_state());
    crate::open_conflicts(&mut window);
    assert!(shows_text(&window, "Keep that"));
    assert!(shows_text(&window, "Jonas Weber"));
}

#[test]
fn a_respondent_sees_targets_and_changes_none() {
    let mut test_review = test_review().target("leadership", 4, &[]);
    set_own_role(&mut test_review.workspace, Role::Respondent);
    let (window, fake_node) = open_page(test_review.node_state());
    assert!(shows(
        &window,
        "Only facilitators and owners can set targets, baselines and counted numbers"
    ));
    assert!(window.get_by_label("Target of Leadership").accesskit_node().is_disabled());
    assert_eq!(fake_node.requested(), NO_REQUESTS);
}

#[test]
fn a_baseline_can_be_selected_until_the_review_is_closed() {
    let short_form = "Short form (16 questions)";
    let (mut window, fake_node) = open_page(test_review().node_state());
    press_anywhere(&mut window, short_form);
    let requested = fake_node.requested();
    assert!(requested[0].contains("settings: [Baselines({Name(\"short\")})]"), "{requested:?}");
    let mut closed = test_review();
    closed.review.state = ReviewState::Closed;
    let (window, _) = open_page(closed.node_state());
    assert!(!window.get_by_label("Target of Leadership").accesskit_node().is_disabled());
    assert!(window.get_by_label(short_form).accesskit_node().is_disabled());
}

#[test]
fn the_page_fits_a_small_window() {
    for size in SMALL_SIZES {
        let (mut window, _) = open_page_sized(
            test_review().target("leadership", 4, &[(JONAS, 3)]).node_state(),
            size,
        );
        assert_fits(&window);
        press_anywhere(&mut window, "Target per question: Leadership");
        assert_fits(&window);
    }
}

/// Returns a framework whose second tier also depends on a fact, a number that a facilitator
/// enters.
fn framework_with_fact() -> Arc<Framework> {
    let text =
        String::from_utf8(shipped_framework("it-security").unwrap().canonical_bytes()).unwrap();
    let condition = r#""measure":"overall","min":"1.5"}"#;
    assert!(text.contains(condition), "{text}");
    let text = text.replace(
        condition,
        r#""measure":"overall","min":"1.5"},{"facts":{"id":"days_lost","max":"3"}}"#,
    );
    Arc::new(Framework::parse(text.as_bytes(), "pack.json").unwrap())
}

fn review(window: &Harness<'_, App>) -> Option<Arc<Review>> {
    let app = window.state();
    let node_state = app.node_state();
    let shown = node_state.workspaces.values().next()?;
    shown.workspace.reviews.values().next().cloned()
}

/// Waits until the stored settings fulfil `condition`.
fn wait_until_stored(window: &mut Harness<'_, App>, condition: impl Fn(&ReviewSettings) -> bool) {
    if happens(window, |window| review(window).is_some_and(|it| condition(&it.settings))) {
        return;
    }
    let toasts = &window.state().state().toasts;
    panic!(
        "the settings are not stored: {:?}, {toasts:?}",
        review(window).map(|it| it.settings.clone())
    );
}

#[test]
fn with_a_real_node_targets_and_settings_are_stored_and_can_be_undone() {
    let folder = tempfile::tempdir().unwrap();
    let mut window = open_new_workspace(&folder.path().join("data"));
    let create = Edit::CreateAssessment {
        pack: framework_with_fact().canonical_bytes(),
        title: "Plants".to_owned(),
        scope: String::new(),
    };
    window.state_mut().run_case(Unchecked(create));
    wait_until(&mut window, |window| {
        window
            .state()
            .node_state()
            .workspaces
            .values()
            .any(|it| !it.workspace.assessments.is_empty())
    });
    let workspace = window.state().node_state().workspaces.values().next().unwrap().clone();
    let assessment = *workspace.workspace.assessments.keys().next().unwrap();
    window.state_mut().run_case(super::plain_review(assessment));
    wait_until(&mut window, |it| review(it).is_some());
    go_to(&mut window, Screen::Plan);
    open_detail(&mut window, "Targets");

    choose_level(&mut window, "Target of Governance", "4 Managed");
    let level4 = TargetLevel::Option("level4".parse().unwrap());
    wait_until_stored(&mut window, |it| it.targets().values().eq([&level4]));
    press_anywhere(&mut window, "Site with offices only (IT)");
    wait_until_stored(&mut window, |it| it.baselines().len() == 1);
    type_into(&mut window, "Days lost", "2.5");
    press_anywhere(&mut window, "Save Days lost");
    wait_until_stored(&mut window, |settings| {
        settings.facts().values().any(|it| it.to_string() == "2.5")
    });
    // Numbers of targets, baselines and facts after each undo.
    for expected in [(1, 1, 0), (1, 0, 0), (0, 0, 0)] {
        window.state_mut().push_effect(Effect::Run(WindowCommand::Undo));
        wait_until_stored(&mut window, |it| {
            (it.targets().len(), it.baselines().len(), it.facts().len()) == expected
        });
    }
}
