//! Properties of lanes and dossiers: the same edits have the same result in whatever order they
//! arrive.

use muster_scoring::answer::{AnswerState, PastAnswer};
use proptest::prelude::*;

use super::*;
use crate::document::edit::EditContent;

/// Something that happens to four copies of a lane. Two of them are on the same device.
#[derive(Debug, Clone)]
enum Step {
    /// A copy answers questions with one edit. In `questions` each bit stands for one of
    /// [`QUESTIONS`]; option 0 takes the answers back.
    Answer { copy: usize, questions: u8, option: u8 },
    /// `copy` receives all that `from` has.
    Receive { copy: usize, from: usize },
}

fn steps() -> impl Strategy<Value = Vec<Step>> {
    let copy = || 0..4_usize;
    let answer = (copy(), 1..8_u8, 0..4_u8).prop_map(|(copy, questions, option)| Step::Answer {
        copy,
        questions,
        option,
    });
    let receive = (copy(), copy()).prop_map(|(copy, from)| Step::Receive { copy, from });
    prop::collection::vec(prop_oneof![answer, receive], 0..30)
}

const QUESTIONS: [&str; 3] = ["q0", "q1", "q2"];

/// Takes all steps, and returns every edit that was written.
fn take_steps(steps: &[Step]) -> Vec<DocumentEdit> {
    let mut copies = vec![(new_lane(), Vec::<DocumentEdit>::new()); 4];
    let mut all: Vec<DocumentEdit> = Vec::new();
    for step in steps {
        match *step {
            Step::Answer { copy, questions, option: n } => {
                let (lane, seen) = &mut copies[copy];
                let author = [A, B, A, DeviceId::from_bytes([3; 32])][copy];
                let chosen = QUESTIONS.iter().zip(0..).filter(|(_, i)| questions & (1 << i) != 0);
                let said = (n > 0).then(|| option(&format!("level-{n}")));
                let answers: Vec<_> = chosen.map(|(it, _)| (question(it), said.clone())).collect();
                let edit =
                    decode(author, &Lane(lane).prepare_edit(Timestamp(1), &answers).unwrap());
                assert_eq!(lane.apply_edits([&edit]), BTreeMap::new());
                seen.push(edit.clone());
                all.push(edit);
            }
            Step::Receive { copy, from } => {
                let received = copies[from].1.clone();
                assert_eq!(copies[copy].0.apply_edits(&received), BTreeMap::new());
                copies[copy].1.extend(received);
            }
        }
    }
    all
}

/// Everything that can be read of a lane.
#[derive(Debug, PartialEq)]
struct LaneState {
    heads: Vec<EditId>,
    answers: BTreeMap<NodeId, AnswerState>,
    history: Vec<Vec<PastAnswer>>,
}

fn lane_state(lane: &SharedDocument) -> LaneState {
    assert_eq!(Lane(lane).answers_at(&lane.heads()), Lane(lane).answers());
    let history = QUESTIONS.map(|it| Lane(lane).history(&question(it), None)).into();
    LaneState { heads: lane.heads(), answers: Lane(lane).answers(), history }
}

/// Returns the edits that the steps write, as they were written and in another order.
fn written_and_shuffled(
    steps: &[Step],
) -> impl Strategy<Value = (Vec<DocumentEdit>, Vec<DocumentEdit>)> + use<> {
    let edits = take_steps(steps);
    (Just(edits.clone()), Just(edits).prop_shuffle())
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(200))]

    #[test]
    fn the_order_of_arrival_changes_nothing(
        (written, arrived) in steps().prop_flat_map(|it| written_and_shuffled(&it)),
        size in 1..9_usize,
    ) {
        let mut one = new_lane();
        let mut other = new_lane();
        prop_assert_eq!(one.apply_edits(&written), BTreeMap::new());
        // Whatever waited for another edit is offered again.
        for _ in 0..=arrived.len() {
            arrived.chunks(size).for_each(|it| drop(other.apply_edits(it)));
        }
        prop_assert_eq!(lane_state(&one), lane_state(&other));
    }

    #[test]
    fn nothing_that_was_written_is_lost(steps in steps()) {
        let edits = take_steps(&steps);
        let mut lane = new_lane();
        lane.apply_edits(&edits);
        for name in QUESTIONS {
            let history = Lane(&lane).history(&question(name), None);
            let mut written: Vec<EditId> = history.iter().map(|it| it.value.change).collect();
            let mut expected: Vec<EditId> =
                edits.iter().filter(|it| it.written_keys().any(|key| key == name)).map(|it| it.id).collect();
            written.sort();
            expected.sort();
            expected.dedup();
            prop_assert_eq!(written, expected);
            let current = Lane(&lane).answers().remove(&question(name));
            let shown = current.map_or(0, |it| it.conflicting_values.len() + 1);
            prop_assert_eq!(history.iter().filter(|it| it.counts).count(), shown);
        }
    }

    #[test]
    fn the_state_at_an_edit_equals_a_lane_with_only_its_ancestors(steps in steps()) {
        let edits = take_steps(&steps);
        let mut lane = new_lane();
        lane.apply_edits(&edits);
        let by_id: BTreeMap<EditId, &DocumentEdit> = edits.iter().map(|it| (it.id, it)).collect();
        for edit in &edits {
            let mut to_visit = vec![edit.id];
            let mut past = BTreeMap::new();
            while let Some(id) = to_visit.pop() {
                to_visit.extend(&by_id[&id].parents);
                past.insert(id, by_id[&id]);
            }
            let mut alone = new_lane();
            alone.apply_edits(past.into_values());
            prop_assert_eq!(Lane(&lane).answers_at(&[edit.id]), Lane(&alone).answers());
        }
    }

    #[test]
    fn any_bytes_are_an_edit_or_refused(bytes in prop::collection::vec(any::<u8>(), 0..200)) {
        if let Ok(edit) = DocumentEdit::decode(STREAM, A, &bytes) {
            new_lane().apply_edits([&edit]);
        }
    }

    #[test]
    fn a_dossier_with_arbitrary_entries_can_still_be_read_and_written(
        entries in prop::collection::btree_map(
            prop_oneof![
                ".{1,40}",
                r#"\{"(agreed|action|setting)":\[("0{32}"|null),("q"|"title"|"status"|"due"|"baselines"|\{"(target|fact)":"q"\})\]\}"#,
                r#"\{"requests":\["0{64}",\{"start":1,"number":0\}\]\}"#,
            ],
            prop_oneof![".{0,40}", r#"(null|"x"|"removed"|\{"status":"done"\}|\{"title":"x"\})"#],
            1..12,
        ),
    ) {
        let mut dossier = new_dossier();
        let bytes = EditContent { parents: Vec::new(), start: 1, at: Timestamp(1), entries }.encode().unwrap();
        dossier.apply_edits([&decode(A, &bytes)]);
        let review = muster_base::ids::ReviewId::from_bytes([0; 16]);
        drop((Dossier(&dossier).plan(&|_| None), Dossier(&dossier).settings(Some(review), None), Dossier(&dossier).review_page(review, None, &|_| None)));
        // An honest author goes on from there.
        let requests = DossierEdit::Requests { key: muster_base::ids::KeyId::from_bytes([0; 32]), sealed: "go on".into() };
        let later = decode(B, &Dossier(&dossier).prepare_edit(B, Timestamp(2), &[requests]).unwrap());
        prop_assert_eq!(dossier.apply_edits([&later]), BTreeMap::new());
        prop_assert!(Dossier(&dossier).sealed_requests().iter().any(|it| it.1.value == "go on"));
    }
}
