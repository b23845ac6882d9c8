//! Deterministic [`CryptoProvider`] for simulations: randomness from a seed, and a cache of costly
//! results.
//!
//! All devices of a simulated world share the cache: a signature is checked once, not by every
//! device.
//!
//! The age crate accepts no external source of randomness. This module writes age files itself,
//! with an ephemeral key from the seed; the shipped code opens them.

#![expect(clippy::disallowed_types, reason = "the devices of a world share the cache")]

use std::{
    collections::BTreeMap,
    fmt,
    sync::{Arc, Mutex, MutexGuard, PoisonError},
};

use chacha20poly1305::{
    ChaCha20Poly1305, Nonce,
    aead::{Aead as _, KeyInit as _},
};
use data_encoding::BASE64_NOPAD;
use hkdf::{
    Hkdf,
    hmac::{Hmac, Mac as _},
};
use muster_base::ids::DeviceId;
use muster_scoring::framework::{Framework, PackProblem};
use muster_sync::format::{
    crypto_provider::{CryptoProvider, SystemCrypto},
    keys::{ContentKey, KeyError, identity::Identity},
    randomness::RandomnessError,
};
use sha2::Sha256;
use x25519_dalek::{PublicKey, StaticSecret};

use crate::rng::SeededRng;

/// Results by a hash of the input.
type ResultCache<T> = BTreeMap<[u8; 32], T>;

/// Randomness from a seed, with a cache. Clones share both.
#[derive(Clone)]
pub struct SeededCrypto {
    rng: Arc<Mutex<SeededRng>>,
    cache: Arc<Mutex<CryptoCache>>,
}

#[derive(Default)]
struct CryptoCache {
    signature_checks: ResultCache<bool>,
    unwrapped_keys: ResultCache<Result<ContentKey, KeyError>>,
    packs: ResultCache<Result<Arc<Framework>, Vec<PackProblem>>>,
}

impl fmt::Debug for SeededCrypto {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("SeededCrypto(…)")
    }
}

impl SeededCrypto {
    /// Creates a provider whose random values all come from `seed`.
    pub fn new(seed: u64) -> Self {
        Self { rng: Arc::new(Mutex::new(SeededRng::new(seed))), cache: Arc::default() }
    }

    /// Returns a provider with another `seed` that shares this one's cache.
    #[must_use]
    pub fn with_same_cache(&self, seed: u64) -> Self {
        Self { cache: Arc::clone(&self.cache), ..Self::new(seed) }
    }

    fn rng(&self) -> MutexGuard<'_, SeededRng> {
        self.rng.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn cache(&self) -> MutexGuard<'_, CryptoCache> {
        self.cache.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn random_bytes<const N: usize>(&self) -> [u8; N] {
        let mut out = [0; N];
        let random_bytes = self.rng().bytes(N);
        out.iter_mut().zip(random_bytes).for_each(|(to, from)| *to = from);
        out
    }
}

/// Returns the cache key for the inputs of an operation.
fn cache_key(parts: &[&[u8]]) -> [u8; 32] {
    let mut hasher = blake3::Hasher::new();
    for part in parts {
        hasher.update(part);
    }
    *hasher.finalize().as_bytes()
}

impl CryptoProvider for SeededCrypto {
    fn fill_random(&self, bytes: &mut [u8]) -> Result<(), RandomnessError> {
        let random_bytes = self.rng().bytes(bytes.len());
        bytes.iter_mut().zip(random_bytes).for_each(|(to, from)| *to = from);
        Ok(())
    }

    fn wrap_key(&self, key: &ContentKey, recipient: &str) -> Result<Vec<u8>, KeyError> {
        let point = bech32::decode(recipient).ok().and_then(|(_, bytes)| bytes.try_into().ok());
        let to: [u8; 32] = point.ok_or(KeyError::BadRecipient)?;
        let secrets = AgeFileSecrets {
            ephemeral: self.random_bytes(),
            file_key: self.random_bytes(),
            nonce: self.random_bytes(),
        };
        Ok(secrets.seal(key.as_bytes(), PublicKey::from(to)))
    }

