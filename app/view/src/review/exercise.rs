//! Tabletop exercises of an assessment, and the answers that they *try*: those to questions about practices that the
//! scenario puts to the test.

use muster_model::{
    answer::{AnswerBasis, AnswerValue},
    exercise::{Exercise, Scenario, asks_for_record},
    framework::{self, Framework, LocalizedText, Node},
    ids::{MemberId, NodeId, ReviewId},
    intent::MarkTested,
    time::Date,
    workspace::{Member, Review, Workspace},
};
use muster_system::local_time;

use crate::text::{
    i18n::{self, tr},
    labels,
};

/// Returns a text of a scenario in the current language.
pub fn scenario_text(text: &LocalizedText) -> &str {
    framework::in_language(text, i18n::current_locale().code())
}

/// Returns the day on which an exercise was played.
pub fn day_of(exercise: Exercise<'_>) -> Date {
    local_time::local_day(exercise.started_at())
}

/// Returns the title of an exercise that is played on `day`.
pub fn suggest_title(scenario: &Scenario, day: Date) -> String {
    tr!("exercise-name", scenario = scenario_text(&scenario.title), day = labels::format_day(day))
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
                    && it.evidence.iter().any(|it| exercise.is_record(it))
            });
            let title = labels::question_title(framework, question);
            tried.push(TriedAnswer {
                guest: guest.map(|it| it.id),
                question: question.id.clone(),
                title: guest.map_or(title.clone(), |it| format!("{}: {title}", it.name)),
                level: level.map(|it| labels::describe_statement(framework, question, &it.value)),
                is_confirmed,
            });
        }
    }
    tried
}

/// Returns the intent that marks `answers` as tested on the day of the exercise.
pub fn mark_tested(
    review: ReviewId,
    exercise: Exercise<'_>,
    answers: &[&TriedAnswer],
) -> MarkTested {
    let answers = answers.iter().map(|it| (it.guest, it.question.clone())).collect();
    MarkTested { review, exercise: exercise.action.id, day: day_of(exercise), answers }
}

/// Returns the name of the file with the record, without its extension.
pub fn record_name(exercise: Exercise<'_>) -> String {
    // Not translated: the name of a file.
    format!("exercise-{}-{}-{}", exercise.scenario.id, day_of(exercise), exercise.action.id.short())
}
