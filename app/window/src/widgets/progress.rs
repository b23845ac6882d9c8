//! Progress bars.

use egui::{Response, Role, Sense, TextStyle, Ui, Vec2, WidgetInfo};
use muster_core::text::i18n::tr;

use super::{paint, to_f32};
use crate::theme;

/// A bar for a table's cell, with `figures` beside it; only the figures if the cell is narrow.
/// Screen readers skip it.
pub fn in_cell(ui: &mut Ui, figures: &str, done: usize, total: usize, ink: egui::Color32) {
    let galley = paint::line(ui, figures, TextStyle::Small, f32::INFINITY);
    let (_, rect) = ui.allocate_space(Vec2::new(ui.available_width(), 6.0));
    let track = rect.with_max_x(rect.right() - galley.size().x.max(52.0) - theme::S);
    let mut start = rect.left_center();
    if track.width() >= theme::XL {
        let share = fraction(done, total);
        ui.painter().rect_filled(track, 3.0, theme::colors(ui).well);
        if share > 0.0 {
            let filled = Vec2::new((track.width() * share).max(6.0), 6.0);
            ui.painter().rect_filled(egui::Rect::from_min_size(track.min, filled), 3.0, ink);
        }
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
    let share = fraction(done, total);
    ui.painter().rect_filled(track.split_left_right_at_fraction(share).0, 0.0, colors.accent);
    let description = tr!("widgets-progress", name = name, n = done, of = total);
    let response = ui.interact(track, egui::Id::unique(name), Sense::hover());
    response.widget_info(|| {
        let mut info = WidgetInfo::labeled(Role::ProgressIndicator, true, &description);
        info.value = Some(f64::from(share));
        info
    });
    response.on_hover_text(description)
}

/// Returns `done / total` as a number from 0 to 1.
pub(super) fn fraction(done: usize, total: usize) -> f32 {
    if total == 0 { 0.0 } else { to_f32(done.min(total)) / to_f32(total) }
}
