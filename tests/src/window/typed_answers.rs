//! Tests of questions that are answered with a text or a number: their focus, their keys and their numbers.

use super::{
    shows,
    test_review::node_id,
    typing::{PERCENT_QUESTION, field_value, keys, open_question, send_in_one_frame},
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
