//! Tests of the page Discuss: agreed answers with kind, reason and dissent.
//!
//! Keys on this page: digits choose a level, Enter records, `F` switches the full screen, F4 opens
//! the details.

use std::sync::Arc;

use egui::Key;
use egui_kittest::{Harness, kittest::Queryable as _};
use muster_base::ids::EditId;
use muster_core::navigation::screen::Screen;
use muster_model::{
    content::{
        agreement::Agreement,
        last_ratings::{LastRating, LastingAgreement},
    },
    control::{
        ReviewState,
        op::{Role, Secrecy},
    },
    snapshot::{
        QuestionHistory,
        decisions::{AgreementStatus, PastAgreement},
    },
};
use muster_scoring::{
    answer::{Answer, AnswerValue, judgement::Decision},
    framework::shipped_framework,
};
use muster_window::{app::App, bridge::requests::History};

use super::{
    SMALL_SIZES, assert_fits,
    fake_node::{self, FakeNode, NO_REQUESTS, NOW, set_own_role},
    go_to, open, open_on, open_sized, open_workspace_on, press, press_anywhere, press_key,
    press_shortcut, reply, shows, shows_text,
    test_review::{
        JONAS, LI_NA, MARA, PEOPLE, PRIYA, TestReview, framework, level, node_id, person,
    },
    type_into,
};

const QUESTION: &str = "leadership.ownership";
const LEAVE_UNDECIDED: Key = Key::L;
/// Key that chooses “not applicable” instead of a level.
const NOT_APPLICABLE: Key = Key::N;
const NO_LEVEL_YET: &str = "Choose the level that the group agrees on";
const DETAILS: &str = "Details";

fn open_page(test_review: TestReview) -> (Harness<'static, App>, FakeNode) {
    let (mut window, fake_node) = open(test_review.node_state());
    window.state_mut().state_mut().open(fake_node::workspace_id(1));
    window.state_mut().state_mut().question = Some(node_id(QUESTION));
    go_to(&mut window, Screen::Discuss);
    (window, fake_node)
}

/// Goes past the unrated questions to the end of the agenda.
pub(super) fn go_to_last(window: &mut Harness<'_, App>) {
    for _ in framework().questions() {
        press_key(window, Key::ArrowDown);
    }
}

fn revealed() -> TestReview {
    TestReview::begin(Secrecy::Blind, ReviewState::Revealed)
}

/// Four answers to one question. Priya's is two levels above the others.
fn disagreement() -> TestReview {
    let answers = [(MARA, 2), (JONAS, 2), (LI_NA, 2), (PRIYA, 4)];
    answers.into_iter().fold(revealed(), |test_review, (position, chosen)| {
        test_review.answer(position, QUESTION, level(chosen))
    })
}

/// Adds an agreed answer of level 3, based on the current answers.
fn with_agreement(mut test_review: TestReview) -> TestReview {
    let agreement = Agreement {
        value: Some(AnswerValue::Option("level3".parse().unwrap())),
        decision: Decision::Majority,
        reason: "The board has not met since spring.".to_owned(),
        dissent: vec![(person(&test_review.workspace, PRIYA), "We did meet in May".to_owned())],
        based_on: test_review.review.current_answers(&node_id(QUESTION)),
    };
    let mara = person(&test_review.workspace, MARA);
    test_review.review.dossier.agreed.insert(node_id(QUESTION), vec![(agreement, Some(mara), NOW)]);
    test_review
}

#[test]
fn only_disagreements_that_matter_are_on_the_agenda() {
    let test_review = revealed().answer_all(3).priya_disagrees(1);
    let (mut window, _) = open_page(test_review.answer(PRIYA, "staffing.skills", level(4)));
    assert!(
        shows(&window, "To decide: 1")
            && shows(&window, "1 to 3")
            && shows_text(&window, ": among the weakest")
    );
    press(&mut window, DETAILS);
    assert!(shows_text(&window, "n = 4, median 3 · From 1 to 3"));
}

