//! Malformed input: every parser refuses it without a panic and with limited output.
//!
//! Half of the inputs are altered copies of valid ones. For most of them the checksum is corrected,
//! so that the steps after it are tested too.

use muster_base::{
    ids::{DeviceId, EnvelopeId, NodeId, ReviewId, StreamId, WorkspaceId},
    time::Timestamp,
};
use muster_core::text::advice;
use muster_formats::answers::sheet;
use muster_model::{
    content::agreement::Agreement,
    control::op::{ControlBody, WrappedKey},
    document::{DocumentEdit, DocumentKind, Dossier, DossierEdit, Lane, SharedDocument},
};
use muster_scoring::{
    answer::{Answer, AnswerValue, judgement::Decision},
    framework::Framework,
};
use muster_sync::{
    format::{
        address::DeviceAddress,
        bundle::{self, BundleCover, BundleKeys, BundleLock},
        envelope::{self, EnvelopeKind, HeaderFields, MAX_RECORD, NO_PREV, SealedEnvelope},
        index::{DevicePrefix, Digest, EnvelopeIndex, GroupSummary, IndexEntry},
        join_request::JoinRequest,
        keys::{ContentKey, KeysPayload, identity::Identity, wrap_key},
        receipt::Holdings,
        ticket::Ticket,
    },
    replica::JoinAnswer,
    transport::engine::wire::{MessagePart, ReplicaState, SyncMessage},
};
use muster_world::rng::SeededRng;

/// Number of inputs for each parser.
const CASES: usize = 50_000;

/// Calls `accepts` with [`CASES`] inputs: altered copies of `valid`, most of them with a checksum
/// corrected by `fix_checksum`, and random bytes. Each valid input has to be accepted. Returns the
/// number of other inputs that were accepted.
fn try_malformed(
    seed: u64,
    valid: &[Vec<u8>],
    fix_checksum: impl Fn(Vec<u8>) -> Vec<u8>,
    mut accepts: impl FnMut(&[u8]) -> bool,
) -> usize {
    for it in valid {
        assert!(accepts(it), "valid input is accepted");
        assert!(accepts(&fix_checksum(it.clone())), "the checksum of valid input is correct");
    }
    let mut rng = SeededRng::new(seed);
    let mut accepted = 0;
    for _ in 0..CASES {
        let len = rng.below(300);
        let bytes = match rng.below(8) {
            0 => rng.bytes(len),
            1 => fix_checksum(rng.bytes(len)),
            2 => rng.corrupt(rng.clone().one_of(valid).unwrap()),
            _ => {
                let it = rng.one_of(valid).unwrap().clone();
                fix_checksum(rng.corrupt(&it))
            }
        };
        accepted += usize::from(accepts(&bytes));
    }
    accepted
}

/// Checks that output about `bytes` is at most a fixed multiple of their length.
fn check_size(bytes: &[u8], output: &str) {
    let limit = 64 * bytes.len() + 4_096;
    assert!(output.len() <= limit, "{} bytes became {}", bytes.len(), output.len());
}

/// Value of `fix_checksum` for formats without a checksum.
fn unchanged(bytes: Vec<u8>) -> Vec<u8> {
    bytes
}

fn address(port: u16) -> DeviceAddress {
    DeviceAddress { endpoint: [3; 32], sockets: vec![([127, 0, 0, 1], port).into()], relay: None }
}

fn tickets() -> Vec<Vec<u8>> {
    let workspace = WorkspaceId::from_bytes([7; 32]);
    let hosts = [vec![], vec![address(1)], vec![address(2), address(3)]];
    let ticket_with = |hosts| Ticket { hosts, ..Ticket::new(workspace, [9; 16]) };
    hosts.into_iter().map(|it| ticket_with(it).to_string().into_bytes()).collect()
}

