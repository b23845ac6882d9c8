//! Tabletop exercises of an assessment, and the answers that they *try*: those to questions about practices that the
//! scenario puts to the test.
//!
//! An exercise is stored as an action of the plan: its description names the participants, and its comments are the
//! decisions. The actions for its findings name it as their origin. Its *record* is a file with the minutes, which is
//! attached to answers as evidence.

use std::{collections::BTreeMap, sync::Arc};

use muster_model::{
    answer::{Answer, AnswerBasis, AnswerRoute, AnswerValue},
    edit::{Edit, GuestEdit},
    evidence::Evidence,
    exercise::{self, Scenario},
    framework::{self, Framework, LocalizedText, Node},
    ids::{ActionId, MemberId, NodeId, ReviewId},
    plan::{
        Action, ActionComment, ActionEntry, ActionOrigin, ActionPlan, ActionState, LinkedFinding,
    },
    time::{Date, Timestamp},
    workspace::{Member, Review, Workspace},
};
use muster_sync::node::randomness::{RandomnessError, new_action_id};
use muster_system::local_time;

use crate::text::{
    i18n::{self, tr},
    labels,
};

/// Kind of evidence that the record of an exercise is.
// Not translated: frameworks refer to this id.
pub const RECORD_KIND: &str = "exercise-record";

/// Returns a text of a scenario in the current language.
pub fn scenario_text(text: &LocalizedText) -> &str {
    framework::in_language(text, i18n::current_locale().code())
}

/// An exercise in a plan, with its scenario.
#[derive(Debug, Clone, Copy)]
pub struct Exercise<'a> {
    pub action: &'a Action,
    pub scenario: &'a Scenario,
}

/// A decision that was noted during an exercise.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ExerciseDecision<'a> {
    pub text: &'a str,
    /// Author; `None` if unknown.
    pub by: Option<MemberId>,
    /// Time, as claimed by the author.
    pub at: Timestamp,
}

/// A finding of an exercise, with the action that addresses it.
#[derive(Debug, Clone, Copy)]
pub struct ExerciseFinding<'a> {
    /// Text of the finding; empty if only the action was named.
    pub text: &'a str,
    pub action: &'a Action,
}

impl<'a> Exercise<'a> {
    /// Returns the exercise that `action` records; `None` if it is another kind of action, or an unknown scenario.
    pub fn of_action(action: &'a Action) -> Option<Self> {
        let Some(ActionOrigin::Exercise(id)) = &action.origin else { return None };
        Some(Self { action, scenario: exercise::shipped_scenario(id)? })
    }

    /// Returns the exercises of a plan, the latest first.
    pub fn all(plan: Option<&'a ActionPlan>) -> Vec<Self> {
        let actions = plan.into_iter().flat_map(|it| it.actions.values());
        let mut exercises: Vec<Self> = actions.filter_map(Self::of_action).collect();
        exercises.sort_by_key(|it| std::cmp::Reverse((it.started_at(), it.action.id)));
        exercises
    }

    /// Returns whether it is still being played.
    pub fn is_running(self) -> bool {
        !self.action.is_closed()
    }

    /// Returns the time at which it began.
    pub fn started_at(self) -> Timestamp {
        self.action.created_by().map_or_else(Timestamp::default, |it| it.1)
    }

    /// Returns the day on which it was played.
    pub fn day(self) -> Date {
        local_time::local_day(self.started_at())
    }

