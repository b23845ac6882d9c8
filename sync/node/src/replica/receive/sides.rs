//! The side that this device keeps to in a [dispute](muster_model::control::fold::Dispute) between
//! owners.
//!
//! **Invariant:** the heads of the history are stored as *applied* before, or together with,
//! anything that this device writes on top of them. Only its user takes them back.

use std::collections::BTreeSet;

use muster_base::{encoding::to_postcard, ids::EnvelopeId, time::Timestamp};
use muster_model::{control::op::ControlOp, rights::refusal::Refusal};

use crate::{
    format::encoding::decode_exact,
    replica::{Replica, WriteError, write::WriteResult},
    store::StoreError,
};

/// Name of the local value with the applied heads.
pub(in crate::replica) const APPLIED_HEADS: &str = "applied heads";

impl Replica {
    pub(in crate::replica) fn read_applied_heads(&mut self) -> Result<(), StoreError> {
        let heads = self.store.read_local_value(APPLIED_HEADS)?.and_then(|it| decode_exact(&it));
        self.state.views.set_applied_heads(heads.unwrap_or_default());
        Ok(())
    }

    /// Returns the heads that are due to be stored. A device takes no side before its admission has
    /// arrived.
    fn unstored_heads(&self) -> Option<&BTreeSet<EnvelopeId>> {
        let control = self.control();
        let has_side = self.me().is_some() && !control.is_undecided() && !self.is_provisional();
        Some(&control.heads).filter(|it| has_side && *it != self.state.views.applied_heads())
    }

    /// Stores the heads as applied, within the open transaction.
    pub(in crate::replica) fn write_applied_heads(&mut self) -> Result<(), StoreError> {
        self.unstored_heads().cloned().map_or(Ok(()), |it| self.write_heads(it))
    }

    /// Stores the heads as applied. What arrives before the next call counts as arriving together.
    pub(in crate::replica) fn commit_applied_heads(&mut self) -> Result<(), WriteError> {
        if self.unstored_heads().is_some() {
            self.in_transaction(|it| Ok(it.write_applied_heads()?))?;
        }
        Ok(())
    }

    fn write_heads(&mut self, heads: BTreeSet<EnvelopeId>) -> Result<(), StoreError> {
        self.store.set_local_value(APPLIED_HEADS, &to_postcard(&heads))?;
        self.state.views.set_applied_heads(heads);
        Ok(())
    }

    /// Follows the side that begins with `claim`, or confirms the current one, and notes that in
    /// its history.
    pub(in crate::replica) fn choose_side(
        &mut self,
        claim: Option<EnvelopeId>,
        now: Timestamp,
    ) -> WriteResult {
        if let Some(claim) = claim {
            let mut claims = self.control().dispute.iter().flat_map(|it| &it.claims);
            let chosen = claims.find(|it| it.op == claim).ok_or(Refusal::NoSuchSide)?;
            let mut heads = BTreeSet::from([claim]);
            if chosen.keeps_applied {
                heads.extend(self.state.views.applied_heads());
            }
            self.write_heads(heads)?;
            self.rebuild_state()?;
        }
        if self.control().is_undecided() {
            // The chosen side is split too, so the user is asked again.
            return Ok(Vec::new());
        }
        self.write_one(ControlOp::ChooseSide { against: self.claims() }, now)
    }

    fn claims(&self) -> Vec<EnvelopeId> {
        self.control().dispute.iter().flat_map(|it| &it.claims).map(|it| it.op).collect()
    }
}
