//! The stored form of a finding: a record, and an entry for each field that was changed since.
//!
//! Every edit writes the record again. So two people who take the same proposal store one finding,
//! and an edit survives a concurrent deletion.

use std::collections::BTreeSet;

use muster_base::{
    ids::{ActionId, CheckId, MemberId, Name, NodeId, OptionId, ReviewId},
    time::Date,
};
use muster_scoring::answer::judgement::{FindingStatus, Severity};
use serde::{Deserialize, Serialize};

use crate::content::{
    action::{ActionState, FollowUpEntry, FollowUpKey, FollowUpValue},
    check::CheckOutcome,
};

/// State of a finding, in the order of the list.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum FindingState {
    #[default]
    Open,
    /// Management accepts the risk.
    Accepted,
    Fixed,
}

impl FindingState {
    /// Returns whether the finding still calls for action.
    pub fn is_open(self) -> bool {
        self == Self::Open
    }

    /// Returns the state that its actions get when a finding gets this one on `day`.
    pub fn of_actions(self, day: Date) -> ActionState {
        match self {
            Self::Open => ActionState::Open,
            Self::Accepted => ActionState::Dropped(Some(day)),
            Self::Fixed => ActionState::Done(Some(day)),
        }
    }
}

impl From<FindingStatus> for FindingState {
    fn from(status: FindingStatus) -> Self {
        match status {
            FindingStatus::Open => Self::Open,
            FindingStatus::RiskAccepted => Self::Accepted,
            FindingStatus::Resolved => Self::Fixed,
        }
    }
}

/// The circumstances in which a finding was opened, deleted, or given another state.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Occasion {
    pub day: Date,
    /// `None` if unknown.
    pub by: Option<MemberId>,
    /// The latest review of the series on that day. For a fix, the latest one that had rated its
    /// subject.
    pub review: ReviewId,
    /// Whether that review was finished already.
    pub is_after_review: bool,
    /// The lowest standing check of the finding.
    pub check: Option<CheckOutcome>,
}

/// A state that a facilitator gave a finding.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct StateChange {
    pub state: FindingState,
    pub occasion: Occasion,
    /// The reason for accepting the risk, or the words of the retest; may be empty.
    pub note: String,
    /// The actions that were closed along with the finding.
    pub actions: Vec<ActionId>,
    /// The actions of earlier fixes, after which the finding was reopened.
    pub earlier_actions: Vec<ActionId>,
    /// The last time that a proposal to reopen the finding was turned down.
    pub upheld: Option<Occasion>,
}

impl StateChange {
    /// Returns a change without a note or actions.
    pub fn new(state: FindingState, occasion: Occasion) -> Self {
        Self {
            state,
            occasion,
            note: String::new(),
            actions: Vec::new(),
            earlier_actions: Vec::new(),
            upheld: None,
        }
    }
}

/// A finding. Where a text is empty, the framework's wording for the first question applies.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct FindingRecord {
    pub number: usize,
    pub opened: Occasion,
    /// The questions behind it; may be empty.
    pub questions: Vec<NodeId>,
    /// The lowest level that the first question had while the finding was open. `None` unless it
    /// fell short at first.
    pub level: Option<OptionId>,
    pub severity: Severity,
    /// Whether a person chose the severity. Otherwise it follows the rating.
    pub has_own_severity: bool,
    pub title: String,
    pub observation: String,
    /// The harm that may follow.
    pub consequence: String,
    /// The way to fix it.
    pub advice: String,
    /// Management's response.
    pub response: String,
    /// `None` if it has always been open.
    pub change: Option<StateChange>,
    pub deleted: Option<Occasion>,
    /// Actions that belong to it without a link: those that were planned for its gap before it was
    /// opened, and those that format 3 tied to it by their question or origin.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub unlinked_actions: Vec<ActionId>,
    /// The checks that belong to it without naming it: those that led to it, and those of older
    /// formats. `None` if an older format wrote the record last.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub claimed_checks: Option<BTreeSet<CheckId>>,
    /// The reason for deleting it; may be empty.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub deletion_reason: String,
    /// The last day for which its risk is accepted. Older formats had none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub accepted_until: Option<Date>,
    /// The last day on which a facilitator said that its finished work isn't checked yet.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub unchecked_on: Option<Date>,
}

