//! Proposing the purpose of each column, by its heading and its content.

use std::collections::{BTreeMap, BTreeSet};

use muster_model::framework::Framework;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{AnswerTable, TableMapping, ids::IdIndex, levels, words};

// Words of headings, in English and German. Earlier lists take precedence.
const LEVEL: [&str; 4] = [
    "answer antwort response",
    "current actual ist aktuell",
    "score maturity status rating tier result implemented reifegrad bewertung umsetzung umsetzungsgrad",
    "level stufe value implementation",
];
const TARGET: &str = "next nächste nächster target goal desired ziel soll zielwert zielreifegrad";
const NOT_LEVEL: &str = "gap weight priority risk date applicable excluded scope id owner description evidence notes justification";
const NOTE: [&str; 3] = [
    "note notes comment comments observation observations remark remarks notiz kommentar bemerkung anmerkung",
    "justification rationale finding findings evidence begründung nachweis",
    "additional explanation details implementation erläuterung",
];
const EXPECTED: &str = "expected compliant preferred desired correct erwartete gewünschte";
const PERSON: &str = "respondent interviewee answered befragte befragter beantwortet";
const TITLE: &str =
    "title name description question requirement control titel frage anforderung maßnahme";

/// Most distinct values in a column of levels. Some tools word the levels of each question differently.
const MAX_VALUES: usize = 200;
/// Longest level in bytes.
const MAX_LEVEL_TEXT: usize = 160;

/// Content of a column.
#[derive(
    Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema,
)]
#[serde(rename_all = "kebab-case")]
pub enum ColumnPurpose {
    /// Id of the question.
    Id,
    /// The answer.
    Level,
    /// Note on the answer.
    Note,
    /// Target level.
    Target,
    /// Name of the respondent.
    Person,
}

impl ColumnPurpose {
    /// All purposes, in the order in which users confirm them.
    pub const ALL: [Self; 5] = [Self::Id, Self::Level, Self::Note, Self::Target, Self::Person];

    /// Returns the name on the command line and in JSON.
    pub fn name(self) -> &'static str {
        match self {
            Self::Id => "id",
            Self::Level => "level",
            Self::Note => "note",
            Self::Target => "target",
            Self::Person => "person",
        }
    }
}

/// Positions of the columns that are read.
pub type TableColumns = BTreeMap<ColumnPurpose, usize>;

fn has_word(heading: &str, list: &str) -> bool {
    words(heading).any(|word| list.split(' ').any(|it| it == word))
}

/// Returns whether a heading names the answer that counts as good, rather than the one that was given.
pub(super) fn names_expected_answer(heading: &str) -> bool {
    words(heading).nth(3).is_none() && has_word(heading, EXPECTED) && has_word(heading, LEVEL[0])
}

/// Returns whether a heading is one of a column of ids.
pub(super) fn names_ids(heading: &str) -> bool {
    words(heading).nth(3).is_none() && has_word(heading, "id ref nr number code kennung")
}

/// Returns the answer that excludes a question, if a heading asks whether it applies, as in a statement of
/// applicability: no below “Applicable”, yes below “Excluded”.
pub(super) fn excluding_answer(heading: &str) -> Option<bool> {
    let is_plain = words(heading).nth(4).is_none()
        && !has_word(heading, "to for für reason justification begründung");
    if is_plain && has_word(heading, "applicable applicability applies anwendbar anwendbarkeit") {
        Some(has_word(heading, "not non nicht"))
    } else {
        (is_plain && has_word(heading, "excluded ausgeschlossen")).then_some(true)
    }
}

/// Counts the short cells of a row that contain a word of a heading.
pub(super) fn count_known_headings(cells: &[String]) -> usize {
    let lists = || {
        LEVEL.into_iter().chain(NOTE.into_iter().take(2)).chain([TARGET, PERSON, TITLE, "id ref"])
    };
    let is_known = |it: &&str| words(it).count() < 7 && lists().any(|list| has_word(it, list));
    // A legend in brackets doesn't make a heading long.
    cells.iter().filter_map(|it| it.split(" (").next()).filter(is_known).count()
}

/// Returns a figure that is higher for a table with more answers.
pub(super) fn likelihood(table: &AnswerTable, framework: &Framework) -> usize {
    table.find_level_column(framework).map_or(0, |(_, fit)| fit)
}

