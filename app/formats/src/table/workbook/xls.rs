//! Reader for the workbooks of Excel 97 to 2003 (`.xls`): a compound file with a stream of BIFF8
//! records.
//!
//! The reader of the XLSX library isn't used, because it allocates as much memory as the file asks
//! for.
//!
//! Source: MS-XLS, section 2.4 (records),
//! <https://learn.microsoft.com/en-us/openspecs/office_file_formats/ms-xls/cd03cb5f-ca02-4934-a391-bb674cb8aa06>.

use std::{
    collections::BTreeMap,
    io::{Cursor, Read as _},
};

use calamine::{Dimensions, ExcelDateTime, ExcelDateTimeType};
use cfb::CompoundFile;

use super::{
    MAX_COLUMN, ReadStop, SheetCells, WorkbookBudget, date_text, inspect::MAX_UNPACKED,
    number::NumberFormat,
};
use crate::{
    file::{
        ImportError, SourceFile,
        fault::{ImportFault, ImportHint},
    },
    table::SourceTable,
};

/// Types of records, as the MS-XLS specification numbers them.
const FORMULA: u16 = 0x06;
const END: u16 = 0x0A;
const COMMENT: u16 = 0x1C;
const DATE_MODE: u16 = 0x22;
const PASSWORD: u16 = 0x2F;
const FONT: u16 = 0x31;
const CONTINUE: u16 = 0x3C;
const OBJECT: u16 = 0x5D;
const SHEET: u16 = 0x85;
const SHORT_NUMBERS: u16 = 0xBD;
const STYLE: u16 = 0xE0;
const MERGED: u16 = 0xE5;
const SHARED_STRINGS: u16 = 0xFC;
const SHARED_STRING: u16 = 0xFD;
const OBJECT_TEXT: u16 = 0x1B6;
const NUMBER: u16 = 0x203;
const LABEL: u16 = 0x204;
const BOOL_OR_ERROR: u16 = 0x205;
const FORMULA_TEXT: u16 = 0x207;
const SHORT_NUMBER: u16 = 0x27E;
const FORMAT: u16 = 0x41E;
const BEGIN: u16 = 0x809;

/// Reads all sheets of a compound file.
pub(super) fn read_sheets(file: &SourceFile<'_>) -> Result<Vec<SourceTable>, ImportError> {
    let mut budget = WorkbookBudget::new(file.path);
    let tables = read_stream(file.bytes).and_then(|it| read_records(&it, &mut budget));
    tables.map_err(|it| it.into_error(file.path, ""))
}

/// Returns the stream with the records, or tells what else the compound file is.
fn read_stream(bytes: &[u8]) -> Result<Vec<u8>, ReadStop> {
    let mut streams = CompoundFile::open(Cursor::new(bytes)).map_err(|_cut| ReadStop::DAMAGED)?;
    if streams.exists("/EncryptedPackage") {
        return Err(ReadStop::ENCRYPTED);
    }
    if streams.exists("/Book") && !streams.exists("/Workbook") {
        return Err(ReadStop::Refused(ImportFault::OldExcel, ImportHint::ResaveAsXlsx));
    }
    let stream = streams.open_stream("/Workbook").map_err(|_missing| ReadStop::FOREIGN)?;
    let mut content = Vec::new();
    stream.take(MAX_UNPACKED).read_to_end(&mut content).map_err(|_cut| ReadStop::DAMAGED)?;
    Ok(content)
}

/// A record that is being read. Long ones go on in `CONTINUE` records.
struct Record<'a> {
    kind: u16,
    data: &'a [u8],
    /// The stream after `data`.
    rest: &'a [u8],
}

impl<'a> Record<'a> {
    /// Returns the record at the beginning of `stream`.
    fn first(stream: &'a [u8]) -> Option<Self> {
        let ([a, b, c, d], rest) = stream.split_first_chunk()?;
        let (data, rest) = rest.split_at_checked(u16::from_le_bytes([*c, *d]).into())?;
        Some(Self { kind: u16::from_le_bytes([*a, *b]), data, rest })
    }

