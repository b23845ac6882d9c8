//! Using the recovery code: on a new device, to take over from a predecessor, or to become an
//! owner.

use muster_base::{
    ids::{DeviceId, EnvelopeId, MemberId, WorkspaceId},
    time::Timestamp,
};
use muster_model::{
    control::{history_event::EventKind, op::Role},
    snapshot::Workspace,
};
use muster_sync::{
    node::{
        NodeHandle,
        command::{RestoreRequest, RestoreSource},
        state::SyncedWorkspace,
    },
    transport::{
        attachments::FileStatus,
        folder::{FileFlaw, SkippedFile},
    },
};
use serde::Serialize;

use super::folder;
use crate::{
    setup::folder::skipped_files,
    text::{advice::Advice, i18n::tr, labels},
    use_case::{CaseContext, CaseError, Outcome, UseCase},
};

/// Restores a workspace. This device becomes an owner's.
#[derive(Debug)]
pub struct Restore(pub RestoreRequest);

/// Returns whether `failure` asks the user to correct their name, or to confirm that they are a new
/// owner.
pub fn asks_for_owner(failure: &Advice) -> bool {
    failure.remedy == tr!("advice-restore-which-owner-remedy")
}

/// Returns whether `failure` says that the code has been replaced, so that the user may settle for
/// an earlier state.
pub fn is_about_old_code(failure: &Advice) -> bool {
    failure.remedy == tr!("advice-restore-old-code-remedy")
}

impl UseCase for Restore {
    type Done = WorkspaceId;
    type Facts = RestoreSummary;
    const NEEDS_WORKSPACE: bool = false;

    async fn run(&self, node: &NodeHandle) -> Result<WorkspaceId, CaseError> {
        let workspace = node.restore(self.0.clone()).await?;
        // The status has to know whether the folders that it keeps are there, and says so if not.
        drop(node.exchange_folders(workspace).await);
        Ok(workspace)
    }

    fn outcome(
        &self,
        context: CaseContext<'_>,
        done: WorkspaceId,
        _saved: &[EnvelopeId],
    ) -> Result<Outcome<RestoreSummary>, CaseError> {
        let synced = context.within(done).synced()?;
        let workspace = &synced.workspace;
        let mut summary = RestoreSummary::new(synced);
        if matches!(self.0.source, RestoreSource::ThisDevice(_)) {
            summary.has_earlier_device = false;
            return Ok(Outcome::new(summary, tr!("welcome-recovered", name = &workspace.name)));
        }
        let mut details = summary.details();
        let mut warnings = summary.warnings();
        if self.0.allows_new_owner
            && workspace.me == Some(MemberId::of_first_device(workspace.device))
        {
            summary.has_earlier_device = false;
            let others = workspace.owners().filter(|it| Some(it.id) != workspace.me);
            details.extend(others.map(|it| tr!("succession-still-owner", name = &it.name)));
        }
        let mut invited =
            workspace.current_review().map_or_default(|it| workspace.invited_people(it));
        invited.retain(|name| workspace.requests.values().all(|it| it.name != *name));
        if !invited.is_empty() && folder::shared_folder(&synced.sync).is_none() {
            details
                .insert(0, tr!("welcome-restored-invited", names = labels::join_names(&invited)));
        }
        for review in workspace.reviews.values() {
            let title = tr!("labels-quoted", text = &review.title);
            warnings
                .extend(labels::sealed_note(workspace, review).map(|it| format!("{title}: {it}")));
        }
        let me = workspace.own_member().map_or("", |it| it.name.as_str());
        let headline = tr!("welcome-restored", name = &workspace.name, me = me);
        Ok(Outcome { details, warnings, ..Outcome::new(summary, headline) })
    }
}

/// Contents of a restored workspace.
#[derive(Debug, Serialize)]
pub struct RestoreSummary {
    pub workspace: WorkspaceId,
    name: String,
    /// The owner whose device this is now.
    pub member: Option<MemberId>,
    role: Option<Role>,
    #[serde(skip)]
    people: usize,
    #[serde(skip)]
    reviews: usize,
    /// Number of answers that can be read on this device.
    #[serde(skip)]
    answers: usize,
    #[serde(skip)]
    files_here: usize,
    pub files_missing: usize,
    /// Time of the latest change in the copy.
    pub latest_change: Option<Timestamp>,
    /// Whether another member has a device to sync with.
    #[serde(skip)]
    pub has_colleagues: bool,
    /// Whether changes may be missing. Revoking the earlier device would lose them for good.
    pub is_incomplete: bool,
    /// Whether this device may replace a lost one, which the user should revoke.
    #[serde(skip)]
    pub has_earlier_device: bool,
    /// Whether the folder holds files that the code doesn't open.
    #[serde(skip)]
    has_locked_files: bool,
    /// Whether records refer to others that are missing. Otherwise a dated copy may have replaced
    /// the damaged files.
    #[serde(skip)]
    has_gaps: bool,
}

