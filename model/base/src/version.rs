//! The number of the data format, which logs, bundles, request files, receipts, tickets and
//! connections state.
//!
//! `docs/protocol.md`, “Versions”, says what may change within a format.

use std::cmp::Ordering;

/// The format that this program writes. It rises only if everyone in a team has to update.
pub const FORMAT: u8 = 5;

/// The oldest format that this program reads: that of Muster 0.3.0.
pub const OLDEST_FORMAT: u8 = 3;

/// The age of data or of a device that doesn't have this program's [`FORMAT`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, serde::Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum OtherFormat {
    Older,
    Newer,
}

impl OtherFormat {
    /// Compares `format` with [`FORMAT`]; `None` if they are equal.
    pub fn of(format: u8) -> Option<Self> {
        match format.cmp(&FORMAT) {
            Ordering::Less => Some(Self::Older),
            Ordering::Equal => None,
            Ordering::Greater => Some(Self::Newer),
        }
    }
}

/// Checks that this program reads data in `format`.
pub fn check_readable(format: u8) -> Result<(), OtherFormat> {
    match format {
        ..OLDEST_FORMAT => Err(OtherFormat::Older),
        OLDEST_FORMAT..=FORMAT => Ok(()),
        _ => Err(OtherFormat::Newer),
    }
}
