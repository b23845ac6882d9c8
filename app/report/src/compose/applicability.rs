//! The Statement of Applicability: every control, whether it applies, the justification and its status.

use muster_core::text::{i18n::tr, labels::join_filled};

use super::{ReportFacts, cells, columns, describe_level};
use crate::{
    document::{Block, CellAlign, DocumentCell, Table},
    facts::{CountedValue, ValueState},
};

pub(super) fn compose_applicability(facts: &ReportFacts) -> Vec<Block> {
    let Some(table) = applicability_table(facts) else { return Vec::new() };
    vec![Block::Aside(tr!("reports-justifications").to_owned()), Block::Table(table)]
}

/// Returns the statement, which has no words of a respondent; `None` if the framework has none, or there is no result.
pub(super) fn applicability_table(facts: &ReportFacts) -> Option<Table> {
    let framework = &facts.full_framework;
    let is_group = |it: &CountedValue| framework.node(&it.id).is_some_and(|it| !it.is_question());
    if !framework.pack().statement_of_applicability || facts.values.iter().any(is_group) {
        return None;
    }
    let columns = columns(&[
        (tr!("brief-control"), 34, CellAlign::Start),
        (tr!("brief-applies"), 12, CellAlign::Start),
        (tr!("brief-justification"), 40, CellAlign::Start),
        (tr!("reports-status"), 24, CellAlign::Start),
    ]);
    let row = |value: &CountedValue| match value.justification.clone() {
        reason if reason.is_empty() => control_row(value, describe_basis(facts, value).to_owned()),
        reason => control_row(value, reason),
    };
    let rows: Vec<_> = facts.values.iter().map(row).collect();
    (!rows.is_empty()).then(|| Table { caption: String::new(), columns, rows })
}

/// Names the basis on which a control without a written reason is included or excluded.
fn describe_basis(facts: &ReportFacts, value: &CountedValue) -> &'static str {
    let mut checks = facts.brief.iter().flat_map(|it| &it.checks);
    match value.state {
        ValueState::Blank | ValueState::NotScored => tr!("reports-control-unrated"),
        ValueState::Value | ValueState::NotApplicable if facts.review.imported => {
            tr!("reports-control-imported")
        }
        ValueState::NotApplicable => tr!("reports-control-excluded"),
        ValueState::Value if checks.any(|it| it.question == value.id) => {
            tr!("reports-control-checked")
        }
        ValueState::Value => tr!("reports-control-rated"),
    }
}

fn control_row(value: &CountedValue, justification: String) -> Vec<DocumentCell> {
    let (applies, status) = match value.state {
        ValueState::Value => {
            (tr!("brief-yes"), join_filled(&[&describe_level(value), value.remark], ". "))
        }
        ValueState::NotApplicable => (tr!("brief-no"), "–".to_owned()),
        ValueState::Blank | ValueState::NotScored => ("–", describe_level(value)),
    };
    let mut row = cells([value.subject.clone(), applies.to_owned(), justification]);
    row.push(DocumentCell { text: status, position: value.position });
    row
}
