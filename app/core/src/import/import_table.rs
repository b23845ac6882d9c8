//! Importing a table of another tool: as an earlier review, or as answers and actions of the
//! current one.

use std::{collections::BTreeMap, sync::Arc};

use muster_base::ids::{EnvelopeId, ReviewId};
use muster_formats::answers::{ColumnMeaning, MappedValue, RowPlace, SkipReason, SourceScale};
use muster_model::{review::ImportReview, snapshot::Workspace};
use serde::Serialize;

use crate::{
    import::table_import::TableImport,
    text::{advice::Advice, i18n::tr, labels},
    use_case::{CaseContext, CaseError, EditCase, FollowUp, Outcome, Preview, Saved},
};

/// Imports a table as an earlier review.
#[derive(Debug)]
pub struct ImportTable {
    pub table: Arc<TableImport>,
    /// The result of [`TableImport::to_review`].
    pub review: ImportReview,
}

/// Records the answers of a table in [its running review](TableImport::running_review), and adds
/// its new people as guests and its actions to the plan. All of it is written, or nothing.
#[derive(Debug)]
pub struct RecordTable {
    pub table: Arc<TableImport>,
}

/// The way in which a table is read.
#[derive(Debug, Serialize)]
pub struct TableRead {
    /// The new review, if one was imported.
    pub review: Option<ReviewId>,
    sheets: Vec<String>,
    /// The meaning of each column, from A on; `null` if it isn't used.
    columns: Vec<Option<ColumnMeaning>>,
    scale: Option<SourceScale>,
    /// Names under which answers are recorded.
    people: Vec<String>,
    /// Number of answers that are new or differ from the recorded ones.
    changed: usize,
    values: Vec<MappedValue>,
    answers: usize,
    targets: usize,
    left_out: BTreeMap<SkipReason, Vec<RowPlace>>,
    /// Number of actions that are new or change.
    actions: usize,
    /// The result that the table's ratings give.
    headline: Option<String>,
}

impl From<&TableImport> for TableRead {
    fn from(table: &TableImport) -> Self {
        let reading = &table.reading;
        Self {
            review: None,
            sheets: table
                .mapping()
                .layout
                .tabs
                .iter()
                .map(|it| table.file.tab_name(it.tab).to_owned())
                .collect(),
            columns: (0..reading.table.headings.len())
                .map(|it| table.meaning_of(it).cloned())
                .collect(),
            scale: reading.scale,
            people: reading.content.answers.keys().flatten().cloned().collect(),
            changed: table.count_changes(),
            values: reading.values.clone(),
            answers: reading.answers(),
            targets: reading.content.targets.len(),
            left_out: reading.skipped.clone(),
            actions: table.plan_changes.as_ref().map_or(0, |it| it.new + it.changed),
            headline: table.headline(),
        }
    }
}

impl EditCase for ImportTable {
    type Facts = TableRead;

    fn prepare(&self, context: CaseContext<'_>) -> Result<Preview, CaseError> {
        check_mapping(&self.table)?;
        Ok(Preview { changeset: context.prepare(&self.review)?, doubts: self.table.doubts() })
    }

    fn conclude(&self, workspace: &Workspace, saved: &[EnvelopeId]) -> Outcome<TableRead> {
        self.table.remember();
        let facts =
            TableRead { review: Saved::new(workspace, saved).opened, ..self.table.as_ref().into() };
        let details = vec![tr!(
            "tables-done-as",
            day = labels::format_day(self.review.day),
            summary = self.table.summary()
        )];
        Outcome { details, ..Outcome::new(facts, tr!("tables-done", title = &self.review.title)) }
    }
}

impl EditCase for RecordTable {
    type Facts = TableRead;

    fn prepare(&self, context: CaseContext<'_>) -> Result<Preview, CaseError> {
        check_mapping(&self.table)?;
        let (members, guests) = self.table.to_intents(context.today());
        let changeset = context
            .prepare(&members)?
            .then(context.prepare(&guests)?)
            .then(context.prepare(&self.table.to_assignments())?)
            .then(context.prepare(&Vec::from_iter(self.table.to_actions()))?);
        Ok(Preview { changeset, doubts: self.table.doubts() })
    }

    fn conclude(&self, workspace: &Workspace, _saved: &[EnvelopeId]) -> Outcome<TableRead> {
        let table = &self.table;
        let facts = self.table.as_ref().into();
        table.remember();
        if table.count_changes() == 0 && table.to_actions().is_none() {
            return Outcome::new(facts, tr!("advice-nothing-changed"));
        }
        let review = table.running_review().and_then(|it| workspace.reviews.get(&it));
        let is_late =
            review.is_some_and(|it| it.revealed.is_some() && !workspace.counts_at_once(it));
        Outcome {
            details: Vec::from_iter(is_late.then(|| tr!("tables-late").to_owned())),
            follow_up: Some(FollowUp::Undo),
            ..Outcome::new(
                facts,
                if table.running_review().is_some() {
                    tr!("tables-recorded", summary = table.summary())
                } else {
                    tr!("tables-actions-done", summary = table.summary())
                },
            )
        }
    }
}

fn check_mapping(table: &TableImport) -> Result<(), Advice> {
    table.obstacle().map_or(Ok(()), |it| Err(Advice::new(it, "")))
}
