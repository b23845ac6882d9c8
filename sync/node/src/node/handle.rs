//! The interface of the node: one typed method for each command.
//!
//! A method sends a closure to the node's task, which runs one closure at a time, in the order of
//! their arrival.
//!
//! **Invariant:** the published state contains a change before the method that made it returns.

use std::{collections::BTreeMap, future, path::Path, pin::Pin, sync::Arc, time::Duration};

use muster_base::{
    ids::{EnvelopeId, FileId, MemberId, NodeId, ReviewId, WorkspaceId},
    progress::WorkProgress,
};
use muster_model::{
    content::edit::{Edit, GuestEdit},
    intent::Changeset,
    people::InvitationTerms,
    snapshot::{GuestHistory, QuestionHistory, Workspace},
};
use tokio::sync::{broadcast, mpsc, oneshot, watch};

use super::{
    actor::NodeActor,
    clock,
    command::{
        BundleImportMode, CommandError, Committed, EmailFile, ExportedFile, FirstEdits,
        ImportedBundle, JoinDecision, JoinFile, NewRecoveryCode, OpenedFile, RestoreRequest,
        RestoreSource, SyncSummary,
    },
    folder_turns::FolderTurns,
    open_workspace::OpenWorkspace,
    pending_replies::{ReplySender, send_reply},
    state::{NodeEvent, NodeState, SafetyStep},
};
use crate::{
    format::{
        address::{DeviceAddress, NetworkMode},
        bundle::{BundleSource, Passphrase},
        direct_sync::{Consent, DirectSync, RelayOperator},
        keys::identity::{RecoverySecret, SignedStatement},
        request_book::{AskedMember, AskedOwner, RequestBook, RequestSettings},
        ticket::Ticket,
    },
    node::state::Handouts,
    replica::{Replica, VerifyReport},
    transport::{
        folder::{FolderError, FolderKind, Urgency},
        net::{self, ProxyUrl, RelayCheck},
    },
};

/// Maximum duration of the exchange before a removal, in milliseconds.
const SYNC_BEFORE_REMOVAL_MS: u64 = 10_000;

type ActorFuture<'a, T> = Pin<Box<dyn Future<Output = T> + Send + 'a>>;
type Job = Box<dyn for<'a> FnOnce(&'a mut NodeActor) -> ActorFuture<'a, ()> + Send>;

/// Message from a handle to the node's task.
pub(super) enum NodeRequest {
    Run(Job),
    Stop(ReplySender<()>),
}

/// Handle to the node. Clones refer to the same node.
///
/// # Errors
///
/// Every command fails with [`CommandError::Stopped`] once the node has stopped. A command that
/// names a workspace fails with [`CommandError::NoWorkspace`] or [`CommandError::Unopened`] if that
/// isn't open. Failures of the disk are [`CommandError::Store`], [`CommandError::Identity`],
/// [`CommandError::File`] or [`CommandError::DataDir`]. Once a change couldn't be stored, further
/// ones fail with [`CommandError::ReadOnly`]. The methods list only their other errors.
#[derive(Debug, Clone)]
pub struct NodeHandle {
    pub(super) requests: mpsc::Sender<NodeRequest>,
    pub(super) node_state: watch::Receiver<Arc<NodeState>>,
    pub(super) events: broadcast::Sender<NodeEvent>,
    pub(super) folder_turns: Arc<FolderTurns>,
    pub(super) data_dir: Arc<Path>,
}

/// The node and its workspaces.
impl NodeHandle {
    /// Returns a receiver that always holds the latest state.
    pub fn watch_state(&self) -> watch::Receiver<Arc<NodeState>> {
        self.node_state.clone()
    }

    /// Returns the data directory.
    pub fn data_dir(&self) -> &Path {
        &self.data_dir
    }

    /// Returns a receiver of future events.
    pub fn subscribe_events(&self) -> broadcast::Receiver<NodeEvent> {
        self.events.subscribe()
    }

    /// Returns once every workspace can be shown or has failed to open, or once the node has
    /// stopped.
    pub async fn wait_until_loaded(&self) {
        if self.watch_state().wait_for(|it| it.loading_count == 0).await.is_err() {
            tracing::debug!("the node stopped before all logs were read");
        }
    }

    /// Returns the names of all workspaces that aren't locked, including those whose logs are
    /// unread.
    pub async fn workspace_names(&self) -> Result<BTreeMap<WorkspaceId, String>, CommandError> {
        self.run(|actor| Ok(actor.workspace_names())).await
    }

