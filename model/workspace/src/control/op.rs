//! The operations of the control history, as they are signed.
//!
//! An operation states an intention, such as “remove this member”. Whether it has an effect is
//! decided by the [fold](super::fold).
//!
//! **Invariant:** the order of variants and fields is the format (postcard). New variants go right
//! before [`ControlOp::Newer`], so that an older version can tell an unknown operation by its
//! number.
//!
//! Each device also keeps its own *log*: the chain of all envelopes that it wrote. Operations that
//! take rights away carry a [`LogCutoff`], which says up to which envelope that log still counts.

#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet};

use muster_base::{
    ids::{
        AssessmentId, DeviceId, EditId, EnvelopeId, FrameworkHash, InviteId, KeyId, MemberId,
        NodeId, ReviewId, RungId,
    },
    time::{Date, Timestamp},
};
use serde::{Deserialize, Serialize};

/// A signed operation of the control history, with the data of its envelope.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ControlEntry {
    /// Id of the envelope that carried it.
    pub id: EnvelopeId,
    /// Device that signed it.
    pub author: DeviceId,
    /// The key its envelope is sealed with; `None` where nothing was sealed.
    pub sealing_key: Option<KeyId>,
    pub body: ControlBody,
}

impl ControlEntry {
    /// Returns the control key that this operation introduces. The first operation introduces the
    /// one that it is sealed with.
    pub(super) fn named_key(&self) -> Option<KeyId> {
        if let ControlOp::ChangeKey { key, .. } = &self.body.op {
            return Some(*key);
        }
        self.sealing_key.filter(|_| matches!(self.body.op, ControlOp::Genesis { .. }))
    }
}

/// An operation that took effect, with its author.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct AuthoredOperation {
    /// Id of the envelope that carried it.
    pub op: EnvelopeId,
    /// Time, as claimed by the author.
    pub at: Timestamp,
    /// The member whose device signed it.
    pub by: MemberId,
}

/// Content of a control envelope.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ControlBody {
    /// The latest operations that the author had seen; empty only for [`ControlOp::Genesis`].
    pub parents: Vec<EnvelopeId>,
    /// Moment the author claims.
    pub at: Timestamp,
    pub op: ControlOp,
}

/// Error for control envelopes that can't be encoded or decoded.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ControlBodyError;

impl ControlBody {
    /// Returns the payload of the envelope, in postcard.
    ///
    /// # Errors
    ///
    /// For [`ControlOp::Newer`], whose content this version doesn't know.
    pub fn encode(&self) -> Result<Vec<u8>, ControlBodyError> {
        postcard::to_vec(self).map_err(|_err| ControlBodyError)
    }

    /// Decodes the content of a control envelope.
    ///
    /// If the operation or one of its fields is unknown, its parents and time are read, and the
    /// operation is [`ControlOp::Newer`], so that later operations don't wait for it forever.
    pub fn decode(bytes: &[u8]) -> Result<Self, ControlBodyError> {
        if let Ok((body, [])) = postcard::take_from_bytes::<Self>(bytes) {
            return Ok(body);
        }
        // Reads only the parents, the time and the number of the enum variant.
        match postcard::take_from_bytes::<(Vec<EnvelopeId>, Timestamp, u32)>(bytes) {
            Ok(((parents, at, _), _)) => Ok(Self { parents, at, op: ControlOp::Newer }),
            Err(_) => Err(ControlBodyError),
        }
    }
}

/// Role of a member. Roles are ordered by their rights, from observer up to owner.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Role {
    /// Reads revealed results.
    Observer,
    /// Answers in their own lanes.
    Respondent,
    /// Runs reviews: assignments, reveal, dossier.
    Facilitator,
    /// Manages members, roles and keys.
    Owner,
}

impl Role {
    /// Returns the name by which frameworks refer to the role.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Observer => "observer",
            Self::Respondent => "respondent",
            Self::Facilitator => "facilitator",
            Self::Owner => "owner",
        }
    }
}

/// Public data of a device.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DeviceCard {
    /// Its signing key.
    pub device: DeviceId,
    /// Its age recipient (`age1…`), for keys sealed to it.
    pub recipient: String,
    /// Its iroh endpoint key.
    pub endpoint: [u8; 32],
    /// Name that its user gave it.
    pub name: String,
    /// Set for a guest's stand-in device: the real device that holds its keys and records the
    /// guest's answers.
    pub recorder: Option<DeviceId>,
}

/// A key sealed to one device: an age file.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct WrappedKey {
    /// The only device that can open it.
    pub device: DeviceId,
    /// The age file.
    pub sealed: Vec<u8>,
}

