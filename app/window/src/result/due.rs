//! Lists evidence that must be renewed, on Result.

use egui::Ui;
use muster_view::{review::results::DueQuestion, text::i18n::tr};

use super::Drafts;
use crate::{
    page::PageContext,
    route::Route,
    theme::icon,
    widgets::{layout::section, list, text},
};

/// Draws the overdue questions, then those without a date. Each is a button that leads to Answer.
///
/// `due` must be sorted so that the overdue questions, which have a day, come first. Each group lists `max_listed`
/// questions until the user expands it.
pub fn ui(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>, due: &[DueQuestion], max_listed: usize) {
    let (overdue, undated) = due.split_at(due.partition_point(|it| it.has_day));
    draw_group(ui, cx, &tr!("results-due", n = overdue.len()), overdue, max_listed);
    draw_group(ui, cx, &tr!("results-undated", n = undated.len()), undated, max_listed);
}

fn draw_group(
    ui: &mut Ui,
    cx: &mut PageContext<'_, Drafts>,
    title: &str,
    due: &[DueQuestion],
    max_listed: usize,
) {
    if due.is_empty() {
        return;
    }
    section(ui, title, |ui| {
        list::shortened(ui, title, due, max_listed, |ui, it| {
            let name = format!("{}: {}", it.question, it.description);
            let pressed = list::entry(ui, &name, icon::CLOCK, |ui| {
                text::body(ui, &it.question);
                text::small(ui, &it.description);
            });
            if pressed.clicked() {
                cx.route(Route::TestDay(it.id.clone()));
                cx.go_to_answer(&it.id);
            }
        });
    });
}
