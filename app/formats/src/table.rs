//! Tables with a header and rows, read from CSV files or the sheets of a workbook.

pub(crate) mod cell;
pub(crate) mod cell_values;
pub(crate) mod day;
pub(crate) mod delimited;
pub(crate) mod level_heading;
pub(crate) mod vocabulary;
pub(crate) mod workbook;

use std::collections::BTreeMap;

use rust_xlsxwriter::row_col_to_cell;

use self::delimited::LineCounter;
use crate::file::{
    ImportError, ImportProblem, SourceFile,
    fault::{ImportFault, ImportHint},
    refuse_foreign,
};

/// Maximum number of rows of a table. The answers of 160 respondents to 1,200 questions fit.
const MAX_ROWS: usize = 200_000;
/// Maximum number of columns of a table.
pub(super) const MAX_COLUMNS: usize = 2000;
/// Maximum number of cells of a file.
pub(super) const MAX_CELLS: usize = 2_000_000;
/// Maximum number of rows above the header, such as titles and instructions.
pub(super) const MAX_TITLE_ROWS: usize = 40;

/// A table.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(super) struct SourceTable {
    /// Name of the sheet; empty for CSV.
    pub(super) name: String,
    pub(super) header: Vec<String>,
    /// Line of the header; 0 if there is none.
    pub(super) header_line: u32,
    pub(super) rows: Vec<TableRow>,
    /// Whether the sheet is hidden in its workbook.
    pub(super) hidden: bool,
    /// Notes on guesses, such as the encoding.
    pub(super) notes: Vec<String>,
    /// Cells with an error or an uncomputed formula.
    pub(super) faulty: Vec<FaultyCell>,
    pub(super) comments: Vec<CellComment>,
    /// The text of the struck-out cells, by line. It is withdrawn, so `rows` lack it.
    pub(super) struck_out: BTreeMap<u32, String>,
}

/// A comment on a cell of a workbook.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct CellComment {
    /// Line of the cell, from 1.
    pub(super) line: u32,
    /// Column of the cell, from 0.
    pub(super) column: usize,
    /// Its text, on one line.
    pub(super) text: String,
}

impl CellComment {
    /// Creates a comment; `None` if it has no text.
    pub(super) fn new(line: u32, column: usize, text: &str) -> Option<Self> {
        let text = text.split_whitespace().collect::<Vec<_>>().join(" ");
        (!text.is_empty()).then_some(Self { line, column, text })
    }

    /// Returns the name of the cell, like `C5`.
    pub(super) fn cell_name(&self) -> String {
        name_cell(self.line, self.column)
    }
}

fn name_cell(line: u32, column: usize) -> String {
    let column = u16::try_from(column).unwrap_or(u16::MAX).min(u16::MAX - 1);
    row_col_to_cell(line.saturating_sub(1), column)
}

/// A cell whose value is missing: an error, or a formula that was never computed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct FaultyCell {
    pub(super) line: u32,
    pub(super) column: usize,
    /// The error it shows, like `#REF!`; empty for a formula without a value.
    pub(super) error: String,
}

impl FaultyCell {
    /// Returns the name of the cell, like `C5`.
    pub(super) fn cell_name(&self) -> String {
        name_cell(self.line, self.column)
    }

    /// Returns the fault with its remedy.
    pub(super) fn fault_and_hint(&self) -> (ImportFault, ImportHint) {
        let cell = self.cell_name();
        if self.error.is_empty() {
            (ImportFault::UncomputedFormula(cell), ImportHint::ComputeFormulas)
        } else {
            (ImportFault::ErrorCell { cell, error: self.error.clone() }, ImportHint::CorrectCell)
        }
    }
}

/// A row and the line it begins on.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct TableRow {
    pub(super) line: u32,
    pub(super) cells: Vec<String>,
}

impl TableRow {
    /// Returns a cell, or an empty text if the row is shorter.
    pub(super) fn cell(&self, column: usize) -> &str {
        self.cells.get(column).map_or("", String::as_str)
    }

    /// Returns the cells that aren't blank, with their columns.
    pub(super) fn filled_cells(&self) -> impl Iterator<Item = (usize, &str)> {
        self.cells.iter().map(|it| it.trim()).enumerate().filter(|(_, it)| !it.is_empty())
    }

    /// Returns column and text of the only filled cell of a row; `None` unless there is exactly
    /// one.
    pub(super) fn single_cell(&self) -> Option<(usize, &str)> {
        let mut filled = self.filled_cells();
        filled.next().filter(|_| filled.next().is_none())
    }

