//! The archive of a presentation: parts, their content types, and the relationships between them.

use std::{
    collections::BTreeMap,
    io::{Cursor, Write as _},
};

use muster_formats::slide_template::{ContentTypes, SlideLayout, SlideTemplate};
use zip::{DateTime, ZipWriter, result::ZipError, write::SimpleFileOptions};

use super::{
    deck::SlideDeck,
    markup::{TextStyle, escape_xml, fill, paragraphs},
};
use crate::{
    ReportError,
    logo::{Logo, LogoKind},
};

/// Prefix of the types of relationships.
const RELATIONSHIPS: &str = "http://schemas.openxmlformats.org/officeDocument/2006/relationships/";
/// Prefix of the content types of a presentation's parts.
const CONTENT_TYPE: &str = "application/vnd.openxmlformats-officedocument.";
/// Content type of files with relationships.
const RELATIONSHIP_FILE: &str = "application/vnd.openxmlformats-package.relationships+xml";
/// Content type of the properties.
const PROPERTIES_TYPE: &str = "application/vnd.openxmlformats-package.core-properties+xml";
/// Type of the relationship to the properties.
const PROPERTIES_RELATIONSHIP: &str =
    "http://schemas.openxmlformats.org/package/2006/relationships/metadata/core-properties";
/// Prefix of the names of slides.
const SLIDES: &str = "ppt/slides/slide";
/// A slide's id is its number plus this value, because the format requires ids from 256.
const SLIDE_ID_OFFSET: usize = 255;
const XML_HEADER: &str = "<?xml version=\"1.0\" encoding=\"UTF-8\" standalone=\"yes\"?>\n";

/// A relationship from one part to another.
pub(super) struct PartRelationship {
    id: String,
    /// Its type, as a URI.
    kind: String,
    /// Name of the other part.
    target: String,
}

impl PartRelationship {
    /// Creates a relationship of a common type, such as `slideLayout`.
    fn new(id: impl Into<String>, kind: &str, target: impl Into<String>) -> Self {
        Self { id: id.into(), kind: format!("{RELATIONSHIPS}{kind}"), target: target.into() }
    }
}

/// A presentation that is being written.
pub(super) struct SlidePackage<'a> {
    template: &'a SlideTemplate,
    deck: &'a SlideDeck,
    files: BTreeMap<String, Vec<u8>>,
    types: ContentTypes,
    /// Number of slides so far.
    slides: usize,
}

impl<'a> SlidePackage<'a> {
    /// Creates a presentation with the masters of `template` and a master for notes.
    pub(super) fn new(template: &'a SlideTemplate, deck: &'a SlideDeck) -> Self {
        let files = template.files.clone();
        let types = template.content_types.clone();
        let mut package = Self { template, deck, files, types, slides: 0 };
        let theme = include_str!("../../../../assets/slides/template/ppt/theme/theme1.xml");
        let master = include_str!("../../../../assets/slides/notes-master.xml");
        package.add_part("ppt/theme/notes.xml", "theme+xml", theme, &[]);
        package.add_part(
            "ppt/notesMasters/notes.xml",
            "presentationml.notesMaster+xml",
            master,
            &[PartRelationship::new("theme", "theme", "ppt/theme/notes.xml")],
        );
        package
    }

    /// Adds a part with its relationships. `kind` is the end of its content type.
    fn add_part(&mut self, name: &str, kind: &str, xml: &str, relationships: &[PartRelationship]) {
        self.types.by_part.insert(name.to_owned(), format!("{CONTENT_TYPE}{kind}"));
        self.files.insert(name.to_owned(), xml.as_bytes().to_vec());
        if !relationships.is_empty() {
            let (folder, file) = name.rsplit_once('/').unwrap_or(("", name));
            let file = format!("{folder}/_rels/{file}.rels");
            self.files.insert(file, write_relationships(relationships));
        }
    }

