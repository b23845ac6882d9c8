//! Status from the age of receipts. A sync program that has stopped reports no error, so only time
//! shows it.

use std::collections::BTreeMap;

use itertools::Itertools as _;
use muster_base::{
    ids::MemberId,
    time::{DAY_MS, Timestamp},
};
use muster_model::{
    control::Member,
    snapshot::{Phase, Review, Workspace},
};
use muster_sync::{
    node::state::{
        FolderStatus, PeerDevice, SyncState,
        delivery::{DeliveryStage, is_facilitator},
    },
    transport::folder::FolderKind,
};
use muster_system::local_time;

use super::folder;
use crate::{
    setup::updates,
    text::{advice::Advice, day::format_day_of, i18n::tr, labels},
};

/// Time without a receipt after which Muster no longer assumes that changes travel. It is longer
/// than a weekend.
const MAX_SILENCE_MS: u64 = 3 * DAY_MS;

/// Time without contact after which a new review may have begun.
const OUTDATED_MS: u64 = 30 * DAY_MS;

fn is_long_ago(then: Timestamp, now: Timestamp) -> bool {
    now.0.saturating_sub(then.0) >= MAX_SILENCE_MS
}

/// A workspace with the reports of other devices, at one moment.
#[derive(Debug, Clone, Copy)]
pub struct Silence<'a> {
    pub workspace: &'a Workspace,
    pub sync: &'a SyncState,
    pub now: Timestamp,
}

impl<'a> Silence<'a> {
    /// Returns the time of the user's submission in `review`, if it has waited in a shared folder
    /// for too long.
    pub fn uncollected_since(self, review: &Review) -> Option<Timestamp> {
        let stage = self.sync.deliveries.get(&review.id)?.stage;
        let (submitted, _) = review.lanes.get(&self.workspace.me?)?.submitted.as_ref()?;
        (stage == DeliveryStage::InFolder && is_long_ago(*submitted, self.now))
            .then_some(*submitted)
    }

    /// Returns the time of the last report by any other user of a folder, if that is long ago.
    pub fn folder_silent_since(self, status: &FolderStatus) -> Option<Timestamp> {
        self.silent_since(status.devices.iter().filter_map(|it| self.sync.peers.get(it)))
    }

    /// Returns the time since which nothing has come from `member`, if that is long ago and the
    /// user collects their answers in `review`. Time before they were asked, or before their device
    /// was admitted, doesn't count.
    pub fn member_silent_since(self, review: &Review, member: &Member) -> Option<Timestamp> {
        if !self.is_awaited(review, member) || peers(self.sync, member).any(|it| it.online) {
            return None;
        }
        // The cause is known, and has its own notice.
        if updates::format_of_member(self.sync, member).is_some() {
            return None;
        }
        let reports = peers(self.sync, member).filter_map(|it| it.last_seen);
        // Answers that a colleague has carried come without a receipt.
        let answers = review.lanes.get(&member.id)?.answers.values().map(|it| it.now.at);
        let joined = self.workspace.invites.values().flat_map(|it| &it.joined);
        let admissions = joined
            .filter(|&&(device, _)| member.own_devices().any(|card| card.device == device))
            .map(|(_, admission)| admission.at);
        let mut last = Timestamp::default();
        for time in reports.chain([review.opened, member.joined]).chain(admissions).chain(answers) {
            if !is_long_ago(time, self.now) {
                return None;
            }
            last = last.max(time);
        }
        Some(last)
    }

    /// Returns the time of the last report by another device, if that is long ago. For a user who
    /// can't lead a review, only facilitators count, because the news comes from them.
    pub fn out_of_touch_since(self) -> Option<Timestamp> {
        let sources = self
            .workspace
            .members
            .values()
            .filter(|it| self.workspace.is_facilitating() || is_facilitator(it));
        self.silent_since(sources.flat_map(|it| peers(self.sync, it)))
    }

    /// Tells a respondent that `review`, the latest one here, may have been overtaken while this
    /// device was out of touch.
    pub fn describe_outdated(self, review: &Review) -> Option<String> {
        if self.workspace.is_facilitating() {
            return None;
        }
        // Before its admission, a device knows only its invitation.
        let since =
            if self.workspace.is_provisional { review.opened } else { self.out_of_touch_since()? };
        let today = local_time::local_day(self.now);
        match review.due {
            Some(due) if due < today && review.phase() != Phase::Finished => {
                Some(tr!("delivery-past-due", day = labels::format_day(due)))
            }
            _ if self.now.0.saturating_sub(since.0) >= OUTDATED_MS => {
                Some(tr!("delivery-long-ago", day = format_day_of(since)))
            }
            _ => None,
        }
    }

    /// Returns the time of the last report by any of `devices`, if that is long ago.
    fn silent_since(self, devices: impl Iterator<Item = &'a PeerDevice>) -> Option<Timestamp> {
        let last =
            devices.filter_map(|it| if it.online { Some(self.now) } else { it.last_seen }).max()?;
        is_long_ago(last, self.now).then_some(last)
    }

