//! The people who get the email with the result and the plan, once a review is finished.

use std::collections::{BTreeMap, BTreeSet};

use itertools::Itertools as _;
use muster_base::{
    ids::{MemberId, ReviewId},
    time::Timestamp,
};
use muster_model::{
    content::action::{Action, ActionAssignee, ActionEntry},
    snapshot::{Phase, Review, Workspace},
};
use muster_sync::format::request_book::{ContactEvent, ContactNote, Letter};
use muster_system::local_time;

use super::PlanView;

/// Returns whether the result of `review` is final, and visible to all members.
pub fn has_final_result(review: &Review) -> bool {
    review.phase() == Phase::Finished && !review.is_secret() && review.result.is_some()
}

/// Returns the open actions and routines of `plan`, by due date.
pub fn open_work<'a>(workspace: &'a Workspace, plan: &PlanView) -> Vec<&'a Action> {
    let ids = plan.actions().map(|it| it.id).chain(plan.routines.iter().map(|it| it.id));
    let actions = ids.filter_map(|it| workspace.action(plan.assessment, it).ok());
    actions.filter(|it| !it.is_closed()).sorted_by_key(|it| (it.due.is_none(), it.due)).collect()
}

/// Returns the members who answered in `review` or own open work, except the user. It is empty
/// without a [final result](has_final_result), and for an imported review.
pub fn people_concerned(workspace: &Workspace, review: &Review, now: Timestamp) -> Vec<MemberId> {
    latest_news(workspace, review, now).into_keys().collect()
}

/// Returns those [concerned](people_concerned) whose email hasn't been opened yet. An owner is
/// listed again after getting another action, or the first date for one.
pub fn people_to_tell(
    workspace: &Workspace,
    review: &Review,
    notes: &[ContactNote],
    now: Timestamp,
) -> Vec<MemberId> {
    let mut people = latest_news(workspace, review, now);
    people.retain(|member, news| last_told(notes, review.id, *member).is_none_or(|it| it < *news));
    people.into_keys().collect()
}

/// Returns the names of the owners of open work who aren't members. They may be outsiders, so they
/// don't get the result.
pub fn owners_outside(workspace: &Workspace, review: &Review, now: Timestamp) -> Vec<String> {
    let plan = PlanView::new(workspace, review, local_time::local_day(now));
    let mut names = BTreeSet::new();
    for action in open_work(workspace, &plan) {
        if let Some(ActionAssignee::Named(name)) = &action.owner {
            names.insert(name.clone());
        }
    }
    names.into_iter().collect()
}

/// Returns the people concerned, each with the time at which they last got work.
fn latest_news(
    workspace: &Workspace,
    review: &Review,
    now: Timestamp,
) -> BTreeMap<MemberId, Timestamp> {
    let mut people = BTreeMap::new();
    if !has_final_result(review) || review.is_imported() {
        return people;
    }
    for lane in review.lanes.values() {
        if lane.counted.values().any(|it| it.now.answer.is_some()) {
            people.insert(lane.member, Timestamp::default());
        }
    }
    let plan = PlanView::new(workspace, review, local_time::local_day(now));
    for action in open_work(workspace, &plan) {
        if let Some(ActionAssignee::Member(owner)) = action.owner {
            let latest = people.entry(owner).or_default();
            *latest = assigned_at(action, owner, now).max(*latest);
        }
    }
    people.retain(|id, _| {
        Some(*id) != workspace.me
            && workspace.members.get(id).is_some_and(|it| it.removed.is_none())
    });
    people
}

/// Returns the time at which another member last gave `action` to `owner`, or gave it its first
/// date.
fn assigned_at(action: &Action, owner: MemberId, now: Timestamp) -> Timestamp {
    let steps = action.history.iter().filter(|step| {
        let entry = &step.written.entry;
        // A later date usually comes from the owner.
        let is_first_date = matches!(entry, ActionEntry::Due(Some(_)))
            && step.before.iter().all(|it| *it == ActionEntry::Due(None));
        is_first_date || *entry == ActionEntry::Owner(Some(ActionAssignee::Member(owner)))
    });
    let times = steps.filter(|it| it.written.by != Some(owner)).map(|it| it.written.at);
    // No email could be later than a time from a clock that is ahead.
    times.filter(|it| *it <= now).max().unwrap_or_default()
}

/// Returns the time at which the user last opened or sent the email to `member`, unless that was
/// taken back.
fn last_told(notes: &[ContactNote], review: ReviewId, member: MemberId) -> Option<Timestamp> {
    let mut last = None;
    for note in notes.iter().filter(|it| it.review == review && it.member == member) {
        let event = note.entry.event;
        if let ContactEvent::Opened(Letter::Thanks) | ContactEvent::Sent(Letter::Thanks) = event {
            last = Some(note);
        } else if last.is_some_and(|it| event == ContactEvent::TakenBack(it.id)) {
            last = None;
        }
    }
    last.map(|it| it.entry.at)
}
