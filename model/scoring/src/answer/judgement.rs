//! The facilitator's judgement of a review: checks, questions that are left out, and what a report
//! says about its authors.
//!
//! Each part is a [setting](super::setting::Setting::Judgement), so it is merged, signed and frozen
//! by the closing like the others. Format 3 also stored the summary, findings and copies from the
//! previous review here. Those are only read.
//!
//! **Invariant:** these types are stored as JSON. Released variants keep their names and fields.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use muster_base::{
    ids::{MemberId, Name, NodeId, OptionId},
    time::{Date, Timestamp},
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize, Serializer};

use super::{evidence::Evidence, imported::SourceNumbers};
use crate::answer::AnswerValue;

/// A part of the judgement.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub enum JudgementKey {
    /// Its value is a [`JudgementValue::Summary`], or [`JudgementValue::Removed`] to have none.
    Summary,
    /// Its value is a [`JudgementValue::Finding`] or [`JudgementValue::Removed`]. A finding that
    /// began as a suggestion has the id of its question.
    Finding(Name),
    /// The author of the report, as a text.
    PreparedBy,
    /// A mark on every page, such as “Confidential”, as a text.
    Marking,
    /// The job title of a member, as a text.
    JobTitle(MemberId),
    /// The file from which the review was imported.
    Source,
    /// The check of a question. [`JudgementValue::Removed`] withdraws an earlier one.
    Check(NodeId),
    /// The wording of a question as a strength, as a text; or [`JudgementValue::Removed`] to hide
    /// it.
    Strength(NodeId),
    /// The answers to an open question that the report quotes.
    Quotations(NodeId),
    /// A part that is carried over from the previous review. The review's own entry for it takes
    /// precedence.
    Carried(CarriedKey),
    /// The workspace from which the review was copied.
    Origin,
    /// The reason why a question is neither asked nor scored, as a text.
    LeftOut(NodeId),
    /// The numbers in the imported file.
    SourceNumbers,
    /// The questions that the imported file marks as out of scope.
    OutOfScope,
    /// The numbers that findings had in earlier versions of the review.
    FindingNumbers,
    /// The reason why a control applies, as a text.
    Justification(NodeId),
    /// The reason why a control doesn't apply, as a text.
    Exclusion(NodeId),
}

impl JudgementKey {
    /// Returns whether later reviews keep it.
    pub fn is_inherited(&self) -> bool {
        match self {
            Self::Source
            | Self::SourceNumbers
            | Self::OutOfScope
            | Self::FindingNumbers
            | Self::Origin
            | Self::Summary
            | Self::Finding(_)
            | Self::Check(_)
            | Self::Quotations(_)
            | Self::Carried(_) => false,
            Self::PreparedBy
            | Self::Marking
            | Self::JobTitle(_)
            | Self::Strength(_)
            | Self::Justification(_)
            | Self::Exclusion(_)
            | Self::LeftOut(_) => true,
        }
    }
}

/// Content of a part of the judgement.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub enum JudgementValue {
    Text(String),
    Summary {
        text: String,
        /// The [`result_mark`](crate::score::result_mark) of the result that it was written about.
        about: String,
    },
    /// A part that was taken out. It is kept so that Muster's suggestion doesn't return.
    Removed,
    Source {
        /// Name of the file, without its folder.
        file: String,
        /// Lowest and highest value of the file's own scale.
        scale: Option<(String, String)>,
    },
    Finding(Finding),
    Check(Check),
    Quotations(Vec<String>),
    Carried(Arc<Carried>),
    Origin(Box<ReviewOrigin>),
    SourceNumbers(Box<SourceNumbers>),
    Questions(BTreeSet<NodeId>),
    FindingNumbers(BTreeMap<Name, usize>),
}

impl JudgementValue {
    /// Returns the finding that it holds.
    pub fn to_finding(&self) -> Option<Finding> {
        if let Self::Finding(it) = self { Some(it.clone()) } else { None }
    }
}

/// The original of a review that was copied from another workspace, as stated by the member who
/// copied it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ReviewOrigin {
    /// Name of that workspace.
    pub workspace: String,
    /// Fingerprint of the original, which its reports show.
    pub fingerprint: String,
    /// Its [`result_mark`](crate::score::result_mark).
    pub result: String,
    /// Members whose signatures held for that result, with the time of signing.
    pub signers: Vec<(MemberId, Timestamp)>,
    /// Name of each respondent's role, because some frameworks weigh answers by role.
    pub roles: BTreeMap<MemberId, String>,
    /// Author and time of each agreed answer.
    pub decided: BTreeMap<NodeId, (Option<MemberId>, Timestamp)>,
}

