//! Restoring a workspace with the recovery code: from a backup or shared folder, a bundle, a copy
//! of a data folder, or a member's device.
//!
//! A copy is checked before anything is written. If a restore is interrupted later, repeating it
//! completes it. On a device that has the workspace, it merges the copy and makes the user an
//! owner. If the device can no longer unlock its key, it gets a new one, which keeps the
//! folders and revokes the old device.

use std::path::Path;

use muster_base::ids::{MemberId, WorkspaceId};
use muster_model::{
    control::op::{DeviceCard, Role},
    rights::{
        checked_name,
        refusal::{NamedItem, Refusal},
    },
};

use super::{NodeActor, join::JoinAttempt};
use crate::{
    format::{
        address::{DeviceAddress, NetworkMode},
        attachment::FileError,
        bundle::{BundleCover, BundleError, BundleKeys, BundleSource, Passphrase},
        envelope::{SealedEnvelope, VerifiedEnvelope, draft::is_draft, is_control_record},
        join_request::JoinRequest,
        keys::identity::{Identity, RecoverySecret},
        randomness,
        relay::{Relay, RelayToken},
        ticket::Ticket,
    },
    node::{
        clock,
        command::{CommandError, RestoreRequest, RestoreSource},
        open_workspace::OpenWorkspace,
        opening,
        pending_replies::{ReplySender, send_reply},
        workspace_dir::WorkspaceDir,
    },
    replica::{BundleSummary, Replica, RestoreError, RestorePreview},
    store::{SalvagedLog, attachments::FileStore},
    transport::{
        folder::{self, FileFlaw, FolderCopy, FolderError, FolderProblem, ReadFiles},
        net,
    },
};

/// A copy of a workspace that the recovery code opens.
struct WorkspaceCopy {
    preview: RestorePreview,
    genesis: VerifiedEnvelope,
    /// All records, those of the control history first.
    records: Vec<Vec<u8>>,
    /// Attached files in their stored format. They are read one at a time.
    files: Box<dyn Iterator<Item = Result<Vec<u8>, FileError>>>,
    /// Number of unsent edits in a data folder whose key file doesn't open. They can't be restored.
    locked_edits: usize,
}

impl WorkspaceCopy {
    fn new(
        workspace: WorkspaceId,
        code: &RecoverySecret,
        records: Vec<Vec<u8>>,
    ) -> Result<Self, CommandError> {
        let is_control = |it: &Vec<u8>| is_control_record(it);
        let (mut records, content): (Vec<_>, Vec<_>) = records.into_iter().partition(is_control);
        let verify = |record: &Vec<u8>| {
            SealedEnvelope::parse(record).and_then(|it| it.verify(workspace)).ok()
        };
        let control: Vec<VerifiedEnvelope> = records.iter().filter_map(verify).collect();
        let genesis =
            control.iter().find(|it| it.is_genesis()).ok_or(RestoreError::Incomplete)?.clone();
        let preview = Replica::preview_restore(workspace, code, &control)?;
        records.extend(content);
        Ok(Self { preview, genesis, records, files: Box::new(std::iter::empty()), locked_edits: 0 })
    }

    fn of_bundle(
        file: &BundleSource,
        passphrase: Option<&Passphrase>,
        code: &RecoverySecret,
    ) -> Result<Self, CommandError> {
        let workspace = file.cover()?.workspace;
        let keys = BundleKeys { identity: &code.identity(), passphrase };
        let (opened, files) = match file.decrypt(workspace, keys) {
            Err(BundleError::NotForUs) => return Err(RestoreError::WrongCode.into()),
            opened => opened?,
        };
        let files = Box::new(files.map(|it| Ok(it?)));
        Ok(Self { files, ..Self::new(workspace, code, opened.records)? })
    }

    /// Adds the unsent edits in the `log` of the data folder `dir`. Only the key of the device that
    /// wrote them opens them.
    fn add_unsent_edits(
        &mut self,
        dir: &WorkspaceDir,
        log: &SalvagedLog,
    ) -> Result<(), CommandError> {
        if log.unsent.is_empty() {
            return Ok(());
        }
        match Identity::load(&dir.key_path()) {
            Ok(device) => self.records.extend(Replica::seal_in_copy(dir.workspace(), device, log)?),
            Err(_) => self.locked_edits = log.unsent.iter().filter(|it| !is_draft(it)).count(),
        }
        Ok(())
    }

