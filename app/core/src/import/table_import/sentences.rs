//! The sentences about the effect of a table, and about all that it leaves out.

use std::collections::BTreeSet;

use muster_formats::{
    ImportProblem,
    answers::{ColumnMeaning, RowPlace, SkipReason, TableKind},
};
use muster_system::local_time;

use super::{TableImport, TableUse};
use crate::{
    brief::preview_headline,
    import::mapping::{column_name, one_line},
    text::{advice::Advice, explain, i18n::tr, labels},
};

impl TableImport {
    /// Names a column by its letter and heading.
    pub fn column_name(&self, column: usize) -> String {
        column_name(column, self.reading.table.heading(column))
    }

    pub(super) fn subtitle(&self) -> String {
        let file = &self.file_name;
        let table = &self.reading.table;
        if self.kind() != TableKind::Ratings {
            return format!("{file} · {}", tr!("mapping-rows", n = table.rows().len()));
        }
        let mut ids: BTreeSet<_> = self.reading.cells.keys().map(|(_, id)| id).collect();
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
        let actions = self.plan_changes.clone().unwrap_or_default();
        match (self.purpose, &self.wording) {
            (TableUse::Actions, _) => tr!(
                "plan-import-summary",
                new = actions.new,
                changed = actions.changed,
                same = actions.same
            ),
            (TableUse::Questions, Some(Ok(it))) => tr!("frameworks-worded", n = it.matched),
            (TableUse::Questions, _) => tr!(
                "questions-count",
                n = self.own_questions().map_or(0, |it| it.imported.counts.assessable)
            ),
            _ if actions.entries.is_empty() => self.count_ratings(),
            _ => tr!(
                "tables-with-actions",
                ratings = self.count_ratings(),
                n = actions.new + actions.changed
            ),
        }
    }

