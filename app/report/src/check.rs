//! Verification of a finished report: its content is counted and compared with the document.

use std::{
    fmt,
    io::{self, Read as _},
};

use muster_formats::sheet;

use super::{
    ReportError,
    actions::{PlanFormat, calendar},
    document::Document,
    docx,
    facts::ReportFacts,
    options::{ReportFormat, ReportOptions, ReportSection},
    slides, workbook,
};

/// Counts of a report's contents. A count is `None` if it can't be read from a file of this format.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ReportCounts {
    /// Number of sections of a document, or of sheets of a workbook.
    pub parts: Option<usize>,
    pub questions: Option<usize>,
    /// People's answers.
    pub answers: Option<usize>,
    /// Rows of answers. A sheet has a row for each answer and for each unanswered question. In a Word document, people
    /// with the same answer share a row.
    pub rows: Option<usize>,
    /// Pages or slides.
    pub pages: Option<usize>,
}

impl fmt::Display for ReportCounts {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let all = [
            (self.parts, "part", "parts"),
            (self.questions, "question", "questions"),
            (self.answers, "answer", "answers"),
            (self.pages, "page", "pages"),
        ];
        let parts = all.into_iter().filter_map(|(n, one, many)| Some((n?, one, many)));
        let parts: Vec<String> =
            parts.map(|(n, one, many)| muster_view::text::labels::count(n, one, many)).collect();
        f.write_str(&parts.join(", "))
    }
}

impl ReportCounts {
    /// Returns the counts expected in JSON.
    pub(super) fn of_facts(facts: &ReportFacts) -> Self {
        Self {
            parts: None,
            questions: Some(facts.questions.len()),
            answers: Some(facts.answer_count()),
            rows: None,
            pages: None,
        }
    }

    /// Returns the counts expected in a CSV sheet.
    pub(super) fn of_rows(facts: &ReportFacts) -> Self {
        let blank = facts.questions.iter().filter(|it| it.answers.is_empty()).count();
        Self { rows: Some(facts.answer_count() + blank), ..Self::of_facts(facts) }
    }

    /// Returns the counts expected in a workbook with the sections of `options`.
    pub(super) fn of_sheets(facts: &ReportFacts, options: &ReportOptions) -> Self {
        if options.includes(ReportSection::Answers) {
            return Self::of_rows(facts);
        }
        Self { parts: None, questions: None, answers: Some(0), rows: Some(0), pages: None }
    }

    /// Returns the counts expected in a Word document.
    pub(super) fn of_word_document(document: &Document) -> Self {
        Self { rows: Some(document.answer_lines()), ..Self::of_document(document) }
    }

    /// Returns the counts of a presentation with this number of slides.
    pub(super) fn of_slides(slides: usize) -> Self {
        Self { parts: None, questions: None, answers: None, rows: None, pages: Some(slides) }
    }

    /// Returns the counts expected in HTML, Markdown and PDF.
    pub(super) fn of_document(document: &Document) -> Self {
        Self {
            parts: Some(document.sections.len()),
            questions: None,
            answers: Some(document.answer_count()),
            rows: None,
            pages: None,
        }
    }
}

/// Counts found in a file.
pub(super) struct FoundCounts(ReportCounts);

impl FoundCounts {
    /// Parses `bytes` as a file of `format`, and counts its content.
    pub(super) fn read(bytes: &[u8], format: ReportFormat) -> Result<Self, ReportError> {
        let counts = match format {
            ReportFormat::Json => count_json(bytes)?,
            ReportFormat::Csv => count_csv(bytes)?,
            ReportFormat::Xlsx => count_xlsx(bytes)?,
            ReportFormat::Html => count_html(text(bytes)?),
            ReportFormat::Markdown => count_markdown(text(bytes)?),
            ReportFormat::Docx => count_docx(bytes)?,
            ReportFormat::Pptx => {
                ReportCounts::of_slides(slides::count_slides(bytes).map_err(unreadable)?)
            }
            ReportFormat::Pdf => count_pdf(bytes)?,
        };
        Ok(Self(counts))
    }

    /// Compares the counts of a file with the expected ones, as far as both are known.
    pub(super) fn compare(&self, expected: ReportCounts) -> Result<(), ReportError> {
        let matches = |a: Option<usize>, b: Option<usize>| a.zip(b).is_none_or(|(a, b)| a == b);
        let found = self.0;
        let is_complete = matches(found.parts, expected.parts)
            && matches(found.questions, expected.questions)
            && matches(found.answers, expected.answers)
            && matches(found.rows, expected.rows)
            && matches(found.pages, expected.pages);
        if is_complete {
            Ok(())
        } else {
            Err(ReportError::Incomplete { expected: Box::new(expected), found: Box::new(found) })
        }
    }
}

