//! Keys that encrypt the payloads of envelopes. To distribute a key, it is *wrapped*: encrypted
//! with age, once for each device.
//!
//! **Invariant:** no key is ever printed; every type that holds a key wipes it when dropped.
//!
//! Sources:
//!
//! - age, version 1: <https://c2sp.org/age>
//! - Bech32, in which age writes its keys: BIP 173,
//!   <https://github.com/bitcoin/bips/blob/master/bip-0173.mediawiki>
//! - HKDF: RFC 5869, section 2, <https://www.rfc-editor.org/rfc/rfc5869>

pub mod identity;
mod personal;

use std::{
    collections::BTreeMap,
    fmt,
    io::Read as _,
    sync::{Arc, LazyLock},
};

use hkdf::Hkdf;
use muster_base::{
    encoding::to_postcard,
    ids::{DeviceId, EnvelopeId, KeyId, StreamId, WorkspaceId},
    work,
};
use muster_model::{
    control::op::{ControlOp, GroupKey, RightsDigest, Role, WrappedKey},
    snapshot::warning::EnvelopeFlaw,
};
use serde::{Deserialize, Serialize};
use sha2::Sha256;
use zeroize::{ZeroizeOnDrop, Zeroizing};

use self::identity::{Identity, identity_of_key};
pub use self::personal::{KeyLabel, Personal, PersonalKeyPayload};
use crate::format::encoding::decode_exact;

/// The one stream of [`EnvelopeKind::Keys`](crate::format::envelope::EnvelopeKind::Keys) envelopes.
pub const KEYS_STREAM: StreamId = StreamId::from_bytes([2; 16]);

/// A key could not be encrypted, decrypted or read.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum KeyError {
    /// The recipient is no `age1…` key, or one for which encryption is insecure.
    #[error("the device's recipient is not a usable age key")]
    BadRecipient,
    #[error("the key could not be sealed: {0}")]
    NotSealed(String),
    #[error("the sealed key is damaged")]
    Damaged,
    #[error("the key is sealed for another device")]
    NotForUs,
}

/// A key that encrypts the payloads of envelopes.
#[derive(Clone, PartialEq, Eq, ZeroizeOnDrop)]
pub struct ContentKey([u8; 32]);

impl ContentKey {
    /// Wraps a secret. A new key has to be random.
    pub const fn from_bytes(bytes: [u8; 32]) -> Self {
        Self(bytes)
    }

    /// Returns the secret itself, which must never be logged.
    pub const fn as_bytes(&self) -> &[u8; 32] {
        &self.0
    }

    /// Returns the key's id, which is its BLAKE3 hash.
    pub fn id(&self) -> KeyId {
        KeyId::of_key(&self.0)
    }

    /// Encrypts `plain`. Returns the nonce, which must never be used twice, and the ciphertext.
    pub(crate) fn seal(&self, nonce: [u8; 24], aad: &[u8], plain: &[u8]) -> Vec<u8> {
        let mut buffer = plain.to_vec();
        assert!(self.encrypt(&nonce, aad, &mut buffer), "the cipher takes up to 256 GiB");
        [nonce.as_slice(), &buffer].concat()
    }

    /// Decrypts the output of [`Self::seal`]; `None` if it is invalid.
    pub(crate) fn open(&self, aad: &[u8], sealed: &[u8]) -> Option<Vec<u8>> {
        let (nonce, ciphertext) = sealed.split_first_chunk()?;
        let mut buffer = ciphertext.to_vec();
        self.decrypt(nonce, aad, &mut buffer).then_some(buffer)
    }

    /// Encrypts `buffer` in place and appends the tag; `false` if it is too long for the cipher.
    pub(crate) fn encrypt(&self, nonce: &[u8; 24], aad: &[u8], buffer: &mut Vec<u8>) -> bool {
        muster_cipher::encrypt(&self.0, nonce, aad, buffer)
    }

