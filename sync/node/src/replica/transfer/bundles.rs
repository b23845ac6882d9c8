//! Export and import of bundles.

use std::{collections::BTreeSet, io, sync::Arc};

use muster_base::{
    ids::{DeviceId, EnvelopeId, FileId, MemberId, WorkspaceId},
    time::Timestamp,
};
use muster_model::{
    control::op::Role,
    snapshot::{snapshot_diff::SnapshotDiff, warning::EnvelopeFlaw},
};

use crate::{
    format::{
        bundle::{
            self, AttachedFiles, BundleContent, BundleCover, BundleError, BundleKeys, BundleLock,
            BundleSource, BundleWriter, OpenedBundle, Passphrase, UnwrittenFile,
        },
        crypto_provider::SystemCrypto,
        envelope::{SealedEnvelope, VerifiedEnvelope},
        keys::identity::{Identity, identity_of_key},
        receipt::{Holdings, Receipt},
    },
    replica::{Audience, Replica, TransferError, receive::sides::APPLIED_HEADS},
    store::{EnvelopeStore as _, SqliteStore, StoreError, attachments::FileStore},
};

/// Attached files for a bundle. They are read when it is written.
#[derive(Debug, Default)]
pub struct PackedFiles {
    pub store: FileStore,
    pub files: Vec<FileId>,
    /// Their bytes together.
    pub size: u64,
    /// Number of files that didn't fit or could not be read.
    pub left_out: usize,
    /// All files on this device, for the receipt.
    pub here: Vec<FileId>,
}

impl PackedFiles {
    /// Returns the bundle of these files with `records` and `receipt`.
    fn to_bundle(
        &self,
        writer: BundleWriter,
        records: Vec<Vec<u8>>,
        receipt: Receipt,
    ) -> UnwrittenFile {
        let store = self.store.clone();
        let ids = self.files.clone();
        UnwrittenFile::new(size_of_records(&records).saturating_add(self.size), move |out| {
            let files = ids.iter().map(|id| store.read_stored_file(*id).map_err(io::Error::other));
            writer.write(out, &records, files, Some(&receipt))
        })
    }
}

fn size_of_records(records: &[Vec<u8>]) -> u64 {
    u64::try_from(records.iter().map(Vec::len).sum::<usize>()).unwrap_or(u64::MAX)
}

/// Fails if `records` and `more` bytes exceed the size of a bundle.
fn check_size(records: &[Vec<u8>], more: u64) -> Result<(), BundleError> {
    let fits = size_of_records(records).saturating_add(more) < bundle::MAX_CONTENT;
    if fits { Ok(()) } else { Err(BundleError::TooLarge) }
}

/// Summary of an imported bundle, or of its preview.
#[derive(Debug, Clone, Default, PartialEq, Eq, serde::Serialize)]
pub struct BundleSummary {
    /// Envelopes in the file.
    pub envelopes: usize,
    /// Of these, new here.
    pub new: usize,
    /// Of the new ones, how many can't be read here: sealed, or waiting for earlier ones.
    pub unread: usize,
    /// Differences in the snapshot.
    pub changes: SnapshotDiff,
    /// Attached files in it.
    pub files: usize,
    /// Of these, new here.
    pub new_files: usize,
    /// Reasons for refused envelopes or files, each once.
    #[serde(skip)]
    pub refused: Vec<BundleRefusal>,
    /// Its writer, if that is another device of a member.
    pub sender: Option<BundleSender>,
}

/// The writer of a bundle, by its signed receipt.
#[derive(Debug, Clone, Copy, PartialEq, Eq, serde::Serialize)]
pub struct BundleSender {
    pub member: MemberId,
    /// Whether they have changes that the bundle left out and that are missing here; never in a
    /// preview.
    pub has_more: bool,
}

/// Reason why one part of a bundle was refused.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum BundleRefusal {
    Envelope(EnvelopeFlaw),
    /// An attached file can't be stored: the reason, in English.
    File(String),
}