    /// Returns [`Self::member_silent_since`] for all members.
    pub fn silent_members(self, review: &Review) -> BTreeMap<MemberId, Timestamp> {
        let members = self.workspace.members.values();
        members.filter_map(|it| Some((it.id, self.member_silent_since(review, it)?))).collect()
    }

    /// Names the silent members of `review`, and says what to do.
    pub fn describe_silent(self, review: &Review) -> Option<Advice> {
        let silent = self.silent_members(review);
        let Some(since) = silent.values().max() else {
            return self.describe_silent_invitees(review);
        };
        let day = format_day_of(*since);
        let members = silent.keys().filter_map(|it| self.workspace.members.get(it));
        let names: Vec<&str> = members.map(|it| it.name.as_str()).sorted().collect();
        let remedy = match self.earlier_owner().filter(|it| silent.contains_key(&it.id)) {
            Some(owner) => format!("{}.", tr!("succession-still-owner", name = &owner.name)),
            None if folder::shared_folder(self.sync).is_some() => {
                tr!("delivery-silent-folder").to_owned()
            }
            None => tr!("delivery-silent-file").to_owned(),
        };
        Some(Advice::new(
            tr!("delivery-silent", names = labels::join_names(&names), day = day),
            remedy,
        ))
    }

    /// Names those whom the user has invited to answer, and who haven't been heard from days into
    /// `review`.
    fn describe_silent_invitees(self, review: &Review) -> Option<Advice> {
        let unused = self
            .workspace
            .invites
            .values()
            .filter(|it| !it.revoked && it.joined.is_empty() && it.expires > self.now);
        let own = unused.filter(|it| Some(it.by) == self.workspace.me && !it.dimensions.is_empty());
        let mut names: Vec<&str> = own.map(|it| it.name.as_str()).sorted().dedup().collect();
        // Someone who was invited twice uses only one of the invitations.
        names.retain(|name| {
            self.workspace.invites.values().all(|it| it.name != *name || it.joined.is_empty())
        });
        let is_due = review.phase() == Phase::Collecting && is_long_ago(review.opened, self.now);
        (is_due && !names.is_empty()).then(|| {
            Advice::new(
                tr!("delivery-silent-invited", names = labels::join_names(&names)),
                tr!("delivery-silent-invited-means"),
            )
        })
    }

    /// Names the members with a file in a shared folder that can't be read. A file that may still
    /// be on its way counts only while the user waits for its author's answers in `review`.
    pub fn describe_unreadable(self, review: &Review) -> Option<Advice> {
        let shared = self.sync.folders.iter().filter(|it| it.kind == FolderKind::Shared);
        // The user can settle this alone, whoever wrote the files.
        if let Some(advice) = shared.clone().find_map(folder::on_missing_downloads) {
            return Some(advice);
        }
        let skipped = shared.flat_map(|it| &it.skipped);
        let mut names = Vec::new();
        for member in self.workspace.members.values().filter(|it| self.is_colleague(it)) {
            let mut files = skipped
                .clone()
                .filter(|file| member.own_devices().any(|it| file.is_from(it.device)));
            if files.any(|it| it.is_overdue(self.now) || self.is_awaited(review, member)) {
                names.push(member.name.as_str());
            }
        }
        if names.is_empty() || review.phase() == Phase::Finished {
            return None;
        }
        names.sort_unstable();
        let headline = tr!("delivery-unreadable", names = labels::join_names(&names));
        Some(Advice::new(headline, tr!("delivery-unreadable-remedy")))
    }

    /// Returns an owner who joined before the user, if the user is one too and so may be their
    /// successor.
    fn earlier_owner(self) -> Option<&'a Member> {
        let me = self.workspace.owners().find(|it| Some(it.id) == self.workspace.me)?;
        self.workspace.owners().find(|it| it.seniority < me.seniority)
    }

    /// Returns whether `member` is another current member with Muster.
    fn is_colleague(self, member: &Member) -> bool {
        self.workspace.me != Some(member.id)
            && member.removed.is_none()
            && member.own_devices().next().is_some()
    }

    /// Returns whether the user, as a facilitator, waits for answers from a device of `member`.
    fn is_awaited(self, review: &Review, member: &Member) -> bool {
        review.phase() == Phase::Collecting
            && self.workspace.own_member().is_some_and(is_facilitator)
            && self.is_colleague(member)
            && review.lanes.get(&member.id).is_some_and(|it| it.submitted.is_none())
    }
}

/// Returns the known sync state of each device of `member`.
pub fn peers<'a>(sync: &'a SyncState, member: &'a Member) -> impl Iterator<Item = &'a PeerDevice> {
    member.devices.iter().filter_map(|it| sync.peers.get(&it.device))
}
