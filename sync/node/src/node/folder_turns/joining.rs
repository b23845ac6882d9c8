//! The turn of a device that is joining: it looks for its admission, and keeps its request and its
//! reply in the folder.

use std::path::Path;

use muster_base::ids::WorkspaceId;

use super::{Turn, TurnError, readable_files};
use crate::{
    node::{NodeHandle, command::FolderSummary},
    transport::folder,
};

impl Turn<'_> {
    /// Returns whether the folder has admitted this device. Otherwise writes the files of its
    /// request that are missing.
    pub(super) async fn ask_to_join(&mut self, root: &Path) -> Result<bool, TurnError> {
        let listing = self.io.list(root.to_owned()).await?;
        let paths = folder::first_batch(readable_files(&listing));
        let mut files = self.io.read(root, paths.clone(), folder::is_for_newcomers).await;
        let (device, is_new) =
            self.step(|open, path| Ok((open.workspace.device, !open.has_request_in(path)))).await?;
        if is_new {
            // The device keeps its keys, so an earlier refusal would seem to answer this invitation
            // too.
            let refusals = files.extract_if(.., |(_, read)| {
                read.as_ref().is_ok_and(|it| folder::is_refusal_for(it, device))
            });
            for (path, _) in refusals.collect::<Vec<_>>() {
                self.io.delete(root, &path).await?;
            }
        }
        if self.step(move |open, path| open.read_join_news(path, &files)).await? {
            let files = self.io.read(root, paths, folder::is_muster_file).await;
            if self.step(|open, _| open.take_in_admission(files)).await? {
                return Ok(true);
            }
        }
        for (file, bytes) in
            self.step(move |open, path| open.due_request_files(path, &listing)).await?
        {
            self.io.write(root, &file.path, bytes).await?;
            self.step(|open, _| open.note_request_file(file)).await?;
        }
        self.delete_outdated_requests(root).await?;
        Ok(false)
    }

    /// Deletes the files of earlier requests and replies, and all of them after the admission.
    pub(super) async fn delete_outdated_requests(&mut self, root: &Path) -> Result<(), TurnError> {
        let outdated = self.step(|open, path| Ok(open.outdated_request_files(path))).await?;
        self.delete_requests(root, outdated).await
    }

    async fn delete_requests(&mut self, root: &Path, files: Vec<String>) -> Result<(), TurnError> {
        for file in files {
            self.io.delete(root, &file).await?;
            self.step(move |open, _| open.forget_request_file(&file)).await?;
        }
        Ok(())
    }

    async fn withdraw_request(mut self) -> Result<(), TurnError> {
        let root = self.io.find_root(self.path.clone(), self.workspace).await?;
        let files = self
            .step(|open, path| Ok(open.request_files_in(path).map(|it| it.path.clone()).collect()))
            .await?;
        self.delete_requests(&root, files).await
    }
}

impl NodeHandle {
    pub(super) fn is_joining(&self, workspace: WorkspaceId) -> bool {
        self.node_state
            .borrow()
            .workspaces
            .get(&workspace)
            .is_some_and(|it| it.sync.joining.is_some())
    }

    /// Takes this device's request to join out of `folder`, or out of all folders, where that is
    /// possible.
    pub(in crate::node) async fn withdraw_request(
        &self,
        workspace: WorkspaceId,
        folder: Option<&Path>,
    ) {
        if !self.is_joining(workspace) {
            return;
        }
        let io = &mut *self.folder_turns.io.lock().await;
        let mut paths =
            self.run_in(workspace, |open| Ok(open.shared_folder_paths())).await.unwrap_or_default();
        paths.retain(|path| folder.is_none_or(|it| it == path));
        for path in paths {
            let turn =
                Turn { handle: self, io, workspace, path, summary: FolderSummary::default() };
            if turn.withdraw_request().await.is_err() {
                tracing::info!("a request to join stays in its folder");
            }
        }
    }
}
