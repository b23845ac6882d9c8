//! Sections about the result: tier and dimensions, gaps, the trend since earlier reviews, and benchmarks.

use muster_model::{
    answer::AnswerValue,
    framework::{Framework, Node, ScaleOption},
    ids::OptionId,
    scoring::LiftStep,
};
use muster_view::{
    charts::{bars, radar, trend},
    review::{
        comparison::{self, ChangedCondition},
        results::{ConditionResult, DimensionResult, PeerFigure, RuleState, RungResult},
    },
    text::{i18n::tr, labels},
};

use super::{
    ReportFacts, cells, columns, lower_first, method::describe_setting, question_title, table,
};
use crate::{
    document::{Block, CellAlign, DocumentCell, ScalePosition, Table},
    facts::{QuestionFacts, SettingFact, TrendPoint},
};

/// Width of a chart. Pages scale it to three quarters, which gives its text the size of the other text.
const CHART_WIDTH: f32 = 640.0;
/// Maximum number of gaps in the list. The section with all answers shows the rest.
const MAX_GAPS: usize = 15;

/// Composes the section about the result.
pub(super) fn compose_result(facts: &ReportFacts) -> Vec<Block> {
    let Some(result) = &facts.pages.results.result else { return Vec::new() };
    let mut out = Vec::new();
    if let Some(radar) = radar::draw_radar(tr!("reports-dimensions"), &result.axes(), 300.0) {
        out.push(Block::Chart(radar));
    }
    let header = columns(&[
        (tr!("reports-dimension"), 34, CellAlign::Start),
        (tr!("reports-tier"), 20, CellAlign::Start),
        (tr!("reports-score"), 14, CellAlign::End),
        (tr!("reports-range"), 16, CellAlign::End),
        (tr!("reports-answered"), 16, CellAlign::End),
        (tr!("reports-people"), 12, CellAlign::End),
    ]);
    let row = |it: &DimensionResult| {
        let tier = it.tier.as_ref();
        let mut row = cells([
            it.title.clone(),
            tier.map_or_else(|| "–".to_owned(), |it| it.name.clone()),
            it.score.clone(),
            if it.range.is_empty() { "–".to_owned() } else { it.range.clone() },
            tr!("reports-n-of", n = it.answered.0, of = it.answered.1),
            it.people.to_string(),
        ]);
        if let (Some(tier_cell), Some(tier)) = (row.get_mut(1), tier) {
            tier_cell.position = Some(ScalePosition { index: tier.rank, count: tier.tiers });
        }
        row
    };
    out.push(table(tr!("reports-dimensions"), header, result.dimensions.iter().map(row).collect()));
    if !result.rungs.is_empty() {
        out.push(Block::Heading(tr!("reports-why-tier").to_owned()));
        out.push(Block::Text(explain_tier(facts)));
        out.push(rule_table(&result.rungs));
    }
    out
}

fn rule_table(rungs: &[RungResult]) -> Block {
    let header = columns(&[
        (tr!("reports-tier"), 18, CellAlign::Start),
        (tr!("reports-condition"), 46, CellAlign::Start),
        (tr!("reports-found"), 12, CellAlign::End),
        (tr!("reports-limit"), 12, CellAlign::End),
        (tr!("reports-margin"), 12, CellAlign::End),
        (tr!("reports-holds"), 20, CellAlign::Start),
    ]);
    let mut rows = Vec::new();
    for rung in rungs {
        if rung.conditions.is_empty() {
            let none = || "–".to_owned();
            rows.push(cells([
                rung.name.clone(),
                tr!("reports-no-condition").to_owned(),
                none(),
                none(),
                none(),
                rung.holds.label().to_owned(),
            ]));
        }
        rows.extend(rung.conditions.iter().map(|it| condition_row(rung, it)));
    }
    table(tr!("reports-conditions"), header, rows)
}

fn condition_row(rung: &RungResult, condition: &ConditionResult) -> Vec<DocumentCell> {
    let separator = if condition.detail.is_empty() { "" } else { ". " };
    cells([
        rung.name.clone(),
        format!("{}{separator}{}", condition.text, condition.detail),
        condition.value.clone(),
        condition.limit.clone(),
        condition.margin.clone(),
        condition.holds.label().to_owned(),
    ])
}

