//! Events of the control history: operations, described for people with the names that were valid
//! at that time.
//!
//! The sentences are written elsewhere, in the language of the reader.

use muster_base::{
    ids::{DeviceId, EnvelopeId, MemberId},
    time::{Date, Timestamp},
};

use super::{
    fold::RejectReason,
    op::{Role, WorkDecision},
};

/// An operation as people read it. It may have been rejected; the history line says so.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct HistoryEvent {
    /// Name of the author, if known.
    pub who: Option<String>,
    pub kind: EventKind,
}

/// Kind of an event. Strings are the names and titles of what the variant mentions, in that order;
/// `None` if unknown.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum EventKind {
    /// Founded the workspace of this name.
    Founded(String),
    /// Created an invitation for this role.
    Invited(Role),
    /// Invited a further device for the member of this name; `None` if it is for the author.
    PreparedDevice(Option<String>),
    /// Took an invitation back. Members who joined with it stay.
    RevokedInvite(InviteDescription),
    /// Was asked to admit a person of this name.
    ReceivedRequest(String),
    /// A member of this name joined.
    Joined(String),
    /// A member of this name added a device.
    JoinedWithDevice(String),
    /// A device joined for a member, with another member's invitation.
    AdmittedDevice {
        /// Name of the inviter.
        by: String,
        /// Name of the member.
        member: String,
        /// Name of the device.
        device: String,
    },
    /// Approved the device of this name as their own.
    ApprovedDevice(String),
    /// The member whose late work it is, and whether it counts.
    DecidedWork(String, WorkDecision),
    ChoseSide,
    /// Records the answers of the guest of this name from then on.
    RecordsFor(String),
    /// Refused a device, by the name it gave.
    Refused(Option<String>),
    /// Began an assessment of this title.
    BeganAssessment(String),
    /// Opened a review of this title.
    OpenedReview(String),
    /// Changed the assignments of a member in a review.
    Assigned {
        /// Name of the member.
        member: String,
        /// Ids that were added.
        add: NameSummary,
        /// Ids that were removed.
        remove: NameSummary,
        /// Title of the review, if it is known.
        review: Option<String>,
    },
    /// Announced the key of their own lane in a review, before answering.
    AnnouncedKey(Option<String>),
    /// Passed on the key to another member's answers in a review.
    PassedKey(String, Option<String>),
    /// Submitted their answers to a review.
    Submitted(Option<String>),
    /// Took in the answers to a review that a member had sent with their request to join.
    DeliveredReply(String, Option<String>),
    /// Accepted a member's late submission in a review.
    AcceptedLate(String, Option<String>),
    /// Took a removed member's answers out of a review.
    ExcludedAnswers(String, Option<String>),
    /// Opened the answers of a review to all members.
    Revealed(Option<String>),
    /// Closed the review of this title.
    Closed(Option<String>),
    /// Changed the members who are asked to sign a review off.
    AskedToSign {
        /// Members who are asked now.
        add: NameSummary,
        /// Members who are no longer asked.
        remove: NameSummary,
        /// Title of the review, if it is known.
        review: Option<String>,
    },
    /// Signed off the review of this title.
    Signed(Option<String>),
    /// Set the first control key of the workspace.
    SetKey,
    /// Changed the key of the workspace.
    ChangedKey,
    /// Changed a member's role.
    ChangedRole(String, Role),
    /// Left the workspace.
    Left,
    /// Removed the member of this name.
    Removed(String),
    /// Revoked a device: its name, and the name of its member unless that is the author.
    Revoked(String, Option<String>),
    /// Revoked a device that the history doesn't know.
    RevokedUnknown,
    /// Revoked a stand-in device of the guest of this name.
    RevokedStandIn(String),
    /// Brought an owner back with the recovery code.
    Recovered(Option<String>),
    ReplacedRecoveryCode,
    /// Erased the notes of a review.
    ErasedNotes(Option<String>),
    /// Withdrew free text in a review.
    WithdrewFreeText(Option<String>),
    /// Erased a former member.
    Erased,
    /// Corrected a name or title.
    Renamed {
        what: RenamedItem,
        /// The name before.
        from: Option<String>,
        /// The name from then on.
        to: String,
    },
    /// Moved or removed the due date of a review.
    MovedDue(Option<String>, Option<Date>),
    /// Removed a review.
    RemovedReview(Option<String>),
    /// Brought a removed review back.
    RestoredReview(Option<String>),
    /// Began the next version of a review.
    CorrectedReview(Option<String>),
    /// Gave up the correction of the review with this title.
    DiscardedCorrection(Option<String>),
    /// Changed how members' devices sync.
    SetSync,
    /// An operation that only a newer version of Muster knows.
    Newer,
    /// Imported the answers of a table into a review.
    Imported(Option<String>),
}

/// Item whose name was corrected, from the author's point of view.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RenamedItem {
    Workspace,
    /// The author.
    Oneself,
    /// A member other than the author.
    Member,
    /// A device of the author.
    Device,
    /// The title of an assessment.
    Assessment,
    /// The scope of an assessment.
    Scope,
    Review,
}

/// Description of an invitation for people, who never see its id.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum InviteDescription {
    /// The invitation is unknown.
    Somebody,
    /// The name of the invited person.
    Noted(String),
    /// For a further device of a member.
    DeviceOf(String),
    /// For a new member with this role.
    Role(Role),
}

/// A shortened list of names: the `first` few, and how many `more` there are.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct NameSummary {
    /// At most three names.
    pub first: Vec<String>,
    /// Number of names that are left out.
    pub more: usize,
}

impl NameSummary {
    /// Keeps the first three names, and counts the rest.
    pub(crate) fn new(names: impl ExactSizeIterator<Item = String>) -> Self {
        let n = names.len();
        let first: Vec<String> = names.take(3).collect();
        Self { more: n - first.len(), first }
    }

    pub fn is_empty(&self) -> bool {
        self.first.is_empty()
    }
}

/// One line of the control history, for people.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct HistoryLine {
    /// Id of the envelope that carried the operation.
    pub op: EnvelopeId,
    /// Time, as claimed by the author.
    pub at: Timestamp,
    /// Author; `None` if unknown.
    pub by: Option<MemberId>,
    /// Device that signed the operation.
    pub device: DeviceId,
    pub what: HistoryEvent,
    /// Reason why the operation had no effect, if so.
    pub reject_reason: Option<RejectReason>,
}
