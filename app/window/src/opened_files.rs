//! Files that are opened with Muster, by a double-click or `muster FILE`. A window that is already
//! open gets them.

use std::{
    fs, io,
    path::{Path, PathBuf},
    sync::mpsc::{self, Receiver},
    thread,
    time::Duration,
};

use muster_sync::store::disk::{self, Flush};

/// Name of the file in the data directory that holds a path for the open window.
const HANDOVER_FILE: &str = "window.file";
/// Interval at which the open window looks for that file.
const POLL_INTERVAL: Duration = Duration::from_millis(400);
/// Number of intervals after which the open window is assumed not to respond.
const MAX_WAITS: u32 = 10;
/// Number of files that can wait for the next frame.
const QUEUE_LENGTH: usize = 16;

/// Hands the file at `path` over to the window that is open on `data_dir`. Returns whether that
/// window took it.
pub fn hand_over(data_dir: &Path, path: &Path) -> bool {
    hand_over_within(MAX_WAITS, data_dir, path)
}

fn hand_over_within(waits: u32, data_dir: &Path, path: &Path) -> bool {
    let handover = data_dir.join(HANDOVER_FILE);
    if let Err(err) = write_path(data_dir, path) {
        tracing::info!(%err, "the file can't be handed over to the open window");
        return false;
    }
    for _ in 0..waits {
        thread::sleep(POLL_INTERVAL);
        if !handover.exists() {
            return true;
        }
    }
    // If the handover file can't be removed, the open window has read and removed it at the last
    // moment.
    fs::remove_file(&handover).is_err()
}

fn write_path(data_dir: &Path, path: &Path) -> io::Result<()> {
    let text = path.to_str().ok_or(io::ErrorKind::InvalidFilename)?;
    let handover = data_dir.join(HANDOVER_FILE);
    // Another program's path may still wait there.
    Ok(disk::write_beside(&handover, text.as_bytes(), Flush::No)?.persist_noclobber(&handover)?)
}

/// Returns the files to open in the window on `data_dir`: `first`, then those that other processes
/// hand over. `wake` is called for each of the latter.
pub fn receive_files(
    data_dir: &Path,
    first: Option<PathBuf>,
    wake: impl Fn() + Send + 'static,
) -> Receiver<PathBuf> {
    let (sender, receiver) = mpsc::sync_channel(QUEUE_LENGTH);
    if let Some(path) = first
        && sender.try_send(path).is_err()
    {
        tracing::debug!("the queue of opened files is full");
    }
    let handover = data_dir.join(HANDOVER_FILE);
    let watch = move || {
        loop {
            if let Ok(path) = fs::read_to_string(&handover)
                && fs::remove_file(&handover).is_ok()
            {
                if sender.send(path.into()).is_err() {
                    return;
                }
                wake();
            }
            thread::sleep(POLL_INTERVAL);
        }
    };
    if let Err(err) = thread::Builder::new().name("opened files".to_owned()).spawn(watch) {
        tracing::warn!(%err, "files can't be opened in this window from outside");
    }
    receiver
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_open_window_gets_the_file_of_a_second_one() {
        let folder = tempfile::tempdir().unwrap();
        let first = Path::new("/a/ben.ticket");
        let second = Path::new("/a/für ben.bundle");
        let (sender, woken) = mpsc::sync_channel(1);
        let wake = move || sender.send(()).unwrap_or_default();
        let files = receive_files(folder.path(), Some(first.to_owned()), wake);
        assert!(hand_over(folder.path(), second));
        woken.recv().unwrap();
        assert_eq!(files.try_iter().collect::<Vec<_>>(), [first, second]);
    }

    #[test]
    fn without_an_open_window_nothing_is_left_behind() {
        let folder = tempfile::tempdir().unwrap();
        assert!(!hand_over_within(1, folder.path(), Path::new("/a/ben.ticket")));
        assert_eq!(fs::read_dir(folder.path()).unwrap().count(), 0);
    }
}