    /// Decrypts `buffer` in place and takes the tag off; `false` if anything was altered.
    pub(crate) fn decrypt(&self, nonce: &[u8; 24], aad: &[u8], buffer: &mut Vec<u8>) -> bool {
        muster_cipher::decrypt(&self.0, nonce, aad, buffer)
    }
}

impl fmt::Debug for ContentKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "ContentKey({}…)", self.id().short())
    }
}

/// A group key, and the control key that is made with it.
#[derive(Debug)]
pub struct SharedKeys {
    pub group: ContentKey,
    pub control: ContentKey,
}

impl SharedKeys {
    /// Derives the control key. An operation that `maker` seals with it thus proves that they have
    /// `group`.
    pub fn derive(group: ContentKey, maker: DeviceId) -> Self {
        Self {
            control: ContentKey(*derive_key(&group.0, maker.as_bytes(), "muster control key v1")),
            group,
        }
    }

    /// Returns the operation by which a member with `role` names them. Only facilitators and owners
    /// name the group key.
    pub fn to_op(&self, role: Role, rights: RightsDigest) -> ControlOp {
        let group = (role >= Role::Facilitator).then(|| GroupKey {
            id: self.group.id(),
            recipient: identity_of_key(&self.group).device_card("").recipient,
        });
        ControlOp::ChangeKey { key: self.control.id(), rights, group }
    }
}

/// Returns the key of the keys stream, which is derived from the workspace's id.
///
/// Encryption with this key hides nothing; it only lets all streams share one format. A new device
/// has to read the keys stream before it has any key. Each key in the stream is encrypted for one
/// device.
pub fn keys_stream_key(workspace: WorkspaceId) -> ContentKey {
    ContentKey(blake3::derive_key("muster keys stream v1", workspace.as_bytes()))
}

/// A key that never leaves this device. It encrypts caches and local values, and marks records that
/// this device has verified.
#[derive(Clone, ZeroizeOnDrop)]
pub struct LocalKey([u8; 32]);

impl LocalKey {
    pub const fn from_bytes(bytes: [u8; 32]) -> Self {
        Self(bytes)
    }

    /// Returns the secret itself, which must not leave this device.
    pub const fn as_bytes(&self) -> &[u8; 32] {
        &self.0
    }

    /// Returns this device's mark for the verified `record` of `workspace`: a keyed hash that is
    /// stored with the record, so that its signature needn't be checked again, nor its `id`
    /// computed.
    pub(crate) fn record_mark(
        &self,
        workspace: WorkspaceId,
        id: EnvelopeId,
        record: &[u8],
    ) -> [u8; 32] {
        let mut hasher = blake3::Hasher::new_keyed(&self.0);
        hasher
            .update(b"muster checked v2")
            .update(workspace.as_bytes())
            .update(id.as_bytes())
            .update(record);
        *hasher.finalize().as_bytes()
    }

    /// Returns whether `mark` is the one [`Self::record_mark`] gives. Takes constant time.
    pub(crate) fn verify_mark(
        &self,
        workspace: WorkspaceId,
        id: EnvelopeId,
        record: &[u8],
        mark: [u8; 32],
    ) -> bool {
        blake3::Hash::from_bytes(self.record_mark(workspace, id, record))
            == blake3::Hash::from_bytes(mark)
    }

    /// Encrypts a value called `name` for this device's disk. `nonce` is random and never used
    /// twice.
    pub(crate) fn seal_local_value(&self, name: &str, nonce: [u8; 24], value: &[u8]) -> Vec<u8> {
        self.local_value_key().seal(nonce, name.as_bytes(), value)
    }

    /// Opens a value that [`Self::seal_local_value`] sealed under this name; `None` if it is
    /// anything else.
    pub(crate) fn open_local_value(&self, name: &str, sealed: &[u8]) -> Option<Vec<u8>> {
        self.local_value_key().open(name.as_bytes(), sealed)
    }

    /// Returns the key that encrypts edits until they are put into an envelope.
    pub(crate) fn unsent_edit_key(&self) -> ContentKey {
        ContentKey::from_bytes(blake3::derive_key("muster unsent edit key v1", &self.0))
    }

