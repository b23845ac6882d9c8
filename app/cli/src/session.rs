//! The session of a command: the node of the data directory, and the chosen workspace.
//!
//! [`CliSession`] talks to the node. [`ReviewContext`] holds the review that a command works on.

mod closing;
mod received;
pub(crate) mod use_case;

use std::{
    path::{Path, PathBuf},
    sync::{Arc, atomic::AtomicBool},
    time::Duration,
};

use muster_base::{
    ids::{MemberId, NodeId, WorkspaceId},
    progress::WorkProgress,
};
use muster_core::{
    collect::answer::AskedQuestion,
    text::{
        i18n::tr,
        labels::{self, join_names},
    },
    use_case::{CaseError, app_node::AppNode},
};
use muster_model::{
    review::RecordAnswers,
    rights::Permission,
    snapshot::{LaneAccess, Phase, Review, Workspace, visible::Seal},
};
use muster_scoring::{
    answer::{Answer, AnswerRoute},
    framework::{Framework, Node},
};
use muster_sync::{
    format::{address::NetworkMode, bundle::UnwrittenFile},
    node::{
        self, clock,
        state::{NodeState, SyncedWorkspace, unfinished::StepKind},
    },
};
use muster_system::{
    background::{BackgroundState, BackgroundSync},
    local_time,
    output_files::{self, Overwrite},
};
use tokio::sync::broadcast::error::RecvError;

use crate::{
    arguments::{
        UserConsent, find,
        global::{GlobalOptions, NetworkNeed},
        guest::{ForGuest, RecordedGuest},
        language::LanguageOption,
    },
    output::{
        CliOutput, OutputFormat,
        failure::Failure,
        notes::{self, device_owner},
        waiting_line::WaitingLine,
    },
};

/// An opened data directory.
pub(super) struct CliSession {
    node: AppNode,
    workspace_name: Option<String>,
    review_name: Option<String>,
    mode: Option<NetworkMode>,
    verbose: bool,
    data_dir: PathBuf,
    /// State before the folders were read.
    initial_state: Arc<NodeState>,
    /// Whether the command's own output has covered the problems of the folders.
    has_reported_folders: AtomicBool,
    /// Whether a signal is ending the program.
    is_interrupted: Arc<AtomicBool>,
    progress: WorkProgress,
}

/// A review with its workspace and framework.
#[derive(Clone)]
pub(super) struct ReviewContext {
    /// The workspace, with the names that members have in the review.
    pub(super) synced: Arc<SyncedWorkspace>,
    /// The review.
    pub(super) review: Arc<Review>,
    /// Its framework.
    pub(super) framework: Arc<Framework>,
    /// The guest whose answers the command reads or changes; `None` for the user's own.
    pub(super) guest: Option<RecordedGuest>,
}

impl ReviewContext {
    /// Returns the workspace.
    pub(super) fn workspace(&self) -> &Workspace {
        &self.synced.workspace
    }

    /// Returns the context for the answers of the guest that the options name, if they name one.
    /// `default_route` is used if they name no route.
    pub(super) fn for_guest(
        self,
        guest: &ForGuest,
        default_route: AnswerRoute,
    ) -> Result<Self, Failure> {
        let guest = guest.find(self.workspace(), default_route)?;
        Ok(Self { guest, ..self })
    }

    /// Returns `question` in this review.
    pub(super) fn asked<'a>(&'a self, question: &'a Node) -> AskedQuestion<'a> {
        AskedQuestion {
            workspace: self.workspace(),
            framework: &self.framework,
            review: &self.review,
            question,
        }
    }

    /// Returns the member whose answers the command reads or changes.
    pub(super) fn respondent(&self) -> Option<MemberId> {
        self.guest_id().or(self.workspace().me)
    }

    /// Returns the guest whose answers the command reads or changes; `None` for the user's own.
    pub(super) fn guest_id(&self) -> Option<MemberId> {
        self.guest.as_ref().map(|it| it.id)
    }

    /// Fails if the user may not change the answers of the respondent.
    pub(super) fn require_answering(&self) -> Result<(), Failure> {
        Ok(self.workspace().may(Permission::Answer(self.review.id, self.guest_id()))?)
    }

    /// Returns the intent that writes `answers` of the respondent.
    pub(super) fn record(&self, answers: Vec<(NodeId, Option<Answer>)>) -> RecordAnswers {
        let source = self.guest.as_ref().map(|it| it.source);
        RecordAnswers { review: self.review.id, source, answers }
    }

