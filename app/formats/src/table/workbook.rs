//! Reading tables from XLSX, XLS and ODS workbooks, and writing them as XLSX.
//!
//! XLSX and ODS files are ZIP archives of XML files. [`inspect`] checks them within limits before
//! they are read. The cells of all three formats count against one [`WorkbookBudget`].

mod comments;
mod inspect;
mod number;
mod ods;
pub(crate) mod saved;
mod xls;

use std::{collections::BTreeMap, io::Cursor};

use calamine::{
    DataRef, Dimensions, ExcelDateTime as Moment, Reader as _, SheetVisible, Xlsx,
    XlsxError as ReadError,
};

use self::{
    inspect::{ArchiveKind, WorkbookContents},
    number::NumberFormat,
};
use super::{CellComment, FaultyCell, MAX_CELLS, SourceTable, TableRow};
use crate::file::{
    ImportError, ImportProblem, SourceFile,
    fault::{ImportFault, ImportHint},
};

/// Maximum amount of text in all cells, in bytes.
const MAX_TEXT: usize = 32 << 20;
/// Maximum number of stored cells. This includes the empty cells before the last filled one of each
/// row.
const MAX_STORED_CELLS: usize = 2 * MAX_CELLS;
/// Number of columns that are read.
const MAX_COLUMN: u32 = 2000;
/// Maximum number of bytes read for all sheets. Several sheets may refer to the same file of the
/// archive.
const MAX_READ: u64 = 2 << 30;
/// Maximum number of cells with an error or an uncomputed formula that are recorded for each sheet.
const MAX_FAULTY: usize = 1000;

/// Maximum number of sheets.
const MAX_SHEETS: usize = 2000;
/// First bytes of a compound file, such as an XLS workbook or an encrypted one.
const COMPOUND_FILE: &[u8] = b"\xd0\xcf\x11\xe0";

/// Returns whether a file begins like a ZIP archive or a compound file, as workbooks do.
pub(crate) fn is_workbook(bytes: &[u8]) -> bool {
    bytes.starts_with(COMPOUND_FILE)
        || matches!(bytes, [b'P', b'K', 3, 4, ..] | [b'P', b'K', 5, 6, ..] | [b'P', b'K', 7, 8, ..])
}

/// Returns the error for a damaged workbook, if the first bytes or the name suggest one.
pub(crate) fn damaged_workbook(file: &SourceFile<'_>) -> Option<ImportError> {
    let extension = file.path.rsplit('.').next().unwrap_or_default();
    let is_zip = matches!(file.bytes, [b'P', b'K', 0..=8, ..]);
    let is_workbook = is_zip || ["xlsx", "ods"].iter().any(|it| extension.eq_ignore_ascii_case(it));
    let problem = || {
        ImportProblem::new(file.path, None, ImportFault::DamagedWorkbook, ImportHint::ResaveAsXlsx)
    };
    is_workbook.then(|| ImportError::Broken(problem()))
}

/// Returns the number of unpacked bytes that reading a workbook may process.
pub(crate) fn reading_cost(file: &SourceFile<'_>) -> u64 {
    if file.bytes.starts_with(COMPOUND_FILE) {
        return u64::try_from(file.bytes.len()).unwrap_or(u64::MAX);
    }
    // Several sheets may refer to the same file of the archive.
    let cost = |it: WorkbookContents| it.unpacked.max(it.largest.saturating_mul(it.sheets));
    inspect::inspect_workbook(file).map_or(inspect::MAX_UNPACKED, cost)
}

/// Reads all sheets of a workbook.
pub(crate) fn read_sheets(file: &SourceFile<'_>) -> Result<Vec<SourceTable>, ImportError> {
    if file.bytes.starts_with(COMPOUND_FILE) {
        return xls::read_sheets(file);
    }
    let contents = inspect::inspect_workbook(file)?;
    match contents.kind {
        ArchiveKind::Xlsx => read_xlsx(file, contents),
        ArchiveKind::OpenDocument => ods::read_sheets(file),
        ArchiveKind::Foreign => Err(ReadStop::FOREIGN.into_error(file.path, "")),
        ArchiveKind::Encrypted => Err(ReadStop::ENCRYPTED.into_error(file.path, "")),
    }
}

