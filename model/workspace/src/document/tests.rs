//! Tests of lanes and dossiers, with honest and hostile authors.

mod dossier;
mod hostile;
mod lane;
mod laws;
mod texts;

use std::collections::BTreeMap;

use muster_base::ids::{NodeId, StreamId};
use muster_scoring::answer::{Answer, AnswerValue};

use super::*;

const STREAM: StreamId = StreamId::from_bytes([9; 16]);
const A: DeviceId = DeviceId::from_bytes([1; 32]);
const B: DeviceId = DeviceId::from_bytes([2; 32]);

fn new_lane() -> SharedDocument {
    SharedDocument::new(DocumentKind::Lane)
}

fn new_dossier() -> SharedDocument {
    SharedDocument::new(DocumentKind::Dossier)
}

fn question(name: &str) -> NodeId {
    name.parse().unwrap()
}

fn option(id: &str) -> Answer {
    Answer::new(AnswerValue::Option(id.parse().unwrap()))
}

fn decode(author: DeviceId, bytes: &[u8]) -> DocumentEdit {
    DocumentEdit::decode(STREAM, author, bytes).unwrap()
}

/// Prepares an answer, or its removal, without applying it.
fn prepare_answer(
    lane: &SharedDocument,
    author: DeviceId,
    name: &str,
    id: Option<&str>,
) -> DocumentEdit {
    let prepared = Lane(lane).prepare_edit(Timestamp(1000), &[(question(name), id.map(option))]);
    decode(author, &prepared.unwrap())
}

/// Answers a question.
fn answer(lane: &mut SharedDocument, author: DeviceId, name: &str, id: &str) -> DocumentEdit {
    let edit = prepare_answer(lane, author, name, Some(id));
    assert_eq!(lane.apply_edits([&edit]), BTreeMap::new());
    edit
}
