//! Need files, which list the envelopes and files of a replica, so that a bundle contains only what is missing there.

use std::collections::BTreeSet;

use muster_model::ids::{EnvelopeId, FileId, WorkspaceId};
use serde::{Deserialize, Serialize};

use super::{BundleError, VERSION, not_sealed, strip_header};
use crate::{encoding::decode_exact, engine::index::EnvelopeIndex};

/// First bytes of a need file.
const MAGIC: &[u8; 10] = b"MUSTERNEED";
/// Length of the checksum at the end of the file.
const CHECKSUM_LENGTH: usize = 16;
/// Largest need file, in bytes: two million envelopes.
const MAX_LENGTH: usize = 16 << 20;

/// First bytes of an id.
type ShortId = [u8; 8];

/// Summary of the envelopes and files a replica has. It contains no names.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct NeedFile {
    pub workspace: WorkspaceId,
    envelopes: BTreeSet<ShortId>,
    files: BTreeSet<ShortId>,
}

fn short_id(id: &[u8; 32]) -> ShortId {
    id.first_chunk().copied().unwrap_or_default()
}

impl NeedFile {
    /// Lists the envelopes in `index` of `workspace`.
    pub fn from_index(workspace: WorkspaceId, index: &EnvelopeIndex) -> Self {
        let envelopes = index.all_ids().map(|(id, _)| short_id(id.as_bytes())).collect();
        Self { workspace, envelopes, files: BTreeSet::new() }
    }

    /// Sets the attached files that this device has.
    #[must_use]
    pub fn with_files<'a>(self, files: impl IntoIterator<Item = &'a FileId>) -> Self {
        let files = files.into_iter().map(|it| short_id(it.as_bytes())).collect();
        Self { files, ..self }
    }

    /// Returns whether the replica that wrote this need file lacks the attached file `id`.
    pub fn lacks_file(&self, id: &FileId) -> bool {
        !self.files.contains(&short_id(id.as_bytes()))
    }

    /// Returns the envelopes of `index` that the need file doesn't list, control history first.
    pub fn missing_envelopes(&self, index: &EnvelopeIndex) -> Vec<EnvelopeId> {
        let is_missing = |id: &EnvelopeId| !self.envelopes.contains(&short_id(id.as_bytes()));
        let mut missing: Vec<_> = index.all_ids().filter(|(id, _)| is_missing(id)).collect();
        missing.sort_by_key(|(_, control)| !control);
        missing.into_iter().map(|(id, _)| id).collect()
    }

    /// Returns the bytes of the file. They are unencrypted, and end with a checksum.
    pub fn encode(&self) -> Result<Vec<u8>, BundleError> {
        let out = [MAGIC.as_slice(), &[VERSION]].concat();
        let mut out = postcard::to_extend(self, out).map_err(not_sealed)?;
        let check = blake3::hash(&out);
        out.extend(check.as_bytes().iter().take(CHECKSUM_LENGTH));
        Ok(out)
    }

    /// Parses a need file. Trailing bytes are an error.
    pub fn parse(bytes: &[u8]) -> Result<Self, BundleError> {
        if bytes.len() > MAX_LENGTH {
            return Err(BundleError::TooLarge);
        }
        strip_header(bytes, MAGIC)?;
        let (content, check) =
            bytes.split_last_chunk::<CHECKSUM_LENGTH>().ok_or(BundleError::Damaged)?;
        if blake3::hash(content).as_bytes().first_chunk::<CHECKSUM_LENGTH>() != Some(check) {
            return Err(BundleError::Damaged);
        }
        decode_exact(strip_header(content, MAGIC)?).ok_or(BundleError::Damaged)
    }
}
