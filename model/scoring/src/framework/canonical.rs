//! Canonical bytes of a pack, from which its hash is computed.
//!
//! They are JSON with sorted keys, without spaces, and with exact numbers in their shortest form.
//! Lists keep their order.

use muster_base::{
    encoding::{to_json, to_json_value},
    ids::FrameworkHash,
};

use super::Pack;

const CONTEXT: &str = "muster framework v1";

/// Returns the canonical bytes of `pack`.
pub(super) fn canonical_bytes(pack: &Pack) -> Vec<u8> {
    let mut value = to_json_value(pack);
    // The order of `serde_json::Map` depends on a Cargo feature.
    value.sort_all_objects();
    to_json(&value).into_bytes()
}

/// Returns the hash of a pack whose canonical form is `bytes`.
pub fn hash(bytes: &[u8]) -> FrameworkHash {
    FrameworkHash::from_bytes(blake3::derive_key(CONTEXT, bytes))
}
