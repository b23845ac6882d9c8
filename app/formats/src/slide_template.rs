//! Reads the masters and layouts of a PowerPoint presentation, so that a report can use the design
//! of an organisation.
//!
//! A presentation is a ZIP archive. Its files are called parts. The relationships of a part list
//! the other parts that it refers to.
//!
//! **Invariant:** only parts that a master refers to are kept. Slides, notes, comments, macros and
//! the names of authors are left out. The kept parts load nothing from outside the file, and their
//! names stay inside the archive.
//!
//! Source: Office Open XML, ECMA-376, part 1, clause 19 (presentations), and part 2 (packages),
//! <https://ecma-international.org/publications-and-standards/standards/ecma-376/>.

use std::{
    cell::Cell,
    collections::{BTreeMap, BTreeSet},
    io::{Cursor, Read as _},
    ops::RangeInclusive,
};

use quick_xml::{Reader, XmlVersion, events::Event};
use zip::ZipArchive;

/// Maximum unpacked size of a presentation, in bytes.
const MAX_UNPACKED: u64 = 128 << 20;
/// Maximum number of files in the archive.
const MAX_FILES: usize = 5000;
/// Maximum number of elements in one file.
const MAX_ELEMENTS: usize = 500_000;
/// Maximum length of the name of a part, in bytes.
const MAX_NAME: usize = 255;
/// Maximum size of an XML file, in bytes.
const MAX_XML: usize = 16 << 20;
/// Maximum number of bytes of XML that are parsed. A part can be listed any number of times.
const MAX_PARSED: usize = 64 << 20;
/// Least number of bytes that parsing a file counts as.
const MIN_PARSED: usize = 4 << 10;
/// Maximum number of placeholders that are read from a layout.
const MAX_PLACEHOLDERS: usize = 100;
/// Widths and heights of a slide that the format allows, in English Metric Units: 1 to 56 inches.
const SLIDE_LENGTHS: RangeInclusive<i64> = 914_400..=51_206_400;
/// Beginnings of addresses that a layout may link to. A link is opened only by a click.
const LINK_SCHEMES: [&str; 3] = ["https://", "http://", "mailto:"];

/// Reason why a file can't be used as a template for slides.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum SlideTemplateError {
    /// It isn't a PowerPoint presentation.
    #[error("this is not a PowerPoint presentation (.pptx or .potx)")]
    NotPresentation,
    /// It is too large.
    #[error("the presentation unpacks to more than 128 MiB or 5,000 files")]
    TooLarge,
    /// A part is missing or damaged: its name.
    #[error("the presentation is damaged: {0}")]
    Damaged(String),
    /// No layout has a title.
    #[error("no layout of the presentation has a title")]
    NoLayout,
    /// The part with this name links to a slide, and slides aren't kept.
    #[error("{0} links to a slide; remove the link from the layout")]
    LinksToSlide(String),
    /// The part with this name loads a file from outside the presentation, or contains a program.
    #[error("{0} refers to an external file or a macro; embed the picture, or remove the link")]
    ExternalContent(String),
}

/// Masters, layouts and themes of a presentation, without its slides.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SlideTemplate {
    /// Files of the archive by name, including those with relationships.
    pub files: BTreeMap<String, Vec<u8>>,
    /// Content types of the files.
    pub content_types: ContentTypes,
    /// Id and part of each master.
    pub masters: Vec<(String, String)>,
    /// Width and height of a slide, in English Metric Units (914,400 for each inch).
    pub size: (i64, i64),
    /// Layout of the first slide.
    pub cover: SlideLayout,
    /// Layout of the other slides.
    pub content: SlideLayout,
}

/// Content types of the files in an archive.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct ContentTypes {
    /// By extension, in lower case.
    pub by_extension: BTreeMap<String, String>,
    /// By name of the part, for those that differ from their extension.
    pub by_part: BTreeMap<String, String>,
}

/// A layout of slides.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SlideLayout {
    /// Its part.
    pub part: String,
    /// Its type, such as `title` or `obj`; empty for a custom layout.
    pub kind: String,
    /// Its placeholders.
    pub placeholders: Vec<Placeholder>,
}

