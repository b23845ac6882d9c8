//! Finding the question that a cell names, in the spellings of other tools and of earlier editions.

use std::{
    cell::OnceCell,
    collections::{BTreeMap, BTreeSet},
};

use muster_base::ids::NodeId;
use muster_scoring::framework::{Framework, Node};

use super::{has_word, words};
use crate::table::{TableRow, vocabulary::WORDS};

/// Pairs of an id that a later edition withdrew and its closest successor.
const EARLIER_IDS: &str = concat!(
    include_str!("csf-1.1.txt"),
    include_str!("iso-27001-2013.txt"),
    include_str!("cmmc-2021.txt")
);
/// Lines with an id and more words for its subject.
const KEYWORDS: &str = include_str!("iso-27001-keywords.txt");
/// Longest id, or text of a question without one, in bytes.
const MAX_NAME: usize = 600;
/// Number of different ids in a column from which it is judged as a whole.
const MANY_IDS: usize = 10;
/// Number of characters by which words are compared.
const STEM: usize = 5;

/// Way in which a cell names its question, the most certain first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum IdMatch {
    /// The id, in any spelling.
    Id,
    /// Only its number, such as `5.1` for `A.5.1`. A clause of the standard may have the same one.
    Number,
    /// The id of a predecessor in an earlier edition.
    Earlier,
    /// Its title or text, or the user's choice.
    Wording,
}

/// Questions, or groups of them, by their normalised ids and wordings.
#[derive(Debug, Default)]
pub(super) struct IdIndex<'a> {
    names: BTreeMap<String, Option<(&'a Node, IdMatch)>>,
    /// By ids and references as they are written, which tells `A1` from `A.1`.
    literal: BTreeMap<&'a str, Option<&'a Node>>,
    /// By the id without punctuation, as the code of a form's question has it.
    codes: BTreeMap<String, Option<&'a Node>>,
    /// The stems of each title and text, with the position of its question.
    wordings: OnceCell<Vec<(BTreeSet<String>, usize)>>,
    /// The stems of each question's title and keywords.
    subjects: OnceCell<BTreeMap<NodeId, BTreeSet<String>>>,
    /// All questions in the order of the framework.
    questions: Vec<&'a Node>,
}

impl<'a> IdIndex<'a> {
    pub(super) fn new(framework: &'a Framework) -> Self {
        Self::of_nodes(&framework.questions())
    }

    pub(super) fn of_groups(framework: &'a Framework) -> Self {
        let mut groups = framework.nodes();
        groups.retain(|it| !it.is_question());
        Self::of_nodes(&groups)
    }

