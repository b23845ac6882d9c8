//! Tells the user once of a fault that has kept the background process from syncing for two days.

use std::path::Path;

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
        match (health, self.fault) {
            (Health::Working, _) => self.set_fault(None),
            (Health::Faulty, None) => {
                self.set_fault(Some(SyncFault { since: now, is_notified: false }));
            }
            // Last week's fault may be over, and today's may only be a keychain that starts late.
            (Health::Faulty, Some(known))
                if !known.is_notified
                    && has_waited_too_long(known.since, now)
                    && self.started.elapsed() >= GRACE =>
            {
                self.notify(known).await;
            }
            (Health::Faulty | Health::Unknown, _) => {}
        }
    }

    async fn notify(&mut self, fault: SyncFault) {
        // This comes first, because the end of a turn cancels the wait for the desktop's reply.
        self.set_fault(Some(SyncFault { is_notified: true, ..fault }));
        let text = with_locale(self.window.locale(self.data_dir), describe_lasting_fault);
        if let Err(err) = show(text, self.background, self.data_dir, None).await {
            tracing::debug!(%err, "no notification can be shown");
            self.set_fault(Some(fault));
        }
    }

    fn set_fault(&mut self, fault: Option<SyncFault>) {
        if fault != self.fault {
            self.fault = fault;
            if let Err(err) = self.background.set_fault(fault) {
                tracing::warn!(%err, "the next login won't know since when sync has failed");
            }
        }
    }
}
