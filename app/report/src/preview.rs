//! The pages of a report or the slides as pictures. A report is laid out once, however many of its
//! pages are drawn.

use muster_base::progress::WorkProgress;
use muster_pdf_call::{DrawnPage, LaidOutPages, TypesetJob};

use crate::{
    ReportError, ReportKind, ReportOptions, ReportSource, compose, compose_document,
    gather_deliverable, pdf, slides,
};

#[derive(Debug)]
pub struct ReportPreview(Pages);

#[derive(Debug)]
enum Pages {
    Document {
        pages: LaidOutPages,
        summary_index: usize,
        summary: String,
        contents: String,
    },
    /// The job and the text of each slide.
    Slides(Vec<(TypesetJob, String)>),
}

impl ReportPreview {
    pub(crate) fn new(
        source: ReportSource<'_>,
        options: &ReportOptions,
        progress: &WorkProgress,
    ) -> Result<Self, ReportError> {
        source.for_readers(options.language, options, |source| {
            if options.kind == ReportKind::Slides {
                let deck = compose::compose_slides(&gather_deliverable(source, options), options);
                let all =
                    (0..=deck.slides.len()).map(|it| slides::preview::prepare_slide(&deck, it));
                return Ok(Self(Pages::Slides(all.collect::<Result<_, _>>()?)));
            }
            let document = compose_document(source, options);
            Ok(Self(Pages::Document {
                pages: pdf::lay_out(&document, progress)?,
                summary_index: usize::from(document.cover.is_some()),
                summary: document.page.texts().join("\n"),
                contents: document.contents().join("\n"),
            }))
        })
    }

    pub fn count_pages(&self) -> usize {
        match &self.0 {
            Pages::Document { pages, .. } => pages.count,
            Pages::Slides(slides) => slides.len(),
        }
    }

    /// Draws the page or slide with this index or else the last one, and returns it with its text.
    /// For a report's pages other than the summary, that text is the list of sections.
    pub fn draw_page(&self, index: usize) -> Result<(DrawnPage, String), ReportError> {
        let (drawn, text) = match &self.0 {
            Pages::Document { pages, summary_index, summary, contents } => {
                (pages.draw_page(index), if index == *summary_index { summary } else { contents })
            }
            Pages::Slides(slides) => {
                let (job, text) =
                    slides.get(index).or(slides.last()).ok_or(ReportError::NoResult)?;
                (
                    muster_pdf_call::lay_out(job.clone(), &|| false).and_then(|it| it.draw_page(0)),
                    text,
                )
            }
        };
        Ok((drawn.map_err(pdf::to_error)?, text.clone()))
    }
}
