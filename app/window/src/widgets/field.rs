//! Text fields and checkboxes with their labels.

use std::collections::BTreeSet;

use egui::{
    Color32, Id, Margin, Response, TextEdit, TextStyle, Ui, text::CCursorRange,
    text_edit::TextEditState,
};
use muster_core::text::i18n::tr;

use super::{
    ToggleState, feedback, form, text,
    text_edit::{self, FieldKind},
};
use crate::theme;

/// Most characters in a field of several lines.
const MAX_CHARS: usize = 20_000;
/// The same for pasted text. The text of an invitation's file includes its framework.
const MAX_PASTED: usize = 1_000_000;

/// A field of one line.
pub fn field(ui: &mut Ui, label: &str, hint: &str, value: &mut String) -> Response {
    add_line(ui, FieldKind::Line, label, hint, value)
}

/// A field of one line for a secret: its characters are hidden.
pub fn secret(ui: &mut Ui, label: &str, hint: &str, value: &mut String) -> Response {
    add_line(ui, FieldKind::Secret, label, hint, value)
}

fn add_line(ui: &mut Ui, kind: FieldKind, label: &str, hint: &str, value: &mut String) -> Response {
    labelled(ui, label, |ui| {
        let width = ui.available_width();
        add_to_form(ui, label, |ui, id| {
            text_edit::add(ui, kind, text::hint(ui, hint), value, |it| {
                wide(it, width).id(id).char_limit(2000)
            })
        })
    })
}

/// A field of several lines.
pub fn area(ui: &mut Ui, label: &str, hint: &str, rows: usize, value: &mut String) -> Response {
    labelled(ui, label, |ui| bare_area(ui, label, hint, rows, value))
}

/// An [`area`] whose `label` the caller draws and links to it.
pub fn bare_area(
    ui: &mut Ui,
    label: &str,
    hint: &str,
    rows: usize,
    value: &mut String,
) -> Response {
    let width = ui.available_width();
    let response = add_to_form(ui, label, |ui, id| {
        text_edit::add(ui, FieldKind::Lines, text::hint(ui, hint), value, |it| {
            wide(it, width).id(id).char_limit(MAX_CHARS).desired_rows(rows)
        })
    });
    if value.len() >= MAX_CHARS && value.chars().count() >= MAX_CHARS {
        feedback::warning_card(ui, tr!("widgets-field-full"), tr!("widgets-field-full-remedy"));
    }
    response
}

/// A field of several lines for a list or pasted text. Enter submits the form instead of beginning
/// a line.
pub fn pasted(ui: &mut Ui, label: &str, hint: &str, rows: usize, value: &mut String) -> Response {
    labelled(ui, label, |ui| {
        let width = ui.available_width();
        let response = add_to_form(ui, label, |ui, id| {
            text_edit::add(ui, FieldKind::Lines, text::hint(ui, hint), value, |it| {
                wide(it, width).id(id).char_limit(MAX_PASTED).desired_rows(rows).return_key(None)
            })
        });
        form::track_plain_enter(ui, &response);
        response
    })
}

