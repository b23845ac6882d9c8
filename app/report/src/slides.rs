//! Slides for the management board, as a PowerPoint presentation.
//!
//! `compose/slides.rs` decides what the slides say. This module lays them out and writes the file:
//!
//! 1. `template` supplies masters and layouts: the shipped ones in `assets/slides/template`, or the user's.
//! 2. `text_fit` estimates the size of texts and shortens those that are too long. The notes have their full text.
//! 3. `shapes`, `table` and `chart` fill the XML templates in `assets/slides`.
//! 4. `package` puts all parts and their relationships into the archive.
//!
//! **Invariant:** the same deck and template give the same bytes.
//!
//! Source: Office Open XML, ECMA-376, part 1, clauses 19 (presentations) and 21.2 (charts), and part 2 (packages),
//! <https://ecma-international.org/publications-and-standards/standards/ecma-376/>.

mod chart;
mod deck;
mod markup;
mod package;
mod shapes;
mod table;
pub(super) mod template;
mod text_fit;

use muster_formats::slide_template::{CONTENTS, SlideFrame, SlideTemplate};

pub(super) use self::deck::{DimensionChart, Slide, SlideContent, SlideDeck};
use self::{package::SlidePackage, shapes::SlideShapes};
use super::ReportError;

/// English Metric Units in a point.
const POINT: i64 = 12_700;

/// Writes the slides of `deck` with the masters and layouts of `template`.
pub(super) fn write_slides(
    deck: &SlideDeck,
    template: &SlideTemplate,
) -> Result<Vec<u8>, ReportError> {
    let mut package = SlidePackage::new(template, deck);
    let mut cover = SlideShapes::new(deck.language, &template.cover);
    cover.add_cover(deck);
    let notes: Vec<String> = deck.cover_notes.iter().chain(&cover.shortened).cloned().collect();
    package.add_slide(&template.cover, &cover.to_xml(), &notes, Vec::new());
    for slide in &deck.slides {
        let mut shapes = SlideShapes::new(deck.language, &template.content);
        let chart = shapes.add_content(slide, &deck.footer, content_frame(template))?;
        let charts = chart.iter().map(|it| package.add_chart(it)).collect();
        let notes: Vec<String> = slide.notes.iter().chain(&shapes.shortened).cloned().collect();
        package.add_slide(&template.content, &shapes.to_xml(), &notes, charts);
    }
    package.into_archive()
}

/// Returns the area below the title: the template's content placeholder, or a fixed share of the slide if it has none.
fn content_frame(template: &SlideTemplate) -> SlideFrame {
    let content = template.content.placeholder(&CONTENTS).and_then(|it| it.frame);
    content.filter(|it| it.width > 0 && it.height > 0).unwrap_or_else(|| {
        let (width, height) = template.size;
        SlideFrame { x: width / 20, y: height / 4, width: width * 9 / 10, height: height * 13 / 20 }
    })
}
