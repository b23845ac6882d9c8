//! The Statement of Applicability: every control, whether it applies, the justification and its
//! status.

use muster_core::text::i18n::tr;
use muster_scoring::framework::Node;

use super::{ReportFacts, cells, columns, describe_level};
use crate::{
    document::{Block, CellAlign, DocumentCell, LineStyle, Table},
    facts::{CountedValue, ValueState},
};

pub(super) fn compose_applicability(facts: &ReportFacts) -> Vec<Block> {
    let is_clause =
        |value: &CountedValue| facts.full_framework.node(&value.id).is_some_and(Node::is_clause);
    let controls: Vec<&CountedValue> = facts.values.iter().filter(|it| !is_clause(it)).collect();
    let Some(table) = applicability_table(facts, &controls) else { return Vec::new() };
    let lead = match controls.iter().filter(|it| it.justification.is_empty()).count() {
        0 => tr!("reports-justifications").to_owned(),
        n => tr!("reports-justifications-missing", n = n, of = controls.len()),
    };
    vec![Block::Text(lead), Block::Table(table)]
}

/// Returns the statement, which has no words of a respondent; `None` if the framework has none, or
/// there is no result.
fn applicability_table(facts: &ReportFacts, controls: &[&CountedValue]) -> Option<Table> {
    let framework = &facts.full_framework;
    let is_group =
        |value: &CountedValue| framework.node(&value.id).is_some_and(|it| !it.is_question());
    if !framework.pack().statement_of_applicability || facts.values.iter().any(is_group) {
        return None;
    }
    let columns = columns(&[
        (tr!("brief-control"), 44, CellAlign::Start),
        (tr!("brief-applies"), 12, CellAlign::Start),
        (tr!("brief-justification"), 34, CellAlign::Start),
        (tr!("reports-status"), 22, CellAlign::Start),
    ]);
    let rows: Vec<_> = controls.iter().copied().map(control_row).collect();
    (!rows.is_empty()).then(|| Table { caption: String::new(), columns, rows })
}

/// A missing justification stays empty. An auditor would reject a stock phrase in its place.
fn control_row(value: &CountedValue) -> Vec<DocumentCell> {
    let (applies, status) = match value.state {
        ValueState::Value => (tr!("brief-yes"), describe_level(value)),
        ValueState::NotApplicable => (tr!("brief-no"), "–".to_owned()),
        ValueState::Blank | ValueState::NotScored => ("–", describe_level(value)),
    };
    let mut row = cells([value.subject.clone(), applies.to_owned(), value.justification.clone()]);
    row.push(DocumentCell::new(status).with(LineStyle::Muted, value.remark));
    row
}
