//! Tests of dossiers: decisions, settings and actions of several people.

use muster_base::{
    ids::{ActionId, MemberId, ReviewId},
    work,
};
use muster_scoring::{
    answer::{
        judgement::Decision,
        setting::{Setting, TargetLevel},
    },
    score::{NodeFigures, Rating, StoredResult},
};

use super::*;
use crate::content::{
    action::{Action, ActionAssignee, ActionEntry, ActionField, ActionOrigin, ActionState},
    agreement::Agreement,
};

const REVIEW: ReviewId = ReviewId::from_bytes([5; 16]);
const ACTION: ActionId = ActionId::from_bytes([6; 16]);
const C: DeviceId = DeviceId::from_bytes([3; 32]);

fn agree(reason: &str, id: &str) -> DossierEdit {
    let agreed = Agreement {
        value: Some(AnswerValue::Option(id.parse().unwrap())),
        decision: Decision::Majority,
        reason: reason.into(),
        dissent: vec![(MemberId::from_bytes([3; 16]), "I saw it fail".into())],
        based_on: vec![(MemberId::from_bytes([3; 16]), EditId::from_bytes([4; 32]))],
    };
    DossierEdit::Agree { review: REVIEW, question: question("gov"), agreed: Some(agreed) }
}

fn requests(sealed: &str) -> DossierEdit {
    DossierEdit::Requests {
        key: muster_base::ids::KeyId::from_bytes([1; 32]),
        sealed: sealed.into(),
    }
}

fn plan(entry: ActionEntry) -> DossierEdit {
    DossierEdit::Plan { action: ACTION, entry }
}

fn actions_of(dossier: &SharedDocument) -> BTreeMap<ActionId, Action> {
    Dossier(dossier).plan(&|_| None).actions
}

fn write(dossier: &mut SharedDocument, author: DeviceId, edits: &[DossierEdit]) -> DocumentEdit {
    let edit = decode(author, &Dossier(dossier).prepare_edit(author, Timestamp(1), edits).unwrap());
    assert_eq!(dossier.apply_edits([&edit]), BTreeMap::new());
    edit
}

/// Returns the page of a review. Each device belongs to the member with the same first byte.
fn page(dossier: &SharedDocument, review: ReviewId) -> DossierView {
    let member_id_of = |it: &DeviceId| Some(MemberId::from_bytes([it.as_bytes()[0]; 16]));
    Dossier(dossier).review_page(review, None, &member_id_of)
}

#[test]
fn concurrent_decisions_and_all_requests_are_kept() {
    let mut a = new_dossier();
    let mut b = new_dossier();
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
    let back = DossierEdit::Agree { review: REVIEW, question: question("gov"), agreed: None };
    write(&mut a, A, &[back]);
    assert_eq!((page(&a, REVIEW).agreed, page(&a, REVIEW).conflicts), Default::default());
    let last = Dossier(&a).agreement_history(REVIEW, &question("gov"), None).pop().unwrap().written;
    assert_eq!((last.value, last.device), (None, A));
    assert_eq!(Dossier(&a).sealed_requests().len(), 4);
    assert_eq!(page(&a, ReviewId::from_bytes([6; 16])), DossierView::default());
    let twice = [agree("x", "one"), agree("y", "two")];
    assert_eq!(
        Dossier(&a).prepare_edit(A, Timestamp(1), &twice),
        Err(InvalidEdit::Twice(question("gov")))
    );
}

#[test]
fn the_parents_of_an_edit_are_its_authors_last_edit_and_those_it_replaces() {
    let mut dossier = new_dossier();
    let first = write(&mut dossier, A, &[agree("settled", "two")]);
    write(&mut dossier, C, &[requests("fine by me")]);
    let second = write(&mut dossier, B, &[requests("thanks")]);
    let third = write(&mut dossier, B, &[agree("once more", "three")]);
    assert_eq!(second.parents, []);
    let mut expected = [first.id, second.id];
    expected.sort();
    assert_eq!(third.parents, expected);
}

#[test]
fn requests_can_not_be_replaced() {
    let mut dossier = new_dossier();
    let original = write(&mut dossier, A, &[requests("as I said")]);
    let entries: BTreeMap<String, String> = original.entries.into_iter().collect();
    let bytes = dossier.prepare_edit(Timestamp(1), vec![original.id], entries.clone()).unwrap();
    let refused = dossier.apply_edits([&decode(B, &bytes)]);
    assert_eq!(refused.into_values().collect::<Vec<_>>(), [EditError::Misplaced]);
    // A concurrent edit with the same id adds a second entry.
    let bytes = dossier.prepare_edit(Timestamp(1), Vec::new(), entries).unwrap();
    assert_eq!(dossier.apply_edits([&decode(B, &bytes)]), BTreeMap::new());
    assert_eq!(Dossier(&dossier).sealed_requests().len(), 2);
}

