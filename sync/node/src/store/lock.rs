//! File locks, which ensure that only one process runs a workspace's network or shows the window.

use std::{
    fs::{File, TryLockError},
    path::Path,
};

use super::{StoreError, folder};

/// A lock that is released when it is dropped or the process ends, even by a crash.
#[derive(Debug)]
pub struct FileLock {
    _file: File,
}

impl FileLock {
    /// Takes the lock of the file `path`, which is created if need be; `None` if another process or
    /// handle holds it.
    pub fn try_take(path: &Path) -> Result<Option<Self>, StoreError> {
        let file = folder::open_lock_file(path)?;
        match file.try_lock() {
            Ok(()) => Ok(Some(Self { _file: file })),
            Err(TryLockError::WouldBlock) => Ok(None),
            Err(TryLockError::Error(err)) => Err(err.into()),
        }
    }
}
