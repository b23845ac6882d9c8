//! The table of findings with their actions, and the dialog in which a risk is accepted.

use egui::Ui;
use muster_base::ids::ReviewId;
use muster_core::{
    plan::{PlanAction, PlanFinding, PlanView, confirm_fix::ConfirmFix},
    result::brief::BriefFinding,
    text::{day::format_near_day, i18n::tr, labels, money::describe_total},
};
use muster_model::{
    content::action::{Action, ActionEntry, ActionField},
    plan::SetFindingStatus,
    rights::Permission,
    snapshot::findings::FindingState,
};
use muster_scoring::answer::judgement::{FindingStatus, Severity};

use super::{
    cells::{NewRow, Rows, TypedField, draw_menu},
    form::FormStatus,
    grid::{self, Column, RowKey},
};
use crate::{
    theme::{self, ColorPair},
    widgets::{
        Button, cell,
        dialog::{self, DialogResult},
        field, layout, picker, text,
    },
};

/// Input for accepting the risk of a finding.
#[derive(Debug)]
pub(super) struct RiskForm {
    title: String,
    intent: SetFindingStatus,
}

impl Rows<'_, '_> {
    pub(super) fn draw_findings(&mut self, ui: &mut Ui, view: &PlanView) {
        let headings = [
            tr!("plan-findings"),
            tr!("plan-owner"),
            tr!("plan-due"),
            tr!("plan-status"),
            tr!("plan-field-cost"),
        ];
        grid::table(ui, headings, |ui| {
            if let Some(review) = view.review {
                for it in &view.findings {
                    self.draw_finding(ui, view, review, it);
                }
            }
            let mut others = view.other_actions.iter().chain(&view.earlier_actions).peekable();
            if !view.findings.is_empty() && others.peek().is_some() {
                grid::group_row(ui, RowKey::OtherActions, |ui, column| {
                    if column == Column::Title {
                        grid::padded(ui, |ui| text::strong(ui, tr!("plan-other-actions")));
                    }
                });
            }
            for it in others {
                self.draw_action(ui, view, it);
            }
            grid::wide_row(ui, RowKey::Total, |ui| grid::padded(ui, |ui| draw_totals(ui, view)));
        });
    }

    fn draw_finding(
        &mut self,
        ui: &mut Ui,
        view: &PlanView,
        review: ReviewId,
        group: &PlanFinding,
    ) {
        let it = &group.finding;
        grid::group_row(ui, RowKey::Finding(&it.id), |ui, column| {
            grid::padded(ui, |ui| match column {
                Column::Title => draw_finding_title(ui, it),
                Column::State => self.draw_finding_state(ui, review, group),
                Column::End if self.may_plan && it.state.is_open() => {
                    self.draw_add(ui, review, group);
                }
                Column::Owner | Column::Due | Column::End | Column::Menu => {}
            });
        });
        let note = if it.state == FindingState::RiskAccepted {
            Some(tr!("brief-response-is", text = &it.response))
        } else if let (Some(routine), []) = (group.routines.first(), &*group.actions) {
            Some(format!("{}, {}", routine.title, routine.rhythm()))
        } else {
            None
        };
        if let Some(note) = note {
            grid::wide_row(ui, RowKey::Note(&it.id), |ui| {
                grid::padded(ui, |ui| text::muted(ui, &note));
            });
        }
        if let Some(conflict) = &group.conflict {
            grid::wide_row(ui, RowKey::Conflict(&it.id), |ui| {
                grid::padded(ui, |ui| text::strong(ui, conflict));
            });
        }
        for action in &group.actions {
            self.draw_action(ui, view, action);
        }
        self.draw_new_rows(ui, Some(&it.id));
    }

    fn draw_add(&mut self, ui: &mut Ui, review: ReviewId, group: &PlanFinding) {
        let it = &group.finding;
        if Button::link(tr!("plan-add"))
            .name(&tr!("plan-add-to", title = &it.title))
            .ui(ui)
            .clicked()
        {
            let mut entries = it.action_entries();
            // The next step is suggested for the first action only.
            if !group.actions.is_empty() || it.next_step.is_empty() {
                entries.retain(|it| {
                    !matches!(it.field(), ActionField::Title | ActionField::Description)
                });
            }
            self.begin_row(NewRow { finding: Some(it.id.clone()), review: Some(review), entries });
        }
    }

