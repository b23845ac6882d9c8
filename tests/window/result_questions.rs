//! Tests of Result's explanations: why this tier, and the questions of a dimension.

use std::sync::Arc;

use egui_kittest::{Harness, kittest::Queryable as _};
use muster_base::ids::ReviewId;
use muster_core::navigation::screen::Screen;
use muster_model::{
    control::{
        ReviewState,
        op::{Role, Secrecy},
    },
    snapshot::{Review, Workspace},
};
use muster_scoring::{
    answer::{Answer, AnswerValue},
    framework::shipped_frameworks,
};
use muster_sync::{format::address::NetworkMode, node::state::NodeState};
use muster_window::app::App;

use super::{
    SMALL_SIZES, assert_fits,
    fake_node::{self, set_own_role},
    go_to, open_on, open_sized, open_workspace_on, press_anywhere, press_key, shows, shows_text,
    test_review::{JONAS, MARA, TestReview, framework, level},
};

fn open_page(node_state: NodeState) -> Harness<'static, App> {
    open_on(Screen::Result, node_state).0
}

/// Returns a review in which Mara chose the level that `level_of` gives each question.
fn review_with(state: ReviewState, level_of: impl Fn(&str) -> u32) -> TestReview {
    let mut review = TestReview::begin(Secrecy::Open, state);
    for question in framework().questions().into_iter().filter(|it| it.scale.is_some()) {
        let id = question.id.as_str();
        review = review.answer(MARA, id, level(level_of(id)));
    }
    review
}

/// Returns a review whose score would do for Strategic, but in which two dimensions lag behind.
fn held_back() -> TestReview {
    let note = "The board never asks".to_owned();
    review_with(ReviewState::Revealed, |id| match id {
        "leadership.budget" | "staffing.key-person" => 1,
        "leadership.ownership" | "staffing.skills" | "staffing.capacity" => 3,
        _ if id.starts_with("leadership") || id.starts_with("staffing") => 2,
        _ => 3,
    })
    .answer(JONAS, "leadership.agenda", Answer { note, ..level(1) })
    .answer(MARA, "leadership.agenda", level(3))
}

/// Returns [`held_back`] after a review with level 2 everywhere.
pub(super) fn second_review() -> NodeState {
    let workspace_of = |review: TestReview| {
        let state = review.node_state();
        Workspace::clone(state.workspaces.values().next().unwrap().workspace.unredacted())
    };
    let earlier = workspace_of(review_with(ReviewState::Closed, |_| 2));
    let mut workspace = workspace_of(held_back());
    let later = workspace.reviews.pop_first().unwrap().1;
    let earlier = earlier.reviews.values().next().unwrap();
    for (ordinal, (title, review)) in (0_u8..).zip([("2026 H1", earlier), ("2026 H2", &later)]) {
        let id = ReviewId::from_bytes([ordinal + 1; 16]);
        let title = title.to_owned();
        let review = Review { id, title, ordinal: ordinal.into(), ..Review::clone(review) };
        workspace.reviews.insert(id, Arc::new(review));
    }
    fake_node::node_state(vec![(workspace, NetworkMode::Off)])
}

#[test]
fn the_banner_names_what_holds_the_tier_back_and_one_click_lists_the_conditions() {
    let mut window = open_page(held_back().node_state());
    assert!(shows(&window, "Held back by Leadership and Staffing"));
    assert!(!shows(&window, "To reach Strategic"));
    press_anywhere(&mut window, "Why this tier");
    for text in [
        "To reach Strategic",
        "4 dimensions at 2.6 or more",
        "only 3",
        "Overall score of 2.6 or more",
        "Every dimension at 1.6 or more",
        "Every essential at level 2 or more",
        "lowest 3",
    ] {
        assert!(shows(&window, text), "{text}");
    }
    assert!(shows_text(&window, " steps would get you there"));
}

#[test]
fn a_failed_essential_is_named_and_is_the_only_step() {
    let review =
        review_with(ReviewState::Revealed, |id| if id == "technology.backup" { 1 } else { 4 });
    let mut window = open_page(review.node_state());
    assert!(shows(&window, "Held back by Backup and restore"));
    press_anywhere(&mut window, "Why this tier");
    assert!(shows(&window, "One step would get you there") && shows(&window, "From 1 to 2"));
    assert!(shows(&window, "Open finding"));
}

#[test]
fn a_step_names_the_work_of_each_level_and_opens_its_question() {
    let mut window = open_page(held_back().node_state());
    press_anywhere(&mut window, "Why this tier");
    assert!(shows(&window, "From 1 to 3"));
    assert!(shows_text(&window, "security spending. Agree a single security budget"));
    press_anywhere(&mut window, "Show the step: Cover for key people");
    assert!(shows(&window, "Close Staffing") && shows(&window, "Level 1, Ad hoc"));
}

#[test]
fn a_step_on_a_checked_question_asks_for_a_new_check() {
    let mut window = open_page(review_with(ReviewState::Revealed, |_| 4).check_all().node_state());
    press_anywhere(&mut window, "Why this tier");
    assert!(shows_text(&window, ". Check it again"));
}

#[test]
fn a_step_becomes_a_finding_also_above_the_expected_level() {
    let (mut window, fake_node) =
        open_on(Screen::Result, review_with(ReviewState::Revealed, |_| 3).node_state());
    press_anywhere(&mut window, "Why this tier");
    window.query_all_by_label_contains("Add a finding: ").next().unwrap().click_accesskit();
    window.run();
    let [request] = fake_node.requested().try_into().unwrap();
    assert!(request.contains("FindingRecord") && !request.contains("advice: \"\""), "{request}");
}

