//! Tests of the storage quota: a device that exceeds it is stopped, and a peer that forwards its
//! records isn't blamed.

use muster_base::ids::DeviceId;
use muster_model::snapshot::warning::EnvelopeFlaw;

use super::*;
use crate::{
    format::index::DevicePrefix,
    replica::{PackedFiles, receive::quota::StorageQuota},
};

/// An empty quota with other limits.
fn quota(max_per_device: u64, max_unknown: u64) -> StorageQuota {
    StorageQuota { max_per_device, max_unknown, ..StorageQuota::default() }
}

#[test]
fn a_device_that_writes_too_much_is_stopped_and_the_others_go_on() {
    let mut ana = new_workspace();
    let mut ben = join(&mut ana, "Ben", 2, JoinAs::NewMember);
    let mut cleo = join(&mut ana, "Cleo", 3, JoinAs::NewMember);
    let people: Vec<MemberId> = ana.snapshot().members.keys().copied().collect();
    let review_id = open_review(&mut ana, Secrecy::Open, &people);
    sync(&mut ana, &mut ben);
    sync(&mut ana, &mut cleo);

    for n in 0..40 {
        answer_all(&mut ben, review_id, n % 4 + 1);
    }
    // Cleo delivers Ben's records and her own.
    sync(&mut ben, &mut cleo);
    answer_all(&mut cleo, review_id, 2);

    ana.state.quota = quota(10_000, 1_000);
    let before = ana.index().count();
    let results = ana.accept_records(&all_records(&mut cleo)).unwrap();
    let author = ben.identity().device_id();
    let over: Vec<_> = results.iter().filter_map(|it| it.as_ref().err()).collect();
    assert!(over.len() > 10, "{results:?}");
    assert!(over.iter().all(|it| **it == EnvelopeFlaw::OverQuota(author)), "{over:?}");
    assert!(ana.index().count() > before, "what fits is kept");
    assert_eq!(
        ana.index().count_in(DevicePrefix::of_device(&cleo.identity().device_id())),
        cleo.index().count_in(DevicePrefix::of_device(&cleo.identity().device_id())),
        "all of Cleo's is here"
    );
    assert_verified(&mut ana);
    // This device's own work is never refused.
    ana.state.quota = quota(0, 0);
    answer_all(&mut ana, review_id, 3);
}

/// Returns Ana's device, on which she and Ben have written more than `UNKNOWN_QUOTA` each, and the
/// device of Cleo, who was admitted afterwards and has received nothing yet.
fn admitted_late() -> (Replica, Replica) {
    let mut ana = new_workspace();
    let mut ben = join(&mut ana, "Ben", 2, JoinAs::NewMember);
    let people: Vec<MemberId> = ana.snapshot().members.keys().copied().collect();
    let review_id = open_review(&mut ana, Secrecy::Open, &people);
    sync(&mut ana, &mut ben);
    for n in 0..10 {
        answer_all(&mut ana, review_id, n % 4 + 1);
        answer_all(&mut ben, review_id, n % 4 + 1);
    }
    sync(&mut ana, &mut ben);
    let identity = join(&mut ana, "Cleo", 3, JoinAs::NewMember).identity().clone();
    let mut cleo = open_empty(ana.workspace(), identity);
    cleo.state.quota = quota(u64::MAX, UNKNOWN_QUOTA);
    (ana, cleo)
}

/// Enough for the control history of [`admitted_late`].
const UNKNOWN_QUOTA: u64 = 20_000;

#[test]
fn the_control_history_admits_a_device_before_any_answer_has_arrived() {
    let (mut ana, mut cleo) = admitted_late();
    gaps::send_control(&mut ana, &mut cleo);
    assert_eq!(cleo.snapshot().members.len(), 3);
    assert!(cleo.snapshot().me.is_some());
}

#[test]
fn a_new_member_takes_a_bundle_that_is_larger_than_the_quota_of_unknown_devices() {
    let (mut ana, mut cleo) = admitted_late();
    let bundle =
        ana.pack_bundle(None, None, NOW, &PackedFiles::default()).unwrap().0.to_bytes().unwrap();
    // A large bundle is imported in parts.
    for part in cleo.open_bundle(&bundle, None).unwrap().records.chunks(3) {
        assert_eq!(cleo.import_records(part).unwrap().refused, []);
    }
    assert!(cleo.state.quota.used.values().sum::<u64>() > 2 * UNKNOWN_QUOTA);
    let [ana, cleo] = [ana.snapshot(), cleo.snapshot()];
    assert_eq!(only_review(&cleo).fingerprint, only_review(&ana).fingerprint);
}

const ANA: DeviceId = DeviceId::from_bytes([1; 32]);

#[test]
fn a_device_fills_only_its_own_quota() {
    let mut quota = quota(1_000, 300);
    quota.count_record(Some(ANA), 900);
    let mut batch = quota.for_batch(|it| *it == ANA);
    assert!(batch.count_record(Some(ANA), 100));
    assert!(!batch.count_record(Some(ANA), 1));
    assert!(batch.count_record(None, 300));
}

#[test]
fn a_thousand_invented_devices_share_one_quota() {
    let mut quota = quota(1_000, 300);
    for n in 0..20 {
        quota.count_record(Some(DeviceId::from_bytes([n + 100; 32])), 10);
    }
    let mut batch = quota.for_batch(|it| *it == ANA);
    assert_eq!((20..1_000).filter(|_| batch.count_record(None, 10)).count(), 10);
}
