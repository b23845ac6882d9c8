//! A chapter for each dimension: its score, the facilitator's paragraph, barriers, and the reason
//! for each rating.

mod subjects;

use muster_base::ids::NodeId;
use muster_core::{
    brief::{Brief, DimensionRatings, PublishedFigures, ScoreRow, ScoreTable},
    charts::{
        ChartScene,
        scores::{draw_rows, draw_scores},
    },
    text::{
        i18n::tr,
        labels::{self, join_filled},
    },
};
use muster_scoring::framework::Node;

use super::{CHART_WIDTH, ReportFacts, columns, compact_table};
use crate::{
    document::{Block, CellAlign, DocumentCell, DocumentSection, LineStyle},
    facts::{CountedValue, ValueState},
};

/// Width of the chart beside a heading, in pixels.
const GAUGE_WIDTH: f32 = 340.0;
/// Maximum number of published figures.
const MAX_FIGURES: usize = 6;

pub(super) fn compose_chapters(facts: &ReportFacts) -> Vec<DocumentSection> {
    let Some(brief) = &facts.brief else { return Vec::new() };
    let is_question =
        |it: &&DimensionRatings| facts.full_framework.node(&it.id).is_some_and(Node::is_question);
    let (single, dimensions): (Vec<_>, Vec<_>) = facts.dimensions.iter().partition(is_question);
    let mut chapters: Vec<_> =
        dimensions.into_iter().map(|it| compose_chapter(facts, brief, it)).collect();
    // In a flat list of questions, each is a dimension. They share one chapter.
    let paragraphs = single.iter().filter_map(|it| brief.paragraphs.get(&it.id));
    let mut blocks: Vec<_> = paragraphs.cloned().map(Block::Text).collect();
    blocks.extend(subjects::compose_subjects(facts, brief, &single));
    let heading = tr!("report-section-ratings").to_owned();
    chapters.push(DocumentSection { heading, gauge: None, blocks });
    chapters
}

fn compose_chapter(
    facts: &ReportFacts,
    brief: &Brief,
    dimension: &DimensionRatings,
) -> DocumentSection {
    let row = brief.scores.rows.iter().find(|it| it.id == dimension.id);
    let score = row.map_or_default(|it| describe_score(facts, brief, it));
    let contains = |question: &NodeId| is_part_of(facts, question, &dimension.id);
    // Where the result is a level for each dimension, one missing practice keeps that level down.
    let has_own_level = row.is_some_and(|it| !it.tier.is_empty());
    let held_back = name_steps(brief, contains).filter(|_| has_own_level).unwrap_or_default();
    let lead = join_filled(&[&score, &subjects::count_subjects(facts, dimension), &held_back], " ");
    let mut blocks = Vec::from_iter(brief.paragraphs.get(&dimension.id).cloned().map(Block::Text));
    blocks.extend((!lead.is_empty()).then_some(Block::Text(lead)));
    for featured in brief.featured.iter().filter(|it| contains(&it.question)) {
        if !featured.figure.is_empty() {
            blocks.push(Block::Text(format!("{}: {}.", featured.title, featured.figure)));
        }
        if !featured.quotations.is_empty() {
            let lead = format!("{}. {}", featured.title, tr!("brief-quotes-are-ours"));
            blocks.extend([Block::Text(lead), Block::List(featured.quotations.clone())]);
        }
    }
    for barrier in brief.barriers.iter().filter(|it| it.question.as_ref().is_some_and(contains)) {
        let lead = tr!("reports-barrier", title = &barrier.title);
        blocks.push(Block::Callout([lead, barrier.remedy.clone()]));
    }
    let groups = brief
        .details
        .iter()
        .find(|it| it.rows.iter().any(|row| contains(&row.id) && !row.texts[0].is_empty()));
    blocks.extend(groups.map(|it| Block::Chart(draw_scores(&it.chart(), CHART_WIDTH))));
    blocks.extend(subjects::compose_subjects(facts, brief, &[dimension]));
    let gauge = row.and_then(|it| draw_gauge(&brief.scores, it));
    let heading = row.map_or(&dimension.title, |it| &it.title).clone();
    DocumentSection { heading, gauge, blocks }
}

