//! Export of bundles, and the replies that imported ones call for.

use muster_base::ids::{DeviceId, MemberId};
use muster_model::rights::refusal::Refusal;

use super::OpenWorkspace;
use crate::{
    format::{
        bundle::{Passphrase, UnwrittenFile},
        receipt::Receipt,
    },
    node::{
        clock,
        command::{CommandError, ExportedFile},
    },
    replica::{BundleSender, BundleSummary},
    transport::engine::wire::DisconnectReason,
};

impl OpenWorkspace {
    /// Packs everything, or what `recipient` isn't known to have, for all members' devices or under
    /// a passphrase. A provisional workspace packs its request file instead.
    pub(in crate::node) fn pack_bundle(
        &mut self,
        recipient: Option<MemberId>,
        passphrase: Option<&Passphrase>,
    ) -> Result<ExportedFile, CommandError> {
        self.write_due_operations()?;
        if self.replica.is_joining() {
            return if passphrase.is_some() {
                Err(Refusal::NotAdmitted.into())
            } else {
                self.pack_reply()
            };
        }
        let known = recipient.and_then(|it| self.holdings_for_reply(it)).cloned();
        let reader = recipient.and_then(|it| self.workspace.members.get(&it));
        let packed = self.files.pack_files(reader, known.as_ref());
        let bundle = self.replica.pack_bundle(known.as_ref(), passphrase, clock::now(), &packed)?;
        let (content, envelopes) = bundle;
        let files = packed.files.len();
        let left_out = packed.left_out;
        let is_partial = known.is_some();
        let submissions = self.submissions_in_bundle(recipient);
        Ok(ExportedFile { content, envelopes, files, left_out, is_partial, submissions })
    }

    /// Packs the log and the files that a newly admitted device can open. Files that don't fit come
    /// with a later exchange.
    pub(in crate::node) fn pack_for_device(
        &mut self,
        device: &DeviceId,
    ) -> Result<UnwrittenFile, CommandError> {
        self.write_due_operations()?;
        let control = self.replica.control();
        let reader = control.member_id_of(device).and_then(|it| control.members.get(&it));
        let files = self.files.pack_files(reader, None);
        Ok(self.replica.pack_for_device(device, clock::now(), &files)?)
    }

    /// Writes pending automatic operations, such as keys for other members, so that a bundle
    /// contains them.
    pub(super) fn write_due_operations(&mut self) -> Result<(), CommandError> {
        self.replica.refresh()?;
        self.has_changed = true;
        self.process_changes();
        Ok(())
    }

    /// Returns the writer of a bundle with `receipt`; `None` unless it is another device of a
    /// member.
    pub(in crate::node) fn bundle_sender(&self, receipt: &Receipt) -> Option<BundleSender> {
        let member = self.synced.sync.peers.get(&receipt.device)?.member;
        Some(BundleSender { member, has_more: false })
    }

    /// Returns whether the writer of `receipt` has changes that are missing here, after an import
    /// with `summary`.
    pub(in crate::node) fn has_gap(&self, receipt: &Receipt, summary: &BundleSummary) -> bool {
        // Refused envelopes would be refused again.
        summary.refused.is_empty() && receipt.holdings.exceeds(self.replica.index())
    }

    /// Remembers that this device was removed, if `bundle` proves that. Returns whether this device
    /// is known to be removed.
    ///
    /// A removed device can't decrypt a bundle, so bundles carry a separate *removal notice* that
    /// it can. The removal is recorded as if the remover's device had given it as the reason for
    /// closing a connection.
    pub(in crate::node) fn note_removal(&mut self, bundle: &[u8]) -> bool {
        if let Some(endpoint) = self.replica.removal_proof(bundle) {
            self.note_disconnect_reason(endpoint, Some(DisconnectReason::Removed));
            self.has_changed = true;
        }
        self.is_removed()
    }
}
