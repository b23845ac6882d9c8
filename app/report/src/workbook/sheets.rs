//! The sheets of the record that hold the result and the plan.

use muster_base::money::Money;
use muster_core::{
    plan::PlanAction,
    result::brief::to_lines,
    text::{i18n::tr, labels},
};

use super::{SheetCell, WorkbookSheet};
use crate::{compose, document::Table, facts::ReportFacts, options::ReportSection};

/// First year that Excel can store as a date.
const FIRST_YEAR: u16 = 1900;

/// Returns the sheets about the result.
pub(super) fn result_sheets(facts: &ReportFacts) -> Vec<WorkbookSheet> {
    vec![
        summary_sheet(facts),
        finding_sheet(facts),
        table_sheet(ReportSection::Checks.title(), compose::check_table(facts)),
        dimension_sheet(facts),
        gap_sheet(facts),
        trend_sheet(facts),
        value_sheet(facts),
    ]
}

pub(super) fn sheet<const N: usize>(
    name: &str,
    header: [&str; N],
    rows: Vec<[SheetCell; N]>,
) -> WorkbookSheet {
    WorkbookSheet {
        name: name.to_owned(),
        header: header.map(str::to_owned).to_vec(),
        rows: rows.into_iter().map(Vec::from).collect(),
        charted_columns: Vec::new(),
    }
}

fn pair(label: &str, value: impl Into<String>) -> [SheetCell; 2] {
    [SheetCell::text(label), SheetCell::text(value)]
}

fn summary_sheet(facts: &ReportFacts) -> WorkbookSheet {
    let review = &facts.review;
    let mut rows = vec![pair(tr!("reports-title"), compose::title(facts))];
    rows.extend((!review.marking.is_empty()).then(|| pair(tr!("brief-marking"), &review.marking)));
    let first_page = compose::first_page_facts(facts, &review.later_changes);
    rows.extend(first_page.into_iter().map(|(label, value)| pair(&label, value)));
    rows.extend(facts.later_targets.iter().map(|it| pair(tr!("reports-note"), it)));
    rows.extend(compose::draft_notice(facts).map(|it| pair(tr!("reports-state"), it)));
    if let Some(brief) = &facts.brief {
        let texts = [
            (tr!("reports-result"), brief.headline.to_string()),
            (
                tr!("report-section-summary"),
                labels::join_filled(&[&brief.lead(), &brief.summary], " "),
            ),
            (tr!("reports-reason"), brief.reasons.join("\n")),
            (tr!("brief-strengths"), to_lines(&brief.strengths).join("\n")),
            (tr!("brief-since"), to_lines(&brief.since).join("\n")),
            (
                tr!("brief-request"),
                facts.page.as_ref().map(|it| it.decision.clone()).unwrap_or_default(),
            ),
            (tr!("brief-firmness"), to_lines(&brief.firmness).join("\n")),
        ];
        rows.extend(
            texts.into_iter().filter(|it| !it.1.is_empty()).map(|(label, it)| pair(label, it)),
        );
    }
    sheet(tr!("reports-sheet-summary"), [tr!("reports-what"), tr!("reports-which")], rows)
}

fn finding_sheet(facts: &ReportFacts) -> WorkbookSheet {
    let rows = facts.plan.all_findings().map(|row| {
        let it = &row.finding;
        let subjects = it.subjects.join("\n");
        let planned = row.work().map(PlanAction::describe_fix).collect::<Vec<_>>().join("\n");
        [
            labels::severity(it.severity),
            &it.heading(),
            &it.statement(),
            &it.consequence,
            &it.next_step,
            &it.response,
            &subjects,
            &planned,
        ]
        .map(SheetCell::text)
    });
    let header = [
        tr!("brief-severity"),
        tr!("brief-finding"),
        tr!("brief-observed"),
        tr!("results-findings-consequence"),
        tr!("brief-next-step"),
        tr!("results-findings-response"),
        tr!("reports-sheet-questions"),
        tr!("reports-sheet-actions"),
    ];
    sheet(tr!("report-section-findings"), header, rows.collect())
}

fn gap_sheet(facts: &ReportFacts) -> WorkbookSheet {
    let rows = facts.brief.iter().flat_map(|it| &it.gaps).map(|it| {
        let actions = it.describe_actions().join("\n");
        [&it.subject, &it.dimension, &it.now, &it.next, &it.target, &it.advice, &actions]
            .map(SheetCell::text)
    });
    let header = [
        tr!("brief-subject"),
        tr!("reports-dimension"),
        tr!("reports-now"),
        tr!("brief-next-level"),
        tr!("reports-target"),
        tr!("brief-next-step"),
        tr!("reports-sheet-actions"),
    ];
    sheet(tr!("reports-sheet-gaps"), header, rows.collect())
}

