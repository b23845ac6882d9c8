//! A simple replica for tests of the sync session. It accepts every record that it can parse.

use std::collections::BTreeMap;

use muster_base::ids::{DeviceId, EnvelopeId};

use super::{EnvelopeIndex, SessionInput, total_length};
use crate::format::index::IndexEntry;

#[derive(Debug, Default)]
pub(crate) struct Replica {
    pub(crate) index: EnvelopeIndex,
    pub(crate) store: BTreeMap<EnvelopeId, Vec<u8>>,
    /// Received envelopes, in order.
    pub(crate) arrived: Vec<IndexEntry>,
}

impl Replica {
    /// Writes an envelope whose record has 69 bytes and `size` more.
    pub(crate) fn insert_envelope(&mut self, entry: IndexEntry, size: usize) {
        if self.index.insert(entry) {
            self.store.insert(entry.id, record(&entry, size));
        }
    }

    /// Reads records for a session.
    pub(crate) fn read_records(&self, ids: &[EnvelopeId], budget: usize) -> SessionInput {
        let mut records = Vec::new();
        let mut bytes = 0;
        let mut looked_up = 0;
        for id in ids {
            if bytes >= budget {
                break;
            }
            looked_up += 1;
            if let Some(record) = self.store.get(id) {
                bytes += record.len();
                records.push(record.clone());
            }
        }
        SessionInput::RecordsRead { records, looked_up }
    }

    /// Stores records. Returns the input for the session that delivered them, and the new ids for
    /// other sessions.
    pub(crate) fn store_records(&mut self, records: &[Vec<u8>]) -> (SessionInput, Vec<EnvelopeId>) {
        let mut ids = Vec::new();
        let mut new_ids = Vec::new();
        let mut invalid = 0;
        for record in records {
            let Some(entry) = parse_record(record) else {
                invalid += 1;
                continue;
            };
            if self.index.insert(entry) {
                self.store.insert(entry.id, record.clone());
                self.arrived.push(entry);
                new_ids.push(entry.id);
            }
            ids.push(entry.id);
        }
        (SessionInput::RecordsStored { ids, bytes: total_length(records), invalid }, new_ids)
    }
}

/// Length of the shortest record.
const MIN_LENGTH: usize = 69;

/// Returns an envelope. Every tenth one of a device belongs to the control history.
pub(crate) fn entry(device: u8, seq: u32, fork: u8) -> IndexEntry {
    let author = DeviceId::from_bytes([device; 32]);
    let mut id = [0; 32];
    id.copy_from_slice(
        blake3::hash(&[&[device, fork], &seq.to_le_bytes()[..]].concat()).as_bytes(),
    );
    IndexEntry { id: EnvelopeId::from_bytes(id), author, seq, is_control: seq.is_multiple_of(10) }
}

fn record(entry: &IndexEntry, size: usize) -> Vec<u8> {
    let mut bytes = Vec::with_capacity(MIN_LENGTH + size);
    bytes.extend(entry.id.as_bytes());
    bytes.extend(entry.author.as_bytes());
    bytes.extend(entry.seq.to_le_bytes());
    bytes.push(u8::from(entry.is_control));
    bytes.resize(MIN_LENGTH + size, 0);
    bytes
}

fn parse_record(record: &[u8]) -> Option<IndexEntry> {
    Some(IndexEntry {
        id: EnvelopeId::from_bytes(record.get(..32)?.try_into().ok()?),
        author: DeviceId::from_bytes(record.get(32..64)?.try_into().ok()?),
        seq: u32::from_le_bytes(record.get(64..68)?.try_into().ok()?),
        is_control: *record.get(68)? == 1,
    })
}
