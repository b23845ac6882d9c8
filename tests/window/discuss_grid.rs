//! Tests of the grid on Discuss.
//!
//! The key `H` hides or shows the names of respondents. In labels, `n` is the number of answers.

use egui::Key;
use egui_kittest::{
    Harness,
    kittest::{NodeT as _, Queryable as _},
};
use muster_core::navigation::screen::Screen;
use muster_model::control::{ReviewState, op::Secrecy};
use muster_window::app::App;

use super::{
    DEFAULT_SIZE, SMALL_SIZES, assert_fits, open_on, open_sized, open_workspace_on, press,
    press_key, shows, shows_text,
    test_review::{JONAS, LI_NA, MARA, PRIYA, TestReview, level},
};

/// Opens the grid. Mara answers 4 where the three others answer 2 or 3.
fn open_page(size: egui::Vec2) -> Harness<'static, App> {
    let mut test_review = TestReview::begin(Secrecy::Open, ReviewState::Revealed)
        .answer(MARA, "staffing.capacity", level(4))
        .answer(MARA, "staffing.skills", level(3));
    for (position, chosen) in [(JONAS, 2), (LI_NA, 2), (PRIYA, 3)] {
        test_review = test_review.answer(position, "staffing.capacity", level(chosen));
    }
    let (mut window, _) = open_sized(test_review.node_state(), size);
    open_workspace_on(&mut window, Screen::Discuss);
    press(&mut window, "All questions");
    window
}

#[test]
fn a_row_has_the_number_of_answers_and_their_median() {
    let window = open_page(DEFAULT_SIZE);
    assert!(shows_text(&window, ": n 4, median 2.5"));
}

#[test]
fn members_without_an_answer_are_named_beside_the_question() {
    let test_review = TestReview::begin(Secrecy::Open, ReviewState::Revealed)
        .answer(MARA, "staffing.capacity", level(4))
        .answer(JONAS, "staffing.capacity", level(2));
    let (mut window, _) = open_on(Screen::Discuss, test_review.node_state());
    press(&mut window, "All questions");
    assert!(shows(&window, "No answer from Li Na and Priya Raman"));
    press_key(&mut window, Key::H);
    assert!(shows(&window, "2 people gave no answer"), "with names off");
}

#[test]
fn compare_fits_a_small_window() {
    for size in SMALL_SIZES {
        assert_fits(&open_page(size));
    }
}

#[test]
fn agreed_questions_are_marked_and_listed_last() {
    let test_review = TestReview::with_disagreements().agree("leadership.ownership", 4);
    let (mut window, _) = open_on(Screen::Discuss, test_review.node_state());
    press(&mut window, "All questions");
    let rows: Vec<String> = window
        .query_all_by_label_contains(": n 2, median")
        .filter_map(|it| it.accesskit_node().label())
        .collect();
    assert!(rows.len() == 2 && rows[1].ends_with(", agreed"), "{rows:?}");
    assert!(
        shows(&window, "To decide: 45"),
        "the other disagreement, and the unanswered questions"
    );
    press(&mut window, &rows[0]);
    press(&mut window, "Discuss this question");
    assert!(shows(&window, "Leave undecided"));
}

#[test]
fn a_checked_question_shows_the_level_that_was_found() {
    let review = TestReview::begin(Secrecy::Open, ReviewState::Revealed).answer_all(4).check_all();
    let (mut window, _) = open_on(Screen::Discuss, review.node_state());
    press(&mut window, "All questions");
    assert!(shows(&window, "Checked: 2"));
}

#[test]
fn a_check_is_begun_from_the_list_of_all_questions() {
    let review = TestReview::begin(Secrecy::Open, ReviewState::Revealed).answer_all(4);
    let (mut window, _) = open_on(Screen::Discuss, review.node_state());
    press(&mut window, "All questions");
    press(&mut window, "Add a check");
    assert!(shows(&window, "Save check"));
}