    /// Returns the sentence that confirms that answers were saved, and says whether they count.
    pub(super) fn saved_notice(&self) -> String {
        let is_draft = self.guest.is_none() && self.workspace().keeps_drafts(&self.review);
        let Some(ended) = self.review.revealed else {
            return if is_draft { "Saved here until you send" } else { "Saved here" }.to_owned();
        };
        if is_draft || !self.workspace().counts_at_once(&self.review) {
            format!(
                "Saved, but not counted: collecting in “{}” ended on {}. A facilitator can still accept it: `muster status` shows how",
                self.review.title,
                local_time::local_day(ended)
            )
        } else if self.review.phase() == Phase::Correcting {
            format!("Saved in version {}", self.review.version())
        } else {
            "Saved and counted".to_owned()
        }
    }

    /// Returns a remark if this device can't decrypt the respondent's answers.
    pub(super) fn sealed_note(&self) -> Option<&'static str> {
        let Some(guest) = &self.guest else {
            return labels::sealed_note(self.workspace(), &self.review);
        };
        let lane = self.review.lanes.get(&guest.id);
        let is_sealed = lane.is_some_and(|it| it.access == LaneAccess::Sealed);
        is_sealed.then_some("This guest's answers are hidden: this device can't read them yet.")
    }

    /// Returns those of `answered` that count although they aren't assigned to the respondent. In a
    /// review without assignments there are none: every member may answer.
    pub(super) fn unassigned<'a>(&'a self, answered: &[&NodeId]) -> Vec<&'a Node> {
        let review = &self.review;
        let Some(me) = self.respondent() else { return Vec::new() };
        if review.assignments.is_empty() || review.revealed.is_some() {
            return Vec::new();
        }
        let mine = review.questions_of(&self.framework, me);
        let mut others = review.questions(&self.framework);
        others.retain(|it| answered.contains(&&it.id) && mine.iter().all(|own| own.id != it.id));
        others
    }

    /// Returns a remark with those of `answered` that the review leaves out; `None` if there are
    /// none.
    pub(super) fn left_out_note(&self, answered: &[&NodeId]) -> Option<String> {
        let left_out = self.review.settings.left_out();
        let mut questions = self.framework.questions();
        questions.retain(|it| answered.contains(&&it.id) && left_out.contains_key(&it.id));
        let names: Vec<String> = questions.into_iter().map(labels::short_name).collect();
        (!names.is_empty())
            .then(|| format!("Left out of this review, and so not scored: {}.", names.join(", ")))
    }

    /// Says when an unassigned answer counts. Before admission, a device can't tell which questions
    /// the review asks.
    pub(super) fn counting_condition(&self) -> &'static str {
        if self.workspace().is_provisional {
            "only if the review asks the question"
        } else {
            "all the same"
        }
    }

    /// Returns a remark with those of `answered` that aren't assigned to the respondent; `None` if
    /// all are.
    pub(super) fn unassigned_note(&self, answered: &[&NodeId]) -> Option<String> {
        const MAX_LISTED: usize = 3;
        let questions = self.unassigned(answered);
        let mut names: Vec<String> =
            questions.iter().take(MAX_LISTED).map(|it| labels::short_name(it)).collect();
        let more = questions.len().saturating_sub(MAX_LISTED);
        names.extend((more > 0).then(|| format!("{more} more")));
        let (whom, whose) = match &self.guest {
            Some(guest) => (guest.name.as_str(), "the"),
            None => ("you", "your"),
        };
        let condition = self.counting_condition();
        match names.as_slice() {
            [] => None,
            [only] => {
                Some(format!("{only} isn't assigned to {whom}; {whose} answer counts {condition}."))
            }
            several => {
                let names = join_names(several);
                Some(format!(
                    "{names} aren't assigned to {whom}; {whose} answers count {condition}."
                ))
            }
        }
    }

    /// Returns the context with the framework's texts in `language`, for a file.
    pub(super) fn in_language(self, language: LanguageOption) -> Self {
        let framework = self.framework.in_language(language.locale().code());
        Self { framework, ..self }
    }

    /// Adds the answers that wait for the user's own, if there is `consent` (`--early`).
    pub(super) fn read_early(self, consent: UserConsent) -> Self {
        let synced = self.synced.read_early(|_| consent == UserConsent::Given);
        let review = synced.workspace.reviews.get(&self.review.id).cloned().unwrap_or(self.review);
        Self { synced, review, ..self }
    }

    /// Like [`Self::read_early`], but asks for the consent if answers wait for it.
    pub(super) fn with_all_answers(self, consent: UserConsent) -> Result<Self, Failure> {
        let context = self.read_early(consent);
        ask_to_read_early(context.workspace(), &context.review)?;
        Ok(context)
    }
}

