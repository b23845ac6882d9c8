//! The sheets of the record. Each holds one kind of data, and none repeats another.

use muster_core::{
    brief::Figure,
    finding::method_label,
    text::{i18n::tr, labels},
};
use muster_formats::answers::sheet::find_option;
use muster_system::local_time;

use super::{SheetCell, WorkbookSheet};
use crate::{
    actions, compose, csv,
    record::{QuestionFacts, RecordFacts},
};

/// Returns the sheets that have rows, after one that says that the file is for members.
pub(super) fn record_sheets(record: &RecordFacts) -> Vec<WorkbookSheet> {
    let mut sheets = vec![
        score_sheet(record),
        question_sheet(record),
        answer_sheet(record),
        agreed_sheet(record),
        check_sheet(record),
        target_sheet(record),
        finding_sheet(record),
        action_sheet(record),
        follow_up_sheet(record),
        comment_sheet(record),
        people_sheet(record),
        sign_off_sheet(record),
        meta_sheet(record),
    ];
    sheets.retain(|it| !it.rows.is_empty());
    sheets.insert(0, notice_sheet(record));
    sheets
}

fn sheet<const N: usize>(
    name: &str,
    header: [&str; N],
    rows: Vec<[SheetCell; N]>,
) -> WorkbookSheet {
    WorkbookSheet {
        name: name.to_owned(),
        header: header.map(str::to_owned).to_vec(),
        rows: rows.into_iter().map(Vec::from).collect(),
    }
}