#[test]
fn malformed_tickets_are_refused() {
    let base32 = data_encoding::BASE32_NOPAD;
    // The text encodes bytes with a checksum: the bytes are altered, and the checksum is corrected.
    let decode_bytes = |text: &[u8]| base32.decode(&text[7..].to_ascii_uppercase()).unwrap();
    let valid: Vec<Vec<u8>> = tickets().iter().map(|it| decode_bytes(it)).collect();
    let to_text = |bytes: &[u8]| format!("muster3{}", base32.encode(bytes)).to_ascii_lowercase();
    let fix_checksum = |mut bytes: Vec<u8>| {
        bytes.truncate(bytes.len().saturating_sub(4));
        let check = blake3::hash(&bytes);
        bytes.extend_from_slice(&check.as_bytes()[..4]);
        bytes
    };
    let accepted =
        try_malformed(1, &valid, fix_checksum, |bytes| match to_text(bytes).parse::<Ticket>() {
            Ok(ticket) => {
                assert!(ticket.hosts.len() <= Ticket::MAX_HOSTS);
                assert!(ticket.hosts.iter().all(|it| it.sockets.len() <= Ticket::MAX_SOCKETS));
                assert_eq!(ticket.to_string(), to_text(bytes), "each ticket has one text");
                true
            }
            Err(err) => {
                check_size(&[], &advice::on_ticket(err).headline);
                false
            }
        });
    assert!(accepted > 1_000, "some altered tickets are accepted: {accepted}");
    // Now the text itself is altered.
    try_malformed(2, &tickets(), unchanged, |bytes| {
        String::from_utf8_lossy(bytes).parse::<Ticket>().is_ok() && str::from_utf8(bytes).is_ok()
    });
    let addresses = [address(7300).to_string().into_bytes()];
    try_malformed(3, &addresses, unchanged, |bytes| {
        String::from_utf8_lossy(bytes).parse::<DeviceAddress>().is_ok()
    });
}

/// Returns a message of each kind.
fn messages() -> Vec<Vec<u8>> {
    let id = EnvelopeId::from_bytes([8; 32]);
    let prefix = DevicePrefix([1; 8]);
    let state = ReplicaState { by_receiver: Some(7), ..ReplicaState::default() };
    let records = vec![vec![5; 40], vec![6; 3]];
    let group = |prefix| GroupSummary { prefix, digest: Digest([4; 12]) };
    let all = [
        SyncMessage::Hello { device: prefix, state },
        SyncMessage::Summary(vec![group(prefix), group(DevicePrefix([2; 8]))]),
        SyncMessage::Buckets { groups: Vec::new(), part: MessagePart::Last },
        SyncMessage::Have { control: vec![id], rest: vec![id, id], part: MessagePart::More },
        SyncMessage::Want(vec![id; 3]),
        SyncMessage::Data { records: records.clone(), part: MessagePart::Last },
        SyncMessage::Push { records, state },
        SyncMessage::Ack { bytes: 77, state },
        SyncMessage::Done(state),
        SyncMessage::Gossip(vec![1, 2, 3]),
    ];
    all.iter().map(SyncMessage::encode).collect()
}

#[test]
fn malformed_messages_of_peers_are_refused() {
    let accepted =
        try_malformed(4, &messages(), unchanged, |bytes| match SyncMessage::decode(bytes) {
            Ok(message) => {
                assert!(message.encode().len() <= bytes.len() + 16, "{message:?}");
                assert_eq!(SyncMessage::decode(&message.encode()).as_ref(), Ok(&message));
                check_size(bytes, &format!("{message:?}"));
                true
            }
            Err(_) => false,
        });
    assert!(accepted > 1_000, "some altered messages are accepted: {accepted}");
}

#[test]
fn malformed_requests_to_join_are_refused() {
    let card = Identity::from_seed([4; 32]).device_card("pad");
    let ticket: Ticket = String::from_utf8(tickets().remove(0)).unwrap().parse().unwrap();
    let identity = Identity::from_seed([4; 32]);
    let request = JoinRequest::to_join(&ticket, card, "Ben", identity.signer());
    try_malformed(5, &[request.to_bytes()], unchanged, |bytes| {
        let request = JoinRequest::parse(bytes);
        check_size(bytes, &format!("{request:?}"));
        request.is_some()
    });
    let answers = [
        JoinAnswer::Admitted { genesis: vec![1; 80] },
        JoinAnswer::Waiting { keeper: Some("Ana".to_owned()) },
        JoinAnswer::History(vec![vec![2; 80]]),
        JoinAnswer::Refused("no".to_owned()),
    ];
    let answers: Vec<Vec<u8>> = answers.iter().map(JoinAnswer::to_bytes).collect();
    try_malformed(6, &answers, unchanged, |bytes| {
        let answer = JoinAnswer::parse(bytes);
        check_size(bytes, &format!("{answer:?}"));
        answer.is_some()
    });
}

fn record(payload: &[u8], kind: EnvelopeKind) -> Vec<u8> {
    let signer = Identity::from_seed([5; 32]);
    let fields = HeaderFields {
        seq: 1,
        prev: NO_PREV,
        stream: StreamId::from_bytes([6; 16]),
        kind,
        nonce: [7; 24],
    };
    let key = ContentKey::from_bytes([8; 32]);
    let workspace = Some(WorkspaceId::from_bytes([7; 32]));
    let sealed = envelope::seal_envelope(signer.signer(), workspace, &fields, &key, payload);
    sealed.unwrap().record().to_vec()
}

