//! The sheets of the record: answers, agreed answers, comments and people, with names.

use muster_core::{
    collect::recording,
    text::{i18n::tr, labels},
};
use muster_system::local_time;

use super::{
    SheetCell, WorkbookSheet,
    sheets::{action_sheet, method_sheet, result_sheets, sheet, table_sheet},
};
use crate::{
    actions, compose, csv,
    record::{QuestionFacts, RecordFacts, RespondentAnswer, StatedAnswer},
};

/// Returns the sheets that have rows, after one that says that the file is for members.
pub(super) fn record_sheets(record: &RecordFacts) -> Vec<WorkbookSheet> {
    let mut sheets = result_sheets(&record.report);
    sheets.extend([
        table_sheet(tr!("reports-sheet-applicability"), compose::recorded_applicability(record)),
        answer_sheet(record),
        question_sheet(record),
        agreed_sheet(record),
        late_decision_sheet(record),
        target_sheet(record),
        action_sheet(&record.action_facts()),
        follow_up_sheet(record),
        comment_sheet(record),
        table_sheet(tr!("reports-sheet-people"), compose::people_table(record)),
        sign_off_sheet(record),
        method_sheet(compose::recorded_method_facts(record)),
        action_import_sheet(record),
        WorkbookSheet::of_text(tr!("reports-sheet-import"), csv::answer_rows(record)),
    ]);
    sheets.retain(|it| !it.rows.is_empty());
    sheets.insert(0, notice_sheet(record));
    sheets
}

/// Returns the remarks on the review, on marked devices, and on answers that are missing from the file.
fn notice_sheet(record: &RecordFacts) -> WorkbookSheet {
    let mut remarks = record.review.remarks.clone();
    remarks.extend(record.people.iter().flat_map(|it| &it.marked_devices).cloned());
    if record.report.review.hides_answers {
        remarks.push(tr!("reports-answers-hidden").to_owned());
    } else if record.report.review.sealed {
        let sealed = record.people.iter().filter(|it| it.sealed).count();
        remarks.push(tr!("reports-sealed", n = sealed.max(1)));
    }
    let rows = remarks.into_iter().map(|it| [SheetCell::Text(it)]).collect();
    sheet(tr!("reports-sheet-record"), [record.about], rows)
}

/// Returns the remarks on an answer, beginning with the member who recorded it for a guest.
fn describe_remarks(answer: &RespondentAnswer) -> String {
    let mut remarks = Vec::new();
    if let Some(it) = answer.counted.as_ref().and_then(|it| it.recording.as_ref()) {
        remarks.push(recording::describe(it.route, &it.by, it.date));
        remarks.extend(it.changed_by.as_deref().map(recording::describe_change));
    }
    remarks.push(csv::describe_remarks(answer));
    remarks.retain(|it| !it.is_empty());
    remarks.join("; ")
}

/// Returns the cell with the number of a level.
fn level_cell(number: Option<usize>) -> SheetCell {
    number.map_or_else(|| SheetCell::text(""), SheetCell::count)
}

/// Returns the cells that identify the question of a row.
fn question_cells(question: &QuestionFacts) -> [SheetCell; 3] {
    let title = if question.title.is_empty() { question.id.as_str() } else { &question.title };
    [
        SheetCell::text(&question.reference),
        SheetCell::text(title),
        SheetCell::text(&question.dimension),
    ]
}

fn answer_sheet(record: &RecordFacts) -> WorkbookSheet {
    let mut rows = Vec::new();
    for question in &record.questions {
        let row = |answer: Option<&StatedAnswer>, by: &str, remark: String| {
            let [reference, title, dimension] = question_cells(question);
            let basis = answer.map(|it| labels::describe_basis(it.basis, &it.evidence));
            let evidence = answer.map_or_else(String::new, |it| it.evidence.join("; "));
            [
                reference,
                title,
                dimension,
                level_cell(answer.and_then(|it| it.level)),
                SheetCell::text(answer.map_or("", |it| &it.text)),
                SheetCell::text(by),
                SheetCell::text(answer.map_or("", |it| &it.note)),
                SheetCell::text(basis.unwrap_or_default()),
                SheetCell::text(evidence),
                SheetCell::text(remark),
            ]
        };
        if question.answers.is_empty() {
            rows.push(row(None, "", String::new()));
        }
        let answers = question.answers.iter();
        rows.extend(answers.map(|it| row(it.counted.as_ref(), &it.by, describe_remarks(it))));
    }
    let header = [
        tr!("reports-number"),
        tr!("reports-question-text"),
        tr!("reports-dimension"),
        tr!("reports-level"),
        tr!("reports-answer"),
        tr!("reports-person"),
        tr!("reports-comment"),
        tr!("reports-basis"),
        tr!("reports-evidence-head"),
        tr!("reports-remark"),
    ];
    sheet(tr!("reports-sheet-answers"), header, rows)
}

