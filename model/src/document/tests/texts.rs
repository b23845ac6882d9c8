//! Tests of a finding that several people write.

use muster_base::ids::ReviewId;
use muster_scoring::answer::{
    judgement::{Finding, JudgementKey, JudgementValue, Severity},
    setting::{Setting, SettingKey},
};
use proptest::prelude::*;

use super::*;
use crate::content::{
    agreement::SharedDecision,
    patch::{Patch, TextField},
};

pub(super) const REVIEW: ReviewId = ReviewId::from_bytes([5; 16]);
const WORDING: &str = "Die Tür 🦀 ist offen. Backups are not tested.";

fn key() -> JudgementKey {
    JudgementKey::Finding(question("gate"))
}

/// Returns the distinct values of the finding, the one that counts first.
fn versions(board: &SharedDocument, heads: Option<&[EditId]>) -> Vec<Option<JudgementValue>> {
    let mut page = Board(board).settings(Some(REVIEW), heads);
    let mut values = Vec::new();
    for it in page.remove(&(Some(REVIEW), SettingKey::Judgement(key()))).unwrap_or_default() {
        let Setting::Judgement { value, .. } = it.value else { panic!("{it:?}") };
        values.push(value);
    }
    values.dedup();
    values
}

pub(super) fn finding(board: &SharedDocument) -> Finding {
    versions(board, None)[0].as_ref().unwrap().to_finding().unwrap()
}

/// Plans a change of the finding, whose suggested observation is [`WORDING`].
pub(super) fn patch(board: &SharedDocument, change: impl FnOnce(&mut Finding)) -> Patch {
    let before = versions(board, None).into_iter().next().flatten();
    let mut changed = before.as_ref().and_then(JudgementValue::to_finding).unwrap_or_default();
    change(&mut changed);
    Patch {
        key: key(),
        before,
        after: Some(JudgementValue::Finding(changed)),
        origin: JudgementValue::Finding(Finding::default()),
        shown: [(TextField::Observation, WORDING.to_owned())].into(),
        is_incidental: false,
        settles_conflict: false,
    }
}

fn adding(board: &SharedDocument, sentence: &str) -> Patch {
    patch(board, |it| {
        let shown = if it.observation.is_empty() { WORDING } else { &it.observation };
        it.observation = format!("{shown} {sentence}");
    })
}

pub(super) fn write(
    patch: Patch,
    board: &mut SharedDocument,
    author: DeviceId,
) -> DocumentEdit {
    let bytes = Board(board).prepare_patches(author, Timestamp(1), REVIEW, &[patch]);
    let edit = decode(author, &bytes.unwrap());
    assert_eq!(board.apply_edits([&edit]), BTreeMap::new());
    edit
}

/// Writes the finding as one value.
fn write_whole(board: &mut SharedDocument, observation: &str) -> DocumentEdit {
    let value = serde_json::json!({ "finding": {
        "position": 0, "questions": [], "title": "", "observation": observation, "next_step": "", "severity": null,
        "consequence": "", "response": "", "status": null,
    } });
    let setting = Setting::Judgement { key: key(), value: serde_json::from_value(value).unwrap() };
    let edits = [BoardEdit::Set { review: Some(REVIEW), setting }];
    let edit = decode(B, &Board(board).prepare_edit(B, Timestamp(1), &edits).unwrap());
    board.apply_edits([&edit]);
    edit
}

/// Writes two patches concurrently, and returns the merged board.
fn merge(board: &SharedDocument, of_a: Patch, of_b: Patch) -> SharedDocument {
    let (mut a, mut b) = (board.clone(), board.clone());
    let edits = [write(of_a, &mut a, A), write(of_b, &mut b, B)];
    assert!(a.apply_edits(&edits).is_empty() && b.apply_edits(&edits).is_empty());
    assert_eq!(versions(&a, None), versions(&b, None));
    a
}

#[test]
fn two_people_who_begin_with_the_same_wording_keep_their_sentences_and_fields() {
    let (mut old, mut cleared) = (new_board(), new_board());
    write_whole(&mut old, WORDING);
    let first =
        patch(&cleared, |it| (it.observation, it.response) = ("No.".into(), "No.".into()));
    write(first.clone(), &mut cleared, A);
    write(first.inverse(), &mut cleared, A);
    assert_eq!(versions(&cleared, None), [None]);
    for (board, carried) in [(new_board(), ""), (new_board(), WORDING), (old, ""), (cleared, "")] {
        let of_a = patch(&board, |it| {
            it.observation = WORDING.replace("offen.", "zu. Seit Mai.");
            it.severity = Some(Severity::High);
        });
        let of_b = patch(&board, |it| {
            it.observation = format!("{WORDING}\nAsk Ben.");
            it.position = 7;
        });
        let origin =
            JudgementValue::Finding(Finding { observation: carried.into(), ..Finding::default() });
        let [of_a, of_b] = [of_a, of_b].map(|it| Patch { origin: origin.clone(), ..it });
        let expected = Finding {
            observation: "Die Tür 🦀 ist zu. Seit Mai. Backups are not tested.\nAsk Ben.".into(),
            severity: Some(Severity::High),
            position: 7,
            ..Finding::default()
        };
        assert_eq!(
            versions(&merge(&board, of_a, of_b), None),
            [Some(JudgementValue::Finding(expected))]
        );
    }
}

