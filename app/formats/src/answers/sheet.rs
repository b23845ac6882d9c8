//! Sheets of answers, as CSV or XLSX, that can be exported, edited in a spreadsheet and imported
//! again.
//!
//! The columns of an answer are
//! `question, level, na, dont_know, note, basis, date, evidence, text`:
//! - A missing column changes nothing.
//! - An empty cell removes the note, basis or evidence, but never the answer itself.
//! - A row in which only the question is filled changes nothing.
//!
//! Reports with answers of several people also have a column `respondent`. The column `review`
//! names the review. The column `exported` holds a short hash of each answer at the time of the
//! export. It tells whether the row was edited, and whether the answer has changed in Muster since
//! then.
//!
//! Cells that a spreadsheet would run as a formula begin with `'` in the file.

mod answer_workbook;
mod entry;
pub(crate) mod export;
mod header;
mod questionnaire;
mod row;
mod rows;

use std::{collections::BTreeMap, fmt};

use muster_base::{
    encoding::to_json,
    exact::Exact,
    ids::{NodeId, OptionId},
};
use muster_scoring::{
    answer::{Answer, AnswerBasis, AnswerValue, short_code},
    framework::{Framework, Node, OpenAnswerKind, Scale, ScaleOption},
};

pub use self::{
    answer_workbook::write_workbook,
    entry::{AnswerEntry, AnswerSheet, BasisEntry},
    questionnaire::{QuestionnaireTexts, write_questionnaire},
};
pub(super) use self::{
    header::{SheetHeader, has_own_headings},
    row::{RowFault, SheetRow},
};
pub use super::language::SheetLanguage;
pub use crate::table::workbook::saved::read_saving_time;

/// The [saving time](read_saving_time) of a workbook as Muster wrote it.
pub const NEVER_SAVED: &str = "2000-01-01T00:00:00Z";
use super::language::english_word;
use crate::{
    file::{ImportError, SourceFile},
    table::{self, cell, cell_values, level_heading::LevelHeading, workbook as books},
};

/// Maximum length of a cell, in bytes.
pub const MAX_CELL: usize = 64 << 10;
/// Maximum number of reported problems. One more line tells how many others there are.
pub const MAX_PROBLEMS: usize = 200;

/// Columns that are imported, in the order in which they are written.
pub const COLUMNS: [&str; 9] =
    ["question", "level", "na", "dont_know", "note", "basis", "date", "evidence", "text"];
/// Columns for information only, ignored by the import.
pub const INFO_COLUMNS: [&str; 2] = ["dimension", "title"];
/// Column for information only, in reports: notes on how an answer counts.
pub const REMARK: &str = "how_it_counts";
/// Column with the respondent, in sheets with answers of several people.
pub const RESPONDENT: &str = "respondent";
/// Column with the title of the review in which the answers were given.
pub const REVIEW: &str = "review";
/// Column with the [state](exported_state) of each answer at the export.
const EXPORTED: &str = "exported";

/// A problem in a sheet.
#[derive(Debug, Clone, PartialEq, Eq, serde::Serialize)]
pub struct SheetProblem {
    /// Name of the sheet, if several were read; `text` then names it too.
    #[serde(skip)]
    pub sheet: Option<String>,
    /// Line of the file, beginning with 1; 0 for a problem of the whole file.
    pub line: u64,
    /// Name of the column; empty for a problem of the whole line.
    pub column: String,
    /// Description of the problem.
    pub text: String,
    /// Remedy; may be empty.
    pub hint: String,
}

impl fmt::Display for SheetProblem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.line > 0 {
            write!(f, "line {}", self.line)?;
            if !self.column.is_empty() {
                write!(f, ", {}", self.column)?;
            }
            f.write_str(": ")?;
        }
        f.write_str(&self.text)?;
        if self.hint.is_empty() { Ok(()) } else { write!(f, " ({})", self.hint) }
    }
}

/// Hints of the problems with a report of Muster that names nobody, or several people.
const ANONYMOUS_REPORT: &str = "an anonymous report can't be imported";
const SEVERAL_RESPONDENTS: &str = "say whose are meant";

