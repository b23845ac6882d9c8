//! Entries of the sidebar: pages, menus and the status line.

use egui::{
    Align, Color32, FontId, Response, Role, Sense, TextStyle, Ui, Vec2, WidgetInfo, text::LayoutJob,
};
use muster_core::text::i18n::tr;

use crate::theme::{
    self,
    icon::{self, Icon},
};

use super::{
    paint,
    people::{self, PersonBadge, Presence},
};

/// Space between the edge of an entry and its text.
const PADDING: f32 = 10.0;
const AVATAR_SIZE: f32 = 24.0;
/// Most people that the status line shows.
const MAX_AVATARS: usize = 5;

/// Content of an entry of the sidebar.
#[derive(Debug, Clone, Copy)]
pub struct SidebarItem<'a> {
    /// Icon of the page.
    pub icon: Icon,
    /// Name of the page.
    pub label: &'a str,
    /// State of the page in a few words, such as “2 of 7”; may be empty.
    pub badge: &'a str,
    /// Keyboard shortcut of the page, shown in the tooltip; may be empty.
    pub keys: &'a str,
    /// Whether the page is shown now.
    pub is_selected: bool,
    /// Reason why the page is disabled, if it is.
    pub why_not: Option<&'a str>,
    /// Whether the icon is shown above the label, without the badge.
    pub narrow: bool,
}

/// Draws the entry.
pub fn show(ui: &mut Ui, item: &SidebarItem<'_>) -> Response {
    let tooltip = match (item.why_not, item.keys) {
        (Some(reason), _) => format!("{}: {reason}", item.label),
        (None, "") => item.label.to_owned(),
        (None, keys) => format!("{}   {keys}", item.label),
    };
    let response = ui.add_enabled_ui(item.why_not.is_none(), |ui| paint_item(ui, item)).inner;
    let description = item.why_not.unwrap_or(item.badge);
    ui.ctx().accesskit_node_builder(response.id, |it| it.set_description(description));
    response.on_hover_text(&tooltip).on_disabled_hover_text(&tooltip)
}

fn paint_item(ui: &mut Ui, item: &SidebarItem<'_>) -> Response {
    let colors = theme::colors(ui);
    let small_label = item.narrow.then(|| {
        let font = FontId::proportional(10.0);
        let mut job = LayoutJob::simple(
            item.label.to_owned(),
            font,
            Color32::PLACEHOLDER,
            ui.available_width(),
        );
        job.halign = Align::Center;
        ui.painter().layout_job(job)
    });
    let height = small_label.as_ref().map_or(theme::FIELD, |it| it.size().y + theme::ROW);
    let size = Vec2::new(ui.available_width(), height);
    let (rect, response) = ui.allocate_exact_size(size, Sense::click());
    let painter = ui.painter();
    let (ink, style) = if item.is_selected {
        painter.rect_filled(rect, paint::corner(), colors.selected.fill);
        (colors.selected.ink, theme::strong())
    } else {
        if response.hovered() {
            painter.rect_filled(rect, paint::corner(), colors.hover);
        }
        (if ui.is_enabled() { colors.ink } else { colors.muted }, TextStyle::Body)
    };
    if let Some(label) = small_label {
        let icon_ink = if item.is_selected { ink } else { colors.muted };
        paint::icon(painter, rect.center_top() + Vec2::Y * 13.0, item.icon, 16.0, icon_ink);
        painter.galley(rect.center_top() + Vec2::Y * theme::XL, label, ink);
    } else {
        let text = rect.shrink2(Vec2::new(PADDING, 0.0));
        let badge = paint::line(ui, item.badge, TextStyle::Small, f32::INFINITY);
        let label = paint::line(ui, item.label, style, text.width() - badge.size().x - theme::XS);
        let at = text.right_center() - Vec2::new(badge.size().x, 0.0);
        paint::start_at(ui.painter(), at, badge, colors.muted);
        paint::start_at(ui.painter(), text.left_center(), label, ink);
    }
    paint::focus(ui, &response, colors);
    let enabled = ui.is_enabled();
    response.widget_info(|| WidgetInfo::selected(Role::Tab, enabled, item.is_selected, item.label));
    response.on_hover_cursor(egui::CursorIcon::PointingHand)
}

