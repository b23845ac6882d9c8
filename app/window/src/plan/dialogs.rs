//! The questions before a finding changes its state: the outcome of a retest, whether reported work
//! has fixed it, or the reason for accepting or withdrawing it.

use egui::Ui;
use muster_base::{
    ids::{Name, OptionId},
    time::Date,
};
use muster_core::{
    finding::{BriefCheck, BriefFinding},
    plan::PlanFinding,
    text::{
        day::{parse_due_day, parse_past_day},
        i18n::tr,
        labels, refusal,
    },
};
use muster_model::{
    content::finding::FindingState,
    findings::{DeleteFinding, RecordCheck},
    intent::Intent,
    plan::{PostponeCheck, SetFindingState},
    rights::refusal::Refusal,
};

use super::cells::Rows;
use crate::{
    page::{
        check_files::CheckFiles,
        day_field,
        levels::{CheckFields, QuestionLevel},
    },
    theme,
    widgets::{
        Button,
        dialog::{self, DialogResult},
        field, text,
    },
};

/// Input of any of the dialogs.
#[derive(Debug)]
pub(super) struct StateDialog {
    finding: Name,
    /// The reason, or the words of the retest.
    text: String,
    kind: DialogKind,
}

#[derive(Debug)]
enum DialogKind {
    Retest(Box<Retest>),
    /// With its last day, as typed.
    Acceptance(String),
    Confirmation,
    Withdrawal,
}

#[derive(Debug)]
struct Retest {
    level: Option<OptionId>,
    day: String,
    files: CheckFiles,
}

impl StateDialog {
    fn new(finding: &BriefFinding, kind: DialogKind) -> Self {
        Self { finding: finding.id.clone(), text: String::new(), kind }
    }

    pub(super) fn acceptance(finding: &BriefFinding, today: Date) -> Self {
        let until = finding.accepted_until.filter(|it| *it >= today);
        let until = labels::format_day(until.unwrap_or_else(|| SetFindingState::usual_end(today)));
        let text = if finding.accepted_on.is_some() { finding.note.clone() } else { String::new() };
        Self { text, ..Self::new(finding, DialogKind::Acceptance(until)) }
    }

    pub(super) fn retest(finding: &BriefFinding, today: Date) -> Self {
        let retest =
            Retest { level: None, day: labels::format_day(today), files: CheckFiles::default() };
        Self::new(finding, DialogKind::Retest(Box::new(retest)))
    }

    /// Returns the dialog for work that was reported done.
    pub(super) fn confirmation(row: &PlanFinding, today: Date) -> Self {
        if row.needs_retest {
            Self::retest(&row.finding, today)
        } else {
            Self::new(&row.finding, DialogKind::Confirmation)
        }
    }

    pub(super) fn withdrawal(finding: &BriefFinding) -> Self {
        Self::new(finding, DialogKind::Withdrawal)
    }
}

impl Rows<'_, '_> {
    pub(super) fn draw_state_dialog(&mut self, ui: &mut Ui) {
        let Some(mut form) = self.cx.page_state.page.dialog.take() else { return };
        let Some(row) = self.view.all_findings().find(|it| it.finding.id == form.finding) else {
            return;
        };
        let (title, width) = match form.kind {
            DialogKind::Retest(_) => (name_check(row), theme::PAGE),
            DialogKind::Acceptance(_) => (tr!("plan-risk"), 560.0),
            DialogKind::Confirmation => (tr!("plan-confirm"), 560.0),
            DialogKind::Withdrawal => (tr!("plan-withdraw"), 560.0),
        };
        // Each returns `Some` once it is done.
        let result = dialog::show(ui, title, width, |ui| match &mut form.kind {
            DialogKind::Retest(retest) => self.draw_retest(ui, row, retest, &mut form.text),
            DialogKind::Acceptance(until) => {
                self.draw_acceptance(ui, &row.finding, &mut form.text, until)
            }
            DialogKind::Confirmation => self.draw_confirmation(ui, row),
            DialogKind::Withdrawal => self.draw_withdrawal(ui, &row.finding, &mut form.text),
        });
        if matches!(result, DialogResult::Open) {
            self.cx.page_state.page.dialog = Some(form);
        }
    }

