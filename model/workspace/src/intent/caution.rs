//! Cautions: consequences of a changeset that the user has to accept before it is written.

use muster_base::{
    ids::{DeviceId, EnvelopeId, MemberId, NodeId, ReviewId},
    time::Date,
};

use super::clock_check::ClockDoubt;

/// A consequence that the user may not expect. It is a line in a dialog of the window, and exit
/// code 3 of a command without `--yes`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Caution {
    /// The step can't be undone, and the clock is far from the history.
    Clock(ClockDoubt),
    /// The due date has passed.
    PastDue(Date),
    /// All free text of the review with this title is erased for good.
    ErasesNotes(String),
    /// These members haven't submitted. The reveal lets their answers count as far as they have
    /// arrived.
    UnsubmittedCount(Vec<MemberId>),
    /// These members haven't submitted, and their further answers won't count after the closing.
    UnsubmittedAtClosing(Vec<MemberId>),
    /// These members have sent answers, and have further ones in drafts.
    UnsentAnswers(Vec<MemberId>),
    /// These people have sent answers to only some of their questions.
    PartlyAnswered(Vec<MemberId>),
    /// This device has drafts, which never count once it is revoked.
    DraftsOnDevice(DeviceId),
    /// These [invited people](crate::snapshot::Workspace::invited_people) aren't admitted yet.
    StillInvited(Vec<String>),
    /// These members have two answers to one question. The one that counts now stays.
    UndecidedAnswers(Vec<MemberId>),
    /// The answers of these members can't be read until another device syncs.
    UnavailableAnswers(Vec<MemberId>),
    /// People disagree, and haven't seen each other's answers yet.
    SkipsDiscussion,
    /// All members can read the comment, although the answers are still secret.
    CommentIsShared,
    /// The late submissions of these members can't be accepted after the closing.
    LateSubmissions(Vec<MemberId>),
    /// These questions have two agreed answers. The one that counts now stays.
    ConflictingAgreements(ReviewId, Vec<NodeId>),
    /// People disagree about this question and that many others, which have neither a decision nor
    /// a check.
    Disagreement(ReviewId, NodeId, usize),
    /// Answers to this question have changed since it was decided.
    DecisionOutdated(ReviewId, NodeId),
    /// Tests of this question contradict each other, or its rating.
    NeedsCheck(ReviewId, NodeId),
    /// This essential has no rating, which leaves the tier undetermined.
    UnratedEssential(ReviewId, NodeId),
    /// Answers of this member come from a device that they haven't approved.
    UnapprovedDevice(MemberId),
    /// The summary to sign was written for another result.
    SummaryOutdated,
    /// The review with this title follows the one that is corrected, and may have repeated its
    /// answers.
    LaterReview(String),
    /// This number of decisions arrived after the closing, and count in the next version.
    CountsLateDecisions(usize),
    // Answers and agreed answers.
    /// Submitted answers have conflicting values, of which the first one counts.
    SubmitsConflicts {
        /// References of the questions, such as `S2`.
        questions: Vec<String>,
        /// Name of the guest; `None` for the user.
        guest: Option<String>,
    },
    /// An imported sheet was made for another respondent.
    SheetOfOtherRespondent {
        /// Name in the sheet.
        named: String,
        /// Name of the member who gets the answers.
        respondent: String,
    },
    /// An imported sheet was made for another review.
    SheetOfOtherReview {
        /// Title in the sheet.
        named: String,
        /// Title of the review that gets the answers.
        review: String,
    },
    /// The free text of an answer is erased for good.
    WithdrawsFreeText,
    // Members, devices and invitations.
    /// The member becomes an owner, and can then remove every other member.
    NewOwner(MemberId),
    /// The new role lets this member read the notes of earlier interviews.
    ReadsInterviews(MemberId),
    /// The user gives up ownership, and can't take it back.
    StepDown,
    /// Another owner loses the role, so the recovery code is replaced.
    NewRecoveryCode,
    /// The changes of a correction stop counting.
    DiscardsCorrection,
    /// A handover replaces the recovery code.
    CodeForSuccessor,
    /// A handover erases the free text of all interviews.
    ErasesInterviews,
    /// A handover keeps them, and the successor reads them.
    PassesOnInterviews,
    /// A waiting device would become a second member with the name of this one.
    Namesake(MemberId),
    /// The late work of this member comes from a removed device.
    WorkOfRemovedDevice(MemberId),
    /// The late work of this member won't be offered again.
    DeclinesWork(MemberId),
    /// This device will share everything with the side of a dispute that begins with this
    /// operation.
    FollowsSide(EnvelopeId),
    /// The member, who may be the user, is removed with all devices.
    Removal(MemberId),
    /// The free text of this member is erased for good, while other traces of them remain.
    Erases(MemberId),
    /// The answers of a removed member go on counting, as far as they have arrived.
    AnswersStay {
        /// The member who is removed.
        member: MemberId,
        /// Whether the user could take the answers out instead.
        can_exclude: bool,
    },
    /// The answers of this member stop counting in the reviews that are neither signed nor closed.
    AnswersExcluded(MemberId),
    /// Some changes are known to be missing here. Those of the removed devices won't count when
    /// they arrive.
    ChangesMissing,
    /// This version calculates other figures for the review than those that the signature will
    /// cover.
    OtherResult(ReviewId),
    /// The device is revoked for good.
    Revocation(DeviceId),
    /// The invitations of these people end with the device that made them.
    EndsInvitations(Vec<String>),
    /// The revoked device is the one in use.
    ThisDevice,
    /// The revoked device is the last one of this member.
    LastDevice(MemberId),
    /// The device is approved, which is safe only if its verification words were compared.
    UnverifiedDevice(DeviceId),
}
