//! The table of the update: findings with their actions.
//!
//! **Invariant:** its length is limited, and every finding and action is either listed or counted. The column of the
//! costs adds up to the total.

use std::{
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet},
};

use muster_model::{ids::ActionId, judgement::Severity};
use muster_view::{
    review::{
        plan::{PlanAction, PlanFinding, Progress},
        update::{BoardUpdate, total_cost},
    },
    text::{day::format_near_day, i18n::tr, money::format_sums},
};

use crate::{
    compose::{cells, columns, join_filled},
    document::{CellAlign, CellEmphasis, DocumentCell, Table, shorten},
};

const MAX_FINDINGS: usize = 7;
/// Number of lines for findings and actions.
const MAX_LINES: usize = 22;
/// Number of characters in a line of each column, at a cautious estimate.
const LINE_LENGTHS: [usize; 4] = [44, 16, 18, 24];
/// Maximum number of characters in a title, and in a name.
const MAX_TITLE: usize = 84;
const MAX_NAME: usize = 30;

/// The states by which actions are chosen and counted.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum StateGroup {
    Overdue,
    Done,
    Dropped,
    Open,
}

impl StateGroup {
    fn of(action: &PlanAction) -> Self {
        match action.progress {
            Progress::Overdue(_) => Self::Overdue,
            Progress::Done(_) => Self::Done,
            Progress::Dropped(_) => Self::Dropped,
            Progress::OnTrack(_) | Progress::InProgress | Progress::Open => Self::Open,
        }
    }

    fn label(self) -> &'static str {
        match self {
            Self::Overdue => tr!("brief-overdue"),
            Self::Done => tr!("plan-stand-done"),
            Self::Dropped => tr!("plan-stand-dropped"),
            Self::Open => tr!("plan-stand-open"),
        }
    }
}

/// Returns the table; `None` if there are neither findings nor actions.
pub(super) fn plan_table(update: &BoardUpdate) -> Option<Table> {
    let plan = &update.plan;
    let mut findings: Vec<&PlanFinding> = plan.findings.iter().collect();
    if findings.len() > MAX_FINDINGS {
        // Risks that were accepted before the review are no news.
        findings.sort_by_key(|it| {
            Reverse((it.finding.state.is_open() || it.decided_on.is_some(), it.finding.severity))
        });
    }
    // The row that counts further findings takes the place of one.
    let further = findings.split_off(if findings.len() > MAX_FINDINGS {
        MAX_FINDINGS - 1
    } else {
        findings.len()
    });
    let taken: usize = findings.iter().map(|it| count_lines(&finding_row(it))).sum();
    let listed = choose_actions(update, MAX_LINES.saturating_sub(taken));
    let in_full: usize =
        plan.actions().map(|it| count_lines(&action_row(update, it, usize::MAX))).sum();
    let max_title = if taken + in_full <= MAX_LINES { usize::MAX } else { MAX_TITLE };
    let row = |it: &PlanAction| listed.contains(&it.id).then(|| action_row(update, it, max_title));
    let mut rows = Vec::new();
    for it in findings {
        rows.push(finding_row(it));
        rows.extend(it.actions.iter().filter_map(row));
    }
    if !further.is_empty() {
        let open = further.iter().filter(|it| it.finding.state.is_open()).count();
        let title = tr!("update-more-findings", n = further.len());
        rows.push(group_row(&title, &tr!("brief-n-still-open", n = open), ""));
        rows.extend(further.iter().flat_map(|it| &it.actions).filter_map(row));
    }
    if plan.other_actions.iter().any(|it| listed.contains(&it.id)) {
        rows.push(group_row(tr!("update-other-actions"), "", ""));
        rows.extend(plan.other_actions.iter().filter_map(row));
    }
    rows.extend(count_unlisted(plan.actions().filter(|it| !listed.contains(&it.id))));
    let mut columns = columns(&[
        (tr!("update-finding-and-actions"), 40, CellAlign::Start),
        (tr!("reports-owner"), 16, CellAlign::Start),
        (tr!("reports-due"), 20, CellAlign::Start),
        (tr!("update-state"), 21, CellAlign::Start),
        (tr!("update-cost"), 13, CellAlign::End),
    ]);
    match format_sums(&plan.cost()).as_str() {
        "" => drop(columns.pop()),
        total => rows.push(group_row(tr!("update-total"), "", total)),
    }
    for row in &mut rows {
        row.truncate(columns.len());
    }
    (!rows.is_empty()).then(|| Table { caption: String::new(), columns, rows })
}

