//! Reading all rows of a sheet. Problems of all rows are collected.

use std::collections::{BTreeMap, BTreeSet};

use itertools::Itertools as _;
use muster_base::ids::NodeId;
use muster_scoring::framework::{Framework, Node};

use super::{
    AnswerSheet, COLUMNS, MAX_CELL, MAX_PROBLEMS, RESPONDENT, REVIEW, SheetProblem, SheetRow,
    header::{SheetHeader, is_header},
};
use crate::{
    answers::{ids::IdIndex, is_total},
    table::{
        NO_HEADING, SourceTable, TableRow, cell_values::shorten_cell as shorten,
        note_unread_columns, note_unread_sheet,
    },
};

/// Returns the cells of a row that belong to its answer.
fn answer_cells<'a>(header: &'a SheetHeader, row: &'a TableRow) -> impl Iterator<Item = &'a str> {
    COLUMNS.iter().filter(|it| **it != "question").map(|it| header.cell(row, it).trim())
}

/// Returns whether any row of a table is filled in.
pub(super) fn has_answers(table: &SourceTable) -> bool {
    SheetHeader::new(table).is_ok_and(|header| {
        table.rows.iter().flat_map(|it| answer_cells(&header, it)).any(|it| !it.is_empty())
    })
}

/// Reads the rows of a sheet and collects answers and problems.
pub(super) struct AnswerSheetReader<'a> {
    header: SheetHeader,
    questions: IdIndex<'a>,
    framework: &'a Framework,
    /// Respondent whose rows are read. If `None`, all rows are read, and they must not name several
    /// respondents.
    respondent: Option<&'a str>,
    /// Respondents named in the rows so far.
    respondents: BTreeSet<String>,
    /// Questions that were read, with the first row that isn't blank.
    question_lines: BTreeMap<NodeId, Option<TableRow>>,
    sheet: AnswerSheet,
    problems: Vec<SheetProblem>,
    /// Number of problems beyond [`MAX_PROBLEMS`].
    unreported: usize,
}

impl<'a> AnswerSheetReader<'a> {
    pub(super) fn new(
        framework: &'a Framework,
        header: SheetHeader,
        respondent: Option<&'a str>,
    ) -> Self {
        Self {
            header,
            questions: IdIndex::new(framework),
            framework,
            respondent,
            respondents: BTreeSet::new(),
            question_lines: BTreeMap::new(),
            sheet: AnswerSheet::default(),
            problems: Vec::new(),
            unreported: 0,
        }
    }

    fn add_problem(&mut self, line: u64, column: &str, text: String, hint: &str) {
        if self.problems.len() < MAX_PROBLEMS {
            let column = column.to_owned();
            let hint = hint.to_owned();
            self.problems.push(SheetProblem { sheet: None, line, column, text, hint });
        } else {
            self.unreported += 1;
        }
    }

    /// Reads the table `first`, and `others` with the same columns. If there are others, each
    /// problem names its sheet.
    pub(super) fn read_tables(&mut self, first: &SourceTable, others: &[SourceTable]) {
        self.sheet.notes.clone_from(&first.notes);
        self.sheet.notes.extend(note_unread_columns("answers", &self.header.unknown));
        self.sheet.unread_columns.clone_from(&self.header.unknown);
        for table in std::iter::once(first).chain(others) {
            let problems_before = self.problems.len();
            self.read_table(table);
            if !others.is_empty() {
                for problem in self.problems.iter_mut().skip(problems_before) {
                    problem.text = format!("in the sheet “{}”, {}", table.name, problem.text);
                    problem.sheet = Some(table.name.clone());
                }
            }
        }
    }

    /// Names the sheets that are left out because they have other columns than the sheet `read`, or
    /// are hidden.
    pub(super) fn add_unread_sheets(&mut self, unread: &[SourceTable], read: &SourceTable) {
        for table in unread {
            let has_columns = is_header(&table.header);
            self.sheet.notes.extend(has_columns.then(|| note_unread_sheet(table, read)));
            if has_columns || !table.hidden {
                self.sheet.unread_sheets.push(table.name.clone());
            }
        }
    }

    /// Reads the rows of a table. Cells with an error or an uncomputed formula are reported as
    /// problems.
    fn read_table(&mut self, table: &SourceTable) {
        for faulty in &table.faulty {
            if let Some(column) = self.header.name_at(faulty.column) {
                let (what, hint) = faulty.fault_and_hint();
                self.add_problem(faulty.line.into(), column, what.to_string(), &hint.to_string());
            }
        }
        for line in table.lines_with_unnamed_cells() {
            self.add_problem(line.into(), "", NO_HEADING.0.to_owned(), NO_HEADING.1);
        }
        for row in &table.rows {
            self.read_row(row);
        }
        for (line, text) in &table.struck_out {
            self.sheet.notes.push(format!("struck-out text in line {line} was not read: “{text}”"));
            self.sheet.struck_out.push(text.clone());
        }
        for comment in &table.comments {
            let index = table.rows.binary_search_by_key(&comment.line, |it| it.line);
            let row = index.ok().and_then(|it| table.rows.get(it));
            let question = row.and_then(|it| {
                self.questions.find_certain(self.header.cell(it, "question").trim())
            });
            let cell = comment.cell_name();
            let text = comment.text.clone();
            self.sheet.notes.push(format!("the comment on cell {cell} was not read: “{text}”"));
            self.sheet.comments.push((cell, text, question.map(|it| it.id.clone())));
        }
    }

