//! Fills in the [`DeviceNews`] of the snapshot from receipts and connections.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use muster_base::{
    ids::{DeviceId, MemberId, ReviewId},
    time::Date,
};
use muster_model::{
    content::action::ActionAssignee,
    control::{Member, ReviewState, op::DeviceCard},
    snapshot::news::DeviceNews,
};

use super::OpenWorkspace;
use crate::node::clock;

impl OpenWorkspace {
    /// Changes the snapshot only if the news differ, because front ends compare it by pointer.
    pub(super) fn update_news(&mut self) {
        let mut news = DeviceNews::default();
        let due_dates = self.due_dates_by_owner();
        for member in self.workspace.members.values().filter(|it| it.removed.is_none()) {
            for card in member.own_devices() {
                let reviews: BTreeSet<_> = self.unsent_on(card.device).into_keys().collect();
                if !reviews.is_empty() {
                    news.unsent.insert(card.device, reviews);
                }
            }
            if self.workspace.me != Some(member.id)
                && let Some(due) = due_dates.get(&member.id)
                && let Some(heard) = self.last_heard_from(member, due)
                && due.last().is_some_and(|it| heard <= *it)
            {
                news.last_heard.insert(member.id, heard);
            }
        }
        if news != self.workspace.news {
            Arc::make_mut(&mut self.workspace).news = news;
        }
    }

    /// Returns the number of unsent answers that `device` has reported in each running review. A
    /// report from before its last Send is outdated.
    pub(super) fn unsent_on(&self, device: DeviceId) -> BTreeMap<ReviewId, usize> {
        let Some(receipt) = self.receipts.get(&device) else { return BTreeMap::new() };
        let mut unsent = receipt.unsent.clone();
        unsent.retain(|id, _| {
            let Some(review) = self.replica.control().review(*id) else { return false };
            let all = review.lanes.values().flat_map(|it| &it.submissions);
            let sent: Vec<_> = all.filter(|it| it.device == device).map(|it| it.op).collect();
            let is_outdated = !sent.is_empty()
                && receipt
                    .holdings
                    .certainly_missing(self.replica.index())
                    .any(|it| sent.contains(&it));
            review.state != ReviewState::Closed && review.removed.is_none() && !is_outdated
        });
        unsent
    }

    /// Returns the due dates of each member's open actions.
    fn due_dates_by_owner(&self) -> BTreeMap<MemberId, BTreeSet<Date>> {
        let mut dates: BTreeMap<MemberId, BTreeSet<Date>> = BTreeMap::new();
        for action in self.workspace.plans.values().flat_map(|it| it.work()) {
            if let Some(ActionAssignee::Member(owner)) = action.owner
                && !action.is_closed()
            {
                dates.entry(owner).or_default().extend(action.due);
            }
        }
        dates
    }

    /// Returns the day up to which this device has the work of `member`; `None` if they have no
    /// device. The one that they used last counts, so that an abandoned computer raises no doubt.
    fn last_heard_from(&self, member: &Member, due: &BTreeSet<Date>) -> Option<Date> {
        let days = member.own_devices().map(|it| self.last_heard_on(it, due));
        Some(days.max()?.unwrap_or_else(|| member.joined.date()))
    }

    fn last_heard_on(&self, card: &DeviceCard, due: &BTreeSet<Date>) -> Option<Date> {
        let today = clock::now().date();
        if self.links.values().any(|it| it.endpoint == card.endpoint) {
            return Some(today);
        }
        let connected = self.last_seen.get(&card.device).map(|it| it.at.date());
        let Some(receipt) = self.receipts.get(&card.device) else { return connected };
        let written = receipt.written.date();
        // A receipt may have overtaken the work that it lists. Finding that out reads the whole
        // index, so it is left out where the receipt settles no due date.
        let settles_any = due.iter().any(|it| *it < written && connected <= Some(*it));
        let is_doubtful =
            written > today || settles_any && receipt.holdings.exceeds(self.replica.index());
        if is_doubtful { connected } else { connected.max(Some(written)) }
    }
}