    /// Reads the workspace in the folder `path` that `code` belongs to.
    fn of_folder(path: &Path, code: &RecoverySecret) -> Result<Self, CommandError> {
        let unreadable = |source| CommandError::DataDir { path: path.to_owned(), source };
        let mut reason = RestoreError::NoCopy.into();
        for dir in WorkspaceDir::find_all_in(path).map_err(unreadable)? {
            if let Some(other) = dir.other_format() {
                reason = RestoreError::OtherFormat(other).into();
                continue;
            }
            let log = dir.read_all_logs().map_err(unreadable)?;
            match Self::new(dir.workspace(), code, log.records.clone()) {
                Ok(mut copy) => {
                    copy.add_unsent_edits(&dir, &log)?;
                    let stored = FileStore::new(dir.files_path()).read_all_files()?;
                    return Ok(Self { files: Box::new(stored), ..copy });
                }
                // This reason says more than those of other workspaces.
                Err(err @ CommandError::Refused(Refusal::CodeReplaced)) => return Err(err),
                Err(err) => reason = err,
            }
        }
        Err(reason)
    }
}

impl NodeActor {
    pub(in crate::node) fn restore(
        &mut self,
        request: RestoreRequest,
        reply_sender: ReplySender<WorkspaceId>,
    ) {
        self.load_all();
        let copy = match &request.source {
            RestoreSource::ThisDevice(workspace) => {
                let reply = self.recover_ownership(*workspace, &request.code);
                self.publish_state();
                return send_reply(reply_sender, reply.map(|()| *workspace));
            }
            RestoreSource::Bundle { file, passphrase } => {
                WorkspaceCopy::of_bundle(file, passphrase.as_ref(), &request.code)
            }
            RestoreSource::DataFolder(path) => WorkspaceCopy::of_folder(path, &request.code),
            RestoreSource::Device { address, relay_token } => {
                let ticket = ticket_to(address, relay_token.as_ref(), &request.code);
                return match self.first_attempt(ticket, request) {
                    Ok(attempt) => self.send_attempt(attempt, reply_sender),
                    Err(err) => send_reply(reply_sender, Err(err)),
                };
            }
        };
        let reply = copy.and_then(|it| self.restore_copy(it, &request));
        self.publish_state();
        send_reply(reply_sender, reply);
    }

    /// Restores the workspace in `files`, which were read from the workspace's folder `root` in a
    /// shared folder or a backup. The device then uses that folder.
    pub(in crate::node) fn restore_from_files(
        &mut self,
        request: &RestoreRequest,
        root: &Path,
        files: ReadFiles,
    ) -> Result<WorkspaceId, CommandError> {
        self.load_all();
        let name = root.file_name().unwrap_or_default();
        let covers =
            files.iter().filter_map(|(_, it)| BundleCover::parse_cover(it.as_ref().ok()?).ok());
        let found: Vec<WorkspaceId> = covers.map(|(cover, _)| cover.workspace).collect();
        // Files of other workspaces may have strayed into the folder.
        let named = found.iter().find(|it| name.eq_ignore_ascii_case(folder::root_name(**it)));
        let Some(&workspace) = named.or(found.first()) else {
            for bytes in files.iter().filter_map(|(_, it)| it.as_ref().ok()) {
                if let Err(BundleError::OtherFormat(other)) = BundleCover::check_start(bytes) {
                    return Err(RestoreError::OtherFormat(other).into());
                }
            }
            let is_backup = files.iter().any(|(path, _)| path.contains(".muster"));
            let damaged = is_backup.then(|| FolderError::Incomplete(root.to_owned()).into());
            return Err(damaged.unwrap_or(RestoreError::NoCopy.into()));
        };
        let has_unread = files.iter().any(|(_, it)| *it == Err(FileFlaw::TooSlow));
        let FolderCopy { records, attachments, kind, has_other_code } =
            folder::read_with_code(workspace, &request.code, files)?;
        if records.is_empty() && has_unread {
            let path = root.to_owned();
            let problem = FolderProblem::TooSlow;
            return Err(FolderError::Unusable { path, problem }.into());
        } else if records.is_empty() && has_other_code {
            return Err(RestoreError::WrongCode.into());
        } else if records.is_empty() {
            return Err(FolderError::Incomplete(root.to_owned()).into());
        } else if has_other_code && !request.allows_old_code {
            // The restore would succeed here, and be void on every device that knows the new code.
            return Err(RestoreError::OldCode.into());
        }
        self.restore_copy(WorkspaceCopy::new(workspace, &request.code, records)?, request)?;
        let open = self.open_workspace(workspace)?;
        open.process_changes();
        open.files.import_files(&attachments, &mut BundleSummary::default())?;
        // A copy under another name is only read.
        if let Some(chosen) = root.parent().filter(|_| named.is_some()) {
            open.set_folder(chosen, Some(kind))?;
        }
        Ok(workspace)
    }

