//! Changes of the summary and of findings, which several facilitators may write at once.
//!
//! A [`Patch`] holds a value before and after the change. Only the difference is written, so it keeps whatever has
//! arrived since it was prepared. The same holds for its inverse.

use std::collections::BTreeMap;

use muster_scoring::answer::{
    judgement::{JudgementKey, JudgementValue},
    setting::Setting,
};

/// A field of the summary or of a finding that merges as text.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum TextField {
    Summary,
    Title,
    Observation,
    NextStep,
    Consequence,
    Response,
}

/// The texts that the user saw when they began to write, including Muster's wording for empty fields.
pub type ShownTexts = BTreeMap<TextField, String>;

impl TextField {
    /// The texts of a finding.
    pub const OF_FINDING: [Self; 5] =
        [Self::Title, Self::Observation, Self::NextStep, Self::Consequence, Self::Response];

    /// Returns the field that is stored as `name`.
    pub(crate) fn from_name(name: &str) -> Option<Self> {
        match name {
            "text" => Some(Self::Summary),
            "title" => Some(Self::Title),
            "observation" => Some(Self::Observation),
            "next_step" => Some(Self::NextStep),
            "consequence" => Some(Self::Consequence),
            "response" => Some(Self::Response),
            _ => None,
        }
    }

    /// Returns the facilitators' text in `value`; empty if Muster's wording applies.
    pub fn read(self, value: &JudgementValue) -> String {
        if let JudgementValue::Summary { text, .. } = value {
            return if self == Self::Summary { text.clone() } else { String::new() };
        }
        let finding = value.to_finding().unwrap_or_default();
        match self {
            Self::Summary => String::new(),
            Self::Title => finding.title,
            Self::Observation => finding.observation,
            Self::NextStep => finding.next_step,
            Self::Consequence => finding.consequence,
            Self::Response => finding.response,
        }
    }
}

/// A change of the summary or of one finding.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Patch {
    pub key: JudgementKey,
    /// The stored value when the change was prepared.
    pub before: Option<JudgementValue>,
    /// The value to store if `before` is still current.
    pub after: Option<JudgementValue>,
    /// The content while none is stored: a suggested, carried or empty finding, or an empty summary.
    pub origin: JudgementValue,
    /// Stands in for empty texts, so that two people who extend one suggestion share it.
    pub shown: ShownTexts,
    /// Whether it only keeps a finding's place while another one changes. It then yields to concurrent values.
    pub is_incidental: bool,
    /// Whether the user was shown a conflict, which this change settles.
    pub settles_conflict: bool,
}

impl Patch {
    /// Returns the setting that results if nothing else has changed.
    pub fn to_setting(&self) -> Setting {
        Setting::Judgement { key: self.key.clone(), value: self.after.clone() }
    }

    /// Returns the patch that undoes this one.
    #[must_use]
    pub fn inverse(&self) -> Self {
        let (before, after) = (self.after.clone(), self.before.clone());
        Self { before, after, settles_conflict: false, ..self.clone() }
    }
}
