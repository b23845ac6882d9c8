//! Everything in a workspace that has a date: open actions, routines, awaited answers and the next
//! review.
//!
//! Home, `muster org list` and the calendar files all show this list.

use muster_base::{
    ids::{ActionId, AssessmentId, ReviewId, WorkspaceId},
    time::{Date, Timestamp},
};
use muster_model::{
    content::action::Action,
    snapshot::{Phase, Review, Workspace},
};
use serde::Serialize;

use crate::{
    plan::sites::{full_site_name, last_reviews},
    text::{day::format_near_day, i18n::tr, labels},
};

/// Number of days, today included, whose items are due. No weekday occurs twice in them.
const DUE_DAYS: i64 = 7;

/// The thing that has a date.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize)]
#[serde(rename_all = "snake_case", tag = "kind", content = "id")]
pub enum DatedSubject {
    Action(ActionId),
    Routine(ActionId),
    Answers,
    NextReview,
}

/// The user's part in an item.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Duty {
    /// They do the work, or record that a routine was done.
    Do,
    /// They see to it as a facilitator.
    Oversee,
}

/// An action, routine or review with its date.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct DatedItem {
    pub workspace: WorkspaceId,
    pub assessment: AssessmentId,
    /// The latest review of the site.
    pub review: ReviewId,
    pub subject: DatedSubject,
    pub day: Date,
    /// False for answers that are awaited without a due date. Their `day` is today, and calendars
    /// leave them out.
    #[serde(skip)]
    pub has_deadline: bool,
    /// Days until then; negative once it has passed.
    pub days: i64,
    pub title: String,
    /// Name of the organisation, and of the site if there are several.
    pub site: String,
    /// Name of the owner; may be empty.
    pub owner: String,
    /// The last request for its status; may be empty.
    pub remark: String,
    /// `None` if it is not the user's business.
    #[serde(skip)]
    pub duty: Option<Duty>,
    /// A number that grows whenever the item changes.
    #[serde(skip)]
    pub revision: usize,
    #[serde(skip)]
    pub changed: Timestamp,
    /// Whether it is done or dropped. Only calendars get such an item, to cancel its entry.
    #[serde(skip)]
    pub is_closed: bool,
}

impl DatedItem {
    /// Returns whether it is overdue, or due within a week. The user's own answers are due from the
    /// start.
    pub fn is_due(&self) -> bool {
        self.days < DUE_DAYS
            || (self.subject == DatedSubject::Answers && self.duty == Some(Duty::Do))
    }

    /// Describes the day as seen from today: “12 days overdue”, “Today”, “Wednesday”.
    pub fn describe_day(&self) -> String {
        match self.days {
            _ if !self.has_deadline => tr!("home-waiting-for-you").to_owned(),
            ..0 => tr!("plan-days-overdue", n = -self.days),
            0 => tr!("home-today").to_owned(),
            1..DUE_DAYS => weekday(self.day).to_owned(),
            DUE_DAYS.. => labels::format_day(self.day),
        }
    }

    /// Returns site, owner and remark on one line.
    pub fn details(&self) -> String {
        join_parts(&[&self.site, &self.owner, &self.remark])
    }
}

/// Returns the user's open dates, the earliest first. A facilitator has all dates of a workspace,
/// other members their own.
pub fn own_dates<'a>(
    workspaces: impl IntoIterator<Item = &'a Workspace>,
    today: Date,
) -> Vec<DatedItem> {
    let mut items = calendar_dates(workspaces, today);
    items.retain(|it| !it.is_closed);
    items
}

/// Returns [`own_dates`] together with the closed ones.
pub fn calendar_dates<'a>(
    workspaces: impl IntoIterator<Item = &'a Workspace>,
    today: Date,
) -> Vec<DatedItem> {
    let mut items = Vec::new();
    for workspace in workspaces {
        for review in last_reviews(workspace) {
            items.extend(site_dates(workspace, review, today));
        }
    }
    items.retain(|it| it.duty.is_some());
    items.sort_by(|a, b| (a.day, &a.site, &a.title).cmp(&(b.day, &b.site, &b.title)));
    items
}

/// Returns whether the next review of a site is overdue, and the user can't start it.
pub fn awaits_next_review(workspace: &Workspace, today: Date) -> bool {
    !workspace.is_facilitating()
        && last_reviews(workspace)
            .into_iter()
            .any(|it| next_review_day(workspace, it, today).is_some_and(|day| day < today))
}

