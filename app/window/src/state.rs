//! State of the window: the page shown, messages, undo history and settings.
//!
//! **Invariant:** the content of a workspace is in the node's state, not here. Losing this state
//! loses no work.

pub mod long_task;
pub mod relay;
pub mod settings;
pub mod sync_status;
pub mod toasts;

use std::{path::PathBuf, sync::Arc};

use muster_base::{
    ids::{NodeId, ReviewId, WorkspaceId},
    time::Timestamp,
};
use muster_core::{
    navigation::{self, screen::Screen},
    next_step::{self, Situation},
    setup::library,
    text::i18n::{Locale, SystemLocale},
    use_case::undo::UndoHistory,
};
use muster_demo::{Colleagues, DemoWindow};
use muster_model::snapshot::{Review, Workspace};
use muster_report::profile::ProfileText;
use muster_scoring::framework::Framework;
use muster_sync::{
    format::address::NetworkMode,
    node::{
        self,
        state::{NodeState, SyncedWorkspace},
    },
};
use muster_system::{background::BackgroundState, data_location::DataLocation};

use crate::state::{long_task::LongTask, settings::WindowSettings, toasts::ToastList};

/// Overlay above the page.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum Overlay {
    #[default]
    None,
    /// The command palette.
    Palette,
    /// Help about the page and its keys.
    Help,
}

/// Whether the workspace has conflicting values, computed once for each snapshot.
#[derive(Debug, Default)]
pub struct ConflictLookup {
    workspace: Option<Arc<SyncedWorkspace>>,
    has_any: bool,
}

/// State of the window.
#[derive(Debug, Default)]
pub struct WindowState {
    /// Page shown.
    pub screen: Screen,
    /// Whether the user has gone to Welcome although there are workspaces, to create or join
    /// another one.
    pub stays_on_welcome: bool,
    /// Whether the page is still to be chosen, because a workspace was just opened.
    pub seeks_first_page: bool,
    /// Workspace shown, if any.
    pub workspace: Option<WorkspaceId>,
    /// Review that the user has chosen; `None` shows the current one.
    pub review: Option<ReviewId>,
    /// The current review of the workspace shown, as of the last frame.
    pub last_current_review: Option<ReviewId>,
    /// Question shown on pages that show one at a time.
    pub question: Option<NodeId>,
    /// Whether Discuss fills the screen in large letters, for a projector.
    pub full_screen: bool,
    /// Whether the details panel is open.
    pub details: bool,
    /// Overlay above the page.
    pub overlay: Overlay,
    /// Number of changes that aren't confirmed to be on disk.
    pub saving: usize,
    /// The one of them that the node writes now.
    pub oldest_change: Option<Arc<LongTask>>,
    /// Number of files that are being attached.
    pub attaching: usize,
    pub toasts: ToastList,
    /// Changes that can be undone.
    pub undo: UndoHistory,
    /// Whether the workspace shown has conflicting values.
    pub conflicts: ConflictLookup,
    /// Settings that are kept between sessions.
    pub settings: WindowSettings,
    /// Language settings of the operating system.
    pub system_locale: SystemLocale,
    /// Reason why the window is read-only, if it is. For example, another window holds this data
    /// directory.
    pub read_only: Option<String>,
    /// Folder for imported frameworks; without it, none can be imported.
    pub data_dir: Option<PathBuf>,
    /// Kind and surroundings of the data folder.
    pub location: DataLocation,
    pub background: BackgroundState,
    /// The organisation to open once all are loaded, and its review.
    pub wanted_site: Option<(WorkspaceId, Option<ReviewId>)>,
    /// The window's part in `muster demo`, if it has one.
    pub demo: Option<DemoWindow>,
}

impl WindowState {
    /// Returns the devices of the demo whose windows this one can open.
    pub fn demo_colleagues(&self) -> Option<&Colleagues> {
        match self.demo.as_ref()? {
            DemoWindow::First(colleagues) => Some(colleagues),
            DemoWindow::Colleague => None,
        }
    }

    /// Returns the language of the window.
    pub fn locale(&self) -> Locale {
        self.system_locale.locale(self.settings.language)
    }

    /// Returns whether the page fills the screen now.
    pub fn is_full_screen(&self) -> bool {
        self.full_screen && self.screen == Screen::Discuss && self.workspace.is_some()
    }

