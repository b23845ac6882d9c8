//! The plan of action as a file: CSV, workbook or calendar.
//!
//! **Invariant:** the same plan gives the same bytes on the same day.

pub(super) mod calendar;

use muster_base::time::Date;
use muster_core::{
    plan::{PlanAction, dates::site_dates},
    text::i18n::Locale,
};
use muster_formats::answers::sheet;
use muster_model::content::action;

use super::{ReportError, ReportSource, workbook};

/// File format of a plan.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum PlanFormat {
    /// A sheet.
    Csv,
    /// A workbook.
    Xlsx,
    /// Tasks and due days for a calendar.
    Ics,
}

impl PlanFormat {
    /// All formats.
    pub const ALL: [Self; 3] = [Self::Csv, Self::Xlsx, Self::Ics];

    /// Returns its name for people.
    pub fn name(self) -> &'static str {
        match self {
            Self::Csv => "CSV sheet",
            Self::Xlsx => "Excel workbook",
            Self::Ics => "Calendar",
        }
    }

    /// Returns the extension of its files.
    pub fn extension(self) -> &'static str {
        match self {
            Self::Csv => "csv",
            Self::Xlsx => "xlsx",
            Self::Ics => "ics",
        }
    }
}

/// A plan as a file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FinishedPlan {
    /// The file.
    pub bytes: Vec<u8>,
    /// Number of actions in the file.
    pub actions: usize,
}

/// Makes the file. Actions are overdue relative to `today`. The file is in English, whatever the window's language is.
pub fn make_plan_file(
    source: ReportSource<'_>,
    format: PlanFormat,
    today: Date,
) -> Result<FinishedPlan, ReportError> {
    source.for_readers(Locale::English, None, |source| write_file(source, format, today))
}

fn write_file(
    source: ReportSource<'_>,
    format: PlanFormat,
    today: Date,
) -> Result<FinishedPlan, ReportError> {
    let assessment = source.workspace.assessments.get(&source.review.assessment);
    let title = assessment.map_or("", |it| &it.title);
    let actions = source.current_actions(today).into_iter();
    let actions: Vec<PlanAction> =
        actions.map(|it| PlanAction::new(source.workspace, source.review, it, today)).collect();
    let bytes = match format {
        PlanFormat::Csv => sheet::write_csv(&table_rows(&actions)),
        PlanFormat::Xlsx => {
            let sheet = workbook::WorkbookSheet::of_text("Actions", table_rows(&actions));
            workbook::write_sheets(title, &[sheet])?
        }
        PlanFormat::Ics => {
            let last = assessment.and_then(|it| source.workspace.last_review(it));
            let dates = site_dates(source.workspace, last.unwrap_or(source.review), today);
            calendar::write_calendar(&actions, &dates, title).into_bytes()
        }
    };
    Ok(FinishedPlan { bytes, actions: actions.len() })
}

/// Columns of a sheet of actions. The first ones are read by the import, the others are only for information.
const COLUMNS: [&str; 14] = [
    "id",
    "title",
    "status",
    "closed",
    "owner",
    "due",
    "node",
    "description",
    "origin",
    "origin_of",
    "cost",
    "about",
    "overdue",
    "review",
];

/// Returns the header, then a row for each action.
pub(super) fn table_rows(actions: &[PlanAction]) -> Vec<Vec<String>> {
    let mut out = vec![COLUMNS.map(str::to_owned).to_vec()];
    out.extend(actions.iter().map(table_row));
    out
}

fn table_row(action: &PlanAction) -> Vec<String> {
    let day = |it: Option<Date>| it.map(|it| it.to_string()).unwrap_or_default();
    let (origin, origin_of) = match &action.origin {
        None => ("", String::new()),
        Some(action::ActionOrigin::Gap(node)) => ("gap", node.to_string()),
        Some(action::ActionOrigin::Disagreement(node)) => ("disagreement", node.to_string()),
        Some(action::ActionOrigin::Finding(text)) => ("finding", text.clone()),
    };
    vec![
        action.id.to_string(),
        action.title.clone(),
        action.status.status_name().to_owned(),
        day(action.status.closed_on()),
        action.owner_name.clone(),
        day(action.due),
        action.node.as_ref().map(ToString::to_string).unwrap_or_default(),
        action.description.clone(),
        origin.to_owned(),
        origin_of,
        action.cost.as_ref().map(ToString::to_string).unwrap_or_default(),
        action.about.clone(),
        if action.is_overdue() { "yes" } else { "" }.to_owned(),
        action.review_title.clone(),
    ]
}

#[cfg(test)]
mod tests;
