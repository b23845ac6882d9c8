//! Tests of bundles: an import has the same effect as an exchange over the network.

use muster_base::ids::StreamId;
use muster_model::{
    control::op::{ControlBody, ControlOp, LogCutoff},
    snapshot::snapshot_diff::SnapshotDiff,
};

use super::*;
use crate::{
    format::{
        bundle::{self, BundleContent, BundleError, BundleLock, Passphrase},
        envelope::EnvelopeKind,
    },
    replica::PackedFiles,
};

fn describe_changes(summary: &crate::replica::BundleSummary) -> String {
    let it = &summary.changes;
    format!(
        "{} new of {}, {} unread: {} answers, people {:?}, reviews {:?}, {} conflicts",
        summary.new,
        summary.envelopes,
        summary.unread,
        it.answers,
        it.people,
        it.reviews,
        it.conflicts
    )
}

#[test]
fn a_bundle_transfers_the_same_records_as_a_connection() {
    let mut ana = new_workspace();
    let mut ben = join(&mut ana, "Ben", 2, JoinAs::NewMember);
    let people = [ana.snapshot().me.unwrap(), ben.snapshot().me.unwrap()];
    let review = open_review(&mut ana, Secrecy::Open, &people);
    answer_all(&mut ana, review, 1);

    let (file, packed) =
        ana.pack_bundle(Some(&ben.holdings()), None, NOW, &PackedFiles::default()).unwrap();
    let opened = ben.open_bundle(&file.to_bytes().unwrap(), None).unwrap();
    assert_eq!(opened.records.len(), packed);

    let before = ben.snapshot();
    let previewed = ben.preview_import(&opened.records).unwrap();
    assert_eq!(ben.snapshot(), before, "a preview changes nothing");
    let imported = ben.import_records(&opened.records).unwrap();
    assert_eq!(imported, previewed, "the import matches its preview");
    expect_test::expect![[
        r#"6 new of 6, 0 unread: 46 answers, people [], reviews ["2026 H2"], 0 conflicts"#
    ]]
    .assert_eq(&describe_changes(&imported));

    let again = ben.import_records(&opened.records).unwrap();
    assert_eq!(
        (again.new, &again.changes),
        (0, &SnapshotDiff::default()),
        "a second time brings nothing"
    );

    let mut cleo = join(&mut ana, "Cleo", 3, JoinAs::NewMember);
    sync(&mut ana, &mut ben);
    sync(&mut ben, &mut cleo);
    assert_eq!(
        ben.snapshot().reviews[&review].fingerprint,
        cleo.snapshot().reviews[&review].fingerprint
    );
}

#[test]
fn bundles_in_both_directions_make_both_replicas_equal() {
    let mut ana = new_workspace();
    let mut ben = join(&mut ana, "Ben", 2, JoinAs::NewMember);
    let people = [ana.snapshot().me.unwrap(), ben.snapshot().me.unwrap()];
    let review = open_review(&mut ana, Secrecy::Open, &people);
    sync(&mut ana, &mut ben);
    answer_all(&mut ana, review, 1);
    answer_all(&mut ben, review, 3);

    let out = ana
        .pack_bundle(Some(&ben.holdings()), None, NOW, &PackedFiles::default())
        .unwrap()
        .0
        .to_bytes()
        .unwrap();
    let back = ben
        .pack_bundle(Some(&ana.holdings()), None, NOW, &PackedFiles::default())
        .unwrap()
        .0
        .to_bytes()
        .unwrap();
    for (to, file) in [(&mut ben, out), (&mut ana, back)] {
        let opened = to.open_bundle(&file, None).unwrap();
        let summary = to.import_records(&opened.records).unwrap();
        assert_eq!(summary.refused, []);
    }
    let a = ana.snapshot();
    let b = ben.snapshot();
    assert_eq!(a.reviews[&review].fingerprint, b.reviews[&review].fingerprint);
    assert_eq!(a.reviews[&review].result, b.reviews[&review].result);
}

