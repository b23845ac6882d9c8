//! Starts background sync as soon as there is something to sync, because a shutdown or a crash may
//! skip the closing.

use std::io;

use muster_core::text::i18n::tr;
use muster_sync::format::direct_sync::Consent;
use muster_system::background::{BackgroundState, BackgroundSync};

use super::App;
use crate::state::toasts::ToastKind;

#[derive(Debug)]
pub(super) struct Background {
    sync: BackgroundSync,
    /// Whether this window has started it, if it is on.
    is_resumed: bool,
}

impl App {
    /// Lets the window offer and start background sync.
    pub fn use_background(&mut self, sync: BackgroundSync) {
        self.state.background = sync.state();
        self.background = Some(Background { sync, is_resumed: false });
    }

    /// Resumes background sync, once there is something to sync.
    pub(super) fn follow_background(&mut self, now: f64) {
        if self.background.as_ref().is_some_and(|it| !it.is_resumed) {
            self.resume_background(now);
        }
    }

    pub(super) fn resume_background(&mut self, now: f64) {
        let Some(background) = &mut self.background else { return };
        if self.node_state.workspaces.values().any(|it| it.needs_sync()) {
            background.is_resumed = true;
            let sync = &background.sync;
            let result = sync.resume(self.bridge.now()).map(|()| sync.state());
            self.show_background(result, now);
        }
    }

    pub(super) fn set_background(&mut self, consent: Consent, now: f64) {
        let Some(Background { sync, .. }) = &self.background else { return };
        let result = sync.set_consent(consent, self.bridge.now()).map(|()| sync.state());
        if let (Consent::Declined, Err(err)) = (consent, &result) {
            self.state.background = sync.state();
            self.state.toasts.show(
                ToastKind::Warning,
                tr!("delivery-background-stays"),
                &err.to_string(),
                now,
            );
            return;
        }
        self.show_background(result, now);
    }

    fn show_background(&mut self, result: io::Result<BackgroundState>, now: f64) {
        self.state.background = result.unwrap_or_else(|err| {
            tracing::warn!(%err, "background sync can't be set up");
            self.state.toasts.show(
                ToastKind::Warning,
                tr!("delivery-background-refused"),
                tr!("delivery-background-use-email"),
                now,
            );
            BackgroundState::Off
        });
    }
}
