//! Tests of the message encoding, also with hostile bytes.

use expect_test::{Expect, expect};
use proptest::prelude::*;

use super::*;
use crate::transport::engine::seeded_rng::SeededRng;

fn state() -> ReplicaState {
    ReplicaState { root: RootDigest([0xaa; 32]), by_receiver: Some(5) }
}

fn id(byte: u8) -> EnvelopeId {
    EnvelopeId::from_bytes([byte; 32])
}

fn examples() -> Vec<SyncMessage> {
    let group_summary = GroupSummary { prefix: DevicePrefix([1; 8]), digest: Digest([2; 12]) };
    let group = BucketGroup {
        prefix: DevicePrefix([3; 8]),
        digests: vec![(0, Digest([4; 12])), (200, Digest([5; 12]))],
    };
    vec![
        SyncMessage::Hello { device: DevicePrefix([9; 8]), state: state() },
        SyncMessage::Summary(vec![group_summary]),
        SyncMessage::Buckets { groups: vec![group], part: MessagePart::Last },
        SyncMessage::Have { control: vec![id(6)], rest: vec![id(7)], part: MessagePart::More },
        SyncMessage::Want(vec![id(8)]),
        SyncMessage::Data { records: vec![b"one".to_vec(), Vec::new()], part: MessagePart::Last },
        SyncMessage::Push { records: vec![b"two".to_vec()], state: state() },
        SyncMessage::Ack { bytes: 1 << 40, state: state() },
        SyncMessage::Done(state()),
        SyncMessage::Gossip(b"looking at question 3".to_vec()),
    ]
}

fn file_messages() -> Vec<SyncMessage> {
    let id = FileId::from_bytes([7; 32]);
    let file = [
        FileMessage::Available(vec![id]),
        FileMessage::RequestHashes(id),
        FileMessage::Hashes { id, len: 70_000, hashes: vec![[1; 32], [2; 32]] },
        FileMessage::RequestPiece { id, piece: 300 },
        FileMessage::Piece { id, piece: 1, bytes: b"piece".to_vec() },
    ];
    file.into_iter().map(SyncMessage::File).collect()
}

