//! Reviews whose assignments don't fit into one envelope. Long ids make a few people enough.

use muster_base::{ids::ActionId, progress::WorkProgress, work};
use muster_model::{
    content::{action::FollowUpKey, edit::GuestEdit},
    review::size::{MAX_PEOPLE, encoded_size},
    snapshot::signing::SignOffProgress,
};
use muster_scoring::answer::AnswerRoute;
use serde_json::json;

use super::*;
use crate::format::envelope::MAX_PAYLOAD;

const GUESTS: usize = 15;

/// Returns a pack with two dimensions of 200 questions each.
fn pack() -> Vec<u8> {
    let dimension = |name: &str| {
        let question = |number: usize| {
            let id = format!("{name}.{number:0>55}");
            json!({ "id": id, "text": { "en": "Is it done?" }, "assessable": true, "scale": "done" })
        };
        let children: Vec<_> = (0..200).map(question).collect();
        json!({ "id": name, "kind": "dimension", "text": { "en": name }, "children": children })
    };
    let option = |id, value| json!({ "id": id, "label": { "en": id }, "value": value });
    let pack = json!({
        "muster_pack": 1, "id": "long", "version": "1", "title": { "en": "Long" }, "languages": ["en"],
        "scales": { "done": { "options": [option("no", "0"), option("yes", "1")] } },
        "nodes": [dimension("one"), dimension("two")],
        "measures": [{ "id": "score", "at": "root", "of": "items", "op": "mean", "blank": "skip", "na": "exclude" }],
    });
    serde_json::to_vec(&pack).unwrap()
}

fn add_guests(count: usize, dimensions: impl Fn(usize) -> Vec<NodeId>) -> Vec<Edit> {
    let add = |it| GuestEdit::Add { name: format!("Guest {it}"), dimensions: dimensions(it) };
    (0..count).map(|it| Edit::Guest(add(it))).collect()
}

/// Returns a review as 0.4.0 imported it: each guest is assigned single questions, here four in
/// five.
fn stuck_review() -> (Replica, ReviewId) {
    let mut ana = new_workspace();
    let create =
        Edit::CreateAssessment { pack: pack(), title: "Security".to_owned(), scope: String::new() };
    ana.commit_edit(create, NOW).unwrap();
    let workspace = ana.snapshot();
    let assessment = *workspace.assessments.keys().next().unwrap();
    let questions = workspace.frameworks.values().next().unwrap().questions();
    let review = open(&mut ana, assessment, "First", Vec::new());
    // No guest has the first question, so whole dimensions assign one more than the user saw.
    let asked = |guest: usize| {
        let asked =
            questions.iter().enumerate().skip(1).filter(|(at, _)| !(at + guest).is_multiple_of(5));
        asked.map(|(_, it)| it.id.clone()).collect()
    };
    let mut edits = add_guests(GUESTS, asked);
    let answers = vec![(
        questions[1].id.clone(),
        Some(Answer::new(AnswerValue::Option("yes".parse().unwrap()))),
    )];
    let name = "Guest 0".to_owned();
    edits.push(Edit::Guest(GuestEdit::AnswerByName {
        name,
        review,
        answers,
        route: AnswerRoute::Mail,
        date: NOW.date(),
    }));
    ana.commit_edits(edits, NOW).unwrap();
    assert!(encoded_size(&ana.snapshot().reviews[&review].assignments) > MAX_PAYLOAD);
    (ana, review)
}

fn open(
    ana: &mut Replica,
    assessment: AssessmentId,
    title: &str,
    assignments: Vec<(MemberId, NodeId)>,
) -> ReviewId {
    let title = title.to_owned();
    let edit =
        Edit::OpenReview { assessment, title, secrecy: Secrecy::Blind, due: None, assignments };
    ReviewId::of_op(ana.commit_edit(edit, NOW).unwrap()[0])
}

