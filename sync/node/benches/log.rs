//! Benchmarks of the log: envelopes are sealed, appended, verified and opened.

use muster_base::ids::{StreamId, WorkspaceId};
use muster_sync::{
    format::{
        envelope::{
            EnvelopeKind, HeaderFields, NO_PREV, SealedEnvelope, VerifiedEnvelope, seal_envelope,
        },
        keys::{ContentKey, identity::Identity},
    },
    store::{EnvelopeStore as _, SqliteStore},
};

fn main() {
    divan::main();
}

/// Answers of 50 people to 120 questions.
const ANSWERS: u32 = 6_000;

fn ann() -> Identity {
    Identity::from_seed([1; 32])
}

fn key() -> ContentKey {
    ContentKey::from_bytes([9; 32])
}

fn envelopes(count: u32) -> Vec<VerifiedEnvelope> {
    let mut written: Vec<VerifiedEnvelope> = Vec::new();
    for seq in 1..=count {
        let prev = written.last().map_or(NO_PREV, VerifiedEnvelope::id);
        let fields = HeaderFields {
            seq,
            prev,
            stream: StreamId::CONTROL,
            kind: EnvelopeKind::Control,
            nonce: [3; 24],
        };
        let workspace = written.first().map(VerifiedEnvelope::workspace);
        written.extend(seal_envelope(ann().signer(), workspace, &fields, &key(), &[7; 200]));
    }
    written
}

fn workspace(written: &[VerifiedEnvelope]) -> WorkspaceId {
    written.first().map_or(WorkspaceId::from_bytes([0; 32]), VerifiedEnvelope::workspace)
}

/// Encrypts and signs one envelope.
#[divan::bench]
fn seal_an_answer(bencher: divan::Bencher<'_, '_>) {
    let ann = ann();
    let workspace = workspace(&envelopes(1));
    let fields = HeaderFields {
        seq: 1,
        prev: NO_PREV,
        stream: StreamId::CONTROL,
        kind: EnvelopeKind::Lane,
        nonce: [3; 24],
    };
    bencher.bench(|| seal_envelope(ann.signer(), Some(workspace), &fields, &key(), &[7; 200]));
}

/// Verifies and decrypts an envelope from a peer.
#[divan::bench]
fn verify_and_open(bencher: divan::Bencher<'_, '_>) {
    let written = envelopes(1);
    let workspace = workspace(&written);
    bencher.bench(|| {
        written
            .iter()
            .map(|it| SealedEnvelope::parse(it.record())?.verify(workspace)?.open_payload(&key()))
            .collect::<Vec<_>>()
    });
}

/// Appends one envelope and waits until it is on disk.
#[divan::bench]
fn append_durably(bencher: divan::Bencher<'_, '_>) {
    let Ok(folder) = tempfile::tempdir() else { return };
    let Ok(mut store) = SqliteStore::open(&folder.path().join("log.sqlite")) else { return };
    let written = envelopes(ANSWERS);
    let mut next = written.chunks(1).cycle();
    bencher.bench_local(|| next.next().map(|it| store.append_envelopes(it)));
}

/// Opens a log of 6,000 envelopes and verifies them by their marks: keyed hashes that record an
/// earlier signature check.
#[divan::bench(sample_count = 20)]
fn open_six_thousand(bencher: divan::Bencher<'_, '_>) {
    let Ok(folder) = tempfile::tempdir() else { return };
    let path = folder.path().join("log.sqlite");
    let written = envelopes(ANSWERS);
    let workspace = workspace(&written);
    let local = ann().local_key();
    let begun = SqliteStore::open(&path).map(|it| it.with_local_key(local.clone()));
    if begun.and_then(|mut it| it.append_envelopes(&written)).is_err() {
        return;
    }
    bencher.bench_local(|| {
        let rows = SqliteStore::open(&path).and_then(|mut it| it.records_after(0, usize::MAX));
        rows.map(|rows| rows.iter().filter(|it| it.verify(workspace, &local).is_ok()).count())
    });
}
