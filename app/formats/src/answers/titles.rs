//! Checking by their titles that rows are about the questions whose short ids or numbers they have.

use std::collections::{BTreeMap, BTreeSet};

use muster_scoring::framework::Node;

use super::{
    QuestionsIn, SkipReason, columns,
    entries::Entry,
    has_word,
    ids::{self, IdMatch},
    most, people,
    rows::EntryReader,
};
use crate::table::vocabulary::WORDS;

/// Number of different titles from which they decide whether short ids name the framework's
/// questions.
const MANY_TITLES: usize = 3;

/// The rows that name a question by a bare number, such as `5.1` for `A.5.1`. A clause of the
/// standard may have the same number.
struct BareNumbers<'a> {
    /// Whether bare numbers name questions in this table.
    are_trusted: bool,
    /// The numbers that occur with a title that fits their question.
    fitting: BTreeSet<&'a str>,
}

impl<'a> BareNumbers<'a> {
    fn new(entries: &[Entry<'a>], titles: &[Option<&str>]) -> Self {
        let mut has_full_ids = false;
        let mut fitting = BTreeSet::new();
        let mut verdicts = Vec::new();
        for (entry, title) in entries.iter().zip(titles) {
            let Some((question, found_by)) = entry.question else { continue };
            // The id of a clause says nothing about how the table writes those of controls.
            has_full_ids |= found_by == IdMatch::Id && !question.is_clause();
            if found_by == IdMatch::Number
                && let Some(fits) = title_fits(entry, *title)
            {
                verdicts.push(fits);
                if fits {
                    fitting.insert(entry.id);
                }
            }
        }
        // Beside full ids, a bare number stands for something else. Otherwise the majority decides,
        // because titles are worded freely.
        let are_trusted = !has_full_ids && !most(verdicts, |fits| !fits);
        Self { are_trusted, fitting }
    }

    /// Returns whether the bare number of `entry` may stand for something other than its question.
    fn is_doubtful(&self, entry: &Entry<'_>, title: Option<&str>) -> bool {
        if !self.are_trusted {
            return true;
        }
        // If two rows have the same number, the one with the fitting title is the question.
        self.fitting.contains(entry.id) && title_fits(entry, title) == Some(false)
    }
}

/// Returns whether `title` shares a word with the question of `entry`; `None` if either is missing.
fn title_fits(entry: &Entry<'_>, title: Option<&str>) -> Option<bool> {
    Some(ids::count_shared_words(title?, entry.node()?) > 0)
}

impl<'a> EntryReader<'a> {
    /// Marks the entries that may be about other questions, unless the user takes them.
    pub(super) fn check_titles(&mut self) {
        let column = self.title_column();
        let titles: Vec<_> = self.entries.iter().map(|it| self.title(it, column)).collect();
        let has_colliding_ids = self.has_colliding_ids(&titles);
        let numbers = BareNumbers::new(&self.entries, &titles);
        let index = self.reader.index(&self.mapping.layout);
        for (entry, title) in self.entries.iter_mut().zip(titles) {
            let Some((question, found_by)) = entry.question else { continue };
            let reason = match found_by {
                IdMatch::Earlier => SkipReason::EarlierId,
                // The title itself, or the user, has named the question.
                IdMatch::Wording => continue,
                IdMatch::Id | IdMatch::Number => {
                    // Either the whole table uses these ids for other subjects, or a single wrong
                    // id would put its rating on another question.
                    let is_doubtful = has_colliding_ids
                        || title.is_some_and(|it| index.names_another(it, question))
                        || (found_by == IdMatch::Number && numbers.is_doubtful(entry, title));
                    if !is_doubtful {
                        continue;
                    }
                    SkipReason::OtherTitle
                }
            };
            if !self.mapping.taken.contains(&reason) {
                entry.skipped.get_or_insert(reason);
            }
        }
    }

    /// Returns the unused column whose heading announces titles, or else the one after the ids if
    /// it may have titles.
    fn title_column(&self) -> Option<usize> {
        let table = self.table;
        if self.mapping.layout.questions_in == QuestionsIn::Headings {
            return None;
        }
        // A column that repeats a few texts has people or sections.
        let mut unused = (0..table.headings.len()).filter(|it| {
            !self.mapping.columns.contains_key(it)
                && table.has_words(*it)
                && table.cells(*it).collect::<BTreeSet<_>>().len() > table.questions / 2
        });
        let may_have_titles = |column: &usize| {
            let heading = table.heading(*column);
            let is_other = columns::has_heading_word(heading) || people::is_about_others(heading);
            // “Ben 2025” beside “Ben” has his earlier levels.
            let mut levels = self.mapping.columns.iter().filter(|(_, it)| it.has_answers());
            *column == table.id_column.saturating_add(1)
                && !levels.any(|(it, _)| table.qualifies(*column, *it))
                && (!is_other || most(table.cells(*column), |it| ids::stems(it).nth(2).is_some()))
        };
        unused
            .clone()
            .find(|it| has_word(table.heading(*it), WORDS.question_title))
            .or_else(|| unused.find(may_have_titles))
    }

    fn title(&self, entry: &Entry<'a>, column: Option<usize>) -> Option<&'a str> {
        let (_, row) = self.table.rows.get(entry.cell.0)?;
        let title = column.map_or(entry.id, |it| row.cell(it));
        ids::stems(title).next().map(|_| title)
    }

    /// Returns whether the table has short ids, and titles that fit other questions about as well
    /// as their own.
    fn has_colliding_ids(&self, titles: &[Option<&str>]) -> bool {
        let pairs = self.entries.iter().zip(titles).filter_map(|(entry, title)| {
            let (question, way) = entry.question?;
            let is_short = matches!(way, IdMatch::Id | IdMatch::Number)
                && ids::is_short_id(entry.id.split(' ').next()?);
            is_short.then_some(((*title)?, question))
        });
        let pairs: BTreeMap<&str, &Node> = pairs.collect();
        let others = pairs.values().cycle().skip(pairs.len() / 2);
        let fitting = pairs.iter().zip(others).filter(|((title, own), other)| {
            ids::count_shared_words(title, own) > ids::count_shared_words(title, other)
        });
        pairs.len() >= MANY_TITLES && fitting.count().saturating_mul(3) < pairs.len()
    }
}
