//! An interview: the question, and beside it the note, last time's decision and what others said.
//!
//! **Invariant:** typed characters go into a field. Only keys with Ctrl set a level or lead on.

use egui::{Context, Event, Key, Modifiers, Ui, UiBuilder};
use muster_core::{
    collect::interview::{EarlierRating, OtherAnswers, earlier_note},
    text::i18n::tr,
};
use muster_model::rights::Permission;
use muster_scoring::framework::Node;

use super::{
    AnswerPageState, CurrentQuestion, EditorField, WIDTH,
    data::QuestionKind,
    editor,
    keys::{self, KeyAction},
};
use crate::{
    command::{Effect, KeyShortcut, WindowCommand},
    page::{
        PageContext, ShownReview,
        keys::{digit_of_key, drop_printed_text},
    },
    route::Route,
    state::Overlay,
    theme::{self, icon},
    widgets::{Button, dialog, field, layout, level, text},
};

/// Greatest width of both columns together, and the share of the question in it.
const MAX_WIDTH: f32 = 1400.0;
const QUESTION_SHARE: f32 = 0.65;

/// Page width below which the note follows the question instead of standing beside it.
const MIN_WIDTH_WITH_COLUMNS: f32 = 860.0;

/// State of one interview.
#[derive(Debug, Default)]
pub(super) struct InterviewState {
    /// Whether other people's answers are unfolded. They aren't at first, because the guest may see
    /// the screen.
    shows_others: bool,
    /// Whether the last frame had a click, which takes the focus from the note.
    was_clicked: bool,
    /// Whether the levels of the current question count from 0.
    pub(super) has_level_zero: bool,
    /// The latest change, which Ctrl+Z takes back.
    pub(super) last_change: LastChange,
}

/// Kind of the latest input.
#[derive(Debug, Default, Clone, Copy, PartialEq, Eq)]
pub(super) enum LastChange {
    #[default]
    Text,
    /// A level, or another choice that was saved.
    Choice,
}

/// Keeps the focus in the note, and performs the keys with Ctrl.
pub(super) fn handle_input(
    ctx: &Context,
    cx: &mut PageContext<'_, AnswerPageState>,
    question: &CurrentQuestion<'_>,
) {
    let state = &mut *cx.page_state;
    let kind = &question.card.kind;
    state.interview.has_level_zero = kind.level_of_digit(0).is_some();
    state.awaits_focus |=
        state.last_shown.replace(question.place.clone()).as_ref() != Some(question.place);
    if cx.state.overlay != Overlay::None || dialog::is_any_open(ctx) {
        return;
    }
    let is_in_field = ctx.text_edit_focused();
    let has_focus = ctx.memory(|it| it.focused().is_some());
    let was_clicked =
        std::mem::replace(&mut state.interview.was_clicked, ctx.input(|it| it.pointer.any_click()));
    // The space bar still presses a button that was reached with Tab.
    let is_typing = ctx.input(|it| {
        it.events.iter().any(keys::edits_text) && !(has_focus && it.key_pressed(Key::Space))
    });
    if is_typing || ctx.input(|it| it.events.contains(&Event::Cut)) {
        state.interview.last_change = LastChange::Text;
    }
    let is_new = std::mem::take(&mut state.awaits_focus);
    if question.read_only.is_none()
        && (is_new || (was_clicked && !has_focus) || (is_typing && !is_in_field))
    {
        let asks_for_words = is_new && *kind == QuestionKind::Text;
        state.requested_field.get_or_insert(if asks_for_words {
            EditorField::Text
        } else {
            EditorField::Note
        });
    }
    match ctx.input(|input| input.events.iter().find_map(|it| action_of_key(it, kind))) {
        // In a field, Ctrl+Enter presses the primary button.
        Some(KeyAction::NextUnanswered) if is_in_field || state.requested_field.is_some() => {}
        Some(action) => {
            ctx.input_mut(drop_printed_text);
            keys::perform_action(action, question, cx);
        }
        None if is_in_field => undo_choice(ctx, cx),
        None => {}
    }
}

