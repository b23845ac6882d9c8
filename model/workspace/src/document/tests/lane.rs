//! Tests of lanes: answers of one person on one or two devices.

use std::fmt::Write as _;

use automerge::{
    ActorId, AutoSerde, Automerge, ROOT,
    transaction::{CommitOptions, Transactable as _},
};
use expect_test::expect;
use muster_base::ids::MemberId;
use muster_scoring::answer::{AnswerBasis, AnswerRoute, AnswerVersion, Recording};

use super::*;

fn version_text(value: &AnswerVersion) -> String {
    let option = match value.answer.as_ref().map(|it| &it.value) {
        Some(AnswerValue::Option(option)) => option.to_string(),
        Some(other) => format!("{other:?}"),
        None => "nothing".to_owned(),
    };
    format!("{option} by {}", value.device.unwrap().as_bytes()[0])
}

/// Describes every answer of a lane with its history. Current ones have a star.
fn lane_text(lane: &SharedDocument) -> String {
    let mut out = String::new();
    for (question, stated) in Lane(lane).answers() {
        let past = Lane(lane).history(&question, None).into_iter();
        let past = past.map(|it| version_text(&it.value) + if it.counts { "*" } else { "" });
        let past: Vec<String> = past.collect();
        writeln!(out, "{question}: {}; {}", version_text(&stated.now), past.join(", ")).unwrap();
    }
    out
}

#[test]
fn an_answer_is_the_same_on_every_device() {
    let mut here = new_lane();
    let mut there = new_lane();
    let whole = Answer {
        value: AnswerValue::NotApplicable { reason: "no plant on this site".into() },
        note: "asked twice\nand again".into(),
        basis: AnswerBasis::Tested("2026-02-28".parse().unwrap()),
        evidence: vec!["minutes.pdf".into(), "https://example.org".into()],
        recording: Some(Recording {
            route: AnswerRoute::WebPage,
            by: MemberId::from_bytes([7; 16]),
            date: "2026-03-03".parse().unwrap(),
            sent: None,
            changed_by: None,
        }),
    };
    let answers = [(question("gov"), Some(whole.clone())), (question("ops"), None)];
    let edit = decode(A, &Lane(&here).prepare_edit(Timestamp(77), &answers).unwrap());
    assert!(here.is_empty(), "a prepared edit alone changes nothing");
    assert_eq!(here.apply_edits([&edit]), BTreeMap::new());
    assert_eq!(there.apply_edits([&edit, &edit]), BTreeMap::new());
    assert_eq!(there.apply_edits([&edit]), BTreeMap::new());
    assert_eq!((here.heads(), Lane(&here).answers()), (there.heads(), Lane(&there).answers()));
    let AnswerVersion { answer, device, at, change, .. } =
        Lane(&there).answers()[&question("gov")].now.clone();
    assert_eq!((answer.as_deref(), device, at), (Some(&whole), Some(A), Timestamp(77)));
    assert_eq!([change], there.heads()[..]);
}

