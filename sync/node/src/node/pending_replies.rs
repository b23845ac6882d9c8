//! Replies that wait until nothing is left to exchange, or until this device is admitted.
//!
//! The protocol has no final message, so the end of `muster sync` is inferred: no further device is
//! expected, every connection is idle, and nothing has happened for a short while.
//! `IdleWait::is_complete` has the exact rule. All times are measured from the start of the node.

use std::{collections::BTreeSet, time::Duration};

use muster_base::ids::{DeviceId, WorkspaceId};
use muster_model::rights::refusal::Refusal;
use tokio::sync::oneshot;

use super::command::{CommandError, SyncSummary};

pub(super) type ReplySender<T> = oneshot::Sender<Result<T, CommandError>>;

/// Time after which a silent device isn't waited for any more, even on a slow connection.
const MAX_SILENCE: Duration = Duration::from_secs(4);
/// Idle time after which an exchange counts as finished; `IDLE_ROUND_TRIPS` round trips are added.
/// The wait is needed because a peer may react to envelopes with its own, such as keys after a
/// reveal.
const IDLE_TIME: Duration = Duration::from_millis(250);
const IDLE_ROUND_TRIPS: u32 = 2;

/// Sends a reply. The requester may be gone by now.
pub(super) fn send_reply<T>(reply_sender: ReplySender<T>, reply: Result<T, CommandError>) {
    if reply_sender.send(reply).is_err() {
        tracing::debug!("the requester has gone");
    }
}

#[derive(Debug, Default)]
pub(super) struct PendingReplies {
    idle_waits: Vec<IdleWait>,
    admission_waits: Vec<AdmissionWait>,
    /// Time and counts of the latest transfers while no `IdleWait` existed.
    ///
    /// Connections start syncing as soon as the network is up, possibly just before the sync
    /// command arrives. The command's summary should include those transfers.
    recent_transfer: Option<(Duration, SyncSummary)>,
}

/// Time to search for other devices, if none is reached.
#[derive(Debug, Clone, Copy)]
pub(super) enum PeerSearch {
    /// Pending dials are waited for too.
    AtLeast(Duration),
    /// The search ends with the first device, which has the changes of those that are connected to
    /// it.
    AtMost(Duration),
}

/// A sync command that waits until nothing is left to exchange.
#[derive(Debug)]
struct IdleWait {
    reply_sender: ReplySender<SyncSummary>,
    begun: Duration,
    deadline: Duration,
    search: PeerSearch,
    last_activity: Duration,
    summary: SyncSummary,
    reached: BTreeSet<DeviceId>,
    /// Devices whose connection broke during an exchange. They are dialled again.
    interrupted: BTreeSet<DeviceId>,
    /// Whether a round finished, or a peer rejected this device.
    round_finished: bool,
}

/// A restore that waits until the workspace has arrived.
#[derive(Debug)]
struct AdmissionWait {
    reply_sender: ReplySender<WorkspaceId>,
    max_silence: Duration,
    deadline: Duration,
    /// Whether a connection ended in the middle of an exchange, and none has taken its place yet.
    /// That happens without any fault: both devices dial each other after the admission, and one
    /// connection is closed.
    is_cut_off: bool,
}

/// State of synchronisation when pending replies are checked.
#[derive(Debug, Clone, Copy)]
pub(super) struct SyncProgress {
    pub(super) now: Duration,
    /// Whether nothing is left to exchange with the connected devices.
    pub(super) idle: bool,
    /// Whether a connected device lacks an attached file. It requests only those that it can open.
    pub(super) peer_lacks_file: bool,
    /// Whether any device is connected.
    pub(super) is_connected: bool,
    /// Whether a further device is likely to connect soon. After the first device, only those are
    /// waited for.
    pub(super) expects_connection: bool,
    /// Whether any dial is still pending, however long it has taken. While no device was reached,
    /// these are waited for.
    pub(super) has_pending_dials: bool,
    /// Whether this device was admitted and can show something.
    pub(super) is_admitted: bool,
    pub(super) workspace: WorkspaceId,
    /// Round trip to the most distant connected device.
    pub(super) round_trip: Duration,
}

/// Returns how long nothing must happen before an exchange counts as finished.
fn idle_period(round_trip: Duration) -> Duration {
    IDLE_TIME.saturating_add(round_trip.saturating_mul(IDLE_ROUND_TRIPS)).min(MAX_SILENCE)
}

impl PendingReplies {
    /// Waits until nothing is left to exchange, at most `time_limit`.
    pub(super) fn wait_for_idle(
        &mut self,
        reply_sender: ReplySender<SyncSummary>,
        now: Duration,
        time_limit: Duration,
        search: PeerSearch,
    ) {
        let summary = self.take_recent_transfer(now);
        self.idle_waits.push(IdleWait {
            reply_sender,
            begun: now,
            deadline: now.saturating_add(time_limit),
            search,
            last_activity: now,
            summary,
            reached: BTreeSet::new(),
            interrupted: BTreeSet::new(),
            round_finished: false,
        });
    }

    /// Waits until this device is admitted and has everything. Gives up when nothing arrives for
    /// `max_silence`: the first exchange of a large workspace may take minutes.
    pub(super) fn wait_for_admission(
        &mut self,
        reply_sender: ReplySender<WorkspaceId>,
        now: Duration,
        max_silence: Duration,
    ) {
        let deadline = now.saturating_add(max_silence);
        let wait = AdmissionWait { reply_sender, max_silence, deadline, is_cut_off: false };
        self.admission_waits.push(wait);
    }

