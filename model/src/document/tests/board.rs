//! Tests of boards: decisions, settings and actions of several people.

use muster_base::ids::{ActionId, MemberId, ReviewId};
use muster_scoring::answer::{
    judgement::Decision,
    setting::{Setting, TargetLevel},
};

use super::*;
use crate::content::{
    action::{Action, ActionAssignee, ActionEntry, ActionField, ActionOrigin, ActionState},
    agreement::Agreement,
};

const REVIEW: ReviewId = ReviewId::from_bytes([5; 16]);
const ACTION: ActionId = ActionId::from_bytes([6; 16]);
const C: DeviceId = DeviceId::from_bytes([3; 32]);

fn agree(reason: &str, id: &str) -> BoardEdit {
    let agreed = Agreement {
        value: Some(AnswerValue::Option(id.parse().unwrap())),
        decision: Decision::Majority,
        reason: reason.into(),
        dissent: vec![(MemberId::from_bytes([3; 16]), "I saw it fail".into())],
        based_on: vec![(MemberId::from_bytes([3; 16]), EditId::from_bytes([4; 32]))],
    };
    BoardEdit::Agree { review: REVIEW, question: question("gov"), agreed: Some(agreed) }
}

fn requests(sealed: &str) -> BoardEdit {
    BoardEdit::Requests { key: muster_base::ids::KeyId::from_bytes([1; 32]), sealed: sealed.into() }
}

fn plan(entry: ActionEntry) -> BoardEdit {
    BoardEdit::Plan { action: ACTION, entry }
}

fn actions_of(board: &SharedDocument) -> BTreeMap<ActionId, Action> {
    Board(board).plan(&|_| None).actions
}

fn write(board: &mut SharedDocument, author: DeviceId, edits: &[BoardEdit]) -> DocumentEdit {
    let edit = decode(author, &Board(board).prepare_edit(author, Timestamp(1), edits).unwrap());
    assert_eq!(board.apply_edits([&edit]), BTreeMap::new());
    edit
}

/// Returns the page of a review. Each device belongs to the member with the same first byte.
fn page(board: &SharedDocument, review: ReviewId) -> BoardView {
    let member_id_of = |it: &DeviceId| Some(MemberId::from_bytes([it.as_bytes()[0]; 16]));
    Board(board).review_page(review, None, &member_id_of)
}

#[test]
fn concurrent_decisions_and_all_requests_are_kept() {
    let (mut a, mut b) = (new_board(), new_board());
    let first = write(
        &mut a,
        A,
        &[agree("we all saw it", "two"), requests("good talk"), requests("and another")],
    );
    b.apply_edits([&first]);
    let by_a = write(&mut a, A, &[agree("after lunch", "three"), requests("same words")]);
    let by_b = write(&mut b, B, &[requests("same words"), agree("before lunch", "one")]);
    a.apply_edits([&by_b]);
    b.apply_edits([&by_a]);
    assert_eq!((page(&a, REVIEW), a.heads()), (page(&b, REVIEW), b.heads()));
    assert_eq!(page(&a, REVIEW).agreed[&question("gov")].len(), 2);
    let back = BoardEdit::Agree { review: REVIEW, question: question("gov"), agreed: None };
    write(&mut a, A, &[back]);
    assert_eq!((page(&a, REVIEW).agreed, page(&a, REVIEW).conflicts), Default::default());
    let last = Board(&a).agreement_history(REVIEW, &question("gov"), None).pop().unwrap().written;
    assert_eq!((last.value, last.device), (None, A));
    assert_eq!(Board(&a).sealed_requests().len(), 4);
    assert_eq!(page(&a, ReviewId::from_bytes([6; 16])), BoardView::default());
    let twice = [agree("x", "one"), agree("y", "two")];
    assert_eq!(
        Board(&a).prepare_edit(A, Timestamp(1), &twice),
        Err(InvalidEdit::Twice(question("gov")))
    );
}

#[test]
fn the_parents_of_an_edit_are_its_authors_last_edit_and_those_it_replaces() {
    let mut board = new_board();
    let first = write(&mut board, A, &[agree("settled", "two")]);
    write(&mut board, C, &[requests("fine by me")]);
    let second = write(&mut board, B, &[requests("thanks")]);
    let third = write(&mut board, B, &[agree("once more", "three")]);
    assert_eq!(second.parents, []);
    let mut expected = [first.id, second.id];
    expected.sort();
    assert_eq!(third.parents, expected);
}

#[test]
fn requests_can_not_be_replaced() {
    let mut board = new_board();
    let original = write(&mut board, A, &[requests("as I said")]);
    let entries: BTreeMap<String, String> = original.entries.into_iter().collect();
    let bytes = board.prepare_edit(Timestamp(1), vec![original.id], entries.clone()).unwrap();
    let refused = board.apply_edits([&decode(B, &bytes)]);
    assert_eq!(refused.into_values().collect::<Vec<_>>(), [EditError::Misplaced]);
    // A concurrent edit with the same id adds a second entry.
    let bytes = board.prepare_edit(Timestamp(1), Vec::new(), entries).unwrap();
    assert_eq!(board.apply_edits([&decode(B, &bytes)]), BTreeMap::new());
    assert_eq!(Board(&board).sealed_requests().len(), 2);
}

