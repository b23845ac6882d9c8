//! Ending a review: the reveal, accepting late answers, and the closing. None of them can be undone.

use super::{Caution, EditPlan, Intent, IntentContext};
use crate::{
    control::fold::RejectReason,
    edit::Edit,
    ids::{MemberId, ReviewId},
    refusal::Refusal,
    rights::Permission,
    workspace::{Review, ReviewState, Workspace, amendments::LateRemedy},
    xray::{self, XrayCheck, XrayFinding},
};

/// Shows all answers to all members, and fixes the answers that count. In a review without secrecy it ends answering.
///
/// # Errors
///
/// The refusals of [`Permission::Reveal`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Reveal {
    /// An open review, or one that was closed while it was secret.
    pub review: ReviewId,
}

impl Intent for Reveal {
    fn plan(&self, context: &IntentContext<'_>) -> Result<EditPlan, Refusal> {
        let workspace = context.workspace;
        workspace.may(Permission::Reveal(self.review))?;
        let review = workspace.review(self.review)?;
        let plan = EditPlan::new(context, vec![Edit::Reveal(review.id)]);
        // The closing has fixed the answers already.
        if review.state == ReviewState::Closed {
            return Ok(plan);
        }
        let missing = about(workspace.awaited_members(review), Caution::UnsubmittedCount);
        Ok(plan.with_cautions(missing).with_cautions(unfinished_answers(workspace, review)))
    }
}

/// Lets answers count that were submitted too late for the reveal. Those of a guest are submitted with it.
///
/// # Errors
///
/// - the refusals of [`Permission::AcceptLate`]
/// - [`Refusal::LateNotSubmitted`] if the member has yet to submit the late answers
/// - [`RejectReason::NothingLate`] if there is nothing to accept
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct AcceptLate {
    /// A revealed review that is neither signed nor closed.
    pub review: ReviewId,
    /// Author of the answers.
    pub member: MemberId,
}

impl Intent for AcceptLate {
    fn plan(&self, context: &IntentContext<'_>) -> Result<EditPlan, Refusal> {
        let (workspace, Self { review, member }) = (context.workspace, *self);
        workspace.may(Permission::AcceptLate(review))?;
        match workspace.late_remedy(workspace.review(review)?, member) {
            Some(LateRemedy::Accept | LateRemedy::AwaitAcceptance) => {
                Ok(EditPlan::new(context, vec![Edit::AcceptLate { review, member }]))
            }
            Some(LateRemedy::Submit | LateRemedy::AwaitSubmission) => {
                Err(Refusal::LateNotSubmitted)
            }
            None => Err(RejectReason::NothingLate.into()),
        }
    }
}

/// Ends a review, so that its result doesn't change any more.
///
/// # Errors
///
/// The refusals of [`Permission::CloseReview`], such as [`Refusal::ReviewClosed`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct CloseReview {
    /// An open or revealed review. One that is secret stays so.
    pub review: ReviewId,
}

impl Intent for CloseReview {
    fn plan(&self, context: &IntentContext<'_>) -> Result<EditPlan, Refusal> {
        let workspace = context.workspace;
        workspace.may(Permission::CloseReview(self.review))?;
        let review = workspace.review(self.review)?;
        let mut cautions = Vec::new();
        if review.is_secret() {
            cautions.push(Caution::StaysSecret);
        }
        cautions.extend(about(workspace.awaited_members(review), Caution::UnsubmittedAtClosing));
        cautions.extend(unsettled_at_closing(workspace, review));
        let findings = lasting_findings(context, review);
        cautions.extend(about(findings, |it| Caution::FindingsAtClosing(review.id, it)));
        Ok(EditPlan::new(context, vec![Edit::CloseReview(review.id)]).with_cautions(cautions))
    }
}

/// Returns the caution about `items`, unless there are none.
pub(super) fn about<T>(items: Vec<T>, caution: impl FnOnce(Vec<T>) -> Caution) -> Option<Caution> {
    if items.is_empty() { None } else { Some(caution(items)) }
}

