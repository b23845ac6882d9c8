//! Widgets for choosing: a row of options, entries of a drop-down list, and chips that are on or
//! off.

use std::{fmt::Debug, hash::Hash};

use egui::{ComboBox, Id, Response, Role, Sense, Stroke, StrokeKind, Ui, Vec2, WidgetInfo};

use super::{ToggleState, paint};
use crate::{
    theme::{
        self,
        icon::{self, Icon},
    },
    widgets::{layout, text},
};

/// A row of options. Returns the index of the one that was pressed.
///
/// `chosen` is `None` where the user has to decide: nothing is preselected then.
pub fn segmented(
    ui: &mut Ui,
    name: &str,
    options: &[&str],
    chosen: Option<usize>,
) -> Option<usize> {
    let colors = theme::colors(ui);
    let mut pressed = None;
    let frame = egui::Frame::new()
        .fill(colors.well)
        .corner_radius(egui::CornerRadius::same(theme::CORNER + 2))
        .inner_margin(egui::Margin::same(2));
    let mut in_order: Vec<(usize, &&str)> = options.iter().enumerate().collect();
    let is_reversed = ui.layout().prefer_right_to_left();
    if is_reversed {
        in_order.reverse();
    }
    let width = segmented_width(ui, options);
    let is_row_begun = ui.cursor().left() > ui.max_rect().left();
    if is_row_begun && ui.layout().main_wrap() && width > ui.available_size_before_wrap().x {
        ui.end_row();
    }
    let fits = is_reversed || width <= ui.available_width();
    let response = frame.show(ui, |ui| {
        ui.spacing_mut().interact_size.y = 24.0;
        ui.spacing_mut().item_spacing = Vec2::splat(2.0);
        let draw_segments = |ui: &mut Ui| {
            for (index, option) in in_order {
                if draw_segment(ui, option, chosen.map(|it| it == index)).clicked() {
                    pressed = Some(index);
                }
            }
        };
        // If there is too little room, the options are below each other.
        if fits { ui.horizontal(draw_segments) } else { ui.vertical(draw_segments) }
    });
    response.response.widget_info(|| WidgetInfo::labeled(Role::RadioGroup, true, name));
    pressed
}

/// Returns the width of a row of options.
pub fn segmented_width(ui: &Ui, options: &[&str]) -> f32 {
    options.iter().map(|it| segment_width(ui, it) + 2.0).sum::<f32>() + 4.0
}

fn segment_width(ui: &Ui, text: &str) -> f32 {
    let galley = paint::line(ui, text, egui::TextStyle::Small, f32::INFINITY);
    2.0f32.mul_add(theme::M, galley.size().x)
}

/// While none is chosen, all look like buttons.
fn draw_segment(ui: &mut Ui, text: &str, is_chosen: Option<bool>) -> Response {
    let colors = theme::colors(ui);
    let (on, is_raised) = (is_chosen == Some(true), is_chosen != Some(false));
    let galley = paint::line(ui, text, egui::TextStyle::Small, f32::INFINITY);
    let size = Vec2::new(galley.size().x + 2.0 * theme::M, 24.0);
    let (rect, response) = ui.allocate_exact_size(size, Sense::click());
    let ink = if is_raised { colors.ink } else { colors.muted };
    if is_raised {
        let stroke = Stroke::new(1.0, colors.edge);
        ui.painter().rect(rect, paint::corner(), colors.card, stroke, StrokeKind::Inside);
    } else if response.hovered() {
        ui.painter().rect_filled(rect, paint::corner(), colors.hover);
    }
    let at = egui::pos2(rect.center().x - galley.size().x / 2.0, rect.center().y);
    paint::start_at(ui.painter(), at, galley, ink);
    paint::focus(ui, &response, colors);
    let enabled = ui.is_enabled();
    response.widget_info(|| WidgetInfo::selected(Role::RadioButton, enabled, on, text));
    response.on_hover_cursor(egui::CursorIcon::PointingHand)
}

/// Returns the width of a [`flat_option`].
pub fn flat_option_width(ui: &Ui, text: &str) -> f32 {
    2.0f32.mul_add(theme::S, paint::line(ui, text, egui::TextStyle::Small, f32::INFINITY).size().x)
}

