//! Lists activities and evidence that have to be repeated, on Results and Overview.

use egui::Ui;
use muster_view::{
    review::results::DueQuestion,
    text::{i18n::tr, screen::Screen},
};

use crate::{
    command::{Effect, WindowCommand},
    pages::PageContext,
    theme::icon,
    widgets::{
        Button,
        layout::{self, section},
        text,
    },
};

/// Draws the overdue questions, then those without the day of the last activity. Each is a button that leads to Answer.
///
/// `due` must be sorted so that the overdue questions, which have a day, come first. Each group lists `max_listed`
/// questions until the user expands it.
pub fn ui(ui: &mut Ui, cx: &mut PageContext<'_>, due: &[DueQuestion], max_listed: usize) {
    let (overdue, undated) = due.split_at(due.partition_point(|it| it.has_day));
    draw_group(ui, cx, &tr!("results-due", n = overdue.len()), overdue, max_listed);
    draw_group(ui, cx, &tr!("results-undated", n = undated.len()), undated, max_listed);
}

fn draw_group(
    ui: &mut Ui,
    cx: &mut PageContext<'_>,
    title: &str,
    due: &[DueQuestion],
    max_listed: usize,
) {
    if due.is_empty() {
        return;
    }
    section(
        ui,
        title,
        |_| {},
        |ui| {
            let shows_all = cx.drafts.results.shows_all_due;
            let max = if shows_all { due.len() } else { max_listed };
            for it in due.iter().take(max) {
                let name = format!("{}: {}", it.question, it.description);
                let pressed = layout::row_button(ui, &name, false, |ui| {
                    text::icon(ui, icon::CLOCK);
                    ui.vertical(|ui| {
                        ui.spacing_mut().item_spacing.y = 0.0;
                        text::body(ui, &it.question);
                        text::small(ui, &it.description);
                    });
                });
                if pressed.clicked() {
                    cx.drafts.answer.ask_day(it.id.clone());
                    cx.effects.push(Effect::ShowQuestion(Some(it.id.clone())));
                    cx.effects.push(Effect::Run(WindowCommand::Go(Screen::Answer)));
                }
            }
            let hidden = due.len().saturating_sub(max_listed);
            if hidden > 0 {
                let (label, name) = if shows_all {
                    (tr!("results-fewer").to_owned(), tr!("results-fewer-due").to_owned())
                } else {
                    (tr!("results-more", n = hidden), tr!("results-more-due", n = hidden))
                };
                if Button::ghost(&label).name(&name).ui(ui).clicked() {
                    cx.drafts.results.shows_all_due = !shows_all;
                }
            }
        },
    );
}