/// A button that opens a menu: `label` with an arrow. Screen readers say `name`.
pub fn menu_button(ui: &mut Ui, label: &str, name: &str, style: TextStyle) -> Response {
    let colors = theme::colors(ui);
    let around = 2.0f32.mul_add(PADDING, theme::L);
    let ink = if style == TextStyle::Body { colors.muted } else { colors.ink };
    let galley = paint::line(ui, label, style, (ui.available_width() - around).min(320.0));
    let size = Vec2::new(galley.size().x + around, 26.0);
    let (rect, response) = ui.allocate_exact_size(size, Sense::click());
    if response.hovered() {
        ui.painter().rect_filled(rect, paint::corner(), colors.hover);
    }
    paint::start_at(ui.painter(), rect.left_center() + Vec2::X * PADDING, galley, ink);
    let arrow = rect.right_center() - Vec2::X * (PADDING + 5.0);
    paint::icon(ui.painter(), arrow, icon::CHEVRON_DOWN, 14.0, colors.muted);
    paint::focus(ui, &response, colors);
    response.widget_info(|| WidgetInfo::labeled(Role::Button, true, name));
    ui.ctx().accesskit_node_builder(response.id, |it| it.set_description(label));
    response.on_hover_text(label).on_hover_cursor(egui::CursorIcon::PointingHand)
}

/// Content of a status line.
#[derive(Debug, Clone, Copy)]
pub struct StatusItem<'a> {
    pub icon: Icon,
    /// One statement in a few words.
    pub label: &'a str,
    /// Tooltip.
    pub hint: &'a str,
    /// Whether only the icon is shown.
    pub narrow: bool,
}

/// Draws a status line that can be pressed.
pub fn status(ui: &mut Ui, item: &StatusItem<'_>) -> Response {
    let colors = theme::colors(ui);
    let width = ui.available_width();
    let indent = PADDING + 20.0;
    let text = if item.narrow { "" } else { item.label };
    let galley = paint::lines(ui, text, TextStyle::Small, (width - indent - theme::XS).max(1.0));
    let size = Vec2::new(width, galley.size().y + theme::S);
    let (rect, response) = ui.allocate_exact_size(size, Sense::click());
    if response.hovered() {
        ui.painter().rect_filled(rect, paint::corner(), colors.hover);
    }
    let ink = if item.icon == icon::TRIANGLE_ALERT { colors.warn.ink } else { colors.muted };
    let first_line = rect.left_top() + Vec2::new(PADDING + 7.0, theme::M);
    let at = if item.narrow { rect.center() } else { first_line };
    paint::icon(ui.painter(), at, item.icon, 14.0, ink);
    ui.painter().galley(rect.left_top() + Vec2::new(indent, theme::XS), galley, ink);
    paint::focus(ui, &response, colors);
    response.widget_info(|| {
        WidgetInfo::labeled(Role::Button, true, tr!("shell-status", status = item.label))
    });
    let hint =
        if item.narrow { format!("{}\n{}", item.label, item.hint) } else { item.hint.to_owned() };
    response.on_hover_text(hint).on_hover_cursor(egui::CursorIcon::PointingHand)
}

/// Content of a team's status line.
#[derive(Debug, Clone, Copy)]
pub struct TeamItem<'a> {
    pub people: &'a [(PersonBadge<'a>, Presence)],
    pub label: &'a str,
    /// Whether all devices agree.
    pub is_complete: bool,
    /// Whether only an icon is shown.
    pub narrow: bool,
}

/// Draws the people above a statement about their devices, as one button.
pub fn team(ui: &mut Ui, item: &TeamItem<'_>) -> Response {
    let colors = theme::colors(ui);
    let width = ui.available_width();
    let galley = paint::lines(ui, item.label, TextStyle::Small, width - PADDING);
    let text_top = AVATAR_SIZE + theme::M;
    let height = if item.narrow { theme::XL } else { text_top + galley.size().y + theme::XS };
    let (rect, response) = ui.allocate_exact_size(Vec2::new(width, height), Sense::click());
    if response.hovered() {
        ui.painter().rect_filled(rect, paint::corner(), colors.hover);
    }
    let mut mark = rect.center();
    if !item.narrow {
        let first = rect.min + Vec2::new(PADDING, 6.0);
        let mut circle = egui::Rect::from_min_size(first, Vec2::splat(AVATAR_SIZE));
        for (person, presence) in item.people.iter().take(MAX_AVATARS) {
            people::draw_circle(ui, circle, *person, Color32::TRANSPARENT);
            people::draw_dot(ui, circle, *presence, colors.side);
            circle = circle.translate(Vec2::X * (AVATAR_SIZE + 5.0));
        }
        ui.painter().galley(rect.min + Vec2::new(PADDING, text_top), galley, colors.ink);
        mark = egui::pos2(rect.right() - theme::L, circle.center().y);
    }
    if item.is_complete {
        paint::icon(ui.painter(), mark, icon::CIRCLE_CHECK, 16.0, colors.good.ink);
    } else if item.narrow {
        paint::icon(ui.painter(), mark, icon::LAPTOP, 16.0, colors.muted);
    }
    paint::focus(ui, &response, colors);
    response.widget_info(|| WidgetInfo::labeled(Role::Button, true, item.label));
    let response = response.on_hover_cursor(egui::CursorIcon::PointingHand);
    if item.narrow { response.on_hover_text(item.label) } else { response }
}
