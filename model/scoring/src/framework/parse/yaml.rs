//! YAML 1.2 parser that keeps the line of each value. It uses the core schema and expands aliases
//! within limits.
//!
//! `serde-saphyr` 3.2 doesn't serve here: its typed parsing reports only the first mistake in a file,
//! and its untyped parsing turns `version: 1.10` into 1.1.
//!
//! Source: YAML 1.2.2, section 10.3 (core schema), <https://yaml.org/spec/1.2.2/>.

use std::collections::{BTreeMap, BTreeSet};

use saphyr_parser::{Event, Parser, ScalarStyle, ScanError, Span, Tag};

use super::tree::{
    LocatedValue, MAX_DEPTH, TableEntry, TreeBudget, TreeLimits, TreeSize, ValueData,
    duplicate_key, too_deep,
};
use crate::framework::problem::PackProblem;

/// Reads one YAML document.
pub fn parse_yaml(text: &str) -> Result<LocatedValue, PackProblem> {
    build_tree(text, TreeBuilder::default()).map(|(tree, _)| tree)
}

/// A key that occurs again in the same table, with the line of the repetition.
pub type RepeatedKey = (u32, String);

/// Reads one YAML document made by another program.
///
/// Merge keys and ordered maps of older YAML versions are accepted and not interpreted. If a key
/// occurs twice in a table, the last value counts, as in most programs, and the key is reported.
pub fn parse_lenient(
    text: &str,
    limits: TreeLimits,
) -> Result<(LocatedValue, Vec<RepeatedKey>), PackProblem> {
    let budget = TreeBudget::new(limits);
    build_tree(text, TreeBuilder { budget, origin: FileOrigin::Foreign, ..TreeBuilder::default() })
}

fn build_tree(
    text: &str,
    mut builder: TreeBuilder,
) -> Result<(LocatedValue, Vec<RepeatedKey>), PackProblem> {
    for event in Parser::new_from_str(text) {
        let (event, span) = event.map_err(|err| syntax_error(&err))?;
        builder.handle_event(event, line_of(&span))?;
    }
    let root = builder.root.ok_or_else(|| {
        PackProblem::of_file(
            Some(1),
            "the file holds nothing",
            "a pack begins with “muster_pack: 1”",
        )
    })?;
    Ok((root, builder.repeated))
}

fn line_of(span: &Span) -> u32 {
    u32::try_from(span.start.line()).unwrap_or(u32::MAX).max(1)
}

fn syntax_error(err: &ScanError) -> PackProblem {
    let line = u32::try_from(err.marker().line()).unwrap_or(u32::MAX).max(1);
    let column = err.marker().col().saturating_add(1);
    let what = format!("this is not YAML, at column {column}: {}", err.info());
    PackProblem::of_file(
        Some(line),
        what,
        "look at this line and the one above: indentation, quotes, brackets",
    )
}

fn refuse_document<T>(line: u32, what: impl Into<String>, hint: &str) -> Result<T, PackProblem> {
    Err(PackProblem::of_file(Some(line), what, hint))
}

/// Maximum number of repeated keys in a file of another program.
const MAX_REPEATED: usize = 100;

/// A list or table that is not closed yet.
struct OpenCollection {
    line: u32,
    /// Number of its anchor; 0 if it has none.
    anchor: usize,
    /// Size of the tree before this collection.
    size_before: TreeSize,
    content: CollectionContent,
}

enum CollectionContent {
    List(Vec<LocatedValue>),
    Table {
        entries: Vec<TableEntry>,
        /// Keys so far.
        seen: BTreeSet<String>,
        /// Key whose value comes next, with its line.
        key: Option<(String, u32)>,
    },
}

/// Origin of a file.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
enum FileOrigin {
    /// A framework pack, read strictly.
    #[default]
    Pack,
    /// A file of another program, read leniently.
    Foreign,
}

/// Builds the tree from the events of the YAML parser.
#[derive(Default)]
struct TreeBuilder {
    origin: FileOrigin,
    /// Collections around the next value, the innermost last.
    open: Vec<OpenCollection>,
    /// Values with an anchor, for aliases.
    anchors: BTreeMap<usize, (LocatedValue, TreeSize)>,
    /// Memory used, including the copies in `anchors`.
    budget: TreeBudget,
    /// Size of the tree so far, with aliases expanded.
    size: TreeSize,
    /// Number of documents so far.
    documents: usize,
    repeated: Vec<RepeatedKey>,
    /// The finished tree.
    root: Option<LocatedValue>,
}

