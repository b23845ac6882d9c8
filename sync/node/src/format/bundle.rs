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
//! memory.

mod request;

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

pub use self::request::RequestFile;
use super::legacy;
use crate::format::{
    encoding::{WriterFlavor, byte_strings, decode_exact},
    keys::{
        self, AgeFileError, ContentKey,
        identity::{Identity, identity_of_key},
        open_age_file,
    },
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
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
pub struct OpenedBundle {
    /// The unencrypted part.
    pub cover: BundleCover,
    /// Records in the order of packing.
    #[serde(with = "byte_strings")]
    pub records: Vec<Vec<u8>>,
    /// Attached files in their stored format, not verified yet.
    #[serde(with = "byte_strings")]
    pub files: Vec<Vec<u8>>,
    /// List of what its writer had. The signature is valid.
    pub receipt: Option<Receipt>,
}

/// Content of a bundle that is being written.
#[derive(Debug, Clone, Copy, Default, Serialize)]
pub struct BundleContent<'a> {
    /// Records of envelopes, as they are stored.
    #[serde(serialize_with = "byte_strings::serialize")]
    pub records: &'a [Vec<u8>],
    /// Attached files in their stored format.
    #[serde(serialize_with = "byte_strings::serialize")]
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

/// Packs records and files of `workspace` for `lock`, with a removal notice, which may be empty.
pub fn pack_bundle(
    workspace: WorkspaceId,
    created: Timestamp,
    lock: &BundleLock<'_>,
    content: BundleContent<'_>,
    notice: &[u8],
) -> Result<Vec<u8>, BundleError> {
    let (lock_kind, key, is_for_devices) = match lock {
        BundleLock::Devices(_) => (LockKind::Members, None, true),
        BundleLock::ControlKey(key, devices) => {
            (LockKind::Members, Some(key.id()), !devices.is_empty())
        }
        BundleLock::GroupKey(id, _) => (LockKind::Members, Some(*id), false),
        BundleLock::Passphrase(_) => (LockKind::Passphrase, None, false),
    };
    let cover = BundleCover { workspace, created, lock_kind, key, is_for_devices };
    let mut out = [MAGIC.as_slice(), &[VERSION]].concat();
    postcard::to_extend(&cover, &mut out).map_err(not_sealed)?;
    postcard::to_extend(notice, &mut out).map_err(not_sealed)?;
    encrypt_into(&mut out, lock, &(VERSION, cover, content))?;
    Ok(out)
}

/// Encrypts the records of removals to the removed devices. Returns no bytes if no device was
/// removed.
pub(crate) fn pack_removal_notice(
    removed: Vec<&str>,
    records: &[Vec<u8>],
) -> Result<Vec<u8>, BundleError> {
    if removed.is_empty() {
        return Ok(Vec::new());
    }
    let mut out = Vec::new();
    encrypt_into(&mut out, &BundleLock::Devices(removed), records)?;
    Ok(out)
}

/// Encrypts `content` for `lock` and appends it to `out`.
fn encrypt_into(
    out: &mut Vec<u8>,
    lock: &BundleLock<'_>,
    content: &(impl Serialize + ?Sized),
) -> Result<(), BundleError> {
    let writer = WriterFlavor(encryptor_for(lock)?.wrap_output(out).map_err(not_sealed)?);
    let encrypted = postcard::serialize_with_flavor(content, writer).map_err(not_sealed)?;
    encrypted.finish().map_err(not_sealed)?;
    Ok(())
}

fn not_sealed(err: impl fmt::Display) -> BundleError {
    BundleError::NotSealed(err.to_string())
}

/// Returns the records of removals in a bundle, not verified. There are none for a device that was
/// never removed.
pub(crate) fn open_removal_notice(bytes: &[u8], identity: &Identity) -> Vec<Vec<u8>> {
    let opened = BundleCover::parse_cover(bytes).ok().and_then(|(_cover, locked)| {
        let (notice, _) = postcard::take_from_bytes::<&[u8]>(locked).ok()?;
        let content = open_age_file(notice, identity.age_identity(), MAX_NOTICE).ok()?;
        decode_exact(&content)
    });
    opened.unwrap_or_default()
}

fn encryptor_for(lock: &BundleLock<'_>) -> Result<age::Encryptor, BundleError> {
    let for_members = |key: Option<&ContentKey>, devices: &[&str]| {
        let holders = key.map(|it| identity_of_key(it).age_identity().to_public());
        // A device with an invalid recipient gets nothing. The others aren't affected.
        let devices = devices.iter().filter_map(|it| keys::parse_recipient(it));
        let all: Vec<keys::Recipient> = holders.into_iter().chain(devices).collect();
        age::Encryptor::with_recipients(all.iter().map(|it| it as &dyn age::Recipient))
    };
    let encryptor = match lock {
        BundleLock::Devices(devices) => for_members(None, devices),
        BundleLock::ControlKey(key, devices) => for_members(Some(key), devices),
        BundleLock::GroupKey(_, recipient) => for_members(None, &[recipient]),
        BundleLock::Passphrase(passphrase) if passphrase.is_weak() => {
            return Err(BundleError::WeakPassphrase);
        }
        BundleLock::Passphrase(passphrase) => {
            let recipient = passphrase.to_age_recipient();
            age::Encryptor::with_recipients(std::iter::once(&recipient as &dyn age::Recipient))
        }
    };
    encryptor.map_err(not_sealed)
}

/// Opens a bundle of `workspace`. The records are split, not verified.
///
/// # Errors
///
/// - those of [`BundleCover::parse_cover`], and [`BundleError::OtherWorkspace`]
/// - [`BundleError::NotForUs`], [`BundleError::NeedsPassphrase`] or
///   [`BundleError::WrongPassphrase`] if other `keys` might open it
/// - [`BundleError::TooLarge`] if the content exceeds [`MAX_CONTENT`]
/// - [`BundleError::Damaged`] if it is cut off or altered, or its receipt is invalid
pub fn open_bundle(
    bytes: &[u8],
    workspace: WorkspaceId,
    keys: BundleKeys<'_>,
) -> Result<OpenedBundle, BundleError> {
    let (cover, locked) = BundleCover::parse_cover(bytes)?;
    if cover.workspace != workspace {
        return Err(BundleError::OtherWorkspace);
    }
    let (_notice, locked) =
        postcard::take_from_bytes::<&[u8]>(locked).ok().ok_or(BundleError::Damaged)?;
    let (opened, other_key) = match cover.lock_kind {
        LockKind::Members => {
            let identity = keys.identity.age_identity();
            (open_age_file(locked, identity, MAX_CONTENT), BundleError::NotForUs)
        }
        LockKind::Passphrase => {
            let identity = keys.passphrase.ok_or(BundleError::NeedsPassphrase)?.to_age_identity();
            (open_age_file(locked, &identity, MAX_CONTENT), BundleError::WrongPassphrase)
        }
    };
    let content = opened.map_err(|err| match err {
        AgeFileError::OtherKey => other_key,
        AgeFileError::Damaged => BundleError::Damaged,
        AgeFileError::TooLong => BundleError::TooLarge,
    })?;
    let (version, _) = strip_header(bytes, MAGIC)?;
    let content = content.strip_prefix(&[version]).ok_or(BundleError::Damaged)?;
    let opened = if version == legacy::BUNDLE_VERSION {
        legacy::decode_bundle(content)
    } else {
        decode_exact(content)
    };
    let is_genuine = |bundle: &OpenedBundle| {
        bundle.cover == cover && bundle.receipt.as_ref().is_none_or(|it| it.is_valid(workspace))
    };
    opened.filter(is_genuine).ok_or(BundleError::Damaged)
}