/// Explains why the result is this tier and not the next.
pub(crate) fn explain_tier(facts: &ReportFacts) -> String {
    let Some(result) = &facts.pages.results.result else { return String::new() };
    if result.tier.is_none() {
        return result.sentence.clone();
    }
    let Some(blocking) = result.rungs.iter().find(|it| it.is_blocking) else {
        return tr!("reports-all-hold").to_owned();
    };
    let unmet = blocking.conditions.iter().filter(|it| it.holds != RuleState::Met);
    let reasons: Vec<String> = unmet.map(short_reason).collect();
    tr!("reports-not-yet", tier = &blocking.name, why = reasons.join("; "))
}

/// Describes a condition with the value found.
pub(super) fn short_reason(it: &ConditionResult) -> String {
    let text = lower_first(&it.text);
    let text = match it.value.as_str() {
        "–" => text,
        value => tr!("reports-condition-found", what = text, value = value),
    };
    let separator = if it.detail.is_empty() { "" } else { ", " };
    format!("{text}{separator}{}", lower_first(&it.detail))
}

/// Draws the dimensions as bars.
pub(super) fn dimension_bars(facts: &ReportFacts) -> Option<Block> {
    let result = facts.pages.results.result.as_ref()?;
    let all: Vec<bars::ChartBar> = result.dimensions.iter().map(DimensionResult::bar).collect();
    (!all.is_empty())
        .then(|| Block::Chart(bars::draw_bars(tr!("reports-dimensions"), &all, CHART_WIDTH)))
}

/// A question below its target, or below the top level if no targets are set.
struct ListedGap<'a> {
    question: &'a QuestionFacts,
    /// Label of the target level.
    target: Option<String>,
}

/// Returns whether targets are set: some question is below its target or has reached it.
/// Gaps are then measured against the targets instead of the top level.
fn has_targets(facts: &ReportFacts) -> bool {
    let gaps = &facts.gaps;
    !gaps.questions.is_empty() || gaps.reached > 0 || gaps.needed_by_later_rungs > 0
}

/// Returns the heading of the gaps, which says whether they are measured against targets or the top level.
pub(super) fn gaps_heading(facts: &ReportFacts) -> &'static str {
    if has_targets(facts) { tr!("reports-gaps") } else { tr!("reports-below-top") }
}

/// Returns the gaps in the order of `muster gaps` and the window. Without targets, questions furthest from
/// the top level come first.
fn listed_gaps(facts: &ReportFacts) -> Vec<ListedGap<'_>> {
    if !has_targets(facts) {
        let all = below_top(facts).into_iter();
        return all.map(|question| ListedGap { question, target: None }).collect();
    }
    let listed = facts.gaps.questions.iter().filter_map(|gap| {
        let question = facts.questions.iter().find(|it| it.id == gap.id)?;
        let node = facts.full_framework.node(&gap.id)?;
        let value = AnswerValue::Option(gap.target.clone());
        Some(ListedGap {
            question,
            target: Some(labels::describe_statement(&facts.full_framework, node, &value)),
        })
    });
    listed.collect()
}

/// Explains why there is no table of gaps.
pub(super) fn explain_no_gaps(facts: &ReportFacts) -> String {
    let is_at_top =
        |it: &QuestionFacts| scale_share(&facts.full_framework, it).is_some_and(|it| it >= 1.0);
    let sentence = match facts.gaps.needed_by_later_rungs {
        0 if has_targets(facts) => tr!("reports-targets-reached"),
        0 if facts.questions.iter().any(is_at_top) => tr!("reports-no-gaps"),
        0 => tr!("reports-gaps-unknown"),
        n => return tr!("reports-gaps-later", n = n),
    };
    sentence.to_owned()
}

