//! Identity of this device in one workspace: a seed, and every key derived from it.
//!
//! **Invariant:** two workspaces share no key, so that a device can't be recognised across
//! workspaces.

use std::fmt;

use ed25519_dalek::{Signature, Signer as _, SigningKey, VerifyingKey};
use muster_base::ids::{DeviceId, InviteId, ReviewId};
use muster_model::control::op::DeviceCard;
use zeroize::Zeroizing;

use crate::format::keys::{self, LocalKey};

mod key_text;
mod recovery;
mod statement;

pub use recovery::{RecoveryError, RecoverySecret};
pub use statement::SignedStatement;

/// The device's keys could not be read or written.
#[derive(Debug, thiserror::Error)]
pub enum IdentityError {
    #[error("there is no key file")]
    Missing,
    #[error("the key file is damaged")]
    Damaged,
    #[error("the key file was made by a newer version of Muster (format {found})")]
    Newer { found: u32 },
    #[error("its key file is under a passphrase")]
    Locked,
    #[error("its key is in the keychain, which is locked or no longer has it")]
    InKeychain,
    #[error("the passphrase does not open the key file")]
    WrongPassphrase,
    #[error(
        "the passphrase is too short: whoever copies the key file can try as many as they like"
    )]
    WeakPassphrase,
    #[error("the key file could not be protected: {0}")]
    NotProtected(String),
    /// A key file with other keys is never overwritten.
    #[error("there is a key file already, for another device")]
    OtherKeys,
    #[error("the key file can't be used: {0}")]
    Io(#[from] std::io::Error),
}

/// The secret Ed25519 key of a device. Its public key is the device's id.
#[derive(Clone)]
pub struct Signer(SigningKey);

impl Signer {
    /// Uses `secret` as the Ed25519 seed, without any derivation.
    pub fn from_secret(secret: &[u8; 32]) -> Self {
        Self(SigningKey::from_bytes(secret))
    }

    /// Returns the public key, by which others know the device.
    pub fn device_id(&self) -> DeviceId {
        DeviceId::from_bytes(self.0.verifying_key().to_bytes())
    }

    /// Signs `digest`. It must come from a BLAKE3 context of its own, so that no signature is valid
    /// for two purposes.
    pub fn sign_digest(&self, digest: &[u8; 32]) -> [u8; 64] {
        self.0.sign(digest).to_bytes()
    }
}

impl fmt::Debug for Signer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Signer({})", self.device_id().short())
    }
}

/// Returns whether `device` made `signature` over `digest`. Verification is strict: weak keys and
/// malleable signatures are rejected.
pub fn is_valid_signature(device: &DeviceId, digest: &[u8; 32], signature: &[u8; 64]) -> bool {
    VerifyingKey::from_bytes(device.as_bytes())
        .is_ok_and(|key| key.verify_strict(digest, &Signature::from_bytes(signature)).is_ok())
}

/// This device in one workspace.
#[derive(Clone)]
pub struct Identity {
    seed: Zeroizing<[u8; 32]>,
    signer: Signer,
    age: age::x25519::Identity,
    guest_invite: Option<InviteId>,
}

impl Identity {
    /// Derives every key from 32 random bytes.
    pub fn from_seed(seed: [u8; 32]) -> Self {
        let seed = Zeroizing::new(seed);
        let signer = Signer::from_secret(&derive_secret(&seed, "sign"));
        let age = keys::age_identity(&derive_secret(&seed, "age"));
        Self { seed, signer, age, guest_invite: None }
    }

    /// Derives the identity of a stand-in device, with which this device signs a guest's answers.
    /// It is derived again when needed, never stored.
    ///
    /// `invite` is the invitation that admits it. That id is random, so a restored backup or a
    /// cloned machine never derives the same stand-in for another guest.
    pub(crate) fn for_guest(&self, invite: InviteId) -> Self {
        let seed = derive_secret(&self.seed, &format!("guest {invite}"));
        Self { guest_invite: Some(invite), ..Self::from_seed(*seed) }
    }

    /// Derives the key of the levels that this device writes in `review` before it is admitted.
    pub(crate) fn reply_lane_key(&self, review: ReviewId) -> keys::ContentKey {
        keys::ContentKey::from_bytes(*derive_secret(&self.seed, &format!("reply levels {review}")))
    }

    /// Derives the key of the free text that goes with those levels.
    pub(crate) fn reply_text_key(&self, review: ReviewId, generation: u32) -> keys::ContentKey {
        let purpose = match generation {
            0 => format!("reply words {review}"),
            n => format!("reply words {review} {n}"),
        };
        keys::ContentKey::from_bytes(*derive_secret(&self.seed, &purpose))
    }

    /// Returns the invitation from which a stand-in device was derived; `None` for a real device.
    pub(crate) fn guest_invite(&self) -> Option<InviteId> {
        self.guest_invite
    }

    /// Returns the public signing key, by which others know the device.
    pub fn device_id(&self) -> DeviceId {
        self.signer.device_id()
    }

    pub fn signer(&self) -> &Signer {
        &self.signer
    }

    /// Returns the public keys of this device, with its `name`, for other members.
    pub fn device_card(&self, name: &str) -> DeviceCard {
        let endpoint = Signer::from_secret(&self.endpoint_secret()).device_id();
        DeviceCard {
            device: self.device_id(),
            recipient: self.age.to_public().to_string(),
            endpoint: *endpoint.as_bytes(),
            name: name.to_owned(),
            recorder: None,
        }
    }

    /// Returns the secret of the iroh endpoint. Its public key is the card's `endpoint`.
    pub fn endpoint_secret(&self) -> [u8; 32] {
        *derive_secret(&self.seed, "endpoint")
    }

    /// Returns the age identity that opens keys sealed to this device.
    pub fn age_identity(&self) -> &age::x25519::Identity {
        &self.age
    }

    /// Returns the key for data that stays on this device: caches, local values and marks of
    /// verified records.
    pub fn local_key(&self) -> LocalKey {
        LocalKey::from_bytes(*derive_secret(&self.seed, "local"))
    }
}

impl fmt::Debug for Identity {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Identity({})", self.device_id().short())
    }
}

/// Returns the keys that open bundles and wraps for the holders of `key`.
pub fn identity_of_key(key: &keys::ContentKey) -> Identity {
    Identity::from_seed(*keys::derive_key(key.as_bytes(), b"muster bundle v1", "control key"))
}

fn derive_secret(seed: &[u8; 32], purpose: &str) -> Zeroizing<[u8; 32]> {
    keys::derive_key(seed, b"muster device v1", purpose)
}

#[cfg(test)]
mod tests;
