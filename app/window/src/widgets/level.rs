//! One level as a small square. [`super::level_list`] lets the user choose a level.

use std::ops::RangeInclusive;

use egui::{CornerRadius, Rect, Response, Role, Sense, Stroke, StrokeKind, Ui, Vec2, WidgetInfo};

use super::{paint, to_f32};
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
/// `step` is the index of the level and the number of levels; without it the square is empty.
/// `text` is drawn on the square, `name` is for screen readers and the tooltip.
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

/// Two levels on grey squares, with an arrow between them. Screen readers say `name`.
pub fn rise(ui: &mut Ui, from: &str, to: &str, name: &str) {
    let colors = theme::colors(ui);
    let (rect, response) = ui.allocate_exact_size(Vec2::new(80.0, 26.0), Sense::hover());
    let painter = ui.painter();
    for (number, left) in [(from, rect.left()), (to, rect.right() - 30.0)] {
        let square = Rect::from_min_size(egui::pos2(left, rect.top()), Vec2::splat(26.0));
        painter.rect_filled(square, paint::corner(), colors.well);
        paint::centred(painter, square.center(), number, theme::strong_font(14.0), colors.ink);
    }
    let middle = rect.center() - Vec2::new(2.0, 0.0);
    paint::centred(painter, middle, "→", egui::FontId::proportional(13.0), colors.muted);
    response.widget_info(|| WidgetInfo::labeled(Role::Label, true, name));
}

/// A bar over the `chosen` positions, on a scale with a tick for each of its `levels`. `name` is
/// for screen readers and the tooltip.
pub fn range(ui: &mut Ui, size: Vec2, chosen: RangeInclusive<usize>, levels: usize, name: &str) {
    const RADIUS: f32 = 4.0;
    let colors = theme::colors(ui);
    let (rect, response) = ui.allocate_exact_size(size, Sense::hover());
    let point = |position: usize| {
        let share = to_f32(position) / to_f32(levels.saturating_sub(1).max(1));
        egui::pos2(egui::lerp(rect.left() + RADIUS..=rect.right() - RADIUS, share), rect.center().y)
    };
    let painter = ui.painter();
    let stroke = Stroke::new(1.0, colors.edge);
    painter.line_segment([point(0), point(levels.saturating_sub(1))], stroke);
    for tick in (0..levels).map(point) {
        painter.vline(tick.x, tick.y - 3.0..=tick.y + 3.0, stroke);
    }
    let bar = Rect::from_min_max(point(*chosen.start()), point(*chosen.end()));
    painter.rect_filled(bar.expand(RADIUS), RADIUS, colors.accent);
    response.widget_info(|| WidgetInfo::labeled(Role::Image, true, name));
    response.on_hover_text(name);
}
