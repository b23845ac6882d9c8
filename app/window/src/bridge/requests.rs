//! The requests that the window sends to the node: reads, exchanges, and the two steps of a use case.

use std::{fmt, sync::Arc};

use muster_base::ids::{FileId, MemberId, NodeId, ReviewId, WorkspaceId};
use muster_base::progress::WorkProgress;
use muster_core::{
    text::{advice::Advice, i18n::tr},
    use_case::{Prepared, UseCase, app_node::AppNode},
};
use muster_model::snapshot::{GuestHistory, QuestionHistory};
use muster_sync::{
    format::{
        bundle::Passphrase,
        keys::identity::{RecoverySecret, SignedStatement},
        request_book::RequestBook,
    },
    node::command::{Committed, ExportedFile, FolderSummary, OpenedFile, SyncSummary},
    replica::VerifyReport,
};

use super::Request;
use crate::task::{case_advice, window_advice};

/// Defines a request for each line `Name { arguments } = method -> Reply;`.
macro_rules! requests {
    ($($name:ident { $($field:ident: $type:ty),* } = $method:ident -> $reply:ty;)*) => {$(
        #[doc = concat!("Calls [`AppNode::", stringify!($method), "`].")]
        #[derive(Debug)]
        pub struct $name {
            $(pub $field: $type,)*
        }

        impl Request for $name {
            type Reply = $reply;

            async fn run(self, node: AppNode) -> Result<$reply, Advice> {
                node.$method($(self.$field),*).await.map_err(|err| window_advice(&err))
            }
        }
    )*};
}

requests! {
    ReadUnsavedText { workspace: WorkspaceId } = read_unsaved_text -> Vec<u8>;
    History { workspace: WorkspaceId, review: ReviewId, question: NodeId }
        = own_history -> QuestionHistory;
    ReadGuestHistory { workspace: WorkspaceId } = guest_history -> Arc<GuestHistory>;
    ReadRequestBook { workspace: WorkspaceId } = request_book -> Arc<RequestBook>;
    OpenFile { workspace: WorkspaceId, file: FileId } = open_file -> OpenedFile;
    Sign { workspace: WorkspaceId, bytes: Vec<u8> } = sign -> SignedStatement;
    ReadKeptCode { workspace: WorkspaceId } = kept_recovery_code -> Option<RecoverySecret>;
    ExportBundle { workspace: WorkspaceId, recipient: Option<MemberId>, passphrase: Option<Passphrase> }
        = export_bundle -> ExportedFile;

    Verify { workspace: WorkspaceId } = verify -> VerifyReport;
    ExchangeFolders { workspace: WorkspaceId } = exchange_folders -> FolderSummary;
    SyncUntilIdle { workspace: WorkspaceId, timeout_ms: u64 } = sync_until_idle -> SyncSummary;
    SyncBeforeRemoval { workspace: WorkspaceId } = sync_before_removal -> Option<SyncSummary>;
}

/// Calls [`AppNode::save`].
#[derive(Debug)]
pub struct Save(pub Prepared, pub WorkProgress);

impl Request for Save {
    type Reply = Committed;
    const IS_CHANGE: bool = true;

    async fn run(self, node: AppNode) -> Result<Committed, Advice> {
        node.save(self.0, &self.1).await.map_err(|err| window_advice(&err))
    }
}

/// Calls [`AppNode::work`].
pub struct Run<C>(pub Arc<C>);

impl<C: UseCase> fmt::Debug for Run<C> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

impl<C: UseCase> Request for Run<C> {
    type Reply = C::Done;

    async fn run(self, node: AppNode) -> Result<C::Done, Advice> {
        // The work may block for minutes, so it gets a thread of its own.
        let runtime = tokio::runtime::Handle::current();
        let work = move || runtime.block_on(node.work(&*self.0)).map_err(case_advice);
        tokio::task::spawn_blocking(work)
            .await
            .unwrap_or_else(|_panic| Err(Advice::new(tr!("files-task-failed"), "")))
    }
}
