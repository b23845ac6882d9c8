//! Conflicts: an answer, agreed answer or field of an action that was written concurrently.
//!
//! All values are kept until a member chooses one.

use std::collections::BTreeMap;

use muster_base::{
    ids::{ActionId, AssessmentId, DeviceId, MemberId, NodeId, ReviewId},
    time::Timestamp,
};
use muster_scoring::answer::{Answer, AnswerState, AnswerVersion};

use super::{LaneAccess, LaneView, Review, ReviewState, Workspace};
use crate::{
    edit::Agreement,
    plan::{ActionField, AuthoredEntry},
};

/// An answer or agreed answer with several current values.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Conflict {
    pub review: ReviewId,
    pub question: NodeId,
    pub subject: ConflictSubject,
    /// All values. The first one counts until the conflict is resolved.
    pub values: Vec<ConflictingValue>,
}

/// Kind of answer that is in conflict, which decides who may resolve the conflict.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ConflictSubject {
    /// One person's answer, written on two of their devices.
    Answer(MemberId),
    /// A guest's answer, recorded by two members.
    GuestAnswer(MemberId),
    /// The agreed answer, recorded by two facilitators.
    Agreed,
}

/// One of several values that were written concurrently.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ConflictingValue {
    pub content: ConflictContent,
    /// Author, or the member who recorded a guest's answer; `None` if unknown.
    pub by: Option<MemberId>,
    /// The device that wrote it; `None` if unknown.
    pub device: Option<DeviceId>,
    /// Time, as claimed by the author.
    pub at: Timestamp,
}

impl ConflictingValue {
    /// Returns an answer of `member`, which another member may have recorded.
    fn of_answer(member: MemberId, version: &AnswerVersion) -> Self {
        let recording = version.answer.as_ref().and_then(|it| it.recording);
        Self {
            content: ConflictContent::Answer(version.answer.as_deref().cloned()),
            by: Some(recording.map_or(member, |it| it.by)),
            device: version.device,
            at: version.at,
        }
    }
}

/// The content of a value; `None` if it removes the previous one.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ConflictContent {
    /// One person's answer.
    Answer(Option<Answer>),
    /// The agreed answer of the group.
    Agreed(Option<Agreement>),
}

/// A field of an action that was set to different values concurrently.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ConflictingField {
    /// Assessment whose plan has the action.
    pub assessment: AssessmentId,
    pub action: ActionId,
    /// Title of the action.
    pub title: String,
    pub field: ActionField,
    /// All values. The first one counts until the conflict is resolved.
    pub values: Vec<AuthoredEntry>,
}

/// Conflicts in one member's answers that were still unresolved at the reveal.
///
/// “Fixed” means frozen, not repaired: the reveal pinned the answers, so the member can't choose any more.
#[derive(Debug, Clone, PartialEq, Eq, serde::Serialize)]
pub struct FixedConflict {
    pub review: ReviewId,
    pub member: MemberId,
    pub questions: Vec<NodeId>,
}

/// Concurrent values of agreed answers, by question, the one that counts first.
pub type ConflictingAgreements = BTreeMap<NodeId, Vec<ConflictingValue>>;

impl Workspace {
    /// Returns every conflict that this device can read and that can still be resolved. Those that the user may resolve
    /// come first.
    ///
    /// Conflicts in answers can be resolved until the reveal, and conflicts in agreed answers until the closing.
    ///
    /// In a blind review, other members' answers are left out even if this device can decrypt them. Answers
    /// of guests are included for facilitators and owners.
    pub fn conflicts(&self) -> Vec<Conflict> {
        let mut reviews: Vec<&Review> = self.reviews.values().map(AsRef::as_ref).collect();
        reviews.retain(|it| it.state != ReviewState::Closed);
        reviews.sort_by_key(|it| std::cmp::Reverse((it.ordinal, it.id)));
        let mut out: Vec<Conflict> =
            reviews.into_iter().flat_map(|it| self.conflicts_in(it)).collect();
        out.sort_by_key(|it| self.may(it.permission()).is_err());
        out
    }

