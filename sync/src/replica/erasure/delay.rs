//! The delay between another device's order to erase and the erasure on this device.
//!
//! | Order | Log | Backups |
//! |---|---|---|
//! | received, or shown less than 14 days ago | kept | kept |
//! | shown 14 days ago | erased | kept |
//! | given or confirmed here, or about its author's own words | erased | erased |
//!
//! **Invariant:** only local values count as the user's agreement. A signature of this device doesn't, because a thief
//! may have a copy of its key.

use std::collections::BTreeMap;

use muster_model::{
    control::{
        fold::{ControlState, ErasureTarget},
        op::ControlOp,
    },
    ids::{EnvelopeId, MemberId},
    time::Timestamp,
};
use serde::{Deserialize, Serialize};

use super::{ErasedContent, ErasureIndex};
use crate::{
    encoding::decode_exact,
    envelope::SealedEnvelope,
    folder::FolderSync,
    replica::{Replica, WriteError},
    store::StoreError,
};

/// Name of the local value with the [`Decision`] about each order.
const DECISIONS: &str = "erasure-decisions";

/// Progress of an order on this device. It only ever moves to a later variant.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(super) enum Decision {
    /// The user was told, and the delay ends at this time.
    WaitsUntil(Timestamp),
    Expired,
    Confirmed,
}

/// Orders of one member about one subject, whose content this device or its backups still have.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PendingErasure {
    pub orders: Vec<EnvelopeId>,
    /// The member who gave them.
    pub by: Option<MemberId>,
    pub target: ErasureTarget,
    pub is_on_device: bool,
    pub is_in_backup: bool,
    /// End of the delay; `None` if it hasn't begun or is over.
    pub erased_at: Option<Timestamp>,
    /// Whether the user may cancel the orders.
    pub may_cancel: bool,
}

impl PendingErasure {
    /// Time between telling the user and erasing, in milliseconds.
    pub const DELAY_MS: u64 = 14 * 24 * 3_600_000;

    /// Returns whether the delay begins when the user is told.
    pub fn is_unseen(&self) -> bool {
        self.is_on_device && self.erased_at.is_none()
    }

    /// Returns whether the delay is over at `now`.
    pub fn is_due(&self, now: Timestamp) -> bool {
        self.erased_at.is_some_and(|it| it <= now)
    }
}

impl ErasureIndex {
    /// Sorts the content of all orders into `ordered`, which has to be empty, `due` and `unconfirmed`.
    pub(super) fn sort_orders(&mut self, control: &ControlState) {
        let mut confirmed = ErasedContent::default();
        (self.due, self.unconfirmed) = Default::default();
        for (id, order) in &control.erasure_orders {
            let streams = control.erased_streams(order.target);
            let content = ErasedContent { streams, withdrawn: order.withdrawn.clone() };
            self.ordered.add(&content);
            let decision = self.decisions.get(id);
            if decision == Some(&Decision::Confirmed) || control.is_obeyed_at_once(order) {
                confirmed.add(&content);
                continue;
            }
            if decision == Some(&Decision::Expired) {
                self.due.add(&content);
            }
            self.unconfirmed.insert(*id, content);
        }
        self.due.add(&confirmed);
        for content in self.unconfirmed.values_mut() {
            content.streams.retain(|it| !confirmed.streams.contains(it));
            content.withdrawn.retain(|(id, stream)| !confirmed.covers(*id, *stream));
        }
    }
}

impl Replica {
    /// Returns the orders that wait for the user or for the end of their delay, the oldest first.
    pub fn pending_erasures(&self, folders: &[&FolderSync]) -> Vec<PendingErasure> {
        let (control, erasures) = (self.control(), &self.state.erasures);
        let mut pending: Vec<PendingErasure> = Vec::new();
        for line in &control.log {
            let Some(content) = erasures.unconfirmed.get(&line.op) else { continue };
            let Some(target) = control.erasure_orders.get(&line.op).map(|it| it.target) else {
                continue;
            };
            let (is_on_device, erased_at) = match erasures.decisions.get(&line.op) {
                None => (self.stores_any_of(content), None),
                Some(Decision::WaitsUntil(end)) => (self.stores_any_of(content), Some(*end)),
                Some(Decision::Expired | Decision::Confirmed) => (false, None),
            };
            let is_in_backup = folders.iter().any(|it| it.backs_up_any_of(self, content));
            if !is_on_device && !is_in_backup {
                continue;
            }
            let may_cancel = self.my_role().is_some_and(|role| {
                control.may_cancel(self.identity.device_id(), role, line.op).is_ok()
            });
            let (orders, by) = (vec![line.op], line.by);
            match pending
                .iter_mut()
                .find(|it| (it.by, it.target, it.erased_at) == (by, target, erased_at))
            {
                Some(same) => {
                    same.orders.extend(orders);
                    same.is_on_device |= is_on_device;
                    same.is_in_backup |= is_in_backup;
                }
                None => pending.push(PendingErasure {
                    orders,
                    by,
                    target,
                    is_on_device,
                    is_in_backup,
                    erased_at,
                    may_cancel,
                }),
            }
        }
        pending
    }