#[test]
fn status_reports_are_distinguished_from_decisions() {
    let board = new_board();
    let report = || BoardEdit::ReportStatus { action: ACTION, status: ActionState::InProgress };
    let edit = |edits: &[BoardEdit]| {
        decode(A, &Board(&board).prepare_edit(A, Timestamp(1), edits).unwrap())
    };
    assert!(Board::only_reports_status(&edit(&[report()])));
    let both = edit(&[report(), agree("x", "one")]);
    assert!(!Board::only_reports_status(&both));
    assert_eq!(Board::questions_in(&both), [question("gov")].into());
}

#[test]
fn every_setting_is_read_as_it_was_written() {
    let name = |it: &str| it.parse::<NodeId>().unwrap();
    let target = |target_level| Setting::Target { node: name("urn:a/b"), target_level };
    let fact = |number| Setting::Fact { id: name("days lost"), number };
    let settings = [
        target(Some(TargetLevel::Option(name("level:4")))),
        target(Some(TargetLevel::Rung(name("high")))),
        target(None),
        Setting::Baselines([name("short"), name("a\"b")].into()),
        Setting::Baselines([].into()),
        fact(Some("-5/2".parse().unwrap())),
        fact(None),
    ];
    let mut board = new_board();
    for setting in settings {
        for review in [None, Some(REVIEW)] {
            let edit = BoardEdit::Set { review, setting: setting.clone() };
            write(&mut board, A, std::slice::from_ref(&edit));
            let found = &Board(&board).settings(review, None)[&(review, setting.key())];
            assert_eq!(found.iter().map(|it| &it.value).collect::<Vec<_>>(), [&setting]);
            assert_eq!(
                Board(&board).prepare_edit(A, Timestamp(1), &[edit.clone(), edit]),
                Err(InvalidEdit::SetTwice)
            );
        }
    }
}

#[test]
fn every_field_of_an_action_is_read_as_it_was_written() {
    let day = "2026-12-31".parse().unwrap();
    let node = || "urn:a/b:c".parse().unwrap();
    let entries = [
        ActionEntry::Title("Test the backups: all of them".into()),
        ActionEntry::Description("one\ntwo".into()),
        ActionEntry::Origin(Some(ActionOrigin::Gap(node()))),
        ActionEntry::Origin(Some(ActionOrigin::Disagreement(node()))),
        ActionEntry::Origin(Some(ActionOrigin::Finding("gap: nobody answered".into()))),
        ActionEntry::Origin(None),
        ActionEntry::Review(Some(REVIEW)),
        ActionEntry::Review(None),
        ActionEntry::Finding(None),
        ActionEntry::Cost("3000.50 EUR".parse().ok()),
        ActionEntry::Asked(Some(day)),
        ActionEntry::Heard(Some(day)),
        ActionEntry::Routine(Some(crate::content::action::Routine { months: 3, figure: None })),
        ActionEntry::Node(Some(node())),
        ActionEntry::Node(None),
        ActionEntry::Owner(Some(ActionAssignee::Member(MemberId::from_bytes([7; 16])))),
        ActionEntry::Owner(Some(ActionAssignee::Named("member: the port".into()))),
        ActionEntry::Owner(None),
        ActionEntry::Due(Some(day)),
        ActionEntry::Due(None),
        ActionEntry::Status(ActionState::Open),
        ActionEntry::Status(ActionState::InProgress),
        ActionEntry::Status(ActionState::Done(day)),
        ActionEntry::Status(ActionState::Dropped(day)),
    ];
    let mut board = new_board();
    for (entry, n) in entries.iter().zip(1..) {
        write(&mut board, A, &[plan(entry.clone())]);
        let action = &actions_of(&board)[&ACTION];
        assert_eq!((&action.current_entry(entry.field()), action.history.len()), (entry, n));
        assert!(action.conflicts.is_empty());
    }
    let action = &actions_of(&board)[&ACTION];
    assert_eq!(action.history[3].before, [entries[2].clone()]);
    assert_eq!(action.history.iter().filter(|it| it.is_current).count(), ActionField::ALL.len());
    write(&mut board, A, &[plan(ActionEntry::Removed)]);
    assert_eq!(actions_of(&board), BTreeMap::new());
    write(&mut board, A, &[plan(entries[0].clone())]);
    assert_eq!(actions_of(&board)[&ACTION].history.last().unwrap().before, [ActionEntry::Removed]);
    assert_eq!(Board(&board).actions(), [ACTION].into());
}

#[test]
fn an_action_notes_fields_of_a_newer_version() {
    let mut board = new_board();
    write(&mut board, A, &[plan(ActionEntry::Title("Test the backups".into()))]);
    assert!(!actions_of(&board)[&ACTION].has_newer_content);
    for (field, text) in [("cost", r#"{"cost":"vast"}"#), ("mood", r#"{"mood":"good"}"#)] {
        let entries = [(format!(r#"{{"action":["{ACTION}","{field}"]}}"#), text.to_owned())].into();
        let mut later = board.clone();
        let bytes = later.prepare_edit(Timestamp(1), board.heads(), entries).unwrap();
        assert_eq!(later.apply_edits([&decode(A, &bytes)]), BTreeMap::new());
        let action = &actions_of(&later)[&ACTION];
        assert!(action.has_newer_content && action.cost.is_none(), "{field}");
    }
}
