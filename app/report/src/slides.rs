//! Slides for the management board, as a PowerPoint presentation.
//!
//! `compose/slides.rs` decides what the slides say. This module lays them out and writes the file:
//!
//! 1. `template` supplies masters and layouts: the shipped ones in `assets/slides/template`, or the
//!    user's.
//! 2. `cover`, `charts`, `rows` and `panels` draw each kind of slide on a `canvas`, as shapes and texts
//!    that can be edited.
//! 3. `text_fit` estimates the size of texts, so that a full slide continues on another. Only a
//!    text that no slide can hold is shortened, and the notes have all of it.
//! 4. `package` puts all parts and their relationships into the archive.
//!
//! **Invariant:** the same deck and template give the same bytes.
//!
//! Source: Office Open XML, ECMA-376, part 1, clause 19 (presentations), and part 2 (packages),
//! <https://ecma-international.org/publications-and-standards/standards/ecma-376/>.

mod canvas;
pub(super) mod charts;
mod cover;
pub(super) mod deck;
mod markup;
mod package;
mod panels;
pub(super) mod preview;
pub(super) mod rows;
mod template;

use muster_formats::slide_template::{CONTENTS, SlideFrame, SlideTemplate};

use self::{
    canvas::{Canvas, HEIGHT, Ink, TypeSize, WIDTH, area},
    deck::{Slide, SlideContent, SlideDeck},
    package::SlidePackage,
};
use super::ReportError;

/// English Metric Units in a point.
const POINT: i64 = 12_700;
/// Height of the footer with the space above it, in points.
const FOOTER: f32 = 48.0;
/// Number of characters that fit into the title of a content slide.
const LONG_TITLE: usize = 100;

/// Writes the slides of `deck` with the masters and layouts of the user's `own` template, or else
/// of the shipped one.
///
/// On the user's template, only a logo is drawn outside the placeholders, because the rest may hold
/// their design.
pub(super) fn write_slides(
    deck: &SlideDeck,
    own: Option<&SlideTemplate>,
) -> Result<Vec<u8>, ReportError> {
    let template = match own {
        Some(own) => own,
        None => &template::shipped_template()?,
    };
    let mut package = SlidePackage::new(template, deck);
    let design = if own.is_some() { Design::Own } else { Design::Shipped };
    let canvas = lay_out_cover(deck, template, design);
    let logo = deck.logo.as_ref().map(|it| package.add_logo(it));
    package.add_slide(&template.cover, &canvas.to_xml(), &canvas.notes(&deck.cover_notes), logo);
    for slide in &deck.slides {
        let canvas = lay_out_slide(deck, slide, template, design);
        package.add_slide(&template.content, &canvas.to_xml(), &canvas.notes(&slide.notes), None);
    }
    package.into_archive()
}

/// The origin of a template.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Design {
    Shipped,
    Own,
}

fn lay_out_cover<'a>(deck: &SlideDeck, template: &'a SlideTemplate, design: Design) -> Canvas<'a> {
    let (width, height) = template.size;
    let whole = SlideFrame { x: 0, y: 0, width, height };
    let mut canvas = Canvas::new(deck.language, &template.cover, whole, cover::SIZE);
    match design {
        Design::Own => cover::fill_placeholders(&mut canvas, deck),
        Design::Shipped => cover::draw_cover(&mut canvas, deck),
    }
    if let Some(logo) = &deck.logo {
        cover::draw_logo(&mut canvas, logo);
    }
    canvas
}

fn lay_out_slide<'a>(
    deck: &SlideDeck,
    slide: &Slide,
    template: &'a SlideTemplate,
    design: Design,
) -> Canvas<'a> {
    let size = (WIDTH, HEIGHT + FOOTER);
    let mut canvas = Canvas::new(deck.language, &template.content, content_frame(template), size);
    canvas.title(&slide.title, TypeSize::Title, LONG_TITLE);
    if design == Design::Shipped {
        let topic = TypeSize::Small.text(slide.topic).bold().ink(Ink::Accent);
        canvas.text(area(0.0, -86.0, WIDTH, 16.0), &[topic]);
    }
    draw_content(&mut canvas, slide, &deck.footer);
    canvas
}

fn draw_content(canvas: &mut Canvas<'_>, slide: &Slide, footer: &str) {
    match &slide.content {
        SlideContent::Scores(it) => charts::draw_scores(canvas, it),
        SlideContent::Rows(it) => rows::draw_rows(canvas, it),
        SlideContent::Plan(it) => charts::draw_plan(canvas, it),
        SlideContent::Decision(it) => panels::draw_decision(canvas, it),
    }
    let fine = |text| [TypeSize::Fine.text(text).ink(Ink::Muted)];
    canvas.text(area(0.0, HEIGHT + 8.0, WIDTH, 26.0).middle(), &fine(&slide.footnote));
    canvas.text(area(0.0, HEIGHT + 35.0, WIDTH - 40.0, 13.0), &fine(footer));
    canvas.slide_number();
}

/// Returns the area below the title: the template's content placeholder, or a fixed share of the
/// slide if it has none.
fn content_frame(template: &SlideTemplate) -> SlideFrame {
    let content = template.content.placeholder(&CONTENTS).and_then(|it| it.frame);
    content.filter(|it| it.width > 0 && it.height > 0).unwrap_or_else(|| {
        let (width, height) = template.size;
        SlideFrame { x: width / 20, y: height / 4, width: width * 9 / 10, height: height * 13 / 20 }
    })
}
