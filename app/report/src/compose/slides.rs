//! Slides for the management board: the brief, one message on each slide. A slide without content is left out.

use muster_model::scoring::Exact;
use muster_view::{
    review::brief::{Brief, BriefFinding, ScoreRow, ScoreTable, is_short_title, to_lines},
    text::{
        i18n::{self, tr},
        labels,
    },
};

use super::{
    ReportFacts, cells, columns, context, draft_notice, first_page_facts, subtitle, summary, title,
};
use crate::{
    document::{CellAlign, DocumentCell, Table},
    options::ReportSection,
    slides::{DimensionChart, Slide, SlideContent, SlideDeck},
    workbook::to_number,
};

/// Maximum number of findings on a slide.
const MAX_FINDINGS: usize = 3;
/// Maximum number of actions on a slide.
const MAX_ACTIONS: usize = 7;
/// Maximum number of dimensions in a chart.
const MAX_DIMENSIONS: usize = 12;

/// Composes the slides.
pub(crate) fn compose_slides(facts: &ReportFacts) -> SlideDeck {
    let draft = draft_notice(facts);
    let day = labels::format_day(facts.review.as_of);
    let subtitle = [
        subtitle(facts),
        format!("{} · {day}", facts.workspace),
        facts.review.prepared_by.clone(),
        labels::capitalize(&summary::describe_signatures(facts).unwrap_or_default()),
        facts.review.marking.clone(),
    ];
    let code = &facts.review.fingerprint;
    let footer = [
        facts.review.marking.clone(),
        draft.clone().unwrap_or_default(),
        if code.is_empty() {
            String::new()
        } else {
            labels::capitalize(&tr!("brief-fingerprint", code = code))
        },
    ];
    let footer: Vec<String> = footer.into_iter().filter(|it| !it.is_empty()).collect();
    let mut slides = if let Some(brief) = &facts.brief {
        let mut slides = vec![headline_slide(facts, brief)];
        slides.extend(score_slides(&brief.scores));
        let since = list_slide(tr!("brief-since"), to_lines(&brief.since));
        slides.extend(since.map(|it| Slide { notes: brief.roadmap.describe_closed(), ..it }));
        slides.extend(finding_slides(brief));
        slides.extend(barrier_slide(brief));
        slides.extend(roadmap_slides(brief));
        slides.extend(list_slide(tr!("brief-strengths"), to_lines(&brief.strengths)));
        if !brief.firmness.is_empty() || !brief.checks.is_empty() {
            slides.push(firmness_slide(facts, brief));
        }
        slides
    } else {
        let is_hidden = facts.review.hides_answers;
        let why = if is_hidden { tr!("reports-answers-hidden") } else { tr!("reports-no-result") };
        vec![point_slide(ReportSection::Summary.title(), vec![why.to_owned()])]
    };
    let source = source_line(facts);
    for slide in &mut slides {
        slide.notes.push(source.clone());
    }
    SlideDeck {
        title: title(facts),
        subtitle: subtitle.into_iter().chain(draft).filter(|it| !it.is_empty()).collect(),
        cover_notes: first_page_facts(facts, &facts.review.later_changes)
            .iter()
            .map(|(label, value)| format!("{label}: {value}"))
            .collect(),
        date: facts.review.as_of.to_string(),
        footer: footer.join(" · "),
        language: i18n::current_locale().code(),
        slides,
    }
}

/// Returns a slide with a few statements.
fn point_slide(title: &str, mut points: Vec<String>) -> Slide {
    points.retain(|it| !it.is_empty());
    let content = SlideContent::Points(points);
    Slide { title: title.to_owned(), lead: String::new(), content, notes: Vec::new() }
}

/// Returns the origin of the figures, for the notes of each slide.
fn source_line(facts: &ReportFacts) -> String {
    tr!(
        "reports-slide-source",
        review = &facts.review.title,
        framework = &facts.framework.title,
        version = &facts.framework.version,
        day = labels::format_day(facts.review.as_of)
    )
}

/// Returns a slide for each of `contents`. The first has `title` and `lead`; the others say that they continue it.
fn continued_slides(
    title: &str,
    lead: &str,
    contents: impl Iterator<Item = SlideContent>,
) -> Vec<Slide> {
    let slide = |(nth, content)| Slide {
        title: if nth == 0 {
            title.to_owned()
        } else {
            tr!("brief-slide-continued", title = title)
        },
        lead: if nth == 0 { lead.to_owned() } else { String::new() },
        content,
        notes: Vec::new(),
    };
    contents.enumerate().map(slide).collect()
}

fn table_content(header: &[(&str, u8, CellAlign)], rows: Vec<Vec<DocumentCell>>) -> SlideContent {
    SlideContent::Table(Table { caption: String::new(), columns: columns(header), rows })
}

/// States the result, with the summary. The notes have the reasons for the tier.
fn headline_slide(facts: &ReportFacts, brief: &Brief) -> Slide {
    let outdated = brief.summary.is_outdated.then(|| tr!("brief-summary-outdated").to_owned());
    let sealed = facts.results_page.sealed_notice.as_ref().map(|it| format!("{}.", it.headline));
    let first = brief.open_findings().take(MAX_FINDINGS).map(|it| it.title.as_str());
    let first: Vec<&str> = first.filter(|it| is_short_title(it)).collect();
    let first =
        (!first.is_empty()).then(|| tr!("brief-slide-first-findings", names = first.join("; ")));
    let figures = brief.featured.iter().filter(|it| !it.figure.is_empty());
    let figures = figures.map(|it| format!("{}: {}.", it.title, it.figure));
    let points = [brief.lead(), brief.summary.text.clone()].into_iter();
    let points = points.chain(outdated).chain(sealed).chain(first).chain(figures);
    Slide {
        notes: brief.reasons.clone(),
        ..point_slide(&brief.headline.to_string(), points.collect())
    }
}

