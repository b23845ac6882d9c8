//! The folder in which a device stores its lanes and dossiers as Automerge documents, one file for
//! each.
//!
//! ```text
//! file = seal(local key, postcard(DocumentHeader) | Automerge's `save`)
//! ```
//!
//! The seal covers the stream and the program's version, and only this device can make it. So
//! Automerge never parses bytes from anywhere else. Deleting the folder loses nothing: the log
//! builds every document again.

use std::{
    fs, io,
    path::{Path, PathBuf},
};

use muster_base::{encoding::to_postcard, ids::StreamId};
use muster_model::snapshot::views::DocumentSummary;
use serde::{Deserialize, Serialize};

use super::folder;
use crate::format::keys::LocalKey;

/// Description of a stored document.
#[derive(Serialize, Deserialize)]
pub(crate) struct DocumentHeader {
    /// Hash of the ids of the envelopes that the document was built from.
    pub(crate) coverage: [u8; 32],
    pub(crate) summary: DocumentSummary,
}

pub(crate) struct DocumentFolder {
    pub(crate) path: PathBuf,
    pub(crate) key: LocalKey,
}

impl DocumentFolder {
    /// Returns the header and Automerge's bytes; `None` if there is no usable file. A damaged one
    /// is removed.
    pub(crate) fn read(&self, stream: StreamId) -> Option<(DocumentHeader, Vec<u8>)> {
        let path = self.path.join(stream.to_string());
        // Reading a pipe would never end.
        if !path.is_file() {
            return None;
        }
        let content = self
            .key
            .open_local_value(&seal_name(stream), &fs::read(&path).ok()?)
            .unwrap_or_default();
        let Ok((header, document)) = postcard::take_from_bytes(&content) else {
            let is_removed = folder::remove_if_exists(&path).is_ok();
            tracing::warn!(
                is_removed,
                "a stored document is damaged or from another version, and is rebuilt from the log"
            );
            return None;
        };
        Some((header, document.to_vec()))
    }

    /// Replaces the file of `stream`. `nonce` is random.
    pub(crate) fn write(
        &self,
        stream: StreamId,
        header: &DocumentHeader,
        document: &[u8],
        nonce: [u8; 24],
    ) -> io::Result<()> {
        let mut content = to_postcard(header);
        content.extend(document);
        // Another process may have deleted the whole workspace, which must not come back.
        if !self.path.exists() && self.path.parent().is_some_and(Path::exists) {
            folder::make_private(&self.path)?;
        }
        folder::write_quickly(
            &self.path.join(stream.to_string()),
            &self.key.seal_local_value(&seal_name(stream), nonce, &content),
        )
    }
}

/// Another version may judge the same changes differently, so it builds its own documents.
fn seal_name(stream: StreamId) -> String {
    format!("document {} {stream}", env!("CARGO_PKG_VERSION"))
}
