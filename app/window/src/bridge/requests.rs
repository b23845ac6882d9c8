//! The requests that the window sends to the node. Most call one method of [`NodeHandle`] with
//! their fields.

use std::{collections::BTreeMap, fmt, path::PathBuf, sync::Arc};

use muster_base::ids::{EnvelopeId, FileId, MemberId, NodeId, ReviewId, WorkspaceId};
use muster_core::{
    text::{advice::Advice, i18n::tr},
    use_case::UseCase,
};
use muster_model::{
    intent::Changeset,
    people::InvitationTerms,
    snapshot::{GuestHistory, QuestionHistory},
};
use muster_sync::{
    format::{
        address::{DeviceAddress, NetworkMode},
        bundle::Passphrase,
        direct_sync::{Consent, DirectSync, RelayOperator},
        keys::identity::{RecoverySecret, SignedStatement},
        request_book::{AskedMember, RequestBook, RequestSettings},
        ticket::Ticket,
    },
    node::{
        NodeHandle,
        command::{
            Attached, AttachedFile, BundleImportMode, Committed, ExportedFile, FolderSummary,
            ImportedBundle, JoinDecision, JoinFile, NewRecoveryCode, OpenedFile, SyncSummary,
        },
        state::Handouts,
    },
    replica::VerifyReport,
    transport::net::ProxyUrl,
};
use tokio::sync::watch;

use super::{Request, RequestContext};
use crate::task::{case_advice, window_advice};

/// Defines a request for each line `Name { arguments } = method -> Reply;`.
macro_rules! requests {
    (is_change: $is_change:literal; $($name:ident { $($field:ident: $type:ty),* } = $method:ident -> $reply:ty;)*) => {$(
        #[doc = concat!("Calls [`NodeHandle::", stringify!($method), "`].")]
        #[derive(Debug)]
        pub struct $name {
            $(pub $field: $type,)*
        }

        impl Request for $name {
            type Reply = $reply;
            const IS_CHANGE: bool = $is_change;

            async fn run(self, context: RequestContext) -> Result<$reply, Advice> {
                let result = NodeHandle::$method(&context.node, $(self.$field),*).await;
                result.map_err(|err| window_advice(&err))
            }
        }
    )*};
}

requests! {
    is_change: true;
    Commit { workspace: WorkspaceId, changeset: Changeset } = commit -> Committed;
    Attach { workspace: WorkspaceId, attached: AttachedFile } = attach -> Attached;
}

