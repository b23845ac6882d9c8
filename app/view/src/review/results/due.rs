//! Texts about evidence that is older than its framework allows, or has no date.

use muster_model::{
    framework::Framework,
    ids::NodeId,
    scoring::{DueItem, ReviewOutcome},
    time::CalendarSpan,
};

use crate::text::{i18n::tr, labels};

/// A question whose evidence is overdue, or has no date.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DueQuestion {
    /// The question.
    pub id: NodeId,
    /// Text of the question.
    pub question: String,
    /// Its period of validity and last date.
    pub description: String,
    /// Whether a date is recorded. Without one, it is unknown whether the evidence is overdue.
    pub has_day: bool,
}

impl DueQuestion {
    /// Returns the questions: overdue ones first, then those without a
    /// date; both in the order of the framework.
    pub fn all(outcome: &ReviewOutcome, framework: &Framework) -> Vec<Self> {
        let mut due: Vec<Self> = Vec::new();
        for it in &outcome.due_items {
            let has_day = it.last.is_some();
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

/// Describes the due evidence with its date, or the missing date.
fn describe_due(it: &DueItem) -> String {
    let span = labels::span(CalendarSpan::from_days(it.every_days));
    let (Some(last), Some(overdue)) = (it.last, it.overdue) else {
        return tr!("results-needs-day-tested", span = span);
    };
    let rhythm = tr!("results-rhythm-evidence", span = span);
    format!("{rhythm}, {}", tr!("results-overdue", day = labels::format_day(last), n = overdue))
}
