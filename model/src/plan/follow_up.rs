//! Work between two reviews: completing routines, settling findings, and asking management for a decision.

use muster_base::{
    exact::Exact,
    ids::{ActionId, AssessmentId, Name, ReviewId},
    time::Date,
};
use muster_scoring::answer::judgement::FindingStatus;

use super::ChangeActions;
use crate::{
    content::{
        action::{
            ActionEntry, DecisionRequest, FollowUpKey, FollowUpValue, MAX_REQUEST, PlanError,
            ReviewInterval, Routine, Verdict,
        },
        edit::Edit,
    },
    findings::{ChangeFindings, FindingChange, MAX_JUDGEMENT_TEXT},
    intent::{Changeset, Intent, IntentContext},
    rights::{
        Permission,
        refusal::{LimitedText, Refusal},
    },
    snapshot::Workspace,
};

/// Records that a routine was done, or corrects the figure of that day. The latest completion sets the next due date.
///
/// # Errors
///
/// - the refusals of [`Permission::ChangePlan`]
/// - [`Refusal::Plan`] for an unknown routine, a day in the future, or a figure that doesn't fit
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct CompleteRoutine {
    pub assessment: AssessmentId,
    pub routine: ActionId,
    pub day: Date,
    /// In the routine's unit. `None` keeps a figure that the day already has.
    pub figure: Option<Exact>,
}

impl Intent for CompleteRoutine {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        let Self { assessment, routine: id, day, .. } = *self;
        let (routine, days) = find_routine(context.workspace, assessment, id)?;
        if day > context.today {
            return Err(PlanError::FutureDay.into());
        }
        if let Some(figure) = &self.figure {
            routine.check_figure(figure)?;
        } else if days.contains(&day) {
            return Ok(Changeset::default());
        }
        let value = FollowUpValue::Completion { figure: self.figure.clone() };
        let changeset =
            prepare_follow_up(context, assessment, FollowUpKey::Completion(id, day), Some(value));
        if days.last() >= Some(&day) {
            return Ok(changeset);
        }
        let entries = vec![(id, ActionEntry::Due(Some(routine.next_after(day))))];
        Ok(changeset.then(ChangeActions { assessment, review: None, entries }.prepare(context)?))
    }
}

/// Takes a completion back. If it had set the due date, the date before it returns.
///
/// # Errors
///
/// The refusals of [`Permission::ChangePlan`], and [`Refusal::Plan`] for an unknown routine.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct WithdrawCompletion {
    pub assessment: AssessmentId,
    pub routine: ActionId,
    pub day: Date,
}

impl Intent for WithdrawCompletion {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        let Self { assessment, routine: id, day } = *self;
        let (routine, days) = find_routine(context.workspace, assessment, id)?;
        let changeset =
            prepare_follow_up(context, assessment, FollowUpKey::Completion(id, day), None);
        let (action, next) =
            (context.workspace.action(assessment, id)?, Some(routine.next_after(day)));
        let due = match days.as_slice() {
            _ if days.last() != Some(&day) || action.due != next => return Ok(changeset),
            [.., previous, _] => ActionEntry::Due(Some(routine.next_after(*previous))),
            _ => {
                let step =
                    action.history.iter().find(|it| it.written.entry == ActionEntry::Due(next));
                step.and_then(|it| it.before.first().cloned()).unwrap_or(ActionEntry::Due(next))
            }
        };
        Ok(changeset.then(
            ChangeActions { assessment, review: None, entries: vec![(id, due)] }
                .prepare(context)?,
        ))
    }
}

/// Returns a routine that the user may change, and the days on which it was done, oldest first.
fn find_routine(
    workspace: &Workspace,
    assessment: AssessmentId,
    id: ActionId,
) -> Result<(&Routine, Vec<Date>), Refusal> {
    workspace.may(Permission::ChangePlan)?;
    let routine = workspace.action(assessment, id)?.routine.as_ref().ok_or(PlanError::NoAction)?;
    let done = workspace.plans.get(&assessment).into_iter().flat_map(|it| it.completions(id));
    Ok((routine, done.map(|it| it.day).collect()))
}

/// Resolves a finding, accepts its risk, or reopens it.
///
/// A signed or closed review stays as it is: the verdict gets its own date, and the next review begins with it.
///
/// # Errors
///
/// - the refusals of [`Permission::ChangePlan`] and [`Permission::WriteFindings`]
/// - [`Refusal::Plan`] for an unknown finding
/// - [`Refusal::AcceptedWithoutResponse`] or [`Refusal::TooLong`] for the response
/// - in a running review, those of [`ChangeFindings`]
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SetFindingStatus {
    pub review: ReviewId,
    pub id: Name,
    pub status: FindingStatus,
    /// Management's response. An accepted risk needs one; otherwise an empty text keeps the review's.
    pub response: String,
}

