//! The grid on Discuss, which compares the answers to all questions.
//!
//! The *map* is the table of the grid: a row for each question, and a cell for each person's
//! answer.

mod answer;
pub mod data;

use std::sync::Arc;

use egui::{Align, Frame, Layout, Margin, Panel, ScrollArea, Ui, Vec2};
use muster_base::ids::{NodeId, ReviewId};
use muster_core::text::{i18n::tr, labels};
use muster_model::{content::action::ActionOrigin, rights::Permission};
use muster_scoring::answer::judgement::Decision;
use muster_sync::node::state::SyncedWorkspace;

use super::PageState;
use crate::{
    command::Effect,
    discuss,
    page::{
        PageContext, keys,
        long_list::{LongList, RowNeed},
        memo::PageMemo,
        question_list::{QuestionRows, QuestionScroll},
    },
    route::Route,
    theme::{self, icon},
    widgets::{
        Button, ToggleState, focus, level,
        people::{self, PersonBadge},
        status,
        strip::{self, StripDot},
        table::{self, RowOrder},
        text, to_f32,
    },
};
use answer::draw_answer;
use data::{GridCard, GridColumn, GridPage, GridRow, NameDisplay};

/// Choices in the grid, and cached models.
#[derive(Debug, Default)]
pub struct GridState {
    /// Whether the names of respondents are hidden, in all parts of Discuss.
    pub hides_names: bool,
    order: RowOrder<GridColumn>,
    page: PageMemo<GridPageKey, GridPage>,
    card: PageMemo<(GridPageKey, NodeId), Option<GridCard>>,
    scroll: QuestionScroll,
}

impl GridState {
    /// Returns whether names are shown.
    pub fn names(&self) -> NameDisplay {
        if self.hides_names { NameDisplay::Hidden } else { NameDisplay::Shown }
    }
}

/// Inputs of the page model.
#[derive(Debug, Clone, PartialEq)]
struct GridPageKey {
    review: ReviewId,
    names: NameDisplay,
    order: RowOrder<GridColumn>,
}

/// Height of a row of the map.
const ROW_HEIGHT: f32 = 34.0;
/// Width and height of a cell with the answer of one person.
const CELL_SIZE: f32 = 28.0;
/// Columns at the right of the map, with their widths.
const FIGURE_COLUMNS: [(GridColumn, f32); 3] =
    [(GridColumn::Count, 30.0), (GridColumn::Median, 58.0), (GridColumn::Range, 60.0)];

/// Draws the grid.
pub(crate) fn ui(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, synced: &Arc<SyncedWorkspace>) {
    let Some((review, framework)) = cx.review().zip(cx.framework()) else { return };
    let workspace = synced.workspace.as_ref();
    let state = &mut cx.page_state.grid;
    let names = state.names();
    let order = state.order;
    let key = GridPageKey { review: review.id, names, order };
    let page = state.page.get_or_compute(synced, key.clone(), || {
        GridPage::new(workspace, review, framework, names, order)
    });
    let words = cx.shared.filter.words();
    let matches = |it: &&GridRow| words.are_in_question(Some(framework), &it.id, &it.text);
    let rows: Vec<&GridRow> = page.rows.iter().filter(matches).collect();
    let ids: Vec<&NodeId> = rows.iter().map(|it| &it.id).collect();
    handle_keys(ui, cx, &ids);
    let chosen = cx.state.question.as_ref().filter(|it| ids.contains(it)).or(ids.first().copied());
    let cards = &mut cx.page_state.grid.card;
    let card = chosen.map(|it| {
        let compute = || GridCard::new(workspace, review, it, names);
        cards.get_or_compute(synced, (key, it.clone()), compute)
    });
    if let Some(card) = card.as_deref().and_then(Option::as_ref) {
        draw_side_panel(ui, cx, card, chosen);
    }
    let frame = Frame::new().inner_margin(Margin { left: 24, right: 8, top: 0, bottom: 8 });
    let central = egui::CentralPanel::default().frame(frame).show(ui, |ui| {
        ui.horizontal_wrapped(|ui| {
            cx.shared.filter.ui(ui, 180.0);
        });
        draw_map(ui, &mut cx.page_state.grid, &page, &rows, chosen)
    });
    if let Some(pressed) = central.inner {
        cx.push_effect(Effect::ShowQuestion(Some(pressed)));
    }
}

