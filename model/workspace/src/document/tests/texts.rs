//! Tests of a finding that several people wrote in format 3.

use muster_base::ids::ReviewId;
use muster_scoring::answer::{
    judgement::{Finding, JudgementKey, JudgementValue},
    setting::{Setting, SettingKey},
};
use serde_json::json;

use super::*;
use crate::{
    content::agreement::SharedDecision,
    document::edit::{TextBase, TextEdit},
    legacy::splice::Splice,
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

/// Encodes an edit as format 3 wrote it: `sentence` is put before the observation, which began as
/// [`WORDING`].
pub(super) fn encode_sentence(dossier: &SharedDocument, sentence: &str) -> Vec<u8> {
    let setting = json!({ "setting": [REVIEW, SettingKey::Judgement(key())] }).to_string();
    let field = json!({ "field": [REVIEW, key(), "observation"] }).to_string();
    let mut base = TextBase::New { salt: [0; 32], wording: WORDING.to_owned() };
    if dossier.text(&field, &base.id(), None).is_some() {
        base = TextBase::Existing(base.id());
    }
    let entries = [
        (setting, json!({ "base": Finding::default(), "incidental": false }).to_string()),
        (field.clone(), json!({ "text": base.id() }).to_string()),
    ];
    let splices = vec![Splice { at: 0, delete: 0, insert: format!("{sentence} ") }];
    let texts = [TextEdit { key: field, base, splices }];
    dossier.prepare_text_edit(Timestamp(1), dossier.heads(), entries.into(), &texts).unwrap()
}

fn add_sentence(dossier: &mut SharedDocument, author: DeviceId, sentence: &str) -> DocumentEdit {
    let edit = decode(author, &encode_sentence(dossier, sentence));
    assert_eq!(dossier.apply_edits([&edit]), BTreeMap::new());
    edit
}

#[test]
fn two_people_who_began_with_the_same_wording_keep_their_sentences() {
    let mut dossier = new_dossier();
    add_sentence(&mut dossier, A, "Mine.");
    dossier.apply_edits([&add_sentence(&mut new_dossier(), B, "Theirs.")]);
    let merged = ["Mine. Theirs.", "Theirs. Mine."].map(|it| format!("{it} {WORDING}"));
    assert!(merged.contains(&finding(&dossier).observation));
    assert_eq!(versions(&dossier, None).len(), 1);
}

#[test]
fn a_splice_after_the_closing_is_late_and_changes_nothing() {
    let mut dossier = new_dossier();
    add_sentence(&mut dossier, A, "In time.");
    let heads = dossier.heads();
    let closed = versions(&dossier, None);
    add_sentence(&mut dossier, B, "Late.");
    assert_eq!(versions(&dossier, Some(&heads)), closed);
    let page = Dossier(&dossier).review_page(REVIEW, Some(&heads), &|_| None);
    let decisions: Vec<_> = page.late.into_iter().map(|it| it.decision).collect();
    let value = Some(JudgementValue::Finding(finding(&dossier)));
    assert_eq!(decisions, [SharedDecision::Set(Setting::Judgement { key: key(), value })]);
}
