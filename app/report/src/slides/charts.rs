//! The slides with a chart: the scores, and the plan on a time axis.

use muster_core::{
    charts::scores::{ScoreChart, ScoreChartRow},
    text::i18n::tr,
};

use super::{
    canvas::{
        Canvas, HEIGHT, Ink,
        TypeSize::{Body, Figure, Lead, Small},
        WIDTH, area,
    },
    deck::{PlanSlide, ScoreSlide, TimelineRow},
    panels::draw_list,
};
use crate::document::{ALERT, to_float};

/// Width of the chart of the scores, with its labels.
const CHART_WIDTH: f32 = 570.0;
/// Lower edge of its rows.
const CHART_BOTTOM: f32 = HEIGHT - 42.0;
/// Three lines: more would crowd the chart.
const SUMMARY_HEIGHT: f32 = 56.0;
/// Height of all rows of the plan.
const PLAN_HEIGHT: f32 = HEIGHT - 58.0;
/// The time axis of the plan.
const TIME: Axis = Axis { left: 400.0, width: 340.0 };

/// A horizontal axis.
#[derive(Clone, Copy)]
pub(super) struct Axis {
    pub left: f32,
    pub width: f32,
}

impl Axis {
    pub(super) fn x(self, share: f32) -> f32 {
        self.left + self.width * share.clamp(0.0, 1.0)
    }

    /// Draws the `bands` of the tiers from `top` on, each with its name.
    pub(super) fn draw_bands(
        self,
        canvas: &mut Canvas<'_>,
        bands: &[(f32, String)],
        top: f32,
        height: f32,
    ) {
        let ends = bands.iter().skip(1).map(|&(start, _)| start).chain([1.0]);
        let mut names = Vec::new();
        for (step, ((start, name), end)) in bands.iter().zip(ends).enumerate() {
            let x = self.x(*start);
            let width = self.x(end) - self.x(*start);
            let ink = if step == 0 { Ink::Grey(4) } else { Ink::Tint(2 + 26 * step / bands.len()) };
            canvas.rect(area(x, top, width, height), ink);
            // The name of a narrow band may reach a little into its neighbours.
            names.push((
                area(x - 8.0, top, width + 16.0, 26.0).centred().middle(),
                [Small.text(name).ink(Ink::Muted)],
            ));
        }
        canvas.matching_texts(&names);
    }
}

/// Returns whether the room above the chart of the scores holds all of `summary`.
pub(crate) fn holds_summary(summary: &str) -> bool {
    area(0.0, 0.0, WIDTH, SUMMARY_HEIGHT).holds(&[Small.text(summary)])
}

/// Returns the number of rows that a slide of the plan holds, if it has these `titles`.
pub(crate) fn count_plan_rows<'a>(titles: impl Iterator<Item = &'a str>) -> usize {
    let column = area(0.0, 0.0, TIME.left - 14.0, 0.0);
    // A title leaves one line for the owner.
    let needed =
        titles.map(|it| column.height_of(&[Small.text(it).bold()]) + 16.0).fold(0.0, f32::max);
    (1..=6).rfind(|it| needed * to_float(*it) <= PLAN_HEIGHT).unwrap_or(1)
}

pub(super) fn draw_scores(canvas: &mut Canvas<'_>, slide: &ScoreSlide) {
    let is_long = !area(0.0, 0.0, WIDTH, SUMMARY_HEIGHT).holds(&[Body.text(&slide.summary)]);
    let summary = [if is_long { Small } else { Lead }.text(&slide.summary)];
    let height = [0.0, 23.0]
        .into_iter()
        .find(|it| area(0.0, 0.0, WIDTH, *it).holds(&summary))
        .unwrap_or(SUMMARY_HEIGHT);
    canvas.text(area(0.0, 0.0, WIDTH, height), &summary);
    let mut left = 0.0;
    let mut top = if slide.summary.is_empty() { 0.0 } else { height + 14.0 };
    if slide.chart.rows.iter().any(|it| it.now.is_some()) {
        let rows: Vec<_> = slide.chart.rows.iter().map(|it| it.description.as_str()).collect();
        canvas.chart(area(0.0, top, CHART_WIDTH, HEIGHT - top), &rows.join("; "), |canvas| {
            draw_score_chart(canvas, &slide.chart, top);
        });
        canvas.rect(area(CHART_WIDTH + 10.0, top, 0.8, HEIGHT - top), Ink::Grey(16));
        left = CHART_WIDTH + 28.0;
    }
    if !slide.score.is_empty() {
        let score = [
            Figure.text(&slide.score).bold().ink(Ink::Accent),
            Body.text(&slide.change).ink(Ink::Muted),
        ];
        canvas.text(area(left, top, WIDTH - left, 66.0), &score);
        top += 78.0;
    }
    draw_list(canvas, &slide.essentials, Axis { left, width: WIDTH - left }, top, Body);
}

