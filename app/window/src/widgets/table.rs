//! Tables: their rows, and column headings that sort them.
//!
//! The first click on a heading lists the lowest values first, the second click the highest. The
//! third click restores the order that the page itself gives the rows.

use std::cmp::Reverse;

use egui::{Response, Role, Sense, Ui, Vec2, WidgetInfo};
use muster_core::text::i18n::tr;

use super::paint;
use crate::{
    theme::{self, icon},
    widgets::text,
};

/// A row of a table, which draws its cells from left to right.
#[expect(missing_debug_implementations, reason = "`Ui` has none")]
pub struct TableRow<'a> {
    ui: &'a mut Ui,
    widths: std::slice::Iter<'a, f32>,
}

impl TableRow<'_> {
    /// Draws the next cell.
    pub fn cell<R>(&mut self, content: impl FnOnce(&mut Ui) -> R) {
        let width = self.widths.next().map_or(0.0, |it| (it - theme::M).max(0.0));
        let cell = self.ui.vertical(|ui| {
            ui.set_width(width);
            ui.spacing_mut().item_spacing = Vec2::new(theme::S, 2.0);
            content(ui);
        });
        set_role(&cell.response, Role::Cell);
        self.ui.add_space(theme::M);
    }

    /// Draws the next cell with nothing but `text`, unless that is empty.
    pub fn text(&mut self, draw: fn(&mut Ui, &str) -> Response, text: &str) {
        self.cell(|ui| text::optional(ui, draw, text));
    }
}

/// Draws a row of a table: one cell for each of `widths`, aligned at the top, with some space after
/// each.
pub fn row(ui: &mut Ui, widths: &[f32], cells: impl FnOnce(&mut TableRow<'_>)) {
    let row = ui.horizontal_top(|ui| {
        ui.spacing_mut().item_spacing.x = 0.0;
        ui.spacing_mut().interact_size.y = 16.0;
        cells(&mut TableRow { ui, widths: widths.iter() });
    });
    set_role(&row.response, Role::Row);
}

/// Draws a [`row`] whose cells are all drawn by `cell`, which gets the index of the column.
pub fn cells(ui: &mut Ui, widths: &[f32], mut cell: impl FnMut(&mut Ui, usize)) {
    row(ui, widths, |row| (0..widths.len()).for_each(|nth| row.cell(|ui| cell(ui, nth))));
}

/// Draws a one-line cell of exactly `width`, which includes the gap to the next one.
pub fn line_cell(ui: &mut Ui, width: f32, content: impl FnOnce(&mut Ui)) {
    let (_, mut rect) = ui.allocate_space(Vec2::new(width, theme::ROW));
    rect.max.x -= theme::M;
    let mut cell = ui.new_child(
        egui::UiBuilder::new()
            .max_rect(rect)
            .layout(egui::Layout::left_to_right(egui::Align::Center)),
    );
    cell.spacing_mut().item_spacing.x = theme::S;
    content(&mut cell);
}

/// Tells screen readers that a part of the page is a table, a row or a cell.
pub fn set_role(part: &Response, role: Role) {
    part.ctx.accesskit_node_builder(part.id, |it| it.set_role(role));
}

/// Size of the arrow beside the title of a heading, in points. It fits into the gap between two
/// columns.
const ARROW_SIZE: f32 = 11.0;

/// Order of the rows of a table whose columns are named by `C`.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum RowOrder<C> {
    /// The order that the page itself gives the rows.
    #[default]
    Unsorted,
    /// Lowest values of this column first.
    Ascending(C),
    /// Highest values of this column first.
    Descending(C),
}

impl<C: Copy + PartialEq> RowOrder<C> {
    /// Returns the column that the rows are sorted by, if they are.
    pub fn column(self) -> Option<C> {
        match self {
            Self::Unsorted => None,
            Self::Ascending(column) | Self::Descending(column) => Some(column),
        }
    }

    /// Sorts `rows` by the value that `key` returns for each of them. Rows without a value come
    /// last in both directions.
    pub fn sort_by_key<T, K: Ord>(self, rows: &mut [T], key: impl Fn(&T) -> Option<K>) {
        match self {
            Self::Unsorted => {}
            Self::Ascending(_) => rows.sort_by_cached_key(|row| {
                let key = key(row);
                (key.is_none(), key)
            }),
            Self::Descending(_) => rows.sort_by_cached_key(|row| {
                let key = key(row);
                (key.is_none(), Reverse(key))
            }),
        }
    }

    /// Returns the order after a click on the heading of `column`.
    fn after_click(self, column: C) -> Self {
        match self {
            Self::Ascending(sorted) if sorted == column => Self::Descending(column),
            Self::Descending(sorted) if sorted == column => Self::Unsorted,
            Self::Unsorted | Self::Ascending(_) | Self::Descending(_) => Self::Ascending(column),
        }
    }
}

/// Draws the heading of `column`. A click changes `order`; an arrow shows the direction while the
/// rows are sorted by it.
pub fn heading<C: Copy + PartialEq>(ui: &mut Ui, order: &mut RowOrder<C>, column: C, title: &str) {
    let colors = theme::colors(ui);
    let direction = match *order {
        RowOrder::Ascending(it) if it == column => Some((icon::ARROW_UP, tr!("widgets-ascending"))),
        RowOrder::Descending(it) if it == column => {
            Some((icon::ARROW_DOWN, tr!("widgets-descending")))
        }
        RowOrder::Unsorted | RowOrder::Ascending(_) | RowOrder::Descending(_) => None,
    };
    let galley = paint::line(ui, title, theme::caption(), ui.available_width());
    let is_cut = galley.elided;
    let (rect, response) = ui.allocate_exact_size(galley.size(), Sense::click());
    let ink = if direction.is_some() || response.hovered() { colors.ink } else { colors.muted };
    paint::start_at(ui.painter(), rect.left_center(), galley, ink);
    if let Some((arrow, _)) = direction {
        let distance = Vec2::new(ARROW_SIZE / 2.0 + 1.0, 0.0);
        let center = if ui.layout().prefer_right_to_left() {
            rect.left_center() - distance
        } else {
            rect.right_center() + distance
        };
        paint::icon(ui.painter(), center, arrow, ARROW_SIZE, ink);
    }
    paint::focus(ui, &response, colors);
    let name = tr!("widgets-sort-by", column = title);
    let enabled = ui.is_enabled();
    response.widget_info(|| WidgetInfo::labeled(Role::Button, enabled, &name));
    if let Some((_, description)) = direction {
        ui.ctx().accesskit_node_builder(response.id, |it| it.set_description(description));
    }
    if response.clicked() {
        *order = order.after_click(column);
    }
    let response = response.on_hover_cursor(egui::CursorIcon::PointingHand);
    if is_cut {
        response.on_hover_text(title);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rows_without_a_value_come_last_in_both_directions() {
        let sorted = |order: RowOrder<()>| {
            let mut rows = [Some(2), None, Some(3), Some(1)];
            order.sort_by_key(&mut rows, |it| *it);
            rows
        };
        assert_eq!(sorted(RowOrder::Unsorted), [Some(2), None, Some(3), Some(1)]);
        assert_eq!(sorted(RowOrder::Ascending(())), [Some(1), Some(2), Some(3), None]);
        assert_eq!(sorted(RowOrder::Descending(())), [Some(3), Some(2), Some(1), None]);
    }
}
