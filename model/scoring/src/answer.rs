//! One respondent's answer to one question. The modules below hold everything else that people
//! enter.

pub mod check;
pub mod evidence;
pub mod imported;
pub mod judgement;
pub(crate) mod level;
pub mod setting;
mod short_code;

use std::sync::Arc;

use muster_base::{
    ids::{DeviceId, EditId, MemberId, OptionId},
    time::{Date, Timestamp},
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use self::evidence::Evidence;
pub use short_code::short_code;

/// Value of an answer. An unanswered question has no value.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub enum AnswerValue {
    /// An option of the question's scale. Never a number: numbers change with the scale.
    Option(OptionId),
    /// The question doesn't apply.
    NotApplicable {
        /// Never empty.
        reason: String,
    },
    /// The respondent read the question and doesn't know the answer.
    DontKnow,
    /// Free text, for an open question.
    Text(String),
    /// A number, for a question without options: an exact decimal as text.
    Number(String),
}

impl AnswerValue {
    /// Returns the option, if it is one.
    pub fn option(&self) -> Option<&OptionId> {
        if let Self::Option(id) = self { Some(id) } else { None }
    }
}

/// Basis of an answer.
#[derive(
    Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema,
)]
#[serde(rename_all = "kebab-case")]
pub enum AnswerBasis {
    /// Stated by the respondent, without proof.
    #[default]
    Claimed,
    /// Confirmed by a document.
    Documented,
    /// Confirmed by a test on that day.
    Tested(Date),
}

/// Channel through which a guest gave an answer.
#[derive(
    Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema,
)]
#[serde(rename_all = "kebab-case")]
pub enum AnswerRoute {
    /// The guest said it in a conversation.
    Interview,
    /// The guest wrote it in a mail.
    Mail,
    /// The guest filled in a sheet.
    Sheet,
    /// The guest filled in a form on the web.
    WebPage,
}

/// Record of how a guest gave an answer. Guests don't run Muster, so another member writes for
/// them.
#[derive(
    Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema,
)]
pub struct Recording {
    /// Channel through which the answer was given.
    pub route: AnswerRoute,
    /// The member who recorded it.
    pub by: MemberId,
    /// The day on which the guest answered.
    pub date: Date,
    /// The time at which the guest sent it, if the reply states one. It orders the replies of one
    /// day.
    pub sent: Option<Timestamp>,
    /// The member who overruled a clear value of the reply, or rewrote its note.
    pub changed_by: Option<MemberId>,
}

/// One respondent's answer to one question.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema)]
pub struct Answer {
    pub value: AnswerValue,
    /// Reason given by the respondent; may be empty.
    pub note: String,
    /// The way in which the answer is known: claimed, documented or tested.
    pub basis: AnswerBasis,
    /// Texts, links and files that support the answer, in the order given.
    pub evidence: Vec<Evidence>,
    /// Record of how a guest gave it; `None` for a member's own answer.
    pub recording: Option<Recording>,
}

impl Answer {
    /// Start of the line in a note that holds an imported table's reason for including or excluding
    /// a control.
    pub const JUSTIFICATION: &str = "Justification: ";

    /// Returns the lines that are marked with [`Self::JUSTIFICATION`].
    pub fn justifications(&self) -> impl Iterator<Item = &str> {
        // An import makes the note of an excluded control its reason.
        let reason =
            if let AnswerValue::NotApplicable { reason } = &self.value { reason } else { "" };
        self.note
            .lines()
            .chain(reason.lines())
            .filter_map(|it| it.strip_prefix(Self::JUSTIFICATION))
    }

    /// Returns an answer without note or evidence.
    pub fn new(value: AnswerValue) -> Self {
        Self {
            value,
            note: String::new(),
            basis: AnswerBasis::default(),
            evidence: Vec::new(),
            recording: None,
        }
    }

    /// Returns the day of the test that the respondent states.
    fn stated_test_day(&self) -> Option<Date> {
        match self.basis {
            AnswerBasis::Tested(day) => Some(day),
            AnswerBasis::Claimed | AnswerBasis::Documented => None,
        }
    }

