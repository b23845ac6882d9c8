//! The number of the data format, which logs, bundles, request files, receipts, tickets and
//! connections state.
//!
//! `docs/protocol.md`, “Versions”, says what needs a new format. Within one, data only grows:
//!
//! | To change | Do | An older Muster |
//! |---|---|---|
//! | A fact about an action, a finding or the plan | add a key under `action` or `follow-up` | keeps it and passes it on, in silence |
//! | Any other fact | add a dossier key, an operation, a subject of free text or a kind of envelope | does the same. If a current device of a current facilitator wrote it, it asks for an update before its user signs |
//! | A rule of rating or scoring | change the code, and keep no old rule | shows the signed result, beside its own if that differs |
//! | The wording of a framework | edit the pack | reads the pack from the log or the invitation's file |
//!
//! - **Operations and stored values never gain a field or a variant**, and a key never changes its
//!   meaning. An older program would ignore such an operation, or drop the field when it rewrites
//!   the value. A variant that is stored only under a new key is safe: an older program never reads
//!   it.
//! - A respondent's new entry blocks nothing, or any member could stop a review. So it must not be
//!   able to change a result.
//! - An older program doesn't copy unknown facts to a new edition or organisation. They stay where
//!   they were written.
//! - A pack with an unknown *rule* gives its reviews no result, and nobody can answer them without
//!   an update.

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