/// One of several options in the row of a table. It has no frame until it is chosen. Screen readers
/// say `name`.
pub fn flat_option(ui: &mut Ui, text: &str, name: &str, on: impl Into<ToggleState>) -> Response {
    let colors = theme::colors(ui);
    let is_on = on.into().is_on();
    let size = Vec2::new(flat_option_width(ui, text), 24.0);
    let (rect, response) = ui.allocate_exact_size(size, Sense::click());
    if is_on {
        let stroke = Stroke::new(1.0, colors.accent);
        ui.painter().rect(rect, paint::corner(), colors.selected.fill, stroke, StrokeKind::Inside);
    } else if response.hovered() {
        ui.painter().rect_filled(rect, paint::corner(), colors.hover);
    }
    let galley = paint::line(ui, text, egui::TextStyle::Small, f32::INFINITY);
    let ink = if is_on { colors.selected.ink } else { colors.muted };
    paint::start_at(ui.painter(), rect.left_center() + Vec2::X * theme::S, galley, ink);
    paint::focus(ui, &response, colors);
    let enabled = ui.is_enabled();
    response.widget_info(|| WidgetInfo::selected(Role::RadioButton, enabled, is_on, name));
    response.on_hover_cursor(egui::CursorIcon::PointingHand)
}

/// The egui pass in which an entry of a drop-down list was chosen with the keyboard. It is stored
/// in egui's memory under `Id::NULL`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct ChosenByKey(u64);

/// A drop-down list with the window's own arrow.
pub fn drop_down(id_salt: impl Hash + Debug) -> ComboBox<'static> {
    ComboBox::from_id_salt(id_salt).icon(|ui, rect, _, _| {
        paint::icon(ui.painter(), rect.center(), icon::CHEVRON_DOWN, 14.0, theme::colors(ui).muted);
    })
}

/// An entry of a drop-down list. Choosing it closes the list.
pub fn list_entry(ui: &mut Ui, on: impl Into<ToggleState>, text: &str) -> Response {
    let entry = ui.selectable_label(on.into().is_on(), text);
    if entry.clicked() {
        ui.close();
        if !ui.input(|it| it.pointer.any_click()) {
            let chosen = ChosenByKey(ui.ctx().cumulative_pass_nr());
            ui.data_mut(|it| it.insert_temp(Id::NULL, chosen));
        }
    }
    entry
}

/// A [`list_entry`] that sets `current` to `value`.
pub fn value_entry<T: PartialEq>(ui: &mut Ui, current: &mut T, value: T, text: &str) -> Response {
    let entry = list_entry(ui, *current == value, text);
    if entry.clicked() {
        *current = value;
    }
    entry
}

/// Sets the accessible name of a drop-down list in a form. The list keeps the focus after a choice
/// with the keyboard.
pub fn finish_form_list(ui: &Ui, list: Response, name: &str) {
    if is_chosen_by_key(ui) {
        list.request_focus();
    }
    list.accessible_name(name);
}

fn is_chosen_by_key(ui: &Ui) -> bool {
    let now = ChosenByKey(ui.ctx().cumulative_pass_nr());
    ui.data(|it| it.get_temp(Id::NULL)) == Some(now)
}

/// Returns the width of a [`chip`].
pub fn chip_width(ui: &Ui, icon: Option<Icon>, text: &str, key: &str) -> f32 {
    let text_width = paint::line(ui, text, egui::TextStyle::Small, f32::INFINITY).size().x;
    let icon_width = if icon.is_some() { 20.0 } else { 0.0 };
    let key_width = if key.is_empty() {
        0.0
    } else {
        paint::line(ui, key, theme::caption(), f32::INFINITY).size().x + theme::S
    };
    2.0f32.mul_add(10.0, icon_width + text_width + key_width)
}

