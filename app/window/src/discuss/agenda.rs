//! Draws the tab “To decide”: the list of questions, and the current one beside it.

use std::sync::Arc;

use egui::{Align, Key, Label, Layout, RichText, Ui, UiBuilder, Vec2};
use muster_base::ids::NodeId;
use muster_core::{
    discuss::discussion::{self, AgreementState},
    navigation::screen::Screen,
    next_step::NextStep,
    text::i18n::tr,
};
use muster_model::rights::Permission;
use muster_scoring::answer::judgement::Decision;
use muster_sync::node::state::SyncedWorkspace;

use super::{
    PageState,
    agreement_form::{self, CurrentQuestion},
    data::{Agenda, AgendaRow, AgreeCard, AgreePlace, AgreementForm},
};
use crate::{
    command::Effect,
    page::{PageContext, filter, keys, next_step, question_list::QuestionRows},
    theme::{self, icon},
    widgets::{Button, ToggleState, layout, text},
};

/// Height of a row of the list.
const ROW_HEIGHT: f32 = 52.0;
/// Width of the list.
const LIST_WIDTH: f32 = 290.0;
/// Room at the end of a row for the range of the answers.
const RANGE_WIDTH: f32 = 52.0;
/// Width of the page below which the list is left out.
const MIN_WIDTH_WITH_LIST: f32 = 860.0;
/// Number of rows above which the list has a filter.
const MAX_UNFILTERED: usize = 12;

/// Draws the tab.
pub(super) fn ui(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    synced: &Arc<SyncedWorkspace>,
    agenda: &Agenda,
) {
    let Some((review, framework)) = cx.review().zip(cx.framework()) else { return };
    let Some(id) = &agenda.current else { return draw_empty(ui, cx) };
    let workspace = &synced.workspace;
    let names = cx.page_state.grid.names();
    let compute = || AgreeCard::new(workspace, review, framework, id, names);
    let card =
        cx.page_state.page.card.get_or_compute(synced, (review.id, id.clone(), names), compute);
    let Some(card) = card.as_ref() else { return };
    let place = AgreePlace { workspace: workspace.id, review: review.id, question: id.clone() };
    let why_not = cx.why_not(Permission::Agree(review.id));
    let step = next_step::find(cx);
    let needed = if let NextStep::Rate { question, .. } = step.as_ref() {
        Some(question.clone())
    } else {
        None
    };
    let question = CurrentQuestion { review, agenda, card, place, why_not, needed };
    match keys::pressed_key(ui.ctx(), cx.state, &[Key::S, Key::ArrowDown, Key::ArrowUp]) {
        Some(Key::S) => go_to_question(cx, agenda.next_undecided()),
        Some(Key::ArrowDown) => go_to_question(cx, agenda.step(1)),
        Some(_) => go_to_question(cx, agenda.step(-1)),
        None => {}
    }
    agreement_form::handle_keys(ui, cx, &question);
    let content =
        |ui: &mut Ui, cx: &mut PageContext<'_, PageState>| draw_content(ui, cx, &question);
    layout::with_footer(ui, cx, content, |ui, cx| {
        ui.set_max_width(ui.available_width().min(theme::WIDE));
        agreement_form::draw_footer(ui, cx, &question);
    });
}

/// Shows the question `to`, if there is one.
pub(super) fn go_to_question(cx: &mut PageContext<'_, PageState>, to: Option<&NodeId>) {
    if to.is_some() {
        cx.push_effect(Effect::ShowQuestion(to.cloned()));
    }
}

fn draw_empty(ui: &mut Ui, cx: &mut PageContext<'_, PageState>) {
    let (sentence, next, screen) = if cx.review().is_some_and(|it| it.is_secret()) {
        (tr!("agree-still-collecting"), Screen::Collect.go_title(), Screen::Collect)
    } else if cx.review().is_some_and(|it| it.disagreements.is_empty()) {
        (tr!("agree-nobody"), tr!("agree-answer"), Screen::Answer)
    } else {
        (tr!("agree-nothing-to-decide"), tr!("agree-to-result"), Screen::Result)
    };
    if layout::empty(ui, icon::HANDSHAKE, sentence, Some(next)) {
        cx.push_effect(Effect::Go(screen));
    }
    if let Some(reason) = cx.review().and_then(|it| cx.why_not(Permission::Agree(it.id))) {
        ui.vertical_centered(|ui| text::small(ui, &reason));
    }
}

fn draw_content(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, question: &CurrentQuestion<'_>) {
    let mut rect = ui.available_rect_before_wrap();
    let has_list = !cx.state.is_full_screen() && rect.width() > MIN_WIDTH_WITH_LIST;
    rect.min.x += theme::XL;
    if !cx.state.is_full_screen() {
        rect.max.x = rect.max.x.min(rect.min.x + theme::WIDE + theme::XL);
    }
    if has_list {
        let list =
            UiBuilder::new().id_salt("list").max_rect(rect.with_max_x(rect.min.x + LIST_WIDTH));
        draw_list(&mut ui.new_child(list), cx, question);
        rect.min.x += LIST_WIDTH + theme::L;
    }
    let card = question.card;
    ui.scope_builder(UiBuilder::new().id_salt(&card.id).max_rect(rect), |ui| {
        egui::ScrollArea::vertical().auto_shrink([false, false]).show(ui, |ui| {
            let top = ui.cursor().top();
            ui.set_width(rect.width() - theme::XL);
            ui.scope(|ui| {
                ui.spacing_mut().item_spacing.y = theme::XS;
                if has_list {
                    text::small_line(ui, &card.context);
                } else {
                    draw_position(ui, cx, question);
                }
                text::heading(ui, &card.text);
            });
            let height = rect.height() - (ui.cursor().top() - top);
            agreement_form::ui(ui, cx, question, height);
            layout::scroll_by_keys(ui, rect.height());
        });
    });
}

