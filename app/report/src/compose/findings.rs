//! The sections with the findings and the checks. Actions are in the plan's section.

use std::cmp::Reverse;

use muster_core::{
    brief::BriefCheck,
    plan::{PlanAction, PlanFinding},
    result::page::{DECISION_ROOM, SUMMARY_ROOM},
    text::{
        i18n::tr,
        labels::{self, join_filled},
    },
};
use muster_model::content::finding::FindingState;

use super::{ReportFacts, cells, columns, pair};
use crate::document::{Block, CellAlign, DocumentCell, FindingSheet, Table};

/// Composes each finding that isn't fixed in full, by severity, and lists the fixed ones.
pub(super) fn compose_findings(facts: &ReportFacts) -> Vec<Block> {
    let Some((brief, page)) = facts.brief.as_ref().zip(facts.page.as_ref()) else {
        return Vec::new();
    };
    let mut out = Vec::new();
    for (heading, text, is_on_page) in [
        (tr!("report-section-summary"), &brief.summary, SUMMARY_ROOM.holds(&page.summary)),
        (tr!("brief-request"), &page.decision, DECISION_ROOM.holds(&page.decision)),
    ] {
        if !is_on_page {
            out.extend([Block::Heading(heading.to_owned()), Block::Text(text.clone())]);
        }
    }
    let mut by_severity: Vec<_> = unfixed(facts).collect();
    by_severity.sort_by_key(|it| Reverse(it.finding.severity));
    out.extend(by_severity.into_iter().map(|it| Block::Finding(finding_sheet(it, facts))));
    let describe = |PlanFinding { finding, .. }: &PlanFinding| {
        join_filled(
            &[
                &tr!("board-finding-titled", n = finding.number, title = &finding.title),
                &finding.note,
            ],
            " → ",
        )
    };
    let fixed: Vec<_> = facts.plan.findings_in(FindingState::Fixed).map(describe).collect();
    if !fixed.is_empty() {
        out.extend([Block::Heading(page.fixed.heading.clone()), Block::List(fixed)]);
    }
    out
}

fn unfixed(facts: &ReportFacts) -> impl Iterator<Item = &PlanFinding> {
    facts.plan.findings.iter().filter(|it| it.finding.state != FindingState::Fixed)
}

fn finding_sheet(row: &PlanFinding, facts: &ReportFacts) -> FindingSheet {
    let it = &row.finding;
    // The words of a check are printed once.
    let describe = |check: &BriefCheck| {
        if it.observation.contains(&check.seen) { check.byline() } else { check.describe() }
    };
    let seen: Vec<String> =
        it.check.iter().flat_map(|it| [vec![describe(it)], it.evidence.clone()].concat()).collect();
    let needs_advice = !row.listed.advice.is_empty()
        || row.work().any(|action| action.is_open() && action.title == it.fix);
    let actions: Vec<String> =
        row.actions.iter().filter(|it| !it.is_dropped()).map(PlanAction::describe_fix).collect();
    let value = facts.values.iter().find(|value| it.questions.first() == Some(&value.id));
    let mut fields = vec![
        pair(tr!("brief-observation"), &it.statement()),
        pair(tr!("reports-note"), value.map_or("", |it| it.remark)),
        pair(tr!("brief-seen"), &seen.join("\n")),
        pair(tr!("brief-consequence"), &it.consequence),
        pair(tr!("plan-advice"), if needs_advice { &it.next_step } else { "" }),
        pair(tr!("reports-action"), &actions.join("\n")),
        pair(
            tr!("brief-response"),
            &join_filled(&[&it.describe_acceptance(facts.plan.day), &it.response], "\n"),
        ),
        pair(tr!("brief-field-based-on"), &it.subjects.join("; ")),
    ];
    fields.retain(|(_, text)| !text.is_empty());
    FindingSheet { severity: it.severity, title: it.heading(), fields }
}

/// Composes the table of the checks. One that a finding quotes only refers to it.
pub(super) fn compose_checks(facts: &ReportFacts) -> Vec<Block> {
    let Some((mut table, brief)) = check_table(facts).zip(facts.brief.as_ref()) else {
        return Vec::new();
    };
    for (row, check) in table.rows.iter_mut().zip(brief.checks.iter().chain(&facts.later_checks)) {
        let finding =
            unfixed(facts).map(|it| &it.finding).find(|it| it.check.as_ref() == Some(check));
        if let (Some(finding), Some(seen)) = (finding, row.last_mut()) {
            *seen = DocumentCell::new(tr!("board-see-finding", n = finding.number));
        }
    }
    vec![Block::Table(table)]
}

/// Returns the table of the checks; `None` if there are none.
fn check_table(facts: &ReportFacts) -> Option<Table> {
    let checks = [facts.brief.as_ref()?.checks.as_slice(), &facts.later_checks].concat();
    checks.first()?;
    let columns = columns(&[
        (tr!("brief-subject"), 26, CellAlign::Start),
        (tr!("reports-level-reached"), 18, CellAlign::Start),
        (tr!("brief-observed"), 60, CellAlign::Start),
    ]);
    let row = |it: &BriefCheck| {
        let seen = [&[it.describe()], it.evidence.as_slice()].concat().join("\n");
        cells([it.subject.clone(), labels::capitalize(&it.level), seen])
    };
    Some(Table { caption: String::new(), columns, rows: checks.iter().map(row).collect() })
}
