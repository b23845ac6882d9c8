//! Sentences about data that this version can't read.

use std::collections::BTreeMap;

use muster_base::version::OtherFormat;
use muster_model::snapshot::{Review, Workspace};
use muster_system::machine_settings::download_address;

use super::{advice::Advice, i18n::tr, labels};

/// Adds the [`download_address`], if there is one, to a `sentence` that asks for an update. A full
/// stop stays at the end.
pub fn with_download_address(sentence: &str) -> String {
    let Some(url) = download_address() else { return sentence.to_owned() };
    let text = sentence.trim_end_matches('.');
    let end = if text == sentence { "" } else { "." };
    format!("{text} ({}){end}", tr!("versions-download", url = url))
}

/// Refuses `what`, the subject of the sentence. The sentence has no full stop.
pub(crate) fn describe_other_format(what: &str, format: OtherFormat) -> String {
    match format {
        OtherFormat::Older => tr!("versions-older", what = what),
        OtherFormat::Newer => with_download_address(&tr!("versions-newer", what = what)),
    }
}

/// Says that the data directory has a workspace in another format. The sentence has no full stop.
pub fn describe_other_workspace(format: OtherFormat) -> String {
    describe_other_format(tr!("versions-workspace"), format)
}

/// Says who has to update, given that the people called `names` have a Muster of another `format`.
pub fn describe_update(names: &[&str], format: OtherFormat) -> Advice {
    let n = names.len();
    let names = labels::join_names(names);
    match format {
        OtherFormat::Older => Advice::new(
            tr!("versions-they-update", names = names, n = n),
            with_download_address(tr!("versions-they-update-means")),
        ),
        OtherFormat::Newer => Advice::new(
            tr!("versions-you-update", names = names),
            with_download_address(tr!("versions-you-update-means")),
        ),
    }
}

/// Returns what is shown in place of `review` if it needs a newer program.
pub fn describe_newer_review(workspace: &Workspace, review: &Review) -> Option<Advice> {
    workspace.check_readable(review.id).err()?;
    let headline = tr!("versions-review-newer", review = &review.title);
    Some(Advice::new(headline, with_download_address(tr!("versions-review-newer-remedy"))))
}

/// Counts the unknown entries of each author, for `muster verify`. The sentences have no full
/// stops.
pub fn describe_unreadable(workspace: &Workspace) -> Vec<String> {
    let mut counts: BTreeMap<&str, usize> = BTreeMap::new();
    for entries in &workspace.compatibility.unreadable {
        *counts.entry(&entries.by).or_default() += entries.count;
    }
    counts.into_iter().map(|(by, n)| tr!("versions-unreadable", n = n, by = by)).collect()
}