/// Chooses the actions that fit into `lines`. The states take turns, so that neither good nor bad news crowds out the
/// other; overdue actions have two turns. Within a state, those of severe findings come first, then the costly ones.
fn choose_actions(update: &BoardUpdate, mut lines: usize) -> BTreeSet<ActionId> {
    let of_findings = update
        .plan
        .findings
        .iter()
        .flat_map(|it| it.actions.iter().map(|action| (Some(it.finding.severity), action)));
    let mut all: Vec<(Option<Severity>, &PlanAction)> =
        of_findings.chain(update.plan.other_actions.iter().map(|it| (None, it))).collect();
    all.sort_by_key(|(severity, it)| Reverse((*severity, it.cost.as_ref().map(|it| it.cents))));
    let mut turns: BTreeMap<StateGroup, usize> = BTreeMap::new();
    let mut queue = BTreeMap::new();
    for (_, action) in all {
        let group = StateGroup::of(action);
        let turn = turns.entry(group).or_default();
        queue.insert((*turn, group), action);
        *turn += if group == StateGroup::Overdue { 1 } else { 2 };
    }
    let fit = |it: &PlanAction| {
        lines = lines.checked_sub(count_lines(&action_row(update, it, MAX_TITLE)))?;
        Some(it.id)
    };
    queue.into_values().map_while(fit).collect()
}

fn count_lines(row: &[DocumentCell]) -> usize {
    let lines = |(cell, length): (&DocumentCell, usize)| {
        cell.text.lines().map(|it| it.chars().count().div_ceil(length)).sum()
    };
    row.iter().zip(LINE_LENGTHS).map(lines).max().unwrap_or(1)
}

fn group_row(title: &str, state: &str, cost: &str) -> Vec<DocumentCell> {
    [title, "", "", state, cost]
        .map(|it| DocumentCell { emphasis: CellEmphasis::Strong, ..DocumentCell::new(it) })
        .into()
}

fn finding_row(it: &PlanFinding) -> Vec<DocumentCell> {
    let title = format!("{}. {}", it.finding.number, shorten(&it.finding.title, MAX_TITLE));
    let mut row = group_row(&title, it.describe_fate(), "");
    if let Some(first) = row.first_mut() {
        first.emphasis = CellEmphasis::Finding(it.finding.severity);
    }
    row
}

fn action_row(update: &BoardUpdate, it: &PlanAction, max_title: usize) -> Vec<DocumentCell> {
    let near = |day| format_near_day(day, update.plan.day);
    let was = update.postponed.get(&it.id).map(|day| tr!("update-was-due", day = near(*day)));
    let due = join_filled(
        &[&it.due.map_or_else(|| "–".to_owned(), near), &was.unwrap_or_default()],
        "\n",
    );
    let state = match (it.progress, it.added) {
        (Progress::Open, Some(day)) => tr!("update-added", day = near(day)),
        (Progress::Done(_) | Progress::Dropped(_), _) => StateGroup::of(it).label().to_owned(),
        _ => it.describe_state(update.plan.day),
    };
    let owner = if it.owner_name.is_empty() { "–" } else { &it.owner_name };
    with_state_and_cost(
        [shorten(&it.title, max_title), shorten(owner, MAX_NAME), due],
        &state,
        &[it],
    )
}

/// Returns a heading, and a row for each state of `actions`; nothing if there are none.
fn count_unlisted<'a>(actions: impl Iterator<Item = &'a PlanAction>) -> Vec<Vec<DocumentCell>> {
    let mut groups: BTreeMap<StateGroup, Vec<&PlanAction>> = BTreeMap::new();
    for it in actions {
        groups.entry(StateGroup::of(it)).or_default().push(it);
    }
    let heading = (!groups.is_empty()).then(|| group_row(tr!("update-unlisted"), "", ""));
    let rows = groups.iter().map(|(group, all)| {
        let title = tr!("update-more-actions", n = all.len());
        with_state_and_cost([title, String::new(), String::new()], group.label(), all)
    });
    heading.into_iter().chain(rows).collect()
}

/// Completes the row of `actions`, which are all in the same state.
fn with_state_and_cost(
    start: [String; 3],
    state: &str,
    actions: &[&PlanAction],
) -> Vec<DocumentCell> {
    let is_late = actions.iter().any(|it| it.is_overdue());
    let emphasis = if is_late { CellEmphasis::Alert } else { CellEmphasis::Plain };
    let cost = total_cost(actions.iter().copied().filter(|it| !it.is_dropped()));
    let mut row = cells(start);
    row.extend([
        DocumentCell { emphasis, ..DocumentCell::new(state) },
        DocumentCell::new(format_sums(&cost)),
    ]);
    row
}
