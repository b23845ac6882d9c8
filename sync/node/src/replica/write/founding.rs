//! Creation of a workspace: its first envelopes, before there is a replica.
//!
//! There are three: the *genesis* operation, whose envelope id becomes the workspace's id; the
//! first control and group keys, encrypted for the founder's device and the recovery code; and the
//! operation that names them.

use muster_base::{
    ids::{StreamId, WorkspaceId},
    time::Timestamp,
};
use muster_model::{
    control::op::{ControlBody, ControlOp, RightsDigest, Role},
    rights::{checked_name, refusal::NamedItem},
};

use super::encode_control_body;
use crate::{
    format::{
        crypto_provider::{CryptoProvider, SystemCrypto},
        envelope::{EnvelopeKind, VerifiedEnvelope},
        keys::{
            ContentKey, KEYS_STREAM, KeysPayload, SharedKeys,
            identity::{Identity, RecoverySecret},
            keys_stream_key,
        },
    },
    replica::{
        WriteError,
        keys::distribution::wrap_key_with_id,
        receive::device_logs::{LogHead, LogWriter},
    },
};

/// A new workspace that isn't stored yet.
#[derive(Debug)]
pub struct WorkspaceFounding {
    pub workspace: WorkspaceId,
    /// First envelopes of the log, in order.
    pub envelopes: Vec<VerifiedEnvelope>,
    /// The recovery code, which is shown once and stored nowhere.
    pub recovery: String,
}

/// Names given when a workspace is founded.
#[derive(Debug, Clone, Copy)]
pub struct FoundingNames<'a> {
    pub workspace: &'a str,
    pub member: &'a str,
    /// Device of the founder.
    pub device: &'a str,
}

impl WorkspaceFounding {
    /// Prepares a workspace called `name`, founded by `me` on the device `device`.
    pub fn prepare(
        identity: &Identity,
        name: &str,
        me: &str,
        device: &str,
        now: Timestamp,
    ) -> Result<Self, WriteError> {
        let names = FoundingNames { workspace: name, member: me, device };
        Self::prepare_with(&SystemCrypto, identity, &names, now)
    }

    /// Prepares like [`Self::prepare`], with `crypto`.
    pub fn prepare_with(
        crypto: &dyn CryptoProvider,
        identity: &Identity,
        names: &FoundingNames<'_>,
        now: Timestamp,
    ) -> Result<Self, WriteError> {
        let name = checked_name(names.workspace, NamedItem::Workspace)?;
        let me = checked_name(names.member, NamedItem::Member)?;
        let recovery = RecoverySecret::from_bytes(crypto.random_bytes()?);
        let shared = SharedKeys::derive(
            ContentKey::from_bytes(crypto.random_bytes()?),
            identity.device_id(),
        );
        let card = identity.device_card(names.device);
        let recovery_card = recovery.card();
        let wraps = [&shared.control, &shared.group]
            .map(|it| wrap_key_with_id(crypto, it, [&card, &recovery_card]))
            .concat();
        let keys = KeysPayload { wraps, links: Vec::new() };
        let genesis_op = ControlOp::Genesis {
            workspace: name,
            member: me,
            card,
            recovery: recovery_card,
            nonce: crypto.random_bytes()?,
        };
        let genesis_op = ControlBody { parents: Vec::new(), at: now, op: genesis_op };
        let mut writer = LogWriter { crypto, identity, workspace: None, head: LogHead::EMPTY };
        let kind = EnvelopeKind::Control;
        let stream = StreamId::CONTROL;
        let payload = encode_control_body(&genesis_op)?;
        let genesis = writer.next_envelope(kind, stream, &shared.control, &payload)?;
        let workspace = genesis.workspace();
        writer.workspace = Some(workspace);
        let keys = writer.next_envelope(
            EnvelopeKind::Keys,
            KEYS_STREAM,
            &keys_stream_key(workspace),
            &keys.encode(),
        )?;
        let op = shared.to_op(Role::Owner, RightsDigest::default());
        let key_op = ControlBody { parents: vec![genesis.id()], at: now, op };
        let payload = encode_control_body(&key_op)?;
        let key_op = writer.next_envelope(kind, stream, &shared.control, &payload)?;
        Ok(Self { workspace, envelopes: vec![genesis, keys, key_op], recovery: recovery.to_text() })
    }
}
