//! Members who were asked a question and gave no answer.

use muster_base::ids::NodeId;
use muster_model::{
    control::Member,
    snapshot::{LaneAccess, Review, Workspace},
};
use muster_scoring::framework::Node;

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
    let may_answer = |it: &Member| workspace.may_be_assigned(it.id).is_ok();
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
