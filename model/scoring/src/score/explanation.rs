//! Explanation of a result as data: conditions, their state, and the source of each figure.
//!
//! The sentences for this data are in `assets/locales`, and the package `app` writes them.

mod clause;
mod condition;
mod rule;
mod value_source;

pub use self::{
    clause::{Clause, ListedNames},
    condition::{ConditionText, ExcusedQuestion, FigureBound},
    rule::MeasureRule,
    value_source::{ValueExplanation, ValueNote, ValueSource},
};

/// A list of clauses, written with semicolons between them.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ClauseList<T>(pub Vec<T>);

impl<T> Default for ClauseList<T> {
    fn default() -> Self {
        Self(Vec::new())
    }
}

impl<T> ClauseList<T> {
    /// Returns whether it is empty.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}
