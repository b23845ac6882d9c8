//! Calls to the typesetter, which makes PDF files and draws charts as pictures.
//!
//! For each call, Muster starts itself with [`TYPESETTER_ARGUMENT`]. A child process can be stopped
//! at a time limit, returns its memory when it ends, and loses no work if it crashes. Only the
//! program links Typst; its libraries and their tests depend on this small package.
//!
//! The child reads one [`PdfRequest`] from its standard input and writes one `Result<_, PdfError>`
//! to its standard output, both encoded with postcard. The request follows its length, and the
//! caller keeps the standard input open. The input ends with the caller, even if that is killed,
//! and then the child ends too.

use std::{
    collections::BTreeSet,
    env,
    io::{self, Read, Write as _},
    path::{Path, PathBuf},
    process::{self, Command, Output, Stdio},
    sync::mpsc,
    thread,
    time::Duration,
};

use serde::{Deserialize, Serialize, de::DeserializeOwned};
pub use serde_bytes::ByteBuf;

/// The hidden argument that starts Muster as the typesetter.
pub const TYPESETTER_ARGUMENT: &str = "--typesetter";

/// Time limit for typesetting and photos. A report of 600 pages takes four seconds.
const TYPESET_LIMIT: Duration = Duration::from_mins(5);
/// Time limit for all other calls.
const SHORT_LIMIT: Duration = Duration::from_secs(30);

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
    DrawPage(TypesetJob, usize),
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
#[derive(Debug, Serialize, Deserialize)]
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
    /// Number of pages in its document.
    pub pages: usize,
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

/// Draws the page with this index, or else the last one, of the file that [`typeset`] makes.
pub fn draw_page(job: TypesetJob, index: usize) -> Result<DrawnPage, PdfError> {
    call_program(&PdfRequest::DrawPage(job, index))
}

/// Draws an SVG picture with the shipped fonts.
pub fn draw_png(svg: String) -> Result<DrawnPng, PdfError> {
    call_program(&PdfRequest::DrawPng(svg))
}

/// Prepares a JPEG, PNG, GIF or WebP file for a report.
pub fn shrink_photo(file: Vec<u8>) -> Result<Photo, PdfError> {
    call_program(&PdfRequest::ShrinkPhoto(file.into()))
}

/// Reads the request in the typesetter, and ends that process as soon as its caller has ended.
#[expect(clippy::exit, reason = "typesetting can't be interrupted, and its result has no reader")]
pub fn receive_request() -> io::Result<Vec<u8>> {
    read_request(io::stdin(), || process::exit(1))
}

/// Reads a request after its length. `on_end` is called in another thread when `input` ends.
fn read_request(
    mut input: impl Read + Send + 'static,
    on_end: impl FnOnce() + Send + 'static,
) -> io::Result<Vec<u8>> {
    let mut length = [0; size_of::<usize>()];
    input.read_exact(&mut length)?;
    let mut request = Vec::new();
    let length = u64::try_from(usize::from_le_bytes(length)).unwrap_or(u64::MAX);
    input.by_ref().take(length).read_to_end(&mut request)?;
    in_thread(move || {
        drop(io::copy(&mut input, &mut io::sink()));
        on_end();
    })?;
    Ok(request)
}

/// Returns the path that starts Muster again.
fn own_program() -> io::Result<PathBuf> {
    let running = env::current_exe()?;
    // Cargo builds tests and benchmarks as `build/PACKAGE/HASH/out/NAME-HASH`, and the program
    // beside `build`.
    if let Some(folder) = running.ancestors().nth(4).filter(|it| it.ends_with("build"))
        && folder.with_file_name(".cargo-lock").exists()
    {
        return Ok(folder.with_file_name("muster").with_extension(env::consts::EXE_EXTENSION));
    }
    // This link still works after an update has replaced the file.
    Ok(if cfg!(target_os = "linux") { PathBuf::from("/proc/self/exe") } else { running })
}

fn call_program<T: DeserializeOwned>(request: &PdfRequest) -> Result<T, PdfError> {
    let limit = if matches!(request, PdfRequest::FindGlyphs(..) | PdfRequest::DrawPng(_)) {
        SHORT_LIMIT
    } else {
        TYPESET_LIMIT
    };
    own_program()
        .map_err(|err| format!("can't be started: {err}"))
        .and_then(|program| send_request(&program, request, limit))
        .map_err(|why| PdfError(format!("the typesetter {why}")))?
}

