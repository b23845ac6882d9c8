//! The pace of a loop that follows other processes through the data folder.

use std::{
    path::{Path, PathBuf},
    sync::Arc,
    time::Duration,
};

use notify::{Config, EventKindMask, RecommendedWatcher, RecursiveMode, Watcher as _};
use tokio::{
    sync::Notify,
    time::{Instant, sleep_until, timeout_at},
};

/// Time between two rounds while something is under way.
const QUICK_INTERVAL: Duration = Duration::from_millis(200);
/// Time between two rounds otherwise. Some systems report a change late or never, for example on a
/// network drive.
pub(super) const SLOW_INTERVAL: Duration = Duration::from_secs(5);
/// Time for which rounds stay quick. A file changes a moment before its transaction ends, or its
/// lock is released.
const QUICK_TIME: Duration = Duration::from_secs(3);

/// Paces a loop: its rounds are quick at first and after each change in the data folder, and rare
/// otherwise.
#[derive(Debug)]
pub struct Pace {
    data_dir: PathBuf,
    watch: FolderWatch,
    changes: Arc<Notify>,
    last_round: Instant,
    quick_until: Instant,
}

#[derive(Debug)]
enum FolderWatch {
    /// Most commands end before their rounds become slow, and never need one.
    NotStarted,
    Running {
        _watcher: RecommendedWatcher,
    },
    /// The system refuses it, so all rounds are quick.
    Refused,
}

impl Pace {
    pub fn new(data_dir: &Path) -> Self {
        let now = Instant::now();
        Self {
            data_dir: data_dir.to_owned(),
            watch: FolderWatch::NotStarted,
            changes: Arc::default(),
            last_round: now,
            quick_until: now + QUICK_TIME,
        }
    }

    /// Keeps the rounds quick for some seconds, because something is under way.
    pub(super) fn hurry(&mut self) {
        self.quick_until = Instant::now() + QUICK_TIME;
    }

    /// Waits until the next round is due. It can be cancelled and called again without losing a
    /// change.
    pub async fn next_round(&mut self) {
        if self.last_round >= self.quick_until {
            match self.watch {
                // This round is still quick, so that it finds any change from before the watch.
                FolderWatch::NotStarted => self.watch = self.start_watch(),
                FolderWatch::Running { .. } => {
                    let due = self.last_round + SLOW_INTERVAL;
                    if timeout_at(due, self.changes.notified()).await.is_ok() {
                        self.hurry();
                    }
                }
                FolderWatch::Refused => {}
            }
        }
        sleep_until(self.last_round + QUICK_INTERVAL).await;
        self.last_round = Instant::now();
    }

    /// Checks `condition` now and in each round, until it holds.
    pub async fn wait_until(&mut self, condition: impl Fn() -> bool) {
        while !condition() {
            self.next_round().await;
        }
    }

    fn start_watch(&self) -> FolderWatch {
        let changes = Arc::clone(&self.changes);
        // Reading a file must not count, or each round would cause the next.
        let config = Config::default().with_event_kinds(EventKindMask::CORE);
        let started = RecommendedWatcher::new(move |_| changes.notify_one(), config).and_then(
            |mut watcher| watcher.watch(&self.data_dir, RecursiveMode::Recursive).map(|()| watcher),
        );
        match started {
            Ok(watcher) => FolderWatch::Running { _watcher: watcher },
            Err(err) => {
                tracing::info!(%err, "the data folder can't be watched");
                FolderWatch::Refused
            }
        }
    }
}

/// A job that is repeated in the rounds of a loop, whatever their pace.
#[derive(Debug)]
pub(super) struct Routine {
    interval: Duration,
    next: Duration,
}

impl Routine {
    /// Creates one that is first due `interval` after the start of the node.
    pub(super) fn every(interval: Duration) -> Self {
        Self { interval, next: interval }
    }

    /// Returns whether the job is due `now`, and if so counts it as done.
    pub(super) fn take_due(&mut self, now: Duration) -> bool {
        let is_due = now >= self.next;
        if is_due {
            self.next = now + self.interval;
        }
        is_due
    }
}

#[cfg(test)]
mod tests {
    use std::fs;

    use super::*;

    /// Returns a pace whose next round is slow.
    async fn slow_pace(data_dir: &Path) -> Pace {
        let mut pace = Pace::new(data_dir);
        pace.quick_until = pace.last_round;
        pace.next_round().await;
        assert!(matches!(pace.watch, FolderWatch::Running { .. }));
        pace
    }

    #[tokio::test]
    async fn writing_a_file_quickens_the_rounds_and_reading_one_does_not() {
        let data_dir = tempfile::tempdir().unwrap();
        let file = data_dir.path().join("workspaces/log");
        fs::create_dir(file.parent().unwrap()).unwrap();
        fs::write(&file, "old").unwrap();
        let mut pace = slow_pace(data_dir.path()).await;

        fs::read(&file).unwrap();
        pace.next_round().await;
        assert!(pace.quick_until < pace.last_round);

        fs::write(&file, "new").unwrap();
        let slow_since = pace.quick_until;
        pace.next_round().await;
        assert!(pace.quick_until > slow_since);
    }
}
