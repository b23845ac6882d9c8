//! List of events in a workspace, the latest first. It never contains answers.

use egui::Ui;
use muster_model::workspace::HistoryLine;
use muster_view::text::{explain, i18n::tr, labels};

use crate::widgets::{layout, text};

/// Draws the latest `max` of `events`, each with its day and time.
pub fn ui<'a>(ui: &mut Ui, events: impl DoubleEndedIterator<Item = &'a HistoryLine>, max: usize) {
    for event in events.rev().take(max) {
        layout::rule(ui);
        ui.scope(|ui| {
            ui.spacing_mut().item_spacing.y = 2.0;
            text::body(ui, &explain::describe_event(&event.what));
            let time = labels::format_moment(event.at);
            let line = match event.reject_reason {
                Some(reason) => {
                    tr!(
                        "details-no-effect",
                        when = time,
                        why = explain::describe_reject_reason(reason)
                    )
                }
                None => time,
            };
            text::small(ui, &line);
        });
    }
}
