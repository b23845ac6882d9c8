//! Encoding, delimiter and unclosed quotation marks of CSV files.
//!
//! Source of the rules for quoting: RFC 4180, section 2, <https://www.rfc-editor.org/rfc/rfc4180>.

use muster_base::text::{self, DecodedText};

use super::workbook;
use crate::file::{
    ImportError, ImportProblem, SourceFile,
    fault::{ImportFault, ImportHint},
};

/// Possible delimiters. If two occur equally often, the one listed first is used, because it is
/// rarer in ordinary text.
const DELIMITERS: [u8; 4] = *b"\t;,|";

/// Decodes a file, or says why it has no text.
pub(crate) fn decode<'a>(file: &SourceFile<'a>) -> Result<DecodedText<'a>, ImportError> {
    let broken = |line, what: ImportFault, hint: ImportHint| {
        Err(ImportError::Broken(ImportProblem::new(file.path, line, what, hint)))
    };
    let Some(decoded) = text::decode(file.bytes) else {
        if let Some(err) = workbook::damaged_workbook(file) {
            return Err(err);
        }
        let before = file.bytes.utf8_chunks().next().map_or("", |it| it.valid());
        let line = u32::try_from(before.split('\n').count()).ok();
        return broken(line, ImportFault::NotUtf8, ImportHint::SaveFileAsUtf8);
    };
    if decoded.text.trim().is_empty() {
        return broken(None, ImportFault::Empty, ImportHint::ChooseAnotherFile);
    }
    Ok(decoded)
}

/// Removes a first line like `sep=;`, which tells Excel the delimiter, and returns that delimiter
/// with the remaining text.
pub(crate) fn declared_delimiter(text: &str) -> (Option<u8>, &str) {
    let (first, rest) = text.split_once('\n').unwrap_or((text, ""));
    let declared = first.trim_end_matches('\r').trim_matches('"');
    let declared = declared.get(..4).filter(|it| it.eq_ignore_ascii_case("sep=")).and_then(|_| {
        let [delimiter] = declared.as_bytes().get(4..)? else { return None };
        Some(*delimiter)
    });
    if declared.is_some() { (declared, rest) } else { (None, text) }
}

/// Returns the delimiter that occurs most often in the first rows, outside quotation marks.
pub(crate) fn detect_delimiter(text: &str) -> u8 {
    let mut counts = [0_usize; DELIMITERS.len()];
    let mut quoted = false;
    let mut rows = 0;
    for byte in text.bytes() {
        match byte {
            b'"' => quoted = !quoted,
            b'\n' | b'\r' if !quoted => {
                // The first rows may be titles without a delimiter.
                rows += 1;
                if counts.iter().any(|it| *it > 0) || rows > 100 {
                    break;
                }
            }
            _ if !quoted => {
                let index = DELIMITERS.iter().position(|it| *it == byte);
                if let Some(count) = index.and_then(|it| counts.get_mut(it)) {
                    *count += 1;
                }
            }
            _ => {}
        }
    }
    let highest = counts.iter().max().copied().unwrap_or_default();
    let mut candidates = DELIMITERS.iter().zip(counts);
    let first = candidates.find(|(_, count)| *count == highest && highest > 0);
    first.map_or(b',', |(delimiter, _)| *delimiter)
}

/// Returns the line of the first quotation mark that opens a cell and isn't closed at its end.
///
/// The CSV library would read such a cell and everything after it as one text.
pub(crate) fn find_unclosed_quote(text: &str, delimiter: u8) -> Option<u32> {
    let mut bytes = text.bytes().peekable();
    let mut line = 1_u32;
    let mut at_start = true;
    while let Some(byte) = bytes.next() {
        if byte != b'"' || !at_start {
            at_start = byte == delimiter || byte == b'\n' || byte == b'\r';
            line = line.saturating_add(u32::from(byte == b'\n'));
            continue;
        }
        let opening_line = line;
        loop {
            match bytes.next() {
                None => return Some(opening_line),
                Some(b'"') if bytes.peek() == Some(&b'"') => drop(bytes.next()),
                Some(b'"') => break,
                Some(other) => line = line.saturating_add(u32::from(other == b'\n')),
            }
        }
        at_start = false;
        while bytes.peek() == Some(&b' ') && delimiter != b' ' {
            bytes.next();
        }
        let is_cell_end = bytes.peek().is_none_or(|it| *it == delimiter || b"\r\n".contains(it));
        if !is_cell_end {
            return Some(opening_line);
        }
    }
    None
}

/// Determines the lines of CSV records. The CSV library itself miscounts lines that end with
/// `\r\n`.
pub(crate) struct LineCounter<'a> {
    /// Text from `offset` on.
    rest: &'a str,
    offset: usize,
    line: u64,
}

impl<'a> LineCounter<'a> {
    pub(crate) fn new(text: &'a str) -> Self {
        Self { rest: text, offset: 0, line: 1 }
    }

    /// Returns the line on which `record` begins. Records must be passed in their order.
    pub(crate) fn line_of(&mut self, record: &csv::StringRecord) -> u64 {
        let byte = record.position().map_or(0, csv::Position::byte);
        let distance = usize::try_from(byte).unwrap_or(usize::MAX).saturating_sub(self.offset);
        let (passed, rest) = self.rest.split_at_checked(distance).unwrap_or((self.rest, ""));
        // The position can be before the line breaks that precede the record.
        let breaks = rest.len() - rest.trim_start_matches(['\r', '\n']).len();
        let (breaks, rest) = rest.split_at_checked(breaks).unwrap_or((rest, ""));
        let new = passed.matches('\n').count() + breaks.matches('\n').count();
        self.offset += passed.len() + breaks.len();
        self.rest = rest;
        self.line = self.line.saturating_add(u64::try_from(new).unwrap_or(u64::MAX));
        self.line
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn damaged_text_and_other_bytes_are_refused_with_their_line() {
        for bytes in [&b"id\nA\xc3\xbc;B\xff\n"[..], b"id\nA\x00\xff"] {
            let err = decode(&SourceFile { path: "a.csv", bytes }).unwrap_err().to_string();
            assert!(err.starts_with("a.csv: line 2: "), "{err}");
        }
    }

    #[test]
    fn delimiters_inside_quotation_marks_are_ignored() {
        assert_eq!(detect_delimiter("\"id\";\"a, b, c\"\n1;2\n"), b';');
        assert_eq!(detect_delimiter("Title\n\nid\ttext, long\n"), b'\t');
        assert_eq!(detect_delimiter("question\nleadership.plan\n"), b',');
        assert_eq!(declared_delimiter("sep=;\r\na;b"), (Some(b';'), "a;b"));
        assert_eq!(declared_delimiter("separate\na"), (None, "separate\na"));
        assert_eq!(declared_delimiter("\"sep=\t\"\na"), (Some(b'\t'), "a"));
    }

    #[test]
    fn an_unclosed_quotation_mark_is_found() {
        for (text, line) in [
            ("a,b\n1,\"two\n3,4\n", Some(2)),
            ("a,b\n1,\"two\n3,\"four\"\n", Some(2)),
            ("a,b\n1,\"x \"\"y\"\" z\"\r\n\"3\n4\",5\n", None),
            ("a,b\n1,5\" disk\n", None),
            ("a,b\n\"one\" ,\"two\"\n", None),
            ("a,b\n1,\"said \"no\"\"\n", Some(2)),
        ] {
            assert_eq!(find_unclosed_quote(text, b','), line, "{text}");
        }
    }
}
