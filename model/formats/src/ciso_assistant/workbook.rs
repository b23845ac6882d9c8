//! The Excel workbook from which a CISO Assistant library is built, read as the same tree as its YAML.
//!
//! The sheet `library_meta` describes the library. Every object in it has two sheets: `NAME_meta` with keys and values,
//! and `NAME_content` with rows. Scales, groups and answers are objects of their own; a framework refers to them by
//! name.

use std::collections::{BTreeMap, BTreeSet};

use muster_model::framework::parse::tree::{LocatedValue, TableEntry, ValueData};

use crate::table::{SourceTable, TableRow};

/// Columns of a framework whose cells are copied unchanged.
const COPIED_COLUMNS: [&str; 11] = [
    "ref_id",
    "name",
    "description",
    "annotation",
    "typical_evidence",
    "importance",
    "weight",
    "min_score",
    "max_score",
    "threats",
    "reference_controls",
];

/// Returns whether these sheets are a library.
pub(crate) fn is_workbook(sheets: &[SourceTable]) -> bool {
    find_sheet(sheets, "library_meta").is_some_and(|it| value_of_key(it, "type") == "library")
}

/// Returns the library as a tree.
pub(crate) fn library_tree(sheets: &[SourceTable]) -> LocatedValue {
    let mut library = MapBuilder::default();
    if let Some(meta) = find_sheet(sheets, "library_meta") {
        library.add_key_values(meta, &[]);
    }
    let mut objects: BTreeMap<&str, Vec<LocatedValue>> = BTreeMap::new();
    for (meta, content) in list_objects(sheets) {
        let kind = value_of_key(meta, "type");
        if kind == "framework" {
            let framework = content.map(|content| framework_tree(sheets, meta, content));
            objects.entry("frameworks").or_default().extend(framework);
        } else if !["answers", "implementation_groups", "scores", "urn_prefix"].contains(&kind) {
            // These objects aren't imported, only counted for a note. A sheet holds one matrix or mapping set, or else
            // one object in each row.
            let count = if ["risk_matrix", "requirement_mapping_set"].contains(&kind) {
                1
            } else {
                content.map_or(0, |it| it.rows.len())
            };
            objects.entry(kind).or_default().extend((0..count).map(|_| text_value("", 1)));
        }
    }
    let mut by_kind = MapBuilder::default();
    for (kind, values) in objects {
        by_kind.add_field(kind, list_value(values));
    }
    library.add_field("objects", by_kind.build());
    library.build()
}

fn framework_tree(
    sheets: &[SourceTable],
    meta: &SourceTable,
    content: &SourceTable,
) -> LocatedValue {
    let mut out = MapBuilder::default();
    // These keys name objects, whose rows are added below.
    out.add_key_values(
        meta,
        &["scores_definition", "implementation_groups_definition", "answers_definition"],
    );
    let rows = |key: &str| object_rows(sheets, value_of_key(meta, key)).map(read_records);
    if let Some(scores) = rows("scores_definition") {
        out.add_field(
            "scores_definition",
            list_value(scores.iter().map(WorkbookRecord::to_map).collect()),
        );
    }
    if let Some(groups) = rows("implementation_groups_definition") {
        let groups = groups.iter().map(WorkbookRecord::to_map).collect();
        out.add_field("implementation_groups_definition", list_value(groups));
    }
    let answers = rows("answers_definition").unwrap_or_default();
    let answers: BTreeMap<&str, &WorkbookRecord<'_>> =
        answers.iter().map(|it| (it.get("id"), it)).collect();
    out.add_field(
        "requirement_nodes",
        list_value(node_list(value_of_key(meta, "base_urn"), content, &answers)),
    );
    out.build()
}