fn wide(edit: TextEdit<'_>, width: f32) -> TextEdit<'_> {
    edit.margin(Margin::symmetric(10, 7)).desired_width(width)
}

/// Adds a field to the form.
///
/// Its id depends only on its label, so that it keeps the focus if something appears above it.
fn add_to_form(ui: &mut Ui, label: &str, add: impl FnOnce(&mut Ui, Id) -> Response) -> Response {
    let id = ui.make_persistent_id(label);
    if form::takes_focus(ui) {
        ui.memory_mut(|it| it.request_focus(id));
    }
    let response = add(ui, id);
    form::track_field(ui, &response);
    response
}

/// A short field in a line of text, part of a form. Screen readers say `name`.
///
/// Its text is selected when it gets the focus by a key, so that typing replaces it.
pub fn short(ui: &mut Ui, name: &str, hint: &str, width: f32, value: &mut String) -> Response {
    if form::is_next_focused(ui) {
        let id = ui.make_persistent_id(name);
        let mut state = TextEditState::load(ui.ctx(), id).unwrap_or_default();
        state.cursor.set_char_range(Some(CCursorRange::select_all_str(value)));
        state.store(ui.ctx(), id);
    }
    let field = add_to_form(ui, name, |ui, id| {
        text_edit::add(ui, FieldKind::Line, text::hint(ui, hint), value, |it| {
            it.id(id).char_limit(2000).margin(Margin::symmetric(10, 5)).desired_width(width)
        })
    });
    field.accessible_name(name)
}

/// A field of a form that looks like text in `style` until it is pointed at. Screen readers say
/// `name`.
pub fn inline(
    ui: &mut Ui,
    name: &str,
    hint: &str,
    style: TextStyle,
    value: &mut String,
) -> Response {
    let colors = theme::colors(ui);
    let ink = if style == TextStyle::Small { colors.muted } else { colors.ink };
    let hint = text::hint(ui, hint).text_style(style.clone());
    let width = ui.available_width();
    let field = ui.scope(|ui| {
        ui.spacing_mut().interact_size.y = 0.0;
        ui.visuals_mut().widgets.inactive.bg_stroke.color = Color32::TRANSPARENT;
        add_to_form(ui, name, |ui, id| {
            text_edit::add(ui, FieldKind::Line, hint, value, |edit| {
                let edit = edit.font(style).text_color(ink).background_color(Color32::TRANSPARENT);
                edit.id(id).char_limit(2000).margin(Margin::symmetric(4, 1)).desired_width(width)
            })
        })
    });
    field.inner.accessible_name(name)
}

/// A field of one line without a visible label, outside of forms. Screen readers say `name`.
pub fn bare(ui: &mut Ui, name: &str, hint: &str, width: f32, value: &mut String) -> Response {
    let field = text_edit::add(ui, FieldKind::Line, text::hint(ui, hint), value, |it| {
        it.margin(Margin::symmetric(10, 5)).desired_width(width).char_limit(2000)
    });
    field.accessible_name(name)
}

/// A widget with a label above it.
pub fn labelled(ui: &mut Ui, label: &str, add: impl FnOnce(&mut Ui) -> Response) -> Response {
    ui.vertical(|ui| {
        ui.spacing_mut().item_spacing.y = theme::XS;
        let name = text::caption(ui, label);
        add(ui).labelled_by(name.id)
    })
    .inner
}

/// A checkbox. Returns the new value if it was changed.
pub fn tick(ui: &mut Ui, label: &str, value: impl Into<ToggleState>) -> Option<bool> {
    let mut is_on = value.into().is_on();
    let response = bare_tick(ui, &mut is_on, label);
    response.changed().then_some(is_on)
}

/// A checkbox that sets `is_on` itself. Without a label, the caller has to set its accessible name.
pub fn bare_tick(ui: &mut Ui, is_on: &mut bool, label: &str) -> Response {
    ui.scope(|ui| {
        let styles = &mut ui.visuals_mut().widgets;
        for style in [&mut styles.inactive, &mut styles.hovered, &mut styles.active] {
            style.bg_fill = style.weak_bg_fill;
        }
        if label.is_empty() {
            // The widget is no wider than the box, so that it is centred under the heading of its
            // column.
            ui.spacing_mut().interact_size.y = ui.spacing().icon_width;
            ui.add(egui::Checkbox::without_text(is_on))
        } else {
            ui.checkbox(is_on, label)
        }
    })
    .inner
}

/// A checkbox that says whether `item` is in `set`.
pub fn tick_in<T: Ord>(ui: &mut Ui, label: &str, set: &mut BTreeSet<T>, item: T) {
    if tick(ui, label, set.contains(&item)).is_some() && !set.remove(&item) {
        set.insert(item);
    }
}
