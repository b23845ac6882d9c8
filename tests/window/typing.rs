//! Tests of typing: every key counts in its order, text is never taken for a command, and unsaved
//! text survives a restart.

use egui::{Event, Key, Modifiers, RawInput};
use egui_kittest::{
    Harness,
    kittest::{By, NodeT as _, Queryable as _},
};
use muster_core::navigation::screen::Screen;
use muster_model::control::{ReviewState, op::Secrecy};
use muster_sync::node::command::Committed;
use muster_window::{app::App, bridge::requests::Save};

use super::{
    fake_node::{self, FakeNode, NO_REQUESTS},
    go_to, open, open_with_bridge, press, press_key, press_shortcut, shows, tab_to,
    test_review::{MARA, TestReview, level, node_id},
};

/// Question that is answered with a text.
pub(super) const TEXT_QUESTION: &str = "leadership.night";
/// Question that is answered with a percentage.
pub(super) const PERCENT_QUESTION: &str = "staffing.preparing-share";

pub(super) fn blind_review() -> TestReview {
    TestReview::begin(Secrecy::Blind, ReviewState::Open)
}

/// Opens `screen`, which then shows `question`.
pub(super) fn open_question_on(
    window: &mut Harness<'static, App>,
    screen: Screen,
    question: Option<&str>,
) {
    window.state_mut().state_mut().open(fake_node::workspace_id(1));
    window.state_mut().state_mut().question = question.map(node_id);
    go_to(window, screen);
    // Unsaved text appears once the node has read it.
    window.run_steps(3);
}

pub(super) fn open_question(question: &str) -> (Harness<'static, App>, FakeNode) {
    let (mut window, fake_node) = open(blind_review().node_state());
    open_question_on(&mut window, Screen::Answer, Some(question));
    (window, fake_node)
}

fn key_of(letter: char) -> Key {
    match letter {
        '\n' => Key::Enter,
        ' ' => Key::Space,
        ',' => Key::Comma,
        _ => Key::from_name(&letter.to_uppercase().to_string()).unwrap(),
    }
}

/// Returns the events of typing `text`, as a keyboard sends them.
///
/// Outside text fields, digits choose levels and letters are commands:
/// - Answer: `\n` goes to the next question, `c` focuses the comment, `v` the evidence, `n` is “not
///   applicable”, `e` marks the answer as tested, `m` flags the question.
/// - Agree: `a` is “agreed”, `d` “decided for others”, `h` hides names, `f` switches the full
///   screen.
/// - Plan: `n` adds an action.
pub(super) fn keys(text: &str) -> Vec<Event> {
    let key_events = |letter: char| {
        let press = |pressed| Event::Key {
            key: key_of(letter),
            physical_key: Some(key_of(letter)),
            pressed,
            repeat: false,
            modifiers: Modifiers::NONE,
        };
        let text = (letter != '\n').then(|| Event::Text(letter.to_string()));
        [Some(press(true)), text, Some(press(false))].into_iter().flatten()
    };
    text.chars().flat_map(key_events).collect()
}

/// Returns the events of pressing and releasing `key` while `modifiers` are held.
pub(super) fn chord(modifiers: Modifiers, key: Key) -> Vec<Event> {
    let event =
        |pressed| Event::Key { key, physical_key: Some(key), pressed, repeat: false, modifiers };
    vec![event(true), event(false)]
}

/// Sends all `events` in one frame, as after a delay. Then runs the window until it has handled
/// them and saved typed text, and lets time pass until its messages have disappeared.
pub(super) fn send_in_one_frame(window: &mut Harness<'static, App>, events: Vec<Event>) {
    /// Frames of a quarter of a second each. Typed text is saved after two seconds.
    const QUIET_FRAMES: usize = 12;
    const PAUSE_SECONDS: f64 = 45.0;

    let mut input = RawInput { events, ..RawInput::default() };
    let mut quiet_frames = 0;
    while quiet_frames < QUIET_FRAMES {
        let ctx = window.ctx.clone();
        window.state_mut().receive(&ctx, &mut input);
        quiet_frames = if input.events.is_empty() { quiet_frames + 1 } else { 0 };
        window.input_mut().events.append(&mut input.events);
        window.step();
    }
    window.input_mut().time = Some(window.ctx.time() + PAUSE_SECONDS);
    window.step();
    window.input_mut().time = None;
    window.run_steps(2);
}

/// Returns the content of the field called `name`.
pub(super) fn field_value(window: &Harness<'_, App>, name: &str) -> String {
    let field = window.get(By::new().label(name).predicate(|it| it.value().is_some()));
    field.accesskit_node().value().unwrap()
}

