//! Estimates the height of the page, because Word lays out a text only when it opens the file.
//!
//! Lengths are in points. Each is the less favourable one of `assets/report/page.typ` and
//! `docx/page.rs`.

use super::{PrintedList, PrintedPage, PrintedRow};
use crate::{document::to_float, text_fit::count_lines};

/// Room between the margins.
const HEIGHT: f32 = 745.0;
const WIDTH: f32 = 482.0;
/// Distance between two lines, relative to the size of the type.
const LINE: f32 = 1.35;
/// A heading of one line, with the space around it.
const HEADING: f32 = 32.0;
const HEADING_SIZE: f32 = 11.0;

/// Returns whether `page` fits on one sheet.
pub(super) fn fits(page: &PrintedPage) -> bool {
    let [subject, day] = &page.frame.head;
    let chart = page.chart.as_ref().map_or(0.0, |it| it.height * 0.75);
    let chart_width = page.chart.as_ref().map_or(WIDTH, |it| it.width * 0.75);
    let text_width = if page.has_costs() { 248.0 } else { 324.0 };
    let parts = [
        if page.frame.has_logo { 36.0 } else { 0.0 },
        regular(subject, 9.0, 280.0).max(regular(day, 9.0, 190.0)) + 8.0,
        bold(&page.title, if page.has_long_title { 16.5 } else { 19.0 }, WIDTH),
        regular(&page.summary, 11.0, WIDTH) + 6.0,
        if page.remark.is_empty() { 0.0 } else { regular(&page.remark, 9.5, WIDTH) + 3.0 },
        page.decision.as_ref().map_or(0.0, |[_, first, rest]| {
            42.0 + bold(first, 12.0, 456.0) + regular(rest, 10.0, 456.0)
        }),
        (heading_height(&page.scores.heading, chart_width)
            + chart
            + regular(&page.scores.more, 9.0, WIDTH))
        .max(list_height(&page.essentials, 144.0)),
        if page.rows.is_empty() { 0.0 } else { HEADING },
        page.rows.iter().map(|it| row_height(it, text_width)).sum(),
        page.below_rows.iter().map(|it| bold(&it.join(" "), 9.5, WIDTH) + 6.0).sum(),
        page.lists.iter().map(|it| list_height(it, WIDTH - 14.0)).sum(),
        page.remarks.iter().map(|it| bold(&it.join(" "), 9.5, WIDTH) + 6.0).sum(),
        20.0 + regular(&page.footnote, 8.0, WIDTH) + regular(&page.frame.signature, 8.0, WIDTH),
    ];
    parts.iter().sum::<f32>() <= HEIGHT
}

fn heading_height(text: &str, width: f32) -> f32 {
    HEADING + (bold(text, HEADING_SIZE, width) - HEADING_SIZE * LINE).max(0.0)
}

fn list_height(list: &PrintedList, width: f32) -> f32 {
    let lines =
        list.lines.iter().map(|(_, text)| text).chain([&list.more]).filter(|it| !it.is_empty());
    heading_height(&list.heading, width)
        + lines.map(|it| regular(it, 9.5, width) + 3.0).sum::<f32>()
}

fn row_height(row: &PrintedRow, width: f32) -> f32 {
    let text = bold(&row.title, 9.5, width)
        + regular(&row.detail, 9.5, width)
        + row.work.iter().map(|it| regular(it, 9.5, width)).sum::<f32>();
    let cell = |lines: &[String; 2], width| lines.iter().map(|it| regular(it, 9.5, width)).sum();
    text.max(cell(&row.due, 98.0)).max(cell(&row.cost, 76.0)) + 10.0
}

fn regular(text: &str, size: f32, width: f32) -> f32 {
    to_float(count_lines(text, width / size)) * size * LINE
}

fn bold(text: &str, size: f32, width: f32) -> f32 {
    regular(text, size, width / 1.04)
}