/// Takes Ctrl+Z from the focused field if nothing was typed since the last choice.
fn undo_choice(ctx: &Context, cx: &mut PageContext<'_, AnswerPageState>) {
    if cx.page_state.interview.last_change == LastChange::Choice
        && ctx.input_mut(|it| !it.modifiers.shift && it.consume_key(Modifiers::COMMAND, Key::Z))
    {
        cx.page_state.interview.last_change = LastChange::Text;
        cx.push_effect(Effect::Run(WindowCommand::Undo));
    }
}

fn action_of_key(event: &Event, kind: &QuestionKind) -> Option<KeyAction> {
    let Event::Key { key, physical_key, pressed: true, repeat: false, modifiers } = event else {
        return None;
    };
    // Windows reports AltGr, which types characters such as ², as Ctrl with Alt.
    if !modifiers.command || modifiers.alt {
        return None;
    }
    if *key == Key::Enter {
        return Some(KeyAction::NextUnanswered);
    }
    kind.level_of_digit(digit_of_key(*key, *physical_key)?).map(KeyAction::Level)
}

/// Names the keys that work on a question of this kind.
pub(super) fn describe_keys(kind: &QuestionKind) -> String {
    let next = tr!("notes-key-next", keys = KeyShortcut::SUBMIT.text());
    let Some(last) = (1..=9_usize).rfind(|it| kind.level_of_digit(*it).is_some()) else {
        return next;
    };
    let first = if kind.level_of_digit(0).is_some() { Key::Num0 } else { Key::Num1 };
    format!(
        "{} · {next}",
        tr!("notes-key-level", first = KeyShortcut::ctrl(first).text(), last = last)
    )
}

/// Draws both columns and the footer. Each column scrolls by itself, so the note stays in sight.
pub(super) fn ui(
    ui: &mut Ui,
    cx: &mut PageContext<'_, AnswerPageState>,
    question: &CurrentQuestion<'_>,
) {
    let indent = ((ui.available_width() - MAX_WIDTH) / 2.0).max(0.0).floor();
    let draw_columns = |ui: &mut Ui, cx: &mut PageContext<'_, AnswerPageState>| {
        let all = ui.available_rect_before_wrap().shrink2(egui::vec2(indent, 0.0));
        let (first, second) = if all.width() < MIN_WIDTH_WITH_COLUMNS {
            all.split_top_bottom_at_fraction(QUESTION_SHARE)
        } else {
            all.split_left_right_at_fraction(QUESTION_SHARE)
        };
        let part = |column: usize, rect| {
            UiBuilder::new()
                .id_salt((column, question.place.guest, &question.card.id))
                .max_rect(rect)
        };
        ui.scope_builder(part(0, first), |ui| {
            layout::column(ui, WIDTH, |ui| editor::ui(ui, cx, question));
        });
        ui.scope_builder(part(1, second), |ui| {
            layout::column(ui, WIDTH, |ui| draw_aside(ui, cx, question));
        });
    };
    layout::with_footer(ui, cx, draw_columns, |ui, cx| {
        ui.set_max_width(ui.available_width() - indent);
        ui.add_space(indent);
        editor::draw_footer(ui, cx, question);
    });
}

fn draw_aside(
    ui: &mut Ui,
    cx: &mut PageContext<'_, AnswerPageState>,
    question: &CurrentQuestion<'_>,
) {
    let Some(shown) = cx.shown() else { return };
    let Some(node) = shown.framework.node(&question.card.id) else { return };
    draw_note(ui, cx, question);
    let imported = || EarlierRating::imported(shown.workspace, shown.review, shown.framework, node);
    if let Some(rating) = EarlierRating::new(shown.review, shown.framework, node).or_else(imported)
    {
        ui.add_space(theme::S);
        text::strong(ui, rating.heading);
        draw_beside_level(ui, rating.number, &rating.value, |ui| {
            text::body(ui, &rating.reason);
            text::small(ui, &rating.origin);
        });
    }
    if let Some(note) =
        question.place.guest.and_then(|it| earlier_note(shown.workspace, shown.review, it, node))
    {
        ui.add_space(theme::S);
        text::strong(ui, tr!("notes-last-note"));
        text::body(ui, &note);
    }
    super::changes::draw_keep_rest(ui, cx, question.page);
    draw_others(ui, cx, shown, node);
    ui.add_space(theme::XS);
    layout::rule(ui);
    ui.add_space(theme::XS);
    if question.read_only.is_none() {
        if node.scale.is_some() {
            draw_check_button(ui, cx, question);
        }
        let is_folded = cx.page_state.details_of.as_ref() != Some(question.place);
        if is_folded && Button::link(tr!("notes-more")).icon(icon::CHEVRON_RIGHT).ui(ui).clicked() {
            cx.page_state.requested_field = Some(EditorField::Evidence);
        }
    }
    editor::draw_details(ui, cx, question);
}

