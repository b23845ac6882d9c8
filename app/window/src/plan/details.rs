//! An unfolded row: its texts, its history with the comments, and the rarer things to do with it.

use egui::Ui;
use muster_base::ids::{ActionId, NodeId};
use muster_core::{
    plan::{PlanAction, PlanFinding, history},
    text::{
        day::format_near_day,
        i18n::tr,
        labels::{self, join_filled},
    },
};
use muster_model::{
    content::{
        action::{Action, ActionEntry, ActionState},
        finding::{FindingEntry, FindingState},
    },
    findings::DeleteFinding,
    snapshot::findings::ListedFinding,
};
use muster_scoring::framework::Framework;

use super::{
    RowId,
    cells::{Cell, CellText, FindingText, NewRow, RowPlace, Rows, TypedField, draw_menu},
    dialogs::StateDialog,
    grid,
};
use crate::{
    page::evidence,
    theme::{self, icon},
    widgets::{Button, layout, picker, popup, text},
};

/// Width of the days in a history.
const DAY_WIDTH: f32 = 160.0;

impl Rows<'_, '_> {
    pub(super) fn draw_fold_button(&mut self, ui: &mut Ui, row: &RowId, title: &str) {
        let is_unfolded = self.cx.page_state.page.unfolded.as_ref() == Some(row);
        let arrow = if is_unfolded { icon::CHEVRON_UP } else { icon::CHEVRON_DOWN };
        if Button::icon_only(arrow, &tr!("plan-details-of", title = title)).ui(ui).clicked() {
            self.save_all();
            self.cx.page_state.page.unfolded = (!is_unfolded).then(|| row.clone());
        }
    }

    pub(super) fn draw_if_unfolded(
        &mut self,
        ui: &mut Ui,
        row: &RowId,
        content: impl FnOnce(&mut Self, &mut Ui),
    ) {
        if self.cx.page_state.page.unfolded.as_ref() != Some(row) {
            return;
        }
        if std::mem::take(&mut self.cx.page_state.page.scrolls_to_row) {
            ui.scroll_to_cursor(Some(egui::Align::Center));
        }
        grid::wide_row(ui, ("details", row), |ui| {
            ui.horizontal_top(|ui| {
                ui.add_space(theme::ROW);
                ui.vertical(|ui| content(self, ui));
            });
        });
    }

    pub(super) fn draw_finding_details(
        &mut self,
        ui: &mut Ui,
        row: &PlanFinding,
        only: Option<&PlanAction>,
    ) {
        let finding = &row.finding;
        let basis = join_filled(
            &[&finding.subjects.join("; "), finding.rating.trim_end_matches('.')],
            " · ",
        );
        if !basis.is_empty() {
            grid::padded(ui, |ui| text::small(ui, &basis));
        }
        for (field, value) in [
            (FindingText::Observation, &finding.observation),
            (FindingText::Consequence, &finding.consequence),
            (FindingText::Advice, &finding.next_step),
            (FindingText::Response, &finding.response),
        ] {
            if field != FindingText::Response || !value.is_empty() {
                self.draw_paragraph(
                    ui,
                    &Cell::Finding(finding.id.clone(), field),
                    &finding.title,
                    value,
                );
            }
        }
        if let Some(action) = only
            && !action.description.is_empty()
            && action.description != finding.next_step
        {
            self.draw_description(ui, action);
        }
        self.draw_checks(ui, row);
        let actions: Vec<_> = row.actions.iter().filter_map(|it| self.action(it.id)).collect();
        self.draw_history(ui, Some(&row.listed), &actions);
        if let Some(action) =
            row.actions.first().or(row.suggestion.as_ref().filter(|_| self.may_plan))
        {
            self.draw_comment_field(ui, action.id, &finding.title);
        }
        if self.may_plan {
            draw_links(ui, |ui| self.draw_finding_links(ui, row, only));
        }
    }

    fn draw_checks(&mut self, ui: &mut Ui, row: &PlanFinding) {
        if !row.finding.checks.is_empty() {
            draw_caption(ui, tr!("agree-checks"));
        }
        for check in &row.finding.checks {
            let is_above = row.finding.observation == check.seen;
            let words = if is_above { check.byline() } else { check.describe() };
            grid::padded(ui, |ui| {
                text::body(ui, &format!("{} · {words}", labels::capitalize(&check.level)));
                for piece in &check.stored.evidence {
                    ui.horizontal_wrapped(|ui| evidence::ui(ui, self.cx, check.stored.by, piece));
                }
            });
        }
    }

