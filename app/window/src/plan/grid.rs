//! Frame, rows and columns of the two tables on Plan. In a narrow window a title has a line of its
//! own.

use egui::{Align, AsIdSalt, Color32, Frame, Layout, Margin, RichText, Role, Ui, Vec2};

use crate::{
    theme,
    widgets::{cell, layout, table, text},
};

/// Least width of a title that shares its line with the other columns.
const MIN_TITLE: f32 = 380.0;

/// Width of the column in which a row is unfolded.
pub(super) const MENU_WIDTH: f32 = 36.0;

/// Columns after the title, with their widths.
pub(super) type Columns = &'static [(Column, f32)];

pub(super) const FINDINGS: Columns = &[
    (Column::Owner, 156.0),
    (Column::Due, 140.0),
    (Column::End, 104.0),
    (Column::Menu, MENU_WIDTH),
];

pub(super) const ROUTINES: Columns = &[
    (Column::Owner, 160.0),
    (Column::Due, 144.0),
    (Column::State, 150.0),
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

/// Draws the frame of a table, its `headings` in the order of the columns, and its `rows`.
pub(super) fn table(ui: &mut Ui, columns: Columns, headings: &[&str], rows: impl FnOnce(&mut Ui)) {
    let colors = theme::colors(ui);
    let frame = layout::card_frame(colors).inner_margin(0);
    let content = |ui: &mut Ui| {
        ui.spacing_mut().item_spacing = Vec2::ZERO;
        let mut headings = headings.iter().copied();
        band(ui, Color32::TRANSPARENT, |ui| {
            cells(ui, columns, |ui, _| {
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

/// Draws a row with a cell for each column, without a line above it.
pub(super) fn row(
    ui: &mut Ui,
    columns: Columns,
    key: impl AsIdSalt,
    cell: impl FnMut(&mut Ui, Column),
) {
    layout::keyed(ui, key, |ui| band(ui, Color32::TRANSPARENT, |ui| cells(ui, columns, cell)));
}

/// Draws the shaded row above a group.
pub(super) fn group_row(ui: &mut Ui, title: &str) {
    layout::rule(ui);
    let fill = theme::faded(theme::colors(ui).well, 0.45);
    layout::keyed(ui, title, |ui| band(ui, fill, |ui| padded(ui, |ui| text::caption(ui, title))));
}

/// Draws a delay or an overrun below its value; nothing if `words` is empty.
pub(super) fn warning(ui: &mut Ui, words: &str) {
    if !words.is_empty() {
        padded(ui, |ui| ui.label(RichText::new(words).small().color(theme::colors(ui).bad.ink)));
    }
}

/// Draws a row without columns.
pub(super) fn wide_row(ui: &mut Ui, key: impl AsIdSalt, content: impl FnOnce(&mut Ui)) {
    layout::rule(ui);
    layout::keyed(ui, key, |ui| band(ui, Color32::TRANSPARENT, content));
}

/// Draws `content` in line with the values of cells.
pub(super) fn padded<R>(ui: &mut Ui, content: impl FnOnce(&mut Ui) -> R) {
    Frame::new().inner_margin(Margin::symmetric(cell::PADDING, 2)).show(ui, content);
}

fn band(ui: &mut Ui, fill: Color32, content: impl FnOnce(&mut Ui)) {
    let shown = ui.scope(|ui| {
        Frame::new().fill(fill).inner_margin(Margin::symmetric(6, 5)).show(ui, |ui| {
            ui.set_width(ui.available_width());
            ui.spacing_mut().interact_size.y = 20.0;
            content(ui);
        });
    });
    table::set_role(&shown.response, Role::Row);
}

/// Draws the cells of a row.
fn cells(ui: &mut Ui, columns: Columns, mut cell: impl FnMut(&mut Ui, Column)) {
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
    let rest: f32 = columns.iter().map(|(_, width)| width).sum();
    let is_narrow = width - rest < MIN_TITLE;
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
        for &(column, width) in columns {
            draw(ui, column, width * scale);
        }
    });
}
