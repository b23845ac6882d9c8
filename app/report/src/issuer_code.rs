//! The code by which a reader recognises the device that saved a report.

use std::{fmt, str::FromStr};

use muster_base::ids::DeviceId;
use muster_core::text::i18n::tr;

const GROUPS: usize = 6;
const GROUP_DIGITS: usize = 5;

/// A hash of a device's public key, as 30 digits that can be read out in any language.
///
/// It has almost 100 bits, because a forger has unlimited time to search for another key with the
/// same code.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct IssuerCode([u64; GROUPS]);

/// A text that isn't an issuer code.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("{}", tr!("report-check-malformed-code"))]
pub struct MalformedCode;

impl IssuerCode {
    /// Returns the code of `device`.
    pub fn of(device: DeviceId) -> Self {
        let hash = blake3::derive_key("muster issuer v1", device.as_bytes());
        let mut groups = [0; GROUPS];
        for (group, bytes) in groups.iter_mut().zip(hash.chunks(5)) {
            *group = bytes.iter().fold(0, |number, it| (number << 8) | u64::from(*it)) % 100_000;
        }
        Self(groups)
    }

    /// Returns sentences for the issuer: the code, and how readers use it.
    pub fn instructions(self) -> [String; 2] {
        [tr!("report-issuer", code = self.to_string()), tr!("report-issuer-means").to_owned()]
    }
}

impl fmt::Display for IssuerCode {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0.map(|it| format!("{it:0GROUP_DIGITS$}")).join("-"))
    }
}

impl FromStr for IssuerCode {
    type Err = MalformedCode;

    /// Reads a complete code. Spaces and punctuation are ignored.
    fn from_str(text: &str) -> Result<Self, MalformedCode> {
        let digits: Vec<char> = text.chars().filter(|it| it.is_alphanumeric()).collect();
        if digits.len() != GROUPS * GROUP_DIGITS {
            return Err(MalformedCode);
        }
        let mut groups = [0; GROUPS];
        for (group, part) in groups.iter_mut().zip(digits.chunks(GROUP_DIGITS)) {
            *group = String::from_iter(part).parse().or(Err(MalformedCode))?;
        }
        Ok(Self(groups))
    }
}
