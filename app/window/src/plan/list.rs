//! Actions as a list, under the quarters in which they are due unless the user sorts them.

use egui::{Frame, Margin, Ui};
use muster_view::{review::brief::DuePeriod, text::i18n::tr};

use super::{
    PlanRequests,
    data::{ActionRow, PlanPage},
};
use crate::{
    theme::{self, icon},
    widgets::{
        layout, list,
        people::{self, PersonBadge},
        status,
        table::{self, RowOrder},
        text,
    },
};

/// A column that the actions can be sorted by.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum ActionColumn {
    Title,
    Owner,
    Due,
    Status,
}

/// Width above which the list is a table. In a narrower list, the details of an action are below its title.
const MIN_TABLE_WIDTH: f32 = 760.0;
/// Number of actions that are listed at first.
const MAX_LISTED: usize = 60;

/// Draws the actions shown.
pub(super) fn ui(
    ui: &mut Ui,
    page: &PlanPage,
    order: &mut RowOrder<ActionColumn>,
    requests: &mut PlanRequests,
) {
    let width = ui.available_width();
    let mut rows: Vec<&ActionRow> = page.rows.iter().collect();
    if width > MIN_TABLE_WIDTH {
        sort_rows(&mut rows, *order);
        draw_headings(ui, order);
    }
    let is_grouped = width <= MIN_TABLE_WIDTH || *order == RowOrder::Unsorted;
    let mut last_period = None;
    list::shortened(ui, tr!("plan-actions"), &rows, MAX_LISTED, |ui, row| {
        if is_grouped && last_period.replace(row.period) != Some(row.period) {
            let closed = || tr!("plan-period-closed").to_owned();
            text::strong(ui, &row.period.map_or_else(closed, DuePeriod::title));
        }
        let name = format!("{}: {}", row.title, row.status_text);
        let pressed = layout::row_button(ui, &name, false, |ui| {
            if width > MIN_TABLE_WIDTH { draw_wide_row(ui, row) } else { draw_narrow_row(ui, row) }
        });
        if pressed.clicked() {
            requests.open = Some(row.id);
        }
        layout::rule(ui);
    });
    ui.add_space(theme::L);
}

fn sort_rows(rows: &mut [&ActionRow], order: RowOrder<ActionColumn>) {
    match order.column() {
        None => {}
        Some(ActionColumn::Title) => order.sort_by_key(rows, |it| Some(it.title.to_lowercase())),
        Some(ActionColumn::Owner) => {
            order.sort_by_key(rows, |it| it.owner.as_ref().map(|owner| owner.name.to_lowercase()));
        }
        Some(ActionColumn::Due) => order.sort_by_key(rows, |it| it.due_day),
        Some(ActionColumn::Status) => order.sort_by_key(rows, |it| Some(it.status)),
    }
}

/// Returns the widths of number, title, owner, due date and status.
fn column_widths(available: f32) -> [f32; 5] {
    let [number, owner, due, state] = [32.0, 150.0, 196.0, 116.0];
    let title = (available - number - owner - due - state).max(160.0);
    [number, title, owner, due, state]
}

fn draw_headings(ui: &mut Ui, order: &mut RowOrder<ActionColumn>) {
    // As far from the edge as the content of a row.
    let frame = Frame::new().inner_margin(Margin::symmetric(8, 0));
    frame.show(ui, |ui| {
        let widths = column_widths(ui.available_width());
        table::cells(ui, &widths, |ui, column| match column {
            0 => {}
            1 => table::heading(ui, order, ActionColumn::Title, tr!("plan-action")),
            2 => table::heading(ui, order, ActionColumn::Owner, tr!("plan-owner")),
            3 => table::heading(ui, order, ActionColumn::Due, tr!("plan-due")),
            _ => table::heading(ui, order, ActionColumn::Status, tr!("plan-status")),
        });
    });
}

fn draw_wide_row(ui: &mut Ui, row: &ActionRow) {
    let widths = column_widths(ui.available_width());
    table::row(ui, &widths, |cells| {
        cells.text(text::muted, &row.number.to_string());
        cells.cell(|ui| {
            text::body(ui, &row.title);
            draw_details(ui, row);
        });
        cells.cell(|ui| draw_owner(ui, row));
        cells.cell(|ui| draw_due(ui, row));
        cells.cell(|ui| {
            text::body(ui, &row.status_text);
            draw_conflict_mark(ui, row);
        });
    });
}

fn draw_narrow_row(ui: &mut Ui, row: &ActionRow) {
    layout::stack(ui, 2.0, |ui| {
        text::body(ui, &format!("{}  {}", row.number, row.title));
        draw_details(ui, row);
        ui.horizontal_wrapped(|ui| {
            draw_owner(ui, row);
            draw_due(ui, row);
            text::small(ui, &row.status_text);
            draw_conflict_mark(ui, row);
        });
    });
}

/// Draws the question or dimension concerned, and the tiers that the action helps to reach.
fn draw_details(ui: &mut Ui, row: &ActionRow) {
    let details = [row.node.as_str(), &row.grades];
    let details: Vec<&str> =
        details.into_iter().filter(|it| !it.is_empty() && *it != row.title).collect();
    if !details.is_empty() {
        text::small(ui, &details.join(" · "));
    }
}

/// Draws the owner of an action.
pub(super) fn draw_owner(ui: &mut Ui, row: &ActionRow) {
    match &row.owner {
        Some(owner) => {
            ui.horizontal(|ui| {
                if let Some(seniority) = owner.seniority {
                    people::avatar(ui, PersonBadge { name: &owner.name, seniority }, 20.0);
                }
                text::small_line(ui, &owner.name);
            });
        }
        None => {
            text::small(ui, tr!("plan-nobody-yet"));
        }
    }
}

/// Draws the due date of an action.
pub(super) fn draw_due(ui: &mut Ui, row: &ActionRow) {
    if row.is_overdue {
        status::chip(ui, icon::CLOCK, &row.due, theme::colors(ui).warn);
    } else {
        text::optional(ui, text::small, &row.due);
    }
}

/// Marks an action with conflicting values.
pub(super) fn draw_conflict_mark(ui: &mut Ui, row: &ActionRow) {
    if row.has_conflicts {
        status::chip(ui, icon::SPLIT, tr!("plan-several-values"), theme::colors(ui).warn);
    }
}
