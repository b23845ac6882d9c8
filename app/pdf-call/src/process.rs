//! The two ends of the pipes between Muster and its typesetter.

use std::{
    env,
    error::Error,
    fmt::Display,
    io::{self, Read, Write},
    path::PathBuf,
    process::{self, Child, Command, Stdio},
    sync::mpsc::{self, Receiver, RecvTimeoutError, SyncSender},
    thread,
    time::Duration,
};

use serde::de::DeserializeOwned;

use crate::{IsCancelled, PdfError, PdfRequest, TYPESETTER_ARGUMENT};

/// Time after which a call notices that it was cancelled.
const CANCEL_PACE: Duration = Duration::from_millis(100);

/// A child process, which is killed when this is dropped.
#[derive(Debug)]
pub(crate) struct Typesetter {
    child: Child,
    requests: SyncSender<Vec<u8>>,
    replies: Receiver<Vec<u8>>,
    /// Its standard error, once that has ended.
    complaint: Receiver<io::Result<String>>,
}

impl Typesetter {
    pub(crate) fn start() -> Result<Self, PdfError> {
        own_program()
            .and_then(|program| Self::run(Command::new(program).arg(TYPESETTER_ARGUMENT)))
            .map_err(|err| failure(format_args!("can't be started: {err}")))
    }

    fn run(command: &mut Command) -> io::Result<Self> {
        command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
        let mut child = command.spawn()?;
        let pipes = child.stdin.take().zip(child.stdout.take()).zip(child.stderr.take());
        let ((mut stdin, stdout), stderr) = pipes.ok_or(io::ErrorKind::BrokenPipe)?;
        let (requests, unsent) = mpsc::sync_channel::<Vec<u8>>(1);
        // If the program ends early, its own message says more than the broken pipe.
        in_thread(move || unsent.iter().try_for_each(|it| write_message(&mut stdin, &it)))?;
        let replies = read_messages(stdout, || {})?;
        let complaint = in_thread(move || io::read_to_string(stderr))?;
        Ok(Self { child, requests, replies, complaint })
    }

    /// Returns the reply to `request`, unless that takes longer than `limit` or is cancelled.
    pub(crate) fn call<T: DeserializeOwned>(
        &mut self,
        request: &PdfRequest,
        limit: Duration,
        is_cancelled: IsCancelled<'_>,
    ) -> Result<T, PdfError> {
        let request = postcard::to_vec(request)
            .map_err(|err| failure(format_args!("can't be called: {err}")))?;
        drop(self.requests.try_send(request));
        let mut waited = Duration::ZERO;
        let reply = loop {
            match self.replies.recv_timeout(CANCEL_PACE) {
                Err(RecvTimeoutError::Timeout) if waited < limit && !is_cancelled() => {
                    waited += CANCEL_PACE;
                }
                reply => break reply,
            }
        };
        match reply {
            Ok(reply) => {
                postcard::from_bytes(&reply).map_err(|_err| failure("gave an unreadable reply"))?
            }
            Err(RecvTimeoutError::Timeout) => {
                // A late reply would be taken for that to the next request.
                drop(self.child.kill());
                Err(failure(format_args!(
                    "was stopped after {} seconds without a result",
                    waited.as_secs()
                )))
            }
            Err(RecvTimeoutError::Disconnected) => {
                let status = self.child.wait().map_err(failure)?;
                let complaint = self.complaint.recv_timeout(limit).ok().and_then(Result::ok);
                Err(failure(
                    format!("failed ({status}) {}", complaint.unwrap_or_default()).trim_end(),
                ))
            }
        }
    }
}

impl Drop for Typesetter {
    fn drop(&mut self) {
        drop(self.child.kill().and_then(|()| self.child.wait()));
    }
}

/// Returns the error that `what` completes, after “the typesetter”.
fn failure(what: impl Display) -> PdfError {
    PdfError(format!("the typesetter {what}"))
}