fn read_xlsx(
    file: &SourceFile<'_>,
    contents: WorkbookContents,
) -> Result<Vec<SourceTable>, ImportError> {
    let broken = |what: ImportFault| {
        ImportError::Broken(ImportProblem::new(file.path, None, what, ImportHint::ResaveAsXlsx))
    };
    let mut book: XlsxBook<'_> = Xlsx::new(Cursor::new(file.bytes))
        .map_err(|err| broken(ImportFault::NotWorkbook(err.to_string())))?;
    let sheets = book.sheets_metadata().to_vec();
    let sheet_count = u64::try_from(sheets.len()).unwrap_or(u64::MAX);
    if contents.largest.saturating_mul(sheet_count) > MAX_READ {
        let problem = ImportProblem::new(
            file.path,
            None,
            ImportFault::TooManyParts,
            ImportHint::MayBeMalicious,
        );
        return Err(ImportError::TooLarge(problem));
    }
    let mut budget = WorkbookBudget::new(file.path);
    let mut tables = Vec::new();
    let mut comments = comments::read_comments(file.bytes);
    for sheet in sheets {
        let cells = read_sheet(&mut book, &sheet.name, contents, &mut budget);
        let table = cells
            .and_then(|cells| cells.map(|it| it.into_table(&sheet.name, &mut budget)).transpose());
        let table = table.map_err(|it| it.into_error(file.path, &sheet.name))?;
        tables.extend(table.map(|it| SourceTable {
            hidden: sheet.visible != SheetVisible::Visible,
            comments: comments.remove(&sheet.name).unwrap_or_default(),
            ..it
        }));
    }
    Ok(tables)
}

type XlsxBook<'a> = Xlsx<Cursor<&'a [u8]>>;

/// Reason why reading a sheet stopped.
enum ReadStop {
    Unreadable(ReadError),
    Refused(ImportFault, ImportHint),
    TooLarge(ImportError),
}

impl ReadStop {
    const DAMAGED: Self = Self::Refused(ImportFault::DamagedWorkbook, ImportHint::ResaveAsXlsx);
    const ENCRYPTED: Self = Self::Refused(ImportFault::Encrypted, ImportHint::AskWithoutProtection);
    const FOREIGN: Self = Self::Refused(ImportFault::OtherDocument, ImportHint::AskForTable);

    fn into_error(self, path: &str, sheet: &str) -> ImportError {
        let (what, hint) = match self {
            Self::Unreadable(err) => {
                let name = sheet.to_owned();
                let why = err.to_string();
                (ImportFault::UnreadableSheet { name, why }, ImportHint::ResaveAsXlsx)
            }
            Self::Refused(what, hint) => (what, hint),
            Self::TooLarge(err) => return err,
        };
        ImportError::Broken(ImportProblem::new(path, None, what, hint))
    }
}

impl From<quick_xml::Error> for ReadStop {
    fn from(_: quick_xml::Error) -> Self {
        Self::DAMAGED
    }
}

impl From<ReadError> for ReadStop {
    fn from(err: ReadError) -> Self {
        Self::Unreadable(err)
    }
}

/// Cells of a sheet.
#[derive(Default)]
struct SheetCells {
    rows: Vec<TableRow>,
    faulty: Vec<FaultyCell>,
    merged: Vec<Dimensions>,
    comments: Vec<CellComment>,
    struck_out: BTreeMap<u32, String>,
}

