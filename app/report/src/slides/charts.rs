//! The slides with a chart: the scores, their change, and the plan on a time axis.

use muster_view::{
    charts::scores::{ScoreChart, ScoreChartRow},
    text::i18n::tr,
};

use super::{
    canvas::{
        Canvas, HEIGHT, Ink, SlideText,
        TypeSize::{Body, Figure, Lead, Small},
        WIDTH, area,
    },
    deck::{BarKind, ChangeSlide, PlanSlide, ScoreSlide, TimelineRow},
};
use crate::document::{ALERT, TextColumn, to_float};

/// Width of the chart of the scores, with its labels.
const CHART_WIDTH: f32 = 610.0;
/// Lower edge of its rows.
const CHART_BOTTOM: f32 = HEIGHT - 42.0;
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
        let ends = bands.iter().skip(1).map(|it| it.0).chain([1.0]);
        let mut names = Vec::new();
        for (step, ((start, name), end)) in bands.iter().zip(ends).enumerate() {
            let (x, width) = (self.x(*start), self.x(end) - self.x(*start));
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

pub(super) fn draw_scores(canvas: &mut Canvas<'_>, slide: &ScoreSlide) {
    let mut left = 0.0;
    if slide.chart.rows.iter().any(|it| it.now.is_some()) {
        draw_score_chart(canvas, &slide.chart);
        canvas.rect(area(CHART_WIDTH + 10.0, 0.0, 0.8, HEIGHT), Ink::Grey(16));
        left = CHART_WIDTH + 28.0;
    }
    canvas.text(
        area(left, 0.0, WIDTH - left, 45.0),
        &[Figure.text(&slide.score).bold().ink(Ink::Accent)],
    );
    let top = if slide.score.is_empty() { 0.0 } else { 46.0 };
    let place = area(left, top, WIDTH - left, HEIGHT - top);
    let mut texts: Vec<SlideText<'_>> = slide.remarks.iter().flat_map(remark_texts).collect();
    // Reservations about the result must be read whole, even in fine print.
    let is_small = !place.holds(&texts);
    if is_small {
        texts = texts.into_iter().map(SlideText::smaller).collect();
    }
    for extra in &slide.extras {
        let large = texts.iter().copied().chain(remark_texts(extra)).collect::<Vec<_>>();
        let small =
            texts.iter().copied().chain(remark_texts(extra).map(SlideText::smaller)).collect();
        let mut choices = [large, small].into_iter().skip(usize::from(is_small));
        texts = choices.find(|it| place.holds(it)).unwrap_or(texts);
    }
    canvas.text(place, &texts);
}

fn remark_texts(remark: &TextColumn) -> impl Iterator<Item = SlideText<'_>> {
    let ink = if remark.heading.is_empty() { Ink::Text } else { Ink::Muted };
    let lines = remark.lines.iter().map(move |it| Body.text(it).ink(ink).below(3.0));
    [Body.text(&remark.heading).bold().below(12.0)].into_iter().chain(lines)
}

