//! Output of the command line: results go to standard output, remarks and errors to standard error.
//!
//! **Invariant:** no text of another person can control the terminal. Everything printed for people
//! passes [`mask_control`].

pub(crate) mod delivery;
pub(crate) mod failure;
pub(crate) mod folder;
pub(crate) mod joining;
pub(crate) mod mapping;
pub(crate) mod notes;
pub(crate) mod recovery_code;
pub(crate) mod remedies;
pub(crate) mod waiting_line;

use std::{
    borrow::Cow,
    fmt::Display,
    io::{self, IsTerminal as _, Write},
    path::{MAIN_SEPARATOR, Path},
};

use muster_core::use_case::Outcome;
use serde::Serialize;
use serde_json::{Value, json};
use unicode_width::UnicodeWidthStr as _;

use self::failure::Failure;

/// Version of the `--json` output. It increases when a key changes its meaning, but not for new
/// keys.
pub(crate) const FORMAT: u32 = 1;

/// Format of the results.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum OutputFormat {
    /// Lines of text, for people.
    Text,
    /// One JSON object, for programs.
    Json,
}

/// Output streams of a command.
pub(crate) struct CliOutput {
    format: OutputFormat,
    results: Box<dyn Write>,
    notes: Box<dyn Write>,
    /// Whether standard output is a terminal. Control characters are then masked in raw data as
    /// well.
    to_terminal: bool,
    /// Whether the one JSON object of this run has been printed.
    has_json: bool,
}

impl std::fmt::Debug for CliOutput {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("CliOutput").field("format", &self.format).finish_non_exhaustive()
    }
}

impl CliOutput {
    /// Prints to standard output and standard error.
    pub(crate) fn standard(format: OutputFormat) -> Self {
        let to_terminal = io::stdout().is_terminal();
        Self {
            to_terminal,
            ..Self::with_streams(format, Box::new(io::stdout()), Box::new(io::stderr()))
        }
    }

    /// Prints to the given streams.
    pub(crate) fn with_streams(
        format: OutputFormat,
        results: Box<dyn Write>,
        notes: Box<dyn Write>,
    ) -> Self {
        Self { format, results, notes, to_terminal: false, has_json: false }
    }

    /// Returns whether the output is JSON.
    pub(crate) fn is_json(&self) -> bool {
        self.format == OutputFormat::Json
    }

    /// Returns whether a person can be asked: input and output are a terminal, and the output is
    /// text.
    pub(crate) fn can_ask(&self) -> bool {
        self.to_terminal && !self.is_json() && io::stdin().is_terminal()
    }

    /// Asks a question on the terminal, and returns the answer. The end of the input cancels the
    /// command.
    pub(crate) fn ask(&mut self, question: impl Display) -> Result<String, Failure> {
        write!(self.results, "{} ", mask_control(&question.to_string()))?;
        self.results.flush()?;
        let mut answer = String::new();
        if io::stdin().read_line(&mut answer)? == 0 {
            return Err(Failure::decision("The question wasn't answered", "Nothing was changed"));
        }
        Ok(answer.trim().to_owned())
    }

    /// Prints a line of the result, unless the output is JSON.
    pub(crate) fn line(&mut self, text: impl Display) -> Result<(), Failure> {
        if self.is_json() {
            return Ok(());
        }
        Ok(writeln!(self.results, "{}", mask_control(&text.to_string()))?)
    }

    /// Prints each of `texts` as a line of the result.
    pub(crate) fn lines(&mut self, texts: impl IntoIterator<Item: Display>) -> Result<(), Failure> {
        texts.into_iter().try_for_each(|it| self.line(it))
    }

    /// Prints the sentences of an outcome, with its warnings as notes.
    pub(crate) fn describe<F>(&mut self, outcome: &Outcome<F>) -> Result<(), Failure> {
        self.line(&outcome.headline)?;
        outcome.details.iter().try_for_each(|it| self.line(it))?;
        outcome.warnings.iter().try_for_each(|it| self.note(end_sentence(it)))
    }

    /// Prints an outcome, as sentences or as JSON.
    pub(crate) fn outcome<F: Serialize>(&mut self, outcome: &Outcome<F>) -> Result<(), Failure> {
        self.describe(outcome)?;
        self.json(outcome)
    }

