//! Finishing a review in one step: submitting, revealing, closing and signing.

use muster_base::ids::ReviewId;
use muster_scoring::{framework::Framework, score::result_mark};

use super::{
    SubmitAnswers,
    end::{about, unsettled_at_closing},
};
use crate::{
    content::edit::Edit,
    control::MAX_NOTE,
    intent::{Caution, Changeset, Intent, IntentContext},
    rights::{
        Permission,
        refusal::{LimitedText, Refusal},
    },
    snapshot::{Phase, Review, Workspace, basis::deciding_essentials, checks::CheckReason},
};

/// Signs the result and the plan that the snapshot shows, and closes the review. Other members can still sign
/// afterwards.
///
/// Its cautions come in the order of their weight.
///
/// # Errors
///
/// - the refusals of [`Permission::CloseReview`]
/// - [`Refusal::NotRevealed`] if the user may not see the result yet
/// - [`Refusal::SealedToSign`] if this device can't read all answers that count
/// - [`Refusal::NothingToSign`] if no question is answered or checked in this review
/// - [`Refusal::TooLong`] for the note
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FinishReview {
    /// A review that isn't closed, and whose result the user can see.
    pub review: ReviewId,
    /// Note with the signature; may be empty.
    pub note: String,
}

impl Intent for FinishReview {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        self.prepare_by(context, None)
    }
}

impl FinishReview {
    /// Prepares the finish. With `author`, the signed report gets that author line.
    pub fn prepare_by(
        &self,
        context: &IntentContext<'_>,
        author: Option<String>,
    ) -> Result<Changeset, Refusal> {
        let workspace = context.workspace;
        workspace.may(Permission::CloseReview(self.review))?;
        let review = workspace.review(self.review)?;
        if !workspace.shows_result(review) {
            return Err(Refusal::NotRevealed);
        }
        if review.sealed {
            return Err(Refusal::SealedToSign);
        }
        let framework = workspace.framework_of(review).ok_or(Refusal::PackNotHere)?;
        let is_rated = review.result.as_ref().is_some_and(|it| it.coverage.answered > 0);
        if !is_rated || !review.has_own_ratings() {
            return Err(Refusal::NothingToSign);
        }
        let mut edits = submissions(context, review);
        let fingerprint = review.fingerprint.clone();
        let note = self.note.trim().to_owned();
        LimitedText::SignOffNote.check_length(&note, MAX_NOTE)?;
        edits.push(Edit::Finish { review: review.id, fingerprint, note, author });
        edits.extend(super::MergeReviews::remove_merged(context, review.id));

        let marked = workspace.marked_devices_in(review).first().map(|it| it.mark.member);
        let mut awaited = workspace.awaited_members(review);
        awaited.retain(|it| workspace.me != Some(*it) && review.phase() == Phase::Collecting);
        awaited.retain(|it| workspace.request_of(*it).is_none());
        Ok(Changeset::new(context, edits)
            .expecting_plan(workspace, workspace.planned_in(review))
            .with_cautions(marked.map(Caution::UnapprovedDevice))
            .with_cautions(about(awaited, Caution::UnsubmittedAtClosing))
            .with_cautions(unsettled_at_closing(workspace, review))
            .with_cautions(unsettled_question(workspace, framework, review))
            .with_cautions(outdated_summary(workspace, review)))
    }
}

/// Returns a caution about the question that most needs another look.
fn unsettled_question(
    workspace: &Workspace,
    framework: &Framework,
    review: &Review,
) -> Option<Caution> {
    if let Some(essential) = deciding_essentials(framework, review.result.as_ref()?).first() {
        return Some(Caution::UnratedEssential(review.id, essential.id.clone()));
    }
    let agreed = &review.dossier.agreed;
    let mut disputed = review.disagreements.iter().filter(|it| {
        review.stake_of(it).is_some()
            && !agreed.contains_key(&it.question)
            && review.check_of(&it.question).is_none()
            && workspace.own_exclusion_reason(review, &it.question).is_none()
    });
    if review.hides_answers() {
        return disputed.next().map(|_| Caution::SkipsDiscussion);
    }
    let mut doubted = review.doubted_checks(framework).into_iter();
    if let Some((question, _)) = doubted.find(|&(_, reason)| reason == CheckReason::OutvotedTest) {
        return Some(Caution::NeedsCheck(review.id, question));
    }
    if let Some(it) = disputed.next() {
        let others = disputed.filter(|other| other.is_exclusion == it.is_exclusion).count();
        return Some(Caution::Disagreement(review.id, it.question.clone(), others));
    }
    let (question, _) = agreed.iter().find(|(question, all)| {
        review.check_of(question).is_none()
            && all.first().is_some_and(|(agreement, ..)| {
                !review.changed_since_agreement(question, agreement).is_empty()
            })
    })?;
    Some(Caution::DecisionOutdated(review.id, question.clone()))
}

/// Returns a caution if the result of `review` has changed since its summary was written.
fn outdated_summary(workspace: &Workspace, review: &Review) -> Option<Caution> {
    (workspace.written_summary(review)?.about != result_mark(review.result.as_ref()?))
        .then_some(Caution::SummaryOutdated)
}

/// Returns the edits that submit the answers of the user and of guests, as far as these still
/// count.
fn submissions(context: &IntentContext<'_>, review: &Review) -> Vec<Edit> {
    let workspace = context.workspace;
    let mut edits = Vec::new();
    if review.revealed.is_some() {
        return edits;
    }
    for member in review.members_without_submission() {
        let guest = workspace.is_guest(member).then_some(member);
        // A person without answers has nothing to submit, so a refusal is no obstacle.
        if (guest.is_some() || workspace.me == Some(member))
            && let Ok(changeset) = (SubmitAnswers { review: review.id, guest }).prepare(context)
        {
            edits.extend(changeset.into_edits());
        }
    }
    edits
}