    /// Reads the log of `workspace`, if it is unread. A failure is listed in
    /// [`NodeState::unopened`].
    pub async fn load(&self, workspace: WorkspaceId) -> Result<(), CommandError> {
        self.run(move |actor| {
            actor.load(workspace);
            Ok(())
        })
        .await
    }

    /// Like [`Self::load`], for all workspaces.
    pub async fn load_all(&self) -> Result<(), CommandError> {
        self.run(|actor| {
            actor.load_all();
            Ok(())
        })
        .await
    }

    /// Tries the workspaces again that are [in use](super::state::UnopenedWorkspace::is_in_use).
    pub async fn retry_workspaces_in_use(&self) -> Result<(), CommandError> {
        self.run(|actor| {
            actor.retry_workspaces_in_use();
            Ok(())
        })
        .await
    }

    /// Reads changes of other processes on this data directory.
    pub async fn refresh(&self) -> Result<(), CommandError> {
        self.run_async(|actor| Box::pin(actor.refresh())).await
    }

    /// Writes what the folders lack, closes connections and files, and waits until that is done. No
    /// command is answered after this.
    pub async fn stop(&self) {
        self.visit_all_folders(Urgency::Now).await;
        if let Err(gone) = self.request(NodeRequest::Stop).await {
            tracing::debug!(%gone, "the node has stopped already");
        }
    }

    /// Creates a workspace called `name`. `me` is the founder's name, `device` the name of this
    /// device.
    ///
    /// # Errors
    ///
    /// [`CommandError::Refused`] if a name is invalid, or another open workspace is called `name`.
    pub async fn create_workspace(
        &self,
        name: String,
        me: String,
        device: String,
    ) -> Result<NewRecoveryCode, CommandError> {
        self.run_async(|actor| {
            Box::pin(async move { actor.create_workspace(&name, &me, &device, None).await })
        })
        .await
    }

    /// Founds a workspace with copies of the finished reviews and the plans of `from`, which stays
    /// unchanged.
    pub async fn continue_workspace(
        &self,
        from: WorkspaceId,
        name: String,
        device: String,
    ) -> Result<NewRecoveryCode, CommandError> {
        self.run_async(move |actor| {
            Box::pin(async move { Box::pin(actor.continue_workspace(from, &name, &device)).await })
        })
        .await
    }

    /// Keeps the code of a workspace that was just founded, like
    /// [`Self::create_workspace_keeping_code`].
    pub async fn keep_new_code(&self, code: NewRecoveryCode) -> Result<WorkspaceId, CommandError> {
        self.run_async(move |actor| Box::pin(actor.keep_new_code(code))).await
    }

    /// Deletes a workspace from this device for good, also one that is damaged or locked.
    pub async fn remove_workspace(&self, workspace: WorkspaceId) -> Result<(), CommandError> {
        self.withdraw_request(workspace, None).await;
        self.run_async(move |actor| Box::pin(actor.remove_workspace(workspace))).await
    }

    /// Opens a workspace whose key file is under a passphrase. Does nothing if it is open.
    ///
    /// # Errors
    ///
    /// [`CommandError::Identity`] with `IdentityError::WrongPassphrase`. The workspace stays
    /// locked, so the user can try again.
    pub async fn unlock(
        &self,
        workspace: WorkspaceId,
        passphrase: Passphrase,
    ) -> Result<(), CommandError> {
        self.run(move |actor| {
            actor.unlock_key(workspace, &passphrase)?;
            actor.open_workspace(workspace).map(drop)
        })
        .await?;
        self.folder_turns.ask_for_turn(Urgency::Routine);
        Ok(())
    }

    /// Like [`Self::unlock`], but leaves the log to be read in the background or on demand.
    pub async fn unlock_key(
        &self,
        workspace: WorkspaceId,
        passphrase: Passphrase,
    ) -> Result<(), CommandError> {
        self.run(move |actor| actor.unlock_key(workspace, &passphrase)).await?;
        self.folder_turns.ask_for_turn(Urgency::Routine);
        Ok(())
    }

    /// Protects the key file of a workspace with a passphrase; `None` removes the protection.
    ///
    /// # Errors
    ///
    /// [`CommandError::Identity`] with `IdentityError::WeakPassphrase` if it is shorter than
    /// [`Passphrase::SHORTEST`].
    pub async fn protect(
        &self,
        workspace: WorkspaceId,
        passphrase: Option<Passphrase>,
    ) -> Result<(), CommandError> {
        self.run(move |actor| {
            actor.protect(workspace, |keys, path| keys.set_passphrase(path, passphrase.as_ref()))
        })
        .await
    }

