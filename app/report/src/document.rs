//! The report as a document without a file format: sections of headings, paragraphs, tables, charts and notes.
//!
//! **Invariant:** it contains only text and charts, so that the writers of file formats don't depend on the
//! model.

use muster_model::judgement::Severity;
use muster_view::{charts::ChartScene, colors::PAPER, text::i18n::tr};

use super::{logo::Logo, options::ReportSection};

/// A report.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Document {
    /// Title of the assessment, or of its framework.
    pub title: String,
    /// Subtitle: review and scope.
    pub subtitle: String,
    /// Name of the workspace.
    pub workspace: String,
    /// Date of the result, `YYYY-MM-DD`.
    pub date: String,
    /// The same day in the notation of the report's language.
    pub day: String,
    /// Notice on every page that the report is a draft; `None` once the review is signed off.
    pub draft: Option<String>,
    /// Mark on every page, such as “Confidential”; may be empty.
    pub marking: String,
    /// Facts on the first page: labels and values.
    pub facts: Vec<(String, String)>,
    /// Footer of every page.
    pub footer: String,
    /// The user's logo.
    pub logo: Option<Logo>,
    /// Whether it should fit on one page.
    pub one_page: bool,
    /// The sections.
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
    /// The result in a sentence, in large type.
    Headline(String),
    /// A remark in small grey type.
    Aside(String),
    /// Findings, the most important first.
    Findings(Vec<FindingBlock>),
    /// One finding in full.
    Finding(FindingSheet),
    /// The decision that is asked for, in a box.
    Request(RequestBox),
    /// Large figures side by side.
    Figures(Vec<KeyFigure>),
    /// Short lists side by side.
    Columns(Vec<TextColumn>),
    /// Rows and columns.
    Table(Table),
    /// A chart with a description in text.
    Chart(ChartScene),
    /// An emphasised notice.
    Note(String),
    /// Lines for signatures, each with a name.
    Signatures(Vec<String>),
}

/// A finding.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FindingBlock {
    pub severity: Severity,
    pub title: String,
    /// The observation; may be empty. It follows the title on the same line.
    pub observation: String,
    /// The next step and further details, a line each.
    pub details: Vec<String>,
}

impl FindingBlock {
    /// Returns the title, with a colon if an observation follows.
    pub fn lead(&self) -> String {
        let has_own_end = self.observation.is_empty() || self.title.ends_with(['?', '.', '!', ':']);
        if has_own_end { self.title.clone() } else { format!("{}:", self.title) }
    }
}

/// A finding with a labelled paragraph for each of its parts.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FindingSheet {
    pub severity: Severity,
    pub title: String,
    pub fields: Vec<(String, String)>,
}

/// A decision that is asked for.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RequestBox {
    pub label: String,
    /// The first line, which stands out.
    pub headline: String,
    /// The other lines as one paragraph; may be empty.
    pub text: String,
}

impl RequestBox {
    pub(crate) fn new(label: &str, request: &str) -> Self {
        let mut lines = request.lines().map(str::trim).filter(|it| !it.is_empty());
        let headline = lines.next().unwrap_or_default().to_owned();
        let text = lines.fold(String::new(), |text, line| match text.chars().last() {
            None => line.to_owned(),
            Some(end) if end.is_alphanumeric() => format!("{text} · {line}"),
            Some(_) => format!("{text} {line}"),
        });
        Self { label: label.to_owned(), headline, text }
    }
}

/// A large figure with a label above it and a caption below.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct KeyFigure {
    pub label: String,
    pub value: String,
    /// May have several lines, or none.
    pub caption: String,
}

/// Colour of text about something critical or overdue.
pub(crate) const ALERT: &str = "#a3231a";

/// Returns the colours of the label of a severity, as `#rrggbb`: background and text.
pub(crate) fn severity_colors(severity: Severity) -> [&'static str; 2] {
    match severity {
        Severity::Critical => ["#fbe3e0", ALERT],
        Severity::High => ["#fbf0d5", "#7a5200"],
        Severity::Medium => ["#e6ebfa", "#2a449f"],
        Severity::Low => ["#ededea", "#4a4d53"],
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
    let words = start.rsplit_once(' ').map(|it| it.0).filter(|it| 2 * it.len() > start.len());
    format!("{}…", words.unwrap_or(&start).trim_end_matches([',', ';', ':', '.']))
}

/// Converts a count for use in a layout.
pub(crate) fn to_float(count: usize) -> f32 {
    u16::try_from(count).unwrap_or(u16::MAX).into()
}

/// A short list with a heading, beside others.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TextColumn {
    pub heading: String,
    pub lines: Vec<String>,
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
    pub emphasis: CellEmphasis,
}

/// Way in which a cell stands out.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum CellEmphasis {
    Plain,
    /// Bold. In the first column it begins a group of rows.
    Strong,
    /// The same, followed by the label of a severity.
    Finding(Severity),
    /// Bold and red.
    Alert,
}

impl DocumentCell {
    /// Creates a cell with text.
    pub fn new(text: impl Into<String>) -> Self {
        Self { text: text.into(), position: None, emphasis: CellEmphasis::Plain }
    }
}

impl Document {
    /// Returns the two ends of the line above a single page: workspace and subtitle; mark and day.
    pub fn page_head(&self) -> [String; 2] {
        let parts = [[&self.workspace, &self.subtitle], [&self.marking, &self.day]];
        parts.map(|it| {
            it.into_iter().filter(|it| !it.is_empty()).cloned().collect::<Vec<_>>().join(" · ")
        })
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
