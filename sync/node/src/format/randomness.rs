//! Randomness of the operating system. No other module reads it.

use muster_base::ids::ActionId;

/// Fills `bytes` with random numbers that are fit for keys. Fails if the operating system has none.
pub fn fill_random(bytes: &mut [u8]) -> Result<(), RandomnessError> {
    getrandom::fill(bytes).map_err(RandomnessError)
}

/// Returns random bytes, for a key, a nonce or a secret.
pub(crate) fn random_bytes<const N: usize>() -> Result<[u8; N], RandomnessError> {
    let mut bytes = [0; N];
    fill_random(&mut bytes).map(|()| bytes)
}

/// Returns the id for a new action. It is random, so that a restored backup or a cloned machine
/// can't repeat it.
pub fn new_action_id() -> Result<ActionId, RandomnessError> {
    random_bytes().map(ActionId::from_bytes)
}

/// Returns a random seed for the timing of attempts, not for secrets. It is zero if there is no
/// randomness.
pub(crate) fn random_seed() -> u64 {
    u64::from_le_bytes(random_bytes().unwrap_or_default())
}

/// The operating system gives no randomness: no key can be made safely.
#[derive(Debug, thiserror::Error)]
#[error("the operating system gives no randomness: {0}")]
pub struct RandomnessError(#[source] getrandom::Error);