/// The public half of the facilitators' group key.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct GroupKey {
    pub id: KeyId,
    /// Its age recipient (`age1…`).
    pub recipient: String,
}

/// Hash of the changes of rights in a history. The default stands for none.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct RightsDigest(pub [u8; 32]);

/// Point up to which the log of a device counts.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct LogCutoff {
    pub device: DeviceId,
    /// The last envelopes that count, with all before them; several where the log forked, none
    /// where nothing counts.
    pub heads: Vec<EnvelopeId>,
}

impl LogCutoff {
    /// Returns the last envelopes of `device` that `cutoffs` name.
    pub(crate) fn heads_of<'a>(
        cutoffs: impl IntoIterator<Item = &'a Self>,
        device: DeviceId,
    ) -> Vec<EnvelopeId> {
        let of_device = cutoffs.into_iter().filter(|it| it.device == device);
        of_device.flat_map(|it| it.heads.iter().copied()).collect()
    }
}

/// Visibility of answers among respondents before the reveal.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Secrecy {
    /// All members can read answers as soon as they arrive.
    Open,
    /// Only facilitators and owners can read the answers of others before the reveal.
    Blind,
}

/// Date of a review that is entered afterwards. It decides the review's place in its series and the
/// day of its result.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReviewDate {
    /// Day on which the review took place.
    pub day: Date,
    /// Whether its answers come from a table of another tool.
    pub imported: bool,
}

/// One respondent's lane as a reveal publishes it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RevealedLane {
    pub member: MemberId,
    /// The lane's key, which every member can read from here on; `None` if the author of the reveal
    /// doesn't have it.
    pub key: Option<[u8; 32]>,
    /// The lane's heads that count: those submitted, and those the author saw.
    pub heads: Vec<EditId>,
}

/// Everything that counts in a finished review, and its result. Every signature under the review
/// covers it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SignedState {
    /// The pinned heads of each lane that counts.
    pub lanes: BTreeMap<MemberId, BTreeSet<EditId>>,
    /// Assigned dimensions or questions, by member.
    pub assignments: BTreeMap<MemberId, BTreeSet<NodeId>>,
    /// Day on which the age of evidence is judged.
    pub day: Date,
    /// Heads of the dossier. Later decisions don't count.
    pub dossier: Vec<EditId>,
    /// Hash of everything the result depends on.
    pub inputs: [u8; 32],
    /// Hash of the result.
    pub result: [u8; 32],
    /// The tier reached, if one was.
    pub tier: Option<RungId>,
}

impl SignedState {
    /// Returns a state in which nothing counts, without valid hashes.
    pub fn empty(day: Date) -> Self {
        let (lanes, assignments, dossier) = Default::default();
        Self { lanes, assignments, day, dossier, inputs: [0; 32], result: [0; 32], tier: None }
    }
}

/// A device's signature of a [`SignedState`].
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Endorsement {
    /// Note by the signer; may be empty.
    pub note: String,
    /// Signature of [`crate::snapshot::signing::SignatureClaim::signed_bytes`], which can be
    /// checked without the workspace.
    pub proof: Vec<u8>,
}

/// Item whose name can be corrected. A new kind of item needs a new operation.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum RenameTarget {
    Workspace,
    Member(MemberId),
    Device(DeviceId),
    /// An assessment: its title.
    Assessment(AssessmentId),
    /// An assessment: its scope, which may be empty.
    Scope(AssessmentId),
    Review(ReviewId),
}