#[test]
fn concurrent_answers_are_a_conflict_until_a_later_answer_settles_it() {
    let mut computer = new_lane();
    let mut phone = new_lane();
    let first = answer(&mut computer, A, "gov", "one");
    phone.apply_edits([&first]);
    let at_desk = answer(&mut computer, A, "gov", "two");
    let on_phone = answer(&mut phone, B, "gov", "three");
    computer.apply_edits([&on_phone]);
    phone.apply_edits([&at_desk]);
    assert_eq!(Lane(&computer).answers(), Lane(&phone).answers());
    assert!(Lane(&computer).answers()[&question("gov")].is_conflict());
    let back = prepare_answer(&phone, B, "gov", None);
    phone.apply_edits([&back]);
    computer.apply_edits([&back]);
    assert_eq!(lane_text(&computer), lane_text(&phone));
    expect![[r"
        gov: nothing by 2; one by 1, two by 1, three by 2, nothing by 2*
    "]]
    .assert_eq(&lane_text(&computer));
}

#[test]
fn a_restored_backup_loses_no_answer() {
    let mut live = new_lane();
    answer(&mut live, A, "gov", "one");
    let mut backup = live.clone();
    let here = answer(&mut live, A, "gov", "two");
    let there = answer(&mut backup, A, "gov", "three");
    live.apply_edits([&there]);
    backup.apply_edits([&here]);
    assert_eq!(lane_text(&live), lane_text(&backup));
    assert_eq!(Lane(&live).answers()[&question("gov")].conflicting_values.len(), 1);
}

#[test]
fn an_older_state_can_be_read_again() {
    let mut lane = new_lane();
    answer(&mut lane, A, "gov", "one");
    let submitted = lane.heads();
    let then = Lane(&lane).answers();
    answer(&mut lane, A, "gov", "two");
    answer(&mut lane, A, "ops", "two");
    assert_eq!(Lane(&lane).answers_at(&submitted), then);
    assert_eq!(Lane(&lane).answers_at(&lane.heads()), Lane(&lane).answers());
    assert_eq!(Lane(&lane).answers_at(&[]), BTreeMap::new());
    let with_unknown = [submitted.clone(), vec![EditId::from_bytes([1; 32])]].concat();
    assert_eq!(Lane(&lane).answers_at(&with_unknown), Lane(&lane).answers_at(&submitted));
    assert!(lane.has_edits(&submitted) && !new_lane().has_edits(&submitted));
}

#[test]
fn an_edit_waits_for_its_parents() {
    let mut from = new_lane();
    let edits = ["one", "two", "three"].map(|it| answer(&mut from, A, "gov", it));
    let mut to = new_lane();
    let missing = EditError::Missing(edits[1].id);
    assert_eq!(to.apply_edits([&edits[2]]), BTreeMap::from([(edits[2].id, missing)]));
    assert_eq!(to.apply_edits(edits.iter().rev().chain(&edits)), BTreeMap::new());
    assert_eq!(lane_text(&from), lane_text(&to));
    assert_eq!(from.save(), to.save());
}

#[test]
fn empty_duplicate_and_oversized_edits_are_refused() {
    let lane = new_lane();
    let prepare = |answers: Vec<_>| Lane(&lane).prepare_edit(Timestamp(1), &answers).map(drop);
    let twice = vec![(question("gov"), None), (question("gov"), Some(option("one")))];
    assert_eq!(prepare(Vec::new()), Err(InvalidEdit::Empty));
    assert_eq!(prepare(twice), Err(InvalidEdit::Twice(question("gov"))));
    let long = Answer { note: "x".repeat(300_000), ..option("one") };
    assert_eq!(prepare(vec![(question("gov"), Some(long))]), Err(InvalidEdit::TooLarge));
    let many = |n| (0..n).map(|i| (question(&format!("area.{i}")), Some(option("two")))).collect();
    assert_eq!(prepare(many(5_001)), Err(InvalidEdit::TooLarge));
    assert_eq!(prepare(many(1_196)), Ok(()), "a whole questionnaire fits");
}

#[test]
fn a_lane_with_hundreds_of_heads_can_still_be_written() {
    let empty = new_lane();
    let mut lane = new_lane();
    for i in 0..600 {
        let prepared = Lane(&empty).prepare_edit(Timestamp(i), &[(question("gov"), None)]).unwrap();
        lane.apply_edits([&decode(B, &prepared)]);
    }
    assert_eq!(lane.heads().len(), 600);
    // An edit names up to 256 heads as its parents, and is then a head in their place.
    for left in [345, 90, 1] {
        answer(&mut lane, A, "gov", "three");
        assert_eq!(lane.heads().len(), left);
    }
    assert!(!Lane(&lane).answers()[&question("gov")].is_conflict());
}

#[test]
fn an_answer_of_a_later_version_is_kept_and_shown_as_far_as_it_can_be_read() {
    let mut lane = new_lane();
    let texts = [
        ("ops", r#"{"value":{"gesture":"thumbs-up"}}"#),
        (
            "gov",
            r#"{"value":{"option":"two"},"basis":{"dreamt":"2026-01-01"},"evidence":{},"mood":1}"#,
        ),
    ];
    let entries = texts.map(|(key, text)| (key.to_owned(), text.to_owned()));
    let bytes = lane.prepare_edit(Timestamp(1), Vec::new(), entries.into()).unwrap();
    assert_eq!(lane.apply_edits([&decode(A, &bytes)]), BTreeMap::new());
    let answers = Lane(&lane).answers();
    assert_eq!(answers[&question("ops")].now.answer, None);
    assert_eq!(answers[&question("gov")].now.answer, Some(option("two").into()));
}

#[test]
fn automerge_would_have_written_the_same_change() {
    let mut lane = new_lane();
    for option in ["one", "two"] {
        let mut plain = Automerge::load(&lane.save()).unwrap();
        let edit = answer(&mut lane, A, "gov", option);
        // A new author gets a new actor, so the author comes first.
        plain.set_author(Some(A.as_bytes().to_vec().into()));
        plain.set_actor(ActorId::from(edit.id.as_bytes()));
        let mut transaction = plain.transaction();
        transaction.put(ROOT, "gov", edit.entries[0].1.as_str()).unwrap();
        transaction.commit_with(CommitOptions::default().with_time(1000));
        assert_eq!(plain.get_heads(), Automerge::load(&lane.save()).unwrap().get_heads());
    }
}

#[test]
fn automerge_tools_can_read_a_saved_lane() {
    let mut lane = new_lane();
    answer(&mut lane, A, "gov", "two");
    let document = Automerge::load(&lane.save()).unwrap();
    expect![[r#"{"gov":"{\"value\":{\"option\":\"two\"},\"basis\":\"claimed\"}"}"#]]
        .assert_eq(&serde_json::to_string(&AutoSerde::from(&document)).unwrap());
}

/// Edits are stored for years, so the same edit must always give the same Automerge change.
#[test]
fn the_format_of_an_edit_never_changes() {
    let mut lane = new_lane();
    answer(&mut lane, A, "gov", "two");
    let bytes = Lane(&lane).prepare_edit(Timestamp(7), &[(question("gov"), None)]).unwrap();
    let edit = decode(B, &bytes);
    assert_eq!(lane.apply_edits([&edit]), BTreeMap::new());
    let hex = |bytes: &[u8]| bytes.iter().fold(String::new(), |out, it| out + &format!("{it:02x}"));
    let change = Automerge::load(&lane.save()).unwrap().get_heads()[0];
    expect![[r"
        0120000000019b65a6a428bb1abb44db7262b26e0b1b73ea6cfa467e9792d1cf4cd002070103676f76046e756c6c
        000000026cf25b7fdd462333600997babcb7d9f77c38d39a5074a03479eb9127
        8fe30af02331590c56a81ac74ce9711c29820c95244382c8d86815072d4a2153
    "]]
    .assert_eq(&format!("{}\n{}\n{change}\n", hex(&bytes), edit.id));
}

#[test]
fn an_answer_replaces_earlier_ones_that_its_device_cannot_decrypt() {
    let mut old = new_lane();
    let mut new = new_lane();
    let write =
        |lane: &mut SharedDocument, author, sealed: &[EditId], answers: &[(&str, Option<&str>)]| {
            let answers = answers.iter().map(|(name, id)| (question(name), id.map(option)));
            let answers: Vec<_> = answers.collect();
            let prepared = Lane(lane).prepare_replacement(Timestamp(1), &answers, sealed);
            let edit = decode(author, &prepared.unwrap());
            assert_eq!(lane.apply_edits([&edit]), BTreeMap::new());
            edit
        };
    let first =
        write(&mut old, A, &[], &[("gov", Some("3")), ("it", Some("3")), ("ops", Some("3"))]);
    let begun = write(&mut new, B, &[first.id], &[("hr", Some("2"))]);
    let next = [("gov", Some("5")), ("it", None), ("ops", Some("4"))];
    let next = write(&mut new, B, &[first.id], &next);
    // The lost device turns up again, and its owner answers on it before it learns of the other
    // one.
    let late = write(&mut old, A, &[], &[("fm", Some("2")), ("ops", Some("1"))]);
    for lane in [&mut old, &mut new] {
        assert_eq!(lane.apply_edits([&first, &begun, &next, &late]), BTreeMap::new());
        expect![[r"
            fm: 2 by 1; 2 by 1*
            gov: 5 by 2; 3 by 1, 5 by 2*
            hr: 2 by 2; 2 by 2*
            it: nothing by 2; 3 by 1, nothing by 2*
            ops: 1 by 1; 3 by 1, 4 by 2*, 1 by 1*
        "]]
        .assert_eq(&lane_text(lane));
        let answers = Lane(lane).answers();
        let conflicts = answers.iter().filter(|(_, it)| it.is_conflict()).map(|(name, _)| name);
        assert_eq!(conflicts.collect::<Vec<_>>(), [&question("ops")]);
        assert_eq!(Lane(lane).answers_at(&lane.heads()), answers);
    }
}
