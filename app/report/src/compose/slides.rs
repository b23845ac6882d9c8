//! The slides for the management board: title, scores, change, findings, plan and decision. A slide
//! without content is left out, and a full one continues on another.

mod plan;

use muster_core::{
    brief::{Brief, Topic, page::PageParagraph, to_lines},
    text::{
        i18n::{self, tr},
        labels,
    },
};
use muster_model::content::finding::FindingState;

use super::{
    ReportFacts, join_filled,
    page::{describe_signatures, explain_missing_result},
    review_facts, status_notice, subtitle, title,
};
use crate::{
    options::ReportOptions,
    page::{PrintedRow, print_essentials, print_total},
    slides::{
        charts::holds_summary,
        deck::{DecisionSlide, ScoreSlide, Slide, SlideContent, SlideDeck},
        rows::split_rows,
    },
};

/// Maximum number of dimensions in the chart.
const MAX_DIMENSIONS: usize = 20;

/// Composes the slides.
pub(crate) fn compose_slides(facts: &ReportFacts, options: &ReportOptions) -> SlideDeck {
    let review = &facts.review;
    let notice = status_notice(facts).unwrap_or_default();
    let byline = [
        describe_signatures(facts),
        join_filled(
            &[
                &facts.name_version().unwrap_or_else(|| {
                    tr!("slides-as-of", day = labels::format_day(facts.plan.day))
                }),
                &review.marking,
            ],
            " · ",
        ),
        join_filled(&[&notice, &facts.brief.as_ref().map_or_default(Brief::recalculation)], " · "),
    ];
    let code = (!review.fingerprint.is_empty())
        .then(|| tr!("brief-fingerprint", code = &review.fingerprint));
    let mut slides = Vec::new();
    if let Some(brief) = &facts.brief {
        slides.extend(score_slides(facts, brief));
        slides.extend(change_slides(brief));
        slides.extend(finding_slides(brief));
        slides.extend(plan::plan_slides(&facts.plan));
        slides.extend(decision_slide(facts, brief));
    } else {
        slides.push(slide_without_result(facts));
    }
    for slide in &mut slides {
        slide.notes.push(source_line(facts));
    }
    let overall = facts.brief.as_ref().map(|it| &it.overall);
    SlideDeck {
        organisation: facts.workspace.clone(),
        title: title(facts),
        subtitle: subtitle(facts),
        byline: byline.into_iter().filter(|it| !it.is_empty()).collect(),
        logo: options.logo.clone(),
        tiers: overall.iter().flat_map(|it| &it.tiers).map(|(name, _)| name.clone()).collect(),
        rank: overall.and_then(|it| it.rank),
        cover_notes: review_facts(facts, &review.later_changes)
            .iter()
            .map(|(label, value)| format!("{label}: {value}"))
            .collect(),
        date: review.as_of.to_string(),
        footer: join_filled(
            &[
                &notice,
                &facts.name_update().unwrap_or_default(),
                &review.marking,
                &facts.workspace,
                &code.unwrap_or_default(),
            ],
            " · ",
        ),
        language: i18n::current_locale().code(),
        slides,
    }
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

fn slide_without_result(facts: &ReportFacts) -> Slide {
    let summary = explain_missing_result(facts).to_owned();
    Slide {
        topic: "",
        title: tr!("slides-scores").to_owned(),
        content: SlideContent::Scores(Box::new(ScoreSlide { summary, ..ScoreSlide::default() })),
        footnote: String::new(),
        notes: Vec::new(),
    }
}

/// States the result. A long summary follows on its own slide, and the notes have the reasons for
/// the tier.
fn score_slides(facts: &ReportFacts, brief: &Brief) -> Vec<Slide> {
    let page = &brief.page;
    let sealed = facts.seal_notice.as_ref().map_or_default(|it| format!("{}.", it.headline));
    let grounds =
        brief.say(&[Topic::Silence, Topic::Judgements, Topic::Uncompared, Topic::Reservation]);
    let mut chart = brief.chart();
    let mut notes = [
        vec![brief.lead(), brief.say(&Topic::FOOTNOTE)],
        to_lines(&brief.strengths),
        brief.lines(&[Topic::Doubt]),
    ]
    .concat();
    notes.push(brief.explanation.checklist_heading.clone());
    notes.extend(brief.explanation.checklist.iter().map(ToString::to_string));
    notes.extend(chart.rows.iter().map(|it| it.description.clone()));
    let figures = brief.featured.iter().filter(|it| !it.figure.is_empty());
    notes.extend(figures.map(|it| format!("{}: {}.", it.title, it.figure)));
    let of = chart.rows.len();
    let cut =
        (of > MAX_DIMENSIONS).then(|| tr!("slides-some-dimensions", n = MAX_DIMENSIONS, of = of));
    chart.rows.drain(..of.saturating_sub(MAX_DIMENSIONS));
    let mut summary = join_filled(&[&brief.dated_summary(), &brief.explain_tier()], " ");
    let mut rows = Vec::new();
    if !holds_summary(&summary) {
        summary = brief.explain_tier();
        let to_row = |it: &str| PrintedRow { text: it.to_owned(), ..PrintedRow::default() };
        rows.extend(brief.dated_summary().lines().filter(|it| !it.trim().is_empty()).map(to_row));
    }
    let scores = Slide {
        topic: tr!("slides-scores"),
        title: page.headline.clone(),
        content: SlideContent::Scores(Box::new(ScoreSlide {
            summary,
            chart,
            score: page.standing.score.clone(),
            change: page.standing.change.clone(),
            essentials: print_essentials(&page.essentials),
        })),
        footnote: join_filled(&[&sealed, &grounds, &cut.unwrap_or_default()], " "),
        notes,
    };
    let summary =
        row_slides(tr!("slides-scores"), tr!("report-section-summary"), &rows, Vec::new());
    [scores].into_iter().chain(summary).collect()
}

/// Shows what is rated lower or better, and what was fixed, done or measured. The notes have the
/// causes of the change.
fn change_slides(brief: &Brief) -> Vec<Slide> {
    let page = &brief.page;
    let lists = [&page.worse, &page.better, &page.fixed, &brief.measured()];
    if lists.iter().all(|it| it.entries.is_empty()) {
        return Vec::new();
    }
    let rows =
        [brief.changes(), brief.achievements()].into_iter().flatten().map(|it| paragraph_row(&it));
    let notes = brief.lines(&[Topic::Change, Topic::Cause]);
    row_slides(tr!("slides-change"), tr!("brief-since"), &rows.collect::<Vec<_>>(), notes)
}

/// Shows the rows of the board summary, and the paragraphs below them.
fn finding_slides(brief: &Brief) -> Vec<Slide> {
    let page = &brief.page;
    let rest = [brief.rest(), brief.revisions()].into_iter().flatten().map(|it| paragraph_row(&it));
    let rows: Vec<_> = brief.rows().iter().map(PrintedRow::new).chain(rest).collect();
    let unfixed = brief.findings().filter(|it| it.state != FindingState::Fixed);
    let notes = unfixed.flat_map(|it| [vec![it.heading(), it.statement()], it.details()].concat());
    let title = if page.status.is_empty() { tr!("brief-field-planned") } else { &page.status };
    let mut slides = row_slides(tr!("brief-findings"), title, &rows, notes.collect());
    for slide in slides.iter_mut().skip(1) {
        tr!("board-also-open").clone_into(&mut slide.title);
    }
    // Without a fix, no other slide need say that nothing was fixed.
    if let Some(last) = slides.last_mut().filter(|_| page.fixed.entries.is_empty()) {
        last.footnote.clone_from(&page.fixed.heading);
    }
    slides
}

fn paragraph_row(it: &PageParagraph) -> PrintedRow {
    let label = it.lead.trim_end_matches([':', '.']).to_owned();
    PrintedRow { label, text: it.entries.join("\n"), ..PrintedRow::default() }
}

/// Returns as many slides as `rows` need. The first has the `notes`.
fn row_slides(
    topic: &'static str,
    title: &str,
    rows: &[PrintedRow],
    mut notes: Vec<String>,
) -> Vec<Slide> {
    let compose = |(nth, rows)| Slide {
        topic,
        title: if nth == 0 { title.to_owned() } else { tr!("slides-continued", title = title) },
        content: SlideContent::Rows(rows),
        footnote: String::new(),
        notes: std::mem::take(&mut notes),
    };
    split_rows(rows).into_iter().enumerate().map(compose).collect()
}

fn decision_slide(facts: &ReportFacts, brief: &Brief) -> Option<Slide> {
    let page = &brief.page;
    if brief.decision().is_empty() {
        return None;
    }
    let (bands, share) = brief.overall.scale().unzip();
    let clauses = brief.say(&[Topic::Clauses]);
    let lines = [page.headline.clone(), clauses, page.status.clone(), print_total(brief)];
    Some(Slide {
        topic: tr!("slides-conclusion"),
        title: tr!("brief-request").to_owned(),
        content: SlideContent::Decision(DecisionSlide {
            request: brief.decision().to_owned(),
            bands: bands.unwrap_or_default(),
            score: share.map(|it| (it, page.standing.score.clone())),
            facts: lines.into_iter().filter(|it| !it.is_empty()).collect(),
        }),
        footnote: describe_signatures(facts),
        notes: Vec::new(),
    })
}
