//! Follow-ups between two reviews: verdicts on findings, the decision asked for, and completed routines.
//!
//! **Invariant:** they are no input of the review that they name, so they change neither its result nor its signature.

use muster_base::{
    exact::Exact,
    ids::{ActionId, Name, ReviewId},
    time::Date,
};
use muster_scoring::answer::judgement::FindingStatus;
use serde::{Deserialize, Serialize};

use super::{ActionPlan, Estimate};

/// Maximum length of the decision asked for, in characters.
pub const MAX_REQUEST: usize = 400;

/// Subject of a follow-up. Its value is the [`FollowUpValue`] of the same name.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum FollowUpKey {
    /// A finding of a review.
    Verdict(ReviewId, Name),
    /// The decision that a review asks for.
    Request(ReviewId),
    /// A routine, and a day on which it was done.
    Completion(ActionId, Date),
    /// An action that was copied from another plan.
    Estimate(ActionId),
    /// The reviews to come.
    Interval,
}

/// Content of a follow-up.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum FollowUpValue {
    Verdict(Verdict),
    Request(DecisionRequest),
    Completion { figure: Option<Exact> },
    Estimate(Estimate),
    Interval(ReviewInterval),
}

/// A follow-up to write; `None` takes it back.
pub type FollowUpEntry = (FollowUpKey, Option<FollowUpValue>);

/// A facilitator's verdict on a finding, given after its review.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Verdict {
    pub status: FindingStatus,
    /// Management's response. If it is empty, the review's applies.
    pub response: String,
    pub day: Date,
}

/// The decision that management is asked for.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DecisionRequest {
    pub text: String,
    /// Day on which it was written.
    pub day: Date,
}

impl DecisionRequest {
    /// Number of days within which the meeting that it was written for is taken to be over.
    const LASTS_DAYS: i64 = 60;

    /// Returns whether a page of `today` still asks for it.
    pub fn is_current(&self, today: Date) -> bool {
        today.days_since_epoch() - self.day.days_since_epoch() <= Self::LASTS_DAYS
    }
}

impl ActionPlan {
    /// Returns the verdict that a finding got after `review`.
    pub fn verdict(&self, review: ReviewId, finding: &Name) -> Option<&Verdict> {
        let value = self.follow_ups.get(&FollowUpKey::Verdict(review, finding.clone()))?;
        if let FollowUpValue::Verdict(it) = value { Some(it) } else { None }
    }

    /// Returns the decision that `review` asks for.
    pub fn request(&self, review: ReviewId) -> Option<&DecisionRequest> {
        let value = self.follow_ups.get(&FollowUpKey::Request(review))?;
        if let FollowUpValue::Request(it) = value { Some(it) } else { None }
    }
}

/// Time from the day of a result until the next review is due.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum ReviewInterval {
    Quarter,
    #[default]
    HalfYear,
    Year,
}

impl ReviewInterval {
    /// Every interval, the shortest first.
    pub const ALL: [Self; 3] = [Self::Quarter, Self::HalfYear, Self::Year];

    /// Returns its length in calendar months.
    pub fn months(self) -> u8 {
        match self {
            Self::Quarter => 3,
            Self::HalfYear => 6,
            Self::Year => 12,
        }
    }
}
