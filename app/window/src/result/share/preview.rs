//! The board summary as a picture, made by the typesetter of its PDF file.

use std::fmt;

use egui::{
    Color32, ColorImage, Context, Image, Role, Sense, TextureHandle, TextureOptions, Ui,
    WidgetInfo, vec2,
};
use muster_core::text::i18n::tr;
use muster_report::{ReportFormat, ReportKind};

use super::data::{ReportForm, ReportInput};
use crate::{page::memo::BackgroundMemo, task::case_advice, theme, widgets::text};

/// Height of an A4 page, relative to its width.
const A4: f32 = std::f32::consts::SQRT_2;

/// The picture, which is drawn again in the background when its inputs change.
#[derive(Debug, Default)]
pub(super) struct PagePreview(BackgroundMemo<(ReportInput, ReportForm), Result<Picture, String>>);

struct Picture {
    texture: TextureHandle,
    /// The text of the page, for screen readers.
    text: String,
}

impl fmt::Debug for Picture {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Picture").finish_non_exhaustive()
    }
}

impl PagePreview {
    pub(super) fn ui(&mut self, ui: &mut Ui, input: &ReportInput, form: &ReportForm) {
        let form = ReportForm {
            kind: ReportKind::Page,
            format: ReportFormat::Pdf,
            compares_sites: false,
            slide_template: None,
            ..form.clone()
        };
        let (ctx, own) = (ui.ctx().clone(), input.clone());
        self.0.update(ui.ctx(), (input.clone(), form.clone()), move || draw_page(&ctx, own, &form));
        let latest = self.0.latest().filter(|it| it.0.0.review.id == input.review.id);
        let picture = match latest.map(|it| it.1.as_ref().as_ref()).transpose() {
            Ok(picture) => picture,
            Err(reason) => return drop(text::muted(ui, reason)),
        };
        let (width, margins) = (ui.available_width(), 2.0 * theme::M);
        let height = ((width - margins) * A4 + margins).min(ui.available_height().max(300.0));
        let (rect, response) = ui.allocate_exact_size(vec2(width, height), Sense::hover());
        let sheet =
            egui::Rect::from_center_size(rect.center(), vec2(1.0 / A4, 1.0) * (height - margins));
        ui.painter().rect_filled(rect, theme::CORNER_CARD, theme::colors(ui).well);
        ui.painter().rect_filled(sheet, 0.0, Color32::WHITE);
        if let Some(it) = picture {
            Image::new(&it.texture).paint_at(ui, sheet);
        }
        let name = picture.map_or(tr!("report-preview-waiting"), |it| &it.text);
        response.widget_info(|| WidgetInfo::labeled(Role::Image, true, name));
    }
}

fn draw_page(ctx: &Context, input: ReportInput, form: &ReportForm) -> Result<Picture, String> {
    let (page, text) =
        input.into_case(form).draw_preview().map_err(|err| case_advice(err).headline)?;
    let image = ColorImage::from_rgba_premultiplied(
        [page.width as usize, page.height as usize],
        &page.pixels,
    );
    // Not translated: the name of a texture.
    Ok(Picture { texture: ctx.load_texture("page", image, TextureOptions::LINEAR), text })
}
