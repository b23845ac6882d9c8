//! Statements that explain conditions and missing figures.
//!
//! A *place* is a node at which a measure or ladder is computed. A *record* is here a dated piece of evidence. A *fact*
//! is a number that is entered for a review outside its questions, such as the number of incidents.

use std::fmt;

use super::{ConditionText, ValueSource, write_joined};
use crate::{ids::Name, scoring::Exact, time::Date};

/// A statement about a condition, or about a missing figure.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Clause {
    /// No applicable question or measure.
    NothingApplies,
    /// The rounded figure lies on the other side of the limit than the exact one.
    Rounded {
        /// Rounded figure.
        rounded: String,
        /// Figure with enough digits to show on which side of the limit it lies.
        exactly: String,
        /// Whether the exact one is below the limit.
        is_below: bool,
        /// The limit.
        limit: Exact,
    },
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

impl fmt::Display for Clause {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NothingApplies => f.write_str("nothing here applies"),
            Self::Rounded { rounded, exactly, is_below, limit } => {
                let side = if *is_below { "below" } else { "not below" };
                write!(f, "rounded {rounded}, exactly {exactly}: {side} {limit}")
            }
            Self::Below { places, limit } => write_places_below(f, places, limit.as_ref()),
            Self::PlacesWithoutValue(1) => {
                f.write_str("one place has no value and can't change that")
            }
            Self::PlacesWithoutValue(n) => {
                write!(f, "{n} places have no value and can't change that")
            }
            Self::Met { n, of } => write!(f, "{n} of {of} met"),
            Self::Answered { n, of } => write!(f, "{n} of {of} answered"),
            Self::NotMet(names) => write_names(f, names, "not met"),
            Self::NotAnswered(names) => write_names(f, names, "not answered"),
            Self::UnmetRequired(names) => write_names(f, names, "open"),
            Self::NotCounted(name) => write!(f, "nobody has counted: {name}"),
            Self::NoRung(rung) => write!(f, "{rung} has no value here"),
            Self::RecordsFound(n, latest) => write!(f, "{n} found, the latest of {latest}"),
            Self::InFuture(day, as_of) => write!(f, "{day} lies after {as_of}"),
            Self::RecordAge(day, days) => write!(f, "the latest is of {day}, {days} days old"),
            Self::NotRecorded => f.write_str("there is none"),
            Self::NoDatedRecord { question, kind } => {
                write!(f, "the evidence for {question} has no {kind} with a date")
            }
            Self::TestedWithoutRecord(question) => {
                write!(f, "{question} is tested by own statement only, without a record")
            }
            Self::AtPlace(place, None) => f.write_str(place),
            Self::AtPlace(place, Some(why)) => write!(f, "{place}: {why}"),
            Self::NoValue => f.write_str("no value"),
            Self::NoValueHere => f.write_str("no value here"),
            Self::UndeterminedRung { rung, why, more } => {
                write!(f, "“{rung}” can't be judged: ")?;
                write_joined(f, why, "; ")?;
                f.write_str(if *more { " …" } else { "" })
            }
            Self::Condition(condition) => write!(f, "{condition}"),
            Self::NothingToCompute
            | Self::NoRange
            | Self::NumberTooLong
            | Self::NothingAnswered
            | Self::NotApplicable(_)
            | Self::Unanswered { .. }
            | Self::NoValueYet { .. }
            | Self::Source(_)
            | Self::NoBaseline(_)
            | Self::NoTiers
            | Self::BelowLowestRung => self.write_missing_reason(f),
        }
    }
}

impl Clause {
    /// Writes the reason why there is no figure or tier.
    fn write_missing_reason(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NothingToCompute => f.write_str("there is nothing to compute"),
            Self::NoRange => f.write_str("the scale has no range"),
            Self::NumberTooLong => f.write_str("the number has grown too long to be exact"),
            Self::NothingAnswered => f.write_str("nothing is answered yet"),
            Self::NotApplicable(names) => {
                let verb = if names.len() == 1 { "does" } else { "do" };
                write!(f, "{} {verb} not apply", names.join(", "))
            }
            Self::Unanswered { of: 1, .. } => f.write_str("its question is not answered"),
            Self::Unanswered { n, of } => write!(f, "{n} of {of} questions not answered"),
            Self::NoValueYet { names, more } => {
                let verb = if names.len() == 1 { "has" } else { "have" };
                let more = if *more { " and more" } else { "" };
                write!(f, "{}{more} {verb} no value yet", names.join(", "))
            }
            Self::Source(source) => write!(f, "{source}"),
            Self::NoBaseline(name) => write!(f, "there is no baseline “{name}”"),
            Self::NoTiers => f.write_str("this framework has no tiers"),
            Self::BelowLowestRung => f.write_str("not even the first rung is reached"),
            Self::NothingApplies
            | Self::Rounded { .. }
            | Self::Below { .. }
            | Self::PlacesWithoutValue(_)
            | Self::Met { .. }
            | Self::Answered { .. }
            | Self::NotMet(_)
            | Self::NotAnswered(_)
            | Self::UnmetRequired(_)
            | Self::NotCounted(_)
            | Self::NoRung(_)
            | Self::RecordsFound(..)
            | Self::InFuture(..)
            | Self::RecordAge(..)
            | Self::NotRecorded
            | Self::NoDatedRecord { .. }
            | Self::TestedWithoutRecord(_)
            | Self::AtPlace(..)
            | Self::NoValue
            | Self::NoValueHere
            | Self::UndeterminedRung { .. }
            | Self::Condition(_) => Ok(()),
        }
    }
}

fn write_places_below(
    f: &mut fmt::Formatter<'_>,
    places: &[(String, Option<Exact>)],
    limit: Option<&Exact>,
) -> fmt::Result {
    f.write_str("below: ")?;
    for (index, (place, value)) in places.iter().enumerate() {
        f.write_str(if index > 0 { ", " } else { "" })?;
        f.write_str(place)?;
        if let Some(value) = value {
            write!(f, " {}", distinct_digits(value, limit))?;
        }
    }
    Ok(())
}

/// Formats a value below `limit`, with two decimal places unless it would then seem to reach the limit.
fn distinct_digits(value: &Exact, limit: Option<&Exact>) -> String {
    let exact = value.to_string();
    let can_be_rounded = exact.contains('/') && limit.is_some_and(|it| value.rounded(2) < *it);
    if can_be_rounded { value.display(2) } else { exact }
}

fn write_names(f: &mut fmt::Formatter<'_>, names: &ListedNames, label: &str) -> fmt::Result {
    if let Some(of) = names.of {
        write!(f, "{of} ")?;
    }
    write!(f, "{label}: ")?;
    write_joined(f, &names.first, ", ")?;
    f.write_str(if names.more { " …" } else { "" })
}
