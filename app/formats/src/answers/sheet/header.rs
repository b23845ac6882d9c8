//! Recognition of the columns in a sheet of answers by their various names.

use std::{collections::BTreeMap, sync::LazyLock};

use super::{COLUMNS, EXPORTED, RESPONDENT, REVIEW, SheetProblem};
use crate::{
    answers::{ColumnMeaning, language::answer_column},
    table::{SourceTable, TableRow, cell, plain_header, vocabulary::WORDS},
};

/// Columns about the origin of the answers.
const ORIGIN_COLUMNS: [&str; 3] = [RESPONDENT, REVIEW, EXPORTED];

/// Positions of the columns by name.
#[derive(Debug, Clone)]
pub(in crate::answers) struct SheetHeader {
    positions: BTreeMap<&'static str, usize>,
    /// Headings of columns that answers don't have.
    pub(super) unknown: Vec<String>,
}

/// Returns the column of [`COLUMNS`] that a heading refers to.
fn find_column(name: &str) -> Option<&'static str> {
    static BY_PLAIN_NAME: LazyLock<BTreeMap<String, &str>> = LazyLock::new(|| {
        COLUMNS.into_iter().chain(ORIGIN_COLUMNS).map(|it| (plain_header(it), it)).collect()
    });
    let name = plain_header(name);
    let column = BY_PLAIN_NAME.get(&name).copied();
    let by_other_name = || {
        let found =
            WORDS.other_column_names.iter().find(|(_, others)| others.contains(&name.as_str()));
        found.map(|(column, _)| *column)
    };
    let is_read = |it: &&str| COLUMNS.contains(it) || ORIGIN_COLUMNS.contains(it);
    column
        .or_else(by_other_name)
        .or_else(|| answer_column(&name).filter(is_read))
        .or_else(|| WORDS.question_text_columns.contains(&name.as_str()).then_some("question"))
}

/// Returns whether a column is for information only.
fn is_ignored(name: &str) -> bool {
    WORDS.ignored_columns.contains(&name)
        || answer_column(name)
            .is_some_and(|it| WORDS.ignored_columns.contains(&plain_header(it).as_str()))
}

/// Returns whether a row contains the name of the question column and of at least one column with
/// content.
pub(super) fn is_header(cells: &[String]) -> bool {
    let columns: Vec<&str> = cells.iter().filter_map(|it| find_column(it)).collect();
    columns.contains(&"question")
        && columns.iter().any(|it| *it != "question" && !ORIGIN_COLUMNS.contains(it))
}

/// Returns whether `headings` name questions and levels, and nothing that a sheet of answers
/// doesn't have.
pub(in crate::answers) fn has_own_headings(headings: &[String]) -> bool {
    let is_known = |heading: &String| {
        let plain = plain_header(heading);
        plain.is_empty() || is_ignored(&plain) || find_column(heading).is_some()
    };
    // Below “Answer” alone, a table of another tool has its levels, and a sheet has texts.
    let has_levels = headings
        .iter()
        .any(|it| find_column(it) == Some("level") || COLUMNS.iter().skip(1).any(|own| own == it));
    is_header(headings) && has_levels && headings.iter().all(is_known)
}

impl SheetHeader {
    /// Reads the header of a table.
    pub(super) fn new(table: &SourceTable) -> Result<Self, Vec<SheetProblem>> {
        // If there is a column with ids, the column “question” contains texts.
        let has_ids = table.find_column(&["id", "question id"]).is_some();
        let identifies_questions = has_ids || table.find_column(&["question", "ref"]).is_some();
        let mut positions = BTreeMap::new();
        let mut unknown = Vec::new();
        let mut problems = Vec::new();
        for (index, name) in table.header.iter().enumerate() {
            let plain = plain_header(name);
            let is_needed =
                WORDS.question_text_columns.contains(&plain.as_str()) && !identifies_questions;
            let is_replaced = has_ids && ["question", "ref"].contains(&plain.as_str());
            if plain.is_empty() || (is_ignored(&plain) && !is_needed) || is_replaced {
                continue;
            }
            match find_column(name) {
                Some(column) if positions.insert(column, index).is_none() => {}
                Some(column) => problems.push(SheetProblem {
                    sheet: None,
                    line: table.header_line.into(),
                    column: column.to_owned(),
                    text: "the column is there twice".to_owned(),
                    hint: "delete one of the two".to_owned(),
                }),
                None => unknown.push(name.clone()),
            }
        }
        let fail = |text: &str| SheetProblem {
            sheet: None,
            line: table.header_line.into(),
            column: String::new(),
            text: text.to_owned(),
            hint: format!("columns are {}", COLUMNS.join(", ")),
        };

        if !positions.contains_key("question") {
            let text = "there is no column “question”, so this is not a sheet of answers";
            return Err(vec![fail(text)]);
        }
        if !COLUMNS.iter().skip(1).any(|it| positions.contains_key(it)) {
            return Err(vec![fail("there is no column with answers")]);
        }
        if problems.is_empty() { Ok(Self { positions, unknown }) } else { Err(problems) }
    }

    /// Returns the header of `table` if it has all of Muster's columns.
    pub(in crate::answers) fn of_export(table: &SourceTable) -> Option<Self> {
        Self::new(table).ok().filter(|header| COLUMNS.iter().all(|it| header.has_column(it)))
    }

    /// Returns the columns that the tables of other tools have too.
    pub(in crate::answers) fn meanings(&self) -> Vec<(usize, ColumnMeaning)> {
        let shared = [("level", ColumnMeaning::Level(None)), ("note", ColumnMeaning::Note(None))];
        let locate = |(column, meaning)| Some((*self.positions.get(column)?, meaning));
        shared.into_iter().filter_map(locate).collect()
    }

    /// Returns whether the sheet has this column.
    pub(in crate::answers) fn has_column(&self, column: &str) -> bool {
        self.positions.contains_key(column)
    }

    /// Returns the name of the column at `position`, if it is imported.
    pub(in crate::answers) fn name_at(&self, position: usize) -> Option<&'static str> {
        self.positions.iter().find(|(_, it)| **it == position).map(|(name, _)| *name)
    }

    /// Returns a cell without protection against formulas; empty if the sheet has no such column.
    pub(in crate::answers) fn cell<'a>(&self, row: &'a TableRow, column: &str) -> &'a str {
        self.positions.get(column).map_or("", |it| cell::unguard_cell(row.cell(*it)))
    }

    /// Returns a cell; `None` if the sheet has no such column.
    pub(super) fn optional_cell<'a>(&self, row: &'a TableRow, column: &str) -> Option<&'a str> {
        self.has_column(column).then(|| self.cell(row, column))
    }
}
