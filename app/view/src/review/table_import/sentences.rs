//! The sentences about the effect of a table of answers, and about all that it leaves out.

use std::collections::BTreeSet;

use muster_formats::answer_table::{ColumnMeaning, RowPlace, SkipReason};

use super::TableImport;
use crate::{
    mapping::{column_name, one_line},
    text::{i18n::tr, labels},
};

impl TableImport {
    /// Names a column by its letter and heading.
    pub fn column_name(&self, column: usize) -> String {
        column_name(column, self.reading.table.heading(column))
    }

    pub(super) fn subtitle(&self) -> String {
        let (file, table) = (&self.file_name, &self.reading.table);
        let mut ids: BTreeSet<_> = self.reading.cells.keys().map(|it| &it.1).collect();
        // A form has a column for a question in each part that asks it.
        for meaning in self.mapping.columns.values() {
            if let ColumnMeaning::AnswerTo(id) = meaning {
                ids.insert(id);
            }
        }
        let n = if self.has_people_in_rows() { ids.len() } else { ids.len().max(table.questions) };
        if self.mapping.layout.rates_groups {
            tr!("tables-found-groups", file = file, rows = table.rows().len(), n = n)
        } else {
            tr!("tables-found", file = file, rows = table.rows().len(), n = n)
        }
    }

    /// Says how much the import writes: “27 answers from 3 people”.
    pub(crate) fn summary(&self) -> String {
        let (content, n, is_running) =
            (&self.reading.content, self.count_changes(), self.running_review().is_some());
        let mut names: Vec<&str> =
            content.answers.keys().map(|it| it.as_deref().unwrap_or_default()).collect();
        if is_running {
            names = self
                .changes
                .iter()
                .filter(|it| !it.answers.is_empty())
                .map(|it| it.contact.name.as_str())
                .collect();
        }
        let (answers, mut targets) = (tr!("tables-answers", n = n), content.targets.len());
        let what = match (&content.numbers, names.as_slice()) {
            (Some(numbers), _) if self.mapping.layout.rates_groups => {
                targets = numbers.targets.len();
                tr!("tables-scores", n = numbers.scores.len())
            }
            (_, []) => answers,
            _ if names.contains(&"") => answers,
            (_, [name]) => tr!("tables-from-one", answers = answers, name = *name),
            _ => tr!("tables-from-several", answers = answers, n = names.len()),
        };
        if targets == 0 || is_running {
            what
        } else {
            tr!("tables-with-targets", answers = what, n = targets)
        }
    }

    pub(super) fn effect(&self) -> String {
        let mut parts = vec![self.summary()];
        let (gaps, unused) = (self.reading.lost_gaps, self.unused_columns().len());
        parts.extend(
            (gaps > 0 && self.running_review().is_none()).then(|| tr!("tables-gaps", n = gaps)),
        );
        parts.extend((unused > 0).then(|| tr!("mapping-columns-left-out", n = unused)));
        parts.join("; ")
    }

    pub(crate) fn effect_detail(&self) -> String {
        let (open, same) = (
            self.reading.open_cells().count(),
            self.changes.iter().map(|it| it.same).sum::<usize>(),
        );
        let sentences = [
            (open > 0).then(|| tr!("tables-open-cells", n = open)),
            (same > 0).then(|| tr!("tables-same", n = same)),
            (self.mapping.layout.rates_groups && self.reading.people.len() > 1)
                .then(|| tr!("tables-median").to_owned()),
            self.keeps_numbers_between_levels().then(|| tr!("tables-exact-numbers").to_owned()),
            self.is_form().then(|| tr!("tables-form-vouches").to_owned()),
        ];
        sentences.into_iter().flatten().collect::<Vec<_>>().join(" ")
    }

    /// Returns whether a number counts for more than the level that is shown for it.
    fn keeps_numbers_between_levels(&self) -> bool {
        let content = &self.reading.content;
        let Some(numbers) = &content.numbers else { return false };
        self.running_review().is_none()
            && content.answers.len() <= 1
            && numbers.scores.iter().any(|(id, number)| {
                self.scale(id).is_some_and(|scale| {
                    numbers.level_reached(scale, number).map(|it| &it.id)
                        != numbers.level_needed(scale, number).map(|it| &it.id)
                })
            })
    }

