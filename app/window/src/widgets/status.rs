//! Chips that show a short status.

use egui::{Response, Role, Sense, Stroke, StrokeKind, TextStyle, Ui, Vec2, WidgetInfo};

use crate::theme::{self, icon::Icon};

use super::paint;

/// A short status with an icon, such as “has everything” or “2 changes only here”.
pub fn chip(ui: &mut Ui, icon: Icon, label: &str, pair: theme::ColorPair) -> Response {
    let galley = paint::line(ui, label, TextStyle::Small, ui.available_width().max(60.0));
    let size = Vec2::new(galley.size().x + 36.0, 22.0);
    let (rect, response) = ui.allocate_exact_size(size, Sense::hover());
    let painter = ui.painter();
    let edge = Stroke::new(1.0, theme::faded(pair.ink, 0.18));
    painter.rect(rect, 11.0, pair.fill, edge, StrokeKind::Inside);
    let at = egui::pos2(rect.left() + 16.0, rect.center().y);
    paint::icon(painter, at, icon, 13.0, pair.ink);
    paint::start_at(painter, egui::pos2(rect.left() + 27.0, at.y), galley, pair.ink);
    response.widget_info(|| WidgetInfo::labeled(Role::Label, true, label));
    response
}