    fn draw_acceptance(
        &mut self,
        ui: &mut Ui,
        finding: &BriefFinding,
        reason: &mut String,
        until: &mut String,
    ) -> Option<()> {
        let today = self.view.day;
        dialog::head(ui, tr!("plan-risk"), tr!("plan-risk-about"));
        text::strong(ui, &finding.title);
        dialog::scrolled(ui, |ui| {
            field::area(ui, tr!("plan-risk-response"), tr!("plan-risk-hint"), 3, reason);
            day_field::draw_field(ui, tr!("plan-risk-until"), until, today);
        });
        let intent = SetFindingState {
            reason: reason.clone(),
            until: parse_due_day(until, today),
            ..SetFindingState::new(self.shown.review.id, finding.id.clone(), FindingState::Accepted)
        };
        let why_not = match intent.until {
            Some(_) => self.cx.prepare(&intent).err(),
            None => Some(tr!("labels-day-wrong").to_owned()),
        };
        if dialog::confirm(ui, Button::primary(tr!("files-save")).why_not(why_not.as_deref()))? {
            self.apply(&intent, tr!("board-accepted"), &finding.title);
        }
        Some(())
    }

    fn draw_withdrawal(
        &mut self,
        ui: &mut Ui,
        finding: &BriefFinding,
        reason: &mut String,
    ) -> Option<()> {
        dialog::head(ui, tr!("plan-withdraw"), tr!("plan-withdraw-about"));
        text::strong(ui, &finding.title);
        dialog::scrolled(ui, |ui| field::field(ui, tr!("plan-risk-response"), "", reason));
        let intent = DeleteFinding {
            review: self.shown.review.id,
            id: finding.id.clone(),
            reason: reason.clone(),
        };
        let why_not = self.cx.prepare(&intent).err();
        if dialog::confirm(
            ui,
            Button::primary(tr!("agree-check-withdraw")).why_not(why_not.as_deref()),
        )? {
            self.apply(&intent, tr!("brief-check-withdrawn"), &finding.title);
        }
        Some(())
    }

    fn draw_confirmation(&mut self, ui: &mut Ui, row: &PlanFinding) -> Option<()> {
        dialog::head(ui, tr!("plan-confirm"), &row.finding.title);
        dialog::scrolled(ui, |ui| {
            for action in row.work() {
                let parts = [action.title.as_str(), &action.owner_name, tr!("plan-reported-done")];
                text::body(ui, &labels::join_filled(&parts, " · "));
            }
            text::optional(
                ui,
                text::muted,
                &row.latest_comment().map_or_default(|it| it.describe(self.view.day)),
            );
        });
        let later = Button::secondary(tr!("plan-not-checked"));
        if dialog::choice(ui, later, Button::primary(tr!("board-fixed")))? {
            self.set_state(&row.finding, FindingState::Fixed);
        } else {
            self.postpone_check(row);
        }
        Some(())
    }

    /// Completes the work on `row`, and leaves the finding open until it is checked.
    fn postpone_check(&mut self, row: &PlanFinding) {
        let postponement =
            PostponeCheck { review: self.shown.review.id, id: row.finding.id.clone() };
        let intents: Vec<Box<dyn Intent>> =
            vec![Box::new(self.view.report_done(row)), Box::new(postponement)];
        self.apply(&intents, tr!("plan-reported-done"), &row.finding.title);
    }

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
        dialog::head(ui, name_check(row), title);
        let question = row.finding.questions.first().and_then(|it| framework.node(it));
        let levels = question.map_or_default(|it| QuestionLevel::all(framework, it));
        let fields = CheckFields { level: &mut retest.level, seen, day: &mut retest.day };
        dialog::scrolled(ui, |ui| {
            // Several findings can have the same title.
            text::optional(
                ui,
                text::muted,
                &row.finding.check.as_ref().map_or_default(BriefCheck::describe),
            );
            fields.ui(ui, &levels, today);
            retest.files.ui(ui);
        });
        let check = retest
            .level
            .clone()
            .ok_or_else(|| refusal::headline(&Refusal::IncompleteCheck))
            .and_then(|level| {
                let date = parse_past_day(&retest.day, today).ok_or(tr!("labels-day-wrong"))?;
                let check =
                    row.retest(review, level, seen.clone(), date).ok_or(tr!("plan-no-finding"))?;
                Ok(RecordCheck { files: retest.files.chosen.clone(), ..check })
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
                    self.apply(&intent, label, title);
                    return Some(());
                }
            }
            if !row.needs_retest {
                return Button::link(tr!("widgets-cancel")).ui(ui).clicked().then_some(());
            }
            Button::link(tr!("plan-not-checked")).ui(ui).clicked().then(|| self.postpone_check(row))
        })
    }
}

/// Returns the title of the dialog that checks `row`.
fn name_check(row: &PlanFinding) -> &'static str {
    if row.finding.checks.is_empty() { tr!("notes-check") } else { tr!("plan-retest") }
}
