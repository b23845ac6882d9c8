//! Members, invitations and requests to join.

use muster_base::{
    ids::{DeviceId, InviteId, MemberId, NodeId},
    names::is_same_name,
    time::Timestamp,
};

use super::op::{AuthoredOperation, DeviceCard, Role};

/// A person or role holder in a workspace.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Member {
    pub id: MemberId,
    /// Current display name. A signed or closed review keeps the name of that time.
    pub name: String,
    pub role: Role,
    /// Current devices, in the order of admission. They include a guest's stand-in devices;
    /// [`Self::own_devices`] leaves those out.
    pub devices: Vec<DeviceCard>,
    /// Whether this is a guest: a member who never had a device of their own.
    pub guest: bool,
    /// Whether their free text was erased. `name` is then a [stand-in](super::ERASED_NAME).
    pub is_erased: bool,
    /// Time of admission, as claimed.
    pub joined: Timestamp,
    /// Time, as claimed, at which the member last went from owner or facilitator to a lower role.
    pub demoted: Option<Timestamp>,
    /// Position in the order of admission; 0 is the founder.
    pub seniority: usize,
    /// Set for members who were removed or left. They have no devices; their earlier answers stay.
    pub removed: Option<AuthoredOperation>,
}

impl Member {
    /// Returns the devices that the member uses in person. A guest has none, only stand-in devices:
    /// keys with which facilitators sign the guest's answers.
    pub fn own_devices(&self) -> impl Iterator<Item = &DeviceCard> {
        self.devices.iter().filter(|it| it.recorder.is_none())
    }
}

/// Permission to join, until it is used up, expired or revoked. The secret of its ticket isn't
/// stored.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Invite {
    pub id: InviteId,
    /// Role that a new member gets.
    pub role: Role,
    /// Set for a further device of this member.
    pub member: Option<MemberId>,
    /// Dimensions the joiner is assigned.
    pub dimensions: Vec<NodeId>,
    /// Not usable from then on. [`Self::WHILE_COLLECTING`] gives way to the time at which
    /// collecting ended.
    pub expires: Timestamp,
    /// Whether it was taken back. Members who joined before stay.
    pub revoked: bool,
    /// Devices that joined with it, with the operations that admitted them.
    pub joined: Vec<(DeviceId, AuthoredOperation)>,
    /// Whether a device joined although the invitation was revoked or used up on another device at
    /// the same time.
    ///
    /// The admission counts, and facilitators get a warning.
    pub exceeded: bool,
    /// Name of the invited person.
    pub name: String,
    /// The member who invited.
    pub by: MemberId,
    /// The device that made it. Removing that revokes it.
    pub made_on: DeviceId,
}

/// Reason why an invitation can't be used any more, even with a facilitator's consent.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum InvitationEnd {
    Withdrawn,
    HolderRemoved,
    ReviewFinished,
}

/// A device waiting for an owner's decision.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct JoinRequest {
    /// The invitation whose ticket the device presented.
    pub invite: InviteId,
    /// Public keys and name of the device that asks.
    pub card: DeviceCard,
    /// The name they gave.
    pub name: String,
    /// Signatures by the ticket's key and by the device, which prove that the requester holds both.
    pub proof: Vec<u8>,
    /// Time at which a member passed it on, as claimed.
    pub at: Timestamp,
    pub reason: WaitReason,
}

/// Reason why a request to join needs a decision. If several hold, the first one in this list is
/// named.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum WaitReason {
    /// The invitation was withdrawn, or the device that made it was removed.
    Withdrawn,
    /// A device has joined with this invitation, or with another one for the same person.
    SecondUse,
    /// The device would act for a member.
    KnownPerson,
    /// The person gave another name than the invited one.
    OtherName,
    /// A member has this name, and may count twice.
    Namesake,
    /// The person would be a facilitator or an owner.
    HigherRole,
    Expired,
    /// The invitation lasts while a review collects answers, but that review seems to have been
    /// left open.
    Stale,
    /// Only the device that first invited the person admits them unasked, and it hasn't done so.
    InviterAway,
}

impl Invite {
    /// The expiry of an invitation that lasts while the open reviews collect answers: the last day
    /// of the year 9999.
    pub const WHILE_COLLECTING: Timestamp = Timestamp(253_402_214_400_000);

    /// Returns whether it is neither used nor revoked. It may have expired.
    pub fn is_open(&self) -> bool {
        self.joined.is_empty() && !self.revoked
    }

    /// Returns whether the verification words are compared before the admission: for a higher role,
    /// and for a device of a member other than the inviter.
    pub fn needs_words(&self) -> bool {
        self.member.map_or(self.role > Role::Respondent, |it| it != self.by)
    }

    /// Returns whether both invite the same new person, as after inviting them again.
    pub fn repeats(&self, other: &Self) -> bool {
        self.id != other.id
            && self.member.or(other.member).is_none()
            && !self.name.is_empty()
            && is_same_name(&self.name, &other.name)
    }
}
