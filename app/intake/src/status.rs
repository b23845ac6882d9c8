//! Requests for the status of actions. The user reads the replies and edits the plan.

pub mod request;

use muster_base::{
    ids::{ActionId, AssessmentId, ReviewId},
    names::is_same_name,
};
use muster_model::{
    content::action::{Action, ActionAssignee},
    snapshot::Workspace,
};
use muster_scoring::framework::RoutineFigure;

fn is_owned_by(action: &Action, owner: &ActionAssignee) -> bool {
    match (&action.owner, owner) {
        (Some(ActionAssignee::Named(one)), ActionAssignee::Named(other)) => {
            is_same_name(one, other)
        }
        (current, _) => current.as_ref() == Some(owner),
    }
}

/// Returns the assessment that has the plan of `review` now. A plan moves on with a new edition of
/// its framework.
fn planning_assessment(workspace: &Workspace, review: ReviewId) -> Option<AssessmentId> {
    let assessment = workspace.assessments.get(&workspace.reviews.get(&review)?.assessment)?;
    Some(workspace.latest_in_series(assessment).id)
}

pub fn find_action(workspace: &Workspace, review: ReviewId, id: ActionId) -> Option<&Action> {
    workspace.plans.get(&planning_assessment(workspace, review)?)?.actions.get(&id)
}

fn figure_of(action: &Action) -> Option<&RoutineFigure> {
    action.routine.as_ref()?.figure.as_ref()
}
