//! Requests from one page to another. A page never calls another: it queues a [`Route`], and the
//! shell passes it on.

use std::path::PathBuf;

use muster_base::ids::{ActionId, FrameworkHash, MemberId, NodeId, ReviewId, WorkspaceId};
use muster_core::next_step::NextStep;
use muster_intake::ask::answers::EmailedWork;
use muster_intake::response::ReceivedResponse;
use muster_model::{content::action::ActionOrigin, control::op::RenameTarget};

/// A dialog or a place on another page, with the data that it is opened with.
#[derive(Debug)]
pub enum Route {
    /// Takes a step in the review shown.
    Step(NextStep),
    /// Selects the answers of a guest on Answer, or else the user's own.
    AnswersOf(Option<MemberId>),
    /// Unfolds a member's row on Collect.
    DevicesOf(MemberId),
    /// Shows Collect with the user's row unfolded.
    OwnDevices,
    /// Opens the dialog that shares the result, above the page shown.
    Share,
    /// Goes to the checks on Discuss.
    Checks,
    /// Goes to the answers to all questions on Discuss.
    AllQuestions,
    /// Opens the form for a check of this question above the page shown.
    RecordCheck(NodeId),
    /// Opens a row on Plan in which a new finding is typed.
    NewFinding,
    /// Shows Plan with the row of this finding unfolded.
    Finding(muster_base::ids::Name),
    AddPeople,
    /// Writes the email that asks a member for their open questions, or begins their interview.
    Ask(MemberId),
    /// Shows Collect with the dialog that ends collecting.
    EndCollecting,
    /// Opens the form for a new action above the page shown.
    NewAction(ActionOrigin),
    /// Opens the form of an action on Plan.
    EditAction(ActionId),
    /// The dialog on Plan that records that a routine was done.
    CompleteRoutine(ActionId),
    /// Opens the dialog that corrects a name, starting from the current one.
    Rename(WorkspaceId, RenameTarget, String),
    /// Shows Home with the dialog that removes a workspace from this device.
    RemoveWorkspace(WorkspaceId),
    /// Opens the dialog that corrects the review shown.
    EditReview,
    /// Carries out a remedy for this review, or opens its dialog.
    Remedy(Remedy, ReviewId),
    /// Opens the dialog that clears a member's answers in the review shown.
    ClearAnswers(MemberId),
    /// Starts the review after the one shown.
    NextReview,
    /// Replaces the recovery code, and shows the new one.
    ReplaceRecoveryCode(WorkspaceId),
    /// Opens the dialog that continues the workspace shown in a new one.
    ContinueWorkspace,
    /// Asks for the recovery code of the workspace in this folder, whose key can't be unlocked.
    RestoreLocked(PathBuf),
    /// Asks for a shared folder, and adds it.
    ChooseSharedFolder,
    /// Asks for any file, and opens it.
    OpenFile,
    /// Opens the dialog Sync and backup.
    SyncAndBackup,
    /// Saves a bundle with the changes that a member lacks, or else with all.
    SaveBundleFor(Option<MemberId>),
    /// Asks for a table with an earlier review, and previews it.
    ChooseEarlierReview(Option<FrameworkHash>),
    /// Passes a file to the page that reads its content.
    ReadFile(PathBuf),
    /// Reads files with replies from guests and from colleagues with Muster.
    ReadChosenReplies(Vec<PathBuf>),
    /// Reads a table of answers: an earlier review or a reply.
    ReadTable(PathBuf),
    /// Opens the dialog that asks the owners of actions for their status, beginning with this
    /// action's.
    AskStatus(Option<ActionId>),
    /// Writes the mail with the result and the plan to those who answered or own work.
    Thank,
    /// Writes the mail with the user's answers to a facilitator.
    Email(EmailedWork),
    /// Asks for a passphrase for the key of the workspace shown.
    SetPassphrase,
    /// Writes the mail that brings the new relay to the members who still use the old one.
    EmailNewRelay,
    /// Opens the dialog for the email that asks colleagues to update Muster.
    EmailUpdate,
    /// Records bounces, absences and refusals.
    NoteStates(ReviewId, Vec<muster_sync::format::request_book::AskedMember>),
    /// Reads a file with replies.
    ReadReplies(PathBuf),
    /// Asks for a file with a framework or a crosswalk, and previews it.
    ImportFramework,
    /// Previews a table as a list of questions.
    ReadQuestions(PathBuf),
    /// Asks for a table with actions, and previews it.
    ChooseActions,
    /// Previews replies, with a sentence about each file that couldn't be read.
    PreviewReplies(Vec<ReceivedResponse>, Vec<String>),
}

/// A way to put right a mistake that concerns a whole review.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Remedy {
    Correct,
    DiscardCorrection,
    /// Goes from the short form to all questions: in this review, or in the next one if it is
    /// signed or closed.
    AllQuestions,
    /// Goes on with other people after a review that the user finished alone.
    AskOthers,
    ChangeFramework,
    Remove,
    Restore,
    EraseNotes,
}
