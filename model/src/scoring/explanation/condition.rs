//! Descriptions of conditions, such as “overall at least 2.6”.

use std::fmt;

use super::write_joined;
use crate::{framework::InputFilter, scoring::Exact};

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
    /// A fact (a number entered outside the questions, such as the number of incidents) is within its limit.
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

impl fmt::Display for FigureBound {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Number(number) => write!(f, "{number}"),
            Self::Times(times, title) => write!(f, "{times} times {title}"),
        }
    }
}

impl fmt::Display for ExcusedQuestion {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.from {
            Some(from) => write!(f, "{} from “{from}” up", self.question),
            None => f.write_str(&self.question),
        }
    }
}

impl fmt::Display for ConditionText {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Figure { title, min, below } => {
                let min = min.as_ref().map(|it| format!("at least {it}"));
                let below = below.as_ref().map(|it| format!("below {it}"));
                let both: Vec<String> = min.into_iter().chain(below).collect();
                write!(f, "{title} {}", both.join(" and "))
            }
            Self::Everywhere { title, min, except } => {
                write!(f, "{title} at least {min} ")?;
                match except {
                    0 => f.write_str("everywhere"),
                    1 => f.write_str("in all parts but one"),
                    n => write!(f, "in all parts but {n}"),
                }
            }
            Self::Share { of, min } if *min == Exact::one() => {
                write!(f, "every question {}is met", FilterText(of))
            }
            Self::Share { of, min } => {
                write!(f, "a share of {min} of the questions {}is met", FilterText(of))
            }
            Self::UnmetLimit { max_points, excused, always_required } => {
                write!(f, "nothing worth more than {max_points} points is open")?;
                if !excused.is_empty() {
                    f.write_str(" but for ")?;
                    write_names(f, excused)?;
                }
                if !always_required.is_empty() {
                    f.write_str(" and none of ")?;
                    write_names(f, always_required)?;
                }
                Ok(())
            }
            Self::Evidence { kind, at_least: 1, days } => {
                write!(f, "{kind} from the last {days} days")
            }
            Self::Evidence { kind, at_least, days } => {
                write!(f, "{at_least} × {kind} from the last {days} days")
            }
            Self::Answered(share) => write!(f, "a share of {share} is answered"),
            Self::Fact { name, max } => write!(f, "{name} at most {max}"),
            Self::Rung { title, rung } => write!(f, "{title} at least “{rung}”"),
            Self::RungEverywhere { title, rung } => {
                write!(f, "{title} at least “{rung}” everywhere")
            }
            Self::UnknownLadder { ladder, rung, everywhere } => {
                write!(f, "{ladder} reaches {rung}{}", if *everywhere { " everywhere" } else { "" })
            }
            Self::AnyOf(inner) => write_joined(f, inner, ", or "),
        }
    }
}

/// Maximum number of names in a list.
const MAX_LISTED: usize = 10;

/// Writes the first names of a list.
fn write_names<T: fmt::Display>(f: &mut fmt::Formatter<'_>, names: &[T]) -> fmt::Result {
    write_joined(f, names.get(..MAX_LISTED).unwrap_or(names), ", ")?;
    f.write_str(if names.len() > MAX_LISTED { " …" } else { "" })
}

/// Description of a filter, followed by a space.
struct FilterText<'a>(&'a InputFilter);

impl fmt::Display for FilterText<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let InputFilter { level, level_max, tag, not_tag, ids } = self.0;
        if let Some(level) = level {
            write!(f, "of level {level} ")?;
        }
        if let Some(level) = level_max {
            write!(f, "up to level {level} ")?;
        }
        if let Some(tag) = tag {
            write!(f, "tagged {tag} ")?;
        }
        if let Some(tag) = not_tag {
            write!(f, "not tagged {tag} ")?;
        }
        if ids.is_empty() { Ok(()) } else { write!(f, "among {} named ", ids.len()) }
    }
}
