//! Running an exercise: its start, its decisions, its end, and the answers that it confirmed.

use std::collections::{BTreeMap, BTreeSet};

use super::{
    ChangeActions, CommentOnAction, CompleteRoutine, EditPlan, GuestSource, Intent, IntentContext,
    RecordAnswers,
};
use crate::{
    answer::{Answer, AnswerBasis},
    edit::Edit,
    exercise::{self, Exercise, Scenario},
    ids::{ActionId, MemberId, NodeId, ReviewId},
    plan::{ActionEntry, ActionOrigin, ActionState, PlanError},
    refusal::Refusal,
    rights::Permission,
    time::Date,
    workspace::Workspace,
};

/// Starts an exercise. Only one runs at a time, so that decisions and findings belong to it.
///
/// # Errors
///
/// - the refusals of [`Permission::StartExercise`], such as [`Refusal::ExerciseRunning`]
/// - [`Refusal::NoParticipants`] if the participants are blank
/// - [`Refusal::Plan`] if the title is invalid, or the list of participants is too long
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StartExercise<'a> {
    /// The review whose answers the exercise tries.
    pub review: ReviewId,
    /// A new id for the action that records the exercise.
    pub action: ActionId,
    /// A shipped scenario.
    pub scenario: &'a Scenario,
    /// Title of the action. It gets a number if the plan has this title already.
    pub title: String,
    /// Names and functions of the participants.
    pub participants: &'a str,
}

impl Intent for StartExercise<'_> {
    fn plan(&self, context: &IntentContext<'_>) -> Result<EditPlan, Refusal> {
        let workspace = context.workspace;
        workspace.may(Permission::StartExercise(self.review))?;
        if self.participants.trim().is_empty() {
            return Err(Refusal::NoParticipants);
        }
        let assessment = workspace.review(self.review)?.assessment;
        let actions =
            || workspace.plans.get(&assessment).into_iter().flat_map(|it| it.actions.values());
        let numbered = (2_u32..).map(|number| format!("{} ({number})", self.title));
        let mut titles = std::iter::once(self.title.clone()).chain(numbered);
        let title = titles.find(|title| actions().all(|it| it.title != *title));
        let questions = workspace.planning_framework(assessment)?.questions();
        let node = questions.into_iter().find(|it| exercise::asks_for_record(it));
        let entries = [
            ActionEntry::Title(title.unwrap_or_default()),
            ActionEntry::Description(self.participants.to_owned()),
            ActionEntry::Origin(Some(ActionOrigin::Exercise(self.scenario.id.clone()))),
            ActionEntry::Node(node.map(|it| it.id.clone())),
            ActionEntry::Status(ActionState::InProgress),
        ];
        let entries = entries.into_iter().map(|it| (self.action, it)).collect();
        ChangeActions { assessment, review: Some(self.review), entries }.plan(context)
    }
}

/// Notes a decision of the group in a running exercise. Every member may.
///
/// # Errors
///
/// - [`Refusal::NoRunningExercise`] if the exercise has ended
/// - [`Refusal::EmptyDecision`] if the text is blank
/// - [`Refusal::Plan`] if the exercise doesn't exist, or the text is too long
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NoteDecision {
    /// A review of the assessment whose plan has the exercise.
    pub review: ReviewId,
    /// The action that records the exercise.
    pub exercise: ActionId,
    /// Index of the step in the scenario, from 0.
    pub step: usize,
    /// The decision. Spaces around it are dropped.
    pub text: String,
}

impl Intent for NoteDecision {
    fn plan(&self, context: &IntentContext<'_>) -> Result<EditPlan, Refusal> {
        context.workspace.current_role()?;
        if !find_exercise(context.workspace, self.review, self.exercise)?.is_running() {
            return Err(Refusal::NoRunningExercise);
        }
        if self.text.trim().is_empty() {
            return Err(Refusal::EmptyDecision);
        }
        let assessment = context.workspace.review(self.review)?.assessment;
        let text = exercise::decision_comment(self.step, &self.text);
        CommentOnAction { assessment, action: self.exercise, text }.plan(context)
    }
}

