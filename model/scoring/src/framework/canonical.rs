//! Canonical bytes of a pack, from which its hash is computed.
//!
//! They are JSON with sorted keys, without spaces, and with exact numbers in their shortest form. Lists keep their
//! order.

use muster_base::ids::FrameworkHash;

use super::Pack;

const CONTEXT: &str = "muster framework v1";

/// Returns the canonical bytes of `pack`.
pub(super) fn canonical_bytes(pack: &Pack) -> Vec<u8> {
    // All keys of a pack are text, so this can't fail.
    let mut value = serde_json::to_value(pack).unwrap_or_default();
    // The order of `serde_json::Map` depends on a Cargo feature.
    value.sort_all_objects();
    serde_json::to_vec(&value).unwrap_or_default()
}

/// Returns the hash of a pack whose canonical form is `bytes`.
pub fn hash(bytes: &[u8]) -> FrameworkHash {
    FrameworkHash::from_bytes(blake3::derive_key(CONTEXT, bytes))
}
