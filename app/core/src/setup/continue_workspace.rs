//! Continuing in a new workspace: the way out of a lost recovery code, and of a dispute between
//! owners.

use muster_base::{
    ids::{EnvelopeId, WorkspaceId},
    names::is_same_name,
};
use muster_model::{
    rights::{
        checked_name,
        refusal::{NamedItem, Refusal},
    },
    snapshot::{Workspace, continuation::LeftBehind},
};
use muster_sync::node::NodeHandle;
use serde::Serialize;

use crate::{
    text::{advice::Advice, i18n::tr},
    use_case::{CaseContext, CaseError, Doubt, DoubtKind, Outcome, Preview, UseCase},
};

/// Founds a workspace that the user owns, with copies of another one's finished reviews and plans.
#[derive(Debug)]
pub struct ContinueWorkspace {
    pub from: WorkspaceId,
    pub name: String,
    /// Name of this device.
    pub device: String,
    /// Whether the device keeps the recovery code to show it later. Otherwise the outcome has it.
    pub keeps_code: bool,
}

/// The new workspace.
#[derive(Debug, Serialize)]
pub struct WorkspaceContinued {
    pub workspace: WorkspaceId,
    reviews: usize,
    actions: usize,
    left_behind: Vec<ReviewLeftBehind>,
    /// The recovery code, unless it is stored elsewhere.
    pub recovery: Option<String>,
}

/// A review that stays in the old workspace only.
#[derive(Debug, Serialize)]
struct ReviewLeftBehind {
    title: String,
    reason: LeftBehind,
}

impl ReviewLeftBehind {
    fn all(old: &Workspace) -> Vec<Self> {
        let taken = old.continuation();
        // This loads the unread reviews, which count as complete until then.
        let sealed = taken.reviews.into_iter().filter(|it| it.sealed);
        let all = sealed.map(|it| (it, LeftBehind::Incomplete)).chain(taken.left_behind);
        all.map(|(it, reason)| Self { title: old.distinct_title(it), reason }).collect()
    }

    fn describe(&self) -> String {
        let title = &self.title;
        match self.reason {
            LeftBehind::Unfinished => tr!("continue-unfinished", title = title),
            LeftBehind::Incomplete => tr!("continue-incomplete", title = title),
        }
    }
}

fn count_actions(workspace: &Workspace) -> usize {
    workspace.plans.values().map(|it| it.work().count()).sum()
}

impl UseCase for ContinueWorkspace {
    type Done = (WorkspaceId, Option<String>);
    type Facts = WorkspaceContinued;
    // The old workspace is only read, so it may be read-only.
    const NEEDS_WORKSPACE: bool = false;

    fn preview(&self, context: CaseContext<'_>) -> Result<Preview, CaseError> {
        let old = context.within(self.from).seen()?;
        old.me.ok_or(Refusal::NotAdmitted)?;
        let left_behind = ReviewLeftBehind::all(old);
        let mut losses: Vec<String> = left_behind.iter().map(ReviewLeftBehind::describe).collect();
        if left_behind.len() == old.reviews.len() && count_actions(old) == 0 {
            return Err(Advice::new(tr!("continue-nothing"), losses.join(". ")).into());
        }
        let name = checked_name(&self.name, NamedItem::Workspace)?;
        if context.node_state.workspaces.values().any(|it| is_same_name(&it.workspace.name, &name))
        {
            return Err(Refusal::name_taken(NamedItem::Workspace, &name).into());
        }
        losses.insert(0, tr!("continue-words-stay", name = &old.name));
        if old.lacks_changes() {
            losses.push(tr!("continue-lacks-changes").to_owned());
        }
        let doubt = |it| Doubt { kind: DoubtKind::Loss, advice: Advice::new(it, "") };
        Ok(Preview { doubts: losses.into_iter().map(doubt).collect(), ..Preview::default() })
    }

    async fn run(&self, node: &NodeHandle) -> Result<Self::Done, CaseError> {
        let code =
            node.continue_workspace(self.from, self.name.clone(), self.device.clone()).await?;
        if self.keeps_code {
            return Ok((node.keep_new_code(code).await?, None));
        }
        Ok((code.workspace, Some(code.text)))
    }

    fn outcome(
        &self,
        context: CaseContext<'_>,
        done: Self::Done,
        _saved: &[EnvelopeId],
    ) -> Result<Outcome<WorkspaceContinued>, CaseError> {
        let (workspace, recovery) = done;
        let old = context.within(self.from).seen()?;
        let new = context.within(workspace).seen()?;
        let reviews = new.reviews.len();
        let actions = count_actions(new);
        let left_behind = ReviewLeftBehind::all(old);
        let facts = WorkspaceContinued { workspace, reviews, actions, left_behind, recovery };
        let mut outcome = Outcome::new(facts, tr!("continue-done", name = &new.name));
        outcome.details.push(tr!("continue-copied", reviews = reviews, actions = actions));
        if new.members.values().any(|it| it.guest && it.removed.is_none()) {
            outcome.details.push(tr!("continue-guests").to_owned());
        }
        for review in new.reviews.values().filter(|it| it.differs_from_original()) {
            outcome.warnings.push(tr!("continue-differs", title = &review.title));
        }
        Ok(outcome)
    }
}
