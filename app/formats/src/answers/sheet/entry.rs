//! Changes that a row of a sheet makes to an answer. A missing column changes nothing.

use std::collections::BTreeMap;

use muster_base::ids::NodeId;
use muster_model::review::answer_patch::AnswerPatch;
use muster_scoring::answer::{Answer, AnswerBasis, AnswerValue, evidence::Evidence};

use super::{SheetProblem, exported_state};

/// Content of a row for one question. A part is `None` if the sheet has no column for it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AnswerEntry {
    /// Line of the file.
    pub line: u64,
    /// Value of the answer; also `None` if its cells are empty.
    pub value: Option<AnswerValue>,
    /// The note; an empty one removes the current note.
    pub note: Option<String>,
    /// Basis of the answer.
    pub basis: Option<BasisEntry>,
    /// Evidence; an empty list removes the current evidence.
    pub evidence: Option<Vec<Evidence>>,
    /// Hash of the answer at the time of the export, from the column `exported`; empty if there was
    /// no answer.
    pub exported: Option<String>,
}

/// Basis of an answer, as given in a row.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum BasisEntry {
    /// A complete basis.
    Given(AnswerBasis),
    /// Tested, in a sheet without a column `date`. The answer keeps the date of its existing test.
    TestedAsBefore,
}

impl AnswerEntry {
    /// Creates an entry for an answer that doesn't come from a sheet, but from a mail.
    pub fn new(value: AnswerValue, note: Option<String>) -> Self {
        Self { line: 0, value: Some(value), note, basis: None, evidence: None, exported: None }
    }

    /// Returns whether the row still contains the answer with which it was exported.
    pub fn is_unedited(&self) -> bool {
        let answer = self.applied_to(None).ok().flatten();
        answer.is_some() && self.exported == Some(exported_state(answer.as_ref()))
    }

    /// Returns whether the row was exported from the `current` answer, so that importing it
    /// overwrites nothing newer.
    ///
    /// If the sheet has no column `exported`, that is only certain if there is no current answer.
    pub fn is_based_on(&self, current: Option<&Answer>) -> bool {
        match &self.exported {
            Some(state) => *state == exported_state(current),
            None => current.is_none(),
        }
    }

    /// Applies the row to the current answer, and returns the new one; `None` if there is none. If
    /// the row changes the level, the current basis isn't kept: a test of level 2 doesn't prove
    /// level 3.
    ///
    /// # Errors
    ///
    /// Returns the problem if the row and the current answer together are incomplete.
    pub fn applied_to(&self, current: Option<&Answer>) -> Result<Option<Answer>, SheetProblem> {
        let fail = |column: &str, text: &str, hint: &str| SheetProblem {
            sheet: None,
            line: self.line,
            column: column.to_owned(),
            text: text.to_owned(),
            hint: hint.to_owned(),
        };
        let basis = match self.basis {
            Some(BasisEntry::Given(basis)) => Some(basis),
            Some(BasisEntry::TestedAsBefore) | None => None,
        };
        let mut evidence = self.evidence.clone();
        if let (Some(evidence), Some(current)) = (&mut evidence, current) {
            Evidence::restore_keys(evidence, &current.evidence);
        }
        let patch =
            AnswerPatch { value: self.value.clone(), note: self.note.clone(), basis, evidence };
        let Some(answer) = patch.applied_verbatim(current) else {
            let has_note = self.note.as_ref().is_some_and(|it| !it.trim().is_empty());
            let has_evidence = self.evidence.as_ref().is_some_and(|it| !it.is_empty());
            let column = match (has_note, has_evidence) {
                (true, _) => "note",
                (false, true) => "evidence",
                (false, false) => return Ok(None),
            };
            let text = format!("there is a {column} but no answer");
            return Err(fail(column, &text, "give a level, na, dont_know or text"));
        };
        let is_tested = matches!(answer.basis, AnswerBasis::Tested(_));
        if self.basis == Some(BasisEntry::TestedAsBefore) && !is_tested {
            let hint = "give a date like 2026-11-21 in a column “date”";
            return Err(fail("basis", "the day of the test is missing", hint));
        }
        Ok(Some(answer))
    }
}

/// Answers read from a sheet.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct AnswerSheet {
    /// Questions with their rows, each question once.
    pub entries: Vec<(NodeId, AnswerEntry)>,
    /// Number of rows without content except the question.
    pub blank: usize,
    /// Notes on guesses and on ignored rows.
    pub notes: Vec<String>,
    /// Respondent who gave the answers, if the sheet names one.
    pub respondent: Option<String>,
    /// Title of the review in which they were given, if the sheet names one.
    pub review: Option<String>,
    /// Headings of columns that answers don't have. They weren't read.
    pub unread_columns: Vec<String>,
    /// Names of other sheets that have answers or are visible. They weren't read.
    pub unread_sheets: Vec<String>,
    /// Comments on cells: the name of the cell, the text, and the question of its row. They aren't
    /// in the answers.
    pub comments: Vec<(String, String, Option<NodeId>)>,
    /// The struck-out text of each row that has some. It isn't in the answers.
    pub struck_out: Vec<String>,
    /// Questions that have different rows, with the answer in each. Each also has a problem.
    pub differing: BTreeMap<NodeId, Vec<String>>,
    /// Rows whose level isn't one of the question: the question, the text of the cell, and the row
    /// without a value. Each also has a problem.
    pub unclear: Vec<(NodeId, String, AnswerEntry)>,
}

impl AnswerSheet {
    /// Applies the sheet to the current answers, and returns the new ones.
    ///
    /// # Errors
    ///
    /// Returns the problems of all incomplete answers.
    pub fn applied_to(
        &self,
        current: &BTreeMap<NodeId, Answer>,
    ) -> Result<Vec<(NodeId, Answer)>, Vec<SheetProblem>> {
        let mut answers = Vec::new();
        let mut problems = Vec::new();
        for (question, entry) in &self.entries {
            match entry.applied_to(current.get(question)) {
                Ok(answer) => answers.extend(answer.map(|it| (question.clone(), it))),
                Err(problem) => problems.push(problem),
            }
        }
        if problems.is_empty() { Ok(answers) } else { Err(problems) }
    }
}
