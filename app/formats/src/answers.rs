//! The one reader for tables: workbooks of earlier reviews, exports of forms, lists of questions,
//! and plans.
//!
//! A [`TableMapping`] says how a file is read. [`TableReader::propose`] makes one, the user changes
//! it, and [`TableReader::read`] applies it: `tabs` cuts out the table, `entries` turns any layout
//! into a list of person, question and value, `values` gives each value a level, and `rows` makes
//! the answers. `questions` makes a framework of a table's own questions, and `actions` reads its
//! actions.
//!
//! Muster's own [`sheet`]s have known columns, and nothing in them is guessed. They share `ids`,
//! `levels` and `cell` with all other tables.
//!
//! **Invariants:** every row below the headings that isn't blank is either taken or listed with its
//! reason. A proposal that could be wrong has a [`TableDoubt`].

mod actions;
mod cell;
mod columns;
mod doubts;
mod entries;
mod expected;
mod form;
mod ids;
pub(crate) mod language;
mod layout;
mod levels;
mod mapping;
mod marks;
mod people;
mod question_columns;
mod questions;
mod reading;
mod rows;
mod scales;
pub mod sheet;
mod survey;
mod tabs;
#[cfg(test)]
mod tests;
mod titles;
mod values;

use muster_base::ids::NodeId;
use muster_scoring::framework::Framework;

pub use self::{
    actions::{ActionColumn, ActionRow, SUGGESTED, StatusWord, all_statuses},
    doubts::TableDoubt,
    levels::{LevelChoice, MappedValue, SourceScale, means_dont_know, states_other_level},
    mapping::{
        CellEdit, CellPosition, ColumnMeaning, QuestionsIn, Request, Requests, TabRange, TableKind,
        TableLayout, TableMapping,
    },
    people::{KnownPerson, PersonMatch, TablePerson},
    questions::OwnQuestions,
    reading::{AnswerKey, RowPlace, SkipReason, TableAnswer, TableReading},
    tabs::AnswerTable,
};
pub(crate) use self::{entries::is_total, questions::import_questions};
use self::{
    ids::IdIndex,
    sheet::{SheetHeader, export},
};
use crate::{
    file::{
        ImportError, ImportProblem, SourceFile, check_size,
        fault::{ImportFault, ImportHint},
    },
    questions::unsupported,
    table::{self, SourceTable, TableRow, vocabulary::WORDS},
};

/// The columns with the exact score and the name of the level, in the questions of Muster's report.
const REPORT_SCORE: usize = 2;
const REPORT_LEVEL: usize = 3;
/// Most rows of a table that brings questions or actions.
const MAX_ITEMS: usize = 5_000;

/// The sheets of a file. Each has all its rows, also the first one.
#[derive(Debug, Clone)]
pub struct TableFile {
    path: String,
    sheets: Vec<SourceTable>,
    /// Name and columns of the sheet that Muster wrote, if there is exactly one.
    export: Option<(String, SheetHeader)>,
    is_json: bool,
}

impl TableFile {
    /// Reads a workbook, a CSV file, or a record of Muster in JSON.
    pub fn read(file: &SourceFile<'_>) -> Result<Self, ImportError> {
        check_size(file)?;
        let record = export::record_to_csv(file.bytes);
        let converted = record.as_deref().map(|bytes| SourceFile { path: "", bytes });
        let mut sheets = table::read_tables(converted.as_ref().unwrap_or(file))?;
        unsupported::refuse_tables(file, &sheets)?;
        let visible = sheets.iter().filter(|it| !it.hidden);
        let mut exports =
            visible.filter_map(|it| Some((it.name.clone(), SheetHeader::of_export(it)?)));
        let export = exports.next().filter(|_| exports.next().is_none());
        let own_tab = match &export {
            Some((name, header)) => header.has_column(sheet::RESPONDENT).then(|| name.clone()),
            None => sheets.iter().find(|it| is_report(&it.header)).map(|it| it.name.clone()),
        };
        sheets.retain(|it| !it.header.is_empty());
        for sheet in &mut sheets {
            // The other tabs of a record or report show the same answers in other ways.
            sheet.hidden |= own_tab.as_ref().is_some_and(|it| *it != sheet.name);
            if is_report(&sheet.header) {
                sheet.rows.iter_mut().for_each(complete_report_row);
            }
            let cells = std::mem::take(&mut sheet.header);
            sheet.rows.insert(0, TableRow { line: sheet.header_line, cells });
        }
        if sheets.is_empty() {
            let what = ImportFault::NoRows;
            let hint = ImportHint::ChooseAnotherFile;
            return Err(ImportError::Unknown(ImportProblem::new(file.path, None, what, hint)));
        }
        let read = Self { path: file.path.to_owned(), sheets, export, is_json: record.is_some() };
        read.check_length()?;
        Ok(read)
    }

