//! The report as a document without a file format: sections of headings, paragraphs, tables, charts and notes.
//!
//! **Invariant:** it contains only text and charts, so that the writers of file formats don't depend on the
//! model.

use muster_core::{
    charts::{ChartScene, colors::PAPER},
    text::i18n::tr,
};
use muster_scoring::answer::judgement::Severity;

use super::{logo::Logo, options::ReportSection, page::PrintedPage};

/// A report.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Document {
    /// Title of the assessment, or of its framework.
    pub title: String,
    /// Subtitle: review and scope.
    pub subtitle: String,
    /// Date of the result, `YYYY-MM-DD`.
    pub date: String,
    /// Notice on every page that the report is a draft; `None` once the review is signed off.
    pub draft: Option<String>,
    /// Mark on every page, such as “Confidential”; may be empty.
    pub marking: String,
    /// Facts before the sections: labels and values.
    pub facts: Vec<(String, String)>,
    /// Footer of every page.
    pub footer: String,
    /// The user's logo.
    pub logo: Option<Logo>,
    /// The first page.
    pub page: PrintedPage,
    /// The sections after it; none if the page stands alone.
    pub sections: Vec<DocumentSection>,
}

/// A section of a report.
#[derive(Debug, Clone, PartialEq)]
pub struct DocumentSection {
    /// Subject of the section, which decides its heading.
    pub section: ReportSection,
    /// Content below the heading.
    pub blocks: Vec<Block>,
}

/// A piece of a section.
#[derive(Debug, Clone, PartialEq)]
pub enum Block {
    /// A heading within the section.
    Heading(String),
    /// A paragraph.
    Text(String),
    /// A bulleted list.
    List(Vec<String>),
    /// Names and values.
    Facts(Vec<(String, String)>),
    /// A remark in small grey type.
    Aside(String),
    /// One finding in full.
    Finding(FindingSheet),
    /// Rows and columns.
    Table(Table),
    /// A chart with a description in text.
    Chart(ChartScene),
    /// An emphasised notice.
    Note(String),
    /// Lines for signatures, each with a name.
    Signatures(Vec<String>),
}

/// A finding with a labelled paragraph for each of its parts.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FindingSheet {
    pub severity: Severity,
    pub title: String,
    pub fields: Vec<(String, String)>,
}

/// Colour of text about something critical or overdue.
pub(crate) const ALERT: &str = "#a3231a";

/// Colour of a gap that isn't critical.
pub(crate) const WARNING: &str = "#a86b00";

/// Colour of a tick.
pub(crate) const GOOD: &str = "#1c7a45";

/// Returns the colours of the label of a severity, as `#rrggbb`: background and text.
pub(crate) fn severity_colors(severity: Severity) -> [&'static str; 2] {
    match severity {
        Severity::Critical => ["#fbe3e0", ALERT],
        Severity::High => ["#fbf0d5", "#7a5200"],
        Severity::Medium | Severity::Low => ["#ededea", "#4a4d53"],
    }
}

/// Returns background and text colour of a level on paper, as `#rrggbb`.
pub(crate) fn level_colors(position: ScalePosition) -> [String; 2] {
    let fill = PAPER.level(position.index, position.count);
    [fill, fill.readable_ink()].map(|it| it.to_string())
}

/// Returns `text`, or its first words and an ellipsis if it has more than `max` characters.
pub(crate) fn shorten(text: &str, max: usize) -> String {
    if text.chars().count() <= max {
        return text.to_owned();
    }
    let start: String = text.chars().take(max).collect();
    let words =
        start.rsplit_once(' ').map(|(before, _)| before).filter(|it| 2 * it.len() > start.len());
    format!("{}…", words.unwrap_or(&start).trim_end_matches([',', ';', ':', '.']))
}

/// Converts a count for use in a layout.
pub(crate) fn to_float(count: usize) -> f32 {
    u16::try_from(count).unwrap_or(u16::MAX).into()
}

/// Position of a level on its scale, or of a tier among all tiers. It decides the colour.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct ScalePosition {
    /// Index from the lowest level, which has 0.
    pub index: usize,
    /// Number of levels.
    pub count: usize,
}

/// Rows and columns.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Table {
    /// Caption; empty if the heading is sufficient.
    pub caption: String,
    /// The columns.
    pub columns: Vec<DocumentColumn>,
    /// The rows, as many cells each as there are columns.
    pub rows: Vec<Vec<DocumentCell>>,
}

/// A column.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DocumentColumn {
    pub title: String,
    /// Width relative to the other columns.
    pub share: u8,
    /// Alignment of the cells.
    pub align: CellAlign,
}

/// Alignment of a cell.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum CellAlign {
    /// Left, for text.
    Start,
    /// Right, for figures.
    End,
}

/// A cell.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DocumentCell {
    /// Its text.
    pub text: String,
    /// Position of the level that the cell shows, if it shows one.
    pub position: Option<ScalePosition>,
}

impl DocumentCell {
    /// Creates a cell with text.
    pub fn new(text: impl Into<String>) -> Self {
        Self { text: text.into(), position: None }
    }
}

impl DocumentSection {
    /// Returns its heading, which says if it belongs to the appendix.
    pub fn heading(&self) -> String {
        let title = self.section.title();
        if self.section.is_appendix() {
            tr!("report-section-appendix", title = title)
        } else {
            title.to_owned()
        }
    }
}