#[test]
fn a_click_on_a_level_and_enter_record_it() {
    let (mut window, fake_node) = open_page(disagreement());
    assert!(shows(&window, NO_LEVEL_YET));
    press_key(&mut window, Key::Enter);
    window.get_by_label_contains("3 · Defined").click();
    window.run();
    assert!(shows(&window, "Agree on level 3"));
    assert_eq!(fake_node.requested(), NO_REQUESTS);
    press_key(&mut window, Key::Enter);
    let requested = fake_node.requested();
    assert!(requested[0].contains("level3\"))), decision: Agreed"), "{requested:?}");
}

#[test]
fn a_level_above_every_answer_is_called_a_judgement_at_the_click() {
    let (mut window, _) = open_page(disagreement());
    for (level, is_judgement) in [("4 · Managed", false), ("5 · Optimizing", true)] {
        window.get_by_label_contains(level).click();
        window.run();
        assert_eq!(shows_text(&window, "as your judgement"), is_judgement, "{level}");
    }
    assert!(shows(&window, "Add a check"));
}

#[test]
fn people_and_their_words_stand_on_the_levels() {
    let (mut window, _) = open_page(TestReview::with_disagreements());
    let words = "“The mandate was never signed”";
    assert!(shows_text(&window, &format!("Mara Okafor {words}")));
    press_key(&mut window, Key::H);
    assert!(shows_text(&window, words) && !shows_text(&window, "Mara Okafor “"));
}

#[test]
fn with_nothing_left_the_primary_button_leads_to_the_result() {
    for test_review in [with_agreement(disagreement().rate_the_rest()), revealed().answer_all(3)] {
        let (mut window, _) = open_on(Screen::Discuss, test_review.node_state());
        assert!(shows(&window, "To decide: 0"));
        press(&mut window, "See the result");
        assert_eq!(window.state().state().screen, Screen::Result);
    }
}

#[test]
fn the_question_that_was_answered_last_does_not_open_the_discussion() {
    let (mut window, _) = open_page(revealed().answer_all(3).priya_disagrees(1));
    window.state_mut().state_mut().question = Some(node_id("staffing.skills"));
    go_to(&mut window, Screen::Answer);
    go_to(&mut window, Screen::Discuss);
    assert_eq!(window.state().state().question, Some(node_id(QUESTION)));
}

#[test]
fn a_note_on_a_gap_that_everyone_agrees_on_is_among_the_concerns() {
    let noted = |n, note: &str| Answer { note: note.to_owned(), ..level(n) };
    let review = TestReview::begin(Secrecy::Open, ReviewState::Revealed).answer_all(4);
    let review =
        (0..PEOPLE.len()).fold(review, |it, who| it.answer(who, "technology.backup", level(1)));
    let review = review
        .answer(JONAS, "technology.backup", noted(1, "No restore has ever worked"))
        .answer(JONAS, "leadership.budget", noted(4, "We have all we need"));
    let (mut window, _) = open_page(review);
    press(&mut window, "Concerns: 1");
    assert!(
        shows_text(&window, "No restore has ever worked") && !shows_text(&window, "all we need")
    );
    press_anywhere(&mut window, "Full screen");
    assert!(!shows_text(&window, "No restore has ever worked"));
}

#[test]
fn concerns_have_a_tab_of_their_own() {
    let framework = framework();
    let question = framework.questions().into_iter().find(|it| it.scale.is_none()).unwrap();
    let words = Answer::new(AnswerValue::Text("The night shift is alone".to_owned()));
    let (mut window, _) = open_page(disagreement().answer(JONAS, question.id.as_str(), words));
    assert!(!shows(&window, "Notes"));
    press(&mut window, "Concerns: 1");
    assert!(shows_text(&window, "The night shift is alone") && shows(&window, "Jonas Weber"));
    // The tick stands beside the answer, and no second list repeats it.
    assert!(shows(&window, "Quote in the report: The night shift is alone"));
    assert!(!shows(&window, "Quote in the report"));
}

#[test]
fn without_a_majority_the_decision_is_the_facilitators_and_needs_no_reason() {
    let (mut window, fake_node) = open_page(disagreement());
    press_key(&mut window, Key::Num4);
    press(&mut window, "Jonas Weber disagrees");
    press(&mut window, "Li Na disagrees");
    assert!(shows(&window, "Agree on level 4"));
    press_shortcut(&mut window, egui::Modifiers::COMMAND, Key::Enter);
    let requested = fake_node.requested();
    assert!(requested[0].contains("Facilitator, reason: \"\""), "{requested:?}");
}

