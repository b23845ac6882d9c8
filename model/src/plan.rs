//! Work on the plan between two reviews. The stored form of an action is in [`content::action`](crate::content::action).

mod change_actions;
mod follow_up;
mod tick;

use muster_scoring::advice::gaps::Gaps;

pub use self::{
    change_actions::{ChangeActions, CommentOnAction},
    follow_up::{CompleteRoutine, RequestDecision, SetInterval, WithdrawCompletion, WriteSummary},
    tick::{SetActionState, SetFindingState},
};
use crate::content::action::{Action, ActionPlan};

/// Sets the first open action of `plan` for each question in `gaps`.
pub fn link_gaps(gaps: &mut Gaps, plan: &ActionPlan) {
    let actions = plan.actions_as_added();
    for it in &mut gaps.questions {
        let is_for_question =
            |action: &&&Action| !action.is_closed() && action.node.as_ref() == Some(&it.id);
        it.planned = actions.iter().find(is_for_question).map(|action| action.id);
    }
}
