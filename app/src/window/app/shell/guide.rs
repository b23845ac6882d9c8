//! User guides in the help that the key `?` opens: the list of guides, and the dialog that shows one of them.

use egui::{ScrollArea, Ui};

use crate::{
    text::{
        guide::Guide,
        i18n::{current_locale, tr},
    },
    theme::{self, icon},
    window::{
        command::Intent,
        pages::PageContext,
        widgets::{
            Button,
            dialog::{self, DialogResult},
            prose, text,
        },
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
pub(super) fn draw_guide(ui: &mut Ui, cx: &mut PageContext<'_>, guide: Guide, height: f32) {
    let locale = current_locale();
    let result = dialog::show(ui, tr!("shell-guides"), 720.0, |ui| {
        dialog::head(ui, guide.title(locale), "");
        ScrollArea::vertical()
            .max_height(height)
            .min_scrolled_height(height)
            .auto_shrink([false, true])
            .show(ui, |ui| prose::prose(ui, guide.body(locale)));
        dialog::buttons(ui, |ui| {
            let is_closed = Button::secondary(tr!("shell-close")).ui(ui).clicked();
            let back = Button::ghost(tr!("shell-guides-back")).icon(icon::ARROW_LEFT);
            let goes_back = back.ui(ui).clicked();
            // The result is `true` for “Back” and `false` for “Close”.
            (is_closed || goes_back).then_some(goes_back)
        })
    });
    if result != DialogResult::Open {
        cx.drafts.guide = None;
    }
    if matches!(result, DialogResult::Dismissed | DialogResult::With(false)) {
        cx.push_intent(Intent::CloseOverlay);
    }
}
