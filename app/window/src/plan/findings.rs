//! The table of findings. A finding with one action is one row with one tick; further actions are
//! indented rows.

use std::collections::BTreeMap;

use egui::{Label, RichText, TextStyle, Ui};
use muster_base::ids::{Name, ReviewId};
use muster_core::{
    finding::BriefFinding,
    plan::{PlanAction, PlanFinding, PlanTotal, Progress},
    text::{i18n::tr, labels},
};
use muster_model::{
    content::{
        action::ActionState,
        finding::{FindingEntry, FindingState},
    },
    findings::ChangeFinding,
    plan::{SetActionState, SetFindingState},
    rights::Permission,
};
use muster_scoring::answer::judgement::Severity;

use super::{
    RowId,
    cells::{Cell, CellText, FindingText, NewRow, RowPlace, Rows, draw_menu},
    dialogs::StateDialog,
    grid::{self, Column},
};
use crate::{
    page::{levels::severity_colors, long_list::LongList},
    theme::{self, icon},
    widgets::{Button, cell, layout, picker, text},
};

/// Width of the place for a finding's severity.
const SEVERITY_WIDTH: f32 = 76.0;

/// Distance of a finding's title from the edge of its row.
pub(super) const INDENT: f32 = theme::ROW + SEVERITY_WIDTH;

/// The places that the findings had when the user first changed one. They keep these until the page
/// is left.
#[derive(Debug)]
pub(super) struct HeldRows {
    pub review: ReviewId,
    rows: BTreeMap<Name, (usize, Group)>,
}

/// The part of the table that lists a finding.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Group {
    State(FindingState),
    Earlier,
}

impl Group {
    fn of(row: &PlanFinding) -> Self {
        if row.finding.is_past { Self::Earlier } else { Self::State(row.finding.state) }
    }
}

