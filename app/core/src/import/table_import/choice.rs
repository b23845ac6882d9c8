//! The decisions that the user can make about a table.

use std::{collections::BTreeMap, sync::Arc};

use muster_base::{ids::NodeId, time::Date};
use muster_formats::answers::{
    CellEdit, CellPosition, ColumnMeaning, LevelChoice, QuestionsIn, SkipReason, SourceScale,
    TabRange, TableDoubt, TableKind, TableLayout,
};
use muster_model::content::action::ActionState;
use muster_scoring::answer::AnswerRoute;

use super::{TableImport, TableUse};
use crate::{
    import::{mapping::MappingView, merge::OlderValues},
    text::i18n::tr,
};

/// One decision about a table.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum TableChoice {
    Purpose(TableUse),
    /// The framework at this position among those that were tried; `None` for the table's own
    /// questions.
    Framework(Option<usize>),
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
    /// The scale of the numbers; `None` lets own questions be met, partly met or not met.
    Scale(Option<SourceScale>),
    /// The levels of values.
    Levels(Vec<(String, LevelChoice)>),
    /// The status of actions that a word means; `None` keeps it as text.
    Status(String, Option<ActionState>),
    /// Restores actions and their values that were removed or replaced since the export.
    RestoreOlder,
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
    /// Replaces recorded answers that may be newer, unless the user has decided against it.
    TakeOlder,
    /// Keeps last time's answers to the questions that guests left out.
    KeepRest,
    /// Whether an earlier review leaves out the questions that the table lacks.
    Narrow(bool),
    /// The way and the day on which the answers were given.
    Given(AnswerRoute, Date),
    Cell(CellPosition, CellEdit),
    /// Confirms the proposal that a doubt is about.
    Confirm(TableDoubt),
}

impl TableImport {
    /// Applies a choice of the view, and reads the table again.
    pub fn choose(&mut self, choice: TableChoice) {
        self.choose_all([choice]);
    }

    /// Applies choices that were made on the same view, and reads the table once.
    pub fn choose_all(&mut self, choices: impl IntoIterator<Item = TableChoice>) {
        let mut choices = choices.into_iter().peekable();
        if choices.peek().is_some() {
            choices.for_each(|it| self.apply(it));
            self.read();
            self.compare_all();
        }
    }

    /// Describes the current reading.
    pub fn view(&self) -> MappingView {
        MappingView {
            subtitle: self.subtitle(),
            switch: (self.kind() != TableKind::Actions).then(|| self.orientation_selector()),
            positions: self.order.clone(),
            headline: self.headline().unwrap_or_default(),
            settings: self.settings(),
            columns: self.column_selectors(),
            rows: self.mapped_rows(),
            responses: self.form_responses(),
            words: self.word_groups(),
            doubts: self.mapping_doubts(),
            left_out: self.omissions(),
            changes: self.describe_changes(),
            effect: self.summary(),
            effect_detail: self.effect_detail(),
            action: match self.purpose {
                TableUse::Answers => tr!("tables-record", n = self.count_changes()),
                TableUse::EarlierReview | TableUse::Actions => tr!("tables-import").to_owned(),
                TableUse::Questions => tr!("frameworks-keep").to_owned(),
            },
            obstacle: self.obstacle(),
        }
    }

    fn apply(&mut self, choice: TableChoice) {
        let mapping = &mut self.mapping;
        match choice {
            TableChoice::Purpose(purpose) => self.set_purpose(purpose),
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
            TableChoice::PeopleInRows(_) => self.turn(),
            TableChoice::Column(column, meaning) => self.set_column(column, meaning),
            TableChoice::ColumnsArePeople(columns) => {
                for column in columns {
                    self.set_column(
                        column,
                        Some(ColumnMeaning::Level(Some(self.person_of_column(column)))),
                    );
                }
            }
            TableChoice::Scale(scale) => mapping.scale = scale,
            TableChoice::Levels(levels) => mapping.levels.extend(levels),
            TableChoice::Status(text, status) => mapping.statuses.extend([(text, status)]),
            TableChoice::RestoreOlder => self.older = OlderValues::Take,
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
            TableChoice::TakeOlder => self.replaces = self.replaces.or(Some(true)),
            TableChoice::KeepRest => self.keeps_rest = true,
            TableChoice::Narrow(is_on) => self.is_narrowed = is_on,
            TableChoice::Given(route, day) => self.given = Some((route, day)),
            TableChoice::Cell(cell, edit) => mapping.edits.extend([(cell, edit)]),
            TableChoice::Confirm(doubt) => self.settled.extend([doubt]),
        }
    }

    fn set_framework(&mut self, position: Option<usize>) {
        self.is_framework_guessed = false;
        match position.and_then(|it| self.frameworks.get(it)) {
            _ if self.purpose == TableUse::Questions => self.wording_for = position,
            Some(other) => self.change_to(TableKind::Ratings, Arc::clone(other)),
            None => {
                self.purpose = TableUse::EarlierReview;
                self.change_to(TableKind::OwnQuestions, Arc::clone(&self.framework));
            }
        }
    }

    /// Reads the rows as people if they were questions, and the other way round.
    fn turn(&mut self) {
        let found = self.reader().layout_of(self.first_tab()).questions_in;
        self.set_questions(match found {
            _ if !self.has_people_in_rows() => QuestionsIn::Headings,
            QuestionsIn::Column(_) if self.kind() == TableKind::Ratings => found,
            QuestionsIn::Column(_) | QuestionsIn::Headings | QuestionsIn::Unknown => {
                QuestionsIn::Unknown
            }
        });
    }

    fn set_tabs(&mut self, tabs: &[usize]) {
        let kind = self.kind();
        let layout = if kind == TableKind::Ratings {
            self.reader().layout_of_tabs(tabs)
        } else {
            let tabs = tabs.iter().flat_map(|it| self.file.blank_layout(*it, kind).tabs).collect();
            TableLayout { tabs, ..self.mapping.layout.clone() }
        };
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
            self.mapping.layout = proposed.layout;
            self.mapping.columns = proposed.columns;
            self.mapping.edits = BTreeMap::new();
            self.settled.retain(|it| *it == TableDoubt::Tabs);
            self.order.clear();
        }
    }

    fn set_column(&mut self, column: usize, meaning: Option<ColumnMeaning>) {
        if meaning == Some(ColumnMeaning::Question) && self.kind() == TableKind::Ratings {
            let chosen = (self.mapping.layout.questions_in == QuestionsIn::Unknown)
                .then(|| self.mapping.columns.clone());
            self.set_questions(QuestionsIn::Column(column));
            for (other, meaning) in
                chosen.into_iter().flatten().filter(|&(other, _)| other != column)
            {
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

    /// Takes targets and notes from the same period as the column `level`, if the table has columns
    /// for several.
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
        let name = table.person_in_heading(column);
        let heading = table.heading(column);
        if heading.is_empty() || table.headings.iter().filter(|it| *it == heading).count() > 1 {
            self.column_name(column)
        } else if name.is_empty() || heading.contains(char::is_numeric) {
            heading.to_owned()
        } else {
            name
        }
    }
}
