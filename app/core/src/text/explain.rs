//! Sentences for values of the model and of the sync crate: results, events, refusals, warnings and
//! import problems.
//!
//! The sentences here are translated, and the command line prints them in English. For import
//! problems, the model also has `Display` texts in English. Tests check that the English
//! translations equal these texts.

mod clause;
mod conditions;
mod events;
mod import;
mod reject_reasons;
mod warning;

use muster_base::exact::Exact;
use muster_scoring::{
    framework::{BlankPolicy, Operator},
    score::{
        ConditionOutcome,
        explanation::{Clause, ClauseList, MeasureRule},
    },
};

use crate::text::i18n::{self, tr};

pub(super) use self::warning::describe_flaw;
pub use self::{
    clause::{describe_clause, describe_value_explanation},
    conditions::describe_condition,
    events::describe_event,
    import::{
        import_problem, import_remedy, is_english_only, row_problem, wording_error, wording_gaps,
    },
    reject_reasons::describe_reject_reason,
    warning::{
        describe_alarm, describe_bundle_refusals, describe_exceeded_invitations, describe_notes,
        describe_own_losses, describe_problems, describe_removal, describe_warning,
    },
};
pub use super::refusal::{describe_answer_error, describe_refusal};

/// Writes an exact number.
fn format_exact(it: &Exact) -> String {
    i18n::format_decimal(&it.to_string())
}

/// Returns additional remarks about a condition; may be empty.
pub fn condition_details(it: &ConditionOutcome) -> String {
    join_clauses(&it.detail)
}

fn join_clauses(all: &ClauseList<Clause>) -> String {
    all.0.iter().map(describe_clause).collect::<Vec<_>>().join("; ")
}

/// Returns the rule of a measure.
pub fn describe_rule(rule: &MeasureRule) -> String {
    if rule.is_imported {
        return tr!("brief-from-groups").to_owned();
    }
    let of = if rule.of_questions {
        tr!("explain-of-questions", n = rule.n)
    } else {
        tr!("explain-of-values", n = rule.n)
    };
    let op = match rule.op {
        Operator::Mean if rule.is_weighted => tr!("explain-weighted-mean", of = of),
        Operator::Mean => tr!("explain-mean", of = of),
        Operator::Sum if rule.is_weighted => tr!("explain-weighted-sum", of = of),
        Operator::Sum => tr!("explain-sum", of = of),
        Operator::Min => tr!("explain-lowest", of = of),
        Operator::Max => tr!("explain-highest", of = of),
        Operator::Median => tr!("explain-median", of = of),
        Operator::Share => tr!("explain-share-met", of = of),
        Operator::Count => tr!("explain-number-met", of = of),
        Operator::Deduct => tr!("explain-points-left", of = of),
        Operator::Stack => tr!("explain-levels-stacked", of = of),
    };
    let start = rule.start.as_ref().map(|it| tr!("explain-from", n = format_exact(it)));
    let times = rule.times.as_ref().map(|it| tr!("explain-times", n = format_exact(it)));
    let head: Vec<String> = std::iter::once(op).chain(start).chain(times).collect();
    format!("{}; {}", head.join(", "), describe_blank_policy(&rule.blank))
}

/// Describes the rule for missing answers.
fn describe_blank_policy(it: &BlankPolicy) -> String {
    match it {
        BlankPolicy::Worst => tr!("explain-blank-worst").to_owned(),
        BlankPolicy::WorstOnceBegun => tr!("explain-blank-once-begun").to_owned(),
        BlankPolicy::Skip => tr!("explain-blank-skip").to_owned(),
        BlankPolicy::SkipUpTo(share) => {
            tr!("explain-blank-skip-up-to", share = format_exact(share))
        }
        BlankPolicy::Value(_) => tr!("explain-blank-value").to_owned(),
        BlankPolicy::Block => tr!("explain-blank-block").to_owned(),
    }
}

#[cfg(test)]
mod tests;
