//! Participation in a review: the members who have answered, those who haven't submitted, and those
//! whose answers can't be read.

use std::collections::{BTreeMap, BTreeSet};

use muster_base::{
    ids::{DeviceId, MemberId, NodeId},
    names::is_same_name,
};
use muster_scoring::{
    answer::{AnswerRoute, AnswerState},
    framework::{Framework, Node},
};

use super::{
    LaneAccess, LaneView, Review, Workspace, last_answers::LastAnswer, progress::Progress,
};
use crate::control::{
    Invite, ReviewAlarm,
    history_event::{EventKind, HistoryLine, InviteDescription},
    op::{AuthoredOperation, Role},
};

/// Answers of one member in a review.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct AnswerCount {
    /// Author of the answers, who may be a guest or removed.
    pub member: MemberId,
    /// Number of answers; `None` if this device can't decrypt them.
    pub answers: Option<usize>,
}

impl Review {
    /// Returns the questions that a new member is asked who joins with `invite`.
    pub fn questions_for_invited<'a>(
        &self,
        framework: &'a Framework,
        invite: &Invite,
    ) -> Vec<&'a Node> {
        if self.assignments.is_empty() && invite.dimensions.is_empty() {
            return self.questions(framework);
        }
        let assigned = framework.assigned_questions(&invite.dimensions.iter().cloned().collect());
        self.with_closing_question(framework, assigned)
    }

    /// Returns whether `member` takes part in one of these `roles`: in a finished review, as of its
    /// end.
    pub(super) fn has_role(&self, member: MemberId, roles: &[Role]) -> bool {
        let own = self.inputs.as_ref().and_then(|it| it.roles.get(&member));
        own.is_some_and(|own| roles.iter().any(|it| it.name() == own))
    }

    /// Returns the members who answered anything, and those whose answers this device can't
    /// decrypt.
    pub fn respondents(&self) -> Vec<AnswerCount> {
        let count = |it: &LaneView| {
            let answers = (it.access != LaneAccess::Sealed).then(|| count_answers(&it.answers));
            AnswerCount { member: it.member, answers }
        };
        self.lanes.values().map(count).filter(|it| it.answers != Some(0)).collect()
    }

    /// Returns the members whose answers count although nothing is assigned to them. In a review
    /// without assignments there are none: all members may answer.
    pub fn unassigned_respondents(&self) -> Vec<AnswerCount> {
        if self.assignments.is_empty() {
            return Vec::new();
        }
        let others = self.lanes.values().filter(|it| !self.assignments.contains_key(&it.member));
        let counted = others
            .map(|it| AnswerCount { member: it.member, answers: Some(count_answers(&it.counted)) });
        counted.filter(|it| it.answers != Some(0)).collect()
    }

    /// Returns the members who have an assignment or an answer, and haven't submitted.
    pub fn members_without_submission(&self) -> Vec<MemberId> {
        self.lanes.values().filter(|it| it.submitted.is_none()).map(|it| it.member).collect()
    }
}

impl Workspace {
    /// Returns the members whose answers are still expected: those who haven't submitted, except
    /// guests who have answered, the user in a [private](super::ReviewContent::is_private) review,
    /// and a founder who finished while working alone. None of these has anything to submit. A
    /// guest whose email left last time's answers open is still awaited.
    pub fn awaited_members(&self, review: &Review) -> Vec<MemberId> {
        let has_nothing_to_submit = |lane: &LaneView| {
            (self.is_guest(lane.member)
                && count_answers(&lane.answers) > 0
                && !self.has_last_answers_open(review, lane))
                || (review.is_private && self.me == Some(lane.member))
                || self.was_completed_alone(review, lane)
        };
        let unsubmitted = review.lanes.values().filter(|it| it.submitted.is_none());
        unsubmitted.filter(|it| !has_nothing_to_submit(it)).map(|it| it.member).collect()
    }

    /// Counts the people who were asked in `review`, with those who never took up their invitation.
    /// Someone who only interviews others isn't one of them.
    pub fn count_asked(&self, review: &Review) -> usize {
        let Some(framework) = self.framework_of(review) else { return 0 };
        let answers = review.lanes.values().flat_map(|it| it.counted.values());
        let recordings = answers.filter_map(|it| it.now.answer.as_ref()?.recording);
        let interviewers: BTreeSet<MemberId> =
            recordings.filter(|it| it.route == AnswerRoute::Interview).map(|it| it.by).collect();
        let has_questions = |lane: &&LaneView| {
            // A respondent who was made an observer keeps the assignment, but can't answer.
            let may_answer = !review.has_role(lane.member, &[Role::Observer])
                && !interviewers.contains(&lane.member);
            count_answers(&lane.counted) > 0
                || lane.access == LaneAccess::Sealed
                || may_answer && !review.questions_of(framework, lane.member).is_empty()
        };
        let members = review.lanes.values().filter(has_questions).map(|it| it.member);
        let mut names: Vec<&str> =
            members.map(|member| self.members.get(&member).map_or("", |it| &it.name)).collect();
        for invite in self.invites.values() {
            if self.was_invited_in_vain(review, invite)
                && !review.questions_for_invited(framework, invite).is_empty()
                && !names.iter().any(|it| is_same_name(it, &invite.name))
            {
                names.push(&invite.name);
            }
        }
        names.len()
    }

