//! Answers of a strict review that were opened before its reveal.
//!
//! A device publishes its key as soon as it sees a reveal. That reveal may lose its effect later, because its device is
//! revoked or a concurrent one prevails. An owner can arrange both, but nobody can take a published key back. So the
//! review remembers it, and reports say so.

use std::{collections::BTreeMap, sync::Arc};

use super::{causal_index::CausalIndex, state::ControlState};
use crate::{
    control::op::{ControlEntry, ControlOp, Secrecy},
    ids::{EnvelopeId, KeyId},
};

impl ControlState {
    /// Finds the lanes whose key was published without the reveal that takes effect. Void operations count too.
    pub(super) fn find_early_openings(
        &mut self,
        entries: &BTreeMap<EnvelopeId, ControlEntry>,
        past: &CausalIndex,
    ) {
        for entry in self.log.iter().filter_map(|it| entries.get(&it.op)) {
            let ControlOp::PublishKey { review, key } = &entry.body.op else { continue };
            let Some(review) =
                self.reviews.get_mut(review).filter(|it| it.secrecy == Secrecy::Strict)
            else {
                continue;
            };
            if review.reveal.is_some_and(|it| past.includes(entry.id, it.op)) {
                continue;
            }
            let key = KeyId::of_key(key);
            if let Some(member) =
                review.lanes.iter().find(|(_, it)| it.keys.contains(&key)).map(|it| *it.0)
            {
                Arc::make_mut(review).opened_early.insert(member);
            }
        }
    }
}
