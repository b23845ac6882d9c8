//! The findings of the last review with what became of them, shown before the next one begins.

use egui::Ui;
use muster_core::{
    navigation::screen::Screen,
    plan::{ActionCounts, PlanView},
    text::{i18n::tr, labels},
};
use muster_model::snapshot::Review;
use muster_system::local_time;

use super::Drafts;
use crate::{
    command::Effect,
    page::PageContext,
    theme,
    widgets::{Button, card, layout, text},
};

/// Draws a row for each finding of the series of `last`; nothing if there are none.
pub(super) fn ui(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>, last: &Review) {
    let Some(synced) = cx.synced_workspace() else { return };
    let today = local_time::local_day(cx.now);
    let compute = || PlanView::new(&synced.workspace, last, today);
    let plan = cx.drafts.new_review.follow_up.get_or_compute(synced, (last.id, today), compute);
    // The proposals from an imported review give way to those of the next one.
    if plan.findings.is_empty() || last.is_imported() {
        return;
    }
    layout::section(ui, tr!("new-review-earlier-findings"), |ui| {
        card(ui, |ui| {
            ui.spacing_mut().item_spacing.y = theme::XS;
            for it in &plan.findings {
                text::strong(ui, &format!("{}. {}", it.finding.number, it.finding.title));
                let mut line = format!(
                    "{} · {}",
                    labels::severity(it.finding.severity),
                    labels::finding_state(it.finding.state)
                );
                if !it.actions.is_empty() {
                    line = format!("{line} · {}", ActionCounts::new(&it.actions).describe());
                }
                text::muted(ui, &line);
                layout::rule(ui);
            }
            if Button::link(tr!("new-review-go-to-plan")).ui(ui).clicked() {
                cx.push_effect(Effect::ShowReview(last.id));
                cx.push_effect(Effect::Go(Screen::Plan));
            }
        });
    });
}