impl Replica {
    /// Lists the envelopes that are here, so that another device packs only the rest.
    pub fn holdings(&self) -> Holdings {
        Holdings::of(&self.state.index, [])
    }

    /// Signs a list of the envelopes that are here, the attached `files` and the results.
    pub fn receipt<'a>(
        &mut self,
        files: impl IntoIterator<Item = &'a FileId>,
        now: Timestamp,
    ) -> Result<Receipt, StoreError> {
        let snapshot = self.read_fully(Self::snapshot_with_drafts)?;
        Ok(self.sign_receipt(&snapshot, files, now))
    }

    /// Like [`Self::receipt`], for a caller that has the current `snapshot`.
    pub(crate) fn sign_receipt<'a>(
        &self,
        snapshot: &muster_model::snapshot::Workspace,
        files: impl IntoIterator<Item = &'a FileId>,
        now: Timestamp,
    ) -> Receipt {
        let holdings = Holdings::of(&self.state.index, files);
        Receipt::sign(self.identity.signer(), snapshot, now, self.control().current_key(), holdings)
    }

    /// Packs a bundle for all members, later ones too, or under a passphrase. Returns it with its
    /// number of envelopes.
    ///
    /// It holds the envelopes that `known` doesn't list (all without it), `files` and a receipt.
    pub fn pack_bundle(
        &mut self,
        known: Option<&Holdings>,
        passphrase: Option<&Passphrase>,
        now: Timestamp,
        files: &PackedFiles,
    ) -> Result<(UnwrittenFile, usize), TransferError> {
        let records = self.missing_records(known, files)?;
        let receipt = self.receipt(&files.here, now)?;
        let writer = match passphrase.map(BundleLock::Passphrase) {
            Some(lock) => BundleWriter::new(self.workspace, now, &lock, &[])?,
            None => self.writer_for_devices(now)?,
        };
        let count = records.len();
        Ok((files.to_bundle(writer, records, receipt), count))
    }

    /// Encrypts `content` for members' devices, the recovery code and the holders of the control
    /// key, and adds the removal notice.
    pub(crate) fn pack_for_devices(
        &mut self,
        content: BundleContent<'_>,
        now: Timestamp,
    ) -> Result<Vec<u8>, TransferError> {
        Ok(self.writer_for_devices(now)?.pack(content)?)
    }

    fn writer_for_devices(&mut self, now: Timestamp) -> Result<BundleWriter, TransferError> {
        let notice = self.pack_removal_notice()?;
        let devices =
            self.control().key_holders(Role::Observer).map(|it| it.recipient.as_str()).collect();
        let key = self.usable_key(Audience::Members);
        let lock = match &key {
            Some(key) => BundleLock::ControlKey(key, devices),
            None => BundleLock::Devices(devices),
        };
        Ok(BundleWriter::new(self.workspace, now, &lock, &notice)?)
    }

    /// Encrypts `content` for the holders of the control key. While a removed device may be among
    /// them, it is encrypted for the remaining devices instead.
    pub(crate) fn pack_for_key(
        &mut self,
        content: BundleContent<'_>,
        now: Timestamp,
    ) -> Result<Vec<u8>, TransferError> {
        let Some(key) = self.usable_key(Audience::Members) else {
            return self.pack_for_devices(content, now);
        };
        let lock = BundleLock::ControlKey(&key, Vec::new());
        Ok(bundle::pack_bundle(self.workspace, now, &lock, content, &[])?)
    }

    /// Builds the removal notice: the operations that removed devices, encrypted for those former
    /// devices. Guests' stand-in devices are left out.
    fn pack_removal_notice(&mut self) -> Result<Vec<u8>, StoreError> {
        let former = self.control().former.values().filter(|it| it.card.recorder.is_none());
        let (recipients, removals): (Vec<String>, BTreeSet<EnvelopeId>) =
            former.map(|it| (it.card.recipient.clone(), it.removal_op)).unzip();
        let removals: Vec<EnvelopeId> = removals.into_iter().collect();
        let (records, _looked_up) = self.read_records(&removals, usize::MAX)?;
        let removed = recipients.iter().map(String::as_str).collect();
        // A device without a valid recipient must not keep the others from exporting.
        Ok(bundle::pack_removal_notice(removed, &records).unwrap_or_default())
    }

    /// Packs everything, with `files`, for one device of a member.
    pub fn pack_for_device(
        &mut self,
        device: &DeviceId,
        now: Timestamp,
        files: &PackedFiles,
    ) -> Result<UnwrittenFile, TransferError> {
        let records = self.missing_records(None, files)?;
        let receipt = self.receipt(&files.files, now)?;
        let card = self.control().device_card(device).ok_or(BundleError::NoAdmission)?;
        let lock = BundleLock::Devices(vec![&card.recipient]);
        Ok(files.to_bundle(BundleWriter::new(self.workspace, now, &lock, &[])?, records, receipt))
    }

    /// Returns all records if they have at most `limit` bytes, or else those that any of `known`
    /// doesn't list.
    pub(crate) fn records_within(
        &mut self,
        limit: usize,
        known: &[Holdings],
    ) -> Result<Vec<Vec<u8>>, TransferError> {
        let unstored = self.seal_for_export()?;
        let mut ids = Holdings::default().missing_envelopes(&self.state.index);
        let (mut records, looked_up) = self.read_records_to_send(&ids, limit)?;
        if looked_up < ids.len() {
            let missing: BTreeSet<EnvelopeId> =
                known.iter().flat_map(|it| it.missing_envelopes(&self.state.index)).collect();
            ids.retain(|it| missing.contains(it));
            (records, _) = self.read_records_to_send(&ids, usize::MAX)?;
        }
        records.extend(unstored);
        check_size(&records, 0)?;
        Ok(records)
    }

    /// Returns the records that `known` doesn't list (all without it). Fails if they and `files`
    /// exceed the size of a bundle.
    fn missing_records(
        &mut self,
        known: Option<&Holdings>,
        files: &PackedFiles,
    ) -> Result<Vec<Vec<u8>>, TransferError> {
        let unstored = self.seal_for_export()?;
        let ids = known.unwrap_or(&Holdings::default()).missing_envelopes(&self.state.index);
        let (mut records, _looked_up) = self.read_records_to_send(&ids, usize::MAX)?;
        records.extend(unstored);
        check_size(&records, files.size)?;
        Ok(records)
    }

    /// Previews an import of `records` on the device of `identity`, which isn't in `workspace` yet.
    /// Returns the first envelope of the workspace too; `None` if the records don't admit the
    /// device.
    pub fn preview_admission(
        workspace: WorkspaceId,
        identity: &Identity,
        records: &[Vec<u8>],
    ) -> Result<Option<(VerifiedEnvelope, BundleSummary)>, StoreError> {
        let verify = |it: &Vec<u8>| SealedEnvelope::parse(it)?.verify(workspace);
        let mut verified = records.iter().filter_map(|it| verify(it).ok());
        let Some(genesis) = verified.find(VerifiedEnvelope::is_genesis) else { return Ok(None) };
        let store = SqliteStore::in_memory()?.with_local_key(identity.local_key());
        let mut preview = Self::open_preview(
            Arc::new(SystemCrypto),
            workspace,
            identity.clone(),
            Box::new(store),
        )?;
        let summary = preview.import_records(records)?;
        Ok(preview.snapshot().me.map(|_| (genesis, summary)))
    }

    /// Decrypts a bundle for this device. Nothing is imported yet.
    pub fn open_bundle(
        &self,
        bytes: &[u8],
        passphrase: Option<&Passphrase>,
    ) -> Result<OpenedBundle, BundleError> {
        let (cover, _locked) = BundleCover::parse_cover(bytes)?;
        self.try_keys(&cover, passphrase, |keys| bundle::open_bundle(bytes, self.workspace, keys))
    }

    /// Like [`Self::open_bundle`], but leaves the attached files in `source`.
    pub(crate) fn open_bundle_at(
        &self,
        source: &BundleSource,
        passphrase: Option<&Passphrase>,
    ) -> Result<(OpenedBundle, AttachedFiles), BundleError> {
        self.try_keys(&source.cover()?, passphrase, |keys| source.decrypt(self.workspace, keys))
    }

    fn try_keys<T>(
        &self,
        cover: &BundleCover,
        passphrase: Option<&Passphrase>,
        open: impl Fn(BundleKeys<'_>) -> Result<T, BundleError>,
    ) -> Result<T, BundleError> {
        let key = cover.key.and_then(|it| self.state.keys.keyring.get(&it));
        let of_key = key.map(identity_of_key);
        for identity in of_key.iter().chain([&self.identity]).chain(&self.recovery) {
            match open(BundleKeys { identity, passphrase }) {
                Err(BundleError::NotForUs) => {}
                opened => return opened,
            }
        }
        Err(BundleError::NotForUs)
    }

    /// Previews an import of `records` on a copy in memory.
    pub fn preview_import(&mut self, records: &[Vec<u8>]) -> Result<BundleSummary, StoreError> {
        let key = self.identity.local_key();
        let mut copy = SqliteStore::in_memory()?.with_local_key(key.clone());
        let mut row = 0;
        loop {
            let page = self.store.records_after(row, crate::replica::PAGE)?;
            let Some(last) = page.last() else { break };
            row = last.row;
            let envelopes = page.iter().filter_map(|it| it.verify(self.workspace, &key).ok());
            copy.append_envelopes(&envelopes.collect::<Vec<_>>())?;
        }
        if let Some(heads) = self.store.read_local_value(APPLIED_HEADS)? {
            copy.set_local_value(APPLIED_HEADS, &heads)?;
        }
        self.unsent_records()?.iter().try_for_each(|it| copy.add_unsent(it))?;
        let crypto = Arc::clone(&self.crypto);
        let identity = self.identity.clone();
        let mut preview = Self::open_preview(crypto, self.workspace, identity, Box::new(copy))?;
        preview.import_records(records)
    }

    /// Imports records from a bundle. They are verified like those from a peer.
    pub fn import_records(&mut self, records: &[Vec<u8>]) -> Result<BundleSummary, StoreError> {
        self.read_new_records()?;
        let before = self.snapshot();
        let known = self.count_complete();
        let unread = self.count_unread();
        let mut refused = Vec::new();
        for page in records.chunks(crate::replica::PAGE) {
            for flaw in self.accept_records(page)?.into_iter().filter_map(Result::err) {
                let refusal = BundleRefusal::Envelope(flaw);
                if !refused.contains(&refusal) {
                    refused.push(refusal);
                }
            }
        }
        let new = self.count_complete().saturating_sub(known);
        Ok(BundleSummary {
            envelopes: records.len(),
            new: usize::try_from(new).unwrap_or(usize::MAX),
            unread: self.count_unread().saturating_sub(unread),
            changes: SnapshotDiff::between(&before, &self.snapshot()),
            files: 0,
            new_files: 0,
            refused,
            sender: None,
        })
    }

    /// Returns the number of envelopes here, without those whose payload is still missing.
    fn count_complete(&self) -> u64 {
        self.state.index.count().saturating_sub(self.state.index.missing_payloads())
    }

    /// Returns the number of envelopes that can't be read yet: their key or their predecessor is
    /// missing.
    fn count_unread(&self) -> usize {
        self.sealed_count().saturating_add(self.state.device_logs.waiting_count())
    }
}
