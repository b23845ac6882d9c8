//! Reasons why a requested change is refused.
//!
//! The reason is data. Its sentence is in `assets/locales`, and `muster_core` writes it.

use muster_base::{ids::NodeId, time::Date};
use muster_scoring::answer::{check::AnswerError, setting::supported::SettingError};

use crate::{
    content::action::PlanError,
    control::{InvitationEnd, fold::RejectReason},
    document::InvalidEdit,
    rights::Permission,
    snapshot::warning::EnvelopeFlaw,
};

/// Longest name, in characters.
pub const LONGEST_NAME: usize = 200;

/// Reason why nothing was written. It is the reason of a disabled button in the window, and exit
/// code 1 of a command.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Refusal {
    /// The operation would have no effect in the control history.
    Void(RejectReason),
    NoReview,
    NoReviewInAssessment,
    NoAssessment,
    ReviewClosed,
    /// Settings that affect the result, such as the baseline or counted numbers, can't change in a
    /// closed review.
    ClosedToSettings,
    /// The summary and findings of a closed review can't change.
    ClosedToJudgement,
    /// A summary or finding would disclose answers of a review that isn't revealed.
    JudgedBeforeReveal,
    /// A finding has neither a title nor a question with a gap.
    FindingWithoutTitle,
    /// A finding that came from a check would be fixed without another one.
    NeedsRetest,
    /// A finding would be fixed by a retest that found no more than before.
    RetestNoBetter,
    /// A retest is older than the check that it would replace.
    CheckSuperseded,
    /// The question has a standing check, and the user hasn't said whether the new one retests it.
    RetestUnstated,
    /// The question has no such check, or it was withdrawn.
    NoCheck,
    /// A finding of the last signed report would be deleted without a reason.
    WithdrawnWithoutReason,
    /// An acceptance would end before today.
    AcceptanceEnded,
    /// The user has cancelled while the edits were written.
    Cancelled,
    /// The plan has changed since the user saw it, so it isn't signed.
    PlanMoved,
    /// A risk is accepted without management's response.
    AcceptedWithoutResponse,
    /// The finding has an open action with the same title.
    PlannedAlready,
    /// A check doesn't say what was seen, or names no level.
    IncompleteCheck,
    NotRevealed,
    /// Questions are assigned to an observer.
    Observer,
    /// The answer has no free text that this device could withdraw.
    NothingToWithdraw,
    /// The member was erased, so new free text would be erased too.
    MemberErased,
    NotAGuest {
        name: String,
    },
    /// A guest can't have a higher role: the facilitator who records for them holds their signing
    /// keys, and would gain it too.
    GuestRole,
    NotAdmitted,
    MemberRemoved,
    DeviceRevoked,
    /// An agreed answer would give away the answers of a secret review.
    AgreedBeforeReveal,
    ActionOwnerUnknown,
    AssignedStranger,
    AssignedUnknown {
        node: NodeId,
    },
    NoQuestion {
        question: NodeId,
    },
    NothingToSubmit,
    /// The member has no answers in a review that is neither signed nor closed.
    NothingToExclude,
    PackNotHere,
    /// Owners contradict each other, and the user hasn't chosen a side.
    Undecided,
    /// There is no such side of a dispute, or the user is no member on it.
    NoSuchSide,
    /// Late work may hold notes of interviews, so an owner decides on it before a handover.
    LateWorkWaits,
    /// Only a newer program can read the pack.
    NeedsNewerMuster,
    /// The facilitator called `by` wrote entries that this program doesn't know, and that may
    /// change the result.
    UpdateToSign {
        by: String,
    },
    BadPack {
        problems: usize,
        first: String,
    },
    /// The target of a migration isn't a version of the assessment's framework.
    OtherFramework,
    NothingToSign,
    /// A first estimate is shared, not signed.
    EstimateToSign,
    /// A first estimate with answers grows into the first review, so no review follows it.
    EstimateToContinue,
    ResultMoved {
        fingerprint: String,
    },
    NoKey,
    LastOwner,
    OtherCode,
    CodeReplaced,
    /// The recovery code was entered on a device that belongs to no member.
    OtherDevice,
    /// The device has no join request that waits for a decision.
    NotWaiting,
    InvitationEnded(InvitationEnd),
    FileUnnamed,
    NoAnswerToProve,
    HereAlready,
    SealedToSign,
    NoUsableKey,
    /// The device was admitted, but the connection ended before it had received everything.
    JoinIncomplete,
    MemberAlready,
    /// The device has asked to join under this other name.
    JoinedAsOther {
        name: String,
    },
    /// This device was revoked, or its member was removed.
    DeviceWasRemoved,
    BadName {
        what: NamedItem,
        most: usize,
    },
    TooLong {
        what: LimitedText,
        most: usize,
    },
    /// The name is reserved: in commands, names such as `me` refer to the user.
    OwnName {
        name: String,
    },
    /// Another item of the same kind has the name.
    NameTaken {
        what: NamedItem,
        name: String,
    },
    Answer(AnswerError),
    Setting(SettingError),
    Plan(PlanError),
    InvalidEdit(InvalidEdit),
    /// The envelope for the edit can't be made.
    Envelope(EnvelopeFlaw),
    /// The user's role doesn't allow this.
    RoleTooLow(Permission),
    // Assessments and reviews.
    /// A review would have more than [`MAX_PEOPLE`](crate::review::size::MAX_PEOPLE).
    TooManyPeople,
    /// A framework without questions can't be assessed.
    NoQuestions,
    /// The target of a migration is the framework that the assessment uses.
    SameVersion,
    /// Notes can't be erased while the review with this title isn't closed.
    NotClosed {
        title: String,
    },
    /// Only an owner removes or restores a review that is revealed or closed.
    EndedReviewNeedsOwner,
    /// Late answers can be accepted only after their author has submitted them.
    LateNotSubmitted,
    /// The user has signed this result with the same note.
    SignedAlready,
    /// The review is neither signed nor closed, so it can be changed without a new version.
    NothingToCorrect,
    /// The review has no correction that is neither signed nor closed.
    NothingToDiscard,
    /// Only a finished review can be signed.
    NotFinished,
    /// A correction has no reason.
    CorrectionWithoutReason,
    /// The review has this framework already.
    SameFramework,

    /// The day on which a review is said to have taken place is in the future.
    ReviewInFuture(Date),
    /// A table has no answer that can be imported.
    NothingToImport,

    // Answers and agreed answers.
    /// The day on which a guest is said to have answered is in the future.
    AnsweredInFuture(Date),
    /// A submission would have no effect: the review is revealed, and has no late answers that can
    /// still be accepted.
    AnsweringEnded,
    /// The reveal has fixed the answers that count.
    AnswersFixed,
    /// The conflicting answers belong to the member with this name, who alone may choose.
    ForeignAnswer {
        name: String,
    },
    /// An agreed answer has no value, although the question isn't left open.
    AgreedWithoutValue,
    /// A question that is left open has a value.
    LeftOpenWithValue,
    /// Dissent is recorded, although all are said to agree.
    AgreedWithDissent,
    /// A majority decision names no member who disagrees.
    MajorityWithoutDissent,

    // Members, devices and invitations.
    /// Dimensions are assigned to a new member, but no review is open.
    NoOpenReview,
    /// A request to join names an invitation that hasn't reached this device yet.
    InvitationNotHere,
    /// The member was removed, or has left.
    FormerMember {
        /// Name of the member.
        name: String,
    },
    /// The recovery code would give the user nothing.
    OwnerAlready,

    // Refusals from elsewhere.
    /// Message of another device or component, in English.
    Message(String),
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum NamedItem {
    Workspace,
    Member,
    Device,
    Assessment,
    Scope,
    Review,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum LimitedText {
    Reason,
    /// Statement of a member who disagrees with an agreed answer.
    Dissent,
    SignOffNote,
    CorrectionReason,
    /// The facilitator's summary of a review.
    Summary,
    /// The paragraph on a dimension.
    Paragraph,
    /// The user's own sections of a report.
    Sections,
    /// The observation or next step of a finding.
    Finding,
    /// A text of one line in the judgement.
    Title,
}

impl LimitedText {
    /// Refuses `text` if it is longer than `most` characters.
    pub fn check_length(self, text: &str, most: usize) -> Result<(), Refusal> {
        let fits = text.chars().count() <= most;
        if fits { Ok(()) } else { Err(Refusal::TooLong { what: self, most }) }
    }
}

impl Refusal {
    /// Returns the refusal of a name that another item of the same kind has.
    pub fn name_taken(what: NamedItem, name: &str) -> Self {
        Self::NameTaken { what, name: name.trim().to_owned() }
    }
}

/// Implements `From` for the reasons that a variant wraps.
macro_rules! wrap_reasons {
    ($($variant:ident($reason:ty)),+) => {$(
        impl From<$reason> for Refusal {
            fn from(reason: $reason) -> Self {
                Self::$variant(reason)
            }
        }
    )+};
}

wrap_reasons!(
    Void(RejectReason),
    Answer(AnswerError),
    Setting(SettingError),
    Plan(PlanError),
    InvalidEdit(InvalidEdit),
    Message(String)
);

impl From<&str> for Refusal {
    fn from(message: &str) -> Self {
        Self::Message(message.to_owned())
    }
}
