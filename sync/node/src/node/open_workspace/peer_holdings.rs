//! Knowledge of what other devices have. Status, delivery and the content of replies all follow
//! from it.
//!
//! A device reports its [`Holdings`] in two ways: by a signed receipt, or by a connection on which
//! both sides had the same envelopes. The latest report of each kind is kept, because receipts can
//! arrive late.

use std::collections::{BTreeMap, BTreeSet};

use muster_base::{
    encoding::to_postcard,
    ids::{DeviceId, FileId, MemberId},
    version::{FORMAT, OtherFormat},
};

use super::{LAST_SEEN, LastSeen, OpenWorkspace, to_usize};
use crate::{
    format::{
        index::DevicePrefix,
        receipt::{Holdings, Receipt},
    },
    node::{clock, command::CommandError, local_values, state::PeerDevice},
    transport::engine::{session::PeerProgress, wire::DisconnectReason},
};

/// Holdings of a device at the last moment at which it was connected and had the same envelopes as
/// this one.
#[derive(Debug)]
pub(super) struct ConnectedHoldings {
    holdings: Holdings,
    is_stored: bool,
}

/// Returns the name of the local value that holds the [`ConnectedHoldings`] of `device`.
fn value_name(device: DeviceId) -> String {
    format!("holdings {device}")
}

impl OpenWorkspace {
    /// Reads what earlier connections have shown, also those of another process.
    pub(super) fn read_last_seen(&mut self) -> Result<(), CommandError> {
        let seen: Vec<(DeviceId, LastSeen)> =
            local_values::read_value(&mut self.replica, LAST_SEEN)?;
        self.connected_holdings.clear();
        for (device, _) in &seen {
            let bytes = local_values::read_bytes(&mut self.replica, &value_name(*device))?;
            if let Some(holdings) = bytes.and_then(|it| postcard::from_bytes(&it).ok()) {
                let stored = ConnectedHoldings { holdings, is_stored: true };
                self.connected_holdings.insert(*device, stored);
            }
        }
        self.last_seen = seen.into_iter().collect();
        Ok(())
    }

    /// Stores what connections have shown, for the next start.
    pub(super) fn save_last_seen(&mut self) {
        let mut save = || {
            self.save_receipts()?;
            for (device, it) in self.connected_holdings.iter_mut().filter(|(_, it)| !it.is_stored) {
                let bytes = to_postcard(&it.holdings);
                local_values::write_bytes(&mut self.replica, &value_name(*device), &bytes)?;
                it.is_stored = true;
            }
            local_values::write_value(
                &mut self.replica,
                LAST_SEEN,
                &Vec::from_iter(&self.last_seen),
            )
        };
        if let Err(err) = save() {
            tracing::warn!(%err, "when devices were last seen could not be stored");
        }
    }

    /// Records how many of the envelopes here the device at `endpoint` has.
    pub(super) fn note_progress(&mut self, endpoint: &[u8; 32], progress: PeerProgress) {
        let Some(device) = self.member_device(endpoint) else { return };
        let own_envelopes = self.replica.own_envelopes().saturating_sub(u64::from(progress.lacks));
        let complete_count = if progress.has_everything { self.replica.index().count() } else { 0 };
        let key = self.replica.control().current_key().filter(|_| progress.has_everything);
        let key = key.or_else(|| self.last_seen.get(&device)?.key);
        let seen =
            LastSeen { at: clock::now(), complete_count, own_envelopes, key, format: FORMAT };
        // A new time alone isn't recorded, because that would publish a new state each time.
        let is_same = |it: &LastSeen| LastSeen { at: seen.at, ..*it } == seen;
        if !self.last_seen.get(&device).is_some_and(is_same) {
            self.last_seen.insert(device, seen);
            if progress.has_everything {
                self.note_equal_holdings(device, endpoint);
            }
        }
    }