/// Parses `bytes` as the file of a plan, and counts its actions.
pub(super) fn count_actions(bytes: &[u8], format: PlanFormat) -> Result<usize, ReportError> {
    match format {
        PlanFormat::Csv => {
            let mut reader = ::csv::Reader::from_reader(bytes);
            let rows: Result<Vec<_>, _> = reader.records().collect();
            Ok(rows.map_err(unreadable)?.len())
        }
        PlanFormat::Xlsx => {
            let rows = sheet::count_rows(bytes).map_err(unreadable)?;
            rows.get("Actions").copied().ok_or_else(|| unreadable("the sheet Actions is missing"))
        }
        PlanFormat::Ics => {
            let lines = calendar::unfold_lines(text(bytes)?);
            let count = |line: &str| lines.iter().filter(|it| *it == line).count();
            let ids = lines.iter().filter(|it| it.starts_with("UID:muster-action-")).count();
            match (count("BEGIN:VTODO"), count("END:VTODO")) {
                (started, ended) if started == ended && started == ids => Ok(started),
                _ => Err(unreadable("a task is torn")),
            }
        }
        PlanFormat::Poam => {
            let file: serde_json::Value = serde_json::from_slice(bytes).map_err(unreadable)?;
            let items = file.pointer("/plan-of-action-and-milestones/poam-items");
            Ok(items.and_then(|it| it.as_array()).map_or(0, Vec::len))
        }
    }
}

fn unreadable(what: impl fmt::Display) -> ReportError {
    ReportError::Unreadable(what.to_string())
}

fn text(bytes: &[u8]) -> Result<&str, ReportError> {
    std::str::from_utf8(bytes).map_err(unreadable)
}

fn count_json(bytes: &[u8]) -> Result<ReportCounts, ReportError> {
    let file: serde_json::Value = serde_json::from_slice(bytes).map_err(unreadable)?;
    let questions = file.pointer("/body/questions").and_then(|it| it.as_array());
    let questions = questions.ok_or_else(|| unreadable("there are no questions"))?;
    // `voices` is the JSON key of a question's answers.
    let answer_count =
        |it: &serde_json::Value| it.get("voices").and_then(|it| it.as_array()).map_or(0, Vec::len);
    Ok(ReportCounts {
        parts: None,
        questions: Some(questions.len()),
        answers: Some(questions.iter().map(answer_count).sum()),
        rows: None,
        pages: None,
    })
}

/// Counts questions, and rows with an answer or a remark.
fn count_csv(bytes: &[u8]) -> Result<ReportCounts, ReportError> {
    let mut reader = ::csv::Reader::from_reader(bytes);
    let mut questions = std::collections::BTreeSet::new();
    let (mut answers, mut rows) = (0, 0);
    for record in reader.records() {
        let record = record.map_err(unreadable)?;
        rows += 1;
        questions.insert(record.get(0).unwrap_or_default().to_owned());
        let has_text = |nth: usize| record.get(nth).is_some_and(|it| !it.is_empty());
        // If a person's only answer is late or conflicting, the row has just a remark. It still counts as an answer.
        let remark_column = sheet::COLUMNS.len() + sheet::INFO_COLUMNS.len();
        answers += usize::from((1..sheet::COLUMNS.len()).any(has_text) || has_text(remark_column));
    }
    Ok(ReportCounts {
        parts: None,
        questions: Some(questions.len()),
        answers: Some(answers),
        rows: Some(rows),
        pages: None,
    })
}

fn count_xlsx(bytes: &[u8]) -> Result<ReportCounts, ReportError> {
    let sheets = sheet::count_rows(bytes).map_err(unreadable)?;
    Ok(ReportCounts {
        parts: Some(sheets.len()),
        questions: None,
        answers: None,
        rows: Some(sheets.get(workbook::answers_sheet_name()).copied().unwrap_or_default()),
        pages: None,
    })
}

fn count_html(text: &str) -> ReportCounts {
    let people = text.split("data-people=\"").skip(1).filter_map(|it| it.split_once('"'));
    let people = people.filter_map(|it| it.0.parse::<usize>().ok());
    ReportCounts {
        parts: Some(text.matches("<section id=").count()),
        questions: None,
        answers: Some(people.sum()),
        rows: None,
        pages: None,
    }
}

fn count_markdown(text: &str) -> ReportCounts {
    let answers = text.lines().filter(|it| it.starts_with("+ **")).map(|it| {
        // The number of people is in brackets after the names.
        let people = it.split_once("** (").and_then(|it| it.1.split_once(' '));
        people.and_then(|it| it.0.parse::<usize>().ok()).unwrap_or(1)
    });
    ReportCounts {
        parts: Some(text.lines().filter(|it| it.starts_with("## ")).count()),
        questions: None,
        answers: Some(answers.sum()),
        rows: None,
        pages: None,
    }
}

/// Counts the paragraphs with the style of answers.
fn count_docx(bytes: &[u8]) -> Result<ReportCounts, ReportError> {
    let mut archive = zip::ZipArchive::new(io::Cursor::new(bytes)).map_err(unreadable)?;
    let mut part = archive.by_name("word/document.xml").map_err(unreadable)?;
    let mut text = String::new();
    part.read_to_string(&mut text).map_err(unreadable)?;
    let answer_style = format!("<w:pStyle w:val=\"{}\"", docx::ANSWER_STYLE);
    Ok(ReportCounts {
        parts: None,
        questions: None,
        answers: None,
        rows: Some(text.matches(&answer_style).count()),
        pages: None,
    })
}

fn count_pdf(bytes: &[u8]) -> Result<ReportCounts, ReportError> {
    let pages = Some(muster_pdf::count_pages(bytes).map_err(unreadable)?);
    Ok(ReportCounts { parts: None, questions: None, answers: None, rows: None, pages })
}
