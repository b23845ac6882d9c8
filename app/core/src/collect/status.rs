//! The state of a review and of each person's answers.

use std::collections::BTreeSet;

use muster_base::{
    ids::{MemberId, NodeId, ReviewId},
    time::{Date, Timestamp},
};
use muster_model::{
    control::{ReviewState, op::Secrecy},
    snapshot::{
        LaneAccess, LaneView, Review, Workspace, progress::Progress, succession::NextReview,
    },
};
use muster_scoring::{framework::Framework, score::Coverage};
use muster_sync::node::state::SyncedWorkspace;
use muster_system::local_time;
use serde::Serialize;

use crate::{
    people::{assignment, devices::DeviceAgreement, waiting},
    text::{explain::describe_alarm, labels},
};

/// A review, as a list shows it.
#[derive(Debug, Serialize)]
pub struct ReviewSummary<'a> {
    pub id: ReviewId,
    pub title: &'a str,
    pub site: &'a str,
    pub state: ReviewState,
    pub secrecy: Secrecy,
    pub due: Option<Date>,
    /// Day on which the evidence is judged.
    pub date: Date,
    pub imported: bool,
    /// 1, and one more for each correction.
    #[serde(rename = "revision")]
    pub version: usize,
    /// Due date of the next review, if this is the last of its site.
    pub next: Option<NextReview>,
}

impl<'a> ReviewSummary<'a> {
    /// Summarises one review.
    pub fn new(workspace: &'a Workspace, review: &'a Review, today: Date) -> Self {
        Self {
            id: review.id,
            title: &review.title,
            site: workspace.assessments.get(&review.assessment).map_or("", |it| &it.title),
            state: review.state,
            secrecy: review.secrecy,
            due: review.due,
            date: local_time::judged_on(review),
            imported: review.is_imported(),
            version: review.version(),
            next: workspace.next_review(review, today),
        }
    }

    /// Summarises all reviews, oldest first.
    pub fn all(workspace: &'a Workspace, today: Date) -> Vec<Self> {
        workspace.reviews_in_order().map(|it| Self::new(workspace, it, today)).collect()
    }
}

/// The progress of a review, as far as this device can see it.
#[derive(Debug, Serialize)]
pub struct ReviewStatus<'a> {
    pub review: ReviewSummary<'a>,
    pub people: Vec<RespondentStatus<'a>>,
    /// Names of the invited people who haven't joined yet.
    pub invited: Vec<String>,
    pub coverage: Option<Coverage>,
    /// `None` if there is no other device.
    pub agreement: Option<DeviceAgreement>,
}

impl<'a> ReviewStatus<'a> {
    /// Returns the status at the time `now`.
    pub fn new(
        synced: &'a SyncedWorkspace,
        framework: &Framework,
        review: &'a Review,
        now: Timestamp,
    ) -> Self {
        let workspace = &synced.workspace;
        let person = |lane| RespondentStatus::new(synced, framework, review, lane);
        let mut people: Vec<_> = review.lanes.values().map(person).collect();
        people.sort_by_key(|person| workspace.members.get(&person.member).map(|it| it.seniority));
        Self {
            review: ReviewSummary::new(workspace, review, local_time::local_day(now)),
            people,
            invited: workspace.invited_people(review),
            coverage: review
                .result
                .as_ref()
                .filter(|_| !review.rates_groups())
                .map(|it| it.coverage),
            agreement: DeviceAgreement::new(synced, Some(review), now),
        }
    }
}

/// The progress of one respondent.
#[derive(Debug, Serialize)]
pub struct RespondentStatus<'a> {
    pub member: MemberId,
    pub name: String,
    pub removed: bool,
    pub access: LaneAccess,
    /// Their part of the framework, in words.
    pub part: String,
    /// Number of their questions, without open ones.
    pub assigned: usize,
    /// `None` if it isn't visible here. Without an assignment, all their answers count.
    pub answered: Option<usize>,
    pub submitted: Option<Timestamp>,
    /// Whether they are known to have answers that they haven't sent.
    pub has_unsent: bool,
    /// Number of questions with two answers.
    pub conflicts: usize,
    /// Questions that were answered after collecting had ended.
    pub late: &'a BTreeSet<NodeId>,
    pub alarm: Option<&'static str>,
    /// Set in words while their request to join waits.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub request: Option<&'static str>,
}

impl<'a> RespondentStatus<'a> {
    fn new(
        synced: &SyncedWorkspace,
        framework: &Framework,
        review: &Review,
        lane: &'a LaneView,
    ) -> Self {
        let workspace = &synced.workspace;
        let member = lane.member;
        let Progress { mut answered, total } = review.progress_of(framework, member);
        if total == 0 {
            answered = lane.answers.values().filter(|it| it.now.answer.is_some()).count();
        }
        let unsent = synced.sync.unsent_count(review, member);
        answered = answered.max(unsent);
        Self {
            member,
            name: labels::lane_name(workspace, review, member),
            removed: workspace.members.get(&member).is_some_and(|it| it.removed.is_some()),
            access: lane.access,
            part: assignment::describe_share(
                framework,
                review,
                &assignment::nodes_of(framework, review, member),
            ),
            assigned: total,
            answered: workspace.shows_progress(review, lane).then_some(answered),
            submitted: lane.submitted.as_ref().map(|(at, _)| *at),
            has_unsent: lane.drafts.is_some()
                || !workspace.devices_with_drafts(review, member).is_empty()
                    && workspace.shows_progress(review, lane),
            conflicts: lane.counted.values().filter(|it| it.is_conflict()).count(),
            late: &lane.late,
            alarm: lane.alarm.map(describe_alarm),
            request: waiting::describe_request(synced, Some(member), None),
        }
    }
}
