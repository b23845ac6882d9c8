//! The parts of a Word file: its text, styles, pictures, headers and footers.

use muster_core::text::{escape_xml, i18n};

use super::markup::{Paragraph, Run, Style, WordTable};
use crate::{
    ReportError,
    logo::LogoKind,
    office::{FileProperties, OfficePackage, PartRelationship, THEME, fill},
};

/// Name of the part with the text.
const DOCUMENT: &str = "word/document.xml";
const THEME_PART: &str = "word/theme/theme1.xml";
/// English Metric Units in a pixel, at 96 pixels to the inch.
const PIXEL: u64 = 9525;

/// The pages that a header and a footer are for.
#[derive(Clone, Copy)]
pub(super) enum Pages {
    First,
    Later,
}

/// A Word file that is being written, in the current language.
#[derive(Default)]
pub(super) struct WordFile {
    parts: OfficePackage,
    relationships: Vec<PartRelationship>,
    body: String,
    /// References to headers and footers.
    margins: String,
    /// Number of pictures so far.
    pictures: usize,
}

impl WordFile {
    pub(super) fn push(&mut self, paragraph: Paragraph) {
        self.body += &paragraph.into_xml();
    }

    pub(super) fn push_text(&mut self, style: Style, text: &str) {
        self.push(Paragraph::text(style, text));
    }

    /// Adds a table. Word joins it with the table before, unless there is a paragraph between them.
    pub(super) fn push_table(&mut self, table: WordTable) {
        self.body += &table.into_xml();
    }

    /// Stores a picture, and returns the run that shows it. `size` is in pixels, and `description`
    /// is for screen readers.
    pub(super) fn picture(
        &mut self,
        kind: LogoKind,
        bytes: Vec<u8>,
        size: (u32, u32),
        description: &str,
    ) -> Run {
        self.pictures += 1;
        let id = self.pictures.to_string();
        let part = self.parts.add_picture(&format!("word/media/picture{id}"), kind, bytes);
        self.relationships.push(PartRelationship::new(format!("picture{id}"), "image", part));
        let [width, height] = [size.0, size.1].map(|it| u64::from(it) * PIXEL);
        Run::of_xml(fill(
            include_str!("../../../../assets/word/picture.xml"),
            &[
                ("id", &id),
                ("size", &format!("cx=\"{width}\" cy=\"{height}\"")),
                ("description", &escape_xml(&description.replace('\n', " "))),
            ],
        ))
    }

    pub(super) fn set_margins(&mut self, pages: Pages, header: Paragraph, footer: Paragraph) {
        let pages = match pages {
            Pages::First => "first",
            Pages::Later => "default",
        };
        for (kind, element, paragraph) in [("header", "hdr", header), ("footer", "ftr", footer)] {
            let xml = fill(
                include_str!("../../../../assets/word/margin.xml"),
                &[("element", element), ("paragraph", &paragraph.into_xml())],
            );
            let id = format!("{kind}-{pages}");
            self.add_part(&id, kind, &xml);
            let reference = format!("<w:{kind}Reference w:type=\"{pages}\" r:id=\"{id}\"/>");
            self.margins += &reference;
        }
    }

    fn add_part(&mut self, id: &str, kind: &str, xml: &str) {
        let name = format!("word/{id}.xml");
        self.parts.add_part(&name, &format!("wordprocessingml.{kind}+xml"), xml, &[]);
        self.relationships.push(PartRelationship::new(id, kind, name));
    }

    /// Writes the archive. `date` is `YYYY-MM-DD`.
    pub(super) fn into_archive(mut self, title: &str, date: &str) -> Result<Vec<u8>, ReportError> {
        // Word chooses its dictionary by the region.
        let language = i18n::current_locale().conventions().tag;
        for (kind, template) in [
            ("styles", include_str!("../../../../assets/word/styles.xml")),
            ("numbering", include_str!("../../../../assets/word/numbering.xml")),
            ("settings", include_str!("../../../../assets/word/settings.xml")),
            ("fontTable", include_str!("../../../../assets/word/fonts.xml")),
        ] {
            self.add_part(kind, kind, &fill(template, &[("language", language)]));
        }
        self.parts.add_part(THEME_PART, "theme+xml", THEME, &[]);
        self.relationships.push(PartRelationship::new("theme", "theme", THEME_PART));
        let xml = fill(
            include_str!("../../../../assets/word/document.xml"),
            &[("body", &self.body), ("margins", &self.margins)],
        );
        let kind = "wordprocessingml.document.main+xml";
        self.parts.add_part(DOCUMENT, kind, &xml, &self.relationships);
        let archive = self.parts.into_archive(DOCUMENT, FileProperties { title, date, language });
        archive.map_err(|err| ReportError::Format { format: "Word document", why: err.to_string() })
    }
}
