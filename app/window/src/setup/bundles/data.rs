//! Reading of bundles, and descriptions of their content.

use muster_core::text::{advice, i18n::tr, labels};
use muster_sync::{
    format::bundle::{BundleCover, MAX_BUNDLE},
    replica::BundleSummary,
};

use crate::files::{self, describe_failure};

/// A bundle file whose content is still locked.
#[derive(Debug)]
pub struct LockedBundle {
    /// Name of the file.
    pub name: String,
    pub bytes: Vec<u8>,
    /// Unencrypted header.
    pub cover: BundleCover,
}

/// Checks whether a file that begins with `first_bytes` is a bundle.
pub fn check_start(first_bytes: &[u8]) -> Result<(), String> {
    if muster_sync::format::bundle::RequestFile::is_request(first_bytes) {
        return Err(tr!("bundles-is-request").to_owned());
    }
    BundleCover::check_start(first_bytes).map_err(|err| describe_failure(&advice::on_bundle(&err)))
}

/// Reads the bundle at `path`. A file of another kind is refused after its first bytes.
pub fn read_bundle_file(path: &std::path::Path) -> Result<LockedBundle, String> {
    let file = files::read_checked(path, MAX_BUNDLE, check_start)?;
    let (cover, _locked) = BundleCover::parse_cover(&file.bytes)
        .map_err(|err| describe_failure(&advice::on_bundle(&err)))?;
    Ok(LockedBundle { name: file.name, bytes: file.bytes, cover })
}

/// Returns the changes in a bundle on one line: answers, people, reviews, decisions and conflicts.
pub fn describe_changes(summary: &BundleSummary) -> String {
    if summary.new == 0 && summary.new_files == 0 {
        return tr!("bundles-nothing-new").to_owned();
    }
    let changes = &summary.changes;
    let people = changes.people.len();
    let reviews = changes.reviews.len();
    let parts = [
        (changes.answers > 0).then(|| tr!("bundles-n-answers", n = changes.answers)),
        (people > 0).then(|| tr!("bundles-n-people", n = people)),
        (reviews > 0).then(|| tr!("bundles-n-reviews", n = reviews)),
        (changes.decisions > 0).then(|| tr!("bundles-n-decisions", n = changes.decisions)),
        (changes.conflicts > 0).then(|| tr!("bundles-n-conflicts", n = changes.conflicts)),
    ];
    let mut parts: Vec<String> = parts.into_iter().flatten().collect();
    if parts.is_empty() {
        parts.push(tr!("bundles-n-changes", n = summary.new + summary.new_files));
    }
    format!("+{}", parts.join(", "))
}

/// Returns the details of a bundle: new names, and the number of changes that can't be read yet.
pub fn describe_details(summary: &BundleSummary) -> Vec<String> {
    let mut out = Vec::new();

    if !summary.changes.people.is_empty() {
        out.push(tr!("bundles-new-people", names = labels::join_names(&summary.changes.people)));
    }
    if !summary.changes.reviews.is_empty() {
        out.push(tr!("bundles-new-reviews", names = labels::join_names(&summary.changes.reviews)));
    }
    if summary.unread > 0 {
        out.push(tr!("bundles-unread", n = summary.unread));
    }
    out
}
