//! The payload of a lane's or dossier's envelope: one or more edits of one author, compressed.
//!
//! ```text
//! payload = DEFLATE(postcard([ follows_previous: bool, bytes ]))
//! ```
//!
//! An edit begins with the ids of its parents, which don't compress. If its only parent is the edit
//! before it in the list, `follows_previous` is set and that beginning is left out.

use muster_base::{
    encoding::to_postcard,
    ids::{DeviceId, EditId, StreamId},
};
use muster_model::{
    document::{DocumentEdit, EditError},
    snapshot::views::DocumentChange,
};
use serde::{Deserialize, Serialize};

use super::{
    EnvelopeHeader, VerifiedEnvelope,
    compression::{compress, decompress},
};
use crate::format::encoding::decode_exact;

/// Most edits in one envelope.
pub const MAX_EDITS: usize = 60;

#[derive(Serialize, Deserialize)]
struct ListedEdit<'a> {
    follows_previous: bool,
    #[serde(with = "serde_bytes")]
    bytes: &'a [u8],
}

/// Returns the beginning of an edit whose only parent is `parent`.
fn parent_prefix(parent: EditId) -> Vec<u8> {
    to_postcard([parent].as_slice())
}

/// Returns the payload with `edits`, which `author` wrote in `stream`. It can be read if there are
/// at most [`MAX_EDITS`], and they would fit into an envelope without compression.
pub fn encode(stream: StreamId, author: DeviceId, edits: &[&[u8]]) -> Vec<u8> {
    let mut list = Vec::new();
    let mut previous = None;
    for edit in edits {
        let rest = previous.and_then(|it| edit.strip_prefix(parent_prefix(it).as_slice()));
        list.push(ListedEdit { follows_previous: rest.is_some(), bytes: rest.unwrap_or(edit) });
        previous = DocumentEdit::decode(stream, author, edit).ok().map(|it| it.id);
    }
    compress(&to_postcard(&list))
}

/// Returns the changes in the `payload` of `envelope`. An invalid payload gives one change that is
/// unreadable.
pub(crate) fn decode(envelope: &VerifiedEnvelope, payload: &[u8]) -> Vec<DocumentChange> {
    let EnvelopeHeader { author, stream, key, .. } = *envelope.header();
    let read =
        |bytes: &[u8]| DocumentChange::decode(envelope.id(), author, stream, Some(key), bytes);
    let content = decompress(payload).unwrap_or_default();
    let list = decode_exact::<Vec<ListedEdit<'_>>>(&content).unwrap_or_default();
    if !(1..=MAX_EDITS).contains(&list.len()) {
        return vec![DocumentChange { edit: Err(EditError::Unreadable), ..read(&[]) }];
    }
    let mut changes: Vec<DocumentChange> = Vec::with_capacity(list.len());
    for (position, ListedEdit { follows_previous, bytes }) in (0..).zip(list) {
        let change = match changes.last().and_then(|it| it.edit.as_ref().ok()) {
            Some(previous) if follows_previous => {
                read(&[&parent_prefix(previous.id), bytes].concat())
            }
            None if follows_previous => read(&[]),
            Some(_) | None => read(bytes),
        };
        changes.push(DocumentChange { position, ..change });
    }
    changes
}
