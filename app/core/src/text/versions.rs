//! Sentences about data that this version can't read.

use muster_base::version::OtherFormat;
use muster_model::snapshot::{Review, Workspace, compatibility::Unreadable};

use super::{advice::Advice, i18n::tr};

/// Refuses `what`, the subject of the sentence. The sentence has no full stop.
pub(crate) fn describe_other_format(what: &str, format: OtherFormat) -> String {
    match format {
        OtherFormat::Older => tr!("versions-older", what = what),
        OtherFormat::Newer => tr!("versions-newer", what = what),
    }
}

/// Says that the data directory has a workspace in another format. The sentence has no full stop.
pub fn describe_other_workspace(format: OtherFormat) -> String {
    describe_other_format(tr!("versions-workspace"), format)
}

/// Returns what is shown in place of `review` if it needs a newer program.
pub fn describe_newer_review(workspace: &Workspace, review: &Review) -> Option<Advice> {
    workspace.check_readable(review.id).err()?;
    let headline = tr!("versions-review-newer", review = &review.title);
    Some(Advice::new(headline, tr!("versions-review-newer-remedy")))
}

/// Counts unreadable entries and names their author. The sentence has no full stop.
pub fn describe_unreadable(it: &Unreadable) -> String {
    tr!("versions-unreadable-invalid", n = it.count, by = &it.by)
}

/// Describes the unreadable entries that may have been meant for `review`, in full sentences.
pub fn describe_unreadable_in(workspace: &Workspace, review: &Review) -> Option<String> {
    let all = workspace.unreadable_in(review).into_iter();
    let sentences: Vec<String> = all.map(|it| format!("{}.", describe_unreadable(it))).collect();
    (!sentences.is_empty()).then(|| sentences.join(" "))
}
