//! Adding or moving a shared folder or a backup.

use std::{
    collections::BTreeSet,
    path::{Path, PathBuf},
};

use muster_base::ids::{EnvelopeId, WorkspaceId};
use muster_sync::{
    node::{
        NodeHandle,
        command::{CommandError, FolderSummary},
        state::{FolderStatus, delivery::is_facilitator},
    },
    transport::folder::{FolderKind, ROOT_PREFIX},
};
use serde::Serialize;

use crate::{
    setup::{folder, safety::SafetyFinding},
    text::{advice, i18n::tr, labels::why_unusable},
    use_case::{CaseContext, CaseError, Outcome, UseCase},
};

/// Begins to use a folder.
#[derive(Debug)]
pub struct AddFolder {
    pub workspace: WorkspaceId,
    pub path: PathBuf,
    pub kind: FolderKind,
    /// A folder that is no longer used once this one works. One that has evidently moved here
    /// needn't be named.
    pub replaces: Option<PathBuf>,
}

/// A folder that is used from now on.
#[derive(Debug, Serialize)]
pub struct FolderAdded {
    /// The path as it was given.
    pub added: String,
    /// Its purpose. A folder that the team shares doesn't become a backup.
    pub kind: FolderKind,
    /// Number of changes that were read from it.
    pub received: usize,
    /// Number of changes that were written to it.
    pub sent: usize,
    /// Folders that are no longer used, because this one takes their place.
    pub replaced: Vec<String>,
}

/// The node's part in adding a folder.
#[derive(Debug, Default)]
pub struct FolderSetup {
    summary: FolderSummary,
    status: Option<FolderStatus>,
    /// The folders that it replaces, each with whether a notice was left in it.
    replaced: Vec<(PathBuf, bool)>,
    /// Reason why the replaced folder is still listed.
    not_removed: Option<CommandError>,
}

impl AddFolder {
    /// Returns whether invited people rely on this folder. The node only knows of those who have
    /// already used it.
    fn is_named_in_invitations(&self, node: &NodeHandle) -> bool {
        let synced = node.watch_state().borrow().workspaces.get(&self.workspace).cloned();
        let Some(synced) = synced else { return false };
        !synced.workspace.invites.is_empty()
            && folder::shared_folder(&synced.sync)
                .is_some_and(|it| is_same_place(&it.path, &self.path))
    }
}

impl UseCase for AddFolder {
    type Done = FolderSetup;
    type Facts = FolderAdded;

    async fn run(&self, node: &NodeHandle) -> Result<Self::Done, CaseError> {
        let kind = if self.is_named_in_invitations(node) { FolderKind::Shared } else { self.kind };
        let summary = node.add_folder(self.workspace, self.path.clone(), kind).await?;
        let synced = node.watch_state().borrow().workspaces.get(&self.workspace).cloned();
        let mut folders = synced.iter().flat_map(|it| &it.sync.folders);
        let status = folders.rfind(|it| is_same_place(&it.path, &self.path)).cloned();
        let new = status.as_ref().map_or(&self.path, |it| &it.path).clone();
        let mut superseded =
            BTreeSet::from_iter(node.superseded_folders(self.workspace, new.clone()).await?);
        // A backup isn't given up for a folder that stays a shared one.
        if status.as_ref().is_some_and(|it| it.kind == self.kind) {
            superseded.extend(self.replaces.clone().filter(|it| *it != new));
        }
        let mut setup = FolderSetup { summary, status, ..FolderSetup::default() };
        for old in superseded {
            match node.leave_folder(self.workspace, old.clone(), Some(new.clone())).await {
                Ok(is_announced) => setup.replaced.push((old, is_announced)),
                Err(err) => setup.not_removed = Some(err),
            }
        }
        Ok(setup)
    }

    fn outcome(
        &self,
        context: CaseContext<'_>,
        done: Self::Done,
        _saved: &[EnvelopeId],
    ) -> Result<Outcome<FolderAdded>, CaseError> {
        let FolderSummary { received, sent } = done.summary;
        let synced = context.synced()?;
        let status = done.status.as_ref();
        let kind = status.map_or(self.kind, |it| it.kind);
        let name = &synced.workspace.name;
        let added = self.path.display().to_string();
        let headline = match kind {
            _ if kind != self.kind => tr!("folder-stays-shared", path = &added),
            FolderKind::Shared => tr!("folder-added-shared", path = &added),
            FolderKind::Backup => tr!("folder-added-backup", name = name, path = &added),
        };
        let replaced = done.replaced.iter().map(|(it, _)| it.display().to_string()).collect();
        let mut outcome =
            Outcome::new(FolderAdded { added, kind, received, sent, replaced }, headline);
        for (old, is_announced) in &done.replaced {
            let path = old.display().to_string();
            outcome.details.push(if *is_announced {
                tr!("folder-replaced-notice", path = path)
            } else if kind == FolderKind::Shared
                && synced.workspace.own_member().is_some_and(is_facilitator)
            {
                tr!("folder-replaced-no-notice", path = path)
            } else {
                tr!("folder-replaced", path = path)
            });
        }
        let backup = status.filter(|it| it.kind == FolderKind::Backup);
        if let Some(
            limit @ (SafetyFinding::BackupNeedsCode(_) | SafetyFinding::BackupPartial(..)),
        ) = backup.and_then(|it| SafetyFinding::of_backup(synced, it))
        {
            outcome.details.push(limit.describe(name));
        }
        let mut invites = synced.workspace.invites.values();
        if done.replaced.iter().any(|(_, is_announced)| *is_announced)
            && invites.any(|it| why_unusable(it, context.now).is_none())
        {
            outcome.warnings.push(tr!("folder-replaced-invitations").to_owned());
        }
        if kind == self.kind {
            let missing =
                status.and_then(|it| folder::describe_missing_users(&synced.workspace, it));
            outcome.details.extend(missing.map(|[sentence, _]| sentence));
        } else {
            outcome.details.push(tr!("folder-stays-shared-means").to_owned());
        }
        if let Some(err) = &done.not_removed {
            outcome
                .warnings
                .push(tr!("folder-not-replaced", why = advice::on_command(err).headline));
        }
        Ok(outcome)
    }
}

/// Returns whether the user means the folder at `stored` by `path`, which may also be Muster's
/// subfolder in it.
pub fn is_same_place(stored: &Path, path: &Path) -> bool {
    let resolve = |it: &Path| it.canonicalize().or_else(|_missing| std::path::absolute(it)).ok();
    let is_subfolder = folder::name(path).starts_with(ROOT_PREFIX);
    let around =
        resolve(path).filter(|_| is_subfolder).and_then(|it| it.parent().map(Path::to_owned));
    [resolve(path), around].contains(&resolve(stored))
}
