//! Ending the collection: the reveal, and accepting late answers. Neither can be undone.

use muster_base::ids::{MemberId, ReviewId};

use super::SubmitAnswers;
use crate::{
    content::edit::Edit,
    control::fold::RejectReason,
    intent::{Caution, Changeset, Intent, IntentContext},
    rights::{Permission, refusal::Refusal},
    snapshot::{Phase, Review, Workspace, amendments::LateRemedy},
};

/// Shows all answers to all members, and fixes the answers that count. In a review without secrecy
/// it ends answering.
///
/// # Errors
///
/// The refusals of [`Permission::Reveal`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Reveal {
    /// An open review.
    pub review: ReviewId,
}

impl Intent for Reveal {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        let workspace = context.workspace;
        workspace.may(Permission::Reveal(self.review))?;
        let review = workspace.review(self.review)?;
        let mut awaited = workspace.awaited_members(review);
        let is_complete = |member: &MemberId| {
            workspace.framework_of(review).is_some_and(|framework| {
                let progress = review.progress_of(framework, *member);
                progress.total > 0 && progress.answered == progress.total
            })
        };
        let mut edits = Vec::new();
        // Users who have answered everything needn't send it to themselves first.
        if let Some(me) = workspace.me.filter(|it| awaited.contains(it) && is_complete(it))
            && let Ok(own) = (SubmitAnswers { review: review.id, guest: None }).prepare(context)
        {
            edits = own.into_edits();
            awaited.retain(|it| *it != me);
        }
        // Their answers may be here already, so the caution about invited people names them.
        awaited.retain(|it| workspace.request_of(*it).is_none());
        edits.push(Edit::Reveal(review.id));
        edits.extend(super::MergeReviews::remove_merged(context, review.id));
        let changeset = Changeset::new(context, edits);
        let missing = about(awaited, Caution::UnsubmittedCount);
        Ok(changeset.with_cautions(missing).with_cautions(unfinished_answers(workspace, review)))
    }
}

/// Lets answers count that were submitted too late for the reveal. Those of a guest are submitted
/// with it.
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
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        let workspace = context.workspace;
        let Self { review, member } = *self;
        workspace.may(Permission::AcceptLate(review))?;
        match workspace.late_remedy(workspace.review(review)?, member) {
            Some(LateRemedy::Accept | LateRemedy::AwaitAcceptance) => {
                Ok(Changeset::new(context, vec![Edit::AcceptLate { review, member }]))
            }
            Some(LateRemedy::Submit | LateRemedy::AwaitSubmission) => {
                Err(Refusal::LateNotSubmitted)
            }
            None => Err(RejectReason::NothingLate.into()),
        }
    }
}

/// Returns the caution about `items`, unless there are none.
pub(super) fn about<T>(items: Vec<T>, caution: impl FnOnce(Vec<T>) -> Caution) -> Option<Caution> {
    if items.is_empty() { None } else { Some(caution(items)) }
}

/// Returns cautions about late submissions, conflicts and missing answers, which the closing leaves
/// as they are.
pub(super) fn unsettled_at_closing(workspace: &Workspace, review: &Review) -> Vec<Caution> {
    let late = review.late_submissions.iter().copied().collect();
    let questions = review.dossier.conflicts.keys().cloned().collect();
    let mut cautions = Vec::from_iter(about(late, Caution::LateSubmissions));
    cautions.extend(about(questions, |it| Caution::ConflictingAgreements(review.id, it)));
    cautions.extend(unfinished_answers(workspace, review));
    cautions
}

/// Returns cautions about answers that have an unresolved conflict, were lost with a removed
/// device, or can only be decrypted by a device that hasn't synced yet. The first two can be fixed
/// only while the review is open.
fn unfinished_answers(workspace: &Workspace, review: &Review) -> Vec<Caution> {
    let mut invited = workspace.invited_people(review);
    let requests = review.lanes.keys().filter_map(|it| workspace.request_of(*it));
    invited.extend(requests.map(|it| it.name.clone()));
    let mut cautions = Vec::from_iter(about(invited, Caution::StillInvited));
    if review.phase() == Phase::Collecting {
        cautions.extend(incomplete_submissions(workspace, review));
        cautions.extend(about(review.members_with_conflicts(), Caution::UndecidedAnswers));
    }
    let unavailable = workspace.members_with_unavailable_answers(review);
    cautions.extend(about(unavailable, Caution::UnavailableAnswers));
    cautions
}

/// Returns cautions about the people who seem to be done, because they have sent something.
fn incomplete_submissions(workspace: &Workspace, review: &Review) -> Vec<Caution> {
    let awaited = workspace.awaited_members(review);
    let mut unsent = Vec::new();
    let mut partial = Vec::new();
    for lane in review.lanes.values().filter(|it| !awaited.contains(&it.member)) {
        let member = lane.member;
        // Guests are left to the user, who records their answers.
        let can_go_on = workspace.me != Some(member)
            && !workspace.is_guest(member)
            && workspace.may_be_assigned(member).is_ok()
            && workspace.shows_progress(review, lane);
        let framework = workspace.framework_of(review).filter(|_| can_go_on);
        if !workspace.devices_with_drafts(review, member).is_empty() {
            unsent.push(member);
        } else if framework.is_some_and(|it| review.progress_of(it, member).unanswered() > 0) {
            partial.push(member);
        }
    }
    let unsent = about(unsent, Caution::UnsentAnswers);
    unsent.into_iter().chain(about(partial, Caution::PartlyAnswered)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::control::ReviewState;
    use crate::{
        control::op::{Role, Secrecy},
        intent::tests::{REVIEW, TestWorkspace},
        review::FinishReview,
    };

    #[test]
    fn a_respondent_is_refused_and_not_asked() {
        let it =
            TestWorkspace::new(Role::Respondent).with_review(Secrecy::Blind, ReviewState::Open);
        let too_low = |permission| Err(Refusal::RoleTooLow(permission));
        assert_eq!(it.prepare(&Reveal { review: REVIEW }), too_low(Permission::Reveal(REVIEW)));
        assert_eq!(
            it.prepare(&FinishReview { review: REVIEW, note: String::new() }),
            too_low(Permission::CloseReview(REVIEW))
        );
    }
}