    fn of_nodes(questions: &[&'a Node]) -> Self {
        let mut index = Self { questions: questions.to_vec(), ..Self::default() };
        for question in questions {
            for name in [question.id.as_str(), &question.reference] {
                let entry = index.codes.entry(words(name).collect()).or_insert(Some(question));
                entry.take_if(|it| it.id != question.id);
            }
            let twice = index.literal.contains_key(question.reference.as_str());
            index.literal.insert(&question.reference, (!twice).then_some(question));
            index.add(question.id.as_str(), question, IdMatch::Id);
            index.add(&question.reference, question, IdMatch::Id);
            // The SAMM toolbox numbers the questions of each activity, although there is only one.
            if normalize(&question.reference).split('.').count() > 3 {
                index.add(&format!("{}-1", question.reference), question, IdMatch::Id);
            }
        }
        for question in questions {
            index.literal.insert(question.id.as_str(), Some(question));
            for text in question.text.values().chain(question.title.values()) {
                index.add(text, question, IdMatch::Wording);
            }
            if !question.is_clause()
                && let Some(number) = bare_number(question)
            {
                index.add(number, question, IdMatch::Number);
            }
        }
        let pairs = EARLIER_IDS.lines().filter(|it| !it.starts_with('#'));
        for (earlier, current) in pairs.filter_map(|it| it.split_once(' ')) {
            if let Some((question, _)) = index.find(current) {
                index.add(earlier, question, IdMatch::Earlier);
                index.add(earlier.trim_start_matches("A."), question, IdMatch::Earlier);
            }
        }
        // A number names a clause only if no control has it.
        for clause in questions.iter().copied().filter(|it| it.is_clause()) {
            if let Some(number) = bare_number(clause) {
                index.names.entry(normalize(number)).or_insert(Some((clause, IdMatch::Number)));
            }
        }
        index
    }

    /// Adds a name. One that two questions have in the same way names neither.
    fn add(&mut self, name: &str, question: &'a Node, way: IdMatch) {
        let entry = self.names.entry(normalize(name)).or_insert(Some((question, way)));
        entry.take_if(|(other, other_way)| other.id != question.id && *other_way == way);
    }

    /// Returns the column that names the most questions, and their number.
    ///
    /// Short ids such as `G.4` occur in many lists. They don't count if most ids of their column
    /// are unknown, or if another column has far more codes, which are then the table's own ids.
    pub(super) fn find_column(&self, rows: &[TableRow]) -> Option<(usize, usize)> {
        let mut columns: BTreeMap<usize, ColumnIds<'_>> = BTreeMap::new();
        // Small whole numbers are levels or count rows. They say nothing about groups that are
        // numbered alike.
        let has_groups = self.questions.first().is_some_and(|it| !it.is_question());
        let cells = rows.iter().flat_map(TableRow::filled_cells);
        for (column, text) in cells.filter(|(_, cell)| !has_groups || cell.parse::<u8>().is_err()) {
            let ids = columns.entry(column).or_default();
            ids.is_reference |= ids.questions.is_empty()
                && words(text).nth(5).is_none()
                && column > 1
                && has_word(text, WORDS.reference);
            let first = text.split_whitespace().next().unwrap_or_default();
            if let Some((question, way)) = self.find(text) {
                ids.questions.insert(&question.id);
                ids.has_long_id |= way == IdMatch::Wording || !is_short_id(first);
                ids.has_ids |= way != IdMatch::Wording;
            } else if first.contains(|it: char| it.is_ascii_digit()) {
                ids.unknown.insert(first);
            }
        }
        let most_codes = columns.values().map(ColumnIds::count_codes).max()?;
        let is_collision = |it: &ColumnIds<'_>| {
            let known = it.questions.len();
            let is_minority = it.unknown.len() >= MANY_IDS.max(known.saturating_mul(2));
            let has_rival = most_codes >= MANY_IDS.max(known.saturating_mul(4));
            it.is_reference || !it.has_long_id && (is_minority || has_rival)
        };
        let fitting =
            columns.iter().filter(|(_, it)| !it.questions.is_empty() && !is_collision(it));
        let weight =
            |it: &ColumnIds<'_>| it.questions.len().saturating_mul(if it.has_ids { 3 } else { 2 });
        fitting
            .rev()
            .max_by_key(|&(_, ids)| weight(ids))
            .map(|(column, it)| (*column, it.questions.len()))
    }

    /// Returns the question whose id is the cell, its beginning, or its end in brackets. The id of
    /// an assessment objective, such as `3.1.1[a]`, names its requirement.
    pub(super) fn find(&self, cell: &str) -> Option<(&'a Node, IdMatch)> {
        let cell = cell.trim();
        let first = cell.split([' ', ':', '\n', '\u{a0}']).next();
        let bracketed = cell.strip_suffix(')').and_then(|it| it.rsplit('(').next());
        let requirement = first.and_then(|it| Some(it.split_once('[')?.0));
        // A part without a digit or capitals, such as the first word of a sentence, is no id.
        let is_code = |word: &&str| {
            word.trim_end_matches('.').contains(|it: char| !it.is_alphabetic())
                || word.len() > 1 && !word.contains(char::is_lowercase)
        };
        let parts = [first, bracketed, requirement].into_iter().flatten().filter(is_code);
        let mut by_part = parts.filter_map(|it| self.find_exact(it));
        self.find_exact(cell).or_else(|| by_part.find(|&(_, way)| way != IdMatch::Wording))
    }

    /// Returns the question with this code in a form. A code begins with a letter, so a number has
    /// `q` before it.
    pub(super) fn find_code(&self, code: &str) -> Option<(&'a Node, IdMatch)> {
        if !code.starts_with(char::is_alphabetic) {
            return None;
        }
        let code = code.to_lowercase();
        let found = self
            .codes
            .get(&code)
            .or_else(|| self.codes.get(code.strip_prefix('q').filter(|it| !it.is_empty())?))?;
        Some(((*found)?, IdMatch::Id))
    }

