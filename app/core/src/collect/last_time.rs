//! The answers from which a guest's next review starts.

use std::collections::BTreeMap;

use muster_base::ids::{MemberId, NodeId};
use muster_model::snapshot::{Review, Workspace};
use muster_scoring::answer::{AnswerRoute, AnswerValue};

/// Returns the values that [`Workspace::last_answers`] offers to a guest, as a request or a form
/// may use them.
pub fn last_answers(
    workspace: &Workspace,
    review: &Review,
    member: MemberId,
) -> BTreeMap<NodeId, AnswerValue> {
    let Some(framework) = workspace.framework_of(review) else { return BTreeMap::new() };
    let mut values = BTreeMap::new();
    for (question, last) in workspace.last_answers(review, member, &review.questions(framework)) {
        let is_offered = last.is_offered();
        let mut answer = last.previous.answer;
        // An interviewer's words go into no mail.
        let has_interview_words = answer.value.text_mut().is_some()
            && answer.recording.is_some_and(|it| it.route == AnswerRoute::Interview);
        if is_offered && !has_interview_words {
            values.insert(question, answer.value);
        }
    }
    values
}

/// Returns the [`last_answers`] to the questions that `member` is asked in `review`, and has said
/// nothing about yet.
pub fn unanswered_rest(
    workspace: &Workspace,
    review: &Review,
    member: MemberId,
) -> BTreeMap<NodeId, AnswerValue> {
    let Some(framework) = workspace.framework_of(review) else { return BTreeMap::new() };
    let asked = review.questions_asked_of(framework, member);
    let mut rest = last_answers(workspace, review, member);
    rest.retain(|id, _| {
        asked.iter().any(|it| it.id == *id)
            && review.answer_of(member, id).is_none()
            && !review.has_unclear_line(member, id)
    });
    rest
}
