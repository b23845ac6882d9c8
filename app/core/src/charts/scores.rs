//! Scores on one axis: each row with its value now, last time and its target, on the bands of the
//! tiers.

use super::scene::{
    ChartInk, ChartMark, ChartPoint, ChartScene, TextAnchor, characters_in, clamp_share, point,
    text_mark, to_f32,
};
use crate::text::i18n::tr;

/// Content of the chart. Positions on the axis are shares from 0 to 1.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct ScoreChart {
    pub title: String,
    pub rows: Vec<ScoreChartRow>,
    /// Start and name of each band, the lowest first; may be empty.
    pub bands: Vec<(f32, String)>,
    /// Positions and labels of the axis.
    pub ticks: Vec<(f32, String)>,
    /// Names of the three marks: now, last time and target.
    pub legend: [String; 3],
}

/// A row. A value that is `None` has no mark.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct ScoreChartRow {
    pub title: String,
    pub now: Option<f32>,
    pub before: Option<f32>,
    pub target: Option<f32>,
    /// The value as text.
    pub value_label: String,
    /// Text for screen readers.
    pub description: String,
}

const TEXT_SIZE: f32 = 12.5;
/// On paper this is 9 pt.
const SMALL_SIZE: f32 = 12.0;
const LINE_HEIGHT: f32 = 15.0;
/// Space above and below the text of a row, together. With more than [`MANY_ROWS`] it is a third of
/// that.
const ROW_SPACE: f32 = 9.0;
const MANY_ROWS: usize = 7;
/// Height of the names of the bands.
const BAND_HEIGHT: f32 = 22.0;
/// Widest column of titles, as a share of the chart's width.
const MAX_TITLES: f32 = 0.46;
const RADIUS: f32 = 6.0;
/// Average width of a character.
const CHARACTER: f32 = 7.2;

/// Horizontal layout.
struct Columns {
    /// Ends of the axis.
    left: f32,
    right: f32,
    /// Width of the chart.
    width: f32,
}

impl Columns {
    fn x(&self, share: f32) -> f32 {
        (self.right - self.left).mul_add(clamp_share(share), self.left)
    }
}

/// Draws `chart`, `width` wide. Long titles are wrapped, never cut.
pub fn draw_scores(chart: &ScoreChart, width: f32) -> ChartScene {
    draw_tall_scores(chart, width, 0.0).0
}

/// Draws `chart` with rows of at least `min_height`, and returns the middle of each row too, for
/// controls beside it.
pub fn draw_tall_scores(chart: &ScoreChart, width: f32, min_height: f32) -> (ChartScene, Vec<f32>) {
    let (mut scene, middles) = draw_rows(chart, width, min_height);
    let (legend, _) = legend_marks(chart, point(RADIUS, scene.height + 14.0));
    if !legend.is_empty() {
        scene.height += 24.0;
    }
    scene.marks.extend(legend);
    (scene, middles)
}

/// Draws the legend of `chart` alone.
pub fn draw_legend(chart: &ScoreChart) -> ChartScene {
    let (marks, width) = legend_marks(chart, point(RADIUS, 10.0));
    let group = ChartMark::Group { label: chart.legend.join(", "), marks };
    ChartScene { title: tr!("charts-legend").to_owned(), width, height: 20.0, marks: vec![group] }
}

/// Draws `chart` as [`draw_tall_scores`] does, but without its legend.
pub fn draw_rows(chart: &ScoreChart, width: f32, min_height: f32) -> (ChartScene, Vec<f32>) {
    let widest = |text: fn(&ScoreChartRow) -> &str| {
        to_f32(chart.rows.iter().map(|it| text(it).chars().count()).max().unwrap_or(0)) * CHARACTER
    };
    let titles = widest(|it| &it.title).min(width * MAX_TITLES);
    let right = width - widest(|it| &it.value_label) - 2.5 * RADIUS;
    let columns = Columns { left: titles + 2.5 * RADIUS, right, width };
    let space = if chart.rows.len() > MANY_ROWS { ROW_SPACE / 3.0 } else { ROW_SPACE };
    let mut bottom = BAND_HEIGHT;
    let mut rows = Vec::new();
    let mut middles = Vec::new();
    for row in &chart.rows {
        let lines = wrap(&row.title, characters_in(titles + 2.5 * RADIUS));
        let height = to_f32(lines.len()).mul_add(LINE_HEIGHT, space).max(min_height);
        middles.push(bottom + height / 2.0);
        rows.push(draw_row(row, &lines, &columns, bottom + height / 2.0));
        bottom += height;
    }
    let mut marks = draw_bands(chart, &columns, bottom);
    marks.extend(rows);
    (ChartScene { title: chart.title.clone(), width, height: bottom, marks }, middles)
}

/// Draws the bands down to `bottom`. Their names stand at the top if all fit, or else the numbers
/// of the axis.
fn draw_bands(chart: &ScoreChart, columns: &Columns, bottom: f32) -> Vec<ChartMark> {
    let starts = chart.bands.iter().map(|&(share, _)| columns.x(share));
    let mut spans: Vec<_> = starts.clone().zip(starts.skip(1).chain([columns.right])).collect();
    let names = spans.iter().zip(&chart.bands).map(|((from, to), (_, name))| {
        let fits = name.chars().count() <= characters_in((to - from) * 1.15);
        fits.then_some((from.midpoint(*to), name))
    });
    let (top, labels) = match names.collect::<Option<Vec<_>>>() {
        Some(names) if !names.is_empty() => (0.0, names),
        Some(_) | None => (
            BAND_HEIGHT,
            chart.ticks.iter().map(|(share, label)| (columns.x(*share), label)).collect(),
        ),
    };
    if spans.is_empty() {
        spans.push((columns.left, columns.right));
    }
    let bands = spans.iter().enumerate().map(|(step, (from, to))| ChartMark::Rect {
        from: point(from + 0.75, top),
        to: point(to - 0.75, bottom),
        fill: ChartInk::Band { step, steps: spans.len() },
        corner: 4.0,
    });
    let label = |(x, text): (f32, &String)| {
        text_mark(
            point(x, BAND_HEIGHT / 2.0),
            text,
            TextAnchor::Middle,
            SMALL_SIZE,
            ChartInk::Muted,
        )
    };
    bands.chain(labels.into_iter().map(label)).collect()
}

