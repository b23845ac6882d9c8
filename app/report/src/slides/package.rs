//! The parts of a presentation.

use muster_core::text::escape_xml;
use muster_formats::slide_template::{SlideLayout, SlideTemplate};

use super::{
    deck::SlideDeck,
    markup::{TextStyle, paragraphs},
};
use crate::{
    ReportError,
    logo::Logo,
    office::{FileProperties, OfficePackage, PartRelationship, THEME, fill},
};

/// Name of the part that lists masters and slides.
const PRESENTATION: &str = "ppt/presentation.xml";
/// Prefix of the names of slides.
const SLIDES: &str = "ppt/slides/slide";
/// A slide's id is its number plus this value, because the format requires ids from 256.
const SLIDE_ID_OFFSET: usize = 255;

/// A presentation that is being written.
pub(super) struct SlidePackage<'a> {
    template: &'a SlideTemplate,
    deck: &'a SlideDeck,
    parts: OfficePackage,
    /// Number of slides so far.
    slides: usize,
}

impl<'a> SlidePackage<'a> {
    /// Creates a presentation with the masters of `template` and a master for notes.
    pub(super) fn new(template: &'a SlideTemplate, deck: &'a SlideDeck) -> Self {
        let files = template.files.clone();
        let types = template.content_types.clone();
        let mut parts = OfficePackage { files, types };
        let master = include_str!("../../../../assets/slides/notes-master.xml");
        parts.add_part("ppt/theme/notes.xml", "theme+xml", THEME, &[]);
        parts.add_part(
            "ppt/notesMasters/notes.xml",
            "presentationml.notesMaster+xml",
            master,
            &[PartRelationship::new("theme", "theme", "ppt/theme/notes.xml")],
        );
        Self { template, deck, parts, slides: 0 }
    }

    /// Adds the logo, and returns the relationship by which a slide refers to it.
    pub(super) fn add_logo(&mut self, logo: &Logo) -> PartRelationship {
        let name = self.parts.add_picture("ppt/media/cover-logo", logo.kind, logo.bytes.clone());
        PartRelationship::new("logo", "image", name)
    }

    /// Adds a slide with its speaker notes.
    pub(super) fn add_slide(
        &mut self,
        layout: &SlideLayout,
        xml: &str,
        notes: &[String],
        logo: Option<PartRelationship>,
    ) {
        self.slides += 1;
        let slide = format!("{SLIDES}{}.xml", self.slides);
        let notes_name = format!("ppt/notesSlides/notes{}.xml", self.slides);
        let mut relationships = Vec::from_iter(logo);
        relationships.push(PartRelationship::new("layout", "slideLayout", layout.part.clone()));
        relationships.push(PartRelationship::new("notes", "notesSlide", notes_name.clone()));
        self.parts.add_part(&slide, "presentationml.slide+xml", xml, &relationships);

        let style = TextStyle { language: self.deck.language, ..TextStyle::default() };
        let text = paragraphs(&notes.join("\n"), &style);
        let template = include_str!("../../../../assets/slides/notes.xml");
        let xml = fill(template, &[("paragraphs", &text)]);
        let relationships = [
            PartRelationship::new("master", "notesMaster", "ppt/notesMasters/notes.xml"),
            PartRelationship::new("slide", "slide", slide),
        ];
        self.parts.add_part(&notes_name, "presentationml.notesSlide+xml", &xml, &relationships);
    }

    /// Writes the archive.
    pub(super) fn into_archive(mut self) -> Result<Vec<u8>, ReportError> {
        self.add_presentation();
        let SlideDeck { title, date, language, .. } = self.deck;
        let archive =
            self.parts.into_archive(PRESENTATION, FileProperties { title, date, language });
        archive.map_err(|err| ReportError::Format {
            format: "PowerPoint presentation",
            why: err.to_string(),
        })
    }

    /// Adds the part that lists masters and slides.
    fn add_presentation(&mut self) {
        let notes = PartRelationship::new("notes", "notesMaster", "ppt/notesMasters/notes.xml");
        let mut relationships = vec![notes];
        // PowerPoint offers to repair a file without these two parts.
        for (kind, xml) in [
            ("presProps", include_str!("../../../../assets/slides/presentation-properties.xml")),
            ("viewProps", include_str!("../../../../assets/slides/view-properties.xml")),
        ] {
            let name = format!("ppt/{kind}.xml");
            self.parts.add_part(&name, &format!("presentationml.{kind}+xml"), xml, &[]);
            relationships.push(PartRelationship::new(kind, kind, name));
        }
        let mut masters = Vec::new();
        let mut slides = Vec::new();
        for (nth, (id, part)) in self.template.masters.iter().enumerate() {
            let name = format!("master{nth}");
            let id = match id.as_str() {
                "" => String::new(),
                id => format!("id=\"{}\" ", escape_xml(id)),
            };
            masters.push(format!("<p:sldMasterId {id}r:id=\"{name}\"/>"));
            relationships.push(PartRelationship::new(name, "slideMaster", part.as_str()));
        }
        for number in 1..=self.slides {
            let name = format!("slide{number}");
            let id = SLIDE_ID_OFFSET + number;
            slides.push(format!("<p:sldId id=\"{id}\" r:id=\"{name}\"/>"));
            let part = format!("{SLIDES}{number}.xml");
            relationships.push(PartRelationship::new(name, "slide", part));
        }
        let (width, height) = self.template.size;
        let xml = fill(
            include_str!("../../../../assets/slides/presentation.xml"),
            &[
                ("masters", &masters.concat()),
                ("slides", &slides.concat()),
                ("width", &width.to_string()),
                ("height", &height.to_string()),
                ("language", self.deck.language),
            ],
        );
        let kind = "presentationml.presentation.main+xml";
        self.parts.add_part(PRESENTATION, kind, &xml, &relationships);
    }
}
