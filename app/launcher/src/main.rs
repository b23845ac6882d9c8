//! Starts `muster` without a console, for the shortcuts and file types of Windows.
//!
//! `muster.exe` has to be a console program, or shells wouldn't wait for its commands. Windows
//! gives such a program a console window when it is double-clicked, and closing that window kills
//! it.

#![windows_subsystem = "windows"]

use std::{
    env,
    io::{self, BufRead as _, BufReader},
    process::{Child, Command, ExitCode, Stdio},
    sync::mpsc::{self, RecvTimeoutError},
    thread,
    time::Duration,
};

/// Number of lines at the end of the error output that are shown.
const SHOWN_LINES: usize = 12;
/// Time without output after which the launcher checks whether the program has ended.
const POLL_INTERVAL: Duration = Duration::from_millis(500);

fn main() -> ExitCode {
    // Background sync shows nothing, and a waiting launcher would block an update.
    if env::args_os().any(|it| it == "--background") {
        return start_muster(Stdio::null()).map_or(ExitCode::FAILURE, |_| ExitCode::SUCCESS);
    }
    let message = match start_muster(Stdio::piped()).and_then(wait_for_end) {
        Ok(None) => return ExitCode::SUCCESS,
        Ok(Some(message)) => message,
        Err(err) => format!("Muster can't be started: {err}\nInstall or unpack it again."),
    };
    // Without a message, the user or the system has ended the program.
    if !message.is_empty() {
        show_error(&message);
    }
    ExitCode::FAILURE
}

/// Starts the program beside this one with the same arguments.
fn start_muster(errors: Stdio) -> io::Result<Child> {
    let name = format!("muster{}", env::consts::EXE_SUFFIX);
    let mut command = Command::new(env::current_exe()?.with_file_name(name));
    command.args(env::args_os().skip(1)).stdin(Stdio::null()).stdout(Stdio::null());
    #[cfg(windows)]
    {
        /// Gives the process a console without a window. The programs that it starts share that
        /// console.
        const CREATE_NO_WINDOW: u32 = 0x0800_0000;
        std::os::windows::process::CommandExt::creation_flags(&mut command, CREATE_NO_WINDOW);
    }
    command.stderr(errors).spawn()
}

/// Waits for the program, and returns its last lines of error output if it failed.
///
/// The end of that output isn't waited for: a program that Muster has started may keep it open.
fn wait_for_end(mut muster: Child) -> io::Result<Option<String>> {
    let output = BufReader::new(muster.stderr.take().ok_or(io::ErrorKind::BrokenPipe)?);
    let (sender, receiver) = mpsc::sync_channel(SHOWN_LINES);
    thread::Builder::new().spawn(move || {
        output.split(b'\n').map_while(Result::ok).all(|line| sender.send(line).is_ok())
    })?;
    let mut lines = Vec::new();
    loop {
        let status = muster.try_wait()?;
        match (receiver.recv_timeout(POLL_INTERVAL), status) {
            (Ok(line), _) => lines.push(String::from_utf8_lossy(&line).into_owned()),
            (Err(_), Some(status)) => return Ok((!status.success()).then(|| lines.join("\n"))),
            (Err(RecvTimeoutError::Disconnected), None) => _ = muster.wait()?,
            (Err(RecvTimeoutError::Timeout), None) => {}
        }
        lines.drain(..lines.len().saturating_sub(SHOWN_LINES));
    }
}

#[cfg(windows)]
fn show_error(message: &str) {
    let dialog = rfd::MessageDialog::new().set_level(rfd::MessageLevel::Error);
    dialog.set_title("Muster").set_description(message).show();
}

#[cfg(not(windows))]
#[expect(clippy::print_stderr, reason = "other systems have no use for this program")]
fn show_error(message: &str) {
    eprintln!("{message}");
}
