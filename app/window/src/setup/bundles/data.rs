//! Reading of bundles, and descriptions of their content.

use muster_core::text::{advice, i18n::tr, labels};
use muster_sync::{
    format::bundle::{BundleCover, BundleSource, MAX_BUNDLE, RequestFile},
    replica::BundleSummary,
};
use muster_system::input_files;

use crate::files::{self, describe_failure};

/// A bundle file whose content is still locked.
#[derive(Debug)]
pub struct LockedBundle {
    /// Name of the file.
    pub name: String,
    pub file: BundleSource,
    /// Unencrypted header.
    pub cover: BundleCover,
}

/// Opens the bundle at `path`. A file of another kind is refused after its first bytes.
pub fn read_bundle_file(path: &std::path::Path) -> Result<LockedBundle, String> {
    let opened = input_files::open_file(path).and_then(BundleSource::open);
    let (file, start) = opened.map_err(|err| files::not_read(path, MAX_BUNDLE, &err))?;
    if RequestFile::is_request(&start) {
        return Err(tr!("bundles-is-request").to_owned());
    }
    let cover = file.cover().map_err(|err| describe_failure(&advice::on_bundle(&err)))?;
    Ok(LockedBundle { name: files::name_of(path), file, cover })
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
