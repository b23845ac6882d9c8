//! Takes the free text out of new answers, and joins stored texts to their levels.
//!
//! A note stays when the level changes. Each text names the level that it was written for, so that
//! a level which was pinned, signed or replaced is shown with the free text of its time.

use std::{
    cell::LazyCell,
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use itertools::Itertools as _;
use muster_base::{
    encoding::to_json,
    ids::{EditId, NodeId},
    time::Timestamp,
};
use muster_scoring::answer::{
    Answer, AnswerState, AnswerValue, AnswerVersion, PastAnswer,
    evidence::{Evidence, EvidenceContent},
};

use crate::{
    content::free_text::{
        AnswerField, Subject, Text, TextContent, Texts, current_versions, versions_of,
    },
    control::{FreeTextScope, FreeTextStream},
    document::Lane,
};

const FIELDS: [AnswerField; 3] = [AnswerField::Note, AnswerField::Value, AnswerField::Evidence];

/// Most concurrent versions of a text that are shown or replaced at once.
const MAX_CONCURRENT: usize = 16;

/// The free text of one respondent's answers in one review, as far as this device may read it.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct AnswerFreeText {
    /// Their own free text, and the notes of interviews.
    pub(crate) streams: [Texts; 2],
}

impl AnswerFreeText {
    /// Returns all versions of a field, the latest last.
    fn versions(&self, question: &NodeId, field: AnswerField) -> Vec<&Text> {
        let subject = Subject::Answer(question.clone(), field);
        let found = self.streams.iter().flat_map(|it| versions_of(it, &subject));
        found.map(AsRef::as_ref).sorted_by_key(|it: &&Text| it.order()).collect()
    }

    /// Returns the current versions of a field, the latest first. Texts whose level fails `fits`
    /// are ignored.
    fn current(
        &self,
        question: &NodeId,
        field: AnswerField,
        fits: &dyn Fn(EditId) -> bool,
    ) -> Vec<&Text> {
        let mut versions = self.versions(question, field);
        versions.retain(|it| it.content.level.is_none_or(fits));
        current_versions(versions).into_iter().rev().take(MAX_CONCURRENT).collect()
    }

    /// Returns the note on `question` that remains without a level: one from an interview, or from
    /// before any level.
    pub fn independent_note(&self, question: &NodeId) -> Option<&str> {
        let note = *self.current(question, AnswerField::Note, &|_| true).first()?;
        (note.content.level.is_none() || is_confidential(note)).then_some(&note.content.text)
    }

    /// Returns the latest note on `question`; empty if there is none.
    pub fn note(&self, question: &NodeId) -> &str {
        self.current(question, AnswerField::Note, &|_| true)
            .first()
            .map_or("", |it| &it.content.text)
    }

    /// Returns the texts that store the free text of `answer` in `stream`. Unchanged free text
    /// needs none.
    pub fn changed_texts(
        &self,
        stream: FreeTextStream,
        question: &NodeId,
        answer: &Answer,
        at: Timestamp,
    ) -> Vec<TextContent> {
        let mut texts = Vec::new();
        for field in FIELDS {
            let Some(text) = field_text(answer, field) else { continue };
            let current = self.current(question, field, &|_| true);
            let is_stored = if current.is_empty() {
                text.is_empty()
            } else {
                current.iter().all(|it| it.content.text == text)
            };
            if is_stored {
                continue;
            }
            // Adding to the notes of an interview must not give them new readers.
            let repeated = current
                .iter()
                .find(|it| is_confidential(it) && repeats(answer, &text, &it.content));
            let stream = repeated.map_or(stream, |it| it.content.stream);
            texts.push(TextContent {
                number: current.first().map_or(0, |it| it.content.number.saturating_add(1)),
                replaces: current.iter().map(|it| it.id).collect(),
                ..TextContent::new(stream, Subject::Answer(question.clone(), field), text, at)
            });
        }
        texts
    }

