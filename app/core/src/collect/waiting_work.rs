//! The status of the user's ticks, comments and signatures until a facilitator has them. They follow
//! the rule for answers: delivery is promised for two days, and email is the way out.

use muster_base::time::Timestamp;
use muster_sync::node::state::{
    Route, SyncedWorkspace,
    delivery::{DeliveryStage, WaitingWork},
};
use muster_system::background::BackgroundState;

use super::delivery::{EmailOffer, has_waited_too_long, keeps_trying};
use crate::text::{day::format_day_of, i18n::tr, labels};

/// Whereabouts of work that hasn't left for a facilitator.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct WorkStatus {
    pub work: WaitingWork,
    pub sentence: String,
    pub email: EmailOffer,
}

impl WorkStatus {
    /// Returns `None` if nothing waits, or if answers wait too: their status covers the rest.
    pub fn of(
        synced: &SyncedWorkspace,
        background: BackgroundState,
        now: Timestamp,
    ) -> Option<Self> {
        let SyncedWorkspace { workspace, sync } = synced;
        let work = sync.waiting_work.filter(|it| has_not_left(it.delivery.stage))?;
        if sync.deliveries.values().any(|it| has_not_left(it.stage)) {
            return None;
        }
        let name = labels::member_name(workspace, work.delivery.facilitator);
        let is_promised = keeps_trying(sync, background)
            && sync.route() != Route::Missing
            && !has_waited_too_long(work.since, now);
        let (sentence, email) = if is_promised {
            (tr!("delivery-work-later", name = name), EmailOffer::Instead)
        } else {
            let day = format_day_of(work.since);
            (tr!("delivery-work-stuck", name = name, day = day), EmailOffer::Needed)
        };
        Some(Self { work, sentence, email })
    }
}

/// Returns whether something at `stage` is in no place from which a facilitator collects it.
pub(super) fn has_not_left(stage: DeliveryStage) -> bool {
    match stage {
        DeliveryStage::Saved | DeliveryStage::InUnusedFolder | DeliveryStage::WithColleague(_) => {
            true
        }
        DeliveryStage::Leaving
        | DeliveryStage::InBundle
        | DeliveryStage::InFolder
        | DeliveryStage::Delivered => false,
    }
}
