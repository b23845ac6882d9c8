//! Tests of the keyboard: the focused widget is visible, and keys go where a user expects them.
//!
//! [`keys`] explains which letters are commands on the pages Answer and Agree.

use egui::{Key, Modifiers, Rect};
use egui_kittest::{
    Harness,
    kittest::{By, NodeT as _, Queryable as _},
};
use muster_base::ids::NodeId;
use muster_core::{navigation::screen::Screen, text::labels};
use muster_model::control::{ReviewState, op::Secrecy};
use muster_scoring::answer::{Answer, AnswerValue};
use muster_window::app::App;

use super::{
    guests, open, open_sized, press, press_anywhere, press_key, shows, tab_to,
    targets::{self, open_detail},
    test_review::{JONAS, MARA, TestReview, framework, level, node_id},
    typing::{
        blind_review, chord, field_value, keys, open_question, open_question_on, report_all_saved,
        send_in_one_frame,
    },
};

fn revealed() -> TestReview {
    TestReview::begin(Secrecy::Open, ReviewState::Revealed)
}

fn focused_rect(window: &Harness<'_, App>) -> Rect {
    let mut all = window.query_all(By::new().predicate(|_| true));
    all.find(|it| it.accesskit_node().is_focused()).expect("a widget has the focus").rect()
}

/// Panics if the widget that has the focus is scrolled out of sight.
fn assert_focus_in_sight(window: &Harness<'_, App>) {
    let focused = focused_rect(window);
    let visible = window.ctx.content_rect();
    assert!(visible.contains_rect(focused), "{focused:?} in {visible:?}");
}

/// Returns the top edge of the highest widget called `name`.
fn top_of(window: &Harness<'_, App>, name: &str) -> f32 {
    window.query_all_by_label(name).map(|it| it.rect().top()).min_by(f32::total_cmp).unwrap()
}

#[test]
fn the_page_scrolls_to_the_focused_widget() {
    let (mut window, _) =
        open_sized(targets::test_review().node_state(), egui::vec2(1180.0, 600.0));
    open_question_on(&mut window, Screen::Plan, None);
    open_detail(&mut window, "Targets");
    press_anywhere(&mut window, "Target per question: Leadership");
    press_anywhere(&mut window, "Target per question: Staffing");
    tab_to(&mut window, "Target per question: Leadership");
    let before = top_of(&window, "Targets by question");
    for _ in 0..12 {
        press_key(&mut window, Key::Tab);
        assert_focus_in_sight(&window);
    }
    for _ in 0..5 {
        press_key(&mut window, Key::ArrowDown);
        assert_focus_in_sight(&window);
    }
    assert!(top_of(&window, "Targets by question") < before, "the page is scrolled");
}

#[test]
fn choosing_a_baseline_by_key_shows_a_message_that_offers_undo() {
    let (mut window, fake_node) = open(targets::test_review().node_state());
    open_question_on(&mut window, Screen::Plan, None);
    open_detail(&mut window, "Targets");
    let short = "Short form (16 questions)";
    window.get_by_label(short).focus();
    window.run();
    assert_focus_in_sight(&window);
    press_key(&mut window, Key::Enter);
    let message = "The question set has changed for everyone";
    assert!(shows(&window, message));
    report_all_saved(&fake_node);
    window.run();
    press(&mut window, "Undo");
    let requested = fake_node.requested();
    assert!(requested[0].contains("Baselines({Name(\"short\")})"), "{requested:?}");
    assert!(requested[1].contains("Baselines({})"), "{requested:?}");
    assert!(!shows(&window, message), "it is no longer true");
}

#[test]
fn an_open_drop_down_scrolls_with_the_keyboard() {
    let (mut window, _) = open(revealed().answer_all(2).priya_disagrees(4).node_state());
    open_question_on(&mut window, Screen::Discuss, None);
    press_anywhere(&mut window, "Checks");
    tab_to(&mut window, "Choose a question to check");
    press_key(&mut window, Key::Enter);
    let framework = framework();
    let first = labels::question_subject(&framework, framework.questions()[0]);
    let before = top_of(&window, &first);
    for _ in 0..24 {
        press_key(&mut window, Key::ArrowDown);
    }
    assert!(top_of(&window, &first) < before, "the list is scrolled");
}

#[test]
fn after_a_guest_is_chosen_by_key_each_answer_belongs_to_its_question() {
    let (mut window, fake_node) = open(guests::with_guest(Secrecy::Blind).node_state());
    open_question_on(&mut window, Screen::Collect, None);
    tab_to(&mut window, "Interview: Jonas Weber");
    let with_ctrl = [Key::Num3, Key::Enter, Key::Num2].map(|it| chord(Modifiers::COMMAND, it));
    send_in_one_frame(&mut window, [keys("\n"), with_ctrl.concat()].concat());
    let requested = fake_node.requested();
    assert_eq!(requested.len(), 2, "{requested:#?}");
    let expected = [("leadership.ownership", "level3"), ("leadership.plan", "level2")];
    for (request, (question, answer)) in requested.iter().zip(expected) {
        assert!(request.contains("Guest(Answer {"), "{request}");
        assert!(request.contains(question) && request.contains(answer), "{request}");
    }
}

#[test]
fn undo_says_whose_answer_it_takes_back() {
    let (mut window, fake_node) = open(guests::with_guest(Secrecy::Blind).node_state());
    open_question_on(&mut window, Screen::Collect, None);
    press(&mut window, "Interview: Jonas Weber");
    send_in_one_frame(&mut window, chord(Modifiers::COMMAND, Key::Num3));
    // In the note, Ctrl+Z would undo typing.
    press_key(&mut window, Key::Escape);
    let saved = guests::with_guest(Secrecy::Blind).answer(JONAS, "leadership.ownership", level(3));
    fake_node.set_node_state(saved.node_state());
    report_all_saved(&fake_node);
    window.run_steps(2);
    super::press_shortcut(&mut window, Modifiers::COMMAND, Key::Z);
    let message = window.state().state().toasts.all().next().map(|it| it.headline.clone());
    assert_eq!(message.as_deref(), Some("L1 (Jonas Weber): back to no answer"));
}

