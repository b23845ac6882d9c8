//! Access to other people's answers before a review is revealed.

use muster_model::{
    control::op::{Role, Secrecy},
    workspace::{LaneAccess, Member, Review, ReviewState, Workspace},
};

/// Returns the members who can read, or could read, other people's answers before the reveal of a blind `review`: its
/// facilitators and owners, also those who lost that role after it was opened. Empty for open and strict reviews.
pub(crate) fn early_readers<'a>(workspace: &'a Workspace, review: &Review) -> Vec<&'a Member> {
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

/// Returns whether this device's member can read other people's answers in `review` before its reveal.
pub(crate) fn can_read_early(workspace: &Workspace, review: &Review) -> bool {
    review.secrecy == Secrecy::Blind
        && review.state == ReviewState::Open
        && workspace.my_role() >= Some(Role::Facilitator)
}

/// Returns whether `review` hides other people's answers from this device's member until the reveal. Results then use
/// only the user's own answers.
pub(crate) fn hides_others(workspace: &Workspace, review: &Review) -> bool {
    review.state == ReviewState::Open
        && review.secrecy != Secrecy::Open
        && !can_read_early(workspace, review)
}

/// Returns whether reading `review` early would show this device's member other people's answers before they
/// submitted their own.
pub(crate) fn should_answer_first(workspace: &Workspace, review: &Review) -> bool {
    let Some(me) = workspace.me.filter(|_| can_read_early(workspace, review)) else { return false };
    let is_asked = review.assignments.get(&me).is_some_and(|it| !it.is_empty());
    let has_submitted = review.lanes.get(&me).is_some_and(|it| it.submitted.is_some());
    let others_answered = review
        .lanes
        .values()
        .any(|it| it.member != me && it.access == LaneAccess::Readable && !it.answers.is_empty());
    is_asked && !has_submitted && others_answered
}
