//! Typesetting with typst.

use std::collections::BTreeSet;

use muster_pdf::{PdfError, TypesetJob, TypesetPdf};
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

use crate::fonts;

pub(crate) fn typeset(job: &TypesetJob) -> Result<TypesetPdf, PdfError> {
    let world = TypstWorld::new(job)?;
    let document =
        typst::compile::<PagedDocument>(&world).output.map_err(|it| world.to_error(&it))?;
    if let Some(word) = job.required_words.as_ref().and_then(|it| missing_word(&document, it)) {
        return Err(PdfError::Template(format!("its pages lack “{word}”, which is in the report")));
    }
    let standards = PdfStandards::new(&[PdfStandard::Ua_1])
        .map_err(|err| PdfError::Failed(err.message().to_string()))?;
    let midnight = |(year, month, day)| Datetime::from_ymd_hms(year, month, day, 0, 0, 0);
    let options = PdfOptions {
        ident: Smart::Custom(job.identity.clone()),
        creator: Smart::Custom(Some("Muster".to_owned())),
        timestamp: job.date.and_then(midnight).map(Timestamp::new_utc),
        standards,
        ..PdfOptions::default()
    };
    let bytes = typst_pdf::pdf(&document, &options).map_err(|it| world.to_error(&it))?;
    Ok(TypesetPdf { bytes: bytes.into(), pages: document.pages().len() })
}

/// Files and fonts that typst can access.
struct TypstWorld {
    /// Functions of typst's standard library.
    library: LazyHash<Library>,
    main: Source,
    /// Files for the template, including the report as JSON.
    files: Vec<(FileId, Bytes)>,
    font_book: LazyHash<FontBook>,
    fonts: Vec<Font>,
    is_user_template: bool,
}

impl TypstWorld {
    fn new(job: &TypesetJob) -> Result<Self, PdfError> {
        let mut files = Vec::new();
        let mut fonts = fonts::shipped_fonts();
        for (name, bytes) in &job.files {
            let bytes = Bytes::new(bytes.to_vec());
            if [".ttf", ".otf", ".ttc"].iter().any(|it| name.to_ascii_lowercase().ends_with(it)) {
                fonts.extend(Font::iter(bytes.clone()));
            }
            files.push((file_id(name)?, bytes));
        }
        fonts.extend(fonts::installed_fonts(job.installed_characters.clone()));
        Ok(Self {
            library: LazyHash::new(Library::default()),
            main: Source::new(file_id("main.typ")?, job.source.clone()),
            files,
            font_book: LazyHash::new(FontBook::from_fonts(fonts.iter())),
            fonts,
            is_user_template: job.required_words.is_some(),
        })
    }

    /// Converts typst's messages to an error. For the user's template it names the line.
    fn to_error(&self, all: &[SourceDiagnostic]) -> PdfError {
        let describe = |it: &SourceDiagnostic| {
            let source = it.span.id().and_then(|id| self.source(id).ok());
            let line = source.and_then(|source| {
                let begin = self.range(it.span)?.start;
                source.lines().byte_to_line(begin)
            });
            match line.filter(|_| self.is_user_template) {
                Some(line) => format!("line {}: {}", line.saturating_add(1), it.message),
                None => it.message.to_string(),
            }
        };
        let why: Vec<String> = all.iter().take(3).map(describe).collect();
        if self.is_user_template {
            PdfError::Template(why.join("; "))
        } else {
            PdfError::Failed(why.join("; "))
        }
    }
}

/// Returns one of `words` that the pages of `document` lack, if there is one.
fn missing_word(document: &PagedDocument, words: &BTreeSet<String>) -> Option<String> {
    let mut shown = String::new();
    for page in document.pages() {
        collect_letters(&page.frame, &mut shown);
    }
    words.iter().map(|it| normalize(it)).find(|it| !shown.contains(it))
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

/// Returns typst's id of the file `name`.
fn file_id(name: &str) -> Result<FileId, PdfError> {
    let path = VirtualPath::new(name).map_err(|err| PdfError::Failed(format!("{err:?}")))?;
    Ok(FileId::new(RootedPath::new(VirtualRoot::Project, path)))
}

impl World for TypstWorld {
    fn library(&self) -> &LazyHash<Library> {
        &self.library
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
