//! Tests of undo and redo: which value is restored, and which requests wait.

use std::collections::{BTreeMap, BTreeSet};

use muster_base::{
    ids::{AssessmentId, DeviceId, EditId},
    time::Timestamp,
};
use muster_model::{
    control::{ReviewState, op::Secrecy},
    snapshot::{LaneAccess, LaneView, Review, ReviewContent, reports::PastReports},
};
use muster_scoring::answer::{AnswerState, AnswerValue, AnswerVersion};

use super::*;

const ME: MemberId = MemberId::from_bytes([1; 16]);
const REVIEW: ReviewId = ReviewId::from_bytes([3; 16]);

fn level(name: &str) -> Answer {
    Answer::new(AnswerValue::Option(name.parse().unwrap()))
}

/// The edit that answers the only question with `option`.
fn answer_edit(option: Option<&str>) -> Edit {
    Edit::Answer { review: REVIEW, answers: vec![("q1".parse().unwrap(), option.map(level))] }
}

/// The user's lane, with `option` as the answer to the only question.
fn lane(option: Option<&str>) -> LaneView {
    let value = |it| AnswerVersion {
        answer: Some(level(it).into()),
        device: None,
        at: Timestamp(0),
        change: EditId::from_bytes([0; 32]),
        level: None,
        is_confidential: false,
    };
    let answer_entry =
        |it| ("q1".parse().unwrap(), AnswerState { now: value(it), conflicting_values: vec![] });
    let answers: BTreeMap<NodeId, AnswerState> = option.map(answer_entry).into_iter().collect();
    LaneView {
        member: ME,
        access: LaneAccess::Mine,
        submitted: None,
        answers: Arc::new(answers),
        counted: Arc::default(),
        late: BTreeSet::new(),
        alarm: None,
        drafts: None,
        notes: BTreeMap::new(),
    }
}

fn review(option: Option<&str>) -> Review {
    Review {
        id: REVIEW,
        assessment: AssessmentId::from_bytes([2; 16]),
        title: String::new(),
        secrecy: Secrecy::Open,
        state: ReviewState::Open,
        due: None,
        opened: Timestamp(0),
        revealed: None,
        date: None,
        ordinal: 0,
        as_of: Timestamp(0).date(),
        assignments: BTreeMap::new(),
        late_submissions: BTreeSet::new(),
        corrections: Vec::new(),
        withheld: None,
        amendments: Vec::new(),
        fixed_names: None,
        summary: None,
        content: ReviewContent {
            lanes: BTreeMap::from([(ME, lane(option))]),
            ..ReviewContent::default()
        }
        .into(),
    }
}

fn workspace(option: Option<&str>) -> Workspace {
    Workspace {
        id: WorkspaceId::from_bytes([1; 32]),
        name: String::new(),
        me: Some(ME),
        device: DeviceId::from_bytes([0; 32]),
        members: BTreeMap::new(),
        invites: BTreeMap::new(),
        requests: BTreeMap::new(),
        frameworks: BTreeMap::new(),
        assessments: BTreeMap::new(),
        erased_reviews: [].into(),
        reports: PastReports::default(),
        settings: BTreeMap::new(),
        plans: BTreeMap::new(),
        reviews: BTreeMap::from([(REVIEW, Arc::new(review(option)))]),
        removed_reviews: BTreeMap::new(),
        own_sealed_answers: BTreeSet::new(),
        marks: BTreeMap::new(),
        names_over_time: BTreeMap::new(),
        news: muster_model::snapshot::news::DeviceNews::default(),
        compatibility: muster_model::snapshot::compatibility::Compatibility::default(),
        sign_offs: BTreeMap::new(),
        events: Vec::new().into(),
        warnings: Vec::new(),
        expired: Vec::new(),
        device_exit: None,
        is_provisional: false,
    }
}

#[test]
fn undoing_restores_the_previous_answer() {
    let undo = UndoHistory::default();
    let step = undo.inverse(&workspace(Some("two")), &[answer_edit(Some("four"))]).unwrap();
    assert_eq!(step.edits, [answer_edit(Some("two"))]);
}

#[test]
fn undoing_a_first_answer_removes_it() {
    let undo = UndoHistory::default();
    let step = undo.inverse(&workspace(None), &[answer_edit(Some("four"))]).unwrap();
    assert_eq!(step.edits, [answer_edit(None)]);
}

#[test]
fn an_answer_that_is_still_being_saved_counts_as_the_previous_one() {
    let mut undo = UndoHistory::default();
    let workspace = workspace(Some("two"));
    undo.note_sent(workspace.id, &[answer_edit(Some("three"))]);
    let step = undo.inverse(&workspace, &[answer_edit(Some("four"))]).unwrap();
    assert_eq!(step.edits, [answer_edit(Some("three"))]);
    undo.handle_reply();
    let step = undo.inverse(&workspace, &[answer_edit(Some("four"))]).unwrap();
    assert_eq!(step.edits, [answer_edit(Some("two"))]);
}

#[test]
fn undo_and_redo_wait_for_the_changes_sent_before_them() {
    let mut undo = UndoHistory::default();
    let id = WorkspaceId::from_bytes([1; 32]);
    assert!(!undo.postpone_if_saving(UndoDirection::Undo), "nothing is being saved");
    undo.note_sent(id, &[answer_edit(Some("one"))]);
    assert!(
        undo.postpone_if_saving(UndoDirection::Undo)
            && undo.postpone_if_saving(UndoDirection::Redo)
    );
    undo.note_sent(id, &[answer_edit(Some("two"))]);
    assert_eq!(undo.next_ready(), None);
    undo.handle_reply();
    assert_eq!(
        undo.next_ready(),
        Some(UndoDirection::Undo),
        "the second change was sent after the request"
    );
    undo.note_sent(id, &[answer_edit(None)]);
    undo.extend_wait();
    assert_eq!(undo.next_ready(), None, "the undoing change isn't saved yet");
    undo.handle_reply();
    assert_eq!(undo.next_ready(), None);
    undo.handle_reply();
    assert_eq!((undo.next_ready(), undo.next_ready()), (Some(UndoDirection::Redo), None));
}

#[test]
fn a_change_that_cannot_be_undone_has_no_inverse() {
    let undo = UndoHistory::default();
    assert_eq!(undo.inverse(&workspace(None), &[Edit::Reveal(REVIEW)]), None);
}

#[test]
fn after_a_new_change_nothing_can_be_redone() {
    let workspace = workspace(None);
    let mut undo = UndoHistory::default();
    let step = undo.inverse(&workspace, &[answer_edit(Some("four"))]).unwrap();
    undo.record_reversal(UndoDirection::Undo, step.clone());
    assert!(undo.next(UndoDirection::Redo, workspace.id).is_some());
    undo.record_edit(step);
    assert_eq!(undo.next(UndoDirection::Redo, workspace.id), None);
    assert!(undo.next(UndoDirection::Undo, workspace.id).is_some());
}