/// Passes each request in the typesetter to `answer`, and ends that process as soon as its caller
/// has ended.
#[expect(clippy::exit, reason = "typesetting can't be interrupted, and its result has no reader")]
pub fn answer_requests(
    mut answer: impl FnMut(PdfRequest) -> Result<Vec<u8>, Box<dyn Error>>,
) -> Result<(), Box<dyn Error>> {
    for request in read_messages(io::stdin(), || process::exit(1))? {
        write_message(&mut io::stdout(), &answer(postcard::from_bytes(&request)?)?)?;
    }
    Ok(())
}

fn write_message(output: &mut impl Write, message: &[u8]) -> io::Result<()> {
    output.write_all(&u64::try_from(message.len()).map_err(io::Error::other)?.to_le_bytes())?;
    output.write_all(message)?;
    output.flush()
}

fn read_message(input: &mut impl Read) -> io::Result<Vec<u8>> {
    let mut length = [0; 8];
    input.read_exact(&mut length)?;
    let mut rest = input.take(u64::from_le_bytes(length));
    let mut message = Vec::new();
    rest.read_to_end(&mut message)?;
    if rest.limit() == 0 { Ok(message) } else { Err(io::ErrorKind::UnexpectedEof.into()) }
}

/// Reads the messages of `input` in another thread, which calls `on_end` after the last.
fn read_messages(
    mut input: impl Read + Send + 'static,
    on_end: impl FnOnce() + Send + 'static,
) -> io::Result<Receiver<Vec<u8>>> {
    let (sender, messages) = mpsc::sync_channel(1);
    in_thread(move || {
        while read_message(&mut input).is_ok_and(|it| sender.send(it).is_ok()) {}
        on_end();
    })?;
    Ok(messages)
}

/// Starts `work` in a thread of its own, which sends the result.
pub(crate) fn in_thread<T: Send + 'static>(
    work: impl FnOnce() -> T + Send + 'static,
) -> io::Result<Receiver<T>> {
    let (sender, receiver) = mpsc::sync_channel(1);
    thread::Builder::new().name("typesetter pipe".to_owned()).spawn(move || sender.send(work()))?;
    Ok(receiver)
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

#[cfg(test)]
#[cfg(unix)]
mod tests {
    use super::*;
    use crate::SHORT_LIMIT;

    fn error_of(command: &mut Command, limit: Duration, is_cancelled: IsCancelled<'_>) -> String {
        let more_than_a_pipe_holds = PdfRequest::DrawPng(" ".repeat(1 << 20));
        let mut program = Typesetter::run(command).unwrap();
        program.call::<u8>(&more_than_a_pipe_holds, limit, is_cancelled).unwrap_err().0
    }

    #[test]
    fn a_program_that_neither_reads_nor_replies_is_stopped_at_the_limit_or_on_request() {
        for (limit, is_cancelled) in [(Duration::from_millis(50), false), (Duration::MAX, true)] {
            let error = error_of(Command::new("sleep").arg("60"), limit, &|| is_cancelled);
            assert!(error.starts_with("the typesetter was stopped after"), "{error}");
        }
    }

    #[test]
    fn the_program_notices_when_its_caller_ends() {
        let (input, mut caller) = io::pipe().unwrap();
        write_message(&mut caller, b"abc").unwrap();
        let (end, ended) = mpsc::sync_channel(1);
        let messages = read_messages(input, move || end.send(()).unwrap()).unwrap();
        assert_eq!(messages.recv().unwrap(), b"abc");
        ended.recv_timeout(Duration::from_millis(50)).unwrap_err();
        drop(caller);
        ended.recv_timeout(SHORT_LIMIT).unwrap();
    }

    #[test]
    fn the_input_of_the_program_stays_open_between_requests() {
        let mut echo = Typesetter::run(&mut Command::new("cat")).unwrap();
        for _ in 0..2 {
            let error =
                echo.call::<u8>(&PdfRequest::DrawPage(0), SHORT_LIMIT, &|| false).unwrap_err();
            assert_eq!(error.0, "the typesetter gave an unreadable reply");
        }
    }

    #[test]
    fn a_failure_is_described() {
        let error = error_of(
            Command::new("sh").args(["-c", "echo No font >&2; false"]),
            SHORT_LIMIT,
            &|| false,
        );
        assert_eq!(error, "the typesetter failed (exit status: 1) No font");
    }
}
