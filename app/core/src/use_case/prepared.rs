//! The edits of a use case, ready to be written. Nothing else makes this type, and a front end can
//! write nothing else.

use muster_base::ids::{EnvelopeId, ReviewId, WorkspaceId};
use muster_model::{
    intent::{Caution, Changeset, Intent},
    snapshot::Workspace,
};

use super::{CaseContext, CaseError, Doubt, EditCase, Outcome, Preview, UseCase};

/// The doubts and edits of a use case in one workspace.
///
/// It is a use case itself, without work or a message, and so the adapter of every plain intent.
#[derive(Debug, Clone, Default)]
pub struct Prepared {
    workspace: Option<WorkspaceId>,
    preview: Preview,
}

/// The facts of a plain intent.
#[derive(Debug, Clone, Copy, Default)]
pub struct Saved {
    /// Whether anything was written.
    pub is_change: bool,
    /// The review that it has opened.
    pub opened: Option<ReviewId>,
}

impl Saved {
    pub(crate) fn new(workspace: &Workspace, envelopes: &[EnvelopeId]) -> Self {
        let mut ids = envelopes.iter().map(|it| ReviewId::of_op(*it));
        Self {
            is_change: !envelopes.is_empty(),
            opened: ids.rfind(|it| workspace.reviews.contains_key(it)),
        }
    }
}

impl Prepared {
    /// Previews `case` in the workspace that it names, or else in the one of `context`.
    pub fn of<C: UseCase>(case: &C, context: CaseContext<'_>) -> Result<Self, CaseError> {
        let workspace = case.workspace().or(context.workspace).filter(|_| C::NEEDS_WORKSPACE);
        Ok(Self { workspace, preview: case.preview(CaseContext { workspace, ..context })? })
    }

    /// Makes a use case of a plain intent.
    pub fn of_intent(intent: &dyn Intent, context: CaseContext<'_>) -> Result<Self, CaseError> {
        Ok(Self { workspace: context.workspace, preview: context.prepare(intent)?.into() })
    }

    /// Returns the workspace of the edits; `None` if the use case needs none.
    pub fn workspace_id(&self) -> Option<WorkspaceId> {
        self.workspace
    }

    /// Returns the consequences of the edits that the user has to accept first.
    pub fn cautions(&self) -> &[Caution] {
        self.preview.changeset.cautions()
    }

    /// Returns what else the user should know first.
    pub fn doubts(&self) -> &[Doubt] {
        &self.preview.doubts
    }

    /// Returns whether there is nothing to write.
    pub fn is_empty(&self) -> bool {
        self.preview.changeset.is_empty()
    }

    /// Returns the edits and their files, to look at them.
    pub fn changes(&self) -> &Changeset {
        &self.preview.changeset
    }

    pub(super) fn into_changeset(self) -> Changeset {
        self.preview.changeset
    }
}

impl EditCase for Prepared {
    type Facts = Saved;

    fn named_workspace(&self) -> Option<WorkspaceId> {
        self.workspace
    }

    fn prepare(&self, _context: CaseContext<'_>) -> Result<Preview, CaseError> {
        Ok(self.preview.clone())
    }

    fn conclude(&self, workspace: &Workspace, saved: &[EnvelopeId]) -> Outcome<Saved> {
        Outcome::silent(Saved::new(workspace, saved))
    }
}
