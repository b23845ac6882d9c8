//! The decisions that the user can make about a table of answers.

use std::{collections::BTreeMap, sync::Arc};

use muster_formats::answer_table::{
    CellEdit, CellPosition, ColumnMeaning, LevelChoice, QuestionsIn, SkipReason, SourceScale,
    TabRange, TableDoubt, TableLayout,
};
use muster_model::{answer::AnswerRoute, ids::NodeId, time::Date};

use super::TableImport;
use crate::{
    mapping::{Mapper, MappingView},
    text::i18n::tr,
};

/// One decision about a table of answers.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum TableChoice {
    /// Whether the answers go to the running review.
    ForRunningReview(bool),
    /// The framework at this position among those that were tried.
    Framework(usize),
    /// The tabs that are read.
    Tabs(Vec<usize>),
    TabsArePeople(bool),
    /// The line of the headings; 0 if there are none.
    Headings(u32),
    /// Whether each row is a person, not a question.
    PeopleInRows(bool),
    /// The meaning of a column; `None` if it isn't used.
    Column(usize, Option<ColumnMeaning>),
    /// Each of these columns has the levels of the person in its heading.
    ColumnsArePeople(Vec<usize>),
    Scale(SourceScale),
    /// The level of a value.
    Level(String, LevelChoice),
    /// The name under which the person with a label is recorded; `None` leaves them out.
    Person(String, Option<String>),
    /// Leaves out the people with these labels.
    LeaveOutPeople(Vec<String>),
    /// The question that a cell names; `None` leaves its rows out.
    Question(String, Option<NodeId>),
    /// Takes the rows that are left out for this reason.
    Take(SkipReason),
    KeepFirstSubmission(bool),
    /// Whether recorded answers that differ are replaced.
    Replace(bool),
    /// The way and the day on which the answers were given.
    Given(AnswerRoute, Date),
    Cells(Vec<(CellPosition, CellEdit)>),
    /// Confirms the proposal that a doubt is about.
    Confirm(TableDoubt),
}

impl Mapper for TableImport {
    type Choice = TableChoice;

    fn choose(&mut self, choice: TableChoice) {
        self.apply(choice);
        let reading = self.reader().read(&self.mapping, &self.layouts);
        // A confirmation holds for what the user saw.
        self.settled.retain(|it| reading.has_same_subject(&self.reading, *it));
        self.reading = Arc::new(reading);
        self.compare();
    }

    fn view(&self) -> MappingView<TableChoice> {
        MappingView {
            subtitle: self.subtitle(),
            switch: Some(self.orientation_selector()),
            settings: self.settings(),
            columns: self.column_selectors(),
            rows: self.mapped_rows(),
            words: self.word_groups(),
            doubts: self.mapping_doubts(),
            left_out: self.omissions(),
            changes: self.describe_replacements(),
            effect: self.effect(),
            effect_detail: self.effect_detail(),
            action: match self.running_review() {
                Some(_) => tr!("tables-record", n = self.count_changes()),
                None => tr!("tables-import").to_owned(),
            },
            obstacle: self.obstacle(),
        }
    }
}

impl TableImport {
    fn apply(&mut self, choice: TableChoice) {
        let mapping = &mut self.mapping;
        match choice {
            TableChoice::ForRunningReview(is_on) => self.is_for_running = is_on,
            TableChoice::Framework(position) => self.set_framework(position),
            TableChoice::Tabs(tabs) => self.set_tabs(&tabs),
            TableChoice::TabsArePeople(is_on) => mapping.layout.tabs_are_people = is_on,
            TableChoice::Headings(line) => {
                let tabs =
                    mapping.layout.tabs.iter().map(|it| TabRange::below(it.tab, line)).collect();
                self.set_layout(TableLayout { tabs, ..self.mapping.layout.clone() });
            }
            TableChoice::PeopleInRows(is_on)
                if is_on == (mapping.layout.questions_in == QuestionsIn::Headings) => {}
            TableChoice::PeopleInRows(true) => self.set_questions(QuestionsIn::Headings),
            TableChoice::PeopleInRows(false) => {
                let found = self.reader().layout_of(self.first_tab()).questions_in;
                self.set_questions(if found == QuestionsIn::Headings {
                    QuestionsIn::Unknown
                } else {
                    found
                });
            }
            TableChoice::Column(column, meaning) => self.set_column(column, meaning),
            TableChoice::ColumnsArePeople(columns) => {
                for column in columns {
                    self.set_column(
                        column,
                        Some(ColumnMeaning::Level(Some(self.person_of_column(column)))),
                    );
                }
            }
            TableChoice::Scale(scale) => mapping.scale = Some(scale),
            TableChoice::Level(text, level) => mapping.levels.extend([(text, level)]),
            TableChoice::Person(label, name) => mapping.people.extend([(label, name)]),
            TableChoice::LeaveOutPeople(labels) => {
                mapping.people.extend(labels.into_iter().map(|it| (it, None)));
            }
            TableChoice::Question(text, id) => mapping.questions.extend([(text, id)]),
            TableChoice::Take(reason) => mapping.taken.extend([reason]),
            TableChoice::KeepFirstSubmission(is_on) => {
                mapping.keeps_first_submission = is_on;
                self.settled.insert(TableDoubt::Resubmitted);
            }
            TableChoice::Replace(is_on) => self.replaces = Some(is_on),
            TableChoice::Given(route, day) => self.given = Some((route, day)),
            TableChoice::Cells(edits) => mapping.edits.extend(edits),
            TableChoice::Confirm(doubt) => self.settled.extend([doubt]),
        }
    }

