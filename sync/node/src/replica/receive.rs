//! Acceptance of records from peers and bundles: signature check, storage quota, storing and
//! applying.

pub(super) mod device_logs;
pub(super) mod framework_packs;
pub(super) mod quota;
pub(super) mod sides;

use muster_base::ids::EnvelopeId;
use muster_model::snapshot::warning::EnvelopeFlaw;

use super::{Replica, map_records};
use crate::{
    format::envelope::{SealedEnvelope, VerifiedEnvelope},
    store::StoreError,
};

/// The envelope in a record, or why the record was refused.
pub type IngestResult = Result<EnvelopeId, EnvelopeFlaw>;

impl Replica {
    /// Verifies records from elsewhere and adds them to the log. Returns once new records are on
    /// disk.
    ///
    /// Returns the envelope in each record, or the reason for its refusal, in the same order.
    pub fn accept_records(&mut self, records: &[Vec<u8>]) -> Result<Vec<IngestResult>, StoreError> {
        let mut results = Vec::with_capacity(records.len());
        let mut to_store = Vec::new();
        // Complete envelopes that replace bare ones, which were stored without their payload.
        let mut replacements = Vec::new();
        // A scratch copy: the real quota is updated when the envelopes are applied.
        let mut quota = self.state.quota.for_batch(|it| self.is_known(it));
        let crypto = &*self.crypto;
        let workspace = self.workspace;
        let verified =
            map_records(records, |it| SealedEnvelope::parse(it)?.verify_with(crypto, workspace));
        for envelope in verified {
            results.push(envelope.and_then(|envelope| {
                let id = envelope.id();
                let author = envelope.header().author;
                let is_mine = author == self.identity.device_id();
                // Envelopes that this device wrote or already has are never refused for the quota.
                if !is_mine && !self.state.index.contains(&id) {
                    let known_author = Some(author).filter(|it| self.is_known(it));
                    if !quota.count_record(known_author, envelope.record().len()) {
                        return Err(EnvelopeFlaw::OverQuota(author));
                    }
                }
                let erasures = &self.state.erasures;
                if erasures.awaits_content(&id) && !envelope.is_bare() {
                    replacements.push(envelope.clone());
                }
                // Erased content never reaches the disk.
                to_store.push(if erasures.is_erased(&envelope) {
                    envelope.without_payload()
                } else {
                    envelope
                });
                Ok(id)
            }));
        }
        self.store.append_envelopes(&to_store)?;
        if !replacements.is_empty() {
            self.store.replace_envelopes(&replacements)?;
        }
        // Own records can come from a copy of the log that no other device has seen.
        let own = to_store.iter().filter(|it| {
            self.writes_as(it.header().author) && !self.state.index.contains(&it.id())
        });
        let own: Vec<EnvelopeId> = own.map(VerifiedEnvelope::id).collect();
        if !own.is_empty() {
            self.store.copy_records(&own)?;
        }
        for envelope in to_store {
            self.apply_envelope(envelope);
        }
        self.process_pending();
        if !self.state.unread.skipped.is_empty() {
            // This notes the rows from which skipped envelopes are read later.
            self.read_log()?;
        }
        let unloaded = self.store_documents_if_many();
        self.rebuild_if_invalid()?;
        self.erase_ordered()?;
        unloaded.map(|()| results)
    }
}