impl SheetProblem {
    fn file_problem(text: &str, hint: &str) -> Self {
        Self {
            sheet: None,
            line: 0,
            column: String::new(),
            text: text.to_owned(),
            hint: hint.to_owned(),
        }
    }

    /// Returns the problem of a file that can't be read as a table.
    pub(crate) fn from_import_error(err: &ImportError) -> Self {
        let problem = err.main_problem();
        Self {
            sheet: None,
            line: problem.line.unwrap_or(0).into(),
            column: String::new(),
            text: problem.what.to_string(),
            hint: problem.hint.to_string(),
        }
    }
}

/// Reads a sheet of answers to `framework`, or returns all its problems.
///
/// In a workbook, the first visible sheet with answers is read, and every visible one with the same
/// columns. A note names the others that have columns of answers.
pub fn read_answers(bytes: &[u8], framework: &Framework) -> Result<AnswerSheet, Vec<SheetProblem>> {
    read_answers_of(bytes, framework, None)
}

/// Reads the answers of one respondent from a sheet that may contain those of several; see
/// [`read_answers`].
pub fn read_answers_of(
    bytes: &[u8],
    framework: &Framework,
    respondent: Option<&str>,
) -> Result<AnswerSheet, Vec<SheetProblem>> {
    let (sheet, problems) = read_rows(bytes, framework, respondent)?.into_parts();
    if problems.is_empty() { Ok(sheet) } else { Err(problems) }
}

/// Reads the valid rows of a sheet, and returns the problems of the others.
///
/// # Errors
///
/// Returns the problems if the file isn't a sheet of answers.
pub fn read_valid_rows(
    bytes: &[u8],
    framework: &Framework,
) -> Result<(AnswerSheet, Vec<SheetProblem>), Vec<SheetProblem>> {
    Ok(read_rows(bytes, framework, None)?.into_parts())
}

/// Returns the number of bytes that reading a sheet may process. For a workbook it can be far more
/// than its size.
pub fn reading_cost(bytes: &[u8]) -> usize {
    if !books::is_workbook(bytes) {
        return bytes.len();
    }
    usize::try_from(books::reading_cost(&SourceFile { path: "", bytes })).unwrap_or(usize::MAX)
}

/// Returns the texts above the table of answers, such as its title.
pub fn read_titles(bytes: &[u8]) -> Vec<String> {
    let tables = table::read_tables(&SourceFile { path: "", bytes }).unwrap_or_default();
    let texts_above = |source: table::SourceTable| {
        let rows =
            std::iter::once(source.header).chain(source.rows.into_iter().map(|row| row.cells));
        let rows: Vec<Vec<String>> = rows.collect();
        let end = rows.iter().position(|it| header::is_header(it))?;
        Some(rows.into_iter().take(end).flatten().filter(|it| !it.is_empty()).collect())
    };
    tables.into_iter().find_map(texts_above).unwrap_or_default()
}

fn read_rows<'a>(
    bytes: &[u8],
    framework: &'a Framework,
    respondent: Option<&'a str>,
) -> Result<rows::AnswerSheetReader<'a>, Vec<SheetProblem>> {
    if bytes.len() > crate::file::MAX_BYTES {
        let limit = crate::file::MAX_BYTES >> 20;
        return Err(vec![SheetProblem::file_problem(
            &format!("the sheet is larger than {limit} MiB"),
            "",
        )]);
    }
    let tables = table::read_tables(&SourceFile { path: "", bytes })
        .map_err(|err| vec![SheetProblem::from_import_error(&err)])?;
    let mut tables: Vec<table::SourceTable> =
        tables.into_iter().map(|it| it.below_titles(header::is_header)).collect();
    let is_candidate = |it: &table::SourceTable| !it.hidden && header::is_header(&it.header);
    // A person may copy the sheet, change its columns and fill in only the copy.
    let position = tables.iter().position(|it| is_candidate(it) && rows::has_answers(it));
    let position = position.or_else(|| tables.iter().position(is_candidate));
    let Some(position) = position.or_else(|| tables.iter().position(|it| !it.hidden)) else {
        let hint = "export your answers first to get one that fits";
        return Err(vec![SheetProblem::file_problem("the workbook has no sheet with cells", hint)]);
    };
    let table = tables.remove(position);
    let header = SheetHeader::new(&table)?;
    let mut reader = rows::AnswerSheetReader::new(framework, header, respondent);
    let others = tables.into_iter().filter(|it| !it.header.is_empty());
    let (same, unread): (Vec<_>, Vec<_>) =
        others.partition(|it| !it.hidden && it.header == table.header);
    reader.read_tables(&table, &same);
    reader.add_unread_sheets(&unread, &table);
    match reader.file_problem() {
        Some(problem) => Err(vec![problem]),
        None => Ok(reader),
    }
}

