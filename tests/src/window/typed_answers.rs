//! Tests of questions that are answered with a text or a number: their focus, their keys and their numbers.

use egui::{Event, Key, Modifiers};
use muster::text::screen::Screen;

use super::{
    shows,
    test_review::node_id,
    typing::{
        PERCENT_QUESTION, TEXT_QUESTION, chord, field_value, keys, open_question, send_in_one_frame,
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
    let mut alt = chord(Modifiers::ALT, Key::Num2);
    alt.insert(1, Event::Text("2".to_owned()));
    let (mut window, _) = open_question(TEXT_QUESTION);
    send_in_one_frame(&mut window, [keys("abc"), alt.clone(), keys("def")].concat());
    assert_eq!(field_value(&window, "Your answer"), "abcdef");
    let (mut window, _) = open_question(TEXT_QUESTION);
    send_in_one_frame(&mut window, alt);
    assert_eq!(window.state().state().screen, Screen::Overview);
}
