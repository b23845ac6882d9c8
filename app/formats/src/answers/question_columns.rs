//! Finding a table's own questions: their tabs and their columns.
//!
//! A column of text is proposed only if its heading says that it describes the question, or if its
//! cells are questions. Any other may hold a client's findings.

use std::{
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet},
};

use super::{
    AnswerTable, ColumnMeaning, QuestionsIn, TableFile, TableKind, TableLayout, columns, form,
    has_word, is_one_of, levels, most, survey, words,
};
use crate::table::{level_heading::LevelHeading, vocabulary::WORDS};

impl TableFile {
    /// Returns the tables with questions of their own, the likeliest first. Tabs with the same
    /// headings and other questions are one table.
    pub fn find_question_lists(&self) -> Vec<TableLayout> {
        let rank = |table: &AnswerTable| {
            let is_clear = table.is_survey() || table.wording_column()?.0 <= wording_words().len();
            Some((is_clear, !table.is_plan(), table.rating_columns().next().is_some()))
        };
        let mut lists: Vec<(TableLayout, Vec<String>, BTreeSet<String>)> = Vec::new();
        for (mut layout, table) in
            self.best_tabs(self.visible_tabs(), TableKind::OwnQuestions, rank)
        {
            let cells =
                table.wording_column().into_iter().flat_map(|(_, column)| table.cells(column));
            let texts: BTreeSet<String> = cells.map(str::to_owned).collect();
            if table.is_survey() {
                layout.questions_in = QuestionsIn::Headings;
            } else if let Some(list) = lists.iter_mut().find(|(_, headings, wordings)| {
                *headings == table.headings
                    && wordings.intersection(&texts).count() * 2 < texts.len()
            }) {
                list.0.tabs.extend(layout.tabs);
                list.2.extend(texts);
                continue;
            }
            lists.push((layout, table.headings, texts));
        }
        lists.sort_by_key(|(.., wordings)| Reverse(wordings.len()));
        lists.into_iter().map(|(layout, ..)| layout).collect()
    }
}

impl AnswerTable {
    /// Returns whether the rows are people, and the headings their questions.
    fn is_survey(&self) -> bool {
        let asks = |it: &&String| it.contains('?') || levels::is_sentence(it);
        form::is_export(&self.headings)
            || self.headings.iter().filter(asks).count() > 1 && self.wording_column().is_none()
    }

    /// Proposes the columns of a survey that people rated.
    pub(super) fn survey_columns(&self) -> BTreeMap<usize, ColumnMeaning> {
        let rated = (0..self.headings.len())
            .filter(|it| survey::is_rated(self, *it) && !form::is_comment(self.heading(*it)));
        rated.map(|it| (it, ColumnMeaning::AnswerTo(self.question_in_heading(it)))).collect()
    }

    /// Proposes the columns that define the questions; none unless one has their wording.
    pub(super) fn question_columns(&self) -> BTreeMap<usize, ColumnMeaning> {
        let Some((_, wording)) = self.wording_column() else { return BTreeMap::new() };
        let mut found = BTreeMap::from([(wording, ColumnMeaning::Wording)]);
        let filled = || {
            (0..self.headings.len()).filter(|it| *it != wording && self.cells(*it).next().is_some())
        };
        found.extend(
            filled().find(|it| self.has_ids(*it, wording)).map(|it| (it, ColumnMeaning::Question)),
        );
        let is_assessment = self.rating_columns().next().is_some();
        let described: Vec<usize> = filled().filter(|it| self.describes_level(*it)).collect();
        for column in filled() {
            let heading = self.heading(column);
            let is_description = is_one_of(heading, WORDS.description) && !is_assessment
                || has_word(heading, WORDS.description)
                    && wording_words().iter().any(|it| has_word(heading, it));
            let meaning = if described.len() > 1 && described.contains(&column) {
                ColumnMeaning::LevelText
            } else if is_one_of(heading, WORDS.weight) {
                ColumnMeaning::Weight
            } else if has_word(heading, WORDS.assessed) {
                continue;
            } else if is_description || has_word(heading, WORDS.guidance) {
                if is_assessment && !names_only_guidance(heading) {
                    continue;
                }
                ColumnMeaning::Guidance
            } else if names_dimension(heading) {
                ColumnMeaning::Dimension
            } else {
                continue;
            };
            found.entry(column).or_insert(meaning);
        }
        found
    }