/// Options for writing a sheet of answers.
#[derive(Debug, Clone, Copy, Default)]
pub struct SheetForm<'a> {
    /// Language of headings and fixed words. Texts of the framework are in the framework's
    /// preferred language.
    pub language: SheetLanguage,
    /// Respondent to write in each row, if the sheet should name them.
    pub respondent: Option<&'a str>,
    /// Title of the review to write in each row, if the sheet should name it.
    pub review: Option<&'a str>,
}

impl<'a> SheetForm<'a> {
    /// Returns name and text of the columns that have the same text in every row.
    fn constant_columns(&self) -> impl Iterator<Item = (&'static str, &'a str)> + use<'a> {
        let columns = [(RESPONDENT, self.respondent), (REVIEW, self.review)];
        columns.into_iter().filter_map(|(column, text)| Some((column, text?)))
    }
}

/// Writes `questions` with their `answers` as a CSV sheet that [`read_answers`] can read.
pub fn write_answers(
    framework: &Framework,
    questions: &[&Node],
    answers: &BTreeMap<NodeId, Answer>,
    form: SheetForm<'_>,
) -> Vec<u8> {
    let dimensions = dimension_titles(framework);
    let constant = form.constant_columns().map(|(column, _)| column);
    let header = COLUMNS.iter().chain(&INFO_COLUMNS).copied().chain([EXPORTED]).chain(constant);
    let mut rows = vec![header.map(str::to_owned).collect::<Vec<String>>()];
    for question in questions {
        let mut cells = row::cells_of(framework, &question.id, answers.get(&question.id)).to_vec();
        cells.push(dimensions.get(&question.id).cloned().unwrap_or_default());
        cells.push(framework.localized(&question.text).to_owned());
        cells.push(exported_state(answers.get(&question.id)));
        cells.extend(form.constant_columns().map(|(_, text)| text.to_owned()));
        rows.push(cells);
    }
    form.language.translate_answers(&mut rows);
    write_csv(&rows)
}

/// Returns the name of each question in sheets: its reference, or its id if the reference is
/// missing or ambiguous.
fn question_names<'a>(framework: &'a Framework) -> BTreeMap<&'a NodeId, &'a str> {
    let questions = framework.questions();
    let mut uses: BTreeMap<&str, usize> = BTreeMap::new();
    for question in &questions {
        *uses.entry(&question.reference).or_default() += 1;
        if question.id.as_str() != question.reference {
            *uses.entry(question.id.as_str()).or_default() += 1;
        }
    }
    let is_unique = |it: &str| !it.is_empty() && uses.get(it) == Some(&1);
    let name = |node: &'a Node| -> &'a str {
        Some(node.reference.as_str()).filter(|it| is_unique(it)).unwrap_or(node.id.as_str())
    };
    questions.into_iter().map(|it| (&it.id, name(it))).collect()
}

/// Returns a short hash of the parts of an answer that a sheet contains; empty if there is no
/// answer.
fn exported_state(answer: Option<&Answer>) -> String {
    let Some(Answer { value, note, basis, evidence, .. }) = answer else { return String::new() };
    let pieces: Vec<String> = evidence.iter().map(|it| it.to_string().trim().to_owned()).collect();
    short_code(&to_json(&(value, note, basis, pieces)))
}

/// Returns the cells of [`COLUMNS`] for an answer, without protection against formulas.
pub fn cells_of(framework: &Framework, question: &NodeId, answer: Option<&Answer>) -> Vec<String> {
    row::cells_of(framework, question, answer).to_vec()
}