    fn draw_finding_links(&mut self, ui: &mut Ui, row: &PlanFinding, only: Option<&PlanAction>) {
        let finding = &row.finding;
        if finding.state.is_open() {
            if Button::link(tr!("plan-add"))
                .name(&tr!("plan-add-to", title = &finding.title))
                .ui(ui)
                .clicked()
            {
                self.begin_row(NewRow {
                    place: RowPlace::ActionsOf(finding.id.clone()),
                    entries: finding.link_entries(),
                });
            }
            if Button::link(tr!("plan-risk")).ui(ui).clicked() {
                self.cx.page_state.page.dialog =
                    Some(StateDialog::acceptance(finding, self.view.day));
            }
            // The tick asks for a retest.
            let can_be_checked = !row.needs_retest && !finding.questions.is_empty();
            if can_be_checked && Button::link(tr!("notes-check")).ui(ui).clicked() {
                self.cx.page_state.page.dialog = Some(StateDialog::retest(finding, self.view.day));
            }
        } else if Button::link(tr!("plan-reopen")).ui(ui).clicked() {
            self.set_state(finding, FindingState::Open);
        }
        if finding.accepted_on.is_some() && Button::link(tr!("plan-risk-again")).ui(ui).clicked() {
            self.cx.page_state.page.dialog = Some(StateDialog::acceptance(finding, self.view.day));
        }
        if !row.listed.title.is_empty() {
            let name = tr!("results-findings-question");
            let button = Button::link(name).ui(ui);
            draw_menu(ui, button, name, |ui| {
                if let Some(question) =
                    choose_question(ui, self.shown.framework, finding.questions.first())
                {
                    self.change_finding(finding, FindingEntry::Questions(vec![question]));
                }
            });
        }
        let more =
            Button::icon_only(icon::ELLIPSIS, &tr!("collect-more-for", name = &finding.title))
                .ui(ui);
        popup::show(&more, |ui| {
            let is_reopening = finding.is_proposed && row.listed.change.is_some();
            let label =
                if is_reopening { tr!("plan-keep-fixed") } else { tr!("results-findings-remove") };
            if picker::list_entry(ui, false, label).clicked() {
                let headline = if is_reopening { tr!("board-fixed") } else { tr!("plan-deleted") };
                let intent = DeleteFinding {
                    review: self.shown.review.id,
                    id: finding.id.clone(),
                    reason: String::new(),
                };
                if self.cx.prepare(&intent).is_ok() {
                    self.apply(&intent, headline, &finding.title);
                } else {
                    self.cx.page_state.page.dialog = Some(StateDialog::withdrawal(finding));
                }
            }
            if let Some(action) = only.filter(|_| row.suggestion.is_none()) {
                ui.separator();
                self.draw_action_entries(ui, action);
            }
        });
    }

    pub(super) fn draw_action_details(&mut self, ui: &mut Ui, action: &PlanAction) {
        let Some(stored) = self.action(action.id) else { return };
        self.draw_description(ui, action);
        self.draw_history(ui, None, &[stored]);
        self.draw_comment_field(ui, action.id, &action.title);
        if !self.may_plan {
            return;
        }
        draw_links(ui, |ui| {
            if stored.routine.is_none() {
                self.draw_finding_choice(ui, action);
                let more = Button::icon_only(
                    icon::ELLIPSIS,
                    &tr!("collect-more-for", name = &action.title),
                )
                .ui(ui);
                popup::show(&more, |ui| self.draw_action_entries(ui, action));
            } else if Button::link(tr!("plan-stop-routine")).ui(ui).clicked() {
                self.set(
                    action,
                    ActionEntry::Status(ActionState::Dropped(Some(self.view.day))),
                    tr!("plan-routine-stopped"),
                );
            }
        });
    }

