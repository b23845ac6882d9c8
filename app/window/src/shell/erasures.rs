//! The banner and the dialog about other devices' orders to erase content that the user still has.

use std::collections::BTreeSet;

use egui::{Frame, Panel, Ui};
use muster_model::ids::EnvelopeId;
use muster_sync::{node::state::SyncedWorkspace, replica::PendingErasure};
use muster_view::{
    text::{i18n::tr, screen::Screen},
    use_case::settle_erasure::{self, ErasureChoice, SettleErasure},
};

use super::drafts::ShellContext;
use crate::{
    bridge::requests::NoteErasuresSeen,
    widgets::{
        Button,
        dialog::{self, DialogResult},
        feedback, layout, text,
    },
};

/// State of the banner and the dialog.
#[derive(Debug, Default)]
pub struct ErasureDraft {
    is_open: bool,
    /// Orders that were reported as seen in this session.
    seen: BTreeSet<EnvelopeId>,
}

/// Draws the banner about the oldest pending erasure, and the dialog with all of them. No other banner takes its place.
pub(super) fn ui(ui: &mut Ui, cx: &mut ShellContext<'_>) {
    // Guests may be watching the room's screen.
    let is_shown = cx.state.screen.needs_workspace() && cx.state.screen != Screen::Room;
    let Some(synced) = cx.synced_workspace().filter(|_| is_shown) else { return };
    let all = &synced.sync.pending_erasures;
    let Some(first) = all.first() else {
        cx.drafts.erasures.is_open = false;
        return;
    };
    let mut message = settle_erasure::describe_pending(&synced.workspace, first, cx.now);
    if all.len() > 1 {
        message = format!("{message} {}", tr!("destroyed-pending-more"));
    }
    let panel = Panel::top("erasure").frame(Frame::new()).show_separator_line(false);
    let banner = panel
        .resizable(false)
        .show(ui, |ui| feedback::banner(ui, &message, Some(tr!("destroyed-pending-decide"))));
    cx.drafts.erasures.is_open |= banner.inner;
    // A window may be open for weeks while its user is away.
    if ui.input(|it| it.pointer.any_pressed() || !it.keys_down.is_empty())
        || cx.drafts.erasures.is_open
    {
        let unseen = all.iter().filter(|it| it.is_unseen()).flat_map(|it| &it.orders).copied();
        let orders: Vec<_> = unseen.filter(|it| cx.drafts.erasures.seen.insert(*it)).collect();
        if !orders.is_empty() && cx.read_only().is_none() {
            cx.send(NoteErasuresSeen { workspace: synced.workspace.id, orders });
        }
    }
    if cx.drafts.erasures.is_open {
        let result = dialog::show(ui, tr!("destroyed-pending-title"), 520.0, |ui| {
            dialog::head(ui, tr!("destroyed-pending-title"), tr!("destroyed-pending-means"));
            dialog::scrolled(ui, |ui| {
                for pending in all {
                    ui.push_id(&pending.orders, |ui| {
                        layout::card(ui, |ui| draw_choices(ui, cx, synced, pending))
                    });
                }
            });
            dialog::only_button(ui, Button::secondary(tr!("safety-later")))
        });
        cx.drafts.erasures.is_open &= result == DialogResult::Open;
    }
}

fn draw_choices(
    ui: &mut Ui,
    cx: &mut ShellContext<'_>,
    synced: &SyncedWorkspace,
    pending: &PendingErasure,
) {
    text::strong(ui, &settle_erasure::describe_order(&synced.workspace, pending));
    text::body(ui, &settle_erasure::describe_delay(pending, cx.now));
    ui.horizontal_wrapped(|ui| {
        for (choice, button) in [
            (ErasureChoice::Cancel, Button::secondary(tr!("destroyed-pending-cancel"))),
            (ErasureChoice::Confirm, Button::secondary(tr!("destroyed-pending-confirm"))),
        ] {
            let case =
                SettleErasure { workspace: synced.workspace.id, pending: pending.clone(), choice };
            if button.why_not(cx.preview(&case).err().as_deref()).ui(ui).clicked() {
                // Otherwise a double click could hit the erasure that moves into this place.
                cx.drafts.erasures.is_open = false;
                drop(cx.run(case));
            }
        }
    });
}
