//! Rules for dialogs, checked on the painted shapes of every dialog that any test opens.

use egui::{Color32, Id, Shape, Ui};
use muster_window::{theme, widgets::dialog::FrontDialog};

use crate::DEFAULT_SIZE;

/// Panics if `dialog` leaves a window of the default size, or has two primary buttons, two boxes of warnings or more
/// than two sentences below its title.
pub(crate) fn check(ui: &Ui, dialog: Option<FrontDialog>) {
    let id = Id::unique("previous dialogs");
    let previous: [Option<FrontDialog>; 2] = ui.data(|it| it.get_temp(id)).unwrap_or_default();
    ui.data_mut(|it| it.insert_temp(id, [previous[1], dialog]));
    let Some(FrontDialog { source, rect, layer }) = dialog else { return };
    let window = ui.ctx().content_rect();
    // A dialog takes two passes to measure itself.
    if previous == [dialog; 2] && window.size() == DEFAULT_SIZE {
        assert!(window.contains_rect(rect), "the dialog of {source} doesn't fit: {rect}");
    }
    let colors = theme::colors(ui);
    let (mut fills, mut texts) = (Vec::new(), Vec::new());
    ui.ctx().graphics(|layers| {
        for entry in layers.get(layer).into_iter().flat_map(egui::layers::PaintList::all_entries) {
            // Smaller rectangles are chips, ticks and bars.
            if let Shape::Rect(it) = &entry.shape
                && it.rect.size().min_elem() >= theme::FIELD
            {
                fills.push(it.fill);
            } else if let Shape::Text(it) = &entry.shape {
                texts.push(it.galley.clone());
            }
        }
    });
    let count = |color: Color32| fills.iter().filter(|it| **it == color).count();
    assert!(count(colors.accent) <= 1, "the dialog of {source} has several primary buttons");
    assert!(count(colors.warn.fill) <= 1, "the dialog of {source} stacks warnings");
    if let Some(lead) =
        texts.get(1).filter(|it| it.job.sections.iter().all(|it| it.format.color == colors.muted))
    {
        let sentences = lead.text().replace("? ", ". ").split(". ").count();
        assert!(sentences <= 2, "the dialog of {source} begins with: {}", lead.text());
    }
}
