//! Reads files and folders that may come from strangers.
//!
//! **Invariant:** no call waits for a pipe or a device that the user didn't name, follows a link
//! inside a folder, or reads more than its limit.

use std::{
    fs::{self, File},
    io::{self, ErrorKind, Read as _},
    path::{Path, PathBuf},
};

/// Maximum number of entries of a folder and its subfolders, including hidden ones.
const MAX_ENTRIES: usize = 20_000;

/// Opens a file for reading. Named pipes and devices are refused, because reading them can block.
pub fn open_file(path: &Path) -> io::Result<File> {
    if is_stream(path) && !is_shell_stream(path) {
        return Err(io::Error::new(
            ErrorKind::InvalidInput,
            "it is a pipe or a device, not a file",
        ));
    }
    File::open(path)
}

/// Returns whether the path is a pipe or a device.
pub fn is_stream(path: &Path) -> bool {
    fs::metadata(path).is_ok_and(|it| !it.is_file() && !it.is_dir())
}

/// Returns whether the path is one that a shell user names on purpose, such as `/dev/stdin` or
/// `<(command)`.
fn is_shell_stream(path: &Path) -> bool {
    let is_below = |folder: &str| path.starts_with(folder);
    (is_below("/dev") || is_below("/proc")) && !is_below("/dev/shm")
}

/// Reads a file. Fails with [`ErrorKind::FileTooLarge`] if it has more than `limit` bytes.
pub fn read_file(path: &Path, limit: u64) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    read_rest(open_file(path)?, &mut bytes, limit)?;
    Ok(bytes)
}

/// Appends the rest of `file` to `bytes`, which hold its beginning. Fails like [`read_file`].
pub fn read_rest(file: File, bytes: &mut Vec<u8>, limit: u64) -> io::Result<()> {
    let metadata = file.metadata()?;
    if metadata.is_file() && metadata.len() > limit {
        return Err(ErrorKind::FileTooLarge.into());
    }
    // A pipe has no size, and a file can grow. One byte more than allowed shows that it is too
    // large.
    file.take(limit.saturating_add(1)).read_to_end(bytes)?;
    let is_within = u64::try_from(bytes.len()).is_ok_and(|it| it <= limit);
    if is_within { Ok(()) } else { Err(ErrorKind::FileTooLarge.into()) }
}

/// Entries of a folder and its subfolders, sorted by path. Hidden ones are left out.
#[derive(Debug, Default)]
pub struct FolderListing {
    pub files: Vec<PathBuf>,
    /// Links, pipes and devices. They must not be read.
    pub others: Vec<PathBuf>,
}

/// Reason why a folder can't be listed.
#[derive(Debug)]
pub enum ListingError {
    /// The system can't read this folder or entry.
    Unreadable(PathBuf, io::Error),
    TooManyFiles,
}

/// Lists a folder with at most `max_files` files. If `root` is no folder, it is the only file.
pub fn list_files(root: &Path, max_files: usize) -> Result<FolderListing, ListingError> {
    let mut listing = FolderListing::default();
    if !root.is_dir() {
        listing.files.push(root.to_owned());
        return Ok(listing);
    }
    let mut folders = vec![root.to_owned()];
    let mut entries = 0_usize;
    while let Some(folder) = folders.pop() {
        let unreadable = |err| ListingError::Unreadable(folder.clone(), err);
        for entry in fs::read_dir(&folder).map_err(unreadable)? {
            let entry = entry.map_err(unreadable)?;
            let kind = entry.file_type().map_err(unreadable)?;
            let list = if kind.is_dir() {
                &mut folders
            } else if kind.is_file() {
                &mut listing.files
            } else {
                &mut listing.others
            };
            if !entry.file_name().to_string_lossy().starts_with('.') {
                list.push(entry.path());
            }
            entries += 1;
            if listing.files.len() > max_files || entries > MAX_ENTRIES {
                return Err(ListingError::TooManyFiles);
            }
        }
    }
    listing.files.sort();
    listing.others.sort();
    Ok(listing)
}

#[cfg(all(test, unix))]
mod tests {
    use std::{os::unix::fs::symlink, process::Command};

    use super::*;

    #[test]
    fn links_and_pipes_in_a_folder_are_listed_apart_from_its_files() {
        let folder = tempfile::tempdir().unwrap();
        let path = |name: &str| folder.path().join(name);
        fs::create_dir(path("inner")).unwrap();
        for name in ["z", "inner/a", ".hidden"] {
            fs::write(path(name), "text").unwrap();
        }
        symlink(".", path("loop")).unwrap();
        assert!(Command::new("mkfifo").arg(path("pipe")).status().unwrap().success());
        let listing = list_files(folder.path(), 2).unwrap();
        assert_eq!(listing.files, [path("inner/a"), path("z")]);
        assert_eq!(listing.others, [path("loop"), path("pipe")]);
        assert!(matches!(list_files(folder.path(), 1), Err(ListingError::TooManyFiles)));
        assert_eq!(read_file(&path("pipe"), 10).unwrap_err().kind(), ErrorKind::InvalidInput);
    }

    #[test]
    fn a_device_without_an_end_is_too_large() {
        let refused = read_file(Path::new("/dev/zero"), 10).unwrap_err();
        assert_eq!(refused.kind(), ErrorKind::FileTooLarge);
    }
}
