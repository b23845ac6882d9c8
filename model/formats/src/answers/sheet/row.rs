//! Conversion between answers and the rows of a sheet. Problems of all rows are collected.

use std::{
    cell::OnceCell,
    collections::{BTreeMap, BTreeSet},
};

use muster_base::ids::NodeId;
use muster_scoring::{
    answer::{Answer, AnswerBasis, AnswerValue, evidence::Evidence},
    framework::{Framework, Node, OpenAnswerKind, Permission},
};

use super::{
    AnswerEntry, AnswerSheet, BasisEntry, COLUMNS, EXPORTED, MAX_CELL, MAX_PROBLEMS, RESPONDENT,
    REVIEW, SheetProblem, basis_cells, english_word, find_option,
    header::{SheetHeader, is_header},
    levels_in_words, number_in_words, parse_number_answer, value_cells,
};
use crate::{
    answers::{
        is_total,
        levels::{self, LevelChoice},
    },
    table::{
        NO_HEADING, SourceTable, TableRow, cell,
        cell_values::{self, shorten_cell as shorten},
        note_unread_columns, note_unread_sheet, plain_header,
    },
};

/// Returns the cells of [`COLUMNS`] for one question.
pub(super) fn cells_of(
    framework: &Framework,
    question: &NodeId,
    answer: Option<&Answer>,
) -> [String; COLUMNS.len()] {
    let id = question.to_string();
    let Some(answer) = answer else {
        let mut cells = [const { String::new() }; COLUMNS.len()];
        let [first, ..] = &mut cells;
        *first = id;
        return cells;
    };
    let [level, na, dont_know, text] = value_cells(framework, question, &answer.value);
    let (basis, date) = basis_cells(answer.basis);
    let evidence: Vec<String> = answer.evidence.iter().map(ToString::to_string).collect();
    let evidence = cell::join_items(&evidence);
    [id, level, na, dont_know, answer.note.clone(), basis.to_owned(), date, evidence, text]
}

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
    /// Questions by id and by reference; `None` if several have the reference.
    questions: BTreeMap<&'a str, Option<&'a Node>>,
    /// Result of [`questions_by_text`]. Most sheets never need it.
    by_text: OnceCell<BTreeMap<String, Option<&'a Node>>>,
    framework: &'a Framework,
    /// Respondent whose rows are read. If `None`, all rows are read, and they must not name several respondents.
    respondent: Option<&'a str>,
    /// Respondents named in the rows so far.
    respondents: BTreeSet<String>,
    /// Questions that were read, with the first row that isn't blank.
    question_lines: BTreeMap<NodeId, Option<TableRow>>,
    /// Name of the question in the current row, as the sheet writes it.
    question_name: String,
    sheet: AnswerSheet,
    problems: Vec<SheetProblem>,
    /// Number of problems beyond [`MAX_PROBLEMS`].
    unreported: usize,
}

/// Returns the questions by their text in any language; `None` if several have the text.
fn questions_by_text(framework: &Framework) -> BTreeMap<String, Option<&Node>> {
    let mut by_text: BTreeMap<String, Option<&Node>> = BTreeMap::new();
    for question in framework.questions() {
        let texts = question.text.values().map(|it| plain_header(it));
        for text in texts.filter(|it| !it.is_empty()) {
            let same =
                by_text.get(&text).is_none_or(|it| it.is_some_and(|it| it.id == question.id));
            by_text.insert(text, same.then_some(question));
        }
    }
    by_text
}

