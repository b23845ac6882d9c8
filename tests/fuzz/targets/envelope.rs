//! Fuzz target: a record with the right length and checksum, and any content, received by a
//! replica.

#![no_main]

use muster_base::ids::WorkspaceId;
use muster_sync::{
    format::{envelope::SealedEnvelope, keys::identity::Identity},
    replica::Replica,
    store::SqliteStore,
};

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    let identity = Identity::from_seed([1; 32]);
    let workspace = WorkspaceId::from_bytes([9; 32]);
    let store = Box::new(SqliteStore::in_memory().unwrap());
    let Ok(mut replica) = Replica::open(workspace, identity, store) else { return };
    let len = u32::try_from(bytes.len()).unwrap().to_be_bytes();
    let check = blake3::hash(bytes);
    let record = [&len, &check.as_bytes()[..8], bytes].concat();
    let _accepted = replica.accept_records(std::slice::from_ref(&record));
    let verified = SealedEnvelope::parse(&record).and_then(|it| it.verify(workspace));
    assert_eq!(replica.index().count() > 0, verified.is_ok(), "only a signed record is kept");
    let _shown = replica.snapshot();
});
