//! Intents: the rules for changing a workspace. Each stands in the module of its subject, such as
//! [`review`](crate::review) or [`people`](crate::people).
//!
//! An intent holds what the user asked for. [`Intent::prepare`] turns it into the edits to write,
//! with cautions that the user has to accept, or into a [`Refusal`]. Defaults are here too, as
//! `suggested` constructors.
//!
//! Each intent checks the user's rights first, then the input, and then collects cautions.
//!
//! **Invariant:** preparing is pure and cheap, so the window can do it in every frame. The snapshot
//! may be out of date by the time that a changeset is written; the replica and the fold check each
//! edit again.

mod caution;
pub mod clock_check;
mod team;

#[cfg(test)]
pub(crate) mod tests;

use std::sync::Arc;

use muster_base::{
    ids::{AssessmentId, CheckId, NodeId},
    time::{Date, Timestamp},
};
use muster_scoring::{
    answer::{Answer, check::AnswerError},
    framework::Framework,
};

pub use self::{caution::Caution, team::usual_due_date};
use crate::{
    content::{action::ActionPlan, attachment::AttachFile, check::CheckFile, edit::Edit},
    rights::refusal::Refusal,
    snapshot::Workspace,
};

/// Everything that an intent is judged by.
#[derive(Debug, Clone, Copy)]
pub struct IntentContext<'a> {
    /// The snapshot that the user sees.
    pub workspace: &'a Workspace,
    /// Current time by this device's clock.
    pub now: Timestamp,
    /// Current day in the user's time zone, which may differ from the day of `now` in UTC.
    pub today: Date,
}

/// A change to a workspace that the user asks for.
pub trait Intent {
    /// Returns the edits that carry out the intent.
    ///
    /// # Errors
    ///
    /// Returns the first obstacle. Each intent lists its own refusals, and the permission that it
    /// asks [`Workspace::may`] for. These are common to all, and aren't listed again:
    ///
    /// - [`Refusal::NotAdmitted`], [`Refusal::MemberRemoved`] or [`Refusal::DeviceRevoked`] if this
    ///   device isn't a member's
    /// - [`Refusal::NeedsNewerMuster`] if this program can't read the framework of the review
    /// - [`Refusal::RoleTooLow`] with the permission that the user lacks
    /// - [`Refusal::NoReview`], [`Refusal::NoAssessment`] or [`Refusal::Void`] for an id that the
    ///   snapshot doesn't have
    /// - [`Refusal::PackNotHere`] if the intent needs a framework that hasn't reached this device
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal>;
}

/// Several intents of one kind are carried out together or not at all.
impl<I: Intent> Intent for Vec<I> {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        self.iter().try_fold(Changeset::default(), |all, it| Ok(all.then(it.prepare(context)?)))
    }
}

/// Lets a form leave a field unchanged.
impl<I: Intent> Intent for Option<I> {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        self.as_ref().map_or(Ok(Changeset::default()), |it| it.prepare(context))
    }
}

/// Two intents are carried out together or not at all.
impl<A: Intent, B: Intent> Intent for (A, B) {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        let (first, second) = self;
        Ok(first.prepare(context)?.then(second.prepare(context)?))
    }
}

/// Lets a list hold intents of different kinds.
impl Intent for Box<dyn Intent> {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        self.as_ref().prepare(context)
    }
}

/// Edits that are written in one transaction, and the cautions that the user has to accept first.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Changeset {
    edits: Vec<Edit>,
    /// Number of edits at the end that follow from the others, because another person gets
    /// questions.
    implied: usize,
    cautions: Vec<Caution>,
    /// Files to store first, each with the check among `edits` that gets it.
    files: Vec<(CheckId, CheckFile)>,
    /// Files to store first, and to add to answers.
    attachments: Vec<AttachFile>,
    /// The plan that the user saw, if the edits sign it.
    expected_plan: Option<(AssessmentId, Option<Arc<ActionPlan>>)>,
}

impl Changeset {
    /// Creates a changeset. It has a caution if an edit can't be undone and the clock is far from
    /// the history.
    pub(crate) fn new(context: &IntentContext<'_>, mut edits: Vec<Edit>) -> Self {
        let doubt =
            edits.iter().find_map(|it| context.workspace.clock_doubt_before(it, context.now));
        let following = team::implied_edits(context, &edits);
        let implied = following.len();
        edits.extend(following);
        let cautions = doubt.map(Caution::Clock).into_iter().collect();
        Self { edits, implied, cautions, ..Self::default() }
    }

