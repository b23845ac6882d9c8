//! The actions of a table: beside its ratings, in the plan of another tool, or in Muster's own
//! export.
//!
//! A missing column changes nothing. Words that don't fit their field are kept for the description,
//! except in a row with the id of an action, where they are typos.

use std::collections::{BTreeMap, BTreeSet};

use muster_base::{
    ids::{ActionId, NodeId},
    time::Date,
};
use muster_model::content::action::{
    ActionAssignee, ActionEntry, ActionField, ActionOrigin, ActionState, MAX_TITLE,
};
use serde::Serialize;

use super::{
    AnswerTable, ColumnMeaning, MAX_ITEMS, SkipReason, TableFile, TableKind, TableLayout,
    TableReader, TableReading,
    entries::is_total,
    has_word,
    ids::IdMatch,
    is_one_of,
    language::{action_column, english_word},
    levels, most,
    rows::EntryReader,
    single_line, words,
};
use crate::table::{
    TableRow,
    cell::unguard_cell,
    cell_values::{self, Notation},
    vocabulary::WORDS,
};

/// The status that Muster's export gives the suggested fix of a finding without an action.
pub const SUGGESTED: &str = "suggested";

/// The part of an action that a column holds.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum ActionColumn {
    /// Muster's own id.
    Id,
    Title,
    Description,
    Owner,
    Due,
    Cost,
    Status,
    /// In Jira, it tells work that won't be done from work that is.
    Resolution,
    /// Day on which it was done or dropped.
    Closed,
    /// The kind of its origin.
    Origin,
    /// The question or finding that is its origin.
    OriginOf,
}

/// The action in a row.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct ActionRow {
    pub line: u32,
    /// Position in [`AnswerTable::rows`].
    pub position: usize,
    /// `None` unless Muster exported the row.
    pub id: Option<ActionId>,
    /// Its values except the status, each field once. The owner is only a name.
    pub entries: Vec<ActionEntry>,
    /// All questions or groups that it names. `entries` has the first.
    pub subjects: Vec<NodeId>,
    /// One of [`all_statuses`], if the row names one.
    pub status: Option<ActionState>,
    /// Day on which it was done or dropped.
    pub closed: Option<Date>,
    /// Words that are no value of their field, such as “end of May” for a date.
    pub unread: Vec<(ActionField, String)>,
}

/// A distinct status in a table.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StatusWord {
    pub text: String,
    /// The user's choice, or else the proposal; `None` keeps the words as text.
    pub status: Option<ActionState>,
    /// Whether it is the user's choice, or Muster's own word.
    pub is_certain: bool,
}

/// Returns the statuses that a word can mean.
pub fn all_statuses() -> [ActionState; 4] {
    [
        ActionState::Open,
        ActionState::InProgress,
        ActionState::Done(None),
        ActionState::Dropped(None),
    ]
}

/// Proposes a status. A share, such as “50% done”, gets none.
fn propose_status(text: &str) -> StatusWord {
    let plain: String =
        words(&english_word(text.trim_matches(|it: char| !it.is_alphabetic()))).collect();
    let found = [WORDS.open, WORDS.in_progress, WORDS.done, WORDS.dropped]
        .into_iter()
        .zip(all_statuses())
        .find(|&(names, _)| is_one_of(&plain, names) && !text.contains('%'));
    StatusWord {
        text: text.to_owned(),
        status: found.map(|(_, status)| status),
        is_certain: found.is_some_and(|(names, _)| names.starts_with(&plain)),
    }
}

