//! Sentences about the state of conditions and figures, such as “2 of 5 are answered”.
//!
//! The requirement of a condition is worded in the sibling module `conditions`. A *place* is a node
//! of the framework, such as a dimension.

use muster_base::exact::Exact;
use muster_scoring::{
    framework::CombineMethod,
    score::explanation::{Clause, ListedNames, ValueExplanation, ValueNote, ValueSource},
};

use super::describe_condition;
use crate::text::{
    i18n::tr,
    labels::{format_day, format_figure, round_beside_limit},
};

/// Describes one detail of a condition or a figure.
pub fn describe_clause(clause: &Clause) -> String {
    match clause {
        Clause::NothingApplies => tr!("explain-nothing-applies").to_owned(),
        Clause::Below { places, limit } => {
            tr!("explain-places-below", places = list_below(places, limit.as_ref()))
        }
        Clause::PlacesWithoutValue(n) => tr!("explain-cant-change", n = *n),
        Clause::Met { n, of } => tr!("explain-met", n = *n, of = *of),
        Clause::Answered { n, of } => tr!("explain-answered", n = *n, of = *of),
        Clause::NotMet(names) => describe_not_met(names),
        Clause::NotAnswered(names) => describe_not_answered(names),
        Clause::UnmetRequired(names) => describe_unmet_required(names),
        Clause::NotCounted(name) => tr!("explain-not-counted", name = name),
        Clause::NoRung(rung) => tr!("explain-no-rung", rung = rung),
        Clause::RecordsFound(n, at) => tr!("explain-found", n = *n, day = format_day(*at)),
        Clause::InFuture(at, of) => {
            tr!("explain-ahead", day = format_day(*at), of = format_day(*of))
        }
        Clause::RecordAge(at, n) => tr!("explain-aged", day = format_day(*at), n = *n),
        Clause::NotRecorded => tr!("explain-not-recorded").to_owned(),
        Clause::NoDatedRecord { question, kind } => {
            tr!("explain-no-dated-record", question = question, kind = kind)
        }
        Clause::TestedWithoutRecord(question) => {
            tr!("explain-tested-without-record", question = question)
        }
        Clause::AtPlace(place, None) => place.clone(),
        Clause::AtPlace(place, Some(why)) => format!("{place}: {}", describe_clause(why)),
        Clause::NoValue => tr!("explain-no-value").to_owned(),
        Clause::NoValueHere => tr!("explain-no-value-here").to_owned(),
        Clause::UndeterminedRung { rung, why, more } => {
            let why: Vec<String> = why.iter().map(describe_clause).collect();
            let more = if *more { " …" } else { "" };
            tr!("explain-unjudged", rung = rung, why = format!("{}{more}", why.join("; ")))
        }
        Clause::Condition(it) => describe_condition(it),
        missing @ (Clause::NothingToCompute
        | Clause::NoRange
        | Clause::NumberTooLong
        | Clause::NothingAnswered
        | Clause::NotApplicable(_)
        | Clause::Unanswered { .. }
        | Clause::NoValueYet { .. }
        | Clause::Source(_)
        | Clause::NoBaseline(_)
        | Clause::NoTiers
        | Clause::BelowLowestRung) => describe_missing(missing),
    }
}

fn describe_not_met(names: &ListedNames) -> String {
    match names.of {
        Some(of) => tr!("explain-not-met-of", of = of, names = list_names(names)),
        None => tr!("explain-not-met", names = list_names(names)),
    }
}

fn describe_not_answered(names: &ListedNames) -> String {
    match names.of {
        Some(of) => tr!("explain-not-answered-of", of = of, names = list_names(names)),
        None => tr!("explain-not-answered", names = list_names(names)),
    }
}

fn describe_unmet_required(names: &ListedNames) -> String {
    match names.of {
        Some(of) => tr!("explain-unmet-required-of", of = of, names = list_names(names)),
        None => tr!("explain-unmet-required", names = list_names(names)),
    }
}

