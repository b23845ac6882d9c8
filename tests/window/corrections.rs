//! Tests of corrections: names, titles, due dates, answers taken back and removed reviews.

use std::sync::Arc;

use egui::accesskit::Role;
use egui_kittest::{
    Harness,
    kittest::{By, Queryable as _},
};
use muster_base::ids::ReviewId;
use muster_core::navigation::screen::Screen;
use muster_model::{
    control::{
        ReviewState,
        op::{self, Secrecy},
    },
    snapshot::Review,
};
use muster_window::app::App;

use super::{
    fake_node::{self, set_own_role},
    open_on, press, press_key, press_shortcut, shows, shows_text,
    test_review::{JONAS, MARA, TestReview, level, person},
    type_into,
};

fn test_review() -> TestReview {
    TestReview::begin(Secrecy::Open, ReviewState::Open)
}

/// Replaces the content of the field called `name` with `text`.
fn replace_text(window: &mut Harness<'_, App>, name: &str, text: &str) {
    window.get(By::new().label(name).predicate(|it| it.role() == Role::TextInput)).focus();
    window.run();
    press_shortcut(window, egui::Modifiers::COMMAND, egui::Key::A);
    type_into(window, name, text);
}

#[test]
fn members_can_correct_their_own_name() {
    let (mut window, fake_node) = open_on(Screen::Collect, test_review().node_state());
    super::choose_for(&mut window, "Mara Okafor", "Correct name");
    replace_text(&mut window, "Name", "Jonas Weber");
    assert!(shows_text(&window, "Another member is already called “Jonas Weber”"));
    replace_text(&mut window, "Name", "Mara Okafor-Lind");
    press(&mut window, "Save");
    let requested = fake_node.requested();
    assert_eq!(requested.len(), 1, "{requested:?}");
    assert!(requested[0].contains("to: \"Mara Okafor-Lind\""), "{requested:?}");
    assert_eq!(window.state().state().settings.me, "Mara Okafor-Lind");
}

#[test]
fn a_respondent_can_not_edit_a_review() {
    let mut test_review = test_review();
    set_own_role(&mut test_review.workspace, op::Role::Respondent);
    let (window, _) = open_on(Screen::Collect, test_review.node_state());
    assert!(!shows(&window, "Change due date"));
}

#[test]
fn title_and_due_date_are_corrected_in_one_dialog() {
    let (mut window, fake_node) = open_on(Screen::Collect, test_review().node_state());
    press(&mut window, "Change due date");
    replace_text(&mut window, "Due date (optional)", "soon");
    assert!(shows(&window, "Enter a due date, or leave the field empty."));
    replace_text(&mut window, "Due date (optional)", "2030-06-30");
    replace_text(&mut window, "Title", "2030 H1");
    press(&mut window, "Save");
    let requested = fake_node.requested();
    assert_eq!(requested.len(), 2, "{requested:?}");
    assert!(requested[0].contains("Rename") && requested[1].contains("SetDue"), "{requested:?}");
}

#[test]
fn removing_a_review_offers_undo_instead_of_a_question() {
    let test_review = test_review().answer(JONAS, "leadership.ownership", level(5));
    let (mut window, fake_node) = open_on(Screen::Collect, test_review.node_state());
    press(&mut window, "Review menu");
    press(&mut window, "Remove review");
    assert!(shows(&window, "Undo"));
    assert!(fake_node.requested()[0].contains("RemoveReview("));
}

#[test]
fn all_of_my_answers_can_be_taken_back() {
    let mut test_review = test_review().answer(MARA, "leadership.ownership", level(5));
    let me = person(&test_review.workspace, MARA);
    test_review.review.lanes.get_mut(&me).unwrap().submitted = Some((fake_node::NOW, Vec::new()));
    let (mut window, fake_node) = open_on(Screen::Collect, test_review.node_state());
    press(&mut window, "More for Mara Okafor");
    press(&mut window, "Withdraw all my answers");
    assert!(shows(&window, "Undo"));
    let requested = fake_node.requested();
    assert!(requested.len() == 1 && requested[0].contains("Answer {"), "{requested:?}");
}

