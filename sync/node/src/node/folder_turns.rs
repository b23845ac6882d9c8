//! Turns with shared folders and backups, as [`crate::transport::folder`] describes them, and the
//! commands about folders.
//!
//! A turn runs outside the node's task, which it calls for each step, so that a slow folder delays
//! no other command. Turns run one after the other.

mod joining;

use std::{
    path::{Path, PathBuf},
    sync::Arc,
    time::Duration,
};

use muster_base::ids::WorkspaceId;
use muster_model::control::op::{Role, SyncSwitch};
use tokio::sync::{Mutex, watch};

use super::{
    NodeHandle, clock,
    command::{CommandError, FolderSummary, RestoreRequest},
    folder_io::{self, FolderIo},
    open_workspace::{FolderChange, OpenWorkspace},
};
use crate::{
    replica::RestoreError,
    transport::folder::{
        self, FolderAction, FolderError, FolderKind, FolderListing, FolderProblem, MAX_FILE,
        Urgency,
    },
};

/// Time between routine turns.
const INTERVAL: Duration = Duration::from_secs(30);
/// Time by which a turn follows a change, so that several changes in a row share their files.
const PAUSE: Duration = Duration::from_millis(500);
/// Most batches of reads, and of writes, in one turn. The next turn continues.
const MAX_STEPS: usize = 100;

/// State that all handles of a node share for their turns.
#[derive(Debug)]
pub(super) struct FolderTurns {
    /// It is locked for the length of a turn.
    io: Mutex<FolderIo>,
    /// The urgency of the turn that was asked for ahead of time, until that turn begins.
    wanted: watch::Sender<Option<Urgency>>,
}

impl FolderTurns {
    pub(super) fn new() -> Arc<Self> {
        Arc::new(Self { io: Mutex::default(), wanted: watch::Sender::new(None) })
    }

    /// Asks for a turn in the background.
    pub(super) fn ask_for_turn(&self, urgency: Urgency) {
        self.wanted.send_modify(|wanted| {
            *wanted = wanted.filter(|it| *it == Urgency::Now).or(Some(urgency));
        });
    }

    /// Waits until the next turn in the background is due.
    async fn next_turn(&self) -> Urgency {
        let mut wanted = self.wanted.subscribe();
        if tokio::time::timeout(INTERVAL, wanted.wait_for(Option::is_some)).await.is_ok() {
            tokio::time::sleep(PAUSE).await;
        }
        self.wanted.send_replace(None).unwrap_or(Urgency::Routine)
    }
}

/// Takes turns with all folders for as long as the node runs. The returned future doesn't keep the
/// node running.
pub(super) fn take_turns(handle: &NodeHandle) -> impl Future<Output = ()> + use<> {
    let NodeHandle { requests, node_state, events, folder_turns, data_dir } = handle.clone();
    let requests = requests.downgrade();
    let events = events.downgrade();
    async move {
        loop {
            let urgency = folder_turns.next_turn().await;
            let requests = requests.upgrade().filter(|it| !it.is_closed());
            let Some((requests, events)) = requests.zip(events.upgrade()) else { return };
            let node_state = node_state.clone();
            let folder_turns = Arc::clone(&folder_turns);
            let data_dir = Arc::clone(&data_dir);
            let handle = NodeHandle { requests, node_state, events, folder_turns, data_dir };
            handle.wait_until_loaded().await;
            handle.visit_all_folders(urgency).await;
        }
    }
}

/// Reason why a turn ended early.
enum TurnError {
    Folder(FolderProblem),
    Command(CommandError),
}

impl From<FolderProblem> for TurnError {
    fn from(problem: FolderProblem) -> Self {
        Self::Folder(problem)
    }
}

impl From<CommandError> for TurnError {
    fn from(err: CommandError) -> Self {
        Self::Command(err)
    }
}

/// One turn with one folder.
struct Turn<'a> {
    handle: &'a NodeHandle,
    io: &'a mut FolderIo,
    workspace: WorkspaceId,
    /// The folder that the user chose.
    path: PathBuf,
    summary: FolderSummary,
}