/// Asks for `--early` if that would add other people's answers to `review`.
pub(super) fn ask_to_read_early(workspace: &Workspace, review: &Review) -> Result<(), Failure> {
    let Err(Seal::AnswerFirst) = workspace.reading(review) else { return Ok(()) };
    let title = &review.title;
    let headline = format!("“{title}” is blind, and you haven't sent your own answers yet");
    let remedy = "As a facilitator or owner you can read other people's answers already, but they can influence \
                  yours. Answer first and run `muster send`, or add --early";
    Err(Failure::decision(headline, remedy))
}

impl CliSession {
    /// Opens `workspaces`, and reads their folders.
    pub(super) async fn open(
        globals: &GlobalOptions,
        need: NetworkNeed,
        workspaces: WorkspaceChoice<'_>,
    ) -> Result<Self, Failure> {
        let options = globals.node_options(need)?;
        let data_dir = options.data_dir.clone();
        let node = AppNode::start_on_demand(options)?;
        if workspaces != WorkspaceChoice::Nothing
            && let Err(failure) = unlock_workspaces(&node, globals).await
        {
            node.stop().await;
            return Err(failure);
        }
        let progress = WorkProgress::default();
        let _waiting = WaitingLine::begin(&progress);
        load_workspaces(&node, workspaces).await?;
        let initial_state = Arc::clone(&node.watch_state().borrow());
        node.read_folders().await;
        Ok(Self {
            node,
            workspace_name: globals.workspace.clone(),
            review_name: globals.review.clone(),
            mode: globals.mode(),
            verbose: globals.verbose,
            data_dir,
            initial_state,
            has_reported_folders: AtomicBool::default(),
            is_interrupted: Arc::default(),
            progress,
        })
    }

    /// Returns messages about repairs that were made when the data directory was opened.
    pub(super) fn repair_notices(&self) -> Vec<String> {
        let sentence = |synced: &Arc<SyncedWorkspace>| {
            let name = Some(synced.workspace.name.as_str()).filter(|it| !it.is_empty());
            synced
                .sync
                .repair_notice
                .as_ref()
                .map(|it| format!("{}: {it}", name.unwrap_or("An organisation")))
        };
        let node_state = self.node_state();
        node_state.workspaces.values().filter_map(sentence).collect()
    }

    /// Fails if a step of one of `kinds` is unfinished. A command calls this before it says that
    /// data is gone or protected.
    pub(super) fn require_finished(
        &self,
        workspace: WorkspaceId,
        kinds: &[StepKind],
    ) -> Result<(), Failure> {
        let node_state = self.node_state();
        if node_state
            .unfinished
            .iter()
            .any(|it| it.workspace == workspace && kinds.contains(&it.kind))
        {
            return Err(Failure::Unfinished);
        }
        Ok(())
    }

    /// Returns a warning if another device reported that this one was removed from the workspace.
    pub(super) fn removal_warning(&self) -> Option<String> {
        let synced = self.synced_workspace().ok()?;
        let by = device_owner(&synced.workspace, synced.removal_reporter()?);
        let name = &synced.workspace.name;
        Some(format!(
            "{by}'s device said that this device was removed from “{name}”. What you write here no longer reaches others"
        ))
    }

    /// Reads the state of background sync.
    pub(super) fn background(&self) -> BackgroundState {
        let background = BackgroundSync::of_user(&self.data_dir);
        background.map_or(BackgroundState::Unavailable, |it| it.state_in_effect())
    }

    /// Returns the data directory.
    pub(super) fn data_dir(&self) -> &Path {
        &self.data_dir
    }

    /// Returns the folder of a workspace. Its content is deleted with the workspace.
    pub(super) fn folder_of(&self, workspace: WorkspaceId) -> PathBuf {
        node::workspace_folder(&self.data_dir, workspace)
    }

    /// Returns the folders with imported frameworks: one for all workspaces, one for the chosen
    /// workspace.
    pub(super) fn library_folders(&self) -> Vec<PathBuf> {
        let own = self.synced_workspace().ok().map(|it| self.folder_of(it.workspace.id));
        muster_core::setup::library::roots(&self.data_dir, own)
    }

