//! The list on Home of everything that is due, with one button for each job.

use egui::Ui;
use muster_base::ids::ActionId;
use muster_core::{
    import::file_kind::client_file_name,
    navigation::screen::Screen,
    plan::dates::{DatedItem, DueStep, awaits_next_review},
    text::{advice::Advice, i18n::tr},
};
use muster_model::{content::action::ActionState, plan::SetActionState};
use muster_system::local_time;

use super::{HomeDraft, data::Agenda};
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

/// Draws the section.
pub(super) fn ui(ui: &mut Ui, cx: &mut PageContext<'_, HomeDraft>, agenda: &Agenda) {
    let rows: Vec<_> = agenda.dates.iter().filter(|it| it.is_due()).collect();
    let mut saves = false;
    let calendar = |ui: &mut Ui| {
        let has_dates = agenda.dates.iter().any(|it| it.has_deadline) || !agenda.closed.is_empty();
        saves = has_dates && Button::link(tr!("home-calendar")).ui(ui).clicked();
    };
    layout::section_with_actions(ui, tr!("home-due"), calendar, |ui| {
        layout::card(ui, |ui| {
            let is_waiting = draw_awaited_reviews(ui, cx);
            if rows.is_empty() && !is_waiting {
                text::body(ui, tr!("home-nothing-due"));
                if let Some(it) = agenda.dates.first() {
                    text::small(
                        ui,
                        &tr!(
                            "home-next-date",
                            day = it.describe_day(),
                            title = &it.title,
                            site = &it.site
                        ),
                    );
                }
            }
            let numbered: Vec<_> = rows.iter().enumerate().collect();
            list::shortened(ui, tr!("home-due"), &numbered, MAX_ROWS, |ui, (index, row)| {
                let is_repeated = rows.iter().take(*index).any(|it| it.has_same_step(row));
                draw_row(ui, cx, *index, row, row.step.filter(|_| !is_repeated));
            });
        });
    });
    if saves {
        save_calendar(ui, cx, &[agenda.dates.as_slice(), agenda.closed.as_slice()].concat());
    }
    match cx.drafts.calendar.take() {
        Some(Ok(path)) => {
            let headline = tr!("home-calendar-saved", path = path.display().to_string());
            cx.push_effect(Effect::ShowSavedFile(
                path,
                headline,
                tr!("home-calendar-import").to_owned(),
            ));
        }
        Some(Err(reason)) => cx.show_failure(Advice::new(reason, tr!("bundles-another-place"))),
        None => {}
    }
}

/// Names the overdue reviews that others have to start. Returns whether there are any.
fn draw_awaited_reviews(ui: &mut Ui, cx: &PageContext<'_, HomeDraft>) -> bool {
    let today = local_time::local_day(cx.now);
    let all = &cx.node_state.workspaces;
    let waiting: Vec<_> = all
        .values()
        .filter(|it| awaits_next_review(&it.workspace, today))
        .filter(|old| !all.values().any(|new| old.workspace.is_continued_in(&new.workspace)))
        .collect();
    for synced in &waiting {
        text::body(ui, &tr!("home-review-awaited", name = &synced.workspace.name));
    }
    !waiting.is_empty()
}

fn save_calendar(ui: &Ui, cx: &mut PageContext<'_, HomeDraft>, dates: &[DatedItem]) {
    let only_site = dates.first().filter(|first| dates.iter().all(|it| it.site == first.site));
    let owner = only_site.map_or(tr!("shell-muster"), |it| &it.site);
    // Not translated: a file extension.
    let name = client_file_name(&[owner, tr!("home-calendar-file")], "ics");
    cx.drafts.calendar =
        files::save_bytes(ui.ctx(), &name, muster_report::write_dates(dates).into_bytes());
}

fn draw_row(
    ui: &mut Ui,
    cx: &mut PageContext<'_, HomeDraft>,
    index: usize,
    row: &DatedItem,
    step: Option<DueStep>,
) {
    let title = &row.title;
    if index > 0 {
        layout::rule(ui);
    }
    let has_columns = ui.available_width() >= MIN_WIDTH_FOR_COLUMNS;
    let mut is_pressed = false;
    let button = |ui: &mut Ui| {
        let Some(label) = step.map(DueStep::label) else { return };
        let button = if index == 0 {
            Button::primary(label).ignores_enter()
        } else {
            Button::secondary(label)
        };
        is_pressed = button.name(&format!("{label}: {title}")).ui(ui).clicked();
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
        take_step(cx, row);
    }
}

/// Draws the day, and returns its width.
fn draw_day(ui: &mut Ui, row: &DatedItem) -> f32 {
    let colors = theme::colors(ui);
    let (icon, pair) =
        if row.days < 0 { (icon::CLOCK, colors.bad) } else { (icon::CALENDAR, colors.info) };
    status::chip(ui, icon, &row.describe_day(), pair).rect.width()
}

fn take_step(cx: &mut PageContext<'_, HomeDraft>, item: &DatedItem) {
    let Some(step) = item.step else { return };
    // Undo and the dialogs work on the workspace shown.
    cx.push_effect(Effect::OpenSite(item.workspace, item.review));
    let (screen, route) = match step {
        DueStep::MarkDone(action) => {
            mark_done(cx, item, action);
            (Screen::Home, None)
        }
        DueStep::CompleteRoutine(routine) => (Screen::Plan, Some(Route::CompleteRoutine(routine))),
        DueStep::AskForStatus(action) => (Screen::Plan, Some(Route::AskStatus(Some(action)))),
        DueStep::ChooseOwner => (Screen::Plan, None),
        DueStep::Answer => (Screen::Answer, Some(Route::AnswersOf(None))),
        DueStep::Collect => (Screen::Collect, None),
        DueStep::StartReview => (Screen::Home, Some(Route::NextReview)),
    };
    cx.push_effect(Effect::Go(screen));
    cx.effects.extend(route.map(Effect::Route));
}

fn mark_done(cx: &mut PageContext<'_, HomeDraft>, item: &DatedItem, action: ActionId) {
    let Some(synced) = cx.node_state.workspaces.get(&item.workspace) else { return };
    if let Some(reason) = cx.state.read_only.as_ref().or(synced.sync.read_only.as_ref()) {
        return cx.show_warning(tr!("shell-no-change"), reason);
    }
    let state = ActionState::Done(Some(local_time::local_day(cx.now)));
    let change = SetActionState { review: item.review, action, state };
    match cx.prepare_in(&synced.workspace, &change) {
        Ok(changeset) => {
            cx.commit_confirmed(changeset);
            cx.push_effect(Effect::ShowUndoable(
                tr!("home-marked-done", title = &item.title),
                String::new(),
            ));
        }
        Err(reason) => cx.show_warning(tr!("shell-no-change"), &reason),
    }
}
