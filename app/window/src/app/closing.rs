//! Asks before the window closes while it holds typed text that isn't stored.

use egui::{Context, Id, Ui, ViewportCommand};
use muster_core::text::i18n::tr;

use crate::widgets::{
    Button,
    dialog::{self, DialogResult},
};

/// Mark in egui's memory: the window closes without asking.
#[derive(Debug, Clone, Copy)]
struct ConfirmedClose;

/// Closes the window, even if typed text is lost.
pub fn close_without_asking(ctx: &Context) {
    ctx.data_mut(|it| it.insert_temp(Id::NULL, ConfirmedClose));
    ctx.send_viewport_cmd(ViewportCommand::Close);
    ctx.request_repaint();
}

/// State of the question before closing.
#[derive(Debug, Default)]
pub(super) struct CloseGuard {
    /// Whether unsaved text was marked in the last frame.
    has_unsaved_text: bool,
    is_asking: bool,
}

impl CloseGuard {
    /// Cancels a request to close the window if text would be lost, and opens the question.
    pub(super) fn check_request(&mut self, ctx: &Context) {
        let is_requested = ctx.input(|it| it.viewport().close_requested());
        let is_confirmed = ctx.data(|it| it.get_temp::<ConfirmedClose>(Id::NULL)).is_some();
        if is_requested && self.has_unsaved_text && !is_confirmed {
            ctx.send_viewport_cmd(ViewportCommand::CancelClose);
            ctx.send_viewport_cmd(ViewportCommand::Minimized(false));
            ctx.send_viewport_cmd(ViewportCommand::Focus);
            self.is_asking = true;
        }
    }

    /// Draws the question while it is open. Called after everything else is drawn.
    pub(super) fn ui(&mut self, ui: &mut Ui) {
        self.has_unsaved_text = dialog::take_unsaved_mark(ui.ctx());
        if !self.is_asking {
            return;
        }
        let title = tr!("widgets-quit");
        let result = dialog::show(ui, title, 420.0, |ui| {
            dialog::head(ui, title, "");
            let keep = Button::primary(tr!("widgets-discard-not"));
            dialog::choice(ui, keep, Button::danger(tr!("widgets-quit-do")))
        });
        self.is_asking = result == DialogResult::Open;
        if result == DialogResult::With(true) {
            close_without_asking(ui.ctx());
        }
    }
}
