//! Options of a report: sections, extent, format.

use std::{collections::BTreeSet, str::FromStr, sync::Arc};

use muster_formats::slide_template::SlideTemplate;
use muster_model::time::Date;
use muster_view::text::i18n::{Locale, tr};

use super::logo::Logo;

/// Options of a report.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ReportOptions {
    /// One page, the report, or the record.
    pub extent: ReportExtent,
    /// Sections of the report.
    pub sections: BTreeSet<ReportSection>,
    /// Treatment of sections without content.
    pub empty_sections: EmptySections,
    /// The user's logo for the first page.
    pub logo: Option<Logo>,
    /// The user's template for slides, instead of the shipped one.
    pub template: Option<Arc<SlideTemplate>>,
    /// Language of the formats for people. Formats for programs are the same in every language.
    pub language: Locale,
}

impl Default for ReportOptions {
    fn default() -> Self {
        Self {
            extent: ReportExtent::Full,
            sections: ReportSection::ALL.into_iter().filter(|it| it.is_default()).collect(),
            empty_sections: EmptySections::default(),
            logo: None,
            template: None,
            language: Locale::English,
        }
    }
}

impl ReportOptions {
    /// Returns the options of the whole record.
    pub fn record() -> Self {
        Self { extent: ReportExtent::Record, ..Self::default() }
    }

    /// Returns whether the report has `section`.
    pub fn includes(&self, section: ReportSection) -> bool {
        match self.extent {
            ReportExtent::Summary | ReportExtent::Update(_) => section == ReportSection::Summary,
            ReportExtent::Full => !section.is_record_only() && self.sections.contains(&section),
            ReportExtent::Record => self.sections.contains(&section),
        }
    }

    /// Returns whether the user chose other sections than the usual ones.
    pub fn is_partial(&self) -> bool {
        self.extent == ReportExtent::Summary || self.sections != Self::default().sections
    }
}

/// Treatment of a report's sections that have no content.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum EmptySections {
    /// Empty sections are left out.
    #[default]
    LeftOut,
    /// Empty sections explain why they are empty, because the user selected them.
    Explained,
}

/// Content of a file. Only the record says who answered what.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum ReportExtent {
    /// The report, to be handed out.
    #[default]
    Full,
    /// One page for the management board.
    Summary,
    /// One page about the plan on this day, between two reviews.
    Update(Date),
    /// Everything with names, for members.
    Record,
}

/// A section of the report.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum ReportSection {
    /// Overview on one page.
    Summary,
    /// The workspace's sites side by side.
    Sites,
    /// Every finding with its next step.
    Findings,
    /// Tests and documents by which facilitators rated questions themselves.
    Checks,
    /// Barriers, people's concerns, and figures of other organisations.
    Benchmarks,
    /// Scores now, last time and at the targets, and the reasons for the tier.
    Result,
    /// Every control with its applicability and status, if the framework asks for that.
    Applicability,
    /// Gaps with their advice.
    Gaps,
    /// Plan of action.
    Actions,
    /// Changes since the review before.
    Trend,
    /// Every question with the value that counts.
    Questions,
    Disagreement,
    /// Agreed answers, with dissent.
    Agreed,
    /// Every answer to every question.
    Answers,
    Comments,
    People,
    /// Devices and invitations.
    Devices,
    /// Origin of the figures.
    Method,
    /// Signatures, and lines for missing ones.
    SignOff,
}

impl ReportSection {
    /// Every section, in the order of the report.
    pub const ALL: [Self; 19] = [
        Self::Summary,
        Self::Sites,
        Self::Findings,
        Self::Checks,
        Self::Benchmarks,
        Self::Result,
        Self::Applicability,
        Self::Gaps,
        Self::Actions,
        Self::Trend,
        Self::Questions,
        Self::Disagreement,
        Self::Agreed,
        Self::Answers,
        Self::Comments,
        Self::People,
        Self::Devices,
        Self::Method,
        Self::SignOff,
    ];

    /// Returns whether a report has it unless the user chooses. Other sites go on changing after a review is signed.
    pub fn is_default(self) -> bool {
        self != Self::Sites
    }

    /// Returns whether only the record has it.
    pub fn is_record_only(self) -> bool {
        matches!(
            self,
            Self::Disagreement | Self::Agreed | Self::Answers | Self::Comments | Self::Devices
        )
    }

    /// Returns whether it belongs to the appendix: the answers, the people and the rules.
    pub fn is_appendix(self) -> bool {
        (Self::Questions..Self::SignOff).contains(&self)
    }

