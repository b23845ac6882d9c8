//! The record as a document: the sections of the report, with people's entries and names.

use muster_view::text::i18n::tr;

use super::{
    RecordFacts, actions, answers, applicability, compose_section, first_page_facts,
    frame_sections, gaps, method, people, sign_off,
};
use crate::{
    ReportOptions, ReportSection,
    document::{Block, Document},
};

/// Composes the record. Its title and every page say that it is for members.
pub(crate) fn compose_record(record: &RecordFacts, options: &ReportOptions) -> Document {
    let document = frame_sections(&record.report, options, |it| recorded_section(record, it));
    let marking = match document.marking.as_str() {
        "" => record.about.to_owned(),
        own => format!("{own} · {}", record.about),
    };
    Document {
        title: tr!("reports-record-title", title = &document.title),
        marking,
        facts: first_page_facts(&record.report, &record.review.remarks),
        ..document
    }
}

fn recorded_section(record: &RecordFacts, section: ReportSection) -> Vec<Block> {
    match section {
        ReportSection::Summary
        | ReportSection::Sites
        | ReportSection::Findings
        | ReportSection::Checks
        | ReportSection::Benchmarks
        | ReportSection::Result
        | ReportSection::Trend
        | ReportSection::Questions => compose_section(&record.report, section),
        ReportSection::Applicability => {
            applicability::recorded_applicability(record).map(Block::Table).into_iter().collect()
        }
        ReportSection::Gaps => gaps::recorded_gaps(&record.report),
        ReportSection::Actions => actions::recorded_actions(record),
        ReportSection::Disagreement => answers::compose_disagreement(record),
        ReportSection::Agreed => answers::compose_agreed(record),
        ReportSection::Answers => answers::compose_answers(record),
        ReportSection::Comments => answers::compose_comments(record),
        ReportSection::People => people::compose_people(record),
        ReportSection::Devices => people::compose_devices(record),
        ReportSection::Method => method::recorded_method(record),
        ReportSection::SignOff => sign_off::recorded_sign_off(record),
    }
}