    /// Returns the folder for an imported framework: that of the workspace, if there is one.
    pub(super) fn import_folder(&self) -> Result<PathBuf, Failure> {
        let node_state = self.node_state();
        if node_state.workspaces.is_empty() && node_state.unopened.is_empty() {
            return Ok(self.data_dir.clone());
        }
        Ok(self.folder_of(self.synced_workspace()?.workspace.id))
    }

    /// Returns the network mode for this run, if an option overrides those of the workspaces.
    pub(super) fn mode(&self) -> Option<NetworkMode> {
        self.mode
    }

    /// Returns the state of the node before the folders were read.
    pub(super) fn initial_state(&self) -> Arc<NodeState> {
        Arc::clone(&self.initial_state)
    }

    /// Returns the current state of the node.
    pub(super) fn node_state(&self) -> Arc<NodeState> {
        Arc::clone(&self.node.watch_state().borrow())
    }

    /// Returns the workspace that the arguments name, or the only one.
    pub(super) fn synced_workspace(&self) -> Result<Arc<SyncedWorkspace>, Failure> {
        find::workspace(&self.node_state(), self.workspace_name.as_deref())
    }

    /// Returns the workspace called `name`. Without a name it is the same as
    /// [`Self::synced_workspace`].
    pub(super) fn find_workspace(
        &self,
        name: Option<&str>,
    ) -> Result<Arc<SyncedWorkspace>, Failure> {
        find::workspace(&self.node_state(), name.or(self.workspace_name.as_deref()))
    }

    /// Returns the name of the review given by the user, if any.
    pub(super) fn review_name(&self) -> Option<&str> {
        self.review_name.as_deref()
    }

    /// Returns the review that the arguments name, or the current one, with its workspace and
    /// framework.
    pub(super) fn context(&self) -> Result<ReviewContext, Failure> {
        let synced = self.synced_workspace()?;
        if synced.workspace.reviews.is_empty() {
            crate::output::joining::require_admission(&synced)?;
        }
        let review = find::review(&synced.workspace, self.review_name.as_deref())?;
        Self::context_of(synced, review)
    }

    /// Like [`Self::context`], but if several assessments have a current review, returns the one
    /// opened last instead of failing. For imports, whose files can name their own review.
    pub(super) fn default_context(&self) -> Result<ReviewContext, Failure> {
        let synced = self.synced_workspace()?;
        let current = synced.workspace.current_reviews();
        let latest = current.into_iter().max_by_key(|it| it.ordinal).cloned();
        match latest.filter(|_| self.review_name.is_none()) {
            Some(review) => Self::context_of(synced, review),
            None => self.context(),
        }
    }

    /// Returns the review for an irreversible step: the one that the arguments name, else the only
    /// one for which `is_waiting` holds. If it holds for none, returns the default review.
    pub(super) fn selected_review_preferring(
        &self,
        is_waiting: impl Fn(&Review) -> bool,
    ) -> Result<ReviewContext, Failure> {
        let synced = self.synced_workspace()?;
        // A duplicate only waits to be merged.
        let duplicates = synced.workspace.duplicate_reviews();
        let is_meant = |review: &Review| {
            is_waiting(review) && duplicates.iter().all(|it| it.duplicate != review.id)
        };
        let review =
            find::review_for_step(&synced.workspace, self.review_name.as_deref(), is_meant)?;
        Self::context_of(synced, review)
    }

    fn context_of(
        synced: Arc<SyncedWorkspace>,
        review: Arc<Review>,
    ) -> Result<ReviewContext, Failure> {
        let framework = Arc::clone(find::framework_of(&synced.workspace, &review)?);
        Ok(ReviewContext { synced: synced.with_names_of(&review), review, framework, guest: None })
    }

    /// Returns the name of the workspace given by the user, if any.
    pub(super) fn workspace_name(&self) -> Option<&str> {
        self.workspace_name.as_deref()
    }

    /// Returns the node, to read from it and to sync.
    pub(super) fn node(&self) -> &AppNode {
        &self.node
    }

    /// Returns the progress that a terminal shows, and that a signal cancels.
    pub(super) fn progress(&self) -> &WorkProgress {
        &self.progress
    }

    /// Shows on a terminal that work goes on, until the result is dropped.
    pub(super) fn show_waiting(&self) -> WaitingLine {
        WaitingLine::begin(&self.progress)
    }

    /// Opens the workspaces that the command didn't name.
    pub(super) async fn load_all(&self) -> Result<(), Failure> {
        let _waiting = self.show_waiting();
        Ok(self.node.load_all().await?)
    }

