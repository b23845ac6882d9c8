//! What other devices have reported about work that this one lacks. Unlike the rest of a snapshot it
//! doesn't follow from the log, so no result depends on it.

use std::collections::{BTreeMap, BTreeSet};

use muster_base::{
    ids::{DeviceId, MemberId, ReviewId},
    time::Date,
};

use super::{Phase, Review, Workspace};
use crate::{
    content::action::{Action, ActionAssignee},
    control::Member,
};

/// The reports of the members' other devices. The node fills it in.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct DeviceNews {
    /// The reviews in which each device has drafts.
    pub unsent: BTreeMap<DeviceId, BTreeSet<ReviewId>>,
    /// The day, in UTC, up to which this device has a member's work. It lists only members with an
    /// open action that is due on that day or later.
    pub last_heard: BTreeMap<MemberId, Date>,
}

impl Workspace {
    /// Returns the other devices of `member` that have drafts in `review`.
    pub fn devices_with_drafts(&self, review: &Review, member: MemberId) -> Vec<DeviceId> {
        let cards = self.members.get(&member).into_iter().flat_map(Member::own_devices);
        let mut devices: Vec<DeviceId> = cards.map(|it| it.device).collect();
        devices.retain(|device| {
            review.phase() != Phase::Finished
                && self.news.unsent.get(device).is_some_and(|it| it.contains(&review.id))
        });
        devices
    }

    /// Returns the day of the last news from the owner of `action`, if they may have done it in time
    /// without this device knowing.
    pub fn no_news_since(&self, action: &Action) -> Option<Date> {
        let Some(ActionAssignee::Member(owner)) = &action.owner else { return None };
        let heard = *self.news.last_heard.get(owner)?;
        (heard <= action.due?).then_some(heard)
    }
}
