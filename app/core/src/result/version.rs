//! The report that a user gets: the one that was signed, or an update.

use std::borrow::Cow;

use muster_base::{ids::ReviewId, time::Date};
use muster_model::snapshot::{
    Phase, Review, Workspace,
    reports::{PastReport, ReportOrigin, ReportVersion},
};
use muster_system::local_time;
use serde::Serialize;

use crate::{
    finding::{BriefCheck, BriefFinding, cited_checks},
    plan::{PlanAction, PlanRoutine, PlanView},
    text::{i18n::tr, labels},
};

/// What a file says about its findings, plan and texts.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum ReportStanding {
    /// Nothing in it is signed.
    Unsigned,
    Signed,
    /// Only its ratings are signed.
    Update,
}

impl ReportStanding {
    /// Returns the standing of the report `version` about `review`.
    pub fn new(workspace: &Workspace, review: &Review, version: ReportVersion) -> Self {
        match version {
            ReportVersion::Signed(_) => Self::Signed,
            ReportVersion::Update(_) => Self::Update,
            ReportVersion::Today if signed_on(workspace, review).is_some() => Self::Update,
            ReportVersion::Today | ReportVersion::RatingsAlone => Self::Unsigned,
        }
    }

    /// Names a report of `day`; `None` if nothing in it is signed.
    pub fn describe(self, day: Date) -> Option<String> {
        match self {
            Self::Unsigned => None,
            Self::Signed => Some(tr!("report-signed-on", day = labels::format_day(day))),
            Self::Update => Some(tr!("report-update-of", day = labels::format_day(day))),
        }
    }
}

/// Returns the day on which the present version of `review` was signed, if it was.
pub fn signed_on(workspace: &Workspace, review: &Review) -> Option<Date> {
    let signature =
        workspace.covering_signature(review).filter(|_| review.phase() == Phase::Finished)?;
    Some(local_time::local_day(signature.at))
}

/// Returns the day of the plan in the report `version` about `review`.
pub fn report_day(
    workspace: &Workspace,
    review: &Review,
    version: ReportVersion,
    today: Date,
) -> Date {
    if version == ReportVersion::RatingsAlone {
        return local_time::judged_on(review);
    }
    workspace.past_report(review.id, version).map_or(today, day_of)
}

/// Returns the day of the plan in `workspace`, which may be [shown as a report has
/// it](Workspace::as_reported).
pub fn plan_day(workspace: &Workspace, review: &Review, today: Date) -> Date {
    let Some(shown) = &workspace.reports.shown else { return today };
    shown.past.as_ref().map_or_else(|| report_day(workspace, review, shown.version, today), day_of)
}

fn day_of(report: &PastReport) -> Date {
    match &report.origin {
        ReportOrigin::Finish(_) => local_time::local_day(report.at),
        ReportOrigin::Update(update) => update.day,
    }
}

/// Returns the workspace whose list the Result of `review` shows, and the day of that list. Once a
/// later review is finished, it is the signed one.
pub fn result_source<'a>(
    workspace: &'a Workspace,
    review: &Review,
    today: Date,
) -> (Cow<'a, Workspace>, Date) {
    let source = workspace.with_signed_list(review).map_or(Cow::Borrowed(workspace), Cow::Owned);
    let day = plan_day(&source, review, today);
    (source, day)
}

/// Returns the report about `review` that a user gets who doesn't choose one: the signed one until
/// its list or words change, or one of its dates passes.
pub fn usual_version(workspace: &Workspace, review: &Review, today: Date) -> ReportVersion {
    if review.phase() != Phase::Finished {
        return ReportVersion::Today;
    }
    let version = ReportVersion::Signed(review.version());
    if workspace.is_overtaken(review) {
        let is_signed =
            workspace.past_report(review.id, version).and(signed_on(workspace, review)).is_some();
        return if is_signed { version } else { ReportVersion::RatingsAlone };
    }
    let day = report_day(workspace, review, version, today);
    let is_current = ReportContent::new(workspace, review, version, day).is_some_and(|signed| {
        signed.dates().all(|it| it < day || it >= today)
            && ReportContent::new(workspace, review, ReportVersion::Today, day) == Some(signed)
    });
    if is_current { version } else { ReportVersion::Today }
}

