//! The log of exchanges of a workspace, stored among the local values: data that stays on this device.

use std::sync::Arc;

use super::{OpenWorkspace, connections::PeerLink};
use crate::node::{
    clock,
    exchanges::{self, ConnectionEnd, ExchangeRecord, RETENTION_MS},
    local_values,
};

/// Name of the log among the local values.
const EXCHANGES: &str = "exchanges";

impl OpenWorkspace {
    pub(in crate::node) fn log_exchange(&mut self, exchange: ExchangeRecord) {
        if self.read_only.is_some() {
            return;
        }
        // Other processes on this data directory add entries too.
        self.read_exchanges();
        let exchanges = Arc::make_mut(&mut self.exchanges);
        exchanges::add_exchange(exchanges, exchange);
        if let Err(err) = local_values::write_value(&mut self.replica, EXCHANGES, exchanges) {
            tracing::warn!(%err, "an exchange could not be logged");
        }
        self.has_changed = true;
    }

    /// Reads the exchanges of the last thirty days.
    pub(super) fn read_exchanges(&mut self) {
        let read = local_values::read_value(&mut self.replica, EXCHANGES);
        let mut exchanges: Vec<ExchangeRecord> = match read {
            Ok(exchanges) => exchanges,
            Err(err) => return tracing::warn!(%err, "the log of exchanges can't be read"),
        };
        let oldest = clock::now().0.saturating_sub(RETENTION_MS);
        exchanges.retain(|it| it.ended.0 >= oldest);
        self.exchanges = Arc::new(exchanges);
    }

    /// Logs the last exchange on a connection that ended.
    pub(super) fn log_finished(&mut self, link: &mut PeerLink, end: &ConnectionEnd) {
        let finished = exchanges::finish_exchange(link.exchange.take(), clock::now(), end);
        if let Some(exchange) = finished {
            let exchange = ExchangeRecord { transport: link.path.transport(), ..exchange };
            self.log_with_peer(&link.endpoint, exchange);
        }
    }

    /// Logs a refusal that arrived before the connection had a session.
    pub(super) fn log_refused_dial(&mut self, endpoint: &[u8; 32], end: &ConnectionEnd) {
        if let Some(exchange) = exchanges::finish_exchange(None, clock::now(), end) {
            self.log_with_peer(endpoint, exchange);
        }
    }

    /// Logs exchanges on connections that are idle now.
    pub(super) fn log_idle(&mut self) {
        let now = clock::now();
        let finished = self.links.values_mut().filter_map(|link| {
            let exchange = link.exchange.take_if(|it| it.is_over(now))?;
            let transport = link.path.transport();
            Some((link.endpoint, ExchangeRecord { transport, ..exchange }))
        });
        for (endpoint, exchange) in finished.collect::<Vec<_>>() {
            self.log_with_peer(&endpoint, exchange);
        }
    }

    /// Logs an exchange with the device at `endpoint`, if it is or was a member's.
    fn log_with_peer(&mut self, endpoint: &[u8; 32], exchange: ExchangeRecord) {
        let former = || self.replica.former_device(endpoint);
        if let Some(device) = self.member_device(endpoint).or_else(former) {
            self.log_exchange(ExchangeRecord { device: Some(device), ..exchange });
        }
    }
}
