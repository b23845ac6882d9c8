//! Work on the plan between two reviews. The stored form of an action is in [`content::action`](crate::content::action).

mod change_actions;
mod follow_up;

use std::borrow::Borrow;

use muster_scoring::advice::gaps::Gaps;

pub use self::{
    change_actions::{ChangeActions, CommentOnAction},
    follow_up::{
        CompleteRoutine, RequestDecision, SetFindingStatus, SetInterval, WithdrawCompletion,
    },
};
use crate::{
    content::action::{Action, ActionPlan},
    snapshot::findings::ReviewFinding,
};

/// Puts `actions` in the order of the plan: by the first of `findings` that they address, the others last, and then as
/// they were added. Date and status don't count, so that editing a row never moves it.
pub fn sort_actions(actions: &mut [impl Borrow<Action>], findings: &[ReviewFinding]) {
    actions.sort_by_cached_key(|action| {
        let action: &Action = action.borrow();
        let finding = findings.iter().position(|it| it.is_addressed_by(action));
        (finding.unwrap_or(findings.len()), action.order_as_added())
    });
}

/// Sets the first open action of `plan` for each question in `gaps`.
pub fn link_gaps(gaps: &mut Gaps, plan: &ActionPlan) {
    let actions = plan.actions_as_added();
    for it in &mut gaps.questions {
        let is_for_question =
            |action: &&&Action| !action.is_closed() && action.node.as_ref() == Some(&it.id);
        it.planned = actions.iter().find(is_for_question).map(|action| action.id);
    }
}
