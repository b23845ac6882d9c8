//! Requests that protect the key. They may wait for the system's keychain.

use muster_base::ids::WorkspaceId;
use muster_core::{
    setup::safety,
    text::{
        advice::{self, Advice},
        i18n::tr,
    },
};
use muster_sync::{
    format::{bundle::Passphrase, keys::identity::IdentityError},
    node::{command::CommandError, state::SafetyStep},
};
use muster_system::keychain;

use super::{Request, RequestContext};
use crate::task::window_advice;

/// The user's choice for a key file that isn't protected yet.
#[derive(Debug)]
pub enum KeyChoice {
    Keychain,
    Passphrase(Passphrase),
    Plain,
}

/// Gives the key the protection that the user has chosen.
#[derive(Debug)]
pub struct ProtectKey {
    pub workspace: WorkspaceId,
    pub key: KeyChoice,
}

impl Request for ProtectKey {
    type Reply = ();

    async fn run(self, context: RequestContext) -> Result<(), Advice> {
        let Self { workspace, key } = self;
        let node = &context.node;
        let done = match key {
            KeyChoice::Keychain => return MoveKeyToKeychain { workspace }.run(context).await,
            KeyChoice::Passphrase(it) => node.protect(workspace, Some(it)).await,
            KeyChoice::Plain => node.note_safety_step(workspace, SafetyStep::KeyProtection).await,
        };
        done.map_err(|err| window_advice(&err))
    }
}

/// Calls [`keychain::protect`].
#[derive(Debug)]
pub struct MoveKeyToKeychain {
    pub workspace: WorkspaceId,
}

impl Request for MoveKeyToKeychain {
    type Reply = ();

    async fn run(self, context: RequestContext) -> Result<(), Advice> {
        let RequestContext { node, data_dir, .. } = context;
        let protect = async move { keychain::protect(&node, &data_dir, self.workspace).await };
        run_blocking(protect).await?.map_err(|err| {
            Advice::new(safety::describe_keychain_failure(&err), tr!("safety-no-keychain-remedy"))
        })
    }
}

/// Calls [`keychain::open_locked`].
#[derive(Debug)]
pub struct UnlockFromKeychain;

impl Request for UnlockFromKeychain {
    type Reply = ();

    async fn run(self, context: RequestContext) -> Result<(), Advice> {
        let has_opened_all =
            run_blocking(async move { keychain::open_locked(&context.node).await });
        if has_opened_all.await? {
            Ok(())
        } else {
            Err(advice::on_identity(&IdentityError::InKeychain))
        }
    }
}

/// Runs `work` on a thread of its own, so that the node goes on while the keychain waits for the
/// user.
async fn run_blocking<T: Send + 'static>(
    work: impl Future<Output = T> + Send + 'static,
) -> Result<T, Advice> {
    let runtime = tokio::runtime::Handle::current();
    let finished = tokio::task::spawn_blocking(move || runtime.block_on(work)).await;
    finished.map_err(|_panic| window_advice(&CommandError::Stopped))
}