#[test]
fn an_unrated_essential_makes_rating_it_the_next_step() {
    for (state, screen) in
        [(ReviewState::Open, Screen::Answer), (ReviewState::Revealed, Screen::Discuss)]
    {
        let mut review = review_with(state, |_| 3).clear_answer("technology.backup");
        let own = review.review.assignments.get_mut(&review.workspace.me.unwrap()).unwrap();
        own.insert("technology".parse().unwrap());
        let mut window = open_page(review.node_state());
        assert!(shows_text(&window, "No tier yet: Backup and restore needs a rating"));
        window.get_by_label("Rate it").click();
        window.run();
        let shown = window.state().state();
        assert_eq!(shown.screen, screen);
        assert_eq!(shown.question.as_ref().unwrap().as_str(), "technology.backup");
    }
}

#[test]
fn without_a_result_the_next_step_after_collecting_is_a_rating() {
    let framework = muster_core::setup::defaults::framework().unwrap();
    let mut review = review_with(ReviewState::Revealed, |_| 3);
    for question in framework.questions().into_iter().filter(|it| !it.essential) {
        review = review.clear_answer(question.id.as_str());
    }
    let mut window = open_page(review.node_state());
    assert!(shows_text(&window, "No result"));
    window.get_by_label("Discuss 41 questions").click();
    window.run();
    assert_eq!(window.state().state().screen, Screen::Discuss);
}

#[test]
fn a_dimension_unfolds_into_its_questions_with_last_time_and_the_weakest_in_detail() {
    let mut window = open_page(second_review());
    press_anywhere(&mut window, "Show Leadership");
    assert!(shows(&window, "2 answers, from 1 to 3"));
    assert!(shows(&window, "Level 1, Ad hoc") && shows(&window, "Next step"));
    assert!(shows_text(&window, "2 → 1 ("), "the change of the funding");
    assert!(shows(&window, "Better") && shows(&window, "Rated lower"));
    assert!(shows(&window, "Lack of leadership and staff"), "the barrier");
    press_anywhere(&mut window, "Show Executive oversight");
    assert!(shows_text(&window, "formal executive oversight of security: 50"));
    assert!(shows(&window, "AlertMedia, Security Maturity Benchmark Report, 2026"));
    press_anywhere(&mut window, "Close Leadership");
    assert!(!shows(&window, "Next step"));
}

#[test]
fn notes_stay_folded_and_only_facilitators_can_open_them() {
    let mut window = open_page(held_back().node_state());
    press_anywhere(&mut window, "Show Leadership");
    press_anywhere(&mut window, "Show Executive oversight");
    assert!(!shows_text(&window, "The board never asks"));
    press_anywhere(&mut window, "Show 1 note");
    assert!(shows_text(&window, "The board never asks"));
    go_to(&mut window, Screen::Plan);
    go_to(&mut window, Screen::Result);
    assert!(shows(&window, "Show 1 note") && !shows_text(&window, "The board never asks"));

    let mut review = held_back();
    set_own_role(&mut review.workspace, Role::Respondent);
    let mut window = open_page(review.node_state());
    if !shows(&window, "Show Executive oversight") {
        press_anywhere(&mut window, "Show Leadership");
    }
    press_anywhere(&mut window, "Show Executive oversight");
    assert!(shows(&window, "Next step"));
    assert!(
        !shows(&window, "Show 1 note") && !shows(&window, "Add a finding: Executive oversight")
    );
}

#[test]
fn a_respondent_begins_at_their_own_dimension() {
    let mut review = TestReview::begin(Secrecy::Open, ReviewState::Revealed);
    for question in framework().questions().into_iter().filter(|it| it.scale.is_some()) {
        let id = question.id.as_str();
        review = review.answer(if id.starts_with("staffing") { MARA } else { JONAS }, id, level(2));
    }
    set_own_role(&mut review.workspace, Role::Respondent);
    let window = open_page(review.node_state());
    assert!(shows(&window, "Close Staffing") && shows(&window, "Next step"));
}

#[test]
fn an_essential_and_a_dimension_open_by_keyboard() {
    let mut window = open_page(held_back().node_state());
    for (button, dimension) in
        [("Show the essential: Backup and restore", "Technology"), ("Show Staffing", "Staffing")]
    {
        window.get_by_label(button).focus();
        window.run();
        press_key(&mut window, egui::Key::Enter);
        assert!(shows(&window, &format!("Close {dimension}")));
    }
}

/// Returns a review of the shipped framework at `position`, with its levels in turn.
pub(super) fn mixed_review(position: usize) -> NodeState {
    let framework = shipped_frameworks().remove(position);
    let mut review =
        TestReview::begin_with(Arc::clone(&framework), Secrecy::Open, ReviewState::Revealed);
    for (nth, question) in framework.questions().into_iter().enumerate() {
        let Some(scale) = framework.scale_of(question) else { continue };
        let level = scale.levels().nth(nth % scale.levels().count()).unwrap().id.clone();
        review = review.answer(MARA, question.id.as_str(), Answer::new(AnswerValue::Option(level)));
    }
    review.node_state()
}

#[test]
fn every_framework_explains_its_result_in_a_small_window() {
    for (position, framework) in shipped_frameworks().iter().enumerate() {
        let size = SMALL_SIZES[position % SMALL_SIZES.len()];
        let (mut window, _) = open_sized(mixed_review(position), size);
        open_workspace_on(&mut window, Screen::Result);
        press_anywhere(&mut window, "Why this ");
        let pack = &framework.pack().id;
        assert!(
            shows_text(&window, "get you there") || shows_text(&window, "fall short"),
            "{pack}"
        );
        let dimension = framework.short_title(&framework.dimensions()[0]);
        window.get_by_label(&format!("Show {dimension}")).click_accesskit();
        window.run();
        assert!(shows(&window, &format!("Close {dimension}")), "{pack}");
        assert_fits(&window);
    }
}
