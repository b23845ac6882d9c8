//! Menus that open from a row of a table or from a page's header.

use egui::{
    Popup, PopupCloseBehavior, Response, Role, ScrollArea, Sense, TextStyle, Ui, Vec2, WidgetInfo,
};

use super::paint;
use crate::theme::{self, icon};

/// Size of the arrow behind a value, in points.
const ARROW_SIZE: f32 = 13.0;

/// A value that looks like text, with an arrow that offers to change it. Screen readers say `name`
/// and the value.
pub fn value_button(ui: &mut Ui, name: &str, value: &str) -> Response {
    let colors = theme::colors(ui);
    let room = ui.available_width() - ARROW_SIZE - theme::XS;
    let galley = paint::line(ui, value, TextStyle::Body, room.max(40.0));
    let is_cut = galley.elided;
    let size = Vec2::new(galley.size().x + theme::XS + ARROW_SIZE, theme::ROW);
    let (rect, response) = ui.allocate_exact_size(size, Sense::click());
    if response.hovered() {
        ui.painter().rect_filled(rect.expand2(Vec2::X * theme::XS), paint::corner(), colors.hover);
    }
    paint::start_at(ui.painter(), rect.left_center(), galley, colors.ink);
    let center = rect.right_center() - Vec2::X * ARROW_SIZE / 2.0;
    paint::icon(ui.painter(), center, icon::CHEVRON_DOWN, ARROW_SIZE, colors.muted);
    paint::focus(ui, &response, colors);
    let enabled = ui.is_enabled();
    response.widget_info(|| WidgetInfo::labeled(Role::ComboBox, enabled, name));
    ui.ctx().accesskit_node_builder(response.id, |it| it.set_value(value));
    let response = response.on_hover_cursor(egui::CursorIcon::PointingHand);
    if is_cut { response.on_hover_text(value) } else { response }
}

/// Draws the menu of `button` while it is open. It stays open until an entry closes it, or the user
/// clicks beside it.
pub fn show(button: &Response, content: impl FnOnce(&mut Ui)) {
    Popup::menu(button).close_behavior(PopupCloseBehavior::CloseOnClickOutside).show(|ui| {
        ui.style_mut().wrap_mode = Some(egui::TextWrapMode::Extend);
        ui.spacing_mut().item_spacing.y = 2.0;
        ui.spacing_mut().button_padding = Vec2::new(theme::S, theme::XS);
        let height = ui.ctx().content_rect().height() / 2.0;
        ScrollArea::vertical().max_height(height).show(ui, content);
    });
}