/// Returns `text` for a text cell of a workbook, so that the import reads the same text.
pub fn workbook_text(text: &str) -> String {
    cell::workbook_text(text)
}

/// Writes rows as CSV, with protection against formulas.
pub fn write_csv(rows: &[Vec<String>]) -> Vec<u8> {
    let mut csv = String::new();
    for row in rows {
        let guarded: Vec<String> = row.iter().map(|it| cell::guard_cell(it)).collect();
        cell::push_record(&mut csv, guarded.iter().map(String::as_str));
    }
    csv.into_bytes()
}

/// Counts the rows below the header of each sheet of a workbook, by the sheet's name.
pub fn count_rows(bytes: &[u8]) -> Result<BTreeMap<String, usize>, SheetProblem> {
    let tables = books::read_sheets(&SourceFile { path: "", bytes })
        .map_err(|err| SheetProblem::from_import_error(&err))?;
    Ok(tables.into_iter().map(|it| (it.name, it.rows.len())).collect())
}

/// Finds the option of `scale` that `text` refers to: by its [number](Scale::numbered_levels), or
/// else by id, by label in any language, or by number and label as sheets and messages write them.
pub fn find_option<'a>(scale: &'a Scale, text: &str) -> Option<&'a ScaleOption> {
    let wanted = text.trim();
    if let Some(number) = whole_number(wanted) {
        let level = scale.level_by_number(number)?;
        // If the label of another level contains this number, the number alone is ambiguous.
        let has_number =
            |label: &String| LevelHeading::parse(label).is_some_and(|it| it.number == number);
        let is_ambiguous =
            |it: &ScaleOption| it.id != level.id && it.label.values().any(has_number);
        return (!scale.options.iter().any(is_ambiguous)).then_some(level);
    }
    let by_id = scale.options.iter().find(|it| it.id.as_str() == wanted);
    by_id
        .or_else(|| only_option(scale, |it| has_label(it, wanted)))
        .or_else(|| option_by_number_and_label(scale, wanted))
        .or_else(|| option_by_heading(scale, wanted))
}

/// Returns the option that is written as `Level 3` or `Level 3: Defined`.
fn option_by_heading<'a>(scale: &'a Scale, wanted: &str) -> Option<&'a ScaleOption> {
    let LevelHeading { number, name } = LevelHeading::parse(wanted)?;
    if name.is_empty() {
        return find_option(scale, &number.to_string());
    }
    scale.level_by_number(number).filter(|it| has_label(it, name))
}

/// Returns whether a label only contains the number of its level, like “Level 2”. Such a label is
/// shown alone, without the number before it.
pub fn is_level_number(label: &str, number: usize) -> bool {
    LevelHeading::parse(label).is_some_and(|it| it.number == number && it.name.is_empty())
}

fn whole_number(text: &str) -> Option<usize> {
    // Percentages are labels, not level numbers.
    if text.contains('%') {
        return None;
    }
    cell_values::parse_number(text).ok()?.to_string().parse().ok()
}

/// Returns a level as sheets show it, with its number and `label`: `3 – Defined`.
fn level_text(scale: &Scale, choice: &ScaleOption, label: &str) -> String {
    match (scale.level_number(&choice.id), label) {
        (Some(number), "") if whole_number(choice.id.as_str()).is_some() => number.to_string(),
        (Some(number), "") => format!("{number} – {}", choice.id),
        (Some(number), label) if is_level_number(label, number) => label.to_owned(),
        (Some(number), label) => format!("{number} – {label}"),
        (None, "") => choice.id.to_string(),
        (None, label) => label.to_owned(),
    }
}

/// Returns the option that is written as `3 – Defined` or `3 (Defined)`. The label takes
/// precedence, because other tools number the same levels differently.
fn option_by_number_and_label<'a>(scale: &'a Scale, wanted: &str) -> Option<&'a ScaleOption> {
    let in_brackets = || wanted.strip_suffix(')')?.split_once('(');
    let (number, label) = wanted.split_once(['–', '-', '—']).or_else(in_brackets)?;
    let number = cell_values::parse_number(number).ok()?;
    let label = label.trim();
    only_option(scale, |it| has_label(it, label)).or_else(|| {
        let level = scale.level_by_number(number.to_string().parse().ok()?)?;
        has_label(level, label).then_some(level)
    })
}