    fn unwrap_key(&self, sealed: &[u8], identity: &Identity) -> Result<ContentKey, KeyError> {
        let key = cache_key(&[identity.device_id().as_bytes(), sealed]);
        let compute = || SystemCrypto.unwrap_key(sealed, identity);
        self.cache().unwrapped_keys.entry(key).or_insert_with(compute).clone()
    }

    fn verify_signature(&self, device: &DeviceId, digest: &[u8; 32], signature: &[u8; 64]) -> bool {
        let key = cache_key(&[device.as_bytes(), digest, signature]);
        let compute = || SystemCrypto.verify_signature(device, digest, signature);
        *self.cache().signature_checks.entry(key).or_insert_with(compute)
    }

    fn read_pack(&self, bytes: &[u8]) -> Result<Arc<Framework>, Vec<PackProblem>> {
        let compute = || SystemCrypto.read_pack(bytes);
        self.cache().packs.entry(cache_key(&[bytes])).or_insert_with(compute).clone()
    }
}

/// Random values of one age file.
struct AgeFileSecrets {
    ephemeral: [u8; 32],
    file_key: [u8; 16],
    nonce: [u8; 16],
}

impl AgeFileSecrets {
    /// Seals `plain`, at most 64 KiB, to `recipient`. Source: <https://c2sp.org/age>.
    fn seal(&self, plain: &[u8], recipient: PublicKey) -> Vec<u8> {
        let secret = StaticSecret::from(self.ephemeral);
        let share = PublicKey::from(&secret);
        let salt = [share.as_bytes().as_slice(), recipient.as_bytes()].concat();
        let shared = secret.diffie_hellman(&recipient);
        let wrapping = derive_key(shared.as_bytes(), &salt, b"age-encryption.org/v1/X25519");
        let wrapped = encrypt(wrapping, [0; 12], &self.file_key);
        let share = BASE64_NOPAD.encode(share.as_bytes());
        let wrapped = BASE64_NOPAD.encode(&wrapped);
        let header = format!("age-encryption.org/v1\n-> X25519 {share}\n{wrapped}\n---");
        let tag = compute_mac(derive_key(&self.file_key, &[], b"header"), header.as_bytes());
        let header = format!("{header} {}\n", BASE64_NOPAD.encode(&tag));
        // The last byte of the nonce marks the final chunk of an age file, here the only one.
        let mut final_chunk_nonce = [0; 12];
        if let Some(it) = final_chunk_nonce.last_mut() {
            *it = 1;
        }
        let body =
            encrypt(derive_key(&self.file_key, &self.nonce, b"payload"), final_chunk_nonce, plain);
        [header.as_bytes(), &self.nonce, &body].concat()
    }
}

fn derive_key(secret: &[u8], salt: &[u8], purpose: &[u8]) -> [u8; 32] {
    let mut out = [0; 32];
    Hkdf::<Sha256>::new(Some(salt), secret).expand(purpose, &mut out).expect("32 bytes are few");
    out
}

fn encrypt(key: [u8; 32], nonce: [u8; 12], plain: &[u8]) -> Vec<u8> {
    let cipher = ChaCha20Poly1305::new(&key.into());
    cipher.encrypt(&Nonce::from(nonce), plain).expect("a few bytes are not too many")
}

fn compute_mac(key: [u8; 32], text: &[u8]) -> Vec<u8> {
    let mut hmac = Hmac::<Sha256>::new_from_slice(&key).expect("HMAC takes keys of any length");
    hmac.update(text);
    hmac.finalize().into_bytes().to_vec()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sealing_with_a_seed_is_deterministic_and_can_be_opened() {
        let ann = Identity::from_seed([1; 32]);
        let key = ContentKey::from_bytes([7; 32]);
        let recipient = ann.device_card("laptop").recipient;
        let sealed = SeededCrypto::new(5).wrap_key(&key, &recipient).unwrap();
        assert_eq!(SystemCrypto.unwrap_key(&sealed, &ann).unwrap(), key);
        assert_eq!(SeededCrypto::new(5).wrap_key(&key, &recipient).unwrap(), sealed);
        assert_ne!(SeededCrypto::new(6).wrap_key(&key, &recipient).unwrap(), sealed);
        let ben = Identity::from_seed([2; 32]);
        assert_eq!(SystemCrypto.unwrap_key(&sealed, &ben), Err(KeyError::NotForUs));
    }
}
