//! The recovery code: the seed of an identity that is kept on paper. A device stores it only until
//! its user has written it down.
//!
//! It receives keys like an owner's device, and its signature admits a device as an owner's. So the
//! code and any copy of the workspace restore it.
//!
//! Source of the alphabet: Crockford's base32, <https://www.crockford.com/base32.html>. The
//! checksum is our own.

use std::fmt;

use data_encoding::{Encoding, Specification};
use muster_base::ids::DeviceId;
use muster_model::control::op::DeviceCard;
use zeroize::{ZeroizeOnDrop, Zeroizing};

use super::Identity;
use crate::format::keys;

/// Reason why a text isn't a recovery code.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RecoveryError {
    /// It has the wrong length, or characters that no code has.
    NotACode,
    /// It has the form of a code, but its checksum is wrong.
    Mistyped,
}

/// The secret behind a recovery code: 128 random bits.
#[derive(Clone, PartialEq, Eq, ZeroizeOnDrop)]
pub struct RecoverySecret([u8; 16]);

/// Letters and digits in a code: 128 secret bits and 12 to check them.
const CODE_LENGTH: usize = 28;

/// Returns the base32 encoding of codes. Letters that look like others (I, L, O) or make words (U)
/// are left out. When reading, O counts as 0, I and L as 1.
#[expect(clippy::expect_used, reason = "the specification never changes")]
fn code_encoding() -> Encoding {
    let mut code = Specification::new();
    code.symbols.push_str("0123456789ABCDEFGHJKMNPQRSTVWXYZ");
    code.ignore.push_str("- \t\r\n");
    code.translate.from.push_str("abcdefghjkmnpqrstvwxyzOoIiLl");
    code.translate.to.push_str("ABCDEFGHJKMNPQRSTVWXYZ001111");
    code.encoding().expect("every character has one meaning")
}

impl RecoverySecret {
    /// Wraps the secret of a code, without its checksum. A new secret has to be random.
    pub const fn from_bytes(bytes: [u8; 16]) -> Self {
        Self(bytes)
    }

    /// Returns the code, `XXXX-XXXX-XXXX-XXXX-XXXX-XXXX-XXXX`.
    pub fn to_text(&self) -> String {
        let code = Zeroizing::new(code_encoding().encode(&*self.with_checksum()));
        let groups = (0..CODE_LENGTH).step_by(4).filter_map(|it| code.get(it..it + 4));
        groups.collect::<Vec<_>>().join("-")
    }

    /// Returns the text of a file that keeps `code`, with a comment that names its workspace.
    pub fn file_text(code: &str, workspace_name: &str) -> String {
        format!(
            "{code}\n# Recovery code of “{workspace_name}” in Muster. Keep it away from the computer.\n"
        )
    }

    /// Reads a code. Case, spaces and dashes don't matter; lines that begin with `#` are comments.
    pub fn parse(text: &str) -> Result<Self, RecoveryError> {
        let lines = text.trim_start_matches('\u{feff}').lines();
        let text: Zeroizing<String> =
            Zeroizing::new(lines.filter(|it| !it.trim_start().starts_with('#')).collect());
        // In base32 the 18 bytes take 29 characters. The last is always 0, so `to_text` leaves it
        // out.
        let whole = Zeroizing::new([text.as_bytes(), b"0"].concat());
        let bytes = code_encoding().decode(&whole).map(Zeroizing::new);
        let bytes = bytes.ok().ok_or(RecoveryError::NotACode)?;
        let (secret, _) = bytes.split_first_chunk().ok_or(RecoveryError::NotACode)?;
        let recovery = Self(*secret);
        let expected = recovery.with_checksum();
        if bytes.len() != expected.len() {
            Err(RecoveryError::NotACode)
        } else if *bytes == *expected {
            Ok(recovery)
        } else {
            Err(RecoveryError::Mistyped)
        }
    }

    /// Returns the public signing key.
    pub fn device_id(&self) -> DeviceId {
        self.identity().device_id()
    }

    /// Returns the public keys, for the control history.
    pub fn card(&self) -> DeviceCard {
        self.identity().device_card("")
    }

    /// Returns the keys that sign for the code, and open what is sealed for it.
    pub fn identity(&self) -> Identity {
        Identity::from_seed(*keys::derive_key(&self.0, b"muster recovery v1", "seed"))
    }

    /// Returns the secret, 12 bits that check it and 4 that are zero.
    fn with_checksum(&self) -> Zeroizing<[u8; 18]> {
        let check = blake3::derive_key("muster recovery check v1", &self.0);
        let tail = check.into_iter().zip([0xff, 0xf0]).map(|(byte, mask)| byte & mask);
        let mut out = Zeroizing::new([0; 18]);
        out.iter_mut().zip(self.0.into_iter().chain(tail)).for_each(|(to, from)| *to = from);
        out
    }
}

impl fmt::Debug for RecoverySecret {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Recovery({})", self.device_id().short())
    }
}
