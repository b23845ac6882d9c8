//! Lanes: one respondent's answers in one review.
//!
//! A member's new device may be unable to decrypt the answers that their old device submitted. Its
//! new answers then can't have the old ones as parents, and would look like conflicts once both are
//! readable. So they carry a `ReplacementMark`, which says that they replace the old ones.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use muster_base::{
    encoding::to_json,
    ids::{EditId, NodeId},
    time::Timestamp,
};
use muster_scoring::answer::{
    Answer, AnswerBasis, AnswerState, AnswerValue, AnswerVersion, PastAnswer, Recording,
    evidence::Evidence,
};
use serde::{Deserialize, Deserializer, Serialize, de::DeserializeOwned};
use serde_json::{Map, Value};

use super::{
    AuthoredValue, DocumentEdit, InvalidEdit,
    known::{is_fully_read, is_known_evidence},
    shared_document::{ConcurrentValues, SharedDocument},
};

/// One respondent's answers in one review: a document with one entry per question, which holds its
/// [level](Answer::to_level).
#[derive(Debug, Clone, Copy)]
pub struct Lane<'a>(pub &'a SharedDocument);

/// An answer as the JSON text of its entry; `null` where the answer was taken back.
#[derive(Serialize, Deserialize)]
struct StoredAnswer {
    value: AnswerValue,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    note: String,
    #[serde(default, deserialize_with = "known_or_default")]
    basis: AnswerBasis,
    #[serde(default, skip_serializing_if = "Vec::is_empty", deserialize_with = "known_or_default")]
    evidence: Vec<String>,
    #[serde(
        default,
        skip_serializing_if = "Option::is_none",
        deserialize_with = "known_or_default"
    )]
    recording: Option<Recording>,
}

/// Extra field in the JSON of an answer. It marks the answer as replacing an earlier one that the
/// writing device couldn't decrypt.
#[derive(Deserialize)]
struct ReplacementMark {
    /// Heads of the submission that couldn't be decrypted. The values of this question as of these
    /// heads are replaced.
    #[serde(default)]
    replaces_sealed: Vec<EditId>,
}

impl Lane<'_> {
    /// Writes `answers` as one edit. `None` takes an answer back.
    ///
    /// The document changes when the edit is applied.
    pub fn prepare_edit(
        self,
        at: Timestamp,
        answers: &[(NodeId, Option<Answer>)],
    ) -> Result<Vec<u8>, InvalidEdit> {
        self.prepare_replacement(at, answers, &[])
    }

    /// Writes `answers` like [`Self::prepare_edit`], on a device that can't decrypt the submitted
    /// edits `sealed`.
    ///
    /// The new answers replace those in `sealed` to the same questions. Any other answers that this
    /// device hasn't seen conflict with the new ones.
    pub fn prepare_replacement(
        self,
        at: Timestamp,
        answers: &[(NodeId, Option<Answer>)],
        sealed: &[EditId],
    ) -> Result<Vec<u8>, InvalidEdit> {
        let mut entries = BTreeMap::new();
        for (question, answer) in answers {
            let text = mark_replaced(store_answer(answer.as_ref()), sealed);
            if entries.insert(question.to_string(), text).is_some() {
                return Err(InvalidEdit::Twice(question.clone()));
            }
        }
        self.0.prepare_edit(at, self.0.heads(), entries)
    }

    /// Returns whether this version reads all of an entry's `text`.
    pub(super) fn is_known_entry(text: &str) -> bool {
        let answer = read_answer(text);
        let stored = store_answer(answer.as_ref());
        let is_complete = stored == text || {
            let mark = serde_json::from_str::<ReplacementMark>(text);
            let marked = mark_replaced(stored, &mark.map_or_default(|it| it.replaces_sealed));
            is_fully_read(text, serde_json::from_str::<Value>(&marked).ok())
        };
        is_complete && answer.is_none_or(|it| is_known_evidence(&it.evidence))
    }

    /// Returns the questions that `edit` answers or takes back.
    pub fn questions_in(edit: &DocumentEdit) -> BTreeSet<NodeId> {
        edit.written_keys().filter_map(|it| it.parse().ok()).collect()
    }

    /// Returns every answer; those that were taken back are included, without a value.
    pub fn answers(self) -> BTreeMap<NodeId, AnswerState> {
        self.read_answers(None)
    }

    /// Returns the answer to `question`, like [`Self::answers`].
    pub fn answer(self, question: &NodeId) -> Option<AnswerState> {
        self.answer_at(question, None)
    }

    /// Returns the answer to `question` as it was after the edits `at`, or the current one for
    /// `None`.
    pub(super) fn answer_at(self, question: &NodeId, at: Option<&[EditId]>) -> Option<AnswerState> {
        let values = self.drop_replaced(question.as_str(), self.0.values(question.as_str(), at));
        let mut values = values.iter().map(read_value);
        Some(AnswerState { now: values.next()?, conflicting_values: values.collect() })
    }

    /// Returns those of `heads` and their ancestors that answer `question` or take it back.
    pub(crate) fn edits_until(self, question: &NodeId, heads: &[EditId]) -> BTreeSet<EditId> {
        self.0.history(question.as_str(), Some(heads)).iter().map(|it| it.written.edit).collect()
    }

    /// Returns every answer as it was after `edits`. Those that are not here are ignored.
    pub fn answers_at(self, edits: &[EditId]) -> BTreeMap<NodeId, AnswerState> {
        self.read_answers(Some(edits))
    }

    fn read_answers(self, at: Option<&[EditId]>) -> BTreeMap<NodeId, AnswerState> {
        let mut answers = Vec::new();
        // A lane has few distinct levels. Each is parsed once, and shared.
        let mut parsed = BTreeMap::new();
        let mut read = |mut stored: AuthoredValue<String>| {
            let answer = parsed
                .entry(std::mem::take(&mut stored.value))
                .or_insert_with_key(|it| read_answer(it).map(Arc::new));
            to_version(&stored, answer.clone())
        };
        for (key, values) in self.0.entries("", at, |_| true) {
            let mut values = self.drop_replaced(&key, values).into_iter().map(&mut read);
            if let (Ok(question), Some(now)) = (key.parse(), values.next()) {
                answers.push((question, AnswerState { now, conflicting_values: values.collect() }));
            }
        }
        // A tree that is built from a complete list has full nodes.
        answers.into_iter().collect()
    }

    /// Removes from the concurrent `values` of `key` those that another value replaces through its
    /// [`ReplacementMark`].
    fn drop_replaced(self, key: &str, mut values: ConcurrentValues) -> ConcurrentValues {
        if values.len() < 2 {
            return values;
        }
        let marks =
            values.iter().filter_map(|it| serde_json::from_str::<ReplacementMark>(&it.value).ok());
        let sealed: Vec<EditId> = marks.flat_map(|it| it.replaces_sealed).collect();
        let replaced = self.0.values(key, Some(&sealed));
        values.retain(|it| !replaced.contains(it));
        values
    }

    /// Returns every answer that was ever given to `question`, in causal order.
    ///
    /// `counted` are the pinned heads of a revealed or closed review. Answers written after them
    /// are marked as late.
    pub fn history(self, question: &NodeId, counted: Option<&[EditId]>) -> Vec<PastAnswer> {
        let key = question.as_str();
        let all = self.0.history(key, None);
        let in_time = counted.map(|it| self.0.history(key, Some(it)));
        let in_time = in_time.as_ref().unwrap_or(&all);
        let replaced: BTreeSet<EditId> =
            in_time.iter().flat_map(|it| &it.replaced).map(|it| it.edit).collect();
        let latest = in_time.iter().map(|it| &it.written).filter(|it| !replaced.contains(&it.edit));
        let current = self.drop_replaced(key, latest.cloned().collect());
        let past = all.iter().map(|it| PastAnswer {
            counts: current.iter().any(|value| value.edit == it.written.edit),
            is_late: !in_time.iter().any(|other| other.written.edit == it.written.edit),
            value: read_value(&it.written),
        });
        past.collect()
    }
}

