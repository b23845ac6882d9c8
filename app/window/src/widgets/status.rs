//! Chips and cards that show a status.

use egui::{
    Label, Response, RichText, Role, Sense, Stroke, StrokeKind, TextStyle, Ui, Vec2, WidgetInfo,
};

use crate::theme::{self, icon::Icon};

use super::{layout, paint, text};

/// A short status with an icon, such as “has everything” or “2 changes only here”.
pub fn chip(ui: &mut Ui, icon: Icon, label: &str, pair: theme::ColorPair) -> Response {
    let galley = paint::line(ui, label, TextStyle::Small, ui.available_width().max(60.0));
    let size = Vec2::new(galley.size().x + 36.0, 22.0);
    let (rect, response) = ui.allocate_exact_size(size, Sense::hover());
    let painter = ui.painter();
    let edge = Stroke::new(1.0, theme::faded(pair.ink, 0.18));
    painter.rect(rect, 11.0, pair.fill, edge, StrokeKind::Inside);
    let at = egui::pos2(rect.left() + 16.0, rect.center().y);
    paint::icon(painter, at, icon, 13.0, pair.ink);
    paint::start_at(painter, egui::pos2(rect.left() + 27.0, at.y), galley, pair.ink);
    response.widget_info(|| WidgetInfo::labeled(Role::Label, true, label));
    response
}

/// Content of a [`card`].
#[derive(Debug, Clone, Copy)]
pub struct StatusCard<'a> {
    pub icon: Icon,
    pub pair: theme::ColorPair,
    pub headline: &'a str,
    pub sentence: &'a str,
}

/// A card with a centred icon, headline and sentence, and `controls` below each other.
pub fn card(ui: &mut Ui, content: &StatusCard<'_>, controls: impl FnOnce(&mut Ui)) {
    layout::card(ui, |ui| {
        ui.vertical_centered(|ui| {
            ui.add_space(theme::S);
            let center = ui.allocate_exact_size(Vec2::splat(44.0), Sense::hover()).0.center();
            ui.painter().circle_filled(center, 22.0, content.pair.fill);
            paint::icon(ui.painter(), center, content.icon, 22.0, content.pair.ink);
            let colors = theme::colors(ui);
            centred_title(ui, content.headline);
            ui.add(Label::new(RichText::new(content.sentence).color(colors.muted)).wrap());
            ui.add_space(theme::S);
            controls(ui);
        });
    });
}

/// The headline of a card with centred content.
pub fn centred_title(ui: &mut Ui, headline: &str) {
    let title = RichText::new(headline).text_style(theme::title());
    let title = ui.add(Label::new(title.color(theme::colors(ui).ink)).wrap());
    title.widget_info(|| WidgetInfo::labeled(Role::Heading, true, headline));
    text::announce(&title, headline);
}

/// Draws a chip without an icon, for a word that says it all.
pub fn pill(ui: &mut Ui, label: &str, pair: theme::ColorPair) {
    super::cell::pill(ui, label, pair, None);
}

/// Draws `icon` on a disc. Screen readers get its `name`.
pub fn disc(ui: &mut Ui, icon: Icon, name: &str, pair: theme::ColorPair) {
    let (rect, response) = ui.allocate_exact_size(Vec2::splat(20.0), Sense::hover());
    ui.painter().circle_filled(rect.center(), 10.0, pair.fill);
    paint::icon(ui.painter(), rect.center(), icon, 13.0, pair.ink);
    response.widget_info(|| WidgetInfo::labeled(Role::Image, true, name));
}