/// Converts rows with a depth to nodes that name their parents.
fn node_list(
    base_urn: &str,
    content: &SourceTable,
    answers: &BTreeMap<&str, &WorkbookRecord<'_>>,
) -> Vec<LocatedValue> {
    let mut out = Vec::new();
    // URN of the last node at each depth, and the number of nodes without an id below it so far.
    let mut ancestors: Vec<(String, usize)> = Vec::new();
    let mut used_urns = BTreeSet::new();
    for record in read_records(content) {
        // Top-level nodes have depth 1.
        let depth = parse_integer(record.get("depth")).unwrap_or(1).clamp(1, ancestors.len() + 1);
        ancestors.truncate(depth - 1);
        let parent = ancestors.last_mut();
        let ids = [record.get("node_id"), record.get("ref_id")];
        let mut urn = match (ids.iter().find(|it| !it.is_empty()), parent) {
            (Some(id), _) => format!("{base_urn}:{}", urn_part(id)),
            (None, Some((parent, count))) => {
                *count += 1;
                format!("{parent}:{count}")
            }
            (None, None) if !record.get("name").is_empty() => {
                format!("{base_urn}:{}", urn_part(record.get("name")))
            }
            (None, None) => format!("{base_urn}:node{}", record.row.line),
        };
        while !used_urns.insert(urn.clone()) {
            urn.push_str("-2");
        }
        let mut node = MapBuilder { line: record.row.line, entries: Vec::new() };
        node.add_field("urn", text_value(&urn, record.row.line));
        node.add_field(
            "assessable",
            text_value(if is_set(record.get("assessable")) { "true" } else { "false" }, 0),
        );
        if let Some((parent, _)) = ancestors.last() {
            node.add_field("parent_urn", text_value(parent, record.row.line));
        }
        for key in COPIED_COLUMNS {
            node.add_cell(key, record.get(key), record.row.line);
        }
        let scale = record.get("scores_definition_ref");
        node.add_cell("scores_definition_ref", scale, record.row.line);
        let groups = record.get("implementation_groups").split(',').map(str::trim);
        let groups = groups.filter(|it| !it.is_empty()).map(|it| text_value(it, record.row.line));
        node.add_field("implementation_groups", list_value(groups.collect()));
        node.add_translations(&record);
        node.add_field("questions", question_list(&urn, &record, answers));
        out.push(node.build());
        ancestors.push((urn, 0));
    }
    out
}

/// Returns the questions of a row, whose cell `questions` has one on each line. The cells `answer`, `depends_on` and
/// `condition` have either one line for each question, or a single line for all of them.
fn question_list(
    urn: &str,
    record: &WorkbookRecord<'_>,
    answers: &BTreeMap<&str, &WorkbookRecord<'_>>,
) -> LocatedValue {
    let line = record.row.line;
    let answer_ids: Vec<&str> = record.get("answer").lines().map(str::trim).collect();
    let depends: Vec<&str> = record.get("depends_on").lines().map(str::trim).collect();
    let conditions: Vec<&str> = record.get("condition").lines().map(str::trim).collect();
    let mut out = MapBuilder { line, entries: Vec::new() };
    for (index, text) in cell_lines(record.get("questions")).iter().enumerate() {
        let mut question = MapBuilder { line, entries: Vec::new() };
        question.add_field("text", text_value(text, line));
        let question_urn = format!("{urn}:question:{}", index + 1);
        let answer = nth_line(&answer_ids, index).and_then(|it| answers.get(it));
        let kind = answer.map_or("text", |it| it.get("question_type"));
        question.add_field("type", text_value(kind, line));
        if let Some(answer) = answer.filter(|_| kind.ends_with("_choice")) {
            question.add_field("choices", choice_list(&question_urn, answer));
        }
        // A dependency reads `QUESTION:CHOICE,CHOICE`, by number.
        let dependency = nth_line(&depends, index).and_then(|it| it.split_once(':'));
        if let Some((other, chosen)) = dependency {
            let other = format!("{urn}:question:{}", other.trim());
            let chosen = chosen
                .split(',')
                .map(|it| text_value(&format!("{other}:choice:{}", it.trim()), line));
            let mut depends = MapBuilder { line, entries: Vec::new() };
            depends.add_field("question", text_value(&other, line));
            depends.add_field("answers", list_value(chosen.collect()));
            depends.add_field(
                "condition",
                text_value(nth_line(&conditions, index).unwrap_or("any"), line),
            );
            question.add_field("depends_on", depends.build());
        }
        out.add_field(&question_urn, question.build());
    }
    out.build()
}

