//! Decryption as a modified program would do it: with every key that a secret leads to, whatever
//! the history allows.

use std::collections::BTreeMap;

use muster_base::ids::{EnvelopeId, WorkspaceId};
use muster_model::control::op::{ControlBody, ControlOp};
use muster_sync::format::{
    crypto_provider::CryptoProvider,
    envelope::{EnvelopeKind, SealedEnvelope, VerifiedEnvelope},
    keys::{
        ContentKey, KeysPayload, PersonalKeyPayload,
        identity::{Identity, identity_of_key},
        keys_stream_key,
    },
};

/// Returns the envelopes in `records`, each once.
pub fn verify_all(
    crypto: &dyn CryptoProvider,
    workspace: WorkspaceId,
    mut records: Vec<Vec<u8>>,
) -> Vec<VerifiedEnvelope> {
    records.sort();
    records.dedup();
    let parsed = records.iter().filter_map(|it| SealedEnvelope::parse(it).ok());
    parsed.filter_map(|it| it.verify_with(crypto, workspace).ok()).collect()
}

/// Returns the payloads of all `envelopes` that the secrets of `holders` lead to, except those of
/// the public keys stream.
pub fn open_all(
    crypto: &dyn CryptoProvider,
    envelopes: &[VerifiedEnvelope],
    holders: &[Identity],
) -> BTreeMap<EnvelopeId, Vec<u8>> {
    let mut sealed: Vec<_> = envelopes.iter().collect();
    let mut found = Vec::from_iter(envelopes.first().map(|it| keys_stream_key(it.workspace())));
    let mut keys = BTreeMap::new();
    let mut opened = BTreeMap::new();
    let mut links = Vec::new();
    let mut for_groups = Vec::new();
    while !found.is_empty() {
        keys.extend(found.drain(..).map(|it| (it.id(), it)));
        let mut wraps = Vec::new();
        for envelope in sealed.extract_if(.., |it| keys.contains_key(&it.header().key)) {
            let key = keys.get(&envelope.header().key);
            let kind = envelope.header().kind;
            let Some(payload) = key.and_then(|it| envelope.open_payload(it).ok()) else { continue };
            if kind == EnvelopeKind::Keys {
                let payload = KeysPayload::parse(&payload).unwrap_or_default();
                wraps.extend(payload.wraps.into_iter().map(|(_, it)| it));
                links.extend(payload.links);
                continue;
            }
            if kind == EnvelopeKind::Control {
                found.extend(published_keys(&payload).into_iter().map(ContentKey::from_bytes));
            } else if kind == EnvelopeKind::PersonalKey
                && let Some(personal) = PersonalKeyPayload::parse(&payload)
            {
                wraps.extend(personal.wraps);
                for_groups.extend(personal.for_group);
            }
            opened.insert(envelope.id(), payload);
        }
        for wrap in wraps {
            let holder = holders.iter().find(|it| it.device_id() == wrap.device);
            found.extend(holder.and_then(|it| crypto.unwrap_key(&wrap.sealed, it).ok()));
        }
        for (group, sealed) in for_groups.extract_if(.., |(key, _)| keys.contains_key(key)) {
            found.extend(
                keys.get(&group)
                    .and_then(|it| crypto.unwrap_key(&sealed, &identity_of_key(it)).ok()),
            );
        }
        let open = links.extract_if(.., |it| keys.contains_key(&it.newer));
        found.extend(open.filter_map(|it| it.open(keys.get(&it.newer)?)));
        found.retain(|it| !keys.contains_key(&it.id()));
    }
    opened
}

fn published_keys(operation: &[u8]) -> Vec<[u8; 32]> {
    match ControlBody::decode(operation).map(|it| it.op) {
        Ok(ControlOp::LaneKey { open, .. }) => Vec::from_iter(open),
        Ok(ControlOp::Reveal { lanes, .. }) => lanes.iter().filter_map(|it| it.key).collect(),
        Ok(_) | Err(_) => Vec::new(),
    }
}
