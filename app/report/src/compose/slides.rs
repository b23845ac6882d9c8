//! Six slides for the management board: title, scores, change, findings, plan and decision. A slide without content is
//! left out.

mod change;
mod plan;

use muster_view::{
    review::{
        brief::{Brief, BriefFinding, Statement, Strength, to_lines},
        update::PlanStatement,
    },
    text::{
        i18n::{self, tr},
        labels,
    },
};

use super::{ReportFacts, draft_notice, first_page_facts, join_filled, subtitle, summary, title};
use crate::{
    document::TextColumn,
    options::{ReportOptions, ReportSection},
    slides::deck::{DecisionSlide, FindingCard, ScoreSlide, Slide, SlideContent, SlideDeck},
};

/// Maximum number of findings on their slide.
const MAX_FINDINGS: usize = 3;
/// Maximum number of dimensions in the chart.
const MAX_DIMENSIONS: usize = 20;

/// Composes the slides.
pub(crate) fn compose_slides(facts: &ReportFacts, options: &ReportOptions) -> SlideDeck {
    let (review, draft) = (&facts.review, draft_notice(facts).unwrap_or_default());
    let byline = [
        review.prepared_by.clone(),
        join_filled(&[&labels::format_day_in_words(review.as_of), &review.marking], " · "),
        labels::capitalize(&summary::describe_signatures(facts).unwrap_or_default()),
        draft.clone(),
    ];
    let code = (!review.fingerprint.is_empty())
        .then(|| tr!("brief-fingerprint", code = &review.fingerprint));
    let mut slides = Vec::new();
    if let Some(brief) = &facts.brief {
        slides.push(score_slide(facts, brief));
        slides.extend(change::change_slide(brief));
        slides.extend(finding_slide(brief));
        slides.extend(plan::plan_slide(&facts.plan, brief));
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
        tiers: overall.iter().flat_map(|it| &it.tiers).map(|it| it.0.clone()).collect(),
        rank: overall.and_then(|it| it.rank),
        cover_notes: first_page_facts(facts, &review.later_changes)
            .iter()
            .map(|(label, value)| format!("{label}: {value}"))
            .collect(),
        date: review.as_of.to_string(),
        footer: join_filled(
            &[&draft, &review.marking, &facts.workspace, &code.unwrap_or_default()],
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
    let why = if facts.review.hides_answers {
        tr!("reports-answers-hidden")
    } else {
        tr!("reports-no-result")
    };
    let remarks = vec![TextColumn { heading: String::new(), lines: vec![why.to_owned()] }];
    Slide {
        topic: "",
        title: tr!("slides-scores").to_owned(),
        content: SlideContent::Scores(ScoreSlide { remarks, ..ScoreSlide::default() }),
        footnote: String::new(),
        notes: Vec::new(),
    }
}

/// States the result with all that qualifies it. The notes have the reasons for the tier.
fn score_slide(facts: &ReportFacts, brief: &Brief) -> Slide {
    let sealed = facts.results_page.sealed_notice.as_ref().map(|it| format!("{}.", it.headline));
    let change = brief.change.first().filter(|it| !matches!(it, Statement::Score(_)));
    // The footnote has the counts of the questions.
    let coverage = brief.coverage.iter().filter(|it| !matches!(it, Statement::Coverage(_)));
    let lead = sealed
        .into_iter()
        .chain(to_lines(change.into_iter().chain(coverage)))
        .chain(facts.caveats.iter().cloned())
        .chain([brief.note.clone()]);
    let outdated = brief.summary.is_outdated.then(|| tr!("brief-summary-outdated").to_owned());
    let column = |heading: &str, lines: Vec<String>| {
        lines
            .iter()
            .any(|it| !it.is_empty())
            .then(|| TextColumn { heading: heading.to_owned(), lines })
    };
    let (mut remarks, mut extras) = (Vec::from_iter(column("", lead.collect())), Vec::new());
    // Otherwise the doubts stand beside the decision.
    if brief.request.is_empty() {
        remarks.extend(column(tr!("brief-firmness"), to_lines(&brief.firmness)));
    }
    extras.extend(column(
        tr!("brief-strengths"),
        brief.strengths.iter().map(Strength::short_text).collect(),
    ));
    let summary = outdated.into_iter().chain([brief.summary.text.clone()]).collect();
    let place = if brief.summary.is_suggested { &mut extras } else { &mut remarks };
    place.extend(column(ReportSection::Summary.title(), summary));
    let mut chart = brief.scores.chart();
    let mut notes =
        [vec![brief.lead(), brief.summary.text.clone()], to_lines(&brief.strengths)].concat();
    notes.extend(brief.reasons.iter().chain(chart.rows.iter().map(|it| &it.description)).cloned());
    let figures = brief.featured.iter().filter(|it| !it.figure.is_empty());
    notes.extend(figures.map(|it| format!("{}: {}.", it.title, it.figure)));
    let of = chart.rows.len();
    let cut =
        (of > MAX_DIMENSIONS).then(|| tr!("slides-some-dimensions", n = MAX_DIMENSIONS, of = of));
    chart.rows.truncate(MAX_DIMENSIONS);
    let [basis, cut] = [summary::describe_basis(facts), cut].map(Option::unwrap_or_default);
    Slide {
        topic: tr!("slides-scores"),
        title: brief.headline.to_string(),
        content: SlideContent::Scores(ScoreSlide {
            chart,
            score: brief.overall.text.clone(),
            remarks,
            extras,
        }),
        footnote: join_filled(&[&basis, &cut], " · "),
        notes,
    }
}

/// Names the earlier findings that were resolved without a check.
fn resolved_without_check(brief: &Brief) -> Option<String> {
    let found =
        brief.since.iter().find(|it| matches!(it, Statement::Resolved { is_checked: false, .. }));
    found.map(ToString::to_string)
}

fn finding_slide(brief: &Brief) -> Option<Slide> {
    summary::unresolved_findings(brief).next()?;
    let card = |it: &BriefFinding| FindingCard {
        number: it.number,
        severity: it.severity,
        state: labels::capitalize(&it.describe_state()),
        title: it.title.clone(),
        text: if it.consequence.is_empty() { it.statement() } else { it.consequence.clone() },
        sequel: if it.state.is_open() {
            (tr!("brief-next-step"), it.next_step.clone())
        } else {
            (tr!("brief-response"), it.response.clone())
        },
    };
    let earlier =
        to_lines(brief.since.iter().filter(|it| matches!(it, Statement::EarlierFindings { .. })));
    let footnote: Vec<String> = summary::describe_further_findings(brief)
        .into_iter()
        .chain(earlier)
        .chain(resolved_without_check(brief))
        .collect();
    let note = |it: &BriefFinding| [vec![it.heading(), it.statement()], it.details()].concat();
    Some(Slide {
        topic: tr!("brief-findings"),
        title: PlanStatement::open_findings(brief).to_string(),
        content: SlideContent::Findings(
            summary::unresolved_findings(brief).take(MAX_FINDINGS).map(card).collect(),
        ),
        footnote: footnote.join(" "),
        notes: brief.findings.iter().flat_map(note).collect(),
    })
}

fn decision_slide(facts: &ReportFacts, brief: &Brief) -> Option<Slide> {
    if brief.request.is_empty() {
        return None;
    }
    let mut doubts = to_lines(&brief.firmness);
    doubts.extend(summary::describe_basis(facts));
    let (bands, share) = brief.overall.scale().unzip();
    Some(Slide {
        topic: tr!("slides-conclusion"),
        title: tr!("brief-request").to_owned(),
        content: SlideContent::Decision(DecisionSlide {
            request: brief.request.clone(),
            bands: bands.unwrap_or_default(),
            score: share.map(|it| (it, brief.overall.text.clone())),
            doubts,
        }),
        footnote: labels::capitalize(&summary::describe_signatures(facts).unwrap_or_default()),
        notes: Vec::new(),
    })
}
