//! Content of Home: a card for each workspace, and the workspaces that can't be opened.

use std::{cmp::Reverse, path::PathBuf};

use muster_model::{
    control::op::RenameTarget,
    ids::WorkspaceId,
    rights::Permission,
    time::Timestamp,
    workspace::{Review, ReviewState, Workspace},
};
use muster_sync::node::state::{NodeState, SyncedWorkspace, UnopenedWorkspace};
use muster_view::text::{delivery, i18n::tr, refusal};

use crate::state::sync_status;

/// Content of Home.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct HomePage {
    /// Workspaces, most recently changed first.
    pub workspaces: Vec<WorkspaceCard>,
    /// Workspaces that can't be opened.
    pub damaged: Vec<UnopenedWorkspace>,
    /// Workspaces with a key file that is protected by a passphrase, with their folders.
    pub locked: Vec<(WorkspaceId, PathBuf)>,
    /// Folders of the workspaces that the keychain didn't open.
    pub in_keychain: Vec<PathBuf>,
    /// Number of workspaces that are still being read.
    pub reading: usize,
}

/// A workspace as Home shows it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct WorkspaceCard {
    pub id: WorkspaceId,
    /// Its name.
    pub name: String,
    /// Title of the current review, or a sentence that there is none.
    pub review: String,
    /// State of the workspace and its current review.
    pub status: WorkspaceStatus,
    /// Number of questions that the user has answered, and of all that are assigned to them; `None` if none are.
    pub own_progress: Option<(usize, usize)>,
    /// Whereabouts of the user's submitted answers to the current review, if they have to reach a facilitator.
    pub delivery: Option<String>,
    /// Names of the members, in the order in which they joined, with their seniority, which decides their colour.
    pub people: Vec<(String, usize)>,
    /// Sync status.
    pub sync_status: String,
    /// Time of the last change, in words.
    pub changed: String,
    /// Whether it is the example workspace.
    pub is_example: bool,
    /// Whether the user may rename it.
    pub can_rename: bool,
    /// Sentence about the changes that would be lost if it were removed from this device.
    pub loss: String,
    /// Reason why it can't be removed from this device, if so: it would be left without an owner.
    pub why_not_remove: Option<String>,
    /// Time of the last change, for sorting.
    changed_at: Timestamp,
}

/// State of a workspace: of its current review, or the reason why there is none.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum WorkspaceStatus {
    /// The user isn't admitted yet.
    Waiting,
    /// No review yet.
    Empty,
    /// Members answer.
    Open,
    /// All answers are visible.
    Revealed,
    /// The review is closed.
    Closed,
    /// The workspace can't be changed on this device.
    ReadOnly,
}

impl WorkspaceStatus {
    /// Returns the name of the state.
    pub fn label(self) -> &'static str {
        match self {
            Self::Waiting => tr!("home-waiting"),
            Self::Empty => tr!("home-no-review"),
            Self::Open => tr!("home-open-review"),

            Self::Revealed => tr!("home-revealed"),
            Self::Closed => tr!("home-closed"),
            Self::ReadOnly => tr!("home-read-only"),
        }
    }
}

impl HomePage {
    /// Collects what Home shows of `node_state`.
    pub fn new(node_state: &NodeState, now: Timestamp) -> Self {
        let mut workspaces: Vec<WorkspaceCard> =
            node_state.workspaces.values().map(|it| WorkspaceCard::new(it, now)).collect();
        workspaces.sort_by_cached_key(|it| (Reverse(it.changed_at), it.name.clone()));
        let damaged = node_state.unopened.iter().filter(|it| it.locked.is_none());
        let damaged = damaged.cloned().collect();
        let (in_keychain, others): (Vec<_>, Vec<_>) =
            node_state.unopened.iter().partition(|it| it.needs_keychain);
        let in_keychain = in_keychain.iter().map(|it| it.path.clone()).collect();
        let locked = others.iter().filter_map(|it| Some((it.locked?, it.path.clone()))).collect();
        Self { workspaces, damaged, locked, in_keychain, reading: node_state.loading_count }
    }