    fn set_framework(&mut self, position: usize) {
        self.is_framework_guessed = false;
        if let Some(other) = self.frameworks.get(position)
            && other.hash() != self.framework.hash()
        {
            self.framework = Arc::clone(other);
            self.settled.clear();
            self.propose();
        }
    }

    fn set_tabs(&mut self, tabs: &[usize]) {
        let layout = self.reader().layout_of_tabs(tabs);
        self.set_layout(layout);
        self.settled.insert(TableDoubt::Tabs);
    }

    fn set_questions(&mut self, questions_in: QuestionsIn) {
        let layout = self.reader().with_questions_in(&self.mapping.layout, questions_in);
        self.set_layout(layout);
    }

    /// Proposes the columns of another layout. Choices about words and people stay.
    fn set_layout(&mut self, layout: TableLayout) {
        if layout != self.mapping.layout {
            let proposed = self.reader().propose(layout);
            (self.mapping.layout, self.mapping.columns, self.mapping.edits) =
                (proposed.layout, proposed.columns, BTreeMap::new());
            self.settled.retain(|it| *it == TableDoubt::Tabs);
        }
    }

    fn set_column(&mut self, column: usize, meaning: Option<ColumnMeaning>) {
        if meaning == Some(ColumnMeaning::Question) {
            let chosen = (self.mapping.layout.questions_in == QuestionsIn::Unknown)
                .then(|| self.mapping.columns.clone());
            self.set_questions(QuestionsIn::Column(column));
            for (other, meaning) in chosen.into_iter().flatten().filter(|it| it.0 != column) {
                self.mapping.set_column(other, Some(meaning));
            }
            return;
        }
        if self.mapping.layout.questions_in == QuestionsIn::Column(column) {
            self.mapping.layout.questions_in = QuestionsIn::Unknown;
        }
        let is_last_rival = self.reading.rival_columns.iter().all(|it| *it == column);
        if meaning == Some(ColumnMeaning::Level(None)) || meaning.is_none() && is_last_rival {
            self.settled.insert(TableDoubt::Columns);
        }
        if meaning == Some(ColumnMeaning::Level(None)) {
            self.move_targets_and_notes(column);
        }
        self.mapping.set_column(column, meaning);
    }

    /// Takes targets and notes from the same period as the column `level`, if the table has columns for several.
    fn move_targets_and_notes(&mut self, level: usize) {
        let Some(old) = self.mapping.columns_of(&ColumnMeaning::Level(None)).next() else { return };
        for (column, meaning) in self.mapping.columns.clone() {
            if matches!(meaning, ColumnMeaning::Target | ColumnMeaning::Note(None))
                && let Some(other) = self.reading.table.find_counterpart(column, old, level)
            {
                self.mapping.columns.remove(&column);
                self.mapping.columns.entry(other).or_insert(meaning);
            }
        }
    }

    pub(super) fn first_tab(&self) -> usize {
        self.mapping.layout.tabs.first().map_or(0, |it| it.tab)
    }

    pub(super) fn has_people_in_rows(&self) -> bool {
        self.mapping.layout.questions_in == QuestionsIn::Headings
    }

    /// Returns the name for a person who is known only by the heading of their column.
    pub(super) fn person_of_column(&self, column: usize) -> String {
        let table = &self.reading.table;
        let (name, heading) = (table.person_in_heading(column), table.heading(column));
        if heading.is_empty() || table.headings.iter().filter(|it| *it == heading).count() > 1 {
            self.column_name(column)
        } else if name.is_empty() || heading.contains(char::is_numeric) {
            heading.to_owned()
        } else {
            name
        }
    }
}
