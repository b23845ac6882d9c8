//! Creation of a workspace: its first envelopes, before there is a replica.
//!
//! There are three: the *genesis* operation, whose envelope id becomes the workspace's id; the first control key,
//! encrypted for the founder's device and the recovery code; and the operation that names this key.

use muster_model::{
    control::op::{ControlBody, ControlOp},
    ids::{StreamId, WorkspaceId},
    names::checked_name,
    refusal::NamedItem,
    time::Timestamp,
};

use super::{
    WriteError,
    device_logs::{LogHead, LogWriter},
    key_distribution::wrap_key_with_id,
};
use crate::{
    crypto_provider::{CryptoProvider, SystemCrypto},
    envelope::{EnvelopeKind, VerifiedEnvelope},
    identity::{Identity, RecoverySecret},
    keys::{ContentKey, KEYS_STREAM, KeysPayload, keys_stream_key},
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
        let key = ContentKey::from_bytes(crypto.random_bytes()?);
        let card = identity.device_card(names.device);
        let recovery_card = recovery.card();
        let wraps = wrap_key_with_id(crypto, &key, [&card, &recovery_card]);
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
        let (kind, stream) = (EnvelopeKind::Control, StreamId::CONTROL);
        let genesis = writer.next_envelope(kind, stream, &key, &genesis_op.encode())?;
        let workspace = genesis.workspace();
        writer.workspace = Some(workspace);
        let keys = writer.next_envelope(
            EnvelopeKind::Keys,
            KEYS_STREAM,
            &keys_stream_key(workspace),
            &keys.encode(),
        )?;
        let op = ControlOp::ChangeKey { key: key.id() };
        let key_op = ControlBody { parents: vec![genesis.id()], at: now, op };
        let key_op = writer.next_envelope(kind, stream, &key, &key_op.encode())?;
        Ok(Self { workspace, envelopes: vec![genesis, keys, key_op], recovery: recovery.to_text() })
    }
}
