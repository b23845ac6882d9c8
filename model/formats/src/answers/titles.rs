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

/// Number of different titles from which they decide whether short ids name the framework's questions.
const MANY_TITLES: usize = 3;

impl<'a> EntryReader<'a> {
    /// Marks the entries that may be about other questions, unless the user takes them.
    pub(super) fn check_titles(&mut self) {
        let column = self.title_column();
        let titles: Vec<_> = self.entries.iter().map(|it| self.title(it, column)).collect();
        let has_colliding_ids = self.has_colliding_ids(&titles);
        let fits = |entry: &Entry<'_>, title: Option<&str>| {
            Some(ids::count_shared_words(title?, entry.node()?) > 0)
        };
        let named = |way| {
            self.entries
                .iter()
                .zip(&titles)
                .filter(move |(entry, _)| entry.question.is_some_and(|(_, found)| found == way))
        };
        // Titles are worded freely, so the majority decides whether bare numbers name questions.
        let numbered: Vec<_> = named(IdMatch::Number)
            .filter_map(|(entry, title)| Some((entry.id, fits(entry, *title)?)))
            .collect();
        let trusts_numbers =
            named(IdMatch::Id).next().is_none() && !most(&numbered, |&(_, is_fitting)| !is_fitting);
        let fitting: BTreeSet<&str> =
            numbered.iter().filter(|&&(_, is_fitting)| is_fitting).map(|&(id, _)| id).collect();
        let index = self.reader.index(&self.mapping.layout);
        for (entry, title) in self.entries.iter_mut().zip(titles) {
            let is_namesake = || fitting.contains(entry.id) && fits(entry, title) == Some(false);
            let is_misnumbered = || {
                title.zip(entry.node()).is_some_and(|(title, own)| index.names_another(title, own))
            };
            let reason = match entry.question.map(|(_, way)| way) {
                Some(IdMatch::Earlier) => SkipReason::EarlierId,
                Some(IdMatch::Id | IdMatch::Number) if has_colliding_ids || is_misnumbered() => {
                    SkipReason::OtherTitle
                }
                Some(IdMatch::Number) if !trusts_numbers || is_namesake() => SkipReason::OtherTitle,
                _ => continue,
            };
            if !self.mapping.taken.contains(&reason) {
                entry.skipped.get_or_insert(reason);
            }
        }
    }

    /// Returns the unused column whose heading announces titles, or else the one after the ids if it may have titles.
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
            *column == table.id_column.saturating_add(1)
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

    /// Returns whether the table has short ids, and titles that fit other questions about as well as their own.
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