    /// Adds the logo, and returns the relationship by which a slide refers to it.
    pub(super) fn add_logo(&mut self, logo: &Logo) -> PartRelationship {
        let kind = match logo.kind() {
            LogoKind::Png => "png",
            LogoKind::Jpeg => "jpeg",
        };
        let name = format!("ppt/media/cover-logo.{kind}");
        self.types.by_part.insert(name.clone(), format!("image/{kind}"));
        self.files.insert(name.clone(), logo.bytes().to_vec());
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
        self.add_part(&slide, "presentationml.slide+xml", xml, &relationships);

        let style = TextStyle { language: self.deck.language, ..TextStyle::default() };
        let text = paragraphs(&notes.join("\n"), &style);
        let template = include_str!("../../../../assets/slides/notes.xml");
        let xml = fill(template, &[("paragraphs", &text)]);
        let relationships = [
            PartRelationship::new("master", "notesMaster", "ppt/notesMasters/notes.xml"),
            PartRelationship::new("slide", "slide", slide),
        ];
        self.add_part(&notes_name, "presentationml.notesSlide+xml", &xml, &relationships);
    }

    /// Writes the archive.
    pub(super) fn into_archive(mut self) -> Result<Vec<u8>, ReportError> {
        self.add_presentation();
        self.add_properties();
        self.types.by_extension.insert("rels".to_owned(), RELATIONSHIP_FILE.to_owned());
        self.types.by_extension.insert("xml".to_owned(), "application/xml".to_owned());
        let mut types = Vec::new();
        for (extension, kind) in &self.types.by_extension {
            let extension = escape_xml(extension);
            let kind = escape_xml(kind);
            types.push(format!("<Default Extension=\"{extension}\" ContentType=\"{kind}\"/>"));
        }
        for (part, kind) in &self.types.by_part {
            let part = escape_xml(part);
            let kind = escape_xml(kind);
            types.push(format!("<Override PartName=\"/{part}\" ContentType=\"{kind}\"/>"));
        }
        let types = format!(
            "{XML_HEADER}<Types xmlns=\"http://schemas.openxmlformats.org/package/2006/content-types\">{}</Types>",
            types.concat()
        );
        self.files.insert("[Content_Types].xml".to_owned(), types.into_bytes());
        write_archive(&self.files)
    }

    /// Adds the part that lists masters and slides.
    fn add_presentation(&mut self) {
        let notes = PartRelationship::new("notes", "notesMaster", "ppt/notesMasters/notes.xml");
        let mut relationships = vec![notes];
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
            ],
        );
        let kind = "presentationml.presentation.main+xml";
        self.add_part("ppt/presentation.xml", kind, &xml, &relationships);
    }

    /// Adds title, date and language. No author is named.
    fn add_properties(&mut self) {
        let xml = fill(
            include_str!("../../../../assets/slides/properties.xml"),
            &[
                ("title", &escape_xml(&self.deck.title)),
                ("date", &self.deck.date),
                ("language", self.deck.language),
            ],
        );
        let name = "docProps/core.xml".to_owned();
        self.files.insert(name.clone(), xml.into_bytes());
        self.types.by_part.insert(name.clone(), PROPERTIES_TYPE.to_owned());
        let relationships = [
            PartRelationship::new("main", "officeDocument", "ppt/presentation.xml"),
            PartRelationship {
                id: "properties".to_owned(),
                kind: PROPERTIES_RELATIONSHIP.to_owned(),
                target: name,
            },
        ];
        self.files.insert("_rels/.rels".to_owned(), write_relationships(&relationships));
    }
}

/// Returns the file with the relationships of a part.
fn write_relationships(relationships: &[PartRelationship]) -> Vec<u8> {
    let mut rows = Vec::new();
    for PartRelationship { id, kind, target } in relationships {
        let target = escape_xml(target);
        rows.push(format!("<Relationship Id=\"{id}\" Type=\"{kind}\" Target=\"/{target}\"/>"));
    }
    let rows = rows.concat();
    let namespace = "http://schemas.openxmlformats.org/package/2006/relationships";
    format!("{XML_HEADER}<Relationships xmlns=\"{namespace}\">{rows}</Relationships>").into_bytes()
}

/// Writes files into an archive. The same files give the same bytes.
fn write_archive(files: &BTreeMap<String, Vec<u8>>) -> Result<Vec<u8>, ReportError> {
    let to_error = |err: ZipError| ReportError::Format {
        format: "PowerPoint presentation",
        why: err.to_string(),
    };
    let mut archive = ZipWriter::new(Cursor::new(Vec::new()));
    let options = SimpleFileOptions::default().last_modified_time(DateTime::default());
    // Readers expect the content types first. `[` comes before all other names.
    for (name, bytes) in files {
        archive.start_file(name.as_str(), options).map_err(to_error)?;
        archive.write_all(bytes).map_err(|err| to_error(err.into()))?;
    }
    Ok(archive.finish().map_err(to_error)?.into_inner())
}
