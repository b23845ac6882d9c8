//! Changes of a folder that its user has to know of: a facilitator has moved to another one, or a
//! backup has lost files.
//!
//! ```text
//! move notice = "MUSTERMOVED" | ver:1 | bundle whose only record is: device:32 | signature:64 | name of the new folder
//! ```
//!
//! A notice without a name says that the folder was turned off. It is for invited people, who can't
//! read the switch.
//!
//! **Invariant:** a notice is only shown. No device changes its folders until its user chooses one.

use std::collections::BTreeSet;

use muster_base::{
    ids::{DeviceId, WorkspaceId},
    time::Timestamp,
};
use muster_model::control::op::Role;
use serde::{Deserialize, Serialize};

use super::{
    Attachments, FileContent, FileFlaw, FolderKind, FolderListing, FolderSync, NewFile,
    backup::is_copy, path_behind_placeholder, placeholder_path, reading::flaw_of,
};
use crate::{
    format::{bundle::BundleContent, keys::identity::SignedStatement},
    replica::{Replica, TransferError},
};

/// First bytes of a move notice, with the version of its format.
pub(super) const MOVE_MAGIC: &[u8] = b"MUSTERMOVED\x01";
/// Most characters of a folder's name that are shown.
const MAX_NAME: usize = 100;

/// A warning about a folder that works. It stays until the user replaces the folder or adds it
/// again.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum FolderNotice {
    /// The device of a facilitator or owner has left this shared folder for the one called `to`.
    Moved { by: DeviceId, to: String },
    /// Files of this backup had been deleted.
    Emptied { found: Timestamp },
}

fn may_announce_move(replica: &Replica, device: &DeviceId) -> bool {
    replica.control().role_of(device).is_some_and(|it| it >= Role::Facilitator)
}

fn signed_bytes(workspace: WorkspaceId, name: &[u8]) -> Vec<u8> {
    [b"muster folder moved v1".as_slice(), workspace.as_bytes(), name].concat()
}

/// Returns the notice that this device has moved to the folder called `to`; `None` unless the user
/// is a facilitator or an owner.
pub(crate) fn pack_move_notice(
    replica: &mut Replica,
    to: &str,
    now: Timestamp,
) -> Result<Option<NewFile>, TransferError> {
    let signed = signed_bytes(replica.workspace(), to.as_bytes());
    let SignedStatement { author, signature } =
        SignedStatement::sign(replica.identity().signer(), &signed);
    if !may_announce_move(replica, &author) {
        return Ok(None);
    }
    let record = [author.as_bytes().as_slice(), &signature, to.as_bytes()].concat();
    let content = BundleContent { records: &[record], ..BundleContent::default() };
    let bytes = [MOVE_MAGIC, &replica.pack_for_key(content, now)?].concat();
    Ok(Some(NewFile::new(author, 'm', bytes, FileContent::Moved(author, to.to_owned()))))
}

/// Opens the `bundle` of a move notice, and checks its signature.
pub(super) fn open_move_notice(replica: &Replica, bundle: &[u8]) -> Result<FileContent, FileFlaw> {
    let opened = replica.open_bundle(bundle, None).map_err(|err| flaw_of(&err))?;
    let record = opened.records.first().ok_or(FileFlaw::Damaged)?;
    let (device, rest) = record.split_first_chunk().ok_or(FileFlaw::Damaged)?;
    let (signature, name) = rest.split_first_chunk().ok_or(FileFlaw::Damaged)?;
    let statement =
        SignedStatement { author: DeviceId::from_bytes(*device), signature: *signature };
    if !statement.is_valid_for(&signed_bytes(replica.workspace(), name)) {
        return Err(FileFlaw::Damaged);
    }
    let text = String::from_utf8_lossy(name);
    let shown = text.chars().filter(|it| !it.is_control()).take(MAX_NAME);
    Ok(FileContent::Moved(statement.author, shown.collect()))
}