#[test]
fn a_majority_is_recorded_with_reason_and_dissent() {
    let (mut window, fake_node) = open_page(disagreement());
    window.key_press(Key::Num2);
    window.run();
    press_anywhere(&mut window, "Priya Raman disagrees");
    type_into(&mut window, "In the words of Priya Raman", "We test it every month");
    type_into(&mut window, "Reason", "Nobody else has seen a test.");
    press_anywhere(&mut window, "Agree on level 2");
    let requested = fake_node.requested();
    assert_eq!(requested.len(), 1, "{requested:?}");
    for part in [
        "Option(Name(\"level2\"))",
        "Majority",
        "Nobody else has seen a test.",
        "We test it every month",
        "based_on: [(",
    ] {
        assert!(requested[0].contains(part), "{part} is missing in {}", requested[0]);
    }
}

#[test]
fn members_who_chose_the_agreed_level_are_not_asked_for_dissent() {
    let (mut window, _) = open_page(disagreement());
    press_key(&mut window, Key::Num4);
    assert!(shows(&window, "Jonas Weber disagrees"));
    assert!(!shows(&window, "Priya Raman disagrees"));
}

#[test]
fn a_question_can_be_left_open_without_a_level() {
    let (mut window, fake_node) = open_page(disagreement());
    press_key(&mut window, Key::Num2);
    press_key(&mut window, LEAVE_UNDECIDED);
    assert!(fake_node.requested()[0].contains("value: None, decision: LeftOpen"));
}

#[test]
fn not_applicable_needs_a_reason() {
    let (mut window, fake_node) = open_page(disagreement());
    press_key(&mut window, NOT_APPLICABLE);
    press_key(&mut window, Key::Enter);
    assert_eq!(fake_node.requested(), NO_REQUESTS);
    type_into(&mut window, "Reason", "No board");
    press_key(&mut window, Key::Enter);
    assert!(fake_node.requested()[0].contains("NotApplicable { reason: \"No board\""));
}

#[test]
fn an_agreed_answer_is_shown_with_reason_and_dissent() {
    let (window, _) = open_page(with_agreement(disagreement()));
    for text in [
        " · agreed by a majority",
        "The board has not met since spring.",
        "Priya Raman disagrees: We did meet in May",
    ] {
        assert!(shows_text(&window, text), "{text}");
    }
}

#[test]
fn answers_that_changed_after_the_agreement_are_named() {
    let mut test_review = with_agreement(disagreement());
    let jonas = person(&test_review.workspace, JONAS);
    let lane = test_review.review.lanes.get_mut(&jonas).unwrap();
    let answers = Arc::make_mut(&mut lane.answers);
    let current = &mut answers.get_mut(&node_id(QUESTION)).unwrap().now;
    current.change = EditId::from_bytes([77; 32]); // an edit that the agreement doesn't know
    current.answer = Some(Answer::new(AnswerValue::DontKnow).into());
    lane.counted = Arc::clone(&lane.answers);
    let (window, _) = open_page(test_review);
    let changed = "Answer changed since: Jonas Weber";
    assert!(shows_text(&window, changed));
}

#[test]
fn withdrawing_an_agreed_answer_is_one_change() {
    let (mut window, fake_node) = open_page(with_agreement(disagreement()));
    press_anywhere(&mut window, DETAILS);
    press_anywhere(&mut window, "Withdraw the agreed answer");
    let requested = fake_node.requested();
    assert!(
        requested[0].contains("agreed: [(Name(\"leadership.ownership\"), None)]"),
        "{requested:?}"
    );
}

#[test]
fn a_respondent_can_not_record_agreed_answers() {
    let mut test_review = with_agreement(disagreement());
    set_own_role(&mut test_review.workspace, Role::Respondent);
    let (mut window, fake_node) = open_page(test_review);
    assert!(!shows(&window, "Agree"));
    let why = "Only facilitators and owners can record agreed answers";
    assert!(shows_text(&window, why));
    window.key_press(Key::Num2);
    window.key_press_modifiers(egui::Modifiers::COMMAND, Key::Enter);
    window.run();
    assert_eq!(fake_node.requested(), NO_REQUESTS);
}

