//! A later review on one page: last time's answers as rows. The user unfolds those that have
//! changed, and sends.

use egui::{Key, Ui};
use muster_core::text::{
    day::{format_month, format_near_day},
    i18n::tr,
    labels,
};
use muster_model::review::{GuestSource, RecordAnswers};
use muster_scoring::answer::Answer;
use muster_system::local_time;

use super::{
    AnswerPageState, CurrentQuestion, EditorField, choose,
    data::{AnswerContext, AnswerPage, ChangeRow, Changes},
    editor, ending,
};
use crate::{
    command::Effect,
    page::{PageContext, ShownReview, keys},
    theme::{self, icon},
    widgets::{Button, dialog, layout, level, status, text},
};

/// Share of the title in the width of a row.
const TITLE_SHARE: f32 = 0.27;
/// Room at the end of a row for the last answer and the arrow.
const END_WIDTH: f32 = 130.0;
const ARROW_WIDTH: f32 = 32.0;

/// Returns the rows if they are shown in place of one question after the other.
pub(super) fn shown<'a>(state: &AnswerPageState, page: &'a AnswerPage) -> Option<&'a Changes> {
    page.changes.as_ref().filter(|_| state.guest.is_none() && !state.shows_list)
}

/// Draws the page. `question` is the unfolded one.
pub(super) fn ui(
    ui: &mut Ui,
    cx: &mut PageContext<'_, AnswerPageState>,
    changes: &Changes,
    question: Option<&CurrentQuestion<'_>>,
) {
    let today = local_time::local_day(cx.now);
    let month = format_month(changes.since, today);
    if question.is_none()
        && ui.memory(|it| it.focused().is_none())
        && keys::pressed_key(ui.ctx(), cx.state, &[Key::ArrowDown]).is_some()
    {
        cx.push_effect(Effect::ShowQuestion(changes.rows.first().map(|it| it.id.clone())));
    }
    let draw_rows = |ui: &mut Ui, cx: &mut PageContext<'_, AnswerPageState>| {
        layout::column(ui, theme::WIDE, |ui| {
            layout::title_with_controls(ui, &tr!("answer-changes-title", month = &month), |ui| {
                if let Some(due) = cx.review().and_then(|it| it.due) {
                    text::small_line(ui, &tr!("collect-due", day = format_near_day(due, today)));
                }
            });
            layout::card(ui, |ui| {
                ui.spacing_mut().item_spacing.y = theme::XS;
                for (index, row) in changes.rows.iter().enumerate() {
                    if index > 0 {
                        layout::rule(ui);
                    }
                    draw_heading(ui, &row.heading);
                    layout::keyed(ui, &row.id, |ui| {
                        match question.filter(|it| it.card.id == row.id) {
                            Some(question) => draw_unfolded(ui, cx, row, question),
                            None => draw_row(ui, cx, row),
                        }
                    });
                }
            });
        });
    };
    layout::with_footer(ui, cx, draw_rows, |ui, cx| draw_footer(ui, cx, changes, &month));
    cx.page_state.unfolded = question.map(|it| it.card.id.clone());
}

fn draw_heading(ui: &mut Ui, heading: &str) {
    if !heading.is_empty() {
        ui.horizontal(|ui| {
            ui.add_space(theme::S);
            text::caption(ui, heading);
        });
    }
}

fn draw_row(ui: &mut Ui, cx: &mut PageContext<'_, AnswerPageState>, row: &ChangeRow) {
    let missing = if row.is_required { tr!("answer-mark-open") } else { tr!("answer-optional") };
    let button = layout::row_button(ui, &row.title, false, |ui| {
        let share = if row.is_required { TITLE_SHARE } else { 0.5 };
        let width = ui.available_width() * share;
        layout::stack(ui, 0.0, |ui| {
            ui.set_width(width);
            ui.add_space(theme::XS);
            text::body(ui, &row.title);
        });
        if let Some(number) = row.number {
            level::badge(ui, &number.to_string(), &tr!("labels-level", n = number));
        }
        let width = ui.available_width()
            - if row.was.is_some() || row.was_fixed { END_WIDTH } else { ARROW_WIDTH };
        layout::stack(ui, 2.0, |ui| {
            ui.set_width(width);
            ui.add_space(theme::XS);
            text::small(ui, &labels::capitalize(row.sentence.as_deref().unwrap_or(missing)));
            if !row.note.is_empty() {
                text::small(ui, &tr!("labels-quoted", text = &row.note));
            }
        });
        ui.with_layout(egui::Layout::right_to_left(egui::Align::Center), |ui| {
            text::icon(ui, icon::CHEVRON_DOWN);
            draw_last_answer(ui, row);
        });
    });
    cx.page_state.has_focus_on_row |= button.has_focus();
    if button.clicked() {
        button.surrender_focus();
        cx.push_effect(Effect::ShowQuestion(Some(row.id.clone())));
    }
}

fn draw_last_answer(ui: &mut Ui, row: &ChangeRow) {
    if let Some(was) = &row.was {
        status::pill(ui, &tr!("answer-changes-was", answer = was), theme::colors(ui).selected);
    } else if row.was_fixed {
        status::pill(ui, tr!("answer-changes-fixed"), theme::colors(ui).selected);
    }
}