    /// Returns the texts that are no part of the current answers in `lane`.
    pub fn replaced_texts(&self, lane: Lane<'_>) -> Vec<&TextContent> {
        let answers = self.answers(lane);
        let subjects: BTreeSet<&Subject> =
            self.streams.iter().flat_map(|it| it.iter()).map(|it| &it.content.subject).collect();
        let mut replaced = Vec::new();
        for subject in subjects {
            let Subject::Answer(question, field) = subject else { continue };
            let values = answers
                .get(question)
                .into_iter()
                .flat_map(|it| it.conflicting_values.iter().chain([&it.now]));
            let given: Vec<&Answer> = values.filter_map(|it| it.answer.as_deref()).collect();
            let mut current = self.current(question, *field, &|_| true);
            // A removed reason or piece of evidence has no later version.
            if *field != AnswerField::Note
                && given.iter().all(|it| field_text(it, *field).is_none())
            {
                current.clear();
            }
            let mut earlier = self.versions(question, *field);
            // A text arrives before its level.
            if earlier.iter().filter_map(|it| it.content.level).any(|it| !lane.0.has_edits(&[it])) {
                continue;
            }
            earlier.retain(|it| !current.contains(it) && !is_confidential(it));
            replaced.extend(earlier.iter().map(|it| &it.content));
        }
        replaced
    }

    /// Returns `text` as the successor of all versions of its field. Otherwise, erasing the version
    /// in between would make an older one current again.
    pub fn replacing_all(&self, text: TextContent) -> TextContent {
        let Subject::Answer(question, field) = &text.subject else { return text };
        let replaces = self.versions(question, *field).iter().map(|it| it.id).collect();
        TextContent { replaces, ..text }
    }

    /// Returns a copy of each current text of `lane`, which replaces all versions of its field.
    pub fn copies_of_current(&self, lane: Lane<'_>) -> Vec<TextContent> {
        let outdated = self.replaced_texts(lane);
        let mut copies = Vec::new();
        for text in self.streams.iter().flat_map(|it| it.iter()).map(|it| &it.content) {
            if matches!(text.subject, Subject::Answer(..)) && !outdated.contains(&text) {
                let number = text.number.saturating_add(1);
                copies.push(self.replacing_all(TextContent { number, ..text.clone() }));
            }
        }
        copies
    }

    /// Returns whether `text` is part of an answer that `lane` has as of `heads`.
    pub(crate) fn is_part_of_answer(&self, text: &Text, lane: Lane<'_>, heads: &[EditId]) -> bool {
        let Subject::Answer(question, field) = &text.content.subject else { return false };
        let Some(state) = lane.answer_at(question, Some(heads)) else { return false };
        let concurrent = level_edits(&state);
        let earlier = lane.edits_until(question, heads);
        state.conflicting_values.iter().chain([&state.now]).any(|level| {
            let fits =
                |it| it == level.change || !concurrent.contains(&it) && earlier.contains(&it);
            level.answer.as_deref().is_some_and(|it| has_field(it, *field))
                && self.current(question, *field, &fits).iter().any(|it| it.id == text.id)
        })
    }

    /// Returns the answer to `question` that counts in `lane`, with its free text.
    pub fn answer(&self, lane: Lane<'_>, question: &NodeId) -> Option<Answer> {
        let mut state = lane.answer(question)?;
        self.join_state(question, &mut state, &|it| lane.0.has_edits(&[it]));
        state.now.answer.map(Arc::unwrap_or_clone)
    }

    /// Returns the current answers of `lane` with their free text.
    pub(crate) fn answers(&self, lane: Lane<'_>) -> BTreeMap<NodeId, AnswerState> {
        let mut answers = lane.answers();
        let mut with_text = BTreeSet::new();
        for text in self.streams.iter().flat_map(|it| it.iter()) {
            if let Subject::Answer(question, _) = &text.content.subject {
                with_text.insert(question);
            }
        }
        for (question, state) in &mut answers {
            if with_text.contains(question) || !is_plain_level(state) {
                self.join_state(question, state, &|it| lane.0.has_edits(&[it]));
            }
        }
        answers
    }

