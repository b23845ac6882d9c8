//! Tests of operations as bytes: they stay the same, because they are signed, and damaged ones are
//! refused.

use std::fmt::Write as _;

use expect_test::expect;
use proptest::prelude::*;

use super::*;

fn card() -> DeviceCard {
    DeviceCard {
        device: DeviceId::from_bytes([0xd1; 32]),
        recipient: "age1x".to_owned(),
        endpoint: [0xe1; 32],
        name: "pad".to_owned(),
        recorder: None,
    }
}

fn recovery_card() -> DeviceCard {
    DeviceCard { device: DeviceId::from_bytes([0xd2; 32]), name: String::new(), ..card() }
}

fn people_ops() -> Vec<ControlOp> {
    let invite = InviteId::from_bytes([0x11; 32]);
    let name = "Ben".to_owned();
    let proof = vec![1, 2];
    vec![
        ControlOp::Genesis {
            workspace: "Acme".to_owned(),
            member: "Ana".to_owned(),
            card: card(),
            recovery: recovery_card(),
            nonce: [9; 16],
        },
        ControlOp::Invite {
            invite,
            role: Role::Respondent,
            member: Some(MemberId::from_bytes([0x3e; 16])),
            dimensions: vec!["it".parse().unwrap()],
            expires: Timestamp(1_795_245_480_000),
            name: "n".to_owned(),
        },
        ControlOp::RevokeInvite { invite },
        ControlOp::Request { invite, card: card(), name: name.clone(), proof: proof.clone() },
        ControlOp::Admit { invite, card: card(), name, proof },
        ControlOp::Refuse { device: DeviceId::from_bytes([0xd1; 32]) },
    ]
}

fn review_ops() -> Vec<ControlOp> {
    let review = ReviewId::from_bytes([0x4e; 16]);
    let member = MemberId::from_bytes([0x3e; 16]);
    let title = "T".to_owned();
    let heads = vec![EditId::from_bytes([0xc4; 32])];
    let node = || "it".parse::<NodeId>().unwrap();
    vec![
        ControlOp::CreateAssessment {
            framework: FrameworkHash::from_bytes([0xf4; 32]),
            title: title.clone(),
            scope: "S".to_owned(),
        },
        ControlOp::OpenReview {
            assessment: AssessmentId::from_bytes([0xa5; 16]),
            title,
            secrecy: Secrecy::Blind,
            due: Date::new(2026, 12, 1),
            assignments: vec![(member, node())],
            date: Date::new(2026, 6, 1).map(|day| ReviewDate { day, imported: true }),
        },
        ControlOp::Assign { review, member, add: vec![node()], remove: vec![] },
        ControlOp::LaneKey {
            review,
            member,
            key: KeyId::from_bytes([0x6b; 32]),
            open: Some([0x70; 32]),
        },
        ControlOp::Submit { review, heads: heads.clone(), keeps_earlier: true },
        ControlOp::Reveal { review, lanes: vec![RevealedLane { member, key: None, heads }] },
        ControlOp::ChangeKey {
            key: KeyId::from_bytes([0x6b; 32]),
            rights: RightsDigest([0x72; 32]),
            group: Some(GroupKey {
                id: KeyId::from_bytes([0x67; 32]),
                recipient: "age1".to_owned(),
            }),
        },
    ]
}

fn rights_ops() -> Vec<ControlOp> {
    let member = MemberId::from_bytes([0x3e; 16]);
    let heads = vec![EnvelopeId::from_bytes([0x4d; 32])];
    let cutoff = LogCutoff { device: card().device, heads };
    vec![
        ControlOp::SetRole { member, role: Role::Facilitator, cutoffs: vec![cutoff.clone()] },
        ControlOp::Remove { member, cutoffs: vec![cutoff.clone()] },
        ControlOp::Revoke { cutoff: cutoff.clone() },
        ControlOp::Recover { card: card(), owner: member, proof: vec![1, 2] },
        ControlOp::ReplaceRecovery { recovery: recovery_card() },
        ControlOp::ApproveDevice { device: card().device },
        ControlOp::SetSync(SyncSwitch::Direct(DirectRoute::OwnRelay {
            url: "r".to_owned(),
            token: Some("t".to_owned()),
        })),
        ControlOp::SetSync(SyncSwitch::Folder(Some("f".to_owned()))),
    ]
}

fn sign_off_ops() -> Vec<ControlOp> {
    let review = ReviewId::from_bytes([0x4e; 16]);
    let member = MemberId::from_bytes([0x3e; 16]);
    let heads = vec![EditId::from_bytes([0xc4; 32])];
    let state = SignedState {
        lanes: [(member, heads.iter().copied().collect())].into(),
        assignments: [(member, ["it".parse().unwrap()].into())].into(),
        day: Date::new(2026, 12, 1).unwrap(),
        dossier: heads,
        inputs: [0x17; 32],
        result: [0x4f; 32],
        tier: Some("t".parse().unwrap()),
    };
    let finish = EnvelopeId::from_bytes([0x4d; 32]);
    let signature = Endorsement { note: "n".to_owned(), proof: vec![0x5b; 64] };
    vec![
        ControlOp::AskToSign { review, add: vec![member], remove: vec![] },
        ControlOp::Finish {
            review,
            state,
            replaces: vec![finish],
            signature: Some(signature.clone()),
        },
        ControlOp::Sign { review, finish, signature },
    ]
}

