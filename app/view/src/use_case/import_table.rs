//! Importing a table of another tool as an earlier review.

use std::{collections::BTreeMap, sync::Arc};

use muster_formats::answer_table::{ColumnPurpose, MappedValue, RowPlace, SkipReason};
use muster_model::{
    ids::{EnvelopeId, ReviewId},
    intent::ImportReview,
    workspace::Workspace,
};
use schemars::JsonSchema;
use serde::Serialize;

use super::{CaseContext, CaseError, EditCase, Outcome, Preview};
use crate::{
    review::{defaults, table_import::TableImport},
    text::{i18n::tr, labels},
};

/// Imports a table, and remembers its mapping.
#[derive(Debug)]
pub struct ImportTable {
    pub table: Arc<TableImport>,
    /// The result of [`TableImport::to_review`].
    pub review: ImportReview,
}

/// The way in which a table is read.
#[derive(Debug, Serialize, JsonSchema)]
pub struct TableRead {
    /// The new review, if one was imported.
    pub review: Option<ReviewId>,
    sheets: Vec<String>,
    /// The column for each purpose, counted from 0.
    columns: BTreeMap<ColumnPurpose, usize>,
    values: Vec<MappedValue>,
    answers: usize,
    targets: usize,
    left_out: BTreeMap<SkipReason, Vec<RowPlace>>,
    /// Columns whose text isn't imported.
    unused_columns: Vec<usize>,
}

impl From<&TableImport> for TableRead {
    fn from(table: &TableImport) -> Self {
        let reading = &table.reading;
        Self {
            review: None,
            sheets: table.table().sheets.clone(),
            columns: table.mapping().columns.clone(),
            values: reading.values.clone(),
            answers: reading.answers(),
            targets: reading.content.targets.len(),
            left_out: reading.skipped.clone(),
            unused_columns: reading.unused_columns.clone(),
        }
    }
}

impl EditCase for ImportTable {
    type Facts = TableRead;

    fn plan(&self, context: CaseContext<'_>) -> Result<Preview, CaseError> {
        Ok(Preview { plan: context.plan(&self.review)?, doubts: self.table.doubts() })
    }

    fn conclude(&self, workspace: &Workspace, saved: &[EnvelopeId]) -> Outcome<TableRead> {
        self.table.remember();
        let facts = TableRead {
            review: defaults::opened_review(workspace, saved),
            ..self.table.as_ref().into()
        };
        let mut details = vec![tr!(
            "tables-done-as",
            day = labels::format_day(self.review.day),
            summary = self.table.summary()
        )];
        details.extend(self.table.unused_columns());
        Outcome { details, ..Outcome::new(facts, tr!("tables-done", title = &self.review.title)) }
    }
}
