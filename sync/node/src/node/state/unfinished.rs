//! Steps that follow a stored change and have failed, such as deleting the files of erased free
//! text.
//!
//! The change can't be taken back, so its command returns no error. The node publishes the step as
//! part of its state instead, and tries it again every minute. Until it succeeds, a front end must
//! not say that data is gone or protected.

use std::{
    fmt::Display,
    fs, io,
    path::{Path, PathBuf},
};

use muster_base::ids::WorkspaceId;

use crate::store::folder;

/// Purpose of an [`UnfinishedStep`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum StepKind {
    /// Removing erased content from the log's file.
    WipeLog,
    /// Deleting attached files and copies that may hold erased content.
    DeleteErasedFiles,
    /// Deleting an unprotected copy of a protected key.
    DeleteKeyCopy,
    /// Deleting outgoing mails, which aren't encrypted, once their time is over.
    DeleteOutgoingMails,
    /// Storing keys for other members, for example after a removal or a reveal.
    DistributeKeys,
}

/// A step that has failed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct UnfinishedStep {
    pub workspace: WorkspaceId,
    pub kind: StepKind,
    /// The file or folder that can't be changed.
    pub path: PathBuf,
    /// Error message, in English.
    pub cause: String,
}

impl UnfinishedStep {
    pub(in crate::node) fn new(
        workspace: WorkspaceId,
        kind: StepKind,
        path: PathBuf,
        err: &dyn Display,
    ) -> Self {
        Self { workspace, kind, path, cause: err.to_string() }
    }

    pub(in crate::node) fn log(&self) {
        let err = &self.cause;
        match self.kind {
            StepKind::WipeLog => tracing::warn!(%err, "erased content is still in the log"),
            StepKind::DeleteErasedFiles => {
                tracing::warn!(%err, "erased files are still on the disk");
            }
            StepKind::DeleteKeyCopy => {
                tracing::warn!(%err, "an unprotected key is still on the disk");
            }
            StepKind::DeleteOutgoingMails => {
                tracing::warn!(%err, "old outgoing mails are still on the disk");
            }
            StepKind::DistributeKeys => tracing::warn!(%err, "keys could not be stored"),
        }
    }
}

/// Deletes a file if it exists. It looks first, because a read-only file system refuses to delete
/// even a missing file.
pub(in crate::node) fn delete_file(path: &Path) -> io::Result<()> {
    fs::symlink_metadata(path).and_then(|_| fs::remove_file(path)).or_else(folder::ignore_missing)
}
