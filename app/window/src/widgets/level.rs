//! The levels of a question as a list to choose from, and one level as a small square.

use egui::{
    CornerRadius, Rect, Response, Role, Sense, Stroke, StrokeKind, TextStyle, Ui, Vec2, WidgetInfo,
};

use crate::theme;

use super::{ToggleState, paint};

/// One level.
#[derive(Debug, Clone, Copy)]
pub struct LevelOption<'a> {
    /// The key that chooses it (`1`).
    pub key: &'a str,
    /// Its short label; may be empty.
    pub label: &'a str,
    /// Description of the level, which respondents compare with their organisation; may be empty.
    pub sentence: &'a str,
    /// Note at the right, such as “last time”; may be empty.
    pub note: &'a str,
}

/// The levels of a question, lowest first; returns the one that was pressed.
pub fn picker(ui: &mut Ui, levels: &[LevelOption<'_>], chosen: Option<usize>) -> Option<usize> {
    let mut pressed = None;
    ui.scope(|ui| {
        ui.spacing_mut().item_spacing.y = 6.0;
        for (index, level) in levels.iter().enumerate() {
            let is_chosen = chosen == Some(index);
            if draw_level(ui, level, is_chosen.into()).clicked() {
                pressed = Some(index);
            }
        }
    });
    pressed
}

fn draw_level(ui: &mut Ui, level: &LevelOption<'_>, on: ToggleState) -> Response {
    let on = on.is_on();
    let colors = theme::colors(ui);
    let width = ui.available_width();
    let badge = 26.0;
    let left = theme::M + badge + theme::M;
    let note = paint::line(ui, level.note, theme::caption(), 160.0);
    let note_width = if level.note.is_empty() { 0.0 } else { note.size().x + theme::M };
    let available = (width - left - theme::M - note_width).max(80.0);
    let label = paint::lines(ui, level.label, theme::strong(), available);
    let sentence = paint::lines(ui, level.sentence, TextStyle::Body, available);
    let (has_label, has_sentence) = (!level.label.is_empty(), !level.sentence.is_empty());
    let between = if has_label && has_sentence { 2.0 } else { 0.0 };
    let label_height = if has_label { label.size().y + between } else { 0.0 };
    let text_height = label_height + if has_sentence { sentence.size().y } else { 0.0 };
    let height = (text_height + 2.0 * 10.0).max(46.0);
    let (rect, response) = ui.allocate_exact_size(Vec2::new(width, height), Sense::click());
    if ui.is_rect_visible(rect) {
        let (fill, edge, line) = match (on, response.hovered()) {
            (true, _) => (colors.selected.fill, colors.accent, 1.5),
            (false, true) => (colors.hover, colors.edge, 1.0),
            (false, false) => (colors.card, colors.line, 1.0),
        };
        let painter = ui.painter();
        let corner = CornerRadius::same(theme::CORNER + 2);
        painter.rect(rect, corner, fill, Stroke::new(line, edge), StrokeKind::Inside);
        // Badge and note are beside the first line of the text.
        let first_line = rect.top() + 23.0;
        let at_badge = egui::pos2(rect.left() + theme::M + badge / 2.0, first_line);
        let square = Rect::from_center_size(at_badge, Vec2::splat(badge));
        let pair = if on {
            theme::ColorPair { fill: colors.accent, ink: colors.on_accent }
        } else {
            theme::ColorPair { fill: colors.well, ink: colors.ink }
        };
        painter.rect_filled(square, paint::corner(), pair.fill);
        paint::centred(painter, at_badge, level.key, theme::strong_font(14.0), pair.ink);
        let mut pos = egui::pos2(rect.left() + left, rect.center().y - text_height / 2.0);
        painter.galley(pos, label, colors.ink);
        pos.y += label_height;
        painter.galley(pos, sentence, colors.ink);
        let note_at = egui::pos2(rect.right() - theme::M - note.size().x, first_line);
        paint::start_at(painter, note_at, note, colors.accent);
        paint::focus(ui, &response, colors);
    }
    let enabled = ui.is_enabled();
    response.widget_info(|| {
        let parts = [level.key, level.label, level.sentence, level.note];
        let name: Vec<&str> = parts.into_iter().filter(|it| !it.is_empty()).collect();
        WidgetInfo::selected(Role::RadioButton, enabled, on, name.join(" · "))
    });
    response.on_hover_cursor(egui::CursorIcon::PointingHand)
}

/// The number of a level on a grey square, beside a text. Screen readers say `name`.
pub fn badge(ui: &mut Ui, number: &str, name: &str) {
    let colors = theme::colors(ui);
    let (rect, response) = ui.allocate_exact_size(Vec2::splat(26.0), Sense::hover());
    ui.painter().rect_filled(rect, paint::corner(), colors.well);
    paint::centred(ui.painter(), rect.center(), number, theme::strong_font(14.0), colors.ink);
    response.widget_info(|| WidgetInfo::labeled(Role::Label, true, name));
}

/// State of a [`button`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum LevelMark {
    None,
    Proposed,
    Chosen,
}

