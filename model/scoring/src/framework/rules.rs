//! Scoring rules as they are written in a pack. Rules for combining respondents are here; measures
//! and ladders have their own files.
//!
//! A *voice* is one person's answer to a question.

use muster_base::exact::Exact;
use serde::{Deserialize, Serialize};

/// Defines an enum whose variants are written as single words, such as `half_up`.
macro_rules! word_enum {
    ($(#[$doc:meta])* $name:ident { $($(#[$vdoc:meta])* $variant:ident),* $(,)? }) => {
        $(#[$doc])*
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
        #[cfg_attr(test, derive(schemars::JsonSchema))]
        #[serde(rename_all = "snake_case")]
        pub enum $name { $($(#[$vdoc])* $variant),* }
    };
}

mod ladders;
mod measures;

pub use ladders::{
    AllMetCondition, AnsweredCondition, Condition, ConditionLimit, EachCondition,
    EachLadderCondition, EmptyConditionResult, EvidenceCondition, FactCondition, Ladder,
    LadderBlankPolicy, LadderCondition, LadderMode, LadderNaPolicy, MeasureCondition, Rung,
    ShareMetCondition, UnmetException, UnmetLimit,
};
pub use measures::{
    BlankPolicy, CountCriterion, DepthSelection, InputFilter, Measure, MeasureSource, NaPolicy,
    Operator, OptionField, RoundMode, RoundingRule, WeightSource,
};

/// Rules that combine several respondents into one value.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(default, deny_unknown_fields)]
pub struct RespondentRules {
    /// Statistic over the voices.
    pub combine: CombineMethod,
    /// Minimum number of voices for a value.
    pub quorum: u32,
    /// Whether the agreed answer replaces the statistic.
    pub agreed: AgreedAnswerRule,
    /// Rule by which a question counts as not applicable.
    pub na: NaRule,
    /// A question is flagged as a disagreement if its lowest and highest answer differ by at least
    /// this much.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub flag_spread: Option<Exact>,
    /// Whether answers of a role about itself are ignored. The tag `about:ciso` on a question, or
    /// on a node above it, says that the question is about the role “ciso”.
    pub self_excluded: bool,
}

impl Default for RespondentRules {
    fn default() -> Self {
        Self {
            combine: CombineMethod::Median,
            quorum: 1,
            agreed: AgreedAnswerRule::Overrides,
            na: NaRule::Majority,
            flag_spread: None,
            self_excluded: false,
        }
    }
}

word_enum!(
    /// Statistic that combines several voices into one value.
    CombineMethod {
        /// The middle value, or the mean of the two middle values.
        Median,
        /// The mean.
        Mean,
        /// The lowest.
        Min,
        /// The highest.
        Max,
        /// The most frequent value, or the lowest of several.
        Mode,
    }
);

word_enum!(
    /// Whether the agreed answer replaces the statistic.
    AgreedAnswerRule {
        /// The agreed answer is the value.
        Overrides,
        /// The agreed answer is shown, but doesn't affect the value.
        None,
    }
);

word_enum!(
    /// Rule by which a question counts as not applicable.
    NaRule {
        /// More than half of the respondents who answered chose “not applicable”.
        Majority,
        /// At least one respondent chose it.
        Any,
        /// All respondents who answered chose it.
        All,
    }
);

/// Places at which a measure or ladder is computed: the whole framework, or nodes of the tree.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(from = "String", into = "String")]
pub enum RulePlace {
    /// Once, for the whole framework.
    Root,
    /// At every node.
    Every,
    /// At every node of this kind.
    Kind(String),
}

impl From<String> for RulePlace {
    fn from(text: String) -> Self {
        match text.as_str() {
            "root" => Self::Root,
            "*" => Self::Every,
            _ => Self::Kind(text),
        }
    }
}

impl From<RulePlace> for String {
    fn from(place: RulePlace) -> Self {
        match place {
            RulePlace::Root => "root".to_owned(),
            RulePlace::Every => "*".to_owned(),
            RulePlace::Kind(kind) => kind,
        }
    }
}
