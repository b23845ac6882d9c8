//! Parts of a pack that say how its results are presented. No score depends on them.

use muster_base::{
    exact::Exact,
    ids::{Name, NodeId},
};
use serde::{Deserialize, Serialize};

use super::{Framework, LocalizedText, RulePlace};

/// The sentence that states a result, such as “{score} % of the applicable controls are
/// implemented”.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct Headline {
    /// The sentence, without a full stop. Names in braces are replaced, such as `{tier}` or
    /// `{score}`.
    pub text: LocalizedText,
    /// A reservation that stands right below it.
    #[serde(default, skip_serializing_if = "LocalizedText::is_empty")]
    pub note: LocalizedText,
}

/// A value in a [`Headline`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum HeadlineField {
    /// The rung reached on the main ladder.
    Tier,
    /// The first measure that is computed for the whole framework.
    Score,
    /// The highest value of that measure.
    Max,
    /// Number of questions that are met.
    Met,
    /// Number of scored questions that apply.
    Applicable,
    /// Number of dimensions on each rung of their ladder: “3 are at MIL2 and 7 at MIL1”.
    Levels,
}

impl HeadlineField {
    /// Every field.
    pub const ALL: [Self; 6] =
        [Self::Tier, Self::Score, Self::Max, Self::Met, Self::Applicable, Self::Levels];

    /// Returns the field as it is written in a headline.
    pub fn placeholder(self) -> &'static str {
        match self {
            Self::Tier => "{tier}",
            Self::Score => "{score}",
            Self::Max => "{max}",
            Self::Met => "{met}",
            Self::Applicable => "{applicable}",
            Self::Levels => "{levels}",
        }
    }
}

impl Framework {
    /// Returns whether its levels are worded as replies, such as “No, or there is no plan”, which
    /// say nothing without their question. A pack's hash covers its keys, so the shipped one can't
    /// declare that.
    pub fn has_replies_as_levels(&self) -> bool {
        self.pack().id.as_str() == "owasp-samm-2"
    }

    /// Returns whether its headline states only a score or a count.
    pub(crate) fn has_figure_headline(&self) -> bool {
        let pack = self.pack();
        let levels = HeadlineField::Levels.placeholder();
        !self.has_tier_headline()
            && pack.headline.as_ref().is_none_or(|it| !pack.in_english(&it.text).contains(levels))
    }

    /// Returns whether its headline states a tier. Without a declared headline it does if there is
    /// a main ladder.
    pub fn has_tier_headline(&self) -> bool {
        let pack = self.pack();
        match &pack.headline {
            Some(it) => pack.in_english(&it.text).contains(HeadlineField::Tier.placeholder()),
            None => pack.ladders.iter().any(|it| it.at == RulePlace::Root),
        }
    }
}

/// An obstacle that holds many organisations back, such as plans that were never tested.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct Barrier {
    pub id: Name,
    pub title: LocalizedText,
    /// Description and consequence.
    pub text: LocalizedText,
    /// Advice on removing it.
    pub remedy: LocalizedText,
    /// Questions that reveal it.
    pub questions: Vec<NodeId>,
    /// It applies if the mean value of the answered `questions` is below this.
    pub below: Exact,
}
