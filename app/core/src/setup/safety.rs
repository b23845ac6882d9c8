//! The safety of a workspace against the loss or theft of this device: findings for the status and
//! `doctor`, and the moment at which Muster asks for a backup and protects the key.

use std::path::{Path, PathBuf};

use muster_base::time::Timestamp;
use muster_model::{
    rights::Permission,
    snapshot::{Phase, Workspace},
};
use muster_sync::{
    node::state::{FolderStatus, NodeState, SafetyStep, SyncedWorkspace},
    replica::CodeAccess,
    store::KeyProtection,
    transport::folder::{FolderKind, FolderProblem},
};
use muster_system::{
    data_location::{DataFolderKind, DataLocation},
    keychain::KeychainError,
};

use crate::{
    setup::recovery::{self, Recovery},
    text::{
        advice::{self, Advice, folder::code_beside_data},
        i18n::tr,
    },
};

/// Number of answers that are worth a backup by themselves: about an hour of work, far more than a
/// first quick check.
const MANY_ANSWERS: usize = 50;

/// A fact about the safety of a workspace on this device.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum SafetyFinding {
    /// The recovery code is still on this device, so no backup could be opened after its loss.
    CodeNotWrittenDown,
    /// Neither another device nor a folder has the workspace.
    OnlyHere,
    /// Other devices or folders have had it, but none that opens is known to be in use.
    NoCopy,
    /// The backup folder can't be used.
    BackupFailed(PathBuf, FolderProblem),
    /// The backup folder lacks the latest changes.
    BackupBehind(PathBuf),
    /// The backup folder needs a recovery code that the user may not have.
    BackupNeedsCode(PathBuf),
    /// The recovery code doesn't open some answers of the reviews with these titles.
    BackupPartial(PathBuf, Vec<String>),
    /// The user is no owner, and so has no code for the backup folder.
    BackupForOwner(PathBuf),
    /// The folder holds everything, but is probably lost together with this computer.
    BackupOnThisComputer(PathBuf),
    /// The backup or shared folder holds everything, and the user's recovery code brings it back.
    BackedUp(PathBuf),
    /// The data folder is synchronised by the cloud service with this name.
    InCloud(&'static str),
    /// The key file opens for any user who can read it.
    PlainKey,
}

impl SafetyFinding {
    /// Judges a backup folder. `None` if it lacks only a code that is written down, which is a
    /// finding of its own.
    pub(crate) fn of_backup(synced: &SyncedWorkspace, folder: &FolderStatus) -> Option<Self> {
        let path = folder.path.clone();
        let safety = &synced.sync.safety;
        let closed = safety.closed_to_code.iter().filter_map(|it| synced.workspace.reviews.get(it));
        let titles: Vec<String> = closed.map(|it| it.title.clone()).collect();
        Some(match (&folder.problem, safety.code_access) {
            (Some(problem), _) => Self::BackupFailed(path, problem.clone()),
            (None, CodeAccess::NotEntered) => Self::BackupNeedsCode(path),
            (None, _) if !recovery::is_complete(folder) => Self::BackupBehind(path),
            (None, CodeAccess::OwnersOnly) => Self::BackupForOwner(path),
            (None, CodeAccess::Known) if safety.keeps_recovery_code => return None,
            (None, CodeAccess::Known) if recovery::has_working_code(synced) => Self::BackedUp(path),
            (None, CodeAccess::Known) => Self::BackupPartial(path, titles),
        })
    }

    /// Returns whether the user should act.
    pub fn is_warning(&self) -> bool {
        !matches!(
            self,
            Self::BackedUp(_)
                | Self::BackupBehind(_)
                | Self::BackupPartial(..)
                | Self::BackupForOwner(_)
        )
    }

    /// Returns two or three words for a status line.
    pub fn label(&self) -> String {
        match self {
            Self::CodeNotWrittenDown | Self::OnlyHere | Self::NoCopy => {
                tr!("safety-title").to_owned()
            }
            Self::BackupFailed(_, FolderProblem::Missing) => tr!("safety-label-missing").to_owned(),
            Self::BackupFailed(..) => tr!("safety-label-failed").to_owned(),
            Self::BackupBehind(_) => tr!("safety-label-behind").to_owned(),
            Self::BackupNeedsCode(_) => tr!("safety-label-code-needed").to_owned(),
            Self::BackupPartial(..) => tr!("safety-label-partly").to_owned(),
            Self::BackupForOwner(_) => tr!("safety-label-for-owner").to_owned(),
            Self::BackupOnThisComputer(_) => tr!("safety-label-local").to_owned(),
            Self::BackedUp(_) => tr!("safety-label-backed-up").to_owned(),
            Self::InCloud(service) => tr!("safety-label-cloud", service = *service),
            Self::PlainKey => tr!("safety-label-plain-key").to_owned(),
        }
    }