    fn is_blank(&self) -> bool {
        self.filled_cells().next().is_none()
    }
}

impl SourceTable {
    /// Creates a table from rows. The first one that isn't blank is the header.
    pub(super) fn new(path: &str, name: &str, rows: Vec<TableRow>) -> Result<Self, ImportError> {
        let mut rows = rows.into_iter().filter(|it| !it.is_blank());
        let mut table = Self { name: name.to_owned(), ..Self::default() };
        if let Some(first) = rows.next() {
            table.set_header(&first);
        }
        table.rows = rows.collect();
        if table.header.len() > MAX_COLUMNS || table.rows.len() > MAX_ROWS {
            let columns = table.header.len();
            let rows = table.rows.len();
            let what = ImportFault::LargeTable { columns, rows };
            return Err(ImportError::TooLarge(ImportProblem::new(
                path,
                None,
                what,
                ImportHint::StayBelowTableLimits,
            )));
        }
        Ok(table)
    }

    /// Uses the first row that `is_header` accepts as the header, if there is one, and drops the
    /// titles above it. Rows that repeat the header are dropped too.
    #[must_use]
    pub(super) fn below_titles(mut self, is_header: impl Fn(&[String]) -> bool) -> Self {
        let mut first_rows = self.rows.iter().take(MAX_TITLE_ROWS);
        if !is_header(&self.header)
            && let Some(index) = first_rows.position(|it| is_header(&it.cells))
        {
            let below = self.rows.split_off(index.saturating_add(1));
            // The header is the last one of the rows that remain here.
            if let Some(header) = self.rows.pop() {
                self.set_header(&header);
            }
            self.rows = below;
        }
        // A row repeats the header if at least two of its cells equal the headings above them.
        let header = std::mem::take(&mut self.header);
        self.rows.retain(|row| {
            let headings = row.filled_cells().filter(|(column, text)| {
                header.get(*column).is_some_and(|heading| heading == text)
            });
            headings.count() < 2
        });
        self.header = header;
        self
    }

    fn set_header(&mut self, row: &TableRow) {
        self.header_line = row.line;
        self.header = row.cells.iter().map(|it| it.trim().to_owned()).collect();
    }

    /// Returns the lines of rows with text in unnamed columns. Often this is a text with commas
    /// that lacks quotation marks.
    pub(super) fn lines_with_unnamed_cells(&self) -> impl Iterator<Item = u32> {
        let is_named = |column: usize| self.header.get(column).is_some_and(|it| !it.is_empty());
        let has_unnamed =
            move |row: &&TableRow| row.filled_cells().any(|(column, _)| !is_named(column));
        self.rows.iter().filter(has_unnamed).map(|it| it.line)
    }

    /// Returns the first column with one of these names, which are tried in order.
    pub(super) fn find_column(&self, names: &[&str]) -> Option<usize> {
        names.iter().find_map(|name| self.header.iter().position(|it| plain_header(it) == *name))
    }
}

/// Fault and remedy for a row with a cell outside the headed columns.
pub(super) const NO_HEADING: (&str, &str) = (
    "there is text below no heading",
    "put text that contains the delimiter in quotation marks, or give the column a heading",
);

/// Returns a note that the columns with these `headings` weren't read; `None` if there are none.
/// `items` names the content of the sheet, such as “answers”.
pub(super) fn note_unread_columns(items: &str, headings: &[String]) -> Option<String> {
    let names: Vec<String> =
        headings.iter().map(|it| format!("“{}”", cell_values::shorten_cell(it))).collect();
    let names = names.join(", ");
    (!names.is_empty()).then(|| format!("{items} have no column {names}, which was not read"))
}

/// Returns a note that the sheet `unread` was left out, because only one sheet like `read` is
/// imported.
pub(super) fn note_unread_sheet(unread: &SourceTable, read: &SourceTable) -> String {
    format!(
        "the sheet “{}” was not read; to import its rows, add them to the sheet “{}”",
        unread.name, read.name
    )
}

/// Normalises the name of a column: lower case, and single spaces instead of punctuation.
pub(super) fn plain_header(header: &str) -> String {
    let mut plain = String::new();
    for char in header.trim().to_lowercase().chars() {
        if char.is_alphanumeric() || char == '#' || char == ':' {
            plain.push(char);
        } else if !plain.ends_with(' ') && !plain.is_empty() {
            plain.push(' ');
        }
    }
    plain.trim_end().to_owned()
}

