//! Typesetting with typst.

use muster_pdf_call::{PdfError, TypesetJob, TypesetPdf};
use typst::{
    Library, LibraryExt as _, World,
    diag::{FileError, FileResult, SourceDiagnostic},
    foundations::{Bytes, Datetime, Duration, Smart},
    syntax::{FileId, RootedPath, Source, VirtualPath, VirtualRoot},
    text::{Font, FontBook},
    utils::LazyHash,
};
use typst_layout::PagedDocument;
use typst_pdf::{PdfOptions, PdfStandard, PdfStandards, Timestamp};

use crate::fonts;

pub(crate) fn typeset(job: &TypesetJob) -> Result<TypesetPdf, PdfError> {
    let document = lay_out(job)?;
    let standards = PdfStandards::new(&[PdfStandard::Ua_1])
        .map_err(|err| PdfError(err.message().to_string()))?;
    let midnight = |(year, month, day)| Datetime::from_ymd_hms(year, month, day, 0, 0, 0);
    let options = PdfOptions {
        ident: Smart::Custom(job.identity.clone()),
        creator: Smart::Custom(Some("Muster".to_owned())),
        timestamp: job.date.and_then(midnight).map(Timestamp::new_utc),
        standards,
        ..PdfOptions::default()
    };
    let bytes = typst_pdf::pdf(&document, &options).map_err(|it| to_error(&it))?;
    Ok(TypesetPdf { bytes: bytes.into(), pages: document.pages().len() })
}

pub(crate) fn lay_out(job: &TypesetJob) -> Result<PagedDocument, PdfError> {
    typst::compile(&TypstWorld::new(job)?).output.map_err(|it| to_error(&it))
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
}

impl TypstWorld {
    fn new(job: &TypesetJob) -> Result<Self, PdfError> {
        let mut files = Vec::new();
        let mut fonts = fonts::shipped_fonts();
        for (name, bytes) in &job.files {
            files.push((file_id(name)?, Bytes::new(bytes.to_vec())));
        }
        fonts.extend(fonts::installed_fonts(job.installed_characters.clone()));
        Ok(Self {
            library: LazyHash::new(Library::default()),
            main: Source::new(file_id("main.typ")?, job.source.clone()),
            files,
            font_book: LazyHash::new(FontBook::from_fonts(fonts.iter())),
            fonts,
        })
    }
}

/// Converts typst's first messages to an error.
fn to_error(all: &[SourceDiagnostic]) -> PdfError {
    let why: Vec<String> = all.iter().take(3).map(|it| it.message.to_string()).collect();
    PdfError(why.join("; "))
}

/// Returns typst's id of the file `name`.
fn file_id(name: &str) -> Result<FileId, PdfError> {
    let path = VirtualPath::new(name).map_err(|err| PdfError(format!("{err:?}")))?;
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
        if id == self.main.id() { Ok(self.main.clone()) } else { Err(FileError::AccessDenied) }
    }

    fn file(&self, id: FileId) -> FileResult<Bytes> {
        let found = self.files.iter().find(|(file, _)| *file == id);
        found.map(|(_, bytes)| bytes.clone()).ok_or(FileError::AccessDenied)
    }

    fn font(&self, index: usize) -> Option<Font> {
        self.fonts.get(index).cloned()
    }

    fn today(&self, _offset: Option<Duration>) -> Option<Datetime> {
        None
    }
}
