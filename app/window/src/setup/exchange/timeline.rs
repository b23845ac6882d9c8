//! List of events in a workspace, the latest first. It never contains answers, or the routine work
//! of devices.

use egui::Ui;
use muster_core::text::{explain, i18n::tr, labels, news};
use muster_model::{control::history_event::HistoryLine, snapshot::Workspace};

use crate::widgets::{layout, list, text};

/// Number of events that are shown until the user asks for all.
const MAX_SHOWN: usize = 5;

/// Draws the latest events, each with its day and time, and offers the others.
pub(super) fn ui(ui: &mut Ui, workspace: &Workspace) {
    let events: Vec<&HistoryLine> =
        workspace.events.iter().rev().filter(|it| !news::is_routine(it)).collect();
    text::heading(ui, tr!("shell-history"));
    list::shortened(ui, tr!("shell-history"), &events, MAX_SHOWN, |ui, event| {
        layout::rule(ui);
        let time = labels::format_moment(event.at);
        let why = event.reject_reason.map(explain::describe_reject_reason);
        layout::stack(ui, 2.0, |ui| {
            text::body(ui, &news::describe_event(workspace, event));
            text::small(
                ui,
                &why.map(|it| tr!("details-no-effect", when = &time, why = it)).unwrap_or(time),
            );
        });
    });
}
