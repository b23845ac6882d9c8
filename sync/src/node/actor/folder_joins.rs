//! Requests to join that wait in a shared folder. They are kept in the joining folder, and so outlast a restart.

use std::{fs, path::PathBuf};

use muster_model::{ids::WorkspaceId, time::Timestamp};
use serde::{Deserialize, Serialize};

use super::{NodeActor, request_files::TICKET_EXTENSION};
use crate::{
    bundle::RequestFile,
    folder::{self, FolderKind, FolderProblem, FolderSync, JoinNews, ReadFiles},
    identity::Identity,
    node::{clock, command::CommandError, open_workspace::RequestFolder, state::PendingJoin},
    store::folder::{remove_if_exists, write_durably},
    ticket::{self, Ticket},
};

/// Extension of the file that holds a [`FolderRequest`]. It lies beside the key file that was made for the request.
const EXTENSION: &str = "folder";

/// A request to join through a folder.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(in crate::node) struct FolderRequest {
    pub(in crate::node) workspace: WorkspaceId,
    /// The folder that the user chose.
    pub(in crate::node) folder: PathBuf,
    /// Content of the request file, which is written again if the folder loses it.
    pub(in crate::node) bytes: Vec<u8>,
    name: String,
    words: String,
    asked: Timestamp,
}

/// A [`FolderRequest`] with the last news of it.
#[derive(Debug)]
pub(super) struct WaitingRequest {
    /// The file that holds `request`.
    path: PathBuf,
    request: FolderRequest,
    refusal: Option<String>,
    problem: Option<FolderProblem>,
}

impl NodeActor {
    /// Reads the requests in the joining folder. Another process may have added or finished some.
    pub(super) fn load_folder_requests(&mut self) {
        let entries = fs::read_dir(self.joining_folder()).into_iter().flatten();
        let mut paths: Vec<PathBuf> = entries.filter_map(|it| Some(it.ok()?.path())).collect();
        paths.retain(|it| it.extension().is_some_and(|it| it == EXTENSION));
        paths.sort();
        let mut known = std::mem::take(&mut self.folder_requests);
        for path in paths {
            let read = fs::read(&path).ok().and_then(|it| serde_json::from_slice(&it).ok());
            // A request that another version made is left alone.
            let is_readable = |it: &FolderRequest| RequestFile::parse(&it.bytes).is_ok();
            let Some(request) = read.filter(is_readable) else { continue };
            let same = known.extract_if(.., |it| it.request == request).next();
            let new = WaitingRequest { path, request, refusal: None, problem: None };
            self.folder_requests.push(same.unwrap_or(new));
        }
    }

    pub(super) fn pending_joins(&self) -> Vec<PendingJoin> {
        let pending = self.folder_requests.iter().map(|it| {
            let FolderRequest { workspace, folder, name, words, asked, .. } = it.request.clone();
            let (refusal, problem) = (it.refusal.clone(), it.problem.clone());
            PendingJoin { workspace, folder, name, words, asked, refusal, problem }
        });
        pending.collect()
    }

    /// Tells each workspace whether a folder carries its reply.
    pub(super) fn note_request_folders(&mut self) {
        for (id, open) in &mut self.open_workspaces {
            let waiting = self
                .folder_requests
                .iter()
                .find(|it| it.request.workspace == *id && it.refusal.is_none());
            open.note_request_folder(waiting.map(|it| {
                if it.problem.is_some() { RequestFolder::Fails } else { RequestFolder::Works }
            }));
        }
    }

    /// Notes that the folder of `request` can't be written.
    pub(in crate::node) fn note_request_problem(
        &mut self,
        request: &FolderRequest,
        problem: FolderProblem,
    ) {
        if let Some(waiting) = self.folder_requests.iter_mut().find(|it| it.request == *request) {
            waiting.problem = Some(problem);
        }
    }

