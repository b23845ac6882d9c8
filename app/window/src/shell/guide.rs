//! User guides in the help that the key `?` opens: the list of guides, and the dialog that shows
//! one of them.

use egui::{ColorImage, Id, Image, Stroke, StrokeKind, TextureHandle, TextureOptions, Ui};
use muster_core::{
    navigation::guide::{Guide, GuideBody},
    text::i18n::{current_locale, tr},
};

use super::page_states::ShellContext;
use crate::{
    command::Effect,
    theme::{self, icon},
    widgets::{
        Button,
        dialog::{self, DialogResult},
        prose, text,
    },
};

/// Draws a button for each guide.
pub(super) fn draw_list(ui: &mut Ui, open: &mut Option<Guide>) {
    text::caption(ui, tr!("shell-guides"));
    ui.horizontal_wrapped(|ui| {
        for guide in Guide::ALL {
            if Button::secondary(guide.title(current_locale())).ui(ui).clicked() {
                *open = Some(guide);
            }
        }
    });
    ui.add_space(theme::M);
}

/// Draws `guide` in a dialog. “Back” leads to the list.
pub(super) fn draw_guide(ui: &mut Ui, cx: &mut ShellContext<'_>, guide: Guide) {
    let locale = current_locale();
    let result = dialog::show(ui, tr!("shell-guides"), 720.0, |ui| {
        dialog::head(ui, guide.title(locale), "");
        dialog::scrolled(ui, |ui| {
            let body = guide.body(locale);
            prose::prose(ui, body.above);
            draw_picture(ui, &body);
            prose::prose(ui, body.below);
        });
        dialog::buttons(ui, |ui| {
            let is_closed = Button::secondary(tr!("shell-close")).ui(ui).clicked();
            let back = Button::ghost(tr!("shell-guides-back")).icon(icon::ARROW_LEFT);
            let goes_back = back.ui(ui).clicked();
            // The result is `true` for “Back” and `false` for “Close”.
            (is_closed || goes_back).then_some(goes_back)
        })
    });
    if result != DialogResult::Open {
        cx.page_state.guide = None;
    }
    if matches!(result, DialogResult::Dismissed | DialogResult::With(false)) {
        cx.push_effect(Effect::CloseOverlay);
    }
}

/// Draws the picture of a guide in a frame, with its caption.
fn draw_picture(ui: &mut Ui, body: &GuideBody) {
    let Some(texture) = load_picture(ui, body) else { return };
    ui.add_space(theme::S);
    let width = ui.available_width() - theme::M;
    let picture = ui.add(Image::new(&texture).max_width(width).alt_text(body.caption));
    let frame = Stroke::new(1.0, theme::colors(ui).line);
    ui.painter().rect_stroke(picture.rect, 0, frame, StrokeKind::Inside);
    text::small(ui, body.caption);
    ui.add_space(theme::S);
}

/// Returns the picture of a guide as a texture. It is decoded once and then kept in egui's memory.
fn load_picture(ui: &Ui, body: &GuideBody) -> Option<TextureHandle> {
    let picture = body.picture?;
    let id = Id::unique(("guide picture", body.caption));
    if let Some(texture) = ui.data(|it| it.get_temp(id)) {
        return Some(texture);
    }
    let image = ColorImage::from(eframe::icon_data::from_png_bytes(picture).ok()?);
    let texture = ui.ctx().load_texture(body.caption, image, TextureOptions::LINEAR);
    ui.data_mut(|it| it.insert_temp(id, texture.clone()));
    Some(texture)
}
