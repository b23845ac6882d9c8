//! Fuzz target: the content of an opened control envelope, of one that distributes keys, and of one
//! with free text.

#![no_main]

use muster_base::ids::{DeviceId, StreamId};
use muster_model::{content::free_text::Text, control::op::ControlBody};
use muster_sync::format::keys::KeysPayload;

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    let _body = ControlBody::decode(bytes);
    let _keys = KeysPayload::parse(bytes);
    let _text = Text::decode(StreamId::from_bytes([6; 16]), DeviceId::from_bytes([1; 32]), bytes);
});