impl TreeBuilder {
    fn handle_event(&mut self, event: Event<'_>, line: u32) -> Result<(), PackProblem> {
        match event {
            Event::Nothing | Event::StreamStart | Event::StreamEnd | Event::DocumentEnd => Ok(()),
            Event::DocumentStart(_) => {
                self.documents += 1;
                if self.documents > 1 {
                    return refuse_document(
                        line,
                        "a second document begins here",
                        "one file holds one pack",
                    );
                }
                Ok(())
            }
            Event::Alias(anchor) => self.add_alias(anchor, line),
            Event::Scalar(text, style, anchor, tag) => {
                let size = TreeSize { values: 1, text: text.len() };
                self.count_value(line, size.text)?;
                let data = resolve_scalar(text.into_owned(), style, tag.as_deref(), line)?;
                self.place_value(LocatedValue { line, data }, anchor, size)
            }
            Event::SequenceStart(anchor, tag) => {
                if self.origin == FileOrigin::Pack || !is_ordered_map(tag.as_deref()) {
                    check_tag(tag.as_deref(), "seq", line)?;
                }
                self.begin_collection(line, anchor, CollectionContent::List(Vec::new()))
            }
            Event::MappingStart(anchor, tag) => {
                check_tag(tag.as_deref(), "map", line)?;
                let seen = BTreeSet::new();
                self.begin_collection(
                    line,
                    anchor,
                    CollectionContent::Table { entries: Vec::new(), seen, key: None },
                )
            }
            Event::SequenceEnd | Event::MappingEnd => self.end_collection(),
        }
    }

    fn begin_collection(
        &mut self,
        line: u32,
        anchor: usize,
        content: CollectionContent,
    ) -> Result<(), PackProblem> {
        if let Some(OpenCollection {
            content: CollectionContent::Table { key: None, .. }, ..
        }) = self.open.last()
        {
            return refuse_document(
                line,
                "a list or table stands where a key belongs",
                "keys are plain words",
            );
        }
        if self.open.len() >= MAX_DEPTH {
            return Err(too_deep(line));
        }
        let size_before = self.size;
        self.count_value(line, 0)?;
        self.open.push(OpenCollection { line, anchor, size_before, content });
        Ok(())
    }

    fn end_collection(&mut self) -> Result<(), PackProblem> {
        let Some(collection) = self.open.pop() else { return Ok(()) };
        let data = match collection.content {
            CollectionContent::List(items) => ValueData::List(items),
            CollectionContent::Table { entries, .. } => ValueData::Table(entries),
        };
        let size = TreeSize {
            values: self.size.values - collection.size_before.values,
            text: self.size.text - collection.size_before.text,
        };
        self.place_value(LocatedValue { line: collection.line, data }, collection.anchor, size)
    }

    fn add_alias(&mut self, anchor: usize, line: u32) -> Result<(), PackProblem> {
        let Some((value, size)) = self.anchors.get(&anchor) else {
            if self.is_merging() {
                // The alias refers to the table that is still being read, which happens if a file
                // reuses an anchor's name. Merging a table into itself changes nothing, so the
                // alias becomes null.
                return self.place_value(
                    LocatedValue { line, data: ValueData::Null },
                    0,
                    TreeSize::default(),
                );
            }
            return refuse_document(line, "this alias points into itself", "write the value out");
        };
        let mut value = value.clone();
        let size = *size;
        self.budget.add_tree(line, size)?;
        self.size.values += size.values;
        self.size.text += size.text;
        if self.open.len() + tree_depth(&value) > MAX_DEPTH {
            return Err(too_deep(line));
        }
        value.line = line;
        self.place_value(value, 0, size)
    }

    /// Returns whether the next value is merged into a table, as in YAML 1.1.
    fn is_merging(&self) -> bool {
        let key = self.open.last().and_then(|it| match &it.content {
            CollectionContent::Table { key, .. } => key.as_ref(),
            CollectionContent::List(_) => None,
        });
        self.origin == FileOrigin::Foreign && key.is_some_and(|(name, _)| name == "<<")
    }

    fn count_value(&mut self, line: u32, text: usize) -> Result<(), PackProblem> {
        self.size.values += 1;
        self.size.text += text;
        self.budget.add_value(line, text)
    }

    /// Adds a finished value to the collection that contains it.
    fn place_value(
        &mut self,
        value: LocatedValue,
        anchor: usize,
        size: TreeSize,
    ) -> Result<(), PackProblem> {
        if anchor > 0 {
            // The copy kept for aliases takes memory too.
            self.budget.add_tree(value.line, size)?;
            self.anchors.insert(anchor, (value.clone(), size));
        }
        match self.open.last_mut().map(|it| &mut it.content) {
            None => self.root = Some(value),
            Some(CollectionContent::List(items)) => items.push(value),
            Some(CollectionContent::Table { entries, seen, key }) => {
                if let Some((name, line)) = key.take() {
                    entries.push(TableEntry { key: name, line, value });
                    return Ok(());
                }
                let line = value.line;
                let name = key_text(value, self.origin)?;
                if !seen.insert(name.clone()) {
                    if self.origin == FileOrigin::Pack {
                        return Err(duplicate_key(&name, line));
                    }
                    entries.retain(|it| it.key != name);
                    if self.repeated.len() < MAX_REPEATED {
                        self.repeated.push((line, name.clone()));
                    } else {
                        return Err(duplicate_key(&name, line));
                    }
                }
                *key = Some((name, line));
            }
        }
        Ok(())
    }
}