impl Turn<'_> {
    /// Runs `step` in the node's task, with the workspace and the path of the folder.
    async fn step<T: Send + 'static>(
        &self,
        step: impl FnOnce(&mut OpenWorkspace, &Path) -> Result<T, CommandError> + Send + 'static,
    ) -> Result<T, CommandError> {
        let path = self.path.clone();
        self.handle.run_in(self.workspace, move |open| step(open, &path)).await
    }

    /// Reads and writes the folder. Returns what was exchanged, and the folder's problem if it has
    /// one.
    async fn run(
        mut self,
        urgency: Urgency,
    ) -> Result<(FolderSummary, Option<FolderProblem>), CommandError> {
        let problem = match self.exchange(urgency).await {
            Ok(()) => None,
            Err(TurnError::Folder(problem)) => Some(problem),
            Err(TurnError::Command(err)) => return Err(err),
        };
        let summary = self.summary;
        let stored = problem.clone();
        self.step(move |open, path| open.end_folder_turn(path, summary, stored)).await?;
        Ok((summary, problem))
    }

    async fn exchange(&mut self, urgency: Urgency) -> Result<(), TurnError> {
        let root = self.io.find_root(self.path.clone(), self.workspace).await?;
        if self.handle.is_joining(self.workspace) && !self.ask_to_join(&root).await? {
            return Ok(());
        }
        self.read(&root).await?;
        self.write(&root, urgency).await?;
        self.delete_outdated_requests(&root).await
    }

    async fn read(&mut self, root: &Path) -> Result<(), TurnError> {
        let listed_at = clock::now();
        let listing = Arc::new(self.io.list(root.to_owned()).await?);
        let listed = Arc::clone(&listing);
        self.step(move |open, path| open.note_folder_losses(path, &listed, listed_at)).await?;
        for _ in 0..MAX_STEPS {
            let listing = Arc::clone(&listing);
            let paths = self.step(move |open, path| open.files_to_read(path, &listing)).await?;
            let files = self.io.read(root, paths, folder::is_muster_file).await;
            let (received, has_more) =
                self.step(|open, path| open.take_in_files(path, files)).await?;
            self.summary.received = self.summary.received.saturating_add(received);
            // The new envelopes may open files that were skipped earlier, or refer to attached
            // files.
            if !has_more && received == 0 {
                break;
            }
        }
        Ok(())
    }

    async fn write(&mut self, root: &Path, urgency: Urgency) -> Result<(), TurnError> {
        for _ in 0..MAX_STEPS {
            let actions =
                self.step(move |open, path| open.next_folder_batch(path, urgency)).await?;
            if actions.is_empty() {
                break;
            }
            let mut changes = Vec::new();
            let performed = self.perform(root, actions, &mut changes).await;
            self.step(|open, path| open.note_folder_changes(path, changes)).await?;
            performed?;
        }
        Ok(())
    }

    /// Performs `actions` until one fails, and adds those that succeeded to `changes`.
    async fn perform(
        &mut self,
        root: &Path,
        actions: Vec<FolderAction>,
        changes: &mut Vec<FolderChange>,
    ) -> Result<(), FolderProblem> {
        for action in actions {
            changes.push(match action {
                FolderAction::Write(mut file) => {
                    let bytes = std::mem::take(&mut file.bytes);
                    let stamp = self.io.write(root, &file.path, bytes).await?;
                    self.summary.sent = self.summary.sent.saturating_add(file.envelope_count());
                    FolderChange::Written(file.into(), stamp)
                }
                FolderAction::Delete(path) => {
                    self.io.delete(root, &path).await?;
                    FolderChange::Deleted(path)
                }
            });
        }
        Ok(())
    }
}

fn unusable(path: &Path) -> impl Fn(FolderProblem) -> CommandError {
    |problem| FolderError::Unusable { path: path.to_owned(), problem }.into()
}

/// Returns the regular files of `listing` that aren't too large, each with its length.
fn readable_files(listing: &FolderListing) -> Vec<(u64, String)> {
    let files = listing.iter().filter_map(|(path, it)| Some((it.as_ref()?.length, path.clone())));
    files.filter(|(length, _)| *length <= MAX_FILE).collect()
}