    /// Moves on to the continuation if the data is used up; `None` at the end of the record.
    fn refill(&mut self) -> Option<()> {
        while self.data.is_empty() {
            let next = Self::first(self.rest).filter(|it| it.kind == CONTINUE)?;
            self.data = next.data;
            self.rest = next.rest;
        }
        Some(())
    }

    fn bytes<const N: usize>(&mut self) -> Option<[u8; N]> {
        self.refill()?;
        let (bytes, data) = self.data.split_first_chunk()?;
        self.data = data;
        Some(*bytes)
    }

    fn short(&mut self) -> Option<u16> {
        self.bytes().map(u16::from_le_bytes)
    }

    fn long(&mut self) -> Option<usize> {
        usize::try_from(u32::from_le_bytes(self.bytes()?)).ok()
    }

    fn text(&mut self) -> Option<String> {
        let length = self.short()?;
        self.characters(length.into())
    }

    /// Reads a text of `length` UTF-16 units. Each continuation states again whether a unit takes
    /// one byte or two.
    fn characters(&mut self, length: usize) -> Option<String> {
        let [mut flags] = self.bytes()?;
        let runs = if flags & 8 == 0 { 0 } else { usize::from(self.short()?) * 4 };
        let phonetics = if flags & 4 == 0 { 0 } else { self.long()? };
        let mut units = Vec::new();
        for _ in 0..length {
            if self.data.is_empty() {
                [flags] = self.bytes()?;
            }
            let is_narrow = flags & 1 == 0;
            units.push(if is_narrow {
                u8::from_le_bytes(self.bytes()?).into()
            } else {
                self.short()?
            });
        }
        for _ in 0..runs.saturating_add(phonetics) {
            self.bytes::<1>()?;
        }
        Some(String::from_utf16_lossy(&units))
    }
}

/// Data that all sheets share.
#[derive(Default)]
struct SharedData {
    /// Name of each sheet and whether it is hidden, by its position in the stream.
    sheets: BTreeMap<usize, (String, bool)>,
    strings: Vec<String>,
    /// Number formats by id; `None` for dates.
    formats: BTreeMap<u16, Option<NumberFormat>>,
    /// Whether each font is struck out.
    fonts: Vec<bool>,
    /// Number of the font and id of the number format of each style.
    styles: Vec<(u16, u16)>,
    is_1904: bool,
}

impl SharedData {
    /// Takes a record of the first part of the stream; `None` if it is damaged.
    fn take(&mut self, record: &mut Record<'_>) -> Option<()> {
        match record.kind {
            DATE_MODE => self.is_1904 = record.short()? == 1,
            FONT => self.fonts.push(record.short().and_then(|_height| record.short())? & 8 != 0),
            STYLE => self.styles.push((record.short()?, record.short()?)),
            FORMAT => {
                let id = record.short()?;
                let code = record.text()?;
                let is_number = !NumberFormat::is_date(&code);
                self.formats.insert(id, is_number.then(|| NumberFormat::parse_code(&code)));
            }
            SHEET => {
                let position = record.long()?;
                let [state, kind, length] = record.bytes()?;
                let name = record.characters(length.into())?;
                // Other kinds are charts and macros.
                if kind == 0 {
                    self.sheets.insert(position, (name, state & 3 != 0));
                }
            }
            SHARED_STRINGS => {
                let count = record.long().and_then(|_uses| record.long())?;
                while self.strings.len() < count.min(super::MAX_CELLS) && record.refill().is_some()
                {
                    self.strings.push(record.text()?);
                }
            }
            _ => {}
        }
        Some(())
    }

    fn is_struck_out(&self, style: u16) -> bool {
        let (font, _) = self.styles.get(usize::from(style)).copied().unwrap_or_default();
        // No font has the number 4 (MS-XLS 2.5.129).
        self.fonts.get(usize::from(font) - usize::from(font > 4)) == Some(&true)
    }

