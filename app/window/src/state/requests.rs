//! Requests that the window has sent to the node, and their results.

use std::{mem::swap, sync::Arc};

use muster_model::{
    ids::{EnvelopeId, WorkspaceId},
    workspace::{GuestHistory, QuestionHistory, Workspace},
};
use muster_sync::{
    answer_opener::AnswerOpener,
    bundle::BundleError,
    identity::SignedStatement,
    node::command::{CommandError, CommandReply, InvitePreview, JoinFile, SyncSummary},
    replica::BundleSummary,
    request_book::RequestBook,
    ticket::Ticket,
};
use muster_view::text::{
    advice::{self, Advice},
    i18n::tr,
};

use super::undo::UndoStep;

/// Purpose of a request. It decides where [`RequestResults`] notes that the request waits or has failed. A result is
/// stored by the type of its reply.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum RequestPurpose {
    /// Makes a change of the user.
    Edit {
        /// The step that undoes the change, if it can be undone.
        undo: Option<UndoStep>,
    },
    /// Undoes a change.
    Undo {
        /// The step that repeats the change.
        redo: Option<UndoStep>,
    },
    /// Repeats an undone change.
    Redo {
        /// The step that undoes the change again.
        undo: Option<UndoStep>,
    },
    /// Creates a workspace.
    Create,
    /// Opens a review, and first creates or updates its assessment if necessary.
    NewReview,
    /// Creates a ticket.
    Ticket,
    /// Previews a ticket.
    PreviewTicket,
    /// Joins a workspace.
    Join,
    /// Restores a workspace with the recovery code.
    Restore,
    /// Writes a request file, or accepts one.
    JoinFile,
    /// Sets the network mode, a relay or the address of a peer.
    Network,
    /// Exchanges changes now.
    Sync,
    /// Reads the history of a question.
    History,
    /// Rebuilds the workspace as it was at an earlier time.
    Past,
    /// Reads the answers that were recorded for guests.
    GuestHistory,
    /// Reads or records the requests to guests.
    RequestBook,
    /// Verifies everything that is stored.
    Verify,
    /// Removes a workspace from this device.
    Remove,
    /// Creates the example workspace.
    Example,
    /// Exports an assessment before it is destroyed.
    FinalExport,
    /// Exports a bundle.
    ExportBundle,
    /// Previews or imports a bundle.
    ImportBundle,
    /// Attaches a file to an answer.
    Attach,
    /// Reads an attached file, to save a copy of it.
    OpenFile,
    /// Reads the draft of a workspace.
    Draft,
    /// Reads the keys that decrypt the answers of phones, and site cards.
    AnswerOpener,
    /// Any other request. Only a failure is shown.
    Quiet,
}

impl RequestPurpose {
    /// Returns whether the request changes a workspace.
    pub fn is_change(&self) -> bool {
        matches!(self, Self::Edit { .. } | Self::Undo { .. } | Self::Redo { .. })
    }
}

/// State of a request, with its result.
#[derive(Debug, Default)]
pub enum RequestState<T> {
    /// Not requested.
    #[default]
    Idle,
    /// Sent, without a reply yet.
    Waiting,
    /// Completed with this result.
    Ready(T),
    /// It failed.
    Failed(RequestError),
}

impl<T> RequestState<T> {
    /// Returns the result, if there is one.
    pub fn result(&self) -> Option<&T> {
        match self {
            Self::Ready(it) => Some(it),
            Self::Idle | Self::Waiting | Self::Failed(_) => None,
        }
    }

    /// Returns the error, if the request failed.
    pub fn error(&self) -> Option<&RequestError> {
        match self {
            Self::Failed(it) => Some(it),
            Self::Idle | Self::Waiting | Self::Ready(_) => None,
        }
    }

    /// Returns whether there is no reply yet.
    pub fn is_waiting(&self) -> bool {
        matches!(self, Self::Waiting)
    }
}

/// The states of [`RequestState`] that hold no result. They can be assigned to a request of any result type.
enum UnfinishedState {
    Idle,
    Waiting,
    Failed(RequestError),
}

