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
pub(super) fn versions(
    dossier: &SharedDocument,
    heads: Option<&[EditId]>,
) -> Vec<Option<JudgementValue>> {
    let mut page = Dossier(dossier).settings(Some(REVIEW), heads);
    let mut values = Vec::new();
    for it in page.remove(&(Some(REVIEW), SettingKey::Judgement(key()))).unwrap_or_default() {
        let Setting::Judgement { value, .. } = it.value else { panic!("{it:?}") };
        values.push(value);
    }
    values.dedup();
    values
}

pub(super) fn finding(dossier: &SharedDocument) -> Finding {
    versions(dossier, None)[0].as_ref().unwrap().to_finding().unwrap()
}

/// Prepares a change of the finding, whose suggested observation is [`WORDING`].
pub(super) fn patch(dossier: &SharedDocument, change: impl FnOnce(&mut Finding)) -> Patch {
    let before = versions(dossier, None).into_iter().next().flatten();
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

fn adding(dossier: &SharedDocument, sentence: &str) -> Patch {
    patch(dossier, |it| {
        let shown = if it.observation.is_empty() { WORDING } else { &it.observation };
        it.observation = format!("{shown} {sentence}");
    })
}

pub(super) fn write(patch: Patch, dossier: &mut SharedDocument, author: DeviceId) -> DocumentEdit {
    let bytes = Dossier(dossier).prepare_patches(author, Timestamp(1), REVIEW, &[patch]);
    let edit = decode(author, &bytes.unwrap());
    assert_eq!(dossier.apply_edits([&edit]), BTreeMap::new());
    edit
}

/// Writes the finding as one value.
fn write_whole(dossier: &mut SharedDocument, observation: &str) -> DocumentEdit {
    let value = serde_json::json!({ "finding": {
        "position": 0, "questions": [], "title": "", "observation": observation, "next_step": "", "severity": null,
        "consequence": "", "response": "", "status": null,
    } });
    let setting = Setting::Judgement { key: key(), value: serde_json::from_value(value).unwrap() };
    let edits = [DossierEdit::Set { review: Some(REVIEW), setting }];
    let edit = decode(B, &Dossier(dossier).prepare_edit(B, Timestamp(1), &edits).unwrap());
    dossier.apply_edits([&edit]);
    edit
}

/// Writes two patches concurrently, and returns the merged dossier.
fn merge(dossier: &SharedDocument, of_a: Patch, of_b: Patch) -> SharedDocument {
    let (mut a, mut b) = (dossier.clone(), dossier.clone());
    let edits = [write(of_a, &mut a, A), write(of_b, &mut b, B)];
    assert!(a.apply_edits(&edits).is_empty() && b.apply_edits(&edits).is_empty());
    assert_eq!(versions(&a, None), versions(&b, None));
    a
}

#[test]
fn two_people_who_begin_with_the_same_wording_keep_their_sentences_and_fields() {
    let (mut old, mut cleared) = (new_dossier(), new_dossier());
    write_whole(&mut old, WORDING);
    let first = patch(&cleared, |it| (it.observation, it.response) = ("No.".into(), "No.".into()));
    write(first.clone(), &mut cleared, A);
    write(first.inverse(), &mut cleared, A);
    assert_eq!(versions(&cleared, None), [None]);
    for (dossier, carried) in
        [(new_dossier(), ""), (new_dossier(), WORDING), (old, ""), (cleared, "")]
    {
        let of_a = patch(&dossier, |it| {
            it.observation = WORDING.replace("offen.", "zu. Seit Mai.");
            it.severity = Some(Severity::High);
        });
        let of_b = patch(&dossier, |it| {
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
            versions(&merge(&dossier, of_a, of_b), None),
            [Some(JudgementValue::Finding(expected))]
        );
    }
}

#[test]
fn a_stale_patch_and_its_undo_keep_what_arrived_meanwhile() {
    let mut dossier = new_dossier();
    let stale = adding(&dossier, "Mine.");
    write(adding(&dossier, "Theirs."), &mut dossier, B);
    write(patch(&dossier, |it| it.severity = Some(Severity::Low)), &mut dossier, B);
    let theirs = finding(&dossier);
    write(stale.clone(), &mut dossier, A);
    assert_eq!(finding(&dossier).observation, format!("{WORDING} Theirs. Mine."));
    write(stale.inverse(), &mut dossier, A);
    assert_eq!(finding(&dossier), theirs);
}

#[test]
fn values_that_can_not_merge_are_a_conflict_until_it_is_settled() {
    let dossier = new_dossier();
    let mine = || adding(&dossier, "Mine.");
    let rated = |severity| patch(&dossier, |it| it.severity = Some(severity));
    let removal = Patch { after: Some(JudgementValue::Removed), ..mine() };
    let other_wording = Patch { shown: BTreeMap::new(), ..adding(&dossier, "Theirs.") };
    let mut with_whole_value = new_dossier();
    write(mine(), &mut with_whole_value, A);
    with_whole_value.apply_edits([&write_whole(&mut new_dossier(), "Theirs.")]);
    for mut merged in [
        merge(&dossier, rated(Severity::Low), rated(Severity::High)),
        merge(&dossier, mine(), removal.clone()),
        merge(&dossier, mine(), other_wording),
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
    let kept = Patch { is_incidental: true, ..patch(&dossier, |_| ()) };
    assert_eq!(versions(&merge(&dossier, kept, removal), None), [Some(JudgementValue::Removed)]);
}

#[test]
fn a_splice_after_the_closing_is_late_and_changes_nothing() {
    let mut dossier = new_dossier();
    write(adding(&dossier, "In time."), &mut dossier, A);
    let (heads, closed) = (dossier.heads(), versions(&dossier, None));
    let late = adding(&dossier, "Late.");
    write(late.clone(), &mut dossier, B);
    assert_eq!(versions(&dossier, Some(&heads)), closed);
    let page = Dossier(&dossier).review_page(REVIEW, Some(&heads), &|_| None);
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
        let (mut dossiers, mut edits) = ([new_dossier(), new_dossier(), new_dossier()], Vec::new());
        let mut expected = split(WORDING);
        for (number, (who, action, place)) in steps.into_iter().enumerate() {
            let dossier = &mut dossiers[usize::from(who)];
            if action == 0 {
                prop_assert!(dossier.apply_edits(&edits).is_empty());
                *dossier = SharedDocument::load(DocumentKind::Dossier, &dossier.save()).unwrap();
            }
            let change = patch(dossier, |it| {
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
            edits.push(write(change, dossier, DeviceId::from_bytes([who; 32])));
        }
        let mut rebuilt = new_dossier();
        prop_assert!(rebuilt.apply_edits(&edits).is_empty());
        for mut dossier in dossiers {
            dossier.apply_edits(&edits);
            prop_assert_eq!(versions(&dossier, None), [Some(JudgementValue::Finding(finding(&rebuilt)))]);
        }
        let mut found = split(&finding(&rebuilt).observation);
        found.sort();
        expected.sort();
        prop_assert_eq!(found, expected);
    }
}
