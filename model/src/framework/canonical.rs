//! Canonical bytes of a pack, from which its hash is computed.
//!
//! They are JSON with sorted keys, without spaces, and with exact numbers in their shortest form. Lists keep their
//! order.

use std::collections::BTreeMap;

use serde::{Deserialize, Deserializer, Serialize, Serializer, de::Error as _};
use serde_bytes::ByteBuf;
use serde_json::Value;

use super::{Framework, Pack};
use crate::ids::FrameworkHash;

const CONTEXT: &str = "muster framework v1";

/// Returns the canonical bytes of `pack`.
pub(super) fn canonical_bytes(pack: &Pack) -> Vec<u8> {
    // All keys of a pack are text, so this can't fail.
    let value = serde_json::to_value(pack).unwrap_or_default();
    let mut out = String::new();
    write_value(&value, &mut out);
    out.into_bytes()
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
        let pack = serde_json::from_slice(&canonical).map_err(D::Error::custom)?;
        Ok(Self::with_canonical_bytes(&canonical, pack))
    }
}

fn write_value(value: &Value, out: &mut String) {
    match value {
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => {
            out.push_str(&value.to_string());
        }
        Value::Array(items) => {
            out.push('[');
            for (index, item) in items.iter().enumerate() {
                if index > 0 {
                    out.push(',');
                }
                write_value(item, out);
            }
            out.push(']');
        }
        Value::Object(entries) => {
            // Sorted here, because the order of `serde_json::Map` depends on a Cargo feature.
            let sorted: BTreeMap<&String, &Value> = entries.iter().collect();
            out.push('{');
            for (index, (key, item)) in sorted.into_iter().enumerate() {
                if index > 0 {
                    out.push(',');
                }
                out.push_str(&Value::String(key.clone()).to_string());
                out.push(':');
                write_value(item, out);
            }
            out.push('}');
        }
    }
}