fn question_sheet(record: &RecordFacts) -> WorkbookSheet {
    let listed =
        record.questions.iter().filter(|it| it.value.is_some() || it.disagreement.is_some());
    let rows = listed.map(|it| {
        let [reference, title, dimension] = question_cells(it);
        let spread = it.disagreement.as_ref();
        let range = spread.and_then(|it| it.range.as_ref());
        let splits = spread.is_some_and(|it| it.splits_tier);
        let value = it
            .value
            .as_ref()
            .map(|value| record.report.full_framework.as_level_number(&it.id, value));
        [
            reference,
            title,
            dimension,
            SheetCell::score(value.as_ref()),
            SheetCell::count(it.answers.len()),
            SheetCell::score(range.map(|it| &it.0)),
            SheetCell::score(range.map(|it| &it.1)),
            SheetCell::text(if splits { tr!("reports-yes") } else { "" }),
            SheetCell::text(&it.explanation),
        ]
    });
    let header = [
        tr!("reports-number"),
        tr!("reports-question-text"),
        tr!("reports-dimension"),
        tr!("reports-score"),
        tr!("reports-people"),
        tr!("reports-lowest"),
        tr!("reports-highest"),
        tr!("reports-splits-tier"),
        tr!("reports-how"),
    ];
    sheet(tr!("reports-sheet-questions"), header, rows.collect())
}

fn agreed_sheet(record: &RecordFacts) -> WorkbookSheet {
    let all =
        record.questions.iter().flat_map(|it| it.agreed.iter().map(move |agreed| (it, agreed)));
    let rows = all.map(|(question, it)| {
        let [reference, title, _] = question_cells(question);
        let dissent: Vec<String> = it
            .dissent
            .iter()
            .map(
                |(name, reason)| {
                    if reason.is_empty() { name.clone() } else { format!("{name}: {reason}") }
                },
            )
            .collect();
        [
            reference,
            title,
            level_cell(it.level),
            SheetCell::text(&it.text),
            SheetCell::text(labels::decision(it.decision)),
            SheetCell::text(&it.reason),
            SheetCell::text(dissent.join("; ")),
            SheetCell::text(&it.by),
            SheetCell::text(if it.counts { tr!("reports-yes") } else { tr!("reports-no") }),
        ]
    });
    let header = [
        tr!("reports-number"),
        tr!("reports-question-text"),
        tr!("reports-level"),
        tr!("reports-answer"),
        tr!("reports-decision"),
        tr!("reports-reason"),
        tr!("reports-dissent-head"),
        tr!("reports-by"),
        tr!("reports-counts"),
    ];
    sheet(tr!("report-section-agreed"), header, rows.collect())
}

fn late_decision_sheet(record: &RecordFacts) -> WorkbookSheet {
    let rows = record.late_decisions.iter().map(|it| [SheetCell::text(it)]).collect();
    sheet(tr!("reports-late-decisions"), [tr!("reports-what")], rows)
}

fn target_sheet(record: &RecordFacts) -> WorkbookSheet {
    let rows = record.settings.targets.iter().map(|it| {
        let at = local_time::format_minute(it.current.at);
        [&it.title, &it.current.text, &it.current.by, &at].map(|it| SheetCell::text(it.as_str()))
    });
    let later_targets = record.settings.later_targets.iter();
    let later_targets = later_targets.map(|it| [it.as_str(), "", "", ""].map(SheetCell::text));
    let header =
        [tr!("reports-where"), tr!("reports-target"), tr!("reports-by"), tr!("reports-when")];
    sheet(tr!("reports-targets"), header, rows.chain(later_targets).collect())
}

/// Returns the actions with their ids, in the language of the report. They can be imported again.
fn action_import_sheet(record: &RecordFacts) -> WorkbookSheet {
    let mut rows = actions::table_rows(&record.action_facts());
    csv::sheet_language().translate_actions(&mut rows);
    WorkbookSheet::of_text(tr!("reports-sheet-actions-import"), rows)
}

fn follow_up_sheet(record: &RecordFacts) -> WorkbookSheet {
    let rows = record.follow_ups.iter().map(|it| [SheetCell::text(it)]);
    sheet(tr!("plan-between-reviews"), [tr!("plan-between-reviews")], rows.collect())
}

fn comment_sheet(record: &RecordFacts) -> WorkbookSheet {
    let about_questions = record.questions.iter().flat_map(|it| {
        it.comments.iter().map(move |comment| (compose::question_title(it), comment))
    });
    let about_actions = record
        .actions
        .iter()
        .flat_map(|it| it.comments.iter().map(move |comment| (it.facts.title.clone(), comment)));
    let rows = about_questions.chain(about_actions).map(|(about, it)| {
        let at = local_time::format_minute(it.at);
        [&about, &it.text, &it.by, &at].map(|it| SheetCell::text(it.as_str()))
    });
    let header =
        [tr!("reports-where"), tr!("reports-comment"), tr!("reports-by"), tr!("reports-when")];
    sheet(tr!("report-section-comments"), header, rows.collect())
}

fn sign_off_sheet(record: &RecordFacts) -> WorkbookSheet {
    let rows = record.sign_off.people.iter().map(|it| {
        [&it.name, &it.text, &it.fingerprint, &it.note].map(|it| SheetCell::text(it.as_str()))
    });
    let header = [
        tr!("reports-who"),
        tr!("reports-signature"),
        tr!("reports-fingerprint"),
        tr!("reports-note"),
    ];
    sheet(tr!("report-section-sign-off"), header, rows.collect())
}