impl UnfinishedState {
    fn to_request_state<T>(&self) -> RequestState<T> {
        match self {
            Self::Idle => RequestState::Idle,
            Self::Waiting => RequestState::Waiting,
            Self::Failed(error) => RequestState::Failed(error.clone()),
        }
    }
}

/// A failed request: headline and remedy.
pub type RequestError = Advice;

/// Returns advice about `err` for the window. It names places in the window instead of commands.
pub fn window_advice(err: &CommandError) -> Advice {
    let remedy = match err {
        CommandError::NetworkOff => tr!("state-switch-on"),
        CommandError::NoWorkspace => tr!("state-join-again"),
        CommandError::ReadOnly(_) | CommandError::Bundle(BundleError::DeviceRemoved) => {
            tr!("state-stays-readable")
        }
        CommandError::Bundle(BundleError::NotABundle) => tr!("state-muster-file"),
        CommandError::Bundle(BundleError::NeedsPassphrase) => tr!("state-bundle-words"),
        CommandError::Bundle(BundleError::TooLarge) => tr!("state-bundle-need"),
        CommandError::Bundle(BundleError::OtherWorkspace) => tr!("state-bundle-elsewhere"),
        CommandError::Refused(_)
        | CommandError::Unopened(_)
        | CommandError::Unreachable
        | CommandError::OtherVersion
        | CommandError::NoRelay
        | CommandError::Ticket(_)
        | CommandError::Request(_)
        | CommandError::Network(_)
        | CommandError::NetworkBusy
        | CommandError::DataDir { .. }
        | CommandError::Bundle(_)
        | CommandError::Restore(_)
        | CommandError::Store(_)
        | CommandError::File(_)
        | CommandError::Identity(_)
        | CommandError::NoRandomness(_)
        | CommandError::Stopped => return advice::on_command(err),
    };
    Advice { remedy: remedy.to_owned(), ..advice::on_command(err) }
}

/// Progress of joining.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum JoinProgress {
    /// The user is a member.
    Joined(WorkspaceId),
    /// An owner has to decide.
    Waiting {
        /// The workspace joined.
        workspace: WorkspaceId,
        /// Verification words, which the user compares with those that the owner sees.
        words: String,
    },
}

/// State or result of each kind of request to the node. [`Self::store_reply`] sets most results; `opened_review`,
/// `example` and `final_export` are set in `App::handle_success`.
#[derive(Debug, Default)]
pub struct RequestResults {
    /// A new recovery code with its workspace. It is shown until the user has saved it.
    pub recovery_code: RequestState<(WorkspaceId, String)>,
    /// Envelopes that were written to open a review.
    pub opened_review: RequestState<Vec<EnvelopeId>>,
    /// The new ticket.
    pub ticket: RequestState<Ticket>,
    /// Preview of a ticket.
    pub ticket_preview: RequestState<InvitePreview>,
    /// Progress of joining.
    pub join: RequestState<JoinProgress>,
    /// Progress of restoring. It is idle again once the workspace is shown.
    pub restore: RequestState<()>,
    /// A request file, or the bundle that answers one.
    pub join_file: RequestState<JoinFile>,
    /// Result of the last exchange.
    pub sync: RequestState<SyncSummary>,
    /// The history of a question.
    pub question_history: RequestState<QuestionHistory>,
    /// The workspace as it was at an earlier time.
    pub past_workspace: RequestState<Arc<Workspace>>,
    /// The example workspace.
    pub example: RequestState<WorkspaceId>,
    /// The exported bundle and its number of changes.
    pub exported_bundle: RequestState<(Vec<u8>, usize)>,
    /// An attached file: its name and content.
    pub attached_file: RequestState<(String, Vec<u8>)>,
    /// Number of files that are being attached.
    pub attaching: usize,
    /// Result or preview of a bundle, with its workspace.
    pub bundle_result: RequestState<(WorkspaceId, BundleSummary)>,
    /// Keys that open the encrypted answers of guests, with their workspace.
    pub answer_opener: RequestState<(WorkspaceId, AnswerOpener)>,
    /// The most recent signature of an exported file.
    pub signature: Option<SignedStatement>,
    /// Answers that were recorded for guests.
    pub guest_history: RequestState<Arc<GuestHistory>>,
    /// Requests that were sent to guests.
    pub request_book: RequestState<Arc<RequestBook>>,
    /// Export of an assessment before it is destroyed.
    pub final_export: RequestState<()>,
    /// Progress of the example or of the export, as a sentence.
    pub progress: String,
    /// Number of changes that aren't confirmed to be on disk.
    pub saving: usize,
}

