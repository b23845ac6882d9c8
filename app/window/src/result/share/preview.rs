//! The chosen file as pictures, a page or slide at a time.

use std::{fmt, sync::Arc};

use egui::{
    Align2, Color32, ColorImage, Context, Image, Role, ScrollArea, Sense, TextStyle, TextureHandle,
    TextureOptions, Ui, WidgetInfo, vec2,
};
use muster_base::progress::WorkProgress;
use muster_core::text::i18n::tr;
use muster_report::{
    ReportFormat, ReportKind, preview::ReportPreview, profile::ProfileFile, share::ShareReport,
};

use super::data::{ReportForm, ReportInput};
use crate::{
    page::memo::BackgroundMemo,
    task::case_advice,
    theme,
    widgets::{Button, dialog, text},
};

/// Height of an A4 page, relative to its width.
const A4: f32 = std::f32::consts::SQRT_2;
/// Height of a slide, relative to its width.
const SLIDE: f32 = 9.0 / 16.0;

/// Width of the column beside the page.
const MIN_COLUMN: f32 = 330.0;

/// The picture, which is drawn again in the background when its inputs change.
#[derive(Debug, Default)]
pub(in crate::result) struct PagePreview {
    picture: BackgroundMemo<(ReportInput, ReportForm, usize), Result<Picture, String>>,
    /// The kind of file that `index` refers to.
    kind: Option<ReportKind>,
    index: usize,
    progress: WorkProgress,
}

impl Drop for PagePreview {
    fn drop(&mut self) {
        self.progress.cancel();
    }
}

struct Picture {
    texture: TextureHandle,
    /// The text of the page, for screen readers.
    text: String,
    /// The document that has the page.
    layout: Arc<ReportPreview>,
}

impl fmt::Debug for Picture {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Picture").finish_non_exhaustive()
    }
}

impl PagePreview {
    /// Draws the page of `input` beside `content`, as the part of a dialog that gives way. A narrow
    /// dialog has the page below.
    pub(in crate::result) fn beside<R>(
        &mut self,
        ui: &mut Ui,
        input: Option<&ReportInput>,
        form: &ReportForm,
        content: impl FnOnce(&mut Ui) -> R,
    ) -> R {
        let Some(input) = input else { return dialog::scrolled(ui, content) };
        if ui.available_width() < 2.0 * MIN_COLUMN {
            return dialog::scrolled(ui, |ui| {
                let result = content(ui);
                self.ui(ui, input, form);
                result
            });
        }
        dialog::flexible(ui, |ui, height| {
            let area = |id| {
                ScrollArea::vertical().id_salt(id).max_height(height).min_scrolled_height(height)
            };
            let width = ui.available_width() - MIN_COLUMN - theme::L;
            let columns = ui.horizontal_top(|ui| {
                ui.vertical(|ui| {
                    ui.set_width(width);
                    // The page fills the width, so that it can be read.
                    area(0).show(ui, |ui| {
                        ui.set_max_height(width * A4);
                        self.ui(ui, input, form);
                    });
                });
                ui.vertical(|ui| area(1).show(ui, content).inner).inner
            });
            columns.inner
        })
    }

