//! People as circles with initials, and as rows.

use egui::{Align, Color32, Layout, Response, Role, Sense, Stroke, Ui, Vec2, WidgetInfo};
use muster_core::text::i18n::tr;

use super::{paint, text};
use crate::theme;

/// One person as the window shows them.
#[derive(Debug, Clone, Copy)]
pub struct PersonBadge<'a> {
    pub name: &'a str,
    /// Number of the member in the order of joining; it decides the colour.
    pub seniority: usize,
}

/// Whether a person or device is connected to this device.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Presence {
    Online,
    Offline,
}

impl From<bool> for Presence {
    fn from(is_online: bool) -> Self {
        if is_online { Self::Online } else { Self::Offline }
    }
}

/// Returns up to two initials of `name`.
pub fn initials(name: &str) -> String {
    let named = name.split_whitespace().filter(|it| !it.starts_with('('));
    let mut words = named.filter_map(|it| it.chars().find(|c| c.is_alphanumeric()));
    let first = words.next();
    let last = words.next_back();
    first.into_iter().chain(last).flat_map(char::to_uppercase).collect()
}

/// A row about one person: the circle, the name with `subtitle` below it, and the widgets
/// `at_right`.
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

/// An [`avatar`] that screen readers skip, because a text beside it names the person.
pub fn unnamed_avatar(ui: &mut Ui, person: PersonBadge<'_>, size: f32) {
    let (_, rect) = ui.allocate_space(Vec2::splat(size));
    draw_circle(ui, rect, person, Color32::TRANSPARENT);
}

/// An [`avatar`] with a dot that is filled while the person is online.
pub fn avatar_with_presence(ui: &mut Ui, person: PersonBadge<'_>, presence: Presence, size: f32) {
    let response = avatar(ui, person, size);
    draw_dot(ui, response.rect, presence, theme::colors(ui).card);
    let state = match presence {
        Presence::Online => tr!("people-online"),
        Presence::Offline => tr!("state-route-none"),
    };
    ui.ctx().accesskit_node_builder(response.id, |it| it.set_description(state));
    response.on_hover_text(state);
}

pub(super) fn draw_dot(ui: &Ui, avatar: egui::Rect, presence: Presence, background: Color32) {
    let colors = theme::colors(ui);
    let center = avatar.right_bottom() - Vec2::splat(2.5);
    ui.painter().circle_filled(center, 5.5, background);
    match presence {
        Presence::Online => ui.painter().circle_filled(center, 4.0, colors.good.ink),
        Presence::Offline => {
            ui.painter().circle_stroke(center, 3.0, Stroke::new(1.0, colors.muted))
        }
    };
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
        theme::strong_font(size * 0.4),
        colors.muted,
    );
}

pub(super) fn draw_circle(ui: &Ui, rect: egui::Rect, person: PersonBadge<'_>, edge: Color32) {
    let pair = theme::person(theme::colors(ui), person.seniority);
    let radius = rect.width() / 2.0;
    ui.painter().circle(rect.center(), radius, pair.fill, Stroke::new(2.0, edge));
    let font = theme::strong_font(rect.width() * 0.4);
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
