//! A document as PDF, typeset by typst. It is tagged (PDF/UA-1) and has an outline. The same document gives
//! the same bytes.
//!
//! The typst source and the fonts are compiled into the program; a user's template can bring its own. Installed fonts
//! are read only for characters that the shipped fonts lack.

mod fonts;
mod template_json;

use std::{cell::RefCell, collections::BTreeSet, sync::LazyLock};

use muster_model::time::Date;
use typst::{
    Library, LibraryExt as _, World, WorldExt as _,
    diag::{FileError, FileResult, SourceDiagnostic},
    foundations::{Bytes, Datetime, Duration, Smart},
    layout::{Frame, FrameItem},
    syntax::{FileId, RootedPath, Source, VirtualPath, VirtualRoot},
    text::{Font, FontBook},
    utils::LazyHash,
};
use typst_layout::PagedDocument;
use typst_pdf::{PdfOptions, PdfStandard, PdfStandards, Timestamp};

use super::{
    FONTS, ReportError,
    document::Document,
    logo::LogoKind,
    template::{ReportTemplate, SHIPPED, TYPST_FILE},
};

/// Writes `document` as PDF, and returns the file and its number of pages.
pub(super) fn write_pdf(
    document: &Document,
    template: Option<&ReportTemplate>,
) -> Result<(Vec<u8>, usize), ReportError> {
    let missing_characters = missing_characters(document);
    if !missing_characters.is_empty() {
        let extra_fonts = fonts::covering_fonts(missing_characters, &fonts::installed_fonts());
        if !extra_fonts.is_empty() {
            match typeset(document, template, extra_fonts) {
                Ok(pdf) => return Ok(pdf),
                Err(err) => tracing::warn!(%err, "the fonts of this computer can't be used"),
            }
        }
    }
    typeset(document, template, Vec::new())
}

/// Returns the characters of `document` that the shipped fonts lack.
fn missing_characters(document: &Document) -> BTreeSet<char> {
    let missing = RefCell::new(BTreeSet::new());
    let needs_glyph = |character: char| {
        !character.is_whitespace()
            && !character.is_control()
            && !template_json::is_invisible(character)
    };
    let record_missing = |character: char| {
        let is_shipped = has_glyph(character);
        if !is_shipped && needs_glyph(character) {
            missing.borrow_mut().insert(character);
        }
        is_shipped
    };
    // `template_data` calls `record_missing` for every character of the document. Only that side effect is needed.
    drop(template_json::template_data(document, None, &record_missing));
    missing.into_inner()
}

/// Typesets `document` with the shipped fonts and `extra_fonts`.
fn typeset(
    document: &Document,
    template: Option<&ReportTemplate>,
    extra_fonts: Vec<Font>,
) -> Result<(Vec<u8>, usize), ReportError> {
    let world = TypstWorld::new(document, template, extra_fonts)?;
    let typeset =
        typst::compile::<PagedDocument>(&world).output.map_err(|it| world.to_error(&it))?;
    if let Some(word) = world.missing_word(&typeset) {
        return Err(ReportError::Template(format!(
            "its pages lack “{word}”, which is in the report"
        )));
    }
    let standards = PdfStandards::new(&[PdfStandard::Ua_1])
        .map_err(|err| ReportError::Format { format: "PDF", why: err.message().to_string() })?;
    let options = PdfOptions {
        ident: Smart::Custom(format!(
            "{}\n{}\n{}",
            document.title, document.subtitle, document.footer
        )),
        creator: Smart::Custom(Some("Muster".to_owned())),
        timestamp: to_datetime(&document.date).map(Timestamp::new_utc),
        standards,
        ..PdfOptions::default()
    };
    let bytes = typst_pdf::pdf(&typeset, &options).map_err(|it| world.to_error(&it));
    let pages = typeset.pages().len();
    // typst would otherwise keep its cache until the program ends.
    typst::comemo::evict(0);
    Ok((bytes?, pages))
}

