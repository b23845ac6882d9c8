//! Tests of table headings: a click or the keyboard sorts the rows.

use egui::Key;
use egui_kittest::{
    Harness,
    kittest::{NodeT as _, Queryable as _},
};
use muster_core::navigation::screen::Screen;
use muster_model::control::{ReviewState, op::Secrecy};
use muster_window::app::App;

use super::{
    open_on, press, press_key,
    test_review::{JONAS, LI_NA, MARA, PRIYA, TestReview, level},
};

/// Opens Compare with three questions on which people disagree.
fn open_page() -> Harness<'static, App> {
    let test_review = TestReview::begin(Secrecy::Open, ReviewState::Revealed)
        .answer(MARA, "staffing.capacity", level(1))
        .answer(JONAS, "staffing.capacity", level(2))
        .answer(LI_NA, "staffing.capacity", level(2))
        .answer(MARA, "staffing.skills", level(5))
        .answer(JONAS, "staffing.skills", level(3))
        .answer(MARA, "leadership.ownership", level(3))
        .answer(JONAS, "leadership.ownership", level(1))
        .answer(LI_NA, "leadership.ownership", level(5))
        .answer(PRIYA, "leadership.ownership", level(3));
    let (mut window, _) = open_on(Screen::Discuss, test_review.node_state());
    press(&mut window, "All questions");
    window
}

/// Returns `names` in the order in which they appear on the page, from top to bottom.
fn from_top<'a>(window: &Harness<'_, App>, names: &[&'a str]) -> Vec<&'a str> {
    let top = |name: &str| window.get_by_label_contains(name).rect().top();
    let mut sorted = names.to_vec();
    sorted.sort_by(|a, b| top(a).total_cmp(&top(b)));
    sorted
}

/// Returns the direction that the heading called `name` shows, as a screen reader says it.
fn sort_direction(window: &Harness<'_, App>, name: &str) -> Option<String> {
    window.get_by_label(name).accesskit_node().description()
}

#[test]
fn a_click_sorts_the_next_one_reverses_and_the_third_restores_the_order_of_the_page() {
    let mut window = open_page();
    let rows = [": n 3, median 2", ": n 2, median 4", ": n 4, median 3"];
    let before = from_top(&window, &rows);
    let heading = "Sort by “Median”";
    assert_eq!(sort_direction(&window, heading), None);

    press(&mut window, heading);
    assert_eq!(from_top(&window, &rows), [rows[0], rows[2], rows[1]]);
    assert_eq!(sort_direction(&window, heading).as_deref(), Some("Sorted ascending"));

    press(&mut window, heading);
    assert_eq!(from_top(&window, &rows), [rows[1], rows[2], rows[0]]);
    assert_eq!(sort_direction(&window, heading).as_deref(), Some("Sorted descending"));

    press(&mut window, heading);
    assert_eq!(from_top(&window, &rows), before);
    assert_eq!(sort_direction(&window, heading), None);
}

#[test]
fn enter_on_a_heading_sorts_and_hiding_names_keeps_the_order() {
    let mut window = open_page();
    window.get_by_label("Sort by “n”").focus();
    window.run();
    press_key(&mut window, Key::Enter);
    let rows = [": n 4, median 3", ": n 3, median 2", ": n 2, median 4"];
    let ascending = [rows[2], rows[1], rows[0]];
    assert_eq!(from_top(&window, &rows), ascending);
    press_key(&mut window, Key::H);
    assert_eq!(from_top(&window, &rows), ascending);
}
