//! The workspace's two switches for sync, and the rules by which this device follows them.
//!
//! A device contacts no relay without its user's consent. It leaves one relay for another only
//! after a trial connection has succeeded. Otherwise a mistyped address or token would cut off all
//! members from the relay through which the correction has to come.

use std::time::Duration;

use muster_base::ids::EnvelopeId;
use muster_model::{control::op::SyncSwitch, rights::Permission};
use serde::{Deserialize, Serialize};

use super::{OpenWorkspace, SETTINGS, connections::PeerLink};
use crate::{
    format::{
        address::NetworkMode,
        direct_sync::{Consent, DirectSync, RelayOperator},
        relay::Relay,
    },
    node::{
        clock, command::CommandError, context::NetworkEvent, local_values, state::SyncSwitches,
    },
    transport::net::{self, NetworkPolicy, ProxyUrl},
};

/// Time between two trials of a relay that didn't work.
const TRIAL_INTERVAL: Duration = Duration::from_mins(1);
/// Longest time for which connections stay open after a switch has changed, so that peers learn of
/// the change.
const HAND_OVER_TIME: Duration = Duration::from_secs(3);

/// This device's part in following the switches, for all processes on its data directory.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct LocalSettings {
    /// The mode in which this device joined. It applies until the switch for direct sync is known.
    joined_in: NetworkMode,
    /// The position that this device followed last.
    followed: Option<DirectSync>,
    consents: Vec<(RelayOperator, Consent)>,
    /// Name of the shared folder whose location the user didn't want to give.
    declined_folder: Option<String>,
    /// The last operation because of which this device left its shared folders.
    folder_turned_off: Option<EnvelopeId>,
}

impl LocalSettings {
    fn consent(&self, operator: &RelayOperator) -> Option<Consent> {
        self.consents.iter().find(|(known, _)| *known == *operator).map(|(_, given)| *given)
    }

    fn set_consent(&mut self, operator: RelayOperator, consent: Consent) {
        self.consents.retain(|(known, _)| *known != operator);
        self.consents.push((operator, consent));
        if consent == Consent::Declined {
            self.followed = Some(DirectSync::LocalNetwork);
        }
    }

    fn allows(&self, direct: &DirectSync) -> bool {
        direct.operator().is_none_or(|it| self.consent(&it) == Some(Consent::Given))
    }

    /// Returns those of the `old` relays that the user has agreed to, except the one that this
    /// device still follows.
    pub(super) fn agreed_among(&self, old: &[DirectSync]) -> Vec<DirectSync> {
        let followed = self.followed.as_ref().and_then(DirectSync::operator);
        old.iter().filter(|it| self.allows(it) && it.operator() != followed).cloned().collect()
    }

    /// Follows a position that the user has chosen, which includes their consent.
    fn adopt(&mut self, direct: DirectSync) {
        if let Some(operator) = direct.operator() {
            self.set_consent(operator, Consent::Given);
        }
        self.followed = Some(direct);
    }

    /// Returns the position to use while the workspace's is `wanted`.
    fn resolve(&self, wanted: DirectSync) -> DirectSync {
        match &self.followed {
            Some(old) if old.mode().uses_relay() && wanted.mode().uses_relay() => old.clone(),
            Some(_) | None if self.allows(&wanted) => wanted,
            Some(_) | None => DirectSync::LocalNetwork,
        }
    }
}

/// The latest trial of the workspace's relay.
#[derive(Debug)]
pub(super) struct RelayTrial {
    of: DirectSync,
    begun: Duration,
}

impl OpenWorkspace {
    pub(super) fn switches(&self) -> SyncSwitches {
        let direct = self.replica.direct_sync();
        let folder = self.replica.team_folder();
        let operator = direct.as_ref().and_then(DirectSync::operator);
        SyncSwitches {
            relay_consent: operator.and_then(|it| self.settings.consent(&it)),
            is_folder_declined: folder.is_some() && folder == self.settings.declined_folder,
            relay_move: self.relay_move.latest.clone(),
            left_behind: self.devices_left_behind(),
            direct,
            folder,
        }
    }

    pub(super) fn direct_in_use(&self) -> Option<DirectSync> {
        let resolved = self.replica.direct_sync().map(|it| self.settings.resolve(it));
        resolved.or_else(|| self.settings.followed.clone())
    }

    /// Returns the own relay that this device uses.
    pub(super) fn relay(&self) -> Option<Relay> {
        self.direct_in_use()?.own_relay().cloned()
    }

