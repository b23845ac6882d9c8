//! All answers as a CSV sheet, which Muster can import again.

use muster_core::text::{
    i18n::{self, tr},
    recording,
};
use muster_formats::answers::sheet::{
    self, COLUMNS, INFO_COLUMNS, REMARK, RESPONDENT, SheetLanguage,
};
use muster_scoring::answer::Answer;

use super::record::{LateAnswer, QuestionFacts, RecordFacts, RespondentAnswer, StatedAnswer};

/// Writes every answer, one row for each person and question.
pub(super) fn write_csv(record: &RecordFacts) -> Vec<u8> {
    let mut rows = answer_rows(record);
    for cell in rows.iter_mut().flatten() {
        // The sheet may be printed to a terminal, so control characters are removed.
        cell.retain(|character| !character.is_control() || character == '\n' || character == '\t');
    }
    sheet::write_csv(&rows)
}

/// Returns the header, then one row for each answer. An unanswered question has one row, too.
pub(super) fn answer_rows(record: &RecordFacts) -> Vec<Vec<String>> {
    let header = COLUMNS.iter().chain(&INFO_COLUMNS).chain(&[REMARK, RESPONDENT]);
    let mut out = vec![header.map(|it| (*it).to_owned()).collect()];
    for question in &record.questions {
        if question.answers.is_empty() {
            out.push(answer_row(record, question, None));
        }
        out.extend(question.answers.iter().map(|it| answer_row(record, question, Some(it))));
    }
    sheet_language().translate_answers(&mut out);
    out
}

/// Returns the language of the report, as the language of sheets that can be imported again.
pub(super) fn sheet_language() -> SheetLanguage {
    SheetLanguage(i18n::current_locale())
}

fn answer_row(
    record: &RecordFacts,
    question: &QuestionFacts,
    respondent_answer: Option<&RespondentAnswer>,
) -> Vec<String> {
    let answer = respondent_answer.and_then(|it| it.counted.as_ref()).map(to_answer);
    let mut cells = sheet::cells_of(&record.full_framework, &question.id, answer.as_ref());
    cells.push(question.dimension.clone());
    cells.push(question.title.clone());
    cells.push(respondent_answer.map_or_default(describe_remarks));
    cells.push(respondent_answer.map_or_else(String::new, |it| it.by.clone()));
    cells
}

fn to_answer(stated: &StatedAnswer) -> Answer {
    Answer {
        value: stated.value.clone(),
        note: stated.note.clone(),
        basis: stated.basis,
        evidence: stated.evidence.iter().map(|it| it.as_str().into()).collect(),
        recording: None,
    }
}

/// Returns remarks about an answer: the member who recorded it for a guest, a marked device,
/// changes after the reveal, and different answers of the same person's other devices.
fn describe_remarks(answer: &RespondentAnswer) -> String {
    let describe = |stated: Option<&StatedAnswer>| match stated {
        Some(it) if it.note.is_empty() => it.text.clone(),
        Some(it) => format!("{}: {}", it.text, it.note),
        None => tr!("labels-taken-back").to_owned(),
    };
    let late = answer.late.as_ref().map(|it| match it {
        LateAnswer::Changed(new) => describe(Some(new)),
        LateAnswer::TakenBack => describe(None),
    });
    let late = late.map(|it| tr!("reports-remark-late", what = it));
    let conflicting = answer.conflicting_values.iter();
    let conflicting =
        conflicting.map(|it| tr!("reports-remark-conflict", what = describe(it.as_ref())));
    let marked_device = answer.counted.as_ref().and_then(|it| it.marked_device.clone());
    let mut remarks = Vec::new();
    if let Some(it) = answer.counted.as_ref().and_then(|it| it.recording.as_ref()) {
        remarks.push(recording::describe(it.route, &it.by, it.date));
        remarks.extend(it.changed_by.as_deref().map(recording::describe_change));
    }
    remarks.extend(marked_device.into_iter().chain(late).chain(conflicting));
    remarks.join("; ")
}
