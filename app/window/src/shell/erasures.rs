//! The banner and the dialog about other devices' orders to erase words that the user's backup
//! still has.

use egui::{Frame, Panel, Ui};
use muster_core::{
    setup::folder::describe_pending_erasure, text::i18n::tr, use_case::node_calls::ConfirmErasures,
};
use muster_sync::{node::state::SyncedWorkspace, transport::folder::PendingErasure};

use super::page_states::ShellContext;
use crate::widgets::{
    Button,
    dialog::{self, DialogResult},
    feedback, layout, text,
};

/// State of the banner and the dialog.
#[derive(Debug, Default)]
pub struct ErasureState {
    is_open: bool,
}

/// Draws the banner about the first pending erasure, and the dialog with all of them. No other
/// banner takes its place.
pub(super) fn ui(ui: &mut Ui, cx: &mut ShellContext<'_>) {
    let is_shown = cx.state.screen.needs_workspace();
    let Some(synced) = cx.synced_workspace().filter(|_| is_shown) else { return };
    let all = &synced.sync.pending_erasures;
    let Some(first) = all.first() else {
        cx.page_state.erasures.is_open = false;
        return;
    };
    let message = describe_pending_erasure(&synced.workspace, first);
    let panel = Panel::top("erasure").frame(Frame::new()).show_separator_line(false);
    let banner = panel
        .resizable(false)
        .show(ui, |ui| feedback::banner(ui, &message, Some(tr!("notes-backup-decide"))));
    cx.page_state.erasures.is_open |= banner.inner;
    if cx.page_state.erasures.is_open {
        let result = dialog::show(ui, tr!("notes-backup-title"), 520.0, |ui| {
            dialog::head(ui, tr!("notes-backup-title"), tr!("notes-backup-means"));
            dialog::scrolled(ui, |ui| {
                for pending in all {
                    ui.push_id(&pending.orders, |ui| {
                        layout::card(ui, |ui| draw_erasure(ui, cx, synced, pending))
                    });
                }
            });
            dialog::only_button(ui, Button::secondary(tr!("safety-later")))
        });
        cx.page_state.erasures.is_open &= result == DialogResult::Open;
    }
}

fn draw_erasure(
    ui: &mut Ui,
    cx: &mut ShellContext<'_>,
    synced: &SyncedWorkspace,
    pending: &PendingErasure,
) {
    text::body(ui, &describe_pending_erasure(&synced.workspace, pending));
    if Button::secondary(tr!("notes-backup-confirm")).ui(ui).clicked() {
        // Otherwise a double click could hit the erasure that moves into this place.
        cx.page_state.erasures.is_open = false;
        cx.run(ConfirmErasures { workspace: synced.workspace.id, orders: pending.orders.clone() });
    }
}
