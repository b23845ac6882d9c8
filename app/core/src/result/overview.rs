//! A row for each site of a workspace: its last rating, its open findings and its next date.
//!
//! A *site* is a series of reviews. Most workspaces have one.

use std::iter::successors;

use muster_base::{
    ids::{ReviewId, WorkspaceId},
    time::Date,
};
use muster_model::snapshot::{Phase, Review, Workspace};
use muster_scoring::answer::judgement::Severity;
use muster_system::local_time;
use serde::Serialize;

use crate::{
    brief::{Brief, ShortRating},
    navigation::{self, UserPart},
    plan::{
        PlanView,
        dates::{join_parts, next_review_day},
        sites::{full_site_name, last_reviews},
    },
    text::{day::format_near_day, i18n::tr},
};

/// The state of an organisation, or of one of its sites. Texts are empty where there is nothing to
/// say.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct SiteSummary {
    pub workspace: WorkspaceId,
    /// The latest review, which may still be running.
    pub review: Option<ReviewId>,
    /// Name of the organisation, and of the site if there are several.
    pub name: String,
    /// The last result that all members can read.
    pub rating: Option<ShortRating>,
    /// The month of that result.
    pub rated: String,
    /// Title of its framework.
    pub framework: String,
    /// The findings that are open today, out of all.
    pub findings: String,
    /// The critical ones among them.
    pub critical: String,
    /// The progress of the running review, or the date of the next one.
    pub stage: String,
    /// The day by which answers are due.
    pub deadline: String,
}

impl SiteSummary {
    /// Returns the rows of `workspace`, at least one.
    pub fn all(workspace: &Workspace, today: Date) -> Vec<Self> {
        let empty = Self {
            workspace: workspace.id,
            review: None,
            name: workspace.name.clone(),
            rating: None,
            rated: String::new(),
            framework: String::new(),
            findings: String::new(),
            critical: String::new(),
            stage: if workspace.me.is_none() && workspace.device_exit.is_none() {
                tr!("home-waiting")
            } else {
                tr!("home-no-review")
            }
            .to_owned(),
            deadline: String::new(),
        };
        let mut rows = Vec::new();
        for last in last_reviews(workspace) {
            let mut row = Self {
                review: Some(last.id),
                name: full_site_name(workspace, last.assessment),
                stage: describe_stage(workspace, last, today),
                ..empty.clone()
            };
            if let (Phase::Collecting, Some(due)) = (last.phase(), last.due) {
                row.deadline = tr!("home-deadline", day = format_near_day(due, today));
            }
            // A person alone has a result without finishing.
            let rated = latest_finished(workspace, last).or(last.is_private.then_some(last));
            if let Some(it) = workspace.framework_of(rated.unwrap_or(last)) {
                it.localized(&it.pack().title).clone_into(&mut row.framework);
            }
            if let Some(review) = rated {
                match Brief::new(workspace, review, today) {
                    Some(brief) => {
                        row.add_rating(workspace, review, &brief);
                        row.add_findings(&brief.plan);
                    }
                    None => row.add_findings(&PlanView::new(workspace, review, today)),
                }
            }
            rows.push(row);
        }
        if rows.is_empty() { vec![empty] } else { rows }
    }

    fn add_rating(&mut self, workspace: &Workspace, review: &Review, brief: &Brief) {
        self.rating = ShortRating::new(workspace, review, brief);
        let Some(rating) = &self.rating else { return };
        let (year, month, _) = local_time::judged_on(review).parts();
        let name = tr!("labels-months").split(' ').nth(usize::from(month).saturating_sub(1));
        let month = format!("{} {year}", name.unwrap_or_default());
        let rated = if rating.is_estimate {
            tr!("home-estimated", month = month)
        } else if review.phase() == Phase::Finished
            || workspace.covering_signature(review).is_some()
        {
            tr!("home-rated", month = month)
        } else {
            tr!("home-drafted", month = month)
        };
        self.rated = join_parts(&[&rated, &rating.recalculated]);
    }

    fn add_findings(&mut self, plan: &PlanView) {
        self.findings = match plan.findings.len() {
            0 if self.rating.is_none() => String::new(),
            0 => tr!("home-no-findings").to_owned(),
            _ => plan.count_findings(),
        };
        let open = plan.findings.iter().map(|it| &it.finding).filter(|it| it.state.is_open());
        let n = open.filter(|it| it.severity == Severity::Critical).count();
        if n > 0 {
            self.critical = tr!("home-critical", n = n);
        }
    }
}

fn describe_stage(workspace: &Workspace, review: &Review, today: Date) -> String {
    if let Some(next) = next_review_day(workspace, review, today) {
        let day = format_near_day(next, today);
        return if next < today {
            tr!("home-next-was-due", day = day)
        } else {
            tr!("home-next-on", day = day)
        };
    }
    if review.phase() != Phase::Collecting {
        return tr!("home-revealed").to_owned();
    }
    let of = review.lanes.len();
    let own = navigation::own_progress(workspace, review);
    match UserPart::of(workspace) {
        UserPart::Leads if of > 0 => {
            tr!("home-replied", n = of - workspace.awaited_members(review).len(), of = of)
        }
        UserPart::Alone | UserPart::TakesPart
            if own.total > 0 && !workspace.has_sealed_answers(review.id) =>
        {
            tr!("home-answered", n = own.answered, of = own.total)
        }
        UserPart::Leads | UserPart::Alone | UserPart::TakesPart => {
            tr!("home-open-review").to_owned()
        }
    }
}

/// Returns the latest review with a final result in the series of `review`. It may be earlier or
/// later than `review`.
pub(crate) fn latest_finished<'a>(workspace: &'a Workspace, review: &Review) -> Option<&'a Review> {
    let last = workspace.last_review(workspace.assessments.get(&review.assessment)?);
    successors(last, |it| workspace.review_before(it)).find(|it| has_final_result(it))
}

/// Returns whether people have finished answering, the answers aren't secret, and none is missing
/// on this device.
fn has_final_result(review: &Review) -> bool {
    review.phase() != Phase::Collecting
        && !review.is_secret()
        && !review.sealed
        && review.result.as_ref().is_some_and(|it| it.coverage.answered > 0)
}
