//! Plan of action: each action with its fields.

use muster_base::time::Date;
use muster_core::{
    plan::{PlanAction, PlanView},
    text::{i18n::tr, labels, money::format_money},
};
use muster_model::content::action::ActionState;

use super::{ReportFacts, cells, columns, join_filled, table};
use crate::document::{Block, CellAlign, DocumentCell};

/// Composes the table of the actions, and the figures of the routines.
pub(super) fn compose_actions(facts: &ReportFacts) -> Vec<Block> {
    let plan = &facts.plan;
    let mut out = Vec::new();
    let actions: Vec<PlanAction> = plan.actions().cloned().collect();
    if !actions.is_empty() {
        let header = columns(&[
            (tr!("reports-action"), 50, CellAlign::Start),
            (tr!("reports-owner"), 20, CellAlign::Start),
            (tr!("reports-due"), 24, CellAlign::Start),
            (tr!("reports-status"), 20, CellAlign::Start),
            (tr!("plan-field-cost"), 20, CellAlign::End),
        ]);
        out.push(Block::Text(count_actions(&actions, plan.day)));
        out.push(table("", header, actions.iter().map(|it| action_row(plan, it)).collect()));
        let total = plan.total().describe();
        if !total.is_empty() {
            out.push(Block::Text(tr!("plan-total", sum = total)));
        }
    }
    let runs = plan
        .routines
        .iter()
        .filter_map(|it| Some(format!("{}. {}", it.title, it.history.last()?.describe())));
    let runs: Vec<String> = runs.collect();
    if !runs.is_empty() {
        out.extend([Block::Heading(tr!("board-routines").to_owned()), Block::List(runs)]);
    }
    out
}

fn action_row(plan: &PlanView, action: &PlanAction) -> Vec<DocumentCell> {
    let finding = plan.findings.iter().find(|it| it.actions.contains(action));
    let finding =
        finding.map(|it| tr!("slides-finding", n = it.finding.number)).unwrap_or_default();
    // A suggested title is the first sentence of its description.
    let rest = action.description.strip_prefix(&format!("{}.", action.title));
    let detail = rest.unwrap_or(&action.description).trim_start();
    let is_stock = plan.findings.iter().any(|it| it.finding.next_step == action.description);
    let adds_detail = action.is_open() && detail != action.title && !is_stock;
    let title = join_filled(&[&action.title, &finding], " · ");
    let with_first = |[now, first]: [Option<String>; 2]| {
        let was = first.map(|it| tr!("board-was", value = it)).unwrap_or_default();
        join_filled(&[now.as_deref().unwrap_or("–"), &was], "\n")
    };
    cells([
        join_filled(&[&title, if adds_detail { detail } else { "" }], "\n"),
        text_or_dash(&action.owner_name),
        with_first([action.due, action.first_due].map(|it| it.map(labels::format_day))),
        describe_action_status(action),
        with_first([&action.cost, &action.first_cost].map(|it| it.as_ref().map(format_money))),
    ])
}

/// Counts `actions` by their state, and those that are overdue on `day`.
fn count_actions(actions: &[PlanAction], day: Date) -> String {
    let closed = actions.iter().filter(|it| it.status.is_closed()).count();
    let overdue = actions.iter().filter(|it| it.is_overdue()).count();
    let done = actions.iter().filter(|it| matches!(it.status, ActionState::Done(_))).count();
    let n = actions.len();
    let dropped = closed - done;
    let counted = tr!("reports-actions", n = n, done = done, dropped = dropped, open = n - closed);
    match overdue {
        0 => counted,
        n => {
            let overdue = tr!("reports-actions-late", n = n, day = labels::format_day(day));
            format!("{counted} {overdue}")
        }
    }
}

fn describe_action_status(action: &PlanAction) -> String {
    let label = labels::capitalize(labels::status(action.status));
    if action.is_overdue() { tr!("reports-action-overdue", status = label) } else { label }
}

fn text_or_dash(text: &str) -> String {
    if text.is_empty() { "–".to_owned() } else { text.to_owned() }
}
