//! Proposing the meaning of each column, by its heading and its content.

use std::collections::{BTreeMap, BTreeSet};

use muster_scoring::framework::Scale;

use super::{
    AnswerTable, ColumnMeaning, QuestionsIn, REPORT_LEVEL, REPORT_SCORE, SourceScale, TableKind,
    TableLayout, TableMapping, TableReader, form, has_word, is_one_of, is_report, levels, most,
    people, scales::MainScale, sheet::SheetHeader, words,
};
use crate::table::{TableRow, vocabulary::WORDS};

/// Most distinct values in a column of levels. Some tools word the levels of each question
/// differently.
const MAX_VALUES: usize = 200;
/// Most distinct values if none of them is known. More are descriptions.
const MAX_WORDS: usize = 12;
/// Most ways in which a column says whether a question applies. More name the things that it
/// applies to.
const MAX_CHOICES: usize = 6;
/// Longest level in bytes.
const MAX_LEVEL_TEXT: usize = 160;
/// The [rank](heading_rank) of a heading such as “Answer”, which leaves no doubt.
const ANSWER_RANK: usize = 6;
/// The rank of a heading such as “Level”, which may name the answer or something else.
const VAGUE_RANK: usize = 1;

/// Returns the words above levels. Earlier lists take precedence.
fn level_words() -> [&'static str; 4] {
    [WORDS.answer, WORDS.current, WORDS.rating, WORDS.vague_rating]
}

/// Returns the words above notes. Earlier lists take precedence.
fn note_words() -> [&'static str; 4] {
    [WORDS.note, WORDS.reasoning, WORDS.evidence, WORDS.vague_note]
}

/// Returns whether `text` has a word that says what a column holds.
pub(super) fn has_heading_word(text: &str) -> bool {
    level_words()
        .iter()
        .chain(&note_words())
        .chain(&[WORDS.target, WORDS.not_level])
        .any(|it| has_word(text, it))
}

/// Returns whether nothing in a heading speaks against answers below it.
pub(super) fn may_name_answer(heading: &str) -> bool {
    heading_rank(heading).is_some()
}

/// Returns whether a heading names the answer that counts as good, rather than the one that was
/// given.
pub(super) fn names_expected_answer(heading: &str) -> bool {
    words(heading).nth(3).is_none()
        && has_word(heading, WORDS.expected)
        && has_word(heading, WORDS.answer)
}

/// Returns whether a heading is one of a column of ids.
pub(super) fn names_ids(heading: &str) -> bool {
    words(heading).nth(3).is_none() && has_word(heading, WORDS.id)
}

/// Returns the answer that excludes a question, if a heading asks whether it applies, as in a
/// statement of applicability: no below “Applicable”, yes below “Excluded”.
pub(super) fn excluding_answer(heading: &str) -> Option<bool> {
    let is_plain = words(heading).nth(4).is_none() && !has_word(heading, WORDS.not_applicability);
    if is_plain && has_word(heading, WORDS.applicable) {
        Some(has_word(heading, WORDS.not_before_applicable))
    } else {
        (is_plain && has_word(heading, WORDS.excluded)).then_some(true)
    }
}

/// Returns whether a heading is that of the reasons in a statement of applicability.
pub(super) fn names_justification(heading: &str) -> bool {
    has_word(heading, WORDS.justification)
}

/// Counts the short cells of a row that contain a word of a heading.
pub(super) fn count_known_headings(cells: &[String]) -> usize {
    let lists = || {
        level_words().into_iter().chain(note_words().into_iter().take(2)).chain([
            WORDS.target,
            WORDS.respondent,
            WORDS.question_title,
            WORDS.other_heading,
        ])
    };
    let is_known = |it: &&str| words(it).count() < 7 && lists().any(|list| has_word(it, list));
    // A legend in brackets doesn't make a heading long.
    cells.iter().filter_map(|it| it.split(" (").next()).filter(is_known).count()
}

impl AnswerTable {
    /// Returns the filled columns whose headings name a rating.
    pub(super) fn rating_columns(&self) -> impl Iterator<Item = usize> {
        (0..self.headings.len()).filter(|it| {
            heading_rank(self.heading(*it)) > Some(0)
                && most(self.cells(*it), |cell| !levels::is_sentence(cell))
        })
    }

