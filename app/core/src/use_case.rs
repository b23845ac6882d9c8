//! Use cases: the only way in which the window and the command line change data.
//!
//! Both front ends take the same steps, and stop at the first error:
//!
//! 1. [`Prepared::of`] refuses, or returns the doubts to show and the edits to write.
//! 2. [`AppNode::work`](app_node::AppNode::work) does what isn't an edit, such as writing files.
//! 3. [`AppNode::save`](app_node::AppNode::save) writes the edits in one transaction, which one
//!    [undo] takes back.
//! 4. [`UseCase::outcome`] returns the one value behind the window's message, the terminal's text
//!    and the JSON.
//!
//! A use case without the second step implements [`EditCase`]. A plain intent needs neither trait:
//! [`Prepared::of_intent`] makes it a use case. Those that make reports or emails are in
//! `muster-report` and `muster-intake`.

pub mod app_node;
pub mod node_calls;
mod prepared;
pub mod undo;

use std::{
    fmt::Debug,
    future, io,
    path::{Path, PathBuf},
};

use itertools::Itertools as _;
use muster_base::{
    ids::{EnvelopeId, WorkspaceId},
    time::{Date, Timestamp},
};
use muster_model::{
    intent::{Changeset, Intent, IntentContext},
    rights::refusal::Refusal,
    snapshot::{Workspace, visible::Visible},
};
use muster_sync::node::{
    NodeHandle,
    command::CommandError,
    state::{NodeState, SyncedWorkspace},
};
use muster_system::{keychain::KeychainError, local_time};
use serde::Serialize;
use tokio::sync::watch;

pub use self::prepared::{Prepared, Saved};
use crate::{
    text::{
        advice::{self, Advice},
        i18n::tr,
    },
    use_case::undo::UndoStep,
};

/// Something that a user asks for, with all of its input.
pub trait UseCase: Debug + Send + Sync + 'static {
    /// Result of [`Self::run`].
    type Done: Debug + Send + 'static;
    /// The part of the outcome that programs read.
    type Facts: Debug + Send + 'static;

    /// Whether it happens in the chosen workspace. Joining and restoring bring their own.
    const NEEDS_WORKSPACE: bool = true;
    /// Whether it stores something in the data directory, so that a read-only one refuses it.
    const IS_CHANGE: bool = true;

    /// Returns the workspace that it names, in place of the chosen one.
    fn workspace(&self) -> Option<WorkspaceId> {
        None
    }

    /// Returns the doubts and the edits. It changes nothing and is cheap, so the window can call it
    /// in every frame.
    fn preview(&self, _context: CaseContext<'_>) -> Result<Preview, CaseError> {
        Ok(Preview::default())
    }

    /// Does the work that comes before the edits. It may block its thread.
    fn run(&self, node: &NodeHandle) -> impl Future<Output = Result<Self::Done, CaseError>>;

    /// Returns the result of [`Self::run`] if that has nothing to do. The edits are then written at
    /// once.
    fn without_work(&self) -> Option<Self::Done> {
        None
    }

    /// Describes what has happened. `context` is the state afterwards, and `saved` the envelopes
    /// with the edits.
    fn outcome(
        &self,
        context: CaseContext<'_>,
        done: Self::Done,
        saved: &[EnvelopeId],
    ) -> Result<Outcome<Self::Facts>, CaseError>;
}

/// A use case that only writes edits.
pub trait EditCase: Debug + Send + Sync + 'static {
    /// See [`UseCase::Facts`].
    type Facts: Debug + Send + 'static;

    /// See [`UseCase::workspace`].
    fn named_workspace(&self) -> Option<WorkspaceId> {
        None
    }

    /// See [`UseCase::preview`].
    fn prepare(&self, context: CaseContext<'_>) -> Result<Preview, CaseError>;

    /// See [`UseCase::outcome`].
    fn conclude(&self, workspace: &Workspace, saved: &[EnvelopeId]) -> Outcome<Self::Facts>;
}

impl<C: EditCase> UseCase for C {
    type Done = ();
    type Facts = <C as EditCase>::Facts;

    fn workspace(&self) -> Option<WorkspaceId> {
        self.named_workspace()
    }

    fn preview(&self, context: CaseContext<'_>) -> Result<Preview, CaseError> {
        self.prepare(context)
    }

    fn run(&self, _node: &NodeHandle) -> impl Future<Output = Result<(), CaseError>> {
        future::ready(Ok(()))
    }

    fn without_work(&self) -> Option<()> {
        Some(())
    }

    fn outcome(
        &self,
        context: CaseContext<'_>,
        _done: (),
        saved: &[EnvelopeId],
    ) -> Result<Outcome<Self::Facts>, CaseError> {
        Ok(self.conclude(context.seen()?, saved))
    }
}

/// The state in which a use case is previewed or described.
#[derive(Debug, Clone, Copy)]
pub struct CaseContext<'a> {
    pub node_state: &'a NodeState,
    /// The chosen workspace, if the use case needs one.
    pub workspace: Option<WorkspaceId>,
    pub now: Timestamp,
}

impl<'a> CaseContext<'a> {
    /// Returns the context in another workspace.
    #[must_use]
    pub fn within(self, workspace: WorkspaceId) -> Self {
        Self { workspace: Some(workspace), ..self }
    }