/// Reads the cells of a sheet; `None` for a chart.
fn read_sheet(
    book: &mut XlsxBook<'_>,
    name: &str,
    contents: WorkbookContents,
    budget: &mut WorkbookBudget<'_>,
) -> Result<Option<SheetCells>, ReadStop> {
    let merged = if contents.has_merged_cells {
        book.merge_cells_by_sheet_name(name).unwrap_or_default()
    } else {
        Vec::new()
    };
    let mut sheet = SheetCells { merged, ..SheetCells::default() };
    let Ok(mut cells) = book.worksheet_cells_reader(name) else { return Ok(None) };
    let formats: Vec<NumberFormat> = cells
        .styles()
        .iter()
        .map(|style| {
            style.number_format.as_ref().map(|it| NumberFormat::parse_code(&it.format_code))
        })
        .map(Option::unwrap_or_default)
        .collect();
    // The library has the font of a whole cell, but not those of its parts.
    let fonts = cells.styles().iter().map(|it| it.font.as_ref());
    let struck: Vec<bool> = fonts.map(|font| font.is_some_and(|it| it.strikethrough)).collect();
    while let Some((cell, style)) = cells.next_cell_with_style_id()? {
        let (row, column) = cell.get_position();
        let format = formats.get(style).copied().unwrap_or_default();
        let text = cell_text(cell.get_value(), format);
        budget.count_cell(name, row, text.len())?;
        if column >= MAX_COLUMN {
            continue;
        }
        if let DataRef::Error(error) = cell.get_value() {
            sheet.add_fault(row, column, error.to_string());
        }
        if struck.get(style) == Some(&true) {
            sheet.add_struck_out(row, &text);
        } else {
            sheet.add_cell(name, cell.get_position(), text, budget)?;
        }
    }
    drop(cells);
    if contents.has_formulas {
        let Ok(mut cells) = book.worksheet_cells_reader(name) else { return Ok(None) };
        while let Some(cell) = cells.next_cell_with_formula_metadata()? {
            let (row, column) = cell.pos;
            if cell.formula.is_some() && cell.value == DataRef::Empty && column < MAX_COLUMN {
                sheet.add_fault(row, column, String::new());
            }
        }
    }
    Ok(Some(sheet))
}

impl SheetCells {
    fn into_table(
        mut self,
        name: &str,
        budget: &mut WorkbookBudget<'_>,
    ) -> Result<SourceTable, ReadStop> {
        budget.sheets += 1;
        if budget.sheets > MAX_SHEETS {
            return Err(ReadStop::Refused(ImportFault::TooManyParts, ImportHint::MayBeMalicious));
        }
        for region in std::mem::take(&mut self.merged) {
            self.fill_merged(name, region, budget)?;
        }
        let table = SourceTable::new(budget.path, name, self.rows).map_err(ReadStop::TooLarge)?;
        let Self { faulty, comments, struck_out, .. } = self;
        Ok(SourceTable { faulty, comments, struck_out, ..table })
    }

    fn add_struck_out(&mut self, row: u32, text: &str) {
        for word in text.split_whitespace() {
            let line = self.struck_out.entry(row.saturating_add(1)).or_default();
            if !line.is_empty() {
                line.push(' ');
            }
            line.push_str(word);
        }
    }

    fn add_comment(&mut self, row: u32, column: u32, text: &str) {
        let column = usize::try_from(column).unwrap_or(usize::MAX);
        self.comments.extend(CellComment::new(row.saturating_add(1), column, text));
    }

    fn add_fault(&mut self, row: u32, column: u32, error: String) {
        if self.faulty.len() < MAX_FAULTY {
            let column = usize::try_from(column).unwrap_or(usize::MAX);
            self.faulty.push(FaultyCell { line: row.saturating_add(1), column, error });
        }
    }

    /// Adds a cell to the last row, or to a new one.
    fn add_cell(
        &mut self,
        sheet: &str,
        position: (u32, u32),
        text: String,
        budget: &mut WorkbookBudget<'_>,
    ) -> Result<(), ReadStop> {
        if text.is_empty() {
            return Ok(());
        }
        let (row, column) = position;
        let line = row.saturating_add(1);
        let column = usize::try_from(column).unwrap_or(usize::MAX);
        if self.rows.last().is_none_or(|it| it.line != line) {
            self.rows.push(TableRow { line, cells: Vec::new() });
        }
        let Some(row) = self.rows.last_mut() else { return Ok(()) };
        let width = column.saturating_add(1);
        if row.cells.len() < width {
            budget.count_stored_cells(sheet, line, width.saturating_sub(row.cells.len()))?;
            row.cells.resize(width, String::new());
        }
        if let Some(cell) = row.cells.get_mut(column) {
            *cell = text;
        }
        Ok(())
    }

