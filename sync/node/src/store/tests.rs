//! Tests of all stores, and of marks and locks.

use muster_base::ids::StreamId;

use super::*;
use crate::format::{
    envelope::{EnvelopeKind, HeaderFields, NO_PREV, seal_envelope},
    keys::{ContentKey, identity::Identity},
};

/// Returns the author of the stored envelopes.
pub(super) fn ann() -> Identity {
    Identity::from_seed([1; 32])
}

/// Returns a workspace and `lens.len()` envelopes in it, with payloads that long.
pub(super) fn envelopes(lens: &[usize]) -> (WorkspaceId, Vec<VerifiedEnvelope>) {
    let key = ContentKey::from_bytes([9; 32]);
    let mut written: Vec<VerifiedEnvelope> = Vec::new();
    for (seq, len) in (1..).zip(lens) {
        let kind = if seq == 1 { EnvelopeKind::Control } else { EnvelopeKind::FreeText };
        let prev = written.last().map_or(NO_PREV, VerifiedEnvelope::id);
        let fields = HeaderFields { seq, prev, stream: StreamId::CONTROL, kind, nonce: [3; 24] };
        let workspace = written.first().map(VerifiedEnvelope::workspace);
        written.push(
            seal_envelope(ann().signer(), workspace, &fields, &key, &vec![0x5a; *len]).unwrap(),
        );
    }
    (written[0].workspace(), written)
}

fn records(store: &mut dyn EnvelopeStore) -> Vec<Vec<u8>> {
    store.records_after(0, usize::MAX).unwrap().into_iter().map(|it| it.record).collect()
}

/// Runs `check` with each kind of store.
fn for_each_store(check: impl Fn(&mut dyn EnvelopeStore)) {
    check(&mut SqliteStore::in_memory().unwrap());
    let folder = tempfile::tempdir().unwrap();
    check(&mut SqliteStore::open(&folder.path().join("log.sqlite")).unwrap());
}

#[test]
fn appended_records_are_stored_once_and_in_order() {
    let (_, written) = envelopes(&[10, 20, 5000, 30]);
    for_each_store(|store| {
        assert_eq!(store.append_envelopes(&written[..2]).unwrap(), [true, true]);
        assert_eq!(store.append_envelopes(&written).unwrap(), [false, false, true, true]);
        assert_eq!(
            store.append_envelopes(&[written[0].clone(), written[0].clone()]).unwrap(),
            [false, false]
        );

        let all = store.records_after(0, usize::MAX).unwrap();
        assert!(
            all.iter().map(|it| &it.record[..]).eq(written.iter().map(VerifiedEnvelope::record))
        );
        assert!(all.is_sorted_by_key(|it| it.row));
        assert_eq!(store.records_after(all[1].row, 1).unwrap(), all[2..3]);
        assert_eq!(store.records_after(all[3].row, 9).unwrap(), []);
        assert_eq!(store.records_after(u64::MAX, 9).unwrap(), []);
        assert_eq!(
            store.read_record(written[2].id()).unwrap().as_deref(),
            Some(written[2].record())
        );
        assert_eq!(store.read_record(EnvelopeId::from_bytes([0; 32])).unwrap(), None);
        assert!(!store.has_changed().unwrap());
    });
}

#[test]
fn a_duplicate_envelope_in_one_batch_is_stored_once() {
    let (_, written) = envelopes(&[10]);
    for_each_store(|store| {
        let twice = [written[0].clone(), written[0].clone()];
        assert_eq!(store.append_envelopes(&twice).unwrap(), [true, false]);
        assert_eq!(records(store).len(), 1);
    });
}

