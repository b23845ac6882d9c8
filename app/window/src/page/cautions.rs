//! Cautions of a use case: as lines in a page's own dialog, or in a dialog of their own.

use egui::Ui;
use muster_core::{
    caution::describe_caution,
    text::i18n::tr,
    use_case::{Doubt, Prepared},
};
use muster_model::{intent::Caution, snapshot::Workspace};

use super::PageContext;
use crate::widgets::{
    Button,
    dialog::{self, DialogResult},
    feedback,
};

/// A use case that waits until the user has accepted its cautions.
#[derive(Debug, Default)]
pub struct CautionsState(pub(crate) Option<Prepared>);

/// Draws each caution with its consequence.
pub(crate) fn draw_lines(ui: &mut Ui, workspace: &Workspace, cautions: &[Caution]) {
    feedback::warnings(ui, cautions.iter().map(|it| describe_caution(workspace, it)));
}

/// Draws cautions and doubts in one box.
pub(crate) fn draw_doubts(
    ui: &mut Ui,
    workspace: &Workspace,
    cautions: &[Caution],
    doubts: &[Doubt],
) {
    let mut all: Vec<_> = cautions.iter().map(|it| describe_caution(workspace, it)).collect();
    all.extend(doubts.iter().map(|it| it.advice.clone()));
    feedback::warnings(ui, all);
}

/// Draws the dialog while a use case waits.
pub(crate) fn ui<D>(ui: &mut Ui, cx: &mut PageContext<'_, D>) {
    let Some((workspace, prepared)) = cx.workspace().zip(cx.shared.cautions.0.take()) else {
        return;
    };
    let erases = |it: &Caution| matches!(it, Caution::ErasesNotes(_) | Caution::WithdrawsFreeText);
    let (title, label) = if prepared.cautions().iter().any(erases) {
        (tr!("notes-erase-question"), tr!("notes-erase-button"))
    } else {
        (tr!("caution-title"), tr!("caution-confirm"))
    };
    let result = dialog::show(ui, title, 500.0, |ui| {
        dialog::head(ui, title, "");
        dialog::scrolled(ui, |ui| draw_lines(ui, workspace, prepared.cautions()));
        let confirm = Button::primary(label).ignores_enter();
        dialog::confirm(ui, confirm)
    });
    match result {
        DialogResult::Open => cx.shared.cautions.0 = Some(prepared),
        DialogResult::With(true) => cx.run(prepared),
        DialogResult::Dismissed | DialogResult::With(false) => {}
    }
}
