//! Removal of destroyed content from the disk. Each failure is published as an unfinished step.

use muster_model::ids::EnvelopeId;

use super::OpenWorkspace;
use crate::node::{clock, command::CommandError, local_values, unfinished::StepKind};

/// Name of a local value that is `true` while files beside the log could not be deleted.
const COPIES_PENDING: &str = "destroyed-copies";

impl OpenWorkspace {
    /// Removes any destroyed content that is left. Steps that have failed in this run wait for their next attempt,
    /// because wiping a busy log takes seconds.
    pub(super) fn continue_destruction(&mut self) {
        if self.workspace.erasure_count() == 0 {
            return;
        }
        if !self.is_unfinished(StepKind::WipeLog) {
            self.wipe_log();
        }
        let has_erased_files =
            self.replica.files_of_erased_words().map(|it| self.files.set_erased(it));
        if !self.is_unfinished(StepKind::DeleteDestroyedFiles)
            && (self.has_pending_copies()
                || self.replica.has_unreferenced_files().unwrap_or(true)
                || has_erased_files.unwrap_or(true))
        {
            self.delete_destroyed_files();
        }
    }

    /// Erases the content whose delay is over.
    pub(super) fn erase_overdue(&mut self) {
        let now = clock::now();
        if self.pending_erasures().iter().any(|it| it.is_due(now)) {
            match self.write(|it| it.erase_overdue(now)) {
                Ok(()) => self.delete_destroyed_files(),
                Err(err) => self.warn_of(&err),
            }
        }
    }

    pub(in crate::node) fn confirm_erasures(
        &mut self,
        orders: &[EnvelopeId],
    ) -> Result<(), CommandError> {
        self.write(|it| it.confirm_erasures(orders))?;
        self.delete_destroyed_files();
        Ok(())
    }

    pub(super) fn wipe_log(&mut self) {
        self.unfinished.retain(|it| it.kind != StepKind::WipeLog);
        if let Err(err) = self.replica.finish_erasure() {
            self.note_unfinished(StepKind::WipeLog, self.dir.log_path(), &err);
        }
    }

    /// Deletes the attached files of destroyed assessments, and the copies beside the log.
    pub(super) fn delete_destroyed_files(&mut self) {
        let kind = StepKind::DeleteDestroyedFiles;
        self.unfinished.retain(|it| it.kind != kind);
        self.unfinished.extend(self.dir.remove_copies());
        let is_pending = self.is_unfinished(kind);
        if is_pending != self.has_pending_copies()
            && let Err(err) =
                local_values::write_value(&mut self.replica, COPIES_PENDING, &is_pending)
        {
            tracing::warn!(%err, "the progress of a destruction could not be stored");
        }
        if let Err(err) = self.delete_unreferenced_files() {
            self.note_unfinished(kind, self.dir.files_path(), &err);
        }
    }

    fn has_pending_copies(&mut self) -> bool {
        local_values::read_value(&mut self.replica, COPIES_PENDING).unwrap_or(true)
    }

    fn delete_unreferenced_files(&mut self) -> Result<(), CommandError> {
        // Erasing words spares other files without a reference, such as those of a removed review.
        let (is_all, erased) =
            (self.replica.has_unreferenced_files()?, self.replica.files_of_erased_words()?);
        if is_all || !erased.is_empty() {
            self.files.delete_unreferenced(|it| is_all || erased.contains(it))?;
        }
        if is_all {
            self.replica.note_files_deleted()?;
        }
        Ok(())
    }
}
