//! Tells the user once of a fault that has kept the background process from syncing for two days.

use std::path::Path;

use muster_base::time::Timestamp;
use muster_core::{
    collect::background::Health, collect::delivery::has_waited_too_long,
    next_step::notification::describe_lasting_fault, text::i18n::with_locale,
};
use muster_sync::node::clock;
use muster_system::background::{BackgroundSync, SyncFault};
use tokio::time::{Instant, timeout};

use super::notifier::{GRACE, LOOK_INTERVAL, show};
use crate::{session::CliSession, window::Window};

pub(super) struct LastingFault<'a> {
    background: &'a BackgroundSync,
    data_dir: &'a Path,
    window: &'a dyn Window,
    /// It is also kept here, because the fault may be a full disk.
    fault: Option<SyncFault>,
    started: Instant,
}

impl<'a> LastingFault<'a> {
    pub(super) fn new(
        background: &'a BackgroundSync,
        data_dir: &'a Path,
        window: &'a dyn Window,
    ) -> Self {
        Self { background, data_dir, window, fault: background.fault(), started: Instant::now() }
    }

    /// Returns whether the user has been told of the present fault.
    pub(super) fn has_lasted(&self) -> bool {
        self.fault.is_some_and(|it| it.is_notified)
    }

    /// Follows the health of the node.
    pub(super) async fn watch(&mut self, session: &CliSession) -> ! {
        let mut changes = session.node().watch_state();
        loop {
            let health = Health::of(&session.node_state());
            self.note(health).await;
            let is_pending = health == Health::Faulty && !self.has_lasted();
            let wait = if is_pending { GRACE } else { LOOK_INTERVAL };
            let outcome = timeout(wait, changes.wait_for(|it| Health::of(it) != health)).await;
            if outcome.is_ok_and(|it| it.is_err()) {
                // The node has stopped, which ends the turn.
                std::future::pending::<()>().await;
            }
        }
    }

    /// Notes the present `health`, and notifies the user when that is due.
    pub(super) async fn note(&mut self, health: Health) {
        let now = clock::now();
        let fault = match (health, self.fault) {
            (Health::Working, _) => None,
            (Health::Unknown, known) => known,
            (Health::Faulty, None) => Some(SyncFault { since: now, is_notified: false }),
            (Health::Faulty, Some(known)) => {
                let is_notified = known.is_notified || self.notify_if_due(known.since, now).await;
                Some(SyncFault { is_notified, ..known })
            }
        };
        if fault != self.fault {
            self.fault = fault;
            if let Err(err) = self.background.set_fault(fault) {
                tracing::warn!(%err, "the next login won't know since when sync has failed");
            }
        }
    }

    /// Returns whether the notification was shown.
    async fn notify_if_due(&self, since: Timestamp, now: Timestamp) -> bool {
        // Last week's fault may be over, and today's may only be a keychain that starts late.
        if !has_waited_too_long(since, now) || self.started.elapsed() < GRACE {
            return false;
        }
        let text = with_locale(self.window.locale(self.data_dir), describe_lasting_fault);
        let shown = show(text, self.background, self.data_dir, None).await;
        shown.inspect_err(|err| tracing::debug!(%err, "no notification can be shown")).is_ok()
    }
}