impl RestoreSummary {
    fn new(synced: &SyncedWorkspace) -> Self {
        let workspace = &synced.workspace;
        let files = &synced.sync.files;
        let lanes = workspace.reviews.values().flat_map(|it| it.lanes.values());
        let answers = lanes.flat_map(|it| it.answers.values());
        let files_here = files.values().filter(|it| it.status == FileStatus::Here).count();
        let mut others = workspace.members.values().filter(|it| Some(it.id) != workspace.me);
        let skipped = || synced.sync.folders.iter().flat_map(|it| skipped_files(workspace, it));
        let may_hold_changes = |it: &SkippedFile| {
            it.path.ends_with(".muster")
                && it.path.contains('/')
                && !it.path.starts_with("requests/")
        };
        let flaws = || skipped().filter(|it| may_hold_changes(it)).map(|it| it.flaw);
        Self {
            workspace: workspace.id,
            name: workspace.name.clone(),
            member: workspace.me,
            role: workspace.own_member().map(|it| it.role),
            is_incomplete: workspace.lacks_changes() || flaws().next().is_some(),
            has_gaps: workspace.lacks_changes(),
            has_locked_files: flaws().any(|it| it == FileFlaw::NoKey),
            people: workspace.members.values().filter(|it| it.removed.is_none()).count(),
            reviews: workspace.reviews.len(),
            answers: answers.filter(|it| it.now.answer.is_some()).count(),
            files_here,
            has_earlier_device: workspace
                .own_member()
                .is_some_and(|it| it.own_devices().count() > 1),
            files_missing: files.len().saturating_sub(files_here),
            latest_change: latest_change(workspace),
            has_colleagues: others.any(|it| it.own_devices().next().is_some()),
        }
    }

    /// Describes the contents and the age of the copy.
    fn details(&self) -> Vec<String> {
        let mut sentences = vec![tr!(
            "welcome-restored-holds",
            people = tr!("bundles-n-people", n = self.people),
            reviews = tr!("bundles-n-reviews", n = self.reviews),
            answers = tr!("bundles-n-answers", n = self.answers),
            files = tr!("welcome-restored-files", n = self.files_here)
        )];
        let latest = self.latest_change.map(labels::format_moment);
        sentences.extend(latest.map(|it| tr!("welcome-restored-latest", time = it)));
        if !self.has_locked_files {
            sentences.push(tr!("welcome-restored-code").to_owned());
        }
        sentences.push(tr!("welcome-restored-passphrase").to_owned());
        sentences
    }

    /// Describes what is missing.
    fn warnings(&self) -> Vec<String> {
        let mut sentences = Vec::new();
        if self.files_missing > 0 {
            sentences.push(tr!("welcome-restored-missing", n = self.files_missing));
            sentences.push(if self.has_colleagues {
                tr!("welcome-restored-missing-sync").to_owned()
            } else {
                tr!("welcome-restored-missing-alone").to_owned()
            });
        }
        if self.has_locked_files {
            sentences.push(tr!("welcome-restored-locked").to_owned());
            sentences.push(tr!("welcome-restored-locked-next").to_owned());
        } else if self.is_incomplete {
            let loss = if self.has_gaps {
                tr!("welcome-restored-incomplete")
            } else {
                tr!("welcome-restored-damaged")
            };
            sentences.push(loss.to_owned());
            sentences.push(tr!("welcome-restored-incomplete-next").to_owned());
        }
        sentences
    }
}

/// Returns the time of the latest answer, action or event, other than a restore and what this
/// device wrote since.
fn latest_change(workspace: &Workspace) -> Option<Timestamp> {
    let cards = workspace.members.values().flat_map(|it| &it.devices);
    let stand_ins = cards.filter(|it| it.recorder == Some(workspace.device)).map(|it| it.device);
    let own: Vec<DeviceId> = stand_ins.chain([workspace.device]).collect();
    let events = workspace
        .events
        .iter()
        .filter(|it| !own.contains(&it.device) && !matches!(it.what.kind, EventKind::Recovered(_)));
    let lanes = workspace.reviews.values().flat_map(|it| it.lanes.values());
    let answers = lanes.flat_map(|it| it.answers.values()).map(|it| &it.now);
    let answers = answers.filter(|it| it.device.is_none_or(|device| !own.contains(&device)));
    let actions = workspace.plans.values().flat_map(|it| it.actions.values());
    let entries = actions.flat_map(|it| &it.history).map(|it| it.written.at);
    events.map(|it| it.at).chain(answers.map(|it| it.at)).chain(entries).max()
}
