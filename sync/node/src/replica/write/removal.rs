//! Removal and revocation: the ends of former members' logs.
//!
//! A removal names a *cutoff* for each removed device: the end of its log as the remover had
//! received it. Later envelopes are *late work*. They are kept, and count when an owner accepts
//! them.
//!
//! A removal also retires every key, so that the removed devices can't read what follows
//! ([key rule](crate::replica::keys::rule)).

use std::collections::BTreeMap;

use muster_base::{
    ids::{DeviceId, EnvelopeId, MemberId},
    time::Timestamp,
};
use muster_model::{
    control::op::{ControlBody, ControlOp, LogCutoff, Role, WorkDecision},
    rights::refusal::Refusal,
    snapshot::views::LateEnvelope,
};

use super::{WriteResult, refuse_edit};
use crate::{
    format::{
        bundle::open_removal_notice,
        envelope::{EnvelopeHeader, EnvelopeKind, SealedEnvelope},
    },
    replica::{Replica, WriteError},
};

/// Most envelopes that one decision on late work names.
const MAX_DECIDED: usize = 2_000;

impl Replica {
    /// Returns whether this device was revoked, or removed with its member.
    pub fn is_device_removed(&self) -> bool {
        self.control().former.contains_key(&self.identity.device_id())
    }

    /// Returns the network key of the device that removed this one, if the removal notice in
    /// `bundle` proves the removal: an owner, or another device of the same member, signed it.
    pub fn removal_proof(&self, bundle: &[u8]) -> Option<[u8; 32]> {
        let records = open_removal_notice(bundle, &self.identity);
        records.iter().find_map(|record| self.verify_own_removal(record))
    }

    /// Returns the network key of the author of `record`, if that is an authorised removal or
    /// revocation of this device.
    fn verify_own_removal(&self, record: &[u8]) -> Option<[u8; 32]> {
        let envelope = SealedEnvelope::parse(record).ok()?.verify(self.workspace).ok()?;
        let EnvelopeHeader { author, key, .. } = *envelope.header();
        let payload = envelope.open_payload(self.state.keys.keyring.get(&key)?).ok()?;
        let op = ControlBody::decode(&payload).ok()?.op;
        let cutoffs = if let ControlOp::Revoke { cutoff } = op {
            vec![cutoff]
        } else if let ControlOp::Remove { cutoffs, .. } = op {
            cutoffs
        } else {
            return None;
        };
        let me = self.identity.device_id();
        let member = self.control().current_member_of(&author)?;
        let may_remove =
            member.role == Role::Owner || member.devices.iter().any(|it| it.device == me);
        let is_proven = may_remove && devices_of(&cutoffs).contains(&me);
        self.control().device_card(&author).filter(|_| is_proven).map(|it| it.endpoint)
    }

    pub(in crate::replica) fn set_role(
        &mut self,
        member: MemberId,
        role: Role,
        now: Timestamp,
    ) -> WriteResult {
        if role < Role::Owner {
            self.check_not_last_owner(|owner, _| owner == member)?;
        }
        let is_guest = self.control().members.get(&member).is_some_and(|it| it.guest);
        if is_guest && role > Role::Respondent {
            return refuse_edit(Refusal::GuestRole);
        }
        let key = &self.key_for_operations(now)?;
        let mut ids =
            if role < Role::Owner { self.replace_code_of(key, member, now)? } else { Vec::new() };
        let mut cutoffs = self.log_cutoffs(member);
        let own_devices = devices_of(&cutoffs);
        // A cutoff in a role change marks where the old role ends. The member's revoked devices get
        // one too, so that their envelopes are still judged by the old role.
        let former = self.control().former.iter().filter(|(_, it)| it.member == member);
        cutoffs.extend(former.map(|(device, _)| self.log_cutoff(*device)));
        ids.push(self.write_op_under(key, ControlOp::SetRole { member, role, cutoffs }, now)?);
        if role < Role::Facilitator {
            ids.extend(self.revoke_stand_ins_of(key, &own_devices, now)?);
        }
        ids.extend(self.renew_keys(now)?);
        Ok(ids)
    }

