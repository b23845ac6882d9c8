//! Dialog of Result in which the reasons of the Statement of Applicability are typed, one row for
//! each control.

use std::collections::BTreeMap;

use egui::Ui;
use muster_base::ids::{NodeId, ReviewId};
use muster_core::{
    result::justifications::{controls, is_excluded, justification, justify},
    text::{i18n::tr, labels},
    use_case::Saved,
};

use super::{PageState, ShownReview};
use crate::{
    page::PageContext,
    task::Task,
    widgets::{Button, dialog, field, text},
};

/// The reasons that were changed. They stay until they are on disk, also while the dialog is closed.
#[derive(Debug, Default)]
pub(super) struct JustificationsState {
    typed: BTreeMap<ReviewId, BTreeMap<NodeId, String>>,
    /// The reason for all controls that have none.
    common: String,
    saving: Task<Saved>,
}

/// Draws the content of the dialog. Returns `Some` once it is to close.
pub(super) fn ui(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    shown: ShownReview<'_>,
) -> Option<()> {
    let ShownReview { workspace, review, framework } = shown;
    dialog::head(ui, tr!("report-section-applicability"), tr!("results-justifications-about"));
    let JustificationsState { typed, common, saving } = &mut cx.page_state.page.justifications;
    if saving.take_value().is_some() {
        typed.remove(&review.id);
        return Some(());
    }
    let is_saving = saving.is_running();
    let typed = typed.entry(review.id).or_default();
    field::field(ui, tr!("results-justifications-common"), "", common);
    let fill = Button::link(tr!("results-justifications-fill")).ui(ui).clicked();
    dialog::scrolled(ui, |ui| {
        for control in controls(framework) {
            let stored = justification(workspace, review, &control.id);
            let mut reason = typed.get(&control.id).unwrap_or(&stored).clone();
            let is_excluded = is_excluded(review, &control.id);
            if fill && !is_excluded && reason.trim().is_empty() {
                reason.clone_from(common);
            }
            let subject = labels::question_subject(framework, control);
            ui.columns_const(|[left, right]| {
                text::body(left, &subject);
                text::optional(
                    left,
                    text::small,
                    if is_excluded { tr!("agree-not-applicable") } else { "" },
                );
                field::bare(right, &subject, "", right.available_width(), &mut reason);
            });
            if reason == stored {
                typed.remove(&control.id);
            } else {
                typed.insert(control.id.clone(), reason);
            }
        }
    });
    if !typed.is_empty() {
        dialog::mark_unsaved_text(ui);
    }
    let intent = justify(review, typed.clone());
    let prepared = cx.prepare(&intent);
    if let Err(reason) = &prepared {
        text::small(ui, reason);
    }
    match (dialog::confirm(ui, Button::primary(tr!("files-save")))?, prepared) {
        (true, Ok(prepared)) if !prepared.is_empty() && !is_saving => {
            cx.page_state.page.justifications.saving = cx.start(prepared);
            None
        }
        (true, Err(_)) => None,
        (true, Ok(_)) if is_saving => None,
        _ => {
            cx.page_state.page.justifications.typed.remove(&review.id);
            Some(())
        }
    }
}
