//! Conversion between an answer and its row in a sheet.

use muster_base::ids::NodeId;
use muster_scoring::{
    answer::{Answer, AnswerBasis, AnswerValue, evidence::Evidence},
    framework::{Framework, Node, OpenAnswerKind},
};

use super::{
    AnswerEntry, BasisEntry, COLUMNS, EXPORTED, SheetHeader, SheetProblem, basis_cells,
    english_word, find_option, levels_in_words, number_in_words, value_cells,
};
use crate::{
    answers::{
        cell::{AnswerCell, CellFault},
        levels::{self, LevelChoice},
    },
    table::{
        TableRow, cell,
        cell_values::{self, shorten_cell as shorten},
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

/// The row of a sheet that is about `question`.
pub(in crate::answers) struct SheetRow<'a> {
    pub(in crate::answers) framework: &'a Framework,
    pub(in crate::answers) header: &'a SheetHeader,
    pub(in crate::answers) row: &'a TableRow,
    pub(in crate::answers) question: &'a Node,
}

/// The problems of a row.
pub(in crate::answers) struct RowFault {
    pub(super) problems: Vec<SheetProblem>,
    /// The row without a value, if the column of levels has words that the question doesn't accept.
    pub(in crate::answers) unclear: Option<Box<AnswerEntry>>,
}

impl SheetRow<'_> {
    /// Returns the changes that the row makes to an answer.
    pub(in crate::answers) fn read(&self) -> Result<AnswerEntry, RowFault> {
        let line = self.row.line.into();
        let level = self.cell("level").trim();
        let typed_note = self.optional_cell("note");
        let scale = self.framework.scale_of(self.question);
        let mut cell = AnswerCell::new(scale, level, typed_note.unwrap_or_default());
        let has_note = typed_note.is_some() || !cell.note.is_empty();
        let (value, basis) = match (self.read_value(&mut cell), self.read_basis()) {
            (Ok(value), Ok(basis)) => (value, basis),
            (value, basis) => {
                let note = typed_note.map(str::to_owned);
                let entry = AnswerEntry {
                    line,
                    value: None,
                    note,
                    basis: None,
                    evidence: None,
                    exported: None,
                };
                let unclear = (value.is_err() && !level.is_empty()).then(|| Box::new(entry));
                let problems = value.err().into_iter().chain(basis.err()).collect();
                return Err(RowFault { problems, unclear });
            }
        };
        let evidence = self.optional_cell("evidence").map(cell::split_items);
        Ok(AnswerEntry {
            line,
            value,
            note: has_note.then_some(cell.note),
            basis,
            evidence: evidence.map(|it| it.into_iter().map(Evidence::new).collect()),
            exported: self.optional_cell(EXPORTED).map(|it| it.trim().to_owned()),
        })
    }

    fn cell(&self, column: &str) -> &str {
        self.header.cell(self.row, column)
    }

    fn optional_cell(&self, column: &str) -> Option<&str> {
        self.header.optional_cell(self.row, column)
    }

    fn problem(&self, column: &str, text: String, hint: &str) -> SheetProblem {
        let line = self.row.line.into();
        SheetProblem { sheet: None, line, column: column.to_owned(), text, hint: hint.to_owned() }
    }

    /// Returns the name of the question as the sheet writes it.
    fn name(&self) -> String {
        shorten(self.cell("question").trim())
    }

    /// Reads the one of the columns `level`, `na`, `dont_know` and `text` that is filled. `level`
    /// is the first of them.
    fn read_value(&self, level: &mut AnswerCell) -> Result<Option<AnswerValue>, SheetProblem> {
        let scale = self.framework.scale_of(self.question);
        let option = scale.and_then(|it| find_option(it, &level.words));
        // A number needs no confirmation here. An option may also be a scale's own “not
        // applicable”, which is no level.
        let choice = match scale {
            _ if option.is_some() => None,
            Some(scale) => levels::certain_choice(scale, &level.words),
            None => levels::without_level(&level.words),
        };
        let choice = choice.unwrap_or(LevelChoice::LeaveOut);
        let reason = self.cell("na").trim();
        let mut reason = AnswerCell { words: reason.to_owned(), note: String::new() };
        match choice {
            LevelChoice::DontKnow => return self.take_value(level, choice, "level"),
            LevelChoice::NotApplicable if !reason.words.is_empty() => {
                return self.take_value(&mut reason, choice, "na");
            }
            LevelChoice::NotApplicable => return self.take_value(level, choice, "na"),
            LevelChoice::Level(_) | LevelChoice::LeaveOut => {}
        }
        let dont_know = self.cell("dont_know").trim();
        let Some(dont_know) = is_ticked(dont_know) else {
            let text = format!("“{}” is neither yes nor no", shorten(dont_know));
            return Err(self.problem("dont_know", text, "write yes, or leave it empty"));
        };
        let mut text = AnswerCell { words: self.cell("text").to_owned(), note: String::new() };
        let takes_text = matches!(self.question.answer, Some(OpenAnswerKind::Text));
        let [has_level, has_reason, has_text] =
            [&*level, &reason, &text].map(|it| !it.words.trim().is_empty());
        match (has_level, has_reason, dont_know, has_text) {
            (false, false, false, false) => Ok(None),
            // Only a questionnaire has one column for all answers.
            (true, false, false, false) if takes_text && self.header.has_column("text") => {
                let text = format!("“{}” has no levels", self.name());
                Err(self.problem("level", text, "answer it in the column text"))
            }
            (true, false, false, false) => match option {
                Some(option) => Ok(Some(AnswerValue::Option(option.id.clone()))),
                None => self.take_value(level, choice, "level"),
            },
            (false, true, false, false) => {
                self.take_value(&mut reason, LevelChoice::NotApplicable, "na")
            }
            (false, false, true, false) => Ok(Some(AnswerValue::DontKnow)),
            (false, false, false, true) => {
                self.take_value(&mut text, LevelChoice::LeaveOut, "text")
            }
            _ => {
                let text = "the line says more than one thing".to_owned();
                Err(self.problem("", text, "give one of level, na, dont_know, text"))
            }
        }
    }

    /// Returns the value of the `cell` in `column`, or says why the question doesn't accept it.
    fn take_value(
        &self,
        cell: &mut AnswerCell,
        choice: LevelChoice,
        column: &str,
    ) -> Result<Option<AnswerValue>, SheetProblem> {
        let scale = self.framework.scale_of(self.question);
        let fault = match cell.take_value(self.framework, self.question, scale, choice) {
            Ok(value) => return Ok(Some(value)),
            Err(fault) => fault,
        };
        let name = self.name();
        let words = shorten(&cell.words);
        Err(match (fault, scale) {
            (CellFault::AlwaysApplies, _) => {
                let text = format!("“{name}” always applies");
                self.problem(column, text, "answer it, or say dont_know")
            }
            (CellFault::NoNumber, _) => {
                let number = self.question.answer.as_ref().map_or("a number", number_in_words);
                self.problem("text", format!("“{words}” is not {number}"), "")
            }
            (CellFault::NoLevel, Some(scale)) if column == "level" => {
                let hint = format!("levels are {}", levels_in_words(self.framework, scale));
                self.problem(column, format!("“{name}” has no level “{words}”"), &hint)
            }
            (CellFault::NoLevel, _) => {
                let text = format!("“{name}” is answered with a level, not with text");
                self.problem(column, text, "")
            }
        })
    }

    fn read_basis(&self) -> Result<Option<BasisEntry>, SheetProblem> {
        let basis = self.optional_cell("basis").map(english_word);
        let date = self.cell("date").trim();
        let day = match cell_values::parse_day(date) {
            Ok(day) => Some(day),
            Err(_) if date.is_empty() => None,
            Err(text) => return Err(self.problem("date", text, "")),
        };
        let given = |it| Ok(Some(BasisEntry::Given(it)));
        let (text, hint) = match (basis.as_deref(), day) {
            (None, None) => return Ok(None),
            (Some("" | "claimed"), None) => return given(AnswerBasis::Claimed),
            (Some("documented"), None) => return given(AnswerBasis::Documented),
            (None | Some("tested"), Some(day)) => return given(AnswerBasis::Tested(day)),
            (Some("tested"), None) if !self.header.has_column("date") => {
                return Ok(Some(BasisEntry::TestedAsBefore));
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
        Err(self.problem("basis", text, hint))
    }
}

/// Reads the column `dont_know`; `None` if it says neither yes nor no.
fn is_ticked(text: &str) -> Option<bool> {
    match english_word(text).as_str() {
        "" | "0" => Some(false),
        "x" | "1" => Some(true),
        word => levels::yes_or_no(word),
    }
}
