//! The line that shows how far long work is, and cancels it.

use egui::Ui;
use muster_base::progress::WorkProgress;
use muster_core::text::i18n::tr;

use crate::widgets::{Button, feedback};

/// Like [`feedback::waiting`], with the share that is done and a button that cancels the work.
pub fn cancellable(ui: &mut Ui, message: &str, progress: &WorkProgress) {
    ui.horizontal_wrapped(|ui| {
        feedback::waiting_for(ui, message, progress.percent());
        if !progress.is_cancelled()
            && Button::secondary(tr!("widgets-cancel")).ignores_enter().ui(ui).clicked()
        {
            progress.cancel();
        }
    });
}