    /// Returns a sentence without its full stop about the workspace called `name`.
    pub fn describe(&self, name: &str) -> String {
        let text = |path: &Path| path.display().to_string();
        match self {
            Self::CodeNotWrittenDown => tr!("safety-code", name = name),
            Self::OnlyHere => tr!("safety-only-here", name = name),
            Self::NoCopy => tr!("safety-no-copy", name = name),
            Self::BackupFailed(path, FolderProblem::Missing) => {
                tr!("safety-missing", name = name, path = text(path))
            }
            Self::BackupFailed(path, FolderProblem::TooSlow) => {
                tr!("safety-too-slow", name = name, path = text(path))
            }
            Self::BackupFailed(
                path,
                FolderProblem::Unreadable(why) | FolderProblem::Unwritable(why),
            ) => tr!("safety-failed", name = name, path = text(path), why = why),
            Self::BackupBehind(path) => tr!("safety-behind", name = name, path = text(path)),
            Self::BackupNeedsCode(path) => {
                tr!("safety-code-needed", name = name, path = text(path))
            }
            Self::BackupPartial(path, titles) => {
                let quoted: Vec<String> =
                    titles.iter().map(|it| tr!("labels-quoted", text = it)).collect();
                tr!("safety-partly", name = name, path = text(path), reviews = quoted.join(", "))
            }
            Self::BackupForOwner(path) => tr!("safety-for-owner", name = name, path = text(path)),
            Self::BackupOnThisComputer(path) => tr!("safety-local", name = name, path = text(path)),
            Self::BackedUp(path) => tr!("safety-backed-up", name = name, path = text(path)),
            Self::InCloud(service) => tr!("safety-cloud", service = *service),
            Self::PlainKey => tr!("safety-plain-key", name = name),
        }
    }

    /// Returns the remedy if it lies outside Muster, and is therefore the same in the window and on
    /// the command line.
    pub fn outside_remedy(&self) -> Option<&'static str> {
        match self {
            Self::BackupFailed(..) => Some(tr!("safety-failed-remedy")),
            Self::BackupOnThisComputer(_) => Some(tr!("safety-local-remedy")),
            Self::InCloud(_) => Some(tr!("safety-cloud-remedy")),
            Self::CodeNotWrittenDown
            | Self::OnlyHere
            | Self::NoCopy
            | Self::BackupBehind(_)
            | Self::BackedUp(_)
            | Self::BackupNeedsCode(_)
            | Self::BackupPartial(..)
            | Self::BackupForOwner(_)
            | Self::PlainKey => None,
        }
    }
}

/// Returns whether the loss of `workspace` would hurt: it has a guest, an invitation, a colleague,
/// an imported or finished review, or many answers.
pub fn has_something_to_lose(workspace: &Workspace) -> bool {
    let mut reviews = workspace.reviews.values();
    let lanes = reviews.clone().flat_map(|it| it.lanes.values());
    workspace.members.len() > 1
        || !workspace.invites.is_empty()
        || reviews.any(|it| it.phase() == Phase::Finished || it.date.is_some())
        || lanes.map(|it| it.answers.len()).sum::<usize>() >= MANY_ANSWERS
}

/// Returns the backup folder of another workspace on this device, to propose for a new backup.
pub fn usual_backup_folder(node_state: &NodeState) -> Option<&Path> {
    let folders = node_state.workspaces.values().flat_map(|it| &it.sync.folders);
    let backups = folders.filter(|it| it.kind == FolderKind::Backup && it.problem.is_none());
    backups.max_by_key(|it| it.written).map(|it| it.path.as_path())
}

