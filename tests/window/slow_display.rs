//! Tests of typing while the display and the disk are slow. Each key must count for the question
//! that the user saw.
//!
//! [`keys`] explains which letters are commands on the pages Answer and Agree.

use std::collections::BTreeMap;

use egui::{Event, Key, Modifiers, RawInput};
use egui_kittest::Harness;
use muster_base::ids::NodeId;
use muster_scoring::answer::{Answer, AnswerValue};
use muster_window::app::App;
use muster_world::rng::SeededRng;

use super::{
    fake_node::{FakeNode, workspace_id},
    test_review::{framework, level, node_id},
    typing::{chord, keys, open_question},
};

/// Number of random orders of keys, frames and saved answers.
const CASES: u64 = 8;

/// Window that can miss frames.
struct SlowWindow {
    window: Harness<'static, App>,
    fake_node: FakeNode,
    /// Events that no frame has processed yet.
    input: RawInput,
}

impl SlowWindow {
    /// Opens the window on `question`.
    fn open(question: &str) -> Self {
        let (window, fake_node) = open_question(question);
        Self { window, fake_node, input: RawInput::default() }
    }

    /// Lets the app hold back the events that belong to a later frame.
    fn receive(&mut self) {
        let ctx = self.window.ctx.clone();
        self.window.state_mut().receive(&ctx, &mut self.input);
    }

    /// Draws a frame directly, as eframe and [`App::close`] do. The harness would wrap the app in a
    /// further `Ui`, which changes the ids of widgets, so a field would lose the focus when the
    /// window closes.
    fn draw_frame(&mut self) {
        self.receive();
        let input = std::mem::take(&mut self.input);
        let ctx = self.window.ctx.clone();
        let app = self.window.state_mut();
        let mut drawn = ctx.run_ui(input, |ui| {
            app.logic(ui.ctx());
            app.ui(ui);
        });
        drawn.textures_delta.clear();
    }

    /// Misses a frame as eframe does while the display is slow or the window is covered: the input
    /// waits for the next frame.
    fn miss_frame(&mut self) {
        self.receive();
        let ctx = self.window.ctx.clone();
        let app = self.window.state_mut();
        drop(ctx.run_logic(&self.input, |ctx| app.logic(ctx)));
    }

    /// Closes the window. From now on, the node saves immediately.
    fn close(&mut self) {
        let mut node = self.fake_node.state_mut();
        node.saves_immediately = true;
        node.save_all();
        drop(node);
        let ctx = self.window.ctx.clone();
        self.window.state_mut().close(&ctx);
    }

    /// Returns the user's saved answers.
    fn answers(&self) -> BTreeMap<NodeId, Answer> {
        let node = self.fake_node.state();
        let workspace = &node.node_state.workspaces[&workspace_id(1)].workspace;
        let lane = &workspace.current_review().unwrap().lanes[&workspace.me.unwrap()];
        let saved = lane.answers.iter().filter_map(|(question, it)| {
            Some((question.clone(), it.now.answer.as_deref()?.clone()))
        });
        saved.collect()
    }
}

/// Returns an answer to `question`, and the key events that enter it and lead to the next question.
/// The answer's kind depends on `index`.
fn answer_to(question: &str, index: usize) -> (Answer, Vec<Event>) {
    let submit = || chord(Modifiers::CTRL | Modifiers::COMMAND, Key::Enter);
    let digit = index % 5 + 1; // one of the five levels
    let chosen = level(u32::try_from(digit).unwrap());
    match (question, index % 4) {
        ("leadership.night", _) => {
            let text = "nobody 1 of 5";
            (Answer::new(AnswerValue::Text(text.to_owned())), [keys(text), submit()].concat())
        }
        ("staffing.preparing-share", _) => {
            (Answer::new(AnswerValue::Number("12.5".to_owned())), keys("12,5\n"))
        }
        (_, 1) => {
            let reason = "we have 2 people".to_owned();
            let typed = keys(&format!("n{reason}\n"));
            (Answer::new(AnswerValue::NotApplicable { reason }), typed)
        }
        (_, 3) => {
            let note = "needs 2 more".to_owned();
            let typed = [keys(&format!("{digit}c{note}")), chord(Modifiers::NONE, Key::Escape)];
            (Answer { note, ..chosen }, [typed.concat(), keys("\n")].concat())
        }
        _ => (chosen, keys(&format!("{digit}\n"))),
    }
}

/// Groups each key event with the text that it produces. A keyboard sends both together.
fn group_key_events(events: Vec<Event>) -> Vec<Vec<Event>> {
    let mut groups: Vec<Vec<Event>> = Vec::new();
    for event in events {
        match groups.last_mut() {
            Some(last) if matches!(event, Event::Text(_)) => last.push(event),
            _ => groups.push(vec![event]),
        }
    }
    groups
}

#[test]
fn every_answer_is_saved_whichever_frames_and_replies_come_between_its_keys() {
    let questions: Vec<String> =
        framework().questions().into_iter().map(|it| it.id.to_string()).collect();
    let is_assigned = |it: &&String| it.starts_with("leadership.") || it.starts_with("staffing.");
    let mut questions: Vec<&String> = questions.iter().filter(is_assigned).collect();
    questions.sort_by_key(|it| *it == "leadership.night");
    for case in 0..CASES {
        let mut rng = SeededRng::new(case);
        let mut slow_window = SlowWindow::open(questions[0]);
        let mut expected = BTreeMap::new();
        let mut typed = Vec::new();
        for (index, question) in questions.iter().enumerate() {
            let (answer, events) = answer_to(question, index);
            expected.insert(node_id(question), answer);
            typed.extend(group_key_events(events));
        }
        let mut typed = typed.into_iter();
        while typed.len() > 0 {
            let arriving = rng.below(6);
            slow_window.input.events.extend(typed.by_ref().take(arriving).flatten());
            if rng.once_in(3) {
                slow_window.fake_node.state_mut().save_next();
            }
            if rng.once_in(3) {
                slow_window.fake_node.state_mut().report_next();
            }
            if rng.once_in(4) { slow_window.miss_frame() } else { slow_window.draw_frame() }
        }
        slow_window.close();
        assert_eq!(slow_window.answers(), expected, "case {case}");
    }
}

#[test]
fn waiting_keys_are_processed_before_the_window_closes() {
    let mut slow_window = SlowWindow::open("leadership.ownership");
    slow_window.input.events = keys("5\n4\n3cask the board");
    slow_window.draw_frame();
    slow_window.miss_frame();
    slow_window.close();
    let last = Answer { note: "ask the board".to_owned(), ..level(3) };
    let expected = [
        ("leadership.ownership", level(5)),
        ("leadership.plan", level(4)),
        ("leadership.budget", last),
    ];
    assert_eq!(
        slow_window.answers(),
        expected.map(|(question, it)| (node_id(question), it)).into()
    );
}