    /// Protects the key file of a workspace with a random passphrase that the caller has stored in
    /// the keychain.
    pub async fn protect_by_keychain(
        &self,
        workspace: WorkspaceId,
        passphrase: Passphrase,
    ) -> Result<(), CommandError> {
        self.run(move |actor| {
            actor.protect(workspace, |keys, path| keys.set_keychain_passphrase(path, &passphrase))
        })
        .await
    }

    /// Creates a workspace like [`Self::create_workspace`], with its `first` edits or not at all.
    /// It keeps the recovery code under this device's key until [`Self::erase_recovery_code`] is
    /// called or the code is replaced.
    pub async fn create_workspace_keeping_code(
        &self,
        name: String,
        me: String,
        device: String,
        first: FirstEdits,
    ) -> Result<WorkspaceId, CommandError> {
        self.run_async(|actor| {
            Box::pin(async move {
                Ok(actor.create_workspace(&name, &me, &device, Some(first)).await?.workspace)
            })
        })
        .await
    }

    /// Records on this device that the demo made `workspace`.
    pub async fn mark_as_example(&self, workspace: WorkspaceId) -> Result<(), CommandError> {
        self.run_in(workspace, OpenWorkspace::mark_as_example).await
    }

    /// Returns the recovery code if this device still keeps it.
    pub async fn kept_recovery_code(
        &self,
        workspace: WorkspaceId,
    ) -> Result<Option<RecoverySecret>, CommandError> {
        self.run_in(workspace, |open| Ok(open.kept_recovery_code())).await
    }

    /// Erases the kept recovery code for good. Call it once the user has confirmed that they have
    /// it.
    pub async fn erase_recovery_code(&self, workspace: WorkspaceId) -> Result<(), CommandError> {
        self.run_in(workspace, OpenWorkspace::erase_recovery_code).await
    }

    /// Stores that `step` was taken, so that no process on this data directory takes it again.
    pub async fn note_safety_step(
        &self,
        workspace: WorkspaceId,
        step: SafetyStep,
    ) -> Result<(), CommandError> {
        self.run_in(workspace, move |open| open.note_safety_step(step)).await
    }

    /// Removes the outgoing mails of all workspaces before their time is over.
    pub async fn remove_outgoing_mails(&self) -> Result<(), CommandError> {
        self.run(|actor| actor.remove_outgoing_mails()).await
    }

    /// Checks every signature again, and rebuilds every view from the log. Damaged files in its
    /// folders are replaced.
    pub async fn verify(&self, workspace: WorkspaceId) -> Result<VerifyReport, CommandError> {
        match self.check_folders(workspace).await {
            Ok(()) | Err(CommandError::ReadOnly(_)) => {}
            Err(err) => return Err(err),
        }
        self.run_in(workspace, OpenWorkspace::verify).await
    }

    /// Erases the content of `orders` from the backups that can be reached. Others follow later.
    pub async fn confirm_erasures(
        &self,
        workspace: WorkspaceId,
        orders: Vec<EnvelopeId>,
    ) -> Result<(), CommandError> {
        self.run_in(workspace, move |open| open.write(|it| it.confirm_erasures(&orders))).await?;
        self.exchange_folders(workspace).await.map(drop)
    }

    /// Stores text that the user has typed and not saved yet, in place of the former text. `text`
    /// has the window's own format; an empty one removes the stored text.
    pub async fn store_unsaved_text(
        &self,
        workspace: WorkspaceId,
        text: Vec<u8>,
    ) -> Result<(), CommandError> {
        self.run(move |actor| actor.store_unsaved_text(workspace, &text)).await
    }

    /// Returns the text that [`Self::store_unsaved_text`] stored; empty if there is none.
    pub async fn read_unsaved_text(&self, workspace: WorkspaceId) -> Result<Vec<u8>, CommandError> {
        self.run(move |actor| actor.read_unsaved_text(workspace)).await
    }
}