    /// Returns whether `row` is the first one that says something about `question`. Blank and equal
    /// rows are harmless, as in a copied sheet.
    fn is_first_answer(&mut self, row: &TableRow, question: &Node) -> bool {
        let header = &self.header;
        let known = self.question_lines.entry(question.id.clone()).or_default();
        if answer_cells(header, row).all(str::is_empty) {
            return false;
        }
        let Some(first) = known else {
            *known = Some(row.clone());
            return true;
        };
        if answer_cells(header, first).ne(answer_cells(header, row)) {
            let words = |row| answer_cells(header, row).filter(|it| !it.is_empty()).join(", ");
            let differing = self.sheet.differing.entry(question.id.clone());
            let first = &*first;
            differing.or_insert_with(|| vec![words(first)]).push(words(row));
            let name = shorten(header.cell(row, "question").trim());
            let text = format!("“{name}” was answered in line {} already", first.line);
            self.add_problem(row.line.into(), "question", text, "keep one of the two lines");
        }
        false
    }

    fn read_row(&mut self, row: &TableRow) {
        let line = row.line.into();
        if row.cells.iter().any(|it| it.len() > MAX_CELL) {
            let limit = MAX_CELL >> 10;
            return self.add_problem(line, "", format!("a cell is longer than {limit} KiB"), "");
        }
        if !self.is_requested(row) {
            return;
        }
        let name = self.header.cell(row, "question").trim();
        let Some(question) = self.questions.find_certain(name) else {
            let reason = if is_total(row) {
                "it holds totals"
            } else if self.framework.is_retired_question(name) {
                "its question is no longer asked"
            } else {
                return self.add_unknown_question(name, line);
            };
            return self.sheet.notes.push(format!("line {line} is left out: {reason}"));
        };
        if !self.is_first_answer(row, question) {
            return;
        }
        match (SheetRow { framework: self.framework, header: &self.header, row, question }).read() {
            Ok(entry) => self.sheet.entries.push((question.id.clone(), entry)),
            Err(fault) => {
                if let Some(entry) = fault.unclear {
                    let level = self.header.cell(row, "level").trim().to_owned();
                    self.sheet.unclear.push((question.id.clone(), level, *entry));
                }
                for problem in fault.problems {
                    self.add_problem(line, &problem.column, problem.text, &problem.hint);
                }
            }
        }
    }

    /// Returns whether the row belongs to the requested respondent. Also records the respondent and
    /// review that it names.
    fn is_requested(&mut self, row: &TableRow) -> bool {
        let name = self.header.cell(row, RESPONDENT).trim();
        if !name.is_empty() && self.respondents.len() < MAX_PROBLEMS {
            self.respondents.insert(name.to_owned());
        }
        let review = self.header.cell(row, REVIEW).trim();
        if !review.is_empty() {
            self.sheet.review.get_or_insert_with(|| review.to_owned());
        }
        self.respondent.is_none_or(|it| it.trim() == name)
    }

    fn add_unknown_question(&mut self, name: &str, line: u64) {
        let (text, hint) = if name.is_empty() {
            ("the question is missing".to_owned(), "")
        } else if self.questions.is_ambiguous(name) {
            (format!("several questions are called “{}”", shorten(name)), "use the id")
        } else {
            let text = format!("there is no question “{}” in this framework", shorten(name));
            (text, "`muster questions` lists them")
        };
        self.add_problem(line, "question", text, hint);
    }

    /// Returns the valid answers, and the problems of the other rows.
    pub(super) fn into_parts(mut self) -> (AnswerSheet, Vec<SheetProblem>) {
        if self.unreported > 0 {
            let text = format!("{} more problems follow", self.unreported);
            self.problems.push(SheetProblem::file_problem(&text, "correct these first"));
        }
        self.sheet.blank = self.question_lines.values().filter(|it| it.is_none()).count();
        self.sheet.respondent = match self.respondent {
            Some(name) => Some(name.trim().to_owned()),
            None => self.respondents.pop_first(),
        };
        (self.sheet, self.problems)
    }

    /// Returns a problem of the whole sheet, if there is one. It replaces the problems of the rows.
    pub(super) fn file_problem(&self) -> Option<SheetProblem> {
        // The sheet probably belongs to another framework. One message says that better than one
        // for each row.
        if self.question_lines.is_empty() && self.problems.len() > 1 {
            let text = "no row names a question of this framework";
            let hint = "`muster questions` lists them";
            return Some(SheetProblem::file_problem(text, hint));
        }
        self.respondent_problem()
    }

    /// Returns the problem with the requested respondent, if there is one.
    fn respondent_problem(&self) -> Option<SheetProblem> {
        let known: Vec<String> = self.respondents.iter().take(20).map(|it| shorten(it)).collect();
        let people = known.join(", ");
        let is_anonymous = self.respondents.is_empty()
            && self.header.has_column(RESPONDENT)
            && !self.question_lines.is_empty();
        match self.respondent {
            None if is_anonymous => Some(SheetProblem::file_problem(
                "the sheet does not say whose answers it holds",
                super::ANONYMOUS_REPORT,
            )),
            None if self.respondents.len() > 1 => Some(SheetProblem::file_problem(
                &format!("the sheet holds the answers of several people: {people}"),
                super::SEVERAL_RESPONDENTS,
            )),
            Some(name) if !self.respondents.contains(name.trim()) => {
                Some(SheetProblem::file_problem(
                    &format!("the sheet holds no answers of “{}”", shorten(name)),
                    &if people.is_empty() {
                        "it does not say whose they are".to_owned()
                    } else {
                        format!("it holds those of {people}")
                    },
                ))
            }
            None | Some(_) => None,
        }
    }
}