    /// Returns whether the heading of `column` is that of `other` with further words, as “Project
    /// description” is beside “Description”. The exact heading is then the one that is meant.
    pub(super) fn qualifies(&self, column: usize, other: usize) -> bool {
        let [own, exact] = [column, other]
            .map(|it| words(without_legend(self.heading(it))).collect::<BTreeSet<_>>());
        !exact.is_empty() && exact.len() < own.len() && exact.is_subset(&own)
    }

    /// Returns the part of a heading that may name a person: “Ben” of “Ben’s level” and of “Comment
    /// (Ben)”.
    pub fn person_in_heading(&self, column: usize) -> String {
        let parts = self.heading(column).split([' ', '(', ')', ':', '_']);
        let parts = parts.map(|it| it.trim_end_matches("'s").trim_end_matches("’s"));
        let is_name = |part: &&str| {
            part.contains(char::is_alphabetic)
                && !level_words()
                    .iter()
                    .chain(&[WORDS.note, WORDS.reasoning, WORDS.before_person])
                    .any(|it| is_one_of(part, it))
        };
        parts.filter(is_name).collect::<Vec<_>>().join(" ")
    }

    /// Returns the column that is to `new` as `column` is to `old`, whose headings differ in one
    /// word. From “Q1 Score” to “Q2 Score”, the counterpart of “Q1 Target” is “Q2 Target”.
    pub fn find_counterpart(&self, column: usize, old: usize, new: usize) -> Option<usize> {
        let pairs = words(self.heading(old)).zip(words(self.heading(new)));
        let differences: Vec<(String, String)> =
            pairs.filter(|(one, other)| *one != *other).collect();
        let [(before, after)] = differences.as_slice() else { return None };
        let mut wanted: Vec<String> = words(self.heading(column)).collect();
        wanted.iter_mut().find(|it| **it == *before)?.clone_from(after);
        self.headings.iter().position(|it| words(it).eq(wanted.iter().cloned()))
    }
}

impl TableReader<'_> {
    /// Returns a mapping with the proposed columns of `layout`.
    pub fn propose(&self, layout: TableLayout) -> TableMapping {
        let table = self.table(&layout);
        if layout.kind == TableKind::Ratings && is_report(&table.headings) {
            return self.map_report(layout);
        }
        let mut columns = match (layout.kind, layout.questions_in) {
            (TableKind::Actions, _) => self.propose_plan(&table),
            (TableKind::Ratings, QuestionsIn::Unknown) => BTreeMap::new(),
            (TableKind::Ratings, QuestionsIn::Headings) => self.propose_form(&table),
            (TableKind::OwnQuestions, QuestionsIn::Headings) => {
                let mut people = self.propose_form(&table);
                people.retain(|_, it| {
                    !matches!(it, ColumnMeaning::AnswerTo(_) | ColumnMeaning::NoteOn(_))
                });
                people.into_iter().chain(table.survey_columns()).collect()
            }
            (_, QuestionsIn::Column(_) | QuestionsIn::Unknown) => {
                let mut proposer = ColumnProposer::new(self, &layout, &table);
                let known = self.file.export_header(&layout).map(SheetHeader::meanings);
                proposer.meanings.extend(known.into_iter().flatten());
                proposer.propose()
            }
        };
        // Groups have scores only.
        columns.retain(|_, it| !(layout.rates_groups && matches!(it, ColumnMeaning::Note(_))));
        TableMapping { layout, columns, ..TableMapping::default() }
    }

    /// Returns the fixed mapping of Muster's report. Its scores are the numbers of the levels, or
    /// lie between them.
    fn map_report(&self, layout: TableLayout) -> TableMapping {
        let scale = MainScale::new(self.framework)
            .scale
            .filter(|it| !levels::has_states(it))
            .and_then(SourceScale::of_levels);
        let level = if scale.is_some() { REPORT_SCORE } else { REPORT_LEVEL };
        let columns = [(0, ColumnMeaning::Question), (level, ColumnMeaning::Level(None))].into();
        TableMapping { layout, columns, scale, ..TableMapping::default() }
    }
}

