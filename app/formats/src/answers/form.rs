//! Tables with a row for each person, as Microsoft Forms, Google Forms and `LimeSurvey` export
//! them.
//!
//! A heading is the title of a question, its code, or both (`S1. Title`). A row of a grid follows
//! the grid's title in square brackets, and so does the comment on a question in `LimeSurvey`.

use std::collections::{BTreeMap, BTreeSet};

use muster_model::editions::GENERATED_ID_PREFIX;
use muster_scoring::framework::Node;

use super::{
    AnswerTable, ColumnMeaning, TableReader, has_word,
    ids::{IdIndex, IdMatch},
    is_one_of, levels, most, people, words,
};
use crate::table::{MAX_TITLE_ROWS, TableRow, vocabulary::WORDS};

/// Returns whether a heading, or the code at its beginning, is one of `list`.
fn is_field(heading: &str, list: &str) -> bool {
    is_one_of(heading.split(". ").next().unwrap_or_default(), list)
}

pub(super) fn is_export(headings: &[String]) -> bool {
    headings.iter().any(|it| is_field(it, WORDS.submitted))
}

pub(super) fn is_counter(heading: &str) -> bool {
    is_field(heading, WORDS.counter)
}

/// Returns whether a heading ends in the title of `section`, as in a form that shows all sections.
pub(super) fn is_in_section(heading: &str, section: &str) -> bool {
    heading.trim_end().ends_with(&format!("({section})"))
}

/// Returns the line whose cells name the most questions, if they are more than the `in_column` of
/// the best column. The headings of an export always count, because the codes of its answers may
/// look like ids.
pub(super) fn find_headings(
    rows: &[TableRow],
    index: &IdIndex<'_>,
    in_column: usize,
) -> Option<u32> {
    let width = |row: &TableRow| row.filled_cells().count();
    let count = |row: &TableRow| {
        let is_export = is_export(&row.cells);
        if !is_export && row.cells.len() <= in_column {
            return 0;
        }
        let mut named = BTreeSet::new();
        let mut values = 0_usize;
        for (_, cell) in row.filled_cells() {
            if let Some((question, _)) = find_question(cell, index) {
                named.insert(&question.id);
            } else if levels::leading_number(cell).is_some() {
                values = values.saturating_add(1);
            }
        }
        match named.len() {
            // Blocks side by side have their answers in the same row.
            count if count <= values => 0,
            1 if is_export => 2,
            _ if is_export => usize::MAX,
            // Below the headings, a few cells such as “P2” look like ids by chance.
            count
                if count * 2 < width(row)
                    && rows
                        .iter()
                        .take_while(|it| it.line < row.line)
                        .any(|it| width(it) >= width(row)) =>
            {
                0
            }
            count => count,
        }
    };
    let counted = rows.iter().take(MAX_TITLE_ROWS).map(|it| (count(it), it.line));
    let (count, line) = counted.rev().max_by_key(|&(count, _)| count)?;
    (count > in_column.max(1)).then_some(line)
}

pub(super) fn find_question<'a>(heading: &str, index: &IdIndex<'a>) -> Option<(&'a Node, IdMatch)> {
    let first = heading.split([' ', '[']).next().unwrap_or_default().trim_end_matches('.');
    let after_code =
        heading.split_once(". ").filter(|&(code, _)| code == first).map(|(_, rest)| rest);
    let (grid, row) = heading.strip_suffix(']').and_then(|it| it.split_once('[')).unzip();
    // A bare number is rather the position in the form than an id.
    let numbered = after_code.filter(|_| first.chars().all(char::is_numeric));
    let mut names = [numbered, Some(heading), after_code, row, grid].into_iter().flatten();
    names
        .find_map(|it| index.find(it))
        .or_else(|| index.find_code(first.trim_end_matches("comment")))
}