    fn recover_ownership(
        &mut self,
        workspace: WorkspaceId,
        code: &RecoverySecret,
    ) -> Result<(), CommandError> {
        let open = self.open_workspace(workspace)?;
        open.write(|it| it.recover_ownership(code, clock::now()))?;
        open.process_changes();
        Ok(())
    }

    /// Returns whether this device is in `workspace` already. Fails if it was removed from it.
    fn is_member_of(&self, workspace: WorkspaceId) -> Result<bool, CommandError> {
        match self.open_workspaces.get(&workspace) {
            Some(open) if open.is_removed() => Err(Refusal::DeviceWasRemoved.into()),
            open => Ok(open.is_some_and(|it| it.workspace.me.is_some())),
        }
    }

    fn already_here(&self, workspace: WorkspaceId) -> CommandError {
        let name = self.open_workspaces.get(&workspace).map(|it| it.workspace.name.clone());
        RestoreError::AlreadyHere(name.unwrap_or_default()).into()
    }

    /// Returns whether a restore from `source` replaces the locked key of `workspace`.
    fn has_lost_key(&self, workspace: WorkspaceId, source: &RestoreSource) -> bool {
        let Some(locked) = self.failed_to_open.iter().find(|it| it.locked == Some(workspace))
        else {
            return false;
        };
        // The user may know the passphrase, and only be trying out a backup. They give it up by
        // choosing the locked folder itself.
        let is_given_up = matches!(source, RestoreSource::DataFolder(path) if *path == locked.path);
        locked.needs_keychain || is_given_up
    }

    fn replace_locked_key(
        &mut self,
        workspace: WorkspaceId,
        identity: Identity,
        code: &RecoverySecret,
    ) -> Result<(), CommandError> {
        let dir = WorkspaceDir::new(self.data_dir(), workspace);
        // An old copy may open with a code that has been replaced since.
        WorkspaceCopy::of_folder(dir.folder(), code)?;
        let opened = opening::replace_locked_key(&dir, identity)?;
        self.open_workspaces
            .insert(workspace, OpenWorkspace::new(dir, opened, self.context.clone())?);
        self.failed_to_open.retain(|it| it.locked != Some(workspace));
        Ok(())
    }

    fn restore_copy(
        &mut self,
        copy: WorkspaceCopy,
        request: &RestoreRequest,
    ) -> Result<WorkspaceId, CommandError> {
        let WorkspaceCopy { preview, genesis, records, files, locked_edits } = copy;
        let workspace = preview.workspace;
        let owner = if self.is_member_of(workspace)? {
            None
        } else {
            Some(RestoredAs::choose(&preview, request)?)
        };
        let identity = Identity::from_seed(randomness::random_bytes()?);
        let has_lost_key = self.has_lost_key(workspace, &request.source);
        if has_lost_key {
            self.replace_locked_key(workspace, identity, &request.code)?;
        } else {
            self.create_workspace_if_new(workspace, identity, genesis)?;
        }
        let open = self.open_workspace(workspace)?;
        let earlier = open.workspace.me;
        open.write(|it| {
            it.enter_recovery_code(&request.code)?;
            Ok(it.import_records(&records)?)
        })?;
        // The copy may show that this device was restored with a code that had been replaced.
        let owner = match earlier
            .filter(|_| !open.replica.control().devices.contains_key(&open.workspace.device))
        {
            Some(member) if preview.owners.iter().any(|(it, _)| *it == member) => {
                Some(RestoredAs::Owner(member))
            }
            Some(_) => Some(RestoredAs::choose(&preview, request)?),
            None => owner,
        };
        if let Some(owner) = owner {
            let me = open.replica.identity();
            let (owner, name) = owner.member_and_device_name(me, request);
            let devices =
                open.replica.control().members.get(&owner).map(|it| it.devices.as_slice());
            let card = me.device_card(&distinct_name(&name, devices.unwrap_or_default()));
            let admission =
                JoinRequest::with_code(workspace, &request.code, owner, card, me.signer());
            open.set_introduction(&admission)?;
            open.write(|it| it.admit_with_code(&admission, owner, clock::now()))?;
        } else if open.workspace.my_role() != Some(Role::Owner) {
            open.write(|it| it.recover_ownership(&request.code, clock::now()))?;
        }
        if locked_edits > 0 {
            open.add_repair_notice(&format!(
                "up to {locked_edits} of the last changes in the copy are missing: they had not left the old device, and \
                 only its key opens them; if you have its key file, put it into the copy and restore again"
            ));
        }
        // The answers are processed first: whether one refers to a file decides which quota applies
        // to it.
        open.process_changes();
        if has_lost_key {
            open.inherit_from_lost_key()?;
        }
        for file in files {
            open.files.import_files(&[file?], &mut BundleSummary::default())?;
        }
        Ok(workspace)
    }

