//! Plan of action: each action with its fields, and in the record with their earlier values.

use std::collections::BTreeSet;

use muster_model::{
    plan::{ActionField, ActionOrigin, ActionState},
    time::Date,
};
use muster_system::local_time;
use muster_view::text::{i18n::tr, labels, money::format_money};

use super::{RecordFacts, ReportFacts, cells, columns, name_or_somebody, pair, table};
use crate::{
    document::{Block, CellAlign},
    facts::ActionFacts,
    record::{ActionChange, CommentFacts, FieldValue, RecordedAction},
};

/// Composes the plan: an overview table, then the details of each action that is more than the next step of a finding.
pub(super) fn compose_actions(facts: &ReportFacts) -> Vec<Block> {
    let mut out = overview(&facts.actions, facts.plan_day);
    for (it, number) in facts.actions.iter().zip(1..) {
        let mut findings = facts.brief.iter().flat_map(|brief| &brief.findings);
        let is_repeated = !it.description.is_empty()
            && findings.any(|of| of.state.is_open() && of.next_step == it.description);
        if !is_repeated {
            out.extend(action_blocks(it, number, ""));
        }
    }
    out
}

/// Composes the plan of the record, with the history of each action.
pub(super) fn recorded_actions(record: &RecordFacts) -> Vec<Block> {
    let mut out = overview(&record.action_facts(), record.plan_day);
    for (it, number) in record.actions.iter().chain(&record.routines).zip(1..) {
        let written = it.history.first().map(author_and_date).unwrap_or_default();
        out.extend(action_blocks(&it.facts, number, &written));
        out.extend(history_blocks(it));
    }
    if !record.follow_ups.is_empty() {
        out.extend([
            Block::Heading(tr!("plan-between-reviews").to_owned()),
            Block::List(record.follow_ups.clone()),
        ]);
    }
    out
}

/// Returns the counts and the table of `actions`.
fn overview(actions: &[ActionFacts], day: Date) -> Vec<Block> {
    if actions.is_empty() {
        return Vec::new();
    }
    let mut out = vec![Block::Text(count_actions(actions, day))];
    let header = columns(&[
        ("", 6, CellAlign::End),
        (tr!("reports-action"), 50, CellAlign::Start),
        (tr!("reports-owner"), 18, CellAlign::Start),
        (tr!("reports-due"), 20, CellAlign::Start),
        (tr!("reports-status"), 20, CellAlign::Start),
        (tr!("plan-field-cost"), 18, CellAlign::End),
    ]);
    let rows = actions.iter().zip(1_usize..).map(|(it, number)| {
        cells([
            number.to_string(),
            it.title.clone(),
            text_or_dash(&it.owner),
            it.due.map_or_else(|| "–".to_owned(), labels::format_day),
            describe_action_status(it),
            it.cost.as_ref().map_or_else(|| "–".to_owned(), format_money),
        ])
    });
    out.push(table("", header, rows.collect()));
    out
}

/// Returns the heading and the details of an action.
fn action_blocks(action: &ActionFacts, number: usize, written: &str) -> Vec<Block> {
    let details = action_details(action, written);
    let mut out = vec![Block::Heading(format!("{number} {}", action.title))];
    out.extend((!details.is_empty()).then_some(Block::Facts(details)));
    if !action.description.is_empty() {
        out.push(Block::Text(action.description.clone()));
    }
    out
}

/// Returns the conflicting values, changes and comments of an action.
fn history_blocks(action: &RecordedAction) -> Vec<Block> {
    let mut out = Vec::new();
    for (field, values) in &action.conflicts {
        let describe = |it: &FieldValue| match it.by.as_str() {
            "" => it.text.clone(),
            by => tr!("reports-action-value-by", value = &it.text, name = by),
        };
        let values: Vec<String> = values.iter().map(describe).collect();
        let (field, values) = (labels::action_field(*field), values.join(", "));
        out.push(Block::Note(tr!("reports-action-conflict", field = field, values = values)));
    }
    if action.has_newer_content {
        out.push(Block::Note(tr!("reports-action-newer-content").to_owned()));
    }
    let changes = later_changes(action);
    if !changes.is_empty() {
        out.push(Block::List(changes));
    }
    if !action.comments.is_empty() {
        out.push(Block::List(action.comments.iter().map(describe_comment).collect()));
    }
    out
}