/// Returns the dimensions with their scores in this and the previous review, and a chart of both.
fn dimension_sheet(facts: &ReportFacts) -> WorkbookSheet {
    let compared = facts.brief.as_ref().filter(|it| it.trend.len() > 1).map(|it| &it.scores.rows);
    let score_before = |id| {
        let found = compared.and_then(|all| all.iter().find(|it| &it.id == id));
        SheetCell::score(found.and_then(|it| it.values[1].as_ref()))
    };
    let rates_groups = facts.result.as_ref().is_some_and(|it| it.rates_groups);
    let all = facts.result.iter().flat_map(|it| &it.dimensions);
    let rows = all.map(|it| {
        [
            SheetCell::text(&it.title),
            SheetCell::text(it.tier.as_ref().map_or("", |it| &it.name)),
            SheetCell::score(it.score.as_ref()),
            score_before(&it.id),
            SheetCell::score(it.worst.as_ref()),
            SheetCell::score(it.best.as_ref()),
            if rates_groups { SheetCell::text("") } else { SheetCell::count(it.answered) },
            SheetCell::count(it.applicable),
        ]
    });
    let header = [
        tr!("reports-dimension"),
        tr!("reports-tier"),
        tr!("reports-score"),
        tr!("reports-score-before"),
        tr!("reports-lowest"),
        tr!("reports-highest"),
        tr!("reports-answered"),
        tr!("reports-applicable"),
    ];
    // Column 2 has the current score, column 3 the previous one.
    let charted_columns = if compared.is_some() { vec![3, 2] } else { vec![2] };
    let mut sheet = sheet(tr!("reports-dimensions"), header, rows.collect());
    // Columns 4 and 5 have the possible range, which exists only while answers are missing.
    if facts.result.iter().flat_map(|it| &it.dimensions).all(|it| it.worst.is_none()) {
        sheet.header.drain(4..6);
        for row in &mut sheet.rows {
            row.drain(4..6);
        }
    }
    WorkbookSheet { charted_columns, ..sheet }
}

/// Returns the actions for people to read.
pub(super) fn action_sheet(actions: &[PlanAction]) -> WorkbookSheet {
    let rows = actions.iter().map(|it| {
        let due = match it.due {
            Some(day) if day.parts().0 >= FIRST_YEAR => SheetCell::Day(day),
            other => SheetCell::text(other.map(labels::format_day).unwrap_or_default()),
        };
        [
            SheetCell::text(&it.title),
            SheetCell::text(compose::describe_action_status(it)),
            SheetCell::text(&it.owner_name),
            due,
            SheetCell::score(it.cost.as_ref().and_then(Money::amount).as_ref()),
            SheetCell::text(it.cost.as_ref().map_or("", |it| it.currency.code())),
            SheetCell::text(&it.about),
            SheetCell::text(compose::describe_action_origin(it)),
            SheetCell::text(&it.description),
            SheetCell::text(&it.review_title),
        ]
    });
    let header = [
        tr!("reports-action"),
        tr!("reports-status"),
        tr!("reports-owner"),
        tr!("reports-due"),
        tr!("plan-field-cost"),
        tr!("plan-currency"),
        tr!("reports-about"),
        tr!("reports-came-from"),
        tr!("plan-field-description"),
        tr!("reports-review"),
    ];
    sheet(tr!("reports-sheet-actions"), header, rows.collect())
}

fn value_sheet(facts: &ReportFacts) -> WorkbookSheet {
    let rows = facts.values.iter().map(|it| {
        [
            SheetCell::text(&it.title),
            SheetCell::text(&it.dimension),
            SheetCell::score(it.number.as_ref()),
            SheetCell::text(compose::describe_level(it)),
        ]
    });
    let header = [
        tr!("reports-question-text"),
        tr!("reports-dimension"),
        tr!("reports-score"),
        tr!("reports-level-reached"),
    ];
    sheet(ReportSection::Questions.title(), header, rows.collect())
}

/// Returns a table of the document as a sheet.
pub(super) fn table_sheet(name: &str, table: Option<Table>) -> WorkbookSheet {
    let mut rows = Vec::new();
    if let Some(table) = table {
        rows.push(table.columns.into_iter().map(|it| it.title).collect());
        rows.extend(table.rows.into_iter().map(|row| row.into_iter().map(|it| it.text).collect()));
    }
    WorkbookSheet::of_text(name, rows)
}

fn trend_sheet(facts: &ReportFacts) -> WorkbookSheet {
    let rows = facts.brief.iter().flat_map(|it| &it.trend).map(|it| {
        [
            SheetCell::text(&it.review),
            SheetCell::Day(it.as_of),
            SheetCell::text(it.tier.as_deref().unwrap_or_default()),
            SheetCell::score(it.value.as_ref()),
        ]
    });
    let header =
        [tr!("reports-review"), tr!("reports-date"), tr!("reports-tier"), tr!("reports-score")];
    sheet(tr!("report-section-trend"), header, rows.collect())
}

/// Returns the sheet with the origin of the figures.
pub(super) fn method_sheet(facts: Vec<(String, String)>) -> WorkbookSheet {
    let rows = facts.into_iter().map(|(label, value)| pair(&label, value)).collect();
    sheet(tr!("reports-sheet-meta"), [tr!("reports-what"), tr!("reports-which")], rows)
}
