//! The state of the relay as the user is told it, whichever process runs the network.

use super::OpenWorkspace;
use crate::{
    format::{address::NetworkMode, direct_sync::DirectSync},
    transport::net::{self, NetworkPolicy, RelayCheck, RelayProblem, RelayStatus},
};

impl OpenWorkspace {
    pub(super) fn relay_status(&self) -> RelayStatus {
        let status = self.network.as_ref().map_or(self.tried_relay, |it| it.net.health().relay);
        // The two differ while this device is joining, or hasn't followed a move.
        let needed = [self.replica.direct_sync(), self.direct_in_use()];
        let mut operators = needed.iter().flatten().filter_map(DirectSync::operator);
        let is_forbidden =
            self.mode != NetworkMode::Off && operators.any(|it| net::is_forbidden(&it));
        // The team's previous relay may be allowed, and still work.
        if is_forbidden && status != RelayStatus::Connected {
            RelayStatus::Failed(RelayProblem::Forbidden)
        } else {
            status
        }
    }

    pub(in crate::node) fn current_policy(&self) -> NetworkPolicy {
        self.network_policy(self.mode, self.relay())
    }

    pub(in crate::node) fn note_relay_check(&mut self, check: &RelayCheck) {
        self.tried_relay = check.problem.map_or(RelayStatus::Connected, RelayStatus::Failed);
        self.has_changed = true;
    }
}
