//! Text field for a day, such as `31 March 2026` or `in 2 weeks`.

use egui::{Response, Ui};
use muster_base::time::Date;
use muster_core::text::{
    day::{parse_ambiguous_day, parse_due_day, parse_relative_day},
    i18n::tr,
    labels,
};

use crate::{
    theme,
    widgets::{Button, field, text},
};

/// Draws the field for a due date. A line below it shows the day that was understood, an error, or
/// examples. The line is always drawn, so that the layout doesn't shift.
pub fn draw_field(ui: &mut Ui, label: &str, typed: &mut String, today: Date) -> Response {
    let (year, ..) = today.parts();
    let examples = tr!("labels-day-examples", year = year.saturating_add(1).to_string());
    draw_with_examples(ui, label, typed, |it| parse_due_day(it, today), &examples)
}

/// Draws the field as [`draw_field`] does, with examples of days in the past.
pub fn draw_past_field(ui: &mut Ui, label: &str, typed: &mut String, today: Date) -> Response {
    draw_with_examples(
        ui,
        label,
        typed,
        |it| parse_relative_day(it, today),
        tr!("labels-day-past-examples"),
    )
}

fn draw_with_examples(
    ui: &mut Ui,
    label: &str,
    typed: &mut String,
    parse: impl Fn(&str) -> Option<Date>,
    examples: &str,
) -> Response {
    let response = field::field(ui, label, tr!("labels-day-hint"), typed);
    let parsed = parse(typed);
    if response.lost_focus()
        && let Some(day) = parsed
    {
        *typed = labels::format_day(day);
    }
    ui.horizontal(|ui| {
        ui.set_min_height(theme::ROW);
        match parsed.map(labels::format_day) {
            _ if typed.trim().is_empty() => drop(text::small(ui, examples)),
            Some(day) if day == *typed => {}
            Some(day) => drop(text::small(ui, &day)),
            None => draw_help(ui, typed),
        }
    });
    response
}

/// Offers the two days that `typed` can mean, or else says how to write a day.
fn draw_help(ui: &mut Ui, typed: &mut String) {
    let Some(days) = parse_ambiguous_day(typed) else {
        let ink = theme::colors(ui).bad.ink;
        ui.label(egui::RichText::new(tr!("labels-day-wrong")).small().color(ink));
        return;
    };
    text::small(ui, tr!("labels-day-which"));
    for day in days.map(labels::format_day) {
        if Button::link(&day).ui(ui).clicked() {
            *typed = day;
        }
    }
}
