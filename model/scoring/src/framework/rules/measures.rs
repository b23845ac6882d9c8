//! Measures as they are written in a pack: numbers computed from answers or other measures.
//!
//! A *place* is where a rule is computed: the root (the whole framework) or a node, as its key `at`
//! selects them. The option of an answer says whether the question is *met*, and its *credit* is
//! the share of the requirement that it fulfils, from 0 to 1.

use std::collections::BTreeMap;

use muster_base::{
    exact::Exact,
    ids::{MeasureId, Name, NodeId, OptionId, ScaleId},
};
use serde::{Deserialize, Serialize};

use super::RulePlace;
use crate::framework::LocalizedText;

word_enum!(
    /// Calculation of a measure.
    Operator {
        /// Weighted mean.
        Mean,
        /// Weighted sum.
        Sum,
        /// Lowest value.
        Min,
        /// Highest value.
        Max,
        Median,
        /// Share of met questions, 0 to 1, or the mean of their credits.
        Share,
        /// Number of met questions (or the sum of credits).
        Count,
        /// A start value minus the points of unmet questions.
        Deduct,
        /// Number of complete maturity levels (`level` of the questions) from the lowest upwards,
        /// plus the met share of the first incomplete one.
        Stack,
    }
);

word_enum!(
    /// Source of the weights of a mean or sum.
    WeightSource {
        /// The weight of each input.
        Item,
        /// The weight of the node above each input.
        Node,
        /// All inputs have the same weight.
        None,
    }
);

word_enum!(
    /// Property of an answer that `share`, `count` and `stack` count.
    CountCriterion {
        /// Whether it is met.
        Met,
        /// The credit of the option.
        Credit,
    }
);

word_enum!(
    /// Effect of “not applicable” on a measure.
    NaPolicy {
        /// It is left out.
        Exclude,
        /// It counts as met.
        AsMet,
        /// It counts as the target of the question: the one set for the review, else the best
        /// option.
        AsTarget,
        /// It counts as the lowest value.
        Worst,
        /// The measure has no value.
        Block,
    }
);

word_enum!(
    /// Field of an option that a measure uses as its number.
    OptionField {
        /// Its value.
        Value,
        /// 1 if it is met, else 0.
        Met,
        /// Its credit.
        Credit,
    }
);

/// Effect of a missing answer on a measure.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum BlankPolicy {
    /// It counts as the lowest value.
    Worst,
    /// It counts as the lowest value once anything is answered; before that the measure has no
    /// value.
    WorstOnceBegun,
    /// It is left out.
    Skip,
    /// It is left out if at most this share of answers is missing. Otherwise the measure has no
    /// value.
    SkipUpTo(Exact),
    /// The measure has no value.
    Block,
    /// It counts as this value.
    Value(Exact),
}

/// Inputs of a measure.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(untagged)]
#[serde(expecting = "the inputs are “items”, “children”, a measure or a list of measures")]
pub enum MeasureSource {
    /// `items` (all questions below), `children` (the same measure one level down), or another
    /// measure: at the same place if it is computed there, else at the places below.
    One(Name),
    /// Several measures at the same place.
    Many(Vec<MeasureId>),
}

impl MeasureSource {
    /// Returns whether it is `items`: all questions below.
    pub(crate) fn is_items(&self) -> bool {
        matches!(self, Self::One(name) if name.as_str() == "items")
    }

    /// Returns whether it is `children`: the same measure one level down, or questions at the
    /// lowest level.
    pub(crate) fn is_children(&self) -> bool {
        matches!(self, Self::One(name) if name.as_str() == "children")
    }

    /// Returns whether it is `items` or `children`, and so reads questions instead of other
    /// measures.
    pub(crate) fn reads_questions(&self) -> bool {
        self.is_items() || self.is_children()
    }
}

/// Filter for the nodes whose answers or measures count. All given criteria must match.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(default, deny_unknown_fields)]
pub struct InputFilter {
    /// Nodes of exactly this level.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub level: Option<u32>,
    /// Nodes up to this level.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub level_max: Option<u32>,
    /// Nodes with this tag.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub tag: Option<String>,
    /// Nodes without this tag.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub not_tag: Option<String>,
    /// Only these nodes.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub ids: Vec<NodeId>,
}

/// A number computed from answers or other measures.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct Measure {
    pub id: MeasureId,
    /// Title; the id is shown if it is empty.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub title: LocalizedText,
    /// Places at which it is computed.
    pub at: RulePlace,
    /// Inputs of the measure.
    pub of: MeasureSource,
    /// Filter for the inputs; all count if omitted.
    #[serde(default, rename = "where", skip_serializing_if = "Option::is_none")]
    pub filter: Option<InputFilter>,
    pub op: Operator,
    /// Weights of the inputs; equal if omitted.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub weight: Option<WeightSource>,
    /// Property that `share`, `count` and `stack` count; `met` if omitted.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub count: Option<CountCriterion>,
    /// Effect of a missing answer. Packs without it are refused.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub blank: Option<BlankPolicy>,
    /// Effect of “not applicable”. Packs without it are refused if an input can be “not
    /// applicable”.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub na: Option<NaPolicy>,
    /// Maps the scale's range onto 0 to 1 before computing.
    #[serde(default)]
    pub normalise: bool,
    /// Maps the result from 0 to 1 back onto the range of `scale`.
    #[serde(default)]
    pub denormalise: bool,
    /// The scale meant by `denormalise`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub scale: Option<ScaleId>,
    /// Upper limit of each input: a number, or `target` for the target of each question.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub cap: Option<Name>,
    /// Start value of `deduct`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub start: Option<Exact>,
    /// Option that costs `points_partial` under `deduct`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub partial_option: Option<OptionId>,
    /// Factor that the result is multiplied by.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub times: Option<Exact>,
    /// Upper limit of the result while answers are missing.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub incomplete_cap: Option<Exact>,
    /// Field of the chosen option that is used as input; its value if omitted.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub field: Option<OptionField>,
    /// Depth below the place from which inputs are read.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub select: Option<DepthSelection>,
    /// Rounding of the result.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub round: Option<RoundingRule>,
}

/// Selection of inputs by their depth below the place of the measure.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct DepthSelection {
    /// Levels below the place; 1 is a child.
    pub depth: u32,
}

/// Rounding rule.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct RoundingRule {
    /// Digits after the decimal point.
    pub digits: u32,
    pub mode: RoundMode,
}

word_enum!(
    /// Direction of rounding.
    RoundMode {
        /// Half away from zero.
        HalfUp,
        /// Towards zero.
        Trunc,
    }
);
