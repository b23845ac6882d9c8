//! A slide as a picture. The typesetter draws the shapes and texts that the file gets, in the
//! shipped design.

use muster_formats::slide_template::SlideFrame;
use muster_pdf_call::{ByteBuf, DrawnPage, TypesetJob};
use serde::Serialize;
use serde_json::json;

use super::{Design, canvas::Ink, deck::SlideDeck, lay_out_cover, lay_out_slide, template};
use crate::{ReportError, pdf};

/// A shape, as `slide.typ` reads it.
#[derive(Default, Serialize)]
pub(super) struct PreviewShape {
    /// A geometry of PowerPoint, the type of a placeholder, `text` or `logo`.
    pub kind: String,
    /// Left, top, width and height, in English Metric Units.
    pub frame: [i64; 4],
    pub fill: Option<Ink>,
    pub align: &'static str,
    pub anchor: &'static str,
    pub paragraphs: Vec<PreviewText>,
}

#[derive(Serialize)]
pub(super) struct PreviewText {
    pub text: String,
    pub points: f32,
    pub ink: Ink,
    pub is_bold: bool,
    pub space_above: f32,
}

impl PreviewShape {
    pub(super) fn new(kind: &str, SlideFrame { x, y, width, height }: SlideFrame) -> Self {
        Self { kind: kind.to_owned(), frame: [x, y, width, height], ..Self::default() }
    }
}

/// Draws the slide with this index or else the last one, and returns it with its text. The cover
/// has the index 0.
pub(crate) fn draw_slide(
    deck: &SlideDeck,
    index: usize,
) -> Result<(DrawnPage, String), ReportError> {
    let template = template::shipped_template()?;
    let slide = deck.slides.iter().take(index).next_back();
    let canvas = match slide {
        Some(slide) => lay_out_slide(deck, slide, &template, Design::Shipped),
        None => lay_out_cover(deck, &template, Design::Shipped),
    };
    let data = json!({ "is_cover": slide.is_none(), "shapes": canvas.preview });
    let mut files = vec![("slide.json".to_owned(), ByteBuf::from(data.to_string()))];
    files.extend(deck.logo.as_ref().map(|it| ("logo".to_owned(), ByteBuf::from(it.bytes()))));
    let job = TypesetJob {
        source: include_str!("../../../../assets/report/slide.typ").to_owned(),
        files,
        installed_characters: [].into(),
        identity: String::new(),
        date: None,
    };
    let page = muster_pdf_call::draw_page(job, 0).map_err(pdf::to_error)?;
    let paragraphs = canvas.preview.iter().flat_map(|it| &it.paragraphs);
    let texts: Vec<&str> = paragraphs.map(|it| it.text.as_str()).collect();
    Ok((DrawnPage { pages: deck.slides.len() + 1, ..page }, texts.join("\n")))
}
