//! Introductions: a new member shows its admission to a device that hasn't received it yet.
//!
//! An admission counts only with the operations before it and the keys that open them, so an
//! introduction is the latest part of the control history, as signed records.
//!
//! **Invariant:** nothing of an introduction is stored unless it makes its sender a member's
//! device.

use std::{collections::BTreeSet, sync::Arc};

use muster_base::{encoding::to_postcard, ids::EnvelopeId};
use serde::{Deserialize, Serialize};

use crate::{
    format::{
        encoding::{byte_strings, decode_exact},
        envelope::SealedEnvelope,
    },
    replica::Replica,
    store::{SqliteStore, StoreError},
};

/// Record bytes after which an introduction ends. A device that lacks more of the history needs a
/// bundle, a folder or a member that it knows.
const BUDGET: usize = 1024 * 1024;

#[derive(Serialize, Deserialize)]
struct Introduction(#[serde(with = "byte_strings")] Vec<Vec<u8>>);

impl Replica {
    /// Returns the introduction of this device: the envelopes with control keys, then operations
    /// from the latest back.
    pub fn pack_introduction(&mut self) -> Result<Vec<u8>, StoreError> {
        let (records, _looked_up) = self.read_records(&self.control_envelopes(), BUDGET)?;
        Ok(to_postcard(&Introduction(records)))
    }

    /// Stores the records of `introduction` if they show that the network key `sender` is a
    /// member's. Returns whether it is one now.
    pub fn accept_introduction(
        &mut self,
        sender: &[u8; 32],
        introduction: &[u8],
    ) -> Result<bool, StoreError> {
        self.refresh()?;
        if self.has_member_endpoint(sender) {
            return Ok(true);
        }
        let Some(Introduction(mut records)) = decode_exact(introduction) else { return Ok(false) };
        if self.is_joining() {
            return Ok(self.accept_admission(&records)? && self.has_member_endpoint(sender));
        }
        let mut is_vouched_for = false;
        records.retain(|record| {
            let verified = SealedEnvelope::parse(record)
                .and_then(|it| it.verify_with(&*self.crypto, self.workspace));
            let Ok(envelope) = verified else { return false };
            let is_new =
                envelope.header().kind.is_control() && !self.index().contains(&envelope.id());
            is_vouched_for |=
                is_new && self.control().devices.contains_key(&envelope.header().author);
            is_new
        });
        // The trial reads the whole history again, so a stranger must not be able to cause it.
        if !is_vouched_for || !self.would_admit(sender, &records)? {
            return Ok(false);
        }
        self.accept_records(&records)?;
        Ok(self.has_member_endpoint(sender))
    }

    /// Tries `records` on a copy of the control history in memory.
    fn would_admit(&mut self, sender: &[u8; 32], records: &[Vec<u8>]) -> Result<bool, StoreError> {
        let (mut history, _looked_up) = self.read_records(&self.control_envelopes(), usize::MAX)?;
        history.extend_from_slice(records);
        let store = Box::new(SqliteStore::in_memory()?.with_local_key(self.identity.local_key()));
        let crypto = Arc::clone(&self.crypto);
        let identity = self.identity.clone();
        let mut trial = Self::open_with(crypto, self.workspace, identity, store, None)?;
        trial.accept_records(&history)?;
        Ok(trial.has_member_endpoint(sender))
    }

    fn has_member_endpoint(&self, endpoint: &[u8; 32]) -> bool {
        self.control()
            .device_cards()
            .any(|(_, it)| it.endpoint == *endpoint && it.recorder.is_none())
    }

    /// Returns the envelopes of the control history and its keys. Operations come last, the latest
    /// of them first.
    pub(super) fn control_envelopes(&self) -> Vec<EnvelopeId> {
        let operations = || self.control().log.iter().rev().map(|it| it.op);
        let folded: BTreeSet<EnvelopeId> = operations().collect();
        let others =
            self.index().all_ids().filter(|(id, is_control)| *is_control && !folded.contains(id));
        others.map(|(id, _)| id).chain(operations()).collect()
    }
}
