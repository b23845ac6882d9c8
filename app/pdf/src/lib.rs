//! Calls to `muster-pdf`, the program that typesets PDF files and draws charts as pictures.
//!
//! It is installed beside `muster`, and started once for each call. It reads one [`PdfRequest`] from its standard input
//! and writes one `Result<_, PdfError>` to its standard output, both encoded with postcard.
//!
//! As a program of its own it isn't needed to build or run the rest of Muster. A report's memory is returned when it
//! ends, and a user's template that crashes it loses no work.

use std::{
    collections::BTreeSet,
    env,
    io::{self, Write as _},
    path::PathBuf,
    process::{Command, Output, Stdio},
};

use serde::{Deserialize, Serialize, de::DeserializeOwned};
pub use serde_bytes::ByteBuf;

/// The program's only argument. It refuses requests of another version.
pub const VERSION_ARGUMENT: &str = concat!("--for-muster-", env!("CARGO_PKG_VERSION"));

/// Failure of a call.
#[derive(Debug, thiserror::Error, Serialize, Deserialize)]
pub enum PdfError {
    #[error("the program muster-pdf is not installed")]
    NotInstalled,
    /// The user's template is invalid or leaves out content.
    #[error("{0}")]
    Template(String),
    #[error("{0}")]
    Failed(String),
}

/// A call. Each variant belongs to the function of the same name.
#[derive(Debug, Serialize, Deserialize)]
pub enum PdfRequest {
    FindGlyphs(BTreeSet<char>, FontSource),
    Typeset(TypesetJob),
    CountPages(ByteBuf),
    DrawPng(String),
}

#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
pub enum FontSource {
    /// The fonts that are compiled into the program.
    Shipped,
    /// The fonts of this computer.
    Installed,
}

/// Everything that a PDF file is made from. The same job gives the same bytes, unless it uses installed fonts.
#[derive(Debug, Serialize, Deserialize)]
pub struct TypesetJob {
    /// The template, in the typst language.
    pub source: String,
    /// The only files that the template can read, by name. The last file with a name counts. Fonts among them are used.
    pub files: Vec<(String, ByteBuf)>,
    /// Characters for which installed fonts are used.
    pub installed_characters: BTreeSet<char>,
    /// Words that the pages must contain if `source` is a user's template; `None` for the shipped one.
    pub required_words: Option<BTreeSet<String>>,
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

/// Returns the path of the program, if it is installed: the value of `MUSTER_PDF`, or beside the running program.
pub fn find_program() -> Option<PathBuf> {
    let name = format!("muster-pdf{}", env::consts::EXE_SUFFIX);
    let beside = || Some(env::current_exe().ok()?.with_file_name(name));
    env::var_os("MUSTER_PDF").map(PathBuf::from).or_else(beside).filter(|it| it.is_file())
}

/// Returns those of `characters` that the fonts of `source` can show.
pub fn find_glyphs(
    characters: BTreeSet<char>,
    source: FontSource,
) -> Result<BTreeSet<char>, PdfError> {
    call_program(&PdfRequest::FindGlyphs(characters, source))
}

/// Makes a tagged PDF file (PDF/UA-1).
pub fn typeset(job: TypesetJob) -> Result<TypesetPdf, PdfError> {
    call_program(&PdfRequest::Typeset(job))
}

/// Parses a PDF file and returns its number of pages.
pub fn count_pages(pdf: &[u8]) -> Result<usize, PdfError> {
    call_program(&PdfRequest::CountPages(ByteBuf::from(pdf)))
}

/// Draws an SVG picture with the shipped fonts.
pub fn draw_png(svg: String) -> Result<DrawnPng, PdfError> {
    call_program(&PdfRequest::DrawPng(svg))
}

fn call_program<T: DeserializeOwned>(request: &PdfRequest) -> Result<T, PdfError> {
    let program = find_program().ok_or(PdfError::NotInstalled)?;
    let failed = |why: &dyn std::fmt::Display| {
        PdfError::Failed(format!("{} failed: {why}", program.display()))
    };
    let input = postcard::to_stdvec(request).map_err(|err| failed(&err))?;
    let output = run_with_input(Command::new(&program).arg(VERSION_ARGUMENT), &input);
    let Output { status, stdout, stderr } = output.map_err(|err| failed(&err))?;
    if !status.success() {
        let message = String::from_utf8_lossy(&stderr);
        return Err(failed(&format!("{} ({status})", message.trim()).trim()));
    }
    postcard::from_bytes(&stdout).map_err(|err| failed(&err))?
}

fn run_with_input(command: &mut Command, input: &[u8]) -> io::Result<Output> {
    command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = command.spawn()?;
    // The program reads all input before it writes. If it ends early, its own message says more than the broken pipe.
    drop(child.stdin.take().map(|mut it| it.write_all(input)));
    child.wait_with_output()
}