    /// Records the attached files of the device at `endpoint` before its connection is removed.
    /// They may have been transferred after the last envelope.
    pub(super) fn note_final_holdings(&mut self, endpoint: &[u8; 32]) {
        let Some(device) = self.member_device(endpoint) else { return };
        let count = self.replica.index().count();
        if self.last_seen.get(&device).is_some_and(|it| it.complete_count == count) {
            self.note_equal_holdings(device, endpoint);
        }
    }

    /// Records that `device` has all envelopes that are here, and the files that it offers at
    /// `endpoint`.
    fn note_equal_holdings(&mut self, device: DeviceId, endpoint: &[u8; 32]) {
        let is_its_link = |link| self.links.get(&link).is_some_and(|it| it.endpoint == *endpoint);
        let is_offered = |id: &&FileId| self.files.holders(**id).any(is_its_link);
        let files = self.files.local_files().keys().filter(is_offered);
        let holdings = Holdings::of(self.replica.index(), files);
        if self.connected_holdings.get(&device).is_none_or(|it| it.holdings != holdings) {
            self.connected_holdings
                .insert(device, ConnectedHoldings { holdings, is_stored: false });
        }
    }

    /// Forgets what a connection showed before the device wrote `receipt`. A device that was
    /// restored from a backup has less than it had.
    pub(super) fn replace_connected_holdings(&mut self, receipt: &Receipt) {
        let Some(seen) = self.last_seen.get_mut(&receipt.device) else { return };
        if seen.at < receipt.written && (seen.complete_count, seen.own_envelopes) != (0, 0) {
            seen.complete_count = 0;
            seen.own_envelopes = 0;
            let nothing = ConnectedHoldings { holdings: Holdings::default(), is_stored: false };
            self.connected_holdings.insert(receipt.device, nothing);
            self.save_last_seen();
        }
    }

    /// Returns the reports of `device`. It has an envelope if any of them lists it.
    pub(super) fn holdings_of(&self, device: DeviceId) -> impl Iterator<Item = &Holdings> {
        let by_receipt = self.receipts.get(&device).map(|it| &it.holdings);
        by_receipt.into_iter().chain(self.connected_holdings.get(&device).map(|it| &it.holdings))
    }

    /// Returns the report by which a bundle for `member` is packed: the fullest one of their device
    /// that was last heard of. `None` if they never reported.
    pub(super) fn holdings_for_reply(&self, member: MemberId) -> Option<&Holdings> {
        let peers = self.synced.sync.peers.iter().filter(|(_, it)| it.member == member);
        let (device, _) = peers.max_by_key(|(_, it)| it.last_seen)?;
        self.fullest_holdings(*device)
    }

    /// Returns the report of `device` by which it lacks least.
    pub(super) fn fullest_holdings(&self, device: DeviceId) -> Option<&Holdings> {
        let count_missing = |it: &&Holdings| {
            let files = self.files.local_files().keys().filter(|id| it.lacks_file(id));
            (files.count(), it.missing_envelopes(self.replica.index()).len())
        };
        self.holdings_of(device).min_by_key(count_missing)
    }

    /// Returns whether `device` has reported the attached file `id`.
    pub(super) fn has_file(&self, device: DeviceId, id: &FileId) -> bool {
        self.holdings_of(device).any(|it| !it.lacks_file(id))
    }

    /// Returns whether `device` of `member` lacks a file that the user attached, and that it could
    /// open.
    fn lacks_own_file(&self, member: MemberId, device: DeviceId) -> bool {
        let Some(reader) = self.workspace.members.get(&member) else { return false };
        self.files.referenced_files().iter().any(|(id, it)| {
            Some(it.member) == self.workspace.me
                && it.opens_for(reader)
                && self.files.local_files().contains_key(id)
                && !self.has_file(device, id)
        })
    }

    /// Returns those of `peers` that have every envelope and every attached file of this device.
    pub(super) fn devices_with_everything(
        &self,
        peers: &BTreeMap<DeviceId, PeerDevice>,
    ) -> BTreeSet<DeviceId> {
        let has_files = |device: &DeviceId| {
            let referenced = self.files.referenced_files().keys();
            let mut here = referenced.filter(|id| self.files.local_files().contains_key(id));
            here.all(|id| self.has_file(*device, id))
        };
        let current = peers.iter().filter(|(_, peer)| peer.has_everything);
        current.map(|(device, _)| *device).filter(has_files).collect()
    }