/// Returns all dates of the site whose latest review is `review`, including closed ones.
pub fn site_dates(workspace: &Workspace, review: &Review, today: Date) -> Vec<DatedItem> {
    muster_base::work::count(|it| &it.date_lists);
    let site = full_site_name(workspace, review.assessment);
    let item = |subject, day: Date, title: &str, duty| DatedItem {
        workspace: workspace.id,
        assessment: review.assessment,
        review: review.id,
        subject,
        day,
        has_deadline: true,
        days: day.days_since_epoch() - today.days_since_epoch(),
        title: title.to_owned(),
        site: site.clone(),
        owner: String::new(),
        remark: String::new(),
        duty,
        revision: workspace.events.len(),
        changed: workspace.events.last().map_or(review.opened, |it| it.at),
        is_closed: false,
    };
    let mut items = Vec::new();
    let plan = workspace.plans.get(&review.assessment);
    let actions = plan.into_iter().flat_map(|plan| {
        plan.work().chain(plan.actions.values().filter(|it| it.routine.is_some()))
    });
    for action in actions {
        let Some(day) = action.due else { continue };
        let subject =
            if action.routine.is_some() { DatedSubject::Routine } else { DatedSubject::Action };
        items.push(DatedItem {
            owner: action.owner.as_ref().map_or_default(|it| labels::action_owner(workspace, it)),
            remark: describe_contact(action, today),
            revision: action.history.len(),
            changed: action.history.iter().map(|it| it.written.at).max().unwrap_or_default(),
            is_closed: action.is_closed(),
            ..item(subject(action.id), day, &action.title, duty_for_action(workspace, action))
        });
    }
    if review.phase() == Phase::Collecting {
        let duty = duty_for_answers(workspace, review);
        let is_awaited = duty == Some(Duty::Do) && !workspace.is_alone();
        if let Some(day) = review.due.or(is_awaited.then_some(today)) {
            let title = tr!("home-answers-due", review = &review.title);
            items.push(DatedItem {
                has_deadline: review.due.is_some(),
                ..item(DatedSubject::Answers, day, &title, duty)
            });
        }
    }
    if let Some(day) = next_review_day(workspace, review, today) {
        let duty = workspace.is_facilitating().then_some(Duty::Do);
        items.push(item(DatedSubject::NextReview, day, tr!("home-next-review"), duty));
    }
    items
}

fn duty_for_action(workspace: &Workspace, action: &Action) -> Option<Duty> {
    let is_own =
        action.is_assigned_to(workspace.me) || (action.owner.is_none() && workspace.is_alone());
    if is_own || (action.routine.is_some() && workspace.is_facilitating()) {
        Some(Duty::Do)
    } else {
        workspace.is_facilitating().then_some(Duty::Oversee)
    }
}

fn duty_for_answers(workspace: &Workspace, review: &Review) -> Option<Duty> {
    if workspace.is_alone() || workspace.awaited_members(review).contains(&workspace.me?) {
        Some(Duty::Do)
    } else {
        workspace.is_facilitating().then_some(Duty::Oversee)
    }
}

fn describe_contact(action: &Action, today: Date) -> String {
    action.asked.map_or_default(|it| tr!("home-asked", day = format_near_day(it, today)))
}

/// Returns the name of the day of the week.
pub fn weekday(day: Date) -> &'static str {
    // 1 January 1970 was a Thursday.
    let index = usize::try_from((day.days_since_epoch() + 3).rem_euclid(7)).unwrap_or_default();
    tr!("home-weekdays").split(' ').nth(index).unwrap_or_default()
}

/// Joins those of `parts` that aren't empty.
pub fn join_parts(parts: &[&str]) -> String {
    parts.iter().copied().filter(|it| !it.is_empty()).collect::<Vec<_>>().join(" · ")
}

/// Returns the day of the review after `review`, once that is finished.
pub(crate) fn next_review_day(workspace: &Workspace, review: &Review, today: Date) -> Option<Date> {
    let next = workspace.next_review(review, today)?;
    let is_over =
        review.phase() == Phase::Finished || workspace.covering_signature(review).is_some();
    // A review that was never finished must not hide that the next one is due.
    (is_over || next.days <= 0).then_some(next.due)
}