    /// Returns the decisions noted in a step, in order.
    pub fn decisions(self, step: usize) -> Vec<ExerciseDecision<'a>> {
        let read = |it: &'a ActionComment| {
            let (decision_step, text) = split_decision(&it.text)?;
            (decision_step == step).then_some(ExerciseDecision { text, by: it.by, at: it.at })
        };
        self.action.comments.iter().filter_map(read).collect()
    }

    /// Returns whether a decision was noted in any step. Without one, the exercise has tested nothing.
    pub fn has_decisions(self) -> bool {
        self.action.comments.iter().any(|it| split_decision(&it.text).is_some())
    }

    /// Returns the step to continue with: the last one with a decision.
    pub fn latest_step(self) -> usize {
        let steps = self.action.comments.iter().filter_map(|it| Some(split_decision(&it.text)?.0));
        steps.max().unwrap_or(0).min(self.scenario.steps.len().saturating_sub(1))
    }

    /// Returns the findings, the most beneficial actions first.
    pub fn findings(self, plan: &'a ActionPlan) -> Vec<ExerciseFinding<'a>> {
        let read = |action: &'a Action| {
            let Some(ActionOrigin::ExerciseFinding(it)) = &action.origin else { return None };
            (it.exercise == self.action.id).then_some(ExerciseFinding { text: &it.text, action })
        };
        plan.ranked_actions().into_iter().filter_map(read).collect()
    }
}

/// Splits a comment into the step to which it belongs, from 0, and the decision: `2. Call the insurer`.
fn split_decision(comment: &str) -> Option<(usize, &str)> {
    let (number, text) = comment.split_once(". ")?;
    Some((number.parse::<usize>().ok()?.checked_sub(1)?, text))
}

/// Returns the comment that notes a decision in a step, counted from 0.
pub fn decision_comment(step: usize, text: &str) -> String {
    format!("{}. {}", step.saturating_add(1), text.trim())
}

/// Returns the origin of an action for a finding of `exercise`.
pub fn finding_origin(exercise: Exercise<'_>, text: &str) -> ActionOrigin {
    let (exercise, text) = (exercise.action.id, text.trim().to_owned());
    ActionOrigin::ExerciseFinding(LinkedFinding { exercise, text })
}

/// Returns the entries of the action that begins an exercise. Its title is unique in the plan.
pub fn begin_exercise(
    workspace: &Workspace,
    review: &Review,
    scenario: &Scenario,
    participants: &str,
    now: Timestamp,
) -> Result<Vec<(ActionId, ActionEntry)>, RandomnessError> {
    let plan = workspace.plans.get(&review.assessment);
    let day = labels::format_day(local_time::local_day(now));
    let title = tr!("exercise-name", scenario = scenario_text(&scenario.title), day = day);
    let is_taken = |title: &String| {
        plan.is_some_and(|it| it.actions.values().any(|action| action.title == *title))
    };
    let numbered = (2_u32..).map(|number| format!("{title} ({number})"));
    let title = std::iter::once(title.clone()).chain(numbered).find(|it| !is_taken(it));
    let title = title.unwrap_or_default();
    let id = new_action_id()?;
    let framework = workspace.framework_of(review);
    let node = framework.and_then(|it| it.questions().into_iter().find(|it| asks_for_record(it)));
    let entries = [
        ActionEntry::Title(title),
        ActionEntry::Description(participants.trim().to_owned()),
        ActionEntry::Origin(Some(ActionOrigin::Exercise(scenario.id.clone()))),
        ActionEntry::Review(Some(review.id)),
        ActionEntry::Node(node.map(|it| it.id.clone())),
        ActionEntry::Status(ActionState::InProgress),
    ];
    Ok(entries.into_iter().map(|it| (id, it)).collect())
}

fn asks_for_record(question: &Node) -> bool {
    question.evidence.as_ref().is_some_and(|it| it.kind == RECORD_KIND)
}

/// An answer to a question that an exercise tried: the user's own, or one of a guest.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TriedAnswer {
    /// The guest who answers; `None` for the user.
    pub guest: Option<MemberId>,
    pub question: NodeId,
    /// Reference and text of the question. For a guest it begins with their name.
    pub title: String,
    /// Level; `None` if the respondent hasn't answered, or has given no level.
    pub level: Option<String>,
    /// Whether it is marked as tested, with the record of the exercise.
    pub is_confirmed: bool,
    answer: Option<Arc<Answer>>,
}

impl TriedAnswer {
    /// Describes question and level.
    pub fn describe(&self) -> String {
        let (question, level) = (self.title.as_str(), self.level.as_deref().unwrap_or_default());
        if self.is_confirmed {
            tr!("exercise-tried-recorded", question = question, level = level)
        } else {
            tr!("exercise-tried-answer", question = question, level = level)
        }
    }
}