/// A placeholder of a layout.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Placeholder {
    /// Its type, such as `title`; empty for any content.
    pub kind: String,
    /// Its index; empty for titles.
    pub index: String,
    /// Its position, if the layout or its master has one.
    pub frame: Option<SlideFrame>,
}

/// A rectangle on a slide, in English Metric Units.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct SlideFrame {
    /// Distance from the left edge.
    pub x: i64,
    /// Distance from the top edge.
    pub y: i64,
    pub width: i64,
    pub height: i64,
}

impl SlideLayout {
    /// Returns the first placeholder of one of `kinds`.
    pub fn placeholder(&self, kinds: &[&str]) -> Option<&Placeholder> {
        self.placeholders.iter().find(|it| kinds.contains(&it.kind.as_str()))
    }
}

/// Types of placeholders for titles.
pub const TITLES: [&str; 2] = ["title", "ctrTitle"];
/// Types of placeholders for content.
pub const CONTENTS: [&str; 3] = ["", "obj", "body"];

impl SlideTemplate {
    /// Reads a `.pptx` or `.potx` file.
    pub fn read(bytes: &[u8]) -> Result<Self, SlideTemplateError> {
        Self::from_files(&unpack(bytes)?)
    }

    /// Reads the unpacked files of a presentation.
    pub fn from_files(files: &BTreeMap<String, Vec<u8>>) -> Result<Self, SlideTemplateError> {
        let package = Package { files, parsed: Cell::new(0) };
        let root = package.relationships("")?;
        let main = root.into_iter().find(|it| it.kind == "officeDocument");
        let main = main.ok_or(SlideTemplateError::NotPresentation)?.target;
        let presentation = package.elements(&main)?;
        let size = presentation.iter().find(|it| it.name == "sldSz");
        let size = size.ok_or(SlideTemplateError::NotPresentation)?;
        let size = (size.number("cx"), size.number("cy"));
        if !SLIDE_LENGTHS.contains(&size.0) || !SLIDE_LENGTHS.contains(&size.1) {
            return Err(SlideTemplateError::Damaged(main));
        }
        let parts = package.targets_by_id(&main)?;
        let master = |it: &XmlElement| {
            Some((it.attribute("id").to_owned(), parts.get(it.relationship_id()?)?.clone()))
        };
        let masters: Vec<(String, String)> =
            presentation.iter().filter(|it| it.name == "sldMasterId").filter_map(master).collect();
        let mut layouts = Vec::new();
        for (_, part) in &masters {
            layouts.extend(package.layouts(part)?);
        }
        let content = content_layout(&layouts).ok_or(SlideTemplateError::NoLayout)?.clone();
        let is_cover = |it: &&SlideLayout| it.kind == "title" && it.placeholder(&TITLES).is_some();
        let cover = layouts.iter().find(is_cover).unwrap_or(&content).clone();
        let kept = package.parts_below(masters.iter().map(|(_, part)| part.clone()))?;
        let mut content_types = package.content_types()?;
        content_types.by_part.retain(|part, _| kept.contains(part));
        let with_relationships = kept.iter().flat_map(|it| [it.clone(), relationships_name(it)]);
        let files = with_relationships.filter_map(|it| Some((it.clone(), files.get(&it)?.clone())));
        Ok(Self { files: files.collect(), content_types, masters, size, cover, content })
    }
}

/// Returns the best layout for a title with content below.
fn content_layout(layouts: &[SlideLayout]) -> Option<&SlideLayout> {
    let has_title = |it: &&SlideLayout| it.placeholder(&["title"]).is_some();
    let of_kind = |kind: &str| layouts.iter().filter(has_title).find(|it| it.kind == kind);
    let with_content =
        || layouts.iter().filter(has_title).find(|it| it.placeholder(&CONTENTS).is_some());
    let found = of_kind("obj").or_else(|| of_kind("titleOnly")).or_else(with_content);
    found.or_else(|| layouts.iter().find(has_title))
}

