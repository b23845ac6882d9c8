//! Proposing what a file is for, and whose questions it has.

use std::sync::Arc;

use muster_formats::answers::{ColumnMeaning, SkipReason, TableKind, TableMapping};
use muster_scoring::framework::Framework;

use super::{TableImport, TableUse};

/// Number of questions from which a table fits a framework, whatever its other rows are about.
const CLEAR_FIT: usize = 10;

impl TableImport {
    /// Makes the first proposal. `others` are the frameworks to try after the current one.
    pub(super) fn recognise(
        &mut self,
        mut others: impl Iterator<Item = Arc<Framework>>,
        purpose: Option<TableUse>,
    ) {
        if let Some(it @ (TableUse::Questions | TableUse::Actions)) = purpose {
            if it == TableUse::Questions {
                others.for_each(|other| {
                    self.add_framework(other);
                });
            }
            return self.set_purpose(it);
        }
        self.propose(TableKind::Ratings);
        while !self.fits_clearly()
            && let Some(framework) = others.next()
        {
            self.try_framework(framework);
        }
        if self.fit() == 0
            && !self.file.find_question_lists().is_empty()
            && !self.file.is_own_sheet()
        {
            self.propose(TableKind::OwnQuestions);
        }
        let has_ratings = self.mapping.columns.values().any(ColumnMeaning::has_answers);
        let names_people = self.reading.people.iter().any(|it| !it.label.is_empty())
            && !self.mapping.layout.rates_groups;
        let proposed = if purpose != Some(TableUse::EarlierReview)
            && !names_people
            && self.reading.table.is_plan()
            && self.context.allows(TableUse::Actions)
        {
            TableUse::Actions
        } else if self.kind() == TableKind::OwnQuestions && !has_ratings {
            purpose.unwrap_or(TableUse::Questions)
        } else if names_people && self.fitting_review().is_some() {
            purpose.unwrap_or(TableUse::Answers)
        } else {
            purpose.unwrap_or(TableUse::EarlierReview)
        };
        self.set_purpose(proposed);
    }

    /// Changes the purpose. The mapping stays if it can serve it.
    pub(super) fn set_purpose(&mut self, purpose: TableUse) {
        self.purpose = purpose;
        self.wording_for = None;
        let (kind, framework) = match (purpose, self.kind()) {
            (TableUse::Answers, _) | (TableUse::EarlierReview, TableKind::Actions) => {
                (TableKind::Ratings, self.context.framework())
            }
            (TableUse::Actions, _) => (TableKind::Actions, self.context.framework()),
            (TableUse::Questions, _) => (TableKind::OwnQuestions, None),
            (TableUse::EarlierReview, kind) => (kind, None),
        };
        let framework = Arc::clone(framework.unwrap_or(&self.framework));
        self.change_to(kind, framework);
    }

    /// Makes a new proposal, unless the current one has this kind and framework.
    pub(super) fn change_to(&mut self, kind: TableKind, framework: Arc<Framework>) {
        if kind != self.kind() || framework.hash() != self.framework.hash() {
            self.framework = framework;
            self.propose(kind);
        }
    }

    /// Reads the likeliest table of this kind as it is proposed.
    fn propose(&mut self, kind: TableKind) {
        let reader = self.reader();
        let layouts = match kind {
            TableKind::Ratings => reader.find_layouts(),
            TableKind::OwnQuestions => self.file.find_question_lists(),
            TableKind::Actions => self.file.find_plans(),
        };
        let blank = || self.file.blank_layout(self.file.largest_tab(), kind);
        let remembered = self
            .memory()
            .read(&self.memory_key())
            .filter(|_| kind == TableKind::Ratings)
            .unwrap_or_default();
        self.mapping = TableMapping {
            remembered,
            ..reader.propose(layouts.first().cloned().unwrap_or_else(blank))
        };
        self.layouts = layouts;
        self.is_framework_guessed = false;
        self.settled.clear();
        self.order.clear();
        self.read();
    }

    /// Offers `framework` to the user, and returns whether it is new.
    fn add_framework(&mut self, framework: Arc<Framework>) -> bool {
        let is_new = self.frameworks.iter().all(|it| it.hash() != framework.hash());
        self.frameworks.extend(is_new.then_some(framework));
        is_new
    }

    /// Changes to `framework` if the table fits it better.
    fn try_framework(&mut self, framework: Arc<Framework>) {
        if !self.add_framework(Arc::clone(&framework)) {
            return;
        }
        let mut other = Self { framework, ..self.clone() };
        other.propose(TableKind::Ratings);
        // Similar wording doesn't choose a framework.
        if other.fit() > self.fit()
            && (other.fit() >= CLEAR_FIT || other.fit() > 2 * other.reading.inexact.len())
        {
            other.is_framework_guessed = other.fit() < CLEAR_FIT && !other.reading.is_export;
            *self = other;
        }
    }

    /// Returns the number of questions that speak for the framework; 0 if they may match by chance.
    fn fit(&self) -> usize {
        let reading = &self.reading;
        let questions = self.reading.table.questions;
        // With most of the framework's ids, other titles are rather those of another language.
        let is_unrelated = reading.cells.len() < CLEAR_FIT
            && reading.is_mostly_foreign()
            && questions * 2 <= self.framework.questions().len();
        let is_rare = reading.cells.is_empty()
            && !reading.skipped.contains_key(&SkipReason::EarlierId)
            && questions < CLEAR_FIT;
        if is_unrelated || is_rare { 0 } else { questions }
    }

    fn fits_clearly(&self) -> bool {
        let is_own = self.frameworks.len() == 1
            && self.context.review.is_some()
            && self.reading.skipped.is_empty();
        self.fit() >= if is_own { 1 } else { CLEAR_FIT }
            && !self.has_own_questions()
            && !self.mapping.layout.rates_groups
    }
}