/// Key of a [`FindingEntry`].
///
/// # Adding a field
///
/// **Never store a new field in the record**, as `consequence` is. An older Muster rewrites the record
/// at every edit, and drops what it doesn't know. It keeps an unknown entry.
///
/// Add a variant here, before `State`: `ListedFinding::new` reads only the range from `Record` to
/// `State`. Add one to [`FindingEntry`], and a field with `#[serde(skip)]` to [`FindingRecord`]. The
/// compiler then names the validation and the conflicts. It doesn't name these places:
///
/// - Three store only a record, and must store the entry too: `ChangeFinding::prepare`, `carry_over.rs`
///   for a new edition, and `continuation.rs` for a new organisation.
/// - `is_unworded`, if the text describes the fault. A finding without words drops to Low once its
///   rating recovers.
/// - `BriefFinding`, whose `details` are the lines of `muster finding list` and of the slides' notes.
/// - `FindingText` and `plan/details.rs` in the window, and `FindingOptions` in the command line.
/// - `finding_sheet` in the report and in the workbook, `finding` in `result/export.rs`, and perhaps the
///   plan's spreadsheet. The board summary has no room for further texts.
/// - The labels in `brief.ftl`, and the column in `results.ftl`.
/// - `edit_texts.rs`, `full_review` and `plan/findings.rs` in the acceptance tests.
///
/// `legacy`, the `Finding` of the scoring and the golden files describe older data, so they only get
/// the field's empty value. No rating depends on a finding.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum FindingField {
    Record,
    Questions,
    Severity,
    Title,
    Observation,
    Consequence,
    Advice,
    Response,
    AcceptedUntil,
    Unchecked,
    State,
}

/// The record of a finding, or a later value of one of its fields.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum FindingEntry {
    Record(Box<FindingRecord>),
    Questions(Vec<NodeId>),
    Severity(Severity),
    Title(String),
    Observation(String),
    Consequence(String),
    Advice(String),
    Response(String),
    AcceptedUntil(Date),
    Unchecked(Date),
    State(Box<StateChange>),
}

impl FindingEntry {
    /// Returns the field that it sets.
    pub fn field(&self) -> FindingField {
        match self {
            Self::Record(_) => FindingField::Record,
            Self::Questions(_) => FindingField::Questions,
            Self::Severity(_) => FindingField::Severity,
            Self::Title(_) => FindingField::Title,
            Self::Observation(_) => FindingField::Observation,
            Self::Consequence(_) => FindingField::Consequence,
            Self::Advice(_) => FindingField::Advice,
            Self::Response(_) => FindingField::Response,
            Self::AcceptedUntil(_) => FindingField::AcceptedUntil,
            Self::Unchecked(_) => FindingField::Unchecked,
            Self::State(_) => FindingField::State,
        }
    }

    /// Returns the follow-up that stores it for the finding `id`.
    pub fn into_follow_up(self, id: &Name) -> FollowUpEntry {
        (FollowUpKey::Finding(id.clone(), self.field()), Some(FollowUpValue::Finding(self)))
    }
}

impl FindingRecord {
    /// Returns an open finding in the framework's words.
    pub fn new(number: usize, opened: Occasion, questions: Vec<NodeId>) -> Self {
        Self {
            number,
            opened,
            questions,
            level: None,
            severity: Severity::Medium,
            has_own_severity: false,
            title: String::new(),
            observation: String::new(),
            consequence: String::new(),
            advice: String::new(),
            response: String::new(),
            change: None,
            deleted: None,
            unlinked_actions: Vec::new(),
            claimed_checks: None,
            deletion_reason: String::new(),
            accepted_until: None,
            unchecked_on: None,
        }
    }

    pub fn state(&self) -> FindingState {
        self.change.as_ref().map_or_default(|it| it.state)
    }

    /// Sets the field of `entry`.
    pub fn apply_entry(&mut self, entry: FindingEntry) {
        match entry {
            FindingEntry::Record(_) => {}
            FindingEntry::Questions(it) => self.questions = it,
            FindingEntry::Severity(it) => {
                self.severity = it;
                self.has_own_severity = true;
            }
            FindingEntry::Title(it) => self.title = it,
            FindingEntry::Observation(it) => self.observation = it,
            FindingEntry::Consequence(it) => self.consequence = it,
            FindingEntry::Advice(it) => self.advice = it,
            FindingEntry::Response(it) => self.response = it,
            FindingEntry::AcceptedUntil(it) => self.accepted_until = Some(it),
            FindingEntry::Unchecked(it) => self.unchecked_on = Some(it),
            FindingEntry::State(it) => self.change = Some(*it),
        }
    }

    /// Returns the follow-up that stores it as the record of the finding `id`.
    pub fn into_follow_up(self, id: &Name) -> FollowUpEntry {
        FindingEntry::Record(Box::new(self)).into_follow_up(id)
    }
}