    /// Returns the answers of `lane` as of `heads`. Those that are still among the `current` ones
    /// have the current free text.
    pub(crate) fn answers_at(
        &self,
        lane: Lane<'_>,
        heads: &[EditId],
        current: &BTreeMap<NodeId, AnswerState>,
    ) -> BTreeMap<NodeId, AnswerState> {
        let mut answers = lane.answers_at(heads);
        for (question, state) in &mut answers {
            let levels = level_edits(state);
            if let Some(same) = current.get(question).filter(|it| level_edits(it) == levels) {
                state.clone_from(same);
            } else {
                // A late edit from another device can have an earlier logical time, so only
                // ancestors will do.
                let earlier = LazyCell::new(|| lane.edits_until(question, heads));
                self.join_state(question, state, &|it| earlier.contains(&it));
            }
        }
        answers
    }

    /// Returns the notes on the questions that `answers` leave unanswered.
    pub(crate) fn notes_without_level(
        &self,
        answers: &BTreeMap<NodeId, AnswerState>,
    ) -> BTreeMap<NodeId, String> {
        let mut notes = BTreeMap::new();
        for text in self.streams.iter().flat_map(|it| it.iter()) {
            let Subject::Answer(question, AnswerField::Note) = &text.content.subject else {
                continue;
            };
            let state = answers.get(question);
            if notes.contains_key(question) || state.is_some_and(AnswerState::is_given) {
                continue;
            }
            let fits = |edit| state.is_some_and(|it| is_up_to(edit, it.now.change));
            // There is no conflict to resolve without a level, so concurrent versions are all kept.
            let current = self.current(question, AnswerField::Note, &fits);
            let parts = current.iter().rev().map(|it| it.content.text.as_str());
            notes.insert(question.clone(), parts.filter(|it| !it.is_empty()).dedup().join("\n\n"));
        }
        notes.retain(|_, it| !it.is_empty());
        notes
    }

    /// Adds the free text to the `levels` that were ever given to `question`. A changed note is an
    /// entry of its own.
    pub(crate) fn history(&self, question: &NodeId, levels: Vec<PastAnswer>) -> Vec<PastAnswer> {
        let notes = self.versions(question, AnswerField::Note);
        let mut history = Vec::new();
        for past in levels {
            let level = &past.value;
            let edit = past.value.change;
            let mut own =
                notes.iter().copied().filter(|it| it.content.level == Some(edit)).peekable();
            let earlier =
                self.current(question, AnswerField::Note, &|it| it != edit && is_up_to(it, edit));
            let first = own.next_if(|it| it.content.at == level.at).or(earlier.first().copied());
            let [value, evidence] = [AnswerField::Value, AnswerField::Evidence].map(|field| {
                self.current(question, field, &|it| is_up_to(it, edit)).first().copied()
            });
            let mut version = Self::join(level, [first, value, evidence]);
            for note in own.filter(|_| level.answer.is_some()) {
                history.push(PastAnswer { value: version, counts: false, is_late: past.is_late });
                version = written_as(Self::join(level, [Some(note), value, evidence]), note);
            }
            history.push(PastAnswer { value: version, ..past });
        }
        history
    }

    /// Adds the free text to each concurrent level. Concurrent notes on one level become
    /// conflicting answers.
    fn join_state(
        &self,
        question: &NodeId,
        state: &mut AnswerState,
        fits: &dyn Fn(EditId) -> bool,
    ) {
        let edits = level_edits(state);
        let mut rivals = Vec::new();
        for level in std::iter::once(&mut state.now).chain(&mut state.conflicting_values) {
            let own = level.change;
            let fits_level = |it| it == own || !edits.contains(&it) && fits(it);
            let [notes, values, evidence] =
                FIELDS.map(|it| self.current(question, it, &fits_level));
            let with_note = |note| {
                Self::join(level, [note, values.first().copied(), evidence.first().copied()])
            };
            rivals.extend(notes.iter().skip(1).map(|it| written_as(with_note(Some(*it)), it)));
            *level = with_note(notes.first().copied());
        }
        state.conflicting_values.extend(rivals);
    }