#[test]
fn malformed_envelopes_are_refused() {
    let valid = [record(b"short", EnvelopeKind::Lane), record(&[1; 700], EnvelopeKind::Other(99))];
    let fix_checksum = |mut bytes: Vec<u8>| {
        if bytes.len() > 12 {
            let len = u32::try_from(bytes.len() - 12).unwrap();
            bytes[..4].copy_from_slice(&len.to_be_bytes());
            let check = blake3::hash(&bytes[12..]);
            bytes[4..12].copy_from_slice(&check.as_bytes()[..8]);
        }
        bytes
    };
    let workspace = WorkspaceId::from_bytes([7; 32]);
    let mut parsed = 0;
    let accepted =
        try_malformed(7, &valid, fix_checksum, |bytes| match SealedEnvelope::parse(bytes) {
            Ok(sealed) => {
                assert_eq!(sealed.record(), bytes, "the record is kept as it was received");
                assert!(bytes.len() <= MAX_RECORD);
                parsed += 1;
                // Verifying signatures is slow, so only one in eight is verified. The first
                // envelope is valid. For altered ones, it is enough that there is no panic.
                if parsed % 8 == 1 {
                    let is_signed = sealed.verify(workspace).is_ok();
                    assert!(is_signed || parsed > 1, "the signature of valid input is correct");
                }
                true
            }
            Err(err) => {
                check_size(&[], &format!("{err:?}"));
                false
            }
        });
    assert!(parsed > 1_000, "some altered envelopes pass the checksum: {parsed} of {accepted}");
    let mut forged = valid[0].clone();
    forged[20] ^= 1;
    let verified = SealedEnvelope::parse(&fix_checksum(forged)).unwrap().verify(workspace);
    assert!(verified.is_err(), "the signature is wrong");
}

#[test]
fn malformed_content_in_valid_envelopes_is_refused() {
    let identity = Identity::from_seed([4; 32]);
    let op = muster_model::control::op::ControlOp::Genesis {
        workspace: "Harbour".to_owned(),
        member: "Ana".to_owned(),
        card: identity.device_card("pad"),
        recovery: identity.device_card(""),
        nonce: [9; 16],
    };
    let body = ControlBody { parents: vec![EnvelopeId::from_bytes([1; 32])], at: Timestamp(1), op };
    let valid = [postcard::to_vec(&body).unwrap()];
    try_malformed(8, &valid, unchanged, |bytes| {
        let body = postcard::from_bytes::<ControlBody>(bytes);
        check_size(bytes, &format!("{body:?}"));
        body.is_ok()
    });
    let key = ContentKey::from_bytes([8; 32]);
    let card = identity.device_card("pad");
    let sealed = wrap_key(&key, &card.recipient).unwrap();
    let wraps = vec![(key.id(), WrappedKey { device: card.device, sealed })];
    let keys = KeysPayload { wraps, links: Vec::new() };
    try_malformed(9, &[keys.encode()], unchanged, |bytes| {
        let keys = KeysPayload::parse(bytes);
        check_size(bytes, &format!("{keys:?}"));
        keys.is_ok()
    });
}

const STREAM: StreamId = StreamId::from_bytes([6; 16]);

const DEVICE: DeviceId = DeviceId::from_bytes([1; 32]);

fn decode_edit(bytes: &[u8]) -> Option<DocumentEdit> {
    DocumentEdit::decode(STREAM, DEVICE, bytes).ok()
}

fn node_id(id: &str) -> NodeId {
    id.parse().unwrap()
}

#[test]
fn malformed_changes_to_lanes_are_refused() {
    let prepare_answer = |lane: &SharedDocument, question: &str, note: &str| {
        let answer = Answer {
            note: note.to_owned(),
            ..Answer::new(AnswerValue::Option("two".parse().unwrap()))
        };
        Lane(lane).prepare_edit(Timestamp(1), &[(node_id(question), Some(answer))]).unwrap()
    };
    let mut original = SharedDocument::new(DocumentKind::Lane);
    let first = prepare_answer(&original, "gov", "why");
    original.apply_edits([&decode_edit(&first).unwrap()]);
    let valid =
        [first, prepare_answer(&original, "gov", "another"), prepare_answer(&original, "it", "")];
    let accepted = try_malformed(10, &valid, unchanged, |bytes| {
        let mut lane = original.clone();
        let Some(hostile) = decode_edit(bytes) else { return false };
        if !lane.apply_edits([&hostile]).is_empty() {
            assert_eq!(lane.heads(), original.heads(), "a refused edit changes nothing");
            return false;
        }
        check_size(&[bytes, &[0; 400]].concat(), &format!("{:?}", Lane(&lane).answers()));
        // An accepted lane can be read, saved and changed.
        let later = prepare_answer(&lane, "later", "still here");
        assert!(lane.apply_edits([&decode_edit(&later).unwrap()]).is_empty());
        assert!(Lane(&lane).answers().contains_key(&node_id("later")));
        true
    });
    assert!(accepted > 100, "some altered edits are accepted: {accepted}");
}

