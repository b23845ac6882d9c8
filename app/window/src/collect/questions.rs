//! Questions that are left out, with the dialog that chooses them.

use std::collections::BTreeSet;

use egui::Ui;
use muster_base::ids::NodeId;
use muster_core::{people::assignment, text::i18n::tr};
use muster_model::{review::LeaveOut, rights::Permission, snapshot::Review};
use muster_scoring::framework::Framework;

use super::{PageState, data::CollectPage};
use crate::{
    page::{PageContext, filter::FilterWords},
    theme,
    widgets::{
        Button,
        dialog::{self, DialogResult},
        field, layout, text,
    },
};

/// Input of the dialog.
#[derive(Debug, Default)]
pub(super) struct LeaveOutForm {
    filter: String,
    questions: BTreeSet<NodeId>,
    reason: String,
}

/// Names the questions that are left out, with the links that change this.
pub(super) fn draw_left_out(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, page: &CollectPage) {
    let Some(review) = cx.review().map(|it| it.id) else { return };
    let may_change = cx.why_not(Permission::SetBaselines(Some(review))).is_none();
    for it in &page.left_out {
        layout::keyed(ui, &it.reason, |ui| {
            ui.horizontal_wrapped(|ui| {
                text::muted(ui, &it.describe());
                let label = tr!("questions-ask-again");
                let name = format!("{label}: {}", it.titles.join("; "));
                if may_change && Button::link(label).name(&name).ui(ui).clicked() {
                    cx.apply(&LeaveOut { review, questions: it.questions.clone(), reason: None });
                }
            });
        });
    }
}

/// Draws the dialog while it is open.
pub(super) fn draw_dialog(ui: &mut Ui, cx: &mut PageContext<'_, PageState>) {
    let (Some(review), Some(framework)) = (cx.review(), cx.framework()) else { return };
    let Some(mut form) = cx.page_state.page.leave_out.take() else { return };
    let title = tr!("questions-leave-out-title");
    let result = dialog::show(ui, title, 560.0, |ui| {
        dialog::head(ui, title, tr!("questions-leave-out-means"));
        field::field(ui, tr!("questions-reason"), tr!("questions-reason-hint"), &mut form.reason);
        field::field(ui, tr!("questions-find"), "", &mut form.filter);
        dialog::scrolled(ui, |ui| draw_ticks(ui, framework, review, &mut form));
        let intent = LeaveOut {
            review: review.id,
            questions: form.questions.clone(),
            reason: Some(form.reason.clone()),
        };
        let why_not = if form.questions.is_empty() {
            Some(tr!("questions-tick-first").to_owned())
        } else {
            cx.prepare(&intent).err()
        };
        // The filter may hide ticked questions.
        let ticked = || {
            let names = assignment::name_questions(
                framework,
                review,
                &Vec::from_iter(form.questions.clone()),
            );
            tr!("questions-ticked", names = names)
        };
        text::small_line(ui, &why_not.clone().unwrap_or_else(ticked));
        let confirm = Button::primary(tr!("questions-leave-out")).why_not(why_not.as_deref());
        Some(dialog::confirm(ui, confirm)?.then_some(intent))
    });
    match result {
        DialogResult::Open => cx.page_state.page.leave_out = Some(form),
        DialogResult::With(Some(intent)) => cx.apply(&intent),
        DialogResult::With(None) | DialogResult::Dismissed => {}
    }
}

fn draw_ticks(ui: &mut Ui, framework: &Framework, review: &Review, form: &mut LeaveOutForm) {
    let words = FilterWords::new(&form.filter);
    let mut is_empty = true;
    ui.spacing_mut().item_spacing.y = theme::XS;
    for dimension in framework.dimensions() {
        let title = framework.short_title(dimension);
        let mut questions = review.settings.asked_among(framework, dimension.questions());
        questions.retain(|it| {
            it.scale.is_some()
                && framework.check_dispensable(it).is_ok()
                && words.are_in([
                    title,
                    &it.reference,
                    framework.short_title(it),
                    framework.localized(&it.text),
                ])
        });
        if questions.is_empty() {
            continue;
        }
        is_empty = false;
        text::caption(ui, title);
        for it in questions {
            layout::keyed(ui, &it.id, |ui| {
                field::tick_in(ui, framework.short_title(it), &mut form.questions, it.id.clone());
            });
        }
    }
    if is_empty {
        text::muted(ui, tr!("shell-no-match"));
    }
}
