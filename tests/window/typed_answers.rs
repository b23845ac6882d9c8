//! Tests of questions that are answered with a text or a number: their focus, their keys and their
//! numbers.

use egui::{Event, Key, Modifiers};
use muster_core::navigation::screen::Screen;
use muster_scoring::answer::{Answer, AnswerValue};

use super::{
    open, shows,
    test_review::{MARA, framework, node_id},
    typing::{
        PERCENT_QUESTION, TEXT_QUESTION, blind_review, chord, field_value, keys, open_question,
        open_question_on, send_in_one_frame,
    },
};

#[test]
fn an_ambiguous_number_is_refused_and_stays_in_its_field() {
    let (mut window, fake_node) = open_question(PERCENT_QUESTION);
    send_in_one_frame(&mut window, keys("1,500\n"));
    assert!(fake_node.requested().is_empty(), "{:?}", fake_node.requested());
    assert_eq!(window.state().state().question, Some(node_id(PERCENT_QUESTION)));
    assert_eq!(field_value(&window, "Your answer in percent"), "1,500");
}

#[test]
fn a_number_saved_during_a_pause_is_named_when_the_rest_is_refused() {
    let (mut window, _) = open_question(PERCENT_QUESTION);
    send_in_one_frame(&mut window, keys("1,5"));
    send_in_one_frame(&mut window, keys("00"));
    assert!(shows(&window, "The saved answer is still 1.5"));
}

#[test]
fn alt_with_a_digit_leaves_an_empty_field_but_not_a_typed_answer() {
    let mut alt = chord(Modifiers::ALT, Key::Num1);
    alt.insert(1, Event::Text("2".to_owned()));
    let (mut window, _) = open_question(TEXT_QUESTION);
    send_in_one_frame(&mut window, [keys("abc"), alt.clone(), keys("def")].concat());
    assert_eq!(field_value(&window, "Your answer"), "abcdef");
    let (mut window, _) = open_question(TEXT_QUESTION);
    send_in_one_frame(&mut window, alt);
    assert_eq!(window.state().state().screen, Screen::Collect);
}

fn ctrl(key: Key) -> Vec<Event> {
    chord(Modifiers::CTRL | Modifiers::COMMAND, key)
}

#[test]
fn a_question_opened_from_the_palette_has_the_focus() {
    let reference = framework().node(&node_id(PERCENT_QUESTION)).unwrap().reference.clone();
    for shown_before in ["leadership.ownership", TEXT_QUESTION, PERCENT_QUESTION] {
        let seven = Answer::new(AnswerValue::Number("7".to_owned()));
        let (mut window, _) =
            open(blind_review().answer(MARA, PERCENT_QUESTION, seven).node_state());
        open_question_on(&mut window, Screen::Answer, Some(shown_before));
        send_in_one_frame(&mut window, ctrl(Key::K));
        send_in_one_frame(&mut window, [vec![Event::Text(reference.clone())], keys("\n")].concat());
        assert!(window.ctx.text_edit_focused(), "{shown_before}");
        let backspace = chord(Modifiers::NONE, Key::Backspace);
        send_in_one_frame(&mut window, [backspace, keys("9")].concat());
        assert_eq!(field_value(&window, "Your answer in percent"), "9", "{shown_before}");
    }
}

#[test]
fn tab_leads_from_the_answer_to_the_comment() {
    let (mut window, _) = open_question(TEXT_QUESTION);
    let tab = chord(Modifiers::NONE, Key::Tab);
    send_in_one_frame(&mut window, [keys("nobody"), tab, keys("see the wiki")].concat());
    assert_eq!(field_value(&window, "Your answer"), "nobody");
    assert_eq!(field_value(&window, "Note"), "see the wiki");
}

#[test]
fn enter_in_the_filter_opens_the_first_match() {
    let (mut window, fake_node) = open_question("leadership.ownership");
    let framework = framework();
    let question = framework.node(&node_id("staffing.capacity")).unwrap();
    let words = Event::Text(framework.localized(&question.text).to_owned());
    send_in_one_frame(&mut window, ctrl(Key::F));
    send_in_one_frame(&mut window, [vec![words], keys("\n3")].concat());
    let requested = fake_node.requested();
    assert!(requested.len() == 1 && requested[0].contains("staffing.capacity"), "{requested:?}");
}

#[test]
fn enter_in_a_filter_without_a_match_answers_nothing() {
    let (mut window, fake_node) = open_question("leadership.ownership");
    send_in_one_frame(&mut window, ctrl(Key::F));
    send_in_one_frame(&mut window, keys("xyzzy\n3"));
    assert!(fake_node.requested().is_empty(), "{:?}", fake_node.requested());
}

#[test]
fn ctrl_enter_is_named_and_leads_from_the_last_answer_to_submit() {
    let framework = framework();
    let mut questions = framework.questions();
    questions.sort_by_key(|it| framework.is_closing_question(&it.id));
    let (last, others) = questions.split_last().unwrap();
    let test_review = others.iter().fold(blind_review(), |test_review, question| {
        test_review.answer(MARA, question.id.as_str(), Answer::new(AnswerValue::DontKnow))
    });
    let (mut window, fake_node) = open(test_review.node_state());
    open_question_on(&mut window, Screen::Answer, Some(last.id.as_str()));
    assert!(shows(&window, "Enter starts a new line. Ctrl+Enter goes to the next question."));
    send_in_one_frame(&mut window, [keys("nothing"), ctrl(Key::Enter)].concat());
    let requested = fake_node.requested();
    assert!(requested[0].contains("nothing") && requested[1].contains("Submit("), "{requested:?}");
}
