//! A slide as a picture. The typesetter draws the shapes and texts that the file gets, in the
//! shipped design.

use muster_formats::slide_template::SlideFrame;
use muster_pdf_call::{ByteBuf, TypesetJob};
use serde::Serialize;
use serde_json::json;

use super::{Design, canvas::Ink, deck::SlideDeck, lay_out_cover, lay_out_slide, template};
use crate::ReportError;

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

/// Returns the job that draws the slide with this index, and its text. The cover has the index 0.
pub(crate) fn prepare_slide(
    deck: &SlideDeck,
    index: usize,
) -> Result<(TypesetJob, String), ReportError> {
    let template = template::shipped_template()?;
    let slide = deck.slides.iter().take(index).next_back();
    let canvas = match slide {
        Some(slide) => lay_out_slide(deck, slide, &template, Design::Shipped),
        None => lay_out_cover(deck, &template, Design::Shipped),
    };
    let data = json!({ "is_cover": slide.is_none(), "shapes": canvas.preview });
    let mut files = vec![("slide.json".to_owned(), ByteBuf::from(data.to_string()))];
    files.extend(deck.logo.as_ref().map(|it| ("logo".to_owned(), ByteBuf::from(it.bytes.clone()))));
    let job = TypesetJob {
        source: include_str!("../../../../assets/report/slide.typ").to_owned(),
        files,
        installed_characters: [].into(),
        identity: String::new(),
        date: None,
    };
    let paragraphs = canvas.preview.iter().flat_map(|it| &it.paragraphs);
    let texts: Vec<&str> = paragraphs.map(|it| it.text.as_str()).collect();
    Ok((job, texts.join("\n")))
}
