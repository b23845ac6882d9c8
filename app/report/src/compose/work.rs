//! Rows for the work in the plan: what is done about which subject, by whom, by when and at what
//! cost.

use muster_core::{
    plan::{PlanAction, PlanFinding, PlanView, Progress},
    text::{
        i18n::tr,
        labels::{self, join_filled},
        money::format_money,
    },
};
use muster_scoring::answer::judgement::Severity;

use super::{columns, compact_table};
use crate::document::{Block, CellAlign, DocumentCell, LineStyle};

/// An action, or a step that no one has planned.
#[derive(Default)]
pub(super) struct WorkRow<'a> {
    pub(super) severity: Option<Severity>,
    pub(super) title: String,
    /// The finding or subject that it serves.
    pub(super) subject: String,
    pub(super) action: Option<&'a PlanAction>,
}

impl<'a> WorkRow<'a> {
    pub(super) fn of_action(action: &'a PlanAction) -> Self {
        Self { title: action.title.clone(), action: Some(action), ..Self::default() }
    }

    fn cells(self, plan: &PlanView) -> Vec<DocumentCell> {
        let severity = DocumentCell::of_severity(self.severity);
        let title = DocumentCell::default().with(LineStyle::Strong, self.title);
        let Some(action) = self.action else {
            let mut row = vec![severity, title.with(LineStyle::Muted, self.subject)];
            row.resize(5, DocumentCell::default());
            return row;
        };
        let state = match action.progress {
            Progress::Open | Progress::Overdue(_) => String::new(),
            Progress::Done | Progress::Dropped | Progress::InProgress => {
                labels::capitalize(&action.describe_state())
            }
        };
        let was = |first: Option<String>| first.map_or_default(|it| tr!("board-was", value = it));
        let overdue =
            if action.is_overdue() { action.describe_delay(plan.day) } else { String::new() };
        vec![
            severity,
            title
                .with(LineStyle::Plain, own_description(plan, action))
                .with(LineStyle::Muted, join_filled(&[&self.subject, &state], " · ")),
            DocumentCell::new(&action.owner_name),
            DocumentCell::new(action.due.map_or_default(labels::format_day))
                .with(LineStyle::Muted, was(action.first_due.map(labels::format_day)))
                .with(LineStyle::Alert, overdue),
            DocumentCell::new(action.cost.as_ref().map_or_default(format_money))
                .with(LineStyle::Muted, was(action.first_cost.as_ref().map(format_money))),
        ]
    }
}

/// Returns the table of `rows`; `None` if there are none.
pub(super) fn work_table(plan: &PlanView, rows: Vec<WorkRow<'_>>) -> Option<Block> {
    // The work takes the room of the columns that are left out, so that the severities of all
    // tables line up.
    let actions = || rows.iter().filter_map(|it| it.action);
    let spare =
        |share, is_used: fn(&PlanAction) -> bool| if actions().any(is_used) { 0 } else { share };
    let work = 45
        + spare(15, |it| !it.owner_name.is_empty())
        + spare(23, |it| it.due.or(it.first_due).is_some())
        + spare(12, |it| it.cost.is_some() || it.first_cost.is_some());
    let header = columns(&[
        (tr!("reports-severity"), 13, CellAlign::Start),
        (tr!("reports-action"), work, CellAlign::Start),
        (tr!("reports-owner"), 15, CellAlign::Start),
        (tr!("reports-due"), 23, CellAlign::Start),
        (tr!("plan-field-cost"), 12, CellAlign::End),
    ]);
    compact_table(header, rows.into_iter().map(|it| it.cells(plan)).collect())
}

/// Returns “Finding 3”.
pub(super) fn name_finding(row: &PlanFinding) -> String {
    labels::capitalize(&tr!("slides-finding", n = row.finding.number))
}

/// Returns what a person wrote about an open action, besides its title. Stock advice is printed
/// with its finding.
fn own_description<'a>(plan: &PlanView, action: &'a PlanAction) -> &'a str {
    // A suggested title is the first sentence of its description.
    let rest = action.description.strip_prefix(&format!("{}.", action.title));
    let detail = rest.unwrap_or(&action.description).trim_start();
    let is_stock = plan.findings.iter().any(|it| it.finding.next_step == action.description);
    if action.is_open() && detail != action.title && !is_stock { detail } else { "" }
}