    fn draw_finding_state(&mut self, ui: &mut Ui, review: ReviewId, group: &PlanFinding) {
        let it = &group.finding;
        let colors = theme::colors(ui);
        let plain = ColorPair { fill: colors.well, ink: colors.ink };
        let (current, pair) = match it.state {
            FindingState::New | FindingState::StillOpen => (FindingStatus::Open, plain),
            FindingState::Resolved => (FindingStatus::Resolved, colors.good),
            FindingState::RiskAccepted => (FindingStatus::RiskAccepted, colors.info),
        };
        let label = |status| match status {
            FindingStatus::Open => tr!("plan-stand-open").to_owned(),
            FindingStatus::Resolved => labels::capitalize(tr!("brief-state-resolved")),
            FindingStatus::RiskAccepted => labels::capitalize(tr!("brief-state-accepted")),
        };
        let name = tr!("plan-state-of", title = &it.title);
        let button = cell::pill(ui, &label(current), pair, self.may_plan.then_some(name.as_str()));
        draw_menu(ui, button, &name, |ui| {
            for status in
                [FindingStatus::Open, FindingStatus::Resolved, FindingStatus::RiskAccepted]
            {
                if !picker::list_entry(ui, status == current, &label(status)).clicked() {
                    continue;
                }
                let mut intent =
                    SetFindingStatus { review, id: it.id.clone(), status, response: String::new() };
                if status == FindingStatus::RiskAccepted {
                    intent.response.clone_from(&it.response);
                    self.cx.drafts.page.risk = Some(RiskForm { title: it.title.clone(), intent });
                } else if status == FindingStatus::Resolved && status != current {
                    let intent = ConfirmFix::new(self.context.workspace, review, it.id.clone());
                    let headline = tr!("results-findings-confirmed", n = intent.action_count());
                    self.commit(&intent, &headline, &it.title);
                } else if status != current || group.conflict.is_some() {
                    self.commit(&intent, &label(status), &it.title);
                }
            }
        });
    }

    fn draw_action(&mut self, ui: &mut Ui, view: &PlanView, row: &PlanAction) {
        let Some(action) = self.context.action(row.id) else {
            return;
        };
        grid::row(ui, row.id, |ui, column| match column {
            Column::Title => {
                ui.horizontal_top(|ui| {
                    self.draw_done(ui, action);
                    self.draw_value(ui, action, TypedField::Title);
                });
            }
            Column::Owner => self.draw_owner(ui, action),
            Column::Due => self.draw_value(ui, action, TypedField::Due),
            Column::State => self.draw_action_state(ui, action, row),
            Column::End => self.draw_value(ui, action, TypedField::Cost),
            Column::Menu => self.draw_row_menu(ui, action, |rows, ui| {
                if picker::list_entry(ui, false, tr!("plan-take-back")).clicked() {
                    rows.set(action, ActionEntry::Removed, tr!("plan-deleted"));
                }
                rows.draw_move_entries(ui, view, action);
            }),
        });
        self.draw_problems(ui, row.id);
    }

    fn may_report(&self, action: &Action) -> bool {
        self.cx
            .why_not(Permission::ReportStatus(self.context.review.assessment, action.id))
            .is_none()
    }

    fn set_status(&mut self, action: &Action, status: FormStatus) {
        self.set(action, ActionEntry::Status(status.status(self.context.today)), status.label());
    }

    fn draw_done(&mut self, ui: &mut Ui, action: &Action) {
        let (status, name) =
            (FormStatus::new(action.status), tr!("plan-done-of", title = &action.title));
        let is_done = status == FormStatus::Done;
        let is_enabled = status != FormStatus::Dropped && self.may_report(action);
        if ui.add_enabled_ui(is_enabled, |ui| cell::tick(ui, &name, is_done)).inner.clicked() {
            self.set_status(action, if is_done { FormStatus::Open } else { FormStatus::Done });
        }
    }