/// Converts a date to typst's type: midnight of that day.
fn to_datetime(date: &str) -> Option<Datetime> {
    let (year, month, day) = date.parse::<Date>().ok()?.parts();
    Datetime::from_ymd_hms(year.into(), month, day, 0, 0, 0)
}

/// Files and fonts that typst can access.
struct TypstWorld {
    main: Source,
    /// Files for the template, including the report as JSON.
    files: Vec<(FileId, Bytes)>,
    font_book: LazyHash<FontBook>,
    fonts: Vec<Font>,
    /// Words that the PDF has to contain; `None` with the shipped template.
    required_words: Option<BTreeSet<String>>,
}

/// Functions of typst's standard library.
static LIBRARY: LazyLock<LazyHash<Library>> = LazyLock::new(|| LazyHash::new(Library::default()));
/// Shipped fonts.
static SHIPPED_FONTS: LazyLock<Vec<Font>> =
    LazyLock::new(|| FONTS.into_iter().filter_map(|it| Font::new(Bytes::new(it), 0)).collect());

impl TypstWorld {
    fn new(
        document: &Document,
        template: Option<&ReportTemplate>,
        extra_fonts: Vec<Font>,
    ) -> Result<Self, ReportError> {
        let logo = document.logo.as_ref().map(|it| {
            let name = match it.kind() {
                LogoKind::Png => "logo.png",
                LogoKind::Jpeg => "logo.jpg",
            };
            (name, it.bytes().to_vec())
        });
        let report = template_json::template_data(document, logo.as_ref().map(|it| it.0), &|it| {
            let has_extra_glyph =
                || extra_fonts.iter().any(|font| font.info().coverage.contains(it.into()));
            has_glyph(it) || (!template_json::is_invisible(it) && has_extra_glyph())
        });
        let mut files = Vec::new();
        let mut fonts = SHIPPED_FONTS.clone();
        for (name, bytes) in template.into_iter().flat_map(ReportTemplate::files) {
            if [".ttf", ".otf", ".ttc"].iter().any(|it| name.to_ascii_lowercase().ends_with(it)) {
                fonts.extend(Font::iter(Bytes::new(bytes.to_vec())));
            }
            files.push((file_id(name)?, Bytes::new(bytes.to_vec())));
        }
        fonts.extend(extra_fonts);
        if let Some((name, bytes)) = logo {
            files.push((file_id(name)?, Bytes::new(bytes)));
        }
        files.push((file_id("report.json")?, Bytes::from_string(report.to_string())));
        let custom = template.and_then(|it| it.text(TYPST_FILE));
        let [(_, shipped), _] = SHIPPED;
        Ok(Self {
            main: Source::new(file_id("main.typ")?, custom.unwrap_or(shipped).to_owned()),
            files,
            font_book: LazyHash::new(FontBook::from_fonts(fonts.iter())),
            fonts,
            required_words: custom.map(|_| words_in(&report)),
        })
    }

    /// Returns a word of the report that the user's template leaves out, if there is one.
    fn missing_word(&self, document: &PagedDocument) -> Option<&str> {
        let words = self.required_words.as_ref()?;
        let mut shown = String::new();
        for page in document.pages() {
            collect_letters(&page.frame, &mut shown);
        }
        words.iter().map(String::as_str).find(|it| !shown.contains(*it))
    }

    /// Converts typst's messages to an error. For the user's template it names the file and the line.
    fn to_error(&self, all: &[SourceDiagnostic]) -> ReportError {
        let describe = |it: &SourceDiagnostic| {
            let source = it.span.id().and_then(|id| self.source(id).ok());
            let line = source.and_then(|source| {
                let begin = self.range(it.span)?.start;
                source.lines().byte_to_line(begin)
            });
            match line.filter(|_| self.required_words.is_some()) {
                Some(line) => format!("line {}: {}", line.saturating_add(1), it.message),
                None => it.message.to_string(),
            }
        };
        let why: Vec<String> = all.iter().take(3).map(describe).collect();
        if self.required_words.is_some() {
            ReportError::Template(why.join("; "))
        } else {
            ReportError::Format { format: "PDF", why: why.join("; ") }
        }
    }
}

