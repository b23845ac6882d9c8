//! Frame, rows and columns of the two tables on Plan. In a narrow window a title has a line of its own.

use egui::{Align, AsIdSalt, Color32, Frame, Layout, Margin, Role, Stroke, Ui, Vec2};
use muster_base::ids::Name;

use crate::{
    theme,
    widgets::{cell, layout, table, text},
};

/// Width from which a row fits on one line.
const MIN_ONE_LINE: f32 = 880.0;
/// Width below which the status gives up room to the title.
const MIN_ROOMY: f32 = 990.0;
/// Least width of the status. A finding's longest status fits.
const MIN_STATE: f32 = 150.0;
/// Width of the column with each row's menu.
pub(super) const MENU_WIDTH: f32 = 36.0;
/// Columns after the title, with their widths.
const COLUMNS: [(Column, f32); 5] = [
    (Column::Owner, 160.0),
    (Column::Due, 154.0),
    (Column::State, 212.0),
    (Column::End, 126.0),
    (Column::Menu, MENU_WIDTH),
];

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(super) enum Column {
    Title,
    Owner,
    Due,
    State,
    /// The last value, which is aligned at the right.
    End,
    Menu,
}

/// Key of a row that is no action.
#[derive(Debug, Clone, Copy, Hash)]
pub(super) enum RowKey<'a> {
    Finding(&'a Name),
    Note(&'a Name),
    Conflict(&'a Name),
    OtherActions,
    Total,
}

/// Draws the frame of a table, its `headings` in the order of the columns, and its `rows`.
pub(super) fn table(ui: &mut Ui, headings: [&str; 5], rows: impl FnOnce(&mut Ui)) {
    let colors = theme::colors(ui);
    let frame = Frame::new()
        .fill(colors.card)
        .stroke(Stroke::new(1.0, colors.line))
        .corner_radius(theme::CORNER_CARD);
    let content = |ui: &mut Ui| {
        ui.spacing_mut().item_spacing = Vec2::ZERO;
        let mut headings = headings.into_iter();
        band(ui, Color32::TRANSPARENT, |ui| {
            cells(ui, 0, |ui, _| {
                padded(ui, |ui| {
                    text::optional(ui, text::caption, headings.next().unwrap_or_default());
                });
            });
        });
        rows(ui);
    };
    let shown = layout::keyed(ui, headings, |ui| frame.show(ui, content));
    table::set_role(&shown.response, Role::Table);
}

/// Draws a row with a cell for each column.
pub(super) fn row(ui: &mut Ui, key: impl AsIdSalt, cell: impl FnMut(&mut Ui, Column)) {
    wide_row(ui, key, |ui| cells(ui, 0, cell));
}

/// Draws the shaded row above a group. Its title takes the room of owner and due date.
pub(super) fn group_row(ui: &mut Ui, key: impl AsIdSalt, cell: impl FnMut(&mut Ui, Column)) {
    layout::rule(ui);
    let fill = theme::faded(theme::colors(ui).well, 0.45);
    layout::keyed(ui, key, |ui| band(ui, fill, |ui| cells(ui, 2, cell)));
}

/// Draws a row without columns.
pub(super) fn wide_row(ui: &mut Ui, key: impl AsIdSalt, content: impl FnOnce(&mut Ui)) {
    layout::rule(ui);
    layout::keyed(ui, key, |ui| band(ui, Color32::TRANSPARENT, content));
}

/// Draws `content` in line with the values of cells.
pub(super) fn padded<R>(ui: &mut Ui, content: impl FnOnce(&mut Ui) -> R) {
    Frame::new().inner_margin(Margin::symmetric(cell::PADDING, 4)).show(ui, content);
}

fn band(ui: &mut Ui, fill: Color32, content: impl FnOnce(&mut Ui)) {
    let shown = ui.scope(|ui| {
        Frame::new().fill(fill).inner_margin(Margin::symmetric(6, 3)).show(ui, |ui| {
            ui.set_width(ui.available_width());
            ui.spacing_mut().interact_size.y = 20.0;
            content(ui);
        });
    });
    table::set_role(&shown.response, Role::Row);
}

/// Draws the cells of a row. The title spans the next `spanned` columns too.
fn cells(ui: &mut Ui, spanned: usize, mut cell: impl FnMut(&mut Ui, Column)) {
    let mut draw = |ui: &mut Ui, column: Column, width: f32| {
        let align =
            if matches!(column, Column::End | Column::Menu) { Align::Max } else { Align::Min };
        let shown =
            ui.allocate_ui_with_layout(Vec2::X * width.floor(), Layout::top_down(align), |ui| {
                ui.set_width(width.floor());
                layout::keyed(ui, column, |ui| cell(ui, column));
            });
        table::set_role(&shown.response, Role::Cell);
    };
    let width = ui.available_width();
    let is_narrow = width < MIN_ONE_LINE;
    let shortfall = if is_narrow { 0.0 } else { (MIN_ROOMY - width).max(0.0) };
    let columns = COLUMNS.into_iter().skip(spanned).map(|(column, full)| {
        (column, if column == Column::State { (full - shortfall).max(MIN_STATE) } else { full })
    });
    let rest: f32 = columns.clone().map(|it| it.1).sum();
    if is_narrow {
        draw(ui, Column::Title, width);
    }
    ui.horizontal_top(|ui| {
        if is_narrow {
            ui.add_space(theme::ROW);
        } else {
            draw(ui, Column::Title, width - rest);
        }
        let scale = if is_narrow { (width - theme::ROW) / rest } else { 1.0 };
        for (column, width) in columns {
            draw(ui, column, width * scale);
        }
    });
}
