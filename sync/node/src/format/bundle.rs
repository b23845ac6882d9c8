//! Bundles and request files, which carry envelopes between devices without a network.
//!
//! A *bundle* brings what the receiver lacks, with a receipt for what its writer has; a *request
//! file* asks to join, and a bundle answers it.
//!
//! ```text
//! bundle = "MUSTERBUNDLE" | ver:1 | cover | notice | age( ver:1 | cover | records | files | receipt )     the parts in postcard
//! notice = age( records )                                              nothing if no device was removed
//! ```
//!
//! Outsiders can read the cover: the workspace, the time, and how the rest is locked. `age(…)` is a
//! file in the age encryption format. The main part is encrypted under a passphrase, or for
//! members: to their devices, to a recipient derived from the control key, or to both. Later
//! members get that key too. Removed devices can't open it. The notice is encrypted to them, and
//! holds the signed operations that removed them. Records are in their stored format, and imported
//! ones are verified like those from a peer, so a bundle may be carried by outsiders.
//!
//! **Invariant:** no claim of a file is trusted: the cover is repeated inside the encrypted part
//! and compared, the replica verifies every record, and sizes are limited before content is held in
//! memory. A bundle is decrypted to its end before any of it is used.

mod reading;
mod request;
mod writing;

#[cfg(test)]
mod tests;

use std::fmt;

use age::secrecy::SecretString;
use muster_base::{
    ids::{KeyId, WorkspaceId},
    time::Timestamp,
    version::{FORMAT, OtherFormat, check_readable},
};
use serde::{Deserialize, Serialize};
use zeroize::Zeroizing;

pub(crate) use self::{
    reading::{AttachedFiles, open_removal_notice},
    writing::{BundleWriter, pack_removal_notice},
};
pub use self::{
    reading::{BundleSource, open_bundle},
    request::RequestFile,
    writing::{UnwrittenFile, pack_bundle},
};
use crate::format::{
    keys::{ContentKey, identity::Identity},
    receipt::Receipt,
};

/// First bytes of a bundle.
pub(crate) const MAGIC: &[u8; 12] = b"MUSTERBUNDLE";
/// Version of bundles and request files. It is one ahead of the format.
pub const VERSION: u8 = FORMAT + 1;
/// Largest content, in bytes: four thousand of the largest envelopes, or some millions of ordinary
/// ones.
pub const MAX_CONTENT: u64 = 1 << 30;
/// Maximum size of a bundle in bytes: the largest content and the overhead of its encryption.
pub const MAX_BUNDLE: u64 = MAX_CONTENT + (64 << 20);
/// Largest content of a removal notice, in bytes: some thousand removals.
const MAX_NOTICE: u64 = 1 << 20;
/// Highest work factor of scrypt in a file that is opened: 2^20 rounds take some seconds and 1 GiB.
const MAX_WORK_FACTOR: u8 = 20;
/// Work factor of scrypt in files that are written: each guess of the passphrase costs an attacker
/// 2^17 rounds, which take some tenths of a second and 128 MiB.
const WORK_FACTOR: u8 = 17;

/// Reason why a bundle can't be opened. Nothing was imported from it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum BundleError {
    /// The file doesn't begin like a file of the expected kind.
    NotABundle,
    OtherFormat(OtherFormat),
    Damaged,
    TooLarge,
    /// It is encrypted for other devices.
    NotForUs,
    /// It was made for the members, and this device was removed or revoked.
    DeviceRemoved,
    /// This device isn't in the workspace yet, and the bundle holds no admission.
    NoAdmission,
    /// It has a passphrase, and none was given.
    NeedsPassphrase,
    WrongPassphrase,
    /// The passphrase for a new bundle is too easy to guess.
    WeakPassphrase,
    OtherWorkspace,
    /// A new file couldn't be encoded or encrypted: the reason, in English.
    NotSealed(String),
}

/// Protection of a bundle.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum LockKind {
    /// Encrypted for members: for the devices known when the bundle was made, or for all that have
    /// the control key.
    Members,
    /// Encrypted with a passphrase.
    Passphrase,
}

/// Unencrypted part of a bundle.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct BundleCover {
    /// The workspace it belongs to. The id reveals nothing to outsiders.
    pub workspace: WorkspaceId,
    /// Time of creation, as claimed.
    pub created: Timestamp,
    pub lock_kind: LockKind,
    /// The control key or group key whose holders can open it, if any.
    pub key: Option<KeyId>,
    /// Whether devices can open it with their own keys.
    pub is_for_devices: bool,
}

