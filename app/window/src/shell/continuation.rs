//! The dialog that continues the workspace shown in a new one.

use egui::Ui;
use muster_core::{
    setup::continue_workspace::{ContinueWorkspace, WorkspaceContinued},
    text::i18n::tr,
    use_case::Outcome,
};

use super::page_states::ShellContext;
use crate::{
    command::Effect,
    task::Task,
    widgets::{
        Button,
        dialog::{self, DialogResult},
        feedback, field, text,
    },
};

/// State of the dialog.
#[derive(Debug, Default)]
pub struct ContinuationState {
    /// Name of the new workspace, while the dialog is open.
    name: Option<String>,
    copying: Task<Outcome<WorkspaceContinued>>,
}

/// Opens the dialog with a suggested name.
pub(super) fn open_dialog(cx: &mut ShellContext<'_>) {
    let name = cx.workspace().map(|it| tr!("continue-suggested-name", name = &it.name));
    cx.page_state.continuation = ContinuationState { name, copying: Task::Idle };
}

/// Draws the dialog while it is open, and shows the new workspace once it exists.
pub(super) fn ui(ui: &mut Ui, cx: &mut ShellContext<'_>) {
    let title = tr!("continue-title");
    if cx.page_state.continuation.copying.poll().is_running() {
        return dialog::progress(ui, title, tr!("continue-copying"));
    }
    let (Some(from), Some(mut name)) = (cx.state.workspace, cx.page_state.continuation.name.take())
    else {
        return;
    };
    if let Some(outcome) = cx.page_state.continuation.copying.take_value() {
        cx.push_effect(Effect::Open(outcome.facts.workspace));
        return cx.show_outcome(&outcome);
    }
    let device = cx.state.settings.device_name();
    let case = |name: &str| ContinueWorkspace {
        from,
        name: name.to_owned(),
        device: device.clone(),
        keeps_code: true,
    };
    let result = dialog::show(ui, title, 560.0, |ui| {
        dialog::head(ui, title, tr!("continue-about"));
        field::field(ui, tr!("continue-name"), "", &mut name);
        let preview = cx.preview(&case(&name));
        dialog::scrolled(ui, |ui| match (cx.page_state.continuation.copying.error(), &preview) {
            (Some(failure), _) => feedback::failure(ui, Some(failure)),
            (None, Ok(preview)) => {
                feedback::warnings(ui, preview.doubts().iter().map(|it| it.advice.clone()));
            }
            (None, Err(reason)) => {
                text::small(ui, reason);
            }
        });
        dialog::confirm(
            ui,
            Button::primary(tr!("continue-button")).why_not(preview.err().as_deref()),
        )
    });
    if result == DialogResult::With(true) {
        cx.page_state.continuation.copying = cx.start_quietly(case(&name));
    }
    if matches!(result, DialogResult::Open | DialogResult::With(true)) {
        cx.page_state.continuation.name = Some(name);
    }
}