    fn count_ratings(&self) -> String {
        let content = &self.reading.content;
        let n = self.count_changes();
        let is_running = self.running_review().is_some();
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
        let answers = tr!("bundles-n-answers", n = n);
        let mut targets = content.targets.len();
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

    /// States the result that the table's ratings give.
    pub(crate) fn headline(&self) -> Option<String> {
        if !self.takes_ratings() || self.obstacle().is_some() {
            return None;
        }
        let mut content = self.reading.content.clone();
        content.out_of_scope.extend(self.left_out_questions());
        // A running review keeps whole levels only.
        content.numbers.take_if(|_| self.purpose == TableUse::Answers);
        let headline = preview_headline(
            &self.framework,
            &content.scoring_inputs(&self.framework, local_time::today()),
        );
        if self.purpose == TableUse::Answers {
            headline.map(|it| tr!("tables-alone", headline = it))
        } else {
            Some(headline.unwrap_or_else(|| tr!("tables-no-result").to_owned()))
        }
    }

    pub(crate) fn effect_detail(&self) -> String {
        if !self.takes_ratings() || self.are_numbers_open() {
            return String::new();
        }
        let open = self.reading.open_cells().count();
        let same = self.changes.iter().map(|it| it.same).sum::<usize>();
        let sentences = [
            (open > 0).then(|| tr!("tables-open-cells", n = open)),
            (same > 0).then(|| tr!("tables-same", n = same)),
            (self.mapping.layout.rates_groups && self.reading.people.len() > 1)
                .then(|| tr!("tables-median").to_owned()),
            self.is_form().then(|| tr!("tables-form-vouches").to_owned()),
        ];
        sentences.into_iter().flatten().collect::<Vec<_>>().join(" ")
    }

    pub(super) fn describe_changes(&self) -> Vec<String> {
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
        // Beside ratings, the table itself shows the new actions.
        let plan = self
            .plan_changes
            .iter()
            .filter(|it| self.purpose == TableUse::Actions || it.changed + it.older.len() > 0);
        lines.chain(plan.flat_map(|it| it.older.iter().chain(&it.lines).cloned())).collect()
    }

    /// Returns the sentences that name the tabs, rows and comments which aren't imported.
    pub(crate) fn omissions(&self) -> Vec<String> {
        let read = &self.mapping.layout.tabs;
        let mut lines = Vec::new();
        if let Some(Ok(wording)) = &self.wording {
            lines.extend(explain::wording_gaps(wording));
        }
        let notes = self.own_questions().into_iter().flat_map(|it| &it.imported.skipped);
        lines.extend(notes.map(|it| labels::capitalize(&it.to_string())));
        lines.extend(
            self.file.is_encoding_guessed().then(|| tr!("plan-import-encoding").to_owned()),
        );
        let tabs = self.file.visible_tabs().filter(|tab| read.iter().all(|it| it.tab != *tab));
        let tabs: Vec<&str> = tabs.map(|it| self.file.tab_name(it)).collect();
        lines
            .extend((!tabs.is_empty()).then(|| tr!("mapping-unused-tabs", tabs = tabs.join(", "))));
        let is_named = |reason: &&SkipReason| {
            matches!(reason, SkipReason::Text | SkipReason::Total | SkipReason::UnknownId)
                || self.purpose != TableUse::Questions && !self.are_numbers_open()
        };
        let is_kept = |reason: &SkipReason| {
            *reason == SkipReason::Unanswered && self.keeps_rest && self.is_form()
        };
        let reasons = self.reading.skipped.keys().filter(is_named).filter(|it| !is_kept(it));
        lines.extend(reasons.map(|it| self.describe_skipped(*it)));
        for range in read {
            for (cell, text) in self.file.comments(range.tab) {
                let cell = if read.len() > 1 {
                    format!("{} {cell}", self.file.tab_name(range.tab))
                } else {
                    cell
                };
                lines.push(tr!("mapping-comment", cell = cell, text = one_line(text, 400)));
            }
            for (line, text) in self.file.struck_out(range.tab) {
                let tab = if read.len() > 1 { self.file.tab_name(range.tab) } else { "" };
                let row = format!("{tab} {line}");
                lines.push(tr!("mapping-struck-out", row = row.trim(), text = one_line(text, 400)));
            }
        }
        lines.extend(self.reading.is_export.then(|| tr!("tables-only-answers").to_owned()));
        lines
    }

    /// Names the rows in which something is left out for one reason.
    pub(super) fn describe_skipped(&self, reason: SkipReason) -> String {
        let rows = self.reading.skipped.get(&reason).map_or_default(Vec::as_slice);
        tr!(
            "tables-left-out",
            reason = reason_name(reason),
            n = rows.len(),
            rows = list_rows(rows, reason)
        )
    }
}

/// Describes a problem with its place and its remedy.
pub(super) fn describe_problem(problem: &ImportProblem) -> Advice {
    let place = match problem.line {
        Some(line) => tr!("frameworks-line", path = &problem.path, line = line.to_string()),
        None => problem.path.clone(),
    };
    Advice::new(
        format!("{place}: {}", explain::import_problem(&problem.what)),
        explain::import_remedy(&problem.hint),
    )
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
        SkipReason::BeforeReview => tr!("tables-before-review"),
        SkipReason::NotAsked => tr!("tables-not-asked"),
        SkipReason::UnknownPerson => tr!("tables-unknown-person"),
        SkipReason::Unfinished => tr!("tables-unfinished"),
        SkipReason::NotRecordable => tr!("tables-uses-muster"),
        SkipReason::Total => tr!("tables-total"),
        SkipReason::Untitled => tr!("plan-import-untitled"),
        SkipReason::Text => tr!("tables-text"),
    }
}

/// Lists rows as ranges: `3–5, 9 (A.4.1)`.
fn list_rows(rows: &[RowPlace], reason: SkipReason) -> String {
    // A colleague who typed another name would otherwise vanish in a range.
    let names_each = reason == SkipReason::UnknownPerson;
    let runs = rows
        .chunk_by(|one, next| !names_each && one.sheet == next.sheet && one.line + 1 == next.line);
    let describe = |run: &[RowPlace]| {
        let first = run.first()?;
        let last = run.last()?;
        let lines = match run {
            [one] if one.id.is_empty() => one.line.to_string(),
            [one] => format!("{} ({})", one.line, one.id),
            _ => format!("{}–{}", first.line, last.line),
        };
        Some(format!("{} {lines}", first.sheet).trim_start().to_owned())
    };
    runs.filter_map(describe).collect::<Vec<_>>().join(", ")
}