/// Judges the columns of one table.
pub(super) struct ColumnProposer<'a> {
    reader: &'a TableReader<'a>,
    table: &'a AnswerTable,
    /// The rows that name a question, or else all, each with its scale.
    rows: Vec<(&'a TableRow, &'a Scale)>,
    meanings: BTreeMap<usize, ColumnMeaning>,
}

impl<'a> ColumnProposer<'a> {
    pub(super) fn new(
        reader: &'a TableReader<'_>,
        layout: &TableLayout,
        table: &'a AnswerTable,
    ) -> Self {
        let main = MainScale::new(reader.framework);
        let index = reader.index(layout);
        let all = table.rows.iter().map(|(_, row)| row);
        let is_own = layout.kind == TableKind::OwnQuestions;
        let mut rows: Vec<_> = all
            .clone()
            .filter(|_| !is_own)
            .filter_map(|it| Some((it, main.of(index.find(it.cell(table.id_column))?.0)?)))
            .collect();
        if rows.is_empty() {
            rows.extend(all.filter_map(|it| Some((it, main.scale?))));
        }
        let meanings = if is_own {
            table.question_columns()
        } else {
            [(table.id_column, ColumnMeaning::Question)].into()
        };
        Self { reader, table, rows, meanings }
    }

    /// Returns a figure that is higher for a table with more answers.
    pub(super) fn likelihood(&self) -> usize {
        if self.find_marks().is_empty() && self.find_people().is_empty() {
            self.find_level_column().map_or(0, |(_, fit)| fit)
        } else {
            self.rows.len().saturating_mul(8)
        }
    }

    /// Returns the columns that `mapping` doesn't use, although they could have answers.
    pub(super) fn find_rivals(mut self, mapping: &TableMapping) -> Vec<usize> {
        if is_report(&self.table.headings) {
            return Vec::new();
        }
        self.meanings.clone_from(&mapping.columns);
        let level = mapping.columns_of(&ColumnMeaning::Level(None)).next();
        let rank = level.and_then(|it| heading_rank(self.table.heading(it)));
        let is_rival = |column: &usize| {
            let heading = self.table.heading(*column);
            if mapping.layout.questions_in == QuestionsIn::Headings {
                return self.has_levels(*column) && !form::is_counter(heading);
            }
            // Among people, “Risk manager” is one more.
            if form::is_counter(heading) || ["#", "S.No", "S/N"].contains(&heading) {
                return false;
            }
            let may_be = may_name_answer(heading)
                || level.is_none()
                    && !has_word(heading, WORDS.target)
                    && !is_one_of(heading, WORDS.not_level)
                    && !names_ids(heading);
            let is_as_clear = rank > Some(0) && heading_rank(heading) >= rank;
            let has_crosses = level.is_none() && most(self.cells(*column), |it| is_one_of(it, "x"));
            may_be && (has_crosses || self.has_levels(*column))
                || is_as_clear && self.has_short_cells(*column)
        };
        self.unused().filter(is_rival).collect()
    }

