//! Six slides for the management board: title, scores, change, findings, plan and decision. A slide
//! without content is left out.

mod plan;

use muster_core::{
    brief::{Brief, to_lines},
    result::page::{BoardSummary, OpenItem},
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
    page::{PrintedList, RestRoom, explain_asterisk, one_line, print_essentials, print_rest},
    slides::deck::{DecisionSlide, FindingCard, ScoreSlide, Slide, SlideContent, SlideDeck},
};

/// Maximum number of findings on their slide.
const MAX_FINDINGS: usize = 3;
/// Maximum number of dimensions in the chart.
const MAX_DIMENSIONS: usize = 20;

/// Maximum number of lines in a list, and of characters in a line.
const MAX_LINES: usize = 5;
const MAX_LINE: usize = 200;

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
        join_filled(&[&notice, facts.brief.as_ref().map_or("", |it| &it.recalculation)], " · "),
    ];
    let code = (!review.fingerprint.is_empty())
        .then(|| tr!("brief-fingerprint", code = &review.fingerprint));
    let mut slides = Vec::new();
    if let Some((brief, page)) = facts.brief.as_ref().zip(facts.page.as_ref()) {
        slides.push(score_slide(facts, brief, page));
        slides.extend(change_slide(brief, page));
        let plan = plan::plan_slide(&facts.plan);
        // Without a plan, its slide goes to further findings.
        let room = if plan.is_some() { MAX_FINDINGS } else { 2 * MAX_FINDINGS };
        slides.extend(finding_slides(brief, page, room));
        slides.extend(revision_slide(page));
        slides.extend(plan);
        slides.extend(decision_slide(facts, brief, page));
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

/// States the result. The notes have the reasons for the tier.
fn score_slide(facts: &ReportFacts, brief: &Brief, page: &BoardSummary) -> Slide {
    let sealed = facts.seal_notice.as_ref().map(|it| format!("{}.", it.headline));
    let mut chart = page.chart();
    let mut notes = [
        vec![brief.lead(), page.footnote.clone()],
        to_lines(&brief.strengths),
        to_lines(&brief.firmness),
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
    let essentials = print_essentials(&page.essentials, MAX_LINES);
    let asterisk = explain_asterisk([&essentials]);
    Slide {
        topic: tr!("slides-scores"),
        title: page.headline.clone(),
        content: SlideContent::Scores(Box::new(ScoreSlide {
            summary: join_filled(&[&page.date_summary(&page.summary), &page.explain_tier()], " "),
            chart,
            score: page.standing.score.clone(),
            change: page.standing.change.clone(),
            essentials,
        })),
        footnote: join_filled(
            &[
                &sealed.unwrap_or_default(),
                &page.grounds,
                &page.uncompared,
                &asterisk,
                &cut.unwrap_or_default(),
            ],
            " ",
        ),
        notes,
    }
}

/// Shows what got worse, what was fixed and what was measured. The notes have the causes of the
/// change.
fn change_slide(brief: &Brief, page: &BoardSummary) -> Option<Slide> {
    let lists =
        [&page.worse, &page.fixed, &page.measured].into_iter().filter(|it| !it.entries.is_empty());
    let mut lists: Vec<_> = lists.map(|it| PrintedList::new(it, MAX_LINES, MAX_LINE)).collect();
    let first = lists.first_mut()?;
    // The fixes make the title only if nothing got worse.
    let title = if page.fixed.entries.is_empty() || !page.worse.entries.is_empty() {
        tr!("brief-since").to_owned()
    } else {
        std::mem::replace(&mut first.heading, tr!("board-fixed").to_owned())
    };
    Some(Slide {
        topic: tr!("slides-change"),
        title,
        footnote: explain_asterisk(&lists),
        content: SlideContent::Lists(lists),
        notes: to_lines(brief.change.iter().chain(&brief.since)),
    })
}

/// Shows the findings that were withdrawn or lowered since the last signature.
fn revision_slide(page: &BoardSummary) -> Option<Slide> {
    let lists = [&page.withdrawn, &page.lowered].into_iter().filter(|it| !it.entries.is_empty());
    let lists: Vec<_> = lists.map(|it| PrintedList::new(it, MAX_LINES, MAX_LINE)).collect();
    lists.first()?;
    Some(Slide {
        topic: tr!("brief-findings"),
        title: tr!("slides-revisions").to_owned(),
        footnote: String::new(),
        content: SlideContent::Lists(lists),
        notes: page.revisions().iter().map(|it| it.join(" ")).collect(),
    })
}

/// Shows up to `room` findings that aren't fixed, or else the steps towards the next tier.
fn finding_slides(brief: &Brief, page: &BoardSummary, room: usize) -> Vec<Slide> {
    let new_slide = |content| Slide {
        topic: tr!("brief-findings"),
        title: page.status.clone(),
        content,
        footnote: String::new(),
        notes: Vec::new(),
    };
    let open: Vec<&OpenItem> = page.open.iter().filter(|it| it.finding.is_some()).collect();
    // At the top tier there are no steps, but a later check may have found a gap.
    let has_advice = !page.steps.entries.is_empty() || page.gaps.count > 0;
    if open.is_empty() && has_advice && !page.status.is_empty() {
        let steps = PrintedList::new(&page.steps, MAX_LINES, MAX_LINE);
        let steps = PrintedList { more: page.gaps.describe(), ..steps };
        return vec![new_slide(SlideContent::Lists(vec![steps]))];
    }
    let notes = |items: &[&OpenItem]| -> Vec<String> {
        let findings = brief
            .findings
            .iter()
            .filter(|it| items.iter().any(|item| item.finding.as_ref() == Some(&it.id)));
        findings
            .flat_map(|it| [vec![it.heading(), it.statement()], it.details()].concat())
            .collect()
    };
    let (listed, rest) = open.split_at(open.len().min(room));
    let mut slides = Vec::new();
    let mut chunks = listed.chunks(MAX_FINDINGS).peekable();
    while let Some(items) = chunks.next() {
        let cards: Vec<_> = items.iter().filter_map(|it| finding_card(it)).collect();
        let is_last = chunks.peek().is_none();
        let below = if is_last { print_rest(page, rest, RestRoom::SLIDE) } else { Vec::new() };
        let content = SlideContent::Findings(cards, below.iter().map(|it| it.join(" ")).collect());
        let mut slide = Slide { notes: notes(items), ..new_slide(content) };
        if !slides.is_empty() {
            tr!("slides-further-findings").clone_into(&mut slide.title);
        }
        slides.push(slide);
    }
    if let Some(last) = slides.last_mut() {
        // Without a fix, no other slide says that nothing was fixed.
        if page.fixed.entries.is_empty() {
            last.footnote.clone_from(&page.fixed.heading);
        }
        last.notes.extend(notes(rest));
    }
    slides
}

fn finding_card(item: &OpenItem) -> Option<FindingCard> {
    let sequel = if item.state == Some(FindingState::Accepted) {
        (tr!("board-accepted"), item.action.clone())
    } else {
        let promise =
            join_filled(&[&item.owner, &join_filled(&[&item.due, item.warning()], ", ")], " · ");
        (tr!("reports-action"), join_filled(&[&item.action_with_count(), &promise], "\n"))
    };
    Some(FindingCard {
        severity: item.severity?,
        title: one_line(&item.title, MAX_LINE),
        text: item.detail.clone(),
        sequel,
    })
}

fn decision_slide(facts: &ReportFacts, brief: &Brief, page: &BoardSummary) -> Option<Slide> {
    if page.decision.is_empty() {
        return None;
    }
    let total =
        if page.total.is_empty() { String::new() } else { tr!("plan-total", sum = &page.total) };
    let (bands, share) = brief.overall.scale().unzip();
    Some(Slide {
        topic: tr!("slides-conclusion"),
        title: tr!("brief-request").to_owned(),
        content: SlideContent::Decision(DecisionSlide {
            request: page.decision.clone(),
            bands: bands.unwrap_or_default(),
            score: share.map(|it| (it, page.standing.score.clone())),
            facts: [&page.headline, &page.status, &total]
                .into_iter()
                .filter(|it| !it.is_empty())
                .cloned()
                .collect(),
        }),
        footnote: describe_signatures(facts),
        notes: Vec::new(),
    })
}
