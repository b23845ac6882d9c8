//! Tests of the interview: typing goes into the note, which is kept without a level and shown only
//! to facilitators.

use egui::{Event, Key, Modifiers};
use egui_kittest::{Harness, kittest::Queryable as _};
use muster_core::{
    navigation::screen::Screen,
    text::i18n::{LanguageSetting, Locale},
};
use muster_model::{
    control::{ReviewState, op::Secrecy},
    snapshot::{LaneAccess, LaneView},
};
use muster_scoring::answer::{Answer, evidence::Evidence};
use muster_window::app::App;

use super::{
    DEFAULT_SIZE, SMALL_SIZES, assert_fits, choose_for, go_to,
    guests::with_guest,
    invite::enter_people,
    journeys::{create_workspace, open_offline, open_review},
    open, open_on, open_sized, open_workspace_on, press, press_anywhere, press_key, shows,
    shows_text,
    test_review::{JONAS, TestReview, level, node_id, person},
    type_into,
    typing::{chord, keys, open_question_on, send_in_one_frame},
    wait_for, wait_until,
};

const FIRST: &str = "leadership.ownership";

fn guest_lane(window: &Harness<'_, App>) -> LaneView {
    let workspace = window.state().state().workspace(window.state().node_state()).unwrap();
    let mut lanes = workspace.current_review().unwrap().lanes.values();
    lanes.find(|it| workspace.is_guest(it.member)).unwrap().clone()
}

fn with_others(secrecy: Secrecy) -> TestReview {
    let noted = Answer { note: "Not on every pier".to_owned(), ..level(2) };
    let mut test = with_guest(secrecy);
    test.review.sealed = false;
    for lane in test.review.lanes.values_mut().filter(|it| it.access == LaneAccess::Sealed) {
        lane.access = LaneAccess::Readable;
    }
    test.answer(2, FIRST, noted).answer(3, FIRST, level(3))
}

#[test]
fn a_conversation_is_noted_with_and_without_levels_and_leads_to_a_check() {
    let folder = tempfile::tempdir().unwrap();
    let mut window = open_offline(folder.path());
    create_workspace(&mut window, "Northwind");
    open_review(&mut window, &["Mara"]);
    go_to(&mut window, Screen::Collect);
    enter_people(&mut window, "Sue Park");
    for control in ["Interview", "Management: Sue Park", "Add 1 person"] {
        press(&mut window, control);
    }
    wait_for(&mut window, "Interview: Sue Park");
    press(&mut window, "Interview: Sue Park");
    let ctrl = |key| chord(Modifiers::COMMAND, key);
    // A level that was set by mistake is undone, and the note stays.
    send_in_one_frame(&mut window, [keys("2 fitters and 4 vendors"), ctrl(Key::Num4)].concat());
    wait_until(&mut window, |it| shows_text(it, "· saved"));
    send_in_one_frame(&mut window, ctrl(Key::Z));
    wait_until(&mut window, |it| shows_text(it, "· saved"));
    let talk = [ctrl(Key::Enter), keys("all 4 "), ctrl(Key::Num3), keys("piers"), ctrl(Key::Enter)];
    send_in_one_frame(&mut window, talk.concat());
    wait_until(&mut window, |it| shows_text(it, "· saved"));
    let lane = guest_lane(&window);
    assert_eq!(
        Vec::from_iter(lane.notes),
        [(node_id(FIRST), "2 fitters and 4 vendors".to_owned())]
    );
    let answers = lane.answers.values().filter_map(|it| it.now.answer.as_deref());
    let answers: Vec<_> = answers.map(|it| (&it.value, it.note.as_str())).collect();
    assert_eq!(answers, [(&level(3).value, "all 4 piers")]);

    press(&mut window, "Add a check");
    type_into(&mut window, "What you saw", "The budget");
    window.get_all_by_label_contains("2 · Partial").next_back().unwrap().click_accesskit();
    window.run();
    press(&mut window, "Save check");
    wait_for(&mut window, "A check is recorded. It overrides answers.");
    assert!(!shows(&window, "Save check"));

    press(&mut window, "All questions");
    press_anywhere(&mut window, ": note, but no answer");
    window.get_by_label_contains("1 · Ad hoc").click();
    window.run_steps(4);
    send_in_one_frame(&mut window, keys(" 5 times"));
    press(&mut window, "Close");
    wait_until(&mut window, |it| it.state().state().saving == 0);
    let answer = guest_lane(&window).answers[&node_id(FIRST)].now.answer.clone().unwrap();
    assert_eq!(
        (&answer.value, answer.note.as_str()),
        (&level(1).value, "2 fitters and 4 vendors 5 times")
    );
}

