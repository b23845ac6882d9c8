//! Submitting the answers of the user or of a guest.

use muster_base::ids::{MemberId, NodeId, ReviewId};
use muster_scoring::answer::AnswerState;

use crate::{
    content::edit::{Edit, GuestEdit},
    intent::{Caution, Changeset, Intent, IntentContext},
    rights::{Permission, refusal::Refusal},
    snapshot::{LaneAccess, LaneView},
};

/// Tells the others that the answers are ready to be discussed. Unanswered questions are no
/// obstacle.
///
/// # Errors
///
/// - the refusals of [`Permission::Submit`], such as [`Refusal::AnsweringEnded`]
/// - [`Refusal::NothingToSubmit`] if the respondent has no answers and has never submitted
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct SubmitAnswers {
    /// An open review, or a revealed one with late answers that can still be accepted.
    pub review: ReviewId,
    /// The guest who answered; `None` for the user.
    pub guest: Option<MemberId>,
}

impl Intent for SubmitAnswers {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        let Self { review: id, guest } = *self;
        let workspace = context.workspace;
        workspace.may(Permission::Submit(id, guest))?;
        let review = workspace.review(id)?;
        let lane = review.lanes.get(&workspace.respondent(guest)?);
        let has_unreadable_answers = guest.is_none() && workspace.has_sealed_answers(id);
        if !has_unreadable_answers && !lane.is_some_and(has_content) {
            return Err(Refusal::NothingToSubmit);
        }
        let name = |id: &NodeId| {
            let node = workspace.framework_of(review).and_then(|it| it.node(id));
            let node = node.filter(|it| !it.reference.is_empty());
            node.map_or_else(|| id.to_string(), |it| it.reference.clone())
        };
        let answers = lane.into_iter().flat_map(|it| it.answers.iter());
        let questions: Vec<String> =
            answers.filter(|(_, it)| it.is_conflict()).map(|(id, _)| name(id)).collect();
        let conflicts = (!questions.is_empty()).then(|| Caution::SubmitsConflicts {
            questions,
            guest: guest.and_then(|it| workspace.members.get(&it)).map(|it| it.name.clone()),
        });
        Ok(SubmitAfterSaving(*self).prepare(context)?.with_cautions(conflicts))
    }
}

/// Submits answers that are still being saved, and so are missing from the snapshot.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct SubmitAfterSaving(pub SubmitAnswers);

impl Intent for SubmitAfterSaving {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        let Self(SubmitAnswers { review, guest }) = *self;
        context.workspace.may(Permission::Submit(review, guest))?;
        let edit = match guest {
            Some(guest) => Edit::Guest(GuestEdit::Submit { guest, review }),
            None => Edit::Submit(review),
        };
        Ok(Changeset::new(context, vec![edit]))
    }
}

/// Returns whether a lane may have answers, or had some that were submitted.
fn has_content(lane: &LaneView) -> bool {
    lane.access == LaneAccess::Sealed
        || lane.submitted.is_some()
        || lane.answers.values().any(AnswerState::is_given)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{
        control::{
            ReviewState,
            op::{Role, Secrecy},
        },
        intent::tests::{REVIEW, TestWorkspace},
    };

    #[test]
    fn a_submission_needs_answers_that_can_still_count() {
        let prepare = |state| {
            let it = TestWorkspace::new(Role::Respondent).with_review(Secrecy::Blind, state);
            it.prepare(&SubmitAnswers { review: REVIEW, guest: None })
        };
        assert_eq!(prepare(ReviewState::Open), Err(Refusal::NothingToSubmit));
        assert_eq!(prepare(ReviewState::Revealed), Err(Refusal::AnsweringEnded));
        assert_eq!(prepare(ReviewState::Closed), Err(Refusal::ReviewClosed));
    }
}
