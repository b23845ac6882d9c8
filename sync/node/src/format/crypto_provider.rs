//! Randomness, key wrapping, signature checks and pack parsing, behind a trait so that simulations
//! can replace them.
//!
//! **Invariant:** the program uses only [`SystemCrypto`]. A simulation has seeded randomness, and
//! caches results that many devices need.

use std::{fmt, sync::Arc};

use muster_base::ids::DeviceId;
use muster_scoring::framework::{Framework, problem::PackProblem};

use crate::format::{
    keys::{
        self, ContentKey, KeyError,
        identity::{self, Identity},
    },
    randomness::{self, RandomnessError},
};

/// Provides randomness and expensive operations. Most are cryptographic; reading a framework pack
/// is merely slow.
pub trait CryptoProvider: fmt::Debug + Send + Sync {
    /// Fills `bytes` with random numbers that are fit for keys.
    fn fill_random(&self, bytes: &mut [u8]) -> Result<(), RandomnessError> {
        randomness::fill_random(bytes)
    }

    /// Seals `key` to the age recipient `recipient`.
    fn wrap_key(&self, key: &ContentKey, recipient: &str) -> Result<Vec<u8>, KeyError> {
        keys::wrap_key(key, recipient)
    }

    /// Opens a key sealed to the device of `identity`.
    fn unwrap_key(&self, sealed: &[u8], identity: &Identity) -> Result<ContentKey, KeyError> {
        keys::unwrap_key(sealed, identity)
    }

    /// Returns whether `device` made `signature` over `digest`.
    fn verify_signature(&self, device: &DeviceId, digest: &[u8; 32], signature: &[u8; 64]) -> bool {
        identity::is_valid_signature(device, digest, signature)
    }

    /// Reads a framework pack as envelopes carry it.
    fn read_pack(&self, bytes: &[u8]) -> Result<Arc<Framework>, Vec<PackProblem>> {
        Framework::parse_received(bytes).map(Arc::new)
    }
}

impl dyn CryptoProvider + '_ {
    /// Returns random bytes that are fit for keys.
    pub fn random_bytes<const N: usize>(&self) -> Result<[u8; N], RandomnessError> {
        let mut bytes = [0; N];
        self.fill_random(&mut bytes)?;
        Ok(bytes)
    }
}

/// Randomness of the operating system, without a cache.
#[derive(Debug, Clone, Copy, Default)]
pub struct SystemCrypto;

impl CryptoProvider for SystemCrypto {}
