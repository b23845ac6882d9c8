//! Reading a folder on a device that isn't in the workspace yet: a newcomer's, or one that is being
//! restored.
//!
//! ```text
//! refusal = "MUSTERREFUSAL" | ver:1 | check:32 | device:32 | age( reason )       check = BLAKE3(of what follows)
//! ```
//!
//! A refusal isn't signed, because a newcomer knows no member's key. So it is only shown, and the
//! newcomer keeps waiting.

use muster_base::ids::{DeviceId, EnvelopeId, KeyId, WorkspaceId};
use muster_model::control::op::DeviceCard;

use super::{FolderKind, FolderSync, ReadFiles, hex_prefix, notices::MOVE_MAGIC};
use crate::{
    format::{
        bundle::{self, BundleCover, BundleError, BundleKeys},
        envelope::VerifiedEnvelope,
        keys::{
            self,
            identity::{Identity, RecoverySecret},
        },
    },
    replica::Replica,
    store::{SqliteStore, StoreError},
};

/// First bytes of a refusal, with the version of its format.
const REFUSAL_MAGIC: &[u8] = b"MUSTERREFUSAL\x01";
/// Longest reason in a refusal, in bytes.
const MAX_REASON: u64 = 500;

/// State of a request to join, according to the folder.
#[derive(Debug)]
pub enum JoinNews {
    /// No member has admitted or refused the device.
    Waiting,
    /// A facilitator has stopped using the folder, so the request may never be read.
    Abandoned,
    /// A member's device refused it, with this reason in English.
    Refused(String),
    /// The device is admitted. Holds the first envelope of the workspace.
    Admitted(VerifiedEnvelope),
}

/// Content of a folder, as a recovery code opens it.
#[derive(Debug)]
pub struct FolderCopy {
    /// Verified records; none if the code belongs to another workspace.
    pub records: Vec<Vec<u8>>,
    /// Attached files in their stored format.
    pub attachments: Vec<Vec<u8>>,
    /// Purpose for which its writers used it.
    pub kind: FolderKind,
    /// Whether it has an intact file that was written for another code, under a key that `records`
    /// don't know. If there are records, the code was replaced after them.
    pub has_other_code: bool,
}

/// Returns the path of the request file with the content `bytes`.
pub fn request_path(bytes: &[u8]) -> String {
    format!("requests/{}.muster", hex_prefix(blake3::hash(bytes).as_bytes(), 8))
}

/// Returns whether a device without a control key may learn anything from a file with these first
/// bytes.
pub fn is_for_newcomers(first: &[u8]) -> bool {
    is_refusal(first)
        || first.starts_with(MOVE_MAGIC)
        || BundleCover::parse_cover(first).is_ok_and(|(cover, _)| cover.is_for_devices)
}

/// Searches `files` for the answer to the request by the device of `identity` to join `workspace`.
pub fn find_admission(
    workspace: WorkspaceId,
    identity: &Identity,
    files: &ReadFiles,
) -> Result<JoinNews, StoreError> {
    let contents = || files.iter().filter_map(|(_, read)| read.as_ref().ok());
    let keys = BundleKeys { identity, passphrase: None };
    let opened = contents().filter_map(|it| bundle::open_bundle(it, workspace, keys).ok());
    let records: Vec<Vec<u8>> = opened.flat_map(|it| it.records).collect();
    if let Some((genesis, _)) = Replica::preview_admission(workspace, identity, &records)? {
        return Ok(JoinNews::Admitted(genesis));
    }
    Ok(match contents().find_map(|it| open_refusal(it, identity)) {
        Some(reason) => JoinNews::Refused(reason),
        None if contents().any(|it| it.starts_with(MOVE_MAGIC)) => JoinNews::Abandoned,
        None => JoinNews::Waiting,
    })
}

/// Returns everything of `workspace` in `files` that the recovery `code` opens.
pub fn read_with_code(
    workspace: WorkspaceId,
    code: &RecoverySecret,
    files: ReadFiles,
) -> Result<FolderCopy, StoreError> {
    let identity = code.identity();
    let foreign_keys = keys_for_other_codes(workspace, &identity, &files);
    let store = SqliteStore::in_memory()?.with_local_key(identity.local_key());
    let mut copy = Replica::open(workspace, identity, Box::new(store))?;
    let intake = FolderSync::new(FolderKind::Backup).take_in(&mut copy, files)?;
    let ids: Vec<EnvelopeId> = copy.index().all_ids().map(|(id, _)| id).collect();
    let (records, _looked_up) = copy.read_records(&ids, usize::MAX)?;
    let kind = if intake.receipts.is_empty() { FolderKind::Backup } else { FolderKind::Shared };
    // Files for earlier codes stay in the folder, but the history names their keys.
    let has_other_code = foreign_keys.iter().any(|it| !copy.control().names_key(it));
    Ok(FolderCopy { records, attachments: intake.attachments, kind, has_other_code })
}

/// Returns the control keys of the files that were encrypted for devices and a recovery code, but
/// not for `code`.
fn keys_for_other_codes(workspace: WorkspaceId, code: &Identity, files: &ReadFiles) -> Vec<KeyId> {
    let keys = BundleKeys { identity: code, passphrase: None };
    let mut found = Vec::new();
    for bytes in files.iter().filter_map(|(_, read)| read.as_ref().ok()) {
        if let Ok((cover, _)) = BundleCover::parse_cover(bytes)
            && cover.is_for_devices
            && bundle::open_bundle(bytes, workspace, keys) == Err(BundleError::NotForUs)
        {
            found.extend(cover.key);
        }
    }
    found
}

/// Returns the file that tells the device of `card` why it may not join; `None` if the card has no
/// usable key.
pub(super) fn seal_refusal(card: &DeviceCard, reason: &str) -> Option<Vec<u8>> {
    let sealed = keys::encrypt_for(&card.recipient, reason.as_bytes()).ok()?;
    let content = [card.device.as_bytes().as_slice(), &sealed].concat();
    Some([REFUSAL_MAGIC, blake3::hash(&content).as_bytes(), &content].concat())
}

/// Returns whether a file with these first bytes claims to be a refusal.
pub(crate) fn is_refusal(first: &[u8]) -> bool {
    first.starts_with(REFUSAL_MAGIC)
}

/// Returns the device that a refusal is for, and the reason, which only that device can decrypt;
/// `None` if the file is damaged or no refusal.
pub(super) fn parse_refusal(bytes: &[u8]) -> Option<(DeviceId, &[u8])> {
    let (check, content) = bytes.strip_prefix(REFUSAL_MAGIC)?.split_first_chunk::<32>()?;
    let (device, sealed) = content.split_first_chunk()?;
    (blake3::hash(content) == *check).then_some((DeviceId::from_bytes(*device), sealed))
}

/// Returns whether `bytes` are a refusal for `device`.
pub(crate) fn is_refusal_for(bytes: &[u8], device: DeviceId) -> bool {
    parse_refusal(bytes).is_some_and(|(it, _)| it == device)
}

fn open_refusal(bytes: &[u8], identity: &Identity) -> Option<String> {
    let (_, sealed) = parse_refusal(bytes).filter(|(device, _)| *device == identity.device_id())?;
    let reason = keys::open_age_file(sealed, identity.age_identity(), MAX_REASON).ok()?;
    Some(String::from_utf8_lossy(&reason).replace(char::is_control, " "))
}