/// Changes of a workspace. They are on disk when the method returns.
impl NodeHandle {
    /// Stores the files of `changeset`, and then writes all its edits in one transaction. If either
    /// fails, nothing has changed.
    ///
    /// # Errors
    ///
    /// [`CommandError::Refused`] if an edit doesn't pass the replica's checks, usually because the
    /// workspace has changed since the changeset was made. A new name of the workspace is also
    /// refused if another open workspace has it. [`CommandError::File`] with `TooLarge` or
    /// `OverQuota` if a file exceeds a limit.
    pub async fn commit(
        &self,
        workspace: WorkspaceId,
        changeset: Changeset,
    ) -> Result<Committed, CommandError> {
        self.commit_counted(workspace, changeset, WorkProgress::default()).await
    }

    /// Like [`Self::commit`]. If `progress` is cancelled in time, nothing is written.
    pub async fn commit_counted(
        &self,
        workspace: WorkspaceId,
        changeset: Changeset,
        progress: WorkProgress,
    ) -> Result<Committed, CommandError> {
        let is_answering = changeset
            .edits()
            .iter()
            .all(|it| matches!(it, Edit::Answer { .. } | Edit::Guest(GuestEdit::Answer { .. })));
        let committed =
            self.run(move |actor| actor.apply_changeset(workspace, changeset, &progress)).await?;
        if !is_answering {
            self.folder_turns.ask_for_turn(Urgency::Now);
        }
        Ok(committed)
    }

    /// Records requests to members, or what became of them, and returns all requests.
    pub async fn record_requests(
        &self,
        workspace: WorkspaceId,
        review: ReviewId,
        asked: Vec<AskedMember>,
        settings: RequestSettings,
    ) -> Result<Arc<RequestBook>, CommandError> {
        self.run_in(workspace, move |open| {
            open.write(|it| it.record_with_settings(review, &asked, settings, clock::now()))
                .map(Arc::new)
        })
        .await
    }

    /// Records requests for the status of actions. They are the last ones in the returned book.
    pub async fn record_status_requests(
        &self,
        workspace: WorkspaceId,
        review: ReviewId,
        asked: Vec<AskedOwner>,
    ) -> Result<Arc<RequestBook>, CommandError> {
        self.run_in(workspace, move |open| {
            open.write(|it| it.record_status_requests(review, asked, clock::now())).map(Arc::new)
        })
        .await
    }
}

/// Content that isn't part of the snapshot.
impl NodeHandle {
    /// Returns all answers that were ever given to a question, except those that are withheld from
    /// the snapshot `seen`.
    pub async fn history(
        &self,
        seen: &Workspace,
        review: ReviewId,
        question: NodeId,
    ) -> Result<QuestionHistory, CommandError> {
        let history = self.run_in(seen.id, move |open| {
            Ok(open.replica.read_fully(|it| it.history(review, &question, None))?)
        });
        Ok(history.await?.redacted(seen, review))
    }

    /// Returns the user's answers to a question over time, and the agreed ones.
    pub async fn own_history(
        &self,
        workspace: WorkspaceId,
        review: ReviewId,
        question: NodeId,
    ) -> Result<QuestionHistory, CommandError> {
        self.run_in(workspace, move |open| {
            let me = open.workspace.me;
            let mut history = open.replica.read_fully(|it| it.history(review, &question, me))?;
            // Without a member, all lanes were read.
            history.lanes.retain(|(member, _)| me == Some(*member));
            Ok(history)
        })
        .await
    }

    /// Returns whether a snapshot showed an old review without its answers, because the log could
    /// not be read.
    pub async fn has_load_failed(&self) -> bool {
        self.run(|actor| Ok(actor.has_load_failed())).await.unwrap_or(false)
    }

    /// Returns all answers that were recorded for guests in open reviews.
    pub async fn guest_history(
        &self,
        workspace: WorkspaceId,
    ) -> Result<Arc<GuestHistory>, CommandError> {
        self.run_in(workspace, |open| Ok(open.replica.read_fully(|it| it.guest_history())?.into()))
            .await
    }

    /// Returns the requests that facilitators sent, with their secrets and addresses.
    pub async fn request_book(
        &self,
        workspace: WorkspaceId,
    ) -> Result<Arc<RequestBook>, CommandError> {
        self.run_in(workspace, |open| Ok(Arc::new(open.replica.read_fully(Replica::request_book)?)))
            .await
    }

