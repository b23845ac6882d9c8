//! The list of what waits for a decision, above the table of people.

use egui::Ui;
use muster_core::{
    people::waiting::{WaitingItem, WaitingSubject},
    text::i18n::tr,
};

use super::PageState;
use crate::{
    page::PageContext,
    theme,
    widgets::{Button, card, layout, text},
};

/// Draws the list, unless it is empty.
pub(super) fn ui(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, items: &[WaitingItem]) {
    if items.is_empty() {
        return;
    }
    card(ui, |ui| {
        text::heading(ui, tr!("people-waiting"));
        for item in items {
            layout::rule(ui);
            ui.push_id(item.subject, |ui| draw_item(ui, cx, item));
        }
    });
    ui.add_space(theme::S);
}

fn draw_item(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, item: &WaitingItem) {
    ui.horizontal(|ui| {
        ui.vertical(|ui| {
            ui.set_max_width(ui.available_width() * 0.6);
            ui.spacing_mut().item_spacing.y = 2.0;
            text::strong(ui, &item.name);
            text::muted(ui, &item.reason);
            if let Some(words) = &item.words {
                text::small(ui, tr!("people-waiting-words"));
                text::code(ui, words);
            }
            text::optional(ui, text::small, item.why_not.as_deref().unwrap_or_default());
        });
        layout::at_right(ui, |ui| draw_buttons(ui, cx, item));
    });
}

fn draw_buttons(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, item: &WaitingItem) {
    let why_not = cx.read_only().or(item.why_not.as_deref());
    let accept = item.subject.accept_label();
    let decline = tr!("people-waiting-decline");
    let name = |label| format!("{label}: {}", item.name);
    if let Some(intent) = item.subject.decline()
        && Button::secondary(decline).name(&name(decline)).why_not(why_not).ui(ui).clicked()
    {
        cx.apply(&*intent);
    }
    if Button::secondary(accept).name(&name(accept)).why_not(why_not).ui(ui).clicked() {
        let intent = item.subject.accept();
        match cx.prepare(&*intent) {
            // The entry shows the words, which is all that the caution says.
            Ok(prepared) if matches!(item.subject, WaitingSubject::Device { .. }) => {
                cx.run(prepared);
            }
            Ok(_) | Err(_) => cx.apply(&*intent),
        }
    }
}