    /// Returns the one question whose title or text shares the most words with `text`, and at least
    /// two thirds of them.
    pub(super) fn find_similar(&self, text: &str) -> Option<&'a Node> {
        let wordings = self.wordings.get_or_init(|| {
            let of_node = |(position, node): (usize, &'a Node)| {
                node.title
                    .values()
                    .chain(node.text.values())
                    .map(move |it| (stems(it).collect(), position))
            };
            self.questions.iter().copied().enumerate().flat_map(of_node).collect()
        });
        let given: BTreeSet<String> = stems(text).collect();
        if given.len() == 1 {
            return self.find_containing(text);
        }
        let percent = |own: &BTreeSet<String>| {
            own.intersection(&given)
                .count()
                .saturating_mul(200)
                .checked_div(own.len().saturating_add(given.len()))
        };
        let rated = wordings
            .iter()
            .filter(|(wording, _)| wording.len() > 1)
            .map(|(own, position)| (percent(own), *position));
        let close: Vec<_> = rated.filter(|(share, _)| *share >= Some(66)).collect();
        let (best, position) = *close.iter().max_by_key(|(share, _)| *share)?;
        let is_alone = close.iter().all(|(share, place)| *share < best || *place == position);
        is_alone.then_some(*self.questions.get(position)?)
    }

    /// Returns whether `title` is about another question than `own`: most of its words name that
    /// one's subject, or it has that one's wording.
    pub(super) fn names_another(&self, title: &str, own: &Node) -> bool {
        let subjects = self.subjects.get_or_init(|| {
            self.questions.iter().map(|it| (it.id.clone(), subject_stems(it))).collect()
        });
        let given: BTreeSet<String> = stems(title).collect();
        let has_most =
            |known: &BTreeSet<String>| known.intersection(&given).count() > given.len() / 2;
        let mut known = text_stems(own);
        known.extend(subjects.get(&own.id).into_iter().flatten().cloned());
        // A single word occurs in other questions by chance.
        let has_other_wording =
            || given.len() > 1 && known.is_disjoint(&given) && self.find_similar(title).is_some();
        !has_most(&known) && (subjects.values().any(has_most) || has_other_wording())
    }

    /// Returns the only question that has the words of `text`, in their order, in its title, or
    /// else in its text.
    fn find_containing(&self, text: &str) -> Option<&'a Node> {
        let phrase = text.trim().to_lowercase();
        let has_phrase = |it: &String| it.to_lowercase().contains(&phrase);
        let all = || self.questions.iter().copied();
        let mut found: Vec<&Node> = all().filter(|it| it.title.values().any(has_phrase)).collect();
        if found.is_empty() {
            found.extend(all().filter(|it| it.text.values().any(has_phrase)));
        }
        if let [only] = found.as_slice() { Some(*only) } else { None }
    }

    /// Returns the question that has `name` and nothing else.
    pub(super) fn find_exact(&self, name: &str) -> Option<(&'a Node, IdMatch)> {
        if let Some(Some(question)) = self.literal.get(name).filter(|_| !name.is_empty()) {
            return Some((question, IdMatch::Id));
        }
        let key = Some(name).filter(|it| it.len() <= MAX_NAME).map(normalize)?;
        *self.names.get(&key).filter(|_| !key.is_empty())?
    }

    /// Like [`Self::find_exact`], without the matches that the user would have to confirm.
    pub(super) fn find_certain(&self, name: &str) -> Option<&'a Node> {
        // A text may be longer than any name in the table of another tool.
        let by_long_text = || self.names.get(&normalize(name)).filter(|_| name.len() > MAX_NAME);
        let (question, way) = self.find_exact(name).or_else(|| *by_long_text()?)?;
        matches!(way, IdMatch::Id | IdMatch::Wording).then_some(question)
    }

    /// Returns whether several questions have `name`.
    pub(super) fn is_ambiguous(&self, name: &str) -> bool {
        !name.is_empty() && self.names.get(&normalize(name)).is_some_and(Option::is_none)
    }

    /// Splits a cell that lists several ids or ranges, such as `3.1.1, 3.1.4 - 3.1.6`, into one
    /// text for each question. An id may have its title behind it. Ids in brackets are only
    /// references.
    pub(super) fn find_list(&self, cell: &str) -> Option<Vec<String>> {
        if self.find_exact(cell).is_some() {
            return None;
        }
        let mut depth = 0_usize;
        let outside = cell.chars().filter(|it| {
            depth = depth.saturating_add(usize::from(*it == '('));
            let is_outside = depth == 0;
            depth = depth.saturating_sub(usize::from(*it == ')'));
            is_outside
        });
        let mut list: String = outside.collect();
        for link in &WORDS.list_links {
            list = list.replace(link, ",");
        }
        let mut ids = Vec::new();
        for part in list.split([',', ';', '/', '&', '\n']).map(str::trim) {
            match self.find_range(part).filter(|_| self.find_exact(part).is_none()) {
                Some(range) => ids.extend(range.iter().map(|it| it.id.to_string())),
                None if self
                    .find(part)
                    .is_some_and(|(node, way)| way != IdMatch::Wording && node.is_question()) =>
                {
                    ids.push(part.to_owned());
                }
                // A text that only mentions ids.
                None if ids.is_empty() => return None,
                None => {}
            }
        }
        (ids.len() > 1).then_some(ids)
    }

    fn find_range(&self, text: &str) -> Option<&[&'a Node]> {
        let position = |name: &str| {
            let (question, _) =
                self.find_exact(name).filter(|&(_, way)| way != IdMatch::Earlier)?;
            self.questions.iter().position(|it| it.id == question.id)
        };
        let dashes = ["-", "–"].into_iter().chain(WORDS.range_links.iter().copied());
        dashes.flat_map(|it| text.match_indices(it)).find_map(|(at, dash)| {
            let (first, rest) = text.split_at(at);
            let range = position(first)?..=position(rest.strip_prefix(dash)?)?;
            self.questions.get(range).filter(|it| !it.is_empty())
        })
    }
}

