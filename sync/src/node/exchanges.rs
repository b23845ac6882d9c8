//! Log of exchanges with other devices: peer, time, transport, number of envelopes and outcome. Entries are kept for
//! thirty days, on this device only.
//!
//! An *exchange* is one bundle, or one burst of activity with a peer: it ends after a minute without envelopes, or with
//! the connection. The log is only shown to the user (`muster log`), so deleting it loses no data.

use muster_model::{ids::DeviceId, time::Timestamp};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{engine::session::PeerProgress, wire::DisconnectReason};

pub(super) const RETENTION_MS: u64 = 30 * 24 * 3_600_000;
/// Most entries kept. Older ones are deleted.
const MAX_KEPT: usize = 500;
/// Idle time after which an exchange is over. Later envelopes are another exchange.
const IDLE_MS: u64 = 60_000;
/// Time in which the same rejection by the same peer isn't logged again.
const REJECTION_INTERVAL_MS: u64 = 3_600_000;

/// One exchange with another device, or by a bundle.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ExchangeRecord {
    /// Start, by this device's clock.
    pub begun: Timestamp,
    /// End, by this device's clock.
    pub ended: Timestamp,
    /// Peer device; `None` for a bundle or a folder.
    pub device: Option<DeviceId>,
    pub transport: Transport,
    /// Number of envelopes sent.
    pub sent: usize,
    /// Number of envelopes received that were new here.
    pub received: usize,
    pub outcome: ExchangeOutcome,
}

/// The way by which envelopes travelled.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub enum Transport {
    /// Between two processes on this machine.
    ThisMachine,
    /// Over the local network.
    SameNetwork,
    /// Straight from device to device, over the internet.
    Direct,
    /// Through a relay, which sees addresses, times and amounts, but no content.
    Relay,
    /// In a file.
    Bundle,
    /// Through a shared folder, or into a backup.
    Folder,
}

/// The way in which an exchange ended.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum ExchangeOutcome {
    /// Both devices had the same envelopes in the end. Exported and imported bundles always have this outcome.
    Equal,
    /// The connection ended before both devices had the same envelopes.
    Incomplete,
    /// The other device refused to continue, for this reason.
    RefusedByPeer(DisconnectReason),
    /// This device refused to continue, for this reason.
    RefusedHere(DisconnectReason),
}

/// Side that closed a connection, with the reason.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum ConnectionEnd {
    /// The peer closed it with this reason. `None` if it broke, or the peer gave no reason.
    Theirs(Option<DisconnectReason>),
    /// This device closed it.
    Ours(DisconnectReason),
}

impl ConnectionEnd {
    /// Returns whether the connection ended by accident: it broke, or one side was too slow.
    pub(super) fn is_failure(&self) -> bool {
        let (Self::Theirs(Some(reason)) | Self::Ours(reason)) = self else { return true };
        matches!(reason, DisconnectReason::Silent | DisconnectReason::Slow)
    }

    /// Returns whether the connection failed while the two replicas were known to differ. If they were equal, the peer
    /// probably just quit without giving a reason, and nothing is lost.
    pub(super) fn interrupts_exchange(&self, peer: Option<PeerProgress>) -> bool {
        self.is_failure() && peer.is_some_and(|it| !it.has_everything)
    }

    /// Returns the outcome of an exchange that one side refused to continue.
    fn rejection(&self) -> Option<ExchangeOutcome> {
        match self {
            Self::Theirs(Some(reason)) if !reason.is_ordinary() => {
                Some(ExchangeOutcome::RefusedByPeer(reason.clone()))
            }
            Self::Ours(reason) if !reason.is_ordinary() => {
                Some(ExchangeOutcome::RefusedHere(reason.clone()))
            }
            Self::Theirs(_) | Self::Ours(_) => None,
        }
    }
}

impl ExchangeRecord {
    /// Begins the record of an exchange. Device and transport are known when it is logged.
    pub(super) fn new(begun: Timestamp) -> Self {
        let (device, transport, outcome) = (None, Transport::Direct, ExchangeOutcome::Incomplete);
        Self { begun, ended: begun, device, transport, sent: 0, received: 0, outcome }
    }

    pub(super) fn count_envelopes(&mut self, now: Timestamp, sent: usize, received: usize) {
        self.ended = now;
        self.sent = self.sent.saturating_add(sent);
        self.received = self.received.saturating_add(received);
    }

    fn is_empty(&self) -> bool {
        self.sent == 0 && self.received == 0
    }

    /// Returns whether envelopes were exchanged, but none in the last minute.
    pub(super) fn is_over(&self, now: Timestamp) -> bool {
        !self.is_empty() && now.0.saturating_sub(self.ended.0) >= IDLE_MS
    }

    /// Returns whether this record should be merged into `last`, the same peer's previous one: it began within a
    /// minute, over the same transport, and neither side refused. That happens after a reconnect.
    fn continues(&self, last: &Self) -> bool {
        let is_ordinary =
            |it: &Self| matches!(it.outcome, ExchangeOutcome::Equal | ExchangeOutcome::Incomplete);
        (self.device.is_some() || self.transport == Transport::Folder)
            && self.transport == last.transport
            && is_ordinary(self)
            && is_ordinary(last)
            && self.begun.0.saturating_sub(last.ended.0) < IDLE_MS
    }
}

/// Returns the log entry for the `current` exchange of a connection that ended. `None` if there is nothing to tell: no
/// refusal, no envelopes, and no confirmation that both sides are in sync.
pub(super) fn finish_exchange(
    current: Option<ExchangeRecord>,
    now: Timestamp,
    end: &ConnectionEnd,
) -> Option<ExchangeRecord> {
    if let Some(outcome) = end.rejection() {
        let current = current.unwrap_or_else(|| ExchangeRecord::new(now));
        return Some(ExchangeRecord { ended: now, outcome, ..current });
    }
    current.filter(|it| !it.is_empty() || it.outcome == ExchangeOutcome::Equal)
}

/// Adds an exchange to the front of `log`, which is sorted newest first. It is merged with the same peer's previous
/// entry if it continues that, and dropped if it only repeats a recent refusal.
pub(super) fn add_exchange(log: &mut Vec<ExchangeRecord>, mut exchange: ExchangeRecord) {
    if let Some(index) = log.iter().position(|it| it.device == exchange.device)
        && let Some(last) = log.get(index)
    {
        let is_repeated_rejection = matches!(last.outcome, ExchangeOutcome::RefusedByPeer(_))
            && last.outcome == exchange.outcome
            && exchange.is_empty()
            && exchange.ended.0.saturating_sub(last.ended.0) < REJECTION_INTERVAL_MS;
        if is_repeated_rejection {
            return;
        }
        if exchange.continues(last) {
            exchange.begun = exchange.begun.min(last.begun);
            exchange.count_envelopes(exchange.ended.max(last.ended), last.sent, last.received);
            log.remove(index);
        }
    }
    log.insert(0, exchange);
    log.truncate(MAX_KEPT);
}

#[cfg(test)]
mod tests;
