//! The cases in which the background process tells the user that a step waits.
//!
//! **Invariant:** a notification names no organisation, person, answer or result, because a locked
//! screen may show it.

use muster_base::{
    ids::{DeviceId, ReviewId, WorkspaceId},
    time::{Date, Timestamp},
};
use muster_model::snapshot::{Phase, Review};
use muster_sync::{
    format::direct_sync::RelayOperator,
    node::state::{SyncQuestion, delivery::is_facilitator},
};
use muster_system::{local_time, notification::NotificationText};

use super::{NextStep, Situation};
use crate::{
    collect::{
        delivery::{self, EmailOffer},
        participant::{Roll, Stage},
        waiting_work::WorkStatus,
    },
    navigation::{self, UserPart},
    people::waiting::{self, WaitingSubject},
    plan::{
        dates::{self, DatedSubject, Duty},
        sites,
    },
    text::i18n::tr,
};

/// Something that the user should know without opening the window.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Notification {
    pub workspace: WorkspaceId,
    pub review: Option<ReviewId>,
    pub reason: NotificationReason,
}

/// The reason for a [`Notification`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum NotificationReason {
    /// The answers that the user sent at that time have waited for two days, and need an email.
    AnswersStuck(Timestamp),
    /// The same for the ticks, comments or signatures of that time.
    WorkStuck(Timestamp),
    /// The request to join has reached no member for two days.
    AdmissionStuck,
    Questions,
    EveryoneAnswered,
    DueDate,
    NewRelay(RelayOperator),
    /// This device waits for the user to accept it.
    Request(DeviceId),
    /// An action of the user is due on that day.
    ActionDue(Date),
    NextReviewDue,
}

impl Notification {
    /// Returns those that apply now, whether or not they were shown before.
    pub fn all(situation: Situation<'_>) -> Vec<Self> {
        let synced = situation.synced;
        let workspace = synced.workspace.as_ref();
        // A device that was removed waits for nothing.
        if workspace.device_exit.is_some() || synced.removal_reporter().is_some() {
            return Vec::new();
        }
        let mut found = Vec::new();
        for review in sites::last_reviews(workspace) {
            let reasons = find_reason(situation, review).into_iter();
            found.extend(
                reasons.chain(find_due_dates(situation, review)).map(|it| (Some(review.id), it)),
            );
        }
        if let Some(status) = WorkStatus::of(synced, situation.background, situation.now)
            && delivery::has_waited_too_long(status.work.since, situation.now)
        {
            found.push((None, NotificationReason::WorkStuck(status.work.since)));
        }
        for item in waiting::waiting_items(workspace).iter().filter(|it| it.why_not.is_none()) {
            if let WaitingSubject::Request { device } = item.subject {
                found.push((None, NotificationReason::Request(device)));
            }
        }
        if is_admission_stuck(situation) {
            found.push((None, NotificationReason::AdmissionStuck));
        }
        for question in synced.sync_questions() {
            if let SyncQuestion::Relay(operator) = question {
                found.push((None, NotificationReason::NewRelay(operator)));
            }
        }
        let all = found.into_iter();
        all.map(|(review, reason)| Self { workspace: workspace.id, review, reason }).collect()
    }

    /// Returns a line that identifies its case within the workspace, and gives nothing away. Each
    /// case is shown once.
    pub fn key(&self) -> String {
        // The numbers are stored, so they never change.
        let (case, detail) = match &self.reason {
            // Corrected answers can get stuck too.
            NotificationReason::AnswersStuck(sent) => (1, sent.0.to_string()),
            NotificationReason::AdmissionStuck => (2, String::new()),
            NotificationReason::Questions => (3, String::new()),
            NotificationReason::DueDate => (4, String::new()),
            NotificationReason::NewRelay(RelayOperator::Public) => (5, String::new()),
            NotificationReason::NewRelay(RelayOperator::Own(url)) => (5, url.to_string()),
            NotificationReason::EveryoneAnswered => (6, String::new()),
            NotificationReason::WorkStuck(since) => (7, since.0.to_string()),
            NotificationReason::Request(device) => (8, device.to_string()),
            // One reminder covers the actions of a month.
            NotificationReason::ActionDue(day) => {
                let (year, month, _) = day.parts();
                (9, format!("{year} {month}"))
            }
            NotificationReason::NextReviewDue => (10, String::new()),
        };
        let review = self.review.map_or_default(|it| it.to_string());
        let text = format!("{} {review} {case} {detail}", self.workspace);
        blake3::hash(text.as_bytes()).to_string()
    }

    /// Returns whether it takes back a promise. Unlike news, that is said even if a window may have
    /// shown it.
    pub fn is_failure(&self) -> bool {
        matches!(
            self.reason,
            NotificationReason::AnswersStuck(_)
                | NotificationReason::WorkStuck(_)
                | NotificationReason::AdmissionStuck
        )
    }

