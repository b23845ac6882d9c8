//! Composes the document and the slides from the facts: sections, their order and their texts.

mod actions;
mod appendix;
mod applicability;
mod calculation;
mod context;
mod findings;
mod gaps;
mod method;
mod page;
mod people;
mod result;
mod sign_off;
mod sites;
mod slides;

use muster_model::control::ReviewState;

pub(super) use self::{
    appendix::describe_level, method::recorded_method_facts, people::people_table,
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
    options::{ReportKind, ReportOptions, ReportSection},
    record::{QuestionFacts, RecordFacts},
};

/// Composes the page or the report.
pub(super) fn compose_document(facts: &ReportFacts, options: &ReportOptions) -> Document {
    let one_page = options.kind == ReportKind::Page;
    let is_included = |it: &ReportSection| {
        !one_page && (*it != ReportSection::Sites || options.kind == ReportKind::ReportWithSites)
    };
    let compose = |section: ReportSection| {
        let blocks = compose_section(facts, section);
        (!blocks.is_empty()).then_some(DocumentSection { section, blocks })
    };
    Document {
        title: title(facts),
        subtitle: subtitle(facts),

        date: facts.review.as_of.to_string(),

        draft: draft_notice(facts),
        marking: facts.review.marking.clone(),
        facts: if one_page {
            Vec::new()
        } else {
            first_page_facts(facts, &facts.review.later_changes)
        },
        footer: footer(facts),
        logo: options.logo.clone(),
        page: page::compose_page(facts, options),
        sections: ReportSection::ALL.into_iter().filter(is_included).filter_map(compose).collect(),
    }
}

/// Composes one section of a deliverable.
fn compose_section(facts: &ReportFacts, section: ReportSection) -> Vec<Block> {
    match section {
        ReportSection::Findings => findings::compose_findings(facts),
        ReportSection::Checks => findings::compose_checks(facts),
        ReportSection::Result => result::compose_result(facts),
        ReportSection::Applicability => applicability::compose_applicability(facts),
        ReportSection::Sites => sites::compose_sites(facts),
        ReportSection::Gaps => gaps::compose_gaps(facts),
        ReportSection::Actions => actions::compose_actions(facts),
        ReportSection::Trend => result::compose_trend(facts),
        ReportSection::Questions if applicability::applicability_table(facts).is_some() => {
            Vec::new()
        }
        ReportSection::Questions => appendix::compose_values(facts),
        ReportSection::Benchmarks => context::compose_context(facts),
        ReportSection::People => appendix::compose_participants(facts),
        ReportSection::Method => method::compose_method(facts),
        ReportSection::SignOff => sign_off::compose_sign_off(facts),
    }
}

fn title(facts: &ReportFacts) -> String {
    let title = &facts.assessment.title;
    if title.is_empty() { facts.framework.title.clone() } else { title.clone() }
}

fn subtitle(facts: &ReportFacts) -> String {
    join_filled(&[&facts.review.title, &facts.assessment.scope], " · ")
}

/// Returns the notice that the report is a draft; `None` once all requested signatures are there.
fn draft_notice(facts: &ReportFacts) -> Option<String> {
    let sign_off = &facts.sign_off;
    let superseded = facts.review.superseded.clone();
    if sign_off.complete {
        return superseded;
    }
    let draft = if !sign_off.people.is_empty() {
        tr!("reports-draft", why = lower_first(&sign_off.headline))
    } else if let Some(name) = &facts.review.copied_from {
        tr!("continue-mark", name = name)
    } else if facts.review.is_first_estimate {
        tr!("reports-first-estimate").to_owned()
    } else if facts.review.state == ReviewState::Closed {
        tr!("reports-draft-unsigned").to_owned()
    } else {
        tr!("reports-draft-open").to_owned()
    };
    Some(join_filled(&[&draft, &superseded.unwrap_or_default()], " · "))
}

fn footer(facts: &ReportFacts) -> String {
    let fingerprint = &facts.review.fingerprint;
    let code = if fingerprint.is_empty() { String::new() } else { format!(" · {fingerprint}") };
    format!("{} · {} · {}{code}", facts.workspace, title(facts), facts.review.title)
}

fn first_page_facts(facts: &ReportFacts, remarks: &[String]) -> Vec<(String, String)> {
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