fn store_answer(answer: Option<&Answer>) -> String {
    let stored = answer.map(|answer| StoredAnswer {
        value: answer.value.clone(),
        note: answer.note.clone(),
        basis: answer.basis,
        evidence: answer.evidence.iter().map(|it| it.stored_text().to_owned()).collect(),
        recording: answer.recording,
    });
    to_json(&stored)
}

/// Adds the mark that the answer `text` replaces those in the edits `sealed`, if there are any.
fn mark_replaced(text: String, sealed: &[EditId]) -> String {
    if sealed.is_empty() {
        return text;
    }
    let mut fields: Map<String, Value> = serde_json::from_str(&text).unwrap_or_default();
    fields.insert("replaces_sealed".to_owned(), serde_json::json!(sealed));
    Value::from(fields).to_string()
}

/// Reads an answer; `None` where it was taken back, or is invalid.
fn read_answer(text: &str) -> Option<Answer> {
    let StoredAnswer { value, note, basis, evidence, recording } =
        serde_json::from_str(text).ok()?;
    let evidence = evidence.into_iter().map(Evidence::new).collect();
    Some(Answer { value, note, basis, evidence, recording })
}

fn read_value(written: &AuthoredValue<String>) -> AnswerVersion {
    to_version(written, read_answer(&written.value).map(Arc::new))
}

fn to_version(written: &AuthoredValue<String>, answer: Option<Arc<Answer>>) -> AnswerVersion {
    AnswerVersion {
        answer,
        device: Some(written.device),
        at: written.at,
        change: written.edit,
        level: None,
        is_confidential: false,
    }
}

/// Reads a part of an answer. One that this version doesn't know counts as not given.
fn known_or_default<'de, T, D>(from: D) -> Result<T, D::Error>
where
    T: DeserializeOwned + Default,
    D: Deserializer<'de>,
{
    let value = Value::deserialize(from)?;
    Ok(serde_json::from_value(value).unwrap_or_default())
}

/// Serialises an answer as a lane stores it, with the keys of its files.
pub(crate) mod stored {
    use muster_scoring::answer::Answer;
    use serde::{Deserialize as _, Deserializer, Serializer, de::Error as _};

    pub(crate) fn serialize<S: Serializer>(answer: &Answer, to: S) -> Result<S::Ok, S::Error> {
        to.serialize_str(&super::store_answer(Some(answer)))
    }

    pub(crate) fn deserialize<'de, D: Deserializer<'de>>(from: D) -> Result<Answer, D::Error> {
        super::read_answer(&String::deserialize(from)?)
            .ok_or_else(|| D::Error::custom("not an answer"))
    }
}
