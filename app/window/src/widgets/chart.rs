//! Draws charts in the window.

use egui::{
    Align2, FontId, Painter, Pos2, Response, Role, Sense, Shape, Stroke, Ui, Vec2, WidgetInfo,
};
use muster_core::charts::{ChartInk, ChartMark, ChartPoint, ChartScene, scene::TextAnchor};

use super::{ToggleState, paint};
use crate::theme::{self, ThemeColors, icon};

/// Room for the arrow before a row that unfolds.
pub const ARROW_WIDTH: f32 = 20.0;

/// Draws `scene`. Screen readers get its description.
pub fn show(ui: &mut Ui, scene: &ChartScene) -> Response {
    let colors = theme::colors(ui);
    let size = Vec2::new(scene.width, scene.height);
    let (rect, response) = ui.allocate_exact_size(size, Sense::hover());
    let description = scene.describe();
    response.widget_info(|| WidgetInfo::labeled(Role::Image, true, &description));
    let chart_painter = ChartPainter { painter: ui.painter(), origin: rect.min, colors };
    chart_painter.draw_marks(&scene.marks);
    let hovered = response.hover_pos().and_then(|it| chart_painter.label_at(&scene.marks, it));
    match hovered {
        Some(label) => response.on_hover_text_at_pointer(label),
        None => response,
    }
}

/// Makes `rect`, a row of a chart with [`ARROW_WIDTH`] before it, a button that unfolds something.
pub fn fold_button(ui: &Ui, rect: egui::Rect, name: &str, unfolded: ToggleState) -> Response {
    let is_unfolded = unfolded.is_on();
    let colors = theme::colors(ui);
    let area = rect.expand2(Vec2::new(theme::XS, 0.0));
    let response = ui.interact(area, ui.make_persistent_id(name), Sense::click());
    let arrow = if is_unfolded { icon::CHEVRON_DOWN } else { icon::CHEVRON_RIGHT };
    let at = rect.left_center() + Vec2::new(6.0, 0.0);
    paint::icon(ui.painter(), at, arrow, 14.0, colors.muted);
    if is_unfolded || response.hovered() {
        let ink = if is_unfolded { colors.accent } else { colors.edge };
        let stroke = Stroke::new(1.5, ink);
        ui.painter().rect_stroke(area, paint::corner(), stroke, egui::StrokeKind::Inside);
    }
    paint::focus(ui, &response, colors);
    response.widget_info(|| WidgetInfo::labeled(Role::Button, true, name));
    ui.ctx().accesskit_node_builder(response.id, |it| it.set_expanded(is_unfolded));
    response.on_hover_cursor(egui::CursorIcon::PointingHand)
}

struct ChartPainter<'a> {
    painter: &'a Painter,
    origin: Pos2,
    colors: &'a ThemeColors,
}

impl ChartPainter<'_> {
    /// Returns the position of `point` in the window.
    fn position(&self, point: ChartPoint) -> Pos2 {
        self.origin + Vec2::new(point.x, point.y)
    }

    fn draw_marks(&self, marks: &[ChartMark]) {
        for mark in marks {
            self.draw_mark(mark);
        }
    }

    fn draw_mark(&self, mark: &ChartMark) {
        let color = |ink: ChartInk| theme::chart_color(self.colors, ink);
        match mark {
            ChartMark::Line { points, ink, width } => {
                let points: Vec<Pos2> = points.iter().map(|it| self.position(*it)).collect();
                self.painter.add(Shape::line(points, Stroke::new(*width, color(*ink))));
            }
            ChartMark::Rect { from, to, fill, corner } => {
                let rect = egui::Rect::from_min_max(self.position(*from), self.position(*to));
                self.painter.rect_filled(rect, *corner, color(*fill));
            }
            ChartMark::Circle { centre, radius, fill } => {
                self.painter.circle_filled(self.position(*centre), *radius, color(*fill));
            }
            ChartMark::Text { at, text, anchor, size, ink } => {
                let align = match anchor {
                    TextAnchor::Start => Align2::LEFT_CENTER,
                    TextAnchor::Middle => Align2::CENTER_CENTER,
                    TextAnchor::End => Align2::RIGHT_CENTER,
                };
                let font = if *ink == ChartInk::Strong {
                    theme::strong_font(*size)
                } else {
                    FontId::proportional(*size)
                };
                self.painter.text(self.position(*at), align, text, font, color(*ink));
            }
            ChartMark::Group { marks, .. } => self.draw_marks(marks),
        }
    }

    /// Returns the label of the group under the pointer.
    fn label_at<'a>(&self, marks: &'a [ChartMark], pointer: Pos2) -> Option<&'a str> {
        marks.iter().rev().find_map(|it| {
            let ChartMark::Group { label, marks } = it else { return None };
            (!label.is_empty() && self.covers(marks, pointer)).then_some(label.as_str())
        })
    }

    /// Returns whether the pointer is on one of `marks`, or close to it.
    fn covers(&self, marks: &[ChartMark], pointer: Pos2) -> bool {
        marks.iter().any(|it| match it {
            ChartMark::Rect { from, to, .. } => {
                let rect = egui::Rect::from_min_max(self.position(*from), self.position(*to));
                rect.expand(6.0).contains(pointer)
            }
            ChartMark::Circle { centre, radius, .. } => {
                self.position(*centre).distance(pointer) <= radius + 3.0
            }
            ChartMark::Text { at, .. } => self.position(*at).distance(pointer) <= 24.0,
            ChartMark::Line { .. } | ChartMark::Group { .. } => false,
        })
    }
}
