//! Members who were asked and haven't answered.

use muster_base::ids::{NodeId, ReviewId};
use muster_model::{
    content::free_text::{LineTopic, UnclearLine},
    control::Member,
    snapshot::{LaneAccess, Phase, Review, Workspace, progress::Progress},
};
use muster_scoring::framework::{Framework, Node};
use muster_sync::format::request_book::{Letter, RequestBook};

use super::contact::ContactStatus;

/// Returns the members who were asked `question` in `review` and gave no answer that counts, as far
/// as this device knows. In a review without assignments, all members who may answer are asked.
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
    let asked = workspace.members_by_seniority().filter(|it| is_asked(it));
    asked.filter(|it| !may_have_answered(it)).collect()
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

/// A member with questions that have no answer yet.
#[derive(Debug, Clone)]
pub struct MissingRespondent<'a> {
    pub member: &'a Member,
    pub questions: Vec<&'a Node>,
    pub has_submitted: bool,
    /// Whether some of their answers have arrived.
    pub has_begun: bool,
}

impl MissingRespondent<'_> {
    /// Returns the kind of their next mail.
    pub fn letter(&self, book: &RequestBook, review: ReviewId) -> Letter {
        let state = ContactStatus::new(&book.contacts, review, self.member.id).state;
        if state.stops_mails() || (state.is_unsent() && !self.has_begun) {
            Letter::Request
        } else {
            Letter::Reminder
        }
    }
}

/// Returns the members who still have required questions to answer in `review`, in the order of
/// joining. Their open questions are asked too.
pub fn missing<'a>(
    workspace: &'a Workspace,
    review: &Review,
    framework: &'a Framework,
) -> Vec<MissingRespondent<'a>> {
    let is_asked = |it: &&Member| it.may_answer() && Some(it.id) != workspace.me;
    let members = workspace.members_by_seniority().filter(is_asked);
    let unanswered = |member: &'a Member| {
        let lane = review.lanes.get(&member.id);
        let mut questions = review.questions_asked_of(framework, member.id);
        let is_answered = |it: &NodeId| review.answer_of(member.id, it).is_some();
        let progress = Progress::count(framework, &questions, is_answered);
        questions.retain(|it| !is_answered(&it.id));
        let is_sealed = lane.is_some_and(|it| it.access == LaneAccess::Sealed);
        let has_submitted = has_submission(workspace, review, member);
        // The number of answers in a sealed lane is unknown.
        let is_done = progress.unanswered() == 0 || (is_sealed && has_submitted);
        (!is_done).then_some(MissingRespondent {
            member,
            questions,
            has_submitted,
            has_begun: progress.answered > 0,
        })
    };
    members.filter_map(unanswered).collect()
}

/// Returns whether `member` has submitted. A guest whose answers were all taken back, as by undoing
/// an import, hasn't.
pub fn has_submission(workspace: &Workspace, review: &Review, member: &Member) -> bool {
    let Some(lane) = review.lanes.get(&member.id) else { return false };
    let is_emptied = member.guest
        && workspace.shows_progress(review, lane)
        && lane.answers.values().all(|it| it.now.answer.is_none());
    lane.submitted.is_some() && !is_emptied
}

/// Returns the unclear lines about questions of `review` that wait for a facilitator. An answer
/// that was given since has settled its line.
pub fn waiting_lines<'a>(
    workspace: &'a Workspace,
    review: &'a Review,
) -> impl Iterator<Item = &'a UnclearLine> {
    review.dossier.unclear_lines.iter().filter(move |line| {
        let LineTopic::Question(question, _) = &line.topic else { return false };
        let stored = review.lanes.get(&line.member).and_then(|it| it.answers.get(question));
        let given = stored
            .and_then(|it| Some(it.now.answer.as_ref()?.recording?.sent.unwrap_or(it.now.at)));
        let sender = workspace.members.get(&line.member);
        review.phase() != Phase::Finished
            && given < Some(line.sent)
            && sender.is_some_and(|it| it.guest && it.removed.is_none())
    })
}

/// Maximum length of an unclear line that is kept, in characters.
pub const MAX_LINE: usize = 2000;
