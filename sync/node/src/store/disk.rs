//! File operations that need care on some systems.

use std::{
    fs::{self, File},
    io::{self, ErrorKind, Write as _},
    path::Path,
    thread,
    time::Duration,
};

use tempfile::{Builder, NamedTempFile, TempPath};

/// Beginning of the name of a file that is being written.
const HIDDEN: &str = ".muster-";
/// Pause between attempts to rename, and their number: two seconds in all.
const RETRY_PAUSE: Duration = Duration::from_millis(50);
const RETRIES: usize = 40;
/// `ERROR_SHARING_VIOLATION` and `ERROR_LOCK_VIOLATION` of Windows.
const SHARING_ERRORS: [i32; 2] = [32, 33];

/// Returns whether `err` says that another program has the file open. Only Windows refuses anything
/// for that reason.
pub fn is_in_use(err: &io::Error) -> bool {
    cfg!(windows) && err.raw_os_error().is_some_and(|it| SHARING_ERRORS.contains(&it))
}

/// Renames a file or folder. On Windows it tries for two seconds, because a virus scanner briefly
/// holds each new file.
///
/// If another program keeps `to` open, the error is one that [`is_in_use`] recognises.
pub fn rename(from: impl AsRef<Path>, to: impl AsRef<Path>) -> io::Result<()> {
    let from = from.as_ref();
    let to = to.as_ref();
    let may_pass = |err: &io::Error| {
        is_in_use(err) || (cfg!(windows) && err.kind() == ErrorKind::PermissionDenied)
    };
    for _ in 0..RETRIES {
        match fs::rename(from, to) {
            Err(err) if may_pass(&err) => thread::sleep(RETRY_PAUSE),
            done => return done,
        }
    }
    // Windows only says “access denied” when an open file is replaced. Opening that file tells the
    // cause.
    let cause = || File::options().write(true).open(to).err().filter(is_in_use);
    fs::rename(from, to).map_err(|err| cause().unwrap_or(err))
}

/// Whether the content of a new file has to survive a power cut.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Flush {
    Yes,
    No,
}

/// Writes or replaces the file `path` atomically, for its owner only.
pub fn replace_file(path: &Path, content: &[u8], flush: Flush) -> io::Result<()> {
    move_into_place(write_beside(path, content, flush)?, path)
}

/// Writes `content` into a hidden file beside `path`. That is deleted when it is dropped.
pub fn write_beside(path: &Path, content: &[u8], flush: Flush) -> io::Result<TempPath> {
    write_named(Builder::new().prefix(HIDDEN), path, content, flush)
}

/// Creates a hidden file beside `path`, for its owner only. It is deleted when it is dropped.
pub fn create_beside(path: &Path) -> io::Result<NamedTempFile> {
    Builder::new().prefix(HIDDEN).tempfile_in(folder_of(path))
}

fn folder_of(path: &Path) -> &Path {
    path.parent().filter(|it| !it.as_os_str().is_empty()).unwrap_or(Path::new("."))
}

/// Like [`write_beside`], with a name that `names` makes.
pub(crate) fn write_named(
    names: &Builder<'_, '_>,
    path: &Path,
    content: &[u8],
    flush: Flush,
) -> io::Result<TempPath> {
    let mut file = names.tempfile_in(folder_of(path))?;
    file.as_file_mut().write_all(content)?;
    if flush == Flush::Yes {
        file.as_file().sync_all().or_else(ignore_unsupported)?;
    }
    Ok(file.into_temp_path())
}

/// Gives a written file its final name. `TempPath::persist` wouldn't try again on Windows.
pub fn move_into_place(new: TempPath, path: &Path) -> io::Result<()> {
    let new = new.keep()?;
    rename(&new, path).inspect_err(|_| drop(fs::remove_file(&new)))
}

/// Treats it as success that a file system can't flush, such as a network share on macOS.
pub fn ignore_unsupported(err: io::Error) -> io::Result<()> {
    /// `ENOTSUP` of macOS, which has no error kind of its own.
    const NOT_SUPPORTED: i32 = 45;
    let is_unsupported = matches!(err.kind(), ErrorKind::Unsupported | ErrorKind::InvalidInput)
        || (cfg!(target_os = "macos") && err.raw_os_error() == Some(NOT_SUPPORTED));
    if is_unsupported { Ok(()) } else { Err(err) }
}
