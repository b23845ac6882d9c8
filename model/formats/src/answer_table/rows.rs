//! Applying a mapping to the rows of a table.

use std::collections::{BTreeMap, BTreeSet, btree_map::Entry};

use muster_model::{
    answer::{Answer, AnswerValue},
    edit::ImportedContent,
    framework::{Framework, Node},
    ids::{NodeId, OptionId},
};
use schemars::JsonSchema;
use serde::Serialize;

use super::{
    AnswerTable, ColumnPurpose, LevelChoice, MappedValue, TableFile, TableMapping, columns,
    expected::ExpectedAnswer,
    ids::{self, IdIndex, IdMatch},
    levels::{self, LevelProposer},
    scales::MainScale,
};
use crate::{cell_values::shorten_cell, list, sheet::export::ExportedAnswer, table::TableRow};

/// Number of different titles from which they decide whether short ids name the framework's questions.
const MANY_TITLES: usize = 3;
/// Number of rows with a question below which their ids may fit by chance.
const FEW_ROWS: usize = 10;

/// Reason why a row gives no answer.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, JsonSchema)]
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
    /// It names a question, but has no level.
    Unanswered,
    /// It has neither a question nor a level, like a heading or an explanation.
    Text,
}

/// A row of the file.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, JsonSchema)]
pub struct RowPlace {
    /// Name of the sheet; empty if the table has only one.
    pub sheet: String,
    /// Number of the row, beginning with 1.
    pub line: u32,
    /// Beginning of the row's cell in the column of ids.
    pub id: String,
}

/// Name of the respondent, if the table gives one, and the question.
pub type RowKey = (Option<String>, NodeId);

/// The row that counts for a question, with the user's changes.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TableAnswer {
    /// Text of its cell in the column of levels.
    pub words: String,
    /// Meaning of the words, if they have one.
    pub value: Option<AnswerValue>,
    /// Text of its note.
    pub note: String,
    /// Reason why it isn't imported; `None` if it is.
    pub skipped: Option<SkipReason>,
}

/// The user's changes to a row. Parts that are `None` follow the mapping.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct RowEdit {
    /// The answer.
    pub value: Option<AnswerValue>,
    /// The note.
    pub note: Option<String>,
    /// Whether the row is imported.
    pub is_ticked: Option<bool>,
}

/// Outcome of reading a table with a mapping.
#[derive(Debug, Clone, Default)]
pub struct TableReading {
    /// Answers and targets.
    pub content: ImportedContent,
    /// The row of each question that the table names, imported or not.
    pub rows: BTreeMap<RowKey, TableAnswer>,
    /// Distinct values, from the lowest level to the highest. Free text isn't among them.
    pub values: Vec<MappedValue>,
    /// Rows that give no answer, in the order of the file.
    pub skipped: BTreeMap<SkipReason, Vec<RowPlace>>,
    /// Whether another column could have the answers too.
    pub has_rival_column: bool,
    /// Columns with text that isn't imported.
    pub unused_columns: Vec<usize>,
    /// Whether the table was read as one of Muster's own exports, which needs no mapping.
    pub is_export: bool,
}

impl TableReading {
    /// Returns the number of answers.
    pub fn answers(&self) -> usize {
        self.content.answers.values().map(BTreeMap::len).sum()
    }

    /// Returns whether rows are left out that may or may not be about their question.
    pub fn has_doubtful_rows(&self) -> bool {
        [SkipReason::EarlierId, SkipReason::OtherTitle]
            .iter()
            .any(|it| self.skipped.contains_key(it))
    }

    /// Returns whether more than a tenth of the rows with a question or a level are left out, unless by the user.
    pub fn leaves_out_much(&self) -> bool {
        let lost = self.skipped.iter();
        let lost = lost.filter(|(it, _)| ![SkipReason::Text, SkipReason::Unticked].contains(it));
        let lost: usize = lost.map(|(_, rows)| rows.len()).sum();
        lost.saturating_mul(9) > self.answers()
    }

    /// Returns whether the level of a value is only proposed.
    pub fn has_proposed_values(&self) -> bool {
        self.values.iter().any(|it| !it.is_certain)
    }

    /// Returns whether the few ids that name questions may do so by chance, because far more name none.
    pub fn is_chance_match(&self) -> bool {
        let unknown = self.skipped.get(&SkipReason::UnknownId).map_or(0, Vec::len);
        self.rows.len() < FEW_ROWS && unknown >= self.rows.len().max(2).saturating_mul(5)
    }