/// Returns the part of an action that a whole heading names, and whether it says that it is about
/// an action, as “Remediation owner” does.
fn read_heading(heading: &str) -> Option<(ActionColumn, bool)> {
    let is_of_action =
        |word: &String| [WORDS.action, WORDS.before_action].iter().any(|it| is_one_of(word, it));
    let all: Vec<String> = words(heading.split(['(', '[']).next()?.split(" in ").next()?).collect();
    let (about, field) = all.split_at(all.iter().take_while(|it| is_of_action(it)).count());
    let is_named = about.iter().any(|it| is_one_of(it, WORDS.action));
    if is_named && (field.is_empty() || is_one_of(&field.concat(), WORDS.after_action)) {
        return Some((ActionColumn::Title, true));
    }
    let lists = [
        (ActionColumn::Id, "id"),
        (ActionColumn::Origin, "origin"),
        (ActionColumn::OriginOf, "originof"),
        (ActionColumn::Resolution, WORDS.resolution),
        (ActionColumn::Closed, WORDS.closed_on),
        (ActionColumn::Due, WORDS.due),
        (ActionColumn::Owner, WORDS.owner),
        (ActionColumn::Status, WORDS.status_heading),
        (ActionColumn::Cost, WORDS.cost),
        (ActionColumn::Title, WORDS.action_title),
        (ActionColumn::Description, WORDS.action_description),
        (ActionColumn::Description, WORDS.action_notes),
    ];
    let name = if is_named { field.concat() } else { all.concat() };
    lists.into_iter().find(|(_, list)| is_one_of(&name, list)).map(|(part, _)| (part, is_named))
}

impl AnswerTable {
    /// Proposes the columns of actions; none unless one has their titles or ids.
    pub(super) fn action_columns(&self, kind: TableKind) -> Vec<(usize, ActionColumn)> {
        let is_plan = kind == TableKind::Actions;
        let read = |(column, heading): (usize, &String)| {
            let (part, is_named) = read_heading(action_column(heading))?;
            // Beside ratings, a title or a status may be that of the question.
            let is_clear = match part {
                ActionColumn::Id => {
                    is_plan && self.cells(column).any(|it| it.parse::<ActionId>().is_ok())
                }
                ActionColumn::Owner | ActionColumn::Due | ActionColumn::Cost => true,
                ActionColumn::Status | ActionColumn::Closed if !is_plan && !is_named => {
                    let mut before = self.headings.iter().take(column);
                    before.any(|it| read_heading(it) == Some((ActionColumn::Title, true)))
                }
                ActionColumn::Title
                | ActionColumn::Description
                | ActionColumn::Status
                | ActionColumn::Resolution
                | ActionColumn::Closed
                | ActionColumn::Origin
                | ActionColumn::OriginOf => is_plan || is_named,
            };
            // “Remediation owner” comes before “Owner”, and a name is only the title if nothing
            // else is.
            let is_vague = [WORDS.vague_action_title, WORDS.action_notes]
                .iter()
                .any(|it| is_one_of(heading, it));
            is_clear.then_some((part, !is_named, is_vague, column))
        };
        let mut found: Vec<_> = self.headings.iter().enumerate().filter_map(read).collect();
        found.sort();
        found.dedup_by_key(|(part, ..)| *part);
        let has_title =
            found.iter().any(|(it, ..)| matches!(it, ActionColumn::Title | ActionColumn::Id));
        found.into_iter().filter(|_| has_title).map(|(part, .., column)| (column, part)).collect()
    }

    /// Returns whether the table lists actions, and rates nothing.
    pub fn is_plan(&self) -> bool {
        let columns = self.action_columns(TableKind::Actions);
        let find =
            |part| columns.iter().find(|&&(_, found)| found == part).map(|&(column, _)| column);
        let is_titled = find(ActionColumn::Title).is_some_and(|title| {
            let has_dates = find(ActionColumn::Due).is_some();
            let subject = self
                .headings
                .iter()
                .position(|it| it != "node" && has_word(it, WORDS.action_subject));
            let is_work = match subject {
                // A list of requirements begins with them. A plan names those that its dated work
                // covers.
                Some(subject) => has_dates && title < subject,
                // Any list has names.
                None if is_one_of(self.heading(title), WORDS.vague_action_title) => has_dates,
                None => has_dates || find(ActionColumn::Status).is_some(),
            };
            has_word(self.heading(title), WORDS.action) || is_work
        });
        find(ActionColumn::Id).is_some()
            || is_titled
                && self.rating_columns().all(|it| it == self.id_column || self.is_progress(it))
    }