impl RequestResults {
    /// Marks a request as sent.
    pub fn mark_waiting(&mut self, purpose: &RequestPurpose) {
        self.set_unfinished(purpose, &UnfinishedState::Waiting);
        if purpose.is_change() {
            self.saving += 1;
        } else if *purpose == RequestPurpose::Attach {
            self.attaching += 1;
        }
    }

    /// Exchanges the results that belong to one workspace with those in `other`.
    pub fn swap_workspace(&mut self, other: &mut Self) {
        swap(&mut self.ticket, &mut other.ticket);
        swap(&mut self.sync, &mut other.sync);
        swap(&mut self.question_history, &mut other.question_history);
        swap(&mut self.past_workspace, &mut other.past_workspace);
        swap(&mut self.attached_file, &mut other.attached_file);
        swap(&mut self.answer_opener, &mut other.answer_opener);
        swap(&mut self.guest_history, &mut other.guest_history);
        swap(&mut self.request_book, &mut other.request_book);
        swap(&mut self.final_export, &mut other.final_export);
        swap(&mut self.signature, &mut other.signature);
    }

    /// Returns whether one of the results that [`Self::swap_workspace`] exchanges waits for a reply with `purpose`.
    pub fn awaits_in_workspace(&self, purpose: &RequestPurpose) -> bool {
        let requests = [
            (RequestPurpose::Ticket, self.ticket.is_waiting()),
            (RequestPurpose::Sync, self.sync.is_waiting()),
            (RequestPurpose::History, self.question_history.is_waiting()),
            (RequestPurpose::Past, self.past_workspace.is_waiting()),
            (RequestPurpose::OpenFile, self.attached_file.is_waiting()),
            (RequestPurpose::AnswerOpener, self.answer_opener.is_waiting()),
            (RequestPurpose::GuestHistory, self.guest_history.is_waiting()),
            (RequestPurpose::RequestBook, self.request_book.is_waiting()),
            (RequestPurpose::FinalExport, self.final_export.is_waiting()),
        ];
        requests.iter().any(|(it, is_waiting)| it == purpose && *is_waiting)
    }

    /// Removes the result of a request.
    pub fn clear(&mut self, purpose: &RequestPurpose) {
        self.set_unfinished(purpose, &UnfinishedState::Idle);
    }

    /// Stores the error of a request. Returns whether a page shows it; otherwise it has to be shown as a message.
    pub fn store_error(&mut self, purpose: &RequestPurpose, error: &RequestError) -> bool {
        let is_stored = self.set_unfinished(purpose, &UnfinishedState::Failed(error.clone()));
        let is_shown = !matches!(
            purpose,
            RequestPurpose::Sync
                | RequestPurpose::GuestHistory
                | RequestPurpose::RequestBook
                | RequestPurpose::OpenFile
                | RequestPurpose::AnswerOpener
        );
        is_stored && is_shown
    }