impl FolderSync {
    /// Returns the warning about this folder, if there is one.
    pub fn notice(&self, replica: &Replica) -> Option<FolderNotice> {
        if self.kind == FolderKind::Backup {
            return self.emptied.map(|found| FolderNotice::Emptied { found });
        }
        let me = replica.identity().device_id();
        let (by, to) = self
            .moves()
            .find(|(by, to)| !to.is_empty() && *by != me && may_announce_move(replica, by))?;
        Some(FolderNotice::Moved { by, to: to.to_owned() })
    }

    /// Ends the current warning, because the user keeps the folder.
    pub fn dismiss_notice(&mut self) {
        self.emptied = None;
        let moves =
            self.files.iter().filter(|(_, it)| matches!(it.content, FileContent::Moved(..)));
        self.disregarded.extend(moves.map(|(path, _)| path.clone()));
    }

    /// Returns the devices that have left this folder, each with the name of its new one.
    pub(super) fn moves(&self) -> impl Iterator<Item = (DeviceId, &str)> {
        self.regarded_files().filter_map(|file| {
            let FileContent::Moved(device, to) = &file.content else { return None };
            Some((*device, to.as_str()))
        })
    }

    /// Prepares a folder that the user has just added. It may be a copy of one of `others`, whose
    /// receipts and notices then say nothing about the users of this one.
    pub fn begin_beside<'a>(&mut self, others: impl IntoIterator<Item = &'a Self>) {
        self.owes_receipt = true;
        for (path, file) in others.into_iter().flat_map(|it| &it.files) {
            let has_receipt = file.bundle().is_some_and(|it| it.receipt.is_some());
            if has_receipt || matches!(file.content, FileContent::Moved(..)) {
                self.disregarded.insert(path.clone());
            }
        }
    }

    /// Returns whether it has a file that `other` had. Names are unique, so one folder is a copy of
    /// the other.
    pub fn shares_files_with(&self, other: &Self) -> bool {
        self.files.iter().any(|(path, it)| it.bundle().is_some() && other.files.contains_key(path))
    }

    /// Notes whether content was deleted from a backup. `listed_at` is the time at which `listing`
    /// was begun: another process may have written files since. Call it before
    /// [`Self::files_to_read`].
    pub fn note_losses(
        &mut self,
        listing: &FolderListing,
        attachments: &Attachments<'_>,
        listed_at: Timestamp,
    ) {
        let had_unknown_files = std::mem::take(&mut self.had_unknown_files);
        // Unknown files may hold the content: they were merged or renamed, or two sticks take turns
        // at this path.
        let mut unknown = listing.iter().filter(|(path, _)| {
            !self.files.contains_key(path_behind_placeholder(path).as_ref().unwrap_or(path))
        });
        if self.kind != FolderKind::Backup
            || unknown
                .any(|(path, stamp)| stamp.is_none() || path.to_lowercase().contains(".muster"))
        {
            return;
        }
        let mut gone = Vec::new();
        let mut envelopes = BTreeSet::new();
        let mut files = BTreeSet::new();
        for (path, file) in &self.files {
            let Some(index) = file.bundle() else { continue };
            let is_listed =
                listing.contains_key(path) || listing.contains_key(&placeholder_path(path));
            if is_listed || file.since >= listed_at {
                // Dated copies and other files don't stand in for each other.
                let is_dated = is_copy(path);
                envelopes.extend(index.envelopes.iter().map(|it| (is_dated, *it)));
                files.extend(index.attachments.iter().copied());
            } else if file.retired.is_none() {
                gone.push((is_copy(path), index));
            }
        }
        let has_lost = gone.iter().any(|(is_dated, index)| {
            index.envelopes.iter().any(|it| !envelopes.contains(&(*is_dated, *it)))
                || index.attachments.difference(&files).any(|it| attachments.here.contains(it))
        });
        if has_lost || had_unknown_files {
            self.emptied = Some(listed_at);
        }
    }
}
