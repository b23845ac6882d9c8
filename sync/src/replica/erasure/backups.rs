//! The user's consent to erasing free text from their backups, which are the only way back after a thief's order.
//!
//! **Invariant:** only a local value counts as consent. A signature of this device doesn't, because a thief may have a
//! copy of its key.

use std::collections::{BTreeMap, BTreeSet};

use muster_base::{ids::EnvelopeId, time::Timestamp};
use muster_model::control::op::ControlOp;

use super::ErasedContent;
use crate::{
    format::encoding::decode_exact,
    replica::{Replica, WriteError},
    store::StoreError,
};

/// Name of the local value with the orders that the user gave or confirmed on this device.
const CONFIRMED: &str = "confirmed-erasures";

impl Replica {
    /// Lets each backup erase the free text of `orders` at its next turn.
    pub fn confirm_erasures(&mut self, orders: &[EnvelopeId]) -> Result<(), WriteError> {
        self.in_transaction(|it| it.note_confirmed(orders))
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

    fn note_confirmed(&mut self, orders: &[EnvelopeId]) -> Result<(), WriteError> {
        let mut confirmed = self.stored_confirmations()?;
        confirmed.extend(orders);
        let bytes = postcard::to_stdvec(&confirmed).unwrap_or_default();
        Ok(self.store.set_local_value(CONFIRMED, &bytes)?)
    }

    fn stored_confirmations(&mut self) -> Result<BTreeSet<EnvelopeId>, StoreError> {
        let bytes = self.store.read_local_value(CONFIRMED)?;
        Ok(bytes.and_then(|it| decode_exact(&it)).unwrap_or_default())
    }

    /// Applies the stored confirmations, which another process may have changed.
    pub(in crate::replica) fn read_confirmed_erasures(&mut self) -> Result<(), StoreError> {
        if !self.control().erasure_orders.is_empty() {
            self.state.erasures.confirmed = self.stored_confirmations()?;
        }
        Ok(())
    }

    /// Returns the orders to which the user hasn't agreed, each with the content that no agreed order covers.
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
            content
                .withdrawn
                .retain(|id| !erasures.find(&id).is_some_and(|it| confirmed.covers(it)));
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
