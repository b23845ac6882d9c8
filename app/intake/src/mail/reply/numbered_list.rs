//! Answers in a list that names no questions. Only their order is known, so an incomplete list
//! stays open.

use super::{AnswerForm, AskedQuestions, ReplyAnswer};
use crate::response::AnswerDoubt;

/// Returns the number that begins an item such as `2.` or `2)`, and the text after it.
pub(super) fn split_item(line: &str) -> Option<(usize, &str)> {
    let (marker, rest) = line.split_once(char::is_whitespace)?;
    let number = marker.trim_start_matches('(').strip_suffix(['.', ')', ':'])?;
    Some((number.trim_end_matches('.').parse().ok()?, rest))
}

impl AskedQuestions {
    /// Reads a list in `lines` as answers to the questions with the indices `order`. The list is
    /// numbered (`1. 3, two vacancies`), or has nothing but levels (`3, 2, 4`). The lines of a
    /// numbered list are removed.
    pub(crate) fn take_list(&self, lines: &mut Vec<String>, order: &[usize]) -> Vec<ReplyAnswer> {
        let numbered = self.take_numbered(lines, order);
        let mut answers = numbered.or_else(|| self.read_levels(lines, order)).unwrap_or_default();
        let is_missing = |index: &usize| {
            self.get(*index).is_some_and(|it| matches!(it.form, AnswerForm::Levels(_)))
                && answers.iter().all(|it| it.question != *index)
        };
        if order.iter().any(is_missing) {
            for answer in &mut answers {
                answer.doubt.get_or_insert(AnswerDoubt::ByOrder);
            }
        }
        answers
    }

    fn take_numbered(&self, lines: &mut Vec<String>, order: &[usize]) -> Option<Vec<ReplyAnswer>> {
        let read = |line: &str| {
            let (number, rest) = split_item(line)?;
            let answer = self.parse_answer(*order.get(number.checked_sub(1)?)?, rest)?;
            Some((number, ReplyAnswer { words: rest.trim().to_owned(), ..answer }))
        };
        let items: Vec<(usize, ReplyAnswer)> = lines.iter().filter_map(|it| read(it)).collect();
        // A list that begins again counts something else, such as the questions of each dimension.
        let is_one_list = items.is_sorted_by(|&(one, _), &(next, _)| one < next);
        if !is_one_list || items.iter().all(|(_, item)| item.statement.is_none()) {
            return None;
        }
        lines.retain(|it| read(it).is_none());
        Some(items.into_iter().map(|(_, item)| item).collect())
    }

    fn read_levels(&self, lines: &[String], order: &[usize]) -> Option<Vec<ReplyAnswer>> {
        let is_list =
            |line: &&String| line.chars().all(|it| it.is_ascii_digit() || " ,;/%".contains(it));
        let mut rows: Vec<Vec<&str>> = Vec::new();
        for line in lines.iter().filter(is_list) {
            rows.push(line.split([' ', ',', ';', '/']).filter(|it| !it.is_empty()).collect());
        }
        // `1 3` above `2 4` is a numbered list without punctuation.
        let is_item =
            |(row, n): (&Vec<&str>, usize)| matches!(row[..], [it, _] if it == n.to_string());
        let is_numbered = rows.len() > 1 && rows.iter().zip(1..).all(is_item);
        let numbers = rows.iter().flat_map(|it| it.iter().skip(is_numbered.into()));
        let read = |(question, number): (&usize, &&str)| {
            self.parse_answer(*question, number).filter(|it| it.doubt.is_none())
        };
        order.iter().zip(numbers).map(read).collect()
    }
}