fn draw_note(
    ui: &mut Ui,
    cx: &mut PageContext<'_, AnswerPageState>,
    question: &CurrentQuestion<'_>,
) {
    let name = tr!("notes-note");
    let heading = ui.horizontal(|ui| {
        let heading = text::strong(ui, name);
        layout::at_right(ui, |ui| {
            ui.spacing_mut().item_spacing.x = theme::XS;
            text::icon_in(ui, icon::LOCK, 13.0, theme::colors(ui).muted);
            text::small_line(ui, tr!("notes-private"));
        });
        heading.id
    });
    let is_below_question = ui.clip_rect().height() < ui.ctx().content_rect().height() / 2.0;
    let rows = if is_below_question { 3 } else { 8 };
    editor::edit_fields(ui, cx, question, |ui, cx, fields| {
        editor::draw_field(ui, cx, EditorField::Note, |ui| {
            field::bare_area(ui, name, "", rows, &mut fields.note).labelled_by(heading.inner)
        })
    });
}

fn draw_others(
    ui: &mut Ui,
    cx: &mut PageContext<'_, AnswerPageState>,
    shown: ShownReview<'_>,
    question: &Node,
) {
    let Some(guest) = cx.page_state.guest else { return };
    let is_shown = &mut cx.page_state.interview.shows_others;
    ui.add_space(theme::S);
    ui.horizontal(|ui| {
        text::strong(ui, tr!("notes-others"));
        layout::at_right(ui, |ui| {
            let label = if *is_shown { tr!("notes-hide") } else { tr!("notes-show") };
            *is_shown ^= Button::link(label)
                .name(&format!("{label}: {}", tr!("notes-others")))
                .ui(ui)
                .clicked();
        });
    });
    if !*is_shown {
        return;
    }
    match OtherAnswers::list(shown.workspace, shown.review, question, guest) {
        Ok(groups) => {
            for group in groups {
                draw_beside_level(ui, group.number, &group.value, |ui| {
                    text::body(ui, &group.people);
                    for note in &group.notes {
                        text::small_line(ui, note);
                    }
                });
            }
        }
        Err(reason) => drop(text::muted(ui, reason)),
    }
}

fn draw_beside_level(
    ui: &mut Ui,
    number: Option<usize>,
    name: &str,
    content: impl FnOnce(&mut Ui),
) {
    ui.horizontal_top(|ui| {
        level::badge(ui, &number.map_or_else(|| "–".to_owned(), |it| it.to_string()), name);
        layout::stack(ui, 2.0, |ui| {
            ui.add_space(theme::XS);
            content(ui);
        });
    });
}

fn draw_check_button(
    ui: &mut Ui,
    cx: &mut PageContext<'_, AnswerPageState>,
    question: &CurrentQuestion<'_>,
) {
    let why_not = cx.why_not(Permission::WriteFindings(question.place.review));
    let id = &question.card.id;
    let is_checked = cx.review().is_some_and(|it| it.has_new_check(id));
    ui.horizontal(|ui| {
        if Button::secondary(tr!("notes-check")).why_not(why_not.as_deref()).ui(ui).clicked() {
            cx.route(Route::RecordCheck(id.clone()));
        }
        let about = if is_checked { tr!("notes-checked") } else { tr!("notes-check-means") };
        text::small(ui, why_not.as_deref().unwrap_or(about));
    });
}
