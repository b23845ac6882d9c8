//! Writing of bundles. Only one attached file is in memory at a time.

use std::{
    fmt,
    io::{self, Write},
    sync::Arc,
};

use muster_base::{encoding::to_postcard, ids::WorkspaceId, time::Timestamp};

use super::{BundleContent, BundleCover, BundleError, BundleLock, LockKind, MAGIC, VERSION};
use crate::format::{
    keys::{self, ContentKey, identity::identity_of_key},
    receipt::Receipt,
};

type WriteContent = dyn Fn(&mut dyn Write) -> io::Result<()> + Send + Sync;

/// A file whose content is made while it is written.
#[derive(Clone)]
pub struct UnwrittenFile {
    size: u64,
    write: Arc<WriteContent>,
}

impl UnwrittenFile {
    pub(crate) fn new(
        size: u64,
        write: impl Fn(&mut dyn Write) -> io::Result<()> + Send + Sync + 'static,
    ) -> Self {
        Self { size, write: Arc::new(write) }
    }

    /// Returns roughly its number of bytes.
    pub fn size(&self) -> u64 {
        self.size
    }

    /// Writes it. That also fails if an attached file was erased since it was packed.
    pub fn write_to(&self, out: &mut dyn Write) -> io::Result<()> {
        (self.write)(out)
    }

    /// Writes it into memory.
    pub fn to_bytes(&self) -> Result<Vec<u8>, BundleError> {
        let mut bytes = Vec::new();
        self.write_to(&mut bytes).map_err(not_sealed)?;
        Ok(bytes)
    }
}

impl From<Vec<u8>> for UnwrittenFile {
    fn from(bytes: Vec<u8>) -> Self {
        Self::new(u64::try_from(bytes.len()).unwrap_or(u64::MAX), move |out| out.write_all(&bytes))
    }
}

impl Default for UnwrittenFile {
    fn default() -> Self {
        Vec::new().into()
    }
}

impl fmt::Debug for UnwrittenFile {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "UnwrittenFile({} bytes)", self.size)
    }
}

/// The holders of the keys that open an age file.
struct Recipients(Vec<Box<dyn age::Recipient + Send + Sync>>);

impl Recipients {
    fn of(lock: &BundleLock<'_>) -> Result<Self, BundleError> {
        let for_members = |key: Option<&ContentKey>, devices: &[&str]| {
            let holders = key.map(|it| identity_of_key(it).age_identity().to_public());
            // A device with an invalid recipient gets nothing. The others aren't affected.
            let devices = devices.iter().filter_map(|it| keys::parse_recipient(it));
            let mut all = Self(Vec::new());
            for recipient in holders.into_iter().chain(devices) {
                all.0.push(Box::new(recipient));
            }
            if all.0.is_empty() {
                Err(not_sealed(age::EncryptError::MissingRecipients))
            } else {
                Ok(all)
            }
        };
        match lock {
            BundleLock::Devices(devices) => for_members(None, devices),
            BundleLock::ControlKey(key, devices) => for_members(Some(key), devices),
            BundleLock::GroupKey(_, recipient) => for_members(None, &[recipient]),
            BundleLock::Passphrase(it) if it.is_weak() => Err(BundleError::WeakPassphrase),
            BundleLock::Passphrase(it) => Ok(Self(vec![Box::new(it.to_age_recipient())])),
        }
    }

    /// Writes an age file with the content that `write` gives.
    fn encrypt(
        &self,
        out: &mut dyn Write,
        write: impl FnOnce(&mut dyn Write) -> io::Result<()>,
    ) -> io::Result<()> {
        let recipients = self.0.iter().map(|it| &**it as &dyn age::Recipient);
        let encryptor = age::Encryptor::with_recipients(recipients).map_err(io::Error::other)?;
        let mut content = encryptor.wrap_output(out)?;
        write(&mut content)?;
        content.finish().map(drop)
    }
}

/// The parts of a bundle that don't depend on its content.
pub(crate) struct BundleWriter {
    cover: BundleCover,
    notice: Vec<u8>,
    recipients: Recipients,
}

impl BundleWriter {
    /// Prepares a bundle of `workspace` for `lock`, with a removal notice, which may be empty.
    pub(crate) fn new(
        workspace: WorkspaceId,
        created: Timestamp,
        lock: &BundleLock<'_>,
        notice: &[u8],
    ) -> Result<Self, BundleError> {
        let (lock_kind, key, is_for_devices) = match lock {
            BundleLock::Devices(_) => (LockKind::Members, None, true),
            BundleLock::ControlKey(key, devices) => {
                (LockKind::Members, Some(key.id()), !devices.is_empty())
            }
            BundleLock::GroupKey(id, _) => (LockKind::Members, Some(*id), false),
            BundleLock::Passphrase(_) => (LockKind::Passphrase, None, false),
        };
        let cover = BundleCover { workspace, created, lock_kind, key, is_for_devices };
        Ok(Self { cover, notice: notice.to_vec(), recipients: Recipients::of(lock)? })
    }

    pub(crate) fn write(
        &self,
        out: &mut dyn Write,
        records: &[Vec<u8>],
        files: impl ExactSizeIterator<Item = io::Result<impl AsRef<[u8]>>>,
        receipt: Option<&Receipt>,
    ) -> io::Result<()> {
        let start = to_postcard(&(VERSION, self.cover));
        out.write_all(&[MAGIC.as_slice(), &start, &to_postcard(&self.notice)].concat())?;
        self.recipients.encrypt(out, |content| {
            content.write_all(&start)?;
            write_byte_strings(content, records.iter().map(Ok))?;
            write_byte_strings(content, files)?;
            content.write_all(&to_postcard(&receipt))
        })
    }

    pub(crate) fn pack(&self, content: BundleContent<'_>) -> Result<Vec<u8>, BundleError> {
        let mut out = Vec::new();
        self.write(&mut out, content.records, content.files.iter().map(Ok), content.receipt)
            .map_err(not_sealed)?;
        Ok(out)
    }
}

/// Writes a list as postcard does: its length, and then each string after its own.
fn write_byte_strings(
    out: &mut dyn Write,
    list: impl ExactSizeIterator<Item = io::Result<impl AsRef<[u8]>>>,
) -> io::Result<()> {
    out.write_all(&to_postcard(&list.len()))?;
    for bytes in list {
        let bytes = bytes?;
        out.write_all(&to_postcard(&bytes.as_ref().len()))?;
        out.write_all(bytes.as_ref())?;
    }
    Ok(())
}

/// Packs records and files of `workspace` for `lock`, with a removal notice, which may be empty.
pub fn pack_bundle(
    workspace: WorkspaceId,
    created: Timestamp,
    lock: &BundleLock<'_>,
    content: BundleContent<'_>,
    notice: &[u8],
) -> Result<Vec<u8>, BundleError> {
    BundleWriter::new(workspace, created, lock, notice)?.pack(content)
}

/// Encrypts the records of removals to the removed devices. Returns no bytes if no device was
/// removed.
pub(crate) fn pack_removal_notice(
    removed: Vec<&str>,
    records: &[Vec<u8>],
) -> Result<Vec<u8>, BundleError> {
    let mut out = Vec::new();
    if !removed.is_empty() {
        let write = |content: &mut dyn Write| write_byte_strings(content, records.iter().map(Ok));
        Recipients::of(&BundleLock::Devices(removed))?
            .encrypt(&mut out, write)
            .map_err(not_sealed)?;
    }
    Ok(out)
}

fn not_sealed(err: impl fmt::Display) -> BundleError {
    BundleError::NotSealed(err.to_string())
}
