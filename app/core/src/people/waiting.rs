//! The one list of what waits for a decision: requests to join, late answers, late work and devices
//! to approve.

use muster_base::ids::{DeviceId, InviteId, MemberId, NodeId, ReviewId};
use muster_model::{
    control::{Invite, JoinRequest, WaitReason, op::WorkDecision},
    intent::Intent,
    people::{ApproveDevice, DecideRequest, DecideWork, Invitee},
    review::AcceptLate,
    rights::Permission,
    snapshot::{Phase, Review, Workspace, amendments::LateRemedy},
};
use muster_sync::{format::ticket::verification_words, node::state::SyncedWorkspace};
use serde::Serialize;

use crate::{
    people::marked_devices::devices_to_approve,
    text::{
        i18n::tr,
        labels::{self, plain_name},
        refusal, removals,
    },
};

/// An entry of the list.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct WaitingItem {
    #[serde(flatten)]
    pub subject: WaitingSubject,
    /// Name of the person, or of the device to approve.
    pub name: String,
    /// Full sentences that say why it waits.
    pub reason: String,
    /// The words that the device has to show, where they are compared first.
    pub words: Option<String>,
    /// Reason why the user can't decide, if so.
    pub why_not: Option<String>,
}

/// The thing that waits.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize)]
#[serde(tag = "kind", rename_all = "kebab-case")]
pub enum WaitingSubject {
    Request {
        device: DeviceId,
    },
    /// Answers that came after collecting had ended.
    LateAnswers {
        review: ReviewId,
        member: MemberId,
    },
    /// Work that came after its author's removal or change of role.
    LateWork {
        member: MemberId,
    },
    /// A device that was admitted in the user's name.
    Device {
        device: DeviceId,
    },
}

impl WaitingSubject {
    /// Returns the label of the button that accepts it.
    pub fn accept_label(self) -> &'static str {
        match self {
            Self::Request { .. } => tr!("people-accept"),
            Self::LateAnswers { .. } => tr!("collect-accept"),
            Self::LateWork { .. } => tr!("removals-accept"),
            Self::Device { .. } => tr!("people-waiting-approve"),
        }
    }

    pub fn accept(self) -> Box<dyn Intent> {
        match self {
            Self::Request { device } => Box::new(DecideRequest::Accept(device)),
            Self::LateAnswers { review, member } => Box::new(AcceptLate { review, member }),
            Self::LateWork { member } => {
                Box::new(DecideWork { member, decision: WorkDecision::Accept })
            }
            Self::Device { device } => Box::new(ApproveDevice(device)),
        }
    }

    /// Returns the intent that declines it; `None` if leaving it in the list has that effect.
    pub fn decline(self) -> Option<Box<dyn Intent>> {
        match self {
            Self::Request { device } => Some(Box::new(DecideRequest::Refuse(device))),
            Self::LateWork { member } => {
                Some(Box::new(DecideWork { member, decision: WorkDecision::Decline }))
            }
            Self::LateAnswers { .. } | Self::Device { .. } => None,
        }
    }
}

impl WaitingItem {
    fn new(subject: WaitingSubject, name: String, reason: String) -> Self {
        Self { subject, name, reason, words: None, why_not: None }
    }

    /// Describes the request of `device`, if it waits.
    pub fn of_request(workspace: &Workspace, device: DeviceId) -> Option<Self> {
        let request = workspace.requests.get(&device)?;
        let invite = workspace.invites.get(&request.invite)?;
        let name = workspace.requester_name(request);
        let mut reason = explain_request(workspace, request, invite);
        if invite.member.is_none() && workspace.has_interview_notes_for(invite.role) {
            reason = format!("{reason} {}.", tr!("notes-reads-interviews", name = name));
        }
        let needs_words = invite.needs_words() || invite.member.is_some();
        Some(Self {
            words: needs_words.then(|| verification_words(workspace.id, &device)),
            why_not: workspace
                .may(Permission::DecideRequest(device))
                .err()
                .map(|it| refusal::headline(&it)),
            ..Self::new(WaitingSubject::Request { device }, name.to_owned(), reason)
        })
    }

    /// Returns the entry as one line.
    pub fn to_line(&self) -> String {
        let words = self.words.as_ref().map(|it| format!(" {} {it}.", tr!("people-waiting-words")));
        format!("{}: {}{}", self.name, self.reason, words.unwrap_or_default())
    }
}

/// Returns all that waits for the user. A facilitator also sees the requests that need an owner.
pub fn waiting_items(workspace: &Workspace) -> Vec<WaitingItem> {
    let leads = workspace.may(Invitee::DEFAULT.permission()).is_ok();
    let requests =
        workspace.requests.keys().filter_map(|it| WaitingItem::of_request(workspace, *it));
    let mut items: Vec<_> = requests.filter(|it| leads || it.why_not.is_none()).collect();
    for review in workspace.reviews.values().filter(|it| it.phase() != Phase::Finished) {
        for &member in review.lanes.keys() {
            if workspace.late_remedy(review, member) == Some(LateRemedy::Accept) {
                let subject = WaitingSubject::LateAnswers { review: review.id, member };
                items.push(WaitingItem::new(
                    subject,
                    plain_name(workspace, member),
                    tr!("people-waiting-late", review = &review.title),
                ));
            }
        }
    }
    for work in workspace.late_work().filter(|_| workspace.may(Permission::DecideWork).is_ok()) {
        let steps = removals::describe_late_steps(work).map_or_default(|it| format!(" {it}"));
        let reason = format!("{}{steps}", tr!("people-waiting-work"));
        items.push(WaitingItem::new(
            WaitingSubject::LateWork { member: work.member },
            work.name.clone(),
            reason,
        ));
    }
    for device in devices_to_approve(workspace) {
        let item = WaitingItem::new(
            WaitingSubject::Device { device: device.id },
            device.name,
            format!("{}.", device.description),
        );
        items.push(WaitingItem { words: Some(device.words), ..item });
    }
    items
}

