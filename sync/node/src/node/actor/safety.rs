//! Commands that protect the key file, keep the recovery code of a new workspace, and remove
//! outgoing mails.

use std::path::Path;

use muster_base::ids::WorkspaceId;

use super::NodeActor;
use crate::{
    format::keys::identity::{Identity, IdentityError},
    node::{
        REQUESTS_FOLDER, clock,
        command::{CommandError, NewRecoveryCode},
        state::{
            SafetyStep,
            unfinished::{self, StepKind, UnfinishedStep},
        },
    },
    store::KeyProtection,
};

impl NodeActor {
    /// Stores the code of a workspace that was just created. If that fails, the workspace is
    /// deleted again, because it could never be restored.
    pub(in crate::node) async fn keep_new_code(
        &mut self,
        code: NewRecoveryCode,
    ) -> Result<WorkspaceId, CommandError> {
        let kept = self.open_workspace(code.workspace)?.keep_recovery_code(&code.text);
        if kept.is_err() {
            self.remove_workspace(code.workspace).await?;
        }
        kept.map(|()| code.workspace)
    }

    /// Changes the protection of a key file. `rewrite` gets the keys and the path of their file.
    pub(in crate::node) fn protect(
        &mut self,
        id: WorkspaceId,
        rewrite: impl FnOnce(&Identity, &Path) -> Result<(), IdentityError>,
    ) -> Result<(), CommandError> {
        let open = self.open_workspace(id)?;
        rewrite(open.replica.identity(), &open.dir.key_path())?;
        // The file has changed, so the command must not report a failure.
        if let Err(err) = open.note_safety_step(SafetyStep::KeyProtection) {
            tracing::warn!(%err, "the choice of the key's protection can't be stored");
        }
        self.remove_key_copies();
        Ok(())
    }

    /// Deletes the unprotected copies of keys that an interrupted join or change of protection has
    /// left.
    pub(super) fn remove_key_copies(&mut self) {
        let kind = StepKind::DeleteKeyCopy;
        self.unfinished.retain(|it| it.kind != kind);
        let mut protected = self.workspace_dirs().unwrap_or_default();
        protected.retain(|dir| {
            KeyProtection::of_file(&dir.key_path()).is_ok_and(|it| it != KeyProtection::Plain)
        });
        let mut copies = self.used_joining_files();
        copies.extend(protected.iter().map(|dir| (dir.workspace(), dir.new_key_path())));
        for (workspace, path) in copies {
            let Err(err) = unfinished::delete_file(&path) else { continue };
            if protected.iter().any(|dir| dir.workspace() == workspace) {
                self.unfinished.push(UnfinishedStep::new(workspace, kind, path, &err));
            } else {
                tracing::warn!(%err, "a copy of an unprotected key could not be removed");
            }
        }
    }

    /// Removes outgoing mails whose time is over, also those of locked workspaces.
    pub(super) fn remove_old_outgoing_mails(&mut self) {
        let kind = StepKind::DeleteOutgoingMails;
        self.unfinished.retain(|it| it.kind != kind);
        for dir in self.workspace_dirs().unwrap_or_default() {
            if let Err(err) = dir.remove_old_outgoing_mails(clock::system_now()) {
                let path = dir.folder().join(REQUESTS_FOLDER);
                self.unfinished.push(UnfinishedStep::new(dir.workspace(), kind, path, &err));
            }
        }
    }

    pub(super) fn retry_unfinished_steps(&mut self) {
        if self.unfinished.iter().any(|it| it.kind == StepKind::DeleteKeyCopy) {
            self.remove_key_copies();
        }
        for open in self.open_workspaces.values_mut() {
            open.retry_unfinished_steps();
        }
    }

    pub(in crate::node) fn remove_outgoing_mails(&self) -> Result<(), CommandError> {
        self.workspace_dirs()?.iter().try_for_each(|dir| {
            dir.remove_outgoing_mails()
                .map_err(|source| CommandError::DataDir { path: dir.folder().to_owned(), source })
        })
    }
}
