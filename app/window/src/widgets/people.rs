//! People as circles with initials, and as rows.

use egui::{
    Align, Color32, Layout, Response, Role, Sense, Stroke, TextStyle, Ui, Vec2, WidgetInfo,
};
use muster_view::text::i18n::tr;

use super::{paint, text};
use crate::{theme, widgets::to_f32};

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

/// People as overlapping circles: at most `max`, and the number of the others.
pub fn stack(ui: &mut Ui, people: &[PersonBadge<'_>], max: usize) -> Response {
    let colors = theme::colors(ui);
    let (size, step): (f32, f32) = (24.0, 20.5);
    let shown = people.len().min(max);
    let others = people.len() - shown;
    let others_text = if others == 0 { String::new() } else { format!("+{others}") };
    let galley = paint::line(ui, &others_text, TextStyle::Small, f32::INFINITY);
    let circles_width = if shown == 0 { 0.0 } else { step.mul_add(to_f32(shown - 1), size) };
    let others_width = if others == 0 { 0.0 } else { galley.size().x + theme::XS };
    let total = Vec2::new(circles_width + others_width, size);
    let (rect, response) = ui.allocate_exact_size(total, Sense::hover());
    for (index, person) in people.iter().take(max).enumerate() {
        let left = rect.left() + to_f32(index) * step;
        let circle = egui::Rect::from_min_size(egui::pos2(left, rect.top()), Vec2::splat(size));
        draw_circle(ui, circle, *person, colors.card);
    }
    let at = egui::pos2(rect.left() + circles_width + theme::XS, rect.center().y);
    paint::start_at(ui.painter(), at, galley, colors.muted);
    let names: Vec<&str> = people.iter().map(|it| it.name).collect();
    let names = if names.is_empty() { tr!("widgets-nobody").to_owned() } else { names.join(", ") };
    response.widget_info(|| WidgetInfo::labeled(Role::Image, true, &names));
    response.on_hover_text(names)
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
