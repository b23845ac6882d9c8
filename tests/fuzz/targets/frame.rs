//! Fuzz target: messages of a peer, one by one and in a session.

#![no_main]

use std::time::Duration;

use muster_base::ids::DeviceId;
use muster_sync::{
    format::index::EnvelopeIndex,
    transport::engine::{
        session::{SessionInput, SyncSession},
        wire::SyncMessage,
    },
};

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    let mut session = SyncSession::new(&DeviceId::from_bytes([1; 32]), 1, Duration::ZERO);
    let index = EnvelopeIndex::default();
    // The input is split into frames, each preceded by its length in two bytes.
    let mut rest = bytes;
    while let Some((head, tail)) = rest.split_first_chunk::<2>() {
        let length = usize::from(u16::from_be_bytes(*head)).min(tail.len());
        let (frame, tail) = tail.split_at(length);
        rest = tail;
        let input = match SyncMessage::decode(frame) {
            Ok(message) => {
                assert_eq!(SyncMessage::decode(&message.encode()), Ok(message.clone()));
                SessionInput::Message(message)
            }
            Err(err) => SessionInput::Garbled(err),
        };
        let _actions = session.handle(&index, Duration::ZERO, input);
    }
});
