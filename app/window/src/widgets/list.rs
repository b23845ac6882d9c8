//! Entries of lists, and lists that show only their beginning until the user asks for more.

use egui::{Response, Ui};
use muster_core::text::i18n::tr;

use super::{Button, layout, text};
use crate::theme::icon::Icon;

/// An entry that acts as a button: an icon, and `lines` beside it. `name` describes the action.
pub fn entry(ui: &mut Ui, name: &str, icon: Icon, lines: impl FnOnce(&mut Ui)) -> Response {
    layout::row_button(ui, name, false, |ui| {
        text::icon(ui, icon);
        layout::stack(ui, 0.0, lines);
    })
}

/// Draws the first `max` of `items`, and a button that shows the others. `name` tells the lists of
/// a page apart.
pub fn shortened<T>(
    ui: &mut Ui,
    name: &str,
    items: &[T],
    max: usize,
    mut draw: impl FnMut(&mut Ui, &T),
) {
    let id = ui.make_persistent_id(name);
    let shows_all: bool = ui.data(|it| it.get_temp(id)).unwrap_or_default();
    for (index, item) in items.iter().take(if shows_all { items.len() } else { max }).enumerate() {
        ui.push_id((name, index), |ui| draw(ui, item));
    }
    if items.len() > max {
        let more = tr!("widgets-more", n = items.len() - max);
        let label = if shows_all { tr!("widgets-fewer") } else { &more };
        if Button::ghost(label).name(&format!("{label}: {name}")).ui(ui).clicked() {
            ui.data_mut(|it| it.insert_temp(id, !shows_all));
        }
    }
}
