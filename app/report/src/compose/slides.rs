//! Slides for the management board: tier and reason, dimensions in this and the previous review, disagreements, three
//! gaps, and the plan.

use muster_model::{
    plan::ActionOrigin,
    scoring::{Exact, LiftStep},
};
use muster_view::{
    review::results::{
        ConditionResult, DimensionResult, FigureTrace, ReviewResult, RuleState, RungResult,
    },
    text::{
        i18n::{self, tr},
        labels,
    },
};

use super::{
    ReportFacts, actions, answers, cells, columns, draft_notice, first_page_facts, question_title,
    result, subtitle, title,
};
use crate::{
    document::{CellAlign, DocumentCell, ScalePosition, Table},
    facts::{ActionFacts, QuestionFacts},
    options::ReportSection,
    slides::{DimensionChart, Slide, SlideContent, SlideDeck},
    workbook::to_number,
};

/// Maximum number of gaps.
const MAX_GAPS: usize = 3;
/// Maximum number of disagreements, actions and steps.
const MAX_ROWS: usize = 5;
/// Maximum number of dimensions in the chart.
const MAX_DIMENSIONS: usize = 20;

/// Composes the slides.
pub(crate) fn compose_slides(facts: &ReportFacts) -> SlideDeck {
    let draft = draft_notice(facts);
    let day = labels::format_day(facts.review.as_of);
    let subtitle = [subtitle(facts), format!("{} · {day}", facts.workspace)];
    let footer = [draft.clone().unwrap_or_default(), facts.review.fingerprint.clone()];
    let footer: Vec<String> = footer.into_iter().filter(|it| !it.is_empty()).collect();
    let mut slides = if let Some(result) = &facts.pages.results.result {
        vec![
            tier_slide(facts, result),
            dimension_slide(facts, result),
            disagreement_slide(facts),
            gap_slide(facts),
        ]
    } else {
        let is_hidden = facts.review.hides_answers;
        let why = if is_hidden { tr!("reports-answers-hidden") } else { tr!("reports-no-result") };
        vec![text_slide(ReportSection::Result.title(), why)]
    };
    if !facts.review.remarks.is_empty() {
        slides.push(text_slide(
            tr!("reports-note"),
            &format!("{}.", facts.review.remarks.join(". ")),
        ));
    }
    slides.push(plan_slide(facts));
    let source = source_line(facts);
    for slide in &mut slides {
        slide.notes.push(source.clone());
    }
    SlideDeck {
        title: title(facts),
        subtitle: subtitle.into_iter().chain(draft).filter(|it| !it.is_empty()).collect(),
        cover_notes: first_page_facts(facts)
            .iter()
            .map(|(label, value)| format!("{label}: {value}"))
            .collect(),
        date: facts.review.as_of.to_string(),
        footer: footer.join(" · "),
        language: i18n::current_locale().code(),
        slides,
    }
}

