//! The slides with rows of text: findings, changes, and a long summary. Each row is as high as its
//! text needs, and a full slide continues on another.

use muster_core::text::labels::{self, join_filled};

use super::canvas::{
    Canvas, HEIGHT, Ink, SlideArea, SlideText,
    TypeSize::{Body, Small},
    WIDTH, area,
};
use crate::{
    document::{ALERT, severity_colors},
    page::PrintedRow,
};

/// Width of the column of severities and labels, and of that of dates and costs.
const LABEL_WIDTH: f32 = 112.0;
const SIDE_WIDTH: f32 = 150.0;
/// Space above and below the text of a row.
const PADDING: f32 = 6.0;

/// The texts of a row, with their columns.
struct RowLayout<'a> {
    row: &'a PrintedRow,
    work: String,
    side: [String; 2],
}

impl<'a> RowLayout<'a> {
    fn new(row: &'a PrintedRow) -> Self {
        let ([due, delay], [cost, overrun]) = (&row.due, &row.cost);
        let side = [join_filled(&[due, cost], " · "), join_filled(&[delay, overrun], " · ")];
        Self { row, work: row.work.join("\n"), side }
    }

    /// Returns its text boxes, for a row of this `height` that begins at `top`.
    fn boxes(&self, top: f32, height: f32) -> [(SlideArea, Vec<SlideText<'_>>); 3] {
        let Self { row, work, side: [value, warning] } = self;
        let left = if row.title.is_empty() && row.label.is_empty() { 0.0 } else { LABEL_WIDTH };
        let side = if value.is_empty() && warning.is_empty() { 0.0 } else { SIDE_WIDTH };
        let texts = vec![
            Body.text(&row.title).bold(),
            Body.text(&row.text),
            Small.text(work).ink(Ink::Muted).below(2.0),
        ];
        [
            (
                area(0.0, top, left - 8.0, height),
                vec![Small.text(&row.label).bold().ink(Ink::Accent)],
            ),
            (area(left, top, WIDTH - left - side, height), texts),
            (
                area(WIDTH - SIDE_WIDTH, top, SIDE_WIDTH, height).right(),
                vec![Small.text(value), Small.text(warning).ink(Ink::Fixed(ALERT))],
            ),
        ]
    }

    fn height(&self) -> f32 {
        let heights = self.boxes(0.0, 0.0).map(|(area, texts)| area.height_of(&texts));
        (heights.into_iter().fold(20.0, f32::max) + 2.0 * PADDING).min(HEIGHT)
    }
}

/// Splits `rows` into as few slides as hold them, and fills those evenly.
pub(crate) fn split_rows(rows: &[PrintedRow]) -> Vec<Vec<PrintedRow>> {
    let heights: Vec<f32> = rows.iter().map(|it| RowLayout::new(it).height()).collect();
    let split = |room: f32| {
        let mut slides: Vec<Vec<PrintedRow>> = Vec::new();
        let mut left = 0.0;
        for (row, height) in rows.iter().cloned().zip(&heights) {
            if let Some(slide) = slides.last_mut().filter(|_| *height <= left) {
                slide.push(row);
            } else {
                slides.push(vec![row]);
                left = room;
            }
            left -= height;
        }
        slides
    };
    let fullest = split(HEIGHT);
    let mut evener = [0.6, 0.7, 0.8, 0.9].into_iter().map(|share| split(share * HEIGHT));
    evener.find(|it| it.len() == fullest.len()).unwrap_or(fullest)
}

pub(super) fn draw_rows(canvas: &mut Canvas<'_>, rows: &[PrintedRow]) {
    let mut top = 0.0;
    for row in rows {
        let layout = RowLayout::new(row);
        let height = layout.height();
        canvas.rule(0.0, top, WIDTH);
        if let Some(severity) = row.severity {
            let [fill, ink] = severity_colors(severity).map(Ink::Fixed);
            let chip = area(0.0, top + PADDING, 72.0, 20.0).centred().middle();
            canvas.rounded_rect(chip, fill);
            canvas.text(chip, &[Small.text(labels::severity(severity)).ink(ink)]);
        }
        for (area, texts) in layout.boxes(top + PADDING, height - 2.0 * PADDING) {
            canvas.text(area, &texts);
        }
        top += height;
    }
}