    /// Returns whether `invite` asked a new person to `review`, and was still unused when
    /// collecting ended. Nothing that happens to it afterwards changes that, so a signed page keeps
    /// its count.
    fn was_invited_in_vain(&self, review: &Review, invite: &Invite) -> bool {
        let end = review.revealed.unwrap_or(Invite::WHILE_COLLECTING);
        let is_late_withdrawal = |line: &HistoryLine| {
            line.at > end
                && matches!(
                    &line.what.kind,
                    EventKind::RevokedInvite(InviteDescription::Noted(name)) if *name == invite.name
                )
        };
        let joined_late = |(device, admission): &(DeviceId, AuthoredOperation)| {
            let member = self.device_of_member(*device).map(|(member, _)| member.id);
            admission.at > end && member.is_none_or(|it| !review.lanes.contains_key(&it))
        };
        invite.member.is_none()
            && invite.role >= Role::Respondent
            && review.opened < invite.expires
            && invite.expires <= end
            && invite.joined.iter().all(joined_late)
            && (!invite.revoked || self.events.iter().any(is_late_withdrawal))
    }

    /// Returns whether the guest of `lane` has answered by email or form, and has yet to confirm
    /// some of last time's answers.
    fn has_last_answers_open(&self, review: &Review, lane: &LaneView) -> bool {
        let mut recordings =
            lane.answers.values().filter_map(|it| it.now.answer.as_ref()?.recording);
        if !recordings.any(|it| matches!(it.route, AnswerRoute::Mail | AnswerRoute::WebPage)) {
            return false;
        }
        let Some(framework) = self.framework_of(review) else { return false };
        let mut open = review.questions_asked_of(framework, lane.member);
        open.retain(|it| review.answer_of(lane.member, &it.id).is_none());
        self.last_answers(review, lane.member, &open).values().any(LastAnswer::is_offered)
    }

    /// Returns whether the founder answered all their questions in `lane` before the first
    /// colleague was admitted.
    fn was_completed_alone(&self, review: &Review, lane: &LaneView) -> bool {
        let is_founder = self.members.get(&lane.member).is_some_and(|it| it.seniority == 0);
        if !is_founder {
            return false;
        }
        let invites = self.invites.values().filter(|it| it.member != Some(lane.member));
        let first_admission =
            invites.flat_map(|it| &it.joined).map(|(_, admission)| admission.at).min();
        let last_answer = lane.answers.values().map(|it| it.now.at).max();
        if last_answer.zip(first_admission).is_none_or(|(answered, admitted)| answered >= admitted)
        {
            return false;
        }
        let Some(framework) = self.framework_of(review) else { return false };
        let questions = review.questions_asked_of(framework, lane.member);
        Progress::count(framework, &questions, |it| review.answer_of(lane.member, it).is_some())
            .is_complete()
    }

    /// Returns the members whose answers count but can't be read yet, as far as this device knows.
    ///
    /// Either the answers haven't arrived here, or only the device that wrote them has their key.
    /// That device has to sync.
    pub fn members_with_unavailable_answers(&self, review: &Review) -> Vec<MemberId> {
        let are_own_on_other_device = self.has_sealed_answers(review.id);
        let is_unavailable = |lane: &&LaneView| {
            // The author of the reveal lacked the key. A device that has it publishes it when the
            // reveal arrives.
            let awaits_key = review.revealed.is_some()
                && lane.submitted.is_some()
                && lane.access == LaneAccess::Sealed;
            awaits_key
                || lane.alarm == Some(ReviewAlarm::NotReceived)
                || (are_own_on_other_device && self.me == Some(lane.member))
        };
        review.lanes.values().filter(is_unavailable).map(|it| it.member).collect()
    }
}

/// Counts the questions that have an answer.
fn count_answers(answers: &BTreeMap<NodeId, AnswerState>) -> usize {
    answers.values().filter(|it| it.is_given()).count()
}
