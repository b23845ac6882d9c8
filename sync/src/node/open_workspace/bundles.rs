//! Export of bundles, and the replies that imported ones call for.

use muster_base::ids::{DeviceId, MemberId};
use muster_model::rights::refusal::Refusal;

use super::OpenWorkspace;
use crate::{
    format::{bundle::Passphrase, receipt::Receipt},
    node::{
        clock,
        command::{CommandError, ExportedFile},
        local_values,
        state::delivery,
    },
    replica::{BundleSender, BundleSummary, ReplyReason},
    transport::engine::wire::DisconnectReason,
};

/// Name of the local value with the time at which a bundle was last exported or imported.
const LAST_BUNDLE: &str = "last-bundle";
/// Time for which a bundle or a connection indicates how this device syncs.
const RECENT_MS: u64 = 30 * 24 * 3_600_000;

impl OpenWorkspace {
    /// Packs everything, or what `recipient` isn't known to have, for all members' devices or under a passphrase. A
    /// provisional workspace packs its request file instead.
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
        let (bytes, envelopes) = bundle;
        self.note_bundle();
        let (files, left_out) = (packed.files.len(), packed.left_out);
        let (is_partial, submissions) = (known.is_some(), self.submissions_in_bundle(recipient));
        Ok(ExportedFile { bytes, envelopes, files, left_out, is_partial, submissions })
    }

    /// Packs the log and the files that a newly admitted device can open. Files that don't fit come with a later exchange.
    pub(in crate::node) fn pack_for_device(
        &mut self,
        device: &DeviceId,
    ) -> Result<Vec<u8>, CommandError> {
        self.write_due_operations()?;
        let control = self.replica.control();
        let reader = control.member_id_of(device).and_then(|it| control.members.get(&it));
        let files = self.files.pack_files(reader, None).files;
        let bundle = self.replica.pack_for_device(device, clock::now(), &files)?;
        self.note_bundle();
        Ok(bundle)
    }

    /// Writes pending automatic operations, such as keys for other members, so that a bundle contains them.
    fn write_due_operations(&mut self) -> Result<(), CommandError> {
        self.replica.refresh()?;
        self.has_changed = true;
        self.process_changes();
        Ok(())
    }

    /// Returns the writer of a bundle with `receipt`, without a reply; `None` unless it is another device of a member.
    pub(in crate::node) fn bundle_sender(&self, receipt: &Receipt) -> Option<BundleSender> {
        let member = self.synced.sync.peers.get(&receipt.device)?.member;
        Some(BundleSender { member, is_receipt_new: self.is_new_receipt(receipt), reply: None })
    }

    /// Returns why the writer of `receipt` should get a bundle back, after theirs was imported with `summary`.
    pub(in crate::node) fn reply_reason(
        &self,
        receipt: &Receipt,
        summary: &BundleSummary,
    ) -> Option<ReplyReason> {
        // Refused envelopes would be refused again.
        if summary.refused.is_empty() && receipt.holdings.exceeds(self.replica.index()) {
            return Some(ReplyReason::Gap);
        }
        let sender = self.workspace.members.get(&summary.sender?.member)?;
        let mut reviews = self.workspace.reviews.values();
        let is_to_confirm = self.workspace.own_member().is_some_and(delivery::is_facilitator)
            && !delivery::is_facilitator(sender)
            && reviews.any(|it| delivery::awaits_submission(it, sender.id));
        is_to_confirm.then_some(ReplyReason::Submission)
    }

    /// Remembers that this device was removed, if `bundle` proves that. Returns whether this device is known to be
    /// removed.
    ///
    /// A removed device can't decrypt a bundle, so bundles carry a separate *removal notice* that it can. The removal
    /// is recorded as if the remover's device had given it as the reason for closing a connection.
    pub(in crate::node) fn note_removal(&mut self, bundle: &[u8]) -> bool {
        if let Some(endpoint) = self.replica.removal_proof(bundle) {
            self.note_disconnect_reason(endpoint, Some(DisconnectReason::Removed));
            self.has_changed = true;
        }
        self.is_removed()
    }

    /// Records that a bundle was exported or imported.
    pub(in crate::node) fn note_bundle(&mut self) {
        if self.read_only.is_some() {
            return;
        }
        self.last_bundle = Some(clock::now());
        if let Err(err) =
            local_values::write_value(&mut self.replica, LAST_BUNDLE, &self.last_bundle)
        {
            tracing::warn!(%err, "the time of the last bundle could not be stored");
        }
        self.has_changed = true;
    }

    pub(super) fn read_last_bundle(&mut self) -> Result<(), CommandError> {
        self.last_bundle = local_values::read_value(&mut self.replica, LAST_BUNDLE)?;
        Ok(())
    }

    /// Returns whether bundles were used lately, and the network wasn't.
    pub(super) fn relies_on_bundles(&self) -> bool {
        let since = clock::now().0.saturating_sub(RECENT_MS);
        self.last_bundle.is_some_and(|it| it.0 >= since)
            && self.links.is_empty()
            && self.last_seen.values().all(|it| it.at.0 < since)
    }
}
