//! Turning a finding or a gap into an action of the plan.

use muster_base::ids::{ActionId, AssessmentId, EnvelopeId};
use muster_model::{
    content::action::ActionEntry,
    plan::ChangeActions,
    snapshot::{Review, Workspace},
};
use muster_sync::{format::randomness::new_action_id, node::command::CommandError};
use serde::Serialize;

use crate::{
    result::brief::BriefFinding,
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
    pub fn new(review: &Review, entries: Vec<ActionEntry>) -> Result<Self, CaseError> {
        let id = new_action_id().map_err(CommandError::from)?;
        let entries = entries.into_iter().map(|it| (id, it)).collect();
        Ok(Self {
            id,
            intent: ChangeActions {
                assessment: review.assessment,
                review: Some(review.id),
                entries,
            },
        })
    }

    /// Adds the action for an open finding. The fields that aren't `given` come from the finding.
    pub fn for_finding(
        review: &Review,
        finding: &BriefFinding,
        mut given: Vec<ActionEntry>,
    ) -> Result<Self, CaseError> {
        if !finding.state.is_open() {
            return Err(Advice::new(
                tr!("plan-finding-settled"),
                tr!("plan-finding-settled-remedy"),
            )
            .into());
        }
        let mut suggested = finding.action_entries();
        suggested.retain(|it| given.iter().all(|own| own.field() != it.field()));
        given.extend(suggested);
        Self::new(review, given)
    }
}

/// Returns the assessment whose plan gets new actions: the latest edition of `assessment`.
pub fn planned_in(workspace: &Workspace, assessment: AssessmentId) -> AssessmentId {
    let successor = workspace.assessments.get(&assessment).and_then(|it| workspace.successor(it));
    successor.map_or(assessment, |it| it.id)
}

impl EditCase for AddAction {
    type Facts = ActionAdded;

    fn prepare(&self, context: CaseContext<'_>) -> Result<Preview, CaseError> {
        let assessment = planned_in(context.seen()?, self.intent.assessment);
        let intent = ChangeActions { assessment, ..self.intent.clone() };
        Ok(Preview { changeset: context.prepare(&intent)?, doubts: Vec::new() })
    }

    fn conclude(&self, workspace: &Workspace, saved: &[EnvelopeId]) -> Outcome<ActionAdded> {
        let plan = workspace.plans.get(&planned_in(workspace, self.intent.assessment));
        let title = plan.and_then(|it| it.actions.get(&self.id)).map(|it| it.title.clone());
        Outcome {
            details: Vec::from_iter(title),
            follow_up: Some(FollowUp::Undo),
            ..Outcome::new(ActionAdded { id: self.id, saved: saved.to_vec() }, tr!("plan-added"))
        }
    }
}