impl<'a> AnswerSheetReader<'a> {
    pub(super) fn new(
        framework: &'a Framework,
        header: SheetHeader,
        respondent: Option<&'a str>,
    ) -> Self {
        let mut questions: BTreeMap<&str, Option<&Node>> = BTreeMap::new();
        for question in framework.questions() {
            if !question.reference.is_empty() {
                let twice = questions.contains_key(question.reference.as_str());
                questions.insert(&question.reference, (!twice).then_some(question));
            }
        }
        for question in framework.questions() {
            questions.insert(question.id.as_str(), Some(question));
        }
        Self {
            header,
            questions,
            by_text: OnceCell::new(),
            framework,
            respondent,
            respondents: BTreeSet::new(),
            question_lines: BTreeMap::new(),
            question_name: String::new(),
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

    /// Reads the table `first`, and `others` with the same columns. If there are others, each problem names its sheet.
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

    /// Names the sheets that are left out because they have other columns than the sheet `read`, or are hidden.
    pub(super) fn add_unread_sheets(&mut self, unread: &[SourceTable], read: &SourceTable) {
        for table in unread {
            let has_columns = is_header(&table.header);
            self.sheet.notes.extend(has_columns.then(|| note_unread_sheet(table, read)));
            if has_columns || !table.hidden {
                self.sheet.unread_sheets.push(table.name.clone());
            }
        }
    }

    /// Reads the rows of a table. Cells with an error or an uncomputed formula are reported as problems.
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
        for comment in &table.comments {
            let index = table.rows.binary_search_by_key(&comment.line, |it| it.line);
            let row = index.ok().and_then(|it| table.rows.get(it));
            let question =
                row.and_then(|it| *self.questions.get(self.header.cell(it, "question").trim())?);
            let cell = comment.cell_name();
            let text = comment.text.clone();
            self.sheet.notes.push(format!("the comment on cell {cell} was not read: “{text}”"));
            self.sheet.comments.push((cell, text, question.map(|it| it.id.clone())));
        }
    }

    /// Returns whether `row` is the first one that says something about `question`. Blank and equal rows are harmless,
    /// as in a copied sheet.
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
            let words = |row| {
                answer_cells(header, row).filter(|it| !it.is_empty()).collect::<Vec<_>>().join(", ")
            };
            let differing = self.sheet.differing.entry(question.id.clone());
            let first = &*first;
            differing.or_insert_with(|| vec![words(first)]).push(words(row));
            let text =
                format!("“{}” was answered in line {} already", self.question_name, first.line);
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
        if is_total(row) && !self.questions.contains_key(name) {
            return self.sheet.notes.push(format!("line {line} is left out: it holds totals"));
        }
        if !self.questions.contains_key(name) && self.framework.is_retired_question(name) {
            return self
                .sheet
                .notes
                .push(format!("line {line} is left out: its question is no longer asked"));
        }
        let Some(question) = self.read_question(row, line) else { return };
        self.question_name = shorten(name);
        if !self.is_first_answer(row, question) {
            return;
        }
        let problems_before = self.problems.len() + self.unreported;
        let value = self.read_answer(row, question, line);
        let basis = self.read_basis(row, line);
        if self.problems.len() + self.unreported > problems_before {
            let level = self.header.cell(row, "level").trim();
            if value.is_none() && !level.is_empty() {
                let note = self.header.optional_cell(row, "note").map(str::to_owned);
                let entry =
                    AnswerEntry { line, value, note, basis: None, evidence: None, exported: None };
                self.sheet.unclear.push((question.id.clone(), level.to_owned(), entry));
            }
            return;
        }
        let (_, mut note) = self.level_and_note(row, question);
        // A questionnaire has no column for the reason, so its note has become the reason.
        if matches!(value, Some(AnswerValue::NotApplicable { .. })) && !self.header.has_column("na")
        {
            note = Some(String::new());
        }
        let evidence = self.header.optional_cell(row, "evidence");
        let evidence =
            evidence.map(|it| cell::split_items(it).into_iter().map(Evidence::new).collect());
        let exported = self.header.optional_cell(row, EXPORTED).map(|it| it.trim().to_owned());
        let entry = AnswerEntry { line, value, note, basis, evidence, exported };
        self.sheet.entries.push((question.id.clone(), entry));
    }

    /// Returns whether the row belongs to the requested respondent. Also records the respondent and review that it
    /// names.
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

