//! Canonical bytes of a pack, from which its hash is computed.
//!
//! They are JSON with sorted keys, without spaces, and with exact numbers in their shortest form. Lists keep their
//! order.

use serde::{Deserialize, Deserializer, Serialize, Serializer, de::Error as _};
use serde_bytes::ByteBuf;

use super::{Framework, Pack, received::without_unknown_fields};
use crate::ids::FrameworkHash;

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

impl Serialize for Framework {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        to.serialize_bytes(&self.canonical)
    }
}

/// Reads a framework that this program wrote. It was checked before, and is not checked again.
impl<'de> Deserialize<'de> for Framework {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        let canonical = ByteBuf::deserialize(from)?;
        read_canonical(&canonical).map_err(D::Error::custom)
    }
}

/// Reads canonical bytes without checking the pack. It isn't generic, so it is compiled once, in this package.
fn read_canonical(bytes: &[u8]) -> serde_json::Result<Framework> {
    let pack = serde_json::from_slice(bytes)
        .or_else(|_| serde_json::from_slice(&without_unknown_fields(bytes)?))?;
    Ok(Framework::with_canonical_bytes(bytes, pack))
}
