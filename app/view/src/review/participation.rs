//! Participation in a review: the members who have answered, those who still have to, and those whose answers can't be
//! read.

use std::collections::BTreeMap;

use muster_model::{
    answer::AnswerState,
    control::op::Role,
    framework::{Framework, Node},
    ids::{MemberId, NodeId},
    workspace::{LaneAccess, LaneView, Member, OwnAnswersAccess, Review, ReviewAlarm, Workspace},
};

/// Answers of one member in a review.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct AnswerCount {
    pub member: MemberId,
    /// Number of answers; `None` if this device can't decrypt them.
    pub answers: Option<usize>,
}

/// Returns the members whose answers count although nothing is assigned to them. In a review without assignments there
/// are none: all members may answer.
pub fn unassigned_respondents(review: &Review) -> Vec<AnswerCount> {
    if review.assignments.is_empty() {
        return Vec::new();
    }
    let others = review.lanes.values().filter(|it| !review.assignments.contains_key(&it.member));
    let counted = others
        .map(|it| AnswerCount { member: it.member, answers: Some(count_answers(&it.counted)) });
    counted.filter(|it| it.answers != Some(0)).collect()
}

/// Returns the members who answered anything, and those whose answers this device can't decrypt.
pub fn respondents(review: &Review) -> Vec<AnswerCount> {
    let count = |it: &LaneView| {
        let answers = (it.access != LaneAccess::Sealed).then(|| count_answers(&it.answers));
        AnswerCount { member: it.member, answers }
    };
    review.lanes.values().map(count).filter(|it| it.answers != Some(0)).collect()
}

/// Returns the number of answered and of assigned questions in `lane`. For a member without an assignment, it returns
/// the number of all their answers, and 0.
pub fn answer_progress(review: &Review, framework: &Framework, lane: &LaneView) -> (usize, usize) {
    let questions = review.questions_of(framework, lane.member);
    let is_answered = |id: &NodeId| lane.answers.get(id).is_some_and(|it| it.now.answer.is_some());
    if questions.is_empty() {
        return (lane.answers.keys().filter(|it| is_answered(it)).count(), 0);
    }
    (questions.iter().filter(|it| is_answered(&it.id)).count(), questions.len())
}

/// Returns the members whose answers count but can't be read yet, as far as this device knows.
///
/// Either the answers haven't arrived here, or only the device that wrote them has their key. That device has to sync.
pub fn members_with_unavailable_answers(workspace: &Workspace, review: &Review) -> Vec<MemberId> {
    let are_own_on_other_device =
        workspace.own_sealed_answers.get(&review.id) == Some(&OwnAnswersAccess::OnOtherDevice);
    let with_key_elsewhere = workspace.answers_only_on_old_device.get(&review.id);
    let is_unavailable = |lane: &&LaneView| {
        // In a strict review, the author's device passes its key on when it learns of the reveal.
        let awaits_key = review.revealed.is_some()
            && lane.submitted.is_some()
            && lane.access == LaneAccess::Sealed
            && lane.alarm != Some(ReviewAlarm::Unreadable);
        awaits_key
            || lane.alarm == Some(ReviewAlarm::NotReceived)
            || with_key_elsewhere.is_some_and(|it| it.contains(&lane.member))
            || (are_own_on_other_device && workspace.me == Some(lane.member))
    };
    review.lanes.values().filter(is_unavailable).map(|it| it.member).collect()
}

/// Returns the members with submitted answers that no device can read any more, because the devices that held the key
/// were removed. These members can answer again until the reveal.
pub fn members_with_lost_answers(review: &Review) -> Vec<MemberId> {
    let lost = review.lanes.values().filter(|it| it.alarm == Some(ReviewAlarm::Unreadable));
    lost.map(|it| it.member).collect()
}

/// Returns the members who were asked `question` in `review` and gave no answer that counts, as far as this device
/// knows. In a review without assignments, all members who may answer are asked.
pub fn without_answer<'a>(
    workspace: &'a Workspace,
    review: &Review,
    question: &NodeId,
) -> Vec<&'a Member> {
    let Some(framework) = workspace.framework_of(review) else { return Vec::new() };
    let path = path_to(framework.dimensions(), question);
    let is_assigned = |member: &Member| {
        let nodes = review.assignments.get(&member.id);
        nodes.is_some_and(|nodes| path.iter().any(|it| nodes.contains(*it)))
    };
    let may_answer = |it: &Member| it.role >= Role::Respondent && it.removed.is_none();
    let has_assignments = !review.assignments.is_empty();
    let is_asked = |it: &Member| if has_assignments { is_assigned(it) } else { may_answer(it) };
    // A member whose answers this device can't decrypt may have answered, so they aren't listed.
    let may_have_answered = |member: &Member| {
        review.lanes.get(&member.id).is_some_and(|lane| {
            let stated = lane.counted.get(question);
            lane.access == LaneAccess::Sealed
                || (workspace.me == Some(member.id) && workspace.has_sealed_answers(review.id))
                || stated.is_some_and(|it| it.now.answer.is_some())
        })
    };
    let asked = workspace.members.values().filter(|it| is_asked(it));
    let mut members: Vec<&Member> = asked.filter(|it| !may_have_answered(it)).collect();
    members.sort_by_key(|it| it.seniority);
    members
}

/// Returns the ids of `question` and of its ancestors; none if it isn't below `nodes`.
fn path_to<'a>(nodes: &'a [Node], question: &NodeId) -> Vec<&'a NodeId> {
    for node in nodes {
        let mut path = path_to(&node.children, question);
        if node.id == *question || !path.is_empty() {
            path.push(&node.id);
            return path;
        }
    }
    Vec::new()
}

/// Counts the questions that have an answer.
fn count_answers(answers: &BTreeMap<NodeId, AnswerState>) -> usize {
    answers.values().filter(|it| it.is_given()).count()
}
