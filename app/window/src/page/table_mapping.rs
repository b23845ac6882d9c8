//! Controls that map the columns and values of another tool's table, for answers and for actions.

use egui::{Grid, Ui};
use muster_view::text::i18n::tr;

use crate::{
    theme,
    widgets::{picker, text},
};

/// Width of a dialog with these controls.
pub(crate) const DIALOG_WIDTH: f32 = 920.0;
/// Width of a drop-down list.
pub(crate) const LIST_WIDTH: f32 = 176.0;
/// Width of a list with the headings of a table.
pub(crate) const WIDE_LIST: f32 = 280.0;
/// Width from which columns and values stand side by side.
const TWO_COLUMNS: f32 = 880.0;

/// Draws the controls for columns and for values, which both change `mapping`.
pub(crate) fn draw_halves<M>(
    ui: &mut Ui,
    mapping: &mut M,
    columns: impl FnOnce(&mut Ui, &mut M),
    values: impl FnOnce(&mut Ui, &mut M),
) {
    if ui.available_width() < TWO_COLUMNS {
        columns(ui, mapping);
        values(ui, mapping);
    } else {
        ui.columns_const(|[left, right]| {
            columns(left, mapping);
            values(right, mapping);
        });
    }
}

/// Draws a heading, and a grid for [`draw_list`] below it. Lists are `width` wide, and labels at most.
pub(crate) fn draw_grid(ui: &mut Ui, heading: &str, width: f32, rows: impl FnOnce(&mut Ui)) {
    text::strong(ui, heading);
    let grid = Grid::new(ui.make_persistent_id(heading)).spacing([theme::S, theme::XS]);
    grid.min_col_width(60.0).max_col_width(width).show(ui, rows);
}

/// Draws a label and a drop-down list as two cells of a grid.
pub(crate) fn draw_list<T: Copy + PartialEq>(
    ui: &mut Ui,
    label: &str,
    current: &mut T,
    all: impl Iterator<Item = T>,
    name: impl Fn(T) -> String,
) {
    text::body(ui, label);
    // Two columns may have the same heading.
    ui.push_id(ui.next_auto_id(), |ui| {
        let list = picker::drop_down(label).width(ui.available_width()).truncate();
        let list = list.selected_text(name(*current)).show_ui(ui, |ui| {
            for it in all {
                picker::value_entry(ui, current, it, &name(it));
            }
        });
        picker::finish_form_list(ui, list.response, label);
    });
}

/// Marks the value in this row of the grid as only proposed.
pub(crate) fn draw_proposed(ui: &mut Ui) {
    text::small(ui, tr!("tables-proposed"));
}
