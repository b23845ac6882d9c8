//! Use cases that are one command of the node. They have no doubts, no edits and no message, and
//! their facts are its reply.

use std::{path::PathBuf, sync::Arc};

use muster_base::ids::{EnvelopeId, ReviewId, WorkspaceId};
use muster_sync::{
    format::{
        address::{DeviceAddress, NetworkMode},
        bundle::{BundleSource, Passphrase},
        direct_sync::{Consent, DirectSync, RelayOperator},
        keys::identity::IdentityError,
        request_book::{AskedMember, RequestBook, RequestSettings},
    },
    node::{
        NodeHandle,
        command::{BundleImportMode, ImportedBundle, JoinDecision, JoinFile, NewRecoveryCode},
        state::{Handouts, SafetyStep},
    },
    transport::net::ProxyUrl,
};
use muster_system::keychain;

use super::{CaseContext, CaseError, Outcome, UseCase};
use crate::text::advice;

/// Defines a use case for each line `Name { arguments } = function => Reply;`. The function takes
/// the node and the arguments.
macro_rules! node_calls {
    ($($name:ident { $($field:ident: $type:ty),* } = $function:path => $reply:ty;)*) => {$(
        #[doc = concat!("Calls `", stringify!($function), "`.")]
        #[derive(Debug)]
        pub struct $name {
            $(pub $field: $type,)*
        }

        impl UseCase for $name {
            type Done = $reply;
            type Facts = $reply;

            const NEEDS_WORKSPACE: bool = false;
            // The node knows which of them a read-only data directory allows.
            const IS_CHANGE: bool = false;

            async fn run(&self, node: &NodeHandle) -> Result<$reply, CaseError> {
                $function(node, $(Clone::clone(&self.$field)),*).await.map_err(CaseError::from)
            }

            fn outcome(&self, _: CaseContext<'_>, reply: $reply, _: &[EnvelopeId]) -> Result<Outcome<$reply>, CaseError> {
                Ok(Outcome::silent(reply))
            }
        }
    )*};
}

node_calls! {
    RemoveWorkspace { workspace: WorkspaceId } = NodeHandle::remove_workspace => ();
    Unlock { workspace: WorkspaceId, passphrase: Passphrase } = NodeHandle::unlock => ();
    UnlockFromKeychain {} = unlock_from_keychain => ();
    EraseRecoveryCode { workspace: WorkspaceId } = NodeHandle::erase_recovery_code => ();
    ReplaceRecoveryCode { workspace: WorkspaceId } = NodeHandle::replace_recovery_code => NewRecoveryCode;
    NoteSafetyStep { workspace: WorkspaceId, step: SafetyStep } = NodeHandle::note_safety_step => ();
    ConfirmErasures { workspace: WorkspaceId, orders: Vec<EnvelopeId> } = NodeHandle::confirm_erasures => ();

    RecordRequests { workspace: WorkspaceId, review: ReviewId, asked: Vec<AskedMember>, settings: RequestSettings }
        = NodeHandle::record_requests => Arc<RequestBook>;
    NoteHandouts { workspace: WorkspaceId, handouts: Handouts } = NodeHandle::note_handouts => ();
    AnswerRequestFile { bytes: Vec<u8>, decision: JoinDecision } = NodeHandle::answer_request_file => JoinFile;

    RemoveFolder { workspace: WorkspaceId, path: PathBuf, successor: Option<PathBuf> }
        = NodeHandle::leave_folder => bool;
    TurnFolderOff { workspace: WorkspaceId } = NodeHandle::turn_folder_off => ();
    DeclineTeamFolder { workspace: WorkspaceId } = NodeHandle::decline_team_folder => ();
    SetDirectSync { workspace: WorkspaceId, direct: DirectSync } = NodeHandle::set_direct_sync => ();
    EndRelayMove { workspace: WorkspaceId } = NodeHandle::end_relay_move => ();
    SetRelayConsent { workspace: WorkspaceId, operator: RelayOperator, consent: Consent }
        = NodeHandle::set_relay_consent => ();
    GoOnline { workspace: WorkspaceId, mode: NetworkMode } = NodeHandle::go_online => ();
    SetProxy { proxy: Option<ProxyUrl> } = NodeHandle::set_proxy => ();
    Dial { workspace: WorkspaceId, address: DeviceAddress } = NodeHandle::dial => ();
    NoteBundleSaved { workspace: WorkspaceId, submissions: Vec<EnvelopeId> } = NodeHandle::note_bundle_saved => ();
    ImportBundle { file: BundleSource, passphrase: Option<Passphrase>, mode: BundleImportMode }
        = NodeHandle::import_bundle => ImportedBundle;
}

async fn unlock_from_keychain(node: &NodeHandle) -> Result<(), CaseError> {
    if keychain::open_locked(node).await {
        Ok(())
    } else {
        Err(advice::on_identity(&IdentityError::InKeychain).into())
    }
}
