//! Tests of bundles: who can open them, and damaged files.

use std::collections::BTreeSet;

use expect_test::expect;
use muster_base::{
    ids::{EnvelopeId, WorkspaceId},
    progress::WorkProgress,
    time::Timestamp,
};
use proptest::prelude::*;

use super::{
    BundleContent, BundleCover, BundleError, BundleKeys, BundleLock, BundleSource, LockKind, MAGIC,
    Passphrase, open_bundle, pack_bundle,
};
use crate::format::{
    envelope::{EnvelopeKind, HeaderFields, seal_envelope},
    index::{EnvelopeIndex, IndexEntry},
    keys::{ContentKey, KEYS_STREAM, identity::Identity},
    receipt::Holdings,
};

const CREATED: Timestamp = Timestamp(1_795_000_000_000);

fn workspace_id() -> WorkspaceId {
    WorkspaceId::from_bytes([9; 32])
}

fn ana() -> Identity {
    Identity::from_seed([1; 32])
}

fn records() -> Vec<Vec<u8>> {
    let key = ContentKey::from_bytes([3; 32]);
    let fields = HeaderFields {
        seq: 1,
        prev: EnvelopeId::from_bytes([0; 32]),
        stream: KEYS_STREAM,
        kind: EnvelopeKind::Control,
        nonce: [4; 24],
    };
    let sealed =
        seal_envelope(ana().signer(), Some(workspace_id()), &fields, &key, b"payload").unwrap();
    vec![sealed.record().to_vec()]
}

fn content(records: &[Vec<u8>]) -> BundleContent<'_> {
    BundleContent { records, files: &[], receipt: None }
}

fn bundle_for_ana() -> Vec<u8> {
    let card = ana().device_card("laptop");
    pack_bundle(
        workspace_id(),
        CREATED,
        &BundleLock::Devices(vec![&card.recipient]),
        content(&records()),
        &[],
    )
    .unwrap()
}

fn open_as(bytes: &[u8], identity: &Identity) -> Result<super::OpenedBundle, BundleError> {
    open_bundle(bytes, workspace_id(), BundleKeys { identity, passphrase: None })
}

#[test]
fn a_member_device_opens_a_bundle_made_for_it() {
    let opened = open_as(&bundle_for_ana(), &ana()).unwrap();
    assert_eq!(opened.records, records());
    assert_eq!(
        opened.cover,
        BundleCover {
            workspace: workspace_id(),
            created: CREATED,
            lock_kind: LockKind::Members,
            key: None,
            is_for_devices: true
        }
    );
}

#[test]
fn both_readings_of_a_bundle_are_counted_and_can_be_cancelled() {
    let (identity, records, files) = (ana(), records(), vec![vec![7; 100_000]; 4]);
    let card = identity.device_card("laptop");
    let lock = BundleLock::Devices(vec![&card.recipient]);
    let content = BundleContent { files: &files, ..content(&records) };
    let source =
        BundleSource::from(pack_bundle(workspace_id(), CREATED, &lock, content, &[]).unwrap());
    let keys = BundleKeys { identity: &identity, passphrase: None };
    let progress = WorkProgress::default();
    let counted = source.clone().with_progress(&progress);

    let (_, mut attached) = counted.decrypt(workspace_id(), keys).unwrap();
    assert_eq!(progress.percent(), Some(49));
    assert_eq!(attached.next().unwrap().unwrap(), files[0]);
    assert_eq!(progress.percent(), Some(62));
    progress.cancel();
    assert!(attached.next().unwrap().is_err());
    drop(attached);
    assert!(counted.decrypt(workspace_id(), keys).is_err());
    assert_eq!(progress.percent(), None);

    let (_, attached) = source.decrypt(workspace_id(), keys).unwrap();
    assert_eq!(attached.map(Result::unwrap).collect::<Vec<_>>(), files);
}

#[test]
fn a_stranger_can_read_only_the_cover_of_a_bundle() {
    let bytes = bundle_for_ana();
    assert!(BundleCover::parse_cover(&bytes).is_ok());
    let finder = Identity::from_seed([2; 32]);
    assert_eq!(open_as(&bytes, &finder), Err(BundleError::NotForUs));
    let other = WorkspaceId::from_bytes([8; 32]);
    let keys = BundleKeys { identity: &ana(), passphrase: None };
    assert_eq!(open_bundle(&bytes, other, keys), Err(BundleError::OtherWorkspace));
}