    /// Returns whether a column has the words for the progress of work, and none of a rating.
    fn is_progress(&self, column: usize) -> bool {
        most(self.cells(column), |it| propose_status(it).status.is_some())
            && !self.cells(column).any(|it| has_word(it, WORDS.not_progress))
    }
}

impl TableFile {
    /// Returns the tabs that are likeliest to list actions.
    pub fn find_plans(&self) -> Vec<TableLayout> {
        let rank = |table: &AnswerTable| {
            let columns = table.action_columns(TableKind::Actions);
            Some((columns.first()?.1 == ActionColumn::Id, table.is_plan(), columns.len()))
        };
        self.best_tabs(0..self.tab_count(), TableKind::Actions, rank)
            .into_iter()
            .map(|(layout, _)| layout)
            .collect()
    }
}

impl TableReader<'_> {
    /// Proposes the columns of a table that has only actions.
    pub(super) fn propose_plan(&self, table: &AnswerTable) -> BTreeMap<usize, ColumnMeaning> {
        let parts = table.action_columns(TableKind::Actions).into_iter();
        let mut columns: BTreeMap<_, _> =
            parts.map(|(column, it)| (column, ColumnMeaning::Action(it))).collect();
        let names_questions = |column: &usize| {
            let heading = action_column(table.heading(*column));
            // `M1` or `5.1` may be the number of the action.
            let is_clear = |cell: &str| has_word(heading, WORDS.action_subject) || cell.len() > 4;
            heading == "node"
                || most(table.cells(*column), |it| is_clear(it) && self.has_only_ids(it))
        };
        let subjects = (0..table.headings.len())
            .filter(|it| !columns.contains_key(it))
            .filter(names_questions);
        let finest = subjects.rev().max_by_key(|column| {
            let named: BTreeSet<_> =
                table.cells(*column).flat_map(|it| self.find_subjects(it)).collect();
            let nodes = named.iter().filter_map(|it| self.framework.node(it));
            (nodes.filter(|it| it.is_question()).count(), named.len())
        });
        columns.extend(finest.map(|it| (it, ColumnMeaning::Question)));
        columns
    }

    /// Returns whether `cell` names questions or a group, and says nothing else.
    fn has_only_ids(&self, cell: &str) -> bool {
        let names = self.questions.find_list(cell).unwrap_or_else(|| vec![cell.to_owned()]);
        let is_id =
            |it: &String| self.questions.find_exact(it).or(self.groups.find_exact(it)).is_some();
        names.iter().all(is_id) && !self.find_subjects(cell).is_empty()
    }

    /// Returns the questions or the group that a cell names. An id of an earlier edition names
    /// none.
    fn find_subjects(&self, cell: &str) -> Vec<NodeId> {
        let names = self.questions.find_list(cell).unwrap_or_else(|| vec![cell.to_owned()]);
        let found =
            names.iter().filter_map(|it| self.questions.find(it).or_else(|| self.groups.find(it)));
        found.filter(|(_, way)| *way != IdMatch::Earlier).map(|(node, _)| node.id.clone()).collect()
    }
}

/// Adds `action` to `all`, or its subjects to an equal one: a recommendation that several rows
/// repeat is one action. `known` has the index of each.
fn add_once(all: &mut Vec<ActionRow>, known: &mut BTreeMap<String, usize>, action: ActionRow) {
    let fields = action.entries.iter().filter(|it| it.field() != ActionField::Node);
    let key = format!("{:?}", (action.id, Vec::from_iter(fields), action.status, &action.unread));
    let first = *known.entry(key).or_insert(all.len());
    match all.get_mut(first) {
        Some(first) => first.subjects.extend(action.subjects),
        None => all.push(action),
    }
}