/// Returns the name of a latecomer whose answers wait for the user in `review`, and the entry that
/// lets them count.
///
/// A latecomer may still have to be accepted, because invitations expire when collecting ends. A
/// request that waits for another reason needs a closer look.
pub(crate) fn next_latecomer(
    workspace: &Workspace,
    review: &Review,
) -> Option<(String, WaitingSubject)> {
    let mut members = review.lanes.keys().copied();
    if let Some(member) =
        members.find(|it| workspace.late_remedy(review, *it) == Some(LateRemedy::Accept))
    {
        let name = plain_name(workspace, member);
        return Some((name, WaitingSubject::LateAnswers { review: review.id, member }));
    }
    let invited = workspace.invited_people(review);
    let (&device, request) = workspace.requests.iter().find(|&(&device, request)| {
        request.reason == WaitReason::Expired
            && invited.contains(&request.name)
            && workspace.invites.get(&request.invite).is_some_and(|it| !it.needs_words())
            && workspace.may(Permission::DecideRequest(device)).is_ok()
    })?;
    Some((workspace.requester_name(request).to_owned(), WaitingSubject::Request { device }))
}

/// Returns whether the user is told of a request to join that needs a decision. Only facilitators
/// decide.
pub fn is_told_of_requests(workspace: &Workspace) -> bool {
    workspace.is_facilitating()
}

/// Returns the state of a `member`, or of the holder of `invitation`, whose request to join waits.
pub fn describe_request(
    synced: &SyncedWorkspace,
    member: Option<MemberId>,
    invitation: Option<InviteId>,
) -> Option<&'static str> {
    requesting_device(&synced.workspace, member, invitation)?;
    Some(if has_waiting_answers(synced, member, invitation) {
        tr!("collect-answers-wait")
    } else {
        tr!("collect-asks-to-join")
    })
}

/// Returns whether the answers of a `member`, or of the holder of `invitation`, wait here with a
/// request to join.
pub(crate) fn has_waiting_answers(
    synced: &SyncedWorkspace,
    member: Option<MemberId>,
    invitation: Option<InviteId>,
) -> bool {
    let device = requesting_device(&synced.workspace, member, invitation);
    device.is_some_and(|it| synced.sync.waiting_replies.contains(&it))
}

fn requesting_device(
    workspace: &Workspace,
    member: Option<MemberId>,
    invitation: Option<InviteId>,
) -> Option<DeviceId> {
    let request = match member {
        Some(member) => workspace.request_of(member)?,
        None => workspace.requests.values().find(|it| Some(it.invite) == invitation)?,
    };
    Some(request.card.device)
}

/// Returns whether a person who is asked `question` waits to be accepted. Their answer may be on
/// this device.
pub fn awaits_request(workspace: &Workspace, review: &Review, question: &NodeId) -> bool {
    let Some(framework) = workspace.framework_of(review) else { return false };
    workspace.requests.values().filter_map(|it| workspace.invites.get(&it.invite)).any(|invite| {
        let asked = match invite.member {
            Some(member) if workspace.request_of(member).is_none() => Vec::new(),
            Some(member) => review.questions_of(framework, member),
            None => review.questions_for_invited(framework, invite),
        };
        asked.iter().any(|it| it.id == *question)
    })
}

fn explain_request(workspace: &Workspace, request: &JoinRequest, invite: &Invite) -> String {
    let wish = match invite.member {
        Some(member) if workspace.is_guest(member) => tr!("people-waiting-guest").to_owned(),
        Some(_) => tr!("people-waiting-device").to_owned(),
        None => tr!("people-waiting-role", role = labels::role_with_article(invite.role)),
    };
    let name = &invite.name;
    let reason = match request.reason {
        WaitReason::KnownPerson | WaitReason::HigherRole => return wish,
        WaitReason::Withdrawn => tr!("people-waiting-withdrawn", name = name),
        WaitReason::SecondUse => tr!("people-waiting-used", name = name),
        WaitReason::OtherName => tr!("people-waiting-other-name", name = name),
        WaitReason::Namesake => tr!("people-waiting-namesake").to_owned(),
        WaitReason::Expired => tr!("invite-ticket-expired").to_owned(),
        WaitReason::Stale => tr!("people-waiting-stale").to_owned(),
        WaitReason::InviterAway => {
            tr!("people-waiting-inviter", name = plain_name(workspace, invite.by))
        }
    };
    format!("{wish} {reason}")
}
