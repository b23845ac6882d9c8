//! Ladders as they are written in a pack: rungs, such as the tiers of a result, and the conditions
//! for reaching them.
//!
//! A *place* is where a rule is computed: the root (the whole framework) or a node, as its key `at`
//! selects them. A question is *met* if the option of its answer is marked `met` on its scale.

use std::collections::BTreeMap;

use muster_base::{
    exact::Exact,
    ids::{LadderId, MeasureId, Name, NodeId, OptionId, RungId},
};
use serde::{Deserialize, Serialize};

use super::{InputFilter, RulePlace};
use crate::framework::LocalizedText;

/// An ordered list of rungs, such as tiers or maturity levels. The result is the highest rung
/// reached.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct Ladder {
    pub id: LadderId,
    /// Title; the id is shown if it is empty.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub title: LocalizedText,
    /// Places at which it is computed.
    pub at: RulePlace,
    /// Order in which rungs are reached.
    pub mode: LadderMode,
    /// Result of conditions without applicable inputs.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub empty: Option<EmptyConditionResult>,
    /// Effect of “not applicable” in `all_met` and `share_met`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub na: Option<LadderNaPolicy>,
    /// Rungs, lowest first.
    pub rungs: Vec<Rung>,
}

word_enum!(
    /// Order in which rungs are reached.
    LadderMode {
        /// Rungs are reached in order: the result is the rung below the first one whose conditions
        /// fail.
        Cumulative,
        /// The result is the highest rung whose conditions hold, even if a lower one fails.
        Highest,
    }
);

word_enum!(
    /// Result of a condition without applicable inputs.
    EmptyConditionResult {
        /// It holds.
        Pass,
        /// It fails.
        Fail,
    }
);

word_enum!(
    /// Effect of “not applicable” on a ladder.
    LadderNaPolicy {
        /// It counts as not met.
        Deny,
        /// It is left out.
        Exclude,
    }
);

word_enum!(
    /// Effect of a missing answer in `all_met` and `share_met`.
    LadderBlankPolicy {
        /// It leaves the condition undecided if the answer could change the result.
        Block,
        /// It counts as not met.
        Worst,
    }
);

/// A step of a ladder.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct Rung {
    pub id: RungId,
    /// Name shown to users.
    pub name: LocalizedText,
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub text: LocalizedText,
    /// Conditions that must all hold. The lowest rung usually has none.
    #[serde(default)]
    pub require: Vec<Condition>,
}

/// A condition of a rung.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum Condition {
    /// A measure reaches a value at each place below, with exceptions.
    Each(EachCondition),
    /// Every selected question is met.
    AllMet(AllMetCondition),
    /// A share of the selected questions is met.
    ShareMet(ShareMetCondition),
    /// Unmet questions stay within limits.
    #[serde(rename = "open")]
    UnmetLimit(UnmetLimit),
    /// Recent evidence of a kind exists.
    Evidence(EvidenceCondition),
    /// A share of the questions is answered.
    Answered(AnsweredCondition),
    /// A fact (a number entered outside the questions, such as the number of incidents) stays
    /// within a limit.
    Facts(FactCondition),
    /// Another ladder at the same place reaches a rung.
    Ladder(LadderCondition),
    /// Another ladder reaches a rung at each place below that has applicable questions.
    EachLadder(EachLadderCondition),
    /// One of these holds.
    AnyOf(Vec<Self>),
    /// A measure at the same place is at least, or below, a limit.
    #[serde(untagged)]
    Measure(MeasureCondition),
}

/// `{measure, min}` or `{measure, below}`.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct MeasureCondition {
    pub measure: MeasureId,
    /// At least this.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub min: Option<ConditionLimit>,
    /// Below this.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub below: Option<ConditionLimit>,
}

/// Limit of a measure.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(untagged, deny_unknown_fields)]
#[serde(expecting = "a limit is a number like “2.5”, or a table with “measure” and “times”")]
pub enum ConditionLimit {
    /// A number.
    Number(Exact),
    /// A multiple of another measure.
    Measure { measure: MeasureId, times: Exact },
}

/// `{each: {measure, min, except}}`.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct EachCondition {
    pub measure: MeasureId,
    /// Lowest value that counts.
    pub min: Exact,
    /// Number of places that may stay below it.
    #[serde(default)]
    pub except: u32,
}

/// `{all_met: {where, blank}}`.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct AllMetCondition {
    /// Questions that have to be met; all if omitted.
    #[serde(default, rename = "where")]
    pub filter: InputFilter,
    /// Effect of a missing answer; `block` by default.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub blank: Option<LadderBlankPolicy>,
}

/// `{share_met: {where, min, blank}}`.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct ShareMetCondition {
    /// Questions of which the share is taken; all if omitted.
    #[serde(default, rename = "where")]
    pub filter: InputFilter,
    /// Lowest share, 0 to 1.
    pub min: Exact,
    /// Effect of a missing answer; `block` by default.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub blank: Option<LadderBlankPolicy>,
}

/// `{open: {points_max, but, never}}`: limit for the questions that may stay unmet.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct UnmetLimit {
    /// Questions worth at most this many points may be unmet.
    pub points_max: Exact,
    /// Questions that may be unmet whatever they are worth.
    #[serde(default)]
    pub but: Vec<UnmetException>,
    /// Questions that must be met whatever they are worth.
    #[serde(default)]
    pub never: Vec<NodeId>,
}

/// A question that may be unmet: `3.13.11`, or `{node: 3.13.11, at_least: partly}`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(untagged, deny_unknown_fields)]
#[serde(expecting = "an exception is an id, or a table with “node” and “at_least”")]
pub enum UnmetException {
    /// The question may be unmet with any answer.
    Always(NodeId),
    /// The question may be unmet if its answer is the option `at_least` or a higher one.
    From {
        node: NodeId,
        /// Lowest accepted option.
        at_least: OptionId,
    },
}

impl UnmetException {
    /// Returns the question.
    pub fn node(&self) -> &NodeId {
        match self {
            Self::Always(node) | Self::From { node, .. } => node,
        }
    }
}

/// `{evidence: {kind, max_age_days, at_least}}`.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct EvidenceCondition {
    /// Kind of evidence that counts, such as `exercise`.
    pub kind: String,
    /// Greatest age, in days before the day of the result.
    pub max_age_days: u32,
    /// Minimum number of dated pieces of evidence.
    #[serde(default = "EvidenceCondition::one")]
    pub at_least: u32,
}

impl EvidenceCondition {
    fn one() -> u32 {
        1
    }
}

/// `{answered: {share}}`.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct AnsweredCondition {
    /// Lowest share of answered questions among those that apply, 0 to 1.
    pub share: Exact,
}

/// `{facts: {id, max}}`.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct FactCondition {
    /// Name of a number that is entered outside the questions, such as that of open findings.
    pub id: Name,
    /// Highest number that is accepted.
    pub max: Exact,
}

/// `{ladder: {id, min}}`.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct LadderCondition {
    pub id: LadderId,
    /// Lowest rung.
    pub min: RungId,
}

/// `{each_ladder: {ladder, min}}`. Places without applicable questions are left out.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct EachLadderCondition {
    pub ladder: LadderId,
    /// Lowest rung.
    pub min: RungId,
}
