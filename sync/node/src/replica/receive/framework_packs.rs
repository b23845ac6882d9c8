//! Framework packs in envelopes: each is split into compressed parts that fit an envelope, and
//! reassembled by the receiver.

use std::{collections::BTreeMap, sync::Arc};

use muster_base::{encoding::to_postcard, ids::FrameworkHash};
use muster_model::snapshot::warning::PackFlaw;
use muster_scoring::framework::{self, Framework};
use serde::{Deserialize, Serialize};

use crate::format::{
    crypto_provider::CryptoProvider,
    encoding::decode_exact,
    envelope::compression::{compress, decompress},
};

/// Largest part of a pack, in bytes.
const MAX_PART_BYTES: usize = 192 * 1024;
/// Most parts of one pack: 8 MiB together, as much as a pack may have.
const MAX_PARTS: u16 = 43;

/// Content of an envelope: one part of the canonical bytes of a pack.
#[derive(Serialize, Deserialize)]
struct PackPart {
    pack: FrameworkHash,
    number: u16,
    total: u16,
    #[serde(with = "serde_bytes")]
    bytes: Vec<u8>,
}

/// State of a pack after one of its parts has arrived.
pub(in crate::replica) enum ReceivedPack {
    Incomplete,
    Readable(Arc<Framework>),
    /// It has the hash under which it was sent, but this program can't read it.
    Newer(FrameworkHash),
}

/// Packs of which not all parts are here.
#[derive(Debug, Default)]
pub(in crate::replica) struct PackParts {
    /// Parts by their numbers, for each pack and total number of parts.
    parts: BTreeMap<(FrameworkHash, u16), BTreeMap<u16, Vec<u8>>>,
}

impl PackParts {
    /// Adds a part. Returns the framework once all parts are here and valid.
    pub(in crate::replica) fn add_part(
        &mut self,
        crypto: &dyn CryptoProvider,
        payload: &[u8],
    ) -> Result<ReceivedPack, PackFlaw> {
        let content = decompress(payload).ok_or(PackFlaw::Unreadable)?;
        let part: PackPart = decode_exact(&content).ok_or(PackFlaw::Unreadable)?;
        if part.total > MAX_PARTS {
            return Err(PackFlaw::TooLarge);
        }
        let key = (part.pack, part.total);
        let parts = self.parts.entry(key).or_default();
        parts.insert(part.number, part.bytes);
        if parts.len() < usize::from(part.total) {
            return Ok(ReceivedPack::Incomplete);
        }
        let canonical = parts.values().map(Vec::as_slice).collect::<Vec<_>>().concat();
        self.parts.remove(&key);
        match crypto.read_pack(&canonical) {
            Ok(it) if it.hash() == part.pack => Ok(ReceivedPack::Readable(it)),
            _ if framework::canonical::hash(&canonical) == part.pack => {
                Ok(ReceivedPack::Newer(part.pack))
            }
            Ok(_) => Err(PackFlaw::WrongHash),
            Err(problems) => {
                let first = problems.first().map_or_default(ToString::to_string);
                Err(PackFlaw::Bad { problems: problems.len(), first })
            }
        }
    }
}

/// Splits the canonical bytes of a pack into payloads.
pub(in crate::replica) fn split_pack(pack: FrameworkHash, canonical: &[u8]) -> Vec<Vec<u8>> {
    let chunks: Vec<&[u8]> = canonical.chunks(MAX_PART_BYTES).collect();
    let total = u16::try_from(chunks.len()).unwrap_or(u16::MAX);
    (0..total)
        .zip(chunks)
        .map(|(number, bytes)| {
            let part = PackPart { pack, number, total, bytes: bytes.to_vec() };
            compress(&to_postcard(&part))
        })
        .collect()
}