    /// Writes a sync file like [`write_file`](crate::arguments::files::write_file). Returns its size.
    pub(super) fn save_sync_file(
        &self,
        path: &Path,
        content: &UnwrittenFile,
        overwrite: Overwrite,
    ) -> Result<u64, Failure> {
        let _waiting = self.show_waiting();
        output_files::save_unwritten(path, content, overwrite, &self.progress)
            .map_err(|err| CaseError::not_written(path, &err).into())
    }

    /// Prints events to standard error if `--verbose` is set, and else the progress of a long sync.
    /// Never returns.
    pub(super) async fn print_progress(&self) -> ! {
        if self.verbose {
            self.print_events(|line| line).await;
        }
        let mut out = CliOutput::standard(OutputFormat::Text);
        loop {
            let mut changes = self.node.watch_state();
            let is_catching_up = |state: &Arc<NodeState>| {
                state.workspaces.values().any(|it| it.sync.is_catching_up())
            };
            // It fails once the node has stopped, which is reported elsewhere.
            drop(changes.wait_for(is_catching_up).await);
            tokio::time::sleep(Duration::from_secs(2)).await;
            let node_state = self.node_state();
            if let Some(synced) = node_state.workspaces.values().find(|it| it.sync.is_catching_up())
                && out.note(tr!("state-receiving", n = synced.sync.incoming)).is_err()
            {
                std::future::pending::<!>().await;
            }
        }
    }

    /// Prints events with their time to standard error, unless `--verbose` prints them already.
    /// Never returns.
    pub(super) async fn print_dated_events(&self) -> ! {
        let add_date = |line: String| format!("{} {line}", local_time::format_minute(clock::now()));
        if self.verbose {
            std::future::pending::<!>().await;
        }
        self.print_events(add_date).await
    }

    /// Prints each event to standard error. Never returns.
    async fn print_events(&self, format_line: impl Fn(String) -> String) -> ! {
        let mut events = self.node.subscribe_events();
        let mut out = CliOutput::standard(OutputFormat::Text);
        loop {
            let line = match events.recv().await {
                Ok(event) => notes::describe_event(&event, &self.node_state()),
                Err(RecvError::Lagged(missed)) => format!("{missed} events were not printed"),
                Err(RecvError::Closed) => std::future::pending().await,
            };
            if out.note(format_line(line)).is_err() {
                std::future::pending::<()>().await;
            }
        }
    }
}

/// The workspaces whose logs a command reads.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum WorkspaceChoice<'a> {
    Nothing,
    /// The one with this name or id.
    Named(&'a str),
    All,
}

async fn load_workspaces(node: &AppNode, choice: WorkspaceChoice<'_>) -> Result<(), Failure> {
    match choice {
        WorkspaceChoice::Nothing => return Ok(()),
        WorkspaceChoice::Named(name) => {
            if let Some(id) = find::workspace_id(node.workspace_names().await?, name) {
                node.load(id).await?;
                let found = find::workspace(&node.watch_state().borrow(), Some(name));
                if found.is_ok_and(|it| it.workspace.id == id) {
                    return Ok(());
                }
            }
            // The name fits none or several, and the error has to list them all.
        }
        WorkspaceChoice::All => {}
    }
    Ok(node.load_all().await?)
}

/// Unlocks the workspaces that the keychain or the given passphrase opens. Fails if the passphrase
/// opens none.
async fn unlock_workspaces(node: &AppNode, globals: &GlobalOptions) -> Result<(), Failure> {
    // Workspaces that stay locked are reported when a command needs one.
    node.unlock_from_keychain().await;
    let node_state = Arc::clone(&node.watch_state().borrow());
    let with_passphrase = node_state.unopened.iter().filter(|it| !it.needs_keychain);
    let locked: Vec<WorkspaceId> = with_passphrase.filter_map(|it| it.locked).collect();
    if locked.is_empty() {
        return Ok(());
    }
    let Some(passphrase) = globals.passphrase()? else { return Ok(()) };
    let mut last_error = None;
    let mut opened = 0_usize;
    for workspace in locked {
        let passphrase = passphrase.clone();
        match node.unlock_key(workspace, passphrase).await {
            Ok(()) => opened = opened.saturating_add(1),
            Err(err) => last_error = Some(err),
        }
    }
    match last_error {
        Some(err) if opened == 0 => Err(err.into()),
        Some(_) | None => Ok(()),
    }
}