/// An intended change of members, keys, assessments or reviews. The fold decides whether it takes
/// effect.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum ControlOp {
    /// Begins a workspace; its author becomes owner.
    Genesis {
        /// Name of the workspace.
        workspace: String,
        /// Name of the owner.
        member: String,
        card: DeviceCard,
        /// Public keys of the recovery code, which receives keys like a device.
        recovery: DeviceCard,
        /// Random bytes, so that two workspaces with the same data get different ids.
        nonce: [u8; 16],
    },
    /// Invites one person, new or known.
    Invite {
        /// Derived from the ticket's secret.
        invite: InviteId,
        role: Role,
        /// Set for a further device of this member.
        member: Option<MemberId>,
        /// Dimensions the joiner is assigned in every open review.
        dimensions: Vec<NodeId>,
        /// From then on, a request waits for a decision.
        expires: Timestamp,
        /// Name of the invited person.
        name: String,
    },
    /// Takes an invitation back.
    RevokeInvite { invite: InviteId },
    /// Passes on the request of a device with a ticket, so that an authorised member can decide on
    /// it.
    Request {
        invite: InviteId,
        card: DeviceCard,
        /// The name they gave.
        name: String,
        /// Signatures by the ticket's key and by the device, which prove that the requester holds
        /// both.
        proof: Vec<u8>,
    },
    /// Admits a device under an invitation: a new member, or a further device of one.
    Admit {
        invite: InviteId,
        card: DeviceCard,
        /// Name of the member (ignored for a further device).
        name: String,
        /// Signatures by the ticket's key and by the device, which prove that the joiner holds
        /// both.
        proof: Vec<u8>,
    },
    /// Refuses a request.
    Refuse { device: DeviceId },
    /// Applies a framework to a scope.
    CreateAssessment {
        /// Content hash of the framework.
        framework: FrameworkHash,
        title: String,
        /// Unit of analysis.
        scope: String,
    },
    /// Opens a review.
    OpenReview {
        assessment: AssessmentId,
        /// Title (“2026 H2”).
        title: String,
        /// Visibility of answers before the reveal.
        secrecy: Secrecy,
        due: Option<Date>,
        /// Assigned dimensions or questions, by member.
        assignments: Vec<(MemberId, NodeId)>,
        /// Set if the review took place before it was opened here. It can't be changed later.
        date: Option<ReviewDate>,
    },
    /// Changes the assignments of members.
    Assign {
        review: ReviewId,
        member: MemberId,
        /// Dimensions or questions added.
        add: Vec<NodeId>,
        /// Dimensions or questions taken away.
        remove: Vec<NodeId>,
    },
    /// Announces or publishes a key of a lane.
    LaneKey {
        review: ReviewId,
        /// The member whose lane it is. Only they may announce a new key; any member may publish a
        /// known one.
        member: MemberId,
        key: KeyId,
        /// The key itself, readable by all members. Only allowed in a review without secrecy, or
        /// after the reveal.
        open: Option<[u8; 32]>,
    },
    /// Submits one's lane as it is now.
    Submit {
        review: ReviewId,
        /// Heads of the lane, as far as the author can read it.
        heads: Vec<EditId>,
        /// Set if this device can't read all answers that the member's other devices submitted.
        /// This submission then adds to theirs instead of replacing them.
        keeps_earlier: bool,
    },
    /// Ends the collection: opens the lanes to all members, and names the answers that count. A
    /// further one adds late answers.
    Reveal {
        review: ReviewId,
        /// Each respondent's lane.
        lanes: Vec<RevealedLane>,
    },
    /// Finishes a review, and signs its result.
    Finish {
        review: ReviewId,
        state: SignedState,
        /// The earlier finishes that it corrects.
        replaces: Vec<EnvelopeId>,
        /// `None` for an imported or copied review.
        signature: Option<Endorsement>,
    },
    /// Names the control key, which seals the control history and the dossiers from now on.
    ChangeKey {
        key: KeyId,
        /// The changes of rights that the author knew.
        rights: RightsDigest,
        /// Set if the author is a facilitator or owner.
        group: Option<GroupKey>,
    },
    /// Gives a member another role.
    SetRole {
        member: MemberId,
        role: Role,
        /// Ends of their devices' logs under the previous role.
        cutoffs: Vec<LogCutoff>,
    },
    /// Removes a member with all their devices. Members leave by removing themselves.
    Remove {
        member: MemberId,
        /// Ends of their devices' logs at the removal.
        cutoffs: Vec<LogCutoff>,
    },
    /// Takes a device out: lost, stolen, or no longer used.
    Revoke {
        /// The device, and the end of its log at the revocation.
        cutoff: LogCutoff,
    },
    /// Admits a device that presents the recovery code, and makes its member an owner. The device
    /// itself writes this operation, or any member on its behalf.
    Recover {
        card: DeviceCard,
        /// Member whom a new device belongs to: one who is or was an owner. A known device stays
        /// with its member.
        owner: MemberId,
        /// Signatures of the recovery key and of the device.
        proof: Vec<u8>,
    },
    /// Asks members to sign a review off, or withdraws such requests.
    AskToSign {
        review: ReviewId,
        /// Members who are asked.
        add: Vec<MemberId>,
        /// Members who are no longer asked; their signatures stay.
        remove: Vec<MemberId>,
    },
    /// Adds a signature to the state of a [`Self::Finish`].
    Sign { review: ReviewId, finish: EnvelopeId, signature: Endorsement },
    /// Erases the free text of a review on every device. It names the envelopes, so that a
    /// correction can have new ones.
    EraseNotes { review: ReviewId, envelopes: Vec<EnvelopeId> },
    /// Corrects a name.
    Rename { of: RenameTarget, to: String },
    /// Moves or removes the due date of a review.
    SetDue {
        review: ReviewId,
        /// Due date for answers; `None` removes it.
        due: Option<Date>,
    },
    /// Removes a review that was opened by mistake.
    RemoveReview { review: ReviewId },
    /// Brings back a review that was removed.
    RestoreReview { review: ReviewId },
    /// Replaces the recovery code. Devices that know of this operation no longer accept the
    /// previous code.
    ReplaceRecovery {
        /// Public keys of the new recovery code.
        recovery: DeviceCard,
    },
    /// Takes the answers of a removed member out of a review.
    ExcludeAnswers { review: ReviewId, member: MemberId },
    /// States that a device which the author's member didn't admit is theirs, and so removes its
    /// mark.
    ApproveDevice { device: DeviceId },
    /// Sets one of the two switches that say how members' devices sync.
    SetSync(SyncSwitch),
    /// Erases envelopes with free text of `member` on every device. Only an owner erases what
    /// others wrote or recorded.
    WithdrawFreeText { review: ReviewId, member: MemberId, envelopes: Vec<EnvelopeId> },
    /// Erases all free text of a removed member on every device, and hides their name.
    Erase { member: MemberId },
    /// Accepts or declines envelopes that `device` wrote without knowing that it had lost the right
    /// to.
    DecideWork { device: DeviceId, envelopes: Vec<EnvelopeId>, decision: WorkDecision },
    /// Notes that the author knows these operations of other sides of a dispute, and doesn't follow
    /// them.
    ChooseSide { against: Vec<EnvelopeId> },
    /// Reopens a finished review. Its finishes stay signed.
    CorrectReview { review: ReviewId, reason: String },
    /// Gives up an unfinished correction, so that the review is finished as before.
    DiscardCorrection { review: ReviewId },
    /// Announces the key and submits the answers of a device that replied to its invitation before
    /// it was admitted.
    DeliverReply {
        invite: InviteId,
        /// The card with which the device asked to join.
        card: DeviceCard,
        claim: ReplyClaim,
        /// Signatures of `claim` by the ticket's key and by the device.
        proof: Vec<u8>,
    },
    /// An operation that this version can't decode. It is never written, and has no effect.
    #[serde(skip)]
    Newer,
}

