//! A field that filters the list below it by words.

use egui::{Id, Key, Margin, Response, TextEdit, Ui};
use muster_core::text::i18n::tr;

use super::{focus, text};

/// Returns the id of the field, so that a command can focus it. A page has at most one.
pub fn id() -> Id {
    Id::unique("list filter")
}

/// Draws the field, `width` wide. `keys` names the shortcut that leads to it. Escape clears it.
pub fn field(ui: &mut Ui, width: f32, keys: &str, query: &mut String) -> Response {
    let edit = TextEdit::singleline(query)
        .id(id())
        .hint_text(text::hint(ui, &tr!("widgets-filter-hint", keys = keys)))
        .margin(Margin::symmetric(10, 5))
        .desired_width(width)
        .char_limit(200);
    let response = focus::track_typing(ui.add(edit), query).accessible_name(tr!("widgets-filter"));
    if response.lost_focus() && ui.input(|it| it.key_pressed(Key::Escape)) {
        query.clear();
    }
    response
}
