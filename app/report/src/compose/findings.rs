//! The section with the findings: first what became of the earlier ones, then each in full.

use muster_view::{
    review::{
        brief::{Brief, BriefCheck, BriefFinding, Statement, to_lines},
        plan::PlanAction,
    },
    text::{i18n::tr, labels, money::format_money},
};

use super::{ReportFacts, cells, columns, join_filled, pair, table};
use crate::document::{Block, CellAlign, FindingSheet};

pub(super) fn compose_findings(facts: &ReportFacts) -> Vec<Block> {
    let Some(brief) = &facts.brief else { return Vec::new() };
    let mut out = earlier_findings(brief);
    out.extend(brief.findings.iter().map(|it| Block::Finding(finding_sheet(it, brief, facts))));
    out.extend(brief.conflicts.iter().cloned().map(Block::Note));
    out
}

fn earlier_findings(brief: &Brief) -> Vec<Block> {
    let mut earlier: Vec<&BriefFinding> =
        brief.findings.iter().filter(|it| it.since.is_some()).collect();
    if earlier.is_empty() {
        return Vec::new();
    }
    earlier.sort_by_key(|it| it.number);
    let header = columns(&[
        (tr!("brief-finding"), 32, CellAlign::Start),
        (tr!("update-state"), 26, CellAlign::Start),
        (tr!("update-actions"), 42, CellAlign::Start),
    ]);
    let row = |it: &BriefFinding| {
        let done =
            (!it.done.is_empty()).then(|| tr!("brief-reported-done", names = it.done.join("; ")));
        let planned = (!it.planned.is_empty()).then(|| tr!("slides-planned", n = it.planned.len()));
        let actions =
            done.into_iter().chain(planned).reduce(|done, planned| format!("{done}\n{planned}"));
        cells([
            format!("{}. {}", it.number, it.title),
            labels::capitalize(&it.describe_state()),
            actions.unwrap_or_else(|| "–".to_owned()),
        ])
    };
    let counts = brief.since.iter().filter(|it| {
        matches!(
            it,
            Statement::EarlierFindings { .. }
                | Statement::Resolved { .. }
                | Statement::EarlierActions(_)
        )
    });
    vec![
        Block::Heading(tr!("update-earlier-findings").to_owned()),
        Block::Text(to_lines(counts).join(" ")),
        table("", header, earlier.into_iter().map(row).collect()),
    ]
}

fn finding_sheet(it: &BriefFinding, brief: &Brief, facts: &ReportFacts) -> FindingSheet {
    let checks: Vec<&BriefCheck> =
        brief.checks.iter().filter(|check| it.questions.contains(&check.question)).collect();
    let seen: Vec<String> =
        checks.iter().flat_map(|it| [vec![it.describe()], it.evidence.clone()].concat()).collect();
    // Without the facilitator's own words, the observation is the check, which has a field of its own here.
    let observation =
        if seen.contains(&it.observation) { it.rating.clone() } else { it.statement() };
    let describe = |action: &PlanAction| {
        let due = action.due.map(labels::format_day).unwrap_or_default();
        let cost = action.cost.as_ref().map(format_money).unwrap_or_default();
        join_filled(&[&action.title, &action.owner_name, &due, &cost], " · ")
    };
    let own = facts
        .plan
        .findings
        .iter()
        .filter(|planned| planned.finding.id == it.id)
        .flat_map(|it| &it.actions);
    let mut planned: Vec<String> = own.filter(|it| it.is_open()).map(describe).collect();
    // The plan lists an action once, even if it serves several findings.
    if planned.len() != it.planned.len() {
        planned.clone_from(&it.planned);
    }
    let is_planned = it.planned.iter().any(|title| title == it.next_step.trim_end_matches('.'));
    let value = facts.values.iter().find(|value| it.questions.first() == Some(&value.id));
    let mut fields = vec![
        pair(tr!("brief-observation"), &observation),
        pair(tr!("reports-note"), value.map_or("", |it| it.remark)),
        pair(tr!("brief-seen"), &seen.join("\n")),
        pair(tr!("brief-consequence"), &it.consequence),
        pair(
            tr!("brief-next-step"),
            if it.state.is_open() && !is_planned { &it.next_step } else { "" },
        ),
        pair(tr!("brief-response"), &it.response),
        pair(tr!("brief-field-done"), &it.done.join("\n")),
        pair(tr!("brief-field-planned"), &planned.join("\n")),
        pair(tr!("brief-field-based-on"), &it.subjects.join("; ")),
    ];
    fields.retain(|it| !it.1.is_empty());
    FindingSheet { severity: it.severity, title: it.heading(), fields }
}
