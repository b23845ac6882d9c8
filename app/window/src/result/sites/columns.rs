//! Columns of the table of sites: one for each dimension, with a title that runs upwards if the column is narrow.

use egui::{Align, Layout, Ui, Vec2};

use crate::widgets::{text, to_f32};

/// Largest width of a dimension's column.
const MAX_COLUMN_WIDTH: f32 = 104.0;
/// Smallest width of a dimension's column.
const MIN_COLUMN_WIDTH: f32 = 33.0;
/// Width of a column below which its title runs upwards.
const VERTICAL_TITLE_BELOW: f32 = 84.0;
/// Height of a title that runs upwards, on up to three lines.
const VERTICAL_TITLE_HEIGHT: f32 = 128.0;
/// Width of a column below which a title that runs upwards has only two lines.
const TWO_LINE_TITLE_BELOW: f32 = 46.0;
/// Height of a title that runs upwards on two lines.
const TWO_LINE_TITLE_HEIGHT: f32 = 190.0;
/// Room between columns.
pub(super) const COLUMN_GAP: f32 = 4.0;

/// Returns the width of each dimension's column.
pub(super) fn column_width(available: f32, dimensions: usize) -> f32 {
    let width = available / to_f32(dimensions.max(1)) - COLUMN_GAP;
    width.clamp(MIN_COLUMN_WIDTH, MAX_COLUMN_WIDTH)
}

/// Draws a title over a column of the given width. In a narrow column it runs upwards.
pub(super) fn draw_dimension_title(ui: &mut Ui, title: &str, column: f32) {
    if column < TWO_LINE_TITLE_BELOW {
        text::upright(ui, title, Vec2::new(column, TWO_LINE_TITLE_HEIGHT));
    } else if column < VERTICAL_TITLE_BELOW {
        text::upright(ui, title, Vec2::new(column, VERTICAL_TITLE_HEIGHT));
    } else {
        draw_cell(ui, column, 36.0, |ui| drop(text::small(ui, title)));
    }
}

pub(super) fn draw_cell(ui: &mut Ui, width: f32, height: f32, content: impl FnOnce(&mut Ui)) {
    ui.allocate_ui(Vec2::new(width, height), |ui| {
        ui.set_width(width);
        ui.with_layout(Layout::top_down(Align::Center), content);
    });
}