    fn propose(mut self) -> BTreeMap<usize, ColumnMeaning> {
        if !self.meanings.values().any(ColumnMeaning::has_answers) {
            self.meanings.extend(self.find_marks().into_iter().map(|it| (it, ColumnMeaning::Mark)));
        }
        self.assign(ColumnMeaning::InScope, 0, |_, heading, _| is_one_of(heading, WORDS.in_scope));
        self.assign(ColumnMeaning::Name, 0, Self::has_respondents);
        if !self.meanings.values().any(ColumnMeaning::has_answers) {
            self.assign_levels();
        }
        self.assign(ColumnMeaning::Applies, 0, |this, heading, column| {
            excluding_answer(heading).is_some() && this.count_first_words(column) <= MAX_CHOICES
        });
        for (column, it) in self.table.action_columns(TableKind::Ratings) {
            self.meanings.entry(column).or_insert(ColumnMeaning::Action(it));
        }
        // A table for several dates has a group of columns for each, so those after the level come
        // first.
        let level = self
            .meanings
            .iter()
            .find(|(_, meaning)| meaning.has_answers())
            .map(|(column, _)| *column);
        let start = level.unwrap_or_default();
        self.assign(ColumnMeaning::Target, start, |_, heading, _| {
            is_whole(heading, WORDS.target_headings)
        });
        if self.meanings.values().any(|it| matches!(it, ColumnMeaning::Level(Some(_)))) {
            self.assign_notes_of_people();
            return self.meanings;
        }
        self.assign(ColumnMeaning::Note(None), start, |_, heading, _| {
            is_whole(heading, WORDS.note_headings)
        });
        if self.reader.framework.pack().statement_of_applicability {
            // The report prints these, so they are read even beside a column of comments.
            let reasons = self.unused().filter(|it| {
                names_justification(self.table.heading(*it)) && self.cells(*it).next().is_some()
            });
            let reasons: Vec<usize> = reasons.collect();
            self.meanings.extend(reasons.into_iter().map(|it| (it, ColumnMeaning::Note(None))));
        }
        self.assign(ColumnMeaning::Address, 0, |this, heading, column| {
            !people::is_about_others(heading)
                && this.tells_rows_apart(column)
                && most(this.cells(column), people::is_address)
        });
        self.meanings
    }

    /// Gives `meaning`, unless a column has it, to the first filled column from `start` on that
    /// `fits`.
    fn assign(
        &mut self,
        meaning: ColumnMeaning,
        start: usize,
        fits: impl Fn(&Self, &str, usize) -> bool,
    ) {
        let fitting = self.unused().filter(|it| {
            self.cells(*it).next().is_some() && fits(self, self.table.heading(*it), *it)
        });
        let fitting: Vec<usize> = fitting.collect();
        let found = fitting.iter().copied().min_by_key(|column| {
            let is_qualified = fitting.iter().any(|it| self.table.qualifies(*column, *it));
            (*column < start, is_qualified)
        });
        if self.meanings.values().all(|it| *it != meaning) {
            self.meanings.extend(found.map(|it| (it, meaning)));
        }
    }

    /// Proposes a column for each person, or else the one whose heading names a rating.
    fn assign_levels(&mut self) {
        let people = self.find_people();
        if people.is_empty() {
            self.meanings.extend(
                self.find_level_column().map(|(column, _)| (column, ColumnMeaning::Level(None))),
            );
        }
        self.meanings.extend(
            people.into_iter().map(|(column, it)| (column, ColumnMeaning::Level(Some(it)))),
        );
    }

    /// Returns the columns that are named after people, provided that one of them is a member.
    fn find_people(&self) -> Vec<(usize, String)> {
        let mut named: Vec<(usize, String)> = Vec::new();
        for column in self.unused().filter(|it| self.has_short_cells(*it)) {
            let heading = self.table.heading(column);
            let name = self.table.person_in_heading(column);
            let is_person = self.reader.knows(&name)
                || people::looks_like_name(&name) && self.has_levels(column);
            let is_other =
                [WORDS.target, WORDS.note, WORDS.reasoning].iter().any(|it| has_word(heading, it));
            if is_person && !is_other && named.iter().all(|(_, person)| *person != name) {
                named.push((column, name));
            }
        }
        if named.iter().any(|(_, person)| self.reader.knows(person)) { named } else { Vec::new() }
    }

    /// Gives a column of notes to the person whom its heading names. If several name none, each is
    /// that of its left neighbour. A single such column may be anyone's.
    fn assign_notes_of_people(&mut self) {
        let notes = self.unused().filter(|it| {
            note_words().iter().take(2).any(|list| is_about(self.table.heading(*it), list))
        });
        let notes: Vec<(usize, String)> =
            notes.map(|it| (it, self.table.person_in_heading(it))).collect();
        let are_neighbours = notes.iter().filter(|(_, person)| person.is_empty()).count() > 1;
        for (column, name) in notes {
            let owners = self.meanings.iter().filter_map(|(level, meaning)| {
                let ColumnMeaning::Level(Some(person)) = meaning else { return None };
                let fits = if name.is_empty() {
                    are_neighbours && level.saturating_add(1) == column
                } else {
                    words(&name).all(|word| words(person).any(|it| it == word))
                };
                fits.then(|| person.clone())
            });
            if let Ok([owner]) = <[String; 1]>::try_from(owners.collect::<Vec<_>>()) {
                self.meanings.insert(column, ColumnMeaning::Note(Some(owner)));
            }
        }
    }