    /// Begins the delay of `orders`, of which the user was told at `now`.
    pub fn note_erasures_seen(
        &mut self,
        orders: &[EnvelopeId],
        now: Timestamp,
    ) -> Result<(), WriteError> {
        let waits = Decision::WaitsUntil(now.plus_millis(PendingErasure::DELAY_MS));
        self.in_transaction(|it| {
            it.change_decisions(|decisions| {
                for order in orders {
                    decisions.entry(*order).or_insert(waits);
                }
            })
        })
    }

    /// Erases the content whose delay is over at `now` from the log.
    pub fn erase_overdue(&mut self, now: Timestamp) -> Result<(), WriteError> {
        self.in_transaction(|it| {
            it.change_decisions(|decisions| {
                for decision in decisions.values_mut() {
                    if matches!(decision, Decision::WaitsUntil(end) if *end <= now) {
                        *decision = Decision::Expired;
                    }
                }
            })
        })
    }

    /// Erases the content of `orders` from the log now, and from each backup at its next turn.
    pub fn confirm_erasures(&mut self, orders: &[EnvelopeId]) -> Result<(), WriteError> {
        self.in_transaction(|it| it.note_confirmed(orders))
    }

    /// Takes back `orders` for all members. Devices that have erased the content request it again.
    pub fn cancel_erasures(
        &mut self,
        orders: &[EnvelopeId],
        now: Timestamp,
    ) -> Result<(), WriteError> {
        self.in_transaction(|it| {
            it.require_chosen_side()?;
            orders.iter().try_for_each(|order| {
                it.write_op(ControlOp::CancelErasure { order: *order }, now).map(drop)
            })
        })
    }

    /// Writes the user's own order to destroy or erase, which needs no confirmation on this device.
    pub(in crate::replica) fn write_erasure_order(
        &mut self,
        op: ControlOp,
        now: Timestamp,
    ) -> Result<EnvelopeId, WriteError> {
        let id = self.write_op(op, now)?;
        self.note_confirmed(&[id])?;
        Ok(id)
    }

    fn note_confirmed(&mut self, orders: &[EnvelopeId]) -> Result<(), WriteError> {
        self.change_decisions(|all| all.extend(orders.iter().map(|it| (*it, Decision::Confirmed))))
    }

    /// Changes the stored decisions within the open transaction. They take effect when it ends.
    fn change_decisions(
        &mut self,
        change: impl FnOnce(&mut BTreeMap<EnvelopeId, Decision>),
    ) -> Result<(), WriteError> {
        let mut decisions = self.stored_decisions()?;
        change(&mut decisions);
        let bytes = postcard::to_stdvec(&decisions).unwrap_or_default();
        Ok(self.store.set_local_value(DECISIONS, &bytes)?)
    }

    fn stored_decisions(&mut self) -> Result<BTreeMap<EnvelopeId, Decision>, StoreError> {
        Ok(self
            .store
            .read_local_value(DECISIONS)?
            .and_then(|it| decode_exact(&it))
            .unwrap_or_default())
    }

    /// Applies the stored decisions, which another process may have changed.
    pub(in crate::replica) fn read_erasure_decisions(&mut self) -> Result<(), StoreError> {
        if self.state.erasures.unconfirmed.is_empty() {
            return Ok(());
        }
        let decisions = self.stored_decisions()?;
        if decisions != self.state.erasures.decisions {
            (self.state.erasures.decisions, self.state.erasures.operations) = (decisions, 0);
            self.update_erasures();
        }
        Ok(())
    }

    /// Returns the erased content that backups keep, because the user hasn't agreed.
    pub(crate) fn unconfirmed_content(&self) -> ErasedContent {
        let mut all = ErasedContent::default();
        self.state.erasures.unconfirmed.values().for_each(|it| all.add(it));
        all
    }

    /// Returns records like [`Self::read_records`], but hidden ones without their content.
    pub fn read_records_to_send(
        &mut self,
        ids: &[EnvelopeId],
        budget: usize,
    ) -> Result<(Vec<Vec<u8>>, usize), StoreError> {
        let (mut records, looked_up) = self.read_records(ids, budget)?;
        if ids.iter().take(looked_up).any(|it| self.state.erasures.is_hidden(it)) {
            for record in &mut records {
                let verified = SealedEnvelope::parse(record)
                    .and_then(|it| it.verify_with(&*self.crypto, self.workspace));
                if let Ok(envelope) = verified
                    && self.state.erasures.is_erased(&envelope)
                {
                    *record = envelope.without_payload().record().to_vec();
                }
            }
        }
        Ok((records, looked_up))
    }
}
