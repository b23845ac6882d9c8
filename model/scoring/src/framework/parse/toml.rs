//! TOML parser that keeps the line of each value.

use std::ops::Range;

use toml::{
    Spanned,
    de::{DeTable, DeValue},
};

use super::tree::{LocatedValue, MAX_DEPTH, TableEntry, TreeBudget, ValueData, too_deep};
use crate::framework::problem::PackProblem;

/// Largest TOML file, in bytes. The limit is lower than for other notations because the parser keeps all tokens in
/// memory.
const MAX_BYTES: usize = 2 << 20;

/// Reads one TOML document.
pub(crate) fn parse_toml(text: &str) -> Result<LocatedValue, PackProblem> {
    if text.len() > MAX_BYTES {
        let hint = "write it as YAML or JSON, or split it";
        return Err(PackProblem::of_file(None, "a TOML pack may have 2 MiB at most", hint));
    }
    let lines = LineBreaks::new(text);
    let parsed = DeTable::parse(text).map_err(|err| {
        let line = err.span().map_or(1, |span| lines.line_of(&span));
        let what = format!("this is not TOML: {}", err.message());
        PackProblem::of_file(
            Some(line),
            what,
            "look at this line: quotes, brackets, keys that stand twice",
        )
    })?;
    let mut budget = TreeBudget::default();
    let data = read_table(parsed.get_ref(), &lines, &mut budget, 0)?;
    Ok(LocatedValue { line: 1, data })
}

/// Offsets of the line breaks of a text.
struct LineBreaks(Vec<usize>);

impl LineBreaks {
    fn new(text: &str) -> Self {
        Self(text.bytes().enumerate().filter(|it| it.1 == b'\n').map(|it| it.0).collect())
    }

    fn line_of(&self, span: &Range<usize>) -> u32 {
        let before = self.0.partition_point(|line_break| *line_break < span.start);
        u32::try_from(before).unwrap_or(u32::MAX).saturating_add(1)
    }
}

fn read_table(
    from: &DeTable<'_>,
    lines: &LineBreaks,
    budget: &mut TreeBudget,
    depth: usize,
) -> Result<ValueData, PackProblem> {
    let mut entries = Vec::new();
    for (key, value) in from {
        let line = lines.line_of(&key.span());
        budget.add_value(line, key.get_ref().len())?;
        let value = read_value(value, lines, budget, depth + 1)?;
        entries.push(TableEntry { key: key.get_ref().clone().into_owned(), line, value });
    }
    entries.sort_by_key(|it| it.line);
    Ok(ValueData::Table(entries))
}

fn read_value(
    from: &Spanned<DeValue<'_>>,
    lines: &LineBreaks,
    budget: &mut TreeBudget,
    depth: usize,
) -> Result<LocatedValue, PackProblem> {
    let line = lines.line_of(&from.span());
    if depth > MAX_DEPTH {
        return Err(too_deep(line));
    }
    let data = match from.get_ref() {
        DeValue::String(text) => ValueData::Text(text.clone().into_owned()),
        DeValue::Integer(number) => read_integer(number.as_str(), number.radix(), line)?,
        DeValue::Float(number) => ValueData::Float(number.as_str().to_owned()),
        DeValue::Boolean(it) => ValueData::Bool(*it),
        DeValue::Datetime(it) => ValueData::Text(it.to_string()),
        DeValue::Array(items) => {
            let items = items.iter().map(|it| read_value(it, lines, budget, depth + 1));
            ValueData::List(items.collect::<Result<_, _>>()?)
        }
        DeValue::Table(inner) => read_table(inner, lines, budget, depth)?,
    };
    let text_bytes = if let ValueData::Text(text) = &data { text.len() } else { 0 };
    budget.add_value(line, text_bytes)?;
    Ok(LocatedValue { line, data })
}

fn read_integer(text: &str, radix: u32, line: u32) -> Result<ValueData, PackProblem> {
    if radix == 10 {
        return Ok(ValueData::Whole(text.to_owned()));
    }
    let number = i64::from_str_radix(text, radix).map_err(|err| {
        PackProblem::of_file(
            Some(line),
            format!("this number can't be read: {err}"),
            "write it as a decimal number",
        )
    })?;
    Ok(ValueData::Whole(number.to_string()))
}
