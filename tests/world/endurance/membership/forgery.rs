//! The attempt of a former member or facilitator to have the others seal with keys that they made.

use muster_base::{encoding::to_postcard, ids::StreamId};
use muster_model::control::op::{ControlBody, ControlOp, Role, WrappedKey};
use muster_sync::{
    format::{
        envelope::EnvelopeKind,
        keys::{ContentKey, KEYS_STREAM, KeysPayload, SharedKeys, keys_stream_key},
    },
    replica::Replica,
};
use muster_world::{
    NOW,
    insider::Insider,
    rng::SeededRng,
    stolen_keys::{open_all, verify_all},
};

use super::team::{Name, Team, identity};

impl Team {
    /// Lets a device that has lost its rights imitate the last change of keys. One member's copies
    /// are false.
    pub(super) fn forge_keys(&mut self) -> Result<(), String> {
        let shown = self.devices.values_mut().map(Replica::snapshot);
        let shown = shown.max_by_key(|it| it.events.len()).unwrap();
        let role = |name| {
            shown.device_of_member(identity(name).device_id()).map(|(member, _)| member.role)
        };
        let mut losers = self
            .writings
            .iter()
            .filter(|it| role(it.device) < it.view.role_of(it.device).min(Some(Role::Facilitator)));
        let Some(forger) = losers.next().map(|it| it.device).filter(|_| shown.dispute().is_none())
        else {
            return Ok(());
        };
        let everyone: Vec<_> = self.devices.values().map(|it| it.identity().clone()).collect();
        let opened = open_all(
            self.crypto(),
            &self.envelopes.values().cloned().collect::<Vec<_>>(),
            &everyone,
        );
        let rights = shown.events.iter().rev().find_map(|line| {
            let op = ControlBody::decode(&opened[&line.op]).unwrap().op;
            if let ControlOp::ChangeKey { rights, .. } = op { Some(rights) } else { None }
        });
        let keys =
            SharedKeys::derive(ContentKey::from_bytes([7; 32]), identity(forger).device_id());
        let parents = shown.events.iter().map(|it| it.op).collect();
        let body = ControlBody { parents, at: NOW, op: keys.to_op(Role::Owner, rights.unwrap()) };
        let victim = self.names().into_iter().rfind(|it| *it != forger && role(it).is_some());
        let copies = self.copies_for_all(&keys, victim).encode();

        let own = self
            .envelopes
            .values()
            .filter(|it| it.header().author == self.devices[forger].identity().device_id());
        let last =
            Vec::from_iter(own.max_by_key(|it| it.header().seq).map(|it| it.record().to_vec()));
        let mut insider = Insider::new(&identity(forger), self.workspace, &last, SeededRng::new(0));
        let records = [
            insider.forge_envelope(
                EnvelopeKind::Control,
                StreamId::CONTROL,
                &keys.control,
                &to_postcard(&body),
            ),
            insider.forge_envelope(
                EnvelopeKind::Keys,
                KEYS_STREAM,
                &keys_stream_key(self.workspace),
                &copies,
            ),
        ];
        let envelopes = verify_all(self.crypto(), self.workspace, records.concat());
        self.envelopes.extend(envelopes.into_iter().map(|it| (it.id(), it)));
        self.sync_all()
    }

    fn copies_for_all(&self, keys: &SharedKeys, victim: Option<Name>) -> KeysPayload {
        let mut payload = KeysPayload::default();
        for (name, replica) in &self.devices {
            let card = replica.identity().device_card(name);
            for key in [&keys.control, &keys.group] {
                let sealed = if victim == Some(name) {
                    vec![9]
                } else {
                    self.crypto().wrap_key(key, &card.recipient).unwrap()
                };
                payload.wraps.push((key.id(), WrappedKey { device: card.device, sealed }));
            }
        }
        payload
    }
}