    /// Returns the chosen workspace with its sync status.
    pub fn synced(self) -> Result<&'a SyncedWorkspace, CaseError> {
        let found = self.workspace.and_then(|it| self.node_state.workspaces.get(&it));
        found.map(AsRef::as_ref).ok_or(CaseError::Node(CommandError::NoWorkspace))
    }

    /// Returns what the user may see of the chosen workspace.
    pub fn seen(self) -> Result<&'a Visible, CaseError> {
        Ok(&self.synced()?.workspace)
    }

    /// Returns the current day in the user's time zone.
    pub fn today(self) -> Date {
        local_time::local_day(self.now)
    }

    /// Returns the context for intents in the chosen workspace.
    pub fn for_intents(self) -> Result<IntentContext<'a>, CaseError> {
        Ok(IntentContext { workspace: self.seen()?, now: self.now, today: self.today() })
    }

    /// Prepares an intent in the chosen workspace.
    pub fn prepare(self, intent: &dyn Intent) -> Result<Changeset, CaseError> {
        Ok(intent.prepare(&self.for_intents()?)?)
    }
}

/// Everything that is known about a use case before it is carried out.
#[derive(Debug, Clone, Default)]
pub struct Preview {
    /// The edits, with their cautions.
    pub changeset: Changeset,
    pub doubts: Vec<Doubt>,
}

impl From<Changeset> for Preview {
    fn from(changeset: Changeset) -> Self {
        Self { changeset, doubts: Vec::new() }
    }
}

/// The latest step of a long use case, as a sentence; empty before the first. Clones share it.
#[derive(Debug, Clone, Default)]
pub struct StepReport(watch::Sender<String>);

impl StepReport {
    /// Returns the latest step.
    pub fn step(&self) -> String {
        self.0.borrow().clone()
    }

    /// Replaces the latest step.
    pub fn report(&self, step: String) {
        self.0.send_replace(step);
    }
}

/// Something that the user should know before going on, and that doesn't follow from the edits.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Doubt {
    pub kind: DoubtKind,
    pub advice: Advice,
}

/// The decision that a [`Doubt`] asks for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DoubtKind {
    /// Muster has guessed. The user has to check it, so `--yes` isn't enough.
    Guess,
    /// Input is left out. The user has to accept that.
    Loss,
    /// It needs no decision.
    Note,
}

impl Doubt {
    /// Creates a doubt that needs no decision.
    pub fn note(headline: impl Into<String>, remedy: impl Into<String>) -> Self {
        Self { kind: DoubtKind::Note, advice: Advice::new(headline, remedy) }
    }
}

/// The result of a command that was carried out.
#[derive(Debug, Clone, Serialize)]
pub struct Outcome<F> {
    #[serde(flatten)]
    pub facts: F,
    /// One sentence, without its full stop; empty if there is nothing to say.
    #[serde(skip)]
    pub headline: String,
    /// Further sentences.
    #[serde(skip)]
    pub details: Vec<String>,
    /// Sentences about parts that failed, or that went differently than requested.
    pub warnings: Vec<String>,
    #[serde(skip)]
    pub follow_up: Option<FollowUp>,
    /// The step that undoes edits which the work itself has written.
    #[serde(skip)]
    pub undo: Option<UndoStep>,
    /// The new recovery code, if the edits have replaced it. It has to be shown once.
    #[serde(skip)]
    pub recovery_code: Option<String>,
}

/// An action that the window offers with an outcome.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum FollowUp {
    Undo,
    /// Opening this file or folder.
    Open(PathBuf),
}

impl<F> Outcome<F> {
    /// Creates an outcome without details and warnings.
    pub fn new(facts: F, headline: impl Into<String>) -> Self {
        Self {
            facts,
            headline: headline.into(),
            details: Vec::new(),
            warnings: Vec::new(),
            follow_up: None,
            undo: None,
            recovery_code: None,
        }
    }

    /// Creates an outcome without a message.
    pub fn silent(facts: F) -> Self {
        Self::new(facts, "")
    }

    /// Returns the warnings and the details as one paragraph.
    pub fn paragraph(&self) -> String {
        let sentences = self.warnings.iter().chain(&self.details);
        let end = |it: &str| if it.ends_with(['?', '!']) { "" } else { "." };
        sentences.map(|it| format!("{}{}", it.trim_end_matches('.'), end(it))).join(" ")
    }
}

/// Reason why a use case was refused or has failed. Each front end adds remedies that name its own
/// controls.
#[derive(Debug)]
pub enum CaseError {
    /// A refusal, or an error of the node.
    Node(CommandError),
    /// The file at this path would be replaced, and the user hasn't allowed that.
    FileExists(PathBuf),
    /// The keychain can't protect the key, which stays as it was.
    Keychain(KeychainError),
    Other(Advice),
}

impl CaseError {
    /// Returns the error for a file that can't be written.
    pub fn not_written(path: &Path, err: &io::Error) -> Self {
        if err.kind() == io::ErrorKind::AlreadyExists {
            return Self::FileExists(path.to_owned());
        }
        let headline = tr!(
            "files-not-written",
            path = path.display().to_string(),
            why = advice::io_message(err)
        );
        Self::Other(Advice::new(headline, advice::on_io(err)))
    }
}

impl From<CommandError> for CaseError {
    fn from(err: CommandError) -> Self {
        Self::Node(err)
    }
}

impl From<Refusal> for CaseError {
    fn from(refusal: Refusal) -> Self {
        Self::Node(refusal.into())
    }
}

impl From<Advice> for CaseError {
    fn from(advice: Advice) -> Self {
        Self::Other(advice)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_sentence_of_a_paragraph_ends_with_one_mark() {
        let details = ["One", "Two.", "Three?"].map(str::to_owned).to_vec();
        assert_eq!(Outcome { details, ..Outcome::new((), "") }.paragraph(), "One. Two. Three?");
    }
}
