//! The questions before a finding changes its state: the outcome of the retest, or the reason for
//! accepting the risk.

use egui::Ui;
use muster_base::{
    ids::{Name, OptionId},
    time::Date,
};
use muster_core::{
    brief::BriefFinding,
    plan::PlanFinding,
    text::{day::parse_past_day, i18n::tr, labels, refusal},
};
use muster_model::{
    content::finding::FindingState, plan::SetFindingState, rights::refusal::Refusal,
};

use super::cells::Rows;
use crate::{
    page::levels::{CheckFields, QuestionLevel},
    theme,
    widgets::{
        Button,
        dialog::{self, DialogResult},
        field, text,
    },
};

/// Input of either dialog.
#[derive(Debug)]
pub(super) struct StateDialog {
    finding: Name,
    /// The reason, or the words of the retest.
    text: String,
    /// `None` if the risk is accepted.
    retest: Option<Retest>,
}

#[derive(Debug)]
struct Retest {
    level: Option<OptionId>,
    day: String,
}

impl StateDialog {
    pub(super) fn acceptance(finding: &BriefFinding) -> Self {
        Self { finding: finding.id.clone(), text: String::new(), retest: None }
    }

    pub(super) fn retest(finding: &BriefFinding, today: Date) -> Self {
        Self {
            retest: Some(Retest { level: None, day: labels::format_day(today) }),
            ..Self::acceptance(finding)
        }
    }
}

impl Rows<'_, '_> {
    pub(super) fn draw_state_dialog(&mut self, ui: &mut Ui) {
        let Some(mut form) = self.cx.page_state.page.dialog.take() else { return };
        let Some(row) = self.view.findings.iter().find(|it| it.finding.id == form.finding) else {
            return;
        };
        let title = if form.retest.is_some() { tr!("plan-retest") } else { tr!("plan-risk") };
        let width = if form.retest.is_some() { theme::PAGE } else { 560.0 };
        let result = dialog::show(ui, title, width, |ui| match &mut form.retest {
            Some(retest) => self.draw_retest(ui, row, retest, &mut form.text),
            None => self.draw_acceptance(ui, &row.finding, &mut form.text),
        });
        if matches!(result, DialogResult::Open) {
            self.cx.page_state.page.dialog = Some(form);
        }
    }

    /// Returns `Some` once the dialog is done.
    fn draw_acceptance(
        &mut self,
        ui: &mut Ui,
        finding: &BriefFinding,
        reason: &mut String,
    ) -> Option<()> {
        dialog::head(ui, tr!("plan-risk"), tr!("plan-risk-about"));
        text::strong(ui, &finding.title);
        dialog::scrolled(ui, |ui| {
            field::area(ui, tr!("plan-risk-response"), tr!("plan-risk-hint"), 3, reason)
        });
        let intent = SetFindingState {
            reason: reason.clone(),
            ..SetFindingState::new(self.shown.review.id, finding.id.clone(), FindingState::Accepted)
        };
        let why_not = self.cx.prepare(&intent).err();
        if dialog::confirm(ui, Button::primary(tr!("files-save")).why_not(why_not.as_deref()))? {
            self.commit(&intent, tr!("board-accepted"), &finding.title);
        }
        Some(())
    }

    /// Returns `Some` once the dialog is done.
    fn draw_retest(
        &mut self,
        ui: &mut Ui,
        row: &PlanFinding,
        retest: &mut Retest,
        seen: &mut String,
    ) -> Option<()> {
        let title = &row.finding.title;
        let review = self.shown.review.id;
        let today = self.view.day;
        let framework = self.shown.framework;
        dialog::head(ui, tr!("plan-retest"), title);
        let question = row.finding.questions.first().and_then(|it| framework.node(it));
        let levels = question.map_or_default(|it| QuestionLevel::all(framework, it));
        let fields = CheckFields { level: &mut retest.level, seen, day: &mut retest.day };
        dialog::scrolled(ui, |ui| fields.ui(ui, &levels, today));
        let check = retest
            .level
            .clone()
            .ok_or_else(|| refusal::headline(&Refusal::IncompleteCheck))
            .and_then(|level| {
                let date = parse_past_day(&retest.day, today).ok_or(tr!("labels-day-wrong"))?;
                row.retest(review, level, seen.clone(), date)
                    .ok_or_else(|| tr!("plan-no-finding").to_owned())
            });
        // The blue button doesn't call a retest that found no more than last time a fix.
        let is_better =
            retest.level.as_ref().is_none_or(|it| row.listed.is_improved_by(framework, it));
        dialog::buttons(ui, |ui| {
            for (state, label) in [
                (FindingState::Fixed, tr!("board-fixed")),
                (FindingState::Open, tr!("plan-still-open")),
            ] {
                let button = if state.is_open() == is_better {
                    Button::secondary(label)
                } else {
                    Button::primary(label)
                };
                let intent = SetFindingState {
                    retest: check.clone().ok(),
                    ..SetFindingState::new(review, row.finding.id.clone(), state)
                };
                let why_not = check.clone().and_then(|_| self.cx.prepare(&intent)).err();
                if button.why_not(why_not.as_deref()).ui(ui).clicked() {
                    self.commit(&intent, label, title);
                    return Some(());
                }
            }
            let is_put_off = Button::link(tr!("plan-not-retested")).ui(ui).clicked();
            is_put_off
                .then(|| self.commit(&self.view.report_done(row), tr!("plan-reported-done"), title))
        })
    }
}