/// Marks answers as tested by an exercise that has ended. The caller attaches the record of the exercise to each of them
/// afterwards, so an earlier copy of it is removed.
///
/// # Errors
///
/// - [`Refusal::Plan`] if the exercise doesn't exist, and [`Refusal::ExerciseRunning`] if it hasn't ended
/// - for each answer, the refusals of [`Permission::MarkTested`], and [`Refusal::NoAnswerToProve`]
/// - [`Refusal::NothingTested`] if there are answers to mark, but the exercise has no decisions
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MarkTested {
    /// The review with the answers.
    pub review: ReviewId,
    /// The action that records the exercise.
    pub exercise: ActionId,
    /// Day of the exercise in the user's time zone. An answer that was tested later keeps its day.
    pub day: Date,
    /// The answers, each as its respondent (a guest, or `None` for the user) and its question.
    pub answers: BTreeSet<(Option<MemberId>, NodeId)>,
}

impl MarkTested {
    fn edits(&self, workspace: &Workspace, exercise: Exercise<'_>) -> Result<Vec<Edit>, Refusal> {
        let (review, date) = (self.review, self.day);
        let mut by_guest: BTreeMap<Option<MemberId>, Vec<(NodeId, Option<Answer>)>> =
            BTreeMap::new();
        for (guest, question) in &self.answers {
            workspace.may(Permission::MarkTested(review, *guest))?;
            let lanes = &workspace.review(review)?.lanes;
            let lane = guest.or(workspace.me).and_then(|it| lanes.get(&it));
            let answer = lane.and_then(|it| it.answers.get(question)?.now.answer.as_deref());
            let mut answer = answer.ok_or(Refusal::NoAnswerToProve)?.clone();
            answer.evidence.retain(|it| !exercise.is_record(it));
            if !matches!(answer.basis, AnswerBasis::Tested(day) if day > date) {
                answer.basis = AnswerBasis::Tested(date);
            }
            by_guest.entry(*guest).or_default().push((question.clone(), Some(answer)));
        }
        if !by_guest.is_empty() && !exercise.has_decisions() {
            return Err(Refusal::NothingTested);
        }
        let edit = |(guest, answers): (Option<MemberId>, _)| {
            let source = guest.map(|it| GuestSource::suggested(it, date));
            RecordAnswers { review, source, answers }.into_edit()
        };
        Ok(by_guest.into_iter().map(edit).collect())
    }
}

impl Intent for MarkTested {
    fn plan(&self, context: &IntentContext<'_>) -> Result<EditPlan, Refusal> {
        context.workspace.current_role()?;
        let exercise = find_exercise(context.workspace, self.review, self.exercise)?;
        if exercise.is_running() {
            return Err(Refusal::ExerciseRunning { title: exercise.action.title.clone() });
        }
        Ok(EditPlan::new(context, self.edits(context.workspace, exercise)?))
    }
}

/// Ends a running exercise, and in the same step marks answers as tested. There may be none.
///
/// An exercise with decisions also completes the routine that calls for one.
///
/// # Errors
///
/// - the refusals of [`Permission::LeadExercise`]
/// - [`Refusal::NoRunningExercise`] if the exercise has ended
/// - those of [`MarkTested`], except [`Refusal::ExerciseRunning`]
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct EndExercise(pub MarkTested);

impl Intent for EndExercise {
    fn plan(&self, context: &IntentContext<'_>) -> Result<EditPlan, Refusal> {
        let (workspace, Self(tested)) = (context.workspace, self);
        workspace.may(Permission::LeadExercise)?;
        let exercise = find_exercise(workspace, tested.review, tested.exercise)?;
        if !exercise.is_running() {
            return Err(Refusal::NoRunningExercise);
        }
        let assessment = workspace.review(tested.review)?.assessment;
        let entries =
            vec![(tested.exercise, ActionEntry::Status(ActionState::Done(context.today)))];
        let mut edits = vec![Edit::Plan { assessment, entries }];
        edits.extend(tested.edits(workspace, exercise)?);
        let framework = workspace.planning_framework(assessment)?;
        let routines = workspace.plans.get(&assessment).into_iter().flat_map(|it| it.routines());
        let completed: Vec<_> = routines
            .filter(|it| exercise.has_decisions() && it.is_exercise_routine(framework))
            .map(|it| CompleteRoutine {
                assessment,
                routine: it.id,
                day: tested.day.min(context.today),
                figure: None,
            })
            .collect();
        Ok(EditPlan::new(context, edits).then(completed.plan(context)?))
    }
}

fn find_exercise(
    workspace: &Workspace,
    review: ReviewId,
    id: ActionId,
) -> Result<Exercise<'_>, Refusal> {
    let action = workspace.action(workspace.review(review)?.assessment, id)?;
    Exercise::of_action(action).ok_or(PlanError::NoAction.into())
}