fn draw_score_chart(canvas: &mut Canvas<'_>, chart: &ScoreChart) {
    let widest = |text: fn(&ScoreChartRow) -> &str| {
        to_float(chart.rows.iter().map(|it| text(it).chars().count()).max().unwrap_or(0)) * 10.0
    };
    let (titles, changes) = (widest(|it| &it.title).min(220.0), widest(|it| &it.change_label));
    let values = widest(|it| &it.value_label).min(100.0) + 12.0;
    let axis = Axis { left: titles + 12.0, width: CHART_WIDTH - titles - values - changes - 26.0 };
    let top = if chart.bands.is_empty() { 0.0 } else { 24.0 };
    if chart.bands.is_empty() {
        canvas.rect(area(axis.left, 0.0, axis.width, CHART_BOTTOM), Ink::Grey(4));
    }
    axis.draw_bands(canvas, &chart.bands, 0.0, CHART_BOTTOM);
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
        canvas.text(
            cell(CHART_WIDTH - changes, changes + 6.0),
            &[Small.text(&row.change_label).ink(Ink::Muted)],
        );
        canvas.rule(axis.left, y, axis.width);
        let marks = [row.now, row.before, row.target].map(|it| it.map(|it| axis.x(it)));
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
    for ((place, name), _) in entries.filter(|it| it.1) {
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

pub(super) fn draw_change(canvas: &mut Canvas<'_>, slide: &ChangeSlide) {
    let bottom = HEIGHT - 148.0;
    let y = |share: f32| bottom - (bottom - 46.0) * share;
    if let Some((share, label)) = &slide.limit {
        canvas.rect(area(0.0, 0.0, WIDTH, y(*share)), Ink::Tint(7));
        canvas.text(area(8.0, 5.0, 400.0, 16.0), &[Small.text(label).ink(Ink::Muted)]);
    }
    let slot = WIDTH / to_float(slide.bars.len());
    let width = (slot * 0.68).min(130.0);
    let mut labels = Vec::new();
    for (nth, bar) in slide.bars.iter().enumerate() {
        let (left, top) = (slot * to_float(nth), y(bar.from.max(bar.to)));
        let x = left + (slot - width) / 2.0;
        let (fill, ink) = match bar.kind {
            BarKind::Total => (Ink::Deep, Ink::Text),
            BarKind::Progress => (Ink::Accent, Ink::Accent),
            BarKind::OtherCause => (Ink::Grey(36), Ink::Text),
        };
        canvas.rect(area(x, top, width, (y(bar.from.min(bar.to)) - top).max(1.5)), fill);
        if bar.kind != BarKind::Total {
            canvas.rect(area(x + width - slot, y(bar.from), slot - width, 0.8), Ink::Muted);
            canvas.rect(area(x + width, y(bar.to), slot - width, 0.8), Ink::Muted);
        }
        canvas.text(
            area(left, top - 25.0, slot, 23.0).centred(),
            &[Lead.text(&bar.figure).bold().ink(ink)],
        );
        labels.push((
            area(left + 3.0, bottom + 6.0, slot - 6.0, 59.0).centred(),
            [Body.text(&bar.label).ink(ink)],
        ));
    }
    canvas.rect(area(0.0, bottom, WIDTH, 0.8), Ink::Muted);
    canvas.matching_texts(&labels);
    canvas.text(area(0.0, HEIGHT - 82.0, WIDTH, 86.0).middle(), &[Body.text(&slide.text)]);
}

pub(super) fn draw_plan(canvas: &mut Canvas<'_>, slide: &PlanSlide) {
    let (top, count) = (22.0, to_float(slide.rows.len()));
    let height = ((HEIGHT - top - 36.0) / count).min(76.0);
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
            [Body.text(&row.title).bold(), Small.text(&row.detail).ink(Ink::Muted).below(1.0)];
        titles.push((area(0.0, y, TIME.left - 14.0, height).middle(), texts));
        draw_due(canvas, row, y + height / 2.0);
        canvas.text(costs(y, height).middle(), &[Body.text(&row.cost)]);
    }
    canvas.matching_texts(&titles);
    canvas.rect(area(0.0, bottom, WIDTH, 0.8), Ink::Text);
    if !slide.total.is_empty() {
        canvas.text(costs(0.0, 16.0), &muted(tr!("update-cost")));
        let cell = |x, width| area(x, bottom + 4.0, width, 32.0).middle();
        canvas.text(cell(0.0, 110.0), &[Lead.text(tr!("update-total")).bold()]);
        canvas.text(cell(110.0, 400.0), &muted(&slide.remark));
        canvas.text(cell(520.0, WIDTH - 520.0).right(), &[Lead.text(&slide.total).bold()]);
    }
}

/// Draws a line up to the due date, with that date beside its end, or above it if there is no room.
fn draw_due(canvas: &mut Canvas<'_>, row: &TimelineRow, y: f32) {
    let (x, width) = (TIME.x(row.end.unwrap_or(0.0)), 150.0);
    let (line, ink) = if row.is_overdue {
        (Ink::Fixed(ALERT), Ink::Fixed(ALERT))
    } else {
        (Ink::Accent, Ink::Text)
    };
    if row.end.is_some() {
        canvas.rect(area(TIME.left, y - 2.0, x - TIME.left, 4.0), line);
        canvas.disc(x, y, 7.0, line);
    }
    let place = if x + width < TIME.x(1.0) {
        area(x + 13.0, y - 8.0, TIME.x(1.0) - x, 16.0)
    } else {
        area(x - width - 10.0, y - 20.0, width, 16.0).right()
    };
    canvas.text(place.middle(), &[Small.text(&row.due).ink(ink)]);
}