#[test]
fn malformed_changes_to_dossiers_are_refused() {
    let review = ReviewId::from_bytes([3; 16]);
    let prepare_agreement = |dossier: &SharedDocument, text: &str| {
        let agreed = Some(Agreement {
            value: None,
            decision: Decision::LeftOpen,
            reason: text.to_owned(),
            dissent: Vec::new(),
            based_on: Vec::new(),
        });
        let edit = DossierEdit::Agree { review, question: node_id("gov"), agreed };
        Dossier(dossier).prepare_edit(DEVICE, Timestamp(1), &[edit]).unwrap()
    };
    let mut original = SharedDocument::new(DocumentKind::Dossier);
    let first = prepare_agreement(&original, "first");
    original.apply_edits([&decode_edit(&first).unwrap()]);
    let valid = [first, prepare_agreement(&original, "second")];
    try_malformed(11, &valid, unchanged, |bytes| {
        let mut dossier = original.clone();
        let Some(hostile) = decode_edit(bytes) else { return false };
        let accepted = dossier.apply_edits([&hostile]).is_empty();
        if accepted {
            let view = Dossier(&dossier).review_page(review, None, &|_| None);
            check_size(&[bytes, &[0; 400]].concat(), &format!("{view:?}"));
        } else {
            assert_eq!(dossier.heads(), original.heads(), "a refused edit changes nothing");
        }
        accepted
    });
}

const PACK: &str = r#"muster_pack: 1
id: tiny
version: "1"
title: {en: Tiny}
languages: [en]
scales:
  s:
    options:
      - {id: "no", label: {en: no}, value: "0.50"}
      - {id: "yes", label: {en: yes}, value: "4/2"}
measures:
  - {id: m, at: root, of: items, op: mean, blank: block, na: exclude}
ladders:
  - id: tier
    at: root
    mode: cumulative
    rungs:
      - {id: low, name: {en: Low}}
      - {id: high, name: {en: High}, require: [{measure: m, min: 1}]}
nodes:
  - id: d
    kind: dimension
    text: {en: Dimension}
    children:
      - id: q
        assessable: true
        scale: s
        text: {en: "Is it so?"}
        anchors: {"no": {en: no}, "yes": {en: yes}}
"#;

#[test]
fn malformed_packs_are_refused() {
    let tiny = Framework::parse(PACK.as_bytes(), "pack.yaml").unwrap();
    let json = tiny.canonical_bytes();
    for (seed, valid, name) in
        [(12, PACK.as_bytes().to_vec(), "pack.yaml"), (13, json, "pack.json")]
    {
        try_malformed(seed, &[valid], unchanged, |bytes| match Framework::parse(bytes, name) {
            Ok(framework) => {
                let canonical = framework.canonical_bytes();
                assert!(canonical.len() <= 16 * bytes.len() + 4_096);
                true
            }
            Err(problems) => {
                assert!(!problems.is_empty(), "a refusal has a reason");
                let length: usize = problems.iter().map(|it| it.to_string().len()).sum();
                assert!(length <= 400 * bytes.len() + 8_192, "{length} bytes of problems");
                false
            }
        });
    }
}

#[test]
fn malformed_sheets_are_refused() {
    let framework = muster_scoring::framework::shipped_frameworks().remove(0);
    let questions = framework.questions();
    let answer = Answer::new(AnswerValue::Option("level2".parse().unwrap()));
    let answers = questions.iter().take(3).map(|it| (it.id.clone(), answer.clone())).collect();
    let sheet =
        sheet::write_answers(&framework, &questions[..4], &answers, sheet::SheetForm::default());
    let semicolons = b"question;level;note\nstaffing.capacity;2;\"so; it is\"\n".to_vec();
    try_malformed(14, &[sheet, semicolons], unchanged, |bytes| {
        match sheet::read_answers(bytes, &framework) {
            Ok(sheet) => {
                assert!(sheet.entries.len() <= questions.len());
                check_size(bytes, &format!("{sheet:?}"));
                true
            }
            Err(problems) => {
                assert!(!problems.is_empty() && problems.len() <= sheet::MAX_PROBLEMS + 1);
                let longest = problems.iter().map(|it| it.to_string().len()).max().unwrap();
                assert!(longest <= 2_048, "a problem is a sentence");
                false
            }
        }
    });
}

