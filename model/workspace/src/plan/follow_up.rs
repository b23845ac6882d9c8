//! Work between two reviews: completing routines, writing the summary, asking management for a
//! decision, and remembering an update.

use muster_base::{
    exact::Exact,
    ids::{ActionId, AssessmentId, NodeId, ReviewId},
    time::Date,
};
use muster_scoring::score::result_mark;

use super::ChangeActions;
use crate::{
    content::action::{
        ActionEntry, DecisionRequest, FollowUpKey, FollowUpValue, MAX_PARAGRAPH, MAX_REQUEST,
        MAX_SECTIONS, PlanError, ReviewInterval, Routine, SavedUpdate, WrittenSummary,
        sections_place,
    },
    findings::{MAX_JUDGEMENT_TEXT, prepare_follow_up},
    intent::{Changeset, Intent, IntentContext},
    rights::{
        Permission,
        refusal::{LimitedText, Refusal},
    },
    snapshot::{Phase, Workspace},
};

/// Records that a routine was done, or corrects the figure of that day. The latest completion sets
/// the next due date.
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
        let action = context.workspace.action(assessment, id)?;
        let next = Some(routine.next_after(day));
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

/// Sets the facilitator's summary of a review, also of a finished one. An empty text removes it.
///
/// # Errors
///
/// The refusals of [`Permission::WriteFindings`], and [`Refusal::TooLong`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct WriteSummary {
    pub review: ReviewId,
    pub text: String,
}

impl Intent for WriteSummary {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        let text = self.text.trim().to_owned();
        context.workspace.may(permission_to_write(&text, self.review))?;
        LimitedText::Summary.check_length(&text, MAX_JUDGEMENT_TEXT)?;
        let review = context.workspace.review(self.review)?;
        let result = review.shareable().ok().and_then(|it| it.result.as_deref());
        let summary =
            WrittenSummary { text, day: context.today, about: result.map_or_default(result_mark) };
        Ok(prepare_follow_up(
            context,
            review.assessment,
            FollowUpKey::Summary(review.id),
            Some(FollowUpValue::Summary(summary)),
        ))
    }
}

fn permission_to_write(text: &str, review: ReviewId) -> Permission {
    if text.is_empty() { Permission::Judge } else { Permission::WriteFindings(review) }
}

/// Sets the report's paragraph on a dimension, or its own sections. An empty text removes it.
///
/// # Errors
///
/// The refusals of [`Permission::WriteFindings`], and [`Refusal::TooLong`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct WriteParagraph {
    pub review: ReviewId,
    pub dimension: NodeId,
    pub text: String,
}

impl Intent for WriteParagraph {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        let text = self.text.trim().to_owned();
        context.workspace.may(permission_to_write(&text, self.review))?;
        let is_sections = self.dimension == sections_place();
        if is_sections {
            LimitedText::Sections.check_length(&text, MAX_SECTIONS)?;
        } else {
            LimitedText::Paragraph.check_length(&text, MAX_PARAGRAPH)?;
        }
        let review = context.workspace.review(self.review)?;
        let key = FollowUpKey::Paragraph(review.id, self.dimension.clone());
        // Without an entry, the sections of the review before would come back.
        let value = (is_sections || !text.is_empty()).then_some(FollowUpValue::Paragraph(text));
        Ok(prepare_follow_up(context, review.assessment, key, value))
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
        let text = trim_request(&self.text)?;
        let day = context.today;
        let value =
            (!text.is_empty()).then_some(FollowUpValue::Request(DecisionRequest { text, day }));
        Ok(prepare_follow_up(context, assessment, FollowUpKey::Request(self.review), value))
    }
}

/// Remembers that today's update of a signed review was saved, so that it can be printed again.
///
/// # Errors
///
/// The refusals of [`Permission::ChangePlan`], and [`Refusal::NotFinished`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct RecordUpdate(pub ReviewId);

impl Intent for RecordUpdate {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        let workspace = context.workspace;
        workspace.may(Permission::ChangePlan)?;
        let review = workspace.review(self.0)?;
        if review.phase() != Phase::Finished {
            return Err(Refusal::NotFinished);
        }
        let mut dossiers = (*workspace.reports.heads).clone();
        dossiers.retain(|id, _| [review.assessment, workspace.planned_in(review)].contains(id));
        let newest = workspace.newest_review(review).id;
        let update = SavedUpdate {
            day: context.today,
            version: review.version(),
            newest,
            dossiers,
            last_heard: workspace.news.last_heard.clone(),
        };
        let key = FollowUpKey::Update(review.id, context.now);
        Ok(prepare_follow_up(context, review.assessment, key, Some(FollowUpValue::Update(update))))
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
