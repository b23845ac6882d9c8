//! Options of a report: its kind and format.

use std::sync::Arc;

use muster_base::time::Date;
use muster_core::text::i18n::Locale;
use muster_formats::slide_template::SlideTemplate;
use muster_model::snapshot::reports::ReportVersion;
use muster_system::local_time;

use super::{ReportError, logo::Logo, photos::Photos};

/// Options of a report.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ReportOptions {
    pub kind: ReportKind,
    /// The user's logo for the first page.
    pub logo: Option<Logo>,
    /// The photos of the findings. Without them, a report only names their files.
    pub photos: Photos,
    /// The user's template for slides, instead of the shipped one.
    pub template: Option<Arc<SlideTemplate>>,
    /// Language of the formats for people. Formats for programs are the same in every language.
    pub language: Locale,
    /// Day as of which a deliverable shows the plan.
    pub today: Date,
    /// `None` for the usual one. The record then has today's list. A report that was signed or
    /// saved has its own day, whatever `today` is.
    pub version: Option<ReportVersion>,
}

impl Default for ReportOptions {
    fn default() -> Self {
        Self {
            kind: ReportKind::Report,
            logo: None,
            photos: Photos::new(),
            template: None,
            language: Locale::English,
            today: local_time::today(),
            version: None,
        }
    }
}

impl ReportOptions {
    /// Returns the options of the record.
    pub fn record() -> Self {
        Self { kind: ReportKind::Record, ..Self::default() }
    }
}

/// Content of a file. Only the record says who answered what.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ReportKind {
    /// One page for the management board.
    Page,
    /// The full report.
    Report,
    /// The report with a comparison of the sites. It is a kind of its own, because other sites go
    /// on changing after a review is signed.
    ReportWithSites,
    /// The report for an auditor, without participants and quotations. It is saved in a
    /// [package](crate::package).
    Package,
    Slides,
    /// Everything with names, for members.
    Record,
}

impl ReportKind {
    /// Returns the formats in which it can be saved, the usual one first.
    pub fn formats(self) -> &'static [ReportFormat] {
        match self {
            Self::Page | Self::Report | Self::ReportWithSites => {
                &[ReportFormat::Pdf, ReportFormat::Docx, ReportFormat::Markdown]
            }
            Self::Package => &[ReportFormat::Pdf, ReportFormat::Docx],
            Self::Slides => &[ReportFormat::Pptx],
            Self::Record => &[ReportFormat::Xlsx, ReportFormat::Csv, ReportFormat::Json],
        }
    }

    /// Returns whether it has a sheet for each finding.
    pub(crate) fn has_findings_in_full(self) -> bool {
        matches!(self, Self::Report | Self::ReportWithSites | Self::Package)
    }

    /// Checks that it can be saved in `format`.
    pub fn check_format(self, format: ReportFormat) -> Result<(), ReportError> {
        if self.formats().contains(&format) {
            Ok(())
        } else {
            Err(ReportError::WrongFormat(self, format))
        }
    }
}

/// File format of a report.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum ReportFormat {
    /// Pages for printing.
    Pdf,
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
    pub const ALL: [Self; 7] =
        [Self::Pdf, Self::Docx, Self::Pptx, Self::Xlsx, Self::Csv, Self::Json, Self::Markdown];

    /// Returns its name for people.
    pub fn name(self) -> &'static str {
        match self {
            Self::Pdf => "PDF",
            Self::Docx => "Word document",
            Self::Pptx => "PowerPoint presentation",
            Self::Xlsx => "Excel workbook",
            Self::Csv => "CSV sheet",
            Self::Json => "JSON",
            Self::Markdown => "Markdown",
        }
    }

    /// Returns its name on a button.
    pub fn short_name(self) -> &'static str {
        // Not translated: names of formats.
        match self {
            Self::Docx => "Word",
            Self::Pptx => "PowerPoint",
            Self::Xlsx => "Excel",
            Self::Csv => "CSV",
            Self::Pdf | Self::Json | Self::Markdown => self.name(),
        }
    }

    /// Returns the extension of its files.
    pub fn extension(self) -> &'static str {
        match self {
            Self::Pdf => "pdf",
            Self::Docx => "docx",
            Self::Pptx => "pptx",
            Self::Xlsx => "xlsx",
            Self::Csv => "csv",
            Self::Json => "json",
            Self::Markdown => "md",
        }
    }

    /// Returns whether a file in this format gets the signature of the device. The other formats
    /// are made to be edited.
    pub fn is_signed(self) -> bool {
        matches!(self, Self::Pdf | Self::Json)
    }

    /// Returns whether it is meant for people, and so depends on the chosen language.
    pub fn is_for_people(self) -> bool {
        match self {
            Self::Pdf | Self::Docx | Self::Pptx | Self::Markdown | Self::Xlsx => true,
            Self::Csv | Self::Json => false,
        }
    }
}
