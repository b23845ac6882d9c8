//! The one guard of file locks. They keep processes apart on a log, a network or a window.

use std::{
    fs::{File, TryLockError},
    io,
    path::Path,
};

use super::{StoreError, folder};

/// A lock that is released when it is dropped or the process ends, even by a crash.
#[derive(Debug)]
pub struct FileLock(pub(super) File);

impl FileLock {
    /// Takes the exclusive lock of the file `path`, which is created if need be; `None` if another
    /// process or handle holds a lock.
    pub fn try_take(path: &Path) -> Result<Option<Self>, StoreError> {
        Ok(Self::try_exclusive(folder::open_lock_file(path)?)?)
    }

    /// Like [`Self::try_take`], for a file that is open.
    pub fn try_exclusive(file: File) -> io::Result<Option<Self>> {
        Self::from_attempt(file.try_lock(), file)
    }

    /// Takes a shared lock; `None` if another process or handle holds the exclusive one.
    pub(crate) fn try_shared(file: File) -> io::Result<Option<Self>> {
        Self::from_attempt(file.try_lock_shared(), file)
    }

    /// Waits for a shared lock.
    pub fn shared(file: File) -> io::Result<Self> {
        file.lock_shared()?;
        Ok(Self(file))
    }

    fn from_attempt(attempt: Result<(), TryLockError>, file: File) -> io::Result<Option<Self>> {
        match attempt {
            Ok(()) => Ok(Some(Self(file))),
            Err(TryLockError::WouldBlock) => Ok(None),
            Err(TryLockError::Error(err)) => Err(err),
        }
    }
}

impl Drop for FileLock {
    fn drop(&mut self) {
        // Closing the file isn't enough: a child process that another thread is just starting has
        // a copy of the descriptor, and would keep the lock until its program begins.
        if let Err(err) = self.0.unlock() {
            tracing::debug!(%err, "a file can't be unlocked");
        }
    }
}