/// Shows the dimensions now, last time and at their targets, as far as there are values.
fn score_slides(scores: &ScoreTable) -> Vec<Slide> {
    let names = [
        labels::capitalize(tr!("brief-now")),
        scores.previous_title.clone(),
        tr!("reports-target").to_owned(),
    ];
    let has_values = |series: &usize| {
        scores.rows.iter().any(|it| it.texts.get(*series).is_some_and(|it| !it.is_empty()))
    };
    // The bars of a dimension are in the order of time.
    let series: Vec<usize> = [1, 0, 2].into_iter().filter(has_values).collect();
    let number = |score: Option<&Exact>| score.and_then(to_number);
    let slides = scores.rows.len().div_ceil(MAX_DIMENSIONS).max(1);
    let parts = scores.rows.chunks(scores.rows.len().div_ceil(slides).max(1));
    let charts = parts.filter(|_| has_values(&0)).map(|rows| {
        if scores.range.is_none() {
            return score_table(rows);
        }
        let labels = rows.iter().map(|it| format!("{}: {}", it.title, it.label()));
        let rows = rows.iter().map(|row| {
            let title = if row.tier.is_empty() {
                row.title.clone()
            } else {
                format!("{} ({})", row.title, row.tier)
            };
            (title, series.iter().map(|it| number(row.shown.get(*it)?.as_ref())).collect())
        });
        SlideContent::Chart(DimensionChart {
            description: labels.collect::<Vec<_>>().join("; "),
            heading: tr!("reports-dimension").to_owned(),
            series: series.iter().filter_map(|it| names.get(*it).cloned()).collect(),
            current: series.iter().position(|it| *it == 0).unwrap_or(0),
            rows: rows.collect(),
            range: scores
                .range
                .as_ref()
                .and_then(|(low, high)| to_number(low).zip(to_number(high))),
        })
    });
    let title =
        scores.extremes().map_or_else(|| tr!("brief-slide-scores").to_owned(), |it| it.to_string());
    continued_slides(title.trim_end_matches('.'), &scores.describe_bands(), charts)
}

/// Lists scores on different scales, which bars on one axis would misrepresent.
fn score_table(rows: &[ScoreRow]) -> SlideContent {
    let now = labels::capitalize(tr!("brief-now"));
    let header = [(tr!("reports-dimension"), 55, CellAlign::Start), (&now, 45, CellAlign::Start)];
    table_content(&header, rows.iter().map(|it| cells([it.title.clone(), it.label()])).collect())
}

fn finding_slides(brief: &Brief) -> Vec<Slide> {
    let findings: Vec<&BriefFinding> = summary::unresolved_findings(brief).collect();
    let next_step =
        |it: &BriefFinding| if it.state.is_open() { it.next_step.clone() } else { String::new() };
    let mut header = vec![
        (tr!("brief-severity"), 12, CellAlign::Start),
        (tr!("brief-finding"), 46, CellAlign::Start),
        (tr!("brief-next-step"), 46, CellAlign::Start),
    ];
    if findings.iter().all(|it| next_step(it).is_empty()) {
        header.pop();
    }
    let row = |it: &BriefFinding| {
        let statement = format!("{}\n{}", it.heading(), it.statement()).trim_end().to_owned();
        let mut row = cells([labels::severity(it.severity).to_owned(), statement, next_step(it)]);
        row.truncate(header.len());
        row
    };
    let tables = findings
        .chunks(MAX_FINDINGS)
        .map(|it| table_content(&header, it.iter().copied().map(row).collect()));
    let title = match brief.open_findings().next() {
        Some(first) if is_short_title(&first.title) => {
            tr!("brief-slide-findings", title = &first.title)
        }
        Some(_) | None => tr!("brief-findings").to_owned(),
    };
    let mut slides = continued_slides(&title, "", tables);
    for slide in slides.iter_mut().skip(1) {
        tr!("brief-slide-further-findings").clone_into(&mut slide.title);
    }
    slides
}

fn barrier_slide(brief: &Brief) -> Option<Slide> {
    let title = tr!("brief-slide-barriers", n = brief.barriers.len());
    let content = SlideContent::Table(context::barrier_table(&brief.barriers));
    (!brief.barriers.is_empty()).then(|| Slide { content, ..point_slide(&title, Vec::new()) })
}

fn roadmap_slides(brief: &Brief) -> Vec<Slide> {
    let periods = brief.roadmap.periods.iter();
    let rows: Vec<Vec<DocumentCell>> = periods
        .flat_map(|it| it.actions.iter().map(|action| cells([it.title.clone(), action.clone()])))
        .collect();
    let header =
        [(tr!("reports-due"), 18, CellAlign::Start), (tr!("reports-action"), 82, CellAlign::Start)];
    let tables = rows.chunks(MAX_ACTIONS).map(|it| table_content(&header, it.to_vec()));
    let lead = to_lines(&brief.roadmap.status).join(" ");
    continued_slides(&tr!("brief-slide-roadmap", n = rows.len()), &lead, tables)
}

/// Returns a slide with `points`; `None` if there are none.
fn list_slide(title: &str, points: Vec<String>) -> Option<Slide> {
    (!points.is_empty()).then(|| point_slide(title, points))
}

fn firmness_slide(facts: &ReportFacts, brief: &Brief) -> Slide {
    let mut points = to_lines(&brief.firmness);
    points.extend(summary::describe_basis(facts).map(|it| format!("{it}.")));
    point_slide(tr!("brief-firmness"), points)
}