    /// Copies the text of a merged cell to all rows that it spans.
    fn fill_merged(
        &mut self,
        sheet: &str,
        region: Dimensions,
        budget: &mut WorkbookBudget<'_>,
    ) -> Result<(), ReadStop> {
        let first = region.start.0.saturating_add(1);
        let last = region.end.0.saturating_add(1);
        let column = usize::try_from(region.start.1).unwrap_or(usize::MAX);
        let start = self.rows.partition_point(|it| it.line < first);
        let mut rows = self.rows.iter_mut().skip(start).take_while(|it| it.line <= last);
        let top = rows.next().filter(|it| it.line == first);
        let Some(content) = top.map(|it| it.cell(column).to_owned()).filter(|it| !it.is_empty())
        else {
            return Ok(());
        };
        for row in rows {
            budget.count_cell(sheet, row.line, content.len())?;
            let missing = column.saturating_add(1).saturating_sub(row.cells.len());
            budget.count_stored_cells(sheet, row.line, missing)?;
            row.cells.extend(std::iter::repeat_n(String::new(), missing));
            if let Some(cell) = row.cells.get_mut(column).filter(|it| it.is_empty()) {
                cell.clone_from(&content);
            }
        }
        Ok(())
    }
}

/// Amount of data read so far, compared with the limits.
struct WorkbookBudget<'a> {
    path: &'a str,
    sheets: usize,
    /// Number of cells that the file lists.
    cells: usize,
    /// Number of stored cells, including empty ones.
    stored_cells: usize,
    /// Bytes of text.
    text: usize,
}

impl<'a> WorkbookBudget<'a> {
    fn new(path: &'a str) -> Self {
        Self { path, sheets: 0, cells: 0, stored_cells: 0, text: 0 }
    }

    fn count_cell(&mut self, sheet: &str, row: u32, text: usize) -> Result<(), ReadStop> {
        self.cells = self.cells.saturating_add(1);
        self.text = self.text.saturating_add(text);
        self.check_limits(sheet, row)
    }

    fn count_stored_cells(&mut self, sheet: &str, row: u32, cells: usize) -> Result<(), ReadStop> {
        self.stored_cells = self.stored_cells.saturating_add(cells);
        self.check_limits(sheet, row)
    }

    fn check_limits(&self, sheet: &str, row: u32) -> Result<(), ReadStop> {
        if self.cells > MAX_CELLS || self.stored_cells > MAX_STORED_CELLS || self.text > MAX_TEXT {
            let what = ImportFault::LargeSheet(sheet.to_owned());
            let problem = ImportProblem::new(
                self.path,
                row.checked_add(1),
                what,
                ImportHint::ImportSmallerPart,
            );
            return Err(ReadStop::TooLarge(ImportError::TooLarge(problem)));
        }
        Ok(())
    }
}

/// Returns the value of a cell as a spreadsheet shows it.
fn cell_text(value: &DataRef<'_>, format: NumberFormat) -> String {
    match value {
        DataRef::SharedString(it) => (*it).to_owned(),
        DataRef::String(it) | DataRef::DurationIso(it) => it.clone(),
        // Midnight means that no time was given.
        DataRef::DateTimeIso(it) => {
            it.split_once("T00:00").map_or(it.as_str(), |(day, _)| day).to_owned()
        }
        DataRef::Int(it) => it.to_string(),
        DataRef::Float(it) => format.format_number(*it),
        DataRef::Bool(it) => if *it { "yes" } else { "no" }.to_owned(),
        DataRef::DateTime(it) => date_text(*it),
        DataRef::Error(_) | DataRef::Empty => String::new(),
    }
}

/// Formats a date, with its time if it has one.
fn date_text(moment: Moment) -> String {
    let (year, month, day, hour, minute, ..) = moment.to_ymd_hms_milli();
    if moment.as_f64() < 1.0 || moment.is_duration() {
        return format!("{hour:02}:{minute:02}");
    }
    let day = format!("{year:04}-{month:02}-{day:02}");
    if (hour, minute) == (0, 0) { day } else { format!("{day} {hour:02}:{minute:02}") }
}

/// Writes tables as a workbook. All cells are text.
#[cfg(test)]
pub(crate) fn write_workbook(
    tables: &[(String, Vec<Vec<String>>)],
) -> Result<Vec<u8>, rust_xlsxwriter::XlsxError> {
    let mut workbook = rust_xlsxwriter::Workbook::new();
    for (name, rows) in tables {
        let sheet = workbook.add_worksheet();
        sheet.set_name(name)?;

        for (row, cells) in (0..).zip(rows) {
            for (column, text) in (0..).zip(cells).filter(|(_, text)| !text.is_empty()) {
                sheet.write_string(row, column, text)?;
            }
        }
    }
    workbook.save_to_buffer()
}