    /// Returns whether most rows with a level are about other things than the framework's questions.
    pub fn is_mostly_foreign(&self) -> bool {
        let foreign = [SkipReason::UnknownId, SkipReason::OtherTitle];
        foreign.iter().filter_map(|it| self.skipped.get(it)).flatten().count() > self.rows.len()
    }
}

/// A row with the question that it names.
struct MatchedRow<'a> {
    place: RowPlace,
    row: &'a TableRow,
    question: Option<(&'a Node, IdMatch)>,
    expected: Option<&'a ExpectedAnswer>,
    /// Text after its values that names their scale.
    suffix: String,
}

struct RowReader<'a> {
    framework: &'a Framework,
    mapping: &'a TableMapping,
    title_column: Option<usize>,
    /// Position and heading of the column that says whether a question applies.
    applicability: Option<(usize, &'a str)>,
    rows: Vec<MatchedRow<'a>>,
}

impl AnswerTable {
    /// Reads the table, which is one of `file`.
    pub fn read(
        &self,
        file: &TableFile,
        framework: &Framework,
        mapping: &TableMapping,
    ) -> TableReading {
        let index = IdIndex::new(framework);
        let id_column = mapping.columns.get(&ColumnPurpose::Id).copied().unwrap_or(self.id_column);
        let expected = file.expected_answers(&index);
        let main = MainScale::new(framework);
        let level = mapping.columns.get(&ColumnPurpose::Level);
        let ids = self.ids_of_rows(id_column, level.copied(), &index);
        let rows = self.rows.iter().zip(ids).map(|((sheet, row), id)| {
            let sheet = self.sheets.get(*sheet).filter(|_| self.sheets.len() > 1).cloned();
            let place =
                RowPlace { sheet: sheet.unwrap_or_default(), line: row.line, id: shorten_cell(id) };
            let question = index.find(id);
            let expected = question.and_then(|(it, _)| expected.get(&it.id));
            let scale = question.and_then(|(it, _)| framework.scale_of(it));
            let suffix = scale.map(|it| main.suffix(it)).unwrap_or_default();
            MatchedRow { place, row, question, expected, suffix }
        });
        let title_column = self.title_column(&mapping.columns);
        let scope_column = self
            .headings
            .iter()
            .position(|it| is_one_of(it, &["inscope", "imscope", "imgeltungsbereich"]));
        let (outside, rows): (Vec<_>, Vec<_>) = rows.partition(|it| {
            scope_column
                .is_some_and(|column| is_one_of(it.row.cell(column), &["no", "n", "false", "nein"]))
        });
        let mut headings = self.headings.iter().map(String::as_str).enumerate();
        let applicability =
            headings.find(|it| columns::excluding_answer(it.1).is_some() && Some(&it.0) != level);
        let reader = RowReader { framework, mapping, title_column, applicability, rows };
        if let Some(sheet) = &file.export
            && self.sheets == [sheet.name()]
            && self.is_as_proposed(framework, mapping)
            && let Some(answers) = sheet.read(framework)
            && outside.is_empty()
        {
            return reader.read_export(answers);
        }
        let is_read = |it| [scope_column, applicability.map(|it| it.0)].contains(&Some(it));
        let heading = level.and_then(|it| self.headings.get(*it));
        let (values, scale) = reader.map_values(file, &main, heading.map_or("", String::as_str));
        let mut reading = TableReading {
            values,
            content: ImportedContent { scale, ..ImportedContent::default() },
            unused_columns: (0..self.headings.len())
                .filter(|it| !is_read(*it) && reader.has_unused_text(*it))
                .collect(),
            has_rival_column: level.is_some_and(|it| self.has_rival(*it)),
            ..TableReading::default()
        };
        for row in outside {
            reading.skipped.entry(SkipReason::OutOfScope).or_default().push(row.place);
        }
        reader.read_rows(heading, &mut reading);
        reading
    }

    /// Returns whether the user has changed nothing in `mapping` but to leave the notes out.
    fn is_as_proposed(&self, framework: &Framework, mapping: &TableMapping) -> bool {
        let mut proposed = self.propose(framework).columns;
        proposed.retain(|it, _| *it != ColumnPurpose::Note || mapping.columns.contains_key(it));
        mapping.levels.is_empty() && mapping.columns == proposed
    }