/// Returns the questions below the top level, with the largest distance first, otherwise in the order of the
/// framework.
fn below_top(facts: &ReportFacts) -> Vec<&QuestionFacts> {
    let mut shares: Vec<(f32, &QuestionFacts)> = facts
        .questions
        .iter()
        .filter_map(|it| Some((scale_share(&facts.full_framework, it)?, it)))
        .filter(|(share, _)| *share < 1.0)
        .collect();
    shares.sort_by(|(a, _), (b, _)| a.total_cmp(b));
    shares.into_iter().map(|(_, question)| question).collect()
}

/// Returns the position of a question's value on its scale, from 0 (lowest) to 1 (highest).
fn scale_share(framework: &Framework, question: &QuestionFacts) -> Option<f32> {
    let value = question.value.as_ref()?;
    let scale = framework.scale_of(framework.node(&question.id)?)?;
    let values = || scale.options.iter().filter_map(|it| it.value.as_ref());
    let range = match &scale.range {
        Some(it) => it.clone(),
        None => (values().min()?.clone(), values().max()?.clone()),
    };
    labels::share_of_range(value, Some(&range))
}

/// Returns the first gaps, a line each.
pub(super) fn gap_lines(facts: &ReportFacts, limit: usize) -> Vec<String> {
    let line = |it: ListedGap<'_>| {
        let ListedGap { question, target } = it;
        let current = format_current_value(facts, question);
        let title = format!("{}: {}", question.dimension, question_title(question));
        match target {
            Some(target) => format!("{title} ({current} → {target})"),
            None => format!("{title} ({current}, {})", question.explanation),
        }
    };
    listed_gaps(facts).into_iter().take(limit).map(line).collect()
}

/// Formats the value of a question as a level number, which may be fractional (2.5).
fn format_current_value(facts: &ReportFacts, question: &QuestionFacts) -> String {
    let unanswered = || tr!("reports-not-answered").to_owned();
    let number =
        |value| labels::format_figure(&facts.full_framework.as_level_number(&question.id, value));
    question.value.as_ref().map_or_else(unanswered, number)
}

/// Returns a line for each of the first `limit` steps to the next tier, then a line that counts the remaining steps.
pub(crate) fn step_lines(facts: &ReportFacts, limit: usize) -> Vec<String> {
    let Some(lift) = &facts.lift else { return Vec::new() };
    let mut out: Vec<String> =
        lift.steps.iter().take(limit).map(|it| describe_step(&facts.full_framework, it)).collect();
    let rest = lift.steps.len().saturating_sub(limit);
    if rest > 0 {
        out.push(tr!("reports-more-steps", n = rest, tier = &lift.rung.name));
    }
    out
}

fn describe_step(framework: &Framework, step: &LiftStep) -> String {
    let node = framework.node(&step.change.question);
    let title = node.map_or_else(
        || step.change.question.to_string(),
        |it| labels::question_title(framework, it),
    );
    let option = |id: &OptionId| match node {
        Some(node) => labels::describe_statement(framework, node, &AnswerValue::Option(id.clone())),
        None => id.to_string(),
    };
    let from = match &step.between {
        Some(value) => {
            labels::format_figure(&framework.as_level_number(&step.change.question, value))
        }
        None => step.from.as_ref().map_or_else(|| tr!("reports-not-answered").to_owned(), option),
    };
    let to = option(&step.change.to);
    if step.needs_only_proof() {
        tr!("reports-step-keep", title = title, level = from)
    } else if step.change.proven {
        tr!("reports-step-proven", title = title, from = from, to = to)
    } else {
        format!("{title} ({from} → {to})")
    }
}