/// Returns the cell of a level: its id, or its number and label if the id could be mistaken for a
/// number.
fn level_cell(framework: &Framework, question: &NodeId, option: &OptionId) -> String {
    let scale = framework.node(question).and_then(|it| framework.scale_of(it));
    let choice = scale.and_then(|scale| Some((scale, scale.option(option)?)));
    match choice.filter(|_| whole_number(option.as_str()).is_some()) {
        Some((scale, choice)) => level_text(scale, choice, framework.localized(&choice.label)),
        None => option.to_string(),
    }
}

fn has_label(choice: &ScaleOption, wanted: &str) -> bool {
    is_labelled(choice, wanted) || choice.id.as_str().to_lowercase() == wanted.to_lowercase()
}

fn is_labelled(choice: &ScaleOption, wanted: &str) -> bool {
    let wanted = wanted.to_lowercase();
    choice.label.values().any(|it| it.to_lowercase() == wanted)
}

/// Returns the option that fulfils `condition`, if there is exactly one.
fn only_option(scale: &Scale, condition: impl Fn(&ScaleOption) -> bool) -> Option<&ScaleOption> {
    let mut found = scale.options.iter().filter(|it| condition(it));
    let first = found.next()?;
    found.next().is_none().then_some(first)
}

/// Parses the answer to an open question that takes a number. It may have a percent sign and a
/// decimal comma.
pub fn parse_number_answer(kind: &OpenAnswerKind, text: &str) -> Option<String> {
    let text = cell_values::parse_decimal(text)?;
    let number: Exact = text.parse().ok()?;
    let is_valid = match kind {
        OpenAnswerKind::Text => false,
        OpenAnswerKind::Percent => number >= Exact::whole(0) && number <= Exact::whole(100),
        OpenAnswerKind::Number => true,
    };
    is_valid.then_some(text)
}

/// Describes the number that an open question takes.
pub fn number_in_words(kind: &OpenAnswerKind) -> &'static str {
    match kind {
        OpenAnswerKind::Text => "text",
        OpenAnswerKind::Percent => "a number from 0 to 100",
        OpenAnswerKind::Number => "a number",
    }
}

/// Lists the levels of `scale` for a message: `1 (Ad hoc), 2 (Defined) …`.
pub fn levels_in_words(framework: &Framework, scale: &Scale) -> String {
    let describe = |(number, level): (usize, &ScaleOption)| match framework.localized(&level.label)
    {
        "" => number.to_string(),
        label if is_level_number(label, number) => label.to_owned(),
        label => format!("{number} ({label})"),
    };
    scale.numbered_levels().map(describe).collect::<Vec<_>>().join(", ")
}

/// Returns the title of the dimension of each node.
fn dimension_titles(framework: &Framework) -> BTreeMap<NodeId, String> {
    let mut titles = BTreeMap::new();
    for dimension in framework.dimensions() {
        let title = framework.localized(&dimension.text);
        titles.extend(dimension.subtree().map(|it| (it.id.clone(), title.to_owned())));
    }
    titles
}

/// Returns the cells `basis` and `date` of an answer.
fn basis_cells(basis: AnswerBasis) -> (&'static str, String) {
    match basis {
        AnswerBasis::Claimed => ("claimed", String::new()),
        AnswerBasis::Documented => ("documented", String::new()),
        AnswerBasis::Tested(day) => ("tested", day.to_string()),
    }
}

/// Returns the cells `level`, `na`, `dont_know` and `text` of an answer.
fn value_cells(framework: &Framework, question: &NodeId, value: &AnswerValue) -> [String; 4] {
    let mut cells = [const { String::new() }; 4];
    let [level, na, dont_know, text] = &mut cells;
    match value {
        AnswerValue::Option(option) => *level = level_cell(framework, question, option),
        AnswerValue::NotApplicable { reason } => reason.clone_into(na),
        AnswerValue::DontKnow => "yes".clone_into(dont_know),
        AnswerValue::Text(content) => content.clone_into(text),
        AnswerValue::Number(number) => number.clone_into(text),
    }
    cells
}

#[cfg(test)]
mod tests;
