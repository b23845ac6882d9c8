//! Files and folders that only their owner can read, and files that appear whole or not at all.

use std::{
    fs::{self, DirBuilder, DirEntry, File, OpenOptions},
    io,
    path::Path,
};

use super::disk;
use crate::store::disk::Flush;

/// Makes the folder `path` and those above it that are missing, for the owner only. Their names are
/// durable on return.
pub(crate) fn make_private(path: &Path) -> io::Result<()> {
    let is_missing = |it: &&Path| !it.as_os_str().is_empty() && !it.exists();
    let missing: Vec<&Path> = path.ancestors().take_while(is_missing).collect();
    let mut builder = DirBuilder::new();
    builder.recursive(true);
    #[cfg(unix)]
    std::os::unix::fs::DirBuilderExt::mode(&mut builder, 0o700);
    builder.create(path)?;
    missing.into_iter().rev().try_for_each(sync_folder)
}

/// Writes or replaces the file `path` atomically, readable by its owner only. A power cut during
/// the call leaves the old or the new content; after the call, the new content is on disk.
pub(crate) fn write_durably(path: &Path, content: &[u8]) -> io::Result<()> {
    disk::replace_file(path, content, Flush::Yes)?;
    sync_folder(path)
}

/// Writes the file `path` like [`write_durably`], but a power cut can damage it.
pub(crate) fn write_quickly(path: &Path, content: &[u8]) -> io::Result<()> {
    disk::replace_file(path, content, Flush::No)
}

/// Returns the entries of the folder `path`; none if it isn't there yet.
pub(crate) fn list_entries(path: &Path) -> io::Result<Vec<DirEntry>> {
    match fs::read_dir(path) {
        Ok(entries) => entries.collect(),
        Err(err) => ignore_missing(err).map(|()| Vec::new()),
    }
}

pub(crate) fn remove_if_exists(path: &Path) -> io::Result<()> {
    fs::remove_file(path).or_else(ignore_missing)
}

/// Treats a “not found” error as success.
pub(crate) fn ignore_missing(err: io::Error) -> io::Result<()> {
    if err.kind() == io::ErrorKind::NotFound { Ok(()) } else { Err(err) }
}

/// Creates the file `path` for the owner only. It must not be there yet.
pub(crate) fn create_private(path: &Path) -> io::Result<File> {
    let mut options = OpenOptions::new();
    options.write(true).create_new(true);
    #[cfg(unix)]
    std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
    options.open(path)
}

/// Opens the lock file `path`, which is created if need be. It stays on disk, and its content
/// doesn't matter.
pub(crate) fn open_lock_file(path: &Path) -> io::Result<File> {
    match create_private(path) {
        Err(err) if err.kind() == io::ErrorKind::AlreadyExists => {
            OpenOptions::new().read(true).write(true).open(path)
        }
        created => created,
    }
}

/// Restricts the permissions of `file`, which is at `path`, to its owner.
#[cfg_attr(not(unix), expect(clippy::unnecessary_wraps, reason = "only Unix has work to do"))]
pub(crate) fn restrict_permissions(path: &Path, file: &File) -> io::Result<()> {
    #[cfg(unix)]
    {
        use std::os::unix::fs::PermissionsExt as _;
        let mode = file.metadata()?.permissions().mode();
        if mode & 0o077 != 0 {
            tracing::info!(path = %path.display(), "access by other users removed");
            file.set_permissions(fs::Permissions::from_mode(mode & 0o700))?;
        }
    }
    #[cfg(not(unix))]
    let _: (&Path, &File) = (path, file);
    Ok(())
}

/// Renames the finished file `new` to `path`; fails if `path` exists. Durable on return.
pub(crate) fn rename_finished(new: &Path, path: &Path) -> io::Result<()> {
    match fs::hard_link(new, path) {
        Ok(()) => fs::remove_file(new)?,
        Err(err) if err.kind() == io::ErrorKind::AlreadyExists => {
            fs::remove_file(new)?;
            return Err(err);
        }
        // Some file systems don't support hard links.
        Err(_) if !path.exists() => disk::rename(new, path)?,
        Err(err) => return Err(err),
    }
    // The folder may be new too.
    sync_folder(path)?;
    path.parent().map_or(Ok(()), sync_folder)
}

/// Syncs the folder that contains `path`, so that its entries survive a power cut.
#[cfg_attr(not(unix), expect(clippy::unnecessary_wraps, reason = "only Unix has work to do"))]
pub(crate) fn sync_folder(path: &Path) -> io::Result<()> {
    #[cfg(unix)]
    {
        let folder = path.parent().filter(|it| !it.as_os_str().is_empty());
        File::open(folder.unwrap_or(Path::new(".")))?.sync_all()?;
    }
    #[cfg(not(unix))]
    let _: &Path = path;
    Ok(())
}