    /// Refuses a file in which every tab is too long, because trying frameworks on it is slow. Only
    /// the answers of several people need that many rows.
    fn check_length(&self) -> Result<(), ImportError> {
        let names_people =
            |it: &String| people::asks_for_name(it) || has_word(it, WORDS.respondent);
        let is_too_long = |tab: usize| {
            self.rows(tab).len() > MAX_ITEMS + table::MAX_TITLE_ROWS
                && !self.first_rows(tab).flat_map(|(_, cells)| cells).any(names_people)
        };
        if is_too_long(self.largest_tab()) && self.visible_tabs().all(is_too_long) {
            return Err(ImportError::TooLarge(self.length_problem()));
        }
        Ok(())
    }

    /// Returns whether the file has Muster's own headings for answers. Its typos are errors, and
    /// need no mapping.
    pub fn is_own_sheet(&self) -> bool {
        let is_own = |it: &String| {
            sheet::COLUMNS.contains(&it.as_str()) || sheet::INFO_COLUMNS.contains(&it.as_str())
        };
        let has_own_headings = |row: &TableRow| {
            row.cell(0) == "question" && row.cell(1) == "level" && row.cells.iter().all(is_own)
        };
        self.export.is_some() || self.rows(0).first().is_some_and(has_own_headings)
    }

    /// Returns the known columns of `layout`, if it is the table that Muster wrote.
    fn export_header(&self, layout: &TableLayout) -> Option<&SheetHeader> {
        let ((name, header), [range]) = (self.export.as_ref()?, layout.tabs.as_slice()) else {
            return None;
        };
        (layout.kind == TableKind::Ratings && self.tab_name(range.tab) == name).then_some(header)
    }

    /// Returns whether the file needs a mapping, given the `reading` of the proposed one. Only a
    /// sheet of one person with Muster's own headings, ids and levels needs none.
    pub fn is_foreign(&self, mapping: &TableMapping, reading: &TableReading) -> bool {
        if self.is_json || self.is_own_sheet() {
            return false;
        }
        let layout = &mapping.layout;
        let is_one_sheet = layout.kind == TableKind::Ratings
            && !layout.tabs_are_people
            && !layout.rates_groups
            && reading.people.len() < 2;
        !is_one_sheet
            || !sheet::has_own_headings(&reading.table.headings)
            || reading.has_other_scale()
            || SkipReason::DOUBTFUL.iter().any(|it| reading.skipped.contains_key(it))
    }

    /// Returns whether the file isn't UTF-8, so that characters may be wrong.
    pub fn is_encoding_guessed(&self) -> bool {
        self.sheets.iter().any(|it| it.name.is_empty() && !it.notes.is_empty())
    }

    /// Returns the tabs that may hold a table.
    pub fn visible_tabs(&self) -> impl Iterator<Item = usize> {
        self.sheets.iter().enumerate().filter(|(_, sheet)| !sheet.hidden).map(|(tab, _)| tab)
    }

    fn problem(
        &self,
        line: u32,
        what: impl Into<ImportFault>,
        hint: impl Into<ImportHint>,
    ) -> ImportProblem {
        ImportProblem::new(&self.path, Some(line), what, hint)
    }

    /// Returns the problem of a table that has more rows than any framework or plan.
    fn length_problem(&self) -> ImportProblem {
        let what = "there are more than 5,000 questions or actions";
        ImportProblem::new(&self.path, None, what, ImportHint::ImportSmallerPart)
    }

    /// Returns the problems of the cells in columns whose meaning `is_read`: errors, formulas
    /// without a value, and in CSV a text that runs beyond the headings because it has the
    /// delimiter.
    fn cell_problems(
        &self,
        mapping: &TableMapping,
        is_read: impl Fn(&ColumnMeaning) -> bool,
    ) -> Vec<ImportProblem> {
        let mut problems = Vec::new();
        for range in &mapping.layout.tabs {
            let Some(sheet) = self.sheets.get(range.tab) else { continue };
            for cell in &sheet.faulty {
                if cell.line > range.above
                    && mapping.columns.get(&cell.column).is_some_and(&is_read)
                {
                    let (what, hint) = cell.fault_and_hint();
                    problems.push(self.problem(cell.line, what, hint));
                }
            }
            let mut rows = sheet.rows.iter();
            if sheet.name.is_empty()
                && let Some(headings) = rows.find(|it| it.line == range.heading)
            {
                let long = rows.find(|row| {
                    row.filled_cells().any(|(column, _)| column >= headings.cells.len())
                });
                problems.extend(
                    long.map(|it| self.problem(it.line, table::NO_HEADING.0, table::NO_HEADING.1)),
                );
            }
        }
        problems
    }

    /// Returns the number of tabs that have cells.
    pub fn tab_count(&self) -> usize {
        self.sheets.len()
    }

    /// Returns the visible tab with the most rows.
    pub fn largest_tab(&self) -> usize {
        let tabs = self.sheets.iter().enumerate().rev();
        tabs.max_by_key(|(_, it)| (!it.hidden, it.rows.len())).map_or(0, |(tab, _)| tab)
    }