#[test]
fn a_bundle_is_for_members_of_its_workspace_only() {
    let mut ana = new_workspace();
    let file =
        ana.pack_bundle(None, None, NOW, &PackedFiles::default()).unwrap().0.to_bytes().unwrap();
    let mut ben = join(&mut ana, "Ben", 2, JoinAs::NewMember);
    assert!(ben.open_bundle(&file, None).is_ok(), "he got the key when he joined");
    let keys = bundle::BundleKeys { identity: &Identity::from_seed([8; 32]), passphrase: None };
    assert_eq!(bundle::open_bundle(&file, ana.workspace(), keys), Err(BundleError::NotForUs));

    let identity = Identity::from_seed([7; 32]);
    let founding =
        WorkspaceFounding::prepare(&identity, "Quay", "Zoe", "zoe's laptop", NOW).unwrap();
    let mut zoe = open_founded(&founding, identity);
    assert_eq!(zoe.open_bundle(&file, None), Err(BundleError::OtherWorkspace));

    // Records smuggled into a bundle of another workspace do not verify there.
    let strange = all_records(&mut zoe);
    let imported = ben.import_records(&strange).unwrap();
    assert_eq!((imported.new, imported.refused.len()), (0, 1));
}

#[test]
fn a_passphrase_opens_a_bundle_for_later_members() {
    let mut ana = new_workspace();
    let passphrase = Passphrase::new("paper boat seven lamps");
    let file = ana
        .pack_bundle(None, Some(&passphrase), NOW, &PackedFiles::default())
        .unwrap()
        .0
        .to_bytes()
        .unwrap();
    let ben = join(&mut ana, "Ben", 2, JoinAs::NewMember);
    assert_eq!(ben.open_bundle(&file, None), Err(BundleError::NeedsPassphrase));
    assert!(ben.open_bundle(&file, Some(&passphrase)).is_ok());
}

#[test]
fn only_a_removal_that_an_owner_signed_is_reported_by_a_bundle() {
    let mut ana = new_workspace();
    let mut ben = join(&mut ana, "Ben", 2, JoinAs::NewMember);
    let mut cleo = join(&mut ana, "Cleo", 3, JoinAs::NewMember);
    sync(&mut ana, &mut ben);
    let device = ben.identity().device_id();
    let recipient = ben.identity().device_card("laptop").recipient;

    // Muster refuses to write this revocation, so the test writes the envelope itself.
    let op = ControlOp::Revoke { cutoff: LogCutoff { device, heads: Vec::new() } };
    let payload =
        ControlBody { parents: cleo.control().next_parents(), at: NOW, op }.encode().unwrap();
    let key = &any_key(&cleo, control_key(&cleo));
    let id = cleo.write_envelope(EnvelopeKind::Control, StreamId::CONTROL, key, &payload).unwrap();
    let (records, _) = cleo.read_records(&[id], usize::MAX).unwrap();
    let notice = bundle::pack_removal_notice(vec![&recipient], &records).unwrap();
    let other = cleo.identity().device_card("laptop").recipient;
    let lock = BundleLock::Devices(vec![&other]);
    let content = BundleContent { records: &[], files: &[], receipt: None };
    let forged = bundle::pack_bundle(ana.workspace(), NOW, &lock, content, &notice).unwrap();
    assert_eq!(ben.removal_proof(&forged), None);

    let before =
        ana.pack_bundle(None, None, NOW, &PackedFiles::default()).unwrap().0.to_bytes().unwrap();
    assert_eq!(ben.removal_proof(&before), None);
    ana.commit_edit(Edit::RevokeDevice(device), NOW).unwrap();
    let after =
        ana.pack_bundle(None, None, NOW, &PackedFiles::default()).unwrap().0.to_bytes().unwrap();
    assert_eq!(ben.open_bundle(&after, None), Err(BundleError::NotForUs));
    assert_eq!(ben.removal_proof(&after), Some(ana.identity().device_card("laptop").endpoint));
}

#[test]
fn a_receipt_has_no_fingerprint_of_a_blind_review() {
    for secrecy in [Secrecy::Open, Secrecy::Blind] {
        let mut ana = new_workspace();
        let mut ben = join(&mut ana, "Ben", 2, JoinAs::NewMember);
        let people = [member_id(&mut ana), member_id(&mut ben)];
        let review = open_review(&mut ana, secrecy, &people);
        sync(&mut ana, &mut ben);
        answer_all(&mut ben, review, 1);
        sync(&mut ana, &mut ben);
        for device in [&mut ana, &mut ben] {
            let own = only_review(&device.snapshot()).fingerprint.clone();
            assert!(!own.is_empty());
            let told = device.receipt([], NOW).unwrap().fingerprints.remove(&review);
            assert_eq!(told, (secrecy == Secrecy::Open).then_some(own));
        }
    }
}
