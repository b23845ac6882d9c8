//! The keychain of the operating system. It keeps the passphrase of a workspace's key file for the
//! logged-in user.
//!
//! **Invariant:** no call waits without a time limit, and no key file is locked with a passphrase
//! that the keychain can't return.

use std::{sync::mpsc, thread, time::Duration};

#[cfg(target_os = "macos")]
use apple_native_keyring_store::keychain::Store;
use keyring_core::{Entry, Error, api::CredentialStoreApi as _};
use muster_base::ids::WorkspaceId;
use muster_sync::{
    format::{bundle::Passphrase, randomness},
    node::{self, NodeHandle, command::CommandError},
    store::FileLock,
};
#[cfg(windows)]
use windows_native_keyring_store::Store;
#[cfg(all(unix, not(target_os = "macos")))]
use zbus_secret_service_keyring_store::Store;
use zeroize::Zeroizing;

use super::installation;

/// Name of the entries in the keychain. The workspace's id is used as the account.
const SERVICE: &str = "muster";
/// Time limit for a reply. The user may have to type the password of the keychain first.
const TIMEOUT: Duration = Duration::from_mins(1);
/// File in the folder of a workspace that is locked while its key moves into the keychain.
const LOCK_FILE: &str = "key.lock";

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
    /// The key file can't be written or opened.
    #[error(transparent)]
    Node(#[from] CommandError),
}

/// Protects the key file of `workspace` with a passphrase in the keychain. On error
/// the file is unchanged. Blocks while the keychain waits for the user.
///
/// Only success counts as [`KeyProtection`](node::state::SafetyStep::KeyProtection), so the next
/// start tries again.
pub async fn protect(node: &NodeHandle, workspace: WorkspaceId) -> Result<(), KeychainError> {
    if installation::portable_data_dir().is_some() {
        let reason = "in portable mode Muster leaves nothing on this machine";
        return Err(KeychainError::Unavailable(reason.to_owned()));
    }
    // Without the lock, two processes could each store a passphrase, and the file could get the
    // overwritten one.
    let lock =
        FileLock::try_take(&node::workspace_folder(node.data_dir(), workspace).join(LOCK_FILE));
    let busy = || KeychainError::Unavailable("another Muster program is using it".to_owned());
    let _lock = lock.map_err(CommandError::from)?.ok_or_else(busy)?;
    // A stored passphrase is never replaced: another data folder with this workspace may depend on
    // it.
    let passphrase = match read_passphrase(workspace)? {
        Some(stored) => stored,
        None => make_passphrase(workspace)?,
    };
    Ok(node.protect_by_keychain(workspace, passphrase).await?)
}

/// Makes a random passphrase, stores it in the keychain for `workspace`, reads it back, and returns
/// it.
fn make_passphrase(workspace: WorkspaceId) -> Result<Passphrase, KeychainError> {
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
fn read_passphrase(workspace: WorkspaceId) -> Result<Option<Passphrase>, KeychainError> {
    call_keychain(workspace, |entry| match entry.get_password() {
        Ok(passphrase) => Ok(Some(Passphrase::new(&Zeroizing::new(passphrase)))),
        Err(Error::NoEntry) => Ok(None),
        Err(err) => Err(err),
    })
}

/// Returns an error if there is no keychain that can be used. Nothing is stored in it.
pub fn check_access() -> Result<(), KeychainError> {
    let unused = WorkspaceId::from_bytes([0; WorkspaceId::LEN]);
    read_passphrase(unused).map(drop)
}

/// Unlocks the workspaces that have their passphrase in the keychain, and returns whether that
/// worked for all.
///
/// Without such a workspace the keychain isn't touched. Blocks while the keychain waits for the
/// user.
pub async fn open_locked(node: &NodeHandle) -> bool {
    let node_state = node.watch_state().borrow().clone();
    let waiting = node_state.unopened.iter().filter(|it| it.needs_keychain);
    let locked: Vec<WorkspaceId> = waiting.filter_map(|it| it.locked).collect();
    let mut has_opened_all = true;
    for workspace in locked {
        match read_passphrase(workspace) {
            Ok(Some(passphrase)) => {
                has_opened_all &= node.unlock_key(workspace, passphrase).await.is_ok();
            }
            Ok(None) => has_opened_all = false,
            // A keychain that refuses would ask or keep the user waiting again for each workspace.
            Err(err) => {
                tracing::debug!(%err, "the keychain can't be read");
                return false;
            }
        }
    }
    has_opened_all
}

/// Sends `request` to the keychain and waits for the reply, at most for [`TIMEOUT`]. The request
/// runs on a thread of its own, because the keychain may wait for the user, or for ever.
fn call_keychain<T: Send + 'static>(
    workspace: WorkspaceId,
    request: impl FnOnce(&Entry) -> keyring_core::Result<T> + Send + 'static,
) -> Result<T, KeychainError> {
    let (sender, receiver) = mpsc::sync_channel(1);
    let call = move || {
        // Each call connects again, because the keychain may have started after Muster.
        let entry = Store::new().and_then(|it| it.build(SERVICE, &workspace.to_string(), None));
        drop(sender.send(entry.and_then(|it| request(&it))));
    };
    let thread = thread::Builder::new().name("keychain".to_owned()).spawn(call);
    thread.map_err(|err| KeychainError::Unavailable(err.to_string()))?;
    match receiver.recv_timeout(TIMEOUT) {
        Ok(Ok(reply)) => Ok(reply),
        Ok(Err(err)) => Err(KeychainError::Unavailable(err.to_string())),
        Err(_timeout) => Err(KeychainError::Timeout),
    }
}