#[test]
fn nothing_can_be_agreed_on_before_the_reveal() {
    let test_review =
        TestReview::begin(Secrecy::Blind, ReviewState::Open).answer(MARA, QUESTION, level(2));
    let (window, _) = open_page(test_review);
    assert!(shows_text(&window, "Answers stay hidden until collecting ends"));
    assert!(!shows(&window, "Agree"));
}

#[test]
fn while_collecting_a_respondent_sees_no_comparison_of_their_own_answers() {
    let mut test_review =
        TestReview::begin(Secrecy::Blind, ReviewState::Open).answer(MARA, QUESTION, level(2));
    set_own_role(&mut test_review.workspace, Role::Respondent);
    test_review.review.sealed = false;
    let (window, _) = open_page(test_review);
    assert!(shows_text(&window, "Answers stay hidden") && !shows(&window, "All questions"));
}

#[test]
fn a_comment_is_saved_with_its_question() {
    let (mut window, fake_node) = open_page(disagreement());
    press_anywhere(&mut window, DETAILS);
    type_into(&mut window, "Your comment", "Look at the minutes of May.");
    press_anywhere(&mut window, "Add comment");
    assert!(fake_node.requested()[0].contains("Look at the minutes of May."));
}

#[test]
fn an_unfinished_agreement_is_kept_while_another_question_is_shown() {
    let (mut window, _) = open_page(TestReview::with_disagreements().rate_the_rest());
    press_key(&mut window, Key::Num4);
    press_key(&mut window, Key::S);
    assert!(shows(&window, NO_LEVEL_YET));
    press_key(&mut window, Key::S);
    assert!(shows(&window, "Agree on level 4"));
}

#[test]
fn agreeing_fits_a_small_window() {
    for size in SMALL_SIZES {
        let (mut window, _) = open_sized(with_agreement(disagreement()).node_state(), size);
        open_workspace_on(&mut window, Screen::Discuss);
        assert_fits(&window);
        press_key(&mut window, Key::Num1);
        press_anywhere(&mut window, DETAILS);
        assert_fits(&window);
    }
}

#[test]
fn all_levels_are_visible_on_a_laptop_and_in_full_screen() {
    let mut test_review = revealed();
    for (position, chosen) in [(MARA, 1), (JONAS, 2), (LI_NA, 2), (PRIYA, 4)] {
        let note = "We talked about this for a long time. ".repeat(12);
        test_review = test_review.answer(position, QUESTION, Answer { note, ..level(chosen) });
    }
    let (mut window, _) =
        open_sized(test_review.rate_the_rest().node_state(), egui::vec2(1280.0, 720.0));
    open_workspace_on(&mut window, Screen::Discuss);
    for key in [Key::Num3, Key::F] {
        press_key(&mut window, key);
        let last_level = window.get_by_label_contains("5 · Optimizing").rect();
        assert!(last_level.bottom() < window.get_by_label("Agree on level 3").rect().top());
    }
}

#[test]
fn the_list_contains_the_shown_question_and_scrolls_to_it() {
    let framework = framework();
    let is_listed = |window: &Harness<'_, App>, id: &str| {
        let label = format!("{}: ", framework.short_title(framework.node(&node_id(id)).unwrap()));
        let row = window.query_all_by_label_contains(&label).next();
        row.is_some_and(|it| window.ctx.content_rect().contains_rect(it.rect()))
    };

    let (mut window, _) = open_page(disagreement());
    window.state_mut().state_mut().question = Some(node_id("leadership.plan"));
    window.run();
    assert!(is_listed(&window, "leadership.plan"));
    let questions = framework.questions().into_iter().filter(|it| it.scale.is_some());
    let ids: Vec<&str> = questions.map(|it| it.id.as_str()).collect();
    let all_differ = ids.iter().fold(revealed().answer_all(2), |it, id| {
        it.answer(PRIYA, id, level(3)).answer(JONAS, id, level(3))
    });
    let (mut window, _) = open_page(all_differ);
    let last = ids.last().unwrap();
    window.state_mut().state_mut().question = Some(node_id(last));
    window.run();
    assert!(is_listed(&window, last));
}

