//! Attached files in bundles: their selection for an export, and their import.

use muster_base::ids::FileId;
use muster_model::control::{Member, op::Role};

use super::WorkspaceFiles;
use crate::{
    format::{attachment::FileError, receipt::Holdings},
    replica::{BundleRefusal, BundleSummary, PackedFiles},
    store::attachments::parse_stored_file,
};

/// Most bytes of files in one bundle; the rest goes into the next one.
const MAX_BYTES: u64 = 256 << 20;

impl WorkspaceFiles {
    /// Returns whether `reader` can open the file `id`. One that can't be opened here is passed on
    /// to facilitators.
    fn is_meant_for(&self, id: &FileId, reader: &Member) -> bool {
        match self.referenced_files().get(id) {
            Some(reference) => reference.opens_for(reader),
            None => reader.role >= Role::Facilitator,
        }
    }

    /// Returns the local files that `reader` can open and `known` doesn't list, small ones first.
    /// `None` lifts either condition. Damaged files are left out.
    pub fn pack_files(&self, reader: Option<&Member>, known: Option<&Holdings>) -> PackedFiles {
        let lacking = self.local_files().iter().filter(|(id, _)| {
            reader.is_none_or(|it| self.is_meant_for(id, it))
                && known.is_none_or(|it| it.lacks_file(id))
        });
        let mut lacking: Vec<_> = lacking.map(|(id, len)| (*len, *id)).collect();
        lacking.sort_unstable();
        let mut files = Vec::new();
        let mut room = MAX_BYTES;
        for &(len, id) in &lacking {
            let Some(rest) = room.checked_sub(len) else { continue };
            match self.export_file(id) {
                Ok(_intact) => {
                    room = rest;
                    files.push(id);
                }
                Err(err) => tracing::warn!(%err, "a file could not be packed"),
            }
        }
        let here = self.local_files().keys().copied().collect();
        let left_out = lacking.len().saturating_sub(files.len());
        let size = MAX_BYTES.saturating_sub(room);
        PackedFiles { store: self.file_store.clone(), files, size, left_out, here }
    }

    /// Counts the new and the invalid ones among `files` in `summary`, and stores nothing.
    pub fn preview_import(&self, files: &[Vec<u8>], summary: &mut BundleSummary) {
        summary.files = summary.files.saturating_add(files.len());
        for file in files {
            match parse_stored_file(file) {
                Ok((id, ..)) if !self.would_import(&id) => {}
                Ok(_) => summary.new_files = summary.new_files.saturating_add(1),
                Err(err) => add_refusal(&err, summary),
            }
        }
    }

    /// Imports files from a bundle. Invalid files are reported and skipped.
    pub fn import_files(
        &mut self,
        files: &[Vec<u8>],
        summary: &mut BundleSummary,
    ) -> Result<(), FileError> {
        summary.files = summary.files.saturating_add(files.len());
        for file in files {
            match self.import_file(file) {
                Ok(is_new) => {
                    summary.new_files = summary.new_files.saturating_add(usize::from(is_new));
                }
                Err(err @ (FileError::Full | FileError::Io(_))) => return Err(err),
                Err(err) => add_refusal(&err, summary),
            }
        }
        Ok(())
    }
}

fn add_refusal(err: &FileError, summary: &mut BundleSummary) {
    let refusal = BundleRefusal::File(err.to_string());
    if !summary.refused.contains(&refusal) {
        summary.refused.push(refusal);
    }
}