/// A switch of the workspace, with its new position. The fold checks none of the texts.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum SyncSwitch {
    Direct(DirectRoute),
    /// The name of the shared folder; `None` turns it off.
    Folder(Option<String>),
}

/// The route by which members' devices connect to each other.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum DirectRoute {
    Off,
    LocalNetwork,
    PublicRelays,
    OwnRelay {
        url: String,
        /// Access token, which must never be shown or logged.
        token: Option<String>,
    },
}

/// The submission of an invited person, whose device can't write to the control history yet.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReplyClaim {
    pub review: ReviewId,
    /// The member in whose lane the device wrote.
    pub member: MemberId,
    /// The key of the lane.
    pub key: KeyId,
    pub heads: Vec<EditId>,
    /// Number of envelopes that the device had written. A later reply has more.
    pub length: u32,
    /// Time of the submission, as claimed.
    pub at: Timestamp,
}

/// An owner's decision on late work. If owners disagree, the greater one holds.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum WorkDecision {
    Decline,
    Accept,
}

impl ControlOp {
    /// Returns whether it changes a role, or removes a member or device.
    pub(crate) fn is_revocation(&self) -> bool {
        matches!(self, Self::SetRole { .. } | Self::Remove { .. } | Self::Revoke { .. })
    }

    /// Returns whether it signs a review.
    pub(crate) fn is_signature(&self) -> bool {
        matches!(self, Self::Finish { signature: Some(_), .. } | Self::Sign { .. })
    }

    /// Returns the review, if this is an ordinary step between its opening and its closing.
    pub(crate) fn worked_review(&self) -> Option<ReviewId> {
        let (Self::Assign { review, .. }
        | Self::LaneKey { review, .. }
        | Self::Submit { review, .. }
        | Self::DeliverReply { claim: ReplyClaim { review, .. }, .. }
        | Self::Reveal { review, .. }
        | Self::CorrectReview { review, .. }
        | Self::DiscardCorrection { review }
        | Self::SetDue { review, .. }
        | Self::AskToSign { review, .. }
        | Self::Sign { review, .. }
        | Self::Finish { review, .. }) = self
        else {
            return None;
        };
        Some(*review)
    }

    /// Returns the device that the operation brings in, if it takes effect.
    pub fn admitted_card(&self) -> Option<&DeviceCard> {
        if let Self::Genesis { card, .. } | Self::Admit { card, .. } | Self::Recover { card, .. } =
            self
        {
            Some(card)
        } else {
            None
        }
    }
}