/// Returns whether an update of `review` with today's day and content was saved already.
pub fn is_update_recorded(workspace: &Workspace, review: &Review, today: Date) -> bool {
    let content = |version| ReportContent::new(workspace, review, version, today);
    let last = workspace.past_reports(review).into_iter().rfind(|it| it.review == review.id);
    last.is_some_and(|it| {
        matches!(&it.origin, ReportOrigin::Update(update) if update.day == today)
            && content(it.version) == content(ReportVersion::Today)
    })
}

/// Says that the list in `workspace` isn't the one that was signed with `review`, if so; without a full stop.
pub fn describe_update(workspace: &Workspace, review: &Review, today: Date) -> Option<String> {
    let day = labels::format_day(signed_on(workspace, review)?);
    let is_update = match &workspace.reports.shown {
        Some(shown) => {
            ReportStanding::new(workspace, review, shown.version) == ReportStanding::Update
        }
        None => {
            workspace.is_overtaken(review)
                || usual_version(workspace, review, today) == ReportVersion::Today
        }
    };
    is_update.then(|| tr!("report-is-update", day = day))
}

/// All that can change in a report after its ratings are signed.
#[derive(Debug, PartialEq, Eq)]
struct ReportContent {
    findings: Vec<BriefFinding>,
    actions: Vec<PlanAction>,
    routines: Vec<PlanRoutine>,
    checks: Vec<BriefCheck>,
    /// The summary, the request and the paragraphs.
    texts: Vec<String>,
}

impl ReportContent {
    fn new(
        workspace: &Workspace,
        review: &Review,
        version: ReportVersion,
        day: Date,
    ) -> Option<Self> {
        let workspace = &workspace.as_reported(review, version)?;
        let review = workspace.reviews.get(&review.id)?;
        let plan = PlanView::new(workspace, review, day);
        let as_printed = |action: &PlanAction| PlanAction {
            change_times: Vec::new(),
            asked: None,
            no_news_since: None,
            comment: None,
            ..action.clone()
        };
        let mut texts = vec![
            workspace.written_summary(review).map_or_default(|it| it.text),
            plan.request.as_ref().map_or_default(|it| it.text.clone()),
        ];
        let paragraphs = workspace.written_paragraphs(review).into_iter();
        texts.extend(paragraphs.map(|(dimension, text)| format!("{dimension} {text}")));
        Some(Self {
            actions: plan.actions().map(as_printed).collect(),
            findings: plan.findings.into_iter().map(|it| it.finding).collect(),
            routines: plan.routines,
            checks: cited_checks(workspace, review),
            texts,
        })
    }

    /// Returns the days after which work is overdue, or a risk no longer accepted.
    fn dates(&self) -> impl Iterator<Item = Date> {
        let due = self.actions.iter().filter(|it| it.is_open()).filter_map(|it| it.due);
        let ends = self.findings.iter().filter_map(|it| it.accepted_until);
        due.chain(ends).chain(self.routines.iter().filter_map(|it| it.next))
    }
}

/// A report that can be printed again, for a list.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct EarlierReport {
    pub day: Date,
    pub review: ReviewId,
    /// Title of the review.
    pub title: String,
    pub kind: ReportStanding,
    /// The number of the signed version, or of the update.
    pub number: usize,
    #[serde(skip)]
    pub version: ReportVersion,
    /// “Signed” or “Update”, and the version if the review has several.
    #[serde(skip)]
    pub label: String,
}

impl EarlierReport {
    /// Returns those about the series of `review`, the latest first.
    pub fn all(workspace: &Workspace, review: &Review) -> Vec<Self> {
        let describe = |report: &PastReport| {
            let review = workspace.reviews.get(&report.review)?;
            let (number, label) = match report.version {
                ReportVersion::Signed(n) if review.corrections.is_empty() => {
                    (n, tr!("report-signed").to_owned())
                }
                ReportVersion::Signed(n) => (n, tr!("report-signed-version", n = n)),
                ReportVersion::Update(n) => (n, tr!("report-update").to_owned()),
                ReportVersion::Today | ReportVersion::RatingsAlone => return None,
            };
            Some(Self {
                day: day_of(report),
                review: review.id,
                title: review.title.clone(),
                kind: ReportStanding::new(workspace, review, report.version),
                number,
                version: report.version,
                label,
            })
        };
        workspace.past_reports(review).into_iter().rev().filter_map(describe).collect()
    }
}