    /// Returns the id of each row. If it is usual in this table that answers without an id follow a question, they are
    /// its parts, such as assessment objectives, and have its id. Where it is rare, they are totals.
    fn ids_of_rows(
        &self,
        id_column: usize,
        level: Option<usize>,
        index: &IdIndex<'_>,
    ) -> Vec<&str> {
        let mut ids: Vec<&str> =
            self.rows.iter().map(|(_, it)| it.cell(id_column).trim()).collect();
        let is_part = |row: &TableRow| {
            row.cell(id_column).trim().is_empty()
                && level.is_some_and(|it| !row.cell(it).trim().is_empty())
                && !list::begins_with_total(row)
        };
        let followed = ids.iter().zip(self.rows.iter().skip(1));
        let followed = followed.filter(|(id, next)| is_part(&next.1) && index.find(id).is_some());
        if followed.count().saturating_mul(2) > self.questions {
            let mut previous = "";
            for (id, (_, row)) in ids.iter_mut().zip(&self.rows) {
                if is_part(row) {
                    *id = previous;
                } else if !id.is_empty() {
                    previous = id;
                }
            }
        }
        ids
    }
}

/// Returns whether `text` is one of `all`, apart from case, spaces and punctuation.
fn is_one_of(text: &str, all: &[&str]) -> bool {
    all.contains(&super::words(text).collect::<String>().as_str())
}