    pub(super) fn write_removal(&mut self, member: MemberId, now: Timestamp) -> WriteResult {
        self.check_not_last_owner(|owner, _| owner == member)?;
        let key = &self.key_for_operations(now)?;
        let mut ids = self.replace_code_of(key, member, now)?;
        let cutoffs = self.log_cutoffs(member);
        ids.extend(self.revoke_stand_ins_of(key, &devices_of(&cutoffs), now)?);
        ids.push(self.write_op_under(key, ControlOp::Remove { member, cutoffs }, now)?);
        ids.extend(self.renew_keys(now)?);
        Ok(ids)
    }

    pub(super) fn revoke_device(&mut self, device: DeviceId, now: Timestamp) -> WriteResult {
        self.check_not_last_owner(|_, it| it == device)?;
        let key = &self.key_for_operations(now)?;
        let mut ids = self.revoke_stand_ins_of(key, &[device], now)?;
        let cutoff = self.log_cutoff(device);
        ids.push(self.write_op_under(key, ControlOp::Revoke { cutoff }, now)?);
        ids.extend(self.renew_keys(now)?);
        Ok(ids)
    }

    /// Refuses a change that would leave no device of an owner: only the recovery code would help
    /// then. `loses_rights` tells whether the change affects the given device of the given member.
    fn check_not_last_owner(
        &self,
        loses_rights: impl Fn(MemberId, DeviceId) -> bool,
    ) -> Result<(), WriteError> {
        let cards = self.control().device_cards();
        let mut owners = cards.filter(|(it, _)| it.role == Role::Owner);
        if owners.any(|(member, card)| !loses_rights(member.id, card.device)) {
            Ok(())
        } else {
            refuse_edit(Refusal::LastOwner)
        }
    }

    /// Returns the ends of the logs of `member`'s devices.
    fn log_cutoffs(&self, member: MemberId) -> Vec<LogCutoff> {
        let cards = self.control().device_cards().filter(|(it, _)| it.id == member);
        cards.map(|(_, card)| self.log_cutoff(card.device)).collect()
    }

    /// Returns the end of the log of `device`, as far as it is here.
    pub(super) fn log_cutoff(&self, device: DeviceId) -> LogCutoff {
        LogCutoff { device, heads: self.state.device_logs.branch_ends(device) }
    }

    /// Accepts or declines the late work of `member`.
    pub(super) fn decide_work(
        &mut self,
        member: MemberId,
        decision: WorkDecision,
        now: Timestamp,
    ) -> WriteResult {
        let final_reviews = self.state.views.final_reviews();
        let mut ids = Vec::new();
        let mut previous = None;
        // An accepted review, guest or key brings more of the work to light.
        loop {
            self.state.views.process_pending();
            let sealed = self.state.sealed.values().flatten().filter(|it| {
                matches!(
                    it.header().kind,
                    EnvelopeKind::Lane | EnvelopeKind::Dossier | EnvelopeKind::FreeText
                )
            });
            let sealed: Vec<_> = sealed
                .map(|it| LateEnvelope {
                    id: it.id(),
                    author: it.header().author,
                    stream: it.header().stream,
                })
                .collect();
            let work = self.state.views.late_work(&final_reviews, &sealed).remove(&member);
            if work == previous {
                return Ok(ids);
            }
            let mut by_device: BTreeMap<DeviceId, Vec<EnvelopeId>> = BTreeMap::new();
            for it in work.iter().flatten() {
                by_device.entry(it.author).or_default().push(it.id);
            }
            for (device, all) in by_device {
                for some in all.chunks(MAX_DECIDED) {
                    ids.push(self.write_op(
                        ControlOp::DecideWork { device, envelopes: some.to_vec(), decision },
                        now,
                    )?);
                }
            }
            previous = work;
        }
    }
}

fn devices_of(cutoffs: &[LogCutoff]) -> Vec<DeviceId> {
    cutoffs.iter().map(|it| it.device).collect()
}
