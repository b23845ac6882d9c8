//! Source of a question's value, such as “median of 3”.
//!
//! A *voice* is one person's answer.

use muster_base::exact::Exact;

use crate::framework::CombineMethod;

/// Source of a question's value, with notes.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ValueExplanation {
    /// Source of the value.
    pub source: ValueSource,
    /// Notes on the value.
    pub notes: Vec<ValueNote>,
}

/// Source of the value of a question.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ValueSource {
    /// It was signed so, although today's rules give another value.
    Signed,
    /// A facilitator checked it.
    Checked,
    /// The group agreed on it.
    Agreed,
    /// The group agreed that it does not apply.
    NotApplicableByAgreement,
    /// The group agreed that the answer isn't known.
    AgreedUnknown,
    /// All respondents who answered chose “don't know”.
    NobodyKnows,
    /// There is no answer.
    NotAnswered,
    /// Fewer voices than the framework's quorum.
    TooFewVoices {
        /// Number of voices.
        counted: usize,
        /// Voices needed.
        needed: usize,
    },
    /// Most respondents chose “not applicable”, or as many as the framework requires.
    NotApplicableByRespondents {
        /// Number of voices for “not applicable”.
        n: usize,
        /// Total number of voices.
        of: usize,
    },
    /// The answer of one respondent.
    One,
    /// Several voices combined: the method, and the number of voices.
    Several(CombineMethod, usize),
    /// The median of this many answers to an open question that takes a number.
    MedianOfNumbers(usize),
    /// An open question, which has no value.
    OpenQuestion,
    /// The question is outside the baselines.
    OutsideBaseline,
    /// The question was left out.
    LeftOut,
    /// Not asked because of the answer to another question.
    NotAsked,
    /// Not asked until another question is answered.
    NotYetAsked,
}

/// Note on a value.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ValueNote {
    /// Claimed as met, but the required proof is missing.
    Unproven,
    /// Several devices of one respondent have different answers.
    DevicesDiffer,
    /// Number of answers that were ignored because respondents gave them about their own role.
    AboutOneself(usize),
    /// Difference between the lowest and the highest answer.
    Spread(Exact),
}

impl ValueExplanation {
    /// Returns whether it is an agreed answer of any kind.
    pub fn is_agreed(&self) -> bool {
        matches!(
            self.source,
            ValueSource::Agreed
                | ValueSource::NotApplicableByAgreement
                | ValueSource::AgreedUnknown
        )
    }

    /// Returns whether it is excluded by the baselines, or left out.
    pub fn is_outside(&self) -> bool {
        matches!(self.source, ValueSource::OutsideBaseline | ValueSource::LeftOut)
    }
}

impl From<ValueSource> for ValueExplanation {
    fn from(source: ValueSource) -> Self {
        Self { source, notes: Vec::new() }
    }
}
