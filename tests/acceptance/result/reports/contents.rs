//! Parses finished files again and counts their contents, to check that a writer left nothing out.

use std::collections::BTreeSet;

use muster_core::text::i18n::{self, Locale};
use muster_formats::answers::sheet;
use muster_report::{
    FinishedReport, ReportCounts, ReportFormat,
    actions::{FinishedPlan, PlanFormat},
};
use serde_json::Value;

use super::archive_files;

const NO_COUNTS: ReportCounts =
    ReportCounts { parts: None, questions: None, answers: None, rows: None, pages: None };

/// Checks that the file of `report` can be parsed, and has as much content as the report states.
pub(crate) fn check_contents(report: &FinishedReport, format: ReportFormat, language: Locale) {
    let bytes = report.bytes.as_slice();
    let stated = report.counts;
    let found = match format {
        ReportFormat::Json => count_json(bytes),
        ReportFormat::Csv => count_csv(bytes),
        ReportFormat::Xlsx => count_xlsx(bytes, language),
        ReportFormat::Markdown => count_markdown(text(bytes)),
        ReportFormat::Docx => count_docx(bytes),
        ReportFormat::Pptx => count_pptx(bytes),
        ReportFormat::Pdf => ReportCounts {
            pages: Some(crate::result::typesetting::count_pages(bytes)),
            ..NO_COUNTS
        },
    };
    // A file shows only some of the counts. Each of them must be stated, and right.
    let merged = ReportCounts {
        parts: found.parts.or(stated.parts),
        questions: found.questions.or(stated.questions),
        answers: found.answers.or(stated.answers),
        rows: found.rows.or(stated.rows),
        pages: found.pages.or(stated.pages),
    };
    assert_eq!(merged, stated, "{}", format.name());
}

/// Checks that the file of `plan` can be parsed, and has every action.
pub(crate) fn check_actions(plan: &FinishedPlan, format: PlanFormat) {
    let bytes = plan.bytes.as_slice();
    let found = match format {
        PlanFormat::Csv => csv_records(bytes).len(),
        PlanFormat::Xlsx => sheet::count_rows(bytes).unwrap()["Actions"],
        PlanFormat::Ics => {
            let unfolded = text(bytes).replace("\r\n ", "");
            let count = |start| unfolded.lines().filter(|it| it.starts_with(start)).count();
            let ids = count("UID:muster-action-");
            assert_eq!((count("BEGIN:VTODO"), count("END:VTODO")), (ids, ids), "{unfolded}");
            ids
        }
    };
    assert_eq!(found, plan.actions, "{}", format.name());
}

fn text(bytes: &[u8]) -> &str {
    std::str::from_utf8(bytes).unwrap()
}

fn csv_records(bytes: &[u8]) -> Vec<csv::StringRecord> {
    csv::Reader::from_reader(bytes).records().map(Result::unwrap).collect()
}

fn count_json(bytes: &[u8]) -> ReportCounts {
    let file: Value = serde_json::from_slice(bytes).unwrap();
    let questions = file["body"]["questions"].as_array().unwrap();
    let answers = questions.iter().map(|it| it["answers"].as_array().unwrap().len());
    ReportCounts { questions: Some(questions.len()), answers: Some(answers.sum()), ..NO_COUNTS }
}

/// Counts questions, and rows with an answer or a remark.
fn count_csv(bytes: &[u8]) -> ReportCounts {
    let records = csv_records(bytes);
    let questions: BTreeSet<&str> = records.iter().map(|it| &it[0]).collect();
    // If a person's only answer is late or conflicting, the row has just a remark. It still counts
    // as an answer.
    let remark_column = sheet::COLUMNS.len() + sheet::INFO_COLUMNS.len();
    let answers = records.iter().filter(|record| {
        let mut columns = (1..sheet::COLUMNS.len()).chain([remark_column]);
        columns.any(|column| record.get(column).is_some_and(|it| !it.is_empty()))
    });
    ReportCounts {
        questions: Some(questions.len()),
        answers: Some(answers.count()),
        rows: Some(records.len()),
        ..NO_COUNTS
    }
}

fn count_xlsx(bytes: &[u8], language: Locale) -> ReportCounts {
    let name = i18n::with_locale(language, || i18n::plain("reports-sheet-answers"));
    let rows = sheet::count_rows(bytes).unwrap().remove(name).unwrap_or_default();
    ReportCounts { rows: Some(rows), ..NO_COUNTS }
}

fn count_markdown(text: &str) -> ReportCounts {
    let parts = text.lines().filter(|it| it.starts_with("## ")).count();
    ReportCounts { parts: Some(parts), ..NO_COUNTS }
}

/// Counts the headings of sections. A single page has none.
fn count_docx(bytes: &[u8]) -> ReportCounts {
    let headings = archive_files(bytes)["word/document.xml"].matches("\"Heading1\"").count();
    ReportCounts { parts: Some(headings), ..NO_COUNTS }
}

fn count_pptx(bytes: &[u8]) -> ReportCounts {
    let slides = archive_files(bytes).into_keys().filter(|it| it.starts_with("ppt/slides/slide"));
    ReportCounts { pages: Some(slides.count()), ..NO_COUNTS }
}