/// Names the subjects that the next tier needs, among those that `is_wanted` selects; `None` if
/// there are none.
fn name_steps(brief: &Brief, is_wanted: impl Fn(&NodeId) -> bool) -> Option<String> {
    let tier = brief.explanation.next_tier.as_ref()?;
    let steps = brief.explanation.steps.iter().filter(|it| is_wanted(&it.question));
    let titles: Vec<&str> = steps.map(|it| it.title.as_str()).collect();
    (!titles.is_empty()).then(|| tr!("reports-held-back", tier = tier, names = titles.join("; ")))
}

fn is_part_of(facts: &ReportFacts, node: &NodeId, dimension: &NodeId) -> bool {
    facts.full_framework.dimension_of(node).is_some_and(|(_, it)| it.id == *dimension)
}

/// States the score with its tier, the earlier score and the target. The earlier one has no
/// direction, because it may not compare like with like.
fn describe_score(facts: &ReportFacts, brief: &Brief, row: &ScoreRow) -> String {
    let [now, before, target] = &row.texts;
    if now.is_empty() {
        return tr!("reports-no-score").to_owned();
    }
    let outcome = brief.calculation.dimensions.iter().find(|it| it.id == row.id);
    let tier = outcome.and_then(|it| it.tier.as_ref());
    // Beside a headline that states the score, a tier is only a status of the assessment.
    let tier =
        tier.filter(|_| facts.full_framework.has_tier_headline() && !brief.overall.is_in_headline);
    let score = match tier.map_or(&row.tier, |it| &it.name).as_str() {
        "" => now.clone(),
        tier => format!("{now} ({tier})"),
    };
    let mut sentences = vec![tr!("reports-scores", score = score)];
    let review = &brief.scores.previous_title;
    if row.is_rise_borrowed {
        sentences.push(tr!("reports-not-compared", review = review));
    } else if !before.is_empty() {
        sentences.push(tr!("reports-scored-before", review = review, score = before));
    }
    sentences.extend((!target.is_empty()).then(|| tr!("reports-target-is", score = target)));
    sentences.join(" ")
}

/// Draws the row of one dimension, as the summary has it; `None` if it has no score.
fn draw_gauge(scores: &ScoreTable, row: &ScoreRow) -> Option<ChartScene> {
    let mut chart = ScoreTable { rows: vec![row.clone()], ..scores.clone() }.chart();
    let drawn = chart.rows.first_mut().filter(|it| it.now.is_some())?;
    // The heading beside it is its title.
    drawn.title.clear();
    Some(draw_rows(&chart, GAUGE_WIDTH, 0.0).0)
}

/// Composes the table of published figures: for the dimensions, for the featured questions that
/// have a figure of the organisation's own, and for the worst gaps.
pub(super) fn compose_figures(facts: &ReportFacts) -> Vec<Block> {
    let Some(brief) = &facts.brief else { return Vec::new() };
    let row = |title: &str, all: &[PublishedFigures]| {
        let published = all.first()?;
        let figure = DocumentCell::new(published.figures.first()?);
        Some(vec![DocumentCell::new(title), figure.with(LineStyle::Muted, &published.source)])
    };
    let featured = brief.featured.iter().filter(|it| !it.figure.is_empty()).map(|it| &it.question);
    let of_question = |id: &NodeId| {
        let mut subjects = facts.dimensions.iter().flat_map(|it| &it.questions);
        let title = facts.full_framework.short_title(facts.full_framework.node(id)?);
        row(title, &subjects.find(|it| it.question == *id)?.figures)
    };
    let questions = featured.chain(facts.plan.shortfalls.iter().map(|it| &it.question));
    let dimensions = facts.dimensions.iter().filter_map(|it| row(&it.title, &it.figures));
    let rows = dimensions.chain(questions.filter_map(of_question)).take(MAX_FIGURES).collect();
    let header = columns(&[
        (tr!("reports-question"), 25, CellAlign::Start),
        (tr!("brief-peers"), 75, CellAlign::Start),
    ]);
    Vec::from_iter(compact_table(header, rows))
}

/// Names the level that a question has reached, or the reason why it has none.
pub(crate) fn describe_level(value: &CountedValue) -> String {
    match value.state {
        ValueState::NotApplicable if value.label.is_empty() => {
            labels::capitalize(tr!("reports-na"))
        }
        ValueState::Value | ValueState::NotApplicable => value.label.clone(),
        ValueState::Blank | ValueState::NotScored => labels::capitalize(tr!("reports-no-answer")),
    }
}