fn draw_score_chart(canvas: &mut Canvas<'_>, chart: &ScoreChart, start: f32) {
    let widest = |text: fn(&ScoreChartRow) -> &str| {
        to_float(chart.rows.iter().map(|it| text(it).chars().count()).max().unwrap_or(0)) * 10.0
    };
    let titles = widest(|it| &it.title).min(240.0);
    let values = widest(|it| &it.value_label).min(100.0) + 12.0;
    let axis = Axis { left: titles + 12.0, width: CHART_WIDTH - titles - values - 26.0 };
    let top = if chart.bands.is_empty() { start } else { start + 24.0 };
    if chart.bands.is_empty() {
        canvas.rect(area(axis.left, start, axis.width, CHART_BOTTOM - start), Ink::Grey(4));
    }
    axis.draw_bands(canvas, &chart.bands, start, CHART_BOTTOM - start);
    for (share, label) in &chart.ticks {
        let place = area(axis.x(*share) - 45.0, CHART_BOTTOM + 3.0, 90.0, 16.0).centred();
        canvas.text(place, &[Small.text(label).ink(Ink::Muted)]);
    }
    let height = (CHART_BOTTOM - top) / to_float(chart.rows.len());
    let mut labels = Vec::new();
    for (nth, row) in chart.rows.iter().enumerate() {
        let y = top + height * (to_float(nth) + 0.5);
        let cell = |x, width| area(x, y - height / 2.0, width, height).middle();
        labels.push((cell(0.0, titles), [Body.text(&row.title)]));
        labels.push((cell(axis.x(1.0) + 14.0, values), [Body.text(&row.value_label).bold()]));
        canvas.rule(axis.left, y, axis.width);
        let marks = [row.now, row.before, row.target].map(|mark| mark.map(|it| axis.x(it)));
        if let [Some(now), Some(before), _] = marks {
            canvas.rect(area(now.min(before), y - 1.5, (now - before).abs(), 3.0), Ink::Accent);
        }
        draw_marks(canvas, marks, y);
    }
    canvas.matching_texts(&labels);
    draw_legend(canvas, chart, axis.left);
}

/// Draws the marks for now, last time and the target.
fn draw_marks(canvas: &mut Canvas<'_>, places: [Option<f32>; 3], y: f32) {
    let [now, before, target] = places;
    if let Some(x) = target {
        canvas.rect(area(x - 1.5, y - 9.0, 3.0, 18.0), Ink::Text);
    }
    if let Some(x) = before {
        canvas.disc(x, y, 6.0, Ink::Muted);
        canvas.disc(x, y, 4.5, Ink::WHITE);
    }
    if let Some(x) = now {
        canvas.disc(x, y, 7.0, Ink::Accent);
    }
}

fn draw_legend(canvas: &mut Canvas<'_>, chart: &ScoreChart, mut x: f32) {
    let has_before = chart.rows.iter().any(|it| it.before.is_some());
    let has_target = chart.rows.iter().any(|it| it.target.is_some());
    let mut places = [None; 3];
    let entries = places.iter_mut().zip(&chart.legend).zip([
        has_before || has_target,
        has_before,
        has_target,
    ]);
    for ((place, name), _) in entries.filter(|&(_, is_shown)| is_shown) {
        let width = (to_float(name.chars().count()) * 8.0 + 10.0).min(170.0);
        *place = Some(x + 7.0);
        canvas.text(
            area(x + 20.0, HEIGHT - 17.0, width, 16.0).middle(),
            &[Small.text(name).ink(Ink::Muted)],
        );
        x += width + 28.0;
    }
    draw_marks(canvas, places, HEIGHT - 9.0);
}

