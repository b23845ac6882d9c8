//! The ratings of surveys: small numbers, and the usual five steps of agreement and frequency.

use muster_base::exact::Exact;

use super::{AnswerTable, form, is_one_of, levels, most};
use crate::table::vocabulary::WORDS;

/// Number of steps of agreement or frequency.
pub(super) const STEP_COUNT: usize = 5;

/// Returns the position of `text` among the steps, from 0.
pub(super) fn find_step(text: &str) -> Option<usize> {
    WORDS.survey_steps.values().position(|it| is_one_of(text, it))
}

/// Returns whether most answers in a column of a form's export are ratings.
pub(super) fn is_rated(table: &AnswerTable, column: usize) -> bool {
    let heading = table.heading(column);
    let answers = table.cells(column).filter(|it| levels::without_level(it).is_none());
    let is_rating = |cell: &str| {
        let number = levels::leading_number(cell);
        number.is_some_and(|number| (0..=10).any(|it| Exact::count(it) == number))
            || find_step(cell).is_some()
            || levels::yes_or_no(cell).is_some()
            || is_one_of(cell, WORDS.grade)
    };
    // The heading of a value that the form computes is its formula.
    let is_computed = heading.starts_with('{') && heading.ends_with('}');
    !heading.is_empty() && !is_computed && !form::is_counter(heading) && most(answers, is_rating)
}
