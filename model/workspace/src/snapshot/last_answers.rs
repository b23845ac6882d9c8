//! The rule that decides which answers of the previous review are offered again, on every route.

use std::{cell::LazyCell, collections::BTreeMap};

use muster_base::ids::{MemberId, NodeId};
use muster_scoring::{answer::Answer, framework::Node};

use super::{
    Review, Workspace, progress::required_questions, succession::PreviousAnswer,
    visible::lacks_free_text,
};
use crate::{content::free_text::LineTopic, editions::QuestionChange};

/// An answer of the previous review, with its use in this one.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LastAnswer {
    /// The answer as it was recorded then.
    pub previous: PreviousAnswer,
    /// Whether it is offered, or the reason why it isn't.
    pub status: LastAnswerStatus,
}

/// The use of a [`LastAnswer`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum LastAnswerStatus {
    /// It counts again once its author says that nothing has changed.
    Offered,
    /// The question is optional. Leaving it out repeats nothing, least of all an old concern.
    Optional,
    /// The question has changed, or the answer's words were erased.
    Changed,
    /// A finding about the question was fixed since, so the answer describes the past.
    Fixed,
}

impl LastAnswer {
    /// Returns the answer as a new one, without the route by which it came then.
    pub fn to_answer(&self) -> Answer {
        Answer { recording: None, ..self.previous.answer.clone() }
    }

    /// Returns whether its author can confirm it together with all others.
    pub fn is_offered(&self) -> bool {
        self.status == LastAnswerStatus::Offered
    }
}

impl Workspace {
    /// Returns the [previous answers](Self::previous_answer) of `member` to `questions`, each with
    /// its status.
    pub fn last_answers(
        &self,
        review: &Review,
        member: MemberId,
        questions: &[&Node],
    ) -> BTreeMap<NodeId, LastAnswer> {
        let Some(framework) = self.framework_of(review) else { return BTreeMap::new() };
        // A first review and a newcomer need neither of these.
        let fixed = LazyCell::new(|| self.questions_fixed_since_last(review));
        let required =
            LazyCell::new(|| required_questions(framework, &review.questions(framework)));
        let last_answer = |question: &&Node| {
            let previous = self.previous_answer(review, member, &question.id)?;
            let status = if fixed.contains(&question.id) {
                LastAnswerStatus::Fixed
            } else if previous.change != QuestionChange::Same
                || lacks_free_text(&previous.answer.value)
            {
                LastAnswerStatus::Changed
            } else if required.iter().any(|it| it.id == question.id) {
                LastAnswerStatus::Offered
            } else {
                LastAnswerStatus::Optional
            };
            Some((question.id.clone(), LastAnswer { previous, status }))
        };
        questions.iter().filter_map(last_answer).collect()
    }

    /// Returns the previous answer that `member` may repeat with the question in view: any that
    /// isn't older than a fix.
    pub fn answer_to_repeat(
        &self,
        review: &Review,
        member: MemberId,
        question: &Node,
    ) -> Option<PreviousAnswer> {
        let last = self.last_answers(review, member, &[question]).remove(&question.id)?;
        (last.status != LastAnswerStatus::Fixed).then_some(last.previous)
    }
}

impl Review {
    /// Returns whether words of `member` about `question` wait for a facilitator. They may report a
    /// change.
    pub fn has_unclear_line(&self, member: MemberId, question: &NodeId) -> bool {
        self.dossier.unclear_lines.iter().any(|line| {
            line.member == member
                && matches!(&line.topic, LineTopic::Question(id, _) if id == question)
        })
    }
}
