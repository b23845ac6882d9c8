//! Fuzz target: edits of a lane and a dossier, as a member's device sends them.

#![no_main]

use std::collections::BTreeMap;

use muster_base::ids::{DeviceId, EditId, StreamId};
use muster_model::document::{DocumentEdit, DocumentKind, Dossier, Lane, SharedDocument};

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    let stream = StreamId::from_bytes([6; 16]);
    let device = DeviceId::from_bytes([1; 32]);
    let mut edits: BTreeMap<EditId, DocumentEdit> = BTreeMap::new();
    // Each edit begins with its length. The bits of the next byte choose its parents among the
    // latest edits.
    let mut rest = bytes;
    while let Some(([high, low, choice], tail)) = rest.split_first_chunk::<3>() {
        let length = usize::from(u16::from_be_bytes([*high, *low])).min(tail.len());
        let (content, tail) = tail.split_at(length);
        rest = tail;
        let latest = edits.keys().rev().take(8).enumerate();
        let chosen = latest.filter(|(bit, _)| choice >> bit & 1 == 1).map(|(_, it)| *it);
        let mut parents: Vec<EditId> = chosen.collect();
        parents.reverse();
        let edit = [&postcard::to_vec(&parents).unwrap(), content].concat();
        let edit = DocumentEdit::decode(stream, device, &edit).ok();
        edits.extend(edit.map(|it| (it.id, it)));
    }
    let mut lane = SharedDocument::new(DocumentKind::Lane);
    let refused = lane.apply_edits(edits.values());
    assert_eq!(lane.is_empty(), refused.len() == edits.len(), "an edit is applied or refused");
    let mut one_by_one = SharedDocument::new(DocumentKind::Lane);
    edits.values().for_each(|it| drop(one_by_one.apply_edits([it])));
    let answers = Lane(&lane).answers();
    let expected = Lane(&one_by_one).answers();
    assert_eq!(answers, expected, "one by one, edits lead to the same answers");
    let mut dossier = SharedDocument::new(DocumentKind::Dossier);
    dossier.apply_edits(edits.values());
    let _plan = Dossier(&dossier).plan(&|_| None);
    let _settings = Dossier(&dossier).settings(None, None);
});