impl EntryReader<'_> {
    /// Adds the actions of the table to `reading`, after its answers.
    pub(super) fn read_actions(&self, reading: &mut TableReading) {
        if [ActionColumn::Title, ActionColumn::Id]
            .into_iter()
            .all(|it| self.mapping.column_of(&ColumnMeaning::Action(it)).is_none())
        {
            return;
        }
        if self.table.rows.len() > MAX_ITEMS {
            return reading.problems.push(self.reader.file.length_problem());
        }
        let is_plan = self.mapping.layout.kind == TableKind::Actions;
        if is_plan {
            reading.problems = self
                .reader
                .file
                .cell_problems(self.mapping, |it| matches!(it, ColumnMeaning::Action(_)));
        }
        let rated: BTreeMap<usize, &NodeId> =
            self.entries.iter().filter_map(|it| Some((it.cell.0, &it.node()?.id))).collect();
        let mut lines = BTreeSet::new();
        let mut ids = BTreeSet::new();
        let mut statuses = BTreeMap::new();
        let mut known = BTreeMap::new();
        let notations = [ActionColumn::Due, ActionColumn::Cost, ActionColumn::Closed]
            .map(|it| self.notation(it));
        for (position, (tab, row)) in self.table.rows.iter().enumerate() {
            // A row that names several questions is repeated for each.
            if !is_plan && !rated.contains_key(&position) || !lines.insert((tab, row.line)) {
                continue;
            }
            let Some(mut action) = self.read_action(row, &notations) else {
                if is_plan {
                    reading.skip(SkipReason::Untitled, &self.place(*tab, row, ""));
                }
                continue;
            };
            if self.part(row, ActionColumn::Status) == Some(SUGGESTED) {
                // It becomes an action once someone has given it an owner, a date or a cost.
                let is_filled = |part| self.part(row, part).is_some_and(|it| !it.is_empty());
                let parts = [ActionColumn::Owner, ActionColumn::Due, ActionColumn::Cost];
                if !parts.into_iter().any(is_filled) {
                    continue;
                }
            } else if let Some(word) = self.read_status(row) {
                action.status = word.status;
                action.unread.extend(
                    word.status.is_none().then(|| (ActionField::Status, word.text.clone())),
                );
                statuses.insert(word.text.clone(), word);
            }
            if let Some(what) = self.find_typo(row, &action, &mut ids) {
                reading.problems.push(self.reader.file.problem(
                    row.line,
                    what,
                    "correct it in the file",
                ));
            }
            match rated.get(&position) {
                Some(&node) => {
                    action.subjects.push(node.clone());
                    action.entries.push(ActionEntry::Node(Some(node.clone())));
                }
                None => self.read_subject(row, &mut action, reading),
            }
            add_once(&mut reading.actions, &mut known, ActionRow { position, ..action });
        }
        reading.statuses = statuses.into_values().collect();
    }

    /// Returns a cell; `None` if the table has no such column.
    fn part<'r>(&self, row: &'r TableRow, part: ActionColumn) -> Option<&'r str> {
        Some(unguard_cell(row.cell(self.mapping.column_of(&ColumnMeaning::Action(part))?)).trim())
    }

    fn notation(&self, part: ActionColumn) -> Notation {
        let column = self.mapping.column_of(&ColumnMeaning::Action(part));
        Notation::new(self.table.rows.iter().filter_map(|(_, row)| self.part(row, part)))
            .with_heading(column.map_or("", |it| self.table.heading(it)))
    }

    fn find_typo(
        &self,
        row: &TableRow,
        action: &ActionRow,
        ids: &mut BTreeSet<ActionId>,
    ) -> Option<String> {
        let id = self.part(row, ActionColumn::Id).filter(|it| !it.is_empty())?;
        let (text, problem) = match action.id {
            None => (id, "isn't the id of an action"),
            Some(it) if !ids.insert(it) => (id, "is there twice"),
            Some(_) => (action.unread.first()?.1.as_str(), "doesn't fit its column"),
        };
        Some(format!("“{}” {problem}", cell_values::shorten_cell(text)))
    }

    /// Reads all fields but status and question. Returns `None` for a row with neither id nor
    /// title.
    fn read_action(
        &self,
        row: &TableRow,
        [due, cost, closed]: &[Notation; 3],
    ) -> Option<ActionRow> {
        let cell = |part| self.part(row, part);
        let mut action = ActionRow {
            line: row.line,
            id: cell(ActionColumn::Id).and_then(|it| it.parse().ok()),
            ..ActionRow::default()
        };
        let is_title = |it: &&str| {
            // A cell with only a dash says that nothing is to be done.
            action.id.is_some()
                || words(it).next().is_some()
                    && !is_one_of(it, WORDS.no_action)
                    && !is_total(row)
                    && levels::yes_or_no(it).is_none()
                    && !self.table.labels.iter().any(|heading| heading == it)
        };
        if let Some(text) = cell(ActionColumn::Title).filter(is_title) {
            let mut title = single_line(&text.replace(char::is_control, " "));
            if title.chars().count() > MAX_TITLE {
                title = title.chars().take(MAX_TITLE - 1).chain(['…']).collect();
                action.unread.push((ActionField::Title, text.to_owned()));
            }
            action.entries.push(ActionEntry::Title(title));
        } else if action.id.is_none() {
            return None;
        }
        action.entries.extend(
            cell(ActionColumn::Description).map(|it| ActionEntry::Description(it.to_owned())),
        );
        action.read(cell(ActionColumn::Owner), ActionEntry::Owner, |it| {
            Some(ActionAssignee::Named(single_line(it)))
        });
        action.read(cell(ActionColumn::Due), ActionEntry::Due, |it| due.day(it));
        action.read(cell(ActionColumn::Cost), ActionEntry::Cost, |it| cost.cost(it));
        if let Some(subject) = cell(ActionColumn::OriginOf) {
            action.read(
                cell(ActionColumn::Origin),
                ActionEntry::Origin,
                |kind| match english_word(kind).as_str() {
                    "gap" => subject.parse().ok().map(ActionOrigin::Gap),
                    "disagreement" => subject.parse().ok().map(ActionOrigin::Disagreement),
                    "finding" => Some(ActionOrigin::Finding(subject.to_owned())),
                    _ => None,
                },
            );
        }
        if let Some(text) = cell(ActionColumn::Closed).filter(|it| !it.is_empty()) {
            action.closed = closed.day(text);
            action
                .unread
                .extend(action.closed.is_none().then(|| (ActionField::Status, text.to_owned())));
        }
        Some(action)
    }

    fn read_status(&self, row: &TableRow) -> Option<StatusWord> {
        let read = |part| {
            let word = propose_status(self.part(row, part).filter(|it| !it.is_empty())?);
            Some(match self.mapping.statuses.get(&word.text) {
                Some(&status) => StatusWord { status, is_certain: true, ..word },
                None => word,
            })
        };
        let word = read(ActionColumn::Status)?;
        if matches!(word.status, Some(ActionState::Done(_))) {
            read(ActionColumn::Resolution).or(Some(word))
        } else {
            Some(word)
        }
    }

    fn read_subject(&self, row: &TableRow, action: &mut ActionRow, reading: &mut TableReading) {
        let cell = self.mapping.column_of(&ColumnMeaning::Question).map(|it| row.cell(it).trim());
        action.subjects = self.reader.find_subjects(cell.unwrap_or_default());
        let first = action.subjects.first().cloned();
        action.read(cell, ActionEntry::Node, |text| {
            first.or_else(|| {
                let chosen = self.mapping.questions.get(text).cloned().flatten();
                reading.inexact.insert(text.to_owned(), chosen.clone());
                chosen
            })
        });
    }
}

impl ActionRow {
    /// Adds the value of a field. An empty cell removes it.
    fn read<T>(
        &mut self,
        cell: Option<&str>,
        entry: fn(Option<T>) -> ActionEntry,
        parse: impl FnOnce(&str) -> Option<T>,
    ) {
        match cell {
            None => {}
            Some("") => self.entries.push(entry(None)),
            Some(text) => match parse(text) {
                None => self.unread.push((entry(None).field(), text.to_owned())),
                value => self.entries.push(entry(value)),
            },
        }
    }
}