    pub(super) fn ui(&mut self, ui: &mut Ui, input: &ReportInput, form: &ReportForm) {
        if self.kind != Some(form.kind) {
            *self = Self::default();
            self.kind = Some(form.kind);
        }
        self.request_picture(ui.ctx(), input, form);
        let latest = self.picture.latest().filter(|((drawn, drawn_form, _), _)| {
            drawn.review.id == input.review.id
                && (drawn_form.kind, drawn_form.version) == (form.kind, form.version)
        });
        let picture = match latest.map(|(_, it)| it.as_ref().as_ref()).transpose() {
            Ok(picture) => picture,
            Err(reason) => return drop(text::muted(ui, reason)),
        };
        let pages = picture.map_or(1, |it| it.layout.count_pages());
        if form.kind != ReportKind::Page || pages > 1 {
            draw_pager(ui, &mut self.index, pages);
        }
        let is_slide = form.kind == ReportKind::Slides;
        let aspect = if is_slide { SLIDE } else { A4 };
        let width = ui.available_width();
        let margins = 2.0 * theme::M;
        let height = ((width - margins) * aspect + margins).min(ui.available_height().max(300.0));
        let (rect, response) = ui.allocate_exact_size(vec2(width, height), Sense::hover());
        let sheet = egui::Rect::from_center_size(
            rect.center(),
            vec2(1.0 / aspect, 1.0) * (height - margins),
        );
        ui.painter().rect_filled(rect, theme::CORNER_CARD, theme::colors(ui).well);
        ui.painter().rect_filled(sheet, 0.0, Color32::WHITE);
        if let Some(it) = picture {
            Image::new(&it.texture).paint_at(ui, sheet);
        } else {
            let (words, font) =
                (tr!("report-preview-waiting"), TextStyle::Body.resolve(ui.style()));
            ui.painter().text(
                sheet.center(),
                Align2::CENTER_CENTER,
                words,
                font,
                Color32::DARK_GRAY,
            );
        }
        let name = picture.map_or(tr!("report-preview-waiting"), |it| &it.text);
        response.widget_info(|| WidgetInfo::labeled(Role::Image, true, name));
        let profile = input.data_dir.as_deref().filter(|_| form.uses_profile);
        if is_slide
            && (form.slide_template.is_some()
                || profile.is_some_and(|it| ProfileFile::Template.find(it).is_some()))
        {
            text::small(ui, tr!("report-preview-design"));
        }
    }

    fn request_picture(&mut self, ctx: &Context, input: &ReportInput, form: &ReportForm) {
        // Neither the format nor the template changes the picture.
        let form = ReportForm { format: ReportFormat::Pdf, slide_template: None, ..form.clone() };
        let index = self.index;
        let input = input.clone();
        let own_ctx = ctx.clone();
        let key = (input.clone(), form.clone(), index);
        let same = self
            .picture
            .latest()
            .filter(|((drawn, drawn_form, _), _)| (drawn, drawn_form) == (&input, &form));
        let known = same.and_then(|(_, it)| Some(Arc::clone(&it.as_ref().as_ref().ok()?.layout)));
        let progress = self.progress.clone();
        self.picture.update(ctx, key, move || {
            let typeset =
                || ShareReport { progress, ..input.into_case(&form) }.lay_out().map(Arc::new);
            let layout = known.map_or_else(typeset, Ok).map_err(|err| case_advice(err).headline)?;
            draw_page(&own_ctx, layout, index)
        });
    }
}

/// Draws the buttons that turn the pages. The first page follows the last.
fn draw_pager(ui: &mut Ui, index: &mut usize, pages: usize) {
    let last = pages.saturating_sub(1);
    *index = last.min(*index);
    ui.horizontal(|ui| {
        if Button::ghost(tr!("report-preview-previous")).ui(ui).clicked() {
            *index = index.checked_sub(1).unwrap_or(last);
        }
        if Button::ghost(tr!("report-preview-next")).ui(ui).clicked() {
            *index = if *index < last { *index + 1 } else { 0 };
        }
        if pages > 1 {
            text::muted(ui, &tr!("results-of", n = *index + 1, of = pages));
        }
    });
}

fn draw_page(ctx: &Context, layout: Arc<ReportPreview>, index: usize) -> Result<Picture, String> {
    let (page, text) = layout.draw_page(index).map_err(|err| err.advice().headline)?;
    let image = ColorImage::from_rgba_premultiplied(
        [page.width as usize, page.height as usize],
        &page.pixels,
    );
    // Not translated: the name of a texture.
    Ok(Picture { texture: ctx.load_texture("page", image, TextureOptions::LINEAR), text, layout })
}
