//! Dialog with the version, the data folder and the licences. Only packages contain those of
//! third-party code.

use egui::{Label, RichText, ScrollArea, TextStyle, Ui};
use muster_core::text::i18n::tr;
use muster_system::installation;

use crate::{
    page::PageContext,
    setup::PageState,
    widgets::{
        Button,
        dialog::{self, DialogResult},
        layout, text,
    },
};

/// Opens the dialog. Without the file it shows Muster's own licence, and says that the others are
/// missing.
pub(super) fn open_dialog(cx: &mut PageContext<'_, PageState>) {
    let text = installation::read_licences().unwrap_or_else(|| {
        [tr!("settings-licences-none"), include_str!("../../../../../LICENSE-MIT")].join("\n\n")
    });
    cx.page_state.settings.licences = Some(text.lines().map(str::to_owned).collect());
}

/// Draws the dialog if it is open. The text has thousands of lines, so only the visible ones are
/// laid out.
pub(super) fn draw_dialog(ui: &mut Ui, cx: &mut PageContext<'_, PageState>) {
    let Some(lines) = &cx.page_state.settings.licences else { return };
    let result = dialog::show(ui, tr!("settings-licences"), 780.0, |ui| {
        let title = tr!("settings-version", version = env!("CARGO_PKG_VERSION"));
        dialog::head(ui, &title, tr!("settings-licences-about"));
        if let Some(folder) = &cx.state.data_dir {
            text::caption(ui, tr!("settings-data-folder"));
            text::code(ui, &folder.display().to_string());
            layout::rule(ui);
        }
        dialog::flexible(ui, |ui, height| {
            ui.spacing_mut().item_spacing.y = 0.0;
            let row_height = ui.text_style_height(&TextStyle::Monospace);
            let area = ScrollArea::both().max_height(height).min_scrolled_height(height);
            area.auto_shrink(false).show_rows(ui, row_height, lines.len(), |ui, rows| {
                for line in lines.get(rows).unwrap_or_default() {
                    ui.add(Label::new(RichText::new(line).monospace()).extend());
                }
            });
        });
        dialog::only_button(ui, Button::secondary(tr!("shell-close")))
    });
    if result != DialogResult::Open {
        cx.page_state.settings.licences = None;
    }
}
