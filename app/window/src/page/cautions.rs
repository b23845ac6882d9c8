//! Cautions of a plan: as lines in a page's own dialog, or in a dialog of their own.

use egui::Ui;
use muster_model::{
    intent::{Caution, EditPlan, Intent},
    workspace::Workspace,
};
use muster_view::{
    text::{caution::describe_caution, i18n::tr},
    use_case::Doubt,
};

use super::PageContext;
use crate::widgets::{
    Button,
    dialog::{self, DialogResult},
    feedback, text,
};

/// A plan that waits until the user has accepted its cautions.
#[derive(Debug, Default)]
pub struct CautionsDraft(pub(crate) Option<EditPlan>);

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

/// Draws a dialog with the cautions or the refusal of `intent`, and commits it once the user presses the button `label`.
/// Returns whether the dialog stays open.
pub(crate) fn confirm<D>(
    ui: &mut Ui,
    cx: &mut PageContext<'_, D>,
    [title, meaning, label]: [&str; 3],
    intent: &dyn Intent,
) -> bool {
    let Some(workspace) = cx.workspace() else { return false };
    let plan = cx.plan(intent);
    let result = dialog::show(ui, title, 500.0, |ui| {
        dialog::head(ui, title, meaning);

        match &plan {
            Ok(plan) => dialog::scrolled(ui, |ui| draw_lines(ui, workspace, plan.cautions())),
            Err(reason) => drop(text::small(ui, reason)),
        }
        let button =
            Button::primary(label).ignores_enter().why_not(plan.as_ref().err().map(String::as_str));
        dialog::confirm(ui, button)
    });
    if let (DialogResult::With(true), Ok(plan)) = (&result, plan) {
        cx.commit_confirmed(plan);
    }
    result == DialogResult::Open
}

/// Draws the dialog while a plan waits.
pub(crate) fn ui<D>(ui: &mut Ui, cx: &mut PageContext<'_, D>) {
    let Some((workspace, plan)) = cx.workspace().zip(cx.shared.cautions.0.take()) else { return };
    let result = dialog::show(ui, tr!("caution-title"), 500.0, |ui| {
        dialog::head(ui, tr!("caution-title"), "");
        dialog::scrolled(ui, |ui| draw_lines(ui, workspace, plan.cautions()));
        let confirm = Button::primary(tr!("caution-confirm")).ignores_enter();
        dialog::confirm(ui, confirm)
    });
    match result {
        DialogResult::Open => cx.shared.cautions.0 = Some(plan),
        DialogResult::With(true) => cx.commit_confirmed(plan),
        DialogResult::Dismissed | DialogResult::With(false) => {}
    }
}
