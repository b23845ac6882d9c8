//! The table of routines, and the dialog that records that one was done.

use egui::Ui;
use muster_base::{ids::ActionId, time::Date};
use muster_core::{
    plan::{PlanRoutine, PlanView, add_action::AddAction},
    text::{
        day::{format_near_day, parse_relative_day},
        i18n::tr,
        labels,
        number::parse_typed_number,
    },
};
use muster_model::{
    content::action::{
        Action, ActionEntry, ActionState, ReviewInterval, Routine, offered_routines,
        routine_entries,
    },
    plan::{CompleteRoutine, SetInterval, WithdrawCompletion},
};

use super::{
    cells::{NewRow, Rows, TypedField, draw_menu},
    data::PlanContext,
    grid::{self, Column},
};
use crate::{
    page::day_field,
    task::case_advice,
    theme::{self, icon},
    widgets::{
        Button, cell,
        dialog::{self, DialogResult},
        field, layout, picker, text,
    },
};

/// Intervals that the menu offers, in months.
const INTERVALS: [u8; 5] = [1, 3, 6, 12, 24];

/// Input for completing a routine.
#[derive(Debug)]
pub(super) struct CompletionForm {
    routine: ActionId,
    day: String,
    figure: String,
}

impl CompletionForm {
    pub(super) fn new(routine: ActionId, day: Date) -> Self {
        Self { routine, day: labels::format_day(day), figure: String::new() }
    }

    fn intent(&self, context: &PlanContext<'_>) -> Result<CompleteRoutine, String> {
        let figure = match self.figure.trim() {
            "" => None,
            typed => Some(parse_typed_number(typed).ok_or(tr!("plan-figure-unreadable"))?),
        };
        let day = parse_relative_day(&self.day, context.today).ok_or(tr!("labels-day-wrong"))?;
        Ok(CompleteRoutine {
            assessment: context.review.assessment,
            routine: self.routine,
            day,
            figure,
        })
    }
}

impl Rows<'_, '_> {
    /// Draws the interval between reviews, with the menu that changes it.
    pub(super) fn draw_review_interval(&mut self, ui: &mut Ui, view: &PlanView) {
        let (assessment, name) = (view.assessment, tr!("plan-interval"));
        let current = self.context.workspace.review_interval(assessment);
        let label = |it| match it {
            ReviewInterval::Quarter => tr!("plan-interval-quarter"),
            ReviewInterval::HalfYear => tr!("plan-interval-half-year"),
            ReviewInterval::Year => tr!("plan-interval-year"),
        };
        if !self.may_plan {
            text::muted(ui, label(current));
            return;
        }
        let button = Button::link(label(current)).ui(ui);
        draw_menu(ui, button, name, |ui| {
            for interval in ReviewInterval::ALL {
                if picker::list_entry(ui, interval == current, label(interval)).clicked() {
                    self.commit(&SetInterval { assessment, interval }, name, label(interval));
                }
            }
        });
    }

    pub(super) fn draw_routines(&mut self, ui: &mut Ui, view: &PlanView) {
        if view.routines.is_empty() && !self.has_new_routine() {
            return;
        }
        ui.add_space(theme::M);
        text::heading(ui, tr!("plan-routines"));
        let headings = [
            tr!("plan-what-repeats"),
            tr!("plan-owner"),
            tr!("plan-next"),
            tr!("plan-last-time"),
            tr!("plan-field-routine"),
        ];
        grid::table(ui, headings, |ui| {
            for it in &view.routines {
                self.draw_routine(ui, it);
            }
            self.draw_new_rows(ui, None);
        });
    }

    pub(super) fn draw_add_routine(&mut self, ui: &mut Ui) {
        if self.may_plan {
            let button = Button::link(tr!("plan-add-routine")).ui(ui);
            draw_menu(ui, button, tr!("plan-add-routine"), |ui| self.draw_offers(ui));
        }
    }

    fn draw_offers(&mut self, ui: &mut Ui) {
        let PlanContext { framework, review, today, .. } = *self.context;
        let due = Routine::first_day(today);
        for offer in offered_routines(framework, self.context.plan()) {
            if picker::list_entry(ui, false, framework.localized(&offer.text)).clicked() {
                match AddAction::new(review, routine_entries(framework, offer, due)) {
                    Ok(case) => drop(self.cx.run(case)),
                    Err(err) => self.cx.show_failure(case_advice(err)),
                }
            }
        }
        if picker::list_entry(ui, false, tr!("plan-own-routine")).clicked() {
            let entries = vec![
                ActionEntry::Routine(Some(Routine { months: 6, figure: None })),
                ActionEntry::Due(Some(due)),
            ];
            self.begin_row(NewRow { finding: None, review: Some(review.id), entries });
        }
    }