#[test]
fn every_key_of_a_frame_counts_for_the_question_it_was_pressed_for() {
    let (mut window, fake_node) = open_question("leadership.ownership");
    send_in_one_frame(&mut window, keys("5\n4\n3"));
    let requested = fake_node.requested();
    let expected = [
        ("leadership.ownership", "level5"),
        ("leadership.plan", "level4"),
        ("leadership.budget", "level3"),
    ];
    assert_eq!(requested.len(), 3, "{requested:#?}");
    for (request, (question, answer)) in requested.iter().zip(expected) {
        assert!(request.contains(question) && request.contains(answer), "{request}");
    }
}

#[test]
fn text_typed_just_before_leaving_a_field_is_saved() {
    let leaving = [(Modifiers::NONE, Key::Escape), (Modifiers::NONE, Key::Tab)];
    let submitting = (Modifiers::CTRL | Modifiers::COMMAND, Key::Enter);
    for (modifiers, key) in leaving.into_iter().chain([submitting]) {
        let (mut window, fake_node) = open_question("leadership.ownership");
        send_in_one_frame(&mut window, keys("4c"));
        send_in_one_frame(&mut window, [keys("top risk 2"), chord(modifiers, key)].concat());
        let requested = fake_node.requested();
        let last = requested.last().unwrap();
        assert!(last.contains("level4") && last.contains("top risk 2"), "{key:?}: {requested:#?}");
    }
}

#[test]
fn pressing_the_chosen_level_again_changes_nothing() {
    let test_review = blind_review().answer(MARA, "leadership.ownership", level(3));
    let (mut window, fake_node) = open(test_review.node_state());
    open_question_on(&mut window, Screen::Answer, Some("leadership.ownership"));
    send_in_one_frame(&mut window, keys("3"));
    assert_eq!(fake_node.requested(), NO_REQUESTS);
}

