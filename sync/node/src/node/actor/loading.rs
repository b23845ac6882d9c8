//! Finding the workspaces of the data directory, and reading their logs one at a time.

use std::{collections::BTreeMap, fs};

use muster_base::ids::WorkspaceId;

use super::NodeActor;
use crate::{
    format::{
        bundle::Passphrase,
        keys::identity::{Identity, IdentityError},
    },
    node::{
        command::CommandError,
        open_workspace::OpenWorkspace,
        opening,
        state::UnopenedWorkspace,
        workspace_dir::{WorkspaceDir, stored_name},
    },
    store::StoreError,
};

/// The moment at which the node reads a log that no command has asked for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::node) enum Loading {
    /// Between commands, beginning with the log that changed last.
    InBackground,
    /// Never.
    OnDemand,
}

impl NodeActor {
    fn dir_of(&self, id: WorkspaceId) -> WorkspaceDir {
        WorkspaceDir::new(self.data_dir(), id)
    }

    /// Returns the folders of all workspaces, except for those that are known to have another
    /// format.
    pub(super) fn workspace_dirs(&self) -> Result<Vec<WorkspaceDir>, CommandError> {
        let path = self.data_dir();
        let mut dirs = WorkspaceDir::list_all(path)
            .map_err(|source| CommandError::DataDir { path: path.to_owned(), source })?;
        dirs.retain(|dir| self.other_formats.iter().all(|(folder, _)| *folder != dir.folder()));
        Ok(dirs)
    }

    /// Reads the key of every workspace on disk that is new, and forgets open workspaces whose log
    /// was deleted.
    pub(super) fn find_workspaces(&mut self) -> Result<(), CommandError> {
        let dirs = self.workspace_dirs()?;
        self.failed_to_open.clear();
        for dir in dirs {
            let id = dir.workspace();
            if self.open_workspaces.contains_key(&id) || self.unread.contains_key(&id) {
                continue;
            }
            if let Some(format) = dir.other_format() {
                self.other_formats.push((dir.folder().to_owned(), format));
                continue;
            }
            match Identity::load(&dir.key_path()) {
                Ok(identity) => drop(self.unread.insert(id, identity)),
                Err(err) => self.note_unopened(&dir, &err.into()),
            }
        }
        self.open_workspaces.retain(|_, open| open.dir.log_path().exists());
        self.remove_key_copies();
        Ok(())
    }

    fn note_unopened(&mut self, dir: &WorkspaceDir, err: &CommandError) {
        let needs_keychain = matches!(err, CommandError::Identity(IdentityError::InKeychain));
        let is_locked =
            needs_keychain || matches!(err, CommandError::Identity(IdentityError::Locked));
        tracing::info!(%err, is_locked, "a workspace was not opened");
        let locked = is_locked.then(|| dir.workspace());
        let path = dir.folder().to_owned();
        let sentence = self.context.describe_error(err);
        let is_in_use = matches!(err, CommandError::Store(StoreError::Busy));
        self.failed_to_open.push(UnopenedWorkspace {
            path,
            sentence,
            locked,
            needs_keychain,
            is_in_use,
        });
        self.failed_to_open.sort_by_key(UnopenedWorkspace::id);
    }

    pub(in crate::node) fn unlock_key(
        &mut self,
        id: WorkspaceId,
        passphrase: &Passphrase,
    ) -> Result<(), CommandError> {
        if self.failed_to_open.iter().any(|it| it.locked == Some(id)) {
            let identity = Identity::load_protected(&self.dir_of(id).key_path(), passphrase)?;
            self.unread.insert(id, identity);
            self.failed_to_open.retain(|it| it.locked != Some(id));
        }
        Ok(())
    }

    /// Reads the log of the workspace `id`, if it is unread and hasn't been deleted meanwhile.
    pub(in crate::node) fn load(&mut self, id: WorkspaceId) {
        let dir = self.dir_of(id);
        let Some(identity) = self.unread.remove(&id).filter(|_| dir.exists()) else { return };
        let opened = opening::open_workspace(&dir, identity.clone());
        match opened.and_then(|it| OpenWorkspace::new(dir.clone(), it, self.context.clone())) {
            Ok(open) => drop(self.open_workspaces.insert(id, open)),
            Err(err) => {
                self.note_unopened(&dir, &err);
                if matches!(err, CommandError::Store(StoreError::Busy)) {
                    self.in_use.insert(id, identity);
                }
            }
        }
        self.has_new_workspaces = true;
        self.remove_key_copies();
    }

    /// Reads the logs again that another process kept from being opened or repaired.
    pub(in crate::node) fn retry_workspaces_in_use(&mut self) {
        for (id, identity) in std::mem::take(&mut self.in_use) {
            self.failed_to_open.retain(|it| it.id() != Some(id));
            if !self.open_workspaces.contains_key(&id) {
                self.unread.insert(id, identity);
                self.load(id);
            }
        }
    }

    /// Reads the unread log that changed last.
    pub(super) fn load_next(&mut self) {
        let changed =
            |id: &WorkspaceId| fs::metadata(self.dir_of(*id).log_path()).ok()?.modified().ok();
        if let Some(id) = self.unread.keys().copied().max_by_key(changed) {
            self.load(id);
        }
    }

    pub(in crate::node) fn load_all(&mut self) {
        while let Some(&id) = self.unread.keys().next() {
            self.load(id);
        }
    }

    pub(in crate::node) fn has_load_failed(&self) -> bool {
        self.open_workspaces.values().any(|it| it.replica.has_load_failed())
    }

    /// Returns the number of logs that are still to be read in the background.
    pub(super) fn loading_count(&self) -> usize {
        match self.loading {
            Loading::InBackground => self.unread.len(),
            Loading::OnDemand => 0,
        }
    }

    /// Returns the names of the open and unread workspaces. A log is read only if its name isn't
    /// stored.
    pub(in crate::node) fn workspace_names(&mut self) -> BTreeMap<WorkspaceId, String> {
        let mut names = BTreeMap::new();
        for (id, identity) in self.unread.clone() {
            match stored_name::read_name(&self.dir_of(id), &identity.local_key()) {
                Some(name) => drop(names.insert(id, name)),
                None => self.load(id),
            }
        }
        names.extend(self.open_workspaces.iter().map(|(id, it)| (*id, it.workspace.name.clone())));
        names
    }
}
