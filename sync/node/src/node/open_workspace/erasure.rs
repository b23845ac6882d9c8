//! Removal of erased content from the disk. Each failure is published as an unfinished step.

use std::collections::BTreeSet;

use muster_base::ids::FileId;

use super::OpenWorkspace;
use crate::node::{command::CommandError, local_values, state::unfinished::StepKind};

/// Name of a local value that is `true` while files beside the log could not be deleted.
const COPIES_PENDING: &str = "erased-copies";
/// Name of a local value that is `true` once the files are gone that earlier versions kept without
/// being able to open them.
const UNREADABLE_DELETED: &str = "unreadable-files-deleted";

impl OpenWorkspace {
    /// Removes any erased content that is left. Steps that have failed in this run wait for their
    /// next attempt, because wiping a busy log takes seconds.
    pub(super) fn continue_erasure(&mut self) {
        if self.workspace.erasure_count() == 0 {
            return;
        }
        if !self.is_unfinished(StepKind::WipeLog) {
            self.wipe_log();
        }
        let has_erased_files =
            self.replica.files_of_erased_text().map(|it| self.files.set_erased(it));
        if !self.is_unfinished(StepKind::DeleteErasedFiles)
            && (self.has_pending_copies()
                || has_erased_files.unwrap_or(true)
                || self.may_have_unreadable_files())
        {
            self.delete_erased_files();
        }
    }

    /// Removes the remains of free text that the user has withdrawn from a draft. No order covers
    /// it.
    pub(in crate::node) fn erase_withdrawn_drafts(&mut self) -> Result<(), CommandError> {
        self.process_changes();
        if !self.is_unfinished(StepKind::WipeLog) {
            self.wipe_log();
        }
        Ok(self.files.delete_unused_draft_files()?)
    }

    pub(super) fn wipe_log(&mut self) {
        self.unfinished.retain(|it| it.kind != StepKind::WipeLog);
        if let Err(err) = self.replica.finish_erasure() {
            self.note_unfinished(StepKind::WipeLog, self.dir.log_path(), &err);
        }
    }

    /// Deletes the attached files of erased free text, and the copies beside the log.
    pub(super) fn delete_erased_files(&mut self) {
        let kind = StepKind::DeleteErasedFiles;
        self.unfinished.retain(|it| it.kind != kind);
        self.unfinished.extend(self.dir.remove_copies());
        let is_pending = self.is_unfinished(kind);
        if is_pending != self.has_pending_copies()
            && let Err(err) =
                local_values::write_value(&mut self.replica, COPIES_PENDING, &is_pending)
        {
            tracing::warn!(%err, "the progress of an erasure could not be stored");
        }
        let deleted = self.delete_unreferenced_files();
        if let Err(err) = deleted.and_then(|()| self.delete_unreadable_files()) {
            self.note_unfinished(kind, self.dir.files_path(), &err);
        }
    }

    fn may_have_unreadable_files(&mut self) -> bool {
        self.read_only.is_none()
            && self.files.files_for_others().next().is_some()
            && !local_values::read_value(&mut self.replica, UNREADABLE_DELETED).unwrap_or(false)
    }

    /// Deletes the files of others that a respondent or observer can't open, because any of them
    /// may be an erased one.
    fn delete_unreadable_files(&mut self) -> Result<(), CommandError> {
        if self.files.files_for_others().next().is_none() {
            return Ok(());
        }
        self.read_all_reviews()?;
        // The user's own file may have no other copy, and count again when its review is restored.
        let readable = self.replica.files_of_readable_text();
        let unreadable: BTreeSet<FileId> =
            self.files.files_for_others().filter(|it| !readable.contains(it)).collect();
        self.files.delete_unreferenced(|it| unreadable.contains(it))?;
        local_values::write_value(&mut self.replica, UNREADABLE_DELETED, &true)
    }

    fn has_pending_copies(&mut self) -> bool {
        local_values::read_value(&mut self.replica, COPIES_PENDING).unwrap_or(true)
    }

    fn delete_unreferenced_files(&mut self) -> Result<(), CommandError> {
        // Erasing free text spares other files without a reference, such as those of a removed
        // review.
        let erased = self.replica.files_of_erased_text()?;
        if !erased.is_empty() {
            self.read_all_reviews()?;
            self.files.delete_unreferenced(|it| erased.contains(it))?;
        }
        Ok(())
    }
}
