//! Actions as a Kanban board with a column for each status. Cards can be dragged between the columns.

use egui::{CursorIcon, DragAndDrop, Rect, Sense, Ui};
use muster_model::{
    ids::ActionId,
    plan::{Action, ActionState},
};
use muster_view::text::i18n::tr;

use super::{
    PlanRequests,
    data::{self, ActionRow, PlanContext, PlanPage, PlanRights, StatusColumn},
    form::FormStatus,
    list,
};
use crate::{
    theme,
    widgets::{Button, card, layout, text, to_f32},
};

/// Least height of a column, so that something can be dropped on an empty one.
const MIN_COLUMN_HEIGHT: f32 = 160.0;
/// Narrowest column.
const MIN_COLUMN_WIDTH: f32 = 210.0;
/// Largest number of cards in a column. The list shows all actions.
const MAX_LISTED: usize = 40;

/// Draws the board.
pub(super) fn ui(
    ui: &mut Ui,
    context: &PlanContext<'_>,
    page: &PlanPage,
    rights: PlanRights<'_>,
    requests: &mut PlanRequests,
) {
    let board = Board { context, page, rights };
    let available = ui.available_width();
    let fits = available >= MIN_COLUMN_WIDTH * to_f32(page.columns.len());
    if fits {
        ui.columns(page.columns.len(), |uis| {
            for (ui, column) in uis.iter_mut().zip(&page.columns) {
                draw_column(ui, &board, column, requests);
            }
        });
    } else {
        for column in &page.columns {
            draw_column(ui, &board, column, requests);
        }
    }
    ui.add_space(theme::L);
}

/// Inputs that all columns share.
struct Board<'a> {
    context: &'a PlanContext<'a>,
    page: &'a PlanPage,
    rights: PlanRights<'a>,
}

fn draw_column(ui: &mut Ui, board: &Board<'_>, column: &StatusColumn, requests: &mut PlanRequests) {
    let Board { context, page, rights } = *board;
    let area = ui.vertical(|ui| {
        ui.set_min_size(egui::vec2(ui.available_width(), MIN_COLUMN_HEIGHT));
        text::heading(ui, &format!("{} ({})", column.title, column.rows.len()));
        ui.add_space(theme::XS);
        for row in column.rows.iter().take(MAX_LISTED).filter_map(|it| page.rows.get(*it)) {
            let why_not = rights.why_not_status(context, context.action(row.id));
            let card = ui.scope(|ui| draw_card(ui, context, row, why_not, requests));
            if why_not.is_none() {
                make_draggable(ui, card.response.rect, row);
            }
            ui.add_space(theme::S);
        }
        let hidden = column.rows.len().saturating_sub(MAX_LISTED);
        if hidden > 0 {
            text::small(ui, &tr!("plan-more-in-list", more = hidden));
        }
    });
    // Only members who may change the whole plan can give an action the status “Dropped” (abandoned).
    let accepts_cards = rights.why_not.is_none() || column.status != FormStatus::Dropped;
    if let Some(id) = take_released_card(ui, area.response.rect)
        && let Some(action) = context.action(id).filter(|_| accepts_cards)
    {
        request_status(requests, action, column.status.status(context.today));
    }
    ui.add_space(theme::M);
}

/// Requests a new status for `action`, unless it has that status already.
fn request_status(requests: &mut PlanRequests, action: &Action, status: ActionState) {
    if let Some(entry) = data::change_status(action, status) {
        requests.entries.push(entry);
        requests.closed = status.closed_on().map(|_| action.id);
    }
}

/// Lets the user drag the card of an action to another column.
fn make_draggable(ui: &Ui, card: Rect, row: &ActionRow) {
    // Not translated: a widget id.
    let dragged = ui.interact(card, ui.scope_id().with(("drag", row.id)), Sense::DRAG);
    if dragged.drag_started() {
        DragAndDrop::set_payload(ui.ctx(), row.id);
    }
    if dragged.dragged()
        && let Some(pointer) = ui.ctx().pointer_interact_pos()
    {
        ui.ctx().set_cursor_icon(CursorIcon::Grabbing);
        let colors = theme::colors(ui);
        let layer = egui::LayerId::new(egui::Order::Tooltip, dragged.id);
        let painter = ui.ctx().layer_painter(layer);
        let rect = Rect::from_min_size(pointer, egui::vec2(card.width(), theme::ROW));
        painter.rect_filled(rect, f32::from(theme::CORNER), colors.selected.fill);
        let from = rect.left_center() + egui::vec2(theme::S, 0.0);
        let font = egui::TextStyle::Body.resolve(ui.style());
        let painter = painter.with_clip_rect(rect);
        painter.text(from, egui::Align2::LEFT_CENTER, &row.title, font, colors.selected.ink);
    }
}

/// Returns the action that the user has dropped on a column, and highlights the column while a card is above it.
fn take_released_card(ui: &Ui, column: Rect) -> Option<ActionId> {
    let is_dragging = DragAndDrop::has_payload_of_type::<ActionId>(ui.ctx());
    if !is_dragging || !ui.rect_contains_pointer(column) {
        return None;
    }
    let stroke = egui::Stroke::new(2.0, theme::colors(ui).accent);
    let corner = f32::from(theme::CORNER);
    ui.painter().rect_stroke(column.expand(3.0), corner, stroke, egui::StrokeKind::Outside);
    if !ui.input(|it| it.pointer.any_released()) {
        return None;
    }
    DragAndDrop::take_payload::<ActionId>(ui.ctx()).map(|it| *it)
}

fn draw_card(
    ui: &mut Ui,
    context: &PlanContext<'_>,
    row: &ActionRow,
    why_not: Option<&str>,
    requests: &mut PlanRequests,
) {
    card(ui, |ui| {
        let name = format!("{}: {}", row.title, row.status_text);
        let pressed = layout::row_button(ui, &name, false, |ui| {
            layout::stack(ui, 2.0, |ui| {
                text::body(ui, &format!("{}  {}", row.number, row.title));
                text::optional(ui, text::small, &row.grades);
                if row.status.closed_on().is_some() {
                    text::small(ui, &row.status_text);
                }
                ui.horizontal_wrapped(|ui| {
                    list::draw_owner(ui, row);
                    list::draw_due(ui, row);
                    list::draw_conflict_mark(ui, row);
                });
            });
        });
        if pressed.clicked() {
            requests.open = Some(row.id);
        }
        ui.horizontal_wrapped(|ui| {
            ui.add_space(theme::S);
            for (label, status) in next_statuses(context, row) {
                let name = format!("{label}: {}", row.title);
                if Button::secondary(label).name(&name).why_not(why_not).ui(ui).clicked()
                    && let Some(action) = context.action(row.id)
                {
                    request_status(requests, action, status);
                }
            }
        });
    });
}

/// Returns the statuses that an action can change to, with the labels of their buttons.
fn next_statuses(context: &PlanContext<'_>, row: &ActionRow) -> Vec<(&'static str, ActionState)> {
    match row.status {
        ActionState::Open => {
            vec![
                (tr!("plan-begin"), ActionState::InProgress),
                (tr!("plan-finish"), ActionState::Done(context.today)),
            ]
        }
        ActionState::InProgress => {
            vec![
                (tr!("plan-finish"), ActionState::Done(context.today)),
                (tr!("plan-put-back"), ActionState::Open),
            ]
        }
        ActionState::Done(_) | ActionState::Dropped(_) => {
            vec![(tr!("plan-reopen"), ActionState::Open)]
        }
    }
}