impl<'a> Rows<'a, '_> {
    /// Keeps all findings in their places, so that a change moves no other row under the pointer.
    pub(super) fn hold_rows(&mut self) {
        let review = self.shown.review.id;
        let rows = self.view.all_findings().enumerate();
        let rows = rows.map(|(position, it)| (it.finding.id.clone(), (position, Group::of(it))));
        self.cx
            .page_state
            .page
            .held
            .get_or_insert_with(|| HeldRows { review, rows: rows.collect() });
    }

    /// Returns the findings of `group`: those that are held there, and then new ones.
    fn rows_in(&self, group: Group) -> Vec<&'a PlanFinding> {
        let held = self.cx.page_state.page.held.as_ref();
        let mut rows = Vec::new();
        for row in self.view.all_findings() {
            let place = held.and_then(|it| it.rows.get(&row.finding.id).copied());
            let (position, its_group) = place.unwrap_or((usize::MAX, Group::of(row)));
            if its_group == group {
                rows.push((position, row));
            }
        }
        rows.sort_by_key(|&(position, _)| position);
        rows.into_iter().map(|(_, row)| row).collect()
    }

    pub(super) fn draw_findings(&mut self, ui: &mut Ui) {
        let view = self.view;
        let has_others =
            !view.other_actions.is_empty() || !self.new_rows(&RowPlace::OtherActions).is_empty();
        let earlier = self.rows_in(Group::Earlier);
        let has_earlier = !earlier.is_empty() || !view.earlier_actions.is_empty();
        if view.findings.is_empty()
            && !has_others
            && !has_earlier
            && view.withdrawn.is_empty()
            && self.new_rows(&RowPlace::Findings).is_empty()
        {
            return;
        }
        let headings =
            [tr!("brief-finding"), tr!("plan-owner"), tr!("plan-due"), tr!("plan-field-cost")];
        grid::table(ui, grid::FINDINGS, &headings, |ui| {
            let open = Group::State(FindingState::Open);
            self.draw_group(ui, open, &self.rows_in(open));
            self.draw_new_rows(ui, &RowPlace::Findings);
            if has_others {
                grid::group_row(ui, tr!("plan-other-actions"));
                self.draw_other_actions(ui, Group::State(FindingState::Open), &view.other_actions);
                self.draw_new_rows(ui, &RowPlace::OtherActions);
            }
            for state in [FindingState::Accepted, FindingState::Fixed] {
                let rows = self.rows_in(Group::State(state));
                if !rows.is_empty() {
                    grid::group_row(ui, labels::finding_state(state));
                }
                self.draw_group(ui, Group::State(state), &rows);
            }
            if !view.withdrawn.is_empty() {
                grid::group_row(ui, tr!("board-withdrawn"));
            }
            for it in &view.withdrawn {
                grid::wide_row(ui, ("withdrawn", &it.id), |ui| {
                    grid::padded(ui, |ui| text::muted(ui, &it.describe()));
                });
            }
            draw_total(ui, &view.total());
            if has_earlier {
                self.draw_earlier(ui, &earlier);
            }
        });
    }

    pub(super) fn draw_add_finding(&mut self, ui: &mut Ui) {
        let is_requested = std::mem::take(&mut self.cx.page_state.page.begins_finding);
        if Button::link(tr!("results-findings-add")).ui(ui).clicked() || is_requested {
            ui.ctx().request_repaint();
            self.begin_row(NewRow { place: RowPlace::Findings, entries: Vec::new() });
        }
    }

    fn draw_earlier(&mut self, ui: &mut Ui, findings: &[&PlanFinding]) {
        let page = &mut self.cx.page_state.page;
        // The row that was searched for isn't among those above.
        page.shows_earlier |= page.scrolls_to_row;
        if !page.shows_earlier {
            return grid::wide_row(ui, "earlier", |ui| {
                page.shows_earlier = Button::ghost(tr!("plan-show-earlier")).ui(ui).clicked();
            });
        }
        grid::group_row(ui, tr!("plan-earlier"));
        self.draw_group(ui, Group::Earlier, findings);
        self.draw_other_actions(ui, Group::Earlier, &self.view.earlier_actions);
    }

    fn draw_group(&mut self, ui: &mut Ui, group: Group, findings: &[&PlanFinding]) {
        let busy = self.busy_rows();
        LongList::show(ui, format!("{group:?}"), findings.len(), |ui, list| {
            for row in findings {
                let is_busy = |id: &RowId| match id {
                    RowId::Finding(id) => *id == row.finding.id,
                    RowId::Action(id) => {
                        row.actions.iter().chain(&row.suggestion).any(|it| it.id == *id)
                    }
                };
                list.row(ui, busy.iter().any(is_busy).into(), |ui| self.draw_finding(ui, row));
            }
        });
    }

    fn draw_other_actions(&mut self, ui: &mut Ui, group: Group, actions: &[PlanAction]) {
        let busy = self.busy_rows();
        LongList::show(ui, format!("actions {group:?}"), actions.len(), |ui, list| {
            for action in actions {
                list.row(ui, busy.contains(&RowId::Action(action.id)).into(), |ui| {
                    layout::rule(ui);
                    self.draw_action(ui, None, action);
                });
            }
        });
    }

    fn draw_finding(&mut self, ui: &mut Ui, row: &PlanFinding) {
        let id = RowId::Finding(row.finding.id.clone());
        let is_accepted = row.finding.state == FindingState::Accepted;
        let actions: Vec<_> = if row.finding.state.is_open() {
            row.actions.iter().chain(&row.suggestion).collect()
        } else {
            row.work().collect()
        };
        let only = actions.first().copied().filter(|_| actions.len() == 1 && !is_accepted);
        let unfolded = &mut self.cx.page_state.page.unfolded;
        if only.is_some_and(|it| *unfolded == Some(RowId::Action(it.id))) {
            *unfolded = Some(id.clone());
        }
        layout::rule(ui);
        grid::row(ui, grid::FINDINGS, &id, |ui, column| match (column, only) {
            (Column::Title, _) => {
                ui.horizontal_top(|ui| {
                    self.draw_finding_tick(ui, row, only);
                    self.draw_severity(ui, row);
                    ui.vertical(|ui| self.draw_titles(ui, row, only));
                });
            }
            (Column::Due, _) if row.is_reported_done() => {
                grid::padded(ui, |ui| {
                    cell::pill(ui, tr!("plan-reported-done"), theme::colors(ui).good, None)
                });
            }
            (Column::Due, _) if row.finding.has_acceptance_ended(self.view.day) => {
                grid::warning(ui, &labels::capitalize(tr!("board-acceptance-ended")));
            }
            (Column::Menu, _) => self.draw_fold_button(ui, &id, &row.finding.title),
            (_, Some(action)) => self.draw_action_cell(ui, action, column),
            (_, None) => {}
        });
        if let Some(action) = only {
            self.draw_problems(ui, &RowId::Action(action.id));
        } else {
            for action in actions {
                self.draw_action(ui, Some(row), action);
            }
        }
        self.draw_new_rows(ui, &RowPlace::ActionsOf(row.finding.id.clone()));
        self.draw_if_unfolded(ui, &id, |rows, ui| rows.draw_finding_details(ui, row, only));
        self.draw_problems(ui, &id);
    }

    fn draw_titles(&mut self, ui: &mut Ui, row: &PlanFinding, only: Option<&PlanAction>) {
        let finding = &row.finding;
        let colors = theme::colors(ui);
        let tag = match finding.state {
            FindingState::Open if finding.is_proposed && row.listed.change.is_some() => {
                tr!("plan-fails-again")
            }
            FindingState::Open if row.listed.is_from_check() => tr!("plan-from-check"),
            FindingState::Open | FindingState::Accepted | FindingState::Fixed => "",
        };
        let title = finding.title.as_str();
        ui.horizontal_top(|ui| {
            let mut width = ui.available_width();
            if !tag.is_empty() {
                width = cell::width_of(ui, title, theme::strong())
                    .min(width - cell::width_of(ui, tag, TextStyle::Small));
            }
            ui.vertical(|ui| {
                ui.set_width(width);
                ui.style_mut().override_text_style = Some(theme::strong());
                let text = CellText { subject: title, value: title, shown: title, ink: colors.ink };
                self.draw_cell(ui, &Cell::Finding(finding.id.clone(), FindingText::Title), &text);
            });
            if !tag.is_empty() {
                ui.vertical(|ui| {
                    ui.add_space(theme::XS);
                    text::small(ui, tag);
                });
            }
        });
        if let Some(action) = only {
            self.draw_title(ui, action, &action.describe_fix(), colors.muted);
            self.draw_comment(ui, action);
        } else if finding.accepted_on.is_some() {
            grid::padded(ui, |ui| text::muted(ui, &finding.describe_acceptance(self.view.day)));
        }
    }

    /// Draws the latest comment on `action`, on one line. The unfolded row has all of it.
    fn draw_comment(&self, ui: &mut Ui, action: &PlanAction) {
        let Some(comment) = &action.comment else { return };
        grid::padded(ui, |ui| {
            ui.horizontal(|ui| {
                text::icon_in(ui, icon::MESSAGE_SQUARE, 14.0, theme::colors(ui).muted);
                ui.add(
                    Label::new(RichText::new(comment.describe(self.view.day)).small()).truncate(),
                );
            })
        });
    }

    fn draw_severity(&mut self, ui: &mut Ui, row: &PlanFinding) {
        let finding = &row.finding;
        let is_fixed = finding.state == FindingState::Fixed;
        let pair = severity_colors(ui, if is_fixed { Severity::Low } else { finding.severity });
        let name = format!("{}: {}", tr!("brief-severity"), finding.title);
        ui.vertical(|ui| {
            ui.set_width(SEVERITY_WIDTH);
            ui.add_space(2.0);
            let button = cell::pill(
                ui,
                labels::severity(finding.severity),
                pair,
                self.may_plan.then_some(&name),
            );
            text::optional(ui, text::small, &row.describe_lowering().unwrap_or_default());
            draw_menu(ui, button, &name, |ui| {
                for severity in
                    [Severity::Critical, Severity::High, Severity::Medium, Severity::Low]
                {
                    if picker::list_entry(
                        ui,
                        severity == finding.severity,
                        labels::severity(severity),
                    )
                    .clicked()
                    {
                        self.change_finding(finding, FindingEntry::Severity(severity));
                    }
                }
            });
        });
    }

    pub(super) fn change_finding(&mut self, finding: &BriefFinding, entry: FindingEntry) {
        self.hold_rows();
        self.cx.apply(&ChangeFinding {
            review: self.shown.review.id,
            id: finding.id.clone(),
            entries: vec![entry],
        });
    }

    pub(super) fn set_state(&mut self, finding: &BriefFinding, state: FindingState) {
        let headline =
            if state.is_open() { tr!("plan-reopened") } else { labels::finding_state(state) };
        self.apply(
            &SetFindingState::new(self.shown.review.id, finding.id.clone(), state),
            headline,
            &finding.title,
        );
    }

    /// Draws the tick of a finding. For the owner of its `only` action, it is the tick of that
    /// action.
    fn draw_finding_tick(&mut self, ui: &mut Ui, row: &PlanFinding, only: Option<&PlanAction>) {
        let finding = &row.finding;
        if finding.state == FindingState::Accepted {
            ui.add_sized([theme::ROW, 24.0], Label::new("–"));
            return;
        }
        if let Some(action) = only
            && !self.may_plan
        {
            return self.draw_action_tick(ui, Some(row), action);
        }
        let name = tr!("plan-fixed-of", title = &finding.title);
        let is_fixed = finding.state == FindingState::Fixed;
        if !ui.add_enabled_ui(self.may_plan, |ui| cell::tick(ui, &name, is_fixed)).inner.clicked() {
            return;
        }
        if is_fixed {
            self.set_state(finding, FindingState::Open);
        } else if row.needs_retest {
            self.cx.page_state.page.dialog = Some(StateDialog::retest(finding, self.view.day));
        } else {
            self.set_state(finding, FindingState::Fixed);
        }
    }

    fn draw_action(&mut self, ui: &mut Ui, finding: Option<&PlanFinding>, action: &PlanAction) {
        let id = RowId::Action(action.id);
        let colors = theme::colors(ui);
        grid::row(ui, grid::FINDINGS, &id, |ui, column| match column {
            Column::Title => {
                ui.horizontal_top(|ui| {
                    if finding.is_some() {
                        ui.add_space(INDENT);
                    }
                    self.draw_action_tick(ui, finding, action);
                    let shown =
                        if finding.is_some() { &action.describe_fix() } else { &action.title };
                    ui.vertical(|ui| {
                        self.draw_title(
                            ui,
                            action,
                            shown,
                            if action.is_open() { colors.ink } else { colors.muted },
                        );
                        self.draw_comment(ui, action);
                    });
                });
            }
            Column::Menu if self.action(action.id).is_some() => {
                self.draw_fold_button(ui, &id, &action.title);
            }
            Column::Owner | Column::Due | Column::State | Column::End | Column::Menu => {
                self.draw_action_cell(ui, action, column);
            }
        });
        self.draw_if_unfolded(ui, &id, |rows, ui| rows.draw_action_details(ui, action));
        self.draw_problems(ui, &id);
    }

    fn draw_action_cell(&mut self, ui: &mut Ui, action: &PlanAction, column: Column) {
        match column {
            Column::Owner => self.draw_owner(ui, action),
            Column::Due if action.is_open() => self.draw_due(ui, action),
            Column::Due if action.is_dropped() => {
                grid::padded(ui, |ui| text::muted(ui, &action.describe_state()));
            }
            Column::End if !action.is_dropped() => self.draw_cost(ui, action),
            Column::Title | Column::Due | Column::State | Column::End | Column::Menu => {}
        }
    }

    fn draw_action_tick(
        &mut self,
        ui: &mut Ui,
        finding: Option<&PlanFinding>,
        action: &PlanAction,
    ) {
        let name = tr!("plan-done-of", title = &action.title);
        let is_done = action.progress == Progress::Done;
        let may_report = self.action(action.id).is_some()
            && self.cx.why_not(Permission::ReportStatus(self.view.assessment, action.id)).is_none();
        let is_enabled = may_report
            && !action.is_dropped()
            && (self.may_plan || finding.is_none_or(|it| it.finding.state.is_open()));
        if !ui.add_enabled_ui(is_enabled, |ui| cell::tick(ui, &name, is_done)).inner.clicked() {
            return;
        }
        let retested = finding.filter(|row| {
            self.may_plan
                && row.needs_retest
                && row.work().all(|it| it.is_open() == (it.id == action.id))
        });
        if let Some(row) = retested {
            self.cx.page_state.page.dialog = Some(StateDialog::retest(&row.finding, self.view.day));
        } else {
            self.set_action_state(
                action,
                if is_done { ActionState::Open } else { ActionState::Done(Some(self.view.day)) },
            );
        }
    }

    pub(super) fn set_action_state(&mut self, action: &PlanAction, state: ActionState) {
        let intent = SetActionState { review: self.shown.review.id, action: action.id, state };
        self.apply(&intent, &labels::capitalize(labels::status(state)), &action.title);
    }
}

fn draw_total(ui: &mut Ui, total: &PlanTotal) {
    let sum = total.describe_now();
    if sum.is_empty() {
        return;
    }
    grid::wide_row(ui, "total", |ui| {
        ui.set_max_width(ui.available_width() - grid::MENU_WIDTH);
        ui.with_layout(egui::Layout::top_down(egui::Align::Max), |ui| {
            grid::padded(ui, |ui| text::strong(ui, &tr!("plan-total", sum = sum)));
            grid::warning(ui, &total.describe_first());
        });
    });
}