    /// Prints the bytes of a file. Control characters are masked if standard output is a terminal.
    pub(crate) fn raw(&mut self, bytes: &[u8]) -> Result<(), Failure> {
        if self.to_terminal {
            let text = String::from_utf8_lossy(bytes);
            self.results.write_all(mask_control(&text).as_bytes())?;
        } else {
            self.results.write_all(bytes)?;
        }
        Ok(self.results.flush()?)
    }

    /// Prints a remark, such as progress or a hint, to standard error.
    pub(crate) fn note(&mut self, text: impl Display) -> Result<(), Failure> {
        // Results are flushed first, because both streams may be shown on the same terminal.
        self.results.flush()?;
        Ok(writeln!(self.notes, "{}", mask_control(&text.to_string()))?)
    }

    /// Prints each of `texts` as a [note](Self::note).
    pub(crate) fn notes(&mut self, texts: impl IntoIterator<Item: Display>) -> Result<(), Failure> {
        texts.into_iter().try_for_each(|it| self.note(it))
    }

    /// Prints the result as JSON with its format version, unless the output is text.
    pub(crate) fn json(&mut self, value: impl Serialize) -> Result<(), Failure> {
        if !self.is_json() {
            return Ok(());
        }
        self.has_json = true;
        self.results.write_all(json_text(value)?.as_bytes())?;
        Ok(self.results.flush()?)
    }

    /// Prints rows with aligned columns, unless the output is JSON. The first row is the heading.
    pub(crate) fn table(&mut self, rows: &[Vec<String>]) -> Result<(), Failure> {
        self.lines(align_columns(rows))
    }

    /// Prints the headline and the remedy of a failure, if it has any, to standard error. They are
    /// also the JSON object, unless the command has printed its own.
    pub(crate) fn print_failure(&mut self, failure: &Failure) -> Result<(), Failure> {
        if let Some(advice) = failure.advice() {
            self.note(format!("muster: {}", end_sentence(&advice.headline)))?;
            if !advice.remedy.is_empty() {
                self.note(end_sentence(&advice.remedy))?;
            }
            if !self.has_json {
                let error = json!({ "headline": advice.headline, "remedy": advice.remedy });
                self.json(json!({ "error": error }))?;
            }
        }
        Ok(())
    }
}

/// Returns `value` as JSON text with sorted keys and the format version.
pub(crate) fn json_text(value: impl Serialize) -> io::Result<String> {
    let mut value = serde_json::to_value(value)?;
    if let Value::Object(fields) = &mut value {
        fields.insert("format".to_owned(), FORMAT.into());
    }
    Ok(escape_control(&format!("{value:#}\n")).into_owned())
}

/// Returns whether `character` could control a terminal, or change the order in which it shows
/// text.
fn is_control(character: char) -> bool {
    let reorders = matches!(character, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}');
    (character.is_control() && character != '\n' && character != '\t') || reorders
}

/// Replaces each control character by a visible symbol.
pub(crate) fn mask_control(text: &str) -> Cow<'_, str> {
    if !text.contains(is_control) {
        return Cow::Borrowed(text);
    }
    let symbol = |character: char| match u32::from(character) {
        code @ 0..=0x1f => char::from_u32(0x2400 + code).unwrap_or('\u{fffd}'),
        0x7f => '\u{2421}',
        _ => '\u{fffd}',
    };
    let masked =
        |character: char| if is_control(character) { symbol(character) } else { character };
    Cow::Owned(text.chars().map(masked).collect())
}

/// Escapes control characters from U+007F on in JSON. Those below U+0020 are escaped already.
fn escape_control(text: &str) -> Cow<'_, str> {
    if !text.contains(is_control) {
        return Cow::Borrowed(text);
    }
    let escaped = |character: char| {
        if is_control(character) {
            format!("\\u{:04x}", u32::from(character))
        } else {
            character.to_string()
        }
    };
    Cow::Owned(text.chars().map(escaped).collect())
}

/// Adds a full stop, unless the sentence has a punctuation mark at its end.
pub(crate) fn end_sentence(sentence: &str) -> String {
    let end = if sentence.ends_with(['.', '?', ':']) { "" } else { "." };
    format!("{sentence}{end}")
}

/// Returns the longest beginning of `text` that fits into `columns` of a terminal.
pub(crate) fn cut_to_width(text: &str, columns: usize) -> &str {
    // The width of a sequence, such as a flag, isn't the sum of the widths of its characters.
    let ends = text.char_indices().map(|(at, _)| at).chain([text.len()]);
    let beginnings = ends.filter_map(|end| text.get(..end));
    beginnings.take_while(|it| it.width() <= columns).last().unwrap_or_default()
}

