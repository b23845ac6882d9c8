//! The answers from which a guest's next review starts.

use std::collections::BTreeMap;

use muster_base::ids::{MemberId, NodeId};
use muster_model::{
    content::free_text::LineTopic,
    control::ReviewState,
    editions::QuestionChange,
    snapshot::{Review, Workspace, progress::required_questions},
};
use muster_scoring::{
    answer::{AnswerRoute, AnswerValue},
    framework::Node,
};

/// Returns a member’s answers of the previous review to required questions that were neither changed nor fixed
/// since. Returns none while the previous review is open or secret.
pub fn last_answers(
    workspace: &Workspace,
    review: &Review,
    member: MemberId,
) -> BTreeMap<NodeId, AnswerValue> {
    let has_ended = workspace.review_before(review).is_some_and(|it| it.state != ReviewState::Open);
    let Some(framework) = workspace.framework_of(review).filter(|_| has_ended) else {
        return BTreeMap::new();
    };
    let fixed = workspace.questions_fixed_since_last(review);
    let answer = |question: &Node| {
        let last = workspace.previous_answer(review, member, &question.id)?;
        let is_same = last.change == QuestionChange::Same && !fixed.contains(&question.id);
        let mut answer = last.answer;
        let is_interview = answer.recording.is_some_and(|it| it.route == AnswerRoute::Interview);
        // An interviewer's words go into no mail.
        let is_missing = answer.value.text_mut().is_some_and(|it| is_interview || it.is_empty());
        (is_same && !is_missing).then(|| (question.id.clone(), answer.value))
    };
    required_questions(framework, &review.questions(framework))
        .into_iter()
        .filter_map(answer)
        .collect()
}

/// Returns the [`last_answers`] to the questions that `member` is asked in `review`, and has said nothing about yet.
pub fn unanswered_rest(
    workspace: &Workspace,
    review: &Review,
    member: MemberId,
) -> BTreeMap<NodeId, AnswerValue> {
    let Some(framework) = workspace.framework_of(review) else { return BTreeMap::new() };
    let assigned = review.questions_of(framework, member);
    let mut rest = last_answers(workspace, review, member);
    rest.retain(|id, _| {
        let is_asked = review.assignments.is_empty() || assigned.iter().any(|it| it.id == *id);
        is_asked && review.answer_of(member, id).is_none()
    });
    for line in &review.dossier.unclear_lines {
        if line.member == member
            && let LineTopic::Question(question, _) = &line.topic
        {
            rest.remove(question);
        }
    }
    rest
}