impl AnswerTable {
    /// Returns the proposed columns. Levels follow from them.
    pub fn propose(&self, framework: &Framework) -> TableMapping {
        let mut columns = TableColumns::from([(ColumnPurpose::Id, self.id_column)]);
        let level = self.find_level_column(framework);
        columns.extend(level.map(|(column, _)| (ColumnPurpose::Level, column)));
        let lists = [
            (ColumnPurpose::Target, TARGET),
            (ColumnPurpose::Person, PERSON),
            (ColumnPurpose::Note, NOTE[0]),
            (ColumnPurpose::Note, NOTE[1]),
            (ColumnPurpose::Note, NOTE[2]),
        ];
        // A table for several dates has a group of columns for each, so those after the level come first.
        let start = level.map_or(0, |(column, _)| column);
        for (purpose, list) in lists {
            let fits = |column: &usize| {
                let heading = self.heading(*column);
                has_word(heading, list)
                    && !has_word(heading, "date id datum")
                    && !names_expected_answer(heading)
                    && (list != NOTE[2] || *column > start && self.is_remark(*column))
                    && !columns.values().any(|it| it == column)
                    && self
                        .rows
                        .iter()
                        .any(|(_, it)| ![heading, ""].contains(&it.cell(*column).trim()))
            };
            if let Some(column) = (start..self.headings.len()).chain(0..start).find(fits) {
                columns.entry(purpose).or_insert(column);
            }
        }
        if let Some(column) = level.and_then(|_| self.lone_text_column(start, &columns)) {
            columns.entry(ColumnPurpose::Note).or_insert(column);
        }
        TableMapping { columns, ..TableMapping::default() }
    }

    /// Returns the only unused column after `level` that has phrases, unless its heading says that they are no remarks.
    fn lone_text_column(&self, level: usize, columns: &TableColumns) -> Option<usize> {
        let mut found = (level..self.headings.len()).filter(|column| {
            !columns.values().any(|it| it == column)
                && self.rows.iter().any(|(_, it)| words(it.cell(*column)).nth(2).is_some())
        });
        let (column, None) = (found.next()?, found.next()) else { return None };
        let heading = self.heading(column);
        let is_other = [TITLE, "date datum"].iter().any(|it| has_word(heading, it));
        (self.is_remark(column) && !is_other && !names_expected_answer(heading)).then_some(column)
    }

    /// Returns whether a column with a vague heading has the respondent's remarks, not instructions or levels.
    fn is_remark(&self, column: usize) -> bool {
        let heading = self.heading(column);
        heading_rank(heading) < Some(1)
            && !has_word(heading, "guidance example examples owner priority")
    }

    fn rank(&self, column: usize) -> Option<usize> {
        if self.mark_column == Some(column) { Some(6) } else { heading_rank(self.heading(column)) }
    }

    fn heading(&self, column: usize) -> &str {
        self.headings.get(column).map_or("", String::as_str)
    }

    /// Returns the column with the titles of the questions, if there is one.
    pub(super) fn title_column(&self, columns: &TableColumns) -> Option<usize> {
        let is_title = |it: &usize| {
            has_word(self.heading(*it), TITLE) && !columns.values().any(|used| used == it)
        };
        (0..self.headings.len()).find(is_title)
    }

    /// Returns whether another column than `level` has a heading that names the answer just as well.
    pub(super) fn has_rival(&self, level: usize) -> bool {
        let rank = self.rank(level);
        let is_rival = |it: usize| it != level && self.rank(it) >= rank;
        rank == Some(0) || (0..self.headings.len()).any(is_rival)
    }

    /// Returns the column that most likely has the answers, with a figure for its fit.
    fn find_level_column(&self, framework: &Framework) -> Option<(usize, usize)> {
        let index = IdIndex::new(framework);
        let rows = self.rows.iter().map(|(_, it)| it);
        let rows: Vec<_> =
            rows.filter_map(|it| Some((it, index.find(it.cell(self.id_column))?.0))).collect();
        // Beside a clear heading, even of an empty column, “Level” is the level that a question belongs to.
        let has_clear_heading = self.headings.iter().any(|it| heading_rank(it) > Some(4));
        let fit = |column: usize| {
            let rank = self.rank(column).filter(|it| *it > 1 || !has_clear_heading)?;
            let cells = rows.iter().map(|(row, question)| (row.cell(column).trim(), *question));
            let cells: Vec<_> =
                cells.filter(|(it, _)| (1..MAX_LEVEL_TEXT).contains(&it.len())).collect();
            let distinct: BTreeSet<&str> = cells.iter().map(|(it, _)| *it).collect();
            let resemblance = cells.iter().filter_map(|(text, question)| {
                Some(levels::resemblance(framework.scale_of(question)?, text))
            });
            let fit = cells.len().saturating_mul(rank).saturating_add(resemblance.sum());
            // Formulas that refer to an empty form give zeros.
            let fit = if distinct.iter().eq(&["0"]) { 1 } else { fit };
            (fit > 0 && distinct.len() <= MAX_VALUES).then_some((column, fit))
        };
        let others = (0..self.headings.len()).rev().filter(|it| *it != self.id_column);
        others.filter_map(fit).max_by_key(|(_, fit)| *fit)
    }
}

/// Returns a higher figure the more clearly a heading names the answer; `None` if it names something else.
fn heading_rank(heading: &str) -> Option<usize> {
    // A legend, such as “(3 = Risk informed)”, says nothing about the purpose.
    let heading =
        heading.split_once('(').filter(|it| it.1.contains('=')).map_or(heading, |it| it.0);
    if [TARGET, NOT_LEVEL, NOTE[0], PERSON].iter().any(|it| has_word(heading, it))
        || names_expected_answer(heading)
    {
        return None;
    }
    let rank = LEVEL.iter().zip([6, 4, 3, 1]).find(|(list, _)| has_word(heading, list));
    Some(rank.map_or(0, |(_, rank)| rank))
}