#[test]
fn status_reports_are_distinguished_from_decisions() {
    let dossier = new_dossier();
    let report = || DossierEdit::ReportStatus { action: ACTION, status: ActionState::InProgress };
    let edit = |edits: &[DossierEdit]| {
        decode(A, &Dossier(&dossier).prepare_edit(A, Timestamp(1), edits).unwrap())
    };
    assert!(Dossier::only_reports_status(&edit(&[report()])));
    let both = edit(&[report(), agree("x", "one")]);
    assert!(!Dossier::only_reports_status(&both));
    assert_eq!(Dossier::questions_in(&both), [question("gov")].into());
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
    let mut dossier = new_dossier();
    for setting in settings {
        for review in [None, Some(REVIEW)] {
            let edit = DossierEdit::Set { review, setting: setting.clone() };
            write(&mut dossier, A, std::slice::from_ref(&edit));
            let found = &Dossier(&dossier).settings(review, None)[&(review, setting.key())];
            assert_eq!(found.iter().map(|it| &it.value).collect::<Vec<_>>(), [&setting]);
            assert_eq!(
                Dossier(&dossier).prepare_edit(A, Timestamp(1), &[edit.clone(), edit]),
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
        ActionEntry::Status(ActionState::Done(Some(day))),
        ActionEntry::Status(ActionState::Dropped(Some(day))),
    ];
    let mut dossier = new_dossier();
    for (entry, n) in entries.iter().zip(1..) {
        write(&mut dossier, A, &[plan(entry.clone())]);
        let action = &actions_of(&dossier)[&ACTION];
        assert_eq!((&action.current_entry(entry.field()), action.history.len()), (entry, n));
        assert!(action.conflicts.is_empty());
    }
    let action = &actions_of(&dossier)[&ACTION];
    assert_eq!(action.history[3].before, [entries[2].clone()]);
    assert_eq!(action.history.iter().filter(|it| it.is_current).count(), ActionField::ALL.len());
    write(&mut dossier, A, &[plan(ActionEntry::Removed)]);
    assert_eq!(actions_of(&dossier), BTreeMap::new());
    write(&mut dossier, A, &[plan(entries[0].clone())]);
    assert_eq!(
        actions_of(&dossier)[&ACTION].history.last().unwrap().before,
        [ActionEntry::Removed]
    );
    assert_eq!(Dossier(&dossier).actions(), [ACTION].into());
}

#[test]
fn an_action_ignores_fields_of_a_newer_version() {
    let mut dossier = new_dossier();
    write(&mut dossier, A, &[plan(ActionEntry::Title("Test the backups".into()))]);
    for (field, text) in [("cost", r#"{"cost":"vast"}"#), ("mood", r#"{"mood":"good"}"#)] {
        let entries = [(format!(r#"{{"action":["{ACTION}","{field}"]}}"#), text.to_owned())].into();
        let mut later = dossier.clone();
        let bytes = later.prepare_edit(Timestamp(1), dossier.heads(), entries).unwrap();
        assert_eq!(later.apply_edits([&decode(A, &bytes)]), BTreeMap::new());
        assert_eq!(actions_of(&later), actions_of(&dossier), "{field}");
    }
}

#[test]
fn a_signed_copy_of_any_size_is_read_as_of_its_own_heads() {
    let review = ReviewId::from_bytes([7; 16]);
    let figures = NodeFigures { rating: Some(Rating::NotApplicable), ..NodeFigures::default() };
    let mut dossier = new_dossier();
    let mut versions = Vec::new();
    for size in [20_000, 1, 0] {
        let nodes =
            (0..size).map(|it| (format!("question-{it}").parse().unwrap(), figures.clone()));
        let copy = StoredResult { nodes: nodes.collect(), ..StoredResult::default() };
        for edit in DossierEdit::for_signed_copy(review, None, copy.clone()) {
            write(&mut dossier, A, &[edit]);
        }
        versions.push((dossier.heads(), copy));
    }
    for (heads, copy) in versions {
        assert_eq!(Dossier(&dossier).signed_copy(review, &heads), Some(copy));
    }
}

/// Returns the edits that give `count` actions a title and a long description.
fn long_plan(count: u16, text: &str) -> Vec<DossierEdit> {
    let edits = (0..count).flat_map(|number| {
        let action = ActionId::from_bytes(u128::from(number).to_be_bytes());
        [ActionEntry::Title(text.into()), ActionEntry::Description(text.repeat(1000))]
            .map(|entry| DossierEdit::Plan { action, entry })
    });
    edits.collect()
}

#[test]
fn edits_beyond_the_limit_form_a_chain_that_replaces_all_values_in_one_walk() {
    let mut dossier = new_dossier();
    write(&mut dossier, A, &[plan(ActionEntry::Title("Other".into()))]);
    write(&mut dossier, B, &long_plan(200, "b"));
    let edits = long_plan(200, "later");
    let chain = Dossier(&dossier).prepare_chain(STREAM, A, Timestamp(2), &edits).unwrap();
    let chain: Vec<_> = chain.iter().map(|it| decode(A, it)).collect();
    assert!(chain.len() > 3);

    let (refused, work) = work::measure(|| dossier.apply_edits(&chain));
    assert_eq!((refused, work.document_walks), (BTreeMap::new(), 1));
    let (mut actions, work) = work::measure(|| actions_of(&dossier));
    actions.remove(&ACTION);
    assert_eq!(actions.len(), 200);
    for action in actions.values() {
        assert_eq!((&*action.title, action.description.len()), ("later", 5000));
        assert_eq!((action.conflicts.len(), action.history.len()), (0, 4));
    }
    // Each action has two edits, whatever the number of its fields.
    assert!(work.document_searches <= 2 * 200 + 10, "{work:?}");
}
