//! Conflicts: an answer, or any value of the facilitators, that was written concurrently.
//!
//! All values are kept until a member chooses one.

use muster_base::{
    ids::{ActionId, AssessmentId, MemberId, NodeId, ReviewId},
    time::Timestamp,
};
use muster_scoring::answer::{AnswerState, judgement::Check, setting::Setting};

use super::{LaneView, Review};
use crate::{
    content::action::{ActionEntry, FollowUpKey, FollowUpValue},
    document::ConflictingValue,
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

/// Different values that facilitators gave one field concurrently.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RivalEdits {
    pub assessment: AssessmentId,
    /// At least two. The first one counts until the conflict is resolved.
    pub values: Vec<RivalEdit>,
}

/// One of several concurrent values.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RivalEdit {
    pub value: SharedValue,
    /// Author; `None` if unknown.
    pub by: Option<MemberId>,
    /// Time, as claimed by the author.
    pub at: Timestamp,
}

/// A value in a dossier, with its place.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum SharedValue {
    Action(ActionId, ActionEntry),
    FollowUp(FollowUpKey, Option<FollowUpValue>),
    Setting(ReviewId, Setting),
}

impl SharedValue {
    /// Returns the check that it holds, with its question.
    pub fn as_check(&self) -> Option<(&NodeId, &Check)> {
        let Self::FollowUp(_, Some(FollowUpValue::CheckRecord(record))) = self else { return None };
        Some((&record.question, &record.check))
    }
}

/// Conflicts in one member's answers that were still unresolved at the reveal.
///
/// “Fixed” means frozen, not repaired: the reveal pinned the answers, so the member can't choose
/// any more.
#[derive(Debug, Clone, PartialEq, Eq, serde::Serialize)]
pub struct FixedConflict {
    pub review: ReviewId,
    pub member: MemberId,
    pub questions: Vec<NodeId>,
}

impl Review {
    /// Returns the members whose own devices wrote conflicting answers, as far as this device can
    /// read them.
    pub fn members_with_conflicts(&self) -> Vec<MemberId> {
        let has_conflict = |it: &&LaneView| it.answers.values().any(AnswerState::is_conflict);
        self.lanes.values().filter(has_conflict).map(|it| it.member).collect()
    }
}
