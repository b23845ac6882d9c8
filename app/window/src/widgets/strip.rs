//! Strip plot of answers: one column for each level, one dot for each person.

use egui::{Response, Role, Sense, Stroke, StrokeKind, Ui, Vec2, WidgetInfo};

use super::{
    paint,
    people::{PersonBadge, initials},
};
use crate::{theme, widgets::to_f32};

/// One dot.
#[derive(Debug, Clone, Copy)]
pub struct StripDot<'a> {
    /// Person; the name is empty while names are hidden.
    pub person: PersonBadge<'a>,
    /// Index of the level, from the lowest.
    pub level: usize,
}

/// A strip plot with a column for each of the level `numbers`. `name` describes it for screen
/// readers and in the tooltip.
pub fn row(ui: &mut Ui, name: &str, dots: &[StripDot<'_>], numbers: &[usize]) -> Response {
    let colors = theme::colors(ui);
    let levels = numbers.len().max(1);
    let dot_size = 20.0;
    let step = 22.0;
    let count_dots = |level: usize| dots.iter().filter(|it| it.level == level).count();
    let most_dots = (0..levels).map(count_dots).max().unwrap_or(0);
    let columns = to_f32(levels);
    let width = ui.available_width().clamp(columns * step, columns * 64.0);
    let column_width = width / columns;
    let dots_per_row = dots_that_fit(column_width, step);
    let rows = most_dots.div_ceil(dots_per_row).max(1);
    let size = Vec2::new(width, to_f32(rows + 1) * step + 4.0);
    let (rect, response) = ui.allocate_exact_size(size, Sense::hover());
    let painter = ui.painter();
    for (level, number) in numbers.iter().enumerate() {
        let column = egui::Rect::from_min_size(
            egui::pos2(rect.left() + to_f32(level) * column_width, rect.top()),
            Vec2::new(column_width, rect.height()),
        );
        painter.rect_filled(column.shrink(1.0), 4.0, colors.well);
        let foot = column.center_bottom() - Vec2::new(0.0, step / 2.0);
        paint::centred(painter, foot, &number.to_string(), theme::strong_font(12.0), colors.muted);
        let in_first_row = count_dots(level).min(dots_per_row);
        for (index, dot) in dots.iter().filter(|it| it.level == level).enumerate() {
            let left = column.center().x - (to_f32(in_first_row) - 1.0) * step / 2.0;
            let x = left + to_f32(index % dots_per_row) * step;
            let y = rect.top() + 4.0 + step / 2.0 + to_f32(index / dots_per_row) * step;
            let pair = theme::person(colors, dot.person.seniority);
            let edge = Stroke::new(1.5, colors.card);
            painter.circle(egui::pos2(x, y), dot_size / 2.0, pair.fill, edge);
            let initials = initials(dot.person.name);
            paint::centred(painter, egui::pos2(x, y), &initials, theme::strong_font(8.5), pair.ink);
        }
    }
    painter.rect_stroke(rect, 5.0, Stroke::new(1.0, colors.line), StrokeKind::Inside);
    response.widget_info(|| WidgetInfo::labeled(Role::Image, true, name));
    response.on_hover_text(name)
}

#[expect(
    clippy::cast_possible_truncation,
    clippy::cast_sign_loss,
    reason = "both are small and positive"
)]
fn dots_that_fit(column_width: f32, step: f32) -> usize {
    ((column_width / step).floor() as usize).max(1)
}
