//! Composes the document and the slides from the facts: sections, their order and their texts.

mod applicability;
mod basis;
mod chapters;
mod cover;
mod findings;
mod own_sections;
mod page;
mod people;
mod roadmap;
mod settings;
mod sign_off;
mod sites;
mod slides;
mod work;

use muster_model::snapshot::{Phase, ReviewKind};

pub(super) use self::{
    chapters::describe_level, people::people_table, settings::recorded_method_facts,
    slides::compose_slides,
};
use muster_core::{
    brief::Brief,
    text::{
        i18n::tr,
        labels::{self, join_filled, lower_first},
    },
};

use super::{
    document::{Block, CellAlign, Document, DocumentCell, DocumentColumn, DocumentSection, Table},
    facts::ReportFacts,
    options::{ReportKind, ReportOptions},
    record::{QuestionFacts, RecordFacts},
};

/// Width of a chart. Pages scale it to three quarters, which gives its text the size of the other
/// text.
const CHART_WIDTH: f32 = 640.0;

/// Composes the page or the report.
pub(super) fn compose_document(facts: &ReportFacts, options: &ReportOptions) -> Document {
    let is_report = options.kind != ReportKind::Page;
    Document {
        title: title(facts),
        subtitle: subtitle(facts),
        date: facts.review.as_of.to_string(),
        status_notice: status_notice(facts),
        marking: facts.review.marking.clone(),
        cover: is_report.then(|| cover::compose_cover(facts)),
        footer: footer(facts),
        logo: options.logo.clone(),
        page: page::compose_page(facts),
        sections: if is_report { compose_sections(facts, options) } else { Vec::new() },
    }
}

/// Composes all that follows the summary. A section with nothing to say is left out.
fn compose_sections(facts: &ReportFacts, options: &ReportOptions) -> Vec<DocumentSection> {
    let section = |heading: &str, blocks| DocumentSection {
        heading: heading.to_owned(),
        gauge: None,
        blocks,
    };
    let mut all = own_sections::compose_own_sections(facts);
    if options.kind == ReportKind::ReportWithSites {
        all.push(section(tr!("sites-side-by-side"), sites::compose_sites(facts)));
    }
    all.push(section(tr!("report-section-roadmap"), roadmap::compose_roadmap(facts)));
    all.push(section(tr!("report-section-findings"), findings::compose_findings(facts, options)));
    all.extend(chapters::compose_chapters(facts));
    all.push(section(tr!("brief-peers"), chapters::compose_figures(facts)));
    all.push(section(tr!("report-section-basis"), basis::compose_basis(facts)));
    let statement = applicability::compose_applicability(facts);
    all.push(section(tr!("report-section-applicability"), statement));
    all.retain(|it| !it.blocks.is_empty());
    all
}

fn title(facts: &ReportFacts) -> String {
    let title = &facts.assessment.title;
    if title.is_empty() { facts.framework.title.clone() } else { title.clone() }
}

fn subtitle(facts: &ReportFacts) -> String {
    join_filled(&[&facts.review.title, &facts.assessment.scope], " · ")
}

/// Returns the notice that the report isn't final; `None` once all requested signatures are there.
fn status_notice(facts: &ReportFacts) -> Option<String> {
    let sign_off = &facts.sign_off;
    let superseded = facts.review.superseded.clone();
    if sign_off.complete {
        return superseded;
    }
    let notice = if !sign_off.people.is_empty() {
        tr!("reports-draft", why = lower_first(&sign_off.headline))
    } else if let Some(name) = &facts.review.copied_from {
        tr!("continue-mark", name = name)
    } else if facts.review.kind == ReviewKind::Estimate {
        tr!("reports-first-estimate").to_owned()
    } else if facts.review.phase == Phase::Finished {
        tr!("reports-draft-unsigned").to_owned()
    } else {
        tr!("reports-draft-open").to_owned()
    };
    Some(join_filled(&[&notice, &superseded.unwrap_or_default()], " · "))
}

fn footer(facts: &ReportFacts) -> String {
    let update = facts.name_update().unwrap_or_default();
    join_filled(
        &[&facts.workspace, &title(facts), &facts.review.title, &update, &facts.review.fingerprint],
        " · ",
    )
}

/// Returns the facts that identify the result.
fn review_facts(facts: &ReportFacts, remarks: &[String]) -> Vec<(String, String)> {
    let review = &facts.review;
    let framework = tr!(
        "reports-framework-version",
        title = &facts.framework.title,
        version = &facts.framework.version
    );
    let mut out = vec![
        pair(tr!("reports-scope"), &facts.assessment.scope),
        pair(tr!("reports-review"), &review.title),
        pair(tr!("reports-as-of"), &labels::format_day(review.as_of)),
        pair(tr!("brief-prepared-by"), &review.prepared_by),
        pair(tr!("reports-framework"), &framework),
    ];
    out.extend(describe_basis(facts).map(|it| pair(tr!("reports-coverage"), &it)));
    out.push(pair(tr!("reports-fingerprint"), &review.fingerprint));
    out.push(pair(tr!("reports-replaces"), &review.replaced_fingerprint));
    out.extend(remarks.iter().map(|it| pair(tr!("reports-note"), it)));
    out.retain(|(_, value)| !value.is_empty());
    out
}

fn pair(label: &str, value: &str) -> (String, String) {
    (label.to_owned(), value.to_owned())
}

/// Returns table columns from their titles, widths as shares, and alignments.
pub(super) fn columns(all: &[(&str, u8, CellAlign)]) -> Vec<DocumentColumn> {
    let column = |(title, share, align): &(&str, u8, CellAlign)| DocumentColumn {
        title: (*title).to_owned(),
        share: *share,
        align: *align,
    };
    all.iter().map(column).collect()
}

pub(super) fn table(
    caption: &str,
    columns: Vec<DocumentColumn>,
    rows: Vec<Vec<DocumentCell>>,
) -> Block {
    Block::Table(Table { caption: caption.to_owned(), columns, rows })
}

/// Returns a table without the columns that are empty in all `rows`; `None` if there are no rows.
fn compact_table(
    mut columns: Vec<DocumentColumn>,
    mut rows: Vec<Vec<DocumentCell>>,
) -> Option<Block> {
    rows.first()?;
    for column in (0..columns.len()).rev() {
        if rows.iter().all(|row| row.get(column).is_some_and(|it| it.lines.is_empty())) {
            columns.remove(column);
            for row in &mut rows {
                row.remove(column);
            }
        }
    }
    Some(table("", columns, rows))
}

pub(super) fn cells<const N: usize>(all: [String; N]) -> Vec<DocumentCell> {
    all.into_iter().map(DocumentCell::new).collect()
}

/// Returns the reference and title of a question.
pub(super) fn question_title(question: &QuestionFacts) -> String {
    if question.reference.is_empty() {
        question.title.clone()
    } else {
        format!("{} {}", question.reference, question.title)
    }
}

/// Says who assessed how many questions of which part of the framework; `None` without a result.
fn describe_basis(facts: &ReportFacts) -> Option<String> {
    let Brief { basis, selection, .. } = facts.brief.as_ref()?;
    Some(if selection.is_empty() { basis.to_string() } else { format!("{basis} ({selection})") })
}