    pub fn text(&self) -> NotificationText {
        let (headline, sentence) = match self.reason {
            NotificationReason::AnswersStuck(_) => {
                (tr!("delivery-notice-answers"), tr!("delivery-notice-answers-means"))
            }
            NotificationReason::WorkStuck(_) => {
                (tr!("delivery-notice-work"), tr!("delivery-notice-answers-means"))
            }
            NotificationReason::Request(_) => {
                (tr!("delivery-notice-request"), tr!("delivery-notice-request-means"))
            }
            NotificationReason::ActionDue(_) => {
                (tr!("delivery-notice-action"), tr!("delivery-notice-action-means"))
            }
            NotificationReason::NextReviewDue => {
                (tr!("delivery-notice-review"), tr!("delivery-notice-review-means"))
            }
            NotificationReason::AdmissionStuck => {
                (tr!("delivery-notice-admission"), tr!("delivery-notice-admission-means"))
            }
            NotificationReason::Questions => {
                (tr!("delivery-notice-questions"), tr!("delivery-notice-questions-means"))
            }
            NotificationReason::EveryoneAnswered => {
                (tr!("delivery-notice-everyone"), tr!("delivery-notice-everyone-means"))
            }
            NotificationReason::DueDate => {
                (tr!("delivery-notice-due"), tr!("delivery-notice-due-means"))
            }
            NotificationReason::NewRelay(_) => {
                (tr!("delivery-notice-relay"), tr!("delivery-notice-relay-means"))
            }
        };
        to_text(headline, sentence)
    }
}

/// Returns the notification about a fault that has lasted for two days.
pub fn describe_lasting_fault() -> NotificationText {
    to_text(tr!("delivery-notice-fault"), tr!("delivery-notice-fault-means"))
}

fn to_text(headline: &str, sentence: &str) -> NotificationText {
    NotificationText {
        headline: headline.to_owned(),
        sentence: sentence.to_owned(),
        action: tr!("delivery-notice-open").to_owned(),
    }
}

/// Returns the user's action that fell due last, and the next review if the user starts it.
fn find_due_dates(situation: Situation<'_>, review: &Review) -> Vec<NotificationReason> {
    let today = local_time::local_day(situation.now);
    let mut due = dates::site_dates(&situation.synced.workspace, review, today);
    due.retain(|it| it.days <= 0 && !it.is_closed && it.duty == Some(Duty::Do));
    let actions = due.iter().filter(|it| matches!(it.subject, DatedSubject::Action(_)));
    let action = actions.map(|it| it.day).max().map(NotificationReason::ActionDue);
    let is_review_due = due.iter().any(|it| it.subject == DatedSubject::NextReview);
    action.into_iter().chain(is_review_due.then_some(NotificationReason::NextReviewDue)).collect()
}

fn find_reason(situation: Situation<'_>, review: &Review) -> Option<NotificationReason> {
    if let Some(sent) = find_stuck_answers(situation, review) {
        return Some(NotificationReason::AnswersStuck(sent));
    }
    if review.phase() != Phase::Collecting {
        return None;
    }
    let workspace = situation.synced.workspace.as_ref();
    if UserPart::of(workspace) == UserPart::Leads
        && let Some(reason) = find_end_of_collecting(situation, review)
    {
        return Some(reason);
    }
    // The only facilitator has opened the review herself.
    let mut others = workspace.members.values().filter(|it| Some(it.id) != workspace.me);
    let is_news = others.any(is_facilitator)
        && navigation::own_progress(workspace, review).answered == 0
        && NextStep::find(situation, Some(review)) == NextStep::Answer;
    is_news.then_some(NotificationReason::Questions)
}

/// Returns the time at which the user sent answers that have waited too long, and that only an
/// email will deliver.
fn find_stuck_answers(situation: Situation<'_>, review: &Review) -> Option<Timestamp> {
    let Situation { synced, background, now } = situation;
    let status = delivery::describe_delivery(synced, review, background, now)?;
    let (sent, _) = review.lanes.get(&synced.workspace.me?)?.submitted.as_ref()?;
    let is_stuck =
        status.email == Some(EmailOffer::Needed) && delivery::has_waited_too_long(*sent, now);
    is_stuck.then_some(*sent)
}

fn is_admission_stuck(situation: Situation<'_>) -> bool {
    let Situation { synced, now, .. } = situation;
    let Some(status) = &synced.sync.joining else { return false };
    // Answers carry the request with them, and an invitation with questions needs no admission
    // before they are sent.
    let has_questions = !synced.workspace.reviews.is_empty();
    !has_questions && !status.is_listed && delivery::has_waited_too_long(status.since, now)
}

fn find_end_of_collecting(situation: Situation<'_>, review: &Review) -> Option<NotificationReason> {
    let Situation { synced, now, .. } = situation;
    let roll = Roll::new(synced, review, synced.workspace.framework_of(review)?, now);
    let mut has_answers = false;
    let mut is_anyone_awaited = false;
    for person in roll.participants().iter().filter(|it| !it.is_me) {
        if waiting::has_waiting_answers(synced, person.member, person.invitation) {
            has_answers = true;
        } else if roll.awaits(person) {
            is_anyone_awaited = true;
        } else {
            // The user enters the answers of guests herself, so those are no news.
            has_answers |= person.stage == Stage::Done && person.route.is_none();
        }
    }
    if is_anyone_awaited {
        let is_due = review.due.is_some_and(|it| it <= local_time::local_day(now));
        is_due.then_some(NotificationReason::DueDate)
    } else {
        has_answers.then_some(NotificationReason::EveryoneAnswered)
    }
}
