//! Muster's sentences about a result, each with the figures that it states.
//!
//! `tests/laws` recomputes every kind from the inputs, in a match without a wildcard. So a new kind
//! needs a proof there.

use std::fmt;

use muster_model::{content::retrospect::Cause, snapshot::basis::QuestionCounts};
use serde::{Serialize, Serializer};

use super::{change::cause_label, explanation::name_some, scores::NO_CHANGE};
use crate::text::{
    i18n::tr,
    labels::{self, list_some},
};

/// Maximum number of questions that a sentence names. Their titles may be whole sentences.
const MAX_LISTED: usize = 2;

/// Direction of a change. It needs like with like: the same people's answers to the same questions,
/// or repeated checks.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Trend {
    Same,
    Risen,
    Fallen,
    /// A difference without a direction.
    Neutral(EarlierSource),
}

/// The origin of an earlier figure that can't be compared with today's.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum EarlierSource {
    Import,
    /// A review of other questions, such as the short form.
    OtherQuestions,
    /// A review that other people answered.
    OtherPeople,
    /// A review since which the lead's judgements have raised the figure.
    BeforeJudgements,
    /// Any other review.
    Review,
}

/// A sentence about a result. It is displayed and serialised as text in the current language.
///
/// Scores are texts as they are printed, tiers are names, and `last` is the title of the previous
/// review.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Statement {
    /// The `result` in the framework's words, with all that qualifies it.
    Headline {
        result: String,
        is_estimate: bool,
        /// Number of questions that don't apply, if the headline has to name it.
        not_applicable: usize,
    },
    /// The headline if too few questions are rated.
    NoResult(QuestionCounts),
    /// The headline if only these essentials, by their titles, keep the tier undetermined.
    UnratedEssentials(Vec<String>),
    TierChange {
        now: String,
        before: String,
        last: String,
        trend: Trend,
    },
    ScoreChange {
        now: String,
        before: String,
        last: String,
        trend: Trend,
    },
    /// The previous review used another edition of the framework.
    OtherEdition {
        last: String,
    },
    /// The previous review is a copy from another workspace.
    FollowsCopy {
        last: String,
    },
    /// Numbers of the people who answered, if they are fewer than last time.
    FewerPeople {
        now: usize,
        before: usize,
    },
    /// Numbers of questions that moved, `of` those rated both times.
    QuestionsMoved {
        higher: usize,
        lower: usize,
        of: usize,
        last: String,
    },
    /// A cause with its part of the score's change, and the numbers of questions that it moved.
    Cause {
        cause: Cause,
        amount: Option<String>,
        higher: usize,
        lower: usize,
    },
    Coverage(QuestionCounts),
    /// Titles of the questions that were left out.
    LeftOut(Vec<String>),
    /// The name of the imported file and the ends of its scale, as far as they are known.
    Imported {
        file: Option<String>,
        scale: Option<(String, String)>,
        /// The mean of the file's own scores, if the framework has another scale.
        mean: Option<String>,
    },
    /// The names of the `checkers` in this review, and the number of `people` who answered; `None`
    /// for an import.
    Basis {
        checkers: Vec<String>,
        /// Numbers of their tests, and of their checks against documents.
        tested: usize,
        documents: usize,
        /// Number of checks that were made in an earlier review.
        earlier: usize,
        people: Option<usize>,
        /// Number of people who were asked, at least as many as answered.
        asked: usize,
        /// Whether all answers were recorded in interviews.
        is_from_interviews: bool,
        counts: QuestionCounts,
    },
    /// Number of ratings that are the lead's judgement.
    Judgements(usize),
    /// Without those, the tier would be this lower one, or undetermined.
    RestsOnJudgements(Option<String>),
    /// Without those, a headline that has no tier would be this lower one, or state no result.
    RaisedByJudgements(Option<String>),
    /// Missing answers could lead to another tier.
    MissingAnswers {
        n: usize,
        tier: String,
    },
    /// The score is `by` above the limit of its tier; that is empty if it is exactly at the limit.
    AboveLimit {
        by: String,
        tier: String,
    },
    /// The score is `by` below the limit of the next tier.
    BelowLimit {
        by: String,
        tier: String,
    },
    /// So many ratings, each one level lower, would lead to a lower tier.
    NarrowMargin {
        n: usize,
        tier: String,
    },
    /// Without the answers of one person, the tier would be another.
    OnePersonDecides,
    /// Number of ratings that are decisions or checks of an earlier review, and of those whose
    /// answers changed since.
    CarriedOver {
        n: usize,
        changed: usize,
        of: usize,
    },
    /// Number of ratings with neither evidence nor a check.
    Claims {
        n: usize,
        of: usize,
    },
    /// A sentence that its [`Topic`](super::Topic) describes.
    Words(String),
}