/// Exchange through folders. None of it depends on the network mode.
///
/// The node reads and writes all folders by itself: at its start, every half minute, after each
/// change other than an answer, and when it is stopped.
impl NodeHandle {
    /// Uses the existing folder at `path` for `workspace`, and exchanges with it once. For a folder
    /// that is in use, it changes the kind, unless colleagues share it, ends its
    /// [notice](crate::transport::folder::FolderNotice), and writes again what was deleted or
    /// damaged. A new folder that can't be written isn't added. An owner's shared folder becomes
    /// the team's.
    ///
    /// # Errors
    ///
    /// [`FolderError::InsideDataFolder`], [`FolderError::HoldsRecoveryCode`], or
    /// [`FolderError::Unusable`] if the folder can't be read or written.
    /// [`FolderError::NotThisWorkspace`] if this device is joining, and the folder has nothing of
    /// the workspace.
    pub async fn add_folder(
        &self,
        workspace: WorkspaceId,
        path: PathBuf,
        kind: FolderKind,
    ) -> Result<FolderSummary, CommandError> {
        self.check_no_recovery_code(workspace, &path).await?;
        let io = &mut *self.folder_turns.io.lock().await;
        let known = self.run_in(workspace, OpenWorkspace::folder_paths).await?;
        let path = self.locate_folder(io, workspace, path).await?;
        let root = io.find_root(path.clone(), workspace).await.map_err(unusable(&path))?;
        if self.is_joining(workspace)
            && matches!(io.list(root.clone()).await, Err(FolderProblem::Missing))
        {
            return Err(FolderError::NotThisWorkspace(path).into());
        }
        io.create_root(root.clone()).await.map_err(unusable(&path))?;
        let is_new = !known.contains(&path);
        let summary = FolderSummary::default();
        let turn = Turn { handle: self, io, workspace, path: path.clone(), summary };
        turn.step(move |open, path| {
            // Colleagues rely on this device's receipts, and a shared folder restores the workspace
            // too.
            let kind = if open.is_used_by_others(path) { FolderKind::Shared } else { kind };
            open.set_folder(path, Some(kind))?;
            if is_new {
                open.begin_folder(path)?;
            } else {
                open.dismiss_folder_notice(path)?;
            }
            open.check_all_files(path)
        })
        .await?;
        let (summary, problem) = turn.run(Urgency::Now).await?;
        let Some(problem) = problem else {
            if kind == FolderKind::Shared
                && self.run_in(workspace, OpenWorkspace::name_team_folder).await?
            {
                let turn =
                    Turn { handle: self, io, workspace, path, summary: FolderSummary::default() };
                let (more, _) = turn.run(Urgency::Now).await?;
                return Ok(FolderSummary {
                    received: summary.received + more.received,
                    sent: summary.sent + more.sent,
                });
            }
            return Ok(summary);
        };
        let err = unusable(&root)(problem);
        if is_new {
            self.run_in(workspace, move |open| open.set_folder(&path, None)).await?;
        }
        Err(err)
    }

    /// Checks that no recovery code of `workspace` is saved in `folder`. A replaced code counts,
    /// since it opens older data. Only owners search: nobody else is to be shown the way to a code.
    ///
    /// # Errors
    ///
    /// [`FolderError::HoldsRecoveryCode`].
    pub async fn check_no_recovery_code(
        &self,
        workspace: WorkspaceId,
        folder: &Path,
    ) -> Result<(), CommandError> {
        if self.run_in(workspace, |open| Ok(open.workspace.my_role())).await? != Some(Role::Owner) {
            return Ok(());
        }
        let codes = FolderIo::default().find_codes(folder_io::normalize(folder, workspace)).await;
        self.run_in(workspace, |open| {
            let control = open.replica.control();
            let mut codes = codes.into_iter();
            match codes
                .find(|(_, code)| control.recovery_code(code.device_id().as_bytes()).is_some())
            {
                Some((file, _)) => Err(FolderError::HoldsRecoveryCode(file).into()),
                None => Ok(()),
            }
        })
        .await
    }

    /// Stops using the folder at `path`, which needn't exist any more. Its files stay. If it is
    /// shared and the user is a facilitator, it first gets a notice that names `successor`, or else
    /// the shared folder that was added last. Returns whether that notice was written.
    ///
    /// # Errors
    ///
    /// [`FolderError::NotAdded`] if the workspace doesn't use the folder.
    pub async fn leave_folder(
        &self,
        workspace: WorkspaceId,
        path: PathBuf,
        successor: Option<PathBuf>,
    ) -> Result<bool, CommandError> {
        self.withdraw_request(workspace, Some(&folder_io::normalize(&path, workspace))).await;
        let io = &mut *self.folder_turns.io.lock().await;
        let path = folder_io::normalize(&path, workspace);
        let summary = FolderSummary::default();
        let turn = Turn { handle: self, io, workspace, path: path.clone(), summary };
        let notice = turn.step(move |open, path| open.pack_move_notice(path, successor.as_deref()));
        let mut is_announced = false;
        if let Some(file) = notice.await? {
            // The last turn collects answers, and delivers the key that opens the notice.
            turn.run(Urgency::Now).await?;
            if let Ok(root) = io.find_root(path.clone(), workspace).await {
                is_announced = io.write(&root, &file.path, file.bytes).await.is_ok();
            }
        }
        self.run_in(workspace, move |open| {
            let was_shared = open.shared_folder_paths().contains(&path);
            open.set_folder(&path, None)?;
            if was_shared {
                open.name_team_folder()?;
                open.decline_team_folder()?;
            }
            Ok(())
        })
        .await?;
        Ok(is_announced)
    }