#[test]
fn no_character_sets_a_level_wherever_the_focus_is() {
    let (mut window, fake_node) = open_on(Screen::Collect, with_guest(Secrecy::Open).node_state());
    press(&mut window, "Interview: Jonas Weber");
    let characters: String = ('0'..='9').chain('a'..='z').collect();
    for (index, character) in characters.chars().enumerate() {
        if index % 2 == 0 {
            press_key(&mut window, Key::Escape);
        } else {
            window.get_by_label_contains("3 · Defined").focus();
            window.run();
        }
        send_in_one_frame(&mut window, keys(&character.to_string()));
    }
    let alt_gr = chord(Modifiers::CTRL | Modifiers::COMMAND | Modifiers::ALT, Key::Num2);
    send_in_one_frame(&mut window, [alt_gr, vec![Event::Text("²".to_owned())]].concat());
    press(&mut window, "Close");
    let requested = fake_node.requested();
    assert!(requested.iter().all(|it| it.contains("FreeText(Note")), "{requested:#?}");
    assert!(requested.last().unwrap().contains(&format!("{characters}²")), "{requested:#?}");
}

#[test]
fn other_answers_are_folded_have_no_names_and_stay_withheld() {
    for (secrecy, is_withheld) in [(Secrecy::Open, false), (Secrecy::Blind, true)] {
        let (mut window, _) = open_on(Screen::Collect, with_others(secrecy).node_state());
        press(&mut window, "Interview: Jonas Weber");
        assert!(!shows_text(&window, "every pier") && !shows(&window, "1 person"));
        press(&mut window, "Show: What others said");
        assert_eq!(
            [shows_text(&window, "every pier"), shows(&window, "1 person")],
            [!is_withheld; 2]
        );
        assert_eq!(shows_text(&window, "until you have sent your own"), is_withheld);
        assert!(!shows_text(&window, "Priya") && !shows_text(&window, "Li Na"));
    }
}

#[test]
fn the_note_is_in_sight_in_every_size_and_language() {
    for size in SMALL_SIZES.into_iter().chain([DEFAULT_SIZE]) {
        let (mut window, _) = open_sized(with_others(Secrecy::Open).node_state(), size);
        open_workspace_on(&mut window, Screen::Collect);
        choose_for(&mut window, "Jonas Weber", "Interview them now");
        for language in
            [LanguageSetting::Chosen(Locale::English), LanguageSetting::Chosen(Locale::German)]
        {
            window.state_mut().state_mut().settings.language = language;
            window.run();
            send_in_one_frame(&mut window, keys("a"));
            assert_fits(&window);
            let note = window.get_by_role(egui::accesskit::Role::MultilineTextInput);
            assert!(note.is_focused() && note.rect().bottom() < size.y, "{size:?}");
        }
    }
}

#[test]
fn discuss_shows_a_note_without_a_level_except_on_the_full_screen() {
    let mut test_review = with_others(Secrecy::Open);
    test_review.review.state = ReviewState::Revealed;
    let lane = test_review.review.lanes.get_mut(&person(&test_review.workspace, JONAS)).unwrap();
    lane.notes.insert(node_id(FIRST), "Don't quote me".to_owned());
    let (mut window, _) = open(test_review.node_state());
    open_question_on(&mut window, Screen::Discuss, Some(FIRST));
    assert!(shows_text(&window, "Don't quote me"));
    press_key(&mut window, Key::F);
    assert!(shows_text(&window, "Ad hoc") && !shows_text(&window, "Don't quote me"));
}

#[test]
fn discuss_marks_a_private_note_and_keeps_every_note_off_the_full_screen() {
    for is_private in [true, false] {
        let mut answer = level(2);
        answer.note.push_str("Don't quote me");
        answer
            .evidence
            .extend(["Omar's warning", "https://example.com/dismissal"].map(Evidence::new));
        let mut test = with_others(Secrecy::Open).answer(JONAS, FIRST, answer);
        test.review.state = ReviewState::Revealed;
        let lane = test.review.lanes.get_mut(&person(&test.workspace, JONAS)).unwrap();
        for states in [&mut lane.answers, &mut lane.counted] {
            for state in std::sync::Arc::make_mut(states).values_mut() {
                state.now.is_confidential = is_private;
            }
        }
        let (mut window, _) = open(test.node_state());
        open_question_on(&mut window, Screen::Discuss, Some(FIRST));
        press_anywhere(&mut window, "Details");
        let texts = ["Don't quote me", "Omar's warning", "dismissal"];
        assert_eq!(texts.map(|it| shows_text(&window, it)), [true; 3]);
        assert_eq!(shows_text(&window, "Private note"), is_private);
        press_key(&mut window, Key::F);
        assert!(shows_text(&window, "Jonas Weber") && !shows_text(&window, "Private note"));
        assert_eq!(texts.map(|it| shows_text(&window, it)), [false; 3]);
    }
}
