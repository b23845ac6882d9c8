//! Tests of the page Answer: from the first question to submitting.
//!
//! Keys on this page: digits choose a level, Enter goes to the next question, `N` is “not
//! applicable”, `C` focuses the comment, F4 opens the details.

use egui::{Event, Key, Modifiers, accesskit::Role};
use egui_kittest::{
    Harness,
    kittest::{By, NodeT as _, Queryable as _},
};
use muster_base::time::Timestamp;
use muster_core::navigation::screen::Screen;
use muster_model::{
    control::{ReviewState, op::Secrecy},
    snapshot::QuestionHistory,
};
use muster_scoring::answer::PastAnswer;
use muster_sync::node::state::NodeState;
use muster_window::{app::App, bridge::requests::History, widgets::layout};

use super::{
    fake_node::{self, FakeNode, NO_REQUESTS},
    guests, open_on, open_sized, open_workspace_on, press, press_anywhere, press_key,
    press_shortcut, reply, shows, shows_text,
    test_review::{MARA, TestReview, framework, level, node_id},
};

fn open_answer_page(node_state: NodeState) -> (Harness<'static, App>, FakeNode) {
    open_on(Screen::Answer, node_state)
}

fn open_blind_review() -> (Harness<'static, App>, FakeNode) {
    open_answer_page(TestReview::begin(Secrecy::Blind, ReviewState::Open).node_state())
}

/// Presses “Done” or “Send”, which the list of questions offers at any time.
pub(super) fn press_done(window: &mut Harness<'_, App>) {
    if !shows(window, "Done") && !shows(window, "Send") {
        press(window, "All questions");
    }
    press(window, if shows(window, "Send") { "Send" } else { "Done" });
}

/// Ends answering, even if questions are left.
pub(super) fn end_answering(window: &mut Harness<'_, App>) {
    press_done(window);
    if shows_text(window, " anyway") {
        press_anywhere(window, " anyway");
    }
}

#[test]
fn a_facilitator_is_not_asked_to_finish_answering_in_a_finished_review() {
    let (mut window, fake_node) = open_blind_review();
    press_done(&mut window);
    assert!(shows_text(&window, "Finish"));
    fake_node.set_node_state(TestReview::begin(Secrecy::Blind, ReviewState::Closed).node_state());
    window.run();
    assert!(!shows_text(&window, "Finish") && shows(&window, "See the result"));
}

#[test]
fn next_skips_what_is_answered_after_the_last_open_question() {
    let review = TestReview::begin(Secrecy::Open, ReviewState::Open)
        .answer_all(3)
        .clear_answer("leadership.ownership");
    let (mut window, _) = open_on(Screen::Answer, review.node_state());
    assert_eq!(window.state().state().question, Some(node_id("leadership.ownership")));
    press_key(&mut window, Key::Num2);
    press_key(&mut window, Key::Enter);
    let next = window.state().state().question.clone();
    assert!(next.is_none_or(|it| framework().node(&it).unwrap().scale.is_none()));
}

#[test]
fn nine_questions_are_answered_without_touching_the_mouse() {
    let (mut window, fake_node) = open_blind_review();
    for level in [Key::Num3, Key::Num1, Key::Num5, Key::Num2, Key::Num4] {
        press_key(&mut window, level);
        press_key(&mut window, Key::Enter);
    }
    for _ in 0..4 {
        // 0 means “don't know”.
        press_key(&mut window, Key::Num0);
        press_key(&mut window, Key::Enter);
    }
    let requested = fake_node.requested();
    assert_eq!(requested.len(), 9, "{requested:#?}");
    let expected = [
        ("leadership.ownership", "level3"),
        ("leadership.plan", "level1"),
        ("leadership.budget", "level5"),
        ("leadership.risk-acceptance", "level2"),
        ("leadership.agenda", "level4"),
        ("leadership.backing", "DontKnow"),
        ("leadership.speaking-up", "DontKnow"),
        ("leadership.crisis-decisions", "DontKnow"),
        ("leadership.one-programme", "DontKnow"),
    ];
    for (request, (question, answer)) in requested.iter().zip(expected) {
        assert!(request.contains(question) && request.contains(answer), "{request}");
    }
    assert!(shows(&window, "Questions answered: 9 of 18"));
}