    /// Decrypts a file that an answer refers to.
    ///
    /// # Errors
    ///
    /// - [`CommandError::Refused`] with `FileUnnamed` if nothing that this device can read refers
    ///   to the file
    /// - [`CommandError::File`] with `NotHere` if it hasn't arrived yet, and with `Damaged`,
    ///   `WrongKey` or `Newer` if it can't be opened
    pub async fn open_file(
        &self,
        workspace: WorkspaceId,
        file: FileId,
    ) -> Result<OpenedFile, CommandError> {
        self.run_in(workspace, move |open| open.open_file(file)).await
    }

    /// Signs an exported file with this device's key, so that outsiders can verify its author.
    pub async fn sign(
        &self,
        workspace: WorkspaceId,
        bytes: Vec<u8>,
    ) -> Result<SignedStatement, CommandError> {
        self.run_in(workspace, move |open| {
            Ok(SignedStatement::sign(open.replica.identity().signer(), &bytes))
        })
        .await
    }
}

/// Inviting, joining and recovery.
impl NodeHandle {
    /// Makes a ticket and the invitation behind it.
    pub async fn make_ticket(
        &self,
        workspace: WorkspaceId,
        invitation: InvitationTerms,
    ) -> Result<Ticket, CommandError> {
        let tickets = self.make_tickets(workspace, Changeset::default(), vec![invitation]).await?;
        tickets.into_iter().next().ok_or(CommandError::Stopped)
    }

    /// Makes a ticket for each of `invitations`, in their order. One transaction writes `changeset`
    /// and all invitations.
    pub async fn make_tickets(
        &self,
        workspace: WorkspaceId,
        changeset: Changeset,
        invitations: Vec<InvitationTerms>,
    ) -> Result<Vec<Ticket>, CommandError> {
        let changeset = invitations.iter().fold(changeset, |all, it| all.then(it.implied.clone()));
        let tickets = self
            .run(move |actor| actor.make_tickets(workspace, changeset.into_edits(), invitations))
            .await?;
        self.folder_turns.ask_for_turn(Urgency::Now);
        Ok(tickets)
    }

    /// Opens an invitation, under a name for the person and one for this device. It waits for no
    /// other device.
    ///
    /// The workspace is provisional until the admission arrives. Meanwhile every sync asks for it,
    /// directly and through a shared folder, and [`Self::export_bundle`] writes the request as a
    /// file. Opening includes consent to the ticket's relay.
    ///
    /// # Errors
    ///
    /// - [`CommandError::TicketExpired`] if the ticket has expired, unless this device has opened
    ///   it before
    /// - [`CommandError::Refused`] if `name` is invalid, or this device is or was in the workspace
    pub async fn join(
        &self,
        ticket: Ticket,
        name: String,
        device: String,
    ) -> Result<(), CommandError> {
        self.run_async(|actor| Box::pin(async move { actor.join(&ticket, &name, &device).await }))
            .await?;
        self.folder_turns.ask_for_turn(Urgency::Now);
        Ok(())
    }

    /// Answers a request file, which names the workspace. The answer is a bundle for
    /// [`Self::import_bundle`].
    ///
    /// # Errors
    ///
    /// - [`CommandError::Bundle`] if `bytes` aren't a request file that this version reads
    /// - [`CommandError::Request`] if the request is turned down, for example because its
    ///   invitation is unknown here
    /// - [`CommandError::Refused`] if the user may not admit the device
    pub async fn answer_request_file(
        &self,
        bytes: Vec<u8>,
        decision: JoinDecision,
    ) -> Result<JoinFile, CommandError> {
        self.run(move |actor| actor.answer_request_file(&bytes, decision)).await
    }

    /// Restores a workspace with the recovery code.
    ///
    /// # Errors
    ///
    /// - [`CommandError::Restore`] with `WhichOwner` if the request has to name one of the listed
    ///   owners. Other reasons include a wrong code, a missing copy and an unreachable device
    /// - [`CommandError::Refused`] if the code was replaced, or this device was removed from the
    ///   workspace
    /// - [`CommandError::Bundle`] or [`CommandError::Folder`] if the source can't be opened. A
    ///   bundle may only lack its passphrase
    /// - for a device as the source, the errors of the network
    pub async fn restore(&self, request: RestoreRequest) -> Result<WorkspaceId, CommandError> {
        if let RestoreSource::DataFolder(path) = &request.source
            && let Some(restored) = self.restore_from_folder(path.clone(), &request).await
        {
            return restored;
        }
        self.run_deferred(|actor, reply_sender| actor.restore(request, reply_sender)).await
    }