#[test]
fn uncommitted_records_are_not_stored() {
    let (_, written) = envelopes(&[10, 20, 30]);
    for_each_store(|store| {
        store.append_envelopes(&written[..1]).unwrap();
        store.set_local_value("mode", b"off").unwrap();

        store.begin().unwrap();
        store.append_envelopes(&written[1..]).unwrap();
        store.set_local_value("mode", b"lan").unwrap();
        assert_eq!(records(store).len(), 3);
        store.rollback().unwrap();
        assert_eq!(records(store).len(), 1);
        assert_eq!(store.read_local_value("mode").unwrap().as_deref(), Some(b"off".as_slice()));

        store.begin().unwrap();
        store.append_envelopes(&written[1..]).unwrap();
        store.commit().unwrap();
        store.rollback().unwrap();
        assert_eq!(records(store).len(), 3);
    });
}

#[test]
fn begin_and_commit_out_of_order_are_rejected() {
    for_each_store(|store| {
        assert!(matches!(store.commit(), Err(StoreError::OutOfTurn(_))));
        store.begin().unwrap();
        assert!(matches!(store.begin(), Err(StoreError::OutOfTurn(_))));
        store.commit().unwrap();
        assert!(matches!(store.commit(), Err(StoreError::OutOfTurn(_))));
    });
}

#[test]
fn settings_are_remembered() {
    for_each_store(|store| {
        assert_eq!(store.read_local_value("mode").unwrap(), None);
        store.set_local_value("mode", b"lan").unwrap();
        store.set_local_value("mode", b"off").unwrap();
        store.set_local_value("", b"").unwrap();
        assert_eq!(store.read_local_value("mode").unwrap().as_deref(), Some(b"off".as_slice()));
        assert_eq!(store.read_local_value("").unwrap().as_deref(), Some(b"".as_slice()));
    });
}

/// Returns a record whose signature is wrong, with a valid checksum, as a forger would write it.
fn forged_record(honest: &VerifiedEnvelope) -> Vec<u8> {
    let mut signed = honest.record()[12..].to_vec();
    *signed.last_mut().unwrap() ^= 1;
    let check = blake3::hash(&signed);
    [&honest.record()[..4], &check.as_bytes()[..8], &signed].concat()
}

#[test]
fn only_a_mark_of_this_device_replaces_signature_verification() {
    let (workspace, written) = envelopes(&[10]);
    let key = ann().local_key();
    let mut store = SqliteStore::in_memory().unwrap().with_local_key(key.clone());
    store.append_envelopes(&written).unwrap();
    let honest = store.records_after(0, 1).unwrap().remove(0);
    assert_eq!(honest.verify(workspace, &key).unwrap(), written[0]);
    assert_eq!(honest.verify_fully(workspace).unwrap(), written[0]);

    // Only this device can create the mark, so the signature isn't checked again.
    let id = written[0].id();
    let record = forged_record(&written[0]);
    let mark = Some(key.record_mark(workspace, id, &record));
    let marked = LogRecord { row: 1, record: record.clone(), id: Some(id), mark };
    assert!(marked.verify(workspace, &key).is_ok());
    assert_eq!(marked.verify_fully(workspace), Err(EnvelopeFlaw::BadSignature));

    // All other marks are rejected: those of another device, workspace, id or record, and a missing
    // one.
    let bob = Identity::from_seed([2; 32]).local_key();
    let elsewhere = WorkspaceId::from_bytes([8; 32]);
    for mark in [
        Some(bob.record_mark(workspace, id, &record)),
        Some(key.record_mark(elsewhere, id, &record)),
        Some(key.record_mark(workspace, NO_PREV, &record)),
        honest.mark,
        None,
    ] {
        let forged = LogRecord { row: 1, record: record.clone(), id: Some(id), mark };
        assert_eq!(forged.verify(workspace, &key), Err(EnvelopeFlaw::BadSignature));
    }
}

#[test]
fn a_lock_is_exclusive_until_it_is_dropped() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("network.lock");
    let held = FileLock::try_take(&path).unwrap();
    assert!(held.is_some());
    assert!(FileLock::try_take(&path).unwrap().is_none());
    drop(held);
    assert!(FileLock::try_take(&path).unwrap().is_some());
    assert!(FileLock::try_take(&folder.path().join("no").join("such")).is_err());
}