    fn local_value_key(&self) -> ContentKey {
        ContentKey::from_bytes(blake3::derive_key("muster sealed note v1", &self.0))
    }
}

impl fmt::Debug for LocalKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("LocalKey(…)")
    }
}

/// A copy of a key, which is unwrapped at its first use.
type LazyKey = LazyLock<Option<ContentKey>, Box<dyn FnOnce() -> Option<ContentKey> + Send>>;

#[derive(Debug, Clone, Default)]
pub(crate) struct KeyRing {
    open: BTreeMap<KeyId, ContentKey>,
    wrapped: BTreeMap<KeyId, Vec<Arc<LazyKey>>>,
}

impl KeyRing {
    /// Adds a key and returns its id.
    pub(crate) fn insert(&mut self, key: ContentKey) -> KeyId {
        let id = key.id();
        self.open.insert(id, key);
        id
    }

    /// Adds a way to get the key `id`, which is tried once, when the key is needed.
    pub(crate) fn insert_wrapped(
        &mut self,
        id: KeyId,
        unwrap: impl FnOnce() -> Option<ContentKey> + Send + 'static,
    ) {
        self.wrapped.entry(id).or_default().push(Arc::new(LazyKey::new(Box::new(unwrap))));
    }

    pub(crate) fn get(&self, id: &KeyId) -> Option<&ContentKey> {
        let unwrapped = || self.wrapped.get(id)?.iter().find_map(|it| LazyLock::force(it).as_ref());
        self.open.get(id).or_else(unwrapped)
    }

    pub(crate) fn contains(&self, id: &KeyId) -> bool {
        self.get(id).is_some()
    }

    /// Returns the number of keys and copies.
    pub(crate) fn len(&self) -> usize {
        self.wrapped.values().map(Vec::len).chain([self.open.len()]).sum()
    }
}

/// Longest wrapped key, in bytes. Ours take 230 to 480: age adds a line of random length.
pub const MAX_SEALED: usize = 1024;

/// Wraps `key` for the age recipient `recipient` (`age1…`), as a binary age file.
pub fn wrap_key(key: &ContentKey, recipient: &str) -> Result<Vec<u8>, KeyError> {
    encrypt_for(recipient, &key.0)
}

/// Encrypts `content` for the device with the age recipient `recipient` (`age1…`), as a binary age
/// file.
pub fn encrypt_for(recipient: &str, content: &[u8]) -> Result<Vec<u8>, KeyError> {
    let to = parse_recipient(recipient).ok_or(KeyError::BadRecipient)?;
    age::encrypt(&to, content).map_err(|err| KeyError::NotSealed(err.to_string()))
}

/// The public key to which files and keys are encrypted.
#[expect(deprecated, reason = "age prefers post-quantum keys, but the format has X25519 keys")]
pub(crate) type Recipient = age::x25519::Recipient;

/// Reads an `age1…` recipient; `None` if it is malformed, or if encryption for it would be insecure
/// ([`LOW_ORDER`]).
pub(crate) fn parse_recipient(text: &str) -> Option<Recipient> {
    let point = recipient_point(text)?;
    let is_insecure = LOW_ORDER.iter().any(|low| same_point(&point, low));
    if is_insecure { None } else { text.parse().ok() }
}

/// Decrypts a key that was wrapped for this device.
pub fn unwrap_key(sealed: &[u8], identity: &Identity) -> Result<ContentKey, KeyError> {
    if sealed.len() > MAX_SEALED {
        return Err(KeyError::Damaged);
    }
    work::count(|it| &it.keys_unwrapped);
    let plain = open_age_file(sealed, identity.age_identity(), 32).map_err(|err| match err {
        AgeFileError::OtherKey => KeyError::NotForUs,
        AgeFileError::Damaged | AgeFileError::TooLong => KeyError::Damaged,
    })?;
    let key = <[u8; 32]>::try_from(plain.as_slice());
    key.map(ContentKey).ok().ok_or(KeyError::Damaged)
}

