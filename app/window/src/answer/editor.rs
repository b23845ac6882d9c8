//! Draws the current question with its levels, and the fields for basis, comment and evidence.

use egui::{Event, Key, Response, Ui};
use muster_core::{
    navigation::screen::Screen,
    plan::RoutineTest,
    text::{i18n::tr, labels},
};
use muster_model::review::WithdrawFreeText;
use muster_scoring::answer::{AnswerBasis, AnswerValue};
use muster_system::local_time;

use super::{
    AnswerPageState, CurrentQuestion, EditorField, attached,
    choose::{self, BasisChoice},
    data::{AnswerCard, AnswerFields, FieldProblem, QuestionKind, SaveTrigger},
    ending, keys, save_answer,
};
use crate::{
    command::{Effect, KeyShortcut},
    page::{PageContext, remedies},
    route::Remedy,
    theme::{self, icon},
    widgets::{
        Button, feedback, field, form, layout,
        level_list::{self, ListedLevel},
        picker, text,
    },
};

/// Returns the typed fields of the current question while they are unsaved or still based on the
/// stored answer. Otherwise returns the fields of the stored answer, which another device may have
/// changed.
pub(super) fn current_fields(
    cx: &PageContext<'_, AnswerPageState>,
    question: &CurrentQuestion<'_>,
) -> AnswerFields {
    let state = &*cx.page_state;
    let answer = state.pending.get(question.place).unwrap_or(&question.card.answer);
    let saved = match answer {
        Some(answer) => AnswerFields::new(Some(answer)),
        None => AnswerFields::without_answer(
            state.pending_notes.get(question.place).unwrap_or(&question.card.note),
        ),
    };
    let typed = state.typed.get(question.place);
    typed.filter(|it| it.dirty || it.based_on == saved.based_on).cloned().unwrap_or(saved)
}

/// Draws the current question. In an interview, its note and details are drawn beside it instead.
pub(super) fn ui(
    ui: &mut Ui,
    cx: &mut PageContext<'_, AnswerPageState>,
    question: &CurrentQuestion<'_>,
) {
    draw_notices(ui, cx, question);
    draw_question(ui, cx, question);
    draw_answer(ui, cx, question);
}

/// Draws everything below the text of a question that is unfolded in a list.
pub(super) fn draw_in_row(
    ui: &mut Ui,
    cx: &mut PageContext<'_, AnswerPageState>,
    question: &CurrentQuestion<'_>,
) {
    if !layout::has_little_height(ui) {
        draw_guidance(ui, cx, question.card);
    }
    draw_answer(ui, cx, question);
    if !question.card.kind.takes_typed_answer() {
        ui.horizontal_wrapped(|ui| {
            draw_other_answers(ui, cx, question, Button::secondary(tr!("answer-add-note")));
        });
    }
}

fn draw_answer(
    ui: &mut Ui,
    cx: &mut PageContext<'_, AnswerPageState>,
    question: &CurrentQuestion<'_>,
) {
    let shows_details = unfold_details(cx, question);
    if question.read_only.is_none() {
        draw_conflict(ui, cx, question);
    } else {
        draw_unsaved(ui, cx, question);
    }
    edit_fields(ui, cx, question, |ui, cx, fields| {
        let mut has_left_field = draw_answer_field(ui, cx, question, fields);
        draw_kept_number(ui, cx, question);
        // In a window of little height the guidance follows the levels, so that they are visible
        // without scrolling.
        if layout::has_little_height(ui) {
            draw_guidance(ui, cx, question.card);
        }
        draw_previous_answer(ui, cx, question, fields);
        has_left_field |= draw_reason(ui, cx, question, fields);
        if let Some(test) = &question.card.routine_test {
            has_left_field |= draw_routine_test(ui, question, test, fields);
        } else if !shows_details
            && question.card.is_recurring
            && question.card.chosen.is_some()
            && Button::link(tr!("answer-add-day")).icon(icon::CLOCK).ui(ui).clicked()
        {
            cx.page_state.ask_day(question.card.id.clone());
        }
        has_left_field
    });
    if question.place.guest.is_none() {
        draw_details(ui, cx, question);
    }
}

