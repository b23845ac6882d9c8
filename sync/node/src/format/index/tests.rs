//! Tests of the index: equal sets have equal digests.

use proptest::prelude::*;

use super::*;

fn entry(device: u8, seq: u32, fork: u8) -> IndexEntry {
    let mut id = [device; 32];
    id[..4].copy_from_slice(&seq.to_le_bytes());
    id[4] = fork;
    IndexEntry {
        id: EnvelopeId::from_bytes(id),
        author: DeviceId::from_bytes([device; 32]),
        seq,
        is_control: seq == 0,
    }
}

fn entries() -> impl Strategy<Value = Vec<IndexEntry>> {
    let any_entry = (0..5_u8, 0..300_u32, 0..3_u8).prop_map(|(d, seq, fork)| entry(d, seq, fork));
    prop::collection::vec(any_entry, 0..200)
}

proptest! {
    #[test]
    fn the_same_set_has_the_same_digests_in_any_order(set in entries(), peek in 0..200_usize) {
        let mut forward = EnvelopeIndex::default();
        let mut backward = EnvelopeIndex::default();
        for (n, it) in set.iter().enumerate() {
            forward.insert(*it);
            if n == peek {
                // Cached digests must not survive later insertions.
                forward.root_digest();
            }
        }
        for it in set.iter().rev().chain(&set) {
            backward.insert(*it);
        }
        prop_assert_eq!(forward.root_digest(), backward.root_digest());
        prop_assert_eq!(forward.count(), backward.count());
        prop_assert!(forward.group_summaries().eq(backward.group_summaries()));
    }

    #[test]
    fn one_envelope_more_shows_in_every_digest_above_it(set in entries()) {
        let mut index = EnvelopeIndex::default();
        for it in &set {
            index.insert(*it);
        }
        let added = entry(2, 70, 9);
        let prefix = DevicePrefix::of_device(&added.author);
        let summary = |index: &EnvelopeIndex| index.group_summaries().find(|it| it.prefix == prefix);
        let before =
            (index.root_digest(), summary(&index), index.buckets(prefix).collect::<Vec<_>>());
        prop_assert!(index.insert(added));
        prop_assert!(!index.insert(added));
        prop_assert!(index.contains(&added.id));
        prop_assert_ne!(index.root_digest(), before.0);
        prop_assert_ne!(summary(&index), before.1);
        let changed: Vec<u32> = index
            .buckets(prefix)
            .filter(|it| !before.2.contains(it))
            .map(|it| it.0)
            .collect();
        prop_assert_eq!(changed, [1]);
        prop_assert!(index.ids_in(prefix, 1).any(|it| it.0 == added.id));
    }
}

#[test]
fn an_envelope_without_content_is_listed_separately_until_it_is_complete() {
    let envelope = entry(4, 9, 0);
    let mut index = EnvelopeIndex::default();
    let mut other = EnvelopeIndex::default();
    assert!(index.insert(entry(4, 8, 0)) && other.insert(entry(4, 8, 0)));
    let before = index.root_digest();
    assert!(index.insert_placeholder(envelope) && !index.insert_placeholder(envelope));
    assert_ne!(index.root_digest(), before);
    assert!(!index.contains(&envelope.id) && !index.knows(&envelope.id), "it is still requested");
    let listed: Vec<EnvelopeId> =
        index.ids_in(DevicePrefix::of_device(&envelope.author), 0).map(|(id, _)| id).collect();
    let placeholder = placeholder_id(&envelope.id);
    assert_eq!((listed[1], index.missing_payloads(), index.count()), (placeholder, 1, 2));
    // A replica that has the envelope needs nothing; one that has neither needs the placeholder.
    assert!(!other.knows(&placeholder));
    assert!(other.insert(envelope) && other.knows(&placeholder) && !other.contains(&placeholder));
    assert!(index.insert(envelope) && !index.insert_placeholder(envelope));
    assert_eq!(
        (index.root_digest(), index.missing_payloads(), index.count()),
        (other.root_digest(), 0, 2)
    );
    assert!(index.group_summaries().eq(other.group_summaries()));
}

#[test]
fn devices_that_share_a_prefix_share_a_group_and_lose_nothing() {
    let mut index = EnvelopeIndex::default();
    let mut similar_key = [7; 32];
    similar_key[31] = 8;
    let first = entry(7, 3, 0);
    let second = IndexEntry {
        author: DeviceId::from_bytes(similar_key),
        id: EnvelopeId::from_bytes(similar_key),
        ..first
    };
    assert!(index.insert(first) && index.insert(second));
    assert_eq!((index.group_summaries().count(), index.count_in(DevicePrefix([7; 8]))), (1, 2));
    assert_eq!(index.ids_in(DevicePrefix([7; 8]), 0).count(), 2);
}