impl<'a> RowReader<'a> {
    fn cell(&self, row: &MatchedRow<'a>, purpose: ColumnPurpose) -> &'a str {
        self.mapping.columns.get(&purpose).map_or("", |it| row.row.cell(*it).trim())
    }

    /// Returns the value in the column of levels, and the words for which its level is proposed. They differ where
    /// “No” is the expected answer. A question that expects neither is proposed as not applicable, so that it
    /// doesn't count.
    fn level(&self, row: &MatchedRow<'a>) -> (String, &'a str) {
        if let Some(words) = self.exclusion(row) {
            return (words, "n/a");
        }
        let cell = self.cell(row, ColumnPurpose::Level);
        match (row.expected, levels::yes_or_no(cell)) {
            (Some(ExpectedAnswer::No(expected)), Some(is_yes)) => {
                (format!("{cell} ({expected})"), if is_yes { "no" } else { "yes" })
            }
            (Some(ExpectedAnswer::Neither(expected)), _) if !cell.is_empty() => {
                (expected.clone(), "n/a")
            }
            // Other words, such as “Yes, on request”, would be read the wrong way round.
            (Some(ExpectedAnswer::No(_) | ExpectedAnswer::Unclear), _)
                if levels::without_level(cell).is_none() =>
            {
                (String::new(), "")
            }
            _ => (cell.to_owned(), cell),
        }
    }

    /// Returns the heading and the cell that say that the question of a row doesn't apply, unless its level says so.
    fn exclusion(&self, row: &MatchedRow<'a>) -> Option<String> {
        let (column, heading) = self.applicability?;
        let cell = row.row.cell(column).trim();
        let excludes = |it| levels::without_level(it) == Some(LevelChoice::NotApplicable);
        let is_excluded = excludes(cell)
            || levels::yes_or_no(cell.split([' ', ',']).next()?)
                == columns::excluding_answer(heading);
        (is_excluded && !excludes(self.cell(row, ColumnPurpose::Level)))
            .then(|| format!("{}: {cell}", heading.trim_end_matches(['?', ':'])))
    }

    /// Returns whether a column isn't read, although it has words in the row of a question.
    fn has_unused_text(&self, column: usize) -> bool {
        let mut rows = self.rows.iter().filter(|it| it.question.is_some());
        self.mapping.columns.values().all(|it| *it != column)
            && rows.any(|it| it.row.cell(column).contains(char::is_alphabetic))
    }

    /// Returns the distinct values with their levels, and the ends of the table's own scale.
    fn map_values(
        &self,
        file: &TableFile,
        main: &MainScale<'_>,
        heading: &str,
    ) -> (Vec<MappedValue>, Option<(String, String)>) {
        let (mut distinct, mut cells) = (BTreeMap::new(), Vec::new());
        for row in &self.rows {
            let Some((question, _)) = row.question else { continue };
            let Some(scale) = self.framework.scale_of(question) else { continue };
            let target = self.cell(row, ColumnPurpose::Target);
            let texts = [self.level(row), (target.to_owned(), target)];
            for (words, meaning) in texts.into_iter().filter(|it| !it.0.is_empty()) {
                let entry = distinct.entry((row.suffix.as_str(), words));
                let (_, _, _, count) = entry.or_insert((question, scale, meaning, 0_usize));
                *count = count.saturating_add(1);
                cells.push((row.suffix.as_str(), meaning));
            }
        }
        // A rare scale has too few cells to show the range of the table's numbers.
        let new_proposer = |suffix: &str| {
            let related = cells.iter().filter(|it| it.0.is_empty() || it.0 == suffix);
            LevelProposer::new(file, heading, &related.map(|it| it.1).collect::<Vec<_>>())
        };
        let (main_proposer, mut proposers) = (new_proposer(""), BTreeMap::new());
        let ends = distinct.values().next().and_then(|it| main_proposer.own_ends(it.1));
        let mut values = Vec::new();
        for ((suffix, words), (question, scale, meaning, count)) in distinct {
            let proposer = proposers.entry(suffix).or_insert_with(|| new_proposer(suffix));
            let (proposal, is_clear) = proposer.propose(scale, meaning);
            let (text, reading) =
                (format!("{words}{suffix}"), (proposal, is_clear && words == meaning));
            let chosen = |text: &str| self.mapping.levels.get(text).copied();
            let settled = match chosen(&text) {
                Some(choice) => Some((choice, true)),
                None if suffix.is_empty() => None,
                None => main.carry_over(&main_proposer, (scale, meaning), reading, chosen(&words)),
            };
            if settled.is_none()
                && proposal == LevelChoice::LeaveOut
                && count == 1
                && levels::is_sentence(&words)
            {
                continue;
            }
            let ((choice, is_certain), question) =
                (settled.unwrap_or(reading), question.id.clone());
            values.push((
                (suffix, proposal),
                MappedValue { text, words, question, count, choice, is_certain },
            ));
        }
        // The order follows the proposals, so that a value keeps its place when the user changes its level.
        values.sort_by_key(|(order, _)| *order);
        (values.into_iter().map(|(_, it)| it).collect(), ends)
    }

    fn title(&self, row: &MatchedRow<'a>) -> Option<&'a str> {
        let title = self
            .title_column
            .map_or_else(|| self.cell(row, ColumnPurpose::Id), |it| row.row.cell(it));
        ids::stems(title).next().map(|_| title)
    }

    /// Returns the cell after the id if it could be a title, although no heading says so.
    fn first_sentence(&self, row: &MatchedRow<'a>) -> Option<&'a str> {
        let column = self.mapping.columns.get(&ColumnPurpose::Id)?.saturating_add(1);
        let is_unused = self.mapping.columns.values().all(|it| *it != column);
        Some(row.row.cell(column)).filter(|it| is_unused && ids::stems(it).nth(2).is_some())
    }

    /// Returns whether the table has short ids, and titles that fit other questions about as well as their own.
    fn has_colliding_ids(&self) -> bool {
        let titled = self.rows.iter().filter(|it| ids::is_short_id(&it.place.id));
        let titled: BTreeMap<&str, &Node> = titled
            .filter_map(|it| {
                Some((self.title(it).or_else(|| self.first_sentence(it))?, it.question?.0))
            })
            .collect();
        let others = titled.values().cycle().skip(titled.len() / 2);
        let fitting = titled.iter().zip(others).filter(|((title, own), other)| {
            ids::count_shared_words(title, own) > ids::count_shared_words(title, other)
        });
        titled.len() >= MANY_TITLES && fitting.count().saturating_mul(3) < titled.len()
    }

    /// Returns whether the title of a row resembles its question; `None` if it has no title.
    fn has_fitting_title(&self, row: &MatchedRow<'a>) -> Option<bool> {
        Some(ids::count_shared_words(self.title(row)?, row.question?.0) > 0)
    }

    /// Returns whether bare numbers name questions in this table. Titles are worded freely, so the majority decides.
    fn trusts_numbers(&self) -> bool {
        let named =
            |way| self.rows.iter().filter(move |it| it.question.is_some_and(|it| it.1 == way));
        let titles: Vec<bool> =
            named(IdMatch::Number).filter_map(|it| self.has_fitting_title(it)).collect();
        let fitting = titles.iter().filter(|it| **it).count();
        named(IdMatch::Id).next().is_none() && fitting.saturating_mul(2) >= titles.len()
    }

    /// Returns whether a row with a bare number has a title that doesn't fit, while another row with it has one that does.
    fn is_namesake(&self, row: &MatchedRow<'a>) -> bool {
        let mut same = self.rows.iter().filter(|it| it.place.id == row.place.id);
        self.has_fitting_title(row) == Some(false)
            && same.any(|it| self.has_fitting_title(it) == Some(true))
    }

    fn read_rows(&self, level_heading: Option<&String>, reading: &mut TableReading) {
        let values: BTreeMap<&str, &MappedValue> =
            reading.values.iter().map(|it| (it.text.as_str(), it)).collect();
        let (trusts_numbers, has_colliding_ids) = (self.trusts_numbers(), self.has_colliding_ids());
        let mut counting: BTreeMap<RowKey, (LevelChoice, TableAnswer, &RowPlace)> = BTreeMap::new();
        let mut incomplete = BTreeSet::new();
        let mut skip = |reason, place: &RowPlace| {
            reading.skipped.entry(reason).or_default().push(place.clone());
        };
        for row in &self.rows {
            let level = self.cell(row, ColumnPurpose::Level);
            let Some((question, way)) = row.question else {
                let is_text = level.is_empty() || level_heading.is_some_and(|it| it == level);
                skip(if is_text { SkipReason::Text } else { SkipReason::UnknownId }, &row.place);
                continue;
            };
            let has_other_title = has_colliding_ids
                || (way == IdMatch::Number && (!trusts_numbers || self.is_namesake(row)));
            if way == IdMatch::Earlier && !self.mapping.takes_earlier_ids {
                skip(SkipReason::EarlierId, &row.place);
                continue;
            } else if has_other_title && !self.mapping.takes_other_titles {
                skip(SkipReason::OtherTitle, &row.place);
                continue;
            }
            if let Some(target) = self.target(row, &values) {
                reading.content.targets.entry(question.id.clone()).or_insert(target);
            }
            let value = values.get((self.level(row).0 + &row.suffix).as_str());
            let read =
                value.map_or((LevelChoice::LeaveOut, false), |it| (it.choice, it.is_certain));
            let person = Some(self.cell(row, ColumnPurpose::Person)).filter(|it| !it.is_empty());
            let new = (read.0, self.answer(row, question, read), &row.place);
            let order = |it: &(LevelChoice, TableAnswer, _)| (it.1.skipped, it.0);
            let key = (person.map(str::to_owned), question.id.clone());
            let is_blank_objective = level.is_empty() && row.place.id.contains('[');
            let is_open = is_blank_objective || new.1.skipped == Some(SkipReason::UnmappedValue);
            incomplete.extend(is_open.then(|| key.clone()));
            let (_, other, place) = match counting.entry(key) {
                Entry::Vacant(entry) => {
                    entry.insert(new);
                    continue;
                }
                Entry::Occupied(mut entry) if order(&new) < order(entry.get()) => entry.insert(new),
                Entry::Occupied(_) => new,
            };
            skip(other.skipped.unwrap_or(SkipReason::Repeated), place);
        }
        for (key, (choice, mut row, place)) in counting {
            if incomplete.contains(&key) {
                self.reopen(&key.1, choice, &mut row);
            }
            match self.apply_edit(&key, &mut row) {
                Ok(answer) => {
                    let answers = reading.content.answers.entry(key.0.clone()).or_default();
                    answers.insert(key.1.clone(), answer);
                }
                Err(reason) => skip(reason, place),
            }
            reading.rows.insert(key, row);
        }
    }

    /// Reads one of Muster's own exports, given its `answers` by line.
    fn read_export(&self, mut answers: BTreeMap<u64, Option<ExportedAnswer>>) -> TableReading {
        let mut reading = TableReading { is_export: true, ..TableReading::default() };
        for row in &self.rows {
            let taken = match answers.remove(&row.place.line.into()) {
                Some(Some(it)) => self.take_exported(row, it, &mut reading),
                _ if row.question.is_none() => Err(SkipReason::UnknownId),
                Some(None) => Err(SkipReason::Refused),
                None => Err(SkipReason::Unanswered),
            };
            if let Err(reason) = taken {
                reading.skipped.entry(reason).or_default().push(row.place.clone());
            }
        }
        reading
    }

    fn take_exported(
        &self,
        row: &MatchedRow<'a>,
        exported: ExportedAnswer,
        reading: &mut TableReading,
    ) -> Result<(), SkipReason> {
        let ExportedAnswer { respondent, question, answer } = exported;
        let has_notes = self.mapping.columns.contains_key(&ColumnPurpose::Note);
        let mut shown = TableAnswer {
            words: self.cell(row, ColumnPurpose::Level).to_owned(),
            value: Some(answer.value.clone()),
            note: if has_notes { answer.note.clone() } else { String::new() },
            skipped: None,
        };
        let key = (respondent.clone(), question.clone());
        let edited = self.apply_edit(&key, &mut shown);
        reading.rows.insert(key, shown);
        let Answer { value, note, .. } = edited?;
        let taken = Answer { basis: answer.basis_for(&value), value, note, ..answer };
        reading.content.answers.entry(respondent).or_default().insert(question, taken);
        Ok(())
    }

    /// Leaves it to the user to settle a question, because another of its rows has no level and may hide a lower one.
    fn reopen(&self, question: &NodeId, choice: LevelChoice, row: &mut TableAnswer) {
        let scale = self.framework.node(question).and_then(|it| self.framework.scale_of(it));
        let lowest = scale.and_then(|it| it.numbered_levels().next());
        if lowest.is_some_and(|it| choice > LevelChoice::Level(it.0)) {
            (row.value, row.skipped) = (None, Some(SkipReason::UnmappedValue));
        }
    }

    fn target(
        &self,
        row: &MatchedRow<'a>,
        values: &BTreeMap<&str, &MappedValue>,
    ) -> Option<OptionId> {
        let text = format!("{}{}", self.cell(row, ColumnPurpose::Target), row.suffix);
        let LevelChoice::Level(number) = values.get(text.as_str())?.choice else { return None };
        Some(self.framework.scale_of(row.question?.0)?.level_by_number(number)?.id.clone())
    }

    /// Reads a row as the mapping says.
    fn answer(
        &self,
        row: &MatchedRow<'a>,
        question: &Node,
        reading: (LevelChoice, bool),
    ) -> TableAnswer {
        let (choice, is_certain) = reading;
        let exclusion = self.exclusion(row);
        let words = exclusion.as_deref().unwrap_or_else(|| self.cell(row, ColumnPurpose::Level));
        let mut note = self.cell(row, ColumnPurpose::Note);
        let (text, _) = self.level(row);
        let is_information = matches!(row.expected, Some(ExpectedAnswer::Neither(_)));
        let value = match (self.framework.scale_of(question), choice) {
            _ if words.is_empty() => Err(SkipReason::Unanswered),
            (None, _) => Ok(AnswerValue::Text(words.to_owned())),
            (Some(scale), LevelChoice::Level(number)) => {
                let level = scale.level_by_number(number).ok_or(SkipReason::Refused);
                level.map(|it| AnswerValue::Option(it.id.clone()))
            }
            (_, LevelChoice::NotApplicable) if is_information => {
                Ok(AnswerValue::NotApplicable { reason: format!("{words} ({text})") })
            }
            (_, LevelChoice::NotApplicable) => {
                let reason = if note.is_empty() { words } else { std::mem::take(&mut note) };
                Ok(AnswerValue::NotApplicable { reason: reason.to_owned() })
            }
            (_, LevelChoice::DontKnow) => Ok(AnswerValue::DontKnow),
            _ if is_certain => Err(SkipReason::Unticked),
            (_, LevelChoice::LeaveOut) => Err(SkipReason::UnmappedValue),
        };
        let words = if text.is_empty() || is_information { words.to_owned() } else { text };
        TableAnswer {
            words,
            note: note.to_owned(),
            skipped: value.as_ref().err().copied(),
            value: value.ok(),
        }
    }

    /// Applies the user's changes to `row`, and returns its answer or the reason why it has none.
    fn apply_edit(&self, key: &RowKey, row: &mut TableAnswer) -> Result<Answer, SkipReason> {
        let edit = self.mapping.edits.get(key).cloned().unwrap_or_default();
        row.value = edit.value.or(row.value.take());
        if let Some(note) = edit.note {
            row.note = note;
        }
        let answer = match row.value.clone() {
            _ if edit.is_ticked == Some(false) => Err(SkipReason::Unticked),
            None => Err(row.skipped.unwrap_or(SkipReason::Unanswered)),
            Some(value) => {
                let answer = Answer { note: row.note.clone(), ..Answer::new(value) };
                self.framework
                    .check_answer(&key.1, &answer)
                    .and(Ok(answer))
                    .or(Err(SkipReason::Refused))
            }
        };
        row.skipped = answer.as_ref().err().copied();
        answer
    }
}
