//! Composes the document and the slides from the facts: sections, their order and their texts.

mod actions;
mod appendix;
mod applicability;
mod context;
mod findings;
mod gaps;
mod method;
mod people;
mod result;
mod sign_off;
mod sites;
mod slides;
mod summary;
mod update;

use muster_model::workspace::ReviewState;

pub(super) use self::{
    actions::{describe_action_origin, describe_action_status},
    appendix::describe_level,
    applicability::recorded_applicability,
    method::recorded_method_facts,
    people::people_table,
    slides::compose_slides,
    summary::{check_table, opening},
    update::compose_update,
};
use muster_view::text::{
    i18n::tr,
    labels::{self, lower_first},
};

use super::{
    document::{Block, CellAlign, Document, DocumentCell, DocumentColumn, DocumentSection, Table},
    facts::ReportFacts,
    options::{ReportKind, ReportOptions, ReportSection},
    record::{QuestionFacts, RecordFacts},
};

/// Composes the page or the report.
pub(super) fn compose_document(facts: &ReportFacts, options: &ReportOptions) -> Document {
    let one_page = options.kind == ReportKind::Page;
    let is_included = |it: &ReportSection| {
        if one_page {
            *it == ReportSection::Summary
        } else {
            *it != ReportSection::Sites || options.kind == ReportKind::ReportWithSites
        }
    };
    let compose = |section: ReportSection| {
        let mut blocks = compose_section(facts, section);
        if one_page {
            blocks.extend(facts.review.later_changes.iter().cloned().map(Block::Aside));
        }
        (!blocks.is_empty()).then_some(DocumentSection { section, blocks })
    };
    Document {
        title: title(facts),
        subtitle: subtitle(facts),
        workspace: facts.workspace.clone(),
        date: facts.review.as_of.to_string(),
        day: labels::format_day(facts.review.as_of),
        draft: draft_notice(facts),
        marking: facts.review.marking.clone(),
        facts: first_page_facts(facts, if one_page { &[] } else { &facts.review.later_changes }),
        footer: if one_page { summary::basis_line(facts) } else { footer(facts) },
        logo: options.logo.clone(),
        one_page,
        sections: ReportSection::ALL.into_iter().filter(is_included).filter_map(compose).collect(),
    }
}

/// Composes one section of a deliverable.
fn compose_section(facts: &ReportFacts, section: ReportSection) -> Vec<Block> {
    match section {
        ReportSection::Summary => summary::compose_summary(facts),
        ReportSection::Findings => findings::compose_findings(facts),
        ReportSection::Checks => check_table(facts).map(Block::Table).into_iter().collect(),
        ReportSection::Result => result::compose_result(facts),
        ReportSection::Applicability => applicability::compose_applicability(facts),
        ReportSection::Sites => sites::compose_sites(facts),
        ReportSection::Gaps => gaps::compose_gaps(facts),
        ReportSection::Actions => actions::compose_actions(facts),
        ReportSection::Trend => result::compose_trend(facts),
        ReportSection::Questions => appendix::compose_values(facts),
        ReportSection::Benchmarks => context::compose_context(facts),
        ReportSection::People => appendix::compose_participants(facts),
        ReportSection::Method => method::compose_method(facts),
        ReportSection::SignOff => sign_off::compose_sign_off(facts),
    }
}

pub(super) fn title(facts: &ReportFacts) -> String {
    let title = &facts.assessment.title;
    if title.is_empty() { facts.framework.title.clone() } else { title.clone() }
}

fn subtitle(facts: &ReportFacts) -> String {
    join_filled(&[&facts.review.title, &facts.assessment.scope], " · ")
}

/// Returns the notice that the report is a draft; `None` once all requested signatures are there.
pub(super) fn draft_notice(facts: &ReportFacts) -> Option<String> {
    let sign_off = &facts.sign_off;
    if sign_off.complete {
        return None;
    }
    Some(if sign_off.changed || !sign_off.people.is_empty() {
        tr!("reports-draft", why = lower_first(&sign_off.headline))
    } else if let Some(name) = &facts.review.copied_from {
        tr!("continue-mark", name = name)
    } else if facts.review.state == ReviewState::Closed {
        tr!("reports-draft-unsigned").to_owned()
    } else {
        tr!("reports-draft-open").to_owned()
    })
}

fn footer(facts: &ReportFacts) -> String {
    let fingerprint = &facts.review.fingerprint;
    let code = if fingerprint.is_empty() { String::new() } else { format!(" · {fingerprint}") };
    format!("{} · {} · {}{code}", facts.workspace, title(facts), facts.review.title)
}

pub(super) fn first_page_facts(facts: &ReportFacts, remarks: &[String]) -> Vec<(String, String)> {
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
    out.extend(summary::describe_basis(facts).map(|it| pair(tr!("reports-coverage"), &it)));
    out.push(pair(tr!("reports-fingerprint"), &review.fingerprint));
    out.push(pair(tr!("reports-replaces"), &review.replaced_fingerprint));
    out.extend(remarks.iter().map(|it| pair(tr!("reports-note"), it)));
    out.retain(|it| !it.1.is_empty());
    out
}

/// Joins the `parts` that aren't empty.
fn join_filled(parts: &[&str], separator: &str) -> String {
    parts.iter().copied().filter(|it| !it.is_empty()).collect::<Vec<_>>().join(separator)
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