/// Returns the reply of `program`. An error completes a sentence that begins with "the typesetter".
fn send_request<T: DeserializeOwned>(
    program: &Path,
    request: &PdfRequest,
    limit: Duration,
) -> Result<T, String> {
    let request = postcard::to_vec(request).map_err(|err| format!("can't be called: {err}"))?;
    let input = [&request.len().to_le_bytes(), request.as_slice()].concat();
    let output = run_with_input(Command::new(program).arg(TYPESETTER_ARGUMENT), input, limit);
    let Output { status, stdout, stderr } = output
        .map_err(|err| format!("can't be started: {err}"))?
        .ok_or_else(|| format!("was stopped after {} seconds without a result", limit.as_secs()))?;
    if !status.success() {
        let message = String::from_utf8_lossy(&stderr);
        return Err(format!("failed ({status}) {}", message.trim()).trim_end().to_owned());
    }
    postcard::from_bytes(&stdout).map_err(|_err| "gave an unreadable reply".to_owned())
}

/// Runs `command`. Returns `None` if it was killed because its output didn't end within `limit`.
fn run_with_input(
    command: &mut Command,
    input: Vec<u8>,
    limit: Duration,
) -> io::Result<Option<Output>> {
    command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = command.spawn()?;
    let stdin = child.stdin.take();
    // If the program ends early, its own message says more than the broken pipe.
    // The pipe comes back through the channel, and stays open until this function returns.
    let _stdin = in_thread(move || stdin.map(|mut it| (it.write_all(&input), it)))?;
    let stdout = child.stdout.take();
    let stderr = child.stderr.take();
    let stdout = in_thread(move || read_pipe(stdout))?;
    let stderr = in_thread(move || read_pipe(stderr))?;
    let Ok(stdout) = stdout.recv_timeout(limit) else {
        child.kill()?;
        return child.wait().map(|_| None);
    };
    let stdout = stdout?;
    let status = child.wait()?;
    let stderr = stderr.recv_timeout(limit).ok().transpose()?.unwrap_or_default();
    Ok(Some(Output { status, stdout, stderr }))
}

/// Starts `work` in a thread of its own, which sends the result.
fn in_thread<T: Send + 'static>(
    work: impl FnOnce() -> T + Send + 'static,
) -> io::Result<mpsc::Receiver<T>> {
    let (sender, receiver) = mpsc::sync_channel(1);
    thread::Builder::new().name("typesetter pipe".to_owned()).spawn(move || sender.send(work()))?;
    Ok(receiver)
}

fn read_pipe(pipe: Option<impl Read>) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    pipe.map_or(Ok(0), |mut it| it.read_to_end(&mut bytes))?;
    Ok(bytes)
}

#[cfg(all(test, unix))]
mod tests {
    use super::*;

    #[test]
    fn a_program_that_neither_reads_nor_replies_is_stopped() {
        let more_than_a_pipe_holds = vec![0; 1 << 20];
        let limit = Duration::from_millis(50);
        let output = run_with_input(Command::new("sleep").arg("60"), more_than_a_pipe_holds, limit);
        assert_eq!(output.unwrap(), None);
    }

    #[test]
    fn the_program_notices_when_its_caller_ends() {
        let (input, mut caller) = io::pipe().unwrap();
        caller.write_all(&[&3_usize.to_le_bytes(), &b"abc"[..]].concat()).unwrap();
        let (end, ended) = mpsc::sync_channel(1);
        assert_eq!(read_request(input, move || end.send(()).unwrap()).unwrap(), b"abc");
        ended.recv_timeout(Duration::from_millis(50)).unwrap_err();
        drop(caller);
        ended.recv_timeout(SHORT_LIMIT).unwrap();
    }

    #[test]
    fn the_input_of_the_program_stays_open_while_it_runs() {
        let output = run_with_input(&mut Command::new("cat"), vec![0], Duration::from_millis(300));
        assert_eq!(output.unwrap(), None);
    }

    #[test]
    fn a_failure_is_described() {
        let request = PdfRequest::DrawPng(String::new());
        let error = |path| send_request::<u8>(Path::new(path), &request, SHORT_LIMIT).unwrap_err();
        assert_eq!(error("true"), "gave an unreadable reply");
        assert_eq!(error("false"), "failed (exit status: 1)");
        assert!(error("/no/such/program").starts_with("can't be started: "));
    }
}
