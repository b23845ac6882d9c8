//! Sentences about data and devices of other versions.

use std::collections::BTreeSet;

use muster_model::{
    ids::MemberId,
    refusal::Refusal,
    rights::Permission,
    version::{Unreadable, Version},
    workspace::{Review, Workspace},
};
use muster_sync::node::state::SyncedWorkspace;

use super::{advice::Advice, i18n::tr, labels};

/// Explanation of why the version of a workspace makes it read-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct VersionNotice {
    pub text: &'static str,
    /// Whether the user can end that with an upgrade.
    pub offers_upgrade: bool,
}

impl VersionNotice {
    /// Returns `None` if the version is no obstacle, or this device isn't a member's.
    pub fn new(workspace: &Workspace) -> Option<Self> {
        workspace.me?;
        let is_older = workspace.check_version().err()? == Refusal::NeedsUpgrade;
        let offers_upgrade = is_older && workspace.may(Permission::Upgrade).is_ok();
        let text = if offers_upgrade {
            tr!("versions-notice-upgrade")
        } else if is_older {
            tr!("versions-notice-wait")
        } else {
            tr!("versions-notice-newer")
        };
        Some(Self { text, offers_upgrade })
    }
}

/// Returns what is shown in place of `review` if it needs a newer program.
pub fn describe_newer_review(workspace: &Workspace, review: &Review) -> Option<Advice> {
    workspace.check_readable(review.id).err()?;
    let headline = tr!("versions-review-newer", review = &review.title);
    Some(Advice::new(headline, tr!("versions-review-newer-remedy")))
}

/// Counts unreadable entries and names their author. The sentence has no full stop.
pub fn describe_unreadable(it: &Unreadable) -> String {
    match &it.by {
        None => tr!("versions-unreadable-records", n = it.count),
        Some(by) if it.is_newer => tr!("versions-unreadable-newer", n = it.count, by = by),
        Some(by) => tr!("versions-unreadable-invalid", n = it.count, by = by),
    }
}

/// Describes the unreadable entries that may have been meant for `review`, in full sentences.
pub fn describe_unreadable_in(workspace: &Workspace, review: &Review) -> Option<String> {
    let all = workspace.unreadable_in(review).into_iter();
    let sentences: Vec<String> = all.map(|it| format!("{}.", describe_unreadable(it))).collect();
    (!sentences.is_empty()).then(|| sentences.join(" "))
}

/// Returns the members with a device whose last greeting or receipt came from an older program than this one.
pub fn outdated_members(synced: &SyncedWorkspace) -> BTreeSet<MemberId> {
    let is_older = |it: Version| !it.supports(Version::CURRENT);
    let devices = synced.sync.peers.values().filter(|it| it.version.is_some_and(is_older));
    devices.map(|it| it.member).collect()
}

/// Names the [`outdated_members`], in full sentences.
pub fn describe_outdated(synced: &SyncedWorkspace) -> Option<String> {
    let members = outdated_members(synced).into_iter();
    let mut names: Vec<String> =
        members.map(|it| labels::member_name(&synced.workspace, it)).collect();
    names.sort();
    (!names.is_empty()).then(|| tr!("versions-outdated", names = names.join(", ")))
}
