//! Tests of the changes on Result: the comparison of two reviews, and destroying an assessment.

use std::{collections::BTreeMap, sync::Arc};

use egui_kittest::{
    Harness,
    kittest::{NodeT as _, Queryable as _},
};
use muster_model::{
    control::{
        fold::DestroyedAssessment,
        op::{Role, Secrecy},
    },
    ids::{EnvelopeId, ReviewId},
    time::Timestamp,
    workspace::{Assessment, Review, ReviewState, Workspace},
};
use muster_report::destroy::Destroy;
use muster_sync::node::{
    command::{Committed, NetworkMode},
    state::NodeState,
};
use muster_view::text::{advice::Advice, screen::Screen};
use muster_window::{
    app::App,
    bridge::requests::{Commit, Run},
};

use super::{
    DEFAULT_SIZE, SMALL_SIZES, assert_fits,
    fake_node::{self, FakeNode, NO_REQUESTS, set_own_role},
    open_sized, open_workspace_on, press, press_anywhere, shows, shows_text,
    test_review::TestReview,
    type_into,
};

/// Returns a workspace with a closed review in which every answer is `level`.
fn workspace_at_level(level: u32) -> Workspace {
    let node_state =
        TestReview::begin(Secrecy::Open, ReviewState::Closed).answer_all(level).node_state();
    Workspace::clone(node_state.workspaces.values().next().unwrap().workspace.unredacted())
}

/// Returns a workspace with reviews of these titles, oldest first. All answers of a review have the level
/// that is given with its title.
fn node_state_with(levels: &[(&str, u32)]) -> NodeState {
    let mut workspace = workspace_at_level(levels[0].1);
    workspace.reviews.clear();
    for (ordinal, (title, level)) in levels.iter().enumerate() {
        let review = workspace_at_level(*level).reviews.pop_first().unwrap().1;
        let id = ReviewId::from_bytes([u8::try_from(ordinal).unwrap() + 1; 16]);
        let review = Review { id, title: (*title).to_owned(), ordinal, ..Review::clone(&review) };
        workspace.reviews.insert(id, Arc::new(review));
    }
    fake_node::node_state(vec![(workspace, NetworkMode::Off)])
}

fn open_page(node_state: NodeState, size: egui::Vec2) -> (Harness<'static, App>, FakeNode) {
    let (mut window, fake_node) = open_sized(node_state, size);
    open_workspace_on(&mut window, Screen::Result);
    super::show_detail(&mut window, "What changed");
    (window, fake_node)
}

#[test]
fn the_latest_review_is_compared_with_the_one_before_it() {
    let (window, fake_node) =
        open_page(node_state_with(&[("2026 H1", 2), ("2026 H2", 3)]), DEFAULT_SIZE);
    let selected_review = |name: &str| window.get_by_label(name).accesskit_node().value().unwrap();
    assert!(selected_review("Earlier review").starts_with("2026 H1"));
    assert!(selected_review("Later review").starts_with("2026 H2"));
    assert!(shows(&window, "The tier is higher than before."));
    assert!(shows(&window, "Why the tier changed"));
    assert!(shows_text(&window, "Before: not met"));
    assert!(shows_text(&window, "After: met"));
    assert!(shows_text(&window, "2026 H1: 2.0 · "), "the trend rounds as the result does");
    assert!(shows_text(&window, "Improved: "));
    assert!(!shows_text(&window, "Worse: "));
    assert_eq!(fake_node.requested(), NO_REQUESTS);
}

#[test]
fn other_reviews_can_be_compared() {
    let three = [("2025 H2", 4), ("2026 H1", 2), ("2026 H2", 3)];
    let (mut window, _) = open_page(node_state_with(&three), DEFAULT_SIZE);
    assert!(shows(&window, "The tier is higher than before."));
    press_anywhere(&mut window, "Earlier review");
    window.get_by_label_contains("2025 H2 · ").click();
    window.run();
    assert!(shows_text(&window, "Worse: "));
    assert!(!shows_text(&window, "Improved: "));
}

#[test]
fn a_single_review_is_not_compared() {
    let (mut window, _) = open_page(node_state_with(&[("2026 H1", 3)]), DEFAULT_SIZE);
    assert!(shows_text(&window, "needs two reviews with results"));
    press_anywhere(&mut window, "Start the next review");
    assert_eq!(window.state().state().screen, Screen::NewReview);
}

#[test]
fn history_fits_a_small_window() {
    for size in SMALL_SIZES {
        let (window, _) = open_page(node_state_with(&[("2026 H1", 2), ("2026 H2", 3)]), size);
        assert_fits(&window);
    }
}

