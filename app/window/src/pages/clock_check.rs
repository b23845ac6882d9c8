//! Confirmation before a step that can't be undone, while the clock is far from the records.

use egui::Ui;
use muster_model::{clock_check::ClockDoubt, edit::Edit, time::Timestamp, workspace::Workspace};
use muster_view::text::{i18n::tr, remarks};

use super::PageContext;
use crate::widgets::{
    Button,
    dialog::{self, DialogResult},
    text,
};

/// State of the question about the clock.
#[derive(Debug, Default)]
pub enum ClockDraft {
    /// No edit waits.
    #[default]
    Idle,
    /// The edit waits until the user has checked the date.
    Asking(Box<Edit>, ClockDoubt),
    /// The user confirmed the date, so the next doubtful edit goes ahead.
    Confirmed,
}

impl ClockDraft {
    /// Returns `edit` if it may be sent now. Otherwise keeps it, and opens the dialog.
    pub fn admit(&mut self, workspace: &Workspace, edit: Edit, now: Timestamp) -> Option<Edit> {
        let Some(doubt) = workspace.clock_doubt_before(&edit, now) else { return Some(edit) };
        if matches!(std::mem::take(self), Self::Confirmed) {
            return Some(edit);
        }
        *self = Self::Asking(Box::new(edit), doubt);
        None
    }
}

/// Draws the dialog while an edit waits.
pub(super) fn ui(ui: &mut Ui, cx: &mut PageContext<'_>) {
    let ClockDraft::Asking(edit, doubt) = &cx.drafts.clock else { return };
    let result = dialog::show(ui, tr!("shell-clock"), 500.0, |ui| {
        dialog::head(ui, tr!("shell-clock"), &format!("{}.", remarks::describe_clock(*doubt)));
        text::body(ui, tr!("explain-clock-remedy"));
        let confirm = Button::danger(tr!("shell-clock-confirm"));
        dialog::choice(ui, Button::secondary(tr!("overview-not-yet")), confirm)
    });
    match result {
        DialogResult::Open => {}
        DialogResult::Dismissed | DialogResult::With(false) => cx.drafts.clock = ClockDraft::Idle,
        DialogResult::With(true) => {
            let edit = Edit::clone(edit);
            cx.drafts.clock = ClockDraft::Confirmed;
            cx.edit(edit);
        }
    }
}
