//! Choosing how the key file of a workspace is protected.

use muster_base::ids::{EnvelopeId, WorkspaceId};
use muster_sync::{format::bundle::Passphrase, node::NodeHandle};
use muster_system::keychain;

use crate::use_case::{CaseContext, CaseError, Outcome, UseCase};

/// A protection of the key file.
#[derive(Debug)]
pub enum KeyChoice {
    Keychain,
    Passphrase(Passphrase),
    Plain,
}

/// Gives the key file a protection. It may wait for the system's keychain.
#[derive(Debug)]
pub struct ProtectKey {
    pub workspace: WorkspaceId,
    pub key: KeyChoice,
}

impl UseCase for ProtectKey {
    type Done = ();
    type Facts = ();

    const NEEDS_WORKSPACE: bool = false;

    async fn run(&self, node: &NodeHandle) -> Result<(), CaseError> {
        let workspace = self.workspace;
        match &self.key {
            KeyChoice::Keychain => {
                keychain::protect(node, workspace).await.map_err(CaseError::Keychain)
            }
            KeyChoice::Passphrase(it) => Ok(node.protect(workspace, Some(it.clone())).await?),
            KeyChoice::Plain => Ok(node.protect(workspace, None).await?),
        }
    }

    fn outcome(
        &self,
        _context: CaseContext<'_>,
        _done: (),
        _saved: &[EnvelopeId],
    ) -> Result<Outcome<()>, CaseError> {
        Ok(Outcome::silent(()))
    }
}