#[test]
fn the_encoding_of_file_messages_is_stable_and_round_trips() {
    let mut lines = Vec::new();
    for message in file_messages() {
        let bytes = message.encode();
        assert_eq!(SyncMessage::decode(&bytes).as_ref(), Ok(&message));
        let longer = [bytes.as_slice(), &[0]].concat();
        assert_eq!(SyncMessage::decode(&longer), Err(WireError::Malformed), "{message:?}");
        for end in 0..bytes.len() {
            assert!(SyncMessage::decode(&bytes[..end]).is_err(), "{message:?} cut at {end}");
        }
        lines.push(data_encoding::HEXLOWER.encode(&bytes));
    }
    expect![[r"
        0a0001200707070707070707070707070707070707070707070707070707070707070707
        0a01200707070707070707070707070707070707070707070707070707070707070707
        0a02200707070707070707070707070707070707070707070707070707070707070707f0a2040201010101010101010101010101010101010101010101010101010101010101010202020202020202020202020202020202020202020202020202020202020202
        0a03200707070707070707070707070707070707070707070707070707070707070707ac02
        0a0420070707070707070707070707070707070707070707070707070707070707070701057069656365
    "]].assert_eq(&(lines.join("\n") + "\n"));
}

fn check_frame(message: &SyncMessage, expected: &Expect) {
    expected.assert_eq(&data_encoding::HEXLOWER.encode(&message.frame()));
}

#[test]
fn the_bytes_of_messages_stay_as_they_are() {
    let [hello, summary, buckets, have, want, data, push, ack, done, gossip] =
        examples().try_into().unwrap();
    check_frame(
        &hello,
        &expect![
            "2b000000000909090909090909aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa0105"
        ],
    );
    check_frame(&summary, &expect!["1600000001010101010101010101020202020202020202020202"]);
    check_frame(
        &buckets,
        &expect![
            "27000000020103030303030303030200040404040404040404040404c80105050505050505050505050501"
        ],
    );
    check_frame(
        &have,
        &expect![
            "4600000003012006060606060606060606060606060606060606060606060606060606060606060120070707070707070707070707070707070707070707070707070707070707070700"
        ],
    );
    check_frame(
        &want,
        &expect!["230000000401200808080808080808080808080808080808080808080808080808080808080808"],
    );
    check_frame(&data, &expect!["080000000502036f6e650001"]);
    check_frame(
        &push,
        &expect![
            "2800000006010374776faaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa0105"
        ],
    );
    check_frame(
        &ack,
        &expect![
            "2900000007808080808020aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa0105"
        ],
    );
    check_frame(
        &done,
        &expect!["2300000008aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa0105"],
    );
    check_frame(&gossip, &expect!["1700000009156c6f6f6b696e67206174207175657374696f6e2033"]);
}

#[test]
fn messages_round_trip_and_truncated_ones_are_rejected() {
    for message in examples() {
        let bytes = message.encode();
        assert_eq!(SyncMessage::decode(&bytes), Ok(message.clone()));
        for end in 0..bytes.len() {
            assert!(SyncMessage::decode(&bytes[..end]).is_err(), "{message:?} cut at {end}");
        }
        let longer = [bytes.as_slice(), &[0]].concat();
        assert_eq!(SyncMessage::decode(&longer), Err(WireError::Malformed), "{message:?}");
    }
}

#[test]
fn the_numbers_of_disconnect_reasons_are_stable() {
    let reasons = [
        DisconnectReason::Leaving,
        DisconnectReason::Stranger,
        DisconnectReason::Removed,
        DisconnectReason::OtherVersion,
        DisconnectReason::Flood,
        DisconnectReason::Forged,
        DisconnectReason::Silent,
        DisconnectReason::Quota,
        DisconnectReason::Full,
        DisconnectReason::Garbled,
        DisconnectReason::Disk,
        DisconnectReason::Replaced,
        DisconnectReason::Slow,
        DisconnectReason::NotNow,
        DisconnectReason::Crowd,
        DisconnectReason::Outdated,
    ];
    for (code, reason) in (0_u32..).zip(reasons) {
        assert_eq!(reason.to_code(), code);
        assert_eq!(DisconnectReason::from_code(code.into()), reason);
    }
    for unknown in [16, 200, u64::MAX] {
        assert_eq!(DisconnectReason::from_code(unknown), DisconnectReason::Leaving);
    }
}

#[test]
fn excessive_lengths_are_rejected() {
    // Lists of 4 billion ids and of 4 billion records, and a frame without end.
    for tag in [4, 5] {
        let oversized = [tag, 0xff, 0xff, 0xff, 0xff, 0x0f, 1, 2, 3];
        assert_eq!(SyncMessage::decode(&oversized), Err(WireError::Malformed));
    }
    assert_eq!(SyncMessage::decode(&vec![0; MAX_FRAME + 1]), Err(WireError::Long));
    assert_eq!(frame_length([0xff; 4]), Err(WireError::Long));
}

#[test]
fn the_largest_messages_fit_a_frame() {
    for message in [
        SyncMessage::Have {
            control: vec![id(6)],
            rest: vec![id(7); MAX_IDS - 1],
            part: MessagePart::More,
        },
        SyncMessage::Want(vec![id(8); MAX_IDS]),
        SyncMessage::Data { records: vec![vec![7; MAX_RECORD]], part: MessagePart::Last },
        SyncMessage::Push { records: vec![vec![7; MAX_RECORD]], state: state() },
    ] {
        let bytes = message.encode();
        assert!(bytes.len() <= MAX_FRAME, "{}", bytes.len());
        assert_eq!(SyncMessage::decode(&bytes), Ok(message));
    }
}

/// Returns how many bytes of memory a message holds, about.
fn memory_size(message: &SyncMessage) -> usize {
    let records =
        |records: &[Vec<u8>]| records.iter().map(|it| it.len() + size_of::<Vec<u8>>()).sum();
    match message {
        SyncMessage::Hello { .. }
        | SyncMessage::Ack { .. }
        | SyncMessage::Done(_)
        | SyncMessage::File(FileMessage::RequestHashes(_) | FileMessage::RequestPiece { .. }) => 0,
        SyncMessage::Summary(groups) => groups.len() * size_of::<GroupSummary>(),
        SyncMessage::Buckets { groups, .. } => {
            groups.iter().map(|it| size_of::<BucketGroup>() + it.digests.len() * 16).sum()
        }
        SyncMessage::Have { control, rest, .. } => (control.len() + rest.len()) * 32,
        SyncMessage::Want(ids) => ids.len() * 32,
        SyncMessage::Data { records: it, .. } | SyncMessage::Push { records: it, .. } => {
            records(it)
        }
        SyncMessage::Gossip(gossip) => gossip.len(),
        SyncMessage::File(FileMessage::Available(ids)) => ids.len() * 32,
        SyncMessage::File(FileMessage::Hashes { hashes, .. }) => hashes.len() * 32,
        SyncMessage::Receipt(bytes) | SyncMessage::File(FileMessage::Piece { bytes, .. }) => {
            bytes.len()
        }
    }
}

#[test]
fn hostile_strings_cause_no_panic_and_no_large_allocation() {
    let mut rng = SeededRng::new(20_261_121);
    let mut read = 0;
    for _ in 0..50_000 {
        let tag = u8::try_from(rng.number_below(12)).unwrap();
        // Mostly small numbers, which are plausible lengths.
        let mut byte = |_| match rng.number_below(4) {
            0 => u8::try_from(rng.number_below(256)).unwrap(),
            _ => u8::try_from(rng.number_below(4)).unwrap(),
        };
        let length = usize::from(byte(0));
        let bytes: Vec<u8> = std::iter::once(tag).chain((0..length).map(&mut byte)).collect();
        if let Ok(message) = SyncMessage::decode(&bytes) {
            assert!(memory_size(&message) <= bytes.len() * 32, "{bytes:?}");
            assert_eq!(SyncMessage::decode(&message.encode()), Ok(message));
            read += 1;
        }
    }
    assert!(read > 100, "only {read} strings were valid messages");
}

proptest! {
    #[test]
    fn a_message_with_a_flipped_bit_is_rejected_or_differs(
        example_index in 0..10_usize, at in any::<prop::sample::Index>(), bit in 0..8_u8,
    ) {
        let message = &examples()[example_index];
        let mut bytes = message.encode();
        let at = at.index(bytes.len());
        bytes[at] ^= 1 << bit;
        if let Ok(other) = SyncMessage::decode(&bytes) {
            prop_assert_ne!(&other, message);
        }
    }
}