pub(super) fn draw_plan(canvas: &mut Canvas<'_>, slide: &PlanSlide) {
    let rows: Vec<_> = slide.rows.iter().map(|it| format!("{}: {}", it.title, it.due)).collect();
    canvas.chart(area(0.0, 0.0, WIDTH, HEIGHT), &rows.join("; "), |it| draw_timeline(it, slide));
}

fn draw_timeline(canvas: &mut Canvas<'_>, slide: &PlanSlide) {
    let top = 22.0;
    let count = to_float(slide.rows.len());
    let height = (PLAN_HEIGHT / count).min(100.0);
    let bottom = top + height * count;
    let muted = |text| [Small.text(text).ink(Ink::Muted)];
    let costs = |y, height| area(TIME.x(1.0) + 4.0, y, WIDTH - TIME.x(1.0) - 4.0, height).right();
    canvas.text(area(0.0, 0.0, TIME.left, 16.0), &muted(tr!("slides-action-and-owner")));
    let width = TIME.width / to_float(slide.periods.len());
    for (nth, label) in slide.periods.iter().enumerate() {
        let x = TIME.left + width * to_float(nth);
        canvas.text(area(x, 0.0, width, 16.0).centred(), &muted(label));
        if nth % 2 == 0 {
            canvas.rect(area(x, top, width, bottom - top), Ink::Grey(4));
        }
    }
    let mut titles = Vec::new();
    for (nth, row) in slide.rows.iter().enumerate() {
        let y = top + height * to_float(nth);
        canvas.rule(0.0, y, WIDTH);
        let texts =
            [Body.text(&row.title).bold(), Small.text(&row.owner).ink(Ink::Muted).below(1.0)];
        titles.push((area(0.0, y, TIME.left - 14.0, height).middle(), texts));
        draw_due(canvas, row, y + height / 2.0);
        canvas.text(
            costs(y, height).middle(),
            &[Body.text(&row.cost), Small.text(&row.overrun).ink(Ink::Fixed(ALERT))],
        );
    }
    canvas.matching_texts(&titles);
    canvas.rect(area(0.0, bottom, WIDTH, 0.8), Ink::Text);
    if !slide.total.is_empty() {
        canvas.text(costs(0.0, 16.0), &muted(tr!("plan-field-cost")));
        let cell = |x, width| area(x, bottom + 4.0, width, 32.0).middle();
        canvas.text(cell(0.0, 150.0), &[Lead.text(tr!("board-total")).bold()]);
        canvas.text(cell(150.0, 360.0), &muted(&slide.remark));
        canvas.text(cell(520.0, WIDTH - 520.0).right(), &[Lead.text(&slide.total).bold()]);
    }
}

/// Draws a line up to the due date, with that date beside its end, or above it if there is no room.
fn draw_due(canvas: &mut Canvas<'_>, row: &TimelineRow, y: f32) {
    let x = TIME.x(row.end.unwrap_or(0.0));
    let (line, ink) = if row.is_delayed {
        (Ink::Fixed(ALERT), Ink::Fixed(ALERT))
    } else {
        (Ink::Accent, Ink::Text)
    };
    if row.end.is_some() {
        canvas.rect(area(TIME.left, y - 2.0, x - TIME.left, 4.0), line);
        canvas.disc(x, y, 7.0, line);
    }
    let label = [Small.text(&row.due).ink(ink)];
    let beside = area(x + 13.0, y - 8.0, TIME.x(1.0) - x, 16.0);
    let above = area(x + 7.0 - TIME.width, y - 24.0, TIME.width, 16.0).right();
    canvas.text(if beside.holds(&label) { beside } else { above }, &label);
}