impl Intent for SetFindingStatus {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        let (workspace, status) = (context.workspace, self.status);
        workspace.may(Permission::ChangePlan)?;
        workspace.may(Permission::WriteFindings(self.review))?;
        let review = workspace.review(self.review)?;
        let findings = review.findings(workspace.planning_framework(review.assessment)?);
        let finding = findings.iter().find(|it| it.id == self.id).ok_or(PlanError::NoFinding)?;
        let response = self.response.trim().to_owned();
        LimitedText::Finding.check_length(&response, MAX_JUDGEMENT_TEXT)?;
        if status == FindingStatus::RiskAccepted && response.is_empty() {
            return Err(Refusal::AcceptedWithoutResponse);
        }
        let key = FollowUpKey::Verdict(review.id, self.id.clone());
        if review.can_be_amended() {
            let response = (!response.is_empty()).then_some(response);
            let change =
                Some(FindingChange { status: Some(status), response, ..FindingChange::default() });
            let changeset = ChangeFindings { review: review.id, id: self.id.clone(), change }
                .prepare(context)?;
            return Ok(changeset.then(prepare_follow_up(context, review.assessment, key, None)));
        }
        let stored =
            workspace.plans.get(&review.assessment).and_then(|it| it.verdict(review.id, &self.id));
        if stored.is_some_and(|it| it.status == status && it.response == response)
            && !has_conflict(context, review.assessment, &key)
        {
            return Ok(Changeset::default());
        }
        let is_as_reviewed =
            status == FindingStatus::Open && finding.state.is_open() && response.is_empty();
        let verdict = FollowUpValue::Verdict(Verdict { status, response, day: context.today });
        Ok(prepare_follow_up(context, review.assessment, key, (!is_as_reviewed).then_some(verdict)))
    }
}

/// Sets the decision that management is asked for. An empty text removes it.
///
/// # Errors
///
/// The refusals of [`Permission::ChangePlan`], and [`Refusal::Plan`] for a text that is too long.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RequestDecision {
    /// The review with the last rating.
    pub review: ReviewId,
    pub text: String,
}

impl Intent for RequestDecision {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        context.workspace.may(Permission::ChangePlan)?;
        let assessment = context.workspace.review(self.review)?.assessment;
        let (text, day) = (trim_request(&self.text)?, context.today);
        let value =
            (!text.is_empty()).then_some(FollowUpValue::Request(DecisionRequest { text, day }));
        Ok(prepare_follow_up(context, assessment, FollowUpKey::Request(self.review), value))
    }
}

/// Sets the interval between reviews.
///
/// # Errors
///
/// The refusals of [`Permission::ChangePlan`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct SetInterval {
    pub assessment: AssessmentId,
    pub interval: ReviewInterval,
}

impl Intent for SetInterval {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        context.workspace.may(Permission::ChangePlan)?;
        let value = Some(FollowUpValue::Interval(self.interval));
        Ok(prepare_follow_up(context, self.assessment, FollowUpKey::Interval, value))
    }
}

/// Returns the decision asked for as it is stored.
fn trim_request(text: &str) -> Result<String, PlanError> {
    let text = text.trim();
    if text.chars().count() > MAX_REQUEST {
        Err(PlanError::LongRequest)
    } else {
        Ok(text.to_owned())
    }
}

fn has_conflict(context: &IntentContext<'_>, assessment: AssessmentId, key: &FollowUpKey) -> bool {
    context
        .workspace
        .plans
        .get(&assessment)
        .is_some_and(|it| it.conflicting_verdicts.contains_key(key))
}

/// Prepares writing `value`, unless it is the only one stored already.
fn prepare_follow_up(
    context: &IntentContext<'_>,
    assessment: AssessmentId,
    key: FollowUpKey,
    value: Option<FollowUpValue>,
) -> Changeset {
    let stored = context.workspace.plans.get(&assessment).and_then(|it| it.follow_ups.get(&key));
    if stored == value.as_ref() && !has_conflict(context, assessment, &key) {
        return Changeset::default();
    }
    Changeset::new(context, vec![Edit::FollowUp { assessment, entries: vec![(key, value)] }])
}
