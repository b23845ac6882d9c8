//! Text field for a day, such as `2026-03-31` or `in 2 weeks`.

use egui::{Response, Ui};
use muster_model::time::Date;
use muster_view::text::{
    day::{parse_due_day, parse_relative_day},
    i18n::tr,
    labels,
};

use crate::{
    theme,
    widgets::{field, text},
};

/// Draws the field for a due date. A line below it shows the day that was understood, an error, or examples. The line is always
/// drawn, so that the layout doesn't shift.
pub fn draw_field(ui: &mut Ui, label: &str, typed: &mut String, today: Date) -> Response {
    let (year, ..) = today.parts();
    let examples = tr!("words-day-examples", year = year.saturating_add(1).to_string());
    draw_with_examples(ui, label, typed, |it| parse_due_day(it, today), &examples)
}

/// Draws the field as [`draw_field`] does, with examples of days in the past.
pub fn draw_past_field(ui: &mut Ui, label: &str, typed: &mut String, today: Date) -> Response {
    draw_with_examples(
        ui,
        label,
        typed,
        |it| parse_relative_day(it, today),
        tr!("words-day-past-examples"),
    )
}

fn draw_with_examples(
    ui: &mut Ui,
    label: &str,
    typed: &mut String,
    parse: impl Fn(&str) -> Option<Date>,
    examples: &str,
) -> Response {
    let response = field::field(ui, label, tr!("words-day-hint"), typed);
    let parsed = parse(typed);
    if response.lost_focus()
        && let Some(day) = parsed
    {
        *typed = labels::format_day(day);
    }
    let ink = theme::colors(ui).bad.ink;
    match parsed {
        _ if typed.trim().is_empty() => text::small(ui, examples),
        Some(day) => text::small(ui, &labels::format_day(day)),
        None => {
            let error = egui::RichText::new(tr!("words-day-wrong")).small().color(ink);
            ui.label(error)
        }
    };
    response
}
