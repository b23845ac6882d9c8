//! Reader for `OpenDocument` spreadsheets (`.ods`).
//!
//! The reader of the XLSX library isn't used, because it expands repeated cells to gigabytes.
//!
//! Source: OASIS ODF 1.3, part 3, chapter 9 (tables),
//! <https://docs.oasis-open.org/office/OpenDocument/v1.3/os/part3-schema/OpenDocument-v1.3-os-part3-schema.html>.

#![expect(clippy::wildcard_enum_match_arm, reason = "most kinds of XML events carry no cell")]

use std::{
    collections::BTreeSet,
    io::{Cursor, Read as _},
};

use calamine::Dimensions;
use quick_xml::{
    Reader,
    escape::unescape,
    events::{BytesStart, Event},
};
use zip::ZipArchive;

use super::{
    MAX_COLUMN, ReadStop, SheetCells, WorkbookBudget, inspect::MAX_UNPACKED, number::NumberFormat,
};
use crate::{
    file::{ImportError, SourceFile},
    table::SourceTable,
};

/// Maximum number of spaces that one element stands for.
const MAX_SPACES: u32 = 8;

/// Reads all sheets of an archive that [`inspect`](super::inspect) has accepted.
pub(super) fn read_sheets(file: &SourceFile<'_>) -> Result<Vec<SourceTable>, ImportError> {
    let tables = read_content(file.bytes).ok_or(ReadStop::DAMAGED);
    let tables = tables.and_then(|it| read_tables(&it, &mut WorkbookBudget::new(file.path)));
    tables.map_err(|it| it.into_error(file.path, ""))
}

fn read_content(bytes: &[u8]) -> Option<String> {
    let mut archive = ZipArchive::new(Cursor::new(bytes)).ok()?;
    let mut content = String::new();
    archive.by_name("content.xml").ok()?.take(MAX_UNPACKED).read_to_string(&mut content).ok()?;
    Some(content)
}

/// Returns the attribute with this qualified name; empty if there is none.
pub(super) fn attribute(element: &BytesStart<'_>, name: &str) -> String {
    let mut all = element.attributes();
    let found = all.with_checks(false).map_while(Result::ok).find(|it| it.key.as_ref() == name);
    found.and_then(|it| Some(unescape(it.value.as_ref()).ok()?.into_owned())).unwrap_or_default()
}

/// Returns an attribute that counts something; 1 if there is none.
fn count(element: &BytesStart<'_>, name: &str) -> u32 {
    attribute(element, name).parse().unwrap_or(1).max(1)
}

fn read_tables(xml: &str, budget: &mut WorkbookBudget<'_>) -> Result<Vec<SourceTable>, ReadStop> {
    let mut reader = Reader::from_str(xml);
    reader.config_mut().expand_empty_elements = true;
    let mut tables = Vec::new();
    let mut style = String::new();
    let mut hidden_styles = BTreeSet::new();
    let mut struck_styles = BTreeSet::new();
    loop {
        let event = reader.read_event()?;
        if event == Event::Eof {
            return Ok(tables);
        }
        let Event::Start(element) = event else { continue };
        match element.name().as_ref() {
            "office:text" | "office:presentation" | "office:drawing" => {
                return Err(ReadStop::FOREIGN);
            }
            "style:style" => style = attribute(&element, "style:name"),
            "style:table-properties" if attribute(&element, "table:display") == "false" => {
                hidden_styles.insert(std::mem::take(&mut style));
            }
            "style:text-properties" => {
                let line = attribute(&element, "style:text-line-through-style");
                if !["", "none"].contains(&line.as_str()) && !style.is_empty() {
                    struck_styles.insert(std::mem::take(&mut style));
                }
            }
            "table:table" => {
                let name = attribute(&element, "table:name");
                let hidden = hidden_styles.contains(&attribute(&element, "table:style-name"));
                let cells = read_sheet(&mut reader, &name, &struck_styles, budget)?;
                tables.push(SourceTable { hidden, ..cells.into_table(&name, budget)? });
            }
            _ => {}
        }
    }
}

