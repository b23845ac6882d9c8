//! Check code of a guest's answers. The guest compares it to verify that the recorded answers are unchanged.

use sha2::{Digest as _, Sha256};

use super::{Answer, AnswerValue};
use crate::ids::NodeId;

/// Crockford's Base32 alphabet: letters and digits that are hard to confuse.
const SYMBOLS: &str = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
/// Number of symbols in a code.
const LENGTH: usize = 12;
/// Number of bits that a symbol stands for.
const SYMBOL_BITS: usize = 5;

/// Returns the check code of answers, such as `K7QM-2X9A-0D4T`.
///
/// It encodes the first 60 bits of a SHA-256 hash of their values and notes. The web page on which guests answer
/// (`assets/page/page.js`) computes the same code.
pub fn answer_code<'a>(answers: impl IntoIterator<Item = (&'a NodeId, &'a Answer)>) -> String {
    let answers = answers.into_iter().map(|(question, it)| (question, &it.value, &it.note));
    let mut answers: Vec<(&NodeId, &AnswerValue, &String)> = answers.collect();
    // Sorted by UTF-16 units, as JavaScript sorts texts.
    answers
        .sort_by(|one, other| one.0.as_str().encode_utf16().cmp(other.0.as_str().encode_utf16()));
    short_code(&serde_json::to_string(&answers).unwrap_or_default())
}

/// Returns the first 60 bits of the SHA-256 hash of `text`, such as `K7QM-2X9A-0D4T`.
pub fn short_code(text: &str) -> String {
    let digest = Sha256::digest(text.as_bytes());
    // The first eight bytes of the hash. Each round takes the highest five bits.
    let mut bits = digest.iter().take(8).fold(0_u64, |bits, byte| (bits << 8) | u64::from(*byte));
    let mut code = String::new();
    for position in 0..LENGTH {
        if position > 0 && position % 4 == 0 {
            code.push('-');
        }
        let symbol = usize::try_from(bits >> (64 - SYMBOL_BITS)).unwrap_or_default();
        code.extend(SYMBOLS.chars().nth(symbol));
        bits <<= SYMBOL_BITS;
    }
    code
}
