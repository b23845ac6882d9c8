//! Receipts of other devices, and the exchange of receipts over connections.
//!
//! A device sends its own receipt and passes on those of others, so devices that never meet still
//! learn whether they agree. Receipts wait until a connection is idle, and use a limited share of
//! it.

use std::{collections::BTreeMap, time::Duration};

use muster_base::{encoding::to_postcard, ids::DeviceId, time::Timestamp};

use super::{LinkId, OpenWorkspace};
use crate::{
    format::{encoding::decode_exact, envelope::MAX_RECORD, index::RootDigest, receipt::Receipt},
    node::{clock, command::CommandError, local_values},
    transport::engine::{
        session::ProtocolViolation,
        wire::{SyncMessage, WireError},
    },
};

/// Name of the local value with the newest [`Receipt`] of each device.
const RECEIPTS: &str = "receipts";
/// Most receipts that are kept of devices whose admission hasn't arrived. Anybody with a key can
/// invent such devices.
const MAX_STRANGERS: usize = 50;
/// Limits receipts to 16 kB a second on a connection. Every answer changes the receipt of every
/// device.
const TIME_PER_BYTE: Duration = Duration::from_nanos(62_500);
/// Allowance that a connection may use in advance, so that a small team doesn't wait.
const BURST: Duration = Duration::from_secs(16);

/// The receipts that went over one connection.
#[derive(Debug, Default)]
pub(super) struct LinkReceipts {
    /// Time of writing of the last receipt of each device, in either direction.
    exchanged: BTreeMap<DeviceId, Timestamp>,
    /// Time up to which the allowance is used.
    used_until: Duration,
}

/// The latest receipt that this device has signed for connections.
#[derive(Debug)]
pub(super) struct OwnReceipt {
    receipt: Receipt,
    /// The snapshot's revision, the digest of the envelopes, and the number of attached files.
    cache_key: (Option<u64>, RootDigest, usize),
}

impl OpenWorkspace {
    /// Reads the stored receipts, which another process may have changed.
    pub(super) fn read_receipts(&mut self) -> Result<(), CommandError> {
        let stored: BTreeMap<DeviceId, Receipt> =
            local_values::read_value(&mut self.replica, RECEIPTS)?;
        for (device, receipt) in stored {
            if !self.unsaved_receipts.contains(&device) || self.is_successor(&receipt) {
                self.receipts.insert(device, receipt);
            }
        }
        Ok(())
    }

    pub(super) fn save_receipts(&mut self) -> Result<(), CommandError> {
        if !self.unsaved_receipts.is_empty() {
            self.read_receipts()?;
            local_values::write_value(&mut self.replica, RECEIPTS, &self.receipts)?;
            self.unsaved_receipts.clear();
        }
        Ok(())
    }

    /// Keeps and stores the new ones among `receipts` from a folder or a bundle.
    pub(in crate::node) fn note_receipts(
        &mut self,
        receipts: impl IntoIterator<Item = Receipt>,
    ) -> Result<(), CommandError> {
        for receipt in receipts {
            if self.is_new_receipt(&receipt) {
                self.replace_connected_holdings(&receipt);
                self.keep_receipt(receipt);
            }
        }
        self.save_receipts()
    }

    /// Returns whether `receipt` is newer than the one that is kept of its device.
    pub(super) fn is_new_receipt(&self, receipt: &Receipt) -> bool {
        self.receipts.get(&receipt.device).is_none_or(|it| receipt.is_newer_than(it))
    }

    fn is_successor(&self, receipt: &Receipt) -> bool {
        self.receipts.get(&receipt.device).is_none_or(|it| receipt.follows(it))
    }

    fn keep_receipt(&mut self, receipt: Receipt) {
        let is_stranger = |it: &DeviceId| self.replica.control().member_id_of(it).is_none();
        let has_room = !is_stranger(&receipt.device)
            || self.receipts.keys().filter(|it| is_stranger(it)).count() < MAX_STRANGERS;
        if has_room && receipt.device != self.workspace.device {
            self.unsaved_receipts.insert(receipt.device);
            self.receipts.insert(receipt.device, receipt);
            self.has_changed = true;
        }
    }

    /// Handles a receipt from a connection. The peer's own one is current, whatever its clock says.
    pub(super) fn receive_receipt(&mut self, link_id: LinkId, bytes: &[u8]) {
        let Some(endpoint) = self.links.get(&link_id).map(|it| it.endpoint) else { return };
        let Some(receipt) = decode_exact::<Receipt>(bytes).filter(|it| it.is_valid(self.id()))
        else {
            let violation = ProtocolViolation::Garbled(WireError::Malformed);
            return self.disconnect_violator(link_id, violation);
        };
        let Receipt { device, written, .. } = receipt;
        if self.member_device(&endpoint) == Some(device) || self.is_successor(&receipt) {
            self.keep_receipt(receipt);
        }
        if let Some(link) = self.links.get_mut(&link_id)
            && self.receipts.get(&device).is_some_and(|it| it.written == written)
        {
            link.receipts.exchanged.insert(device, written);
        }
    }

    /// Sends each idle peer the receipts that it hasn't had. The snapshot must be current.
    pub(super) fn send_receipts(&mut self) {
        let now = self.context.now();
        let ready = self.links.iter().filter(|(_, link)| {
            link.is_idle() && link.receipts.used_until <= now.saturating_add(BURST)
        });
        let ready = ready.filter_map(|(id, it)| Some((*id, self.member_device(&it.endpoint)?)));
        for (link_id, peer) in ready.collect::<Vec<_>>() {
            self.renew_own_receipt();
            for bytes in self.take_due_receipts(link_id, peer, now) {
                self.send_message(link_id, &SyncMessage::Receipt(bytes));
            }
        }
    }

    /// Encodes the receipts that are due on a connection, and counts them as sent.
    fn take_due_receipts(&mut self, link: LinkId, peer: DeviceId, now: Duration) -> Vec<Vec<u8>> {
        let mut due = Vec::new();
        let Some(sent) = self.links.get_mut(&link).map(|it| &mut it.receipts) else { return due };
        let others = self.synced.sync.peers.keys().filter(|it| **it != peer);
        let own = self.own_receipt.iter().map(|it| &it.receipt);
        for receipt in own.chain(others.filter_map(|it| self.receipts.get(it))) {
            if sent.exchanged.insert(receipt.device, receipt.written) != Some(receipt.written)
                && let bytes = to_postcard(receipt)
                && bytes.len() <= MAX_RECORD
            {
                let cost = TIME_PER_BYTE.saturating_mul(bytes.len().try_into().unwrap_or(u32::MAX));
                sent.used_until = sent.used_until.max(now).saturating_add(cost);
                due.push(bytes);
            }
        }
        due
    }

    fn renew_own_receipt(&mut self) {
        let files = self.files.local_files();
        let cache_key = (self.snapshot_revision, self.replica.index().root_digest(), files.len());
        let written = match &self.own_receipt {
            Some(last) if last.cache_key == cache_key => return,
            Some(last) => clock::now().max(last.receipt.written.plus_millis(1)),
            None => clock::now(),
        };
        let receipt = self.replica.sign_receipt(&self.workspace, files.keys(), written);
        self.own_receipt = Some(Box::new(OwnReceipt { receipt, cache_key }));
    }
}
