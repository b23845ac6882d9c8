//! Benchmarks of answers in a shared document: reading all, adding one, and rebuilding the document
//! from its edits.
#![expect(clippy::unwrap_used, reason = "a benchmark may panic")]

use std::{collections::BTreeMap, sync::LazyLock};

use divan::{Bencher, black_box};
use muster_base::{
    ids::{DeviceId, NodeId, StreamId},
    time::Timestamp,
};
use muster_model::document::{DocumentEdit, DocumentKind, Lane, SharedDocument};
use muster_scoring::answer::{Answer, AnswerValue};

fn main() {
    divan::main();
}

const STREAM: StreamId = StreamId::from_bytes([1; 16]);
const DEVICE: DeviceId = DeviceId::from_bytes([2; 32]);
/// Numbers of questions: a common size, and the largest known framework.
const QUESTION_COUNTS: [usize; 2] = [350, 1_196];

/// Returns an answer to a question, in the form that `Lane::prepare_edit` takes.
fn answer(question: usize, level: usize) -> Vec<(NodeId, Option<Answer>)> {
    let question = format!("dimension.topic.question-{question}").parse().unwrap();
    let value = AnswerValue::Option(format!("level-{level}").parse().unwrap());
    let note = "seen on site, to be looked at again next time".into();
    vec![(question, Some(Answer { note, ..Answer::new(value) }))]
}

fn decode(edit: &[u8]) -> DocumentEdit {
    DocumentEdit::decode(STREAM, DEVICE, edit).unwrap()
}

/// A lane, and the edits that it consists of.
type LaneWithEdits = (SharedDocument, Vec<Vec<u8>>);

/// Lanes by their number of answers.
static LANES: LazyLock<BTreeMap<usize, LaneWithEdits>> = LazyLock::new(|| {
    let fill_lane = |size: usize| {
        let mut lane = SharedDocument::new(DocumentKind::Lane);
        let mut edits = Vec::new();
        for question in 0..size {
            let answer = answer(question, question % 5);
            let edit = Lane(&lane).prepare_edit(Timestamp(1), &answer).unwrap();
            lane.apply_edits([&decode(&edit)]);
            edits.push(edit);
        }
        (size, (lane, edits))
    };
    QUESTION_COUNTS.map(fill_lane).into()
});

fn lane_of(size: usize) -> &'static LaneWithEdits {
    LANES.get(&size).unwrap()
}

#[divan::bench(args = QUESTION_COUNTS)]
fn read_all_answers(bencher: Bencher<'_, '_>, size: usize) {
    let (lane, _) = lane_of(size);
    bencher.bench_local(|| Lane(black_box(lane)).answers());
}

#[divan::bench(args = QUESTION_COUNTS)]
fn prepare_one_answer(bencher: Bencher<'_, '_>, size: usize) {
    let (lane, _) = lane_of(size);
    let answer = answer(7, 8);
    bencher.bench_local(|| Lane(black_box(lane)).prepare_edit(Timestamp(1), &answer));
}

#[divan::bench(args = QUESTION_COUNTS)]
fn admit_one_answer(bencher: Bencher<'_, '_>, size: usize) {
    let (lane, _) = lane_of(size);
    let edit = decode(&Lane(lane).prepare_edit(Timestamp(1), &answer(7, 8)).unwrap());
    bencher
        .with_inputs(|| lane.clone())
        .bench_local_refs(|lane| lane.apply_edits([black_box(&edit)]));
}

#[divan::bench(args = QUESTION_COUNTS)]
fn rebuild_from_the_log(bencher: Bencher<'_, '_>, size: usize) {
    let (_, edits) = lane_of(size);
    bencher.bench_local(|| {
        let mut lane = SharedDocument::new(DocumentKind::Lane);
        let edits: Vec<DocumentEdit> = black_box(edits).iter().map(|it| decode(it)).collect();
        lane.apply_edits(&edits);
        lane
    });
}
