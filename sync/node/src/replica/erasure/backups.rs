//! The user's consent to erasing free text from their backups, which are the only way back after a
//! thief's order.
//!
//! No consent is needed where a respondent's device erases text that it wrote itself, and that
//! doesn't count. Otherwise every corrected typo would raise an alarm, and tell a facilitator who
//! took words back.
//!
//! **Invariant:** only a local value counts as consent. A signature of this device doesn't, because
//! a thief may have a copy of its key.

use std::collections::{BTreeMap, BTreeSet};

use muster_base::{encoding::to_postcard, ids::EnvelopeId, time::Timestamp};
use muster_model::control::{fold::ErasureOrder, op::ControlOp};

use super::ErasedContent;
use crate::{
    replica::{Replica, WriteError},
    store::StoreError,
};

/// Name of the local value with the orders that the user gave or confirmed on this device, and the
/// envelopes of the texts that need no consent.
const CONFIRMED: &str = "confirmed-erasures";

impl Replica {
    /// Lets each backup erase the free text of `orders` at its next turn.
    pub fn confirm_erasures(&mut self, orders: &[EnvelopeId]) -> Result<(), WriteError> {
        self.in_transaction(|it| Ok(it.note_confirmed(orders)?))
    }

    /// Writes the user's own order to erase, which needs no confirmation on this device.
    pub(in crate::replica) fn write_erasure_order(
        &mut self,
        op: ControlOp,
        now: Timestamp,
    ) -> Result<EnvelopeId, WriteError> {
        let id = self.write_op(op, now)?;
        self.note_confirmed(&[id])?;
        Ok(id)
    }

    pub(super) fn note_confirmed(&mut self, ids: &[EnvelopeId]) -> Result<(), StoreError> {
        let mut confirmed: BTreeSet<EnvelopeId> = self.read_set(CONFIRMED)?;
        confirmed.extend(ids);
        self.store.set_local_value(CONFIRMED, &to_postcard(&confirmed))
    }

    /// Returns the texts that are about to be erased, and that backups erase without asking.
    pub(super) fn texts_without_need_of_consent(&self) -> Vec<EnvelopeId> {
        let control = self.control();
        let hidden = &self.state.erasures.hidden;
        let mut texts = Vec::new();
        for line in &control.log {
            let Some(ErasureOrder::Texts(order)) = control.erasure_orders.get(&line.op) else {
                continue;
            };
            // Devices are compared, not members: the thief of an owner's laptop can admit a device
            // for any member.
            let named = order.named().filter_map(|it| hidden.get(&it));
            let own = named.filter(|it| it.entry.author == line.device);
            let own: Vec<_> = own.map(|it| (it.entry.id, it.stream)).collect();
            if !own.is_empty() {
                texts.extend(self.state.views.uncounted_texts(line.device, &own));
            }
        }
        texts
    }

    /// Applies the stored confirmations, which another process may have changed.
    pub(in crate::replica) fn read_confirmed_erasures(&mut self) -> Result<(), StoreError> {
        if !self.control().erasure_orders.is_empty() {
            self.state.erasures.confirmed = self.read_set(CONFIRMED)?;
        }
        Ok(())
    }

    /// Returns the orders to which the user hasn't agreed, each with the content that no agreed
    /// order covers.
    pub(crate) fn unconfirmed_orders(&self) -> BTreeMap<EnvelopeId, ErasedContent> {
        let control = self.control();
        let erasures = &self.state.erasures;
        let mut confirmed = ErasedContent::default();
        let mut unconfirmed = BTreeMap::new();
        for (id, order) in &control.erasure_orders {
            let content = ErasedContent::of_order(control, order);
            if erasures.confirmed.contains(id) {
                confirmed.add(&content);
            } else {
                unconfirmed.insert(*id, content);
            }
        }
        for content in unconfirmed.values_mut() {
            content.streams.retain(|it| !confirmed.streams.contains(it));
            content.withdrawn.retain(|id| {
                !erasures.confirmed.contains(&id)
                    && !erasures.find(&id).is_some_and(|it| confirmed.covers(it))
            });
        }
        unconfirmed
    }

    /// Returns the erased content that backups keep, because the user hasn't agreed.
    pub(crate) fn unconfirmed_content(&self) -> ErasedContent {
        let mut all = ErasedContent::default();
        self.unconfirmed_orders().values().for_each(|it| all.add(it));
        all
    }
}
