//! Keyboard shortcuts for answering. They work only if no text field has the focus and no dialog,
//! list or menu is open.

use egui::{Context, Event, Key, Modifiers};
use muster_scoring::answer::AnswerValue;

use super::{
    AnswerPageState, CurrentQuestion, EditorField,
    choose::{self, BasisChoice},
    data::{QuestionKind, SaveTrigger},
    ending,
};
use crate::{
    command::Effect,
    page::{
        PageContext,
        keys::{are_enabled, digit_of_key, drop_printed_text},
    },
    state::{Overlay, WindowState},
    widgets::dialog,
};

/// Action of a key.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum KeyAction {
    /// Chooses the level at this position.
    Level(usize),
    DontKnow,
    NotApplicable,
    Basis(BasisChoice),
    FocusField(EditorField),
    /// Marks the question for later, or removes the mark.
    Flag,
    RepeatPrevious,
    NextUnanswered,
    /// Shows or hides the list of questions.
    ToggleList,
    /// Goes this number of questions down, or up if it is negative.
    Step(isize),
}

/// Gives the focus to the answer field of a question that is answered by typing: when the question
/// is opened, and when the user edits text while no widget has the focus. A question that was
/// reached with an arrow key doesn't take the focus, so that the arrow keys keep working.
pub(super) fn focus_answer_field(
    ctx: &Context,
    question: &CurrentQuestion<'_>,
    cx: &mut PageContext<'_, AnswerPageState>,
) {
    let own_state = &mut *cx.page_state;
    let is_stepping = std::mem::take(&mut own_state.is_stepping);
    if own_state.last_shown.as_ref() != Some(question.place) {
        own_state.last_shown = Some(question.place.clone());
        own_state.awaits_focus = !is_stepping;
    }
    if !question.card.kind.takes_typed_answer() || question.read_only.is_some() {
        own_state.awaits_focus = false;
        return;
    }
    // The request waits: a dialog that has opened the question still blocks the page in the next
    // frame.
    if cx.state.overlay != Overlay::None || dialog::is_any_open(ctx) {
        return;
    }
    let is_editing =
        ctx.memory(|it| it.focused().is_none()) && ctx.input(|it| it.events.iter().any(edits_text));
    if std::mem::take(&mut own_state.awaits_focus) || is_editing {
        own_state.requested_field = Some(EditorField::Text);
    }
}

/// Returns whether `event` is meant for a text field.
pub(super) fn edits_text(event: &Event) -> bool {
    if let Event::Key { key, pressed: true, modifiers, .. } = event {
        return matches!(key, Key::Backspace | Key::Delete)
            || (*key == Key::A && modifiers.command);
    }
    matches!(event, Event::Text(_) | Event::Paste(_))
}

/// Returns the action of a key pressed in this frame, and removes the key from the frame. Letters
/// and digits aren't shortcuts while the current question is answered by typing.
pub(super) fn pressed_action(
    ctx: &Context,
    state: &WindowState,
    kind: &QuestionKind,
) -> Option<KeyAction> {
    if !are_enabled(ctx, state) {
        return None;
    }
    let owner =
        if ctx.memory(|it| it.focused().is_some()) { KeyOwner::Widget } else { KeyOwner::Page };
    let action = ctx.input_mut(|input| {
        let mut pressed = None;
        input.events.retain(|event| {
            let action = if pressed.is_none() { action_of_key(event, owner, kind) } else { None };
            pressed = pressed.or(action);
            action.is_none()
        });
        if pressed.is_some() {
            drop_printed_text(input);
        }
        pressed
    });
    // Enter would otherwise choose the level that has the focus instead.
    if matches!(action, Some(KeyAction::Level(_) | KeyAction::DontKnow))
        && let Some(focused) = ctx.memory(egui::Memory::focused)
    {
        ctx.memory_mut(|it| it.surrender_focus(focused));
    }
    action
}

/// Receiver of arrow keys and Enter.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum KeyOwner {
    /// The widget that has the focus.
    Widget,
    /// The page.
    Page,
}

fn action_of_key(event: &Event, owner: KeyOwner, kind: &QuestionKind) -> Option<KeyAction> {
    let Event::Key { key, physical_key, pressed: true, repeat, modifiers } = event else {
        return None;
    };
    if modifiers.ctrl || modifiers.command || modifiers.alt || modifiers.mac_cmd {
        return None;
    }
    let digit = digit_of_key(*key, *physical_key).filter(|_| !kind.takes_typed_answer());
    if let Some(digit) = digit.filter(|_| !repeat) {
        return match (kind.level_of_digit(digit), digit) {
            (Some(index), _) => Some(KeyAction::Level(index)),
            (None, 0) => Some(KeyAction::DontKnow),
            (None, _) => None,
        };
    }
    if *modifiers != Modifiers::NONE {
        return None;
    }
    let find = |actions: &[(Key, KeyAction)]| {
        actions.iter().find(|(bound, _)| bound == key).map(|(_, action)| *action)
    };
    let navigation = if owner == KeyOwner::Page { find(&NAVIGATION_KEYS) } else { None };
    let letter = if kind.takes_typed_answer() { None } else { find(&LETTERS) };
    match navigation.or(letter) {
        // Only the arrow keys repeat while they are held down.
        Some(KeyAction::Step(steps)) => Some(KeyAction::Step(steps)),
        action => action.filter(|_| !repeat),
    }
}