/// Draws the current question beside the map, or below it in a narrow window.
fn draw_side_panel(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    card: &GridCard,
    id: Option<&NodeId>,
) {
    let frame = Frame::new().fill(theme::colors(ui).side).inner_margin(Margin::symmetric(16, 12));
    let panel = if ui.available_width() > 760.0 {
        let width = (ui.available_width() * 0.36).clamp(280.0, 420.0);
        Panel::right("compare question").exact_size(width)
    } else {
        Panel::bottom("compare question").exact_size(ui.available_height() * 0.46)
    };
    let panel = panel.resizable(false).show_separator_line(false).frame(frame);
    panel.show(ui, |ui| draw_detail(ui, cx, card, id));
}

/// Handles the keys that choose one of the `listed` questions.
fn handle_keys(ui: &Ui, cx: &mut PageContext<'_, PageState>, listed: &[&NodeId]) {
    let arrows = [egui::Key::ArrowDown, egui::Key::ArrowUp];
    let Some(key) = keys::pressed_key(ui.ctx(), cx.state, &arrows) else { return };
    // Without a chosen question, the first one is shown.
    let chosen = listed.iter().position(|it| Some(*it) == cx.state.question.as_ref()).unwrap_or(0);
    let next = if key == egui::Key::ArrowDown { chosen + 1 } else { chosen.saturating_sub(1) };
    if let Some(id) = listed.get(next) {
        cx.push_effect(Effect::ShowQuestion(Some((*id).clone())));
    }
}

/// Draws the questions with the answers of each person. Returns the question that was pressed.
fn draw_map(
    ui: &mut Ui,
    state: &mut GridState,
    page: &GridPage,
    rows: &[&GridRow],
    chosen: Option<&NodeId>,
) -> Option<NodeId> {
    if rows.is_empty() {
        text::muted(ui, tr!("shell-no-match"));
        return None;
    }
    let cells = to_f32(page.people.len()) * CELL_SIZE;
    let figures = FIGURE_COLUMNS.iter().map(|(_, width)| width).sum::<f32>();
    let title_width = (ui.available_width() - cells - figures - theme::XL).max(140.0);
    let mut pressed = None;
    ScrollArea::horizontal().auto_shrink([false, false]).show(ui, |ui| {
        ui.set_min_width(title_width + cells + figures + theme::S);
        ui.spacing_mut().item_spacing = Vec2::ZERO;
        draw_headings(ui, page, title_width, &mut state.order);
        let index = rows.iter().position(|it| Some(&it.id) == chosen);
        let listed =
            QuestionRows { height: ROW_HEIGHT, count: rows.len(), current: index.zip(chosen) };
        state.scroll.show(ui, listed, |ui, range| {
            for it in rows.iter().skip(range.start).take(range.len()) {
                if draw_row(ui, it, title_width, (chosen == Some(&it.id)).into()) {
                    pressed = Some(it.id.clone());
                }
            }
        });
        focus::scroll_sideways(ui);
    });
    pressed
}

/// Draws the headings of the map: question, people and figures.
fn draw_headings(ui: &mut Ui, page: &GridPage, title_width: f32, order: &mut RowOrder<GridColumn>) {
    ui.horizontal(|ui| {
        ui.set_min_height(ROW_HEIGHT);
        ui.add_space(theme::S);
        let left = Layout::left_to_right(Align::Center);
        ui.allocate_ui_with_layout(Vec2::new(title_width, ROW_HEIGHT), left, |ui| {
            ui.set_min_width(title_width);
            table::heading(ui, order, GridColumn::Question, tr!("compare-question"));
        });
        let (hidden_left, visible) = visible_columns(ui, page.people.len());
        ui.add_space(to_f32(hidden_left) * CELL_SIZE);
        for who in page.people.iter().skip(hidden_left).take(visible) {
            ui.allocate_ui(Vec2::splat(CELL_SIZE), |ui| {
                ui.set_min_size(Vec2::splat(CELL_SIZE));
                if page.shows_names {
                    people::avatar(
                        ui,
                        PersonBadge { name: &who.name, seniority: who.seniority },
                        24.0,
                    );
                }
            });
        }
        ui.add_space(to_f32(page.people.len() - hidden_left - visible) * CELL_SIZE);
        for (column, width) in FIGURE_COLUMNS {
            ui.allocate_ui(Vec2::new(width, ROW_HEIGHT), |ui| {
                ui.set_min_width(width);
                ui.with_layout(Layout::right_to_left(Align::Center), |ui| {
                    table::heading(ui, order, column, column.title());
                });
            });
        }
    });
}