/// Returns the question of each heading. A number that Muster made up, such as `Q1`, may be that of
/// another question in the form. So it doesn't count if another heading has the wording.
fn find_questions<'a>(headings: &[String], index: &IdIndex<'a>) -> Vec<Option<&'a Node>> {
    let worded: BTreeSet<&str> = headings
        .iter()
        .filter_map(|it| index.find_exact(it))
        .filter(|&(_, way)| way == IdMatch::Wording)
        .map(|(node, _)| node.id.as_str())
        .filter(|it| it.starts_with(GENERATED_ID_PREFIX))
        .collect();
    let mut questions = Vec::new();
    for heading in headings {
        let named = find_question(heading, index)
            .filter(|&(node, way)| way == IdMatch::Wording || !worded.contains(node.id.as_str()));
        questions.push(named.map(|(node, _)| node));
    }
    questions
}

pub(super) fn is_comment(heading: &str) -> bool {
    let before_remark = heading.split(" (").next().unwrap_or_default();
    ends_with_comment(heading)
        || words(before_remark).nth(6).is_none() && ends_with_comment(before_remark)
}

fn ends_with_comment(heading: &str) -> bool {
    let last =
        words(heading).filter(|it| it != "optional" && !it.chars().all(char::is_numeric)).last();
    !heading.ends_with('?')
        && last.is_some_and(|it| has_word(&it, WORDS.comment) || it.ends_with("comment"))
}

impl TableReader<'_> {
    pub(super) fn propose_form(&self, table: &AnswerTable) -> BTreeMap<usize, ColumnMeaning> {
        let questions = find_questions(&table.headings, &self.questions);
        let found: Vec<_> = table.headings.iter().zip(questions).collect();
        // A single comment without an id is about the whole form.
        let has_bare_comments = found
            .iter()
            .filter(|(heading, question)| question.is_none() && is_comment(heading))
            .count()
            > 1;
        let mut meanings = BTreeMap::new();
        let mut previous = None::<&Node>;
        for (column, (heading, question)) in found.into_iter().enumerate() {
            let cells = table.cells(column).filter(|it| !people::is_anonymous(it));
            let meaning = match (question, previous.take()) {
                (Some(it), _) if is_comment(heading) => ColumnMeaning::NoteOn(it.id.clone()),
                (Some(it), _) => {
                    previous = question;
                    ColumnMeaning::AnswerTo(it.id.clone())
                }
                (None, Some(it)) if has_bare_comments && is_comment(heading) => {
                    ColumnMeaning::NoteOn(it.id.clone())
                }
                _ if is_field(heading, WORDS.submitted) => ColumnMeaning::Submitted,
                _ if people::is_about_others(heading) => continue,
                _ if most(cells, people::is_address) => ColumnMeaning::Address,
                _ if people::asks_for_name(heading) || has_word(heading, WORDS.respondent) => {
                    ColumnMeaning::Name
                }
                _ => continue,
            };
            meanings.insert(column, meaning);
        }
        if !meanings.values().any(|it| [ColumnMeaning::Name, ColumnMeaning::Address].contains(it)) {
            let has_names = |column: &usize| {
                !meanings.contains_key(column)
                    && !people::is_about_others(table.heading(*column))
                    && most(table.cells(*column), |it| {
                        self.knows(it) || *column == 0 && people::looks_like_name(it)
                    })
            };
            let column = (0..table.headings.len()).find(has_names);
            meanings.extend(column.map(|it| (it, ColumnMeaning::Name)));
        }
        meanings
    }
}

/// Returns the hour, minute and second that follow the day: `2026-03-21T21:09:00`,
/// `3/21/26 9:09 PM`.
pub(super) fn parse_time(text: &str) -> Option<[i8; 3]> {
    let (_, time) = text.split_once([' ', 'T'])?;
    let clock = time.trim().split(|it: char| !it.is_ascii_digit() && it != ':').next()?;
    let mut parts = clock.split(':').map(|it| it.parse::<i8>().ok());
    let hour = match parts.next()?? {
        12 if has_word(time, WORDS.before_noon) => 0,
        hour @ 1..=11 if has_word(time, WORDS.after_noon) => hour.saturating_add(12),
        hour => hour,
    };
    Some([hour, parts.next()??, parts.next().unwrap_or(Some(0))?])
}