fn unpack(bytes: &[u8]) -> Result<BTreeMap<String, Vec<u8>>, SlideTemplateError> {
    let archive = ZipArchive::new(Cursor::new(bytes));
    let mut archive = archive.map_err(|_no_archive| SlideTemplateError::NotPresentation)?;
    if archive.len() > MAX_FILES {
        return Err(SlideTemplateError::TooLarge);
    }
    let damaged = |err: &dyn std::error::Error| SlideTemplateError::Damaged(err.to_string());
    let mut remaining = MAX_UNPACKED;
    let mut files = BTreeMap::new();
    for index in 0..archive.len() {
        let file = archive.by_index(index).map_err(|err| damaged(&err))?;
        let name = file.name().map_err(|err| damaged(&err))?.into_owned();
        let mut content = Vec::new();
        let read = file.take(remaining.saturating_add(1)).read_to_end(&mut content);
        let size = u64::try_from(read.map_err(|err| damaged(&err))?).unwrap_or(u64::MAX);
        remaining = remaining.checked_sub(size).ok_or(SlideTemplateError::TooLarge)?;
        files.insert(name, content);
    }
    Ok(files)
}

/// Returns the name of the file with the relationships of `part`.
fn relationships_name(part: &str) -> String {
    let (folder, name) = part.rsplit_once('/').unwrap_or(("", part));
    let separator = if folder.is_empty() { "" } else { "/" };
    format!("{folder}{separator}_rels/{name}.rels")
}

/// Returns the part that `target` means in the relationships of `part`.
fn resolve_target(part: &str, target: &str) -> String {
    if let Some(from_root) = target.strip_prefix('/') {
        return from_root.to_owned();
    }
    let mut path: Vec<&str> = part.split('/').collect();
    path.pop();
    for step in target.split('/') {
        match step {
            "." | "" => {}
            ".." => drop(path.pop()),
            name => path.push(name),
        }
    }
    path.join("/")
}

/// Returns whether `name` can be the name of a part. Others could leave the folder into which a
/// report is unpacked, or pass for the relationships of another part.
fn is_part_name(name: &str) -> bool {
    let is_step =
        |it: &str| !it.is_empty() && !it.ends_with(['.', ' ']) && !it.eq_ignore_ascii_case("_rels");
    name.len() <= MAX_NAME
        && name.split('/').all(is_step)
        && !name.contains(|it: char| matches!(it, '\\' | ':') || it.is_control())
}

/// A relationship to another part of the archive.
struct Relationship {
    id: String,
    /// Last word of its type, such as `slideLayout`.
    kind: String,
    target: String,
}

/// The beginning or end of an element.
struct XmlElement {
    /// Name without its prefix.
    name: String,
    /// Attributes with their prefixes.
    attributes: Vec<(String, String)>,
    is_end: bool,
}

impl XmlElement {
    fn attribute(&self, name: &str) -> &str {
        self.attributes.iter().find(|(key, _)| key == name).map_or("", |(_, value)| value)
    }

    /// Returns a length; 0 if it is missing, or so large that computing with it could overflow.
    fn number(&self, name: &str) -> i64 {
        self.attribute(name).parse::<i32>().map_or(0, i64::from)
    }

    /// Returns the last word of the type of a relationship.
    fn relationship_kind(&self) -> &str {
        self.attribute("Type").rsplit('/').next().unwrap_or_default()
    }

    fn is_external(&self) -> bool {
        !matches!(self.attribute("TargetMode"), "" | "Internal")
    }

    /// Returns the attribute that refers to a relationship: `r:id`.
    fn relationship_id(&self) -> Option<&str> {
        let mut attributes = self.attributes.iter();
        attributes.find(|(key, _)| key.ends_with(":id")).map(|(_, value)| value.as_str())
    }
}

/// Unpacked files of an archive.
struct Package<'a> {
    files: &'a BTreeMap<String, Vec<u8>>,
    /// Number of bytes that were parsed.
    parsed: Cell<usize>,
}