/// Draws a question. Returns whether it was pressed.
fn draw_row(ui: &mut Ui, row: &GridRow, title_width: f32, current: ToggleState) -> bool {
    let is_current = current.is_on();
    let colors = theme::colors(ui);
    let size = Vec2::new(ui.available_width(), ROW_HEIGHT);
    let (rect, response) = ui.allocate_exact_size(size, egui::Sense::click());
    let fill = match (is_current, response.hovered()) {
        (true, _) => Some(colors.selected.fill),
        (false, true) => Some(colors.hover),
        (false, false) => None,
    };
    if let Some(fill) = fill {
        ui.painter().rect_filled(rect, f32::from(theme::CORNER), fill);
    }
    if response.has_focus() {
        let stroke = egui::Stroke::new(2.0, colors.accent);
        ui.painter().rect_stroke(rect, f32::from(theme::CORNER), stroke, egui::StrokeKind::Inside);
    }
    let question = &row.text;
    let median = &row.median;
    // Called only if a screen reader is running.
    let describe = || {
        let name = if row.splits_tier {
            tr!("compare-row-splits", question = question, n = row.n, median = median)
        } else {
            tr!("compare-row", question = question, n = row.n, median = median)
        };
        match (&row.check, row.agreement) {
            (Some(check), _) => format!("{name}, {check}"),
            (None, Some(decision)) => format!("{name}, {}", labels::decision(decision)),
            (None, None) => name,
        }
    };
    response.widget_info(|| {
        egui::WidgetInfo::selected(egui::Role::Button, true, is_current, describe())
    });
    text::offer_copy(&response, question);
    let mut pressed = response.clicked();
    let layout = Layout::left_to_right(Align::Center);
    let mut inner = ui.new_child(egui::UiBuilder::new().max_rect(rect).layout(layout));
    let ui = &mut inner;
    text::let_clicks_through(ui);
    ui.spacing_mut().item_spacing = Vec2::ZERO;
    ui.add_space(theme::S);
    ui.allocate_ui_with_layout(Vec2::new(title_width, ROW_HEIGHT), layout, |ui| {
        ui.set_min_width(title_width);
        draw_title(ui, row, title_width);
    });
    let (hidden_left, visible) = visible_columns(ui, row.cells.len());
    ui.add_space(to_f32(hidden_left) * CELL_SIZE);
    for cell in row.cells.iter().skip(hidden_left).take(visible) {
        pressed |=
            level::cell(ui, Vec2::splat(CELL_SIZE), cell.step, &cell.symbol, &cell.description)
                .clicked();
    }
    ui.add_space(to_f32(row.cells.len() - hidden_left - visible) * CELL_SIZE);
    let figures = [row.n.to_string(), row.median.clone(), row.range.clone()];
    for (figure, (_, width)) in figures.iter().zip(FIGURE_COLUMNS) {
        ui.allocate_ui(Vec2::new(width, ROW_HEIGHT), |ui| {
            ui.set_min_width(width);
            ui.with_layout(Layout::right_to_left(Align::Center), |ui| text::small(ui, figure));
        });
    }
    pressed
}

/// Returns the number of columns hidden to the left, and the number of visible ones.
#[expect(
    clippy::cast_possible_truncation,
    clippy::cast_sign_loss,
    reason = "the number of columns is small and not negative"
)]
fn visible_columns(ui: &Ui, all: usize) -> (usize, usize) {
    let clip = ui.clip_rect();
    let from = ui.cursor().left();
    let columns = |points: f32| (points / CELL_SIZE).floor().max(0.0) as usize;
    let hidden_left = columns(clip.left() - from).min(all);
    let until = (columns(clip.right() - from) + 1).clamp(hidden_left, all);
    (hidden_left, until - hidden_left)
}

