//! One level as a small square. [`super::level_list`] lets the user choose a level.

use egui::{CornerRadius, Response, Role, Sense, Stroke, StrokeKind, Ui, Vec2, WidgetInfo};

use super::paint;
use crate::theme;

/// The number of a level on a grey square, beside a text. Screen readers say `name`.
pub fn badge(ui: &mut Ui, number: &str, name: &str) {
    let colors = theme::colors(ui);
    let (rect, response) = ui.allocate_exact_size(Vec2::splat(26.0), Sense::hover());
    ui.painter().rect_filled(rect, paint::corner(), colors.well);
    paint::centred(ui.painter(), rect.center(), number, theme::strong_font(14.0), colors.ink);
    response.widget_info(|| WidgetInfo::labeled(Role::Label, true, name));
}

/// A level as a small coloured square, for tables and heat maps.
///
/// `step` is the index of the level and the number of levels; without it the square is empty. `text` is drawn on the
/// square, `name` is for screen readers and the tooltip.
pub fn cell(
    ui: &mut Ui,
    size: Vec2,
    step: Option<(usize, usize)>,
    text: &str,
    name: &str,
) -> Response {
    let colors = theme::colors(ui);
    let (rect, response) = ui.allocate_exact_size(size, Sense::click());
    let pair = match step {
        Some((index, count)) => theme::ramp(colors, index, count),
        None => theme::ColorPair { fill: colors.well, ink: colors.muted },
    };
    response.widget_info(|| WidgetInfo::labeled(Role::Button, true, name));
    if !ui.is_rect_visible(rect) {
        return response;
    }
    let painter = ui.painter();
    painter.rect_filled(rect.shrink(1.0), CornerRadius::same(4), pair.fill);
    if step.is_some() {
        // Without an edge, the pale square of the lowest level can't be seen on a selected row.
        let edge = Stroke::new(1.0, theme::faded(pair.ink, theme::SOFT));
        painter.rect_stroke(rect.shrink(1.0), CornerRadius::same(4), edge, StrokeKind::Inside);
    }
    paint::centred(painter, rect.center(), text, theme::strong_font(12.5), pair.ink);
    if response.hovered() {
        let stroke = Stroke::new(1.5, colors.accent);
        painter.rect_stroke(rect, CornerRadius::same(4), stroke, StrokeKind::Inside);
    }
    paint::focus(ui, &response, colors);
    // A heat map has thousands of cells. Only the hovered one needs a tooltip.
    if response.hovered() { response.on_hover_text(name) } else { response }
}