/// A small button that is on or off, such as a filter or “don’t know”. `key` names its keyboard
/// shortcut.
pub fn chip(
    ui: &mut Ui,
    icon: Option<Icon>,
    text: &str,
    key: &str,
    on: impl Into<ToggleState>,
) -> Response {
    let colors = theme::colors(ui);
    let on = on.into().is_on();
    let galley = paint::line(ui, text, egui::TextStyle::Small, f32::INFINITY);
    let key_galley = paint::line(ui, key, theme::caption(), f32::INFINITY);
    let icon_width = if icon.is_some() { 20.0 } else { 0.0 };
    let width = chip_width(ui, icon, text, key);
    let (rect, response) = ui.allocate_exact_size(Vec2::new(width, 26.0), Sense::click());
    let (fill, edge, ink) = match (on, response.hovered()) {
        (true, _) => (colors.selected.fill, colors.accent, colors.selected.ink),
        (false, true) => (colors.hover, colors.edge, colors.ink),
        (false, false) => (colors.card, colors.edge, colors.ink),
    };
    let painter = ui.painter();
    painter.rect(rect, 13.0, fill, Stroke::new(1.0, edge), StrokeKind::Inside);
    let mut at = egui::pos2(rect.left() + 10.0, rect.center().y);
    if let Some(icon) = icon {
        paint::icon(painter, at + Vec2::new(7.0, 0.0), icon, 14.0, ink);
        at.x += icon_width;
    }
    let text_width = galley.size().x;
    paint::start_at(painter, at, galley, ink);
    at.x += text_width + theme::S;
    paint::start_at(painter, at, key_galley, colors.muted);
    paint::focus(ui, &response, colors);
    let enabled = ui.is_enabled();
    response.widget_info(|| WidgetInfo::selected(Role::Button, enabled, on, text));
    response.on_hover_cursor(egui::CursorIcon::PointingHand)
}

/// A [`segmented`] row of values with their labels, which sets `current`. Returns whether one was
/// pressed.
pub fn one_of<'a, T: PartialEq>(
    ui: &mut Ui,
    name: &str,
    current: &mut T,
    options: impl IntoIterator<Item = (T, &'a str)>,
) -> bool {
    let (values, labels): (Vec<T>, Vec<&str>) = options.into_iter().unzip();
    let pressed = segmented(ui, name, &labels, values.iter().position(|it| it == current));
    pressed.and_then(|it| values.into_iter().nth(it)).map(|it| *current = it).is_some()
}

/// The value that a [`select`] sets, and the text that stands for it.
#[derive(Debug)]
#[expect(missing_docs, reason = "the names say it")]
pub struct Selection<'a, T> {
    pub value: &'a mut T,
    pub shown: &'a str,
}

/// A label beside a drop-down list of `options`. Returns whether the user chose another value.
pub fn row<T: PartialEq + Clone>(
    ui: &mut Ui,
    label: &str,
    value: &mut T,
    options: impl IntoIterator<Item = (T, String)>,
) -> bool {
    let before: T = value.clone();
    let options: Vec<(T, String)> = options.into_iter().collect();
    let shown = options
        .iter()
        .find(|(option, _)| *option == before)
        .map_or("", |(_, label)| label.as_str());
    let width = ui.available_width();
    super::table::cells(ui, &[width * 0.4, width * 0.6], |ui, nth| match nth {
        0 => drop(text::body(ui, label)),
        _ => select(ui, label, width, Selection { value, shown }, || options.clone()),
    });
    *value != before
}

/// A drop-down list in a form, `width` wide. `options` is called only while it is open.
pub fn select<T: PartialEq, I: IntoIterator<Item = (T, String)>>(
    ui: &mut Ui,
    name: &str,
    width: f32,
    selection: Selection<'_, T>,
    options: impl FnOnce() -> I,
) {
    let list = drop_down(name).width(width.min(ui.available_width())).truncate().height(320.0);
    let Selection { value: current, shown } = selection;
    let list = list.selected_text(shown).show_ui(ui, |ui| {
        for (value, label) in options() {
            value_entry(ui, current, value, &label);
        }
    });
    finish_form_list(ui, list.response, name);
}

/// One of several options, with `lines` below each other. Returns whether it was pressed.
pub fn radio(
    ui: &mut Ui,
    name: &str,
    on: impl Into<ToggleState>,
    lines: impl FnOnce(&mut Ui),
) -> bool {
    let on = on.into();
    let row = layout::row_button(ui, name, on, |ui| {
        text::icon(ui, if on.is_on() { icon::CIRCLE_DOT } else { icon::CIRCLE });
        layout::stack(ui, 2.0, lines);
    });
    row.clicked()
}

