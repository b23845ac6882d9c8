//! Tests of the grid on Discuss: disagreements, filters by team, and the comparison of two teams.
//!
//! The key `H` hides or shows the names of respondents. In labels, `n` is the number of answers.

use egui::Key;
use egui_kittest::{
    Harness,
    kittest::{NodeT as _, Queryable as _},
};
use muster_model::{
    control::op::Secrecy,
    edit::{Agreement, Decision},
    ids::EnvelopeId,
    workspace::{ReviewState, TeamMembership},
};
use muster_view::text::screen::Screen;
use muster_window::app::App;

use super::{
    DEFAULT_SIZE, SMALL_SIZES, assert_fits,
    fake_node::NOW,
    open, open_sized, open_workspace_on, press, press_key, shows, shows_text,
    test_review::{JONAS, LI_NA, MARA, PRIYA, TestReview, level, node_id},
};

const HIDDEN_FOR_ONE_PERSON: &str =
    "Hidden while names are off: a single person would be identifiable.";

/// Opens the grid. Mara, of the board, answers 4 where the three people in IT answer 2 or 3.
fn open_page(size: egui::Vec2) -> Harness<'static, App> {
    let mut test_review = TestReview::begin(Secrecy::Open, ReviewState::Revealed)
        .answer(MARA, "staffing.capacity", level(4))
        .answer(MARA, "staffing.skills", level(3));
    for (position, chosen) in [(JONAS, 2), (LI_NA, 2), (PRIYA, 3)] {
        test_review = test_review.answer(position, "staffing.capacity", level(chosen));
    }
    for member in test_review.workspace.members.values_mut() {
        let name = if member.seniority == MARA { "Board" } else { "IT" }.to_owned();
        let op = EnvelopeId::from_bytes([4; 32]);
        member.teams = vec![TeamMembership { name, by: member.id, at: NOW, op }];
    }
    let (mut window, _) = open_sized(test_review.node_state(), size);
    open_workspace_on(&mut window, Screen::Discuss);
    press(&mut window, "All questions");
    window
}

#[test]
fn two_teams_are_compared_with_counts_and_one_person_has_no_spread() {
    let mut window = open_page(DEFAULT_SIZE);
    press(&mut window, "Between teams");
    assert!(shows(&window, "Team Board and Team IT"));
    assert!(shows(&window, "Team Board n = 1, Team IT n = 3, over 1 question"));
    assert!(shows(&window, "On average, Team Board rates 50 % higher."));
    assert!(shows_text(&window, ": Team Board 4 (n 1), Team IT 2 (n 3, 2–3)"));
}

#[test]
fn without_names_no_figure_describes_a_single_person() {
    let mut window = open_page(DEFAULT_SIZE);
    press(&mut window, "Between teams");
    press_key(&mut window, Key::H);
    assert!(shows(&window, HIDDEN_FOR_ONE_PERSON));
    assert!(!shows_text(&window, "Team Board 4"));
    press_key(&mut window, Key::H);
    assert!(shows_text(&window, "Team Board 4"));
}

#[test]
fn a_filter_by_team_counts_only_answers_of_that_team_and_needs_names() {
    let mut window = open_page(DEFAULT_SIZE);
    assert!(shows_text(&window, ": n 4, median 2.5"));
    press(&mut window, "Whose answers are shown");
    press(&mut window, "Team IT: 3 people");
    assert!(shows_text(&window, ": n 3, median 2"), "only people in IT are counted");
    assert!(!shows_text(&window, "Mara Okafor: level 4"));
    press(&mut window, "Whose answers are shown");
    press(&mut window, "Team Board: 1 person");
    assert!(
        shows(&window, "Only one answer: nothing to compare"),
        "one person has nobody to disagree with"
    );
    press_key(&mut window, Key::H);
    assert!(shows_text(&window, ": n 4, median 2.5"), "with names off it is everybody again");
    press(&mut window, "Whose answers are shown");
    let only_mara = window.get_by_label("Team Board: 1 person");
    assert!(only_mara.accesskit_node().is_disabled(), "it would show answers of one person");
}

#[test]
fn members_without_an_answer_are_named_beside_the_question() {
    let test_review = TestReview::begin(Secrecy::Open, ReviewState::Revealed)
        .answer(MARA, "staffing.capacity", level(4))
        .answer(JONAS, "staffing.capacity", level(2));
    let (mut window, _) = open(test_review.node_state());
    open_workspace_on(&mut window, Screen::Discuss);
    press(&mut window, "All questions");
    assert!(shows(&window, "No answer from Li Na and Priya Raman"));
    press_key(&mut window, Key::H);
    assert!(shows(&window, "2 people gave no answer"), "with names off");
}

#[test]
fn compare_fits_a_small_window() {
    for size in SMALL_SIZES {
        let mut window = open_page(size);
        assert_fits(&window);
        press(&mut window, "Between teams");
        assert_fits(&window);
    }
}

#[test]
fn agreed_questions_are_marked_and_listed_last() {
    let mut test_review = TestReview::with_disagreements();
    let question = node_id("leadership.ownership");
    let agreed = Agreement {
        value: Some(level(4).value),
        decision: Decision::Agreed,
        reason: String::new(),
        dissent: Vec::new(),
        based_on: test_review.review.current_answers(&question),
    };
    let by = test_review.workspace.me;
    let agreements = vec![(agreed, by, NOW)];
    test_review.review.board.agreed.insert(question, agreements);
    let (mut window, _) = open(test_review.node_state());
    open_workspace_on(&mut window, Screen::Discuss);
    press(&mut window, "All questions");
    let rows: Vec<String> = window
        .query_all_by_label_contains(": n 2, median")
        .filter_map(|it| it.accesskit_node().label())
        .collect();
    assert!(rows.len() == 2 && rows[1].ends_with(", agreed"), "{rows:?}");
    assert!(shows(&window, "To decide: 1"));
    press(&mut window, "Discuss this question");
    assert!(shows(&window, "Leave undecided"));
}
