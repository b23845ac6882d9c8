//! The appendix of a deliverable: the value of every question, and the participants.

use muster_core::text::{i18n::tr, labels};

use super::{ReportFacts, cells, columns, table};
use crate::{
    document::{Block, CellAlign, DocumentCell, Table},
    facts::{CountedValue, ValueState},
};

/// Composes a table for each dimension.
pub(super) fn compose_values(facts: &ReportFacts) -> Vec<Block> {
    let framework = &facts.full_framework;
    let has_numbers = framework
        .questions()
        .iter()
        .any(|it| it.scale.is_some() && !labels::has_named_levels(framework, it));
    let mut header = columns(&[(tr!("reports-question"), 66, CellAlign::Start)]);
    if has_numbers {
        header.extend(columns(&[(tr!("reports-value"), 10, CellAlign::End)]));
    }
    header.extend(columns(&[(tr!("reports-level-reached"), 24, CellAlign::Start)]));
    let has_remarks = facts.values.iter().any(|it| !it.remark.is_empty());
    if has_remarks {
        header.extend(columns(&[(tr!("reports-note"), 28, CellAlign::Start)]));
    }
    let row = |it: &CountedValue| {
        let number = it.number.as_ref().map_or_else(|| "–".to_owned(), labels::format_rounded_down);
        let mut row = cells([it.title.clone()]);
        row.extend(has_numbers.then(|| DocumentCell::new(number)));
        row.push(DocumentCell { text: describe_level(it), position: it.position });
        row.extend(has_remarks.then(|| DocumentCell::new(it.remark)));
        row
    };
    let dimension_table = |values: &[CountedValue]| {
        Some(table(&values.first()?.dimension, header.clone(), values.iter().map(row).collect()))
    };
    facts.values.chunk_by(|a, b| a.dimension == b.dimension).filter_map(dimension_table).collect()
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

pub(super) fn compose_participants(facts: &ReportFacts) -> Vec<Block> {
    let remarks = participant_remarks(facts).into_iter().map(Block::Text);
    participant_table(facts).map(Block::Table).into_iter().chain(remarks).collect()
}

/// Returns the names with their job titles; `None` if there are no participants.
fn participant_table(facts: &ReportFacts) -> Option<Table> {
    let rows = facts.participants.iter().map(|it| match it.job_title.as_str() {
        "" => cells([it.name.clone()]),
        title => cells([format!("{}, {title}", it.name)]),
    });
    let columns = columns(&[(tr!("reports-participants"), 100, CellAlign::Start)]);
    (!facts.participants.is_empty()).then(|| Table {
        caption: String::new(),
        columns,
        rows: rows.collect(),
    })
}

/// Returns the sentences below the list of participants.
fn participant_remarks(facts: &ReportFacts) -> Vec<String> {
    let imported = facts.review.imported.then(|| tr!("reports-imported").to_owned());
    imported.into_iter().chain(facts.irregularities.iter().cloned()).collect()
}
