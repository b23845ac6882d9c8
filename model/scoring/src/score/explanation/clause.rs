//! Statements that explain conditions and missing figures.
//!
//! A *place* is a node at which a measure or ladder is computed. A *record* is here a dated piece
//! of evidence. A *fact* is a number that is entered for a review outside its questions, such as
//! the number of incidents.

use muster_base::{exact::Exact, ids::Name, time::Date};

use super::{ConditionText, ValueSource};

/// A statement about a condition, or about a missing figure.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Clause {
    /// No applicable question or measure.
    NothingApplies,
    /// Places that are below the limit, with their figure if there is one.
    Below {
        /// Name of each node, with its figure.
        places: Vec<(String, Option<Exact>)>,
        /// The limit.
        limit: Option<Exact>,
    },
    /// Number of nodes without a value that don't affect the condition.
    PlacesWithoutValue(usize),
    /// Number of questions that are met.
    Met {
        n: usize,
        /// Total number.
        of: usize,
    },
    /// Number of questions that are answered.
    Answered {
        n: usize,
        /// Total number.
        of: usize,
    },
    /// Questions that aren't met.
    NotMet(ListedNames),
    /// Questions that aren't answered.
    NotAnswered(ListedNames),
    /// Questions that must be met and aren't.
    UnmetRequired(ListedNames),
    /// Name of a fact that wasn't entered.
    NotCounted(String),
    /// Id of a required rung whose ladder isn't computed at this node.
    NoRung(String),
    /// Number of accepted records, and the day of the latest.
    RecordsFound(usize, Date),
    /// The latest record is dated after the day of the result: its day, and the day of the result.
    InFuture(Date, Date),
    /// The latest record is too old: its day and its age in days.
    RecordAge(Date, i64),
    /// There is no record at all.
    NotRecorded,
    /// A question has evidence, but no dated evidence of the requested kind.
    NoDatedRecord {
        /// Name of the question.
        question: String,
        /// Requested kind, as spelled in the framework.
        kind: String,
    },
    /// A question is marked as tested, without any evidence: its name.
    TestedWithoutRecord(String),
    /// A node or measure without a value, with the reason if it is known.
    AtPlace(String, Option<Box<Self>>),
    /// There is no value.
    NoValue,
    /// There is no value at this node.
    NoValueHere,
    /// It can't be determined whether a rung is reached.
    UndeterminedRung {
        /// Name of the rung.
        rung: String,
        /// First reasons.
        why: Vec<Self>,
        /// Whether there are more.
        more: bool,
    },
    /// A condition, if there are no details about it.
    Condition(Box<ConditionText>),
    /// The measure has no inputs.
    NothingToCompute,
    /// The scale has no range to map onto.
    NoRange,
    /// The number is too large for exact calculation.
    NumberTooLong,
    /// Nothing is answered yet.
    NothingAnswered,
    /// Inputs that don't apply, so the measure has no value.
    NotApplicable(Vec<String>),
    /// Number of questions that are not answered.
    Unanswered {
        n: usize,
        /// Total number.
        of: usize,
    },
    /// Measures without a value.
    NoValueYet {
        /// The first of them.
        names: Vec<String>,
        /// Whether there are more.
        more: bool,
    },
    /// Source of a question's value.
    Source(ValueSource),
    /// There is no baseline of this name.
    NoBaseline(Name),
    /// The framework has no tiers.
    NoTiers,
    /// The lowest rung is not reached.
    BelowLowestRung,
}

/// The first names of a list.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ListedNames {
    /// The first names.
    pub first: Vec<String>,
    /// Total number, if it is shown.
    pub of: Option<usize>,
    /// Whether there are more names.
    pub more: bool,
}