fn tree_depth(value: &LocatedValue) -> usize {
    match &value.data {
        ValueData::Null
        | ValueData::Bool(_)
        | ValueData::Whole(_)
        | ValueData::Float(_)
        | ValueData::Text(_) => 0,
        ValueData::List(items) => 1 + items.iter().map(tree_depth).max().unwrap_or(0),
        ValueData::Table(entries) => {
            1 + entries.iter().map(|it| tree_depth(&it.value)).max().unwrap_or(0)
        }
    }
}

fn is_ordered_map(tag: Option<&Tag>) -> bool {
    tag.is_some_and(|it| it.is_yaml_core_schema() && it.suffix == "omap")
}

fn key_text(value: LocatedValue, origin: FileOrigin) -> Result<String, PackProblem> {
    match value.data {
        ValueData::Text(text) if text == "<<" && origin == FileOrigin::Pack => refuse_document(
            value.line,
            "“<<” merges tables in old YAML, not in YAML 1.2",
            "write the keys out, or use an alias for the whole value",
        ),
        ValueData::Text(text) | ValueData::Whole(text) | ValueData::Float(text) => Ok(text),
        ValueData::Bool(it) => Ok(it.to_string()),
        ValueData::Null => {
            refuse_document(value.line, "a key is missing here", "write a word before the colon")
        }
        ValueData::List(_) | ValueData::Table(_) => refuse_document(
            value.line,
            "a list or table stands where a key belongs",
            "keys are plain words",
        ),
    }
}

fn check_tag(tag: Option<&Tag>, expected: &str, line: u32) -> Result<(), PackProblem> {
    match tag {
        None => Ok(()),
        Some(tag) if tag.is_yaml_core_schema() && tag.suffix == expected => Ok(()),
        Some(tag) => unknown_tag(tag, line),
    }
}

fn unknown_tag<T>(tag: &Tag, line: u32) -> Result<T, PackProblem> {
    let name: String = tag.to_string().chars().take(60).collect();
    refuse_document(line, format!("the tag “{name}” means nothing here"), "leave the tag out")
}

/// Resolves a scalar by the core schema of YAML 1.2: `yes`, `no`, `on`, `off` and dates are text.
fn resolve_scalar(
    text: String,
    style: ScalarStyle,
    tag: Option<&Tag>,
    line: u32,
) -> Result<ValueData, PackProblem> {
    let tagged_text = match tag {
        None => false,
        Some(tag) if tag.is_yaml_core_schema() && tag.suffix == "str" => true,
        Some(tag) if tag.handle.is_empty() && tag.suffix == "!" => true,
        Some(tag)
            if tag.is_yaml_core_schema()
                && ["int", "float", "bool", "null"].contains(&tag.suffix.as_str()) =>
        {
            false
        }
        Some(tag) => return unknown_tag(tag, line),
    };
    if style != ScalarStyle::Plain || tagged_text {
        return Ok(ValueData::Text(text));
    }
    Ok(match text.as_str() {
        "" | "~" | "null" | "Null" | "NULL" => ValueData::Null,
        "true" | "True" | "TRUE" => ValueData::Bool(true),
        "false" | "False" | "FALSE" => ValueData::Bool(false),
        ".nan" | ".NaN" | ".NAN" => ValueData::Float(text),
        other if is_whole(other) => ValueData::Whole(text),
        other if is_float(other) => ValueData::Float(text),
        _ => ValueData::Text(text),
    })
}

fn without_sign(text: &str) -> &str {
    text.strip_prefix(['-', '+']).unwrap_or(text)
}

fn all_digits(text: &str) -> bool {
    text.bytes().all(|it| it.is_ascii_digit())
}

fn is_whole(text: &str) -> bool {
    let plain = without_sign(text);
    !plain.is_empty() && all_digits(plain)
}

fn is_float(text: &str) -> bool {
    let plain = without_sign(text);
    if [".inf", ".Inf", ".INF"].contains(&plain) {
        return true;
    }
    let (number, exponent) = match plain.split_once(['e', 'E']) {
        Some((number, exponent)) => (number, Some(exponent)),
        None => (plain, None),
    };
    let (head, tail) = number.split_once('.').unwrap_or((number, ""));
    !(head.is_empty() && tail.is_empty())
        && all_digits(head)
        && all_digits(tail)
        && exponent.is_none_or(is_whole)
}
