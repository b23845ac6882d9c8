//! Checks of a workbook before the XLSX library reads it: sizes, and cell references that the
//! library doesn't check.
//!
//! Source for XLSX: Office Open XML, ECMA-376, part 1, clause 18,
//! <https://ecma-international.org/publications-and-standards/standards/ecma-376/>.

use std::io::{Cursor, Read as _};

use quick_xml::{
    Reader,
    events::{BytesStart, Event},
};
use zip::{ZipArchive, result::ZipError};

use crate::file::{
    ImportError, ImportProblem, SourceFile,
    fault::{ImportFault, ImportHint},
};

/// Maximum unpacked size of a workbook, in bytes.
pub(super) const MAX_UNPACKED: u64 = 32 << 20;
/// Maximum number of files in the archive.
const MAX_PARTS: usize = 2000;
/// Maximum number of elements in the file with fonts, colours and number formats.
const MAX_STYLES: usize = 500_000;

/// Kind of document in a ZIP archive.
#[derive(Debug, Default, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum ArchiveKind {
    #[default]
    Xlsx,
    OpenDocument,
    /// A text document or a presentation.
    Foreign,
    Encrypted,
}

/// Properties of a workbook's content.
#[derive(Debug, Default, Clone, Copy, PartialEq, Eq)]
pub(super) struct WorkbookContents {
    pub(super) has_formulas: bool,
    pub(super) has_merged_cells: bool,
    /// Unpacked size of the largest file in the archive, in bytes.
    pub(super) largest: u64,
    /// Unpacked size of all files, in bytes.
    pub(super) unpacked: u64,
    /// Number of sheets that the workbook lists.
    pub(super) sheets: u64,
    pub(super) kind: ArchiveKind,
}

/// Unpacks and checks every file of the archive, within limits.
pub(super) fn inspect_workbook(file: &SourceFile<'_>) -> Result<WorkbookContents, ImportError> {
    let broken = |_cause: ZipError| {
        let what = ImportFault::DamagedWorkbook;
        ImportError::Broken(ImportProblem::new(file.path, None, what, ImportHint::ResaveAsXlsx))
    };
    let large = |what: ImportFault| {
        Err(ImportError::TooLarge(ImportProblem::new(
            file.path,
            None,
            what,
            ImportHint::MayBeMalicious,
        )))
    };
    let mut archive = ZipArchive::new(Cursor::new(file.bytes)).map_err(broken)?;
    if archive.len() > MAX_PARTS {
        return large(ImportFault::TooManyParts);
    }
    let mut remaining = MAX_UNPACKED;
    let mut contents = WorkbookContents::default();
    for index in 0..archive.len() {
        let part = archive.by_index(index).map_err(broken)?;
        let name = part.name().map_err(broken)?.to_ascii_lowercase();
        let mut bytes = Vec::new();
        let result = part.take(remaining.saturating_add(1)).read_to_end(&mut bytes);
        let size = result.map_err(|err| broken(ZipError::Io(err)))?;
        let size = u64::try_from(size).unwrap_or(u64::MAX);
        remaining = match remaining.checked_sub(size) {
            Some(remaining) => remaining,
            None => return large(ImportFault::TooLargeUnpacked),
        };
        contents.largest = contents.largest.max(size);
        contents.unpacked += size;
        contents.kind = contents.kind.max(match name.as_str() {
            "content.xml" => ArchiveKind::OpenDocument,
            "word/document.xml" | "ppt/presentation.xml" => ArchiveKind::Foreign,
            _ => ArchiveKind::Xlsx,
        });
        if name.ends_with("sharedstrings.xml") && has_impossible_string_count(&bytes) {
            return large(ImportFault::ImpossibleSharedStringCount);
        }
        if !inspect_xml(&bytes, &mut contents) {
            let problem = ImportProblem::new(
                file.path,
                None,
                ImportFault::DamagedWorkbook,
                ImportHint::ResaveAsXlsx,
            );
            return Err(ImportError::Broken(problem));
        }
    }
    Ok(contents)
}

