//! Shows each notification of the background process once.

use std::{
    collections::BTreeSet,
    fs::{self, File},
    io::{self, Write as _},
    path::{Path, PathBuf},
    time::Duration,
};

use muster_base::ids::{ReviewId, WorkspaceId};
use muster_core::{
    next_step::{Situation, notification::Notification},
    text::i18n::with_locale,
};
use muster_sync::node::{clock, state::NodeState};
use muster_system::{
    background::{BackgroundState, BackgroundSync, turns::is_foreground_active},
    notification::NotificationText,
};
use tokio::time::{sleep, timeout};

use crate::{session::CliSession, window::Window};

/// File in the folder of a workspace with the keys of the notifications that were shown, one on
/// each line.
const SHOWN_FILE: &str = "notified";
/// Time for which a notification has to apply. After a login or a suspension, sync may settle the
/// matter by itself.
pub(super) const GRACE: Duration = Duration::from_secs(20);
/// Time after which the passing of time alone leads to another look.
pub(super) const LOOK_INTERVAL: Duration = Duration::from_mins(5);
/// Shortest time between two looks, while changes keep arriving.
const SETTLING_TIME: Duration = Duration::from_secs(2);

pub(super) struct Notifier<'a> {
    background: &'a BackgroundSync,
    window: &'a dyn Window,
    /// Keys of those that this process has dealt with. A full disk may have kept them out of
    /// [`SHOWN_FILE`].
    shown: BTreeSet<String>,
}

impl<'a> Notifier<'a> {
    pub(super) fn new(background: &'a BackgroundSync, window: &'a dyn Window) -> Self {
        Self { background, window, shown: BTreeSet::new() }
    }

    /// Treats as shown the news that the user has just had in the window or the terminal.
    pub(super) fn skip_news(&mut self, session: &CliSession) {
        for news in self.find_unshown(session, &session.initial_state()) {
            if !news.is_failure() {
                self.mark_shown(session, &news);
            }
        }
    }

    /// Shows notifications as they come to apply.
    pub(super) async fn watch(&mut self, session: &CliSession) -> ! {
        let mut changes = session.node().watch_state();
        loop {
            changes.mark_unchanged();
            let node_state = session.node_state();
            let due = self.find_unshown(session, &node_state);
            if due.is_empty() {
                drop(timeout(LOOK_INTERVAL, changes.changed()).await);
                sleep(SETTLING_TIME).await;
                continue;
            }
            sleep(GRACE).await;
            let mut still_due = self.find_unshown(session, &session.node_state());
            still_due.retain(|it| due.contains(it));
            if let Err(err) = self.show_all(session, &still_due).await {
                // The desktop's service may start later, or there may be none.
                tracing::debug!(%err, "no notification can be shown");
                sleep(LOOK_INTERVAL).await;
            }
        }
    }

    fn find_unshown(&self, session: &CliSession, node_state: &NodeState) -> Vec<Notification> {
        let mut unshown = Vec::new();
        for synced in node_state.workspaces.values() {
            let background = BackgroundState::On;
            for due in Notification::all(Situation { synced, background, now: clock::now() }) {
                let key = due.key();
                // The file is missing until the first one is shown.
                let stored = fs::read_to_string(shown_file(session, &due)).unwrap_or_default();
                if !self.shown.contains(&key) && !stored.contains(&key) {
                    unshown.push(due);
                }
            }
        }
        unshown
    }

    async fn show_all(&mut self, session: &CliSession, all: &[Notification]) -> io::Result<()> {
        for due in all {
            let text = with_locale(self.window.locale(session.data_dir()), || due.text());
            let place = Some((due.workspace, due.review));
            show(text, self.background, session.data_dir(), place).await?;
            self.mark_shown(session, due);
        }
        Ok(())
    }

    fn mark_shown(&mut self, session: &CliSession, shown: &Notification) {
        let key = shown.key();
        let file = File::options().append(true).create(true).open(shown_file(session, shown));
        if let Err(err) = file.and_then(|mut it| writeln!(it, "{key}")) {
            tracing::warn!(%err, "a notification may be shown again after the next login");
        }
        self.shown.insert(key);
    }
}

/// Shows a notification. A click on it opens the window, at `place` if there is one.
pub(super) async fn show(
    text: NotificationText,
    background: &BackgroundSync,
    data_dir: &Path,
    place: Option<(WorkspaceId, Option<ReviewId>)>,
) -> io::Result<()> {
    let background = background.clone();
    let data_dir = data_dir.to_owned();
    let (workspace, review) = place.unzip();
    let on_click = move || {
        // A second window would be read-only.
        if !is_foreground_active(&data_dir)
            && let Err(err) = background.open_window(workspace, review.flatten())
        {
            tracing::warn!(%err, "a click on a notification opened no window");
        }
    };
    tokio::task::spawn_blocking(move || muster_system::notification::show(text, on_click)).await?
}

fn shown_file(session: &CliSession, notification: &Notification) -> PathBuf {
    session.folder_of(notification.workspace).join(SHOWN_FILE)
}