/// Composes the section about the gaps: unmet conditions of the next tier, and questions below their target.
pub(super) fn compose_gaps(facts: &ReportFacts) -> Vec<Block> {
    if facts.result.is_none() {
        return Vec::new();
    }
    let mut out = Vec::new();
    if let Some(lift) = &facts.lift {
        let (n, tier) = (lift.steps.len(), &lift.rung.name);
        out.push(Block::Heading(tr!("reports-way", tier = tier)));
        out.push(Block::Text(if lift.is_smallest {
            tr!("reports-way-smallest", n = n, tier = tier)
        } else {
            tr!("reports-way-unproven", n = n, tier = tier)
        }));
        out.push(Block::List(step_lines(facts, usize::MAX)));
    } else if let Some(why) = &facts.no_lift_text {
        out.push(Block::Text(format!("{}.", labels::capitalize(why))));
    }
    out.extend(compose_targets(facts));
    out.extend(facts.settings.later_targets.clone().map(Block::Text));
    let listed = listed_gaps(facts);
    if !listed.is_empty() {
        let all = listed.len();
        out.push(Block::Heading(gaps_heading(facts).to_owned()));
        if all > MAX_GAPS {
            out.push(Block::Text(tr!("reports-gaps-of", most = MAX_GAPS, n = all)));
        }
        out.extend(gap_table(facts, MAX_GAPS).map(Block::Table));
    }
    out
}

/// Returns a table of the first gaps; `None` if there are none.
pub(super) fn gap_table(facts: &ReportFacts, limit: usize) -> Option<Table> {
    let listed = listed_gaps(facts);
    if listed.is_empty() {
        return None;
    }
    let mut header = vec![
        (tr!("reports-question"), 40, CellAlign::Start),
        (tr!("reports-dimension"), 18, CellAlign::Start),
        (tr!("reports-now"), 10, CellAlign::End),
    ];
    if has_targets(facts) {
        header.push((tr!("reports-target"), 16, CellAlign::Start));
    }
    header.push((tr!("reports-to-do"), 42, CellAlign::Start));
    let rows = listed.into_iter().take(limit).map(|it| gap_row(facts, it)).collect();
    Some(Table { caption: String::new(), columns: columns(&header), rows })
}

/// Composes the table of the targets, each with the current value.
fn compose_targets(facts: &ReportFacts) -> Vec<Block> {
    if facts.settings.targets.is_empty() {
        return Vec::new();
    }
    let header = columns(&[
        (tr!("reports-where"), 44, CellAlign::Start),
        (tr!("reports-now"), 24, CellAlign::Start),
        (tr!("reports-target"), 40, CellAlign::Start),
    ]);
    let current_value = |node: &str| {
        let result = facts.pages.results.result.as_ref();
        let dimension =
            result.and_then(|it| it.dimensions.iter().find(|it| it.id.as_str() == node));
        let question = facts.questions.iter().find(|it| it.id.as_str() == node);
        match (dimension, question) {
            (Some(it), _) => it.score.clone(),
            (None, Some(it)) if it.value.is_some() => format_current_value(facts, it),
            (None, _) => "–".to_owned(),
        }
    };
    let row = |it: &SettingFact| {
        cells([it.title.clone(), current_value(&it.about), describe_setting(it)])
    };
    let rows = facts.settings.targets.iter().map(row).collect();
    vec![Block::Heading(tr!("reports-targets").to_owned()), table("", header, rows)]
}

fn gap_row(facts: &ReportFacts, gap: ListedGap<'_>) -> Vec<DocumentCell> {
    let ListedGap { question: it, target } = gap;
    let node = facts.full_framework.node(&it.id);
    let advice = node.and_then(|node| framework_advice(&facts.full_framework, node, it));
    let mut row =
        cells([question_title(it), it.dimension.clone(), format_current_value(facts, it)]);
    row.extend(target.into_iter().flat_map(|it| cells([it])));
    row.extend(cells([advice.unwrap_or_else(|| "–".to_owned())]));
    if let Some(value_cell) = row.get_mut(2) {
        value_cell.position = reached_level(facts, it);
    }
    row
}

/// Returns the position of the highest level that a question's value reaches.
pub(super) fn reached_level(
    facts: &ReportFacts,
    question: &QuestionFacts,
) -> Option<ScalePosition> {
    let framework = &facts.full_framework;
    let option = reached_option(framework, question)?;
    let (index, count) = labels::level_at(framework, framework.node(&question.id)?, &option)?;
    Some(ScalePosition { index, count })
}

