//! Everything that decides how a table is read. None of it is remembered for other files, except
//! the levels of words.

use std::{
    collections::{BTreeMap, BTreeSet},
    ops::RangeInclusive,
};

use muster_base::{ids::NodeId, time::Date};
use muster_model::content::action::ActionState;
use muster_scoring::answer::AnswerValue;
use serde::Serialize;

use super::{ActionColumn, LevelChoice, SkipReason, SourceScale};

/// The way in which a table is read.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct TableMapping {
    pub layout: TableLayout,
    /// The columns that are read, counted from 0.
    pub columns: BTreeMap<usize, ColumnMeaning>,
    /// The scale of the table's numbers, once the user has named it.
    pub scale: Option<SourceScale>,
    /// The user's choices by [`MappedValue::text`](super::MappedValue::text). Other values are read
    /// as proposed.
    pub levels: BTreeMap<String, LevelChoice>,
    /// Levels that words had in earlier tables, by their
    /// [short code](muster_scoring::answer::short_code). They are only proposed, because a word can
    /// stand on another step of another scale.
    pub remembered: BTreeMap<String, LevelChoice>,
    /// The name under which answers are recorded, by
    /// [`TablePerson::label`](super::TablePerson::label); `None` leaves them out. The empty label
    /// stands for answers without a person.
    pub people: BTreeMap<String, Option<String>>,
    /// The question or group that the user chose for the text of a cell; `None` leaves its rows
    /// out.
    pub questions: BTreeMap<String, Option<NodeId>>,
    /// The user's choices for the statuses of actions; `None` keeps the words as text.
    pub statuses: BTreeMap<String, Option<ActionState>>,
    /// Those of [`SkipReason::DOUBTFUL`] whose rows are taken.
    pub taken: BTreeSet<SkipReason>,
    /// Whether a person's first answer counts if they submitted a form again.
    pub keeps_first_submission: bool,
    /// The days from the opening of the review until today, if earlier submissions are left out.
    pub period: Option<RangeInclusive<Date>>,
    /// The requests that the table's people got, if it is for a running review.
    pub requests: Requests,
    /// The user's changes to single answers.
    pub edits: BTreeMap<CellPosition, CellEdit>,
}

/// The requests of the running review. Answers that they didn't ask for are left out until the user
/// takes them.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Requests {
    /// By the names of members. Those who aren't listed may answer any question.
    pub people: BTreeMap<String, Request>,
    /// Whether the review has a form, to which only members were sent.
    pub has_form: bool,
}

/// The request that one member got.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Request {
    pub questions: BTreeSet<NodeId>,
    /// Title of their section in the review's form.
    pub section: Option<String>,
}

/// The subject of a table's rows.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum TableKind {
    /// Questions of a known framework, with their ratings and actions.
    #[default]
    Ratings,
    /// Questions that become a new framework, with their ratings and actions.
    OwnQuestions,
    /// Actions alone.
    Actions,
}

/// Place and orientation of a table in its file.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct TableLayout {
    pub kind: TableKind,
    /// Tabs with the same columns, which are read as one table.
    pub tabs: Vec<TabRange>,
    pub questions_in: QuestionsIn,
    /// Whether the rows name groups of questions, such as the categories of the CSF.
    pub rates_groups: bool,
    /// Whether each tab has the answers of the person after whom it is named.
    pub tabs_are_people: bool,
}

/// The part of a tab that is read.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct TabRange {
    /// Position among the tabs that have cells.
    pub tab: usize,
    /// Line of the headings, or of the lower of two rows of them; 0 if there are none.
    pub heading: u32,
    /// The last line of the titles and headings above the table.
    pub above: u32,
}

impl TabRange {
    /// Returns the range below the line `heading`.
    pub fn below(tab: usize, heading: u32) -> Self {
        Self { tab, heading, above: heading }
    }
}

/// The cells that name the questions.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum QuestionsIn {
    /// No column is looked up in the framework. For ratings, the user has to choose one.
    #[default]
    Unknown,
    /// Each row is about one question.
    Column(usize),
    /// Each row has the answers of one person, as in the export of a form.
    Headings,
}

/// Content of a column.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum ColumnMeaning {
    /// Id or wording of the question.
    Question,
    /// The answer of this person, or else of the person whom the row or the tab names.
    Level(Option<String>),
    /// The note on that answer.
    Note(Option<String>),
    /// A cross that stands for the answer in the heading.
    Mark,
    /// Target level.
    Target,
    /// Says whether the question applies.
    Applies,
    /// Says whether the question is in the scope of the review.
    InScope,
    /// Name of the respondent, or a part of it.
    Name,
    /// Mail address of the respondent.
    Address,
    /// Time at which a form was submitted.
    Submitted,
    /// The answer to this question.
    AnswerTo(NodeId),
    /// The note on this question.
    NoteOn(NodeId),
    /// Wording of one of the table's own questions.
    Wording,
    /// Heading above that question. A second such column divides the first.
    Dimension,
    /// Help for answering it.
    Guidance,
    /// Description of the level that the heading names.
    LevelText,
    Weight,
    Action(ActionColumn),
}

impl ColumnMeaning {
    /// Returns whether the cells become part of a framework that is made from the table. No others
    /// do.
    pub fn defines_questions(&self) -> bool {
        matches!(
            self,
            Self::Question
                | Self::Wording
                | Self::Dimension
                | Self::Guidance
                | Self::LevelText
                | Self::Weight
        )
    }

    /// Returns whether the cells are answers.
    pub fn has_answers(&self) -> bool {
        matches!(self, Self::Level(_) | Self::Mark | Self::AnswerTo(_))
    }
}

/// Position in [`AnswerTable::rows`](super::AnswerTable::rows), and column.
pub type CellPosition = (usize, usize);

/// The user's changes to an answer. Parts that are `None` follow the mapping.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct CellEdit {
    pub value: Option<AnswerValue>,

    /// Whether the answer is imported.
    pub is_ticked: Option<bool>,
}

impl TableMapping {
    /// Returns the columns with this meaning.
    pub fn columns_of<'a>(
        &'a self,
        meaning: &'a ColumnMeaning,
    ) -> impl Iterator<Item = usize> + Clone + use<'a> {
        self.columns.iter().filter(move |&(_, found)| found == meaning).map(|(column, _)| *column)
    }

    /// Returns the first column with this meaning.
    pub fn column_of(&self, meaning: &ColumnMeaning) -> Option<usize> {
        self.columns_of(meaning).next()
    }

    /// Sets the meaning of a column. A meaning that only one column can have is taken from the
    /// other.
    pub fn set_column(&mut self, column: usize, meaning: Option<ColumnMeaning>) {
        use ColumnMeaning::{
            Action, Applies, InScope, Level, Mark, Question, Submitted, Target, Weight, Wording,
        };
        self.columns.remove(&column);
        let Some(meaning) = meaning else { return };
        let is_single = matches!(
            meaning,
            Level(_)
                | Target
                | Applies
                | InScope
                | Submitted
                | Question
                | Wording
                | Weight
                | Action(_)
        );
        self.columns.retain(|_, other| {
            let competes = matches!((&meaning, &*other), (Level(None), Mark) | (Mark, Level(None)));
            !(competes || is_single && *other == meaning)
        });
        self.columns.insert(column, meaning);
    }
}