    fn draw_action_entries(&mut self, ui: &mut Ui, action: &PlanAction) {
        let (label, state) = if action.is_open() {
            (tr!("plan-drop"), ActionState::Dropped(Some(self.view.day)))
        } else {
            (tr!("plan-reopen-action"), ActionState::Open)
        };
        if picker::list_entry(ui, false, label).clicked() {
            self.set_action_state(action, state);
        }
        if picker::list_entry(ui, false, tr!("plan-delete-action")).clicked() {
            self.set(action, ActionEntry::Removed, tr!("plan-deleted"));
        }
    }

    /// Draws the list of the open findings that `action` can join.
    fn draw_finding_choice(&mut self, ui: &mut Ui, action: &PlanAction) {
        let mut findings: Vec<_> = self.view.findings_in(FindingState::Open).collect();
        findings.retain(|it| !it.actions.contains(action));
        if findings.is_empty() {
            return;
        }
        let name = tr!("plan-choose-finding");
        let button = Button::link(name).ui(ui);
        draw_menu(ui, button, name, |ui| {
            for row in findings {
                if picker::list_entry(ui, false, &row.finding.title).clicked() {
                    let change = self.view.change_action(action.id, row.finding.link_entries());
                    self.apply(&change, tr!("plan-moved"), &action.title);
                }
            }
        });
    }

    fn draw_description(&mut self, ui: &mut Ui, action: &PlanAction) {
        let cell = Cell::Action(action.id, TypedField::Description);
        self.draw_paragraph(ui, &cell, &action.title, &action.description);
    }

    fn draw_paragraph(&mut self, ui: &mut Ui, cell: &Cell, subject: &str, value: &str) {
        if value.is_empty() && !self.may_plan {
            return;
        }
        let colors = theme::colors(ui);
        draw_caption(ui, cell.label());
        let (shown, ink) = if value.is_empty() {
            (tr!("plan-add-text"), colors.muted)
        } else {
            (value, colors.ink)
        };
        self.draw_cell(ui, cell, &CellText { subject, value, shown, ink });
    }

    fn draw_history(&self, ui: &mut Ui, finding: Option<&ListedFinding>, actions: &[&Action]) {
        let events = history::list_events(self.shown.workspace, finding, actions, self.view.day);
        if !events.is_empty() {
            draw_caption(ui, tr!("plan-history"));
        }
        for event in events {
            grid::padded(ui, |ui| {
                ui.horizontal_top(|ui| {
                    ui.vertical(|ui| {
                        ui.set_width(DAY_WIDTH);
                        text::muted(ui, &format_near_day(event.day, self.view.day));
                    });
                    ui.vertical(|ui| text::body(ui, &event.text));
                })
            });
        }
    }

    fn draw_comment_field(&mut self, ui: &mut Ui, action: ActionId, subject: &str) {
        if self.cx.read_only().is_some() {
            return;
        }
        let colors = theme::colors(ui);
        ui.add_space(theme::S);
        let frame = egui::Frame::new()
            .stroke(egui::Stroke::new(1.0, colors.line))
            .corner_radius(theme::CORNER);
        frame.show(ui, |ui| {
            let text = CellText {
                subject,
                value: "",
                shown: tr!("plan-comment-prompt"),
                ink: colors.muted,
            };
            self.draw_cell(ui, &Cell::Action(action, TypedField::Comment), &text);
        });
    }
}

fn draw_caption(ui: &mut Ui, caption: &str) {
    ui.add_space(theme::XS);
    grid::padded(ui, |ui| text::caption(ui, caption));
}

fn draw_links(ui: &mut Ui, links: impl FnOnce(&mut Ui)) {
    ui.add_space(theme::XS);
    layout::keyed(ui, "links", |ui| {
        grid::padded(ui, |ui| {
            ui.spacing_mut().item_spacing.x = theme::XL;
            ui.spacing_mut().interact_size.y = theme::ROW;
            ui.horizontal_wrapped(links);
        });
    });
}

/// Draws the questions with levels as the entries of a menu. Returns the one that the user chooses.
fn choose_question(ui: &mut Ui, framework: &Framework, current: Option<&NodeId>) -> Option<NodeId> {
    let mut chosen = None;
    for question in framework.questions().into_iter().filter(|it| it.scale.is_some()) {
        let subject = labels::question_subject(framework, question);
        if picker::list_entry(ui, current == Some(&question.id), &subject).clicked() {
            chosen = Some(question.id.clone());
        }
    }
    chosen
}
