//! The *last ratings*: the part of a signed copy that the next review is rated with.
//!
//! **Invariant:** they say who chose which level, so no output contains them.

use std::collections::BTreeMap;

use muster_base::{
    encoding::to_json,
    ids::{MemberId, NodeId, OptionId},
    time::Timestamp,
};
use muster_scoring::{answer::judgement::ChosenLevels, score::Rating};
use serde::{Deserialize, Serialize};

use crate::content::{agreement::Agreement, check::CheckOutcome};

/// The last rating of each question that ever had an answer or an agreement.
pub type LastRatings = BTreeMap<NodeId, LastRating>;

/// The state of a question at the end of a review.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct LastRating<Levels = ChosenLevels> {
    /// The level that each person chose last, in that review or before; `None` for “not
    /// applicable”.
    pub levels: Levels,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub agreed: Option<LastingAgreement>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub below_check: Option<BelowCheck>,
}

/// An agreement that no answer has ended yet. The words of those who disagreed stay in its review.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct LastingAgreement {
    pub agreement: Agreement,
    pub by: Option<MemberId>,
    pub at: Timestamp,
    /// Title of the review in which it was made.
    pub since: String,
}

/// A rating that has fallen below the latest check.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BelowCheck {
    pub check: CheckOutcome,
    pub rating: Rating,
}

/// Each level with the people who chose it, as positions in a list of people.
type GroupedLevels = Vec<(Option<OptionId>, Vec<usize>)>;

/// The stored form of as many last ratings as fit into one edit.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct RatingsPart {
    people: Vec<MemberId>,
    questions: BTreeMap<NodeId, LastRating<GroupedLevels>>,
    /// Whether another part follows.
    pub(crate) continues: bool,
}

impl RatingsPart {
    /// Adds a rating. Returns its length as JSON, in bytes.
    pub(crate) fn insert(&mut self, question: NodeId, rating: LastRating) -> usize {
        let mut groups: BTreeMap<_, Vec<usize>> = BTreeMap::new();
        for (member, level) in rating.levels {
            let position = self.people.iter().position(|it| *it == member);
            groups.entry(level).or_default().push(position.unwrap_or(self.people.len()));
            if position.is_none() {
                self.people.push(member);
            }
        }
        let stored = LastRating {
            levels: Vec::from_iter(groups),
            agreed: rating.agreed,
            below_check: rating.below_check,
        };
        let length = to_json(&(&question, &stored)).len();
        self.questions.insert(question, stored);
        length
    }

    pub(crate) fn into_ratings(self) -> impl Iterator<Item = (NodeId, LastRating)> {
        self.questions.into_iter().map(move |(question, stored)| {
            let mut levels = ChosenLevels::new();
            for (level, positions) in stored.levels {
                let people = positions.iter().filter_map(|it| self.people.get(*it));
                levels.extend(people.map(|it| (*it, level.clone())));
            }
            (
                question,
                LastRating { levels, agreed: stored.agreed, below_check: stored.below_check },
            )
        })
    }
}