/// Explains why there is no figure or tier. Returns an empty text for other clauses, which
/// [`describe_clause`] never passes.
fn describe_missing(clause: &Clause) -> String {
    match clause {
        Clause::NothingToCompute => tr!("explain-nothing-to-compute").to_owned(),
        Clause::NoRange => tr!("explain-no-range").to_owned(),
        Clause::NumberTooLong => tr!("explain-too-long").to_owned(),
        Clause::NothingAnswered => tr!("explain-nothing-yet").to_owned(),
        Clause::NotApplicable(names) => {
            tr!("explain-not-applicable", n = names.len(), names = names.join(", "))
        }
        Clause::Unanswered { of: 1, .. } => tr!("explain-unanswered-one").to_owned(),
        Clause::Unanswered { n, of } => tr!("explain-unanswered", n = *n, of = *of),
        Clause::NoValueYet { names, more: true } => {
            tr!("explain-no-value-yet-more", names = names.join(", "))
        }
        Clause::NoValueYet { names, more: false } => {
            tr!("explain-no-value-yet", n = names.len(), names = names.join(", "))
        }
        Clause::Source(it) => describe_source(*it),
        Clause::NoBaseline(name) => tr!("explain-no-baseline", name = name.as_str()),
        Clause::NoTiers => tr!("explain-no-tiers").to_owned(),
        Clause::BelowLowestRung => tr!("explain-below-all").to_owned(),
        Clause::NothingApplies
        | Clause::Below { .. }
        | Clause::PlacesWithoutValue(_)
        | Clause::Met { .. }
        | Clause::Answered { .. }
        | Clause::NotMet(_)
        | Clause::NotAnswered(_)
        | Clause::UnmetRequired(_)
        | Clause::NotCounted(_)
        | Clause::NoRung(_)
        | Clause::RecordsFound(..)
        | Clause::InFuture(..)
        | Clause::RecordAge(..)
        | Clause::NotRecorded
        | Clause::NoDatedRecord { .. }
        | Clause::TestedWithoutRecord(_)
        | Clause::AtPlace(..)
        | Clause::NoValue
        | Clause::NoValueHere
        | Clause::UndeterminedRung { .. }
        | Clause::Condition(_) => String::new(),
    }
}

/// Explains how the value of a question was determined.
pub fn describe_value_explanation(explanation: &ValueExplanation) -> String {
    let notes = explanation.notes.iter().map(|it| match it {
        ValueNote::Unproven => tr!("explain-unproven").to_owned(),
        ValueNote::DevicesDiffer => tr!("explain-devices-differ").to_owned(),
        ValueNote::AboutOneself(n) => tr!("explain-about-oneself", n = *n),
        ValueNote::Spread(spread) => {
            tr!("explain-spread", spread = format_figure(spread))
        }
    });
    std::iter::once(describe_source(explanation.source)).chain(notes).collect::<Vec<_>>().join("; ")
}

/// Describes the source of a question's value.
fn describe_source(it: ValueSource) -> String {
    match it {
        ValueSource::Checked => tr!("explain-checked"),
        ValueSource::Agreed => tr!("explain-agreed"),
        ValueSource::NotApplicableByAgreement => tr!("explain-agreed-not-applicable"),
        ValueSource::AgreedUnknown => tr!("explain-agreed-unknown"),
        ValueSource::NobodyKnows => tr!("explain-nobody-knows"),
        ValueSource::NotAnswered => tr!("explain-nobody-answered"),
        ValueSource::TooFewVoices { counted, needed } => {
            return tr!("explain-too-few-voices", heard = counted, needed = needed);
        }
        ValueSource::NotApplicableByRespondents { n, of } => {
            return tr!("explain-respondents-not-applicable", n = n, of = of);
        }
        ValueSource::One => tr!("explain-one-answer"),
        ValueSource::Several(combine, n) => return describe_combination(combine, n),
        // An open question that takes a number always has the median of people's numbers.
        ValueSource::MedianOfNumbers(n) => {
            return describe_combination(CombineMethod::Median, n);
        }
        ValueSource::OpenQuestion => tr!("explain-open-question"),
        ValueSource::OutsideBaseline => tr!("explain-outside-baseline"),
        ValueSource::LeftOut => tr!("questions-is-left-out"),
        ValueSource::NotAsked => tr!("explain-not-asked"),
        ValueSource::Signed => tr!("versions-as-signed"),
        ValueSource::NotYetAsked => tr!("explain-not-yet-asked"),
    }
    .to_owned()
}

fn describe_combination(combine: CombineMethod, n: usize) -> String {
    let of = tr!("explain-of-answers", n = n);
    match combine {
        CombineMethod::Median => tr!("explain-median", of = of),
        CombineMethod::Mean => tr!("explain-mean", of = of),
        CombineMethod::Min => tr!("explain-lowest", of = of),
        CombineMethod::Max => tr!("explain-highest", of = of),
        CombineMethod::Mode => tr!("explain-most-frequent", of = of),
    }
}

/// Lists the places whose values are below `limit`, each with its value.
fn list_below(places: &[(String, Option<Exact>)], limit: Option<&Exact>) -> String {
    let texts = places.iter().map(|(place, value)| match value {
        Some(value) => format!("{place} {}", format_figure(&round_beside_limit(value, limit))),
        None => place.clone(),
    });
    texts.collect::<Vec<_>>().join(", ")
}

fn list_names(names: &ListedNames) -> String {
    format!("{}{}", names.first.join(", "), if names.more { " …" } else { "" })
}
