//! The laws of the list of findings and of the plan.

use std::collections::{BTreeMap, BTreeSet};

use muster_core::{plan::PlanView, result::overview::SiteSummary};
use muster_model::{
    content::finding::FindingState,
    snapshot::{Workspace, findings::FindingList},
};

use crate::ledger::{Covered, Ledger};

pub(crate) fn no_finding_changes_without_a_click(list: &FindingList<'_>, ledger: &Ledger) {
    let shown = list
        .findings
        .iter()
        .map(|it| (it.id.clone(), (it.state(), it.number, it.severity, it.questions.clone())));
    let noted = ledger
        .listed()
        .into_iter()
        .map(|(id, it)| (id, (it.state, it.number, it.severity, it.questions)));
    assert_eq!(shown.collect::<BTreeMap<_, _>>(), noted.collect(), "law 10");
    for (id, proposal) in &ledger.proposals {
        let stored = ledger.findings.get(id);
        assert!(
            stored.is_none_or(|it| it.state == FindingState::Fixed && it.number == proposal.number),
            "law 10: {stored:?} is proposed"
        );
    }
    let numbers: BTreeSet<usize> = list.findings.iter().map(|it| it.number).collect();
    assert_eq!(numbers.len(), list.findings.len(), "law 4: a number is given twice");
}

pub(crate) fn a_check_is_listed_at_once(list: &FindingList<'_>, ledger: &Ledger) {
    let shown: Vec<_> = list.checks.all_lowest().map(|it| &it.check).collect();
    assert_eq!(
        shown,
        ledger.latest_checks.values().map(|it| &it.value).collect::<Vec<_>>(),
        "law 3"
    );
}

/// Compares the workspace before and after work on findings that recorded no check.
pub(crate) fn no_finding_changes_a_rating(before: &Workspace, after: &Workspace) {
    for (old, new) in before.reviews.values().zip(after.reviews.values()) {
        assert!(
            old.result == new.result && old.fingerprint == new.fingerprint,
            "law 10: {}",
            new.title
        );
    }
}

pub(crate) fn the_plan_remembers(view: &PlanView, covered: &Covered<'_>) {
    let today = covered.today;
    assert_eq!(view.all_findings().count(), today.listed().len(), "law 9");
    assert_eq!(view.all_actions().count(), today.tasks.len(), "law 9");
    for task in &today.tasks {
        let action = view.all_actions().find(|it| it.id == task.id).unwrap();
        let first = today.estimate(task);
        assert_eq!(
            (action.status, action.due, &action.cost),
            (task.state, Some(task.due), &task.cost),
            "law 4: {task:?}"
        );
        assert_eq!(action.first_due, first.due.filter(|it| *it != task.due), "law 9");
        assert_eq!(
            action.first_cost,
            first.cost.filter(|it| Some(it) != task.cost.as_ref()),
            "law 9"
        );
    }
    let findings: BTreeSet<_> = view.findings.iter().map(|it| &it.finding.id).collect();
    assert_eq!(findings, covered.findings.keys().collect(), "law 9: the findings that it covers");
    let actions: BTreeSet<_> = view.actions().map(|it| it.id).collect();
    assert_eq!(
        actions,
        covered.tasks.iter().map(|it| it.id).collect(),
        "law 9: the actions that it covers"
    );
    assert_eq!(view.total().describe(), covered.total(), "law 9");
}

pub(crate) fn the_plan_has_the_same_figures(view: &PlanView, covered: &Covered<'_>) {
    let counts = view.counts();
    assert_eq!(
        [counts.done, counts.dropped, counts.overdue, counts.not_yet_due],
        covered.count_tasks(),
        "law 4"
    );
    for row in &view.findings {
        let state = covered.findings[&row.finding.id].state;
        let work = covered.work_on(&row.finding.id);
        assert_eq!(row.finding.state, state, "law 4");
        assert!(
            state.is_open() || row.work().all(|it| !it.is_open()),
            "law 4: closed and open: {row:?}"
        );
        assert_eq!(row.suggestion.is_some(), state.is_open() && work.is_empty(), "{row:?}");
        assert!(row.work().all(|it| !it.title.is_empty()), "it has no fix: {row:?}");
        let is_done = !work.is_empty() && work.iter().all(|it| !it.is_open());
        assert_eq!(row.is_reported_done(), state.is_open() && is_done, "law 4: {row:?}");
    }
}

pub(crate) fn home_has_the_same_figures(workspace: &Workspace, covered: &Covered<'_>) {
    let home = SiteSummary::all(workspace, covered.today.day).remove(0);
    if covered.findings.is_empty() {
        assert!(!home.findings.contains(char::is_numeric), "law 4: {home:?}");
    } else {
        let open = covered.count(FindingState::Open);
        assert!(home.findings.starts_with(&format!("{open} open")), "law 4: {home:?}");
        let fixed = covered.count(FindingState::Fixed);
        assert_eq!(home.findings.ends_with(&format!(" {fixed} fixed")), fixed > 0, "law 4");
    }
    let critical = home.critical.split_whitespace().next().map_or(0, |it| it.parse().unwrap());
    assert_eq!(critical, covered.count_critical(), "law 4");
}
