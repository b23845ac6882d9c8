//! Texts about recurring activities and evidence that are due.
//!
//! A framework can require that an activity, such as a restore test, is repeated at an interval, or that evidence
//! isn't older than a limit.

use muster_model::{
    framework::Framework,
    ids::NodeId,
    scoring::{DueItem, ReviewOutcome},
    time::CalendarSpan,
};

use crate::text::{i18n::tr, labels};

/// A question whose recurring activity or evidence is overdue, or has no date.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DueQuestion {
    /// The question.
    pub id: NodeId,
    /// Text of the question.
    pub question: String,
    /// The activity or evidence, with its interval and last date.
    pub description: String,
    /// Whether a date is recorded. Without one, it is unknown whether the activity is overdue.
    pub has_day: bool,
}

impl DueQuestion {
    /// Returns due activities and evidence, one entry per question: overdue ones first, then those without a
    /// date; both in the order of the framework.
    pub fn all(outcome: &ReviewOutcome, framework: &Framework) -> Vec<Self> {
        let mut due: Vec<Self> = Vec::new();
        for it in &outcome.due_items {
            let has_day = it.last.is_some();
            if let Some(entry) = due.iter_mut().find(|listed| listed.id == it.question) {
                if has_day == entry.has_day {
                    entry.description = format!("{}; {}", entry.description, describe_due(it));
                } else if has_day {
                    // An overdue item replaces the items that only lack a date.
                    entry.description = describe_due(it);
                    entry.has_day = true;
                }
                continue;
            }
            let node = framework.node(&it.question);
            let question = node.map(|node| labels::question_title(framework, node));
            due.push(Self {
                id: it.question.clone(),
                question: question.unwrap_or_else(|| it.question.to_string()),
                description: describe_due(it),
                has_day,
            });
        }
        due.sort_by_key(|it| !it.has_day);
        due
    }
}

/// Describes the due activity with its date, or the missing date.
fn describe_due(it: &DueItem) -> String {
    let every = CalendarSpan::from_days(it.every_days);
    let (span, rhythm) = (labels::span(every), labels::rhythm(every));
    let (Some(last), Some(overdue)) = (it.last, it.overdue) else {
        return match it.what.as_str() {
            "" => tr!("results-needs-day-tested", span = span),
            what => tr!("results-needs-day", what = what, rhythm = rhythm),
        };
    };
    let rhythm = match it.what.as_str() {
        "" => tr!("results-rhythm-evidence", span = span),
        what => tr!("results-rhythm", what = what, rhythm = rhythm),
    };
    format!("{rhythm}, {}", tr!("results-overdue", day = labels::format_day(last), n = overdue))
}
