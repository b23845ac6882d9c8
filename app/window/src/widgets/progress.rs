//! Progress bars.

use egui::{Response, Role, Sense, TextStyle, Ui, Vec2, WidgetInfo};
use muster_core::text::i18n::tr;

use super::paint;
use crate::theme;

/// A progress bar with the numbers `done / total` beside it. `name` is for screen readers and the
/// tooltip.
pub fn bar(ui: &mut Ui, name: &str, done: usize, total: usize) -> Response {
    let colors = theme::colors(ui);
    let figures = format!("{done} / {total}");
    let galley = paint::line(ui, &figures, TextStyle::Small, f32::INFINITY);
    let available = ui.available_width().clamp(60.0, 320.0);
    let (rect, response) = ui.allocate_exact_size(Vec2::new(available, 20.0), Sense::hover());
    // Bars below each other have the same length, even if their numbers differ in width.
    let figures_width = galley.size().x.max(44.0);
    let track_width = (available - figures_width - theme::S).max(24.0);
    let track = egui::Rect::from_min_size(
        egui::pos2(rect.left(), rect.center().y - 3.0),
        Vec2::new(track_width, 6.0),
    );
    fill(ui, track, fraction(done, total), colors.accent);
    let beside = egui::pos2(track.right() + theme::S, rect.center().y);
    paint::start_at(ui.painter(), beside, galley, colors.muted);
    describe_bar(response, name, done, total)
}

/// A bar for a table's cell, with `figures` beside it; only the figures if the cell is narrow.
/// Screen readers skip it.
pub fn in_cell(ui: &mut Ui, figures: &str, done: usize, total: usize, ink: egui::Color32) {
    let galley = paint::line(ui, figures, TextStyle::Small, f32::INFINITY);
    let (_, rect) = ui.allocate_space(Vec2::new(ui.available_width(), 6.0));
    let track = rect.with_max_x(rect.right() - galley.size().x.max(52.0) - theme::S);
    let mut start = rect.left_center();
    if track.width() >= theme::XL {
        fill(ui, track, fraction(done, total), ink);
        start.x = track.right() + theme::S;
    }
    paint::start_at(ui.painter(), start, galley, theme::colors(ui).muted);
}

/// A thin progress bar along the lower edge of `above`. `name` is for screen readers and the
/// tooltip.
pub fn below(ui: &Ui, above: egui::Rect, name: &str, done: usize, total: usize) -> Response {
    let colors = theme::colors(ui);
    let track = above.with_min_y(above.bottom() - 3.0);
    ui.painter().rect_filled(track, 0.0, colors.well);
    let filled = track.split_left_right_at_fraction(fraction(done, total)).0;
    ui.painter().rect_filled(filled, 0.0, colors.accent);
    describe_bar(ui.interact(track, egui::Id::unique(name), Sense::hover()), name, done, total)
}

fn fill(ui: &Ui, track: egui::Rect, share: f32, ink: egui::Color32) {
    let colors = theme::colors(ui);
    let painter = ui.painter();
    painter.rect_filled(track, 3.0, colors.well);
    if share > 0.0 {
        let filled = Vec2::new((track.width() * share).max(6.0), 6.0);
        let done = egui::Rect::from_min_size(track.min, filled);
        painter.rect_filled(done, 3.0, ink);
    }
}

fn describe_bar(response: Response, name: &str, done: usize, total: usize) -> Response {
    let share = fraction(done, total);
    response.widget_info(|| {
        let mut info =
            WidgetInfo::labeled(Role::ProgressIndicator, true, describe(name, done, total));
        info.value = Some(f64::from(share));
        info
    });
    response.on_hover_text(describe(name, done, total))
}

fn describe(name: &str, done: usize, total: usize) -> String {
    tr!("widgets-progress", name = name, n = done, of = total)
}

/// Returns `done / total` as a number from 0 to 1.
#[expect(clippy::cast_precision_loss, reason = "a bar has fewer than 2^24 steps")]
pub(super) fn fraction(done: usize, total: usize) -> f32 {
    if total == 0 { 0.0 } else { done.min(total) as f32 / total as f32 }
}
