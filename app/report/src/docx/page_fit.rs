//! Estimates the size of type at which the summary fits on one page. Word lays out the text only when it opens the file.
//!
//! Lengths are in points. Sizes and spaces are those of the styles in `docx`.

use crate::document::{Block, DocumentCell, FindingBlock, KeyFigure, TextColumn, to_float};

/// Height between the margins, less the heading or the line above the summary.
const PAGE_HEIGHT: f32 = 685.0;
const PAGE_WIDTH: f32 = 482.0;
/// Width of the text beside the severity of a finding.
const FINDING_WIDTH: f32 = 416.0;
/// Average width of a character relative to its size. It allows for the wide fonts that replace a missing Calibri.
const CHARACTER_WIDTH: f32 = 0.54;
const LINE_HEIGHT: f32 = 1.2;
/// Smallest scale that is still legible, in percent.
const MIN_SCALE: u8 = 70;
/// Points in a pixel.
const PIXEL: f32 = 0.75;

/// Returns the largest scale, in percent, at which `blocks` fit on a page of which the height `taken` is in use.
pub(super) fn find_scale(blocks: &[Block], taken: f32) -> u8 {
    let fits = |percent: &u8| {
        let heights = blocks.iter().map(|it| block_height(it, f32::from(*percent) / 100.0));
        taken + heights.sum::<f32>() <= PAGE_HEIGHT
    };
    (MIN_SCALE..=100).rev().step_by(5).find(fits).unwrap_or(MIN_SCALE)
}

fn block_height(block: &Block, scale: f32) -> f32 {
    let height = |text: &str, size: f32, width: f32| text_height(text, size * scale, width);
    match block {
        Block::Headline(text) => height(text, 19.0, PAGE_WIDTH) + 8.0,
        Block::Heading(text) => height(text, 12.0, PAGE_WIDTH) + 14.0,
        Block::Text(text) | Block::Note(text) => height(text, 10.0, PAGE_WIDTH) + 8.0,
        Block::Aside(text) => height(text, 9.0, PAGE_WIDTH) + 1.0,
        Block::List(all) => all.iter().map(|it| height(it, 10.0, PAGE_WIDTH) + 3.0).sum(),
        Block::Chart(scene) => scene.height * PIXEL * scale + 8.0,
        Block::Findings(all) => {
            let finding = |it: &FindingBlock| {
                let statement = format!("{} {}", it.lead(), it.observation);
                let details = it.details.iter().map(|it| height(it, 9.0, FINDING_WIDTH) + 1.0);
                height(&statement, 10.0, FINDING_WIDTH) + details.sum::<f32>() + 6.0
            };
            all.iter().map(finding).sum::<f32>() + 6.0
        }
        Block::Columns(all) => {
            let width = PAGE_WIDTH / to_float(all.len()) - 16.0;
            let column = |it: &TextColumn| {
                let lines = it.lines.iter().map(|it| height(it, 9.0, width) + 3.5);
                height(&it.heading, 10.0, width) + lines.sum::<f32>()
            };
            all.iter().map(column).fold(0.0, f32::max) + 13.0
        }
        Block::Request(it) => {
            height(&it.headline, 12.0, PAGE_WIDTH) + height(&it.text, 10.0, PAGE_WIDTH) + 24.0
        }
        Block::Figures(all) => {
            let width = PAGE_WIDTH / to_float(all.len()) - 16.0;
            let figure = |it: &KeyFigure| {
                height(&it.label, 9.0, width)
                    + height(&it.value, 16.0, width)
                    + height(&it.caption, 9.0, width)
            };
            all.iter().map(figure).fold(0.0, f32::max) + 13.0
        }
        Block::Table(table) => {
            let shares: f32 = table.columns.iter().map(|it| f32::from(it.share)).sum();
            let widths =
                table.columns.iter().map(|it| PAGE_WIDTH * f32::from(it.share) / shares - 8.0);
            let row = |cells: &Vec<DocumentCell>| {
                // The larger size allows for bold type and for the label of a severity.
                let heights = cells
                    .iter()
                    .zip(widths.clone())
                    .map(|(it, width)| height(&it.text, 10.0, width));
                heights.fold(0.0, f32::max) + 5.5
            };
            table.rows.iter().map(row).sum::<f32>() + 24.0
        }
        // The summary has none of these.
        Block::Facts(_) | Block::Finding(_) | Block::Signatures(_) => 0.0,
    }
}

fn text_height(text: &str, size: f32, width: f32) -> f32 {
    let lines =
        |it: &str| (to_float(it.chars().count()) * size * CHARACTER_WIDTH / width).ceil().max(1.0);
    text.lines().map(lines).sum::<f32>() * size * LINE_HEIGHT
}