    /// Returns `version` with a text for each of [`FIELDS`]. Evidence counts only if its kind and
    /// date are the level's.
    fn join(version: &AnswerVersion, texts: [Option<&Text>; 3]) -> AnswerVersion {
        let Some(stored) = &version.answer else { return version.clone() };
        let level = Arc::clone(stored);
        let mut answer = Answer::clone(&level);
        answer.clear_placeholders();
        let [note, value, evidence] = texts;
        let mut used = Vec::new();
        for (field, text) in [(Some(&mut answer.note), note), (answer.value.text_mut(), value)] {
            if let Some((field, text)) = field.zip(text) {
                field.clone_from(&text.content.text);
                used.push(text);
            }
        }
        let pieces = evidence.map_or_default(|it| it.content.evidence());
        for (placeholder, piece) in answer.evidence.iter_mut().zip(pieces) {
            if piece.withheld() == *placeholder {
                *placeholder = piece;
                used.extend(evidence);
            }
        }
        if answer == *level {
            return AnswerVersion { answer: Some(level), ..version.clone() };
        }
        let is_confidential = used.into_iter().any(is_confidential);
        AnswerVersion {
            answer: Some(Arc::new(answer)),
            level: Some(level),
            is_confidential,
            ..*version
        }
    }
}

/// Returns whether a field of `answer` is stored as one of `texts`.
pub(crate) fn has_any_text(answer: &Answer, texts: &BTreeSet<String>) -> bool {
    FIELDS
        .iter()
        .filter_map(|it| field_text(answer, *it))
        .any(|it| !it.is_empty() && texts.contains(&it))
}

/// Returns the text that stores a field; `None` if the answer has no such field, or this device
/// can't read it.
fn field_text(answer: &Answer, field: AnswerField) -> Option<String> {
    match field {
        AnswerField::Note => Some(answer.note.clone()),
        AnswerField::Value => answer.value.clone().text_mut().map(std::mem::take),
        AnswerField::Evidence => {
            if answer.evidence.iter().all(|it| it.content() == EvidenceContent::Withheld) {
                return None;
            }
            let pieces: Vec<&str> = answer.evidence.iter().map(Evidence::stored_text).collect();
            Some(to_json(&pieces))
        }
    }
}

/// Returns whether the stored `level` has a place for the text of `field`.
fn has_field(level: &Answer, field: AnswerField) -> bool {
    match field {
        AnswerField::Note => true,
        AnswerField::Value => level.value.clone().text_mut().is_some(),
        AnswerField::Evidence => !level.evidence.is_empty(),
    }
}

/// Returns whether `text`, a field of `answer`, keeps a sentence or a piece of evidence of its
/// `earlier` version.
fn repeats(answer: &Answer, text: &str, earlier: &TextContent) -> bool {
    if matches!(earlier.subject, Subject::Answer(_, AnswerField::Evidence)) {
        return earlier.evidence().iter().any(|it| answer.evidence.contains(it));
    }
    let mut sentences = earlier.text.split(['\n', '.', '!', '?']).map(str::trim);
    sentences.any(|it| !it.is_empty() && text.contains(it))
}

/// Returns whether `state` is one level without a placeholder for a note.
fn is_plain_level(state: &AnswerState) -> bool {
    let is_plain = |it: &Answer| matches!(it.value, AnswerValue::Option(_)) && it.note.is_empty();
    state.conflicting_values.is_empty() && state.now.answer.as_deref().is_some_and(is_plain)
}

fn is_confidential(text: &Text) -> bool {
    matches!(text.content.stream.scope, FreeTextScope::Confidential(_))
}

/// Gives `version` the device and time of `note`.
fn written_as(version: AnswerVersion, note: &Text) -> AnswerVersion {
    AnswerVersion { device: Some(note.author), at: note.content.at, ..version }
}

/// Returns the edits that wrote the concurrent levels of `state`, sorted.
fn level_edits(state: &AnswerState) -> Vec<EditId> {
    let versions = state.conflicting_values.iter().chain([&state.now]);
    versions.map(|it| it.change).sorted().dedup().collect()
}

/// Returns whether `edit` is `last`, or has an earlier logical time. An edit's id begins with that
/// time.
fn is_up_to(edit: EditId, last: EditId) -> bool {
    edit == last || edit.as_bytes().first_chunk::<4>() < last.as_bytes().first_chunk::<4>()
}