/// Returns the folders to restore from: the backup folders, or else the shared folders that are in
/// use.
pub fn backup_folders(synced: &SyncedWorkspace) -> impl Iterator<Item = &FolderStatus> {
    let folders = &synced.sync.folders;
    let has_backup = folders.iter().any(|it| it.kind == FolderKind::Backup);
    folders
        .iter()
        .filter(move |it| it.kind == FolderKind::Backup || (!has_backup && it.notice.is_none()))
}

/// A workspace with the place of its data folder.
#[derive(Debug, Clone, Copy)]
pub struct WorkspaceSafety<'a> {
    pub synced: &'a SyncedWorkspace,
    pub location: &'a DataLocation,
    pub now: Timestamp,
}

impl<'a> WorkspaceSafety<'a> {
    /// Returns the safety of `synced`, unless it is the example, which is no loss.
    pub fn of(
        synced: &'a SyncedWorkspace,
        location: &'a DataLocation,
        now: Timestamp,
    ) -> Option<Self> {
        let is_real = !synced.sync.is_example;
        is_real.then_some(Self { synced, location, now })
    }

    /// Returns all findings, the most urgent first.
    pub fn findings(&self) -> Vec<SafetyFinding> {
        let sync = &self.synced.sync;
        // The other states of a shared folder are reported as part of syncing.
        let (failed, working): (Vec<_>, Vec<_>) = backup_folders(self.synced)
            .filter(|it| it.kind == FolderKind::Backup || self.is_backed_up_in(it))
            .filter_map(|it| self.judge_folder(it))
            .partition(SafetyFinding::is_warning);
        let mut findings = Vec::from_iter(self.find_missing_copy());
        findings.extend(failed);
        findings
            .extend(sync.safety.keeps_recovery_code.then_some(SafetyFinding::CodeNotWrittenDown));
        findings.extend(self.location.cloud_service.map(SafetyFinding::InCloud));
        findings.extend(working);
        findings.extend(self.has_plain_key().then_some(SafetyFinding::PlainKey));
        findings
    }

    fn judge_folder(&self, folder: &FolderStatus) -> Option<SafetyFinding> {
        let finding = SafetyFinding::of_backup(self.synced, folder)?;
        // A folder that other devices use leaves this computer, by whatever service.
        let is_local = matches!(finding, SafetyFinding::BackedUp(_))
            && folder.devices.is_empty()
            && self.location.shares_fate_with(&folder.path);
        Some(if is_local {
            SafetyFinding::BackupOnThisComputer(folder.path.clone())
        } else {
            finding
        })
    }

    /// Returns whether `folder` would bring everything back after the loss of this computer.
    pub fn is_backed_up_in(&self, folder: &FolderStatus) -> bool {
        matches!(self.judge_folder(folder), Some(SafetyFinding::BackedUp(_)))
    }

    /// Reports the lack of a copy, unless the code or a backup folder has a finding that explains it.
    fn find_missing_copy(&self) -> Option<SafetyFinding> {
        let sync = &self.synced.sync;
        let recovery = Recovery::of(self.synced, self.now);
        if recovery.has_place || self.has_backup_folder() {
            None
        } else if sync.peers.is_empty() && sync.folders.is_empty() {
            Some(SafetyFinding::OnlyHere)
        } else {
            // A respondent's work is safe with a facilitator, which its delivery says.
            let is_unexplained =
                self.synced.workspace.is_facilitating() && !recovery.is_code_only_here;
            is_unexplained.then_some(SafetyFinding::NoCopy)
        }
    }

    /// Returns the findings for a status line. Until there is something to lose, it only warns of a
    /// cloud folder.
    pub fn status(&self) -> Vec<SafetyFinding> {
        let mut findings = self.findings();
        if !self.is_at_stake() {
            findings.retain(|it| matches!(it, SafetyFinding::InCloud(_)));
        }
        // A plain key is worth a mention only if the user hasn't chosen it.
        let is_unchosen = self.needs_passphrase() || self.belongs_in_keychain();
        findings.retain(|it| *it != SafetyFinding::PlainKey || is_unchosen);
        findings
    }