fn bodies_of(ops: Vec<ControlOp>) -> Vec<ControlBody> {
    let parents = vec![EnvelopeId::from_bytes([0x0e; 32])];
    let body = |op| ControlBody { parents: parents.clone(), at: Timestamp(1), op };
    ops.into_iter().map(body).collect()
}

fn bodies() -> Vec<ControlBody> {
    bodies_of(people_ops().into_iter().chain(review_ops()).chain(rights_ops()).collect())
}

/// Writes bytes as hexadecimal digits, equal ones in a row as `d1*32`.
fn hex(bytes: &[u8]) -> String {
    let mut out = String::new();
    for run in bytes.chunk_by(|a, b| a == b) {
        match run {
            [it] => write!(out, "{it:02x}").unwrap(),
            [it, ..] => write!(out, "[{it:02x}*{}]", run.len()).unwrap(),
            [] => {}
        }
    }
    out
}

/// Encodes each operation and checks that it is read again.
fn encode_all(bodies: Vec<ControlBody>) -> String {
    let mut text = String::new();
    for body in bodies {
        let bytes = postcard::to_vec(&body).unwrap();
        assert_eq!(ControlBody::decode(&bytes), Ok(body));
        writeln!(text, "{}", hex(&bytes)).unwrap();
    }
    text
}