    fn number_text(&self, style: u16, number: f64) -> String {
        let (_, id) = self.styles.get(usize::from(style)).copied().unwrap_or_default();
        let format = self.formats.get(&id).copied().unwrap_or_else(|| match id {
            2 | 4 => Some(NumberFormat::parse_code("0.00")),
            9 | 10 => Some(NumberFormat::parse_code("0%")),
            14..=22 | 45..=47 => None,
            _ => Some(NumberFormat::default()),
        });
        if format.is_none() && (0.0..3e6).contains(&number) {
            return date_text(ExcelDateTime::new(
                number,
                ExcelDateTimeType::DateTime,
                self.is_1904,
            ));
        }
        format.unwrap_or_default().format_number(number)
    }

    /// Returns the styles and values of a record of cells, from left to right; `None` if it is
    /// damaged.
    fn values(&self, record: &mut Record<'_>) -> Option<Vec<(u16, CellValue)>> {
        let number = |style, number| Ok(self.number_text(style, number));
        let mut values = Vec::new();
        while matches!(record.kind, SHORT_NUMBER | SHORT_NUMBERS) && record.data.len() >= 6 {
            let style = record.short()?;
            values.push((style, number(style, short_number(record.bytes()?))));
        }
        if !values.is_empty() {
            return Some(values);
        }
        let style = record.short()?;
        let value = match record.kind {
            SHARED_STRING => Ok(self.strings.get(record.long()?)?.clone()),
            LABEL => Ok(record.text()?),
            BOOL_OR_ERROR => record.bytes().map(|[value, kind]| flag_value(value, kind))?,
            _ => match (record.kind, record.bytes::<8>()?) {
                (FORMULA, [kind @ (1 | 2), _, value, .., 0xff, 0xff]) => {
                    flag_value(value, kind - 1)
                }
                // A text follows in a record of its own.
                (FORMULA, [.., 0xff, 0xff]) => Ok(String::new()),
                (_, bytes) => number(style, f64::from_le_bytes(bytes)),
            },
        };
        Some(vec![(style, value)])
    }
}

/// Texts of the boxes on a sheet. A comment is such a box, and a later record that ties it to a
/// cell.
#[derive(Default)]
struct DrawnObjects {
    /// Id of the object whose records are being read.
    current: u16,
    texts: BTreeMap<u16, String>,
}

impl DrawnObjects {
    /// Takes a record. Returns row, column and text if it completes a comment.
    fn take(&mut self, record: &mut Record<'_>) -> Option<(u16, u16, String)> {
        let [row, column, _, id] =
            [record.short()?, record.short()?, record.short()?, record.short()?];
        match record.kind {
            OBJECT => self.current = id,
            OBJECT_TEXT => {
                let length = record.short().and_then(|_unused| record.short())?;
                // The characters begin in the continuation.
                record.data = &[];
                self.texts.insert(self.current, record.characters(length.into())?);
            }
            _ => return Some((row, column, self.texts.remove(&id)?)),
        }
        None
    }
}

/// Text of a cell, or the error that it shows.
type CellValue = Result<String, &'static str>;

/// Returns a truth value if `kind` is 0, and otherwise the error with the code `value`.
fn flag_value(value: u8, kind: u8) -> CellValue {
    match (kind, value) {
        (0, 0) => Ok("no".to_owned()),
        (0, _) => Ok("yes".to_owned()),
        (_, 0x07) => Err("#DIV/0!"),
        (_, 0x17) => Err("#REF!"),
        (_, 0x1D) => Err("#NAME?"),
        (_, 0x2A) => Err("#N/A"),
        (_, _) => Err("#VALUE!"),
    }
}

/// Decodes a number of four bytes. Its lowest bits tell whether it counts hundredths, and whether
/// it is an integer.
fn short_number(bytes: [u8; 4]) -> f64 {
    let bits = u32::from_le_bytes(bytes);
    let number = if bits & 2 == 0 {
        f64::from_bits(u64::from(bits & !3) << 32)
    } else {
        f64::from(i32::from_le_bytes(bytes) >> 2)
    };
    if bits & 1 == 0 { number } else { number / 100.0 }
}

