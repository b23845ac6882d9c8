//! Turns at a data folder: `muster serve` closes it while a window or a command needs its network
//! or its files.
//!
//! Each side holds a shared lock on a file of its own, and then looks at the other's. A killed
//! process frees its lock.

use std::{
    fs::File,
    io,
    path::Path,
    thread,
    time::{Duration, UNIX_EPOCH},
};

use muster_sync::{node::clock, store::FileLock};

const FOREGROUND_FILE: &str = "foreground.lock";
const SERVE_FILE: &str = "serve.lock";
/// Pause between two looks at a lock.
const PAUSE: Duration = Duration::from_millis(20);
/// Number of pauses after which the foreground goes on, although `serve` hasn't made room.
const MAX_PAUSES: usize = 250;

/// A turn, which ends when it is dropped. In a folder that can't be written, it has no effect.
#[derive(Debug)]
pub struct Turn {
    _lock: Option<FileLock>,
}

impl Turn {
    /// Makes `serve` pause, and waits some seconds at most until it has.
    pub fn for_foreground(data_dir: &Path) -> Self {
        let turn = Self::take(&data_dir.join(FOREGROUND_FILE));
        for _ in 0..MAX_PAUSES {
            if !is_locked(&data_dir.join(SERVE_FILE)) {
                break;
            }
            thread::sleep(PAUSE);
        }
        turn
    }

    /// Takes a turn for `serve`; `None` while the foreground has one.
    pub fn for_serve(data_dir: &Path) -> Option<Self> {
        let turn = Self::take(&data_dir.join(SERVE_FILE));
        if is_foreground_active(data_dir) { None } else { Some(turn) }
    }

    fn take(path: &Path) -> Self {
        let lock = || -> io::Result<FileLock> {
            let mut options = File::options();
            #[cfg(unix)]
            std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
            let file = options.read(true).write(true).create(true).truncate(false).open(path)?;
            // The other side watches the folder, and a lock alone isn't a change.
            let touched = file.set_modified(UNIX_EPOCH + Duration::from_millis(clock::now().0));
            drop(touched.inspect_err(|err| tracing::debug!(%err, "a turn is noticed late")));
            FileLock::shared(file)
        };
        Self { _lock: lock().inspect_err(|err| tracing::debug!(%err, "no turns are taken")).ok() }
    }
}

/// Returns whether a window or a command has a turn.
pub fn is_foreground_active(data_dir: &Path) -> bool {
    is_locked(&data_dir.join(FOREGROUND_FILE))
}

fn is_locked(path: &Path) -> bool {
    matches!(File::open(path).and_then(FileLock::try_exclusive), Ok(None))
}
