//! Processing of changes: received records are stored, new envelopes are announced, and the
//! snapshot is updated.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
    time::Duration,
};

use muster_base::ids::EnvelopeId;
use muster_model::snapshot::warning::EnvelopeFlaw;

use super::{LinkId, OpenWorkspace};
use crate::{
    node::{
        clock,
        state::{NodeEvent, unfinished::StepKind},
    },
    replica::{Replica, WriteError},
    store::StoreError,
    transport::engine::{session::SessionInput, wire::DisconnectReason},
};

/// Time between two snapshots while this device catches up with a peer.
const CATCH_UP_INTERVAL: Duration = Duration::from_secs(1);

/// Received records, each with its connection.
pub(super) type ReceivedRecords = Vec<(LinkId, Vec<u8>)>;

/// Ids of the envelopes that were just stored, by the connection that delivered them.
type StoredEnvelopes = BTreeMap<LinkId, BTreeSet<EnvelopeId>>;

#[derive(Default)]
struct StoreResult {
    ids: Vec<EnvelopeId>,
    /// Length of all records, including invalid ones.
    bytes: u64,
    /// Number of invalid records.
    invalid: usize,
}

impl OpenWorkspace {
    /// Like [`Self::process_changes`], but while many more records are on their way, it mostly just
    /// stores them. Each batch would otherwise have the reviews computed again.
    pub(in crate::node) fn process_events(&mut self) {
        let is_recent = self.context.now() < self.processed_at + CATCH_UP_INTERVAL;
        while is_recent && self.incoming_envelopes() > 0 {
            if self.unstored_records.is_empty() {
                return;
            }
            let stored = self.store_records();
            self.announce_new_envelopes(&stored);
            self.has_changed = true;
        }
        self.process_changes();
    }

    /// Processes everything that came in or changed, until nothing changes any more.
    pub(in crate::node) fn process_changes(&mut self) {
        let mut was_changed = self.synced.sync.incoming != self.incoming_envelopes();
        loop {
            let tasks = self.files.take_tasks(self.context.now());
            self.perform_file_tasks(tasks);
            // Sessions react to stored records and may deliver more.
            if !std::mem::take(&mut self.has_changed) && self.unstored_records.is_empty() {
                break;
            }
            was_changed = true;
            let stored = self.store_records();
            self.announce_new_envelopes(&stored);
            self.update_workspace();
        }
        if was_changed {
            self.check_recovery_code();
            self.read_relay_move();
            let state = self.current_state();
            // `muster send` may be waiting for this in another process, and `muster review end` has
            // to know of drafts.
            let has_moved = state.sync.deliveries != self.synced.sync.deliveries
                || state.sync.waiting_work != self.synced.sync.waiting_work
                || state.workspace.news.unsent != self.synced.workspace.news.unsent;
            if has_moved && !self.links.is_empty() {
                self.save_last_seen();
            }
            if !state.is_same(&self.synced) {
                self.synced = Arc::new(state);
            }
            self.update_awaited_peers();
            self.processed_at = self.context.now();
        }
        self.send_receipts();
    }

    /// Stores the received records and reports the results to the sessions.
    fn store_records(&mut self) -> StoredEnvelopes {
        let received = std::mem::take(&mut self.unstored_records);
        if received.is_empty() {
            return StoredEnvelopes::new();
        }
        let (links, records): (Vec<LinkId>, Vec<Vec<u8>>) = received.into_iter().unzip();
        let accepted = match self.replica.accept_records(&records) {
            Ok(accepted) => accepted,
            Err(err) => {
                self.stop_writing(&err);
                self.warn(format!("what came from others could not be stored: {err}"));
                for link in BTreeSet::from_iter(links) {
                    self.disconnect(link, DisconnectReason::Disk);
                }
                return StoredEnvelopes::new();
            }
        };
        self.pending_replies.note_transfer(self.context.now(), records.len(), 0);
        let mut results: BTreeMap<LinkId, StoreResult> = BTreeMap::new();
        let mut over_quota = BTreeSet::new();
        for ((link, record), accepted) in links.into_iter().zip(&records).zip(accepted) {
            let result = results.entry(link).or_default();
            let length = u64::try_from(record.len()).unwrap_or(u64::MAX);
            result.bytes = result.bytes.saturating_add(length);
            match accepted {
                Ok(id) => result.ids.push(id),
                // A peer isn't at fault for records whose author exceeded the quota.
                Err(EnvelopeFlaw::OverQuota(author)) => drop(over_quota.insert((link, author))),
                // A record of a newer format counts too: it can't be verified, so any forgery could
                // claim one.
                Err(_) => result.invalid = result.invalid.saturating_add(1),
            }
        }
        let mut stored = StoredEnvelopes::new();
        for (link, StoreResult { ids, bytes, invalid }) in results {
            stored.insert(link, ids.iter().copied().collect());
            self.handle_session_input(link, SessionInput::RecordsStored { ids, bytes, invalid });
        }
        for (link, author) in over_quota {
            self.warn(format!(
                "device {} has written more than one device may; nothing more of it is kept",
                author.short()
            ));
            let endpoint = self.links.get(&link).map(|it| it.endpoint);
            // Only the author is disconnected, not a peer that merely forwards the author's
            // records.
            if endpoint.and_then(|it| self.member_device(&it)) == Some(author) {
                self.disconnect(link, DisconnectReason::Quota);
            }
        }
        stored
    }

