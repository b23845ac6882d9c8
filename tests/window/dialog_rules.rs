//! Rules for dialogs, checked on the painted shapes of every dialog that any test opens.

use egui::{Color32, Id, Rect, Shape, Ui, epaint::TextShape};
use muster_window::{theme, widgets::dialog::FrontDialog};

use crate::DEFAULT_SIZE;

/// Files of the dialogs that are there to be read: guides, help, messages, licences, a framework
/// and the state of sync.
const READING: [&str; 5] = ["guide.rs", "overlays.rs", "about.rs", "frameworks.rs", "exchange.rs"];

/// Panics if `dialog` leaves a window of the default size, or has two primary buttons, two boxes of
/// warnings or more than two sentences.
pub(crate) fn check(ui: &Ui, dialog: Option<FrontDialog>) {
    let id = Id::unique("previous dialogs");
    let previous: [Option<FrontDialog>; 2] = ui.data(|it| it.get_temp(id)).unwrap_or_default();
    ui.data_mut(|it| it.insert_temp(id, [previous[1], dialog]));
    let Some(FrontDialog { source, rect, layer }) = dialog else { return };
    let window = ui.ctx().content_rect();
    // A dialog takes two passes to measure itself.
    let is_measured = previous == [dialog; 2] && window.size() == DEFAULT_SIZE;
    if is_measured {
        assert!(window.contains_rect(rect), "the dialog of {source} doesn't fit: {rect}");
    }
    let colors = theme::colors(ui);
    let mut fills = Vec::new();
    let mut boxes = Vec::new();
    let mut texts = Vec::new();
    ui.ctx().graphics(|layers| {
        for entry in layers.get(layer).into_iter().flat_map(egui::layers::PaintList::all_entries) {
            // Smaller rectangles are chips, ticks and bars.
            if let Shape::Rect(it) = &entry.shape
                && it.rect.size().min_elem() >= theme::FIELD
            {
                fills.push(it.fill);
                // The frame of the dialog is wider, and that of a scroll area has square corners.
                if it.rect.width() < rect.width() - theme::XL && it.corner_radius.nw > 0 {
                    boxes.push(it.rect);
                }
            } else if let Shape::Text(it) = &entry.shape {
                texts.push(it.clone());
            }
        }
    });
    let count = |color: Color32| fills.iter().filter(|it| **it == color).count();
    assert!(count(colors.accent) <= 1, "the dialog of {source} has several primary buttons");
    assert!(count(colors.warn.fill) <= 1, "the dialog of {source} stacks warnings");
    if is_measured && !READING.iter().any(|it| source.file().ends_with(it)) {
        let sentences = find_sentences(&texts, &boxes);
        assert!(sentences.len() <= 2, "the dialog of {source} says too much: {sentences:?}");
    }
}

/// Returns the sentences outside of `boxes`, which are fields, options, cards and warnings.
fn find_sentences<'a>(texts: &'a [TextShape], boxes: &[Rect]) -> Vec<&'a str> {
    let loose = texts.iter().filter(|text| !boxes.iter().any(|it| it.contains(text.pos)));
    let prose = loose.map(|it| it.galley.text()).filter(|it| it.ends_with('.'));
    // German abbreviates a duration with a full stop.
    let prose = prose.filter(|it| !it.ends_with(" Min.") && !it.ends_with(" Std."));
    prose.flat_map(|it| it.split(". ")).collect()
}

#[cfg(test)]
mod tests {
    use egui_kittest::Harness;
    use muster_window::widgets::{dialog, text};

    use super::*;

    fn check_dialog(content: fn(&mut Ui)) {
        let builder = Harness::builder().with_size(DEFAULT_SIZE).with_context_setup(theme::install);
        let mut window = builder.build_ui(|ui| {
            dialog::show(ui, "Dialog", 400.0, |ui| {
                dialog::scrolled(ui, content);
                None::<()>
            });
            check(ui, dialog::take_front(ui.ctx()));
        });
        window.run_steps(5);
    }

    #[test]
    #[should_panic(expected = "says too much")]
    fn a_third_sentence_in_small_print_is_noticed() {
        check_dialog(|ui| {
            dialog::head(ui, "Title", "One. Two.");
            text::small(ui, "Three.");
        });
    }
}
