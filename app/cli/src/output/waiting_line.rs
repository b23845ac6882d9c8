//! The line on a terminal that shows that long work goes on.

use std::{
    io::{self, IsTerminal as _, Write as _},
    sync::{
        atomic::{AtomicU32, Ordering},
        mpsc::{self, Receiver, RecvTimeoutError, SyncSender},
    },
    thread::{self, JoinHandle},
    time::Duration,
};

use muster_base::progress::WorkProgress;

/// Tenths of a second that the command has worked, in all its steps.
static WORKED: AtomicU32 = AtomicU32::new(0);

/// Appears once the command has worked for a second, and is removed when this is dropped.
#[derive(Debug)]
pub(crate) struct WaitingLine(Option<(SyncSender<()>, JoinHandle<io::Result<()>>)>);

impl WaitingLine {
    pub(crate) fn begin(progress: &WorkProgress) -> Self {
        if !io::stderr().is_terminal() {
            return Self(None);
        }
        let (stop, stopped) = mpsc::sync_channel(1);
        let progress = progress.clone();
        let started = thread::Builder::new()
            .name("waiting line".to_owned())
            .spawn(move || show(&progress, &stopped));
        Self(started.ok().map(|thread| (stop, thread)))
    }
}

impl Drop for WaitingLine {
    fn drop(&mut self) {
        if let Some((stop, thread)) = self.0.take() {
            drop(stop);
            drop(thread.join());
        }
    }
}

fn show(progress: &WorkProgress, stopped: &Receiver<()>) -> io::Result<()> {
    // The cursor returns to the beginning, so that any other line overwrites this one.
    let print = |line: &str| write!(io::stderr(), "{line:16}\r");
    let mut is_shown = false;
    while stopped.recv_timeout(Duration::from_millis(100)) == Err(RecvTimeoutError::Timeout) {
        let seconds = (WORKED.fetch_add(1, Ordering::Relaxed) + 1) / 10;
        if seconds > 0 {
            is_shown = true;
            print(&match progress.percent() {
                Some(percent @ 1..) => format!("Working… {percent}%"),
                _ => format!("Working… {seconds} s"),
            })?;
        }
    }
    if is_shown { print("") } else { Ok(()) }
}
