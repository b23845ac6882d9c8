//! The report as a document without a file format: sections of headings, paragraphs, tables, charts
//! and notes.
//!
//! **Invariant:** it contains only text and charts, so that the writers of file formats don't
//! depend on the model.

use std::sync::Arc;

use muster_core::{
    charts::ChartScene,
    text::{i18n::tr, labels},
};
use muster_scoring::answer::judgement::Severity;
use serde::Serialize;

use super::{logo::Logo, page::PrintedPage};

/// A report.
#[derive(Debug, Clone, Default, PartialEq, Serialize)]
pub struct Document {
    /// Title of the assessment, or of its framework.
    pub title: String,
    /// Subtitle: review and scope.
    pub subtitle: String,
    /// Date of the result, `YYYY-MM-DD`.
    pub date: String,
    /// Notice on every page that the report isn't final; `None` once the review is signed off.
    pub status_notice: Option<String>,
    /// Mark on every page, such as “Confidential”; may be empty.
    pub marking: String,
    /// The first page; `None` if the board summary stands alone.
    pub cover: Option<Cover>,
    /// Footer of every page.
    pub footer: String,
    /// The user's logo.
    #[serde(skip)]
    pub logo: Option<Logo>,
    /// The board summary.
    pub page: PrintedPage,
    /// The sections after it; none if the page stands alone.
    pub sections: Vec<DocumentSection>,
}

/// The texts of the cover, besides the title and the contents. Those that are empty aren't printed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Cover {
    pub client: String,
    /// The kind of document, and the month of its result.
    pub occasion: String,
    /// The tier, or else the summary's headline.
    pub result: String,
    /// The score beside a tier, and any reservation about that tier.
    pub remark: String,
    /// Labels and values.
    pub facts: Vec<(String, String)>,
}

/// A section of a report.
#[derive(Debug, Clone, PartialEq, Serialize)]
pub struct DocumentSection {
    pub heading: String,
    /// A small chart beside the heading. The blocks say the same in words.
    pub gauge: Option<ChartScene>,
    /// Content below the heading.
    pub blocks: Vec<Block>,
}

/// A piece of a section.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[serde(tag = "kind", content = "content", rename_all = "kebab-case")]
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
    /// An emphasised paragraph: its first words, and the rest.
    Callout([String; 2]),
    /// Lines for signatures, each with a name.
    Signatures(Vec<String>),
}

/// A finding with a labelled paragraph for each of its parts.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct FindingSheet {
    /// `None` once it is fixed.
    pub severity: Option<Severity>,
    pub title: String,
    /// Its number, and the subjects behind it.
    pub reference: String,
    pub fields: Vec<SheetField>,
}

/// A labelled paragraph, with photos below it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct SheetField {
    pub label: String,
    pub text: String,
    pub photos: Vec<SheetPhoto>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct SheetPhoto {
    /// Name of the attached file, which describes it to a screen reader.
    pub name: String,
    /// Width and height on the page, in pixels.
    pub size: (u32, u32),
    /// The name under which the PDF's template reads it.
    pub(crate) path: String,
    #[serde(skip)]
    pub(crate) jpeg: Arc<[u8]>,
}

/// Returns the label beside the title of a finding, with the colours of background and text.
pub(crate) fn badge(severity: Option<Severity>) -> (&'static str, [&'static str; 2]) {
    match severity {
        Some(it) => (labels::severity(it), severity_colors(it)),
        None => (tr!("board-fixed"), ["#def2e5", GOOD]),
    }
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

/// Position of a level on its scale, or of a tier among all tiers.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct ScalePosition {
    /// Index from the lowest level, which has 0.
    pub index: usize,
    /// Number of levels.
    pub count: usize,
}

/// Rows and columns.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Table {
    /// Caption; empty if the heading is sufficient.
    pub caption: String,
    /// The columns.
    pub columns: Vec<DocumentColumn>,
    /// The rows, as many cells each as there are columns.
    pub rows: Vec<Vec<DocumentCell>>,
}

/// A column.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct DocumentColumn {
    pub title: String,
    /// Width relative to the other columns.
    pub share: u8,
    /// Alignment of the cells.
    pub align: CellAlign,
}

/// Alignment of a cell.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum CellAlign {
    /// Left, for text.
    Start,
    /// Right, for figures.
    End,
}

/// A cell, with a paragraph for each of its lines.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct DocumentCell {
    pub lines: Vec<(LineStyle, String)>,
}

/// The look of a line in a cell. The text makes sense without it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(tag = "kind", content = "content", rename_all = "kebab-case")]
pub enum LineStyle {
    Plain,
    Strong,
    Muted,
    /// The next step.
    Advice,
    /// A delay or an overrun.
    Alert,
    /// The label of a severity.
    Severity(Severity),
    /// The name of a level, with marks for its position.
    Level(ScalePosition),
}

impl DocumentCell {
    /// Creates a cell with plain text.
    pub fn new(text: impl Into<String>) -> Self {
        Self::default().with(LineStyle::Plain, text)
    }

    /// Creates a cell with the label of `severity`, or an empty one.
    pub(crate) fn of_severity(severity: Option<Severity>) -> Self {
        let label = |it| (LineStyle::Severity(it), labels::severity(it).to_owned());
        Self { lines: Vec::from_iter(severity.map(label)) }
    }

    /// Adds a line, unless `text` is empty.
    #[must_use]
    pub fn with(mut self, style: LineStyle, text: impl Into<String>) -> Self {
        let text = text.into();
        if !text.is_empty() {
            self.lines.push((style, text));
        }
        self
    }

    /// Returns its lines without their styles.
    pub fn text(&self) -> String {
        self.lines.iter().map(|(_, text)| text.as_str()).collect::<Vec<_>>().join("\n")
    }
}

impl Document {
    /// Returns the photos of all findings, in order.
    pub(crate) fn photos(&self) -> impl Iterator<Item = &SheetPhoto> {
        let blocks = self.sections.iter().flat_map(|it| &it.blocks);
        let sheets =
            blocks.filter_map(|it| if let Block::Finding(it) = it { Some(it) } else { None });
        sheets.flat_map(|it| &it.fields).flat_map(|it| &it.photos)
    }

    /// Returns the headings that the cover lists; none without a cover.
    pub fn contents(&self) -> Vec<&str> {
        let summary = self.cover.as_ref().map(|_| tr!("report-section-summary"));
        summary.into_iter().chain(self.sections.iter().map(|it| it.heading.as_str())).collect()
    }
}
