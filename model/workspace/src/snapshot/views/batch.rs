//! Batches of new operations, which are folded once and not after each of them.
//!
//! Until a batch ends, the control state lacks its operations. Only those that take no right away
//! are held back, so no decision about a key is made on an outdated state.

use std::collections::BTreeSet;

use muster_base::ids::EnvelopeId;

use super::WorkspaceViews;
use crate::control::{
    fold::{FoldedReview, RejectReason},
    op::{ControlEntry, ControlOp},
};

#[derive(Default)]
pub(super) struct OperationBatch {
    /// A chain of operations that aren't added yet.
    held: Vec<ControlEntry>,
    /// Operations that are added, but whose effect wasn't checked.
    unchecked: BTreeSet<EnvelopeId>,
}

impl WorkspaceViews {
    /// Begins a batch. Until it ends, only operations that this device writes may be added.
    pub fn begin_batch(&mut self) {
        self.batch.get_or_insert_default();
    }

    pub fn is_in_batch(&self) -> bool {
        self.batch.is_some()
    }

    /// Ends the batch. Returns why one of its operations has no effect, if so.
    pub fn end_batch(&mut self) -> Option<RejectReason> {
        self.add_held_operations();
        let OperationBatch { unchecked, .. } = self.batch.take()?;
        self.control()
            .log
            .iter()
            .find_map(|it| it.reject_reason.filter(|_| unchecked.contains(&it.op)))
    }

    /// Returns the parents of the next operation that this device writes.
    pub fn next_parents(&self) -> Vec<EnvelopeId> {
        match self.batch.as_ref().and_then(|it| it.held.last()) {
            Some(last) => vec![last.id],
            None => self.control().next_parents(),
        }
    }

    /// Returns the list in which `op` waits for the end of the batch. If it can't wait, adds the
    /// operations before it.
    pub(super) fn waiting_list(&mut self, op: &ControlOp) -> Option<&mut Vec<ControlEntry>> {
        use ControlOp::{Admit, Assign, Invite, LaneKey, Reveal, Submit};

        // A further reveal only lets late answers count.
        let is_further_reveal = self.is_in_batch()
            && matches!(op, Reveal { review, .. } if self.control().review(*review).is_some_and(FoldedReview::is_pinned));
        if !is_further_reveal
            && !matches!(
                op,
                Invite { .. } | Admit { .. } | Assign { .. } | LaneKey { .. } | Submit { .. }
            )
        {
            self.add_held_operations();
            return None;
        }
        Some(&mut self.batch.as_mut()?.held)
    }

    fn add_held_operations(&mut self) {
        let Some(mut batch) = self.batch.take() else { return };
        for entry in batch.held.drain(..) {
            batch.unchecked.insert(entry.id);
            self.add_operation(entry);
        }
        self.batch = Some(batch);
    }
}