/// Returns the answers to the questions that an exercise tried: the user's own, and those of guests.
///
/// It tried the questions that its scenario names, and those that ask for an exercise record.
pub fn tried_answers(
    workspace: &Workspace,
    review: &Review,
    framework: &Framework,
    exercise: Exercise<'_>,
) -> Vec<TriedAnswer> {
    let is_tried = |question: &&Node| {
        let mut steps = exercise.scenario.steps.iter();
        asks_for_record(question) || steps.any(|it| it.tries.contains(&question.id))
    };
    let questions: Vec<&Node> = review.questions(framework).into_iter().filter(is_tried).collect();
    let mut guests: Vec<&Member> = workspace.members.values().collect();
    guests.retain(|it| it.removed.is_none() && workspace.may_record_for(it.id));
    guests.sort_by_key(|it| &it.name);
    let mut tried = Vec::new();
    for guest in std::iter::once(None).chain(guests.into_iter().map(Some)) {
        let respondent = guest.map(|it| it.id).or(workspace.me);
        let lane = respondent.and_then(|it| review.lanes.get(&it));
        for question in &questions {
            let answer = lane.and_then(|it| it.answers.get(&question.id)?.now.answer.clone());
            let level = answer.as_ref().filter(|it| matches!(it.value, AnswerValue::Option(_)));
            let is_confirmed = answer.as_ref().is_some_and(|it| {
                matches!(it.basis, AnswerBasis::Tested(_))
                    && it.evidence.iter().any(|it| is_record(exercise, it))
            });
            let title = labels::question_title(framework, question);
            tried.push(TriedAnswer {
                guest: guest.map(|it| it.id),
                question: question.id.clone(),
                title: guest.map_or(title.clone(), |it| format!("{}: {title}", it.name)),
                level: level.map(|it| labels::describe_statement(framework, question, &it.value)),
                is_confirmed,
                answer,
            });
        }
    }
    tried
}

/// Returns the edits that mark `confirmed` as tested on the day of the exercise, unless they were tested later. An
/// earlier record of the exercise is removed, because the caller attaches a new one.
pub fn confirm_answers(
    review: ReviewId,
    exercise: Exercise<'_>,
    confirmed: &[&TriedAnswer],
) -> Vec<Edit> {
    let date = exercise.day();
    let mut by_guest: BTreeMap<Option<MemberId>, Vec<(NodeId, Option<Answer>)>> = BTreeMap::new();
    for it in confirmed {
        let Some(mut answer) = it.answer.as_deref().cloned() else { continue };
        answer.evidence.retain(|it| !is_record(exercise, it));
        let was_tested_later = matches!(answer.basis, AnswerBasis::Tested(day) if day > date);
        if !was_tested_later {
            answer.basis = AnswerBasis::Tested(date);
        }
        by_guest.entry(it.guest).or_default().push((it.question.clone(), Some(answer)));
    }
    let edit = |(guest, answers)| match guest {
        Some(guest) => {
            let route = AnswerRoute::Interview;
            Edit::Guest(GuestEdit::Answer { guest, review, answers, route, date })
        }
        None => Edit::Answer { review, answers },
    };
    by_guest.into_iter().map(edit).collect()
}

/// Returns whether `evidence` is a record of the exercise.
fn is_record(exercise: Exercise<'_>, evidence: &Evidence) -> bool {
    let name = evidence.file_ref().map(|it| it.name).unwrap_or_default();
    // Only the id is compared: the day in the name depends on the time zone of the device that wrote it.
    evidence.is_of_kind(RECORD_KIND) && name.contains(&exercise.action.id.short())
}

/// Returns the name of the file with the record, without its extension.
pub fn record_name(exercise: Exercise<'_>) -> String {
    // Not translated: the name of a file.
    format!("exercise-{}-{}-{}", exercise.scenario.id, exercise.day(), exercise.action.id.short())
}