fn choice_list(question_urn: &str, answer: &WorkbookRecord<'_>) -> LocatedValue {
    let mut out = Vec::new();
    let line = answer.row.line;
    let values = cell_lines(answer.get("question_choices"));
    for (index, value) in values.iter().enumerate() {
        let mut choice = MapBuilder { line, entries: Vec::new() };
        choice.add_field("urn", text_value(&format!("{question_urn}:choice:{}", index + 1), line));
        choice.add_field("value", text_value(value, line));
        for key in ["add_score", "compute_result", "select_implementation_groups"] {
            let cells: Vec<&str> = answer.get(key).lines().map(str::trim).collect();
            // `/` stands for an empty line.
            let cell = nth_line(&cells, index).filter(|it| *it != "/");
            choice.add_cell(key, cell.unwrap_or_default(), line);
        }
        out.push(choice.build());
    }
    list_value(out)
}

/// Returns the line at a position; a single line applies to all positions.
fn nth_line<'a>(lines: &[&'a str], index: usize) -> Option<&'a str> {
    if let [only] = lines { Some(only) } else { lines.get(index).copied() }
}

/// Splits a cell into lines. One that begins with `|` continues the line before it.
fn cell_lines(cell: &str) -> Vec<String> {
    let mut out: Vec<String> = Vec::new();
    for line in cell.lines().map(str::trim).filter(|it| !it.is_empty()) {
        match (line.strip_prefix('|'), out.last_mut()) {
            (Some(more), Some(last)) => {
                last.push('\n');
                last.push_str(more.trim());
            }
            (_, _) => out.push(line.to_owned()),
        }
    }
    out
}

fn is_set(cell: &str) -> bool {
    !["", "0", "false", "no"].contains(&cell.to_lowercase().as_str())
}

fn parse_integer(cell: &str) -> Option<usize> {
    cell.split('.').next()?.parse().ok()
}

/// Converts a reference to its form in a URN.
fn urn_part(name: &str) -> String {
    let letter = |it: char| match it {
        ' ' => '-',
        _ if it.is_ascii_alphanumeric() || "_-.[]():".contains(it) => it,
        _ => '_',
    };
    name.trim().to_lowercase().chars().map(letter).collect()
}

fn has_name(sheet: &SourceTable, name: &str) -> bool {
    sheet.name.trim().eq_ignore_ascii_case(name)
}

fn find_sheet<'a>(sheets: &'a [SourceTable], name: &str) -> Option<&'a SourceTable> {
    sheets.iter().find(|it| has_name(it, name))
}

/// Lists the objects, each as its meta sheet and its content sheet.
///
/// Excel truncates the names of sheets to 31 characters. If the suffix is lost that way, the content sheet is the one
/// after the meta sheet.
fn list_objects(
    sheets: &[SourceTable],
) -> impl Iterator<Item = (&SourceTable, Option<&SourceTable>)> {
    let metas = sheets.iter().enumerate().filter(|(_, it)| {
        let is_long = it.name.chars().count() >= 31 && !value_of_key(it, "type").is_empty();
        !has_name(it, "library_meta") && (it.name.trim().ends_with("_meta") || is_long)
    });
    metas.map(|(index, meta)| {
        let name = meta.name.trim().strip_suffix("_meta");
        let content = name.and_then(|it| find_sheet(sheets, &format!("{it}_content")));
        (meta, content.or_else(|| sheets.get(index + 1)))
    })
}

/// Returns the content sheet of the object whose meta sheet has this `name`.
fn object_rows<'a>(sheets: &'a [SourceTable], name: &str) -> Option<&'a SourceTable> {
    let mut objects = list_objects(sheets).filter(|_| !name.is_empty());
    objects.find(|(meta, _)| value_of_key(meta, "name") == name)?.1
}

/// Returns the keys and values of a sheet with their lines. The first row, read as a header, is a pair as well.
fn key_value_pairs(sheet: &SourceTable) -> impl Iterator<Item = (String, &str, u32)> {
    let header_cell = |index: usize| sheet.header.get(index).map_or("", |it| it.trim());
    let first = (header_cell(0).to_lowercase(), header_cell(1), 1);
    let rest = sheet
        .rows
        .iter()
        .map(move |it| (it.cell(0).trim().to_lowercase(), it.cell(1).trim(), it.line));
    std::iter::once(first).chain(rest).filter(|(key, ..)| !key.is_empty())
}

fn value_of_key<'a>(sheet: &'a SourceTable, wanted: &str) -> &'a str {
    key_value_pairs(sheet).find(|(key, ..)| key == wanted).map_or("", |(_, value, _)| value)
}