/// Reads all tables of a workbook or CSV file.
pub(super) fn read_tables(file: &SourceFile<'_>) -> Result<Vec<SourceTable>, ImportError> {
    if workbook::is_workbook(file.bytes) {
        return workbook::read_sheets(file);
    }
    refuse_foreign(file)?;
    let start = file.bytes.strip_prefix(b"\xef\xbb\xbf").unwrap_or(file.bytes).trim_ascii_start();
    let other = match start {
        [b'{' | b'[', ..] => "this is JSON, not a table",
        [b'<', ..] => "this is XML or a web page, not a table",
        _ => return Ok(vec![read_csv(file)?]),
    };
    Err(ImportError::Unknown(ImportProblem::new(
        file.path,
        None,
        other,
        "choose a CSV or XLSX file",
    )))
}

/// Reads a CSV file. Delimiter and encoding are detected.
pub(super) fn read_csv(file: &SourceFile<'_>) -> Result<SourceTable, ImportError> {
    let decoded = delimited::decode(file)?;
    let (declared, text) = delimited::declared_delimiter(&decoded.text);
    // The line that declares the delimiter was removed from the text.
    let line_offset = u32::from(declared.is_some());
    let delimiter = declared.unwrap_or_else(|| delimited::detect_delimiter(text));
    let broken = |line, what: ImportFault, hint: ImportHint| {
        Err(ImportError::Broken(ImportProblem::new(file.path, line, what, hint)))
    };
    if let Some(line) = delimited::find_unclosed_quote(text, delimiter) {
        return broken(
            line.checked_add(line_offset),
            ImportFault::UnclosedQuote,
            ImportHint::CloseQuote,
        );
    }
    let mut reader = csv::ReaderBuilder::new()
        .delimiter(delimiter)
        .has_headers(false)
        .flexible(true)
        .from_reader(text.as_bytes());
    let mut lines = LineCounter::new(text);
    let mut rows = Vec::new();
    let mut cells = 0_usize;
    for record in reader.records() {
        let record = match record {
            Ok(record) => record,
            Err(err) => {
                return broken(None, ImportFault::NotCsv(err.to_string()), ImportHint::ResaveAsCsv);
            }
        };
        let line =
            u32::try_from(lines.line_of(&record)).unwrap_or(u32::MAX).saturating_add(line_offset);
        cells = cells.saturating_add(record.len());
        if cells > MAX_CELLS || rows.len() > MAX_ROWS {
            let problem = ImportProblem::new(
                file.path,
                Some(line),
                ImportFault::LargeCsv,
                ImportHint::ImportSmallerPart,
            );
            return Err(ImportError::TooLarge(problem));
        }
        // Muster's own exports put `'` before texts that a spreadsheet would run as a formula.
        rows.push(TableRow { line, cells: record.iter().map(cell::unguard_inside).collect() });
    }
    let mut table = SourceTable::new(file.path, "", rows)?;
    table.notes.extend(decoded.guessed_encoding.map(|encoding| {
        format!("the file is not UTF-8 and was read as {encoding}; if letters are wrong, save it as “CSV UTF-8”")
    }));
    Ok(table)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn rows(count: usize) -> Vec<TableRow> {
        let row =
            |n: usize| TableRow { line: u32::try_from(n).unwrap(), cells: vec!["x".to_owned()] };
        (0..=count).map(row).collect()
    }

    #[test]
    fn a_table_with_too_many_rows_is_refused() {
        assert_eq!(
            SourceTable::new("a.xlsx", "Answers", rows(160 * 1_200)).unwrap().rows.len(),
            192_000
        );
        let refused =
            SourceTable::new("a.xlsx", "Answers", rows(MAX_ROWS + 1)).unwrap_err().to_string();
        assert!(refused.contains("200,000 rows"), "{refused}");
    }

    #[test]
    fn a_cell_is_named_as_in_a_spreadsheet() {
        let name = |column| FaultyCell { line: 7, column, error: String::new() }.cell_name();
        assert_eq!([0, 25, 26].map(name), ["A7", "Z7", "AA7"]);
    }

    #[test]
    fn titles_and_repeated_headers_are_removed() {
        let text =
            "Questionnaire,,\nto be returned in May,,\nid,question\na,One?\nid,question\nb,Two?\n";
        let table = read_csv(&SourceFile { path: "a.csv", bytes: text.as_bytes() }).unwrap();
        let table = table.below_titles(|it| it.iter().any(|cell| cell == "id"));
        assert_eq!(table.header, ["id", "question"]);
        assert_eq!(table.rows.iter().map(|it| it.line).collect::<Vec<_>>(), [4, 6]);
    }
}
