//! Tests of the page Conflicts: all values of a record that was edited concurrently in two places.

use std::sync::Arc;

use egui_kittest::{
    Harness,
    kittest::{NodeT as _, Queryable as _},
};
use muster_core::navigation::screen::Screen;
use muster_model::{
    content::agreement::Agreement,
    control::{
        ReviewState,
        op::{Role, Secrecy},
    },
    document::{ConflictContent, ConflictingValue},
    snapshot::Review,
};
use muster_scoring::answer::{AnswerValue, AnswerVersion, judgement::Decision};
use muster_sync::node::state::NodeState;
use muster_window::app::App;

use super::{
    SMALL_SIZES, assert_fits,
    fake_node::{FakeNode, NO_REQUESTS, NOW, set_own_role},
    open, open_sized, open_workspace, open_workspace_on, press, press_anywhere, shows, shows_text,
    test_review::{JONAS, MARA, TestReview, level, node_id, person},
};

const QUESTION: &str = "leadership.ownership";

/// Returns a review in which two devices of the user gave different answers concurrently.
fn with_conflict() -> TestReview {
    let test_review = TestReview::begin(Secrecy::Blind, ReviewState::Open);
    test_review.answer(MARA, QUESTION, level(4)).conflicting_answer(QUESTION, level(2))
}

/// Two facilitators recorded different agreed answers to one question concurrently. The user has
/// `role`.
fn conflicting_agreements(role: Role) -> NodeState {
    let mut test_review = TestReview::begin(Secrecy::Open, ReviewState::Revealed);
    set_own_role(&mut test_review.workspace, role);
    let mara = person(&test_review.workspace, MARA);
    let jonas = person(&test_review.workspace, JONAS);
    let agreement = |level: u32, by, reason: &str| ConflictingValue {
        content: ConflictContent::Agreed(Some(Agreement {
            value: Some(AnswerValue::Option(format!("level{level}").parse().unwrap())),
            decision: Decision::Majority,
            reason: reason.to_owned(),
            dissent: vec![(mara, "not with two vacancies".to_owned())],
            based_on: Vec::new(),
        })),
        by: Some(by),
        device: None,
        at: NOW,
    };
    let versions = vec![agreement(3, mara, "most said so"), agreement(2, jonas, "to be careful")];
    test_review.review.dossier.conflicts.insert(node_id(QUESTION), versions);
    test_review.node_state()
}

fn open_page(node_state: NodeState) -> (Harness<'static, App>, FakeNode) {
    let (mut window, fake_node) = open(node_state);
    open_workspace(&mut window, 1);
    crate::open_conflicts(&mut window);
    (window, fake_node)
}

#[test]
fn the_sidebar_shows_conflicts_only_while_there_are_any() {
    let (mut window, fake_node) =
        open(TestReview::begin(Secrecy::Blind, ReviewState::Open).node_state());
    open_workspace(&mut window, 1);
    assert!(!shows(&window, "Conflicts"));
    fake_node.set_node_state(with_conflict().node_state());
    window.run_steps(3);
    assert!(shows(&window, "Conflicts"));
    // The reveal freezes the answers: there is nothing left to choose.
    let mut test_review = with_conflict();
    test_review.review.state = ReviewState::Revealed;
    fake_node.set_node_state(test_review.node_state());
    window.run_steps(3);
    assert!(!shows(&window, "Conflicts"));
}

#[test]
fn all_conflicting_values_are_shown_with_their_authors_and_the_chosen_one_is_saved() {
    let (mut window, fake_node) = open_page(with_conflict().node_state());
    assert!(shows(&window, "Your answer: edited on two of your devices at the same time"));
    assert!(shows_text(&window, "counts until one is chosen"));
    press_anywhere(&mut window, "Keep that: Level 2");
    let requested = fake_node.requested();
    assert_eq!(requested.len(), 1, "{requested:?}");
    assert!(requested[0].contains("Answer {") && requested[0].contains("level2"), "{requested:?}");
    // Both values stay readable on the page.
    assert!(shows_text(&window, "Kept: Level 2"));
    assert!(shows_text(&window, "Not kept: Level 4"));
}