#[test]
fn malformed_bundles_and_holdings_are_refused() {
    let workspace = WorkspaceId::from_bytes([7; 32]);
    let identity = Identity::from_seed([4; 32]);
    let card = identity.device_card("pad");
    let lock = BundleLock::Devices(vec![&card.recipient]);
    let records =
        [record(b"short", EnvelopeKind::Lane), record(&[1; 700], EnvelopeKind::Other(99))];
    let content = bundle::BundleContent { records: &records, files: &[], receipt: None };
    let bundle = bundle::pack_bundle(workspace, Timestamp(1), &lock, content, &[]).unwrap();
    let mut tried = 0;
    try_malformed(15, &[bundle], unchanged, |bytes| {
        let has_cover = BundleCover::parse_cover(bytes).is_ok();
        tried += 1;
        // Opening a bundle is slow, so only 3 of every 64 inputs are opened. These include the
        // valid one, which comes first.
        if tried % 64 > 2 {
            return has_cover;
        }
        let keys = BundleKeys { identity: &identity, passphrase: None };
        let opened = bundle::open_bundle(bytes, workspace, keys);
        check_size(
            bytes,
            &opened.as_ref().map_or_else(|it| advice::on_bundle(it).headline, |_| String::new()),
        );
        opened.is_ok()
    });

    let mut index = EnvelopeIndex::default();
    for n in 0..80_u32 {
        let id = EnvelopeId::from_bytes(*blake3::hash(&n.to_be_bytes()).as_bytes());
        let author = DeviceId::from_bytes([u8::try_from(n % 3).unwrap(); 32]);
        index.insert(IndexEntry { id, author, seq: n / 3 + 1, is_control: n % 2 == 0 });
    }
    let valid = [postcard::to_vec(&Holdings::of(&index, [])).unwrap()];
    let accepted = try_malformed(16, &valid, unchanged, |bytes| {
        let Ok(holdings) = postcard::from_bytes::<Holdings>(bytes) else { return false };
        check_size(bytes, &format!("{holdings:?}"));
        assert!(holdings.missing_envelopes(&index).len() <= 80);
        true
    });
    assert!(accepted > 100, "some altered lists are accepted: {accepted}");
}

#[test]
fn malformed_frameworks_in_other_formats_are_refused() {
    let list =
        b"id,question,level 1,level 2\na.1,Is it so?,no,yes\na.2,And this?,no,yes\n".to_vec();
    let tree = br#"{"title": "T", "groups": [{"id": "a", "title": "A", "controls": [{"id": "a-1", "title": "One"}]}]}"#;
    let catalog = br#"{"catalog": {"uuid": "u", "metadata": {"title": "C", "version": "1"},
        "groups": [{"id": "a", "title": "A", "controls": [{"id": "a-1", "title": "One"}]}]}}"#;
    let library = b"urn: urn:x:risk:library:l\nlocale: en\nref_id: l\nname: L\nobjects:\n  framework:\n    \
        urn: urn:x:risk:framework:f\n    ref_id: f\n    name: F\n    requirement_nodes:\n    - urn: urn:x:r:1\n      \
        assessable: true\n      depth: 1\n      ref_id: A\n      name: One\n"
        .to_vec();
    let all = [
        ("f.csv", list),
        ("f.json", tree.to_vec()),
        ("f.json", catalog.to_vec()),
        ("f.yaml", library),
    ];
    for (path, valid) in all {
        let mut rng = SeededRng::new(17);
        let check_import = |bytes: &[u8]| {
            let file = || muster_formats::SourceFile { path, bytes };
            let output = muster_formats::import_framework(
                &file(),
                &muster_formats::ImportOptions::default(),
            );

            match output {
                Ok(imported) => {
                    assert!(imported.counts.nodes <= bytes.len() + 64);
                    assert!(
                        imported.framework.canonical_bytes().len() <= 64 * bytes.len() + 16_384
                    );
                }
                Err(err) => assert!(err.to_string().len() <= 4_096 + 4 * bytes.len()),
            }
        };
        check_import(&valid);
        for _ in 0..2_000 {
            let corrupted = if rng.once_in(10) { rng.bytes(200) } else { rng.corrupt(&valid) };
            check_import(&corrupted);
        }
    }
}