    /// Returns the name of a tab; empty for CSV.
    pub fn tab_name(&self, tab: usize) -> &str {
        self.sheets.get(tab).map_or("", |it| &it.name)
    }

    /// Returns line and cells of the rows of a tab that could be its headings.
    pub fn first_rows(&self, tab: usize) -> impl Iterator<Item = (u32, &[String])> {
        self.rows(tab).iter().take(table::MAX_TITLE_ROWS).map(|it| (it.line, it.cells.as_slice()))
    }

    /// Returns the comments of a tab, each after the name of its cell.
    pub fn comments(&self, tab: usize) -> impl Iterator<Item = (String, &str)> {
        let comments = self.sheets.get(tab).into_iter().flat_map(|it| &it.comments);
        comments.map(|it| (it.cell_name(), it.text.as_str()))
    }

    /// Returns the struck-out text of a tab, which isn't read, by its line.
    pub fn struck_out(&self, tab: usize) -> impl Iterator<Item = (&u32, &String)> {
        self.sheets.get(tab).into_iter().flat_map(|it| &it.struck_out)
    }

    fn rows(&self, tab: usize) -> &[TableRow] {
        self.sheets.get(tab).map_or(&[], |it| &it.rows)
    }
}

fn is_report(headings: &[String]) -> bool {
    is_one_of(&headings.concat(), WORDS.report_headings)
}

/// Fills the empty score of “Not applicable” or “Done” with these words, and removes a remark such
/// as “No answer”.
fn complete_report_row(row: &mut TableRow) {
    let level = row.cell(REPORT_LEVEL).to_owned();
    if row.cell(REPORT_SCORE).is_empty() {
        row.cells.resize(REPORT_SCORE, String::new());
        if !level.contains(' ') || levels::without_level(&level).is_some() {
            row.cells.extend([level.clone(), level]);
        }
    }
}

/// Returns whether `bytes` are a table that names questions of `framework`, in any layout.
pub fn names_questions(bytes: &[u8], framework: &Framework) -> bool {
    let Ok(file) = TableFile::read(&SourceFile { path: "", bytes }) else { return false };
    let layout = TableReader::new(&file, framework, &[], "").layout_of(file.largest_tab());
    layout.questions_in != QuestionsIn::Unknown
}

/// Proposes and applies mappings of one file for one framework.
#[derive(Debug)]
pub struct TableReader<'a> {
    file: &'a TableFile,
    framework: &'a Framework,
    known: &'a [KnownPerson],
    name_index: people::NameIndex,
    /// The word before the number of a submission without a name, such as “Response”.
    unnamed: &'a str,
    questions: IdIndex<'a>,
    groups: IdIndex<'a>,
    /// The question of each row, if the framework was made from this table.
    own_rows: &'a [Option<NodeId>],
}

impl<'a> TableReader<'a> {
    /// Creates a reader. A submission without a name is called `unnamed`, followed by its number.
    pub fn new(
        file: &'a TableFile,
        framework: &'a Framework,
        known: &'a [KnownPerson],
        unnamed: &'a str,
    ) -> Self {
        let questions = IdIndex::new(framework);
        let groups = IdIndex::of_groups(framework);
        let name_index = people::NameIndex::new(known);
        Self { file, framework, known, name_index, unnamed, questions, groups, own_rows: &[] }
    }

    /// Returns the reader for a framework that was made from the table's `own` questions.
    #[must_use]
    pub fn with_own_questions(self, own: &'a OwnQuestions) -> Self {
        Self { own_rows: &own.rows, ..self }
    }

    fn index(&self, layout: &TableLayout) -> &IdIndex<'a> {
        if layout.rates_groups { &self.groups } else { &self.questions }
    }
}

fn single_line(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Returns the words of `text` in lower case.
fn words(text: &str) -> impl Iterator<Item = String> {
    text.split(|it: char| !it.is_alphanumeric()).filter(|it| !it.is_empty()).map(str::to_lowercase)
}

/// Returns whether `text` has one of the words of `list`. Digits after a word are ignored: forms
/// number equal headings.
fn has_word(text: &str, list: &str) -> bool {
    words(text).any(|word| list.split(' ').any(|it| it == word.trim_end_matches(char::is_numeric)))
}

/// Returns whether `text` is one of `list`, apart from case, spaces and punctuation.
fn is_one_of(text: &str, list: &str) -> bool {
    let plain: String = words(text).collect();
    list.split(' ').any(|it| it == plain)
}

/// Returns whether `test` holds for more than half of `items`. It ends once that is decided.
fn most<T>(items: impl IntoIterator<Item = T>, mut test: impl FnMut(T) -> bool) -> bool {
    let items: Vec<T> = items.into_iter().collect();
    let mut lacking = items.len() / 2 + 1;
    let mut left = items.len();
    for item in items {
        if lacking == 0 || lacking > left {
            break;
        }
        lacking -= usize::from(test(item));
        left -= 1;
    }
    lacking == 0
}
