//! The streams in which words are stored. Each is erased as a whole.

use muster_base::ids::{AssessmentId, MemberId, ReviewId, StreamId};
use serde::{Deserialize, Serialize};

/// The name of an erased member. From the second on, a number follows.
pub const ERASED_NAME: &str = "Former participant";

/// The occasion of words, which decides their [readers](crate::control::fold::ControlState::reads_words).
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum WordsScope {
    /// The words of a respondent's answers.
    Answers(ReviewId),
    /// Notes of interviews, addresses, and unclear lines of replies.
    Confidential(ReviewId),
    /// Comments on questions, and dissent.
    Discussion(ReviewId),
    /// Comments on actions.
    Plan(AssessmentId),
}

impl WordsScope {
    /// Returns all scopes of `review`.
    pub fn of_review(review: ReviewId) -> [Self; 3] {
        [Self::Answers(review), Self::Confidential(review), Self::Discussion(review)]
    }

    /// Returns the words of `member` in this scope.
    pub fn of(self, member: MemberId) -> WordsStream {
        WordsStream { scope: self, member }
    }
}

/// The words of one member in one scope.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct WordsStream {
    pub scope: WordsScope,
    /// The person whose words they are, also if a facilitator wrote them down.
    pub member: MemberId,
}

impl WordsStream {
    /// Returns the id in the headers of its envelopes.
    pub fn id(self) -> StreamId {
        StreamId::words(&postcard::to_stdvec(&self.scope).unwrap_or_default(), self.member)
    }
}
