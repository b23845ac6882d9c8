//! Sentences that state the requirement of a condition, such as “Staffing is at least 3”.

use muster_base::exact::Exact;
use muster_scoring::{
    framework::InputFilter,
    score::explanation::{ConditionText, ExcusedQuestion, FigureBound},
};

use super::format_exact;
use crate::text::{i18n::tr, labels};

/// Maximum number of names in a list.
const MAX_LISTED: usize = 10;

/// Describes the requirement of a condition.
pub fn describe_condition(it: &ConditionText) -> String {
    match it {
        ConditionText::Figure { title, min, below } => {
            describe_bounds(title, min.as_ref(), below.as_ref())
        }
        ConditionText::Everywhere { title, min, except } => {
            let min = format_exact(min);
            match except {
                0 => tr!("explain-everywhere", title = title, min = min),
                n => tr!("explain-everywhere-but", title = title, min = min, n = *n),
            }
        }
        ConditionText::Essentials(min) => tr!("explain-essentials", min = format_exact(min)),
        ConditionText::Share { of, min } => describe_share(of, min),
        ConditionText::UnmetLimit { max_points, excused, always_required } => {
            describe_unmet_limit(max_points, excused, always_required)
        }
        ConditionText::Evidence { kind, at_least: 1, days } => {
            tr!("explain-evidence", kind = labels::evidence_kind(kind), days = *days)
        }
        ConditionText::Evidence { kind, at_least, days } => {
            let kind = labels::evidence_kind(kind);
            tr!("explain-evidence-several", kind = kind, n = *at_least, days = *days)
        }
        ConditionText::Answered(share) => {
            tr!("explain-share-answered", share = format_exact(share))
        }
        ConditionText::Fact { name, max } => {
            tr!("explain-at-most", name = name, max = format_exact(max))
        }
        ConditionText::Rung { title, rung } => tr!("explain-rung", title = title, rung = rung),
        ConditionText::RungEverywhere { title, rung } => {
            tr!("explain-rung-everywhere", title = title, rung = rung)
        }
        ConditionText::UnknownLadder { ladder, rung, everywhere: false } => {
            tr!("explain-reaches", ladder = ladder, rung = rung)
        }
        ConditionText::UnknownLadder { ladder, rung, everywhere: true } => {
            tr!("explain-reaches-everywhere", ladder = ladder, rung = rung)
        }
        ConditionText::AnyOf(inner) => {
            let mut all = inner.iter().map(describe_condition);
            let first = all.next().unwrap_or_default();
            all.fold(first, |one, other| tr!("explain-or", one = one, other = other))
        }
    }
}

fn describe_bounds(title: &str, min: Option<&FigureBound>, below: Option<&FigureBound>) -> String {
    match (min.map(describe_bound), below.map(describe_bound)) {
        (Some(min), Some(below)) => {
            tr!("explain-between", title = title, min = min, below = below)
        }
        (Some(min), None) => tr!("explain-at-least", title = title, min = min),
        (None, Some(below)) => tr!("explain-below", title = title, below = below),
        (None, None) => title.to_owned(),
    }
}

fn describe_bound(bound: &FigureBound) -> String {
    match bound {
        FigureBound::Number(it) => format_exact(it),
        FigureBound::Times(times, title) => {
            tr!("explain-times-figure", times = format_exact(times), title = title)
        }
    }
}

fn describe_share(of: &InputFilter, min: &Exact) -> String {
    let filter = describe_filter(of);
    match (*min == Exact::one(), filter.is_empty()) {
        (true, true) => tr!("explain-every").to_owned(),
        (true, false) => tr!("explain-every-of", which = filter),
        (false, true) => tr!("explain-share", share = format_exact(min)),
        (false, false) => tr!("explain-share-of", share = format_exact(min), which = filter),
    }
}

fn describe_filter(filter: &InputFilter) -> String {
    let InputFilter { level, level_max, tag, not_tag, ids } = filter;
    let parts = [
        level.map(|it| tr!("explain-of-level", level = it)),
        level_max.map(|it| tr!("explain-up-to-level", level = it)),
        tag.as_ref().map(|it| tr!("explain-tagged", tag = it)),
        not_tag.as_ref().map(|it| tr!("explain-not-tagged", tag = it)),
        (!ids.is_empty()).then(|| tr!("explain-among-named", n = ids.len())),
    ];
    parts.into_iter().flatten().collect::<Vec<_>>().join(" ")
}

/// Describes a limit on unmet questions: none may be worth more than `max_points`, except for those
/// in `excused`, and those in `always_required` have to be met.
fn describe_unmet_limit(
    max_points: &Exact,
    excused: &[ExcusedQuestion],
    always_required: &[String],
) -> String {
    let excused: Vec<String> = excused.iter().map(describe_excused).collect();
    let most = format_exact(max_points);
    let exceptions = list_names(&excused);
    let required = list_names(always_required);
    match (exceptions.is_empty(), required.is_empty()) {
        (true, true) => tr!("explain-unmet-limit", most = most),
        (false, true) => tr!("explain-unmet-limit-but", most = most, but = exceptions),
        (true, false) => tr!("explain-unmet-limit-never", most = most, never = required),
        (false, false) => {
            tr!("explain-unmet-limit-but-never", most = most, but = exceptions, never = required)
        }
    }
}

fn describe_excused(it: &ExcusedQuestion) -> String {
    match &it.from {
        Some(from) => tr!("explain-excused-from", question = &it.question, level = from),
        None => it.question.clone(),
    }
}

/// Joins the first [`MAX_LISTED`] of `names` with commas.
fn list_names(names: &[String]) -> String {
    let more = if names.len() > MAX_LISTED { " …" } else { "" };
    format!("{}{more}", names.get(..MAX_LISTED).unwrap_or(names).join(", "))
}