    /// Returns the devices that lack an attached file which they can open. A file that no current
    /// device has is lost, and would otherwise count for ever.
    pub(super) fn devices_lacking_files(&self) -> BTreeSet<DeviceId> {
        let members = self.workspace.members.values().filter(|it| it.removed.is_none());
        let devices: Vec<_> = members
            .flat_map(|member| member.own_devices().map(move |card| (member, card.device)))
            .collect();
        let mut lacking = BTreeSet::new();
        for (id, reference) in self.files.referenced_files() {
            let is_on = |device: &DeviceId| {
                if *device == self.workspace.device {
                    self.files.local_files().contains_key(id)
                } else {
                    self.has_file(*device, id)
                }
            };
            let readers = devices.iter().filter(|(member, _)| reference.opens_for(member));
            let (with, without): (Vec<_>, Vec<_>) = readers.map(|(_, it)| *it).partition(is_on);
            if !with.is_empty() {
                lacking.extend(without);
            }
        }
        lacking
    }

    /// Returns the value of [`PeerDevice::other_format`]. A device never returns to an older
    /// format, so the highest one counts.
    fn other_format_of(&self, device: DeviceId, endpoint: &[u8; 32]) -> Option<OtherFormat> {
        let by_refusal = self.disconnects.get(endpoint).and_then(DisconnectReason::other_format);
        let by_connection = self.last_seen.get(&device).map(|it| it.format);
        let by_receipt = self.receipts.get(&device).map(|it| it.format);
        match by_connection.max(by_receipt) {
            Some(format) if by_refusal != Some(OtherFormat::Newer) => OtherFormat::of(format),
            Some(_) | None => by_refusal,
        }
    }

    /// Returns the sync status of `device`, which belongs to `member` and connects from `endpoint`.
    pub(super) fn peer_device(
        &self,
        member: MemberId,
        device: DeviceId,
        endpoint: &[u8; 32],
    ) -> PeerDevice {
        let index = self.replica.index();
        let unsent = self.replica.unsent_edits();
        let link = self.links.values().rfind(|it| it.endpoint == *endpoint);
        let seen = self.last_seen.get(&device);
        let receipt = self.receipts.get(&device);
        let lacks_by_connection =
            seen.map(|it| to_usize(self.replica.own_envelopes().saturating_sub(it.own_envelopes)));
        let lacks_by_receipt = receipt.map(|receipt| {
            let authors = self.replica.own_authors().into_iter();
            let groups = authors.map(|it| DevicePrefix::of_device(&it));
            groups.flat_map(|it| receipt.holdings.missing_in_group(index, it)).count()
        });
        let lacks = lacks_by_connection.into_iter().chain(lacks_by_receipt).min();
        // A device that has every envelope but not the key can't open them.
        let confirms_everything = |it: &Receipt| {
            lacks_by_receipt == Some(0)
                && it.key == self.replica.control().current_key()
                && it.holdings.includes(index)
        };
        PeerDevice {
            member,
            online: link.is_some(),
            was_connected: seen.is_some(),
            last_seen: seen.map(|it| it.at).max(receipt.map(|it| it.written)),
            has_everything: unsent == 0
                && !self.lacks_own_file(member, device)
                && (seen.is_some_and(|it| it.complete_count == index.count())
                    || receipt.is_some_and(confirms_everything)),
            has_more: receipt
                .is_some_and(|it| it.holdings.envelope_count() > to_usize(index.count())),
            fingerprints: receipt.map_or_default(|it| it.fingerprints.clone()),
            lacks: lacks.map_or(0, |it| it.saturating_add(unsent)),
            unsent: self.unsent_on(device),
            has_current_key: self.has_current_key(device),
            transport: link.map(|it| it.path.transport()),
            other_format: self.other_format_of(device, endpoint),
            last_disconnect: self.disconnects.get(endpoint).cloned(),
        }
    }
}
