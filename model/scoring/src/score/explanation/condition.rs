//! Descriptions of conditions, such as “overall at least 2.6”.

use muster_base::exact::Exact;

use crate::framework::InputFilter;

/// Description of a condition, with the names used by the framework.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ConditionText {
    /// A measure is within limits.
    Figure {
        /// Title of the measure.
        title: String,
        /// At least this.
        min: Option<FigureBound>,
        /// Below this.
        below: Option<FigureBound>,
    },
    /// A measure reaches a value at every node below.
    Everywhere {
        /// Title of the measure.
        title: String,
        /// At least this.
        min: Exact,
        /// Number of nodes that may stay below `min`.
        except: u32,
    },
    /// Every essential question reaches this level.
    Essentials(Exact),
    /// A share of the selected questions is met. A share of 1 means all of them.
    Share {
        /// Filter that selects the questions.
        of: Box<InputFilter>,
        /// At least this share.
        min: Exact,
    },
    /// Only certain questions may be unmet.
    UnmetLimit {
        /// Highest points of a question that may be unmet.
        max_points: Exact,
        /// Questions that may be unmet although they are worth more.
        excused: Vec<ExcusedQuestion>,
        /// Questions that must be met although they are worth less.
        always_required: Vec<String>,
    },
    /// Recent evidence exists.
    Evidence {
        /// Kind of evidence, as named by the framework.
        kind: String,
        at_least: u32,
        /// Maximum age in days.
        days: u32,
    },
    /// A share of the questions is answered.
    Answered(Exact),
    /// A fact (a number entered outside the questions, such as the number of incidents) is within
    /// its limit.
    Fact {
        /// Its name.
        name: String,
        /// At most.
        max: Exact,
    },
    /// Another ladder reaches a rung.
    Rung {
        /// Title of the ladder.
        title: String,
        /// Name of the rung.
        rung: String,
    },
    /// Another ladder reaches a rung at every node below.
    RungEverywhere {
        /// Title of the ladder.
        title: String,
        /// Name of the rung.
        rung: String,
    },
    /// A condition on a ladder that the framework doesn't have.
    UnknownLadder {
        /// Id of the ladder.
        ladder: String,
        /// Id of the rung.
        rung: String,
        /// Whether the condition is for every node below.
        everywhere: bool,
    },
    /// At least one of several conditions holds.
    AnyOf(Vec<Self>),
}

/// Limit of a measure.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum FigureBound {
    /// A number.
    Number(Exact),
    /// A multiple of another measure: the factor, and the title of that measure.
    Times(Exact, String),
}

/// A question that may be unmet.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ExcusedQuestion {
    /// Its reference.
    pub question: String,
    /// Label of the lowest accepted level; `None` if any answer is accepted.
    pub from: Option<String>,
}