    /// Prepares the request that asks the host which workspace the code restores.
    fn first_attempt(
        &self,
        ticket: Ticket,
        restore: RestoreRequest,
    ) -> Result<JoinAttempt, CommandError> {
        let mode = self.context.options.mode.unwrap_or_else(|| ticket.required_mode());
        if mode == NetworkMode::Off {
            return Err(CommandError::NetworkOff);
        }
        let identity = Identity::from_seed(randomness::random_bytes()?);
        let request = JoinRequest::for_restore_preview(
            *ticket.workspace.as_bytes(),
            &restore.code,
            &identity,
        );
        Ok(JoinAttempt { ticket, mode, identity, request, restore })
    }

    /// Asks the host for admission, after it has answered the first attempt with `preview`.
    pub(super) fn ask_for_admission(
        &mut self,
        first: JoinAttempt,
        preview: &RestorePreview,
        reply_sender: ReplySender<WorkspaceId>,
    ) {
        match self.second_attempt(first, preview) {
            Ok(attempt) => self.send_attempt(attempt, reply_sender),
            Err(err) => send_reply(reply_sender, Err(err)),
        }
    }

    fn second_attempt(
        &self,
        first: JoinAttempt,
        preview: &RestorePreview,
    ) -> Result<JoinAttempt, CommandError> {
        let workspace = preview.workspace;
        let mode = first.mode;
        let restore = first.restore;
        if self.is_member_of(workspace)? {
            return Err(self.already_here(workspace));
        }
        let owner = RestoredAs::choose(preview, &restore)?;
        let ticket = Ticket { workspace, ..first.ticket };
        let identity = self.joining_identity(&ticket)?;
        let (owner, name) = owner.member_and_device_name(&identity, &restore);
        let card = identity.device_card(&name);
        let request =
            JoinRequest::with_code(workspace, &restore.code, owner, card, identity.signer());
        Ok(JoinAttempt { ticket, mode, identity, request, restore })
    }
}

/// The person who restores.
enum RestoredAs {
    Owner(MemberId),
    Successor(String),
}

impl RestoredAs {
    fn choose(preview: &RestorePreview, request: &RestoreRequest) -> Result<Self, CommandError> {
        let known = preview.choose_owner(request.owner.as_deref());
        if known.is_ok() || !request.allows_new_owner {
            return Ok(Self::Owner(known?));
        }
        let name = checked_name(request.owner.as_deref().unwrap_or_default(), NamedItem::Member)?;
        Ok(Self::Successor(name))
    }

    fn member_and_device_name(
        self,
        identity: &Identity,
        request: &RestoreRequest,
    ) -> (MemberId, String) {
        match self {
            Self::Owner(member) => (member, request.device.clone()),
            Self::Successor(name) => (MemberId::of_first_device(identity.device_id()), name),
        }
    }
}

/// Returns `name`, with a number if one of `devices` has it. A replacement often gets the name of
/// the lost computer, and the user has to tell them apart to revoke that one.
fn distinct_name(name: &str, devices: &[DeviceCard]) -> String {
    let numbered = (2..=devices.len().saturating_add(1)).map(|it| format!("{name} {it}"));
    let mut names = std::iter::once(name.to_owned()).chain(numbered);
    names.find(|name| devices.iter().all(|it| it.name != *name)).unwrap_or_else(|| name.to_owned())
}

/// Returns a ticket that leads to `host`, through its relay if it has one. The host's network key
/// stands in for the workspace, which isn't known yet.
fn ticket_to(host: &DeviceAddress, token: Option<&RelayToken>, code: &RecoverySecret) -> Ticket {
    // This is no real invitation, and the secret proves nothing. It only determines the name of the
    // key file in the joining folder. Deriving it from the code makes a repeated restore reuse the
    // same keys.
    let mut secret = [0; 16];
    secret.iter_mut().zip(code.device_id().as_bytes()).for_each(|(to, from)| *to = *from);
    let own_relay = host.relay.clone().filter(|it| !net::public_relays().contains(it));
    let relay = own_relay.map(|url| Relay { url, token: token.cloned() });
    let workspace = WorkspaceId::from_bytes(host.endpoint);
    Ticket { hosts: vec![host.clone()], relay, ..Ticket::new(workspace, secret) }
}