/// A [`radio`] with a title and a line about it.
pub fn option(ui: &mut Ui, title: &str, about: &str, on: impl Into<ToggleState>) -> bool {
    radio(ui, &format!("{title}: {about}"), on, |ui| {
        text::strong(ui, title);
        text::small(ui, about);
    })
}

/// A switch with an icon, a title and `lines` below it. Returns whether it was pressed. `why_not`
/// disables it.
pub fn switch_row(ui: &mut Ui, head: &SwitchHead<'_>, lines: impl FnOnce(&mut Ui)) -> bool {
    let colors = theme::colors(ui);
    let size = Vec2::new(40.0, 24.0);
    let row = ui.horizontal_top(|ui| {
        text::icon_in(ui, head.icon, 18.0, if head.is_on { colors.accent } else { colors.muted });
        let title = ui.vertical(|ui| {
            ui.set_width((ui.available_width() - size.x - ui.spacing().item_spacing.x).max(0.0));
            ui.spacing_mut().item_spacing.y = 2.0;
            let title = text::strong(ui, head.title);
            lines(ui);
            title.id
        });
        if head.why_not.is_some() {
            ui.disable();
        }
        let (rect, response) = ui.allocate_exact_size(size, Sense::click());
        let (fill, shift) = if head.is_on { (colors.accent, 8.0) } else { (colors.muted, -8.0) };
        ui.painter().rect_filled(rect, size.y / 2.0, fill);
        ui.painter().circle_filled(rect.center() + Vec2::new(shift, 0.0), 9.0, colors.card);
        paint::focus(ui, &response, colors);
        response.widget_info(|| {
            WidgetInfo::selected(Role::CheckBox, ui.is_enabled(), head.is_on, head.title)
        });
        response.labelled_by(title.inner).on_hover_cursor(egui::CursorIcon::PointingHand)
    });
    row.inner.on_disabled_hover_text(head.why_not.unwrap_or_default()).clicked()
}

/// The first line of a [`switch_row`].
#[derive(Debug)]
pub struct SwitchHead<'a> {
    pub icon: Icon,
    pub title: &'a str,
    pub is_on: bool,
    pub why_not: Option<&'a str>,
}

/// An [`option`] in a frame of its own, for the one decision that a dialog asks for.
pub fn option_card(ui: &mut Ui, title: &str, about: &str, on: impl Into<ToggleState>) -> bool {
    let colors = theme::colors(ui);
    let is_on = on.into().is_on();
    let builder = egui::UiBuilder::new().id_salt(title).sense(Sense::click());
    let card = ui.scope_builder(builder, |ui| {
        text::let_clicks_through(ui);
        let fill = match (is_on, ui.response().hovered()) {
            (true, _) => theme::faded(colors.selected.fill, 0.5),
            (false, true) => colors.hover,
            (false, false) => colors.card,
        };
        let margin = egui::Margin { left: 44, right: 12, top: 12, bottom: 12 };
        egui::Frame::new().fill(fill).corner_radius(theme::CORNER_CARD).inner_margin(margin).show(
            ui,
            |ui| {
                ui.set_width(ui.available_width());
                ui.spacing_mut().item_spacing.y = 2.0;
                text::strong(ui, title);
                text::small(ui, about);
            },
        );
    });
    let response = card.response;
    let painter = ui.painter();
    let (edge, dot) = if is_on {
        (Stroke::new(2.0, colors.accent), Stroke::new(5.0, colors.accent))
    } else {
        (Stroke::new(1.0, colors.line), Stroke::new(1.0, colors.edge))
    };
    painter.rect_stroke(response.rect, theme::CORNER_CARD, edge, StrokeKind::Inside);
    painter.circle(response.rect.min + Vec2::new(23.0, 21.0), 9.0 - dot.width, colors.card, dot);
    paint::focus(ui, &response, colors);
    let name = format!("{title}: {about}");
    response.widget_info(|| WidgetInfo::selected(Role::RadioButton, ui.is_enabled(), is_on, &name));
    response.on_hover_cursor(egui::CursorIcon::PointingHand).clicked()
}
