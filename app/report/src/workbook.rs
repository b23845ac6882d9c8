//! The record and plans as Excel workbooks: one table for each sheet, with a filter, and with
//! figures as numbers.
//!
//! **Invariant:** no cell holds a formula. The record's sheets of answers and actions can be
//! imported again.

mod record_sheets;

use std::borrow::Cow;

use muster_base::{exact::Exact, time::Date};
use muster_core::text::{
    i18n::{self, tr},
    labels,
};
use muster_formats::answers::sheet;
use rust_xlsxwriter::{
    DocProperties, ExcelDateTime, Format, FormatAlign, Workbook, Worksheet, XlsxError,
};

use super::{ReportCounts, ReportError, record::RecordFacts};

/// Maximum length of a cell in UTF-16 units, less the apostrophe that the import may need.
const MAX_CELL: usize = 32_766;
/// Maximum width of a column, in characters.
const MAX_WIDTH: u32 = 60;
/// Width down to which columns are narrowed to fit on a page, in characters.
const NARROW_WIDTH: u32 = 26;
/// Width of a sheet that is still legible on one page, in characters.
const PAGE_WIDTH: u32 = 160;
/// Rows that decide the widths of columns. Later rows rarely widen them, and measuring a long list
/// takes time.
const MEASURED_ROWS: usize = 500;
/// First year that Excel can store as a date.
const FIRST_YEAR: u16 = 1900;
/// Number of the paper size A4 in Excel.
const A4: u8 = 9;
/// Height of a line of text, in points.
const LINE_HEIGHT: f64 = 15.0;
/// Maximum height of a row, in points.
const MAX_HEIGHT: f64 = 405.0;

/// A cell of a sheet.
#[derive(Debug, Clone, PartialEq)]
enum SheetCell {
    Text(String),
    Number(f64),
    Day(Date),
}

impl SheetCell {
    fn text(text: impl Into<String>) -> Self {
        Self::Text(text.into())
    }

    fn count(n: usize) -> Self {
        Self::Number(f64::from(u32::try_from(n).unwrap_or(u32::MAX)))
    }

    /// Creates a cell with a score of four decimal places, or an empty cell.
    fn score(value: Option<&Exact>) -> Self {
        value.and_then(to_number).map_or_else(|| Self::text(""), Self::Number)
    }

    /// Creates a cell with a date, or an empty cell.
    fn day(day: Option<Date>) -> Self {
        match day {
            Some(day) if day.parts().0 >= FIRST_YEAR => Self::Day(day),
            other => Self::text(other.map_or_default(labels::format_day)),
        }
    }

    fn width(&self) -> usize {
        match self {
            Self::Text(text) => text.lines().map(|it| it.chars().count()).max().unwrap_or(0),
            Self::Number(_) => 6,
            Self::Day(_) => 10,
        }
    }
}

/// Returns a score with four decimal places.
fn to_number(value: &Exact) -> Option<f64> {
    value.display(4).parse().ok()
}

/// A sheet with one table.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct WorkbookSheet {
    name: String,
    header: Vec<String>,
    rows: Vec<Vec<SheetCell>>,
}

impl WorkbookSheet {
    /// Creates a sheet of text. The first row is the header.
    pub(super) fn of_text(name: &str, rows: Vec<Vec<String>>) -> Self {
        let mut rows = rows.into_iter();
        let header = rows.next().unwrap_or_default();
        let rows = rows.map(|row| row.into_iter().map(SheetCell::Text).collect()).collect();
        Self { name: name.to_owned(), header, rows }
    }
}

/// Writes the workbook of the record.
pub(super) fn write_record(record: &RecordFacts) -> Result<(Vec<u8>, ReportCounts), ReportError> {
    let sheets = record_sheets::record_sheets(record);
    let title = tr!("reports-record-title", title = &record.assessment.title);
    let counts = ReportCounts { parts: Some(sheets.len()), ..ReportCounts::of_rows(record) };
    Ok((write_sheets(&title, &sheets)?, counts))
}

/// Writes a workbook of these sheets. The same sheets give the same bytes.
pub(super) fn write_sheets(title: &str, sheets: &[WorkbookSheet]) -> Result<Vec<u8>, ReportError> {
    let mut book = Workbook::new();
    let to_error =
        |err: XlsxError| ReportError::Format { format: "Excel workbook", why: err.to_string() };
    let fixed_date = ExcelDateTime::from_ymd(2000, 1, 1).map_err(to_error)?;
    let properties = DocProperties::new()
        .set_title(title)
        .set_custom_property("Language", i18n::current_locale().code());
    book.set_properties(&properties.set_creation_datetime(&fixed_date));
    for sheet in sheets {
        fill_sheet(book.add_worksheet(), sheet).map_err(to_error)?;
    }
    book.save_to_buffer().map_err(to_error)
}

