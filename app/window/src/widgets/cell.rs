//! Values of a table that are changed where they stand.

use egui::{
    Align, Color32, CursorIcon, Margin, Popup, PopupCloseBehavior, Response, Role, Sense, Stroke,
    StrokeKind, TextStyle, Ui, Vec2, WidgetInfo, text::CCursorRange, text_edit::TextEditState,
};

use super::{
    ToggleState, paint, text,
    text_edit::{self, FieldKind},
};
use crate::theme::{self, ColorPair, icon};

/// Room between a value and the edge of its cell.
pub const PADDING: i8 = 6;

/// Height of a cell with one line.
const HEIGHT: f32 = 24.0;

/// A value that looks like text and acts as a button. It shares its id with the [`editor`] that
/// replaces it, and so keeps the focus.
pub fn value(ui: &mut Ui, name: &str, shown: &str, ink: Color32) -> Response {
    let colors = theme::colors(ui);
    let padding = f32::from(PADDING);
    let style = ui.style().override_text_style.clone().unwrap_or(TextStyle::Body);
    let galley = paint::lines(ui, shown, style, padding.mul_add(-2.0, ui.available_width()));
    let height = (galley.size().y + theme::XS).max(HEIGHT);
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

/// Returns the width that a [`value`] needs to show `words` on one line.
pub fn width_of(ui: &Ui, words: &str, style: TextStyle) -> f32 {
    paint::line(ui, words, style, f32::INFINITY).size().x + theme::L
}

/// Returns whether this cell has the focus.
pub fn has_focus(ui: &Ui) -> bool {
    let id = ui.make_persistent_id("cell");
    ui.memory(|it| it.has_focus(id))
}

/// Returns whether text is typed while this cell has the focus. A space only presses its [`value`].
pub fn is_typed_into(ui: &Ui) -> bool {
    has_focus(ui) && has_typed_text(ui)
}

/// Returns whether text other than a space is typed in this frame.
pub fn has_typed_text(ui: &Ui) -> bool {
    let is_text = |it: &egui::Event| matches!(it, egui::Event::Text(text) if text != " ");
    ui.input(|it| it.events.iter().any(is_text))
}

/// Returns the id that egui gives to the menu of this cell's [`value`].
pub fn menu_id(ui: &Ui) -> egui::Id {
    // Not translated: an id.
    ui.make_persistent_id("cell").with("popup")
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
    let id = ui.make_persistent_id("cell");
    let mut state = TextEditState::default();
    state.cursor.set_char_range(Some(CCursorRange::select_all_str(typed)));
    state.store(ui.ctx(), id);
    ui.memory_mut(|it| it.request_focus(id));
}

/// The field in which a [`value`] is changed.
pub fn editor(ui: &mut Ui, name: &str, hint: &str, typed: &mut String) -> Response {
    add_field(ui, FieldKind::Line, hint, typed).accessible_name(name)
}

/// An [`editor`] whose text wraps. Enter leaves it, and Shift+Enter begins a new line.
pub fn paragraph_editor(ui: &mut Ui, name: &str, hint: &str, typed: &mut String) -> Response {
    let field = add_field(ui, FieldKind::Lines, hint, typed);
    if field.has_focus() && ui.input(|it| it.key_pressed(egui::Key::Enter) && !it.modifiers.shift) {
        field.surrender_focus();
    }
    field.accessible_name(name)
}

fn add_field(ui: &mut Ui, kind: FieldKind, hint: &str, typed: &mut String) -> Response {
    let id = ui.make_persistent_id("cell");
    let width = ui.available_width();
    let new_line = egui::KeyboardShortcut::new(egui::Modifiers::SHIFT, egui::Key::Enter);
    text_edit::add(ui, kind, text::hint(ui, hint), typed, |edit| {
        let edit = edit.id(id).margin(Margin::symmetric(PADDING, 3)).desired_width(width);
        if kind == FieldKind::Lines { edit.desired_rows(1).return_key(new_line) } else { edit }
    })
}

/// A checkbox at the beginning of a row.
pub fn tick(ui: &mut Ui, name: &str, on: impl Into<ToggleState>) -> Response {
    let colors = theme::colors(ui);
    let is_on = on.into().is_on();
    let (rect, response) = ui.allocate_exact_size(Vec2::new(theme::ROW, HEIGHT), Sense::click());
    let square = egui::Rect::from_center_size(rect.center(), Vec2::splat(18.0));
    let edge = if is_on || response.hovered() { colors.accent } else { colors.edge };
    let fill = if is_on { colors.accent } else { colors.card };
    ui.painter().rect(square, 4.0, fill, Stroke::new(1.0, edge), StrokeKind::Inside);
    if is_on {
        paint::icon(ui.painter(), rect.center(), icon::CHECK, 14.0, colors.on_accent);
    }
    paint::ring(ui, &response, square, colors);
    response.widget_info(|| WidgetInfo::selected(Role::CheckBox, ui.is_enabled(), is_on, name));
    response.on_hover_cursor(CursorIcon::PointingHand)
}

/// A coloured word. With a `menu`, it is a button of that name.
pub fn pill(ui: &mut Ui, shown: &str, pair: ColorPair, menu: Option<&str>) -> Response {
    let galley = paint::line(ui, shown, TextStyle::Small, f32::INFINITY);
    let sense = if menu.is_some() { Sense::click() } else { Sense::hover() };
    let (rect, response) = ui.allocate_exact_size(Vec2::new(galley.size().x + 18.0, 20.0), sense);
    ui.painter().rect_filled(rect, 10.0, pair.fill);
    paint::start_at(ui.painter(), rect.left_center() + Vec2::X * 9.0, galley, pair.ink);
    let Some(name) = menu else {
        response.widget_info(|| WidgetInfo::labeled(Role::Label, true, shown));
        return response;
    };
    paint::focus(ui, &response, theme::colors(ui));
    response.widget_info(|| WidgetInfo::labeled(Role::ComboBox, ui.is_enabled(), name));
    ui.ctx().accesskit_node_builder(response.id, |it| it.set_value(shown));
    response.on_hover_cursor(CursorIcon::PointingHand)
}

/// Draws choices below the editor `field`, which keeps the focus while the user clicks among them.
pub fn choices<R>(field: &Response, content: impl FnOnce(&mut Ui) -> R) -> Option<R> {
    // Not translated: an id.
    let id = field.id.with("choices");
    let popup = Popup::from_response(field)
        .id(id)
        .sense(Sense::CLICK)
        .gap(theme::XS)
        .close_behavior(PopupCloseBehavior::IgnoreClicks);
    let shown = popup.show(|ui| {
        ui.spacing_mut().item_spacing = Vec2::ZERO;
        ui.spacing_mut().interact_size.y = HEIGHT;
        text::let_clicks_through(ui);
        content(ui)
    })?;
    let pointer = field.ctx.input(|it| {
        it.pointer.interact_pos().filter(|_| it.pointer.any_pressed() || it.pointer.any_released())
    });
    if pointer.is_some_and(|it| shown.response.rect.contains(it)) {
        field.request_focus();
    }
    Some(shown.inner)
}

/// The content of a [`choice`].
#[derive(Debug, Clone, Copy)]
pub enum ChoiceLabel<'a> {
    Line(&'a str),
    /// A short text in the middle, in this colour.
    Centred(&'a str, Color32),
    Icon(icon::Icon),
}

/// One of the [`choices`], called `name`. The keyboard chooses from within the editor, so Tab
/// passes it by.
pub fn choice(
    ui: &mut Ui,
    name: &str,
    label: ChoiceLabel<'_>,
    width: f32,
    on: impl Into<ToggleState>,
) -> Response {
    let colors = theme::colors(ui);
    let is_on = on.into().is_on();
    let (rect, response) = ui.allocate_exact_size(Vec2::new(width, theme::ROW), Sense::CLICK);
    if is_on || response.hovered() {
        let fill = if is_on { colors.accent } else { colors.hover };
        ui.painter().rect_filled(rect, paint::corner(), fill);
    }
    let ink = |usual| if is_on { colors.on_accent } else { usual };
    match label {
        ChoiceLabel::Line(words) => {
            let galley = paint::line(ui, words, TextStyle::Body, width - theme::L);
            let start = rect.left_center() + Vec2::X * theme::S;
            paint::start_at(ui.painter(), start, galley, ink(colors.ink));
        }
        ChoiceLabel::Centred(words, usual) => {
            let font = TextStyle::Small.resolve(ui.style());
            paint::centred(ui.painter(), rect.center(), words, font, ink(usual));
        }
        ChoiceLabel::Icon(icon) => paint::icon(ui.painter(), rect.center(), icon, 16.0, colors.ink),
    }
    response.widget_info(|| WidgetInfo::selected(Role::Button, true, is_on, name));
    response.on_hover_cursor(CursorIcon::PointingHand)
}
