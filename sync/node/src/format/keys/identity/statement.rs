//! A device's signature over bytes outside an envelope: exported files and sign-offs. It can be
//! checked without access to the workspace.
//!
//! All statements share one signing context, so callers must make their bytes distinguishable from
//! those of other uses.

use muster_base::ids::DeviceId;

use super::{Signer, is_valid_signature};

/// BLAKE3 context of the signed digest; it separates statements from the signatures of envelopes
/// and join requests.
const CONTEXT: &str = "muster statement v1";

/// A statement signed by a device: it wrote these bytes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct SignedStatement {
    /// The signing device. Its id is the public key that checks the signature.
    pub author: DeviceId,
    /// Ed25519 signature of a digest of the bytes.
    pub signature: [u8; 64],
}

impl SignedStatement {
    /// Signs `bytes` in a context of its own, so that a statement can't pass for an envelope.
    pub fn sign(signer: &Signer, bytes: &[u8]) -> Self {
        let digest = blake3::derive_key(CONTEXT, bytes);
        Self { author: signer.device_id(), signature: signer.sign_digest(&digest) }
    }

    /// Returns whether the author signed `bytes`. That doesn't say whether the author is a member.
    pub fn is_valid_for(&self, bytes: &[u8]) -> bool {
        let digest = blake3::derive_key(CONTEXT, bytes);
        is_valid_signature(&self.author, &digest, &self.signature)
    }
}
