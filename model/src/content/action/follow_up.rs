//! Follow-ups, which can be written on any day: findings, checks between reviews, the summary,
//! paragraphs on dimensions, the decision asked for, and completed routines.
//!
//! **Invariant:** they are no input of the review that they name, so they change neither its result
//! nor its signature.

use muster_base::{
    exact::Exact,
    ids::{ActionId, Name, NodeId, ReviewId},
    time::Date,
};
use muster_scoring::answer::judgement::{Check, FindingStatus};
use serde::{Deserialize, Serialize};

use super::{ActionPlan, Estimate};
use crate::content::finding::{FindingEntry, FindingField};

/// Maximum length of the decision asked for, in characters.
pub const MAX_REQUEST: usize = 400;
/// Maximum length of the paragraph on a dimension, in characters.
pub const MAX_PARAGRAPH: usize = 2_000;

/// Subject of a follow-up. Its value is the [`FollowUpValue`] of the same name.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum FollowUpKey {
    Finding(Name, FindingField),
    /// The check of a question after a review.
    Check(ReviewId, NodeId),
    /// The check that a retest has overwritten, with a [`FollowUpValue::Check`]. It returns if the
    /// retest is withdrawn.
    ReplacedCheck {
        review: ReviewId,
        question: NodeId,
        is_after_review: bool,
    },
    Summary(ReviewId),
    /// A finding of a review, in format 3.
    Verdict(ReviewId, Name),
    /// The decision that a review asks for.
    Request(ReviewId),
    /// A routine, and a day on which it was done.
    Completion(ActionId, Date),
    /// An action that was copied from another plan.
    Estimate(ActionId),
    /// The reviews to come.
    Interval,
    /// A facilitator's words on one dimension of a review.
    Paragraph(ReviewId, NodeId),
}

/// Content of a follow-up.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum FollowUpValue {
    Finding(FindingEntry),
    /// `None` withdraws the check before it.
    Check(Option<Check>),
    Summary(WrittenSummary),
    Verdict(Verdict),
    Request(DecisionRequest),
    Completion {
        figure: Option<Exact>,
    },
    Estimate(Estimate),
    Interval(ReviewInterval),
    Paragraph(String),
}

impl FollowUpValue {
    /// Returns whether both say the same, whoever wrote them and when. Two records of one finding
    /// always do.
    pub(crate) fn agrees_with(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::Finding(FindingEntry::Record(_)), _) => true,
            (
                Self::Finding(FindingEntry::State(one)),
                Self::Finding(FindingEntry::State(other)),
            ) => one.state == other.state && one.note == other.note,
            (Self::Verdict(one), Self::Verdict(other)) => {
                one.status == other.status && one.response == other.response
            }
            (Self::Check(Some(one)), Self::Check(Some(other))) => {
                *one == Check { by: one.by, ..other.clone() }
            }
            (Self::Summary(one), Self::Summary(other)) => one.text == other.text,
            (Self::Request(one), Self::Request(other)) => one.text == other.text,
            _ => self == other,
        }
    }

    /// Returns whether it only takes an earlier value away.
    pub(crate) fn is_deletion(&self) -> bool {
        matches!(self, Self::Finding(FindingEntry::Record(it)) if it.deleted.is_some())
            || matches!(self, Self::Summary(it) if it.text.is_empty())
            || *self == Self::Check(None)
    }
}

/// A facilitator's own words about a result.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct WrittenSummary {
    pub text: String,
    pub day: Date,
    /// The [`result_mark`](muster_scoring::score::result_mark) of the result that it was written
    /// about.
    pub about: String,
}

/// A follow-up to write; `None` takes it back.
pub type FollowUpEntry = (FollowUpKey, Option<FollowUpValue>);

/// A facilitator's verdict on a finding, as format 3 stored it after a review.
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
    pub(crate) fn verdict(&self, review: ReviewId, finding: &Name) -> Option<&Verdict> {
        let value = self.follow_ups.get(&FollowUpKey::Verdict(review, finding.clone()))?;
        if let FollowUpValue::Verdict(it) = value { Some(it) } else { None }
    }

    /// Returns the paragraphs that were written for `review`, each with its dimension.
    pub fn paragraphs(&self, review: ReviewId) -> impl Iterator<Item = (&NodeId, &String)> {
        self.follow_ups.iter().filter_map(move |entry| match entry {
            (FollowUpKey::Paragraph(of, dimension), FollowUpValue::Paragraph(text))
                if *of == review =>
            {
                Some((dimension, text))
            }
            _ => None,
        })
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
