//! Sections about the result: scores and reasons, the conditions of the tiers, and the trend since earlier reviews.

use muster_core::{
    brief::{
        Brief, ChecklistItem, ScoreRow, Statement, Step, TrendPoint, cause_label, holds_label,
        to_lines,
    },
    charts::{scores, trend},
    text::{
        i18n::tr,
        labels::{capitalize, join_filled},
    },
};
use muster_model::content::retrospect::Cause;

use super::{ReportFacts, cells, columns, table};
use crate::document::{Block, CellAlign, DocumentCell};

/// Width of a chart. Pages scale it to three quarters, which gives its text the size of the other text.
pub(super) const CHART_WIDTH: f32 = 640.0;
/// Maximum number of steps towards the next tier.
const MAX_STEPS: usize = 10;

/// Composes the section with the scores of the dimensions, the way to the next tier, and a chart of each one's groups.
pub(super) fn compose_result(facts: &ReportFacts) -> Vec<Block> {
    let Some(brief) = &facts.brief else { return Vec::new() };
    let mut out = Vec::new();
    if !brief.scores.rows.is_empty() {
        out.push(score_table(facts, brief));
    }
    out.extend(explain_blanks(brief).map(Block::Aside));
    out.extend(explain_tier(brief));
    if !brief.firmness.is_empty() {
        out.extend([
            Block::Heading(tr!("brief-firmness").to_owned()),
            Block::List(to_lines(&brief.firmness)),
        ]);
    }
    for it in &brief.details {
        out.push(Block::Heading(it.title.clone()));
        out.push(Block::Chart(scores::draw_scores(&it.chart(), CHART_WIDTH)));
    }
    out
}

/// Lists the conditions of the next tier, and the steps that would meet them.
fn explain_tier(brief: &Brief) -> Vec<Block> {
    let explanation = &brief.explanation;
    let mut out = Vec::new();
    if !brief.has_result() || brief.overall.rank.is_none() && explanation.next_tier.is_none() {
        return out;
    }
    let header = columns(&[
        (tr!("reports-condition"), 60, CellAlign::Start),
        (tr!("reports-now"), 24, CellAlign::Start),
        (tr!("reports-state"), 16, CellAlign::Start),
    ]);
    let row = |it: &ChecklistItem| {
        cells([it.text.clone(), it.figure.clone(), holds_label(it.is_met).to_owned()])
    };
    out.push(Block::Heading(explanation.checklist_heading.clone()));
    out.push(table("", header, explanation.checklist.iter().map(row).collect()));
    if explanation.next_tier.is_some() {
        out.push(Block::Heading(explanation.steps_heading.clone()));
        out.push(step_table(brief));
        let n = explanation.steps.len().saturating_sub(MAX_STEPS);
        out.extend((n > 0).then(|| Block::Aside(capitalize(&tr!("brief-more", n = n)))));
    }
    out
}

/// Lists the first steps. One that has an open finding refers to it.
fn step_table(brief: &Brief) -> Block {
    let header = columns(&[
        (tr!("brief-subject"), 28, CellAlign::Start),
        (tr!("why-rating"), 19, CellAlign::Start),
        (tr!("brief-next-step"), 56, CellAlign::Start),
    ]);
    let row = |step: &Step| {
        let finding = brief.open_findings().find(|it| it.questions.contains(&step.question));
        let work = match finding {
            Some(it) => join_filled(&[&step.fix, &tr!("slides-finding", n = it.number)], " · "),
            None if step.advice.starts_with(&step.fix) => step.advice.clone(),
            None => join_filled(&[&step.fix, &step.advice], "\n"),
        };
        cells([step.title.clone(), step.describe_levels(), work])
    };
    table("", header, brief.explanation.steps.iter().take(MAX_STEPS).map(row).collect())
}

/// Names the dimensions and groups that have no earlier score, if others have one.
fn explain_blanks(brief: &Brief) -> Option<String> {
    let rows = std::iter::once(&brief.scores).chain(&brief.details).flat_map(|it| &it.rows);
    let (blank, compared): (Vec<&ScoreRow>, Vec<&ScoreRow>) =
        rows.partition(|it| it.texts[1].is_empty());
    let names: Vec<&str> = blank.iter().map(|it| it.title.as_str()).collect();
    let review = &brief.scores.previous_title;
    (!names.is_empty() && !compared.is_empty())
        .then(|| tr!("reports-no-earlier-score", review = review, names = names.join("; ")))
}