    fn read_question(&mut self, row: &TableRow, line: u64) -> Option<&'a Node> {
        let name = self.header.cell(row, "question").trim();
        let found = self.questions.get(name);
        let by_text = || self.by_text.get_or_init(|| questions_by_text(self.framework));
        let (text, hint) = match found.or_else(|| by_text().get(&plain_header(name))) {
            Some(Some(question)) => return Some(*question),
            Some(None) => {
                (format!("several questions are called “{}”", shorten(name)), "use the id")
            }
            None if name.is_empty() => ("the question is missing".to_owned(), ""),
            None => (
                format!("there is no question “{}” in this framework", shorten(name)),
                "`muster questions` lists them",
            ),
        };
        self.add_problem(line, "question", text, hint);
        None
    }

    /// Returns the answer in the column of levels, and the note with any remark that follows this answer.
    fn level_and_note<'r>(&self, row: &'r TableRow, question: &Node) -> (&'r str, Option<String>) {
        let cell = self.header.cell(row, "level").trim();
        let note = self.header.optional_cell(row, "note");
        match self.framework.scale_of(question).and_then(|it| levels::split_remark(it, cell)) {
            Some((level, remark)) => {
                (level, Some(levels::join_notes(remark, note.unwrap_or_default())))
            }
            None => (cell, note.map(str::to_owned)),
        }
    }

    fn read_answer(&mut self, row: &TableRow, question: &Node, line: u64) -> Option<AnswerValue> {
        let (level, note) = self.level_and_note(row, question);
        let is_level =
            self.framework.scale_of(question).and_then(|it| find_option(it, level)).is_some();
        let choice = if is_level { None } else { levels::without_level(level) };
        if choice == Some(LevelChoice::DontKnow) {
            return Some(AnswerValue::DontKnow);
        }
        let na = self.header.cell(row, "na").trim();
        if choice == Some(LevelChoice::NotApplicable) {
            let reason =
                if na.is_empty() { note.as_deref().unwrap_or_default().trim() } else { na };
            if reason.is_empty() {
                let text = format!("“{}” is “{level}” without a reason", self.question_name);
                self.add_problem(line, "level", text, "give the reason in the note");
                return None;
            }
            return self.read_not_applicable(question, reason, line);
        }
        let dont_know = self.header.cell(row, "dont_know").trim();
        let text = self.header.cell(row, "text");
        let Some(dont_know) = yes_or_no(dont_know) else {
            let text = format!("“{}” is neither yes nor no", shorten(dont_know));
            self.add_problem(line, "dont_know", text, "write yes, or leave it empty");
            return None;
        };
        let has_text = !text.trim().is_empty();
        let filled = [!level.is_empty(), !na.is_empty(), dont_know, has_text];
        if filled.iter().filter(|it| **it).count() > 1 {
            let text = "the line says more than one thing".to_owned();
            self.add_problem(line, "", text, "give one of level, na, dont_know, text");
            return None;
        }
        if !level.is_empty() {
            self.read_level(question, level, line)
        } else if !na.is_empty() {
            self.read_not_applicable(question, na, line)
        } else if dont_know {
            Some(AnswerValue::DontKnow)
        } else if has_text {
            self.read_open_answer(question, text, line)
        } else {
            None
        }
    }

    fn read_level(&mut self, question: &Node, level: &str, line: u64) -> Option<AnswerValue> {
        // A questionnaire has one column for all answers.
        let is_text = matches!(question.answer, Some(OpenAnswerKind::Text));
        if question.answer.is_some() && !(is_text && self.header.has_column("text")) {
            return self.read_open_answer(question, level, line);
        }
        let Some(scale) = self.framework.scale_of(question) else {
            let text = format!("“{}” has no levels", self.question_name);
            self.add_problem(line, "level", text, "answer it in the column text");
            return None;
        };
        let named = || scale.level_by_number(levels::named_level(scale, level)?);
        if let Some(choice) = find_option(scale, level).or_else(named) {
            return Some(AnswerValue::Option(choice.id.clone()));
        }
        let text = format!("“{}” has no level “{}”", self.question_name, shorten(level));
        let hint = format!("levels are {}", levels_in_words(self.framework, scale));
        self.add_problem(line, "level", text, &hint);
        None
    }

    fn read_not_applicable(
        &mut self,
        question: &Node,
        reason: &str,
        line: u64,
    ) -> Option<AnswerValue> {
        let allows_na =
            self.framework.scale_of(question).is_none_or(|it| it.na == Permission::Allow);
        if allows_na {
            return Some(AnswerValue::NotApplicable { reason: reason.to_owned() });
        }
        let text = format!("“{}” always applies", self.question_name);
        self.add_problem(line, "na", text, "answer it, or say dont_know");
        None
    }

    fn read_open_answer(&mut self, question: &Node, text: &str, line: u64) -> Option<AnswerValue> {
        let problem = match &question.answer {
            Some(OpenAnswerKind::Text) => return Some(AnswerValue::Text(text.to_owned())),
            Some(kind @ (OpenAnswerKind::Percent | OpenAnswerKind::Number)) => {
                match parse_number_answer(kind, text) {
                    Some(number) => return Some(AnswerValue::Number(number)),
                    None => format!("“{}” is not {}", shorten(text), number_in_words(kind)),
                }
            }
            None => format!("“{}” is answered with a level, not with text", self.question_name),
        };
        self.add_problem(line, "text", problem, "");
        None
    }

    fn read_basis(&mut self, row: &TableRow, line: u64) -> Option<BasisEntry> {
        let basis = self.header.optional_cell(row, "basis").map(english_word);
        let date = self.header.cell(row, "date").trim();
        let day = match cell_values::parse_day(date) {
            Ok(day) => Some(day),
            Err(_) if date.is_empty() => None,
            Err(text) => {
                self.add_problem(line, "date", text, "");
                return None;
            }
        };
        let given = |it| Some(BasisEntry::Given(it));
        let (text, hint) = match (basis.as_deref(), day) {
            (None, day) => return day.map(AnswerBasis::Tested).and_then(given),
            (Some("" | "claimed"), None) => return given(AnswerBasis::Claimed),
            (Some("documented"), None) => return given(AnswerBasis::Documented),
            (Some("tested"), Some(day)) => return given(AnswerBasis::Tested(day)),
            (Some("tested"), None) if !self.header.has_column("date") => {
                return Some(BasisEntry::TestedAsBefore);
            }
            (Some("tested"), None) => {
                ("the day of the test is missing".to_owned(), "give a date like 2026-11-21")
            }
            (Some("" | "claimed" | "documented"), Some(_)) => {
                ("a date goes with basis tested only".to_owned(), "say tested, or drop the date")
            }
            (Some(other), _) => (
                format!("there is no basis “{}”", shorten(other)),
                "use claimed, documented or tested",
            ),
        };
        self.add_problem(line, "basis", text, hint);
        None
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
}

impl AnswerSheetReader<'_> {
    /// Returns a problem of the whole sheet, if there is one. It replaces the problems of the rows.
    pub(super) fn file_problem(&self) -> Option<SheetProblem> {
        // The sheet probably belongs to another framework. One message says that better than one for each row.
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

fn yes_or_no(text: &str) -> Option<bool> {
    match english_word(text).as_str() {
        "" | "no" | "n" | "false" | "0" => Some(false),
        "yes" | "y" | "true" | "1" | "x" => Some(true),
        _ => None,
    }
}