    pub(super) fn describe_replacements(&self) -> Vec<String> {
        let changes = self
            .changes
            .iter()
            .flat_map(|person| person.answers.iter().map(move |it| (&person.contact.name, it)));
        let lines = changes.filter_map(|(name, change)| {
            let question = self.framework.node(&change.question)?;
            let [before, after] = [change.before.as_ref()?, &change.after].map(|answer| {
                let value =
                    labels::describe_answer_briefly(&self.framework, question, Some(answer));
                if answer.note.is_empty() {
                    value
                } else {
                    format!("{value} ({})", one_line(&answer.note, 60))
                }
            });
            Some(format!("{name}, {}: {before} → {after}", self.question_name(&change.question)))
        });
        lines.collect()
    }

    /// Returns the columns whose content isn't imported. A running review takes no targets from a table.
    pub(crate) fn unused_columns(&self) -> Vec<usize> {
        let mut columns = self.reading.unused_columns.clone();
        if self.running_review().is_some() {
            columns.extend(self.mapping.columns_of(&ColumnMeaning::Target));
            columns.sort_unstable();
        }
        columns
    }

    /// Returns the sentences that name the columns, tabs, rows and comments which aren't imported.
    pub(crate) fn omissions(&self) -> Vec<String> {
        let (read, mut lines) = (&self.mapping.layout.tabs, Vec::new());
        let columns: Vec<String> =
            self.unused_columns().into_iter().map(|it| self.column_name(it)).collect();
        lines.extend(
            (!columns.is_empty())
                .then(|| tr!("mapping-unused-columns", columns = columns.join(", "))),
        );
        let tabs = (0..self.file.tab_count()).filter(|tab| read.iter().all(|it| it.tab != *tab));
        let tabs: Vec<&str> = tabs.map(|it| self.file.tab_name(it)).collect();
        lines
            .extend((!tabs.is_empty()).then(|| tr!("mapping-unused-tabs", tabs = tabs.join(", "))));
        lines.extend(self.reading.skipped.keys().map(|it| self.describe_skipped(*it)));
        for range in read {
            for (cell, text) in self.file.comments(range.tab) {
                let cell = if read.len() > 1 {
                    format!("{} {cell}", self.file.tab_name(range.tab))
                } else {
                    cell
                };
                lines.push(tr!("mapping-comment", cell = cell, text = one_line(text, 400)));
            }
        }
        lines.extend(self.reading.is_export.then(|| tr!("tables-only-answers").to_owned()));
        lines
    }

    /// Names the rows in which something is left out for one reason.
    pub(super) fn describe_skipped(&self, reason: SkipReason) -> String {
        let rows = self.reading.skipped.get(&reason).map(Vec::as_slice).unwrap_or_default();
        tr!("tables-left-out", reason = reason_name(reason), n = rows.len(), rows = list_rows(rows))
    }
}

fn reason_name(reason: SkipReason) -> &'static str {
    match reason {
        SkipReason::UnknownId => tr!("tables-unknown-id"),
        SkipReason::EarlierId => tr!("tables-earlier-id"),
        SkipReason::OtherTitle => tr!("tables-other-title"),
        SkipReason::OutOfScope => tr!("tables-out-of-scope"),
        SkipReason::UnmappedValue => tr!("tables-unmapped"),
        SkipReason::Unticked => tr!("tables-unticked"),
        SkipReason::Refused => tr!("tables-refused"),
        SkipReason::Repeated => tr!("tables-repeated"),
        SkipReason::Unanswered => tr!("tables-unanswered"),
        SkipReason::Resubmitted => tr!("tables-resubmitted"),
        SkipReason::Unfinished => tr!("tables-unfinished"),
        SkipReason::NotRecordable => tr!("tables-uses-muster"),
        SkipReason::Total => tr!("tables-total"),
        SkipReason::Text => tr!("tables-text"),
    }
}

/// Lists rows as ranges: `3–5, 9 (A.4.1)`.
fn list_rows(rows: &[RowPlace]) -> String {
    let runs = rows.chunk_by(|one, next| one.sheet == next.sheet && one.line + 1 == next.line);
    let describe = |run: &[RowPlace]| {
        let (first, last) = (run.first()?, run.last()?);
        let lines = match run {
            [one] if one.id.is_empty() => one.line.to_string(),
            [one] => format!("{} ({})", one.line, one.id),
            _ => format!("{}–{}", first.line, last.line),
        };
        Some(format!("{} {lines}", first.sheet).trim_start().to_owned())
    };
    runs.filter_map(describe).collect::<Vec<_>>().join(", ")
}
