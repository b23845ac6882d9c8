//! Values of a table that are changed where they stand.

use egui::{
    Align, Color32, CursorIcon, Margin, Response, Role, Sense, Stroke, StrokeKind, TextEdit,
    TextStyle, Ui, Vec2, WidgetInfo, text::CCursorRange, text_edit::TextEditState,
};

use super::{ToggleState, focus, paint, text};
use crate::theme::{self, ColorPair, icon};

/// Room between a value and the edge of its cell.
pub const PADDING: i8 = 6;

/// A value that looks like text and acts as a button. It shares its id with the [`editor`] that replaces it, and so
/// keeps the focus.
pub fn value(ui: &mut Ui, name: &str, shown: &str, ink: Color32) -> Response {
    let (colors, padding) = (theme::colors(ui), f32::from(PADDING));
    let galley =
        paint::lines(ui, shown, TextStyle::Body, padding.mul_add(-2.0, ui.available_width()));
    let height = (galley.size().y + theme::S).max(theme::ROW);
    let (_, rect) = ui.allocate_space(Vec2::new(ui.available_width(), height));
    let response = ui.interact(rect, ui.make_persistent_id("cell"), Sense::click());
    if response.hovered() {
        ui.painter().rect_filled(rect, paint::corner(), colors.hover);
    }
    let is_at_right = ui.layout().horizontal_align() == Align::Max;
    let indent = if is_at_right { rect.width() - padding - galley.size().x } else { padding };
    paint::start_at(ui.painter(), rect.left_center() + Vec2::X * indent, galley, ink);
    paint::focus(ui, &response, colors);
    response.widget_info(|| WidgetInfo::labeled(Role::Button, ui.is_enabled(), name));
    ui.ctx().accesskit_node_builder(response.id, |it| it.set_value(shown));
    response.on_hover_cursor(CursorIcon::PointingHand)
}

/// Returns whether text is typed while this cell has the focus. A space only presses its [`value`].
pub fn is_typed_into(ui: &Ui) -> bool {
    let id = ui.make_persistent_id("cell");
    let is_text = |it: &egui::Event| matches!(it, egui::Event::Text(text) if text != " ");
    ui.memory(|it| it.has_focus(id)) && ui.input(|it| it.events.iter().any(is_text))
}

/// Focuses this cell, and hands it text that was typed before it appeared.
pub fn type_into(ui: &Ui, typed: String) {
    let id = ui.make_persistent_id("cell");
    ui.memory_mut(|it| it.request_focus(id));
    if !typed.is_empty() {
        ui.input_mut(|it| it.events.push(egui::Event::Text(typed)));
    }
}

/// Focuses the [`editor`] of this cell, and selects its text.
pub fn focus_editor(ui: &Ui, typed: &str) {
    let (id, mut state) = (ui.make_persistent_id("cell"), TextEditState::default());
    state.cursor.set_char_range(Some(CCursorRange::select_all_str(typed)));
    state.store(ui.ctx(), id);
    ui.memory_mut(|it| it.request_focus(id));
}

/// The field in which a [`value`] is changed.
pub fn editor(ui: &mut Ui, name: &str, hint: &str, typed: &mut String) -> Response {
    let edit = TextEdit::singleline(typed)
        .id(ui.make_persistent_id("cell"))
        .hint_text(text::hint(ui, hint))
        .margin(Margin::symmetric(PADDING, 5))
        .desired_width(ui.available_width());
    focus::track_typing(ui.add(edit), typed).accessible_name(name)
}

/// A checkbox at the beginning of a row.
pub fn tick(ui: &mut Ui, name: &str, on: impl Into<ToggleState>) -> Response {
    let (colors, is_on) = (theme::colors(ui), on.into().is_on());
    let (rect, response) = ui.allocate_exact_size(Vec2::splat(theme::ROW), Sense::click());
    let edge = if is_on || response.hovered() { colors.accent } else { colors.edge };
    let fill = if is_on { colors.accent } else { colors.card };
    ui.painter().rect(rect.shrink(5.0), 4.0, fill, Stroke::new(1.0, edge), StrokeKind::Inside);
    if is_on {
        paint::icon(ui.painter(), rect.center(), icon::CHECK, 14.0, colors.on_accent);
    }
    paint::ring(ui, &response, rect.shrink(5.0), colors);
    response.widget_info(|| WidgetInfo::selected(Role::CheckBox, ui.is_enabled(), is_on, name));
    response.on_hover_cursor(CursorIcon::PointingHand)
}

/// A coloured word. With a `menu`, it is a button of that name, with an arrow.
pub fn pill(ui: &mut Ui, shown: &str, pair: ColorPair, menu: Option<&str>) -> Response {
    let galley = paint::line(ui, shown, TextStyle::Small, f32::INFINITY);
    let (padding, sense) =
        if menu.is_some() { (36.0, Sense::click()) } else { (18.0, Sense::hover()) };
    let (rect, response) =
        ui.allocate_exact_size(Vec2::new(galley.size().x + padding, 20.0), sense);
    ui.painter().rect_filled(rect, 10.0, pair.fill);
    paint::start_at(ui.painter(), rect.left_center() + Vec2::X * 9.0, galley, pair.ink);
    let Some(name) = menu else {
        response.widget_info(|| WidgetInfo::labeled(Role::Label, true, shown));
        return response;
    };
    paint::icon(
        ui.painter(),
        rect.right_center() - Vec2::X * 15.0,
        icon::CHEVRON_DOWN,
        13.0,
        pair.ink,
    );
    paint::focus(ui, &response, theme::colors(ui));
    response.widget_info(|| WidgetInfo::labeled(Role::ComboBox, ui.is_enabled(), name));
    ui.ctx().accesskit_node_builder(response.id, |it| it.set_value(shown));
    response.on_hover_cursor(CursorIcon::PointingHand)
}