/// Draws a completed routine, and offers its day as the day of the test. Returns whether the user
/// took it.
fn draw_routine_test(
    ui: &mut Ui,
    question: &CurrentQuestion<'_>,
    test: &RoutineTest,
    fields: &mut AnswerFields,
) -> bool {
    if question.read_only.is_some() {
        return false;
    }
    text::small(ui, &test.describe());
    let is_newer = question
        .card
        .answer
        .as_ref()
        .is_some_and(|it| !matches!(it.basis, AnswerBasis::Tested(day) if day >= test.run.day));
    let is_taken = is_newer
        && question.card.chosen.is_some()
        && Button::link(tr!("plan-use-as-test")).icon(icon::CLOCK).ui(ui).clicked();
    if is_taken {
        fields.day = labels::format_day(test.run.day);
    }
    is_taken
}

/// Draws the state of the review if it affects answering, and the promise before the first
/// question.
fn draw_notices(
    ui: &mut Ui,
    cx: &mut PageContext<'_, AnswerPageState>,
    question: &CurrentQuestion<'_>,
) {
    let page = question.page;
    if let Some(source) = &page.source {
        feedback::note_card(ui, source, tr!("tables-not-yours"));
        ui.add_space(theme::M);
    } else if let Some(reason) = question.read_only {
        feedback::note_card(ui, tr!("shell-no-change"), &labels::capitalize(reason));
        remedies::draw_links(ui, cx, &[Remedy::Correct]);
        ui.add_space(theme::M);
    } else if let Some(note) = page.phase_note {
        feedback::note_card(ui, note, "");
        remedies::draw_links(ui, cx, &[Remedy::Correct]);
        ui.add_space(theme::M);
    }
    if page.questions().first() == Some(&&question.card.id)
        && let Some(promise) = &page.promise
    {
        // Members have read it when they joined. An interviewer reads it out.
        if cx.page_state.is_interview() {
            text::small(ui, promise);
        } else {
            layout::folded(ui, tr!("answer-who-sees"), |ui| drop(text::small(ui, promise)));
        }
    }
}

/// Draws basis, comment, evidence and status, as far as they are unfolded.
pub(super) fn draw_details(
    ui: &mut Ui,
    cx: &mut PageContext<'_, AnswerPageState>,
    question: &CurrentQuestion<'_>,
) {
    let shows_details = cx.page_state.details_of.as_ref() == Some(question.place);
    if shows_details {
        edit_fields(ui, cx, question, |ui, cx, fields| {
            ui.add_space(theme::S);
            let has_left_day = draw_basis(ui, cx, question, fields);
            draw_text_fields(ui, cx, question, fields) || has_left_day
        });
        attached::ui(ui, cx, question);
    }
    let fields = current_fields(cx, question);
    // The header of an interview tells whether the note is saved.
    let is_unsaved =
        fields.dirty && (question.place.guest.is_none() || find_problem(cx, question).is_some());
    if shows_details || is_unsaved {
        draw_status(ui, cx, question, &fields);
    }
    if shows_details || (question.read_only.is_some() && fields.has_text()) {
        draw_erase_button(ui, cx, question);
    }
}

/// Draws the button that withdraws the words of an answer. It also works in a finished review.
fn draw_erase_button(
    ui: &mut Ui,
    cx: &mut PageContext<'_, AnswerPageState>,
    question: &CurrentQuestion<'_>,
) {
    let CurrentQuestion { place, card, .. } = *question;
    // A note that was deleted in an interview still has its earlier versions.
    if card.answer.is_none() && card.note.is_empty() && place.guest.is_none() {
        return;
    }
    let intent =
        WithdrawFreeText { review: place.review, guest: place.guest, question: card.id.clone() };
    let why_not = cx.prepare(&intent).err();
    if Button::ghost(tr!("notes-withdraw"))
        .icon(icon::TRASH_2)
        .why_not(why_not.as_deref())
        .ui(ui)
        .clicked()
    {
        cx.apply(&intent);
    }
}