    fn has_respondents(&self, heading: &str, column: usize) -> bool {
        let are_known = || most(self.cells(column), |it| self.reader.knows(it));
        if people::asks_for_name(heading) {
            is_about(heading, WORDS.respondent) || are_known() || self.tells_rows_apart(column)
        } else {
            is_about(heading, WORDS.respondent)
                || !people::is_about_others(heading) && self.tells_rows_apart(column) && are_known()
        }
    }

    /// Returns whether questions are repeated with different cells in `column`, and these cells
    /// with other questions.
    fn tells_rows_apart(&self, column: usize) -> bool {
        let pairs: BTreeSet<_> = self
            .rows
            .iter()
            .map(|(it, _)| (it.cell(self.table.id_column), it.cell(column)))
            .collect();
        let (ids, cells): (BTreeSet<&str>, BTreeSet<&str>) = pairs.iter().copied().unzip();
        pairs.len() > ids.len() && cells.len() <= pairs.len() / 2
    }

    fn unused(&self) -> impl DoubleEndedIterator<Item = usize> {
        (0..self.table.headings.len()).filter(|it| !self.meanings.contains_key(it))
    }

    fn cells(&self, column: usize) -> impl Iterator<Item = &'a str> {
        self.rows.iter().map(move |(row, _)| row.cell(column).trim()).filter(|it| !it.is_empty())
    }

    fn has_levels(&self, column: usize) -> bool {
        let cells = self.rows.iter().map(|(row, scale)| (row.cell(column).trim(), *scale));
        most(cells.filter(|(cell, _)| !cell.is_empty()), |(cell, scale)| {
            levels::looks_like_level(scale, cell)
        })
    }

    fn count_first_words(&self, column: usize) -> usize {
        self.cells(column).filter_map(|it| words(it).next()).collect::<BTreeSet<_>>().len()
    }

    fn has_short_cells(&self, column: usize) -> bool {
        most(self.cells(column), |it| !levels::is_sentence(it)) || self.has_levels(column)
    }

    fn find_marks(&self) -> Vec<usize> {
        let rows: Vec<&TableRow> = self.rows.iter().map(|&(row, _)| row).collect();
        self.rows.first().map_or_default(|&(_, scale)| self.table.find_marks(&rows, scale))
    }

    /// Returns the column that most likely has the answers, with a figure for its fit.
    fn find_level_column(&self) -> Option<(usize, usize)> {
        // Beside a clear heading, even of an empty column, “Level” is the level that a question
        // belongs to.
        let has_clear_heading =
            self.table.headings.iter().any(|it| heading_rank(it) == Some(ANSWER_RANK));
        let min_rank = if has_clear_heading { VAGUE_RANK + 1 } else { VAGUE_RANK };

        // From the right, because `max_by_key` takes the last of equals, and the leftmost must win.
        let mut candidates = Vec::new();
        for column in self.unused().rev() {
            if let Some(rank) = heading_rank(self.table.heading(column))
                && rank >= min_rank
                && let Some(fit) = self.fit_as_level_column(column, rank)
            {
                candidates.push((column, fit));
            }
        }
        let unbeaten = candidates.iter().filter(|&&(column, _)| {
            !candidates.iter().any(|&(other, _)| self.outranks(other, column))
        });
        // If every candidate is outranked by another, the leftmost is taken.
        unbeaten.max_by_key(|(_, fit)| *fit).or(candidates.last()).copied()
    }

    /// Returns a figure that is higher the more `column`, whose heading has `rank`, looks like the
    /// answers; `None` if it can't have them.
    fn fit_as_level_column(&self, column: usize, rank: usize) -> Option<usize> {
        let mut distinct = BTreeSet::new();
        let mut fit = 0_usize;
        for (row, scale) in &self.rows {
            let text = row.cell(column).trim();
            if (1..MAX_LEVEL_TEXT).contains(&text.len()) {
                distinct.insert(text);
                // Each filled cell counts, and more so under a clear heading or with a known level.
                fit = fit.saturating_add(rank).saturating_add(levels::resemblance(scale, text));
            }
        }
        // Formulas that refer to an empty form give zeros, so any real column has to beat them.
        if distinct.iter().eq(&["0"]) {
            fit = 1;
        }
        if fit == 0 || distinct.len() > MAX_VALUES {
            return None;
        }
        if rank == ANSWER_RANK || self.has_levels(column) {
            return Some(fit);
        }
        // Unknown words may be levels if they are few and short. Otherwise they are descriptions.
        let may_be_levels =
            distinct.len() <= MAX_WORDS && !most(self.cells(column), levels::is_sentence);
        may_be_levels.then_some(fit)
    }

    /// Returns whether `column` has the answers rather than `other`, however well the cells of that
    /// fit.
    fn outranks(&self, column: usize, other: usize) -> bool {
        let [rank, other_rank] = [column, other].map(|it| heading_rank(self.table.heading(it)));
        let [count, other_count] = [column, other].map(|it| self.cells(it).count());
        // A column that is mostly empty doesn't replace a full one, and “Level” may be that of the
        // question.
        if count.saturating_mul(2) < other_count || rank <= Some(1) {
            return false;
        }
        // “Compliant” would be read as the highest level, although the table's own score is lower.
        if self.has_verdicts(other) && self.has_scores(column) {
            return true;
        }
        rank == other_rank && self.table.qualifies(other, column) && self.has_levels(column)
    }

    /// Returns whether a column has numbers that are those of the levels.
    fn has_scores(&self, column: usize) -> bool {
        let cells = self.rows.iter().map(|(row, scale)| (row.cell(column).trim(), *scale));
        most(cells.filter(|(cell, _)| !cell.is_empty()), |(cell, scale)| {
            let range = SourceScale::of_levels(scale).filter(|_| !levels::has_states(scale));
            range
                .zip(levels::leading_number(cell))
                .is_some_and(|(range, it)| range.share(&it).is_some())
        })
    }

    /// Returns whether a column has words for pass and fail, instead of the names of the levels.
    fn has_verdicts(&self, column: usize) -> bool {
        let cells = self.rows.iter().map(|(row, scale)| (row.cell(column).trim(), *scale));
        most(cells.filter(|(cell, _)| !cell.is_empty()), |(cell, scale)| {
            levels::leading_number(cell).is_none()
                && levels::named_level(scale, cell).is_none()
                && levels::by_word(scale, cell).is_some()
        })
    }
}