    /// Turns the shared folder off for all devices. A last exchange collects answers, and leaves
    /// that news in the folder.
    ///
    /// # Errors
    ///
    /// [`CommandError::Refused`] unless the user is an owner.
    pub async fn turn_folder_off(&self, workspace: WorkspaceId) -> Result<(), CommandError> {
        let io = &mut *self.folder_turns.io.lock().await;
        self.run_in(workspace, |open| open.set_switch(SyncSwitch::Folder(None))).await?;
        for path in self.run_in(workspace, |open| Ok(open.shared_folder_paths())).await? {
            let summary = FolderSummary::default();
            Turn { handle: self, io, workspace, path: path.clone(), summary }
                .run(Urgency::Now)
                .await?;
            let notice = self.run_in(workspace, |open| {
                Ok(folder::pack_move_notice(&mut open.replica, "", clock::now())?)
            });
            if let (Some(file), Ok(root)) = (notice.await?, io.find_root(path, workspace).await)
                && let Err(problem) = io.write(&root, &file.path, file.bytes).await
            {
                tracing::info!(?problem, "invited people aren't told that the folder is off");
            }
        }
        self.run_in(workspace, OpenWorkspace::follow_folder_switch).await
    }

    /// Stops asking the user for the location of the team's shared folder.
    pub async fn decline_team_folder(&self, workspace: WorkspaceId) -> Result<(), CommandError> {
        self.run_in(workspace, OpenWorkspace::decline_team_folder).await
    }

    /// Returns the folders whose place the one at `path` takes: missing ones whose files it has,
    /// and those from which a facilitator has moved to it.
    pub async fn superseded_folders(
        &self,
        workspace: WorkspaceId,
        path: PathBuf,
    ) -> Result<Vec<PathBuf>, CommandError> {
        self.run_in(workspace, move |open| Ok(open.superseded_folders(&path))).await
    }

    /// Reads the folders of all open workspaces.
    pub async fn read_folders(&self) {
        self.visit_all_folders(Urgency::Routine).await;
    }

    /// Reads and writes all folders of `workspace` now. A problem with a folder is no error, but
    /// part of its [`FolderStatus`](super::state::FolderStatus).
    pub async fn exchange_folders(
        &self,
        workspace: WorkspaceId,
    ) -> Result<FolderSummary, CommandError> {
        if !self.workspaces_with_folders().contains(&workspace) {
            return Ok(FolderSummary::default());
        }
        let io = &mut *self.folder_turns.io.lock().await;
        self.visit_folders(io, workspace, Urgency::Now).await
    }

    /// Reads every file in the folders of `workspace` again, and replaces those that are damaged.
    pub(super) async fn check_folders(&self, workspace: WorkspaceId) -> Result<(), CommandError> {
        if !self.workspaces_with_folders().contains(&workspace) {
            return Ok(());
        }
        for path in self.run_in(workspace, OpenWorkspace::folder_paths).await? {
            self.check_folder(workspace, path).await?;
        }
        Ok(())
    }

    /// Reads every file in the folder at `path` again, and replaces those that are damaged.
    pub async fn check_folder(
        &self,
        workspace: WorkspaceId,
        path: PathBuf,
    ) -> Result<(), CommandError> {
        let io = &mut *self.folder_turns.io.lock().await;
        let turn = Turn { handle: self, io, workspace, path, summary: FolderSummary::default() };
        turn.step(OpenWorkspace::check_all_files).await?;
        turn.run(Urgency::Now).await.map(drop)
    }

    /// Restores the backup at `path` into memory with this device's key, and returns whether
    /// everything came back.
    ///
    /// # Errors
    ///
    /// [`FolderError::Unusable`] if the folder can't be listed.
    pub async fn try_restore(
        &self,
        workspace: WorkspaceId,
        path: PathBuf,
    ) -> Result<bool, CommandError> {
        let io = &mut *self.folder_turns.io.lock().await;
        let mut trial = self.run_in(workspace, |open| open.begin_trial_restore()).await?;
        let root = io.find_root(path.clone(), workspace).await.map_err(unusable(&path))?;
        let mut unread = readable_files(&io.list(root.clone()).await.map_err(unusable(&path))?);
        while !unread.is_empty() {
            let batch = folder::first_batch(unread.clone());
            unread.retain(|(_, it)| !batch.contains(it));
            trial.take_in(io.read(&root, batch, folder::is_muster_file).await)?;
        }
        Ok(trial.is_complete())
    }

