//! Tests of the changes on Result: the comparison of two reviews.

use std::sync::Arc;

use egui_kittest::{
    Harness,
    kittest::{NodeT as _, Queryable as _},
};
use muster_base::ids::ReviewId;
use muster_core::navigation::screen::Screen;
use muster_model::{
    control::{ReviewState, op::Secrecy},
    snapshot::{Review, Workspace},
};
use muster_sync::{format::address::NetworkMode, node::state::NodeState};
use muster_window::app::App;

use super::{
    DEFAULT_SIZE, SMALL_SIZES, assert_fits,
    fake_node::{self, FakeNode, NO_REQUESTS},
    open_sized, open_workspace_on, press_anywhere, shows, shows_text,
    test_review::TestReview,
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