/// A facilitator's own rating of a question. It outranks answers and decisions.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Check {
    pub level: OptionId,
    pub method: CheckMethod,
    /// Description of the test or document and its outcome. The report prints it.
    pub seen: String,
    /// Day of the examination.
    pub date: Date,
    /// The facilitator who examined it.
    pub by: MemberId,
    /// Attached files and references.
    #[serde(serialize_with = "serialize_stored")]
    pub evidence: Vec<Evidence>,
}

/// Writes evidence with the keys of its files, which its usual form in JSON leaves out.
fn serialize_stored<S: Serializer>(evidence: &[Evidence], to: S) -> Result<S::Ok, S::Error> {
    to.collect_seq(evidence.iter().map(Evidence::stored_text))
}

/// Way in which a question was checked.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub enum CheckMethod {
    /// It was tried out or observed.
    #[default]
    Tested,
    /// A document was read.
    Document,
}

/// Way in which a group decided.
#[derive(
    Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema,
)]
#[serde(rename_all = "kebab-case")]
pub enum Decision {
    /// All members agree.
    Agreed,
    /// Most agree; the others' dissent is kept.
    Majority,
    /// The facilitator decided.
    Facilitator,
    /// The question was left open.
    LeftOpen,
}

/// Key of a [`Carried`] part.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub enum CarriedKey {
    Decision(NodeId),
    Check(NodeId),
    Finding(Name),
    List,
}

/// Levels that members chose for a question; `None` for an answer without a level.
pub type ChosenLevels = BTreeMap<MemberId, Option<OptionId>>;

/// A copy of an earlier review's judgement, so that a result never depends on another review.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Carried {
    /// Title of the review in which it was made.
    pub since: String,
    /// The answers behind it.
    pub answers: ChosenLevels,
    pub content: CarriedContent,
}

/// Content of a [`Carried`] part.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub enum CarriedContent {
    Decision {
        value: AnswerValue,
        decision: Decision,
        reason: String,
        /// Members who disagreed. Their words stay in the earlier review.
        dissenters: Vec<MemberId>,
        by: Option<MemberId>,
        at: Timestamp,
    },
    Check(Check),
    Finding {
        number: usize,
        finding: Finding,
        /// Its severity last time, also if that was Muster's suggestion.
        severity: Severity,
        /// Its questions that failed a check. No answer raises their ratings until the finding is
        /// resolved.
        failed_checks: BTreeSet<NodeId>,
        /// Position of the level that its first question had when that was last rated.
        level: Option<usize>,
    },
    /// State of the list of findings. The first review of a series has none.
    List {
        /// The highest number that a finding of the series has had.
        last_number: usize,
        /// Questions that were turned down as findings, with the position of their level at the
        /// time.
        dismissed: BTreeMap<NodeId, usize>,
    },
}

/// A finding. Where a text is empty or the severity is `None`, Muster's suggestion for the first
/// question applies.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Finding {
    /// Place in the list, the lowest first. Equal ones are ordered by their ids.
    pub position: usize,
    /// The questions behind it; may be empty.
    pub questions: Vec<NodeId>,
    pub title: String,
    pub observation: String,
    pub next_step: String,
    pub severity: Option<Severity>,
    /// The harm that may follow. Muster suggests none.
    pub consequence: String,
    /// Management's response.
    pub response: String,
    /// The facilitator's verdict; `None` if there is none.
    pub status: Option<FindingStatus>,
}

impl Finding {
    /// Returns whether it says no more than that one question falls short.
    pub fn is_mere_shortfall(&self) -> bool {
        self.title.is_empty() && self.observation.is_empty() && self.questions.len() == 1
    }
}

/// A facilitator's verdict on a finding.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub enum FindingStatus {
    Open,
    Resolved,
    RiskAccepted,
}

/// Seriousness of a finding, the lowest first.
#[derive(
    Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema,
)]
#[serde(rename_all = "kebab-case")]
pub enum Severity {
    Low,
    Medium,
    High,
    Critical,
}