/// Keys that lead to another question.
const NAVIGATION_KEYS: [(Key, KeyAction); 3] = [
    (Key::ArrowDown, KeyAction::Step(1)),
    (Key::ArrowUp, KeyAction::Step(-1)),
    (Key::Enter, KeyAction::NextUnanswered),
];

/// Letters with their actions.
const LETTERS: [(Key, KeyAction); 10] = [
    (Key::D, KeyAction::DontKnow),
    (Key::N, KeyAction::NotApplicable),
    (Key::Q, KeyAction::Basis(BasisChoice::Claimed)),
    (Key::W, KeyAction::Basis(BasisChoice::Documented)),
    (Key::E, KeyAction::Basis(BasisChoice::Tested)),
    (Key::C, KeyAction::FocusField(EditorField::Note)),
    (Key::V, KeyAction::FocusField(EditorField::Evidence)),
    (Key::M, KeyAction::Flag),
    (Key::F, KeyAction::ToggleList),
    (Key::Y, KeyAction::RepeatPrevious),
];

/// Performs the action of a key.
pub(super) fn perform_action(
    action: KeyAction,
    question: &CurrentQuestion<'_>,
    cx: &mut PageContext<'_, AnswerPageState>,
) {
    match action {
        KeyAction::Step(steps) => {
            cx.page_state.is_stepping = true;
            go_to_question(cx, question.page.step(&question.card.id, steps));
        }
        KeyAction::NextUnanswered => next_unanswered(question, cx),
        KeyAction::Flag => choose::toggle_flag(question, cx),
        KeyAction::ToggleList => {
            cx.page_state.shows_list ^= true;
        }
        KeyAction::Level(_)
        | KeyAction::DontKnow
        | KeyAction::NotApplicable
        | KeyAction::Basis(_)
        | KeyAction::FocusField(_)
        | KeyAction::RepeatPrevious
            if question.read_only.is_some() => {}
        KeyAction::Level(index) => choose::choose_level(question, cx, index),
        KeyAction::DontKnow => choose::save_value(question, cx, AnswerValue::DontKnow),
        KeyAction::NotApplicable => choose::choose_not_applicable(question, cx),
        KeyAction::Basis(choice) => choose::choose_basis(question, cx, choice),
        KeyAction::FocusField(field) => cx.page_state.requested_field = Some(field),
        KeyAction::RepeatPrevious => choose::repeat_previous_answer(question, cx),
    }
}

pub(super) fn go_to_question(
    cx: &mut PageContext<'_, AnswerPageState>,
    question: Option<muster_base::ids::NodeId>,
) {
    if question.is_some() {
        cx.push_effect(Effect::ShowQuestion(question));
    }
}

/// Goes to the next question, or to the ending after the last one.
pub(super) fn next_unanswered(
    question: &CurrentQuestion<'_>,
    cx: &mut PageContext<'_, AnswerPageState>,
) {
    // Ctrl+Enter leaves the focus in its field, so the text isn't saved yet.
    super::save_typed(cx, question.now, |it, fields| {
        it == question.place && fields.save_trigger != SaveTrigger::FurtherInput
    });
    if let Some(changes) = super::changes::shown(cx.page_state, question.page) {
        // Only the button sends the answers that are kept from last time.
        let next = changes.rows.iter().skip_while(|it| it.id != question.card.id).nth(1);
        cx.page_state.is_at_end = false;
        return cx.push_effect(Effect::ShowQuestion(next.map(|it| it.id.clone())));
    }
    match question.page.next(&question.card.id, cx.page_state.opened_unanswered.as_ref()) {
        Some(next) => go_to_question(cx, Some(next.clone())),
        None => ending::finish(cx, question.now),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::answer::data::AnswerLevel;

    #[test]
    fn a_digit_chooses_the_level_with_this_number() {
        let kind = |numbers: &[usize]| {
            let level = |it: &usize| AnswerLevel {
                option: format!("level{it}").parse().unwrap(),
                key: it.to_string(),
                label: String::new(),
                sentence: String::new(),
                note: "",
            };
            QuestionKind::Levels(numbers.iter().map(level).collect())
        };
        let press = |key: Key, kind: &QuestionKind| {
            let modifiers = Modifiers::NONE;
            let event =
                Event::Key { key, physical_key: None, pressed: true, repeat: false, modifiers };
            action_of_key(&event, KeyOwner::Page, kind)
        };
        let from_one = kind(&[1, 2, 3]);
        let from_zero = kind(&[0, 1, 3]);
        assert_eq!(press(Key::Num3, &from_one), Some(KeyAction::Level(2)));
        assert_eq!(press(Key::Num0, &from_one), Some(KeyAction::DontKnow));
        assert_eq!(press(Key::Num0, &from_zero), Some(KeyAction::Level(0)));
        assert_eq!(press(Key::Num2, &from_zero), None);
        assert_eq!(press(Key::Num3, &from_zero), Some(KeyAction::Level(2)));
        for (kind, key) in [(&from_one, "0"), (&from_zero, "D")] {
            assert_eq!(kind.dont_know_key(), key);
            assert_eq!(press(Key::D, kind), Some(KeyAction::DontKnow));
        }
    }
}
