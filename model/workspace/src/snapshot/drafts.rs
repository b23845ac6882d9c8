//! *Drafts*: answers that stay on the respondent's device until they are sent.
//!
//! **Invariant:** a draft changes only the current answers and notes of the user's own lane. No
//! result depends on it.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use muster_base::{
    ids::{DeviceId, EditId, MemberId, NodeId, ReviewId},
    time::Timestamp,
};
use muster_scoring::answer::{Answer, AnswerState, AnswerVersion};
use serde::{Deserialize, Serialize};

use super::{LaneAccess, LaneView, Phase, Review, Workspace, progress::Progress};
use crate::{
    control::op::{Role, Secrecy},
    document::answer_free_text::has_any_text,
};

/// The content that a respondent has entered for one question.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Draft {
    Answered(#[serde(with = "crate::document::lane::stored")] Answer),
    /// The note may be empty.
    Unanswered {
        note: String,
    },
}

impl Draft {
    pub fn answer(&self) -> Option<&Answer> {
        match self {
            Self::Answered(answer) => Some(answer),
            Self::Unanswered { .. } => None,
        }
    }

    pub fn note(&self) -> &str {
        match self {
            Self::Answered(Answer { note, .. }) | Self::Unanswered { note } => note,
        }
    }

    /// Returns whether its note, reason or evidence is one of the stored `texts`.
    pub fn repeats(&self, texts: &BTreeSet<String>) -> bool {
        self.answer().is_some_and(|it| has_any_text(it, texts))
    }

    /// Returns only its level. An open answer, or a reason why the question doesn't apply, leaves
    /// nothing to send.
    pub fn without_free_text(&self) -> Option<Self> {
        let mut value = self.answer()?.value.clone();
        value.text_mut().is_none().then(|| Self::Answered(Answer::new(value)))
    }

    /// Gives or takes back the answer. A note that was written before the answer stays.
    #[must_use]
    pub fn with_answer(self, answer: Option<Answer>) -> Self {
        match (self, answer) {
            (Self::Unanswered { note }, Some(new)) if new.note.is_empty() => {
                Self::Answered(Answer { note, ..new })
            }
            (_, Some(new)) => Self::Answered(new),
            (Self::Answered(_), None) => Self::Unanswered { note: String::new() },
            (unanswered, None) => unanswered,
        }
    }

    #[must_use]
    pub fn with_note(self, note: String) -> Self {
        match self {
            Self::Answered(answer) => Self::Answered(Answer { note, ..answer }),
            Self::Unanswered { .. } => Self::Unanswered { note },
        }
    }
}

/// A draft on this device.
#[derive(Debug, Clone, Copy)]
pub struct SavedDraft<'a> {
    pub question: &'a NodeId,
    pub draft: &'a Draft,
    /// The [latest edit](LaneView::latest_edit) when it was saved.
    pub base: Option<EditId>,
    pub at: Timestamp,
}

/// The part of the user's lane that no other device has.
#[derive(Debug, Clone, PartialEq)]
pub struct LaneDrafts {
    /// Questions with a draft; at least one.
    pub questions: BTreeSet<NodeId>,
    sent: Arc<BTreeMap<NodeId, AnswerState>>,
}

/// Returns whether a member with `role` answers in drafts. What a facilitator enters counts at
/// once.
pub fn answers_in_drafts(secrecy: Secrecy, role: Option<Role>) -> bool {
    secrecy == Secrecy::Blind && role == Some(Role::Respondent)
}

impl LaneView {
    /// Returns the lane of a user who has written nothing.
    pub fn empty(member: MemberId) -> Self {
        Self {
            member,
            access: LaneAccess::Mine,
            submitted: None,
            answers: Arc::default(),
            counted: Arc::default(),
            notes: BTreeMap::new(),
            late: BTreeSet::new(),
            alarm: None,
            drafts: None,
        }
    }

    /// Returns the current answers without the drafts.
    pub fn sent_answers(&self) -> &Arc<BTreeMap<NodeId, AnswerState>> {
        self.drafts.as_ref().map_or(&self.answers, |it| &it.sent)
    }

