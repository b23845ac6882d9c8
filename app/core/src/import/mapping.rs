//! A table while it is imported: its cells as Muster reads them, and every choice that the user has
//! about it.
//!
//! The window and the command line both draw a [`MappingView`].

use crate::{import::table_import::TableChoice, text::i18n::tr, use_case::DoubtKind};

/// A table with its mapping.
#[derive(Debug, Clone, Default)]
pub struct MappingView {
    /// Name of the file, and how much of it is understood.
    pub subtitle: String,
    /// A choice between a few short options beside the title, such as “People are in columns |
    /// rows”.
    pub switch: Option<Selector>,
    /// Choices about the whole table, such as the tab, the row of headings and the scale.
    pub settings: Vec<Selector>,
    /// The position in the file of each column. Those that are used come first.
    pub positions: Vec<usize>,
    /// The meaning of each column. The label is its heading in the file.
    pub columns: Vec<Selector>,
    /// The rows below the headings.
    pub rows: Vec<MappedRow>,
    /// Each person with the number of their new answers, if the table is a form that needs no
    /// mapping.
    pub responses: Option<Vec<FormResponse>>,
    pub words: Vec<WordGroup>,
    /// The most urgent first.
    pub doubts: Vec<MappingDoubt>,
    /// Sentences that name the rows, tabs and comments which aren't imported.
    pub left_out: Vec<String>,
    /// A line for each change to existing data.
    pub changes: Vec<String>,
    /// The result that the ratings would give; empty if there are none.
    pub headline: String,
    /// Effect of the import, such as “27 answers from 3 people”.
    pub effect: String,
    /// A sentence that follows the effect; may be empty.
    pub effect_detail: String,
    /// Label of the primary button.
    pub action: String,
    /// Reason why nothing can be imported with these choices.
    pub obstacle: Option<String>,
}

impl MappingView {
    /// Returns the letter that one of the view's columns has in the file.
    pub fn letter(&self, column: usize) -> String {
        column_letter(self.position(column))
    }

    /// Returns the position that one of the view's columns has in the file.
    pub fn position(&self, column: usize) -> usize {
        self.positions.get(column).copied().unwrap_or(column)
    }
}

/// One person's response to a form.
#[derive(Debug, Clone)]
pub struct FormResponse {
    pub name: String,
    /// Number of answers that the import writes.
    pub answers: usize,
}

/// A choice among options.
#[derive(Debug, Clone)]
pub struct Selector {
    pub label: String,
    /// Text of the closed list. It may be shorter than the label of the current option.
    pub shown: String,
    pub state: SelectorState,
    pub options: Vec<Offer>,
    /// Position in `options`.
    pub current: Option<usize>,
}

impl Selector {
    /// Creates a selector that shows the option `current`. It is open if there is none.
    pub fn new(
        label: impl Into<String>,
        options: Vec<Offer>,
        current: Option<&TableChoice>,
    ) -> Self {
        let current = options.iter().position(|it| Some(&it.choice) == current);
        let (shown, state) = match current.and_then(|it| options.get(it)) {
            Some(option) => (option.label.clone(), SelectorState::Set),
            None => (tr!("mapping-choose").to_owned(), SelectorState::Open),
        };
        Self { label: label.into(), shown, state, options, current }
    }
}

/// State of a [`Selector`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SelectorState {
    /// Chosen by the user, or beyond doubt.
    Set,
    /// Guessed by Muster.
    Proposed,
    /// The column or word isn't imported.
    Unused,
    /// The user has to choose.
    Open,
}

/// An entry of a list, or a button.
#[derive(Debug, Clone)]
pub struct Offer {
    pub label: String,
    pub choice: TableChoice,
}

impl Offer {
    /// Creates an offer.
    pub fn new(label: impl Into<String>, choice: TableChoice) -> Self {
        Self { label: label.into(), choice }
    }
}

/// A row of the table.
#[derive(Debug, Clone, Default)]
pub struct MappedRow {
    /// Line in the file, from 1.
    pub line: u32,
    /// In the order of the view's columns. Empty cells at the end may be missing.
    pub cells: Vec<MappedCell>,
    pub is_left_out: bool,
}

/// A cell of the table.
#[derive(Debug, Clone, Default)]
pub struct MappedCell {
    pub text: String,
    pub reading: CellReading,
}

/// The meaning that Muster gives to a cell.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub enum CellReading {
    /// Taken as it is written, or not used.
    #[default]
    Text,
    /// Read as this short value, such as the name of a level.
    Value(String),
    /// Not understood.
    Open,
}

/// The distinct words of the table that stand for one kind of value.
#[derive(Debug, Clone)]
pub struct WordGroup {
    /// Such as “Words to levels”.
    pub title: String,
    /// The label of each is the word.
    pub words: Vec<Selector>,
}

/// A doubt about the reading, with the choices that settle it.
#[derive(Debug, Clone)]
pub struct MappingDoubt {
    pub kind: DoubtKind,
    pub text: String,
    /// Up to three are buttons, and more are a list.
    pub offers: Vec<Offer>,
    /// Line and column in the file of the cell that it is about.
    pub cell: Option<(u32, usize)>,
}

impl MappingDoubt {
    /// Creates a doubt without offers and without a cell.
    pub fn new(kind: DoubtKind, text: impl Into<String>) -> Self {
        Self { kind, text: text.into(), offers: Vec::new(), cell: None }
    }
}

/// Returns the letters of a column that is counted from 0, as a spreadsheet shows them.
pub fn column_letter(column: usize) -> String {
    let mut letters = (column / 26).checked_sub(1).map_or_default(column_letter);
    letters.extend(('A'..='Z').nth(column % 26));
    letters
}

/// Names a column, counted from 0, by its letter and heading.
pub fn column_name(column: usize, heading: &str) -> String {
    let letter = column_letter(column);
    if heading.is_empty() { letter } else { format!("{letter} · {}", one_line(heading, 60)) }
}

/// Returns `text` in one line of at most `limit` characters. An ellipsis marks a cut.
pub fn one_line(text: &str, limit: usize) -> String {
    let line = text.split_whitespace().take(limit).collect::<Vec<_>>().join(" ");
    if line.chars().count() <= limit {
        return line;
    }
    line.chars().take(limit.saturating_sub(1)).chain(['…']).collect()
}