/// Returns the table of the dimensions, without the columns that would be empty.
fn score_table(facts: &ReportFacts, brief: &Brief) -> Block {
    let scores = brief.scores.clone().best_first();
    let mut header = columns(&[
        (tr!("reports-dimension"), 36, CellAlign::Start),
        (tr!("reports-tier"), 22, CellAlign::Start),
        (tr!("reports-now"), 12, CellAlign::End),
        (&scores.previous_title, 14, CellAlign::End),
        (tr!("reports-target"), 12, CellAlign::End),
        (tr!("reports-answered"), 16, CellAlign::End),
    ]);
    let row = |row: &ScoreRow| {
        let it = brief.calculation.dimensions.iter().find(|it| it.id == row.id)?;
        let tier = it.tier.as_ref().filter(|_| facts.full_framework.has_tier_headline());
        let tier = tier.map_or(&row.tier, |it| &it.name).clone();
        let answered = if facts.review.rates_groups {
            String::new()
        } else {
            tr!("reports-n-of", n = it.answered, of = it.applicable)
        };
        let [now, before, target] = row.texts.clone();
        let now = if now.is_empty() { "–".to_owned() } else { now };
        Some(cells([row.title.clone(), tier, now, before, target, answered]))
    };
    let mut rows: Vec<Vec<DocumentCell>> = scores.rows.iter().filter_map(row).collect();
    for column in (0..header.len()).rev() {
        if rows.iter().all(|row| row.get(column).is_some_and(|it| it.text.is_empty())) {
            header.remove(column);
            for row in &mut rows {
                row.remove(column);
            }
        }
    }
    table("", header, rows)
}

/// Returns the chart of the trend, or a sentence in place of a single dot; `None` without any score.
fn trend_block(points: &[TrendPoint]) -> Option<Block> {
    let (scored, others): (Vec<&TrendPoint>, Vec<&TrendPoint>) =
        points.iter().partition(|it| it.share.is_some());
    if scored.len() < 2 {
        let review = &scored.first()?.review;
        let others: Vec<&str> = others.iter().map(|it| it.review.as_str()).collect();
        let text = tr!("reports-single-score", review = review, others = others.join(", "));
        return Some(Block::Text(text));
    }
    let point = |it: &TrendPoint| trend::TrendReview {
        title: it.review.clone(),
        share: it.share,
        value_label: match &it.tier {
            Some(tier) => format!("{} ({tier})", it.figure),
            None => it.figure.clone(),
        },
    };
    let points: Vec<trend::TrendReview> = points.iter().map(point).collect();
    Some(Block::Chart(trend::draw_trend(tr!("reports-over-reviews"), &points, CHART_WIDTH)))
}

/// Composes the section about changes since the previous review.
pub(super) fn compose_trend(facts: &ReportFacts) -> Vec<Block> {
    let Some(brief) = facts.brief.as_ref().filter(|it| it.trend.len() > 1) else {
        return Vec::new();
    };
    let mut out = Vec::new();
    out.extend((!brief.change.is_empty()).then(|| Block::Text(to_lines(&brief.change).join(" "))));
    out.extend((!brief.since.is_empty()).then(|| Block::List(to_lines(&brief.since))));
    out.extend(trend_block(&brief.trend));
    if !brief.moved.is_empty() {
        out.push(moved_table(brief));
        let has_others =
            brief.since.iter().any(|it| matches!(it, Statement::Cause { cause: Cause::Other, .. }));
        out.extend(has_others.then(|| Block::Aside(tr!("brief-moved-unlisted").to_owned())));
    }
    out
}

/// Lists the questions that moved, with their causes unless all are unknown.
fn moved_table(brief: &Brief) -> Block {
    let subject = (tr!("brief-subject"), 40, CellAlign::Start);
    let before = (brief.scores.previous_title.as_str(), 14, CellAlign::End);
    let now = (tr!("reports-now"), 10, CellAlign::End);
    let moved = brief.moved.iter().cloned();
    if brief.moved.iter().all(|it| it.causes == cause_label(Cause::Source)) {
        let rows = moved.map(|it| cells([it.subject, it.before, it.after]));
        return table("", columns(&[subject, before, now]), rows.collect());
    }
    let cause = (tr!("brief-cause"), 44, CellAlign::Start);
    let rows = moved.map(|it| cells([it.subject, it.causes, it.before, it.after]));
    table("", columns(&[subject, cause, before, now]), rows.collect())
}