    /// Returns whether Muster takes `step` by itself now.
    pub fn is_due(&self, step: SafetyStep) -> bool {
        let SyncedWorkspace { workspace, sync } = self.synced;
        if sync.read_only.is_some() || workspace.me.is_none() {
            return false;
        }
        let risks_code = sync.safety.keeps_recovery_code && self.is_at_stake();
        match step {
            // The code is all that replaces a lost keychain or passphrase, and all that a team has
            // if it loses this device.
            SafetyStep::Code => {
                risks_code
                    && (!self.has_plain_key()
                        || self.belongs_in_keychain()
                        || !workspace.invites.is_empty())
            }
            SafetyStep::Advice => {
                !sync.safety.steps_taken.contains(&step)
                    && self.suggests_backup()
                    && workspace.reviews.values().any(|it| it.phase() == Phase::Finished)
            }
            // A new key moves at once. One that guards work already waits until the user has the
            // code, because both would be lost with the keychain.
            SafetyStep::KeyProtection => self.belongs_in_keychain() && !risks_code,
        }
    }

    /// Returns whether a backup is offered right after the recovery code. People who were invited
    /// will have copies, and their invitations are waiting to be sent.
    pub fn offers_backup_with_code(&self) -> bool {
        self.needs_backup()
            && self.synced.sync.folders.is_empty()
            && self.synced.workspace.invites.is_empty()
    }

    /// Returns whether the key is a plain file in the default data folder, and the user hasn't
    /// chosen that.
    fn belongs_in_keychain(&self) -> bool {
        self.location.kind == DataFolderKind::UserDefault
            && self.has_plain_key()
            && !self.synced.sync.safety.steps_taken.contains(&SafetyStep::KeyProtection)
    }

    /// Returns whether setting up a backup is the next step: there is work to lose, and an owner
    /// lacks the written code or a folder to restore from. An owner who has no code at all creates
    /// one first.
    pub fn suggests_backup(&self) -> bool {
        let sync = &self.synced.sync;
        self.is_at_stake()
            && !self.synced.workspace.lacks_recovery_code()
            && (sync.safety.keeps_recovery_code || self.needs_backup() && sync.folders.is_empty())
    }

    /// Returns whether the user could restore from a backup, as an owner with the recovery code,
    /// and has no folder for one.
    pub fn needs_backup(&self) -> bool {
        !self.has_backup_folder()
            && self.synced.workspace.may(Permission::ReplaceRecoveryCode).is_ok()
    }

    /// Returns whether the key lies unprotected beside a portable program, and the user hasn't
    /// chosen that.
    pub fn needs_passphrase(&self) -> bool {
        self.location.kind == DataFolderKind::Portable
            && self.has_plain_key()
            && !self.synced.sync.safety.steps_taken.contains(&SafetyStep::KeyProtection)
    }

    /// Returns whether a backup folder is set, even one that can't be used now.
    pub fn has_backup_folder(&self) -> bool {
        self.synced.sync.folders.iter().any(|it| it.kind == FolderKind::Backup)
    }

    /// Returns whether the key file has neither a passphrase nor the keychain's protection.
    pub fn has_plain_key(&self) -> bool {
        self.synced.sync.safety.key == KeyProtection::Plain
    }

    /// Returns whether there is [something to lose](has_something_to_lose). A folder counts too,
    /// because the user relies on it, and it is useless without the recovery code.
    pub fn is_at_stake(&self) -> bool {
        !self.synced.sync.folders.is_empty() || has_something_to_lose(&self.synced.workspace)
    }
}

/// Checks that `file`, which is to hold a recovery code, lies in none of `folders`. Links are
/// followed.
pub fn check_code_file<'a>(
    file: &Path,
    folders: impl IntoIterator<Item = &'a Path>,
) -> Result<(), Advice> {
    let file = std::path::absolute(file).unwrap_or_else(|_| file.to_owned());
    let place = file.ancestors().find_map(|it| it.canonicalize().ok()).unwrap_or(file);
    for folder in folders {
        if folder.canonicalize().is_ok_and(|it| place.starts_with(it)) {
            return Err(code_beside_data(folder));
        }
    }
    Ok(())
}

/// Explains why the key didn't move into the keychain, without a full stop.
pub fn describe_keychain_failure(err: &KeychainError) -> String {
    match err {
        KeychainError::Node(err) => advice::on_command(err).headline,
        KeychainError::Unavailable(_)
        | KeychainError::Timeout
        | KeychainError::WrongReply
        | KeychainError::NoRandomness(_) => tr!("safety-no-keychain").to_owned(),
    }
}