/// Returns whether the stated number of shared strings is impossibly high. The XLSX library
/// reserves memory for that number.
fn has_impossible_string_count(bytes: &[u8]) -> bool {
    let start = String::from_utf8_lossy(bytes.get(..4096).unwrap_or(bytes)).into_owned();
    start.split("uniqueCount").skip(1).any(|rest| {
        let digits: String = rest
            .chars()
            .skip_while(|it| !it.is_ascii_digit())
            .take_while(char::is_ascii_digit)
            .collect();
        digits.parse::<usize>().map_or(true, |it| it > bytes.len())
    })
}

/// Reads the properties of an XML file of the archive. Returns `false` if the XLSX library can't
/// read it safely.
fn inspect_xml(bytes: &[u8], contents: &mut WorkbookContents) -> bool {
    let mut reader = Reader::from_reader(bytes);
    // The same setting as in the XLSX library, so that both find the same elements.
    reader.config_mut().check_end_names = false;
    let mut styles = 0_usize;
    let mut is_styles = false;
    loop {
        let (element, is_empty) = match reader.read_event() {
            Ok(Event::Start(it)) => (it, false),
            Ok(Event::Empty(it)) => (it, true),
            // A parse error is harmless: either the file isn't XML, such as an image, or the XLSX
            // library stops at the same error.
            Ok(Event::Eof) | Err(_) => return true,
            Ok(_) => continue,
        };
        match element.local_name().as_ref() {
            "styleSheet" => is_styles = true,
            "sheet" => contents.sheets += 1,
            "encryption-data" => contents.kind = ArchiveKind::Encrypted,
            "f" => contents.has_formulas = true,
            "mergeCells" if !is_empty => contents.has_merged_cells = true,
            _ => {}
        }
        styles += usize::from(is_styles);
        if styles > MAX_STYLES || !has_valid_references(&element) {
            return false;
        }
    }
}

/// Returns whether the cell references in an element of a sheet are valid.
fn has_valid_references(element: &BytesStart<'_>) -> bool {
    let names: &[&str] = match element.local_name().as_ref() {
        "row" | "c" => &["r"],
        "dimension" | "mergeCell" | "f" => &["ref"],
        _ => return true,
    };
    element.attributes().with_checks(false).all(|attribute| {
        attribute.is_ok_and(|it| {
            !names.contains(&it.key.as_ref()) || is_valid_reference(it.value.as_ref())
        })
    })
}

/// Returns whether a reference like `A1`, `7` or `A1:C5` is valid. Columns end at XFD, rows at
/// 1,048,576.
fn is_valid_reference(reference: &str) -> bool {
    // Returns (column, row). A column is (number of letters, letters), so that AA sorts after Z.
    let parse = |text: &str| {
        let digits = text.trim_start_matches(|it: char| it.is_ascii_alphabetic());
        let letters = text.len().saturating_sub(digits.len());
        let column = text.get(..letters).unwrap_or_default().to_ascii_uppercase();
        let is_valid = letters <= 3 && digits.len() <= 7;
        is_valid.then(|| ((letters, column), digits.parse::<u32>().unwrap_or_default()))
    };
    match reference.split_once(':') {
        None => parse(reference).is_some(),
        Some((from, to)) => {
            parse(from).zip(parse(to)).is_some_and(|(from, to)| from.0 <= to.0 && from.1 <= to.1)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn invalid_cell_references_are_found() {
        for valid in ["A1", "7", "XFD1048576", "A1:C5", "Z3:AA3", "", "?"] {
            assert!(is_valid_reference(valid), "{valid}");
        }
        for invalid in ["A9999999999", "AAAAAAAAAA1", "99999999", "B2:A5", "A5:B2", "AA1:Z1"] {
            assert!(!is_valid_reference(invalid), "{invalid}");
        }
    }
}
