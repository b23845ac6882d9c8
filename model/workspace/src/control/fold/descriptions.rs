//! Descriptions of operations, with the names that were valid at that point of the history.

use muster_base::ids::{AssessmentId, DeviceId, EnvelopeId, InviteId, MemberId, NodeId, ReviewId};

use super::{
    causal_index::CausalIndex,
    rules::{single_line, single_line_or_empty},
    state::ControlState,
};
use crate::control::{
    history_event::{EventKind, HistoryEvent, InviteDescription, NameSummary, RenamedItem},
    op::{ControlEntry, ControlOp as Op, DeviceCard, RenameTarget, RevealedLane},
};

/// Describes the effect of `entry`, with the names known in `control`, the state before it.
pub(super) fn describe_operation(
    control: &ControlState,
    past: &CausalIndex,
    entry: &ControlEntry,
) -> HistoryEvent {
    let by = control.member_id_of(&entry.author).and_then(|it| control.members.get(&it));
    let author = by.map(|it| it.id);
    let recorder = control.recorder_of(&entry.author);
    // A guest's *recorder* is the facilitator who holds the guest's keys. To remove the guest, the
    // recorder signs with those keys, so the operation looks as if the guest had left. The event
    // names the recorder instead.
    if let (Op::Remove { member, .. }, Some(recorder)) = (&entry.body.op, recorder) {
        return HistoryEvent {
            who: Some(control.name_of(recorder).to_owned()),
            kind: EventKind::Removed(control.name_of(*member).to_owned()),
        };
    }
    let kind = EventDescriber { control, past, id: entry.id, author }.describe_op(&entry.body.op);
    let who = match (&entry.body.op, by, recorder) {
        // Before the first operation, no member is known.
        (Op::Genesis { member, .. }, _, _) => Some(single_line(member)),
        (_, Some(by), Some(recorder)) => {
            Some(format!("{} ({})", by.name, control.name_of(recorder)))
        }
        (_, by, _) => by.map(|it| it.name.clone()),
    };
    HistoryEvent { who, kind }
}

/// Describes the operation `id` of `author` with the names in `control`.
struct EventDescriber<'a> {
    control: &'a ControlState,
    past: &'a CausalIndex,
    id: EnvelopeId,
    author: Option<MemberId>,
}

