//! Bringing a table into one shape: a row for each answer, with one id.

use std::collections::BTreeSet;

use super::{
    AnswerTable,
    ids::{IdIndex, IdMatch},
};
use crate::table::TableRow;

impl AnswerTable {
    /// Rewrites the rows so that each has one answer and its id.
    pub(super) fn straighten(&mut self, index: &IdIndex<'_>) {
        self.stack_blocks(index);
        self.restore_zeros(index);
        self.split_lists(index);
        self.clear_earlier_sections(index);
        self.questions = self.named_questions(index).len();
    }

    /// Moves blocks of columns that repeat the headings and continue the table on its right below it. Blocks for several
    /// dates have the same questions, and stay.
    fn stack_blocks(&mut self, index: &IdIndex<'_>) {
        let headings = self.headings.clone();
        let namesakes = |column: usize| -> Vec<usize> {
            let heading = headings.get(column).filter(|it| !it.is_empty());
            (0..headings.len()).filter(|it| *it == column || headings.get(*it) == heading).collect()
        };
        let named = |column: &usize| -> BTreeSet<_> {
            self.rows
                .iter()
                .filter_map(|(_, it)| Some(&index.find(it.cell(*column))?.0.id))
                .collect()
        };
        let ids = namesakes(self.id_column);
        let [left, right, ..] = ids.as_slice() else { return };
        if named(left).intersection(&named(right)).count().saturating_mul(2) >= named(right).len() {
            return;
        }
        // For each column, those that it is filled from in the first, second and further blocks.
        let sources: Vec<Vec<usize>> = (0..headings.len())
            .map(|it| {
                Some(namesakes(it)).filter(|all| all.first() == Some(&it)).unwrap_or_default()
            })
            .collect();
        let rows = std::mem::take(&mut self.rows);
        for block in 0..ids.len() {
            for (sheet, row) in &rows {
                let cell =
                    |from: &Vec<usize>| from.get(block).map_or("", |it| row.cell(*it)).to_owned();
                let row = TableRow { line: row.line, cells: sources.iter().map(cell).collect() };
                if row.filled_cells().next().is_some() {
                    self.rows.push((*sheet, row));
                }
            }
        }
        for (heading, _) in
            self.headings.iter_mut().zip(&sources).filter(|(_, columns)| columns.is_empty())
        {
            heading.clear();
        }
        self.id_column = *left;
    }

    /// Reads `5.1` as `5.10` where it follows `5.9`. A spreadsheet takes such ids for numbers, and drops the zero.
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

    /// Repeats a row that names several questions for each of them. If all have rows of their own, it only sums them up.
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

    /// Removes the ids of an earlier edition's sections, such as `A.5.1` above `A.5.1.1`, which are now those of
    /// questions.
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

fn with_cell(row: &TableRow, column: usize, text: String) -> TableRow {
    let mut row = row.clone();
    if let Some(cell) = row.cells.get_mut(column) {
        *cell = text;
    }
    row
}
