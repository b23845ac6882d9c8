//! Conflicts: an answer, agreed answer or field of an action that was written concurrently.
//!
//! All values are kept until a member chooses one.

use muster_base::ids::{ActionId, AssessmentId, MemberId, NodeId, ReviewId};
use muster_scoring::answer::AnswerState;

use super::{LaneView, Review};
use crate::{
    content::action::{ActionField, AuthoredEntry},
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

impl Review {
    /// Returns the members whose own devices wrote conflicting answers, as far as this device can read them.
    pub fn members_with_conflicts(&self) -> Vec<MemberId> {
        let has_conflict = |it: &&LaneView| it.answers.values().any(AnswerState::is_conflict);
        self.lanes.values().filter(has_conflict).map(|it| it.member).collect()
    }
}
