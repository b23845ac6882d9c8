//! The number of the data format. Logs, bundles, request files, tickets and connections name theirs, and any other is
//! refused as a whole.

use std::cmp::Ordering;

/// The only format that this program reads and writes. It rises in a release that changes what is stored or exchanged,
/// or gives the same inputs another figure.
pub const FORMAT: u8 = 3;

/// The age of data that doesn't have this program's [`FORMAT`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum OtherFormat {
    Older,
    Newer,
}

impl OtherFormat {
    /// Compares the version number of a file with the one that this program writes; `None` if they are equal.
    pub fn compare(found: u8, own: u8) -> Option<Self> {
        match found.cmp(&own) {
            Ordering::Less => Some(Self::Older),
            Ordering::Equal => None,
            Ordering::Greater => Some(Self::Newer),
        }
    }
}