/// Returns cautions about late submissions, conflicts and missing answers, which the closing leaves as they are.
pub(super) fn unsettled_at_closing(workspace: &Workspace, review: &Review) -> Vec<Caution> {
    let late = review.late_submissions.iter().copied().collect();
    let questions = review.board.conflicts.keys().cloned().collect();
    let mut cautions = Vec::from_iter(about(late, Caution::LateSubmissions));
    cautions.extend(about(questions, |it| Caution::ConflictingAgreements(review.id, it)));
    cautions.extend(unfinished_answers(workspace, review));
    cautions
}

/// Returns cautions about answers that have an unresolved conflict, were lost with a removed device, or can only be
/// decrypted by a device that hasn't synced yet. The first two can be fixed only while the review is open.
fn unfinished_answers(workspace: &Workspace, review: &Review) -> Vec<Caution> {
    let mut cautions =
        Vec::from_iter(about(workspace.invited_people(review), Caution::StillInvited));
    if review.state == ReviewState::Open {
        cautions.extend(about(review.members_with_conflicts(), Caution::UndecidedAnswers));
        cautions.extend(about(review.members_with_lost_answers(), Caution::LostAnswers));
    }
    let unavailable = workspace.members_with_unavailable_answers(review);
    cautions.extend(about(unavailable, Caution::UnavailableAnswers));
    cautions
}

/// Returns the findings of the X-ray that can't be fixed after the closing. There are none if the current result is
/// signed, because the signer has accepted them.
fn lasting_findings(context: &IntentContext<'_>, review: &Review) -> Vec<XrayFinding> {
    let workspace = context.workspace;
    let mut signatures =
        workspace.sign_offs.get(&review.id).into_iter().flat_map(|it| &it.signatures);
    if signatures.any(|it| it.is_valid() && it.fingerprint == review.fingerprint) {
        return Vec::new();
    }
    let Some(framework) = workspace.framework_of(review) else { return Vec::new() };
    let mut findings = xray::run_checks(workspace, framework, review, context.today);
    findings.retain(|it| {
        let has_own_caution =
            matches!(it.check, XrayCheck::NotSubmitted | XrayCheck::LateSubmission);
        let can_be_fixed_later = matches!(it.check, XrayCheck::BelowTarget | XrayCheck::Overdue);
        !has_own_caution && !can_be_fixed_later
    });
    findings
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{
        control::op::{Role, Secrecy},
        intent::tests::{REVIEW, TestWorkspace},
    };

    #[test]
    fn a_respondent_is_refused_and_not_asked() {
        let it =
            TestWorkspace::new(Role::Respondent).with_review(Secrecy::Blind, ReviewState::Open);
        let too_low = |permission| Err(Refusal::RoleTooLow(permission));
        assert_eq!(it.plan(&Reveal { review: REVIEW }), too_low(Permission::Reveal(REVIEW)));
        assert_eq!(
            it.plan(&CloseReview { review: REVIEW }),
            too_low(Permission::CloseReview(REVIEW))
        );
    }

    #[test]
    fn a_review_that_is_closed_while_secret_has_a_caution_and_can_still_be_revealed() {
        let with =
            |secrecy, state| TestWorkspace::new(Role::Facilitator).with_review(secrecy, state);
        let close =
            |secrecy| with(secrecy, ReviewState::Open).plan(&CloseReview { review: REVIEW });
        assert_eq!(close(Secrecy::Blind).unwrap().cautions(), [Caution::StaysSecret]);
        assert_eq!(close(Secrecy::Open).unwrap().cautions(), []);
        let reveal = |secrecy| with(secrecy, ReviewState::Closed).plan(&Reveal { review: REVIEW });
        assert_eq!(reveal(Secrecy::Blind).unwrap().edits(), [Edit::Reveal(REVIEW)]);
        assert_eq!(reveal(Secrecy::Open), Err(Refusal::ReviewClosed));
    }
}