impl Package<'_> {
    /// Returns the beginnings and ends of all elements of an XML file.
    fn elements(&self, name: &str) -> Result<Vec<XmlElement>, SlideTemplateError> {
        let damaged = || SlideTemplateError::Damaged(name.to_owned());
        let bytes = self.files.get(name).ok_or_else(damaged)?;
        self.parsed.set(self.parsed.get().saturating_add(bytes.len().max(MIN_PARSED)));
        if bytes.len() > MAX_XML || self.parsed.get() > MAX_PARSED {
            return Err(SlideTemplateError::TooLarge);
        }
        let mut reader = Reader::from_reader(bytes.as_slice());
        let mut elements = Vec::new();
        loop {
            let (element, is_empty) = match reader.read_event() {
                Ok(Event::Start(it)) => (it, false),
                Ok(Event::Empty(it)) => (it, true),
                Ok(Event::End(it)) => {
                    let name = it.local_name().as_ref().to_owned();
                    elements.push(XmlElement { name, attributes: Vec::new(), is_end: true });
                    continue;
                }
                Ok(Event::Eof) => return Ok(elements),
                Ok(Event::DocType(_)) | Err(_) => return Err(damaged()),
                Ok(_) => continue,
            };
            let mut attributes = Vec::new();
            for attribute in element.attributes() {
                let attribute = attribute.map_err(|_invalid| damaged())?;
                let value = attribute.normalized_value(XmlVersion::Explicit1_0);
                let value = value.map_err(|_invalid| damaged())?.into_owned();
                attributes.push((attribute.key.as_ref().to_owned(), value));
            }
            let name = element.local_name().as_ref().to_owned();
            elements.push(XmlElement { name: name.clone(), attributes, is_end: false });
            if is_empty {
                elements.push(XmlElement { name, attributes: Vec::new(), is_end: true });
            }
            if elements.len() > MAX_ELEMENTS {
                return Err(SlideTemplateError::TooLarge);
            }
        }
    }

    /// Returns the elements that list the relationships of `part`.
    fn relationship_elements(&self, part: &str) -> Result<Vec<XmlElement>, SlideTemplateError> {
        let name = relationships_name(part);
        if !self.files.contains_key(&name) {
            return Ok(Vec::new());
        }
        let mut elements = self.elements(&name)?;
        // A file in an encoding that isn't understood here must not be copied unchecked.
        if elements.first().is_none_or(|it| it.name != "Relationships") {
            return Err(SlideTemplateError::Damaged(name));
        }
        elements.retain(|it| it.name == "Relationship" && !it.is_end);
        Ok(elements)
    }

    /// Returns the relationships of `part` to other parts. External ones are left out.
    fn relationships(&self, part: &str) -> Result<Vec<Relationship>, SlideTemplateError> {
        let relationship = |it: &XmlElement| {
            let target = resolve_target(part, it.attribute("Target"));
            if !is_part_name(&target) {
                return Err(SlideTemplateError::Damaged(relationships_name(part)));
            }
            let id = it.attribute("Id").to_owned();
            let kind = it.relationship_kind().to_owned();
            Ok(Relationship { id, kind, target })
        };
        let elements = self.relationship_elements(part)?;
        elements.iter().filter(|it| !it.is_external()).map(relationship).collect()
    }

    fn targets_by_id(&self, part: &str) -> Result<BTreeMap<String, String>, SlideTemplateError> {
        Ok(self.relationships(part)?.into_iter().map(|it| (it.id, it.target)).collect())
    }

    /// Fails if `part` would make PowerPoint load a file or run a program when a report is opened.
    fn refuse_external_content(&self, part: &str) -> Result<(), SlideTemplateError> {
        let is_harmless = |element: &XmlElement| {
            let kind = element.relationship_kind();
            let target = element.attribute("Target");
            if !element.is_external() {
                return !matches!(kind, "vbaProject" | "control");
            }
            // PowerPoint writes `NULL` for a link that is broken.
            target == "NULL"
                || (kind == "hyperlink" && LINK_SCHEMES.iter().any(|it| target.starts_with(it)))
        };
        if self.relationship_elements(part)?.iter().all(is_harmless) {
            Ok(())
        } else {
            Err(SlideTemplateError::ExternalContent(part.to_owned()))
        }
    }

    fn content_types(&self) -> Result<ContentTypes, SlideTemplateError> {
        let mut types = ContentTypes::default();
        for it in self.elements("[Content_Types].xml")? {
            let kind = it.attribute("ContentType").to_owned();
            match it.name.as_str() {
                "Default" if !it.is_end => {
                    types.by_extension.insert(it.attribute("Extension").to_lowercase(), kind);
                }
                "Override" if !it.is_end => {
                    let part = it.attribute("PartName").trim_start_matches('/').to_owned();
                    types.by_part.insert(part, kind);
                }
                _ => {}
            }
        }
        Ok(types)
    }

    /// Returns the parts that `parts` refer to, directly or through others, and these parts
    /// themselves.
    fn parts_below(
        &self,
        parts: impl Iterator<Item = String>,
    ) -> Result<BTreeSet<String>, SlideTemplateError> {
        let mut to_visit: Vec<String> = parts.collect();
        let mut found = BTreeSet::new();
        while let Some(part) = to_visit.pop() {
            if !found.insert(part.clone()) {
                continue;
            }
            self.refuse_external_content(&part)?;
            for it in self.relationships(&part)? {
                if it.kind == "slide" {
                    return Err(SlideTemplateError::LinksToSlide(part));
                }
                to_visit.push(it.target);
            }
        }
        Ok(found)
    }

    /// Returns the layouts of a master in their order. Placeholders without a position have that of
    /// the master.
    fn layouts(&self, master: &str) -> Result<Vec<SlideLayout>, SlideTemplateError> {
        let elements = self.elements(master)?;
        let defaults = placeholders(&elements);
        let parts = self.targets_by_id(master)?;
        let listed = elements.iter().filter(|it| it.name == "sldLayoutId" && !it.is_end);
        let mut layouts = Vec::new();
        for id in listed.filter_map(XmlElement::relationship_id) {
            let Some(part) = parts.get(id) else { continue };
            let elements = self.elements(part)?;
            let kind = elements.first().map_or("", |it| it.attribute("type")).to_owned();
            let mut placeholders = placeholders(&elements);
            for it in &mut placeholders {
                let general = general_kind(&it.kind);
                let default = defaults.iter().find(|at| general_kind(&at.kind) == general);
                it.frame = it.frame.or_else(|| default?.frame);
            }
            layouts.push(SlideLayout { part: part.clone(), kind, placeholders });
        }
        Ok(layouts)
    }
}

