//! Facts about the log that the exchange through a [folder](crate::transport::folder) needs.

use std::collections::BTreeSet;

use muster_base::ids::{DeviceId, EnvelopeId};

use crate::replica::{Replica, WriteError};

impl Replica {
    /// Returns whether changes are saved here that are no envelopes yet.
    pub(crate) fn has_unsent_changes(&self) -> bool {
        self.unsent_edits() > 0
    }

    /// Turns all saved changes into envelopes, because they are about to leave this device.
    pub(crate) fn prepare_to_send(&mut self) -> Result<(), WriteError> {
        self.refresh()?;
        self.seal_unsent_edits().map(drop)
    }

    /// Returns this device, and the stand-in devices with which it writes for guests.
    pub(crate) fn own_authors(&self) -> BTreeSet<DeviceId> {
        self.state.stand_ins.keys().copied().chain([self.identity.device_id()]).collect()
    }

    /// Returns whether the envelope is here with a payload that may be passed on.
    pub(crate) fn has_payload(&self, id: &EnvelopeId) -> bool {
        self.state.index.contains(id)
            && !self.state.erasures.is_bare(id)
            && !self.state.erasures.is_hidden(id)
    }

    /// Returns a number that grows when an operation or a shared key arrives, so that a file may
    /// open which didn't before.
    ///
    /// It counts stored envelopes, because what is derived from them can shrink: a removal takes
    /// keys off the key ring.
    pub(crate) fn control_revision(&self) -> usize {
        self.state.index.control_count()
    }
}