/// A small button that chooses a level in a row of a table. `name` is for screen readers and the tooltip.
pub fn button(ui: &mut Ui, text: &str, name: &str, mark: LevelMark) -> Response {
    let colors = theme::colors(ui);
    let width = paint::line(ui, text, theme::strong(), f32::INFINITY).size().x + theme::M;
    let (rect, response) = ui.allocate_exact_size(Vec2::new(width.max(26.0), 26.0), Sense::click());
    let (fill, edge, ink) = match mark {
        LevelMark::Chosen => (colors.accent, colors.accent, colors.on_accent),
        LevelMark::Proposed => (colors.card, colors.accent, colors.selected.ink),
        LevelMark::None if response.hovered() => (colors.hover, colors.edge, colors.ink),
        LevelMark::None => (colors.well, colors.well, colors.ink),
    };
    if ui.is_rect_visible(rect) {
        ui.painter().rect(rect, paint::corner(), fill, Stroke::new(1.5, edge), StrokeKind::Inside);
        paint::centred(ui.painter(), rect.center(), text, theme::strong_font(13.0), ink);
        paint::focus(ui, &response, colors);
    }
    response.widget_info(|| {
        WidgetInfo::selected(Role::RadioButton, true, mark == LevelMark::Chosen, name)
    });
    if response.hovered() { response.on_hover_text(name) } else { response }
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

/// A bar over the `chosen` positions, on a scale with a tick for each of its `levels`. `name` is for screen readers and the
/// tooltip.
pub fn range(
    ui: &mut Ui,
    size: Vec2,
    chosen: std::ops::RangeInclusive<usize>,
    levels: usize,
    name: &str,
) {
    const RADIUS: f32 = 4.0;
    let colors = theme::colors(ui);
    let (rect, response) = ui.allocate_exact_size(size, Sense::hover());
    let number = |it: usize| f32::from(u16::try_from(it).unwrap_or(u16::MAX));
    let point = |position: usize| {
        let share = number(position) / number(levels.saturating_sub(1).max(1));
        egui::pos2(egui::lerp(rect.left() + RADIUS..=rect.right() - RADIUS, share), rect.center().y)
    };
    let painter = ui.painter();
    let stroke = Stroke::new(1.0, theme::faded(colors.edge, theme::SOFT));
    painter.line_segment([point(0), point(levels.saturating_sub(1))], stroke);
    for tick in (0..levels).map(point) {
        painter.vline(tick.x, tick.y - 3.0..=tick.y + 3.0, stroke);
    }
    let bar = Rect::from_min_max(point(*chosen.start()), point(*chosen.end()));
    painter.rect_filled(bar.expand(RADIUS), RADIUS, colors.accent);
    response.widget_info(|| WidgetInfo::labeled(Role::Image, true, name));
    response.on_hover_text(name);
}
