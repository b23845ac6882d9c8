//! The ancestors of operations and edits, and the past state that a signature covers.
//!
//! **Invariant:** nothing here writes, and no result is stored.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use muster_base::ids::{EditId, EnvelopeId, StreamId};

use super::{DocumentChange, WorkspaceViews};
use crate::control::op::ControlEntry;

impl WorkspaceViews {
    /// Returns the views as the author of `op` had them: with `op` and its ancestors, and with the
    /// edits `heads` and their ancestors.
    pub(super) fn known_at_operation(
        &self,
        op: EnvelopeId,
        heads: &BTreeMap<StreamId, BTreeSet<EditId>>,
    ) -> Self {
        let entries = self.operations_with_ancestors(&[op]);
        let mut views = Self::new(self.workspace, self.device, Arc::clone(&self.verify_claim));
        views.frameworks = self.frameworks.clone();
        views.logs = self.logs.clone();
        views.checked_proofs = self.checked_proofs.clone();
        views.entries = Arc::new(entries.into_iter().map(|it| (it.id, it)).collect());
        let mut heads = heads.clone();
        heads.retain(|stream, heads| !self.share_stored(&mut views, *stream, heads));
        views.add_changes(self.changes_with_ancestors(&heads));
        views
    }

    /// Returns the operations among `envelopes`, with all that they follow.
    fn operations_with_ancestors(&self, envelopes: &[EnvelopeId]) -> Vec<ControlEntry> {
        self.find_ancestors(envelopes).into_values().cloned().collect()
    }

    /// Returns the operations that a device needs before those among `envelopes` take effect there,
    /// including themselves. Operations that aren't here are left out.
    pub fn required_operations(
        &self,
        envelopes: &[EnvelopeId],
    ) -> impl Iterator<Item = EnvelopeId> {
        self.find_ancestors(envelopes).into_keys()
    }

    fn find_ancestors(&self, envelopes: &[EnvelopeId]) -> BTreeMap<EnvelopeId, &ControlEntry> {
        let mut found: BTreeMap<EnvelopeId, &ControlEntry> = BTreeMap::new();
        let mut to_visit = envelopes.to_vec();
        while let Some(id) = to_visit.pop() {
            if let Some(entry) = self.entries.get(&id)
                && found.insert(id, entry).is_none()
            {
                to_visit.extend(&entry.body.parents);
            }
        }
        found
    }

    /// Returns the changes that carry `edits` or their ancestors.
    fn changes_with_ancestors(
        &self,
        edits: &BTreeMap<StreamId, BTreeSet<EditId>>,
    ) -> Vec<DocumentChange> {
        let mut found = Vec::new();
        for (stream, edits) in edits {
            let mut unread: BTreeMap<Option<EditId>, Vec<&DocumentChange>> = BTreeMap::new();
            for change in self.documents.changes_of(*stream) {
                unread.entry(change.edit_id()).or_default().push(change);
            }
            let mut to_visit: Vec<EditId> = edits.iter().copied().collect();
            while let Some(edit) = to_visit.pop() {
                for change in unread.remove(&Some(edit)).unwrap_or_default() {
                    to_visit.extend(change.edit.iter().flat_map(|it| it.parents.iter().copied()));
                    found.push(change.clone());
                }
            }
        }
        found
    }
}
