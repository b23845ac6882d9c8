//! A field that filters the list below it by words.

use egui::{Id, Key, Margin, Response, Ui};
use muster_core::text::i18n::tr;

use super::{
    text,
    text_edit::{self, FieldKind},
};

/// Returns the id of the field, so that a command can focus it. A page has at most one.
pub fn id() -> Id {
    Id::unique("list filter")
}

/// Draws the field, `width` wide. `keys` names the shortcut that leads to it. Escape clears it.
pub fn field(ui: &mut Ui, width: f32, keys: &str, query: &mut String) -> Response {
    let hint = text::hint(ui, &tr!("widgets-filter-hint", keys = keys));
    let field = text_edit::add(ui, FieldKind::Line, hint, query, |it| {
        it.id(id()).margin(Margin::symmetric(10, 5)).desired_width(width).char_limit(200)
    });
    let response = field.accessible_name(tr!("widgets-filter"));
    if response.lost_focus() && ui.input(|it| it.key_pressed(Key::Escape)) {
        query.clear();
    }
    response
}