/// Draws the context of the question, and buttons for its neighbours, where there is no list.
fn draw_position(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, question: &CurrentQuestion<'_>) {
    let agenda = question.agenda;
    let Some((_, row)) = agenda.current_row() else { return };
    ui.horizontal(|ui| {
        let n = cx.workspace().map_or(0, |it| discussion::count_undecided(it, question.review));
        let left = tr!("agree-to-decide", n = n);
        let mut parts = Vec::from_iter(cx.state.is_full_screen().then_some(left.as_str()));
        parts.push(&question.card.context);
        parts.extend(row.reason);
        ui.scope(|ui| {
            ui.set_max_width(ui.available_width() - 4.0 * (theme::ROW + theme::S));
            text::small_line(ui, &parts.join(" · "));
        });
        layout::at_right(ui, |ui| {
            let up = (icon::CHEVRON_UP, tr!("agree-previous"), -1);
            for (mark, name, steps) in [up, (icon::CHEVRON_DOWN, tr!("agree-next"), 1)] {
                if Button::icon_only(mark, name).ui(ui).clicked() {
                    go_to_question(cx, agenda.step(steps));
                }
            }
            if cx.state.is_full_screen() {
                super::draw_view_buttons(ui, cx);
            }
        });
    });
}

fn draw_list(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, question: &CurrentQuestion<'_>) {
    let agenda = question.agenda;
    let is_entered =
        agenda.rows.len() > MAX_UNFILTERED && cx.shared.filter.ui(ui, ui.available_width());
    let words = cx.shared.filter.words();
    let framework = cx.framework().map(AsRef::as_ref);
    let matches = |it: &&AgendaRow| words.are_in_question(framework, &it.id, &it.title);
    let rows: Vec<&AgendaRow> = agenda.rows.iter().filter(matches).collect();
    if is_entered {
        filter::open_first_match(ui, cx, rows.first().map(|it| &it.id));
    }
    if rows.is_empty() {
        text::muted(ui, tr!("shell-no-match"));
        return;
    }
    ui.spacing_mut().item_spacing.y = 0.0;
    let current = rows.iter().position(|it| it.id == question.card.id).zip(Some(&question.card.id));
    let listed = QuestionRows { height: ROW_HEIGHT, count: rows.len(), current };
    let mut scroll = std::mem::take(&mut cx.page_state.page.scroll);
    scroll.show(ui, listed, |ui, range| {
        for row in rows.get(range).unwrap_or_default() {
            let place = AgreePlace { question: row.id.clone(), ..question.place.clone() };
            let is_current = row.id == question.card.id;
            let is_begun = has_unsaved_input(cx, &place);
            if draw_row(ui, row, is_current.into(), is_begun.into()) {
                go_to_question(cx, Some(&row.id));
            }
        }
    });
    cx.page_state.page.scroll = scroll;
}

/// Returns whether an agreed answer or a comment at `place` isn't recorded yet.
fn has_unsaved_input(cx: &PageContext<'_, PageState>, place: &AgreePlace) -> bool {
    let own_state = &cx.page_state.page;
    own_state.forms.get(place).is_some_and(AgreementForm::is_begun)
        || own_state.comments.get(place).is_some_and(|it| !it.trim().is_empty())
}

/// Draws a question, which may be the current one or have unrecorded input. Returns whether it was
/// pressed.
fn draw_row(ui: &mut Ui, row: &AgendaRow, current: ToggleState, unsaved: ToggleState) -> bool {
    let colors = theme::colors(ui);
    let (mut state, ink) = match row.state {
        AgreementState::Open => (row.reason.unwrap_or_default().to_owned(), colors.muted),
        AgreementState::Outdated(_) | AgreementState::Settled(Decision::LeftOpen) => {
            (row.state.describe(), colors.muted)
        }
        AgreementState::Settled(_) | AgreementState::Carried if row.is_judgement => {
            (tr!("agree-kind-judgement").to_owned(), colors.muted)
        }
        AgreementState::Settled(_) | AgreementState::Carried | AgreementState::Checked => {
            (row.state.describe(), colors.good.ink)
        }
        AgreementState::Conflicting(_) => (row.state.describe(), colors.warn.ink),
    };
    let name = format!("{}: {state}", row.title);
    if unsaved.is_on() && !current.is_on() {
        tr!("agree-state-begun").clone_into(&mut state);
    }
    let content = |ui: &mut Ui| {
        let width = ui.available_width() - RANGE_WIDTH;
        ui.vertical(|ui| {
            ui.set_min_size(Vec2::new(width, ROW_HEIGHT - 2.0 * theme::XS));
            ui.set_max_width(width);
            ui.add_space(theme::XS);
            let title = RichText::new(&row.title).text_style(theme::strong());
            let title = title.color(if row.state.is_pending() { colors.ink } else { colors.muted });
            ui.add(Label::new(title).truncate());
            ui.add_space(2.0);
            ui.add(Label::new(RichText::new(state).small().color(ink)).truncate());
        });
        ui.with_layout(Layout::top_down(Align::Max), |ui| {
            ui.add_space(theme::XS);
            if row.state.is_pending() {
                text::optional(ui, text::small_line, &row.range);
            } else {
                text::icon_in(ui, icon::CHECK, 16.0, ink);
            }
        });
    };
    layout::row_button(ui, &name, current, content).clicked()
}