#[test]
fn the_bytes_of_signatures_stay_the_same() {
    expect![[r"
        0120[0e*32]011210[4e*16]0110[3e*16]00
        0120[0e*32]010c10[4e*16]0110[3e*16]0120[c4*32]0110[3e*16]010269740a323032362d31322d30310120[c4*32][17*32][4f*32][01*2]740120[4d*32][01*2]6e40[5b*64]
        0120[0e*32]011310[4e*16]20[4d*32]016e40[5b*64]
    "]]
    .assert_eq(&encode_all(bodies_of(sign_off_ops())));
}

#[test]
fn the_bytes_of_operations_on_free_text_stay_the_same() {
    let review = ReviewId::from_bytes([0x4e; 16]);
    let member = MemberId::from_bytes([0x3e; 16]);
    let envelopes = vec![EnvelopeId::from_bytes([0x4d; 32])];
    let ops = vec![
        ControlOp::WithdrawFreeText { review, member, envelopes },
        ControlOp::Erase { member },
        ControlOp::EraseNotes { review, envelopes: vec![EnvelopeId::from_bytes([0x4d; 32])] },
    ];
    expect![[r"
        0120[0e*32]011d10[4e*16]10[3e*16]0120[4d*32]
        0120[0e*32]011e10[3e*16]
        0120[0e*32]011410[4e*16]0120[4d*32]
    "]]
    .assert_eq(&encode_all(bodies_of(ops)));
}

#[test]
fn the_bytes_of_decisions_after_a_removal_stay_the_same() {
    let device = DeviceId::from_bytes([0xde; 32]);
    let envelopes = vec![EnvelopeId::from_bytes([0x4d; 32])];
    let ops = vec![
        ControlOp::DecideWork {
            device,
            envelopes: envelopes.clone(),
            decision: WorkDecision::Accept,
        },
        ControlOp::ChooseSide { against: envelopes },
    ];
    expect![[r"
        0120[0e*32]011f20[de*32]0120[4d*32]01
        0120[0e*32]01200120[4d*32]
    "]]
    .assert_eq(&encode_all(bodies_of(ops)));
}

fn correction_ops() -> Vec<ControlOp> {
    let review = ReviewId::from_bytes([0x4e; 16]);
    let member = MemberId::from_bytes([0x3e; 16]);
    vec![
        ControlOp::Rename { of: RenameTarget::Workspace, to: "Acme".to_owned() },
        ControlOp::Rename { of: RenameTarget::Member(member), to: "Ben".to_owned() },
        ControlOp::Rename { of: RenameTarget::Device(card().device), to: "pad".to_owned() },
        ControlOp::Rename {
            of: RenameTarget::Assessment(AssessmentId::from_bytes([0xa5; 16])),
            to: "T".into(),
        },
        ControlOp::Rename {
            of: RenameTarget::Scope(AssessmentId::from_bytes([0xa5; 16])),
            to: String::new(),
        },
        ControlOp::Rename { of: RenameTarget::Review(review), to: "T".to_owned() },
        ControlOp::SetDue { review, due: Date::new(2026, 12, 1) },
        ControlOp::SetDue { review, due: None },
        ControlOp::RemoveReview { review },
        ControlOp::RestoreReview { review },
        ControlOp::DiscardCorrection { review },
        ControlOp::CorrectReview { review, reason: "T".to_owned() },
    ]
}

#[test]
fn the_bytes_of_corrections_stay_the_same() {
    expect![[r"
        0120[0e*32]0115000441636d65
        0120[0e*32]01150110[3e*16]0342656e
        0120[0e*32]01150220[d1*32]03706164
        0120[0e*32]01150310[a5*16]0154
        0120[0e*32]01150410[a5*16]00
        0120[0e*32]01150510[4e*16]0154
        0120[0e*32]011610[4e*16]010a323032362d31322d3031
        0120[0e*32]011610[4e*16]00
        0120[0e*32]011710[4e*16]
        0120[0e*32]011810[4e*16]
        0120[0e*32]012210[4e*16]
        0120[0e*32]012110[4e*16]0154
    "]]
    .assert_eq(&encode_all(bodies_of(correction_ops())));
}

#[test]
fn the_bytes_of_a_delivered_reply_stay_the_same() {
    let review = ReviewId::from_bytes([0x4e; 16]);
    let key = KeyId::from_bytes([0x6b; 32]);
    let claim = ReplyClaim {
        review,
        member: MemberId::from_bytes([0x3e; 16]),
        key,
        heads: vec![EditId::from_bytes([0xed; 32])],
        length: 7,
        at: Timestamp(9),
    };
    let op = ControlOp::DeliverReply {
        invite: InviteId::from_bytes([0x11; 32]),
        card: card(),
        claim,
        proof: vec![1, 2],
    };
    expect![[r"
        0120[0e*32]012320[11*32]20[d1*32]056167653178[e1*32]037061640010[4e*16]10[3e*16]20[6b*32]0120[ed*32]0709020102
    "]]
    .assert_eq(&encode_all(bodies_of(vec![op])));
}

#[test]
fn an_operation_of_a_newer_version_is_decoded_with_its_parents_and_time() {
    let known = bodies_of(sign_off_ops()).pop().unwrap();
    let mut bytes = postcard::to_vec(&(&known.parents, known.at, 1_000_u32)).unwrap();
    bytes.extend([7; 9]);
    assert_eq!(
        ControlBody::decode(&bytes),
        Ok(ControlBody { op: ControlOp::Newer, ..known.clone() })
    );
    let truncated = postcard::to_vec(&(&known.parents, known.at)).unwrap();
    assert_eq!(ControlBody::decode(&truncated), Err(ControlBodyError));
    assert_eq!(ControlBody { op: ControlOp::Newer, ..known }.encode(), Err(ControlBodyError));
}

#[test]
fn the_bytes_of_other_operations_stay_the_same() {
    let text = encode_all(bodies());
    expect![[r"
        0120[0e*32]01000441636d6503416e6120[d1*32]056167653178[e1*32]037061640020[d2*32]056167653178[e1*32][00*2][09*16]
        0120[0e*32][01*2]20[11*32][01*2]10[3e*16]01026974c0b0e0e79f34016e
        0120[0e*32]010220[11*32]
        0120[0e*32]010320[11*32]20[d1*32]056167653178[e1*32]03706164000342656e020102
        0120[0e*32]010420[11*32]20[d1*32]056167653178[e1*32]03706164000342656e020102
        0120[0e*32]010520[d1*32]
        0120[0e*32]010620[f4*32]01540153
        0120[0e*32]010710[a5*16]0154[01*2]0a323032362d31322d30310110[3e*16]026974010a323032362d30362d303101
        0120[0e*32]010810[4e*16]10[3e*16]0102697400
        0120[0e*32]010910[4e*16]10[3e*16]20[6b*32]01[70*32]
        0120[0e*32]010a10[4e*16]0120[c4*32]01
        0120[0e*32]010b10[4e*16]0110[3e*16]000120[c4*32]
        0120[0e*32]010d20[6b*32][72*32]0120[67*32]0461676531
        0120[0e*32]010e10[3e*16]020120[d1*32]0120[4d*32]
        0120[0e*32]010f10[3e*16]0120[d1*32]0120[4d*32]
        0120[0e*32]011020[d1*32]0120[4d*32]
        0120[0e*32]011120[d1*32]056167653178[e1*32]037061640010[3e*16]020102
        0120[0e*32]011920[d2*32]056167653178[e1*32][00*2]
        0120[0e*32]011b20[d1*32]
        0120[0e*32]011c00030172[01*2]74
        0120[0e*32]011c[01*3]66
    "]]
    .assert_eq(&text);
}

proptest! {
    #[test]
    fn damaged_operations_are_read_or_refused(
        which in any::<prop::sample::Index>(),
        at in any::<prop::sample::Index>(),
        byte in any::<u8>(),
        cutoff in any::<prop::sample::Index>(),
    ) {
        let bodies: Vec<ControlBody> = bodies()
            .into_iter()
            .chain(bodies_of(sign_off_ops()))
            .chain(bodies_of(correction_ops()))
            .collect();
        let mut bytes = postcard::to_vec(&bodies[which.index(bodies.len())]).unwrap();
        let len = bytes.len();
        bytes[at.index(len)] = byte;
        bytes.truncate(cutoff.index(len) + 1);
        if let Ok(body) = postcard::from_bytes::<ControlBody>(&bytes) {
            prop_assert_eq!(postcard::from_bytes::<ControlBody>(&postcard::to_vec(&body).unwrap()), Ok(body));
        }
    }
}
