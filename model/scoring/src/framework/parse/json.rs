//! JSON parser that keeps the line of each value.
//!
//! Source: RFC 8259, <https://www.rfc-editor.org/rfc/rfc8259>.

use std::collections::BTreeSet;

use super::tree::{
    LocatedValue, MAX_DEPTH, TableEntry, TreeBudget, TreeLimits, ValueData, duplicate_key, too_deep,
};
use crate::framework::problem::PackProblem;

/// Reads one JSON text.
pub fn parse_json(text: &str) -> Result<LocatedValue, PackProblem> {
    parse_within(text, TreeLimits::PACK)
}

/// Reads one JSON text within the given limits.
pub fn parse_within(text: &str, limits: TreeLimits) -> Result<LocatedValue, PackProblem> {
    let mut reader = JsonReader { rest: text, line: 1, budget: TreeBudget::new(limits) };
    let value = reader.read_value(0)?;
    reader.skip_whitespace();
    if reader.rest.is_empty() { Ok(value) } else { reader.fail("there is something after the end") }
}

struct JsonReader<'a> {
    rest: &'a str,
    line: u32,
    budget: TreeBudget,
}

impl<'a> JsonReader<'a> {
    fn fail<T>(&self, what: &str) -> Result<T, PackProblem> {
        let next: String = self.rest.chars().take(12).collect();
        let what = if next.is_empty() {
            format!("{what}: the file ends too early")
        } else {
            format!("{what}: found “{}”", next.escape_debug())
        };
        let hint = "this is not JSON; look at commas, quotes and brackets here";
        Err(PackProblem::of_file(Some(self.line), what, hint))
    }

    /// Skips whitespace, the only place where JSON has line breaks.
    fn skip_whitespace(&mut self) {
        while let Some(next @ (b' ' | b'\t' | b'\r' | b'\n')) = self.rest.as_bytes().first() {
            self.line = self.line.saturating_add(u32::from(*next == b'\n'));
            self.advance(1);
        }
    }

    /// Consumes `bytes` of the text and returns them.
    fn advance(&mut self, bytes: usize) -> &'a str {
        let (passed, rest) = self.rest.split_at_checked(bytes).unwrap_or((self.rest, ""));
        self.rest = rest;
        passed
    }

    fn skip_token(&mut self, token: &str) -> bool {
        self.skip_whitespace();
        let found = self.rest.starts_with(token);
        if found {
            self.advance(token.len());
        }
        found
    }

    fn read_value(&mut self, depth: usize) -> Result<LocatedValue, PackProblem> {
        self.skip_whitespace();
        let line = self.line;
        if depth > MAX_DEPTH {
            return Err(too_deep(line));
        }
        let next = self.rest.chars().next();
        // Texts and numbers are counted as soon as their length is known.
        if !matches!(next, Some('"' | '-' | '0'..='9')) {
            self.budget.add_value(line, 0)?;
        }
        let data = match next {
            Some('{') => self.read_table(depth)?,
            Some('[') => self.read_list(depth)?,
            Some('"') => ValueData::Text(self.read_string()?),
            Some('-' | '0'..='9') => self.read_number()?,
            Some(_) if self.skip_token("true") => ValueData::Bool(true),
            Some(_) if self.skip_token("false") => ValueData::Bool(false),
            Some(_) if self.skip_token("null") => ValueData::Null,
            Some(_) | None => return self.fail("a value is expected"),
        };
        Ok(LocatedValue { line, data })
    }

    fn read_list(&mut self, depth: usize) -> Result<ValueData, PackProblem> {
        self.skip_token("[");
        let mut items = Vec::new();
        if self.skip_token("]") {
            return Ok(ValueData::List(items));
        }
        loop {
            items.push(self.read_value(depth + 1)?);
            if self.skip_token("]") {
                return Ok(ValueData::List(items));
            }
            if !self.skip_token(",") {
                return self.fail("a comma or the end of the list is expected");
            }
        }
    }

    fn read_table(&mut self, depth: usize) -> Result<ValueData, PackProblem> {
        self.skip_token("{");
        let mut entries = Vec::new();
        let mut seen = BTreeSet::new();
        if self.skip_token("}") {
            return Ok(ValueData::Table(entries));
        }
        loop {
            self.skip_whitespace();
            let line = self.line;
            let key = self.read_string()?;
            if !seen.insert(key.clone()) {
                return Err(duplicate_key(&key, line));
            }
            if !self.skip_token(":") {
                return self.fail("a colon is expected after the key");
            }
            entries.push(TableEntry { key, line, value: self.read_value(depth + 1)? });
            if self.skip_token("}") {
                return Ok(ValueData::Table(entries));
            }
            if !self.skip_token(",") {
                return self.fail("a comma or the end of the table is expected");
            }
        }
    }

    fn read_string(&mut self) -> Result<String, PackProblem> {
        if self.rest.starts_with('}') {
            return self.fail("the last entry of a table is followed by a comma");
        }
        if !self.rest.starts_with('"') {
            return self.fail("text in double quotes is expected");
        }
        let mut texts = serde_json::Deserializer::from_str(self.rest).into_iter::<String>();
        let text = match texts.next() {
            Some(Ok(text)) => text,
            // A line break ends the text with an error, which is then placed in the next line.
            Some(Err(err)) if err.line() > 1 => {
                return self.fail("the text has no closing quote in this line");
            }
            Some(Err(err)) if !err.is_eof() => {
                return self
                    .fail("the text holds an escape or a control character JSON does not allow");
            }
            Some(Err(_)) | None => return self.fail("the file ends inside a text"),
        };
        self.advance(texts.byte_offset());
        self.budget.add_value(self.line, text.len())?;
        Ok(text)
    }

    fn read_number(&mut self) -> Result<ValueData, PackProblem> {
        let is_number_char = |it: char| matches!(it, '-' | '+' | '.' | 'e' | 'E' | '0'..='9');
        let length = self.rest.find(|it| !is_number_char(it)).unwrap_or(self.rest.len());
        let text = self.rest.get(..length).unwrap_or_default();
        if serde_json::from_str::<serde_json::Number>(text).is_err() {
            return self.fail("a number is expected");
        }
        let text = self.advance(length).to_owned();
        self.budget.add_value(self.line, text.len())?;
        let is_whole = !text.contains(['.', 'e', 'E']);
        Ok(if is_whole { ValueData::Whole(text) } else { ValueData::Float(text) })
    }
}
