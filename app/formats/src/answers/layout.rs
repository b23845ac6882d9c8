//! Bringing a table into one shape: a row for each answer, with one id.

use std::collections::BTreeSet;

use muster_base::ids::NodeId;

use super::{
    AnswerTable,
    ids::{IdIndex, IdMatch},
    most,
};
use crate::table::TableRow;

/// The first clause of ISO/IEC 27001 with requirements. No control has this number.
const FIRST_CLAUSE: u32 = 4;
/// The start of the references of its clauses.
const CLAUSE_PREFIX: &str = "Cl.";

impl AnswerTable {
    /// Rewrites the rows so that each has one answer and its id.
    pub(super) fn straighten(&mut self, index: &IdIndex<'_>) {
        self.stack_blocks(index);
        self.restore_zeros(index);
        self.name_clauses(index);
        self.split_lists(index);
        self.clear_earlier_sections(index);
        self.questions = self.named_questions(index).len();
    }

    /// Moves *blocks* below each other: groups of columns that repeat the headings, and continue
    /// the table on its right. “ID, Score, ID, Score” becomes “ID, Score” with twice the rows.
    fn stack_blocks(&mut self, index: &IdIndex<'_>) {
        // Each block has its own column of ids.
        let id_columns = self.columns_headed_like(self.id_column);
        let [first, second, ..] = *id_columns.as_slice() else { return };
        // Blocks that share half their questions or more are ratings of several dates, and stay.
        let in_first = self.questions_in_column(first, index);
        let in_second = self.questions_in_column(second, index);
        if in_first.intersection(&in_second).count().saturating_mul(2) >= in_second.len() {
            return;
        }

        // For each column, those that it is filled from in the first, second and further blocks.
        // The leftmost column with a heading takes the cells of all, and the others end up empty.
        let mut sources = Vec::new();
        for column in 0..self.headings.len() {
            let alike = self.columns_headed_like(column);
            let is_leftmost = alike.first() == Some(&column);
            sources.push(if is_leftmost { alike } else { Vec::new() });
        }
        let rows = std::mem::take(&mut self.rows);
        for block in 0..id_columns.len() {
            for (tab, row) in &rows {
                let part = cut_out_block(row, &sources, block);
                // Blocks may differ in length.
                if part.filled_cells().next().is_some() {
                    self.rows.push((*tab, part));
                }
            }
        }
        for (heading, columns) in self.headings.iter_mut().zip(&sources) {
            if columns.is_empty() {
                heading.clear();
            }
        }
        self.id_column = first;
    }

    /// Returns `column` and the others with its heading, from the left. Empty headings don't match.
    fn columns_headed_like(&self, column: usize) -> Vec<usize> {
        let heading = self.headings.get(column).filter(|it| !it.is_empty());
        let columns = 0..self.headings.len();
        columns.filter(|other| *other == column || self.headings.get(*other) == heading).collect()
    }