/// Reason why an age file can't be opened.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum AgeFileError {
    /// It is encrypted for others or under another passphrase.
    OtherKey,
    Damaged,
    TooLong,
}

/// Maximum number of recipients of an age file.
const MAX_RECIPIENTS: usize = 4096;
/// Most bytes in the header of an age file. A recipient has two lines with 98 bytes in all. The rest
/// is room for the first, last and padding lines.
const MAX_HEADER: u64 = 100 * MAX_RECIPIENTS as u64 + 1024;

/// Returns whether the header of an age file is short enough for [`MAX_RECIPIENTS`]. The library
/// parses the header again after each line, and tries the key on each recipient.
fn has_short_header(beginning: &[u8]) -> bool {
    beginning
        .split(|it| *it == b'\n')
        .take(2 * MAX_RECIPIENTS + 16)
        .any(|it| it.starts_with(b"--- "))
}

/// Unlocks the age file that begins at the position of `file`.
pub(crate) fn open_age_stream<R: std::io::BufRead + std::io::Seek>(
    mut file: R,
    identity: &dyn age::Identity,
) -> Result<age::stream::StreamReader<R>, AgeFileError> {
    let mut beginning = Vec::new();
    let read = file.by_ref().take(MAX_HEADER).read_to_end(&mut beginning).ok();
    let back = read.and_then(|it| i64::try_from(it).ok()?.checked_neg());
    if back.is_none_or(|it| file.seek_relative(it).is_err()) || !has_short_header(&beginning) {
        return Err(AgeFileError::Damaged);
    }
    let refuse = |err: age::DecryptError| {
        tracing::debug!(%err, "an encrypted file was refused");
        let is_other_key = matches!(
            err,
            age::DecryptError::NoMatchingKeys
                | age::DecryptError::DecryptionFailed
                | age::DecryptError::KeyDecryptionFailed
        );
        if is_other_key { AgeFileError::OtherKey } else { AgeFileError::Damaged }
    };
    age::Decryptor::new_buffered(file)
        .and_then(|it| it.decrypt(std::iter::once(identity)))
        .map_err(refuse)
}

/// Decrypts an age file whose content has at most `max` bytes.
pub(crate) fn open_age_file(
    file: &[u8],
    identity: &dyn age::Identity,
    max: u64,
) -> Result<Zeroizing<Vec<u8>>, AgeFileError> {
    let reader = open_age_stream(std::io::Cursor::new(file), identity)?;
    // Secrets fit into this capacity. A vector that grows leaves copies in memory that aren't
    // wiped.
    let mut content = Zeroizing::new(Vec::with_capacity(4096));
    reader.take(max.saturating_add(1)).read_to_end(&mut content).map_err(|err| {
        tracing::debug!(%err, "an encrypted file was refused");
        AgeFileError::Damaged
    })?;
    let len = u64::try_from(content.len()).unwrap_or(u64::MAX);
    if len > max { Err(AgeFileError::TooLong) } else { Ok(content) }
}

/// The points of small order on Curve25519 and its twist. Encryption to one of them would reveal
/// the key to outsiders, and makes age panic. Source: <https://cr.yp.to/ecdh.html>.
const LOW_ORDER: [&str; 7] = [
    "0000000000000000000000000000000000000000000000000000000000000000",
    "0100000000000000000000000000000000000000000000000000000000000000",
    "e0eb7a7c3b41b8ae1656e3faf19fc46ada098deb9c32b1fd866205165f49b800",
    "5f9c95bca3508c24b1d0b1559c83ef5b04445cc4581c8e86d8224eddd09f1157",
    "ecffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff7f",
    "edffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff7f",
    "eeffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff7f",
];

/// Reads the point in an `age1…` recipient, without the top bit, which X25519 ignores.
fn recipient_point(recipient: &str) -> Option<[u8; 32]> {
    if recipient.len() > 100 {
        return None;
    }
    let (_prefix, bytes) = bech32::decode(recipient).ok()?;
    let mut point = <[u8; 32]>::try_from(bytes).ok()?;
    if let Some(last) = point.last_mut() {
        *last &= 0x7f;
    }
    Some(point)
}