/// A row whose cells are read by the names of their columns.
struct WorkbookRecord<'a> {
    header: &'a [String],
    row: &'a TableRow,
}

fn read_records(sheet: &SourceTable) -> Vec<WorkbookRecord<'_>> {
    sheet.rows.iter().map(|row| WorkbookRecord { header: &sheet.header, row }).collect()
}

impl<'a> WorkbookRecord<'a> {
    fn get(&self, column: &str) -> &'a str {
        let index = self.header.iter().position(|it| it.trim().eq_ignore_ascii_case(column));
        index.map_or("", |it| self.row.cell(it).trim())
    }

    /// Returns the cells by the names of their columns.
    fn to_map(&self) -> LocatedValue {
        let mut out = MapBuilder { line: self.row.line, entries: Vec::new() };
        for (column, cell) in self.header.iter().zip(&self.row.cells) {
            let name = column.trim().to_lowercase();
            if !name.contains('[') {
                out.add_cell(&name, cell.trim(), self.row.line);
            }
        }
        out.add_translations(self);
        out.build()
    }
}

/// Builder for a map of the tree.
#[derive(Default)]
struct MapBuilder {
    line: u32,
    entries: Vec<TableEntry>,
}

impl MapBuilder {
    /// Adds a value, unless it is an empty list or map.
    fn add_field(&mut self, key: &str, value: LocatedValue) {
        let is_empty = value.items().is_some_and(<[LocatedValue]>::is_empty)
            || value.entries().is_some_and(<[TableEntry]>::is_empty);
        if !is_empty {
            self.entries.push(TableEntry { key: key.to_owned(), line: value.line, value });
        }
    }

    /// Adds a cell, unless it is empty.
    fn add_cell(&mut self, key: &str, cell: &str, line: u32) {
        if !cell.is_empty() && !key.is_empty() {
            self.add_field(key, text_value(cell, line));
        }
    }

    /// Adds the keys and values of a sheet, without the keys in `except`.
    fn add_key_values(&mut self, meta: &SourceTable, except: &[&str]) {
        let mut by_language: BTreeMap<String, Vec<(String, &str)>> = BTreeMap::new();
        for (key, value, line) in key_value_pairs(meta) {
            match translated_column(&key) {
                Some((name, language)) => {
                    by_language.entry(language).or_default().push((name, value));
                }
                None if except.contains(&key.as_str()) => {}
                None => self.add_cell(&key, value, line),
            }
        }
        self.write_translations(by_language);
    }

    /// Adds the columns `name[de]`, `description[de]` and so on.
    fn add_translations(&mut self, record: &WorkbookRecord<'_>) {
        let mut by_language: BTreeMap<String, Vec<(String, &str)>> = BTreeMap::new();
        for (column, cell) in record.header.iter().zip(&record.row.cells) {
            if let Some((name, language)) = translated_column(&column.trim().to_lowercase())
                && name != "questions"
            {
                by_language.entry(language).or_default().push((name, cell.trim()));
            }
        }
        self.write_translations(by_language);
    }

    /// Adds translated cells, which are given as name and text by language.
    fn write_translations(&mut self, by_language: BTreeMap<String, Vec<(String, &str)>>) {
        let mut translations = Self::default();
        for (language, fields) in by_language {
            let mut texts = Self::default();
            for (name, cell) in &fields {
                texts.add_cell(name, cell, self.line);
            }
            translations.add_field(&language, texts.build());
        }
        self.add_field("translations", translations.build());
    }

    fn build(self) -> LocatedValue {
        LocatedValue { line: self.line, data: ValueData::Table(self.entries) }
    }
}

/// Splits a heading such as `name[de]` into name and language.
fn translated_column(column: &str) -> Option<(String, String)> {
    let (name, language) = column.strip_suffix(']')?.split_once('[')?;
    Some((name.to_owned(), language.to_owned()))
}

fn text_value(text: &str, line: u32) -> LocatedValue {
    LocatedValue { line, data: ValueData::Text(text.to_owned()) }
}

fn list_value(items: Vec<LocatedValue>) -> LocatedValue {
    LocatedValue { line: items.first().map_or(0, |it| it.line), data: ValueData::List(items) }
}
