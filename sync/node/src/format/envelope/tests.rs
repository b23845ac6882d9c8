//! Tests of the envelope format, and of signatures and encryption.

use expect_test::{Expect, expect};
use proptest::prelude::*;

use super::*;

fn ann() -> Signer {
    Signer::from_secret(&[7; 32])
}

fn key() -> ContentKey {
    ContentKey::from_bytes([9; 32])
}

fn genesis() -> VerifiedEnvelope {
    let fields = HeaderFields {
        seq: 1,
        prev: NO_PREV,
        stream: StreamId::CONTROL,
        kind: EnvelopeKind::Control,
        nonce: [3; 24],
    };
    seal_envelope(&ann(), None, &fields, &key(), b"a workspace").unwrap()
}

fn workspace() -> WorkspaceId {
    genesis().workspace()
}

fn lane_envelope(payload: &[u8]) -> VerifiedEnvelope {
    second_envelope(EnvelopeKind::Lane, payload)
}

fn second_envelope(kind: EnvelopeKind, payload: &[u8]) -> VerifiedEnvelope {
    let stream = StreamId::from_bytes([5; 16]);
    let fields = HeaderFields { seq: 2, prev: genesis().id(), stream, kind, nonce: [4; 24] };
    seal_envelope(&ann(), Some(workspace()), &fields, &key(), payload).unwrap()
}

/// Returns altered bytes with a valid checksum, as an attacker would write them.
fn with_valid_checksum(record: &[u8]) -> Vec<u8> {
    framed(&record[12..])
}

/// Builds a record: length, checksum, the signed bytes and the signature.
fn framed(signed: &[u8]) -> Vec<u8> {
    let len = u32::try_from(signed.len()).unwrap();
    [len.to_be_bytes().as_slice(), &blake3::hash(signed).as_bytes()[..8], signed].concat()
}

/// Signs altered bytes again, as a dishonest author would.
fn with_valid_signature(signer: &Signer, record: &[u8]) -> Vec<u8> {
    let parts = RecordParts::of_record(record).unwrap();
    let id = envelope_id(Some(workspace()), &parts);
    framed(&[parts.head, parts.content, &signer.sign_digest(id.as_bytes())].concat())
}

fn describe_bytes(envelope: &VerifiedEnvelope) -> String {
    let record = envelope.record();
    let hex = data_encoding::HEXLOWER.encode(&record[..154]);
    let lines: Vec<&str> =
        hex.as_bytes().chunks(64).map(|it| str::from_utf8(it).unwrap()).collect();
    format!(
        "workspace {}\nid {}\nlen {}\nwhole {}\n{}\n",
        envelope.workspace(),
        envelope.id(),
        record.len(),
        blake3::hash(record),
        lines.join("\n"),
    )
}

fn open_or_error(record: &[u8]) -> String {
    match SealedEnvelope::parse(record)
        .and_then(|it| it.verify(workspace()))
        .and_then(|it| it.open_payload(&key()))
    {
        Ok(payload) => format!("opened {} bytes", payload.len()),
        Err(err) => format!("{err:?}"),
    }
}

fn check_result(record: &[u8], expect: &Expect) {
    expect.assert_eq(&open_or_error(record));
}

#[test]
fn a_sealed_envelope_is_opened_with_its_key() {
    let sent = lane_envelope(b"level 3");
    let received = SealedEnvelope::parse(sent.record()).unwrap().verify(workspace()).unwrap();
    assert_eq!(received, sent);
    assert_eq!(received.open_payload(&key()).unwrap(), b"level 3");
    assert!(!received.is_genesis());
    assert_eq!(received.header().author, ann().device_id());
    assert_eq!(received.header().kind, EnvelopeKind::Lane);
}