#[test]
fn a_stale_patch_and_its_undo_keep_what_arrived_meanwhile() {
    let mut board = new_board();
    let stale = adding(&board, "Mine.");
    write(adding(&board, "Theirs."), &mut board, B);
    write(patch(&board, |it| it.severity = Some(Severity::Low)), &mut board, B);
    let theirs = finding(&board);
    write(stale.clone(), &mut board, A);
    assert_eq!(finding(&board).observation, format!("{WORDING} Theirs. Mine."));
    write(stale.inverse(), &mut board, A);
    assert_eq!(finding(&board), theirs);
}

#[test]
fn values_that_can_not_merge_are_a_conflict_until_it_is_settled() {
    let board = new_board();
    let mine = || adding(&board, "Mine.");
    let rated = |severity| patch(&board, |it| it.severity = Some(severity));
    let removal = Patch { after: Some(JudgementValue::Removed), ..mine() };
    let other_wording = Patch { shown: BTreeMap::new(), ..adding(&board, "Theirs.") };
    let mut with_whole_value = new_board();
    write(mine(), &mut with_whole_value, A);
    with_whole_value.apply_edits([&write_whole(&mut new_board(), "Theirs.")]);
    for mut merged in [
        merge(&board, rated(Severity::Low), rated(Severity::High)),
        merge(&board, mine(), removal.clone()),
        merge(&board, mine(), other_wording),
        with_whole_value,
    ] {
        write(
            Patch { is_incidental: true, ..patch(&merged, |it| it.position = 3) },
            &mut merged,
            A,
        );
        assert_eq!(versions(&merged, None).len(), 2);
        let counted = finding(&merged);
        write(Patch { settles_conflict: true, ..patch(&merged, |_| ()) }, &mut merged, A);
        assert_eq!(versions(&merged, None), [Some(JudgementValue::Finding(counted))]);
    }
    let kept = Patch { is_incidental: true, ..patch(&board, |_| ()) };
    assert_eq!(versions(&merge(&board, kept, removal), None), [Some(JudgementValue::Removed)]);
}

#[test]
fn a_splice_after_the_closing_is_late_and_changes_nothing() {
    let mut board = new_board();
    write(adding(&board, "In time."), &mut board, A);
    let (heads, closed) = (board.heads(), versions(&board, None));
    let late = adding(&board, "Late.");
    write(late.clone(), &mut board, B);
    assert_eq!(versions(&board, Some(&heads)), closed);
    let page = Board(&board).review_page(REVIEW, Some(&heads), &|_| None);
    let decisions: Vec<_> = page.late.into_iter().map(|it| it.decision).collect();
    assert_eq!(decisions, [SharedDecision::Set(late.to_setting())]);
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(48))]

    #[test]
    fn every_sentence_stays_once_until_it_is_deleted(
        steps in prop::collection::vec((0..3_u8, 0..4_u8, 0..9_usize), 1..20),
    ) {
        let split = |text: &str| text.split_inclusive('.').map(|it| it.trim().to_owned()).collect::<Vec<_>>();
        let (mut boards, mut edits) = ([new_board(), new_board(), new_board()], Vec::new());
        let mut expected = split(WORDING);
        for (number, (who, action, place)) in steps.into_iter().enumerate() {
            let board = &mut boards[usize::from(who)];
            if action == 0 {
                prop_assert!(board.apply_edits(&edits).is_empty());
                *board = SharedDocument::load(DocumentKind::Board, &board.save()).unwrap();
            }
            let change = patch(board, |it| {
                let mut sentences = split(if it.observation.is_empty() { WORDING } else { &it.observation });
                // One sentence always stays, because an empty text brings the suggestion back.
                let at = place % sentences.len();
                if action == 1 && !sentences[at].starts_with("Die") {
                    let deleted = sentences.remove(at);
                    expected.retain(|it| *it != deleted);
                } else {
                    expected.push(format!("This is remark №{number}."));
                    sentences.insert(place.min(sentences.len()), expected.last().unwrap().clone());
                }
                it.observation = sentences.join(" ");
            });
            edits.push(write(change, board, DeviceId::from_bytes([who; 32])));
        }
        let mut rebuilt = new_board();
        prop_assert!(rebuilt.apply_edits(&edits).is_empty());
        for mut board in boards {
            board.apply_edits(&edits);
            prop_assert_eq!(versions(&board, None), [Some(JudgementValue::Finding(finding(&rebuilt)))]);
        }
        let mut found = split(&finding(&rebuilt).observation);
        found.sort();
        expected.sort();
        prop_assert_eq!(found, expected);
    }
}
