//! The state of the relay as the user is told it, whichever process runs the network.

use super::OpenWorkspace;
use crate::{
    format::{address::NetworkMode, direct_sync::DirectSync},
    transport::net::{self, NetworkPolicy, RelayCheck, RelayProblem, RelayStatus},
};

impl OpenWorkspace {
    pub(super) fn relay_status(&self) -> RelayStatus {
        let status = self.network.as_ref().map_or(self.tried_relay, |it| it.net.health().relay);
        // A device that is still joining knows only the relay of its invitation.
        let of_team = self.replica.direct_sync().or_else(|| self.direct_in_use());
        let operator = of_team.as_ref().and_then(DirectSync::operator);
        let is_forbidden =
            self.mode != NetworkMode::Off && operator.is_some_and(|it| net::is_forbidden(&it));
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