    /// Seals the unsent edits before a session begins, so that its first round finds them.
    pub(super) fn seal_for_new_session(&mut self) {
        if self.replica.unsent_edits() > 0 {
            self.seal_unsent_edits();
            self.announce_new_envelopes(&StoredEnvelopes::new());
        }
    }

    /// Writes pending automatic operations, such as keys for other members. Then passes each new
    /// envelope to all sessions except the one that delivered it, where it is counted as received.
    fn announce_new_envelopes(&mut self, stored: &StoredEnvelopes) {
        if self.check_writable().is_ok() {
            let kind = StepKind::DistributeKeys;
            self.unfinished.retain(|it| it.kind != kind);
            match self.replica.write_due_operations(clock::now()) {
                Ok(_) => {}
                Err(WriteError::Store(err)) => {
                    self.note_unfinished(kind, self.dir.log_path(), &err);
                }
                Err(err) => tracing::warn!(?err, "an automatic operation was refused"),
            }
        }
        // These are edits of another process, which has no connection.
        if !self.links.is_empty() {
            self.seal_unsent_edits();
        }
        let new_ids = self.replica.drain_new_envelopes();
        if new_ids.is_empty() {
            return;
        }
        for link in self.links.keys().copied().collect::<Vec<_>>() {
            let delivered = stored.get(&link);
            let is_from_elsewhere =
                |it: &EnvelopeId| !delivered.is_some_and(|ids| ids.contains(it));
            let to_push: Vec<EnvelopeId> =
                new_ids.iter().copied().filter(is_from_elsewhere).collect();
            let received = new_ids.len().saturating_sub(to_push.len());
            if received > 0
                && let Some(peer_link) = self.links.get(&link)
            {
                let endpoint = peer_link.endpoint;
                if let Some(from) = self.member_device(&endpoint) {
                    let workspace = self.id();
                    let event = NodeEvent::Received { workspace, from, envelopes: received };
                    self.context.send_event(event);
                }
            }
            if !to_push.is_empty() {
                self.handle_session_input(link, SessionInput::NewEnvelopes(to_push));
            }
        }
    }

    /// Updates the snapshot, and everything that follows from it.
    fn update_workspace(&mut self) {
        let erasures_before = self.workspace.erasure_count();
        self.update_snapshot();
        self.refresh_progress();
        self.note_connected_members();
        self.update_news();
        self.files.update_references(&self.workspace);
        if self.workspace.erasure_count() > erasures_before {
            self.delete_erased_files();
        }
        self.continue_erasure();
        if self.read_only.is_none()
            && let Err(err) = self.delete_declined_files()
        {
            self.warn_of(&err);
        }
        if let Err(err) = self.settle_email_addresses() {
            tracing::debug!(%err, "an email address stays on this device for now");
        }
        self.update_access();
    }

    pub(super) fn incoming_envelopes(&self) -> usize {
        self.links.values().map(|it| it.session.queued_requests()).max().unwrap_or(0)
    }

    /// Reads the unread reviews, so that all references to files are known.
    pub(super) fn read_all_reviews(&mut self) -> Result<(), StoreError> {
        self.replica.read_all_reviews()?;
        self.has_changed |= self.snapshot_revision != Some(self.replica.revision());
        self.files.update_references(&self.replica.read_fully(Replica::snapshot_with_drafts)?);
        Ok(())
    }

    /// Makes a new snapshot, if there may be anything new to show.
    pub(super) fn update_snapshot(&mut self) {
        if self.snapshot_revision != Some(self.replica.revision())
            || self.replica.has_review_to_read()
        {
            match self.replica.read_fully(Replica::snapshot_with_drafts) {
                Ok(workspace) => {
                    let previous = std::mem::replace(&mut self.workspace, Arc::new(workspace));
                    self.contact_log = Arc::new(self.replica.contact_log());
                    if previous.name != self.workspace.name {
                        self.store_name();
                    }
                }
                Err(err) => self.stop_writing(&err),
            }
            self.snapshot_revision = Some(self.replica.revision());
        }
    }
}
