//! Reads what Muster 0.3.0 wrote. Envelopes have the same layout today, but its receipts and local
//! values state no format.

use serde::de::DeserializeOwned;

use super::encoding::decode_exact;

/// Version of its bundles. Those of all later formats have one layout.
pub(super) const BUNDLE_VERSION: u8 = 4;

/// Returns the format of a receipt or local value that states none.
pub(crate) fn implied_format() -> u8 {
    3
}

/// Decodes the optional receipt at the end of a bundle. It lacks its format and an empty list of
/// counts.
pub(super) fn decode_bundle_end<T: DeserializeOwned>(content: &[u8]) -> Option<T> {
    decode_exact(content).or_else(|| decode_exact(&[content, &[implied_format(), 0]].concat()))
}
