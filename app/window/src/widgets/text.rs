//! Text styles: titles, headings, body text, captions, codes and icons.

use egui::{Label, Response, RichText, Role, Sense, Ui, WidgetInfo};
use muster_core::text::i18n::tr;

use super::{Button, paint};
use crate::theme::{
    self,
    icon::{self, Icon},
};

/// A number or question in very large letters.
pub fn display(ui: &mut Ui, text: &str) -> Response {
    heading_of(ui, RichText::new(text).text_style(theme::display()))
}

/// The title of a page.
pub fn title(ui: &mut Ui, text: &str) -> Response {
    heading_of(ui, RichText::new(text).text_style(theme::title()))
}

/// The title of a section.
pub fn heading(ui: &mut Ui, text: &str) -> Response {
    heading_of(ui, RichText::new(text).text_style(egui::TextStyle::Heading))
}

fn heading_of(ui: &mut Ui, text: RichText) -> Response {
    let ink = theme::colors(ui).ink;
    let name = text.text().to_owned();
    let response = ui.add(wrapped(text, ink));
    response.widget_info(|| WidgetInfo::labeled(Role::Heading, true, &name));
    response
}

fn wrapped(text: RichText, ink: egui::Color32) -> Label {
    Label::new(text.color(ink)).wrap().halign(egui::Align::LEFT)
}

/// An icon that stands for `name`, which is also its tooltip.
pub fn named_icon(ui: &mut Ui, icon: Icon, ink: egui::Color32, name: &str) {
    let (rect, response) = ui.allocate_exact_size(egui::Vec2::splat(16.0), Sense::hover());
    paint::icon(ui.painter(), rect.center(), icon, 16.0, ink);
    response.widget_info(|| WidgetInfo::labeled(Role::Image, true, name));
    response.on_hover_text(name);
}

/// Makes a screen reader say `words` when `widget` appears, although it doesn't have the focus.
pub fn announce(widget: &Response, words: &str) {
    widget.ctx.accesskit_node_builder(widget.id, |it| {
        it.set_live(egui::accesskit::Live::Polite);
        it.set_label(words);
    });
}

/// Lets clicks on the texts of `ui` go to the button around them. The texts can't be selected then.
pub fn let_clicks_through(ui: &mut Ui) {
    ui.style_mut().interaction.selectable_labels = false;
}

/// Offers to copy `text` on a right click, for buttons with texts that can't be selected.
pub fn offer_copy(response: &Response, text: &str) {
    response.context_menu(|ui| {
        if Button::ghost(tr!("shell-copy")).icon(icon::COPY).ui(ui).clicked() {
            ui.ctx().copy_text(text.to_owned());
            ui.close();
        }
    });
}

/// Text that stands out.
pub fn strong(ui: &mut Ui, text: &str) -> Response {
    strong_in(ui, text, theme::colors(ui).ink)
}

/// Text that stands out, in the colour `ink`.
pub fn strong_in(ui: &mut Ui, text: &str, ink: egui::Color32) -> Response {
    ui.add(wrapped(RichText::new(text).text_style(theme::strong()), ink))
}

/// Text that stands out, and acts as a button called `name`. Unlike a link, it wraps.
pub fn strong_button(ui: &mut Ui, text: &str, name: &str) -> Response {
    let colors = theme::colors(ui);
    let styled = RichText::new(text).text_style(theme::strong()).color(colors.ink);
    let response = ui.add(Label::new(styled).wrap().selectable(false).sense(Sense::click()));
    response.widget_info(|| WidgetInfo::labeled(Role::Button, true, name));
    paint::focus(ui, &response, colors);
    response.on_hover_cursor(egui::CursorIcon::PointingHand)
}

/// Normal text.
pub fn body(ui: &mut Ui, text: &str) -> Response {
    ui.add(wrapped(RichText::new(text), theme::colors(ui).ink))
}

