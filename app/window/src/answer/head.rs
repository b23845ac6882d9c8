//! The header of Answer: whose answers these are, the progress, and the buttons for the list and
//! the ending.

use egui::{Frame, Margin, Panel, Ui};
use muster_core::{
    navigation::screen::Screen,
    text::{i18n::tr, labels},
};

use super::{AnswerPageState, data::AnswerPage, ending};
use crate::{
    command::Effect,
    page::{PageContext, menus},
    theme::{self, icon},
    widgets::{Button, layout, people, progress, sidebar_item, text},
};

/// Width of the header below which it leaves out details.
const MIN_WIDTH_WITH_DETAILS: f32 = 700.0;

/// Draws the header. Without `page` there is nothing to answer.
pub(super) fn ui(
    ui: &mut Ui,
    cx: &mut PageContext<'_, AnswerPageState>,
    page: Option<&AnswerPage>,
) {
    let margin = Margin::symmetric(24, if layout::has_little_height(ui) { 4 } else { 12 });
    let panel = Panel::top("answer head").show_separator_line(false).resizable(false);
    let head = panel.frame(Frame::new().inner_margin(margin)).show(ui, |ui| {
        let has_room = ui.available_width() >= MIN_WIDTH_WITH_DETAILS;
        ui.horizontal(|ui| {
            ui.set_min_height(theme::FIELD);
            ui.scope(|ui| {
                ui.set_max_width(ui.available_width() * if has_room { 0.55 } else { 0.4 });
                draw_title(ui, cx);
                if let Some(page) = page.filter(|_| has_room) {
                    text::small_line(ui, &page.scope);
                }
            });
            if let Some(page) = page {
                layout::at_right(ui, |ui| {
                    draw_buttons(ui, cx, page);
                    if cx.page_state.is_interview() {
                        draw_close(ui, cx, page);
                    }
                });
            }
        });
    });
    if let Some(progress) = page.map(|it| it.progress) {
        let name = tr!("answer-progress");
        progress::below(ui, head.response.rect, name, progress.answered, progress.total);
    }
}

fn draw_title(ui: &mut Ui, cx: &mut PageContext<'_, AnswerPageState>) {
    let Some(workspace) = cx.workspace() else { return };
    if let Some(guest) = cx.page_state.guest {
        let labels::PersonLabel { name, seniority, .. } = labels::member_label(workspace, guest);
        people::avatar(ui, people::PersonBadge { name: &name, seniority }, 24.0);
        text::strong(ui, &tr!("answer-for-guest", name = &name))
            .on_hover_text(tr!("answer-for-guest-means", name = &name));
    } else if cx.state.has_sidebar(cx.node_state) {
        text::heading(ui, Screen::Answer.title());
    } else {
        let name = tr!("shell-workspace-menu");
        let button = sidebar_item::menu_button(ui, &workspace.name, name, theme::strong());
        menus::draw_workspace_menu(&button, cx);
    }
}

fn draw_buttons(ui: &mut Ui, cx: &mut PageContext<'_, AnswerPageState>, page: &AnswerPage) {
    if cx.page_state.is_at_end && cx.state.question.is_none() {
        return;
    }
    let is_wide = ui.ctx().content_rect().width() >= theme::NARROW;
    if is_wide {
        let n = page.progress.answered;
        let of = page.progress.total;
        let count = if !cx.page_state.is_interview() {
            tr!("answer-count", n = n, of = of)
        } else if cx.state.saving > 0
            || cx
                .page_state
                .typed
                .iter()
                .any(|(place, it)| it.dirty && place.guest == cx.page_state.guest)
        {
            tr!("notes-count-unsaved", n = n, of = of)
        } else {
            tr!("notes-count-saved", n = n, of = of)
        };
        text::small_line(ui, &count);
    }
    let state = &mut *cx.page_state;
    let name = tr!("answer-list");
    let list = if is_wide { Button::secondary(name) } else { Button::icon_only(icon::LIST, name) };
    let key = if state.is_interview() { "" } else { "F" };
    state.shows_list ^= list.selected(state.shows_list).key(key).ui(ui).clicked();
    let may_stop = state.shows_list
        || page.has_unsent_changes
        || (!state.is_interview() && (page.progress.is_complete() || page.is_submitted));
    let label = if state.guest.is_some() {
        tr!("answer-end-interview")
    } else if ending::has_unsent_input(cx) {
        tr!("answer-send-short")
    } else if cx.state.has_sidebar(cx.node_state) && !cx.page_state.shows_list {
        return;
    } else {
        tr!("answer-done")
    };
    if may_stop && Button::secondary(label).ui(ui).clicked() {
        ending::finish(cx, ui.input(|it| it.time));
    }
}

/// Draws the way out of an interview. One with unanswered questions is left unfinished, to be
/// continued.
fn draw_close(ui: &mut Ui, cx: &mut PageContext<'_, AnswerPageState>, page: &AnswerPage) {
    if Button::secondary(tr!("shell-close")).ui(ui).clicked() {
        if page.progress.is_complete() && page.why_not.is_none() && !cx.page_state.is_at_end {
            ending::finish(cx, ui.input(|it| it.time));
        } else {
            cx.push_effect(Effect::Go(Screen::Collect));
        }
    }
}