    /// Returns the mode of a run without overrides.
    pub(super) fn usual_mode(&self) -> NetworkMode {
        self.direct_in_use().map_or(self.settings.joined_in, |it| it.mode())
    }

    /// Returns the mode for this run. `--bind` doesn't turn on what an owner has turned off.
    pub(super) fn mode_for_run(&self) -> NetworkMode {
        let is_off = self.replica.direct_sync() == Some(DirectSync::Off);
        let from_options = if is_off { None } else { self.context.options.mode };
        self.requested_mode.or(from_options).unwrap_or_else(|| self.usual_mode())
    }

    pub(super) fn network_policy(&self, mode: NetworkMode, relay: Option<Relay>) -> NetworkPolicy {
        if !mode.uses_relay() {
            return mode.into();
        }
        let proxy = ProxyUrl::read_setting(&self.context.options.data_dir);
        NetworkPolicy { mode, relay, proxy, old: self.old_relays() }
    }

    fn change_settings(
        &mut self,
        change: impl FnOnce(&mut LocalSettings),
    ) -> Result<(), CommandError> {
        self.settings = local_values::read_value(&mut self.replica, SETTINGS)?;
        change(&mut self.settings);
        self.has_changed = true;
        local_values::write_value(&mut self.replica, SETTINGS, &self.settings)
    }

    pub(in crate::node) fn set_switch(&mut self, switch: SyncSwitch) -> Result<(), CommandError> {
        self.workspace.may(Permission::SetSync)?;
        self.write(|it| it.set_switch(switch, clock::now()))
    }

    pub(in crate::node) async fn set_direct_sync(
        &mut self,
        direct: DirectSync,
    ) -> Result<(), CommandError> {
        if direct.operator().is_some_and(|it| net::is_forbidden(&it)) {
            return Err(CommandError::Relay(net::RelayProblem::Forbidden));
        }
        if self.replica.direct_sync().as_ref() != Some(&direct) {
            self.set_switch(SyncSwitch::Direct((&direct).into()))?;
        }
        self.change_settings(|it| it.adopt(direct))?;
        self.process_changes();
        self.follow_direct_switch().await
    }

    pub(in crate::node) async fn set_relay_consent(
        &mut self,
        operator: RelayOperator,
        consent: Consent,
    ) -> Result<(), CommandError> {
        self.change_settings(|it| it.set_consent(operator, consent))?;
        self.follow_direct_switch().await
    }

    /// Notes that the user joined in `mode`, and so has consented to its relay.
    pub(in crate::node) fn note_joined(
        &mut self,
        mode: NetworkMode,
        relay: Option<Relay>,
    ) -> Result<(), CommandError> {
        self.mode = mode;
        self.change_settings(|it| match (mode, relay) {
            (NetworkMode::Public, _) => it.adopt(DirectSync::PublicRelays),
            (NetworkMode::Relay, Some(relay)) => it.adopt(DirectSync::OwnRelay(relay)),
            (mode, _) => it.joined_in = mode,
        })
    }

    /// Brings the network in line with the switch, once connected peers have all changes.
    pub(in crate::node) async fn follow_direct_switch(&mut self) -> Result<(), CommandError> {
        if let Some(wanted) = self.replica.direct_sync()
            && self.read_only.is_none()
        {
            if self.direct_in_use() != self.settings.followed {
                self.change_settings(|it| it.followed = Some(it.resolve(wanted.clone())))?;
            }
            self.try_relay(wanted);
        }
        let mode = self.mode_for_run();
        let now = self.context.now();
        self.read_relay_move();
        let has_other_relay = self.network.as_ref().is_some_and(|network| {
            let policy = network.net.policy();
            mode == NetworkMode::Relay && policy.relay != self.relay()
                || mode.uses_relay() && policy.old != self.old_relays()
        });
        if mode == self.mode && !has_other_relay {
            self.switched_at = None;
            return Ok(());
        }
        let is_handed_over = self.links.values().all(PeerLink::is_idle)
            && self.synced.sync.peers.values().all(|it| !it.online || it.has_everything);
        if is_handed_over
            || now.saturating_sub(*self.switched_at.get_or_insert(now)) >= HAND_OVER_TIME
        {
            return match self.update_network().await {
                // The process that runs the network reads the switch and the consent, and follows
                // them itself.
                Err(CommandError::NetworkBusy) => Ok(()),
                result => result,
            };
        }
        Ok(())
    }

