//! Answers that are given as a mark in one of several columns, such as “Yes”, “No” and “N/A”.

use muster_scoring::framework::Scale;

use super::{AnswerTable, levels};
use crate::table::TableRow;

const MARKS: [&str; 12] = ["x", "×", "✓", "✔", "√", "☒", "☑", "●", "1", "y", "yes", "true"];
const EMPTY_BOXES: [&str; 5] = ["", "☐", "-", "0", "false"];

fn is_one_of(cell: &str, all: &[&str]) -> bool {
    all.contains(&cell.trim().to_lowercase().as_str())
}

fn is_mark(cell: &str, label: &str) -> bool {
    is_one_of(cell, &MARKS) || cell.trim().eq_ignore_ascii_case(label)
}

impl AnswerTable {
    /// Returns the neighbouring columns in which `rows` have marks below the names of levels.
    pub(super) fn find_marks(&self, rows: &[&TableRow], scale: &Scale) -> Vec<usize> {
        let labels = self.labels.iter().cloned().enumerate();
        let has_crosses =
            |column: usize| super::most(self.cells(column), |it| is_one_of(it, &["x", "✓"]));
        let labels: Vec<(usize, String)> = labels
            .filter(|(column, it)| {
                *column != self.id_column
                    && !it.is_empty()
                    && super::columns::excluding_answer(self.heading(*column)) != Some(false)
            })
            .filter(|(column, it)| levels::looks_like_level(scale, it) || has_crosses(*column))
            .collect();
        let mut groups = labels.chunk_by(|(one, _), &(next, _)| one.saturating_add(1) == next);
        let group = groups.find(|it| names_levels(scale, it) && has_single_marks(rows, it));
        group.unwrap_or_default().iter().map(|&(column, _)| column).collect()
    }

    /// Returns the marked one of `columns` with its label. Several marks, or other text, give words
    /// that name no level.
    pub(super) fn read_marks(&self, row: &TableRow, columns: &[usize]) -> Option<(usize, String)> {
        let mut filled = columns.iter().filter(|it| !is_one_of(row.cell(**it), &EMPTY_BOXES));
        let describe = |column: &usize| {
            let label = self.labels.get(*column).map_or("", String::as_str);
            let cell = row.cell(*column);
            if is_mark(cell, label) {
                label.to_owned()
            } else {
                [label, cell].join(levels::SEVERAL_MARKS)
            }
        };
        let words = filled.clone().map(describe).collect::<Vec<_>>().join(levels::SEVERAL_MARKS);
        Some((*filled.next().or(columns.first())?, words))
    }
}

/// Returns whether the labels of `group` differ in their meaning, unlike two headings that both say
/// “compliant”.
fn names_levels(scale: &Scale, group: &[(usize, String)]) -> bool {
    let mut meanings = group.iter().map(|(_, it)| levels::by_word(scale, it));
    let first = meanings.next().flatten();
    meanings.any(|it| it.is_none() || it != first)
}

/// Returns whether most rows that have anything in the columns of `group` have one mark and nothing
/// else.
fn has_single_marks(rows: &[&TableRow], group: &[(usize, String)]) -> bool {
    let has_single_mark = |row: &&TableRow| {
        let mut filled = group.iter().filter(|(it, _)| !is_one_of(row.cell(*it), &EMPTY_BOXES));
        let (column, label) = filled.next()?;
        Some(is_mark(row.cell(*column), label) && filled.next().is_none())
    };
    let (single, other): (Vec<bool>, Vec<bool>) =
        rows.iter().filter_map(has_single_mark).partition(|it| *it);
    single.len() > other.len().saturating_mul(3)
}
