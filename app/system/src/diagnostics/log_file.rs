//! The two files of the diagnostic log. A full file replaces the older one.
//!
//! All processes on a data directory share them. Each line is appended in one write to a newly
//! opened file, so lines don't mix, and no process keeps writing to a file that another has
//! replaced.

use std::{
    fs::{self, File, OpenOptions},
    io::{self, Write as _},
    path::Path,
};

use muster_sync::store::FileLock;

const CURRENT: &str = "diagnostics.log";
const OLDER: &str = "diagnostics.old.log";
/// Size at which a file is full, in bytes.
const MAX_SIZE: u64 = 256 << 10;

pub(super) fn append_line(data_dir: &Path, line: &str) -> io::Result<()> {
    let path = data_dir.join(CURRENT);
    let mut file = open_for_appending(&path)?;
    if file.metadata()?.len() >= MAX_SIZE {
        // The lock and the second look keep two processes from both replacing the older file.
        // Logging never waits.
        let lock = FileLock::try_exclusive(file);
        if matches!(lock, Ok(None)) {
            return Err(io::ErrorKind::WouldBlock.into());
        }
        if fs::metadata(&path)?.len() >= MAX_SIZE {
            fs::rename(&path, data_dir.join(OLDER))?;
        }
        file = open_for_appending(&path)?;
    }
    file.write_all(line.as_bytes())
}

fn open_for_appending(path: &Path) -> io::Result<File> {
    let mut options = OpenOptions::new();
    // Windows can't lock a file that is open for appending only.
    options.create(true).append(true).read(true);
    #[cfg(unix)]
    std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
    options.open(path)
}

/// Returns all lines, the oldest first.
pub(super) fn read_log(data_dir: &Path) -> io::Result<String> {
    let mut log = String::new();
    for name in [OLDER, CURRENT] {
        match fs::read(data_dir.join(name)) {
            Ok(bytes) => log.push_str(&String::from_utf8_lossy(&bytes)),
            Err(err) if err.kind() == io::ErrorKind::NotFound => {}
            Err(err) => return Err(err),
        }
    }
    Ok(log)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn concurrent_writers_leave_whole_lines_and_a_bounded_log() {
        let dir = tempfile::tempdir().unwrap();
        let line = "x".repeat(999) + "\n";
        std::thread::scope(|scope| {
            for _ in 0..4 {
                scope.spawn(|| (0..500).for_each(|_| drop(append_line(dir.path(), &line))));
            }
        });
        append_line(dir.path(), "latest\n").unwrap();
        let log = read_log(dir.path()).unwrap();
        assert!(log.strip_suffix("latest\n").unwrap().lines().all(|it| it == line.trim_end()));
        // Each writer may add one line to a file that has just become full.
        assert!((MAX_SIZE..2 * (MAX_SIZE + 4000)).contains(&(log.len() as u64)), "{}", log.len());
    }
}