requests! {
    is_change: false;
    CreateWorkspace { name: String, me: String, device: String } = create_workspace_keeping_code -> WorkspaceId;
    RemoveWorkspace { workspace: WorkspaceId } = remove_workspace -> ();
    Unlock { workspace: WorkspaceId, passphrase: Passphrase } = unlock -> ();
    Verify { workspace: WorkspaceId } = verify -> VerifyReport;
    EraseRecoveryCode { workspace: WorkspaceId } = erase_recovery_code -> ();
    ReadUnsavedText { workspace: WorkspaceId } = read_unsaved_text -> Vec<u8>;

    History { workspace: WorkspaceId, review: ReviewId, question: NodeId }
        = own_history -> QuestionHistory;
    ReadGuestHistory { workspace: WorkspaceId } = guest_history -> Arc<GuestHistory>;
    ReadRequestBook { workspace: WorkspaceId } = request_book -> Arc<RequestBook>;
    RecordRequests { workspace: WorkspaceId, review: ReviewId, asked: Vec<AskedMember>, settings: RequestSettings }
        = record_requests -> Arc<RequestBook>;
    OpenFile { workspace: WorkspaceId, file: FileId } = open_file -> OpenedFile;
    Sign { workspace: WorkspaceId, bytes: Vec<u8> } = sign -> SignedStatement;

    MakeTickets { workspace: WorkspaceId, changeset: Changeset, invitations: Vec<InvitationTerms> }
        = make_tickets -> Vec<Ticket>;
    KeepEmailAddresses { workspace: WorkspaceId, addresses: BTreeMap<String, String> } = keep_email_addresses -> ();
    NoteHandouts { workspace: WorkspaceId, handouts: Handouts } = note_handouts -> ();
    AnswerRequestFile { bytes: Vec<u8>, decision: JoinDecision } = answer_request_file -> JoinFile;
    ReadKeptCode { workspace: WorkspaceId } = kept_recovery_code -> Option<RecoverySecret>;
    ConfirmErasures { workspace: WorkspaceId, orders: Vec<EnvelopeId> } = confirm_erasures -> ();
    ReplaceRecoveryCode { workspace: WorkspaceId } = replace_recovery_code -> NewRecoveryCode;

    RemoveFolder { workspace: WorkspaceId, path: PathBuf } = remove_folder -> ();
    ExchangeFolders { workspace: WorkspaceId } = exchange_folders -> FolderSummary;
    TurnFolderOff { workspace: WorkspaceId } = turn_folder_off -> ();
    DeclineTeamFolder { workspace: WorkspaceId } = decline_team_folder -> ();
    SetDirectSync { workspace: WorkspaceId, direct: DirectSync } = set_direct_sync -> ();
    EndRelayMove { workspace: WorkspaceId } = end_relay_move -> ();
    SetRelayConsent { workspace: WorkspaceId, operator: RelayOperator, consent: Consent } = set_relay_consent -> ();
    GoOnline { workspace: WorkspaceId, mode: NetworkMode } = go_online -> ();
    SetProxy { proxy: Option<ProxyUrl> } = set_proxy -> ();
    Dial { workspace: WorkspaceId, address: DeviceAddress } = dial -> ();
    SyncUntilIdle { workspace: WorkspaceId, timeout_ms: u64 } = sync_until_idle -> SyncSummary;
    SyncBeforeRemoval { workspace: WorkspaceId } = sync_before_removal -> Option<SyncSummary>;
    ExportBundle { workspace: WorkspaceId, recipient: Option<MemberId>, passphrase: Option<Passphrase> }
        = export_bundle -> ExportedFile;
    NoteBundleSaved { workspace: WorkspaceId, submissions: Vec<EnvelopeId> } = note_bundle_saved -> ();
    ImportBundle { bytes: Vec<u8>, passphrase: Option<Passphrase>, mode: BundleImportMode }
        = import_bundle -> ImportedBundle;
}

/// The latest step of a long request, as a sentence; empty before the first. Clones share it.
#[derive(Debug, Clone, Default)]
pub struct Progress(watch::Sender<String>);

impl Progress {
    /// Returns the latest step.
    pub fn step(&self) -> String {
        self.0.borrow().clone()
    }

    /// Replaces the latest step.
    pub fn report(&self, step: String) {
        self.0.send_replace(step);
    }
}

/// Creates the example workspace.
#[derive(Debug)]
pub struct CreateExample {
    /// Receives the steps of the example's story.
    pub progress: Progress,
}

impl Request for CreateExample {
    type Reply = WorkspaceId;

    async fn run(self, context: RequestContext) -> Result<WorkspaceId, Advice> {
        let RequestContext { node, data_dir, wake } = context;
        // The example runs several nodes. A separate thread keeps them apart from the node of the
        // window.
        let runtime = tokio::runtime::Handle::current();
        let created = tokio::task::spawn_blocking(move || {
            let mut report_step = |step: &str| {
                self.progress.report(step.trim().to_owned());
                wake();
            };
            let created = muster_demo::create_example_workspace(&data_dir, &mut report_step);
            runtime.block_on(created).map_err(|err| err.advice())
        });
        let failure = Advice::new(tr!("state-example-not-made"), tr!("state-start-again"));
        let workspace = created.await.unwrap_or(Err(failure))?;
        node.refresh().await.map_err(|err| window_advice(&err))?;
        Ok(workspace)
    }
}

/// Calls [`UseCase::run`].
pub struct Run<C>(pub Arc<C>);

impl<C: UseCase> fmt::Debug for Run<C> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

impl<C: UseCase> Request for Run<C> {
    type Reply = C::Done;

    async fn run(self, context: RequestContext) -> Result<C::Done, Advice> {
        // The work may block for minutes, so it gets a thread of its own.
        let runtime = tokio::runtime::Handle::current();
        let work = move || runtime.block_on(self.0.run(&context.node)).map_err(case_advice);
        tokio::task::spawn_blocking(work)
            .await
            .unwrap_or_else(|_panic| Err(Advice::new(tr!("files-task-failed"), "")))
    }
}