/// Returns the remarks on the review, on marked devices, on late decisions, and on answers that are
/// missing from the file.
fn notice_sheet(record: &RecordFacts) -> WorkbookSheet {
    let mut remarks = record.review.remarks.clone();
    remarks.extend(record.people.iter().flat_map(|it| &it.marked_devices).cloned());
    let late = record.late_decisions.iter();
    remarks.extend(late.map(|it| tr!("overview-late-decision", what = it)));
    if record.review.facts.hides_answers {
        remarks.push(tr!("reports-answers-hidden").to_owned());
    } else if record.review.facts.sealed {
        let sealed = record.people.iter().filter(|it| it.sealed).count();
        remarks.push(tr!("reports-sealed", n = sealed.max(1)));
    }
    let rows = remarks.into_iter().map(|it| [SheetCell::Text(it)]).collect();
    sheet(tr!("reports-sheet-record"), [record.about], rows)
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

/// Returns every score, and then every tier.
fn score_sheet(record: &RecordFacts) -> WorkbookSheet {
    let mut rows = Vec::new();
    if let Some(result) = &record.result {
        let score = |it: &Figure| [SheetCell::text(&it.title), SheetCell::score(it.value.as_ref())];
        rows.extend(result.measures.iter().map(score));
        for ladder in &result.ladders {
            let title = labels::join_filled(&[&ladder.part, &ladder.title], ": ");
            let tier = ladder.reached.as_ref().map_or("", |it| &it.name);
            rows.push([SheetCell::Text(title), SheetCell::text(tier)]);
        }
    }
    sheet(tr!("reports-sheet-scores"), [tr!("reports-figure"), tr!("reports-value")], rows)
}

fn question_sheet(record: &RecordFacts) -> WorkbookSheet {
    let listed = record
        .questions
        .iter()
        .filter(|it| !it.rating.is_empty() || it.value.is_some() || it.disagreement.is_some());
    let rows = listed.map(|question| {
        let [reference, title, dimension] = question_cells(question);
        let spread = question.disagreement.as_ref();
        let range = spread.and_then(|it| it.range.as_ref());
        let splits = spread.is_some_and(|it| it.splits_tier);
        let value = question
            .value
            .as_ref()
            .map(|value| record.full_framework.as_level_number(&question.id, value));
        [
            reference,
            title,
            dimension,
            SheetCell::score(value.as_ref()),
            SheetCell::text(&question.rating),
            SheetCell::count(question.answers.len()),
            SheetCell::score(range.map(|(low, _)| low)),
            SheetCell::score(range.map(|(_, high)| high)),
            SheetCell::text(if splits { tr!("reports-yes") } else { "" }),
            SheetCell::text(&question.explanation),
        ]
    });
    let header = [
        tr!("reports-number"),
        tr!("reports-question-text"),
        tr!("reports-dimension"),
        tr!("reports-score"),
        tr!("reports-level-reached"),
        tr!("reports-people"),
        tr!("reports-lowest"),
        tr!("reports-highest"),
        tr!("reports-splits-tier"),
        tr!("reports-how"),
    ];
    sheet(tr!("reports-sheet-questions"), header, rows.collect())
}

/// Returns the answers in the form that can be imported again, with the numbers of levels instead
/// of their ids.
fn answer_sheet(record: &RecordFacts) -> WorkbookSheet {
    let framework = &record.full_framework;
    let number = |question: &str, level: &str| {
        let node = framework.node(&question.parse().ok()?)?;
        let number = labels::level_number(framework, node, &level.parse().ok()?)?;
        // In some scales, the import can't tell a level by its number alone.
        let imported = find_option(framework.scale_of(node)?, &number.to_string())?;
        (imported.id.as_str() == level).then_some(number)
    };
    let mut sheet = WorkbookSheet::of_text(tr!("reports-sheet-answers"), csv::answer_rows(record));
    for row in &mut sheet.rows {
        if let [SheetCell::Text(question), level, ..] = row.as_mut_slice()
            && let SheetCell::Text(id) = level
            && let Some(number) = number(question, id)
        {
            *level = SheetCell::count(number);
        }
    }
    sheet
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

fn check_sheet(record: &RecordFacts) -> WorkbookSheet {
    let rows = record.checks.iter().chain(&record.other_checks).map(|it| {
        [
            SheetCell::text(&it.subject),
            SheetCell::text(labels::capitalize(&it.level)),
            SheetCell::text(method_label(it.method)),
            SheetCell::day(Some(it.date)),
            SheetCell::text(&it.by),
            SheetCell::text(&it.seen),
            SheetCell::text(it.evidence.join("; ")),
            SheetCell::text(it.describe_state()),
            SheetCell::text(&it.id),
            SheetCell::text(it.retests.join("; ")),
        ]
    });
    let header = [
        tr!("reports-question"),
        tr!("reports-level"),
        tr!("reports-basis"),
        tr!("reports-date"),
        tr!("reports-by"),
        tr!("brief-seen"),
        tr!("reports-evidence-head"),
        tr!("plan-field-status"),
        tr!("package-check"),
        tr!("reports-check-retests"),
    ];
    sheet(tr!("report-section-checks"), header, rows.collect())
}

fn finding_sheet(record: &RecordFacts) -> WorkbookSheet {
    let rows = record.findings.iter().map(|row| {
        let it = &row.facts;
        let actions = record.actions.iter().filter(|action| row.actions.contains(&action.facts.id));
        let titles: Vec<&str> = actions.map(|action| action.facts.title.as_str()).collect();
        let state =
            if it.is_proposed { tr!("reports-proposed") } else { labels::finding_state(it.state) };
        [
            SheetCell::count(it.number),
            SheetCell::text(&it.title),
            SheetCell::text(labels::severity(it.severity)),
            SheetCell::text(labels::capitalize(state)),
            SheetCell::day(row.closed_on),
            SheetCell::text(&it.note),
            SheetCell::text(&it.observation),
            SheetCell::text(&it.consequence),
            SheetCell::text(&it.next_step),
            SheetCell::text(&it.response),
            SheetCell::text(it.subjects.join("\n")),
            SheetCell::text(titles.join("\n")),
        ]
    });
    let header = [
        tr!("reports-number"),
        tr!("brief-finding"),
        tr!("brief-severity"),
        tr!("reports-state"),
        tr!("reports-closed-on"),
        tr!("reports-note"),
        tr!("brief-observed"),
        tr!("results-findings-consequence"),
        tr!("brief-next-step"),
        tr!("results-findings-response"),
        tr!("reports-sheet-questions"),
        tr!("reports-sheet-actions"),
    ];
    sheet(tr!("report-section-findings"), header, rows.collect())
}

fn target_sheet(record: &RecordFacts) -> WorkbookSheet {
    let rows = record.settings.targets.iter().map(|target| {
        let at = local_time::format_minute(target.current.at);
        [&target.title, &target.current.text, &target.current.by, &at]
            .map(|it| SheetCell::text(it.as_str()))
    });
    let later_targets = record.settings.later_targets.iter();
    let later_targets = later_targets.map(|it| [it.as_str(), "", "", ""].map(SheetCell::text));
    let header =
        [tr!("reports-where"), tr!("reports-target"), tr!("reports-by"), tr!("reports-when")];
    sheet(tr!("reports-targets"), header, rows.chain(later_targets).collect())
}

/// Returns the actions with their ids, in the language of the report. They can be imported again.
fn action_sheet(record: &RecordFacts) -> WorkbookSheet {
    let mut rows = actions::table_rows(&record.exported_actions);
    // The record has no email addresses, which are the last column.
    for row in &mut rows {
        row.pop();
    }
    csv::sheet_language().translate_actions(&mut rows);
    WorkbookSheet::of_text(tr!("reports-sheet-actions"), rows)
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
    let rows = about_questions.chain(about_actions).map(|(about, comment)| {
        let at = local_time::format_minute(comment.at);
        [&about, &comment.text, &comment.by, &at].map(|it| SheetCell::text(it.as_str()))
    });
    let header =
        [tr!("reports-where"), tr!("reports-comment"), tr!("reports-by"), tr!("reports-when")];
    sheet(tr!("report-section-comments"), header, rows.collect())
}

fn people_sheet(record: &RecordFacts) -> WorkbookSheet {
    let mut rows = Vec::new();
    if let Some(table) = compose::people_table(record) {
        rows.push(table.columns.into_iter().map(|it| it.title).collect());
        rows.extend(
            table.rows.into_iter().map(|row| row.into_iter().map(|it| it.text()).collect()),
        );
    }
    WorkbookSheet::of_text(tr!("reports-sheet-people"), rows)
}

fn meta_sheet(record: &RecordFacts) -> WorkbookSheet {
    let facts = compose::recorded_method_facts(record).into_iter();
    let rows = facts.map(|(label, value)| [label, value].map(SheetCell::Text)).collect();
    sheet(tr!("reports-sheet-meta"), [tr!("reports-what"), tr!("reports-which")], rows)
}

fn sign_off_sheet(record: &RecordFacts) -> WorkbookSheet {
    let rows = record.sign_off.people.iter().map(|person| {
        [&person.name, &person.text, &person.fingerprint, &person.note]
            .map(|it| SheetCell::text(it.as_str()))
    });
    let header = [
        tr!("reports-who"),
        tr!("reports-signature"),
        tr!("reports-fingerprint"),
        tr!("reports-note"),
    ];
    sheet(tr!("report-section-sign-off"), header, rows.collect())
}