#[test]
fn any_device_opens_a_bundle_with_its_passphrase_and_a_short_one_is_refused() {
    let passphrase = Passphrase::new("paper boat seven lamps\n");
    let bytes = pack_bundle(
        workspace_id(),
        CREATED,
        &BundleLock::Passphrase(&passphrase),
        content(&records()),
        &[],
    )
    .unwrap();
    let stranger = Identity::from_seed([2; 32]);
    let open_with = |passphrase| {
        open_bundle(&bytes, workspace_id(), BundleKeys { identity: &stranger, passphrase })
    };
    assert_eq!(open_with(Some(&passphrase)).unwrap().records, records());
    assert_eq!(open_with(None), Err(BundleError::NeedsPassphrase));
    let wrong = Passphrase::new("paper boat seven lamp");
    assert_eq!(open_with(Some(&wrong)), Err(BundleError::WrongPassphrase));
    let short = Passphrase::new("boat");
    let refused = pack_bundle(
        workspace_id(),
        CREATED,
        &BundleLock::Passphrase(&short),
        content(&records()),
        &[],
    );
    assert_eq!(refused, Err(BundleError::WeakPassphrase));
}

#[test]
fn a_replaced_cover_is_detected() {
    let bytes = bundle_for_ana();
    let (cover, locked) = BundleCover::parse_cover(&bytes).unwrap();
    let forged = BundleCover { created: Timestamp(1), ..cover };
    let forged = postcard::to_vec(&forged).unwrap();
    let refused = open_as(&[&bytes[..13], &forged, locked].concat(), &ana());
    assert_eq!(refused, Err(BundleError::Damaged));
}

#[test]
fn every_wrong_file_is_refused_with_its_reason() {
    let bytes = bundle_for_ana();
    let error_text = |bytes: &[u8]| format!("{:?}", open_as(bytes, &ana()).unwrap_err());
    let newer = {
        let mut newer = bytes.clone();
        newer[12] += 1;
        newer
    };
    let errors = [
        error_text(b""),
        error_text(b"MUSTERBUNDLE"),
        error_text(b"%PDF-1.7 something else"),
        error_text(&newer),
        error_text(b"MUSTERBUNDLE\x01"),
        error_text(&bytes[..bytes.len() - 1]),
        error_text(&bytes[..40]),
        error_text(&[&bytes[..], b"x"].concat()),
    ];
    expect![[r"
        NotABundle
        Damaged
        NotABundle
        OtherFormat(Newer)
        OtherFormat(Older)
        Damaged
        Damaged
        Damaged
    "]]
    .assert_eq(&format!("{}\n", errors.join("\n")));
}

fn index(entries: &[(u8, u32)]) -> EnvelopeIndex {
    let mut index = EnvelopeIndex::default();
    for (device, seq) in entries {
        let mut id = [*device; 32];
        id[..4].copy_from_slice(&seq.to_le_bytes());
        let author = muster_base::ids::DeviceId::from_bytes([*device; 32]);
        let id = EnvelopeId::from_bytes(id);
        index.insert(IndexEntry { id, author, seq: *seq, is_control: *seq % 3 == 0 });
    }
    index
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(64))]

    #[test]
    fn a_device_has_everything_after_receiving_what_its_holdings_lack(
        own in prop::collection::vec((0..3_u8, 0..80_u32), 0..500),
        other in prop::collection::vec((0..3_u8, 0..80_u32), 0..500),
    ) {
        let mine = index(&own);
        let theirs = index(&other);
        let sent = Holdings::of(&theirs, []).missing_envelopes(&mine);
        let controls: BTreeSet<EnvelopeId> =
            mine.all_ids().filter(|(_, control)| *control).map(|(id, _)| id).collect();
        prop_assert!(sent.iter().all(|it| mine.contains(it)));
        prop_assert!(sent.is_sorted_by_key(|it| !controls.contains(it)), "control comes first");
        for (id, _) in mine.all_ids() {
            prop_assert!(theirs.contains(&id) != sent.contains(&id));
        }
        let nothing = Holdings::of(&mine, []).missing_envelopes(&mine);
        prop_assert_eq!(nothing.len(), 0);
    }

    #[test]
    fn hostile_files_are_refused_without_a_crash(bytes in prop::collection::vec(any::<u8>(), 0..400), flip in any::<prop::sample::Index>()) {
        prop_assert!(open_as(&bytes, &ana()).is_err());
        let with_header = [MAGIC.as_slice(), &[1], &bytes].concat();
        prop_assert!(open_as(&with_header, &ana()).is_err());
        let mut altered = bundle_for_ana();
        let at = flip.index(altered.len());
        altered[at] ^= 0x40;
        // Age adds a random, unused entry to its header. A change there may go unnoticed, but the
        // records must stay intact.
        if let Ok(opened) = open_as(&altered, &ana()) {
            prop_assert_eq!(opened.records, records());
        }
    }
}
