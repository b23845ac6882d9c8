//! Cautions of a plan: as lines in a page's own dialog, or in a dialog of their own.

use egui::Ui;
use muster_model::{
    intent::{Caution, EditPlan},
    workspace::Workspace,
};
use muster_view::text::{caution::describe_caution, i18n::tr};

use super::PageContext;
use crate::widgets::{
    Button,
    dialog::{self, DialogResult},
    text,
};

/// A plan that waits until the user has accepted its cautions.
#[derive(Debug, Default)]
pub struct CautionsDraft(pub(super) Option<EditPlan>);

/// Draws each caution with its consequence.
pub(super) fn draw_lines(ui: &mut Ui, workspace: &Workspace, cautions: &[Caution]) {
    for caution in cautions {
        let advice = describe_caution(workspace, caution);
        text::strong(ui, &advice.headline);
        if !advice.remedy.is_empty() {
            text::body(ui, &advice.remedy);
        }
    }
}

/// Draws the dialog while a plan waits.
pub(super) fn ui(ui: &mut Ui, cx: &mut PageContext<'_>) {
    let Some((workspace, plan)) = cx.workspace().zip(cx.drafts.cautions.0.take()) else { return };
    let result = dialog::show(ui, tr!("caution-title"), 500.0, |ui| {
        dialog::head(ui, tr!("caution-title"), "");
        draw_lines(ui, workspace, plan.cautions());
        let confirm = Button::danger(tr!("caution-confirm"));
        dialog::choice(ui, Button::secondary(tr!("correct-cancel")), confirm)
    });
    match result {
        DialogResult::Open => cx.drafts.cautions.0 = Some(plan),
        DialogResult::With(true) => cx.commit_confirmed(plan),
        DialogResult::Dismissed | DialogResult::With(false) => {}
    }
}
