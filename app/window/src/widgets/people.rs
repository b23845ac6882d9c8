//! People as circles with initials, and as rows.

use egui::{Align, Color32, Layout, Response, Role, Sense, Stroke, Ui, Vec2, WidgetInfo};

use super::{paint, text};
use crate::theme;

/// One person as the window shows them.
#[derive(Debug, Clone, Copy)]
pub struct PersonBadge<'a> {
    pub name: &'a str,
    /// Number of the member in the order of joining; it decides the colour.
    pub seniority: usize,
}

/// Returns up to two initials of `name`.
pub fn initials(name: &str) -> String {
    let named = name.split_whitespace().filter(|it| !it.starts_with('('));
    let mut words = named.filter_map(|it| it.chars().find(|c| c.is_alphanumeric()));
    let first = words.next();
    let last = words.next_back();
    first.into_iter().chain(last).flat_map(char::to_uppercase).collect()
}

/// A row about one person: the circle, the name with `subtitle` below it, and the widgets `at_right`.
pub fn row(ui: &mut Ui, person: PersonBadge<'_>, subtitle: &str, at_right: impl FnOnce(&mut Ui)) {
    ui.horizontal(|ui| {
        avatar(ui, person, 26.0);
        ui.with_layout(Layout::right_to_left(Align::Center), |ui| {
            at_right(ui);
            ui.with_layout(Layout::top_down(Align::Min), |ui| {
                ui.spacing_mut().item_spacing.y = 0.0;
                text::body(ui, person.name);
                text::optional(ui, text::small_line, subtitle);
            });
        });
    });
}

/// One person as a circle with initials.
pub fn avatar(ui: &mut Ui, person: PersonBadge<'_>, size: f32) -> Response {
    let (rect, response) = ui.allocate_exact_size(Vec2::splat(size), Sense::hover());
    draw_circle(ui, rect, person, Color32::TRANSPARENT);
    response.widget_info(|| WidgetInfo::labeled(Role::Image, true, person.name));
    response.on_hover_text(person.name)
}

/// An invited person as a grey circle with initials. They get their colour when they join.
pub fn invited_avatar(ui: &mut Ui, name: &str, size: f32) {
    let colors = theme::colors(ui);
    let (rect, _) = ui.allocate_exact_size(Vec2::splat(size), Sense::hover());
    ui.painter().circle(
        rect.center(),
        size / 2.0 - 1.0,
        colors.well,
        Stroke::new(1.0, colors.edge),
    );
    paint::centred(
        ui.painter(),
        rect.center(),
        &initials(name),
        theme::strong_font(size * 0.34),
        colors.muted,
    );
}

pub(super) fn draw_circle(ui: &Ui, rect: egui::Rect, person: PersonBadge<'_>, edge: Color32) {
    let pair = theme::person(theme::colors(ui), person.seniority);
    let radius = rect.width() / 2.0;
    ui.painter().circle(rect.center(), radius, pair.fill, Stroke::new(2.0, edge));
    let font = theme::strong_font(rect.width() * 0.34);
    paint::centred(ui.painter(), rect.center(), &initials(person.name), font, pair.ink);
}

#[cfg(test)]
mod tests {
    use super::initials;

    #[test]
    fn initials_are_of_first_and_last_name() {
        assert_eq!(initials("Mara Okafor"), "MO");
        assert_eq!(initials("mara de la cruz"), "MC");
        assert_eq!(initials("Jürgen"), "J");
        assert_eq!(initials("«ß»"), "SS");
        assert_eq!(initials("Mara Okafor (removed)"), "MO");
        assert_eq!(initials(" \u{200b} "), "");
    }
}
