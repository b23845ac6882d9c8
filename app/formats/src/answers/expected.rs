//! The answer that a questionnaire expects for each question. It is “No” where a question asks
//! about a weakness.
//!
//! It stands in a column such as “Expected answer”, which may be on another sheet, also a hidden
//! one.

use std::collections::BTreeMap;

use muster_base::ids::NodeId;

use super::{
    TableFile, columns::names_expected_answer, ids::IdIndex, levels::yes_or_no, single_line,
};
use crate::table::TableRow;

/// The answer that counts as good.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum ExpectedAnswer {
    Yes,
    /// With heading and cell, as the file words them.
    No(String),
    /// The question only asks for information. With heading and cell.
    Neither(String),
    /// The sheets contradict each other.
    Unclear,
}

impl TableFile {
    /// Returns the expected answers of the questions that have one. Any other cell means
    /// [`ExpectedAnswer::Neither`] if most of its column says yes or no.
    pub(super) fn expected_answers<'a>(
        &self,
        index: &IdIndex<'a>,
    ) -> BTreeMap<&'a NodeId, ExpectedAnswer> {
        let mut expected = BTreeMap::new();
        let mut blank = Vec::new();
        for sheet in &self.sheets {
            let mut cells = sheet.rows.iter().flat_map(TableRow::filled_cells);
            let found = cells.find(|(_, it)| names_expected_answer(it));
            let Some((column, heading)) = found else { continue };
            let Some((id_column, _)) = index.find_column(&sheet.rows) else { continue };
            let rows = sheet.rows.iter();
            let cells: Vec<(&NodeId, &str)> = rows
                .filter_map(|it| {
                    Some((&index.find(it.cell(id_column))?.0.id, it.cell(column).trim()))
                })
                .collect();
            let clear = cells.iter().filter(|(_, it)| yes_or_no(it).is_some()).count();
            let is_complete = clear.saturating_mul(2) > cells.len();
            for (question, cell) in cells {
                let words = format!(
                    "{}: {}",
                    single_line(heading),
                    if cell.is_empty() { "–" } else { cell }
                );
                let answer = match yes_or_no(cell) {
                    Some(true) => ExpectedAnswer::Yes,
                    Some(false) => ExpectedAnswer::No(words),
                    None => {
                        blank.extend(is_complete.then_some((question, words)));
                        continue;
                    }
                };
                let known = expected.entry(question).or_insert_with(|| answer.clone());
                if std::mem::discriminant(known) != std::mem::discriminant(&answer) {
                    *known = ExpectedAnswer::Unclear;
                }
            }
        }
        for (question, words) in blank {
            expected.entry(question).or_insert(ExpectedAnswer::Neither(words));
        }
        expected
    }
}