/// Returns a line for each row, with all cells of a column at the same position.
fn align_columns(rows: &[Vec<String>]) -> Vec<String> {
    // A line break or tab in a member's text would break the table. Cells are measured as they are
    // printed: masked.
    let one_line =
        |cell: &String| mask_control(&cell.replace(['\r', '\n', '\t'], " ")).into_owned();
    let rows: Vec<Vec<String>> =
        rows.iter().map(|row| row.iter().map(one_line).collect()).collect();
    let mut widths: Vec<usize> = Vec::new();
    for row in &rows {
        for (index, cell) in row.iter().enumerate() {
            let width = cell.width();
            match widths.get_mut(index) {
                Some(widest) => *widest = (*widest).max(width),
                None => widths.push(width),
            }
        }
    }
    let line = |row: &Vec<String>| {
        let mut text = String::new();
        for (cell, width) in row.iter().zip(&widths) {
            text.push_str(cell);
            let padding = width.saturating_sub(cell.width()) + 2;
            text.extend(std::iter::repeat_n(' ', padding));
        }
        text.trim_end().to_owned()
    };
    rows.iter().map(line).collect()
}

/// Returns `path` as one word of a command line, in quotes if a shell needs them.
pub(crate) fn quote_for_shell(path: &Path) -> String {
    let text = path.display().to_string();
    let is_plain = |it: char| it.is_alphanumeric() || "-_./:".contains(it) || it == MAIN_SEPARATOR;
    if text.chars().all(is_plain) {
        text
    } else if cfg!(windows) {
        format!("\"{text}\"")
    } else {
        format!("'{}'", text.replace('\'', r"'\''"))
    }
}

/// Width of a standard terminal.
pub(crate) const COLUMNS: usize = 80;

/// Breaks `text` into lines between its words.
pub(crate) fn wrap(text: &str) -> String {
    wrap_after("", text)
}

/// Like [`wrap`], with `label` before the first line. Later lines are indented as far.
pub(crate) fn wrap_after(label: &str, text: &str) -> String {
    let room = COLUMNS.saturating_sub(label.width());
    match cut_to_width(text, room).rfind(' ').and_then(|it| text.split_at_checked(it)) {
        Some((line, rest)) if text.width() > room => {
            format!("{label}{line}\n{}", wrap_after(&" ".repeat(label.width()), rest.trim_start()))
        }
        Some(_) | None => format!("{label}{text}"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn text_of_other_members_cannot_control_the_terminal() {
        let hostile = "gone\u{1b}[2J\u{9b}2J\r\u{7f}\u{202e}\nnext\tcell";
        let masked = mask_control(hostile);
        assert_eq!(masked, "gone\u{241b}[2J\u{fffd}2J\u{240d}\u{2421}\u{fffd}\nnext\tcell");
        assert_eq!(mask_control("Zoë, ключ, 鍵"), "Zoë, ключ, 鍵");
        let json = escape_control("\"a\u{9b}b\"").into_owned();
        assert_eq!(json, r#""a\u009bb""#);
        assert_eq!(serde_json::from_str::<String>(&json).unwrap(), "a\u{9b}b");
    }

    #[test]
    fn columns_are_aligned() {
        let rows = [["name", "role"], ["Zoë", "owner"], ["Bartholomew", "observer"]];
        let rows: Vec<Vec<String>> =
            rows.iter().map(|it| it.iter().map(ToString::to_string).collect()).collect();
        assert_eq!(
            align_columns(&rows),
            ["name         role", "Zoë          owner", "Bartholomew  observer"]
        );
    }

    #[test]
    fn width_is_measured_in_columns_of_the_terminal() {
        let names = ["山田太郎", "Zoe\u{308}", "a\u{202e}b", "Bartholomew"];
        let rows = names.map(|it| vec![it.to_owned(), "|".to_owned()]);
        let expected =
            ["山田太郎     |", "Zoe\u{308}          |", "a\u{fffd}b          |", "Bartholomew  |"];
        assert_eq!(align_columns(&rows), expected);
        assert_eq!(cut_to_width("山田太郎", 5), "山田");
        assert_eq!(cut_to_width("Zoe\u{308}y", 3), "Zoe\u{308}");
        assert_eq!(cut_to_width("Zoe", 3), "Zoe");
    }
}