    /// Replaces the recovery code with a new one.
    pub async fn replace_recovery_code(
        &self,
        workspace: WorkspaceId,
    ) -> Result<NewRecoveryCode, CommandError> {
        let replace = |open: &mut OpenWorkspace| {
            open.write(|replica| replica.replace_recovery_code(clock::now()))
        };
        let text = self.run_in(workspace, replace).await?;
        self.folder_turns.ask_for_turn(Urgency::Now);
        Ok(NewRecoveryCode { workspace, text })
    }
}

/// Exchange with other devices, over the network or by file.
impl NodeHandle {
    /// Sets the switch for direct sync, for all devices. It includes the user's own consent to the
    /// relay.
    ///
    /// # Errors
    ///
    /// - [`CommandError::Refused`] if it changes the switch and the user is no owner
    /// - [`CommandError::Network`] if the network doesn't start, in which case the switch is set
    ///   nevertheless
    pub async fn set_direct_sync(
        &self,
        workspace: WorkspaceId,
        direct: DirectSync,
    ) -> Result<(), CommandError> {
        self.run_async(move |actor| {
            Box::pin(async move { actor.open_workspace(workspace)?.set_direct_sync(direct).await })
        })
        .await
    }

    /// Makes all devices stop using the relays that the team has left. It does nothing unless a
    /// move is under way.
    ///
    /// # Errors
    ///
    /// Those of [`Self::set_direct_sync`].
    pub async fn end_relay_move(&self, workspace: WorkspaceId) -> Result<(), CommandError> {
        self.run_async(move |actor| {
            Box::pin(async move { actor.open_workspace(workspace)?.end_relay_move().await })
        })
        .await
    }

    /// Runs the network in this process until it ends. The switch stays as it is.
    ///
    /// # Errors
    ///
    /// [`CommandError::NetworkBusy`] if another process runs the workspace's network, and
    /// [`CommandError::Network`] if it doesn't start.
    pub async fn go_online(
        &self,
        workspace: WorkspaceId,
        mode: NetworkMode,
    ) -> Result<(), CommandError> {
        self.run_async(move |actor| Box::pin(actor.go_online(workspace, mode))).await
    }

    /// Stores whether this device may use the relay of `operator` for this workspace.
    ///
    /// # Errors
    ///
    /// [`CommandError::Network`] if the network doesn't start, in which case the answer is stored
    /// nevertheless.
    pub async fn set_relay_consent(
        &self,
        workspace: WorkspaceId,
        operator: RelayOperator,
        consent: Consent,
    ) -> Result<(), CommandError> {
        self.run_async(move |actor| {
            Box::pin(async move {
                actor.open_workspace(workspace)?.set_relay_consent(operator, consent).await
            })
        })
        .await
    }

    /// Sets and stores the proxy on the way to relays, for all workspaces and for joining and
    /// restoring. `None` leaves it to the environment.
    pub async fn set_proxy(&self, proxy: Option<ProxyUrl>) -> Result<(), CommandError> {
        self.run_async(move |actor| Box::pin(actor.set_proxy(proxy))).await
    }

    /// Returns the address of this device.
    pub async fn address(&self, workspace: WorkspaceId) -> Result<DeviceAddress, CommandError> {
        self.run_in(workspace, |open| open.own_address()?.ok_or(CommandError::NetworkOff)).await
    }

    /// Remembers an address typed by a person, and dials it if the mode allows.
    ///
    /// # Errors
    ///
    /// [`CommandError::NetworkOff`] if this process doesn't run the network. The address is
    /// remembered nevertheless.
    pub async fn dial(
        &self,
        workspace: WorkspaceId,
        address: DeviceAddress,
    ) -> Result<(), CommandError> {
        self.run_in(workspace, |open| open.dial_address(address)).await
    }

    /// Exchanges with all reachable devices. Returns when nothing is left to exchange, or after
    /// `timeout_ms`.
    ///
    /// # Errors
    ///
    /// [`CommandError::NetworkOff`], [`CommandError::NetworkBusy`] or [`CommandError::Network`] if
    /// this process doesn't run the network. Reaching no device or running out of time isn't an
    /// error: see [`SyncSummary`].
    pub async fn sync_until_idle(
        &self,
        workspace: WorkspaceId,
        timeout_ms: u64,
    ) -> Result<SyncSummary, CommandError> {
        self.run_deferred(move |actor, reply_sender| match actor.open_workspace(workspace) {
            Ok(open) => open.sync_until_idle(Duration::from_millis(timeout_ms), reply_sender),
            Err(err) => send_reply(reply_sender, Err(err)),
        })
        .await
    }