/// Draws the text of a question, with its check, the agreed answer or a note that its answers
/// decide a tier.
fn draw_title(ui: &mut Ui, row: &GridRow, width: f32) {
    let colors = theme::colors(ui);
    ui.set_width(width);
    ui.with_layout(Layout::right_to_left(Align::Center), |ui| {
        ui.add_space(theme::M);
        if let Some(check) = &row.check {
            text::small(ui, check);
            ui.add_space(theme::S);
        } else if let Some(decision) = row.agreement {
            match decision {
                Decision::LeftOpen => text::caption(ui, labels::decision(decision)),
                Decision::Agreed | Decision::Majority | Decision::Facilitator => {
                    text::icon_in(ui, icon::CIRCLE_CHECK, 16.0, colors.accent)
                        .on_hover_text(labels::decision(decision))
                }
            };
            ui.add_space(theme::S);
        } else if row.splits_tier {
            status::chip(ui, icon::SPLIT, tr!("compare-splits"), colors.info);
            ui.add_space(theme::S);
        }
        ui.with_layout(Layout::left_to_right(Align::Center), |ui| {
            let title = egui::RichText::new(&row.subject).small().color(colors.ink);
            ui.add(egui::Label::new(title).truncate().sense(egui::Sense::empty()));
        });
    });
}

/// Draws the current question with its answers.
fn draw_detail(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    card: &GridCard,
    id: Option<&NodeId>,
) {
    ScrollArea::vertical().auto_shrink([false, false]).show(ui, |ui| {
        ui.spacing_mut().item_spacing.y = theme::S;
        text::caption(ui, &card.dimension);
        text::heading(ui, &card.text);
        if !card.dots.is_empty() {
            let dots: Vec<StripDot<'_>> = card
                .dots
                .iter()
                .map(|(who, level)| StripDot {
                    person: PersonBadge { name: &who.name, seniority: who.seniority },
                    level: *level,
                })
                .collect();
            strip::row(ui, &card.description, &dots, &card.numbers);
        }
        for finding in &card.findings {
            text::small(ui, finding);
        }
        if let Some(id) = id {
            ui.horizontal_wrapped(|ui| {
                draw_agree_button(ui, cx, id);
                draw_check_button(ui, cx, id);
            });
        }
        draw_answers(ui, cx, card);
        if let Some(id) = id {
            draw_action_button(ui, cx, id);
        }
    });
}

/// Draws each answer to the question of `card`.
pub(crate) fn draw_answers<D>(ui: &mut Ui, cx: &mut PageContext<'_, D>, card: &GridCard) {
    LongList::show(ui, ("answers", &card.text), card.answers.len(), |ui, list| {
        for answer in &card.answers {
            list.row(ui, RowNeed::InView, |ui| {
                ui.scope(|ui| draw_answer(ui, cx, answer));
            });
        }
    });
}

/// Draws the button that shows `question` with its levels, where an agreed answer is recorded.
fn draw_agree_button(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, question: &NodeId) {
    if Button::secondary(tr!("compare-agree")).icon(icon::HANDSHAKE).ui(ui).clicked() {
        discuss::show_question(cx, question);
    }
}

/// Draws the button that records a check, if `question` has levels and the user may check it.
fn draw_check_button(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, question: &NodeId) {
    let Some(shown) = cx.shown() else { return };
    if shown.framework.node(question).is_some_and(|it| it.scale.is_some())
        && discuss::checks::may_judge(cx, shown.review)
        && Button::secondary(tr!("notes-check")).ui(ui).clicked()
    {
        discuss::check_form::begin(cx, question);
    }
}

/// Draws the button that creates an action from the disagreement about `question`.
pub(crate) fn draw_action_button(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    question: &NodeId,
) {
    let why_not = cx.why_not(Permission::ChangePlan);
    let button = Button::ghost(tr!("plan-add")).icon(icon::ROUTE);
    if button.why_not(why_not.as_deref()).ui(ui).clicked() {
        cx.route(Route::NewAction(ActionOrigin::Disagreement(question.clone())));
    }
}