#[test]
fn a_stuck_review_is_finished_in_one_step_with_the_result_that_was_shown() {
    let (mut ana, review) = stuck_review();
    let removed = ana.snapshot().members.values().find(|it| it.name == "Guest 0").unwrap().id;
    ana.commit_edits(vec![Edit::Remove(removed), Edit::Reveal(review)], NOW).unwrap();
    let before = ana.snapshot().reviews[&review].clone();
    let fingerprint = before.fingerprint.clone();
    ana.commit_edit(
        Edit::Finish { review, fingerprint, note: "ä".repeat(2_000), author: None },
        NOW,
    )
    .unwrap();

    let mut ben = join(&mut ana, "Ben", 2, JoinAs::NewMember);
    for replica in [&mut ana, &mut ben] {
        let workspace = replica.snapshot();
        let after = &workspace.reviews[&review];
        assert_eq!(workspace.sign_offs[&review].progress(), SignOffProgress::Signed);
        assert_eq!((&after.fingerprint, &after.recalculation), (&before.fingerprint, &None));
        assert!(after.assignments.keys().eq(before.assignments.keys()));
        let kept =
            after.assignments.iter().filter(|(member, it)| before.assignments[member] == **it);
        assert!((2..GUESTS).contains(&kept.count()), "only as many lists are widened as needed");
        assert_eq!(workspace.warnings, []);
    }
}

#[test]
fn the_next_review_gets_all_assignments_however_long_they_are() {
    let (mut ana, first) = stuck_review();
    let first = ana.snapshot().reviews[&first].clone();
    let lists = first.assignments.iter();
    let pairs = lists.flat_map(|(member, nodes)| nodes.iter().map(|it| (*member, it.clone())));
    let second = open(&mut ana, first.assessment, "Second", pairs.collect());
    assert_eq!(ana.snapshot().reviews[&second].assignments, first.assignments);
}

#[test]
fn a_table_with_too_many_people_is_refused_before_anything_is_written() {
    let mut ana = new_workspace();
    let before = ana.index().count();
    let edits = add_guests(MAX_PEOPLE + 1, |_| Vec::new());
    assert_eq!(refusal(ana.commit_edits(edits, NOW)), Refusal::TooManyPeople);
    assert_eq!(ana.index().count(), before);
}

#[test]
fn the_follow_ups_of_a_large_plan_are_one_edit() {
    let (mut ana, review) = stuck_review();
    let assessment = ana.snapshot().reviews[&review].assessment;
    let entries = (0..=255).map(|it| (FollowUpKey::Estimate(ActionId::from_bytes([it; 16])), None));
    let edit = Edit::FollowUp { assessment, entries: entries.collect() };
    assert_eq!(ana.commit_edit(edit, NOW).unwrap().len(), 1);
}

#[test]
fn more_guests_and_their_answers_are_copied_without_more_folds() {
    let folds = |guests: usize| {
        let mut ana = new_workspace();
        let create = Edit::CreateAssessment {
            pack: pack(),
            title: "Security".to_owned(),
            scope: String::new(),
        };
        ana.commit_edit(create, NOW).unwrap();
        let assessment = *ana.snapshot().assessments.keys().next().unwrap();
        let question = ana.snapshot().frameworks.values().next().unwrap().questions()[0].id.clone();
        let review = open(&mut ana, assessment, "First", Vec::new());
        let mut edits = add_guests(guests, |_| vec![question.clone()]);
        edits.extend((0..guests).map(|it| {
            Edit::Guest(GuestEdit::AnswerByName {
                name: format!("Guest {it}"),
                review,
                answers: vec![(question.clone(), Some(Answer::new(AnswerValue::DontKnow)))],
                route: AnswerRoute::Mail,
                date: NOW.date(),
            })
        }));
        ana.commit_edits(edits, NOW).unwrap();
        ana.commit_edits(vec![Edit::Reveal(review), Edit::CloseReview(review)], NOW).unwrap();
        let old = ana.snapshot();
        let mut new = new_workspace();
        let ((), work) = work::measure(|| new.continue_from(&old, NOW).unwrap());
        assert_eq!(new.snapshot().reviews.len(), 1);
        work.folds
    };
    assert_eq!(folds(GUESTS), folds(2));
}

#[test]
fn a_cancelled_change_writes_nothing_and_can_be_saved_again() {
    let mut ana = new_workspace();
    let before = ana.snapshot();
    let progress = WorkProgress::default();
    progress.cancel();
    let guests = || add_guests(GUESTS, |_| Vec::new());
    let cancelled = ana.save_counted(guests(), NOW, &progress);
    assert!(matches!(cancelled, Err(WriteError::Refused(Refusal::Cancelled))), "{cancelled:?}");
    assert_eq!((&ana.snapshot().members, progress.percent()), (&before.members, None));
    ana.save_edits(guests(), NOW).unwrap();
    assert_eq!(ana.snapshot().members.len(), GUESTS + 1);
}
