//! Sentences about what a removal can leave to decide: late work, and disputes between owners.

use muster_base::ids::{EnvelopeId, MemberId};
use muster_model::{
    control::fold::{Claim, Dispute, DisputeState},
    snapshot::{Workspace, warning::LateWork},
};

use crate::text::{advice::Advice, explain::describe_event, i18n::tr, labels::plain_name};

/// Most steps of late work that are listed.
const MAX_STEPS: usize = 8;

/// Says that work waits for an owner, without a full stop.
pub fn describe_late_work(work: &LateWork) -> String {
    tr!("removals-late-work", name = &work.name)
}

/// Lists the steps that count with `work`, in a full sentence; `None` if it has only answers, notes
/// and decisions.
pub fn describe_late_steps(work: &LateWork) -> Option<String> {
    let steps: Vec<String> = work.steps.iter().take(MAX_STEPS).map(describe_event).collect();
    let more = work.steps.len() - steps.len();
    (!steps.is_empty()).then(|| tr!("removals-late-steps", steps = steps.join("; "), more = more))
}

/// Introduces the claims of a dispute. The sentence ends with a colon.
pub fn introduce_claims(dispute: &Dispute) -> &'static str {
    match dispute.state {
        DisputeState::Undecided => tr!("removals-undecided"),
        DisputeState::Kept | DisputeState::Chosen => tr!("removals-set-aside"),
    }
}

/// Describes a dispute with its claims, without a full stop.
pub fn describe_dispute(dispute: &Dispute) -> String {
    let claims: Vec<String> = dispute.claims.iter().map(describe_claim).collect();
    format!("{} {}", introduce_claims(dispute), claims.join("; "))
}

/// Describes the step with which a side begins, without a full stop.
pub fn describe_claim(claim: &Claim) -> String {
    let what = describe_event(&claim.what);
    match &claim.lost_review {
        Some(review) => {
            tr!("removals-claim-lacks", what = what, device = &claim.device, review = review)
        }
        None => tr!("removals-claim", what = what, device = &claim.device),
    }
}

pub(crate) fn caution_follow(workspace: &Workspace, op: EnvelopeId) -> Advice {
    let claim =
        workspace.dispute().and_then(|dispute| dispute.claims.iter().find(|it| it.op == op));
    Advice::new(
        tr!("removals-follows", what = claim.map_or_default(describe_claim)),
        tr!("removals-follows-means"),
    )
}

pub(crate) fn caution_accept(workspace: &Workspace, member: MemberId) -> Advice {
    Advice::new(
        tr!("removals-from-removed", name = plain_name(workspace, member)),
        tr!("removals-from-removed-means"),
    )
}

pub(crate) fn caution_decline(workspace: &Workspace, member: MemberId) -> Advice {
    Advice::new(
        tr!("removals-declines", name = plain_name(workspace, member)),
        tr!("removals-declines-means"),
    )
}