    /// Returns whether there is nothing on this device.
    pub fn is_empty(&self) -> bool {
        self.workspaces.is_empty()
            && self.damaged.is_empty()
            && self.locked.is_empty()
            && self.in_keychain.is_empty()
    }
}

impl WorkspaceCard {
    fn new(synced: &SyncedWorkspace, now: Timestamp) -> Self {
        let workspace = synced.workspace.as_ref();
        let review = workspace.current_review();
        let changed_at = last_change(workspace);
        Self {
            id: workspace.id,
            name: workspace.name.clone(),
            review: review.map_or_else(|| tr!("home-no-review").to_owned(), |it| it.title.clone()),
            status: workspace_status(synced, review.map(AsRef::as_ref)),
            own_progress: review.and_then(|it| own_progress(workspace, it)),
            delivery: review
                .and_then(|it| Some(delivery::describe_delivery(synced, it, now)?.headline)),
            people: members_by_seniority(workspace),
            sync_status: sync_status::status_line(workspace, &synced.sync, 0, now),
            changed: tr!("home-changed", ago = sync_status::format_ago(changed_at, now)),
            is_example: muster_demo::is_example(&workspace.name),
            can_rename: workspace.may(Permission::Rename(RenameTarget::Workspace)).is_ok()
                && !muster_demo::is_example(&workspace.name),
            loss: describe_loss(synced),
            why_not_remove: muster_demo::may_delete(workspace)
                .err()
                .map(|it| refusal::headline(&it)),
            changed_at,
        }
    }
}

fn describe_loss(synced: &SyncedWorkspace) -> String {
    if muster_demo::is_example(&synced.workspace.name) {
        return tr!("home-lost-example").to_owned();
    }
    match synced.sync.only_here {
        0 if synced.sync.folders.is_empty()
            || synced.sync.peers.values().any(|it| it.has_everything) =>
        {
            tr!("home-lost-nothing").to_owned()
        }
        0 => tr!("home-lost-folder").to_owned(),
        n => tr!("home-lost-changes", n = n),
    }
}

fn workspace_status(synced: &SyncedWorkspace, review: Option<&Review>) -> WorkspaceStatus {
    if synced.sync.read_only.is_some() {
        return WorkspaceStatus::ReadOnly;
    }
    if synced.workspace.me.is_none() {
        return WorkspaceStatus::Waiting;
    }
    match review.map(|it| it.state) {
        None => WorkspaceStatus::Empty,
        Some(ReviewState::Open) => WorkspaceStatus::Open,
        Some(ReviewState::Revealed) => WorkspaceStatus::Revealed,
        Some(ReviewState::Closed) => WorkspaceStatus::Closed,
    }
}

fn own_progress(workspace: &Workspace, review: &Review) -> Option<(usize, usize)> {
    let me = workspace.me.filter(|_| !workspace.has_sealed_answers(review.id))?;
    let framework = workspace.framework_of(review)?;
    let progress = review.progress_of(framework, me);
    (progress.total > 0).then_some((progress.answered, progress.total))
}

fn members_by_seniority(workspace: &Workspace) -> Vec<(String, usize)> {
    let mut all: Vec<_> = workspace.members.values().collect();
    all.sort_by_key(|it| it.seniority);
    all.into_iter().map(|it| (it.name.clone(), it.seniority)).collect()
}

/// Returns the time of the last change that can be read here, according to its author's clock. Answers in closed
/// reviews are skipped: they are older than the event that closed the review.
fn last_change(workspace: &Workspace) -> Timestamp {
    let control = workspace.events.iter().map(|it| it.at);
    let open = workspace.reviews.values().filter(|it| it.state != ReviewState::Closed);
    let lanes = open.flat_map(|it| it.lanes.values());
    let answers = lanes.flat_map(|it| it.answers.values()).map(|it| it.now.at);
    control.chain(answers).max().unwrap_or_default()
}