    /// Returns the folder for files of the workspace shown. They are deleted together with the
    /// workspace.
    pub fn workspace_folder(&self) -> Option<PathBuf> {
        Some(node::workspace_folder(self.data_dir.as_ref()?, self.workspace?))
    }

    /// Returns the folders with imported frameworks: one for all workspaces, one for the workspace
    /// shown.
    pub fn library_folders(&self) -> Vec<PathBuf> {
        let roots = |it| library::roots(it, self.workspace_folder());
        self.data_dir.as_deref().map_or_default(roots)
    }

    /// Sets the data directory, and takes the user's name from its profile, which the command line
    /// shares.
    pub fn set_data_dir(&mut self, data_dir: PathBuf) {
        if let Some(name) = ProfileText::Name.read(&data_dir) {
            self.settings.me = name;
        }
        self.data_dir = Some(data_dir);
    }

    /// Returns the author line of this device's profile; empty if there is none.
    pub fn read_author(&self) -> String {
        self.read_profile(ProfileText::Author)
    }

    /// Returns a text of this device's profile; empty if there is none.
    pub fn read_profile(&self, text: ProfileText) -> String {
        self.data_dir.as_deref().and_then(|it| text.read(it)).unwrap_or_default()
    }

    /// Returns the current workspace with its sync status.
    pub fn synced_workspace<'a>(
        &self,
        node_state: &'a NodeState,
    ) -> Option<&'a Arc<SyncedWorkspace>> {
        node_state.workspaces.get(&self.workspace?)
    }

    /// Returns the workspace shown.
    pub fn workspace<'a>(&self, node_state: &'a NodeState) -> Option<&'a Workspace> {
        self.synced_workspace(node_state).map(|it| it.workspace.as_ref())
    }

    /// Returns whether the workspace shown has conflicting values.
    pub fn has_conflicts(&self) -> bool {
        self.conflicts.has_any
    }

    /// Looks for conflicting values if the workspace shown has changed.
    fn update_conflicts(&mut self, node_state: &NodeState) {
        let current = self.synced_workspace(node_state);
        if current.map(Arc::as_ptr) != self.conflicts.workspace.as_ref().map(Arc::as_ptr) {
            let has_any = current.is_some_and(|it| {
                !it.workspace.conflicts().is_empty() || !it.workspace.rival_edits().is_empty()
            });
            self.conflicts = ConflictLookup { workspace: current.cloned(), has_any };
        }
    }

    /// Returns the review shown: the chosen one, else the current one.
    pub fn review<'a>(&self, node_state: &'a NodeState) -> Option<&'a Arc<Review>> {
        let workspace = self.workspace(node_state)?;
        let chosen = self.review.and_then(|it| workspace.reviews.get(&it));
        chosen.or_else(|| workspace.current_review())
    }

    /// Returns the framework of the review shown.
    pub fn framework<'a>(&self, node_state: &'a NodeState) -> Option<&'a Arc<Framework>> {
        self.workspace(node_state)?.framework_of(self.review(node_state)?)
    }

    /// Leaves a page that can't be shown any more, such as one of a workspace that was removed.
    /// Shows Home then, or Welcome if this device has no workspace, or Join if it waits to be
    /// admitted to its first one.
    pub fn leave_missing_page(&mut self, node_state: &NodeState, now: Timestamp) {
        if self.workspace.is_some_and(|it| !node_state.workspaces.contains_key(&it)) {
            self.workspace = None;
            self.review = None;
        }
        self.open_wanted_site(node_state);
        self.update_conflicts(node_state);
        self.follow_new_review(node_state, now);
        self.choose_first_page(node_state, now);
        let lacks_workspace = self.screen.needs_workspace() && self.workspace.is_none();
        let has_workspaces = !node_state.workspaces.is_empty() || node_state.loading_count > 0;
        let has_locked = node_state.unopened.iter().any(|it| it.locked.is_some());
        if lacks_workspace
            || (self.screen == Screen::Welcome
                && (has_workspaces || has_locked)
                && !self.stays_on_welcome)
        {
            self.screen = Screen::Home;
        }
        let is_empty = !has_workspaces && node_state.unopened.is_empty();
        if self.screen == Screen::Home && is_empty {
            self.screen = Screen::Welcome;
        }
    }

    fn open_wanted_site(&mut self, node_state: &NodeState) {
        let is_loaded = |it: &WorkspaceId| node_state.workspaces.contains_key(it);
        match self.wanted_site.take_if(|(it, _)| node_state.loading_count == 0 && is_loaded(it)) {
            Some((workspace, Some(review))) => self.open_site(node_state, workspace, review),
            Some((workspace, None)) => self.open(workspace),
            None => {}
        }
    }

    /// Leaves the result or the plan for the first page of a review that has just arrived, if that
    /// review doesn't offer them to the user yet, or waits for their answers.
    fn follow_new_review(&mut self, node_state: &NodeState, now: Timestamp) {
        let Some(situation) = self.situation(node_state, now) else { return };
        let workspace = situation.synced.workspace.as_ref();
        let review = workspace.current_review().map(AsRef::as_ref);
        let before = std::mem::replace(&mut self.last_current_review, review.map(|it| it.id));
        let is_earlier =
            |id| Some(id) != self.last_current_review && workspace.reviews.contains_key(&id);
        if before.is_some_and(is_earlier)
            && self.review.is_none()
            && matches!(self.screen, Screen::Result | Screen::Plan)
            && (!navigation::offered_pages(workspace, review).contains(&self.screen)
                || review.is_some_and(|it| navigation::is_awaited(workspace, it)))
        {
            self.question = None;
            self.screen = next_step::first_page(situation, review);
        }
    }

    /// Goes to `screen`.
    pub fn go(&mut self, screen: Screen) {
        self.screen = screen;
        self.overlay = Overlay::None;
        self.seeks_first_page = false;
        self.stays_on_welcome = screen == Screen::Welcome;
    }

    /// Opens the workspace if this device has exactly one, after all are loaded. Locked workspaces
    /// count. Home stays in front if something is due.
    pub fn open_single_workspace(&mut self, node_state: &NodeState, now: Timestamp) {
        let has_locked = node_state.unopened.iter().any(|it| it.locked.is_some());
        if node_state.loading_count > 0 || has_locked {
            return;
        }
        let mut all = node_state.workspaces.keys();
        if let (Some(only), None) = (all.next(), all.next()) {
            self.open(*only);
            let situation = self.situation(node_state, now);
            let real = situation.filter(|it| !it.synced.sync.is_example);
            if real.is_some_and(next_step::starts_on_home) {
                self.go(Screen::Home);
            }
        }
    }

    /// Opens a workspace. [`choose_first_page`](Self::choose_first_page) then finds its page.
    pub fn open(&mut self, workspace: WorkspaceId) {
        if self.workspace != Some(workspace) {
            self.review = None;
            self.question = None;
        }
        self.workspace = Some(workspace);
        self.go(Screen::Collect);
        self.seeks_first_page = true;
    }

    /// Opens a workspace with `review`. If that is the current one, the window goes on following
    /// new reviews.
    pub fn open_site(&mut self, node_state: &NodeState, workspace: WorkspaceId, review: ReviewId) {
        self.open(workspace);
        self.review = None;
        self.question = None;
        if self.review(node_state).is_some_and(|it| it.id != review) {
            self.review = Some(review);
        }
    }

    /// Goes to the page with the user's next step, if a workspace was just opened.
    pub fn choose_first_page(&mut self, node_state: &NodeState, now: Timestamp) {
        if !self.seeks_first_page {
            return;
        }
        let Some(situation) = self.situation(node_state, now) else { return };
        if self.demo.is_some() && situation.synced.sync.mode == NetworkMode::Off {
            // The windows of the demo begin with different tiers.
            self.go(Screen::Result);
        } else {
            self.go(next_step::first_page(situation, self.review(node_state).map(AsRef::as_ref)));
        }
    }

    /// Returns the input of the next step in the workspace shown.
    pub fn situation<'a>(
        &self,
        node_state: &'a NodeState,
        now: Timestamp,
    ) -> Option<Situation<'a>> {
        Some(Situation {
            synced: self.synced_workspace(node_state)?,
            background: self.background,
            now,
        })
    }

    /// Returns whether the window has a sidebar. It has none where it would offer no other page or
    /// review.
    pub fn has_sidebar(&self, node_state: &NodeState) -> bool {
        let Some(workspace) = self.workspace(node_state) else { return false };
        let offered =
            navigation::offered_pages(workspace, self.review(node_state).map(AsRef::as_ref));
        let is_only_page = self.screen == Screen::Answer && offered == [Screen::Answer];
        let has_other_reviews = workspace.reviews.len() > 1;
        (!is_only_page || has_other_reviews) && self.screen != Screen::Welcome
    }
}
