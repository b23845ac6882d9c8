//! Follow-ups, which can be written on any day: findings, checks, the summary, paragraphs on
//! dimensions, the decision asked for, completed routines, and the updates that were saved.
//!
//! **Invariant:** only checks are an input of a review, and a finished review counts those that its
//! `Finish` pins. So no follow-up changes a signed result.

use std::collections::BTreeMap;

use muster_base::{
    exact::Exact,
    ids::{ActionId, AssessmentId, CheckId, EditId, MemberId, Name, NodeId, ReviewId},
    time::{Date, Timestamp},
};
use muster_scoring::answer::judgement::{Check, FindingStatus};
use serde::{Deserialize, Serialize};

use super::{ActionPlan, Estimate};
use crate::content::{
    check::CheckRecord,
    finding::{FindingEntry, FindingField},
};

/// Maximum length of the decision asked for, in characters.
pub const MAX_REQUEST: usize = 400;
/// Maximum length of the paragraph on a dimension, in characters.
pub const MAX_PARAGRAPH: usize = 2_000;
/// Maximum length of the facilitator's own sections, in characters.
pub const MAX_SECTIONS: usize = 30_000;

/// Returns the place of the facilitator's own sections among the paragraphs. No dimension has it.
pub fn sections_place() -> NodeId {
    NodeId::nearest("muster.sections")
}

/// Subject of a follow-up. Its value is the [`FollowUpValue`] of the same name.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum FollowUpKey {
    Finding(Name, FindingField),
    CheckRecord(CheckId),
    /// The check of a question after a review, in format 4.
    Check(ReviewId, NodeId),
    /// The check that a retest has overwritten in format 4, with a [`FollowUpValue::Check`].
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
    /// A facilitator's words on one dimension of a review, or her [own sections](sections_place).
    Paragraph(ReviewId, NodeId),
    /// An update of a signed review, by the time at which it was saved.
    Update(ReviewId, Timestamp),
}

/// Content of a follow-up.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum FollowUpValue {
    Finding(FindingEntry),
    CheckRecord(Box<CheckRecord>),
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
    Update(SavedUpdate),
}

impl FollowUpValue {
    /// Returns whether both say the same, whoever wrote them and when. Two records of one finding
    /// always do.
    pub(crate) fn agrees_with(&self, other: &Self) -> bool {
        match (self, other) {
            (
                Self::Finding(FindingEntry::State(one)),
                Self::Finding(FindingEntry::State(other)),
            ) => one.state == other.state && one.note == other.note,
            (Self::Verdict(one), Self::Verdict(other)) => {
                one.status == other.status && one.response == other.response
            }
            (Self::CheckRecord(one), Self::CheckRecord(other)) => {
                (&one.retests, one.withdrawn.is_some())
                    == (&other.retests, other.withdrawn.is_some())
                    && one.check == Check { by: one.check.by, ..other.check.clone() }
            }
            // The rivals of format 4 are separate checks.
            (
                Self::Check(_)
                | Self::Update(_)
                | Self::Finding(FindingEntry::Record(_) | FindingEntry::Unchecked(_)),
                _,
            ) => true,
            (Self::Summary(one), Self::Summary(other)) => one.text == other.text,
            (Self::Request(one), Self::Request(other)) => one.text == other.text,
            _ => self == other,
        }
    }

    /// Returns whether it only takes an earlier value away.
    pub(crate) fn is_deletion(&self) -> bool {
        matches!(self, Self::Finding(FindingEntry::Record(it)) if it.deleted.is_some())
            || matches!(self, Self::Summary(it) if it.text.is_empty())
            || matches!(self, Self::CheckRecord(it) if it.withdrawn.is_some())
    }
}

/// All that is needed to print an update again.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SavedUpdate {
    pub day: Date,
    /// The version of the review whose ratings it has.
    pub version: usize,
    /// The latest review of the series on that day.
    pub newest: ReviewId,
    /// The heads of the review's dossier, and of a later edition's if that held the plan.
    pub dossiers: BTreeMap<AssessmentId, Vec<EditId>>,
    /// The [last news](crate::snapshot::news::DeviceNews::last_heard) on the device that saved it.
    #[serde(default)]
    pub last_heard: BTreeMap<MemberId, Date>,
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

    /// Returns the updates that were saved, by review and then the earliest first.
    pub(crate) fn updates(&self) -> impl Iterator<Item = (ReviewId, Timestamp, &SavedUpdate)> {
        self.follow_ups.iter().filter_map(|entry| match entry {
            (FollowUpKey::Update(review, at), FollowUpValue::Update(it)) => {
                Some((*review, *at, it))
            }
            _ => None,
        })
    }

    /// Replaces the summaries, paragraphs and requests by those of `other`.
    pub(crate) fn take_texts_of(&mut self, other: &Self) {
        let is_text = |key: &FollowUpKey| {
            matches!(
                key,
                FollowUpKey::Summary(_) | FollowUpKey::Request(_) | FollowUpKey::Paragraph(..)
            )
        };
        self.follow_ups.retain(|key, _| !is_text(key));
        let texts = other.follow_ups.iter().filter(|(key, _)| is_text(key));
        self.follow_ups.extend(texts.map(|(key, value)| (key.clone(), value.clone())));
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
