//! Counts of the contents of a report, which the user is told after saving it. Tests compare them
//! with the file.

use std::fmt;

use muster_core::text::i18n::tr;

use super::{document::Document, record::RecordFacts};

/// Counts of a report's contents. A count is `None` if the format doesn't have it.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct ReportCounts {
    /// Number of sections of a document, or of sheets of a workbook.
    pub parts: Option<usize>,
    pub questions: Option<usize>,
    /// People's answers.
    pub answers: Option<usize>,
    /// Rows of answers. A sheet has a row for each answer and for each unanswered question.
    pub rows: Option<usize>,
    /// Pages or slides.
    pub pages: Option<usize>,
}

impl fmt::Display for ReportCounts {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let parts = [
            self.parts.map(|n| tr!("report-count-parts", n = n)),
            self.questions.map(|n| tr!("questions-count", n = n)),
            self.answers.filter(|n| *n > 0).map(|n| tr!("bundles-n-answers", n = n)),
            self.pages.map(|n| tr!("report-count-pages", n = n)),
        ];
        f.write_str(&parts.into_iter().flatten().collect::<Vec<_>>().join(", "))
    }
}

impl ReportCounts {
    /// Returns the counts of JSON.
    pub(super) fn of_record(record: &RecordFacts) -> Self {
        Self {
            questions: Some(record.questions.len()),
            answers: Some(record.answer_count()),
            ..Self::default()
        }
    }

    /// Returns the counts of a sheet of answers.
    pub(super) fn of_rows(record: &RecordFacts) -> Self {
        let blank = record.questions.iter().filter(|it| it.answers.is_empty()).count();
        Self { rows: Some(record.answer_count() + blank), ..Self::of_record(record) }
    }

    /// Returns the counts of a presentation with this number of slides.
    pub(super) fn of_slides(slides: usize) -> Self {
        Self { pages: Some(slides), ..Self::default() }
    }

    /// Returns the counts of Word, Markdown and PDF.
    pub(super) fn of_document(document: &Document) -> Self {
        Self { parts: Some(document.contents().len()), ..Self::default() }
    }
}