/// The different ids in a column.
#[derive(Default)]
struct ColumnIds<'a> {
    questions: BTreeSet<&'a NodeId>,
    /// First words that have a digit, of cells that name no question.
    unknown: BTreeSet<&'a str>,
    /// Whether a question is named by an id that isn't [short](is_short_id).
    has_long_id: bool,
    /// Whether a question is named by anything but its wording.
    has_ids: bool,
    /// Whether the heading has a word for references, such as “priority”.
    is_reference: bool,
}

impl ColumnIds<'_> {
    /// Counts the unknown ids that begin with a letter, unlike dates and amounts.
    fn count_codes(&self) -> usize {
        self.unknown.iter().filter(|it| it.starts_with(char::is_alphabetic)).count()
    }
}

/// Returns the number of several parts that ends the reference of `question`: `5.1` for `A.5.1`.
fn bare_number(question: &Node) -> Option<&str> {
    let end = question.reference.rsplit(|it: char| !it.is_ascii_digit() && it != '.').next()?;
    let number = end.trim_matches('.');
    number.contains('.').then_some(number)
}

/// Returns whether an id has so few letters that unrelated lists may have it too.
pub(super) fn is_short_id(id: &str) -> bool {
    id.chars().filter(|it| it.is_alphabetic()).nth(2).is_none()
}

/// Returns an id without case, punctuation and leading zeros: `gv.oc-01` → `GV.OC.1`.
fn normalize(id: &str) -> String {
    let mut parts: Vec<String> = Vec::new();
    let mut last_kind = None;
    for char in id.chars() {
        let kind = char.is_alphanumeric().then_some(char.is_ascii_digit());
        match (kind, parts.last_mut()) {
            (None, _) => {}
            (Some(_), Some(part)) if kind == last_kind => {
                if part == "0" {
                    part.clear();
                }
                part.extend(char.to_uppercase());
            }
            (Some(_), _) => parts.push(char.to_uppercase().collect()),
        }
        last_kind = kind;
    }
    parts.join(".")
}

/// Counts the words that `title` shares with the texts of `question`, in any language.
pub(super) fn count_shared_words(title: &str, question: &Node) -> usize {
    let own = text_stems(question);
    stems(title).filter(|it| own.contains(it)).count()
}

fn text_stems(question: &Node) -> BTreeSet<String> {
    let texts = [&question.title, &question.text, &question.guidance].into_iter();
    texts.flat_map(|it| it.values()).flat_map(|it| stems(it)).collect()
}

/// Returns the stems of the title and the keywords of `question`; none without keywords, because a
/// title alone lacks the synonyms that other tables use.
fn subject_stems(question: &Node) -> BTreeSet<String> {
    let mut lines = KEYWORDS.lines();
    let found = lines.find_map(|it| it.strip_prefix(question.id.as_str())?.strip_prefix(' '));
    let Some(keywords) = found else { return BTreeSet::new() };
    question.title.values().map(String::as_str).chain([keywords]).flat_map(stems).collect()
}

/// Returns the beginnings of the words that tell titles apart.
pub(super) fn stems(text: &str) -> impl Iterator<Item = String> {
    let long = words(text).filter(|it| it.chars().count() > 3);
    let stems = long.map(|it| it.chars().take(STEM).collect::<String>());
    stems.filter(|it| !WORDS.common_stems.contains(&it.as_str()))
}
