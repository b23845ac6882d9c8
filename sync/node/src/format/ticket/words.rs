//! Six words that two people compare aloud.

use muster_base::ids::{DeviceId, WorkspaceId};

/// 256 words, one a line, easy to say and hard to mishear.
const WORDS: &str = include_str!("../../../../../assets/verification-words.txt");

/// Returns six words that confirm which `device` asks to join which `workspace`.
///
/// Both sides derive them independently. If they are equal, there is no attacker in between.
pub fn verification_words(workspace: WorkspaceId, device: &DeviceId) -> String {
    let mut hasher = blake3::Hasher::new_derive_key("muster words v1");
    hasher.update(workspace.as_bytes()).update(device.as_bytes());
    let digest = hasher.finalize();
    let words: Vec<&str> = digest.as_bytes().iter().take(6).filter_map(|it| word_of(*it)).collect();
    words.join(" ")
}

pub(super) fn word_of(byte: u8) -> Option<&'static str> {
    WORDS.lines().filter(|it| !it.is_empty()).nth(usize::from(byte))
}