    fn draw_routine(&mut self, ui: &mut Ui, it: &PlanRoutine) {
        let Some(action) = self.context.action(it.id) else { return };
        let (today, mut opened_day) = (self.context.today, None);
        grid::row(ui, it.id, |ui, column| match column {
            Column::Title => {
                ui.horizontal_top(|ui| {
                    let name = tr!("plan-done-of", title = &it.title);
                    let tick = ui.add_enabled_ui(self.may_plan, |ui| cell::tick(ui, &name, false));
                    if tick.inner.clicked() {
                        opened_day = Some(today);
                    }
                    self.draw_value(ui, action, TypedField::Title);
                });
            }
            Column::Owner => self.draw_owner(ui, action),
            Column::Due => {
                self.draw_value(ui, action, TypedField::Due);
                if let Some(n) = it.days_overdue(today) {
                    grid::padded(ui, |ui| text::small(ui, &tr!("plan-days-overdue", n = n)));
                }
            }
            Column::State => {
                let name = format!("{}: {}", tr!("plan-last-time"), it.title);
                let button = self.draw_button(
                    ui,
                    &name,
                    &describe_last_time(it, today),
                    theme::colors(ui).muted,
                );
                if button.is_some_and(|it| it.clicked()) {
                    opened_day = Some(it.history.last().map_or(today, |it| it.day));
                }
            }
            Column::End => self.draw_interval(ui, action, it),
            Column::Menu => self.draw_row_menu(ui, action, |rows, ui| {
                if picker::list_entry(ui, false, tr!("plan-stop-routine")).clicked() {
                    let stopped = ActionEntry::Status(ActionState::Dropped(today));
                    rows.set(action, stopped, tr!("plan-routine-stopped"));
                }
            }),
        });
        self.draw_problems(ui, it.id);
        if let Some(day) = opened_day {
            self.cx.drafts.page.completion = Some(CompletionForm::new(it.id, day));
        }
    }

    fn draw_interval(&mut self, ui: &mut Ui, action: &Action, it: &PlanRoutine) {
        let name = format!("{}: {}", tr!("plan-field-routine"), it.title);
        let Some(button) = self.draw_button(ui, &name, &it.rhythm(), theme::colors(ui).muted)
        else {
            return;
        };
        draw_menu(ui, button, &name, |ui| {
            for months in INTERVALS {
                let label = labels::capitalize(&labels::rhythm(months));
                if picker::list_entry(ui, months == it.months, &label).clicked() {
                    self.set(
                        action,
                        ActionEntry::Routine(Some(Routine { months, figure: it.figure.clone() })),
                        &label,
                    );
                }
            }
        });
    }

    pub(super) fn draw_completion_dialog(&mut self, ui: &mut Ui, view: &PlanView) {
        let Some(mut form) = self.cx.drafts.page.completion.take() else { return };
        let Some(routine) = view.routines.iter().find(|it| it.id == form.routine) else { return };
        let result = dialog::show(ui, tr!("plan-complete"), 520.0, |ui| {
            dialog::head(ui, tr!("plan-complete"), "");
            text::strong(ui, &routine.title);
            dialog::scrolled(ui, |ui| {
                if let Some(label) = routine.figure_label() {
                    field::field(ui, &label, tr!("plan-figure-hint"), &mut form.figure);
                }
                day_field::draw_past_field(
                    ui,
                    tr!("plan-done-on"),
                    &mut form.day,
                    self.context.today,
                );
                self.draw_completions(ui, routine);
            });
            let why_not = form.intent(self.context).and_then(|it| self.cx.prepare(&it)).err();
            text::optional(ui, text::small, why_not.as_deref().unwrap_or_default());
            dialog::confirm(ui, Button::primary(tr!("files-save")).why_not(why_not.as_deref()))
        });
        match (result, form.intent(self.context)) {
            (DialogResult::Open, _) => self.cx.drafts.page.completion = Some(form),
            (DialogResult::With(true), Ok(intent)) => {
                self.commit(&intent, tr!("plan-stand-done"), &routine.title);
            }
            (DialogResult::With(_) | DialogResult::Dismissed, _) => {}
        }
    }

    fn draw_completions(&mut self, ui: &mut Ui, routine: &PlanRoutine) {
        for run in routine.history.iter().rev() {
            let line = run.describe();
            let draw_delete = |ui: &mut Ui| {
                let name = format!("{}: {line}", tr!("plan-take-back"));
                if Button::icon_only(icon::TRASH_2, &name).ui(ui).clicked() {
                    let assessment = self.context.review.assessment;
                    self.commit(
                        &WithdrawCompletion { assessment, routine: routine.id, day: run.day },
                        tr!("plan-deleted"),
                        &line,
                    );
                }
            };
            layout::row_with_controls(ui, draw_delete, |ui| text::muted(ui, &line));
        }
    }
}

fn describe_last_time(routine: &PlanRoutine, today: Date) -> String {
    let Some(run) = routine.history.last() else { return "–".to_owned() };
    let day = format_near_day(run.day, today);
    match &run.figure {
        Some(it) => format!("{day}: {}", it.phrase()),
        None => day,
    }
}