    /// Creates a changeset that no intent has checked. It is for undo, which restores earlier
    /// values, and for tests.
    pub fn unchecked(edits: Vec<Edit>) -> Self {
        Self { edits, ..Self::default() }
    }

    /// Adds cautions, the most important first.
    pub(crate) fn with_cautions(mut self, cautions: impl IntoIterator<Item = Caution>) -> Self {
        self.cautions.extend(cautions);
        self
    }

    /// Adds `files` to the check `id`, which the edits write.
    pub(crate) fn with_files(mut self, id: CheckId, files: &[CheckFile]) -> Self {
        self.files.extend(files.iter().map(|it| (id, it.clone())));
        self
    }

    /// Makes the edits depend on the plan of `assessment` being as it is in `workspace`.
    pub(crate) fn expecting_plan(
        mut self,
        workspace: &Workspace,
        assessment: AssessmentId,
    ) -> Self {
        self.expected_plan = Some((assessment, workspace.plans.get(&assessment).cloned()));
        self
    }

    /// Checks that `workspace` still has the plan that the edits were prepared with, if they sign
    /// it.
    ///
    /// # Errors
    ///
    /// [`Refusal::PlanMoved`].
    pub fn check_plan(&self, workspace: &Workspace) -> Result<(), Refusal> {
        match &self.expected_plan {
            Some((id, plan)) if workspace.plans.get(id) != plan.as_ref() => Err(Refusal::PlanMoved),
            Some(_) | None => Ok(()),
        }
    }

    /// Returns whether the edits need more than to be written: files, or a look at the plan.
    pub fn needs_snapshot(&self) -> bool {
        self.has_files() || self.expected_plan.is_some()
    }

    /// Returns whether files are stored with the edits.
    pub fn has_files(&self) -> bool {
        !self.files.is_empty() || !self.attachments.is_empty()
    }

    /// Takes the files for answers. They have to be stored before the edits are written.
    pub fn take_attachments(&mut self) -> Vec<AttachFile> {
        std::mem::take(&mut self.attachments)
    }

    /// Takes the files for checks. They have to be stored before the edits are written.
    pub fn take_files(&mut self) -> Vec<(CheckId, CheckFile)> {
        std::mem::take(&mut self.files)
    }

    /// Appends `next`, so that both are written in one transaction. Both have to be prepared from
    /// the same snapshot.
    #[must_use]
    pub fn then(mut self, mut next: Self) -> Self {
        // Implied edits are written once and last, so that they don't split a batch of guests.
        let mut implied = self.take_implied();
        for edit in next.take_implied() {
            if !implied.contains(&edit) {
                implied.push(edit);
            }
        }
        self.implied = implied.len();
        self.edits.extend(next.edits);
        self.edits.extend(implied);
        self.files.extend(next.files);
        self.attachments.extend(next.attachments);
        self.expected_plan = self.expected_plan.or(next.expected_plan);
        self.with_cautions(next.cautions)
    }

    fn take_implied(&mut self) -> Vec<Edit> {
        let count = std::mem::take(&mut self.implied);
        self.edits.split_off(self.edits.len().saturating_sub(count))
    }

    /// Returns the edits in the order in which they are written.
    pub fn edits(&self) -> &[Edit] {
        &self.edits
    }

    /// Returns the edits, to write them.
    pub fn into_edits(self) -> Vec<Edit> {
        self.edits
    }

    /// Returns the consequences that the user has to accept before the changeset is written.
    pub fn cautions(&self) -> &[Caution] {
        &self.cautions
    }

    /// Returns whether there is nothing to change.
    pub fn is_empty(&self) -> bool {
        self.edits.is_empty() && !self.has_files()
    }
}

impl From<AttachFile> for Changeset {
    fn from(file: AttachFile) -> Self {
        Self { attachments: vec![file], ..Self::default() }
    }
}

/// Checks that `answer` fits `question`, and that neither its test nor its evidence is dated after
/// `today`.
pub fn check_answer(
    framework: &Framework,
    question: &NodeId,
    answer: &Answer,
    today: Date,
) -> Result<(), AnswerError> {
    framework.check_answer(question, answer)?;
    match answer.future_day(today) {
        Some(day) => Err(AnswerError::InFuture(question.clone(), day)),
        None => Ok(()),
    }
}