/// Returns the highest level that a question's value reaches.
fn reached_option(framework: &Framework, question: &QuestionFacts) -> Option<OptionId> {
    let value = question.value.as_ref()?;
    let scale = framework.scale_of(framework.node(&question.id)?)?;
    let is_reached =
        |it: &&ScaleOption| it.value.as_ref().is_some_and(|level_value| level_value <= value);
    let best = scale.options.iter().filter(is_reached).max_by(|a, b| a.value.cmp(&b.value));
    best.map(|it| it.id.clone())
}

/// Returns the recommendation of the framework for the level reached.
fn framework_advice(
    framework: &Framework,
    node: &Node,
    question: &QuestionFacts,
) -> Option<String> {
    let option = reached_option(framework, question)?;
    let text = node.recommendation.get(&option)?;
    Some(framework.localized(text).to_owned()).filter(|it| !it.is_empty())
}

/// Returns the chart of the trend.
pub(super) fn trend_chart(facts: &ReportFacts) -> Block {
    let point = |it: &TrendPoint| trend::TrendReview {
        title: it.review.clone(),
        share: it.share,
        value_label: match &it.tier {
            Some(tier) => format!("{} ({tier})", it.figure),
            None => it.figure.clone(),
        },
    };
    let points: Vec<trend::TrendReview> = facts.trend.iter().map(point).collect();
    Block::Chart(trend::draw_trend(tr!("reports-over-reviews"), &points, CHART_WIDTH))
}

/// Composes the section about changes since the previous review.
pub(super) fn compose_trend(facts: &ReportFacts) -> Vec<Block> {
    let Some((previous_title, page)) = &facts.pages.previous_comparison else { return Vec::new() };
    let mut out = vec![Block::Text(tr!(
        "reports-compared",
        last = previous_title,
        sentence = &page.sentence
    ))];
    out.push(trend_chart(facts));
    for ChangedCondition { tier, before, after } in &page.changed_conditions {
        let describe_outcome = |it: &Option<ConditionResult>| {
            it.as_ref().map_or_else(
                || tr!("reports-no-such-condition").to_owned(),
                |it| format!("{} ({})", it.holds.label(), it.value),
            )
        };
        let text = after.as_ref().or(before.as_ref()).map_or("", |it| it.text.as_str());
        let (before, now) = (describe_outcome(before), describe_outcome(after));
        out.push(Block::Note(tr!(
            "reports-changed-condition",
            tier = tier,
            text = text,
            before = before,
            now = now
        )));
    }
    out.push(movement_table(tr!("reports-dimensions"), &page.dimensions));
    for (movement, rows) in &page.groups {
        let n = tr!("report-count-questions", n = rows.len());
        let title = format!("{}: {n}", comparison::movement_label(*movement));
        out.push(movement_table(&title, rows));
    }
    out.push(Block::Text(page.unchanged.clone()));
    out
}

fn movement_table(caption: &str, rows: &[comparison::ComparisonRow]) -> Block {
    let header = columns(&[
        ("", 60, CellAlign::Start),
        (tr!("reports-before"), 12, CellAlign::End),
        (tr!("reports-now"), 12, CellAlign::End),
        ("", 16, CellAlign::Start),
    ]);
    let row = |it: &comparison::ComparisonRow| {
        let label = comparison::movement_label(it.movement).to_owned();
        let [before, after] =
            [&it.before, &it.after].map(|it| comparison::format_compared_figure(it.as_ref()));
        cells([it.title.clone(), before, after, label])
    };
    table(caption, header, rows.iter().map(row).collect())
}

/// Composes the section with the figures of other organisations.
pub(super) fn compose_benchmarks(facts: &ReportFacts) -> Vec<Block> {
    let all = &facts.pages.results.benchmarks;
    if all.is_empty() {
        return Vec::new();
    }
    let header = columns(&[
        (tr!("reports-what"), 46, CellAlign::Start),
        (tr!("reports-figure"), 14, CellAlign::End),
        (tr!("reports-source"), 40, CellAlign::Start),
    ]);
    let row = |it: &PeerFigure| cells([it.text.clone(), it.value.clone(), it.source.clone()]);
    vec![table("", header, all.iter().map(row).collect())]
}