    /// Returns the questions that the cells of `column` name.
    fn questions_in_column<'a>(&self, column: usize, index: &IdIndex<'a>) -> BTreeSet<&'a NodeId> {
        let found = self.rows.iter().filter_map(|(_, row)| index.find(row.cell(column)));
        found.map(|(question, _)| &question.id).collect()
    }

    /// Reads `5.1` as `5.10` where it follows `5.9`. A spreadsheet takes such ids for numbers, and
    /// drops the zero.
    fn restore_zeros(&mut self, index: &IdIndex<'_>) {
        let mut previous = None;
        for cell in self.rows.iter_mut().filter_map(|(_, it)| it.cells.get_mut(self.id_column)) {
            let Some((chapter, number)) = split_number(cell) else { continue };
            let tenfold = number.saturating_mul(10);
            let restored = format!("{chapter}.{tenfold}");
            let follows = [tenfold.saturating_sub(1), tenfold].map(|it| Some((chapter, it)));
            if follows.contains(&previous) && index.find_exact(&restored).is_some() {
                *cell = restored;
            }
            previous = split_number(cell);
        }
    }

    /// Reads `5.1` as the clause `Cl.5.1`, not as the control `A.5.1`, in a list of clauses. That
    /// list starts in clause 4, and ends where the numbers fall.
    fn name_clauses(&mut self, index: &IdIndex<'_>) {
        let column = self.id_column;
        let mut ids: Vec<(usize, String)> = Vec::new();
        let mut previous: Option<(u32, u32)> = None;
        for (position, (_, row)) in self.rows.iter().enumerate() {
            let cell = row.cell(column).trim();
            let Some((chapter, section)) = leading_numbers(cell) else { continue };
            if previous.is_none() && chapter != FIRST_CLAUSE {
                continue;
            }
            if previous > Some((chapter, section)) {
                break;
            }
            previous = Some((chapter, section));
            let mut id = format!("{CLAUSE_PREFIX}{cell}");
            if index.find(&id).is_none() {
                // A part such as `9.2.1` counts for its clause.
                id = format!("{CLAUSE_PREFIX}{chapter}.{section}");
            }
            ids.push((position, id));
        }
        // Other lists have a chapter 4 too.
        if !most(&ids, |(_, id)| index.find(id).is_some()) {
            return;
        }
        for (position, id) in ids {
            if let Some((_, row)) = self.rows.get_mut(position) {
                *row = with_cell(row, column, id);
            }
        }
    }

    /// Repeats a row that names several questions for each of them. If all have rows of their own,
    /// it only sums them up.
    fn split_lists(&mut self, index: &IdIndex<'_>) {
        let cells = self.rows.iter().map(|(_, it)| it.cell(self.id_column));
        let single = cells.filter(|it| index.find_list(it).is_none());
        let single: BTreeSet<_> = single.filter_map(|it| Some(&index.find(it)?.0.id)).collect();
        let has_row =
            |id: &String| index.find(id).is_some_and(|(node, _)| single.contains(&node.id));
        for (sheet, row) in std::mem::take(&mut self.rows) {
            let Some(ids) = index.find_list(row.cell(self.id_column)) else {
                self.rows.push((sheet, row));
                continue;
            };
            let ids = if ids.iter().all(has_row) { vec![String::new()] } else { ids };
            self.rows
                .extend(ids.into_iter().map(|id| (sheet, with_cell(&row, self.id_column, id))));
        }
    }

    /// Removes the ids of an earlier edition's sections, such as `A.5.1` above `A.5.1.1`, which are
    /// now those of questions.
    fn clear_earlier_sections(&mut self, index: &IdIndex<'_>) {
        let column = self.id_column;
        let ids = self.rows.iter().map(|(_, it)| it.cell(column).trim());
        let matches = ids.filter_map(|it| Some((it, index.find(it)?.1)));
        let (earlier, current): (Vec<_>, Vec<_>) =
            matches.partition(|&(_, way)| way == IdMatch::Earlier);
        // A few such ids among current ones are rather clauses of the standard.
        if earlier.len() <= current.len() {
            return;
        }
        let sections: BTreeSet<String> = earlier
            .iter()
            .filter_map(|(cell, _)| {
                Some(cell.split_whitespace().next()?.rsplit_once('.')?.0.to_owned())
            })
            .collect();
        for (_, row) in &mut self.rows {
            let cell = row.cell(column);
            if cell.split_whitespace().next().is_some_and(|it| sections.contains(it)) {
                *row = with_cell(row, column, String::new());
            }
        }
    }
}

/// Returns the two numbers of an id such as `5.1`.
fn split_number(cell: &str) -> Option<(u32, u32)> {
    let (chapter, number) = cell.trim().split_once('.')?;
    Some((chapter.parse().ok()?, number.parse().ok()?))
}

/// Returns the first two numbers of a cell such as `9.2.1 Audits`.
fn leading_numbers(cell: &str) -> Option<(u32, u32)> {
    let (chapter, rest) = cell.split_once('.')?;
    let section = rest.split(|it: char| !it.is_ascii_digit()).next()?;
    Some((chapter.parse().ok()?, section.parse().ok()?))
}

fn with_cell(row: &TableRow, column: usize, text: String) -> TableRow {
    let mut row = row.clone();
    if let Some(cell) = row.cells.get_mut(column) {
        *cell = text;
    }
    row
}

/// Returns the cells of `row` that belong to `block`. `sources` has, for each column of the result,
/// the column of `row` in each block.
fn cut_out_block(row: &TableRow, sources: &[Vec<usize>], block: usize) -> TableRow {
    let cells = sources.iter().map(|columns| match columns.get(block) {
        Some(column) => row.cell(*column).to_owned(),
        None => String::new(),
    });
    TableRow { line: row.line, cells: cells.collect() }
}
