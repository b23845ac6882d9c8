//! Decrypted copies of files, which other programs open.
//!
//! Each lies in a temporary folder that only the user can read, beside a lock file. The folder goes
//! when its owner drops it. After a crash the lock is free, and the next start deletes the folder.
//!
//! **Invariant:** the lock is held before anything is written.

use std::{
    env, fs, io,
    path::{Path, PathBuf},
};

use muster_sync::store::FileLock;
use tempfile::TempDir;

use crate::output_files;

const PREFIX: &str = "muster-copy-";
const LOCK_FILE: &str = "lock";
const CONTENT_FOLDER: &str = "content";

/// A read-only file that is deleted with this value.
#[derive(Debug)]
pub struct DecryptedCopy {
    path: PathBuf,
    // Windows deletes no folder with an open file, so the lock is dropped first.
    _lock: FileLock,
    _folder: TempDir,
}

impl DecryptedCopy {
    /// Writes `bytes` under `name`, which may come from another device.
    pub fn write(name: &str, bytes: &[u8]) -> io::Result<Self> {
        Self::write_in(&env::temp_dir(), name, bytes)
    }

    fn write_in(parent: &Path, name: &str, bytes: &[u8]) -> io::Result<Self> {
        let mut builder = tempfile::Builder::new();
        #[cfg(unix)]
        builder.permissions(std::os::unix::fs::PermissionsExt::from_mode(0o700));
        let folder = builder.prefix(PREFIX).tempdir_in(parent)?;
        let lock = FileLock::try_take(&folder.path().join(LOCK_FILE)).map_err(io::Error::other)?;
        let lock = lock.ok_or(io::ErrorKind::ResourceBusy)?;
        let content = folder.path().join(CONTENT_FOLDER);
        fs::create_dir(&content)?;
        let path = content.join(output_files::portable_name(name));
        output_files::write_file(&path, bytes)?;
        output_files::mark_as_foreign(&path);
        let mut permissions = fs::metadata(&path)?.permissions();
        permissions.set_readonly(true);
        fs::set_permissions(&path, permissions)?;
        Ok(Self { path, _lock: lock, _folder: folder })
    }

    pub fn path(&self) -> &Path {
        &self.path
    }
}

/// Deletes the copies that no running Muster holds.
pub fn remove_abandoned() {
    remove_abandoned_in(&env::temp_dir());
}

fn remove_abandoned_in(parent: &Path) {
    let entries = fs::read_dir(parent).into_iter().flatten().flatten();
    for entry in entries.filter(|it| it.file_name().to_string_lossy().starts_with(PREFIX)) {
        let folder = entry.path();
        // Other users' folders can't be entered, and one without content may be about to be locked.
        let is_abandoned = entry.file_type().is_ok_and(|it| it.is_dir())
            && folder.join(CONTENT_FOLDER).exists()
            && FileLock::try_take(&folder.join(LOCK_FILE)).is_ok_and(|it| it.is_some());
        if is_abandoned && let Err(err) = fs::remove_dir_all(&folder) {
            tracing::warn!(%err, "a decrypted copy could not be deleted");
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_start_deletes_the_copies_of_a_crashed_program_and_no_others() {
        let parent = tempfile::tempdir().unwrap();
        let held = DecryptedCopy::write_in(parent.path(), "lock", b"minutes").unwrap();
        let DecryptedCopy { path: abandoned, _lock: lock, _folder: folder } =
            DecryptedCopy::write_in(parent.path(), "../rota.txt", b"rota").unwrap();
        drop((lock, folder.keep()));
        assert!(abandoned.exists());
        remove_abandoned_in(parent.path());
        assert!(!abandoned.exists());
        assert_eq!(fs::read(held.path()).unwrap(), b"minutes");
        #[cfg(unix)]
        for entry in fs::read_dir(parent.path()).unwrap() {
            let permissions = entry.unwrap().metadata().unwrap().permissions();
            assert_eq!(std::os::unix::fs::PermissionsExt::mode(&permissions) & 0o077, 0);
        }
        drop(held);
        assert_eq!(fs::read_dir(parent.path()).unwrap().count(), 0);
    }
}
