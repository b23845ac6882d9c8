//! Access to other people's answers before a review is revealed.

use muster_model::{
    control::op::{Role, Secrecy},
    rights::Visibility,
    workspace::{LaneAccess, Member, Review, ReviewState, Workspace},
};

/// Returns the members who can read, or could read, other people's answers before the reveal of a blind `review`: its
/// facilitators and owners, also those who lost that role after it was opened. Empty for open and strict reviews.
pub fn early_readers<'a>(workspace: &'a Workspace, review: &Review) -> Vec<&'a Member> {
    if review.secrecy != Secrecy::Blind {
        return Vec::new();
    }
    let had_access = |it: &&Member| {
        let came_later = review.revealed.is_some_and(|revealed| it.joined > revealed);
        let had_left = it.removed.as_ref().is_some_and(|removed| removed.at < review.opened);
        let was_demoted_since = it.demoted.is_some_and(|at| at >= review.opened);
        (it.role >= Role::Facilitator || was_demoted_since) && !came_later && !had_left
    };
    let mut readers: Vec<&Member> = workspace.members.values().filter(had_access).collect();
    readers.sort_by_key(|it| it.seniority);
    readers
}

/// Returns whether reading `review` early would show this device's member other people's answers before they
/// submitted their own.
pub fn should_answer_first(workspace: &Workspace, review: &Review) -> bool {
    let Some(me) = workspace.me else { return false };
    if workspace.visibility(review) != Visibility::Early || review.state != ReviewState::Open {
        return false;
    }
    let is_asked = review.assignments.get(&me).is_some_and(|it| !it.is_empty());
    let has_submitted = review.lanes.get(&me).is_some_and(|it| it.submitted.is_some());
    let others_answered = review
        .lanes
        .values()
        .any(|it| it.member != me && it.access == LaneAccess::Readable && !it.answers.is_empty());
    is_asked && !has_submitted && others_answered
}
