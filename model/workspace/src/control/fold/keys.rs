//! The keys that the history names, and the rule by which they are retired.
//!
//! A *change of rights* is a member's operation that removes a member or device, sets a role or
//! replaces the recovery code, with or without effect; or a member's admission that has no effect
//! or gives a guest their own device. Each one retires every key. The known holders of a key don't
//! matter: copies may exist that haven't arrived.

use std::collections::BTreeMap;

use muster_base::ids::{DeviceId, EnvelopeId, KeyId};

use super::{ControlState, RejectReason, causal_index::CausalIndex};
use crate::control::op::{ControlEntry, ControlOp, GroupKey, RightsDigest, Role};

/// The keys of one [`ControlOp::ChangeKey`], even a void one.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NamedKeys {
    pub op: EnvelopeId,
    pub maker: DeviceId,
    pub control: KeyId,
    pub group: Option<GroupKey>,
    /// Set if rights have changed since they were made, or their maker may not read what they seal.
    pub is_retired: bool,
}

impl ControlState {
    /// Returns the last keys that aren't retired. Those with a group key take precedence.
    pub fn current_keys(&self) -> Option<&NamedKeys> {
        self.named_keys.iter().filter(|it| !it.is_retired).max_by_key(|it| it.group.is_some())
    }

    /// Returns the control key for new envelopes; `None` while all are retired.
    pub fn current_key(&self) -> Option<KeyId> {
        self.current_keys().map(|it| it.control)
    }

    /// Returns the keys that the operation `op` names, if it has been read.
    pub fn keys_named_by(&self, op: EnvelopeId) -> Option<&NamedKeys> {
        self.named_keys.iter().rfind(|it| it.op == op)
    }

    /// Returns the hash of the changes of rights, which a new key has to name.
    pub fn rights(&self) -> RightsDigest {
        self.rights_changes.iter().fold(RightsDigest::default(), |before, (op, has_effect)| {
            let input = [before.0.as_slice(), op.as_bytes(), &[u8::from(*has_effect)]].concat();
            RightsDigest(blake3::derive_key("muster rights v1", &input))
        })
    }

    /// Notes a member's operation if it is a change of rights. Those of others don't count, so that
    /// they can't force new keys.
    pub(super) fn note_rights_change(
        &mut self,
        entry: &ControlEntry,
        verdict: Result<(), RejectReason>,
    ) {
        let op = &entry.body.op;
        let is_void_admission = matches!(op, ControlOp::Admit { .. }) && verdict.is_err();
        if op.is_revocation()
            || matches!(op, ControlOp::ReplaceRecovery { .. })
            || is_void_admission
        {
            self.rights_changes.insert(entry.id, verdict.is_ok());
        }
    }

    /// Sets `named_keys`, after the last reading.
    pub(super) fn judge_keys(
        &mut self,
        entries: &BTreeMap<EnvelopeId, ControlEntry>,
        past: &CausalIndex,
    ) {
        let changes = &self.rights_changes;
        let current = self.rights();
        let named = self.log.iter().filter_map(|line| {
            let op = &entries.get(&line.op)?.body.op;
            let ControlOp::ChangeKey { key, rights, group } = op else { return None };
            let role = if group.is_some() { Role::Facilitator } else { Role::Observer };
            let is_fresh =
                *rights == current && changes.keys().all(|it| past.includes(line.op, *it));
            let is_retired = !is_fresh || self.key_holders(role).all(|it| it.device != line.device);
            Some(NamedKeys {
                op: line.op,
                maker: line.device,
                control: *key,
                group: group.clone(),
                is_retired,
            })
        });
        self.named_keys = named.collect();
    }
}
