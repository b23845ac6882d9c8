//! Unsent edits in the simulation: devices without a connection let their edits wait, as the node
//! does. Each such edit is followed until it is in an envelope, which the other checks then expect
//! on every device.

use std::collections::BTreeSet;

use muster_base::ids::{DeviceId, EnvelopeId, StreamId};
use muster_sync::{
    format::envelope::{EnvelopeKind, SealedEnvelope},
    replica::Sealing,
};

use super::Simulation;

/// An edit that was reported as saved, and is in no envelope yet.
pub(super) struct WaitingEdit {
    /// Name of the device that stores it.
    device: String,
    /// The id that it has meanwhile.
    id: EnvelopeId,
    author: DeviceId,
    stream: StreamId,
    is_text: bool,
    /// Envelopes of this author and stream that the device had when the edit was written.
    earlier: BTreeSet<EnvelopeId>,
}

impl Simulation {
    /// Tells each device whether its next edits leave at once.
    pub(super) fn choose_sealing(&mut self) {
        for (number, name) in self.names.iter().enumerate() {
            let is_connected = self.network.is_connected(number);
            let sealing = if is_connected { Sealing::AtOnce } else { Sealing::Later };
            self.world.device(name).replica.set_sealing(sealing);
        }
    }

    /// Seals the unsent edits of a device. Returns whether it still runs; after a disk error it was
    /// restarted.
    pub(super) fn seal_unsent(&mut self, device: usize) -> Result<bool, String> {
        let name = self.name(device);
        match self.world.device(&name).replica.seal_unsent_edits() {
            Ok(_) => Ok(true),
            Err(err) => self.restart_after_disk_error(device, &err).map(|()| false),
        }
    }

    /// Begins to follow the edit `id`, which is unsent on `device`.
    pub(super) fn follow_unsent(&mut self, device: &str, id: EnvelopeId) -> Result<(), String> {
        let record = self
            .world
            .unsent_records(device)
            .into_iter()
            .find(|it| blake3::derive_key("muster unsent edit v1", it) == *id.as_bytes())
            .unwrap_or_default();
        let record = SealedEnvelope::parse(&record);
        let record = record.map_err(|_flaw| format!("{device} didn't store its unsent edit"))?;
        let author = record.header().author;
        let stream = record.header().stream;
        let earlier = self.envelopes_of(device, author, stream);
        self.waiting.push(WaitingEdit {
            device: device.to_owned(),
            id,
            author,
            stream,
            is_text: record.header().kind == EnvelopeKind::FreeText,
            earlier,
        });
        Ok(())
    }

    /// Replaces each edit that no longer waits by the envelopes that may hold it. Fails if there is
    /// none.
    pub(super) fn find_sealed_edits(&mut self) -> Result<(), String> {
        for edit in std::mem::take(&mut self.waiting) {
            let WaitingEdit { device, id, author, stream, earlier, .. } = &edit;
            if self.world.device(device).replica.is_unsent(id) {
                self.waiting.push(edit);
                continue;
            }
            let new = &self.envelopes_of(device, *author, *stream) - earlier;
            if new.is_empty() && !(edit.is_text && self.erases()) {
                return Err(format!("{device} lost an unsent edit"));
            }
            for envelope in &new {
                self.saved_by.entry(*envelope).or_insert_with(|| Some(device.clone()));
            }
            for answer in &mut self.answers {
                answer.replace_id(*id, &new);
            }
            self.sealed_later += 1;
        }
        Ok(())
    }

    /// Stops following the edits that `device` lost by going back to a backup.
    pub(super) fn forget_lost_unsent(&mut self, device: &str) {
        let replica = &self.world.device(device).replica;
        self.waiting.retain(|it| it.device != device || replica.is_unsent(&it.id));
    }

    /// Returns the complete envelopes on `device` that `author` wrote in `stream`.
    fn envelopes_of(
        &mut self,
        device: &str,
        author: DeviceId,
        stream: StreamId,
    ) -> BTreeSet<EnvelopeId> {
        let records = self.world.records(device);
        let workspace = self.world.device(device).replica.workspace();
        let parsed = records.iter().filter_map(|it| SealedEnvelope::parse(it).ok());
        let parsed = parsed.filter(|it| !it.is_bare());
        let wanted =
            parsed.filter(|it| (it.header().author, it.header().stream) == (author, stream));
        let verified =
            wanted.filter_map(|it| it.verify_with(&**self.world.crypto(), workspace).ok());
        verified.map(|it| it.id()).collect()
    }
}
