//! Confirming that a finding is fixed.

use muster_base::ids::{ActionId, Name, ReviewId};
use muster_model::{
    content::action::{ActionEntry, ActionState},
    intent::{Changeset, Intent, IntentContext},
    plan::{ChangeActions, SetFindingStatus},
    rights::refusal::Refusal,
    snapshot::Workspace,
};
use muster_scoring::answer::judgement::FindingStatus;

/// Resolves a finding and completes its open actions, except those that another open finding needs.
///
/// # Errors
///
/// The refusals of [`SetFindingStatus`].
#[derive(Debug)]
pub struct ConfirmFix {
    review: ReviewId,
    finding: Name,
    actions: Vec<ActionId>,
    response: String,
}

impl ConfirmFix {
    /// Creates the intent for a finding of `review`.
    pub fn new(workspace: &Workspace, review: ReviewId, finding: Name) -> Self {
        let actions = own_actions(workspace, review, &finding);
        Self { review, finding, actions, response: String::new() }
    }

    /// Adds management's response.
    #[must_use]
    pub fn with_response(self, response: String) -> Self {
        Self { response, ..self }
    }

    /// Returns the number of actions that it completes.
    pub fn action_count(&self) -> usize {
        self.actions.len()
    }
}

impl Intent for ConfirmFix {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        let review = context.workspace.reviews.get(&self.review).ok_or(Refusal::NoReview)?;
        let done = ActionEntry::Status(ActionState::Done(context.today));
        let complete = ChangeActions {
            assessment: review.assessment,
            review: None,
            entries: self.actions.iter().map(|it| (*it, done.clone())).collect(),
        };
        let resolve = SetFindingStatus {
            review: review.id,
            id: self.finding.clone(),
            status: FindingStatus::Resolved,
            response: self.response.clone(),
        };
        Ok(resolve.prepare(context)?.then(complete.prepare(context)?))
    }
}

/// Returns the open actions that serve `finding` and no other open finding.
fn own_actions(workspace: &Workspace, review: ReviewId, finding: &Name) -> Vec<ActionId> {
    let Some(review) = workspace.reviews.get(&review) else { return Vec::new() };
    let (Some(plan), Some(framework)) =
        (workspace.plans.get(&review.assessment), workspace.framework_of(review))
    else {
        return Vec::new();
    };
    let mut findings = review.findings(framework);
    for it in &mut findings {
        if let Some(verdict) = plan.verdict(review.id, &it.id) {
            verdict.apply_to(it);
        }
    }
    findings.retain(|it| it.state.is_open() || it.id == *finding);
    let own = plan.work().filter(|action| {
        let served = findings.iter().filter(|it| it.is_addressed_by(action));
        !action.is_closed() && served.map(|it| &it.id).eq([finding])
    });
    own.map(|it| it.id).collect()
}