/// Returns each of `items` as text.
pub fn to_lines<'a, T: ToString + 'a>(items: impl IntoIterator<Item = &'a T>) -> Vec<String> {
    items.into_iter().map(T::to_string).collect()
}

impl Serialize for Statement {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

impl fmt::Display for Statement {
    #[expect(clippy::too_many_lines, reason = "one arm for each kind")]
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&match self {
            Self::Headline { result, is_estimate, not_applicable } => {
                let text = match *not_applicable {
                    0 => result.clone(),
                    n => tr!("brief-headline-not-applicable", headline = result, n = n),
                };
                if *is_estimate { tr!("brief-headline-estimate", headline = text) } else { text }
            }
            Self::NoResult(it) if it.in_groups > 0 => tr!("brief-headline-groups").to_owned(),
            Self::NoResult(it) if it.rated + it.unanswered == 0 => {
                tr!("brief-headline-nothing-applies").to_owned()
            }
            Self::NoResult(it) => tr!("brief-headline-too-few", n = it.rated, of = it.asked()),
            Self::UnratedEssentials(titles) => {
                tr!("brief-headline-essentials", names = name_some(titles), n = titles.len())
            }
            Self::TierChange { now, before, last, trend } => tier_change(now, before, last, *trend),
            Self::ScoreChange { now, before, last, trend } => {
                score_change(now, before, last, *trend)
            }
            Self::OtherEdition { last } => tr!("brief-other-edition", last = last),
            Self::FollowsCopy { last } => tr!("brief-follows-copy", last = last),
            Self::FewerPeople { now, before } => {
                tr!("brief-fewer-people", now = *now, before = *before)
            }
            Self::QuestionsMoved { higher: 0, lower: 0, of, last } => {
                tr!("brief-questions-same", of = *of, last = last)
            }
            Self::QuestionsMoved { higher, lower, of, last } => tr!(
                "brief-questions-moved",
                higher = *higher,
                lower = *lower,
                of = *of,
                last = last
            ),
            Self::Cause { cause, amount, higher, lower } => {
                let moved = join_counts([
                    (*higher, tr!("brief-n-higher", n = *higher)),
                    (*lower, tr!("brief-n-lower", n = *lower)),
                ]);
                match (cause_label(*cause), amount.as_deref(), moved.as_str()) {
                    (label, None, "") => format!("{label}."),
                    (label, Some(NO_CHANGE), "") => tr!("brief-cause-slight", cause = label),
                    (label, None | Some(NO_CHANGE), moved) => format!("{label}: {moved}."),
                    (label, Some(amount), "") => format!("{label}: {amount}."),
                    (label, Some(amount), moved) => format!("{label}: {amount} ({moved})."),
                }
            }
            Self::Coverage(it) => tr!("brief-coverage", counts = describe_counts(*it)),
            Self::LeftOut(titles) => {
                tr!("brief-left-out", names = list_some(titles, "; ", MAX_LISTED))
            }
            Self::Imported { file: Some(file), scale: Some((low, high)), mean: Some(mean) } => {
                tr!("brief-imported-converted", file = file, low = low, high = high, mean = mean)
            }
            Self::Imported { file: Some(file), scale: Some((low, high)), .. } => {
                tr!("brief-imported-scale", file = file, low = low, high = high)
            }
            Self::Imported { file: Some(file), scale: None, .. } => {
                tr!("brief-imported-file", file = file)
            }
            Self::Imported { file: None, .. } => tr!("brief-imported").to_owned(),
            Self::Basis {
                checkers,
                tested,
                documents,
                earlier,
                people,
                asked,
                is_from_interviews,
                counts,
            } => {
                let mut basis = match people {
                    Some(n) if *is_from_interviews && checkers.is_empty() => {
                        tr!("brief-basis-interviews", people = count_people(*n, *asked))
                    }
                    Some(_) | None => {
                        describe_assessors(checkers, [*tested, *documents], *people, *asked)
                    }
                };
                if *earlier > 0 {
                    basis = tr!("brief-basis-earlier", basis = basis, n = *earlier);
                }
                format!("{basis} · {}", describe_counts(*counts))
            }
            Self::Judgements(n) => tr!("brief-judgements", n = *n),
            Self::RestsOnJudgements(Some(tier)) => tr!("brief-rests-on-judgement", tier = tier),
            Self::RestsOnJudgements(None) => tr!("brief-rests-on-judgement-alone").to_owned(),
            Self::RaisedByJudgements(Some(headline)) => {
                tr!("brief-raised-by-judgement", headline = headline)
            }
            Self::RaisedByJudgements(None) => tr!("brief-raised-by-judgement-alone").to_owned(),
            Self::MissingAnswers { n, tier } => tr!("brief-firm-missing", n = *n, tier = tier),
            Self::AboveLimit { by, tier } if by.is_empty() => {
                tr!("brief-firm-at-limit", tier = tier)
            }
            Self::AboveLimit { by, tier } => tr!("brief-firm-above", by = by, tier = tier),
            Self::BelowLimit { by, tier } => tr!("brief-firm-below", by = by, tier = tier),
            Self::NarrowMargin { n, tier } => tr!("brief-firm-margin", n = *n, tier = tier),
            Self::OnePersonDecides => tr!("brief-firm-one-person").to_owned(),
            Self::CarriedOver { n, changed: 0, of } => tr!("brief-firm-carried", n = *n, of = *of),
            Self::CarriedOver { n, changed, of } => {
                tr!("brief-firm-carried-changed", n = *n, of = *of, changed = *changed)
            }
            Self::Claims { n, of } => tr!("brief-firm-claims", n = *n, of = *of),
            Self::Words(text) => text.clone(),
        })
    }
}

