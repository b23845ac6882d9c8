//! “Why this tier”: the conditions of the next tier, and steps that would meet them.

use egui::{Stroke, Ui};
use muster_base::ids::{Name, NodeId};
use muster_core::{
    brief::{self, ChecklistItem, Explanation, Step, UnratedQuestion},
    navigation::{self, screen::Screen},
    text::{i18n::tr, labels},
};
use muster_model::{content::finding::FindingState, rights::Permission};
use muster_sync::format::randomness::new_action_id;

use super::{PageState, ResultPage, ShownReview, cards, questions};
use crate::{
    command::Effect,
    page::PageContext,
    theme,
    widgets::{Button, layout, level, list, text},
};

/// Share of the checklist, where the steps stand beside it.
const CHECKLIST_SHARE: f32 = 0.42;
/// Number of steps that are listed at first.
const FIRST_STEPS: usize = 4;
/// Length up to which a level is drawn on a square.
const BADGE_CHARACTERS: usize = 3;

pub(super) fn ui(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    shown: ShownReview<'_>,
    page: &ResultPage,
) {
    let explanation = &page.brief.explanation;
    ui.spacing_mut().interact_size.y = 24.0;
    if ui.available_width() < cards::MIN_TWO_COLUMN_WIDTH {
        draw_checklist(ui, explanation);
        layout::rule(ui);
        return draw_steps(ui, cx, shown, page);
    }
    let width = ui.available_width();
    let gap = 2.0 * theme::XL;
    let row = ui.horizontal_top(|ui| {
        ui.spacing_mut().item_spacing.x = 0.0;
        draw_column(ui, width * CHECKLIST_SHARE - theme::XL, |ui| draw_checklist(ui, explanation));
        ui.add_space(gap);
        draw_column(ui, ui.available_width(), |ui| draw_steps(ui, cx, shown, page));
    });
    let rect = row.response.rect;
    let line = Stroke::new(1.0, theme::colors(ui).line);
    ui.painter().vline(width.mul_add(CHECKLIST_SHARE, rect.left()), rect.y_range(), line);
}

fn draw_column(ui: &mut Ui, width: f32, content: impl FnOnce(&mut Ui)) {
    ui.vertical(|ui| {
        ui.set_width(width);
        ui.spacing_mut().item_spacing.x = theme::S;
        content(ui);
    });
}

fn draw_checklist(ui: &mut Ui, explanation: &Explanation) {
    text::optional(ui, text::muted, &explanation.meaning);
    ui.horizontal_wrapped(|ui| text::heading(ui, &explanation.checklist_heading));
    for (nth, item) in explanation.checklist.iter().enumerate() {
        ui.push_id(nth, |ui| draw_item(ui, item));
    }
    questions::draw_figures(ui, &explanation.figures);
}

fn draw_item(ui: &mut Ui, item: &ChecklistItem) {
    let draw_figure = |ui: &mut Ui| {
        if item.is_met == Some(false) && !item.figure.is_empty() {
            text::strong_in(ui, &item.figure, theme::colors(ui).bad.ink);
        } else {
            text::optional(ui, text::muted, &item.figure);
        }
        ui.add_space(theme::M);
    };
    ui.spacing_mut().interact_size.y = theme::FIELD;
    layout::row_with_controls(ui, draw_figure, |ui| {
        cards::draw_mark(ui, item.is_met.into());
        text::body(ui, &item.text);
    });
}

fn draw_steps(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    shown: ShownReview<'_>,
    page: &ResultPage,
) {
    let Explanation { steps_heading, effect, steps, unrated, .. } = &page.brief.explanation;
    ui.horizontal_wrapped(|ui| {
        ui.spacing_mut().item_spacing.x = theme::L;
        text::heading(ui, steps_heading);
        text::optional(ui, text::muted, effect);
    });
    list::shortened(ui, steps_heading, steps, FIRST_STEPS, |ui, step| {
        let is_pressed = draw_step(ui, step, |ui| {
            if step.from.is_empty() {
                draw_rate_link(ui, cx, shown, &step.question, &step.title);
            } else {
                draw_finding_link(ui, cx, page, &step.question, Button::link);
            }
        });
        if is_pressed {
            cx.page_state.page.questions.show_question(shown.framework, &step.question);
        }
    });
    list::shortened(ui, steps_heading, unrated, FIRST_STEPS, |ui, unrated| {
        let UnratedQuestion { question, title, .. } = unrated;
        let draw_link = |ui: &mut Ui| draw_rate_link(ui, cx, shown, question, title);
        layout::row_with_controls(ui, draw_link, |ui| text::body(ui, title));
    });
}

/// Returns whether the step was pressed.
fn draw_step(ui: &mut Ui, step: &Step, draw_link: impl FnOnce(&mut Ui)) -> bool {
    let from = if step.from.is_empty() { "–" } else { &step.from };
    let has_numbers = step.from != step.to
        && [from, &step.to].iter().all(|it| it.chars().count() <= BADGE_CHARACTERS);
    let levels = if has_numbers { String::new() } else { step.describe_levels() };
    let mut is_pressed = false;
    ui.spacing_mut().interact_size.y = theme::FIELD + theme::XS;
    layout::row_with_controls(ui, draw_link, |ui| {
        if has_numbers {
            level::rise(ui, from, &step.to, &tr!("why-from-to", from = from, to = &step.to));
        }
        layout::stack(ui, 0.0, |ui| {
            ui.spacing_mut().interact_size.y = 0.0;
            let name = tr!("why-show-step", title = &step.title);
            is_pressed = text::strong_button(ui, &step.title, &name).clicked();
            text::optional(ui, text::muted, &labels::join_filled(&[&levels, &step.fix], " · "));
        });
    });
    is_pressed
}

/// Draws the state of the finding about `question`, or else a button that adds one.
pub(super) fn draw_finding_link(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    page: &ResultPage,
    question: &NodeId,
    style: fn(&'static str) -> Button<'static>,
) {
    let Some(shown) = cx.shown() else { return };
    if let Some(state) = page.brief.finding_state(question) {
        let is_open = state == FindingState::Open;
        text::muted(ui, if is_open { tr!("why-in-plan") } else { labels::finding_state(state) });
        return;
    }
    if !brief::is_source_of_findings(shown.workspace, shown.review)
        || cx.why_not(Permission::Judge).is_some()
    {
        return;
    }
    let title = shown.framework.node(question).map_or("", |it| shown.framework.short_title(it));
    let name = tr!("why-add-finding", title = title);
    if !style(tr!("why-add")).name(&name).ui(ui).clicked() {
        return;
    }
    let id = match new_action_id() {
        Ok(id) => Name::nearest(&id.to_string()),
        Err(err) => return cx.show_error(&err.into()),
    };
    if let Some(intent) = brief::finding_about(shown.workspace, shown.review, question, id) {
        cx.apply_undoable(&intent, tr!("why-finding-added"), "");
    }
}

/// Shows `question` on `screen`.
pub(super) fn go_to(cx: &mut PageContext<'_, PageState>, screen: Screen, question: &NodeId) {
    cx.push_effect(Effect::ShowQuestion(Some(question.clone())));
    cx.push_effect(Effect::Go(screen));
}

pub(super) fn draw_rate_link(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    shown: ShownReview<'_>,
    question: &NodeId,
    title: &str,
) {
    let name = tr!("why-rate-named", title = title);
    if let Some(screen) = navigation::rating_page(shown.workspace, shown.review)
        && Button::link(tr!("why-rate")).name(&name).ui(ui).clicked()
    {
        go_to(cx, screen, question);
    }
}
