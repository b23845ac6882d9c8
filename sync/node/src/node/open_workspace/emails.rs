//! The sync files that emails carry, and the email addresses that the request book can't hold.
//!
//! That book lists members and is sealed for facilitators. So an invited person's address stays on
//! the inviter's device until they have joined, and a respondent's device keeps the address of
//! their inviter.

use std::collections::BTreeMap;

use muster_base::{
    ids::{FileId, MemberId, ReviewId},
    names::is_same_name,
};
use muster_model::control::Member;

use super::OpenWorkspace;
use crate::{
    format::{
        bundle::{self, BundleContent, BundleLock},
        request_book::AskedMember,
    },
    node::{
        clock,
        command::{CommandError, EmailFile},
        local_values,
        state::{Handouts, delivery::is_facilitator},
    },
};

/// Size of a log from which an email leaves out what its readers have, in bytes. Encoded for an
/// email, that is 1 MB.
const MAX_WHOLE_LOG: usize = 700_000;
/// Size from which an email leaves out further evidence, in bytes.
const MAX_EMAIL: usize = 10_000_000;
/// Name of the local value with the addresses.
const EMAIL_ADDRESSES: &str = "email addresses";
/// Name of the local value with the [`Handouts`].
const HANDOUTS: &str = "handouts";

impl OpenWorkspace {
    /// Packs the log for the devices of `readers`, without attached files.
    pub(in crate::node) fn pack_news(
        &mut self,
        readers: &[MemberId],
    ) -> Result<Vec<u8>, CommandError> {
        self.write_due_operations()?;
        let records = self.records_for(readers)?;
        let receipt = self.replica.receipt(self.files.local_files().keys(), clock::now())?;
        let members = readers.iter().filter_map(|it| self.workspace.members.get(it));
        let devices = members.flat_map(Member::own_devices).map(|it| it.recipient.as_str());
        let content = BundleContent { records: &records, files: &[], receipt: Some(&receipt) };
        Ok(bundle::pack_bundle(
            self.id(),
            clock::now(),
            &BundleLock::Devices(devices.collect()),
            content,
            &[],
        )?)
    }

    /// Packs the user's answers for the facilitators, with as much of their evidence in `review` as
    /// fits.
    pub(in crate::node) fn pack_answers(
        &mut self,
        review: ReviewId,
    ) -> Result<EmailFile, CommandError> {
        self.write_due_operations()?;
        if self.replica.is_joining() {
            let (files, left_out) = self.pack_own_files(review, MAX_EMAIL);
            let submissions = Vec::from_iter(
                self.replica.provisional_submission().map(|(_, submission)| submission),
            );
            return Ok(EmailFile {
                bytes: self.replica.pack_reply(&files, clock::now())?,
                left_out,
                submissions,
            });
        }
        let facilitators: Vec<_> = self
            .workspace
            .members
            .values()
            .filter(|it| is_facilitator(it))
            .map(|it| it.id)
            .collect();
        let records = self.records_for(&facilitators)?;
        let room = MAX_EMAIL.saturating_sub(records.iter().map(Vec::len).sum());
        let (files, left_out) = self.pack_own_files(review, room);
        let receipt = self.replica.receipt(self.files.local_files().keys(), clock::now())?;
        let content = BundleContent { records: &records, files: &files, receipt: Some(&receipt) };
        let bytes = self.replica.pack_for_devices(content, clock::now())?;
        Ok(EmailFile { bytes, left_out, submissions: self.submissions_in_bundle(None) })
    }

    /// Returns a short log completely, and otherwise what any device of `readers` lacks by its last
    /// report.
    fn records_for(&mut self, readers: &[MemberId]) -> Result<Vec<Vec<u8>>, CommandError> {
        let members = readers.iter().filter_map(|it| self.workspace.members.get(it));
        let devices = members.flat_map(Member::own_devices).map(|it| it.device);
        let others = devices.filter(|it| *it != self.workspace.device);
        let known: Vec<_> =
            others.map(|it| self.fullest_holdings(it).cloned().unwrap_or_default()).collect();
        Ok(self.replica.records_within(MAX_WHOLE_LOG, &known)?)
    }

    /// Returns those of the user's files in `review` that fit into `room` bytes, small ones first,
    /// and the names of the others.
    pub(super) fn pack_own_files(
        &self,
        review: ReviewId,
        mut room: usize,
    ) -> (Vec<Vec<u8>>, Vec<String>) {
        let mut wanted = self.own_files(review);
        wanted.sort_by_key(|it| (self.files.local_files().get(it), *it));
        wanted.dedup();
        let mut files = Vec::new();
        let mut left_out = Vec::new();
        for id in wanted {
            match self.files.export_file(id) {
                Ok(file) if file.len() <= room => {
                    room = room.saturating_sub(file.len());
                    files.push(file);
                }
                Ok(_) | Err(_) => left_out.push(self.file_name(&id)),
            }
        }
        (files, left_out)
    }

    pub(super) fn file_name(&self, id: &FileId) -> String {
        let file = self.files.referenced_files().get(id).and_then(|it| it.file.as_ref());
        file.map_or_else(|| id.short(), |it| it.name.clone())
    }

    pub(super) fn read_email_addresses(&mut self) -> Result<(), CommandError> {
        self.email_addresses = local_values::read_value(&mut self.replica, EMAIL_ADDRESSES)?;
        Ok(())
    }

    pub(super) fn read_handouts(&mut self) -> Result<(), CommandError> {
        self.handouts = local_values::read_value(&mut self.replica, HANDOUTS)?;
        Ok(())
    }

    pub(in crate::node) fn note_handouts(&mut self, new: Handouts) -> Result<(), CommandError> {
        // Another process may have noted some since.
        self.read_handouts()?;
        self.handouts.add(new);
        self.has_changed = true;
        local_values::write_value(&mut self.replica, HANDOUTS, &self.handouts)
    }

    /// Keeps `addresses`, which are by name. Empty ones change nothing.
    pub(in crate::node) fn keep_email_addresses(
        &mut self,
        mut addresses: BTreeMap<String, String>,
    ) -> Result<(), CommandError> {
        addresses.retain(|_, it| !it.is_empty());
        if addresses.is_empty() {
            return Ok(());
        }
        self.email_addresses.extend(addresses);
        self.has_changed = true;
        local_values::write_value(&mut self.replica, EMAIL_ADDRESSES, &self.email_addresses)
    }

    /// Moves the addresses of members to the request book if the user may, and forgets those that
    /// aren't needed any more.
    pub(super) fn settle_email_addresses(&mut self) -> Result<(), CommandError> {
        if self.email_addresses.is_empty()
            || self.workspace.me.is_none()
            || self.read_only.is_some()
        {
            return Ok(());
        }
        for (name, address) in self.email_addresses.clone() {
            let workspace = &self.workspace;
            let member = workspace
                .members
                .values()
                .find(|it| it.removed.is_none() && is_same_name(&it.name, &name));
            let is_invited =
                workspace.invites.values().any(|it| it.is_open() && is_same_name(&it.name, &name));
            match (member.map(|it| it.id), workspace.current_review().map(|it| it.id)) {
                (Some(member), Some(review)) if workspace.is_facilitating() => {
                    let asked =
                        AskedMember { member, address: Some(address), route: None, entry: None };
                    self.replica.record_requests(review, &[asked], clock::now())?;
                    self.has_changed = true;
                }
                (None, _) if !is_invited => {}
                _ => continue,
            }
            self.email_addresses.remove(&name);
            local_values::write_value(&mut self.replica, EMAIL_ADDRESSES, &self.email_addresses)?;
        }
        Ok(())
    }
}