#[test]
fn the_levels_of_the_current_question_are_always_visible() {
    let (window, _) = open_blind_review();
    let framework = framework();
    let question = framework.node(&node_id("leadership.ownership")).unwrap();
    for anchor in question.anchors.values() {
        let sentence = framework.localized(anchor);
        assert!(shows_text(&window, sentence), "{sentence}");
    }
    assert!(shows(&window, "2026 H2 · For: Whole organisation"));
}

#[test]
fn digit_keys_choose_levels_on_every_keyboard_layout() {
    let (mut window, fake_node) = open_blind_review();
    // On a French keyboard the key of the digit 2 prints é.
    window.event(Event::Key {
        key: Key::F35,
        physical_key: Some(Key::Num2),
        pressed: true,
        repeat: false,
        modifiers: Modifiers::NONE,
    });
    window.run();
    assert!(fake_node.requested()[0].contains("level2"));
}

#[test]
fn not_applicable_is_saved_only_with_a_reason() {
    let (mut window, fake_node) = open_blind_review();
    press_key(&mut window, Key::N);
    assert_eq!(fake_node.requested(), NO_REQUESTS);
    assert!(shows(&window, "Not saved yet: “not applicable” needs a reason"));
    window.get_by_label("Why it does not apply (required)").type_text("We have no board");
    window.run();
    press_key(&mut window, Key::Tab);
    let requested = fake_node.requested();
    assert!(
        requested[0].contains(r#"NotApplicable { reason: "We have no board" }"#),
        "{requested:?}"
    );
}

#[test]
fn typing_a_comment_never_changes_the_answer() {
    let (mut window, fake_node) = open_blind_review();
    press_key(&mut window, Key::Num3);
    press_key(&mut window, Key::C);
    window.event(Event::Text("No, 1 is wrong".to_owned()));
    for typed in [Key::Num1, Key::N] {
        window.key_press(typed);
        window.step();
    }
    assert_eq!(fake_node.requested().len(), 1);
    press_key(&mut window, Key::Tab);
    let requested = fake_node.requested();
    assert_eq!(requested.len(), 2, "{requested:?}");
    assert!(requested[1].contains(r#"note: "No, 1 is wrong""#), "{requested:?}");
    assert!(requested[1].contains("level3"), "{requested:?}");
}

#[test]
fn a_comment_is_saved_after_a_pause_in_typing() {
    let (mut window, fake_node) = open_blind_review();
    press_key(&mut window, Key::Num3);
    press_key(&mut window, Key::C);
    window.event(Event::Text("Because".to_owned()));
    window.step();
    assert_eq!(fake_node.requested().len(), 1);
    // Frames without input are a pause.
    for _ in 0..9 {
        window.step();
    }
    let requested = fake_node.requested();
    assert_eq!(requested.len(), 2, "{requested:?}");
    assert!(requested[1].contains(r#"note: "Because""#), "{requested:?}");
}

#[test]
fn a_comment_is_saved_when_another_page_is_opened() {
    let (mut window, fake_node) = open_blind_review();
    press_key(&mut window, Key::Num3);
    press_key(&mut window, Key::C);
    window.event(Event::Text("Because".to_owned()));
    window.step();
    press_shortcut(&mut window, Modifiers::COMMAND, Key::Comma);
    assert_eq!(window.state().state().screen, Screen::Settings);
    assert!(fake_node.requested()[1].contains(r#"note: "Because""#));
}

#[test]
fn a_conflict_between_own_devices_leads_to_its_card() {
    let test_review = TestReview::begin(Secrecy::Open, ReviewState::Open)
        .answer(MARA, "leadership.ownership", level(4))
        .conflicting_answer("leadership.ownership", level(2));
    let (mut window, fake_node) = open_answer_page(test_review.node_state());
    window.state_mut().state_mut().question = Some(node_id("leadership.ownership"));
    window.run();
    press(&mut window, "Compare them");
    assert_eq!(window.state().state().screen, Screen::Conflicts);
    assert!(shows_text(&window, "Keep that: Level 2"));
    assert_eq!(fake_node.requested(), NO_REQUESTS);
}

#[test]
fn the_ending_counts_the_unanswered_questions_and_can_do_without_them() {
    let test_review = TestReview::begin(Secrecy::Blind, ReviewState::Open).answer(
        MARA,
        "leadership.ownership",
        level(4),
    );
    let (mut window, fake_node) = open_answer_page(test_review.node_state());
    press_done(&mut window);
    assert!(shows(&window, "17 questions have no answer"));
    press(&mut window, "Answer them");
    assert_eq!(window.state().state().question, Some(node_id("leadership.plan")));
    press_done(&mut window);
    assert_eq!(fake_node.requested(), NO_REQUESTS);
    press(&mut window, "Finish anyway");
    assert_eq!(window.state().state().screen, Screen::Collect);
    let requested = fake_node.requested();
    assert!(requested[0].contains("Submit("), "{requested:?}");
}

#[test]
fn the_ending_submits_only_while_there_is_something_to_submit() {
    let question = "leadership.ownership";
    let submits = |state: ReviewState, submitted_minutes_ago: u64, late: &[&str]| {
        let mut test_review =
            TestReview::begin(Secrecy::Blind, state).answer(MARA, question, level(4));
        let me = test_review.workspace.me.unwrap();
        let lane = test_review.review.lanes.get_mut(&me).unwrap();
        let submitted_at = Timestamp(fake_node::NOW.0 - 60_000 * submitted_minutes_ago);
        lane.submitted = Some((submitted_at, Vec::new()));
        lane.late = late.iter().map(|it| node_id(it)).collect();
        let (mut window, fake_node) = open_answer_page(test_review.node_state());
        end_answering(&mut window);
        fake_node.requested().iter().any(|it| it.contains("Submit("))
    };
    // The answer is one minute old: it was given before the first submission, and after the second.
    assert!(!submits(ReviewState::Open, 1, &[]) && submits(ReviewState::Open, 2, &[]));
    // Afterwards only late answers are left, which a facilitator can accept until the review is
    // closed.
    assert!(
        !submits(ReviewState::Revealed, 2, &[]) && submits(ReviewState::Revealed, 2, &[question])
    );
    assert!(!submits(ReviewState::Closed, 2, &[question]));
}

#[test]
fn every_question_of_the_default_framework_fits_a_laptop_without_scrolling() {
    let node_state = TestReview::begin(Secrecy::Blind, ReviewState::Open).node_state();
    let (mut window, _) = open_sized(node_state, egui::vec2(1280.0, 720.0));
    open_workspace_on(&mut window, Screen::Answer);
    for question in framework().questions() {
        window.state_mut().state_mut().question = Some(question.id.clone());
        window.run();
        let footer = window.ctx.content_rect().bottom() - layout::FOOTER;
        let mut levels = window.query_all_by_role(Role::RadioButton);
        assert!(levels.all(|it| it.rect().bottom() <= footer), "{}", question.id);
    }
}

#[test]
fn a_screen_reader_is_told_each_new_question() {
    let (mut window, _) = open_blind_review();
    let framework = framework();
    for question in framework.questions().into_iter().take(2) {
        let heading = window.get_by_label(framework.localized(&question.text));
        assert_eq!(heading.accesskit_node().live(), egui::accesskit::Live::Polite);
        press_key(&mut window, Key::Enter);
    }
}

#[test]
fn a_closed_review_can_be_read_and_not_changed() {
    let test_review = TestReview::begin(Secrecy::Open, ReviewState::Closed);
    let (mut window, fake_node) = open_answer_page(test_review.node_state());
    assert!(shows(&window, "Nothing can be changed here"));
    press_key(&mut window, Key::Num3);
    assert_eq!(fake_node.requested(), NO_REQUESTS);
}

#[test]
fn answering_fits_a_narrow_window() {
    let test_review = TestReview::begin(Secrecy::Blind, ReviewState::Open);
    let (mut window, fake_node) = open_sized(test_review.node_state(), egui::vec2(640.0, 480.0));
    open_workspace_on(&mut window, Screen::Answer);
    press_key(&mut window, Key::Num3);
    assert_eq!(fake_node.requested().len(), 1);
}

#[test]
fn the_details_request_earlier_answers_once_and_show_them() {
    let test_review = TestReview::begin(Secrecy::Blind, ReviewState::Open).answer(
        MARA,
        "leadership.ownership",
        level(4),
    );
    let (mut window, fake_node) = open_answer_page(test_review.node_state());
    window.state_mut().state_mut().question = Some(node_id("leadership.ownership"));
    window.run();
    press_key(&mut window, Key::F4);
    window.run();
    assert_eq!(fake_node.requested().len(), 1, "{:?}", fake_node.requested());
    assert!(fake_node.requested()[0].starts_with("History {"));
    let workspace = fake_node.state().node_state.workspaces[&fake_node::workspace_id(1)].clone();
    let review = workspace.workspace.current_review().unwrap();
    let (me, lane) =
        review.lanes.iter().find(|&(member, _)| Some(*member) == workspace.workspace.me).unwrap();
    let value = lane.answers[&node_id("leadership.ownership")].now.clone();
    let past = vec![PastAnswer { value, counts: true, is_late: false }];
    let history = QuestionHistory { lanes: vec![(*me, past)], agreed: Vec::new() };
    reply::<History>(&mut window, &fake_node, Ok(history));
    assert!(shows(&window, "Level 4, Managed"));
    assert_eq!(fake_node.requested().len(), 1);
}

#[test]
fn titles_of_questions_use_the_space_of_a_wide_window() {
    let node_state = TestReview::begin(Secrecy::Blind, ReviewState::Open).node_state();
    let (mut window, _) = open_sized(node_state, egui::vec2(2560.0, 1440.0));
    open_workspace_on(&mut window, Screen::Answer);
    press(&mut window, "All questions");
    let row = window.query_all_by_label_contains(": not answered").next().unwrap();
    assert!(row.rect().width() > 580.0, "as wide as the longest title: {:?}", row.rect());
}

#[test]
fn two_levels_are_visible_at_the_largest_text() {
    let (mut window, _) =
        open_sized(guests::with_guest(Secrecy::Blind).node_state(), egui::vec2(1280.0, 800.0));
    window.state_mut().state_mut().settings.text_percent = 200;
    open_workspace_on(&mut window, Screen::Answer);
    let footer = window.ctx.content_rect().bottom() - layout::FOOTER;
    // The label of a level is “number · name · description”. Other radio buttons have no dots.
    let level_centers: Vec<f32> = window
        .query_all(By::new().predicate(|it| it.role() == Role::RadioButton))
        .filter(|button| button.accesskit_node().label().is_some_and(|it| it.contains(" · ")))
        .map(|it| it.rect().center().y)
        .collect();
    let visible = level_centers.iter().filter(|it| **it <= footer).count();
    assert!(visible >= 2, "{level_centers:?} above {footer}");
}

#[test]
fn a_comment_that_is_too_long_is_not_cut_silently() {
    let (mut window, _) = open_blind_review();
    press_key(&mut window, Key::C);
    window.event(Event::Paste("word ".repeat(4001)));
    window.run_ok();
    assert!(shows_text(&window, "This field is full"));
}