    /// Returns a draft with the current answer and note of `question`.
    pub fn to_draft(&self, question: &NodeId) -> Draft {
        match self.answers.get(question).and_then(|it| it.now.answer.as_deref()) {
            Some(answer) => Draft::Answered(answer.clone()),
            None => {
                Draft::Unanswered { note: self.notes.get(question).cloned().unwrap_or_default() }
            }
        }
    }

    /// Returns whether sending `draft` would change the lane. It always settles a conflict.
    pub fn is_changed_by(&self, question: &NodeId, draft: &Draft) -> bool {
        self.to_draft(question) != *draft
            || self.answers.get(question).is_some_and(AnswerState::is_conflict)
    }

    /// Returns the edit that wrote the current level of `question`.
    pub fn latest_edit(&self, question: &NodeId) -> Option<EditId> {
        self.answers.get(question).map(|it| it.now.change)
    }

    /// An answer that another device of the user has sent since conflicts with the draft.
    fn show_draft(&mut self, saved: &SavedDraft<'_>, device: DeviceId) {
        let SavedDraft { question, draft, base, at } = *saved;
        let sent = self.answers.get(question).map(|it| &it.now);
        let rival = sent.filter(|it| Some(it.change) != base && it.device != Some(device)).cloned();
        let first = || LaneDrafts { questions: BTreeSet::new(), sent: Arc::clone(&self.answers) };
        self.drafts.get_or_insert_with(first).questions.insert(question.clone());
        self.access = LaneAccess::Mine;
        self.notes.remove(question);
        if draft.answer().is_none() && !draft.note().is_empty() {
            self.notes.insert(question.clone(), draft.note().to_owned());
        }
        if draft.answer().is_some() || self.answers.contains_key(question) {
            let now = AnswerVersion {
                answer: draft.answer().cloned().map(Arc::new),
                device: Some(device),
                at,
                change: EditId::from_bytes([0; 32]),
                level: None,
                is_confidential: false,
            };
            let state = AnswerState { now, conflicting_values: Vec::from_iter(rival) };
            Arc::make_mut(&mut self.answers).insert(question.clone(), state);
        }
    }
}

impl Workspace {
    /// Puts a draft in the place of the user's answer.
    pub fn show_draft(&mut self, review: ReviewId, saved: &SavedDraft<'_>) {
        let Some((me, review)) = self.me.zip(self.reviews.get_mut(&review)) else { return };
        let lane = Arc::make_mut(review).lanes.entry(me).or_insert_with(|| LaneView::empty(me));
        if lane.is_changed_by(saved.question, saved.draft) {
            lane.show_draft(saved, self.device);
        }
    }

    /// Returns whether the user has drafts in `review` that can still be sent.
    pub fn has_drafts(&self, review: &Review) -> bool {
        review.phase() != Phase::Finished
            && self.me.and_then(|me| review.lanes.get(&me)).is_some_and(|it| it.drafts.is_some())
    }

    /// Returns the number of drafts that can still be sent.
    pub fn draft_count(&self) -> usize {
        let lanes =
            self.reviews.values().filter(|it| self.has_drafts(it)).flat_map(|it| it.lanes.values());
        lanes.flat_map(|it| &it.drafts).map(|it| it.questions.len()).sum()
    }

    /// Returns whether the user's next answer in `review` is a draft. After a promotion, that holds
    /// until they send.
    pub fn keeps_drafts(&self, review: &Review) -> bool {
        answers_in_drafts(review.secrecy, self.my_role()) || self.has_drafts(review)
    }

    /// Counts the user's unsent answers in each running review with drafts. Until the first Send,
    /// that is their progress.
    pub fn unsent_counts(&self) -> BTreeMap<ReviewId, usize> {
        let count = |review: &Arc<Review>| {
            let lane = review.lanes.get(&self.me?)?;
            if lane.submitted.is_some() {
                return Some((review.id, lane.drafts.as_ref()?.questions.len()));
            }
            let framework = self.framework_of(review)?;
            let mut questions = review.questions_of(framework, lane.member);
            if questions.is_empty() {
                questions = review.questions(framework);
            }
            let progress = Progress::count(framework, &questions, |it| {
                review.answer_of(lane.member, it).is_some()
            });
            Some((review.id, progress.answered))
        };
        self.reviews.values().filter(|it| self.has_drafts(it)).filter_map(count).collect()
    }
}