fn same_point(point: &[u8; 32], hex: &str) -> bool {
    data_encoding::HEXLOWER.encode(point) == hex
}

/// An older key encrypted with a newer one. Devices with the newer key can read earlier envelopes.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct KeyRotationLink {
    /// The key that opens it.
    pub newer: KeyId,
    /// The key that it contains.
    pub older: KeyId,
    /// Nonce and encrypted older key.
    pub sealed: Vec<u8>,
}

impl KeyRotationLink {
    /// Encrypts `older` with `newer`. `nonce` is random and never used twice.
    pub fn seal(older: &ContentKey, newer: &ContentKey, nonce: [u8; 24]) -> Self {
        let older_id = older.id();
        let newer_id = newer.id();
        let sealed = newer.seal(nonce, &Self::link_context(newer_id, older_id), &older.0);
        Self { newer: newer_id, older: older_id, sealed }
    }

    /// Decrypts the older key with the newer one; `None` if it isn't the key that `older` names.
    pub fn open(&self, newer: &ContentKey) -> Option<ContentKey> {
        let context = Self::link_context(self.newer, self.older);
        let plain = newer.open(&context, &self.sealed).map(Zeroizing::new)?;
        let key = ContentKey(plain.as_slice().try_into().ok()?);
        (key.id() == self.older).then_some(key)
    }

    fn link_context(newer: KeyId, older: KeyId) -> Vec<u8> {
        [b"muster key link v1".as_slice(), newer.as_bytes(), older.as_bytes()].concat()
    }
}

/// Content of an [`EnvelopeKind::Keys`](crate::format::envelope::EnvelopeKind::Keys) envelope.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct KeysPayload {
    /// Keys by their ids, each wrapped for one device.
    pub wraps: Vec<(KeyId, WrappedKey)>,
    /// Older keys, each encrypted with a newer one.
    pub links: Vec<KeyRotationLink>,
}

impl KeysPayload {
    const VERSION: u8 = 2;

    /// Returns the bytes: a version byte, then postcard.
    pub fn encode(&self) -> Vec<u8> {
        [vec![Self::VERSION], to_postcard(self)].concat()
    }

    /// Reads the bytes. Nothing may follow.
    pub fn parse(bytes: &[u8]) -> Result<Self, EnvelopeFlaw> {
        match bytes.split_first() {
            Some((&Self::VERSION, rest)) => {
                decode_exact(rest).ok_or(EnvelopeFlaw::DamagedKeyPayload)
            }
            Some((&found, _)) if found > Self::VERSION => {
                Err(EnvelopeFlaw::NewerKeyPayloadFormat(found))
            }
            Some(_) | None => Err(EnvelopeFlaw::DamagedKeyPayload),
        }
    }
}

/// Derives 32 bytes for one purpose, with HKDF-SHA256.
#[expect(clippy::expect_used, reason = "HKDF-SHA256 gives up to 8,160 bytes; 32 can't be too many")]
pub(crate) fn derive_key(secret: &[u8], salt: &[u8], purpose: &str) -> Zeroizing<[u8; 32]> {
    let mut out = Zeroizing::new([0; 32]);
    Hkdf::<Sha256>::new(Some(salt), secret)
        .expand(purpose.as_bytes(), out.as_mut())
        .expect("32 bytes are within what HKDF gives");
    out
}

/// Returns the age identity whose secret is `secret`. The age crate takes secrets as text only.
#[expect(clippy::expect_used, reason = "32 bytes always have a bech32 text, and age reads it")]
pub(crate) fn age_identity(secret: &[u8; 32]) -> age::x25519::Identity {
    let prefix = bech32::Hrp::parse("age-secret-key-").expect("the prefix is printable ASCII");
    let text = bech32::encode_upper::<bech32::Bech32>(prefix, secret).map(Zeroizing::new);
    text.expect("32 bytes fit").parse().expect("age reads what it writes")
}

#[cfg(test)]
mod tests;
