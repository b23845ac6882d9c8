//! The upgrade of a workspace, and the check of its [version](muster_model::version) before anything new is written.

use std::collections::BTreeSet;

use muster_model::{
    control::op::{ControlOp, Role},
    edit::Edit,
    refusal::Refusal,
    time::Timestamp,
    version::{Unreadable, UnreadableScope, Version},
    workspace::warning::{EnvelopeFlaw, Warning},
};

use super::{
    IngestResult, Replica, WriteError,
    write::{WriteResult, refuse_edit},
};
use crate::{
    encoding::decode_exact,
    receipt::{ShortId, short_id},
    store::StoreError,
};

/// Name of the local value with the hashes of refused records in a newer format, after the version that refused them.
const NEWER_RECORDS: &str = "newer records";
const MAX_NEWER_RECORDS: usize = 1_000;

impl Replica {
    /// Writes the upgrade with a new control key, unless another one has arrived meanwhile.
    pub(super) fn write_upgrade(&mut self, now: Timestamp) -> WriteResult {
        match self.control().version().check_writable() {
            Ok(()) => Ok(Vec::new()),
            Err(Refusal::NeedsUpgrade) => {
                self.replace_key(|key| ControlOp::Upgrade { version: Version::CURRENT, key }, now)
            }
            Err(why) => refuse_edit(why),
        }
    }

    /// Refuses to write to a workspace of another version, or with an undecided dispute.
    /// Upgrades an older one if no other device is affected.
    pub(super) fn require_current_version(&mut self, now: Timestamp) -> Result<(), WriteError> {
        // A device outside the workspace gets a more helpful refusal from the write itself.
        let Some(role) = self.my_role() else { return Ok(()) };
        if self.control().is_undecided() {
            return refuse_edit(Refusal::Undecided);
        }
        let Err(why) = self.control().version().check_writable() else { return Ok(()) };
        let devices = self.control().device_cards().filter(|(_, it)| it.recorder.is_none()).count();
        if role == Role::Owner && devices == 1 {
            self.write_upgrade(now).map(drop)
        } else {
            refuse_edit(why)
        }
    }

    /// Like [`Self::require_current_version`], and refuses to conclude a review that this program can't score.
    pub(super) fn require_version_for(
        &mut self,
        edit: &Edit,
        now: Timestamp,
    ) -> Result<(), WriteError> {
        if edit.concluded_review().is_some_and(|it| self.state.views.needs_newer_program(it)) {
            return refuse_edit(Refusal::NeedsNewerMuster);
        }
        if matches!(edit, Edit::Upgrade | Edit::ChooseSide(_)) {
            Ok(())
        } else {
            self.require_current_version(now)
        }
    }

    /// Remembers those of `records` that were refused for their newer format.
    pub(super) fn note_newer_records(
        &mut self,
        records: &[Vec<u8>],
        results: &[IngestResult],
    ) -> Result<(), StoreError> {
        let is_newer = |it: &IngestResult| matches!(it, Err(EnvelopeFlaw::NewerFormat(_)));
        if !results.iter().any(is_newer) {
            return Ok(());
        }
        let mut hashes = self.newer_records()?;
        for (record, result) in records.iter().zip(results) {
            if is_newer(result) && hashes.len() < MAX_NEWER_RECORDS {
                hashes.insert(short_id(blake3::hash(record).as_bytes()));
            }
        }
        let value = postcard::to_stdvec(&(Version::CURRENT, hashes)).unwrap_or_default();
        self.store.set_local_value(NEWER_RECORDS, &value)
    }

    fn newer_records(&mut self) -> Result<BTreeSet<ShortId>, StoreError> {
        match self.store.read_local_value(NEWER_RECORDS)?.and_then(|it| decode_exact(&it)) {
            Some((Version::CURRENT, hashes)) => Ok(hashes),
            Some(_) | None => Ok(BTreeSet::new()),
        }
    }

    /// Counts the refused records in a newer format. They can't be verified, so they are reported only while a log has a
    /// gap that they may explain.
    pub(super) fn newer_records_warning(&mut self) -> Option<Warning> {
        if self.state.device_logs.waiting_count() == 0 {
            return None;
        }
        let (count, scope) = (self.newer_records().ok()?.len(), UnreadableScope::Workspace);
        (count > 0).then_some(Warning::Unreadable(Unreadable {
            by: None,
            scope,
            count,
            is_newer: true,
        }))
    }
}