/// Returns the type of the master's placeholder from which a placeholder of type `kind` inherits.
fn general_kind(kind: &str) -> &str {
    match kind {
        "ctrTitle" => "title",
        "" | "obj" | "subTitle" => "body",
        other => other,
    }
}

/// Returns the placeholders of a layout or master: the shapes (`sp`) with an element `ph`. The
/// elements `off` and `ext` contain the position and size of a shape.
fn placeholders(elements: &[XmlElement]) -> Vec<Placeholder> {
    let mut found = Vec::new();
    let mut shape: Option<Placeholder> = None;
    let mut is_placeholder = false;
    for it in elements {
        match (it.name.as_str(), &mut shape) {
            ("sp", _) if !it.is_end => {
                shape = Some(Placeholder::default());
                is_placeholder = false;
            }
            ("sp", _) => found.extend(shape.take().filter(|_| is_placeholder)),
            ("ph", Some(shape)) if !it.is_end => {
                *shape = Placeholder {
                    kind: it.attribute("type").to_owned(),
                    index: it.attribute("idx").to_owned(),
                    frame: shape.frame,
                };
                is_placeholder = true;
            }
            ("off", Some(shape)) if !it.is_end => {
                let x = it.number("x");
                let y = it.number("y");
                shape.frame = Some(SlideFrame { x, y, ..SlideFrame::default() });
            }
            // Elements for format extensions are also called `ext`, but have no size. They must not
            // overwrite it.
            ("ext", Some(Placeholder { frame: Some(frame), .. })) if frame.width == 0 => {
                frame.width = it.number("cx");
                frame.height = it.number("cy");
            }
            _ => {}
        }
    }
    found.truncate(MAX_PLACEHOLDERS);
    found
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn targets_are_resolved_from_the_folder_of_their_part() {
        let master = "ppt/slideMasters/slideMaster1.xml";
        assert_eq!(resolve_target(master, "../theme/theme1.xml"), "ppt/theme/theme1.xml");
        assert_eq!(resolve_target(master, "/ppt/media/a.png"), "ppt/media/a.png");
        assert_eq!(resolve_target("", "ppt/presentation.xml"), "ppt/presentation.xml");
        assert_eq!(relationships_name(""), "_rels/.rels");
    }

    #[test]
    fn a_file_that_is_no_presentation_is_refused() {
        assert_eq!(SlideTemplate::read(b"PK"), Err(SlideTemplateError::NotPresentation));
        let files = BTreeMap::new();
        assert_eq!(SlideTemplate::from_files(&files), Err(SlideTemplateError::NotPresentation));
    }
}