    /// Returns the numbers of envelopes that were transferred just before `now`, and resets them.
    fn take_recent_transfer(&mut self, now: Duration) -> SyncSummary {
        match self.recent_transfer.take() {
            Some((last, counts)) if now.saturating_sub(last) <= MAX_SILENCE => counts,
            Some(_) | None => SyncSummary::default(),
        }
    }

    pub(super) fn note_transfer(&mut self, now: Duration, received: usize, sent: usize) {
        if self.idle_waits.is_empty() {
            let mut counts = self.take_recent_transfer(now);
            counts.received = counts.received.saturating_add(received);
            counts.sent = counts.sent.saturating_add(sent);
            self.recent_transfer = Some((now, counts));
        }
        for wait in &mut self.idle_waits {
            wait.summary.received = wait.summary.received.saturating_add(received);
            wait.summary.sent = wait.summary.sent.saturating_add(sent);
            wait.last_activity = now;
        }
        for wait in &mut self.admission_waits {
            wait.deadline = now.saturating_add(wait.max_silence);
        }
    }

    pub(super) fn note_device(&mut self, now: Duration, device: DeviceId) {
        for wait in &mut self.idle_waits {
            // `|` instead of `||`: both sets must be updated.
            if wait.reached.insert(device) | wait.interrupted.remove(&device) {
                wait.last_activity = now;
            }
        }
    }

    /// Notes that the connection to a device broke during an exchange. Replies wait until it is
    /// reached again.
    pub(super) fn note_interruption(&mut self, device: DeviceId) {
        for wait in &mut self.idle_waits {
            wait.interrupted.insert(device);
        }
    }

    /// Notes that a connection ended before everything was exchanged, for whatever reason.
    pub(super) fn note_unfinished_exchange(&mut self) {
        for wait in &mut self.admission_waits {
            wait.is_cut_off = true;
        }
    }

    /// Notes that a round finished, or that a peer rejected this device.
    pub(super) fn note_round_end(&mut self, now: Duration) {
        for wait in &mut self.idle_waits {
            // Only the first round counts as activity. Periodic later rounds must not prolong the
            // wait.
            if !wait.round_finished {
                wait.last_activity = now;
            }
            wait.round_finished = true;
        }
    }

    /// Begins the search for devices again, because this one was just admitted.
    pub(super) fn note_admission(&mut self, now: Duration) {
        for wait in &mut self.idle_waits {
            wait.begun = now;
            wait.last_activity = now;
            wait.round_finished = false;
        }
    }

    pub(super) fn is_waiting(&self) -> bool {
        !self.idle_waits.is_empty() || !self.admission_waits.is_empty()
    }

    /// Returns the time until the next waiting sync command has been without activity for
    /// [`idle_period`]; `None` if there is no such moment in the future.
    pub(super) fn time_until_idle(&self, now: Duration, round_trip: Duration) -> Option<Duration> {
        let quiet = idle_period(round_trip);
        let due = self.idle_waits.iter().map(|it| it.last_activity.saturating_add(quiet));
        due.filter_map(|it| it.checked_sub(now)).filter(|it| !it.is_zero()).min()
    }

    pub(super) fn send_due(&mut self, progress: SyncProgress) {
        let SyncProgress { now, workspace, .. } = progress;
        for wait in std::mem::take(&mut self.idle_waits) {
            let idle = wait.is_complete(&progress);
            if idle || now >= wait.deadline {
                let reached = wait.reached.into_iter().collect();
                let interrupted = wait.interrupted.into_iter().collect();
                let summary = SyncSummary { reached, interrupted, idle, ..wait.summary };
                send_reply(wait.reply_sender, Ok(summary));
            } else {
                self.idle_waits.push(wait);
            }
        }
        for mut wait in std::mem::take(&mut self.admission_waits) {
            wait.is_cut_off &= !progress.is_connected;
            if progress.is_admitted && progress.idle && !wait.is_cut_off {
                send_reply(wait.reply_sender, Ok(workspace));
            } else if now >= wait.deadline {
                send_reply(wait.reply_sender, Err(Refusal::JoinIncomplete.into()));
            } else {
                self.admission_waits.push(wait);
            }
        }
    }
}

impl IdleWait {
    /// Returns whether everything is exchanged with all devices that can be reached.
    fn is_complete(&self, progress: &SyncProgress) -> bool {
        let silence = progress.now.saturating_sub(self.last_activity);
        let elapsed = progress.now.saturating_sub(self.begun);
        let search_done = match self.search {
            PeerSearch::AtLeast(time) if self.reached.is_empty() => {
                elapsed >= time && !progress.has_pending_dials
            }
            PeerSearch::AtLeast(_) => !progress.expects_connection,
            PeerSearch::AtMost(time) => {
                let have_all_responded = self.round_finished && !progress.has_pending_dials;
                elapsed >= time || progress.is_connected || have_all_responded
            }
        };
        // If a device was reached but no round has finished yet, the connection may be slow: wait
        // up to `MAX_SILENCE`.
        let round_wait_done =
            self.round_finished || self.reached.is_empty() || silence >= MAX_SILENCE;
        // A peer that got new answers may take a while until it requests each of their files.
        let expects_request = progress.peer_lacks_file && self.summary.sent > 0;
        let is_quiet =
            silence >= if expects_request { MAX_SILENCE } else { idle_period(progress.round_trip) };
        progress.idle && is_quiet && search_done && round_wait_done && self.interrupted.is_empty()
    }
}

#[cfg(test)]
mod tests;