/// Reads the rows up to the end of a sheet.
fn read_sheet(
    reader: &mut Reader<&[u8]>,
    name: &str,
    struck_styles: &BTreeSet<String>,
    budget: &mut WorkbookBudget<'_>,
) -> Result<SheetCells, ReadStop> {
    let mut sheet = SheetCells::default();
    // The rows that the current element stands for, and its filled cells.
    let mut rows = 0..0_u32;
    let mut filled = Vec::<(u32, String)>::new();
    let mut column = 0_u32;
    // The end of each run of columns, and the style of its cells that name none.
    let mut column_styles = Vec::<(u32, String)>::new();
    loop {
        match reader.read_event()? {
            Event::Start(it) if it.name().as_ref() == "table:table-column" => {
                let start = column_styles.last().map_or(0, |(end, _)| *end);
                let end = start.saturating_add(count(&it, "table:number-columns-repeated"));
                column_styles.push((end, attribute(&it, "table:default-cell-style-name")));
            }
            Event::Start(it) if it.name().as_ref() == "table:table-row" => {
                rows = rows.end..rows.end.saturating_add(count(&it, "table:number-rows-repeated"));
                column = 0;
            }
            Event::Start(it) if it.name().as_ref().ends_with("table-cell") => {
                let end = column.saturating_add(count(&it, "table:number-columns-repeated"));
                let mut comment = String::new();
                let shown = read_text(reader, Some(&mut comment))?;
                sheet.add_comment(rows.start, column, &comment);
                let below = count(&it, "table:number-rows-spanned") - 1;
                if below > 0 {
                    let end = (rows.start.saturating_add(below), column);
                    sheet.merged.push(Dimensions { start: (rows.start, column), end });
                }
                let style = attribute(&it, "table:style-name");
                let run = column_styles.partition_point(|(end, _)| *end <= column);
                let inherited = column_styles.get(run).filter(|_| style.is_empty());
                if attribute(&it, "calcext:value-type") == "error" {
                    sheet.add_fault(rows.start, column, shown);
                } else if struck_styles.contains(inherited.map_or(&style, |(_, name)| name)) {
                    sheet.add_struck_out(rows.start, &shown);
                } else if !shown.is_empty() || !attribute(&it, "office:value-type").is_empty() {
                    let text = cell_text(&it, shown);
                    for at in column..end.min(MAX_COLUMN) {
                        budget.count_cell(name, rows.start, text.len())?;
                        filled.push((at, text.clone()));
                    }
                }
                column = end;
            }
            Event::End(tag) if tag.name().as_ref() == "table:table-row" && !filled.is_empty() => {
                for (row, (at, text)) in
                    rows.clone().flat_map(|row| filled.iter().map(move |it| (row, it)))
                {
                    if row > rows.start {
                        budget.count_cell(name, row, text.len())?;
                    }
                    sheet.add_cell(name, (row, *at), text.clone(), budget)?;
                }
                filled.clear();
            }
            Event::End(it) if it.name().as_ref() == "table:table" => return Ok(sheet),
            Event::Eof => return Err(ReadStop::DAMAGED),
            _ => {}
        }
    }
}

/// Reads the text up to the end of an element, without drawings. The text of a comment goes to
/// `comment`.
fn read_text(
    reader: &mut Reader<&[u8]>,
    mut comment: Option<&mut String>,
) -> Result<String, ReadStop> {
    let mut text = String::new();
    let mut depth = 0_usize;
    let mut paragraphs = 0_usize;
    loop {
        match reader.read_event()? {
            Event::Start(it) if !it.name().as_ref().starts_with("text:") => {
                if it.name().as_ref() == "office:annotation"
                    && let Some(comment) = &mut comment
                {
                    comment.push_str(&read_text(reader, None)?);
                } else {
                    reader.read_to_end(it.name())?;
                }
            }
            Event::Start(it) => {
                match it.name().as_ref() {
                    "text:p" if paragraphs == 0 => paragraphs += 1,
                    "text:p" | "text:line-break" => text.push('\n'),
                    "text:tab" => text.push('\t'),
                    "text:s" => text.extend((0..count(&it, "text:c").min(MAX_SPACES)).map(|_| ' ')),
                    _ => {}
                }
                depth += 1;
            }
            Event::End(_) if depth == 0 => return Ok(text),
            Event::End(_) => depth -= 1,
            Event::Text(it) if depth > 0 => text.push_str(&it.xml10_content()),
            Event::GeneralRef(it) => {
                text.push_str(&unescape(&format!("&{};", it.xml10_content())).unwrap_or_default());
            }
            Event::Eof => return Err(ReadStop::DAMAGED),
            _ => {}
        }
    }
}

/// Returns the value of a cell. `shown` is its text, in which numbers and dates are rounded and
/// follow a locale.
fn cell_text(cell: &BytesStart<'_>, shown: String) -> String {
    let number = |code: &str| {
        let value = attribute(cell, "office:value").parse().ok()?;
        Some(NumberFormat::parse_code(code).format_number(value))
    };
    match attribute(cell, "office:value-type").as_str() {
        // The shown text keeps the zeros of ids such as 1.10 and 007.
        "float" if shown.parse::<f64>().is_ok_and(|it| Some(it.to_string()) == number("")) => shown,
        "float" | "currency" => number("").unwrap_or(shown),
        "percentage" => number("0%").unwrap_or(shown),
        "boolean" if attribute(cell, "office:boolean-value") == "true" => "yes".to_owned(),
        "boolean" => "no".to_owned(),
        "date" => {
            let moment: String = attribute(cell, "office:date-value").chars().take(16).collect();
            moment.trim_end_matches("T00:00").replace('T', " ")
        }
        _ => shown,
    }
}