/// Reads the stream in one pass, so that sheets which claim the same position cost nothing extra.
fn read_records(
    stream: &[u8],
    budget: &mut WorkbookBudget<'_>,
) -> Result<Vec<SourceTable>, ReadStop> {
    let mut shared = SharedData::default();
    let mut rest = stream;
    loop {
        let mut record = Record::first(rest).ok_or(ReadStop::DAMAGED)?;
        if record.kind == PASSWORD {
            return Err(ReadStop::ENCRYPTED);
        }
        shared.take(&mut record).ok_or(ReadStop::DAMAGED)?;
        rest = record.rest;
        if record.kind == END {
            break;
        }
    }
    let mut tables = Vec::new();
    for (position, (name, hidden)) in &shared.sheets {
        let is_ahead = *position >= stream.len() - rest.len();
        rest = stream.get(*position..).filter(|_| is_ahead).ok_or(ReadStop::DAMAGED)?;
        let cells = read_sheet(&shared, name, &mut rest, budget)?;
        tables.push(SourceTable { hidden: *hidden, ..cells.into_table(name, budget)? });
    }
    Ok(tables)
}

/// Reads the sheet at the beginning of `stream`, and moves `stream` to its end.
fn read_sheet(
    shared: &SharedData,
    name: &str,
    stream: &mut &[u8],
    budget: &mut WorkbookBudget<'_>,
) -> Result<SheetCells, ReadStop> {
    let mut sheet = SheetCells::default();
    let mut objects = DrawnObjects::default();
    // Charts within a sheet are nested between `BEGIN` and `END`.
    let mut depth = 0_usize;
    let mut row = 0;
    let mut column = 0;
    let mut style = 0;
    loop {
        let mut record = Record::first(stream).ok_or(ReadStop::DAMAGED)?;
        let mut values = Some(Vec::new());
        match record.kind {
            BEGIN => depth += 1,
            END => depth = depth.saturating_sub(1),
            _ if depth > 1 => {}
            FORMULA_TEXT => values = record.text().map(|it| vec![(style, Ok(it))]),
            OBJECT | OBJECT_TEXT | COMMENT => {
                if let Some((row, column, text)) = objects.take(&mut record) {
                    sheet.add_comment(row.into(), column.into(), &text);
                }
            }
            MERGED => {
                let areas = record.data.get(2..).unwrap_or_default().as_chunks::<8>().0;
                let number = |low, high| u32::from(u16::from_le_bytes([low, high]));
                sheet.merged.extend(areas.iter().map(|it| Dimensions {
                    start: (number(it[0], it[1]), number(it[4], it[5])),
                    end: (number(it[2], it[3]), number(it[6], it[7])),
                }));
            }
            FORMULA | SHORT_NUMBERS | SHARED_STRING | NUMBER | LABEL | BOOL_OR_ERROR
            | SHORT_NUMBER => {
                (row, column) = record.short().zip(record.short()).ok_or(ReadStop::DAMAGED)?;
                values = shared.values(&mut record);
            }
            _ => {}
        }
        for (column, cell) in (u32::from(column)..MAX_COLUMN).zip(values.ok_or(ReadStop::DAMAGED)?)
        {
            let value;
            (style, value) = cell;
            budget.count_cell(name, row.into(), value.as_ref().map_or(0, String::len))?;
            match value {
                Ok(text) if shared.is_struck_out(style) => sheet.add_struck_out(row.into(), &text),
                Ok(text) => sheet.add_cell(name, (row.into(), column), text, budget)?,
                Err(error) => sheet.add_fault(row.into(), column, error.to_owned()),
            }
        }
        *stream = record.rest;
        if depth == 0 {
            return Ok(sheet);
        }
    }
}
