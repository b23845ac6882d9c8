//! The outcome of reading a table with a mapping.

use std::collections::{BTreeMap, BTreeSet};

use muster_base::ids::NodeId;
use muster_model::content::edit::ImportedContent;
use muster_scoring::answer::AnswerValue;
use serde::Serialize;

use super::{
    ActionRow, AnswerTable, CellPosition, LevelChoice, MappedValue, SourceScale, StatusWord,
    TableDoubt, TablePerson, levels,
};
use crate::file::ImportProblem;

/// Reason why a row gives no answer.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum SkipReason {
    /// It has a level, but its id names no question.
    UnknownId,
    /// Its id is from an earlier edition.
    EarlierId,
    /// It has the number of a question, but seems to be about something else.
    OtherTitle,
    /// The table itself says that it is out of scope.
    OutOfScope,
    /// No level can be proposed for its words, and the user hasn't chosen one.
    UnmappedValue,
    /// The user left out the row or its value.
    Unticked,
    /// Its question doesn't accept the answer, such as “not applicable”.
    Refused,
    /// Another row answers the same question for the same person, and not higher.
    Repeated,
    /// Another submission of the same person counts.
    Resubmitted,
    /// The form wasn't submitted.
    Unfinished,
    /// It was submitted before the review opened, in a form that is used again.
    BeforeReview,
    /// It answers a question that its person wasn't asked.
    NotAsked,
    /// It is from a person who wasn't sent to the review's form.
    UnknownPerson,
    /// It is from a member for whom the user can't record.
    NotRecordable,
    /// It sums up other rows.
    Total,
    /// It names a question, but has no level.
    Unanswered,
    /// It stands among actions, but has no title.
    Untitled,
    /// It has neither a question nor a level, like a heading or an explanation.
    Text,
}

impl SkipReason {
    /// The reasons that the user can overrule.
    pub const DOUBTFUL: [Self; 6] = [
        Self::EarlierId,
        Self::OtherTitle,
        Self::Unfinished,
        Self::BeforeReview,
        Self::NotAsked,
        Self::UnknownPerson,
    ];
}

/// A row of the file.
#[derive(Debug, Clone, Default, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct RowPlace {
    /// Name of the sheet; empty if the table has only one.
    pub sheet: String,
    /// Number of the row, beginning with 1.
    pub line: u32,
    /// Beginning of the cell that names the row's question or person.
    pub id: String,
}

/// Name of the respondent, if there is one, and the question or group.
pub type AnswerKey = (Option<String>, NodeId);

/// The cell that counts for a person and a question, with the user's changes.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TableAnswer {
    pub cell: CellPosition,
    /// Text of the cell.
    pub words: String,
    /// Meaning of the words, if they have one.
    pub value: Option<AnswerValue>,
    /// Text of its note.
    pub note: String,
    /// Whether the user has changed a value that was understood.
    pub is_overruled: bool,
    /// Reason why it isn't imported; `None` if it is.
    pub skipped: Option<SkipReason>,
}

/// Outcome of reading a table with a mapping.
#[derive(Debug, Clone, Default)]
pub struct TableReading {
    pub table: AnswerTable,
    /// Answers, targets and the table's own numbers.
    pub content: ImportedContent,
    pub actions: Vec<ActionRow>,
    /// The distinct statuses of these actions.
    pub statuses: Vec<StatusWord>,
    /// Mistakes that have to be corrected in the file.
    pub problems: Vec<ImportProblem>,
    /// The cell of each person and question, imported or not.
    pub cells: BTreeMap<AnswerKey, TableAnswer>,
    /// The people whom the table names, in its order.
    pub people: Vec<TablePerson>,
    /// The known people whose row has no answer. In a form, they have responded and reported
    /// nothing.
    pub blank_responses: Vec<TablePerson>,
    /// Names of those who submitted a form again with other answers.
    pub resubmitted: BTreeSet<String>,
    /// Distinct values, from the lowest level to the highest. Free text isn't among them.
    pub values: Vec<MappedValue>,
    /// The scale by which numbers are read.
    pub scale: Option<SourceScale>,
    /// The numbers of the framework's levels; `None` if the table has no numbers that need a scale.
    pub own_scale: Option<SourceScale>,
    /// Number of questions that are below their target in the table, but not by their levels.
    pub lost_gaps: usize,
    /// Cells that name no question exactly, each with the question that it is read as.
    pub inexact: BTreeMap<String, Option<NodeId>>,
    /// Rows of which an answer is left out, in the order of the file.
    pub skipped: BTreeMap<SkipReason, Vec<RowPlace>>,
    /// Unused columns that could have answers.
    pub rival_columns: Vec<usize>,
    /// Whether one of them gives other levels than the column that is read, so that only the user
    /// can choose.
    pub is_contradicted: bool,
    /// All tabs that have the columns of the table.
    pub similar_tabs: Vec<usize>,
    pub doubts: BTreeSet<TableDoubt>,
    /// Whether the table was read as one of Muster's own exports, which needs no mapping.
    pub is_export: bool,
}

impl TableReading {
    /// Returns the number of answers, or of scores for groups.
    pub fn answers(&self) -> usize {
        self.cells.values().filter(|it| it.skipped.is_none()).count()
    }

    /// Returns whether the numbers can't be read until the user names their scale.
    pub fn is_scale_open(&self) -> bool {
        self.scale.is_none() && self.doubts.contains(&TableDoubt::Scale)
    }

    /// Returns whether most answers aren't given as the framework's own levels. One or two such
    /// cells are rather slips.
    pub(super) fn has_other_scale(&self) -> bool {
        let has_other_numbers =
            self.scale != self.own_scale || self.doubts.contains(&TableDoubt::Numbers);
        let (own, other): (Vec<_>, Vec<_>) = self
            .values
            .iter()
            .partition(|it| if it.number.is_some() { !has_other_numbers } else { it.is_certain });
        let [own, other] = [own, other].map(|all| all.iter().map(|it| it.count).sum::<usize>());
        other > own.max(2)
    }

    /// Returns the cells whose words give no answer.
    pub fn open_cells(&self) -> impl Iterator<Item = (&AnswerKey, &TableAnswer)> {
        self.cells.iter().filter(|(_, answer)| {
            matches!(answer.skipped, Some(SkipReason::UnmappedValue | SkipReason::Refused))
        })
    }

    /// Returns the levels that the parts of “Yes / partly” have elsewhere in the table.
    pub fn alternatives(&self, words: &str) -> BTreeSet<LevelChoice> {
        let parts = levels::alternatives(words);
        let values = parts
            .filter_map(|part| self.values.iter().find(|it| it.text.eq_ignore_ascii_case(part)));
        values.map(|it| it.choice).filter(|it| *it != LevelChoice::LeaveOut).collect()
    }

    pub(super) fn skip(&mut self, reason: SkipReason, place: &RowPlace) {
        let rows = self.skipped.entry(reason).or_default();
        if rows.last() != Some(place) {
            rows.push(place.clone());
        }
    }

    /// Returns whether most rows with a level are about other things than the framework's
    /// questions.
    pub fn is_mostly_foreign(&self) -> bool {
        let foreign = [SkipReason::UnknownId, SkipReason::OtherTitle];
        foreign.iter().filter_map(|it| self.skipped.get(it)).flatten().count() > self.cells.len()
    }
}