    /// Returns the column with the wording, after a figure that is lower the clearer that is.
    fn wording_column(&self) -> Option<(usize, usize)> {
        let first_rating = self.rating_columns().next().unwrap_or(usize::MAX);
        let rank = |column: usize| {
            let heading = self.heading(column);
            let cells = self.cells(column);
            let is_neutral =
                !has_word(heading, WORDS.assessed) || is_one_of(heading, WORDS.assessment_question);
            if !is_neutral || !self.has_words(column) {
                return None;
            }
            if most(cells.clone(), |it| it.ends_with('?')) && !is_one_of(heading, WORDS.description)
            {
                return Some(0);
            }
            if heading.contains('?')
                || levels::is_sentence(heading)
                || columns::names_ids(heading)
                || cells.clone().collect::<BTreeSet<_>>().len() * 2 <= cells.count()
            {
                return None;
            }
            let is_group = names_dimension(heading);
            let [question, control] = wording_words().map(|it| has_word(heading, it) && !is_group);
            let [title, description] =
                [WORDS.title, WORDS.description].map(|it| is_one_of(heading, it));
            let fits = [
                question,
                control,
                title,
                is_group && first_rating < usize::MAX,
                description && column < first_rating,
            ];
            Some(fits.iter().position(|it| *it)? + 1)
        };
        (0..self.headings.len()).filter_map(|it| Some((rank(it)?, it))).min()
    }

    /// Returns whether most cells of a column are words, not numbers or codes.
    pub(super) fn has_words(&self, column: usize) -> bool {
        most(self.cells(column), |it| it.contains(char::is_alphabetic) && !is_code(it))
    }

    fn has_ids(&self, column: usize, wording: usize) -> bool {
        let heading = self.heading(column);
        let rows = self
            .rows
            .iter()
            .filter(|(_, row)| !["", self.heading(wording)].contains(&row.cell(wording).trim()));
        let ids: Vec<&str> =
            rows.map(|(_, row)| row.cell(column).trim()).filter(|it| !it.is_empty()).collect();
        let is_unique = ids.iter().collect::<BTreeSet<_>>().len() == ids.len();
        let is_named = columns::names_ids(heading) || is_one_of(heading, WORDS.key);
        // Below this heading, a repeated id is a mistake, and is reported.
        heading == "id"
            || is_unique
                && !has_word(heading, WORDS.assessed)
                && (is_named || column < wording && most(ids, is_code))
    }

    /// Returns whether a column such as “Level 2” has a text in most rows, unlike one with ticks or
    /// remarks.
    fn describes_level(&self, column: usize) -> bool {
        let heading = self.heading(column);
        let texts = self
            .cells(column)
            .filter(|cell| cell.chars().filter(|it| it.is_alphabetic()).nth(3).is_some());
        LevelHeading::parse(heading).is_some_and(|it| !has_word(it.name, WORDS.not_level_text))
            && texts.count() * 2 >= self.rows.len()
    }
}

/// Returns the words above the wording of questions. Earlier lists take precedence.
fn wording_words() -> [&'static str; 2] {
    [WORDS.question, WORDS.control]
}

/// Returns whether a heading has no word that could make it an assessor's, as in “Auditor guidance”
/// or “Help needed”.
fn names_only_guidance(heading: &str) -> bool {
    let lists =
        [WORDS.guidance, WORDS.description, WORDS.question, WORDS.control, WORDS.beside_guidance];
    words(heading).all(|word| lists.iter().any(|it| is_one_of(&word, it)))
}

fn names_dimension(heading: &str) -> bool {
    let last = words(heading).filter(|it| !is_one_of(it, WORDS.after_dimension)).last();
    !heading.contains('#') && last.is_some_and(|it| is_one_of(&it, WORDS.dimension))
}

/// Returns whether `text` has a digit and no spaces, like `7` or `A.5.1`.
fn is_code(text: &str) -> bool {
    !text.contains(char::is_whitespace) && text.contains(|it: char| it.is_ascii_digit())
}
