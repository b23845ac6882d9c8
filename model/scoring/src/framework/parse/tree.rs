//! Tree of values with line numbers, the common result of the YAML and JSON parsers.

use serde_json::{Map, Value};

use crate::framework::problem::{PackProblem, PathStep};

/// Largest file that is read, in bytes.
pub const MAX_BYTES: usize = 8 << 20;
/// Maximum number of values in a file, with aliases expanded.
pub const MAX_VALUES: usize = 500_000;
/// Maximum amount of text in a file, with aliases expanded, in bytes.
pub const MAX_TEXT: usize = 2 * MAX_BYTES;
/// Maximum depth of nesting.
pub const MAX_DEPTH: usize = 64;

/// A value with the line on which it begins.
#[derive(Debug, Clone, PartialEq)]
pub struct LocatedValue {
    /// Line in the file, the first being 1.
    pub line: u32,
    pub data: ValueData,
}

/// A value as it is written. Numbers keep their text, so no digit is lost.
#[derive(Debug, Clone, PartialEq)]
pub enum ValueData {
    Null,
    Bool(bool),
    /// An integer of any size.
    Whole(String),
    /// A number with a fraction or an exponent.
    Float(String),
    Text(String),
    List(Vec<LocatedValue>),
    /// Entries in the order of the file.
    Table(Vec<TableEntry>),
}

/// A key of a table with its value.
#[derive(Debug, Clone, PartialEq)]
pub struct TableEntry {
    pub key: String,
    /// Line of the key, the first being 1.
    pub line: u32,
    pub value: LocatedValue,
}

impl LocatedValue {
    /// Returns the value of `key`, if this is a table that has it.
    pub fn get(&self, key: &str) -> Option<&Self> {
        let found = self.entries()?.iter().find(|it| it.key == key)?;
        Some(&found.value)
    }

    /// Returns the entries in the order of the file, if this is a table.
    pub fn entries(&self) -> Option<&[TableEntry]> {
        if let ValueData::Table(entries) = &self.data { Some(entries) } else { None }
    }

    /// Returns the items, if this is a list.
    pub fn items(&self) -> Option<&[Self]> {
        if let ValueData::List(items) = &self.data { Some(items) } else { None }
    }

    /// Returns the value as text, if it is text, a number, true or false.
    pub fn text_value(&self) -> Option<&str> {
        match &self.data {
            ValueData::Text(it) | ValueData::Whole(it) | ValueData::Float(it) => Some(it.trim()),
            ValueData::Bool(true) => Some("true"),
            ValueData::Bool(false) => Some("false"),
            ValueData::Null | ValueData::List(_) | ValueData::Table(_) => None,
        }
    }

    /// Returns the text at `key`; empty if there is none.
    pub fn text_at(&self, key: &str) -> &str {
        self.get(key).and_then(Self::text_value).unwrap_or_default()
    }

    /// Returns the first text at one of `keys` that isn't empty.
    pub fn first_text(&self, keys: &[&str]) -> &str {
        keys.iter().map(|it| self.text_at(it)).find(|it| !it.is_empty()).unwrap_or_default()
    }

    /// Returns the list at `key`; empty if there is none.
    pub fn list_at(&self, key: &str) -> &[Self] {
        self.get(key).and_then(Self::items).unwrap_or_default()
    }

    /// Returns the texts of the list at `key`. A single text counts as a list of one.
    pub fn text_list(&self, key: &str) -> Vec<&str> {
        let Some(found) = self.get(key) else { return Vec::new() };
        let single = found.text_value().into_iter();
        let texts =
            single.chain(found.items().unwrap_or_default().iter().filter_map(Self::text_value));
        texts.filter(|it| !it.is_empty()).collect()
    }

    /// Returns whether `key` is true.
    pub fn is_true(&self, key: &str) -> bool {
        self.text_at(key).eq_ignore_ascii_case("true")
    }