/// Counts `actions` by their state, and those that are overdue on `day`.
fn count_actions(actions: &[ActionFacts], day: Date) -> String {
    let closed = actions.iter().filter(|it| it.closed.is_some()).count();
    let overdue = actions.iter().filter(|it| it.overdue).count();
    let done = actions.iter().filter(|it| matches!(it.status, ActionState::Done(_))).count();
    let (n, dropped) = (actions.len(), closed - done);
    let counted = tr!("reports-actions", n = n, done = done, dropped = dropped, open = n - closed);
    match overdue {
        0 => counted,
        n => {
            let overdue = tr!("reports-actions-late", n = n, day = labels::format_day(day));
            format!("{counted} {overdue}")
        }
    }
}

pub(crate) fn describe_action_origin(action: &ActionFacts) -> String {
    match &action.origin {
        None => String::new(),
        Some(ActionOrigin::Gap(_)) => tr!("reports-origin-gap").to_owned(),
        Some(ActionOrigin::Disagreement(_)) => tr!("reports-origin-disagreement").to_owned(),
        Some(ActionOrigin::Finding(text)) => tr!("reports-origin-finding", text = text),
    }
}

fn action_details(action: &ActionFacts, written: &str) -> Vec<(String, String)> {
    let mut out = vec![
        pair(tr!("reports-about"), &action.about),
        pair(tr!("reports-came-from"), &describe_action_origin(action)),
        pair(tr!("reports-in-review"), &action.review_title),
        pair(tr!("reports-written"), written),
    ];
    out.retain(|it| !it.1.is_empty());
    out
}

/// Returns the changes since the action was created, a line each.
fn later_changes(action: &RecordedAction) -> Vec<String> {
    let created = action.history.first().map(|it| it.value.at);
    let mut known_fields: BTreeSet<ActionField> = BTreeSet::new();
    let mut out = Vec::new();
    for change in &action.history {
        // The values that the action was created with all have its creation time. They aren't changes.
        let is_first_value = known_fields.insert(change.field)
            && change.before.is_empty()
            && Some(change.value.at) == created;
        if !is_first_value {
            out.push(describe_change(change));
        }
    }
    out
}

fn describe_change(change: &ActionChange) -> String {
    let before = match change.before.as_slice() {
        [] => String::new(),
        some => format!(" {}", tr!("reports-action-before", values = some.join("; "))),
    };
    let origin = author_and_date(change);
    format!("{}: {}{before}, {origin}", labels::action_field(change.field), change.value.text)
}

fn author_and_date(change: &ActionChange) -> String {
    let day = labels::format_day(local_time::local_day(change.value.at));
    tr!("reports-by-on", name = name_or_somebody(&change.value.by), day = day)
}

fn describe_comment(comment: &CommentFacts) -> String {
    let (name, at) = (name_or_somebody(&comment.by), labels::format_moment(comment.at));
    tr!("reports-action-comment-at", name = name, at = at, text = &comment.text)
}

pub(crate) fn describe_action_status(action: &ActionFacts) -> String {
    let label = labels::capitalize(labels::status(action.status));
    match action.closed {
        Some(day) => tr!("words-status-on", status = label, day = labels::format_day(day)),
        None if action.overdue => tr!("reports-action-overdue", status = label),
        None => label,
    }
}

fn text_or_dash(text: &str) -> String {
    if text.is_empty() { "–".to_owned() } else { text.to_owned() }
}