/// Joins the texts whose counts aren't zero.
pub(super) fn join_counts<const N: usize>(parts: [(usize, String); N]) -> String {
    parts
        .into_iter()
        .filter(|&(count, _)| count > 0)
        .map(|(_, text)| text)
        .collect::<Vec<_>>()
        .join(", ")
}

fn tier_change(now: &str, before: &str, last: &str, trend: Trend) -> String {
    match trend {
        Trend::Risen => tr!("brief-tier-rose", now = now, before = before, last = last),
        Trend::Fallen => tr!("brief-tier-fell", now = now, before = before, last = last),
        Trend::Same | Trend::Neutral(_) => {
            tr!("brief-tier-other", now = now, before = before, last = last)
        }
    }
}

fn score_change(now: &str, before: &str, last: &str, trend: Trend) -> String {
    match trend {
        Trend::Same => tr!("brief-score-same", now = now, last = last),
        Trend::Risen => tr!("brief-score-rose", now = now, before = before, last = last),
        Trend::Fallen => tr!("brief-score-fell", now = now, before = before, last = last),
        Trend::Neutral(EarlierSource::OtherPeople) => {
            tr!("brief-score-other-people", now = now, before = before, last = last)
        }
        Trend::Neutral(_) => tr!("brief-score-other", now = now, before = before, last = last),
    }
}

fn describe_counts(it: QuestionCounts) -> String {
    let rated = match it.in_groups {
        0 => tr!("brief-n-rated", n = it.rated, of = it.total()),
        n => tr!("brief-n-in-groups", n = n, of = it.total()),
    };
    join_counts([
        (it.total(), rated),
        (it.not_applicable, tr!("brief-n-not-applicable", n = it.not_applicable)),
        (it.unanswered, tr!("brief-n-unanswered", n = it.unanswered)),
        (it.left_out, tr!("brief-n-left-out", n = it.left_out)),
    ])
}

/// Counts the `n` people who answered: “6 people”, or “6 of 7 people”.
fn count_people(n: usize, asked: usize) -> String {
    if asked > n { tr!("brief-people-of", n = n, of = asked) } else { tr!("brief-people", n = n) }
}

fn describe_assessors(
    checkers: &[String],
    [tested, documents]: [usize; 2],
    people: Option<usize>,
    asked: usize,
) -> String {
    match (checkers, people) {
        (_, None) => tr!("brief-basis-imported").to_owned(),
        ([], Some(0)) => tr!("brief-basis-no-answers").to_owned(),
        ([], Some(n)) => tr!("brief-basis", people = count_people(n, asked)),
        (_, Some(n)) => {
            let names: Vec<&str> = checkers.iter().map(String::as_str).collect();
            let parts = join_counts([
                (tested, tr!("brief-n-tested", n = tested)),
                (documents, tr!("brief-n-documents", n = documents)),
                (n, tr!("brief-n-people", people = count_people(n, asked))),
            ]);
            tr!("brief-basis-assessed", names = labels::join_names(&names), parts = parts)
        }
    }
}