#[test]
fn a_text_question_takes_letters_and_digits_as_text() {
    let (mut window, fake_node) = open_question(TEXT_QUESTION);
    send_in_one_frame(&mut window, keys("nobody answers 1 phone"));
    assert_eq!(field_value(&window, "Your answer"), "nobody answers 1 phone");
    send_in_one_frame(&mut window, chord(Modifiers::CTRL | Modifiers::COMMAND, Key::Enter));
    let requested = fake_node.requested();
    assert_eq!(requested.len(), 1, "{requested:?}");
    assert!(requested[0].contains(r#"Text("nobody answers 1 phone")"#), "{requested:?}");
    assert_ne!(
        window.state().state().question,
        Some(node_id(TEXT_QUESTION)),
        "it leads to the next one"
    );
}

#[test]
fn text_typed_without_a_focused_field_goes_into_the_answer() {
    let (mut window, fake_node) = open_question(TEXT_QUESTION);
    press_key(&mut window, Key::Escape);
    send_in_one_frame(&mut window, keys("quite"));
    assert_eq!(field_value(&window, "Your answer"), "quite");
    assert!(fake_node.requested()[0].contains(r#"Text("quite")"#));
}

#[test]
fn a_percentage_can_have_a_decimal_comma_and_enter_opens_the_next_question() {
    for (text, number) in [("20", "20"), ("12,5", "12.5")] {
        let (mut window, fake_node) = open_question(PERCENT_QUESTION);
        send_in_one_frame(&mut window, keys(text));
        send_in_one_frame(&mut window, keys("\n"));
        let requested = fake_node.requested();
        let last = requested.last().unwrap();
        assert!(last.contains(&format!(r#"Number("{number}")"#)), "{requested:?}");
        assert_ne!(window.state().state().question, Some(node_id(PERCENT_QUESTION)));
    }
}

#[test]
fn saving_during_a_pause_does_not_change_the_typed_text() {
    let (mut window, fake_node) = open_question(PERCENT_QUESTION);
    send_in_one_frame(&mut window, keys("12"));
    assert_eq!(
        fake_node.requested().len(),
        1,
        "the pause was long enough: {:?}",
        fake_node.requested()
    );
    send_in_one_frame(&mut window, keys(","));
    assert_eq!(field_value(&window, "Your answer in percent"), "12,");
    send_in_one_frame(&mut window, keys("5"));
    assert!(fake_node.requested().last().unwrap().contains(r#"Number("12.5")"#));
    let (mut window, fake_node) = open_question(TEXT_QUESTION);
    send_in_one_frame(&mut window, keys("quite "));
    send_in_one_frame(&mut window, keys("so"));
    assert!(fake_node.requested().last().unwrap().contains(r#"Text("quite so")"#));
}

#[test]
fn an_invalid_number_keeps_the_question_and_the_focus() {
    let (mut window, fake_node) = open_question(PERCENT_QUESTION);
    send_in_one_frame(&mut window, keys("200\n"));
    assert_eq!(window.state().state().question, Some(node_id(PERCENT_QUESTION)));
    assert!(shows(&window, "Not saved yet: enter a number from 0 to 100"));
    press_key(&mut window, Key::Backspace);
    send_in_one_frame(&mut window, keys("\n"));
    assert!(fake_node.requested().last().unwrap().contains(r#"Number("20")"#));
}

#[test]
fn alt_with_a_digit_writes_nothing_and_changes_the_page_only_after_typing() {
    let (mut window, fake_node) = open_question("leadership.ownership");
    send_in_one_frame(&mut window, keys("3c"));
    send_in_one_frame(&mut window, keys("needs a deputy"));
    let mut alt = chord(Modifiers::ALT, Key::Num3);
    alt.insert(1, Event::Text("8".to_owned()));
    send_in_one_frame(&mut window, alt.clone());
    assert_eq!(window.state().state().screen, Screen::Answer);
    assert_eq!(field_value(&window, "Note"), "needs a deputy");
    send_in_one_frame(&mut window, [chord(Modifiers::NONE, Key::Escape), alt].concat());
    assert_eq!(window.state().state().screen, Screen::Result);
    assert!(fake_node.requested().last().unwrap().contains(r#"note: "needs a deputy""#));
}

#[test]
fn the_question_mark_opens_help_even_if_shift_is_released_first() {
    let (mut window, _) = open_question("leadership.ownership");
    // Shift is released before the key, so the key is reported as a slash when it is released.
    let slash_key = |key, pressed| Event::Key {
        key,
        physical_key: Some(Key::Slash),
        pressed,
        repeat: false,
        modifiers: if pressed { Modifiers::SHIFT } else { Modifiers::NONE },
    };
    for _ in 0..3 {
        send_in_one_frame(
            &mut window,
            vec![slash_key(Key::Questionmark, true), slash_key(Key::Slash, false)],
        );
        assert!(shows(&window, "Ctrl+K"));
        send_in_one_frame(&mut window, chord(Modifiers::NONE, Key::Escape));
        assert!(!shows(&window, "Ctrl+K"));
    }
}

#[test]
fn a_comment_without_a_level_is_saved_and_stays_in_its_field_if_that_fails() {
    let (mut window, fake_node) = open_question("leadership.budget");
    send_in_one_frame(&mut window, keys("cask finance"));
    let requested = fake_node.requested();
    assert!(
        matches!(&requested[..], [it] if it.contains("FreeText(Note") && it.contains("ask finance")),
        "{requested:?}"
    );
    // The node's state still lacks the note.
    report_all_saved(&fake_node);
    window.run_steps(20);
    assert_eq!(field_value(&window, "Note"), "ask finance");
    assert_eq!(fake_node.requested(), requested);
}

#[test]
fn evidence_without_a_level_survives_a_crash() {
    let (mut window, fake_node) = open_question("leadership.budget");
    send_in_one_frame(&mut window, keys("v"));
    send_in_one_frame(&mut window, keys("ask finance"));
    assert!(fake_node.requested().is_empty());
    // As in a crash, the window isn't closed first.
    drop(window);
    let mut window = open_with_bridge(Box::new(fake_node.clone()));
    open_question_on(&mut window, Screen::Answer, None);
    assert_eq!(window.state().state().question, Some(node_id("leadership.budget")));
    assert_eq!(field_value(&window, "Evidence"), "ask finance");
    send_in_one_frame(&mut window, keys("2"));
    let requested = fake_node.requested();
    assert!(
        requested[0].contains("level2") && requested[0].contains("ask finance"),
        "{requested:?}"
    );
}

#[test]
fn choosing_a_level_with_the_mouse_keeps_the_typed_comment() {
    let (mut window, fake_node) = open_question("leadership.ownership");
    send_in_one_frame(&mut window, keys("c"));
    send_in_one_frame(&mut window, keys("ask finance"));
    let option = window.query_all_by_label_contains("Partial").next().unwrap();
    option.click();
    window.run();
    window.run_steps(20);
    let requested = fake_node.requested();
    assert!(
        requested.iter().all(|it| it.contains("ask finance")) && !requested.is_empty(),
        "{requested:?}"
    );
    assert_eq!(field_value(&window, "Note"), "ask finance");
}

#[test]
fn an_unfinished_agreement_and_a_comment_survive_a_restart() {
    let test_review =
        TestReview::begin(Secrecy::Blind, ReviewState::Revealed).answer_all(2).priya_disagrees(4);
    let (mut window, fake_node) = open(test_review.node_state());
    open_question_on(&mut window, Screen::Discuss, Some("leadership.ownership"));
    press(&mut window, "Details");
    for (field, text) in [("Reason", "the board said so"), ("Your comment", "ask again")] {
        window.get(By::new().label(field).predicate(|it| it.value().is_some())).focus();
        window.run();
        send_in_one_frame(&mut window, keys(text));
    }
    drop(window);
    let mut window = open_with_bridge(Box::new(fake_node.clone()));
    open_question_on(&mut window, Screen::Discuss, Some("leadership.ownership"));
    let has_field_with = |text: &str| {
        let mut all = window.query_all(By::new().predicate(|_| true));
        all.any(|it| it.accesskit_node().value().as_deref() == Some(text))
    };
    assert!(has_field_with("the board said so") && has_field_with("ask again"));
}

fn open_risk_dialog() -> (Harness<'static, App>, FakeNode) {
    let test_review =
        TestReview::begin(Secrecy::Open, ReviewState::Revealed).answer_all(2).priya_disagrees(4);
    let (mut window, fake_node) = open(test_review.node_state());
    open_question_on(&mut window, Screen::Plan, None);
    super::plan::open_details(&mut window, "Backup and restore");
    super::press_anywhere(&mut window, "Accept the risk");
    send_in_one_frame(&mut window, keys("we move out"));
    (window, fake_node)
}

#[test]
fn a_dialog_asks_before_it_discards_typed_text() {
    let (mut window, _) = open_risk_dialog();
    let escape = || chord(Modifiers::NONE, Key::Escape);
    send_in_one_frame(&mut window, escape());
    assert!(shows(&window, "Discard what you typed?"));
    press(&mut window, "Keep editing");
    assert_eq!(field_value(&window, "Reason"), "we move out");
    send_in_one_frame(&mut window, keys(" now"));
    assert_eq!(field_value(&window, "Reason"), "we move out now", "the field has the focus");
    send_in_one_frame(&mut window, escape());
    press(&mut window, "Discard");
    assert!(!shows(&window, "Reason"));
}

#[test]
fn undo_does_nothing_behind_a_dialog() {
    let (mut window, fake_node) = open_question("leadership.ownership");
    send_in_one_frame(&mut window, keys("3"));
    report_all_saved(&fake_node);
    let node_state = blind_review().answer(MARA, "leadership.ownership", level(3)).node_state();
    fake_node.set_node_state(node_state);
    window.run_steps(2);
    press(&mut window, "Show help and shortcuts");
    let undo = || chord(Modifiers::CTRL | Modifiers::COMMAND, Key::Z);
    send_in_one_frame(&mut window, undo());
    assert_eq!(fake_node.requested().len(), 1, "{:?}", fake_node.requested());
    press(&mut window, "Close");
    press_shortcut(&mut window, Modifiers::COMMAND, Key::Z);
    assert_eq!(fake_node.requested().len(), 2);
    let message = window.state().state().toasts.all().next().map(|it| it.headline.clone());
    assert_eq!(message.as_deref(), Some("L1: back to no answer"));
}

/// Reports all requested changes to the window as saved.
pub(super) fn report_all_saved(fake_node: &FakeNode) {
    let mut node = fake_node.state_mut();
    while let Some(call) = node.take_call::<Save>() {
        call.responder.respond(Ok(Committed::default()));
    }
}

#[test]
fn the_first_field_of_a_form_has_the_focus_and_enter_submits() {
    let (mut window, fake_node) = open(fake_node::several_workspaces());
    super::open_workspace(&mut window, 1);
    press(&mut window, "Organisation menu");
    press(&mut window, "Rename organisation");
    send_in_one_frame(&mut window, keys(" east\n"));
    let requested = fake_node.requested();
    assert!(requested[0].contains("Rename") && requested[0].contains("east"), "{requested:?}");
}

#[test]
fn comments_typed_on_two_devices_are_concatenated() {
    let (mut window, fake_node) = open_question("leadership.ownership");
    send_in_one_frame(&mut window, keys("c"));
    // The other comment arrives before the pause in which this one is saved.
    window.input_mut().events.extend(keys("mine"));
    window.step();
    let mut theirs = level(2);
    theirs.note = "from my laptop".to_owned();
    let node_state = blind_review().answer(MARA, "leadership.ownership", theirs).node_state();
    fake_node.set_node_state(node_state);
    window.run_steps(20);
    let requested = fake_node.requested();
    assert!(requested.last().unwrap().contains(r#"note: "from my laptop\nmine""#), "{requested:?}");
}

#[test]
fn keys_do_nothing_behind_an_open_menu() {
    let (mut window, fake_node) = open_question("leadership.ownership");
    tab_to(&mut window, "Review menu");
    send_in_one_frame(&mut window, keys("\n"));
    assert!(shows(&window, "Show 2026 H2"));
    send_in_one_frame(&mut window, [keys("4nm"), chord(Modifiers::ALT, Key::Num1)].concat());
    assert_eq!(fake_node.requested(), NO_REQUESTS, "keys went through the open menu");
    assert_eq!(window.state().state().screen, Screen::Answer);
    send_in_one_frame(&mut window, chord(Modifiers::NONE, Key::Escape));
    send_in_one_frame(&mut window, keys("4"));
    assert!(fake_node.requested()[0].contains("level4"), "{:#?}", fake_node.requested());
}

#[test]
fn no_key_of_a_page_acts_behind_a_menu_or_a_dialog() {
    let test_review = || {
        TestReview::begin(Secrecy::Blind, ReviewState::Revealed).answer_all(3).priya_disagrees(1)
    };
    // The keys that agree on level 3, record it, hide the names and open the full screen.
    let all = [keys("3"), chord(Modifiers::CTRL | Modifiers::COMMAND, Key::Enter), keys("hf")];
    let (mut window, fake_node) = open(test_review().node_state());
    open_question_on(&mut window, Screen::Discuss, Some("leadership.ownership"));
    let framework = super::test_review::framework();
    let title = framework.short_title(framework.node(&node_id("leadership.ownership")).unwrap());
    window.get_by_label_contains(&format!("{title}: ")).click_secondary();
    window.run();
    assert!(shows(&window, "Copy"));
    send_in_one_frame(&mut window, all.concat());
    press_key(&mut window, Key::Escape);
    assert!(shows(&window, "Choose the level that the group agrees on"));
    press(&mut window, "All questions");
    press(&mut window, "Show help and shortcuts");
    send_in_one_frame(&mut window, keys("3lhf"));
    press(&mut window, "Close");
    press(&mut window, "To decide: 1");
    assert!(shows(&window, "Choose the level that the group agrees on"));
    assert_eq!((fake_node.requested().len(), window.state().state().is_full_screen()), (0, false));
}

#[test]
fn typing_replaces_the_date_of_a_test_and_a_future_date_is_not_saved() {
    let (mut window, fake_node) = open_question("leadership.ownership");
    send_in_one_frame(&mut window, keys("3e"));
    assert_eq!(field_value(&window, "Test date"), "21 November 2026");
    send_in_one_frame(&mut window, keys("in 2 weeks"));
    assert_eq!(field_value(&window, "Test date"), "in 2 weeks");
    assert!(shows(&window, "Not saved yet: this date is in the future"));
    press_shortcut(&mut window, Modifiers::COMMAND, Key::A);
    send_in_one_frame(&mut window, keys("yesterday\n"));
    let requested = fake_node.requested();
    assert!(requested.last().unwrap().contains("Tested(Date(2026-11-20)"), "{requested:#?}");
}

#[test]
fn a_recurring_activity_offers_its_last_date_once_it_has_a_level() {
    const OFFER: &str = "Add when this was last done (optional)";
    let (mut window, _) = open_question("leadership.ownership");
    send_in_one_frame(&mut window, keys("3"));
    assert!(!shows(&window, OFFER));
    let (mut window, fake_node) = open_question("technology.backup");
    assert!(!shows(&window, OFFER));
    send_in_one_frame(&mut window, keys("3"));
    press(&mut window, OFFER);
    send_in_one_frame(&mut window, keys("yesterday\n"));
    let requested = fake_node.requested();
    assert!(requested.last().unwrap().contains("Date(2026-11-20)"), "{requested:#?}");
}

#[test]
fn hints_in_fields_name_only_keys_that_work() {
    let (mut window, _) = open_question("leadership.ownership");
    press(&mut window, "Add a note or evidence");
    let hint = |window: &Harness<'_, App>, name: &str| {
        let field = window.get(By::new().label(name).predicate(|it| it.value().is_some()));
        field.accesskit_node().placeholder().map(str::to_owned)
    };
    assert_eq!(hint(&window, "Note").as_deref(), Some("Why this level and not the next (C)"));
    let (mut window, _) = open_question(TEXT_QUESTION);
    press(&mut window, "Add a note or evidence");
    assert_eq!(hint(&window, "Note").as_deref(), Some("Explain your answer"));
    let evidence = hint(&window, "Evidence").unwrap();
    assert!(!evidence.contains("(V)"), "{evidence}");
}