    pub(in crate::node) fn folder_requests(&mut self) -> Vec<FolderRequest> {
        self.load_folder_requests();
        self.folder_requests.iter().map(|it| it.request.clone()).collect()
    }

    /// Prepares a request to join with `ticket` through `folder`. The same request as before is kept as it is.
    pub(in crate::node) fn prepare_folder_request(
        &mut self,
        ticket: &Ticket,
        name: &str,
        device: &str,
        folder: PathBuf,
    ) -> Result<FolderRequest, CommandError> {
        let path = self.joining_folder().join(format!("{}.{EXTENSION}", ticket.invite_id()));
        self.load_folder_requests();
        let mut known = self.folder_requests.iter().filter(|it| it.path == path);
        if let Some(same) = known.find(|it| it.request.folder == folder && it.request.name == name)
        {
            return Ok(same.request.clone());
        }
        let file = self.write_request_file(ticket, name, device)?;
        let request = FolderRequest {
            workspace: ticket.workspace,
            folder,
            bytes: file.bytes.unwrap_or_default(),
            name: name.to_owned(),
            words: ticket::verification_words(ticket.workspace, &file.device),
            asked: clock::now(),
        };
        let stored = serde_json::to_vec(&request).map_err(std::io::Error::from);
        stored
            .and_then(|it| write_durably(&path, &it))
            .map_err(|source| CommandError::DataDir { path, source })?;
        self.load_folder_requests();
        Ok(request)
    }

    /// Looks for an answer to `request` in `files` of its folder. Returns whether the workspace is here now.
    pub(in crate::node) fn check_folder_request(
        &mut self,
        request: &FolderRequest,
        files: Result<ReadFiles, FolderProblem>,
    ) -> Result<bool, CommandError> {
        let workspace = request.workspace;
        let provisional = self.awaiting_admission(workspace);
        let found = self.folder_requests.iter_mut().find(|it| it.request == *request);
        let Some(waiting) = found else { return Ok(false) };
        waiting.problem = files.as_ref().err().cloned();
        let path = waiting.path.clone();
        // The workspace is here already if an earlier attempt was interrupted, or the device joined in another way.
        let is_answering = provisional.is_some();
        if is_answering || !self.open_workspaces.contains_key(&workspace) {
            let identity = provisional.or_else(|| Identity::load(&path.with_extension("")).ok());
            let (Ok(files), Some(identity)) = (files, identity) else {
                return Ok(false);
            };
            match folder::find_admission(workspace, &identity, &files)? {
                JoinNews::Waiting => return Ok(false),
                JoinNews::Refused(reason) => {
                    waiting.refusal = Some(reason);
                    return Ok(false);
                }
                JoinNews::Admitted(genesis) => {
                    let ticket = fs::read_to_string(path.with_extension(TICKET_EXTENSION));
                    self.create_workspace_if_new(workspace, identity, genesis)?;
                    if is_answering {
                        // The real history replaces the made-up one in one step, or the user's next answer would be refused.
                        let mut sync = FolderSync::new(FolderKind::Shared);
                        self.open_workspace(workspace)?.write(|it| Ok(sync.take_in(it, files)?))?;
                    }
                    if let Some(ticket) = ticket.ok().and_then(|it| it.parse().ok()) {
                        self.remember_hosts(&ticket)?;
                    }
                }
            }
        }
        let open = self.open_workspace(workspace)?;
        open.set_folder(&request.folder, Some(FolderKind::Shared))?;
        Ok(true)
    }

    /// Forgets `request`. Its keys stay, so that the same ticket leads to the same device later.
    pub(in crate::node) fn forget_folder_request(
        &mut self,
        request: &FolderRequest,
    ) -> Result<(), CommandError> {
        for WaitingRequest { path, .. } in
            self.folder_requests.extract_if(.., |it| it.request == *request)
        {
            remove_if_exists(&path).map_err(|source| CommandError::DataDir { path, source })?;
        }
        Ok(())
    }
}
