//! Import of bundles.

use super::NodeActor;
use crate::{
    format::{
        attachment::FileError,
        bundle::{BundleError, BundleSource, Passphrase},
    },
    node::command::{BundleImportMode, CommandError, ImportedBundle},
    replica::{BundleSender, Replica},
};

impl NodeActor {
    /// Imports a bundle, or previews the import. A device that is joining takes only one that
    /// admits it.
    pub(in crate::node) fn import_bundle(
        &mut self,
        source: &BundleSource,
        passphrase: Option<&Passphrase>,
        mode: BundleImportMode,
    ) -> Result<ImportedBundle, CommandError> {
        let workspace = source.cover()?.workspace;
        let open = self.open_workspace(workspace)?;
        let (opened, files) = match open.replica.open_bundle_at(source, passphrase) {
            // A removed device can't decrypt the bundle, but a separate notice in it tells the
            // device of its removal.
            Err(BundleError::NotForUs) if open.note_removal(&source.read_notice()?) => {
                return Err(BundleError::DeviceRemoved.into());
            }
            opened => opened?,
        };
        if open.replica.is_provisional() {
            let admission =
                Replica::preview_admission(workspace, open.replica.identity(), &opened.records)?;
            let (genesis, summary) = admission.ok_or(BundleError::NoAdmission)?;
            if mode == BundleImportMode::DryRun {
                return Ok(ImportedBundle { workspace, summary });
            }
            open.write(|it| Ok(it.accept_records(&[genesis.record().to_vec()])?))?;
        }
        let summary = match mode {
            BundleImportMode::DryRun => {
                let mut summary = open.replica.preview_import(&opened.records)?;
                for file in files {
                    open.files.preview_import(&[file.map_err(FileError::from)?], &mut summary);
                }
                summary.sender = opened.receipt.and_then(|it| open.bundle_sender(&it));
                summary
            }
            BundleImportMode::Apply => {
                let mut summary = open.write(|it| Ok(it.import_records(&opened.records)?))?;

                // The imported answers are processed first: whether one refers to a file decides
                // which quota applies to it.
                open.process_changes();
                for file in files {
                    open.files.import_files(&[file.map_err(FileError::from)?], &mut summary)?;
                }
                if let Some(receipt) = &opened.receipt {
                    summary.sender = open.bundle_sender(receipt);
                    let has_more = open.has_gap(receipt, &summary);
                    summary.sender = summary.sender.map(|it| BundleSender { has_more, ..it });
                    if let Some(sender) = summary.sender {
                        open.forget_lost_bundles(sender.member, receipt.written)?;
                    }
                }
                open.note_receipts(opened.receipt)?;
                summary
            }
        };
        Ok(ImportedBundle { workspace, summary })
    }
}