    /// Returns its name on the command line.
    pub fn id(self) -> &'static str {
        match self {
            Self::Summary => "summary",
            Self::Findings => "findings",
            Self::Checks => "checks",
            Self::Applicability => "applicability",
            Self::Result => "result",
            Self::Sites => "sites",
            Self::Gaps => "gaps",
            Self::Actions => "actions",
            Self::Trend => "trend",
            Self::Questions => "questions",
            Self::Disagreement => "disagreement",
            Self::Agreed => "agreed",
            Self::Answers => "answers",
            Self::Comments => "comments",
            Self::Benchmarks => "benchmarks",
            Self::People => "people",
            Self::Devices => "devices",
            Self::Method => "method",
            Self::SignOff => "sign-off",
        }
    }

    /// Returns its name on the command line, which also accepts the id.
    fn name(self) -> &'static str {
        if self == Self::SignOff { "signatures" } else { self.id() }
    }

    /// Returns its heading.
    pub fn title(self) -> &'static str {
        match self {
            Self::Summary => tr!("report-section-summary"),
            Self::Checks => tr!("report-section-checks"),
            Self::Findings => tr!("report-section-findings"),
            Self::Applicability => tr!("report-section-applicability"),
            Self::Result => tr!("report-section-result"),
            Self::Sites => tr!("sites-side-by-side"),
            Self::Gaps => tr!("report-section-gaps"),
            Self::Actions => tr!("report-section-actions"),
            Self::Trend => tr!("report-section-trend"),
            Self::Questions => tr!("report-section-questions"),
            Self::Disagreement => tr!("report-section-disagreement"),
            Self::Agreed => tr!("report-section-agreed"),
            Self::Answers => tr!("report-section-answers"),
            Self::Comments => tr!("report-section-comments"),
            Self::Benchmarks => tr!("report-section-benchmarks"),
            Self::People => tr!("report-section-people"),
            Self::Devices => tr!("report-section-devices"),
            Self::Method => tr!("report-section-method"),
            Self::SignOff => tr!("report-section-sign-off"),
        }
    }
}

impl FromStr for ReportSection {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        Self::ALL.into_iter().find(|it| [it.name(), it.id()].contains(&text.trim())).ok_or_else(
            || {
                let known: Vec<&str> = Self::ALL.into_iter().map(Self::name).collect();
                format!("there is no section “{text}”; sections are {}", known.join(", "))
            },
        )
    }
}

/// File format of a report.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum ReportFormat {
    /// Pages for printing.
    Pdf,
    /// One page for any browser.
    Html,
    /// A document for further editing.
    Docx,
    /// Slides for the management board.
    Pptx,
    /// A workbook.
    Xlsx,
    /// One sheet of answers.
    Csv,
    /// All data, for programs.
    Json,
    /// Plain text with Markdown.
    Markdown,
}

impl ReportFormat {
    /// All formats.
    pub const ALL: [Self; 8] = [
        Self::Pdf,
        Self::Html,
        Self::Docx,
        Self::Pptx,
        Self::Xlsx,
        Self::Csv,
        Self::Json,
        Self::Markdown,
    ];

    /// Returns whether this installation can write it. PDF needs the program `muster-pdf`.
    pub fn is_available(self) -> bool {
        self != Self::Pdf || muster_pdf_call::find_program().is_some()
    }

    /// Returns the formats that this installation can write.
    pub fn available() -> Vec<Self> {
        Self::ALL.into_iter().filter(|it| it.is_available()).collect()
    }

    /// Returns PDF if it is available, otherwise HTML.
    pub fn for_printing() -> Self {
        if Self::Pdf.is_available() { Self::Pdf } else { Self::Html }
    }

    /// Returns its name for people.
    pub fn name(self) -> &'static str {
        match self {
            Self::Pdf => "PDF",
            Self::Html => "HTML",
            Self::Docx => "Word document",
            Self::Pptx => "PowerPoint presentation",
            Self::Xlsx => "Excel workbook",
            Self::Csv => "CSV sheet",
            Self::Json => "JSON",
            Self::Markdown => "Markdown",
        }
    }

    /// Returns the extension of its files.
    pub fn extension(self) -> &'static str {
        match self {
            Self::Pdf => "pdf",
            Self::Html => "html",
            Self::Docx => "docx",
            Self::Pptx => "pptx",
            Self::Xlsx => "xlsx",
            Self::Csv => "csv",
            Self::Json => "json",
            Self::Markdown => "md",
        }
    }

    /// Returns whether a file in this format gets the signature of the device. The other formats are made to be edited.
    pub fn is_signed(self) -> bool {
        matches!(self, Self::Pdf | Self::Html | Self::Json)
    }

    /// Returns whether `extent` can be written in it. CSV and JSON are forms of the record.
    pub fn has_extent(self, extent: ReportExtent) -> bool {
        match self {
            Self::Pdf | Self::Html | Self::Docx | Self::Markdown => true,
            Self::Xlsx => !matches!(extent, ReportExtent::Update(_)),
            Self::Pptx => extent == ReportExtent::Full,
            Self::Csv | Self::Json => extent == ReportExtent::Record,
        }
    }

    /// Returns whether it is meant for people, and so depends on the chosen language.
    pub fn is_for_people(self) -> bool {
        match self {
            Self::Pdf | Self::Html | Self::Docx | Self::Pptx | Self::Markdown | Self::Xlsx => true,
            Self::Csv | Self::Json => false,
        }
    }

    /// Returns whether a report in this format can be limited to `section`. In a workbook, sections are sheets.
    pub fn has_section(self, section: ReportSection) -> bool {
        match self {
            Self::Pdf | Self::Html | Self::Docx | Self::Markdown => true,
            Self::Xlsx => !matches!(
                section,
                ReportSection::Devices | ReportSection::Benchmarks | ReportSection::Sites
            ),
            Self::Csv => section == ReportSection::Answers,
            Self::Json | Self::Pptx => false,
        }
    }

    /// Returns whether the user can choose freely among the sections.
    pub fn has_sections(self) -> bool {
        self.has_section(ReportSection::Summary)
    }

    /// Returns whether it has pages, which can show a logo.
    pub fn has_pages(self) -> bool {
        match self {
            Self::Pdf | Self::Html | Self::Docx | Self::Markdown | Self::Pptx => true,
            Self::Xlsx | Self::Csv | Self::Json => false,
        }
    }
}
