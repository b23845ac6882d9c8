//! People who are invited to a review, or who joined after it was opened.

use muster_base::{
    ids::{MemberId, NodeId},
    names::is_same_name,
};

use crate::{
    control::{Invite, JoinRequest, op::Role},
    snapshot::{Phase, Review, Workspace},
};

impl Workspace {
    /// Returns whether `invite` stands for a new member who has yet to join. Of several that
    /// [repeat](Invite::repeats) each other, only one does, and none once the person has joined.
    pub fn awaits_newcomer(&self, invite: &Invite) -> bool {
        let is_member = |device| {
            self.device_of_member(device).is_some_and(|(member, _)| member.removed.is_none())
        };
        let rank = |it: &Invite| {
            (self.requests.values().any(|request| request.invite == it.id), it.expires, it.id)
        };
        let mut repeats = self.invites.values().filter(|it| it.repeats(invite));
        invite.member.is_none()
            && invite.is_open()
            && !repeats.any(|other| {
                other.joined.iter().any(|&(device, _)| is_member(device))
                    || other.is_open() && rank(other) > rank(invite)
            })
    }

    /// Returns the names of the people who are invited to `review` and aren't admitted yet, sorted.
    /// After collecting, only those who ask to join remain: they may have answered.
    pub fn invited_people(&self, review: &Review) -> Vec<String> {
        let mut names = Vec::new();
        let Some(framework) = self.framework_of(review) else { return names };
        for invite in self.invites.values() {
            let is_for_review = review.phase() != Phase::Finished
                && invite.member.is_none()
                && invite.role >= Role::Respondent
                && invite.expires > review.opened
                && !review.questions_for_invited(framework, invite).is_empty();
            if !is_for_review {
                continue;
            }
            let mut waiting = self.requests.values().filter(|it| it.invite == invite.id).peekable();
            if review.phase() == Phase::Collecting
                && self.awaits_newcomer(invite)
                && waiting.peek().is_none()
                && !self.requests.values().any(|request| {
                    is_same_name(&request.name, &invite.name)
                        && self.invites.get(&request.invite).is_some_and(|it| it.repeats(invite))
                })
            {
                names.push(invite.name.clone());
            }
            names.extend(waiting.map(|it| it.name.clone()));
        }
        names.sort();
        names
    }

    /// Returns the request to join of `member`, if they are a guest or have lost their devices.
    /// Their answers may wait with it.
    pub fn request_of(&self, member: MemberId) -> Option<&JoinRequest> {
        // A further device doesn't hold up the answers of the first.
        if self.members.get(&member)?.own_devices().next().is_some() {
            return None;
        }
        let is_theirs = |request: &&JoinRequest| {
            self.invites.get(&request.invite).is_some_and(|it| it.member == Some(member))
        };
        self.requests.values().find(is_theirs)
    }

    /// Returns the dimensions and questions in the invitation of `member`, if they joined during
    /// `review` and have no assignment in it. An admission assigns them only in open reviews.
    pub fn missed_assignment(&self, review: &Review, member: MemberId) -> Vec<NodeId> {
        let (Some(person), Some(framework)) =
            (self.members.get(&member), self.framework_of(review))
        else {
            return Vec::new();
        };
        let is_asked = review.assignments.is_empty() || review.assignments.contains_key(&member);
        if is_asked || person.joined < review.opened || self.may_be_assigned(member).is_err() {
            return Vec::new();
        }
        let invite = self.invites.values().find(|invite| {
            invite.member.is_none()
                && person
                    .own_devices()
                    .any(|card| invite.joined.iter().any(|&(device, _)| device == card.device))
        });
        let nodes = invite.into_iter().flat_map(|it| &it.dimensions);
        nodes.filter(|it| framework.node(it).is_some()).cloned().collect()
    }
}