/// Normal text on one line. If it is cut, the tooltip has the whole text.
pub fn body_line(ui: &mut Ui, text: &str) -> Response {
    let ink = theme::colors(ui).ink;
    ui.add(Label::new(RichText::new(text).color(ink)).truncate())
}

/// Strong text on one line. If it is cut, the tooltip has the whole text.
pub fn strong_line(ui: &mut Ui, text: &str) -> Response {
    let ink = theme::colors(ui).ink;
    ui.add(Label::new(RichText::new(text).text_style(theme::strong()).color(ink)).truncate())
}

/// An explanation in muted colour.
pub fn muted(ui: &mut Ui, text: &str) -> Response {
    ui.add(wrapped(RichText::new(text), theme::colors(ui).muted))
}

/// Returns an example for an empty field: pale and slanted, so that it doesn’t look typed.
pub fn hint(ui: &Ui, text: &str) -> RichText {
    RichText::new(text).italics().color(theme::colors(ui).hint)
}

/// A small explanation in muted colour.
pub fn small(ui: &mut Ui, text: &str) -> Response {
    ui.add(wrapped(RichText::new(text).small(), theme::colors(ui).muted))
}

/// A small explanation on one line. If it is cut, the tooltip has the whole text.
pub fn small_line(ui: &mut Ui, text: &str) -> Response {
    let ink = theme::colors(ui).muted;
    ui.add(Label::new(RichText::new(text).small().color(ink)).truncate())
}

/// A label above a group.
pub fn caption(ui: &mut Ui, text: &str) -> Response {
    let ink = theme::colors(ui).muted;
    let styled = RichText::new(text).text_style(theme::caption()).color(ink);
    ui.add(Label::new(styled).truncate().selectable(false))
}

/// Text that can be selected and copied: codes, tickets, fingerprints.
pub fn code(ui: &mut Ui, text: &str) -> Response {
    ui.add(wrapped(RichText::new(text).monospace(), theme::colors(ui).ink).selectable(true))
}

/// A code to write down or read to each other, in big letters; it can be selected and copied.
pub fn big_code(ui: &mut Ui, text: &str) -> Response {
    let styled = RichText::new(text).monospace().size(22.0);
    ui.add(wrapped(styled, theme::colors(ui).ink).selectable(true))
}

/// An icon in muted colour, beside a text that says the same.
pub fn icon(ui: &mut Ui, icon: Icon) -> Response {
    icon_in(ui, icon, 16.0, theme::colors(ui).muted)
}

/// An icon of `size` points in the colour `ink`.
pub fn icon_in(ui: &mut Ui, icon: Icon, size: f32, ink: egui::Color32) -> Response {
    let (rect, response) = ui.allocate_exact_size(egui::Vec2::splat(size + 2.0), Sense::hover());
    paint::icon(ui.painter(), rect.center(), icon, size, ink);
    response
}

/// The name of a key, such as `Ctrl+K`.
pub fn key_hint(ui: &mut Ui, key: &str) -> Response {
    let colors = theme::colors(ui);
    let galley = paint::line(ui, key, theme::caption(), f32::INFINITY);
    let size = galley.size() + egui::Vec2::new(theme::S + theme::XS, theme::XS);
    let (rect, response) = ui.allocate_exact_size(size, Sense::hover());
    ui.painter().rect_filled(rect, egui::CornerRadius::same(4), colors.well);
    let at = egui::pos2(rect.center().x - galley.size().x / 2.0, rect.center().y);
    paint::start_at(ui.painter(), at, galley, colors.muted);
    response.widget_info(|| WidgetInfo::labeled(Role::Label, true, key));
    response
}

/// Draws `text` with `draw`, such as [`small`], unless it is empty.
pub fn optional(ui: &mut Ui, draw: fn(&mut Ui, &str) -> Response, text: &str) {
    if !text.is_empty() {
        draw(ui, text);
    }
}
