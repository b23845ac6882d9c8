//! A row of a reply: the sender's words at the left, and their meaning at the right.

use egui::{Rangef, Rect, Shape, Stroke, Ui, UiBuilder};

use crate::{theme, widgets::layout};

/// Share of the width that the sender's words have.
pub(super) const WORDS_SHARE: f32 = 0.42;
/// Space that puts a line of text level with the controls beside it.
pub(super) const TEXT_OFFSET: f32 = 5.0;
/// Width that lines need beside controls.
const MIN_LINES: f32 = 120.0;

/// The background of a row.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum RowKind {
    Head,
    Plain,
    Unclear,
}

/// Draws a row, as tall as its taller side.
pub(super) fn draw(
    ui: &mut Ui,
    kind: RowKind,
    words: impl FnOnce(&mut Ui),
    meaning: impl FnOnce(&mut Ui),
) {
    let colors = theme::colors(ui);
    let free = ui.available_rect_before_wrap();
    let (left, right) = free.split_left_right_at_fraction(WORDS_SHARE);
    let background = ui.painter().add(Shape::Noop);
    let left_end = draw_cell(ui, left, |ui| {
        ui.add_space(TEXT_OFFSET);
        words(ui);
        ui.add_space(TEXT_OFFSET);
    });
    let row = free.with_max_y(left_end.max(draw_cell(ui, right, meaning)));
    let line = Stroke::new(1.0, colors.line);
    let shape = match kind {
        RowKind::Head => Shape::hline(row.x_range(), row.bottom(), line),
        RowKind::Plain => Shape::hline(right.x_range(), row.top(), line),
        RowKind::Unclear => Shape::rect_filled(row, 0.0, colors.warn.fill),
    };
    ui.painter().set(background, shape);
    ui.advance_cursor_after_rect(row);
}

/// Draws `content` from the top of `area`, and returns its lower edge.
fn draw_cell(ui: &mut Ui, area: Rect, content: impl FnOnce(&mut Ui)) -> f32 {
    let top = area.top() + theme::XS;
    let rect =
        Rect::from_x_y_ranges(area.x_range().shrink(theme::L), Rangef::new(top, top + theme::ROW));
    let mut cell = ui.new_child(UiBuilder::new().max_rect(rect));
    content(&mut cell);
    cell.min_rect().bottom() + theme::XS
}

/// Draws `controls` at the right, and `lines` in the room that they leave, or else below them.
pub(super) fn with_controls(
    ui: &mut Ui,
    lines: impl FnOnce(&mut Ui),
    controls: impl FnOnce(&mut Ui),
) {
    let free = ui.available_rect_before_wrap();
    let width = ui.horizontal(|ui| layout::at_right(ui, controls)).inner;
    let beside = free.with_max_x(free.right() - width - theme::S);
    let room = if beside.width() < MIN_LINES { ui.available_rect_before_wrap() } else { beside };
    ui.scope_builder(UiBuilder::new().max_rect(room), |ui| {
        ui.add_space(TEXT_OFFSET);
        lines(ui);
    });
}