    /// Returns the days that are proven by evidence of `kind`. Evidence without a date belongs to
    /// the test that the respondent states.
    pub fn record_days(&self, kind: &str) -> Vec<Date> {
        let records = self.evidence.iter().filter(|it| it.is_of_kind(kind));
        records.filter_map(|it| it.date().or(self.stated_test_day())).collect()
    }

    /// Returns the days on which the answer was tested: by the respondent's statement, and by dated
    /// evidence. With `kind`, only evidence of that kind counts.
    pub fn test_days(&self, kind: Option<&str>) -> Vec<Date> {
        let has_kind = |it: &&Evidence| kind.is_none_or(|kind| it.is_of_kind(kind));
        let dated = self.evidence.iter().filter(has_kind).filter_map(Evidence::date);
        self.stated_test_day().into_iter().chain(dated).collect()
    }

    /// Returns the basis after this answer's value is replaced by `value`. A document or test that
    /// confirmed one level doesn't confirm another.
    pub fn basis_for(&self, value: &AnswerValue) -> AnswerBasis {
        let is_same = match (&self.value, value) {
            (AnswerValue::Option(old), AnswerValue::Option(new)) => old == new,
            // A text or a reason can be corrected.
            (old, new) => std::mem::discriminant(old) == std::mem::discriminant(new),
        };
        if is_same { self.basis } else { AnswerBasis::Claimed }
    }

    /// Returns whether both answers are equal, ignoring how they were recorded.
    pub fn is_same_answer(&self, other: &Self) -> bool {
        let Self { value, note, basis, evidence, .. } = self;
        (value, note, basis, evidence) == (&other.value, &other.note, &other.basis, &other.evidence)
    }

    /// Returns the day of a test or of evidence that is later than `today`, if there is one. Such a
    /// day is a mistake.
    pub fn future_day(&self, today: Date) -> Option<Date> {
        self.test_days(None).into_iter().find(|it| *it > today)
    }
}

/// One value of an answer, with its author and time.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct AnswerVersion {
    /// The answer; `None` if it was taken back.
    pub answer: Option<Arc<Answer>>,
    /// The device that wrote it, if known.
    pub device: Option<DeviceId>,
    /// Time, as claimed by the author.
    pub at: Timestamp,
    /// The edit that wrote it.
    pub change: EditId,
    /// The [level](Answer::to_level), if it differs from `answer`. It is the same on every device.
    pub level: Option<Arc<Answer>>,
    /// Whether `answer` has free text from an interview, which only facilitators read.
    pub is_confidential: bool,
}

impl AnswerVersion {
    /// Returns the answer as scores and signatures see it, whichever free text this device can
    /// read.
    pub fn scored(&self) -> Option<&Arc<Answer>> {
        self.level.as_ref().or(self.answer.as_ref())
    }
}

/// The state of one respondent's answer to one question.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AnswerState {
    /// The current value, which counts: the latest in the document's total order.
    pub now: AnswerVersion,
    /// Values written concurrently on other devices. It is a conflict if one of them differs.
    pub conflicting_values: Vec<AnswerVersion>,
}

impl AnswerState {
    /// Returns whether there is an answer, or one among conflicting ones.
    pub fn is_given(&self) -> bool {
        self.now.answer.is_some() || self.conflicting_values.iter().any(|it| it.answer.is_some())
    }

    /// Returns whether two devices of the respondent wrote different answers concurrently.
    pub fn is_conflict(&self) -> bool {
        self.differs_in(|it| it.answer.as_ref())
    }

    /// Returns whether concurrent answers differ in more than their free text.
    pub fn is_level_conflict(&self) -> bool {
        self.differs_in(AnswerVersion::scored)
    }

    fn differs_in(&self, part: fn(&AnswerVersion) -> Option<&Arc<Answer>>) -> bool {
        self.conflicting_values.iter().any(|version| match (part(version), part(&self.now)) {
            (Some(it), Some(current)) => !it.is_same_answer(current),
            (it, current) => it.is_some() != current.is_some(),
        })
    }
}

/// One entry in the history of a respondent's answers to a question.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PastAnswer {
    /// The value written.
    pub value: AnswerVersion,
    /// Whether it still counts, alone or as one of several conflicting values.
    pub counts: bool,
    /// Whether it came after the reveal or the closing.
    pub is_late: bool,
}
