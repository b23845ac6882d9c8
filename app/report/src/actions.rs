//! The plan of action as a file: CSV, workbook or calendar. Each action has what an issue tracker
//! needs.
//!
//! **Invariant:** the same plan gives the same bytes on the same day.

pub(super) mod calendar;
mod save;

use muster_base::time::Date;
use muster_core::{
    plan::{PlanAction, PlanFinding, PlanView, dates::site_dates},
    text::{i18n::Locale, labels},
};
use muster_formats::answers::{SUGGESTED, sheet};
use muster_model::content::action;
use muster_sync::format::request_book::RequestBook;

pub use self::save::{PlanSaved, SavePlan};
use super::{ReportError, ReportOptions, ReportSource, workbook};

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

/// An action with the finding behind it. The texts are empty where it has none.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct ExportedAction {
    action: PlanAction,
    finding: String,
    severity: &'static str,
    /// The fault that was seen, and its consequence.
    reason: String,
    /// Email address of its owner, if it is known.
    address: String,
}

/// Returns the actions of the current plan, in its order. Owners' addresses come from `book`.
pub(crate) fn list_exported_actions(
    source: ReportSource<'_>,
    view: &PlanView,
    book: Option<&RequestBook>,
) -> Vec<ExportedAction> {
    let ReportSource { workspace, review, .. } = source;
    let list = workspace.findings(review);
    let describe = |action: &action::Action| {
        let listed = list.finding_of(action);
        let row =
            listed.and_then(|listed| view.all_findings().find(|it| it.listed.id == listed.id));
        let address = book
            .zip(action.owner.as_ref())
            .map(|(book, it)| book.owner_address(list.newest.id, it));
        let action = PlanAction::new(workspace, review, action, view.day);
        ExportedAction::new(action, row, address.unwrap_or_default())
    };
    source.current_actions(view.day).into_iter().map(describe).collect()
}

impl ExportedAction {
    fn new(action: PlanAction, row: Option<&PlanFinding>, address: &str) -> Self {
        let finding = row.map(|it| &it.finding);
        Self {
            action,
            finding: finding.map_or_default(|it| it.title.clone()),
            severity: finding.map_or("", |it| labels::severity(it.severity)),
            reason: finding
                .map_or_default(|it| labels::join_filled(&[&it.sentence, &it.consequence], "\n")),
            address: address.to_owned(),
        }
    }
}

/// Returns the header, a row for each action, and one for each open finding that has none.
fn plan_rows(actions: &[ExportedAction], view: &PlanView) -> Vec<Vec<String>> {
    let unplanned = view.findings.iter().filter_map(|it| {
        let mut row = table_row(&ExportedAction::new(it.suggestion.clone()?, Some(it), ""));
        if let [_, _, status, ..] = row.as_mut_slice() {
            SUGGESTED.clone_into(status);
        }
        Some(row)
    });
    table_rows(actions).into_iter().chain(unplanned).collect()
}

/// Makes the file, with the owners' addresses from `book`. Actions are overdue relative to `today`.
/// The file is in English, whatever the window's language is.
pub fn make_plan_file(
    source: ReportSource<'_>,
    book: Option<&RequestBook>,
    format: PlanFormat,
    today: Date,
) -> Result<FinishedPlan, ReportError> {
    source.for_readers(Locale::English, &ReportOptions::record(), |source| {
        write_file(source, book, format, today)
    })
}

fn write_file(
    source: ReportSource<'_>,
    book: Option<&RequestBook>,
    format: PlanFormat,
    today: Date,
) -> Result<FinishedPlan, ReportError> {
    let assessment = source.workspace.assessments.get(&source.review.assessment);
    let title = assessment.map_or("", |it| &it.title);
    let view = PlanView::new(source.workspace, source.review, today);
    let actions = list_exported_actions(source, &view, book);
    let bytes = match format {
        PlanFormat::Csv => sheet::write_csv(&plan_rows(&actions, &view)),
        PlanFormat::Xlsx => {
            let sheet = workbook::WorkbookSheet::of_text("Actions", plan_rows(&actions, &view));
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

/// Columns of a sheet of actions. The first ones are read by the import, the others are only for
/// information.
const COLUMNS: [&str; 18] = [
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
    "finding",
    "severity",
    "reason",
    "owner_email",
];

/// Returns the header, then a row for each action.
pub(super) fn table_rows(actions: &[ExportedAction]) -> Vec<Vec<String>> {
    let mut out = vec![COLUMNS.map(str::to_owned).to_vec()];
    out.extend(actions.iter().map(table_row));
    out
}

fn table_row(exported: &ExportedAction) -> Vec<String> {
    let action = &exported.action;
    let day = |date: Option<Date>| date.map_or_default(|it| it.to_string());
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
        action.node.as_ref().map_or_default(ToString::to_string),
        action.description.clone(),
        origin.to_owned(),
        origin_of,
        action.cost.as_ref().map_or_default(ToString::to_string),
        action.about.clone(),
        if action.is_overdue() { "yes" } else { "" }.to_owned(),
        action.review_title.clone(),
        exported.finding.clone(),
        exported.severity.to_owned(),
        exported.reason.clone(),
        exported.address.clone(),
    ]
}

#[cfg(test)]
mod tests;
