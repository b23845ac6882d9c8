//! The list on Home of the actions and routines that are due.

use egui::Ui;
use muster_base::ids::ActionId;
use muster_core::{
    import::file_kind::client_file_name,
    navigation::screen::Screen,
    plan::dates::{DatedItem, DatedSubject, Duty, awaits_next_review},
    text::{advice::Advice, i18n::tr},
};
use muster_model::{content::action::ActionState, plan::SetActionState};
use muster_system::local_time;

use super::{HomeState, data::Agenda};
use crate::{
    command::Effect,
    files,
    page::PageContext,
    route::Route,
    theme::{self, icon},
    widgets::{Button, layout, list, status, text},
};

/// Number of rows that are shown at first, so that the organisations stay in sight.
const MAX_ROWS: usize = 5;
/// Width of the column with the day.
const DAY_WIDTH: f32 = 150.0;
/// Width from which the day is beside the title instead of above it.
const MIN_WIDTH_FOR_COLUMNS: f32 = 600.0;

/// Returns the rows. Answers and the next review have dates too, but their steps are on the cards.
fn rows(agenda: &Agenda) -> Vec<&DatedItem> {
    let is_work =
        |it: &DatedItem| matches!(it.subject, DatedSubject::Action(_) | DatedSubject::Routine(_));
    agenda.dates.iter().filter(|it| it.is_due() && is_work(it)).collect()
}

/// Draws the section, unless it is empty.
pub(super) fn ui(ui: &mut Ui, cx: &mut PageContext<'_, HomeState>, agenda: &Agenda) {
    for name in awaited_reviews(cx) {
        text::body(ui, &tr!("home-review-awaited", name = name));
    }
    let rows: Vec<_> = rows(agenda).into_iter().enumerate().collect();
    if rows.is_empty() {
        return;
    }
    layout::section(ui, tr!("home-due"), |ui| {
        layout::card(ui, |ui| {
            list::shortened(ui, tr!("home-due"), &rows, MAX_ROWS, |ui, (index, row)| {
                draw_row(ui, cx, *index, row);
            });
        });
    });
}

/// Says that nothing is due, and names the next date, unless the section has content.
pub(super) fn draw_nothing_due(ui: &mut Ui, cx: &PageContext<'_, HomeState>, agenda: &Agenda) {
    if !rows(agenda).is_empty() || !awaited_reviews(cx).is_empty() {
        return;
    }
    layout::card(ui, |ui| {
        text::body(ui, tr!("home-nothing-due"));
        if let Some(it) = agenda.dates.first() {
            let day = it.describe_day();
            text::small(ui, &tr!("home-next-date", day = day, title = &it.title, site = &it.site));
        }
    });
}

/// Reports the calendar file once it is saved.
pub(super) fn finish_saving(cx: &mut PageContext<'_, HomeState>) {
    match cx.page_state.calendar.take() {
        Some(Ok(path)) => {
            let headline = tr!("home-calendar-saved", path = path.display().to_string());
            cx.show_saved_file(path, headline, tr!("home-calendar-import"));
        }
        Some(Err(reason)) => cx.show_failure(Advice::new(reason, tr!("bundles-another-place"))),
        None => {}
    }
}

/// Returns the names of the organisations whose overdue review others have to start.
fn awaited_reviews<'a>(cx: &PageContext<'a, HomeState>) -> Vec<&'a String> {
    let today = local_time::local_day(cx.now);
    let all = &cx.node_state.workspaces;
    all.values()
        .filter(|it| awaits_next_review(&it.workspace, today))
        .filter(|old| !all.values().any(|new| old.workspace.is_continued_in(&new.workspace)))
        .map(|it| &it.workspace.name)
        .collect()
}

pub(super) fn save_calendar(ui: &Ui, cx: &mut PageContext<'_, HomeState>, agenda: &Agenda) {
    let dates = &[agenda.dates.as_slice(), agenda.closed.as_slice()].concat();
    let only_site = dates.first().filter(|first| dates.iter().all(|it| it.site == first.site));
    let owner = only_site.map_or(tr!("shell-muster"), |it| &it.site);
    // Not translated: a file extension.
    let name = client_file_name(&[owner, tr!("home-calendar-file")], "ics");
    cx.page_state.calendar =
        files::save_bytes(ui.ctx(), &name, muster_report::write_dates(dates).into_bytes());
}

fn draw_row(ui: &mut Ui, cx: &mut PageContext<'_, HomeState>, index: usize, row: &DatedItem) {
    let title = &row.title;
    if index > 0 {
        layout::rule(ui);
    }
    let has_columns = ui.available_width() >= MIN_WIDTH_FOR_COLUMNS;
    let mut is_pressed = false;
    let button = |ui: &mut Ui| {
        let label =
            if row.duty == Some(Duty::Do) { tr!("home-step-done") } else { tr!("home-step-open") };
        is_pressed = Button::secondary(label).name(&format!("{label}: {title}")).ui(ui).clicked();
    };
    ui.spacing_mut().interact_size.y = 36.0;
    layout::row_with_controls(ui, button, |ui| {
        if has_columns {
            let width = draw_day(ui, row);
            ui.add_space((DAY_WIDTH - width).max(0.0));
        }
        layout::stack(ui, 2.0, |ui| {
            if !has_columns {
                draw_day(ui, row);
            }
            text::strong(ui, title);
            text::small(ui, &row.details());
        });
    });
    if is_pressed {
        act_on(cx, row);
    }
}

/// Draws the day, and returns its width.
fn draw_day(ui: &mut Ui, row: &DatedItem) -> f32 {
    let colors = theme::colors(ui);
    let (icon, pair) =
        if row.days < 0 { (icon::CLOCK, colors.bad) } else { (icon::CALENDAR, colors.info) };
    status::chip(ui, icon, &row.describe_day(), pair).rect.width()
}

/// Marks the user's own work as done, and shows that of others on Plan.
fn act_on(cx: &mut PageContext<'_, HomeState>, item: &DatedItem) {
    // Undo and the dialogs work on the workspace shown.
    cx.push_effect(Effect::OpenSite(item.workspace, item.review));
    let route = match item.subject {
        DatedSubject::Action(action) if item.duty == Some(Duty::Do) => {
            mark_done(cx, item, action);
            return cx.push_effect(Effect::Go(Screen::Home));
        }
        DatedSubject::Action(action) => Route::EditAction(action),
        DatedSubject::Routine(routine) => Route::CompleteRoutine(routine),
        DatedSubject::Answers | DatedSubject::NextReview => return,
    };
    cx.push_effect(Effect::Go(Screen::Plan));
    cx.route(route);
}

fn mark_done(cx: &mut PageContext<'_, HomeState>, item: &DatedItem, action: ActionId) {
    let state = ActionState::Done(Some(local_time::local_day(cx.now)));
    let change = SetActionState { review: item.review, action, state };
    match cx.prepare_in(item.workspace, &change) {
        Ok(prepared) => {
            cx.run(prepared);
            cx.push_effect(Effect::ShowUndoable(
                tr!("home-marked-done", title = &item.title),
                String::new(),
            ));
        }
        Err(reason) => cx.show_warning(tr!("shell-no-change"), &reason),
    }
}