/// The questions that are assigned to all people, in the order of the list.
fn assigned_questions() -> Vec<NodeId> {
    let is_assigned =
        |it: &NodeId| ["leadership.", "staffing."].iter().any(|part| it.as_str().starts_with(part));
    let framework = framework();
    framework.questions().into_iter().map(|it| it.id.clone()).filter(is_assigned).collect()
}

#[test]
fn the_arrow_keys_step_over_a_question_that_is_answered_by_typing() {
    let questions = assigned_questions();
    let typed = questions.iter().position(|it| *it == node_id("staffing.preparing-share")).unwrap();
    let (mut window, _) = open_question(questions[typed - 1].as_str());
    let down = chord(Modifiers::NONE, Key::ArrowDown);
    send_in_one_frame(&mut window, [down.clone(), down].concat());
    assert_eq!(window.state().state().question, Some(node_id("leadership.night")));
    let up = chord(Modifiers::NONE, Key::ArrowUp);
    send_in_one_frame(&mut window, [up.clone(), up].concat());
    assert_eq!(window.state().state().question.as_ref(), Some(&questions[typed - 1]));
    send_in_one_frame(&mut window, chord(Modifiers::NONE, Key::ArrowDown));
    send_in_one_frame(&mut window, keys("15"));
    assert_eq!(
        field_value(&window, "Your answer in percent"),
        "15",
        "what is typed still goes into the answer"
    );
}

#[test]
fn enter_on_the_last_answer_leads_to_the_closing_question_and_then_submits() {
    let questions = assigned_questions();
    let answer = |test_review: TestReview, question: &NodeId| {
        test_review.answer(MARA, question.as_str(), Answer::new(AnswerValue::DontKnow))
    };
    let test_review = questions.iter().fold(blind_review(), answer);
    let (mut window, fake_node) = open(test_review.node_state());
    open_question_on(&mut window, Screen::Answer, questions.last().map(NodeId::as_str));
    press_key(&mut window, Key::Enter);
    assert_eq!(window.state().state().question, Some(node_id("leadership.night")));
    send_in_one_frame(&mut window, chord(Modifiers::CTRL | Modifiers::COMMAND, Key::Enter));
    assert_eq!(window.state().state().screen, Screen::Collect);
    assert!(fake_node.requested()[0].contains("Submit("), "{:?}", fake_node.requested());
}

#[test]
fn ctrl_enter_records_and_presses_no_button() {
    let question = "leadership.ownership";
    let test_review = revealed().answer(MARA, question, level(2)).answer(JONAS, question, level(4));
    let (mut window, fake_node) = open(test_review.node_state());
    open_question_on(&mut window, Screen::Discuss, Some(question));
    send_in_one_frame(&mut window, keys("2"));
    tab_to(&mut window, "Full screen");
    send_in_one_frame(&mut window, chord(Modifiers::CTRL | Modifiers::COMMAND, Key::Enter));
    assert_eq!(fake_node.requested().len(), 1, "{:?}", fake_node.requested());
    assert!(shows(&window, "Full screen"), "the button wasn't pressed");
}

#[test]
fn a_required_reason_gets_the_focus_and_a_typed_comment_is_sent_with_the_agreement() {
    let question = "leadership.ownership";
    let test_review = revealed().answer(MARA, question, level(2)).answer(JONAS, question, level(4));
    let (mut window, fake_node) = open(test_review.node_state());
    open_question_on(&mut window, Screen::Discuss, Some(question));
    // “Not applicable” needs a reason.
    send_in_one_frame(&mut window, keys("n"));
    send_in_one_frame(&mut window, keys("it is urgent"));
    assert_eq!(field_value(&window, "Reason"), "it is urgent");
    press(&mut window, "Details");
    window.get(By::new().label("Your comment").predicate(|it| it.value().is_some())).focus();
    window.run();
    send_in_one_frame(&mut window, keys("ask again"));
    press(&mut window, "Agree: not applicable");
    let requested = fake_node.requested();
    assert_eq!(requested.len(), 2, "{requested:#?}");
    assert!(requested[0].contains("Comment") && requested[0].contains("ask again"));
    assert!(requested[1].contains("NotApplicable") && requested[1].contains("it is urgent"));
}

#[test]
fn an_open_drop_down_closes_when_enter_chooses() {
    let (mut window, _) = open(super::plan::test_review().node_state());
    open_question_on(&mut window, Screen::Plan, None);
    tab_to(&mut window, "Owner: Name an owner");
    press_key(&mut window, Key::Enter);
    tab_to(&mut window, "Jonas Weber");
    press_key(&mut window, Key::Enter);
    assert!(!shows(&window, "Li Na"), "the list is closed");
    let chosen = window
        .query_all_by_label("Owner: Name an owner")
        .any(|it| it.accesskit_node().is_focused());
    assert!(chosen, "the focus is back on the drop-down");
}

#[test]
fn enter_after_a_digit_does_not_choose_the_level_that_had_the_focus() {
    let (mut window, fake_node) = open_question("leadership.ownership");
    window.get_all_by_label_contains("Ad hoc").next().unwrap().focus();
    window.run();
    press_key(&mut window, Key::Num3);
    press_key(&mut window, Key::Enter);
    let [saved] = fake_node.requested().try_into().unwrap();
    assert!(saved.contains("level3"), "{saved}");
}