fn fill_sheet(worksheet: &mut Worksheet, sheet: &WorkbookSheet) -> Result<(), XlsxError> {
    let header = Format::new().set_bold().set_background_color(0xE6_EBFA).set_text_wrap();
    let top = Format::new().set_align(FormatAlign::Top);
    let wrapped = top.clone().set_text_wrap();
    let day = top.clone().set_num_format("yyyy-mm-dd");
    worksheet.set_name(&sheet.name)?;
    worksheet.set_freeze_panes(1, 0)?;
    // In print a sheet is one page wide, and every page has the header.
    worksheet.set_paper_size(A4).set_landscape().set_print_fit_to_pages(1, 0);
    worksheet.set_repeat_rows(0, 0)?.set_footer("&L&A&R&P / &N");
    let widths = column_widths(sheet);
    for (column, width) in (0..).zip(&widths) {
        worksheet.set_column_width(column, *width)?;
    }
    for (column, title) in (0..).zip(&sheet.header) {
        worksheet.write_string_with_format(0, column, sheet::workbook_text(title), &header)?;
    }
    for (row, cells) in (1..).zip(&sheet.rows) {
        worksheet.set_row_height(row, row_height(cells, &widths))?;
        for (column, cell) in (0..).zip(cells) {
            match cell {
                SheetCell::Text(text) if text.is_empty() => {}
                SheetCell::Text(text) => {
                    worksheet.write_string_with_format(
                        row,
                        column,
                        sheet::workbook_text(&fit_cell(text)),
                        &wrapped,
                    )?;
                }
                SheetCell::Number(number) => {
                    worksheet.write_number_with_format(row, column, *number, &top)?;
                }
                SheetCell::Day(date) => {
                    let (year, month, day_of_month) = date.parts();
                    let date = ExcelDateTime::from_ymd(year, month, day_of_month)?;
                    worksheet.write_datetime_with_format(row, column, &date, &day)?;
                }
            }
        }
    }
    let rows = sheet.rows.len();
    let columns = sheet.header.len();
    if let (Ok(rows @ 1..), Ok(columns @ 1..)) = (u32::try_from(rows), u16::try_from(columns)) {
        worksheet.autofilter(0, 0, rows, columns - 1)?;
    }
    Ok(())
}

/// Shortens `text` to the maximum length of a cell, with a remark.
fn fit_cell(text: &str) -> Cow<'_, str> {
    let length = |it: &str| it.chars().map(char::len_utf16).sum::<usize>();
    if text.len() <= MAX_CELL || length(text) <= MAX_CELL {
        return text.into();
    }
    let remark = tr!("reports-cell-cut", n = text.chars().count());
    let mut remaining = MAX_CELL.saturating_sub(length(&remark));
    let fits = |it: &char| {
        let left = remaining.checked_sub(it.len_utf16());
        remaining = left.unwrap_or(0);
        left.is_some()
    };
    let beginning: String = text.chars().take_while(fits).collect();
    format!("{beginning}{remark}").into()
}

/// Returns the height in which the wrapped texts of a row fit. Not every program computes it when
/// it opens a file.
fn row_height(cells: &[SheetCell], widths: &[f64]) -> f64 {
    let line_count = |text: &str, width: f64| -> f64 {
        let length = |it: &str| f64::from(u32::try_from(it.chars().count()).unwrap_or(u32::MAX));
        text.lines().map(|it| (length(it) / width).ceil().max(1.0)).sum()
    };
    let mut lines = 1.0_f64;
    for (cell, width) in cells.iter().zip(widths) {
        if let SheetCell::Text(text) = cell {
            lines = lines.max(line_count(text, *width));
        }
    }
    (lines * LINE_HEIGHT).min(MAX_HEIGHT)
}

/// Returns the width of each column: that of its longest line in the first [`MEASURED_ROWS`] rows,
/// up to [`MAX_WIDTH`]. Wide columns get narrower until the sheet fits on a page.
fn column_widths(sheet: &WorkbookSheet) -> Vec<f64> {
    let mut widths: Vec<usize> = sheet.header.iter().map(|it| it.chars().count() + 3).collect();
    for row in sheet.rows.iter().take(MEASURED_ROWS) {
        for (widest, cell) in widths.iter_mut().zip(row) {
            *widest = (*widest).max(cell.width() + 1);
        }
    }
    let widths: Vec<u32> =
        widths.into_iter().map(|it| u32::try_from(it).unwrap_or(u32::MAX)).collect();
    let limited = |max: u32| widths.iter().map(move |it| (*it).clamp(8, max));
    let max = (NARROW_WIDTH..=MAX_WIDTH).rev().find(|it| limited(*it).sum::<u32>() <= PAGE_WIDTH);
    limited(max.unwrap_or(NARROW_WIDTH)).map(f64::from).collect()
}