#[test]
fn the_details_show_what_was_agreed_before() {
    let test_review = with_agreement(disagreement());
    let (agreement, by, at) = test_review.review.dossier.agreed[&node_id(QUESTION)][0].clone();
    let earlier = PastAgreement {
        review: test_review.review.id,
        question: node_id(QUESTION),
        agreed: Some(Agreement { reason: "The first draft.".to_owned(), ..agreement }),
        replaced: Vec::new(),
        by,
        at,
        status: AgreementStatus::Late,
    };
    let (mut window, fake_node) = open_page(test_review);
    press_key(&mut window, Key::F4);
    window.run();
    assert!(fake_node.requested()[0].starts_with("History {"), "{:?}", fake_node.requested());
    let history = QuestionHistory { lanes: Vec::new(), agreed: vec![earlier] };
    reply::<History>(&mut window, &fake_node, Ok(history));
    assert!(shows_text(&window, "The first draft.") && shows_text(&window, "Too late to count"));
}

#[test]
fn the_full_screen_shows_one_question_alone() {
    let (mut window, _) = open_on(Screen::Discuss, TestReview::with_disagreements().node_state());
    assert!(shows(&window, "Result"), "the sidebar is there");
    press_key(&mut window, Key::F);
    assert!(!shows(&window, "Result"));
    assert!(window.ctx.zoom_factor() > 1.5, "{}", window.ctx.zoom_factor());
    press_key(&mut window, Key::Escape);
    assert!(shows(&window, "Result"));
}

#[test]
fn the_form_of_a_check_opens_ready_for_typing() {
    let (mut window, _fake_node) = open_page(disagreement());
    press(&mut window, "Add a check");
    window.run_steps(2);
    assert!(shows(&window, "Save check") && window.ctx.text_edit_focused());
}

#[test]
fn a_check_is_entered_by_keyboard() {
    let (mut window, fake_node) = open_page(disagreement());
    super::tab_to(&mut window, "Add a check");
    press_key(&mut window, Key::Enter);
    type_into(&mut window, "What you saw", "One restore failed");
    press_shortcut(&mut window, egui::Modifiers::SHIFT, Key::Tab);
    press_key(&mut window, Key::Space);
    super::tab_to(&mut window, "Save check");
    press_key(&mut window, Key::Enter);
    let requested = fake_node.requested().concat();
    assert!(
        requested.contains("One restore failed") && requested.contains("level5"),
        "{requested}"
    );
}

#[test]
fn the_reason_for_an_exclusion_is_offered_and_recorded_only_with_it() {
    for (keys, is_recorded) in
        [(&[Key::Enter][..], true), (&[Key::Num2, Key::Enter], false), (&[LEAVE_UNDECIDED], false)]
    {
        let iso = shipped_framework("iso-27001-2022").unwrap();
        let answer = Answer::new(AnswerValue::NotApplicable { reason: "No premises".to_owned() });
        let test_review = TestReview::begin_with(iso, Secrecy::Blind, ReviewState::Revealed);
        let (mut window, fake_node) =
            open_page(test_review.answer(JONAS, "A.7.2", answer).rate_the_rest());
        assert!(shows_text(&window, "the report prints the agreed reason"));
        for key in keys {
            press_key(&mut window, *key);
        }
        assert_eq!(fake_node.requested()[0].contains("No premises"), is_recorded);
    }
}

#[test]
fn the_reason_of_a_lasting_agreement_is_offered_and_recorded_only_with_its_level() {
    for (keys, is_recorded) in [(&[Key::Enter][..], true), (&[Key::Num4, Key::Enter], false)] {
        let mut test_review = with_agreement(revealed().answer(JONAS, QUESTION, level(5)));
        let review = &mut test_review.review;
        let (agreement, by, at) = review.dossier.agreed[&node_id(QUESTION)][0].clone();
        let agreed = Some(LastingAgreement { agreement, by, at, since: "Spring".to_owned() });
        let last = LastRating { agreed, ..LastRating::default() };
        Arc::make_mut(&mut review.earlier).ratings.insert(node_id(QUESTION), last);
        let (mut window, fake_node) = open_page(test_review.rate_the_rest());
        for key in keys {
            press_key(&mut window, *key);
        }
        assert_eq!(fake_node.requested()[0].contains("has not met since spring"), is_recorded);
    }
}
