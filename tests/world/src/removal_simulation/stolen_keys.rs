//! What a modified program can decrypt, whatever the history allows.

use std::collections::{BTreeMap, BTreeSet};

use muster_model::{
    control::op::{ControlBody, ControlOp},
    ids::EnvelopeId,
};
use muster_sync::{
    envelope::{EnvelopeKind, SealedEnvelope},
    identity::Identity,
    keys::{ContentKey, KeysPayload, keys_stream_key},
};

use crate::world::World;

/// Returns the envelopes of all devices that the secrets of `holders` lead to, except those of the public keys stream.
pub(super) fn open_all(world: &mut World, holders: &[Identity]) -> BTreeSet<EnvelopeId> {
    let names: Vec<String> = world.devices.keys().cloned().collect();
    let records: BTreeSet<Vec<u8>> = names.iter().flat_map(|it| world.records(it)).collect();
    let (workspace, crypto) = (world.device("ana").replica.workspace(), &**world.crypto());
    let mut sealed: Vec<_> = records
        .iter()
        .filter_map(|it| SealedEnvelope::parse(it).ok()?.verify_with(crypto, workspace).ok())
        .collect();
    let (mut keys, mut found) = (BTreeMap::new(), vec![keys_stream_key(workspace)]);
    let (mut links, mut opened) = (Vec::new(), BTreeSet::new());
    while !found.is_empty() {
        keys.extend(found.drain(..).map(|it| (it.id(), it)));
        let (mut copies, mut published) = (Vec::new(), Vec::new());
        for envelope in sealed.extract_if(.., |it| keys.contains_key(&it.header().key)) {
            let Some(payload) =
                keys.get(&envelope.header().key).and_then(|it| envelope.open_payload(it).ok())
            else {
                continue;
            };
            if matches!(envelope.header().kind, EnvelopeKind::Keys | EnvelopeKind::WordKeys) {
                let payload = KeysPayload::parse(&payload).expect("all devices write valid keys");
                copies.extend(payload.wraps.into_iter().map(|(_, it)| it));
                links.extend(payload.links);
                continue;
            }
            opened.insert(envelope.id());
            match ControlBody::decode(&payload).map(|it| it.op) {
                Ok(ControlOp::LaneKey { open, wraps, .. }) => {
                    published.extend(open);
                    copies.extend(wraps);
                }
                Ok(ControlOp::Reveal { lanes, .. }) => {
                    published.extend(lanes.iter().filter_map(|it| it.key));
                }
                Ok(_) | Err(_) => {}
            }
        }
        found.extend(published.into_iter().map(ContentKey::from_bytes));
        found.extend(copies.iter().filter_map(|copy| {
            crypto
                .unwrap_key(&copy.sealed, holders.iter().find(|it| it.device_id() == copy.device)?)
                .ok()
        }));
        found.extend(links.iter().filter_map(|it| it.open(keys.get(&it.newer)?)));
        found.retain(|it| !keys.contains_key(&it.id()));
    }
    opened
}