#[test]
fn an_owner_has_to_type_the_title_to_destroy_an_assessment() {
    let node_state = node_state_with(&[("2026 H1", 2), ("2026 H2", 3)]);
    let synced_workspace = node_state.workspaces.values().next().unwrap();
    let title = synced_workspace.workspace.assessments.values().next().unwrap().title.clone();
    let (mut window, fake_node) = open_page(node_state, DEFAULT_SIZE);
    super::show_detail(&mut window, "Retention");
    press_anywhere(&mut window, "Destroy the content of");
    assert!(shows(&window, &format!("Destroy the content of “{title}”?")));
    press(&mut window, "Destroy forever");
    assert_eq!(fake_node.requested(), NO_REQUESTS, "the title was not typed");
    type_into(&mut window, "Type its title to confirm", &title);
    press(&mut window, "Destroy forever");
    assert_eq!(fake_node.requested(), NO_REQUESTS, "the user hasn't chosen an export folder");
    press(&mut window, "Skip the export");
    press(&mut window, "Destroy forever");
    let requested = fake_node.requested();
    assert!(requested.len() == 1 && requested[0].contains("Destroy("), "{requested:?}");
}

#[test]
fn the_destroy_dialog_says_what_stays_with_the_provider_of_a_folder() {
    for folders in [Vec::new(), vec![super::folders::shared_folder()]] {
        let has_folder = !folders.is_empty();
        let mut node_state = node_state_with(&[("2026 H1", 2), ("2026 H2", 3)]);
        Arc::make_mut(node_state.workspaces.values_mut().next().unwrap()).sync.folders = folders;
        let (mut window, _) = open_page(node_state, DEFAULT_SIZE);
        super::show_detail(&mut window, "Retention");
        press_anywhere(&mut window, "Destroy the content of");
        assert_eq!(shows_text(&window, "version history"), has_folder);
    }
}

#[test]
fn an_assessment_is_exported_before_it_is_destroyed_and_kept_if_that_fails() {
    let node_state = node_state_with(&[("2026 H1", 2), ("2026 H2", 3)]);
    let synced_workspace = node_state.workspaces.values().next().unwrap();
    let title = synced_workspace.workspace.assessments.values().next().unwrap().title.clone();
    let (mut window, fake_node) = open_page(node_state, DEFAULT_SIZE);
    super::show_detail(&mut window, "Retention");
    press_anywhere(&mut window, "Destroy the content of");
    type_into(&mut window, "Folder", "/tmp/out");
    type_into(&mut window, "Type its title to confirm", &title);
    press(&mut window, "Destroy forever");
    let requested = fake_node.requested();
    assert!(
        requested.len() == 1 && requested[0].starts_with("Destroy { export: "),
        "{requested:?}"
    );
    assert!(requested[0].contains("/tmp/out"), "{requested:?}");
    let failed = Advice::new("The folder is full", "Nothing was destroyed");
    fake_node.reply::<Run<Destroy>>(Err(failed));
    window.run_steps(3);
    assert!(shows(&window, "The folder is full"));
    assert_eq!(fake_node.requested().len(), 1, "nothing is destroyed");
    press(&mut window, "Destroy forever");
    fake_node.reply::<Run<Destroy>>(Ok(4));
    window.run_steps(3);
    let requested = fake_node.requested();
    assert!(requested.len() == 3 && requested[2].contains("Destroy("), "{requested:?}");
    assert!(!shows_text(&window, "is destroyed on this device"));
    super::reply::<Commit>(&mut window, &fake_node, Ok(Committed::default()));
    assert!(
        shows_text(&window, "is destroyed on this device")
            && shows_text(&window, "Exported to /tmp/out")
    );

    // If the dialog is closed during the export, nothing is destroyed: the fourth request is the export.
    super::show_detail(&mut window, "Retention");
    press_anywhere(&mut window, "Destroy the content of");
    type_into(&mut window, "Folder", "/tmp/other");
    type_into(&mut window, "Type its title to confirm", &title);
    press(&mut window, "Destroy forever");
    press(&mut window, "Cancel");
    fake_node.reply::<Run<Destroy>>(Ok(4));
    window.run_steps(3);
    assert_eq!(fake_node.requested().len(), 4);
}

#[test]
fn a_respondent_can_not_destroy_an_assessment_and_destroyed_ones_stay_listed() {
    let mut node_state = node_state_with(&[("2026 H1", 2), ("2026 H2", 3)]);
    let shown = node_state.workspaces.values().next().unwrap();
    let mut workspace = Workspace::clone(shown.workspace.unredacted());
    set_own_role(&mut workspace, Role::Respondent);
    let by = workspace.me.unwrap();
    let (_, assessment) = workspace.assessments.pop_first().unwrap();
    let destroyed = DestroyedAssessment {
        assessment: Assessment { title: "What was".to_owned(), ..assessment.clone() },
        reviews: BTreeMap::new(),
        by,
        at: Timestamp(1_795_000_000_000),
        op: EnvelopeId::from_bytes([9; 32]),
    };
    workspace.destroyed.insert(assessment.id, Arc::new(destroyed));
    workspace.assessments.insert(assessment.id, assessment);
    node_state = fake_node::node_state(vec![(workspace, NetworkMode::Off)]);
    let (mut window, fake_node) = open_page(node_state, DEFAULT_SIZE);
    super::show_detail(&mut window, "Retention");
    assert!(shows(&window, "What was"));
    window.get_by_label_contains("0 reviews, destroyed by");
    let button = window.get_by_label_contains("Destroy the content of");
    assert!(button.accesskit_node().is_disabled());
    assert_eq!(fake_node.requested(), NO_REQUESTS);
}