fn draw_unfolded(
    ui: &mut Ui,
    cx: &mut PageContext<'_, AnswerPageState>,
    row: &ChangeRow,
    question: &CurrentQuestion<'_>,
) {
    let mut card = question.card.clone();
    if let Some(kept) = &row.kept {
        card.chosen = (0..)
            .map_while(|it| card.level(it))
            .position(|it| Some(&it.option) == kept.value.option());
    }
    let frame = egui::Frame::new().inner_margin(8).show(ui, |ui| {
        ui.spacing_mut().item_spacing.y = theme::S;
        let controls = |ui: &mut Ui| {
            if Button::icon_only(icon::CHEVRON_UP, tr!("answer-changes-fold")).ui(ui).clicked() {
                cx.page_state.is_at_end = false;
                cx.push_effect(Effect::ShowQuestion(None));
            }
            draw_last_answer(ui, row);
        };
        layout::row_with_controls(ui, controls, |ui| {
            text::announce(&text::heading(ui, &card.text), &card.text);
        });
        // A note belongs to an answer, so the last one becomes today's.
        if row.kept.is_some()
            && !cx.page_state.pending.contains_key(question.place)
            && matches!(
                cx.page_state.requested_field,
                Some(EditorField::Note | EditorField::Evidence)
            )
        {
            choose::repeat_previous_answer(question, cx);
        }
        card.previous = None;
        editor::draw_in_row(ui, cx, &CurrentQuestion { card: &card, ..*question });
    });
    if cx.page_state.unfolded.as_ref() != Some(&row.id) {
        frame.response.scroll_to_me(Some(egui::Align::Center));
    }
}

fn draw_footer(
    ui: &mut Ui,
    cx: &mut PageContext<'_, AnswerPageState>,
    changes: &Changes,
    month: &str,
) {
    ui.set_max_width(ui.available_width().min(theme::WIDE));
    let same = changes.rows.iter().filter(|it| it.is_unchanged).count();
    let different = changes.rows.iter().filter(|it| it.was.is_some()).count();
    let open = changes.open_rows().find(|it| Some(&it.id) != cx.state.question.as_ref());
    layout::at_right(ui, |ui| {
        text::small_line(
            ui,
            &tr!("answer-changes-count", changed = different, same = same, month = month),
        );
        let style = if open.is_some() { Button::secondary } else { Button::primary };
        let send =
            style(ending::last_step_label(cx)).ignores_enter().why_not(cx.read_only()).ui(ui);
        if open.is_none()
            && ui.input(|it| it.modifiers.command && it.key_pressed(Key::Enter))
            && !dialog::is_any_open(ui.ctx())
        {
            send.request_focus();
        }
        if send.clicked() {
            ending::finish(cx, ui.input(|it| it.time));
        }
        if let Some(row) = open
            && Button::primary(tr!("answer-changes-next")).ui(ui).clicked()
        {
            cx.push_effect(Effect::ShowQuestion(Some(row.id.clone())));
        }
    });
}

/// Draws the button that ends an interview with last time's answers, if any are left to keep. It is
/// never blue: only the interviewer knows whether the guest has said so.
pub(super) fn draw_keep_rest(
    ui: &mut Ui,
    cx: &mut PageContext<'_, AnswerPageState>,
    page: &AnswerPage,
) {
    if page.has_answers_to_keep()
        && Button::secondary(tr!("reply-nothing-else")).why_not(cx.read_only()).ui(ui).clicked()
    {
        let now = ui.input(|it| it.time);
        super::save_typed(cx, now, |_, _| true);
        keep_rest(cx, now);
        ending::finish(cx, now);
    }
}

/// Saves the last answer to every question that has none today. A question with unfinished input
/// stays open.
pub(super) fn keep_rest(cx: &mut PageContext<'_, AnswerPageState>, now: f64) {
    let Some(ShownReview { workspace, review, framework }) = cx.shown() else { return };
    let state = &*cx.page_state;
    let context =
        AnswerContext { workspace, review, framework, guest: state.guest, pending: &state.pending };
    let Some(changes) = AnswerPage::new(&context, None, &state.flagged, None).changes else {
        return;
    };
    let mut kept = Vec::new();
    for row in changes.rows {
        let Some(answer) = row.kept.filter(|_| !state.unsaveable.contains_key(&row.id)) else {
            continue;
        };
        let place = context.place(&row.id);
        let note =
            state.pending_notes.get(&place).map_or_else(|| context.note(&row.id), String::as_str);
        kept.push((
            place,
            if note.is_empty() { answer } else { Answer { note: note.to_owned(), ..answer } },
        ));
    }
    let source = state.guest.map(|it| GuestSource::suggested(it, local_time::local_day(cx.now)));
    let mut answers = Vec::new();
    for (place, answer) in kept {
        cx.page_state.replace_input(&place, Some(answer.clone()), now);
        answers.push((place.question, Some(answer)));
    }
    if !answers.is_empty() {
        cx.apply(&RecordAnswers { review: review.id, source, answers });
    }
}