fn is_about(heading: &str, list: &str) -> bool {
    has_word(heading, list)
        && !has_word(heading, WORDS.date_or_id)
        && !names_expected_answer(heading)
}

/// Returns whether all of `heading` is one of `list`, apart from a remark in brackets.
fn is_whole(heading: &str, list: &str) -> bool {
    is_one_of(heading.split('(').next().unwrap_or_default(), list)
}

/// Removes a legend such as “(3 = Risk informed)”, which says nothing about the purpose of a
/// column.
fn without_legend(heading: &str) -> &str {
    let parts = heading.split_once('(').filter(|(_, legend)| legend.contains(['=', '/']));
    parts.map_or(heading, |(before, _)| before)
}

/// Returns a higher figure the more clearly a heading names the answer; `None` if it names
/// something else.
pub(super) fn heading_rank(heading: &str) -> Option<usize> {
    let heading = without_legend(heading);
    if is_one_of(heading, WORDS.gap_rating) {
        return Some(3);
    }
    if [WORDS.target, WORDS.not_level, WORDS.note, WORDS.respondent]
        .iter()
        .any(|it| has_word(heading, it))
        || names_expected_answer(heading)
        || has_word(heading, WORDS.planned) && has_word(heading, WORDS.planned_level)
    {
        return None;
    }
    let rank = level_words()
        .into_iter()
        .zip([ANSWER_RANK, 4, 3, VAGUE_RANK])
        .find(|(list, _)| has_word(heading, list));
    Some(rank.map_or(0, |(_, rank)| rank))
}
