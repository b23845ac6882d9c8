//! Adding a shared folder or a backup.

use std::path::{Path, PathBuf};

use muster_model::ids::{EnvelopeId, WorkspaceId};
use muster_sync::{
    folder::{FolderKind, ROOT_PREFIX},
    node::{
        NodeHandle,
        command::{CommandError, FolderSummary},
        state::FolderStatus,
    },
};
use schemars::JsonSchema;
use serde::Serialize;

use super::{CaseContext, CaseError, Outcome, UseCase};
use crate::text::{advice, folder, i18n::tr};

/// Begins to use a folder.
#[derive(Debug)]
pub struct AddFolder {
    pub workspace: WorkspaceId,
    pub path: PathBuf,
    pub kind: FolderKind,
    /// A missing folder that is no longer used once this one works.
    pub replaces: Option<PathBuf>,
}

/// A folder that is used from now on.
#[derive(Debug, Serialize, JsonSchema)]
pub struct FolderAdded {
    /// The path as it was given.
    pub added: String,
    /// Its purpose. A folder that the team shares doesn't become a backup.
    pub kind: FolderKind,
    /// Number of changes that were read from it.
    pub received: usize,
    /// Number of changes that were written to it.
    pub sent: usize,
}

/// The node's part in adding a folder.
#[derive(Debug, Default)]
pub struct FolderSetup {
    summary: FolderSummary,
    status: Option<FolderStatus>,
    /// Reason why the replaced folder is still listed.
    not_removed: Option<CommandError>,
}

impl UseCase for AddFolder {
    type Done = FolderSetup;
    type Facts = FolderAdded;

    async fn run(&self, node: &NodeHandle) -> Result<Self::Done, CaseError> {
        let summary = node.add_folder(self.workspace, self.path.clone(), self.kind).await?;
        let not_removed = match &self.replaces {
            Some(old) if !is_same_place(old, &self.path) => {
                node.remove_folder(self.workspace, old.clone()).await.err()
            }
            Some(_) | None => None,
        };
        let synced = node.watch_state().borrow().workspaces.get(&self.workspace).cloned();
        let mut folders = synced.iter().flat_map(|it| &it.sync.folders);
        let status = folders.find(|it| is_same_place(&it.path, &self.path)).cloned();
        Ok(FolderSetup { summary, status, not_removed })
    }

    fn outcome(
        &self,
        context: CaseContext<'_>,
        done: Self::Done,
        _saved: &[EnvelopeId],
    ) -> Result<Outcome<FolderAdded>, CaseError> {
        let FolderSummary { received, sent } = done.summary;
        let (synced, status) = (context.synced()?, done.status.as_ref());
        let kind = status.map_or(self.kind, |it| it.kind);
        let (name, added) = (&synced.workspace.name, self.path.display().to_string());
        let headline = match kind {
            _ if kind != self.kind => tr!("folder-stays-shared", path = &added),
            FolderKind::Shared => tr!("folder-added-shared", name = name, path = &added),
            FolderKind::Backup => tr!("folder-added-backup", name = name, path = &added),
        };
        let mut outcome = Outcome::new(FolderAdded { added, kind, received, sent }, headline);
        let missing = status.and_then(|it| folder::describe_missing_users(&synced.workspace, it));
        outcome.details.extend(missing.map(|[sentence, _]| sentence));
        if kind != self.kind {
            outcome.warnings.push(tr!("folder-stays-shared-means").to_owned());
        }
        if let Some(err) = &done.not_removed {
            outcome
                .warnings
                .push(tr!("folder-not-replaced", why = advice::on_command(err).headline));
        }
        Ok(outcome)
    }
}

/// Returns whether the user means the folder at `stored` by `path`, which may also be Muster's subfolder in it.
pub fn is_same_place(stored: &Path, path: &Path) -> bool {
    let resolve = |it: &Path| it.canonicalize().or_else(|_missing| std::path::absolute(it)).ok();
    let is_subfolder = folder::name(path).starts_with(ROOT_PREFIX);
    let around =
        resolve(path).filter(|_| is_subfolder).and_then(|it| it.parent().map(Path::to_owned));
    [resolve(path), around].contains(&resolve(stored))
}
