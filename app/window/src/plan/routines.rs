//! The table of routines, and the dialog that records that one was done.

use egui::Ui;
use muster_base::{ids::ActionId, time::Date};
use muster_core::{
    plan::{PlanAction, PlanRoutine, PlanView, add_action::AddAction},
    text::{
        day::{format_near_day, parse_relative_day},
        i18n::tr,
        labels,
        number::parse_typed_number,
    },
};
use muster_model::{
    content::action::{ActionEntry, ReviewInterval, Routine, offered_routines, routine_entries},
    plan::{CompleteRoutine, SetInterval, WithdrawCompletion},
};

use super::{
    RowId,
    cells::{NewRow, RowPlace, Rows, draw_menu},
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

    fn intent(&self, view: &PlanView) -> Result<CompleteRoutine, String> {
        let figure = match self.figure.trim() {
            "" => None,
            typed => Some(parse_typed_number(typed).ok_or(tr!("plan-figure-unreadable"))?),
        };
        let day = parse_relative_day(&self.day, view.day).ok_or(tr!("labels-day-wrong"))?;
        Ok(CompleteRoutine { assessment: view.assessment, routine: self.routine, day, figure })
    }
}

impl Rows<'_, '_> {
    /// Draws the intervals between reviews as the entries of a menu.
    pub(super) fn draw_review_intervals(&mut self, ui: &mut Ui) {
        let assessment = self.view.assessment;
        let current = self.shown.workspace.review_interval(assessment);
        for interval in ReviewInterval::ALL {
            let label = labels::review_interval(interval);
            if picker::list_entry(ui, interval == current, label).clicked() {
                self.apply(&SetInterval { assessment, interval }, tr!("plan-interval"), label);
            }
        }
    }

    pub(super) fn draw_routines(&mut self, ui: &mut Ui, view: &PlanView) {
        if view.routines.is_empty() && self.new_rows(&RowPlace::Routines).is_empty() {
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
        grid::table(ui, grid::ROUTINES, &headings, |ui| {
            for it in &view.routines {
                self.draw_routine(ui, it);
            }
            self.draw_new_rows(ui, &RowPlace::Routines);
        });
    }

    /// Draws the routines that can be added as the entries of a menu.
    pub(super) fn draw_routine_offers(&mut self, ui: &mut Ui) {
        let framework = self.shown.framework;
        let due = Routine::first_day(self.view.day);
        for offer in offered_routines(framework, self.plan()) {
            if picker::list_entry(ui, false, framework.localized(&offer.text)).clicked() {
                match AddAction::new(self.view, routine_entries(framework, offer, due)) {
                    Ok(case) => self.cx.run(case),
                    Err(err) => self.cx.show_failure(case_advice(err)),
                }
            }
        }
        if picker::list_entry(ui, false, tr!("plan-own-routine")).clicked() {
            let entries = vec![
                ActionEntry::Routine(Some(Routine { months: 6, figure: None })),
                ActionEntry::Due(Some(due)),
            ];
            self.begin_row(NewRow { place: RowPlace::Routines, entries });
        }
    }

    fn draw_routine(&mut self, ui: &mut Ui, routine: &PlanRoutine) {
        let Some(action) = self.action(routine.id) else { return };
        let today = self.view.day;
        let id = RowId::Action(routine.id);
        // The date of a routine moves on with every completion, which is no delay.
        let row = &PlanAction {
            first_due: None,
            ..PlanAction::new(self.shown.workspace, self.shown.review, action, today)
        };
        let mut opened_day = None;
        layout::rule(ui);
        grid::row(ui, grid::ROUTINES, &id, |ui, column| match column {
            Column::Title => {
                ui.horizontal_top(|ui| {
                    let name = tr!("plan-done-of", title = &routine.title);
                    let tick = ui.add_enabled_ui(self.may_plan, |ui| cell::tick(ui, &name, false));
                    if tick.inner.clicked() {
                        opened_day = Some(today);
                    }
                    self.draw_title(ui, row, &row.title, theme::colors(ui).ink);
                });
            }
            Column::Owner => self.draw_owner(ui, row),
            Column::Due => self.draw_due(ui, row),
            Column::State => {
                let name = format!("{}: {}", tr!("plan-last-time"), routine.title);
                let button = self.draw_button(
                    ui,
                    &name,
                    &describe_last_time(routine, today),
                    theme::colors(ui).muted,
                );
                if button.is_some_and(|it| it.clicked()) {
                    opened_day = Some(routine.history.last().map_or(today, |it| it.day));
                }
            }
            Column::End => self.draw_interval(ui, row, routine),
            Column::Menu => self.draw_fold_button(ui, &id, &row.title),
        });
        self.draw_if_unfolded(ui, &id, |rows, ui| rows.draw_action_details(ui, row));
        self.draw_problems(ui, &id);
        if let Some(day) = opened_day {
            self.cx.page_state.page.completion = Some(CompletionForm::new(routine.id, day));
        }
    }

    fn draw_interval(&mut self, ui: &mut Ui, action: &PlanAction, it: &PlanRoutine) {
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
        let Some(mut form) = self.cx.page_state.page.completion.take() else { return };
        let Some(routine) = view.routines.iter().find(|it| it.id == form.routine) else { return };
        let result = dialog::show(ui, tr!("plan-complete"), 520.0, |ui| {
            dialog::head(ui, tr!("plan-complete"), "");
            text::strong(ui, &routine.title);
            dialog::scrolled(ui, |ui| {
                if let Some(label) = routine.figure_label() {
                    field::field(ui, &label, tr!("plan-figure-hint"), &mut form.figure);
                }
                day_field::draw_past_field(ui, tr!("plan-done-on"), &mut form.day, self.view.day);
                self.draw_completions(ui, routine);
            });
            let why_not = form.intent(self.view).and_then(|it| self.cx.prepare(&it)).err();
            text::optional(ui, text::small, why_not.as_deref().unwrap_or_default());
            dialog::confirm(ui, Button::primary(tr!("files-save")).why_not(why_not.as_deref()))
        });
        match (result, form.intent(self.view)) {
            (DialogResult::Open, _) => self.cx.page_state.page.completion = Some(form),
            (DialogResult::With(true), Ok(intent)) => {
                self.apply(&intent, tr!("plan-stand-done"), &routine.title);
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
                    let assessment = self.view.assessment;
                    self.apply(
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
