//! The findings in full, the worst first and the fixed ones last, and then how the score has moved.

use muster_core::{
    brief::TrendPoint,
    charts::trend::{TrendReview, draw_trend},
    finding::{BriefCheck, method_label},
    plan::{PlanAction, PlanFinding, PlanView},
    text::{
        i18n::tr,
        labels::{self, join_filled},
        money::format_money,
    },
};
use muster_model::content::finding::FindingState;
use muster_scoring::answer::evidence::Evidence;

use super::{
    CHART_WIDTH, ReportFacts,
    work::{WorkRow, name_finding, work_table},
};
use crate::{
    ReportOptions,
    document::{Block, FindingSheet, SheetField},
    photos::Photos,
};

/// Number of scores from which a trend is drawn. The summary has the last two.
const MIN_TREND: usize = 3;

pub(super) fn compose_findings(facts: &ReportFacts, options: &ReportOptions) -> Vec<Block> {
    let plan = &facts.plan;
    let mut out = Vec::new();
    if facts.brief.is_some() {
        let mut unfixed: Vec<_> =
            plan.findings.iter().filter(|it| it.finding.state != FindingState::Fixed).collect();
        unfixed.sort_by_key(|it| it.listed.weight());
        let all = unfixed.into_iter().chain(plan.findings_in(FindingState::Fixed));
        out.extend(all.map(|it| Block::Finding(finding_sheet(it, facts, &options.photos))));
        out.extend(list_withdrawn(plan));
    }
    if let Some(table) = work_table(plan, closed_work(plan)) {
        out.extend([Block::Heading(tr!("reports-closed-actions").to_owned()), table]);
    }
    if let Some(chart) =
        facts.brief.as_ref().and_then(|it| trend_chart(&it.trend, &facts.imported_reviews))
    {
        out.extend([Block::Heading(tr!("reports-over-reviews").to_owned()), chart]);
    }
    out
}

fn list_withdrawn(plan: &PlanView) -> Vec<Block> {
    if plan.withdrawn.is_empty() {
        return Vec::new();
    }
    let lines = plan
        .withdrawn
        .iter()
        .map(|it| tr!("board-finding-titled", n = it.number, title = it.describe()));
    vec![Block::Heading(tr!("board-withdrawn").to_owned()), Block::List(lines.collect())]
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

fn finding_sheet(row: &PlanFinding, facts: &ReportFacts, photos: &Photos) -> FindingSheet {
    let finding = &row.finding;
    let value = facts.values.iter().find(|it| finding.questions.first() == Some(&it.id));
    let is_fixed = finding.state == FindingState::Fixed;
    // Stock advice is for a level that still holds, and gives way to a person's action.
    let is_planned = row.actions.iter().any(|it| !it.is_dropped() && it.title != finding.fix);
    let needs_advice =
        !row.listed.advice.is_empty() || !(finding.has_recovered || is_fixed || is_planned);
    // A suggestion only repeats the advice or the finding.
    let work = row.work().filter(|it| row.suggestion.as_ref() != Some(it));
    let work: Vec<String> = work.map(describe_action).collect();
    let acceptance = finding.describe_acceptance(facts.plan.day);
    let field = |label: &str, text: &str| SheetField {
        label: label.to_owned(),
        text: text.to_owned(),
        photos: Vec::new(),
    };
    // A check has its own field, with its day.
    let is_quoted = finding.checks.iter().any(|it| it.seen == finding.observation);
    let [observation, remark] = match finding.statement().strip_prefix(&finding.sentence) {
        Some(rest) if is_quoted => [String::new(), rest.trim().to_owned()],
        Some(_) | None => [finding.statement(), String::new()],
    };
    let lowering = row.describe_lowering();
    let (retests, checks): (Vec<_>, Vec<_>) = finding
        .checks
        .iter()
        .partition(|check| finding.checks.iter().any(|it| check.retests.contains(&it.id)));
    let mut fields = vec![
        field(
            tr!("brief-severity"),
            &lowering.map_or_default(|it| format!("{}, {it}", labels::severity(finding.severity))),
        ),
        field(tr!("reports-question"), explaining_question(row, facts)),
        field(tr!("brief-observation"), &observation),
    ];
    fields.extend(checks.into_iter().map(|it| check_field(it, method_label(it.method), photos)));
    let of_rating = value.filter(|_| !is_fixed).map_or("", |it| it.remark);
    fields.extend([
        field(tr!("reports-note"), &join_filled(&[&remark, of_rating], " ")),
        field(tr!("brief-consequence"), &finding.consequence),
        field(tr!("plan-advice"), if needs_advice { &finding.next_step } else { "" }),
        field(tr!("reports-action"), &work.join("\n")),
        field(tr!("brief-response"), &join_filled(&[&acceptance, &finding.response], "\n")),
    ]);
    fields
        .extend(retests.into_iter().map(|it| check_field(it, tr!("brief-check-retested"), photos)));
    fields.retain(|it| !it.text.is_empty());
    let title = if finding.state == FindingState::Accepted {
        format!("{} ({})", finding.title, tr!("brief-state-accepted"))
    } else {
        finding.title.clone()
    };
    let reference = join_filled(&[&name_finding(row), &finding.subjects.join("; ")], " · ");
    let severity = (!is_fixed).then_some(finding.severity);
    FindingSheet { severity, title, reference, fields }
}

/// Returns the question of a finding that has no observation, because a bare rating doesn't say
/// what is missing.
fn explaining_question<'a>(row: &PlanFinding, facts: &'a ReportFacts) -> &'a str {
    let (finding, is_unworded) = (&row.finding, row.listed.title.is_empty());
    let framework = &facts.full_framework;
    let question = finding.questions.first().and_then(|it| framework.node(it));
    match question.map(|it| framework.localized(&it.text)) {
        Some(text)
            if finding.observation.is_empty() && is_unworded && !finding.title.contains(text) =>
        {
            text
        }
        Some(_) | None => "",
    }
}

/// Describes a check under `label` and its day: its words, and then its author, level and files.
fn check_field(check: &BriefCheck, label: &str, photos: &Photos) -> SheetField {
    let by = match &check.corrected_by {
        Some(name) => tr!("brief-check-corrected", byline = &check.by, name = name),
        None => check.by.clone(),
    };
    let details = [&[by, labels::capitalize(&check.level)], check.evidence.as_slice()].concat();
    let files = check.stored.evidence.iter().filter_map(Evidence::file_ref);
    SheetField {
        label: format!("{label}\n{}", labels::format_day(check.date)),
        text: join_filled(&[&labels::with_full_stop(&check.seen), &details.join(" · ")], "\n"),
        photos: files.filter_map(|it| photos.get(&it.id).cloned()).collect(),
    }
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

fn trend_chart(points: &[TrendPoint], imported: &[String]) -> Option<Block> {
    points.iter().filter(|it| it.share.is_some()).nth(MIN_TREND - 1)?;
    let point = |it: &TrendPoint| TrendReview {
        title: it.review.clone(),
        share: it.share,
        value_label: match &it.tier {
            // No reader has seen the tier of an imported file.
            _ if imported.contains(&it.review) => {
                format!("{} ({})", it.figure, tr!("reports-trend-imported"))
            }
            Some(tier) => format!("{} ({tier})", it.figure),
            None => it.figure.clone(),
        },
    };
    let points: Vec<TrendReview> = points.iter().map(point).collect();
    Some(Block::Chart(draw_trend(tr!("reports-over-reviews"), &points, CHART_WIDTH)))
}