    /// Describes the type of the value, with an article.
    pub fn kind_name(&self) -> &'static str {
        match &self.data {
            ValueData::Null => "nothing",
            ValueData::Bool(_) => "true or false",
            ValueData::Whole(_) | ValueData::Float(_) => "a number",
            ValueData::Text(_) => "text",
            ValueData::List(_) => "a list",
            ValueData::Table(_) => "a table",
        }
    }

    /// Returns the line of the value at the path `steps`. If that value doesn't exist, returns the
    /// line of the last value on the path that does.
    pub(crate) fn line_at(&self, steps: &[PathStep]) -> u32 {
        let mut current = self;
        let mut line = self.line;
        for step in steps {
            match (step, &current.data) {
                (PathStep::Key(key), ValueData::Table(entries)) => {
                    let Some(entry) = entries.iter().find(|it| it.key == *key) else { return line };
                    line = entry.line;
                    current = &entry.value;
                }
                (PathStep::Index(index), ValueData::List(items)) => {
                    let Some(item) = items.get(*index) else { return line };
                    line = item.line;
                    current = item;
                }
                (
                    PathStep::Key(_) | PathStep::Index(_),
                    ValueData::Null
                    | ValueData::Bool(_)
                    | ValueData::Whole(_)
                    | ValueData::Float(_)
                    | ValueData::Text(_)
                    | ValueData::List(_)
                    | ValueData::Table(_),
                ) => return line,
            }
        }
        line
    }

    /// Converts to JSON.
    pub fn to_value(&self) -> Value {
        self.convert(integer_value, float_value)
    }

    /// Converts to JSON, with each number as the text that was written.
    pub fn to_value_with_text_numbers(&self) -> Value {
        self.convert(string_value, string_value)
    }

    /// Converts to JSON. Numbers that a floating-point value would change become text.
    pub fn to_json(&self) -> Value {
        self.convert(integer_value, unchanged_float_value)
    }

    /// Converts to JSON. `whole` and `float` convert the texts of numbers.
    fn convert(&self, whole: fn(&str) -> Value, float: fn(&str) -> Value) -> Value {
        match &self.data {
            ValueData::Null => Value::Null,
            ValueData::Bool(it) => Value::Bool(*it),
            ValueData::Whole(it) => whole(it),
            ValueData::Float(it) => float(it),
            ValueData::Text(it) => string_value(it),
            ValueData::List(items) => items.iter().map(|it| it.convert(whole, float)).collect(),
            ValueData::Table(entries) => {
                let mut table = Map::new();
                for entry in entries {
                    table.insert(entry.key.clone(), entry.value.convert(whole, float));
                }
                Value::Object(table)
            }
        }
    }
}

fn string_value(text: &str) -> Value {
    Value::String(text.to_owned())
}

/// Converts a number with a fraction to JSON. One that would then be written differently becomes
/// text.
fn unchanged_float_value(text: &str) -> Value {
    let number = serde_json::from_str::<serde_json::Number>(text).ok();
    number.filter(|it| it.to_string() == text).map_or_else(|| string_value(text), Value::Number)
}

/// Converts an integer to JSON. One that doesn't fit 64 bits becomes text, which
/// [`Exact`](muster_base::exact::Exact) reads.
fn integer_value(text: &str) -> Value {
    let plain = text.strip_prefix('+').unwrap_or(text);
    let small = plain.parse::<i64>().map(Value::from).ok();
    small
        .or_else(|| plain.parse::<u64>().map(Value::from).ok())
        .unwrap_or_else(|| Value::String(plain.to_owned()))
}

fn float_value(text: &str) -> Value {
    let number = text.parse::<f64>().ok().and_then(serde_json::Number::from_f64);
    number.map_or_else(|| Value::String(text.to_owned()), Value::Number)
}

/// Upper limits of a tree.
#[derive(Debug, Clone, Copy)]
pub struct TreeLimits {
    /// Number of values, with aliases expanded.
    pub values: usize,
    /// Bytes of text, with aliases expanded.
    pub text: usize,
    /// Remedy for a tree that exceeds them.
    pub hint: &'static str,
}

impl TreeLimits {
    /// Limits for a framework pack.
    pub const PACK: Self = Self {
        values: MAX_VALUES,
        text: MAX_TEXT,
        hint: "repeat less by alias, or split the pack: 500,000 values and 16 MiB of text are the limit",
    };
}

/// Amount of data read so far, compared with the limits.
#[derive(Debug)]
pub(crate) struct TreeBudget {
    values: usize,
    text: usize,
    limits: TreeLimits,
}

impl Default for TreeBudget {
    fn default() -> Self {
        Self::new(TreeLimits::PACK)
    }
}

impl TreeBudget {
    /// Returns a budget of which nothing is used.
    pub(crate) fn new(limits: TreeLimits) -> Self {
        Self { values: 0, text: 0, limits }
    }

    /// Adds one value with `text` bytes of text. Fails if a limit is exceeded.
    pub(crate) fn add_value(&mut self, line: u32, text: usize) -> Result<(), PackProblem> {
        self.add_tree(line, TreeSize { values: 1, text })
    }

    /// Adds a whole tree. Fails if a limit is exceeded.
    pub(crate) fn add_tree(&mut self, line: u32, size: TreeSize) -> Result<(), PackProblem> {
        self.values = self.values.saturating_add(size.values);
        self.text = self.text.saturating_add(size.text);
        if self.values > self.limits.values || self.text > self.limits.text {
            let what = "the file unfolds to more than this program reads";
            return Err(PackProblem::of_file(Some(line), what, self.limits.hint));
        }
        Ok(())
    }
}

/// Size of a tree.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct TreeSize {
    pub(crate) values: usize,
    pub(crate) text: usize,
}

/// Returns the error for values nested beyond [`MAX_DEPTH`].
pub(crate) fn too_deep(line: u32) -> PackProblem {
    let hint = "64 levels are the limit; a framework needs about ten";
    PackProblem::of_file(Some(line), "the file is nested too deeply", hint)
}

/// Returns the error for a key that occurs twice in a table.
pub(crate) fn duplicate_key(key: &str, line: u32) -> PackProblem {
    let short: String = key.chars().take(60).collect();
    let hint = "each key may stand once in a table; remove or rename one";
    PackProblem::of_file(
        Some(line),
        format!("the key “{short}” stands twice in the same table"),
        hint,
    )
}