    /// Sets the state of the request with this purpose. Returns `false` if no state is kept for this purpose.
    fn set_unfinished(&mut self, purpose: &RequestPurpose, state: &UnfinishedState) -> bool {
        match purpose {
            RequestPurpose::Create => self.recovery_code = state.to_request_state(),
            RequestPurpose::NewReview => self.opened_review = state.to_request_state(),
            RequestPurpose::Ticket => self.ticket = state.to_request_state(),
            RequestPurpose::PreviewTicket => self.ticket_preview = state.to_request_state(),
            RequestPurpose::Join => self.join = state.to_request_state(),
            RequestPurpose::Restore => self.restore = state.to_request_state(),
            RequestPurpose::JoinFile => self.join_file = state.to_request_state(),
            RequestPurpose::Sync => self.sync = state.to_request_state(),
            RequestPurpose::History => self.question_history = state.to_request_state(),
            RequestPurpose::Past => self.past_workspace = state.to_request_state(),
            RequestPurpose::GuestHistory => self.guest_history = state.to_request_state(),
            RequestPurpose::RequestBook => self.request_book = state.to_request_state(),
            RequestPurpose::Example => self.example = state.to_request_state(),
            RequestPurpose::FinalExport => self.final_export = state.to_request_state(),
            RequestPurpose::ExportBundle => self.exported_bundle = state.to_request_state(),
            RequestPurpose::ImportBundle => self.bundle_result = state.to_request_state(),
            RequestPurpose::OpenFile => self.attached_file = state.to_request_state(),
            RequestPurpose::AnswerOpener => self.answer_opener = state.to_request_state(),
            RequestPurpose::Edit { .. }
            | RequestPurpose::Undo { .. }
            | RequestPurpose::Redo { .. }
            | RequestPurpose::Network
            | RequestPurpose::Verify
            | RequestPurpose::Remove
            | RequestPurpose::Attach
            | RequestPurpose::Draft
            | RequestPurpose::Quiet => return false,
        }
        true
    }

    /// Stores the result of a request.
    pub fn store_reply(&mut self, reply: CommandReply) {
        match reply {
            CommandReply::Created { workspace, recovery } => {
                self.recovery_code = RequestState::Ready((workspace, recovery));
            }
            CommandReply::Ticket(it) => self.ticket = RequestState::Ready(it),
            CommandReply::Preview(it) => self.ticket_preview = RequestState::Ready(it),
            CommandReply::Joined { workspace } => {
                self.join = RequestState::Ready(JoinProgress::Joined(workspace));
            }
            CommandReply::AwaitingApproval { workspace, words } => {
                self.join = RequestState::Ready(JoinProgress::Waiting { workspace, words });
            }
            CommandReply::JoinFile(it) => self.join_file = RequestState::Ready(it),
            CommandReply::Synced(it) => self.sync = RequestState::Ready(it),
            CommandReply::History(it) => self.question_history = RequestState::Ready(it),
            CommandReply::FileCreated { bytes, envelopes, .. } => {
                self.exported_bundle = RequestState::Ready((bytes, envelopes));
            }
            CommandReply::BundleImported { workspace, summary } => {
                self.bundle_result = RequestState::Ready((workspace, summary));
            }
            CommandReply::File { name, bytes } => {
                self.attached_file = RequestState::Ready((name, bytes));
            }
            CommandReply::AnswerOpener { workspace, opener } => {
                self.answer_opener = RequestState::Ready((workspace, opener));
            }
            CommandReply::Signed(it) => self.signature = Some(it),
            CommandReply::PastWorkspace(it) => self.past_workspace = RequestState::Ready(it),
            CommandReply::GuestHistory(it) => self.guest_history = RequestState::Ready(it),
            CommandReply::RequestBook(it) => self.request_book = RequestState::Ready(it),
            CommandReply::Verified(_)
            | CommandReply::Address(_)
            | CommandReply::Saved { .. }
            | CommandReply::Attached { .. }
            | CommandReply::Document(_)
            | CommandReply::AgreementHistory(_)
            | CommandReply::Draft { .. }
            | CommandReply::Done => {}
        }
    }

    /// Counts down the pending changes or attachments after a reply.
    pub fn handle_reply(&mut self, purpose: &RequestPurpose) {
        if purpose.is_change() {
            self.saving = self.saving.saturating_sub(1);
        }
        if *purpose == RequestPurpose::Attach {
            self.attaching = self.attaching.saturating_sub(1);
        }
    }
}
