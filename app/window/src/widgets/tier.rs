//! A tier as a small picture of stairs and its name.

use egui::{Response, Role, Sense, Stroke, StrokeKind, Ui, Vec2, WidgetInfo};
use muster_core::text::i18n::tr;

use super::paint;
use crate::{theme, widgets::to_f32};

/// Draws the tier with this `rank`, counted from 0, among `tier_count` tiers. The steps up to the tier are filled.
pub fn badge(ui: &mut Ui, tier: &str, rank: usize, tier_count: usize) -> Response {
    draw(ui, tier, Some(rank), tier_count)
}

/// Draws a placeholder for a tier that isn't determined yet.
pub fn unknown(ui: &mut Ui, label: &str, tier_count: usize) -> Response {
    draw(ui, label, None, tier_count)
}

fn draw(ui: &mut Ui, label: &str, rank: Option<usize>, tier_count: usize) -> Response {
    let colors = theme::colors(ui);
    let (style, step, gap, lowest_height) = (theme::strong(), 5.0, 2.0, 5.0);
    let steps = tier_count.clamp(1, 7);
    let galley = paint::line(ui, label, style, ui.available_width().max(40.0));
    let stairs = Vec2::new(
        to_f32(steps) * (step + gap) - gap,
        lowest_height + to_f32(steps - 1) * step * 0.8,
    );
    let available = Vec2::new(stairs.x + theme::S + galley.size().x, stairs.y.max(galley.size().y));
    let (rect, response) = ui.allocate_exact_size(available, Sense::hover());
    let painter = ui.painter();
    let bottom = rect.center().y + stairs.y / 2.0;
    for index in 0..steps {
        let left = rect.left() + to_f32(index) * (step + gap);
        let height = lowest_height + to_f32(index) * step * 0.8;
        let block = egui::Rect::from_min_max(
            egui::pos2(left, bottom - height),
            egui::pos2(left + step, bottom),
        );
        let is_reached = rank.is_some_and(|it| index <= it);
        if is_reached {
            painter.rect_filled(block, 1.5, colors.accent);
        } else {
            let line = Stroke::new(1.0, colors.edge);
            painter.rect(block, 1.5, colors.well, line, StrokeKind::Inside);
        }
    }
    let ink = if rank.is_some() { colors.ink } else { colors.muted };
    let at = egui::pos2(rect.left() + stairs.x + theme::S, rect.center().y);
    paint::start_at(painter, at, galley, ink);
    let name = match rank {
        Some(rank) => tr!("widgets-tier", tier = label, n = rank + 1, of = tier_count),
        None => label.to_owned(),
    };
    response.widget_info(|| WidgetInfo::labeled(Role::Label, true, &name));
    response.on_hover_text(name)
}