/// Returns a slide with a sentence only.
fn text_slide(title: &str, sentence: &str) -> Slide {
    Slide {
        title: title.to_owned(),
        lead: sentence.to_owned(),
        content: SlideContent::Empty,
        notes: Vec::new(),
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

fn new_table(header: &[(&str, u8, CellAlign)], rows: Vec<Vec<DocumentCell>>) -> Table {
    Table { caption: String::new(), columns: columns(header), rows }
}

/// Shows the tier among all tiers, the highest first, each with its unmet conditions, or all if it is reached.
fn tier_slide(facts: &ReportFacts, result: &ReviewResult) -> Slide {
    let sealed_notice = facts.pages.results.sealed_notice.as_ref();
    let sealed_notice = sealed_notice.map(|it| format!("{}.", it.headline));
    let range = result.tier_range.as_ref().map(|it| format!("{it}."));
    let sentences = sealed_notice.into_iter().chain([result.sentence.clone()]).chain(range);
    let lead: Vec<String> = sentences.filter(|it| !it.is_empty()).collect();
    let title = match &result.tier {
        Some(tier) => tr!("reports-slide-tier", tier = &tier.name),
        None if result.has_tiers => tr!("reports-slide-no-tier").to_owned(),
        None => ReportSection::Result.title().to_owned(),
    };
    let mut notes = vec![result::explain_tier(facts), result.coverage.clone()];
    for rung in &result.rungs {
        let describe = |it: &ConditionResult| {
            format!("{}: {}, {}", rung.name, result::short_reason(it), it.holds.label())
        };
        notes.extend(rung.conditions.iter().map(describe));
    }
    let table = if result.rungs.is_empty() { figure_table(result) } else { tier_table(result) };
    Slide { title, lead: lead.join(" "), content: SlideContent::Table(table), notes }
}

fn tier_table(result: &ReviewResult) -> Table {
    let row = |rung: &RungResult| {
        let list = |conditions: Vec<&ConditionResult>| {
            let reasons: Vec<String> = conditions.into_iter().map(result::short_reason).collect();
            labels::capitalize(&reasons.join("; "))
        };
        let unmet: Vec<&ConditionResult> =
            rung.conditions.iter().filter(|it| it.holds != RuleState::Met).collect();
        let why = if rung.conditions.is_empty() {
            tr!("reports-no-condition").to_owned()
        } else if unmet.is_empty() {
            list(rung.conditions.iter().collect())
        } else {
            list(unmet)
        };
        let state = match rung.holds {
            RuleState::Met => tr!("reports-slide-reached"),
            RuleState::NotMet => tr!("reports-slide-not-reached"),
            RuleState::Undetermined => tr!("reports-slide-undetermined"),
        };
        let mut row = cells([rung.name.clone(), state.to_owned(), why]);
        let tier = result.tier.as_ref().filter(|_| rung.reached);
        if let (Some(cell), Some(tier)) = (row.first_mut(), tier) {
            cell.position = Some(ScalePosition { index: tier.rank, count: tier.tiers });
        }
        row
    };
    let header = [
        (tr!("reports-tier"), 20, CellAlign::Start),
        (tr!("reports-state"), 16, CellAlign::Start),
        (tr!("reports-why"), 64, CellAlign::Start),
    ];
    new_table(&header, result.rungs.iter().rev().map(row).collect())
}

/// Shows the figures of a framework without tiers.
fn figure_table(result: &ReviewResult) -> Table {
    let header = [
        (tr!("reports-figure"), 40, CellAlign::Start),
        (tr!("reports-value"), 14, CellAlign::End),
        (tr!("reports-rule"), 46, CellAlign::Start),
    ];
    let figures = result.figures.iter().take(MAX_ROWS);
    let row = |it: &FigureTrace| cells([it.title.clone(), it.value.clone(), it.rule.clone()]);
    new_table(&header, figures.map(row).collect())
}

/// Shows the dimensions as a chart, beside those of the earlier review if there is one.
fn dimension_slide(facts: &ReportFacts, result: &ReviewResult) -> Slide {
    let mut notes: Vec<String> = result.dimensions.iter().map(describe_dimension).collect();
    let description = notes.join("; ");
    let mut rows = dimension_rows(facts, result);
    if rows.len() > MAX_DIMENSIONS {
        notes.insert(0, tr!("reports-slide-first", most = MAX_DIMENSIONS, n = rows.len()));
        rows.truncate(MAX_DIMENSIONS);
    }
    let (title, lead) = match &facts.pages.previous_comparison {
        Some((previous_title, page)) => (
            tr!("reports-slide-dimensions-before"),
            tr!("reports-compared", last = previous_title, sentence = &page.sentence),
        ),
        None => (tr!("reports-dimensions"), result.coverage.clone()),
    };
    let earlier = facts.pages.previous_comparison.iter().map(|it| it.0.clone());
    let outcome = facts.result.as_ref();
    let range = outcome.and_then(|it| it.dimensions.iter().find_map(|it| it.range.as_ref()));
    let chart = DimensionChart {
        description,
        heading: tr!("reports-dimension").to_owned(),
        reviews: earlier.chain([facts.review.title.clone()]).collect(),
        rows,
        range: range.and_then(|(low, high)| to_number(low).zip(to_number(high))),
    };
    Slide { title: title.to_owned(), lead, content: SlideContent::Chart(chart), notes }
}

/// Returns each dimension with its score in the earlier review, if there is one, and in this one.
fn dimension_rows(facts: &ReportFacts, result: &ReviewResult) -> Vec<(String, Vec<Option<f64>>)> {
    let number = |score: &Option<Exact>| score.as_ref().and_then(to_number);
    if let Some((_, page)) = &facts.pages.previous_comparison {
        let rows = page.dimensions.iter();
        return rows
            .map(|it| (it.title.clone(), vec![number(&it.before), number(&it.after)]))
            .collect();
    }
    let rows = result.dimensions.iter();
    rows.map(|it| (it.title.clone(), vec![number(&it.exact_score)])).collect()
}

/// Describes the score, tier and answers of a dimension.
fn describe_dimension(it: &DimensionResult) -> String {
    let answered = tr!("reports-n-of", n = it.answered.0, of = it.answered.1);
    let tier = it.tier.as_ref().map(|it| format!(" ({})", it.name)).unwrap_or_default();
    format!("{}: {}{tier}. {}: {answered}", it.title, it.score, tr!("reports-answered"))
}

/// Shows the questions that the group should discuss first. The notes have the answers.
fn disagreement_slide(facts: &ReportFacts) -> Slide {
    let title = ReportSection::Disagreement.title();
    let all = answers::questions_to_discuss(facts);
    if all.is_empty() {
        return text_slide(title, tr!("reports-nobody-disagrees"));
    }
    let header = [
        (tr!("reports-question"), 54, CellAlign::Start),
        (tr!("reports-people"), 10, CellAlign::End),
        (tr!("reports-from-to"), 10, CellAlign::End),
        (tr!("reports-why"), 34, CellAlign::Start),
    ];
    let first = all.iter().take(MAX_ROWS);
    let row = |it: &&QuestionFacts| {
        let [title, people, _median, range, why] = answers::describe_disagreement(it);
        cells([title, people, range, why])
    };
    let rows = first.clone().map(row).collect();
    let mut notes = Vec::new();
    for it in first {
        notes.push(question_title(it));
        let answers = answers::answers_by_level(it);
        notes.extend(answers.into_iter().map(|it| format!("– {}: {}", it.who, it.text)));
    }
    Slide {
        title: title.to_owned(),
        lead: tr!("reports-slide-discuss", n = all.len()),
        content: SlideContent::Table(new_table(&header, rows)),
        notes,
    }
}

/// Shows the most important gaps. The notes have the way to the next tier.
fn gap_slide(facts: &ReportFacts) -> Slide {
    let Some(table) = result::gap_table(facts, MAX_GAPS) else {
        return text_slide(ReportSection::Gaps.title(), &result::explain_no_gaps(facts));
    };
    let lead = facts.lift.as_ref().map(|lift| {
        let (n, tier) = (lift.steps.len(), &lift.rung.name);
        if lift.steps.iter().all(LiftStep::needs_only_proof) {
            tr!("reports-slide-lift-proof", n = n, tier = tier)
        } else {
            tr!("reports-slide-lift", n = n, tier = tier)
        }
    });
    let mut notes = result::step_lines(facts, usize::MAX);
    if let Some(lift) = &facts.lift {
        notes.insert(0, tr!("reports-way", tier = &lift.rung.name));
    }
    Slide {
        title: result::gaps_heading(facts).to_owned(),
        lead: lead.unwrap_or_default(),
        content: SlideContent::Table(table),
        notes,
    }
}

/// Shows open actions with owners and dates. If there are none, it shows the steps that would help most.
fn plan_slide(facts: &ReportFacts) -> Slide {
    let title = ReportSection::Actions.title();
    // Tabletop exercises are stored as actions of the plan, but aren't work to do.
    let is_exercise = |it: &ActionFacts| matches!(it.origin, Some(ActionOrigin::Exercise(_)));
    let planned: Vec<&ActionFacts> = facts.actions.iter().filter(|it| !is_exercise(it)).collect();
    let open: Vec<&ActionFacts> =
        planned.iter().copied().filter(|it| it.closed.is_none()).collect();
    if open.is_empty() {
        let steps = result::step_lines(facts, MAX_ROWS);
        let mut slide = text_slide(title, tr!("reports-slide-no-actions"));
        if !steps.is_empty() {
            let header = [(tr!("reports-what-lifts"), 100, CellAlign::Start)];
            let rows = steps.into_iter().map(|it| cells([it])).collect();
            slide.content = SlideContent::Table(new_table(&header, rows));
        }
        return slide;
    }
    let header = [
        (tr!("reports-action"), 50, CellAlign::Start),
        (tr!("reports-owner"), 20, CellAlign::Start),
        (tr!("reports-due"), 18, CellAlign::Start),
        (tr!("reports-status"), 20, CellAlign::Start),
    ];
    let rows = open.iter().take(MAX_ROWS).map(|it| actions::short_row(it)).collect();
    let mut notes = Vec::new();
    for it in open.iter().take(MAX_ROWS).filter(|it| !it.description.is_empty()) {
        notes.push(format!("{}: {}", it.title, it.description));
    }
    if open.len() > MAX_ROWS {
        notes.push(tr!("reports-slide-first", most = MAX_ROWS, n = open.len()));
        notes.extend(open.iter().skip(MAX_ROWS).map(|it| format!("– {}", it.title)));
    }
    Slide {
        title: title.to_owned(),
        lead: actions::count_actions(&planned, facts.review.as_of),
        content: SlideContent::Table(new_table(&header, rows)),
        notes,
    }
}
