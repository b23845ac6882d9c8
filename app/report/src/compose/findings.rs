//! The sections with the findings and the checks. Actions are in the plan's section.

use muster_core::{
    result::{
        brief::{Brief, BriefCheck, BriefFinding},
        page::{DECISION_ROOM, SUMMARY_ROOM},
    },
    text::{i18n::tr, labels},
};
use muster_model::snapshot::findings::FindingState;

use super::{ReportFacts, cells, columns, pair};
use crate::document::{Block, CellAlign, DocumentCell, FindingSheet, Table};

/// Composes each unresolved finding in full, in the order of the numbers that other sections cite, and lists
/// the resolved ones.
pub(super) fn compose_findings(facts: &ReportFacts) -> Vec<Block> {
    let Some((brief, page)) = facts.brief.as_ref().zip(facts.page.as_ref()) else {
        return Vec::new();
    };
    let mut out = Vec::new();
    for (heading, text, is_on_page) in [
        (
            tr!("report-section-summary"),
            &brief.summary,
            page.summary == brief.summary && SUMMARY_ROOM.holds(&page.summary),
        ),
        (tr!("brief-request"), &page.decision, DECISION_ROOM.holds(&page.decision)),
    ] {
        if !is_on_page {
            out.extend([Block::Heading(heading.to_owned()), Block::Text(text.clone())]);
        }
    }
    let mut by_number: Vec<_> = unresolved(facts).collect();
    by_number.sort_by_key(|it| it.number);
    out.extend(by_number.into_iter().map(|it| Block::Finding(finding_sheet(it, brief, facts))));
    if !facts.plan.fixed.is_empty() {
        let fixed = facts.plan.fixed.iter().map(|it| {
            tr!("board-finding-titled", n = it.finding.number, title = &it.finding.title)
        });
        out.extend([
            Block::Heading(tr!("results-findings-resolved").to_owned()),
            Block::List(fixed.collect()),
        ]);
    }
    out.extend(brief.conflicts.iter().cloned().map(Block::Note));
    out
}

fn unresolved(facts: &ReportFacts) -> impl Iterator<Item = &BriefFinding> {
    facts.plan.findings.iter().map(|it| &it.finding).filter(|it| it.state != FindingState::Resolved)
}

fn finding_sheet(it: &BriefFinding, brief: &Brief, facts: &ReportFacts) -> FindingSheet {
    let checks = brief.checks.iter().filter(|check| it.questions.contains(&check.question));
    let seen: Vec<String> =
        checks.flat_map(|it| [vec![it.describe()], it.evidence.clone()].concat()).collect();
    // Without the facilitator's own words, the observation is the check, which has a field of its own here.
    let observation =
        if seen.contains(&it.observation) { it.rating.clone() } else { it.statement() };
    let needs_step = it.state.is_open() && it.planned.is_empty();
    let value = facts.values.iter().find(|value| it.questions.first() == Some(&value.id));
    let mut fields = vec![
        pair(tr!("brief-observation"), &observation),
        pair(tr!("reports-note"), value.map_or("", |it| it.remark)),
        pair(tr!("brief-seen"), &seen.join("\n")),
        pair(tr!("brief-consequence"), &it.consequence),
        pair(tr!("brief-next-step"), if needs_step { &it.next_step } else { "" }),
        pair(tr!("brief-response"), &it.response),
        pair(tr!("brief-field-based-on"), &it.subjects.join("; ")),
    ];
    fields.retain(|it| !it.1.is_empty());
    FindingSheet { severity: it.severity, title: it.heading(), fields }
}

/// Composes the table of the checks. One that a finding quotes only refers to it.
pub(super) fn compose_checks(facts: &ReportFacts) -> Vec<Block> {
    let Some((mut table, brief)) = check_table(facts).zip(facts.brief.as_ref()) else {
        return Vec::new();
    };
    for (row, check) in table.rows.iter_mut().zip(&brief.checks) {
        let finding = unresolved(facts).find(|it| it.questions.contains(&check.question));
        if let (Some(finding), Some(seen)) = (finding, row.last_mut()) {
            *seen = DocumentCell::new(tr!("board-see-finding", n = finding.number));
        }
    }
    vec![Block::Table(table)]
}

/// Returns the table of the checks; `None` if there are none.
pub(crate) fn check_table(facts: &ReportFacts) -> Option<Table> {
    let checks = facts.brief.as_ref().map(|it| &it.checks).filter(|it| !it.is_empty())?;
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
