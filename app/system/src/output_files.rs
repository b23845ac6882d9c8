//! Writes the files that users and other programs get.
//!
//! **Invariant:** a file appears whole or not at all, only its owner can read it, and it was read
//! back.

mod large;

use std::{
    fs,
    io::{self, Write as _},
    path::Path,
};

use muster_sync::store::disk::{self, Flush};

pub use self::large::{LargeFile, save_unwritten};

/// Maximum number of characters before and after the last dot of a [`portable_name`].
const MAX_NAME: usize = 60;
/// Maximum number of their bytes. File systems take 255 for a whole name.
const MAX_NAME_BYTES: usize = 120;

/// Whether an existing file may be replaced.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Overwrite {
    Never,
    /// The user has agreed, in the file dialog or with `--force`.
    Allowed,
}

impl From<bool> for Overwrite {
    fn from(force: bool) -> Self {
        if force { Self::Allowed } else { Self::Never }
    }
}

/// Writes to a path that the user has named. A symbolic link is followed, so that it is kept. Pipes
/// and devices are written directly.
///
/// # Errors
///
/// [`io::ErrorKind::AlreadyExists`] if there is a file that may not be replaced.
pub fn save_file(path: &Path, bytes: &[u8], overwrite: Overwrite) -> io::Result<()> {
    if crate::input_files::is_stream(path) {
        let mut stream = fs::OpenOptions::new().write(true).open(path)?;
        return stream.write_all(bytes).and_then(|()| stream.flush());
    }
    if overwrite == Overwrite::Never && path.symlink_metadata().is_ok() {
        return Err(io::ErrorKind::AlreadyExists.into());
    }
    write_file(&crate::symlink::resolve_links(path)?, bytes)
}

/// Writes or replaces the file at `path`.
pub fn write_file(path: &Path, bytes: &[u8]) -> io::Result<()> {
    disk::replace_file(path, bytes, Flush::Yes)?;
    read_back(path, bytes)
}

/// Checks that `bytes` can be written into the folder of `path`, and leaves nothing there.
pub fn check_can_write(path: &Path, bytes: &[u8]) -> io::Result<()> {
    disk::write_beside(path, bytes, Flush::Yes).map(drop)
}

fn read_back(path: &Path, bytes: &[u8]) -> io::Result<()> {
    if fs::read(path)? == bytes { Ok(()) } else { Err(altered_by_disk()) }
}

fn altered_by_disk() -> io::Error {
    io::Error::other("the disk returns other content than was written to it")
}

/// Marks the file at `path` as coming from another computer, so that Office opens it in Protected
/// View and the system asks before running it. Linux has no such mark, nor have some file systems.
pub fn mark_as_foreign(path: &Path) {
    let marked = if cfg!(windows) {
        let mut stream = path.as_os_str().to_owned();
        stream.push(":Zone.Identifier");
        fs::write(stream, "[ZoneTransfer]\r\nZoneId=3\r\n")
    } else if cfg!(target_os = "macos") {
        let mut command = std::process::Command::new("/usr/bin/xattr");
        command.args(["-w", "com.apple.quarantine", "0081;00000000;Muster;", "--"]);
        command.arg(path).output().map(drop)
    } else {
        Ok(())
    };
    if let Err(err) = marked {
        tracing::info!(%err, "a file can't be marked as foreign");
    }
}

/// Returns a name like `name` that a file can have on every system. A long one is shortened before
/// its extension.
pub fn portable_name(name: &str) -> String {
    let clean = |part: &str| -> String {
        let replace = |it: char| if it.is_alphanumeric() || ".-_".contains(it) { it } else { '-' };
        let mut cleaned: String = part.chars().take(MAX_NAME).map(replace).collect();
        while cleaned.len() > MAX_NAME_BYTES {
            cleaned.pop();
        }
        cleaned
    };
    let name = name.trim_end_matches('.');
    let name = match name.rsplit_once('.') {
        Some((stem, extension)) => format!("{}.{}", clean(stem), clean(extension)),
        None => clean(name),
    };
    if name.is_empty() || is_device_name(&name) { format!("_{name}") } else { name }
}

/// Returns whether Windows takes a file of this name for a device, whatever its extension.
pub fn is_device_name(name: &str) -> bool {
    let stem = name.split('.').next().unwrap_or_default().trim_end().to_ascii_uppercase();
    let port = stem.strip_prefix("COM").or(stem.strip_prefix("LPT"));
    ["CON", "PRN", "AUX", "NUL"].contains(&stem.as_str())
        || port.is_some_and(|it| it.chars().count() == 1 && it.chars().all(char::is_numeric))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_from_other_systems_become_portable() {
        for (name, expected) in [
            ("Scan 10:30.pdf", "Scan-10-30.pdf"),
            ("Policy,v2?.pdf", "Policy-v2-.pdf"),
            ("..\\..\\a/b.txt", "..-..-a-b.txt"),
            ("notes.txt:hidden", "notes.txt-hidden"),
            ("con.tar.gz", "_con.tar.gz"),
            ("LPT².txt", "_LPT².txt"),
            ("Company.pdf", "Company.pdf"),
            ("Prüfung.", "Prüfung"),
            ("..", "_"),
        ] {
            assert_eq!(portable_name(name), expected);
        }
        assert!(portable_name(&format!("{0}.{0}", "答".repeat(100))).len() <= 255);
    }

    #[test]
    fn a_failed_write_leaves_no_temporary_file() {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("report");
        let taken = folder.path().join("folder");
        fs::create_dir_all(taken.join("inner")).unwrap();
        write_file(&file, b"first").unwrap();
        write_file(&taken, b"third").unwrap_err();
        assert_eq!(fs::read(&file).unwrap(), b"first");
        assert_eq!(fs::read_dir(folder.path()).unwrap().count(), 2);
    }

    #[cfg(windows)]
    #[test]
    fn a_file_that_another_program_holds_is_waited_for_and_then_named_as_open() {
        use std::{os::windows::fs::OpenOptionsExt as _, thread, time::Duration};
        const FILE_SHARE_READ: u32 = 1;

        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("report.docx");
        write_file(&path, b"first").unwrap();
        let held = fs::File::options().read(true).share_mode(FILE_SHARE_READ).open(&path).unwrap();
        assert!(disk::is_in_use(&write_file(&path, b"second").unwrap_err()));
        thread::spawn(move || {
            thread::sleep(Duration::from_millis(300));
            drop(held);
        });
        write_file(&path, b"third").unwrap();
    }
}