impl EventDescriber<'_> {
    fn member_names(&self, members: &[MemberId]) -> NameSummary {
        NameSummary::new(members.iter().map(|it| self.member_name(*it)))
    }

    #[expect(clippy::too_many_lines, reason = "one arm for each operation")]
    fn describe_op(&self, op: &Op) -> EventKind {
        match op {
            Op::Genesis { workspace, .. } => EventKind::Founded(single_line(workspace)),
            Op::Invite { role, member: None, .. } => EventKind::Invited(*role),
            Op::Invite { member: Some(member), .. } => EventKind::PreparedDevice(
                (Some(*member) != self.author).then(|| self.member_name(*member)),
            ),
            Op::RevokeInvite { invite } => EventKind::RevokedInvite(self.describe_invite(*invite)),
            Op::Request { invite, name, .. } => self.describe_request(*invite, name),
            Op::Admit { invite, card, name, .. } => self.describe_admission(*invite, card, name),
            Op::Refuse { device } => EventKind::Refused(self.name_in_request(*device)),
            Op::CreateAssessment { title, .. } => EventKind::BeganAssessment(single_line(title)),
            Op::OpenReview { title, .. } => EventKind::OpenedReview(single_line(title)),
            Op::ChangeKey { .. } if self.control.control_keys.is_empty() => EventKind::SetKey,
            Op::ChangeKey { .. } => EventKind::ChangedKey,
            Op::SetRole { member, role, .. } => {
                EventKind::ChangedRole(self.member_name(*member), *role)
            }
            Op::Remove { member, .. } if Some(*member) == self.author => EventKind::Left,
            Op::Remove { member, .. } => EventKind::Removed(self.member_name(*member)),
            Op::Revoke { cutoff } => self.describe_revocation(cutoff.device),
            Op::Recover { card, owner, .. }
                if *owner == MemberId::of_first_device(card.device)
                    && !self.control.members.contains_key(owner) =>
            {
                EventKind::Recovered(Some(single_line(&card.name)))
            }
            Op::Recover { card, owner, .. } => self.describe_recovery(card.device, *owner),
            Op::DecideWork { device, decision, .. } => EventKind::DecidedWork(
                self.control
                    .member_id_of(device)
                    .map_or_else(|| self.device_name(*device), |it| self.member_name(it)),
                *decision,
            ),
            Op::ChooseSide { .. } => EventKind::ChoseSide,
            Op::ApproveDevice { device } => EventKind::ApprovedDevice(self.device_name(*device)),
            Op::ReplaceRecovery { .. } => EventKind::ReplacedRecoveryCode,
            Op::EraseNotes { review, .. } => EventKind::ErasedNotes(self.review_title(*review)),
            Op::Rename { of, to } => self.describe_rename(*of, to),
            Op::Assign { review, member, add, remove } => {
                let add = node_names(add);
                let remove = node_names(remove);
                let review = self.review_title(*review);
                EventKind::Assigned { member: self.member_name(*member), add, remove, review }
            }
            Op::LaneKey { review, member, .. } if Some(*member) == self.author => {
                EventKind::AnnouncedKey(self.review_title(*review))
            }
            Op::LaneKey { review, member, .. } => {
                EventKind::PassedKey(self.member_name(*member), self.review_title(*review))
            }
            Op::Submit { review, .. } => self.describe_submission(*review),
            Op::DeliverReply { card, claim, .. } => EventKind::DeliveredReply(
                self.member_name(MemberId::of_first_device(card.device)),
                self.review_title(claim.review),
            ),
            Op::ExcludeAnswers { review, member } => self.describe_exclusion(*review, *member),
            Op::Reveal { review, lanes } => self.describe_reveal(*review, lanes),
            Op::Finish { review, .. } => EventKind::Closed(self.review_title(*review)),
            Op::AskToSign { review, add, remove } => {
                let add = self.member_names(add);
                let remove = self.member_names(remove);
                EventKind::AskedToSign { add, remove, review: self.review_title(*review) }
            }
            Op::WithdrawFreeText { review, .. } => {
                EventKind::WithdrewFreeText(self.review_title(*review))
            }
            Op::Erase { .. } => EventKind::Erased,
            Op::Sign { review, .. } => EventKind::Signed(self.review_title(*review)),
            Op::SetDue { review, due } => EventKind::MovedDue(self.review_title(*review), *due),
            Op::CorrectReview { review, .. } => {
                EventKind::CorrectedReview(self.review_title(*review))
            }
            Op::DiscardCorrection { review } => {
                EventKind::DiscardedCorrection(self.review_title(*review))
            }
            Op::RemoveReview { review } => EventKind::RemovedReview(self.review_title(*review)),
            Op::RestoreReview { review } => EventKind::RestoredReview(self.review_title(*review)),
            Op::SetSync(_) => EventKind::SetSync,
            Op::Newer => EventKind::Newer,
        }
    }

    fn member_name(&self, member: MemberId) -> String {
        self.control.name_of(member).to_owned()
    }

    fn describe_submission(&self, review: ReviewId) -> EventKind {
        let date = self.control.reviews.get(&review).and_then(|it| it.date);
        let title = self.review_title(review);
        if date.is_some_and(|it| it.imported) {
            EventKind::Imported(title)
        } else {
            EventKind::Submitted(title)
        }
    }

    fn describe_rename(&self, of: RenameTarget, to: &str) -> EventKind {
        let control = self.control;
        let assessment = |id: AssessmentId| control.assessments.get(&id);
        let (what, from) = match of {
            RenameTarget::Workspace => (RenamedItem::Workspace, Some(control.name.clone())),
            RenameTarget::Member(id) => {
                let what = if Some(id) == self.author {
                    RenamedItem::Oneself
                } else {
                    RenamedItem::Member
                };
                (what, control.members.get(&id).map(|it| it.name.clone()))
            }
            RenameTarget::Device(id) => {
                (RenamedItem::Device, control.device_card(&id).map(|it| single_line(&it.name)))
            }
            RenameTarget::Assessment(id) => (RenamedItem::Assessment, self.assessment_title(id)),
            RenameTarget::Scope(id) => {
                (RenamedItem::Scope, assessment(id).map(|it| it.scope.clone()))
            }
            RenameTarget::Review(id) => (RenamedItem::Review, self.review_title(id)),
        };
        let is_scope = matches!(of, RenameTarget::Scope(_));
        let to = if is_scope { single_line_or_empty(to) } else { single_line(to) };
        EventKind::Renamed { what, from, to }
    }

    fn describe_reveal(&self, id: ReviewId, lanes: &[RevealedLane]) -> EventKind {
        let is_further =
            self.control.reviews.get(&id).is_some_and(|it| it.had_ended_for(self.past, self.id));
        match lanes {
            [lane] if is_further => {
                EventKind::AcceptedLate(self.member_name(lane.member), self.review_title(id))
            }
            _ => EventKind::Revealed(self.review_title(id)),
        }
    }

    fn describe_exclusion(&self, review: ReviewId, member: MemberId) -> EventKind {
        EventKind::ExcludedAnswers(self.member_name(member), self.review_title(review))
    }

    fn device_name(&self, device: DeviceId) -> String {
        let former = self.control.former.get(&device).map(|it| &it.card);
        single_line(self.control.device_card(&device).or(former).map_or("(unknown)", |it| &it.name))
    }

    fn describe_revocation(&self, device: DeviceId) -> EventKind {
        let name = self.device_name(device);
        let former = self.control.former.get(&device).map(|it| &it.card);
        let card = self.control.device_card(&device).or(former);
        match self.control.member_id_of(&device) {
            Some(member) if card.is_some_and(|it| it.recorder.is_some()) => {
                EventKind::RevokedStandIn(self.member_name(member))
            }
            Some(member) if Some(member) != self.author => {
                EventKind::Revoked(name, Some(self.member_name(member)))
            }
            Some(_) => EventKind::Revoked(name, None),
            None => EventKind::RevokedUnknown,
        }
    }

    fn describe_recovery(&self, device: DeviceId, owner: MemberId) -> EventKind {
        let member = self.control.devices.get(&device).unwrap_or(&owner);
        EventKind::Recovered(self.control.members.get(member).map(|it| it.name.clone()))
    }

    fn describe_invite(&self, invite: InviteId) -> InviteDescription {
        match self.control.invites.get(&invite) {
            None => InviteDescription::Somebody,
            Some(invite) if !invite.name.is_empty() => {
                InviteDescription::Noted(invite.name.clone())
            }
            Some(invite) => match invite.member {
                Some(member) => InviteDescription::DeviceOf(self.member_name(member)),
                None => InviteDescription::Role(invite.role),
            },
        }
    }

    /// Describes a join request. One for a further device names the member, whatever name the
    /// device gave.
    fn describe_request(&self, invite: InviteId, name: &str) -> EventKind {
        let member = self.control.invites.get(&invite).and_then(|it| it.member);
        EventKind::ReceivedRequest(
            member.map_or_else(|| single_line(name), |it| self.member_name(it)),
        )
    }

    fn describe_admission(&self, invite: InviteId, card: &DeviceCard, name: &str) -> EventKind {
        match self.control.invites.get(&invite).and_then(|it| it.member) {
            Some(member) if card.recorder.is_some() => {
                EventKind::RecordsFor(self.member_name(member))
            }
            None if card.recorder.is_some() => EventKind::RecordsFor(single_line(name)),
            Some(member) => {
                let inviter = self.control.invites.get(&invite).map(|it| &it.made_on);
                match inviter.and_then(|it| self.control.user_of(it)) {
                    Some(by) if by != member => EventKind::AdmittedDevice {
                        by: self.member_name(by),
                        member: self.member_name(member),
                        device: single_line(&card.name),
                    },
                    Some(_) | None => EventKind::JoinedWithDevice(self.member_name(member)),
                }
            }
            None => EventKind::Joined(single_line(name)),
        }
    }

    fn name_in_request(&self, device: DeviceId) -> Option<String> {
        self.control.requests.get(&device).map(|it| it.name.clone())
    }

    fn assessment_title(&self, assessment: AssessmentId) -> Option<String> {
        self.control.assessments.get(&assessment).map(|it| it.title.clone())
    }

    fn review_title(&self, review: ReviewId) -> Option<String> {
        self.control.reviews.get(&review).map(|it| it.title.clone())
    }
}

fn node_names(nodes: &[NodeId]) -> NameSummary {
    NameSummary::new(nodes.iter().map(|it| it.as_str().to_owned()))
}