/// Returns the words in the blocks of a report, as the template receives them. `TEXTS` and `LISTS` are the keys of
/// `report.json` whose values a template has to show.
fn words_in(report: &serde_json::Value) -> BTreeSet<String> {
    const TEXTS: [&str; 5] = ["title", "text", "words", "who", "outcome"];
    const LISTS: [&str; 2] = ["items", "more"];
    let mut out = BTreeSet::new();
    let parts = report.get("parts").and_then(serde_json::Value::as_array);
    let mut to_visit: Vec<_> =
        parts.into_iter().flatten().filter_map(|it| it.get("blocks")).collect();
    while let Some(it) = to_visit.pop() {
        to_visit.extend(it.as_array().into_iter().flatten());
        let Some(map) = it.as_object() else { continue };
        to_visit.extend(map.values().filter(|it| it.is_array() || it.is_object()));
        let texts = TEXTS.iter().filter_map(|it| map.get(*it)?.as_str());
        let lists = LISTS.iter().filter_map(|it| map.get(*it)?.as_array()).flatten();
        let all = texts.chain(lists.filter_map(serde_json::Value::as_str));
        out.extend(all.flat_map(str::split_whitespace).map(normalize));
    }
    out.remove("");
    out
}

/// Returns the letters and digits of `text` in lower case. A template may use capitals and hyphenate words.
fn normalize(text: &str) -> String {
    text.chars().filter(|it| it.is_alphanumeric()).flat_map(char::to_lowercase).collect()
}

/// Adds the letters and digits of `frame` to `shown`.
fn collect_letters(frame: &Frame, shown: &mut String) {
    for (_, item) in frame.items() {
        match item {
            FrameItem::Group(group) => collect_letters(&group.frame, shown),
            FrameItem::Text(it) => shown.push_str(&normalize(&it.text)),
            FrameItem::Shape(..)
            | FrameItem::Image(..)
            | FrameItem::Link(..)
            | FrameItem::Tag(_) => {}
        }
    }
}

/// Returns whether the shipped fonts contain `character`.
fn has_glyph(character: char) -> bool {
    character.is_ascii_graphic()
        || character == ' '
        || SHIPPED_FONTS.iter().all(|it| it.info().coverage.contains(character.into()))
}

/// Returns typst's id of the file `name`.
fn file_id(name: &str) -> Result<FileId, ReportError> {
    let path = VirtualPath::new(name)
        .map_err(|err| ReportError::Format { format: "PDF", why: format!("{err:?}") })?;
    Ok(FileId::new(RootedPath::new(VirtualRoot::Project, path)))
}

impl World for TypstWorld {
    fn library(&self) -> &LazyHash<Library> {
        &LIBRARY
    }

    fn book(&self) -> &LazyHash<FontBook> {
        &self.font_book
    }

    fn main(&self) -> FileId {
        self.main.id()
    }

    fn source(&self, id: FileId) -> FileResult<Source> {
        if id == self.main.id() {
            return Ok(self.main.clone());
        }
        let bytes = self.file(id)?;
        let text = str::from_utf8(&bytes).map_err(|_err| FileError::InvalidUtf8)?;
        Ok(Source::new(id, text.to_owned()))
    }

    fn file(&self, id: FileId) -> FileResult<Bytes> {
        // The last file with a name counts: the report's own files and the logo replace those of the
        // template.
        let found = self.files.iter().rev().find(|it| it.0 == id);
        found.map(|it| it.1.clone()).ok_or(FileError::AccessDenied)
    }

    fn font(&self, index: usize) -> Option<Font> {
        self.fonts.get(index).cloned()
    }

    fn today(&self, _offset: Option<Duration>) -> Option<Datetime> {
        None
    }
}