/// A passphrase. It is never printed, and wiped when dropped.
#[derive(Clone)]
pub struct Passphrase(Zeroizing<String>);

impl Passphrase {
    /// Minimum length of a bundle's passphrase, in characters.
    pub const SHORTEST: usize = 10;

    /// Creates a passphrase from typed text. Line breaks at its end are removed.
    pub fn new(text: &str) -> Self {
        Self(Zeroizing::new(text.trim_end_matches(['\r', '\n']).to_owned()))
    }

    /// Returns whether it is too short to resist guessing.
    pub(crate) fn is_weak(&self) -> bool {
        self.0.chars().count() < Self::SHORTEST
    }

    /// Returns the recipient for age files encrypted under it.
    pub(crate) fn to_age_recipient(&self) -> age::scrypt::Recipient {
        let mut recipient = age::scrypt::Recipient::new(SecretString::from(self.0.as_str()));
        recipient.set_work_factor(WORK_FACTOR);
        recipient
    }

    /// Returns the identity that opens age files encrypted under it.
    pub(crate) fn to_age_identity(&self) -> age::scrypt::Identity {
        let mut identity = age::scrypt::Identity::new(SecretString::from(self.0.as_str()));
        identity.set_max_work_factor(MAX_WORK_FACTOR);
        identity
    }
}

impl fmt::Debug for Passphrase {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Passphrase(…)")
    }
}

/// Recipients of a bundle.
#[derive(Debug)]
pub enum BundleLock<'a> {
    /// These devices, by their age recipients (`age1…`).
    Devices(Vec<&'a str>),
    /// Holders of this control key, and these devices, which may lack it yet.
    ControlKey(&'a ContentKey, Vec<&'a str>),
    /// Holders of the key with this id and this age recipient.
    GroupKey(KeyId, &'a str),
    /// Holders of the passphrase, whether they are members or not.
    Passphrase(&'a Passphrase),
}

/// Keys that open a bundle.
#[derive(Debug, Clone, Copy)]
pub struct BundleKeys<'a> {
    /// Keys for a bundle that is encrypted for devices.
    pub identity: &'a Identity,
    /// Passphrase entered by the user, if the bundle has one.
    pub passphrase: Option<&'a Passphrase>,
}

/// An opened bundle: records not yet verified.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct OpenedBundle {
    /// The unencrypted part.
    pub cover: BundleCover,
    /// Records in the order of packing.
    pub records: Vec<Vec<u8>>,
    /// Attached files in their stored format, not verified yet.
    pub files: Vec<Vec<u8>>,
    /// List of what its writer had. The signature is valid.
    pub receipt: Option<Receipt>,
}

/// Content of a bundle that is being written.
#[derive(Debug, Clone, Copy, Default)]
pub struct BundleContent<'a> {
    /// Records of envelopes, as they are stored.
    pub records: &'a [Vec<u8>],
    /// Attached files in their stored format.
    pub files: &'a [Vec<u8>],
    pub receipt: Option<&'a Receipt>,
}

impl BundleCover {
    /// Checks by its first 13 bytes whether a file is a bundle that this version reads, so that
    /// other files aren’t read completely.
    pub fn check_start(first: &[u8]) -> Result<(), BundleError> {
        strip_header(first, MAGIC).map(drop)
    }

    /// Reads the cover of a bundle, and returns the locked rest.
    ///
    /// # Errors
    ///
    /// [`BundleError::NotABundle`] for another kind of file, [`BundleError::OtherFormat`] for
    /// another version of the format, and otherwise [`BundleError::Damaged`].
    pub fn parse_cover(bytes: &[u8]) -> Result<(Self, &[u8]), BundleError> {
        let (_version, rest) = strip_header(bytes, MAGIC)?;
        postcard::take_from_bytes(rest).ok().ok_or(BundleError::Damaged)
    }
}

/// Returns the version that follows `magic`, and the rest of the file.
fn strip_header<'a>(bytes: &'a [u8], magic: &[u8]) -> Result<(u8, &'a [u8]), BundleError> {
    let rest = bytes.strip_prefix(magic).ok_or(BundleError::NotABundle)?;
    let (found, rest) =
        rest.split_first().filter(|&(first, _)| *first > 0).ok_or(BundleError::Damaged)?;
    check_readable(found.saturating_sub(1)).map_err(BundleError::OtherFormat)?;
    Ok((*found, rest))
}
