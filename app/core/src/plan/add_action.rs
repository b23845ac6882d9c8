//! Turning a finding or a gap into an action of the plan.

use muster_base::ids::{ActionId, EnvelopeId};
use muster_model::{content::action::ActionEntry, plan::ChangeActions, snapshot::Workspace};
use muster_sync::{format::randomness::new_action_id, node::command::CommandError};
use serde::Serialize;

use crate::{
    plan::{PlanFinding, PlanView},
    text::{advice::Advice, i18n::tr},
    use_case::{CaseContext, CaseError, EditCase, FollowUp, Outcome, Preview},
};

/// Adds an action that results from a review.
#[derive(Debug)]
pub struct AddAction {
    id: ActionId,
    intent: ChangeActions,
}

/// An action that was added.
#[derive(Debug, Serialize)]
pub struct ActionAdded {
    pub id: ActionId,
    /// The changes that were stored.
    pub saved: Vec<EnvelopeId>,
}

impl AddAction {
    /// Adds an action with `entries`.
    pub fn new(plan: &PlanView, entries: Vec<ActionEntry>) -> Result<Self, CaseError> {
        let id = new_action_id().map_err(CommandError::from)?;
        Ok(Self { id, intent: plan.change_action(id, entries) })
    }

    /// Adds the action for an open finding. The fields that aren't `given` come from the finding.
    pub fn for_finding(
        plan: &PlanView,
        row: &PlanFinding,
        given: Vec<ActionEntry>,
    ) -> Result<Self, CaseError> {
        if !row.finding.state.is_open() {
            return Err(Advice::new(
                tr!("plan-finding-settled"),
                tr!("plan-finding-settled-remedy"),
            )
            .into());
        }
        match &row.suggestion {
            Some(it) if !given.iter().any(ActionEntry::is_title) => {
                Ok(Self { id: it.id, intent: plan.change_action(it.id, given) })
            }
            Some(_) | None => Self::new(plan, row.complete_entries(given)),
        }
    }
}

impl EditCase for AddAction {
    type Facts = ActionAdded;

    fn prepare(&self, context: CaseContext<'_>) -> Result<Preview, CaseError> {
        Ok(context.prepare(&self.intent)?.into())
    }

    fn conclude(&self, workspace: &Workspace, saved: &[EnvelopeId]) -> Outcome<ActionAdded> {
        let plan = workspace.plans.get(&self.intent.assessment);
        let title = plan.and_then(|it| it.actions.get(&self.id)).map(|it| it.title.clone());
        Outcome {
            details: Vec::from_iter(title),
            follow_up: Some(FollowUp::Undo),
            ..Outcome::new(ActionAdded { id: self.id, saved: saved.to_vec() }, tr!("plan-added"))
        }
    }
}