/// Lets `draw` edit the fields of the current question, and keeps the input. It is saved at once if
/// `draw` returns that the user has left a field.
pub(super) fn edit_fields(
    ui: &mut Ui,
    cx: &mut PageContext<'_, AnswerPageState>,
    question: &CurrentQuestion<'_>,
    draw: impl FnOnce(&mut Ui, &mut PageContext<'_, AnswerPageState>, &mut AnswerFields) -> bool,
) {
    let mut fields = current_fields(cx, question);
    // If the review becomes read-only while the user types, the field stays enabled and keeps its
    // text.
    let has_input = cx.page_state.typed.contains_key(question.place);
    // An answer that can't be changed any more still has to be legible.
    if question.read_only.is_some() {
        ui.visuals_mut().disabled_alpha = 1.0;
    }
    let is_enabled = question.read_only.is_none() || has_input;
    let has_left_field = ui.add_enabled_ui(is_enabled, |ui| draw(ui, cx, &mut fields)).inner;
    let changed_this_frame = fields != current_fields(cx, question);
    if changed_this_frame {
        fields.mark_unsaved(SaveTrigger::PauseSince(question.now));
        cx.page_state.typed.insert(question.place.clone(), fields.clone());
    } else if question.read_only.is_none() && ui.ctx().text_edit_focused() {
        // A field has the focus. This entry keeps it enabled if the review becomes read-only: see
        // `has_input`.
        let typed = &mut cx.page_state.typed;
        typed.entry(question.place.clone()).or_insert_with(|| fields.clone());
    }
    if has_left_field {
        super::save_typed(cx, question.now, |it, _| it == question.place);
    }
}

/// Returns whether note, basis and evidence are shown. Once they are needed, they stay until
/// another question is shown.
fn unfold_details(
    cx: &mut PageContext<'_, AnswerPageState>,
    question: &CurrentQuestion<'_>,
) -> bool {
    let fields = current_fields(cx, question);
    let state = &mut *cx.page_state;
    let has_proof = question
        .card
        .answer
        .as_ref()
        .is_some_and(|it| it.basis != AnswerBasis::Claimed || !it.evidence.is_empty());
    let is_requested =
        matches!(state.requested_field, Some(EditorField::Evidence | EditorField::Day));
    let needs_note = state.requested_field == Some(EditorField::Note) || !fields.note.is_empty();
    let is_needed = has_proof
        || is_requested
        || (needs_note && question.place.guest.is_none())
        || !fields.evidence.is_empty()
        || state.flagged.contains(question.place)
        || cx.state.attaching > 0;
    if is_needed {
        state.details_of = Some(question.place.clone());
    }
    state.details_of.as_ref() == Some(question.place)
}

/// Shows typed text that can't be saved any more. It isn't part of the answer, but can be copied.
fn draw_unsaved(
    ui: &mut Ui,
    cx: &mut PageContext<'_, AnswerPageState>,
    question: &CurrentQuestion<'_>,
) {
    let Some(typed) = cx.page_state.typed.get(question.place).filter(|it| it.dirty) else {
        return;
    };
    let reason = typed.reason.as_deref().unwrap_or_default();
    let texts = [&typed.text, reason, &typed.note, &typed.evidence];
    let texts: Vec<&str> = texts.into_iter().map(str::trim).filter(|it| !it.is_empty()).collect();
    if texts.is_empty() {
        return;
    }
    let text = texts.join("\n");
    feedback::note_card(ui, tr!("answer-unsaved"), tr!("answer-unsaved-means"));
    ui.horizontal(|ui| {
        if Button::secondary(tr!("answer-unsaved-copy")).icon(icon::COPY).ui(ui).clicked() {
            cx.push_effect(Effect::Copy(text, tr!("answer-unsaved-text")));
        }
        if Button::ghost(tr!("answer-unsaved-discard")).ui(ui).clicked() {
            cx.page_state.typed.remove(question.place);
        }
    });
    ui.add_space(theme::S);
}

fn draw_question(
    ui: &mut Ui,
    cx: &mut PageContext<'_, AnswerPageState>,
    question: &CurrentQuestion<'_>,
) {
    let card = question.card;
    ui.spacing_mut().item_spacing.y = theme::XS;
    ui.horizontal(|ui| {
        ui.spacing_mut().interact_size.y = 0.0;
        if !question.page.required.contains(&card.id) {
            text::caption(ui, tr!("answer-optional"));
        }
        ui.scope(|ui| {
            // Long titles leave room for the reference.
            ui.set_max_width(ui.available_width() - 96.0);
            text::small_line(ui, &card.parent_titles);
        });
        text::optional(ui, text::small_line, &card.reference);
    });
    if layout::has_little_height(ui) {
        text::announce(&text::heading(ui, &card.text), &card.text);
    } else {
        text::announce(&text::title(ui, &card.text), &card.text);
        draw_guidance(ui, cx, card);
    }
    if !card.evidence.is_empty() {
        ui.horizontal(|ui| {
            text::icon(ui, icon::PAPERCLIP);
            text::small(ui, &card.evidence);
        });
    }
    ui.add_space(theme::XS);
    ui.spacing_mut().item_spacing.y = theme::S;
}

fn draw_guidance(ui: &mut Ui, cx: &mut PageContext<'_, AnswerPageState>, card: &AnswerCard) {
    for line in &card.since_last_time {
        text::body(ui, line);
    }
    if card.guidance.is_empty() {
        return;
    }
    if card.kind.explains_itself() {
        let is_shown = &mut cx.page_state.shows_guidance;
        let mark = if *is_shown { icon::CHEVRON_DOWN } else { icon::CHEVRON_RIGHT };
        *is_shown ^= Button::link(tr!("answer-how-to-tell")).icon(mark).ui(ui).clicked();
        if !*is_shown {
            return;
        }
    }
    text::muted(ui, &card.guidance);
}

/// Says that the question has conflicting answers, and leads to them.
fn draw_conflict(
    ui: &mut Ui,
    cx: &mut PageContext<'_, AnswerPageState>,
    question: &CurrentQuestion<'_>,
) {
    if !question.card.has_conflict {
        return;
    }
    layout::callout(ui, theme::colors(ui).warn, icon::SPLIT, |ui| {
        text::strong(ui, tr!("answer-conflict"));
        if Button::link(tr!("answer-conflict-compare")).ui(ui).clicked() {
            cx.push_effect(Effect::Go(Screen::Conflicts));
        }
    });
    ui.add_space(theme::S);
}

/// Draws the levels, or the field of an open question. Returns whether a field lost the focus.
fn draw_answer_field(
    ui: &mut Ui,
    cx: &mut PageContext<'_, AnswerPageState>,
    question: &CurrentQuestion<'_>,
    fields: &mut AnswerFields,
) -> bool {
    match &question.card.kind {
        QuestionKind::Levels(levels) => {
            let shown: Vec<ListedLevel<'_>> = levels
                .iter()
                .map(|it| ListedLevel {
                    key: &it.key,
                    label: &it.label,
                    sentence: &it.sentence,
                    note: it.note,
                    people: Vec::new(),
                })
                .collect();
            let chosen = question.card.chosen.filter(|_| fields.reason.is_none());
            let is_editable = question.read_only.is_none();
            let picked = ui
                .add_enabled_ui(is_editable, |ui| level_list::show(ui, &shown, chosen, None))
                .inner;
            if let Some(index) = picked {
                fields.reason = None;
                choose::choose_level(question, cx, index);
                *fields = current_fields(cx, question);
            }
            false
        }
        QuestionKind::Text => {
            let name = tr!("answer-own");
            let hint = tr!("answer-own-hint");
            let has_left = draw_field(ui, cx, EditorField::Text, |ui| {
                field::area(ui, name, hint, 5, &mut fields.text)
            });
            text::small(ui, &tr!("answer-own-keys", keys = KeyShortcut::SUBMIT.text()));
            has_left
        }
        QuestionKind::Percent => {
            let name = tr!("answer-percent");
            let hint = tr!("answer-percent-hint");
            draw_field(ui, cx, EditorField::Text, |ui| {
                field::field(ui, name, hint, &mut fields.text)
            })
        }
        QuestionKind::Number => {
            let name = tr!("answer-number");
            draw_field(ui, cx, EditorField::Text, |ui| {
                field::field(ui, name, "2.6", &mut fields.text)
            })
        }
    }
}

/// Names the saved number while the field holds a number that is refused. The beginning of that
/// number may have been saved during a pause in typing.
fn draw_kept_number(
    ui: &mut Ui,
    cx: &PageContext<'_, AnswerPageState>,
    question: &CurrentQuestion<'_>,
) {
    let problem = cx.page_state.unsaveable.get(&question.card.id);
    let saved = question.card.answer.as_ref().map(|it| &it.value);
    if let Some(FieldProblem::NotANumber | FieldProblem::NotAPercent) = problem
        && let Some(AnswerValue::Number(number)) = saved
    {
        let headline = tr!("answer-number-kept", number = number);
        feedback::warning_card(ui, &headline, tr!("answer-number-kept-remedy"));
    }
}

/// Draws `field`, and gives it the focus if that was requested. Returns whether it lost the focus.
///
/// Tab leads from an answer or a reason to the note. A typed space would press the buttons between
/// them, which replace the answer. Shift+Tab reaches those buttons.
pub(super) fn draw_field(
    ui: &mut Ui,
    cx: &mut PageContext<'_, AnswerPageState>,
    field: EditorField,
    draw: impl FnOnce(&mut Ui) -> Response,
) -> bool {
    if cx.page_state.requested_field == Some(field) {
        form::focus_next_field(ui);
        cx.page_state.requested_field = None;
    }
    let has_left = draw(ui).lost_focus();
    let is_tab = |it: &Event| matches!(it, Event::Key { key: Key::Tab, pressed: true, modifiers, .. } if !modifiers.any());
    let is_answer = matches!(field, EditorField::Text | EditorField::Reason);
    if has_left && is_answer && ui.input(|it| it.events.iter().any(is_tab)) {
        cx.page_state.requested_field = Some(EditorField::Note);
    }
    has_left
}

/// Draws the button that repeats the answer of the previous review, if there was one.
fn draw_previous_answer(
    ui: &mut Ui,
    cx: &mut PageContext<'_, AnswerPageState>,
    question: &CurrentQuestion<'_>,
    fields: &mut AnswerFields,
) {
    let Some((text, previous)) =
        question.card.previous.as_ref().filter(|_| question.read_only.is_none())
    else {
        return;
    };
    let name = tr!("answer-same", last = text);
    let is_same = question.card.answer.as_ref() == Some(previous);
    let key = question.shortcut("Y");
    if picker::chip(ui, Some(icon::HISTORY), &name, key, is_same).clicked() {
        choose::repeat_previous_answer(question, cx);
        *fields = current_fields(cx, question);
    }
}

/// Draws the field for the reason why the question doesn't apply. Returns whether it lost the
/// focus.
fn draw_reason(
    ui: &mut Ui,
    cx: &mut PageContext<'_, AnswerPageState>,
    question: &CurrentQuestion<'_>,
    fields: &mut AnswerFields,
) -> bool {
    let Some(reason) = &mut fields.reason else { return false };
    ui.add_space(theme::XS);
    let name = tr!("answer-reason");
    let hint = tr!("answer-reason-hint");
    let has_left_field =
        draw_field(ui, cx, EditorField::Reason, |ui| field::field(ui, name, hint, reason));
    if reason.trim().is_empty() && fields.dirty {
        ui.horizontal(|ui| {
            text::icon_in(ui, icon::CIRCLE_ALERT, 16.0, theme::colors(ui).warn.ink);
            text::body(ui, FieldProblem::NoReason.describe());
        });
    }
    let is_saved = matches!(
        question.card.answer.as_ref().map(|it| &it.value),
        Some(AnswerValue::NotApplicable { .. })
    );
    if !is_saved
        && question.read_only.is_none()
        && Button::ghost(tr!("answer-applies")).icon(icon::UNDO_2).ui(ui).clicked()
    {
        cx.page_state.clear_unsaved_not_applicable(question.place);
        *fields = current_fields(cx, question);
    }
    has_left_field
}

/// Draws the basis of the answer, with the day of the test. Returns whether the field for the day
/// lost the focus.
fn draw_basis(
    ui: &mut Ui,
    cx: &mut PageContext<'_, AnswerPageState>,
    question: &CurrentQuestion<'_>,
    fields: &mut AnswerFields,
) -> bool {
    let Some(answer) = &question.card.answer else { return false };
    let current = match answer.basis {
        AnswerBasis::Claimed => BasisChoice::Claimed,
        AnswerBasis::Documented => BasisChoice::Documented,
        AnswerBasis::Tested(_) => BasisChoice::Tested,
    };
    let choices = [
        (BasisChoice::Claimed, tr!("answer-claimed"), "Q"),
        (BasisChoice::Documented, tr!("answer-documented"), "W"),
        (BasisChoice::Tested, tr!("answer-tested"), "E"),
    ];
    let mut has_left_field = false;
    text::caption(ui, tr!("answer-how-known"));
    ui.horizontal_wrapped(|ui| {
        for (choice, label, key) in choices {
            let key = question.shortcut(key);
            let is_editable = question.read_only.is_none();
            let chip = ui.add_enabled_ui(is_editable, |ui| {
                picker::chip(ui, None, label, key, choice == current)
            });
            if chip.inner.clicked() {
                choose::choose_basis(question, cx, choice);
                *fields = current_fields(cx, question);
            }
        }
        let is_tested = current == BasisChoice::Tested;
        if !is_tested && !fields.day.trim().is_empty() {
            // An unsaved day stays in its field until the question is left, so that it can be
            // corrected.
            cx.page_state.asks_day_of = Some(question.card.id.clone());
        }
        let is_asked = cx.page_state.asks_day_of.as_ref() == Some(&question.card.id);
        if is_asked || is_tested {
            let label = if is_asked { tr!("answer-last-done") } else { tr!("answer-tested-on") };
            text::small(ui, label);
            let name = tr!("answer-tested-day");
            has_left_field = draw_field(ui, cx, EditorField::Day, |ui| {
                field::short(ui, name, "2026-03-31", 110.0, &mut fields.day)
            });
        }
    });
    ui.add_space(theme::S);
    has_left_field
}

/// Draws the fields for comment and evidence. Returns whether one of them lost the focus.
///
/// If “not applicable” is chosen and lacks its reason, Escape moves the focus to that field: the
/// answer can't be saved without a reason.
fn draw_text_fields(
    ui: &mut Ui,
    cx: &mut PageContext<'_, AnswerPageState>,
    question: &CurrentQuestion<'_>,
    fields: &mut AnswerFields,
) -> bool {
    let name = tr!("answer-comment");
    let hint = question.card.kind.comment_hint();
    let hint = hint_with_key(hint, question.shortcut("C"));
    let note = &mut fields.note;
    let note_left = question.place.guest.is_none()
        && draw_field(ui, cx, EditorField::Note, |ui| field::area(ui, name, &hint, 2, note));
    ui.add_space(theme::XS);
    let name = tr!("answer-evidence");
    let hint = hint_with_key(tr!("answer-evidence-hint"), question.shortcut("V"));
    let evidence = &mut fields.evidence;
    let evidence_left =
        draw_field(ui, cx, EditorField::Evidence, |ui| field::area(ui, name, &hint, 1, evidence));
    let has_left_field = note_left || evidence_left;
    let lacks_reason = fields.reason.as_ref().is_some_and(|it| it.trim().is_empty());
    let is_escape = ui.input(|it| it.key_pressed(Key::Escape));
    if has_left_field && lacks_reason && is_escape && question.read_only.is_none() {
        cx.page_state.requested_field = Some(EditorField::Reason);
    }
    has_left_field
}

/// Returns the hint of a field with the key that focuses the field, if the question has single-key
/// shortcuts.
fn hint_with_key(hint: &str, key: &str) -> String {
    if key.is_empty() { hint.to_owned() } else { format!("{hint} ({key})") }
}

/// Width of the footer below which some of its buttons have only an icon.
const MIN_WIDTH_WITH_LABELS: f32 = 700.0;

/// Room in the footer that the keys of an interview need, with the button after them.
const MIN_WIDTH_WITH_KEYS: f32 = 620.0;

/// Draws the buttons that lead to other questions, and those for answers other than a level.
pub(super) fn draw_footer(
    ui: &mut Ui,
    cx: &mut PageContext<'_, AnswerPageState>,
    question: &CurrentQuestion<'_>,
) {
    let card = question.card;
    let has_room = ui.available_width() >= MIN_WIDTH_WITH_LABELS;
    let button = |mark, name| {
        if has_room { Button::secondary(name) } else { Button::icon_only(mark, name) }
    };
    let previous = question.page.step(&card.id, -1).filter(|it| *it != card.id);
    let why_not = previous.is_none().then_some(tr!("answer-first-question"));
    if button(icon::ARROW_LEFT, tr!("answer-previous")).why_not(why_not).ui(ui).clicked() {
        keys::go_to_question(cx, previous);
    }
    draw_other_answers(ui, cx, question, button(icon::MESSAGE_SQUARE_PLUS, tr!("answer-add-note")));
    let is_interview = question.place.guest.is_some();
    let shows_keys =
        is_interview && question.read_only.is_none() && ui.available_width() >= MIN_WIDTH_WITH_KEYS;
    layout::at_right(ui, |ui| {
        if shows_keys {
            text::small_line(ui, &super::interview::describe_keys(&card.kind));
        }
        draw_next(ui, cx, question);
    });
}

/// Draws the buttons for answers other than a level, and the one for a `note`.
fn draw_other_answers(
    ui: &mut Ui,
    cx: &mut PageContext<'_, AnswerPageState>,
    question: &CurrentQuestion<'_>,
    note: Button<'_>,
) {
    let card = question.card;
    let has_reason = current_fields(cx, question).reason.is_some();
    let is_dont_know = card.answer.as_ref().is_some_and(|it| it.value == AnswerValue::DontKnow);
    let is_interview = question.place.guest.is_some();
    let (dont_know, not_applicable) = if is_interview {
        (tr!("notes-doesnt-know"), tr!("notes-doesnt-apply"))
    } else {
        (tr!("answer-dont-know"), tr!("answer-not-applicable"))
    };
    let dont_know = Button::secondary(dont_know).selected(is_dont_know && !has_reason);
    if dont_know
        .key(question.shortcut(card.kind.dont_know_key()))
        .why_not(question.read_only)
        .ui(ui)
        .clicked()
    {
        choose::save_value(question, cx, AnswerValue::DontKnow);
    }
    let not_applicable = Button::secondary(not_applicable).selected(has_reason);
    if not_applicable
        .key(question.shortcut("N"))
        .why_not(question.read_only.or(card.na_why_not))
        .ui(ui)
        .clicked()
    {
        choose::choose_not_applicable(question, cx);
    }
    let note = note.key(question.shortcut("C"));
    if !is_interview && note.why_not(question.read_only).ui(ui).clicked() {
        cx.page_state.requested_field = Some(EditorField::Note);
    }
}

fn draw_next(
    ui: &mut Ui,
    cx: &mut PageContext<'_, AnswerPageState>,
    question: &CurrentQuestion<'_>,
) {
    let next = question.page.next(&question.card.id, cx.page_state.opened_unanswered.as_ref());
    let is_last = next.is_none() && question.read_only.is_none();
    let label = if is_last { ending::last_step_label(cx) } else { tr!("answer-next") };
    let is_text = matches!(question.card.kind, QuestionKind::Text);
    let key = if is_text || question.place.guest.is_some() {
        KeyShortcut::SUBMIT.text()
    } else {
        tr!("help-key-enter").to_owned()
    };
    if Button::primary(label).key(&key).ui(ui).clicked() {
        match find_problem(cx, question).and_then(field_to_correct) {
            Some(field) => cx.page_state.requested_field = Some(field),
            None => keys::next_unanswered(question, cx),
        }
    }
}

/// Returns the reason why the input for the current question can't be saved, if there is one.
fn find_problem(
    cx: &PageContext<'_, AnswerPageState>,
    question: &CurrentQuestion<'_>,
) -> Option<FieldProblem> {
    let typed = cx.page_state.typed.get(question.place)?;
    typed.checked(cx.framework()?, question.card, local_time::local_day(cx.now)).err()
}

/// Draws whether the answer is saved, and the buttons that mark and withdraw it.
fn draw_status(
    ui: &mut Ui,
    cx: &mut PageContext<'_, AnswerPageState>,
    question: &CurrentQuestion<'_>,
    fields: &AnswerFields,
) {
    let (mark, sentence) = if question.read_only.is_some() && fields.dirty {
        (icon::CIRCLE_ALERT, tr!("answer-unsaved"))
    } else {
        save_status(question.card, fields, find_problem(cx, question))
    };
    ui.horizontal_wrapped(|ui| {
        text::icon(ui, mark);
        text::small(ui, sentence);
        if question.read_only.is_some() {
            return;
        }
        let is_flagged = cx.page_state.flagged.contains(question.place);
        let label = if is_flagged { tr!("answer-marked") } else { tr!("answer-mark") };
        let flag = Button::ghost(label)
            .icon(icon::FLAG)
            .selected(is_flagged)
            .hint(tr!("answer-mark-hint"));
        if flag.key(question.shortcut("M")).ui(ui).clicked() {
            choose::toggle_flag(question, cx);
        }
        let label = if question.place.guest.is_some() {
            tr!("notes-take-back")
        } else {
            tr!("answer-take-back")
        };
        let withdraw = Button::ghost(label).icon(icon::UNDO_2);
        if question.card.answer.is_some() && withdraw.ui(ui).clicked() {
            save_answer(cx, question.place, None, question.now);
        }
    });
}

/// Returns the field to correct before the question is left, if any. A question can be left without
/// an answer.
fn field_to_correct(problem: FieldProblem) -> Option<EditorField> {
    match problem {
        FieldProblem::NoAnswer => None,
        FieldProblem::NoReason => Some(EditorField::Reason),
        FieldProblem::NotANumber | FieldProblem::NotAPercent => Some(EditorField::Text),
        FieldProblem::NotADay | FieldProblem::FutureDay => Some(EditorField::Day),
    }
}

/// Returns whether the answer is saved, as an icon and a sentence.
fn save_status(
    card: &AnswerCard,
    fields: &AnswerFields,
    problem: Option<FieldProblem>,
) -> (icon::Icon, &'static str) {
    match problem {
        Some(problem) => (icon::CIRCLE_ALERT, problem.describe()),
        None if fields.dirty => (icon::PENCIL, tr!("answer-standing-dirty")),
        None if card.is_saving => (icon::LOADER, tr!("answer-standing-saving")),
        None if card.answer.is_some() => (icon::CIRCLE_CHECK, tr!("answer-standing-saved")),
        None if !card.note.is_empty() => (icon::CIRCLE_DASHED, tr!("notes-saved")),
        None => (icon::CIRCLE_DASHED, tr!("answer-standing-open")),
    }
}