#[test]
fn postponed_conflicts_can_be_shown_again() {
    let (mut window, fake_node) = open_page(with_conflict().node_state());
    press_anywhere(&mut window, "Later: ");
    assert!(shows(&window, "1 postponed"));
    assert!(!shows_text(&window, "Keep this"));
    press(&mut window, "Show them again");
    assert!(shows_text(&window, "Keep this"));
    assert_eq!(fake_node.requested(), NO_REQUESTS);
}

#[test]
fn a_new_value_is_entered_on_the_page_answer() {
    let (mut window, _) = open_page(with_conflict().node_state());
    press_anywhere(&mut window, "Rewrite: ");
    let state = window.state().state();
    assert_eq!((state.screen, state.question.clone()), (Screen::Answer, Some(node_id(QUESTION))));
}

#[test]
fn two_agreed_answers_are_shown_with_reason_and_dissent_and_a_facilitator_chooses() {
    let (mut window, fake_node) = open_page(conflicting_agreements(Role::Facilitator));
    assert!(shows(&window, "The agreed answer: two people recorded it at the same time"));
    assert!(shows_text(&window, "“to be careful”"));
    assert!(shows_text(&window, "Mara Okafor disagrees"));
    press_anywhere(&mut window, "Keep that: Level 2");
    let requested = fake_node.requested();
    assert!(
        requested[0].contains("Agree {") && requested[0].contains("to be careful"),
        "{requested:?}"
    );
}

#[test]
fn respondents_and_observers_see_all_values_and_who_decides() {
    for role in [Role::Respondent, Role::Observer] {
        let (window, _) = open_page(conflicting_agreements(role));
        assert!(shows(&window, "A facilitator or owner chooses for the group"));
        let keep = window.get_by_label_contains("Keep this");
        assert!(keep.accesskit_node().is_disabled());
        assert!(shows_text(&window, "“most said so”"));
    }
}

#[test]
fn only_the_author_resolves_a_conflict_between_their_answers() {
    let mut test_review = TestReview::begin(Secrecy::Open, ReviewState::Open);
    test_review = test_review.answer(JONAS, QUESTION, level(3));
    let jonas = person(&test_review.workspace, JONAS);
    let lane = test_review.review.lanes.get_mut(&jonas).unwrap();
    let answer_state = Arc::make_mut(&mut lane.answers).get_mut(&node_id(QUESTION)).unwrap();
    answer_state
        .conflicting_values
        .push(AnswerVersion { answer: None, ..answer_state.now.clone() });
    let (window, _) = open_page(test_review.node_state());
    assert!(shows(&window, "Only Jonas Weber can choose: it is their answer"));
}

#[test]
fn conflicts_in_a_blind_review_are_hidden_even_from_members_with_the_keys() {
    let mut test_review = TestReview::begin(Secrecy::Blind, ReviewState::Open);
    test_review = test_review.answer(JONAS, QUESTION, level(3));
    let jonas = person(&test_review.workspace, JONAS);
    let lane = test_review.review.lanes.get_mut(&jonas).unwrap();
    lane.access = muster_model::snapshot::LaneAccess::Readable;
    let answer_state = Arc::make_mut(&mut lane.answers).get_mut(&node_id(QUESTION)).unwrap();
    answer_state
        .conflicting_values
        .push(AnswerVersion { answer: None, ..answer_state.now.clone() });
    let review: &Review = &test_review.review;
    assert!(review.lanes[&jonas].answers[&node_id(QUESTION)].is_conflict());
    let (mut window, _) = open(test_review.node_state());
    open_workspace(&mut window, 1);
    assert!(!shows(&window, "Conflicts"));
}

#[test]
fn conflicts_fit_a_small_window() {
    for size in SMALL_SIZES {
        let (mut window, _) = open_sized(conflicting_agreements(Role::Owner), size);
        open_workspace_on(&mut window, Screen::Conflicts);
        assert_fits(&window);
    }
}