    /// Returns the conflict in the answer of `member` to `question`, if it is one of [`Self::conflicts`].
    pub fn answer_conflict(
        &self,
        review: ReviewId,
        member: MemberId,
        question: &NodeId,
    ) -> Option<Conflict> {
        let subjects = [ConflictSubject::Answer(member), ConflictSubject::GuestAnswer(member)];
        let mut conflicts = self.conflicts_in(self.reviews.get(&review)?).into_iter();
        conflicts.find(|it| it.question == *question && subjects.contains(&it.subject))
    }

    /// Returns the other members whose own devices wrote conflicting answers in a blind review, each with the
    /// review.
    ///
    /// [`Self::conflicts`] leaves these out, because the answers are hidden until the reveal. Only those members can
    /// resolve them.
    pub fn hidden_conflicts(&self) -> Vec<(ReviewId, MemberId)> {
        let open = self.reviews.values().filter(|it| it.state == ReviewState::Open);
        let blind = open.filter(|it| it.is_secret());
        let all = blind.flat_map(|review| {
            review.members_with_conflicts().into_iter().map(|member| (review.id, member))
        });
        all.filter(|(_, it)| Some(*it) != self.me && !self.may_record_for(*it)).collect()
    }

    /// Returns the conflicts in members' answers that a reveal has frozen.
    ///
    /// Only an agreed answer can still settle such a question. Questions that have one are left out.
    pub fn fixed_conflicts(&self) -> Vec<FixedConflict> {
        let revealed = self.reviews.values().filter(|it| it.state == ReviewState::Revealed);
        let lanes = revealed.flat_map(|review| review.lanes.values().map(move |it| (review, it)));
        let conflicts = lanes.map(|(review, lane)| {
            let agreed = &review.board.agreed;
            let questions = lane
                .counted
                .iter()
                .filter(|(question, state)| state.is_conflict() && !agreed.contains_key(*question));
            let questions = questions.map(|(question, _)| question.clone()).collect();
            FixedConflict { review: review.id, member: lane.member, questions }
        });
        conflicts.filter(|it| !it.questions.is_empty()).collect()
    }

    fn conflicts_in(&self, review: &Review) -> Vec<Conflict> {
        let mut conflicts = Vec::new();
        let mut add = |question: &NodeId, subject, values| {
            let question = question.clone();
            conflicts.push(Conflict { review: review.id, question, subject, values });
        };
        let is_shown = |lane: &&LaneView| match lane.access {
            LaneAccess::Mine => true,
            LaneAccess::Readable => !review.is_secret() || self.may_record_for(lane.member),
            LaneAccess::Sealed => false,
        };
        let lanes = review.lanes.values().filter(|_| review.state == ReviewState::Open);
        for lane in lanes.filter(is_shown) {
            let member = lane.member;
            let subject = if self.is_guest(member) {
                ConflictSubject::GuestAnswer(member)
            } else {
                ConflictSubject::Answer(member)
            };
            for (question, state) in lane.answers.iter().filter(|(_, it)| it.is_conflict()) {
                let all = std::iter::once(&state.now).chain(&state.conflicting_values);
                let values = all.map(|it| ConflictingValue::of_answer(member, it)).collect();
                add(question, subject, values);
            }
        }
        for (question, values) in &review.board.conflicts {
            add(question, ConflictSubject::Agreed, values.clone());
        }
        conflicts
    }

    /// Returns every field of an action that was set to different values concurrently.
    pub fn conflicting_fields(&self) -> Vec<ConflictingField> {
        let plans = self.plans.iter();
        let actions = plans.flat_map(|(at, plan)| plan.actions.values().map(|it| (*at, it)));
        let fields = actions.flat_map(|(assessment, action)| {
            action.conflicts.iter().map(move |(field, values)| ConflictingField {
                assessment,
                action: action.id,
                title: action.title.clone(),
                field: *field,
                values: values.clone(),
            })
        });
        fields.collect()
    }
}

impl Review {
    /// Returns the members whose own devices wrote conflicting answers, as far as this device can read them.
    pub fn members_with_conflicts(&self) -> Vec<MemberId> {
        let has_conflict = |it: &&LaneView| it.answers.values().any(AnswerState::is_conflict);
        self.lanes.values().filter(has_conflict).map(|it| it.member).collect()
    }
}