#[test]
fn the_encoding_is_stable() {
    expect![[r"
        workspace ab80b495b324d887c8269f4445a500d1720b4472c724e8147e44dbf2d8e4ae55
        id d209052a77c81ed6c4408e0506b381e325bedb1166dd27cfb8e1f1644896575b
        len 490
        whole 930492f95951230cd5f063411e44bdc9f1a711f8b82ba72a10fc020f3518b73e
        000001ded32944c36837ce2e01ea4a6c63e29c520abef5507b132ec5f9954776
        aebebe7b92421eea691446d22c00000002ab80b495b324d887c8269f4445a500
        d1720b4472c724e8147e44dbf2d8e4ae55050505050505050505050505050505
        05017a861bad5937df089d367abbf0106c37f861af3c17e8d8364962dd377177
        1056040404040404040404040404040404040404040404040404
    "]]
    .assert_eq(&describe_bytes(&lane_envelope(b"level 3")));
    expect![[r"
        workspace ab80b495b324d887c8269f4445a500d1720b4472c724e8147e44dbf2d8e4ae55
        id 14791e44f0d67e1a335c8d01e3e8bd4228aedb1331c1986501dedb16750618d6
        len 250
        whole e3642bd890dc64c4a7384733a34769da11f21c6ad1093ee78b7824cbfee8de69
        000000ee536b4203f6eddd8701ea4a6c63e29c520abef5507b132ec5f9954776
        aebebe7b92421eea691446d22c00000002ab80b495b324d887c8269f4445a500
        d1720b4472c724e8147e44dbf2d8e4ae55050505050505050505050505050505
        05057a861bad5937df089d367abbf0106c37f861af3c17e8d8364962dd377177
        1056040404040404040404040404040404040404040404040404
    "]]
    .assert_eq(&describe_bytes(
        &second_envelope(EnvelopeKind::FreeText, b"a note").without_payload(),
    ));
}

#[test]
fn a_bare_envelope_proves_its_position_and_reveals_nothing() {
    let whole = second_envelope(EnvelopeKind::FreeText, b"a note");
    let bare = whole.without_payload();
    assert_eq!(bare.record().len(), BARE_RECORD);
    assert!(bare.is_bare() && !whole.is_bare());
    assert_eq!((bare.id(), bare.header()), (whole.id(), whole.header()));
    let received = SealedEnvelope::parse(bare.record()).unwrap().verify(workspace()).unwrap();
    assert_eq!(received, bare);
    assert_eq!(received.open_payload(&key()), Err(EnvelopeFlaw::DecryptionFailed));
    assert_eq!(bare.without_payload(), bare);
    for at in 12..BARE_RECORD {
        let mut record = bare.record().to_vec();
        record[at] ^= 1;
        let result = SealedEnvelope::parse(&with_valid_checksum(&record))
            .and_then(|it| it.verify(workspace()));
        assert!(result.is_err(), "the changed byte {at} was accepted");
    }
}

#[test]
fn only_free_text_can_go_without_its_content() {
    for kind in (0..=u8::MAX).map(EnvelopeKind::from_byte) {
        let can_be_bare = kind == EnvelopeKind::FreeText;
        let fields = HeaderFields {
            seq: 2,
            prev: genesis().id(),
            stream: StreamId::CONTROL,
            kind,
            nonce: [4; 24],
        };
        let sent = seal_envelope(&ann(), Some(workspace()), &fields, &key(), b"?").unwrap();
        assert_eq!(sent.without_payload().is_bare(), can_be_bare, "{kind:?}");
        // Nor can another device remove the content.
        let parts = RecordParts::of_record(sent.record()).unwrap();
        let digest = parts.content_digest();
        let stripped =
            SealedEnvelope::parse(&RecordParts { content: &digest, ..parts }.to_record());
        assert_eq!(stripped.is_ok(), can_be_bare, "{kind:?}");
    }
}

#[test]
fn the_first_envelope_names_the_workspace() {
    let genesis = genesis();
    let received = SealedEnvelope::parse(genesis.record()).unwrap().verify(workspace()).unwrap();
    assert!(genesis.is_genesis() && received.is_genesis());
    assert_eq!(received.id().as_bytes(), workspace().as_bytes());
    assert_eq!(received.open_payload(&key()).unwrap(), b"a workspace");
}

#[test]
fn an_envelope_is_invalid_in_another_workspace() {
    let other_workspace = WorkspaceId::from_bytes([1; 32]);
    for envelope in [genesis(), lane_envelope(b"level 3")] {
        let moved = SealedEnvelope::parse(envelope.record()).unwrap().verify(other_workspace);
        assert_eq!(moved, Err(EnvelopeFlaw::BadSignature));
    }
}

#[test]
fn only_the_right_key_opens() {
    let other = ContentKey::from_bytes([8; 32]);
    assert_eq!(lane_envelope(b"level 3").open_payload(&other), Err(EnvelopeFlaw::DecryptionFailed));
}

#[test]
fn every_altered_byte_is_found() {
    let original = lane_envelope(b"level 3");
    for at in 0..original.record().len() {
        for bit in [0x01, 0x80] {
            let mut record = original.record().to_vec();
            record[at] ^= bit;
            assert!(SealedEnvelope::parse(&record).is_err(), "the changed byte {at} was accepted");
            if at >= 12 {
                let result = SealedEnvelope::parse(&with_valid_checksum(&record))
                    .and_then(|it| it.verify(workspace()));
                assert!(result.is_err(), "byte {at} was accepted with a valid checksum");
            }
        }
    }
}

#[test]
fn every_missing_or_added_byte_is_detected() {
    let original = lane_envelope(b"level 3");
    let record = original.record();
    for end in 0..record.len() {
        assert_eq!(SealedEnvelope::parse(&record[..end]), Err(EnvelopeFlaw::Damaged), "{end}");
    }
    let longer = [record, &[0]].concat();
    assert_eq!(SealedEnvelope::parse(&longer), Err(EnvelopeFlaw::Damaged));
}

#[test]
fn a_newer_format_is_rejected_with_a_clear_message() {
    let mut record = lane_envelope(b"level 3").record().to_vec();
    record[12] = 2;
    check_result(&with_valid_checksum(&record), &expect!["NewerFormat(2)"]);
    record[12] = 0;
    check_result(&with_valid_checksum(&record), &expect!["Damaged"]);
}

#[test]
fn an_invalid_log_position_is_rejected() {
    let mut record = lane_envelope(b"level 3").record().to_vec();
    record[45..49].copy_from_slice(&0_u32.to_be_bytes());
    check_result(&with_valid_checksum(&record), &expect!["Damaged"]);
    record[45..49].copy_from_slice(&1_u32.to_be_bytes());
    check_result(&with_valid_checksum(&record), &expect!["Damaged"]);
}

#[test]
fn an_unknown_kind_is_kept() {
    let fields = HeaderFields {
        seq: 2,
        prev: genesis().id(),
        stream: StreamId::CONTROL,
        kind: EnvelopeKind::Other(77),
        nonce: [4; 24],
    };
    let sent = seal_envelope(&ann(), Some(workspace()), &fields, &key(), b"?").unwrap();
    let received = SealedEnvelope::parse(sent.record()).unwrap().verify(workspace()).unwrap();
    assert_eq!(received.header().kind, EnvelopeKind::Other(77));
    for byte in 0..=u8::MAX {
        assert_eq!(EnvelopeKind::from_byte(byte).to_byte(), byte);
    }
}

#[test]
fn a_signature_by_another_device_is_refused() {
    let eve = Signer::from_secret(&[6; 32]);
    let forged = with_valid_signature(&eve, lane_envelope(b"level 3").record());
    check_result(&forged, &expect!["BadSignature"]);
}

#[test]
fn a_weak_public_key_is_rejected() {
    // With the neutral point as key, a lax check takes one signature for every message.
    let mut neutral = [0; 32];
    neutral[0] = 1;
    let mut record = lane_envelope(b"level 3").record().to_vec();
    record[13..45].copy_from_slice(&neutral);
    let at = record.len() - 64;
    record[at..].copy_from_slice(&[neutral, [0; 32]].concat());
    check_result(&with_valid_checksum(&record), &expect!["BadSignature"]);
}

#[test]
fn padding_other_than_the_defined_one_is_rejected() {
    let head = bytes::write_header(lane_envelope(b"").header());
    let sealed_with = |padded: Vec<u8>| {
        let mut ciphertext = padded;
        assert!(key().encrypt(&[4; 24], &head, &mut ciphertext));
        with_valid_signature(&ann(), &framed(&[head.as_slice(), &ciphertext, &[0; 64]].concat()))
    };
    let padded = |payload: &[u8], len: usize| {
        let mut padded = [payload, &[0x80]].concat();
        padded.resize(len, 0);
        padded
    };
    check_result(&sealed_with(padded(b"level 3", 256)), &expect!["opened 7 bytes"]);
    let wrong = [padded(b"level 3", 512), vec![0; 256], vec![1; 256], padded(b"level 3", 256 * 9)];
    for padded in wrong {
        check_result(&sealed_with(padded), &expect!["DecryptionFailed"]);
    }
    check_result(&sealed_with(padded(b"level 3", 255)), &expect!["Damaged"]);
}

#[test]
fn the_longest_payload_fits_and_one_byte_more_does_not() {
    let longest = lane_envelope(&vec![0; MAX_PAYLOAD]);
    assert_eq!(longest.record().len(), MAX_RECORD);
    let received = SealedEnvelope::parse(longest.record()).unwrap().verify(workspace()).unwrap();
    assert_eq!(received.open_payload(&key()).unwrap().len(), MAX_PAYLOAD);
    assert_eq!(lane_envelope(b"").record().len(), MIN_RECORD);

    let fields = HeaderFields {
        seq: 2,
        prev: genesis().id(),
        stream: StreamId::CONTROL,
        kind: EnvelopeKind::Pack,
        nonce: [4; 24],
    };
    let more = seal_envelope(&ann(), Some(workspace()), &fields, &key(), &vec![0; MAX_PAYLOAD + 1]);
    assert_eq!(more, Err(EnvelopeFlaw::TooLarge(MAX_PAYLOAD + 1)));
    let huge = [u32::MAX.to_be_bytes().as_slice(), &[0; 600]].concat();
    assert_eq!(SealedEnvelope::parse(&huge), Err(EnvelopeFlaw::Damaged));
}

#[test]
fn a_workspace_begins_with_a_control_envelope_only() {
    for (seq, kind) in [(2, EnvelopeKind::Control), (1, EnvelopeKind::Lane)] {
        let prev = if seq == 1 { NO_PREV } else { genesis().id() };
        let fields = HeaderFields { seq, prev, stream: StreamId::CONTROL, kind, nonce: [3; 24] };
        let sealed = seal_envelope(&ann(), None, &fields, &key(), b"").unwrap();
        assert!(
            SealedEnvelope::parse(sealed.record()).unwrap().verify(sealed.workspace()).is_err()
        );
    }
}

#[test]
fn nothing_secret_is_printed() {
    let printed = format!("{:?} {:?} {:?}", key(), ann(), lane_envelope(b"level 3"));
    expect![
        "ContentKey(7a861bad…) Signer(ea4a6c63) VerifiedEnvelope { sealed: Sealed(Lane 2 of DeviceId(ea4a6c63)), id: EnvelopeId(d209052a), workspace: WorkspaceId(ab80b495) }"
    ]
    .assert_eq(&printed);
    assert!(!format!("{:?}", LocalKey::from_bytes([9; 32])).contains('9'));
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 300, ..ProptestConfig::default() })]

    #[test]
    fn every_payload_round_trips(payload in prop::collection::vec(any::<u8>(), 0..1500)) {
        let sent = lane_envelope(&payload);
        prop_assert_eq!(sent.record().len() % 256, MIN_RECORD % 256);
        let received = SealedEnvelope::parse(sent.record()).unwrap().verify(workspace()).unwrap();
        prop_assert_eq!(received.open_payload(&key()).unwrap(), payload);
    }
}

/// A generator of bytes that is the same on every run.
struct TestRng(blake3::OutputReader);

impl TestRng {
    fn new(name: &str) -> Self {
        Self(blake3::Hasher::new().update(name.as_bytes()).finalize_xof())
    }

    fn below(&mut self, end: usize) -> usize {
        let mut bytes = [0; 4];
        self.0.fill(&mut bytes);
        usize::try_from(u32::from_be_bytes(bytes)).unwrap() % end.max(1)
    }

    fn bytes(&mut self, len: usize) -> Vec<u8> {
        let mut bytes = vec![0; len];
        self.0.fill(&mut bytes);
        bytes
    }
}

#[test]
fn fifty_thousand_hostile_byte_strings_are_refused() {
    let mut rng = TestRng::new("hostile records");
    let original = lane_envelope(b"level 3").record().to_vec();
    for _ in 0..50_000 {
        let mut record = match rng.below(3) {
            0 => {
                let len = rng.below(700);
                rng.bytes(len)
            }
            _ => original.clone(),
        };
        match rng.below(4) {
            0 => record.truncate(rng.below(record.len())),
            1 => {
                let at = rng.below(record.len());
                let len = rng.below(300);
                let new = rng.bytes(len);
                record.splice(at..at, new);
            }
            _ => {}
        }
        for _ in 0..rng.below(4) {
            let at = rng.below(record.len());
            if let Some(byte) = record.get_mut(at) {
                *byte = rng.bytes(1)[0];
            }
        }
        if rng.below(2) == 0 && record.len() > 12 {
            record = with_valid_checksum(&record);
        }
        if record != original {
            assert!(!open_or_error(&record).starts_with("opened"));
        }
    }
}