    /// Like [`Self::sync_until_idle`], but gives up on absent devices within seconds, or once
    /// another has responded. Starts the workspace's network if its mode allows that, even in a
    /// node that was loaded without networks.
    ///
    /// # Errors
    ///
    /// Those of [`Self::sync_until_idle`].
    pub async fn sync_briefly(
        &self,
        workspace: WorkspaceId,
        time_limit: Duration,
    ) -> Result<SyncSummary, CommandError> {
        self.run_async(move |actor| {
            Box::pin(async move { actor.open_workspace(workspace)?.allow_network().await })
        })
        .await?;
        self.run_deferred(move |actor, reply_sender| match actor.open_workspace(workspace) {
            Ok(open) => open.sync_briefly(time_limit, reply_sender),
            Err(err) => send_reply(reply_sender, Err(err)),
        })
        .await
    }

    /// Tries the relay of `workspace` with a connection of its own, and publishes the result as its
    /// status. This is for a process that doesn't run the network. Returns `None` if no relay may
    /// be used, in which case nothing is sent.
    pub async fn check_relay(
        &self,
        workspace: WorkspaceId,
    ) -> Result<Option<RelayCheck>, CommandError> {
        let policy = self.run_in(workspace, |open| Ok(open.current_policy())).await?;
        let Some(check) = net::check_relay(&policy).await else { return Ok(None) };
        self.run_in(workspace, move |open| {
            open.note_relay_check(&check);
            Ok(Some(check))
        })
        .await
    }

    /// Reads the folders, and syncs with all reachable devices. Returns `None` if nothing more can
    /// be fetched: the workspace has no other device, or none was reached and a shared folder was
    /// read.
    ///
    /// Call it before removing a member or revoking a device: the removal cuts off that device's
    /// log where this device's copy ends, so changes that haven't arrived by then may stop
    /// counting.
    ///
    /// # Errors
    ///
    /// [`CommandError::Folder`] if no device was reached and the shared folder has a problem.
    /// Without a shared folder, those of [`Self::sync_until_idle`].
    pub async fn sync_before_removal(
        &self,
        workspace: WorkspaceId,
    ) -> Result<Option<SyncSummary>, CommandError> {
        self.exchange_folders(workspace).await?;
        let node_state = Arc::clone(&self.node_state.borrow());
        if node_state.workspaces.get(&workspace).is_some_and(|it| it.sync.peers.is_empty()) {
            return Ok(None);
        }
        let summary = self.sync_until_idle(workspace, SYNC_BEFORE_REMOVAL_MS).await;
        let mut folders =
            node_state.workspaces.get(&workspace).into_iter().flat_map(|it| &it.sync.folders);
        let has_reached = summary.as_ref().is_ok_and(|it| !it.reached.is_empty());
        match folders.find(|it| it.kind == FolderKind::Shared) {
            Some(folder) if !has_reached => match folder.problem.clone() {
                Some(problem) => {
                    Err(FolderError::Unusable { path: folder.path.clone(), problem }.into())
                }
                None => Ok(None),
            },
            Some(_) | None => summary.map(Some),
        }
    }

    /// Creates a bundle with the envelopes and files that `recipient` isn't known to have; without
    /// one, everything is packed. With a `passphrase`, the bundle is encrypted with it instead of
    /// for the members' devices.
    ///
    /// # Errors
    ///
    /// [`CommandError::Bundle`] with `WeakPassphrase` if the passphrase is shorter than
    /// [`Passphrase::SHORTEST`].
    pub async fn export_bundle(
        &self,
        workspace: WorkspaceId,
        recipient: Option<MemberId>,
        passphrase: Option<Passphrase>,
    ) -> Result<ExportedFile, CommandError> {
        self.run_in(workspace, move |open| open.pack_bundle(recipient, passphrase.as_ref())).await
    }

    /// Packs the attachment of an email to `readers`, which only their devices open. It has the
    /// whole log without attached files; in an email above 1 MB, only what they aren't known to have.
    pub async fn pack_news(
        &self,
        workspace: WorkspaceId,
        readers: Vec<MemberId>,
    ) -> Result<Vec<u8>, CommandError> {
        self.run_in(workspace, move |open| open.pack_news(&readers)).await
    }

