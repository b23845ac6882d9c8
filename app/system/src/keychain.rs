//! The keychain of the operating system. It keeps the passphrase of a workspace's key file for the logged-in user.
//!
//! **Invariant:** no call waits without a time limit, and no key file is locked with a passphrase that the
//! keychain can't return.

use std::{sync::mpsc, thread, time::Duration};

use keyring::{Entry, Error};
use muster_model::ids::WorkspaceId;
use muster_sync::{
    bundle::Passphrase,
    node::{NodeHandle, randomness},
};
use zeroize::Zeroizing;

use super::installation;

/// Name of the entries in the keychain. The workspace's id is used as the account.
const SERVICE: &str = "muster";
/// Time limit for a reply. The user may have to type the password of the keychain first.
const TIMEOUT: Duration = Duration::from_mins(1);

/// The keychain can't be used.
#[derive(Debug, thiserror::Error)]
pub enum KeychainError {
    /// There is no keychain, or it refuses access.
    #[error("there is no keychain here that can be used: {0}")]
    Unavailable(String),
    /// The keychain doesn't reply.
    #[error("the keychain does not answer")]
    Timeout,
    /// It returns another passphrase than the stored one.
    #[error("the keychain does not give back what it was given")]
    WrongReply,
    /// The operating system gives no randomness.
    #[error(transparent)]
    NoRandomness(#[from] randomness::RandomnessError),
}

/// Makes a random passphrase, stores it in the keychain for `workspace`, and returns it. In portable mode nothing is
/// stored on this machine.
pub fn make_passphrase(workspace: WorkspaceId) -> Result<Passphrase, KeychainError> {
    if installation::portable_data_dir().is_some() {
        let reason = "in portable mode Muster leaves nothing on this machine";
        return Err(KeychainError::Unavailable(reason.to_owned()));
    }
    let mut bytes = Zeroizing::new([0; 32]);
    randomness::fill_random(&mut *bytes)?;
    let passphrase = Zeroizing::new(data_encoding::BASE64URL_NOPAD.encode(&*bytes));
    let copy = passphrase.clone();
    call_keychain(workspace, move |entry| entry.set_password(&copy))?;
    match call_keychain(workspace, |entry| entry.get_password().map(Zeroizing::new))? {
        stored if stored == passphrase => Ok(Passphrase::new(&passphrase)),
        _other => Err(KeychainError::WrongReply),
    }
}

/// Returns the stored passphrase of `workspace`, if there is one.
pub fn read_passphrase(workspace: WorkspaceId) -> Result<Option<Passphrase>, KeychainError> {
    call_keychain(workspace, |entry| match entry.get_password() {
        Ok(passphrase) => Ok(Some(Passphrase::new(&Zeroizing::new(passphrase)))),
        Err(Error::NoEntry) => Ok(None),
        Err(err) => Err(err),
    })
}

/// Deletes the stored passphrase of `workspace`, if there is one.
pub fn delete_passphrase(workspace: WorkspaceId) -> Result<(), KeychainError> {
    call_keychain(workspace, |entry| match entry.delete_credential() {
        Ok(()) | Err(Error::NoEntry) => Ok(()),
        Err(err) => Err(err),
    })
}

/// Returns an error if there is no keychain that can be used. Nothing is stored in it.
pub fn check_access() -> Result<(), KeychainError> {
    let unused = WorkspaceId::from_bytes([0; WorkspaceId::LEN]);
    read_passphrase(unused).map(drop)
}

/// Opens the workspaces that have their passphrase in the keychain, and returns those that stay locked.
pub async fn open_locked(node: &NodeHandle) -> Vec<WorkspaceId> {
    let node_state = node.watch_state().borrow().clone();
    let locked: Vec<WorkspaceId> = node_state.unopened.iter().filter_map(|it| it.locked).collect();
    let mut still_locked = Vec::new();
    for workspace in locked {
        let stored = read_passphrase(workspace).unwrap_or_else(|err| {
            tracing::debug!(%err, "the keychain can't be read");
            None
        });
        let opened = match stored {
            Some(passphrase) => node.unlock(workspace, passphrase).await.is_ok(),
            None => false,
        };
        if !opened {
            still_locked.push(workspace);
        }
    }
    still_locked
}

/// Sends `request` to the keychain and waits for the reply, at most for [`TIMEOUT`]. The request runs on a thread of
/// its own, because the keychain may wait for the user, or for ever.
fn call_keychain<T: Send + 'static>(
    workspace: WorkspaceId,
    request: impl FnOnce(&Entry) -> keyring::Result<T> + Send + 'static,
) -> Result<T, KeychainError> {
    let (sender, receiver) = mpsc::sync_channel(1);
    let call = move || {
        let reply = Entry::new(SERVICE, &workspace.to_string()).and_then(|it| request(&it));
        drop(sender.send(reply));
    };
    let thread = thread::Builder::new().name("keychain".to_owned()).spawn(call);
    thread.map_err(|err| KeychainError::Unavailable(err.to_string()))?;
    match receiver.recv_timeout(TIMEOUT) {
        Ok(Ok(reply)) => Ok(reply),
        Ok(Err(err)) => Err(KeychainError::Unavailable(err.to_string())),
        Err(_timeout) => Err(KeychainError::Timeout),
    }
}
