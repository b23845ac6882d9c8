//! Rights over targets, baselines and facts, and the action plan.

use muster_base::ids::{ActionId, AssessmentId, ReviewId};
use muster_scoring::framework::Framework;

use super::{Permission, refusal::Refusal};
use crate::{
    content::action::{Action, PlanError},
    snapshot::{Phase, Workspace},
};

impl Workspace {
    /// Looks up an action. It may have been removed since the user chose it.
    pub fn action(&self, plan: AssessmentId, id: ActionId) -> Result<&Action, Refusal> {
        let action = self.plans.get(&plan).and_then(|it| it.actions.get(&id));
        action.ok_or(PlanError::NoAction.into())
    }

    /// Looks up the framework that the plan and the settings of an assessment refer to.
    pub(crate) fn planning_framework(&self, id: AssessmentId) -> Result<&Framework, Refusal> {
        let assessment = self.assessments.get(&id).ok_or(Refusal::NoAssessment)?;
        self.frameworks
            .get(&assessment.framework)
            .map(AsRef::as_ref)
            .ok_or_else(|| self.why_no_pack(assessment.framework))
    }

    /// Targets can still change in a closed review, unless its result depends on them.
    pub(super) fn check_targets_open(&self, review: Option<ReviewId>) -> Result<(), Refusal> {
        match review {
            Some(id) if self.has_frozen_targets(self.review(id)?) => Err(Refusal::ClosedToSettings),
            Some(_) | None => Ok(()),
        }
    }

    pub(super) fn check_baselines_open(&self, review: Option<ReviewId>) -> Result<(), Refusal> {
        match review {
            Some(id) if self.review(id)?.phase() == Phase::Finished => {
                Err(Refusal::ClosedToSettings)
            }
            Some(_) | None => Ok(()),
        }
    }

    /// The owner of an action may report its status, whatever their role.
    pub(super) fn may_report_status(
        &self,
        assessment: AssessmentId,
        action: ActionId,
    ) -> Result<(), Refusal> {
        let is_own = self.action(assessment, action).is_ok_and(|it| it.is_assigned_to(self.me));
        if is_own { Ok(()) } else { self.may(Permission::ChangePlan) }
    }
}