    /// Tries the relay of `wanted`, if this device is online at another one and may move.
    fn try_relay(&mut self, wanted: DirectSync) {
        let now = self.context.now();
        let trial = self.network.as_ref().and_then(|it| it.relay_trial.as_ref());
        if !self.mode.uses_relay()
            || self.settings.followed.as_ref() == Some(&wanted)
            || !self.settings.allows(&wanted)
            || trial
                .is_some_and(|it| it.of == wanted && now.saturating_sub(it.begun) < TRIAL_INTERVAL)
        {
            return;
        }
        let policy = self.network_policy(wanted.mode(), wanted.own_relay().cloned());
        let id = self.id();
        let context = self.context.clone();
        let Some(network) = &mut self.network else { return };
        network.relay_trial = Some(RelayTrial { of: wanted.clone(), begun: now });
        network.tasks.spawn(async move {
            if net::check_relay(&policy).await.is_some_and(|it| it.problem.is_none()) {
                context.send_network_event(id, NetworkEvent::RelayWorks(wanted)).await;
            }
        });
    }

    pub(super) fn note_working_relay(&mut self, tried: DirectSync) {
        if self.replica.direct_sync().as_ref() == Some(&tried)
            && self.settings.allows(&tried)
            && let Err(err) = self.change_settings(|it| it.followed = Some(tried))
        {
            self.warn_of(&err);
        }
    }

    /// Makes this device's shared folder the team's, if the user is an owner. Returns whether that
    /// changed anything.
    pub(in crate::node) fn name_team_folder(&mut self) -> Result<bool, CommandError> {
        let name = self.shared_folder_name();
        if name.is_none()
            || name == self.replica.team_folder()
            || self.workspace.may(Permission::SetSync).is_err()
        {
            return Ok(false);
        }
        self.set_switch(SyncSwitch::Folder(name)).map(|()| true)
    }

    pub(in crate::node) fn decline_team_folder(&mut self) -> Result<(), CommandError> {
        let name = self.replica.team_folder();
        self.change_settings(|it| it.declined_folder = name)
    }

    /// Leaves the shared folders, once for each time that an owner turns them off. A folder that
    /// the user adds afterwards stays, because it may bring the news that the switch is on again.
    pub(in crate::node) fn follow_folder_switch(&mut self) -> Result<(), CommandError> {
        let op = self.replica.folder_turned_off();
        if op.is_none() || op == self.settings.folder_turned_off {
            return Ok(());
        }
        for path in self.shared_folder_paths() {
            self.set_folder(&path, None)?;
        }
        self.change_settings(|it| it.folder_turned_off = op)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn own(url: &str, token: &str) -> DirectSync {
        DirectSync::OwnRelay(Relay { url: url.parse().unwrap(), token: token.parse().ok() })
    }

    #[test]
    fn consent_covers_one_relay_with_any_token() {
        let mut settings = LocalSettings::default();
        settings.adopt(own("https://a.invalid", "old"));
        settings.adopt(DirectSync::Off);
        let renewed = own("https://a.invalid", "new");
        assert_eq!(settings.resolve(renewed.clone()), renewed);
        for other in [own("https://b.invalid", "old"), DirectSync::PublicRelays] {
            assert_eq!(settings.resolve(other), DirectSync::LocalNetwork);
        }
    }

    #[test]
    fn during_a_move_a_device_uses_only_relays_that_its_user_agreed_to() {
        let new = own("https://new.invalid", "");
        let old = [DirectSync::PublicRelays, own("https://mistyped.invalid", "")];
        let mut settings = LocalSettings::default();
        settings.adopt(DirectSync::PublicRelays);
        assert_eq!(settings.resolve(new.clone()), DirectSync::PublicRelays);
        assert_eq!(settings.agreed_among(&old), []);
        settings.adopt(new);
        assert_eq!(settings.agreed_among(&old), [DirectSync::PublicRelays]);
    }

    #[test]
    fn a_device_keeps_its_relay_until_another_was_tried_or_none_is_wanted() {
        let mut settings = LocalSettings::default();
        let new = own("https://a.invalid", "");
        settings.adopt(DirectSync::PublicRelays);
        settings.set_consent(new.operator().unwrap(), Consent::Given);
        assert_eq!(settings.resolve(new), DirectSync::PublicRelays);
        assert_eq!(settings.resolve(DirectSync::LocalNetwork), DirectSync::LocalNetwork);
    }
}
