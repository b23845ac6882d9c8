//! One entry of the sidebar.

use egui::{Response, Role, Sense, TextStyle, Ui, Vec2, WidgetInfo};

use crate::theme::{self, icon::Icon};

use super::paint;

/// Content of an entry of the sidebar.
#[derive(Debug, Clone, Copy)]
pub struct SidebarItem<'a> {
    /// Icon of the page.
    pub icon: Icon,
    /// Name of the page.
    pub label: &'a str,
    /// Keyboard shortcut of the page, shown in the tooltip; may be empty.
    pub keys: &'a str,
    /// Whether the page is shown now.
    pub is_selected: bool,
    /// Reason why the page is disabled, if it is.
    pub why_not: Option<&'a str>,
    /// Whether only the icon is shown.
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
    if let Some(reason) = item.why_not {
        ui.ctx().accesskit_node_builder(response.id, |it| it.set_description(reason));
    }
    response.on_hover_text(&tooltip).on_disabled_hover_text(&tooltip)
}

fn paint_item(ui: &mut Ui, item: &SidebarItem<'_>) -> Response {
    let colors = theme::colors(ui);
    let size = Vec2::new(ui.available_width(), theme::ROW);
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
    let icon_x = if item.narrow { rect.center().x } else { rect.left() + 18.0 };
    let icon_ink = if item.is_selected || !ui.is_enabled() { ink } else { colors.muted };
    paint::icon(painter, egui::pos2(icon_x, rect.center().y), item.icon, 16.0, icon_ink);
    if !item.narrow {
        let galley = paint::line(ui, item.label, style, rect.width() - 44.0);
        paint::start_at(ui.painter(), egui::pos2(rect.left() + 36.0, rect.center().y), galley, ink);
    }
    paint::focus(ui, &response, colors);
    let enabled = ui.is_enabled();
    response.widget_info(|| WidgetInfo::selected(Role::Tab, enabled, item.is_selected, item.label));
    response.on_hover_cursor(egui::CursorIcon::PointingHand)
}
