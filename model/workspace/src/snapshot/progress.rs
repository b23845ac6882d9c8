//! Progress of a respondent: the number of their questions that have an answer.
//!
//! Open questions don't count in the result, so they are optional. They are part of neither the
//! progress nor the decision whether a respondent is done.

use muster_base::ids::{MemberId, NodeId};
use muster_scoring::{
    answer::Answer,
    framework::{Framework, Node},
};

use super::Review;

/// Estimated seconds to choose a level.
const LEVEL_SECONDS: usize = 75;
/// Estimated seconds to check whether a requirement is met.
const CHECK_SECONDS: usize = 240;

/// Answers to the [required questions](required_questions) of a respondent.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Progress {
    /// Number of required questions with an answer. “Don't know” and “not applicable” are answers.
    pub answered: usize,
    /// Number of required questions; 0 only if the respondent has no questions at all.
    pub total: usize,
}

impl Progress {
    /// Counts the answers to those of the `asked` questions that are required.
    pub fn count(
        framework: &Framework,
        asked: &[&Node],
        is_answered: impl Fn(&NodeId) -> bool,
    ) -> Self {
        let required = required_questions(framework, asked);
        let answered = required.iter().filter(|it| is_answered(&it.id)).count();
        Self { answered, total: required.len() }
    }

    /// Returns the number of required questions without an answer.
    pub fn unanswered(self) -> usize {
        self.total.saturating_sub(self.answered)
    }

    /// Returns whether there are questions, and every required one has an answer.
    pub fn is_complete(self) -> bool {
        self.total > 0 && self.unanswered() == 0
    }
}

/// Returns those of the `asked` questions that a respondent has to answer: the ones with levels.
///
/// If none has levels, all are required. The respondent would otherwise be done before being asked.
pub fn required_questions<'a>(framework: &Framework, asked: &[&'a Node]) -> Vec<&'a Node> {
    let mut scored = asked.to_vec();
    scored.retain(|it| framework.scale_of(it).is_some());
    if scored.is_empty() { asked.to_vec() } else { scored }
}

/// Estimates the time for the required ones of the `asked` questions. Two levels that only say
/// whether a requirement is met call for a check, which takes longer.
pub fn estimate_seconds(framework: &Framework, asked: &[&Node]) -> usize {
    let seconds = |question: &Node| {
        let is_check = framework.scale_of(question).is_some_and(|scale| {
            scale.levels().count() == 2 && scale.levels().all(|it| it.met.is_some())
        });
        if is_check { CHECK_SECONDS } else { LEVEL_SECONDS }
    };
    required_questions(framework, asked).into_iter().map(seconds).sum()
}

impl Review {
    /// Returns the questions that `member` is asked: those assigned, or all in a review without
    /// assignments.
    pub fn questions_asked_of<'a>(
        &self,
        framework: &'a Framework,
        member: MemberId,
    ) -> Vec<&'a Node> {
        if self.assignments.is_empty() {
            self.questions(framework)
        } else {
            self.questions_of(framework, member)
        }
    }

    /// Returns the current answer of `member`, even if it came too late to count. Returns `None` in
    /// a sealed lane.
    pub fn answer_of(&self, member: MemberId, question: &NodeId) -> Option<&Answer> {
        self.lanes.get(&member)?.answers.get(question)?.now.answer.as_deref()
    }

    /// Returns the progress of `member` with the questions that are assigned to them. A sealed lane
    /// has no answers.
    pub fn progress_of(&self, framework: &Framework, member: MemberId) -> Progress {
        let assigned = self.questions_of(framework, member);
        Progress::count(framework, &assigned, |it| self.answer_of(member, it).is_some())
    }
}

#[cfg(test)]
mod tests {
    use muster_scoring::framework::shipped_framework;

    use super::*;

    #[test]
    fn open_questions_are_optional_unless_there_are_no_others() {
        let framework = shipped_framework("five-dimensions").unwrap();
        let all = framework.questions();
        let is_scored = |it: &NodeId| framework.scale_of(framework.node(it).unwrap()).is_some();
        let progress = Progress::count(&framework, &all, is_scored);
        assert!(progress.is_complete() && progress.total < all.len(), "{progress:?}");
        assert_eq!(Progress::count(&framework, &all, |it| !is_scored(it)).answered, 0);

        let open: Vec<&Node> = all.into_iter().filter(|it| !is_scored(&it.id)).collect();
        assert_eq!(Progress::count(&framework, &open, is_scored).unanswered(), open.len());
        assert!(!Progress::count(&framework, &[], is_scored).is_complete());
    }
}