    fn draw_action_state(&mut self, ui: &mut Ui, action: &Action, row: &PlanAction) {
        let (colors, today) = (theme::colors(ui), self.context.today);
        let mut lines = vec![row.describe_state(today)];
        if let Some(day) = row.asked.filter(|_| row.awaits_reply()) {
            lines.push(tr!("plan-asked-on", day = format_near_day(day, today)));
        }
        let name = format!("{}: {}", tr!("plan-status"), action.title);
        let ink = if row.is_overdue() { colors.bad.ink } else { colors.muted };
        if !self.may_report(action) {
            return grid::padded(ui, |ui| ui.colored_label(ink, lines.join("\n")));
        }
        let button = cell::value(ui, &name, &lines.join("\n"), ink);
        draw_menu(ui, button, &name, |ui| {
            for status in FormStatus::ALL {
                let is_offered = status != FormStatus::Dropped || self.may_plan;
                let is_current = status == FormStatus::new(action.status);
                if is_offered
                    && picker::list_entry(ui, is_current, status.label()).clicked()
                    && !is_current
                {
                    self.set_status(action, status);
                }
            }
            let on_track = tr!("plan-confirm");
            if self.may_plan
                && row.is_open()
                && !row.is_overdue()
                && picker::list_entry(ui, false, on_track).clicked()
            {
                self.set(action, ActionEntry::Heard(Some(today)), on_track);
            }
        });
    }

    /// Draws an entry for each open finding to which `action` can be moved.
    fn draw_move_entries(&mut self, ui: &mut Ui, view: &PlanView, action: &Action) {
        let others =
            view.findings.iter().filter(|it| it.actions.iter().all(|it| it.id != action.id));
        for it in others.map(|it| &it.finding).filter(|it| it.state.is_open()) {
            let entry = picker::list_entry(ui, false, &tr!("plan-move-to", title = &it.title));
            if entry.clicked() {
                // Origin and subject are replaced only if they came from the previous finding.
                let is_link = |field| {
                    field == ActionField::Finding
                        || (action.finding.is_some()
                            && matches!(field, ActionField::Origin | ActionField::Node))
                };
                let links = it.action_entries().into_iter().filter(|it| is_link(it.field()));
                let intent = self.context.change_actions(links.map(|it| (action.id, it)).collect());
                self.commit(&intent, tr!("plan-moved"), &action.title);
            }
        }
    }

    pub(super) fn draw_risk_dialog(&mut self, ui: &mut Ui) {
        let Some(mut form) = self.cx.drafts.page.risk.take() else { return };
        let result = dialog::show(ui, tr!("plan-risk"), 520.0, |ui| {
            dialog::head(ui, tr!("plan-risk"), tr!("plan-risk-about"));
            text::strong(ui, &form.title);
            dialog::scrolled(ui, |ui| {
                field::area(
                    ui,
                    tr!("plan-risk-response"),
                    tr!("plan-risk-hint"),
                    3,
                    &mut form.intent.response,
                )
            });
            let why_not = self.cx.prepare(&form.intent).err();
            dialog::confirm(ui, Button::primary(tr!("files-save")).why_not(why_not.as_deref()))
        });
        match result {
            DialogResult::Open => self.cx.drafts.page.risk = Some(form),
            DialogResult::With(true) => self.commit(
                &form.intent,
                &labels::capitalize(tr!("brief-state-accepted")),
                &form.title,
            ),
            DialogResult::With(false) | DialogResult::Dismissed => {}
        }
    }
}

fn draw_finding_title(ui: &mut Ui, it: &BriefFinding) {
    let colors = theme::colors(ui);
    let pair = match it.severity {
        Severity::Critical => colors.bad,
        Severity::High => colors.warn,
        Severity::Medium | Severity::Low => colors.info,
    };
    ui.horizontal_wrapped(|ui| {
        ui.spacing_mut().item_spacing.x = theme::S;
        text::strong(ui, &it.title).on_hover_text(it.statement());
        cell::pill(ui, labels::severity(it.severity), pair, None);
    });
}

fn draw_totals(ui: &mut Ui, view: &PlanView) {
    let draw_cost = |ui: &mut Ui| {
        let Some(total) = describe_total(&view.cost()) else { return };
        let label = text::strong(ui, &tr!("plan-total", sum = total));
        let missing: Vec<&str> = view.without_cost().map(|it| it.title.as_str()).collect();
        if !missing.is_empty() {
            label.on_hover_text(missing.join("\n"));
        }
    };
    let draw_counts = |ui: &mut Ui| text::muted(ui, &view.counts().describe());
    ui.spacing_mut().item_spacing.x = theme::L;
    ui.set_max_width(ui.available_width() - grid::MENU_WIDTH);
    if ui.available_width() < theme::PAGE {
        draw_counts(ui);
        draw_cost(ui);
    } else {
        layout::row_with_controls(ui, draw_cost, draw_counts);
    }
}