    /// Restores from the backup or shared folder at `path`. Returns `None` if it holds no
    /// workspace's folder.
    pub(super) async fn restore_from_folder(
        &self,
        path: PathBuf,
        request: &RestoreRequest,
    ) -> Option<Result<WorkspaceId, CommandError>> {
        let io = &mut *self.folder_turns.io.lock().await;
        let mut result = None;
        for root in io.find_roots(path).await {
            let restored = self.restore_from_root(io, root, request.clone()).await;
            match restored {
                // One folder may hold the backups of several workspaces.
                Err(CommandError::Restore(RestoreError::NoCopy)) => {}
                Err(CommandError::Restore(
                    RestoreError::WrongCode | RestoreError::OtherFormat(_),
                )) => {
                    result = result.or(Some(restored));
                }
                Err(CommandError::Folder(FolderError::Incomplete(_))) => result = Some(restored),
                Ok(_) | Err(_) => return Some(restored),
            }
        }
        result
    }

    async fn restore_from_root(
        &self,
        io: &mut FolderIo,
        root: PathBuf,
        request: RestoreRequest,
    ) -> Result<WorkspaceId, CommandError> {
        let listing = io.list(root.clone()).await.map_err(unusable(&root))?;
        let paths = folder::first_batch(readable_files(&listing));
        let files = io.read(&root, paths, folder::is_muster_file).await;
        let workspace = self.run(move |it| it.restore_from_files(&request, &root, files)).await?;
        self.visit_folders(io, workspace, Urgency::Now).await?;
        Ok(workspace)
    }

    /// Takes a turn with every folder. Errors are shown as warnings.
    pub(super) async fn visit_all_folders(&self, urgency: Urgency) {
        let workspaces = self.workspaces_with_folders();
        if workspaces.is_empty() {
            return;
        }
        let io = &mut *self.folder_turns.io.lock().await;
        for workspace in workspaces {
            let visited = self.visit_folders(io, workspace, urgency).await;
            self.warn_of(workspace, visited.err()).await;
        }
    }

    async fn warn_of(&self, workspace: WorkspaceId, err: Option<CommandError>) {
        // The state says already that a workspace is read-only.
        let Some(err) = err.filter(|it| !matches!(it, CommandError::ReadOnly(_))) else { return };
        tracing::info!(%err, "a folder was not exchanged with");
        let warned = self.run_in(workspace, move |open| {
            open.warn_of(&err);
            Ok(())
        });
        if let Err(err) = warned.await {
            tracing::debug!(%err, "the workspace is gone");
        }
    }

    fn workspaces_with_folders(&self) -> Vec<WorkspaceId> {
        let state = self.node_state.borrow();
        let workspaces = state.workspaces.iter();
        workspaces.filter(|(_, it)| !it.sync.folders.is_empty()).map(|(id, _)| *id).collect()
    }

    async fn visit_folders(
        &self,
        io: &mut FolderIo,
        workspace: WorkspaceId,
        urgency: Urgency,
    ) -> Result<FolderSummary, CommandError> {
        let paths = self.run_in(workspace, OpenWorkspace::folder_paths).await?;
        let mut total = FolderSummary::default();
        // A folder may bring records that an earlier one lacks, so those get a second turn then.
        for _ in 0..2 {
            let mut has_late_news = false;
            for (position, path) in paths.iter().cloned().enumerate() {
                let summary = FolderSummary::default();
                let turn = Turn { handle: self, io, workspace, path, summary };
                let (FolderSummary { received, sent }, _problem) = turn.run(urgency).await?;
                total.received = total.received.saturating_add(received);
                total.sent = total.sent.saturating_add(sent);
                has_late_news |= position > 0 && received > 0;
            }
            if !has_late_news {
                break;
            }
        }
        Ok(total)
    }

    /// Returns the folder that the user means by `path`, as the settings store it.
    async fn locate_folder(
        &self,
        io: &mut FolderIo,
        workspace: WorkspaceId,
        path: PathBuf,
    ) -> Result<PathBuf, CommandError> {
        let path = io.locate(path.clone(), workspace).await.map_err(unusable(&path))?;
        let data_dir = self.run(|it| Ok(it.data_dir().to_owned())).await?;
        if io.is_inside(path.clone(), data_dir).await {
            return Err(FolderError::InsideDataFolder(path).into());
        }
        Ok(path)
    }
}
