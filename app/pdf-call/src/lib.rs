//! Calls to the typesetter, which makes PDF files and draws charts as pictures.
//!
//! For each call, Muster starts itself with [`TYPESETTER_ARGUMENT`]. A child process can be stopped
//! at a time limit, returns its memory when it ends, and loses no work if it crashes. Only the
//! program links Typst; its libraries and their tests depend on this small package.
//!
//! The child answers each [`PdfRequest`] on its standard input with a `Result<_, PdfError>` on its
//! standard output. Both are encoded with postcard, and follow their length. The input ends with the
//! caller, even if that is killed, and then the child ends too.

mod process;

use std::{
    collections::BTreeSet,
    sync::mpsc::{self, SyncSender},
    time::Duration,
};

use serde::{Deserialize, Serialize, de::DeserializeOwned};
pub use serde_bytes::ByteBuf;

pub use self::process::answer_requests;
use self::process::{Typesetter, in_thread};

/// The hidden argument that starts Muster as the typesetter.
pub const TYPESETTER_ARGUMENT: &str = "--typesetter";

/// Time limit for typesetting and photos. A report of 600 pages takes four seconds.
const TYPESET_LIMIT: Duration = Duration::from_mins(5);
/// Time limit for all other calls.
const SHORT_LIMIT: Duration = Duration::from_secs(30);

/// Says whether the caller has given up. The typesetter is stopped then.
pub type IsCancelled<'a> = &'a dyn Fn() -> bool;

/// Failure of a call.
#[derive(Debug, thiserror::Error, Serialize, Deserialize)]
#[error("{0}")]
pub struct PdfError(pub String);

/// A call. Each variant belongs to the function of the same name.
#[derive(Debug, Serialize, Deserialize)]
pub enum PdfRequest {
    FindGlyphs(BTreeSet<char>, FontSource),
    Typeset(TypesetJob),
    DrawPng(String),
    LayOut(TypesetJob),
    /// Follows `LayOut` in the same process.
    DrawPage(usize),
    ShrinkPhoto(ByteBuf),
}

#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
pub enum FontSource {
    /// The fonts that are compiled into the program.
    Shipped,
    /// The fonts of this computer.
    Installed,
}

/// Everything that a PDF file is made from. The same job gives the same bytes, unless it uses
/// installed fonts.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct TypesetJob {
    /// The template, in the typst language.
    pub source: String,
    /// The only files that the template can read, by name.
    pub files: Vec<(String, ByteBuf)>,
    /// Characters for which installed fonts are used.
    pub installed_characters: BTreeSet<char>,
    /// Text from which the id of the file is derived.
    pub identity: String,
    /// Year, month and day of the document.
    pub date: Option<(i32, u8, u8)>,
}

#[derive(Debug, Serialize, Deserialize)]
pub struct TypesetPdf {
    pub bytes: ByteBuf,
    pub pages: usize,
}

/// A picture with two pixels for each pixel of its size.
#[derive(Debug, Serialize, Deserialize)]
pub struct DrawnPng {
    pub bytes: ByteBuf,
    /// Width and height on the page, in pixels.
    pub size: (u32, u32),
}

/// A photo that is small enough for a report. It is upright, and has no metadata.
#[derive(Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Photo {
    pub jpeg: ByteBuf,
    /// Width and height, in pixels.
    pub size: (u32, u32),
}

/// A page as a picture, about 700 pixels wide.
#[derive(Debug, Serialize, Deserialize)]
pub struct DrawnPage {
    /// Red, green, blue and alpha of each pixel, row by row.
    pub pixels: ByteBuf,
    pub width: u32,
    pub height: u32,
}

/// Returns those of `characters` that the fonts of `source` can show.
pub fn find_glyphs(
    characters: BTreeSet<char>,
    source: FontSource,
) -> Result<BTreeSet<char>, PdfError> {
    call_program(&PdfRequest::FindGlyphs(characters, source))
}

/// Makes a tagged PDF file (PDF/UA-1).
pub fn typeset(job: TypesetJob, is_cancelled: IsCancelled<'_>) -> Result<TypesetPdf, PdfError> {
    Typesetter::start()?.call(&PdfRequest::Typeset(job), TYPESET_LIMIT, is_cancelled)
}

/// Lays out the pages of the file that [`typeset`] makes.
pub fn lay_out(job: TypesetJob, is_cancelled: IsCancelled<'_>) -> Result<LaidOutPages, PdfError> {
    let mut typesetter = Typesetter::start()?;
    let count = typesetter.call(&PdfRequest::LayOut(job), TYPESET_LIMIT, is_cancelled)?;
    let (requests, received) = mpsc::sync_channel::<PageRequest>(0);
    let serve = move || {
        for (index, reply) in received {
            drop(reply.send(typesetter.call(&PdfRequest::DrawPage(index), SHORT_LIMIT, &|| false)));
        }
    };
    in_thread(serve).map_err(|err| PdfError(err.to_string()))?;
    Ok(LaidOutPages { count, requests })
}

/// The index of a page, and the place for its picture.
type PageRequest = (usize, SyncSender<Result<DrawnPage, PdfError>>);

/// A document that a typesetter holds until this is dropped.
#[derive(Debug)]
pub struct LaidOutPages {
    pub count: usize,
    requests: SyncSender<PageRequest>,
}

impl LaidOutPages {
    /// Draws the page with this index, or else the last one.
    pub fn draw_page(&self, index: usize) -> Result<DrawnPage, PdfError> {
        let (reply, drawn) = mpsc::sync_channel(1);
        drop(self.requests.send((index, reply)));
        drawn.recv().map_err(|err| PdfError(err.to_string()))?
    }
}

/// Draws an SVG picture with the shipped fonts.
pub fn draw_png(svg: String) -> Result<DrawnPng, PdfError> {
    call_program(&PdfRequest::DrawPng(svg))
}

/// Prepares a JPEG, PNG, GIF or WebP file for a report.
pub fn shrink_photo(file: Vec<u8>) -> Result<Photo, PdfError> {
    Typesetter::start()?.call(&PdfRequest::ShrinkPhoto(file.into()), TYPESET_LIMIT, &|| false)
}

fn call_program<T: DeserializeOwned>(request: &PdfRequest) -> Result<T, PdfError> {
    Typesetter::start()?.call(request, SHORT_LIMIT, &|| false)
}