    /// Packs the attachment of an email with the user's answers in `review`, and their evidence up
    /// to 10 MB in all. It is a request file until this device has received its admission, and then
    /// a bundle.
    pub async fn pack_answers(
        &self,
        workspace: WorkspaceId,
        review: ReviewId,
    ) -> Result<EmailFile, CommandError> {
        self.run_in(workspace, move |open| open.pack_answers(review)).await
    }

    /// Keeps email addresses of members and invited people, by their names.
    pub async fn keep_email_addresses(
        &self,
        workspace: WorkspaceId,
        addresses: BTreeMap<String, String>,
    ) -> Result<(), CommandError> {
        self.run_in(workspace, |open| open.keep_email_addresses(addresses)).await
    }

    /// Adds to the invitations and pages that the user got from this device.
    pub async fn note_handouts(
        &self,
        workspace: WorkspaceId,
        handouts: Handouts,
    ) -> Result<(), CommandError> {
        self.run_in(workspace, |open| open.note_handouts(handouts)).await
    }

    /// Notes that a bundle was written to disk. From then on its
    /// [`submissions`](ExportedFile::submissions) count as sent.
    pub async fn note_bundle_saved(
        &self,
        workspace: WorkspaceId,
        submissions: Vec<EnvelopeId>,
    ) -> Result<(), CommandError> {
        self.run_in(workspace, move |open| open.note_bundle_saved(&submissions)).await
    }

    /// Imports a bundle, or previews the import. The bundle's unencrypted header names the
    /// workspace.
    ///
    /// # Errors
    ///
    /// - [`CommandError::Bundle`] if it can't be opened, or doesn't admit a device that asked to
    ///   join. After `NeedsPassphrase` or `WrongPassphrase`, ask the user and call again
    /// - [`CommandError::NoWorkspace`] if this device has neither the workspace nor an invitation
    ///   to it
    ///
    /// Invalid records in an intact bundle aren't an error. The summary reports them.
    pub async fn import_bundle(
        &self,
        source: impl Into<BundleSource>,
        passphrase: Option<Passphrase>,
        mode: BundleImportMode,
    ) -> Result<ImportedBundle, CommandError> {
        let source = source.into();
        self.run(move |actor| actor.import_bundle(&source, passphrase.as_ref(), mode)).await
    }
}

impl NodeHandle {
    /// Runs `work` on an open workspace.
    pub(super) async fn run_in<T: Send + 'static>(
        &self,
        workspace: WorkspaceId,
        work: impl FnOnce(&mut OpenWorkspace) -> Result<T, CommandError> + Send + 'static,
    ) -> Result<T, CommandError> {
        self.run(move |actor| work(actor.open_workspace(workspace)?)).await
    }

    /// Like [`Self::run_async`], for work that never awaits.
    pub(super) async fn run<T: Send + 'static>(
        &self,
        work: impl FnOnce(&mut NodeActor) -> Result<T, CommandError> + Send + 'static,
    ) -> Result<T, CommandError> {
        self.run_async(|actor| Box::pin(future::ready(work(actor)))).await
    }

    /// Runs `work` in the node's task, publishes the new state, and returns the result.
    async fn run_async<T: Send + 'static>(
        &self,
        work: impl FnOnce(&mut NodeActor) -> ActorFuture<'_, Result<T, CommandError>> + Send + 'static,
    ) -> Result<T, CommandError> {
        self.request(|reply_sender| {
            NodeRequest::Run(Box::new(|actor| {
                Box::pin(async move {
                    let result = work(actor).await;
                    actor.publish_state();
                    send_reply(reply_sender, result);
                })
            }))
        })
        .await
    }

    /// Runs `begin`, which keeps the sender of the reply until other devices have responded.
    async fn run_deferred<T: Send + 'static>(
        &self,
        begin: impl FnOnce(&mut NodeActor, ReplySender<T>) + Send + 'static,
    ) -> Result<T, CommandError> {
        self.request(|reply_sender| {
            NodeRequest::Run(Box::new(|actor| Box::pin(async move { begin(actor, reply_sender) })))
        })
        .await
    }

    /// Sends a request to the node's task, and waits for the reply.
    async fn request<T>(
        &self,
        new_request: impl FnOnce(ReplySender<T>) -> NodeRequest,
    ) -> Result<T, CommandError> {
        let (reply_sender, reply) = oneshot::channel();
        let sent = self.requests.send(new_request(reply_sender)).await;
        sent.map_err(|_gone| CommandError::Stopped)?;
        reply.await.map_err(|_gone| CommandError::Stopped)?
    }
}
