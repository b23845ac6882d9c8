//! The findings in full, the worst first, and then what was fixed and how the score has moved.

use std::cmp::Reverse;

use muster_core::{
    brief::{BriefCheck, BriefFinding, TrendPoint},
    charts::trend::{TrendReview, draw_trend},
    plan::{PlanAction, PlanFinding, PlanView},
    result::page::BoardSummary,
    text::{
        i18n::tr,
        labels::{self, join_filled},
        money::format_money,
    },
};
use muster_model::content::finding::FindingState;

use super::{
    CHART_WIDTH, ReportFacts, pair,
    work::{WorkRow, name_finding, work_table},
};
use crate::document::{Block, FindingSheet};

/// Number of scores from which a trend is drawn. The summary has the last two.
const MIN_TREND: usize = 3;

pub(super) fn compose_findings(facts: &ReportFacts) -> Vec<Block> {
    let plan = &facts.plan;
    let mut out = Vec::new();
    if let Some(page) = &facts.page {
        let mut unfixed: Vec<_> =
            plan.findings.iter().filter(|it| it.finding.state != FindingState::Fixed).collect();
        unfixed.sort_by_key(|it| Reverse(it.finding.severity));
        out.extend(unfixed.into_iter().map(|it| Block::Finding(finding_sheet(it, facts))));
        out.extend(list_fixed(plan, page));
        out.extend(list_withdrawn(plan, page));
    }
    if let Some(table) = work_table(plan, closed_work(plan)) {
        out.extend([Block::Heading(tr!("reports-closed-actions").to_owned()), table]);
    }
    if let Some(chart) = facts.brief.as_ref().and_then(|it| trend_chart(&it.trend)) {
        out.extend([Block::Heading(tr!("reports-over-reviews").to_owned()), chart]);
    }
    out
}

/// Lists the fixed findings in the summary's words. Their titles would read as if the faults were
/// still there.
fn list_fixed(plan: &PlanView, page: &BoardSummary) -> Vec<Block> {
    let fixed = plan.findings_in(FindingState::Fixed).zip(&page.fixed.entries);
    let lines: Vec<String> = fixed
        .map(|(row, entry)| {
            tr!("board-finding-titled", n = row.finding.number, title = &entry.text)
        })
        .collect();
    if lines.is_empty() {
        return Vec::new();
    }
    vec![Block::Heading(page.fixed.heading.clone()), Block::List(lines)]
}

fn list_withdrawn(plan: &PlanView, page: &BoardSummary) -> Vec<Block> {
    if plan.withdrawn.is_empty() {
        return Vec::new();
    }
    let lines = plan
        .withdrawn
        .iter()
        .map(|it| tr!("board-finding-titled", n = it.number, title = it.describe()));
    vec![Block::Heading(page.withdrawn.heading.clone()), Block::List(lines.collect())]
}

/// Returns the actions that were done or dropped. With those of the roadmap, they add up to the
/// total.
fn closed_work(plan: &PlanView) -> Vec<WorkRow<'_>> {
    let describe = |action| {
        let finding = plan.findings.iter().find(|it| it.actions.contains(action));
        WorkRow { subject: finding.map_or_default(name_finding), ..WorkRow::of_action(action) }
    };
    plan.actions().filter(|it| !it.is_open()).map(describe).collect()
}

fn finding_sheet(row: &PlanFinding, facts: &ReportFacts) -> FindingSheet {
    let finding = &row.finding;
    let value = facts.values.iter().find(|it| finding.questions.first() == Some(&it.id));
    // Stock advice is for the level that was left behind.
    let needs_advice = !row.listed.advice.is_empty() || !finding.has_recovered;
    let work: Vec<String> = row.work().map(describe_action).collect();
    let acceptance = finding.describe_acceptance(facts.plan.day);
    let mut fields = vec![
        pair(
            tr!("brief-severity"),
            &row.describe_lowering()
                .map_or_default(|it| format!("{}, {it}", labels::severity(finding.severity))),
        ),
        pair(tr!("reports-question"), explaining_question(finding, facts)),
        pair(tr!("brief-observation"), &finding.statement()),
        pair(tr!("reports-note"), value.map_or("", |it| it.remark)),
        pair(tr!("brief-seen"), &describe_checks(finding)),
        pair(tr!("brief-consequence"), &finding.consequence),
        pair(tr!("plan-advice"), if needs_advice { &finding.next_step } else { "" }),
        pair(tr!("reports-action"), &work.join("\n")),
        pair(tr!("brief-response"), &join_filled(&[&acceptance, &finding.response], "\n")),
    ];
    fields.retain(|(_, text)| !text.is_empty());
    let title = if finding.state == FindingState::Accepted {
        format!("{} ({})", finding.title, tr!("brief-state-accepted"))
    } else {
        finding.title.clone()
    };
    let reference = join_filled(&[&name_finding(row), &finding.subjects.join("; ")], " · ");
    FindingSheet { severity: finding.severity, title, reference, fields }
}

/// Returns the question of a finding that has no observation, because a bare rating doesn't say
/// what is missing.
fn explaining_question<'a>(finding: &BriefFinding, facts: &'a ReportFacts) -> &'a str {
    let framework = &facts.full_framework;
    let question = finding.questions.first().and_then(|it| framework.node(it));
    match question.map(|it| framework.localized(&it.text)) {
        Some(text) if finding.observation.is_empty() && !finding.title.contains(text) => text,
        Some(_) | None => "",
    }
}

/// Describes the finding's own checks, the earliest first.
fn describe_checks(finding: &BriefFinding) -> String {
    let describe = |check: &BriefCheck| {
        let seen = match finding.checks.as_slice() {
            // The words of an only check are printed once.
            [_] if finding.observation.contains(&check.seen) => check.byline(),
            [_] => check.describe(),
            _ => tr!(
                "reports-check-with-level",
                check = labels::with_full_stop(&check.describe()),
                level = &check.level
            ),
        };
        [&[seen], check.evidence.as_slice()].concat()
    };
    finding.checks.iter().flat_map(describe).collect::<Vec<_>>().join("\n")
}

fn describe_action(action: &PlanAction) -> String {
    let when = if action.is_open() {
        action.due.map_or_default(labels::format_day)
    } else {
        action.describe_state()
    };
    let cost = action.cost.as_ref().map_or_default(format_money);
    join_filled(&[&action.describe_fix(), &action.owner_name, &when, &cost], " · ")
}

fn trend_chart(points: &[TrendPoint]) -> Option<Block> {
    points.iter().filter(|it| it.share.is_some()).nth(MIN_TREND - 1)?;
    let point = |it: &TrendPoint| TrendReview {
        title: it.review.clone(),
        share: it.share,
        value_label: match &it.tier {
            Some(tier) => format!("{} ({tier})", it.figure),
            None => it.figure.clone(),
        },
    };
    let points: Vec<TrendReview> = points.iter().map(point).collect();
    Some(Block::Chart(draw_trend(tr!("reports-over-reviews"), &points, CHART_WIDTH)))
}