#[test]
fn a_guests_answers_are_withdrawn_in_the_dialog_that_removes_them() {
    let mut test_review = test_review().answer(JONAS, "leadership.ownership", level(5));
    let jonas = person(&test_review.workspace, JONAS);
    let member = test_review.workspace.members.get_mut(&jonas).unwrap();
    member.guest = true;
    member.devices.clear();
    let (mut window, fake_node) = open_on(Screen::Collect, test_review.node_state());
    for name in ["More for Jonas Weber", "Remove", "Only withdraw their answers"] {
        super::press_anywhere(&mut window, name);
    }
    assert!(shows(&window, "Undo"));
    let requested = fake_node.requested();
    assert!(requested.iter().any(|it| it.contains("Guest(Answer {")), "{requested:?}");
    assert!(requested.iter().all(|it| !it.contains("Remove(")), "{requested:?}");
}

#[test]
fn an_owner_renames_a_workspace_in_its_menu() {
    let (mut window, fake_node) = open_on(Screen::Home, test_review().node_state());
    press(&mut window, "Organisation menu");
    press(&mut window, "Rename organisation");
    replace_text(&mut window, "Name", "Northwind Clinics");
    press_key(&mut window, egui::Key::Enter);
    assert!(fake_node.requested()[0].contains("Northwind Clinics"), "{:?}", fake_node.requested());
}

#[test]
fn two_reviews_of_one_title_can_be_told_apart() {
    let mut test_review = test_review();
    let mut same_title = Review::clone(&test_review.review);
    same_title.id = ReviewId::from_bytes([0x7e; 16]);
    same_title.ordinal = 1;
    test_review.workspace.reviews.insert(same_title.id, Arc::new(same_title));
    let (mut window, _) = open_on(Screen::Collect, test_review.node_state());
    press(&mut window, "Review menu");
    assert!(shows(&window, "Show 2026 H2 (7e7e7e7e)") && shows(&window, "Show 2026 H2 (03030303)"));
}

#[test]
fn the_framework_is_changed_from_the_dialog_of_the_review() {
    let (mut window, fake_node) = open_on(Screen::Collect, test_review().node_state());
    for name in ["Review menu", "Edit review", "Change framework…", "NIS2", "Start again"] {
        super::press_anywhere(&mut window, name);
    }
    assert!(fake_node.requested()[0].contains("RemoveReview("));
}

#[test]
fn more_people_can_be_asked_after_a_team_has_finished() {
    let finished = TestReview::begin(Secrecy::Open, ReviewState::Closed).answer_all(3).answer(
        JONAS,
        "leadership.ownership",
        level(3),
    );
    let (mut window, fake_node) = open_on(Screen::Result, finished.node_state());
    assert!(!shows(&window, "Ask more people"));
    press_shortcut(&mut window, egui::Modifiers::COMMAND, egui::Key::K);
    window.get_by_label("Search").type_text("Ask more people");
    window.run();
    press_key(&mut window, egui::Key::Enter);
    assert!(fake_node.requested()[0].contains("ExtendReview"));
}

#[test]
fn a_review_that_was_started_twice_is_merged_with_one_press() {
    let begin = || TestReview::begin(Secrecy::Open, ReviewState::Open);
    let (window, _) = open_on(Screen::Collect, begin().node_state());
    assert!(!shows(&window, "Merge the two"));
    let mut test_review = begin().answer(MARA, "staffing.capacity", level(2));
    let id = ReviewId::from_bytes([0xee; 16]);
    let ordinal = test_review.review.ordinal + 1;
    let later = Review { id, ordinal, ..begin().clear_answer("staffing.capacity").review };
    test_review.workspace.reviews.insert(id, Arc::new(later));
    let (mut window, fake_node) = open_on(Screen::Collect, test_review.node_state());
    press(&mut window, "Merge the two");
    let requested = fake_node.requested().join("\n");
    assert!(requested.contains(&format!("Answer {{ review: {id:?}")), "{requested}");
    assert!(requested.contains("staffing.capacity"), "{requested}");
}