fn draw_row(row: &ScoreChartRow, lines: &[String], columns: &Columns, y: f32) -> ChartMark {
    let at = |share: f32| point(columns.x(share), y);
    let line =
        |from, to, ink, width| ChartMark::Line { points: vec![at(from), at(to)], ink, width };
    let text =
        |x, y, text: &str, size, ink| text_mark(point(x, y), text, TextAnchor::Start, size, ink);
    let mut marks = vec![line(0.0, 1.0, ChartInk::Grid, 0.4)];
    for (nth, title) in lines.iter().enumerate() {
        let offset = to_f32(nth) - to_f32(lines.len() - 1) / 2.0;
        marks.push(text(0.0, offset.mul_add(LINE_HEIGHT, y), title, TEXT_SIZE, ChartInk::Text));
    }
    marks.extend(row.before.zip(row.now).map(|(from, to)| line(from, to, ChartInk::Main, 2.5)));
    marks.extend(row.target.map(|it| target_mark(at(it))));
    marks.extend(row.before.into_iter().flat_map(|it| before_marks(at(it))));
    marks.extend(row.now.map(|it| now_mark(at(it))));
    let ink = if row.now.is_some() { ChartInk::Strong } else { ChartInk::Muted };
    marks.push(text_mark(
        point(columns.width, y),
        &row.value_label,
        TextAnchor::End,
        TEXT_SIZE,
        ink,
    ));
    ChartMark::Group { label: row.description.clone(), marks }
}

type DrawMark = fn(ChartPoint) -> Vec<ChartMark>;

/// Names the marks that the chart has, and returns the right end. A chart with only one kind needs
/// no legend.
fn legend_marks(chart: &ScoreChart, mut at: ChartPoint) -> (Vec<ChartMark>, f32) {
    let has_before = chart.rows.iter().any(|it| it.before.is_some());
    let has_target = chart.rows.iter().any(|it| it.target.is_some());
    let kinds: [(bool, DrawMark); 3] = [
        (has_before || has_target, |it| vec![now_mark(it)]),
        (has_before, |it| before_marks(it).into()),
        (has_target, |it| vec![target_mark(it)]),
    ];
    let mut marks = Vec::new();
    for ((_, draw), name) in kinds.iter().zip(&chart.legend).filter(|((is_drawn, _), _)| *is_drawn)
    {
        marks.extend(draw(at));
        let start = point(at.x + 2.0 * RADIUS, at.y);
        marks.push(text_mark(start, name, TextAnchor::Start, SMALL_SIZE, ChartInk::Muted));
        at.x += to_f32(name.chars().count()).mul_add(CHARACTER, 5.0 * RADIUS);
    }
    (marks, (at.x - 3.0 * RADIUS).max(0.0))
}

fn now_mark(centre: ChartPoint) -> ChartMark {
    ChartMark::Circle { centre, radius: RADIUS, fill: ChartInk::Main }
}

/// Returns a ring.
fn before_marks(centre: ChartPoint) -> [ChartMark; 2] {
    let disc = |radius, fill| ChartMark::Circle { centre, radius, fill };
    [disc(RADIUS - 1.0, ChartInk::Muted), disc(RADIUS - 2.3, ChartInk::Well)]
}

fn target_mark(centre: ChartPoint) -> ChartMark {
    let ends = [-1.0, 1.0].map(|it: f32| point(centre.x, it.mul_add(RADIUS + 0.5, centre.y)));
    ChartMark::Line { points: ends.into(), ink: ChartInk::Text, width: 2.5 }
}

/// Splits `text` into lines of at most `max` characters, between words where possible. Returns at
/// least one line.
fn wrap(text: &str, max: usize) -> Vec<String> {
    let mut lines = vec![String::new()];
    for word in text.split_whitespace() {
        let characters: Vec<char> = word.chars().collect();
        for part in characters.chunks(max.max(1)) {
            match lines.last_mut() {
                Some(line) if line.is_empty() => line.extend(part),
                Some(line) if line.chars().count() + part.len() < max => {
                    line.push(' ');
                    line.extend(part);
                }
                Some(_) | None => lines.push(part.iter().collect()),
            }
        }
    }
    lines
}

#[cfg(test)]
mod tests {
    use super::*;

    fn circles(row: ScoreChartRow) -> usize {
        let scene = draw_scores(&ScoreChart { rows: vec![row], ..ScoreChart::default() }, 600.0);
        scene.svg().matches("<circle").count()
    }

    #[test]
    fn a_row_without_a_value_has_no_mark() {
        assert_eq!(circles(ScoreChartRow::default()), 0);
        assert_eq!(circles(ScoreChartRow { now: Some(0.0), ..ScoreChartRow::default() }), 1);
    }

    #[test]
    fn a_long_title_keeps_all_its_words() {
        assert_eq!(
            wrap("Identity and access management", 12),
            ["Identity and", "access", "management"]
        );
        assert_eq!(wrap("Lieferkettensicherheit", 12), ["Lieferketten", "sicherheit"]);
    }
}
