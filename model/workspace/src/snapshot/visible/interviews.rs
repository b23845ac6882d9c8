//! Keeps the free text of interviews out of files, and all free text off screens that other people
//! see.

use std::{iter, sync::Arc};

use muster_scoring::answer::{
    Answer, AnswerRoute, AnswerValue, AnswerVersion,
    evidence::{Evidence, EvidenceContent},
};

use crate::{
    control::op::Role,
    snapshot::{LaneView, Workspace},
};

/// Returns whether `version` may have free text from an interview.
pub fn is_from_interview(version: &AnswerVersion) -> bool {
    let recording = version.answer.as_ref().and_then(|it| it.recording);
    version.is_confidential || recording.is_some_and(|it| it.route == AnswerRoute::Interview)
}

/// Returns whether `version` holds free text that only facilitators and owners read.
pub fn has_private_text(version: &AnswerVersion) -> bool {
    version.is_confidential
        && version.answer.as_deref().is_some_and(|it| typed_texts(it).next().is_some())
}

/// Returns whether the text of `value` was erased, or can't be read here.
pub fn lacks_free_text(value: &AnswerValue) -> bool {
    matches!(value, AnswerValue::Text(text) | AnswerValue::NotApplicable { reason: text } if text.is_empty())
}

/// Returns the answer as a sheet may repeat it: without the free text of an interview. Returns
/// `None` if no value is left.
pub fn for_respondent(version: &AnswerVersion) -> Option<Answer> {
    let mut answer = version.answer.as_deref()?.clone();
    if is_from_interview(version) {
        drop_free_text(&mut answer);
    }
    answer.evidence.retain(|it| it.content() != EvidenceContent::Withheld);
    (!lacks_free_text(&answer.value)).then_some(answer)
}

/// Takes out all that an interviewer has worded. Files and links stay.
fn drop_free_text(answer: &mut Answer) {
    answer.note.clear();
    if let Some(text) = answer.value.text_mut() {
        text.clear();
    }
    for piece in
        answer.evidence.iter_mut().filter(|it| matches!(it.content(), EvidenceContent::Text(_)))
    {
        *piece = Evidence::withheld(piece);
    }
}

/// Returns the texts that [`drop_free_text`] takes out.
fn typed_texts(answer: &Answer) -> impl Iterator<Item = &str> {
    let value =
        if let AnswerValue::Text(it) | AnswerValue::NotApplicable { reason: it } = &answer.value {
            it.as_str()
        } else {
            ""
        };
    let evidence =
        answer.evidence.iter().filter(|it| matches!(it.content(), EvidenceContent::Text(_)));
    [value, &answer.note]
        .into_iter()
        .chain(evidence.map(Evidence::stored_text))
        .filter(|it| !it.is_empty())
}

impl LaneView {
    /// Returns whether `answer` repeats a text that was taken down in an interview in this lane.
    pub(crate) fn has_interview_text_of(&self, answer: &Answer) -> bool {
        typed_texts(answer).any(|text| {
            let interviews = self.counted.values().filter(|it| is_from_interview(&it.now));
            interviews
                .filter_map(|it| it.now.answer.as_deref())
                .flat_map(typed_texts)
                .any(|it| it == text)
        })
    }

    /// Returns whether any answer in the lane is [from an interview](is_from_interview).
    pub fn has_interview(&self) -> bool {
        let mut states = self.answers.values().chain(self.counted.values());
        states.any(|it| iter::once(&it.now).chain(&it.conflicting_values).any(is_from_interview))
    }
}

/// Returns every version of the answers in `lane`.
fn versions_mut(lane: &mut LaneView) -> impl Iterator<Item = &mut AnswerVersion> {
    let states = [&mut lane.answers, &mut lane.counted].into_iter();
    let states = states.flat_map(|it| Arc::make_mut(it).values_mut());
    states.flat_map(|it| iter::once(&mut it.now).chain(&mut it.conflicting_values))
}

impl Workspace {
    /// Returns whether the user reads the notes and evidence of other people's answers.
    pub fn reads_notes(&self) -> bool {
        self.my_role() >= Some(Role::Facilitator)
    }

    /// Returns whether any review has free text that was taken down in an interview, and that
    /// `role` reads.
    pub fn has_interview_notes_for(&self, role: Role) -> bool {
        role >= Role::Facilitator
            && self.reviews.values().flat_map(|it| it.lanes.values()).any(|lane| {
                lane.answers.values().any(|it| it.now.is_confidential)
                    || self.is_guest(lane.member) && !lane.notes.is_empty()
            })
    }

    /// Takes the free text of all interviews out of the lanes, and drops unclear lines of replies.
    /// Results stay as they are.
    #[must_use]
    pub(super) fn without_interview_notes(mut self) -> Self {
        for lane in self.reviews.values_mut().flat_map(|it| Arc::make_mut(it).lanes.values_mut()) {
            if lane.has_interview() || self.members.get(&lane.member).is_none_or(|it| it.guest) {
                lane.notes.clear();
                let interviews = versions_mut(lane).filter(|it| is_from_interview(it));
                for answer in interviews.filter_map(|it| it.answer.as_mut()) {
                    drop_free_text(Arc::make_mut(answer));
                }
            }
        }
        for review in self.reviews.values_mut() {
            Arc::make_mut(review).dossier.unclear_lines.clear();
        }
        self
    }

    /// Takes out everything of an answer that only facilitators and owners read: notes, reasons,
    /// open answers and evidence. Results stay as they are.
    #[must_use]
    pub fn without_free_text(mut self) -> Self {
        for review in self.reviews.values_mut().map(Arc::make_mut) {
            review.dossier.unclear_lines.clear();
            for lane in review.lanes.values_mut() {
                lane.notes.clear();
                for answer in versions_mut(lane).filter_map(|it| it.answer.as_mut()) {
                    let answer = Arc::make_mut(answer);
                    drop_free_text(answer);
                    answer.evidence = answer.evidence.iter().map(Evidence::withheld).collect();
                }
            }
        }
        self
    }
}
