//! The streams in which free text is stored. Each is erased as a whole.

use muster_base::{
    encoding::to_postcard,
    ids::{AssessmentId, MemberId, ReviewId, StreamId},
};
use serde::{Deserialize, Serialize};

/// The name of an erased member. From the second on, a number follows.
pub const ERASED_NAME: &str = "Former participant";

/// The occasion of free text, which decides its
/// [readers](crate::control::fold::ControlState::reads_free_text).
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum FreeTextScope {
    /// The free text of a respondent's answers.
    Answers(ReviewId),
    /// Notes of interviews, addresses, and unclear lines of replies.
    Confidential(ReviewId),
    /// Comments on questions, and dissent.
    Discussion(ReviewId),
    /// Comments on actions.
    Plan(AssessmentId),
}

impl FreeTextScope {
    /// Returns all scopes of `review`.
    pub fn of_review(review: ReviewId) -> [Self; 3] {
        [Self::Answers(review), Self::Confidential(review), Self::Discussion(review)]
    }

    /// Returns the free text of `member` in this scope.
    pub fn of(self, member: MemberId) -> FreeTextStream {
        FreeTextStream { scope: self, member }
    }
}

/// The free text of one member in one scope.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct FreeTextStream {
    pub scope: FreeTextScope,
    /// The person whose free text it is, also if a facilitator wrote it down.
    pub member: MemberId,
}

impl FreeTextStream {
    /// Returns the id in the headers of its envelopes.
    pub fn id(self) -> StreamId {
        StreamId::free_text(&to_postcard(&self.scope), self.member)
    }
}
